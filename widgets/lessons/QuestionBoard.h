// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/lessons/LessonPlayer.h"

#include <QLabel>

/// A question for a whole class.
namespace raftarium {

/// Shows a lesson's story and its open question in large type, without hints, and afterwards the actual answer with its
/// reason. Hidden while there is no lesson, or the run is at a different moment.
class QuestionBoard : public QLabel {
public:
    /// The arguments must outlive this object.
    QuestionBoard(const LessonPlayer& lessons, const ViewState& view, QWidget* parent = nullptr);

    /// Sets the font size, in pixels.
    void setLetters(int pixels);

private:
    void refresh();
    [[nodiscard]] QString html() const;
    [[nodiscard]] QString choicesHtml(const std::vector<std::string>& choices, std::size_t chosen, bool isAnswer) const;
    [[nodiscard]] QString outcomeHtml(const scene::LessonOutcome& outcome, bool isAlone) const;
    /// A paragraph as HTML. `size` is relative to the font size.
    [[nodiscard]] QString paragraph(const std::string& text, double size, scene::Color color) const;

    const LessonPlayer& lessons_;
    const ViewState& view_;
    int letters_ = 28;
};

} // namespace raftarium
