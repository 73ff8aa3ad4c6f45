// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QMarginsF>
#include <QRectF>
#include <QString>

#include <optional>
#include <vector>

/// The content of a PowerPoint file. All lengths are points, on slides of 960 × 540.
namespace raftarium::pptx {

/// Slides name colours by their role, so they follow the theme of a deck into which they are pasted.
enum class Ink : std::uint8_t { plain, quiet, accent };

struct Run {
    QString text;
    bool isBold = false;
};

struct Paragraph {
    std::vector<Run> runs{};
    Ink ink = Ink::plain;
    /// For a point of a list: its number, or 0 for a bullet.
    std::optional<int> point{};
    /// The number of points that it stands below.
    int depth = 0;
    Qt::Alignment alignment = Qt::AlignLeft;
};

struct TextBox {
    QRectF place{};
    double fontSize = 0;
    std::vector<Paragraph> paragraphs{};
    QMarginsF margins{};
    /// Code has a ground, letters of one width, and no gaps between its lines.
    bool isCode = false;
};

struct Table {
    QRectF place{};
    std::vector<double> columns{};
    std::vector<double> rows{};
    /// Row by row. Their places do not count.
    std::vector<TextBox> cells{};
};

struct Picture {
    QRectF place{};
    QString description{};
    QByteArray png{};
    /// If there is one, it plays when the slide appears. The picture lies on top of it, and waits for its end together
    /// with the slide's text. So a program that plays nothing shows the picture.
    QByteArray mp4{};
    /// Its first frame, as a PNG.
    QByteArray poster{};
    int milliseconds = 0;
};

struct Page {
    bool isTitle = false;
    /// If it has no paragraphs, the body is the slide's title in outlines and for screen readers.
    TextBox title{};
    TextBox body{};
    /// Only the first can have a clip.
    std::vector<Picture> pictures{};
    QString notes{};
    /// Code, and the text that follows code or a table.
    std::vector<TextBox> moreText{};
    std::vector<Table> tables{};
};

/// What all slides share.
struct Properties {
    QString title;
    /// Such as "zh-CN".
    QString language;
    QColor ground;
    QColor panel;
    QColor ink;
    QColor quiet;
    QColor accent;
};

} // namespace raftarium::pptx
