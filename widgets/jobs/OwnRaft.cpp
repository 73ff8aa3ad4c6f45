// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/jobs/OwnRaft.h"

#include "raftcore/system/System.h"
#include "widgets/jobs/ProcessProgram.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"
#include "widgets/text/JoinedText.h"

#include "widgets/jobs/LabOverlay.h"
#include <QCoreApplication>
#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTemporaryDir>

// Builds a lab with `go build -overlay`, which overlays our files without changing the lab's.

namespace raftarium {

namespace {

using Problems = QStringList;

/// Go has its virtual clock, the tag faketime, on all systems but Windows.
constexpr bool kRunsLabs = raft::kSystem != raft::System::windows;

QString captured(const char* pattern, const QString& text) {
    return QRegularExpression(QLatin1String(pattern), QRegularExpression::MultilineOption).match(text).captured(1);
}

class LabBuild {
    Q_DECLARE_TR_FUNCTIONS(raftarium::LabBuild)

public:
    explicit LabBuild(const QString& raftFile)
        : source_(QFileInfo(QFileInfo(raftFile).path()).dir().canonicalPath())
        , overlay_(source_, QFileInfo(raftFile).dir().dirName())
        , place_(std::make_shared<QTemporaryDir>()) {
        if constexpr (kRunsLabs) {
            if (place_->isValid())
                raft::removeAtEnd(systemName(place_->path()));
        }
    }

    static QString missingLab(const QString& folder) {
        return tr("%1 is not a lab: it has neither raft/raft.go nor raft1/raft.go, also not below src.").arg(folder);
    }

    std::expected<std::shared_ptr<const raft::LiveProgram>, Problems> start(const std::function<bool()>& keepRunning) {
        if (Problems problems = build(keepRunning); !problems.isEmpty())
            return std::unexpected(std::move(problems));
        // One thread without preemption, so that the same inputs give the same outputs. Files that a lab writes stay
        // out of its folder.
        raft::Launch launch{{systemName(place_->filePath(QStringLiteral("server")))},
                            systemName(place_->path()),
                            {"GOMAXPROCS=1", "GODEBUG=asyncpreemptoff=1,randseednop=0"}};
        if (overlay_.skipsOldEntries())
            launch.environment.emplace_back("RAFTARIUM_SKIPS_OLD_ENTRIES=1");
        const raft::CodePlaces places = overlay_.places();
        auto program = startProgram(launch, {}, place_, keepRunning, places);
        if (program && (*program)->traits().wantsNumbers) {
            launch.environment.emplace_back("RAFTARIUM_NUMBERS=1");
            program = startProgram(launch, {}, place_, keepRunning, places);
        }
        for (const char* lag : {"RAFTARIUM_SNAPSHOT_LAG=1", "RAFTARIUM_SNAPSHOT_LAG=3"}) {
            if (!program || !(*program)->traits().ignoresSnapshots)
                break;
            raft::Launch lagging = launch;
            lagging.environment.emplace_back(lag);
            if (auto other = startProgram(lagging, {}, place_, keepRunning, places);
                other && (*other)->traits().takesSnapshots)
                program = std::move(other);
        }
        if (!program && places.isHandout)
            return std::unexpected(Problems{sayText(places.firstStep()), sayText(program.error().problem)});
        return program.transform_error(&LabBuild::notStarted);
    }

    static Problems notStarted(const raft::Error& error) {
        return {sentences({tr("No server can be started."), sayText(error.problem)})};
    }

private:
    Problems build(const std::function<bool()>& keepRunning) {
        if (!kRunsLabs)
            return {tr("A lab cannot run on Windows, where Go has no virtual clock. Use Raftarium for Linux in WSL, or "
                       "open the lab's log here.")};
        if (const QString labrpc = source_.filePath(QStringLiteral("labrpc/labrpc.go")); !QFile::exists(labrpc))
            return {tr("%1 is missing: a lab needs its labrpc beside its Raft.").arg(labrpc)};
        // The user's settings are for "go test". The race detector needs cgo, which the virtual clock cannot have.
        raft::Launch launch{{"go", "build", "-buildvcs=false", "-race=false", "-msan=false", "-ldflags=-s -w", "-tags",
                             "faketime", "-overlay", systemName(place_->filePath(QStringLiteral("overlay.json"))), "-o",
                             systemName(place_->filePath(QStringLiteral("server"))), "./raftarium"},
                            systemName(source_.path()),
                            {"CGO_ENABLED=0", "GOWORK=off", "PWD=" + systemName(source_.path())}};
        const QString prefix = overlay_.importPrefix();
        // The labs of 2020 and earlier are not Go modules.
        launch.environment.emplace_back(prefix.isEmpty() || prefix.startsWith(u'.') ? "GO111MODULE=off"
                                                                                    : "GO111MODULE=on");
        if (prefix.isEmpty())
            launch.environment.push_back("GOPATH=" + systemName(QFileInfo(source_.path()).path()));
        if (!layOver())
            return {tr("Nothing can be written to %1.").arg(QDir::tempPath())};
        const Problems problems = runGo(launch, keepRunning);
        if (problems.isEmpty())
            return {};
        overlay_.leaveOutProbes();
        return layOver() ? runGo(launch, keepRunning) : problems;
    }

    Problems runGo(raft::Launch launch, const std::function<bool()>& keepRunning) const {
        raft::ChildProcess go(launch);
        if (!go.hasBegun())
            return {tr("Go is not installed, or “go” is not on the PATH; the lab needs it.")};
        while (!go.hasEnded()) {
            if (keepRunning && !keepRunning())
                return {tr("The build was stopped.")};
            go.readLine(raft::ChildProcess::Clock::now() + std::chrono::milliseconds(50));
        }
        const raft::Text end = go.end();
        const QString errors = withOwnPaths(QString::fromStdString(go.takeErrors()));
        // Go has this flag since 1.18.
        if (errors.contains(u"not defined: -buildvcs") && std::erase(launch.command, "-buildvcs=false") > 0)
            return runGo(launch, keepRunning);
        return go.hasSucceeded() ? Problems() : explained(errors.trimmed().isEmpty() ? sayText(end) : errors);
    }

    /// Go's errors name the numbered copy of a file that the overlay has changed.
    [[nodiscard]] QString withOwnPaths(QString errors) const {
        const QStringList paths = errors.isEmpty() ? QStringList() : overlay_.files().keys();
        const QString folder = QRegularExpression::escape(QDir(place_->path()).dirName());
        for (qsizetype i = 0; i < paths.size(); ++i) {
            const QString copy = QStringLiteral(R"((?m)^\t?\K.*?%1/%2\.go)").arg(folder, QString::number(i));
            errors.replace(QRegularExpression(copy), paths[i]);
        }
        return errors.replace(QRegularExpression(QStringLiteral(R"(\braftarium(Sleep|Now|Since|Until)\b)")),
                              QStringLiteral("time.\\1"));
    }

    [[nodiscard]] bool layOver() const {
        QJsonObject replaced;
        bool isWritten = place_->isValid();
        const auto write = [&](const QString& name, const QByteArray& content) {
            QFile file(place_->filePath(name));
            isWritten = isWritten && file.open(QIODevice::WriteOnly) && file.write(content) == content.size();
            return file.fileName();
        };
        const QMap<QString, QString> files = overlay_.files();
        for (auto each = files.begin(); each != files.end(); ++each) {
            const QString copy = write(QStringLiteral("%1.go").arg(replaced.size()), each->toUtf8());
            replaced[source_.filePath(each.key())] = copy;
        }
        write(QStringLiteral("overlay.json"),
              QJsonDocument(QJsonObject{{QStringLiteral("Replace"), replaced}}).toJson());
        return isWritten;
    }

    /// One sentence about what is missing, or else the compiler's output.
    [[nodiscard]] Problems explained(const QString& errors) const {
        QString wanted = captured(R"(^go\s+(\S+))", overlay_.textOf(QStringLiteral("go.mod")));
        // go.mod can lie above the folder that was named.
        if (wanted.isEmpty())
            wanted = captured(R"((?:go version '|requires Go |go >= |download go)(\d[\d.]*))", errors);
        static const QRegularExpression kTooOld(QStringLiteral(
            "module requires Go|invalid go version|requires go >=|unknown directive: toolchain|toolchain not available|"
            "download go1|is not in (GOROOT|std) .*/(slices|maps|cmp|log/slog|math/rand/v2)\\)"));
        static const QRegularExpression kCompilers(QStringLiteral(R"(^\S+\.go:\d+:\d+: syntax error)"),
                                                   QRegularExpression::MultilineOption);
        QStringList lines = errors.split(QLatin1Char('\n'), Qt::SkipEmptyParts);
        lines.removeIf([](const QString& line) { return line.startsWith(QLatin1Char('#')); });
        if (errors.contains(QStringLiteral("flag provided but not defined: -overlay")))
            return {tr("Raftarium needs Go 1.16 or later to build a lab, and your “go” is older.")};
        // An old Go version adds its note to every error, even to a typo.
        if (!wanted.isEmpty() && errors.contains(kTooOld) && !errors.contains(kCompilers))
            return QStringList(tr("This lab needs Go %1 or later, and your “go” is older.").arg(wanted)) + lines;
        QString module = captured(R"((?:module provides package|module providing package) ([^\s;:]+))", errors);
        if (module.isEmpty())
            module = captured(R"((\S+@v[^\s:]+): (?:Get "|module lookup|missing go\.sum|reading ))", errors);
        if (!module.isEmpty())
            return {
                tr("The lab needs %1, which Go does not have: run “go mod tidy” in %2.").arg(module, source_.path())};
        return QStringList(tr("The lab does not compile.")) + lines;
    }

    QDir source_;
    LabOverlay overlay_;
    /// Holds the overlay and the program.
    std::shared_ptr<QTemporaryDir> place_;
};

QString forShell(const std::string& word) {
    static const QRegularExpression kPlain(QStringLiteral(R"(^[\w./:=,+@%-]+\z)"));
    QString text = QFile::decodeName(word.c_str());
    if (raft::kSystem == raft::System::windows)
        return QDir::fromNativeSeparators(text).contains(kPlain)
                   ? text
                   : u'"' + text.replace(u'"', QStringLiteral("\\\"")) + u'"';
    if (text.contains(kPlain))
        return text;
    return QLatin1Char('\'') + text.replace(QLatin1Char('\''), QStringLiteral("'\\''")) + QLatin1Char('\'');
}

} // namespace

QString raftFileIn(const QString& folder) {
    for (const char* place : {"raft1/raft.go", "raft/raft.go", "src/raft1/raft.go", "src/raft/raft.go"}) {
        if (const QFileInfo file(QDir(folder).filePath(QLatin1String(place))); !folder.isEmpty() && file.isFile())
            return file.filePath();
    }
    const QDir package(QFileInfo(folder).canonicalFilePath());
    const bool isPackage = !folder.isEmpty() && (package.dirName() == u"raft" || package.dirName() == u"raft1");
    return isPackage && package.exists(QStringLiteral("raft.go")) ? package.filePath(QStringLiteral("raft.go"))
                                                                  : QString();
}

QString nameOf(const raft::ProgramSource& source) {
    if (source.command.empty())
        return QStringLiteral("raft.go");
    const auto last = std::find_if(source.command.rbegin(), source.command.rend() - 1,
                                   [](const std::string& word) { return !word.starts_with('-'); });
    constexpr std::size_t kLongest = 24;
    const QString name = QFileInfo(QFile::decodeName(last->c_str())).fileName();
    return QString::fromStdString(raft::printable(raft::shortened(name.toStdString(), kLongest)));
}

QString argumentsFor(const raft::ProgramSource& source) {
    if (source.command.empty())
        return forShell(source.folder);
    QStringList words(QStringLiteral("--"));
    for (const std::string& word : source.command)
        words += forShell(word);
    return words.join(QLatin1Char(' '));
}

std::expected<std::shared_ptr<const raft::LiveProgram>, QStringList>
startOwnRaft(const raft::ProgramSource& source, const std::function<bool()>& keepRunning) {
    if (!source.command.empty())
        return startProgram({source.command, source.folder, {"PYTHONUNBUFFERED=1", "PYTHONUTF8=1"}}, {}, nullptr,
                            keepRunning)
            .transform_error(&LabBuild::notStarted);
    const QString folder = QFile::decodeName(source.folder.c_str());
    const QString file = raftFileIn(folder);
    if (file.isEmpty())
        return std::unexpected(Problems(LabBuild::missingLab(folder)));
    return LabBuild(file).start(keepRunning);
}

} // namespace raftarium
