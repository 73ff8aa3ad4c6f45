// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Requests.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/files/reports/StateJson.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/history/scenario/ScenarioTexts.h"
#include "raftcore/logs/LogRecording.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/trace/Trace.h"
#include "widgets/page/Explaining.h"
#include "widgets/page/RequestFields.h"
#include "widgets/page/RunView.h"
#include "widgets/page/Touch.h"
#include "widgets/scene/words/PanelContent.h"

#include <algorithm>
#include <nlohmann/json.hpp>

// One function for each request. Nothing here throws: the browser's build has no exceptions.

namespace scene {

using Json = nlohmann::ordered_json;

namespace {

std::optional<raft::EventIndex> event(const Json& json, const char* name) {
    const double value = number(json, name, -1);
    return value < 0 ? std::nullopt : std::optional(static_cast<raft::EventIndex>(value));
}

Json placeJson(const Rect& place) { return {place.x, place.y, place.width, place.height}; }

/// An object has the same name in every answer.
std::string nameOf(const Sheet::Hit& hit) {
    const Id& id = hit.id;
    return raft::listOf(std::vector<std::uint64_t>{static_cast<std::uint64_t>(hit.part),
                                                   static_cast<std::uint64_t>(id.subject), id.server, id.peer,
                                                   id.number},
                        "-");
}

PageSettings settingsOf(const Json& json) {
    PageSettings settings;
    settings.branch = text(json, "branch");
    settings.from = event(json, "from");
    settings.to = event(json, "to");
    settings.preview = event(json, "preview");
    settings.speed = number(json, "speed", settings.speed);
    settings.layout = layoutNamed(text(json, "layout"));
    settings.watchOnly = flag(json, "watchOnly");
    settings.isOwn = flag(json, "own");
    settings.offersAll = flag(json, "all");
    for (const Json& step : list(json, "steps")) {
        if (const auto events = event(step, "event"))
            settings.steps.emplace(*events, text(step, "text"));
    }
    const auto parts = json.find("parts");
    if (parts == json.end() || !parts->is_array())
        return settings;
    settings.parts.clear();
    for (std::size_t i = 0; i < partNames().size(); ++i) {
        if (std::find(parts->begin(), parts->end(), partNames()[i]) != parts->end())
            settings.parts.insert(static_cast<Part>(i));
    }
    return settings;
}

Theme themeOf(const std::string& name) {
    static const std::vector<std::string> names{"light", "dark", "highContrastLight", "highContrastDark"};
    const auto found = std::find(names.begin(), names.end(), name);
    return makeTheme(found == names.end() ? ThemeKind::light : static_cast<ThemeKind>(found - names.begin()));
}

} // namespace

std::string settingsJson(const PageSettings& settings) {
    Json json{{"branch", settings.branch}, {"speed", settings.speed}, {"watchOnly", settings.watchOnly}};
    if (settings.from)
        json["from"] = *settings.from;
    if (settings.to)
        json["to"] = *settings.to;
    if (settings.layout)
        json["layout"] = kLayoutNames[static_cast<std::size_t>(*settings.layout)];
    if (settings.preview)
        json["preview"] = *settings.preview;
    for (const auto& [events, words] : settings.steps)
        json["steps"].push_back({{"event", events}, {"text", words}});
    for (const Part part : settings.parts)
        json["parts"].push_back(partNames()[static_cast<std::size_t>(part)]);
    return json.dump();
}

std::string CarriedWords::translated(const std::string& source) const {
    const std::string english = isTouch_ ? forTouch(source) : source;
    const auto found = texts_.find(english);
    return found == texts_.end() ? english : found->second;
}

namespace {

/// The translations in a request, by their English texts.
std::map<std::string, std::string> textsOf(const Json& words) {
    std::map<std::string, std::string> texts;
    for (const auto& [source, text] : words.items()) {
        if (text.is_string())
            texts[source] = text.get<std::string>();
    }
    return texts;
}

/// A lesson's text in pieces, since the page never turns text into HTML: [text, whether it is emphasized].
Json runsJson(const std::string& text) {
    Json runs = Json::array();
    for (const raft::TextRun& run : raft::runsOf(text))
        runs.push_back({run.text, run.isBold || run.isCode});
    return runs;
}

Json questionJson(const LessonQuestion& question) {
    return {{"kind", raft::questionKindName(question.kind)},
            {"text", runsJson(question.text)},
            {"choices", question.choices},
            {"hint", question.hint},
            {"confirm", question.confirm},
            {"skip", question.skip}};
}

Json thingCardJson(const ThingCard& card, const Id& thing) {
    Json json{{"title", card.title}, {"facts", Json::array()}};
    for (const ThingCard::Fact& fact : card.facts)
        json["facts"].push_back({fact.name, fact.value});
    if (card.delay)
        json["link"] = {
            {"ends", {thing.server, thing.peer}}, {"delay", *card.delay / 1'000}, {"longest", kLongestDelay / 1'000}};
    return json;
}

Json cardJson(const LessonCard& card) {
    static constexpr std::array<const char*, 5> kRoles{"text", "request", "quiet", "heading", "reply"};
    Json lines = Json::array();
    for (const LessonLine& line : card.lines)
        lines.push_back({{"role", kRoles[static_cast<std::size_t>(line.role)]}, {"text", runsJson(line.text)}});
    Json outcomes = Json::array();
    for (const LessonOutcome& each : card.outcomes)
        outcomes.push_back({{"question", runsJson(each.question)},
                            {"verdict", runsJson(each.verdict)},
                            {"text", runsJson(each.text)},
                            {"correction", runsJson(each.correction)}});
    return {{"title", card.title},
            {"place", card.place},
            {"at", card.at},
            {"steps", card.steps},
            {"isPassed", card.isPassed},
            {"lines", std::move(lines)},
            {"question", card.question ? questionJson(*card.question) : Json()},
            {"outcomes", std::move(outcomes)},
            {"isTask", card.isTask},
            {"waits", card.waits},
            {"hint", card.hint},
            {"showAgain", card.showAgain},
            {"comeBack", card.comeBack},
            {"isComeBackUsual", card.isComeBackUsual},
            {"back", card.back},
            {"canGoBack", card.canGoBack},
            {"next", card.next},
            {"isNextUsual", card.isNextUsual},
            {"again", card.again},
            {"save", card.save},
            {"isIntroduction", card.isIntroduction},
            {"act", card.act},
            {"command", card.command},
            {"leave", card.leave},
            {"course", card.course},
            {"breaking", card.breaking}};
}

} // namespace

/// The request handlers. Each changes the page, and adds its own fields to the answer.
struct Answering {
    Requests& link;
    const Json& said;
    Json& answer;

    Page& page() const { return *link.page(); }
    /// Reports why the request failed; empty text means that it succeeded.
    void refuse(const std::string& why) const {
        if (!why.empty())
            answer["error"] = why;
    }
    /// An impossible step is not an error: the moment just stays the same.
    void moved(bool isDone) const { answer["moved"] = isDone; }
    int by() const { return static_cast<int>(number(said, "by", 1)); }

    void carryWords() const {
        if (const auto words = said.find("words"); words != said.end() && words->is_object())
            link.words_.carry(textsOf(*words));
        if (said.contains("touch"))
            link.words_.setTouch(flag(said, "touch"));
    }

    /// Replaces the content with a run or a lesson. Shipped ones are in English, and are translated into the page's
    /// language.
    void open() const {
        const std::string run = text(said, "run");
        carryWords();
        const auto translate = [this](std::string& each) { each = link.words_.translated(each); };
        const bool isShipped = flag(said, "shipped");
        if (raft::isLessonText(run)) {
            auto lessons = raft::readLessons(run);
            if (!lessons)
                return refuse(lessons.error().front().message());
            raft::Lesson& lesson = lessons->front();
            const auto runs = said.find("runs");
            for (raft::LessonPart& part : lesson.parts) {
                if (part.run.empty() && runs != said.end())
                    part.run = text(*runs, part.scenario.c_str());
                if (!raft::readScenario(part.run))
                    return refuse(part.scenario + ": there is no such scenario");
            }
            if (isShipped)
                raft::forEachText(lesson, translate);
            link.lesson_ = std::make_unique<LessonPage>(lesson, isShipped, link.measure_, link.words_,
                                                        settingsOf(said.value("settings", Json::object())).layout);
            link.page_.reset();
            return;
        }
        link.explainer_.reset();
        link.how_ = {};
        const std::vector<raft::LogFile> logs = logsIn(run);
        auto scenario = logs.empty() ? raft::readScenario(run) : openLog(logs);
        if (!scenario && !logs.empty())
            answer["saysNothing"] = raft::saysNothing(scenario.error().front());
        if (!scenario)
            return refuse(scenario.error().front().message());
        if (isShipped)
            raft::forEachText(*scenario, translate);
        const auto settings = said.find("settings");
        show(*scenario, settings == said.end() ? PageSettings() : settingsOf(*settings));
        link.summary_ = scenario->description;
        answer["isLog"] = !logs.empty();
        if (!logs.empty() && !scenario->bookmarks.empty())
            page().seek(scenario->bookmarks.front().event);
    }
    void show(const raft::Scenario& run, PageSettings settings) const {
        auto next = std::make_unique<Page>(run, std::move(settings), link.measure_, link.words_);
        if (link.page_)
            next->setLook(link.page_->look());
        link.page_ = std::move(next);
        link.lesson_.reset();
    }
    /// Opens a log, using what is known about the meaning of its lines.
    std::expected<raft::Scenario, std::vector<raft::Error>> openLog(const std::vector<raft::LogFile>& logs) const {
        auto how = raft::readingOf(logs, text(said, "mapping"), keptMappings());
        if (!how)
            return std::unexpected(std::move(how.error()));
        answer["isExplained"] = how->mapping.has_value();
        link.how_ = std::move(*how);
        auto log = raft::computeLog(
            logs, [this](const std::string& words) { return link.words_.translated(words); }, link.how_);
        if (!log)
            return std::unexpected(std::move(log.error()));
        answer["saysLittle"] = log->saysLittle;
        return std::move(log->recording);
    }
    std::vector<std::string> keptMappings() const {
        std::vector<std::string> kept;
        for (const Json& each : list(said, "kept")) {
            if (each.is_string())
                kept.push_back(each.get<std::string>());
        }
        return kept;
    }
    std::vector<raft::LogFile> files() const {
        std::vector<raft::LogFile> logs;
        for (const Json& each : list(said, "files"))
            logs.push_back({text(each, "name"), text(each, "text")});
        return logs;
    }
    /// The files that form another Raft's log; none if `run` is one of our own runs.
    std::vector<raft::LogFile> logsIn(const std::string& run) const {
        std::vector<raft::LogFile> logs = files();
        // Only a reader's own text has a name; the run of an exported page is never a log.
        if (!said.contains("name") && !said.contains("kept"))
            return logs;
        // The page sends the reader's mapping with every text that could be a log, however its lines are worded.
        if (logs.empty() && ((said.contains("kept") && run.find('\0') == std::string::npos) || raft::isTraceText(run)))
            logs.push_back({text(said, "name"), run});
        return logs;
    }
    /// Lets the reader define what the lines of a log mean; the first request carries its `files`.
    void explain() const {
        auto logs = files();
        if (logs.empty() && !link.explainer_)
            return refuse("there is no log");
        if (!logs.empty()) {
            link.explainer_ = std::make_shared<raft::LogExplainer>(std::move(logs), link.how_);
            link.lesson_.reset();
        }
        const raft::Timeline* run = scene::explain(*link.explainer_, said, link.words_, answer["explained"]);
        if (!run)
            return;
        PageSettings settings;
        settings.watchOnly = true;
        settings.parts = {Part::stage, Part::strip};
        show(raft::recordingOf(*run), std::move(settings));
        page().seek(run->moment().events);
    }
    /// Passes the request's `verb` to the questions.
    void question() const {
        if (!link.questions_)
            return refuse("there is no search");
        carryWords();
        if (const auto done = link.questions_->answer(link.page(), said, link.words_, answer); !done)
            refuse(link.words_.problem(done.error()));
    }
    void look() const {
        SheetLook look;
        look.size = {std::max(64.0, number(said, "width", 800)), std::max(64.0, number(said, "height", 580))};
        look.theme = themeOf(text(said, "theme"));
        look.options.textScale = std::clamp(number(said, "textScale", 1), 1.0, 3.0);
        look.options.reducedMotion = flag(said, "reducedMotion");
        look.options.showsData = page().settings().offersAll && !link.lesson_;
        look.options.keptCorner = number(said, "keptCorner");
        look.keptFree = std::clamp(number(said, "keptFree"), 0.0, look.size.height / 2);
        page().setLook(look);
    }
    /// Without a `name`, changes to the other one.
    void layout() const {
        page().setLayout(layoutNamed(text(said, "name")).value_or(otherLayout(page().look().options.layout)));
    }
    void play() const { page().play(); }
    void pause() const { page().pause(); }
    void toggle() const { page().toggle(); }
    void seek() const {
        const auto wanted = event(said, "event");
        if (!wanted || !page().seek(*wanted))
            refuse("event: there is no such event; allowed: 0 to " + raft::number(page().events()));
    }
    void step() const { moved(page().step(by())); }
    void interesting() const { moved(by() > 0 ? page().seekNextInteresting() : page().seekPreviousInteresting()); }
    void caption() const { moved(by() > 0 ? page().seekNextBookmark() : page().seekPreviousBookmark()); }
    void start() const { page().toStart(); }
    void end() const { page().toEnd(); }
    void faster() const { page().setSpeed(speedAt(std::clamp(stepOf(page().speed()) + by(), 0, speedSteps() - 1))); }
    void branch() const {
        const std::string name = text(said, "name");
        if (name.empty())
            moved(page().switchBy(by()));
        else if (!page().switchTo(name))
            refuse("branch: there is no such branch");
    }
    void act() const {
        const auto wanted = said.find("action");
        const auto action = raft::readAction(wanted == said.end() ? std::string("null") : wanted->dump(),
                                             page().timeline().present().servers());
        refuse(action ? page().act(*action) : action.error().message());
    }
    void undo() const { moved(page().undo()); }
    void redo() const { moved(page().redo()); }
    /// Partitions the servers along a line, given as alternating x and y values.
    void partition() const {
        std::vector<Point> line;
        const Json& points = list(said, "line");
        for (std::size_t i = 1; i < points.size(); i += 2) {
            const Json& x = points[i - 1];
            const Json& y = points[i];
            if (x.is_number() && y.is_number())
                line.push_back({x.get<double>(), y.get<double>()});
        }
        refuse(page().partition(std::move(line)));
    }
    void parts() const {
        if (const auto wanted = settingsOf(said); !wanted.parts.empty())
            page().setParts(wanted.parts, flag(said, "logsFirst"));
    }
    /// What can be done with the whole cluster.
    void cluster() const { reportSelection(Id{}); }
    void select() const {
        const auto server = static_cast<std::uint32_t>(number(said, "server"));
        if (page().timeline().present().findHost(server) == nullptr)
            return;
        page().select(serverId(server));
        reportSelection(serverId(server));
    }
    /// Which part of the sheet is at a position.
    void part() const {
        if (const auto hit = page().sheet().hitTest({number(said, "x"), number(said, "y")}))
            answer["part"] = partNames()[static_cast<std::size_t>(hit->part)];
    }
    void press() const {
        const Point place{number(said, "x"), number(said, "y")};
        const auto hit =
            flag(said, "touch") ? tappedAt(page().sheet(), place, page().isPlaying()) : page().sheet().hitTest(place);
        if (!hit)
            return;
        answer["part"] = partNames()[static_cast<std::size_t>(hit->part)];
        reportSelection(page().press(*hit, place));
    }
    void drag() const { page().scrub(number(said, "x")); }
    void scroll() const { page().scrollLogs({number(said, "x"), number(said, "y")}); }
    void spoken() const {
        link.spoken_ = page().spoken();
        answer["items"] = Json::array();
        for (const SpokenItem& each : link.spoken_)
            answer["items"].push_back(
                {{"id", nameOf(each.hit)}, {"words", each.words}, {"place", placeJson(each.place)}});
    }
    void activate() const {
        const auto item = static_cast<std::size_t>(number(said, "item"));
        if (item < link.spoken_.size())
            reportSelection(page().press(link.spoken_[item].hit, link.spoken_[item].place.center()));
    }
    void take() const {
        const auto position = static_cast<std::size_t>(number(said, "offer"));
        if (position >= link.offers_.size())
            return refuse("offer: there is no such offer");
        const Offer& offer = link.offers_[position];
        if (offer.speed)
            return page().setSpeed(*offer.speed);
        if (offer.origin)
            return page().seekOrigin(*offer.origin);
        if (!offer.action) {
            // Under the stage, a phone has room for only the beginning of it.
            answer["rule"] = {{"title", offer.label}, {"text", offer.answer}};
            return;
        }
        raft::Action action = *offer.action;
        if (auto* submit = action.as<raft::action::Submit>(); submit != nullptr && offer.asksCommand) {
            auto command = raft::Command::parse(text(said, "command"));
            if (!command)
                return refuse(command.error().message());
            submit->command = std::move(*command);
        }
        for (const raft::Action& each : offer.before)
            page().act(each);
        refuse(page().act(action));
    }
    /// Passes the request's `verb` to the lesson, and answers with its card.
    void lesson() const {
        if (!link.lesson_)
            return refuse("no lesson found");
        using Verb = void (raft::GuidedRun::*)();
        static const std::vector<std::pair<std::string, Verb>> verbs{
            {"next", &raft::GuidedRun::next},         {"back", &raft::GuidedRun::back},
            {"comeBack", &raft::GuidedRun::comeBack}, {"showAgain", &raft::GuidedRun::showAgain},
            {"again", &raft::GuidedRun::startAgain},  {"confirm", &raft::GuidedRun::confirm},
            {"dontKnow", &raft::GuidedRun::dontKnow}, {"hint", &raft::GuidedRun::showHint}};
        const std::string name = text(said, "verb");
        for (const auto& [known, verb] : verbs) {
            if (known == name)
                link.lesson_->call(verb);
        }
        if (name == "pick")
            link.lesson_->call([this](raft::GuidedRun& run) { run.pick(text(said, "answer")); });
        if (name == "enter")
            link.lesson_->call([this](raft::GuidedRun& run) { moved(run.enter()); });
        if (name == "go")
            link.lesson_->call(
                [this](raft::GuidedRun& run) { run.go(static_cast<std::size_t>(number(said, "step"))); });
        if (name == "digit")
            link.lesson_->call(
                [this](raft::GuidedRun& run) { moved(run.takeDigit(static_cast<int>(number(said, "digit")))); });
        answer["card"] = cardJson(link.lesson_->card());
    }
    /// A key that changes whenever the card does, and the picked answer.
    void guide() const {
        const raft::GuidedRun& run = link.lesson_->run();
        answer["lesson"] = cardKey(run);
        answer["picked"] = run.picked();
        // What the learner is to click, and where it is on the sheet.
        const bool isStill = raft::isIntroduction(run.guide().lesson()) && !page().isPlaying();
        if (const auto target = isStill ? link.lesson_->card().target : std::nullopt)
            answer["target"] = {{"isLine", *target == wantedLineId()}, {"place", placeOf(*target)}};
    }
    void state() const {
        const raft::Timeline& timeline = page().timeline();
        const auto violations = raft::brokenIn(timeline, timeline.branch(), timeline.moment().events);
        answer["state"] = Json::parse(raft::stateJson(timeline.present(), violations), nullptr, false);
    }

    /// The reader's run as a file.
    void run() const {
        const auto text = raft::writeRecording(raft::presentBranchOf(page().timeline()));
        if (text)
            answer["run"] = *text;
        else
            refuse(text.error().message());
    }
    void hash() const { answer["hash"] = raft::hexadecimal(page().timeline().present().hash()); }

    /// Reports the current selection and what can be done with it.
    void reportSelection(const std::optional<Id>& id) const {
        link.offers_.clear();
        if (!id)
            return;
        if (id->subject == Subject::answer) {
            // The script has the proofs.
            answer["provesFor"] = id->number == 0 ? page().timeline().present().nameOf(id->server) : "";
            return;
        }
        if (id->subject == Subject::rule || id->subject == Subject::sentence) {
            if (const auto rule = page().rule())
                answer["rule"] = {{"title", rule->title}, {"text", rule->text}};
            return place(*id);
        }
        link.offers_ = link.lesson_ ? link.lesson_->offers(*id) : page().offers(*id);
        if (link.lesson_ && id->subject != Subject::control) {
            const bool isEntry = id->subject == Subject::entry;
            bool isAnswer = false;
            link.lesson_->call(
                [&](raft::GuidedRun& run) { isAnswer = run.takeThing(id->server, isEntry ? id->number : 0); });
            if (*id == wantedLineId())
                link.lesson_->call([](raft::GuidedRun& run) { run.next(); });
            // A click that answers a question opens no menu, and an introduction has none.
            if (isAnswer || raft::isIntroduction(link.lesson_->run().guide().lesson()))
                link.offers_.clear();
        }
        // A lesson names the entries of the menu that it wants chosen.
        const bool hasCards = page().look().options.showsData;
        if (const auto card =
                hasCards ? cardOf(page().timeline().present(), *id, link.words_, page().isPlaying()) : std::nullopt) {
            addCard(link.offers_, *card);
            answer["card"] = thingCardJson(*card, *id);
        }
        if (link.questions_)
            answer["questions"] = link.questions_->about(page(), *id, link.words_);
        answer["offers"] = Json::array();
        for (const Offer& each : link.offers_)
            answer["offers"].push_back({{"label", each.label},
                                        {"asksCommand", each.asksCommand},
                                        {"isMore", each.isMore},
                                        {"isOnCard", each.isOnCard}});
        place(*id);
    }
    void place(const Id& id) const {
        if (Json found = placeOf(id); !found.is_null())
            answer["place"] = std::move(found);
    }
    /// Where an object is on the sheet; null if it is not there.
    Json placeOf(const Id& id) const {
        for (const PlacedPicture& placed : page().sheet().parts) {
            if (const HitShape* hit = placed.picture.hitShape(id))
                return placeJson(bounds(*hit).moved({placed.place.x, placed.place.y}));
        }
        return {};
    }
    void moment() const {
        const raft::Timeline& timeline = page().timeline();
        answer["event"] = timeline.moment().events;
        answer["events"] = page().events();
        answer["time"] = timeline.moment().time;
        answer["branch"] = timeline.tree().nameOf(timeline.branch());
        answer["isPlaying"] = page().isPlaying();
        answer["speed"] = page().speed();
        const ViewOptions& options = page().look().options;
        answer["layout"] =
            kLayoutNames[static_cast<std::size_t>(options.lesson.reveals ? Layout::ring : options.layout)];
        const auto& selected = page().selected();
        answer["selected"] = selected && selected->subject == Subject::server ? selected->server : 0;
        answer["news"] = page().news();
        const SafetyState safety(timeline);
        answer["broken"] = safety.violations.size();
        answer["wrong"] = safety.isLog ? Json(safety.wrongSteps.size()) : Json();
        answer["isUnknown"] = safety.finding() == Finding::unknown;
        answer["sentence"] = page().sentence();
        answer["canUndo"] = timeline.undoStack().undoable() != nullptr;
        answer["canRedo"] = timeline.undoStack().redoable() != nullptr;
    }
};

std::string Requests::answer(std::string_view request) {
    using Function = void (Answering::*)() const;
    static const std::vector<std::pair<std::string, Function>> functions{
        {"open", &Answering::open},         {"look", &Answering::look},
        {"play", &Answering::play},         {"pause", &Answering::pause},
        {"toggle", &Answering::toggle},     {"seek", &Answering::seek},
        {"step", &Answering::step},         {"interesting", &Answering::interesting},
        {"caption", &Answering::caption},   {"start", &Answering::start},
        {"end", &Answering::end},           {"faster", &Answering::faster},
        {"branch", &Answering::branch},     {"act", &Answering::act},
        {"undo", &Answering::undo},         {"select", &Answering::select},
        {"press", &Answering::press},       {"drag", &Answering::drag},
        {"part", &Answering::part},         {"spoken", &Answering::spoken},
        {"activate", &Answering::activate}, {"take", &Answering::take},
        {"state", &Answering::state},       {"hash", &Answering::hash},
        {"moment", &Answering::moment},     {"lesson", &Answering::lesson},
        {"run", &Answering::run},           {"partition", &Answering::partition},
        {"redo", &Answering::redo},         {"parts", &Answering::parts},
        {"cluster", &Answering::cluster},   {"scroll", &Answering::scroll},
        {"explain", &Answering::explain},   {"question", &Answering::question},
        {"layout", &Answering::layout},
    };
    const Json said = Json::parse(request, nullptr, false);
    Json answer = Json::object();
    const std::string name = said.is_object() ? text(said, "do") : std::string();
    const auto found =
        std::find_if(functions.begin(), functions.end(), [&name](const auto& each) { return each.first == name; });
    const Answering answering{*this, said, answer};
    const bool isPossible =
        page() != nullptr || name == "open" || name == "explain" || name == "question" || name == "library";
    if (isPossible && found != functions.end())
        (answering.*found->second)();
    else if (!isPossible || !answerForSite(name, said, answer))
        answering.refuse("do: \"" + name + "\" is not possible now");
    if (lesson_) {
        lesson_->watch();
        answering.guide();
    }
    if (page() != nullptr)
        answering.moment();
    return answer.dump(-1, ' ', false, Json::error_handler_t::replace);
}

} // namespace scene
