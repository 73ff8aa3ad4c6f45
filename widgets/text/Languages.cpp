// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/text/Languages.h"

#include <QDir>
#include <QFontDatabase>
#include <QLibraryInfo>
#include <QTranslator>

#include <mutex>

namespace raftarium {

QStringList languages() {
    QStringList codes;
    for (const QString& file : QDir(QStringLiteral(":/translations")).entryList())
        codes += file.section(QLatin1Char('_'), 1).section(QLatin1Char('.'), 0, 0);
    return codes;
}

QString languageName(const QString& language) {
    // Qt's name for the language would include a country.
    return language == QLatin1String("en") ? QStringLiteral("English") : QLocale(language).nativeLanguageName();
}

QString languageTag(QString language) { return language.replace(u'_', u'-'); }

QString languageAmong(const QStringList& wanted) {
    const QStringList known = languages();
    for (const QString& each : wanted) {
        for (const QString& language : known) {
            if (QLocale(language).language() == QLocale(each).language())
                return language;
        }
    }
    return QStringLiteral("en");
}

QString spokenLanguage() { return languageAmong(spokenLocale().uiLanguages()); }

static thread_local std::shared_ptr<const Language> scopedLanguage;
static std::shared_ptr<const Language> programLanguage;
static std::mutex programLanguageMutex;

QLocale spokenLocale() { return scopedLanguage ? scopedLanguage->locale() : QLocale(); }

Language::Language(const QLocale& locale) : locale_(locale) {
    const auto load = [this](const QLocale& wanted, const QString& name, const QString& folder) {
        auto translator = std::make_unique<QTranslator>();
        if (!translator->load(wanted, name, QStringLiteral("_"), folder))
            return;
        // The last job that speaks it deletes it, in whatever thread.
        translator->moveToThread(nullptr);
        translators_.push_back(std::move(translator));
    };
    const QString folder = QStringLiteral(":/translations");
    const QString name = QStringLiteral("raftarium");
    load(QLocale(languageAmong(locale.uiLanguages())), name, folder);
    load(locale, QStringLiteral("qtbase"), QLibraryInfo::path(QLibraryInfo::TranslationsPath));
    load(QLocale(QLocale::English), name, folder);
}

Language::~Language() = default;

std::shared_ptr<const Language> Language::ofThisThread() {
    if (scopedLanguage)
        return scopedLanguage;
    const std::lock_guard lock(programLanguageMutex);
    return programLanguage;
}

void Language::setForProgram(std::shared_ptr<const Language> language) {
    const std::lock_guard lock(programLanguageMutex);
    programLanguage.swap(language);
}

QString Language::translate(const char* context, const char* source, const char* comment, int count) const {
    for (const auto& translator : translators_) {
        if (QString text = translator->translate(context, source, comment, count); !text.isNull())
            return text;
    }
    return {};
}

LanguageScope::LanguageScope(std::shared_ptr<const Language> language)
    : before_(std::exchange(scopedLanguage, std::move(language))) {}

LanguageScope::~LanguageScope() { scopedLanguage = std::move(before_); }

bool hasFontFor(const QString& language) {
    return QLocale(language).language() != QLocale::Chinese ||
           !QFontDatabase::families(QFontDatabase::SimplifiedChinese).isEmpty();
}

} // namespace raftarium
