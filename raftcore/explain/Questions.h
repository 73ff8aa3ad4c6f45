// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Rule.h"
#include "raftcore/simulation/Cluster.h"
#include "raftcore/values/Text.h"

// Answers to the user's questions about the present moment. They describe the current state of all servers, disks and
// links, and predict nothing: the outcome depends on what else happens, and on rules that servers leave out.

namespace raft {

/// Whether the state that the user asks about has already been reached.
enum class Outlook : std::uint8_t {
    reached, ///< already true
    open,    ///< not yet true
};

/// An answer about the present moment.
struct Diagnosis {
    /// A sentence or several; templates of the context "text".
    Text text;
    /// The underlying rule, which links to its lesson.
    Rule rule{};
    Outlook outlook = Outlook::open;
};

/// Why an entry that a server holds is not committed: who holds it, and what keeps the others from it. The log must
/// have the entry.
Diagnosis whyNotCommitted(const Cluster& cluster, ServerId server, Index index);

/// Why nobody leads: who campaigns with how many votes, and who cannot vote. Names the leader if there is one.
Diagnosis whyNobodyLeads(const Cluster& cluster);

/// Why a server, which must exist, does not campaign.
Diagnosis whyNotCampaigning(const Cluster& cluster, ServerId server);

/// Why a client's request, which must exist, has no answer yet.
Diagnosis whyNotAnswered(const Cluster& cluster, std::uint64_t request);

} // namespace raft
