// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/time/ComparisonView.h"

#include "raftcore/live/LiveRun.h"
#include "widgets/controls/ElidedLabel.h"
#include "widgets/controls/Setup.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/EditWords.h"
#include "widgets/text/TimeWords.h"

#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

// Two stages over a short list; the session keeps both branches at the same time.

namespace raftarium {

/// How many differences to list.
static constexpr std::size_t kMostLines = 4;

ComparisonView::ComparisonView(Session& session, Player& player, ViewState& view, const scene::FrameMaker& frames,
                               scene::EventBook& book, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , player_(player)
    , view_(view)
    , list_(new QWidget)
    , lines_(new QGridLayout)
    , heading_(styled("heading", new ElidedLabel)) {
    setObjectName(QStringLiteral("comparison"));
    auto* column = makeColumn(this, {}, 8);
    auto* both = new QHBoxLayout;
    both->setSpacing(8);
    for (Side& side : sides_)
        both->addWidget(makeSide(side, book, frames), 1);
    column->addLayout(both, 1);
    auto* inside = makeColumn(list_, {16, 8, 16, 8}, 4);
    auto* head = new QHBoxLayout;
    auto* next = named("nextDifference", new QPushButton(tr("Next difference")));
    next->setToolTip(tr("J"));
    next->setFocusPolicy(Qt::TabFocus);
    connect(next, &QPushButton::clicked, this, &ComparisonView::nextWanted);
    head->addWidget(heading_, 1);
    head->addWidget(next);
    inside->addLayout(head);
    lines_->setHorizontalSpacing(16);
    lines_->setVerticalSpacing(3);
    lines_->setColumnStretch(1, 1);
    lines_->setColumnStretch(2, 1);
    for (int line = 0; line < static_cast<int>(kMostLines); ++line) {
        for (int part = 0; part < 3; ++part)
            lines_->addWidget(styled(part > 0 ? "heading" : "quiet", new ElidedLabel), line, part);
    }
    inside->addLayout(lines_);
    column->addWidget(list_);
    connect(&session, &Session::structureChanged, this, &ComparisonView::assignSides);
    connect(&session, &Session::momentChanged, this, &ComparisonView::refresh);
    connect(&view, &ViewState::themeChanged, this, qOverload<>(&QWidget::update));
    assignSides();
    refresh();
}

QWidget* ComparisonView::makeSide(Side& side, scene::EventBook& book, const scene::FrameMaker& frames) {
    side.frame = new QWidget;
    auto* column = makeColumn(side.frame, {3, 3, 3, 3}, 0);
    auto* head = makeRow(nullptr, {13, 6, 13, 6}, 10);
    side.name = styled("heading", new QLabel);
    side.firstAction = styled("quiet", new ElidedLabel);
    head->addWidget(side.name);
    head->addWidget(side.firstAction, 1);
    column->addLayout(head);
    side.stage = new StageView(session_, player_, view_, frames);
    side.sentence = new SentenceView(session_, player_, book, view_);
    side.sentence->setMinimumHeight(40);
    column->addWidget(side.stage, 1);
    column->addWidget(side.sentence);
    return side.frame;
}

/// Keeps each branch on its side when the user switches between them.
void ComparisonView::assignSides() {
    const auto compared = session_.compared();
    if (!compared)
        return;
    const raft::Timeline& timeline = session_.timeline();
    // The older branch is on the left.
    sides_[0].version = timeline.version(std::min(timeline.branch(), *compared));
    sides_[1].version = timeline.version(std::max(timeline.branch(), *compared));
    for (Side& side : sides_) {
        const raft::BranchId branch = branchOf(side);
        side.stage->setBranch(branch);
        side.sentence->setBranch(branch);
        side.name->setText(branchWords(timeline, branch));
        side.firstAction->setText(firstOwnAction(branch));
    }
    update();
}

/// What makes a branch different: the first action in it after the split.
QString ComparisonView::firstOwnAction(raft::BranchId branch) const {
    const raft::Timeline& timeline = session_.timeline();
    const auto split = timeline.tree().firstDifference(branchOf(sides_[0]), branchOf(sides_[1]));
    for (const raft::PlacedAction& placed : timeline.history(branch).actions()) {
        if (split && placed.event >= *split && !raft::isServersOwn(placed.action))
            return tr("%1 at %2").arg(actionWords(placed.action, session_.cluster()), timeWords(placed.time));
    }
    return tr("continues by itself");
}

StageView& ComparisonView::activeStage() {
    return *sides_[sides_[1].version == session_.timeline().version() ? 1 : 0].stage;
}

void ComparisonView::refresh() {
    if (!session_.compared())
        return;
    differences_ = scene::differencesOf(session_.clusterOf(branchOf(sides_[0])),
                                        session_.clusterOf(branchOf(sides_[1])), pictureWords());
    const raft::ServerSet servers = scene::serversOf(differences_);
    for (const Side& side : sides_)
        side.stage->setDiffering(servers);
    const QString time = timeWords(session_.cluster().now());
    heading_->setText(differences_.empty() ? tr("Nothing differs at %1").arg(time)
                                           : tr("What differs at %1").arg(time));
    for (std::size_t line = 0; line < kMostLines; ++line) {
        const scene::Difference difference = line < differences_.size() ? differences_[line] : scene::Difference{};
        const std::string* parts[]{&difference.what, &difference.one, &difference.other};
        for (int part = 0; part < 3; ++part) {
            auto* label = static_cast<QLabel*>(lines_->itemAtPosition(static_cast<int>(line), part)->widget());
            label->setText(QString::fromStdString(*parts[part]));
        }
    }
}

void ComparisonView::paintEvent(QPaintEvent* /*event*/) {
    const scene::Theme& theme = view_.theme();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto draw = [&](const QRect& place, scene::Color color, bool isActive) {
        painter.setPen(QPen(toQColor(isActive         ? theme.accent
                                     : theme.outlined ? theme.ink
                                                      : theme.line),
                            isActive ? 2 : 1));
        painter.setBrush(toQColor(color));
        painter.drawRoundedRect(QRectF(place).adjusted(1, 1, -1, -1), 9, 9);
    };
    for (const Side& side : sides_)
        draw(side.frame->geometry(), theme.stage, side.version == session_.timeline().version());
    draw(list_->geometry(), theme.panel, false);
}

} // namespace raftarium
