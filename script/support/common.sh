# SPDX-License-Identifier: GPL-3.0-or-later
# What all scripts share: strict mode, the root of the repository as working folder, messages, builds. Sourced, not run.
set -eo pipefail
# The bash 3.2 of macOS takes an empty array for an unset variable.
((BASH_VERSINFO[0] < 4)) || set -u

caller_folder=$PWD
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

# Messages go to stderr, so that what a program prints on stdout stays its own.
say() { printf '%s\n' "$*" >&2; }

fail() {
    printf '%s: %s\n' "script/$(basename "$0")" "$*" >&2
    exit 2
}

is_macos() { [[ $(uname) == Darwin ]]; }

# lacks_web_tools FOLDER: that build did not find the tools for pages. They may have been installed since.
lacks_web_tools() { grep -qs '^-- The tools for pages are missing' "$1/configure.log"; }

# configure PRESET [NAME…]: writes the build files when there are none, the presets changed since, or one of the named
# parts (RAFTARIUM_TESTS, RAFTARIUM_BENCH) is not in them yet. A part once added stays, so that no script undoes what
# another one built.
configure() {
    local folder=build/$1 preset=$1 name start=() parts=()
    [[ $1 != release ]] || ! is_macos || preset=macos
    # What an attempt that failed has left says nothing about what is wanted now, and a preset may name another compiler.
    [[ -f $folder/build.ninja && ! CMakePresets.json -nt $folder/configured ]] || start=(--fresh)
    for name in "${@:2}"; do
        if [[ ${#start[@]} != 0 ]] || ! grep -qsx "$name:BOOL=ON" "$folder/CMakeCache.txt"; then
            parts+=("-D$name=ON")
        fi
    done
    if [[ ${#start[@]} != 0 || ${#parts[@]} != 0 ]] || lacks_web_tools "$folder"; then
        mkdir -p "$folder"
        cmake "${start[@]}" --preset "$preset" "${parts[@]}" >"$folder/configure.log" 2>&1 </dev/null || {
            cat "$folder/configure.log" >&2
            fail "configuring build/$1 failed. It needs GCC 16 and CMake 4.4; docs/installing.md lists the rest"
        }
        touch "$folder/configured"
    fi
}

# progress NAME: ninja's output for people: how far a build is, in one line of a screen or a line every ten percent
# elsewhere, and whatever is not about a step that went well. In the shell, since mawk would keep lines back.
progress() {
    local line part next=0 open=no
    while IFS= read -r line; do
        if [[ $line =~ ^\[([0-9]+)/([0-9]+)\]\  ]]; then
            # Looking for new files is a small run of its own before the real one.
            ((BASH_REMATCH[2] > 2)) || continue
            part=$((100 * BASH_REMATCH[1] / BASH_REMATCH[2]))
            if [[ -t 2 ]]; then
                printf '\rbuilding %s: %d %%' "$1" "$part" >&2
                open=yes
            elif ((part >= next)); then
                say "building $1: $part %"
                next=$((part - part % 10 + 10))
            fi
        elif [[ ! $line =~ ^--\ |no\ work\ to\ do|Re-checking\ globbed|Entering\ directory ]]; then
            [[ $open == no ]] || say ""
            open=no
            say "$line"
        fi
    done
    [[ $open == no ]] || say ""
}

# compile PRESET [TARGET…]: builds, and tells how far it is; says nothing when all is up to date. All that the compilers
# say is in build/PRESET/build.log.
# Where a script says `warnings_are_errors=yes`, a warning ends the build: for developers and continuous integration, and for
# nobody whose compiler is newer than ours. The flags are the same for both, so that neither compiles what the other one has.
compile() {
    local targets=() warned=build/$1/warned status=0
    (($# == 1)) || targets=(--target "${@:2}")
    if [[ ${warnings_are_errors-} == yes && -e $warned ]]; then
        # An object that is up to date would keep its warnings to itself.
        xargs rm -f <"$warned"
        rm "$warned"
    fi
    NINJA_STATUS='[%f/%t] ' cmake --build --preset "$1" "${targets[@]}" </dev/null 2>&1 |
        tee "build/$1/build.log" | progress "$1" || status=$?
    # An upgrade of the system brings headers with old dates, so ninja does not notice that they have changed.
    if grep -q 'has been modified since the precompiled header' "build/$1/build.log" && [[ -z ${is_second_try-} ]]; then
        say "building $1: the system's headers have changed, so everything is compiled again"
        find "build/$1" -name '*.pch' -delete
        is_second_try=yes compile "$@"
        return
    fi
    if grep -qE ': warning: .*\[-W' "build/$1/build.log"; then
        # The steps of the browser's program begin with "--".
        awk -v own="build/$1" '/Building CXX object / { object = ($1 == "--" ? "build/web" : own) "/" $NF }
            /: warning: .*\[-W/ && object { print object }' "build/$1/build.log" | sort -u >>"$warned"
        if [[ ${warnings_are_errors-} == yes ]] && ((status == 0)); then
            say "building $1: the warnings above are errors here"
            status=1
        fi
    fi
    return "$status"
}
