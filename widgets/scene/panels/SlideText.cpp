// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/SlideText.h"

#include "raftcore/values/Letters.h"
#include "raftcore/values/Typesetting.h"
#include "widgets/scene/picture/Sketch.h"

#include <cmath>

namespace scene {

namespace {

using SlideStyle = SlideParagraph::Style;

/// A text that does not fit is tried again at this share of its size.
constexpr double kTextShrinks = 0.93;

/// A paragraph without its markup.
struct SetParagraph {
    std::string text;
    /// For each byte.
    std::vector<bool> isBold;
    std::vector<std::string> lines;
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
    if (!set.text.empty())
        set.lines = wrapped(measure, set.text, {size, widest}, width - 2 * kTextSide * size, set.text.size());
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
        else if (!each.text.empty())
            joined.back() = {marked(joined.back()) + " · " + marked(each)};
    }
    return joined;
}

/// Returns where the next paragraph begins.
double drawParagraph(Sketch& sketch, const SetParagraph& set, double y, double size, Color color, double indent = 0) {
    std::size_t offset = 0;
    for (const std::string& line : set.lines) {
        if (const std::size_t found = set.text.find(line, offset); found != std::string::npos)
            offset = found;
        const auto isBold = [&](std::size_t at) { return set.isBold[std::min(offset + at, set.isBold.size() - 1)]; };
        Point at{kTextSide * size + indent, y + kTextLine * size / 2};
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
    return set.lines.empty() ? y : y + kParagraphGap * size;
}

} // namespace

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
                        i + 1 == picked ? SlideStyle::accent : SlideStyle::plain, i > 0});
    return text;
}

SlideText answerText(const raft::Question& question, const raft::PlayedQuestion& played) {
    const raft::Choice right = question.choices.empty() ? raft::Choice() : question.choices[played.right];
    const std::string answer = right.label.empty() ? raft::answerText(question, played) : right.label;
    return {{question.text, SlideStyle::quiet}, {raft::literalText(answer), SlideStyle::strong, true}, {right.text}};
}

SlideText screenText(const raft::Screens& screens, const raft::Screen& screen, const Words& words) {
    if (!screen.hasStep())
        return captionText(screen.caption);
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

SlideText operator+(SlideText first, const SlideText& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

double heightOf(const SlideText& text, double width, double fontSize, const TextMeasure& measure) {
    double height = 2 * kTextAbove - kParagraphGap;
    for (const SlideParagraph& paragraph : flowed(text, width, fontSize)) {
        if (const std::size_t lines = typeset(paragraph, width, fontSize, measure).lines.size(); lines > 0)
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
    // In the order of the styles.
    const std::array colors{theme.ink, theme.ink, theme.soft, theme.accent};
    double y = kTextAbove * fontSize;
    for (const SlideParagraph& paragraph : fitted.paragraphs)
        y = drawParagraph(sketch, typeset(paragraph, canvas.size.width, fontSize, canvas.measure), y, fontSize,
                          colors[static_cast<std::size_t>(paragraph.style)]);
    return {canvas.size, theme.window, {std::move(sketch).layer(LayerKind::words, true)}, {}};
}

/// Paragraphs and points in a column. Returns where they end.
static double drawPoints(Sketch& sketch, const std::vector<std::string>& paragraphs, const Rect& column, double size,
                         const Theme& theme) {
    double y = column.y;
    for (const std::string& each : paragraphs) {
        const std::size_t marker = raft::markerLength(each);
        const double indent = marker > 0 ? kPointIndent * size : 0;
        if (marker > 0)
            sketch.centeredText({column.x, y + kTextLine * size / 2}, each[0] == '-' ? "•" : each.substr(0, marker - 1),
                                {size, Weight::bold}, theme.accent, Anchor::left);
        const SetParagraph set =
            typeset({each.substr(marker)}, column.width - indent + 2 * kTextSide * size, size, sketch.measure());
        y = drawParagraph(sketch, set, y, size, theme.ink, column.x + indent - kTextSide * size) +
            kParagraphGap * size / 2;
    }
    return y;
}

TextSlidePicture textSlide(const std::string& title, const raft::TextSlide& slide, bool isTitle, const Canvas& canvas) {
    // In heights of a slide in 16:9.
    constexpr double kAroundTextSlide = 0.09;
    constexpr double kPointLetters = 0.047;
    constexpr double kHeadingLetters = 0.068;
    constexpr double kLectureTitleLetters = 0.095;
    constexpr double kAboveTitle = 0.2;
    constexpr double kWordsBesidePicture = 0.5;
    const double unit = std::min(canvas.size.height, canvas.size.width * 9 / 16);
    const Rect page = Rect{0, 0, canvas.size.width, canvas.size.height}.grown(-kAroundTextSlide * unit);
    const bool standsAlone = isTitle || (slide.paragraphs.empty() && slide.picture.empty());
    const double width = slide.picture.empty() ? page.width : kWordsBesidePicture * page.width;
    // A long text shrinks until all of it fits.
    for (double scale = 1;; scale *= kTextShrinks) {
        Sketch sketch(canvas.theme, canvas.measure);
        const double heading = (standsAlone ? kLectureTitleLetters : kHeadingLetters) * unit * std::sqrt(scale);
        const double above = page.y + (standsAlone ? kAboveTitle * unit * scale : 0);
        const double top = drawPoints(sketch, {"**" + raft::literalText(title) + "**"}, {page.x, above, page.width, 0},
                                      heading, canvas.theme);
        const double end =
            drawPoints(sketch, slide.paragraphs, {page.x, top, width, 0}, kPointLetters * unit * scale, canvas.theme);
        if (end > canvas.size.height && kPointLetters * unit * scale > 1)
            continue;
        const double left = slide.paragraphs.empty() ? page.x : page.x + width + kAroundTextSlide * unit / 2;
        return {{canvas.size, canvas.theme.stage, {std::move(sketch).layer(LayerKind::words, true)}, {}},
                {left, top, page.right() - left, page.bottom() - top},
                {{page.x, above, page.width, top - above}, heading},
                {{page.x, top, width, std::max(end, page.bottom()) - top}, kPointLetters * unit * scale}};
    }
}

TextPlace slideTitlePlace(const std::string& title, Size size, const TextMeasure& measure) {
    // Relative to the height.
    constexpr double kTitleLetters = 0.55;
    constexpr double kBesideTitle = 0.44;
    constexpr double kOverTitle = 0.2;
    constexpr double kLeastShare = 0.65;
    const double large = kTitleLetters * size.height;
    const double side = kBesideTitle * size.height;
    const Rect box{side, kOverTitle * size.height, size.width - 2 * side, (1 - kOverTitle) * size.height};
    const double share = box.width / (measure.width(title, {large, Weight::bold}) + 1);
    return {box, large * std::clamp(share, kLeastShare, 1.0)};
}

Picture slideTitle(const std::string& title, Color ink, const Canvas& canvas) {
    const auto [box, size] = slideTitlePlace(title, canvas.size, canvas.measure);
    const Font font{size, Weight::bold};
    Sketch sketch(canvas.theme, canvas.measure);
    sketch.centeredText({box.x, box.center().y}, elided(canvas.measure, title, font, box.width), font, ink,
                        Anchor::left);
    return {canvas.size, canvas.theme.stage, {std::move(sketch).layer(LayerKind::words, true)}, {}};
}

} // namespace scene
