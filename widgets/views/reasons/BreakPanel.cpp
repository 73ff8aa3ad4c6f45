// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/reasons/BreakPanel.h"

#include "raftcore/simulation/actions/SettingActions.h"
#include "widgets/controls/Entry.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QComboBox>
#include <QPushButton>
#include <QScrollArea>
#include <QSignalBlocker>

#include <QTimer>
#include <algorithm>

// The list of rules, and a card beside it or, where it is narrow, below it.

namespace raftarium {

/// The minimum width for the card to be beside the list, and its width there.
static constexpr int kBeside = 720;
static constexpr int kCard = 320;

/// The rules with their mistakes. The number of a line is the mistake's position in the catalogue.
class BreakPanel::DefectList : public PageView {
public:
    DefectList(BreakPanel& panel, const ViewState& view) : PageView(view), panel_(panel) {}

    void show(const scene::DefectPageFrame& frame) {
        frame_ = frame;
        fit();
    }
    void choose(const scene::Id& id) override { panel_.choose(static_cast<std::size_t>(id.number)); }

private:
    static const raft::DefectText& defectText(const scene::Id& id) {
        return raft::defectTextAt(static_cast<std::size_t>(id.number));
    }
    [[nodiscard]] QString stepsOf(const scene::Id& id) const {
        return panel_.stepsAt(static_cast<std::size_t>(id.number));
    }
    scene::Picture draw(const scene::Canvas& canvas) const override { return scene::defectPage(frame_, canvas); }
    QString describe(const scene::Id& id) const override {
        const QString title = translatedTemplate(defectText(id).title);
        return stepsOf(id).isEmpty() ? title : clauses({title, stepsOf(id)});
    }
    QString tipFor(const std::optional<scene::Id>& id) const override {
        return id ? translatedTemplate(defectText(*id).how) : QString();
    }

    BreakPanel& panel_;
    scene::DefectPageFrame frame_;
};

BreakPanel::BreakPanel(Session& session, const Player& player, const ViewState& view, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , view_(view)
    , page_(named("mistakePage", new DefectList(*this, view)))
    , row_(new QBoxLayout(QBoxLayout::LeftToRight, this))
    , title_(styled("heading", makeParagraph("mistake")))
    , how_(makeParagraph("mistakeHow"))
    , cost_(makeParagraph("mistakeCost"))
    , known_(styled("heading", makeParagraph("mistakeSteps")))
    , who_(named("whoErrs", new QComboBox))
    , updater_(new ThrottledUpdate(*this, [this] { refresh(); })) {
    setObjectName(QStringLiteral("break"));
    setWindowTitle(tr("leave out a rule, and see what it is for"));
    row_->setContentsMargins(0, 0, 0, 0);
    row_->setSpacing(0);
    auto* list = new QScrollArea;
    page_->showIn(*list, session, player);
    row_->addWidget(list, 1);
    row_->addWidget(makeCard());
    connect(&session, &Session::momentStays, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::optionsChanged, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::themeChanged, updater_, &ThrottledUpdate::ask);
    choose(static_cast<std::size_t>(raft::Defect::clearVoteInTerm));
}

PageView& BreakPanel::page() const { return *page_; }

QWidget* BreakPanel::makeCard() {
    auto* card = named("mistakeCard", new QWidget);
    auto* column = makeColumn(card, {15, 12, 15, 12}, 8);
    who_->setAccessibleName(tr("Servers that leave the rule out"));
    addWidgets(*column, {title_, how_, cost_, known_});
    // In a column, the list needs the height.
    auto* row = new FlowLayout(8);
    column->addLayout(row);
    find_ = makeButton(*row, "findDisaster", tr("Find the shortest disaster"), &BreakPanel::findDisaster);
    find_->setProperty("primary", true);
    find_->setToolTip(
        tr("Searches for the shortest run in which this mistake breaks a promise, or stops all progress"));
    row->addWidget(who_);
    here_ = makeButton(*row, "errHere", tr("Leave it out from now on"), &BreakPanel::makeHere);
    makeButton(*row, "errAnew", tr("In a new cluster"), &BreakPanel::makeAnew);
    makeButton(*row, "showCost", tr("Show what it costs"), &BreakPanel::showCost);
    follow_ = makeButton(*row, "withTheRule", tr("Same run, with the rule"), &BreakPanel::followRules);
    follow_->setToolTip(tr("Branches off from before the rule was left out, and repeats the later actions"));
    column->addStretch(1);
    return card;
}

QPushButton* BreakPanel::makeButton(QLayout& row, const char* name, const QString& text, void (BreakPanel::*press)()) {
    auto* button = named(name, new QPushButton(text));
    button->setAutoDefault(false);
    connect(button, &QPushButton::clicked, this, press);
    row.addWidget(button);
    return button;
}

void BreakPanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool isBeside = width() >= kBeside;
    row_->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    auto* card = findChild<QWidget*>(QStringLiteral("mistakeCard"));
    card->setMaximumWidth(isBeside ? kCard : QWIDGETSIZE_MAX);
    card->setMinimumWidth(isBeside ? kCard : 0);
    // The list has its new height only after the layout has run.
    QTimer::singleShot(0, this, [this] { page_->reveal({scene::Subject::defect, 0, 0, chosen_}); });
    // The list also names the safety property, and the steps.
    cost_->setVisible(isBeside);
    known_->setVisible(isBeside && !known_->text().isEmpty());
}

void BreakPanel::choose(std::size_t position) {
    chosen_ = position;
    const raft::DefectText& about = raft::defectTextAt(chosen_);
    title_->setText(translatedTemplate(about.title));
    how_->setText(translatedTemplate(about.how));
    cost_->setText(about.breaks ? tr("It breaks %1: %2")
                                      .arg(translatedTemplate(raft::propertyText(*about.breaks).title),
                                           translatedTemplate(raft::propertyText(*about.breaks).sentence))
                                : tr("It breaks none of Raft's promises, but it has a price: see for yourself."));
    const QString steps = stepsAt(chosen_);
    known_->setText(steps.isEmpty() ? QString() : tr("Shortest run known: %1").arg(steps));
    known_->setVisible(width() >= kBeside && !steps.isEmpty());
    find_->setVisible(chosen_ < raft::kDefects);
    refresh();
}

void BreakPanel::setKnownSteps(KnownSteps knownSteps) {
    knownSteps_ = std::move(knownSteps);
    choose(chosen_);
}

QString BreakPanel::stepsAt(std::size_t position) const {
    const auto steps =
        knownSteps_ && position < raft::kDefects ? knownSteps_(static_cast<raft::Defect>(position)) : std::nullopt;
    return steps ? tr("%n steps", nullptr, static_cast<int>(*steps)) : QString();
}

std::size_t BreakPanel::search(const scene::TextFilter& filter) {
    filter_ = filter;
    refresh();
    return page_->picture().hits.size();
}

void BreakPanel::refresh() {
    const raft::Cluster& cluster = session_.cluster();
    scene::DefectPageFrame frame{cluster.defects(), chosen_, view_.options().textScale};
    for (const raft::Host& host : cluster.hosts()) {
        for (std::size_t i = 0; i < raft::kDefects; ++i) {
            if (host.server.defects().has(static_cast<raft::Defect>(i)))
                frame.made.insert(static_cast<raft::Defect>(i));
        }
    }
    for (std::size_t i = 0; i < raft::kDefects; ++i)
        frame.steps[i] = stepsAt(i).toStdString();
    frame.filter = filter_;
    page_->show(frame);
    const QSignalBlocker quiet(who_);
    const QVariant before = who_->currentData();
    who_->clear();
    who_->addItem(tr("All servers"), 0);
    for (const raft::Host& host : cluster.hosts())
        who_->addItem(tr("%1 only").arg(nameOf(cluster, host.id())), host.id());
    who_->setCurrentIndex(std::max(0, who_->findData(before)));
    const auto actions = raft::actionsOf(chosen_, wanted(), cluster);
    const bool isMade = std::all_of(actions.begin(), actions.end(),
                                    [this](const raft::Action& each) { return !session_.whyNot(each).isEmpty(); });
    enableUnless(*here_, isMade ? session_.whyNot(actions.front()) : QString());
    follow_->setVisible(!frame.made.empty());
}

raft::ServerId BreakPanel::wanted() const { return who_->currentData().toUInt(); }

void BreakPanel::makeHere() {
    for (const raft::Action& action : raft::actionsOf(chosen_, wanted(), session_.cluster())) {
        if (session_.whyNot(action).isEmpty())
            session_.act(action);
    }
    emit acted();
}

/// A cluster of the same size, with everything turned on that the rule is about.
void BreakPanel::makeAnew() {
    const raft::ClusterConfiguration& now = session_.timeline().configuration();
    raft::ClusterConfiguration anew = raft::ClusterConfiguration::ofSize(now.servers.size(), now.seed);
    anew.options = now.options;
    raft::turnOn(anew.options, raft::defectTextAt(chosen_).rule);
    for (const raft::Action& action : raft::actionsOf(chosen_, wanted(), session_.cluster())) {
        const auto* set = action.as<raft::action::SetDefects>();
        if (set && set->server == 0)
            anew.defects = set->defects;
        for (raft::StartingServer& server : anew.servers) {
            if (set && set->server == server.id)
                server.defects = set->defects;
        }
        if (const auto* timing = action.as<raft::action::SetTiming>())
            anew.timing = timing->appliedTo(anew.timing);
        if (const auto* options = action.as<raft::action::SetOptions>())
            anew.options = options->appliedTo(anew.options);
    }
    emit clusterWanted(anew);
}

void BreakPanel::showCost() {
    const raft::DefectText& about = raft::defectTextAt(chosen_);
    emit scenarioWanted(QString::fromLatin1(about.scenario), translatedTemplate(about.title));
}

void BreakPanel::findDisaster() { emit disasterWanted(static_cast<raft::Defect>(chosen_)); }

void BreakPanel::followRules() {
    session_.followRules(session_.events());
    emit acted();
}

} // namespace raftarium
