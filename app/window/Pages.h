// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/window/WindowPart.h"
#include "raftcore/exercises/Exercise.h"

/// The pages that cover the window or the projector.
namespace raftarium {

class BoardPage;
class PracticePage;
class ReadingBar;

/// The library, the introduction, the board and the exercises. The last two are made when they are first needed.
class Pages : public WindowPart {
    Q_OBJECT

public:
    explicit Pages(MainWindow& window);

    [[nodiscard]] WelcomePage& welcome() const { return *welcome_; }
    /// The projector's while that has the keyboard focus.
    WelcomePage& welcomeInUse();
    /// Opens an entry of the library by its id, or any shipped scenario by its name.
    void openShipped(const QString& id);
    /// Shows the place in the paper that a text such as "§5.3" cites.
    void openCited(const QString& citation);
    /// Opens the board where the user looks.
    BoardPage& openBoard();
    PracticePage& practice();
    void practise(std::optional<raft::exercises::Kind> kind = {});
    void askWorksheet();
    /// Adds to the lecture what is in sight.
    void addToLecture();
    /// Takes over from a window that is about to go.
    void takeFrom(const Pages& other);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    WelcomePage* makeWelcome(QWidget& place);
    BoardPage& boardOn(PresentationWindow* presentation);
    void showWhatWasCovered();
    void offerWayBack();

    ReadingBar* reading_;
    WelcomePage* welcome_;
    /// There is one board, which moves between the window and the projector.
    QPointer<BoardPage> board_;
    PracticePage* practice_ = nullptr;
};

} // namespace raftarium
