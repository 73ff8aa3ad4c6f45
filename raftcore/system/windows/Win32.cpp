// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/windows/Win32.h"

#include "raftcore/system/Files.h"

#include <cerrno>

namespace raft::win32 {

std::wstring wide(std::string_view text) {
    const auto size = static_cast<int>(text.size());
    std::wstring result(text.size(), L'\0');
    result.resize(::MultiByteToWideChar(CP_UTF8, 0, text.data(), size, result.data(), size));
    return result;
}

std::string narrow(std::wstring_view text) {
    const auto size = static_cast<int>(text.size());
    std::string result(3 * text.size(), '\0');
    result.resize(::WideCharToMultiByte(CP_UTF8, 0, text.data(), size, result.data(), 3 * size, nullptr, nullptr));
    return result;
}

Text reason(DWORD code) {
    switch (code) {
    case ERROR_FILE_NOT_FOUND:
    case ERROR_PATH_NOT_FOUND:
    case ERROR_DIRECTORY:
        return systemReason(ENOENT);
    case ERROR_ACCESS_DENIED:
    case ERROR_WRITE_PROTECT:
        return systemReason(EACCES);
    case ERROR_DISK_FULL:
    case ERROR_HANDLE_DISK_FULL:
        return systemReason(ENOSPC);
    case ERROR_SHARING_VIOLATION:
        return QT_TRANSLATE_NOOP("text", "another program has it open");
    default:
        break;
    }
    std::string message = narrow(textFrom([code](wchar_t* text, DWORD size) {
        return ::FormatMessageW(FORMAT_MESSAGE_FROM_SYSTEM | FORMAT_MESSAGE_IGNORE_INSERTS, nullptr, code, 0, text,
                                size / 2, nullptr);
    }));
    message.erase(message.find_last_not_of(" .\r\n") + 1);
    return {"%1", {message.empty() ? number(code) : message}};
}

/// Backslashes escape only where a quotation mark follows them.
static std::string quotedWord(const std::string& word) {
    if (!word.empty() && word.find_first_of(" \t\n\"*?&|<>^") == std::string::npos)
        return word;
    std::string result = "\"";
    std::size_t backslashes = 0;
    for (const char each : word) {
        if (each == '"')
            result.append(backslashes + 1, '\\');
        backslashes = each == '\\' ? backslashes + 1 : 0;
        result += each;
    }
    return result.append(backslashes, '\\') + '"';
}

std::wstring commandLine(const std::vector<std::string>& words) {
    std::string line;
    for (const std::string& word : words)
        line.append(line.empty() ? "" : " ").append(quotedWord(word));
    return wide(line);
}

} // namespace raft::win32
