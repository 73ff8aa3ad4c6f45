// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LectureOutline.h"

#include "raftcore/lesson/LectureEdits.h"
#include "widgets/controls/Keyboard.h"

#include <QAction>

namespace raftarium {

static LectureOutline::RowKind kindOfRow(const QListWidgetItem& row) {
    return static_cast<LectureOutline::RowKind>(row.data(LectureOutline::kKindRole).toInt());
}

static QString wordsOfScreen(const raft::Screens& screens, const raft::Screen& screen) {
    if (screen.kind == raft::Screen::Kind::answer)
        return LectureOutline::tr("Answer: %1")
            .arg(QString::fromStdString(raft::answerLabel(screens.questionOf(screen), screens.answerOf(screen))));
    if (screen.hasQuestion())
        return LectureOutline::tr("Question: %1")
            .arg(QString::fromStdString(raft::withoutMarkup(screens.questionOf(screen).text)));
    const std::string words =
        screen.hasStep() ? raft::withoutMarkup(raft::partsOf(screens.stepOf(screen)).before) : screen.caption;
    if (words.empty())
        return screen.moment.events == 0 ? LectureOutline::tr("The start")
                                         : LectureOutline::tr("A step without a caption");
    return QString::fromStdString(words).simplified();
}

LectureOutline::LectureOutline(LecturePlayer& player) : player_(player), lecture_(player.document()) {
    setObjectName(QStringLiteral("lectureOutline"));
    setAccessibleName(tr("Examples and their steps"));
    setDragDropMode(InternalMove);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    setMinimumHeight(2 * fontMetrics().height());
    makeActions();
    // Not on the press: showing an example moves the rows, and a drag would take another one.
    connect(this, &QListWidget::itemClicked, this, &LectureOutline::chooseCurrent);
    connect(model(), &QAbstractItemModel::rowsMoved, this,
            [this](const QModelIndex&, int from, int, const QModelIndex&, int before) {
                followDrop(before > from ? before - 1 : before);
            });
    connect(&lecture_, &LectureDocument::moved, this, [this](int from, int to) { chosen_ = to < 0 ? from : to; });
    connect(&lecture_, &LectureDocument::stateChanged, this, &LectureOutline::fill);
    connect(&player_, &LecturePlayer::changed, this, [this] {
        isOnExample_ = false;
        fill();
    });
    connect(&player_, &LecturePlayer::screenChanged, this, &LectureOutline::followPlayer);
    fill();
}

void LectureOutline::makeActions() {
    const auto add = [this](const QString& text, const QKeySequence& key, const std::function<void()>& act) {
        QAction* action = addAction(text, this, [this, act] {
            if (lecture_.count() > 0)
                act();
        });
        action->setShortcuts(keysFor(key));
        action->setShortcutContext(Qt::WidgetShortcut);
    };
    add(tr("Show"), Qt::Key_Return, [this] { chooseCurrent(); });
    add(tr("Move earlier"), Qt::ALT | Qt::Key_Up, [this] { moveChosen(-1); });
    add(tr("Move later"), Qt::ALT | Qt::Key_Down, [this] { moveChosen(1); });
    add(tr("Remove"), Qt::Key_Delete, [this] { removeChosen(); });
    setContextMenuPolicy(Qt::ActionsContextMenu);
}

void LectureOutline::keyPressEvent(QKeyEvent* event) {
    const int before = currentRow();
    QListWidget::keyPressEvent(event);
    if (currentRow() != before)
        chooseCurrent();
}

bool LectureOutline::showsChosen() const {
    return player_.shown() && !player_.isAtTitle() && player_.position() == chosen_;
}

void LectureOutline::followPlayer() {
    isOnExample_ = isOnExample_ && player_.screen() && player_.at() == 0;
    fill();
}

/// Uses the rows again, since a click or a drag may still hold one. Returns the number of the next row.
int LectureOutline::put(int row, const QString& text, RowKind kind, int number) {
    QListWidgetItem* line = row < count() ? item(row) : new QListWidgetItem(this);
    line->setText(kind == RowKind::example ? text : QStringLiteral("      ") + text);
    line->setData(kKindRole, static_cast<int>(kind));
    line->setData(kNumberRole, number);
    line->setFlags(line->flags().setFlag(Qt::ItemIsDragEnabled, kind == RowKind::example));
    QFont letters;
    letters.setBold(kind == RowKind::example);
    line->setFont(letters);
    return row + 1;
}

void LectureOutline::fill() {
    const QSignalBlocker quiet(this);
    // The fields below are those of the shown example, so no other may look selected.
    chosen_ = std::max(0, std::min(player_.shown() ? player_.position() : chosen_, lecture_.count() - 1));
    int rows = 0;
    for (int position = 0; position < lecture_.count(); ++position) {
        const raft::Example& example = lecture_.at(position);
        const QString gap = example.hasProblem() ? QStringLiteral("  ⚠ ") : QStringLiteral("  ");
        rows = put(rows, QString::number(position + 1) + gap + QString::fromStdString(example.title), RowKind::example,
                   position);
        if (player_.editor() && player_.position() == position)
            rows = addScreens(rows);
    }
    while (count() > rows)
        delete takeItem(rows);
    auto selected = std::pair(RowKind::example, chosen_);
    if (showsChosen() && player_.editor() && !isOnExample_ && !player_.screens().all.empty())
        selected = player_.isWhatIf()
                       ? std::pair(RowKind::whatIf, static_cast<int>(player_.session().timeline().branch()))
                       : std::pair(RowKind::screen, player_.screen() ? static_cast<int>(player_.at()) : -1);
    int current = rows - 1;
    while (current >= 0 && std::pair(kindOfRow(*item(current)), item(current)->data(kNumberRole).toInt()) != selected)
        --current;
    setCurrentRow(current);
}

int LectureOutline::addScreens(int row) {
    const raft::Screens& screens = player_.screens();
    int position = 0;
    for (const raft::Screen& each : screens.all) {
        const QString words =
            (screens.problemOf(each).empty() ? QString() : QStringLiteral("⚠ ")) + wordsOfScreen(screens, each);
        row = put(row, each.moment.branch == raft::kMainBranch ? words : tr("Other ending: %1").arg(words),
                  RowKind::screen, position++);
    }
    for (const raft::BranchInfo& branch : player_.session().timeline().tree().branches()) {
        if (!screens.all.empty() && !player_.editor()->presents(branch.id))
            row = put(row, tr("What-if: %1").arg(QString::fromStdString(branch.name)), RowKind::whatIf,
                      static_cast<int>(branch.id));
    }
    return row;
}

void LectureOutline::chooseCurrent() {
    if (!currentItem())
        return;
    const RowKind kind = kindOfRow(*currentItem());
    const int number = currentItem()->data(kNumberRole).toInt();
    chosen_ = kind == RowKind::example ? number : player_.position();
    if (kind == RowKind::whatIf)
        player_.goToEndOf(static_cast<raft::BranchId>(number));
    else if (!showsChosen())
        emit exampleWanted(number);
    else if (!player_.screens().all.empty())
        player_.goTo(kind == RowKind::screen ? static_cast<std::size_t>(number) : 0);
    isOnExample_ = kind == RowKind::example;
    fill();
    // Opening a run gives the keys to the stage.
    if (showsChosen() && isVisible())
        setFocus();
    emit choiceChanged();
}

void LectureOutline::followDrop(int row) {
    int position = 0;
    for (int above = 0; above < row; ++above)
        position += kindOfRow(*item(above)) == RowKind::example ? 1 : 0;
    lecture_.move(item(row)->data(kNumberRole).toInt(), position);
    fill();
}

void LectureOutline::moveChosen(int by) {
    if (!currentItem() || kindOfRow(*currentItem()) == RowKind::whatIf)
        return;
    if (kindOfRow(*currentItem()) == RowKind::screen)
        return player_.screen() ? player_.editor()->move(raft::Screen(*player_.screen()), by) : void();
    const int from = currentItem()->data(kNumberRole).toInt();
    lecture_.move(from, std::clamp(from + by, 0, lecture_.count() - 1));
}

void LectureOutline::removeChosen() {
    if (!currentItem())
        return;
    const int number = currentItem()->data(kNumberRole).toInt();
    if (kindOfRow(*currentItem()) == RowKind::whatIf)
        return player_.editor()->removeWhatIf(static_cast<raft::BranchId>(number));
    if (kindOfRow(*currentItem()) == RowKind::screen)
        return player_.screen() ? player_.editor()->remove(raft::Screen(*player_.screen())) : void();
    player_.storeShownRun();
    const bool isShown = player_.shown() && player_.position() == number;
    lecture_.remove(number);
    if (isShown && lecture_.count() > 0)
        chooseCurrent();
}

} // namespace raftarium
