<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: CC0-1.0 -->
<component type="desktop-application">
  <id>org.raftarium.Raftarium</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Raftarium</name>
  <summary>Watch and control a whole Raft cluster</summary>
  <description>
    <p>
      Raftarium runs a complete cluster of the Raft consensus protocol inside
      one window, on a clock that you control. Stop the leader, cut links, hold a
      message back, and see what happens and which rule of the paper made it
      happen.
    </p>
    <ul>
      <li>Lessons along the Raft paper that ask what will happen, and let the cluster answer</li>
      <li>Servers, election timers and messages in flight, at any speed or event by event</li>
      <li>Every server's log, with what is committed and what is not</li>
      <li>Each event in words, with its rule and section of the paper</li>
      <li>The same run again from the same seed, in the window or on the command line</li>
    </ul>
  </description>
  <developer id="org.raftarium">
    <name>The Raftarium contributors</name>
  </developer>
  <!-- Software centres ask for an address, and the project has none yet: this one can never belong to anybody. -->
  <url type="homepage">https://raftarium.invalid/</url>
  <launchable type="desktop-id">org.raftarium.Raftarium.desktop</launchable>
  <provides>
    <binary>raftarium</binary>
    <mediatype>application/vnd.raftarium+json</mediatype>
  </provides>
  <releases>
    <release version="1.2.0" date="2027-01-04"/>
    <release version="1.1.0" date="2027-01-01"/>
    <release version="1.0.0" date="2026-12-31"/>
  </releases>
  <content_rating type="oars-1.1"/>
</component>
