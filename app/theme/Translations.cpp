// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/theme/Translations.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibraryInfo>
#include <QLocale>
#include <QTranslator>

// Qt asks the most recently installed translator first.

namespace raftarium {

static const QString kFolder = QStringLiteral(":/translations");
static const QString kName = QStringLiteral("raftarium");

QStringList languages() {
    QStringList codes;
    for (const QString& file : QDir(kFolder).entryList())
        codes += file.section(QLatin1Char('_'), 1).section(QLatin1Char('.'), 0, 0);
    return codes;
}

QString languageName(const QString& language) {
    // Qt's name for the language would include a country.
    return language == QLatin1String("en") ? QStringLiteral("English") : QLocale(language).nativeLanguageName();
}

void speak(const QString& language) {
    QCoreApplication* application = QCoreApplication::instance();
    qDeleteAll(application->findChildren<QTranslator*>(QString(), Qt::FindDirectChildrenOnly));
    QLocale::setDefault(language.isEmpty() ? QLocale::system() : QLocale(language));
    const auto install = [application](const QLocale& locale, const QString& name, const QString& folder) {
        auto* translator = new QTranslator(application);
        if (translator->load(locale, name, QStringLiteral("_"), folder))
            QCoreApplication::installTranslator(translator);
        else
            delete translator;
    };
    install(QLocale(QLocale::English), kName, kFolder);
    install(QLocale(), QStringLiteral("qtbase"), QLibraryInfo::path(QLibraryInfo::TranslationsPath));
    install(QLocale(), kName, kFolder);
}

} // namespace raftarium
