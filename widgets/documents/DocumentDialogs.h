// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/documents/FileDocument.h"

#include <QCoreApplication>

#include <functional>

class QWidget;

/// The questions about saving, for every kind of document.
namespace raftarium {

/// No dialog blocks the program. Each function calls its `then` once the work is safe, and not if the user cancels.
/// This object can be a temporary; the document must outlive the window.
class DocumentDialogs {
    Q_DECLARE_TR_FUNCTIONS(DocumentDialogs)

public:
    using Then = std::function<void()>;

    DocumentDialogs(FileDocument& document, QWidget* window) : document_(&document), window_(window) {}

    /// If only somebody else has changed the file, the user can choose `reload`.
    void save(const Then& then = {}, const Then& reload = {}) const;
    void saveAs(const Then& then = {}, const QString& proposal = {}) const;
    /// Goes on at once if nothing would be lost; else after the user has saved or discarded the changes.
    void confirmUnsaved(const Then& then) const;
    /// Asks about a copy that a crash left behind. `then` follows every answer.
    void offerRecovery(const QString& copy, const Then& recover, const Then& then) const;
    /// A name for a file that is made from the document.
    [[nodiscard]] QString proposedPath(const QString& ending) const;

private:
    struct Words;
    [[nodiscard]] Words words() const;
    void saveTo(const QString& path, const Then& then) const;

    FileDocument* document_;
    QWidget* window_;
};

/// Shows an error, with one problem per line.
void showProblems(QWidget* window, const QString& what, const QStringList& problems);

} // namespace raftarium
