// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Text.h"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#ifndef NOMINMAX
#define NOMINMAX
#endif
#define WIN32_LEAN_AND_MEAN
#include <windows.h>

/// What all calls of Windows need.
namespace raft::win32 {

struct HandleCloser {
    void operator()(HANDLE handle) const { ::CloseHandle(handle); }
};
using Handle = std::unique_ptr<void, HandleCloser>;

/// Empty for both values with which Windows reports a failure.
inline Handle owned(HANDLE handle) { return Handle(handle == INVALID_HANDLE_VALUE ? nullptr : handle); }

inline constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

/// From UTF-8, and back.
std::wstring wide(std::string_view text);
std::string narrow(std::wstring_view text);

/// Why a call failed, by its `GetLastError`.
Text reason(DWORD code);

/// One line, which the started program splits into these words again.
std::wstring commandLine(const std::vector<std::string>& words);

/// The result of a call that fills a buffer with a path or a variable, and returns its length; empty if it fails.
template <typename Call>
std::wstring textFrom(const Call& call) {
    constexpr DWORD kLongest = 32'768;
    std::vector<wchar_t> text(kLongest);
    const DWORD length = call(text.data(), kLongest);
    return {text.data(), length < kLongest ? length : 0};
}

} // namespace raft::win32
