// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/theme/Appearance.h"

#include <QByteArray>
#include <QSettings>
#include <QStringList>
#include <QVariantMap>

#include <optional>
#include <utility>
#include <vector>

class QWidget;

/// Settings that persist between runs of the program.
namespace raftarium {

template <typename Value>
class Setting {
public:
    Setting(QSettings& store, const char* key, Value usual = {}) : store_(store), key_(key), usual_(std::move(usual)) {}

    [[nodiscard]] Value operator()() const { return store_.value(key_, usual_).template value<Value>(); }
    void set(const Value& value) { store_.setValue(key_, value); }

private:
    QSettings& store_;
    QLatin1String key_;
    Value usual_;
};

/// The program's settings. Missing or invalid ones have their default value.
class Settings {
    // Declared first, since the values refer to it.
    QSettings store_;
    void readOlderProgress();

public:
    /// Puts the window where it was, or in the middle of the screen on the first start. If its screen is gone, the
    /// window moves to one that exists.
    void restorePlace(QWidget& window) const;
    void keepPlace(const QWidget& window);

    Setting<QByteArray> layout{store_, "window/panels"};
    [[nodiscard]] ThemeChoice theme() const;
    void setTheme(ThemeChoice choice);
    /// A language code such as "en"; empty for the system's language.
    Setting<QString> language{store_, "view/language"};
    [[nodiscard]] double textScale() const;
    void setTextScale(double scale);
    Setting<bool> hideHeartbeats{store_, "view/hideHeartbeats"};
    Setting<bool> showKeys{store_, "view/showKeys"};
    Setting<bool> evenTime{store_, "view/evenTime"};
    Setting<bool> skipIdle{store_, "playback/skipIdle", true};
    /// How many servers the last free cluster had, and which of the first things to try are done.
    Setting<uint> servers{store_, "start/servers"};
    Setting<uint> triesDone{store_, "start/tries"};
    /// Whether presentations show the logs too.
    Setting<bool> presentsLogs{store_, "presentation/logs"};

    /// The step (from 0) at which a lesson of the course was left, even if it was finished; nothing if it was never
    /// started.
    [[nodiscard]] std::optional<int> lessonStep(std::uint32_t lesson) const;
    void setLessonStep(std::uint32_t lesson, int step);
    /// Whether the learner has ever finished the lesson.
    [[nodiscard]] bool isLessonFinished(std::uint32_t lesson);
    void setLessonFinished(std::uint32_t lesson);
    /// The lesson that was open last; 0 if there was none.
    Setting<std::uint32_t> lastLesson{store_, "lessons/last"};
    /// The open lesson with the learner's progress, as LessonCommands writes it; empty if there is none.
    Setting<QByteArray> openLesson{store_, "lessons/open"};
    /// The numbers of the course's questions that were answered wrong and are to be asked again.
    [[nodiscard]] std::vector<std::uint32_t> missedQuestions() const;
    void setMissedQuestions(const std::vector<std::uint32_t>& questions);

    /// Where a shipped lecture was left, as JSON; empty if none is open.
    Setting<QByteArray> lecturePlace{store_, "lecture/place"};

    /// The id of the place in the paper that was open last, and whether the library was left on the paper.
    Setting<QString> paperPlace{store_, "paper/place"};
    Setting<bool> readsPaper{store_, "paper/open"};

    /// The choices of the last export, with the file of its run.
    Setting<QVariantMap> lastExport{store_, "export/last"};

    /// The folders of the labs that the user has allowed to run.
    Setting<QStringList> allowedLabs{store_, "live/allowed"};
    /// Files that were opened or saved, latest first.
    Setting<QStringList> recentFiles{store_, "files/recent"};
};

/// Shrinks a window that, with its frame, is larger than its screen, and moves it fully onto the screen.
void keepOnScreen(QWidget& window);

} // namespace raftarium
