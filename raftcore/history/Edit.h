// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Moment.h"

#include <functional>
#include <optional>
#include <string>
#include <variant>

// The user's changes to a run, each with what is needed to undo and redo it.

namespace raft {

namespace edit {

struct Act {
    PlacedAction placed;
    /// The branch that contains it; differs from `before.branch` if the action started a branch.
    BranchId branch = kMainBranch;
    Moment before;
};
/// Set, changed or removed a bookmark.
struct Mark {
    std::optional<Bookmark> before;
    std::optional<Bookmark> after;
};
struct NameBranch {
    BranchId branch = kMainBranch;
    std::string before;
    std::string after;
    /// Whether the user had named it before.
    bool wasNamed = false;
};
struct NameServer {
    ServerId server = 0;
    std::string before;
    std::string after;
};
struct StartBranch {
    BranchId branch = kMainBranch;
    Moment before;
};
struct RemoveBranch {
    BranchId branch = kMainBranch;
    Moment before;
};
struct BringBack {
    BranchId branch = kMainBranch;
    Moment before;
};
struct MakeMain {
    BranchId branch = kMainBranch;
};
/// Changed something that is stored outside the timeline, such as a server's position on the stage.
struct Elsewhere {
    /// What was done: "moving S1".
    Text what;
    std::function<void()> undo;
    std::function<void()> redo;
};

} // namespace edit

/// One entry of the undo stack.
using Edit = std::variant<edit::Act, edit::Mark, edit::NameBranch, edit::NameServer, edit::StartBranch,
                          edit::RemoveBranch, edit::BringBack, edit::MakeMain, edit::Elsewhere>;

/// The moment just after an edit that has a place in the run; nothing for others, such as names.
std::optional<Moment> placeOf(const Edit& edit);

} // namespace raft
