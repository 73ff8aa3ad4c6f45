// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QRect>
#include <QSize>

/// The layout of the window, computed from its size.
namespace raftarium {

/// How much room a window has, by its logical size divided by the text scale.
enum class Room {
    tight, ///< less than 960×560: the whole footer in one row
    small, ///< the column is closed; a panel's name opens that panel alone
    usual, ///< from 1280×660, which a laptop leaves between title bar and task bar: a column of tabs
    wide,  ///< from 1760×1000: a wider column, and a panel above the strip
};

Room roomOf(QSize window, double textScale);

/// The largest text scale for a window of this size, at least 1: the window must still count as 640×400.
double largestText(QSize window);

/// Whether there is room for a panel beside the stage or, in an upright window, below it; if not, the panel opens in a
/// window of its own.
bool hasRoomBeside(QSize window, double textScale, std::size_t servers);

struct LayoutNeeds {
    Room room = Room::usual;
    double textScale = 1;
    /// The heights of the timeline strip with its buttons, and of the sentence under the stage.
    int foot = 0;
    int sentence = 0;
    /// The height of the presenter's notes under the stage; 0 for none.
    int notes = 0;
    /// The column's cards: the preferred height of the upper one, 0 for none, and whether there is a lower one.
    int upper = 0;
    bool lower = false;
    /// Whether a panel is in the main area; the stage is then the upper card.
    bool hasBig = false;
    /// Whether a panel is shown above the strip.
    bool above = false;
    /// The column's width, and the upper card's share of its height, if the user has set them; else 0.
    int column = 0;
    double upperShare = 0;
    /// Whether the column has a lesson, which gets the room that it needs.
    bool hasLesson = false;
    /// The width that the tabs of the column need.
    int tabs = 0;
};

/// The places of all parts. An empty rectangle means that the part is not shown.
struct Arrangement {
    QRect big;      ///< the main area, without the notes and the sentence
    QRect notes;    ///< under it, on the same card
    QRect sentence; ///< under both, on the same card
    QRect upper;
    QRect lower;
    QRect above;
    QRect foot;
};

/// The gap between two cards, and around them.
inline constexpr int kCardGap = 8;

/// The stage keeps off the rounded corners at the top of its card.
inline QRect stageIn(const QRect& card) { return card.adjusted(3, 3, -3, 0); }

/// Lays out an area of this size. The stage always stays the largest part, unless there is a lesson or a panel is in
/// the main area: first a wide column shrinks, then the card above the strip gives way, then the rest of the column.
Arrangement arrange(QSize area, const LayoutNeeds& needs);

} // namespace raftarium
