// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/DisasterView.h"

#include "raftcore/explore/search/Disasters.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/explore/DisasterForm.h"
#include "widgets/explore/StepDrawing.h"
#include "widgets/explore/StepPictures.h"
#include "widgets/text/Catalogue.h"

#include <QScrollBar>

// Every report of a search refreshes the cards; the storyboard changes only with its run.

namespace raftarium {

namespace explore = raft::explore;

static constexpr std::size_t kRecentDisasters = 3;
/// Widths at a text scale of 1: of a card at least, of the form, and of a view in which the form opens by itself.
static constexpr double kDisasterCardWidth = 280;
static constexpr double kDisasterFormWidth = 264;
static constexpr double kWidthWithForm = 880;
static constexpr int kBetweenDisasterCards = 8;
/// Nobody has asked for the first look at Raft as it is, so it is short.
static constexpr double kFirstLookSeconds = 2;
static constexpr int kFirstLookDelay = 250;

static DisasterQuestion inNewCluster(raft::Defect defect, const raft::ClusterConfiguration& cluster,
                                     const explore::Limits& limits) {
    DisasterQuestion question{defect, {raft::Cluster(cluster)}};
    question.limits = limits;
    return question;
}

DisasterView::DisasterView(Session& session, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , cardArea_(new QScrollArea)
    , news_(makeParagraph("disasterNews"))
    , empty_(styled("quiet", makeParagraph("noDisaster")))
    , pictures_(new StepPictures)
    , formButton_(named("showLimits", new QToolButton))
    , form_(new DisasterForm) {
    setObjectName(QStringLiteral("disaster"));
    auto* column = makeColumn(this, {8, 4, 8, 4}, 4);
    column->addLayout(makeBar());
    auto* row = makeRow(nullptr, {}, 8);
    column->addLayout(row, 1);
    auto* results = makeColumn(nullptr, {}, 4);
    row->addLayout(results, 1);
    results->addWidget(makeCards());
    results->addWidget(empty_, 1);
    results->addWidget(pictures_, 1);
    row->addWidget(form_);
    empty_->setAlignment(Qt::AlignCenter);
    form_->hide();
    form_->setEnabled(false);
    connect(form_, &DisasterForm::searchWanted, this, &DisasterView::searchAgain);
    connect(form_, &DisasterForm::beginningChosen, this, &DisasterView::proposeLimits);
    connect(pictures_, &StepPictures::chosen, this, &DisasterView::showScene);
    firstLook_.setSingleShot(true);
    firstLook_.setInterval(kFirstLookDelay);
    connect(&firstLook_, &QTimer::timeout, this, [this] { pairs_.front().raft->start(); });
    refresh();
}

QLayout* DisasterView::makeBar() {
    auto* back = makeQuietButton("allRules", tr("← all rules"));
    connect(back, &QToolButton::clicked, this, &DisasterView::backWanted);
    formButton_->setText(tr("What may happen"));
    formButton_->setCheckable(true);
    connect(formButton_, &QToolButton::toggled, form_, &QWidget::setVisible);
    connect(formButton_, &QToolButton::clicked, this, [this] { isFormChosen_ = true; });
    auto* bar = makeRow(nullptr, {0, 0, 4, 0}, 8);
    bar->addWidget(back);
    bar->addWidget(news_, 1);
    bar->addWidget(formButton_);
    return bar;
}

QWidget* DisasterView::makeCards() {
    auto* content = new QWidget;
    auto* row = makeRow(content, {4, 0, 4, 0}, kBetweenDisasterCards);
    for (std::size_t i = 0; i <= kRecentDisasters; ++i) {
        auto* card =
            cards_.emplace_back(named(i < kRecentDisasters ? "mistakeSearch" : "raftSearch", new DisasterCard));
        connect(card, &DisasterCard::ordered, this, [this, i](DisasterCard::Order order) { follow(i, order); });
        row->addWidget(card, 1);
    }
    putInto(*cardArea_, content, Qt::ScrollBarAsNeeded);
    cardArea_->setFocusPolicy(Qt::NoFocus);
    new EventHandler(*this, *cardArea_, QEvent::Resize, [this](QEvent& event) {
        const auto& resize = static_cast<QResizeEvent&>(event);
        if (resize.size().width() != resize.oldSize().width())
            arrangeCards();
        return false;
    });
    // The text size has changed, or a text.
    new EventHandler(*this, *content, QEvent::LayoutRequest, [this](QEvent& /*event*/) {
        arrangeCards();
        return false;
    });
    return cardArea_;
}

void DisasterView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (!isFormChosen_)
        formButton_->setChecked(width() >= kWidthWithForm * applicationTextScale());
    arrangeCards();
}

void DisasterView::search(raft::Defect defect) {
    const explore::Setup setup = explore::setupFor(raft::Defects(defect));
    ask(inNewCluster(defect, setup.cluster, setup.limits));
    cards_.front()->setFocus();
}

void DisasterView::searchAgain() {
    const raft::Defect defect = *pairs_[pair_].defective->question().defect;
    const raft::Timeline& timeline = session_.timeline();
    if (form_->beginsNow())
        ask({defect, explore::checkedStartOf(timeline), timeline.moment(), timeline.version(), form_->limits()});
    else
        ask(inNewCluster(defect, clusterFor(defect, form_->servers()), form_->limits()));
}

/// The options of the present cluster may need limits that a new one does not.
void DisasterView::proposeLimits() {
    DisasterQuestion question = pairs_[pair_].defective->question();
    const explore::Setup setup = explore::setupFor(raft::Defects(*question.defect));
    question.limits = setup.limits;
    question.start = {form_->beginsNow() ? session_.cluster() : raft::Cluster(setup.cluster)};
    question.moment = form_->beginsNow() ? std::optional(session_.timeline().moment()) : std::nullopt;
    const explore::Limits usual = explore::usualLimits(question.start.cluster, explore::goal::Broken{});
    for (const auto allowance : {explore::Allowance::reads, explore::Allowance::silences})
        question.limits[allowance] = std::max(question.limits[allowance], usual[allowance]);
    form_->present(question);
}

void DisasterView::ask(DisasterQuestion question) {
    stopAll();
    selected_ = nullptr;
    std::erase_if(pairs_, [&](const Pair& pair) { return pair.defective->question().defect == question.defect; });
    if (pairs_.size() == kRecentDisasters)
        pairs_.pop_back();
    DisasterQuestion whole = withEveryRule(question);
    whole.seconds = kFirstLookSeconds;
    const Pair& pair = pairs_.emplace_front(Pair{std::make_unique<DisasterSearch>(std::move(question)),
                                                 std::make_unique<DisasterSearch>(std::move(whole))});
    DisasterSearch& search = *pair.defective;
    pair_ = 0;
    // Before the cards are filled, so that both happen at once.
    search.start();
    for (const DisasterSearch* each : {pair.defective.get(), pair.raft.get()})
        connect(each, &DisasterSearch::changed, this, &DisasterView::refresh);
    connect(&search, &DisasterSearch::changed, this, [this, &search] {
        const Pair& latest = pairs_.front();
        const auto isBusy = [](const Pair& each) { return each.defective->isRunning() || each.raft->isRunning(); };
        if (latest.defective.get() == &search && search.question().canBreak() &&
            search.finding().ending == explore::Ending::found && !latest.raft->hasBegun() &&
            std::none_of(pairs_.begin(), pairs_.end(), isBusy))
            firstLook_.start();
    });
    select(search);
}

void DisasterView::stopAll() {
    firstLook_.stop();
    for (const Pair& pair : pairs_) {
        pair.defective->stop();
        pair.raft->stop();
    }
}

void DisasterView::select(DisasterSearch& search) {
    if (selected_ == &search)
        return;
    const auto owner = std::find_if(pairs_.begin(), pairs_.end(), [&search](const Pair& pair) {
        return pair.defective.get() == &search || pair.raft.get() == &search;
    });
    pair_ = static_cast<std::size_t>(owner - pairs_.begin());
    selected_ = &search;
    wantsDeepest_ = false;
    form_->present(search.question());
    form_->setEnabled(search.question().canBreak());
    tell({});
    refresh();
}

DisasterSearch* DisasterView::searchOf(std::size_t card) const {
    if (card < kRecentDisasters)
        return card < pairs_.size() ? pairs_[card].defective.get() : nullptr;
    return !pairs_.empty() && pairs_[pair_].defective->question().canBreak() ? pairs_[pair_].raft.get() : nullptr;
}

void DisasterView::follow(std::size_t card, DisasterCard::Order order) {
    using Order = DisasterCard::Order;
    DisasterSearch& search = *searchOf(card);
    if (order == Order::stop)
        return search.stop();
    if (order == Order::pause)
        return search.setPaused(!search.isPaused());
    select(search);
    switch (order) {
    case Order::play:
        return play();
    case Order::withRule:
        return playWithRule();
    case Order::save:
        return save();
    case Order::cost:
        return showCost();
    case Order::search:
    case Order::deeper:
        stopAll();
        wantsDeepest_ = false;
        search.goDeeper();
        return form_->present(search.question());
    case Order::deepest:
        wantsDeepest_ = true;
        return refresh();
    default:
        return;
    }
}

void DisasterView::refresh() {
    for (std::size_t i = 0; i < cards_.size(); ++i) {
        if (const DisasterSearch* search = searchOf(i))
            cards_[i]->present(*search, search == selected_, search == selected_ && wantsDeepest_);
    }
    arrangeCards();
    showRun();
}

/// Shows the selected mistake and Raft as it is, and as many other searches as fit beside them.
void DisasterView::arrangeCards() {
    const double scale = applicationTextScale();
    form_->setFixedWidth(static_cast<int>(kDisasterFormWidth * scale));
    const int least = static_cast<int>(kDisasterCardWidth * scale);
    const int room = cardArea_->width();
    int spare = room / (least + kBetweenDisasterCards) - (searchOf(kRecentDisasters) ? 2 : 1);
    std::vector<DisasterCard*> shown;
    for (std::size_t i = 0; i < cards_.size(); ++i) {
        const bool isShown = searchOf(i) && (i == pair_ || i == kRecentDisasters || spare-- > 0);
        cards_[i]->setVisible(isShown);
        cards_[i]->setMinimumWidth(std::max(1, std::min(least, room - kBetweenDisasterCards)));
        if (isShown)
            shown.push_back(cards_[i]);
    }
    int tallest = 0;
    bool scrolls = false;
    for (const DisasterCard* card : shown) {
        const int share = room / static_cast<int>(shown.size()) - kBetweenDisasterCards;
        scrolls = share < card->minimumWidth();
        tallest = std::max(tallest, card->heightForWidth(std::max(share, card->minimumWidth())));
    }
    tallest += scrolls ? cardArea_->horizontalScrollBar()->sizeHint().height() : 0;
    cardArea_->setFixedHeight(std::min(tallest, height() * 2 / 3));
}

void DisasterView::showRun() {
    const raft::Shared<explore::Witness> run = !selected_      ? raft::Shared<explore::Witness>()
                                               : wantsDeepest_ ? selected_->deepest()
                                                               : selected_->witness();
    empty_->setVisible(!run);
    pictures_->setVisible(static_cast<bool>(run));
    if (!selected_)
        empty_->setText(tr("Choose a mistake in the list of all rules."));
    else if (!selected_->question().canBreak() && !selected_->isRunning())
        empty_->setText(tr("The search has found no stall; a scenario shows what this mistake costs."));
    else if (selected_->isRunning())
        empty_->setText(tr("A run appears here as soon as one is known."));
    else
        empty_->setText(tr("To try other limits, change what may happen and search again."));
    if (run && run_ && &*run == &*run_)
        return;
    run_ = run;
    branch_.reset();
    if (!run)
        return pictures_->clear();
    pictures_->setRun(selected_->question().start.cluster, *run, run->captions, StepPictures::Look::stage);
    if (run->violation) {
        pictures_->setClosing(
            tr("%1 is broken").arg(translatedTemplate(raft::propertyText(run->violation->property).title)),
            sayText(run->violation->text));
    } else if (!wantsDeepest_) {
        pictures_->setClosing(tr("Stuck"), tr("This mistake breaks none of Raft's promises. It only costs progress."));
    } else {
        pictures_->setClosing(tr("The deepest run"), tr("It leads to the last situation that the search has visited."));
    }
}

void DisasterView::tell(const QString& news) { news_->setText(news); }

} // namespace raftarium
