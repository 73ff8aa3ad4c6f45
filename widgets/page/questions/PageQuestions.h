// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/page/Questions.h"
#include "widgets/page/questions/PagePractice.h"
#include "widgets/page/questions/SearchJob.h"

/// The requests about questions. Two instances of the program take part: the one that shows the run turns a question
/// into a job, and plays witnesses; the other one, in a worker, searches.
namespace scene {

/// The verbs for the instance that shows the run:
///
///   pose     a question from a menu        → its `title`, a `job`, and `choices` if it counts futures
///   table    logs, as `text` or `from`     → their `text` and `rows`, a `job`, and the run to `start` with, if any
///   show     a `witness` and a `name`        plays it as a branch of that name
///   write    the `stage` of a claim          writes it into the rows
///   tell                                   plays to the last caption
///   practise                               see PagePractice
///
/// And for the one that searches:
///
///   begin    a job
///   advance  an `effort`                   → `isDone`
///   report                                 → see SearchJob::report
class PageQuestions final : public Questions {
public:
    [[nodiscard]] nlohmann::ordered_json about(const Page& page, const Id& id, const Words& words) const override;
    raft::Expected<void> answer(Page* page, const nlohmann::ordered_json& said, const Words& words,
                                nlohmann::ordered_json& answer) override;

private:
    std::unique_ptr<SearchJob> job_;
    PagePractice practice_;
};

} // namespace scene
