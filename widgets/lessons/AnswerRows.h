// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QCheckBox;
class QLineEdit;

/// The answers that an author offers for a question.
namespace raftarium {

/// A field for each answer, with a tick if it is right. Below the last answer, there is an empty row for the next.
class AnswerRows : public QWidget {
    Q_OBJECT

public:
    /// Each answer has a digit as its key.
    static constexpr std::size_t kMost = 9;

    struct Answer {
        QString label;
        bool isRight = false;
    };

    AnswerRows();

    /// At most `kMost`.
    void setAnswers(const std::vector<Answer>& answers);
    /// All rows, the empty ones too, so that each answer keeps its position.
    [[nodiscard]] std::vector<Answer> answers() const;

signals:
    void changed();

private:
    void showRows();

    std::vector<std::pair<QLineEdit*, QCheckBox*>> rows_;
};

} // namespace raftarium
