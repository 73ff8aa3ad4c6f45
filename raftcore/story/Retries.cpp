// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Retries.h"

#include "raftcore/story/LogValues.h"

namespace raft::story {

/// How many requests or entries back a first try is looked for.
static constexpr std::size_t kFarthestTry = 8;
static constexpr const char* kRetryRunsTwice = QT_TRANSLATE_NOOP("text", "So the command is executed twice.");

bool isRetry(const Cluster& cluster, const Command& command) {
    const auto& requests = cluster.requests();
    if (!cluster.clients().empty() || command.session != 0)
        return false;
    for (std::size_t back = 1; back <= std::min(requests.size(), kFarthestTry); ++back) {
        const Request& each = requests[requests.size() - back];
        const bool isUnanswered = each.status == RequestStatus::unknown ||
                                  (each.status == RequestStatus::waiting && each.server != cluster.leader());
        if (isUnanswered && each.command->text() == command.text())
            return true;
    }
    return false;
}

/// Follows the writes whose last try has failed. One step can tell both a commit and a loss, so the log decides.
static void noteTries(const StoryStep& step, const Log& committed, std::set<std::string>& failed) {
    const bool tellsTrouble =
        step.kind == StoryKind::stuck || step.kind == StoryKind::lost || says(step.text, kHasNoAnswer);
    const auto succeeds = [&committed](const IndexedEntry& each) {
        return each.index > 0 &&
               (each.index <= committed.baseIndex() || holdsEntry(committed, each.index, each.entry.term));
    };
    for (const IndexedEntry& each : step.commands) {
        const Command* command = each.entry.command();
        if (command && command->kind != CommandKind::get && (each.index == 0 || tellsTrouble))
            failed.insert(command->text());
    }
    for (const IndexedEntry& each : step.commands) {
        if (each.entry.command() && succeeds(each))
            failed.erase(each.entry.command()->text());
    }
}

std::set<EventIndex> retriesIn(const std::vector<StoryStep>& steps, const Cluster& end) {
    std::set<std::string> failed;
    std::set<EventIndex> retries;
    if (!end.clients().empty())
        return retries;
    for (const StoryStep& step : steps) {
        if (step.text.source == kSent && failed.contains(step.commands.front().entry.command()->text()))
            retries.insert(step.event);
        noteTries(step, end.committed(), failed);
    }
    return retries;
}

void nameRetries(std::vector<StoryStep>& steps, const Log& committed) {
    std::set<std::string> failed;
    std::optional<Index> replaced;
    for (StoryStep& step : steps) {
        // The deletion of a first try would seem to be the loss of its write.
        if (step.kind == StoryKind::caughtUp && replaced &&
            std::ranges::contains(step.commands, *replaced, &IndexedEntry::index)) {
            addSentences(step.text, QT_TRANSLATE_NOOP("text", "The retry stays committed."));
            replaced.reset();
        }
        if (says(step.text, kRetryReplaces))
            replaced = step.commands.back().index;
        const bool isSent = step.text.source == kSent || step.text.source == kOneCommitted;
        // These say so in their own words.
        const bool isTold = says(step.text, kIsRetry) || says(step.text, kAppendsDuplicate);
        // A step can also commit older commands.
        const auto isRetried = [&](const IndexedEntry& each) {
            return failed.contains(each.entry.command()->text()) && step.text.arguments[1] == commandNames({each});
        };
        if (isSent && !isTold && std::ranges::any_of(step.commands, isRetried))
            step.text.source = step.text.source == kSent ? kRetried : kRetryCommitted;
        noteTries(step, committed, failed);
    }
}

Text arrivalOfRetry(const Telling& telling) {
    Text text(kIsRetry);
    addSentences(text, {QT_TRANSLATE_NOOP("text", "Without a client session, %1 treats it as a new command."),
                        {telling.name()}});
    return text;
}

Text commitOfRetry(const Log& committed, const IndexedEntry& retry, Index first, bool isWithFirst) {
    const Command& command = *retry.entry.command();
    Text text(isWithFirst ? QT_TRANSLATE_NOOP("text", "Both tries are committed.")
                          : QT_TRANSLATE_NOOP("text", "The retry is committed, too."));
    if (command.kind != CommandKind::compareAndSet) {
        addSentences(text, kRetryRunsTwice);
        return text;
    }
    const std::optional<Store> before = storeAfter(committed, retry.index - 1);
    const std::string* value = before ? before->find(command.key) : nullptr;
    if (!value || *value != command.value || isFailedSwap(committed, first) || !isFailedSwap(committed, retry.index))
        return {};
    addSentences(text, {QT_TRANSLATE_NOOP("text", "The first try has set %1 to %2, so the retry fails."),
                        {shortened(printable(command.key), 24), valueName(command.value)}});
    addSentences(text, kRetryMisleads);
    return text;
}

bool tellsOutcomeOfRetry(const Text& text) { return says(text, kRetryRunsTwice) || says(text, kRetryMisleads); }

std::vector<IndexedEntry> earlierTriesOf(const std::vector<IndexedEntry>& commands, const Log& log) {
    std::vector<IndexedEntry> tries;
    const Index first = commands.empty() ? 0 : std::min(commands.front().index, log.lastIndex() + 1);
    for (Index back = 1; back <= kFarthestTry && back < first && log.has(first - back); ++back) {
        const Entry& entry = log.at(first - back);
        const auto isSame = [&entry](const IndexedEntry& each) {
            return each.entry.command()->text() == entry.command()->text();
        };
        if (entry.command() && entry.command()->isNamed() && std::ranges::any_of(commands, isSame))
            tries.push_back({first - back, entry});
    }
    return tries;
}

} // namespace raft::story
