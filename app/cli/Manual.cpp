// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/Manual.h"

#include <algorithm>
#include <map>
#include <sstream>

// The help text, the manual page and the completion for bash.

namespace raftarium {

static constexpr const char* kSummary = "watch, control and rewind a whole Raft cluster";

static constexpr const char* kExitStatus =
    "0 success, 1 a check failed or a search found a run, 2 bad arguments or a "
    "bad file, 3 a condition was not reached in time, a search or a test gave up, or memory ran out.";

/// How a command is typed: "raftarium check FILE...".
static std::string typed(const CommandForm& command, const char* arguments) {
    const std::string name = *command.name == '\0' ? "" : std::string(command.name) + " ";
    return "raftarium " + name + arguments;
}

static std::string synopsis(const CommandForm& command) { return typed(command, command.arguments); }

/// The meaning of an option with its allowed values and default.
static std::string explained(const Option& option) {
    const std::string& usual = option.value.usual;
    if (option.value.allowed.empty())
        return option.meaning;
    return std::string(option.meaning) + " (" + option.value.allowed + (usual.empty() ? usual : "; default " + usual) +
           ")";
}

/// `begin`, followed by `words` from `column` on, wrapped to 80 characters.
static std::string wrapped(std::string begin, std::size_t column, const std::string& words) {
    constexpr std::size_t kWidth = 80;
    begin.resize(std::max(column, begin.size()), ' ');
    std::size_t used = begin.size();
    std::istringstream rest(words);
    for (std::string word; rest >> word;) {
        if (used + 1 + word.size() > kWidth) {
            begin += "\n" + std::string(column, ' ');
            used = column;
        }
        begin += " " + word;
        used += 1 + word.size();
    }
    return begin + "\n";
}

std::string helpText() {
    constexpr std::size_t kBriefColumn = 12;
    std::string text = std::string("Raftarium: ") + kSummary +
                       ".\n\nUsage:\n"
                       "  raftarium [FILE]           opens the window\n"
                       "  raftarium -n 5             opens it with five new servers\n"
                       "  raftarium COMMAND ...      works without a window\n\nCommands:\n";
    for (const CommandForm& command : commandForms().subspan(1))
        text += wrapped(std::string("  ") + command.name, kBriefColumn, command.brief);
    return text + "\nMore:\n"
                  "  raftarium help COMMAND     its options and two examples\n"
                  "  raftarium help window      the same for the window\n"
                  "  raftarium --version\n";
}

std::string helpText(const CommandForm& command) {
    constexpr std::size_t kMeaningColumn = 18;
    std::string text = wrapped("Usage:", 6, synopsis(command)) + wrapped("", 1, command.meaning);
    Given unused;
    std::string heading;
    for (const Option& option : optionsInto(unused)) {
        if (!accepts(command.mode, option) || option.group == kProgram)
            continue;
        if (const char* now = headingOf(option.group, command.mode); std::exchange(heading, now) != now)
            text += "\n" + heading + "\n";
        const bool isPlainJson = option.group == kOutput && command.mode != Mode::simulate;
        text += wrapped("  " + dashed(option.name) + " " + option.placeholder, kMeaningColumn,
                        isPlainJson ? "prints the result as JSON" : explained(option));
    }
    // They come last, where they are still on the screen after a long list.
    text += "\nExamples:\n";
    for (const char* example : command.examples)
        text += "  " + typed(command, example) + "\n";
    return text;
}

/// Escapes text for man(7), where some characters are commands and others would be printed as typographic variants.
static std::string escaped(const std::string& text) {
    static const std::map<char, const char*> escapes{{'\\', "\\e"},  {'-', "\\-"},   {'\'', "\\(aq"},
                                                     {'`', "\\(ga"}, {'^', "\\(ha"}, {'~', "\\(ti"}};
    std::string safe = text.starts_with('.') ? "\\&" : "";
    for (const char c : text) {
        const auto escape = escapes.find(c);
        safe += escape == escapes.end() ? std::string(1, c) : escape->second;
    }
    return safe;
}

std::string manualPage() {
    std::string page = ".TH RAFTARIUM 1 \"\" \"Raftarium " RAFTARIUM_VERSION "\" \"User Commands\"\n";
    // No hyphenation: it would break the names of options and values.
    page += ".nh\n.ad l\n.SH NAME\nraftarium \\- " + escaped(kSummary) + "\n.SH SYNOPSIS\n.nf\n";
    for (const CommandForm& command : commandForms())
        page += escaped(synopsis(command)) + "\n";
    page += ".fi\n.SH DESCRIPTION\n";
    for (const CommandForm& command : commandForms())
        page += ".TP\n\\fB" + escaped(synopsis(command)) + "\\fR\n" + escaped(command.meaning) + "\n";
    page += ".SH OPTIONS\n";
    Given unused;
    int headings = 0;
    for (const Option& option : optionsInto(unused)) {
        if (option.group == headings)
            page += ".SS " + escaped(headingOf(static_cast<Group>(headings++))) + "\n";
        page += ".TP\n\\fB" + escaped(dashed(option.name)) + "\\fR \\fI" + escaped(option.placeholder) + "\\fR\n" +
                escaped(explained(option)) + "\n";
    }
    return page + ".SH EXIT STATUS\n" + escaped(kExitStatus) +
           "\n.SH SEE ALSO\nThe pages in docs/, installed with the program's other documentation, have examples.\n";
}

static constexpr const char* kCompletionBegin = R"(# Completes raftarium in bash. Written by raftarium --completion.

_raftarium() {
    local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]} command=''
    local kind=any names='' options='' begin='' pattern
    local -a files=()
    # For bash, the sign in --preset=production is a word of its own.
    if [[ $before == = ]]; then
        before=${COMP_WORDS[COMP_CWORD - 2]}
        [[ $before == -* ]] || return 0
    elif [[ $word == = ]]; then
        word=
        [[ $before == -* ]] || return 0
    fi
    ((COMP_CWORD == 1)) || command=${COMP_WORDS[1]}
    case $command in
)";

static constexpr const char* kCompletionEnd = R"(    esac
    COMPREPLY=()
    case $kind in
    text) return 0 ;;
    path) files=('*') ;;
    list)
        begin=${word%"${word##*,}"}
        word=${word##*,}
        ;;
    any) [[ $word != -* ]] || names=$options files=() ;;
    esac
    [[ $kind == any || $kind == path ]] || files=()
    mapfile -t COMPREPLY < <(compgen -P "$begin" -W "$names" -- "$word")
    [[ ${COMPREPLY[0]-} != *= ]] || compopt -o nospace
    ((${#files[@]} > 0)) || return 0
    # Names of files are compared as they are, and bash quotes them again.
    word=${word//\\/}
    word=${word#[\"\']}
    for pattern in "${files[@]}"; do
        mapfile -t -O ${#COMPREPLY[@]} COMPREPLY < <(compgen -f -X "!$pattern" -- "$word")
    done
    mapfile -t -O ${#COMPREPLY[@]} COMPREPLY < <(compgen -d -- "$word")
    compopt -o filenames
}
complete -F _raftarium raftarium
)";

/// The `case` branch of the script that completes the value of an option.
static std::string valueBranch(const Option& option) {
    const Value& value = option.value;
    std::string kind = value.isList ? "list" : "names";
    if (value.choices.empty())
        kind = std::string_view(option.placeholder) == "OUT" ? "path" : "text";
    const std::string names = value.choices.empty() ? "" : " names='" + raft::listOf(value.choices, " ") + "'";
    return "        " + dashed(option.name) + ") kind=" + kind + names + " ;;\n";
}

/// The `case` branch of the script that completes the arguments of a command.
static std::string commandBranch(const CommandForm& command, const std::vector<Option>& options) {
    std::vector<std::string> names;
    std::string values;
    for (const Option& option : options) {
        if (!accepts(command.mode, option))
            continue;
        names.push_back(dashed(option.name));
        if (*option.placeholder != '\0')
            values += valueBranch(option);
    }
    return "        options='" + raft::listOf(names, " ") + "'\n        files=(" + command.files +
           ")\n        case $before in\n" + values + "        esac\n        ;;\n";
}

std::string bashCompletion() {
    Given unused;
    const std::vector<Option> options = optionsInto(unused);
    std::string script = kCompletionBegin;
    for (const CommandForm& command : commandForms().subspan(1))
        script += std::string("    ") + command.name + ")\n" + commandBranch(command, options);
    return script + "    *)\n        ((COMP_CWORD > 1)) || names='" + raft::listOf(commandNames(), " ") + "'\n" +
           commandBranch(commandForms().front(), options) + kCompletionEnd;
}

} // namespace raftarium
