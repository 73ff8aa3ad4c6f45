// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/logtable/Occurrence.h"
#include "raftcore/explore/questions/Inquiry.h"
#include "widgets/scene/frame/StageAnswers.h"
#include "widgets/scene/picture/Words.h"

#include <memory>
#include <nlohmann/json_fwd.hpp>

/// A search in a worker, and the JSON in which its question and its witnesses travel.
namespace scene {

/// Smaller than the window's, since a page has one thread, and may be on a phone. Its script also limits the time.
inline constexpr raft::explore::Bounds kPageBounds{150'000, std::uint64_t{96} << 20, 10'000};

class SearchJob {
public:
    /// Reads a job that `inquiryJob` or `logsJob` has written, and computes its run up to the moment in question.
    static raft::Expected<std::unique_ptr<SearchJob>> begin(const nlohmann::ordered_json& job);
    virtual ~SearchJob() = default;

    /// See Task::advance.
    virtual bool advance(std::size_t effort) = 0;
    /// Adds `claims`, the answer as a whole and then those about single servers; `stopped`, the same if the search goes
    /// no further; and the `witnesses` that no earlier report had. A claim names its witness by its position among all.
    virtual void report(const Words& words, nlohmann::ordered_json& answer) = 0;
};

/// The job for a question about the present moment, with the run that has led to it. If `counts` is then set in it, the
/// question's entry is followed through many random futures instead.
raft::Expected<nlohmann::ordered_json> inquiryJob(const raft::Timeline& timeline,
                                                  const raft::explore::FutureQuestion& question);
nlohmann::ordered_json logsJob(const raft::explore::Table& table);
/// What a reader can assume of those futures. Each choice has a `label`, `options`, and the `field` of the job that
/// takes the position of the chosen option.
nlohmann::ordered_json oddsChoices(const Words& words);

nlohmann::ordered_json jsonOfQuestion(const raft::explore::FutureQuestion& question);
/// An error unless the cluster has the server and the entry.
raft::Expected<raft::explore::FutureQuestion> questionIn(const nlohmann::ordered_json& json,
                                                         const raft::Cluster& cluster);

/// A witness from a report; an error unless it begins at this cluster. Its captions are already translated.
raft::Expected<raft::explore::Witness> witnessIn(const nlohmann::ordered_json& json, const raft::Cluster& cluster);

/// Reads the `stage` of a report's first claim.
StageAnswers answersIn(const nlohmann::ordered_json& json);

} // namespace scene
