// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/LogColumns.h"

#include "widgets/scene/logs/OpenMessage.h"

#include <cmath>

namespace scene {

namespace {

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

/// As large a term as leaves room for the command below it.
CellFonts fontsFor(const LogGeometry& geometry) {
    const double height = geometry.cell.height;
    const TextSizes& texts = geometry.texts;
    const double command = std::max(texts.least, std::floor(height * 0.25));
    const double above = std::floor(height - CellFonts{0, command}.twoLines());
    if (above >= texts.leastName)
        return {std::max(texts.leastName, std::min(above, std::floor(height * 0.48))), command};
    return {std::clamp(std::floor(height * 0.85), texts.least, std::max(texts.leastName, std::floor(height * 0.6))),
            texts.least};
}

void countColumns(LogGeometry& geometry, const ShownLogs& logs, const Frame& frame) {
    geometry.columns = std::max(logs.longest().lastIndex(), logs.lastToType);
    for (const raft::LostEntry& lost : frame.lost)
        geometry.columns = std::max(geometry.columns, lost.index);
}

class ColumnFitter {
public:
    ColumnFitter(LogGeometry& geometry, const ShownLogs& logs, const ViewOptions& options, const TextMeasure& measure)
        : geometry_(geometry)
        , kept_(options.room)
        , isOfStory_(options.isOfStory)
        , fonts_(fontsFor(geometry))
        , small_(std::min(fonts_.term, geometry.texts.leastName)) {
        constexpr raft::Index kMeasured = 24;
        const double height = geometry.cell.height;
        const double text = geometry.texts.least;
        geometry.fonts = fonts_;
        raft::Term highest = kept_.term;
        double widest = widestCell(logs.longest(), kMeasured, geometry, measure);
        for (const raft::ServerState* server : logs.servers) {
            highest = std::max(highest, server->persistent.log.lastTerm());
            widest = std::max(widest, widestCell(server->persistent.log, 1, geometry, measure));
        }
        // A command that stands beside the term needs the term's field, too.
        besideCommand_ = height < fonts_.twoLines() ? cellWidth(highest, ".", height, fonts_, measure) : 0.7 * text;
        if (kept_.command > 0)
            widest = std::max(widest, kept_.command * fonts_.command + besideCommand_);
        // The words of a story can be longer than the command: "get x" for "x?".
        if (isOfStory_ && !kept_.commands.empty())
            widest = std::max(widest, std::ranges::max(kept_.commands) * fonts_.command + besideCommand_);
        digits_ = measure.width(std::to_string(highest), {small_, Weight::bold});
        least_ = digits_ + 9 * geometry.texts.unit;
        usual_ = std::max({least_, height * 1.3, 34 * geometry.texts.unit});
        // In sizes of the text. Nobody can point at an entry of an export to see the rest of its command.
        const double longest = isOfStory_ ? 24 : 10;
        commands_ = height < text
                        ? least_
                        : std::max(least_, std::min(widest, longest * text) + kWidestGap * geometry.texts.unit);
        block_ = measure.width("1–" + std::to_string(geometry.columns), {text, Weight::semiBold}) + text + 6;
    }

    [[nodiscard]] LogWidths widths(raft::Index folded) const {
        const double after = kAfterColumns * geometry_.texts.unit + 1 + (folded > 0 ? block_ : 0);
        const raft::Index all = std::max(geometry_.columns, kept_.entries);
        const auto columns = static_cast<double>(all - std::min(all, folded));
        // If nobody knows how long the logs will be, room is made for several entries at a time.
        constexpr double kAtOnce = 6;
        const double foreseen = kept_.servers > 0 ? 0 : std::max(1.0, std::ceil(columns / kAtOnce)) * kAtOnce * usual_;
        return {columns * least_ + after, std::max(foreseen, columns * wide()) + after};
    }

    void fit(raft::Index leastFolded, raft::Index back, raft::Index focus) {
        const raft::Index keptColumns = kept_.entries - std::min(kept_.entries, leastFolded);
        const double steady = room(leastFolded > 0) / static_cast<double>(std::max<raft::Index>(1, keptColumns));
        if (kept_.servers > 0 && geometry_.columns <= kept_.entries && steady >= least_) {
            set(leastFolded, std::min(wide(), steady));
            // Smaller letters are better than a command that is cut.
            if (steady < commands_)
                geometry_.fonts.command = std::max(std::min(fonts_.command, geometry_.texts.least),
                                                   std::floor(fonts_.command * steady / commands_));
            if (isOfStory_ && leastFolded == 0 && kept_.entries > 0 && kept_.commands.size() == kept_.entries &&
                wantedStep(kept_.command) > steady)
                fitEachColumn();
            return;
        }
        if (fits(leastFolded))
            return;
        // Folding in tens keeps the columns still most of the time. One common entry stays, to compare the next with.
        const raft::Index atEase = capacity(std::max(commands_, 0.7 * usual_));
        const raft::Index unit = atEase >= 16 ? 10 : atEase >= 8 ? 5 : 1;
        const raft::Index enough = (geometry_.columns - std::min(geometry_.columns, atEase) + unit - 1) / unit * unit;
        const raft::Index common = geometry_.common;
        if (!fits(std::max(leastFolded, std::min(enough, common - std::min<raft::Index>(common, 1)))))
            set(geometry_.columns - std::min(geometry_.columns - leastFolded, capacity(least_)), least_);

        const raft::Index shown = geometry_.columns - geometry_.folded;
        raft::Index folded = geometry_.folded - std::min(back, geometry_.folded - leastFolded);
        if (focus > leastFolded && (focus <= folded || focus > folded + shown))
            folded = std::clamp(focus - std::min(focus, (shown + 1) / 2), leastFolded, geometry_.folded);
        geometry_.beyond = geometry_.folded - folded;
        geometry_.columns -= geometry_.beyond;
        if (geometry_.beyond > 0 && !fits(folded))
            set(folded, least_);
    }

private:
    static constexpr double kLeastGap = 2;
    static constexpr double kWidestGap = 5;

    /// The step of a column where there is room to spare.
    [[nodiscard]] double wide() const { return std::max(usual_, commands_); }

    [[nodiscard]] double room(bool isFolded) const {
        return geometry_.cells.width - kAfterColumns * geometry_.texts.unit - (isFolded ? block_ : 0);
    }

    [[nodiscard]] raft::Index capacity(double step) const {
        return static_cast<raft::Index>(std::max(1.0, room(true) / step));
    }

    /// The least step of a column with a command of this width, which is relative to its font.
    [[nodiscard]] double wantedStep(double command) const {
        return std::max(least_, command * geometry_.fonts.command + besideCommand_ + kLeastGap);
    }

    /// Columns with short words leave their room to long commands. If that is not enough, only the longest are cut.
    void fitEachColumn() {
        std::vector<double> wanted = kept_.commands;
        for (double& each : wanted)
            each = wantedStep(each);
        std::vector<double> ascending = wanted;
        std::ranges::sort(ascending);
        double left = room(false);
        double most = ascending.back();
        for (std::size_t i = 0; i < ascending.size(); ++i) {
            most = std::min(ascending[i], left / static_cast<double>(ascending.size() - i));
            left -= most;
        }
        const double spare = left / static_cast<double>(wanted.size());
        for (const double step : wanted)
            geometry_.ownSteps.push_back(std::min(step, most) + spare);
        geometry_.cell.width =
            geometry_.columnStep - std::min(kLeastGap + spare / 2, kWidestGap * geometry_.texts.unit);
        // A number that is the same in every entry says less than the second line of a command.
        if (most < ascending.back() && kept_.term == 1 && geometry_.cell.height >= fonts_.twoLines())
            geometry_.fonts.term = 0;
    }

    bool fits(raft::Index folded) {
        const double width = room(folded > 0);
        const auto all = static_cast<double>(geometry_.columns - folded);
        const auto agreed = static_cast<double>(std::clamp(geometry_.common, folded, geometry_.columns) - folded);
        const double step = std::min(wide(), width / std::max(1.0, all));
        const double forAgreed = width - (all - agreed) * commands_;
        if (step < commands_ && agreed > 0 && agreed < all && agreed * least_ <= forAgreed) {
            set(folded, forAgreed / agreed);
            const double narrow = std::exchange(geometry_.columnStep, commands_);
            geometry_.ownSteps.assign(static_cast<std::size_t>(geometry_.common - folded), narrow);
            geometry_.cell.width = commands_ - gapIn(narrow);
            return true;
        }
        if (step >= least_)
            set(folded, step);
        return step >= least_;
    }

    [[nodiscard]] double gapIn(double step) const {
        return std::clamp((step - least_) / 4 + kLeastGap, kLeastGap, kWidestGap * geometry_.texts.unit);
    }

    void set(raft::Index folded, double step) {
        geometry_.folded = folded;
        geometry_.ownSteps.clear();
        geometry_.foldStep = folded > 0 ? block_ : 0;
        geometry_.columnStep = step;
        geometry_.cell.width = step - gapIn(step);
        geometry_.fonts.term =
            std::clamp(std::floor((geometry_.cell.width - 10) / digits_ * small_), small_, fonts_.term);
    }

    LogGeometry& geometry_;
    const StageRoom& kept_;
    bool isOfStory_;
    /// The largest fonts, and the smallest for a term.
    CellFonts fonts_;
    double small_;
    /// The width of the widest term in the small font.
    double digits_ = 0;
    /// What a cell needs besides its command.
    double besideCommand_ = 0;
    /// The least steps of a column with a term and with a command, the usual step, and that of all folded columns.
    double least_ = 0;
    double commands_ = 0;
    double usual_ = 0;
    double block_ = 0;
};

} // namespace

double widestCell(const raft::Log& log, raft::Index entries, const LogGeometry& geometry, const TextMeasure& measure) {
    double widest = 0;
    for (raft::Index index = log.lastIndex(); log.has(index) && log.lastIndex() - index < entries; --index) {
        const raft::Entry& entry = log.at(index);
        const std::string command = shortCommand(entry);
        widest = std::max(widest, cellWidth(entry.term, cellWords(entryFact(index, entry, {}), command),
                                            geometry.cell.height, geometry.fonts, measure));
    }
    return widest;
}

/// A class does not need to see the entries that only fill the logs up to the first index of a board.
static raft::Index foldedForClass(const Frame& frame) {
    const StageRoom& kept = frame.options.room;
    raft::Index fillers = frame.options.presentation ? fillersIn(frame.cluster) : 0;
    fillers = kept.servers > 0 ? std::min(fillers, kept.fillers) : fillers;
    for (const raft::LostEntry& lost : frame.lost)
        fillers = std::min(fillers, lost.index - 1);
    for (const Id& id : frame.options.lesson.pointedAt)
        fillers = id.subject == Subject::entry ? std::min(fillers, id.number - 1) : fillers;
    return fillers;
}

LogWidths logWidths(LogGeometry geometry, const ShownLogs& logs, const Frame& frame, const TextMeasure& measure) {
    countColumns(geometry, logs, frame);
    const StageRoom& kept = frame.options.room;
    const raft::Index folded = kept.servers > 0 && frame.options.presentation ? kept.fillers : foldedForClass(frame);
    return ColumnFitter(geometry, logs, frame.options, measure).widths(folded);
}

void fitColumns(LogGeometry& geometry, const ShownLogs& logs, const Frame& frame, const TextMeasure& measure) {
    const raft::Index leastFolded = logs.isBoard() ? logs.firstToType - 1 : foldedForClass(frame);
    countColumns(geometry, logs, frame);
    geometry.common = logs.isBoard() ? leastFolded : logs.common();
    for (const raft::LostEntry& lost : frame.lost)
        geometry.common = std::min(geometry.common, lost.index - 1);
    // A late message can carry entries that no log has any more; a made-up one can name any index.
    constexpr raft::Index kFarthest = 8;
    if (const auto open = openMessage(frame); open && open->comparison)
        geometry.columns = std::clamp<raft::Index>(open->comparison->index + open->entries.size(), geometry.columns,
                                                   geometry.columns + kFarthest);
    ColumnFitter(geometry, logs, frame.options, measure).fit(leastFolded, frame.columnsBack, indexInFocus(frame));
}

} // namespace scene
