// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/lessons/LessonPlayer.h"
#include "widgets/scene/panels/SlideText.h"

#include <QLabel>

/// A question for a whole class.
namespace raftarium {

/// Shows a lesson's caption and its open question in large type, without hints, and afterwards the actual answer with
/// its reason. It has no text while the run is at a different moment. For screen readers it is a label.
class QuestionBoard : public QLabel {
public:
    /// The arguments must outlive this object.
    QuestionBoard(const LessonPlayer& lessons, const ViewState& view, QWidget* parent = nullptr);

    /// Sets the font size, in pixels.
    void setLetters(double pixels);
    /// What it shows while there is no lesson.
    void setLectureText(const scene::SlideText& text);
    /// A message to the presenter, which stands below a lecture's text.
    void setNews(const QString& news);
    /// True if it has something to show, if only an empty caption.
    [[nodiscard]] bool isInUse() const { return !shown_.empty(); }
    [[nodiscard]] scene::Picture picture() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();
    [[nodiscard]] scene::SlideText paragraphs() const;

    const LessonPlayer& lessons_;
    const ViewState& view_;
    scene::SlideText lectureText_;
    std::string news_;
    scene::SlideText shown_;
    double letters_ = scene::kSmallestText;
};

} // namespace raftarium
