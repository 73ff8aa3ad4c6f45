// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/library/References.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/Stage.h"

#include <algorithm>
#include <array>

/// A page of text in one or two columns, as tall as it needs to be.
namespace scene {

/// Where the next line goes, and what all pages of text have in common.
class Columns {
public:
    Columns(const Canvas& canvas, double unit)
        : canvas_(canvas)
        , unit_(unit)
        , font_{kSmallestText * unit, Weight::regular}
        , bold_{font_.size, Weight::bold}
        , ground_(canvas.theme, canvas.measure)
        , words_(canvas.theme, canvas.measure) {
        const bool isWide = canvas.size.width >= kTwoColumns * unit;
        width_ = isWide ? (canvas.size.width - 2 * kEdge - kBetweenColumns) / 2 : canvas.size.width - 2 * kEdge;
        columns_ = isWide ? 2 : 1;
    }

protected:
    static constexpr double kEdge = 16;
    static constexpr double kBetweenColumns = 34;
    /// The minimum width for two columns, at a text scale of 1.
    static constexpr double kTwoColumns = 640;

    [[nodiscard]] double left() const { return kEdge + static_cast<double>(column_) * (width_ + kBetweenColumns); }
    double& y() { return y_[column_]; }

    /// Continues in the column where Figure 2 has this group; groups from `ofFigureTwo` on go into the shorter one.
    void beginGroup(std::size_t group, std::size_t ofFigureTwo) {
        // Figure 2 has the receivers on the left and the servers on the right.
        if (columns_ == 2 && group < ofFigureTwo)
            column_ = group < 2 ? 0 : 1;
        else
            column_ = columns_ == 2 && y_[1] < y_[0] ? 1 : 0;
    }

    /// A heading, followed by a muted word or a link to the paper if there is room.
    void heading(const std::string& text, const std::string& quiet) {
        y() += font_.size * 0.9;
        words_.show({});
        const Font font{font_.size * 1.08, Weight::bold};
        const double baseline = y() + font.size;
        words_.text({left(), baseline}, elided(canvas_.measure, text, font, width_), font, canvas_.theme.ink);
        const double used = canvas_.measure.width(text, font) + 8;
        if (used + canvas_.measure.width(quiet, font_) < width_)
            words_.text({left() + used, baseline}, quiet, font_,
                        raft::referencesIn(quiet).empty() ? canvas_.theme.soft : canvas_.theme.accent);
        y() = baseline + font_.size * 0.55;
    }

    /// Draws a highlight behind a line's text.
    void highlight(const Rect& place, bool isOutlined) {
        ground_.show({});
        ground_.box(place, 6, blended(faded(canvas_.theme.accent, 0.14), canvas_.theme.panel),
                    isOutlined || canvas_.theme.outlined ? Stroke{canvas_.theme.accent, 1.6, {}} : Stroke{});
    }

    /// The whole page, once everything is drawn.
    Picture finish() {
        return {{canvas_.size.width, std::max(canvas_.size.height, std::max(y_[0], y_[1]) + kEdge)},
                canvas_.theme.panel,
                {std::move(ground_).layer(LayerKind::ground, true), std::move(words_).layer(LayerKind::words, true)},
                std::move(hits_)};
    }

    const Canvas& canvas_;
    double unit_;
    Font font_;
    Font bold_;
    Sketch ground_;
    Sketch words_;
    std::vector<HitShape> hits_;
    double width_ = 0;
    std::size_t columns_ = 1;
    std::size_t column_ = 0;
    std::array<double, 2> y_{};
};

} // namespace scene
