// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/LogColumns.h"

#include "widgets/scene/logs/MentionedCommands.h"
#include "widgets/scene/logs/OpenMessage.h"

#include <cmath>

namespace scene {

namespace {

constexpr double kNarrowestCell = 20;
/// With less room than this, cells are as narrow as their terms allow, so that Figure 7 is whole on a small phone.
constexpr double kRoomOnPhone = 300;
/// After the last column, for the sign of a nextIndex that points beyond it.
constexpr double kAfterColumns = 15;

/// The index that must be in sight; 0 for none. The next message to arrive does not count, or each step would scroll.
raft::Index indexInFocus(const Frame& frame) {
    if (frame.selected && frame.selected->subject == Subject::entry)
        return frame.selected->number;
    if (const auto open = openMessage(frame); open && open->isChosen && open->comparison)
        return open->comparison->index;
    for (const Id& id : frame.options.lesson.pointedAt) {
        if (id.subject == Subject::entry)
            return id.number;
    }
    return frame.witnesses.empty() ? 0 : frame.witnesses.front().index;
}

class ColumnFitter {
public:
    ColumnFitter(LogGeometry& geometry, const ShownLogs& logs, const TextMeasure& measure)
        : geometry_(geometry)
        , small_(geometry.texts.least)
        , large_(std::max(small_, std::floor(geometry.cell.height * 0.48))) {
        constexpr raft::Index kMeasured = 24;
        const Font font{small_, Weight::semiBold};
        raft::Term highest = 0;
        label_ = widestLabel(logs.longest(), kMeasured, measure, font);
        for (const raft::ServerState* server : logs.servers) {
            highest = std::max(highest, server->persistent.log.lastTerm());
            label_ = std::max(label_, widestLabel(server->persistent.log, 1, measure, font));
        }
        digits_ = measure.width(std::to_string(highest), font);
        label_ = geometry.cell.height < small_ ? 0 : std::min(label_, 9 * small_);
        least_ = geometry.cells.width < kRoomOnPhone
                     ? digits_ + 9
                     : std::max(kNarrowestCell * std::sqrt(geometry.texts.unit), digits_ + 8) + 2;
        usual_ = std::max({least_, geometry.cell.height * 1.4, 34 * geometry.texts.unit});
        block_ = measure.width("1–" + std::to_string(geometry.columns), font) + small_ + 6;
    }

    void fit(raft::Index leastFolded, raft::Index back, raft::Index focus) {
        if (fits(leastFolded))
            return;
        // Folding in tens keeps the columns still most of the time. One common entry stays, to compare the next with.
        const raft::Index atEase = capacity(wide(small_));
        const raft::Index unit = atEase >= 16 ? 10 : atEase >= 8 ? 5 : 1;
        const raft::Index enough = (geometry_.columns - std::min(geometry_.columns, atEase) + unit - 1) / unit * unit;
        const raft::Index common = geometry_.common;
        if (!fits(std::max(leastFolded, std::min(enough, common - std::min<raft::Index>(common, 1)))))
            set(geometry_.columns - std::min(geometry_.columns - leastFolded, capacity(least_)), least_, small_);

        const raft::Index shown = geometry_.columns - geometry_.folded;
        raft::Index folded = geometry_.folded - std::min(back, geometry_.folded - leastFolded);
        if (focus > leastFolded && (focus <= folded || focus > folded + shown))
            folded = std::clamp(focus - std::min(focus, (shown + 1) / 2), leastFolded, geometry_.folded);
        geometry_.beyond = geometry_.folded - folded;
        geometry_.columns -= geometry_.beyond;
        if (geometry_.beyond > 0 && !fits(folded))
            set(folded, least_, small_);
    }

private:
    /// The step of a column that shows commands.
    [[nodiscard]] double wide(double font) const { return std::max(usual_, std::ceil(label_ / small_ + 1.2) * font); }

    [[nodiscard]] double room(bool isFolded) const {
        return geometry_.cells.width - kAfterColumns * geometry_.texts.unit - (isFolded ? block_ : 0);
    }

    [[nodiscard]] raft::Index capacity(double step) const {
        return static_cast<raft::Index>(std::max(1.0, room(true) / step));
    }

    bool fits(raft::Index folded) {
        const double width = room(folded > 0);
        const auto all = static_cast<double>(geometry_.columns - folded);
        const auto agreed = static_cast<double>(std::clamp(geometry_.common, folded, geometry_.columns) - folded);
        const bool hasCommands = label_ > digits_ + 1;
        for (const double font : {large_, std::floor((large_ + small_) / 2), small_}) {
            if (hasCommands && all * wide(font) <= width)
                return set(folded, wide(font), font);
        }
        const double forAgreed = width - (all - agreed) * wide(small_);
        if (hasCommands && agreed > 0 && agreed < all && agreed * least_ <= forAgreed) {
            set(folded, wide(small_), small_);
            geometry_.narrowed = geometry_.common;
            geometry_.narrowStep = std::min(usual_, forAgreed / agreed);
            geometry_.cell.width = geometry_.columnStep - gapIn(geometry_.narrowStep);
            return true;
        }
        const double step = std::min(usual_, width / std::max(1.0, all));
        return step >= least_ &&
               set(folded, step, std::min(large_, std::floor((step - gapIn(step) - 10) / digits_ * small_)));
    }

    [[nodiscard]] double gapIn(double step) const {
        return std::clamp((step - least_) / 4 + 2, 2.0, 5 * geometry_.texts.unit);
    }

    bool set(raft::Index folded, double step, double font) {
        geometry_.folded = geometry_.narrowed = folded;
        geometry_.foldStep = folded > 0 ? block_ : 0;
        geometry_.columnStep = step;
        geometry_.cell.width = step - gapIn(step);
        geometry_.fontSize = std::max(small_, font);
        return true;
    }

    LogGeometry& geometry_;
    /// The sizes of the font.
    double small_;
    double large_;
    /// The widths of the widest term and label, in the small font.
    double digits_ = 0;
    double label_ = 0;
    /// The steps of columns with a term, and of the folded ones together.
    double least_ = 0;
    double usual_ = 0;
    double block_ = 0;
};

} // namespace

double widestLabel(const raft::Log& log, raft::Index entries, const TextMeasure& measure, Font font) {
    double widest = 0;
    for (raft::Index index = log.lastIndex(); log.has(index) && log.lastIndex() - index < entries; --index)
        widest = std::max(widest, measure.width(entryLabel(log.at(index)), font));
    return widest;
}

void fitColumns(LogGeometry& geometry, const ShownLogs& logs, const Frame& frame, const TextMeasure& measure) {
    const raft::Index leastFolded = logs.isBoard() ? logs.firstToType - 1 : 0;
    geometry.columns = std::max(logs.longest().lastIndex(), logs.lastToType);
    geometry.common = logs.isBoard() ? leastFolded : logs.common();
    for (const raft::LostEntry& lost : frame.lost) {
        geometry.columns = std::max(geometry.columns, lost.index);
        geometry.common = std::min(geometry.common, lost.index - 1);
    }
    // A late message can carry entries that no log has any more; a made-up one can name any index.
    constexpr raft::Index kFarthest = 8;
    if (const auto open = openMessage(frame); open && open->comparison)
        geometry.columns = std::clamp<raft::Index>(open->comparison->index + open->entries.size(), geometry.columns,
                                                   geometry.columns + kFarthest);
    ColumnFitter(geometry, logs, measure).fit(leastFolded, frame.columnsBack, indexInFocus(frame));
}

} // namespace scene
