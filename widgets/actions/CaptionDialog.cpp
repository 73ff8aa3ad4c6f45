// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/actions/CaptionDialog.h"

#include "widgets/controls/AnswerButtons.h"
#include "widgets/controls/Setup.h"

#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QVBoxLayout>

// The caption is a single line, in which Enter accepts the dialog; notes can have several lines.

namespace raftarium {

/// The width of the dialog in characters: a caption is about one sentence long.
static constexpr int kLetters = 70;
static constexpr int kNoteLines = 4;

CaptionDialog::CaptionDialog(const QString& caption, const QString& notes, QWidget* parent)
    : QDialog(parent)
    , caption_(named("caption", new QLineEdit(caption)))
    , notes_(named("notes", new QPlainTextEdit(notes))) {
    setObjectName(QStringLiteral("captionDialog"));
    setWindowTitle(tr("Bookmark"));
    caption_->selectAll();
    notes_->setTabChangesFocus(true);
    notes_->setFixedHeight((kNoteLines + 1) * notes_->fontMetrics().lineSpacing());
    auto* captionLabel = new QLabel(tr("A caption for this moment:"));
    captionLabel->setBuddy(caption_);
    auto* notesLabel = new QLabel(tr("Notes for you only, shown at this moment while you present:"));
    notesLabel->setBuddy(notes_);
    notesLabel->setWordWrap(true);
    auto* buttons = new AnswerButtons(tr("OK"), this);
    auto* column = new QVBoxLayout(this);
    addWidgets(*column, {captionLabel, caption_, notesLabel, notes_, buttons});
    setMinimumWidth(kLetters * fontMetrics().averageCharWidth());
}

QString CaptionDialog::caption() const { return caption_->text(); }

QString CaptionDialog::notes() const { return notes_->toPlainText().trimmed(); }

} // namespace raftarium
