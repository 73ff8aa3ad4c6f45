// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/files/PdfOutline.h"

#include <QRegularExpression>
#include <QStringEncoder>

// Qt writes no outlines. A PDF may be updated by appending objects and a table of their offsets (ISO 32000, 7.5.6), so
// that nothing that Qt wrote has to move.

namespace raftarium {

static QString capturedIn(const QString& text, const QString& pattern) {
    return QRegularExpression(pattern, QRegularExpression::DotMatchesEverythingOption).match(text).captured(1);
}

void addOutline(QByteArray& pdf, const QStringList& titles) {
    const QString text = QString::fromLatin1(pdf);
    const auto dictionary = [&text](const QString& object) {
        return capturedIn(text, QStringLiteral(R"(\n%1 0 obj\s*<<(.*?)>>\s*endobj)").arg(object));
    };
    const QString trailer = text.mid(text.lastIndexOf(QLatin1String("trailer")));
    const QString root = capturedIn(trailer, QStringLiteral(R"(/Root (\d+))"));
    const QString catalog = dictionary(root);
    const QStringList pages = capturedIn(dictionary(capturedIn(catalog, QStringLiteral(R"(/Pages (\d+))"))),
                                         QStringLiteral(R"(/Kids\s*\[(.*?)\])"))
                                  .split(u'R');
    const qsizetype outline = capturedIn(trailer, QStringLiteral(R"(/Size (\d+))")).toInt();
    const qsizetype last = outline + titles.size() - titles.count(QString());
    if (last == outline)
        return;

    QString table = QStringLiteral("xref\n0 1\n0000000000 65535 f \n");
    const auto append = [&](qsizetype object, const QString& fields) {
        table += QStringLiteral("%1 1\n%2 00000 n \n").arg(object).arg(pdf.size(), 10, 10, QLatin1Char('0'));
        pdf += QStringLiteral("%1 0 obj\n<<%2>>\nendobj\n").arg(object).arg(fields).toLatin1();
    };
    const auto link = [](const char* name, qsizetype object) {
        return QStringLiteral(" /%1 %2 0 R").arg(QLatin1String(name)).arg(object);
    };
    append(root.toInt(), catalog + link("Outlines", outline));
    append(outline, QStringLiteral("/Type /Outlines /Count %1").arg(last - outline) + link("First", outline + 1) +
                        link("Last", last));
    qsizetype item = outline;
    for (qsizetype page = 0; page < titles.size(); ++page) {
        if (titles[page].isEmpty())
            continue;
        ++item;
        const QByteArray title = QStringEncoder(QStringEncoder::Utf16BE).encode(titles[page]);
        append(item, QStringLiteral("/Title <FEFF%1> /Dest [%2R /Fit]")
                             .arg(QString::fromLatin1(title.toHex()), pages.value(page)) +
                         link("Parent", outline) + (item > outline + 1 ? link("Prev", item - 1) : QString()) +
                         (item < last ? link("Next", item + 1) : QString()));
    }
    const QString kept =
        capturedIn(trailer, QStringLiteral("<<(.*)>>")).remove(QRegularExpression(QStringLiteral(R"(/Size \d+)")));
    pdf += QStringLiteral("%1trailer\n<<%2/Size %4 /Prev %3>>\nstartxref\n%5\n%%EOF\n")
               .arg(table, kept, capturedIn(trailer, QStringLiteral(R"(startxref\s+(\d+))")))
               .arg(last + 1)
               .arg(pdf.size())
               .toLatin1();
}

} // namespace raftarium
