// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/FutureQuestion.h"
#include "widgets/playback/Player.h"
#include "widgets/scene/picture/Id.h"

#include <QWidget>

#include <optional>
#include <vector>

class QLabel;
class QMenu;
class QPushButton;
class QScrollArea;

/// "At this moment": what can still happen from here.
namespace raftarium {

class AnswerList;
class ViewState;

/// Answers the questions that the user has asked, latest first, and those that the present moment raises. While it
/// is visible, the answers also stand in the rows.
class MomentQuestions : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    MomentQuestions(Session& session, Player& player, ViewState& view, QWidget* parent = nullptr);

    /// Pauses playback, and answers this question first. It stays in the list at every moment at which it makes sense.
    void ask(const raft::explore::FutureQuestion& question);
    /// The same for what becomes of all entries.
    void askAboutEntries();
    /// Leaves all to the rows, except the answer to the question that was asked.
    void showOnlyAnswer();

signals:
    /// A witness has begun to play.
    void played();

private:
    struct Asked {
        raft::explore::FutureQuestion question;
        /// The term of its entry: at another moment, the log may have a different entry at that index.
        raft::Term term = 0;
    };

    [[nodiscard]] std::optional<Asked> resolve(const raft::explore::FutureQuestion& question) const;
    [[nodiscard]] std::vector<raft::explore::FutureQuestion> questions() const;
    void showState();
    [[nodiscard]] QString fatesInWords() const;
    void writeOnStage();
    void prove(const scene::Id& mark);
    void offerQuestions();
    void offer(QMenu& menu, const raft::explore::FutureQuestion& question);

    Session& session_;
    Player& player_;
    ViewState& view_;
    std::vector<Asked> asked_;
    bool isAboutEntries_ = false;
    QLabel* state_;
    QPushButton* other_;
    QScrollArea* area_;
    AnswerList* list_;
};

} // namespace raftarium
