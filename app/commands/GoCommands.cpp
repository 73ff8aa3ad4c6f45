// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/GoCommands.h"

#include "raftcore/explain/Questions.h"
#include "widgets/text/Catalogue.h"
#include "widgets/views/time/UntilDialog.h"

#include <QMenu>

// A letter jumps to the next event of a kind; Shift and the letter jump to the previous one.

namespace raftarium {

namespace {

/// A kind of event to jump to.
struct Stop {
    QString forward;
    QString back;
    Qt::Key key;
    raft::EventFilter filter;
};

} // namespace

GoCommands::GoCommands(Session& session, Player& player, Commands& commands, QWidget* window)
    : QObject(window)
    , session_(session)
    , player_(player)
    , commands_(commands)
    , window_(window) {}

void GoCommands::fill(QMenu& menu, QMenu& forward, QMenu& back) {
    const Stop stops[]{
        {tr("Next message delivery"),
         tr("Previous message delivery"),
         Qt::Key_D,
         {0, raft::kindBit(raft::EventKind::deliver)}},
        {tr("Next election"), tr("Previous election"), Qt::Key_E, {raft::mark::kElection, 0}},
        {tr("Next commit"), tr("Previous commit"), Qt::Key_C, {raft::mark::kCommit, 0}},
        {tr("Next client command"), tr("Previous client command"), Qt::Key_W, {raft::mark::kClient, 0}},
        {tr("Next crash, cut or repair"),
         tr("Previous crash, cut or repair"),
         Qt::Key_F,
         {raft::mark::kStop | raft::mark::kStart | raft::mark::kCut | raft::mark::kHeal, 0}},
        {tr("Next lost message"), tr("Previous lost message"), Qt::Key_O, {raft::mark::kLoss, 0}},
        {tr("Next action"), tr("Previous action"), Qt::Key_A, {raft::mark::kAction, 0}},
    };
    menu.addAction(commands_.command(tr("Go"), tr("Run until…"), {Qt::Key_U}, [this] { askUntil(); }));
    const auto noneLater = [this] {
        return session_.timeline().nextTime() == raft::kNever
                   ? tr("No such event ahead: nothing more happens unless you act.")
                   : tr("No such event within the next %L1 events.").arg(session_.lookAhead());
    };
    const auto noneEarlier = [] { return tr("There is no earlier event of this kind."); };
    const auto noLeader = [this, noneLater] {
        const raft::Diagnosis answer = raft::whyNobodyLeads(session_.cluster());
        return answer.outlook == raft::Outlook::reached ? noneLater() : sayText(answer.text);
    };
    addJump(
        forward, tr("Next change of leader"), Qt::Key_N, [this] { return session_.seekNextLeader(); }, noLeader);
    for (const Stop& stop : stops) {
        addJump(
            forward, stop.forward, stop.key, [this, filter = stop.filter] { return session_.seekNext(filter); },
            noneLater);
    }
    commands_.listKey(tr("Go"), tr("Shift+letter"), tr("Previous one"));
    addJump(
        back, tr("Previous change of leader"), {Qt::SHIFT | Qt::Key_N},
        [this] { return session_.seekPreviousLeader(); }, noneEarlier);
    for (const Stop& stop : stops) {
        addJump(
            back, stop.back, {Qt::SHIFT | stop.key},
            [this, filter = stop.filter] { return session_.seekPrevious(filter); }, noneEarlier);
    }
}

void GoCommands::addJump(QMenu& menu, const QString& text, const QKeySequence& keys, std::function<bool()> jump,
                         std::function<QString()> whyNot) {
    // The keys that go back share one line in the list of keys.
    const bool goesBack = keys[0].keyboardModifiers() == Qt::ShiftModifier;
    menu.addAction(commands_.command(goesBack ? QString() : tr("Go"), text, {keys},
                                     [this, jump = std::move(jump), whyNot = std::move(whyNot)] {
                                         player_.pause();
                                         session_.jump(jump, [this, whyNot] { player_.explain(whyNot()); });
                                     }));
}

void GoCommands::askUntil() {
    player_.pause();
    if (!until_) {
        until_ = new UntilDialog(session_, window_);
        connect(until_, &UntilDialog::statusMessage, &commands_, &Commands::statusMessage);
    }
    until_->ask();
}

} // namespace raftarium
