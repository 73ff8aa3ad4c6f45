// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QWidget>

#include <functional>

/// The prompt before overwriting a file that was changed elsewhere.
namespace raftarium {

struct ChangedFileAnswers {
    /// Saves under the suggested name or a different one.
    std::function<void(const QString& proposal)> saveCopy;
    std::function<void()> replace;
    /// Reloads the file from disk; not offered if empty.
    std::function<void()> reload = {};
};

/// Asks what to do and calls the chosen answer's function, or none if the user cancels. Does not block.
void askAboutChangedFile(QWidget* window, const QString& path, const ChangedFileAnswers& answers);

} // namespace raftarium
