# SPDX-License-Identifier: GPL-3.0-or-later
name: Tools
description: Installs GCC 16, CMake 4.4 and Node.js 26 from conda-forge, since Debian's are older.
runs:
  using: composite
  steps:
    - run: apt-get install -y -q bzip2 ca-certificates
      shell: bash
    - uses: mamba-org/setup-micromamba@v2
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
    # CMake and Node.js have a folder of their own, so that their libraries do not take the place of Debian's.
    - run: |
        micromamba create -y -p /opt/gcc -c conda-forge gxx_impl_linux-64=16
        micromamba create -y -p /opt/tools -c conda-forge cmake=4.4 nodejs=26
        ln -s /opt/tools/bin/{cmake,cpack,ctest,node,npm} /usr/local/bin
        # With the sysroot that it brings, this GCC would not find Debian's libraries.
        for name in cc gcc c++ g++; do
          printf '#!/bin/sh\nexec /opt/gcc/bin/x86_64-conda-linux-gnu-%s --sysroot=/ "$@"\n' "$name" >"/usr/local/bin/$name"
          chmod +x "/usr/local/bin/$name"
        done
        echo /opt/gcc/lib >/etc/ld.so.conf.d/00-gcc.conf
        ldconfig
      shell: bash
