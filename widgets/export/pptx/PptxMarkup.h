// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/pptx/Pptx.h"

#include <map>

/// The XML inside a PowerPoint file (ECMA-376). Its fixed parts are templates in resources/deck/.
namespace raftarium::pptx {

/// A template without its comments, and with each {{name}} replaced. The values must be XML already.
QString filled(const char* file, const std::map<std::string, QString>& values = {});

/// A user's text as XML.
QString xmlText(const QString& text);

/// It refers to its media by the ids "picture", "video" and "media".
QString slideXml(const Page& page, const QString& language);
QString notesXml(const QString& notes, const QString& language);

/// The id by which a slide refers to the file of its picture at this position.
QString pictureLink(std::size_t position);

} // namespace raftarium::pptx
