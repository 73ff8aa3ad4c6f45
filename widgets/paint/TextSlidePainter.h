// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/SheetPainter.h"
#include "widgets/scene/panels/TextSlidePicture.h"

#include <QImage>

class QPainter;

/// A lecture's slide without a stage.
namespace raftarium {

/// The file that a slide's picture names, from the lecture's folder on.
QString pathOfPicture(const std::string& picture, const std::string& folder);
/// Whether it names no file, but an address such as https://….
bool isAddress(const std::string& picture);
/// Null if it cannot be read.
QImage pictureForSlide(const std::string& picture, const std::string& folder);

class TextSlidePainter {
public:
    /// Reads the pictures. With `isTitle`, the slide opens a lecture.
    TextSlidePainter(std::string title, raft::TextSlide slide, const std::string& folder, bool isTitle);

    /// The same slide with other words. Its pictures are not read again.
    [[nodiscard]] TextSlidePainter withWords(std::string title, std::vector<std::string> paragraphs) const;

    [[nodiscard]] const std::string& title() const { return title_; }
    [[nodiscard]] const raft::TextSlide& slide() const { return slide_; }
    [[nodiscard]] bool isTitle() const { return isTitle_; }
    /// Those that can be read. The slide is laid out without the others.
    [[nodiscard]] const std::vector<QImage>& pictures() const { return pictures_; }

    [[nodiscard]] scene::TextSlidePicture layout(const scene::Canvas& canvas) const;
    [[nodiscard]] IllustratedSheet sheet(const scene::Canvas& canvas) const;
    void paint(QPainter& painter, const scene::Canvas& canvas) const;

private:
    std::string title_;
    raft::TextSlide slide_;
    bool isTitle_;
    std::vector<QImage> pictures_;
};

} // namespace raftarium
