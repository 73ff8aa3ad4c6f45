// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/SystemLook.h"

#include "raftcore/system/windows/Win32.h"

#include <QAbstractNativeEventFilter>
#include <QCoreApplication>

namespace raftarium {

namespace {

SystemLook::Preferences readPreferences() {
    DWORD isLight = 1;
    DWORD size = sizeof isLight;
    ::RegGetValueW(HKEY_CURRENT_USER, LR"(Software\Microsoft\Windows\CurrentVersion\Themes\Personalize)",
                   L"AppsUseLightTheme", RRF_RT_REG_DWORD, nullptr, &isLight, &size);
    HIGHCONTRASTW contrast{sizeof contrast, 0, nullptr};
    ::SystemParametersInfoW(SPI_GETHIGHCONTRAST, sizeof contrast, &contrast, 0);
    BOOL animates = TRUE;
    ::SystemParametersInfoW(SPI_GETCLIENTAREAANIMATION, 0, &animates, 0);
    return {isLight == 0, (contrast.dwFlags & HCF_HIGHCONTRASTON) != 0, !animates};
}

class SettingChanges final : public QObject, public QAbstractNativeEventFilter {
public:
    explicit SettingChanges(SystemLook& look) : QObject(&look), look_(look) {}

    bool nativeEventFilter(const QByteArray& /*type*/, void* message, qintptr* /*result*/) override {
        // Qt resets its palette for the same message, so ours must come later.
        if (static_cast<const MSG*>(message)->message == WM_SETTINGCHANGE)
            QMetaObject::invokeMethod(
                this, [this] { look_.set(readPreferences()); }, Qt::QueuedConnection);
        return false;
    }

private:
    SystemLook& look_;
};

} // namespace

void SystemLook::watch() {
    set(readPreferences());
    QCoreApplication::instance()->installNativeEventFilter(new SettingChanges(*this));
}

} // namespace raftarium
