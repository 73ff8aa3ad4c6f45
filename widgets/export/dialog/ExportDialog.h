// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/Slideshow.h"
#include "widgets/export/dialog/ExportJob.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QDialog>
#include <QVariantMap>

#include <functional>
#include <memory>

class QComboBox;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QSlider;

/// Asks what to export.
namespace raftarium {

class ExportChoices;
class ExportPurposes;
class ExportPreview;
class ExportPlanner;
class ExportStepList;
struct PlannedExport;

/// Asks what the export is for, how it should look, and where it goes. The export runs while the dialog is open and can
/// be cancelled there.
class ExportDialog : public QDialog {
    Q_OBJECT

public:
    /// Something that can be exported.
    struct Offer {
        /// Such as "The whole lecture".
        QString name;
        QString title;
        /// Its file, if any. Exports are proposed beside it.
        QString file;
        std::function<ExportSubject()> make;
    };

    /// The last offer is the session's run, and the first is chosen. Session and view must outlive the dialog.
    ExportDialog(Session& session, const ViewState& view, std::vector<Offer> offers, QWidget* parent = nullptr);

    void chooseOffer(int position);

    [[nodiscard]] ExportSettings settings() const;
    [[nodiscard]] QString path() const;

    /// All choices, in the form that `choose` takes.
    [[nodiscard]] QVariantMap chosen() const;
    /// Restores earlier choices, but keeps the file name.
    void choose(const QVariantMap& before);
    /// Exports immediately with earlier choices, overwriting the same file, if what was exported then is on offer. Only
    /// the caller knows that of a run without a file.
    void repeat(const QVariantMap& before, bool isSameRun);

signals:
    void exported(const QStringList& files);
    /// The user has ticked or unticked a step of the run. The receiver must store that in the run's offer at once.
    void tickWanted(const raft::Moment& moment, std::optional<bool> isShown);
    /// The user does not want to wait. The receiver must give the running job a new parent.
    void detached(raftarium::ExportJob* job);

protected:
    void reject() override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QLayout* makeSide();
    QWidget* makeSteps();
    QLayout* makeFoot();
    [[nodiscard]] const Offer& offer() const;
    [[nodiscard]] bool isRun() const;
    void followPurpose();
    void renew();
    void renameFile();
    void showPlan(const std::shared_ptr<PlannedExport>& plan, const QString& problem);
    void showProblem(const QString& problem);
    void showFrame(int frame);
    void showSelectedStep();
    void choosePath();
    [[nodiscard]] QStringList existing() const;
    void begin();
    void run();
    void end(const QStringList& files, const QString& problem);
    void detach();
    void setBusy(bool isBusy);

    Session& session_;
    std::vector<Offer> offers_;
    /// It stays while a purpose allows only the run.
    int wantedOffer_ = 0;
    ExportPurposes* purposes_;
    QComboBox* subjects_;
    ExportPreview* preview_;
    ExportChoices* choices_;
    ExportStepList* steps_;
    ExportPlanner* planner_;
    /// The slide, or the frame of a video, that the preview shows.
    QSlider* frame_;
    QLabel* position_;
    /// The plan that the exact preview shows, once there is one.
    std::shared_ptr<PlannedExport> plan_;
    QLineEdit* ownTitle_ = nullptr;
    QLabel* namedHint_ = nullptr;
    QLabel* aheadHint_ = nullptr;
    QString runTitle_;
    /// The name that the title gives the file.
    QString proposedName_;
    QLineEdit* path_;
    QLabel* news_;
    QProgressBar* progress_;
    QPushButton* detach_ = nullptr;
    QPushButton* cancel_ = nullptr;
    QPushButton* export_ = nullptr;
    /// Null unless an export is running.
    ExportJob* job_ = nullptr;
};

} // namespace raftarium
