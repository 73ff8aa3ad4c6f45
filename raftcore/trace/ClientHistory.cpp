// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/trace/ClientHistory.h"

#include <algorithm>
#include <map>
#include <set>

// An append-only value must contain everything that was appended before the read began.

namespace raft {

std::optional<LostAppend> firstLostAppend(const std::vector<ClientCall>& calls) {
    std::set<std::string> written;
    std::map<std::string, std::vector<const ClientCall*>> appended;
    for (const ClientCall& call : calls) {
        if (call.kind == ClientCall::Kind::write || call.kind == ClientCall::Kind::compareAndSet)
            written.insert(call.key);
        else if (call.kind == ClientCall::Kind::append && call.answered != 0)
            appended[call.key].push_back(&call);
    }
    std::optional<LostAppend> first;
    for (const ClientCall& read : calls) {
        const auto found = appended.find(read.key);
        if (read.kind != ClientCall::Kind::read || read.answered == 0 || written.count(read.key) != 0 ||
            found == appended.end() || (first && first->read->answered <= read.answered))
            continue;
        const std::string value = read.found.value_or("");
        const auto lost = std::find_if(found->second.begin(), found->second.end(), [&](const ClientCall* append) {
            return append->answered < read.asked && value.find(append->value) == std::string::npos;
        });
        if (lost != found->second.end())
            first = LostAppend{&read, *lost};
    }
    return first;
}

} // namespace raft
