// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/text/Inference.h"

#include "raftcore/logs/lines/Conclusions.h"
#include "raftcore/simulation/actions/Observation.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

// A campaign, its votes and its victory share a term, so one line that names the term gives it for all of them.

namespace raft {

namespace {

bool givesVote(const LogLine& line) {
    return line.clue && !line.clue->isVoteHeld && line.votedFor && !line.votedFor->empty() &&
           line.votedFor != line.server;
}

/// How often the lines of a template were seen to do one thing, and how often the other.
using Tally = std::map<std::uint32_t, std::int64_t>;

/// Many programs say that they become candidates before they enter the new term.
void raiseCampaigns(LogLines& lines) {
    const bool hasTermZero = std::any_of(lines.begin(), lines.end(), [](const LogLine& line) {
        return line.state.role == Role::leader && line.state.currentTerm == 0U && line.clue &&
               line.clue->claim >= Claim::holds;
    });
    Tally isBefore;
    std::map<std::string, std::map<std::uint32_t, Term>> open;
    const auto compare = [&](const std::string& server, Term term) {
        for (const auto& [kind, printed] : std::exchange(open[server], {}))
            isBefore[kind] += printed + 1 == term ? 1 : printed == term ? -1 : 0;
    };
    for (const LogLine& line : lines) {
        const std::optional<Term> term = line.state.currentTerm;
        if (term && claims(line, Role::candidate, Claim::becomes)) {
            open[line.server][line.clue->kind] = *term;
            isBefore[line.clue->kind] += *term == 0 && !hasTermZero ? 1'000 : 0;
        } else if (term && (claims(line, Role::candidate, Claim::acts) || claims(line, Role::leader, Claim::becomes))) {
            compare(line.server, *term);
        } else if (line.clue && line.clue->otherTerm && !line.clue->other.empty() && !line.clue->doesOtherLead) {
            compare(line.clue->other, *line.clue->otherTerm);
        }
    }
    for (LogLine& line : lines) {
        if (line.state.currentTerm && claims(line, Role::candidate, Claim::becomes) && isBefore[line.clue->kind] > 0 &&
            !line.clue->isExact)
            ++*line.state.currentTerm;
    }
}

/// hashicorp/raft announces the same campaign repeatedly while nobody grants its pre-vote.
void findPreVotes(LogLines& lines) {
    std::set<std::uint32_t> repeated;
    std::map<std::string, std::optional<Term>> last;
    for (const LogLine& line : lines) {
        if (line.kind == LineKind::start)
            last.erase(line.server);
        if (claims(line, Role::candidate, Claim::becomes) && line.clue->isMapped && line.state.currentTerm &&
            !line.message && std::exchange(last[line.server], line.state.currentTerm) == line.state.currentTerm &&
            line.clue->mayBePreVote)
            repeated.insert(line.clue->kind);
    }
    std::map<std::string, bool> goesOn;
    for (auto line = lines.rbegin(); line != lines.rend() && !repeated.empty(); ++line) {
        const bool isReal = std::exchange(goesOn[line->server], line->message || line->state.role == Role::leader);
        if (line->clue && repeated.contains(line->clue->kind) && !isReal)
            line->state = {.role = Role::preCandidate};
    }
}

/// Wording can mislead: "S1 vote granted S2" is often printed by the candidate, and "S1 Start" submits a command.
void dropMisreadings(LogLines& lines) {
    Tally isVote;
    Tally isOldTerm;
    std::set<std::uint32_t> starts;
    std::map<std::string, std::optional<Term>> campaigns;
    std::set<std::pair<std::string, Term>> earlier;
    std::set<std::string> active;
    for (const LogLine& line : lines) {
        if (line.beginsRun)
            active.clear();
        if (!line.clue)
            continue;
        if (line.kind == LineKind::start && !active.contains(line.server))
            starts.insert(line.clue->kind);
        if (line.state.currentTerm > 0U || line.state.role > Role::follower || line.votedFor > "")
            active.insert(line.server);
        const auto own = campaigns.find(line.server);
        const auto other = givesVote(line) ? campaigns.find(*line.votedFor) : campaigns.end();
        if (givesVote(line))
            isVote[line.clue->kind] += other != campaigns.end() ? 1 : own != campaigns.end() ? -1 : 0;
        // The request may belong to an earlier campaign.
        if (const auto term = line.state.currentTerm; other != campaigns.end() && other->second && term)
            isOldTerm[line.clue->kind] += term >= other->second ? -1 : earlier.contains({other->first, *term}) ? 0 : 2;
        if (line.state.role == Role::candidate && line.state.currentTerm)
            earlier.emplace(line.server, *line.state.currentTerm);
        if (line.state.role == Role::candidate)
            campaigns[line.server] = line.state.currentTerm ? line.state.currentTerm : campaigns[line.server];
        else if (line.state.role == Role::follower && line.clue->claim == Claim::becomes)
            campaigns.erase(line.server);
    }
    for (LogLine& line : lines) {
        if (!line.clue || line.clue->isExact)
            continue;
        if (givesVote(line) && isOldTerm[line.clue->kind] > 0)
            line.state.currentTerm.reset();
        if (givesVote(line) && isVote[line.clue->kind] < 0 && !line.clue->isMapped)
            line.votedFor.reset();
        if (line.kind == LineKind::start && line.clue->isStartVague && !starts.contains(line.clue->kind)) {
            line.kind = LineKind::state;
            line.state.role.reset();
        }
    }
}

/// A line with only a term may give the term of an entry or a message, and an apparent victory may be something that
/// followers print. Such templates keep contradicting the lines that are better understood.
void dropContradictors(LogLines& lines) {
    Tally fits;
    Term highest = 0;
    bool hasCampaigned = false;
    for (const LogLine& line : lines) {
        if (line.clue && line.clue->claim == Claim::becomes)
            highest = std::max(highest, line.state.currentTerm.value_or(0));
    }
    std::map<std::string, KnownState> states;
    for (const LogLine& line : lines) {
        if (line.beginsRun)
            states.clear();
        if (!line.clue || line.clue->isMapped)
            continue;
        KnownState& state = states[line.server];
        const std::optional<Term> term = line.state.currentTerm;
        if (claims(line, Role::leader, Claim::becomes) && hasCampaigned)
            fits[line.clue->kind] += state.role.value_or(Role::follower) == Role::follower ? -1 : 2;
        hasCampaigned = hasCampaigned || claims(line, Role::candidate, Claim::becomes);
        if (line.clue->claim == Claim::none && !line.votedFor && term && highest > 0)
            fits[line.clue->kind] += term < state.currentTerm || *term / 2 > highest + kEarlyTerm ? -1 : 1;
        if (line.clue->claim == Claim::becomes || line.state.role == Role::candidate || givesVote(line)) {
            state.currentTerm = term ? term : state.currentTerm;
            if (line.state.role != Role::leader)
                state.role = line.state.role.value_or(Role::follower);
        }
    }
    for (LogLine& line : lines) {
        if (line.clue && line.clue->claim == Claim::none && fits[line.clue->kind] < 0)
            line.state.currentTerm.reset();
        if (claims(line, Role::leader, Claim::becomes) && fits[line.clue->kind] < -1)
            line.clue->claim = Claim::acts;
    }
}

/// A commitIndex begins at 0, and grows with the log. If the guessed ones of a template mostly fall, or leap further
/// than all lines could account for, they are something else, such as commands.
void dropContradictedCommits(LogLines& lines) {
    Index longestLeap = 100;
    for (const LogLine& line : lines)
        longestLeap = std::max<Index>(longestLeap, line.place.line);
    Tally fits;
    std::map<std::string, Index> stated;
    std::map<std::pair<std::string, std::uint32_t>, Index> guessed;
    bool isFromStart = false;
    for (const LogLine& line : lines) {
        if (line.beginsRun || line.kind == LineKind::start)
            guessed.clear();
        isFromStart = isFromStart || (line.state.currentTerm == 1U && line.clue && line.clue->claim == Claim::becomes);
        if (!line.clue || line.state.commitIndex.value_or(kBeforeFirst) == kBeforeFirst)
            continue;
        const Index value = *line.state.commitIndex;
        const bool isKnown = isFromStart || stated.contains(line.server);
        if ((line.clue->guessed & part::kCommitIndex) == 0) {
            stated[line.server] = value;
            continue;
        }
        const bool isFirst = !fits.contains(line.clue->kind);
        const Index before = std::exchange(guessed[{line.server, line.clue->kind}], value);
        if (isFirst && isKnown && value > stated[line.server] + longestLeap)
            fits[line.clue->kind] = -std::ssize(lines);
        else
            fits[line.clue->kind] += value < before ? -2 : value > before ? 1 : 0;
    }
    for (LogLine& line : lines) {
        if (line.clue && (line.clue->guessed & part::kCommitIndex) != 0 && fits[line.clue->kind] < 0)
            line.state.commitIndex.reset();
    }
}

/// Fills in the terms of campaigns, victories and votes from other lines, and adds the leaders that other servers have
/// heard.
class TermFinder {
public:
    explicit TermFinder(LogLines& lines) : lines_(lines) {}

    void infer() {
        for (LogLines said = std::exchange(lines_, {}); !said.empty(); said.pop_front()) {
            LogLine& line = said.front();
            if (line.clue) {
                hear(line);
                resolve(line);
            }
            // Adding or dropping later lines doesn't move this one.
            lines_.push_back(std::move(line));
            if (lines_.back().clue)
                look(lines_.back());
        }
    }

private:
    struct Server {
        /// The highest term that the server was in, and the highest that is certain.
        Term term = 0;
        Term sureTerm = 0;
        /// Its current campaign: the term, the lines that reported it, and the lines that lack the term.
        std::optional<Term> campaign;
        std::set<std::uint32_t> kinds;
        std::vector<LogLine*> termless;
        bool isCampaigning = false;
        bool leads = false;
        Term led = 0;
        /// The last term in which it followed or voted for another. A later victory is of a later term.
        Term followed = 0;
        /// The terms of all its campaigns.
        std::set<Term> campaigns;
        bool hasTermlessCampaign = false;
        /// The term of the last request for its vote, by candidate.
        std::map<std::string, Term> asked;
        /// The last term in which it was heard to lead.
        std::optional<Term> heard;
    };

    /// A line shows that a server campaigned in a term. That may be an earlier campaign, unless all of those are known,
    /// or the line is that of the victory.
    static void learn(Server& server, Term term, bool isVictory = false) {
        const bool isNew = (server.campaigns.insert(term).second && !server.hasTermlessCampaign) || isVictory;
        if (server.termless.empty() || term < server.term || (term == server.term && (term == 0 || !isNew)))
            return;
        server.campaign = server.term = term;
        for (LogLine* line : std::exchange(server.termless, {})) {
            line->state.currentTerm = term;
            line->follows |= part::kCurrentTerm;
        }
    }

    /// Handles what a line says about another server.
    void hear(const LogLine& line) {
        const Clue& clue = *line.clue;
        if (clue.other.empty() || (clue.other == line.server && !clue.doesOtherLead))
            return;
        Server& other = servers_[clue.other];
        if (!clue.doesOtherLead) {
            // "Request from S2 at term 3" can mean the term that the receiver is about to leave.
            const bool mayBeOwn =
                !clue.isOtherTermSure && !line.state.currentTerm && clue.otherTerm == servers_[line.server].term;
            if (clue.otherTerm && (!mayBeOwn || other.termless.empty()))
                learn(other, servers_[line.server].asked[clue.other] = *clue.otherTerm);
            return;
        }
        if (clue.otherTerm && !other.termless.empty())
            learn(other, *clue.otherTerm);
        // Without a term, this may be an old heartbeat, unless the server has never led.
        const std::optional<Term> term = clue.otherTerm || other.heard || other.leads ? clue.otherTerm : other.campaign;
        if (!term || std::exchange(other.heard, term) == term)
            return;
        LogLine leader{
            .place = line.place, .time = line.time, .server = clue.other, .group = line.group, .text = line.text};
        leader.state = {.role = Role::leader, .currentTerm = term};
        leader.follows = part::kRole | part::kCurrentTerm;
        leader.clue = Clue{.kind = clue.kind, .claim = Claim::heard, .isMapped = clue.isMapped};
        leader.clue->excuses.set(Excuse::sameName, clue.excuses.has(Excuse::sameName));
        lines_.push_back(std::move(leader));
    }

    /// Resolves what mappings give instead of a term.
    void resolve(LogLine& line) {
        const Term other = line.isNextTerm || line.termOf.empty() ? 0 : servers_[line.termOf].term;
        resolveTerm(line, servers_[line.server].term, other);
    }

    void look(LogLine& line) {
        Server& server = servers_[line.server];
        // A crash can lose terms that were not on disk yet.
        server.sureTerm = line.kind == LineKind::start ? 0 : server.sureTerm;
        if (line.kind == LineKind::start || claims(line, Role::follower, Claim::becomes))
            endCampaign(server);
        else if (line.state.role == Role::candidate)
            inferTermOfCampaign(line, server);
        else if (line.state.role == Role::leader)
            inferTermOfLeader(line, server);
        else if (line.state.currentTerm > server.term && !line.state.role && !givesVote(line) &&
                 !server.termless.empty() && (server.isCampaigning || server.leads))
            learnFromBareTerm(line, server);
        if (givesVote(line))
            inferTermOfVote(line, server);
        if (line.state.currentTerm > server.campaign && line.state.role != Role::candidate)
            server.campaign.reset();
        server.term = std::max(server.term, line.state.currentTerm.value_or(0));
        if (givesVote(line) || line.state.role == Role::follower ||
            (line.clue->doesOtherLead && !line.clue->other.empty() && line.clue->other != line.server))
            server.followed = server.term;
        if (!line.clue->excuses.has(Excuse::guessedTerm))
            server.sureTerm = std::max(server.sureTerm, line.state.currentTerm.value_or(0));
    }

    /// A line with a term and no role. Unless it comes at once, or has the very next term, it may have the term that
    /// deposes a leader.
    static void learnFromBareTerm(const LogLine& line, Server& server) {
        constexpr std::size_t kAtOnce = 10;
        const bool isLater = line.place.line > server.termless.back()->place.line + kAtOnce;
        if (server.leads && line.state.currentTerm > server.term + 1 && (isLater || !line.clue->other.empty())) {
            server.hasTermlessCampaign = true;
            return server.termless.clear();
        }
        for (LogLine* each : server.termless)
            each->clue->excuses.set(Excuse::guessedTerm, server.leads || each->clue->excuses.has(Excuse::guessedTerm));
        learn(server, *line.state.currentTerm);
    }

    static void endCampaign(Server& server) {
        server.hasTermlessCampaign = server.hasTermlessCampaign || !server.termless.empty();
        server.isCampaigning = server.leads = false;
        server.campaign.reset();
        server.kinds.clear();
        server.termless.clear();
    }

    /// A line without a term takes the campaign's term, or waits for one.
    static void joinCampaign(LogLine& line, Server& server) {
        if (line.clue->isExact && !server.campaign && server.term > 0)
            return;
        line.state.currentTerm = server.campaign;
        line.follows |= part::kCurrentTerm;
        if (!server.campaign)
            server.termless.push_back(&line);
    }

    void inferTermOfCampaign(LogLine& line, Server& server) {
        const std::optional<Term> term = line.state.currentTerm;
        const bool isAnnounced = line.clue->claim == Claim::becomes;
        const bool isNext = term && server.campaign && term > server.campaign;
        // Requests can leave late, when their server already leads or follows.
        const bool isLate =
            term ? server.campaigns.contains(*term) && *term <= server.term : server.leads || announces_;
        if (!isAnnounced && !isNext && !server.isCampaigning && isLate) {
            line.state.role.reset();
            return;
        }
        announces_ = announces_ || isAnnounced;
        if (!server.isCampaigning || isNext || (isAnnounced && server.kinds.contains(line.clue->kind)))
            endCampaign(server);
        server.isCampaigning = true;
        if (isAnnounced)
            server.kinds.insert(line.clue->kind);
        if (!term && !server.termless.empty())
            line.clue->claim = Claim::holds;
        if (!term)
            return joinCampaign(line, server);
        learn(server, *term);
        server.campaign = std::max(server.campaign, term);
    }

    void inferTermOfLeader(LogLine& line, Server& server) {
        const bool isAnnounced = line.clue->claim == Claim::becomes;
        if (line.state.currentTerm) {
            if (!server.termless.empty() && (isAnnounced || server.leads || server.isCampaigning))
                learn(server, *line.state.currentTerm, server.leads && areNear(*server.termless.back(), line));
        } else if (isAnnounced && !server.leads && server.term > 0 && !server.campaign &&
                   (server.isCampaigning ? server.termless.empty() : !announces_ && server.term > server.followed)) {
            line.state.currentTerm = server.term;
            line.follows |= part::kCurrentTerm;
            line.clue->excuses.set(Excuse::guessedTerm, !line.clue->isExact);
        } else if (isAnnounced && !server.leads && server.termless.empty() && !server.campaigns.empty() &&
                   *server.campaigns.rbegin() >=
                       std::max({server.term, server.followed + 1, server.campaign.value_or(0) + 1})) {
            // Only its voters have shown its last campaign.
            line.state.currentTerm = *server.campaigns.rbegin();
            line.follows |= part::kCurrentTerm;
            line.clue->excuses.set(Excuse::guessedTerm);
        } else if (isAnnounced && server.leads && server.led < server.term && !line.clue->isMapped) {
            // The server still leads in a higher term, or repeats itself.
            line.state.currentTerm = server.term;
            line.follows |= part::kCurrentTerm;
            line.clue->claim = Claim::holds;
        } else if (server.isCampaigning ||
                   (!server.leads && (isAnnounced || (server.campaigns.empty() && !server.hasTermlessCampaign)))) {
            joinCampaign(line, server);
        } else {
            line.state.role.reset();
            return;
        }
        if (isAnnounced || line.state.currentTerm == server.campaign) {
            server.leads = true;
            server.led = line.state.currentTerm.value_or(~Term{0});
            server.isCampaigning = false;
        }
    }

    /// A voter adopts the term of the request.
    void inferTermOfVote(LogLine& line, Server& voter) {
        Server& candidate = servers_[*line.votedFor];
        const auto request = voter.asked.extract(*line.votedFor);
        if (request && request.mapped() >= std::max(voter.term, line.state.currentTerm.value_or(0))) {
            line.state.currentTerm = request.mapped();
        } else if (!line.state.currentTerm) {
            // A request can be long delayed.
            const auto first = candidate.campaigns.lower_bound(voter.sureTerm);
            if (first != candidate.campaigns.end() && *candidate.campaigns.rbegin() >= voter.term &&
                candidate.termless.empty())
                line.state.currentTerm = *candidate.campaigns.rbegin();
            else if (!candidate.termless.empty())
                candidate.termless.push_back(&line);
            line.follows |= part::kCurrentTerm;
            line.clue->excuses.set(Excuse::guessedTerm, !line.state.currentTerm || *first != *line.state.currentTerm ||
                                                            candidate.hasTermlessCampaign);
        } else {
            // This may be the term that the voter is about to leave.
            line.clue->excuses.set(Excuse::guessedTerm, !line.clue->isMapped &&
                                                            candidate.campaign > line.state.currentTerm &&
                                                            *line.state.currentTerm <= voter.term);
            learn(candidate, *line.state.currentTerm);
        }
    }

    LogLines& lines_;
    std::map<std::string, Server> servers_;
    /// Campaigns begin with a line of their own.
    bool announces_ = false;
};

} // namespace

void inferFromClues(LogBook& book) {
    // Lines are corrected by how all lines of their template behave: "becomes candidate in term 3" can mean term 4.
    findPreVotes(book.lines);
    raiseCampaigns(book.lines);
    dropMisreadings(book.lines);
    dropContradictors(book.lines);
    dropContradictedCommits(book.lines);
    for (RunOfText& run : splitIntoRuns(std::exchange(book.lines, {}), book)) {
        TermFinder(run.lines).infer();
        excuseConflicts(run);
        for (bool isFirst = true; !run.lines.empty(); run.lines.pop_front()) {
            run.lines.front().beginsRun = std::exchange(isFirst, false);
            book.lines.push_back(std::move(run.lines.front()));
        }
    }
}

} // namespace raft
