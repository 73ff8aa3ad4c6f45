// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/formats/JsonFields.h"
#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/logs/lines/LogTime.h"

#include <algorithm>

// Reads the messages of Maelstrom's Raft: its journal, with one object per line, and its nodes' output, where each
// message is a Python object on several lines.

namespace raft {

namespace {

std::optional<Message> maelstromMessage(const Json& body) {
    const std::string type = textIn(body, "type");
    const Term term = countIn(body, "term");
    if (type == "request_vote")
        return Message{0, 0, term, RequestVote{countIn(body, "last_log_index"), countIn(body, "last_log_term")}};
    if (type == "request_vote_res")
        return Message{0, 0, term, RequestVoteReply{isTrueIn(body, "vote_granted")}};
    if (type == "append_entries_res")
        return Message{0, 0, term, AppendEntriesReply{isTrueIn(body, "success")}};
    if (type != "append_entries")
        return std::nullopt;
    AppendEntries append{
        countIn(body, "prev_log_index"), countIn(body, "prev_log_term"), {}, countIn(body, "leader_commit")};
    const Json& entries = listIn(body, "entries");
    for (std::size_t i = 0; i < std::min<std::size_t>(entries.size(), kMostEntries); ++i) {
        Entry entry{countIn(entries[i], "term"), {}};
        if (const Json* operation = fieldIn(entries[i], "op"); operation && operation->is_object())
            entry.content = Shared<Command>(Command::named(shortened(onOneLine(*operation), 80)));
        append.entries.push_back(std::move(entry));
    }
    return Message{0, 0, term, std::move(append)};
}

/// Converts a Python object to JSON: changes the quotes, and the names of three literals.
std::string asJson(std::string_view python) {
    std::string json;
    char quote = '\0';
    for (std::size_t i = 0; i < python.size(); ++i) {
        const char c = python[i];
        if (quote != '\0') {
            const bool isEnd = c == quote;
            json += isEnd ? std::string("\"") : c == '"' ? "\\\"" : std::string(1, c);
            quote = isEnd ? '\0' : quote;
            continue;
        }
        const auto takes = [&](std::string_view word, const char* value) {
            if (python.substr(i, word.size()) != word)
                return false;
            json += value;
            i += word.size() - 1;
            return true;
        };
        if (c == '\'' || c == '"') {
            quote = c;
            json += '"';
        } else if (!takes("True", "true") && !takes("False", "false") && !takes("None", "null")) {
            json += c;
        }
    }
    return json;
}

class MaelstromLines final : public LineReader {
public:
    void begin(const std::string& /*file*/) override { endObject(); }

    void read(LogBook& book) override {
        const std::string_view line = book.content;
        // A node that is killed can leave an object unfinished.
        if (pending_ && (object_.size() > kMostObject || announcedBy(line)))
            endObject();
        if (!pending_) {
            firstLine_ = book.place.line;
            return readFirst(book, line);
        }
        // The object ends when all its braces are closed.
        object_ += line;
        depth_ += std::count(line.begin(), line.end(), '{') - std::count(line.begin(), line.end(), '}');
        if (depth_ > 0)
            return;
        if (const auto message = objectIn(asJson(object_)))
            take(book, *message, *pending_, time_);
        for (std::size_t each = firstLine_; each < book.place.line; ++each)
            book.markUnderstood({book.place.file, each}, book.isUnderstood(book.place));
        endObject();
    }

private:
    static constexpr std::size_t kMostObject = 1'000'000;

    void endObject() {
        pending_.reset();
        object_.clear();
        depth_ = 0;
    }

    /// What a line says about the object that follows it.
    static std::optional<LineKind> announcedBy(std::string_view line) {
        if (line.ends_with(" Sent"))
            return LineKind::send;
        return line.ends_with(" Received") ? std::optional(LineKind::deliver) : std::nullopt;
    }

    void readFirst(LogBook& book, std::string_view line) {
        if (const auto event = line.starts_with('{') ? objectIn(line) : std::nullopt)
            return readEvent(book, *event);
        const auto time = timeIn(Json(std::string(line.substr(0, 26))), 1);
        if (!time)
            return;
        time_ = time;
        pending_ = announcedBy(line);
    }

    static void readEvent(LogBook& book, const Json& event) {
        const std::string type = textIn(event, "type");
        std::optional<Time> time;
        if (const Json* said = fieldIn(event, "time"))
            time = timeIn(*said, 1);
        if (type == "kill" && !textIn(event, "node").empty())
            return book.add({.time = time, .server = textIn(event, "node"), .kind = LineKind::stop});
        const Json* message = fieldIn(event, "message");
        if (!message)
            return;
        if (type == "send" || type == "recv" || type == "lost")
            take(book, *message,
                 type == "send"   ? LineKind::send
                 : type == "recv" ? LineKind::deliver
                                  : LineKind::lose,
                 time);
    }

    static void take(LogBook& book, const Json& said, LineKind kind, std::optional<Time> time) {
        const Json* body = fieldIn(said, "body");
        auto message = body ? maelstromMessage(*body) : std::nullopt;
        if (!message)
            return;
        // Only the receiver's log has a number for the message. An answer names the request.
        const std::string id = textIn(*body, "msg_id") + "/" + textIn(*body, "in_reply_to");
        SaidMessage each{id, textIn(said, "src"), textIn(said, "dest"), std::move(*message)};
        book.add({.time = time,
                  .server = kind == LineKind::deliver ? each.to : each.from,
                  .kind = kind,
                  .message = std::move(each)});
    }

    /// Whether the object that follows was sent or delivered; absent if no object follows.
    std::optional<LineKind> pending_;
    std::optional<Time> time_;
    std::size_t firstLine_ = 0;
    std::string object_;
    std::ptrdiff_t depth_ = 0;
};

} // namespace

std::unique_ptr<LineReader> readerOfMaelstrom() { return std::make_unique<MaelstromLines>(); }

} // namespace raft
