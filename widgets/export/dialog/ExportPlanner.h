// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"
#include "widgets/export/LectureVideo.h"
#include "widgets/export/Slideshow.h"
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
    /// Whether it goes through the steps of a run, and the list of them. That is there even if no step is ticked.
    bool hasSteps = false;
    ExportedSteps steps{};
    ExportSubject subject{};
    /// The frames of a video, a frame for each slide, or the one picture that other files show first.
    Film film{};

    // What the film is drawn from.
    std::unique_ptr<ExportSource> source{};
    Clips clips{};
    std::unique_ptr<LectureVideo> lecture{};
    std::unique_ptr<Slideshow> slides{};

    /// In frames per second; 1 for slides.
    [[nodiscard]] int rate() const;
    /// The frame of the film that shows a step; none if the film does not go through it.
    [[nodiscard]] std::optional<std::size_t> frameOf(const ExportedStep& step) const;
    /// The step's own picture; in a figure, all panels with a frame around its own.
    [[nodiscard]] IllustratedSheet pictureOf(const ExportedStep& step) const;
};

/// Plans an export on a thread of its own, while its settings are still being chosen.
class ExportPlanner : public QObject {
    Q_OBJECT

public:
    using Plan = std::shared_ptr<PlannedExport>;

    /// `subject` supplies what is exported.
    explicit ExportPlanner(std::function<ExportSubject()> subject, QObject* parent = nullptr);

    /// Plans the export after a short delay. Earlier requests are dropped.
    void ask(PlannedExport wish);
    /// Cancels the last request.
    void forget();

signals:
    /// The export is planned, or `problem` says why it is impossible.
    void planned(const raftarium::ExportPlanner::Plan& plan, const QString& problem);

private:
    void begin();

    std::function<ExportSubject()> subject_;
    QTimer soon_;
    std::shared_ptr<PlannedExport> wish_;
    BackgroundJob job_;
};

} // namespace raftarium
