// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/Manual.h"
#include "app/cli/OptionTable.h"
#include "tests/Waiting.h"
#include "tests/support/window/Program.h"

#include <QDir>
#include <QTemporaryDir>
#include <gtest/gtest.h>

// The manual page and the shell completion both cover the whole command line.

using raftarium::CommandForm;
using raftarium::Option;
using tests::run;

namespace {

/// Bash's completions for the last word, in a given folder, using the script that the program generates.
QStringList completed(const QStringList& words, const QString& folder = QDir::tempPath()) {
    static const char* const kAsk = R"(
        compopt() { :; } # it only works while a person types
        source /dev/stdin && COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) && _raftarium &&
            printf '%s\n' "${COMPREPLY[@]}")";
    QProcess bash;
    bash.setWorkingDirectory(folder);
    bash.start(QStringLiteral("bash"), QStringList{"-c", kAsk, "bash", "raftarium"} + words);
    bash.write(run("--completion").results);
    bash.closeWriteChannel();
    EXPECT_TRUE(bash.waitForFinished(tests::kPatience));
    EXPECT_EQ(bash.readAllStandardError().toStdString(), "");
    QStringList offered = QString::fromLocal8Bit(bash.readAllStandardOutput()).split(u'\n', Qt::SkipEmptyParts);
    offered.sort();
    return offered;
}

QStringList before(const CommandForm& command) {
    return *command.name == '\0' ? QStringList() : QStringList(QLatin1String(command.name));
}

} // namespace

TEST(Manual, ThePageNamesEveryCommandAndOption) {
    const QByteArray page = run("--man").results;
    raftarium::Given given;

    for (const CommandForm& command : raftarium::commandForms())
        EXPECT_TRUE(page.contains(QByteArray("\\fBraftarium ") + command.name)) << command.name;
    for (const Option& option : raftarium::optionsInto(given)) {
        const QByteArray name = QByteArray::fromStdString(raftarium::dashed(option.name)).replace('-', "\\-");
        EXPECT_TRUE(page.contains("\n\\fB" + name + "\\fR")) << option.name;
    }
}

TEST(Manual, TheHelpFitsOnAScreen) {
    const tests::ProcessResult help = run("--help");

    EXPECT_LT(help.lines().size(), 24);
    EXPECT_EQ(run("help").results, help.results);
    for (const std::string& name : raftarium::helpTopics())
        EXPECT_TRUE(help.results.contains(name.c_str())) << name;
}

TEST(Manual, TheHelpOfACommandHasItsOwnOptionsAndTwoExamples) {
    raftarium::Given given;
    for (std::size_t i = 0; const CommandForm& command : raftarium::commandForms()) {
        const tests::ProcessResult help = run(QStringList{"help", raftarium::helpTopics()[i++].c_str()});
        const auto options = std::ranges::count_if(raftarium::optionsInto(given), [&command](const Option& each) {
            return raftarium::accepts(command.mode, each) && each.group != raftarium::kProgram;
        });

        EXPECT_EQ(help.results.count("\n  -"), options) << command.name;
        EXPECT_EQ(help.results.mid(help.results.indexOf("Examples:")).count("\n  raftarium "), 2) << command.name;
        for (const QByteArray& line : help.lines())
            EXPECT_LE(QString(line).size(), 80) << line.constData();
    }
}

TEST(Completion, OffersEveryOptionWhereItMeansSomething) {
    raftarium::Given given;
    const std::vector<Option> options = raftarium::optionsInto(given);

    for (const CommandForm& command : raftarium::commandForms()) {
        QStringList expected;
        for (const Option& option : options) {
            if (raftarium::accepts(command.mode, option))
                expected += QString::fromStdString(raftarium::dashed(option.name));
        }
        expected.sort();
        EXPECT_EQ(completed(before(command) + QStringList("-")), expected) << command.name;
    }
}

TEST(Completion, OffersTheAllowedValuesOfAnOptionAndNoOthers) {
    raftarium::Given given;
    int asked = 0;
    for (const Option& option : raftarium::optionsInto(given)) {
        QStringList expected;
        for (const std::string& choice : option.value.choices) {
            EXPECT_TRUE(option.value.take(choice)) << option.name << ' ' << choice;
            expected += QString::fromStdString(choice);
        }
        expected.sort();
        const QStringList command(option.group == raftarium::kExport      ? "export"
                                  : option.group == raftarium::kExplore   ? "explore"
                                  : option.group == raftarium::kExercises ? "exercises"
                                  : option.group == raftarium::kTest      ? "test"
                                                                          : "simulate");
        const QString name = QString::fromStdString(raftarium::dashed(option.name));
        if (expected.empty())
            continue;
        EXPECT_EQ(completed(command + QStringList{name, ""}), expected) << option.name;
        EXPECT_EQ(completed(command + QStringList{name, "=", ""}), expected) << option.name;
        ++asked;
    }
    EXPECT_GT(asked, 5);
    EXPECT_EQ(completed({"--preset", "p"}), QStringList({"paper-basic", "paper-complete", "production"}));
    EXPECT_EQ(completed({"export", "a.raft", "--panels", "stage,lo"}), QStringList("stage,logs"));
    EXPECT_EQ(completed({"simulate", "--seed", ""}), QStringList());
}

TEST(Completion, OffersCommandsAndTheFilesThatFit) {
    const QTemporaryDir folder;
    for (const char* name : {"run.raft", "two words.raft", "lesson.md", "page.html", "notes.txt"})
        EXPECT_TRUE(QFile(folder.filePath(QLatin1String(name))).open(QIODevice::WriteOnly));
    QDir(folder.path()).mkdir(QStringLiteral("runs"));

    EXPECT_EQ(completed({"s"}, folder.path()), QStringList({"simulate", "site"}));
    EXPECT_EQ(completed({"r"}, folder.path()), QStringList({"run.raft", "runs"}));
    EXPECT_EQ(completed({"simulate", ""}, folder.path()),
              QStringList({"page.html", "run.raft", "runs", "two words.raft"}));
    EXPECT_EQ(completed({"simulate", "two\\ "}, folder.path()), QStringList("two words.raft"));
    EXPECT_EQ(completed({"lesson", "l"}, folder.path()), QStringList("lesson.md"));
    EXPECT_EQ(completed({"export", "run.raft", "-o", "n"}, folder.path()), QStringList("notes.txt"));
}
