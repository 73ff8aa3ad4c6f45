#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the window as a screen reader does: over the accessibility bus, from another process.

listen.py PROGRAM SCENARIO; wants a session bus and a display of its own, as tests/app/window/reader/run gives it. The reader runs
before the program starts, which is when Qt asks the views for what they show.
"""
import os
import subprocess
import sys
import time

import gi

gi.require_version("Gio", "2.0")
from gi.repository import Gio, GLib  # noqa: E402

LONGEST = 180


def announce_reader():
    """Tells the desktop that a screen reader runs."""
    bus = Gio.bus_get_sync(Gio.BusType.SESSION)
    for name in ("IsEnabled", "ScreenReaderEnabled"):
        bus.call_sync("org.a11y.Bus", "/org/a11y/bus", "org.freedesktop.DBus.Properties", "Set",
                      GLib.Variant("(ssv)", ("org.a11y.Status", name, GLib.Variant("b", True))), None, 0, -1, None)


def wait_for(what, find):
    """What `find` gives as soon as that is something; fails after a while."""
    end = time.monotonic() + LONGEST
    while time.monotonic() < end:
        try:
            found = find()
        except (GLib.Error, RuntimeError, LookupError):
            found = None  # it went away while it was read
        if found:
            return found
        time.sleep(0.1)
    raise AssertionError(f"nothing like this was heard within {LONGEST} s: {what}")


def inside(node):
    """The node and everything in it, depth first."""
    yield node
    for child in node:
        if child is not None:
            yield from inside(child)


def named(root, name, role=None):
    """What has this name, and the role if one is given."""
    for node in inside(root):
        if node.name == name and (role is None or node.getRoleName() == role):
            return node
    return None


def heard(root, view):
    """All that a view tells, one text a thing."""
    found = named(root, view, "list")
    return [child.name for child in found] if found else []


def press(node, action):
    """Does what a node offers under this name."""
    offered = node.queryAction()
    names = [offered.getName(i) for i in range(offered.nActions)]
    offered.doAction(names.index(action))


def listen():
    """Steps through a run by ear, and stops a server."""
    import pyatspi  # only now: it connects to the bus, where the reader has to be known

    def find_window():
        for application in pyatspi.Registry.getDesktop(0):
            if application and application.name == "Raftarium" and application.childCount:
                return application
        return None

    window = wait_for("the program", find_window)
    # From the start, nobody leads.
    stage = wait_for("the servers", lambda: [t for t in heard(window, "Stage") if t.startswith("S")])
    assert len([t for t in stage if "follower" in t]) == 3, stage
    forward = wait_for("the button for a step", lambda: named(window, "Step forward"))

    def step_until(what, condition):
        def try_once():
            press(forward, "Press")
            time.sleep(0.05)
            return condition()
        return wait_for(what, try_once)

    step_until("a message", lambda: [t for t in heard(window, "Stage") if "RequestVote" in t])
    leads = step_until("a leader", lambda: [t for t in heard(window, "Stage") if "leader" in t and t.startswith("S")])
    leader = leads[0].split()[0].rstrip(":,")
    step_until("an entry", lambda: [t for t in heard(window, "Stage") if t.startswith("entry") and "set x" in t])
    told = [node.name for node in inside(window) if node.getRoleName() in ("label", "notification")]
    assert any(text.startswith("S") and text.endswith(".") for text in told), told

    def server():
        return next((c for c in named(window, "Stage", "list") if c.name.startswith(leader)), None)

    press(named(window, "Stop leader"), "Press")
    wait_for("that it is stopped", lambda: server() and "stopped" in server().name)

    spoken = []

    def note(event):
        """Keeps what a reader would speak unasked."""
        if event.type.startswith("object:announcement"):
            spoken.append(str(event.any_data))
        elif event.source.getRoleName() == "notification":
            spoken.append(event.source.name)

    def has_heard_step():
        while GLib.MainContext.default().iteration(False):
            pass
        return any(f"{leader} crashes." in text for text in spoken)

    pyatspi.Registry.registerEventListener(note, "object:state-changed:showing", "object:announcement")
    time.sleep(1)  # until Qt has heard who listens
    press(named(window, "Play"), "Press")
    wait_for("the story", has_heard_step)
    print(f"heard the window and its story, and stopped {leader} from there")


def main():
    program, scenario = sys.argv[1:]
    announce_reader()
    with subprocess.Popen([program, scenario], env={**os.environ, "QT_QPA_PLATFORM": "xcb"}) as running:
        try:
            listen()
        finally:
            running.terminate()


if __name__ == "__main__":
    main()
