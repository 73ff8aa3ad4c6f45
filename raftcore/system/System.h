// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace raft {

enum class System { gnuLinux, macos, windows };

/// The system that this program is built for. Where only a word or a name differs, asking this keeps every branch
/// compiled everywhere.
inline constexpr System kSystem =
#if defined(_WIN32)
    System::windows;
#elif defined(__APPLE__)
    System::macos;
#else
    System::gnuLinux;
#endif

} // namespace raft
