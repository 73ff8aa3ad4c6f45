// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/Explain.h"
#include "widgets/scene/picture/Words.h"

#include <QStringList>

/// Translated texts of the core and the scene.
namespace raftarium {

/// The translated text, with its arguments filled in: pictureWords().say(), for widgets.
QString sayText(const raft::Text& text);

/// Translates texts that are stored with a run into the window's language.
raft::Text::Wording logWording();

/// The translated template, with its placeholders.
QString translatedTemplate(const std::string& source);

/// A value made by `raft::asFigure` or `raft::milliseconds`, with the language's decimal separator.
QString figureText(const std::string& number);

/// The place of a rule in the paper, from `raft::RuleText`.
QString sectionWords(const char* section);

/// An event in a few words, including the server's name: "S2 starts an election, term 3".
QString headlineWords(const raft::Headline& headline);

/// The translated error on one line: "/servers: there is none; allowed: 1 to 101".
QString errorText(const raft::Error& error);
/// The same for several errors, one line each.
QStringList errorTexts(const std::vector<raft::Error>& errors);

/// The error as a sentence about an attempted action: "S1 is stopped; restart it first". The cluster is used to check
/// whether the error is about a server, whose name then begins the sentence.
QString errorText(const raft::Error& error, const raft::Cluster& cluster);

/// The translated words for pictures.
const scene::Words& pictureWords();

} // namespace raftarium
