// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

/// The functions of widgets/scene/picture/Joining.h, for widgets.
namespace raftarium {

/// Sentences, one after the other; empty ones are left out.
QString sentences(const QStringList& all);
QString withFullStop(const QString& text);
QString labelled(const QString& label, const QString& text);
QString clauses(const QStringList& parts);
QString enumeration(const QStringList& items);

} // namespace raftarium
