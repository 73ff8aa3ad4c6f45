// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/theme/Translations.h"
#include "tests/Waiting.h"
#include "widgets/jobs/BackgroundJob.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/Languages.h"

#include <QCoreApplication>
#include <QSemaphore>
#include <QTranslator>

#include <gtest/gtest.h>

// The texts of shipped files. LanguageTest checks those in the sources.

namespace raftarium {

TEST(Translation, AJobKeepsTheLanguageInWhichItBegan) {
    setLanguage(QStringLiteral("de"));
    QSemaphore changed;
    QString said;
    BackgroundJob job;
    job.start([&](const BackgroundJob::Control&) -> BackgroundJob::Report {
        changed.acquire();
        const QString words = translatedTemplate("this is not shown") + spokenLocale().toString(1.5) + spokenLanguage();
        return [&said, words] { said = words; };
    });

    setLanguage(QStringLiteral("en"));
    changed.release();

    ASSERT_TRUE(tests::eventually([&] { return !job.isRunning(); }));
    EXPECT_EQ(said, "das wird nicht gezeigt1,5de");
    EXPECT_EQ(translatedTemplate("this is not shown"), "this is not shown");
}

/// Forwards requests to another translator, and records which texts of shipped files that one lacks.
class RecordingTranslator : public QTranslator {
public:
    explicit RecordingTranslator(const QTranslator& overseen) : overseen_(overseen) {}
    QString translate(const char* context, const char* text, const char* comment, int number) const override {
        const QString translated = overseen_.translate(context, text, comment, number);
        const bool isOfFile = qstrcmp(context, "lessons") == 0 || qstrcmp(context, "scenarios") == 0;
        asked_ += isOfFile ? 1 : 0;
        EXPECT_FALSE(isOfFile && translated.isEmpty()) << context << ": " << text;
        return translated;
    }
    [[nodiscard]] bool isEmpty() const override { return false; }
    [[nodiscard]] int asked() const { return asked_; }

private:
    const QTranslator& overseen_;
    mutable int asked_ = 0;
};

TEST(Translations, EveryTextOfAShippedLessonScenarioAndPlanIsTranslated) {
    for (const QString& language : languages()) {
        if (language == "en")
            continue;
        QTranslator translator;
        ASSERT_TRUE(translator.load(":/translations/raftarium_" + language));
        RecordingTranslator overseer(translator);
        QCoreApplication::installTranslator(&overseer);
        shippedLessons();
        shippedPlans();
        for (const QString& name : shippedScenarios())
            shippedScenario(name);
        EXPECT_GT(overseer.asked(), 700);
    }
}

} // namespace raftarium
