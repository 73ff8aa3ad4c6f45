// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/history/scenario/ScenarioTexts.h"
#include "raftcore/lesson/Plan.h"
#include "raftcore/library/Library.h"

#include <cstdio>
#include <fstream>
#include <iterator>

// Build tool that prints the texts of the shipped scenarios and lessons as C++, for lupdate:
//   shipped_texts FILE…   scenarios end in .raft, lessons, lectures and plans in .md, the guide to the paper in .json

static void print(const char* context, const std::string& text) {
    if (!text.empty())
        std::printf("QT_TRANSLATE_NOOP(\"%s\", %s);\n", context, raft::jsonText(text).c_str());
}

/// Prints the texts of a file, and returns whether the file is valid.
static bool printTexts(const std::string& path, const std::string& content) {
    if (path.ends_with(".raft")) {
        auto scenario = raft::readScenario(content);
        if (scenario)
            raft::forEachText(*scenario, [](const std::string& text) { print("scenarios", text); });
        return scenario.has_value();
    }
    if (path.ends_with(".json")) {
        for (const raft::LibraryEntry& entry : raft::readPaperContents(content)) {
            print("paper", entry.title);
            print("paper", entry.text);
        }
        return true;
    }
    if (path.ends_with("plans.md")) {
        for (const raft::Plan& plan : raft::readPlans(content)) {
            print("lessons", plan.title);
            for (const raft::PlanItem& item : plan.items)
                print("lessons", item.text);
        }
        return true;
    }
    auto lessons = raft::readLessons(content);
    for (std::size_t i = 0; lessons && i < lessons->size(); ++i)
        raft::forEachText((*lessons)[i], [](const std::string& text) { print("lessons", text); });
    if (lessons && raft::isLecture(content)) {
        // Its title and its text slides, and the notes for whole examples.
        std::vector<raft::Error> problems;
        std::vector<raft::PlayedLesson> played;
        for (const raft::Lesson& lesson : *lessons)
            played.push_back(raft::play(
                lesson, [](const raft::LessonPart& part) { return raft::readScenario(part.run); }, problems));
        if (!problems.empty())
            return false;
        raft::Lecture lecture = raft::lectureOf(content, played);
        raft::forEachText(lecture, [](const std::string& text) { print("lessons", text); });
    }
    return lessons.has_value();
}

int main(int argc, char** argv) {
    for (int i = 1; i < argc; ++i) {
        std::ifstream file(argv[i], std::ios::binary);
        if (!printTexts(argv[i], {std::istreambuf_iterator<char>(file), {}})) {
            std::fprintf(stderr, "shipped_texts: %s cannot be read; raftarium check says why\n", argv[i]);
            return 1;
        }
    }
    return 0;
}
