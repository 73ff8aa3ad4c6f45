// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LecturePanel.h"

#include "app/lecture/StepEditor.h"
#include "widgets/controls/ElidedLabel.h"
#include "widgets/controls/Setup.h"

#include <QFileInfo>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>

namespace raftarium {

static QLineEdit* makeLectureField(const char* name, const QString& purpose) {
    auto* field = named(name, new QLineEdit);
    field->setPlaceholderText(purpose);
    field->setAccessibleName(purpose);
    leaveUndoToWindow(*field);
    return field;
}

LecturePanel::LecturePanel(LecturePlayer& player)
    : player_(player)
    , lecture_(player.document())
    , title_(makeLectureField("lectureTitle", tr("Title of the lecture")))
    , file_(styled("quiet", named("lectureFile", new ElidedLabel)))
    , outline_(new LectureOutline(player))
    , exampleTitle_(makeLectureField("exampleTitle", tr("Title of the example")))
    , more_(new QMenu(this)) {
    auto* steps = new StepEditor(player, *outline_);
    auto* column = makeColumn(this, {12, 6, 12, 4}, 4);
    column->addWidget(title_);
    column->addLayout(makeFileRow());
    column->addWidget(outline_, 1);
    column->addWidget(exampleTitle_);
    column->addWidget(steps, 1);
    more_->addActions(outline_->actions());
    more_->addSeparator();

    connect(steps, &StepEditor::whatIfWanted, this, &LecturePanel::shownWanted);
    connect(steps, &StepEditor::logsWanted, this, &LecturePanel::logsWanted);
    connect(outline_, &LectureOutline::exampleWanted, this, &LecturePanel::exampleWanted);
    connect(title_, &QLineEdit::textEdited, &lecture_, &LectureDocument::setTitle);
    connect(exampleTitle_, &QLineEdit::textEdited, this, &LecturePanel::takeTitle);
    connect(&lecture_, &LectureDocument::stateChanged, this, &LecturePanel::refresh);
    connect(&player_, &LecturePlayer::changed, this, &LecturePanel::refresh);
    connect(&player_, &LecturePlayer::screenChanged, this, &LecturePanel::showChosen);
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
    attachMenu(addLectureButton(*row, "addToLecture", tr("Add…")), makeAddingMenu());
    connect(addLectureButton(*row, "saveLecture", tr("Save")), &QPushButton::clicked, this, &LecturePanel::saveWanted);
    attachMenu(addLectureButton(*row, "moreForLecture", tr("More…")), more_);
    row->addWidget(file_, 1);
    return row;
}

QMenu* LecturePanel::makeAddingMenu() {
    constexpr int kMostOffered = 9;
    auto* menu = new QMenu(this);
    menu->addAction(tr("A text slide"), this, [this] { emit textSlideWanted(outline_->chosen()); });
    QMenu* sizes = menu->addMenu(tr("A new cluster"));
    for (int servers = 1; servers <= kMostOffered; ++servers)
        sizes->addAction(tr("%n servers", nullptr, servers), this,
                         [this, servers] { emit clusterWanted(outline_->chosen(), servers); });
    menu->addAction(tr("Logs from the board…"), this, &LecturePanel::boardWanted);
    menu->addAction(tr("A scenario…"), this, &LecturePanel::scenarioWanted);
    menu->addAction(tr("The run on the stage"), this, &LecturePanel::shownWanted);
    return menu;
}

void LecturePanel::refresh() {
    if (const QString title = QString::fromStdString(lecture_.lecture().title); title != title_->text())
        title_->setText(title);
    QStringList state{lecture_.isWorthSaving() ? tr("not saved") : QString(), QFileInfo(lecture_.path()).fileName()};
    state.removeAll(QString());
    file_->setText(state.join(QStringLiteral(" · ")));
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
    // At later steps, the caption needs the room.
    exampleTitle_->setVisible(isThere && (player_.at() == 0 || player_.screens().all.empty()));
}

void LecturePanel::editTitle() {
    exampleTitle_->setFocus();
    exampleTitle_->selectAll();
}

void LecturePanel::takeTitle() {
    raft::Example example = *player_.shown();
    example.title = exampleTitle_->text().toStdString();
    lecture_.replace(player_.position(), std::move(example), {tr("changing the title"), QStringLiteral("example")});
}

} // namespace raftarium
