// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/reasons/GlossaryTips.h"

#include "raftcore/values/Typesetting.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/scene/words/Glossary.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/shipped/Topics.h"
#include "widgets/text/Catalogue.h"

#include <QAbstractItemView>
#include <QAbstractTextDocumentLayout>
#include <QCoreApplication>
#include <QHelpEvent>
#include <QLabel>
#include <QRegularExpression>
#include <QStringList>
#include <QTextCursor>
#include <QTextDocument>
#include <QToolTip>

// Finds the word under the pointer, and looks it up.

namespace raftarium {

static QString scenarioTitle(const char* name) {
    const auto scenario = shippedScenario(QString::fromLatin1(name));
    return scenario ? QString::fromStdString(scenario->title) : QString();
}

/// The lesson about the word that was explained last.
static std::uint32_t lastLesson = 0;

std::uint32_t lessonOfLastWord() { return lastLesson; }

static QStringList formsOf(const raft::GlossaryEntry& entry) {
    static const QRegularExpression between(QStringLiteral("[ 、]"));
    QStringList forms{translatedTemplate(entry.word)};
    if (*entry.forms != 0)
        forms += translatedTemplate(entry.forms).split(between);
    return forms;
}

QString meaningOf(const QString& word) {
    if (word.size() < 2)
        return {};
    for (const raft::GlossaryEntry& entry : raft::glossary()) {
        const QStringList forms = formsOf(entry);
        // A capital letter may just start a sentence, but a lower-case one is significant: "stimmen" is not "Stimmen".
        if (!forms.contains(word) && !forms.contains(word[0].toLower() + word.mid(1)))
            continue;
        lastLesson = entry.lesson;
        //: A word of Raft, what it means, the title of a scenario that shows it, and a lesson
        return QCoreApplication::translate("GlossaryTips", "%1: %2\nScenario: %3\n%4 (F2 opens it)")
            .arg(forms.front(), translatedTemplate(entry.meaning), scenarioTitle(entry.scenario),
                 lessonName(entry.lesson));
    }
    return {};
}

/// The word at a place. In Chinese, it is the longest word of the glossary that lies over the place.
static QString wordAt(const scene::PlaceInText& place) {
    const std::string_view text = place.text;
    if (!raft::beginsWide(text.substr(place.position)))
        return QString::fromStdString(scene::wordAround(text, place.position));
    std::string longest;
    for (const raft::GlossaryEntry& entry : raft::glossary()) {
        for (const QString& each : formsOf(entry)) {
            const std::string form = each.toStdString();
            const std::size_t begin = text.rfind(form, place.position);
            if (begin != std::string_view::npos && begin + form.size() > place.position && form.size() > longest.size())
                longest = form;
        }
    }
    return QString::fromStdString(longest);
}

QString withMeaning(const QString& words, const scene::Picture& picture, QPoint place) {
    const scene::Point point{static_cast<double>(place.x()), static_cast<double>(place.y())};
    const QString meaning = meaningOf(wordAt(scene::characterAt(picture, pictureMeasure(), point)));
    return words.isEmpty() || meaning.isEmpty() ? words + meaning : words + QStringLiteral("\n\n") + meaning;
}

/// The word of a label that is at this place.
static QString wordIn(const QLabel& label, QPoint place) {
    QTextDocument document;
    document.setDefaultFont(label.font());
    document.setDocumentMargin(0);
    if (label.textFormat() == Qt::RichText)
        document.setHtml(label.text());
    else
        document.setPlainText(label.text());
    const QRect inside =
        label.contentsRect().adjusted(label.margin(), label.margin(), -label.margin(), -label.margin());
    document.setTextWidth(label.wordWrap() ? inside.width() : -1);
    QRectF text(QPointF(std::max(0, label.indent()), 0), document.size());
    if ((label.alignment() & Qt::AlignVCenter) != 0)
        text.moveTop((inside.height() - text.height()) / 2);
    if ((label.alignment() & Qt::AlignRight) != 0)
        text.moveLeft(inside.width() - text.width());
    const int position =
        document.documentLayout()->hitTest(QPointF(place - inside.topLeft()) - text.topLeft(), Qt::ExactHit);
    if (position < 0)
        return {};
    const QString plain = document.toPlainText();
    if (const scene::PlaceInText found{plain.toStdString(), plain.left(position).toStdString().size()};
        raft::beginsWide(std::string_view(found.text).substr(found.position)))
        return wordAt(found);
    QTextCursor cursor(&document);
    cursor.setPosition(position);
    cursor.select(QTextCursor::WordUnderCursor);
    return cursor.selectedText();
}

/// The text of a cell in a list or table, with the meaning of its first glossary word; empty if it has none.
static QString meaningIn(const QAbstractItemView& view, QPoint place) {
    const QModelIndex index = view.indexAt(place);
    const QString text = index.data().toString();
    const QString tip = index.data(Qt::ToolTipRole).toString();
    for (scene::PlaceInText at{text.toStdString(), 0}; at.position < at.text.size(); ++at.position) {
        const QString meaning = meaningOf(wordAt(at));
        if (!meaning.isEmpty())
            return (tip.isEmpty() ? text : tip) + QStringLiteral("\n\n") + meaning;
    }
    return {};
}

bool GlossaryTips::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::ToolTip)
        return QObject::eventFilter(watched, event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QString meaning;
    if (const auto* label = qobject_cast<QLabel*>(watched); label && label->toolTip().isEmpty())
        meaning = meaningOf(wordIn(*label, help->pos()));
    else if (const auto* list = watched->parent() ? qobject_cast<QAbstractItemView*>(watched->parent()) : nullptr)
        meaning = meaningIn(*list, help->pos());
    if (meaning.isEmpty())
        return QObject::eventFilter(watched, event);
    QToolTip::showText(help->globalPos(), meaning, qobject_cast<QWidget*>(watched));
    return true;
}

} // namespace raftarium
