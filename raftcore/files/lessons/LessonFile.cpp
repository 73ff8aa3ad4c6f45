// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LessonFile.h"

#include "raftcore/files/PlainText.h"
#include "raftcore/files/lessons/ForeignNotes.h"
#include "raftcore/files/lessons/LessonSpelling.h"
#include "raftcore/files/lessons/LessonSteps.h"
#include "raftcore/files/lessons/LineCursor.h"
#include "raftcore/files/lessons/SlideReader.h"

#include <utility>

// Decides what each block of a Markdown file is to its lessons.

namespace raft {
namespace {

constexpr const char* kScenarioBelowHeading =
    QT_TRANSLATE_NOOP("text", "allowed: a heading and, below it, a line Scenario **`name`** (seed 7)");

/// "Scenario **`name`** (seed 7)", or what is left of it after a way through Word: the same without the stars.
struct ScenarioLine {
    std::string name;
    std::uint64_t seed = 0;
    std::string_view rest;
};

std::optional<ScenarioLine> scenarioIn(std::string_view text) {
    LineCursor cursor(text);
    const auto takeWord = [&cursor](std::string_view word) {
        cursor = LineCursor(cursor.rest());
        return cursor.take(word);
    };
    if (!takeWord("Scenario "))
        return std::nullopt;
    const auto name = takeWord("**`") ? cursor.upTo("`**") : takeWord("`") ? cursor.upTo("`") : std::nullopt;
    const auto seed = name && takeWord("(seed ") && takeWord("") ? cursor.number() : std::nullopt;
    if (!seed || name->empty() || name->find_first_of("/\\") != std::string_view::npos)
        return std::nullopt;
    takeWord(")");
    return ScenarioLine{std::string(*name), *seed, cursor.rest()};
}

class LessonReader {
    using Kind = MarkdownBlock::Kind;

public:
    enum class Items : std::uint8_t { asShown, asTyped };

    LessonReader(std::string_view text, Items items) : source_(text), items_(items) {
        if (items == Items::asTyped)
            steps_.keepMarkup();
    }

    std::expected<LessonFile, std::vector<Error>> read(BlockFinder blocksOf) {
        const std::vector<MarkdownBlock> blocks = blocksWithoutForeignNotes(blocksOf);
        findMark(blocks);
        hasOpenFence_ = std::any_of(blocks.begin(), blocks.end(), [](const MarkdownBlock& each) {
            return each.kind == Kind::unclosed && each.fenced.first != 0;
        });
        for (const MarkdownBlock& block : blocks) {
            steps_.setLine(block.lines.first);
            read(block);
        }
        endSection(source_.count());
        const bool isTextLecture = !file_.sections.empty() && file_.mark && file_.mark->kind == LessonFileKind::lecture;
        if (!steps_.problems().empty() || (file_.lessons.empty() && !isTextLecture))
            return std::unexpected(problems());
        finish();
        return std::move(file_);
    }

private:
    std::vector<MarkdownBlock> blocksWithoutForeignNotes(BlockFinder blocksOf) {
        EditedLines lines(respelled(source_.text()));
        std::vector<MarkdownBlock> blocks = blocksOf(lines.text());
        const std::vector<LineRange> notes = foreignNotesIn(lines, blocks);
        if (notes.empty())
            return withStepsApart(std::move(blocks));
        file_.notices.push_back({notes,
                                 QT_TRANSLATE_NOOP("text", "this looks like a speaker's note, so it is not shown"),
                                 QT_TRANSLATE_NOOP("text", "put > at the beginning of its line to see it while you "
                                                           "present, or reword it to show it to the class")});
        for (const LineRange& note : notes) {
            account_.use(note);
            for (std::size_t number = note.first; number <= note.last; ++number)
                lines.replace({number, number}, "\n");
        }
        return withStepsApart(blocksOf(lines.text()));
    }

    void findMark(const std::vector<MarkdownBlock>& blocks) {
        for (const MarkdownBlock& block : blocks) {
            for (std::size_t number = block.lines.first; block.kind != Kind::code && number <= block.lines.last;
                 ++number) {
                const auto mark = markIn(source_.line(number));
                // Whoever turns a lesson into a lecture can add the second mark without removing the first.
                if (mark && (!file_.mark || mark->kind > file_.mark->kind))
                    file_.mark = {mark->kind, mark->format, number};
            }
        }
        if (file_.mark && file_.mark->format > kLessonFormat)
            addNotice(file_.notices,
                      {{{file_.mark->line, file_.mark->line}},
                       QT_TRANSLATE_NOOP("text", "a newer program wrote this file, so some of it may be misread")});
    }

    /// A mistake that version 1.0.0 passed over. A file of that time must stay valid.
    void tolerate(std::size_t line, const Text& problem, const Text& allowed) {
        if (file_.mark)
            return steps_.add(line, problem, allowed);
        tolerated_.push_back({"line " + number(line), problem, allowed});
        addNotice(file_.notices, {{{line, line}}, problem, allowed});
    }

    /// What was tolerated can be the cause of the rest.
    [[nodiscard]] std::vector<Error> problems() const {
        std::vector<Error> all = tolerated_;
        all.insert(all.end(), steps_.problems().begin(), steps_.problems().end());
        const auto lineOf = [](const Error& each) {
            return leadingNumber(each.where.substr(each.where.find(' ') + 1));
        };
        std::stable_sort(all.begin(), all.end(),
                         [&](const Error& one, const Error& other) { return lineOf(one) < lineOf(other); });
        if (all.empty())
            all.push_back({"line 1", QT_TRANSLATE_NOOP("text", "no lesson found"), kScenarioBelowHeading});
        return all;
    }

    /// A lesson begins with its own heading, and has steps for each of its runs.
    [[nodiscard]] bool isLecture() const {
        if (file_.lessons.size() != 1)
            return true;
        if (std::any_of(file_.lessons.front().parts.begin(), file_.lessons.front().parts.end(),
                        [](const LessonPart& each) { return each.steps.empty(); }))
            return true;
        if (file_.mark)
            return file_.mark->kind == LessonFileKind::lecture;
        const LessonLines& lesson = file_.lines.front();
        const bool followsSlide = !file_.sections.empty() &&
                                  file_.sections.front().lines.parts.front().all.first < lesson.parts.front().all.first;
        return followsSlide || file_.heading.first != 0 || (!file_.title.empty() && lesson.level == 2);
    }

    void finish() {
        file_.kind = isLecture() ? LessonFileKind::lecture : LessonFileKind::lesson;
        if (file_.kind == LessonFileKind::lesson) {
            TextSlide& opening = file_.lessons.front().opening;
            std::erase_if(opening.paragraphs, [](const std::string& each) { return !slideBlockOf(each).isText(); });
            opening.pictures.clear();
            file_.pictures.clear();
        }
        account_.report(file_);
        reportHiddenSlides(file_, source_);
        reportUpgrade(file_, source_);
        for (const LineRange& each : laterParagraphs_)
            addUpgradeNotice(
                file_, each, QT_TRANSLATE_NOOP("text", "version 1.0.0 left this out, but now it is a part of its step"),
                QT_TRANSLATE_NOOP("text", "make it a quotation to keep it private, or add the line %1 to confirm it"));
        for (const LineRange& each : commentedSteps_)
            addUpgradeNotice(
                file_, each,
                QT_TRANSLATE_NOOP("text", "version 1.0.0 read the steps in this comment, but now they are hidden"),
                QT_TRANSLATE_NOOP("text", "remove the comment's signs to show them, or add the line %1 to confirm it"));
    }

    void read(const MarkdownBlock& block) {
        if (block.kind == Kind::comment || block.kind == Kind::unclosed)
            return readHidden(block);
        if (const std::string typed = isMisreadItem(block) ? typedItem(block) : ""; !typed.empty())
            return readItem(block, typed);
        if (block.kind == Kind::code)
            return readCode(block);
        if (block.kind == Kind::quotation)
            return readNotes(block.lines);
        if (block.kind == Kind::picture || block.kind == Kind::table)
            return addText(block);
        const std::string text = unwrapped(block.text);
        if (block.kind == Kind::frontMatter) {
            file_.title = lesson_.title = withoutMarkup(text);
            file_.frontMatter = block.lines;
            account_.use(block.lines);
        } else if (block.kind == Kind::heading && block.level <= 2 && !text.starts_with("Scenario **`")) {
            beginSection(block, text);
        } else if (looksLikeScenario(text) &&
                   (block.kind == Kind::paragraph || text.find("`** (seed") != std::string::npos)) {
            readScenarioLine(block, text);
        } else if (!readInList(block, text)) {
            readProse(block);
        }
    }

    [[nodiscard]] bool hasLessonLine(LineRange range) const {
        for (std::size_t number = range.first; number <= range.last; ++number) {
            if (looksLikeLessonLine(respelled(source_.line(number))))
                return true;
        }
        return false;
    }

    /// What lacks its end can hold notes, so none of it is shown.
    void readHidden(const MarkdownBlock& block) {
        const LineRange range = block.allLines();
        const Text endings{QT_TRANSLATE_NOOP("text", "allowed endings: %1"), {"```, -->"}};
        const Text hides = QT_TRANSLATE_NOOP("text", "this code or comment does not end, and hides steps or scenarios");
        account_.use(range);
        if (block.kind == Kind::comment) {
            if (hasLessonLine(range))
                commentedSteps_.push_back(range);
            return;
        }
        if (hasLessonLine(range) && block.fenced.first != 0)
            return steps_.add(block.lines.first, hides, endings);
        if (hasLessonLine(range))
            tolerate(block.lines.first, hides, endings);
        addNotice(
            file_.notices,
            {{range}, QT_TRANSLATE_NOOP("text", "this code or comment does not end, so it is not shown"), endings});
    }

    void readNotes(LineRange quotation) {
        account_.use(quotation);
        if (!steps_.isInStep() || source_.line(quotation.first).starts_with('>'))
            return (place_.parts.empty() || !later_.empty() ? earlyNotes_ : place_.parts.back().notes)
                .push_back(quotation);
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

    [[nodiscard]] std::string sectionTitle() const {
        return (lesson_.number == 0 ? "" : number(lesson_.number) + ". ") + lesson_.title;
    }

    /// A section without a scenario is a text slide. The first one can be the title of a lecture.
    void endSection(std::size_t lastLine) {
        steps_.endStep();
        if (!lesson_.parts.empty()) {
            endPart(lastLine);
            account_.use(place_.heading);
            lesson_.opening = openingOfLesson();
            file_.lessons.push_back(std::move(lesson_));
            file_.lines.push_back(std::move(place_));
        } else if (file_.lessons.empty() && file_.sections.empty() && file_.heading.first == 0 && place_.level <= 1) {
            reportQuotedScenario();
            if (place_.level == 1)
                file_.title = sectionTitle();
            file_.heading = place_.heading;
            account_.useOnSlide(place_.heading);
            const TextSlide more = slideOf(early_).slide;
            file_.about.paragraphs.insert(file_.about.paragraphs.end(), more.paragraphs.begin(), more.paragraphs.end());
            file_.about.pictures.insert(file_.about.pictures.end(), more.pictures.begin(), more.pictures.end());
            file_.notes.insert(file_.notes.end(), earlyNotes_.begin(), earlyNotes_.end());
        } else {
            reportQuotedScenario();
            account_.useOnSlide(place_.heading);
            addSection(early_, {place_.heading, place_.level, {{{place_.heading.first, lastLine}, {}, earlyNotes_}}});
        }
        lesson_ = {};
        place_ = {};
        earlyNotes_.clear();
        early_.clear();
        isScenarioMissed_ = expectsSteps_ = false;
    }

    /// The text after a run is a slide of its own.
    void endPart(std::size_t lastLine) {
        const std::size_t next = later_.empty() ? lastLine + 1 : later_.front().allLines().first;
        place_.parts.back().all.last = next - 1;
        if (!later_.empty())
            addSection(std::exchange(later_, {}), {{}, 0, {{{next, lastLine}, {}, std::exchange(earlyNotes_, {})}}});
    }

    void addSection(const std::vector<MarkdownBlock>& blocks, LessonLines lines) {
        TextSection& section = file_.sections.emplace_back(slideOf(blocks));
        section.title = sectionTitle();
        section.lines = std::move(lines);
    }

    TextSection slideOf(const std::vector<MarkdownBlock>& blocks, bool isOpening = false) {
        TextSection section;
        for (const MarkdownBlock& block : blocks) {
            reportDialect(block, !isOpening && !section.slide.empty(), source_, file_.notices);
            addToSlide(section, block, source_);
            const bool isPicture = block.kind == Kind::picture;
            if (isPicture)
                file_.pictures.push_back({block.text, block.lines.first});
            if (isOpening && !isPicture && block.kind != Kind::code && block.kind != Kind::table)
                account_.use(block.lines);
            else
                account_.useOnSlide(block.allLines());
        }
        tidyLists(section.slide.paragraphs);
        return section;
    }

    TextSlide openingOfLesson() {
        const auto aim = std::find_if(early_.begin(), early_.end(), [this](const MarkdownBlock& each) {
            return each.kind == Kind::paragraph && each.emphasized > 0 && each.lines.first < lesson_.parts.front().line;
        });
        if (aim != early_.end()) {
            account_.use(aim->lines);
            aim->text = readAim(*aim, lesson_);
            if (aim->text.empty())
                early_.erase(aim);
        }
        return slideOf(early_, true).slide;
    }

    /// The run goes on, so the text since its last line was not its end. Before the first step it is a part of the
    /// opening; between steps it has no place.
    void continuePart() {
        const bool isOpening = lesson_.parts.size() == 1 && lesson_.parts.front().steps.empty();
        for (MarkdownBlock& block : std::exchange(later_, {})) {
            if (isOpening)
                early_.push_back(std::move(block));
            else
                account_.drop(block.allLines());
        }
        std::vector<LineRange>& notes = place_.parts.back().notes;
        notes.insert(notes.end(), earlyNotes_.begin(), earlyNotes_.end());
        earlyNotes_.clear();
    }

    void addText(const MarkdownBlock& block) {
        const bool isBelowStep = block.kind != Kind::heading && block.level > 0 && steps_.isInStep();
        const bool isInUsedLine = !place_.parts.empty() && block.lines.first <= place_.parts.back().scenario.last;
        if (isScenarioMissed_ || isBelowStep || isInUsedLine || block.lines.first <= place_.heading.last)
            account_.drop(block.allLines());
        else
            (lesson_.parts.empty() ? early_ : later_).push_back(block);
    }

    /// A formatter puts a line that stands right below a quotation into it.
    void reportQuotedScenario() {
        for (const LineRange& note : earlyNotes_) {
            if (const std::string text = source_.text(note);
                text.find("Scenario **`") != std::string::npos && text.find("(seed") != std::string::npos)
                tolerate(note.last, QT_TRANSLATE_NOOP("text", "the scenario is inside a note"), kScenarioBelowHeading);
        }
    }

    void readScenarioLine(const MarkdownBlock& block, std::string_view text) {
        const auto scenario = scenarioIn(text);
        const bool hasHeading = place_.level > 0 || !lesson_.title.empty();
        account_.use(block.lines);
        if (!scenario || !hasHeading)
            return reportScenarioLine(block, text, hasHeading);
        steps_.endStep();
        std::size_t first = std::max(place_.heading.first, file_.frontMatter.last + 1);
        if (!place_.parts.empty()) {
            first = block.lines.first;
            endPart(first - 1);
        }
        lesson_.parts.push_back({scenario->name, scenario->seed, {}, {}, block.lines.first});
        place_.parts.push_back({{first, 0}, block.lines, std::exchange(earlyNotes_, {})});
        isScenarioMissed_ = false;
        expectsSteps_ = true;
        if (looksLikeStep(scenario->rest))
            steps_.readStep({}, lesson_.parts.back());
        else if (scenario->rest.size() > 1)
            account_.drop({block.lines.last, block.lines.last});
    }

    void reportScenarioLine(const MarkdownBlock& block, std::string_view text, bool hasHeading) {
        const Text problem = QT_TRANSLATE_NOOP("text", "the scenario cannot be read");
        const Text allowed =
            hasHeading ? QT_TRANSLATE_NOOP("text", "allowed: Scenario **`name`** (seed 7)") : kScenarioBelowHeading;
        // Version 1.0.0 knew only a mistake in the first word, or after the name's beginning.
        const bool isError =
            hasHeading && (text.starts_with("Scenario **`") ||
                           (text.find(" **`") == text.find(' ') && text.find("`** (seed ") != std::string_view::npos));
        if (isError)
            steps_.add(block.lines.first, problem, allowed);
        else
            tolerate(block.lines.first, problem, allowed);
        // For that version, the steps below such a line belonged to the run above it.
        isScenarioMissed_ = isError || file_.mark || lesson_.parts.empty();
        if (isScenarioMissed_)
            steps_.endStep();
    }

    /// Code is a run, or a sample for a slide.
    void readCode(const MarkdownBlock& block) {
        const auto has = [&block](std::string_view word) { return block.text.find(word) != std::string::npos; };
        const bool isExpected =
            !lesson_.parts.empty() && lesson_.parts.back().steps.empty() && lesson_.parts.back().run.empty();
        const bool isSample = isScenarioMissed_ || (has("Scenario **`") && !trimmed(block.text).starts_with('{'));
        if (!isSample && isExpected && (has("\"raftarium\"") || has("\"cluster\"") || has("“raftarium”"))) {
            continuePart();
            account_.use(block.allLines());
            lesson_.parts.back().run = block.text;
            place_.parts.back().run = block.lines;
        } else if (!isSample && has("\"raftarium\"") && has("\"cluster\"")) {
            steps_.add(block.lines.first - 1, QT_TRANSLATE_NOOP("text", "unexpected block of code"),
                       QT_TRANSLATE_NOOP("text", "allowed: one after the line of a scenario, with its file"));
        } else if (!hasOpenFence_ || !(has("\n## ") || has("\n>") || block.text.starts_with('>'))) {
            // One missing fence can turn all later text into code, with its notes.
            addText(block);
        }
    }

    /// An answer such as "- 1. Only S2" or "- # of votes", in which CommonMark finds a list or a heading.
    [[nodiscard]] bool isMisreadItem(const MarkdownBlock& block) const {
        if (!steps_.isInQuestion() || block.kind == Kind::picture || block.kind == Kind::paragraph)
            return false;
        return block.kind == Kind::bullet ? markerLength(respelled(typedItem(block))) > 0 : block.kind != Kind::code;
    }

    /// The lines of an item, without its dash; empty if they begin with none.
    [[nodiscard]] std::string typedItem(const MarkdownBlock& block) const {
        std::string typed = respelled(source_.text(block.lines));
        replaceAll(typed, "\t", " ");
        typed = unwrapped(typed);
        return typed.starts_with("- ") ? typed.substr(2) : "";
    }

    void readItem(const MarkdownBlock& block, const std::string& text) {
        continuePart();
        steps_.readItem(text);
        addToStep(block);
    }

    void addToStep(const MarkdownBlock& block) {
        account_.use(block.lines);
        reportDialect(block, false, source_, file_.notices);
        if (!place_.parts.back().steps.empty())
            place_.parts.back().steps.back().push_back(block.lines);
    }

    /// Reads a step, or what stands below one; false for any other text.
    bool readInList(const MarkdownBlock& block, const std::string& text) {
        const bool isNumbered = block.kind == Kind::numbered;
        const bool isStep = looksLikeStep(isNumbered ? "1. " + text : text) || (isNumbered && expectsSteps_);
        const bool isItem = looksLikeLessonLine("- " + text) || (block.kind == Kind::bullet && steps_.isInStep());
        if (isScenarioMissed_)
            return true;
        if ((isStep || isItem) && lesson_.parts.empty()) {
            tolerate(block.lines.first, QT_TRANSLATE_NOOP("text", "this step has no scenario"), kScenarioBelowHeading);
            account_.use(block.lines);
            isScenarioMissed_ = true;
        } else if (isStep && block.kind == Kind::paragraph && !file_.mark) {
            tolerate(block.lines.first, kUnreadableStep, kAllowedStep);
            account_.use(block.lines);
        } else if (isStep) {
            continuePart();
            // A step that lacks its number is reported like one that lacks anything else.
            steps_.readStep(isNumbered ? std::string_view(text) : "", lesson_.parts.back());
            place_.parts.back().steps.emplace_back();
            expectsSteps_ = true;
            addToStep(block);
        } else if (isItem) {
            const std::string typed = items_ == Items::asTyped ? typedItem(block) : "";
            readItem(block, typed.empty() ? text : typed);
        } else if (block.kind == Kind::paragraph && block.level > 0 && steps_.readParagraph(text, block.level > 1)) {
            laterParagraphs_.push_back(block.lines);
            addToStep(block);
        } else {
            return false;
        }
        return true;
    }

    void readProse(const MarkdownBlock& block) {
        if (block.kind == Kind::heading || block.level == 0) {
            steps_.endStep();
            expectsSteps_ = false;
        }
        addText(block);
    }

    EditedLines source_;
    Items items_;
    LessonFile file_;
    LineAccount account_{source_};
    LessonStepReader steps_;
    std::vector<Error> tolerated_;
    /// What version 1.0.0 read differently.
    std::vector<LineRange> laterParagraphs_;
    std::vector<LineRange> commentedSteps_;
    bool hasOpenFence_ = false;
    /// The section that is being read.
    Lesson lesson_;
    LessonLines place_;
    /// Its text before the first scenario, and that since the last line of a run.
    std::vector<MarkdownBlock> early_;
    std::vector<MarkdownBlock> later_;
    /// The quotations that stand with one of these texts.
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
        if (line.starts_with("<!--") && markIn(line))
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

static std::expected<LessonFile, std::vector<Error>> readFile(std::string_view text, BlockFinder blocksOf,
                                                              LessonReader::Items items) {
    if (text.size() > kMaximumLessonBytes)
        return std::unexpected(
            std::vector<Error>{{{},
                                {QT_TRANSLATE_NOOP("text", "the file has %1 bytes"), {number(text.size())}},
                                {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {number(kMaximumLessonBytes)}}}});
    const std::string plain = inUtf8(text);
    if (const auto wrong = firstWrongByte(plain))
        return std::unexpected(
            std::vector<Error>{{placeAfter(std::string_view(plain).substr(0, *wrong)), kNoUtf8, kSaveAsUtf8}});
    return LessonReader(plain, items).read(blocksOf);
}

std::expected<LessonFile, std::vector<Error>> readLessonFile(std::string_view text, BlockFinder blocksOf) {
    return readFile(text, blocksOf, LessonReader::Items::asShown);
}

std::expected<std::vector<Lesson>, std::vector<Error>> readLessonsAsTyped(std::string_view text) {
    return readFile(text, markdownBlocks, LessonReader::Items::asTyped).transform([](LessonFile&& read) {
        return std::move(read.lessons);
    });
}

std::expected<std::vector<Lesson>, std::vector<Error>> readLessons(std::string_view text) {
    auto file = readLessonFile(text);
    if (file && file->lessons.empty())
        return std::unexpected(
            std::vector<Error>{{"line 1", QT_TRANSLATE_NOOP("text", "no lesson found"), kScenarioBelowHeading}});
    return std::move(file).transform([](LessonFile&& read) { return std::move(read.lessons); });
}

} // namespace raft
