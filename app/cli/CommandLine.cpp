// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/CommandLine.h"

#include "app/cli/ExploreGoal.h"
#include "app/cli/Manual.h"
#include "app/cli/NearestName.h"
#include "app/cli/OptionTable.h"
#include "app/cli/Printing.h"
#include "raftcore/explore/logtable/WrittenLogs.h"
#include "raftcore/explore/search/Disasters.h"
#include "raftcore/files/OptionText.h"
#include "raftcore/loading/LogFiles.h"
#include "raftcore/system/Files.h"
#include "widgets/export/ExportOptions.h"
#include "widgets/jobs/OwnRaft.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/FileNames.h"

#include <QCommandLineParser>
#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

// Parses the command line with the tables of commands and options.

namespace raftarium {

namespace {

using raft::Expected;
using raft::failure;

std::string quoted(const QString& text) { return "\"" + text.toStdString() + "\""; }

/// An error about an argument. It is printed on the terminal and not translated.
std::unexpected<raft::Error> refuse(const std::string& argument, const std::string& problem,
                                    const std::string& allowed) {
    return failure(argument, raft::Text("%1", {problem}), raft::Text("allowed: %1", {allowed}));
}

/// What follows a problem; empty if there is no guess.
std::string didYouMean(const std::string& guess) { return guess.empty() ? guess : " (did you mean " + guess + "?)"; }

/// The files beside one that does not exist, and the shipped names that can stand for a file.
std::vector<std::string> namesBeside(const QString& missing) {
    const QFileInfo file(missing);
    QStringList names = file.dir().entryList(QDir::AllEntries | QDir::NoDotAndDotDot);
    if (file.fileName() == missing) {
        for (const QString& name : shippedScenarios())
            names << name << name + QStringLiteral(".raft");
        for (const QString& name : shippedLessonNames())
            names << name << name.section(u'-', 1);
        names << shippedLectureNames();
    }
    return systemNames(names);
}

/// Refuses the value of an option.
std::unexpected<raft::Error> refuseValue(const Option& option, const QString& text) {
    constexpr std::size_t kMostListed = 20;
    const Value& value = option.value;
    std::string guess;
    for (const QString& word : value.isList ? text.split(u',') : QStringList(text)) {
        if (guess.empty() && std::ranges::count(value.choices, word.toStdString()) == 0)
            guess = nearestName(word.toStdString(), value.choices);
    }
    const bool isTooLong = !guess.empty() && value.choices.size() > kMostListed;
    return refuse(dashed(option.name), quoted(text) + value.problem + didYouMean(guess),
                  isTooLong ? "the names that raftarium help simulate lists" : value.kind + value.allowed);
}

/// Sets the features that `--option` names, and checks that they fit together.
Expected<void> setFeatures(raft::Options& options, const Given& given) {
    for (const std::string& text : given.features) {
        const auto set = raft::setOption(options, text);
        if (set)
            continue;
        const std::string name = text.substr(0, text.find('='));
        const std::string guess = nearestName(name, raft::optionNames());
        return failure("--option " + text,
                       raft::Text("%1", {set.error().problem.english() + didYouMean(guess == name ? "" : guess)}),
                       set.error().allowed);
    }
    if (auto sound = raft::validate(options); !sound)
        return failure("--option " + sound.error().where, sound.error().problem, sound.error().allowed);
    return {};
}

/// The requested cluster and its load.
Expected<raft::ClusterConfiguration> clusterOf(const Given& given) {
    auto cluster = raft::ClusterConfiguration::ofSize(given.servers, given.seed);
    cluster.options = raft::presetAt(given.preset);
    if (auto set = setFeatures(cluster.options, given); !set)
        return std::unexpected(set.error());
    cluster.defects = given.defects;
    cluster.weather = raft::weatherAt(given.weather);
    cluster.load = given.load;
    cluster.load.thinkTime = given.thinkTime * 1'000;
    if (!cluster.load.isOn() && cluster.load != raft::Load())
        return refuse("--load", "no commands are sent, so the other load options have no effect",
                      "--load R or --clients N with them");
    if (raft::kWhole - cluster.load.reads < cluster.load.compares)
        return refuse("--compares", "--reads and --compares exceed 100 % together", "together at most 100");
    return cluster;
}

/// Refuses an output that is one of the inputs, or a log in one of their folders.
Expected<void> checkOutput(const char* option, const QString& output, QStringList inputs) {
    const QFileInfo file(output);
    if (!file.isFile())
        return {};
    for (const QString& input : QStringList(inputs)) {
        if (QFileInfo(input) != QFileInfo(file.absolutePath()))
            continue;
        for (const raft::LogFile& log : raft::loadLogs({systemName(input)}).value_or(std::vector<raft::LogFile>()))
            inputs += file.dir().filePath(QFileInfo(QString::fromStdString(log.name)).fileName());
    }
    for (const QString& input : inputs) {
        if (QFileInfo(input) == file)
            return refuse(option, quoted(output) + " is also read by this command", "another name");
    }
    return {};
}

/// With "--junit *.log", the shell makes the first log the report. So a report replaces only XML.
Expected<void> checkReport(const QString& report, const QStringList& inputs) {
    const std::string beginning = raft::beginningOfFile(systemName(report), 8);
    if (beginning.empty() || beginning.starts_with("<?xml"))
        return {};
    if (!report.endsWith(QLatin1String(".xml"), Qt::CaseInsensitive))
        return refuse("--junit", quoted(report) + " exists, and is not a report", "a name such as report.xml");
    return checkOutput("--junit", report, inputs);
}

/// Parses the arguments of one command.
class Reader {
public:
    explicit Reader(const CommandForm& command)
        : command_(command)
        , mode_(command.mode)
        , options_(optionsInto(given_)) {
        std::erase_if(options_, [this](const Option& each) { return !accepts(mode_, each); });
        for (const Option& option : options_)
            parser_.addOption({QLatin1String(option.name), {}, QLatin1String(option.placeholder)});
        parser_.addOption(QCommandLineOption(QStringLiteral("h")));
    }

    /// Parses the arguments; the first one is taken as the program's name.
    Expected<Command> read(const QStringList& arguments) {
        if (!parser_.parse(arguments))
            return parseError(arguments);
        if (has("help") || has("h"))
            return ShowText{mode_ == Mode::window ? helpText() : helpText(command_)};
        if (has("version"))
            return ShowText{"raftarium " RAFTARIUM_VERSION "\n"};
        if (mode_ == Mode::window && has("man"))
            return ShowText{manualPage()};
        if (mode_ == Mode::window && has("completion"))
            return ShowText{bashCompletion()};
        const QStringList files = parser_.positionalArguments();
        if (const raft::ProgramSource program = programIn(arguments); mode_ == Mode::test || !program.empty())
            return live(program);
        if (mode_ == Mode::check && files.empty())
            return refuse("check", "no file is given", "check FILE...");
        if (mode_ == Mode::check)
            return checked(files);
        if (mode_ == Mode::lesson && files.empty())
            return refuse("lesson", "no file is given", "lesson FILE");
        if (mode_ == Mode::exporting && files.empty())
            return refuse("export", "no file is given", "export FILE -o OUT");
        if (mode_ == Mode::site && files.size() != 1)
            return refuse("site", files.empty() ? "no folder is given" : "there are several folders", "site FOLDER");
        if (mode_ == Mode::site)
            return SiteArguments{files.front()};
        if (mode_ == Mode::exercises)
            return exercises(files);
        if (mode_ == Mode::find)
            return found(files);
        if (files.size() > 1 && mode_ != Mode::window)
            return refuse(quoted(files[1]), "a file is already given", "one file, " + names(kCluster, kProgram));
        if (auto taken = takeOptions(!files.empty()); !taken)
            return std::unexpected(taken.error());
        for (const QString& file : files) {
            if (!QFileInfo::exists(file) && (files.size() > 1 || shippedInPlaceOf(file).isEmpty()))
                return refuse(quoted(file),
                              "there is no such file" +
                                  didYouMean(nearestName(systemName(QFileInfo(file).fileName()), namesBeside(file))),
                              mode_ == Mode::window
                                  ? "simulate, check, lesson, export, site, test, explore, exercises, find, or a file"
                                  : "the path of a file, or a name that raftarium find prints");
        }
        if (mode_ == Mode::lesson)
            return LessonArguments{files.front(), given_.run.printed.output == Output::json};
        if (mode_ == Mode::exporting)
            return exported(files);
        if (mode_ == Mode::explore)
            return explored(files.value(0));
        auto cluster = clusterOf(given_);
        if (!cluster)
            return std::unexpected(cluster.error());
        if (mode_ == Mode::window)
            return WindowArguments{std::move(*cluster), files, arguments.size() == 1};
        for (const char* name : {"state", "client-history", "quiet"}) {
            if (has("story") && has(name))
                return refuse(dashed(name), "this cannot be given with --story", "--story, --story --json");
        }
        given_.run.configuration = std::move(*cluster);
        given_.run.file = files.value(0);
        return given_.run;
    }

private:
    /// The lab or command named in the arguments, if any. File names that begin with a dash can also follow "--".
    [[nodiscard]] raft::ProgramSource programIn(const QStringList& arguments) const {
        const QStringList words = parser_.positionalArguments();
        if (words.isEmpty() || (mode_ != Mode::window && mode_ != Mode::test))
            return {};
        const QFileInfo first(words.front());
        const qsizetype dashes = arguments.indexOf(QStringLiteral("--"));
        const bool isData = first.isDir() || (mode_ == Mode::window && first.isFile() &&
                                              (!first.isExecutable() || first.suffix() == QLatin1String("raft")));
        if (dashes >= 0 && arguments.mid(dashes + 1) == words && !isData)
            return {systemName(QDir::currentPath()), systemNames(words)};
        const bool isLab = words.size() == 1 && (mode_ == Mode::test || !raftFileIn(words.front()).isEmpty());
        return isLab ? raft::ProgramSource{systemName(first.absoluteFilePath())} : raft::ProgramSource();
    }

    Expected<Command> live(const raft::ProgramSource& program) {
        if (program.empty())
            return refuse("test", "neither one folder nor a command is given", "test FOLDER, test -- COMMAND...");
        for (const char* name : {"preset", "option", "defect"}) {
            if (mode_ == Mode::window && has(name))
                return refuse(dashed(name), "with your own Raft, this is up to your code",
                              "-n, --seed, --weather, a load");
        }
        if (auto taken = takeOptions(false); !taken)
            return std::unexpected(taken.error());
        if (mode_ == Mode::test)
            return checkReport(given_.check.junit, parser_.positionalArguments()).transform([&]() -> Command {
                return TestArguments{program,
                                     given_.run.printed.output == Output::json,
                                     given_.check.junit,
                                     given_.minutes,
                                     given_.part,
                                     given_.situation,
                                     given_.savedSituation};
            });
        return clusterOf(given_).transform([&program](const raft::ClusterConfiguration& cluster) -> Command {
            return WindowArguments{cluster, {}, false, program};
        });
    }

    Expected<Command> checked(const QStringList& files) {
        if (auto taken = takeOptions(true); !taken)
            return std::unexpected(taken.error());
        given_.check.files = files;
        given_.check.asJson = given_.run.printed.output == Output::json;
        const CheckArguments& check = given_.check;
        for (const auto& [option, isGiven] :
             {std::pair("--json", check.asJson), std::pair("--junit", !check.junit.isEmpty()),
              std::pair("--mapping", !check.mapping.isEmpty()), std::pair("--group", !check.group.isEmpty()),
              std::pair("--strict", check.isStrict)}) {
            if (isGiven && !check.isTrace)
                return refuse(option, "this has no effect without --trace", "check --trace FILE...");
        }
        return checkReport(check.junit, files + QStringList(check.mapping)).transform([&]() -> Command {
            return check;
        });
    }

    Expected<Command> exercises(const QStringList& files) {
        if (!files.empty())
            return refuse(quoted(files.front()), "exercises reads no file", "-o OUT, --key OUT");
        return takeOptions(false).and_then([this]() -> Expected<Command> {
            if (has("fair") && given_.exercises.order.edition == 1)
                return refuse("--fair", "edition 1 has no fair exams", "--edition 2 --fair");
            if (!has("fair") && (has("topic") || has("questions")))
                return refuse(has("topic") ? "--topic" : "--questions", "this is for a fair exam",
                              "together with --edition 2 --fair");
            for (const char* option : {"topic", "kind", "level", "count"}) {
                if (has("questions") && has(option))
                    return refuse(std::string("--") + option, "--questions has decided that", "one of the two");
            }
            given_.exercises.asJson = given_.run.printed.output == Output::json;
            given_.exercises.hasEdition = has("edition");
            given_.exercises.hasSeed = has("seed");
            return given_.exercises;
        });
    }

    Expected<Command> found(const QStringList& words) {
        if (words.empty())
            return refuse("find", "no words are given", "find WORDS...");
        return takeOptions(false).transform([&]() -> Command {
            return FindArguments{words.join(u' '), given_.run.printed.output == Output::json, given_.exported.language};
        });
    }

    Expected<Command> exported(const QStringList& files) {
        if (given_.exported.path.isEmpty())
            return refuse("-o", "this option is missing", "-o OUT");
        const ExportFormat* format = formatOf(given_.exported.path);
        for (const ExportOption& option : exportOptionTable()) {
            if (format && has(option.name) && !hasEffect(option, given_.exported.settings, *format))
                return refuse(dashed(option.name), "this has no effect for " + quoted(given_.exported.path),
                              "the other options");
        }
        given_.exported.settings.source = files.front();
        given_.exported.settings.title = QFileInfo(files.front()).completeBaseName().toStdString();
        // The export itself protects a single file.
        const QStringList folders = QFileInfo(files.front()).isDir() ? files : QStringList();
        return checkOutput("-o", given_.exported.path, folders).transform([&]() -> Command { return given_.exported; });
    }

    Expected<Command> explored(const QString& file) {
        ExploreArguments& explore = given_.explored;
        for (const char* name : {"max-states", "memory"}) {
            if (explore.walk && has(name))
                return refuse(dashed(name), "this has no effect with --walk", "fewer seeds, or --seconds");
        }
        for (const char* name : {"until", "walk", "allow", "o"}) {
            if (has("ask") && has(name))
                return refuse(dashed(name), "this has no effect with --ask", "--at, --branch, --term, --since, --json");
        }
        for (const char* name : {"walk", "allow", "max-states", "memory"}) {
            if (exploring::meansStuck(explore.until) && has(name))
                return refuse(dashed(name), "this has no effect with --until stuck", "--seconds");
        }
        if (has("since") && !has("ask"))
            return refuse("--since", "this has no effect without --ask", "--ask winners, --ask entries");
        if (has("term") && explore.ask != "winners")
            return refuse("--term", "this has no effect without --ask winners", "--ask winners --term T");
        if (file.isEmpty() && has("at"))
            return refuse("--at", "only a file has a run to start in", "explore FILE --at K");
        explore.file = file;
        explore.defects = given_.defects;
        explore.asJson = given_.run.printed.output == Output::json;
        raft::ClusterConfiguration& cluster = explore.configuration;
        cluster = raft::explore::setupFor(given_.defects).cluster;
        if (has("n")) {
            raft::explore::resize(cluster, given_.servers);
        } else if (const auto table = raft::explore::readLogs(explore.until);
                   table && exploring::looksLikeLogs(explore.until)) {
            for (const raft::explore::WrittenLog& log : table->logs) {
                if (log.server > cluster.servers.size() && log.server <= raft::kMostTableServers)
                    raft::explore::resize(cluster, log.server);
            }
        }
        if (has("seed"))
            cluster.seed = given_.seed;
        if (has("preset"))
            cluster.options = raft::presetAt(given_.preset);
        return setFeatures(cluster.options, given_).transform([&explore]() -> Command { return explore; });
    }

    [[nodiscard]] bool has(const char* name) const { return parser_.isSet(QLatin1String(name)); }

    /// The names of the options in the groups `first` to `last`.
    [[nodiscard]] std::string names(Group first, Group last) const {
        std::string names;
        for (const Option& option : options_) {
            if (option.group >= first && option.group <= last)
                names += (names.empty() ? "" : ", ") + dashed(option.name);
        }
        return names;
    }

    [[nodiscard]] std::unexpected<raft::Error> unknownOption(QString name, const QStringList& arguments) const {
        std::string typed = dashed(name.toStdString());
        // Qt takes "-seed" for four options of one letter.
        if (const QStringList whole =
                arguments.filter(QRegularExpression(QStringLiteral("^-") + QRegularExpression::escape(name)));
            !whole.empty()) {
            name = whole[0].section(u'=', 0, 0).mid(1);
            typed = "-" + name.toStdString();
        }
        std::vector<std::string> known(options_.size());
        std::ranges::transform(options_, known.begin(), &Option::name);
        const std::string guess = nearestName(name.toStdString(), known);
        return refuse(typed, "there is no such option" + didYouMean(guess.empty() ? guess : dashed(guess)),
                      names(kCluster, kProgram));
    }

    /// Why parsing failed. For a missing or unexpected value, Qt names the option only inside its error text.
    [[nodiscard]] std::unexpected<raft::Error> parseError(const QStringList& arguments) const {
        for (const Option& option : options_) {
            const std::string name = dashed(option.name);
            if (parser_.errorText().contains(QString::fromStdString("'" + name + "'")))
                return *option.placeholder ? refuse(name, "the value is missing", option.value.allowed)
                                           : refuse(name, "this takes no value", name);
        }
        if (const QStringList unknown = parser_.unknownOptionNames(); !unknown.empty())
            return unknownOption(unknown[0], arguments);
        return refuse("-h", "this takes no value", "-h");
    }

    /// Stores the values of the options. Refuses options that exclude each other or that do not go with a file.
    Expected<void> takeOptions(bool hasFile) {
        const Option* previous = nullptr;
        for (const Option& option : options_) {
            if (!has(option.name))
                continue;
            const std::string name = dashed(option.name);
            const bool addsToFile = mode_ == Mode::explore && name == "--defect";
            if (hasFile && option.group == kCluster && !addsToFile)
                return refuse(name, "the file already sets this", "a file, or " + names(kCluster, kCluster));
            if (hasFile && mode_ == Mode::window)
                return refuse(name, "the file already sets this", "a file, or a new cluster with this option");
            if (!hasFile && name == "--branch")
                return refuse(name, "only a file has branches",
                              mode_ == Mode::explore ? "explore FILE --branch B" : "simulate FILE --branch B");
            const bool isOneOf = option.group == kLimit || option.group == kOutput;
            if (previous && previous->group == option.group && isOneOf)
                return refuse(name, "this cannot be combined with " + dashed(previous->name),
                              "one of " + names(option.group, option.group));
            previous = &option;
            // Qt prints a warning when asked for the values of an option that takes none.
            const QStringList values =
                *option.placeholder ? parser_.values(QLatin1String(option.name)) : QStringList(QString());
            for (const QString& value : values) {
                if (!option.value.take(value.toStdString()))
                    return refuseValue(option, value);
            }
        }
        return {};
    }

    const CommandForm& command_;
    Mode mode_;
    Given given_;
    std::vector<Option> options_;
    QCommandLineParser parser_;
};

Expected<Command> helpOn(const QString& name) {
    if (name.isEmpty() || name == u"help" || name == u"--help")
        return ShowText{helpText()};
    const std::vector<std::string> names = helpTopics();
    const auto found = std::ranges::find(names, name.toStdString());
    if (found == names.end())
        return refuse(quoted(name), "there is no such command" + didYouMean(nearestName(name.toStdString(), names)),
                      raft::listOf(names));
    return ShowText{helpText(commandForms()[static_cast<std::size_t>(found - names.begin())])};
}

} // namespace

Expected<Command> parseCommandLine(const QStringList& arguments) {
    for (const CommandForm& command : commandForms().subspan(1)) {
        if (arguments.value(0) == QLatin1String(command.name))
            return Reader(command).read(arguments);
    }
    const QString first = arguments.value(0);
    if (first == u"help")
        return helpOn(arguments.value(1));
    if (!first.startsWith(u'-') && !QFileInfo::exists(first) && shippedInPlaceOf(first).isEmpty()) {
        const std::vector<std::string> names = commandNames();
        if (const std::string guess = nearestName(first.toStdString(), names); !guess.empty() && !first.contains(u'.'))
            return refuse(quoted(first), "there is no such command" + didYouMean(guess),
                          raft::listOf(names) + ", or a file");
    }
    return Reader(commandForms().front()).read(QStringList(QStringLiteral("raftarium")) + arguments);
}

int runCommandLine(int& argc, char** argv) {
    QStringList arguments;
    for (int i = 1; i < argc; ++i)
        arguments << QString::fromLocal8Bit(argv[i]);
    const Expected<Command> command = parseCommandLine(arguments);
    if (!command)
        return failWith("raftarium: " + command.error().message());
    if (const auto* shown = std::get_if<ShowText>(&*command)) {
        std::fputs(shown->text.c_str(), stdout);
        return 0;
    }
    if (const auto* simulation = std::get_if<SimulateArguments>(&*command))
        return simulate(*simulation);
    if (const auto* check = std::get_if<CheckArguments>(&*command))
        return check->isTrace ? checkTrace(*check) : checkFiles(check->files);
    if (const auto* lesson = std::get_if<LessonArguments>(&*command))
        return showLesson(*lesson);
    if (const auto* exported = std::get_if<ExportArguments>(&*command))
        return exportFile(*exported, argc, argv);
    if (const auto* test = std::get_if<TestArguments>(&*command))
        return testOwnRaft(*test);
    if (const auto* explored = std::get_if<ExploreArguments>(&*command))
        return exploreRuns(*explored);
    if (const auto* exercises = std::get_if<ExercisesArguments>(&*command))
        return writeExercises(*exercises, argc, argv);
    if (const auto* find = std::get_if<FindArguments>(&*command))
        return printHits(*find, argc, argv);
    if (const auto* site = std::get_if<SiteArguments>(&*command))
        return exportSite(site->folder, argc, argv);
    return openWindow(std::get<WindowArguments>(*command), argc, argv);
}

} // namespace raftarium
