// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/reasons/SafetyPanel.h"

#include "widgets/controls/Setup.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/scene/frame/FrameMaker.h"
#include "widgets/scene/stage/StageWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/TimeWords.h"
#include "widgets/views/reasons/Link.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>

#include <algorithm>

// Fills labels only; the properties are checked while the run is computed.

namespace raftarium {

SafetyPanel::SafetyPanel(Session& session, scene::EventBook& book, const ViewState& view, QWidget* parent)
    : QScrollArea(parent)
    , session_(session)
    , book_(book)
    , view_(view)
    , heading_(styled("heading", makeLinkLabel("safetyHeading")))
    , steps_(withMarkup(makeLinkLabel("wrongSteps")))
    , summary_(withMarkup(makeLinkLabel("whatIsTold")))
    , card_(makeCard())
    , properties_(withMarkup(makeLinkLabel("properties")))
    , updater_(new ThrottledUpdate(*this, [this] { refresh(); })) {
    setObjectName(QStringLiteral("safety"));
    auto* inside = new QWidget;
    auto* column = makeColumn(inside, {15, 12, 15, 12}, 10);
    addWidgets(*column, {heading_, steps_, summary_, card_, properties_});
    for (const QLabel* label : {steps_, witnesses_})
        connect(label, &QLabel::linkActivated, this,
                [this](const QString& link) { emit eventWanted(link.toULongLong()); });
    column->addStretch(1);
    putInto(*this, inside);
    connect(&session, &Session::momentStays, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::themeChanged, updater_, &ThrottledUpdate::ask);
}

QFrame* SafetyPanel::makeCard() {
    auto* card = named("violation", new QFrame);
    broken_ = withMarkup(makeLinkLabel("brokenProperty"));
    witnesses_ = withMarkup(makeLinkLabel("witnesses"));
    leftOut_ = makeLinkLabel("leftOut");
    follow_ = named("followRules", new QPushButton(tr("Run with the rule")));
    follow_->setToolTip(tr("Branches off from before the rule was left out, and repeats the later actions"));
    follow_->setAutoDefault(false);
    auto* column = makeColumn(card, {14, 12, 14, 12}, 8);
    column->addWidget(broken_);
    column->addWidget(witnesses_);
    auto* row = new QHBoxLayout;
    row->addWidget(leftOut_, 1);
    row->addWidget(follow_);
    column->addLayout(row);
    connect(follow_, &QPushButton::clicked, this, [this] { session_.followRules(event_); });
    return card;
}

void SafetyPanel::showVerdict() { verticalScrollBar()->setValue(0); }

void SafetyPanel::setSummary(const raft::LogSummary& summary) {
    logSummary_ = summary;
    updater_->ask();
}

/// Shows what the log contains and, if no server ever logs its full state, a log line that would.
void SafetyPanel::showSummary() {
    constexpr std::uint8_t kWanted = raft::part::kAll & ~raft::part::kLastApplied;
    const auto& hosts = session_.shownEnd().hosts();
    const bool isWhole = std::all_of(hosts.begin(), hosts.end(), [](const raft::Host& host) {
        return !host.isGuest() || (host.knowledge->parts & ~host.knowledge->follows & kWanted) == kWanted;
    });
    // The manual has this line for five languages.
    static const QString line = QStringLiteral(
        R"({"server": 1, "role": "leader", "currentTerm": 3, "votedFor": 1, "log": [1, 1, 3], "commitIndex": 2})");
    const QString advice =
        QStringLiteral("<p>%1</p><p><code>%2</code></p>")
            .arg(tr("A line like this, printed after every change, says everything about a server:").toHtmlEscaped(),
                 line);
    QString lines;
    for (const std::string& each : logSummary_.lines)
        lines += QStringLiteral("<p style='margin:4px 0'>%1</p>").arg(QString::fromStdString(each).toHtmlEscaped());
    summary_->setText(lines + (isWhole ? QString() : advice));
}

/// Lists the wrong steps, past and future, each as a link.
void SafetyPanel::showLog(const std::vector<const raft::Bookmark*>& wrong) {
    const scene::Theme& theme = view_.theme();
    heading_->setText(!wrong.empty()                 ? tr("%n wrong steps", nullptr, static_cast<int>(wrong.size()))
                      : logSummary_.headline.empty() ? tr("No wrong step in what was checked")
                                                     : QString::fromStdString(logSummary_.headline));
    QString rows;
    for (const raft::Bookmark* each : wrong) {
        const scene::Color color = each->events == session_.events() ? theme.accent : theme.ink;
        rows += QStringLiteral("<tr><td style='padding:3px 8px 3px 0; color:%1'><b>×</b></td>"
                               "<td style='padding:3px 0'>%2</td></tr>")
                    .arg(toQColor(theme.danger).name(),
                         linkHtml(each->events - 1, QString::fromStdString(each->caption), color));
    }
    steps_->setText(QStringLiteral("<table cellspacing='0'>") + rows + QStringLiteral("</table>"));
    steps_->setVisible(!wrong.empty());
    showSummary();
}

std::size_t SafetyPanel::search(const scene::TextFilter& filter) {
    filter_ = filter;
    refresh();
    return found_;
}

void SafetyPanel::refresh() {
    const scene::SafetyState safety(session_.timeline());
    found_ = 0;
    steps_->setVisible(safety.isLog);
    summary_->setVisible(safety.isLog);
    properties_->setVisible(!safety.isLog);
    if (safety.isLog) {
        heading_->show();
        card_->hide();
        return showLog(safety.wrongSteps);
    }
    const std::vector<raft::Violation>& broken = safety.violations;
    // A user who has just turned off a rule has scrolled far down: show the result.
    if (!broken.empty() && card_->isHidden())
        showVerdict();
    heading_->setText((safety.hasUnchecked
                           ? tr("No violation found in %L1 events, but not all answers could be checked")
                           : tr("All hold after each of %L1 events"))
                          .arg(session_.events()));
    heading_->setVisible(broken.empty());
    card_->setVisible(!broken.empty());
    if (!broken.empty())
        showViolation(broken.front());
    showProperties(safety);
}

QString SafetyPanel::witnessLine(std::size_t number, raft::EventIndex event) const {
    if (event == raft::kNoEvent)
        return {};
    const scene::ExplainedEvent explained = book_.at(event);
    const scene::Theme& theme = view_.theme();
    return QStringLiteral("<tr><td style='padding:2px 8px 2px 0; color:%1'><b>%2</b></td>"
                          "<td style='padding:2px 8px 2px 0'>%3</td><td>%4</td></tr>")
        .arg(toQColor(theme.danger).name())
        .arg(number)
        .arg(linkHtml(event, timeWords(explained.event.record.time), theme.accent),
             headlineWords(explained.headline).toHtmlEscaped());
}

void SafetyPanel::showViolation(const raft::Violation& violation) {
    event_ = violation.event;
    const raft::PropertyText& property = raft::propertyText(violation.property);
    broken_->setText(QStringLiteral("<b style='color:%1'>× %2</b><br>%3<br><b>%4</b>")
                         .arg(toQColor(view_.theme().danger).name(), translatedTemplate(property.title).toHtmlEscaped(),
                              translatedTemplate(property.sentence).toHtmlEscaped(),
                              withFullStop(sayText(violation.text)).toHtmlEscaped()));
    QString lines;
    std::size_t number = 0;
    for (const scene::WitnessMark& mark : scene::witnessesOf(violation))
        lines += witnessLine(++number, mark.event);
    witnesses_->setText(QStringLiteral("<table cellspacing='0'>") + lines + QStringLiteral("</table>"));
    witnesses_->setVisible(!lines.isEmpty());
    QStringList rules;
    for (const scene::DefectFact& fact : scene::defectsIn(session_.cluster()))
        rules += QString::fromStdString(scene::defectWords(fact, pictureWords()));
    QStringList causes;
    if (!rules.isEmpty())
        causes += tr("This is against Raft's rules. %1.").arg(rules.join(translatedTemplate("; ")));
    if (!violation.cause.empty())
        causes += withFullStop(sayText(violation.cause));
    leftOut_->setText(causes.isEmpty() ? tr("No rule is left out here.") : causes.join(u'\n'));
    follow_->setVisible(!rules.isEmpty());
}

void SafetyPanel::showProperties(const scene::SafetyState& safety) {
    const scene::Theme& theme = view_.theme();
    const QString soft = toQColor(theme.soft).name();
    QString table = QStringLiteral("<table cellspacing='0' width='100%'>");
    for (const scene::PropertyContent& property : scene::propertyContents(safety, pictureWords())) {
        if (filter_ && !filter_(property.title + " " + property.text))
            continue;
        ++found_;
        const bool isBroken = property.finding == scene::Finding::broken;
        const bool isUnknown = property.finding == scene::Finding::unknown;
        const QString mark = isBroken ? QStringLiteral("×") : isUnknown ? QStringLiteral("?") : QStringLiteral("✓");
        QString state = QString::fromStdString(property.text);
        // The card above says all there is to say.
        if (!safety.violations.empty() && !isUnknown)
            state = isBroken ? tr("broken") : tr("holds so far");
        table +=
            QStringLiteral("<tr><td width='24' style='padding:4px 0; color:%1'><b>%2</b></td><td style='padding:4px "
                           "0'><b>%3</b><br><span style='color:%4'>%5</span></td></tr>")
                .arg((isBroken ? toQColor(theme.danger) : toQColor(theme.ink)).name(), mark,
                     QString::fromStdString(property.title).toHtmlEscaped(), soft, state.toHtmlEscaped());
    }
    properties_->setText(table + QStringLiteral("</table>"));
}

} // namespace raftarium
