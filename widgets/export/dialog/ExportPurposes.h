// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSettings.h"

#include <QListWidget>

/// The first question of the export dialog: what the export is for.
namespace raftarium {

/// In the order of the list.
enum class ExportPurpose : std::uint8_t { page, slides, readme, video, paper, handout, data };

ExportKind kindFor(ExportPurpose purpose);

class ExportPurposes : public QListWidget {
    Q_OBJECT

public:
    ExportPurposes();

    [[nodiscard]] ExportPurpose purpose() const { return static_cast<ExportPurpose>(currentRow()); }
    void setPurpose(ExportPurpose purpose) { setCurrentRow(static_cast<int>(purpose)); }
    /// Leaves out the descriptions if they would make the list wider than this.
    void fitInto(int width);
};

} // namespace raftarium
