// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Controller.h"

#include <algorithm>

namespace scene {

std::optional<raft::BranchId> branchNamed(const raft::Timeline& timeline, const std::string& name) {
    for (const raft::BranchInfo& info : timeline.tree().branches()) {
        if (info.name == name)
            return info.id;
    }
    return std::nullopt;
}

bool Controller::seekNext(raft::EventFilter filter) {
    const auto event = timeline_.next(timeline_.moment().events, filter, lookAhead_);
    return event && seekFound(*event + 1);
}

/// The last event that matches, except for the one that has just happened.
std::optional<raft::EventIndex> Controller::previous(raft::EventFilter filter) const {
    const raft::EventIndex now = timeline_.moment().events;
    return now == 0 ? std::nullopt : timeline_.history().previous(now - 1, filter);
}

bool Controller::seekPrevious(raft::EventFilter filter) {
    const auto event = previous(filter);
    return event && seek(*event + 1);
}

bool Controller::seekPreviousInteresting() {
    const auto event = previous({raft::mark::kInteresting});
    return timeline_.moment().events > 0 && seek(event ? *event + 1 : 0);
}

const raft::Bookmark* Controller::nextBookmark() const {
    const raft::EventIndex now = timeline_.moment().events;
    const auto all = timeline_.tree().captions();
    const auto found = std::find_if(all.begin(), all.end(), [now](const auto* each) { return each->events > now; });
    return found == all.end() ? nullptr : *found;
}

bool Controller::seekNextBookmark() {
    const raft::Bookmark* next = nextBookmark();
    return next && seek(next->events);
}

bool Controller::seekPreviousBookmark() {
    const raft::EventIndex now = timeline_.moment().events;
    const auto all = timeline_.tree().captions();
    const auto found = std::find_if(all.rbegin(), all.rend(), [now](const auto* each) { return each->events < now; });
    return found != all.rend() && seek((*found)->events);
}

bool Controller::switchBy(int places) {
    const std::vector<raft::BranchInfo> all = branches();
    const auto here =
        std::find_if(all.begin(), all.end(), [this](const auto& info) { return info.id == timeline_.branch(); });
    const std::ptrdiff_t wanted = (here - all.begin()) + places;
    if (wanted < 0 || wanted >= std::ssize(all))
        return false;
    switchTo(all[static_cast<std::size_t>(wanted)].id);
    return true;
}

raft::Expected<raft::EventRecord> Controller::append(const raft::Action& action) {
    using AtEnd = raft::Timeline::AtEnd;
    return timeline_.act(action, isKept(timeline_.branch()) ? AtEnd::branches : AtEnd::continues);
}

bool Controller::isKept(raft::BranchId branch) const {
    return std::find(kept_.begin(), kept_.end(), branch) != kept_.end();
}

} // namespace scene
