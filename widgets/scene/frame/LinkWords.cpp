// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/LinkWords.h"

#include "widgets/scene/picture/Joining.h"

#include <algorithm>
#include <map>
#include <set>

namespace scene {

std::string blockedLinks(const StageFacts& facts, const raft::Cluster& cluster, const Words& words) {
    const auto isStopped = [&](raft::ServerId id) {
        return facts.find(id) && facts.find(id)->health == Health::stopped;
    };
    const auto nameOf = [&](raft::ServerId id) {
        return id == 0 ? words.say(QT_TRANSLATE_NOOP("text", "all")) : cluster.nameOf(id);
    };
    std::map<std::string, std::set<std::string>> receivers;
    const std::vector<raft::Blockade>& all = cluster.network().blockades();
    for (const raft::Blockade& each : all) {
        if (std::any_of(all.begin(), all.end(),
                        [&each](const raft::Blockade& other) { return other != each && other.covers(each); }))
            continue;
        const std::string kind = each.message ? raft::messageKindName(*each.message) + std::string(" ") : "";
        if ((each.from != 0 || each.to != 0) && !isStopped(each.from) && !isStopped(each.to))
            receivers[kind + nameOf(each.from)].insert(nameOf(each.to));
    }
    std::string text;
    for (const auto& [sent, names] : receivers)
        text += (text.empty() ? "" : " · ") + sent + " → " + raft::listOf(names);
    return text.empty() ? text : words.say({QT_TRANSLATE_NOOP("text", "Blocked: %1"), {text}});
}

std::string slowLinks(const StageFacts& facts, const raft::Cluster& cluster, const Words& words) {
    std::vector<std::string> texts;
    const auto add = [&](raft::ServerId from, const char* sign, raft::ServerId to, raft::Time latency) {
        if (latency > 0)
            texts.push_back(labelled(cluster.nameOf(from) + sign + cluster.nameOf(to),
                                     words.say({QT_TRANSLATE_NOOP("text", "%1 ms"), {raft::milliseconds(latency)}}),
                                     words));
    };
    for (const LinkFact& link : facts.links) {
        const bool isEven = link.up.latency == link.down.latency;
        add(link.low, isEven ? " – " : " → ", link.high, link.up.latency);
        add(link.high, " → ", link.low, isEven ? 0 : link.down.latency);
    }
    return raft::listOf(texts, " · ");
}

std::string blockadeOf(raft::ServerId server, const raft::Cluster& cluster, const Words& words) {
    const std::vector<raft::Blockade>& all = cluster.network().blockades();
    const auto found = std::ranges::find_if(all, [server](const raft::Blockade& each) {
        return (each.from == server && each.to == 0) || (each.to == server && each.from == 0);
    });
    if (found == all.end())
        return {};
    return words.say(found->message   ? QT_TRANSLATE_NOOP("text", "partly blocked")
                     : found->to == 0 ? QT_TRANSLATE_NOOP("text", "cannot send")
                                      : QT_TRANSLATE_NOOP("text", "cannot receive"));
}

} // namespace scene
