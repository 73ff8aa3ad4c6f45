// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QWidget>

#include <functional>

/// The prompt before closing unsaved work.
namespace raftarium {

/// Asks whether to save first. If so, `save` is called with `proceed`, which it must call once it has succeeded. If the
/// user discards the changes, `proceed` is called at once. If the user cancels, neither is called.
void askToSave(QWidget* window, const QString& title, const QString& question,
               const std::function<void(const std::function<void()>& then)>& save,
               const std::function<void()>& proceed);

} // namespace raftarium
