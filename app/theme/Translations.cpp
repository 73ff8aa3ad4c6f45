// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/theme/Translations.h"

#include "widgets/controls/Keyboard.h"
#include "widgets/text/Languages.h"

#include <QCoreApplication>
#include <QLocale>
#include <QScopedValueRollback>
#include <QTranslator>

// Qt has one list of translators for all threads. Ours is the only one in it, and asks the language of the caller.

namespace raftarium {

namespace {

class ThreadTranslator final : public QTranslator {
public:
    using QTranslator::QTranslator;

    [[nodiscard]] bool isEmpty() const override { return false; }

    QString translate(const char* context, const char* source, const char* comment, int count) const override {
        const std::shared_ptr<const Language> language = Language::ofThisThread();
        QString text = language ? language->translate(context, source, comment, count) : QString();
        // Qt would write the number in the program's locale.
        if (language && count >= 0)
            text.replace(QLatin1String("%Ln"), language->locale().toString(count));
        // QShortcut has Qt's own names of keys, and `macKeyNames` asks for ours.
        thread_local bool isAskedForNames = false;
        if (!hasMacKeyboard() || isAskedForNames || !namesPcKeys(source) || qstrcmp(context, "QShortcut") == 0)
            return text;
        const QScopedValueRollback<bool> asking(isAskedForNames, true);
        if (text.isEmpty())
            text = QString::fromUtf8(source);
        for (const auto& [pc, mac] : macKeyNames())
            text.replace(pc, mac);
        return text;
    }
};

} // namespace

static QLocale localeOf(const QString& language) { return language.isEmpty() ? QLocale::system() : QLocale(language); }

void setLanguage(const QString& language) {
    QCoreApplication* application = QCoreApplication::instance();
    QLocale::setDefault(localeOf(language));
    Language::setForProgram(std::make_shared<const Language>(QLocale()));
    if (!application->findChild<QTranslator*>(QString(), Qt::FindDirectChildrenOnly)) {
        QCoreApplication::installTranslator(new ThreadTranslator(application));
        return;
    }
    // Sent at once, as Qt does. Otherwise a window that is made next would be built twice.
    QEvent change(QEvent::LanguageChange);
    QCoreApplication::sendEvent(application, &change);
}

bool setLegibleLanguage(const QString& language) {
    const bool isLegible = hasFontFor(languageAmong(localeOf(language).uiLanguages()));
    setLanguage(isLegible ? language : QStringLiteral("en"));
    return isLegible;
}

} // namespace raftarium
