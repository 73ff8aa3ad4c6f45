// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QImage>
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
    /// Shows a heading and a picture to the right of the notes; nothing if the heading is empty.
    void setAside(const QString& heading, const QImage& picture);
    [[nodiscard]] bool hasAside() const;
    /// Sets the font size, in pixels.
    void setLetters(int pixels);
    /// The height needed to show all notes at this width.
    [[nodiscard]] int heightFor(int width) const;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void placeAside();

    QLabel* text_;
    QLabel* heading_;
    QLabel* next_;
    QImage picture_;
};

} // namespace raftarium
