// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lesson.h"

// Reads a lesson's steps and the list items below them, each from one line of text without its marker.

namespace raft {

/// How the items begin that belong to a step's action or goal, and the one that only the window shows.
inline constexpr std::string_view kHintLabel = "**Hint.**";
inline constexpr std::string_view kDetourLabel = "**Not if**";
inline constexpr std::string_view kInWindowLabel = "**In the window.**";

inline constexpr const char* kUnreadableStep = QT_TRANSLATE_NOOP("text", "the step cannot be read");
inline constexpr const char* kAllowedStep = QT_TRANSLATE_NOOP("text", "allowed: 1. `{\"quiet\":true}` [S1] Text");

class LessonStepReader {
public:
    /// Lets the labels of answers keep their Markdown.
    void keepMarkup() { keepsMarkup_ = true; }
    /// The line that the next texts and their problems are on.
    void setLine(std::size_t number) { number_ = number; }
    /// "`moment` [highlights] text". The step is added to the part, if it can be read.
    void readStep(std::string_view line, LessonPart& part);
    /// A question, an answer or a hint of the last step.
    void readItem(std::string_view line);
    /// A further paragraph of the last step, or of its last answer; false if it belongs to neither.
    bool readParagraph(const std::string& text, bool isInItem);
    /// What follows belongs to no step.
    void endStep();
    [[nodiscard]] bool isInStep() const { return step_ != nullptr; }
    [[nodiscard]] bool isInQuestion() const { return question_ != nullptr; }

    void add(std::size_t line, Text problem, Text allowed = {});
    [[nodiscard]] const std::vector<Error>& problems() const { return problems_; }

private:
    void add(const Error& error);
    void readHighlights(std::string_view marks, LessonStep& step);
    void readReveal(std::string_view word, LessonStep& step);
    void readRequest(LessonStep& step);
    bool isBelowRequest();
    void readHint(std::string_view text);
    void readInWindow(std::string_view text);
    void readDetour(std::string_view line);
    void readQuestion(std::string_view line);
    void readKind(std::string_view name, Question& question);
    void readChoice(std::string_view line);

    bool keepsMarkup_ = false;
    std::size_t number_ = 0;
    std::vector<Error> problems_;
    LessonStep* step_ = nullptr;
    Question* question_ = nullptr;
    std::set<std::uint32_t> numbers_;
};

} // namespace raft
