// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/events/LinesPanel.h"

#include "raftcore/simulation/actions/GuestActions.h"
#include "raftcore/trace/Trace.h"
#include "widgets/controls/ElidedLabel.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/views/events/FindBar.h"

#include <QPlainTextEdit>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

// The list of events, with their lines in place of their meaning.

namespace raftarium {

/// The room below the present line, in pixels.
static constexpr int kBelow = 8;

LinesPanel::LinesPanel(Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
                       QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , headline_(styled("heading", named("logHeadline", new ElidedLabel)))
    , summary_(named("logSummary", new ElidedLabel))
    , next_(named("nextWrongStep", new QPushButton(tr("Next wrong step"))))
    , list_(new EventsView(session, player, book, view)) {
    list_->showLines();
    find_ = new FindBar(*list_);
    auto* column = makeColumn(this, {}, 4);
    summary_->setProperty("quiet", true);
    summary_->setContentsMargins(15, 8, 15, 0);
    headline_->setContentsMargins(summary_->contentsMargins());
    headline_->setWordWrap(true);
    headline_->hide();
    addWidgets(*column, {headline_, summary_});
    auto* framed = new QVBoxLayout;
    framed->setContentsMargins(12, 0, 9, 0);
    auto* buttons = new FlowLayout(4);
    framed->addLayout(buttons);
    next_->setProperty("primary", true);
    next_->setFocusPolicy(Qt::TabFocus);
    connect(next_, &QPushButton::clicked, this, &LinesPanel::nextWanted);
    buttons->addWidget(next_);
    QToolButton* verdict = makeQuietButton("whatWasChecked", tr("What was checked?"));
    buttons->addWidget(verdict);
    connect(verdict, &QToolButton::clicked, this, &LinesPanel::verdictWanted);
    goOn_ = makeQuietButton("goOn", tr("What would Raft do?"));
    buttons->addWidget(goOn_);
    connect(goOn_, &QToolButton::clicked, this, &LinesPanel::goOnWanted);
    column->addLayout(framed);
    column->addWidget(find_);
    column->addWidget(list_, 1);
    whole_ = named("wholeLine", new QPlainTextEdit);
    whole_->setAccessibleName(tr("The current line"));
    whole_->setReadOnly(true);
    whole_->setFrameShape(QFrame::NoFrame);
    whole_->setStyleSheet(QStringLiteral("border: none; background: transparent; padding: 0 8px %1px 8px").arg(kBelow));
    whole_->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    whole_->setTabChangesFocus(true);
    column->addWidget(whole_);
    connect(&session, &Session::momentStays, this, &LinesPanel::refresh);
    connect(&session, &Session::runReplaced, this, &LinesPanel::refresh);
}

void LinesPanel::resizeEvent(QResizeEvent* event) {
    // In a short panel, the lines need the height more.
    constexpr int kRows = 17;
    summary_->setWordWrap(height() >= kRows * fontMetrics().lineSpacing());
    QWidget::resizeEvent(event);
}

void LinesPanel::setSummary(const raft::LogSummary& summary) {
    headline_->setText(QString::fromStdString(summary.headline));
    headline_->setVisible(!summary.headline.empty());
    summary_->setText(summary.lines.empty() ? QString() : QString::fromStdString(summary.lines.front()));
    summary_->setVisible(!summary.lines.empty());
}

void LinesPanel::find() { find_->open(); }

void LinesPanel::showWholeLine() {
    constexpr int kRows = 3;
    const raft::EventIndex events = session_.events();
    const raft::Observation* said =
        events == 0 ? nullptr : raft::saidOf(session_.timeline().history().actions(), events - 1);
    const QString text = said ? QString::fromStdString(said->text.text()) : QString();
    whole_->setVisible(list_->fontMetrics().horizontalAdvance(text) > list_->width() * 3 / 4);
    // Below the last row there is only the margin of the style.
    const double rows = kRows * QFontMetricsF(whole_->font()).lineSpacing();
    whole_->setFixedHeight(static_cast<int>(rows + whole_->document()->documentMargin()) + kBelow);
    if (whole_->toPlainText() != text)
        whole_->setPlainText(text);
}

void LinesPanel::refresh() {
    next_->setVisible(!session_.timeline().tree().captions().empty());
    next_->setText((raft::wrongSteps(session_.timeline()).empty() ? tr("Next remark") : tr("Next wrong step")) +
                   QStringLiteral(" ⏎"));
    next_->setEnabled(session_.nextBookmark() != nullptr);
    if (!raft::isLogged(session_.timeline()))
        return;
    showWholeLine();
    const QString why = session_.whyNot(raft::action::TakeOver());
    goOn_->setEnabled(why.isEmpty());
    goOn_->setToolTip(why.isEmpty() ? tr("Let correct servers continue from this moment, in a branch") : why);
}

} // namespace raftarium
