// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/formats/JsonFields.h"
#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/logs/lines/TextPattern.h"

#include <algorithm>
#include <map>
#include <utility>

// Reads logs for ShiViz: the first line is the expression that matches each event, with its host and its vector clock.
// These logs give the order of events, but nothing about Raft.

namespace raft {

namespace {

struct HostEvent {
    std::string host;
    LogPlace place;
    LogLine line;
    std::map<std::string, std::uint64_t> clock;

    /// How many events of another host it has seen.
    [[nodiscard]] std::uint64_t seen(const std::string& other) const {
        const auto found = clock.find(other);
        return found == clock.end() ? 0 : found->second;
    }
};

using Hosts = std::map<std::string, std::vector<HostEvent>>;

/// The latest event of another host that first becomes visible in this event, through the last message; null if there
/// is none.
const HostEvent* causeOf(const Hosts& hosts, const std::string& host, std::size_t at) {
    const HostEvent& event = hosts.at(host)[at];
    std::vector<const HostEvent*> news;
    for (const auto& [other, events] : hosts) {
        const std::uint64_t count = event.seen(other);
        if (other == host || count <= (at == 0 ? 0 : hosts.at(host)[at - 1].seen(other)))
            continue;
        const auto found =
            std::partition_point(events.begin(), events.end(),
                                 [&, name = &other](const HostEvent& each) { return each.seen(*name) < count; });
        if (found != events.end() && found->seen(other) == count)
            news.push_back(&*found);
    }
    // A message also carries what its sender has seen of other hosts.
    const auto isLast = [&news](const HostEvent* one) {
        return std::none_of(news.begin(), news.end(), [one](const HostEvent* other) {
            return other != one && other->seen(one->host) >= one->seen(one->host);
        });
    };
    const auto last = std::find_if(news.begin(), news.end(), isLast);
    return last == news.end() ? nullptr : *last;
}

class ShivizLines final : public LineReader {
public:
    void begin(const std::string& /*file*/) override {
        text_.clear();
        isShiviz_ = false;
        lines_ = 0;
    }

    void read(LogBook& book) override {
        if (++lines_ == 1) {
            expression_ = std::string(book.content);
            isShiviz_ =
                expression_.find("(?<host>") != std::string::npos && expression_.find("(?<clock>") != std::string::npos;
        } else if (isShiviz_ && lines_ >= kFirstLine) {
            text_.append(book.content).append("\n");
        }
    }

    void end(LogBook& book) override {
        if (!isShiviz_)
            return;
        const auto pattern = TextPattern::compile(expression_);
        if (!pattern)
            return;
        const std::vector<std::string>& names = pattern->names();
        const auto groupOf = [&names](const char* name) {
            return static_cast<std::size_t>(std::find(names.begin(), names.end(), name) - names.begin());
        };
        const std::size_t host = groupOf("host");
        const std::size_t clock = groupOf("clock");
        const std::size_t event = groupOf("event");
        book.markUnderstood({book.place.file, 1});
        Hosts hosts;
        std::vector<std::string_view> groups;
        const auto linesTo = [](const char* from, const char* to) {
            return static_cast<std::size_t>(std::count(from, to, '\n'));
        };
        std::string_view rest = text_;
        std::size_t line = kFirstLine;
        for (std::size_t end = pattern->find(rest, groups); end != std::string_view::npos && end != 0;
             end = pattern->find(rest, groups)) {
            HostEvent found;
            found.place = {book.place.file, line + linesTo(rest.data(), groups[host].data())};
            found.host = found.line.server = printable(groups[host]);
            found.line.text = shortened(printable(groups[event < groups.size() ? event : host]), 300);
            if (const auto said = objectIn(groups[clock])) {
                for (const auto& item : said->items())
                    found.clock[item.key()] = countIn(*said, item.key().c_str());
            }
            if (event < groups.size() && !groups[event].empty())
                book.markUnderstood({book.place.file, line + linesTo(rest.data(), groups[event].data())});
            hosts[found.line.server].push_back(std::move(found));
            line += linesTo(rest.data(), rest.data() + end);
            rest.remove_prefix(end);
        }
        merge(book, hosts);
    }

private:
    /// Events begin here; the second line is the delimiter between executions.
    static constexpr std::size_t kFirstLine = 3;

    /// An event comes after everything that its clock has seen. If clocks contradict each other, the first host goes
    /// next.
    static void merge(LogBook& book, Hosts& hosts) {
        std::map<std::string, std::size_t> taken;
        const auto isNext = [&](const std::string& host, const HostEvent& event) {
            return std::all_of(event.clock.begin(), event.clock.end(), [&](const auto& seen) {
                const auto other = hosts.find(seen.first);
                const std::size_t at = taken[seen.first];
                return seen.first == host || other == hosts.end() || at >= other->second.size() ||
                       other->second[at].clock[seen.first] > seen.second;
            });
        };
        for (bool isAnyLeft = true, hasMoved = true; isAnyLeft;) {
            const bool isStuck = !std::exchange(hasMoved, false);
            isAnyLeft = false;
            for (auto& [host, events] : hosts) {
                std::size_t& at = taken[host];
                while (at < events.size() && (isNext(host, events[at]) || (isStuck && !hasMoved))) {
                    const HostEvent* cause = causeOf(hosts, host, at);
                    HostEvent& event = events[at++];
                    if (cause)
                        event.line.cause = cause->place;
                    book.place = event.place;
                    book.add(std::move(event.line));
                    hasMoved = true;
                }
                isAnyLeft = isAnyLeft || at < events.size();
            }
        }
    }

    std::string expression_;
    std::string text_;
    bool isShiviz_ = false;
    std::size_t lines_ = 0;
};

} // namespace

std::unique_ptr<LineReader> readerOfShiviz() { return std::make_unique<ShivizLines>(); }

} // namespace raft
