// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/jobs/LabOverlay.h"

#include <QFile>
#include <QRegularExpression>
#include <utility>

// Adds a main program, hands the lab's calls to it, and takes out what would not run on a virtual clock.

namespace raftarium {

static QRegularExpression goPattern(const QString& pattern) {
    return QRegularExpression(pattern, QRegularExpression::MultilineOption);
}

/// Waiting for a signal would stop the virtual clock.
static void dropSignals(QString& text) {
    text.replace(goPattern(QStringLiteral(R"((signal\.Notify(\((?:[^()]++|(?2))*\))))")),
                 QStringLiteral("if false { \\1 }"));
}

/// A real sleep takes about a millisecond at least. On the virtual clock, a loop that sleeps for some nanoseconds would
/// run millions of times in each second.
static void lengthenSleeps(QString& text) {
    text.replace(goPattern(QStringLiteral(R"((?<![\w.])time\.Sleep(\((?:[^()\n]++|(?1))*\)))")),
                 QStringLiteral("time.Sleep(func(d time.Duration) time.Duration { "
                                "if d < time.Millisecond { return time.Millisecond }; return d }\\1)"));
}

/// The tester's annotations need a connection that only its own servers have. They are printed instead.
static void printAnnotations(QString& text) {
    text.replace(goPattern(QStringLiteral(R"(^(func Annotate\w*\([^()]*\) \{))")), QStringLiteral("\\1 return;"));
    text.replace(goPattern(QStringLiteral(R"(^(func Annotate\w*\((\w+, \w+, \w+)[\w, ]* string\) \{))")),
                 QStringLiteral("\\1 println(\\2);"));
}

/// Turns the calls of math/rand/v2 to the generator of rand.go; false if the file does not import it.
static bool seedChance(QString& text) {
    const auto imported = goPattern(QStringLiteral(R"(^[ \t]*(?:import\s+)?+(\w*)[ \t]*"math/rand/v2")")).match(text);
    if (!imported.hasMatch())
        return false;
    const QString name = imported.captured(1).isEmpty() ? QStringLiteral("rand") : imported.captured(1);
    const QString call = QStringLiteral(R"((?<![\w.])%1\.)").arg(name);
    text.replace(goPattern(call + QStringLiteral(R"(((?:Int|Uint|Float|NormFloat|ExpFloat)\d*N?|Perm|Shuffle)\b)")),
                 QStringLiteral("raftariumChance.\\1"));
    text.replace(goPattern(call + QStringLiteral(R"(N\b)")), QStringLiteral("raftariumN"));
    text += QStringLiteral("\nvar _ %1.Source\n").arg(name);
    return true;
}

LabOverlay::LabOverlay(const QDir& source, QString package) : source_(source), package_(std::move(package)) {}

QString LabOverlay::textOf(const QString& path) const {
    QFile file(source_.filePath(path));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QStringList LabOverlay::sourcesIn(const QString& folder) const {
    QStringList paths;
    for (const QString& name : QDir(source_.filePath(folder)).entryList({QStringLiteral("*.go")}, QDir::Files)) {
        if (!name.endsWith(u"_test.go"))
            paths += folder + u'/' + name;
    }
    return paths;
}

QString LabOverlay::importPrefix() const {
    const QRegularExpression imported =
        goPattern(QStringLiteral(R"(^\s*(?:import\s+)?(?:[\w.]+\s+)?"([^"\s]*)labrpc")"));
    for (const QString& path : sourcesIn(package_)) {
        if (const auto found = imported.match(textOf(path)); found.hasMatch())
            return found.captured(1);
    }
    return goPattern(QStringLiteral(R"(^module\s+(\S+))")).match(textOf(QStringLiteral("go.mod"))).captured(1) + u'/';
}

bool LabOverlay::skipsOldEntries() const {
    const QString tester = textOf(package_ + QStringLiteral("/config.go"));
    return tester.contains(u"applierSnap") && !tester.contains(u"ingestSnap");
}

QString LabOverlay::ownFile(const QString& name) const {
    const QString prefix = u'"' + importPrefix();
    return textOf(QStringLiteral(":/live/") + name)
        .replace(QStringLiteral("\"lab/raft\""), prefix + package_ + u'"')
        .replace(QStringLiteral("\"lab/labrpc\""), prefix + QStringLiteral("labrpc\""));
}

QMap<QString, QString> LabOverlay::files() const {
    QMap<QString, QString> all;
    for (const char* name : {"server.go", "describe.go", "numbers.go", "service.go", "watch.go"})
        all[QStringLiteral("raftarium/") + QLatin1String(name)] = ownFile(QLatin1String(name));
    all[QStringLiteral("labrpc/raftarium.go")] = ownFile(QStringLiteral("hook.go"));
    for (const QString& folder : source_.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        for (const QString& path : sourcesIn(folder)) {
            const QString original = textOf(path);
            QString text = original;
            dropSignals(text);
            if (folder == package_)
                lengthenSleeps(text);
            if (folder == u"tester1")
                printAnnotations(text);
            if (folder == u"labrpc") {
                text.replace(goPattern(QStringLiteral(R"((func\s*\(\w+\s+\*ClientEnd\)\s*)Call\()")),
                             QStringLiteral("\\1callOverNetwork("));
            } else if (seedChance(text)) {
                const QRegularExpression clause = goPattern(QStringLiteral(R"(^package \w+)"));
                all[folder + QStringLiteral("/raftarium.go")] =
                    ownFile(QStringLiteral("rand.go")).replace(clause, clause.match(text).captured());
            }
            if (text != original)
                all[path] = text;
        }
    }
    return all;
}

} // namespace raftarium
