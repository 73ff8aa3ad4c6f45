// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/DeckFile.h"

#include "raftcore/values/Letters.h"
#include "widgets/export/PictureFile.h"
#include "widgets/export/VideoFile.h"
#include "widgets/export/files/StagedFiles.h"
#include "widgets/export/pptx/PptxWriter.h"
#include "widgets/text/Languages.h"

#include <QFile>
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

pptx::Paragraph deckParagraph(const raft::SlideBlock& block) {
    pptx::Paragraph paragraph = deckParagraph(scene::SlideParagraph{block.text});
    paragraph.depth = static_cast<int>(block.depth);
    if (block.kind == raft::SlideBlock::Kind::point)
        paragraph.point = static_cast<int>(raft::leadingNumber(block.marker));
    return paragraph;
}

QMarginsF deckBlockMargins(double fontSize) {
    return QMarginsF(scene::kBlockSide, scene::kBlockAbove, scene::kBlockSide, scene::kBlockAbove) * fontSize;
}

pptx::TextBox deckCode(const scene::PlacedBlock& code, double fontSize) {
    constexpr double kCourierPitch = 0.61;
    QString text = QString::fromStdString(code.block.text).replace(u'\t', QLatin1String("    "));
    text.chop(1);
    pptx::TextBox box{toQRect(code.box), scene::kBlockLetters * fontSize, {}, deckBlockMargins(fontSize), true};
    const double room = box.place.marginsRemoved(box.margins).width();
    for (const QString& line : text.split(u'\n'))
        box.fontSize = std::min(box.fontSize, room / (kCourierPitch * static_cast<double>(line.size() + 1)));
    box.paragraphs = {pptx::Paragraph{{{text}}}};
    return box;
}

pptx::Table deckTable(const scene::PlacedBlock& placed, double fontSize) {
    using Style = scene::SlideParagraph::Style;
    pptx::Table table{toQRect(placed.box), placed.columns, placed.rows};
    // The deck's font can be a little wider than ours.
    QMarginsF margins = deckBlockMargins(fontSize);
    margins.setLeft(margins.left() / 2);
    for (const std::vector<std::string>& row : placed.block.rows) {
        const Style style = table.cells.empty() ? Style::strong : Style::plain;
        for (std::size_t i = 0; i < row.size(); ++i) {
            pptx::Paragraph words = deckParagraph(scene::SlideParagraph{row[i], style});
            words.alignment = std::array{Qt::AlignLeft, Qt::AlignHCenter,
                                         Qt::AlignRight}[static_cast<std::size_t>(placed.block.columns[i])];
            table.cells.push_back({{}, scene::kBlockLetters * fontSize, {words}, margins});
        }
    }
    return table;
}

pptx::Page deckTextPage(const TextSlidePainter& slide, const scene::Canvas& canvas) {
    const scene::TextSlidePicture layout = slide.layout(canvas);
    const double fontSize = layout.body.fontSize;
    pptx::Page page{slide.isTitle(), deckTitle(slide.title(), layout.heading), {toQRect(layout.body.box), fontSize}};
    // Code and tables end a box of text.
    pptx::TextBox* text = &page.body;
    for (const scene::PlacedBlock& placed : layout.blocks) {
        if (placed.block.isText()) {
            QRectF rest = toQRect(layout.body.box);
            rest.setTop(placed.box.y);
            text = text ? text : &page.moreText.emplace_back(pptx::TextBox{rest, fontSize});
            text->paragraphs.push_back(deckParagraph(placed.block));
            continue;
        }
        if (pptx::TextBox* above = std::exchange(text, nullptr))
            above->place.setBottom(placed.box.y);
        if (placed.block.kind == raft::SlideBlock::Kind::code)
            page.moreText.push_back(deckCode(placed, fontSize));
        else
            page.tables.push_back(deckTable(placed, fontSize));
    }
    for (const Illustration& picture : slide.sheet(canvas).illustrations)
        page.pictures.push_back({picture.place, QString::fromStdString(slide.title()), pngFile(picture.image)});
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

    /// Call it for each position in turn.
    [[nodiscard]] raft::Expected<pptx::Page> page(std::size_t position, const ExportProgress& progress) {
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
                return std::unexpected(added.error());
        }
        lastStill_ = picture.png;
        const scene::TextPlace title =
            scene::slideTitlePlace(slide.title, {layout.title.width, layout.title.height}, canvas.measure);
        return pptx::Page{false,
                          slide.title.empty() ? pptx::TextBox() : deckTitle(slide.title, title),
                          deckCaption(slide.caption, layout, canvas.measure),
                          {std::move(picture)}};
    }

private:
    raft::Expected<void> addClip(std::size_t position, const QSize& pixels, pptx::Picture& picture,
                                 const ExportProgress& progress) const {
        const ExportFormat& format = *formatOf(clipPath_);
        const int rate = show_.settings().rate.value_or(format.rate);
        Film film = show_.clip(position, rate);
        // The poster shows the first frame before the clip, and the still shows the last one after it.
        film.front().frames = film.back().frames = 1;
        const Slide* before = position > 0 ? &show_.slides()[position - 1] : nullptr;
        // The title has no stage to begin with.
        if (before && before->text)
            film.erase(film.begin());
        for (Shot& shot : film)
            shot.picture = [whole = shot.picture] { return stageAlone(whole()); };
        const bool goesOn = before && before->run == show_.slides()[position].run;
        picture.poster = goesOn ? lastStill_ : pngFile(toImage(film.front().picture().sheet, pixels));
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
    QByteArray lastStill_;
    bool hasClips_ = show_.settings().hasClips && canEncode();
};

} // namespace

raft::Expected<void> writeDeck(const Slideshow& show, const QString& path, const QString& shown,
                               const ExportProgress& progress) {
    const std::vector<Slide>& slides = show.slides();
    const scene::Canvas canvas = show.canvas();
    const scene::Theme& theme = canvas.theme;
    const std::string title = slides.front().text ? slides.front().title : slides.front().run->source->title();
    pptx::Writer writer(path, shown,
                        {QString::fromStdString(title), languageTag(QLocale(spokenLanguage()).name()),
                         toQColor(theme.stage), toQColor(theme.window), toQColor(theme.ink), toQColor(theme.soft),
                         toQColor(theme.accent)});
    DeckMaker maker(show, path, shown);
    for (std::size_t i = 0; i < slides.size(); ++i) {
        auto page = maker.page(i, progressOfPart(progress, i, slides.size()));
        if (!page)
            return std::unexpected(page.error());
        page->notes = QString::fromStdString(slides[i].notes);
        if (auto added = writer.add(*page); !added)
            return added;
    }
    return writer.finish();
}

} // namespace raftarium
