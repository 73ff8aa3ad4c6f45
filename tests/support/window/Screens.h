// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QGuiApplication>
#include <QJsonArray>
#include <QJsonObject>

#if __has_include(<qpa/qplatformnativeinterface.h>)
#include <qpa/qplatformnativeinterface.h>
#define RAFTARIUM_CHANGES_SCREENS
#endif

namespace tests {

/// Plugs and unplugs the screens of the platform "offscreen", as Qt's own tests do. The destructor restores them.
class Screens {
public:
    Screens() {
#ifdef RAFTARIUM_CHANGES_SCREENS
        native_ = QGuiApplication::platformNativeInterface();
        set_ = reinterpret_cast<Setter>(native_->nativeResourceForIntegration("setConfiguration"));
        if (const auto get = reinterpret_cast<Getter>(native_->nativeResourceForIntegration("configuration")))
            usual_ = get(native_);
#endif
    }
    ~Screens() { restore(); }
    Screens(const Screens&) = delete;
    Screens& operator=(const Screens&) = delete;

    [[nodiscard]] bool canChange() const { return set_ != nullptr; }
    void unplugSecond() const { show({usual_["screens"][0]}); }
    void mirror() const {
        QJsonObject second = usual_["screens"][1].toObject();
        second["x"] = 0;
        show({usual_["screens"][0], second});
    }
    void restore() const { show(usual_["screens"].toArray()); }

private:
    using Setter = void (*)(const QJsonObject&, QPlatformNativeInterface*);
    using Getter = QJsonObject (*)(QPlatformNativeInterface*);

    void show(const QJsonArray& screens) const {
        QJsonObject all = usual_;
        all["screens"] = screens;
        if (set_)
            set_(all, native_);
    }

    QPlatformNativeInterface* native_ = nullptr;
    Setter set_ = nullptr;
    QJsonObject usual_;
};

} // namespace tests
