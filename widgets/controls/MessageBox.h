// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/controls/Setup.h"

#include <QMessageBox>
#include <QPushButton>

#include <functional>

/// Questions and warnings that do not block the program.
namespace raftarium {

/// Makes a box without buttons, which the caller opens and which deletes itself when it is closed.
inline QMessageBox* makeMessageBox(const char* name, QMessageBox::Icon icon, const QString& title, const QString& text,
                                   QWidget* window) {
    auto* box = named(name, new QMessageBox(icon, title, text, QMessageBox::NoButton, window));
    box->setAttribute(Qt::WA_DeleteOnClose);
    return box;
}

/// Adds a button that calls `then`.
inline QPushButton* addAnswer(QMessageBox& box, const QString& text, QMessageBox::ButtonRole role,
                              const std::function<void()>& then) {
    QPushButton* button = box.addButton(text, role);
    QObject::connect(&box, &QMessageBox::buttonClicked, &box, [button, then](const QAbstractButton* pressed) {
        if (pressed == button)
            then();
    });
    return button;
}

} // namespace raftarium
