// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/lesson/LectureEdits.h"
#include "raftcore/values/Generator.h"
#include "raftcore/values/Letters.h"
#include "tests/Sizes.h"
#include "tests/support/core/Lessons.h"

#include <gtest/gtest.h>

// Saving a lecture keeps whatever its author did not change.

namespace raft {
namespace {

std::string lectureText(const char* name) { return textOfFile(std::string(tests::dataFolder()) + "/lectures/" + name); }

Lecture lectureIn(const std::string& text) {
    std::vector<Error> problems;
    std::vector<PlayedLesson> played;
    const std::vector<Lesson> lessons = readLessonFile(text).value().lessons;
    played.reserve(lessons.size());
    for (const Lesson& lesson : lessons)
        played.push_back(play(lesson, shippedScenario, problems));
    EXPECT_TRUE(problems.empty()) << problems.front().message();
    return lectureOf(text, played);
}

std::string withChange(std::string text, const std::string& from, const std::string& to) {
    return text.replace(text.find(from), from.size(), to);
}

/// All that the window shows of a lecture.
std::string shownOfLecture(const Lecture& lecture) {
    std::string shown = lecture.title + "\n" + listOf(lecture.about.paragraphs);
    for (Example example : lecture.examples) {
        example.lesson.title = example.title;
        shown += writeLesson(example.lesson, example.notes) + listOf(example.whatIfs) + listOf(example.endings);
        shown += example.slide ? listOf(example.slide->paragraphs) + listOf(example.slide->pictures)
                               : writeScenario(example.run);
    }
    return shown;
}

TEST(LectureFiles, AHandwrittenOneIsReadWhole) {
    Lecture lecture = lectureIn(lectureText("by-hand.md"));
    EXPECT_EQ(lecture.title, "Week three");
    EXPECT_EQ(wordsOf(lecture.about),
              "For the second half, see the paper (https://raft.github.io).\nminutes · subject\n20 · elections");
    ASSERT_EQ(lecture.examples.size(), 7U);
    EXPECT_EQ(lecture.examples[1].slide, (TextSlide{{}, {"board.png"}})) << "it follows the first run";
    lecture.examples.erase(lecture.examples.begin() + 1);
    EXPECT_EQ(lecture.notes, "PRIVATE below the title");
    EXPECT_EQ(linesOf(*lecture.examples[1].slide), "Ten minutes.\n```\n# not a heading\nrf.votedFor = -1\n```");
    EXPECT_EQ(lecture.examples[2].notes, "PRIVATE after the steps");
    EXPECT_EQ(lecture.examples[2].lesson.parts[0].steps[1].notes, "PRIVATE below a step");
    EXPECT_FALSE(lecture.examples[4].endings.empty()) << "its sentence must not hide an ending";
    EXPECT_EQ(linesOf(*lecture.examples[5].slide), "1. Read section 6.\n2. Hand in lab 3A.");
}

TEST(LectureFiles, AChangeTouchesOnlyItsOwnBytes) {
    const std::string text = lectureText("by-hand.md");
    Lecture lecture = lectureIn(text);
    lecture.title = "Week four";
    lecture.examples[0].title = "An election";
    lecture.examples[0].run.view = R"({"layout":"rows"})";
    lecture.examples[1].title = "An election";
    lecture.examples[3].lesson.parts[0].steps[1].notes += "\nmore";
    setLines(*lecture.examples[6].slide, "1. Read section 7.\n2. Hand in lab 3A.");
    std::string wanted = withChange(withChange(text, "three\n=", "four\n="), "First election", "An election");
    wanted = withChange(withChange(wanted, "a step\n", "a step\n   > more\n"), "}]}\n",
                        "}], \"view\": {\"layout\":\"rows\"}}\n");
    EXPECT_EQ(writeLecture(lecture).value(), withChange(wanted, "section 6", "section 7"));
}

TEST(LectureFiles, AnEditedParagraphGetsNoMoreBlankLines) {
    const std::string text =
        "# Week 3\n\n## Homework\n\nDue on Friday.\n\n## Run\n\nScenario **`figure-8`** (seed 7)\n";
    Lecture lecture = lectureIn(text);
    setLines(lecture.examples.at(0).slide.value(), "Due on Monday.");
    EXPECT_EQ(writeLecture(lecture).value(), withChange(text, "Friday", "Monday"));
}

TEST(LectureFiles, AnEditedLineKeepsItsLinksAndEmphasis) {
    const std::string text = "# Week 3\n\n## Homework\n\n"
                             "* By **Friday**, read [the paper](https://example.org/a.pdf).\n"
                             "  * _Hint_: see [the notes][n] and `commitIndex`\n    once more.\n\n"
                             "## Figure 8\n\nScenario **`figure-8`** (seed 7)\n\n"
                             "## Run\n\nScenario **`leader-crash`** (seed 7)\n\n"
                             "1. `{\"event\":1}` [] A **candidate**, as in [Figure 4](f.png).\n\n[n]: notes.html\n";
    for (const auto& [from, to] : {std::pair("Friday", "Monday"),
                                   {"read", "please skim"},
                                   {"once", "twice"},
                                   {"the paper", "this book"},
                                   {"as in", "like"}}) {
        Lecture lecture = lectureIn(text);
        TextSlide& slide = lecture.examples.at(0).slide.value();
        LessonStep& step = lecture.examples.at(2).lesson.parts.at(0).steps.at(0);
        std::string lines = linesOf(slide);
        std::string caption = captionOf(step);
        replaceAll(lines, from, to);
        replaceAll(caption, from, to);
        setLines(slide, lines);
        setCaption(step, caption);
        EXPECT_EQ(writeLecture(lecture).value(), withChange(text, from, to));

        setLines(slide, "First\n" + lines + "!");
        for (const char* markup : {"day**", "](https://example.org/a.pdf).", "_Hint_", "[the notes][n]"})
            EXPECT_NE(writeLecture(lecture).value().find(markup), std::string::npos) << markup;
    }
}

TEST(LectureFiles, ASlideShowsWhereALinkToTheWebLeads) {
    const Lecture lecture =
        lectureIn("# A\n\n<!-- Raftarium lecture -->\n\n## [B](https://example.org)\n\n"
                  "- Read [the paper](https://example.org/a_b.pdf?c=1&amp;d=2).\n"
                  "- <https://example.org/c>, [example.org](https://example.org/), [notes](n.md)\n");

    EXPECT_EQ(lecture.examples.at(0).title, "B");
    EXPECT_EQ(linesOf(lecture.examples.at(0).slide.value()), "Read the paper (https://example.org/a_b.pdf?c=1&d=2).\n"
                                                             "https://example.org/c, example.org, notes");
}

TEST(LectureFiles, MarkupGoesWithTheLastOfItsWords) {
    Lecture lecture = lectureIn(
        "# A\n\n<!-- Raftarium lecture -->\n\n## B\n\n- Read *all* of [this](a) by **noon** with [care](b).\n");
    setLines(lecture.examples.at(0).slide.value(), "Read of by with care.");
    EXPECT_TRUE(writeLecture(lecture).value().ends_with("\n- Read of by with [care](b).\n")) << *writeLecture(lecture);
}

TEST(LectureFiles, TwoStarsMakeWordsBoldOnlyWhereMarkdownAgrees) {
    for (const auto& [typed, written] : {std::pair("a **b c** d", "a **b c** d"),
                                         {"**a**, **b_**", R"(**a**, **b\_**)"},
                                         {"2 ** 3 ** 4", R"(2 \*\* 3 \*\* 4)"},
                                         {"a**.**b", R"(a\*\*.\*\*b)"},
                                         {"**open", R"(\*\*open)"}}) {
        LessonStep step;
        setCaption(step, typed);
        EXPECT_EQ(step.text, written);
        EXPECT_EQ(captionOf(step), typed);
    }
}

TEST(LectureFiles, OtherWordsDoNotPlayTheRunAgain) {
    Example example =
        lectureIn("# A\n\n## B\n\nScenario **`first-election`** (seed 7)\n\n1. `{\"events\":4}` [S1] Old.\n")
            .examples.at(0);
    const auto first = playedOf(example);
    setCaption(example.lesson.parts.front().steps.front(), "New.");
    const auto second = playedOf(example, first.get());
    EXPECT_EQ(second->parts.front().scenario, first->parts.front().scenario);
    EXPECT_EQ(second->lesson.parts.front().steps.front().text, "New.");

    ASSERT_TRUE(moveStep(example.lesson.parts.front(), 0, 1));
    EXPECT_EQ(playedOf(example, second.get())->parts.front().steps.front().at, 5U);
}

TEST(LectureFiles, CaptionsOfAnOlderVersionAreStillCaptions) {
    std::string text = withChange(lectureText("a466eb1.md"), "\"S3 times out", "\"`S3` _times_ *out*");
    text = withChange(text, "[] S3 times out", "[] ˋS3ˋ _times_ ∗out∗");
    EXPECT_TRUE(
        withoutMarkup(lectureIn(text).examples.front().part().steps.at(1).text).starts_with("`S3` _times_ *out*"));
    const Example edited = lectureIn(withChange(text, "[] x=1", "[] x=2")).examples.front();
    EXPECT_TRUE(
        std::ranges::any_of(edited.part().steps, [](const LessonStep& each) { return each.text.starts_with("x=2"); }));
}

TEST(LectureFiles, ACaptionIsReadAsAStepAndSavedWhereItWas) {
    const std::string text = lectureText("a466eb1.md");
    Lecture lecture = lectureIn(text);
    LessonStep& step = lecture.examples.front().part().steps.at(1);
    const std::string old = captionOf(step);
    setCaption(step, "Mine.");

    const std::string saved = writeLecture(lecture).value();

    EXPECT_GT(saved.find(old), saved.find("\n## ", saved.find("Mine."))) << "only later examples have the old words";
    EXPECT_EQ(std::ranges::count(saved, '\n'), std::ranges::count(text, '\n'));
    EXPECT_EQ(lectureIn(saved).examples.front().part().steps, lecture.examples.front().part().steps);
}

/// Changes a text slide, or a step of an example.
void editWords(Example& example, Generator& random, const std::string& text) {
    if (example.slide && random.below(3) == 0) {
        std::vector<std::string>& pictures = example.slide->pictures;
        pictures.resize(random.below(pictures.size() + 1));
        if (random.below(2) == 0)
            pictures.push_back("my <" + number(random.below(9)) + ">.png");
    } else if (example.slide) {
        const std::string lines = linesOf(*example.slide);
        const std::array edited{lines + "\n" + text,
                                text + "\n" + lines,
                                lines.substr(lines.find('\n') + 1),
                                text,
                                std::string(),
                                lines + "\n1. a\n  " + text + "\n    5. b\n1. c",
                                "| a | " + text + " |\n|---|--:|\n| 1\\|2 | |\n" + lines,
                                lines + "\n```\n\tif (a)\n\n## " + text + "\n```"};
        setLines(*example.slide, edited[random.below(edited.size())]);
    } else {
        std::vector<LessonStep>& steps = example.lesson.parts.front().steps;
        LessonStep& step = steps[random.below(steps.size())];
        switch (random.below(5)) {
        case 0:
            return setCaption(step, text);
        case 1:
            step.notes = random.below(3) == 0 ? "" : text + "\n" + text;
            return;
        case 2:
            return setCaption(stepAt(example.lesson.parts.front(), random.below(3)), text);
        case 3:
            for (Question& question : step.questions)
                question.text = literalLine(text);
            return;
        default:
            step.questions.clear();
        }
    }
}

/// Changes the lecture at random, and returns the position in its file of the example that was touched, if any.
std::optional<std::size_t> editAtRandom(Lecture& lecture, Generator& random) {
    const std::vector<std::string> texts{"New",     "2. *a* `b`",        "选举 😀", "# <!-- x", "```", "Note: a",
                                         "备注：b", "??? 1%% \\note{c}", "![[d]]"};
    const auto anyText = [&] { return texts[random.below(texts.size())]; };
    std::vector<Example>& all = lecture.examples;
    const auto anyExample = [&] { return all.begin() + static_cast<std::ptrdiff_t>(random.below(all.size())); };
    const auto example = anyExample();
    const std::optional<std::size_t> origin = example->origin;
    switch (random.below(12)) {
    case 0:
        lecture.title = anyText();
        return {};
    case 1:
        std::iter_swap(example, anyExample());
        return {};
    case 2:
        all.insert(example, withStepsOfCaptions({anyText(), shippedScenario({"split-vote"}).value(), {}, anyText()}));
        return {};
    case 3:
        example->title = anyText();
        break;
    case 4:
        example->notes = example->notes.substr(0, example->notes.find_first_of("P \n", random.below(30)));
        example->notes += random.below(3) == 0 ? "" : "\n" + anyText();
        break;
    case 5:
        example->run.view = R"({"layout":"rows"})";
        break;
    case 6:
        if (!example->slide)
            setCaption(stepAt(example->part(), 0), anyText());
        break;
    case 7:
        if (all.size() > 1)
            all.erase(example);
        break;
    case 8:
        all.insert(example,
                   {.title = anyText(), .notes = anyText(), .slide = TextSlide{{"- " + literalLine(anyText())}}});
        return {};
    default:
        editWords(*example, random, anyText());
    }
    return origin;
}

/// The ranges of a file that must stay: all but its title and the examples that were touched.
std::vector<std::string> untouchedOf(const std::string& text, const std::set<std::optional<std::size_t>>& touched) {
    const LessonFile file = readLessonFile(text).value();
    const EditedLines lines(text);
    std::vector<std::string> ranges{lines.text({1, file.heading.first - 1})};
    std::map<std::size_t, LineRange> examples;
    for (const LessonLines& lesson : file.lines) {
        for (const PartLines& part : lesson.parts)
            examples[part.all.first] = part.all;
    }
    for (const TextSection& section : file.sections)
        examples[section.lines.parts.front().all.first] = section.lines.parts.front().all;
    ranges.push_back(lines.text({file.heading.last + 2, examples.begin()->first - 1}));
    std::size_t origin = 0;
    for (const auto& [first, range] : examples) {
        if (!touched.contains(origin++))
            ranges.push_back(lines.text(range));
    }
    return ranges;
}

TEST(LectureFiles, SavingKeepsEveryByteThatWasNotChanged) {
    for (std::uint64_t seed = 0; seed < tests::runsHere(1500); ++seed) {
        SCOPED_TRACE("seed " + number(seed) + "; RAFTARIUM_FULL=1 core_tests --gtest_filter='LectureFiles.Saving*'");
        Generator random(seed);
        std::string text = lectureText(seed % 3 == 0 ? "a466eb1.md" : "by-hand.md");
        if (seed % 3 == 1)
            text = withChange(text, ")\n3. ", ") 3. ");
        text.resize(text.size() - random.below(2));
        replaceAll(text, "\n", std::array{"\n", "\r\n", "\r"}[random.below(3)]);
        const std::string mark = std::array{"", "\xEF\xBB\xBF", "\xFF\xFE", "\xFE\xFF"}[random.below(4)];
        Lecture lecture = lectureIn(encodedLike(mark, text));
        ASSERT_EQ(writeLecture(lecture).value(), encodedLike(mark, text));
        std::set<std::optional<std::size_t>> touched;
        for (std::uint64_t edits = 1 + random.below(6); edits > 0; --edits)
            touched.insert(editAtRandom(lecture, random));

        const auto saved = writeLecture(lecture);

        ASSERT_TRUE(saved) << saved.error().message();
        ASSERT_TRUE(saved->starts_with(mark) && isLecture(*saved));
        ASSERT_EQ(shownOfLecture(lectureIn(*saved)), shownOfLecture(lecture)) << inUtf8(*saved);
        // The mark of a lecture can come to stand below the front matter.
        std::string unmarked = inUtf8(*saved);
        replaceAll(unmarked, EditedLines(text).withEndings(markText(LessonFileKind::lecture) + "\n\n"), "");
        for (const std::string& range : untouchedOf(text, touched))
            ASSERT_NE(unmarked.find(range), std::string::npos) << range;
    }
}

TEST(LectureFiles, ANewFileIsMarkedAndAnAuthorsOwnOnlyIfNeeded) {
    const std::string mark = markText(LessonFileKind::lecture);
    const Example slide{.title = "Plan", .slide = TextSlide{{"- Votes"}}};
    EXPECT_TRUE(writeLecture({"Week", {slide}}).value().starts_with(mark + "\n\n# Week\n"));

    const std::string own = "# Week\n\n## Run\n\nScenario **`figure-8`** (seed 7)\n";
    Lecture lecture = lectureIn(own);
    EXPECT_EQ(writeLecture(lecture).value(), own);
    lecture.examples.push_back(slide);
    EXPECT_TRUE(readLessonFile(writeLecture(lecture).value())->notices.empty()) << "version 1.0.0 never saw that slide";

    lecture = lectureIn(lectureText("typed/old-private-section.md"));
    EXPECT_FALSE(readLessonFile(writeLecture(lecture).value())->notices.empty()) << "saving settles nothing";
    lecture.isConfirmed = true;
    EXPECT_TRUE(readLessonFile(writeLecture(lecture).value())->notices.empty());
}

TEST(LectureFiles, PicturesKeepTheirWordsWhenTheyMove) {
    const Lecture lecture = lectureIn("# A\n\n![one](a.png) ![[b.png|30]]\n\n## B\n\n![three][c]\n\n"
                                      "Scenario **`figure-8`** (seed 7)\n\n[c]: c.png\n");
    const std::string moved = writeLecture(lecture, {{}, [](const std::string& path) { return "../" + path; }}).value();
    EXPECT_EQ(picturesOf(lectureIn(moved)), (std::vector<std::string>{"../a.png", "../b.png", "../c.png"}));
    EXPECT_NE(moved.find("![one](../a.png)"), std::string::npos);
}

std::string sections(std::initializer_list<const char*> all) {
    std::string text = markText(LessonFileKind::lecture) + "\n\n# Week\n";
    for (const std::string each : all)
        text += "\n## " + each.substr(0, 1) + "\n\n" + each + "\n";
    return text;
}

TEST(LectureFiles, ChangesToDifferentExamplesAreMerged) {
    const auto merged = [](const std::string& ours, const std::string& theirs) {
        std::string text = mergeLectures(sections({"a", "b", "c"}), ours, theirs).value();
        return text.substr(0, text.find_last_not_of('\n') + 1) + "\n";
    };
    EXPECT_EQ(merged(sections({"a2", "b", "c"}), sections({"a", "b", "c3", "d"})), sections({"a2", "b", "c3", "d"}));
    EXPECT_EQ(merged(sections({"c", "a", "b"}), sections({"a", "b2", "c"})), sections({"c", "a", "b2"}));
    EXPECT_EQ(merged(sections({"a", "x", "b2", "c"}), sections({"c", "b"})), sections({"x", "c", "b2"}));
    EXPECT_EQ(merged(sections({"a", "b", "c", "x"}), sections({"a", "b", "c", "y"})),
              sections({"a", "b", "c", "x", "y"}));
    EXPECT_EQ(merged(sections({"a2", "b", "c"}), sections({"a2", "c"})), sections({"a2", "c"}));
    EXPECT_EQ(merged(sections({"c", "a", "b"}), sections({"a", "b", "c", "y"})), sections({"c", "a", "b", "y"}));
}

TEST(LectureFiles, ChangesToTheSameExampleAreNotMerged) {
    const std::string base = sections({"a", "b", "c"});
    EXPECT_EQ(mergeLectures(base, sections({"a", "b2", "c"}), sections({"a", "b3", "c"})).error().where, "b");
    EXPECT_EQ(mergeLectures(base, sections({"a", "b2", "c"}), sections({"a", "c"})).error().where, "b");
    EXPECT_FALSE(mergeLectures(base, sections({"b", "a", "c"}), sections({"a", "c", "b"})));
}

} // namespace
} // namespace raft
