// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/SystemLook.h"

#include <QGuiApplication>
#include <QStyleHints>

#include <objc/message.h>
#include <objc/runtime.h>

// Asks AppKit through the runtime of Objective-C, which spares the build a second language.

namespace raftarium {

template <typename Result = void*>
static Result propertyOf(void* object, const char* name) {
    return reinterpret_cast<Result (*)(void*, SEL)>(objc_msgSend)(object, sel_registerName(name));
}

static SystemLook::Preferences readPreferences() {
    void* appearance =
        propertyOf(propertyOf(objc_getClass("NSApplication"), "sharedApplication"), "effectiveAppearance");
    void* workspace = propertyOf(objc_getClass("NSWorkspace"), "sharedWorkspace");
    return {QByteArray(propertyOf<const char*>(propertyOf(appearance, "name"), "UTF8String")).contains("Dark"),
            propertyOf<BOOL>(workspace, "accessibilityDisplayShouldIncreaseContrast") != NO,
            propertyOf<BOOL>(workspace, "accessibilityDisplayShouldReduceMotion") != NO};
}

void SystemLook::watch() {
    const auto update = [this] { set(readPreferences()); };
    update();
    // Whoever changes a setting comes back from another program.
    connect(qGuiApp, &QGuiApplication::applicationStateChanged, this, update);
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    connect(QGuiApplication::styleHints(), &QStyleHints::colorSchemeChanged, this, update);
#endif
}

} // namespace raftarium
