// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/DefectPage.h"

#include "widgets/scene/panels/Columns.h"
#include "widgets/scene/panels/RulePage.h"
#include "widgets/scene/panels/Sentence.h"

// Each rule in muted text, with its classic mistakes below it.

namespace scene {

namespace {

using raft::Rule;

class DefectPagePainter : Columns {
public:
    DefectPagePainter(const DefectPageFrame& frame, const Canvas& canvas)
        : Columns(canvas, frame.textScale)
        , frame_(frame)
        , stepsFont_{kSmallestText * frame.textScale, Weight::semiBold} {
        for (const std::string& steps : frame.steps) {
            if (!steps.empty())
                stepsColumn_ = std::max(stepsColumn_, canvas.measure.width(steps, stepsFont_) + 8);
        }
    }

    Picture picture() {
        const auto groups = ruleGroups();
        for (std::size_t i = 0; i < groups.size(); ++i) {
            std::vector<Rule> rules = groups[i].rules;
            std::erase_if(rules, [this](Rule rule) { return frame_.filter && foundAbout(rule).empty(); });
            if (rules.empty())
                continue;
            beginGroup(i, kFigureTwoGroups);
            const bool isNumbered = i < kFigureTwoGroups;
            heading(canvas_.words.say(groups[i].title),
                    isNumbered ? std::string() : canvas_.words.section(groups[i].section));
            for (const Rule rule : rules)
                drawRule(rule, isNumbered ? numberOf(rule) : std::string());
        }
        const std::vector<std::size_t> settings = found(raft::kDefects, raft::kDefectTexts);
        if (settings.empty())
            return finish();
        beginGroup(groups.size(), 0);
        heading(canvas_.words.say(QT_TRANSLATE_NOOP("text", "Settings")), {});
        drawText(canvas_.words.say(QT_TRANSLATE_NOOP("text", "Not rules, but mistakes here cost as much.")), "·");
        for (const std::size_t position : settings)
            drawDefect(position);
        return finish();
    }

private:
    [[nodiscard]] double indent() const { return 20 * unit_; }
    [[nodiscard]] double step() const { return font_.size * 1.3; }

    /// The mistakes between two positions that the search finds.
    [[nodiscard]] std::vector<std::size_t> found(std::size_t from, std::size_t end) const {
        const Words& words = canvas_.words;
        std::vector<std::size_t> positions;
        for (; from < end; ++from) {
            const raft::DefectText& each = raft::defectTextAt(from);
            const char* cost = each.breaks ? raft::propertyText(*each.breaks).title : "";
            if (!frame_.filter || frame_.filter(words.say(each.title) + " " + words.say(each.how) + " " +
                                                words.say(cost) + " " + searchedText(each.rule, words)))
                positions.push_back(from);
        }
        return positions;
    }

    [[nodiscard]] std::vector<std::size_t> foundAbout(Rule rule) const {
        std::vector<std::size_t> positions = defects_;
        std::erase_if(positions, [rule](std::size_t each) { return raft::defectTextAt(each).rule != rule; });
        return positions;
    }

    /// Draws a rule and, if no mistake leaves it out, the reason why.
    void drawRule(Rule rule, const std::string& number) {
        drawText(canvas_.words.say(raft::ruleText(rule).sentence), number.empty() ? "·" : number);
        const std::string kept = canvas_.words.say(raft::whyKept(rule));
        if (!kept.empty())
            drawText(kept, "–");
        for (const std::size_t position : foundAbout(rule))
            drawDefect(position);
        y() += 4 * unit_;
    }

    void drawText(const std::string& text, const std::string& sign) {
        words_.show({});
        words_.text({left(), y() + step() * 0.8}, sign, bold_, canvas_.theme.soft);
        y() = words_.lines({left() + indent(), y()}, wrapped(canvas_.measure, text, font_, width_ - indent(), 8), font_,
                           canvas_.theme.soft, step(), step() * 0.8);
    }

    /// Draws a mistake, followed by what it breaks if there is room.
    void drawDefect(std::size_t position) {
        const raft::DefectText& about = raft::defectTextAt(position);
        const bool isMade = position < raft::kDefects && frame_.made.has(static_cast<raft::Defect>(position));
        const Font font = isMade ? bold_ : Font{font_.size, Weight::medium};
        const std::string cost = canvas_.words.say(about.breaks ? raft::propertyText(*about.breaks).title
                                                                : QT_TRANSLATE_NOOP("text", "no progress"));
        const double column = about.breaks ? stepsColumn_ : 0;
        const double costWidth = canvas_.measure.width(cost, font_) + column + 12;
        const std::vector<std::string> lines =
            wrapped(canvas_.measure, canvas_.words.say(about.title), font, width_ - indent(), 4);
        const double last = canvas_.measure.width(lines.back(), font);
        const bool isBeside = last + costWidth < width_ - indent();
        const double height = step() * static_cast<double>(lines.size() + (isBeside ? 0 : 1)) + 7;
        const Rect place{left() + indent() - 6, y(), width_ - indent() + 12, height};
        if (frame_.chosen == position)
            highlight(place.grown(-0.5), true);
        const Id id{Subject::defect, 0, 0, position};
        words_.show(id);
        const double baseline = words_.lines({left() + indent(), y() + 3.5 + step() * 0.8}, lines, font,
                                             isMade ? canvas_.theme.danger : canvas_.theme.ink, step(), 0);
        const Point end{left() + width_, isBeside ? baseline - step() : baseline};
        words_.text({end.x - column, end.y}, cost, font_, canvas_.theme.soft, Anchor::right);
        if (column > 0 && position < raft::kDefects && !frame_.steps[position].empty())
            words_.text(end, frame_.steps[position], stepsFont_, canvas_.theme.ink, Anchor::right);
        hits_.push_back({hitArea(place), kPartRank, id});
        y() += height;
    }

    const DefectPageFrame& frame_;
    std::vector<std::size_t> defects_ = found(0, raft::kDefects);
    Font stepsFont_;
    double stepsColumn_ = 0;
};

} // namespace

Picture defectPage(const DefectPageFrame& frame, const Canvas& canvas) {
    return DefectPagePainter(frame, canvas).picture();
}

} // namespace scene
