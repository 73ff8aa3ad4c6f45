// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/ChildProcess.h"
#include "raftcore/system/Files.h"
#include "raftcore/system/FolderLock.h"

#include <cstdlib>
#include <iostream>
#include <thread>

// child say WORD…       prints each word, the variable WORD and the file `word`, complains, and exits with status 7
// child echo            repeats its input
// child save FILE       saves two contents in turn, for ever
// child lock FOLDER     locks it, says so, and waits
// child nest FOLDER     has a child of its own do that
// child orphan FOLDER   the same, but it exits at once when it gets a line

int main(int argc, char** argv) {
    using namespace std::chrono_literals;
    const std::string task = argc > 1 ? argv[1] : "";
    std::string line;
    if (task == "say") {
        for (int i = 2; i < argc; ++i)
            std::cout << argv[i] << '\n';
        const char* word = std::getenv("WORD");
        std::cout << (word ? word : "") << '\n' << raft::loadFile("word").value_or("");
        std::cerr << "a complaint\n";
        return 7;
    }
    while (task == "echo" && std::getline(std::cin, line))
        std::cout << line << std::endl;
    for (bool isOdd = false; task == "save"; isOdd = !isOdd) {
        if (raft::saveFile(argv[2], isOdd ? std::string(300'000, '1') : std::string(500'000, '2')))
            std::cout << "saved" << std::endl;
    }
    if (task == "lock") {
        const raft::FolderLock lock(argv[2]);
        std::cout << (lock.isHeld() ? "locked" : "refused") << std::endl;
        std::this_thread::sleep_for(10min);
    }
    if (task == "nest" || task == "orphan") {
        raft::ChildProcess inner({{argv[0], "lock", argv[2]}});
        std::cout << inner.readLine(raft::ChildProcess::Clock::now() + 10min).value_or("") << std::endl;
        if (task == "nest")
            std::this_thread::sleep_for(10min);
        std::getline(std::cin, line);
        std::_Exit(0);
    }
    return 0;
}
