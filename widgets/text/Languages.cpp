// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/text/Languages.h"

#include <QDir>
#include <QFontDatabase>
#include <QLocale>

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

QString spokenLanguage() { return languageAmong(QLocale().uiLanguages()); }

bool hasFontFor(const QString& language) {
    return QLocale(language).language() != QLocale::Chinese ||
           !QFontDatabase::families(QFontDatabase::SimplifiedChinese).isEmpty();
}

} // namespace raftarium
