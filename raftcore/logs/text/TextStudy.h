// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/lines/LogFile.h"
#include "raftcore/logs/text/LineMeaning.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

// Analyses a text log as a whole, before its lines are read. Internal to raftcore/logs.

namespace raft {

/// What is known about the lines of one template.
struct KnownTemplate {
    /// Its number, from 1; 0 until it is understood.
    std::uint32_t kind = 0;
    /// A bit for each slot whose values can all be server numbers.
    std::uint32_t areSmall = ~0U;
    LineMeaning meaning{};
    /// Its words may come from a test program.
    bool mayBeTest = false;
    bool mentionsSnapshots = false;
    bool mentionsShards = false;
};

/// A file, or a container within one.
struct LogSource {
    /// The name of the file without its extension, or of the container.
    std::string name{};
    /// The server whose lines it holds; empty if it holds those of several.
    std::string owner{};
    /// Nothing shows that it holds the lines of one server alone.
    bool isOwnerGuessed = false;
};

/// Learns from the beginnings of a log's files which values are servers and terms, and whose lines each file holds.
class TextStudy {
public:
    explicit TextStudy(const std::vector<LogFile>& files);

    /// Splits a line into `shape`, and returns its template.
    const KnownTemplate& templateOf(std::string_view line, LineShape& shape);
    const LogSource& sourceOf(std::size_t file, const LineShape& shape);
    /// The tokens of a line with their uses, as its template has them.
    [[nodiscard]] std::vector<UsedToken> usesOf(const LineShape& shape, const KnownTemplate& known) const {
        return usesIn(shape, known.areSmall, habits_);
    }
    /// The entries of the log that a line prints; nothing if it may be only a part, or their terms cannot be
    /// identified.
    [[nodiscard]] std::optional<std::vector<Entry>> entriesIn(const LineMeaning& meaning, const LineShape& shape) const;
    /// The role that a line reports, as a word or a number.
    [[nodiscard]] std::optional<Role> roleIn(const LineMeaning& meaning, const LineShape& shape) const;
    [[nodiscard]] const LogHabits& habits() const { return habits_; }
    /// True if lines of several kinds begin with this server.
    [[nodiscard]] bool isServer(const std::string& name) const { return servers_.contains(name); }
    /// False if only a few lines print a time, which is then not the logger's.
    [[nodiscard]] bool isTimed() const { return isTimed_; }
    /// True if each of several files holds the lines of several servers.
    [[nodiscard]] bool areFilesRuns() const { return areFilesRuns_; }

private:
    struct Sample {
        std::size_t file = 0;
        std::string_view line{};
    };

    void learnPrefixes();
    void learnColumns();
    void learnTermColumn();
    void learnOwners();
    void learnRoles();
    void learnEntries();
    bool hasWordNames();
    /// Clears the templates' meanings, so that they are derived again with what was learned since.
    void forgetMeanings();
    /// Calls `take` with each sample, its shape and what it means.
    void forEachSample(const auto& take);

    std::vector<Sample> samples_;
    std::vector<std::string> names_;
    std::map<std::uint64_t, KnownTemplate> templates_;
    std::map<std::pair<std::size_t, std::string>, LogSource> sources_;
    std::set<std::string> servers_;
    std::uint32_t kinds_ = 0;
    LinePatterns patterns_;
    LogHabits habits_;
    bool hasShortCounts_ = false;
    bool isTimed_ = false;
    bool areFilesRuns_ = false;
    /// Which field of a printed entry is its term, where the fields have no names.
    std::optional<std::size_t> termField_;
    /// The templates whose lists grow and keep their first entry, as logs do.
    std::set<std::uint64_t> growingLists_;
    /// Some entries are printed without the names of their fields, so commands with names cannot be compared with them.
    bool hasPlainEntries_ = false;
};

/// The server or the group at a spot of a line; empty for −1, which means none.
std::string nameAt(const Spot& spot, const LineShape& shape);

} // namespace raft
