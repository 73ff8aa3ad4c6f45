// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/BranchCommands.h"

#include "widgets/controls/Entry.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/controls/Setup.h"
#include "widgets/text/EditWords.h"
#include "widgets/views/time/BranchesPanel.h"

// Branch commands from keys, the timeline's menu and the list of branches.

namespace raftarium {

static const QString kPanel = QStringLiteral("branchesPanel");

BranchCommands::BranchCommands(Session& session, Player& player, Commands& commands, PanelArea& panels,
                               BranchesPanel& list)
    : QObject(&panels)
    , session_(session)
    , player_(player)
    , commands_(commands)
    , panels_(panels)
    , list_(list)
    , bringBack_(commands.command(tr("Branches"), tr("Restore removed branch"), {}, [this] { session_.bringBack(); })) {
    connect(&session, &Session::structureChanged, this, &BranchCommands::refresh);
    connect(&list, &BranchesPanel::menuWanted, this, &BranchCommands::popup);
    connect(&list, &BranchesPanel::statusMessage, &commands, &Commands::statusMessage);
    refresh();
}

void BranchCommands::fill(QMenu& menu) {
    const QString group = tr("Branches");
    menu.addAction(commands_.command(group, tr("Branch above"), {Qt::CTRL | Qt::Key_Up}, [this] { switchBy(-1); }));
    menu.addAction(commands_.command(group, tr("Branch below"), {Qt::CTRL | Qt::Key_Down}, [this] { switchBy(1); }));
    menu.addAction(
        commands_.command(group, tr("All branches"), {Qt::CTRL | Qt::Key_B}, [this] { panels_.bringUp(kPanel); }));
    // On a Mac, a list renames with Return.
    commands_.listKey(group,
                      hasMacKeyboard() ? keyName(Qt::Key_Return) + QStringLiteral("  ") + keyName(Qt::Key_Delete)
                                       : tr("F2  Delete"),
                      tr("Rename or remove the branch selected in the list"));
}

void BranchCommands::switchBy(int places) {
    player_.pause();
    if (!session_.switchBy(places))
        commands_.say(places < 0 ? tr("There is no branch above.") : tr("There is no branch below."));
}

void BranchCommands::refresh() {
    const std::string* removed = session_.timeline().tree().lastRemoved();
    bringBack_->setEnabled(removed != nullptr);
    bringBack_->setText(removed ? tr("Restore “%1”").arg(QString::fromStdString(*removed))
                                : tr("Restore removed branch"));
}

void BranchCommands::popup(raft::BranchId branch, const QPoint& globalPlace) {
    auto* menu = named("branchMenu", new QMenu(&panels_));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const QString shown = branch == session_.timeline().branch() ? tr("This branch is already shown.") : QString();
    const QString name = branchWords(session_.timeline(), branch);
    addEntry(*menu, tr("Show “%1”").arg(name), shown, [this, branch] {
        player_.pause();
        session_.switchTo(branch);
    });
    addEntry(*menu, tr("Compare with the current branch"), shown, [this, branch] { emit compareWanted(branch); });
    menu->addAction(tr("Rename…"), this, [this, branch] {
        panels_.bringUp(kPanel);
        list_.rename(branch);
    });
    addEntry(*menu, tr("Make this the main branch"),
             branch == raft::kMainBranch ? tr("This is already the main branch.") : QString(),
             [this, branch] { session_.makeMain(branch); });
    addEntry(*menu, tr("Remove"),
             branch == raft::kMainBranch ? tr("This is the first branch; it cannot be removed.") : QString(),
             [this, branch] { session_.remove(branch); });
    menu->addSeparator();
    menu->addAction(bringBack_);
    menu->popup(globalPlace);
}

} // namespace raftarium
