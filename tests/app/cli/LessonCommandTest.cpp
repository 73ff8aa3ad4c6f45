// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/window/Program.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <gtest/gtest.h>

// `lesson FILE` and `check LESSON…`, through the real program.

using tests::ProcessResult;
using tests::run;

namespace {

QDir course() {
    return QDir(QDir::cleanPath(QString::fromUtf8(tests::dataFolder()) + QStringLiteral("/../../resources/lessons")));
}

QByteArray contentOf(const QString& path) {
    QFile file(path);
    EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << path.toStdString();
    return file.readAll();
}

/// The example for lesson authors, alone in a temporary folder.
class LessonCommand : public testing::Test {
protected:
    LessonCommand() {
        const QByteArray text = contentOf(QString::fromUtf8(tests::sourceFolder()) + "/docs/lessons.md");
        const qsizetype begin = text.indexOf("```markdown\n") + 12;
        example_ = text.mid(begin, text.indexOf("```\n", begin) - begin);
    }
    /// Writes the example with one change and returns the file's name.
    [[nodiscard]] QString write(const QByteArray& before = {}, const QByteArray& after = {}) const {
        QByteArray text = example_;
        if (!before.isEmpty()) {
            EXPECT_EQ(text.count(before), 1) << before.constData();
            text.replace(before, after);
        }
        QFile file(folder_.filePath(QStringLiteral("example.md")));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
        return file.fileName();
    }

private:
    QTemporaryDir folder_;
    QByteArray example_;
};

} // namespace

TEST_F(LessonCommand, PrintsEachQuestionWithItsAnswer) {
    const ProcessResult ran = run({"lesson", write()});

    EXPECT_EQ(ran.status, 0) << ran.errors.toStdString();
    EXPECT_EQ(ran.results.toStdString(), "Q1 two-terms-two-leaders 11→12: 2\n"
                                         "Q2 two-terms-two-leaders 11→15: b (S1 and S2)\n");
}

TEST_F(LessonCommand, PrintsObjectsForScripts) {
    const QList<QByteArray> lines = run({"lesson", write(), "--json"}).lines();

    ASSERT_EQ(lines.size(), 2);
    const QJsonObject second = QJsonDocument::fromJson(lines[1]).object();
    EXPECT_EQ(second["question"].toInt(), 2);
    EXPECT_EQ(second["kind"].toString(), "answers");
    EXPECT_EQ(second["answer"].toString(), "b");
    EXPECT_EQ(second["words"].toString(), "S1 and S2");
}

TEST_F(LessonCommand, PrintsGoalsWithTheirHints) {
    const QString file = course().filePath(QStringLiteral("18-a-vote-for-everybody.md"));

    EXPECT_EQ(run({"lesson", file}).results.toStdString(),
              "Goal votes-for-everybody 0: {\"goal\":\"broken==\\\"election-safety\\\"\"}\n");
    const QJsonObject goal = QJsonDocument::fromJson(run({"lesson", file, "--json"}).results).object();
    EXPECT_TRUE(goal["hint"].toString().startsWith("S2 gives its vote"));
    EXPECT_EQ(goal["not"].toArray().at(0)["if"].toString(), "tampered>0");
}

TEST_F(LessonCommand, FindsTheWholeCourseValid) {
    QStringList files{QStringLiteral("check")};
    for (const QFileInfo& file : course().entryInfoList({QStringLiteral("[0-9]*.md")}))
        files += file.filePath();
    ASSERT_EQ(files.size(), 31);

    const ProcessResult ran = run(files);

    EXPECT_EQ(ran.status, 0) << ran.errors.toStdString();
}

TEST_F(LessonCommand, NamesTheLineOfEachMistake) {
    const struct {
        const char* before;
        const char* after;
        const char* error;
    } rows[]{
        {"**Q1 number.**", "**Q1 colour.**", "line 10: there is no question of the kind “colour”; allowed: "},
        {"`S2.term`", "`S2.temr`", "line 10: a server has no “temr”; allowed: "},
        {"`S2.term`", "`S9.term`", "line 10: there is no server S9; allowed: S1, S2, S3"},
        {"[S2]", "[S2.disk]", "line 9: “S2.disk” points at nothing; allowed: "},
        {"**`two-terms-two-leaders`**", "**`two-leaders`**",
         "line 6, two-leaders: there is no such scenario; allowed: "},
        {"     - 1: ", "     - 2: ", "line 12: 2 is the right answer, but marked as wrong"},
        {"leaders==1", "leaders==2", "line 13: several answers of Q2 are right: "},
    };
    for (const auto& [before, after, error] : rows) {
        const ProcessResult ran = run({"check", write(before, after)});
        EXPECT_NE(ran.status, 0) << after;
        EXPECT_TRUE(ran.errors.contains(error)) << ran.errors.toStdString() << "instead of " << error;
    }
}
