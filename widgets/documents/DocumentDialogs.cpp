// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/documents/DocumentDialogs.h"

#include "widgets/controls/MessageBox.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/text/FileNames.h"

// The default answer is always the one that loses nothing.

namespace raftarium {

struct DocumentDialogs::Words {
    QString unsaved;
    QString question;
    QString recovery;
    QString saving;
    QString filter;
    QString ending = QStringLiteral("md");
};

DocumentDialogs::Words DocumentDialogs::words() const {
    if (document_->kind() == DocumentKind::lecture)
        return {tr("Unsaved lecture"), tr("This lecture has not been saved. Save it first?"),
                tr("Raftarium ended unexpectedly, and a lecture was not saved. Recover it?"), tr("Save the lecture"),
                tr("Lessons (*.md)")};
    if (document_->kind() == DocumentKind::lesson)
        return {tr("Unsaved lesson"), tr("This lesson has not been saved. Save it first?"),
                tr("Raftarium ended unexpectedly, and a lesson was not saved. Recover it?"), tr("Save the lesson"),
                tr("Lessons (*.md)")};
    return {tr("Unsaved run"),
            tr("This run has not been saved. Save it first?"),
            tr("Raftarium ended unexpectedly, and a run was not saved. Recover it?"),
            tr("Save the run"),
            tr("Raftarium runs (*.raft)"),
            QStringLiteral("raft")};
}

/// Opening a file processes events. None of them may delete the box meanwhile, and the user must not answer twice.
static QPushButton* addLongAnswer(QMessageBox* box, const QString& text, QMessageBox::ButtonRole role,
                                  const DocumentDialogs::Then& then) {
    return addAnswer(*box, text, role, [box, then] {
        box->setAttribute(Qt::WA_DeleteOnClose, false);
        box->setEnabled(false);
        box->hide();
        then();
        box->deleteLater();
    });
}

void DocumentDialogs::saveTo(const QString& path, const Then& then) const {
    if (const QString failure = document_->save(path); !failure.isEmpty()) {
        const QString complaint = QFileInfo(path).isFile()
                                      ? tr("%1 could not be saved. The file still has its old contents.")
                                      : tr("%1 could not be saved.");
        showProblems(window_, complaint.arg(path), {failure});
    } else if (then) {
        then();
    }
}

void DocumentDialogs::save(const Then& then, const Then& reload) const {
    const QString path = document_->path();
    if (path.isEmpty())
        return saveAs(then);
    if (!document_->isFileReplaced() || document_->mergeFile())
        return saveTo(path, then);
    emit document_->changesWanted();
    auto* box = makeMessageBox("changedFileQuestion", QMessageBox::Warning, tr("Changed file"),
                               tr("%1 has been changed by another window or program.").arg(path), window_);
    box->setInformativeText(tr("If you replace the file, those changes are lost."));
    QPushButton* safest = addAnswer(*box, tr("Save as a copy…"), QMessageBox::AcceptRole,
                                    [*this, path, then] { saveAs(then, freePath(path)); });
    addLongAnswer(box, tr("Replace the file"), QMessageBox::DestructiveRole,
                  [*this, path, then] { saveTo(path, then); });
    if (reload && !document_->isWorthSaving())
        safest = addLongAnswer(box, tr("Reload the file"), QMessageBox::ActionRole, reload);
    box->addButton(QMessageBox::Cancel);
    box->setDefaultButton(safest);
    box->open();
}

QString DocumentDialogs::proposedPath(const QString& ending) const {
    const QFileInfo file(document_->path());
    const QString name =
        document_->path().isEmpty() ? fileNameFor(document_->title()) : file.dir().filePath(file.completeBaseName());
    return name + u'.' + ending;
}

void DocumentDialogs::saveAs(const Then& then, const QString& proposal) const {
    const Words said = words();
    auto* dialog = makeSaveDialog(window_, said.saving, proposal.isEmpty() ? proposedPath(said.ending) : proposal,
                                  said.filter, said.ending, [*this, then](const QString& path) { saveTo(path, then); });
    dialog->open();
}

void DocumentDialogs::confirmUnsaved(const Then& then) const {
    emit document_->changesWanted();
    if (!document_->isWorthSaving())
        return then();
    auto* box = makeMessageBox("unsavedQuestion", QMessageBox::Question, words().unsaved, words().question, window_);
    box->setInformativeText(tr("Otherwise your changes are lost."));
    QPushButton* keep = addLongAnswer(box, tr("Save"), QMessageBox::AcceptRole, [*this, then] { save(then); });
    addLongAnswer(box, tr("Discard"), QMessageBox::DestructiveRole, then);
    box->addButton(QMessageBox::Cancel);
    box->setDefaultButton(keep);
    box->open();
}

void DocumentDialogs::offerRecovery(const QString& copy, const Then& recover, const Then& then) const {
    auto* box = makeMessageBox("recoveryQuestion", QMessageBox::Question, words().unsaved, words().recovery, window_);
    box->setInformativeText(FileDocument::fileOf(copy));
    box->setDefaultButton(addLongAnswer(box, tr("Recover it"), QMessageBox::AcceptRole, [recover, then] {
        recover();
        then();
    }));
    addAnswer(*box, tr("Discard it"), QMessageBox::DestructiveRole, [copy, then] {
        FileDocument::forget({copy});
        then();
    });
    addAnswer(*box, tr("Ask again next time"), QMessageBox::RejectRole, then);
    box->open();
}

void showProblems(QWidget* window, const QString& what, const QStringList& problems) {
    static constexpr qsizetype kShown = 5;
    auto* box = makeMessageBox("problems", QMessageBox::Warning, QStringLiteral("Raftarium"), what, window);
    box->setStandardButtons(QMessageBox::Close);
    box->setInformativeText(problems.mid(0, kShown).join(QLatin1Char('\n')));
    if (problems.size() > kShown)
        box->setDetailedText(problems.join(QLatin1Char('\n')));
    box->open();
}

} // namespace raftarium
