// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/actions/ConfigurationQuestion.h"

#include "raftcore/simulation/actions/SettingActions.h"
#include "widgets/actions/ConfigurationDialog.h"
#include "widgets/controls/MessageBox.h"
#include "widgets/text/ConfigurationWords.h"

namespace raftarium {

void offerJointConsensus(Session& session, Player& player, QWidget& window, const std::function<void()>& then) {
    auto* question = makeMessageBox(
        "jointQuestion", QMessageBox::Question, ConfigurationDialog::tr("Change configuration"),
        ConfigurationDialog::tr("Membership changes are off in this run. Switch joint consensus on?"), &window);
    question->setStandardButtons(QMessageBox::Cancel);
    question->setInformativeText(
        ConfigurationDialog::tr("It changes any number of servers at once (§6), from this moment on."));
    question->setDefaultButton(question->addButton(ConfigurationDialog::tr("Switch it on"), QMessageBox::AcceptRole));
    QObject::connect(question, &QMessageBox::accepted, &window, [&session, then] {
        raft::action::SetOptions options;
        options.jointConsensus = true;
        if (session.act(options))
            then();
    });
    player.hold(question);
    question->open();
}

void askConfiguration(Session& session, Player& player, ActionMenus& menus, QWidget& window) {
    if (hasNoWayToChange(session.cluster())) {
        offerJointConsensus(session, player, window, [&] { askConfiguration(session, player, menus, window); });
        return;
    }
    const QString why = whyNoChanges(session.cluster());
    if (!why.isEmpty()) {
        emit session.statusMessage(why);
        return;
    }
    auto* dialog = new ConfigurationDialog(session, menus.changesJointly(), &window);
    player.hold(dialog);
    QObject::connect(dialog, &ConfigurationDialog::methodUsed, &menus, &ActionMenus::setChangesJointly);
    QObject::connect(dialog, &ConfigurationDialog::optionsWanted, &menus, &ActionMenus::timingWanted);
    dialog->open();
}

} // namespace raftarium
