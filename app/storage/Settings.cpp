// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/storage/Settings.h"

#include <QGuiApplication>
#include <QScreen>
#include <QWidget>

#include <algorithm>
#include <array>

// The names and values in the user's settings file.

namespace raftarium {

static constexpr QSize kFirstSize{1440, 900};
/// This much of a window must be visible for the user to reach it.
static constexpr QSize kReachable{120, 40};

static const QStringList kThemes{QStringLiteral("system"), QStringLiteral("light"), QStringLiteral("dark"),
                                 QStringLiteral("highContrastLight"), QStringLiteral("highContrastDark")};

/// Centres a window on the main screen, and shrinks it to fit.
static void putInMiddle(QWidget& window, QSize size) {
    // The height of the title bar is not known before the window manager has shown the window.
    constexpr int kTitleBar = 36;
    const QRect room = QGuiApplication::primaryScreen()->availableGeometry().adjusted(0, 0, 0, -kTitleBar);
    window.resize(size.boundedTo(room.size()));
    window.move(room.topLeft() + QPoint((room.width() - window.width()) / 2, (room.height() - window.height()) / 2));
}

/// Whether the user can grab the window: its top edge is on a screen.
static bool isReachable(const QWidget& window) {
    const QRect place = window.frameGeometry();
    const auto screens = QGuiApplication::screens();
    return std::any_of(screens.begin(), screens.end(), [&place](const QScreen* screen) {
        const QRect seen = screen->availableGeometry() & place;
        return seen.width() >= kReachable.width() && seen.height() >= kReachable.height() && seen.top() == place.top();
    });
}

void keepOnScreen(QWidget& window) {
    if (window.isMaximized() || window.isFullScreen())
        return;
    const QRect room = window.screen()->availableGeometry();
    const QRect frame = window.frameGeometry();
    const QSize added = frame.size() - window.size();
    if (frame.width() > room.width() || frame.height() > room.height())
        window.resize(window.size().boundedTo(room.size() - added));
    const QRect now = window.frameGeometry();
    const QPoint place(std::max(room.left(), std::min(now.left(), room.right() + 1 - now.width())),
                       std::max(room.top(), std::min(now.top(), room.bottom() + 1 - now.height())));
    if (place != now.topLeft())
        window.move(place);
}

void Settings::restorePlace(QWidget& window) const {
    if (!window.restoreGeometry(store_.value(QStringLiteral("window/geometry")).toByteArray()))
        putInMiddle(window, kFirstSize);
    if (!isReachable(window))
        putInMiddle(window, window.size());
}

void Settings::keepPlace(const QWidget& window) {
    store_.setValue(QStringLiteral("window/geometry"), window.saveGeometry());
}

ThemeChoice Settings::theme() const {
    const qsizetype found = kThemes.indexOf(store_.value(QStringLiteral("view/theme")).toString());
    return found < 0 ? ThemeChoice::system : static_cast<ThemeChoice>(found);
}

void Settings::setTheme(ThemeChoice choice) {
    store_.setValue(QStringLiteral("view/theme"), kThemes[static_cast<int>(choice)]);
}

double Settings::textScale() const {
    bool isNumber = false;
    const double scale = store_.value(QStringLiteral("view/textScale"), 1.0).toDouble(&isNumber);
    return isNumber ? std::clamp(scale, ViewState::kSmallestScale, ViewState::kLargestScale) : 1.0;
}

void Settings::setTextScale(double scale) { store_.setValue(QStringLiteral("view/textScale"), scale); }

static QString lessonKey(std::uint32_t lesson) { return QStringLiteral("lessons/step%1").arg(lesson); }

std::optional<int> Settings::lessonStep(std::uint32_t lesson) const {
    bool isNumber = false;
    const int step = store_.value(lessonKey(lesson)).toInt(&isNumber);
    return isNumber && step >= 0 ? std::optional(step) : std::nullopt;
}

void Settings::setLessonStep(std::uint32_t lesson, int step) {
    readOlderProgress();
    store_.setValue(lessonKey(lesson), step);
    lastLesson.set(lesson);
}

static const QString kFinished = QStringLiteral("lessons/finished");

/// Older versions saved a finished lesson as its number of steps, which has since changed for many lessons.
void Settings::readOlderProgress() {
    static constexpr std::array<int, 29> kStepsThen{4, 5, 6, 7, 2, 5, 7, 5, 4, 7, 3, 3, 4, 5, 4,
                                                    7, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 4};
    if (store_.contains(kFinished))
        return;
    QStringList finished;
    for (std::uint32_t lesson = 1; lesson <= kStepsThen.size(); ++lesson) {
        if (lessonStep(lesson).value_or(0) < kStepsThen[lesson - 1])
            continue;
        finished += QString::number(lesson);
        store_.setValue(lessonKey(lesson), 0);
    }
    store_.setValue(kFinished, finished);
}

bool Settings::isLessonFinished(std::uint32_t lesson) {
    readOlderProgress();
    return store_.value(kFinished).toStringList().contains(QString::number(lesson));
}

void Settings::setLessonFinished(std::uint32_t lesson) {
    if (!isLessonFinished(lesson))
        store_.setValue(kFinished, store_.value(kFinished).toStringList() << QString::number(lesson));
}

std::vector<std::uint32_t> Settings::missedQuestions() const {
    std::vector<std::uint32_t> questions;
    for (const QString& number : store_.value(QStringLiteral("lessons/missed")).toStringList())
        questions.push_back(number.toUInt());
    return questions;
}

void Settings::setMissedQuestions(const std::vector<std::uint32_t>& questions) {
    QStringList numbers;
    for (const std::uint32_t question : questions)
        numbers += QString::number(question);
    store_.setValue(QStringLiteral("lessons/missed"), numbers);
}

} // namespace raftarium
