// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LecturePanel.h"

#include "app/lecture/StepEditor.h"
#include "widgets/controls/ElidedLabel.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/controls/Setup.h"

#include <QFileInfo>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>

namespace raftarium {

static QLineEdit* makeLectureField(const char* name, const QString& purpose) {
    auto* field = named(name, new QLineEdit);
    field->setPlaceholderText(purpose);
    field->setAccessibleName(purpose);
    return field;
}

LecturePanel::LecturePanel(LecturePlayer& player)
    : player_(player)
    , lecture_(player.document())
    , title_(makeLectureField("lectureTitle", tr("Title of the lecture")))
    , file_(styled("quiet", named("lectureFile", new ElidedLabel)))
    , list_(named("examples", new QListWidget))
    , exampleTitle_(makeLectureField("exampleTitle", tr("Title of the example")))
    , more_(new QMenu(this)) {
    list_->setAccessibleName(tr("Examples"));
    list_->setDragDropMode(QAbstractItemView::InternalMove);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    list_->setMinimumHeight(title_->sizeHint().height());
    auto* steps = new StepEditor(player);
    auto* column = makeColumn(this, {12, 6, 12, 4}, 4);
    column->addWidget(title_);
    column->addLayout(makeFileRow());
    column->addWidget(list_, 2);
    column->addLayout(makeAddingRow());
    column->addSpacing(6);
    column->addWidget(exampleTitle_);
    column->addWidget(steps, 5);
    makeListActions();

    connect(steps, &StepEditor::whatIfWanted, this, &LecturePanel::shownWanted);
    connect(title_, &QLineEdit::textEdited, &lecture_, &LectureDocument::setTitle);
    connect(exampleTitle_, &QLineEdit::textEdited, this, &LecturePanel::takeTitle);
    connect(list_, &QListWidget::currentRowChanged, this, [this](int row) { chosen_ = std::max(0, row); });
    connect(list_, &QListWidget::itemClicked, this, [this] {
        if (!player_.shown() || player_.isAtTitle() || player_.position() != chosen_)
            emit exampleWanted(chosen_);
    });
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

static QPushButton* addLectureButton(QLayout& row, const char* name, const QString& text) {
    auto* button = named(name, new QPushButton(text));
    button->setFocusPolicy(Qt::TabFocus);
    row.addWidget(button);
    return button;
}

static void attachMenu(QPushButton* button, QMenu* menu) {
    QObject::connect(button, &QPushButton::clicked, menu,
                     [button, menu] { menu->popup(button->mapToGlobal(button->rect().bottomLeft())); });
}

QLayout* LecturePanel::makeFileRow() {
    auto* row = makeRow(nullptr, {}, 4);
    connect(styled("primary", addLectureButton(*row, "giveLecture", tr("Present"))), &QPushButton::clicked, this,
            &LecturePanel::presentWanted);
    connect(addLectureButton(*row, "saveLecture", tr("Save")), &QPushButton::clicked, this, &LecturePanel::saveWanted);
    attachMenu(addLectureButton(*row, "moreForLecture", tr("More…")), more_);
    row->addWidget(file_, 1);
    return row;
}

QLayout* LecturePanel::makeAddingRow() {
    auto* row = new FlowLayout(4);
    addShown_ = addLectureButton(*row, "addShownRun", tr("Add this run"));
    connect(addShown_, &QPushButton::clicked, this, &LecturePanel::shownWanted);
    connect(addLectureButton(*row, "addTextSlide", tr("Add text slide")), &QPushButton::clicked, this,
            [this] { emit textSlideWanted(chosen_); });
    auto* runs = new QMenu(this);
    runs->addAction(tr("Five new servers"), this, [this] { emit clusterWanted(chosen_); });
    runs->addAction(tr("Logs from the board…"), this, &LecturePanel::boardWanted);
    runs->addAction(tr("A scenario…"), this, &LecturePanel::scenarioWanted);
    attachMenu(addLectureButton(*row, "addRun", tr("Add run…")), runs);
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
        const bool isShown = player_.shown() && player_.position() == chosen_;
        lecture_.remove(chosen_);
        if (isShown && lecture_.count() > 0)
            emit exampleWanted(chosen_);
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
        const QString gap = lecture_.at(row).hasProblem() ? QStringLiteral("  ⚠ ") : QStringLiteral("  ");
        item->setText(QString::number(row + 1) + gap + QString::fromStdString(lecture_.at(row).title));
        QFont font;
        font.setBold(player_.shown() && !player_.isAtTitle() && row == player_.position());
        item->setFont(font);
    }
    chosen_ = std::max(0, std::min(chosen_, lecture_.count() - 1));
    list_->setCurrentRow(chosen_);
    if (const QString title = QString::fromStdString(lecture_.lecture().title); title != title_->text())
        title_->setText(title);
    restore_->setEnabled(!removed_.empty());
    QStringList state{lecture_.isWorthSaving() ? tr("not saved") : QString(), QFileInfo(lecture_.path()).fileName()};
    state.removeAll(QString());
    file_->setText(state.join(QStringLiteral(" · ")));
    addShown_->setVisible(!player_.shown());
    showChosen();
}

void LecturePanel::showChosen() {
    const bool isThere = player_.shown() && !player_.isAtTitle();
    const QString title = isThere ? QString::fromStdString(player_.shown()->title) : QString();
    // Setting the same text would move the cursor of whoever is typing it.
    if (title != exampleTitle_->text()) {
        exampleTitle_->setText(title);
        exampleTitle_->setCursorPosition(0);
    }
    exampleTitle_->setEnabled(isThere);
}

void LecturePanel::editTitle() {
    exampleTitle_->setFocus();
    exampleTitle_->selectAll();
}

void LecturePanel::takeTitle() {
    raft::Example example = *player_.shown();
    example.title = exampleTitle_->text().toStdString();
    lecture_.replace(player_.position(), std::move(example));
}

} // namespace raftarium
