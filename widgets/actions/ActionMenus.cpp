// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/actions/ActionMenus.h"

#include "raftcore/simulation/Parting.h"
#include "raftcore/simulation/actions/ActionPlace.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/MembershipActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/simulation/actions/SettingActions.h"
#include "widgets/controls/Entry.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/scene/words/Asking.h"
#include "widgets/scene/words/OrderWords.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/TimeWords.h"

#include <QLocale>
#include <QScopedValueRollback>

#include <algorithm>
#include <set>

// One function for each kind of object; each entry is an action of the core.

namespace raftarium {

/// The text, followed by the key that does the same; an empty key adds nothing.
static QString withKey(const QString& text, const char* key) {
    return *key == 0 ? text : text + QLatin1Char('\t') + QLatin1String(key);
}

ActionMenus::ActionMenus(Session& session, Player& player, QWidget* parent, QWidget* dialogs)
    : QObject(parent)
    , session_(session)
    , player_(player)
    , parent_(parent)
    , dialogs_(dialogs ? dialogs : parent)
    , prompts_(session, player, dialogs_) {}

QString ActionMenus::labelOf(const raft::Action& action) const {
    return QString::fromStdString(scene::orderWords(action, session_.cluster(), pictureWords()));
}

QAction* ActionMenus::add(QMenu& menu, const QString& text, const raft::Action& action, const QString& whyIdle) {
    const QString impossible = session_.whyNot(action);
    return addEntry(menu, text, impossible.isEmpty() ? whyIdle : impossible, [this, action] { session_.act(action); });
}

QAction* ActionMenus::addWithOption(QMenu& menu, const QString& text, const raft::Action& action,
                                    const raft::Action& switchingOn) {
    raft::Cluster tried = session_.cluster();
    if (tried.hasGuests() || tried.check(action) || !session_.whyNot(switchingOn).isEmpty() ||
        !tried.act(switchingOn) || !tried.check(action))
        return add(menu, text, action);
    return menu.addAction(text, this, [this, action, switchingOn] { session_.actAll({switchingOn, action}); });
}

void ActionMenus::addChoice(QMenu& menu, const QString& text, const raft::Action& action, bool isMade) {
    QAction* entry = add(menu, text, action);
    entry->setCheckable(true);
    entry->setChecked(isMade);
}

QMenu* ActionMenus::menuFor(const scene::Id& id) {
    auto* menu = new QMenu(parent_);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const raft::Host* host = session_.cluster().findHost(id.server);
    switch (id.subject) {
    case scene::Subject::entry:
    case scene::Subject::committed:
        fillEntry(*menu, id);
        break;
    case scene::Subject::link:
        fillLink(*menu, id.server, id.peer);
        break;
    case scene::Subject::client:
        fillClient(*menu, id.number);
        break;
    case scene::Subject::message:
        fillMessage(*menu, id.number);
        break;
    default:
        // The timer, the votes and anything else drawn at a server use that server's menu.
        if (host)
            fillServer(*menu, id.server);
        else
            fillCluster(*menu);
    }
    return menu;
}

void ActionMenus::popup(const scene::Id& id, const QPoint& globalPlace) {
    QMenu* menu = menuFor(id);
    player_.hold(menu);
    connect(menu, &QMenu::aboutToHide, this, [this, menu] { player_.release(menu); });
    menu->popup(globalPlace);
}

void ActionMenus::popupMore(const scene::Id& id, const QPoint& globalPlace) {
    const QScopedValueRollback<bool> besideCard(isBesideCard_, true);
    popup(id, globalPlace);
}

/// Adds questions about an object. Each answer refers to the current moment.
void ActionMenus::addQuestions(QMenu& menu, const scene::Id& id) {
    const std::vector<scene::AnsweredQuestion> questions =
        scene::questionsAbout(session_.cluster(), id, pictureWords());
    for (const scene::AnsweredQuestion& each : questions) {
        menu.addAction(QString::fromStdString(each.text), this,
                       [this, answer = QString::fromStdString(each.answer)] { emit asked(answer); });
    }
    addSearches(menu, id);
    if (!menu.isEmpty())
        menu.addSeparator();
}

void ActionMenus::addSearch(QMenu& menu, const QString& text, const raft::explore::FutureQuestion& question) {
    menu.addAction(text, this, [this, question] { emit searchWanted(question); });
}

/// Adds the questions about the future, which only a search can answer.
void ActionMenus::addSearches(QMenu& menu, const scene::Id& id) {
    using raft::explore::Topic;
    const bool isEntry = id.subject == scene::Subject::entry || id.subject == scene::Subject::committed;
    if (id.subject == scene::Subject::server)
        addSearch(menu, tr("Could %1 win?").arg(nameOf(session_.cluster(), id.server)), {Topic::election, id.server});
    if (id.subject == scene::Subject::server || id == scene::Id())
        addSearch(menu, tr("Who could win the next election?"), {});
    if (const raft::Host* host = isEntry ? scene::holderOfEntry(session_.cluster(), id) : nullptr) {
        addSearch(menu, tr("Can this entry still be lost?"), {Topic::loss, host->id(), id.number});
        if (id.number > host->server.state().commitIndex) {
            addSearch(menu, tr("Will this entry be committed?"), {Topic::commitment, host->id(), id.number});
            menu.addAction(tr("How likely is it to survive?"), this,
                           [this, server = host->id(), index = id.number] { emit likelihoodWanted(server, index); });
        }
    }
    if (isEntry || id == scene::Id()) {
        menu.addAction(tr("Which entries are safe?"), this, &ActionMenus::entriesSearchWanted);
        menu.addAction(tr("Could these logs occur?"), this, &ActionMenus::logsSearchWanted);
    }
    if (id == scene::Id())
        menu.addAction(tr("How likely is each future?"), this, [this] { emit likelihoodWanted(0, 0); });
}

void ActionMenus::addDetails(QMenu& menu, const scene::Id& id) {
    if (!isBesideCard_)
        menu.addAction(tr("Show all fields"), this, [this, id] { emit detailsWanted(id); });
}

/// Adds questions about an entry and the event that wrote or committed it, then the actions on its server or on the
/// cluster.
void ActionMenus::fillEntry(QMenu& menu, const scene::Id& id) {
    const bool isCommitted = id.subject == scene::Subject::committed;
    addQuestions(menu, id);
    if (id.number != 0) {
        const raft::Variable place{id.server, raft::Field::log, 0, id.number};
        menu.addAction(isCommitted ? tr("Go to where it was committed") : tr("Go to the event that wrote it"), this,
                       [this, place] {
                           player_.pause();
                           session_.seekOrigin(place);
                       });
    }
    if (!isCommitted)
        addDetails(menu, id);
    menu.addSeparator();
    if (session_.cluster().findHost(id.server))
        fillServer(*menu.addMenu(nameOf(session_.cluster(), id.server)), id.server);
    else
        fillCluster(*menu.addMenu(tr("Cluster")));
}

void ActionMenus::fillServer(QMenu& menu, raft::ServerId server) {
    const QString who = nameOf(session_.cluster(), server);
    const raft::Host& host = *session_.cluster().findHost(server);
    const raft::Action stop = scene::stopOrRestart(host);
    if (!isBesideCard_)
        add(menu, withKey(labelOf(stop), "S"), stop);
    const raft::Action pause = scene::pauseOrResume(host);
    add(menu, labelOf(pause), pause);
    const bool leads = host.server.state().role == raft::Role::leader;
    add(menu, withKey(tr("Trigger election timeout"), "T"), raft::action::Timeout{server},
        leads ? tr("%1 leads: it has no election timer").arg(who) : QString());
    const raft::action::Partition alone{{{server}}};
    if (!isBesideCard_) {
        add(menu, labelOf(alone), raft::refinedPartition(session_.cluster(), alone));
        addEntry(menu, tr("Submit a command to %1…").arg(who), session_.whyNot(raft::action::Submit{{}, server}),
                 [this, server] { emit submitWanted(server); });
    }
    addReads(*menu.addMenu(tr("Read from %1").arg(who)), host);
    menu.addSeparator();
    fillLeadership(*menu.addMenu(tr("Leadership")), host);
    fillMembership(*menu.addMenu(tr("Membership")), host);
    fillFaults(*menu.addMenu(tr("Faults")), host);
    fillSettings(*menu.addMenu(tr("Snapshot, name and options")), server);
    menu.addSeparator();
    addQuestions(menu, scene::serverId(server));
    addDetails(menu, scene::serverId(server));
}

void ActionMenus::fillLeadership(QMenu& menu, const raft::Host& host) {
    const raft::ServerId server = host.id();
    const QString who = nameOf(session_.cluster(), server);
    const bool leads = host.server.state().role == raft::Role::leader;
    add(menu, tr("Heartbeat now"), raft::action::Heartbeat{server},
        leads ? QString() : tr("%1 does not lead; only a leader sends heartbeats").arg(who));
    raft::action::SetOptions transfers{};
    transfers.leadershipTransfer = true;
    addWithOption(menu, tr("Transfer leadership to %1").arg(who), raft::action::Transfer{server}, transfers);
    fillPriority(*menu.addMenu(tr("Priority in elections")), server);
}

void ActionMenus::fillFaults(QMenu& menu, const raft::Host& host) {
    const raft::ServerId server = host.id();
    const QString who = nameOf(session_.cluster(), server);
    if (!host.stopped) {
        addEntry(menu, tr("Stop %1 and lose its messages in flight").arg(who),
                 session_.whyNot(raft::action::Stop{server}),
                 [this, server] { session_.actAll(scene::stopLosingMessages(session_.cluster(), server)); });
        fillLosses(*menu.addMenu(tr("Stop %1 and lose written data").arg(who)), server);
    }
    fillDisk(*menu.addMenu(tr("Disk")), server);
    fillClock(*menu.addMenu(tr("Clock")), server);
    addBlocks(*menu.addMenu(tr("Block messages from %1").arg(who)), server, 0);
    addBlocks(*menu.addMenu(tr("Block messages to %1").arg(who)), 0, server);
}

void ActionMenus::fillSettings(QMenu& menu, raft::ServerId server) {
    raft::action::SetOptions onRequest{};
    onRequest.snapshots = {.on = true, .everyEntries = 0};
    addWithOption(menu, tr("Take a snapshot"), raft::action::TakeSnapshot{server}, onRequest);
    const auto& starting = session_.timeline().configuration().servers;
    const bool hasName =
        std::any_of(starting.begin(), starting.end(), [server](const auto& each) { return each.id == server; });
    addEntry(menu, tr("Name…"), hasName ? QString() : tr("Servers added later cannot be named."),
             [this, server] { prompts_.askName(server); });
    menu.addAction(tr("Options for %1 only…").arg(nameOf(session_.cluster(), server)), this,
                   [this, server] { prompts_.showOptions(server); });
}

/// Adds reads of each key in the server's store, in every available mode, and of any other key.
void ActionMenus::addReads(QMenu& menu, const raft::Host& host) {
    constexpr std::size_t kMostKeys = 12;
    std::vector<std::string> keys = scene::firstKeys(host, kMostKeys);
    // After a restart, the store is empty until the server has applied its log again.
    const raft::Log& log = host.server.state().persistent.log;
    for (raft::Index index = log.lastIndex(); keys.empty() && log.has(index); --index) {
        if (const raft::Command* command = log.at(index).command(); command && !command->key.empty())
            keys.push_back(command->key);
    }
    if (keys.empty())
        keys.emplace_back("x");
    using raft::ReadMode;
    const std::tuple<ReadMode, QString, QString> ways[] = {
        {ReadMode::log, tr("%1, through the log"), tr("Other key, through the log…")},
        {ReadMode::readIndex, tr("%1, by ReadIndex"), tr("Other key, by ReadIndex…")},
        {ReadMode::lease, tr("%1, by lease"), tr("Other key, by lease…")},
        {ReadMode::local, tr("%1, from local state only"), tr("Other key, from local state only…")}};
    for (const auto& [mode, words, other] : ways) {
        menu.addSeparator();
        for (const std::string& key : keys)
            add(menu, words.arg(QString::fromStdString(key)), raft::action::Read{key, host.id(), mode});
        const raft::action::Read any{keys.front(), host.id(), mode};
        addEntry(menu, other, session_.whyNot(any), [this, any] { prompts_.askRead(any.server, any.mode); });
    }
}

/// Crashes that lose data which the disk had only claimed to have written.
void ActionMenus::fillLosses(QMenu& menu, raft::ServerId server) {
    for (const std::uint32_t entries : {1U, 2U, 5U})
        add(menu, tr("its last %n entries", nullptr, static_cast<int>(entries)),
            raft::action::Stop{server, entries, false});
    add(menu, tr("its vote, but not its term"), raft::action::Stop{server, 0, true});
}

void ActionMenus::fillDisk(QMenu& menu, raft::ServerId server) {
    using raft::DiskState;
    add(menu, tr("Healthy"), raft::action::Disk{server, DiskState::ok});
    add(menu, tr("Slow"), raft::action::Disk{server, DiskState::slow});
    addEntry(menu, tr("Slower…"), {}, [this, server] { prompts_.askSlowness(server); });
    add(menu, tr("Full"), raft::action::Disk{server, DiskState::full});
    menu.addSeparator();
    add(menu, tr("Wipe"), raft::action::Disk{server, DiskState::lost});
}

/// Entries for no load, and for loads with the current mix of commands.
void ActionMenus::fillLoad(QMenu& menu) {
    const raft::Load& now = session_.cluster().load();
    const auto addLoad = [&](std::uint32_t rate, std::uint32_t clients) {
        raft::Load load = now;
        load.rate = rate;
        load.clients = clients;
        addChoice(menu, loadWords(load), raft::action::SetLoad{load}, load == now);
    };
    addLoad(0, 0);
    menu.addSeparator();
    for (const std::uint32_t rate : {1U, 10U, 100U})
        addLoad(rate, 0);
    menu.addSeparator();
    for (const std::uint32_t clients : {1U, 3U, 10U})
        addLoad(0, clients);
    menu.addSeparator();
    menu.addAction(tr("More load settings…"), this, &ActionMenus::timingWanted);
}

void ActionMenus::fillPriority(QMenu& menu, raft::ServerId server) {
    const raft::Host* host = session_.cluster().findHost(server);
    const std::uint32_t now = host ? host->server.priority() : 0;
    std::set<std::uint32_t> priorities{0, 1, 2, 3, 5, 10};
    priorities.insert(now);
    raft::action::SetOptions withPriorities{};
    withPriorities.electionPriority = true;
    for (const std::uint32_t priority : priorities) {
        QAction* entry = addWithOption(menu, QLocale().toString(priority), raft::action::SetPriority{server, priority},
                                       withPriorities);
        entry->setCheckable(true);
        entry->setChecked(priority == now);
    }
}

void ActionMenus::fillWeather(QMenu& menu) {
    const raft::Weather& now = session_.cluster().weather();
    for (std::size_t i = 0; i < raft::weatherNames().size(); ++i) {
        const raft::Weather weather = raft::weatherAt(i);
        addChoice(menu, weatherWords(i), raft::action::SetWeather{weather}, weather == now);
    }
    menu.addSeparator();
    menu.addAction(tr("Fault rates…"), this, &ActionMenus::timingWanted);
}

void ActionMenus::fillClock(QMenu& menu, raft::ServerId server) {
    using raft::action::Clock;
    constexpr std::uint32_t kTenth = raft::kTrueSpeed / 10;
    add(menu, tr("Normal speed"), Clock{server, raft::kTrueSpeed, 0});
    add(menu, tr("Half speed"), Clock{server, 5 * kTenth, 0});
    add(menu, tr("10 % slower"), Clock{server, 9 * kTenth, 0});
    add(menu, tr("10 % faster"), Clock{server, 11 * kTenth, 0});
    add(menu, tr("Double speed"), Clock{server, 20 * kTenth, 0});
    const QString whyNoOther = session_.whyNot(Clock{server, raft::kTrueSpeed, 0});
    addEntry(menu, tr("Other speed…"), whyNoOther, [this, server] { prompts_.askSpeed(server); });
    menu.addSeparator();
    for (const raft::Time jump : {20'000, 100'000, 1'000'000})
        add(menu, tr("Jump %1 ahead").arg(stretchWords(jump)), Clock{server, std::nullopt, jump});
    for (const raft::Time jump : {20'000, 100'000})
        add(menu, tr("Jump %1 back").arg(stretchWords(jump)), Clock{server, std::nullopt, -jump});
    addEntry(menu, tr("Other jump…"), whyNoOther, [this, server] { prompts_.askJump(server); });
}

void ActionMenus::fillLink(QMenu& menu, raft::ServerId low, raft::ServerId high) {
    const raft::Cluster& cluster = session_.cluster();
    const int cuts = int{cluster.network().isCut(low, high)} + int{cluster.network().isCut(high, low)};
    const QString link = nameOf(cluster, low) + QStringLiteral("–") + nameOf(cluster, high);
    if (cuts > 0 && !isBesideCard_)
        add(menu, withKey(tr("Heal %1 both ways").arg(link), "X"), raft::action::Heal{low, high, false});
    if (cuts == 1 || (cuts == 0 && !isBesideCard_))
        add(menu, withKey(tr("Cut %1 both ways").arg(link), cuts == 0 ? "X" : ""), raft::action::Cut{low, high, false});
    menu.addSeparator();
    const auto direction = [&](raft::ServerId from, raft::ServerId to) {
        return nameOf(cluster, from) + QStringLiteral(" → ") + nameOf(cluster, to);
    };
    fillDirection(*menu.addMenu(direction(low, high)), low, high);
    fillDirection(*menu.addMenu(direction(high, low)), high, low);
    menu.addSeparator();
    addDetails(menu, scene::linkId(low, high));
}

void ActionMenus::fillDirection(QMenu& menu, raft::ServerId from, raft::ServerId to) {
    add(menu, tr("Cut this direction"), raft::action::Cut{from, to, true});
    add(menu, tr("Heal this direction"), raft::action::Heal{from, to, true});
    const auto timing = [&](auto part, auto value) {
        raft::action::SetTiming set;
        set.from = from;
        set.to = to;
        set.*part = value;
        return set;
    };
    QMenu* latency = menu.addMenu(tr("Latency"));
    add(*latency, tr("default"), timing(&raft::action::SetTiming::latency, session_.cluster().timing().link.latency));
    for (const raft::Time slow : {50'000, 200'000, 1'000'000})
        add(*latency, stretchWords(slow), timing(&raft::action::SetTiming::latency, raft::TimeRange{slow, slow}));

    const auto addShares = [&](const QString& text, std::optional<std::uint32_t> raft::action::SetTiming::*part,
                               std::initializer_list<std::uint32_t> percents) {
        QMenu* shares = menu.addMenu(text);
        for (const std::uint32_t percent : percents) {
            add(*shares, percent == 0 ? tr("nothing") : tr("%1 %").arg(QLocale().toString(percent)),
                timing(part, percent * 10'000));
        }
    };
    addShares(tr("Lose at random"), &raft::action::SetTiming::loss, {0, 10, 30, 50, 90});
    addShares(tr("Duplicate at random"), &raft::action::SetTiming::duplication, {0, 10, 50});
    addBlocks(*menu.addMenu(tr("Block messages")), from, to);
    menu.addSeparator();
    menu.addAction(tr("Inject a message…"), this, [this, from, to] { prompts_.askMessage(from, to); });
}

/// One entry for each kind of message, checked if it is blocked. Choosing it blocks or unblocks that kind.
void ActionMenus::addBlocks(QMenu& menu, raft::ServerId from, raft::ServerId to) {
    const auto& blockades = session_.cluster().network().blockades();
    const auto addKind = [&](const QString& text, std::optional<raft::MessageKind> kind) {
        const raft::Blockade blockade{kind, from, to};
        const bool blocked = std::find(blockades.begin(), blockades.end(), blockade) != blockades.end();
        addChoice(menu, text, blocked ? raft::Action(raft::action::Unblock{blockade}) : raft::action::Block{blockade},
                  blocked);
    };
    addKind(tr("every message"), std::nullopt);
    for (std::size_t kind = 0; kind < raft::kMessageKinds; ++kind) {
        const auto each = static_cast<raft::MessageKind>(kind);
        addKind(messageKindWords(each), each);
    }
}

void ActionMenus::fillClient(QMenu& menu, std::uint64_t number) {
    addQuestions(menu, scene::clientId(number));
    const raft::ServerId client = raft::clientParty(number);
    const QString who = nameOf(session_.cluster(), client);
    const auto& blockades = session_.cluster().network().blockades();
    const std::pair<QString, raft::Blockade> ways[] = {
        {tr("the requests of %1").arg(who), {raft::MessageKind::clientRequest, client, 0}},
        {tr("the replies to %1").arg(who), {raft::MessageKind::clientReply, 0, client}}};
    for (const auto& [what, blockade] : ways) {
        if (std::find(blockades.begin(), blockades.end(), blockade) == blockades.end())
            add(menu, tr("Block %1").arg(what), raft::action::Block{blockade});
        else
            add(menu, tr("Unblock %1").arg(what), raft::action::Unblock{blockade});
    }
    menu.addSeparator();
    addDetails(menu, scene::clientId(number));
}

QString ActionMenus::titleOf(const raft::Message& message) const {
    QString what = messageKindWords(message.kind());
    if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
        const raft::Index first = append->prevLogIndex + 1;
        const raft::Index last = append->prevLogIndex + append->entries.size();
        what = last < first    ? tr("Heartbeat")
               : last == first ? tr("Entry %1").arg(first)
                               : tr("Entries %1 to %2").arg(first).arg(last);
    }
    return QStringLiteral("%1 · %2 → %3")
        .arg(what, nameOf(session_.cluster(), message.from), nameOf(session_.cluster(), message.to));
}

void ActionMenus::fillMessage(QMenu& menu, std::uint64_t number) {
    raft::action::MessageChoice choice;
    choice.id = number;
    if (const raft::InFlight* flight = session_.cluster().findMessage(number))
        menu.addAction(titleOf(*flight->message))->setEnabled(false);
    if (!isBesideCard_) {
        add(menu, tr("Deliver now"), raft::action::Deliver{choice});
        add(menu, tr("Drop"), raft::action::Drop{choice});
    }
    add(menu, tr("Duplicate"), raft::action::Duplicate{choice});
    QMenu* delay = menu.addMenu(tr("Delay by"));
    for (const raft::Time by : {5'000, 20'000, 50'000, 200'000, 1'000'000})
        add(*delay, stretchWords(by), raft::action::Delay{choice, by});
    menu.addSeparator();
    if (const raft::InFlight* flight = session_.cluster().findMessage(number)) {
        const raft::Message& message = *flight->message;
        const QString from = nameOf(session_.cluster(), message.from);
        const QString to = nameOf(session_.cluster(), message.to);
        add(menu, tr("Block every %1 from %2 to %3").arg(messageKindWords(message.kind()), from, to),
            raft::action::Block{{message.kind(), message.from, message.to}});
        if (!message.isClients()) {
            add(menu, tr("Cut %1 both ways").arg(from + QStringLiteral("–") + to),
                raft::action::Cut{message.from, message.to, false});
        }
    }
    menu.addSeparator();
    addDetails(menu, scene::messageId(number));
}

void ActionMenus::fillCluster(QMenu& menu) {
    const raft::ServerId leader = session_.cluster().leader();
    if (leader != 0)
        add(menu, tr("Stop the leader, %1").arg(nameOf(session_.cluster(), leader)), raft::action::Stop{leader});
    menu.addAction(withKey(tr("Submit a command to the leader…"), ":"), this, [this] { emit submitWanted(0); });
    menu.addAction(withKey(tr("Draw a partition"), "P"), this, &ActionMenus::partitionWanted);
    menu.addAction(tr("Partition from a list…"), this, &ActionMenus::partitionByNameWanted);
    add(menu, withKey(tr("Heal all links"), "H"), raft::action::HealAll{});
    menu.addSeparator();
    fillGrowth(*menu.addMenu(tr("Membership")));
    fillLoad(*menu.addMenu(tr("Load")));
    QMenu* faults = menu.addMenu(tr("Faults"));
    fillWeather(*faults->addMenu(tr("Random faults")));
    addBlocks(*faults->addMenu(tr("Block messages")), 0, 0);
    QMenu* timers = menu.addMenu(tr("Election timers"));
    for (const raft::Action& each : raft::plainActions()) {
        // Actions with their own key or menu are listed there instead.
        if (!each.is<raft::action::HealAll>() && !each.is<raft::action::LeaveJoint>())
            add(*timers, labelOf(each), each);
    }
    menu.addSeparator();
    addQuestions(menu, {});
    menu.addAction(tr("Timing and options…"), this, &ActionMenus::timingWanted);
}

} // namespace raftarium
