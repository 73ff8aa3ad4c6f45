// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/VideoFile.h"

#include "raftcore/system/Files.h"
#include "raftcore/system/System.h"
#include "widgets/export/Subtitles.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/export/files/StagedFiles.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/paint/VideoPlanes.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cmath>
#include <utility>

// Frames are piped to ffmpeg while it encodes the earlier ones.

namespace raftarium {

namespace {

/// How many frames may wait in memory for the encoder.
constexpr qint64 kWaiting = 3;
/// How long to wait for the encoder between checks for cancellation, in milliseconds.
constexpr int kPatience = 100;
/// How many frames to sample for the palette of a GIF.
constexpr std::size_t kSampled = 48;
/// The minimum height of a video with readable text, in pixels.
constexpr int kLeastHeight = 270;
/// How many times to try to make a video that is small enough.
constexpr int kMostTries = 5;

/// The H.264 encoders, best first. Some distributions leave out x264 because of its patents.
constexpr std::array kH264Encoders{"-c:v libx264 -preset veryfast -tune animation -crf 20", "-c:v libopenh264 -b:v 6M"};

/// A deck has many short clips of flat colours. These settings take half the time, for clips that are a third larger.
constexpr const char* kH264ForDecks =
    "-c:v libx264 -preset veryfast -qp 20 -bf 0 -refs 1 -threads 1 -x264-params scenecut=0:weightp=0";

/// Splits command-line options, none of which contains a space.
QStringList optionsIn(const char* options) { return QString::fromLatin1(options).split(QLatin1Char(' ')); }

/// Beside the program, it can travel on the same memory stick.
QString encoder() {
    const QString name = QStringLiteral("ffmpeg");
    const QString installed = QStandardPaths::findExecutable(name);
    return installed.isEmpty() && raft::kSystem == raft::System::windows
               ? QStandardPaths::findExecutable(name, {QCoreApplication::applicationDirPath()})
               : installed;
}

/// One ffmpeg process that is fed frames.
class Encoder {
public:
    /// `pixels` is ffmpeg's name for the pixel format of a frame.
    Encoder(const QString& pixels, const QSize& size, int rate, const QStringList& options, const QString& path) {
        const QString input = QStringLiteral("-v error -y -f rawvideo -pix_fmt %1 -s %2x%3 -r %4 -i -")
                                  .arg(pixels)
                                  .arg(size.width())
                                  .arg(size.height())
                                  .arg(rate);
        process_.start(encoder(), input.split(QLatin1Char(' ')) + options + QStringList{path});
    }
    ~Encoder() {
        process_.kill();
        process_.waitForFinished();
    }
    Encoder(const Encoder&) = delete;
    Encoder& operator=(const Encoder&) = delete;

    /// Sends a frame; false if the encoder is gone or `goesOn` returns false.
    bool put(const QByteArray& frame, const std::function<bool()>& goesOn) {
        const qint64 size = frame.size();
        if (!process_.waitForStarted() || process_.write(frame) != size)
            return false;
        while (process_.bytesToWrite() > kWaiting * size) {
            process_.waitForBytesWritten(kPatience);
            if (process_.state() != QProcess::Running || !goesOn())
                return false;
        }
        return true;
    }
    /// Waits for the encoder to finish; false if it failed.
    bool finish(const std::function<bool()>& goesOn) {
        process_.closeWriteChannel();
        while (process_.state() != QProcess::NotRunning) {
            process_.waitForFinished(kPatience);
            if (!goesOn())
                return false;
        }
        // If the disk fills up while ffmpeg 5 writes the end of the file, it says so, but its status is 0.
        return process_.exitStatus() == QProcess::NormalExit && process_.exitCode() == 0 &&
               !complaints().contains(QLatin1String("Error "));
    }
    /// ffmpeg's error output.
    QString complaints() {
        process_.waitForFinished(kPatience);
        errors_ += process_.readAllStandardError();
        return QString::fromLocal8Bit(errors_).trimmed();
    }

private:
    QProcess process_;
    QByteArray errors_;
};

/// Paints and encodes one video.
class VideoMaker {
public:
    VideoMaker(const ExportSettings& settings, const ExportFormat& format, const QString& shown,
               const ExportProgress& progress)
        : settings_(settings)
        , format_(format)
        , shown_(shown)
        , progress_(progress)
        , rate_(settings.rate.value_or(format.rate)) {}

    raft::Expected<void> write(const Clips& video, const QString& path) {
        if (QLatin1String(format_.ending) == QLatin1String("vtt"))
            return writeText(path, subtitlesOf(video, rate_));
        // Chapters are a second stream, which scripts that set a pace have never had to expect.
        const bool isPaced = hasOwnPace(settings_) && settings_.videoContent != VideoContent::story;
        if (QLatin1String(format_.ending) == QLatin1String("mp4") && !isPaced) {
            chapters_ = path + QStringLiteral(".chapters");
            if (auto written = writeText(chapters_, chaptersOf(video, rate_)); !written)
                return written;
        }
        return write(filmOf(video, settings_, format_), path);
    }

    raft::Expected<void> writeClip(const Film& video, const QString& path) {
        loops_ = false;
        return write(video, path);
    }

private:
    raft::Expected<void> write(const Film& video, const QString& path) {
        if (!canEncode())
            return raft::failure("ffmpeg", {QT_TRANSLATE_NOOP("text", "%1"), {howToEncode().toStdString()}});
        QSize size = settings_.size.value_or(format_.size);
        for (int tries = 1;; ++tries) {
            if (auto made = encode(video, size, path); !made)
                return made;
            const qint64 bytes = QFileInfo(path).size();
            if (settings_.mostBytes <= 0 || bytes <= settings_.mostBytes)
                return {};
            const double factor =
                0.95 * std::sqrt(static_cast<double>(settings_.mostBytes) / static_cast<double>(bytes));
            if (tries == kMostTries || size.height() * factor < kLeastHeight)
                return raft::failure(shown_.toStdString(),
                                     QT_TRANSLATE_NOOP("text", "the video cannot be made small enough"),
                                     QT_TRANSLATE_NOOP("text", "show a shorter stretch, or fewer frames per second"));
            // The file's size is roughly proportional to the number of pixels.
            size = QSize(static_cast<int>(size.width() * factor) & ~1, static_cast<int>(size.height() * factor) & ~1);
        }
    }

    [[nodiscard]] bool isInDeck() const { return formatOf(shown_)->kind == ExportKind::deck; }
    [[nodiscard]] bool goesOn() const { return progress_(share_); }

    [[nodiscard]] raft::Expected<void> writeText(const QString& path, const QByteArray& text) const {
        StreamedFile file(path, shown_);
        file.add(text.toStdString());
        return file.finish();
    }

    [[nodiscard]] QStringList options(const QString& palette) const {
        const QString ending = QLatin1String(format_.ending);
        // Set on the frames themselves: since version 7, ffmpeg treats these options on the output as a request to
        // convert.
        static constexpr const char* kColors =
            "-vf setparams=colorspace=bt709:color_primaries=bt709:color_trc=bt709:range=tv";
        if (ending == QLatin1String("gif"))
            return optionsIn("-f png_pipe -i") + QStringList(palette) +
                   optionsIn("-lavfi paletteuse=dither=none:diff_mode=rectangle -f gif") +
                   optionsIn(loops_ ? "-loop 0" : "-loop -1");
        if (ending == QLatin1String("webm"))
            return optionsIn(kColors) +
                   optionsIn("-c:v libvpx-vp9 -crf 30 -b:v 0 -deadline realtime -cpu-used 6 -row-mt 1 -f webm");
        const QStringList chapters =
            optionsIn("-f ffmetadata -i") + QStringList(chapters_) + optionsIn("-map_metadata 1");
        return (chapters_.isEmpty() ? QStringList() : chapters) + optionsIn(kColors) +
               optionsIn(h264Encoder_ == 0 && isInDeck() ? kH264ForDecks : kH264Encoders.at(h264Encoder_)) +
               optionsIn("-movflags +faststart -f mp4");
    }

    raft::Expected<void> encode(const Film& video, const QSize& size, const QString& path) {
        const bool isGif = QLatin1String(format_.ending) == QLatin1String("gif");
        // It is written and read as a stream: as a picture, a "%" in its path would be a pattern for numbers.
        const QString palette = path + QStringLiteral(".png");
        if (isGif) {
            // Pictures that stay are seen best, so all of them count.
            Film some;
            const std::size_t stride = video.size() / kSampled + 1;
            for (std::size_t i = 0; i < video.size(); ++i) {
                if (i % stride == 0 || video[i].frames > 1)
                    some.push_back({video[i].picture});
            }
            if (auto chosen =
                    paint(some, size, optionsIn("-vf palettegen -frames:v 1 -c:v png -f image2pipe"), palette);
                !chosen)
                return chosen;
        }
        auto made = paint(video, size, options(palette), path);
        QFile::remove(palette);
        if (made || !std::exchange(lacksEncoder_, false) || QLatin1String(format_.ending) != QLatin1String("mp4"))
            return made;
        if (++h264Encoder_ < kH264Encoders.size())
            return encode(video, size, path);
        return raft::failure(
            shown_.toStdString(), QT_TRANSLATE_NOOP("text", "this ffmpeg has no encoder for H.264"),
            isInDeck() ? QT_TRANSLATE_NOOP(
                             "text", "export the deck without clips (--stills), or install an ffmpeg with libx264")
                       : QT_TRANSLATE_NOOP("text", "export a .webm instead, or install an ffmpeg with libx264"));
    }

    raft::Expected<void> paint(const Film& video, const QSize& size, const QStringList& options, const QString& path) {
        const std::size_t count = lengthOf(video);
        std::size_t done = 0;
        // A GIF has a palette of its own; all other formats store colours in planes.
        const bool isGif = QLatin1String(format_.ending) == QLatin1String("gif");
        Encoder encoder(isGif ? QStringLiteral("bgr0") : QStringLiteral("yuv420p"), size, rate_, options, path);
        VideoPlanes planes(size);
        SheetSurface surface(size);
        for (const Shot& shot : video) {
            const IllustratedSheet picture = shot.picture();
            const QImage& image = surface.draw(picture.sheet, picture.illustrations);
            if (!isGif)
                planes.take(image, surface.changed());
            const QByteArray bytes =
                isGif ? QByteArray(reinterpret_cast<const char*>(image.constBits()), image.sizeInBytes())
                      : planes.bytes();
            for (std::size_t i = 0; i < shot.frames; ++i) {
                share_ = static_cast<double>(done++) / static_cast<double>(count);
                if (!goesOn())
                    return cancelled();
                if (!encoder.put(bytes, [this] { return goesOn(); }))
                    return goesOn() ? failed(encoder, path) : cancelled();
            }
        }
        if (!encoder.finish([this] { return goesOn(); }))
            return goesOn() ? failed(encoder, path) : cancelled();
        return {};
    }

    /// Why ffmpeg failed. The error names the user's file instead of the temporary one at `path`.
    [[nodiscard]] std::unexpected<raft::Error> failed(Encoder& encoder, const QString& path) {
        const QString complaints = encoder.complaints();
        // If an encoder is missing, ffmpeg may reject its options before it rejects its name.
        for (const char* words : {"Unknown encoder", "Unrecognized option", "while opening encoder"})
            lacksEncoder_ = lacksEncoder_ || complaints.contains(QLatin1String(words));
        const QString reason = complaints.isEmpty() ? QCoreApplication::translate("text", "ffmpeg ended early")
                                                    : complaints.section(QLatin1Char('\n'), -1);
        if (reason.endsWith(QLatin1String("No space left on device")))
            return raft::failure(shown_.toStdString(), raft::systemReason(ENOSPC));
        return cannotWrite(shown_, QString(reason).replace(path, shown_));
    }

    const ExportSettings& settings_;
    const ExportFormat& format_;
    const QString& shown_;
    const ExportProgress& progress_;
    int rate_;
    double share_ = 0;
    /// The file from which ffmpeg reads them; empty for none.
    QString chapters_;
    /// An index into kH264Encoders.
    std::size_t h264Encoder_ = 0;
    bool lacksEncoder_ = false;
    bool loops_ = true;
};

} // namespace

bool canEncode() { return !encoder().isEmpty(); }

QString howToEncode() {
    if (raft::kSystem == raft::System::windows)
        return QCoreApplication::translate(
            "text", "Videos are encoded by ffmpeg, which is not installed here. Put ffmpeg.exe from ffmpeg.org beside "
                    "raftarium.exe, or run this and start Raftarium again: winget install Gyan.FFmpeg");
    if (raft::kSystem == raft::System::macos)
        return QCoreApplication::translate(
            "text", "Videos are encoded by ffmpeg, which is not installed here. With Homebrew: brew install ffmpeg");
    return QCoreApplication::translate("text", "Videos are encoded by ffmpeg, which is not installed here. On Debian "
                                               "and Ubuntu: sudo apt install ffmpeg");
}

QString whyNoClips() {
    return QCoreApplication::translate("text", "The slides have still pictures instead of clips. %1")
        .arg(howToEncode());
}

raft::Expected<void> writeVideo(const Clips& clips, const ExportSettings& settings, const ExportFormat& format,
                                const QString& path, const QString& shown, const ExportProgress& progress) {
    return VideoMaker(settings, format, shown, progress).write(clips, path);
}

raft::Expected<void> writeClip(const Film& film, const ExportSettings& settings, const ExportFormat& format,
                               const QString& path, const QString& shown, const ExportProgress& progress) {
    return VideoMaker(settings, format, shown, progress).writeClip(film, path);
}

} // namespace raftarium
