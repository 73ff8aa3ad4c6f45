// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/AnswerList.h"

#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/scene/words/PanelContent.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"

#include <QPushButton>

#include "raftcore/explore/questions/TurningPoint.h"
#include "widgets/jobs/ThreadTeam.h"
#include <algorithm>

// One row for each claim: what it is about, the answer in brief, the details, and its witness.

namespace raftarium {

/// Commands and the names of servers are the user's, and may look like markup.
static QLabel* makeClaimLabel(const char* name) {
    QLabel* label = makeParagraph(name);
    // Otherwise one long word would widen the whole panel.
    label->setMinimumWidth(1);
    return label;
}

static QPushButton* makeClaimButton(const char* name, const QString& text) {
    auto* button = named(name, new QPushButton(text));
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

class AnswerList::Row : public QWidget {
public:
    explicit Row(AnswerList& list);

    /// `subject` is the question in words, or the name of the server in a row below it.
    void fill(const QString& subject, const raft::explore::FutureQuestion& question, const raft::explore::Claim& claim,
              bool isBelow);

private:
    void arrange();
    void askSince();
    void showRule(const std::optional<raft::Rule>& rule);

    AnswerList& list_;
    raft::explore::FutureQuestion question_;
    raft::explore::Claim claim_;
    QFrame* line_ = named("rule", new QFrame);
    QLabel* subject_ = makeClaimLabel("claimSubject");
    QLabel* brief_ = styled("heading", makeClaimLabel("claimBrief"));
    QLabel* detail_ = styled("quiet", makeClaimLabel("claimDetail"));
    QLabel* ruleText_ = makeClaimLabel("claimRuleText");
    QPushButton* rule_ = styled("chip", makeClaimButton("claimRule", {}));
    QPushButton* show_ = makeClaimButton("showMe", AnswerList::tr("Show me"));
    QPushButton* more_ = makeClaimButton("wholeAnswer", AnswerList::tr("Show all servers"));
    QPushButton* since_ = styled("chip", makeClaimButton("sinceWhen", AnswerList::tr("Since when?")));
    QLabel* sinceText_ = makeClaimLabel("claimSince");
    QWidget* buttons_ = new QWidget;
    BackgroundTask turning_;
};

AnswerList::Row::Row(AnswerList& list) : QWidget(&list), list_(list) {
    setObjectName(QStringLiteral("claim"));
    line_->setFixedHeight(1);
    show_->setToolTip(AnswerList::tr("Play a run in which this happens, as a new branch"));
    arrange();
    ruleText_->hide();
    sinceText_->hide();
    connect(since_, &QPushButton::clicked, this, &Row::askSince);
    connect(rule_, &QPushButton::clicked, this, [this] { ruleText_->setVisible(ruleText_->isHidden()); });
    connect(more_, &QPushButton::clicked, this,
            [this] { emit list_.moreWanted(raft::explore::FutureQuestion(question_)); });
    connect(show_, &QPushButton::clicked, this, [this] {
        if (list_.inquirer_->play(question_, claim_))
            emit list_.played();
    });
}

void AnswerList::Row::askSince() {
    using raft::explore::TurningPoint;
    constexpr double kMostSeconds = 20;
    sinceText_->setText(AnswerList::tr("Searching…"));
    sinceText_->show();
    turning_.start(
        std::make_shared<TurningPoint>(list_.session_.timeline(), question_,
                                       withinMemory(raft::explore::kQuestionBounds)),
        kMostSeconds, [](const TurningPoint& point) { return point.turning(); },
        [this](const raft::explore::Turning& turning, const TaskState& state) {
            if (state.isOver)
                sinceText_->setText(sayText(turning.text));
        });
}

void AnswerList::Row::arrange() {
    auto* flow = new FlowLayout(6);
    buttons_->setLayout(flow);
    auto* column = makeColumn(this, {}, 4);
    column->addWidget(line_);
    if (list_.extent_ == Extent::brief) {
        for (QWidget* button : {show_, more_, rule_, since_})
            flow->addWidget(button);
        addWidgets(*column, {subject_, brief_, detail_, sinceText_, buttons_, ruleText_});
        return;
    }
    for (QWidget* button : {more_, rule_, since_})
        flow->addWidget(button);
    auto* head = makeRow(nullptr, {}, 8);
    head->addWidget(subject_, 1);
    head->addWidget(show_);
    column->addLayout(head);
    addWidgets(*column, {brief_, detail_, sinceText_, buttons_, ruleText_});
    // The name of a rule must not widen the column.
    buttons_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

void AnswerList::Row::showRule(const std::optional<raft::Rule>& rule) {
    rule_->setVisible(rule.has_value());
    if (rule != claim_.rule)
        ruleText_->hide();
    if (!rule)
        return;
    const scene::RuleContent content = scene::ruleContent(*rule, pictureWords());
    rule_->setText(QString::fromStdString(content.title + " · " + content.section));
    ruleText_->setText(QString::fromStdString(content.sentence));
    rule_->setToolTip(ruleText_->text());
    rule_->setAccessibleDescription(ruleText_->text());
}

void AnswerList::Row::fill(const QString& subject, const raft::explore::FutureQuestion& question,
                           const raft::explore::Claim& claim, bool isBelow) {
    const bool isBrief = list_.extent_ == Extent::brief;
    const bool isOpen = claim.certainty == raft::explore::Certainty::searching;
    const bool hasMore = isBrief && !isOpen && question.topic == raft::explore::Topic::election;
    showRule(claim.rule);
    // Each new moment begins with answers that are open.
    if (isOpen || question != question_) {
        turning_.cancel();
        sinceText_->hide();
    }
    // The rows of servers that could simply win stay short.
    const bool hasPast = !isBrief && !(isBelow && claim.witness) && !isOpen &&
                         claim.certainty != raft::explore::Certainty::unknown && question.server != 0 &&
                         list_.session_.events() > 0;
    since_->setVisible(hasPast);
    question_ = question;
    claim_ = claim;
    line_->setVisible(!isBelow && !isBrief);
    subject_->setText(subject);
    setContentsMargins(isBelow ? fontMetrics().height() : 0, 0, 0, 0);
    QString brief = sayText(claim.brief);
    QString detail = sayText(claim.detail);
    if (isOpen && list_.inquirer_->isStopped()) {
        brief = AnswerList::tr("Not searched");
        detail.clear();
    } else if (isOpen && brief.isEmpty()) {
        brief = AnswerList::tr("Searching…");
    }
    brief_->setText(brief);
    detail_->setText(detail);
    detail_->setVisible(!detail.isEmpty());
    show_->setVisible(static_cast<bool>(claim.witness));
    show_->setAccessibleDescription(sayText(raft::explore::wordsOf(question, list_.session_.cluster())));
    more_->setVisible(hasMore);
    buttons_->setVisible(claim.rule || hasMore || hasPast || (isBrief && claim.witness));
    show();
}

AnswerList::AnswerList(Session& session, Player& player, QWidget& place, Inquirer::Source source, Extent extent)
    : session_(session)
    , extent_(extent)
    , inquirer_(new Inquirer(session, player, place, std::move(source), this))
    , column_(makeColumn(this, {}, 4))
    , stop_(makeClaimButton("stopAsking", {})) {
    stop_->setParent(this);
    if (extent == Extent::brief)
        column_->addWidget(stop_, 0, Qt::AlignLeading);
    connect(stop_, &QPushButton::clicked, this, [this] {
        if (inquirer_->isSearching())
            inquirer_->stop();
        else
            inquirer_->searchNow();
    });
    connect(inquirer_, &Inquirer::changed, this, &AnswerList::refresh);
    stop_->hide();
    hide();
}

AnswerList::Row& AnswerList::rowAt(std::size_t position) {
    if (position == rows_.size())
        column_->insertWidget(static_cast<int>(position), rows_.emplace_back(new Row(*this)));
    return *rows_[position];
}

void AnswerList::refresh() {
    const std::vector<Inquirer::Answer>& answers = inquirer_->answers();
    std::size_t used = 0;
    for (const Inquirer::Answer& each : answers) {
        const raft::explore::Reply& reply = each.reply;
        rowAt(used++).fill(sayText(reply.question), each.question, reply.answer, false);
        // The answer about one server is its row already.
        if (extent_ == Extent::brief || each.question.server != 0)
            continue;
        for (const raft::explore::Claim& claim : reply.servers)
            rowAt(used++).fill(nameOf(session_.cluster(), claim.server), {each.question.topic, claim.server}, claim,
                               true);
    }
    for (; used < rows_.size(); ++used)
        rows_[used]->hide();
    stop_->setText(inquirer_->isSearching() ? tr("Stop") : tr("Search again"));
    stop_->setVisible(
        std::any_of(answers.begin(), answers.end(), [](const auto& each) { return !each.reply.isFinal; }));
    setVisible(!answers.empty());
}

} // namespace raftarium
