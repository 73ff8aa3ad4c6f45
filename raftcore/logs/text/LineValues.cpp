// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/text/LineValues.h"

#include "raftcore/values/Letters.h"
#include "raftcore/values/Text.h"

#include <algorithm>

// A value's label is the word before it, and the word before that names its owner: "args.Term: 3".

namespace raft {

namespace {

constexpr std::string_view kVerbs =
    " become win send get start run grant vote voterpc ask not to from for by arrow beat "
    "reply election is resign apply append ";

constexpr int kNoMessage = 1'000;

class Labeller {
public:
    Labeller(const LineShape& line, std::uint32_t areSmall, const LogHabits& habits)
        : line_(line)
        , areSmall_(areSmall)
        , habits_(habits) {
        for (const LogToken& token : tokensOf(line, habits.hasTopics))
            tokens_.push_back({token});
    }

    std::vector<UsedToken> tokens() && {
        readLetters();
        dropTags();
        for (at_ = 0; at_ < tokens_.size(); ++at_) {
            UsedToken& token = tokens_[at_];
            token.isInHead = isInHead_;
            if (takeColumn(token))
                continue;
            if (token.is("#") || isName())
                label(token);
            else if (token.use == Use::word && token.isAmong(kVerbs) && !isCaption(token))
                isInHead_ = false;
            if (token.use == Use::word && token.isAmong(" voterpc beat args reply request "))
                messageDepth_ = std::min(messageDepth_, token.depth);
            // The server's own state can follow the message.
            if (token.is(",") && token.depth == messageDepth_ && before(1).is(")") && isBeforeOwnState())
                messageDepth_ = kNoMessage;
        }
        return std::move(tokens_);
    }

private:
    /// True for a token in a column whose heading says what it holds.
    bool takeColumn(UsedToken& token) {
        std::size_t column = 0;
        bool isQuoted = false;
        for (const char* c = line_.text().data(); habits_.separator != 0 && c < token.text.data(); ++c) {
            isQuoted = isQuoted != (*c == '"');
            column += *c == habits_.separator && !isQuoted ? 1 : 0;
        }
        if (column >= habits_.columns.size() || habits_.columns[column] == Use::word || token.is(","))
            return false;
        const Use use = habits_.columns[column];
        token.use = token.is("#") || (use == Use::role && token.isRole()) ? use : Use::none;
        token.noun = "self";
        return true;
    }

    /// Before any value, such a word only gives the line's topic: "==> S1 …", "heartbeat: S1 …".
    [[nodiscard]] bool isCaption(const UsedToken& token) const {
        return values_ == 0 && (token.text.starts_with('=') || token.isAmong(" beat voterpc apply append "));
    }

    [[nodiscard]] bool isBeforeOwnState() const {
        return at_ + 2 < tokens_.size() && tokens_[at_ + 1].isAmong(" server self own role ") &&
               tokens_[at_ + 2].isWord();
    }

    /// The token `places` positions before the value; noise if that is before the start of the line.
    UsedToken& before(std::size_t places) {
        nothing_ = {{"noise"}};
        return places <= at_ ? tokens_[at_ - places] : nothing_;
    }

    /// The distance, from `places` on, to the first token before the value that is not one of `senses`.
    std::size_t skipping(std::size_t places, std::string_view senses) {
        while (before(places).isAmong(senses))
            ++places;
        return places;
    }

    /// The first token that is a word of the sentence, searching from `places` positions before the value.
    UsedToken& wordBefore(std::size_t places) {
        while (before(places).use == Use::none)
            ++places;
        return before(places);
    }

    /// Single letters: "S1", "T:3", "L2", "p3(F,10)".
    void readLetters() {
        for (std::size_t i = 0; i + 1 < tokens_.size(); ++i) {
            UsedToken& token = tokens_[i];
            if (LogToken{lowerCase(std::string(token.text))}.isAmong(" process proc ") &&
                tokens_[i + 1].isAmong(" # - "))
                token.sense = "server";
            if (!token.is("_") || token.text.size() != 1 || (token.isJoined && i > 0 && tokens_[i - 1].is("#")))
                continue;
            const char letter = lowerCase(token.text[0]);
            const bool isCapital = letter != token.text[0];
            const bool isPrefix = tokens_[i + 1].is("#") && tokens_[i + 1].isJoined;
            const bool isLabel =
                isPrefix || (isCapital && tokens_[i + 1].isAmong(letter == 't' ? " = ( - # " : " = ( - "));
            const bool isRole = isCapital && i > 0 && !tokens_[i - 1].isWord() && tokens_[i + 1].isAmong(" , ) ");
            if (letter == 't' && isLabel && (isCapital || token.depth == 0 || i < 6))
                token.sense = "term";
            else if ((letter == 's' || letter == 'n' || letter == 'p') && isLabel)
                token.sense = "server";
            else if ((letter == 'r' || letter == 'g') && isPrefix)
                token.sense = letter == 'g' || line_.text().find(",s") != std::string_view::npos ? "group" : "server";
            else if (isCapital && (isPrefix || isRole))
                token.sense = letter == 'l' ? "leader" : letter == 'c' ? "candidate" : letter == 'f' ? "follower" : "_";
        }
    }

    /// Words in brackets before the first value name a function or a thread: "[Before RequestVote]".
    void dropTags() {
        for (std::size_t i = 0; i < tokens_.size() && !tokens_[i].is("#"); ++i) {
            std::size_t end = i + 1;
            bool says = false;
            for (; tokens_[i].text == "[" && end < tokens_.size() && !tokens_[end].is(")"); ++end) {
                const bool isValue = tokens_[end].is("#") && !(tokens_[end].isJoined && tokens_[end - 1].is("_"));
                says = says || isValue || tokens_[end].isAmong(" become role server group ") ||
                       (tokens_[end].isRole() && end == i + 1);
            }
            for (; !says && tokens_[i].text == "[" && end < tokens_.size() && end > i; --end)
                tokens_[end].sense = "noise";
        }
    }

    /// True for a word that is a value: "channel=alpha", "node=alice", "Node A".
    bool isName() {
        const bool isNumbered = at_ + 1 < tokens_.size() && tokens_[at_ + 1].is("#") && tokens_[at_ + 1].isJoined;
        if (!tokens_[at_].is("_") || isNumbered || !tokens_[at_].isAscii())
            return false;
        const UsedToken& label = before(skipping(1, " = - "));
        return (label.is("group") && before(1).is("=")) ||
               (habits_.hasWordNames && label.isAmong(" server self id ") && label.use == Use::word);
    }

    void label(UsedToken& value) {
        value.use = Use::none;
        const std::size_t places = skipping(1, " = ( - < is ");
        // "vote for -1", "raft-server-2": a dash with spaces separates fields.
        const bool isParted = before(1).is("-") && !before(1).isJoined && !before(2).isRole();
        const UsedToken label = isParted || before(places).use != Use::word ? UsedToken{{"noise"}} : before(places);
        const LineValue::Kind kind = value.is("#") ? line_[value.slot].kind : LineValue::Kind::name;
        if (kind == LineValue::Kind::list) {
            const bool isLog = label.is("log") || (label.is("entry") && before(places + 1).is("log"));
            value.use = isLog && !before(places + 1).isAmong(" new old append args ") ? Use::log : Use::none;
            if (value.use == Use::none && value.text.starts_with("[{") && hasBefore("log") &&
                value.depth <= messageDepth_)
                value.use = Use::entries;
        } else if (label.is("group")) {
            take(Use::group, places);
        } else if (kind == LineValue::Kind::name || !takeCount(label, places)) {
            takeServer(label, places, kind);
        }
        takeUnlabelledTerm(value);
        if ((value.use == Use::none || value.use == Use::bare) && value.column.empty())
            noteColumn(label, places, kind);
        values_ += 1;
    }

    /// "the 6 term leader", "term of server 2: 6", and "2(6)" if the log uses that convention.
    void takeUnlabelledTerm(UsedToken& value) {
        const auto isAhead = [this](std::size_t places, std::string_view senses) {
            return at_ + places < tokens_.size() && tokens_[at_ + places].isAmong(senses);
        };
        if ((value.use != Use::none && value.use != Use::bare) ||
            (isAhead(1, " vote ") && tokens_[at_ + 1].text == "votes"))
            return;
        const UsedToken server = before(2);
        if (!isInHead_ && isAhead(1, " term ") && isAhead(2, " leader ")) {
            value.use = Use::term;
            tokens_[at_ + 1].use = Use::none;
        } else if (server.use == Use::server && before(1).isAmong(" = is ") && wordBefore(3).is("term")) {
            value.use = Use::term;
        } else if (habits_.isServerSecond && server.use == Use::server && before(1).text == ":" && before(1).isJoined &&
                   value.isJoined) {
            // "from 3:0"
            value.use = std::exchange(before(2).use, Use::otherTerm);
            value.isObject = server.isObject;
        } else if ((server.use == Use::server || server.use == Use::bare) && before(1).text == "(" &&
                   before(1).isJoined && isAhead(1, " ) ")) {
            value.column = " (";
            value.use = habits_.termColumn != value.column ? Use::none
                        : server.isInHead                  ? Use::ownTerm
                                                           : Use::otherTerm;
        }
    }

    /// Gives the value a use. The label tokens before it no longer count as words of the sentence.
    bool take(Use use, std::size_t places) {
        for (std::size_t i = 1; i <= places; ++i) {
            if (before(i).use == Use::word && !before(i).isRole())
                before(i).use = Use::none;
        }
        tokens_[at_].use = use;
        return true;
    }

    /// Terms, indexes and remembered votes.
    bool takeCount(const UsedToken& label, std::size_t places) {
        const std::size_t owner = skipping(places + 1, " - ");
        if (label.isAmong(" to arrow become from ")) {
            // "term 3 -> 4", "commitIndex from 3 to 4", "set term to 4"
            const std::size_t what = skipping(places, " to arrow become from = ( ) is _ ");
            const bool isFrom = label.is("from");
            // "heartbeat of term 3 to 2" names a receiver.
            const bool mayChange = !label.is("to") || hasBefore("become") || hasBefore("from");
            if (before(what).is("term") || (isTerm(before(what)) && before(what).depth <= messageDepth_ && mayChange) ||
                (before(what).is("#") && changes_ == Use::newTerm))
                return changes_ = Use::newTerm, take(isFrom ? Use::none : Use::newTerm, 0);
            if (before(what).is("commit") ||
                (before(what).is("#") && (changes_ == Use::commit || before(what).use == Use::commit)))
                return changes_ = Use::commit, take(isFrom ? Use::none : Use::commit, 0);
            if (before(what).is("role") || before(what).use == Use::role ||
                (before(what).is("#") && changes_ == Use::role))
                return changes_ = Use::role, take(isFrom ? Use::none : Use::role, 0);
        }
        changes_ = Use::none;
        if (label.is("term"))
            return take(useOfTerm(label, owner), before(owner).isAmong(" own new old args higher ") ? owner : places);
        const bool isForeign = before(owner).isAmong(" args old reply request maybe not higher ") ||
                               (label.isJoined && before(owner).isAmong(" leader _ ")) ||
                               tokens_[at_].depth > messageDepth_;
        if (label.is("role") && (areSmall_ >> tokens_[at_].slot & 1U) != 0)
            return take(isForeign ? Use::none : Use::role, 0);
        const bool isCommitted = label.is("index") && before(skipping(places + 1, " to ")).is("commit");
        if (label.is("commit") || isCommitted || lowerCase(std::string(label.text)) == "ci")
            return take(isForeign ? Use::none : Use::commit, places);
        if (label.is("index") && columnOf(label) != habits_.serverColumn)
            return take(Use::index, 0), noteColumn(label, places, LineValue::Kind::number), true;
        const bool isHeld =
            (label.is("for") && before(places + 1).is("vote") &&
             (places > 1 ? label.isJoined || before(places - 1).is("=") : label.isJoined && tokens_[at_].isJoined)) ||
            lowerCase(std::string(label.text)) == "vf";
        return isHeld &&
               take(tokens_[at_].depth > messageDepth_ ? Use::none : Use::vote, places + (label.is("for") ? 1 : 0));
    }

    static bool isTerm(const UsedToken& token) { return token.use >= Use::term && token.use <= Use::otherTerm; }
    [[nodiscard]] bool hasBefore(std::string_view sense) const {
        return std::any_of(tokens_.begin(), tokens_.begin() + static_cast<std::ptrdiff_t>(at_),
                           [sense](const UsedToken& each) { return each.is(sense); });
    }

    Use useOfTerm(const UsedToken& label, std::size_t owner) {
        const UsedToken whose = before(owner);
        const bool isPart = label.isJoined && whose.isWord();
        // "T-001" is −1.
        if (label.text == "T" && before(1).is("-") && tokens_[at_].isJoined)
            return Use::none;
        if (whose.isAmong(" old log entry ") || (isPart && whose.isAmong(" _ commit conflict timer index ")))
            return Use::none;
        if (whose.isAmong(" args reply request higher ") || (isPart && whose.isRole()) ||
            tokens_[at_].depth > messageDepth_)
            return Use::otherTerm;
        if (whose.is("new") || whose.is("become") ||
            (whose.isAmong(" to arrow ") && (before(owner + 1).is("become") || isTerm(before(owner + 1)))))
            return whose.is("arrow") && !isTerm(before(owner + 1)) ? Use::term : Use::newTerm;
        if (whose.isAmong(" own self ") || (isPart && whose.is("server")) || label.text.size() == 2)
            return Use::ownTerm;
        const UsedToken& last = before(skipping(owner, " ( ) with at = "));
        return last.use == Use::server && last.isObject && !last.isInHead ? Use::otherTerm : Use::term;
    }

    void takeServer(const UsedToken& label, std::size_t places, LineValue::Kind kind) {
        UsedToken& value = tokens_[at_];
        constexpr std::size_t kShortestBareName = 7;
        const bool isSmall = kind == LineValue::Kind::name || (areSmall_ >> value.slot & 1U) != 0;
        if (at_ + 1 < tokens_.size() && tokens_[at_ + 1].text == "votes" && label.isAmong(" grant get with "))
            return;
        std::string_view noun = label.sense;
        if (label.is("at") && before(places + 1).is("server") && kind == LineValue::Kind::name)
            noun = before(++places).sense;
        // "New leader elected: 2"
        if (label.is("win") && before(places + 1).is("leader") && before(1).is("="))
            noun = before(++places).sense;
        if (label.is("id"))
            noun = before(places + 1).isAmong(" timer log entry request rpc ") ||
                           (label.isJoined && before(places + 1).is("_"))
                       ? "_"
                       : "server";
        if (!habits_.serverColumn.empty() && columnOf(label) == habits_.serverColumn)
            noun = "self";
        if (noun == "self" && (value.depth > messageDepth_ || (!isSmall && values_ > 0 && !before(1).is("is"))))
            noun = "server";
        const LogToken called{noun};
        const bool isTopic = values_ == 0 && places == 1 && !value.isJoined && label.is("_") && topicIn({label}) == 0;
        if (called.isAmong(" server self ") && (isSmall || label.text.size() > 1 || !label.isWord())) {
            take(Use::server, label.isWord() ? places : 0);
            // "Leader Server 0"
            const bool isTitled =
                noun == "server" && before(places + 1).isRole() && before(places + 1).use == Use::word;
            value.noun = isTitled ? before(++places).sense : noun;
        } else if (called.isRole() && isSmall) {
            take(Use::server, places);
            value.noun = noun;
        } else if (isSmall &&
                   (called.isAmong(" to from for by arrow grant ") || (called.is("get") && !label.isAscii()))) {
            // In Chinese, the sender follows the verb for receiving.
            value.use = Use::server;
            places -= 1;
        } else if ((habits_.hasProcessNumber && values_ == 0) ||
                   (before(1).text == "=" && before(2).is("#") && before(2).isJoined && before(3).is("_"))) {
            // A process number is not a server, and neither is the 14 in "cmd1 = 14".
            return;
        } else if (isSmall &&
                   (!label.isWord() || isTopic ||
                    (kind == LineValue::Kind::name && isInHead_ && value.text.size() >= kShortestBareName))) {
            value.use = Use::bare;
            return;
        }
        // "candidate":"n1"
        const UsedToken key = label.text.size() == 1 ? before(skipping(places + 1, " = ")) : label;
        value.isField = key.isWord() && std::string_view(key.text.end(), line_.text().end()).starts_with("\":");
        value.noun = value.isField && key.isRole() ? key.sense : value.noun;
        const UsedToken& preposition = before(skipping(places + 1, " ( = new own "));
        value.isObject = (preposition.isAmong(" to from for by with arrow get grant ") && !isInHead_) ||
                         value.depth > messageDepth_ || lowerCase(std::string(preposition.text)) == "target";
    }

    /// True if there is only punctuation between the value and the next one.
    [[nodiscard]] bool isBeforeValue() const {
        std::size_t next = at_ + 1;
        while (next < tokens_.size() && !tokens_[next].isWord() && !tokens_[next].is("#"))
            ++next;
        return next < tokens_.size() && tokens_[next].is("#");
    }

    std::string columnOf(const UsedToken& label) const {
        return (label.isWord() ? lowerCase(std::string(label.text)) : std::string()) + " " + number(values_);
    }

    void noteColumn(const UsedToken& label, std::size_t places, LineValue::Kind kind) {
        constexpr std::size_t kColumns = 3;
        UsedToken& value = tokens_[at_];
        if (values_ >= kColumns || kind != LineValue::Kind::number || !isInHead_)
            return;
        value.column = columnOf(label);
        // If the term usually comes before the server, a lone number is the server.
        const bool isAlone = habits_.isServerSecond && value.use == Use::bare && values_ == 0 && !isBeforeValue();
        if (value.column == habits_.termColumn && !isAlone)
            take(Use::ownTerm, label.isWord() ? places : 0);
    }

    const LineShape& line_;
    std::uint32_t areSmall_;
    const LogHabits& habits_;
    std::vector<UsedToken> tokens_;
    UsedToken nothing_;
    std::size_t at_ = 0;
    /// How many values were labelled.
    std::size_t values_ = 0;
    /// The use of the previous value, if it was the old value of a change: "from 3 …".
    Use changes_ = Use::none;
    bool isInHead_ = true;
    /// Anything nested in more brackets than this is part of a message.
    int messageDepth_ = kNoMessage;
};

/// What a column holds, by its heading.
Use useOfHeading(std::string_view heading) {
    LineShape shape;
    shape.scan(heading, false);
    std::string senses;
    for (const LogToken& token : tokensOf(shape, false))
        senses += token.isWord() && !token.is("own") ? token.sense : "";
    constexpr std::pair<std::string_view, Use> kHeadings[]{
        {"server", Use::server}, {"id", Use::server},    {"self", Use::server},   {"term", Use::ownTerm},
        {"role", Use::role},     {"votefor", Use::vote}, {"commit", Use::commit}, {"group", Use::group}};
    for (const auto& [name, use] : kHeadings) {
        if (senses == name)
            return use;
    }
    return Use::word;
}

} // namespace

void learnHeadings(std::string_view line, LogHabits& habits) {
    constexpr std::size_t kLongest = 500;
    if (line.size() > kLongest || line.find_first_of("0123456789=:") != std::string_view::npos)
        return;
    for (const char separator : {',', ';', '\t', '|'}) {
        std::vector<Use> columns;
        const auto has = [&columns](Use use) {
            return std::find(columns.begin(), columns.end(), use) != columns.end();
        };
        for (std::string_view rest = line; !rest.empty();) {
            const Use use = useOfHeading(takeUntil(rest, separator));
            columns.push_back(has(use) ? Use::word : use);
        }
        if (has(Use::server) && (has(Use::ownTerm) || has(Use::role))) {
            habits.separator = separator;
            habits.columns = std::move(columns);
        }
    }
}

std::vector<UsedToken> usesIn(const LineShape& line, std::uint32_t areSmall, const LogHabits& habits) {
    return Labeller(line, areSmall, habits).tokens();
}

} // namespace raft
