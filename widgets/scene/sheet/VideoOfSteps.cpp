// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/folding/Folding.h"
#include "raftcore/story/folding/StepTexts.h"
#include "raftcore/values/Typesetting.h"
#include "widgets/scene/frame/Narration.h"
#include "widgets/scene/sheet/VideoBeats.h"
#include "widgets/scene/sheet/VideoElections.h"
#include "widgets/scene/sheet/VideoLeadIns.h"

#include <algorithm>
#include <map>
#include <utility>

// The video of a list of steps. A step's words appear one after another, each at its own moment.

namespace scene {

namespace {

/// A GIF begins again at once, so its outcome has to stay for a while.
constexpr double kLastStill = 3;
/// While a long text is read, its picture stands still for this many seconds. Then its messages move at least this
/// fast.
constexpr double kLongStill = 1.5;
constexpr double kCrawlingMessages = kSlowMessages / 3;
/// Details and routine steps go rather than giving each text less than this for its messages. For all else, messages
/// hurry up to the second limit.
constexpr double kBriefMove = 2.2;
constexpr double kHastyMove = 1.4;
/// Slow messages leave time to read on, so this share of their time counts as reading time.
constexpr double kUsualOverlap = 0.5;
/// The last text stays for what follows from it, but not for these.
constexpr int kOtherMatters =
    kCaptionEnds | raft::mark::kElection | raft::mark::kAction | raft::mark::kClient | raft::mark::kDeleted;
/// With more elections than this, there is no time to watch each.
constexpr std::ptrdiff_t kMostElections = 8;

/// The first of the crashes, restarts, cuts or timeouts that follow each other quickly, and end with `last`. A step can
/// be about all of them.
raft::EventIndex firstAlike(const raft::BranchHistory& history, raft::EventIndex from, raft::EventIndex last) {
    const std::uint16_t kind = history.record(last).marks &
                               (raft::mark::kStop | raft::mark::kStart | raft::mark::kCut | raft::mark::kElection);
    const auto before = kind == 0 ? std::nullopt : history.previous(last, {raft::mark::kAction});
    const bool isAlike = before && *before >= from && (history.record(*before).marks & kind) != 0 &&
                         history.record(last).time - history.record(*before).time < raft::kQuickSuccession;
    return isAlike ? firstAlike(history, from, *before) : last;
}

/// The first action, command or timeout between two steps. What comes before it still belongs to the earlier step.
raft::EventIndex beginningOf(const raft::BranchHistory& history, raft::EventIndex from, raft::EventIndex step) {
    constexpr std::uint16_t kBeginnings = raft::mark::kAction | raft::mark::kClient | raft::mark::kElection;
    return history.first(from, step, {kBeginnings}).value_or(from);
}

/// If the step of this moment is cut, the newest crown would vanish without a word. Empty unless it does.
raft::Text fallOfLeader(const raft::BranchHistory& history, raft::EventIndex events) {
    const raft::EventRecord last = history.record(events - 1);
    if ((last.marks & raft::mark::kStepDown) == 0)
        return {};
    const raft::Cluster then = history.stateAfter(events);
    const auto termOf = [](const raft::Cluster& cluster, raft::ServerId id) {
        return cluster.server(id).persistent.currentTerm;
    };
    const raft::Term led = termOf(history.stateAfter(events - 1), last.server);
    // An older leader that is paused or cut off is no successor.
    if (then.leader() != 0 && termOf(then, then.leader()) > led)
        return {};
    return {termOf(then, last.server) > led ? QT_TRANSLATE_NOOP("text", "A higher term has deposed %1.")
                                            : QT_TRANSLATE_NOOP("text", "%1 has had to step down."),
            {then.nameOf(last.server)}};
}

/// The kinds of cuts that a step can take, in the order in which they are made.
std::vector<Cut> cutsOf(const ScriptStep& step) {
    if (step.parts.shortest.empty())
        return {Cut::aside, Cut::details, Cut::step};
    return {Cut::aside, Cut::details, Cut::explanation, Cut::way, Cut::step};
}

/// What a video that is too long gives up, in this order. Whatever explains the outcome stays until the routine has
/// only its fewest words, and words go before messages do.
enum class Saving : std::uint8_t {
    details,
    routineStep,
    routineExplanation,
    explanation,
    rareExplanation,
    fruitlessAttempt,
    wayOfCommand,
    stepWithoutTrace,
    otherWay,
    stepOnWayToOutcome,
    usualStep,
    action,
};

Saving savingOf(Cut cut, const StepParts& parts) {
    switch (cut) {
    case Cut::aside:
    case Cut::details:
        return Saving::details;
    case Cut::explanation:
        return parts.hasRareAside ? Saving::rareExplanation
               : parts.isRoutine  ? Saving::routineExplanation
                                  : Saving::explanation;
    case Cut::way:
        // A command's way to its commit looks the same each time, unless there is more to say of that commit.
        return parts.sending.empty() || parts.hasRareAside ? Saving::otherWay : Saving::wayOfCommand;
    case Cut::step:
        break;
    }
    const bool isOnWay = parts.keeping == raft::Keeping::briefly;
    if (parts.shortest.empty())
        return parts.isRoutine ? Saving::routineStep : isOnWay ? Saving::fruitlessAttempt : Saving::stepWithoutTrace;
    return isOnWay                                   ? Saving::stepOnWayToOutcome
           : parts.keeping == raft::Keeping::usually ? Saving::usualStep
                                                     : Saving::action;
}

/// A video looks hung if nothing changes for the whole of a long text. So such a text is not all there at once.
void spreadLongTexts(std::vector<VideoFrame>& frames, int rate) {
    constexpr int kShortestSpread = 5;
    constexpr double kShareOfStill = 0.75;
    for (auto first = frames.begin(); first != frames.end();) {
        const auto moves = [&first](const VideoFrame& each) {
            return each.text != first->text || each.time != first->time;
        };
        // The opening can have shown the first step's whole text already.
        const bool isKnown = first->text == 2 && first->events == frames.front().events;
        const std::ptrdiff_t still = isKnown ? 0 : std::find_if(first, frames.end(), moves) - first;
        for (int i = 0;
             still >= std::ptrdiff_t{kShortestSpread} * rate && i < kShareOfStill * static_cast<double>(still); ++i)
            first[i].secondOfText = 1 + i / rate;
        first = std::find_if(first, frames.end(),
                             [text = first->text](const VideoFrame& each) { return each.text != text; });
    }
}

class StepsScript {
public:
    StepsScript(raft::Timeline& timeline, const ScriptPlan& plan, const Words& words)
        : timeline_(timeline)
        , history_(timeline.history())
        , plan_(plan)
        , words_(words)
        , steps_(plan.steps)
        , showsTimers_(isAboutElections()) {}

    VideoScript script(const std::function<bool()>& goesOn) {
        if (plan_.addsOpening)
            addOpening();
        if (steps_.empty())
            steps_.push_back({plan_.from, {plan_.title}});
        findLeadIns();
        const raft::EventIndex begin =
            leadIns_.front().empty() ? steps_.front().events : leadIns_.front().front().events;
        std::optional<VideoNews> found = newsOf(timeline_, begin, plan_.to, true, goesOn);
        if (!found)
            return {};
        news_ = std::move(*found);
        for (const ScriptStep& step : steps_) {
            if (step.events > begin)
                addArrival(news_, history_, step.events - 1);
        }
        findEnds();
        skipUntoldElections(news_, history_, textMoments());
        if (!plan_.speed)
            fitAsProposed();
        arrange();
        giveTimes();
        VideoScript script{.frames = {}, .from = beats_.front().events, .to = beats_.back().events};
        script.hidden = news_.repeated;
        for (const News& each : news_.events) {
            if (!isPlayed(each.event))
                script.hidden.insert(wayOf(history_.record(each.event)));
        }
        // A text about a request is also about its refusal, even if that changes nothing. A remark on a message
        // has nothing else to show than its answer.
        for (const ScriptStep& step : told_) {
            const raft::Cluster then = history_.stateAfter(step.events);
            for (const raft::InFlight& each : then.inFlight()) {
                if (each.cause + 1 == step.events &&
                    (each.message->isDenial() || (step.parts.isRemark && each.message->isReply())))
                    script.hidden.erase({each.cause, each.message->to});
            }
        }
        script.steps = told_;
        play(script);
        return script;
    }

private:
    // ---- Texts.
    [[nodiscard]] bool isAboutElections() const {
        const auto elections = std::count_if(steps_.begin(), steps_.end(), [this](const ScriptStep& each) {
            return each.events > 0 && (history_.record(each.events - 1).marks & raft::mark::kElection) != 0;
        });
        const auto command = history_.previous(plan_.to, {raft::mark::kClient});
        return elections > 0 && elections <= kMostElections && (!command || *command < plan_.from);
    }

    /// Begins with the leader under which the first step happens, or before an election that is the subject.
    void addOpening() {
        const raft::EventIndex first = steps_.empty() ? plan_.from : steps_.front().events;
        const auto election = history_.previous(first - (steps_.empty() || first == 0 ? 0 : 1), {raft::mark::kLeader});
        const bool opensOnTimers = showsTimers_ && (!election || *election < plan_.from);
        const raft::EventIndex opening =
            plan_.beginsThere || opensOnTimers || !election ? plan_.from : std::max(plan_.from, *election + 1);
        const raft::Text standing = raft::story::standingOf(history_.stateAfter(opening));
        // The title says who leads before the first action.
        const bool beginsWithAction =
            !steps_.empty() && (history_.actionAt(first - 1) || !steps_.front().parts.sending.empty());
        // Timers that are said to run down have to move.
        const bool isFrozen =
            beginsWithAction && !plan_.beginsThere && history_.timeAfter(opening) == history_.timeAfter(first);
        if (standing.empty() || isFrozen || (opening == first && !steps_.empty()) ||
            (beginsWithAction && election && !plan_.beginsThere && !plan_.opensThere))
            return;
        const bool stays = plan_.beginsThere || opensOnTimers;
        steps_.insert(steps_.begin(), {opening, {words_.say(standing)}, {.rank = stays ? 0U : 1U, .isRoutine = true}});
    }

    /// An election or a command would otherwise be seen under the text of the step before it.
    void findLeadIns() {
        for (std::size_t i = 0; i < steps_.size(); ++i) {
            raft::EventIndex from = i == 0 ? plan_.from : steps_[i - 1].events;
            for (const raft::EventIndex events : plan_.unticked)
                from = events < steps_[i].events ? std::max(from, events) : from;
            // A video that opens on a commit has to show the commands on their way.
            const bool hasWay = i > 0 || !steps_[i].parts.sending.empty();
            leadIns_.push_back(hasWay ? leadInsOf(steps_[i], from, timeline_, words_) : LeadIns());
        }
    }

    [[nodiscard]] TextMoments textMoments() const {
        TextMoments moments;
        for (std::size_t i = 0; i < steps_.size(); ++i) {
            for (const LeadIn& each : leadIns_[i])
                moments[each.events] = each.isLasting;
            // Nobody knows what an author's words are about.
            moments[steps_[i].events] = steps_[i].isReworded && steps_[i].parts.brief.empty();
        }
        return moments;
    }

    /// A text does not outlast the next turning point.
    void findEnds() {
        const auto findEnd = [this](raft::EventIndex events, int marks) {
            const auto end =
                std::find_if(firstNewsFrom(news_.events, events), news_.events.cend(),
                             [&](const News& each) { return (history_.record(each.event).marks & marks) != 0; });
            raft::EventIndex& until = ends_[events] = end == news_.events.end() ? raft::kNoEvent : end->event;
            for (const raft::EventIndex each : plan_.unticked)
                until = each > events ? std::min(until, each - 1) : until;
        };
        for (std::size_t i = 0; i < steps_.size(); ++i) {
            for (const LeadIn& each : leadIns_[i])
                findEnd(each.events, each.isLasting ? 0 : kCaptionEnds & ~raft::mark::kStepDown);
            // A text about a candidate also holds for its next attempts.
            const raft::EventIndex events = steps_[i].events;
            const bool isOfOtherMatter =
                events > 0 && (history_.record(events - 1).marks & (raft::mark::kStepDown | raft::mark::kHeal)) != 0;
            const bool outlastsTimeouts =
                !isOfOtherMatter && !steps_[i].parts.isRemark && hasCandidateAfter(history_, events);
            findEnd(events, kCaptionEnds | raft::mark::kAction | (outlastsTimeouts ? 0 : raft::mark::kElection));
            // Messages that play under that text would seem to be a check of the read.
            if (endsWithInstantAnswer(history_, events))
                ends_[events] = events;
        }
    }

    /// Whether an author's text takes the place of these words on the way to its step. One about a commit or a victory
    /// would not be true yet.
    [[nodiscard]] bool isReplacedByAuthor(const LeadIn& leadIn, const ScriptStep& step) const {
        if (!step.isReworded)
            return false;
        const bool mustWait = (history_.record(step.events - 1).marks &
                               (raft::mark::kCommit | raft::mark::kLeader | raft::mark::kAnswer)) != 0;
        // Words for a change of members are mostly about its request, unless that has had a step of its own.
        const bool beginsChange = leadIn.text == step.parts.sending && history_.actionAt(leadIn.events - 1) &&
                                  (history_.record(leadIn.events - 1).marks & raft::mark::kClient) == 0;
        return beginsChange || leadIn.text == step.parts.stepDown || leadIn.text == step.parts.original ||
               (!mustWait && step.parts.original.starts_with(leadIn.text));
    }

    /// Makes the beats of a step, as far as it is not cut.
    void addBeats(ScriptStep step, LeadIns leadIns) {
        for (LeadIn& each : leadIns) {
            if (step.has(Cut::explanation) && !each.terse.empty())
                each.text = each.terse;
        }
        std::string& text = step.text.main;
        if (step.has(Cut::explanation) || step.has(Cut::details))
            text = step.has(Cut::explanation) ? step.parts.shortest
                   : step.parts.brief.empty() ? text
                                              : step.parts.brief;
        // An author's words may only be true in the end, so those before them are the program's. A leader's stepping
        // down is a part of the text that the author has replaced.
        std::string before;
        std::string listed;
        bool isShown = false;
        for (const LeadIn& each : step.has(Cut::way) ? LeadIns() : leadIns) {
            const std::string earlier = step.isReworded ? "" : before;
            if (!each.brief.empty() && step.has(Cut::aside) && !beats_.empty()) {
                // These words are about a state that passes, so they do not stay above the step's own.
                const bool goesOn = beats_.back().text.main == each.brief;
                beats_.push_back({each.events, {each.brief}, ends_.at(each.events), goesOn});
                listed = goesOn ? listed : raft::sideBySide(listed, each.brief);
            } else if (each.isAside && step.has(Cut::aside) && !beats_.empty()) {
                beats_.back().until = std::min(beats_.back().until, each.events - 1);
            } else if (each.text == text || isReplacedByAuthor(each, step)) {
                beats_.push_back(
                    {each.events, {text, {}, earlier}, ends_.at(each.events), std::exchange(isShown, true)});
            } else {
                beats_.push_back({each.events, {each.text, {}, earlier}, ends_.at(each.events)});
                beats_.back().isRequest = each.text == step.parts.sending;
                // The words about a repair would pile up above its outcome.
                if (each.brief.empty())
                    before = raft::sideBySide(before, each.text);
                listed = raft::sideBySide(listed, each.text);
                if (text.starts_with(each.text))
                    text.erase(0, text.find_first_not_of(' ', each.text.size()));
            }
        }
        beats_.push_back(
            {step.events, {text, step.text.below, step.isReworded ? "" : before}, ends_.at(step.events), isShown});
        step.text.before = std::move(listed);
        told_.push_back(std::move(step));
    }

    /// Whether the last step is cut because it only says how things stand after a commit.
    [[nodiscard]] bool endsEarlier() const {
        return steps_.size() > 1 && steps_[steps_.size() - 2].events > 0 && steps_.back().has(Cut::step) &&
               steps_.back().parts.isRoutine &&
               (history_.record(steps_[steps_.size() - 2].events - 1).marks & raft::mark::kCommit) != 0;
    }

    /// False for what leads to a step that is cut or unticked. It must not play under the text before that step.
    [[nodiscard]] bool isPlayed(raft::EventIndex event) const {
        const auto next = std::partition_point(steps_.begin(), steps_.end(),
                                               [event](const ScriptStep& each) { return each.events <= event; });
        const raft::EventIndex from = next == steps_.begin() ? plan_.from : std::prev(next)->events;
        const auto isAhead = [&](raft::EventIndex unticked) {
            return event < unticked && unticked < next->events && event >= beginningOf(history_, from, unticked);
        };
        // What an earlier step has sent is what its text is about.
        const bool isOfEarlier = std::any_of(steps_.begin(), next, [&](const ScriptStep& each) {
            return !each.has(Cut::step) && wayOf(history_.record(event)).first == each.events - 1;
        });
        return next == steps_.end() || isOfEarlier || (next + 1 == steps_.end() && endsEarlier()) ||
               (!next->has(Cut::way) && !next->has(Cut::step) &&
                std::none_of(plan_.unticked.begin(), plan_.unticked.end(), isAhead));
    }

    /// A video that ends on a commit goes on under that text, until the followers have heard of it.
    void showCommitSpreading() {
        Beat last = beats_.back();
        if (last.events == 0 || last.events != steps_[steps_.size() - (endsEarlier() ? 2 : 1)].events ||
            (history_.record(last.events - 1).marks & raft::mark::kCommit) == 0)
            return;
        for (auto each = firstNewsFrom(news_.events, last.events); each != news_.events.end(); ++each) {
            if (each->event >= last.until || (history_.record(each->event).marks & kOtherMatters) != 0)
                break;
            last.events = each->event + 1;
        }
        last.goesOn = true;
        if (last.events > beats_.back().events)
            beats_.push_back(std::move(last));
    }

    /// A video that ends on a refusal goes on under that text, until the refusal has arrived.
    void showRefusalArriving() {
        Beat last = beats_.back();
        const raft::Cluster then = history_.stateAfter(last.events);
        for (const raft::InFlight& each : then.inFlight()) {
            if (each.cause + 1 != last.events || !each.message->isDenial())
                continue;
            const auto arrival =
                std::find_if(firstNewsFrom(news_.events, last.events), news_.events.cend(), [&](const News& news) {
                    const raft::EventRecord record = history_.record(news.event);
                    return wayOf(record) == MessageWay(each.cause, each.message->to) ||
                           (record.marks & kOtherMatters) != 0;
                });
            if (arrival == news_.events.end() || wayOf(history_.record(arrival->event)).first != each.cause)
                return;
            last.events = arrival->event + 1;
            last.goesOn = true;
            return beats_.push_back(std::move(last));
        }
    }

    void arrange() {
        beats_.clear();
        told_.clear();
        std::string untold;
        for (std::size_t i = 0; i < steps_.size(); ++i) {
            const std::size_t first = beats_.size();
            if (!steps_[i].has(Cut::step)) {
                addBeats(steps_[i], beats_.empty() && steps_[i].parts.sending.empty() ? LeadIns() : leadIns_[i]);
                beats_[first].text.main = raft::sideBySide(untold, beats_[first].text.main);
                told_.back().text.before = raft::sideBySide(std::exchange(untold, {}), told_.back().text.before);
            } else if (!beats_.empty()) {
                beats_.back().until = std::min(beats_.back().until, steps_[i].events - 1);
                untold = untold.empty() ? words_.say(fallOfLeader(history_, steps_[i].events)) : untold;
            }
        }
        showCommitSpreading();
        showRefusalArriving();
        std::vector<News> played;
        std::copy_if(news_.events.begin(), news_.events.end(), std::back_inserter(played),
                     [this](const News& each) { return isPlayed(each.event); });
        // The video cuts to its next text, rather than go on without one.
        for (std::size_t i = 0; i + 1 < beats_.size(); ++i) {
            Beat& beat = beats_[i];
            // The event of the next text appears together with that text.
            const raft::EventIndex last = std::min(beat.until, beats_[i + 1].events - 1);
            beat.way = {history_, played, beat.events, last + 1,
                        showsTimers_ ? VideoWay::Timers::watched : VideoWay::Timers::seen};
            beat.way.stopAt(std::max(beat.events, last));
        }
    }

    // ---- Timing.
    /// Counts this share of the time in which the run plays under a text as reading time.
    void setStills(double share, double times = 1) {
        double read = 0;
        for (std::size_t i = 0; i < beats_.size(); ++i) {
            Beat& beat = beats_[i];
            const double reading = readingTimeOf(beat.text);
            const bool isStep = std::any_of(told_.begin(), told_.end(),
                                            [&](const ScriptStep& each) { return each.events == beat.events; });
            const bool stays = i + 1 < beats_.size() && beats_[i + 1].goesOn;
            if (isStep)
                beat.still = times * std::max(kStill, reading - read - share * beat.moves);
            else
                beat.still = stays ? 0 : std::max(0.0, reading - read - beat.moves);
            read = stays ? read + beat.still + beat.moves : 0;
        }
        // A text that has stayed while its commit has spread is read by then.
        const bool isRead = beats_.back().goesOn && beats_.size() > 1 && beats_[beats_.size() - 2].moves > 1;
        beats_.back().still = std::max(beats_.back().still, isRead ? kLastStill - 1 : kLastStill);
    }
    /// Gives each way between two texts at most this many seconds, and lets the reading go on meanwhile.
    void hurry(double most) {
        setMoves(beats_, plan_, kSlowMessages, most);
        setStills(1);
    }
    /// Whether the video is short enough to do without such a saving.
    bool fits(Saving saving) {
        arrange();
        const bool isCheap = saving < Saving::explanation;
        hurry(isCheap ? kBriefMove : kHastyMove);
        return lengthOf(beats_, plan_) <= (isCheap ? aimedLength() : plan_.longest);
    }
    /// A scene with many actions may take longer than usual for its steps, but not for routine or slow messages.
    [[nodiscard]] double aimedLength() const {
        return std::min(std::max(ScriptPlan().longest, plan_.shortest), plan_.longest);
    }

    /// Cuts until the video is short enough. Then it takes back the cuts for which there is time after all.
    void fit() {
        struct Possible {
            std::pair<Saving, std::size_t> order;
            ScriptStep* step;
            Cut cut;
        };
        std::vector<Possible> all;
        for (ScriptStep& step : steps_) {
            for (const Cut cut : step.parts.rank == 0 ? std::vector<Cut>() : cutsOf(step))
                all.push_back({{savingOf(cut, step.parts), step.parts.rank}, &step, cut});
        }
        std::stable_sort(all.begin(), all.end(),
                         [](const Possible& a, const Possible& b) { return a.order < b.order; });
        std::size_t made = 0;
        for (; made < all.size() && !fits(all[made].order.first) && (told_.size() > 1 || all[made].cut != Cut::step);
             ++made)
            all[made].step->cuts.insert(all[made].cut);
        // A step can need one that was cut after it.
        for (bool hasGap = false; made-- > 0;) {
            const auto [order, step, cut] = all[made];
            if (cut == Cut::step ? hasGap : step->has(Cut::step))
                continue;
            step->cuts.erase(cut);
            if (!fits(order.first))
                step->cuts.insert(cut);
            hasGap = hasGap || step->has(Cut::step);
        }
    }

    /// Other words for one step must not change what is said of the others. So the cuts are those for the program's
    /// own texts, unless the video has to have an exact length.
    void fitAsProposed() {
        std::vector<ScriptStep*> reworded;
        for (ScriptStep& step : steps_) {
            if (step.isReworded && !step.parts.original.empty() && plan_.shortest < plan_.longest)
                reworded.push_back(&step);
            else if (step.isReworded)
                step.parts.rank = 0;
        }
        const auto swapTexts = [&reworded] {
            for (ScriptStep* step : reworded) {
                std::swap(step->text.main, step->parts.original);
                step->isReworded = !step->isReworded;
            }
        };
        swapTexts();
        fit();
        swapTexts();
        for (ScriptStep* step : reworded)
            std::erase_if(step->cuts, [](Cut each) { return each != Cut::aside; });
    }

    void giveTimes() {
        setMoves(beats_, plan_, plan_.speed.value_or(kSlowMessages));
        setStills(kUsualOverlap);
        if (plan_.speed)
            return;
        if (const double length = lengthOf(beats_, plan_); length > aimedLength()) {
            hurry(kBriefMove);
            const double seconds = std::clamp(lengthOf(beats_, plan_), aimedLength(), plan_.longest);
            reachLength(beats_, plan_, seconds, {kHastyMove, kLongestMove}, [this](double most) { hurry(most); });
        } else if (length < plan_.shortest) {
            reachLength(beats_, plan_, plan_.shortest, {1, 1 + plan_.shortest - length},
                        [this](double times) { setStills(kUsualOverlap, times); });
        }
        // A picture that stands still for the whole of a long text looks broken, so its messages take that time.
        for (Beat& beat : beats_) {
            const double spare = std::min(beat.still - kLongStill, beat.way.secondsAt(kCrawlingMessages) - beat.moves);
            beat.still -= std::max(0.0, spare);
            beat.moves += std::max(0.0, spare);
        }
    }

    // ---- The frames.
    /// The speed at which a beat's way fills its time.
    [[nodiscard]] double speedOf(const Beat& beat) const {
        constexpr double kFactor = 1.05;
        double speed = plan_.speed.value_or(kSlowMessages);
        while (speed > kCrawlingMessages && beat.way.secondsAt(speed) < beat.moves - 1e-6)
            speed /= kFactor;
        while (speed < kFastMessages && beat.way.secondsAt(speed) > beat.moves + 1e-6)
            speed = std::min(kFastMessages, kFactor * speed);
        return speed;
    }
    void play(VideoScript& script) {
        // Without an author's word about it, a glimpse of a later moment would be taken for the beginning.
        raft::EventIndex moment = plan_.opensThere ? plan_.preview : beats_.front().events;
        std::string standing;
        if (!plan_.opensThere && moment > plan_.from && history_.actionAt(moment - 1) != nullptr) {
            moment = firstAlike(history_, plan_.from, moment - 1);
            // One step can be several settings, and must not be seen half done.
            while (moment > plan_.from && history_.actionAt(moment - 1) &&
                   history_.actionAt(moment - 1)->action.is<raft::action::SetTiming>() &&
                   history_.timeAfter(moment) == history_.timeAfter(moment + 1))
                --moment;
            standing = words_.say(raft::firstSentenceOf(raft::story::standingOf(history_.stateAfter(moment))));
        }
        FrameWriter writer(timeline_, script, plan_.rate);
        if (!writer.open(beats_, plan_, moment, standing))
            return;
        for (const Beat& beat : beats_)
            writer.play(beat, speedOf(beat));
        spreadLongTexts(script.frames, plan_.rate);
        const auto isDelay = [&script](const raft::PlacedAction& each) {
            return each.event < script.to && each.action.is<raft::action::Delay>();
        };
        if (!script.samples.empty() && std::ranges::any_of(history_.actions(), isDelay))
            script.samples.front().isDelayed = true;
    }

    raft::Timeline& timeline_;
    const raft::BranchHistory& history_;
    const ScriptPlan& plan_;
    const Words& words_;
    std::vector<ScriptStep> steps_;
    /// Whether elections are the subject, and play slowly.
    bool showsTimers_;
    /// For each step.
    std::vector<LeadIns> leadIns_;
    VideoNews news_;
    /// For the moment of each text, the last event count at which it is true.
    std::map<raft::EventIndex, raft::EventIndex> ends_;
    /// What is left of the steps after their cuts.
    std::vector<ScriptStep> told_;
    Beats beats_;
};

} // namespace

VideoScript scriptOfSteps(raft::Timeline& timeline, const ScriptPlan& plan, const Words& words,
                          const std::function<bool()>& goesOn) {
    return StepsScript(timeline, plan, words).script(goesOn);
}

VideoScript clipOfStep(raft::Timeline& timeline, raft::EventIndex from, raft::EventIndex to, int rate) {
    // Somebody is talking over a clip, and waits for its end.
    constexpr double kClipSpeed = 1.0 / 90;
    constexpr double kShortestClip = 2;
    constexpr double kLongestClip = 6;
    const raft::BranchHistory& history = timeline.history();
    VideoNews news = *newsOf(timeline, from, to, true, {});
    if (to > from)
        addArrival(news, history, to - 1);
    skipUntoldElections(news, history, {{to, false}});
    // What comes before the step's own command or election is left over from the step before.
    const auto begins = [&history](const News& each) {
        return (history.record(each.event).marks & (raft::mark::kClient | raft::mark::kElection)) != 0;
    };
    if (const auto first = std::find_if(news.events.begin(), news.events.end(), begins); first != news.events.end()) {
        // An older message that is lost, or still under way, would be taken for an answer.
        const raft::Cluster end = history.stateAfter(to);
        for (const raft::InFlight& each : end.inFlight()) {
            if (each.cause < first->event && each.message->isReply())
                news.repeated.insert({each.cause, each.message->to});
        }
        std::erase_if(news.events, [&, begin = first->event](const News& each) {
            const raft::EventRecord record = history.record(each.event);
            const bool isLeftOver =
                each.event < begin || (record.kind == raft::EventKind::lose && record.cause < begin);
            if (isLeftOver)
                news.repeated.insert(wayOf(record));
            return isLeftOver;
        });
    }
    // What a deposed leader has sent before would seem to come from a follower.
    const raft::Cluster start = history.stateAfter(from);
    for (const raft::InFlight& each : start.inFlight()) {
        const raft::Message& message = *each.message;
        const MessageWay way(each.cause, message.to);
        if (message.kind() != raft::MessageKind::appendEntries || !start.findHost(message.from) ||
            start.server(message.from).persistent.currentTerm <= message.term || to == from ||
            wayOf(history.record(to - 1)) == way)
            continue;
        news.repeated.insert(way);
        std::erase_if(news.events, [&](const News& other) { return wayOf(history.record(other.event)) == way; });
    }
    // The cross of a message that was lost just before would seem to be that of this step's message.
    constexpr raft::EventIndex kFarthestLoss = 60;
    for (raft::EventIndex event = from - std::min(from, kFarthestLoss); event < from; ++event) {
        if (history.record(event).kind == raft::EventKind::lose)
            news.repeated.insert(wayOf(history.record(event)));
    }
    Beat beat{.events = from, .way = {history, news.events, from, to, VideoWay::Timers::watched}};
    double speed = kClipSpeed;
    while (speed < kFastMessages && beat.way.secondsAt(speed) > kLongestClip)
        speed *= 1.05;
    while (speed > kCrawlingMessages && beat.way.secondsAt(speed) < kShortestClip)
        speed /= 1.05;
    beat.moves = std::max(1.0 / rate, std::min(kLongestMove, beat.way.secondsAt(speed)));
    VideoScript script{.frames = {}, .from = from, .to = to, .hidden = std::move(news.repeated)};
    FrameWriter(timeline, script, rate).play(beat, speed);
    return script;
}

} // namespace scene
