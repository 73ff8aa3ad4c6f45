// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"
#include "widgets/playback/Player.h"

#include <QWidget>

#include <array>

class QLabel;
class QTabBar;

/// The panel "Ask".
namespace raftarium {

class LikelihoodView;
class MomentQuestions;
class ViewState;

/// One page for each kind of question. A page is built when it is first shown.
class QuestionsPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    QuestionsPanel(Session& session, Player& player, ViewState& view);

    // ---- Each of these brings its page to the front.
    MomentQuestions& openMoment();
    LikelihoodView& openLikelihood();

    /// Leaves the page where it is.
    LikelihoodView& likelihoodPage();

    /// Shows this reason instead of any page; an empty one shows the pages again.
    void setWithheld(const QString& why);
    [[nodiscard]] bool isWithheld() const;

signals:
    /// A proof has begun to play as a branch.
    void played();
    /// The user chose a page that needs the main area, or one that needs the stage there.
    void roomWanted(bool isMuch);

protected:
    void showEvent(QShowEvent* event) override;

private:
    enum Page { moment, likelihood, pageCount };

    QWidget* makePage(Page page);
    QWidget* page(Page wanted);
    QWidget* open(Page page);
    void showPage();

    Session& session_;
    Player& player_;
    ViewState& view_;
    QTabBar* tabs_;
    QLabel* withheld_;
    std::array<QWidget*, pageCount> pages_{};
};

} // namespace raftarium
