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
QString paragraphXml(const Paragraph& paragraph, int firstNumber, const TextBox& box, double gap,
                     const QString& language) {
    constexpr int kDeepestLevel = 8;
    const auto hundredths = [](double points) { return QString::number(100 * static_cast<int>(points)); };
    QString bullet = QStringLiteral("<a:buNone/>");
    if (paragraph.point == 0)
        bullet = QStringLiteral(R"(<a:buChar char="%1"/>)").arg(QChar(paragraph.depth % 2 == 0 ? u'•' : u'–'));
    else if (paragraph.point)
        bullet = QStringLiteral(R"(<a:buAutoNum type="arabicPeriod" startAt="%1"/>)").arg(firstNumber);
    if (paragraph.point)
        bullet.prepend(QLatin1String(R"(<a:buClr><a:schemeClr val="accent1"/></a:buClr>)"));
    const double step = scene::kPointIndent * box.fontSize;
    const double indent = paragraph.point ? step : 0;
    QString more;
    if (paragraph.depth > 0)
        more = QStringLiteral(R"( lvl="%1")").arg(std::min(paragraph.depth, kDeepestLevel));
    if (paragraph.alignment != Qt::AlignLeft)
        more += QLatin1String(paragraph.alignment == Qt::AlignRight ? R"( algn="r")" : R"( algn="ctr")");
    QString xml = QStringLiteral(R"(<a:p><a:pPr marL="%1" indent="%2"%3><a:spcBef><a:spcPts val="0"/></a:spcBef>)"
                                 R"(<a:spcAft><a:spcPts val="%4"/></a:spcAft>%5</a:pPr>)")
                      .arg(emu(indent + paragraph.depth * step), emu(-indent), more, hundredths(gap), bullet);
    QString look;
    if (paragraph.ink != Ink::plain)
        look = fillXml(paragraph.ink == Ink::quiet ? "tx2" : "accent1");
    // Only placeholders get the theme's font by themselves.
    look += QStringLiteral(R"(<a:latin typeface="%1"/>)").arg(QLatin1String(box.isCode ? "Courier New" : "+mn-lt"));
    const QString size = hundredths(std::max(1.0, box.fontSize));
    for (const Run& run : paragraph.runs)
        xml += runXml(run.text, QStringLiteral(R"(<a:rPr lang="%1" sz="%2"%3>%4</a:rPr>)")
                                    .arg(language, size, QLatin1String(run.isBold ? R"( b="1")" : ""), look));
    // An empty cell would have the usual size, and stretch its row.
    if (paragraph.runs.empty())
        xml += QStringLiteral(R"(<a:endParaRPr sz="%1"/>)").arg(size);
    return xml + QStringLiteral("</a:p>");
}

QString paragraphsXml(const TextBox& box, double gap, const QString& language) {
    constexpr int kLargestNumber = 32'767;
    QString paragraphs;
    // For each open list, the numbers of its first and its last point.
    std::vector<std::pair<int, int>> lists;
    for (const Paragraph& each : box.paragraphs) {
        lists.resize(static_cast<std::size_t>(each.depth) + 1);
        auto& [first, last] = lists.back();
        // All points of one list name the number of its first.
        const int number = std::min(each.point.value_or(0), kLargestNumber);
        if (last == 0 || number != last + 1)
            first = number;
        last = number;
        paragraphs += paragraphXml(each, first, box, gap, language);
    }
    return paragraphs.isEmpty() ? QStringLiteral("<a:p/>") : paragraphs;
}

/// Without a placeholder, it is a box that the slide's layout does not have.
QString textBoxXml(const TextBox& box, int id, const char* name, const char* placeholder, const QString& language) {
    const double gap = box.isCode ? 0 : scene::kParagraphGap * box.fontSize;
    return filled(placeholder ? "text-box" : "own-text-box",
                  {{"id", QString::number(id)},
                   {"name", QLatin1String(name)},
                   {"placeholder", QLatin1String(placeholder)},
                   {"frame", frameXml(box.place)},
                   {"ground", box.isCode ? fillXml("bg2") : QStringLiteral("<a:noFill/>")},
                   {"side", emu(box.margins.left())},
                   {"above", emu(box.margins.top())},
                   {"paragraphs", paragraphsXml(box, gap, language)}});
}

QString tableXml(const Table& table, int id, const QString& language) {
    QString grid;
    for (const double width : table.columns)
        grid += QStringLiteral(R"(<a:gridCol w="%1"/>)").arg(emu(width));
    QString rows;
    auto cell = table.cells.begin();
    for (const double height : table.rows) {
        const bool isHead = rows.isEmpty();
        rows += QStringLiteral(R"(<a:tr h="%1">)").arg(emu(height));
        for (std::size_t i = 0; i < table.columns.size(); ++i, ++cell)
            rows += filled("table-cell", {{"paragraphs", paragraphsXml(*cell, 0, language)},
                                          {"side", emu(cell->margins.left())},
                                          {"above", emu(cell->margins.top())},
                                          {"rule", emu(isHead ? 1.5 : 0.5)},
                                          {"ruleFill", fillXml(isHead ? "accent1" : "tx2")}});
        rows += QLatin1String("</a:tr>");
    }
    return filled("table", {{"id", QString::number(id)},
                            {"frame", frameXml(table.place).replace(QLatin1String("a:xfrm"), QLatin1String("p:xfrm"))},
                            {"grid", grid},
                            {"rows", rows}});
}

QString timingXml(int milliseconds, bool hasText) {
    const QString length = QString::number(milliseconds);
    // The template numbers its own nodes up to 6.
    int id = 7;
    const auto appears = [&](const char* shape, const char* group) {
        id += 2;
        return filled("appears", {{"milliseconds", length},
                                  {"id", QString::number(id - 2)},
                                  {"nextId", QString::number(id - 1)},
                                  {"shape", QLatin1String(shape)},
                                  {"group", QLatin1String(group)}});
    };
    QString appearing = appears("5", "");
    if (hasText)
        appearing += appears("3", R"( grpId="0")");
    return filled("timing",
                  {{"milliseconds", length},
                   {"appearing", appearing},
                   {"videoId", QString::number(id)},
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
    // The templates give the slide's own group the id 1, its text 3, its clip 4, and the clip's still 5.
    const char* title = page.isTitle ? R"(type="ctrTitle")" : R"(type="title")";
    const char* body = page.isTitle ? R"(type="subTitle" idx="1")" : R"(idx="1")";
    const bool hasTitle = !page.title.paragraphs.empty();
    QString shapes = hasTitle ? textBoxXml(page.title, 2, "Title", title, language) : QString();
    if (!page.body.paragraphs.empty())
        shapes += textBoxXml(page.body, 3, "Text", hasTitle ? body : title, language);
    QString timing;
    int id = 4;
    for (std::size_t i = 0; i < page.pictures.size(); ++i) {
        const Picture& picture = page.pictures[i];
        if (!picture.mp4.isEmpty()) {
            shapes += filled("clip", {{"frame", frameXml(picture.place)}});
            timing = timingXml(picture.milliseconds, !page.body.paragraphs.empty());
            ++id;
        }
        shapes += filled("picture", {{"id", QString::number(id++)},
                                     {"link", pictureLink(i)},
                                     {"description", xmlText(picture.description)},
                                     {"frame", frameXml(picture.place)}});
    }
    for (const TextBox& box : page.moreText)
        shapes += textBoxXml(box, id++, box.isCode ? "Code" : "Text", nullptr, language);
    for (const Table& table : page.tables)
        shapes += tableXml(table, id++, language);
    return filled("slide", {{"shapes", shapes}, {"timing", timing}});
}

QString pictureLink(std::size_t position) {
    return QStringLiteral("picture") + (position == 0 ? QString() : QString::number(position + 1));
}

QString notesXml(const QString& notes, const QString& language) {
    QString paragraphs;
    for (const QString& line : notes.split(u'\n'))
        paragraphs +=
            QStringLiteral("<a:p>%1</a:p>").arg(runXml(line, QStringLiteral(R"(<a:rPr lang="%1"/>)").arg(language)));
    return filled("notes", {{"paragraphs", paragraphs}});
}

} // namespace raftarium::pptx
