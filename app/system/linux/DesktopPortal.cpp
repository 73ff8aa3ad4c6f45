// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/linux/DesktopPortal.h"

#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>

#include <utility>

// Reads org.freedesktop.portal.Settings without blocking.

namespace raftarium {

static const QString kService = QStringLiteral("org.freedesktop.portal.Desktop");
static const QString kPath = QStringLiteral("/org/freedesktop/portal/desktop");
static const QString kInterface = QStringLiteral("org.freedesktop.portal.Settings");
static const QString kAppearance = QStringLiteral("org.freedesktop.appearance");
static const QString kGnome = QStringLiteral("org.gnome.desktop.interface");

static constexpr int kDarkPreferred = 1;

void SystemLook::watch() { new DesktopPortal(QDBusConnection::sessionBus(), *this); }

DesktopPortal::DesktopPortal(QDBusConnection bus, SystemLook& look)
    : QObject(&look)
    , bus_(std::move(bus))
    , look_(look) {
    if (!bus_.isConnected())
        return;
    // Qt 6.4 cannot connect a D-Bus signal to a slot with a parameter type that is not registered.
    qRegisterMetaType<QDBusVariant>();
    bus_.connect(kService, kPath, kInterface, QStringLiteral("SettingChanged"), this,
                 SLOT(take(QString, QString, QDBusVariant)));
    ask(kAppearance, QStringLiteral("color-scheme"));
    ask(kAppearance, QStringLiteral("contrast"));
    ask(kGnome, QStringLiteral("enable-animations"));
}

void DesktopPortal::ask(const QString& group, const QString& key) {
    QDBusMessage call = QDBusMessage::createMethodCall(kService, kPath, kInterface, QStringLiteral("Read"));
    call << group << key;
    auto* watcher = new QDBusPendingCallWatcher(bus_.asyncCall(call), this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this, [this, group, key](QDBusPendingCallWatcher* done) {
        const QDBusPendingReply<QDBusVariant> reply = *done;
        if (!reply.isError())
            take(group, key, reply.value());
        done->deleteLater();
    });
}

void DesktopPortal::take(const QString& group, const QString& key, const QDBusVariant& value) {
    QVariant inner = value.variant();
    // The portal wraps the value twice.
    if (inner.canConvert<QDBusVariant>())
        inner = inner.value<QDBusVariant>().variant();
    SystemLook::Preferences now{look_.dark(), look_.highContrast(), look_.reducedMotion()};
    if (group == kAppearance && key == QLatin1String("color-scheme")) {
        // GNOME reports 0, no preference, when its settings say "light".
        now.dark = inner.toInt() == kDarkPreferred;
    } else if (group == kAppearance && key == QLatin1String("contrast")) {
        now.highContrast = inner.toInt() == 1;
    } else if (group == kGnome && key == QLatin1String("enable-animations")) {
        now.reducedMotion = !inner.toBool();
    }
    look_.set(now);
}

} // namespace raftarium
