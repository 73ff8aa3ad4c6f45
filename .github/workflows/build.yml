# SPDX-License-Identifier: GPL-3.0-or-later
# Builds, tests and packs on the three systems. A push to main publishes the web page, and a tag such as v1.0.0 makes a release.
name: Build

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    # Ubuntu has the browsers only as snaps. A test mounts a small disk, which takes the privileges.
    container:
      image: debian:12
      options: --init --privileged --shm-size 2g
    timeout-minutes: 90
    steps:
      - run: apt-get update -q && apt-get install -y -q git
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/tools
      - run: .ci/run
        env:
          # Empty for a push: the commit before it may never have passed.
          RAFTARIUM_BASE: ${{ github.event.pull_request.base.sha }}
      - run: script/package
      - run: script/package --portable
      - run: |
          script/site
          cd build/site
          cmake -E tar cf ../package/raftarium-site.zip --format=zip raftarium-site
          cp raftarium.html ../package
      - uses: actions/upload-artifact@v7
        with:
          name: package-linux
          path: build/package/raftarium*
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: web
          path: |
            build/web/program.wasm.gz
            build/web/scripts
            build/web/version.txt
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site/raftarium-site

  # What takes too long for every change.
  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --init --privileged --shm-size 2g
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        stages: [asan asan-long, tsan, package portable mingw]
    steps:
      - run: apt-get update -q && apt-get install -y -q git
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/tools
      - run: script/setup --ci
      - run: script/test ${{ matrix.stages }}

  pages:
    if: github.ref == 'refs/heads/main'
    needs: linux
    runs-on: ubuntu-24.04
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  windows:
    needs: linux
    runs-on: windows-latest
    timeout-minutes: 90
    defaults:
      run:
        shell: msys2 {0}
    steps:
      - uses: actions/checkout@v5
      - uses: msys2/setup-msys2@v2
        with:
          msystem: UCRT64
          update: true
          pacboy: >-
            gcc:p cmake:p ninja:p qt6-base:p qt6-charts:p qt6-svg:p qt6-tools:p qt6-translations:p
            nlohmann-json:p zlib:p pcre2:p md4c:p minizip:p gtest:p
      - uses: actions/download-artifact@v8
        with:
          name: web
          path: build/web
      - run: cmake --preset windows -DRAFTARIUM_TESTS=ON -DRAFTARIUM_WEB_FROM=build/web
      - run: cmake --build --preset windows
      - run: ctest --preset windows -j4
      - run: cpack --preset windows
      - name: Use the zip without MSYS2
        shell: pwsh
        run: |
          Expand-Archive (Get-Item build/package/*.zip) build/unpacked
          $cmake = (Get-Command cmake).Source
          $env:PATH = "$env:SystemRoot\System32"
          & $cmake "-Dprogram=$(Resolve-Path build/unpacked/*/raftarium.com)" -Dhas_pages=ON -P tests/app/cli/smoke/Smoke.cmake
      - uses: actions/upload-artifact@v7
        with:
          name: package-windows
          path: build/package/*.zip
          if-no-files-found: error

  macos:
    if: github.event_name != 'schedule'
    # The app needs this version of macOS or a later one, and Apple silicon; docs/systems.md says so.
    runs-on: macos-15
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - run: script/run --version
      # The skips of tests/expected-skips.txt are those of Linux.
      - run: CI=false script/test
      - run: script/package
      - name: Use the disk image without Homebrew
        run: |
          hdiutil attach -mountpoint build/image build/package/*.dmg
          program=$PWD/build/image/Raftarium.app/Contents/MacOS/Raftarium
          cp -R "$(brew --prefix cmake)/" build/cmake
          cellar=$(brew --cellar)
          sudo mv "$cellar" "$cellar.hidden"
          trap 'sudo mv "$cellar.hidden" "$cellar"' EXIT
          build/cmake/bin/cmake -Dprogram="$program" -Dhas_pages=ON -P tests/app/cli/smoke/Smoke.cmake
          # Only the window loads these plugins. If it has ended by itself, kill fails.
          QT_DEBUG_PLUGINS=1 QT_FORCE_STDERR_LOGGING=1 "$program" -n 5 2>build/window.log &
          sleep 30
          cat build/window.log
          kill $!
          for plugin in libqcocoa libqsvg libqsvgicon; do
            grep "$plugin.dylib.* loaded library" build/window.log
          done
      - uses: actions/upload-artifact@v7
        with:
          name: package-macos
          path: build/package/*.dmg
          if-no-files-found: error

  release:
    # It waits for Windows and macOS, but goes on without the file of one that failed.
    if: ${{ !cancelled() && github.ref_type == 'tag' && needs.linux.result == 'success' }}
    needs: [linux, windows, macos]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v8
        with:
          pattern: package-*
          merge-multiple: true
          path: packages
      - run: |
          # A published release may be immutable, so a new one gets its files at once.
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" --clobber packages/*
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file CHANGELOG.md packages/*
          fi
