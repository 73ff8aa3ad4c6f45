// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/Startup.h"

#include "raftcore/system/windows/Win32.h"

#include <QByteArray>

#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <io.h>

namespace raftarium {

/// Qt's default font engine can draw nothing with the fonts that the stage loads itself.
static constexpr const char* kPlatform = "windows:fontengine=freetype";

/// raftarium.exe has no console of its own, but prints into that of a shell that started it.
static void joinConsole() {
    const auto isMissing = [](std::FILE* stream) {
        return ::_fileno(stream) < 0 || ::_get_osfhandle(::_fileno(stream)) < 0;
    };
    if ((!isMissing(stdout) && !isMissing(stderr)) || !::AttachConsole(ATTACH_PARENT_PROCESS))
        return;
    for (std::FILE* stream : {stdout, stderr}) {
        if (isMissing(stream))
            std::freopen("CONOUT$", "w", stream);
    }
}

void prepareProcess() {
    joinConsole();
    for (std::FILE* stream : {stdout, stderr}) {
        const int descriptor = ::_fileno(stream);
        if (descriptor < 0)
            continue;
        // Files and pipes get the same bytes as on other systems.
        ::_setmode(descriptor, _O_BINARY);
        // This way a console gets each line in one piece, and a crash loses no error.
        if (stream == stderr || ::_isatty(descriptor) != 0)
            std::setvbuf(stream, nullptr, _IONBF, 0);
    }
    static const UINT usualPage = ::GetConsoleOutputCP();
    if (usualPage != 0 && ::SetConsoleOutputCP(CP_UTF8)) {
        std::atexit([] {
            std::fflush(nullptr);
            ::SetConsoleOutputCP(usualPage);
        });
    }
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", kPlatform);
}

/// The platform offscreen knows no font of the system here, and so no Chinese.
void prepareDrawingWithoutWindow() {
    qputenv("QT_QPA_PLATFORM", kPlatform);
    qputenv("QT_FONT_DPI", "96");
}

} // namespace raftarium
