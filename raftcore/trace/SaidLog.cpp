// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/trace/SaidLog.h"

// No operation here is linear in the length of a stretch, except listing its entries one by one.

namespace raft {

bool areDifferentEntries(const Entry& one, const Entry& other) {
    const auto hasContent = [](const Entry& entry) {
        return entry.configuration() || (entry.command() && entry.command()->isNamed());
    };
    return one.term != 0 && other.term != 0 &&
           (one.term != other.term || (hasContent(one) && hasContent(other) && one.content != other.content));
}

std::vector<SaidLog::Stretch>::const_iterator SaidLog::stretchAt(Index index) const {
    return std::lower_bound(stretches_.begin(), stretches_.end(), index,
                            [](const Stretch& each, Index wanted) { return each.last < wanted; });
}

const Entry& SaidLog::at(Index index) const {
    static const Entry kUnknown;
    return index == 0 || index > size() ? kUnknown : stretchAt(index)->entry;
}

Index SaidLog::firstKnown() const {
    const Index first = firstWhere(*this, 1, [](const Entry& entry, const Entry&) { return entry.term != 0; });
    return first == 0 ? size() : first;
}

LogEnding SaidLog::endingAfter(Index before) const {
    LogEnding ending{before, {}};
    for (auto each = stretchAt(before + 1); each != stretches_.end(); ++each)
        ending.entries.resize(static_cast<std::size_t>(each->last - before), each->entry);
    return ending;
}

void SaidLog::extend(const Entry& entry, Index last) {
    if (last <= size())
        return;
    if (!stretches_.empty() && stretches_.back().entry == entry)
        stretches_.back().last = last;
    else
        stretches_.push_back({last, entry});
}

void SaidLog::extend(const SaidLog& other, Index last) {
    for (auto each = other.stretchAt(size() + 1); each != other.stretches_.end() && size() < last; ++each)
        extend(each->entry, std::min(each->last, last));
}

void SaidLog::resize(Index last) {
    if (last >= size())
        return extend(Entry(), last);
    stretches_.erase(last == 0 ? stretches_.begin() : stretchAt(last) + 1, stretches_.end());
    if (last != 0)
        stretches_.back().last = last;
}

SaidLog::Change SaidLog::follow(const LogEnding& ending, bool isAlone) {
    // The maximum length of a log, so that sums of indexes cannot overflow.
    constexpr Index kLongest = Index{1} << 62;
    const Index before = std::min(ending.prevLogIndex, kLongest);
    Index index = before;
    const Index last = index + ending.entries.size();
    Index lost = last < size() ? last + 1 : 0;
    if (isAlone && !ending.entries.empty() && !leadsTo(index + 1, ending.entries.front().term))
        stretches_.clear();
    auto next = ending.entries.begin();
    for (; next != ending.entries.end() && index < size() && at(index + 1) == *next; ++next)
        ++index;
    const Index kept = std::min(index, size());
    for (Index each = std::min(last, size()); each > index; --each) {
        if (areDifferentEntries(at(each), ending.entries[static_cast<std::size_t>(each - before - 1)]))
            lost = each;
    }
    resize(index);
    for (; next != ending.entries.end(); ++next)
        extend(*next, ++index);
    return {kept, lost};
}

} // namespace raft
