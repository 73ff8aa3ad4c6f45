// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFileDialog>

#include <functional>

/// Asks where to save a file.
namespace raftarium {

/// Creates a dialog, which the caller opens and which deletes itself when it is closed. `proposal` is a path or a name;
/// `ending` is the extension for names without one. `save` is called with the path, once the user has agreed to replace
/// what is there. `window` must outlive what it uses.
QFileDialog* makeSaveDialog(QWidget* window, const QString& title, const QString& proposal, const QString& filter,
                            const QString& ending, const std::function<void(const QString&)>& save);

} // namespace raftarium
