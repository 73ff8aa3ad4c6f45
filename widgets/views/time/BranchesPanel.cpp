// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/time/BranchesPanel.h"

#include "raftcore/live/LiveRun.h"
#include "widgets/controls/Entry.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/EditWords.h"
#include "widgets/text/TimeWords.h"
#include "widgets/views/reasons/Link.h"

#include <QAbstractItemDelegate>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollArea>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <map>

// A tree of branches, rebuilt whenever the structure of the run changes.

namespace raftarium {

static int ownActions(const raft::Timeline& timeline, const raft::BranchInfo& info) {
    if (!timeline.configuration().isLive)
        return static_cast<int>(info.ownActions);
    const auto& all = timeline.history(info.id).actions();
    return static_cast<int>(
        std::count_if(raft::firstActionFrom(all, info.fork), all.end(),
                      [](const raft::PlacedAction& each) { return !raft::isServersOwn(each.action); }));
}

static constexpr int kBranchRole = Qt::UserRole;

BranchesPanel::BranchesPanel(Session& session, const ViewState& view, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , view_(view)
    , list_(named("branchList", new QTreeWidget))
    , comparison_(withMarkup(makeParagraph("branchComparison")))
    , updater_(new ThrottledUpdate(*this, [this] { compare(); })) {
    setObjectName(QStringLiteral("branches"));
    auto* inside = new QWidget;
    auto* column = makeColumn(inside, {14, 4, 14, 10}, 8);
    prepareList();
    column->addWidget(list_, 1);
    column->addWidget(makeButtons());
    comparison_->setTextInteractionFlags(Qt::TextBrowserInteraction);
    column->addWidget(comparison_);
    auto* area = new QScrollArea;
    putInto(*area, inside);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(area);
    connect(comparison_, &QLabel::linkActivated, this,
            [this](const QString& event) { session_.seek(event.toULongLong()); });
    connect(&session, &Session::structureChanged, this, [this] {
        // Do not interrupt the user while they edit a name: the list is refilled when the editor closes.
        const bool isWriting = nameField() && run_ == session_.timeline().version().run;
        if (!renaming_ && !isWriting)
            fill();
    });
    connect(list_->itemDelegate(), &QAbstractItemDelegate::closeEditor, this, &BranchesPanel::fill,
            Qt::QueuedConnection);
    connect(&view, &ViewState::themeChanged, updater_, &ThrottledUpdate::ask);
    fill();
}

void BranchesPanel::prepareList() {
    // Typing into the list searches for a branch, as in any list, and must not trigger commands.
    claimKeys(*list_, [](const QKeyEvent& key) {
        const bool isTyped = (key.modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier)) == 0;
        return isTyped && !key.text().isEmpty() && key.text().front().isLetterOrNumber();
    });
    list_->setAccessibleName(tr("Branches"));
    list_->setHeaderLabels({tr("Branch"), tr("Starts at"), tr("Actions")});
    list_->setEditTriggers(QAbstractItemView::EditKeyPressed);
    list_->setContextMenuPolicy(Qt::CustomContextMenu);
    list_->setFrameShape(QFrame::NoFrame);
    list_->setRootIsDecorated(false);
    list_->setItemsExpandable(false);
    list_->setMinimumHeight(96);
    list_->header()->setStretchLastSection(false);
    list_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    list_->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    auto* removal = new QAction(tr("Remove"), list_);
    removal->setShortcuts(keysFor(Qt::Key_Delete));
    removal->setShortcutContext(Qt::WidgetShortcut);
    connect(removal, &QAction::triggered, this, &BranchesPanel::removeBranch);
    list_->addAction(removal);
    connect(list_, &QTreeWidget::itemActivated, this, &BranchesPanel::showBranch);
    connect(list_, &QTreeWidget::itemChanged, this, [this](const QTreeWidgetItem* item) { finishRename(*item); });
    connect(list_, &QTreeWidget::currentItemChanged, this, [this] {
        refreshButtons();
        updater_->ask();
    });
    connect(list_, &QWidget::customContextMenuRequested, this, [this](const QPoint& place) {
        if (const auto branch = chosen(); branch && list_->itemAt(place))
            emit menuWanted(*branch, list_->viewport()->mapToGlobal(place));
    });
}

QWidget* BranchesPanel::makeButtons() {
    auto* buttons = new QWidget;
    buttons->setLayout(new FlowLayout(6));
    const auto add = [&](const QString& text, const char* name, auto verb) {
        auto* button = named(name, new QPushButton(text));
        connect(button, &QPushButton::clicked, this, verb);
        buttons->layout()->addWidget(button);
        return button;
    };
    show_ = add(tr("Show"), "showBranch", [this] { showBranch(); });
    rename_ = add(tr("Rename"), "renameBranch", [this] { editName(); });
    remove_ = add(tr("Remove"), "removeBranch", [this] { removeBranch(); });
    back_ = add(tr("Restore"), "bringBack", [this] { session_.bringBack(); });
    return buttons;
}

std::optional<raft::BranchId> BranchesPanel::chosen() const {
    const QTreeWidgetItem* item = list_->currentItem();
    const raft::BranchVersion version{run_, item ? item->data(0, kBranchRole).toUInt() : raft::kMainBranch};
    // The list can be out of date for a moment.
    return item && session_.timeline().has(version) ? std::optional(version.branch) : std::nullopt;
}

QWidget* BranchesPanel::nameField() const {
    QTreeWidgetItem* item = list_->currentItem();
    return item ? list_->itemWidget(item, 0) : nullptr;
}

void BranchesPanel::fill() {
    const QScopedValueRollback<bool> filling(filling_, true);
    // An editor that is still open belongs to a run that is gone.
    if (QWidget* field = nameField())
        emit list_->itemDelegate()->closeEditor(field, QAbstractItemDelegate::RevertModelCache);
    const std::optional<raft::BranchId> before = chosen();
    const raft::Timeline& timeline = session_.timeline();
    const raft::BranchId present = timeline.branch();
    run_ = timeline.version().run;
    list_->clear();
    std::map<raft::BranchId, QTreeWidgetItem*> items;
    for (const raft::BranchInfo& info : session_.branches()) {
        auto* item = new QTreeWidgetItem;
        item->setText(0, branchWords(timeline, info.id));
        item->setText(1, timeWords(timeline.history(info.id).timeAfter(info.fork)));
        item->setText(2, session_.hidesFuture() ? QString() : QLocale().toString(ownActions(timeline, info)));
        item->setTextAlignment(1, Qt::AlignRight | Qt::AlignVCenter);
        item->setTextAlignment(2, Qt::AlignRight | Qt::AlignVCenter);
        item->setData(0, kBranchRole, info.id);
        item->setFlags(item->flags() | Qt::ItemIsEditable);
        QFont font = list_->font();
        font.setBold(info.id == present);
        for (int part = 0; part < 3; ++part)
            item->setFont(part, font);
        if (info.id == present)
            item->setToolTip(0, tr("This branch is shown"));
        const auto parent = items.find(info.parent);
        if (info.id == raft::kMainBranch || parent == items.end())
            list_->addTopLevelItem(item);
        else
            parent->second->addChild(item);
        items[info.id] = item;
    }
    list_->expandAll();
    const auto wanted = before ? items.find(*before) : items.end();
    list_->setCurrentItem(wanted != items.end() ? wanted->second : items[present]);
    refreshButtons();
    updater_->ask();
}

void BranchesPanel::choose(raft::BranchId branch) {
    QTreeWidgetItemIterator each(list_);
    while (*each && (*each)->data(0, kBranchRole).toUInt() != branch)
        ++each;
    list_->setCurrentItem(*each);
}

void BranchesPanel::rename(raft::BranchId branch) {
    choose(branch);
    editName();
}

/// Opens the name field of the current branch, or returns the focus to it.
void BranchesPanel::editName() {
    if (QWidget* field = nameField()) {
        field->setFocus();
        return;
    }
    list_->setFocus();
    if (list_->currentItem())
        list_->editItem(list_->currentItem(), 0);
}

void BranchesPanel::finishRename(const QTreeWidgetItem& item) {
    if (filling_)
        return;
    const QScopedValueRollback<bool> renaming(renaming_, true);
    const raft::BranchId branch = item.data(0, kBranchRole).toUInt();
    // The branch may have been removed while its name was being edited.
    const QString why = session_.timeline().tree().has(branch) ? session_.rename(branch, item.text(0)) : QString();
    QMetaObject::invokeMethod(this, &BranchesPanel::fill, Qt::QueuedConnection);
    if (!why.isEmpty())
        emit statusMessage(why);
}

void BranchesPanel::showBranch() {
    if (const auto branch = chosen(); branch && *branch != session_.timeline().branch())
        session_.switchTo(*branch);
}

void BranchesPanel::removeBranch() {
    if (const auto branch = chosen())
        session_.remove(*branch);
}

void BranchesPanel::refreshButtons() {
    const auto branch = chosen();
    const bool other = branch && *branch != session_.timeline().branch();
    enableUnless(*show_, other ? QString() : tr("This branch is already shown."));
    rename_->setEnabled(branch.has_value());
    const bool removable = branch && *branch != raft::kMainBranch;
    enableUnless(*remove_, removable ? QString() : tr("This is the first branch; it cannot be removed."));
    const std::string* removed = session_.timeline().tree().lastRemoved();
    back_->setVisible(removed != nullptr && !session_.hidesFuture());
    if (removed)
        back_->setText(tr("Restore “%1”").arg(QString::fromStdString(*removed)));
}

QString BranchesPanel::eventLine(raft::BranchId branch, raft::EventIndex event) const {
    raft::TimelineCursor cursor(session_.timeline());
    const raft::Event shown = cursor.event(branch, event);
    return tr("<p style='margin:2px 0'>“%1”: <b>%2</b>, at %3</p>")
        .arg(branchWords(session_.timeline(), branch).toHtmlEscaped(),
             headlineWords(raft::headline(shown, cursor.cluster())).toHtmlEscaped(),
             timeWords(shown.record.time).toHtmlEscaped());
}

QString BranchesPanel::comparison() const { return comparison_->text(); }

void BranchesPanel::compare() {
    const raft::BranchId present = session_.timeline().branch();
    const auto other = chosen();
    if (session_.hidesFuture()) {
        comparison_->setText(tr("Branches cannot be compared while the future is hidden."));
        return;
    }
    if (!other || *other == present) {
        comparison_->setText(tr("Select another branch to see where it diverges from the one that is shown."));
        return;
    }
    const auto event = session_.timeline().tree().firstDifference(present, *other);
    if (!event) {
        comparison_->setText(tr("So far, nothing differs."));
        return;
    }
    QString words = tr("The first %Ln events are the same. Then:", nullptr, static_cast<int>(*event));
    words += eventLine(present, *event) + eventLine(*other, *event);
    words += QStringLiteral("<p style='margin:6px 0 0 0'>%1</p>")
                 .arg(linkHtml(*event, tr("→ go to where they diverge"), view_.theme().accent));
    comparison_->setText(words);
}

} // namespace raftarium
