// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"
#include "raftcore/lesson/TextSlide.h"

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

// A lesson: text in step with a run, and questions whose answers the run gives. LessonFile.h reads and writes it.

namespace raft {

/// What a step points at.
struct Highlight {
    enum class Kind : std::uint8_t {
        server,   ///< "S1"
        log,      ///< "S1.log"
        entry,    ///< "S1.log[2]"
        link,     ///< "S1-S3"
        messages, ///< "S1>S2": the messages in flight from one to the other
        client,   ///< "C1"
        panel,    ///< a panel of the window, by its title: "Charts"
    };
    Kind kind = Kind::server;
    /// The server, the sender, or the client.
    std::uint32_t from = 0;
    /// The other end of a link, or the receiver.
    ServerId to = 0;
    Index index = 0;
    std::string panel{};
    bool operator==(const Highlight&) const = default;
};

/// What the stage of an introduction shows besides servers and their values, once a step has introduced it.
enum class Reveal : std::uint8_t {
    leader,   ///< who leads
    timers,   ///< the election timers
    messages, ///< messages in flight, votes, and who cannot reach whom
    log,      ///< the entries of the logs
    terms,    ///< the terms, as numbers and colours
};
using Reveals = std::set<Reveal>;

/// Its name in files: "leader".
const char* revealName(Reveal reveal);
std::optional<Reveal> revealNamed(std::string_view name);
/// All names, for error messages: "+leader, +timers, …".
std::string revealNames();

/// A moment of a run: the first at which a condition holds, or the one after a given number of events.
using LessonMoment = std::variant<placement::AtEvent, Condition>;

/// An answer that can be given to a question.
struct Choice {
    /// The option offered by a question of the kind `answers`: "At once". Empty for the other kinds.
    std::string label{};
    /// The wrong values that `text` corrects, for the other kinds: "2", "S3". Empty for the right answer.
    std::vector<std::string> values{};
    /// An expression that is true if this is the right answer, for the kind `answers`.
    std::string condition{};
    /// Explains the right answer, or corrects the misconception behind a wrong one.
    std::string text{};
    std::size_t line = 0;
    bool operator==(const Choice&) const = default;
};

/// How a question is answered.
enum class QuestionKind : std::uint8_t {
    server,  ///< by a server
    entry,   ///< by an entry of a log, or its index
    number,  ///< by a number
    answers, ///< by one of its choices
};

/// The kind's name in files.
const char* questionKindName(QuestionKind kind);

/// A question about what the run will show. It is asked at the moment of its step.
struct Question {
    /// Its number in the course: "Q12".
    std::uint32_t number = 0;
    QuestionKind kind = QuestionKind::answers;
    std::string text{};
    /// When the answer can be seen.
    LessonMoment shown{};
    /// The expression whose value is the right answer; empty for the kind `answers`.
    std::string value{};
    /// For the kind `answers`, the options; for the others, the right answer first, then wrong ones.
    std::vector<Choice> choices{};
    std::size_t line = 0;
    /// Why it does not fit its run, once that was played; usually empty.
    Text problem{};
    bool operator==(const Question&) const = default;
};

/// What the learner has to achieve by acting: an expression that must become true, or expected states.
using LessonGoal = std::variant<std::string, Expectation>;

/// A way to reach a goal that misses its point: the goal stays open, and the learner is told why.
struct Detour {
    /// An expression that is true if the learner took this detour.
    std::string condition{};
    std::string text{};
    std::size_t line = 0;
    bool operator==(const Detour&) const = default;
};

/// One idea, with the moment that the stage shows.
struct LessonStep {
    LessonMoment moment{};
    std::vector<Highlight> highlights{};
    Reveals reveals{};
    /// Markdown: **bold** and `code`. The learner's action or goal appears in it as code.
    std::string text{};
    /// What the learner is asked to do; also the run's next action.
    std::optional<Action> action{};
    std::optional<LessonGoal> goal{};
    /// Shown on request while the action or goal is open; usually empty.
    std::string hint{};
    std::vector<Detour> detours{};
    std::vector<Question> questions{};
    /// Follows the text in the window. Pages leave it out, since it names panels and menus that they lack.
    std::string inWindow{};
    /// The presenter's private notes, as plain text.
    std::string notes{};
    std::size_t line = 0;
    /// Why it does not fit its run, once that was played; usually empty.
    Text problem{};
    bool operator==(const LessonStep&) const = default;
};

/// Steps that follow one run.
struct LessonPart {
    /// The scenario's name: its file name without the extension.
    std::string scenario{};
    std::uint64_t seed = 0;
    /// The text of the scenario's file, if the lesson embeds it; otherwise the file is next to the lesson.
    std::string run{};
    std::vector<LessonStep> steps{};
    std::size_t line = 0;
    bool operator==(const LessonPart&) const = default;
};

/// Whether the step looks at logs, or asks about an entry.
bool looksAtLogs(const LessonStep& step);
/// Whether one of the part's steps does.
bool looksAtLogs(const LessonPart& part);
/// Whether one of the part's questions is about a value in a server's store.
bool asksAboutValues(const LessonPart& part);

struct Lesson {
    /// Its number in the course; 0 if it has none.
    std::uint32_t number = 0;
    std::string title{};
    /// The learning goal: "After this you can …"
    std::string aim{};
    /// How long it takes; 0 if unspecified.
    std::uint32_t minutes = 0;
    /// What to read before, as in "§5.1".
    std::string section{};
    /// What the learner reads before the first step.
    TextSlide opening{};
    std::vector<LessonPart> parts{};
    std::size_t line = 0;
    bool operator==(const Lesson&) const = default;
};

/// Whether the lesson is a challenge: a goal is all that it asks for.
bool isChallenge(const Lesson& lesson);

/// Whether the lesson is for complete beginners: its stage begins with servers and their values, and each step can
/// reveal more. Its text is short, and appears below the stage in large type.
bool isIntroduction(const Lesson& lesson);

/// Calls `change` for every text of a lesson that is in a human language, so that it can be translated.
void forEachText(Lesson& lesson, const std::function<void(std::string&)>& change);

/// A piece of a lesson's text.
struct TextRun {
    std::string text{};
    bool isBold = false;
    bool isCode = false;
};
/// The text in pieces: **bold** and `code` are marked, and their delimiters removed. A backslash before punctuation
/// takes its meaning away.
std::vector<TextRun> runsOf(const std::string& text);
/// Only the words of such a text.
std::string withoutMarkup(const std::string& text);
/// The opposite: a user's text with a backslash before each sign that would have a meaning in Markdown.
std::string literalText(std::string_view text);
/// The same on one line.
std::string literalLine(std::string_view text);

/// How the action or goal in a step's text begins: it is code that holds a JSON object.
inline constexpr const char* kRequestCode = "`{\"";

/// A step's text in three parts: before the request, the request itself ("**You:** restart S1."), and after it. Without
/// a request, everything is in the first part. The action or goal is removed from the text.
struct StepText {
    std::string before{};
    std::string request{};
    std::string after{};
};
StepText partsOf(const LessonStep& step);

} // namespace raft
