// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lesson.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/scene/picture/Canvas.h"

#include <QImage>

class QPainter;

/// A lecture's slide without a stage.
namespace raftarium {

/// The file that a slide's picture names, from the lecture's folder on.
QString pathOfPicture(const std::string& picture, const std::string& folder);

class TextSlidePainter {
public:
    /// Reads the picture. With `isTitle`, the slide opens a lecture.
    TextSlidePainter(std::string title, raft::TextSlide slide, const std::string& folder, bool isTitle);

    [[nodiscard]] const std::string& title() const { return title_; }
    [[nodiscard]] const raft::TextSlide& slide() const { return slide_; }
    [[nodiscard]] bool isTitle() const { return isTitle_; }
    /// Null if the slide has none, or if it cannot be read.
    [[nodiscard]] const QImage& picture() const { return picture_; }
    /// Says that the picture cannot be read; empty if all is well.
    [[nodiscard]] QString problem() const;

    /// A problem stands in place of the picture.
    [[nodiscard]] IllustratedSheet sheet(const scene::Canvas& canvas) const;
    void paint(QPainter& painter, const scene::Canvas& canvas) const;

private:
    std::string title_;
    raft::TextSlide slide_;
    bool isTitle_;
    QImage picture_;
};

} // namespace raftarium
