// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/reasons/WhyPanel.h"

#include "raftcore/library/References.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/scene/frame/Narration.h"
#include "widgets/scene/words/Describe.h"
#include "widgets/shipped/Topics.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/TimeWords.h"
#include "widgets/views/reasons/Link.h"

#include <QLabel>
#include <QPushButton>

// Labels that are refilled whenever the last event changes.

namespace raftarium {

/// How many consequences to name at most, and how many events to search for them.
static constexpr int kMostEffects = 3;
static constexpr raft::EventIndex kFarthestEffect = 2000;

WhyPanel::WhyPanel(const Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
                   QWidget* parent)
    : QScrollArea(parent)
    , session_(session)
    , player_(player)
    , book_(book)
    , view_(view)
    , answer_(withMarkup(makeLinkLabel("whyForetold")))
    , eventHeading_(styled("quiet", named("whyEventHeading", new QLabel(tr("About the last event:")))))
    , sentence_(makeLinkLabel("whySentence"))
    , more_(makeLinkLabel("whyMore"))
    , chips_(new QWidget)
    , rule_(makeLinkLabel("whyRule"))
    , lesson_(withMarkup(makeLinkLabel("whyLesson")))
    , otherChips_(new QWidget)
    , otherRule_(makeLinkLabel("whyOtherRule"))
    , changes_(withMarkup(makeLinkLabel("whyChanges")))
    , links_(withMarkup(makeLinkLabel("whyLinks")))
    , updater_(new ThrottledUpdate(*this, [this] { refresh(); })) {
    setObjectName(QStringLiteral("why"));
    for (QWidget* row : {chips_, otherChips_})
        row->setLayout(new FlowLayout(6));
    auto* inside = new QWidget;
    auto* column = makeColumn(inside, {15, 12, 15, 10}, 8);
    addWidgets(*column, {answer_, eventHeading_, sentence_, changes_, chips_, rule_, links_, more_, otherChips_,
                         otherRule_, lesson_});
    column->addStretch(1);
    for (QWidget* widget : std::initializer_list<QWidget*>{eventHeading_, chips_, rule_, otherChips_, otherRule_})
        widget->hide();
    putInto(*this, inside);
    connect(links_, &QLabel::linkActivated, this,
            [this](const QString& link) { emit eventWanted(link.toULongLong()); });
    connect(changes_, &QLabel::linkActivated, this, [this](const QString& link) {
        const raft::Change& change = shown_.changes[link.toULongLong()];
        emit originWanted(shown_.record.index, {change.server, change.field, change.peer, 0, change.key});
    });
    for (const QLabel* label : {lesson_, answer_})
        connect(label, &QLabel::linkActivated, this, [this](const QString& link) { emit lessonWanted(link.toUInt()); });
    connect(&session, &Session::momentStays, updater_, &ThrottledUpdate::ask);
    connect(&player, &Player::stateChanged, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::selectionChanged, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::themeChanged, updater_, &ThrottledUpdate::ask);
}

QString WhyPanel::text() const {
    return more_->isHidden() ? sentence_->text() : sentence_->text() + QLatin1Char('\n') + more_->text();
}

/// What the chosen message would do if it arrived now, tried out on a copy of the cluster.
QString WhyPanel::prediction(std::uint64_t message) const {
    const auto predicted = raft::foretell(session_.cluster(), message);
    return predicted
               ? tr("The chosen message, if it arrived now: %1").arg(sayText(*predicted))
               : tr("The chosen message cannot arrive now: %1").arg(errorText(predicted.error(), session_.cluster()));
}

/// Answers the likely question about the chosen thing, with a link to its lesson.
QString WhyPanel::diagnosis() const {
    const raft::Cluster& cluster = session_.cluster();
    const scene::Id chosen = view_.selected().value_or(scene::Id());
    const auto answer = scene::answerAbout(cluster, chosen);
    if (!answer)
        return {};
    QString pattern = QStringLiteral("%1");
    if (chosen.subject == scene::Subject::entry)
        pattern =
            tr("Entry %1 of %2: %3").arg(chosen.number).arg(nameOf(cluster, chosen.server).toHtmlEscaped(), pattern);
    const std::uint32_t number = lessonAbout(answer->rule);
    return sentences({pattern.arg(sayText(answer->text).toHtmlEscaped()), link(number, lessonName(number))});
}

std::optional<raft::explore::FutureQuestion> WhyPanel::openQuestion() const {
    using scene::Subject;
    const scene::Id chosen = view_.selected().value_or(scene::Id());
    // Every run begins without a leader, which raises no question.
    const bool isAboutLeader = chosen.subject != Subject::entry && chosen.subject != Subject::server &&
                               chosen.subject != Subject::client && chosen.subject != Subject::message &&
                               session_.events() > 0;
    if (session_.hidesFuture() || (!isAboutLeader && chosen.subject != Subject::entry))
        return std::nullopt;
    const auto answer = scene::answerAbout(session_.cluster(), chosen);
    if (!answer || answer->outlook == raft::Outlook::reached)
        return std::nullopt;
    const raft::Host* host = session_.cluster().findHost(chosen.server);
    if (isAboutLeader || !host || !host->server.state().persistent.log.has(chosen.number))
        return raft::explore::FutureQuestion();
    return raft::explore::FutureQuestion{raft::explore::Topic::commitment, chosen.server, chosen.number};
}

void WhyPanel::addSearched(QWidget* searched) {
    const auto place = [this, searched] {
        auto* column = static_cast<QBoxLayout*>(widget()->layout());
        const bool isAsked = view_.selected() && view_.selected()->subject == scene::Subject::entry;
        column->removeWidget(searched);
        // Nobody leads during every election; whoever steps through one wants to read about the event first.
        column->insertWidget(column->indexOf(isAsked ? answer_ : lesson_) + 1, searched);
    };
    connect(&view_, &ViewState::selectionChanged, searched, place);
    place();
}

void WhyPanel::answerChosen() {
    const auto& chosen = view_.selected();
    const bool isMessage =
        chosen && chosen->subject == scene::Subject::message && session_.cluster().findMessage(chosen->number);
    QString words;
    if (!session_.hidesFuture())
        words = isMessage ? prediction(chosen->number).toHtmlEscaped() : diagnosis();
    answer_->setText(words);
    answer_->setVisible(!words.isEmpty());
    // Otherwise the event's rule would be read as the reason for this answer.
    eventHeading_->setVisible(!words.isEmpty() && session_.events() > 0);
}

void WhyPanel::refresh() {
    answerChosen();
    if (session_.events() == 0) {
        showBeginning();
        return;
    }
    // While the story is told, this explains the event of its step.
    const raft::EventIndex step = player_.tellsStory() ? session_.playback().line().events : 0;
    const scene::ExplainedEvent explained = book_.at((step > 0 ? step : session_.events()) - 1);
    shown_ = explained.event;
    const scene::WhyContent why = scene::whyContent(explained.explanation, pictureWords());
    sentence_->setText(QString::fromStdString(why.sentence));
    more_->setText(QString::fromStdString(raft::listOf(why.more, "\n")));
    more_->setVisible(!why.more.empty());
    showRules(why.rules);
    changes_->setText(changesTable(why.changes));
    changes_->setVisible(!why.changes.empty());
    links_->setText(causeLine(explained.event.record) + relatedLines(explained.event) +
                    effectLines(explained.event.record));
    links_->setVisible(!links_->text().isEmpty());
    layOutNow();
}

/// Resizes every text immediately: with a deferred layout, they would be painted over each other.
void WhyPanel::layOutNow() {
    QWidget* inside = widget();
    QStringList texts;
    for (const QLabel* label : inside->findChildren<QLabel*>())
        texts += label->isHidden() ? QString() : label->text();
    if (std::exchange(laidOut_, texts) == texts)
        return;
    inside->layout()->activate();
    const int width = viewport()->width();
    inside->resize(width, std::max(viewport()->height(), inside->layout()->heightForWidth(width)));
    inside->layout()->activate();
}

void WhyPanel::showBeginning() {
    sentence_->setText(tr("Nothing has happened yet. Press Space to play, or Right for the first event."));
    showRules({});
    for (QLabel* label : {more_, changes_, links_})
        label->hide();
    layOutNow();
}

/// Shows the sentence's rule first, with its text. A click on one of the other rules shows that rule's text.
void WhyPanel::showRules(const std::vector<scene::RuleContent>& rules) {
    // The link has the theme's colour, which can change while the rules stay.
    if (const std::uint32_t number = rules.empty() ? 0 : lessonAbout(rules.front().rule); number != 0)
        lesson_->setText(link(number, lessonName(number)));
    if (rules == shownRules_)
        return;
    shownRules_ = rules;
    for (QWidget* row : {chips_, otherChips_})
        qDeleteAll(row->findChildren<QPushButton*>(QString(), Qt::FindDirectChildrenOnly));
    for (std::size_t i = 0; i < rules.size(); ++i)
        addChip(rules[i], i == 0 ? chips_ : otherChips_, i == 0 ? rule_ : otherRule_);
    rule_->setText(rules.empty() ? QString() : QString::fromStdString(rules.front().sentence));
    for (QWidget* part : std::initializer_list<QWidget*>{chips_, rule_, lesson_})
        part->setVisible(!rules.empty());
    otherChips_->setVisible(rules.size() > 1);
    otherRule_->hide();
    for (QWidget* row : {chips_, otherChips_})
        row->updateGeometry();
}

void WhyPanel::addChip(const scene::RuleContent& rule, QWidget* row, QLabel* text) {
    const QString sentence = QString::fromStdString(rule.sentence);
    const auto add = [row](const std::string& words, const QString& tip) {
        auto* chip = styled("chip", new QPushButton(QString::fromStdString(words)));
        chip->setToolTip(tip);
        chip->setAccessibleDescription(tip);
        chip->setFocusPolicy(Qt::TabFocus);
        row->layout()->addWidget(chip);
        chip->show();
        return chip;
    };
    connect(add(rule.title, sentence), &QPushButton::clicked, this, [this, sentence, text] {
        text->setText(sentence);
        text->show();
        layOutNow();
    });
    const std::vector<raft::Reference> cited = raft::referencesIn(rule.section);
    for (const raft::Reference& each : cited) {
        // A single one keeps the word before it: "unlike dissertation 4.1".
        const std::string words =
            cited.size() == 1 ? rule.section : rule.section.substr(each.begin, each.end - each.begin);
        QPushButton* chip = named("sectionChip", add(words, tr("Open this section of the paper")));
        connect(chip, &QPushButton::clicked, this, [this, chip] { emit sectionWanted(chip->text()); });
    }
}

/// The changed values as a table. Each old value links to the event that wrote it.
QString WhyPanel::changesTable(const std::vector<scene::WhyContent::Change>& changes) const {
    const QString soft = toQColor(view_.theme().soft).name();
    QString table = QStringLiteral("<table cellspacing='0' cellpadding='2'>");
    for (std::size_t i = 0; i < changes.size(); ++i) {
        const auto& [what, from, to] = changes[i];
        table += QStringLiteral("<tr><td style='color:%1; padding-right:14px'>%2</td><td style='padding-right:10px'>%3"
                                "</td><td style='color:%1; padding-right:10px'>→</td><td><b>%4</b></td></tr>")
                     .arg(soft, QString::fromStdString(what).toHtmlEscaped(), link(i, QString::fromStdString(from)),
                          QString::fromStdString(to).toHtmlEscaped());
    }
    return table + QStringLiteral("</table>");
}

/// Links to what a commit is based on, and to who learns of it.
QString WhyPanel::relatedLines(const raft::Event& event) const {
    QString lines;
    for (const raft::RelatedEvent& part : raft::eventsRelatedTo(session_.timeline(), event, session_.shown()))
        lines += linkTo(part.event, part.isCause ? tr("← %1, at %2") : tr("→ %1, at %2"), sayText(part.text));
    return lines;
}

QString WhyPanel::link(std::uint64_t target, const QString& words) const {
    return linkHtml(target, words, view_.theme().accent);
}

QString WhyPanel::linkTo(raft::EventIndex event, const QString& pattern, const QString& words) const {
    const QString time = timeWords(session_.timeline().history().record(event).time);
    return QStringLiteral("<p style='margin:2px 0'>%1</p>").arg(link(event, pattern.arg(words, time)));
}

QString WhyPanel::causeLine(const raft::EventRecord& record) const {
    return record.cause == raft::kNoEvent
               ? QString()
               : linkTo(record.cause, tr("← because %1, at %2"), headlineWords(book_.at(record.cause).headline));
}

QString WhyPanel::effectLines(const raft::EventRecord& record) const {
    const raft::EventIndex end = std::min(session_.shown(), record.index + kFarthestEffect);
    QString lines;
    int found = 0;
    for (raft::EventIndex next = record.index + 1; next < end && found < kMostEffects; ++next) {
        if (session_.timeline().history().record(next).cause != record.index)
            continue;
        lines += linkTo(next, tr("→ leads to %1, at %2"), headlineWords(book_.at(next).headline));
        ++found;
    }
    return lines;
}

} // namespace raftarium
