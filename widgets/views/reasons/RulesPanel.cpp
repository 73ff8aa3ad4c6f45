// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/reasons/RulesPanel.h"

#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/shipped/Topics.h"
#include "widgets/text/Catalogue.h"

#include <QContextMenuEvent>
#include <QMenu>
#include <QTimer>

// Counting how often each rule fired in a long run takes a while, so it is done in chunks.

namespace raftarium {

/// How many events to count at a time: about ten milliseconds' worth.
static constexpr std::size_t kCountedAtOnce = 20'000;

RulePageView::RulePageView(const ViewState& view) : PageView(view) { setObjectName(QStringLiteral("rulePage")); }

void RulePageView::show(scene::RulePageFrame frame) {
    frame_ = std::move(frame);
    fit();
}

scene::Picture RulePageView::draw(const scene::Canvas& canvas) const { return scene::rulePage(frame_, canvas); }

void RulePageView::choose(const scene::Id& id) {
    if (id.subject == scene::Subject::rule)
        emit ruleWanted(static_cast<raft::Rule>(id.number - 1));
    else if (const auto& variable = frame_.state[static_cast<std::size_t>(id.number)].variable)
        emit originWanted(*variable);
}

/// A rule's menu leads to the next time that it fires, and to its lesson.
void RulePageView::contextMenuEvent(QContextMenuEvent* event) {
    const auto thing = picture().hitTest(event->x(), event->y());
    if (!thing || thing->subject != scene::Subject::rule)
        return;
    const auto rule = static_cast<raft::Rule>(thing->number - 1);
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Next use"), this, [this, rule] { emit ruleWanted(rule); });
    menu->addAction(lessonName(lessonAbout(rule)), this, [this, rule] { emit lessonWanted(lessonAbout(rule)); });
    const QString section = sectionWords(raft::ruleText(rule).section);
    menu->addAction(section, this, [this, section] { emit sectionWanted(section); });
    menu->popup(event->globalPos());
}

QString RulePageView::describe(const scene::Id& id) const {
    if (id.subject != scene::Subject::rule) {
        const scene::StateLine& line = frame_.state[static_cast<std::size_t>(id.number)];
        return QString::fromStdString(line.name + " " + line.value);
    }
    const raft::Rule rule = static_cast<raft::Rule>(id.number - 1);
    const int count = static_cast<int>(frame_.counts[static_cast<std::size_t>(rule)]);
    //: A rule of the paper, and how often it has acted
    return tr("%1 %n times so far.", nullptr, count).arg(translatedTemplate(raft::ruleText(rule).sentence));
}

QString RulePageView::tipFor(const std::optional<scene::Id>& id) const {
    if (!id || id->subject != scene::Subject::rule)
        return id ? tr("Click to go to the event that wrote it.") : QString();
    const raft::RuleText& rule = raft::ruleText(static_cast<raft::Rule>(id->number - 1));
    return tr("%1, %2. Click to go to its next use; its menu has the lesson.")
        .arg(translatedTemplate(rule.title), sectionWords(rule.section));
}

RulesPanel::RulesPanel(Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
                       QWidget* parent)
    : QScrollArea(parent)
    , session_(session)
    , book_(book)
    , view_(view)
    , counts_(session.timeline())
    , page_(new RulePageView(view))
    , updater_(new ThrottledUpdate(*this, [this] { refresh(); })) {
    setObjectName(QStringLiteral("rules"));
    setAccessibleName(tr("Figure 2"));
    setWindowTitle(tr("click a rule for its next use"));
    page_->showIn(*this, session, player);
    connect(&session, &Session::momentStays, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::selectionChanged, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::optionsChanged, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::themeChanged, updater_, &ThrottledUpdate::ask);
}

/// The selected server, else the one of the last event, else the leader.
raft::ServerId RulesPanel::shownServer() const {
    const raft::Cluster& cluster = session_.cluster();
    if (cluster.findHost(view_.selectedServer()))
        return view_.selectedServer();
    const raft::ServerId last =
        session_.events() == 0 ? 0 : session_.timeline().history().record(session_.events() - 1).server;
    if (cluster.findHost(last))
        return last;
    return cluster.leader() != 0 ? cluster.leader() : cluster.hosts().front().id();
}

std::size_t RulesPanel::search(const scene::TextFilter& filter) {
    filter_ = filter;
    refresh();
    return page_->picture().hits.size();
}

void RulesPanel::refresh() {
    const raft::Cluster& cluster = session_.cluster();
    const raft::ServerId server = shownServer();
    scene::RulePageFrame frame;
    frame.server = cluster.nameOf(server);
    frame.options = cluster.options();
    frame.filter = filter_;
    frame.textScale = view_.options().textScale;
    std::vector<raft::Change> changes;
    if (session_.events() > 0) {
        const scene::ExplainedEvent& last = book_.at(session_.events() - 1);
        changes = last.event.changes;
        frame.lit = last.explanation.rules;
    }
    frame.state = scene::stateLines(cluster, server, changes);
    const bool isCounted = counts_.countTo(session_.events(), kCountedAtOnce);
    frame.counts = counts_.counts();
    const std::uint64_t lit = frame.lit.empty() ? 0 : static_cast<std::uint64_t>(frame.lit.front()) + 1;
    page_->show(std::move(frame));
    // A projector has room for only a few rules. The page has its size once it is laid out.
    if (view_.options().presentation && lit != 0)
        QTimer::singleShot(0, this, [this, lit] {
            for (const scene::HitShape& hit : page_->picture().hits) {
                if (hit.id == scene::Id{scene::Subject::rule, 0, 0, lit})
                    ensureVisible(0, static_cast<int>(scene::bounds(hit).center().y), 0, height() / 3);
            }
        });
    if (!isCounted)
        QMetaObject::invokeMethod(updater_, &ThrottledUpdate::ask, Qt::QueuedConnection);
}

} // namespace raftarium
