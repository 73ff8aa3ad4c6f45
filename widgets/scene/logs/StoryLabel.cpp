// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/StoryLabel.h"

#include "widgets/scene/frame/StageFacts.h"

namespace scene {

/// The configuration before the one at this index; null if the log does not tell.
static const raft::Configuration* configurationBefore(const raft::Log& log, raft::Index index) {
    for (raft::Index earlier = index - 1; log.has(earlier); --earlier) {
        if (const raft::Configuration* before = log.at(earlier).configuration())
            return before;
    }
    return nullptr;
}

static std::string labelOfConfiguration(const raft::Cluster& cluster, const raft::Log& log, raft::Index index) {
    const raft::Configuration& members = *log.at(index).configuration();
    // The story has no other word for it.
    if (!members.outgoing.empty())
        return "joint";
    const raft::Configuration* before = configurationBefore(log, index);
    if (!before)
        return {};
    const raft::ServerSet& voters = before->outgoing.empty() ? before->voters : before->outgoing;
    const raft::ServerSet added = members.voters.without(voters);
    const raft::ServerSet gone =
        voters == members.voters ? before->learners.without(members.members()) : voters.without(members.voters);
    if (added.size() > 1 || gone.size() > 1)
        return {};
    return (gone.empty() ? "" : "−" + cluster.nameOf(*gone.begin())) +
           (added.empty() ? "" : "+" + cluster.nameOf(*added.begin()));
}

std::string storyLabel(const raft::Cluster& cluster, const raft::ServerState& server, raft::Index index) {
    const raft::Log& log = server.persistent.log;
    if (log.at(index).configuration())
        return labelOfConfiguration(cluster, log, index);
    // Nothing in an export explains "x?", and "−x" would look like a server that is removed.
    const raft::Command* command = log.at(index).command();
    if (command && (command->kind == raft::CommandKind::get || command->kind == raft::CommandKind::del))
        return (command->kind == raft::CommandKind::get ? "get " : "del ") + command->key;
    return shortCommand(log.at(index));
}

} // namespace scene
