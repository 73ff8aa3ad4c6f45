// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Files.h"
#include "tests/support/window/Program.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <gtest/gtest.h>

// `check --trace`, through the real program.

namespace {

class TraceCommand : public testing::Test {
protected:
    QString write(const QString& name, const std::string& text) {
        QString path = folder_.filePath(name);
        EXPECT_TRUE(QDir().mkpath(QFileInfo(path).path()) && raft::saveFile(path.toStdString(), text));
        return path;
    }
    static QJsonObject jsonOf(const QString& path) {
        return QJsonDocument::fromJson(tests::run({"check", "--trace", "--json", path}).results).object();
    }

    QTemporaryDir folder_;
};

TEST_F(TraceCommand, OnlyStrictFailsOnWhatIsNotKnown) {
    struct Case {
        const char* second;
        const char* headline;
        const char* verdict;
        int strict;
    };
    for (const Case& each :
         {Case{"S1 becomes leader in term 6", "no wrong step: 2 servers", "noWrongStep", 0},
          Case{"S1 becomes leader in term 5", "1 wrong step: ", "wrong", 1},
          Case{"S1 sends heartbeat in term 5", "1 step cannot be told: ", "unsure", 3},
          Case{"rat 1 is crowned", "nothing could be checked: 1 server, 1 leader,", "nothingChecked", 3}}) {
        SCOPED_TRACE(each.second);
        const QString log = write("out.log", std::string("S0 becomes leader in term 5\n") + each.second);
        const QString junit = folder_.filePath("out.xml");
        const tests::ProcessResult ran = tests::run({"check", "--trace", log, "--junit", junit});
        EXPECT_EQ(ran.status, each.strict == 1 ? 1 : 0);
        EXPECT_TRUE(ran.results.startsWith(log.toUtf8() + ": " + each.headline)) << ran.results.constData();
        EXPECT_EQ(tests::run({"check", "--trace", "--strict", log}).status, each.strict);
        EXPECT_EQ(jsonOf(log)["verdict"].toString(), each.verdict);
        EXPECT_EQ(raft::loadFile(junit.toStdString())->find("<skipped") != std::string::npos, each.strict == 3);
    }
    EXPECT_EQ(tests::run({"check", "--strict", folder_.filePath("out.log")}).status, 2);
}

TEST_F(TraceCommand, WordsAndJsonHaveTheGroundAndAllRemarks) {
    const QString log =
        write("out.log", "10:00:00 S1 becomes leader in term 1\n10:00:01 S1 starts an election in term 2\n"
                         "10:00:02 S2 starts an election in term 3\n10:00:05 S1 starts an election in term 4\n10:00:05 "
                         "ate 3 crumbs\n10:00:05 ate 4 crumbs\npanic: no cheese\n");
    const QByteArray words = tests::run({"check", "--trace", log}).results;
    for (const char* part :
         {": checked Election Safety\n", ": cannot check Leader Append-Only, Log Matching: print log",
          "5 of 7 lines were understood. Kinds of lines: 3 of 4.", ":5: not understood (2 of this kind): ate 3 crumbs",
          "“Log format…”", "No leader for 4 s", "no cheese"})
        EXPECT_TRUE(words.contains(part)) << part << " in " << words.constData();

    const QJsonValue json = jsonOf(log);
    EXPECT_EQ(json["reading"]["linesUnderstood"].toInt(), 5);
    EXPECT_EQ(json["reading"]["kinds"].toInt(), 4);
    EXPECT_EQ(json["reading"]["notUnderstood"][0]["lines"].toInt(), 2);
    EXPECT_EQ(json["checks"][0]["checked"][0].toString(), "election-safety");
    EXPECT_EQ(json["checks"][0]["unchecked"]["log-matching"].toString(), "print log on each line");
    EXPECT_TRUE(json["remarks"][0]["text"].toString().startsWith("No leader for 4 s"));
    EXPECT_EQ(json["remarks"][1]["line"].toInt(), 7);
    EXPECT_EQ(json["names"]["1"].toString(), "S1");
}

TEST_F(TraceCommand, WhatIsUncheckedIsSaidOnceWithTheLineToPrint) {
    const std::string test =
        "Test (3A): one ...\nS0 becomes leader in term 1\nS1 becomes leader in term 2\n  ... Passed\n";
    const QByteArray words =
        tests::run(
            {"check", "--trace", write("out.log", test + test + "Test (3A): two ...\nS0 becomes leader in term 1\n")})
            .results;
    for (const char* once : {"Log Matching", "print this line", "checked Election Safety in 2 of 3 runs",
                             "cannot check Election Safety in 1 of 3 runs"})
        EXPECT_EQ(words.count(once), 1) << once << " in " << words.constData();

    QByteArray line = words.mid(words.indexOf('{'), words.indexOf('}') - words.indexOf('{') + 2);
    const std::string first = line.toStdString();
    const std::string second =
        line.replace("\"server\": 1", "\"server\": 2").replace("leader", "follower").toStdString();
    const QByteArray then = tests::run({"check", "--trace", write("new.log", first + second)}).results;
    EXPECT_TRUE(then.contains("no wrong step") && !then.contains("cannot check") && !then.contains("print this"))
        << then.constData();
}

TEST_F(TraceCommand, ReadsInnerFoldersOnlyIfTheOuterHasNoLog) {
    write("README.md", "S7 becomes leader in term 9\n");
    write("red/logs/out.txt", "became candidate, term 2\nbecame leader, term 2\n");
    write("blue/logs/out.txt", "became follower, term 2\n");
    write("blue/data/wal", std::string(9, '\0') + "\nS8 becomes leader in term 2\n");
    const QJsonValue inner = jsonOf(folder_.path());
    EXPECT_EQ(inner["servers"].toInt(), 2);
    EXPECT_EQ(inner["leader"].toString(), "red");

    write("all.log", "S1 becomes leader in term 1\n");
    const QJsonObject names = jsonOf(folder_.path())["names"].toObject();
    EXPECT_TRUE(names.contains("1"));
    EXPECT_FALSE(names.contains("red"));
}

} // namespace
