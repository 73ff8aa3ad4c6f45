// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/ChallengeHint.h"

#include "widgets/controls/Setup.h"
#include "widgets/explore/Inquirer.h"
#include "widgets/jobs/ThreadTeam.h"
#include "widgets/text/Catalogue.h"

#include <QPushButton>

// A hint belongs to one moment; any change drops it at once.

namespace raftarium {

static constexpr double kMostSecondsPerHint = 60;

ChallengeHint::ChallengeHint(Session& session, const Player& player, const LessonPlayer& lessons)
    : session_(session)
    , player_(player)
    , lessons_(lessons)
    , ask_(named("askDistance", new QPushButton(tr("How far is it?"))))
    , distance_(makeParagraph("distance"))
    , askNext_(named("askNextStep", new QPushButton(tr("Tell the next step"))))
    , next_(makeParagraph("nextStep")) {
    setObjectName(QStringLiteral("challengeHint"));
    auto* column = makeColumn(this, {}, 6);
    for (const auto& [button, label] : {std::pair(ask_, distance_), std::pair(askNext_, next_)}) {
        button->setAutoDefault(false);
        button->setFocusPolicy(Qt::TabFocus);
        column->addWidget(styled("quietChoice", button), 0, Qt::AlignLeft);
        column->addWidget(label);
    }
    ask_->setToolTip(tr("Searches for the shortest way to the goal. Each timeout, command, crash and delivered message "
                        "is one step."));
    distance_->setToolTip(ask_->toolTip());
    delay_.setSingleShot(true);
    connect(&delay_, &QTimer::timeout, this, &ChallengeHint::search);
    connect(ask_, &QPushButton::clicked, this, [this] {
        isWanted_ = true;
        follow();
    });
    connect(askNext_, &QPushButton::clicked, this, [this] {
        wantsNext_ = true;
        showHint();
    });
    connect(&lessons, &LessonPlayer::opened, this, [this] {
        isWanted_ = false;
        follow();
    });
    connect(&lessons, &LessonPlayer::changed, this, &ChallengeHint::follow);
    connect(&session, &Session::momentChanged, this, &ChallengeHint::follow);
    connect(&player, &Player::stateChanged, this, &ChallengeHint::follow);
    showHint();
}

bool ChallengeHint::isOffered() const {
    const raft::Guide* guide = lessons_.guide();
    return guide && raft::isChallenge(guide->lesson()) && !guide->isOver() && !guide->isDone() &&
           guide->phase() == raft::Guide::Phase::acts && raft::explore::isSearchable(guide->step());
}

void ChallengeHint::follow() {
    const raft::Timeline& timeline = session_.timeline();
    const bool searches = isWanted_ && !player_.isPlaying() && isOffered();
    const auto now = searches ? std::optional(std::pair(timeline.version(), timeline.moment())) : std::nullopt;
    if (now != about_) {
        about_ = now;
        hint_ = {};
        wantsNext_ = false;
        task_.cancel();
        if (searches)
            delay_.start(Inquirer::kDelay);
        else
            delay_.stop();
    }
    showHint();
}

void ChallengeHint::search() {
    using raft::explore::HintSearch;
    const raft::Guide& guide = *lessons_.guide();
    task_.start(
        std::make_shared<HintSearch>(session_.timeline(), guide.step(), guide.part().steps[guide.stop().step].at,
                                     withinMemory(raft::explore::kHintBounds)),
        kMostSecondsPerHint, [](const HintSearch& each) { return std::pair(each.hint(), each.hint(true)); },
        [this](const auto& hints, const TaskState& state) {
            hint_ = state.isCutShort ? hints.second : hints.first;
            showHint();
        });
}

void ChallengeHint::showHint() {
    setVisible(isOffered());
    ask_->setVisible(!isWanted_);
    distance_->setVisible(isWanted_);
    distance_->setText(!about_              ? tr("Pause to see how far it is.")
                       : hint_.text.empty() ? tr("Searching…")
                                            : sayText(hint_.text));
    const bool hasNext = hint_.witness && hint_.witness->steps > 0;
    askNext_->setVisible(hasNext && !wantsNext_);
    next_->setVisible(hasNext && wantsNext_);
    next_->setText(hasNext ? tr("Next: %1").arg(sayText(hint_.next)) : QString());
}

} // namespace raftarium
