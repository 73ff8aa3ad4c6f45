// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/Explain.h"
#include "raftcore/values/Text.h"

#include <string>

/// The text of pictures, in the user's language.
namespace scene {

/// A catalogue of text. This base class speaks English, using the templates themselves; a translated one overrides
/// `translated`. The templates in this folder are marked with QT_TRANSLATE_NOOP, scope "text".
class Words {
public:
    Words() = default;
    Words(const Words&) = default;
    Words& operator=(const Words&) = default;
    virtual ~Words() = default;

    /// The template in the user's language, still with its placeholders %1 to %9.
    virtual std::string translated(const std::string& source) const { return source; }

    /// The text in the user's language, with its arguments filled in.
    std::string say(const raft::Text& text) const;

    /// A value made by `raft::asFigure` or `raft::milliseconds`: "12.5", "12,5".
    std::string figure(const std::string& value) const { return say({"%1", {value}}); }

    /// The place of a rule in the paper or the dissertation: "Figure 2, §5.3", "unlike D 4.1".
    std::string section(std::string text) const;

    /// An error on one line: where, what is wrong, what is allowed.
    std::string problem(const raft::Error& error) const;
    /// The error as a sentence about a refused action: "S1 is stopped; restart it first". The cluster is used to check
    /// whether the error is about a server, whose name then begins the sentence.
    std::string refusal(const raft::Error& error, const raft::Cluster& cluster) const;

    /// An event in a few words, including the server's name: "S2 starts an election, term 3".
    std::string headline(const raft::Headline& headline) const;

private:
    std::string withAllowed(const std::string& line, const raft::Error& error) const;
};

} // namespace scene
