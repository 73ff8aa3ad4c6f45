# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# What script/setup says on systems without Debian's packages: in one line what to install, and nothing when all is there.
# Sourced by it.

arch=(
    gcc cmake ninja ccache qt6-base qt6-charts qt6-svg qt6-tools qt6-translations nlohmann-json tl-expected zlib pcre2
    clang lld esbuild wasi-libc wasi-libc++ wasi-libc++abi wasi-compiler-rt noto-fonts-cjk
)
fedora=(
    gcc-c++ cmake ninja-build ccache qt6-qtbase-devel qt6-qtcharts-devel qt6-qtsvg-devel qt6-linguist qt6-qttranslations
    json-devel expected-devel zlib-devel pcre2-devel clang lld google-noto-sans-cjk-fonts
)

# Both programs know what a package provides besides its name.
if [[ -n ${MSYSTEM-} ]]; then
    fail "the scripts are not for Windows; the README has the commands for MSYS2"
elif command -v pacman >/dev/null; then
    missing=$(pacman -T "${arch[@]}" | xargs || true)
    [[ -z $missing ]] || fail "packages are missing; sudo pacman -S --needed $missing"
elif command -v dnf >/dev/null; then
    missing=$(for name in "${fedora[@]}"; do rpm -q --whatprovides "$name" >/dev/null || echo "$name"; done | xargs)
    [[ -z $missing ]] || fail "packages are missing; sudo dnf install $missing"
    # Of C++ for WebAssembly, Fedora has the compiler only.
    [[ -d /opt/wasi-sdk ]] || fail "the WASI SDK is missing, and not packaged here; unpack it as /opt/wasi-sdk"
elif [[ ! -x build/release/bin/raftarium ]]; then
    say "script/setup: packages needed here, by their Debian names: ${packages[*]#\?}"
fi
