// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/SaveDialog.h"

#include "widgets/controls/MessageBox.h"

#include <QCoreApplication>

// With a default suffix, Qt adds the ending only after the system's dialog has confirmed the name without it. So the
// ending is added here, where the second name can be confirmed too.

namespace raftarium {

static void askToReplace(QWidget* window, const QString& title, const QString& path,
                         const std::function<void()>& then) {
    auto* box = makeMessageBox("replaceQuestion", QMessageBox::Question, title,
                               QCoreApplication::translate("raftarium::ExportDialog", "%1 exists. Replace it?")
                                   .arg(QFileInfo(path).fileName()),
                               window);
    addAnswer(*box, QCoreApplication::translate("raftarium::ExportDialog", "Replace"), QMessageBox::DestructiveRole,
              then);
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    box->open();
}

QFileDialog* makeSaveDialog(QWidget* window, const QString& title, const QString& proposal, const QString& filter,
                            const QString& ending, const std::function<void(const QString&)>& save) {
    auto* dialog = new QFileDialog(window, title, proposal, filter);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    QObject::connect(dialog, &QFileDialog::accepted, window, [=] {
        const QString typed = dialog->selectedFiles().value(0);
        const QString path = QFileInfo(typed).fileName().contains(u'.') ? typed : typed + u'.' + ending;
        if (path != typed && QFileInfo::exists(path) && !dialog->testOption(QFileDialog::DontConfirmOverwrite))
            askToReplace(window, title, path, [save, path] { save(path); });
        else
            save(path);
    });
    return dialog;
}

} // namespace raftarium
