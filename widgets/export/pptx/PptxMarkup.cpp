// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/pptx/PptxMarkup.h"

#include "raftcore/values/Assert.h"
#include "widgets/scene/panels/SlideText.h"
#include "widgets/scene/sheet/Svg.h"

#include <QFile>
#include <QRegularExpression>

namespace raftarium::pptx {

namespace {

/// Points as English Metric Units.
QString emu(double points) {
    constexpr double kPerPoint = 12'700;
    return QString::number(qRound64(points * kPerPoint));
}

QString frameXml(const QRectF& place) {
    return QStringLiteral(R"(<a:xfrm><a:off x="%1" y="%2"/><a:ext cx="%3" cy="%4"/></a:xfrm>)")
        .arg(emu(place.x()), emu(place.y()), emu(place.width()), emu(place.height()));
}

QString fillXml(const char* role) {
    return QStringLiteral(R"(<a:solidFill><a:schemeClr val="%1"/></a:solidFill>)").arg(QLatin1String(role));
}

/// `format` is an element a:rPr.
QString runXml(const QString& text, const QString& format) {
    // PowerPoint reads "_x0041_" as the code of a letter, unless the run ends within it.
    static const QRegularExpression kInsideCode(QStringLiteral("(?<=_)(?=x[0-9A-Fa-f]{4}_)"));
    QStringList lines = text.split(u'\n');
    for (QString& line : lines) {
        for (const QString& piece : std::exchange(line, {}).split(kInsideCode, Qt::SkipEmptyParts))
            line += QStringLiteral("<a:r>%1<a:t>%2</a:t></a:r>").arg(format, xmlText(piece));
    }
    return lines.join(QStringLiteral("<a:br>%1</a:br>").arg(format));
}

/// Sizes and indents stand on the slide, so that its text still fits under another deck's master.
QString paragraphXml(const Paragraph& paragraph, int firstNumber, double fontSize, const QString& language) {
    const auto hundredths = [](double points) { return QString::number(100 * std::max(1, static_cast<int>(points))); };
    QString bullet = QStringLiteral("<a:buNone/>");
    if (paragraph.point == 0)
        bullet = QStringLiteral(R"(<a:buChar char="•"/>)");
    else if (paragraph.point)
        bullet = QStringLiteral(R"(<a:buAutoNum type="arabicPeriod" startAt="%1"/>)").arg(firstNumber);
    const double indent = paragraph.point ? scene::kPointIndent * fontSize : 0;
    QString xml = QStringLiteral(R"(<a:p><a:pPr marL="%1" indent="%2"><a:spcBef><a:spcPts val="0"/></a:spcBef>)"
                                 R"(<a:spcAft><a:spcPts val="%3"/></a:spcAft>%4</a:pPr>)")
                      .arg(emu(indent), emu(-indent), hundredths(scene::kParagraphGap * fontSize), bullet);
    QString color;
    if (paragraph.ink != Ink::plain)
        color = fillXml(paragraph.ink == Ink::quiet ? "tx2" : "accent1");
    for (const Run& run : paragraph.runs)
        xml += runXml(run.text,
                      QStringLiteral(R"(<a:rPr lang="%1" sz="%2"%3>%4</a:rPr>)")
                          .arg(language, hundredths(fontSize), QLatin1String(run.isBold ? R"( b="1")" : ""), color));
    return xml + QStringLiteral("</a:p>");
}

QString textBoxXml(const TextBox& box, int id, const char* name, const char* placeholder, const QString& language) {
    constexpr int kLargestNumber = 32'767;
    QString paragraphs;
    int first = 0;
    int last = 0;
    for (const Paragraph& each : box.paragraphs) {
        // All points of one list name the number of its first.
        const int number = std::min(each.point.value_or(0), kLargestNumber);
        if (last == 0 || number != last + 1)
            first = number;
        last = number;
        paragraphs += paragraphXml(each, first, box.fontSize, language);
    }
    return filled("text-box", {{"id", QString::number(id)},
                               {"name", QLatin1String(name)},
                               {"placeholder", QLatin1String(placeholder)},
                               {"frame", frameXml(box.place)},
                               {"side", emu(box.margins.left())},
                               {"above", emu(box.margins.top())},
                               {"paragraphs", paragraphs.isEmpty() ? QStringLiteral("<a:p/>") : paragraphs}});
}

QString timingXml(int milliseconds, bool hasText) {
    const QString length = QString::number(milliseconds);
    return filled("timing",
                  {{"milliseconds", length},
                   {"text", hasText ? filled("text-appears", {{"milliseconds", length}}) : QString()},
                   {"builds", QLatin1String(hasText ? R"(<p:bldLst><p:bldP spid="3" grpId="0"/></p:bldLst>)" : "")}});
}

} // namespace

QString xmlText(const QString& text) {
    return QString::fromStdString(scene::escaped(text.toStdString())).replace(u'\n', QLatin1String("&#10;"));
}

QString filled(const char* file, const std::map<std::string, QString>& values) {
    static const QRegularExpression kForReaders(QStringLiteral(R"((?s)<!--.*?-->\s*|(?<=[>}])\r?\n *)"));
    static const QRegularExpression kBraces(QStringLiteral(R"(\{\{|\}\})"));
    static const QString kNamespaces =
        QStringLiteral(R"(xmlns:a="%1drawingml/2006/main" xmlns:p="%1presentationml/2006/main" )"
                       R"(xmlns:r="%1officeDocument/2006/relationships")")
            .arg(QLatin1String("http://schemas.openxmlformats.org/"));
    QFile resource(QStringLiteral(":/deck/%1.xml.in").arg(QLatin1String(file)));
    const bool isThere = resource.open(QIODevice::ReadOnly);
    RAFT_ASSERT(isThere);
    // Every second piece is a name. Values are not searched again, so braces in a user's text stay.
    QStringList pieces = QString::fromUtf8(resource.readAll()).remove(kForReaders).split(kBraces);
    for (qsizetype i = 1; i < pieces.size(); i += 2)
        pieces[i] = pieces[i] == u"namespaces" ? kNamespaces : values.at(pieces[i].toStdString());
    return pieces.join(QString());
}

QString slideXml(const Page& page, const QString& language) {
    // The templates give the slide's own group the id 1, its text 3, and its picture 4.
    QString shapes =
        textBoxXml(page.title, 2, "Title", page.isTitle ? R"(type="ctrTitle")" : R"(type="title")", language);
    if (!page.body.paragraphs.empty())
        shapes +=
            textBoxXml(page.body, 3, "Text", page.isTitle ? R"(type="subTitle" idx="1")" : R"(idx="1")", language);
    QString timing;
    if (const std::optional<Picture>& picture = page.picture) {
        shapes += filled(picture->mp4.isEmpty() ? "picture" : "clip",
                         {{"description", xmlText(picture->description)}, {"frame", frameXml(picture->place)}});
        if (!picture->mp4.isEmpty())
            timing = timingXml(picture->milliseconds, !page.body.paragraphs.empty());
    }
    return filled("slide", {{"shapes", shapes}, {"timing", timing}});
}

QString notesXml(const QString& notes, const QString& language) {
    QString paragraphs;
    for (const QString& line : notes.split(u'\n'))
        paragraphs +=
            QStringLiteral("<a:p>%1</a:p>").arg(runXml(line, QStringLiteral(R"(<a:rPr lang="%1"/>)").arg(language)));
    return filled("notes", {{"paragraphs", paragraphs}});
}

} // namespace raftarium::pptx
