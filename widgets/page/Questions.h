// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/page/Page.h"

#include <nlohmann/json_fwd.hpp>

/// Questions that a search answers, on the page that has the whole program. A page with a single run does not include
/// their code.
namespace scene {

class Questions {
public:
    virtual ~Questions() = default;

    /// The questions for the menu of an object, or of the stage if there is none: a list with a `label` for each.
    [[nodiscard]] virtual nlohmann::ordered_json about(const Page& page, const Id& id, const Words& words) const = 0;
    /// Carries out the `verb` of a request, and adds its fields to the answer. `page` is null in a worker.
    virtual raft::Expected<void> answer(Page* page, const nlohmann::ordered_json& said, const Words& words,
                                        nlohmann::ordered_json& answer) = 0;
};

} // namespace scene
