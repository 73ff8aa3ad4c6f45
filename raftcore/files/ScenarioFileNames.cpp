// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFileNames.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/protocol/ServerState.h"

// The names that scenario files use for the core's enumerations.

namespace raft {

/// The names of an enumeration with `count` values, as given by `nameOf`.
template <typename Enum>
static std::vector<const char*> namesBy(const char* (*nameOf)(Enum), std::size_t count) {
    std::vector<const char*> names;
    for (std::size_t i = 0; i < count; ++i)
        names.push_back(nameOf(static_cast<Enum>(i)));
    return names;
}

const std::vector<const char*>& roleNames() {
    static const auto names = namesBy(roleName, static_cast<std::size_t>(Role::leader) + 1);
    return names;
}

const std::vector<const char*>& messageNames() {
    static const auto names = namesBy(messageKindName, kMessageKinds);
    return names;
}

const std::vector<const char*>& eventKindNames() {
    static const auto names = namesBy(eventKindName, kEventKinds);
    return names;
}

const std::vector<const char*>& heardNames() {
    static const std::vector<const char*> names{"nothing", "done", "value", "absent", "refused", "unknown"};
    return names;
}

const std::vector<const char*>& statePartNames() {
    static const std::vector<const char*> names{"role", "currentTerm", "votedFor", "log", "commitIndex", "lastApplied"};
    return names;
}

const std::vector<const char*>& promiseNames() {
    static const auto names = [] {
        auto all = namesBy<Rule>([](Rule rule) { return ruleText(rule).id; }, kRules);
        const auto properties = namesBy<Property>([](Property each) { return propertyText(each).id; }, kProperties);
        all.insert(all.end(), properties.begin(), properties.end());
        return all;
    }();
    return names;
}

const std::vector<const char*>& defectNames() {
    static const auto names = namesBy<Defect>([](Defect defect) { return defectText(defect).name; }, kDefects);
    return names;
}

const std::vector<const char*>& timerModeNames() {
    static const std::vector<const char*> names{"automatic", "manual"};
    return names;
}

const std::vector<const char*>& readModeNames() {
    static const auto names = namesBy(readModeName, kReadModes);
    return names;
}

const std::vector<const char*>& diskStateNames() {
    static const auto names = namesBy(diskStateName, kDiskStates);
    return names;
}

const std::vector<const char*>& methodNames() {
    static const std::vector<const char*> names{"single", "joint"};
    return names;
}

const std::vector<const char*>& leaveNames() {
    static const std::vector<const char*> names{"automatic", "onRequest"};
    return names;
}

const std::vector<const char*>& stepNames() {
    static const std::vector<const char*> names = [] {
        std::vector<const char*> all;
        for (const Action& action : allActions())
            all.push_back(action.name());
        all.push_back("bookmark");
        all.push_back("expect");
        return all;
    }();
    return names;
}

} // namespace raft
