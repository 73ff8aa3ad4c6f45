// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lecture.h"
#include "widgets/export/VideoPlanning.h"

#include <list>
#include <variant>

/// A run, a lesson or a lecture, click by click. A PDF of slides, a deck, and series of pictures or clips all show
/// this.
namespace raftarium {

using ExportSubject = std::variant<raft::Scenario, raft::PlayedLesson, raft::Lecture>;

/// A run that slides show, and the look that they share.
struct SlideRun {
    raft::Scenario scenario;
    ExportSettings settings;
    std::unique_ptr<ExportSource> source{};
    scene::SheetLook look{};
};

struct Slide {
    std::string title;
    /// For an outline; empty if it should not stand there.
    std::string name{};
    std::string notes{};
    /// A slide has either this, or all that follows.
    std::optional<TextSlidePainter> text{};
    const SlideRun* run = nullptr;
    raft::Moment moment{};
    /// The number of events of that branch from which the run plays to this slide.
    raft::EventIndex from = 0;
    scene::SlideText caption{};
    /// While the run plays to it.
    scene::SlideText captionOnWay{};
    scene::LessonView view{};
    /// Whether it is a step of the story. Its clip then shows only what leads to it.
    bool isOfStory = false;

    [[nodiscard]] bool moves() const { return from < moment.events; }
};

/// When the slides of a run begin with its title.
enum class TitleSlide : std::uint8_t {
    always,  ///< people include the pages of a PDF by number
    ifGiven, ///< a proposed title can miss the point of a story, and would be the first thing that a class sees
    never,   ///< a series of files has only the steps
};
TitleSlide titleSlideOf(const ExportFormat& format, bool isSeries);

/// Use it on one thread at a time.
class Slideshow {
public:
    /// The slides have the proportions of `pixels`.
    Slideshow(ExportSettings settings, const QSize& pixels);
    Slideshow(const Slideshow&) = delete;
    Slideshow& operator=(const Slideshow&) = delete;

    /// A title, and a slide for each step; those of a run are the ticked ones.
    raft::Expected<void> add(const ExportSubject& subject, TitleSlide title, const ExportProgress& progress);
    /// A slide for each screen. `folder` is that of its lecture.
    raft::Expected<void> addExample(raft::Example example, const std::string& folder, const ExportProgress& progress);

    [[nodiscard]] const std::vector<Slide>& slides() const { return slides_; }
    [[nodiscard]] const ExportSettings& settings() const { return settings_; }
    [[nodiscard]] const QSize& pixels() const { return pixels_; }
    [[nodiscard]] scene::Canvas canvas() const;

    [[nodiscard]] IllustratedSheet still(std::size_t position) const;
    /// What the stage of a slide shows, in words.
    [[nodiscard]] std::string description(std::size_t position) const;
    /// The way to a slide at the projector's pace. It begins with the still of the slide before, and ends with its own.
    /// This object must outlive the result.
    [[nodiscard]] Film clip(std::size_t position, int rate) const;

private:
    raft::Expected<SlideRun*> open(raft::Scenario scenario, ExportSettings settings, const ExportProgress& progress);
    raft::Expected<void> addRun(const raft::Scenario& scenario, TitleSlide title, const ExportProgress& progress);
    raft::Expected<void> addLecture(const raft::Lecture& lecture, const ExportProgress& progress);
    void addTitle(const std::string& title, raft::TextSlide about, const std::string& notes, const std::string& folder);
    void addStage(Slide slide);

    ExportSettings settings_;
    QSize pixels_;
    scene::Theme theme_;
    /// A list, since slides and sources point into it.
    std::list<SlideRun> runs_;
    std::vector<Slide> slides_;
};

/// The size of slides in this format. Without a height, they are 16:9.
QSize slidePixels(const ExportSettings& settings, const ExportFormat& format);

/// One screen of an example as a picture of this size. A position beyond its screens means the last.
QImage screenImage(const raft::Example& example, std::size_t position, const std::string& folder, const QSize& size);

} // namespace raftarium
