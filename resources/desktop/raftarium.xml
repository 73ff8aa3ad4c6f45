<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/vnd.raftarium+json">
    <comment>Raft cluster run</comment>
    <comment xml:lang="de">Lauf eines Raft-Clusters</comment>
    <comment xml:lang="zh_CN">Raft 集群的运行记录</comment>
    <sub-class-of type="application/json"/>
    <glob pattern="*.raft"/>
    <!-- Other JSON is left alone: the file must name the format near its beginning, as every file that was saved does. -->
    <magic priority="60">
      <match type="string" offset="0" value="{">
        <match type="string" offset="1:64" value="&quot;format&quot;: &quot;raftarium&quot;"/>
        <match type="string" offset="1:64" value="&quot;format&quot;:&quot;raftarium&quot;"/>
      </match>
    </magic>
  </mime-type>
</mime-info>
