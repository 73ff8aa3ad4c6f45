// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/VideoScript.h"

#include "raftcore/simulation/actions/ActionPlace.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/story/Folding.h"
#include "raftcore/story/Shortening.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/StepTexts.h"
#include "raftcore/story/StoryBook.h"
#include "raftcore/trace/Trace.h"
#include "widgets/scene/frame/Announcing.h"
#include "widgets/scene/frame/Narration.h"
#include "widgets/scene/sheet/VideoLeadIns.h"
#include "widgets/scene/sheet/VideoNews.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

// Times each text, and plays the messages between two texts.

namespace scene {

namespace {

/// The minimum time that a text is shown over a still picture before the run continues under it.
constexpr double kStill = 0.9;
/// A GIF begins again at once, so its outcome has to stay for a while.
constexpr double kLastStill = 3;
/// How long a period in which nothing new happens takes, in seconds.
constexpr double kSkipped = 0.25;
/// The same before an election that is the subject, so that the timers can be watched.
constexpr double kTimersRunDown = 2.5;
/// The slowest and fastest speed for messages, in logical seconds per second.
constexpr double kSlowMessages = 1.0 / 130;
constexpr double kFastMessages = 1.0 / 20;
constexpr double kFourHours = 14'400;
/// While a long text is read, its picture stands still for this many seconds. Then its messages move at least this
/// fast.
constexpr double kLongStill = 1.5;
constexpr double kCrawlingMessages = kSlowMessages / 3;
/// The minimum and maximum time for what happens between two texts, in seconds, and how much of it goes to the
/// beginning if the middle is skipped.
constexpr double kShortestMove = 1.2;
constexpr double kLongestMove = 8;
constexpr double kBeginning = 0.6;
/// A step is left out rather than giving the others less than this for their messages.
constexpr double kBriefMove = 2.2;

/// With at most this many changes before the next caption, that caption is enough.
constexpr std::size_t kSoon = 3;
/// With more elections than this, there is no time to watch each.
constexpr std::ptrdiff_t kMostElections = 8;

/// A text, the moment that it describes, and its timing.
struct Beat : ScriptStep {
    /// Whether it only says what is under way until the next text. It is no step, and goes if that one goes.
    bool isLeadIn = false;
    bool isAside = false;
    /// Whether it has only its shortest text.
    bool isShortened = false;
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

/// Crashes or restarts in quick succession are one step. This is the first of those that end with the event `last`.
raft::EventIndex firstAlike(const raft::BranchHistory& history, raft::EventIndex from, raft::EventIndex last) {
    const std::uint16_t kind = history.record(last).marks & (raft::mark::kStop | raft::mark::kStart);
    const auto before = kind == 0 ? std::nullopt : history.previous(last, {raft::mark::kAction});
    const bool isAlike = before && *before >= from && (history.record(*before).marks & kind) != 0 &&
                         history.record(last).time - history.record(*before).time < raft::kQuickSuccession;
    return isAlike ? firstAlike(history, from, *before) : last;
}

double readingTimeOf(const SheetText& text) {
    return std::max(kShortestText, readingTime(text.main) + (text.below.empty() ? 0 : readingTime(text.below)));
}

class ScriptMaker {
public:
    ScriptMaker(raft::Timeline& timeline, const ScriptPlan& plan, const Words& words,
                const std::function<bool()>& goesOn)
        : timeline_(timeline)
        , history_(timeline.history())
        , plan_(plan)
        , words_(words)
        , goesOn_(goesOn) {}

    VideoScript script() {
        for (const raft::Bookmark* each : timeline_.tree().captions()) {
            if (!each->caption.empty() && each->events >= plan_.from && each->events <= plan_.to)
                captions_.push_back(each);
        }
        if (!(fillsGaps() ? addCaptionsAndGaps() : addPlannedSteps()))
            return {};
        findEnds();
        giveTimes();
        if (!fillsGaps() && !plan_.speed)
            moveWhileReading();
        for (const Beat& beat : beats_) {
            if (!beat.isLeadIn)
                script_.steps.push_back({.events = beat.events, .text = beat.text, .isPlayed = beat.isPlayed});
        }
        script_.from = begin_;
        script_.to = end_;
        if (length() * plan_.rate > static_cast<double>(kLongestVideo))
            script_.frames.resize(kLongestVideo + 1);
        else
            play();
        return std::move(script_);
    }

private:
    [[nodiscard]] bool fillsGaps() const { return plan_.adds == ScriptAdds::whatCaptionsOmit; }

    /// False if it was cancelled.
    bool addCaptionsAndGaps() {
        steps_ = raft::storyOf(timeline_, timeline_.branch(), plan_.from, plan_.to, goesOn_);
        begin_ = beginning();
        if (!findNews())
            return false;
        end_ = std::max(
            {begin_, news_.empty() ? 0 : news_.back().event + 1, captions_.empty() ? 0 : captions_.back()->events});
        addTexts();
        addEnd();
        return true;
    }

    bool addPlannedSteps() {
        for (const ScriptStep& step : plan_.steps) {
            beats_.push_back({step});
            beats_.back().rank += step.rank == 0 ? 0 : 1;
        }
        showsTimers_ = isAboutElections();
        begin_ = beats_.empty() ? plan_.from : beats_.front().events;
        if (plan_.adds == ScriptAdds::opening)
            addOpening();
        if (beats_.empty())
            beats_.push_back({{begin_, {plan_.title}}});
        end_ = beats_.back().events;
        addLeadIns();
        begin_ = std::min(begin_, beats_.front().events);
        if (!findNews())
            return false;
        for (const raft::EventIndex events : plan_.unticked)
            passOver(events);
        for (std::size_t i = 1; i < beats_.size(); ++i) {
            if (!beats_[i].isPlayed)
                dropNews(beats_[i - 1].events, beats_[i].events);
        }
        return true;
    }

    void dropNews(raft::EventIndex from, raft::EventIndex to) {
        std::erase_if(news_, [=](const News& each) { return each.event >= from && each.event < to; });
    }
    /// Hurries on from the text before this moment, and cuts to the next one before the moment comes.
    void passOver(raft::EventIndex events) {
        const auto next =
            std::find_if(beats_.begin(), beats_.end(), [events](const Beat& each) { return each.events > events; });
        if (next == beats_.begin() || next == beats_.end())
            return;
        dropNews(std::prev(next)->events, next->events);
        std::prev(next)->until = std::min(std::prev(next)->until, events - 1);
    }

    /// An election or a command would otherwise be seen under the text of the step before it.
    void addLeadIns() {
        // A video that opens on a commit has to show the commands on their way.
        for (std::size_t i = beats_.size(), first = beats_.front().sending.empty() ? 1 : 0; i-- > first;) {
            if (!beats_[i].isPlayed)
                continue;
            raft::EventIndex from = i == 0 ? plan_.from : beats_[i - 1].events;
            for (const raft::EventIndex events : plan_.unticked)
                from = events < beats_[i].events ? std::max(from, events) : from;
            auto place = beats_.begin() + static_cast<std::ptrdiff_t>(i);
            for (const auto& [event, leadIn] : leadInsOf(beats_[i], from, timeline_, words_))
                place = beats_.insert(place, {{event + 1, {leadIn.text}}, true, leadIn.isAside}) + 1;
        }
    }

    /// Begins with the leader under which the first step happens, or before an election that is the subject.
    void addOpening() {
        const auto election = history_.previous(begin_, {raft::mark::kLeader});
        const bool opensOnTimers = showsTimers_ && (!election || *election + 1 == begin_);
        const raft::EventIndex opening =
            plan_.beginsThere || opensOnTimers || !election ? plan_.from : std::max(plan_.from, *election + 1);
        const raft::Text standing = raft::story::standingOf(history_.stateAfter(opening));
        // The title says who leads before the first action.
        const bool beginsWithAction =
            !beats_.empty() && (history_.actionAt(begin_ - 1) || !beats_.front().sending.empty());
        if (standing.empty() || (opening == begin_ && !beats_.empty()) ||
            (beginsWithAction && election && !plan_.beginsThere && !plan_.opensThere))
            return;
        begin_ = opening;
        beats_.insert(beats_.begin(),
                      Beat{{begin_, {words_.say(standing)}, plan_.beginsThere || opensOnTimers ? 0U : 1U}});
    }

    // ---- Events.
    /// Where the video of a captioned run begins: with a leader already elected, unless that election is told.
    [[nodiscard]] raft::EventIndex beginning() const {
        if (plan_.beginsThere || history_.stateAfter(plan_.from).leader() != 0)
            return plan_.from;
        for (const raft::StoryStep& step : steps_) {
            if (step.kind == raft::StoryKind::leader)
                return !captions_.empty() && captions_.front()->events <= step.event + 1 ? plan_.from : step.event + 1;
            // An author's timeout only chooses the first leader.
            if (captions_.empty() || (plan_.namesAll && isNamedAction(step.event) &&
                                      !history_.actionAt(step.event)->action.is<raft::action::Timeout>()))
                break;
        }
        return plan_.from;
    }

    /// False if it was cancelled.
    bool findNews() {
        std::optional<VideoNews> found = newsOf(timeline_, begin_, plan_.to, !fillsGaps(), goesOn_);
        if (found)
            std::tie(news_, script_.hidden) = std::tie(found->events, found->repeated);
        return found.has_value();
    }
    /// An author who writes captions steers single messages only to set up what the captions describe.
    bool isNamedAction(raft::EventIndex event) const {
        using namespace raft::action;
        const raft::PlacedAction* placed =
            history_.record(event).kind == raft::EventKind::action ? history_.actionAt(event) : nullptr;
        return placed && !placed->action.is<Block, Unblock, Heartbeat>() &&
               raft::placeOf(placed->action) != raft::ActionPlace::message;
    }

    // ---- Texts.
    [[nodiscard]] bool isElection(raft::EventIndex event) const {
        return (history_.record(event).marks & raft::mark::kElection) != 0;
    }
    [[nodiscard]] bool isAboutElections() const {
        const auto elections = std::count_if(beats_.begin(), beats_.end(), [this](const Beat& each) {
            return each.events > 0 && isElection(each.events - 1);
        });
        const auto command = history_.previous(plan_.to, {raft::mark::kClient});
        return elections > 0 && elections <= kMostElections && (!command || *command < plan_.from);
    }

    /// Between an author's captions, the story only says what would otherwise happen without a word.
    void keepWhatCaptionsOmit() {
        Captions shown;
        std::vector<raft::StoryStep> kept;
        for (raft::StoryStep& step : steps_) {
            const bool isAction = history_.record(step.event).kind == raft::EventKind::action;
            const bool isKey = isAction ? isNamedAction(step.event) : step.kind == raft::StoryKind::leader;
            const bool isTurn = !isAction && (history_.record(step.event).marks & kCaptionEnds) != 0;
            const auto beginsThere = [&step](const raft::Bookmark* each) { return each->events == step.event + 1; };
            if (step.isMinor || (!isKey && !isTurn) || std::any_of(captions_.begin(), captions_.end(), beginsThere) ||
                (!kept.empty() && kept.back().event == step.event))
                continue;
            timeline_.seek(step.event + 1);
            if (!(isKey && plan_.namesAll) && (isCaptionedSoon(step.event) || !captionNow(shown).empty()))
                continue;
            step.text.next.clear();
            kept.push_back(std::move(step));
        }
        steps_ = std::move(kept);
    }

    void addTexts() {
        std::erase_if(steps_, [this](const raft::StoryStep& each) { return each.event + 1 < begin_; });
        keepWhatCaptionsOmit();
        const bool keepsAll = plan_.namesAll && steps_.size() <= raft::mostProposedSteps(history_.end());
        // More than these would not fit even if nothing moved.
        if (!keepsAll && !plan_.speed)
            raft::shorten(steps_, static_cast<std::size_t>(plan_.longest / kShortestText));
        for (const raft::StoryStep& step : steps_)
            beats_.push_back({{step.event + 1, {words_.say(step.text)}}});
        const std::vector<std::size_t> order = raft::orderOfLeavingOut(steps_);
        for (std::size_t i = 0; i < order.size() && !keepsAll; ++i)
            beats_[order[i]].rank = i + 1;
        for (const raft::Bookmark* each : captions_) {
            if (each->events >= begin_)
                beats_.push_back({{each->events, {each->caption}}});
        }
        std::stable_sort(beats_.begin(), beats_.end(),
                         [](const Beat& a, const Beat& b) { return a.events < b.events; });
        const bool isTold = !beats_.empty() && beats_.front().events == begin_;
        const raft::Text standing = raft::story::standingOf(history_.stateAfter(begin_));
        if (!isTold && !standing.empty() && (captions_.empty() || !isCaptionedSoon(begin_)))
            beats_.insert(beats_.begin(), Beat{{begin_, {words_.say(standing)}}});
    }

    /// The marks of the events that a text does not outlast.
    [[nodiscard]] std::uint16_t turningPointsFor(const Beat& beat) const {
        if (fillsGaps())
            return kCaptionEnds;
        if (beat.isLeadIn)
            return static_cast<std::uint16_t>(kCaptionEnds & ~raft::mark::kStepDown);
        return hasCandidateAfter(history_, beat.events) ? kCaptionEnds : kCaptionEnds | raft::mark::kElection;
    }

    /// A caption ends as it does in the window; any other text at the next turning point.
    void findEnds() {
        for (Beat& beat : beats_) {
            const auto isThis = [&beat](const raft::Bookmark* each) { return each->caption == beat.text.main; };
            // A lead-in can have the words of a caption whose moment is still to come.
            const bool isCaption = !beat.isLeadIn && std::any_of(captions_.begin(), captions_.end(), isThis);
            const std::uint16_t ends = turningPointsFor(beat);
            Captions shown;
            const auto isBefore = [&beat](const News& each) { return each.event < beat.events; };
            for (auto news = std::partition_point(news_.begin(), news_.end(), isBefore); news != news_.end(); ++news) {
                if (isCaption)
                    timeline_.seek(news->event + 1);
                if (isCaption ? captionNow(shown) != beat.text.main
                              : (history_.record(news->event).marks & ends) != 0) {
                    beat.until = std::min(beat.until, news->event);
                    break;
                }
            }
        }
    }

    /// The caption that holds at the present moment; empty if there is none.
    std::string captionNow(Captions& shown) const {
        const raft::Bookmark* bookmark = shown.shown(timeline_);
        return bookmark == nullptr ? std::string() : bookmark->caption;
    }
    /// Whether a caption follows so soon that it covers this event too.
    [[nodiscard]] bool isCaptionedSoon(raft::EventIndex event) const {
        const auto news =
            std::partition_point(news_.begin(), news_.end(), [event](const News& each) { return each.event < event; });
        if (news == news_.end())
            return true;
        const auto next = std::find_if(captions_.begin(), captions_.end(),
                                       [&](const raft::Bookmark* each) { return each->events > news->event; });
        if (next == captions_.end())
            return false;
        const auto after = news + std::min<std::ptrdiff_t>(kSoon + 1, news_.end() - news);
        return after == news_.end() || after->event >= (*next)->events ||
               announces((*next)->caption, history_.record(news->event), timeline_.present());
    }

    /// Ends with how things stand, under the last caption if that still holds.
    void addEnd() {
        timeline_.seek(end_);
        const std::vector<raft::Violation> broken = raft::brokenIn(timeline_, timeline_.branch(), end_);
        const std::string outcome =
            words_.say(broken.empty() ? raft::story::standingOf(timeline_.present())
                                      : raft::Text(QT_TRANSLATE_NOOP("text", "%1 is broken."),
                                                   {raft::asWords(raft::propertyText(broken.back().property).title)}));
        Captions shown;
        const std::string last = captionNow(shown);
        const bool isLast = !beats_.empty() && beats_.back().events == end_ && beats_.back().text == SheetText{last};
        if (last.empty() && !beats_.empty() && (outcome.empty() || beats_.back().text.main == outcome))
            end_ = beats_.back().events;
        else if (last.empty())
            beats_.push_back({{end_, {outcome.empty() ? plan_.title : outcome}}});
        else if (isLast)
            beats_.back().text.below = outcome;
        else
            beats_.push_back({{end_, {last, outcome}}});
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
        if (showsTimers_ && !pieces.empty() && isElection(to - 1))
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
            const double after = endsEarly(i) ? 0 : share * beat.moves;
            if (beat.isLeadIn)
                beat.still = staysAfter(i) ? 0 : std::max(0.0, reading - (endsEarly(i) ? 0 : beat.moves));
            else if (i > 0 && beats_[i - 1].isLeadIn &&
                     (beats_[i - 1].text.main == beat.sending || beats_[i - 1].text.main == beat.stepDown))
                beat.still = times * std::max(kLongStill, reading - beats_[i - 1].still - beats_[i - 1].moves - after);
            else
                beat.still = times * std::max(std::min(reading, kStill), reading - after);
        }
        if (!fillsGaps())
            beats_.back().still = std::max(beats_.back().still, kLastStill);
    }
    /// Whether a text stops being true before the next one comes.
    [[nodiscard]] bool endsEarly(std::size_t beat) const { return fillsGaps() && isOverBeforeNext(beat); }
    [[nodiscard]] bool isOverBeforeNext(std::size_t beat) const {
        return beat + 1 < beats_.size() && beats_[beat].until != raft::kNoEvent &&
               history_.timeAfter(beats_[beat].until + 1) < history_.timeAfter(beats_[beat + 1].events);
    }
    /// The event count up to which the run plays under a text. A story cuts to its next text rather than go on without
    /// one.
    [[nodiscard]] raft::EventIndex endOf(std::size_t beat) const {
        return !fillsGaps() && isOverBeforeNext(beat) ? beats_[beat].until : beats_[beat + 1].events;
    }
    /// A picture that stands still for the whole of a long text looks broken, so its messages take that time instead.
    void moveWhileReading() {
        for (std::size_t i = 0; i + 1 < beats_.size(); ++i) {
            Beat& beat = beats_[i];
            const double spare = std::min(beat.still - kLongStill, movesAfter(i, kCrawlingMessages) - beat.moves);
            if (spare > 0 && !endsEarly(i)) {
                beat.still -= spare;
                beat.moves += spare;
            }
        }
    }
    [[nodiscard]] double usualSpeed() const { return fillsGaps() ? kOpeningSpeed : kSlowMessages; }
    /// Slow messages leave time to read on.
    [[nodiscard]] double usualOverlap() const { return fillsGaps() ? 0 : 0.5; }
    /// Whether this is a lead-in with the whole text of its step.
    [[nodiscard]] bool staysAfter(std::size_t beat) const {
        return beats_[beat].isLeadIn && beats_[beat].text == beats_[beat + 1].text;
    }
    void prepare() {
        pieces_.clear();
        for (std::size_t i = 0; i < beats_.size(); ++i)
            pieces_.push_back(i + 1 < beats_.size() ? piecesOf(beats_[i].events, endOf(i)) : std::vector<Piece>());
        setMoves(plan_.speed.value_or(usualSpeed()));
        setStills(usualOverlap());
    }
    /// Finds the value between `low` and `high` at which the video takes this many seconds, assuming that larger values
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
        // Half as long as the texts take is left for the messages between them.
        double texts = opening_;
        for (const Beat& beat : beats_)
            texts += beat.rank == 0 ? readingTimeOf(beat.text) : 0;
        const double longest = std::max(plan_.longest, plan_.namesAll ? 1.5 * texts : 0);
        if (neededLength() > longest) {
            for (Beat& beat : beats_)
                beat.text.main = beat.brief.empty() ? beat.text.main : beat.brief;
        }
        for (std::size_t i = beats_.size(); i-- > 1;) {
            if (beats_[i].isAside && neededLength() > longest)
                cutOut(i);
        }
        // Texts that are not the author's are dropped first.
        for (auto least = lightest(); least != beats_.end() && beats_.size() > 1 && neededLength() > longest;
             least = lightest())
            leaveOut(least);
        prepare();
        if (length() > longest && !fillsGaps()) {
            // Messages hurry only if reading while they move is not enough.
            reach(longest, kBriefMove, kLongestMove, [this](double most) { hurry(most); });
        } else if (length() > longest) {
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
    /// Removes a lead-in, and what plays under it.
    void cutOut(std::size_t leadIn) {
        beats_[leadIn - 1].until = std::min(beats_[leadIn - 1].until, beats_[leadIn].events - 1);
        beats_.erase(beats_.begin() + static_cast<std::ptrdiff_t>(leadIn));
    }
    /// Takes time from a step. An action or a new leader first loses words, then the way to it, and goes only when all
    /// others have had their turn.
    void leaveOut(std::vector<Beat>::iterator step) {
        const auto first =
            std::find_if_not(std::reverse_iterator(step), beats_.rend(), std::mem_fn(&Beat::isLeadIn)).base();
        const bool stays = !step->shortest.empty() && step->isPlayed;
        if (stays) {
            step->text.main = step->shortest;
            // A command's way to its commit looks the same each time.
            step->isPlayed = !step->isShortened && step->sending.empty();
            step->rank += (step->isPlayed || step->isShortened ? 1 : 2) * (plan_.steps.size() + 1);
            step->isShortened = true;
            if (step->isPlayed)
                return;
        }
        // What a step was about must not play under the text before it.
        if (first != beats_.begin() && !fillsGaps())
            dropNews(std::prev(first)->events, step->events);
        beats_.erase(first, stays ? step : step + 1);
    }
    /// The seconds that the present texts need. A step is worth some haste; what only fills a gap is not.
    double neededLength() {
        prepare();
        if (!fillsGaps())
            hurry(kBriefMove);
        return length();
    }
    /// Gives each way between two texts at most this many seconds, and lets the reading go on meanwhile.
    void hurry(double most) {
        setMoves(usualSpeed(), most);
        setStills(1);
    }
    std::vector<Beat>::iterator lightest() {
        auto found = beats_.end();
        for (auto beat = beats_.begin(); beat != beats_.end(); ++beat) {
            if (beat->rank > 0 && (found == beats_.end() || beat->rank <= found->rank))
                found = beat;
        }
        return found;
    }

    // ---- The frames.
    void addFrame(bool isSettled = false) {
        const raft::Moment now = timeline_.moment();
        script_.frames.push_back({now.events, now.time, speed_, script_.texts.size(), isSettled});
    }
    /// Shows the current moment for this many more seconds. Lost messages fade during that time, or are hidden from the
    /// start.
    void stay(double seconds, double lossesStay = kLossFades) {
        const double settled = (due_ + lossesStay) * plan_.rate;
        due_ += seconds;
        while (static_cast<double>(script_.frames.size()) < std::round(due_ * plan_.rate))
            addFrame(static_cast<double>(script_.frames.size()) >= settled);
    }
    /// A stepping down that has had its own text would seem to happen again. Only the last text stays whole.
    [[nodiscard]] SheetText shownText(std::size_t beat) const {
        SheetText text = beats_[beat].text;
        const std::string& told = beats_[beat].stepDown;
        const auto tells = [&](std::size_t back) {
            return beat >= back && beats_[beat - back].isLeadIn && beats_[beat - back].text.main == told;
        };
        // If the rest is about the same server, it would begin with "It".
        const auto serverOf = [this](std::size_t each) { return history_.record(beats_[each].events - 1).server; };
        if ((tells(2) || (tells(1) && beat + 1 < beats_.size() && serverOf(beat - 1) != serverOf(beat))) &&
            text.main.starts_with(told) && text.main.size() > told.size())
            text.main.erase(0, text.main.find_first_not_of(' ', told.size()));
        return text;
    }
    void play() {
        // Without an author's word about it, a glimpse of a later moment would be taken for the beginning.
        const raft::EventIndex first = beats_.front().events;
        const bool followsAction = first > plan_.from && history_.actionAt(first - 1) != nullptr;
        const raft::EventIndex before = followsAction ? firstAlike(history_, plan_.from, first - 1) : first;
        timeline_.seek(fillsGaps() || plan_.opensThere ? plan_.preview : before);
        const bool isBeforeAction = !fillsGaps() && !plan_.opensThere && followsAction;
        script_.texts.push_back(
            {plan_.title,
             isBeforeAction ? words_.say(raft::firstSentenceOf(raft::story::standingOf(timeline_.present()))) : ""});
        stay(opening_, 0);
        for (std::size_t i = 0; i < beats_.size(); ++i) {
            timeline_.seek(beats_[i].events);
            if (i == 0 || !staysAfter(i - 1))
                script_.texts.push_back(shownText(i));
            stay(beats_[i].still);
            if (i + 1 < beats_.size())
                move(i);
        }
    }
    /// Plays what happens until the next text. If there is no time for all of it, it plays faster, and beyond that
    /// leaves out the middle.
    void move(std::size_t beat) {
        const raft::EventIndex end = endOf(beat);
        const double usual = speed_;
        while (!fillsGaps() && speed_ > kCrawlingMessages && movesAfter(beat, speed_) < beats_[beat].moves - 1e-6)
            speed_ /= 1.05;
        while (!fillsGaps() && speed_ < kFastMessages && movesAfter(beat, speed_) > beats_[beat].moves + 1e-6)
            speed_ = std::min(kFastMessages, 1.05 * speed_);
        const double whole = movesAfter(beat, speed_);
        const double skips = whole - beats_[beat].moves;
        const double skipsFrom = skips > 1e-6 ? beats_[beat].moves * kBeginning : whole;
        const double begin = due_;
        due_ += beats_[beat].moves;
        while (static_cast<double>(script_.frames.size()) < std::round(due_ * plan_.rate)) {
            const double at = std::max(0.0, static_cast<double>(script_.frames.size()) / plan_.rate - begin);
            goTo(timeIn(pieces_[beat], at < skipsFrom ? at : at + skips), end);
            addFrame();
            script_.frames.back().isSilent = fillsGaps() && timeline_.moment().events > beats_[beat].until;
        }
        speed_ = usual;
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
    const ScriptPlan& plan_;
    const Words& words_;
    const std::function<bool()>& goesOn_;
    std::vector<raft::StoryStep> steps_;
    std::vector<const raft::Bookmark*> captions_;
    raft::EventIndex begin_ = 0;
    raft::EventIndex end_ = 0;
    std::vector<News> news_;
    std::vector<Beat> beats_;
    /// Whether elections are the subject, and play slowly.
    bool showsTimers_ = false;
    /// What happens after each text.
    std::vector<std::vector<Piece>> pieces_;
    /// How long the title is shown, and the speed of messages.
    double opening_ = 0;
    double speed_ = kOpeningSpeed;
    /// How many seconds the frames should take so far.
    double due_ = 0;
    VideoScript script_;
};

} // namespace

VideoScript scriptOf(raft::Timeline& timeline, const ScriptPlan& plan, const Words& words,
                     const std::function<bool()>& goesOn) {
    return ScriptMaker(timeline, plan, words, goesOn).script();
}

} // namespace scene
