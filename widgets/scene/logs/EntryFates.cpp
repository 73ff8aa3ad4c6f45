// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/EntryFates.h"

namespace scene {

bool holdsFor(const EntryAnswer& answer, const raft::Cluster& cluster, raft::ServerId server, raft::Index index) {
    const bool reachesBack = answer.fate == EntryFate::safe || answer.fate == EntryFate::committable;
    if (!cluster.findHost(answer.server) || !cluster.findHost(server) ||
        (reachesBack ? index > answer.index : index < answer.index))
        return false;
    const raft::Log& asked = cluster.server(answer.server).persistent.log;
    const raft::Log& own = cluster.server(server).persistent.log;
    // The argument needs Log Matching, which a server that leaves out a rule can break.
    const auto& hosts = cluster.hosts();
    const auto errs = [](const raft::Host& host) { return !host.server.defects().empty(); };
    if (index != answer.index && std::any_of(hosts.begin(), hosts.end(), errs))
        return false;
    const raft::Index shared = std::min(index, answer.index);
    return own.has(index) && own.has(shared) && asked.has(shared) && asked.termAt(shared) == own.termAt(shared);
}

EntryFate fateOf(const StageAnswers& answers, const raft::Cluster& cluster, raft::ServerId server, raft::Index index) {
    EntryFate fate = EntryFate::unknown;
    for (const EntryAnswer& each : answers.entries) {
        if (!holdsFor(each, cluster, server, index))
            continue;
        if (each.fate == EntryFate::safe || each.fate == EntryFate::doomed)
            return each.fate;
        fate = fate == EntryFate::unknown || fate == each.fate ? each.fate : EntryFate::open;
    }
    return fate;
}

raft::Text fateWords(EntryFate fate) {
    static constexpr std::array kWords{"",
                                       QT_TRANSLATE_NOOP("text", "safe"),
                                       QT_TRANSLATE_NOOP("text", "can be committed"),
                                       QT_TRANSLATE_NOOP("text", "can be lost"),
                                       QT_TRANSLATE_NOOP("text", "still open"),
                                       QT_TRANSLATE_NOOP("text", "doomed")};
    return kWords[static_cast<std::size_t>(fate)];
}

} // namespace scene
