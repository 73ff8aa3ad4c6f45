// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/RuleCounts.h"
#include "raftcore/history/Origin.h"
#include "widgets/scene/stage/Stage.h"

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// The rules of the paper, arranged as in Figure 2, each with a count, and lit when it acts. The rules of the features
/// that are on follow.
namespace scene {

struct RuleGroup {
    /// The heading; a template for translation (context "text").
    const char* title;
    /// Their place in the paper: "Figure 2", "§6".
    const char* section;
    std::vector<raft::Rule> rules;
};

/// All groups, in order; each rule of the catalogue is in exactly one. The first kFigureTwoGroups are those of
/// Figure 2.
std::span<const RuleGroup> ruleGroups();
inline constexpr std::size_t kFigureTwoGroups = 6;

/// The number that Figure 2 gives a rule; empty if it gives none.
std::string numberOf(raft::Rule rule);

/// The rules of a group that can act at all with these options.
std::vector<raft::Rule> rulesInUse(const RuleGroup& group, const raft::Options& options);

/// One line of a server's state, as in Figure 2.
struct StateLine {
    std::string name;
    std::string value;
    /// Where it is kept: "on disk"; a template (context "text").
    const char* place = "";
    /// Identifies the value when the user asks which event wrote it; none for nextIndex and matchIndex, which have many
    /// values.
    std::optional<raft::Variable> variable{};
    bool isLit = false;
};

/// A server's state in lines; those that the last event changed are lit.
std::vector<StateLine> stateLines(const raft::Cluster& cluster, raft::ServerId server,
                                  const std::vector<raft::Change>& changes);

/// Whether a text has what the user searches for; null while there is no search.
using TextFilter = std::function<bool(const std::string&)>;

/// All by which a rule can be found: its name, its place in the paper and its text.
std::string searchedText(raft::Rule rule, const Words& words);

struct RulePageFrame {
    std::string server;
    std::vector<StateLine> state;
    raft::RuleCounts::Counts counts{};
    /// The rules that the last event followed.
    std::vector<raft::Rule> lit;
    raft::Options options;
    double textScale = 1;
    TextFilter filter{};
};

/// The picture, as tall as it needs to be at this width, but at least `canvas.size.height`.
Picture rulePage(const RulePageFrame& frame, const Canvas& canvas);

} // namespace scene
