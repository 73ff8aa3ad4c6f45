// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/WindowPanels.h"

#include "app/commands/LiveCommands.h"
#include "app/window/ProjectorPanels.h"
#include "app/window/StageControl.h"
#include "app/window/start/FreeCluster.h"
#include "raftcore/trace/Trace.h"
#include "widgets/jobs/LiveTest.h"
#include "widgets/lessons/RulesTabs.h"

namespace raftarium {

WindowPanels::WindowPanels(MainWindow& window) : WindowPart(window) {
    const std::span<const PanelKind> table = panelTable();
    for (auto first = table.begin(); first != table.end();) {
        const auto end = std::find_if(first + 1, table.end(), [](const PanelKind& each) { return !each.isPart; });
        add({std::exchange(first, end), end});
    }
    panels_.setUsualFront(panels_.panel(panelId::kWhy));
    panels_.setOpen(panels_.panel(panelId::kInspector), false);
    followFreeCluster(work_, *this, [this](bool isFree) {
        panels_.panel(panelId::kStart)->setEnabled(isFree);
        panels_.rearrange();
    });
    connectLesson();
    connectTest();
    const auto offerLecture = [this] { offer(panelId::kLecture, work_.lecture.count() > 0); };
    connect(&work_.lecture, &LectureDocument::opened, this, offerLecture);
    connect(&window_.lecturing(), &LectureCommands::listWanted, this, [this, offerLecture] {
        offerLecture();
        panels_.bringUp(lessons_.guide() && !lessons_.isIntroduction() ? panelId::kLesson : panelId::kLecture);
    });
    connect(&work_.lecturePlayer, &LecturePlayer::changed, this, &WindowPanels::arrangeLesson);
    connect(&window.live(), &LiveCommands::toolsChanged, this, &WindowPanels::offerGuestPanels);
    connect(&menus_, &ActionMenus::detailsWanted, this, [this](const scene::Id& id) {
        view_.select(id);
        panels_.bringUp(panelId::kInspector);
    });
    connect(&menus_, &ActionMenus::asked, this, [this](const QString& answer) {
        panels_.bringUp(panelId::kWhy);
        window_.stages().showMessage(answer);
    });
    connect(&menus_, &ActionMenus::timingWanted, this, [this] { panels_.bringUp(panelId::kTiming); });
    connect(&window.sentence(), &SentenceView::ruleWanted, this, [this] { panels_.bringUp(panelId::kWhy); });
    const auto countServers = [this] { panels_.setServerCount(session_.cluster().hosts().size()); };
    connect(&session_, &Session::momentChanged, this, countServers);
    countServers();
}

void WindowPanels::add(std::span<const PanelKind> parts) {
    const PanelHost host{window_, view_, menus_};
    QList<QWidget*> views;
    for (const PanelKind& each : parts)
        views += views_[each.id] = each.make(host);
    const PanelKind& kind = parts.front();
    Panel* panel =
        panels_.addPanel({kind.id, panelText(kind.title), kind.home, kind.key, kind.isTemporary, kind.isOptional},
                         kind.join ? kind.join(host, views) : views.constFirst());
    for (std::size_t i = 0; i < parts.size(); ++i) {
        panels_.addPart(parts[i].id, panel, [panel, i] {
            if (auto* tabs = qobject_cast<RulesTabs*>(panel->content()))
                tabs->open(static_cast<RulesTabs::Page>(i));
        });
    }
}

void WindowPanels::makeKeys() {
    const QString group = tr("Panels");
    for (const PanelKind& kind : panelTable()) {
        if (kind.key == 0)
            continue;
        const auto key = static_cast<Qt::Key>(Qt::Key_0 + kind.key);
        commands_.command(group, panelText(kind.title), {Qt::CTRL | key}, [this, &kind] { toggle(kind, false); });
        commands_.command({}, panelText(kind.title), {Qt::CTRL | Qt::SHIFT | key},
                          [this, &kind] { toggle(kind, true); });
    }
    commands_.listKey(group, tr("Ctrl+Shift+number"), tr("Move that panel to the main area, or back"));
    commands_.command(group, tr("Next panel"), {Qt::Key_F6}, [this] { panels_.focusNext(); });
}

/// Shows a part of a panel, or closes the panel if that is in sight already.
void WindowPanels::toggle(const PanelKind& kind, bool isBig) {
    if (window_.projector())
        return window_.projector()->toggle(kind.id, isBig);
    Panel* panel = panels_.panel(kind.id);
    const bool needsRing = kind.id == panelId::kLogs && view_.options().hasRows();
    if (needsRing)
        view_.setLayout(scene::Layout::ring);
    if (kind.id == panelId::kInspector && !view_.selected())
        window_.stages().showMessage(tr("Click a server, a message, a link or a log entry to see all its fields."));
    if (needsRing)
        return isBig ? panels_.toggleBig(panel) : panels_.bringUp(panel);
    QWidget* part = views_[kind.id];
    const bool isOtherPart = panel->isVisible() && !part->isVisible();
    panels_.showPart(kind.id);
    if (isBig && (!isOtherPart || panels_.big() != panel))
        panels_.toggleBig(panel);
    else if (!isOtherPart)
        panels_.toggle(panel);
    if (!isBig && panel->isVisible())
        part->setFocus(Qt::ShortcutFocusReason);
}

void WindowPanels::followWork() {
    offer(panelId::kLecture, work_.lecture.count() > 0);
    panels_.setOpen(panels_.panel(panelId::kLesson), lessons_.guide() != nullptr && !lessons_.isIntroduction());
    arrangeLesson();
    offerGuestPanels();
}

/// The panel is open only during a lesson.
void WindowPanels::connectLesson() {
    connect(&lessons_, &LessonPlayer::opened, this, [this](bool isOpen) {
        if (isOpen)
            panels_.showStage();
        panels_.setOpen(panels_.panel(panelId::kLesson), isOpen && !lessons_.isIntroduction());
    });
    connect(&lessons_, &LessonPlayer::textWanted, this, [this] {
        if (window_.comparison())
            window_.stages().compareWith({});
        if (window_.welcome().isVisible()) {
            window_.welcome().hide();
            window_.stage().setFocus();
        }
        panels_.showStage();
        panels_.bringUp(panelId::kLesson);
    });
    connect(&lessons_, &LessonPlayer::left, this, [this](const QString& waits) {
        // If the panel is visible, it already shows this.
        if (!panels_.panel(panelId::kLesson)->isVisible())
            window_.stages().showMessage(waits);
    });
    connect(&lessons_, &LessonPlayer::followingWanted, this, [this] {
        if (work_.lecturePlayer.shown())
            return work_.lecturePlayer.next();
        window_.learning().openFollowing();
    });
    connect(&lessons_, &LessonPlayer::stepChanged, this, &WindowPanels::arrangeLesson);
    connect(&lessons_, &LessonPlayer::opened, this, &WindowPanels::arrangeLesson);
}

/// The lesson or the lecture keeps the column. The panel that a step names, or the logs that the ring does not show, go
/// below the stage.
void WindowPanels::arrangeLesson() {
    const raft::Guide* guide = lessons_.isIntroduction() ? nullptr : lessons_.guide();
    QString below = guide && raft::looksAtLogs(guide->lesson().parts[guide->stop().part]) ? panelId::kLogs : QString();
    for (const raft::Highlight& each : guide ? guide->step().highlights : std::vector<raft::Highlight>()) {
        QString name = QString::fromStdString(each.panel).toLower() + QStringLiteral("Panel");
        name.replace(QStringLiteral("askPanel"), QStringLiteral("questionsPanel"))
            .replace(QStringLiteral("space-time"), QStringLiteral("spaceTime"));
        if (panels_.panel(name))
            below = name;
    }
    Panel* lecture = work_.lecturePlayer.shown() ? panels_.panel(panelId::kLecture) : nullptr;
    panels_.setLesson(guide ? panels_.panel(panelId::kLesson) : lecture);
    panels_.setBelowStage(below);
    if (guide && below != panelId::kLogs && !below.isEmpty())
        panels_.showStage();
}

/// Opens a panel that only some runs have, or closes and disables it.
void WindowPanels::offer(const QString& id, bool isOffered) {
    Panel* panel = panels_.panel(id);
    if (panels_.isOpen(panel) == isOffered && panel->isEnabled() == isOffered)
        return;
    panel->setEnabled(isOffered);
    panels_.setOpen(panel, isOffered);
    if (isOffered)
        panels_.bringUp(panel);
}

void WindowPanels::offerGuestPanels() {
    offer(panelId::kLines, raft::isLogged(session_.timeline()));
    offer(panelId::kServer, session_.timeline().configuration().isLive);
    Panel* test = panels_.panel(panelId::kTest);
    const bool hasTest = work_.test.isRunning() || !work_.test.results().trials.empty();
    if (test->isEnabled() != hasTest)
        offer(panelId::kTest, hasTest);
}

void WindowPanels::connectTest() {
    Panel* panel = panels_.panel(panelId::kTest);
    panel->setEnabled(false);
    connect(&window_.live(), &LiveCommands::testBegun, this, [this, panel] {
        window_.stages().compareWith({});
        panel->setEnabled(true);
        panels_.setOpen(panel, true);
        if (panels_.big() != panel)
            panels_.toggleBig(panel);
        panel->content()->setFocus();
    });
    connect(&window_.live(), &LiveCommands::failureShown, this, [this, panel](std::optional<raft::BranchId> other) {
        if (panels_.big() == panel)
            panels_.toggleBig(panel);
        if (other)
            window_.stages().compareWith(other);
    });
    // The test panel doesn't fit in the column: it is in the main area, behind the server panel, or closed.
    connect(&panels_, &PanelArea::changed, this, [this, panel, wasBig = false]() mutable {
        const bool isBig = panels_.big() == panel;
        const bool hasLeft = std::exchange(wasBig, isBig) && !isBig;
        if (hasLeft && session_.timeline().configuration().isLive)
            panels_.bringUp(panelId::kServer);
        else if (hasLeft)
            panels_.setOpen(panel, false);
        else if (!isBig && panel->isVisible())
            panels_.toggleBig(panel);
    });
}

} // namespace raftarium
