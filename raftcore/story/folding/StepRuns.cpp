// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/StepRuns.h"

#include "raftcore/story/folding/StepTexts.h"

#include <algorithm>

namespace raft::story {

StoryStep unionOf(StepRun run, StoryKind kind) {
    StoryStep all{run.back().event, run.back().time, kind};
    for (const StoryStep& step : run) {
        for (const ServerId id : step.servers) {
            if (std::find(all.servers.begin(), all.servers.end(), id) == all.servers.end())
                all.servers.push_back(id);
        }
        all.commands.insert(all.commands.end(), step.commands.begin(), step.commands.end());
    }
    const auto key = [](const IndexedEntry& each) { return std::pair(each.index, each.entry.term); };
    std::stable_sort(all.commands.begin(), all.commands.end(),
                     [&key](const IndexedEntry& a, const IndexedEntry& b) { return key(a) < key(b); });
    all.commands.erase(std::unique(all.commands.begin(), all.commands.end()), all.commands.end());
    return all;
}

ServerSet serversOf(const StoryStep& step) {
    ServerSet servers;
    for (const ServerId id : step.servers)
        servers.insert(id);
    return servers;
}

StoryStep joined(StepRun run, StoryKind kind) {
    StoryStep all = unionOf(run, kind);
    for (const StoryStep& step : run)
        addSentences(all.text, step.event == all.event ? step.text : firstSentenceOf(step.text));
    return all;
}

} // namespace raft::story
