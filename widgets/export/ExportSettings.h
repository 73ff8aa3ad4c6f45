// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"
#include "raftcore/simulation/Event.h"
#include "widgets/paint/TextOutline.h"
#include "widgets/scene/sheet/Sheet.h"

#include <QSize>
#include <QSizeF>
#include <QString>

#include <optional>
#include <string>
#include <vector>

/// What is exported, and how. The window and the command line fill in the same settings, and get the same files.
namespace raftarium {

/// What a file is for.
enum class ExportKind : std::uint8_t { page, video, picture, storyboard, data, deck };

/// A file format that can be written. The extension of the file decides which.
struct ExportFormat {
    const char* ending;
    ExportKind kind;
    /// The default size in pixels; none if the size cannot be chosen.
    QSize size{};
    /// The default frame rate, in frames per second.
    int rate = 0;
    scene::Parts parts{};
};

/// All formats; the first of each kind is its default.
const std::vector<ExportFormat>& exportFormats();
/// The format for a file of this name; null if there is none.
const ExportFormat* formatOf(const QString& path);

/// Whether a path names several files: "%d" in it stands for their numbers.
bool namesSeries(const QString& path);
/// The path of one of `count` such files, counted from 0. All numbers have the same length, so that the names sort.
QString pathInSeries(const QString& path, std::size_t position, std::size_t count);

/// The maximum frame rate of a video, in frames per second.
inline constexpr int kFastestVideo = 120;
/// The same for a file of this format.
int fastestRate(const ExportFormat& format);

/// The largest side of a picture or video, in pixels.
inline constexpr int kLargestSide = 16'384;
/// The size of a 4K video, the largest supported.
inline constexpr QSize kLargestVideo(3840, 2160);

/// A moment of a branch: after this many events, or at `time` if that is later; without `events`, at `time`.
struct ExportPlace {
    std::optional<raft::EventIndex> events{};
    raft::Time time = 0;
};

/// Whether a series of pictures, or a storyboard, has a picture for each step or for each event.
enum class ExportEach : std::uint8_t { bookmark, event };

/// How a video presents a run: by captions, each shown long enough to read, or event by event.
enum class VideoContent : std::uint8_t { story, everything };

/// The content of a data file. The last two are JSON Lines only: the servers' states, which `check --trace` reads, and
/// the trace of etcd's raft. A .log file is always in ShiViz format.
enum class ExportContent : std::uint8_t { events, clients, states, etcd };

/// How one file holds the pictures of several moments, other than as a storyboard.
enum class Handout : std::uint8_t { slides, figure };

/// Selects all branches, unless a branch has this name.
inline constexpr const char* kAllBranches = "all";

/// All export settings. Unset values come from the format or from the run's file.
struct ExportSettings {
    /// The file that the run comes from, if any; it is never replaced.
    QString source{};
    /// The name of the file, which can become the title of a run that has none.
    std::string title{};
    /// The title that the user gave, whatever the file has.
    std::string ownTitle{};
    /// The branch to show; empty for the first one, and kAllBranches for one after the other.
    std::string branch{};
    std::optional<ExportPlace> from{};
    std::optional<ExportPlace> to{};
    /// Without `to`, a run that has no captions goes on to the moment at which it was saved. Its last action is often
    /// only the cause of what its author wants to show.
    bool reachesSavedMoment = false;
    /// The moment that a video opens with, and that a page shows before it plays. None means the most representative
    /// one.
    std::optional<ExportPlace> preview{};
    /// None means the story, as long as its actions need, if no pace is chosen.
    std::optional<VideoContent> videoContent{};
    /// Logical seconds per second of video.
    std::optional<double> speed{};
    /// If above 0, every event of a video takes this many seconds.
    double eventTakes = 0;
    /// How long an event-by-event video pauses at a caption, in seconds; 2 by default.
    std::optional<double> captionPause{};
    /// The length of a video, in seconds. It determines the speed or the time per event.
    std::optional<double> length{};
    /// In pixels. A picture without a height is as tall as its content.
    std::optional<QSize> size{};
    /// The size of a picture on paper, in millimetres, instead of pixels. The height is optional here too.
    std::optional<QSizeF> paper{};
    std::optional<int> rate{};
    /// For a page, none means the theme of the reader's system.
    std::optional<scene::ThemeKind> theme{};
    /// How a vector picture stores its text. None means outlines in an SVG, so that other programs don't need the font,
    /// and real text in a PDF, which embeds the font.
    std::optional<TextForm> text{};
    std::optional<scene::Parts> parts{};
    /// None means that of the run's file, or the ring if the parts have the table of logs.
    std::optional<scene::Layout> layout{};
    /// Whether the picture shows the charts, and nothing else.
    bool showsCharts = false;
    std::optional<Handout> handout{};
    /// Whether a picture explains the marks that it uses.
    bool hasLegend = false;
    ExportEach each = ExportEach::bookmark;
    ExportContent content = ExportContent::events;
    /// Whether the reader of a page can only watch.
    bool watchOnly = false;
    /// Whether a page or storyboard holds the whole run, including all branches and everything after the exported end.
    bool wholeRun = true;
    /// The maximum file size of a video, in bytes: its frames shrink until it fits. 0 means no limit.
    qint64 mostBytes = 0;
    /// Whether a deck has the speaker's notes. No other format ever has them.
    bool hasNotes = false;
    /// Whether the slides of a deck play clips, if ffmpeg is there.
    bool hasClips = true;
    /// Without `to`, a story that is still unfolding at the end of its run goes on to its outcome.
    bool endsOnOutcome = false;
    /// False for an example of a lecture, whose steps are those of the lecture.
    bool followsTicks = true;
};

/// The widths of a picture in a column and across a page, in millimetres, and the size of a slide in pixels.
inline constexpr int kColumn = 85;
inline constexpr int kPage = 170;
inline constexpr QSize kSlide(1920, 1080);

/// The size of the sheet for a picture with this many pixels. Only the proportions affect the layout; more pixels make
/// the picture sharper, and text is always equally legible. If `pixels` has no height, the sheet has none either.
scene::Size sheetSize(const QSize& pixels);

/// Whether the settings specify a video's speed or length.
bool hasOwnPace(const ExportSettings& settings);
/// Whether a video tells the story, instead of showing every event.
bool isVideoOfStory(const ExportSettings& settings);

/// The smallest width and the largest side of a picture on paper, in millimetres.
inline constexpr int kSmallestPaper = 40;
inline constexpr int kLargestPaper = 1'000;
/// The resolution of a PNG for print, in pixels per inch.
inline constexpr int kPrinted = 300;

/// The look of sheets with this many pixels; `usual` are the parts to show if none are chosen.
scene::SheetLook lookOf(const ExportSettings& settings, const QSize& pixels, const scene::Parts& usual);

/// The settings for one example of a lecture: all its branches, under its own title.
ExportSettings settingsForExample(ExportSettings lecture);

} // namespace raftarium
