// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/VideoPlanning.h"

#include "widgets/export/ExportSteps.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/scene/frame/Playback.h"
#include "widgets/text/Catalogue.h"

#include <algorithm>
#include <cmath>

// Chooses between a video of the story and one of every event, and finds the pace for a given length.

namespace raftarium {

namespace {

/// How long an event-by-event video pauses at a caption, in seconds.
constexpr double kCaptionPause = 2;

std::unexpected<raft::Error> wrongLength(double least, double most) {
    const auto shown = [](double number) { return raft::number(static_cast<std::int64_t>(number)); };
    return raft::failure(
        "--length", QT_TRANSLATE_NOOP("text", "this stretch cannot have that length"),
        {QT_TRANSLATE_NOOP("text", "allowed: %1 to %2 seconds"), {shown(std::ceil(least)), shown(std::floor(most))}});
}

std::size_t framesIn(double seconds, int rate) {
    return static_cast<std::size_t>(std::max<std::int64_t>(1, std::llround(seconds * rate)));
}

/// The frames of an event-by-event video that lasts this many seconds.
raft::Expected<std::vector<scene::VideoFrame>> everythingIn(ExportSource& source, scene::VideoPlan plan, double seconds,
                                                            const std::function<bool()>& goesOn) {
    const std::size_t wanted = framesIn(seconds, plan.rate);
    std::vector<scene::VideoFrame> frames = scene::framesOfLength(source.timeline(), plan, wanted, goesOn);
    if (!goesOn())
        return cancelled();
    if (frames.size() == wanted)
        return frames;
    // Report the possible range: the lengths at the fastest and the slowest pace.
    const auto secondsAt = [&](double speed, double eventTakes) {
        plan.speed = speed;
        plan.eventTakes = plan.eventTakes > 0 ? eventTakes : 0;
        const std::size_t count =
            std::min(scene::framesOf(source.timeline(), plan, goesOn).size(), scene::kLongestVideo);
        return static_cast<double>(count) / plan.rate;
    };
    return wrongLength(secondsAt(scene::kFastest, scene::kShortestEvent),
                       secondsAt(scene::kSlowest, scene::kLongestEvent));
}

raft::Expected<std::vector<scene::VideoFrame>> everything(ExportSource& source, const ExportSettings& settings,
                                                          int rate, const std::function<bool()>& goesOn) {
    scene::VideoPlan plan;
    plan.from = source.from();
    plan.to = source.to();
    plan.rate = rate;
    plan.speed = source.speed();
    plan.eventTakes = settings.eventTakes;
    plan.captionPause = settings.captionPause.value_or(kCaptionPause);
    plan.captions = source.captions();
    return settings.length ? everythingIn(source, plan, *settings.length, goesOn)
                           : scene::framesOf(source.timeline(), plan, goesOn);
}

/// Prepends the opening: the title over the run's preview moment.
void addOpening(ExportSource& source, int rate, scene::VideoScript& video) {
    const raft::EventIndex events = source.preview();
    const scene::VideoFrame frame{events, source.timeline().history().timeAfter(events), source.speed(), 1, true};
    video.texts.push_back({source.title()});
    video.frames.insert(video.frames.begin(), framesIn(scene::readingTime(source.title()), rate), frame);
}

bool hasOnlyCaptions(const ExportSource& source) {
    const auto isHere = [&source](const ExportedStep& each) { return each.moment.branch == source.moment(0).branch; };
    return !source.mixesStory() && std::ranges::any_of(source.ownCaptions(), isHere);
}

scene::ScriptStep scriptStepOf(const ExportedStep& step) {
    return {step.moment.events, {step.text}, step.parts, step.isCaption};
}

/// The plan of the video that the program proposes: it has not heard of the author's ticks.
scene::ScriptPlan proposedPlan(ExportSource& source, const ExportSettings& settings, const ExportedSteps& steps) {
    const raft::BranchId branch = source.moment(0).branch;
    scene::ScriptPlan plan;
    for (const ExportedStep& step : steps) {
        if (step.moment.branch == branch && step.isProposed && !step.text.empty())
            plan.steps.push_back(scriptStepOf(step));
    }
    plan.from = source.from();
    plan.to = source.to();
    plan.beginsThere = settings.from.has_value();
    plan.preview = source.preview();
    plan.opensThere = settings.preview.has_value();
    plan.title = hasOnlyCaptions(source) || plan.opensThere || plan.steps.empty() ? source.title() : source.heading();
    plan.speed = settings.speed;
    plan.namesAll = hasOnlyCaptions(source) && !settings.videoContent;
    if (settings.length)
        plan.shortest = plan.longest = *settings.length;
    else if (!hasOnlyCaptions(source) && !settings.videoContent)
        plan.longest *= sizeOfScene(source, branch);
    return plan;
}

scene::VideoScript proposedScript(ExportSource& source, const scene::ScriptPlan& plan,
                                  const std::function<bool()>& goesOn) {
    const auto make = hasOnlyCaptions(source) ? scene::scriptOfCaptions : scene::scriptOfSteps;
    return make(source.timeline(), plan, pictureWords(), goesOn);
}

/// Proposes in the list just what a video tells.
void proposeTold(ExportSource& source, const std::vector<scene::ScriptStep>& told, ExportedSteps& steps) {
    const raft::BranchId branch = source.moment(0).branch;
    for (ExportedStep& step : steps)
        step.isProposed = step.isProposed && (step.moment.branch != branch || step.isCaption);
    for (const scene::ScriptStep& each : told) {
        const raft::Moment moment = source.moment(each.events);
        auto listed = std::ranges::find_if(steps, [&moment](const ExportedStep& step) {
            return step.moment.branch != moment.branch || step.moment.events >= moment.events;
        });
        if (listed == steps.end() || listed->moment != moment)
            listed = steps.insert(listed, {.moment = moment, .text = {}, .tick = source.tickAt(moment)});
        listed->isProposed = true;
        // The list also has the words on the way to a step, but an author's text does not replace them.
        listed->textOfActions = each.text.before;
        if (!each.text.before.empty())
            listed->textAfterActions = listed->isCaption ? listed->text : each.text.main;
        if (!listed->isCaption || !each.text.before.empty())
            listed->text = each.text.whole();
    }
}

/// The author's ticks add and remove just their own steps, so the program's proposal is made first.
raft::Expected<scene::VideoScript> tickedScript(ExportSource& source, const ExportSettings& settings, int rate,
                                                const ExportProgress& progress) {
    auto steps = listedSteps(source, progress, StepsFor::video);
    if (!steps)
        return std::unexpected(steps.error());
    const auto goesOn = [&] { return progress(0); };
    scene::ScriptPlan plan = proposedPlan(source, settings, *steps);
    plan.rate = rate;
    scene::VideoScript proposed = proposedScript(source, plan, goesOn);
    proposeTold(source, proposed.steps, *steps);
    if (std::ranges::all_of(*steps, [](const ExportedStep& each) { return each.isShown() == each.isProposed; }))
        return proposed;
    plan.addsOpening = false;
    // The list now has the words on the way to a step, too.
    const std::vector<scene::ScriptStep> first = std::exchange(plan.steps, {});
    for (const ExportedStep& step : *steps) {
        if (step.moment != source.moment(step.moment.events) || step.text.empty())
            continue;
        const auto told = std::ranges::find(proposed.steps, step.moment.events, &scene::ScriptStep::events);
        if (step.isShown()) {
            scene::ScriptStep& shown = plan.steps.emplace_back(scriptStepOf(step));
            const auto planned = std::ranges::find(first, shown.events, &scene::ScriptStep::events);
            shown.text = planned == first.end() ? shown.text : planned->text;
            shown.cuts = told == proposed.steps.end() ? shown.cuts : told->cuts;
            shown.parts.rank = 0;
        } else if (step.isOfStory && !step.parts.isRemark &&
                   (step.isProposed || std::ranges::contains(first, step.moment.events, &scene::ScriptStep::events))) {
            // What the proposal has had no time for stays out, too. It would play under the next step's words.
            plan.unticked.push_back(step.moment.events);
        }
    }
    if (plan.steps.empty())
        return noStepIsTicked();
    return scene::scriptOfSteps(source.timeline(), plan, pictureWords(), goesOn);
}

raft::Expected<scene::VideoScript> scriptOfStory(ExportSource& source, const ExportSettings& settings, int rate,
                                                 const ExportProgress& progress) {
    auto ticked = tickedScript(source, settings, rate, progress);
    if (!ticked)
        return ticked;
    scene::VideoScript made = std::move(*ticked);
    if (!settings.length || made.frames.empty())
        return made;
    const std::size_t wanted = framesIn(*settings.length, rate);
    // Each text and span of a script takes a whole number of frames.
    if (made.frames.size() > wanted + 1) {
        constexpr double kFourHours = 14'400;
        return wrongLength(static_cast<double>(made.frames.size()) / rate, kFourHours);
    }
    made.frames.resize(wanted, made.frames.back());
    return made;
}

/// Appends the other branches if all are wanted, each from where it leaves its parent.
raft::Expected<void> addEndings(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                                const ExportProgress& progress, scene::VideoScript& video) {
    for (const raft::BranchInfo& branch : source.timeline().tree().branches()) {
        if (!source.showsAllBranches() || branch.id == raft::kMainBranch)
            continue;
        if (settings.length)
            return raft::failure("--length",
                                 QT_TRANSLATE_NOOP("text", "only a video of one branch can be fitted to a length"));
        ExportSettings own = settings;
        own.branch = branch.name;
        own.from = own.preview = ExportPlace{branch.fork, 0};
        own.to.reset();
        own.ownTitle = pictureWords().say({kAnotherEnding, {branch.name}});
        auto other = ExportSource::make(source.scenario(), own, progress).and_then([&](const auto& each) {
            return videoOf(*each, own, format, progress);
        });
        if (!other)
            return std::unexpected(other.error());
        video.endings.push_back({branch.id, other->from, other->to, std::move(other->hidden)});
        for (scene::VideoFrame frame : other->frames) {
            frame.text += frame.text > 0 ? video.texts.size() : 0;
            frame.ending = video.endings.size();
            video.frames.push_back(frame);
        }
        video.texts.insert(video.texts.end(), other->texts.begin(), other->texts.end());
    }
    return {};
}

} // namespace

std::vector<scene::VideoFrame> framesOnWay(ExportSource& source, raft::EventIndex from, const raft::Moment& goal,
                                           int rate) {
    // In seconds.
    constexpr double kUntilTimeout = 4;
    constexpr double kQuietClip = 2.5;
    constexpr double kLongestClip = 10;
    constexpr double kPerChange = 0.4;
    // A factor.
    constexpr double kVotesSlower = 2.5;
    if (from >= goal.events)
        return {};
    source.go({goal.branch, from, 0});
    scene::Playback playback(source.timeline());
    playback.pace().setSpeed(source.speed());
    double longest = 0;
    std::uint16_t marks = 0;
    for (raft::EventIndex event = from; event < goal.events; ++event) {
        const std::uint16_t own = source.timeline().history().record(event).marks;
        longest += (own & raft::mark::kInteresting) != 0 ? kPerChange : 0;
        marks |= own;
    }
    // If a step ends with a timeout, the waiting is what there is to see. In other steps of an election, the votes are.
    const bool isTimeout = (source.timeline().history().record(goal.events - 1).marks & raft::mark::kElection) != 0;
    const bool hasVotes = !isTimeout && (marks & (raft::mark::kElection | raft::mark::kLeader)) != 0;
    playback.pace().setSkipsIdle(!isTimeout);
    playback.playTo(goal.events, std::clamp(longest, isTimeout ? kUntilTimeout : kQuietClip, kLongestClip),
                    hasVotes ? kVotesSlower : 1);
    // A tick has a greatest length, so a low rate takes several for a frame.
    const auto ticks = static_cast<int>(std::ceil(1 / (rate * scene::Pace::kLongestTick)));
    std::vector<scene::VideoFrame> frames;
    for (int tick = 0; playback.hasGoal(); ++tick) {
        if (const raft::Moment now = source.timeline().moment(); tick % ticks == 0)
            frames.push_back({now.events, now.time, source.speed()});
        playback.advance(1.0 / (rate * ticks), [] { return true; });
    }
    return frames;
}

raft::Expected<scene::VideoScript> videoOf(ExportSource& source, const ExportSettings& settings,
                                           const ExportFormat& format, const ExportProgress& progress) {
    const int rate = settings.rate.value_or(format.rate);
    const auto goesOn = [&] { return progress(0); };
    scene::VideoScript video;
    if (isVideoOfStory(settings)) {
        auto planned = scriptOfStory(source, settings, rate, progress);
        if (!planned)
            return planned;
        video = std::move(*planned);
    } else {
        auto frames = everything(source, settings, rate, goesOn);
        if (!frames)
            return std::unexpected(frames.error());
        video.frames = std::move(*frames);
        video.from = source.from();
        video.to = source.to();
        if (!hasOwnPace(settings) || settings.preview)
            addOpening(source, rate, video);
    }
    if (auto added = addEndings(source, settings, format, progress, video); !added)
        return std::unexpected(added.error());
    if (!progress(0))
        return cancelled();
    if (video.frames.size() <= scene::kLongestVideo)
        return video;
    return raft::failure(
        {},
        {QT_TRANSLATE_NOOP("text", "the video would have more than %1 frames"),
         {raft::number(std::uint64_t{scene::kLongestVideo})}},
        QT_TRANSLATE_NOOP(
            "text",
            "allowed: a higher speed, less time for each event, fewer frames per second, or a shorter stretch"));
}

static raft::Expected<ExportedSteps> stepsAsTold(ExportSource& source, const ExportSettings& settings, bool hasAllTime,
                                                 const ExportProgress& progress) {
    auto steps = listedSteps(source, progress, StepsFor::video);
    if (!steps)
        return steps;
    scene::ScriptPlan plan = proposedPlan(source, settings, *steps);
    plan.rate = 1;
    for (scene::ScriptStep& step : plan.steps)
        step =
            hasAllTime ? scene::ScriptStep{.events = step.events, .text = step.text, .cuts = {scene::Cut::way}} : step;
    const auto goesOn = [&] { return progress(0); };
    proposeTold(source, proposedScript(source, plan, goesOn).steps, *steps);
    if (!goesOn())
        return cancelled();
    return steps;
}

raft::Expected<ExportedSteps> stepsOfVideo(ExportSource& source, const ExportSettings& settings,
                                           const ExportProgress& progress) {
    return stepsAsTold(source, settings, false, progress);
}

raft::Expected<ExportedSteps> stepsOfPage(ExportSource& source, const ExportSettings& settings,
                                          const ExportProgress& progress) {
    return stepsAsTold(source, settings, true, progress);
}

std::size_t lengthOf(const Film& film) {
    std::size_t frames = 0;
    for (const Shot& shot : film)
        frames += shot.frames;
    return frames;
}

Film filmOf(const Clips& clips, const ExportSettings& settings, const ExportFormat& format) {
    Film film;
    for (const Clip& clip : clips.all) {
        const auto look = std::make_shared<const scene::SheetLook>(
            clip.source->videoLook(clip.script, settings.size.value_or(format.size), format.parts));
        const std::vector<scene::VideoFrame>& frames = clip.script.frames;
        for (std::size_t i = 0; i < frames.size(); ++i) {
            if (i > 0 && frames[i] == frames[i - 1]) {
                ++film.back().frames;
                continue;
            }
            film.push_back({[&clip, look, i] {
                if (clip.slide)
                    return clip.slide->sheet({look->size, look->theme, pictureMeasure(), pictureWords()});
                return IllustratedSheet{clip.source->frame(clip.script, i, *look)};
            }});
        }
    }
    return film;
}

} // namespace raftarium
