// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/logs/LogMapping.h"

#include <algorithm>

// All log formats, the most reliably detected first.

namespace raft {

const std::vector<LogForm>& logForms() {
    static const std::vector<LogForm> forms = [] {
        std::vector<LogForm> all{{"states", "States, one object per line", readerOfStates, true},
                                 {"etcd-trace", "The trace of etcd's raft", readerOfEtcd, true},
                                 {"ccf-trace", "The trace of CCF", readerOfCcf, true},
                                 {"maelstrom", "Maelstrom", readerOfMaelstrom, true},
                                 {"shiviz", "ShiViz", readerOfShiviz, true},
                                 {"history", "What clients asked and got", readerOfHistories, true},
                                 {"tlc", "A counterexample of TLC", readerOfTlc, true}};
        for (const LogMapping& mapping : builtInMappings())
            all.push_back({mapping.id, mapping.title, [&mapping] { return readerOfMapping(mapping); }});
        all.push_back({"words", "What people print", readerOfWords});
        return all;
    }();
    return forms;
}

const LogForm* formNamed(std::string_view id) {
    const std::vector<LogForm>& forms = logForms();
    const auto found = std::find_if(forms.begin(), forms.end(), [id](const LogForm& each) { return each.id == id; });
    return found == forms.end() ? nullptr : &*found;
}

} // namespace raft
