// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Telling.h"

// The part of a story that is about changes of the configuration.

namespace raft::story {

/// The two phases that a short story can do without.
inline constexpr const char* kBeginsJoint =
    QT_TRANSLATE_NOOP("text", "%1 begins a joint configuration (old voters: %2; new voters: %3).");
inline constexpr const char* kNeedsBothMajorities =
    QT_TRANSLATE_NOOP("text", "Its entry in the log needs a majority of the old voters and a majority of the new.");
inline constexpr const char* kFirstLearner =
    QT_TRANSLATE_NOOP("text", "%1 first gets the log as a learner, without a vote.");
inline constexpr const char* kFirstLearners =
    QT_TRANSLATE_NOOP("text", "%1 first get the log as learners, without a vote.");
inline constexpr const char* kAreOnlyLearners =
    QT_TRANSLATE_NOOP("text", "They are only learners, so no majority needs them.");
inline constexpr const char* kEndsJoint =
    QT_TRANSLATE_NOOP("text", "An old and a new majority commit the joint configuration, so %1 appends the new one.");

inline constexpr const char* kCountsAsVoter = QT_TRANSLATE_NOOP("text", "%1 now counts as a voter.");
inline constexpr const char* kChangeIsOpen = QT_TRANSLATE_NOOP("text", "The change of members is not committed yet.");

inline constexpr const char* kCountsAtOnce =
    QT_TRANSLATE_NOOP("text", "%1 uses the new voters %2 at once, so a majority is now %3 of %4.");
/// If at most one voter comes and one goes, the further arguments are their names. Each is empty otherwise.
inline constexpr const char* kChangeCommitted =
    QT_TRANSLATE_NOOP("text", "The change of members is committed: %1 are the voters.");
inline constexpr const char* kIsRemoved = QT_TRANSLATE_NOOP("text", "%1 is removed.");
inline constexpr const char* kHasReplaced = QT_TRANSLATE_NOOP("text", "%2 has replaced %3.");
inline constexpr const char* kAreRemoved = QT_TRANSLATE_NOOP("text", "%1 are removed.");
inline constexpr const char* kStoppedIsVoter = QT_TRANSLATE_NOOP("text", "The stopped %1 is still a voter.");
inline constexpr const char* kChangeIsStuck = QT_TRANSLATE_NOOP("text", "%1 cannot commit the change.");
inline constexpr const char* kMajorityIsNow = QT_TRANSLATE_NOOP("text", "A majority is now %1 of %2, not %3 of %4.");

/// Whether a text says that a leader refuses a change of members.
bool isChangeRefusal(const Text& text);

class Members {
public:
    explicit Members(const Cluster& start);

    void observe(const Telling& telling);
    /// This is apart from the rest, since an old leader steps down before it deletes its change.
    void observeRollback(const Telling& telling);
    /// Whether a committed change has removed this server.
    [[nodiscard]] bool isRemoved(ServerId id) const { return removed_.contains(id); }
    /// The servers that still run, although a committed change has removed them.
    [[nodiscard]] ServerSet removedButRunning(const Cluster& cluster) const;

private:
    void tellAppended(const Telling& telling, const Configuration& next, const ServerSet& membersBefore);
    void followCommits(const Telling& telling);
    void followStuckChange(const Telling& telling);
    void tellInheritedChange(const Telling& telling, Index heldBack);

    /// The last configuration that is committed, and how far the committed log was searched for it.
    Configuration committed_;
    Index searched_ = 0;
    ServerSet removed_;
    /// The voters of a change that is not committed yet, if their majority has been told.
    ServerSet counted_;
    /// The leader whose change cannot be committed, until all within its reach have confirmed the entry; otherwise 0.
    ServerId stuckLeader_ = 0;
    /// The last term whose leader was said to wait with an earlier leader's change.
    Term inheritedIn_ = 0;
    bool isRollbackTold_ = false;
};

} // namespace raft::story
