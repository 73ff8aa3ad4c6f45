// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/frame/StoryLine.h"
#include "widgets/scene/picture/Words.h"

#include <optional>
#include <string>

/// Puts a moment of a run into words: its caption, the last event and the rule behind it.
namespace scene {

/// The texts under the stage, in the user's language; each can be empty.
struct Narration {
    std::string caption;
    /// What just happened and why; `brief` says the same in a few words, where `sentence` does not fit.
    std::string sentence;
    std::string brief;
    /// The rule that was followed: "Committing · §5.4".
    std::string rule;
    /// The program's answer to what the user did last.
    std::string news;
    /// The rule itself.
    std::optional<raft::Rule> followed{};
    /// How many events lead up to just after the one that is told; 0 if none is.
    raft::EventIndex events = 0;
    /// True if the sentence is a step of the story, which is worth smaller letters.
    bool isStory = false;
    /// The story's first sentence, for where there are two lines. Below it stands the rest of the story's step, or else
    /// the sentence of the event.
    std::string headline{};
    std::string reason{};

    friend bool operator==(const Narration&, const Narration&) = default;
};

/// Events that end a caption whose author gave no condition.
inline constexpr std::uint16_t kCaptionEnds = raft::mark::kLeader | raft::mark::kStepDown | raft::mark::kStop |
                                              raft::mark::kStart | raft::mark::kCut | raft::mark::kHeal;

/// Finds the bookmark whose caption is shown: the last one reached on the present branch. Its caption ends when the
/// author's condition holds. Without a condition, it ends when the leader changes, a server stops or starts, or links
/// are cut or healed, unless the caption announces just that.
class Captions {
public:
    /// The bookmark whose caption is true at the present moment; null if there is none.
    const raft::Bookmark* shown(const raft::Timeline& timeline);
    /// Clears the cache; call it when bookmarks change.
    void clear() { known_ = {}; }

private:
    void searchEnd(const raft::Timeline& timeline, const raft::Bookmark& bookmark);

    /// The last bookmark asked for, how far the run was searched for the end of its caption, and the end if found.
    struct Known {
        raft::BranchVersion version{};
        raft::EventIndex from = 0;
        raft::EventIndex searched = 0;
        std::optional<raft::EventIndex> end{};
    };
    Known known_;
};

/// Narrates the last of the first `events` events of a branch, and the rule behind it; leaves the caption empty. The
/// branch and the events must exist.
Narration narrationOf(const raft::Timeline& timeline, raft::BranchId branch, raft::EventIndex events, EventBook& book,
                      const Words& words);
/// The same for a line of the story. Its rule is that of the event at which its step happened.
Narration narrationOf(const raft::Timeline& timeline, raft::BranchId branch, const StoryLine::Line& line,
                      EventBook& book, const Words& words);

/// What stands in place of a narration while a lesson asks what happens next.
Narration narrationOfQuestion(const Words& words);

} // namespace scene
