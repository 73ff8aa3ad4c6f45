// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/Limits.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <optional>

// The names of the limits, and lists of them.

namespace raft::explore {

namespace {

constexpr std::array<AllowanceText, kAllowances> kAllowanceTexts{{
    {"elections", QT_TRANSLATE_NOOP("text", "Elections"), QT_TRANSLATE_NOOP("text", "1 election"),
     QT_TRANSLATE_NOOP("text", "elections")},
    {"crashes", QT_TRANSLATE_NOOP("text", "Crashes"), QT_TRANSLATE_NOOP("text", "1 crash"),
     QT_TRANSLATE_NOOP("text", "crashes")},
    {"losses", QT_TRANSLATE_NOOP("text", "Lost or late messages"), QT_TRANSLATE_NOOP("text", "1 lost message"),
     QT_TRANSLATE_NOOP("text", "lost messages")},
    {"duplicates", QT_TRANSLATE_NOOP("text", "Duplicated messages"), QT_TRANSLATE_NOOP("text", "1 duplicated message"),
     QT_TRANSLATE_NOOP("text", "duplicated messages")},
    {"partitions", QT_TRANSLATE_NOOP("text", "Partitions"), QT_TRANSLATE_NOOP("text", "1 network partition"),
     QT_TRANSLATE_NOOP("text", "network partitions")},
    {"commands", QT_TRANSLATE_NOOP("text", "Commands"), QT_TRANSLATE_NOOP("text", "1 new command"),
     QT_TRANSLATE_NOOP("text", "new commands")},
    {"heartbeats", QT_TRANSLATE_NOOP("text", "Heartbeats"), QT_TRANSLATE_NOOP("text", "1 heartbeat timeout"),
     QT_TRANSLATE_NOOP("text", "heartbeat timeouts")},
    {"reads", QT_TRANSLATE_NOOP("text", "Reads"), QT_TRANSLATE_NOOP("text", "1 client read"),
     QT_TRANSLATE_NOOP("text", "client reads")},
    {"changes", QT_TRANSLATE_NOOP("text", "Membership changes"), QT_TRANSLATE_NOOP("text", "1 membership change"),
     QT_TRANSLATE_NOOP("text", "membership changes")},
    {"snapshots", QT_TRANSLATE_NOOP("text", "Snapshots"), QT_TRANSLATE_NOOP("text", "1 new snapshot"),
     QT_TRANSLATE_NOOP("text", "new snapshots")},
    {"transfers", QT_TRANSLATE_NOOP("text", "Leadership transfers"), QT_TRANSLATE_NOOP("text", "1 leadership transfer"),
     QT_TRANSLATE_NOOP("text", "leadership transfers")},
    {"silences", QT_TRANSLATE_NOOP("text", "Silences"), QT_TRANSLATE_NOOP("text", "1 silence"),
     QT_TRANSLATE_NOOP("text", "silences")},
}};

constexpr const char* kRepairsName = "repairs";

/// The part of a list as it is meant: in lower case, and without spaces.
std::string plainPart(std::string_view part) {
    std::string plain;
    for (const char letter : part) {
        if (letter != ' ' && letter != '\t')
            plain += letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
    }
    return plain;
}

std::optional<std::uint8_t> limitNamed(const std::string& text) {
    if (text == "any")
        return kAny;
    return text.size() <= 2 ? numberIn<std::uint8_t>(text) : std::nullopt;
}

Expected<void> allowPart(Limits& limits, const std::string& part) {
    const std::size_t equals = part.find('=');
    const std::string name = part.substr(0, equals);
    const auto known = std::find_if(kAllowanceTexts.begin(), kAllowanceTexts.end(),
                                    [&name](const AllowanceText& each) { return name == each.name; });
    if (known == kAllowanceTexts.end() && name != kRepairsName) {
        std::string names;
        for (const AllowanceText& each : kAllowanceTexts)
            names += std::string(each.name) + ", ";
        return failure({}, {QT_TRANSLATE_NOOP("text", "there is no limit “%1”"), {shortened(printable(name), 40)}},
                       {QT_TRANSLATE_NOOP("text", "allowed: %1"), {names + kRepairsName}});
    }
    const auto limit = limitNamed(equals == std::string::npos ? "" : part.substr(equals + 1));
    if (!limit) {
        return failure(name, {QT_TRANSLATE_NOOP("text", "“%1” is not a limit"), {shortened(printable(part), 40)}},
                       {QT_TRANSLATE_NOOP("text", "allowed: %1=0 to %1=%2, or %1=any"), {name, number(kHighestLimit)}});
    }
    if (known == kAllowanceTexts.end())
        limits.repairs = *limit != 0;
    else
        limits.most[static_cast<std::size_t>(known - kAllowanceTexts.begin())] = *limit;
    return {};
}

} // namespace

const AllowanceText& textOf(Allowance allowance) { return kAllowanceTexts[static_cast<std::size_t>(allowance)]; }

void Limits::raise(Allowance allowance, std::uint64_t count) {
    (*this)[allowance] =
        std::max((*this)[allowance], static_cast<std::uint8_t>(std::min<std::uint64_t>(count, kHighestLimit)));
}

Expected<Limits> withAllowed(Limits limits, std::string_view list) {
    while (!list.empty()) {
        const std::size_t end = std::min(list.find_first_of(",;"), list.size());
        const std::string part = plainPart(list.substr(0, end));
        list.remove_prefix(std::min(end + 1, list.size()));
        if (part.empty())
            continue;
        if (auto allowed = allowPart(limits, part); !allowed)
            return std::unexpected(allowed.error());
    }
    return limits;
}

std::string listOfLimits(const Limits& limits, const Limits& usual) {
    std::vector<std::string> parts;
    for (std::size_t i = 0; i < kAllowances; ++i) {
        if (limits.most[i] != 0 || usual.most[i] != 0)
            parts.push_back(kAllowanceTexts[i].name +
                            ("=" + (limits.most[i] == kAny ? "any" : number(limits.most[i]))));
    }
    if (!limits.repairs)
        parts.push_back(std::string(kRepairsName) + "=0");
    return listOf(parts, ",");
}

std::string wordsOf(const Limits& limits) {
    std::vector<std::string> parts;
    for (std::size_t i = 0; i < kAllowances; ++i) {
        const std::uint8_t most = limits.most[i];
        if (i > 0 && most == Limits().most[i])
            continue;
        const std::string count = most == kAny ? asWords(QT_TRANSLATE_NOOP("text", "any number of")) : number(most);
        parts.push_back(most == 1 ? asWords(kAllowanceTexts[i].one) : count + " " + asWords(kAllowanceTexts[i].many));
    }
    std::string last = std::move(parts.back());
    parts.pop_back();
    const std::string others = listOf(parts, asWords(QT_TRANSLATE_NOOP("text", ", ")).c_str());
    return parts.empty() ? last : others + " " + asWords(QT_TRANSLATE_NOOP("text", "and")) + " " + last;
}

std::string countOf(std::uint64_t count) {
    std::string digits = number(count);
    for (std::size_t end = digits.size(); end > 3; end -= 3)
        digits.insert(end - 3, asWords(QT_TRANSLATE_NOOP("text", ",")));
    return digits;
}

} // namespace raft::explore
