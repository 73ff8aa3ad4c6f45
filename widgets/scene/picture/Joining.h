// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Typesetting.h"
#include "widgets/scene/picture/Words.h"

#include <vector>

/// Puts texts that are already translated together, with the punctuation of the user's language.
namespace scene {

std::string withFullStop(const std::string& text, const Words& words);
/// A caption or another text without a full stop, and then a sentence. The first may be empty.
std::string beforeSentence(const std::string& text, const std::string& sentence, const Words& words);
/// "S1: follower"
std::string labelled(const std::string& label, const std::string& text, const Words& words);
/// Parts of a sentence, with commas between them: "leader, term 2".
std::string clauses(const std::vector<std::string>& parts, const Words& words);
/// Things of one kind: "S1, S2". Chinese has a comma of its own for them.
std::string enumeration(const std::vector<std::string>& items, const Words& words);

} // namespace scene
