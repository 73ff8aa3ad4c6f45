// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/StoryLabel.h"

#include "widgets/scene/frame/StageFacts.h"

namespace scene {

/// The voters before the change that the configuration at this index ends. Empty if the log does not tell.
static raft::ServerSet votersBefore(const raft::Log& log, raft::Index index) {
    for (raft::Index earlier = index - 1; log.has(earlier); --earlier) {
        if (const raft::Configuration* before = log.at(earlier).configuration())
            return before->outgoing.empty() ? before->voters : before->outgoing;
    }
    return {};
}

static std::string labelOfConfiguration(const raft::Cluster& cluster, const raft::Log& log, raft::Index index) {
    const raft::Configuration& members = *log.at(index).configuration();
    // The story has no other word for it.
    if (!members.outgoing.empty())
        return "joint";
    const raft::ServerSet before = votersBefore(log, index);
    const raft::ServerSet added = members.voters.without(before);
    const raft::ServerSet gone = before.without(members.voters);
    if (before.empty() || added.size() > 1 || gone.size() > 1)
        return {};
    return (gone.empty() ? "" : "−" + cluster.nameOf(*gone.begin())) +
           (added.empty() ? "" : "+" + cluster.nameOf(*added.begin()));
}

std::string storyLabel(const raft::Cluster& cluster, const raft::ServerState& server, raft::Index index) {
    const raft::Log& log = server.persistent.log;
    if (log.at(index).configuration())
        return labelOfConfiguration(cluster, log, index);
    // Nothing in an export explains "x?".
    if (const raft::Command* command = log.at(index).command(); command && command->kind == raft::CommandKind::get)
        return "get " + command->key;
    return shortCommand(log.at(index));
}

} // namespace scene
