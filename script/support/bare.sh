# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# A bare root: a Debian as newly installed, with nothing but git, in which a script types what a newcomer types. Nothing
# of this machine is in there, and nothing of it stays but packages for the next one.
# Sourced by scripts in this folder that begin:
#
#     . "$(dirname "${BASH_SOURCE[0]}")/common.sh"
#     . "$(dirname "${BASH_SOURCE[0]}")/bare.sh"
#     own_mounts "$@"              # from here on in a process of its own; exit 77 where it cannot be tried
#     bare_root trixie             # makes the folder $root
#     cp some.deb "$root/root/"
#     in_root 'ls /root'           # as root who has just logged in; the status is the command's
#
# One root a process: for a second one, the script calls itself.

# own_mounts ARGUMENTS…: starts the script once more with mounts of its own, and ends with its status. They end with the
# last process in them, whatever ends that: nothing is ever removed through one, and none is left behind.
own_mounts() {
    local script inner root_lock status=0
    root=$PWD/build/$(basename "$0")
    [[ ${RAFTARIUM_OWN_MOUNTS-} != "$root" ]] || return 0
    if [[ $(id -u) != 0 ]] || ! command -v debootstrap >/dev/null || ! unshare --mount true 2>/dev/null; then
        say "$(basename "$0"): not run: it needs root, debootstrap, and the right to mount"
        exit 77
    fi
    script=$(cd "$caller_folder" && realpath "$0")
    # All releases use the same folder, so a second run would remove the root of the first.
    mkdir -p build
    exec {root_lock}>"$root.lock"
    flock --nonblock "$root_lock" || fail "another run is using $root; wait until it has ended"
    rm -rf "$root"
    RAFTARIUM_OWN_MOUNTS=$root unshare --mount --pid --ipc --fork --kill-child "$script" "$@" &
    inner=$!
    trap 'kill -KILL "$inner"; wait "$inner" || true; rm -rf "$root"; exit 2' INT TERM HUP
    wait "$inner" || status=$?
    rm -rf "$root"
    exit "$status"
}

# bare_root RELEASE: makes $root, a bare Debian of that release, by its name. It is unpacked from one that was made in the
# last seven days, where there is one, and packages are kept as long.
bare_root() {
    local cache=${XDG_CACHE_HOME:-$HOME/.cache}/raftarium/$1
    mkdir -p "$root" "${cache%/*}"
    # While another process uses what is kept, this one does without.
    exec {bare_lock}>"$cache.lock"
    flock --nonblock "$bare_lock" || cache=$root/root/.cache/raftarium
    if [[ -n $(find "$cache/root.tar" -mtime -7 2>/dev/null) ]]; then
        tar -C "$root" -xf "$cache/root.tar"
    else
        rm -rf "$cache"
        # It need not survive a power cut, so nothing waits for the disk.
        mkdir -p "$root/etc/dpkg/dpkg.cfg.d"
        echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/bare"
        debootstrap --variant=minbase --include=git,ca-certificates "$1" "$root" >"$root.log" 2>&1 || {
            tail -n 20 "$root.log" >&2
            fail "debootstrap failed"
        }
        mkdir -p "$cache/packages"
        tar -C "$root" --exclude ./root/.cache -cf "$cache/new.tar" .
        mv "$cache/new.tar" "$cache/root.tar"
    fi
    mount --bind "$cache/packages" "$root/var/cache/apt/archives"
    # Every machine that somebody uses knows its own name for itself; a browser and its driver meet there.
    echo "127.0.0.1 localhost" >"$root/etc/hosts"
    mount -t proc proc "$root/proc"
    mount -t tmpfs tmpfs "$root/tmp"
    mkdir -p "$root/dev/shm" "$root/dev/pts"
    mount -t tmpfs tmpfs "$root/dev/shm"
    mount -t devpts devpts "$root/dev/pts"
}

# in_root COMMAND: what it prints is the command's; nothing is typed into it.
in_root() {
    chroot "$root" /usr/bin/env -i HOME=/root TERM=dumb LANG=C.UTF-8 \
        PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin bash -c "cd && $1" </dev/null
}

failures=0
# holds SENTENCE COMMAND: types a command in the root; what the sentence says holds if it succeeds.
holds() {
    local begin=$SECONDS
    if in_root "set -o pipefail; $2" >"$root.out" 2>&1; then
        say "${0##*/}: $1: good, $((SECONDS - begin)) s"
    else
        tail -n 40 "$root.out" >&2
        failures=$((failures + 1))
        say "${0##*/}: $1: FAILED"
    fi
}

# as_newcomer COMMAND: prints a command that types this one as the user of that name.
as_newcomer() { printf 'runuser -u newcomer -- bash -o pipefail -c %q' "cd && $1"; }

# on_both_releases [ARGUMENT…]: calls the script for Debian 13 and for 12, and ends it.
on_both_releases() {
    local release result=0
    for release in trixie bookworm; do
        "script/support/${0##*/}" "$release" "$@" || result=$?
        ((result != 77)) || break
    done
    exit "$result"
}
