// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/system/SystemLook.h"

#include <QDBusConnection>
#include <QDBusVariant>

namespace raftarium {

/// Keeps a look, its parent, up to date with the desktop portal. A desktop without a preference counts as light.
class DesktopPortal : public QObject {
    Q_OBJECT

public:
    DesktopPortal(QDBusConnection bus, SystemLook& look);

private slots:
    void take(const QString& group, const QString& key, const QDBusVariant& value);

private:
    void ask(const QString& group, const QString& key);

    QDBusConnection bus_;
    SystemLook& look_;
};

} // namespace raftarium
