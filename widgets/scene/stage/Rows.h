// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/logs/ShownLogs.h"
#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Picture.h"
#include "widgets/scene/stage/StageLayout.h"

/// The stage in rows: a server per row, with its whole log.
namespace scene {

/// A stage narrower than this has no labels, except for names that do not fit into their discs.
inline constexpr double kRoomForLabels = 520;
/// The share of the stage's width that a name beside its disc may take. In an export, nobody can point at it to read
/// the rest.
inline double shareOfName(const ViewOptions& options) { return options.isRecording ? 1.0 / 4 : 1.0 / 6; }
/// The room below the last row, in rows.
inline constexpr double kBelowLastRow = 0.17;

/// The height of a row depends only on the number of servers and on the picture's size. Each has a gap above it, in
/// which a message can open without moving anything.
StageLayout rowsLayout(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas);

/// All but discs, links and messages, in four layers: the shade, the cells, the marks on them, and what lies above the
/// timers.
Picture rowsPicture(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const StageLayout& layout,
                    const Canvas& canvas);

/// The font of a row's labels and answers. The bold one is that of the server's term.
inline Font labelFont(const LogGeometry& logs, Weight weight) {
    const TextSizes& texts = logs.texts;
    const double plain = std::clamp(std::floor(logs.rowStep * 0.19), texts.least, 1.25 * texts.least);
    const double term = std::max(plain, std::min(texts.leastName, logs.rowStep / 2.2));
    return {weight == Weight::bold ? term : plain, weight};
}

/// A narrow figure has no labels. A learner, and whoever takes part in an election, has words behind the logs instead.
inline bool needsRoleWords(const ServerFact& fact) {
    return fact.membership == Membership::learner ||
           (fact.health != Health::stopped && (!fact.votes.empty() || fact.showsVote()));
}

/// Whether they have room for two lines.
inline bool hasTwoLines(const LogGeometry& logs) { return logs.rowStep >= 2.4 * logs.texts.least; }

/// The size of one value beside a log, such as "nextIndex 11", and how many of them stand above each other.
inline Size indexSize(const LogGeometry& logs) { return {8.6 * logs.texts.least, 1.15 * logs.texts.least}; }
inline int indexLines(const LogGeometry& logs) {
    return std::max(1, static_cast<int>((logs.rowStep - 0.4 * logs.texts.least) / indexSize(logs).height));
}

} // namespace scene
