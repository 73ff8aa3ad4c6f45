// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportPresets.h"

namespace raftarium {

std::vector<ExportPreset> formatsFor(ExportPurpose purpose) {
    using For = ExportPurpose;
    std::vector<ExportPreset> all{
        {For::page, "html", "HTML", "html"},
        {For::slides, "pptx", QT_TRANSLATE_NOOP("text", "PowerPoint, Keynote, Impress: PPTX"), "pptx",
         "content=slides"},
        {For::slides, "pdf", QT_TRANSLATE_NOOP("text", "Beamer, or any viewer: PDF"), "pdf", "content=slides"},
        {For::slides, "gif", QT_TRANSLATE_NOOP("text", "Google Slides: a GIF for each step"), "%d.gif",
         "content=slides"},
        {For::slides, "mp4", QT_TRANSLATE_NOOP("text", "reveal.js: an MP4 for each step"), "%d.mp4", "content=slides"},
        {For::slides, "png", QT_TRANSLATE_NOOP("text", "Any other: a PNG for each step"), "%d.png", "content=slides"},
        {For::readme, "gif", QT_TRANSLATE_NOOP("text", "GIF below 10 MB"), "gif", "size=960x540 fps=12 below=10"},
        {For::readme, "mp4", QT_TRANSLATE_NOOP("text", "MP4 below 10 MB"), "mp4", "size=1280x720 fps=30 below=10"},
        {For::video, "mp4", QT_TRANSLATE_NOOP("text", "Projector: MP4"), "mp4", "size=1920x1080 fps=30"},
        {For::video, "4k", QT_TRANSLATE_NOOP("text", "Large screen: MP4"), "mp4", "size=3840x2160 fps=30"},
        {For::video, "webm", QT_TRANSLATE_NOOP("text", "Web site: WebM"), "webm", "size=1280x720 fps=30"},
        {For::video, "gif", "GIF", "gif", "size=960x540 fps=12"},
        {For::video, "vtt", QT_TRANSLATE_NOOP("text", "Subtitles: VTT"), "vtt", "size=1920x1080 fps=30"},
        {For::paper, "pdf", "PDF", "pdf", "size=column text=letters legend=yes"},
        {For::paper, "svg", "SVG", "svg", "size=column text=outlines legend=yes"},
        {For::paper, "png", "PNG", "png", "size=slide legend=yes"},
        {For::handout, "pdf", "PDF", "pdf"},
        {For::data, "events", QT_TRANSLATE_NOOP("text", "Events, as a table"), "csv"},
        {For::data, "lines", QT_TRANSLATE_NOOP("text", "Events, as JSON Lines"), "jsonl"},
        {For::data, "clients", QT_TRANSLATE_NOOP("text", "Client operations, as a table"), "csv", "content=clients"},
        {For::data, "state", QT_TRANSLATE_NOOP("text", "The final state"), "json"},
        {For::data, "states", QT_TRANSLATE_NOOP("text", "Servers' states, as JSON Lines"), "jsonl", "content=states"},
        {For::data, "shiviz", QT_TRANSLATE_NOOP("text", "A log for ShiViz"), "log"},
        {For::data, "etcd", QT_TRANSLATE_NOOP("text", "A trace in etcd's format"), "jsonl", "content=etcd"},
    };
    std::erase_if(all, [purpose](const ExportPreset& each) { return each.purpose != purpose; });
    return all;
}

const std::vector<ExportPreset>& momentsOfPictures() {
    static const std::vector<ExportPreset> all{
        {ExportPurpose::paper, "moment", QT_TRANSLATE_NOOP("text", "This moment"), ""},
        {ExportPurpose::paper, "steps", QT_TRANSLATE_NOOP("text", "A file for each step"), "%d."},
        {ExportPurpose::paper, "events", QT_TRANSLATE_NOOP("text", "A file for each event"), "%d.", "every=event"},
        {ExportPurpose::paper, "figure", QT_TRANSLATE_NOOP("text", "The steps in one figure"), "",
         "content=figure size=page"},
    };
    return all;
}

QString proposalOf(const ExportPreset& preset, const char* option) {
    for (const QString& each : QString::fromLatin1(preset.options).split(u' ')) {
        if (each.section(u'=', 0, 0) == QLatin1String(option))
            return each.section(u'=', 1);
    }
    return {};
}

} // namespace raftarium
