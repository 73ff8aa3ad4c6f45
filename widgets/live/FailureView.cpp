// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/live/FailureView.h"

#include "raftcore/check/DefectText.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/scene/stage/Stage.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QFontDatabase>
#include <algorithm>

// Small stages, each with a few words.

namespace raftarium {

static bool isAboutDefect(const raft::Trial& trial) {
    for (std::size_t i = 0; i < raft::kDefects; ++i) {
        if (const std::string name = raft::defectTextAt(i).scenario;
            trial.name == name || trial.name == name + "-with-snapshots")
            return true;
    }
    return false;
}

QString titleOf(const raft::Trial& trial) {
    QString title = QString::fromStdString(trial.title);
    // The prefix "Rule off: …" applies only to the built-in servers.
    const QString colon = title.contains(u'：') ? QStringLiteral("：") : QStringLiteral(": ");
    if (const QString rest = title.section(colon, 1); isAboutDefect(trial) && !rest.isEmpty())
        title = FailureView::tr("The situation of “%1”").arg(rest.front().toUpper() + rest.mid(1));
    return title;
}

QString breachOf(const raft::Failure& failure) {
    const auto words = [](const auto& text) {
        return translatedTemplate(text.title) + QStringLiteral(" · ") + sectionWords(text.section);
    };
    if (failure.rule)
        return words(raft::ruleText(*failure.rule));
    return failure.property ? words(raft::propertyText(*failure.property)) : QString();
}

/// The events that explain a trial's failure, in order: the actions, the leader changes, and what the faulty server did
/// beforehand.
static std::vector<raft::EventIndex> storyboardOf(const raft::Trial& trial) {
    constexpr std::size_t kFrames = 6;
    const raft::Timeline& timeline = *trial.timeline;
    const raft::Failure& failure = *trial.failure;
    const raft::ServerId culprit = timeline.history().record(failure.event).server;
    std::vector<raft::EventIndex> events{failure.event};
    if (failure.broken != raft::kNoEvent && failure.broken > failure.event)
        events.push_back(failure.broken);
    const auto isKeyEvent = [&](raft::EventIndex index) {
        const raft::EventRecord record = timeline.history().record(index);
        constexpr std::uint16_t kTurns =
            raft::mark::kLeader | raft::mark::kElection | raft::mark::kStop | raft::mark::kStart | raft::mark::kClient;
        // A cluster that gets nowhere is given one command after the other.
        if (failure.isStall && (record.marks & raft::mark::kClient) != 0)
            return false;
        if ((record.marks & kTurns) != 0)
            return true;
        if (record.server != culprit || (record.marks & raft::mark::kInteresting) == 0)
            return false;
        const std::vector<raft::Change> changes = timeline.event(index).changes;
        return std::any_of(changes.begin(), changes.end(), [](const raft::Change& each) {
            return each.field == raft::Field::votedFor || each.field == raft::Field::log;
        });
    };
    for (raft::EventIndex index = failure.event; index-- > 0 && events.size() < kFrames;) {
        if (isKeyEvent(index))
            events.insert(events.begin(), index);
    }
    return events;
}

static QLabel* paragraph(const char* name, const QString& text, const char* style = nullptr) {
    auto* label = makeParagraph(name, text);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    if (style)
        label->setProperty(style, true);
    return label;
}

static void addDiagnosis(QVBoxLayout& column, const raft::FailureDiagnosis& diagnosis) {
    if (!diagnosis.handler.empty())
        column.addWidget(
            paragraph("failureHandler", FailureView::tr("Handler: %1").arg(QString::fromStdString(diagnosis.handler))));
    if (!diagnosis.logs.empty()) {
        column.addWidget(paragraph("failureLogsCaption", translatedTemplate(raft::kLogsCaption), "quiet"));
        QLabel* logs = paragraph("failureLogs", QString::fromStdString(raft::listOf(diagnosis.logs, "\n")));
        QFont font;
        font.setFamilies(QFontDatabase::systemFont(QFontDatabase::FixedFont).families());
        logs->setFont(font);
        column.addWidget(logs);
    }
    auto* lines = new QVBoxLayout;
    lines->setSpacing(2);
    column.addLayout(lines);
    for (const std::string& line : diagnosis.lines) {
        QLabel* label = paragraph("failureDetail", QString::fromStdString(line).trimmed());
        label->setIndent(line.starts_with(' ') ? 16 : 0);
        lines->addWidget(label);
    }
}

FailureView::FailureView(const Finding& finding, const ViewState& view, QWidget* parent) : QWidget(parent) {
    const raft::Trial& trial = *finding.front();
    const raft::Failure& failure = *trial.failure;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(4, 0, 4, 4);

    column->addWidget(paragraph("failureText", QString::fromStdString(failure.text), "heading"));
    column->addWidget(
        paragraph("failureCost", labelled(sayText(headingOf(costOf(finding))), sayText(consequenceOf(finding)))));
    if (failure.rule) {
        const QString sentence = sayText(ruleInWords(*failure.rule));
        column->addWidget(paragraph("failureRule", labelled(breachOf(failure), sentence)));
    }
    if (failure.property) {
        const raft::PropertyText& promise = raft::propertyText(*failure.property);
        column->addWidget(paragraph(
            "failureProperty",
            tr("That breaks %1: %2").arg(translatedTemplate(promise.title), translatedTemplate(promise.sentence))));
    }
    QStringList titles;
    for (const raft::Trial* each : finding)
        titles += titleOf(*each);
    // The heading counts a run with random faults by itself.
    const auto situations =
        std::count_if(finding.begin(), finding.end(), [](const raft::Trial* each) { return !each->isWeather; });
    QLabel* seen =
        paragraph("failureSituations",
                  tr("Situations with this failure: %1. Shown here: %2").arg(situations).arg(titles.front()), "quiet");
    seen->setToolTip(titles.join(u'\n'));
    column->addWidget(seen);
    addDiagnosis(*column, failure.diagnosis);
    auto* frames = new FlowLayout(8);
    column->addLayout(frames);
    int number = 0;
    for (const raft::EventIndex event : storyboardOf(trial))
        frames->addWidget(makeFrame(trial, event, ++number, view));
    column->addStretch(1);
}

QWidget* FailureView::makeFrame(const raft::Trial& trial, raft::EventIndex event, int number, const ViewState& view) {
    const raft::Timeline& timeline = *trial.timeline;
    raft::Cluster after = timeline.present();
    const raft::Event shown = timeline.event(event, &after);
    // A moment later, the messages just sent are visible.
    constexpr raft::Time kGlimpse = 3'000;
    scene::Frame frame{after, std::min(after.now() + kGlimpse, after.nextEventTime())};
    frame.options.committedRow = false;
    frame.options.inWindow = false;
    const double scale = view.options().textScale;
    const scene::Size size{204 * scale, 156 * scale};
    // A stage this small would leave out the roles and the votes.
    constexpr double kShrunk = 0.55;
    const scene::Canvas canvas{
        {size.width / kShrunk, size.height / kShrunk}, view.theme(), pictureMeasure(), pictureWords()};
    QPixmap pixels =
        QPixmap::fromImage(toImage(scene::stage(frame, canvas), devicePixelRatioF())
                               .scaledToWidth(qRound(size.width * devicePixelRatioF()), Qt::SmoothTransformation));
    pixels.setDevicePixelRatio(devicePixelRatioF());
    const QString words = headlineWords(raft::headline(shown, after));
    auto* picture = new QLabel;
    picture->setPixmap(pixels);
    picture->setAccessibleName(sayText(raft::explainBriefly(shown, after)));
    picture->setToolTip(picture->accessibleName());
    const bool isWrong = event == trial.failure->event || event == trial.failure->broken;
    QLabel* caption =
        paragraph("frameWords", QStringLiteral("%1  %2").arg(number).arg(words), isWrong ? "trouble" : nullptr);
    caption->setAlignment(Qt::AlignTop);
    caption->setFixedHeight(2 * fontMetrics().lineSpacing() + 4);
    auto* card = named("storyFrame", new QWidget);
    card->setFixedWidth(static_cast<int>(size.width));
    auto* column = makeColumn(card, {}, 3);
    addWidgets(*column, {picture, caption});
    return card;
}

} // namespace raftarium
