// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/files/SearchablePdf.h"

#include "widgets/paint/PictureFont.h"

#include <QBuffer>
#include <QHash>
#include <QPdfWriter>
#include <QRawFont>
#include <QRegularExpression>
#include <QTextLayout>

// A font has one glyph for a character such as 文 and for the radical of that shape, and Qt's ToUnicode table names the
// radical. Qt does not compress that table. Each code in it is replaced by one of the same length, so no offset in the
// file changes.

namespace raftarium {

static constexpr char16_t kFirstRadical = 0x2E80;
static constexpr char16_t kLastRadical = 0x2FDF;
static constexpr char16_t kFirstIdeograph = 0x4E00;
static constexpr char16_t kLastIdeograph = 0x9FFF;

/// For each font that was asked, its glyphs for all ideographs in order.
using IdeographGlyphs = QHash<QRawFont, QList<quint32>>;

static QString allIdeographs() {
    QString ideographs;
    for (char16_t each = kFirstIdeograph; each <= kLastIdeograph; ++each)
        ideographs += QChar(each);
    return ideographs;
}

/// The ordinary character that has the same glyph as this radical; the radical itself if there is none.
static char16_t ideographLike(char16_t radical, IdeographGlyphs& known) {
    // Unicode's normalisation does not know the simplified ones, such as 见 and 长, so the font is asked.
    QTextLayout layout(QString(QChar(radical)), widgetFont({20}));
    layout.beginLayout();
    layout.createLine();
    layout.endLayout();
    for (const QGlyphRun& run : layout.glyphRuns()) {
        QList<quint32>& glyphs = known[run.rawFont()];
        if (glyphs.empty())
            glyphs = run.rawFont().glyphIndexesForString(allIdeographs());
        if (const qsizetype place = glyphs.indexOf(run.glyphIndexes().value(0)); place >= 0)
            return static_cast<char16_t>(kFirstIdeograph + place);
    }
    return radical;
}

static void replaceRadicals(QByteArray& pdf) {
    IdeographGlyphs known;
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
                            QByteArray::number(ideographLike(character, known), 16).toUpper());
        }
    }
}

QByteArray searchablePdf(const QPageSize& page, const std::string& title,
                         const std::function<void(QPdfWriter&)>& write) {
    QByteArray pdf;
    QBuffer buffer(&pdf);
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setTitle(QString::fromStdString(title));
    writer.setCreator(QStringLiteral("Raftarium"));
    writer.setPageSize(page);
    writer.setPageMargins({});
    writer.setResolution(72);
    write(writer);
    replaceRadicals(pdf);
    return pdf;
}

} // namespace raftarium
