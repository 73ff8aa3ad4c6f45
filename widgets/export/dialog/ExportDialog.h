// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"
#include "widgets/export/ExportSettings.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QDialog>
#include <QVariantMap>

#include <functional>
#include <memory>

class QLabel;
class QLineEdit;
class QListWidget;
class QProgressBar;
class QPushButton;
class QSlider;

/// Asks what to export.
namespace raftarium {

class ExportChoices;
class ExportJob;
class ExportPreview;
class ExportPlanner;
struct PlannedExport;

/// Asks what to export, how it should look, and where it goes. The export runs while the dialog is open and can be
/// cancelled there.
class ExportDialog : public QDialog {
    Q_OBJECT

public:
    /// Supplies the run on demand, in the form in which files store it.
    using RunMaker = std::function<raft::Scenario()>;

    /// `title` names the run, and `file` is its file, if any; exports are saved beside that file. Session and view must
    /// outlive the dialog.
    ExportDialog(Session& session, const ViewState& view, RunMaker run, const QString& title, const QString& file,
                 QWidget* parent = nullptr);

    [[nodiscard]] ExportSettings settings() const;
    [[nodiscard]] QString path() const;

    /// All choices, in the form that `choose` takes.
    [[nodiscard]] QVariantMap chosen() const;
    /// Restores earlier choices, but keeps the file name.
    void choose(const QVariantMap& before);
    /// Exports immediately with earlier choices, overwriting the same file.
    void repeat(const QVariantMap& before);

signals:
    void exported(const QStringList& files);

protected:
    void reject() override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QLayout* makeTitle();
    QLayout* makeFoot();
    void renew();
    void renameFile();
    void showPlan(const std::shared_ptr<PlannedExport>& plan, const QString& problem);
    void choosePath();
    [[nodiscard]] QStringList existing() const;
    void begin();
    void run();
    void end(const QStringList& files, const QString& problem);
    void setBusy(bool isBusy);

    RunMaker maker_;
    QString title_;
    QString file_;
    QListWidget* kinds_;
    ExportPreview* preview_;
    ExportChoices* choices_;
    ExportPlanner* planner_;
    /// The frame of a video that the preview shows.
    QSlider* frame_;
    /// The plan that the exact preview shows, once there is one.
    std::shared_ptr<PlannedExport> plan_;
    QLineEdit* ownTitle_ = nullptr;
    QLineEdit* path_;
    QLabel* news_;
    QProgressBar* progress_;
    QPushButton* cancel_ = nullptr;
    QPushButton* export_ = nullptr;
    /// Null unless an export is running.
    ExportJob* job_ = nullptr;
};

} // namespace raftarium
