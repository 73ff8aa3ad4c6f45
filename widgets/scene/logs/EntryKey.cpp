// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/EntryKey.h"

#include "widgets/scene/logs/EntryCell.h"

#include <algorithm>

namespace scene {

namespace {

struct EntryKeyItem {
    std::string name;
    std::optional<EntryFact> sample{};
    bool isSnapshot = false;
};

/// A key has one sample for entries that are known to be committed, whether they are applied or not.
bool hasEntryLike(const EntryFact& sample, const StageFacts& facts) {
    const auto isSo = [&sample](const EntryFact& each) {
        return (each.state == EntryState::applied ? EntryState::known : each.state) == sample.state;
    };
    return std::ranges::any_of(facts.servers,
                               [&](const ServerFact& each) { return std::ranges::any_of(each.tail, isSo); });
}

/// The term of the first entry that is to be seen, which gives the samples their colour.
std::optional<raft::Term> firstShownTerm(const ShownLogs& logs) {
    // The longest log can be all snapshot.
    const raft::Log* log = &logs.longest();
    for (const raft::ServerState* server : logs.servers)
        log = log->has(log->lastIndex()) ? log : &server->persistent.log;
    return log->has(log->lastIndex()) ? std::optional(log->termAt(log->baseIndex() + 1)) : std::nullopt;
}

/// The most needed first: the looks that the logs have, and then the others.
std::vector<EntryKeyItem> entryKeyItems(raft::Term term, const StageFacts& facts, const ShownLogs& logs,
                                        const Words& words) {
    std::vector<EntryKeyItem> items;
    items.reserve(kEntryKey.size());
    for (const auto& [state, name] : kEntryKey)
        items.push_back({words.say(name), EntryFact{1, term, state}});
    std::ranges::stable_partition(items,
                                  [&facts](const EntryKeyItem& each) { return hasEntryLike(*each.sample, facts); });
    for (const auto& [sign, name] : signsIn(facts))
        items.insert(items.begin(), {words.say(name), EntryFact{.sign = sign}});
    // A narrow snapshot has no room for its name, and looks much like an entry.
    if (std::ranges::any_of(facts.servers, [](const ServerFact& each) { return each.snapshotIndex > 0; }))
        items.insert(items.begin(),
                     {words.say(QT_TRANSLATE_NOOP("text", "snapshot")), EntryFact{1, term, EntryState::applied}, true});
    const auto hasChange = [](const raft::ServerState* each) {
        return each->persistent.log.has(each->configurationIndex);
    };
    if (std::ranges::any_of(logs.servers, hasChange))
        items.push_back(
            {words.say(QT_TRANSLATE_NOOP("text", "change of members")), EntryFact{1, term, EntryState::known, true}});
    return items;
}

} // namespace

std::vector<std::pair<EntrySign, const char*>> signsIn(const StageFacts& facts) {
    std::vector<std::pair<EntrySign, const char*>> signs{{EntrySign::unwritten, kNotOnDisk},
                                                         {EntrySign::failedSwap, kSwapFailed}};
    std::erase_if(signs, [&facts](const auto& sign) {
        return std::ranges::none_of(facts.servers, [&sign](const ServerFact& each) {
            return std::ranges::contains(each.tail, sign.first, &EntryFact::sign);
        });
    });
    return signs;
}

void drawKeySample(Sketch& sketch, Point center, double size, const EntryFact& sample) {
    if (sample.sign == EntrySign::none)
        drawEntry(sketch, around(center, 0.9 * size, size), sample, {}, {});
    else
        drawEntrySign(sketch, center, 0.52 * size, sample.sign);
}

void drawEntryKey(Sketch& sketch, const Rect& line, const StageFacts& facts, const ShownLogs& logs, bool hasTerms,
                  Font font, const Words& words) {
    const std::optional<raft::Term> term = firstShownTerm(logs);
    if (!term)
        return;
    std::vector<EntryKeyItem> items = entryKeyItems(*term, facts, logs, words);
    if (hasTerms)
        items.push_back({words.say(kEntryFields)});
    const auto indentOf = [&font](const EntryKeyItem& item) { return item.sample ? 1.25 * font.size : 0; };
    const auto widthOf = [&](const EntryKeyItem& item) {
        return indentOf(item) + sketch.measure().width(item.name, font) + font.size / 2;
    };
    Point at{line.right(), line.center().y};
    std::size_t count = 0;
    while (count < items.size() && at.x - widthOf(items[count]) >= line.x)
        at.x -= widthOf(items[count++]);
    // A part of the key need not explain a look that no entry has.
    const auto isSpare = [&facts](const EntryKeyItem& each) {
        return each.sample && each.sample->sign == EntrySign::none && !each.isSnapshot &&
               !each.sample->isConfiguration && !hasEntryLike(*each.sample, facts);
    };
    const bool lacksLook = std::any_of(items.begin() + static_cast<std::ptrdiff_t>(count), items.end(), isSpare);
    while (lacksLook && count > 0 && isSpare(items[count - 1]))
        at.x += widthOf(items[--count]);
    items.resize(count);
    std::ranges::stable_sort(items, {}, [](const EntryKeyItem& each) {
        return each.sample.transform([](const EntryFact& fact) { return fact.state; });
    });
    sketch.show({});
    for (const EntryKeyItem& item : items) {
        if (item.isSnapshot)
            drawSnapshot(sketch, around(at + Point{font.size / 2, 0}, font.size, font.size), *item.sample, {}, words);
        else if (item.sample)
            drawKeySample(sketch, at + Point{font.size / 2, 0}, font.size, *item.sample);
        sketch.centeredText(at + Point{indentOf(item), 0}, item.name, font, sketch.theme().soft, Anchor::left);
        at.x += widthOf(item);
    }
}

} // namespace scene
