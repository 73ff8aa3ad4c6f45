// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/trace/TesterLines.h"

#include "raftcore/values/Letters.h"

// Phrases are searched anywhere in a line, since loggers add a time and a source file.

namespace raft {

static constexpr const char* kTwoLeadersPhrase = "(>1) leaders";

static bool hasPhrase(std::string_view line, const char* phrase) { return line.find(phrase) != std::string_view::npos; }

TestLine testLineOf(std::string_view line) {
    const auto has = [line](const char* words) { return hasPhrase(line, words); };
    const auto begins = [line](std::string_view words) { return line.starts_with(words); };
    if (has("Test (") || (begins("Test: ") && trimmed(line).ends_with("...")))
        return TestLine::title;
    if (has("... Passed") || begins("ok ") || begins("FAIL") || begins("--- FAIL") || begins("--- PASS") ||
        begins("=== RUN") || trimmed(line) == "PASS")
        return TestLine::end;
    // Go indents what a test says when it fails.
    const std::string_view words = trimmed(line);
    const bool isOfTester =
        (begins(" ") || begins("\t")) && (words.starts_with("test_test.go:") || words.starts_with("config.go:"));
    const bool isVerdict = isOfTester || begins("Fatal: ") || propertyInVerdict(line) || has("apply error") ||
                           has("failed to reach agreement") || has("expected one leader, got none") ||
                           has("expected no leader") || begins("panic: ") || begins("fatal error: ");
    return isVerdict ? TestLine::verdict : TestLine::none;
}

std::optional<Property> propertyInVerdict(std::string_view verdict) {
    if (hasPhrase(verdict, kTwoLeadersPhrase))
        return Property::electionSafety;
    if (hasPhrase(verdict, "apply error: commit index=") || hasPhrase(verdict, "committed values do not match"))
        return Property::stateMachineSafety;
    return std::nullopt;
}

std::optional<Rule> ruleInVerdict(std::string_view verdict) {
    return hasPhrase(verdict, "apply out of order") ? std::optional(Rule::allServers1) : std::nullopt;
}

std::string twoLeadersVerdict(Term term, std::size_t leaders) {
    return "term " + number(term) + " has " + number(leaders) + " " + kTwoLeadersPhrase;
}

std::optional<Term> termWithTwoLeaders(std::string_view verdict) {
    const std::string_view before = verdict.substr(0, verdict.find(" has "));
    return verdict.ends_with(kTwoLeadersPhrase) ? numberIn(before.substr(before.rfind(' ') + 1)) : std::nullopt;
}

} // namespace raft
