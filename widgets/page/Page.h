// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"
#include "widgets/page/Offers.h"
#include "widgets/scene/frame/Controller.h"
#include "widgets/scene/sheet/SheetMaker.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/// A run that a reader controls without a window: the logic of an exported page, in the browser and in tests.
namespace scene {

/// The settings that a page's author chooses.
struct PageSettings {
    /// The narrated branch; empty for the first one.
    std::string branch{};
    /// The event counts at which the exported run begins and ends; none for the whole run.
    std::optional<raft::EventIndex> from{};
    std::optional<raft::EventIndex> to{};
    double speed = kOpeningSpeed;
    bool watchOnly = false;
    Parts parts{Part::title, Part::stage, Part::sentence, Part::captions, Part::logs, Part::strip, Part::controls};
    /// Whether to hide everything after the current moment, because a lesson asks about it.
    bool hidesFuture = false;
    /// Whether the run is the reader's own: it has no end, and continues in the same branch.
    bool isOwn = false;
    /// Whether to offer all of the window's actions instead of only the common ones.
    bool offersAll = false;
    /// The moment shown until the reader does something; none for the moment where the page begins.
    std::optional<raft::EventIndex> preview{};
    /// None for that of the run's file.
    std::optional<Layout> layout{};
    /// The texts that Play tells, by their event counts in the narrated branch. Without any, it plays the run as it
    /// was.
    std::map<raft::EventIndex, std::string> steps{};

    friend bool operator==(const PageSettings&, const PageSettings&) = default;
};

/// The texts around a page's pictures.
SheetWords pageWords(const std::string& title, bool watchOnly, const Words& words);

/// The sheet that a page opens with: the preview moment of this branch. The current moment does not change.
Sheet openingSheet(raft::Timeline& timeline, SheetMaker& maker, raft::BranchId branch, const PageSettings& settings,
                   const SheetLook& look, SheetWords said, const std::optional<Stretch>& span, const Words& words,
                   double speed);

/// A rule of Raft: its name with the paper's section, and what it says.
struct RuleNote {
    std::string title;
    std::string text;
};

/// An object on the sheet, described for screen readers.
struct SpokenItem {
    Sheet::Hit hit;
    Rect place;
    std::string words;
};

/// Plays a run, and lets the reader start their own branches.
class Page final : public Controller {
public:
    /// Opens a run, which must come from a valid file, and goes to where the page begins. The measure and the words
    /// must outlive this object.
    Page(const raft::Scenario& scenario, PageSettings settings, const TextMeasure& measure, const Words& words);

    [[nodiscard]] const PageSettings& settings() const { return settings_; }
    /// The run with all its branches, as it is saved.
    [[nodiscard]] raft::Scenario recording() const;
    [[nodiscard]] bool isPlaying() const { return isPlaying_; }
    /// How many events lead up to just after the one that the sentence is about.
    [[nodiscard]] raft::EventIndex eventsTold() const {
        return said_.story && said_.story->events > 0 ? said_.story->events : timeline_.moment().events;
    }
    /// How many events can be seen now.
    [[nodiscard]] raft::EventIndex events() const { return std::min(limit(), timeline_.history().known()); }
    [[nodiscard]] double speed() const { return playback_.pace().speed(); }
    [[nodiscard]] const std::optional<Id>& selected() const { return selected_; }
    /// The message about what the reader did last; empty after the next step.
    [[nodiscard]] const std::string& news() const { return news_; }

    /// The caption and what just happened, as one text.
    [[nodiscard]] std::string sentence();
    /// For the list of steps.
    [[nodiscard]] raft::StoryBook& story() { return story_; }
    [[nodiscard]] EventBook& book() { return maker_.book(); }
    /// The rule behind what just happened.
    [[nodiscard]] std::optional<RuleNote> rule();

    /// Size, colours and text size; the parts stay.
    void setLook(SheetLook look);
    [[nodiscard]] const SheetLook& look() const { return look_; }
    /// Shows these parts instead of those in the settings. With `logsFirst`, a sheet that has no room for them beside
    /// the
    /// ring changes to rows.
    void setParts(Parts parts, bool logsFirst = false);
    void setLayout(Layout layout);
    /// Writes answers into the rows; whoever does so takes them away when the moment changes.
    void setAnswers(StageAnswers answers);
    /// The sheet of the present moment.
    [[nodiscard]] const Sheet& sheet();

    // ---- Time.
    void play();
    void pause();
    /// The reader's play/pause button. In a lesson it only requests playback, and the lesson decides.
    void toggle();
    void setOnlyWishes(bool only) { onlyWishes_ = only; }
    /// Returns true once after such a request.
    bool takePlayRequest() { return std::exchange(isPlayWished_, false); }
    /// Advances by this many seconds of wall time; false if nothing moves.
    bool tick(double seconds);
    void setSpeed(double speed);
    /// Goes to just after the first `events` events, computing new ones only for a reader who can act; false if it did
    /// not get there.
    bool seek(raft::EventIndex events) override;
    /// Steps this many events forward, or back if negative.
    bool step(int events);
    void toStart();
    void toEnd();
    /// Goes back to where a reader left the run, and computes its branch as far as it was `known` then.
    void resume(const raft::Moment& moment, raft::EventIndex known);
    /// Goes to just after the event that wrote a variable, or says that none did.
    void seekOrigin(const raft::Variable& variable);
    /// Goes to a moment of the main branch.
    void goTo(raft::EventIndex events);
    /// Plays to just after the first `events` events of this branch, in at most `longest` seconds, and pauses there.
    /// Where something happens, it plays `slower` times slower than the chosen speed.
    void playTo(raft::EventIndex events, double longest, double slower);
    /// Returns true once after playback has arrived there.
    bool takeArrival() { return std::exchange(hasArrived_, false); }
    void switchTo(raft::BranchId branch) override;
    /// Switches to the branch of this name; false if there is none.
    bool switchTo(const std::string& branch);

    // ---- Acting.
    /// Takes an action now. Returns why that is impossible; empty on success.
    std::string act(const raft::Action& action);
    /// Lets `add` start a branch at the present moment and fill it, then shows that moment in the new branch. If it
    /// fails, the branch is removed.
    raft::Expected<void> addFuture(const std::function<raft::Expected<void>(raft::Timeline&)>& add);
    /// Lets the run continue past the end that its author chose.
    void goOn() { goesOn_ = true; }
    /// Partitions the servers along a line on the stage. Returns why that is impossible; empty on success.
    std::string partition(std::vector<Point> line);
    /// Undoes this branch's last action; false if there is none, or if it is the author's.
    bool undo();
    /// Repeats the action that was undone last; false if there is none.
    bool redo();
    /// What can be done with an object now; nothing for a reader who can only watch.
    [[nodiscard]] std::vector<Offer> offers(const Id& id) const;
    /// Tells the reader something, in place of the sentence.
    void showNews(std::string news);
    void select(const std::optional<Id>& id);
    /// Changes the stage as a lesson requires.
    void setLessonView(LessonView view);

    // ---- Pointing. Positions are on the sheet.
    /// Presses an object: a button acts, a caption seeks to its moment, the strip seeks to a time, and anything else is
    /// selected. Returns the new selection, for a menu beside it.
    std::optional<Id> press(const Sheet::Hit& hit, Point place);
    /// Goes to a moment on the strip.
    void scrub(double x);
    /// Scrolls the rows or the table of logs, as far as it goes.
    void scrollLogs(Point by);

    /// Everything that can be named, part by part.
    [[nodiscard]] std::vector<SpokenItem> spoken();

private:
    bool seekFound(raft::EventIndex events) override;
    void changeStructure();
    void touch();
    [[nodiscard]] Point corner(Part part);
    [[nodiscard]] raft::EventIndex limit() const;
    [[nodiscard]] std::optional<Stretch> span() const;
    void rest(bool isAtEnd);
    [[nodiscard]] bool tellsSteps() const;
    void tellSteps(double seconds);
    void endTelling();
    [[nodiscard]] bool isInNarrowFrame() const;
    [[nodiscard]] SheetLook fittedLook() const;

    PageSettings settings_;
    const Words& words_;
    SheetMaker maker_;
    raft::StoryBook story_{timeline_};
    raft::StoryChoice exported_;
    SheetLook look_;
    SheetWords said_;
    /// The narrated branch, and the event count at its end.
    raft::BranchId narrated_ = raft::kMainBranch;
    raft::EventIndex end_ = 0;
    /// Whether the reader has continued past that end.
    bool goesOn_ = false;
    /// Where the run was when it began to play.
    raft::EventIndex playedFrom_ = 0;
    bool isPlaying_ = false;
    bool onlyWishes_ = false;
    bool isPlayWished_ = false;
    bool hasArrived_ = false;
    /// Whether playback is on its way to a step of the settings, and how long it has rested on one, in seconds.
    bool isOnWayToStep_ = false;
    double readFor_ = 0;
    /// Whether the preview is still shown.
    bool isPreview_ = false;
    bool logsFirst_ = false;
    /// Whether the author or the reader has asked for the layout.
    bool isLayoutChosen_ = settings_.layout.has_value();
    std::optional<Id> selected_;
    std::string news_;
    /// How long that message has been visible during playback, in seconds.
    double newsAge_ = 0;
    Point logsMoved_;
    std::optional<Sheet> sheet_;
};

} // namespace scene
