// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/exercises/Practice.h"
#include "widgets/scene/picture/Words.h"

#include <nlohmann/json_fwd.hpp>

namespace scene {

/// "Practise" on a page. A request has a `step`, and each answer has the whole `card`:
///
///   open     the exercise of that `name`, unless it is open; `isMixed` counts the first time
///   choose   a `level`, and the position of a `kind` or none
///   pick     a `choice`, or a `row` and an `index`
///   check, next
///   proof    → the `run`, or the name of a `scenario`
class PagePractice {
public:
    raft::Expected<void> answer(const nlohmann::ordered_json& said, const Words& words, nlohmann::ordered_json& answer);

private:
    std::optional<raft::exercises::Practice> practice_;
};

} // namespace scene
