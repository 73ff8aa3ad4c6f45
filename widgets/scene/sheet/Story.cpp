// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/Story.h"

#include "raftcore/history/Faults.h"
#include "raftcore/simulation/actions/ActionPlace.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "widgets/scene/frame/Announcing.h"
#include "widgets/scene/frame/Highlights.h"
#include "widgets/scene/frame/Narration.h"
#include "widgets/scene/picture/InterMeasure.h"
#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/sheet/StoryTexts.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <tuple>
#include <utility>

// Finds the events that change something, times each text, and plays the messages between two texts.

namespace scene {

namespace {

/// The minimum time that a text is shown over a still picture before the run continues under it.
constexpr double kStill = 0.9;
/// How long a period in which nothing new happens takes, in seconds.
constexpr double kSkipped = 0.25;
/// The same before an election that is explained, so that the timers can be watched.
constexpr double kTimersRunDown = 2.5;
/// The slowest and fastest speed for messages, in logical seconds per second.
constexpr double kSlowMessages = 1.0 / 130;
constexpr double kFastMessages = 1.0 / 20;
constexpr double kFourHours = 14'400;
/// The minimum and maximum time for what happens between two texts, in seconds, and how much of it goes to the
/// beginning if the middle is skipped.
constexpr double kShortestMove = 1.2;
constexpr double kLongestMove = 8;
constexpr double kBeginning = 0.6;

/// Events that must be narrated if no caption covers them, with their weights: higher weights take priority.
constexpr std::array<std::pair<std::uint16_t, int>, 6> kTurns{{{raft::mark::kLeader, 6},
                                                               {raft::mark::kCut, 5},
                                                               {raft::mark::kStop, 5},
                                                               {raft::mark::kHeal, 4},
                                                               {raft::mark::kStart, 4},
                                                               {raft::mark::kStepDown, 3}}};
/// The same for runs without captions.
constexpr std::array<std::pair<std::uint16_t, int>, 2> kMoreTurns{
    {{raft::mark::kDeleted, 5}, {raft::mark::kCommit, 2}}};
/// With at most this many changes before the next caption, that caption is enough.
constexpr std::size_t kSoon = 3;
/// More actions and leaders than this would take over five minutes to name.
constexpr std::size_t kMostTold = 100;
/// With more of them than this, elections are not the subject, and their reasons would only repeat themselves.
constexpr std::size_t kMostExplained = 6;
constexpr std::ptrdiff_t kMostElections = 8;
constexpr std::size_t kMostVotersNamed = 8;
constexpr int kSnapshotWeight = 5;
constexpr std::size_t kFewTexts = 12;

/// What a viewer can see of a server. `withLeader` adds whom it follows, so that a new leader's first heartbeats count.
auto looksOf(const raft::Host& host, bool withLeader) {
    const raft::ServerState& state = host.server.state();
    raft::Index next = 0;
    for (const raft::Progress& peer : state.peers)
        next += peer.nextIndex;
    return std::tuple(state.role, host.stopped, host.paused, state.persistent.currentTerm, state.persistent.votedFor,
                      state.persistent.log.hash(), state.commitIndex, state.votesGranted.size(),
                      state.votesDenied.size(), next, withLeader ? state.leader : raft::ServerId{0});
}

/// An event that changes something, and when its cause started.
struct News {
    raft::EventIndex event = 0;
    raft::Time from = 0;
    raft::Time to = 0;
    /// Whether it is a new leader, or an action that has to be named.
    bool isKey = false;
    /// Whether a server catches up by a snapshot.
    bool isSnapshot = false;
};

/// A text, the moment that it describes, and its timing.
struct Beat {
    raft::EventIndex events = 0;
    SheetText text;
    /// 0 for the author's texts, the beginning and the end, which are always shown.
    int weight = 0;
    /// The seconds for which the picture stands still.
    double still = 0;
    /// The seconds for what happens until the next text.
    double moves = 0;
    /// The last event count at which the text is true.
    raft::EventIndex until = raft::kNoEvent;
};

/// A stretch between two texts in which messages travel, or nothing new happens.
struct Piece {
    raft::Time from = 0;
    raft::Time to = 0;
    bool isNews = false;
    /// The most seconds that it takes, unless it is news.
    double longest = kSkipped;
};

double readingTimeOf(const SheetText& text) {
    return std::max(kShortestText, readingTime(text.main) + (text.below.empty() ? 0 : readingTime(text.below)));
}

class StoryMaker {
public:
    StoryMaker(raft::Timeline& timeline, const StoryPlan& plan, const Words& words, const std::function<bool()>& goesOn)
        : timeline_(timeline)
        , history_(timeline.history())
        , plan_(plan)
        , words_(words)
        , goesOn_(goesOn)
        , book_(timeline) {}

    Story story() {
        for (const raft::Bookmark* each : timeline_.tree().captions()) {
            if (!each->caption.empty() && each->events >= plan_.from && each->events <= plan_.to)
                captions_.push_back(each);
        }
        begin_ = beginning();
        if (!findNews())
            return {};
        end_ = std::max(
            {begin_, news_.empty() ? 0 : news_.back().event + 1, captions_.empty() ? 0 : captions_.back()->events});
        explains_ = isAboutElections();
        addCaptions();
        addElections();
        addTurns();
        addEnd();
        findEnds();
        giveTimes();
        story_.from = begin_;
        story_.to = end_;
        if (length() * plan_.rate > static_cast<double>(kLongestVideo))
            story_.frames.resize(kLongestVideo + 1);
        else
            play();
        return std::move(story_);
    }

private:
    // ---- Events.
    /// Where the story begins: with a leader already elected, unless a caption describes the election.
    [[nodiscard]] raft::EventIndex beginning() const {
        if (plan_.beginsThere || history_.stateAfter(plan_.from).leader() != 0)
            return plan_.from;
        for (raft::EventIndex event = plan_.from; event < plan_.to; ++event) {
            // An author's timeout only chooses the first leader.
            if (plan_.namesAll && isNamedAction(event) &&
                (captions_.empty() || !history_.actionAt(event)->action.is<raft::action::Timeout>()))
                return plan_.from;
            if ((history_.record(event).marks & raft::mark::kLeader) == 0)
                continue;
            const bool isSubject = captions_.empty() ? !hasTurnsAfter(event) : captions_.front()->events <= event + 1;
            return isSubject ? plan_.from : event + 1;
        }
        return plan_.from;
    }
    [[nodiscard]] bool hasTurnsAfter(raft::EventIndex event) const {
        for (++event; event < plan_.to; ++event) {
            if ((history_.record(event).marks & (raft::mark::kAction | raft::mark::kClient | raft::mark::kLeader)) != 0)
                return true;
        }
        return false;
    }

    /// Finds the events that change something, and those of a kind not shown yet. False if it was cancelled.
    bool findNews() {
        raft::TimelineCursor cursor(timeline_);
        cursor.seek(timeline_.branch(), begin_);
        for (raft::EventIndex event = begin_; event < plan_.to; ++event) {
            constexpr raft::EventIndex kAsked = 1'000;
            if (event % kAsked == 0 && goesOn_ && !goesOn_())
                return false;
            const raft::EventRecord record = history_.record(event);
            const auto looks = [&] {
                const raft::Host* host = record.server == 0 ? nullptr : cursor.cluster().findHost(record.server);
                return host == nullptr ? std::nullopt
                                       : std::optional(looksOf(*host, captions_.empty() && plan_.namesAll));
            };
            const auto before = looks();
            const bool isKey =
                (record.marks & raft::mark::kLeader) != 0 || (isNamedAction(event) && !isRandomFault(cursor.cluster()));
            const auto log = [&] { return &cursor.cluster().server(record.server).persistent.log; };
            const raft::Index last = before ? log()->lastIndex() : 0;
            cursor.seek(timeline_.branch(), event + 1);
            const auto after = looks();
            note(record, before != after);
            if (plan_.namesAll && !news_.empty() && news_.back().event == event) {
                news_.back().isKey = isKey;
                news_.back().isSnapshot = before && after && log()->baseIndex() > last;
            }
        }
        for (const News& each : news_)
            story_.hidden.erase(wayOf(history_.record(each.event)));
        return true;
    }
    /// An author who writes captions steers single messages only to set up what the captions describe.
    bool isNamedAction(raft::EventIndex event) const {
        using namespace raft::action;
        const raft::PlacedAction* placed =
            history_.record(event).kind == raft::EventKind::action ? history_.actionAt(event) : nullptr;
        return placed && (captions_.empty() || !(placed->action.is<Block, Unblock, Heartbeat>() ||
                                                 raft::placeOf(placed->action) == raft::ActionPlace::message));
    }

    /// Whether the action that comes next was drawn from the seed. Files do not say so.
    bool isRandomFault(const raft::Cluster& before) const {
        const auto fault = raft::nextFault(before, timeline_.configuration().seed).action;
        return fault && fault->action == history_.actionAt(before.eventCount())->action;
    }

    static MessageWay wayOf(const raft::EventRecord& record) { return {record.cause, record.server}; }
    void note(const raft::EventRecord& record, bool hasChanged) {
        const bool isMessage = (record.kind == raft::EventKind::deliver || record.kind == raft::EventKind::lose) &&
                               record.cause < record.index;
        const raft::EventRecord sending = isMessage ? history_.record(record.cause) : record;
        const bool isAction = record.kind == raft::EventKind::action;
        if (isAction)
            seen_.clear();
        // An event that changes nothing is worth showing once: a lost or refused message, a late duplicate.
        const bool isInteresting = (record.marks & raft::mark::kInteresting) != 0;
        const bool isFirst =
            isMessage && isInteresting && seen_.insert({record.kind, sending.server, record.server}).second;
        if (isAction || hasChanged || isFirst || (record.marks & raft::mark::kAnswer) != 0)
            news_.push_back({record.index, sending.time, record.time});
        else if (isMessage)
            story_.hidden.insert(wayOf(record));
    }

    // ---- Narration.
    void addCaptions() {
        if (captions_.empty() || (!news_.empty() && !isCaptionedSoon(news_.begin()))) {
            timeline_.seek(begin_);
            if (const std::string leaders = leadersOf(timeline_.present(), words_); !leaders.empty())
                beats_.push_back({begin_, {leaders, explains_ ? whyNoElection(timeline_.present(), words_) : ""}});
        }
        for (const raft::Bookmark* each : captions_) {
            if (each->events >= begin_)
                beats_.push_back({each->events, {each->caption, {}}});
        }
    }

    [[nodiscard]] std::size_t countKeys() const {
        return static_cast<std::size_t>(
            std::count_if(news_.begin(), news_.end(), [](const News& each) { return each.isKey; }));
    }
    [[nodiscard]] bool isElection(raft::EventIndex event) const {
        return (history_.record(event).marks & raft::mark::kElection) != 0;
    }

    /// Names the voters at the last vote that is given before this event makes a leader.
    void addVotes(raft::EventIndex win) {
        const raft::ServerId winner = history_.record(win).server;
        const raft::Term term = history_.stateAfter(win).server(winner).persistent.currentTerm;
        const auto votersAfter = [&](raft::EventIndex events) {
            return voterNames(history_.stateAfter(events), winner, term);
        };
        const std::vector<std::string> voters = votersAfter(win);
        const raft::EventIndex earliest = (beats_.empty() ? begin_ : beats_.back().events) + 1;
        // A server with a mistake may count in some other way.
        if (!history_.stateAfter(win).findHost(winner)->server.defects().empty() || voters.empty() ||
            voters.size() > kMostVotersNamed || win < earliest)
            return;
        raft::EventIndex events = win;
        while (events > earliest && votersAfter(events - 1) == voters)
            --events;
        beats_.push_back({events,
                          {words_.say({QT_TRANSLATE_NOOP("text", "%1 gets votes from %2"),
                                       {timeline_.present().nameOf(winner), enumeration(voters, words_)}}),
                           countOfVotes(history_.stateAfter(events), winner, words_)}});
    }

    /// That is so in a short run without captions.
    [[nodiscard]] bool isAboutElections() const {
        const auto elections =
            std::count_if(news_.begin(), news_.end(), [this](const News& each) { return isElection(each.event); });
        return captions_.empty() && plan_.namesAll && countKeys() <= kMostExplained && elections > 0 &&
               elections <= kMostElections;
    }

    /// Gives each term a text for its first candidate, and one for all rivals.
    void addElections() {
        raft::Term rivalsTerm = 0;
        for (const News& each : news_) {
            if (explains_ && (history_.record(each.event).marks & raft::mark::kLeader) != 0)
                addVotes(each.event);
            if (!explains_ || each.isKey || !isElection(each.event))
                continue;
            const raft::Cluster cluster = history_.stateAfter(each.event + 1);
            const raft::Term term = cluster.server(history_.record(each.event).server).persistent.currentTerm;
            const std::vector<std::string> rivals = candidateNames(cluster, term);
            SheetText text = textOf(book_.at(each.event));
            if (rivals.size() > 1)
                text = {words_.say({QT_TRANSLATE_NOOP("text", "Several candidates in term %1: %2"),
                                    {raft::number(term), enumeration(rivals, words_)}}),
                        words_.say(QT_TRANSLATE_NOOP("text", "The votes can split between them."))};
            if (std::exchange(rivalsTerm, rivals.size() > 1 ? term : 0) == term && rivals.size() > 1)
                beats_.pop_back();
            beats_.push_back({each.event + 1, std::move(text)});
        }
    }

    /// Narrates the run's turning points wherever no caption applies.
    void addTurns() {
        std::vector<Beat> turns;
        Captions shown;
        const bool namesKeys = countKeys() <= kMostTold;
        bool hasCommitted = false;
        for (auto news = news_.begin(); news != news_.end(); ++news) {
            const raft::EventRecord record = history_.record(news->event);
            const int weight = news->isSnapshot ? kSnapshotWeight : weightOf(record);
            const raft::EventIndex events = news->event + 1;
            if (news->isKey && namesKeys) {
                addKey(events);
                hasCommitted = false;
                continue;
            }
            // One commit shows that the cluster works again.
            if (plan_.namesAll && (record.marks & raft::mark::kCommit) != 0 && std::exchange(hasCommitted, true))
                continue;
            if (weight == 0 || isCaptionedSoon(news))
                continue;
            timeline_.seek(events);
            if (!captionNow(shown).empty())
                continue;
            // Of several at the same time, one is enough.
            if (turns.empty() || history_.timeAfter(turns.back().events) != news->to)
                turns.push_back({events, {}, weight});
            else if (weight > turns.back().weight)
                turns.back() = {events, {}, weight};
        }
        dropHopeless(turns);
        for (Beat& each : turns)
            each.text = textOf(book_.at(each.events - 1));
        beats_.insert(beats_.end(), turns.begin(), turns.end());
        std::stable_sort(beats_.begin(), beats_.end(),
                         [](const Beat& a, const Beat& b) { return a.events < b.events; });
    }
    /// Names an event, unless a caption begins with it.
    void addKey(raft::EventIndex events) {
        const SheetText text = textOf(book_.at(events - 1));
        const auto same =
            std::find_if(beats_.begin(), beats_.end(), [events](const Beat& each) { return each.events == events; });
        if (same == beats_.end())
            beats_.push_back({events, text});
    }

    /// A caption ends as it does in the window; any other text at the next turning point.
    void findEnds() {
        for (Beat& beat : beats_) {
            const auto isThis = [&beat](const raft::Bookmark* each) { return each->caption == beat.text.main; };
            const bool isCaption = std::any_of(captions_.begin(), captions_.end(), isThis);
            Captions shown;
            const auto isBefore = [&beat](const News& each) { return each.event < beat.events; };
            for (auto news = std::partition_point(news_.begin(), news_.end(), isBefore); news != news_.end(); ++news) {
                if (isCaption)
                    timeline_.seek(news->event + 1);
                if (isCaption ? captionNow(shown) != beat.text.main : isTurn(history_.record(news->event))) {
                    beat.until = news->event;
                    break;
                }
            }
        }
    }

    bool isTurn(const raft::EventRecord& record) const {
        return weightOf(record) > 0 && std::any_of(kTurns.begin(), kTurns.end(), [&record](const auto& turn) {
                   return (record.marks & turn.first) != 0;
               });
    }

    /// Drops the least important turning points of a long run, which would not fit even if nothing else were narrated.
    void dropHopeless(std::vector<Beat>& turns) const {
        const auto most = static_cast<std::size_t>(plan_.longest / kShortestText);
        if (plan_.speed || turns.size() <= most)
            return;
        std::stable_sort(turns.begin(), turns.end(), [](const Beat& a, const Beat& b) { return a.weight < b.weight; });
        turns.erase(turns.begin(), turns.end() - static_cast<std::ptrdiff_t>(most));
    }
    /// The caption that holds at the present moment; empty if there is none.
    std::string captionNow(Captions& shown) const {
        const raft::Bookmark* bookmark = shown.shown(timeline_);
        return bookmark == nullptr ? std::string() : bookmark->caption;
    }
    [[nodiscard]] SheetText textOf(const ExplainedEvent& explained) const {
        SheetText text{headlineOf(explained, words_)};
        if (explains_)
            text.below = electionReasonOf(explained, history_.stateAfter(explained.event.record.index), words_);
        return text;
    }
    [[nodiscard]] int weightOf(const raft::EventRecord& record) const {
        // Blocked messages only serve to set up what the captions describe.
        const raft::PlacedAction* placed = history_.actionAt(record.index);
        if (placed != nullptr && placed->action.is<raft::action::Block, raft::action::Unblock>())
            return 0;
        int weight = 0;
        const auto weigh = [&](const auto& turns) {
            for (const auto& [mark, each] : turns)
                weight = std::max(weight, (record.marks & mark) != 0 ? each : 0);
        };
        weigh(kTurns);
        if (captions_.empty())
            weigh(kMoreTurns);
        return weight;
    }
    /// Whether a caption follows so soon that it covers this event too.
    [[nodiscard]] bool isCaptionedSoon(std::vector<News>::const_iterator news) const {
        const auto next = std::find_if(captions_.begin(), captions_.end(),
                                       [&](const raft::Bookmark* each) { return each->events > news->event; });
        if (next == captions_.end())
            return false;
        const auto after = news + std::min<std::ptrdiff_t>(kSoon + 1, news_.end() - news);
        return after == news_.end() || after->event >= (*next)->events ||
               announces((*next)->caption, history_.record(news->event), timeline_.present());
    }

    [[nodiscard]] bool endsWithWinner() const {
        const auto& hosts = timeline_.present().hosts();
        const auto leads = [](const raft::Host& host) {
            return !host.stopped && host.server.state().role == raft::Role::leader;
        };
        return !beats_.empty() && beats_.back().events > begin_ &&
               std::count_if(hosts.begin(), hosts.end(), leads) == 1 &&
               (history_.record(beats_.back().events - 1).marks & raft::mark::kLeader) != 0;
    }

    /// Ends with the outcome, under the last caption if that still holds.
    void addEnd() {
        timeline_.seek(end_);
        const std::string outcome = outcomeOf(timeline_, begin_, book_, words_);
        if (explains_ && endsWithWinner() && outcome.starts_with(leadersOf(timeline_.present(), words_))) {
            // Nothing is broken, and the outcome would begin by naming that leader once more.
            const raft::Cluster& cluster = timeline_.present();
            const auto follows = [&cluster](const raft::Host& host) {
                return host.stopped || host.server.state().leader == cluster.leader();
            };
            if (end_ > beats_.back().events && std::all_of(cluster.hosts().begin(), cluster.hosts().end(), follows))
                beats_.push_back({end_,
                                  {words_.say({QT_TRANSLATE_NOOP("text", "All running servers follow %1"),
                                               {cluster.nameOf(cluster.leader())}}),
                                   words_.say(QT_TRANSLATE_NOOP("text", "Its heartbeats restart their timers."))}});
            end_ = beats_.back().events;
            return;
        }
        Captions shown;
        const std::string last = captionNow(shown);
        const bool isLast = !beats_.empty() && beats_.back().events == end_ && beats_.back().text == SheetText{last};
        if (last.empty())
            beats_.push_back({end_, {outcome, {}}});
        else if (isLast)
            beats_.back().text.below = outcome;
        else
            beats_.push_back({end_, {last, outcome}});
    }

    // ---- Timing.
    /// The stretches between two moments.
    [[nodiscard]] std::vector<Piece> piecesOf(raft::EventIndex from, raft::EventIndex to) const {
        const raft::Time begin = history_.timeAfter(from);
        const raft::Time end = history_.timeAfter(to);
        std::vector<News> between;
        const auto first =
            std::partition_point(news_.begin(), news_.end(), [from](const News& each) { return each.event < from; });
        for (auto each = first; each != news_.end() && each->event < to; ++each)
            between.push_back({each->event, std::max(begin, each->from), each->to});
        std::sort(between.begin(), between.end(), [](const News& a, const News& b) { return a.from < b.from; });
        std::vector<Piece> pieces;
        raft::Time done = begin;
        for (const News& each : between) {
            if (each.from > done)
                pieces.push_back({done, each.from, false});
            done = std::max(done, each.from);
            if (each.to <= done)
                continue;
            if (!pieces.empty() && pieces.back().isNews && pieces.back().to == done)
                pieces.back().to = each.to;
            else
                pieces.push_back({done, each.to, true});
            done = each.to;
        }
        if (done < end)
            pieces.push_back({done, end, false});
        if (explains_ && !pieces.empty() && isElection(to - 1))
            pieces.back().longest = kTimersRunDown;
        return pieces;
    }
    /// The seconds that a piece takes at a speed.
    static double secondsOf(const Piece& piece, double speed) {
        const double seconds = static_cast<double>(piece.to - piece.from) / 1e6 / speed;
        return piece.isNews ? seconds : std::min(seconds, piece.longest);
    }
    [[nodiscard]] double movesAfter(std::size_t beat, double speed) const {
        double seconds = 0;
        for (const Piece& each : pieces_[beat])
            seconds += secondsOf(each, speed);
        return seconds;
    }
    [[nodiscard]] double length() const {
        double seconds = opening_;
        for (const Beat& beat : beats_)
            seconds += beat.still + beat.moves;
        return seconds;
    }

    /// Plays at this speed, but at most `most` seconds between two texts.
    void setMoves(double speed, double most = kLongestMove) {
        speed_ = speed;
        for (std::size_t i = 0; i < beats_.size(); ++i)
            beats_[i].moves = std::min(plan_.speed ? kFourHours : most, movesAfter(i, speed));
    }
    /// Keeps texts up during playback, counting this share of that time as reading time. The total reading time does
    /// not shrink.
    void setStills(double share, double times = 1) {
        for (std::size_t i = 0; i < beats_.size(); ++i) {
            Beat& beat = beats_[i];
            const double reading = readingTimeOf(beat.text);
            const bool endsEarly = i + 1 < beats_.size() && beat.until != raft::kNoEvent &&
                                   history_.timeAfter(beat.until + 1) < history_.timeAfter(beats_[i + 1].events);
            beat.still = times * std::max(std::min(reading, kStill), reading - (endsEarly ? 0 : share) * beat.moves);
        }
    }
    [[nodiscard]] double usualSpeed() const { return explains_ ? kSlowMessages : kOpeningSpeed; }
    /// Slow messages leave time to read on.
    [[nodiscard]] double usualOverlap() const { return explains_ ? 0.5 : 0; }
    void prepare() {
        pieces_.clear();
        for (std::size_t i = 0; i < beats_.size(); ++i)
            pieces_.push_back(i + 1 < beats_.size() ? piecesOf(beats_[i].events, beats_[i + 1].events)
                                                    : std::vector<Piece>());
        setMoves(plan_.speed.value_or(usualSpeed()));
        setStills(usualOverlap());
    }
    /// Finds the value between `low` and `high` at which the story takes this many seconds, assuming that larger values
    /// make it longer through `apply`.
    template <class Apply>
    void reach(double seconds, double low, double high, const Apply& apply) {
        constexpr int kHalvings = 30;
        for (int i = 0; i < kHalvings; ++i) {
            const double middle = (low + high) / 2;
            apply(middle);
            (length() <= seconds ? low : high) = middle;
        }
        apply(low);
    }

    void giveTimes() {
        opening_ = std::max(2.0, readingTime(plan_.title));
        prepare();
        if (plan_.speed)
            return;
        // Half as long as the texts take is left for the messages between them; in an election, just as long.
        double texts = opening_;
        for (const Beat& beat : beats_)
            texts += beat.weight == 0 ? readingTimeOf(beat.text) : 0;
        const double longest = std::max(plan_.longest, plan_.namesAll ? (explains_ ? 2 : 1.5) * texts : 0);
        // Texts that are not the author's are dropped first.
        for (auto least = lightest(); length() > longest && least != beats_.end(); least = lightest()) {
            // The move of a busy run can be shortened instead.
            if (plan_.namesAll && (explains_ || least->weight >= kSnapshotWeight) && beats_.size() < kFewTexts)
                break;
            beats_.erase(least);
            prepare();
        }
        if (length() > longest) {
            reach(longest, -kFastMessages, -usualSpeed(), [this](double speed) { setMoves(-speed); });
            if (length() > longest)
                reach(longest, kShortestMove, kLongestMove, [this](double most) { setMoves(speed_, most); });
            if (length() > longest)
                reach(longest, -1, -usualOverlap(), [this](double share) { setStills(-share); });
        } else if (length() < plan_.shortest) {
            reach(plan_.shortest, -usualSpeed(), -kSlowMessages, [this](double speed) { setMoves(-speed); });
            if (const double missing = plan_.shortest - length(); missing > 0)
                reach(plan_.shortest, 1, 1 + missing, [this](double times) { setStills(usualOverlap(), times); });
        }
    }
    std::vector<Beat>::iterator lightest() {
        auto found = beats_.end();
        for (auto beat = beats_.begin(); beat != beats_.end(); ++beat) {
            if (beat->weight > 0 && (found == beats_.end() || beat->weight < found->weight))
                found = beat;
        }
        return found;
    }

    // ---- The frames.
    void addFrame(bool isSettled = false) {
        const raft::Moment now = timeline_.moment();
        story_.frames.push_back({now.events, now.time, speed_, story_.texts.size(), isSettled});
    }
    /// Shows the current moment for this many more seconds. Lost messages fade during that time, or are hidden from the
    /// start.
    void stay(double seconds, double lossesStay = kLossFades) {
        const double settled = (due_ + lossesStay) * plan_.rate;
        due_ += seconds;
        while (static_cast<double>(story_.frames.size()) < std::round(due_ * plan_.rate))
            addFrame(static_cast<double>(story_.frames.size()) >= settled);
    }
    void play() {
        // A glimpse of the election before it begins would be taken for a part of the story.
        timeline_.seek(explains_ && !plan_.opensThere ? begin_ : plan_.preview);
        story_.texts.push_back({plan_.title, {}});
        stay(opening_, 0);
        for (std::size_t i = 0; i < beats_.size(); ++i) {
            timeline_.seek(beats_[i].events);
            story_.texts.push_back(beats_[i].text);
            stay(beats_[i].still);
            if (i + 1 < beats_.size())
                move(i);
        }
    }
    /// Plays what happens until the next text. If there is no time for all of it, leaves out the middle.
    void move(std::size_t beat) {
        const raft::EventIndex end = beats_[beat + 1].events;
        const double whole = movesAfter(beat, speed_);
        const double skips = whole - beats_[beat].moves;
        const double skipsFrom = skips > 1e-6 ? beats_[beat].moves * kBeginning : whole;
        const double begin = due_;
        due_ += beats_[beat].moves;
        while (static_cast<double>(story_.frames.size()) < std::round(due_ * plan_.rate)) {
            const double at = std::max(0.0, static_cast<double>(story_.frames.size()) / plan_.rate - begin);
            goTo(timeIn(pieces_[beat], at < skipsFrom ? at : at + skips), end);
            addFrame();
            story_.frames.back().isSilent = timeline_.moment().events > beats_[beat].until;
        }
    }
    /// The moment after this many seconds of these pieces.
    [[nodiscard]] raft::Time timeIn(const std::vector<Piece>& pieces, double seconds) const {
        for (const Piece& piece : pieces) {
            const double takes = secondsOf(piece, speed_);
            if (seconds < takes)
                return piece.from +
                       static_cast<raft::Time>(seconds / takes * static_cast<double>(piece.to - piece.from));
            seconds -= takes;
        }
        return pieces.empty() ? 0 : pieces.back().to;
    }
    void goTo(raft::Time time, raft::EventIndex end) {
        if (time > timeline_.moment().time)
            timeline_.seekTime(time, 0);
        if (timeline_.moment().events > end)
            timeline_.seek(end);
    }

    raft::Timeline& timeline_;
    const raft::BranchHistory& history_;
    const StoryPlan& plan_;
    const Words& words_;
    const std::function<bool()>& goesOn_;
    EventBook book_;
    std::vector<const raft::Bookmark*> captions_;
    raft::EventIndex begin_ = 0;
    raft::EventIndex end_ = 0;
    std::vector<News> news_;
    /// Messages since the last action that changed nothing: how they ended, their senders and their receivers.
    std::set<std::tuple<raft::EventKind, raft::ServerId, raft::ServerId>> seen_;
    std::vector<Beat> beats_;
    /// Whether elections are told with their reasons.
    bool explains_ = false;
    /// What happens after each text.
    std::vector<std::vector<Piece>> pieces_;
    /// How long the title is shown, and the speed of messages.
    double opening_ = 0;
    double speed_ = kOpeningSpeed;
    /// How many seconds the frames should take so far.
    double due_ = 0;
    Story story_;
};

} // namespace

Story storyOf(raft::Timeline& timeline, const StoryPlan& plan, const Words& words,
              const std::function<bool()>& goesOn) {
    return StoryMaker(timeline, plan, words, goesOn).story();
}

} // namespace scene
