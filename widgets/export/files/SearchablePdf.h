// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <functional>
#include <string>

class QPageSize;
class QPdfWriter;

namespace raftarium {

/// The PDF that `write` paints, in points and without margins. Readers can find and copy its text, Chinese included.
QByteArray searchablePdf(const QPageSize& page, const std::string& title,
                         const std::function<void(QPdfWriter&)>& write);

} // namespace raftarium
