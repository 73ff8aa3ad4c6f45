// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/ProgramWindow.h"

#include "app/window/Pages.h"
#include "app/window/Searches.h"

#include <QCoreApplication>
#include <QFileOpenEvent>

#include <utility>

// A new window restores what the old one saved in the settings.

namespace raftarium {

ProgramWindow::ProgramWindow(const raft::ClusterConfiguration& configuration)
    : workspace_(configuration)
    , window_(std::make_unique<MainWindow>(workspace_)) {
    QCoreApplication::instance()->installEventFilter(this);
    languageTimer_.setSingleShot(true);
    connect(&languageTimer_, &QTimer::timeout, this, &ProgramWindow::replaceWindow);
}

bool ProgramWindow::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::LanguageChange && watched == window_.get())
        languageTimer_.start(0);
    if (event->type() == QEvent::FileOpen) {
        if (filesToOpen_.isEmpty())
            QTimer::singleShot(0, this, [this] { window_->files().openAll(std::exchange(filesToOpen_, {})); });
        filesToOpen_ += static_cast<QFileOpenEvent*>(event)->file();
        return true;
    }
    return QObject::eventFilter(watched, event);
}

void ProgramWindow::replaceWindow() {
    window_->remember();
    auto next = std::make_unique<MainWindow>(workspace_);
    next->restore();
    next->show();
    workspace_.lecture.translate();
    workspace_.lessons.translate();
    workspace_.document.translate();
    next->activateWindow();
    next->learning().takeEditorFrom(window_->learning());
    next->searches().takeFrom(window_->searches());
    next->pages().takeFrom(window_->pages());
    next->findChild<CommandField*>()->setText(window_->findChild<CommandField*>()->text());
    const bool isPresented = window_->presenting().presentation() != nullptr;
    window_ = std::move(next);
    if (isPresented)
        window_->presenting().togglePresentation();
}

} // namespace raftarium
