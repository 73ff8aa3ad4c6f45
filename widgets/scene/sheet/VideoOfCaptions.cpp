// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ActionPlace.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/StoryBook.h"
#include "raftcore/story/folding/Shortening.h"
#include "raftcore/trace/Trace.h"
#include "widgets/scene/frame/Announcing.h"
#include "widgets/scene/frame/Narration.h"
#include "widgets/scene/sheet/VideoBeats.h"

#include <algorithm>

// The video of a run that has only its captions ticked. The story fills the gaps between them.

namespace scene {

namespace {

/// The minimum time for what happens between two texts, in seconds.
constexpr double kShortestMove = 1.2;
/// With at most this many changes before the next caption, that caption is enough.
constexpr std::size_t kSoon = 3;

/// Whether a text stops being true before the next one comes.
bool endsEarly(const Beats& beats, std::size_t beat, const raft::BranchHistory& history) {
    return beat + 1 < beats.size() && beats[beat].until != raft::kNoEvent &&
           history.timeAfter(beats[beat].until + 1) < history.timeAfter(beats[beat + 1].events);
}

class CaptionsScript {
public:
    CaptionsScript(raft::Timeline& timeline, const ScriptPlan& plan, const Words& words)
        : timeline_(timeline)
        , history_(timeline.history())
        , plan_(plan)
        , words_(words) {}

    VideoScript script(const std::function<bool()>& goesOn) {
        for (const raft::Bookmark* each : timeline_.tree().captions()) {
            if (!each->caption.empty() && each->events >= plan_.from && each->events <= plan_.to)
                captions_.push_back(each);
        }
        steps_ = raft::storyOf(timeline_, timeline_.branch(), plan_.from, plan_.to, goesOn);
        begin_ = beginning();
        std::optional<VideoNews> found = newsOf(timeline_, begin_, plan_.to, false, goesOn);
        if (!found)
            return {};
        news_ = std::move(found->events);
        end_ = std::max(
            {begin_, news_.empty() ? 0 : news_.back().event + 1, captions_.empty() ? 0 : captions_.back()->events});
        addTexts();
        addEnd();
        findEnds();
        giveTimes();
        VideoScript script{.frames = {}, .from = begin_, .to = end_, .hidden = std::move(found->repeated)};
        FrameWriter writer(timeline_, script, plan_.rate);
        const bool fits = writer.open(beats_, plan_, plan_.preview);
        for (const Beat& beat : beats_) {
            script.steps.push_back({beat.events, beat.text});
            if (fits)
                writer.play(beat, speed_);
        }
        return script;
    }

private:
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

    /// An author who writes captions steers single messages only to set up what the captions describe.
    bool isNamedAction(raft::EventIndex event) const {
        using namespace raft::action;
        const raft::PlacedAction* placed =
            history_.record(event).kind == raft::EventKind::action ? history_.actionAt(event) : nullptr;
        return placed && !placed->action.is<Block, Unblock, Heartbeat>() &&
               raft::placeOf(placed->action) != raft::ActionPlace::message;
    }

    // ---- Texts.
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
            beats_.push_back({step.event + 1, {words_.say(step.text)}});
        for (const std::size_t step : keepsAll ? std::vector<std::size_t>() : raft::orderOfLeavingOut(steps_))
            dispensable_.push_back(steps_[step].event + 1);
        for (const raft::Bookmark* each : captions_) {
            if (each->events >= begin_)
                beats_.push_back({each->events, {each->caption}});
        }
        std::stable_sort(beats_.begin(), beats_.end(),
                         [](const Beat& a, const Beat& b) { return a.events < b.events; });
        const bool isTold = !beats_.empty() && beats_.front().events == begin_;
        const raft::Text standing = raft::story::standingOf(history_.stateAfter(begin_));
        if (!isTold && !standing.empty() && (captions_.empty() || !isCaptionedSoon(begin_)))
            beats_.insert(beats_.begin(), Beat{begin_, {words_.say(standing)}});
    }

    /// A caption ends as it does in the window; any other text at the next turning point.
    void findEnds() {
        for (Beat& beat : beats_) {
            const auto isThis = [&beat](const raft::Bookmark* each) { return each->caption == beat.text.main; };
            const bool isCaption = std::any_of(captions_.begin(), captions_.end(), isThis);
            Captions shown;
            for (auto news = firstNewsFrom(news_, beat.events); news != news_.end(); ++news) {
                if (isCaption)
                    timeline_.seek(news->event + 1);
                if (isCaption ? captionNow(shown) != beat.text.main
                              : (history_.record(news->event).marks & kCaptionEnds) != 0) {
                    beat.until = news->event;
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
        const auto news = firstNewsFrom(news_, event);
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
            beats_.push_back({end_, {outcome.empty() ? plan_.title : outcome}});
        else if (isLast)
            beats_.back().text.below = outcome;
        else
            beats_.push_back({end_, {last, outcome}});
    }

    // ---- Timing.
    void setSpeed(double speed) {
        speed_ = speed;
        setMoves(beats_, plan_, speed);
    }
    /// Counts this share of the time in which the run plays under a text as reading time.
    void setStills(double share, double times = 1) {
        for (std::size_t i = 0; i < beats_.size(); ++i) {
            const double reading = readingTimeOf(beats_[i].text);
            const double after = endsEarly(beats_, i, history_) ? 0 : share * beats_[i].moves;
            beats_[i].still = times * std::max(std::min(reading, kStill), reading - after);
        }
    }
    void setUsualTimes() {
        for (std::size_t i = 0; i < beats_.size(); ++i)
            beats_[i].way = {history_, news_, beats_[i].events, beats_[std::min(i + 1, beats_.size() - 1)].events};
        setSpeed(plan_.speed.value_or(kOpeningSpeed));
        setStills(0);
    }
    [[nodiscard]] double length() const { return lengthOf(beats_, plan_); }

    /// Half as long as the texts take is left for the messages between them.
    [[nodiscard]] double timeForAll() const {
        double texts = lengthOf({}, plan_);
        for (const Beat& beat : beats_)
            texts +=
                std::count(dispensable_.begin(), dispensable_.end(), beat.events) == 0 ? readingTimeOf(beat.text) : 0;
        return 1.5 * texts;
    }

    void giveTimes() {
        setUsualTimes();
        if (plan_.speed)
            return;
        const double longest = std::max(plan_.longest, plan_.namesAll ? timeForAll() : 0);
        for (const raft::EventIndex events : dispensable_) {
            if (length() <= longest || beats_.size() == 1)
                break;
            beats_.erase(std::find_if(beats_.begin(), beats_.end(),
                                      [events](const Beat& each) { return each.events == events; }));
            setUsualTimes();
        }
        const auto slowDown = [this](double speed) { setSpeed(-speed); };
        if (length() > longest) {
            reachLength(beats_, plan_, longest, {-kFastMessages, -kOpeningSpeed}, slowDown);
            if (length() > longest)
                reachLength(beats_, plan_, longest, {kShortestMove, kLongestMove},
                            [this](double most) { setMoves(beats_, plan_, speed_, most); });
            if (length() > longest)
                reachLength(beats_, plan_, longest, {-1, 0}, [this](double share) { setStills(-share); });
        } else if (length() < plan_.shortest) {
            reachLength(beats_, plan_, plan_.shortest, {-kOpeningSpeed, -kSlowMessages}, slowDown);
            if (const double missing = plan_.shortest - length(); missing > 0)
                reachLength(beats_, plan_, plan_.shortest, {1, 1 + missing},
                            [this](double times) { setStills(0, times); });
        }
    }

    raft::Timeline& timeline_;
    const raft::BranchHistory& history_;
    const ScriptPlan& plan_;
    const Words& words_;
    std::vector<raft::StoryStep> steps_;
    std::vector<const raft::Bookmark*> captions_;
    raft::EventIndex begin_ = 0;
    raft::EventIndex end_ = 0;
    std::vector<News> news_;
    Beats beats_;
    /// The moments of the story's texts, in the order in which they go if time is short.
    std::vector<raft::EventIndex> dispensable_;
    double speed_ = kOpeningSpeed;
};

} // namespace

VideoScript scriptOfCaptions(raft::Timeline& timeline, const ScriptPlan& plan, const Words& words,
                             const std::function<bool()>& goesOn) {
    return CaptionsScript(timeline, plan, words).script(goesOn);
}

} // namespace scene
