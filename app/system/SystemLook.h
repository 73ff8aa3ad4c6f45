// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace raftarium {

/// The desktop's theme settings, with a signal when they change. Until the system tells them, the lightness of the
/// palette at program start decides.
class SystemLook : public QObject {
    Q_OBJECT

public:
    struct Preferences {
        bool dark = false;
        bool highContrast = false;
        bool reducedMotion = false;

        bool operator==(const Preferences&) const = default;
    };

    SystemLook();

    [[nodiscard]] bool dark() const { return preferences_.dark; }
    [[nodiscard]] bool highContrast() const { return preferences_.highContrast; }
    [[nodiscard]] bool reducedMotion() const { return preferences_.reducedMotion; }

    void set(const Preferences& preferences);

signals:
    void changed();

private:
    /// Each system has its own.
    void watch();

    Preferences preferences_;
};

} // namespace raftarium
