// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/exercises/WorksheetFiles.h"
#include "widgets/export/SearchablePdf.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/text/Catalogue.h"

#include <QAbstractTextDocumentLayout>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>
#include <QTextDocument>

// The sheet and its key for people: the same parts as Markdown and as PDF.

namespace raftarium {

namespace exercises = raft::exercises;

namespace {

constexpr const char* kNameLine = QT_TRANSLATE_NOOP("text", "Name:");

/// The line of indexes, and then a label and the terms for each row; empty where there is no entry.
QList<QStringList> cellsOfExercise(const exercises::Exercise& exercise) {
    if (exercise.rows.empty())
        return {};
    QList<QStringList> cells{{sayText(QT_TRANSLATE_NOOP("text", "Index"))}};
    for (raft::Index index = 1; index <= exercise.lastIndex(); ++index)
        cells.front() += QString::number(index);
    for (const exercises::Row& row : exercise.rows) {
        QStringList line(cells.front().size());
        line.front() = sayText(row.label);
        auto column = static_cast<qsizetype>(row.firstIndex);
        for (const raft::Term term : row.terms)
            line[column++] = QString::number(term);
        cells += line;
    }
    return cells;
}

/// The labels of the lines to write on.
QStringList blanksOf(const exercises::Exercise& exercise) {
    const exercises::Kind kind = exercise.id.kind;
    const char* first = kind == exercises::Kind::winners   ? QT_TRANSLATE_NOOP("text", "Answer:")
                        : kind == exercises::Kind::entries ? QT_TRANSLATE_NOOP("text", "Safe entries (index and term):")
                        : kind == exercises::Kind::reply   ? QT_TRANSLATE_NOOP("text", "Log afterwards:")
                                                           : nullptr;
    return (first ? QStringList(sayText(first)) : QStringList()) << sayText(QT_TRANSLATE_NOOP("text", "Reason:"));
}

/// The name of an exercise opens its answer, so only the key has it.
QString headingOfExercise(const exercises::Exercise& exercise, std::size_t position, SheetSide side) {
    const QString heading = sayText({QT_TRANSLATE_NOOP("text", "Exercise %1"), {raft::number(position + 1)}});
    return side == SheetSide::key ? heading + QStringLiteral(" · ") + QString::fromStdString(exercise.id.name())
                                  : heading;
}

QString titleOfSide(const exercises::Worksheet& sheet, std::size_t variant, SheetSide side) {
    const QString title = variantTitle(sheet, variant);
    return side == SheetSide::key ? sayText({QT_TRANSLATE_NOOP("text", "%1: answer key"), {title.toStdString()}})
                                  : title;
}

QString markdownOfExercise(const exercises::Exercise& exercise, SheetSide side) {
    QStringList parts{sayText(exercise.question), u'*' + sayText(exercise.assumptions) + u'*'};
    QStringList lines;
    for (const QStringList& cells : cellsOfExercise(exercise)) {
        lines += QStringLiteral("| %1 |").arg(cells.join(u" | "));
        if (lines.size() == 1)
            lines += QStringLiteral("|---|") + QStringLiteral(":-:|").repeated(cells.size() - 1);
    }
    parts += std::exchange(lines, {}).join(u'\n');
    if (side == SheetSide::key) {
        parts << QStringLiteral("**%1**").arg(sayText(wordsOf(exercise.answer, exercise))) << sayText(exercise.reason);
    } else {
        for (const raft::Text& choice : exercise.choices)
            lines += QStringLiteral("- [ ] ") + sayText(choice);
        parts << lines.join(u'\n') << blanksOf(exercise);
    }
    parts.removeAll(QString());
    return parts.join(u"\n\n");
}

QString blankLineHtml(const QString& label) {
    return QStringLiteral("<table width='100%' style='border-collapse:collapse'><tr><td style='padding-top:14px; "
                          "border-bottom:1px solid gray'>%1&nbsp;</td></tr></table>")
        .arg(label.toHtmlEscaped());
}

QString answerHtml(const exercises::Exercise& exercise, SheetSide side) {
    if (side == SheetSide::key)
        return QStringLiteral("<p><b>%1</b></p><p>%2</p>")
            .arg(sayText(wordsOf(exercise.answer, exercise)).toHtmlEscaped(), sayText(exercise.reason).toHtmlEscaped());
    QString html;
    for (const raft::Text& choice : exercise.choices)
        html += QStringLiteral("<p>○&nbsp; %1</p>").arg(sayText(choice).toHtmlEscaped());
    for (const QString& label : blanksOf(exercise))
        html += blankLineHtml(label);
    return html + blankLineHtml({});
}

/// Puts blocks on A4 pages, and never divides one. Lengths are in pixels of 1/96 inch.
class SheetPrinter {
public:
    explicit SheetPrinter(QPdfWriter& writer) : writer_(writer), painter_(&writer) { painter_.scale(0.75, 0.75); }

    void beginVariant(const QString& title) {
        title_ = title;
        beginPage(1);
    }

    void add(const QString& html) {
        layOut(html);
        if (y_ + text_.size().height() > kBottom) {
            beginPage(page_ + 1);
            layOut(html);
        }
        paintAt(y_);
        y_ += text_.size().height() + 22;
    }

private:
    static constexpr double kMargin = 64;
    static constexpr double kWidth = 666;
    static constexpr double kBottom = 1050;

    void beginPage(int page) {
        if (std::exchange(page_, page) != 0)
            writer_.newPage();
        layOut(QStringLiteral("<p align='center'><small>%1 · %2</small></p>").arg(title_.toHtmlEscaped()).arg(page));
        paintAt(kBottom + 12);
        y_ = kMargin;
    }

    void layOut(const QString& html) {
        text_.setDefaultFont(widgetFont({14}));
        text_.setUseDesignMetrics(true);
        text_.setDefaultStyleSheet(
            QStringLiteral("p, h2, h4 { margin: 5px 0 } small { font-size: 12px } h2 { font-size: 22px }"));
        text_.setHtml(html);
        text_.setTextWidth(kWidth);
    }

    void paintAt(double y) {
        // The window's palette may be dark.
        QAbstractTextDocumentLayout::PaintContext context;
        context.palette.setColor(QPalette::Text, Qt::black);
        painter_.save();
        painter_.translate(kMargin, y);
        text_.documentLayout()->draw(&painter_, context);
        painter_.restore();
    }

    QPdfWriter& writer_;
    QPainter painter_;
    QTextDocument text_;
    QString title_;
    int page_ = 0;
    double y_ = 0;
};

} // namespace

QString variantTitle(const exercises::Worksheet& sheet, std::size_t variant) {
    return sayText({sheet.size() == 1 ? QT_TRANSLATE_NOOP("text", "Exercises on Raft")
                                      : QT_TRANSLATE_NOOP("text", "Exercises on Raft, variant %1"),
                    {std::string(1, static_cast<char>('A' + variant))}});
}

QString exerciseHtml(const exercises::Exercise& exercise) {
    QString rows;
    for (const QStringList& cells : cellsOfExercise(exercise)) {
        const bool isHead = rows.isEmpty();
        rows += QStringLiteral("<tr><th align='left' style='padding:2px 12px 2px 0'>%1</th>")
                    .arg(cells.front().toHtmlEscaped());
        for (const QString& cell : cells.mid(1)) {
            rows += (isHead || cell.isEmpty()
                         ? QStringLiteral("<td width='34' align='center' valign='middle'><small>%1</small></td>")
                         : QStringLiteral("<td align='center' style='border:1px solid black; padding:2px'>%1</td>"))
                        .arg(cell);
        }
        rows += QStringLiteral("</tr>");
    }
    return QStringLiteral("<p>%1</p><p><small>%2</small></p>")
               .arg(sayText(exercise.question).toHtmlEscaped(), sayText(exercise.assumptions).toHtmlEscaped()) +
           (rows.isEmpty()
                ? rows
                : QStringLiteral("<table style='border-collapse:collapse; margin-bottom:6px'>%1</table>").arg(rows));
}

QByteArray worksheetMarkdown(const exercises::Worksheet& sheet, SheetSide side) {
    QStringList parts;
    for (std::size_t variant = 0; variant < sheet.size(); ++variant) {
        parts += QStringLiteral("# ") + titleOfSide(sheet, variant, side);
        if (side == SheetSide::questions)
            parts += sayText(kNameLine);
        for (std::size_t i = 0; i < sheet[variant].size(); ++i)
            parts << QStringLiteral("## ") + headingOfExercise(sheet[variant][i], i, side)
                  << markdownOfExercise(sheet[variant][i], side);
    }
    return parts.join(u"\n\n").toUtf8() + '\n';
}

QByteArray worksheetPdf(const exercises::Worksheet& sheet, SheetSide side) {
    return searchablePdf(
        QPageSize(QPageSize::A4), titleOfSide(exercises::Worksheet(1), 0, side).toStdString(), [&](QPdfWriter& writer) {
            SheetPrinter printer(writer);
            for (std::size_t variant = 0; variant < sheet.size(); ++variant) {
                const QString title = titleOfSide(sheet, variant, side);
                printer.beginVariant(title);
                printer.add(QStringLiteral("<h2>%1</h2>").arg(title.toHtmlEscaped()) +
                            (side == SheetSide::key ? QString() : blankLineHtml(sayText(kNameLine))));
                for (std::size_t i = 0; i < sheet[variant].size(); ++i) {
                    const exercises::Exercise& exercise = sheet[variant][i];
                    printer.add(
                        QStringLiteral("<h4>%1</h4>").arg(headingOfExercise(exercise, i, side).toHtmlEscaped()) +
                        exerciseHtml(exercise) + answerHtml(exercise, side));
                }
            }
        });
}

} // namespace raftarium
