// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/ScreenAwake.h"

#include <QCoreApplication>
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QString>

// One D-Bus call at the start and one at the end.

namespace raftarium {

static QDBusMessage call(const char* method) {
    return QDBusMessage::createMethodCall(QStringLiteral("org.freedesktop.ScreenSaver"),
                                          QStringLiteral("/org/freedesktop/ScreenSaver"),
                                          QStringLiteral("org.freedesktop.ScreenSaver"), QString::fromLatin1(method));
}

struct ScreenAwake::Request {
    QDBusPendingReply<quint32> cookie;
};

ScreenAwake::ScreenAwake() {
    QDBusConnection bus = QDBusConnection::sessionBus();
    if (!bus.isConnected())
        return;
    QDBusMessage inhibit = call("Inhibit");
    inhibit << QStringLiteral("Raftarium") << QStringLiteral("Presenting");
    request_ = std::make_unique<Request>(Request{bus.asyncCall(inhibit)});
}

ScreenAwake::~ScreenAwake() {
    if (!request_)
        return;
    // The desktop may not have answered yet.
    auto* watcher = new QDBusPendingCallWatcher(request_->cookie, QCoreApplication::instance());
    QObject::connect(watcher, &QDBusPendingCallWatcher::finished, watcher, [watcher, cookie = request_->cookie] {
        if (cookie.isValid())
            QDBusConnection::sessionBus().send(call("UnInhibit") << cookie.value());
        watcher->deleteLater();
    });
}

} // namespace raftarium
