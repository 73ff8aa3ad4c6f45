// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/logs/ShownLogs.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/picture/Words.h"

#include <array>

/// The key that explains the looks of entries.
namespace scene {

inline constexpr const char* kEntryFields = QT_TRANSLATE_NOOP("text", "Entries: term, command");
inline constexpr const char* kNotOnDisk = QT_TRANSLATE_NOOP("text", "not on disk yet");
inline constexpr const char* kSwapFailed = QT_TRANSLATE_NOOP("text", "compare failed: no effect");
/// The looks of an entry, with their names for a key.
inline constexpr std::array<std::pair<EntryState, const char*>, 3> kEntryKey{
    {{EntryState::uncommitted, QT_TRANSLATE_NOOP("text", "not committed")},
     {EntryState::committed, QT_TRANSLATE_NOOP("text", "committed, server unaware")},
     {EntryState::known, QT_TRANSLATE_NOOP("text", "committed")}}};

/// A slide or a video has no legend, and nobody to explain its entries.
inline bool needsEntryKey(const Frame& frame) {
    return frame.options.presentation && !frame.options.inWindow && !frame.options.lesson.isOpen;
}

/// The signs that entries on the stage carry, with their names for a key.
std::vector<std::pair<EntrySign, const char*>> signsIn(const StageFacts& facts);
/// Draws an entry's sign or, if it has none, its look. `size` is that of the key's font.
void drawKeySample(Sketch& sketch, Point center, double size, const EntryFact& sample);

/// Draws as much of the key as there is room for, at the right end of this line. `hasTerms` is whether the cells show
/// their terms.
void drawEntryKey(Sketch& sketch, const Rect& line, const StageFacts& facts, const ShownLogs& logs, bool hasTerms,
                  Font font, const Words& words);

} // namespace scene
