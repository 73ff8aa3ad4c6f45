// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/panels/Arrangement.h"

#include <algorithm>
#include <cmath>

// Classifies window sizes and divides the area among the parts.

namespace raftarium {

namespace {

struct RoomRow {
    QSize least;
    /// The width of the column at a text scale of 1.
    int column;
};

/// In the order of `Room`.
constexpr RoomRow kRooms[]{{{0, 0}, 340}, {{960, 560}, 340}, {{1280, 660}, 400}, {{1760, 1000}, 480}};

constexpr QSize kLeastWindow{640, 400};
constexpr QSize kLeastBeside{853, 480};
/// With more servers than this, a panel fits beside the stage only in a window of at least the usual size.
constexpr std::size_t kManyServers = 9;
constexpr int kLessonColumn = 440;
/// In an upright window from this size on, a panel stands below the stage, up to this height and these shares.
constexpr QSize kLeastUpright{640, 680};
constexpr int kBelowStage = 336;
constexpr double kLessonShare = 0.505;
constexpr double kPanelShare = 0.38;
constexpr int kAboveStrip = 240;
constexpr int kLeastAboveStrip = 140;
/// With a lesson below it, the stage shares its room with a panel only if it keeps this height.
constexpr int kLeastAboveLesson = 280;
/// The stage keeps at least this share of the width and of the height.
constexpr double kStageShare = 0.55;
/// The upper card gets its preferred height, up to this share of the column's height.
constexpr double kMostOfColumn = 0.7;
/// The stage's share of the column's height while a panel is in the main area.
constexpr double kStageInColumn = 0.42;

bool isAtLeast(QSize window, double textScale, QSize least) {
    // Allow for rounding: 1280×720 at 1.5 is 853.3×480.
    return window.width() / textScale >= least.width() - 0.5 && window.height() / textScale >= least.height() - 0.5;
}

bool isUpright(QSize area) { return area.height() > 0.85 * area.width(); }

int scaled(int pixels, double textScale) { return static_cast<int>(std::lround(pixels * textScale)); }

bool isStageLargest(const Arrangement& places) {
    const auto areaOf = [](const QRect& place) { return place.width() * place.height(); };
    const QRect others[]{places.notes, places.upper, places.lower, places.above, places.foot};
    return std::all_of(std::begin(others), std::end(others),
                       [&](const QRect& other) { return areaOf(other) < areaOf(stageIn(places.big)); });
}

int usualColumn(const LayoutNeeds& needs) {
    const int forLesson = needs.hasLesson && needs.room >= Room::usual ? kLessonColumn : 0;
    return std::max(needs.tabs,
                    scaled(std::max(forLesson, kRooms[static_cast<int>(needs.room)].column), needs.textScale));
}

/// The widest column that keeps the stage larger than the footer and each card in the column.
int widestColumn(const Arrangement& places) {
    const double width = places.foot.width() - kCardGap - (places.big.width() - stageIn(places.big).width());
    const double stage = std::max(1, stageIn(places.big).height());
    const double tallest = std::max(places.upper.height(), places.lower.height());
    const double besideFoot = width - places.foot.width() * places.foot.height() / stage;
    return std::max(0, static_cast<int>(std::min(width * stage / (stage + tallest), besideFoot)) - 1);
}

/// Divides the area, with a column of at most this width.
Arrangement divide(QSize area, const LayoutNeeds& needs, int mostColumn) {
    Arrangement places;
    QRect rest = QRect({}, area).adjusted(kCardGap, kCardGap, -kCardGap, -kCardGap);
    places.foot = {rest.left(), rest.bottom() + 1 - needs.foot, rest.width(), needs.foot};
    rest.setBottom(places.foot.top() - kCardGap - 1);
    const bool hasColumn = needs.upper > 0 || needs.lower || needs.hasBig;
    QRect column;
    const bool mayBeBelow = needs.hasLesson || (needs.lower && !needs.above && needs.notes == 0);
    if (mayBeBelow && !needs.hasBig && needs.room <= Room::small && isUpright(area)) {
        const double share = needs.hasLesson ? kLessonShare : kPanelShare;
        const int height = std::min(scaled(kBelowStage, needs.textScale), static_cast<int>(rest.height() * share));
        column = {rest.left(), rest.bottom() + 1 - height, rest.width(), height};
        rest.setBottom(column.top() - kCardGap - 1);
    } else if (hasColumn) {
        const int usual = usualColumn(needs);
        const int most = std::max(usual, static_cast<int>(rest.width() * (1 - kStageShare)));
        const int wanted = needs.column > 0 ? std::clamp(needs.column, usual / 2, most) : usual;
        const int width = std::min({static_cast<int>(rest.width() * (1 - kStageShare)), mostColumn, wanted});
        column = {rest.right() + 1 - width, rest.top(), width, rest.height()};
        rest.setRight(column.left() - kCardGap - 1);
    }
    if (needs.above) {
        const int height =
            std::min(scaled(kAboveStrip, needs.textScale), static_cast<int>(rest.height() * (1 - kStageShare)));
        const bool leavesStage =
            column.top() <= rest.top() || rest.height() - height >= scaled(kLeastAboveLesson, needs.textScale);
        if (leavesStage && height >= scaled(kLeastAboveStrip, needs.textScale)) {
            places.above = {rest.left(), rest.bottom() + 1 - height, rest.width(), height};
            rest.setBottom(places.above.top() - kCardGap - 1);
        }
    }
    places.sentence = {rest.left(), rest.bottom() + 1 - needs.sentence, rest.width(), needs.sentence};
    places.notes = {rest.left(), places.sentence.top() - needs.notes, rest.width(), needs.notes};
    places.big = rest.adjusted(0, 0, 0, -needs.sentence - needs.notes);
    const bool hasUpper = needs.upper > 0 || needs.hasBig;
    if (hasColumn && !(hasUpper && needs.lower)) {
        (hasUpper ? places.upper : places.lower) = column;
    } else if (hasColumn) {
        const double share = needs.upperShare > 0 ? needs.upperShare
                             : needs.hasBig
                                 ? kStageInColumn
                                 : std::min(kMostOfColumn, static_cast<double>(needs.upper) / column.height());
        const int height = static_cast<int>(column.height() * std::clamp(share, 0.2, 0.8));
        places.upper = {column.left(), column.top(), column.width(), height};
        places.lower = column.adjusted(0, height + kCardGap, 0, 0);
    }
    return places;
}

} // namespace

Room roomOf(QSize window, double textScale) {
    auto room = static_cast<int>(Room::wide);
    while (room > 0 && !isAtLeast(window, textScale, kRooms[room].least))
        --room;
    return static_cast<Room>(room);
}

double largestText(QSize window) {
    return std::max(1.0, std::min(static_cast<double>(window.width()) / kLeastWindow.width(),
                                  static_cast<double>(window.height()) / kLeastWindow.height()));
}

bool hasRoomBeside(QSize window, double textScale, std::size_t servers) {
    const bool fitsBelow = window.height() >= window.width() && isAtLeast(window, textScale, kLeastUpright);
    return (fitsBelow || isAtLeast(window, textScale, kLeastBeside)) &&
           (servers <= kManyServers || roomOf(window, textScale) >= Room::usual);
}

Arrangement arrange(QSize area, const LayoutNeeds& needs) {
    const Arrangement places = divide(area, needs, area.width());
    if (needs.hasBig || needs.hasLesson || isStageLargest(places))
        return places;
    LayoutNeeds modest = needs;
    modest.above =
        needs.above && places.above.height() < places.big.height() && widestColumn(places) >= usualColumn(needs);
    return divide(area, modest, widestColumn(divide(area, modest, area.width())));
}

} // namespace raftarium
