// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lesson.h"
#include "raftcore/simulation/Cluster.h"
#include "widgets/scene/frame/StageAnswers.h"
#include "widgets/scene/picture/Geometry.h"
#include "widgets/scene/picture/Id.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// The input for pictures: the cluster at one moment, and the display options.
namespace scene {

/// How long a loss stays visible, in seconds of wall time.
inline constexpr double kLossFades = 0.9;
/// How long a role change stays marked, in seconds of wall time.
inline constexpr double kFlashFades = 0.7;
/// How long a lost entry keeps its tag, in microseconds of the run.
inline constexpr raft::Time kLostStays = 300'000;

/// A message that was lost recently.
struct Loss {
    raft::InFlight message;
    /// When it was lost, in logical time; this determines how far the message had travelled.
    raft::Time when = 0;
    raft::LossReason reason = raft::LossReason::none;
    /// How long ago, in seconds of wall time at the present speed.
    double age = 0;
};

/// A server that recently changed its role, started or stopped.
struct Flash {
    raft::ServerId server = 0;
    /// How long ago, in seconds of wall time at the present speed.
    double age = 0;
};

/// The arrows of Figure 4.
enum class Transition : std::uint8_t { start, campaign, campaignAgain, win, giveUp, stepDown };

struct RoleChange {
    Transition transition = Transition::start;
    /// 0 for all servers, at the start of the run.
    raft::ServerId server = 0;
};

/// Values that the stage leaves out unless they are the subject.
struct Details {
    bool nextIndex = false;
    bool matchIndex = false;
    bool commitIndex = false;
    bool votes = false;

    /// How many of them are written beside a log.
    [[nodiscard]] int indexes() const { return (nextIndex ? 1 : 0) + (matchIndex ? 1 : 0) + (commitIndex ? 1 : 0); }

    friend bool operator==(const Details&, const Details&) = default;
};

/// The most that the stage has to show during an example. It keeps that much room, so that nothing jumps.
struct StageRoom {
    /// 0 if nothing is known about what will come.
    std::size_t servers = 0;
    std::size_t clients = 0;
    raft::Index entries = 0;
    raft::Term term = 0;
    /// The widths of the widest command and of a server's badges, relative to their font size.
    double command = 0;
    double badges = 0;
    /// See `Details::indexes`.
    int indexes = 0;
    /// The least of `fillersIn` over all its moments.
    raft::Index fillers = 0;
    /// Like `command`, for each of the first indexes by itself.
    std::vector<double> commands{};

    friend bool operator==(const StageRoom&, const StageRoom&) = default;
};

/// How a lesson changes the stage.
struct LessonView {
    /// The objects that the lesson points at.
    std::vector<Id> pointedAt{};
    /// What an introduction has revealed so far; nothing else is shown then. None for everything.
    std::optional<raft::Reveals> reveals{};
    /// The partition that an introduction asks for: a dashed line shows where to draw it. Empty for none.
    std::vector<std::vector<raft::ServerId>> wantedGroups{};
    /// Whether a question about this moment waits for its answer. Captions, the sentence and diagnoses could give it
    /// away ("votes needed: 3"), so they are left out.
    bool isAsking = false;
    /// Whether the lesson asks about values, so that the stage shows the stores and the entries' commands.
    bool showsValues = false;
    /// Whether there is a lesson. It says what to do, so the stage gives no hints of its own.
    bool isOpen = false;
    /// What the step speaks of, or asks about.
    Details details{};
    /// Whether a lecture is edited. Then the window's stage shows just what the projector will.
    bool isForClass = false;

    friend bool operator==(const LessonView&, const LessonView&) = default;
};

/// The ring shows who talks to whom, the rows who holds what, and the roles are Figure 4 of the paper.
enum class Layout : std::uint8_t { ring, rows, roles };

/// As files and the command line write them.
inline constexpr std::array kLayoutNames{"ring", "rows", "roles"};

constexpr Layout otherLayout(Layout layout) { return layout == Layout::rows ? Layout::ring : Layout::rows; }

struct ViewOptions {
    /// Scale factor for all text, from 1 to 3.
    double textScale = 1;
    /// For a projector, a slide or a video: large text, and only what the step is about.
    bool presentation = false;
    /// Keeps everything still between two events.
    bool reducedMotion = false;
    /// Hides heartbeats and the replies to them.
    bool hideHeartbeats = false;
    /// Shows the keys and values of each server's state machine beside it.
    bool showKeys = false;
    /// Marks the committed entries that a server has applied.
    bool showsApplied = true;
    /// For an export that tells the steps of a story, rather than only captions or a lecture.
    bool isOfStory = false;
    /// How much further apart than usual the rows are, in pixels. The tag of a replaced entry needs that in a figure.
    double extraRowGap = 0;
    /// Names the mistakes that the servers are set to make.
    bool namesMistakes = true;
    /// For somebody who plays: each server in the ring shows the value that it changed last, and entries their
    /// commands.
    bool showsData = false;
    /// The height of a control that lies over the upper left corner. The texts there begin below it.
    double keptCorner = 0;
    /// Shows what is committed in the cluster in the upper left corner.
    bool committedRow = true;
    /// Makes the strip linear in time even for a log.
    bool evenTime = false;
    /// Whether the picture is shown in a window, where the user can scroll and press keys. Only then does it say what
    /// to do next.
    bool inWindow = true;
    /// The centres of servers that the user has moved, as shares (0 to 1) of the picture's width and height.
    std::map<raft::ServerId, Point> places{};
    /// The lines that the user drew to partition the servers, latest last, as shares of the picture's size. A line is
    /// shown again whenever the current partition matches it.
    std::vector<std::vector<Point>> partingLines{};
    /// Empty without a lesson.
    LessonView lesson{};
    Layout layout = Layout::ring;
    /// The servers from the top row down, if not by their numbers. All others follow.
    std::vector<raft::ServerId> rowOrder{};
    /// Only rows have room for them.
    StageAnswers answers{};

    /// Whether this is an exported picture or a frame of a video.
    bool isRecording = false;
    StageRoom room{};

    [[nodiscard]] bool isRowAbove(raft::ServerId one, raft::ServerId other) const {
        return std::find(rowOrder.begin(), rowOrder.end(), one) < std::find(rowOrder.begin(), rowOrder.end(), other);
    }
    /// An introduction has not explained logs yet, and stays in the ring.
    [[nodiscard]] bool hasRows() const { return layout == Layout::rows && !lesson.reveals; }

    [[nodiscard]] bool hasRoles() const { return layout == Layout::roles && !lesson.reveals; }
    /// Whether a lesson points at this thing.
    [[nodiscard]] bool pointsAt(const Id& id) const {
        return std::find(lesson.pointedAt.begin(), lesson.pointedAt.end(), id) != lesson.pointedAt.end();
    }
    friend bool operator==(const ViewOptions&, const ViewOptions&) = default;
};

/// One witness of a broken property. `index` is the log index that the violation is about, or 0.
struct WitnessMark {
    raft::ServerId server = 0;
    raft::Index index = 0;
    raft::EventIndex event = raft::kNoEvent;
};

/// Which messages a figure shows.
enum class Arrows : std::uint8_t {
    ofLastEvent,       ///< those that have led to the last event, or that it has sent
    withoutHeartbeats, ///< those under way that carry something; if there are none, those of the last event
    allUnderWay,
    none,
};

/// A message in a figure. It need not be in flight.
struct FigureArrow {
    raft::InFlight message;
    bool isLost = false;
    /// It is still on its way, and must not seem to have arrived.
    bool isPending = false;
};

/// One moment to show.
struct Frame {
    raft::Cluster cluster;
    /// The moment shown; from `cluster.now()` to `cluster.nextEventTime()`.
    raft::Time time = 0;
    std::vector<Loss> losses{};
    std::vector<Flash> flashes{};
    /// Entries that were lost a moment ago.
    std::vector<raft::LostEntry> lost{};
    /// Messages that are not shown, by their ids in ascending order.
    std::vector<std::uint64_t> unseen{};
    std::optional<Id> selected{};
    std::optional<Id> hovered{};
    ViewOptions options{};
    /// The witnesses of a broken property, earliest event first.
    std::vector<WitnessMark> witnesses{};
    /// The line that the user is drawing to separate the servers on its two sides, or those inside a loop from the
    /// rest; empty if there is none.
    std::vector<Point> partingLine{};
    /// Servers that differ in the future that this one is compared with.
    raft::ServerSet differing{};
    /// A sentence that says what to do next, in the user's language; if empty, the stage may supply one.
    std::string hint{};
    /// Whether the picture stands still between two steps. The stage then names its messages, and rows open the next to
    /// arrive.
    bool isStepping = false;
    /// Whether an open message must not tell how its comparison comes out.
    bool hidesFuture = false;
    /// By how many columns the user has scrolled long rows back from their end.
    raft::Index columnsBack = 0;
    /// What the last caption speaks of.
    Details captioned{};
    /// The latest one; only the layout of roles needs it.
    std::optional<RoleChange> roleChange{};
    /// The votes with which the last event has made a leader. The leader itself no longer knows them.
    struct Victory {
        raft::ServerId winner = 0;
        raft::ServerSet granted{};
        raft::ServerSet denied{};
    } victory{};
    /// In a story, the commitIndex that each stopped server had when it stopped.
    std::map<raft::ServerId, raft::Index> lastCommitIndexes{};
    /// In a story, the ids of the messages that somebody has delayed so far. They may have arrived since.
    std::vector<std::uint64_t> delayed{};
    /// In a recording, the server whose commitIndex the last event has raised; otherwise 0.
    raft::ServerId committer = 0;
    /// In a recording, whether the last event has healed single links, and not a partition.
    bool healsLinks = false;
    /// See `MessageFact::towardsLoss`.
    double towardsLoss = 0;
    /// A figure has these instead of the messages in flight.
    std::optional<std::vector<FigureArrow>> arrows{};

    /// A slide has arrows too, but is no figure.
    [[nodiscard]] bool isFigure() const { return arrows && !options.presentation; }
};

} // namespace scene
