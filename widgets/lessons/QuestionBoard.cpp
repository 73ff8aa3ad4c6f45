// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/QuestionBoard.h"

#include "widgets/paint/PicturePainter.h"

#include <QPainter>

// A label that paints its text as a picture, so that slides show the same.

namespace raftarium {

QuestionBoard::QuestionBoard(const LessonPlayer& lessons, const ViewState& view, QWidget* parent)
    : QLabel(parent)
    , lessons_(lessons)
    , view_(view) {
    setObjectName(QStringLiteral("questionBoard"));
    setTextFormat(Qt::PlainText);
    connect(&lessons, &LessonPlayer::changed, this, &QuestionBoard::refresh);
    connect(&view, &ViewState::themeChanged, this, qOverload<>(&QWidget::update));
    refresh();
}

void QuestionBoard::setLetters(double pixels) {
    letters_ = pixels;
    update();
}

void QuestionBoard::setLectureText(const scene::SlideText& text) {
    lectureText_ = text;
    refresh();
}

void QuestionBoard::setNews(const QString& news) {
    news_ = raft::literalLine(news.toStdString());
    refresh();
}

scene::SlideText QuestionBoard::paragraphs() const {
    using Style = scene::SlideParagraph::Style;
    const auto card = lessons_.card(true);
    if (!card && !lectureText_.empty() && !news_.empty())
        return lectureText_ + scene::SlideText{{news_, Style::accent}};
    if (!card)
        return lectureText_;
    if (!card->question && !lessons_.isThere())
        return {};
    const raft::Guide& guide = *lessons_.guide();
    scene::SlideText text;
    if (guide.isOver() || lessons_.isComing()) {
        for (const scene::LessonLine& line : card->lines)
            text.push_back({line.text, line.role == scene::LessonLine::Role::quiet ? Style::quiet : Style::plain});
        return text;
    }
    const raft::LessonStop& stop = guide.stop();
    const raft::LessonStep& step = guide.step();
    // Of several answers, those that the class has read already give way to the latest.
    for (const std::size_t position : stop.questions) {
        const raft::PlayedQuestion& played = stop.lesson->parts[stop.part].steps[stop.step].questions[position];
        if (!card->outcomes.empty() && played.shown == guide.place())
            text = text + scene::answerText(step.questions[position], played);
    }
    if (!text.empty())
        return text;
    text = scene::stepText(step);
    if (guide.question())
        return text + scene::questionText(*guide.question(), lessons_.picked().toUInt());
    if (guide.phase() == raft::Guide::Phase::acts)
        return text;
    if (guide.isDone() && !scene::learnedFrom(step).empty())
        return {{scene::learnedFrom(step)}};
    // Keep the questions while the run shows the answer, so that the class knows what to look for.
    for (const std::size_t position : stop.questions)
        text.push_back({step.questions[position].text, Style::strong});
    return text;
}

void QuestionBoard::refresh() {
    shown_ = paragraphs();
    QStringList lines;
    for (const scene::SlideParagraph& paragraph : shown_)
        lines += QString::fromStdString(raft::withoutMarkup(paragraph.text));
    lines.removeAll(QString());
    setText(lines.join(QLatin1Char('\n')));
    update();
}

scene::Picture QuestionBoard::picture() const { return scene::slideText(shown_, letters_, view_.canvasFor(*this)); }

void QuestionBoard::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    PicturePainter().paint(painter, picture());
}

} // namespace raftarium
