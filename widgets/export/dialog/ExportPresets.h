// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/dialog/ExportPurposes.h"

#include <vector>

/// What the dialog proposes for each purpose.
namespace raftarium {

struct ExportPreset {
    ExportPurpose purpose;
    /// The name under which the choice is remembered.
    const char* name;
    /// To be translated in the context "text".
    const char* label;
    /// The file's ending, with "%d." before it if there is a file for each step.
    const char* ending;
    /// The values that it proposes for options of `exportOptionTable`: "size=page legend=yes".
    const char* options = "";
};

/// The formats for a purpose; the first is proposed.
std::vector<ExportPreset> formatsFor(ExportPurpose purpose);

/// Which moments a picture shows. These have no ending of their own, and their options go before those of the format.
const std::vector<ExportPreset>& momentsOfPictures();

/// The value that a preset proposes for an option; empty if it has none.
QString proposalOf(const ExportPreset& preset, const char* option);

} // namespace raftarium
