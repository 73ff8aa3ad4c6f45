// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/SystemLook.h"

#include <QGuiApplication>
#include <QPalette>

#include <utility>

namespace raftarium {

SystemLook::SystemLook() {
    const QPalette palette = QGuiApplication::palette();
    preferences_.dark = palette.color(QPalette::WindowText).lightness() > palette.color(QPalette::Window).lightness();
    watch();
}

void SystemLook::set(const Preferences& preferences) {
    if (std::exchange(preferences_, preferences) != preferences)
        emit changed();
}

} // namespace raftarium
