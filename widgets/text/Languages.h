// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/system/System.h"

#include <QStringList>

/// The languages that the program speaks.
namespace raftarium {

/// Their codes, as in the names of the files in translations/: "de", "en", "zh_CN".
QStringList languages();
/// The name of a language in that language.
QString languageName(const QString& language);
/// The code as the web writes it: "zh-CN".
QString languageTag(QString language);

/// The first of the `wanted` languages that the program speaks, whatever the country; English if there is none.
QString languageAmong(const QStringList& wanted);
/// The language that goes with the default locale.
QString spokenLanguage();

/// Whether a font with the characters of a language is installed. Only that for Chinese does not come with the program.
bool hasFontFor(const QString& language);
/// What to do about it. It is English, since Chinese could not be read.
inline constexpr const char* kChineseFontIsMissing =
    raft::kSystem != raft::System::gnuLinux
        ? "Chinese needs a font with Chinese characters, which you get by adding the language in the system's settings"
        : "Chinese needs a font with Chinese characters, which on Debian and Ubuntu you get with: sudo apt install "
          "fonts-noto-cjk";

} // namespace raftarium
