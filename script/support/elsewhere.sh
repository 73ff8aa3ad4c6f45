# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# What script/setup says on systems without Debian's packages: in one line what to install, and nothing when all is there.
# Sourced by it.

# Both programs know what a package provides besides its name.
if [[ -n ${MSYSTEM-} ]]; then
    fail "the scripts are not for Windows; docs/installing.md has the commands for MSYS2"
elif command -v pacman >/dev/null; then
    installer="sudo pacman -S --needed"
    needed=(gcc clang lld cmake ninja ccache qt6-base qt6-charts qt6-svg qt6-tools qt6-translations nlohmann-json zlib pcre2 md4c
        minizip noto-fonts-cjk)
    for_tests=(gtest python)
    for_pages=(esbuild wasi-libc wasi-libc++ wasi-libc++abi wasi-compiler-rt)
    is_installed() { pacman -T "$1"; }
elif command -v dnf >/dev/null; then
    installer="sudo dnf install"
    needed=(gcc-c++ clang lld cmake ninja-build ccache qt6-qtbase-devel qt6-qtcharts-devel qt6-qtsvg-devel qt6-linguist
        qt6-qttranslations json-devel zlib-devel pcre2-devel md4c-devel minizip-ng-compat-devel google-noto-sans-cjk-fonts)
    # GoogleTest's files for CMake name the libraries of GoogleMock too.
    for_tests=(gtest-devel gmock-devel python3)
    for_pages=(golang-github-evanw-esbuild)
    is_installed() { rpm -q --whatprovides "$1"; }
    # Of C++ for WebAssembly, Fedora has the compiler only.
    [[ -d /opt/wasi-sdk ]] || say "script/setup: to export pages, unpack the WASI SDK as /opt/wasi-sdk"
else
    [[ -x build/release/bin/raftarium ]] || say "script/setup: packages needed here, by their Debian names: ${packages[*]#\?}"
    return
fi

missing_of() {
    local name
    for name; do
        is_installed "$name" >/dev/null || printf ' %s' "$name"
    done
}

[[ " ${packages[*]} " != *" libgtest-dev "* ]] || needed+=("${for_tests[@]}")
missing_needed=$(missing_of "${needed[@]}")
missing_for_pages=$(missing_of "${for_pages[@]}")
[[ -z $missing_needed ]] || fail "packages are missing; $installer$missing_needed$missing_for_pages"
[[ -z $missing_for_pages ]] || say "script/setup: to export pages: $installer$missing_for_pages"
