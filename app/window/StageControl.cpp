// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/StageControl.h"

#include "app/window/PanelTable.h"
#include "app/window/start/FreeCluster.h"
#include "app/window/start/SizeControl.h"
#include "raftcore/trace/Trace.h"
#include "widgets/actions/CommandField.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/export/PictureFile.h"
#include "widgets/lessons/TextSlideView.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/views/stage/CardView.h"
#include "widgets/views/stage/LegendView.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>

namespace raftarium {

StageControl::StageControl(MainWindow& window, StageView& stage) : WindowPart(window), stage_(stage) {
    connectStage(stage);
    connect(new SizeControl(work_, stage), &SizeControl::clusterWanted, this,
            [this](const raft::ClusterConfiguration& configuration) {
                files_.confirmUnsaved([this, configuration] {
                    work_.document.begin(configuration);
                    player_.play();
                });
            });
    connect(&panels_, &PanelArea::changed, this, [this] {
        const Panel* logs = panels_.panel(panelId::kLogs);
        stage_.setShowsCommitted(!logs || !logs->isVisibleTo(&panels_) || !isFreeCluster(work_));
    });
    auto* slide = new TextSlideView(view_, &stage);
    const auto showSlide = [this, slide] { slide->setSlide(work_.lecturePlayer.slide()); };
    connect(&work_.lecturePlayer, &LecturePlayer::screenChanged, slide, showSlide);
    showSlide();
    connect(&menus_, &ActionMenus::partitionWanted, this, [this] { this->stage().startPartition(); });
    connect(&files_, &FileCommands::comparisonWanted, this, &StageControl::toggleComparison);
    for (const auto signal : {&Session::refused, &Session::statusMessage})
        connect(&session_, signal, this, &StageControl::showMessage);
    connect(&player_, &Player::stuck, this, [this](const QString& reason) {
        stuck_ = reason;
        answerKey(reason);
    });
    connect(&commands_, &Commands::statusMessage, this, &StageControl::answerKey);
    connect(&lessons_, &LessonPlayer::kept, this, &StageControl::showMessage);
    // The full sentence gives the reason, which could give away the answer.
    connect(&lessons_, &LessonPlayer::changed, this,
            [this] { window_.sentence().setBrief(lessons_.guide() && lessons_.guide()->question()); });
    connect(&session_, &Session::structureChanged, this, [this] {
        if (comparison_ && !session_.compared())
            compareWith({});
    });
    connect(&session_, &Session::momentChanged, this, [this] {
        // The moment has changed, so playback is no longer stuck.
        if (!stuck_.isEmpty() && window_.sentence().news() == stuck_)
            answerKey({});
    });
    connect(&session_, &Session::runReplaced, this, [this] {
        view_.select({});
        view_.resetPlaces();
        // A lab that is built again is still the same subject.
        if (!session_.live())
            view_.setLayout(scene::Layout::ring);
        // Partition lines between the servers of the old run mean nothing here.
        view_.setPartingLines({});
        panels_.rearrange();
    });
}

bool StageControl::takeEnter(const QEvent& event) {
    return isEnterPress(event) &&
           (lessons_.takeEnter() ||
            toWrongStep(static_cast<const QKeyEvent&>(event).modifiers().testFlag(Qt::ShiftModifier)));
}

/// In a lesson, Enter answers and continues instead of opening a menu on the stage, unless the learner is to act there.
bool StageControl::eventFilter(QObject* /*watched*/, QEvent* event) {
    return isEnterPress(*event) && !(lessons_.guide() && lessons_.leavesEnter()) && takeEnter(*event);
}

void StageControl::connectStage(StageView& stage) {
    stage.installEventFilter(this);
    connect(&stage, &StageView::menuWanted, &menus_, &ActionMenus::popup);
    connect(&stage.card(), &CardView::menuWanted, &menus_, &ActionMenus::popupMore);
    connect(&stage.card(), &CardView::sendWanted, this,
            [this](raft::ServerId server) { window_.part<CommandField>().submit(server); });
    connect(&stage, &StageView::detailsWanted, &menus_, &ActionMenus::detailsWanted);
    connect(&stage, &StageView::partitioningChanged, this, &StageControl::partitioningChanged);
    connect(&stage, &StageView::statusMessage, this, &StageControl::showMessage);
}

/// The stage that the user is looking at: the presentation's while that has the keyboard focus.
StageView& StageControl::stageInUse() {
    PresentationWindow* presentation = window_.presenting().presentation();
    return presentation && presentation->isActiveWindow() ? presentation->stage() : stage();
}

void StageControl::showLegend() {
    PresentationWindow* presentation = window_.presenting().presentation();
    QWidget* place = presentation && presentation->isActiveWindow() ? static_cast<QWidget*>(presentation) : &window_;
    if (auto* open = place->findChild<LegendView*>()) {
        open->close();
        return;
    }
    const std::vector<scene::KeyHint> keys{{tr("Space").toStdString(), tr("play, pause").toStdString()},
                                           {"→", tr("next event").toStdString()},
                                           {"←", tr("back").toStdString()},
                                           {"1–9", tr("select a server").toStdString()},
                                           {"S", tr("stop, restart").toStdString()},
                                           {"P", tr("partition").toStdString()},
                                           {"H", tr("heal").toStdString()},
                                           {":", tr("command").toStdString()},
                                           {"B", tr("bookmark").toStdString()},
                                           {"Y", tr("rows, ring").toStdString()},
                                           {"V", tr("two branches").toStdString()},
                                           {keyName(Qt::Key_F1).toStdString(), tr("all keys").toStdString()}};
    new LegendView(keys, place == &window_ ? view_ : presentation->view(), place);
}

void StageControl::toggleComparison() {
    if (comparison_)
        compareWith({});
    else if (const auto other = session_.otherFuture())
        compareWith(other);
    else
        answerKey(tr("There is only one branch so far: go back in time and do something else."));
}

void StageControl::compareWith(std::optional<raft::BranchId> branch) {
    if (branch && session_.hidesFuture()) {
        answerKey(tr("Branches cannot be compared while the future is hidden."));
        return;
    }
    // Clear comparison_ before the session signals that the comparison has ended, or it would be ended once more.
    const QPointer<ComparisonView> ended = branch ? nullptr : std::exchange(comparison_, nullptr);
    session_.compareWith(branch);
    if (session_.compared() && !comparison_) {
        comparison_ = new ComparisonView(session_, player_, view_, work_.frames, work_.book);
        for (const std::size_t side : {0U, 1U})
            connectStage(comparison_->stage(side));
        connect(comparison_, &ComparisonView::nextWanted, this, &StageControl::toNextDifference);
        panels_.setReplacement(comparison_);
        stage().setFocus();

    } else if (ended) {
        panels_.setReplacement(nullptr);
        ended->deleteLater();
        stage_.setFocus();
    }
}

void StageControl::toNextDifference() {
    player_.pause();
    if (!comparison_)
        toggleComparison();
    if (!comparison_)
        return;
    session_.jump(
        [this] { return session_.seekNextDifference(); },
        [this] { player_.explain(tr("Nothing else differs within the next %L1 events.").arg(session_.lookAhead())); });
}

/// False if the run does not come from a log, or there are no more wrong steps.
bool StageControl::toWrongStep(bool isBack) {
    if (!raft::isLogged(session_.timeline()) || lessons_.guide() != nullptr)
        return false;
    player_.pause();
    return isBack ? session_.seekPreviousBookmark() : session_.seekNextBookmark();
}

void StageControl::showMessage(const QString& message) { window_.sentence().setNews(message); }

/// Shows the result of a key press. With only one screen, the presenter can read it only on the stage.
void StageControl::answerKey(const QString& message) {
    showMessage(message);
    if (PresentationWindow* presentation = window_.presenting().presentation();
        presentation && presentation->coversControls())
        presentation->sentence().setNews(message);
}

void StageControl::actOnLink() {
    const auto& chosen = view_.selected();
    if (chosen && chosen->subject == scene::Subject::link)
        stageInUse().toggleLink(*chosen);
    else
        answerKey(tr("Select a link first: click it, or press L."));
}

void StageControl::cancel() {
    // A legend opened from a menu does not get the key itself.
    if (auto* legend = window_.findChild<LegendView*>()) {
        legend->close();
        return;
    }
    // From anywhere else, the first press only returns the focus to the stage.
    if (!stage().hasFocus() && !stage().isPartitioning()) {
        panels_.closeBeside();
        stage().setFocus();
        return;
    }
    stage().cancel();
    stage().setFocus();
    showMessage({});
}

/// Copies the stage to the clipboard, as an image sharp enough for a slide and as SVG.
void StageControl::copyPicture() {
    const scene::Picture& picture = stage().picture();
    const scene::Sheet sheet{
        picture.size, picture.ground, {{scene::Part::stage, {0, 0, picture.size.width, picture.size.height}, picture}}};
    const QSize size(static_cast<int>(picture.size.width), static_cast<int>(picture.size.height));
    auto* content = new QMimeData;
    content->setImageData(toImage(sheet, size * 2));
    content->setData(QStringLiteral("image/svg+xml"), pictureFile(sheet, {QStringLiteral("svg"), size}, {}));
    QGuiApplication::clipboard()->setMimeData(content);
    showMessage(tr("The picture of the stage is on the clipboard."));
}

} // namespace raftarium
