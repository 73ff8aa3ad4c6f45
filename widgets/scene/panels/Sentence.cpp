// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/Sentence.h"

#include "raftcore/values/Typesetting.h"
#include "widgets/scene/panels/SlideText.h"
#include "widgets/scene/picture/Sketch.h"

#include <algorithm>
#include <utility>

// Tries the fullest arrangement first, then shorter ones until the texts fit.

namespace scene {

namespace {

constexpr double kFootInset = 16;
/// The space above stacked texts.
constexpr double kAboveWords = 8;
/// The minimum width that a rule leaves for words beside it, relative to their font size.
constexpr double kMinWordsWidth = 26;
/// The distance between baselines, relative to the font size.
constexpr double kLeading = 1.32;

/// Whether these lines are the whole text. A line ends at a space, or between Chinese characters.
bool holdAll(const std::vector<std::string>& lines, std::string_view text) {
    for (const std::string& line : lines) {
        if (!text.starts_with(line))
            return false;
        text.remove_prefix(line.size());
        if (text.starts_with(' '))
            text.remove_prefix(1);
    }
    return text.empty();
}

class FootPainter {
public:
    FootPainter(const Narration& texts, const FootStyle& style, const Canvas& canvas)
        : texts_(texts)
        , style_(style)
        , canvas_(canvas)
        , words_(canvas.theme, canvas.measure) {}

    Picture picture() {
        if (style_.form == FootForm::stacked)
            drawStacked();
        else if (style_.form != FootForm::twoLines || !drawTwoLines())
            drawLine();
        return {canvas_.size, canvas_.theme.stage, {std::move(words_).layer(LayerKind::words, true)}, std::move(hits_)};
    }

private:
    double widthOf(const std::string& text, Font font) const { return canvas_.measure.width(text, font); }
    bool fits(const std::string& text, Font font, double room) const {
        return !text.empty() && widthOf(text, font) <= room;
    }

    /// Stacked texts, with or without the rule to their right.
    struct Stack {
        Font large;
        Font small;
        std::vector<std::string> caption;
        std::vector<std::string> sentence;
        bool hasRule = false;
    };

    /// These texts stacked, if that cuts no word.
    std::optional<Stack> stacked(const std::string& said, double share, bool hasRule) const {
        constexpr std::size_t kMostLines = 12;
        const auto sized = [&](double size) { return style_.least + (size - style_.least) * share; };
        Stack stack{{sized(style_.caption), Weight::bold},
                    {sized(style_.sentence), texts_.caption.empty() ? Weight::semiBold : Weight::regular},
                    {},
                    {},
                    hasRule};
        const double room = canvas_.size.width - 2 * kFootInset - (hasRule ? ruleWidth() + kFootInset : 0);
        stack.caption = wrapped(canvas_.measure, texts_.caption, stack.large, room, kMostLines);
        stack.sentence = wrapped(canvas_.measure, said, stack.small, room, kMostLines);
        const double height = kAboveWords + kLeading * (stack.large.size * static_cast<double>(stack.caption.size()) +
                                                        stack.small.size * static_cast<double>(stack.sentence.size()));
        const bool isWhole = holdAll(stack.caption, texts_.caption) && holdAll(stack.sentence, said);
        return isWhole && height <= canvas_.size.height ? std::optional(std::move(stack)) : std::nullopt;
    }

    /// The first arrangement in which everything fits. Drops the rule, then the long sentence, then shrinks the text,
    /// and finally drops the sentence under a caption.
    Stack bestStack() const {
        const bool mayHaveRule =
            ruleWidth() > 0 && canvas_.size.width - kFootInset - ruleWidth() > kMinWordsWidth * style_.sentence;
        std::vector<const std::string*> choices{&texts_.sentence, &texts_.brief};
        if (!texts_.news.empty())
            choices = {&texts_.news};
        for (const double share : {1.0, 0.5, 0.0}) {
            for (const std::string* said : choices) {
                for (const bool hasRule : {true, false}) {
                    if ((hasRule && !mayHaveRule) || (texts_.isStory && share > 0 && said != choices.front()))
                        continue;
                    if (auto stack = stacked(*said, share, hasRule))
                        return std::move(*stack);
                }
            }
        }
        for (const double share : {1.0, 0.5, 0.0}) {
            if (auto stack = texts_.caption.empty() ? std::nullopt : stacked({}, share, false))
                return std::move(*stack);
        }
        // There is no room for the words: show their beginning.
        const Font font{style_.least, Weight::semiBold};
        const double lines = (canvas_.size.height - kAboveWords) / (kLeading * font.size);
        const std::string& text = texts_.caption.empty() ? *choices.back() : texts_.caption;
        return {font,
                font,
                {},
                wrapped(canvas_.measure, text, font, canvas_.size.width - 2 * kFootInset,
                        static_cast<std::size_t>(std::max(1.0, lines))),
                false};
    }

    /// The caption, then the sentence or, temporarily, the program's answer. The rule goes to their right, or below
    /// them if it would leave too little room for words.
    void drawStacked() {
        const Stack stack = bestStack();
        const double right = canvas_.size.width - kFootInset;
        if (stack.hasRule)
            drawRuleIn({right - ruleWidth(), kAboveWords, ruleWidth(), ruleHeight()});
        double y = kAboveWords;
        words_.show({Subject::sentence, 0, 0, 0});
        const auto draw = [&](const std::vector<std::string>& lines, Font font, Color color) {
            y = words_.lines({kFootInset, y}, lines, font, color, kLeading * font.size,
                             (kLeading + kCapHeight) / 2 * font.size);
        };
        draw(stack.caption, stack.large, canvas_.theme.ink);
        const Color quiet = texts_.caption.empty() ? canvas_.theme.ink : canvas_.theme.soft;
        draw(stack.sentence, stack.small, texts_.news.empty() ? quiet : canvas_.theme.accent);
        const double below = y + kAboveWords + ruleHeight();
        // The rule is that of the sentence, and goes with it.
        const bool hasSentence = texts_.caption.empty() || (!stack.caption.empty() && !stack.sentence.empty());
        if (hasSentence && ruleWidth() > 0 && !stack.hasRule && below <= canvas_.size.height &&
            kFootInset + ruleWidth() <= right)
            drawRuleIn({kFootInset, y + kAboveWords, ruleWidth(), ruleHeight()});
    }

    /// False if that would leave something out, which one line in smaller letters may not have to.
    bool drawTwoLines() {
        const double edge = canvas_.size.width - kFootInset;
        const std::string& first = texts_.caption.empty() ? texts_.headline : texts_.caption;
        const Font large{style_.caption, Weight::bold};
        const Font small{std::max(style_.least, 0.85 * style_.sentence), Weight::regular};
        const Font newsFont{style_.least, Weight::medium};
        const bool isRest = texts_.caption.empty() && texts_.isStory;
        std::string second = isRest ? texts_.reason : texts_.sentence;
        if (!texts_.isStory && widthOf(second, small) > edge - kFootInset)
            second = texts_.brief;
        const double ends[]{kFootInset + widthOf(first, large), kFootInset + widthOf(second, small)};
        const double news = texts_.news.empty() ? 0 : kFootInset + widthOf(texts_.news, newsFont);
        if (first.empty() || std::max(ends[0], ends[1]) > edge || kFootInset + news > edge + kFootInset)
            return false;
        const double rows[]{0.32 * canvas_.size.height, 0.73 * canvas_.size.height};
        const bool isNewsAbove = ends[0] + news <= edge;
        const bool isReplaced = !isNewsAbove && ends[1] + news > edge;
        words_.show({Subject::sentence, 0, 0, 0});
        words_.centeredText({kFootInset, rows[0]}, first, large, canvas_.theme.ink, Anchor::left);
        if (!isReplaced)
            words_.centeredText({kFootInset, rows[1]}, second, small, canvas_.theme.soft, Anchor::left);
        if (news > 0) {
            words_.show({Subject::hint, 0, 0, 0});
            words_.centeredText({isReplaced ? kFootInset : edge, rows[isNewsAbove ? 0 : 1]}, texts_.news, newsFont,
                                canvas_.theme.accent, isReplaced ? Anchor::left : Anchor::right);
        } else if (const double rule = ruleWidth(); rule > 0 && ends[0] + kFootInset + rule <= edge) {
            drawRuleIn({edge - rule, rows[0] - ruleHeight() / 2, rule, ruleHeight()});
        }
        return true;
    }

    void drawLine() {
        const double edge = canvas_.size.width - kFootInset;
        const Font said{style_.sentence, Weight::semiBold};
        const std::string& brief = texts_.caption.empty() ? texts_.brief : texts_.caption;
        double right = drawNews(edge, 2 * kFootInset + widthOf(brief, said));
        // Drop the rule if the long sentence then fits.
        const bool isLong =
            texts_.caption.empty() && (texts_.isStory || fits(texts_.sentence, said, edge - kFootInset));
        // Beside a caption alone, the rule of the sentence would be taken for the caption's.
        const double after = texts_.caption.empty() ? 0 : kFootInset + widthOf(texts_.brief, said);
        if (right == edge)
            right = drawRule(right, 2 * kFootInset + widthOf(isLong ? texts_.sentence : brief, said) + after);
        if (right <= kFootInset)
            return;
        const double room = right - kFootInset;
        words_.show({Subject::sentence, 0, 0, 0});
        if (texts_.caption.empty())
            return drawSentence(room);
        const double caption = widthOf(texts_.caption, said);
        const double beside = room - caption - kFootInset;
        const Font quiet{style_.sentence, Weight::medium};
        if (caption > room)
            return drawSmall(texts_.caption, room);
        drawText(kFootInset, texts_.caption, said, canvas_.theme.ink);
        for (const std::string* each : {&texts_.sentence, &texts_.brief}) {
            if (fits(*each, quiet, beside))
                return drawText(kFootInset + caption + kFootInset, *each, quiet, canvas_.theme.soft);
        }
    }

    void drawSentence(double room) {
        const Font font{style_.sentence, Weight::semiBold};
        if (texts_.isStory && !fits(texts_.sentence, font, room) &&
            holdAll(wrapped(canvas_.measure, texts_.sentence, {style_.least, Weight::semiBold}, room, 2),
                    texts_.sentence))
            return drawSmall(texts_.sentence, room);
        for (const std::string* each : {&texts_.sentence, &texts_.brief}) {
            if (fits(*each, font, room))
                return drawText(kFootInset, *each, font, canvas_.theme.ink);
        }
        drawSmall(texts_.brief.empty() ? texts_.sentence : texts_.brief, room);
    }

    /// Up to two lines of the smallest text instead of one.
    void drawSmall(const std::string& text, double room) {
        const Font font{style_.least, Weight::semiBold};
        const std::vector<std::string> lines = wrapped(canvas_.measure, text, font, room, 2);
        const double y = canvas_.size.height / 2 - kLeading * font.size * static_cast<double>(lines.size() - 1) / 2;
        words_.lines({kFootInset, y}, lines, font, canvas_.theme.ink, kLeading * font.size, kCapHeight * font.size / 2);
    }

    void drawText(double left, const std::string& text, Font font, Color color) {
        words_.centeredText({left, canvas_.size.height / 2}, text, font, color, Anchor::left);
    }

    /// Draws the answer at the right end if the sentence keeps its room up to `left`, otherwise in place of the
    /// sentence. Returns where the room for the sentence ends.
    double drawNews(double right, double left) {
        if (texts_.news.empty())
            return right;
        const Font font{style_.least, Weight::medium};
        words_.show({Subject::hint, 0, 0, 0});
        const double width = widthOf(texts_.news, font);
        if (right - width < left) {
            drawSmall(texts_.news, right - kFootInset);
            return 0;
        }
        drawText(right - width, texts_.news, font, canvas_.theme.accent);
        return right - width - kFootInset;
    }

    Font ruleFont() const { return {std::max(12.5, style_.least), Weight::semiBold}; }
    double ruleHeight() const { return 1.85 * ruleFont().size; }
    /// 0 if there is no rule.
    double ruleWidth() const {
        return texts_.rule.empty() || !texts_.news.empty() ? 0
                                                           : widthOf(texts_.rule, ruleFont()) + 1.6 * ruleFont().size;
    }

    /// Draws the rule at the right end if the words keep their room up to `left`. Returns where the room for words
    /// ends.
    double drawRule(double right, double left) {
        const double width = ruleWidth();
        if (width == 0 || right - width < left)
            return right;
        drawRuleIn({right - width, (canvas_.size.height - ruleHeight()) / 2, width, ruleHeight()});
        return right - width - kFootInset;
    }

    void drawRuleIn(const Rect& place) {
        const Font font = ruleFont();
        const Id id{Subject::rule, 0, 0, 0};
        words_.show(id);
        words_.box(place, place.height / 2, {}, {canvas_.theme.accent, 1.3, {}});
        words_.centeredText(place.center(), texts_.rule, font, canvas_.theme.accent);
        hits_.push_back({hitArea(place), kPartRank, id});
    }

    const Narration& texts_;
    const FootStyle& style_;
    const Canvas& canvas_;
    Sketch words_;
    std::vector<HitShape> hits_;
};

} // namespace

Picture foot(const Narration& texts, const FootStyle& style, const Canvas& canvas) {
    if (style.form == FootForm::slide)
        return slideText(narrationText(texts), style.caption, canvas);
    return FootPainter(texts, style, canvas).picture();
}

} // namespace scene
