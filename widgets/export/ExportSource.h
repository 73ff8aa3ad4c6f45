// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/story/ClientView.h"
#include "widgets/export/ExportSettings.h"
#include "widgets/scene/sheet/SheetMaker.h"
#include "widgets/scene/sheet/VideoScript.h"

#include <functional>
#include <memory>

/// The run that is exported.
namespace raftarium {

/// Receives the progress, from 0 to 1; returns false to cancel. Called on the export thread.
using ExportProgress = std::function<bool(double share)>;

/// The progress within one of `count` equal parts of the work. `whole` must outlive the result.
ExportProgress progressOfPart(const ExportProgress& whole, std::size_t position, std::size_t count);

std::unexpected<raft::Error> cancelled();
bool isCancelled(const raft::Error& error);
std::unexpected<raft::Error> noStepIsTicked();

/// The room that the longest log needs for its commands, counted in entries as short as "x=1".
raft::Index widthOfLogs(const raft::Cluster& cluster);

/// A line in the list of an export's steps: a caption, or a step of the story.
struct ExportedStep {
    raft::Moment moment;
    std::string text;
    bool isCaption = false;
    /// Whether it is shown unless the author says otherwise, and what the author has said.
    bool isProposed = true;
    std::optional<bool> tick{};
    /// Whether the story has a step at this moment, even if a caption has reworded it.
    bool isOfStory = false;
    /// Whether it is the turning point.
    bool isTurn = false;
    scene::StepParts parts{};
    /// Whether it only says how things stand, and so is about no message.
    bool isStanding = false;
    /// Whether the text of the next picture begins with it, unless the author says otherwise.
    bool isNamed = false;
    /// If `text` begins with actions that have no picture: the words for them, and the rest. A caption replaces the
    /// rest.
    std::string textOfActions{};
    std::string textAfterActions{};

    [[nodiscard]] const std::string& editableText() const { return textAfterActions.empty() ? text : textAfterActions; }
    [[nodiscard]] bool isShown() const { return tick.value_or(isProposed); }
    [[nodiscard]] bool isOnlyNamed() const { return isNamed && !isProposed && !tick; }
};
using ExportedSteps = std::vector<ExportedStep>;

/// Computes a run again for its export, independently of the window, and makes its sheets. Use it on one thread only.
class ExportSource {
public:
    /// Runs the scenario and finds the time span to show. Errors name the setting that is wrong.
    static raft::Expected<std::unique_ptr<ExportSource>>
    make(const raft::Scenario& scenario, const ExportSettings& settings, const ExportProgress& progress);
    ExportSource(const ExportSource&) = delete;
    ExportSource& operator=(const ExportSource&) = delete;

    [[nodiscard]] raft::Timeline& timeline() { return timeline_; }
    [[nodiscard]] scene::SheetMaker& maker() { return maker_; }
    [[nodiscard]] const raft::Scenario& scenario() const { return scenario_; }
    /// The event counts at the start and end of the exported span.
    [[nodiscard]] raft::EventIndex from() const { return from_; }
    [[nodiscard]] raft::EventIndex to() const { return to_; }
    [[nodiscard]] scene::Stretch shown() const { return stretch(from_, to_); }
    [[nodiscard]] double speed() const { return speed_; }
    [[nodiscard]] scene::Layout layout() const { return layout_; }
    /// An order of rows in which the sides of the partitions are drawn in few pieces. Empty if there is no partition.
    [[nodiscard]] std::vector<raft::ServerId> sidesTogether() const;
    /// The event count at the moment used as the run's preview.
    [[nodiscard]] raft::EventIndex preview() const;
    /// The event counts within the exported span at which a caption begins or something notable happened.
    [[nodiscard]] std::vector<raft::EventIndex> captions() const;
    [[nodiscard]] std::vector<raft::EventIndex> notable() const;
    [[nodiscard]] bool showsAllBranches() const { return showsAll_; }
    /// The moments at which a caption begins, in the shown branch or in all branches.
    [[nodiscard]] std::vector<raft::Moment> bookmarked() const;
    /// Those captions as steps, together with the ones that the author has unticked, which the timeline no longer has.
    [[nodiscard]] const ExportedSteps& ownCaptions() const { return ownCaptions_; }
    /// Whether the story is proposed beside the captions.
    [[nodiscard]] bool mixesStory() const { return settings_.followsTicks && scenario_.story.besideCaptions; }
    /// False if only an author's captions are shown.
    [[nodiscard]] bool tellsOwnStory() const { return mixesStory() || ownCaptions_.empty(); }
    /// Whether each server shows the value that it has applied.
    [[nodiscard]] bool isAboutValues() const;
    [[nodiscard]] std::optional<bool> tickAt(const raft::Moment& moment) const;
    /// From now on, pictures of these moments have the steps' texts, and show what they are about.
    void setSteps(ExportedSteps steps);
    /// The event count of the last step before this moment that is taken out; 0 if there is none.
    [[nodiscard]] raft::EventIndex lastLeftOutBefore(const raft::Moment& moment) const;
    /// The moment after this many events of the branch that is shown.
    [[nodiscard]] raft::Moment moment(raft::EventIndex events) const { return {branch_, events, 0}; }
    /// Goes to a moment, or to the later time that was asked for.
    void go(const raft::Moment& moment);

    /// The title of the settings, that of the run, or one that the program proposes.
    [[nodiscard]] std::string title() const;
    /// What stands over each slide and each frame of a video: the title, but nothing if that is only proposed. A guess
    /// at the author's point would be too loud there.
    [[nodiscard]] std::string heading() const;
    /// The look of sheets with this many pixels; `usual` are the parts to show if none are chosen.
    [[nodiscard]] scene::SheetLook look(const QSize& pixels, const scene::Parts& usual) const;
    /// The look of a video. One that is wide and shows only the stage and its text is laid out like a slide.
    [[nodiscard]] scene::SheetLook videoLook(const scene::VideoScript& video, const QSize& pixels,
                                             const scene::Parts& usual) const;
    [[nodiscard]] scene::SlideSurvey survey() const;
    /// A text as it stands on a slide or in a video. Each of the program's own sentences gets a paragraph.
    [[nodiscard]] scene::SlideText slideTextOf(const scene::SheetText& text) const;
    /// A slide of a moment; the look is that of a slide.
    [[nodiscard]] scene::Sheet slide(const raft::Moment& moment, const scene::SheetLook& look, const std::string& title,
                                     scene::SlideText text);
    /// The same for a frame on the way to a slide.
    [[nodiscard]] scene::Sheet movingSlide(raft::BranchId branch, const scene::VideoScript& clip, std::size_t frame,
                                           const scene::SheetLook& look, const std::string& title,
                                           scene::SlideText text);
    /// The sheet after this many events, for a still picture.
    [[nodiscard]] scene::Sheet sheet(raft::EventIndex events, const scene::SheetLook& look) {
        return sheet(moment(events), look);
    }
    /// A `step` of the story stands where a caption would.
    scene::Sheet sheet(const raft::Moment& moment, const scene::SheetLook& look, const std::string& step = {});
    /// The same for a standalone picture. In a series, its own caption is its title and text; otherwise a space-time
    /// diagram shows the whole span.
    [[nodiscard]] scene::Sheet picture(const raft::Moment& moment, const scene::SheetLook& look, bool isSeries);
    /// The caption that begins at a moment, or the text of its step; the run's title if there is neither.
    [[nodiscard]] std::string captionAt(const raft::Moment& moment) const;
    /// The sheet of the present moment, while the run plays.
    [[nodiscard]] scene::Sheet playingSheet(const scene::SheetLook& look, double speed);
    [[nodiscard]] scene::Sheet frame(const scene::VideoScript& video, std::size_t number, const scene::SheetLook& look);

    /// What the clients have seen up to the present moment. None if the export does not show them, or if there is
    /// nothing to show at any moment.
    [[nodiscard]] std::optional<raft::ClientFacts> clientFacts();

    /// The moment that a frame shows.
    [[nodiscard]] raft::Moment momentOf(const scene::VideoScript& video, std::size_t number) const;

private:
    void goToFrame(raft::BranchId branch, const scene::VideoFrame& frame);
    void goToLongestPartition();
    ExportSource(const raft::Scenario& scenario, const ExportSettings& settings);
    raft::Expected<void> open(const ExportProgress& progress);
    [[nodiscard]] scene::Stretch stretch(raft::EventIndex from, raft::EventIndex to) const;
    [[nodiscard]] scene::SheetState stillState(const raft::Moment& moment) const;
    [[nodiscard]] const ExportedStep* stepAt(const raft::Moment& moment) const;
    [[nodiscard]] scene::Arrows arrowsAt(const raft::Moment& moment) const;
    void removeUntickedCaptions();
    void takeView();
    void goOnToOutcome();
    /// Like `tellsOwnStory`, but false for an export without steps. A lecture has been laid out by its author, too.
    [[nodiscard]] bool showsStory() const {
        return settings_.endsOnOutcome && settings_.followsTicks && tellsOwnStory();
    }
    /// Whether a log of the exported span is too long for the ring, while rows have room for it.
    [[nodiscard]] bool suitsRows() const;
    raft::Expected<raft::EventIndex> find(const char* option, const std::optional<ExportPlace>& place,
                                          raft::EventIndex otherwise, const ExportProgress& progress);

    const raft::Scenario& scenario_;
    const ExportSettings& settings_;
    raft::Timeline timeline_;
    /// That of the settings or the file. `pace_` has that of the last sheet.
    double speed_ = scene::kOpeningSpeed;
    scene::Pace pace_;
    scene::SheetMaker maker_;
    std::map<raft::ServerId, scene::Point> places_;
    scene::Layout layout_ = scene::Layout::ring;
    std::vector<raft::ServerId> rowOrder_;
    /// The exact requested times, keyed by the number of events before them; only times later than the last of those
    /// events.
    std::map<raft::EventIndex, raft::Time> exact_;
    raft::EventIndex from_ = 0;
    raft::EventIndex to_ = 0;
    std::optional<raft::EventIndex> preview_;
    raft::BranchId branch_ = raft::kMainBranch;
    std::string proposedTitle_;
    bool showsAll_ = false;
    /// Whether the story tells how a leader searches a follower's log. That needs indexes, and so rows.
    bool isAboutNextIndex_ = false;
    bool isAboutApplyingAgain_ = false;
    ExportedSteps ownCaptions_;
    ExportedSteps steps_;
    std::map<raft::BranchId, raft::ClientView> clientViews_;
    /// What the pictures of a series need, once the first has been made.
    std::optional<scene::StageRoom> seriesRoom_;
};

} // namespace raftarium
