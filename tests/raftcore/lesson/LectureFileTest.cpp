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
    std::string shown = lecture.title + "\n" + listOf(lecture.about);
    for (Example example : lecture.examples) {
        example.lesson.title = example.title;
        shown += writeLesson(example.lesson, example.notes) + listOf(example.whatIfs) + listOf(example.endings);
        shown +=
            example.slide ? listOf(example.slide->paragraphs) + example.slide->picture : writeScenario(example.run);
    }
    return shown;
}

TEST(LectureFiles, AHandwrittenOneIsReadWhole) {
    const Lecture lecture = lectureIn(lectureText("by-hand.md"));
    EXPECT_EQ(lecture.title, "Week three");
    EXPECT_EQ(lecture.about, std::vector<std::string>{"For the second half, see the paper."});
    ASSERT_EQ(lecture.examples.size(), 6U);
    EXPECT_EQ(lecture.notes, "PRIVATE below the title");
    EXPECT_EQ(lecture.examples[1].slide, TextSlide{{"Ten minutes."}});
    EXPECT_EQ(lecture.examples[2].notes, "PRIVATE after the steps");
    EXPECT_EQ(lecture.examples[2].lesson.parts[0].steps[1].notes, "PRIVATE below a step");
    EXPECT_FALSE(lecture.examples[4].hasSteps()) << "its sentence must not hide an ending";
    EXPECT_EQ(linesOf(*lecture.examples[5].slide), "1. Read section 6.\n2. Hand in lab 3A.");
}

TEST(LectureFiles, AChangeTouchesOnlyItsOwnBytes) {
    const std::string text = lectureText("by-hand.md");
    Lecture lecture = lectureIn(text);
    lecture.title = "Week four";
    lecture.examples[0].title = "An election";
    lecture.examples[0].run.view = R"({"layout":"rows"})";
    lecture.examples[2].lesson.parts[0].steps[1].notes += "\nmore";
    setLines(*lecture.examples[5].slide, "1. Read section 7.\n2. Hand in lab 3A.");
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

TEST(LectureFiles, MarkupGoesWithTheLastOfItsWords) {
    Lecture lecture = lectureIn(
        "# A\n\n<!-- Raftarium lecture -->\n\n## B\n\n- Read *all* of [this](a) by **noon** with [care](b).\n");
    setLines(lecture.examples.at(0).slide.value(), "Read of by with care.");
    EXPECT_TRUE(writeLecture(lecture).value().ends_with("\n- Read of by with [care](b).\n")) << *writeLecture(lecture);
}

TEST(LectureFiles, CaptionsOfAnOlderVersionAreStillCaptions) {
    std::string text = withChange(lectureText("a466eb1.md"), "\"S3 times out", "\"`S3` _times_ *out*");
    text = withChange(text, "[] S3 times out", "[] ˋS3ˋ _times_ ∗out∗");
    EXPECT_FALSE(lectureIn(text).examples.front().hasSteps());
    EXPECT_TRUE(lectureIn(withChange(text, "[] x=1", "[] x=2")).examples.front().hasSteps());
}

/// Changes a text slide, or a step of an example.
void editWords(Example& example, Generator& random, const std::string& text) {
    if (example.slide && random.below(3) == 0) {
        example.slide->picture = random.below(2) == 0 ? "" : "my <" + number(random.below(9)) + ">.png";
    } else if (example.slide) {
        const std::string lines = linesOf(*example.slide);
        const std::array edited{lines + "\n" + text, text + "\n" + lines, lines.substr(lines.find('\n') + 1), text,
                                std::string()};
        setLines(*example.slide, edited[random.below(edited.size())]);
    } else if (example.hasSteps()) {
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
    const std::vector<std::string> texts{"New", "2. *a* `b`", "选举 😀", "# <!-- x", "```"};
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
        all.insert(example, Example{anyText(), shippedScenario({"split-vote"}).value(), {}, anyText()});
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
        example->run.bookmarks.push_back({"main", 0, anyText()});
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
        examples[section.lines.heading.first] = section.lines.parts.front().all;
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
        ASSERT_EQ(shownOfLecture(lectureIn(*saved)), shownOfLecture(lecture));
        // The last example that is left takes its run in, or the file would be a lesson.
        const auto runs = std::ranges::count_if(lecture.examples, [](const Example& each) { return !each.slide; });
        for (const std::string& range : untouchedOf(text, touched))
            ASSERT_TRUE(runs == 1 || inUtf8(*saved).find(range) != std::string::npos) << range;
    }
}

} // namespace
} // namespace raft
