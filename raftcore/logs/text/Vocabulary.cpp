// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/text/Vocabulary.h"

#include "raftcore/values/Letters.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

// Identifiers count as the words that they are made of: "becomeLeader", "voted_for", "requestvote".

namespace raft {

namespace {

/// Each sense, and the words that have it. A star stands for any ending. Words without a sense are left out.
constexpr std::pair<std::string_view, std::string_view> kSenses[]{
    {"", "a an the has have had having been just now it its successfully finally also up of more than over "
         "了 的 已 已经 现在 正在 成功 被 个 一个 \u00a0 \u3000"},
    {"server", "server serve node peer machine replica member instance raft rf srv svr serv host broker "
               "节点 结点 服务器 机器 服务 实例"},
    {"id", "id sid nid 编号"},
    {"self", "me self myself itself i myid whoami 自己 自身 我"},
    {"leader", "leader* ldr master leder laeder 领导者 领导人 领导 领袖 主节点"},
    {"leads", "leads leading"},
    {"candidate", "candid* condid* cand candi 候选人 候选者 竞选者"},
    {"follower", "follower* foller flw 跟随者 追随者 从节点"},
    {"pre", "pre prevot* preelect* prospective 预"},
    {"role", "role state status mode identity 状态 角色 身份"},
    {"become", "becom* became becam turn* convert* transit* transform* switch* chang* promot* enter* came come comes "
               "mov* transfer* tansfer* trans set sets setting upgrad* revert* return* back demot* degrad* assum* "
               "updat* adopt* increas* increment* bump* advanc* "
               "变成 成为 变为 转为 转成 转变为 转变成 转变 转换为 转换成 转换 切换为 切换到 切换 晋升为 升级为 降级为 "
               "退回 变回 改为 更新 更新为 进入"},
    {"resign", "abdicat* resign* stepdown 退位 下台"},
    {"step", "step steps stepped stepping"},
    {"shut", "shut shuts shutting"},
    {"run", "run runs running"},
    {"down", "down"},
    {"win", "win wins won winning elected 胜选 当选 赢得 获胜 胜出 选举成功 竞选成功"},
    {"success", "success succeed* successful succ ok"},
    {"majority", "majority major quorum enough half 多数 大多数 过半 半数"},
    {"not", "not no never cannot cant didn doesn don isn hasn wasn couldn fail* reject* refus* deny denie* "
            "denying ignor* lost lose loses losing false without unable abort* stale outdate* expire* drop* declin* "
            "stop stops stopping cancel* skip* discard* quit* exit* invalid error err nobody non "
            "不 没 没有 未 拒绝 失败 无法 过期 失去 停止 放弃"},
    {"maybe", "try tries tried trying attempt* want* will would wait* if whether check* should may might could can "
              "before expect* need* until 尝试 是否 等待 检查 如果 需要 希望"},
    {"already", "already 已投"},
    {"true", "true yes"},
    {"vote", "vote votes voted voting ballot* 投票 选票 票 投"},
    {"grant", "grant* give gives gave giving given cast* agree agrees agreed accept* approv* support* 同意 支持 授予"},
    {"ask", "ask* requesting requested solicit* 拉票 索要"},
    {"request", "request requests req 请求"},
    {"args", "args arg argument* params"},
    {"send", "send* sent broadcast* issu* 发送 广播 发出 发"},
    {"call", "call calls calling called"},
    {"get", "receiv* reciev* recev* revec* recv* rcv* got get gets getting handl* process* deal* heard hear hears "
            "achiev* reach* "
            "obtain* collect* gain* acquir* 收到 接收 接收到 获取 获取到 获得 得到 处理"},
    {"reply", "reply replies replied replying respon* resp result 回复 响应 返回"},
    {"rpc", "rpc rpcs msg message 消息"},
    {"beat", "heartbeat* hb ae beat beats appendentr* 心跳 心跳包"},
    {"heart", "heart heat"},
    {"append", "append* 追加"},
    {"entry", "entry entries entrys entris 条目"},
    {"log", "log logs 日志"},
    {"election", "election elections elect electing campaign* poll 选举 竞选"},
    {"timer", "timer* timeout* ticker time timed tick loop goroutine thread clock 超时 定时器 计时器"},
    {"start", "start starts started starting startup begin* began begun kick* initiat* initialed launch* trigger* "
              "attend* join 开始 发起 开启 参与 参加"},
    {"boot", "restart* reboot* boot* created create creating made make making init inited initialize* initialis* "
             "启动 重启 初始化 创建"},
    {"recover", "recover* restor* reload* 恢复"},
    {"load", "read reads load loaded loading"},
    {"persist", "persist* disk"},
    {"crash", "crash* kill killed shutdown died 崩溃 宕机"},
    {"term", "term epoch ct 任期 任期号"},
    {"own", "current cur curr my own local this 当前 本节点 本地 目前"},
    {"new", "new newer 新"},
    {"old", "old last prev* previous former was origin* included max min 旧 之前 上一"},
    {"higher", "higher larger greater bigger their remote other 对方"},
    {"commit", "commit commits committed commited committing commiting cmit 提交"},
    {"index", "index idx 索引"},
    {"apply", "apply applies applied applying 应用"},
    {"conflict", "conflict* 冲突"},
    {"cut", "truncat* delet* 截断 删除"},
    {"group", "group gid region channel partition shard range tablet"},
    {"is", "is be am are remain* still 是 为"},
    {"as", "as"},
    {"to", "to into towards 给 向 到 至"},
    {"for", "for"},
    {"from", "from form 来自 从"},
    {"by", "by"},
    {"with", "with"},
    {"at", "at in on during 在"},
    {"and", "and but so then because since due"},
    {"=", "："},
    {",", "， 。 ； ！"},
    {"(", "（ 【"},
    {")", "） 】"},
    {"arrow", "→"},
};

/// Pairs of senses that merge into one when adjacent.
constexpr std::array<std::string_view, 3> kPairs[]{
    {"request", "for", "request"},
    {"request", "vote", "voterpc"},
    {"vote", "request", "voterpc"},
    {"vote", "rpc", "voterpc"},
    {"rpc", "vote", "voterpc"},
    {"voterpc", "rpc", "voterpc"},
    {"append", "entry", "beat"},
    {"append", "request", "beat"},
    {"append", "rpc", "beat"},
    {"heart", "beat", "beat"},
    {"beat", "rpc", "beat"},
    {"beat", "request", "beat"},
    {"beat", "timer", "timer"},
    {"election", "timer", "timer"},
    {"vote", "timer", "timer"},
    {"pre", "vote", "pre"},
    {"pre", "candidate", "precandidate"},
    {"pre", "election", "pre"},
    {"step", "down", "resign"},
    {"shut", "down", "crash"},
    {"load", "persist", "recover"},
    {"leader", "election", "election"},
    {"server", "id", "server"},
    {"server", "server", "server"},
    {"server", "self", "self"},
    {"own", "id", "self"},
    {"own", "server", "self"},
    {"self", "id", "self"},
    {"group", "id", "group"},
    {"leader", "id", "leader"},
    {"candidate", "id", "candidate"},
    {"commit", "index", "commit"},
    {"commit", "log", "commit"},
    {"-", ">", "arrow"},
    {"=", ">", "arrow"},
    {"-", "arrow", "arrow"},
    {"<", "-", "from"},
};

const std::map<std::string_view, std::string_view, std::less<>>& sensesByWord() {
    static const auto senses = [] {
        std::map<std::string_view, std::string_view, std::less<>> all;
        for (auto [sense, words] : kSenses) {
            while (!words.empty())
                all.emplace(takeUntil(words, ' '), sense);
        }
        return all;
    }();
    return senses;
}

std::optional<std::string_view> exactSense(std::string_view word) {
    const auto found = sensesByWord().find(word);
    return found == sensesByWord().end() ? std::nullopt : std::optional(found->second);
}

/// True if a word differs from `right` by one added, missing or wrong letter, or two swapped ones, after the first
/// letter.
bool isMisspelled(std::string_view word, std::string_view right) {
    const auto [own, other] = std::mismatch(word.begin(), word.end(), right.begin(), right.end());
    const auto [ownEnd, otherEnd] = std::mismatch(word.rbegin(), std::make_reverse_iterator(own), right.rbegin(),
                                                  std::make_reverse_iterator(other));
    const auto wrong = ownEnd.base() - own;
    const auto missing = otherEnd.base() - other;
    return own != word.begin() &&
           (std::max(wrong, missing) == 1 || (wrong == 2 && missing == 2 && own[0] == other[1] && own[1] == other[0]));
}

/// Corrects a misspelling, for words long enough to be unambiguous.
std::string corrected(std::string word) {
    for (const char* right : {"candidate", "follower", "election", "heartbeat", "heartbeats", "request", "receive",
                              "received", "majority", "becomes"}) {
        if (isMisspelled(word, right) && word != "followed")
            return right;
    }
    return word;
}

bool isCapital(char c) { return c >= 'A' && c <= 'Z'; }

class Tokenizer {
public:
    explicit Tokenizer(const LineShape& line) : line_(line), text_(line.text()) {}

    std::vector<LogToken> tokens() && {
        std::size_t slot = 0;
        for (std::size_t at = 0; at < text_.size();) {
            const std::size_t value = slot < line_.size() ? line_[slot].begin : text_.size();
            const char c = text_[at];
            if (at >= value) {
                noise_ = std::max(noise_, endOfLoggersNumber(at, line_[slot].end));
                push(line_[slot].kind == LineValue::Kind::time || at < noise_ ? "noise" : "#", line_.textOf(slot));
                tokens_.back().slot = slot;
                at = line_[slot++].end;
            } else if (c == ' ' || c == '\t' || c == '\x1b') {
                at = c == '\x1b' ? endOfColour(text_, at) : at + 1;
                isJoined_ = isInPath_ = false;
            } else {
                at = take(text_.substr(0, value), at);
            }
        }
        return std::move(tokens_);
    }

private:
    /// Consumes a word or a punctuation mark from a text that ends before the next value.
    std::size_t take(std::string_view text, std::size_t at) {
        const char c = text[at];
        if (at >= noise_ && !isInPath_)
            noise_ = endOfPath(at);
        std::size_t end = at + 1;
        if (isAsciiLetter(c)) {
            while (end < text.size() && isAsciiLetter(text[end]) &&
                   !(isCapital(text[end]) && (!isCapital(text[end - 1]) ||
                                              (end + 2 < text.size() && text[end + 1] >= 'a' && text[end + 2] >= 'a'))))
                ++end;
            if (at < noise_)
                push("noise", text.substr(at, end - at));
            else
                takeWord(text.substr(at, end - at));
        } else if (isBeyondAscii(c)) {
            end = takeOtherScript(text, at);
        } else if (at >= noise_ && (at == 0 || text[at - 1] != c || text.substr(at, 2) == "=>")) {
            takeSign(text.substr(at, 1), end < text_.size() ? text_[end] : ' ');
        }
        isInPath_ = isAsciiLetter(c) || std::string_view("_./-").find(c) != std::string_view::npos;
        return end;
    }

    /// Where a number ends that a logger has added, from `at` to `end`: the first of a second date or time, or the
    /// thread before glog's "node.cpp:88]". 0 for any other.
    [[nodiscard]] std::size_t endOfLoggersNumber(std::size_t at, std::size_t end) const {
        const std::string_view stamp = text_.substr(at, text_.find_first_not_of("0123456789-:.TZ", at) - at);
        if (stamp.size() >= 8 && ((stamp[2] == ':' && stamp[5] == ':') || (stamp[4] == '-' && stamp[7] == '-')))
            return at + stamp.size();
        const bool followsTime = !tokens_.empty() && tokens_.back().is("noise") && text_.substr(end, 1) == " ";
        const std::size_t file = followsTime ? endOfPath(end + 1) : 0;
        return file > end + 1 && text_.substr(file, 1) == "]" ? end : 0;
    }

    /// The end of the source file or class name at `at`: "raft/vote.go:12", "io.raft.FollowerRole".
    [[nodiscard]] std::size_t endOfPath(std::size_t at) const {
        std::size_t end = at;
        while (end < text_.size() && (isAsciiLetter(text_[end]) || isDigit(text_[end]) ||
                                      std::string_view("_./-@").find(text_[end]) != std::string_view::npos))
            ++end;
        // A Rust module, or a namespace.
        if (text_.substr(end, 2) == "::")
            return std::min(text_.find_first_of(" \x1b]", end), text_.size());
        const std::string_view path = text_.substr(at, end - at);
        const std::size_t point = path.find_last_of('.');
        if (point == std::string_view::npos || point == 0 || point + 1 == path.size() ||
            !isAsciiLetter(path[point + 1]))
            return at;
        const LogToken ending{path.substr(point + 1)};
        if (ending.isAmong(" go cc cpp cxx c h hpp rs py java scala ex erl js ts kt cs "))
            return endOfFunction(std::min(text_.find_first_not_of(":0123456789", end), text_.size()));
        const bool isClass = isCapital(path[point + 1]) && path.find('.') < point && !isCapital(path[0]) &&
                             path.find("..") == std::string_view::npos && !path.starts_with("rf.");
        return isClass ? end : at;
    }

    /// A function can follow the source file: ", become_leader()", " in exit()".
    [[nodiscard]] std::size_t endOfFunction(std::size_t at) const {
        const std::size_t name = std::min(at + (text_.substr(at, 4) == " in " ? 4 : 2), text_.size());
        const std::size_t end = std::min(text_.find_first_of(" (", name), text_.size());
        return text_.substr(end, 2) == "()" && (name == at + 4 || text_.substr(at, 2) == ", ") ? end + 2 : at;
    }

    void takeWord(std::string_view text) {
        const std::string word = lowerCase(std::string(text));
        const LogToken plain{word};
        if (plain.isAmong(" info debug warn warning trace notice inf dbg wrn trc erro ") || text == "ERROR")
            return push("noise", text);
        // glog's level before the date, and "I'm".
        if (text.size() == 1 && line_.time() && text.end() == text_.begin() + line_.time()->begin)
            return push("noise", text);
        if (word == "m" && isJoined_ && !tokens_.empty() && tokens_.back().is("self"))
            return push("is", text);
        // "Node A"
        if (text.size() == 1 && !tokens_.empty() && tokens_.back().is("server"))
            return push("_", text);
        if (const auto sense = exactSense(word))
            return push(*sense, text);
        // First, since "hearbeat" is also two words.
        if (const std::string meant = corrected(word); meant != word && !senseOf(word))
            return push(senseOf(meant).value_or("_"), text);
        // "votedfor", "sendheartbeat"
        for (std::size_t cut = word.size(); cut-- > 2;) {
            const auto first = exactSense(std::string_view(word).substr(0, cut));
            const std::string rest = word.substr(cut);
            if (first && !first->empty() && (rest.size() > 2 || rest == "id") && senseOf(rest)) {
                push(*first, text.substr(0, cut));
                return push(*senseOf(rest), text.substr(cut));
            }
        }
        push(senseOf(word).value_or("_"), text);
    }

    static std::optional<std::string_view> senseOf(const std::string& word) {
        auto sense = exactSense(word);
        for (std::size_t length = word.size(); !sense && length >= 3; --length)
            sense = exactSense(word.substr(0, length) + "*");
        return sense;
    }

    /// Chinese has no spaces: the longest known word wins.
    std::size_t takeOtherScript(std::string_view text, std::size_t at) {
        constexpr std::size_t kLongest = 12;
        for (std::size_t length = std::min(kLongest, text.size() - at); length > 1; --length) {
            if (const auto sense = exactSense(text.substr(at, length))) {
                push(*sense, text.substr(at, length));
                return at + length;
            }
        }
        std::size_t end = at + 1;
        while (end < text.size() && !beginsCharacter(text[end]))
            ++end;
        if (!tokens_.empty() && tokens_.back().is("_") && tokens_.back().text.end() == text.begin() + at)
            extendLast(text.substr(at, end - at));
        else
            push("_", text.substr(at, end - at));
        return end;
    }

    void takeSign(std::string_view sign, char next) {
        const auto isOneOf = [sign](std::string_view signs) { return signs.find(sign) != std::string_view::npos; };
        // The fields after a quoted message are not part of its sentence.
        if (sign == "\"" && isJoined_ && next == ' ')
            return push(",", sign);
        if (isOneOf("_\"'`\\*#&@$") || (sign == "." && isJoined_ && isAsciiLetter(next)))
            return;
        push(isOneOf("([{") ? "(" : isOneOf(")]}") ? ")" : isOneOf(",;.!|?") ? "," : sign == ":" ? "=" : sign, sign);
    }

    void extendLast(std::string_view text) {
        std::string_view& last = tokens_.back().text;
        last = {last.data(), static_cast<std::size_t>(text.data() + text.size() - last.data())};
    }

    void push(std::string_view sense, std::string_view text) {
        if (sense.empty())
            return;
        for (const auto& [first, second, both] : kPairs) {
            // A topic is separate from the sentence.
            if (second == sense && !tokens_.empty() && tokens_.back().is(first) &&
                (isJoined_ || topicIn(tokens_) + 1 != tokens_.size())) {
                tokens_.back().sense = both;
                isJoined_ = true;
                return extendLast(text);
            }
        }
        depth_ = std::max(depth_ - (sense == ")" ? 1 : 0), 0);
        tokens_.push_back({sense, text, 0, std::exchange(isJoined_, true), depth_});
        depth_ += sense == "(" ? 1 : 0;
    }

    const LineShape& line_;
    std::string_view text_;
    std::vector<LogToken> tokens_;
    /// The end of the noise that is being read.
    std::size_t noise_ = 0;
    int depth_ = 0;
    bool isJoined_ = false;
    bool isInPath_ = false;
};

} // namespace

bool LogToken::isAmong(std::string_view senses) const {
    for (std::size_t at = senses.find(sense); at != std::string_view::npos; at = senses.find(sense, at + 1)) {
        if (at > 0 && senses[at - 1] == ' ' && senses.substr(at + sense.size(), 1) == " ")
            return true;
    }
    return false;
}

std::size_t topicIn(const std::vector<LogToken>& tokens) {
    const auto word = std::find_if(tokens.begin(), tokens.end(),
                                   [](const LogToken& each) { return each.isWord() && each.text.size() > 1; });
    const bool isTopic = word != tokens.end() && word->text.size() > 2 && !word->isAmong(" server self ") &&
                         std::all_of(word->text.begin(), word->text.end(), isCapital);
    return isTopic ? static_cast<std::size_t>(word - tokens.begin()) : tokens.size();
}

std::vector<LogToken> tokensOf(const LineShape& line, bool hasTopics) {
    std::vector<LogToken> tokens = Tokenizer(line).tokens();
    std::size_t topic = hasTopics ? topicIn(tokens) : tokens.size();
    // Including any suffix: "LOG1", "VOTE-2".
    for (bool isFirst = true; topic < tokens.size() && tokens[topic].isAmong(" # - ") != isFirst; ++topic) {
        if (!std::exchange(isFirst, false) && !tokens[topic].isJoined)
            break;
        tokens[topic].sense = "noise";
    }
    return tokens;
}

} // namespace raft
