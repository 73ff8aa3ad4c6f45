// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

#include <memory>

/// Keeping the screen from going blank.
namespace raftarium {

/// While this object exists, the desktop does not blank or lock the screen. Has no effect on Linux desktops without the
/// service org.freedesktop.ScreenSaver.
class ScreenAwake {
public:
    ScreenAwake();
    ~ScreenAwake();
    ScreenAwake(const ScreenAwake&) = delete;
    ScreenAwake& operator=(const ScreenAwake&) = delete;

private:
    struct Request;
    /// Null if there is no desktop to ask.
    std::unique_ptr<Request> request_;
};

} // namespace raftarium
