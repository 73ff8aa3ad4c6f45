// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Options.h"

#include "raftcore/values/Assert.h"
#include "raftcore/values/Text.h"

// Presets, and the allowed values of options.

namespace raft {

const std::vector<const char*>& presetNames() {
    static const std::vector<const char*> names{"paper-basic", "paper-complete", "dissertation", "production"};
    return names;
}

Options presetAt(std::size_t position) {
    RAFT_ASSERT(position < presetNames().size());
    Options options;
    if (position >= 1) {
        options.acceleratedBackoff = options.noOp = options.leaderStickiness = true;
        options.snapshots.on = options.jointConsensus = options.sessions = options.readIndex = true;
    }
    if (position >= 2)
        options.preVote = options.checkQuorum = options.leadershipTransfer = true;
    if (position == 2)
        options.leaseReads = options.singleServerChanges = true;
    if (position == 3) {
        options.pipelining = 16;
        options.batching = 64;
        options.asyncWrites = options.applyTimeConfiguration = true;
    }
    return options;
}

/// Checks the limits that can be off.
static Expected<void> validateLimits(const Options& options) {
    Expected<void> sound;
    forEachOption(options, options, [&sound](const char* name, const auto& value, const auto&, OptionRange range) {
        if constexpr (std::is_same_v<decltype(value), const std::uint32_t&>) {
            if (sound && value > range.most)
                sound = failure(name, {QT_TRANSLATE_NOOP("text", "a limit of %1"), {number(value)}},
                                {QT_TRANSLATE_NOOP("text", "allowed: false, or 1 to %1"), {number(range.most)}});
        }
    });
    return sound;
}

Expected<void> validateOwn(const Options& options) {
    const SnapshotOptions& snapshots = options.snapshots;
    return firstFailure(
        {mustBeWithin("entriesPerMessage", QT_TRANSLATE_NOOP("text", "%1 entries per message"),
                      options.entriesPerMessage, 1, kMaximumEntriesPerMessage),
         mustBeWithin("snapshots/everyEntries", QT_TRANSLATE_NOOP("text", "a snapshot every %1 entries"),
                      snapshots.everyEntries, 0, kMaximumSnapshotEntries),
         mustBeWithin("snapshots/chunkBytes", QT_TRANSLATE_NOOP("text", "%1 bytes per chunk"), snapshots.chunkBytes, 1,
                      kMaximumChunkBytes),
         mustBeWithin("snapshots/keepEntries", QT_TRANSLATE_NOOP("text", "%1 old entries kept after a snapshot"),
                      snapshots.keepEntries, 0, kMaximumSnapshotEntries),
         validateLimits(options)});
}

Expected<void> validate(const Options& options) {
    if (options.leaseReads && !(options.checkQuorum && options.leaderStickiness)) {
        return failure("leaseReads",
                       QT_TRANSLATE_NOOP("text",
                                         "leaseReads needs checkQuorum and leaderStickiness: without them another "
                                         "leader may be elected while the lease lasts"));
    }
    return validateOwn(options);
}

} // namespace raft
