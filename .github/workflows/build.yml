# SPDX-License-Identifier: GPL-3.0-or-later
# Builds, tests and packs on the three systems. A tag such as v1.0.0 makes a release with the packages and the page.
name: Build

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-24.04
    # Ubuntu has the browsers only as snaps. A test mounts a small disk, which takes the privileges.
    container:
      image: debian:12
      options: --init --privileged --shm-size 2g
    timeout-minutes: 90
    steps:
      - run: apt-get update -q && apt-get install -y -q git
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$PWD"
      - run: script/setup --ci --check
      - run: script/check --quick
      - run: script/test release install
      - run: script/package
      - run: |
          script/site
          cd build/site
          cmake -E tar cf ../package/raftarium-site.zip --format=zip raftarium-site
          cp raftarium.html ../package
      - uses: actions/upload-artifact@v5
        with:
          name: package-linux
          path: build/package/raftarium*
          if-no-files-found: error
      - uses: actions/upload-artifact@v5
        with:
          name: web
          path: |
            build/web/program.wasm.gz
            build/web/scripts
            build/web/version.txt
          if-no-files-found: error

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
            nlohmann-json:p tl-expected:p zlib:p pcre2:p gtest:p
      - uses: actions/download-artifact@v6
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
      - uses: actions/upload-artifact@v5
        with:
          name: package-windows
          path: build/package/*.zip
          if-no-files-found: error

  macos:
    runs-on: macos-15
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - run: script/run --version
      # The skips of tests/expected-skips.txt are those of Linux.
      - run: CI=false script/test
      - run: script/package
      - name: Use the disk image
        run: |
          hdiutil attach -mountpoint build/image build/package/*.dmg
          cmake -Dprogram="$PWD/build/image/Raftarium.app/Contents/MacOS/Raftarium" -Dhas_pages=ON -P tests/app/cli/smoke/Smoke.cmake
      - uses: actions/upload-artifact@v5
        with:
          name: package-macos
          path: build/package/*.dmg
          if-no-files-found: error

  release:
    if: github.ref_type == 'tag'
    needs: [linux, windows, macos]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v6
        with:
          pattern: package-*
          merge-multiple: true
          path: packages
      - run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file CHANGELOG.md
          gh release upload "$GITHUB_REF_NAME" --clobber packages/*
