// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Screens.h"
#include "widgets/scene/frame/Narration.h"
#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Sketch.h"

/// What an audience reads beside the stage: on the projector, on slides and in videos.
namespace scene {

// The margins and spacing of a text, relative to its font size.
inline constexpr double kTextSide = 0.95;
inline constexpr double kTextAbove = 0.6;
inline constexpr double kTextLine = 1.28;
inline constexpr double kParagraphGap = 0.45;
inline constexpr double kPointIndent = 1.3;
/// A text that does not fit is tried again at this share of its size.
inline constexpr double kTextShrinks = 0.93;
/// Smaller letters cannot be read from the last row: 14 points on a slide of PowerPoint. Relative to a slide's height.
inline constexpr double kReadableLetters = 14.0 / 540;

struct SlideParagraph {
    enum class Style : std::uint8_t { plain, strong, quiet, accent };
    /// It can have **bold** words, as in a lesson.
    std::string text;
    Style style = Style::plain;
    /// Whether it goes on in the line of the paragraph before it, where lines are long.
    bool runsOn = false;
    /// Whether it begins with a number such as "2. ", which its further lines leave free.
    bool isNumbered = false;

    friend bool operator==(const SlideParagraph&, const SlideParagraph&) = default;
};
using SlideText = std::vector<SlideParagraph>;

/// A caption, and a plain text below it.
SlideText captionText(const std::string& caption, const std::string& below = {});
/// The caption or, without one, the sentence; and the program's answer to the presenter.
SlideText narrationText(const Narration& texts);
/// What a step says, and what it asks the learner to do.
SlideText stepText(const raft::LessonStep& step);
/// A question with its numbered choices. `picked` is the number of the one that is marked, or 0.
SlideText questionText(const raft::Question& question, std::size_t picked = 0);
/// A question with its answer, and the reason.
SlideText answerText(const raft::Question& question, const raft::PlayedQuestion& played);

/// The text beside the stage on a lecture's screen. What a lesson asks of its learner is announced as coming next.
SlideText screenText(const raft::Screens& screens, const raft::Screen& screen, const Words& words);
/// The text while the run plays to a screen. A question is not asked early, and stays while its answer plays.
SlideText textOnWayTo(const raft::Screens& screens, raft::Screen screen, const Words& words);

SlideText operator+(SlideText first, const SlideText& second);

/// The height of a text with its margins, at this width and font size.
double heightOf(const SlideText& text, double width, double fontSize, const TextMeasure& measure);

/// Where a text stands, without its margins, for a program that sets the text itself.
struct TextPlace {
    Rect box{};
    double fontSize = 0;
};

struct FittedText {
    /// Those that share a line are joined.
    SlideText paragraphs;
    double fontSize = 0;
};

/// A text is never cut. If it is longer than was foreseen, its letters shrink.
FittedText fittedText(const SlideText& text, double fontSize, Size room, const TextMeasure& measure);
Picture slideText(const SlideText& text, double fontSize, const Canvas& canvas);

/// Draws a text with markup in a column, whose height is ignored. Returns where its last line ends.
double drawMarked(Sketch& sketch, const SlideParagraph& paragraph, const Rect& column, double size,
                  Anchor anchor = Anchor::left);

/// One line, whose letters shrink until it fits. Its height sets their greatest size.
TextPlace slideTitlePlace(const std::string& title, Size size, const TextMeasure& measure);
Picture slideTitle(const std::string& title, Color ink, const Canvas& canvas);

} // namespace scene
