// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Linearizability.h"
#include "widgets/scene/overtime/TimeAxis.h"
#include "widgets/scene/picture/Words.h"

#include <optional>
#include <string>
#include <vector>

/// The clients' operations, each from its submission to its answer.
namespace scene {

struct OperationFact {
    std::uint64_t request = 0;
    /// The client that sent it as a message; 0 if it was handed to a server directly.
    std::uint64_t client = 0;
    std::string command;
    Instant submitted;
    /// When it was answered, refused or given up; none while it waits.
    std::optional<Instant> ended;
    /// The same; while it waits, the last known moment.
    Instant last;
    raft::RequestStatus status = raft::RequestStatus::waiting;
    raft::Result result;
    /// When it took effect, between the two, if that is known.
    std::optional<Instant> effect;
    /// Whether its entry is committed although its client has no answer, and may never get one.
    bool isCommitted = false;
    /// Its place, from 1, in the order that explains the answers up to the first unexplained one; 0 if it is not in
    /// that order, or if all answers can be explained.
    std::size_t place = 0;
    /// Whether its answer is the first that no order explains.
    bool isUnexplained = false;
};

class OperationReader {
public:
    /// The timeline must outlive it.
    explicit OperationReader(const raft::Timeline& timeline) : timeline_(timeline) {}

    /// The operations that were pending in a time span, in order of submission; only the last `most` if there are more.
    /// `known` is the cluster at the end of what may be shown.
    std::vector<OperationFact> read(const raft::Cluster& known, const Stretch& stretch, std::size_t most);

private:
    void addExplanation(const raft::Cluster& known, std::vector<OperationFact>& facts);

    const raft::Timeline& timeline_;
    /// The order that explains the answers before the first unexplained one. Later requests do not change it.
    std::optional<raft::LinearizabilityResult> explanation_;
    /// The BranchVersion that it explains.
    raft::BranchVersion version_;
};

/// The outcome of an operation, in a few words: "done", "= 5", "no answer yet".
std::string outcomeWords(const OperationFact& operation, const Words& words);

/// Draws an operation as a line from its submission to its end, with a dot where it took effect, and as much of its
/// words as there is room for up to `limit`.
void drawOperation(Sketch& sketch, const OperationFact& operation, const TimeAxis& axis, double y, double limit,
                   Font font, const Words& words);

} // namespace scene
