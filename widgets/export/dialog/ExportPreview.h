// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/dialog/ExportPlanner.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/sheet/SheetMaker.h"

#include <QImage>
#include <QWidget>

/// What an export will look like.
namespace raftarium {

/// Shows what the file will show first, drawn by the same code; for data, the first lines.
class ExportPreview : public QWidget {
    Q_OBJECT

public:
    /// The session and the view must outlive this object.
    ExportPreview(Session& session, const ViewState& view, QString title, QWidget* parent = nullptr);

    void clear();
    /// Shows a quick approximation of a file of this format with these settings.
    void show(const ExportFormat& format, const ExportSettings& settings);
    /// Shows exactly what was planned: this frame of its film.
    void show(const ExportPlanner::Plan& plan, std::size_t frame = 0);
    /// Shows one of the plan's steps.
    void show(const ExportPlanner::Plan& plan, const ExportedStep& step);
    /// The theme of the window.
    [[nodiscard]] scene::ThemeKind theme() const { return view_.theme().kind; }
    /// Whether the preview is exact rather than an approximation.
    [[nodiscard]] bool isExact() const { return plan_ != nullptr; }
    /// The sheet that is shown; empty for data.
    [[nodiscard]] const scene::Sheet& sheet() const { return shown_.sheet; }
    /// The first lines of a data file, or why it cannot be written.
    [[nodiscard]] const QString& lines() const { return lines_; }

    [[nodiscard]] QSize sizeHint() const override { return {720, 420}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {320, 160}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] scene::SheetLook look(const ExportFormat& format, const ExportSettings& settings) const;
    void showCharts(const scene::SheetLook& look);
    void showData(const ExportFormat& format, const ExportSettings& settings);

    Session& session_;
    const ViewState& view_;
    std::string title_;
    scene::Pace pace_;
    scene::SheetMaker maker_;
    IllustratedSheet shown_;
    /// The plan that `shown_` comes from, if the preview is exact.
    ExportPlanner::Plan plan_;
    QString lines_;
    QImage charts_;
};

} // namespace raftarium
