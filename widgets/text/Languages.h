// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/system/System.h"

#include <QLocale>
#include <QStringList>

#include <memory>
#include <vector>

class QTranslator;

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
/// That of this thread.
QString spokenLanguage();
/// The formats of numbers that go with it. Work in the background must use this instead of the default locale.
QLocale spokenLocale();

/// A language with its translations. It never changes, so a job can keep it while the window switches to another.
class Language {
public:
    explicit Language(const QLocale& locale);
    ~Language();

    /// The one of the innermost `LanguageScope`, or else the program's; null before that is set.
    static std::shared_ptr<const Language> ofThisThread();
    static void setForProgram(std::shared_ptr<const Language> language);

    [[nodiscard]] const QLocale& locale() const { return locale_; }
    /// As `QTranslator::translate`: our texts and Qt's own. Null if it has none.
    [[nodiscard]] QString translate(const char* context, const char* source, const char* comment, int count) const;

private:
    QLocale locale_;
    /// In the order in which they are asked.
    std::vector<std::unique_ptr<QTranslator>> translators_;
};

/// For as long as it exists, its thread speaks this language.
class LanguageScope {
public:
    explicit LanguageScope(std::shared_ptr<const Language> language);
    ~LanguageScope();
    LanguageScope(const LanguageScope&) = delete;
    LanguageScope& operator=(const LanguageScope&) = delete;

private:
    std::shared_ptr<const Language> before_;
};

/// Whether a font with the characters of a language is installed. Only that for Chinese does not come with the program.
bool hasFontFor(const QString& language);
/// What to do about it. It is English, since Chinese could not be read.
inline constexpr const char* kChineseFontIsMissing =
    raft::kSystem != raft::System::gnuLinux
        ? "Chinese needs a font with Chinese characters, which you get by adding the language in the system's settings"
        : "Chinese needs a font with Chinese characters, which on Debian and Ubuntu you get with: sudo apt install "
          "fonts-noto-cjk";

} // namespace raftarium
