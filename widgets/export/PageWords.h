// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>

/// The translations that pages carry.
namespace raftarium {

/// The translations that a page needs, by their English texts; none for English. With `all`, also those of the shipped
/// lessons and scenarios.
QJsonObject translationsFor(const QString& language, bool all);

/// All of them, for the page with the whole program. Each language has its name, and a list of texts in one order:
/// {"en": {"name": "English", "texts": […]}, "zh-CN": …}.
QJsonObject allTranslations();

} // namespace raftarium
