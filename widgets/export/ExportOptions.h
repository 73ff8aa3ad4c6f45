// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSettings.h"

#include <functional>
#include <string_view>

/// The options of an export, described once. The command line and the dialog are both made from this table.
namespace raftarium {

/// Sets of `ExportKind` have a bit for each.
constexpr unsigned bitOf(ExportKind kind) { return 1U << static_cast<unsigned>(kind); }
inline constexpr unsigned kForAllKinds = ~0U;

/// What an option allows that takes a moment of the run. The dialog lists the moments for it.
inline constexpr const char* kMomentForms = "'#K' for after K events, or a time such as 1.5s";

struct ExportValue {
    /// As the command line writes it; empty for what holds if the option is not given.
    const char* name;
    /// What the dialog calls it, to be translated in the context "text"; null if the dialog does not offer it.
    const char* label = nullptr;
    /// The kinds of export for which the dialog offers it, and the one ending if it suits only that.
    unsigned kinds = kForAllKinds;
    const char* ending = nullptr;
};

/// What an option cannot be used for, although its kind of file would allow it.
struct ExportLimit {
    bool isNotForSlides = false;
    bool isNotForLessons = false;
    bool (*isSet)(const ExportSettings&) = nullptr;
};

struct ExportOption {
    const char* name;
    /// The value's placeholder in the help text; empty for an option without a value.
    const char* placeholder;
    const char* meaning;
    /// The kinds of file on which it has an effect.
    unsigned kinds;
    /// Stores a value; false if it is not allowed.
    std::function<bool(const std::string& value, ExportSettings& into)> take;
    /// The allowed values in words; empty if they are just the names of `values`.
    std::string allowed{};
    /// What the dialog calls it; null if only the command line has it.
    const char* label = nullptr;
    std::vector<ExportValue> values{};
    ExportLimit limit{};
    /// Whether the dialog offers it beside these other choices; null if it always does.
    bool (*isOffered)(const ExportSettings&, const ExportFormat&) = nullptr;
    /// If its value is a comma-separated list, the words that can stand in it.
    std::vector<const char*> words{};

    [[nodiscard]] bool isFlag() const { return *placeholder == '\0'; }
};

/// In the order of the help text and of the dialog.
const std::vector<ExportOption>& exportOptionTable();

/// The option of this name, which must exist.
const ExportOption& exportOption(std::string_view name);

/// Whether an option has an effect on a file of this format.
bool hasEffect(const ExportOption& option, const ExportSettings& settings, const ExportFormat& format);

} // namespace raftarium
