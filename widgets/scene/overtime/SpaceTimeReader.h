// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Causality.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/overtime/SpaceTimeFrame.h"

#include <map>
#include <memory>

/// Reads a part of a run for the space-time diagram.
namespace scene {

struct SpaceTimeQuery {
    Stretch stretch;
    /// Whether moments are placed in causal order, in which idle stretches take no room.
    bool byOrder = false;
    /// Words that an event must contain, all of them: names of servers, kinds of message, "term 2", "x=3". If empty,
    /// all events are shown.
    std::string filter{};
    bool hidesFuture = false;
    /// Whether to show what could have influenced the last event, and what it could influence.
    bool showsRelations = true;
    ViewOptions options{};
};

/// Reads only the events in the time span in full; elsewhere, reads only when a server changed its role, term or
/// health.
class SpaceTimeReader {
public:
    /// The arguments must outlive this object.
    SpaceTimeReader(const raft::Timeline& timeline, EventBook& book)
        : timeline_(timeline)
        , book_(book)
        , operations_(timeline) {}

    [[nodiscard]] SpaceTimeFrame frame(const SpaceTimeQuery& query, const Words& words);

    /// With more events than this in the stretch, single messages are left out.
    static constexpr std::size_t kMostEvents = 800;

private:
    /// What is shown of one event, if anything.
    struct Gist {
        std::optional<Arrow> arrow;
        std::optional<EventMarker> happening;
        std::string words; ///< in lower case, for the filter
    };
    /// The label beside an event, and its priority.
    struct EventLabel {
        int weight = 0;
        raft::Text text{};
    };
    /// The range of events to read, from `first` to before `end`.
    struct Window {
        raft::EventIndex first = 0;
        raft::EventIndex end = 0;
    };

    void begin(const raft::BranchVersion& version);
    bool readLives(raft::EventIndex until);
    [[nodiscard]] bool isCandidate(raft::ServerId server) const;
    void noteLives(const raft::Cluster& after, const raft::EventRecord& record);
    void addLines(SpaceTimeFrame& frame) const;
    void addEvents(SpaceTimeFrame& frame, const SpaceTimeQuery& query, Window window, const Words& words);
    void addInFlight(SpaceTimeFrame& frame, const raft::Cluster& known) const;
    void addRelations(SpaceTimeFrame& frame, Window window, raft::EventIndex shown) const;
    void addSteps(SpaceTimeFrame& frame, Window window) const;
    [[nodiscard]] std::optional<Arrow> inferredArrow(const raft::EventRecord& record) const;
    const Gist& gistOf(raft::EventIndex event, const Words& words);
    EventLabel labelOf(const raft::Because& because, const raft::Event& event, const raft::Cluster& after);
    std::optional<EventMarker> happeningOf(const raft::Event& event, const raft::Cluster& after, const Words& words);

    const raft::Timeline& timeline_;
    EventBook& book_;
    /// The BranchVersion that was read.
    raft::BranchVersion version_;
    raft::EventIndex read_ = 0;
    std::optional<raft::TimelineCursor> cursor_;
    std::map<raft::ServerId, std::shared_ptr<std::vector<Life>>> lives_;
    /// When links were cut or healed.
    std::vector<Instant> linkChanges_;
    OperationReader operations_;
    std::map<raft::EventIndex, Gist> gists_;
    std::optional<raft::TimelineCursor> gistCursor_;
};

} // namespace scene
