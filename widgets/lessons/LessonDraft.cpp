// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/LessonDraft.h"

#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/loading/DecodedText.h"
#include "raftcore/loading/RunText.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

#include <QFileInfo>

namespace raftarium {

static QString folderOfDraft(const QString& path) { return path.isEmpty() ? path : QFileInfo(path).absolutePath(); }

void LessonDraft::begin(const QString& text, Runs runs) {
    text_ = text;
    runs_ = std::move(runs);
    unchangedText_.reset();
    original_.clear();
    folder_.clear();
    setFile();
}

QStringList LessonDraft::openCopy(const QString& copy, const QString& path) {
    const auto bytes = raft::loadFile(systemName(copy));
    const auto file = bytes.and_then(raft::runInFile).transform(&raft::decoded);
    if (!file)
        return {errorText(file.error())};
    begin(QString::fromStdString(raft::inUtf8(file->text))
              .replace(QLatin1String("\r\n"), QLatin1String("\n"))
              .replace(u'\r', u'\n'));
    original_ = file->text;
    folder_ = folderOfDraft(path);
    for (const raft::Lesson& lesson : raft::readLessons(original_).value_or(std::vector<raft::Lesson>())) {
        for (const raft::LessonPart& part : lesson.parts) {
            if (const auto run = scenariosFrom(folder_)(part))
                runs_.try_emplace(part.scenario, raft::writeScenario(*run));
        }
    }
    // An exported page is never overwritten, nor a file whose encoding was guessed.
    setFile(original_ == *bytes ? path : QString(), original_);
    return {};
}

void LessonDraft::setText(const QString& text) {
    if (!isChanged())
        unchangedText_ = text_;
    if (std::exchange(text_, text) != text)
        setChanged(unchangedText_ != text);
}

void LessonDraft::setRun(const std::string& name, const std::string& run) {
    if (std::exchange(runs_[name], run) == run)
        return;
    unchangedText_.reset();
    setChanged(true);
}

raft::ScenarioFinder LessonDraft::finder() const {
    return [this](const raft::LessonPart& part) {
        const auto kept = part.run.empty() ? runs_.find(part.scenario) : runs_.end();
        return kept == runs_.end() ? scenariosFrom(folderOfDraft(path()))(part) : raft::readScenario(kept->second);
    };
}

raft::Expected<std::string> LessonDraft::contentFor(const QString& path) const {
    raft::EditedLines lines(text_.toStdString());
    // Only the blocks are read: even a lesson with mistakes must be saved with its runs.
    const std::vector<raft::MarkdownBlock> blocks = raft::withStepsApart(raft::markdownBlocks(lines.text()));
    for (std::size_t i = 0; i < blocks.size(); ++i) {
        const raft::LessonPart part{QString::fromStdString(blocks[i].text).section(u'`', 1, 1).toStdString()};
        if (!runs_.contains(part.scenario) || !raft::looksLikeScenario(blocks[i].text))
            continue;
        const bool holdsRun = i + 1 < blocks.size() && blocks[i + 1].kind == raft::MarkdownBlock::Kind::code;
        const bool isFound =
            !original_.empty() && fileOfScenario(part, folderOfDraft(path)) == fileOfScenario(part, folder_);
        if (!holdsRun && !isFound)
            lines.insertAfter(blocks[i].lines.last, raft::runBlock(runs_.at(part.scenario)));
    }
    raft::EditedLines file(raft::inUtf8(original_));
    if (file.count() == 0)
        return lines.text();
    file.replace({1, file.count()}, lines.text());
    return raft::encodedLike(original_, file.text());
}

} // namespace raftarium
