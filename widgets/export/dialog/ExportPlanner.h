// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"
#include "widgets/export/ExportSource.h"
#include "widgets/jobs/BackgroundJob.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>

/// Computes what an export will look like.
namespace raftarium {

/// An export, computed as far as its preview needs.
struct PlannedExport {
    ExportFormat format;
    ExportSettings settings{};
    /// Whether there is a picture for each of several moments.
    bool isSeries = false;
    /// The theme of a page that follows its reader's system.
    scene::ThemeKind usualTheme = scene::ThemeKind::light;
    raft::Scenario run{};
    std::unique_ptr<ExportSource> source{};
    /// What a picture or a page shows first; empty for other kinds.
    scene::Sheet sheet{};
    scene::Story video{};
    scene::SheetLook videoLook{};

    [[nodiscard]] double seconds() const;
};

/// Plans an export on a thread of its own, while its settings are still being chosen.
class ExportPlanner : public QObject {
    Q_OBJECT

public:
    using Plan = std::shared_ptr<PlannedExport>;

    /// `run` supplies the run in the form in which files store it.
    explicit ExportPlanner(std::function<raft::Scenario()> run, QObject* parent = nullptr);

    /// Plans the export after a short delay. Earlier requests are dropped.
    void ask(PlannedExport wish);
    /// Cancels the last request.
    void forget();

signals:
    /// The export is planned, or `problem` says why it is impossible.
    void planned(const raftarium::ExportPlanner::Plan& plan, const QString& problem);

private:
    void begin();

    std::function<raft::Scenario()> run_;
    QTimer soon_;
    std::shared_ptr<PlannedExport> wish_;
    BackgroundJob job_;
};

} // namespace raftarium
