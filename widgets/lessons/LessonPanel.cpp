// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/LessonPanel.h"

#include "widgets/controls/ChoiceButton.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/WrappingButton.h"
#include "widgets/paint/PicturePainter.h"

#include <QHBoxLayout>
#include <QIntValidator>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimer>
#include <QVBoxLayout>

#include <array>
#include <utility>

// Everything below the title is rebuilt for each step, question and answer.

namespace raftarium {

QString lessonHtml(const std::string& text) {
    QString html;
    for (const raft::TextRun& run : raft::runsOf(text)) {
        const QString words = QString::fromStdString(run.text).toHtmlEscaped();
        html += run.isBold || run.isCode ? QStringLiteral("<b>%1</b>").arg(words) : words;
    }
    return html;
}

/// How long it takes until new texts are laid out, in milliseconds.
static constexpr int kLayoutDelay = 30;

static QLabel* makeText(const std::string& text, const char* name) {
    auto* label = makeParagraph(name, lessonHtml(text));
    label->setTextFormat(Qt::RichText);
    return label;
}

void StepBars::show(std::size_t present, std::size_t all) {
    present_ = present;
    all_ = all;
    update();
}

void StepBars::paintEvent(QPaintEvent* /*event*/) {
    const scene::Theme& theme = view_.theme();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    // With more steps than this, the bars are drawn closer together.
    constexpr std::size_t kMostWithGaps = 20;
    const double gap = all_ > kMostWithGaps ? 1 : 4;
    const double each = (width() + gap) / static_cast<double>(std::max<std::size_t>(all_, 1));
    for (std::size_t i = 0; i < all_; ++i) {
        painter.setBrush(toQColor(i == present_ ? theme.ink : i < present_ ? theme.accent : theme.track));
        painter.drawRoundedRect(QRectF(each * static_cast<double>(i), 0, each - gap, height()), 2, 2);
    }
}

LessonPanel::LessonPanel(LessonPlayer& lessons, const ViewState& view, QWidget* parent)
    : QWidget(parent)
    , lessons_(lessons)
    , view_(view)
    , title_(makeParagraph("lessonTitle"))
    , place_(styled("quiet", makeParagraph("lessonPlace")))
    , bars_(new StepBars(view))
    , area_(new QScrollArea) {
    setObjectName(QStringLiteral("lesson"));
    makeColumn(this, {}, 0)->addWidget(area_, 1);
    auto* inside = new QWidget;
    column_ = makeColumn(inside, {15, 8, 15, 2}, 6);
    auto* head = makeRow(nullptr, {}, 8);
    head->addWidget(title_, 3);
    head->addWidget(place_, 2);
    place_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    column_->addLayout(head);
    column_->addWidget(bars_);
    column_->addStretch(1);
    putInto(*area_, inside);
    connect(&lessons, &LessonPlayer::changed, this, &LessonPanel::refresh);
    connect(&lessons, &LessonPlayer::opened, this, [this] {
        isNew_ = true;
        shownState_.clear();
    });
    connect(&lessons, &LessonPlayer::textWanted, this, &LessonPanel::scrollToWhatMatters);
    // The scroll range changes only after new texts or a new size have been laid out.
    connect(area_->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this] {
        if (isKept_)
            scrollToWhatMatters();
    });
    connect(area_->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { isKept_ = false; });
    // With a selection, Enter may open its menu instead.
    connect(&view, &ViewState::selectionChanged, this, &LessonPanel::showEnter);
    refresh();
}

void LessonPanel::setFollowing(const QString& title) {
    following_ = title;
    shownState_.clear();
    refresh();
}

void LessonPanel::addBelowText(QWidget* below) { column_->insertWidget(column_->count() - 1, below); }

void LessonPanel::keyPressEvent(QKeyEvent* event) {
    // Enter presses a button only if it was focused with Tab; otherwise Enter goes to the lesson.
    auto* button = qobject_cast<QPushButton*>(focusWidget());
    if (isEnterPress(*event) && button != nullptr && button->hasFocus() && !button->isChecked())
        button->click();
    else
        QWidget::keyPressEvent(event);
}

void LessonPanel::refresh() {
    if (const QString state = lessons_.cardKey(); state != shownState_) {
        shownState_ = state;
        const auto card = lessons_.card(view_.options().presentation);
        fill(card ? &*card : nullptr);
    }
    showPicked();
    showEnter();
}

QPushButton* LessonPanel::makeButton(const std::string& text, const char* name, void (LessonPlayer::*verb)()) {
    auto* button = named(name, new WrappingButton(QString::fromStdString(text)));
    button->setAutoDefault(false);
    // A click must not move the focus.
    button->setFocusPolicy(Qt::TabFocus);
    // The click replaces the content of the panel, including this button, so it must be handled later.
    connect(button, &QPushButton::clicked, &lessons_, verb, Qt::QueuedConnection);
    return button;
}

void LessonPanel::fill(const scene::LessonCard* card) {
    static constexpr std::array<const char*, 5> kNames{"lessonText", "lessonRequest", "lessonNote", "lessonHeading",
                                                       "lessonReply"};
    const bool hadFocus = focusWidget() != nullptr && focusWidget()->hasFocus();
    choices_.clear();
    number_ = nullptr;
    confirm_ = nullptr;
    isKept_ = false;
    delete content_;
    delete std::exchange(navigation_, nullptr);
    content_ = new QWidget;
    auto* column = makeColumn(content_, {0, 2, 0, 0}, 7);
    column_->insertWidget(2, content_);
    bars_->setVisible(card != nullptr);
    place_->setVisible(card != nullptr);
    if (card == nullptr)
        return fillNone();
    title_->setText(QString::fromStdString(card->title));
    place_->setText(QString::fromStdString(card->place));
    bars_->show(card->at, card->steps);
    const auto addQuiet = [column](QPushButton* button) {
        column->addWidget(styled("quietChoice", button), 0, Qt::AlignLeft);
    };
    for (const scene::LessonLine& line : card->lines) {
        QLabel* label = makeText(line.text, kNames[static_cast<std::size_t>(line.role)]);
        label->setProperty("quiet", line.role == scene::LessonLine::Role::quiet);
        label->setProperty("heading", line.role == scene::LessonLine::Role::heading);
        column->addWidget(label);
    }
    if (!card->hint.empty())
        addQuiet(makeButton(card->hint, "lessonHint", &LessonPlayer::showHint));
    if (card->question)
        fillQuestion(*card->question);
    for (const scene::LessonOutcome& outcome : card->outcomes)
        fillOutcome(outcome);
    if (!card->showAgain.empty())
        addQuiet(makeButton(card->showAgain, "showAgain", &LessonPlayer::showAgain));
    fillNavigation(*card);
    // A question that is asked again has an introduction above it.
    const bool isAgain = lessons_.guide()->stop().isAgain && card->question;
    const bool isFromTop = std::exchange(isNew_, false) || isAgain;
    QTimer::singleShot(kLayoutDelay, content_, [this, isFromTop] {
        if (isFromTop)
            area_->verticalScrollBar()->setValue(0);
        else
            scrollToWhatMatters();
    });
    // The widget that had the focus is gone.
    if (hadFocus)
        (number_ != nullptr ? static_cast<QWidget*>(number_) : this)->setFocus();
}

/// If not everything fits, scrolls to the question and its text, or to the result of the learner's answer or action:
/// just far enough to show all of it, but never past its beginning.
void LessonPanel::scrollToWhatMatters() {
    constexpr int kMargin = 4;
    isKept_ = true;
    const auto find = [this](const char* name) { return content_->findChildren<QWidget*>(QLatin1String(name)); };
    const QWidget* first = nullptr;
    const QWidget* last = nullptr;
    for (const auto& [begin, end] :
         {std::pair("lessonText", "question"), std::pair("outcome", "showAgain"),
          std::pair("lessonReply", "lessonReply"), std::pair("lessonHeading", "lessonText")}) {
        if (last == nullptr && !find(begin).empty() && !find(end).empty()) {
            first = find(begin).first();
            last = find(end).last();
        }
    }
    int place = 0;
    if (last != nullptr) {
        const auto topOf = [this](const QWidget* part) { return part->mapTo(area_->widget(), QPoint(0, 0)).y(); };
        const int bottom = topOf(last) + last->height() + kMargin;
        const int room = area_->viewport()->height();
        place = std::min(topOf(first) - kMargin, bottom - room);
        // The question itself must always be visible.
        if (const auto asked = find("questionText"); !asked.empty())
            place = std::max(place, topOf(asked.first()) + asked.first()->height() + kMargin - room);
    }
    area_->verticalScrollBar()->setValue(std::max(0, place));
}

void LessonPanel::fillNone() {
    title_->setText(tr("No lesson is open"));
    content_->layout()->addWidget(
        makeText(tr("The lessons follow the Raft paper, section by section.").toStdString(), "lessonText"));
    auto* choose = named("chooseLesson", new QPushButton(tr("Choose a lesson…")));
    connect(choose, &QPushButton::clicked, this, &LessonPanel::chooseWanted, Qt::QueuedConnection);
    content_->layout()->addWidget(choose);
}

void LessonPanel::fillQuestion(const scene::LessonQuestion& question) {
    auto* frame = named("question", new QFrame);
    auto* column = makeColumn(frame, {10, 7, 10, 7}, 4);
    column->addWidget(makeText(question.text, "questionText"));
    QBoxLayout* answers = makeColumn(nullptr, {}, 4);
    column->addLayout(answers);
    // Below the stage, the panel is wide and low.
    const auto turn = [this, answers, count = static_cast<int>(question.choices.size())] {
        const bool isLow = width() > 1.5 * height() && width() > 8 * count * fontMetrics().height();
        answers->setDirection(isLow ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
        return false;
    };
    turn();
    new EventHandler(*frame, *this, QEvent::Resize, [turn](QEvent& /*event*/) { return turn(); });
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        const QString key = QString::number(i + 1);
        auto* button = new ChoiceButton(key, QString::fromStdString(question.choices[i]));
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QPushButton::clicked, this, [this, key] { lessons_.pick(key); });
        answers->addWidget(button, 1);
        choices_.append(button);
    }
    if (question.choices.empty())
        fillNumber(question, *column);
    content_->layout()->addWidget(frame);
}

void LessonPanel::fillNumber(const scene::LessonQuestion& question, QVBoxLayout& column) {
    auto* row = new QHBoxLayout;
    number_ = named("answerNumber", new QLineEdit);
    number_->setValidator(new QIntValidator(0, 999'999'999, number_));
    number_->setFixedWidth(90);
    number_->setAccessibleName(QString::fromStdString(question.text));
    connect(number_, &QLineEdit::textEdited, &lessons_, &LessonPlayer::pick);
    row->addWidget(number_);
    row->addWidget(styled("quiet", makeText(question.hint, "answerHint")), 1);
    column.addLayout(row);
}

void LessonPanel::fillOutcome(const scene::LessonOutcome& outcome) {
    auto* frame = styled("explained", named("outcome", new QFrame));
    auto* column = makeColumn(frame, {10, 6, 10, 6}, 3);
    column->addWidget(styled("quiet", makeText(outcome.question, "explainedQuestion")));
    column->addWidget(makeText(outcome.verdict, "explainedAnswer"));
    column->addWidget(makeText(outcome.text, "explanation"));
    if (!outcome.correction.empty())
        column->addWidget(makeText(outcome.correction, "correction"));
    content_->layout()->addWidget(frame);
}

/// The back and next buttons, and the one that returns to the lesson from wherever the learner has gone.
void LessonPanel::fillNavigation(const scene::LessonCard& card) {
    if (!card.save.empty()) {
        auto* keep = named("saveResult", new WrappingButton(QString::fromStdString(card.save)));
        connect(keep, &QPushButton::clicked, this, &LessonPanel::resultWanted, Qt::QueuedConnection);
        content_->layout()->addWidget(keep);
    }
    if (const auto kind = raft::exercises::kindAfterLesson(lessons_.source().number); kind && card.at == card.steps) {
        auto* practise = named("practiseLesson", new WrappingButton(tr("Practise")));
        connect(practise, &QPushButton::clicked, this, [this, kind = *kind] { emit practiceWanted(kind); });
        content_->layout()->addWidget(practise);
    }
    navigation_ = new QWidget;
    auto* column = makeColumn(navigation_, {15, 4, 15, 2}, 6);
    if (!card.waits.empty())
        column->addWidget(makeText(card.waits, "lessonWaits"));
    // In a narrow panel or with large text, the buttons take several lines.
    auto* row = new FlowLayout(8);
    row->setLastAtEnd(card.question || !card.next.empty() || (!card.again.empty() && !following_.isEmpty()));
    addNavigation(card, *row);
    column->addLayout(row);
    layout()->addWidget(navigation_);
}

void LessonPanel::addNavigation(const scene::LessonCard& card, FlowLayout& row) {
    const auto add = [&](const std::string& text, const char* name, void (LessonPlayer::*verb)(), bool isPrimary) {
        QPushButton* button = text.empty() ? nullptr : makeButton(text, name, verb);
        if (button != nullptr) {
            button->setProperty("primary", isPrimary);
            row.addWidget(button);
        }
        return button;
    };
    add(card.comeBack, "comeBack", &LessonPlayer::comeBack, card.isComeBackUsual);
    // At the start there is no way back, so the offer of a review has that place.
    if (card.at == 0 && !card.canGoBack && countReview_() > 0) {
        auto* review = named("reviewMissed", new WrappingButton(tr("Review (%1)").arg(countReview_())));
        review->setToolTip(tr("Review what you missed earlier (%1)").arg(countReview_()));
        connect(review, &QPushButton::clicked, this, &LessonPanel::reviewWanted, Qt::QueuedConnection);
        row.addWidget(review);
    } else if (QPushButton* back = add(card.back, "lessonBack", &LessonPlayer::back, false)) {
        back->setEnabled(card.canGoBack);
    }
    add(tr("Leave").toStdString(), "leaveLesson", &LessonPlayer::leave, false)->setProperty("quietChoice", true);
    if (card.question) {
        add(card.question->skip, "dontKnow", &LessonPlayer::dontKnow, false)->setProperty("quietChoice", true);
        confirm_ = add(card.question->confirm, "confirm", &LessonPlayer::confirm, true);
    }
    add(card.next, "lessonNext", &LessonPlayer::next, card.isNextUsual);
    add(card.again, "startLessonAgain", &LessonPlayer::startAgain, false);
    // Where "Next" was, so that one click too many does no harm.
    if (card.at == card.steps && !following_.isEmpty()) {
        content_->layout()->addWidget(
            styled("quiet", makeParagraph("followingTitle", tr("Next lesson: %1").arg(following_))));
        auto* following = named("followingLesson", new WrappingButton(tr("Next lesson")));
        connect(following, &QPushButton::clicked, this, &LessonPanel::followingWanted, Qt::QueuedConnection);
        row.addWidget(styled("primary", following));
    }
}

/// Marks the button that Enter presses.
void LessonPanel::showEnter() {
    static const QString kEnterMark = QStringLiteral(" ⏎");
    static constexpr std::array<std::pair<const char*, raft::EnterKey>, 5> kButtons{
        {{"confirm", raft::EnterKey::answers},
         {"dontKnow", raft::EnterKey::admits},
         {"comeBack", raft::EnterKey::comesBack},
         {"lessonNext", raft::EnterKey::goesOn},
         {"followingLesson", raft::EnterKey::nothing}}};
    for (const auto& [name, key] : kButtons) {
        auto* button = findChild<QPushButton*>(QString::fromLatin1(name));
        if (button == nullptr)
            continue;
        const QString plain = button->text().remove(kEnterMark);
        button->setText(key == lessons_.enterKey() && !lessons_.leavesEnter() ? plain + kEnterMark : plain);
    }
}

void LessonPanel::showPicked() {
    const QString picked = lessons_.picked();
    for (qsizetype i = 0; i < choices_.size(); ++i)
        choices_[i]->setChecked(picked == QString::number(i + 1));
    if (number_ != nullptr && number_->text() != picked)
        number_->setText(picked);
    if (confirm_ != nullptr)
        confirm_->setEnabled(!picked.isEmpty());
}

} // namespace raftarium
