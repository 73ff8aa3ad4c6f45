// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/lesson/Guide.h"
#include "tests/Places.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

// The shipped lessons, and lessons made of a few lines.

namespace raft {

inline std::string textOfFile(const std::filesystem::path& path) {
    std::ostringstream text;
    text << std::ifstream(path).rdbuf();
    return text.str();
}

/// The scenario that a part names, among the shipped ones, or the one that it holds.
inline std::expected<Scenario, std::vector<Error>> shippedScenario(const LessonPart& part) {
    const std::filesystem::path folder = std::string(tests::resourcesFolder()) + "/scenarios";
    return readScenario(part.run.empty() ? textOfFile(folder / (part.scenario + ".raft")) : part.run);
}

/// The files of all shipped lessons, in order.
inline std::vector<std::filesystem::path> lessonFiles() {
    std::vector<std::filesystem::path> files;
    for (const auto& entry : std::filesystem::directory_iterator(std::string(tests::resourcesFolder()) + "/lessons")) {
        if (entry.path().filename().string()[0] <= '9')
            files.push_back(entry.path());
    }
    std::sort(files.begin(), files.end());
    return files;
}

} // namespace raft
