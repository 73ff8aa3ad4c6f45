// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/raftcore/lesson/LessonClaims.h"
#include "tests/support/core/Lessons.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <map>
#include <set>

// A lesson's statements match its run at that moment. tests/data/lesson-claims.txt lists those that are false or
// unread.

namespace raft {

namespace {

using tests::LessonStatements;
using tests::PlacedStatement;

/// The files of all lessons and lectures, including those without a number.
std::vector<std::filesystem::path> allLessons() {
    std::vector<std::filesystem::path> files;
    for (const char* folder : {"/lessons", "/lectures"}) {
        for (const auto& entry : std::filesystem::directory_iterator(std::string(tests::resourcesFolder()) + folder)) {
            if (entry.path().extension() == ".md" && entry.path().stem() != "plans")
                files.push_back(entry.path());
        }
    }
    std::sort(files.begin(), files.end());
    return files;
}

LessonStatements statementsOf(const std::string& content) {
    const auto lessons = readLessons(content);
    if (!lessons) {
        ADD_FAILURE() << lessons.error().front().message() << "\n" << content;
        return {};
    }
    // The examples of a lecture are read as the parts of one lesson.
    Lesson whole = lessons->front();
    for (std::size_t i = 1; i < lessons->size(); ++i)
        whole.parts.insert(whole.parts.end(), (*lessons)[i].parts.begin(), (*lessons)[i].parts.end());
    std::vector<Error> problems;
    const PlayedLesson played = play(whole, shippedScenario, problems);
    for (const Error& problem : problems)
        ADD_FAILURE() << problem.message() << "\n" << content;
    return problems.empty() ? tests::readLesson(played) : LessonStatements();
}

/// What tests/data/lesson-claims.txt allows.
struct Allowed {
    /// How many statements of a lesson may be unread.
    std::map<std::string, std::size_t> unread{};
    /// Statements that may be wrong, each with its lesson and place.
    std::set<std::string> wrong{};
};

std::string allowedFile() { return std::string(tests::dataFolder()) + "/lesson-claims.txt"; }

Allowed allowed() {
    Allowed all;
    std::istringstream lines(textOfFile(allowedFile()));
    for (std::string line; std::getline(lines, line);) {
        std::istringstream words(line);
        std::string kind;
        std::string lesson;
        words >> kind;
        if (kind == "unread" && words >> lesson)
            words >> all.unread[lesson];
        else if (kind == "wrong")
            all.wrong.insert(line.substr(kind.size() + 1, line.find(" | ") - kind.size() - 1));
    }
    return all;
}

/// Rewrites the counts of unread statements; wrong statements are listed by hand.
void rewrite(const std::map<std::string, std::size_t>& unread) {
    std::ostringstream anew;
    std::istringstream lines(textOfFile(allowedFile()));
    for (std::string line; std::getline(lines, line);) {
        if (!line.starts_with("unread "))
            anew << line << "\n";
    }
    for (const auto& [lesson, count] : unread)
        anew << "unread " << lesson << " " << count << "\n";
    std::ofstream(allowedFile()) << anew.str();
}

std::string linesOf(const std::vector<PlacedStatement>& statements) {
    std::string lines;
    for (const PlacedStatement& each : statements)
        lines += each.place + ": " + each.statement + "\n";
    return lines;
}

/// A lesson of one step that says this at a moment of a shipped scenario.
std::string lessonOf(const std::string& scenario, const std::string& moment, const std::string& text) {
    const auto found =
        readScenario(textOfFile(std::string(tests::resourcesFolder()) + "/scenarios/" + scenario + ".raft"));
    return "# 1. A test\n*After this you can tell.* 1 min · §5\n\nScenario **`" + scenario + "`** (seed " +
           number(found ? found->cluster.seed : 0) + ")\n1. `" + moment + "` [S1] " + text + "\n";
}

} // namespace

TEST(LessonClaims, AreTrueOfTheirRun) {
    const Allowed known = allowed();
    std::set<std::string> wrong;
    std::map<std::string, std::size_t> unread;
    for (const auto& file : allLessons()) {
        const std::string name = file.stem().string();
        const LessonStatements found = statementsOf(textOfFile(file));
        for (const PlacedStatement& each : found.wrong) {
            wrong.insert(name + ", " + each.place + ": " + each.statement);
            EXPECT_TRUE(known.wrong.contains(name + ", " + each.place + ": " + each.statement))
                << name << ", " << each.place << ": “" << each.statement
                << (each.wasTrue ? "” was true when the question was asked, but not when it is explained"
                                 : "” is not true at that moment")
                << ". All of it says:\n"
                << each.text;
        }
        unread[name] = found.unread.size();
        const auto most = known.unread.find(name);
        EXPECT_TRUE(std::getenv("RAFTARIUM_REWRITE") ||
                    found.unread.size() <= (most == known.unread.end() ? 0 : most->second))
            << name
            << ": nothing compares these with the run. Say them in a form of tests/raftcore/lesson/Forms.cpp, add a "
            << "form there, or raise the lesson's number in " << allowedFile() << ":\n"
            << linesOf(found.unread);
    }
    for (const std::string& each : known.wrong)
        EXPECT_TRUE(wrong.contains(each)) << "This is no longer wrong: remove it from " << allowedFile() << "\n"
                                          << each;
    if (std::getenv("RAFTARIUM_REWRITE"))
        rewrite(unread);
}

TEST(LessonClaims, AreFoundWrongInEveryForm) {
    std::set<std::string> refuted;
    std::istringstream lines(textOfFile(std::string(tests::dataFolder()) + "/claims.txt"));
    std::string scenario;
    std::string moment;
    for (std::string line; std::getline(lines, line);) {
        const std::size_t bar = line.find(" | ");
        if (line.starts_with("at ")) {
            scenario = line.substr(3, line.find(' ', 3) - 3);
            moment = line.substr(4 + scenario.size());
        } else if (bar != std::string::npos) {
            const LessonStatements right = statementsOf(lessonOf(scenario, moment, line.substr(0, bar)));
            EXPECT_GT(right.read, 0U) << line;
            EXPECT_EQ(linesOf(right.wrong), "") << line;
            const LessonStatements wrong = statementsOf(lessonOf(scenario, moment, line.substr(bar + 3)));
            EXPECT_FALSE(wrong.wrong.empty()) << line;
            for (const PlacedStatement& each : wrong.wrong)
                refuted.insert(each.form);
        }
    }

    for (const auto* forms : {&tests::formsOfServers(), &tests::otherForms()}) {
        for (const tests::Form& form : *forms)
            EXPECT_TRUE(refuted.contains(form.pattern))
                << "tests/data/claims.txt has nothing wrong of this form: " << form.pattern;
    }
}

TEST(LessonClaims, NameOnlyWhatTheRunHas) {
    const auto wrongIn = [](const std::string& text) {
        return linesOf(statementsOf(lessonOf("who-may-lead", R"({"server":2,"role":"leader"})", text)).wrong);
    };
    EXPECT_EQ(wrongIn("S5 lost, S2 is in term 12, with index 3, and all five vote."), "");

    EXPECT_EQ(wrongIn("Look at S6."), "step 1: S6\n");
    EXPECT_EQ(wrongIn("Client C1 waits."), "step 1: C1\n");
    EXPECT_EQ(wrongIn("This is new in term 13."), "step 1: term 13\n");
    EXPECT_EQ(wrongIn("Look at index 6."), "step 1: index 6\n");
    EXPECT_EQ(wrongIn("Look at indexes 3, 4 and 6."), "step 1: index 6\n");
    EXPECT_EQ(wrongIn("There were terms 10, 11 and 13."), "step 1: term 13\n");
    EXPECT_EQ(wrongIn("Somebody wrote `set x 9`."), "step 1: set x 9\n");
    EXPECT_EQ(wrongIn("Two of three answered."), "step 1: Two of three: there are 5\n");
}

} // namespace raft
