// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/CommandLine.h"
#include "app/storage/CrashHandler.h"
#include "app/system/Crashes.h"
#include "app/system/Startup.h"

// The program's entry point.

int main(int argc, char** argv) {
    raftarium::prepareProcess();
    if (raftarium::isCrashMessage(argc, argv))
        return raftarium::showCrashMessage(argc, argv);
    raftarium::catchCrashes();
    return raftarium::runCommandLine(argc, argv);
}
