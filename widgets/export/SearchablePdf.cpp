// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/SearchablePdf.h"

#include "widgets/paint/PictureFont.h"

#include <QRegularExpression>
#include <QTextLayout>

// Qt does not compress a font's ToUnicode table. Each code in it is replaced by one of the same length, so no offset in
// the file changes.

namespace raftarium {

static constexpr char16_t kFirstRadical = 0x2E80;
static constexpr char16_t kLastRadical = 0x2FDF;
static constexpr char16_t kFirstIdeograph = 0x4E00;
static constexpr char16_t kLastIdeograph = 0x9FFF;

/// The ordinary character that has the same glyph as this radical; the radical itself if there is none.
static char16_t ideographLike(char16_t radical) {
    // Unicode's normalisation does not know the simplified ones, such as 见 and 长, so the font is asked.
    QTextLayout layout(QString(QChar(radical)), widgetFont({20}));
    layout.beginLayout();
    layout.createLine();
    layout.endLayout();
    QString ideographs;
    for (char16_t each = kFirstIdeograph; each <= kLastIdeograph; ++each)
        ideographs += QChar(each);
    for (const QGlyphRun& run : layout.glyphRuns()) {
        const qsizetype place = run.rawFont().glyphIndexesForString(ideographs).indexOf(run.glyphIndexes().value(0));
        if (place >= 0)
            return ideographs[place].unicode();
    }
    return radical;
}

QByteArray searchable(QByteArray pdf) {
    // A line is "<first glyph> <last glyph> [<character> <character> …]", or has one character without brackets.
    static const QRegularExpression code(QStringLiteral("<(2[EF][0-9A-F]{2})>"));
    for (qsizetype begin = pdf.indexOf("beginbfrange\n"); begin >= 0;
         begin = pdf.indexOf("beginbfrange\n", begin + 1)) {
        const QString table = QString::fromLatin1(pdf.mid(begin, pdf.indexOf("endbfrange\n", begin) - begin));
        for (const QRegularExpressionMatch& found : code.globalMatch(table)) {
            const char16_t character = found.captured(1).toUShort(nullptr, 16);
            const qsizetype column = found.capturedStart() - table.lastIndexOf(u'\n', found.capturedStart()) - 1;
            const bool isGlyph = column < QLatin1String("<0000> <0000> ").size();
            if (!isGlyph && character >= kFirstRadical && character <= kLastRadical)
                pdf.replace(begin + found.capturedStart(1), 4,
                            QByteArray::number(ideographLike(character), 16).toUpper());
        }
    }
    return pdf;
}

} // namespace raftarium
