// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/pptx/PptxWriter.h"

#include "widgets/export/pptx/PptxMarkup.h"

namespace raftarium::pptx {

namespace {

const QString kPresentation = QStringLiteral("ppt/presentation.xml");
const QString kMaster = QStringLiteral("ppt/slideMasters/slideMaster1.xml");
const QString kNotesMaster = QStringLiteral("ppt/notesMasters/notesMaster1.xml");
const QString kTitleLayout = QStringLiteral("ppt/slideLayouts/slideLayout1.xml");
const QString kContentLayout = QStringLiteral("ppt/slideLayouts/slideLayout2.xml");

/// The way from a part's folder to another part.
QString relativeName(const QString& part, const QString& target) {
    QStringList from = part.split(u'/');
    QStringList to = target.split(u'/');
    from.removeLast();
    while (!from.isEmpty() && from.first() == to.first()) {
        from.removeFirst();
        to.removeFirst();
    }
    return QStringLiteral("../").repeated(from.size()) + to.join(u'/');
}

} // namespace

Writer::Writer(const QString& path, const QString& shown, Properties properties)
    : zip_(path, shown)
    , properties_(std::move(properties)) {
    // Programs that guess the type of a file look at its first members.
    const QString core = QStringLiteral("docProps/core.xml");
    addLinks({}, {{QStringLiteral("document"), "officeDocument", kPresentation},
                  {QStringLiteral("core"),
                   "http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties", core}});
    addPart(core, "package.core-properties", filled("properties", {{"title", xmlText(properties_.title)}}));
}

void Writer::addXml(const QString& name, const QString& xml) {
    zip_.add(name, R"(<?xml version="1.0" encoding="UTF-8" standalone="yes"?>)" + xml.toUtf8());
}

void Writer::addLinks(const QString& part, const std::vector<Link>& links) {
    QString xml;
    for (const Link& link : links) {
        QString type = QLatin1String(link.type);
        if (!type.contains(u'/'))
            type.prepend(QLatin1String("http://schemas.openxmlformats.org/officeDocument/2006/relationships/"));
        xml += QStringLiteral(R"(<Relationship Id="%1" Type="%2" Target="%3"/>)")
                   .arg(link.id, type, relativeName(part, link.target));
    }
    addXml(QString(part).insert(part.lastIndexOf(u'/') + 1, QLatin1String("_rels/")) + QLatin1String(".rels"),
           filled("relationships", {{"links", xml}}));
}

void Writer::addPart(const QString& name, const char* type, const QString& xml, const std::vector<Link>& links) {
    types_ += QStringLiteral(R"(<Override PartName="/%1" ContentType="application/vnd.openxmlformats-%2+xml"/>)")
                  .arg(name, QLatin1String(type));
    addXml(name, xml);
    if (!links.empty())
        addLinks(name, links);
}

raft::Expected<void> Writer::add(const Page& page) {
    const auto numbered = [number = slides_.size() + 1](const char* pattern) {
        return QString::fromLatin1(pattern).arg(number);
    };
    const QString slide = numbered("ppt/slides/slide%1.xml");
    std::vector<Link> links{{QStringLiteral("layout"), "slideLayout", page.isTitle ? kTitleLayout : kContentLayout}};
    for (std::size_t i = 0; i < page.pictures.size(); ++i) {
        const QString suffix = i == 0 ? QString() : QStringLiteral("-%1").arg(i + 1);
        links.push_back({pictureLink(i), "image", numbered("ppt/media/image%1") + suffix + QLatin1String(".png")});
        zip_.add(links.back().target, page.pictures[i].png, ZipFile::Packing::packedAlready);
    }
    if (!page.pictures.empty() && !page.pictures.front().mp4.isEmpty()) {
        // The standard knows only the first link. PowerPoint needs the second for a video inside the file.
        const QString clip = numbered("ppt/media/media%1.mp4");
        links.push_back({QStringLiteral("video"), "video", clip});
        links.push_back(
            {QStringLiteral("media"), "http://schemas.microsoft.com/office/2007/relationships/media", clip});
        zip_.add(clip, page.pictures.front().mp4, ZipFile::Packing::packedAlready);
        // A clip mostly begins with the still of the slide before.
        const bool isKnown = page.pictures.front().poster == lastStill_;
        links.push_back({QStringLiteral("poster"), "image",
                         isKnown ? QStringLiteral("ppt/media/image%1.png").arg(slides_.size())
                                 : numbered("ppt/media/poster%1.png")});
        if (!isKnown)
            zip_.add(links.back().target, page.pictures.front().poster, ZipFile::Packing::packedAlready);
    }
    lastStill_ = page.pictures.empty() ? QByteArray() : page.pictures.front().png;
    if (!page.notes.isEmpty()) {
        hasNotes_ = true;
        links.push_back({QStringLiteral("notes"), "notesSlide", numbered("ppt/notesSlides/notesSlide%1.xml")});
        addPart(links.back().target, "officedocument.presentationml.notesSlide",
                notesXml(page.notes, properties_.language),
                {{QStringLiteral("master"), "notesMaster", kNotesMaster}, {QStringLiteral("slide"), "slide", slide}});
    }
    addPart(slide, "officedocument.presentationml.slide", slideXml(page, properties_.language), links);
    slides_.push_back({numbered("slide%1"), "slide", slide});
    return zip_.status();
}

void Writer::addMasters() {
    const auto hex = [](const QColor& color) { return color.name().mid(1).toUpper(); };
    const QString theme = filled("theme", {{"ground", hex(properties_.ground)},
                                           {"panel", hex(properties_.panel)},
                                           {"ink", hex(properties_.ink)},
                                           {"quiet", hex(properties_.quiet)},
                                           {"accent", hex(properties_.accent)}});
    // Each master must have a theme of its own.
    const auto addTheme = [&](int number) {
        const QString name = QStringLiteral("ppt/theme/theme%1.xml").arg(number);
        addPart(name, "officedocument.theme", theme);
        return Link{QStringLiteral("theme"), "theme", name};
    };
    addPart(kMaster, "officedocument.presentationml.slideMaster", filled("master"),
            {{QStringLiteral("title"), "slideLayout", kTitleLayout},
             {QStringLiteral("content"), "slideLayout", kContentLayout},
             addTheme(1)});
    for (const auto& [name, file] : {std::pair(kTitleLayout, "title-layout"), {kContentLayout, "content-layout"}})
        addPart(name, "officedocument.presentationml.slideLayout", filled(file),
                {{QStringLiteral("master"), "slideMaster", kMaster}});
    if (hasNotes_)
        addPart(kNotesMaster, "officedocument.presentationml.notesMaster", filled("notes-master"), {addTheme(2)});
}

raft::Expected<void> Writer::finish() {
    constexpr int kFirstSlideId = 256;
    addMasters();
    QString slides;
    for (int id = kFirstSlideId; const Link& slide : slides_)
        slides += QStringLiteral(R"(<p:sldId id="%1" r:id="%2"/>)").arg(id++).arg(slide.id);
    std::vector<Link> links = slides_;
    links.push_back({QStringLiteral("master"), "slideMaster", kMaster});
    links.push_back({QStringLiteral("theme"), "theme", QStringLiteral("ppt/theme/theme1.xml")});
    links.push_back({QStringLiteral("settings"), "presProps", QStringLiteral("ppt/presProps.xml")});
    addPart(links.back().target, "officedocument.presentationml.presProps", filled("settings"));
    links.push_back({QStringLiteral("view"), "viewProps", QStringLiteral("ppt/viewProps.xml")});
    addPart(links.back().target, "officedocument.presentationml.viewProps", filled("view"));
    links.push_back({QStringLiteral("tables"), "tableStyles", QStringLiteral("ppt/tableStyles.xml")});
    addPart(links.back().target, "officedocument.presentationml.tableStyles", filled("table-styles"));
    QString notes;
    if (hasNotes_) {
        links.push_back({QStringLiteral("notes"), "notesMaster", kNotesMaster});
        notes = QStringLiteral(R"(<p:notesMasterIdLst><p:notesMasterId r:id="notes"/></p:notesMasterIdLst>)");
    }
    addPart(kPresentation, "officedocument.presentationml.presentation.main",
            filled("presentation", {{"slides", slides}, {"notes", notes}}), links);
    addXml(QStringLiteral("[Content_Types].xml"), filled("types", {{"parts", types_}}));
    return zip_.finish();
}

} // namespace raftarium::pptx
