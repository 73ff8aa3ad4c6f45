// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/UnsavedQuestion.h"

#include "widgets/controls/MessageBox.h"

#include <QCoreApplication>

// Does not block waiting for the answer; takes callbacks instead.

namespace raftarium {

void askToSave(QWidget* window, const QString& title, const QString& question,
               const std::function<void(const std::function<void()>& then)>& save,
               const std::function<void()>& proceed) {
    const auto say = [](const char* text) { return QCoreApplication::translate("UnsavedQuestion", text); };
    auto* box = makeMessageBox("unsavedQuestion", QMessageBox::Question, title, question, window);
    box->setInformativeText(say(QT_TRANSLATE_NOOP("UnsavedQuestion", "Otherwise your changes are lost.")));
    auto* keep = box->addButton(say(QT_TRANSLATE_NOOP("UnsavedQuestion", "Save")), QMessageBox::AcceptRole);
    const auto* discard =
        box->addButton(say(QT_TRANSLATE_NOOP("UnsavedQuestion", "Discard")), QMessageBox::DestructiveRole);
    box->addButton(QMessageBox::Cancel);
    box->setDefaultButton(keep);
    QObject::connect(box, &QMessageBox::buttonClicked, window,
                     [box, keep, discard, save, proceed](const QAbstractButton* pressed) {
                         // Opening a file processes events. None of them may delete the box, which is still needed
                         // here, and the user must not answer a second time.
                         box->setAttribute(Qt::WA_DeleteOnClose, false);
                         box->setEnabled(false);
                         box->hide();
                         if (pressed == keep)
                             save(proceed);
                         else if (pressed == discard)
                             proceed();
                         box->deleteLater();
                     });
    box->open();
}

} // namespace raftarium
