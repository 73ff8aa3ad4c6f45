// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/story/StoryStep.h"

// What a folded step says, and fewer words for it where time or room is short.

namespace raft {

/// Whether a candidate gets no vote because its log lacks commands.
bool isRefusedForItsLog(const StoryStep& step);
/// Whether a sentence says that entries from a new leader keep their old term.
bool tellsInheritance(const Text& aside);
/// Whether a read ends in this step, with a value or with a refusal.
bool tellsAnswerToRead(const StoryStep& step);
/// Whether a sentence names a winner and its voters.
bool isVictory(const Text& text);

/// Whether this step of a story is about a candidate without a majority, whose term later makes a leader step down.
bool unseatsLeader(const std::vector<StoryStep>& story, const StoryStep& step);

/// Whether this step is about such a candidate, in a story that is about something else: a guarantee is broken later,
/// or the others go on writing and never meet its term.
bool isSideCandidacy(const std::vector<StoryStep>& story, const StoryStep& step);

/// Whether the later pictures look the same without this step, so that a video can pass over it.
bool leavesNoTrace(const StoryStep& step);

/// How long a video keeps a step for which even the fewest words are too many.
enum class Keeping : std::uint8_t {
    briefly, ///< it is only the way to an outcome
    usually,
    longest, ///< the author has done it, or the video ends with it
};
Keeping keepingOf(const StoryStep& step);

Text firstSentenceOf(Text text);
/// A step's text without the asides that the picture shows anyway.
Text briefTextOf(const StoryStep& step);

/// The step in the words of a video. That tells a timeout at its own moment, and has two sentences for a command and
/// its commit.
StoryStep forVideo(StoryStep step);

/// Whether the first sentence of a folded step says that commands are sent and committed.
bool tellsSendingAndCommit(const StoryStep& step);
/// That a client sends a step's commands, or an operator asks for its change, if that is before its moment. Empty for
/// other steps.
Text sendingOf(const StoryStep& step);
/// Who makes a commit possible, if none of them could be spared. Empty for other steps.
Text majorityOf(const StoryStep& step, const Cluster& then);
/// The first sentence of a step that begins with a leader's stepping down, and goes on. Empty for other steps.
Text stepDownOf(const StoryStep& step);
/// The fewest words for a step that changes the picture for good, such as an action, a commit or a new leader. Empty
/// for other steps.
Text shortestTextOf(const StoryStep& step);
/// Whether the fewest words leave out a sentence that few runs have. A run is likely to be made for that.
bool losesRareAside(const StoryStep& step);
/// The fewest words for a candidate without a majority.
Text shortFailureOf(const StoryStep& step);
/// Adds to such words that an action costs the majority or brings it back, or that an old leader still acts. They stand
/// at the step's own moment, which is `after`.
Text withShortestReason(Text text, const StoryStep& step, const Cluster& before, const Cluster& after);
/// Such words as they stand in a video that is short of time. Each word saved leaves time to show messages.
Text tersely(Text text, const StoryStep& step);
/// What is said of a step that has no picture of its own, and begins the text of `next`. If further steps come
/// between, what it says about the cluster may no longer hold.
Text mentionOf(const StoryStep& step, const StoryStep& next, bool isAlone);
/// The same for a leader's stepping down, beside a picture in which it has won again.
Text pastStepDownOf(const StoryStep& step);
/// A step's text as it has to be if it does not come first.
Text afterOtherSentences(Text text);

} // namespace raft
