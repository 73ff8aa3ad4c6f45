// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Moment.h"

#include <functional>
#include <optional>
#include <string>
#include <variant>

// The user's edits to a run, recorded so that they can be undone and redone.

namespace raft {

namespace deed {

/// Took an action.
struct Act {
    PlacedAction placed;
    /// The branch that holds it; differs from `before.branch` if the action started the branch.
    BranchId branch = kMainBranch;
    Moment before;
};
/// Set, changed or removed a bookmark.
struct Mark {
    std::optional<Bookmark> before;
    std::optional<Bookmark> after;
};
/// Named a branch.
struct NameBranch {
    BranchId branch = kMainBranch;
    std::string before;
    std::string after;
    /// Whether the user had named it before.
    bool wasNamed = false;
};
/// Named a server.
struct NameServer {
    ServerId server = 0;
    std::string before;
    std::string after;
};
/// Started a branch.
struct StartBranch {
    BranchId branch = kMainBranch;
    Moment before;
};
/// Removed a branch.
struct RemoveBranch {
    BranchId branch = kMainBranch;
    Moment before;
};
/// Restored a removed branch.
struct BringBack {
    BranchId branch = kMainBranch;
    Moment before;
};
/// Made a branch the main branch.
struct MakeStory {
    BranchId branch = kMainBranch;
};
/// Changed something that belongs to the run but is stored elsewhere, such as the place of a server on the stage.
struct Elsewhere {
    /// What was done: "moving S1".
    Text what;
    std::function<void()> undo;
    std::function<void()> redo;
};

} // namespace deed

/// An undoable edit by the user.
using Deed = std::variant<deed::Act, deed::Mark, deed::NameBranch, deed::NameServer, deed::StartBranch,
                          deed::RemoveBranch, deed::BringBack, deed::MakeStory, deed::Elsewhere>;

/// The moment just after an edit that has a place in the run; nothing for other edits, such as renaming.
std::optional<Moment> placeOf(const Deed& deed);

} // namespace raft
