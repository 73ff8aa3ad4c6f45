// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QStringList>

namespace raftarium {

/// Gives a PDF that Qt has written an outline, with one title for each page. Pages with an empty one are not listed.
void addOutline(QByteArray& pdf, const QStringList& titles);

} // namespace raftarium
