// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/Lesson.h"

#include "raftcore/values/Letters.h"

#include <algorithm>
#include <array>

// The texts of a lesson, and how they are split.

namespace raft {

const char* questionKindName(QuestionKind kind) {
    static constexpr std::array<const char*, 4> kNames{"server", "entry", "number", "answers"};
    return kNames[static_cast<std::size_t>(kind)];
}

static constexpr std::array<const char*, 5> kReveals{"leader", "timers", "messages", "log", "terms"};

const char* revealName(Reveal reveal) { return kReveals[static_cast<std::size_t>(reveal)]; }

std::optional<Reveal> revealNamed(std::string_view name) {
    const auto found = std::find(kReveals.begin(), kReveals.end(), name);
    return found == kReveals.end() ? std::nullopt : std::optional(static_cast<Reveal>(found - kReveals.begin()));
}

std::string revealNames() { return "+" + listOf(kReveals, ", +"); }

bool looksAtLogs(const LessonStep& step) {
    const auto isLog = [](const Highlight& each) {
        return each.kind == Highlight::Kind::log || each.kind == Highlight::Kind::entry;
    };
    const auto isEntry = [](const Question& each) { return each.kind == QuestionKind::entry; };
    return std::any_of(step.highlights.begin(), step.highlights.end(), isLog) ||
           std::any_of(step.questions.begin(), step.questions.end(), isEntry);
}

bool looksAtLogs(const LessonPart& part) {
    return std::any_of(part.steps.begin(), part.steps.end(), [](const LessonStep& step) { return looksAtLogs(step); });
}

bool asksAboutValues(const LessonPart& part) {
    const auto readsStore = [](const std::string& expression) {
        return expression.find(".keys.") != std::string::npos;
    };
    for (const LessonStep& step : part.steps) {
        for (const Question& question : step.questions) {
            const auto isAbout = [&](const Choice& choice) { return readsStore(choice.condition); };
            if (readsStore(question.value) || std::any_of(question.choices.begin(), question.choices.end(), isAbout))
                return true;
        }
    }
    return false;
}

bool isChallenge(const Lesson& lesson) {
    return lesson.parts.size() == 1 && lesson.parts.front().steps.size() == 1 &&
           lesson.parts.front().steps.front().goal && lesson.parts.front().steps.front().questions.empty();
}

bool isIntroduction(const Lesson& lesson) {
    return std::any_of(lesson.parts.begin(), lesson.parts.end(), [](const LessonPart& part) {
        return std::any_of(part.steps.begin(), part.steps.end(),
                           [](const LessonStep& step) { return !step.reveals.empty(); });
    });
}

void forEachText(Lesson& lesson, const std::function<void(std::string&)>& change) {
    change(lesson.title);
    change(lesson.aim);
    if (!lesson.section.empty())
        change(lesson.section);
    for (std::string& paragraph : lesson.opening.paragraphs)
        change(paragraph);
    for (LessonPart& part : lesson.parts) {
        for (LessonStep& step : part.steps) {
            change(step.text);
            if (!step.hint.empty())
                change(step.hint);
            if (!step.inWindow.empty())
                change(step.inWindow);
            if (!step.notes.empty())
                change(step.notes);
            for (Detour& detour : step.detours)
                change(detour.text);
            for (Question& question : step.questions) {
                change(question.text);
                for (Choice& choice : question.choices) {
                    if (!choice.label.empty())
                        change(choice.label);
                    change(choice.text);
                }
            }
        }
    }
}

static bool isPunctuation(char sign) { return sign > ' ' && sign <= '~' && !isDigit(sign) && !isAsciiLetter(sign); }

std::vector<TextRun> runsOf(const std::string& text) {
    std::vector<TextRun> runs(1);
    for (std::size_t at = 0; at < text.size(); ++at) {
        const bool isBold = runs.back().isBold;
        const bool isCode = runs.back().isCode;
        if (text[at] == '`') {
            runs.push_back({{}, isBold, !isCode});
        } else if (!isCode && text.compare(at, 2, "**") == 0) {
            runs.push_back({{}, !isBold});
            ++at;
        } else {
            at += !isCode && text[at] == '\\' && isPunctuation(text[at + 1]) ? 1U : 0U;
            runs.back().text += text[at];
        }
    }
    std::erase_if(runs, [](const TextRun& run) { return run.text.empty(); });
    return runs;
}

std::string withoutMarkup(const std::string& text) {
    std::string words;
    for (const TextRun& run : runsOf(text))
        words += run.text;
    return words;
}

/// People read these files, so a sign is escaped only where it could have a meaning.
static bool needsEscape(char before, char sign, std::string_view rest) {
    const char after = rest.empty() ? '\0' : rest[0];
    const auto isInWord = [](char each) { return isDigit(each) || isAsciiLetter(each); };
    constexpr std::size_t kLongestEntity = 32;
    switch (sign) {
    case '`':
        return true;
    case '*':
        return before != ' ' || after != ' ';
    case '_':
        return !isInWord(before) || !isInWord(after);
    case '\\':
        return after == '\0' || isPunctuation(after) || rest.starts_with("note{");
    case '%': // Obsidian's comments
        return before == '%' || after == '%';
    case '[': // Obsidian's pictures
        return before == '!' && after == '[';
    case '(':
        return before == ']';
    case '{': // an action begins so, and Pandoc's name for a heading
        return before == '`' || after == '#';
    case '<':
        return isInWord(after) || after == '!' || after == '?';
    case '&':
        return after != ' ' && rest.substr(0, kLongestEntity).find(';') != std::string_view::npos;
    case '#': // at the end of a heading
        return after == '\0' && !isInWord(before);
    default:
        return false;
    }
}

std::string literalText(std::string_view text) {
    std::string escaped;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (needsEscape(at == 0 ? '\0' : text[at - 1], text[at], text.substr(at + 1)))
            escaped += '\\';
        escaped += text[at];
    }
    return escaped;
}

std::string literalLine(std::string_view text) {
    std::string line(text);
    std::replace_if(
        line.begin(), line.end(), [](unsigned char sign) { return sign < ' '; }, ' ');
    return literalText(trimmed(line));
}

StepText partsOf(const LessonStep& step) {
    if (!step.action && !step.goal)
        return {step.text, {}, {}};
    const std::string_view text = step.text;
    const std::size_t begin = std::min(text.find(kRequestCode), text.size());
    const std::size_t end = std::min(text.find('`', begin + 1), text.size() - 1);
    // The request begins with a bold word: "**You:** ".
    const std::size_t bold = text.rfind("**", begin);
    const std::size_t opened = bold == std::string::npos || bold == 0 ? bold : text.rfind("**", bold - 1);
    const std::size_t request = std::min(opened, begin);
    std::string asked(trimmed(text.substr(request, begin - request)));
    if (asked.ends_with(':'))
        asked.back() = '.';
    if (constexpr std::string_view kWideColon = "："; asked.ends_with(kWideColon))
        asked.replace(asked.size() - kWideColon.size(), kWideColon.size(), "。");
    return {std::string(trimmed(text.substr(0, request))), std::move(asked),
            std::string(trimmed(text.substr(end + 1)))};
}

} // namespace raft
