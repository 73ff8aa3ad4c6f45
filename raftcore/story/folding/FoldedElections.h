// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/story/folding/Folding.h"
#include "raftcore/story/folding/StepRuns.h"

// The passes that fold the steps of elections.

namespace raft::story {

inline constexpr const char* kAsksAgain = QT_TRANSLATE_NOOP("text", "%1 tries again, in term %2.");
inline constexpr const char* kFailsAgain = QT_TRANSLATE_NOOP("text", "Its next attempt fails too.");
inline constexpr const char* kTermIsUseless =
    QT_TRANSLATE_NOOP("text", "The high term of %1 spreads, but earns no vote.");
inline constexpr const char* kWasRefused =
    QT_TRANSLATE_NOOP("text", "Before that, %1 has lost term %3, because it lacks %2.");
inline constexpr const char* kOnlyNoLongerHears = QT_TRANSLATE_NOOP("text", "%1 no longer hears its leader.");

/// True if a story has few elections, and nothing else happens.
bool isAboutElections(const Steps& steps);
/// People expect a server to win whose term has run ahead of the others.
void tellUselessTerms(Steps& steps);
/// The later attempts of a refused candidate get no steps, but they explain the term of the winner.
void tellRepeatedRefusals(Steps& steps);
/// Whether these steps end with a split vote, or with the next candidacies that nobody has had a hand in.
bool endsWithSplitVote(StepRun steps);
/// Leaves out the attempts that led to a leader. Those stay that somebody has caused, or that fail because of a log.
Steps withoutAttempts(const Steps& steps);
/// Before several actions, the first election only sets the scene, even if later ones are the subject.
void dropFirstCandidacy(Steps& steps, const IsPinned& isPinned);
/// "Cannot win" holds only until the next action. If the candidate wins that very term, it has just asked for votes.
void takeBackFalseDefeats(Steps& steps);
/// A leader that is back before any timeout is still too late if one comes before its next heartbeat. So is a
/// healing.
void takeBackFalseRescues(Steps& steps);
/// A cut-off follower could begin an election. That goes unsaid if a crash comes first.
void leaveOutOvertakenElections(Steps& steps);
/// The story says after each action who cannot win. Once is enough, until the server has been in a won election.
Steps withoutRepeatedFailures(const Steps& steps, const IsPinned& isPinned);
/// A server that was refused before need not be refused again for a term that already has its winner.
Steps withoutLateRefusals(const Steps& steps, const IsPinned& isPinned);
/// Two candidates of one term that lack the same commands need only the picture of the first refusal.
Steps withRefusalsAsOne(const Steps& steps, const Cluster& names, const IsPinned& isPinned);
/// The chosen server can win before the old leader hears of its term. A picture with two crowns would look like a
/// fault, so the victory is told when the old leader has stepped down.
void joinLateEndsOfHandovers(Steps& steps, const IsPinned& isPinned);
/// "S1 and S2 ask for votes, but none of them can win."
Steps withFailuresAsOne(const Steps& steps, const Cluster& names);
/// An election takes in the old leader's giving way, and the timeout by hand that began it.
Steps withWholeElections(const Steps& steps, const Steps& unfolded, bool isSubject);
/// Where leaders keep deposing each other while nobody acts, the first two are told, and the others in one step.
Steps withLaterLeadersAsOne(const Steps& steps);
/// Elections without a winner explain why a term is skipped. They come before the victory, unless they are told.
void placeFailedElections(Text& victory, bool areTold);
/// A leader that is elected again has made its entries itself, so they do not come from a "new leader".
void dropOwnInheritance(Steps& steps);
/// How a leader hears of its successor is explained once. Later ones get fewer words, and give way to other steps.
void shortenRepeatedStepDowns(Steps& steps);

} // namespace raft::story
