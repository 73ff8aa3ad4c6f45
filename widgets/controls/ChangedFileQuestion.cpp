// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/ChangedFileQuestion.h"

#include "widgets/controls/MessageBox.h"
#include "widgets/text/FileNames.h"

#include <QCoreApplication>

// The default answer is the one that loses no data.

namespace raftarium {

namespace {

/// The translation context of these words.
class ChangedFileQuestion {
    Q_DECLARE_TR_FUNCTIONS(ChangedFileQuestion)
};

} // namespace

void askAboutChangedFile(QWidget* window, const QString& path, const ChangedFileAnswers& answers) {
    auto* box =
        makeMessageBox("changedFileQuestion", QMessageBox::Warning, ChangedFileQuestion::tr("Changed file"),
                       ChangedFileQuestion::tr("%1 has been changed by another window or program.").arg(path), window);
    box->setInformativeText(ChangedFileQuestion::tr("If you replace the file, those changes are lost."));
    QPushButton* safest = addAnswer(*box, ChangedFileQuestion::tr("Save as a copy…"), QMessageBox::AcceptRole,
                                    [path, answers] { answers.saveCopy(freePath(path)); });
    addAnswer(*box, ChangedFileQuestion::tr("Replace the file"), QMessageBox::DestructiveRole, answers.replace);
    if (answers.reload)
        safest = addAnswer(*box, ChangedFileQuestion::tr("Reload the file"), QMessageBox::ActionRole, answers.reload);
    box->addButton(QMessageBox::Cancel);
    box->setDefaultButton(safest);
    box->open();
}

} // namespace raftarium
