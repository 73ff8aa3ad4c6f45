// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/LessonFile.h"

// Every line of a lesson or lecture is shown, is private, or is reported. The reader says here what it has used, and
// all the rest is reported. So a line cannot vanish because nobody thought of its kind.

namespace raft {

class LineAccount {
public:
    /// The lines must outlive this object.
    explicit LineAccount(const EditedLines& lines) : lines_(lines), fates_(lines.count() + 2, Fate::unused) {}

    /// These lines are shown, are private, or have a notice of their own.
    void use(LineRange range);
    /// They are shown only if the file is a lecture.
    void useOnSlide(LineRange range);
    /// Something in them is not shown, whatever else they have.
    void drop(LineRange range);

    /// Adds the notices for all lines that are not shown.
    void report(LessonFile& file) const;

private:
    /// Of several fates of a line, the last in this list counts.
    enum class Fate : std::uint8_t { unused, used, onSlide, dropped };
    void set(LineRange range, Fate fate);

    const EditedLines& lines_;
    /// By the number of the line.
    std::vector<Fate> fates_;
};

/// Adds the notices for what version 1.0.0 read differently because of the file's structure.
void reportUpgrade(LessonFile& file, const EditedLines& lines);

/// Adds a notice of that kind, unless the file is marked. `advice` has %1 for the mark.
void addUpgradeNotice(LessonFile& file, LineRange lines, const char* problem, const char* advice);

} // namespace raft
