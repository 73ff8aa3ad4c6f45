// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/TesterRuns.h"

#include "raftcore/logs/formats/TesterClock.h"
#include "raftcore/simulation/actions/GuestActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/trace/LogVerdict.h"

#include <algorithm>
#include <set>
#include <tuple>

// A log is read and split without its page, whose entries are then inserted between the steps of a finished run. They
// never change what the log reports about a server: the two clocks are not exact enough for that.

namespace raft {

namespace {

/// Which entries of a page take effect in a run, rather than being shown as text.
struct PageUse {
    bool checks = false;
    bool crashes = true;
    bool clients = true;
    /// The student's annotations are the run's own steps, as far as they were understood.
    bool isOwnLog = false;
};

class PageWeaver {
public:
    PageWeaver(const LogRun& run, const TesterPage& page, std::size_t file, Time start, PageUse use)
        : run_(run)
        , page_(page)
        , file_(file)
        , start_(start)
        , use_(use)
        , ids_(serversByTester(run, page)) {}

    LogRun woven() && {
        const std::set<LogPlace> known(use_.isOwnLog ? run_.places.begin() : run_.places.end(), run_.places.end());
        for (const PageEntry& entry : page_.entries) {
            if (entry.client.question)
                clients_.know(*entry.client.question);
        }
        for (at_ = 0; at_ < page_.entries.size(); ++at_) {
            if (known.count({file_, at_ + 1}) == 0)
                take(page_.entries[at_]);
        }
        for (const auto& [id, since] : down_)
            addCrash(id, since, std::nullopt);
        std::stable_sort(added_.begin(), added_.end(), [](const Added& one, const Added& other) {
            return std::tie(one.before, one.time, one.entry) < std::tie(other.before, other.time, other.entry);
        });
        return merged();
    }

private:
    /// A step that comes from the page.
    struct Added {
        /// The position of the run's step that follows it.
        std::size_t before = 0;
        Time time = 0;
        std::size_t entry = 0;
        ServerId server = 0;
        Observation seen{};
    };

    [[nodiscard]] Added placeOf(std::size_t entry, ServerId server) const {
        const std::vector<TimedAction>& steps = run_.trace.steps;
        const Time time = std::max<Time>(0, start_ + page_.entries[entry].time);
        const auto next = use_.isOwnLog
                              ? std::lower_bound(run_.places.begin(), run_.places.end(), LogPlace{file_, entry + 1}) -
                                    run_.places.begin()
                              : std::partition_point(steps.begin(), steps.end(), [time](const TimedAction& step) {
                                    return step.time <= time;
                                }) - steps.begin();
        return {static_cast<std::size_t>(next), time, entry, server};
    }

    Observation& add(ServerId server = 0) { return added_.emplace_back(placeOf(at_, server)).seen; }

    static void makeAction(Observation& seen, Action action) {
        seen.kind = EventKind::action;
        seen.action = std::move(action);
    }

    [[nodiscard]] std::vector<ServerId> idsOf(const std::vector<std::size_t>& servers) const {
        std::vector<ServerId> ids;
        for (const std::size_t server : servers) {
            if (const auto found = ids_.find(server); found != ids_.end())
                ids.push_back(found->second);
        }
        return ids;
    }

    void take(const PageEntry& entry) {
        const std::size_t before = added_.size();
        if (entry.kind == PageEntry::Kind::faults)
            takeFaults(entry);
        else if (use_.checks && (entry.kind == PageEntry::Kind::leaders || entry.kind == PageEntry::Kind::term))
            takeCheck(entry);
        else if (use_.clients && entry.kind == PageEntry::Kind::client)
            for (Observation& seen : clients_.hear(entry.client, at_ + 1, calls_))
                add() = std::move(seen);
        // A stop is added when its end is known.
        const bool stops =
            std::any_of(down_.begin(), down_.end(), [this](const auto& each) { return each.second == at_; });
        if (added_.size() == before && !stops)
            add();
    }

    void takeCheck(const PageEntry& entry) {
        const bool areLeaders = entry.kind == PageEntry::Kind::leaders;
        for (const auto& [tester, id] : ids_) {
            const bool isMeant = areLeaders ? std::count(entry.servers.begin(), entry.servers.end(), tester) != 0
                                            : groups_.empty() && down_.count(id) == 0;
            if (!isMeant)
                continue;
            Observation& seen = add(id);
            seen.state.currentTerm = entry.term;
            const bool isNewTerm = std::exchange(terms_[id], entry.term) != entry.term;
            if (areLeaders || isNewTerm)
                seen.state.role = areLeaders ? Role::leader : Role::follower;
            seen.follows = !areLeaders && isNewTerm ? part::kRole : 0;
        }
    }

    void takeFaults(const PageEntry& entry) {
        const std::vector<ServerId> down = idsOf(entry.servers);
        for (const auto& [tester, id] : ids_) {
            if (use_.crashes && std::count(down.begin(), down.end(), id) != 0)
                down_.try_emplace(id, at_);
            else if (const auto back = down_.extract(id))
                addCrash(id, back.mapped(), at_);
        }
        std::vector<std::vector<ServerId>> groups;
        for (const std::vector<std::size_t>& group : entry.groups) {
            if (std::vector<ServerId> ids = idsOf(group); !ids.empty())
                groups.push_back(std::move(ids));
        }
        // A server's side of a partition is unknown while it is down.
        if (groups.size() < 2)
            groups.clear();
        else
            groups.back().insert(groups.back().end(), down.begin(), down.end());
        if (std::exchange(groups_, groups) != groups)
            makeAction(add(), groups.empty() ? Action(action::HealAll{}) : Action(action::Partition{groups}));
    }

    /// A server keeps printing after the tester has killed it, and its successor prints before the tester notes the
    /// restart. So it is shown as stopped for its longest silence between the two entries.
    void addCrash(ServerId id, std::size_t since, std::optional<std::size_t> until) {
        const std::vector<TimedAction>& steps = run_.trace.steps;
        const auto seenAt = [&steps](std::size_t step) { return steps[step].action.as<action::Observe>(); };
        Added stop = placeOf(since, id);
        Added restart = until ? placeOf(*until, id) : Added{steps.size(), kNever};
        const Added end = restart;
        Added silent = stop;
        Time longest = -1;
        for (std::size_t step = stop.before; step <= end.before; ++step) {
            if (step < end.before && seenAt(step)->server != id)
                continue;
            const Time time = step < end.before ? steps[step].time : end.time;
            if (time - silent.time > longest) {
                longest = time - silent.time;
                stop = silent;
                restart = {step, time, end.entry, id};
            }
            silent = {step + 1, time, since, id};
        }
        stop.seen.follows = restart.seen.follows = use_.checks ? 0 : part::kAll;
        makeAction(stop.seen, action::Stop{id});
        makeAction(restart.seen, action::Restart{id});
        added_.push_back(std::move(stop));
        // A log that reports the start itself already has the restart.
        if (restart.time == kNever || (restart.before < end.before && seenAt(restart.before)->what->action))
            return;
        added_.push_back(restart);
        if (use_.checks) {
            Observation& seen = add(id);
            seen.state.role = Role::follower;
            seen.follows = part::kRole;
        }
    }

    LogRun merged() {
        LogRun all = run_;
        all.trace.steps.clear();
        all.places.clear();
        all.isEndAlone.clear();
        all.title = run_.title.empty() ? page_.title : run_.title;
        std::vector<std::size_t> moved;
        std::map<std::size_t, std::size_t> stepOfEntry;
        auto next = added_.begin();
        for (std::size_t step = 0; step <= run_.trace.steps.size(); ++step) {
            for (; next != added_.end() && next->before == step; ++next) {
                next->seen.text = page_.entries[next->entry].text;
                next->seen.line = next->entry + 1;
                stepOfEntry[next->entry + 1] = all.places.size();
                all.places.push_back({file_, next->entry + 1});
                all.trace.steps.push_back(
                    {next->time, action::Observe{next->server, Shared<Observation>(std::move(next->seen))}});
            }
            if (step == run_.trace.steps.size())
                break;
            moved.push_back(all.places.size());
            all.isEndAlone.resize(moved.back());
            all.isEndAlone.push_back(step < run_.isEndAlone.size() && run_.isEndAlone[step]);
            all.places.push_back(run_.places[step]);
            Shared<Observation>& seen =
                all.trace.steps.emplace_back(run_.trace.steps[step]).action.as<action::Observe>()->what;
            if (seen->cause < moved.size())
                seen.own().cause = moved[static_cast<std::size_t>(seen->cause)];
        }
        const auto moveKeys = [&moved](auto& bySteps) {
            for (const auto& [step, value] : std::exchange(bySteps, {}))
                bySteps[moved[step]] = value;
        };
        moveKeys(all.doubts);
        moveKeys(all.cuts);
        moveKeys(all.applied);
        moveKeys(all.candidateEnds);
        for (TestVerdict& verdict : all.verdicts)
            verdict.step = moved[verdict.step];
        // The log of a failing test also contains the tester's output.
        for (const auto& [entry, step] : stepOfEntry) {
            if (page_.entries[entry - 1].isVerdict && run_.verdicts.empty())
                all.verdicts.push_back({step, page_.entries[entry - 1].text});
        }
        const auto move = [](ClientCall& call, auto& places) {
            call.asked = places[call.asked];
            call.answered = call.answered == 0 ? 0 : places[call.answered];
        };
        for (ClientCall& call : all.calls)
            move(call, moved);
        for (const ClientCall& call : calls_)
            move(all.calls.emplace_back(call), stepOfEntry);
        return all;
    }

    const LogRun& run_;
    const TesterPage& page_;
    std::size_t file_;
    Time start_;
    PageUse use_;
    std::map<std::size_t, ServerId> ids_;
    /// The position of the current entry.
    std::size_t at_ = 0;
    std::vector<Added> added_;
    std::vector<std::vector<ServerId>> groups_;
    /// The servers that are down, and since which entry.
    std::map<ServerId, std::size_t> down_;
    std::map<ServerId, Term> terms_;
    ClientSeats clients_;
    /// Their steps are numbers of entries, from 1.
    std::vector<ClientCall> calls_;
};

/// The findings about a run's servers: who led, and which lines are wrong.
auto findingsIn(const LogRun& run, const LogVerdict& verdict) {
    std::set<LogPlace> wrong;
    for (const WrongStep& each : verdict.wrong) {
        const bool isTesters = std::any_of(run.verdicts.begin(), run.verdicts.end(),
                                           [&each](const TestVerdict& test) { return test.step == each.step; });
        if (!isTesters && each.property != Property::linearizability)
            wrong.insert(run.places[each.step]);
    }
    return std::pair(verdict.leaders, wrong);
}

/// The run with every part of the page that doesn't change its verdict. Crashes that would change it are shown as text
/// only, as are calls that look wrong although Porcupine, which knows their model, accepts them.
LogRun withPage(const LogRun& run, const TesterPage& page, std::size_t file, Time start, PageUse use) {
    LogRun woven = PageWeaver(run, page, file, start, use).woven();
    const LogVerdict verdict = judge(woven);
    use.crashes = use.checks || findingsIn(woven, verdict) == findingsIn(run, judge(run));
    use.clients = page.isIllegal || std::none_of(verdict.wrong.begin(), verdict.wrong.end(), [](const WrongStep& each) {
                      return each.property == Property::linearizability;
                  });
    return use.crashes && use.clients ? woven : PageWeaver(run, page, file, start, use).woven();
}

/// The student's annotations, read as a log with a line for each entry of the page; nothing unless they report a leader
/// and form a single run.
std::optional<LogRun> runOfAnnotations(const TesterPage& page, std::size_t file, const LogReading& how) {
    std::string text;
    for (const PageEntry& entry : page.entries)
        text += (entry.kind == PageEntry::Kind::own ? entry.text : std::string()) + "\n";
    auto content = readLog({{{}, text}}, how);
    if (!content || content->runs.size() != 1)
        return std::nullopt;
    LogRun& run = content->runs.front();
    if (run.names.size() < page.servers || serversByTester(run, page).empty() || judge(run).leaders.empty() ||
        !std::is_sorted(run.places.begin(), run.places.end()))
        return std::nullopt;
    for (std::size_t step = 0; step < run.places.size(); ++step) {
        run.places[step].file = file;
        run.trace.steps[step].time = page.entries[run.places[step].line - 1].time;
    }
    for (auto& [step, doubt] : run.doubts)
        doubt.witness.file = file;
    return std::move(run);
}

LogRun runOfPage(const TesterPage& page, std::size_t file, const LogReading& how) {
    std::optional<LogRun> run = runOfAnnotations(page, file, how);
    const PageUse use{.checks = !run, .isOwnLog = run.has_value()};
    if (!run) {
        run.emplace();
        run->trace.cluster = ClusterConfiguration::ofSize(std::max<std::size_t>(page.servers, 1), 1);
        for (StartingServer& server : run->trace.cluster.servers) {
            server.guest = true;
            server.known = false;
            if (page.servers != 0)
                server.name = "S" + run->names.emplace_back(number(server.id - 1));
        }
    }
    run->isTimed = page.isTimed;
    return withPage(*run, page, file, 0, use);
}

/// Puts a page into the run that it belongs to, or says why it cannot.
void addPage(LogContent& content, const TesterPage& page, std::size_t file, const std::string& name) {
    // The failing test is usually the last one.
    for (auto run = content.runs.rbegin(); run != content.runs.rend(); ++run) {
        if (const auto start = startOfPage(*run, page)) {
            *run = withPage(*run, page, file, *start, {});
            content.lines += page.entries.size();
            content.understood += page.entries.size();
            return;
        }
    }
    content.remarks.push_back(
        {page.isTimed
             ? QT_TRANSLATE_NOOP("text", "%1 is left out: its times match no run of the log. That needs the "
                                         "log of the same test, with milliseconds. Open the page alone.")
             : QT_TRANSLATE_NOOP("text", "%1 is left out: it has no times, so nobody can tell where it lies in "
                                         "the log. Open the page alone."),
         {printable(name.substr(name.find_last_of('/') + 1))}});
}

} // namespace

std::expected<LogContent, std::vector<Error>> readWithTesterPages(std::vector<LogFile> files, const LogReading& how) {
    std::map<std::size_t, TesterPage> pages;
    std::vector<LogFile> logs;
    std::vector<std::size_t> positions;
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (!isTesterPage(files[i].text)) {
            logs.push_back(std::move(files[i]));
            positions.push_back(i);
        } else if (auto page = readTesterPage(files[i].text)) {
            pages[i] = std::move(*page);
        } else {
            page.error().where = files.size() > 1 ? printable(files[i].name) : std::string();
            return std::unexpected(std::vector<Error>{page.error()});
        }
    }
    auto content = logs.empty() ? LogContent() : readLog(std::move(logs), how);
    if (!content && !saysNothing(content.error().front()))
        return content;
    if (content && !positions.empty()) {
        for (LogPlace& place : content->damaged)
            place.file = positions[place.file];
        for (KindsOfLines::Unread& kind : content->kinds.unread)
            kind.place.file = positions[kind.place.file];
        for (LogRun& run : content->runs) {
            for (LogPlace& place : run.places)
                place.file = positions[place.file];
            for (auto& [step, doubt] : run.doubts)
                doubt.witness.file = positions[doubt.witness.file];
        }
        for (const auto& [file, page] : pages)
            addPage(*content, page, file, files[file].name);
        return content;
    }
    LogContent alone{.form = "tester-page"};
    for (const auto& [file, page] : pages) {
        alone.runs.push_back(runOfPage(page, file, how));
        alone.understood = alone.lines += page.entries.size();
    }
    return alone;
}

} // namespace raft
