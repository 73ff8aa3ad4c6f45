// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/DeckFile.h"

#include "widgets/export/PictureFile.h"
#include "widgets/export/VideoFile.h"
#include "widgets/export/files/StagedFiles.h"
#include "widgets/export/pptx/PptxWriter.h"
#include "widgets/text/Languages.h"

#include <QFile>
#include <QFileInfo>
#include <QLocale>

namespace raftarium {

namespace {

pptx::Paragraph deckParagraph(const scene::SlideParagraph& text) {
    using Style = scene::SlideParagraph::Style;
    pptx::Paragraph paragraph;
    for (const raft::TextRun& run : raft::runsOf(text.text))
        paragraph.runs.push_back({QString::fromStdString(run.text), run.isBold || text.style == Style::strong});
    if (text.style == Style::quiet)
        paragraph.ink = pptx::Ink::quiet;
    else if (text.style == Style::accent)
        paragraph.ink = pptx::Ink::accent;
    return paragraph;
}

pptx::TextBox deckTitle(const std::string& title, const scene::TextPlace& place) {
    return {toQRect(place.box), place.fontSize, {pptx::Paragraph{{{QString::fromStdString(title)}}}}};
}

pptx::Page deckTextPage(const TextSlidePainter& slide, const scene::Canvas& canvas) {
    const scene::TextSlidePicture layout = scene::textSlide(slide.title(), slide.slide(), slide.isTitle(), canvas);
    pptx::Page page{
        slide.isTitle(), deckTitle(slide.title(), layout.heading), {toQRect(layout.body.box), layout.body.fontSize}};
    for (const std::string& text : slide.slide().paragraphs) {
        const std::size_t marker = raft::markerLength(text);
        page.body.paragraphs.push_back(deckParagraph({text.substr(marker)}));
        if (marker > 0)
            page.body.paragraphs.back().point = QByteArray::fromStdString(text.substr(0, marker - 2)).toInt();
    }
    if (const Illustration picture = slide.sheet(canvas).illustration; !picture.image.isNull()) {
        const QString name = QFileInfo(QString::fromStdString(slide.slide().picture)).completeBaseName();
        page.picture = {picture.place, slide.title().empty() ? name : QString::fromStdString(slide.title()),
                        pngFile(picture.image)};
    }
    return page;
}

pptx::TextBox deckCaption(const scene::SlideText& text, const scene::SlideLayout& layout,
                          const scene::TextMeasure& measure) {
    const auto [paragraphs, size] =
        scene::fittedText(text, layout.fontSize, {layout.text.width, layout.text.height}, measure);
    pptx::TextBox box{
        toQRect(layout.text), size, {}, QMarginsF(scene::kTextSide, scene::kTextAbove, scene::kTextSide, 0) * size};
    for (const scene::SlideParagraph& each : paragraphs) {
        if (!each.text.empty())
            box.paragraphs.push_back(deckParagraph(each));
    }
    return box;
}

IllustratedSheet stageAlone(const IllustratedSheet& slide) {
    scene::PlacedPicture stage = *slide.sheet.find(scene::Part::stage);
    stage.place.x = stage.place.y = 0;
    return {{stage.picture.size, slide.sheet.ground, {std::move(stage)}}};
}

class DeckMaker {
public:
    DeckMaker(const Slideshow& show, const QString& path, const QString& shown)
        : show_(show)
        , clipPath_(path + QStringLiteral(".mp4"))
        , shown_(shown) {}

    [[nodiscard]] raft::Expected<pptx::Page> page(std::size_t position, const ExportProgress& progress) const {
        if (!progress(0))
            return cancelled();
        const Slide& slide = show_.slides()[position];
        const scene::Canvas canvas = show_.canvas();
        if (slide.text)
            return deckTextPage(*slide.text, canvas);
        const scene::SlideLayout& layout = *slide.run->look.slide;
        // Both sides of a video must be even.
        const QSize pixels =
            (toQRect(layout.stage).size() * show_.pixels().width() / canvas.size.width / 2).toSize() * 2;
        pptx::Picture picture{toQRect(layout.stage), QString::fromStdString(show_.description(position)),
                              pngFile(toImage(stageAlone(show_.still(position)).sheet, pixels))};
        if (hasClips_ && slide.moves()) {
            if (auto added = addClip(position, pixels, picture, progress); !added)
                return tl::unexpected(added.error());
        }
        const scene::TextPlace title =
            scene::slideTitlePlace(slide.title, {layout.title.width, layout.title.height}, canvas.measure);
        return pptx::Page{false, deckTitle(slide.title, title), deckCaption(slide.caption, layout, canvas.measure),
                          std::move(picture)};
    }

private:
    raft::Expected<void> addClip(std::size_t position, const QSize& pixels, pptx::Picture& picture,
                                 const ExportProgress& progress) const {
        const ExportFormat& format = *formatOf(clipPath_);
        const int rate = show_.settings().rate.value_or(format.rate);
        Film film = show_.clip(position, rate);
        // The title has no stage to begin with.
        if (show_.slides()[position - 1].text)
            film.erase(film.begin());
        for (Shot& shot : film)
            shot.picture = [whole = shot.picture] { return stageAlone(whole()); };
        if (auto written = writeClip(film, {.size = pixels, .rate = rate}, format, clipPath_, shown_, progress);
            !written)
            return written;
        QFile clip(clipPath_);
        if (!clip.open(QIODevice::ReadOnly))
            return cannotWrite(shown_, clip.errorString());
        picture.mp4 = clip.readAll();
        picture.milliseconds = 1000 * static_cast<int>(lengthOf(film)) / rate;
        clip.remove();
        return {};
    }

    const Slideshow& show_;
    QString clipPath_;
    QString shown_;
    bool hasClips_ = show_.settings().hasClips && canEncode();
};

} // namespace

raft::Expected<void> writeDeck(const Slideshow& show, const QString& path, const QString& shown,
                               const ExportProgress& progress) {
    const std::vector<Slide>& slides = show.slides();
    const scene::Canvas canvas = show.canvas();
    const scene::Theme& theme = canvas.theme;
    pptx::Writer writer(path, shown,
                        {QString::fromStdString(slides.front().title), languageTag(QLocale(spokenLanguage()).name()),
                         toQColor(theme.stage), toQColor(theme.window), toQColor(theme.ink), toQColor(theme.soft),
                         toQColor(theme.accent)});
    const DeckMaker maker(show, path, shown);
    for (std::size_t i = 0; i < slides.size(); ++i) {
        auto page = maker.page(i, progressOfPart(progress, i, slides.size()));
        if (!page)
            return tl::unexpected(page.error());
        page->notes = QString::fromStdString(slides[i].notes);
        if (auto added = writer.add(*page); !added)
            return added;
    }
    return writer.finish();
}

} // namespace raftarium
