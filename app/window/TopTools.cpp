// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/TopTools.h"

#include "app/commands/LiveCommands.h"
#include "app/window/PanelTable.h"
#include "app/window/StageControl.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/trace/Trace.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/controls/Setup.h"
#include "widgets/scene/words/PanelContent.h"
#include "widgets/text/Catalogue.h"
#include "widgets/views/events/LinesPanel.h"
#include "widgets/views/reasons/SafetyPanel.h"

namespace raftarium {

/// To a user, blocked messages are a broken network too.
static std::optional<raft::Action> healingOf(const raft::Network& network) {
    if (!network.hasCuts() && !network.blockades().empty())
        return raft::action::Unblock{};
    return raft::action::HealAll{};
}

void TopTools::makeTools() {
    QAction* partition = commands_.command(tr("Cluster"), tr("Partition"), {Qt::Key_P},
                                           [this] { window_.stages().stageInUse().startPartition(); });
    partition->setObjectName(QStringLiteral("partition"));
    partition->setCheckable(true);
    connect(&window_.stages(), &StageControl::partitioningChanged, partition, &QAction::setChecked);
    tools_ = {commands_.offer(
                  tr("Stop leader"), QStringLiteral("stopLeader"), [this] { return commands_.stopLeader(); },
                  tr("There is no running leader.")),
              partition, commands_.offer(tr("Heal all"), QStringLiteral("healAll"), [this] {
                  return healingOf(session_.cluster().network());
              })};
    auto* meaning = new QAction(tr("Log format…"), this);
    meaning->setToolTip(tr("Say what the words in this log mean"));
    connect(meaning, &QAction::triggered, &files_, &FileCommands::explainLog);
    auto* find = new QAction(tr("Find in the log"), this);
    find->setToolTip(QKeySequence(QKeySequence::Find).toString(QKeySequence::NativeText));
    connect(find, &QAction::triggered, this, [this] {
        panels_.bringUp(panelId::kLines);
        window_.part<LinesPanel>().find();
    });
    logTools_ = {meaning, find};
}

TopTools::TopTools(MainWindow& window) : WindowPart(window), command_(new CommandField(session_, view_)) {
    makeTools();
    connect(&menus_, &ActionMenus::submitWanted, command_, &CommandField::openFor);
    connect(command_, &CommandField::left, this, [this] { window_.stage().setFocus(); });
    connect(command_, &CommandField::answered, &window.stages(), &StageControl::showMessage);
    QAction* legend =
        commands_.command(tr("Window"), tr("Legend"), {Qt::Key_Question}, [this] { window_.stages().showLegend(); });
    legend->setIconText(QStringLiteral("?"));
    auto* library = named("library", new QAction(tr("Library"), this));
    library->setToolTip(tr("The paper, lessons, lectures and scenarios"));
    connect(library, &QAction::triggered, &files_, &FileCommands::welcomeWanted);
    auto* present = new QAction(tr("Present"), this);
    present->setIconText(keyName(Qt::Key_F5));
    present->setToolTip(tr("Show the stage to an audience (F5)"));
    connect(present, &QAction::triggered, &window_.presenting(), &PresentationCommands::togglePresentation);
    layout_ = named("rows", commands_.command(tr("Window"), tr("Rows instead of the ring"), {Qt::Key_Y},
                                              [this] { view_.setLayout(scene::otherLayout(view_.options().layout)); }));
    auto* switchLayout = named("switchLayout", new QAction(this));
    switchLayout->setToolTip(tr("The ring shows who talks to whom, rows show whole logs (Y)"));
    connect(switchLayout, &QAction::triggered, layout_, &QAction::trigger);
    safe_ = named("safe", new QAction(this));
    connect(safe_, &QAction::triggered, this, &TopTools::showVerdict);
    top_ = new TopBar(window_.menuBar(), tools_, command_, {safe_, switchLayout, legend, present, library});
    const auto nameLayout = [this, switchLayout] {
        const QString other = view_.options().layout == scene::Layout::rows ? tr("Ring") : tr("Rows");
        if (switchLayout->text() == other)
            return;
        switchLayout->setText(other);
        fitRoom();
    };
    connect(&view_, &ViewState::optionsChanged, this, nameLayout);
    nameLayout();
    window.setMenuWidget(top_);
    const auto showOwnTools = [this] { top_->setOwnTools(window_.live().tools()); };
    connect(&window.live(), &LiveCommands::toolsChanged, this, showOwnTools);
    connect(&panels_, &PanelArea::changed, this, &TopTools::fitRoom);
    connect(&session_, &Session::momentChanged, this, &TopTools::showSafety);
    connect(&session_, &Session::momentChanged, this, &TopTools::showTools);
    showSafety();
    showTools();
    showOwnTools();
}

void TopTools::showVerdict() {
    if (const auto& wrong = window_.live().notes().wrongSteps(); !wrong.empty() && session_.violations().empty())
        return goToEvent(work_, wrong.back());
    panels_.bringUp(panelId::kSafety);
    window_.part<SafetyPanel>().showVerdict();
}

/// That safety holds, or the property that is broken at the present moment.
void TopTools::showSafety() {
    const scene::SafetyState safety(session_.timeline());
    const std::vector<raft::Violation>& broken = safety.violations;
    const bool isUnknown = safety.finding() == scene::Finding::unknown;
    const auto wrong = static_cast<int>(safety.isLog     ? safety.wrongSteps.size()
                                        : broken.empty() ? window_.live().notes().wrongSteps().size()
                                                         : 0);
    const QString title =
        broken.empty() ? QString() : translatedTemplate(raft::propertyText(broken.front().property).title);
    const QString text = wrong > 0         ? tr("× %n wrong steps", nullptr, wrong)
                         : !broken.empty() ? QStringLiteral("× ") + title
                         : isUnknown       ? tr("? Safety unknown")
                                           : tr("✓ Safety holds");
    if (safe_->text() == text)
        return;
    safe_->setText(text);
    safe_->setIconText(text.left(1));
    safe_->setToolTip(wrong > 0         ? tr("Steps that no correct Raft could take")
                      : !broken.empty() ? tr("One of Raft's promises is broken")
                      : isUnknown ? tr("No promise of Raft is known to be broken; not all answers could be checked")
                                  : tr("Every promise of Raft has been kept so far"));
    top_->mark(safe_, wrong > 0 || !broken.empty());
}

/// The servers of a log cannot be controlled, so the tools that explain its lines replace the usual ones.
void TopTools::showTools() {
    const bool isLog = raft::isJudgedByLines(session_.timeline());
    if (std::exchange(showsLogTools_, isLog) == isLog)
        return;
    top_->setTools(isLog ? logTools_ : tools_, !isLog);
}

void TopTools::openCommand() {
    PresentationWindow* presentation = window_.presenting().presentation();
    if (presentation && presentation->isActiveWindow())
        presentation->openCommand();
    else
        command_->openFor(0);
}

} // namespace raftarium
