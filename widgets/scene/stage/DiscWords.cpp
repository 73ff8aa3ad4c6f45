// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/DiscWords.h"

#include <algorithm>
#include <cmath>
#include <set>

// A column of lines in a circle. Tries the fullest version first, then shorter ones until the lines fit.

namespace scene {

namespace {

class Column {
public:
    Column(const ServerFact& fact, double radius, const StageSizes& sizes, const TextMeasure& measure,
           const Words& words)
        : fact_(fact)
        , sizes_(sizes)
        , measure_(measure)
        , words_(words)
        , inner_(radius - sizes.rim / 2)
        , scale_(radius / 58) {}

    std::vector<DiscLine> best() const {
        std::vector<std::vector<DiscLine>> attempts = fact_.value ? plain() : std::vector<std::vector<DiscLine>>();
        // Drop the vote first, then the word "term", then the word for the role, and a leader's crown last.
        if (sizes_.detail == Detail::full) {
            attempts.push_back({sign(1), name(), role(), term(true)});
            attempts.push_back({sign(0.7), name(), role(), term(true)});
            // The disc is wider near its middle.
            if (fact_.leads())
                attempts.push_back({sign(0.7), name(), term(true), role()});
            if (fact_.showsVote())
                attempts.push_back({name(), vote(DiscPart::role, role().gap), term(true)});
            if (!fact_.leads())
                attempts.push_back({name(), role(), term(true)});
            // Some languages have longer words. The role matters more than the word "term", or the size of its letters.
            for (const double share : {1.0, 0.85}) {
                if (fact_.leads())
                    attempts.push_back({sign(0.7), name(), role(share), term(false)});
                else
                    attempts.push_back({name(), role(share), term(false)});
            }
        }
        if (sizes_.detail == Detail::full || sizes_.detail == Detail::term) {
            for (const bool withWord : {true, false}) {
                if (fact_.leads())
                    attempts.push_back({sign(0.7), name(), term(withWord)});
                else
                    attempts.push_back({name(), term(withWord)});
            }
            attempts.push_back({name(), term(false)});
        }
        for (auto& attempt : attempts) {
            if (auto lines = fitted(std::move(attempt)); !lines.empty())
                return lines;
        }
        return sizes_.detail == Detail::dot ? std::vector<DiscLine>{} : nameAlone();
    }

private:
    /// For an introduction: the value, and the name below it; with the term once it is known.
    std::vector<std::vector<DiscLine>> plain() const {
        std::vector<std::vector<DiscLine>> attempts;
        const bool hasSign = fact_.role != RoleFact::follower || fact_.showsVote();
        for (const double share : {1.0, 0.7}) {
            std::vector<DiscLine>& lines = attempts.emplace_back();
            if (hasSign)
                lines.push_back(sign(share));
            if (!fact_.value->empty())
                lines.push_back(text(DiscPart::name, *fact_.value,
                                     {fontSize(26 * share, sizes_.texts.leastName), Weight::bold}, 7 * scale_));
            lines.push_back(text(DiscPart::role, fact_.name, {fontSize(17 * share, sizes_.texts.least), Weight::medium},
                                 8 * scale_));
            if (fact_.isTermShown)
                lines.push_back(term(false));
        }
        if (hasSign)
            attempts.emplace_back(attempts.back().begin() + 1, attempts.back().end());
        return attempts;
    }
    double fontSize(double designSize, double least) const { return std::max(least, designSize * scale_); }

    DiscLine text(DiscPart part, std::string what, Font font, double gap) const {
        const Size size{measure_.width(what, font), kCapHeight * font.size};
        return {part, std::move(what), font, size, gap};
    }
    /// The sign above the name. If it is a shape, or only a reserved space, it is scaled by `share`.
    DiscLine sign(double share) const {
        if (!fact_.votes.empty() && fact_.role != RoleFact::leader && fact_.membership != Membership::learner &&
            !sizes_.pips) {
            const Font font{fontSize(12.5, sizes_.texts.least), Weight::semiBold};
            return text(DiscPart::sign, voteCount(fact_, words_), font, 0);
        }
        if (fact_.showsVote())
            return vote(DiscPart::sign, 0);
        const Size size{34 * scale_ * share, 15 * scale_ * share};
        return {DiscPart::sign, {}, {}, size};
    }
    [[nodiscard]] DiscLine vote(DiscPart part, double gap) const {
        return text(part, votedWords(fact_, words_), {fontSize(11, sizes_.texts.least), Weight::medium}, gap);
    }
    /// Shrinks the name instead of truncating it: "server-1" and "server-2" differ at the end.
    DiscLine name() const {
        const double room = inner_ * kNameRoom + 0.1;
        Font font{fontSize(26, sizes_.texts.leastName), Weight::bold};
        const double fitting = 0.99 * font.size * room / std::max(1.0, measure_.width(fact_.name, font));
        font.size = std::clamp(fitting, sizes_.texts.leastName, font.size);
        return text(DiscPart::name, elided(measure_, fact_.name, font, room), font, 7 * scale_);
    }
    DiscLine role(double share = 1) const {
        const Font font{std::max(kSmallestText, share * fontSize(14, sizes_.texts.least)), Weight::medium};
        return text(DiscPart::role, roleWord(fact_, words_), font, std::max(5.0, 8 * scale_));
    }
    DiscLine term(bool withWord) const {
        const Font font{fontSize(13.5, sizes_.texts.leastName), Weight::bold};
        const std::string number = fact_.isTermKnown ? std::to_string(fact_.term) : "?";
        const std::string what = withWord ? words_.say({QT_TRANSLATE_NOOP("text", "term %1"), {number}}) : number;
        DiscLine line = text(DiscPart::term, what, font, std::max(5.0, 8 * scale_));
        const double padding = fontSize(13.5, sizes_.texts.least);
        line.size.width += padding * 1.1;
        line.size.height = 0.8 * font.size + padding * 0.65;
        return line;
    }

    /// Stacks the lines; empty if they do not fit.
    std::vector<DiscLine> fitted(std::vector<DiscLine> lines) const {
        double height = 0;
        for (const DiscLine& line : lines)
            height += line.size.height + (height > 0 ? line.gap : 0);
        double y = -height / 2;
        for (DiscLine& line : lines) {
            y += &line == &lines.front() ? 0 : line.gap;
            line.y = y + line.size.height / 2;
            const double farthest = std::max(std::abs(y), std::abs(y + line.size.height));
            // A pill has round corners, so less of its width must fit.
            const double round = line.part == DiscPart::term ? line.size.height * 0.3 : 0;
            if (std::hypot(line.size.width / 2 - round, farthest) > inner_ - 2)
                return {};
            y += line.size.height;
        }
        return lines;
    }
    std::vector<DiscLine> nameAlone() const {
        const Font font{std::max(sizes_.texts.leastName, std::min(26 * scale_, inner_ * 0.62)), Weight::semiBold};
        const std::string number = std::to_string(fact_.id);
        for (const std::string& what : {fact_.name, number}) {
            const DiscLine line = text(DiscPart::name, what, font, 0);
            if (length({line.size.width / 2, line.size.height / 2}) <= inner_)
                return {line};
        }
        return {};
    }

    const ServerFact& fact_;
    const StageSizes& sizes_;
    const TextMeasure& measure_;
    const Words& words_;
    double inner_;
    double scale_;
};

} // namespace

std::string roleWord(const ServerFact& fact, const Words& words) {
    // Its grey disc says that it is stopped, and it must not be taken for a member that has crashed.
    if (fact.health == Health::stopped && fact.membership == Membership::removed)
        return membershipWord(fact.membership, words);
    if (fact.health == Health::stopped)
        return words.say(QT_TRANSLATE_NOOP("text", "stopped"));
    if (fact.health == Health::paused)
        return words.say(QT_TRANSLATE_NOOP("text", "paused"));
    if (!fact.isRoleKnown)
        return "?";
    switch (fact.role) {
    case RoleFact::leader:
        return words.say(QT_TRANSLATE_NOOP("text", "leader"));
    case RoleFact::candidate:
        return words.say(QT_TRANSLATE_NOOP("text", "candidate"));
    case RoleFact::preCandidate:
        return words.say(QT_TRANSLATE_NOOP("text", "pre-candidate"));
    case RoleFact::follower:
        break;
    }
    return membershipWord(fact.membership, words);
}

std::string membershipWord(Membership membership, const Words& words) {
    switch (membership) {
    case Membership::learner:
        return words.say(QT_TRANSLATE_NOOP("text", "learner"));
    case Membership::removed:
        return words.say(QT_TRANSLATE_NOOP("text", "removed"));
    case Membership::none:
        return words.say(QT_TRANSLATE_NOOP("text", "not a member"));
    case Membership::voter:
        break;
    }
    return words.say(QT_TRANSLATE_NOOP("text", "follower"));
}

std::string votedWords(const ServerFact& fact, const Words& words) {
    return words.say({QT_TRANSLATE_NOOP("text", "voted for %1"), {fact.votedForName}});
}

std::string voteCount(const ServerFact& fact, const Words& words) {
    const auto granted = std::count_if(fact.votes.begin(), fact.votes.end(),
                                       [](const VoteFact& vote) { return vote.answer == Answer::granted; });
    return words.say(
        {QT_TRANSLATE_NOOP("text", "%1 of %2 ✓"), {std::to_string(granted), std::to_string(fact.votes.size())}});
}

std::vector<DiscLine> discWords(const ServerFact& fact, double radius, const StageSizes& sizes,
                                const TextMeasure& measure, const Words& words) {
    return Column(fact, radius, sizes, measure, words).best();
}

/// The first `head` and the last `tail` characters of a name.
static std::string abridged(const std::string& name, std::size_t head, std::size_t tail) {
    std::vector<std::size_t> starts;
    for (std::size_t at = 0; at <= name.size(); ++at) {
        if ((static_cast<unsigned char>(name[at]) & 0xC0) != 0x80)
            starts.push_back(at);
    }
    const bool hasDots = head > 2;
    if (starts.size() <= head + tail + (hasDots ? 2 : 1))
        return name;
    return name.substr(0, starts[head]) + (hasDots ? "…" : "") + name.substr(starts[starts.size() - 1 - tail]);
}

std::vector<std::string> fittingNames(const StageFacts& facts, const TextMeasure& measure, Font font, double room) {
    constexpr std::size_t kLongestHead = 8;
    constexpr std::size_t kLongestTail = 4;
    std::vector<std::string> names;
    const auto fit = [&](const auto& nameOf) {
        names.clear();
        return std::all_of(facts.servers.begin(), facts.servers.end(), [&](const ServerFact& fact) {
            return measure.width(names.emplace_back(nameOf(fact)), font) <= room;
        });
    };
    if (fit([](const ServerFact& fact) { return fact.name; }))
        return names;
    for (std::size_t head = kLongestHead; head > 0; --head) {
        for (std::size_t tail = 0; tail <= kLongestTail; ++tail) {
            if (fit([&](const ServerFact& fact) { return abridged(fact.name, head, tail); }) &&
                std::set(names.begin(), names.end()).size() == names.size())
                return names;
        }
    }
    names.clear();
    for (const ServerFact& fact : facts.servers)
        names.push_back(std::to_string(fact.id));
    return names;
}

} // namespace scene
