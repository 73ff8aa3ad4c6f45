// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/Commands.h"
#include "app/commands/Workspace.h"
#include "app/presenting/PresentationWindow.h"

#include <QElapsedTimer>
#include <QObject>
#include <QPointer>
#include <QTimer>

class QMenu;

/// Bookmarks and presentations: commands for showing a run to others.
namespace raftarium {

/// Commands to set bookmarks, step through them, and show the stage to an audience.
class PresentationCommands : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object. Dialogs belong to `window`, whose keys also work in the presentation.
    PresentationCommands(Workspace& work, Commands& commands, QWidget* window);
    ~PresentationCommands() override;

    /// Adds bookmarks, and hiding the future.
    void fillTime(QMenu& menu);
    void fill(QMenu& menu);
    /// The open presentation, or null.
    [[nodiscard]] PresentationWindow* presentation() const { return presentation_; }

public slots:
    void togglePresentation();

signals:
    /// The presenter has finished with a run that is not in the lecture.
    void lectureWanted();
    void opened(raftarium::PresentationWindow& presentation);
    /// The presenter's note. During a presentation: what the audience does not see, the time, and which caption comes
    /// next. Otherwise the way back from an excursion, or nothing.
    void promptChanged(const QString& prompt);
    /// The presenter's notes for the present moment, if they are to be seen in the main window; else nothing.
    void notesChanged(const QString& notes);
    /// For a presenter with a screen of their own: the time, and what comes next. Otherwise both are empty.
    void nextScreenChanged(const QString& heading, const QImage& picture);

private:
    void askCaption();
    void reportEnd(const QString& words);
    void removeBookmark();
    void toNextBookmark();
    void toPreviousBookmark();
    void present(QScreen* screen);
    void toggleBlack();
    /// Leaves a text field, and ends a black screen. Returns whether it was black: then the key does nothing else.
    bool prepareToTurn();
    void assignKeys();
    void watchScreens();
    void placeAnew();
    void decideWhatClassSees();
    void setPresentsLogs(bool presents);
    void refreshPrompter();
    [[nodiscard]] QString nextWords() const;
    [[nodiscard]] QString notes() const;
    void refreshNotes();
    void followScreen();
    [[nodiscard]] QString timeWords() const;
    [[nodiscard]] bool hasOwnScreen() const;
    void fillScreens(QMenu& menu);
    [[nodiscard]] QScreen* usualScreen() const;

    Workspace& work_;
    Session& session_;
    Player& player_;
    LessonPlayer& lessons_;
    LecturePlayer& lecture_;
    Commands& commands_;
    QWidget* window_;
    QPointer<PresentationWindow> presentation_;
    /// One that has ended, until Qt deletes it.
    QPointer<PresentationWindow> ended_;
    bool presentsLogs_ = false;
    QAction* showsNotes_ = nullptr;
    /// The commands whose keys depend on whether something is presented.
    QAction* bookmark_ = nullptr;
    QAction* removeBookmark_ = nullptr;
    QAction* next_ = nullptr;
    QAction* previous_ = nullptr;
    QAction* black_ = nullptr;
    /// True once the presentation has shown a lecture, also while a different run is opened from there.
    bool isInLecture_ = false;
    /// The screen that the presenter has chosen in the menu, for as long as it is there.
    QPointer<QScreen> chosenScreen_;
    /// Whether the class sees the screen with the controls; nothing outside a presentation.
    std::optional<bool> classSeesControls_;
    /// The dialogs that were open when the class got to see that screen.
    QList<QPointer<QWidget>> hiddenDialogs_;
    /// The lecture's next screen, and its place.
    QImage nextScreen_;
    std::optional<std::pair<int, std::size_t>> nextPlace_;
    /// Updates the time in the presenter's note.
    QTimer clock_;
    /// The time since the presentation began.
    QElapsedTimer presented_;
};

} // namespace raftarium
