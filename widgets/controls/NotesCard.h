// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QScrollArea>

class QLabel;

/// The presenter's notes.
namespace raftarium {

/// Shows notes in type large enough to read at arm's length. Long notes scroll.
class NotesCard : public QScrollArea {
public:
    explicit NotesCard(QWidget* parent = nullptr);

    /// Shows these notes from their beginning.
    void setNotes(const QString& notes);
    [[nodiscard]] QString notes() const;
    /// Sets the font size, in pixels.
    void setLetters(int pixels);
    /// The height needed to show all notes at this width.
    [[nodiscard]] int heightFor(int width) const;

private:
    QLabel* text_;
};

} // namespace raftarium
