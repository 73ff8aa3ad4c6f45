// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/PlayedLesson.h"

#include <QWidget>

class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;

/// Asks about one moment of a run. The run gives the answer, or the author does.
namespace raftarium {

class AnswerRows;

class QuestionForm : public QWidget {
    Q_OBJECT

public:
    /// What an answer says if its author gives no reason.
    static std::string defaultReason();

    /// With `takesExpressions`, the author can type any subject.
    explicit QuestionForm(bool takesExpressions);

    /// Offers the cluster's servers, beginning with the one that matters most: the leader, or else the first.
    void setServers(const raft::Cluster& cluster);
    /// Offers the moment after this many events as the first choice for the answer.
    void offerNextStep(raft::EventIndex events);
    /// Shows a question that exists. Its subject and its moment stay unless the author chooses others.
    void edit(const raft::Question& question, const raft::PlayedQuestion& played);
    /// Makes room for the next question.
    void clear();

    /// Finds the answer in a run and shows it. Gives the question, or nothing if it has no answer.
    std::optional<raft::Question> ask(raft::Timeline& run, raft::EventIndex now);
    /// Shows a plain text in place of the answer.
    void setProblem(const QString& problem);

signals:
    /// The answer may be different now.
    void changed();

private:
    void fillSubjects();
    void followSubject(int position);
    [[nodiscard]] bool isAsBefore() const;
    [[nodiscard]] bool hasOwnAnswers() const;
    [[nodiscard]] std::vector<raft::Choice> ownChoices() const;
    [[nodiscard]] QString whatOwnAnswersLack(const raft::PlayedQuestion* played) const;
    [[nodiscard]] raft::Question question(raft::EventIndex now) const;

    QFormLayout* form_;
    AnswerRows* answers_;
    QComboBox* about_;
    QComboBox* server_;
    QLineEdit* question_;
    QComboBox* shown_;
    QLabel* answer_;
    QLineEdit* why_;
    std::optional<raft::Question> original_;
    /// Its text and its reason as the fields had them. While those stay, so does their markup.
    std::pair<QString, QString> originalWords_;
};

} // namespace raftarium
