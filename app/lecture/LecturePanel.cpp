// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LecturePanel.h"

#include "widgets/controls/ElidedLabel.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/controls/Setup.h"

#include <QFileInfo>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>

namespace raftarium {

template <typename Field>
static Field* makeLectureField(const char* name, const QString& purpose) {
    auto* field = named(name, new Field);
    field->setPlaceholderText(purpose);
    field->setAccessibleName(purpose);
    return field;
}

LecturePanel::LecturePanel(LecturePlayer& player)
    : player_(player)
    , lecture_(player.document())
    , title_(makeLectureField<QLineEdit>("lectureTitle", tr("Title of the lecture")))
    , file_(styled("quiet", named("lectureFile", new ElidedLabel)))
    , list_(named("examples", new QListWidget))
    , exampleTitle_(makeLectureField<QLineEdit>("exampleTitle", tr("Title of the example")))
    , notes_(makeLectureField<QPlainTextEdit>("exampleNotes", tr("Your notes; the class does not see them")))
    , more_(new QMenu(this)) {
    list_->setAccessibleName(tr("Examples"));
    list_->setDragDropMode(QAbstractItemView::InternalMove);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    notes_->setTabChangesFocus(true);
    notes_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    auto* column = makeColumn(this, {12, 8, 12, 4}, 6);
    column->addWidget(title_);
    column->addWidget(file_);
    column->addWidget(list_, 3);
    column->addWidget(styled(
        "quiet",
        makeParagraph("lectureHint", tr("Ctrl+D adds what the window shows. Drag to reorder, double-click to show."))));
    column->addWidget(exampleTitle_);
    column->addWidget(notes_, 1);
    column->addLayout(makeButtons());
    makeListActions();

    connect(title_, &QLineEdit::textEdited, &lecture_, &LectureDocument::setTitle);
    connect(exampleTitle_, &QLineEdit::textEdited, this, &LecturePanel::takeTexts);
    connect(notes_, &QPlainTextEdit::textChanged, this, &LecturePanel::takeTexts);
    connect(list_, &QListWidget::currentRowChanged, this, [this](int row) {
        chosen_ = std::max(0, row);
        showChosen();
    });
    connect(list_, &QListWidget::itemDoubleClicked, this, [this] { emit exampleWanted(chosen_); });
    connect(list_->model(), &QAbstractItemModel::rowsMoved, this,
            [this](const QModelIndex&, int from, int, const QModelIndex&, int before) {
                lecture_.move(from, before > from ? before - 1 : before);
            });
    connect(&lecture_, &LectureDocument::moved, this, [this](int from, int to) { chosen_ = to < 0 ? from : to; });
    connect(&lecture_, &LectureDocument::opened, this, [this] { removed_.clear(); });
    connect(&lecture_, &LectureDocument::stateChanged, this, &LecturePanel::refresh);
    connect(&player_, &LecturePlayer::changed, this, [this] {
        chosen_ = player_.shown() ? player_.position() : chosen_;
        refresh();
    });
    refresh();
}

QLayout* LecturePanel::makeButtons() {
    auto* row = new FlowLayout(6);
    const auto add = [row](const char* name, const QString& text) {
        auto* button = named(name, new QPushButton(text));
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
        return button;
    };
    connect(styled("primary", add("giveLecture", tr("Present from the start"))), &QPushButton::clicked, this,
            &LecturePanel::presentWanted);
    connect(add("saveLecture", tr("Save")), &QPushButton::clicked, this, &LecturePanel::saveWanted);
    QPushButton* more = add("moreForLecture", tr("More…"));
    connect(more, &QPushButton::clicked, this,
            [this, more] { more_->popup(more->mapToGlobal(more->rect().bottomLeft())); });
    return row;
}

void LecturePanel::makeListActions() {
    const auto add = [this](const QString& text, const QKeySequence& key, const std::function<void()>& act) {
        QAction* action = list_->addAction(text, this, [this, act] {
            if (lecture_.count() > 0)
                act();
        });
        action->setShortcuts(keysFor(key));
        action->setShortcutContext(Qt::WidgetShortcut);
    };
    add(tr("Show this example"), Qt::Key_Return, [this] { emit exampleWanted(chosen_); });
    add(tr("Move up"), Qt::ALT | Qt::Key_Up, [this] { lecture_.move(chosen_, std::max(0, chosen_ - 1)); });
    add(tr("Move down"), Qt::ALT | Qt::Key_Down,
        [this] { lecture_.move(chosen_, std::min(lecture_.count() - 1, chosen_ + 1)); });
    add(tr("Remove this example"), Qt::Key_Delete, [this] {
        player_.storeShownRun();
        removed_.emplace_back(chosen_, lecture_.at(chosen_));
        lecture_.remove(chosen_);
    });
    restore_ = list_->addAction(tr("Bring back the removed example"), this, [this] {
        auto [position, example] = std::move(removed_.back());
        removed_.pop_back();
        lecture_.insert(std::min(position, lecture_.count()), std::move(example));
    });
    list_->setContextMenuPolicy(Qt::ActionsContextMenu);
    more_->addActions(list_->actions());
    more_->addSeparator();
}

/// Uses the rows again, since a drag may still hold one.
void LecturePanel::refresh() {
    const QSignalBlocker quiet(list_);
    while (list_->count() > lecture_.count())
        delete list_->takeItem(0);
    for (int row = 0; row < lecture_.count(); ++row) {
        QListWidgetItem* item = row < list_->count() ? list_->item(row) : new QListWidgetItem(list_);
        item->setText(QString::number(row + 1) + QStringLiteral("  ") + QString::fromStdString(lecture_.at(row).title));
        QFont font;
        font.setBold(player_.shown() && row == player_.position());
        item->setFont(font);
    }
    chosen_ = std::max(0, std::min(chosen_, lecture_.count() - 1));
    list_->setCurrentRow(chosen_);
    if (const QString title = QString::fromStdString(lecture_.lecture().title); title != title_->text())
        title_->setText(title);
    restore_->setEnabled(!removed_.empty());
    QStringList state{QFileInfo(lecture_.path()).fileName(), lecture_.isWorthSaving() ? tr("not saved") : QString()};
    state.removeAll(QString());
    file_->setText(state.join(QStringLiteral(" · ")));
    showChosen();
}

void LecturePanel::showChosen() {
    const bool isThere = chosen_ < lecture_.count();
    const QString title = isThere ? QString::fromStdString(lecture_.at(chosen_).title) : QString();
    const QString notes = isThere ? QString::fromStdString(lecture_.at(chosen_).notes) : QString();
    const QSignalBlocker quiet(notes_);
    // Setting the same text would move the cursor of whoever is typing it.
    if (title != exampleTitle_->text()) {
        exampleTitle_->setText(title);
        exampleTitle_->setCursorPosition(0);
    }
    if (notes != notes_->toPlainText())
        notes_->setPlainText(notes);
    exampleTitle_->setEnabled(isThere);
    notes_->setEnabled(isThere);
}

void LecturePanel::takeTexts() {
    raft::Example example = lecture_.at(chosen_);
    example.title = exampleTitle_->text().toStdString();
    example.notes = notes_->toPlainText().toStdString();
    lecture_.replace(chosen_, std::move(example));
}

} // namespace raftarium
