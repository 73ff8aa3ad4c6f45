// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/picture/Joining.h"

namespace scene {

std::string withFullStop(const std::string& text, const Words& words) {
    return raft::fillPlaces(words.translated(QT_TRANSLATE_NOOP("text", "%1.")), {text});
}

std::string beforeSentence(const std::string& text, const std::string& sentence, const Words& words) {
    return text.empty() ? sentence : raft::sideBySide(withFullStop(text, words), sentence);
}

std::string labelled(const std::string& label, const std::string& text, const Words& words) {
    return raft::fillPlaces(words.translated(QT_TRANSLATE_NOOP("text", "%1: %2")), {label, text});
}

std::string clauses(const std::vector<std::string>& parts, const Words& words) {
    //: Two parts of a sentence: "leader, term 2"
    const std::string pattern = words.translated(QT_TRANSLATE_NOOP("text", "%1, %2"));
    std::string all;
    for (const std::string& part : parts)
        all = all.empty() ? part : raft::fillPlaces(pattern, {all, part});
    return all;
}

std::string enumeration(const std::vector<std::string>& items, const Words& words) {
    //: Between things of one kind: "S1, S2, S3"
    return raft::listOf(items, words.translated(QT_TRANSLATE_NOOP("text", ", ")).c_str());
}

} // namespace scene
