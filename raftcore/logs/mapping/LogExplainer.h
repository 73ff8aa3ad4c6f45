// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "raftcore/logs/LogReading.h"
#include "raftcore/logs/mapping/LineTable.h"
#include "raftcore/logs/text/LineTemplates.h"
#include "raftcore/trace/LogVerdict.h"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

// Lets the user explain what the lines of a log mean: choose a template, click a word in its example, and say what it
// is. The expressions are generated.

namespace raft {

/// A log, and what its lines mean so far. Each correction rereads the log.
class LogExplainer {
public:
    /// `how` is how the log was read before. Only the beginning of a large log is used: it shows what the lines look
    /// like, and is small enough to reread after each click.
    LogExplainer(std::vector<LogFile> files, const LogReading& how);
    LogExplainer(const LogExplainer&) = delete;
    LogExplainer& operator=(const LogExplainer&) = delete;
    ~LogExplainer() = default;

    [[nodiscard]] const LogMapping& mapping() const { return mapping_; }
    /// False while the log is read just as it would be without a mapping.
    [[nodiscard]] bool needsMapping() const { return hadMapping_ || !mapping_.lines.empty(); }

    [[nodiscard]] LineTable table(const Text::Wording& say) const;
    /// The run that is shown, at its moment; null while no line says anything.
    [[nodiscard]] const Timeline* timeline() const { return runs_.empty() ? nullptr : &*runs_[run_].timeline; }

    /// Chooses a template and optionally one of its words, and shows the run at its example. Invalid positions are
    /// ignored.
    void choose(std::size_t kind, std::optional<std::size_t> word = {});
    /// Shows more of the rows that were left out, and chooses the first of them.
    void showMore();
    /// Shows a run at its first wrong step, or at its end.
    void showRun(std::size_t run);
    /// Applies an answer about the chosen row, by its `id`. Ignores answers that are not on offer.
    void take(const std::string& choice);
    /// Replaces the expression of the chosen row. It must be valid and match the row's example.
    Expected<void> setExpression(const std::string& expression);

private:
    /// A template, as it is read now.
    struct Kind {
        LineTemplate read{};
        /// The expression that matches it; empty for the generic reader.
        std::string expression{};
        /// The expression's position in the mapping; absent if it doesn't come from the mapping.
        std::optional<std::size_t> own{};
        bool isShown = false;
    };
    struct Run {
        LogRun log{};
        LogVerdict verdict{};
        std::optional<Timeline> timeline{};
    };
    using Fields = std::map<std::string, std::string>;

    void readAgain();
    void readKinds();
    void seekExample();
    void seek(std::size_t run, EventIndex events);
    [[nodiscard]] Fields fieldsAt(const LogPlace& place) const;
    [[nodiscard]] Fields fieldsOf(const Kind& kind) const;
    [[nodiscard]] std::string roleOf(const std::string& word) const;
    [[nodiscard]] std::vector<std::string> roleWords() const;
    void markWord(LineTemplate& kind, const std::string& field);
    void correct(LineTemplate kind);
    void keep(MappedLine line, bool replaces);

    [[nodiscard]] std::optional<std::size_t> word() const;
    [[nodiscard]] LineRow rowOf(std::size_t index, const Text::Wording& say) const;
    [[nodiscard]] std::vector<LineQuestion> questions(const Text::Wording& say) const;
    [[nodiscard]] std::string summary(const Text::Wording& say) const;
    void describeRun(LineTable& table, const Text::Wording& say) const;

    std::vector<LogFile> files_;
    std::vector<std::string> names_;
    bool isCut_ = false;
    bool hadMapping_ = false;
    /// True for a format such as JSON Lines, which is not read by keywords.
    bool hasOwnReader_ = false;
    LogMapping mapping_;
    std::vector<LineTemplate> templates_;
    std::vector<Kind> kinds_;
    std::size_t kind_ = 0;
    /// Where the chosen word begins in the example: marks can split and join words.
    std::optional<std::size_t> word_;

    std::size_t lines_ = 0;
    std::size_t understood_ = 0;
    /// The error in a line, if that is why there is no run.
    std::optional<Error> problem_;
    std::vector<Run> runs_;
    /// The run and the last step of each line that has one.
    std::map<LogPlace, std::pair<std::size_t, std::size_t>> steps_;
    std::size_t run_ = 0;
};

/// How to read a log: by the text of a `.raftmap` file or, if that is empty, by the first of the `kept` mappings that
/// fits the lines. Unreadable kept mappings are skipped; errors are those of `mapping`.
std::expected<LogReading, std::vector<Error>> readingOf(const std::vector<LogFile>& files, const std::string& mapping,
                                                        const std::vector<std::string>& kept);

} // namespace raft
