// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/exercises/Worksheet.h"

#include <QStringList>

// Worksheets and their keys as files, in the present language.

namespace raftarium {

enum class SheetSide : std::uint8_t { questions, key };

/// Writes both files or neither; their endings choose the formats. An empty path is left out.
raft::Expected<QStringList> writeWorksheet(const raft::exercises::Worksheet& sheet, const QString& path,
                                           const QString& keyPath, const std::function<bool()>& keepRunning = {});

QByteArray worksheetMarkdown(const raft::exercises::Worksheet& sheet, SheetSide side);
QByteArray worksheetPdf(const raft::exercises::Worksheet& sheet, SheetSide side);
/// These two have the answers in them.
QByteArray worksheetJson(const raft::exercises::Worksheet& sheet);
QByteArray moodleQuiz(const raft::exercises::Worksheet& sheet);

/// The question, its assumptions and its rows, in black and white.
QString exerciseHtml(const raft::exercises::Exercise& exercise);
/// Names the paper that figures and sections refer to, and its five properties.
QString sourceOfExercises();
QString numberOfExercise(std::size_t position);
QString variantTitle(const raft::exercises::Worksheet& sheet, std::size_t variant);

} // namespace raftarium
