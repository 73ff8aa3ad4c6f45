// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Announcing.h"

#include "raftcore/values/Letters.h"
#include "raftcore/values/Typesetting.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

// A caption stays in its author's language, whatever language the program uses, so all languages are tried.

namespace scene {

namespace {

/// Phrases, in lower case, that announce events with this mark.
struct Announcement {
    std::uint16_t mark;
    std::vector<std::string_view> words;
};

const std::array<Announcement, 6> kAnnouncements{{
    {raft::mark::kStop, {"crashes",   "stops",  "fails",  "dies",      "goes down", "is stopped",    "pauses",
                         "is paused", "stürzt", "stoppt", "fällt aus", "hält an",   "wird gestoppt", "wird angehalten",
                         "pausiert",  "崩溃",   "停止",   "故障",      "宕机",      "暂停"}},
    {raft::mark::kStart,
     {"returns", "restarts", "comes back", "starts again", "is restarted", "resumes", "kehrt zurück", "kommt zurück",
      "kommt wieder", "startet", "wird gestartet", "läuft weiter", "重启", "回来", "恢复运行"}},
    {raft::mark::kCut,
     {"splits", "is split", "is cut", "is cut off", "are cut off", "breaks", "teilt sich", "zerfällt", "wird geteilt",
      "wird abgetrennt", "werden abgetrennt", "wird getrennt", "reißt", "分裂", "切断", "隔离"}},
    {raft::mark::kHeal, {"heals", "is healed", "is mended", "is whole again", "heilt", "wird geheilt", "修复"}},
    {raft::mark::kLeader,
     {"wins", "is elected", "takes over", "becomes leader", "becomes the leader", "gewinnt", "wird gewählt",
      "übernimmt", "wird leader", "wird zum leader", "获胜", "赢得", "当选", "接任", "成为领导者"}},
    {raft::mark::kStepDown, {"steps down", "tritt zurück", "退位"}},
}};

/// Counts every byte of a non-ASCII character as a letter.
bool isLetter(char c) { return raft::isAsciiLetter(c) || raft::isDigit(c) || raft::isBeyondAscii(c); }

/// Whether `text` contains `words`, and not just as parts of longer words. Chinese words have no ends to look for, and
/// no tenses: one that follows "已" (already) has happened.
bool hasWords(std::string_view text, std::string_view words) {
    for (std::size_t at = text.find(words); at != std::string_view::npos; at = text.find(words, at + 1)) {
        const std::size_t end = at + words.size();
        const std::string_view before = text.substr(0, at);
        const bool begins = at == 0 || !isLetter(text[at - 1]) || raft::endsWide(before);
        const bool ends = end == text.size() || !isLetter(text[end]) || raft::beginsWide(text.substr(end));
        if (raft::hasWide(words) ? !before.ends_with("已") && !before.ends_with("已经") : begins && ends)
            return true;
    }
    return false;
}

} // namespace

bool announces(std::string_view caption, const raft::EventRecord& record, const raft::Cluster& cluster) {
    const std::string lower = raft::lowerCase(std::string(caption));
    const bool isAnnounced =
        std::any_of(kAnnouncements.begin(), kAnnouncements.end(), [&](const Announcement& announcement) {
            return (record.marks & announcement.mark) != 0 &&
                   std::any_of(announcement.words.begin(), announcement.words.end(),
                               [&lower](std::string_view words) { return hasWords(lower, words); });
        });
    if (!isAnnounced || record.server == 0 || hasWords(caption, cluster.nameOf(record.server)))
        return isAnnounced;
    return std::none_of(cluster.hosts().begin(), cluster.hosts().end(),
                        [&](const raft::Host& each) { return hasWords(caption, cluster.nameOf(each.id())); });
}

} // namespace scene
