// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/MomentQuestions.h"

#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/explore/AnswerList.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/logs/EntryFates.h"
#include "widgets/scene/words/Answering.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/TimeWords.h"

#include <QMenu>
#include <QPushButton>
#include <QScrollBar>

#include <algorithm>
#include <map>
#include <set>

// Decides what is asked; an AnswerList answers it.

namespace raftarium {

using raft::explore::Topic;

/// Each question can take seconds, and is asked again at every moment.
static constexpr std::size_t kMostAskedQuestions = 4;
static constexpr std::size_t kMostRaisedQuestions = 5;
static constexpr std::size_t kMostEntryQuestions = 40;
/// The menu offers the latest entries of each log; the others have menus of their own in the logs.
static constexpr raft::Index kMostOfferedEntries = 6;
static constexpr raft::Term kMostOfferedTerms = 6;

MomentQuestions::MomentQuestions(Session& session, Player& player, ViewState& view, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , player_(player)
    , view_(view)
    , state_(styled("quiet", makeParagraph("askedMoment")))
    , other_(named("askElse", new QPushButton(tr("Ask something else"))))
    , area_(new QScrollArea)
    , list_(new AnswerList(
          session, player, *this, [this] { return questions(); }, AnswerList::Extent::full)) {
    setObjectName(QStringLiteral("momentQuestions"));
    setAccessibleName(tr("At this moment"));
    area_->setAccessibleName(tr("Answers"));
    // In a low panel, the answers give way. Otherwise the buttons above them would be cut off.
    area_->setMinimumHeight(fontMetrics().height());
    other_->setFocusPolicy(Qt::TabFocus);
    auto* entries = named("askEntries", new QPushButton(tr("Which entries are safe?")));
    entries->setFocusPolicy(Qt::TabFocus);
    connect(entries, &QPushButton::clicked, this, &MomentQuestions::askAboutEntries);
    auto* buttons = new FlowLayout(6);
    buttons->addWidget(entries);
    buttons->addWidget(other_);
    auto* progress = makeRow(nullptr, {}, 8);
    progress->addWidget(state_, 1);
    progress->addWidget(list_->stopButton());
    auto* head = makeColumn(nullptr, {15, 8, 15, 8}, 6);
    head->addLayout(buttons);
    head->addLayout(progress);
    auto* inside = new QWidget;
    auto* rows = makeColumn(inside, {15, 0, 15, 8}, 0);
    rows->addWidget(list_);
    rows->addStretch(1);
    putInto(*area_, inside);
    auto* column = makeColumn(this, {}, 0);
    column->addLayout(head);
    column->addWidget(area_, 1);
    connect(other_, &QPushButton::clicked, this, &MomentQuestions::offerQuestions);
    connect(list_, &AnswerList::played, this, &MomentQuestions::played);
    connect(&list_->inquirer(), &Inquirer::changed, this, &MomentQuestions::writeOnStage);
    connect(&list_->inquirer(), &Inquirer::changed, this, &MomentQuestions::showState);
    connect(&player, &Player::stateChanged, this, &MomentQuestions::showState);
    connect(&session, &Session::runReplaced, this, [this] { asked_.clear(); });
    connect(&view, &ViewState::optionsChanged, this, [this, entries] {
        if (entries->isHidden() == view_.options().hasRows())
            return;
        entries->setHidden(view_.options().hasRows());
        list_->inquirer().refresh();
    });
    entries->setHidden(view.options().hasRows());
    connect(&view, &ViewState::proofWanted, this, &MomentQuestions::prove);
    new EventHandler(*this, *this, QEvent::Hide, [this](QEvent& /*event*/) {
        view_.setAnswers({});
        return false;
    });
}

/// Nothing if the present moment lacks the server or the entry.
std::optional<MomentQuestions::Asked> MomentQuestions::resolve(const raft::explore::FutureQuestion& question) const {
    const raft::Host* host = session_.cluster().findHost(question.server);
    if (question.topic == Topic::election)
        return host || question.server == 0 ? std::optional(Asked{question}) : std::nullopt;
    if (!host || !host->server.state().persistent.log.has(question.index))
        return std::nullopt;
    return Asked{question, host->server.state().persistent.log.termAt(question.index)};
}

std::vector<raft::explore::FutureQuestion> MomentQuestions::questions() const {
    std::vector<raft::explore::FutureQuestion> all;
    const auto add = [&all](const raft::explore::FutureQuestion& question) {
        if (std::find(all.begin(), all.end(), question) == all.end())
            all.push_back(question);
    };
    for (const Asked& each : asked_) {
        if (const auto now = resolve(each.question); now && now->term == each.term)
            add(each.question);
    }
    const auto isAsked = [this, asked = all](const raft::explore::FutureQuestion& raised) {
        // The same entry may have been asked about in a different server's log.
        return raised.topic != Topic::election && std::any_of(asked.begin(), asked.end(), [&](const auto& each) {
                   return each.topic == raised.topic && each.index == raised.index &&
                          resolve(each)->term == resolve(raised).value_or(Asked()).term;
               });
    };
    for (const raft::explore::FutureQuestion& each :
         raft::explore::questionsNow(session_.cluster(), kMostRaisedQuestions)) {
        if (!isAsked(each))
            add(each);
    }
    // Rows mark every entry. With only some of the answers, their marks would tell half the truth.
    for (const auto& each : raft::explore::questionsAboutEntries(session_.cluster(),
                                                                 view_.options().hasRows() ? kMostEntryQuestions : 0)) {
        if (!isAsked(each))
            add(each);
    }
    return all;
}

void MomentQuestions::ask(const raft::explore::FutureQuestion& question) {
    player_.pause();
    const auto wanted = resolve(question);
    if (!wanted)
        return;
    view_.setLayout(scene::Layout::rows);
    std::erase_if(asked_, [&question](const Asked& each) { return each.question == question; });
    asked_.insert(asked_.begin(), *wanted);
    asked_.resize(std::min(asked_.size(), kMostAskedQuestions));
    list_->inquirer().refresh();
    list_->inquirer().searchNow();
    area_->verticalScrollBar()->setValue(0);
}

void MomentQuestions::askAboutEntries() {
    isAboutEntries_ = true;
    player_.pause();
    view_.setLayout(scene::Layout::rows);
    list_->inquirer().refresh();
    list_->inquirer().searchNow();
}

void MomentQuestions::writeOnStage() {
    scene::StageAnswers answers;
    for (const Inquirer::Answer& each : list_->inquirer().answers())
        scene::addAnswer(answers, each.question, each.reply, session_.cluster(), pictureWords());
    view_.setAnswers(isVisible() ? answers : scene::StageAnswers());
}

/// Plays the run behind a mark on the stage, or says the rule behind it.
void MomentQuestions::prove(const scene::Id& mark) {
    using scene::EntryFate;
    const raft::Cluster& cluster = session_.cluster();
    const EntryFate fate = scene::fateOf(view_.options().answers, cluster, mark.server, mark.number);
    const auto show = [this](const raft::explore::FutureQuestion& question, const raft::explore::Claim& claim) {
        if (!claim.witness)
            emit session_.statusMessage(sayText(claim.detail.empty() ? claim.brief : claim.detail));
        else if (list_->inquirer().play(question, claim))
            emit played();
    };
    for (const Inquirer::Answer& each : list_->inquirer().answers()) {
        for (const raft::explore::Claim& claim : each.reply.servers) {
            if (mark.number == 0 && each.question.term == 0 && claim.server == mark.server)
                return show({Topic::election, claim.server}, claim);
        }
        // Of an open entry, the surprise is that it can be lost.
        const scene::EntryAnswer entry = scene::entryAnswerOf(each.question, each.reply);
        if (entry.fate == (fate == EntryFate::open ? EntryFate::losable : fate) &&
            scene::holdsFor(entry, cluster, mark.server, mark.number))
            return show(each.question, each.reply.answer);
    }
}

void MomentQuestions::showOnlyAnswer() {
    area_->hide();
    // The buttons show themselves when they are needed, so they move to where they cannot be seen.
    for (auto* button : findChildren<QPushButton*>(Qt::FindDirectChildrenOnly))
        button->setParent(area_);
    state_->setProperty("quiet", false);
}

/// What the marks on the entries say, for a class that cannot point at them.
QString MomentQuestions::fatesInWords() const {
    using scene::EntryFate;
    const raft::Cluster& cluster = session_.cluster();
    std::map<EntryFate, std::set<std::pair<raft::Index, raft::Term>>> entries;
    for (const raft::Host& host : cluster.hosts()) {
        const raft::Log& log = host.server.state().persistent.log;
        for (raft::Index index = log.baseIndex() + 1; index <= log.lastIndex(); ++index)
            entries[scene::fateOf(view_.options().answers, cluster, host.id(), index)].emplace(index,
                                                                                               log.termAt(index));
    }
    const auto safe = entries.extract(EntryFate::safe);
    QStringList parts{safe ? tr("Entries are safe up to index %1.").arg(safe.mapped().rbegin()->first)
                           : tr("No entry is known to be safe.")};
    for (const auto& [fate, places] : entries) {
        QStringList names;
        for (const auto& [index, term] : places)
            names += tr("index %1 of term %2").arg(index).arg(term);
        const QString label = fate == EntryFate::doomed        ? tr("Can never be committed")
                              : fate == EntryFate::committable ? tr("Can be committed")
                              : fate == EntryFate::unknown     ? tr("Not decided")
                                                               : tr("Can still be lost");
        parts += withFullStop(labelled(label, enumeration(names)));
    }
    return sentences(parts);
}

void MomentQuestions::showState() {
    const QString time = timeWords(session_.cluster().now());
    QString state = player_.isPlaying()               ? tr("Pause to see what can happen from there.")
                    : list_->inquirer().isSearching() ? tr("Searching what can happen after %1…").arg(time)
                                                      : tr("What can happen after %1").arg(time);
    const std::vector<Inquirer::Answer>& answers = list_->inquirer().answers();
    if (area_->isHidden() && isAboutEntries_ && !list_->inquirer().isSearching())
        state = fatesInWords();
    if (area_->isHidden() && !asked_.empty() && !answers.empty() && answers.front().isOver) {
        const raft::explore::Reply& reply = answers.front().reply;
        state = sayText(reply.question);
        // About all servers, the details repeat the brief answer.
        if (reply.servers.size() <= 1)
            state = sentences({state, withFullStop(sayText(reply.answer.brief))});
        state = sentences({state, sayText(reply.answer.detail)});
    }
    if (session_.cluster().hasGuests() && !session_.cluster().isLive())
        state += u'\n' + tr("Raftarium's own servers take over from those of the log, and may behave differently.");
    state_->setText(state);
}

void MomentQuestions::offer(QMenu& menu, const raft::explore::FutureQuestion& question) {
    // A command may have an ampersand, which would underline the next letter.
    menu.addAction(sayText(raft::explore::wordsOf(question, session_.cluster())), this,
                   [this, question] { ask(question); });
}

void MomentQuestions::offerQuestions() {
    player_.pause();
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const raft::Host& host : session_.cluster().hosts()) {
        QMenu* own = menu->addMenu(nameOf(session_.cluster(), host.id()));
        offer(*own, {Topic::election, host.id()});
        const raft::Term latest = raft::explore::highestTermIn(session_.cluster());
        QMenu* terms = own->addMenu(tr("In a given term"));
        for (raft::Term term = latest + 1; term > 0 && latest + 1 - term < kMostOfferedTerms; --term)
            offer(*terms, {Topic::election, host.id(), 0, term});
        const raft::Log& log = host.server.state().persistent.log;
        for (raft::Index index = log.lastIndex(); log.has(index) && log.lastIndex() - index < kMostOfferedEntries;
             --index) {
            own->addSeparator();
            offer(*own, {Topic::loss, host.id(), index});
            if (index > host.server.state().commitIndex)
                offer(*own, {Topic::commitment, host.id(), index});
        }
    }
    menu->popup(other_->mapToGlobal(other_->rect().bottomLeft()));
}

} // namespace raftarium
