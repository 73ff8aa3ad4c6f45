// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/Subtitles.h"

#include <QRegularExpression>

namespace raftarium {

namespace {

/// A text lasts until the next one begins; it can be empty.
struct Cue {
    std::size_t frame = 0;
    QStringList lines;
};

QString asOneLine(const std::string& text) { return QString::fromStdString(text).simplified(); }

scene::SheetText textUnder(ExportSource& source, const scene::VideoScript& video, std::size_t number, bool isWhole) {
    const scene::VideoFrame& frame = video.frames[number];
    if (frame.text > 0)
        return frame.isSilent ? scene::SheetText() : video.texts[frame.text - 1];
    source.go(source.momentOf(video, number));
    return {source.maker().caption(), isWhole ? source.maker().narration(true).sentence : std::string()};
}

/// Ends with an empty cue after the last frame. Only whole cues have the sentence below a caption, and end before the
/// next.
std::vector<Cue> cuesOf(ExportSource& source, const scene::VideoScript& video, bool isWhole) {
    const auto keyOf = [](const scene::VideoFrame& frame) {
        return std::tuple(frame.events, frame.text, frame.ending, frame.isSilent);
    };
    std::vector<Cue> cues;
    for (std::size_t i = 0; i < video.frames.size(); ++i) {
        if (i > 0 && keyOf(video.frames[i]) == keyOf(video.frames[i - 1]))
            continue;
        const scene::SheetText text = textUnder(source, video, i, isWhole);
        QStringList lines{asOneLine(text.main), isWhole ? asOneLine(text.below) : QString()};
        lines.removeAll(QString());
        if (cues.empty() || (lines != cues.back().lines && (isWhole || !lines.empty())))
            cues.push_back({i, lines});
    }
    cues.push_back({video.frames.size(), {}});
    return cues;
}

std::vector<Cue> cuesOf(const Clips& clips, bool isWhole) {
    std::vector<Cue> cues(1);
    for (const Clip& clip : clips.all) {
        const std::size_t begin = cues.back().frame;
        cues.pop_back();
        for (const Cue& cue : cuesOf(*clip.source, clip.script, isWhole))
            cues.push_back({begin + cue.frame, cue.lines});
    }
    return cues;
}

QString cueTime(std::size_t frame, int rate) {
    const auto time = static_cast<int>(frame * 1000 / static_cast<std::size_t>(rate));
    return QString::asprintf("%02d:%02d:%02d.%03d", time / 3'600'000, time / 60'000 % 60, time / 1000 % 60,
                             time % 1000);
}

} // namespace

QByteArray subtitlesOf(const Clips& clips, int rate) {
    const std::vector<Cue> cues = cuesOf(clips, true);
    QString file = QStringLiteral("WEBVTT\n");
    for (std::size_t i = 0; i + 1 < cues.size(); ++i) {
        // Many players know no escape for the quotation mark, which needs none.
        const QString text =
            cues[i].lines.join(u'\n').toHtmlEscaped().replace(QLatin1String("&quot;"), QLatin1String("\""));
        if (!text.isEmpty())
            file += QStringLiteral("\n%1 --> %2\n%3\n")
                        .arg(cueTime(cues[i].frame, rate), cueTime(cues[i + 1].frame, rate), text);
    }
    return file.toUtf8();
}

QByteArray chaptersOf(const Clips& clips, int rate) {
    const auto titled = [](QString text) {
        // ffmpeg takes even an escaped backslash at the end of a line for a continuation.
        if (text.endsWith(u'\\'))
            text += u' ';
        return QStringLiteral("title=%1\n")
            .arg(text.replace(QRegularExpression(QStringLiteral(R"(([=;#\\]))")), QStringLiteral(R"(\\1)")));
    };
    const std::vector<Cue> cues = cuesOf(clips, false);
    QString file = QStringLiteral(";FFMETADATA1\n") + titled(asOneLine(clips.title));
    for (std::size_t i = 0; i + 1 < cues.size(); ++i)
        file += QStringLiteral("[CHAPTER]\nTIMEBASE=1/%1\nSTART=%2\nEND=%3\n")
                    .arg(rate)
                    .arg(cues[i].frame)
                    .arg(cues[i + 1].frame) +
                titled(cues[i].lines.value(0, asOneLine(clips.title)));
    return file.toUtf8();
}

} // namespace raftarium
