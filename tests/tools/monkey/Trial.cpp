// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/tools/monkey/Trial.h"

#include "tests/Places.h"

#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <array>
#include <csignal>
#include <ctime>
#include <utility>

// Each gesture arrives on standard output before it is performed.

namespace monkey {

/// The program counts as hung after this many seconds of CPU time without a gesture, or this many milliseconds of doing
/// nothing: on a busy machine, it may have to wait for its turn.
static constexpr std::time_t kLongestWork = MONKEY_LONGEST_WORK;
static constexpr int kLongestSilence = 300'000;
/// What the process prints after its last gesture.
static const QString kEnd = QStringLiteral("state ");

/// Copies the files of a folder of the repository.
static void copyFiles(const QString& from, const QString& to, const QString& pattern) {
    QDir().mkpath(to);
    const QDir folder(from);
    for (const QString& name : folder.entryList({pattern}, QDir::Files))
        QFile::copy(folder.filePath(name), to + u'/' + name);
}

static QProcessEnvironment environmentIn(const QString& home) {
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    constexpr std::array<std::pair<const char*, const char*>, 6> kFolders{{{"HOME", ""},
                                                                           {"XDG_CONFIG_HOME", "/config"},
                                                                           {"XDG_CACHE_HOME", "/cache"},
                                                                           {"XDG_DATA_HOME", "/data"},
                                                                           {"XDG_STATE_HOME", "/state"},
                                                                           {"XDG_RUNTIME_DIR", ""}}};
    for (const auto& [name, folder] : kFolders)
        environment.insert(QLatin1String(name), home + QLatin1String(folder));
    environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QString::fromLatin1(tests::screen()));
    environment.insert(QStringLiteral("QT_SCALE_FACTOR"), QStringLiteral("1"));
    environment.insert(QStringLiteral("LC_ALL"), QStringLiteral("C.UTF-8"));
    environment.insert(QStringLiteral("DBUS_SESSION_BUS_ADDRESS"), QStringLiteral("disabled:"));
    // GLib's event loop has its own clock, and hash tables would have a different order each time.
    environment.insert(QStringLiteral("QT_NO_GLIB"), QStringLiteral("1"));
    environment.insert(QStringLiteral("QT_HASH_SEED"), QStringLiteral("0"));
    return environment;
}

/// The line of a report that says what went wrong, without numbers, which differ each time.
static QString failureIn(const QString& report) {
    static const QRegularExpression said(QStringLiteral("assertion failed|SUMMARY: |runtime error: |^monkey: "));
    static const QRegularExpression numbers(QStringLiteral("0x[0-9a-f]+|[0-9]+"));
    for (const QString& line : report.split(u'\n')) {
        if (said.match(line).hasMatch())
            return QString(line).replace(numbers, QStringLiteral("N"));
    }
    return {};
}

/// The CPU time that a process has used, in seconds.
static std::time_t cpuTimeOf(const QProcess& process) {
    clockid_t clock = 0;
    timespec spent{};
    const bool isKnown = ::clock_getcpuclockid(static_cast<pid_t>(process.processId()), &clock) == 0 &&
                         ::clock_gettime(clock, &spent) == 0;
    return isKnown ? spent.tv_sec : 0;
}

Outcome tryOut(const QStringList& arguments) {
    const QTemporaryDir home;
    const QString files = home.filePath(QStringLiteral("files"));
    const QString resources = QString::fromUtf8(tests::resourcesFolder());
    copyFiles(resources + QStringLiteral("/scenarios"), files + QStringLiteral("/runs"), QStringLiteral("*.raft"));
    copyFiles(resources + QStringLiteral("/../docs/logs"), files + QStringLiteral("/logs"), QStringLiteral("*.jsonl"));
    copyFiles(resources + QStringLiteral("/lessons"), files + QStringLiteral("/lessons"), QStringLiteral("[0-9]*.md"));
    copyFiles(QString::fromUtf8(tests::dataFolder()) + QStringLiteral("/lectures"), files, QStringLiteral("*.md"));
    QProcess process;
    process.setProcessEnvironment(environmentIn(home.path()));
    process.setWorkingDirectory(files);
    process.start(QCoreApplication::applicationFilePath(), QStringList{QStringLiteral("--play")} + arguments);

    Outcome outcome;
    QElapsedTimer quiet;
    quiet.start();
    std::time_t work = 0;
    bool hangs = false;
    const auto read = [&] {
        while (process.canReadLine()) {
            const QString line = QString::fromUtf8(process.readLine()).chopped(1);
            quiet.restart();
            work = cpuTimeOf(process);
            if (line.startsWith(kEnd))
                outcome.state = line.mid(kEnd.size());
            else
                outcome.gestures += line;
        }
    };
    while (!process.waitForFinished(50) && process.state() != QProcess::NotRunning) {
        read();
        if (!hangs && (cpuTimeOf(process) - work > kLongestWork || quiet.elapsed() > kLongestSilence)) {
            hangs = true;
            // This makes the process print its stack trace.
            ::kill(static_cast<pid_t>(process.processId()), SIGABRT);
        } else if (hangs && quiet.elapsed() > 2 * kLongestSilence) {
            process.kill();
        }
    }
    read();
    outcome.report = QString::fromUtf8(process.readAllStandardError());
    if (hangs)
        outcome.failure = QStringLiteral("it hangs");
    else if (process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0 || outcome.state.isEmpty())
        outcome.failure = failureIn(outcome.report);
    else
        return outcome;
    if (outcome.failure.isEmpty())
        outcome.failure = QStringLiteral("it ended with status %1").arg(process.exitCode());
    return outcome;
}

Outcome tryOut(const QStringList& arguments, const QStringList& gestures) {
    QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("gestures")));
    if (!file.open(QIODevice::WriteOnly))
        return {};
    file.write(gestures.join(u'\n').toUtf8());
    file.close();
    return tryOut(arguments + QStringList{QStringLiteral("--replay"), file.fileName()});
}

} // namespace monkey
