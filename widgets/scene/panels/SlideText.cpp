// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/SlideText.h"

#include "raftcore/values/Letters.h"
#include "raftcore/values/Typesetting.h"

#include <array>

namespace scene {

namespace {

using SlideStyle = SlideParagraph::Style;

/// A paragraph without its markup.
struct SetParagraph {
    std::string text;
    /// For each byte.
    std::vector<bool> isBold;
    std::vector<std::string> lines;
    /// Of all lines but the first.
    double indent = 0;
};

SetParagraph typeset(const SlideParagraph& paragraph, double width, double size, const TextMeasure& measure) {
    SetParagraph set;
    Weight widest = Weight::regular;
    for (const raft::TextRun& run : raft::runsOf(paragraph.text)) {
        const bool isBold = run.isBold || paragraph.style == SlideStyle::strong;
        set.text += run.text;
        set.isBold.resize(set.text.size(), isBold);
        widest = isBold ? Weight::bold : widest;
    }
    const std::string number = paragraph.isNumbered ? set.text.substr(0, set.text.find(' ') + 1) : std::string();
    set.indent = measure.width(number, {size, widest});
    if (!set.text.empty())
        set.lines =
            wrapped(measure, set.text.substr(number.size()), {size, widest}, width - set.indent, set.text.size() + 1);
    if (!set.lines.empty())
        set.lines.front().insert(0, number);
    return set;
}

/// Below the stage, there is more width than height.
SlideText flowed(const SlideText& text, double width, double size) {
    constexpr double kLongLine = 32;
    if (width < kLongLine * size)
        return text;
    const auto marked = [](const SlideParagraph& each) {
        const bool isBold = each.style == SlideStyle::strong || each.style == SlideStyle::accent;
        return isBold ? "**" + raft::literalText(raft::withoutMarkup(each.text)) + "**" : each.text;
    };
    SlideText joined;
    for (const SlideParagraph& each : text) {
        if (!each.runsOn || joined.empty() || joined.back().text.empty())
            joined.push_back(each);
        // These are the sentences of one caption.
        else if (each.style == SlideStyle::strong && joined.back().style == SlideStyle::strong)
            joined.back().text = raft::sideBySide(joined.back().text, each.text);
        else if (!each.text.empty())
            joined.back() = {marked(joined.back()) + " · " + marked(each)};
    }
    return joined;
}

} // namespace

double drawMarked(Sketch& sketch, const SlideParagraph& paragraph, const Rect& column, double size, Anchor anchor) {
    const Theme& theme = sketch.theme();
    // In the order of the styles.
    const Color color =
        std::array{theme.ink, theme.ink, theme.soft, theme.accent}[static_cast<std::size_t>(paragraph.style)];
    const SetParagraph set = typeset(paragraph, column.width, size, sketch.measure());
    double y = column.y;
    std::size_t offset = 0;
    for (const std::string& line : set.lines) {
        if (const std::size_t found = set.text.find(line, offset); found != std::string::npos)
            offset = found;
        const auto isBold = [&](std::size_t at) { return set.isBold[std::min(offset + at, set.isBold.size() - 1)]; };
        Point at{column.x + (y > column.y ? set.indent : 0), y + kTextLine * size / 2};
        if (anchor != Anchor::left)
            at.x += (column.width - sketch.measure().width(line, {size, isBold(0) ? Weight::bold : Weight::regular})) /
                    (anchor == Anchor::middle ? 2 : 1);
        for (std::size_t begin = 0, end = 0; begin < line.size(); begin = end) {
            while (end < line.size() && (isBold(end) == isBold(begin) || (line[end] & 0xC0) == 0x80))
                ++end;
            const Font font{size, isBold(begin) ? Weight::bold : Weight::regular};
            const std::string_view piece = std::string_view(line).substr(begin, end - begin);
            sketch.centeredText(at, piece, font, color, Anchor::left);
            at.x += sketch.measure().width(piece, font);
        }
        offset += line.size();
        y += kTextLine * size;
    }
    return y;
}

SlideText captionText(const std::string& caption, const std::string& below) {
    return {{raft::literalText(caption), SlideStyle::strong}, {raft::literalText(below)}};
}

SlideText narrationText(const Narration& texts) {
    return captionText(texts.caption, texts.caption.empty() && texts.news.empty() ? texts.sentence : std::string()) +
           SlideText{{raft::literalText(texts.news), SlideStyle::accent}};
}

SlideText stepText(const raft::LessonStep& step) {
    const raft::StepText text = raft::partsOf(step);
    // What follows a goal gives it away.
    return {{text.before}, {text.request, SlideStyle::plain, true}, {step.goal ? std::string() : text.after}};
}

SlideText questionText(const raft::Question& question, std::size_t picked) {
    SlideText text{{question.text, SlideStyle::strong}};
    for (std::size_t i = 0; question.kind == raft::QuestionKind::answers && i < question.choices.size(); ++i)
        text.push_back({std::to_string(i + 1) + ". " + raft::literalText(question.choices[i].label),
                        i + 1 == picked ? SlideStyle::accent : SlideStyle::plain, i > 0, true});
    return text;
}

SlideText answerText(const raft::Question& question, const raft::PlayedQuestion& played) {
    const raft::Choice right = question.choices.empty() ? raft::Choice() : question.choices[played.right];
    // A class may have voted by number.
    const bool isNumbered = question.kind == raft::QuestionKind::answers && played.alsoRight.empty();
    const std::string answer =
        (isNumbered ? std::to_string(played.right + 1) + ". " : "") + raft::answerLabel(question, played);
    return {{question.text, SlideStyle::quiet}, {raft::literalText(answer), SlideStyle::strong, true}, {right.text}};
}

SlideText screenText(const raft::Screens& screens, const raft::Screen& screen, const Words& words) {
    if (!screen.hasStep())
        return {{raft::literalText(screen.caption)}};
    if (screen.kind == raft::Screen::Kind::answer)
        return scene::answerText(screens.questionOf(screen), screens.answerOf(screen));
    const raft::LessonStep& step = screens.stepOf(screen);
    SlideText text = stepText(step);
    std::string& request = text[1].text;
    if (const std::size_t label = request.find("**", 2); step.action && label != std::string::npos)
        request = raft::sideBySide(words.say(QT_TRANSLATE_NOOP("text", "**Next:**")),
                                   std::string(raft::trimmed(std::string_view(request).substr(label + 2))));
    return screen.hasQuestion() ? text + questionText(screens.questionOf(screen)) : text;
}

SlideText textOnWayTo(const raft::Screens& screens, raft::Screen screen, const Words& words) {
    using Kind = raft::Screen::Kind;
    if (screen.hasQuestion())
        screen.kind = screen.kind == Kind::answer ? Kind::question : Kind::step;
    return screenText(screens, screen, words);
}

SlideText operator+(SlideText first, const SlideText& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

double heightOf(const SlideText& text, double width, double fontSize, const TextMeasure& measure) {
    double height = 2 * kTextAbove - kParagraphGap;
    for (const SlideParagraph& paragraph : flowed(text, width, fontSize)) {
        const double room = width - 2 * kTextSide * fontSize;
        if (const std::size_t lines = typeset(paragraph, room, fontSize, measure).lines.size(); lines > 0)
            height += kTextLine * static_cast<double>(lines) + kParagraphGap;
    }
    return height * fontSize;
}

FittedText fittedText(const SlideText& text, double fontSize, Size room, const TextMeasure& measure) {
    while (fontSize > 1 && heightOf(text, room.width, fontSize, measure) > room.height + 1)
        fontSize *= kTextShrinks;
    return {flowed(text, room.width, fontSize), fontSize};
}

Picture slideText(const SlideText& text, double fontSize, const Canvas& canvas) {
    const Theme& theme = canvas.theme;
    const FittedText fitted = fittedText(text, fontSize, canvas.size, canvas.measure);
    fontSize = fitted.fontSize;
    Sketch sketch(theme, canvas.measure);
    sketch.show({Subject::sentence, 0, 0, 0});
    Rect column{kTextSide * fontSize, kTextAbove * fontSize, canvas.size.width - 2 * kTextSide * fontSize, 0};
    for (const SlideParagraph& paragraph : fitted.paragraphs) {
        if (const double end = drawMarked(sketch, paragraph, column, fontSize); end > column.y)
            column.y = end + kParagraphGap * fontSize;
    }
    return {canvas.size, theme.window, {std::move(sketch).layer(LayerKind::words, true)}, {}};
}

TextPlace slideTitlePlace(const std::string& title, Size size, const TextMeasure& measure) {
    // Relative to the height.
    constexpr double kTitleLetters = 0.55;
    constexpr double kBesideTitle = 0.44;
    constexpr double kOverTitle = 0.2;
    const double large = kTitleLetters * size.height;
    const double side = kBesideTitle * size.height;
    const Rect box{side, kOverTitle * size.height, size.width - 2 * side, (1 - kOverTitle) * size.height};
    const double share = box.width / (measure.width(title, {large, Weight::bold}) + 1);
    return {box, large * std::min(share, 1.0)};
}

Picture slideTitle(const std::string& title, Color ink, const Canvas& canvas) {
    const auto [box, size] = slideTitlePlace(title, canvas.size, canvas.measure);
    const Font font{size, Weight::bold};
    Sketch sketch(canvas.theme, canvas.measure);
    sketch.centeredText({box.x, box.center().y}, title, font, ink, Anchor::left);
    return {canvas.size, canvas.theme.stage, {std::move(sketch).layer(LayerKind::words, true)}, {}};
}

} // namespace scene
