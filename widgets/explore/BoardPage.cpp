// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/BoardPage.h"

#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/explore/BoardView.h"
#include "widgets/explore/StepPictures.h"
#include "widgets/jobs/BackgroundTask.h"
#include "widgets/scene/logs/ShownLogs.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QPushButton>
#include <QStyle>

#include <QSpinBox>
#include <cmath>

// The verdict stands under the board; its reasons and the storyboard stand beside it, or below in a narrow window.

namespace raftarium {

using LogsVerdict = raft::explore::OccurrenceReply::Verdict;

/// The search bounds its own work; this is never reached.
static constexpr double kMostLogsSeconds = 3600;
/// The width of the reasons beside the board, in lines of text.
static constexpr int kLogsAnswerWidth = 22;

BoardPage::BoardPage(const Session& session, const Player& player, const ViewState& view, QWidget* window)
    : CoveringPage("boardPage", window)
    , session_(session)
    , background_(new BackgroundTask(this))
    , area_(new QScrollArea)
    , board_(named("board", new BoardView(session, player, view)))
    , firstIndex_(named("logsFirstIndex", new QSpinBox))
    , pictures_(named("logsPictures", new StepPictures)) {
    setAccessibleName(tr("Start from logs"));
    QVBoxLayout* column = makeColumn(this, {14, 10, 14, 10}, 8);
    column->addLayout(makeTools());
    column->addWidget(styled("quiet", makeParagraph("logsHint", board_->accessibleDescription())));
    QVBoxLayout* left = makeColumn(nullptr, {}, 8);
    left->addWidget(board_, 1);
    left->addLayout(makeFoot());
    area_->setFocusPolicy(Qt::NoFocus);
    putInto(*area_, makeAnswerSide());
    sides_ = makeRow(nullptr, {}, 12);
    sides_->addLayout(left, 3);
    sides_->addWidget(area_, 1);
    column->addLayout(sides_, 1);
    setFocusProxy(board_);

    delay_.setSingleShot(true);
    delay_.setInterval(200);
    connect(&delay_, &QTimer::timeout, this, &BoardPage::search);
    connect(board_, &BoardView::edited, this, &BoardPage::followTable);
    connect(board_, &BoardView::refused, this, [this](const raft::Error& error) {
        showProblem(tr("The text cannot be pasted. %1").arg(errorText(error)));
    });
    followTable();
}

void BoardPage::open() {
    setCorrecting(false);
    cover();
    setFocus();
}

void BoardPage::setCorrecting(bool isCorrecting) {
    isCorrecting_ = isCorrecting;
    addExample_->setText(isCorrecting ? tr("Change the example") : tr("Add to lecture"));
    // These two would leave the example as it is.
    showMe_->setVisible(!isCorrecting);
    startWith_->setVisible(!isCorrecting);
}

/// The opposite of `startScenario`.
static scene::Board boardOfStart(const raft::ClusterConfiguration& start) {
    const raft::Cluster cluster(start);
    scene::Board board;
    raft::explore::TableNotes& notes = board.table.notes;
    notes = {scene::fillersIn(cluster) + 1, start.leader, start.committed};
    raft::Term latest = 0;
    for (const raft::Host& host : cluster.hosts()) {
        const raft::PersistentState& state = host.server.state().persistent;
        std::vector<raft::Term>& row = board.table.logs.emplace_back();
        for (raft::Index index = notes.firstIndex; index <= state.log.lastIndex(); ++index)
            row.push_back(state.log.has(index) ? state.log.termAt(index) : 0);
        notes.currentTerms.push_back(state.currentTerm);
        latest = std::max(latest, state.log.lastTerm());
        if (host.stopped)
            board.stopped.insert(host.id());
    }
    // Terms that only follow from the logs must follow their correction, too.
    if (std::ranges::count(notes.currentTerms, latest) == std::ssize(notes.currentTerms))
        notes.currentTerms.clear();
    board.cursor = scene::entryId(1, notes.firstIndex);
    return board;
}

void BoardPage::correct(const raft::ClusterConfiguration& start) {
    scene::Board board = boardOfStart(start);
    const auto valid = raft::explore::validate(board.table);
    // The board still has other logs then, which must not replace those of the example.
    setCorrecting(valid.has_value());
    if (valid)
        return board_->setBoard(std::move(board));
    showProblem(tr("These logs do not fit on the board. %1").arg(errorText(valid.error())));
}

void BoardPage::leave() {
    hide();
    emit closed();
}

bool BoardPage::isSearching() const { return delay_.isActive() || background_->isRunning(); }

void BoardPage::takeTableFrom(const BoardPage& other) { board_->setBoard(other.board_->board()); }

QPushButton* BoardPage::addButton(QLayout& layout, const char* name, const QString& text,
                                  const std::function<void()>& act) {
    auto* button = named(name, new QPushButton(text));
    layout.addWidget(button);
    connect(button, &QPushButton::clicked, this, act);
    return button;
}

QLayout* BoardPage::makeTools() {
    auto* tools = new FlowLayout(6);
    tools->addWidget(named("boardTitle", new QLabel(accessibleName())));
    const auto add = [this, tools](const char* name, const QString& text, const std::function<void()>& act) {
        QPushButton* button = addButton(*tools, name, text, act);
        // Typing goes on after a click.
        button->setFocusPolicy(Qt::TabFocus);
        return button;
    };
    const auto servers = [this] { return board_->board().table.logs.size(); };
    add("logsFigure7", tr("Figure 7"), [this] { board_->setBoard({{raft::explore::figure7()}}); });
    add("logsNow", tr("The logs now"), [this] { takePresentLogs(); });
    add("logsClear", tr("Clear"), [this, servers] { board_->setBoard({{raft::LogTable(servers())}}); });
    addServer_ = add("logsAddServer", tr("Add server"), [this, servers] { board_->setServers(servers() + 1); });
    removeServer_ =
        add("logsRemoveServer", tr("Remove server"), [this, servers] { board_->setServers(servers() - 1); });
    firstIndex_->setAccessibleName(tr("First index"));
    firstIndex_->setPrefix(tr("First index") + u' ');
    firstIndex_->setRange(1, static_cast<int>(raft::explore::kHighestFirstIndex));
    connect(firstIndex_, &QSpinBox::valueChanged, this, [this](int index) { board_->setFirstIndex(index); });
    tools->addWidget(firstIndex_);
    lastTerm_ = named("logsLastTerm", new QSpinBox);
    lastTerm_->setAccessibleName(tr("No term after"));
    lastTerm_->setPrefix(tr("No term after") + u' ');
    lastTerm_->setSpecialValueText(tr("Any later terms"));
    lastTerm_->setRange(0, static_cast<int>(raft::explore::kHighestTableTerm));
    connect(lastTerm_, &QSpinBox::valueChanged, this, [this](int term) { board_->setLastTerm(term); });
    tools->addWidget(lastTerm_);
    tools->setLastAtEnd(true);
    add("logsClose", tr("Close"), [this] { leave(); });
    return tools;
}

QLayout* BoardPage::makeFoot() {
    QHBoxLayout* row = makeRow(nullptr, {}, 8);
    verdict_ = makeParagraph("boardVerdict");
    problem_ = styled("trouble", makeParagraph("logsProblem"));
    for (QLabel* label : {verdict_, problem_}) {
        // Room for two lines, so that the rows stay where they are.
        label->setMinimumHeight(3 * fontMetrics().height());
        row->addWidget(label, 1);
    }
    addExample_ = addButton(*row, "logsToLecture", {}, [this] { addToLecture(); });
    addExample_->setFocusPolicy(Qt::TabFocus);
    showMe_ = addButton(*row, "logsShowMe", tr("Show me"), [this] { showRun(); });
    showMe_->setToolTip(tr("Plays a run that leads to these logs"));
    startWith_ = styled("primary", addButton(*row, "logsStart", tr("Play"), [this] { startWithLogs(); }));
    startWith_->setToolTip(tr("Starts a cluster with these logs (Ctrl+Enter)"));
    return row;
}

BoardPage::Card BoardPage::makeCard(const QString& name) {
    Card card{styled("explained", new QFrame)};
    card.frame->setAccessibleName(name);
    card.column = makeColumn(card.frame, {14, 10, 14, 12}, 6);
    card.brief = styled("heading", makeParagraph("logsBrief"));
    card.detail = styled("quiet", makeParagraph("logsDetail"));
    card.rule = makeParagraph("logsRule");
    addWidgets(*card.column, {card.brief, card.detail, card.rule});
    return card;
}

QWidget* BoardPage::makeAnswerSide() {
    auto* side = new QWidget;
    QVBoxLayout* column = makeColumn(side, {}, 8);
    present_ = makeCard(tr("Answer"));
    // This name has the look of an open question in the style sheet.
    named("question", present_.frame)->setProperty("explained", false);
    earlier_ = makeCard(tr("Previous answer"));
    named("logsEarlier", earlier_.frame);
    addWidgets(*column, {present_.frame, earlier_.frame});
    column->addWidget(pictures_, 1);
    column->addStretch();
    earlierTitle_ = styled("quiet", makeParagraph("logsAskedBefore"));
    earlier_.column->insertWidget(0, earlierTitle_);
    return side;
}

void BoardPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const int side = kLogsAnswerWidth * fontMetrics().height();
    const bool isBeside = width() >= 2.4 * side || width() > 1.4 * height();
    sides_->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    area_->setMinimumWidth(isBeside ? std::min(side, width() / 3) : 0);
}

void BoardPage::keyPressEvent(QKeyEvent* event) {
    auto* button = qobject_cast<QPushButton*>(focusWidget());
    if (event->key() == Qt::Key_Escape) {
        leave();
    } else if (isEnterPress(*event) && event->modifiers().testFlag(Qt::ControlModifier)) {
        isPlayWanted_ = isSearching();
        startWithLogs();
    } else if (isEnterPress(*event)) {
        if (button)
            button->click();
        else
            board_->setFocus();
    }
}

/// An answer never stays beside logs that it is not about.
void BoardPage::followTable() {
    const raft::explore::Table& table = board_->board().table;
    addServer_->setEnabled(table.logs.size() < raft::kMostTableServers);
    removeServer_->setEnabled(table.logs.size() > 1);
    firstIndex_->setValue(static_cast<int>(table.notes.firstIndex));
    lastTerm_->setValue(static_cast<int>(table.notes.premises.lastTerm));
    showProblem({});
    isPlayWanted_ = isExampleWanted_ = false;
    setCorrecting(isCorrecting_);
    if (answer_ && answer_->logs == table.logs && answer_->notes == table.notes)
        return board_->mark(answer_->reply.cells);
    delay_.start();
    background_->cancel();
    if (answer_ && answer_->reply.verdict != LogsVerdict::searching &&
        answer_->logs != raft::LogTable(answer_->logs.size()))
        earlierAnswer_ = answer_;
    answer_.reset();
    showAnswers();
}

void BoardPage::takePresentLogs() {
    const auto logs = raft::explore::tableOf(session_.cluster());
    if (!logs)
        return showProblem(tr("These logs do not fit on the board. %1").arg(errorText(logs.error())));
    board_->setBoard({{*logs}});
}

static std::vector<raft::TableCell> cellsWithoutValidTerm(const raft::LogTable& logs, raft::Index firstIndex) {
    std::vector<raft::TableCell> cells;
    for (std::size_t row = 0; row < logs.size(); ++row) {
        for (std::size_t column = 0; column < logs[row].size(); ++column) {
            if (const raft::Term term = logs[row][column];
                term == 0 || (term > raft::explore::kHighestTableTerm && term != raft::explore::kOpenCell))
                cells.push_back({static_cast<raft::ServerId>(row + 1), column + firstIndex});
        }
    }
    return cells;
}

void BoardPage::search() {
    const raft::LogTable logs = board_->board().table.logs;
    const raft::explore::TableNotes notes = board_->board().table.notes;
    if (const auto valid = raft::explore::validate(raft::explore::Table{logs, notes}); !valid) {
        board_->mark(cellsWithoutValidTerm(logs, notes.firstIndex));
        return showProblem(errorText(valid.error()));
    }

    const auto task = std::make_shared<raft::explore::Occurrence>(raft::explore::Table{logs, notes});
    answer_ = {logs, notes, task->reply()};
    showAnswers();
    background_->start(
        task, kMostLogsSeconds, [](const raft::explore::Occurrence& work) { return work.reply(); },
        [this, logs, notes](const raft::explore::OccurrenceReply& reply, const TaskState& state) {
            if (!state.isOver)
                return;
            answer_ = {logs, notes, reply};
            board_->mark(reply.cells);
            showAnswers();
            if (std::exchange(isExampleWanted_, false))
                addToLecture();
            if (std::exchange(isPlayWanted_, false) && isVisible())
                startWithLogs();
        });
}

void BoardPage::showProblem(const QString& problem) {
    problem_->setText(problem);
    problem_->setVisible(!problem.isEmpty());
    verdict_->setVisible(problem.isEmpty());
}

void BoardPage::showIn(const Card& card, const raft::explore::OccurrenceReply& reply) {
    const auto cited = [](const auto& text) {
        return translatedTemplate(text.title) + QStringLiteral(" · ") + sectionWords(text.section);
    };
    card.brief->setText(sayText(reply.brief));
    card.detail->setText(reply.detail.empty() ? QString() : sayText(reply.detail));
    card.rule->setText(reply.property ? cited(raft::propertyText(*reply.property))
                       : reply.rule   ? cited(raft::ruleText(*reply.rule))
                                      : QString());
    for (QLabel* label : {card.detail, card.rule})
        label->setVisible(!label->text().isEmpty());
    card.frame->setAccessibleDescription(card.brief->text());
}

void BoardPage::showAnswers() {
    const LogsVerdict verdict = answer_ ? answer_->reply.verdict : LogsVerdict::searching;
    raft::explore::OccurrenceReply invitation;
    invitation.detail = QT_TRANSLATE_NOOP("text", "The answer is a run that leads to these logs, or the rule that "
                                                  "forbids them. It is about Raft as in Figure 2, with fixed members.");
    showIn(present_, answer_ ? answer_->reply : invitation);
    QStringList led;
    for (const auto& [term, leader] : board_->board().table.notes.premises.leaders)
        led += BoardView::tr("S%1 led term %2").arg(leader).arg(term);
    const QString asked = tr("Could these logs occur?");
    verdict_->setText(
        sentences({led.empty() ? asked : sentences({withFullStop(clauses(led)), asked}), present_.brief->text()}));
    present_.brief->hide();
    showMe_->setEnabled(verdict == LogsVerdict::yes);
    startWith_->setEnabled(answer_ && answer_->reply.start);
    addExample_->setEnabled(startWith_->isEnabled());
    earlier_.frame->setVisible(answer_ && earlierAnswer_ && verdict != LogsVerdict::searching &&
                               earlierAnswer_->reply.verdict != verdict && earlierAnswer_->logs != answer_->logs);
    if (earlierAnswer_) {
        showIn(earlier_, earlierAnswer_->reply);
        earlierTitle_->setText(earlierWords(*earlierAnswer_));
        earlier_.frame->setToolTip(QString::fromStdString(raft::explore::textOf(earlierAnswer_->logs)).trimmed());
    }
    const bool hasScenes = answer_ && !answer_->reply.scenes.empty();
    pictures_->setVisible(hasScenes);
    if (!hasScenes)
        return pictures_->clear();
    const raft::explore::OccurrenceReply& reply = answer_->reply;
    pictures_->setRun(raft::Cluster(reply.cluster), *reply.witness, reply.scenes, StepPictures::Look::logs);
    pictures_->setMinimumHeight(static_cast<int>(std::ceil(pictures_->pictureOf(0).size.height)) +
                                fontMetrics().height());
}

/// Names the row in which the earlier logs were different, if there is just one.
QString BoardPage::earlierWords(const Answer& earlier) const {
    const raft::LogTable logs = board_->board().table.logs;
    std::vector<std::size_t> different;
    for (std::size_t row = 0; row < std::min(logs.size(), earlier.logs.size()); ++row) {
        if (logs[row] != earlier.logs[row])
            different.push_back(row);
    }
    if (different.size() != 1 || !raft::explore::openCellsOf({earlier.logs}).empty() ||
        logs.size() != earlier.logs.size())
        return tr("Asked before, with different logs");
    const std::vector<raft::Term>& log = earlier.logs[different.front()];
    const QString name = QStringLiteral("S%1").arg(different.front() + 1);
    return log.empty() ? tr("Asked before, with an empty log for %1").arg(name)
                       : tr("Asked before, with %1 for %2").arg(QString::fromStdString(raft::listOf(log, " ")), name);
}

static QString logsOnOneLine(const raft::explore::OccurrenceReply& reply, raft::Index firstIndex) {
    raft::LogTable logs;
    for (const raft::StartingServer& server : reply.start->servers) {
        logs.emplace_back();
        for (raft::Index index = firstIndex; index <= server.lastIndex(); ++index)
            logs.back().push_back(server.termAt(index));
    }
    return QString::fromStdString(raft::explore::textOf(logs)).trimmed().replace(u'\n', QStringLiteral("; "));
}

void BoardPage::showRun() {
    if (!answer_ || !answer_->reply.witness)
        return;
    auto recording = raft::explore::recordingOf(answer_->reply.cluster, *answer_->reply.witness, logWording());
    if (!recording)
        return showProblem(errorText(recording.error()));
    recording->title = tr("How these logs can occur").toStdString();
    recording->description = tr("This run ends with these logs: %1. Its timers are manual, and each message that it "
                                "does not need is lost.")
                                 .arg(logsOnOneLine(answer_->reply, answer_->notes.firstIndex))
                                 .toStdString();
    emit runWanted(*recording);
}

void BoardPage::startWithLogs() {
    if (isCorrecting_)
        addToLecture();
    else if (answer_ && answer_->reply.start)
        emit runWanted(startScenario());
}

void BoardPage::addToLecture() {
    isExampleWanted_ = !answer_ || !answer_->reply.start;
    if (isExampleWanted_)
        return;
    if (isCorrecting_) {
        emit correctionWanted(startScenario());
        return;
    }
    addExample_->setText(tr("✓ Added"));
    emit exampleWanted(startScenario());
}

raft::Scenario BoardPage::startScenario() const {
    raft::Scenario scenario;
    scenario.title = tr("Logs from a table").toStdString();
    scenario.description = tr("The servers start with these logs: %1.")
                               .arg(logsOnOneLine(answer_->reply, answer_->notes.firstIndex))
                               .toStdString();
    scenario.cluster = *answer_->reply.start;
    for (raft::StartingServer& server : scenario.cluster.servers) {
        server.stopped = board_->board().stopped.contains(server.id);
        if (server.id == scenario.cluster.leader && server.currentTerm.value_or(server.lastTerm()) == server.lastTerm())
            scenario.cluster.behaviour = raft::Behaviour::fourth;
    }
    scenario.minorVersion = raft::minorVersionFor(scenario.cluster);
    scenario.view = R"({"layout":"rows"})";
    return scenario;
}

} // namespace raftarium
