// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/theme/Translations.h"

#include "widgets/controls/Keyboard.h"
#include "widgets/text/Languages.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>
#include <QTranslator>

// Qt asks the most recently installed translator first.

namespace raftarium {

namespace {

/// Takes the texts that name keys from the translators before it, and puts the keys of a Mac into them.
class MacKeysTranslator final : public QTranslator {
public:
    MacKeysTranslator(QList<QTranslator*> others, QObject* parent) : QTranslator(parent), others_(std::move(others)) {}

    [[nodiscard]] bool isEmpty() const override { return false; }

    QString translate(const char* context, const char* source, const char* comment, int count) const override {
        // QShortcut has Qt's own names of keys.
        if (!namesPcKeys(source) || qstrcmp(context, "QShortcut") == 0)
            return {};
        QString text;
        for (auto each = others_.rbegin(); text.isEmpty() && each != others_.rend(); ++each)
            text = (*each)->translate(context, source, comment, count);
        if (text.isEmpty())
            text = QString::fromUtf8(source);
        for (const auto& [pc, mac] : names_)
            text.replace(pc, mac);
        return text;
    }

private:
    QList<QTranslator*> others_;
    QList<std::pair<QString, QString>> names_ = macKeyNames();
};

} // namespace

static QList<QTranslator*> translators() {
    return QCoreApplication::instance()->findChildren<QTranslator*>(QString(), Qt::FindDirectChildrenOnly);
}

static QLocale localeOf(const QString& language) { return language.isEmpty() ? QLocale::system() : QLocale(language); }

void setLanguage(const QString& language) {
    QCoreApplication* application = QCoreApplication::instance();
    // The last one uses the others.
    for (QList<QTranslator*> old = translators(); !old.isEmpty();)
        delete old.takeLast();
    QLocale::setDefault(localeOf(language));
    const auto install = [application](const QLocale& locale, const QString& name, const QString& folder) {
        auto* translator = new QTranslator(application);
        if (translator->load(locale, name, QStringLiteral("_"), folder))
            QCoreApplication::installTranslator(translator);
        else
            delete translator;
    };
    const QString folder = QStringLiteral(":/translations");
    const QString name = QStringLiteral("raftarium");
    install(QLocale(QLocale::English), name, folder);
    install(QLocale(), QStringLiteral("qtbase"), QLibraryInfo::path(QLibraryInfo::TranslationsPath));
    install(QLocale(spokenLanguage()), name, folder);
    if (hasMacKeyboard())
        QCoreApplication::installTranslator(new MacKeysTranslator(translators(), application));
}

bool setLegibleLanguage(const QString& language) {
    const bool isLegible = hasFontFor(languageAmong(localeOf(language).uiLanguages()));
    setLanguage(isLegible ? language : QStringLiteral("en"));
    return isLegible;
}

} // namespace raftarium
