// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/PlayedLesson.h"
#include "widgets/documents/FileDocument.h"

#include <map>

/// The lesson that is being written, as a file.
namespace raftarium {

/// The text that the author edits, and the runs that it names. It is saved even if it has mistakes.
class LessonDraft : public FileDocument {
public:
    /// The text of a scenario file for each run, by its name in the lesson.
    using Runs = std::map<std::string, std::string>;

    LessonDraft() : FileDocument(DocumentKind::lesson) {}

    /// Begins without a file. The runs are not in the text, and are added to it on saving.
    void begin(const QString& text = {}, Runs runs = {});
    /// Takes a file's text as it is. Returns the problems, one per line.
    QStringList open(const QString& path) { return openCopy(path, path); }

    [[nodiscard]] QString title() const override { return text_.section(u'\n', 0, 0); }
    [[nodiscard]] const QString& text() const { return text_; }
    void setText(const QString& text);
    [[nodiscard]] const Runs& runs() const { return runs_; }
    void setRun(const std::string& name, const std::string& run);
    [[nodiscard]] raft::ScenarioFinder finder() const;
    [[nodiscard]] raft::Expected<std::string> contentFor(const QString& path) const override;

protected:
    QStringList openCopy(const QString& copy, const QString& path) override;

private:
    QString text_;
    /// With this text again, as after undo, there is nothing to save.
    std::optional<QString> unchangedText_;
    Runs runs_;
    /// The bytes and the folder of the file that was opened; empty for none.
    std::string original_;
    QString folder_;
};

} // namespace raftarium
