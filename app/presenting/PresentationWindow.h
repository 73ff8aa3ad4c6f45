// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/system/ScreenAwake.h"
#include "widgets/actions/ActionMenus.h"
#include "widgets/actions/CommandField.h"
#include "widgets/controls/NotesCard.h"
#include "widgets/lessons/QuestionBoard.h"
#include "widgets/lessons/TextSlideView.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/FrameMaker.h"
#include "widgets/scene/panels/Legend.h"
#include "widgets/scene/sheet/Slide.h"
#include "widgets/views/events/SentenceView.h"
#include "widgets/views/logs/LogsView.h"
#include "widgets/views/stage/StageView.h"
#include "widgets/views/time/FutureSign.h"

#include <QTimer>
#include <QVariantAnimation>
#include <QWidget>

/// The stage on a projector.
namespace raftarium {

/// Whether two screens are the same, or one mirrors the other.
bool showSame(const QScreen& one, const QScreen& other);

/// A row of key hints that fades out when the mouse has not moved for a while.
class KeyHints : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive it.
    KeyHints(const ViewState& view, const LessonPlayer& lessons);

    /// Shows the keys for some seconds.
    void wake();
    void setLectureKeys(bool hasThem) {
        hasLectureKeys_ = hasThem;
        update();
    }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] std::vector<scene::KeyHint> keys() const;

    const ViewState& view_;
    const LessonPlayer& lessons_;
    QVariantAnimation fading_;
    QTimer idleTimer_;
    double opacity_ = 1;
    bool hasLectureKeys_ = false;
};

/// Shows the stage, and optionally the logs, full-screen in large type with the caption or the sentence, while the
/// main window keeps the controls. An open question of a lesson is shown alone, without hints. Things on the stage have
/// their menus here too, and commands can be typed at the foot. The cursor hides when the mouse is still, and the
/// screen does not go blank.
class PresentationWindow : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object. The keys of `controls` work here too, and dialogs open there; above this
    /// window only if it covers `controls`.
    PresentationWindow(Session& session, Player& player, ViewState& view, const scene::FrameMaker& frames,
                       scene::EventBook& book, LessonPlayer& lessons, QWidget& controls);
    ~PresentationWindow() override;

    [[nodiscard]] StageView& stage() { return *stage_; }
    /// The menus of the stage. The main window handles any of their requests that this window cannot show.
    [[nodiscard]] ActionMenus& menus() { return *menus_; }
    /// Whether the presenter has no other screen, and sees what the audience sees.
    [[nodiscard]] bool coversControls() const;
    /// Says that the arrows turn the screens of a lecture.
    void setLectureKeys(bool hasThem) { hints_->setLectureKeys(hasThem); }
    /// Shows the presenter's notes below the stage; empty ones take no room.
    void setNotes(const QString& notes);
    /// Shows a title above the stage. A broken promise takes its place.
    void setHeading(const QString& title, bool isWhatIf);
    /// Lays the window out for the screens of a lecture's example; for none, it goes by the lesson or the bookmarks.
    void setScreens(const raft::Screens& screens);
    /// Shows the text of such a screen, or a text slide in place of everything.
    void setScreen(const scene::SlideText& text, std::shared_ptr<const TextSlidePainter> slide);

    enum class Place { beside, instead, below };
    /// Shows a panel at a place relative to the stage, and deletes the one before it; null for none.
    void setPanel(QWidget* panel, Place place = Place::beside);
    [[nodiscard]] QWidget* panel() const { return panel_; }
    /// The view for panels, whose letters are large.
    [[nodiscard]] ViewState& panelView() { return large_; }
    /// Gives the controls in a widget large letters.
    void enlarge(QWidget& widget) const;

    /// How this window shows the run: in large type, in a projector's colours.
    [[nodiscard]] const ViewState& view() const { return own_; }
    [[nodiscard]] bool isBlack() const { return black_->isVisibleTo(this); }
    void toggleBlack();
    /// Ends the drawing of a partition, if the presenter has begun one.
    void endPartitioning();
    void setShowsLogs(bool shows);
    [[nodiscard]] bool showsLogs() const { return logs_->isVisibleTo(this); }
    /// Opens the command line for a server, or for the leader if `server` is 0; Esc closes it.
    void openCommand(raft::ServerId server = 0);
    [[nodiscard]] SentenceView& sentence() { return *sentence_; }
    /// Shows the window full-screen on `screen`.
    void showOn(QScreen* screen);

signals:
    void ended();
    /// Enter was pressed on a lecture's screen, or a text slide was clicked.
    void nextWanted();
    void panelClosing(const QWidget* panel);

protected:
    bool event(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void connectMenus();
    void follow();
    void wakeCursor();
    void fitSizes();
    void followExample();
    void placeParts();
    bool paintHeading();
    void escape();
    bool takeEnter();
    [[nodiscard]] bool needsKey(const QObject& receiver, const QKeyEvent& key) const;
    void raiseAbove(QWidget& dialog);

    const Session& session_;
    LessonPlayer& lessons_;
    ViewState& view_;
    /// The view of this window: follows the main window's, with settings for a projector.
    ViewState own_;
    ViewState large_;
    QWidget& controls_;
    StageView* stage_;
    ActionMenus* menus_;
    LogsView* logs_;
    QuestionBoard* question_;
    SentenceView* sentence_;
    NotesCard* notes_;
    QWidget* bar_;
    CommandField* command_;
    KeyHints* hints_;
    FutureSign* sign_;
    QWidget* black_;
    QLabel* heading_;
    /// Has the text slide, and leaves room for the notes.
    QWidget* slidePlace_;
    TextSlideView* textSlide_;
    raft::Screens screens_;
    QWidget* panel_ = nullptr;
    Place place_ = Place::beside;
    /// What the present example needs, and its layout.
    scene::SlideNeeds needs_;
    scene::SlideLayout slide_;
    /// What those needs were found for: a lesson's part, or the bookmarks of a run.
    std::tuple<raft::RunId, const raft::LessonPart*, std::vector<raft::Bookmark>> surveyed_;
    /// The answer to the last question asked from a menu.
    QString answer_;
    /// Whether the ring has the table of logs below it.
    bool wantsLogs_ = false;
    QTimer idleTimer_;
    ScreenAwake awake_;
};

} // namespace raftarium
