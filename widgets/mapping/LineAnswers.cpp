// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/mapping/LineAnswers.h"

#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"

#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

// The buttons are recreated for each table, since each answer can change the questions.

namespace raftarium {

/// The delay after a key press before the expression is tried, in milliseconds.
static constexpr int kTypingPause = 300;

LineAnswers::LineAnswers(QWidget* parent)
    : QWidget(parent)
    , column_(new QVBoxLayout(this))
    , expression_(named("expression", new QLineEdit))
    , problem_(styled("trouble", makeParagraph("expressionProblem"))) {
    setObjectName(QStringLiteral("lineAnswers"));
    setAttribute(Qt::WA_NoMousePropagation);
    column_->setContentsMargins({});
    addWidgets(*column_, {expression_, problem_});
    expression_->setAccessibleName(tr("Regular expression"));
    expression_->hide();
    typing_.setSingleShot(true);
    typing_.setInterval(kTypingPause);
    connect(expression_, &QLineEdit::textEdited, &typing_, qOverload<>(&QTimer::start));
    connect(expression_, &QLineEdit::editingFinished, this, &LineAnswers::finishTyping);
    connect(&typing_, &QTimer::timeout, this, [this] { emit expressionTyped(expression_->text()); });
}

void LineAnswers::finishTyping() {
    if (!typing_.isActive())
        return;
    typing_.stop();
    emit expressionTyped(expression_->text());
}

void LineAnswers::setTable(const raft::LineTable& table) {
    const QWidget* focus = window()->focusWidget();
    const QString focused = focus != expression_ && isAncestorOf(focus) ? focus->objectName() : QString();
    if (!focused.isEmpty())
        parentWidget()->setFocus();
    for (QWidget* each : std::exchange(questions_, {})) {
        // One of its buttons may be the one that was just clicked.
        each->setParent(nullptr);
        each->deleteLater();
    }
    buttons_.clear();
    const auto add = [this](const QString& name, const QString& text, bool isChosen) {
        auto* button = new QPushButton(text);
        button->setObjectName(name);
        button->setAutoDefault(false);
        button->setCheckable(true);
        button->setChecked(isChosen);
        questions_.back()->layout()->addWidget(button);
        buttons_.push_back(button);
        return button;
    };
    for (const raft::LineQuestion& question : table.questions) {
        auto* line = questions_.emplace_back(new QWidget);
        line->setLayout(new FlowLayout(4));
        auto* label = new QLabel(QString::fromStdString(question.label) + QLatin1Char(' '));
        line->layout()->addWidget(styled("heading", label));
        for (const raft::LineChoice& each : question.choices) {
            auto* button = add(QString::fromStdString(each.id), QString::fromStdString(each.label), each.isChosen);
            button->setAccessibleName(label->text() + button->text());
            connect(button, &QPushButton::clicked, this, [this, id = each.id] { emit answered(id); });
        }
        column_->insertWidget(static_cast<int>(questions_.size()) - 1, line);
        line->show();
        label->setMinimumHeight(buttons_.back()->sizeHint().height());
    }
    if (!questions_.empty()) {
        auto* edit = add(QStringLiteral("editExpression"), tr("Edit expression"), !expression_->isHidden());
        edit->show();
        connect(edit, &QPushButton::toggled, this, [this](bool isOn) {
            expression_->setVisible(isOn);
            if (isOn)
                expression_->setFocus();
            setProblem({});
        });
    }
    if (const QString expression = QString::fromStdString(table.expression); expression != expression_->text()) {
        typing_.stop();
        expression_->setText(expression);
        expression_->setCursorPosition(0);
    }
    problem_->hide();
    if (auto* again = focused.isEmpty() ? nullptr : findChild<QPushButton*>(focused))
        again->setFocus();
}

void LineAnswers::setProblem(const QString& problem) {
    problem_->setText(problem);
    problem_->setVisible(!problem.isEmpty());
    expression_->setAccessibleDescription(problem);
    emit heightChanged();
}

void LineAnswers::putAfter(QWidget* before) {
    for (QWidget* each : buttons_)
        setTabOrder(std::exchange(before, each), each);
    setTabOrder(before, expression_);
}

} // namespace raftarium
