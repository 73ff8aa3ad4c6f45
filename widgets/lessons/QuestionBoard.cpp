// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/QuestionBoard.h"

#include "widgets/lessons/LessonPanel.h"
#include "widgets/paint/PicturePainter.h"

// A single label holds everything, so that it all scales together.

namespace raftarium {

QuestionBoard::QuestionBoard(const LessonPlayer& lessons, const ViewState& view, QWidget* parent)
    : QLabel(parent)
    , lessons_(lessons)
    , view_(view) {
    setObjectName(QStringLiteral("questionBoard"));
    setTextFormat(Qt::RichText);
    setWordWrap(true);
    setAutoFillBackground(true);
    connect(&lessons, &LessonPlayer::changed, this, &QuestionBoard::refresh);
    connect(&view, &ViewState::themeChanged, this, [this] { setLetters(letters_); });
    refresh();
}

void QuestionBoard::setLetters(int pixels) {
    letters_ = pixels;
    setStyleSheet(QStringLiteral("QLabel#questionBoard { font-size: %1px; padding: %2px %3px; background: %4; }")
                      .arg(pixels)
                      .arg(pixels / 2)
                      .arg(pixels)
                      .arg(toQColor(view_.theme().panel).name()));
    refresh();
}

QString QuestionBoard::paragraph(const std::string& text, double size, scene::Color color) const {
    if (text.empty())
        return {};
    return QStringLiteral("<p style='margin:0 0 %1px 0; font-size:%2px; color:%3'>%4</p>")
        .arg(letters_ / 4)
        .arg(static_cast<int>(letters_ * size))
        .arg(toQColor(color).name(), lessonHtml(text));
}

/// The numbered choices. The marked one is the lecturer's pick, or the actual answer.
QString QuestionBoard::choicesHtml(const std::vector<std::string>& choices, std::size_t chosen, bool isAnswer) const {
    if (choices.empty())
        return {};
    const scene::Theme& theme = view_.theme();
    QString html = QStringLiteral("<table cellspacing='0'>");
    for (std::size_t i = 0; i < choices.size(); ++i) {
        const bool isChosen = i + 1 == chosen;
        const QString words = QString::fromStdString(choices[i]).toHtmlEscaped();
        html +=
            QStringLiteral(
                "<tr><td style='padding-right:16px; color:%1'><b>%2</b></td><td style='color:%3'>%4</td></tr>")
                .arg(toQColor(theme.accent).name(), isChosen && isAnswer ? QStringLiteral("✓") : QString::number(i + 1),
                     toQColor(isAnswer && !isChosen ? theme.soft : theme.ink).name(),
                     isChosen ? QStringLiteral("<b>%1</b>").arg(words) : words);
    }
    return html + QStringLiteral("</table>");
}

/// A single answer is shown among all its choices. Of several answers, only the right choice of each is shown.
QString QuestionBoard::outcomeHtml(const scene::LessonOutcome& outcome, bool isAlone) const {
    const scene::Theme& theme = view_.theme();
    const bool hasChoices = isAlone && !outcome.choices.empty();
    return paragraph(outcome.question, 0.8, theme.soft) +
           (hasChoices ? choicesHtml(outcome.choices, outcome.rightChoice, true)
                       : paragraph(outcome.verdict, isAlone ? 1.5 : 1, theme.ink)) +
           paragraph(outcome.text, 0.8, theme.ink);
}

QString QuestionBoard::html() const {
    const auto card = lessons_.card();
    if (!card || (!card->question && !lessons_.isThere()))
        return {};
    const raft::Guide& guide = *lessons_.guide();
    const scene::Theme& theme = view_.theme();
    QString html;
    if (guide.isOver() || lessons_.isComing()) {
        for (const scene::LessonLine& line : card->lines)
            html += paragraph(line.text, 1, line.role == scene::LessonLine::Role::quiet ? theme.soft : theme.ink);
        return html;
    }
    for (const scene::LessonOutcome& outcome : card->outcomes)
        html += outcomeHtml(outcome, card->outcomes.size() == 1);
    if (!html.isEmpty())
        return html;
    html = paragraph(scene::storyOf(guide.step()), 0.8, theme.soft);
    if (card->question)
        return html + paragraph("**" + card->question->text + "**", 1, theme.ink) +
               choicesHtml(card->question->choices, lessons_.picked().toUInt(), false);
    if (guide.phase() == raft::Guide::Phase::acts)
        return html + paragraph(raft::partsOf(guide.step()).request, 1, theme.ink) +
               paragraph("⏎ " + card->next, 0.8, theme.soft);
    if (guide.isDone() && !scene::learnedFrom(guide.step()).empty())
        return html + paragraph(scene::learnedFrom(guide.step()), 1, theme.ink);
    // Keep the questions while the run shows the answer, so that the class knows what to look for.
    for (const std::size_t position : guide.stop().questions)
        html += paragraph("**" + guide.step().questions[position].text + "**", 1, theme.ink);
    return html;
}

void QuestionBoard::refresh() {
    const QString words = html();
    if (text() != words)
        setText(words);
    setVisible(!words.isEmpty());
}

} // namespace raftarium
