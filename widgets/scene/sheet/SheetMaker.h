// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/ClientFacts.h"
#include "raftcore/values/Typesetting.h"
#include "widgets/scene/frame/FrameMaker.h"
#include "widgets/scene/frame/Narration.h"
#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/overtime/SpaceTimeReader.h"
#include "widgets/scene/overtime/TimelineReader.h"
#include "widgets/scene/panels/TimelineStrip.h"
#include "widgets/scene/sheet/Sheet.h"
#include "widgets/scene/stage/Stage.h"

#include <optional>
#include <set>
#include <string>
#include <utility>

/// Makes the sheet of a run's present moment.
namespace scene {

/// A text on a sheet, and a muted one below it.
struct SheetText {
    std::string main;
    std::string below{};
    /// What the same step has said so far.
    std::string before{};

    /// With what came before it.
    [[nodiscard]] std::string whole() const { return raft::sideBySide(before, main); }
    [[nodiscard]] SlideText onSlide() const {
        return SlideText{{raft::literalText(before), SlideParagraph::Style::quiet}} + captionText(main, below);
    }

    friend bool operator==(const SheetText&, const SheetText&) = default;
};

/// The texts of a sheet that do not come from the run.
struct SheetWords {
    std::string title;
    std::string note;
    /// Shown below the captions.
    std::string hint;
    /// An answer to the user, shown instead of the sentence.
    std::string news;
    /// Shown instead of the sentence before the first event.
    std::string beginning{};
    /// Shown instead of the caption, the sentence and the rule.
    std::optional<SheetText> text{};
    /// Shown instead of the latest event's sentence and rule.
    std::optional<Narration> story{};
    /// On a slide, shown instead of all these.
    SlideText slide{};
};

/// A message: the event that sent it, and its receiver.
using MessageWay = std::pair<raft::EventIndex, raft::ServerId>;

/// The state of the player that shows the sheet.
struct SheetState {
    bool isPlaying = false;
    std::optional<Id> selected{};
    /// The stretch that the strip shows; none for the whole run.
    std::optional<Stretch> span{};
    /// Whether the strip shows nothing after the present moment.
    bool hidesFuture = false;
    /// The time span that fills the space-time diagram, which then has no current moment; none for the span around the
    /// current moment.
    std::optional<Stretch> range{};
    /// Whether the picture stands alone, as in a paper. It shows no traces of earlier events.
    bool isStill = false;
    /// Whether lost messages have faded out, although the moment is the same.
    bool isSettled = false;
    /// Messages that are left out; null for none. Must outlive the call.
    const std::set<MessageWay>* hidden = nullptr;
    /// The speed of playback; none for no button that shows it.
    std::optional<double> speed{};
    /// How far the reader has scrolled the logs from where they are by themselves.
    Point logsMoved{};
    /// Which messages are drawn as arrows, if the picture is a figure.
    std::optional<Arrows> arrows{};
    /// Whether all messages between servers are left out.
    bool hidesMessages = false;
    /// The messages that a key beside the stage explains; null for none. Must outlive the call.
    const std::vector<MessageFact>* key = nullptr;
    /// See `MessageFact::towardsLoss`.
    double towardsLoss = 0;
    /// What a slide says of the clients, below its stage. Without them, the stage has that room.
    std::optional<raft::ClientFacts> clients{};
};

/// Reads a run for all parts of a sheet.
class SheetMaker {
public:
    /// The arguments must outlive this object.
    SheetMaker(const raft::Timeline& timeline, const Pace& pace, const TextMeasure& measure, const Words& words)
        : timeline_(timeline)
        , measure_(measure)
        , words_(words)
        , book_(timeline)
        , frames_(timeline, pace, book_)
        , strip_(timeline)
        , spaceTime_(timeline, book_) {}

    /// The sheet of the present moment. It can be larger than wanted, with the same proportions.
    [[nodiscard]] Sheet sheet(const SheetLook& wanted, const SheetWords& said, const SheetState& state = {});
    /// From now on, parts keep their size from one sheet to the next, with enough room for the logs between these event
    /// counts of the current branch.
    void keepRoom(raft::EventIndex from, raft::EventIndex to);
    /// The texts of the steps that these sheets show. Entries keep room for the commands that are named there.
    void setStory(std::string texts) { story_ = std::move(texts); }
    /// Call it when bookmarks change.
    void changeBookmarks() { captions_.clear(); }

    /// What the last sheet shows.
    [[nodiscard]] const Frame& frame() const { return *frame_; }
    /// The layout of a stage of this size, for the last sheet.
    [[nodiscard]] StageLayout layout(Size size) const;
    /// A machine-readable name for an object on the last sheet: "server-S1", or the name of a part.
    [[nodiscard]] std::string nameOf(const Sheet::Hit& hit) const;
    /// One sentence about a thing on the last sheet; empty if there is nothing to say.
    [[nodiscard]] std::string describe(const Sheet::Hit& hit, const SheetState& state);
    /// The reader that identifies the rows and marks of the strip.
    [[nodiscard]] const TimelineReader& strip() const { return strip_; }
    /// The moment at `x` on the strip of the last sheet.
    [[nodiscard]] raft::Time timeAt(double x) const { return geometry_.xToTime(x); }
    /// The branch whose row is at `y` on that strip.
    [[nodiscard]] std::optional<raft::BranchId> branchAt(double y) const;
    /// Whether `x` is on that strip, and not among the names beside it.
    [[nodiscard]] bool isTime(double x) const { return x >= geometry_.strip.left(); }
    /// `SheetState::logsMoved` of the last sheet, as far as the logs could follow.
    [[nodiscard]] Point logsMoved() const { return state_.logsMoved; }
    [[nodiscard]] EventBook& book() { return book_; }
    /// The caption, the last event and its rule.
    [[nodiscard]] Narration narration(bool isPlaying);
    /// The caption of the present moment; empty if there is none.
    [[nodiscard]] std::string caption();

private:
    void leaveOut(Frame& frame) const;
    void scrollRows(Size size);
    [[nodiscard]] SheetNeeds needs(const SheetLook& look, const Frame& frame);
    [[nodiscard]] SheetNeeds needsNow(const SheetLook& look, const Frame& frame) const;
    [[nodiscard]] SheetNeeds greatestNeeds(const SheetLook& look) const;
    [[nodiscard]] Picture picture(Part part, const SheetLook& look, Size size);
    [[nodiscard]] Picture stageOfSlide(const SlideLayout& slide, const Canvas& canvas) const;
    [[nodiscard]] Picture sentencePicture(const SheetLook& look, const Canvas& canvas);
    [[nodiscard]] MentionedCommands mentionedCommands(const SheetLook& look);
    [[nodiscard]] std::size_t chosenRow() const;
    [[nodiscard]] Picture stripPicture(const Canvas& canvas, const ViewOptions& options);
    [[nodiscard]] Picture spaceTimePicture(const Canvas& canvas, const ViewOptions& options);
    [[nodiscard]] Picture captionPicture(const Canvas& canvas, const ViewOptions& options) const;

    const raft::Timeline& timeline_;
    const TextMeasure& measure_;
    const Words& words_;
    EventBook book_;
    FrameMaker frames_;
    TimelineReader strip_;
    SpaceTimeReader spaceTime_;
    Captions captions_;

    /// The range for which keepRoom() reserves room, and the room that it needs in a given look.
    std::optional<std::pair<raft::EventIndex, raft::EventIndex>> kept_;
    std::optional<std::pair<SheetLook, SheetNeeds>> room_;

    // What the present sheet is made of.
    std::optional<Frame> frame_;
    std::optional<StageFacts> facts_;
    std::string story_;
    MentionedCommands commands_;
    StageSurroundings surroundings_;
    SheetWords said_;
    SheetState state_;
    TimelineFrame stripFrame_;
    TimelineGeometry geometry_;
};

} // namespace scene
