// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/DefectText.h"
#include "widgets/scene/panels/RulePage.h"
#include "widgets/scene/stage/Stage.h"

#include <optional>

/// The rules of the paper, arranged as in Figure 2, each with the classic mistakes that leave it out.
namespace scene {

struct DefectPageFrame {
    /// The mistakes that at least one server currently makes.
    raft::Defects made;
    /// The mistake that is explained, by its position; see `defectTextAt`.
    std::optional<std::size_t> chosen{};
    double textScale = 1;
    /// By defect: the length of its shortest known disaster, in words; empty if there is none.
    std::array<std::string, raft::kDefects> steps{};
    TextFilter filter{};
};

/// The picture, as tall as it needs to be at this width. Defects are hit-testable, as Subject::defect.
Picture defectPage(const DefectPageFrame& frame, const Canvas& canvas);

} // namespace scene
