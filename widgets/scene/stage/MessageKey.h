// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/stage/MessageGlyph.h"

/// Names the kinds of some messages, so that a still picture or a video can be read without the legend.
namespace scene {

inline constexpr const char* kDelayedMessage = QT_TRANSLATE_NOOP("text", "delayed message");

class MessageKey {
public:
    MessageKey(const std::vector<MessageFact>& messages, double fontSize, const Canvas& canvas);

    [[nodiscard]] static double lineHeight(double fontSize);
    /// With one kind in each line; without height if there are no messages.
    [[nodiscard]] Size size() const;
    /// Draws as many kinds as fit, line by line.
    void draw(Sketch& sketch, const Rect& place) const;

private:
    struct Item {
        MessageFact sample;
        std::string name;
        double width = 0;
    };

    Font font_;
    double glyph_;
    std::vector<Item> items_;
};

} // namespace scene
