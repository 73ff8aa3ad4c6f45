// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LessonFile.h"

#include "raftcore/files/PlainText.h"
#include "raftcore/files/lessons/LessonSpelling.h"
#include "raftcore/files/lessons/LessonSteps.h"
#include "raftcore/files/lessons/LineCursor.h"
#include "raftcore/values/Typesetting.h"

#include <utility>

// Decides what each block of a Markdown file is to its lessons.

namespace raft {
namespace {

constexpr const char* kScenarioBelowHeading =
    QT_TRANSLATE_NOOP("text", "allowed: a heading and, below it, a line Scenario **`name`** (seed 7)");

std::string unwrapped(std::string_view text) {
    std::string line;
    while (!text.empty()) {
        const std::string_view more = trimmed(takeUntil(text, '\n'));
        const bool isChinese = endsWide(line) && beginsWide(more);
        line.append(line.empty() || more.empty() || isChinese ? "" : " ").append(more);
    }
    return line;
}

/// Where a sentence begins on the line below "8 min · §5.1". A formatter can also wrap those words themselves.
std::size_t endOfDetails(std::string_view text) {
    if (withoutFullStop(text) == text && text.find_last_of("!?:") + 1 != text.size())
        return text.size();
    std::size_t end = text.find('\n');
    while (end != std::string_view::npos &&
           (text.substr(0, end).ends_with("·") || text.substr(end).starts_with("\nmin") ||
            text.substr(end).starts_with("\n·") || (end == 0 && isDigit(text[1]))))
        end = text.find('\n', end + 1);
    return std::min(end, text.size());
}

class LessonReader {
    using Kind = MarkdownBlock::Kind;

public:
    explicit LessonReader(std::string_view text) : source_(text) {}

    tl::expected<LessonFile, std::vector<Error>> read(const std::vector<MarkdownBlock>& blocks) {
        for (const MarkdownBlock& block : blocks) {
            steps_.setLine(block.lines.first);
            read(block);
        }
        endSection(source_.count());
        const bool isTextLecture = !file_.sections.empty() && source_.text().find(kLectureMark) != std::string::npos;
        if (file_.lessons.empty() && !isTextLecture && steps_.problems().empty())
            steps_.add(1, QT_TRANSLATE_NOOP("text", "no lesson found"), kScenarioBelowHeading);
        if (!steps_.problems().empty())
            return tl::unexpected(steps_.problems());
        return std::move(file_);
    }

private:
    void read(const MarkdownBlock& block) {
        if (block.kind == Kind::code)
            return readCode(block);
        if (block.kind == Kind::quotation)
            return readNotes(block.lines);
        if (block.kind == Kind::picture) {
            if (section_.pictureLine == 0)
                std::tie(section_.slide.picture, section_.pictureLine) = std::tie(block.text, block.lines.first);
            return;
        }
        if (block.kind == Kind::unclosed)
            return steps_.add(
                block.lines.first,
                QT_TRANSLATE_NOOP("text", "this code or comment does not end, and hides steps or scenarios"),
                {QT_TRANSLATE_NOOP("text", "allowed endings: %1"), {"```, -->"}});
        const std::string text = unwrapped(block.text);
        if (block.kind == Kind::frontMatter) {
            file_.title = lesson_.title = withoutMarkup(text);
            file_.frontMatter = block.lines;
        } else if (block.kind == Kind::heading && block.level <= 2 && !text.starts_with("Scenario **`")) {
            beginSection(block, text);
        } else if (looksLikeScenario(text) &&
                   (block.kind == Kind::paragraph || text.find("`** (seed") != std::string::npos)) {
            readScenarioLine(block, text);
        } else if (!readInList(block, text)) {
            readProse(block, text);
        }
    }

    void readNotes(LineRange quotation) {
        if (!steps_.isInStep() || source_.line(quotation.first).starts_with('>'))
            return (place_.parts.empty() ? earlyNotes_ : place_.parts.back().notes).push_back(quotation);
        std::vector<LessonStep>& steps = lesson_.parts.back().steps;
        std::vector<LineRange>& all = place_.parts.back().stepNotes[steps.size() - 1];
        all.push_back(quotation);
        steps.back().notes = notesIn(source_, all);
    }

    /// "# Title" or "## 3. Title"
    void beginSection(const MarkdownBlock& heading, std::string text) {
        endSection(heading.lines.first - 1);
        // Pandoc can add a name for links: "Title {#title}".
        if (trimmed(source_.line(heading.lines.last)).ends_with('}') &&
            source_.line(heading.lines.last).find(" {#") != std::string_view::npos)
            text.resize(std::min(text.rfind(" \\{#"), text.size()));
        text = withoutMarkup(text);
        lesson_.line = heading.lines.first;
        lesson_.number = markerLength(text) > 0 ? leadingNumber(text) : 0;
        lesson_.title = trimmed(std::string_view(text).substr(lesson_.number == 0 ? 0 : markerLength(text)));
        place_ = {heading.lines, heading.level};
    }

    /// A section without a scenario is a text slide. The first one can be the title of a lecture.
    void endSection(std::size_t lastLine) {
        steps_.endStep();
        if (lesson_.parts.empty())
            reportQuotedScenario();
        const std::string title = (lesson_.number == 0 ? "" : number(lesson_.number) + ". ") + lesson_.title;
        if (!lesson_.parts.empty()) {
            place_.parts.back().all.last = lastLine;
            file_.lessons.push_back(std::move(lesson_));
            file_.lines.push_back(std::move(place_));
        } else if (file_.lessons.empty() && file_.sections.empty() && file_.heading.first == 0 && place_.level <= 1) {
            if (place_.level == 1)
                file_.title = title;
            file_.heading = place_.heading;
            file_.about.insert(file_.about.end(), section_.slide.paragraphs.begin(), section_.slide.paragraphs.end());
            file_.notes.insert(file_.notes.end(), earlyNotes_.begin(), earlyNotes_.end());
        } else {
            place_.parts = {{{place_.heading.first, lastLine}, {}, earlyNotes_}};
            section_.title = title;
            section_.lines = std::move(place_);
            file_.sections.push_back(std::move(section_));
        }
        lesson_ = {};
        place_ = {};
        earlyNotes_.clear();
        section_ = {};
        isScenarioMissed_ = expectsSteps_ = false;
    }

    /// A formatter puts a line that stands right below a quotation into it.
    void reportQuotedScenario() {
        for (const LineRange& note : earlyNotes_) {
            if (const std::string text = source_.text(note);
                text.find("Scenario **`") != std::string::npos && text.find("(seed") != std::string::npos)
                steps_.add(note.last, QT_TRANSLATE_NOOP("text", "the scenario is inside a note"),
                           kScenarioBelowHeading);
        }
    }

    void readScenarioLine(const MarkdownBlock& block, std::string_view text) {
        LineCursor cursor(text);
        const auto takeWord = [&cursor](std::string_view word) {
            cursor = LineCursor(cursor.rest());
            return cursor.take(word);
        };
        const auto name = takeWord("Scenario ") && takeWord("**`") ? cursor.upTo("`**") : std::nullopt;
        const auto seed = name && takeWord("(seed ") && takeWord("") ? cursor.number() : std::nullopt;
        const bool hasHeading = place_.level > 0 || !lesson_.title.empty();
        steps_.endStep();
        isScenarioMissed_ =
            !seed || name->empty() || name->find_first_of("/\\") != std::string_view::npos || !hasHeading;
        if (isScenarioMissed_)
            return steps_.add(block.lines.first, QT_TRANSLATE_NOOP("text", "the scenario cannot be read"),
                              hasHeading ? QT_TRANSLATE_NOOP("text", "allowed: Scenario **`name`** (seed 7)")
                                         : kScenarioBelowHeading);
        std::size_t first = std::max(place_.heading.first, file_.frontMatter.last + 1);
        if (!place_.parts.empty()) {
            first = block.lines.first;
            place_.parts.back().all.last = first - 1;
        }
        lesson_.parts.push_back({std::string(*name), *seed, {}, {}, block.lines.first});
        place_.parts.push_back({{first, 0}, block.lines, std::exchange(earlyNotes_, {})});
        expectsSteps_ = true;
        takeWord(")");
        if (looksLikeStep(cursor.rest()))
            steps_.readStep({}, lesson_.parts.back());
        else if (cursor.rest().size() > 1)
            file_.unshown.push_back(block.lines.last);
    }

    /// Code is a run, or a sample for the readers of the file.
    void readCode(const MarkdownBlock& block) {
        const auto has = [&block](std::string_view word) { return block.text.find(word) != std::string::npos; };
        const bool isExpected =
            !lesson_.parts.empty() && lesson_.parts.back().steps.empty() && lesson_.parts.back().run.empty();
        if (isScenarioMissed_ || (has("Scenario **`") && !trimmed(block.text).starts_with('{')))
            return;
        if (isExpected && (has("\"raftarium\"") || has("\"cluster\"") || has("“raftarium”"))) {
            lesson_.parts.back().run = block.text;
            place_.parts.back().run = block.lines;
        } else if (has("\"raftarium\"") && has("\"cluster\"")) {
            steps_.add(block.lines.first - 1, QT_TRANSLATE_NOOP("text", "unexpected block of code"),
                       QT_TRANSLATE_NOOP("text", "allowed: one after the line of a scenario, with its file"));
        }
    }

    /// Reads a step, or what stands below one; false for any other text.
    bool readInList(const MarkdownBlock& block, const std::string& text) {
        const bool isNumbered = block.kind == Kind::numbered;
        const bool isStep = looksLikeStep(isNumbered ? "1. " + text : text) || (isNumbered && expectsSteps_);
        const bool isItem = looksLikeLessonLine("- " + text) || (block.kind == Kind::bullet && steps_.isInStep());
        if (isScenarioMissed_)
            return true;
        if ((isStep || isItem) && lesson_.parts.empty()) {
            steps_.add(block.lines.first, QT_TRANSLATE_NOOP("text", "this step has no scenario"),
                       kScenarioBelowHeading);
            isScenarioMissed_ = true;
            return true;
        }
        if (isStep) {
            // A step that lacks its number is reported like one that lacks anything else.
            steps_.readStep(isNumbered ? std::string_view(text) : "", lesson_.parts.back());
            place_.parts.back().steps.emplace_back();
            expectsSteps_ = true;
        } else if (isItem) {
            steps_.readItem(text);
        } else if (block.kind != Kind::paragraph || block.level == 0 || !steps_.readParagraph(text, block.level > 1)) {
            return false;
        }
        if (!place_.parts.back().steps.empty())
            place_.parts.back().steps.back().push_back(block.lines);
        return true;
    }

    void readProse(const MarkdownBlock& block, const std::string& text) {
        if (block.kind == Kind::heading || block.level == 0) {
            steps_.endStep();
            expectsSteps_ = false;
        }
        if (lesson_.parts.size() > 1 || (!lesson_.parts.empty() && !lesson_.parts.front().steps.empty()))
            return file_.unshown.push_back(block.lines.first);
        std::string paragraph = text;
        if (block.kind == Kind::heading)
            paragraph = "**" + literalText(withoutMarkup(text)) + "**";
        else if (block.kind != Kind::paragraph)
            paragraph =
                (block.kind == Kind::bullet ? "- "
                                            : number(leadingNumber(trimmed(source_.line(block.lines.first)))) + ". ") +
                text;
        section_.slide.paragraphs.push_back(paragraph);
        section_.paragraphs.push_back(block.lines);
        if (block.kind == Kind::paragraph && block.emphasized > 0 && lesson_.aim.empty() && lesson_.parts.empty())
            paragraph = readAim(block);
        if (!paragraph.empty())
            lesson_.notes.push_back(std::move(paragraph));
    }

    /// "*After this you can …* 8 min · §5.1". Returns what follows that in the same paragraph.
    std::string readAim(const MarkdownBlock& block) {
        const std::string_view rest = std::string_view(block.text).substr(block.emphasized);
        const std::size_t end = endOfDetails(rest);
        lesson_.aim = withoutMarkup(unwrapped(block.text.substr(0, block.emphasized)));
        const std::string details = withoutMarkup(unwrapped(rest.substr(0, end)));
        LineCursor cursor(details);
        if (const auto minutes = cursor.number(); minutes && cursor.take(" min"))
            lesson_.minutes = static_cast<std::uint32_t>(*minutes);
        else
            cursor = LineCursor(details);
        cursor.take(" · ");
        lesson_.section = cursor.rest();
        return unwrapped(rest.substr(end));
    }

    EditedLines source_;
    LessonFile file_;
    LessonStepReader steps_;
    /// The section that is being read.
    Lesson lesson_;
    LessonLines place_;
    /// Its paragraphs and quotations, from before it is known to be a lesson.
    TextSection section_;
    std::vector<LineRange> earlyNotes_;
    /// Whether a numbered item must be a step: no prose stands between it and the scenario or the last step.
    bool expectsSteps_ = false;
    /// True after a missing or mistyped scenario was reported. Its steps are not reported too.
    bool isScenarioMissed_ = false;
};

} // namespace

bool isLessonText(std::string_view text) {
    // The beginning is enough to recognize a run, which can be long.
    constexpr std::size_t kBeginning = 256;
    const std::string first = inUtf8(text.substr(0, kBeginning));
    const std::size_t begin = first.find_first_not_of(" \r\n\t");
    if (begin == std::string::npos || first[begin] == '{')
        return false;
    std::string whole = inUtf8(text.substr(0, kMaximumLessonBytes));
    std::replace(whole.begin(), whole.end(), '\r', '\n');
    bool hasHeading = false;
    for (std::string_view rest = whole; !rest.empty();) {
        const std::string_view line = takeUntil(rest, '\n');
        hasHeading = hasHeading || line.starts_with("# ") || line.starts_with("## ");
        if (line.starts_with(kLectureMark))
            return true;
        // A test's log can name a scenario and a seed too, but has neither code nor headings.
        if (line.find('`') == std::string_view::npos && !(hasHeading && line.starts_with("Scenario")))
            continue;
        if (const std::string plain = respelled(line);
            looksLikeLessonLine(plain) || plain.find("Scenario **`") != std::string::npos)
            return true;
    }
    return false;
}

tl::expected<LessonFile, std::vector<Error>> readLessonFile(std::string_view text, BlockFinder blocksOf) {
    if (text.size() > kMaximumLessonBytes)
        return tl::unexpected(
            std::vector<Error>{{{},
                                {QT_TRANSLATE_NOOP("text", "the file has %1 bytes"), {number(text.size())}},
                                {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {number(kMaximumLessonBytes)}}}});
    const std::string plain = inUtf8(text);
    if (const auto wrong = firstWrongByte(plain))
        return tl::unexpected(
            std::vector<Error>{{placeAfter(std::string_view(plain).substr(0, *wrong)), kNoUtf8, kSaveAsUtf8}});
    return LessonReader(plain).read(withStepsApart(blocksOf(respelled(plain))));
}

tl::expected<std::vector<Lesson>, std::vector<Error>> readLessons(std::string_view text) {
    auto file = readLessonFile(text);
    if (file && file->lessons.empty())
        return tl::unexpected(
            std::vector<Error>{{"line 1", QT_TRANSLATE_NOOP("text", "no lesson found"), kScenarioBelowHeading}});
    return std::move(file).map([](LessonFile&& read) { return std::move(read.lessons); });
}

} // namespace raft
