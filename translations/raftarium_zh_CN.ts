<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN">
<context>
    <name>ChangeFormatter</name>
    <message>
        <source>There would be no voters: a cluster needs at least one.</source>
        <translation>这样就没有投票成员了：集群至少需要一个。</translation>
    </message>
    <message>
        <source>Nothing would change.</source>
        <translation>不会有任何变化。</translation>
    </message>
    <message>
        <source>One at a time changes at most one voter; this would change %1: %2.</source>
        <translation>单步变更最多只能改变一个投票成员，而这次要改变 %1 个：%2。</translation>
    </message>
    <message>
        <source>%1 will refuse this now: an earlier change is still in progress.</source>
        <translation>%1 现在会拒绝：之前的变更还在进行。</translation>
    </message>
    <message>
        <source>%1 will refuse this now: it has not committed an entry of its own term yet (the 2015 fix).</source>
        <translation>%1 现在会拒绝：它还没有提交过本任期的条目（2015 年的修正）。</translation>
    </message>
    <message>
        <source>%1 will refuse this now: its disk is full.</source>
        <translation>%1 现在会拒绝：它的磁盘已满。</translation>
    </message>
    <message>
        <source>%1 will refuse this now: it is transferring its leadership.</source>
        <translation>%1 现在会拒绝：它正在转移领导权。</translation>
    </message>
    <message>
        <source>The voters stay %1.</source>
        <translation>投票成员仍为 %1。</translation>
    </message>
    <message>
        <source>Joint consensus: C-old %1, C-new %2.</source>
        <translation>联合共识：C-old 为 %1，C-new 为 %2。</translation>
    </message>
    <message>
        <source>One at a time: %1, which makes the voters %2.</source>
        <translation>单步变更：%1，投票成员变为 %2。</translation>
    </message>
    <message>
        <source>C-old counts until you leave the joint configuration.</source>
        <translation>在你退出联合配置之前，C-old 一直有效。</translation>
    </message>
    <message>
        <source>Learners: %1.</source>
        <translation>学习者：%1。</translation>
    </message>
    <message>
        <source>No learners.</source>
        <translation>没有学习者。</translation>
    </message>
    <message>
        <source>%1 votes from then on</source>
        <translation>%1 此后参与投票</translation>
    </message>
    <message>
        <source>%1 becomes a learner</source>
        <translation>%1 成为学习者</translation>
    </message>
    <message>
        <source>%1 leaves</source>
        <translation>%1 离开</translation>
    </message>
    <message>
        <source>Before they vote, new voters catch up as learners.</source>
        <translation>新的投票成员先以学习者身份追上进度，再参与投票。</translation>
    </message>
    <message>
        <source>%1 leads until that is committed, and then steps down.</source>
        <translation>%1 继续担任领导者，等这次变更提交后退位。</translation>
    </message>
    <message>
        <source>Membership cannot change: joint consensus and one at a time are both off; switch one on under Timing and options</source>
        <translation>无法变更成员：联合共识和单步变更都已关闭；请在“时间参数与选项”中开启一种</translation>
    </message>
</context>
<context>
    <name>Chapters</name>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>A term has at most one leader, and a majority chooses it.</source>
        <translation>一个任期最多有一个领导者，由多数派选出。</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>日志复制</translation>
    </message>
    <message>
        <source>Every log becomes a copy of the leader&apos;s, whatever gets lost on the way.</source>
        <translation>无论途中丢失什么，每份日志最终都会与领导者的相同。</translation>
    </message>
    <message>
        <source>What is committed</source>
        <translation>怎样才算提交</translation>
    </message>
    <message>
        <source>Committed entries survive crashes. What a majority holds may not: see Figure 8.</source>
        <translation>已提交的条目经得起崩溃，仅仅被多数派持有的却未必：见图 8。</translation>
    </message>
    <message>
        <source>Crashes and broken links</source>
        <translation>崩溃与链路故障</translation>
    </message>
    <message>
        <source>Servers stop, and links fail in part or one way; PreVote and CheckQuorum help.</source>
        <translation>服务器会停止，链路会部分或单向中断；PreVote 和 CheckQuorum 能帮上忙。</translation>
    </message>
    <message>
        <source>Membership</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>Servers join and leave while the cluster keeps working.</source>
        <translation>服务器加入、离开，集群照常工作。</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>A snapshot replaces the first entries, so that logs stay short.</source>
        <translation>用快照取代最前面的条目，日志就不会越来越长。</translation>
    </message>
    <message>
        <source>Clients and reads</source>
        <translation>客户端与读请求</translation>
    </message>
    <message>
        <source>Each command is executed once, and no read returns stale data.</source>
        <translation>每条命令只执行一次，读请求不会返回过期数据。</translation>
    </message>
    <message>
        <source>In production</source>
        <translation>生产环境</translation>
    </message>
    <message>
        <source>What real systems add: leadership transfer, pipelining and batching.</source>
        <translation>真实系统还会加上：领导权转移、流水线和批处理。</translation>
    </message>
    <message>
        <source>Break a rule</source>
        <translation>破坏一条规则</translation>
    </message>
    <message>
        <source>Other people&apos;s logs</source>
        <translation>别人的日志</translation>
    </message>
    <message>
        <source>What other people&apos;s servers have printed, and the first wrong step.</source>
        <translation>别人的服务器打印了什么，第一步错在哪里。</translation>
    </message>
    <message>
        <source>Each run leaves out one rule, and shows what it is for.</source>
        <translation>每次运行省去一条规则，展示这条规则的作用。</translation>
    </message>
</context>
<context>
    <name>CrashHandler</name>
    <message>
        <source>Your unsaved changes could not be recovered.</source>
        <translation>未保存的更改无法恢复。</translation>
    </message>
    <message>
        <source>Raftarium has to quit because of a bug.</source>
        <translation>Raftarium 遇到程序错误，必须退出。</translation>
    </message>
    <message>
        <source>Raftarium has to quit: the system has no more memory or threads for it.</source>
        <translation>Raftarium 必须退出：系统已没有更多内存或线程可用。</translation>
    </message>
    <message>
        <source>There were no unsaved changes.</source>
        <translation>没有未保存的更改。</translation>
    </message>
    <message>
        <source>Your work was kept as it was at %1. Raftarium will offer to recover it when you start it again.</source>
        <translation>已保留你的工作在 %1 时的状态。下次启动时，Raftarium 会询问是否恢复。</translation>
    </message>
</context>
<context>
    <name>Distributions</name>
    <message>
        <source>%1 stays leader in %2</source>
        <translation>%1 留任领导者（%2）</translation>
    </message>
    <message>
        <source>%1 is elected next in %2</source>
        <translation>%1 接着当选（%2）</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>a server, and a number of futures</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>other servers in %1</source>
        <translation>其他服务器（%1）</translation>
    </message>
    <message>
        <source>nobody leads after %1 in %2</source>
        <translation>%1 后没有领导者（%2）</translation>
    </message>
    <message>
        <source>Of %1, %2.</source>
        <translation>%1中各结果的次数：%2。</translation>
    </message>
    <message>
        <source>Next leader</source>
        <translation>下一任领导者</translation>
    </message>
    <message>
        <source>%1 stays</source>
        <translation>%1 留任</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无人</translation>
    </message>
    <message>
        <source>A commit comes within %1 in %2 of %3: within %4 in half of all, and within %5 in 95%.</source>
        <translation>%3中有 %2 次在 %1 内出现提交；全部推演中，一半在 %4 内，95% 在 %5 内。</translation>
    </message>
    <message>
        <source>A commit comes within %1 in %2 of %3: within %4 in half of all.</source>
        <translation>%3中有 %2 次在 %1 内出现提交；全部推演中，一半在 %4 内。</translation>
    </message>
    <message>
        <source>A commit comes within %1 in %2 of %3.</source>
        <translation>%3中有 %2 次在 %1 内出现提交。</translation>
    </message>
    <message>
        <source>Time to the next commit</source>
        <translation>距下一次提交的时间</translation>
    </message>
    <message>
        <source>no commit</source>
        <translation>没有提交</translation>
    </message>
    <message>
        <source>median %1</source>
        <translation>中位数 %1</translation>
    </message>
    <message>
        <source>95th percentile %1</source>
        <translation>第 95 百分位 %1</translation>
    </message>
    <message>
        <source>Entry</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>No entry is waiting to be committed at this moment. To follow a particular entry, ask “How likely?” in its menu.</source>
        <translation>此刻没有等待提交的条目。要跟踪某个条目，请在它的菜单中询问“可能性多大？”。</translation>
    </message>
    <message>
        <source>Too close to rank, at ±%1: %2.</source>
        <translation>差距在 ±%1 的误差内，无法排名：%2。</translation>
    </message>
</context>
<context>
    <name>DocumentDialogs</name>
    <message>
        <source>Unsaved lecture</source>
        <translation>未保存的讲义</translation>
    </message>
    <message>
        <source>This lecture has not been saved. Save it first?</source>
        <translation>这份讲义尚未保存。要先保存吗？</translation>
    </message>
    <message>
        <source>Raftarium ended unexpectedly, and a lecture was not saved. Recover it?</source>
        <translation>Raftarium 意外退出，有一份讲义尚未保存。要恢复吗？</translation>
    </message>
    <message>
        <source>Save the lecture</source>
        <translation>保存讲义</translation>
    </message>
    <message>
        <source>Lessons (*.md)</source>
        <translation>课程 (*.md)</translation>
    </message>
    <message>
        <source>Unsaved lesson</source>
        <translation>未保存的课程</translation>
    </message>
    <message>
        <source>This lesson has not been saved. Save it first?</source>
        <translation>这一课尚未保存。要先保存吗？</translation>
    </message>
    <message>
        <source>Raftarium ended unexpectedly, and a lesson was not saved. Recover it?</source>
        <translation>Raftarium 意外退出，有一节课尚未保存。要恢复吗？</translation>
    </message>
    <message>
        <source>Save the lesson</source>
        <translation>保存课程</translation>
    </message>
    <message>
        <source>Unsaved run</source>
        <translation>未保存的运行</translation>
    </message>
    <message>
        <source>This run has not been saved. Save it first?</source>
        <translation>这次运行尚未保存。要先保存吗？</translation>
    </message>
    <message>
        <source>Raftarium ended unexpectedly, and a run was not saved. Recover it?</source>
        <translation>Raftarium 意外退出，有一次运行尚未保存。要恢复吗？</translation>
    </message>
    <message>
        <source>Save the run</source>
        <translation>保存运行记录</translation>
    </message>
    <message>
        <source>Raftarium runs (*.raft)</source>
        <translation>Raftarium 运行记录 (*.raft)</translation>
    </message>
    <message>
        <source>%1 could not be saved. The file still has its old contents.</source>
        <translation>无法保存“%1”。文件仍是原来的内容。</translation>
    </message>
    <message>
        <source>%1 could not be saved.</source>
        <translation>无法保存“%1”。</translation>
    </message>
    <message>
        <source>Changed file</source>
        <translation>文件已更改</translation>
    </message>
    <message>
        <source>%1 has been changed by another window or program.</source>
        <translation>%1 已被其他窗口或程序更改。</translation>
    </message>
    <message>
        <source>If you replace the file, those changes are lost.</source>
        <translation>如果替换文件，这些更改将会丢失。</translation>
    </message>
    <message>
        <source>Save as a copy…</source>
        <translation>另存为副本…</translation>
    </message>
    <message>
        <source>Replace the file</source>
        <translation>替换文件</translation>
    </message>
    <message>
        <source>Reload the file</source>
        <translation>重新加载文件</translation>
    </message>
    <message>
        <source>Otherwise your changes are lost.</source>
        <translation>否则你的更改将会丢失。</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Recover it</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Discard it</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Ask again next time</source>
        <translation>下次再问</translation>
    </message>
</context>
<context>
    <name>FieldParts</name>
    <message>
        <source>true</source>
        <translation>是</translation>
    </message>
    <message>
        <source>false</source>
        <translation>否</translation>
    </message>
    <message>
        <source>no-op</source>
        <translation>空操作</translation>
    </message>
    <message>
        <source>a command</source>
        <translation>一条命令</translation>
    </message>
    <message>
        <source>term %1, configuration</source>
        <translation>任期 %1，配置</translation>
    </message>
    <message>
        <source>term %1, %2, number %3 of session %4</source>
        <translation>任期 %1，%2，会话 %4 的第 %3 条</translation>
    </message>
    <message>
        <source>term %1, %2</source>
        <translation>任期 %1，%2</translation>
    </message>
    <message>
        <source>no value</source>
        <translation>没有值</translation>
    </message>
    <message>
        <source>not set: the value is %1</source>
        <translation>未写入：当前值为 %1</translation>
    </message>
    <message>
        <source>session %1 is open</source>
        <translation>会话 %1 已建立</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>会话已过期</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n 字节</numerusform>
        </translation>
    </message>
    <message>
        <source>voters</source>
        <translation>投票成员</translation>
    </message>
    <message>
        <source>none: a heartbeat</source>
        <translation>无：这是心跳</translation>
    </message>
    <message numerus="yes">
        <source>%n entries</source>
        <translation>
            <numerusform>%n 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>unknown: it was appended, and may or may not be executed</source>
        <translation>未知：已追加，但不一定会执行</translation>
    </message>
    <message>
        <source>from</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>to</source>
        <translation>发往</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>在途</translation>
    </message>
    <message>
        <source>number</source>
        <translation>编号</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>发送时间</translation>
    </message>
    <message>
        <source>arrives in</source>
        <translation>距到达</translation>
    </message>
    <message>
        <source>is lost in</source>
        <translation>距丢失</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>open</source>
        <translation>畅通</translation>
    </message>
    <message>
        <source>latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>已拦截</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>messages in flight</source>
        <translation>在途消息</translation>
    </message>
    <message>
        <source>session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>last serial number</source>
        <translation>最后的序号</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>认定的领导者</translation>
    </message>
    <message>
        <source>index seen</source>
        <translation>已见过的索引</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>waits for</source>
        <translation>正在等待</translation>
    </message>
    <message>
        <source>outcome</source>
        <translation>执行情况</translation>
    </message>
    <message>
        <source>unknown: it may have been executed</source>
        <translation>未知：可能已执行</translation>
    </message>
    <message>
        <source>asked</source>
        <translation>已发给</translation>
    </message>
    <message>
        <source>attempts</source>
        <translation>尝试次数</translation>
    </message>
    <message>
        <source>next command in</source>
        <translation>距下一条命令</translation>
    </message>
    <message>
        <source>asks again in</source>
        <translation>距重试</translation>
    </message>
    <message>
        <source>queued commands</source>
        <translation>排队的命令</translation>
    </message>
    <message>
        <source>Last answer</source>
        <translation>最近的回复</translation>
    </message>
    <message>
        <source>to</source>
        <comment>the command that an answer belongs to</comment>
        <translation>对应的命令</translation>
    </message>
    <message>
        <source>by</source>
        <translation>回复者</translation>
    </message>
    <message>
        <source>result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>at</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>voters of C-old</source>
        <translation>C-old 的投票成员</translation>
    </message>
    <message>
        <source>learners</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>command</source>
        <translation>条命令</translation>
    </message>
    <message>
        <source>committed here</source>
        <translation>在此已提交</translation>
    </message>
    <message>
        <source>applied here</source>
        <translation>在此已应用</translation>
    </message>
    <message>
        <source>In the cluster</source>
        <translation>在集群中</translation>
    </message>
    <message>
        <source>on servers</source>
        <translation>所在服务器</translation>
    </message>
    <message>
        <source>different entry on</source>
        <translation>条目不同的服务器</translation>
    </message>
    <message>
        <source>Entry %1 of %2</source>
        <translation>%2 的条目 %1</translation>
    </message>
    <message>
        <source>Link %1–%2</source>
        <translation>链路 %1–%2</translation>
    </message>
    <message>
        <source>Client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n clients</source>
        <translation>
            <numerusform>%n 个客户端</numerusform>
        </translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>消息 %1</translation>
    </message>
    <message>
        <source>%1, %2 → %3</source>
        <translation>%1，%2 → %3</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>%1, paused</source>
        <translation>%1，已暂停</translation>
    </message>
    <message>
        <source>On all servers, persistent</source>
        <translation>所有服务器上的持久状态</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message numerus="yes">
        <source>up to index %1, term %2, %n bytes</source>
        <translation>
            <numerusform>截至索引 %1，任期 %2，%n 字节</numerusform>
        </translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>计时器</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>还剩 %1</translation>
    </message>
    <message>
        <source>election timer</source>
        <translation>选举计时器</translation>
    </message>
    <message>
        <source>manual</source>
        <translation>手动</translation>
    </message>
    <message>
        <source>election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>heartbeat timer</source>
        <translation>心跳计时器</translation>
    </message>
    <message>
        <source>CheckQuorum timer</source>
        <translation>CheckQuorum 计时器</translation>
    </message>
    <message>
        <source>catch-up timer</source>
        <translation>追赶计时器</translation>
    </message>
    <message>
        <source>up to index %1</source>
        <translation>截至索引 %1</translation>
    </message>
    <message>
        <source>On leaders, volatile</source>
        <translation>领导者上的易失状态</translation>
    </message>
    <message>
        <source>in flight to %1</source>
        <translation>发往 %1 的在途消息</translation>
    </message>
    <message>
        <source>sends its snapshot to %1</source>
        <translation>正向 %1 发送快照</translation>
    </message>
    <message>
        <source>byte %1 of %2</source>
        <translation>第 %1 字节，共 %2 字节</translation>
    </message>
    <message>
        <source>transfers leadership to</source>
        <translation>领导权转移给</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>慢</translation>
    </message>
    <message>
        <source>full</source>
        <translation>已满</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>机器</translation>
    </message>
    <message>
        <source>disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>clock speed</source>
        <translation>时钟速度</translation>
    </message>
    <message>
        <source>clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>%1 ahead</source>
        <translation>快 %1</translation>
    </message>
    <message>
        <source>%1 behind</source>
        <translation>慢 %1</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>currentTerm on disk</source>
        <translation>磁盘上的 currentTerm</translation>
    </message>
    <message>
        <source>votedFor on disk</source>
        <translation>磁盘上的 votedFor</translation>
    </message>
    <message>
        <source>last index on disk</source>
        <translation>磁盘上最后的索引</translation>
    </message>
    <message>
        <source>snapshot on disk up to</source>
        <translation>磁盘上的快照截至</translation>
    </message>
    <message>
        <source>pending writes</source>
        <translation>未完成的写入</translation>
    </message>
    <message>
        <source>messages waiting for them</source>
        <translation>等待写盘的消息</translation>
    </message>
    <message>
        <source>messages waiting for the process</source>
        <translation>等待进程处理的消息</translation>
    </message>
    <message>
        <source>Key-value store</source>
        <translation>键值存储</translation>
    </message>
    <message>
        <source>keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>暂无</translation>
    </message>
    <message>
        <source>heartbeat rounds, confirmed</source>
        <translation>心跳轮次，已确认轮次</translation>
    </message>
    <message>
        <source>lease began</source>
        <translation>租约开始于</translation>
    </message>
    <message>
        <source>pending reads</source>
        <translation>待处理的读请求</translation>
    </message>
    <message>
        <source>Client sessions</source>
        <translation>客户端会话</translation>
    </message>
    <message>
        <source>session %1</source>
        <translation>会话 %1</translation>
    </message>
    <message>
        <source>executed up to number %1</source>
        <translation>已执行到第 %1 条</translation>
    </message>
    <message>
        <source>  answer to number %1</source>
        <translation>  第 %1 条的回复</translation>
    </message>
    <message>
        <source>no, a learner</source>
        <translation>否，是学习者</translation>
    </message>
    <message>
        <source>no, it is not in the cluster</source>
        <translation>否，不在集群中</translation>
    </message>
    <message>
        <source>no, it was removed, and has not heard of it</source>
        <translation>否，已被移除，但它还不知道</translation>
    </message>
    <message>
        <source>role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>known leader</source>
        <translation>已知的领导者</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>投票成员</translation>
    </message>
    <message>
        <source>priority</source>
        <translation>优先级</translation>
    </message>
    <message>
        <source>defers to priority</source>
        <translation>让给优先级</translation>
    </message>
    <message>
        <source>leaves C-old</source>
        <translation>退出 C-old</translation>
    </message>
    <message>
        <source>when asked to</source>
        <translation>收到指令时</translation>
    </message>
    <message>
        <source>voters once index %1 is applied</source>
        <translation>应用索引 %1 后的投票成员</translation>
    </message>
    <message>
        <source>new servers catching up</source>
        <translation>正在追赶的新服务器</translation>
    </message>
    <message>
        <source>abandoned; the servers added for it still have to leave</source>
        <translation>已放弃；为此添加的服务器还需离开</translation>
    </message>
    <message>
        <source>round %1, to index %2</source>
        <translation>第 %1 轮，到索引 %2</translation>
    </message>
    <message>
        <source>On all servers, volatile</source>
        <translation>所有服务器上的易失状态</translation>
    </message>
    <message>
        <source>receives a snapshot</source>
        <translation>正在接收快照</translation>
    </message>
    <message numerus="yes">
        <source>up to index %1, %n bytes so far</source>
        <translation>
            <numerusform>截至索引 %1，已收到 %n 字节</numerusform>
        </translation>
    </message>
    <message>
        <source>On pre-candidates</source>
        <translation>预候选人上的状态</translation>
    </message>
    <message>
        <source>would vote for it</source>
        <translation>愿意投票给它</translation>
    </message>
    <message>
        <source>would not vote for it</source>
        <translation>不愿投票给它</translation>
    </message>
    <message>
        <source>On candidates</source>
        <translation>候选人上的状态</translation>
    </message>
    <message>
        <source>votes granted</source>
        <translation>赞成票</translation>
    </message>
    <message>
        <source>votes denied</source>
        <translation>反对票</translation>
    </message>
    <message>
        <source>up to index %1, term %2</source>
        <translation>截至索引 %1，任期 %2</translation>
    </message>
</context>
<context>
    <name>FieldWords</name>
    <message>
        <source>follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>pre-candidate</source>
        <translation>预候选人</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>候选人</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>client&apos;s request</source>
        <translation>客户端请求</translation>
    </message>
    <message>
        <source>reply to a client</source>
        <translation>给客户端的回复</translation>
    </message>
    <message>
        <source>reply to %1</source>
        <translation>%1 的回复</translation>
    </message>
    <message>
        <source>a log entry</source>
        <translation>日志条目</translation>
    </message>
    <message>
        <source>a lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>the server&apos;s own state</source>
        <translation>服务器自身的状态</translation>
    </message>
</context>
<context>
    <name>GlossaryTips</name>
    <message>
        <source>%1: %2
Scenario: %3
%4 (F2 opens it)</source>
        <extracomment>A word of Raft, what it means, the title of a scenario that shows it, and a lesson</extracomment>
        <translation>%1：%2
场景：%3
%4（按 F2 打开）</translation>
    </message>
</context>
<context>
    <name>Keyboard</name>
    <message>
        <source>Ctrl+Shift+</source>
        <extracomment>This and the other keys, exactly as all texts spell them</extracomment>
        <translation>Ctrl+Shift+</translation>
    </message>
    <message>
        <source>Ctrl+</source>
        <translation>Ctrl+</translation>
    </message>
    <message>
        <source>Page Down</source>
        <translation>Page Down</translation>
    </message>
    <message>
        <source>Page Up</source>
        <translation>Page Up</translation>
    </message>
</context>
<context>
    <name>Lesson</name>
    <message>
        <source>Lesson %1: %2</source>
        <translation>第 %1 课：%2</translation>
    </message>
</context>
<context>
    <name>LessonEditor</name>
    <message>
        <source>Who leads?</source>
        <translation>谁是领导者？</translation>
    </message>
    <message>
        <source>How many servers believe they are the leader?</source>
        <translation>有几台服务器认为自己是领导者？</translation>
    </message>
    <message>
        <source>Which term is %1 in?</source>
        <translation>%1 处于哪个任期？</translation>
    </message>
    <message>
        <source>What is the commitIndex of %1?</source>
        <translation>%1 的 commitIndex 是多少？</translation>
    </message>
    <message>
        <source>How many entries does %1 hold?</source>
        <translation>%1 有多少个条目？</translation>
    </message>
    <message>
        <source>Up to which index has %1 applied its log?</source>
        <translation>%1 的日志已应用到哪个索引？</translation>
    </message>
    <message>
        <source>How many leaders are elected?</source>
        <translation>选出了几个领导者？</translation>
    </message>
    <message>
        <source>when nothing is in flight</source>
        <translation>没有在途消息时</translation>
    </message>
    <message>
        <source>after the next event</source>
        <translation>下一个事件之后</translation>
    </message>
    <message>
        <source>once there is a leader</source>
        <translation>出现领导者时</translation>
    </message>
    <message>
        <source>a second later</source>
        <translation>一秒之后</translation>
    </message>
</context>
<context>
    <name>OpeningProgress</name>
    <message numerus="yes">
        <source>The run is being computed: %Ln events so far.</source>
        <translation>
            <numerusform>正在计算运行：已有 %Ln 个事件。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The log is being read: %Ln lines so far.</source>
        <translation>
            <numerusform>正在读取日志：已读 %Ln 行。</numerusform>
        </translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
</context>
<context>
    <name>Panels</name>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>The fields of the selection</source>
        <translation>所选对象的字段</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Rules: Safety</source>
        <translation>规则：安全性</translation>
    </message>
    <message>
        <source>Ask</source>
        <translation>提问</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Lecture</source>
        <translation>讲义</translation>
    </message>
    <message>
        <source>Your log</source>
        <translation>你的日志</translation>
    </message>
    <message>
        <source>Your server</source>
        <translation>你的服务器</translation>
    </message>
    <message>
        <source>Test it</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>Space-time</source>
        <translation>时空图</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Timing</source>
        <translation>时间参数</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
</context>
<context>
    <name>Speed</name>
    <message>
        <source>real time</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>1/%1 of real time</source>
        <translation>实时的 1/%1</translation>
    </message>
    <message>
        <source>%1 times real time</source>
        <translation>实时的 %1 倍</translation>
    </message>
</context>
<context>
    <name>Storyboard</name>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Time span</source>
        <translation>时间范围</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 到 %2</translation>
    </message>
    <message>
        <source>Pictures</source>
        <translation>图片数</translation>
    </message>
    <message>
        <source>The run is attached to this file. To open it in Raftarium: File → Open.</source>
        <translation>本文件附带运行记录。在 Raftarium 中打开：文件 → 打开。</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>manual</source>
        <translation>手动</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 · event %2</source>
        <translation>%1 · 事件 %2</translation>
    </message>
</context>
<context>
    <name>Time</name>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 min %2 s</source>
        <translation>%1 min %2 s</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
</context>
<context>
    <name>lessons</name>
    <message>
        <source>Raft in five minutes</source>
        <translation>五分钟了解 Raft</translation>
    </message>
    <message>
        <source>After this you can say what Raft does, and why it needs a majority.</source>
        <translation>学完后，你能说出 Raft 是做什么的，以及它为什么需要多数派。</translation>
    </message>
    <message>
        <source>This computer keeps a value for us: x is 1.</source>
        <translation>这台计算机替我们保存着一个值：x 是 1。</translation>
    </message>
    <message>
        <source>What if it breaks? **Press the circle to stop it.** `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}` Nobody can get at the value any more.</source>
        <translation>要是它坏了呢？**按一下圆圈，让它停止。**`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`现在谁也拿不到这个值了。</translation>
    </message>
    <message>
        <source>So we keep copies, on three computers.</source>
        <translation>所以我们在三台计算机上各存一份副本。</translation>
    </message>
    <message>
        <source>Two people write at the same time, and the copies disagree. Which one is right?</source>
        <translation>两个人同时写入，副本就不一致了。哪一份才对？</translation>
    </message>
    <message>
        <source>How do they find one? Each waits for a random time, and the first to wake up asks the others for their vote.</source>
        <translation>怎么选出领导者呢？每台都等待一段随机的时间，最先醒来的那台请其他计算机投票给它。</translation>
    </message>
    <message>
        <source>With its own vote and that of S1, S2 has two of three. That is a majority, so S2 leads.</source>
        <translation>加上自己和 S1 的票，S2 得到了三票中的两票。这就是多数派，所以 S2 成为领导者。</translation>
    </message>
    <message>
        <source>All writes go to the leader. **Send it one.** `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:2,&quot;command&quot;:&quot;set x 5&quot;}`</source>
        <translation>所有写入都交给领导者。**给它发送一次写入。**`{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:2,&quot;command&quot;:&quot;set x 5&quot;}`</translation>
    </message>
    <message>
        <source>The leader writes it into its list, the log. Then it sends it to the others.</source>
        <translation>领导者把它记入自己的清单，也就是日志，然后发给其他计算机。</translation>
    </message>
    <message>
        <source>Two of three have it now. It is committed: it will never be lost.</source>
        <translation>现在三台中已有两台记下了它。它已提交：永远不会丢失。</translation>
    </message>
    <message>
        <source>Do you believe that? **Stop the leader.** `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:2}`</source>
        <translation>你信吗？**停止领导者。**`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:2}`</translation>
    </message>
    <message>
        <source>The others no longer hear from S2. S3 wakes up first, and asks for votes.</source>
        <translation>其他两台收不到 S2 的消息了。S3 最先醒来，请求投票。</translation>
    </message>
    <message>
        <source>S3 is the new leader, and x is still 5.</source>
        <translation>S3 是新的领导者，而 x 仍然是 5。</translation>
    </message>
    <message>
        <source>S2 is back, with a 1 where the others have a 2. This number is the term: it counts the elections.</source>
        <translation>S2 回来了，它上面的数字是 1，而其他两台是 2。这个数字就是任期：它记录选举进行到了第几次。</translation>
    </message>
    <message>
        <source>Here are five, and S1 leads. **Draw along the dashed line: it cuts the network in two.** `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1,2],[3,4,5]]}`</source>
        <translation>这里有五台，S1 是领导者。**沿虚线画一道，把网络切成两半。**`{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1,2],[3,4,5]]}`</translation>
    </message>
    <message>
        <source>These three no longer hear from S1. They are a majority, so they elect a leader of their own.</source>
        <translation>这三台收不到 S1 的消息了。它们构成多数派，于是选出了自己的领导者。</translation>
    </message>
    <message>
        <source>Both leaders get a write. Three of five can commit it, two of five cannot: better no answer than a wrong one.</source>
        <translation>两个领导者各收到一次写入。五台中的三台能提交，两台则不能：宁可不回复，也不给出错误的回复。</translation>
    </message>
    <message>
        <source>Now let them talk again. **Repair the network.** `{&quot;do&quot;:&quot;healAll&quot;}`</source>
        <translation>现在让它们恢复通信。**修复网络。**`{&quot;do&quot;:&quot;healAll&quot;}`</translation>
    </message>
    <message>
        <source>S1 sees the higher term and follows S4. Only the 6 is lost, and nobody was told that it was saved.</source>
        <translation>S1 看到更高的任期，转而跟随 S4。丢失的只有那个 6，而从没有人被告知它已保存。</translation>
    </message>
    <message>
        <source>That is Raft: a leader, a log, a majority.</source>
        <translation>这就是 Raft：一个领导者，一份日志，一个多数派。</translation>
    </message>
    <message>
        <source>One log, many machines</source>
        <translation>一份日志，多台机器</translation>
    </message>
    <message>
        <source>After this you can say why servers that execute the same log hold the same data.</source>
        <translation>学完后，你能说出为什么执行同一份日志的服务器会有相同的数据。</translation>
    </message>
    <message>
        <source>§2</source>
        <translation>§2</translation>
    </message>
    <message>
        <source>Three servers each keep a small store of keys and values. Clients talk to S1, the leader. Every server writes the commands into a log and executes them in log order. **You:** cut the link between S1 and S3: `{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</source>
        <translation>三台服务器各有一个小小的键值存储。客户端与领导者 S1 通信。每台服务器都把命令写入日志，再按日志的顺序执行。**你来：**切断 S1 与 S3 之间的链路：`{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</translation>
    </message>
    <message>
        <source>S3 hears nothing now. A client sends S1 the command `set x 1`.</source>
        <translation>现在 S3 什么也收不到了。一个客户端向 S1 发送命令 `set x 1`。</translation>
    </message>
    <message>
        <source>When will S1 execute the command?</source>
        <translation>S1 何时会执行这条命令？</translation>
    </message>
    <message>
        <source>At once</source>
        <translation>立即执行</translation>
    </message>
    <message>
        <source>If S1 then crashed, a command that a client believes done would be gone.</source>
        <translation>那样的话，S1 一旦崩溃，客户端以为已经完成的命令就丢了。</translation>
    </message>
    <message>
        <source>Once S2 has acknowledged it</source>
        <translation>等 S2 确认之后</translation>
    </message>
    <message>
        <source>S1 and S2 are two of three. A leader executes a new command once a majority has it, so one dead or slow server does not hold up the others.</source>
        <translation>S1 和 S2 占三台中的两台。只要多数派有了新命令，领导者就执行它，所以一台宕机或缓慢的服务器不会拖住其他服务器。</translation>
    </message>
    <message>
        <source>When S3 is back</source>
        <translation>等 S3 恢复之后</translation>
    </message>
    <message>
        <source>Waiting for everybody would let one dead server stop the service.</source>
        <translation>如果要等所有服务器，那么只要一台宕机，服务就会中断。</translation>
    </message>
    <message>
        <source>The boxes at a server are its log: one entry per command. The first number in an entry is its **term**, not a value: S1 won the first election, so it leads term 1. The oval label shows the server&apos;s store. Two more commands follow: `set x 2`, then `set y 3`.</source>
        <translation>服务器旁的方框是它的日志：每条命令一个条目。条目中的第一个数字是它的**任期**，而不是值：S1 赢得了第一次选举，所以是任期 1 的领导者。椭圆形标签显示服务器存储的内容。接下来还有两条命令：先是 `set x 2`，再是 `set y 3`。</translation>
    </message>
    <message>
        <source>What is x on S2 once S2 has executed all three?</source>
        <translation>S2 执行完这三条命令后，它上面的 x 是多少？</translation>
    </message>
    <message>
        <source>The log fixes the order, and every server executes it from the start. So the later command wins everywhere.</source>
        <translation>日志确定了顺序，每台服务器都从头执行。所以无论在哪台上，都以较晚的命令为准。</translation>
    </message>
    <message>
        <source>That was the first command. The second has a higher index and gives x a new value.</source>
        <translation>那是第一条命令。第二条的索引更大，给 x 赋了新值。</translation>
    </message>
    <message>
        <source>That is y. Commands touch only the key that they name.</source>
        <translation>那是 y 的值。命令只改动它指定的键。</translation>
    </message>
    <message>
        <source>The link is about to be repaired. S3 has executed nothing so far.</source>
        <translation>链路即将修复。到目前为止，S3 还没有执行过任何命令。</translation>
    </message>
    <message>
        <source>How many commands will S3 execute to catch up?</source>
        <translation>S3 要执行几条命令才能追上？</translation>
    </message>
    <message>
        <source>S3 gets the log, not the values. The same commands in the same order give the same state.</source>
        <translation>S3 得到的是日志，而不是值。同样的命令按同样的顺序执行，就得到同样的状态。</translation>
    </message>
    <message>
        <source>You counted the values that are left, x and y. Raft replicates commands, even those whose value is replaced later.</source>
        <translation>你数的是最后留下的值，即 x 和 y。Raft 复制的是命令，连值后来被覆盖的命令也不例外。</translation>
    </message>
    <message>
        <source>The newest command alone would leave S3 with y and no x.</source>
        <translation>如果只执行最新的命令，S3 就只有 y 而没有 x。</translation>
    </message>
    <message>
        <source>Roles and terms</source>
        <translation>角色与任期</translation>
    </message>
    <message>
        <source>After this you can tell which of two leaders counts, and how the other finds out.</source>
        <translation>学完后，你能判断两个领导者中谁说了算，以及另一个是如何得知的。</translation>
    </message>
    <message>
        <source>§5.1</source>
        <translation>§5.1</translation>
    </message>
    <message>
        <source>Time is divided into terms. Each starts with an election and has at most one leader. A server&apos;s colour and number show its term. S1 has just been elected: it leads term 1.</source>
        <translation>时间被划分为一个个任期。每个任期从一次选举开始，最多有一个领导者。服务器的颜色和数字表示它的任期。S1 刚刚当选：它是任期 1 的领导者。</translation>
    </message>
    <message>
        <source>Beside each server stands its log. S1 has begun its term with an empty entry, one without a command, and has sent it to the others. Lesson 7 shows why many leaders do that. **You:** cut S1 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</source>
        <translation>每台服务器旁边是它的日志。S1 在任期开始时写入了一个空条目，即不含命令的条目，并把它发给了其他服务器。第 7 课会说明为什么许多领导者都这样做。**你来：**隔离 S1：`{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</translation>
    </message>
    <message>
        <source>S2 no longer hears from a leader. When its election timer runs out, S2 becomes a candidate: it campaigns, and asks the others for their votes.</source>
        <translation>S2 收不到领导者的消息了。选举计时器到期后，S2 就成为候选人：它会参选，向其他服务器请求投票。</translation>
    </message>
    <message>
        <source>Which term will S2 campaign in?</source>
        <translation>S2 会在哪个任期参选？</translation>
    </message>
    <message>
        <source>A candidate always starts a new term: its own plus one.</source>
        <translation>候选人总是开启一个新任期：自己的任期加一。</translation>
    </message>
    <message>
        <source>Term 1 has its leader. Nobody else can be elected in it.</source>
        <translation>任期 1 已经有领导者了，别的服务器不可能再在这个任期当选。</translation>
    </message>
    <message>
        <source>S2 was in term 1 and went up by one, not by two.</source>
        <translation>S2 原来处于任期 1，加的是一，不是二。</translation>
    </message>
    <message>
        <source>Once S2 has S3&apos;s vote, how many servers will believe they are the leader?</source>
        <translation>S2 得到 S3 的选票后，会有几台服务器认为自己是领导者？</translation>
    </message>
    <message>
        <source>S1 has heard nothing and still leads. Raft promises one leader per term, not one at a time.</source>
        <translation>S1 什么也没收到，仍然是领导者。Raft 保证的是每个任期只有一个领导者，而不是同一时刻只有一个。</translation>
    </message>
    <message>
        <source>Nobody can tell S1: it is cut off.</source>
        <translation>谁也通知不了 S1：它被隔离了。</translation>
    </message>
    <message>
        <source>S2 is elected by two of three, and S1, cut off, still leads.</source>
        <translation>S2 以三票中的两票当选，而被隔离的 S1 仍然是领导者。</translation>
    </message>
    <message>
        <source>Two leaders, two terms. The old one has no majority, so it commits nothing. **You:** repair the network: `{&quot;do&quot;:&quot;healAll&quot;}` S1 will speak first: its regular message, the heartbeat, tells S2 and S3 that it leads term 1.</source>
        <translation>两个领导者，两个任期。旧领导者没有多数派，所以什么也提交不了。**你来：**修复网络：`{&quot;do&quot;:&quot;healAll&quot;}`S1 会先开口：它定期发送的消息，即心跳，会告诉 S2 和 S3 它是任期 1 的领导者。</translation>
    </message>
    <message>
        <source>What does S3, in term 2, answer?</source>
        <translation>处于任期 2 的 S3 会如何回复？</translation>
    </message>
    <message>
        <source>It follows S1 again</source>
        <translation>重新跟随 S1</translation>
    </message>
    <message>
        <source>It does not matter who led first. The higher term counts, and terms never go back.</source>
        <translation>谁先当上领导者并不重要。以更高的任期为准，而且任期从不倒退。</translation>
    </message>
    <message>
        <source>Nothing</source>
        <translation>不回复</translation>
    </message>
    <message>
        <source>Then S1 would stay leader until it hears from S2.</source>
        <translation>那样的话，S1 在收到 S2 的消息之前会一直是领导者。</translation>
    </message>
    <message>
        <source>It refuses, and names term 2</source>
        <translation>拒绝，并告知任期 2</translation>
    </message>
    <message>
        <source>A request from an old term is refused, and the answer carries the newer term.</source>
        <translation>来自旧任期的请求会被拒绝，回复中带有较新的任期。</translation>
    </message>
    <message>
        <source>Who leads once S1 has the answers?</source>
        <translation>S1 收到回复后，谁是领导者？</translation>
    </message>
    <message>
        <source>S1 has seen term 2 and follows. Any server that sees a higher term steps down, even a leader.</source>
        <translation>S1 看到了任期 2，转为跟随者。任何服务器看到更高的任期都会退位，领导者也不例外。</translation>
    </message>
    <message>
        <source>S1 led term 1, and has now heard of term 2.</source>
        <translation>S1 曾是任期 1 的领导者，现在已经得知了任期 2。</translation>
    </message>
    <message>
        <source>S3 gave its vote to S2. It never campaigned.</source>
        <translation>S3 把票投给了 S2，它自己从未参选。</translation>
    </message>
    <message>
        <source>S2 leads, and all three logs are the same. **You:** cut S3 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1,2],[3]]}`</source>
        <translation>S2 是领导者，三份日志完全相同。**你来：**隔离 S3：`{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1,2],[3]]}`</translation>
    </message>
    <message>
        <source>S3 has campaigned alone, in terms 3, 4 and 5. The network is about to be repaired, and S2, leader of term 2, will send S3 a heartbeat.</source>
        <translation>S3 独自在任期 3、4、5 接连参选。网络即将修复，任期 2 的领导者 S2 会向 S3 发送心跳。</translation>
    </message>
    <message>
        <source>Which term will S2 be in when it has S3&apos;s answer?</source>
        <translation>S2 收到 S3 的回复后，会处于哪个任期？</translation>
    </message>
    <message>
        <source>Every server adopts a higher term that it sees, and steps down. One isolated server has deposed a healthy leader; lesson 14 shows the cure.</source>
        <translation>任何服务器看到更高的任期，都会进入该任期并退位。一台被隔离的服务器就这样推翻了正常的领导者；第 14 课会介绍对策。</translation>
    </message>
    <message>
        <source>The rule has no exceptions: every server that sees a higher term adopts it.</source>
        <translation>这条规则没有例外：任何服务器看到更高的任期，都会进入该任期。</translation>
    </message>
    <message>
        <source>Only a candidate increments its term. All others adopt the term they see.</source>
        <translation>只有候选人才把任期加一，其他服务器都是直接进入所看到的任期。</translation>
    </message>
    <message>
        <source>Nobody leads now, and the timers wait for you. S2 and S3 are in term 5, S1 still in term 2. **Goal:** get two leaders in different terms: `{&quot;goal&quot;:&quot;leaders==2&quot;}` A cluster can have two leaders at once, but never in the same term: the older one steps down as soon as it hears of the newer one.</source>
        <translation>现在没有领导者，计时器都在等你操作。S2 和 S3 处于任期 5，S1 仍处于任期 2。**目标：**让两个不同任期的领导者同时存在：`{&quot;goal&quot;:&quot;leaders==2&quot;}`集群可以同时有两个领导者，但绝不会在同一个任期：旧领导者一得知有新领导者，就会退位。</translation>
    </message>
    <message>
        <source>A leader steps down when it hears of a newer term. Which server must not hear of it?</source>
        <translation>领导者得知更新的任期就会退位。不能让哪台服务器得知呢？</translation>
    </message>
    <message>
        <source>Other rules, lost disks, made-up messages and random faults do not count here. Start the task again, without them.</source>
        <translation>改动规则、丢失磁盘、伪造消息和随机故障在这里都不算数。请重新开始任务，不要用这些手段。</translation>
    </message>
    <message>
        <source>Winning an election, or not</source>
        <translation>选举的胜与负</translation>
    </message>
    <message>
        <source>After this you can say who will lead, when nobody will, and why timeouts are random.</source>
        <translation>学完后，你能说出谁会成为领导者、何时谁也当不上，以及超时为什么是随机的。</translation>
    </message>
    <message>
        <source>§5.2</source>
        <translation>§5.2</translation>
    </message>
    <message>
        <source>Five servers, of which S4 and S5 have stopped. S1 campaigns: it has started term 1, voted for itself, and asked the others for their votes.</source>
        <translation>五台服务器，其中 S4 和 S5 已停止。S1 正在参选：它开启了任期 1，投票给自己，并已向其他服务器请求投票。</translation>
    </message>
    <message>
        <source>How many votes, its own included, will make S1 the leader?</source>
        <translation>算上自己的一票，S1 需要几票才能成为领导者？</translation>
    </message>
    <message>
        <source>Three of five. A majority is counted from all servers, whether they run or not.</source>
        <translation>五票中的三票。多数派按全部服务器计算，不管它们是否在运行。</translation>
    </message>
    <message>
        <source>That is a majority of the three still running. If two were enough, both halves of a divided cluster could elect a leader.</source>
        <translation>这只是仍在运行的三台中的多数派。如果两票就够，集群一分为二时，两边都能选出领导者。</translation>
    </message>
    <message>
        <source>Raft needs a majority, not everybody.</source>
        <translation>Raft 需要的是多数派，而不是全体。</translation>
    </message>
    <message>
        <source>S1 leads, and S2 and S3 follow it. **You:** stop S3: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:3}`</source>
        <translation>S1 是领导者，S2 和 S3 跟随它。**你来：**停止 S3：`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:3}`</translation>
    </message>
    <message>
        <source>Only S1 and S2 still run. **You:** let S2&apos;s election timer run out, so that it campaigns in term 2: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:2}`</source>
        <translation>只有 S1 和 S2 还在运行。**你来：**让 S2 的选举计时器到期，使它在任期 2 参选：`{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:2}`</translation>
    </message>
    <message>
        <source>Who leads when S1 has answered?</source>
        <translation>S1 回复之后，谁是领导者？</translation>
    </message>
    <message>
        <source>S2</source>
        <translation>S2</translation>
    </message>
    <message>
        <source>S2 gets both votes that are left. Two of five is not a majority.</source>
        <translation>剩下的两票都归 S2，但五票中的两票不构成多数派。</translation>
    </message>
    <message>
        <source>S1, as before</source>
        <translation>仍然是 S1</translation>
    </message>
    <message>
        <source>S1 has seen term 2, and stepped down.</source>
        <translation>S1 看到了任期 2，已经退位。</translation>
    </message>
    <message>
        <source>Nobody</source>
        <translation>没有人</translation>
    </message>
    <message>
        <source>S2 has two votes of five. Without a majority nobody leads: the cluster waits, and stays correct.</source>
        <translation>S2 只得到五票中的两票。没有多数派就没有领导者：集群会等待，但不会出错。</translation>
    </message>
    <message>
        <source>Four servers. S1 and S2 campaign at the same moment. S3 hears S1 first, S4 hears S2 first.</source>
        <translation>四台服务器。S1 和 S2 同时参选。S3 先收到 S1 的消息，S4 先收到 S2 的消息。</translation>
    </message>
    <message>
        <source>Who will lead term 1?</source>
        <translation>谁会成为任期 1 的领导者？</translation>
    </message>
    <message>
        <source>S1</source>
        <translation>S1</translation>
    </message>
    <message>
        <source>S1 has two votes and needs three. S2 votes for itself.</source>
        <translation>S1 有两票，但需要三票。S2 投给了自己。</translation>
    </message>
    <message>
        <source>S2 has two votes and needs three. S1 votes for itself.</source>
        <translation>S2 有两票，但需要三票。S1 投给了自己。</translation>
    </message>
    <message>
        <source>Two votes each. Every server votes once per term, so term 1 stays without a leader.</source>
        <translation>各得两票。每台服务器在一个任期内只投一次票，所以任期 1 始终没有领导者。</translation>
    </message>
    <message>
        <source>All votes of term 1 have been cast. **You:** let S1&apos;s election timer run out again: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</source>
        <translation>任期 1 的票已经全部投出。**你来：**让 S1 的选举计时器再次到期：`{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>In which term will there be a leader?</source>
        <translation>到哪个任期才会有领导者？</translation>
    </message>
    <message>
        <source>S1 wins term 2. In a new term, everybody can vote again.</source>
        <translation>S1 赢得任期 2。到了新的任期，大家都可以重新投票。</translation>
    </message>
    <message>
        <source>In term 1 nobody has a vote left to give.</source>
        <translation>在任期 1，谁都没有票可投了。</translation>
    </message>
    <message>
        <source>Five servers in term 0. Their timers are set to run out at the same instant, as equal, fixed timeouts would.</source>
        <translation>五台服务器都处于任期 0。它们的计时器被设为同一时刻到期，就像使用相同的固定超时那样。</translation>
    </message>
    <message>
        <source>All five will campaign. Which is the highest term then?</source>
        <translation>五台都会参选。那时最高的任期是多少？</translation>
    </message>
    <message>
        <source>All five are in term 1. A candidate adds one to its own term, and knows nothing of the others yet.</source>
        <translation>五台都处于任期 1。候选人只是把自己的任期加一，此时对其他服务器还一无所知。</translation>
    </message>
    <message>
        <source>Terms are not given out in turn. Each of the five goes from its own term, 0, to the next.</source>
        <translation>任期不是轮流分配的。五台各自从自己的任期 0 进入下一个任期。</translation>
    </message>
    <message>
        <source>A candidate always starts a new term.</source>
        <translation>候选人总是开启一个新任期。</translation>
    </message>
    <message>
        <source>How many votes will S1 get in term 1, its own included?</source>
        <translation>算上自己的一票，S1 在任期 1 会得到几票？</translation>
    </message>
    <message>
        <source>Five candidates, one vote each: nobody wins. With equal, fixed timeouts this would happen again and again.</source>
        <translation>五个候选人各得一票，谁也没有当选。如果使用相同的固定超时，这种情况会一再发生。</translation>
    </message>
    <message>
        <source>Nobody is left to vote for S1: all have voted for themselves.</source>
        <translation>没有谁能再投给 S1 了：大家都把票投给了自己。</translation>
    </message>
    <message>
        <source>A candidate votes for itself, and only once per term.</source>
        <translation>候选人把票投给自己，而且每个任期只投一次。</translation>
    </message>
    <message>
        <source>Each has drawn a new timeout at random, from 150 to 300 ms. The arcs show what is left.</source>
        <translation>每台服务器都在 150 到 300 ms 之间随机取了一个新的超时。圆弧表示剩余的时间。</translation>
    </message>
    <message>
        <source>Look at the arcs: who will lead term 2?</source>
        <translation>看看这些圆弧：谁会成为任期 2 的领导者？</translation>
    </message>
    <message>
        <source>Its timer runs out first, and its requests arrive before another timer runs out. Random timeouts make that likely.</source>
        <translation>它的计时器最先到期，而且它的请求在其他计时器到期之前就已送达。随机的超时让这种情况很容易出现。</translation>
    </message>
    <message>
        <source>Its arc is longer. Before it runs out, the first candidate has asked for its vote.</source>
        <translation>它的圆弧更长。还没等它到期，第一个候选人就已经来请求投票了。</translation>
    </message>
    <message>
        <source>From one log to five</source>
        <translation>从一份日志到五份</translation>
    </message>
    <message>
        <source>After this you can follow a command from the leader&apos;s log to its commitment, and say what a follower checks.</source>
        <translation>学完后，你能追踪一条命令从写入领导者日志到提交的全过程，并说出跟随者要检查什么。</translation>
    </message>
    <message>
        <source>§5.3</source>
        <translation>§5.3</translation>
    </message>
    <message>
        <source>S1 has written the command at index 1 of its log, with its term, 1. It does not execute the command yet: first the entry must be committed, which means that it can no longer be lost. Until then, its box is dashed.</source>
        <translation>S1 把命令连同自己的任期 1 写到了日志的索引 1 处。它还不会执行这条命令：条目必须先提交，也就是再也不会丢失。在此之前，它的方框是虚线的。</translation>
    </message>
    <message>
        <source>A leader commits an entry of its own term once a majority holds it. A server&apos;s commitIndex is the last index that it knows to be committed. So far, it is 0 everywhere.</source>
        <translation>领导者自己任期的条目一旦被多数派持有，领导者就提交它。服务器的 commitIndex 是它所知道的最后一个已提交的索引。目前所有服务器上都是 0。</translation>
    </message>
    <message>
        <source>S2 stores the entry and answers. What is S1&apos;s commitIndex then?</source>
        <translation>S2 保存该条目并回复。这时 S1 的 commitIndex 是多少？</translation>
    </message>
    <message>
        <source>Two of five hold it. A majority is three, the leader included.</source>
        <translation>五台中只有两台持有它。多数派是三台，包括领导者在内。</translation>
    </message>
    <message>
        <source>One acknowledgement is enough with three servers, not with five.</source>
        <translation>三台服务器时，一个确认就够了；五台时还不够。</translation>
    </message>
    <message>
        <source>From now on S3 hears from S1, too, and will get the entry.</source>
        <translation>从现在起，S3 也能收到 S1 的消息，并将得到该条目。</translation>
    </message>
    <message>
        <source>At the moment when S1 commits index 1, what is S2&apos;s commitIndex?</source>
        <translation>在 S1 提交索引 1 的那一刻，S2 的 commitIndex 是多少？</translation>
    </message>
    <message>
        <source>S2 has the entry and cannot know who else has. A follower learns from the leader&apos;s next message what is committed.</source>
        <translation>S2 有这个条目，但无从知道还有谁有。跟随者要从领导者的下一条消息中才能得知哪些已提交。</translation>
    </message>
    <message>
        <source>Holding an entry and knowing that it is committed are two things.</source>
        <translation>持有一个条目和知道它已提交，是两回事。</translation>
    </message>
    <message>
        <source>S1 has committed index 1 and executed the command: its box is filled and underlined. A pale box is committed, but its server does not know that yet. **You:** send S1 `set x 2`: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 2&quot;}`</source>
        <translation>S1 已提交索引 1 并执行了命令：它的方框变为实心并带下划线。浅色方框表示已提交，但所在的服务器还不知道。**你来：**向 S1 发送 `set x 2`：`{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 2&quot;}`</translation>
    </message>
    <message>
        <source>S1 has committed index 2 as well. S2 and S3 hold both entries, S4 and S5 none. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 也提交了索引 2。S2 和 S3 持有这两个条目，S4 和 S5 一个也没有。**你来：**停止 S1：`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S2 leads. For each other server it keeps two numbers. nextIndex is the next entry to send: at first 3, as if all logs were as long as S2&apos;s. matchIndex is the last entry that the other server has confirmed to S2.</source>
        <translation>S2 是领导者。它为其他每台服务器记录两个数。nextIndex 是下一个要发送的条目：起初是 3，就好像所有日志都和 S2 的一样长。matchIndex 是对方已向 S2 确认的最后一个条目。</translation>
    </message>
    <message>
        <source>S3 holds both entries. What is S2&apos;s matchIndex for S3?</source>
        <translation>S3 持有这两个条目。S2 为 S3 记录的 matchIndex 是多少？</translation>
    </message>
    <message>
        <source>S3 has not confirmed anything to S2. nextIndex is what a leader believes, and can be wrong. matchIndex is what it knows, and only that counts when it commits.</source>
        <translation>S3 还没有向 S2 确认过任何内容。nextIndex 是领导者的猜测，可能有错；matchIndex 是它确知的事实，提交时只看后者。</translation>
    </message>
    <message>
        <source>S3 does hold both, but has not told S2 yet.</source>
        <translation>S3 确实两个都有，但还没有告诉 S2。</translation>
    </message>
    <message>
        <source>That is nextIndex: a guess, and for S4 and S5 a wrong one.</source>
        <translation>那是 nextIndex：它只是猜测，而且对 S4 和 S5 来说猜错了。</translation>
    </message>
    <message>
        <source>A follower refuses entries that would leave a gap in its log. S2&apos;s first message is a heartbeat: no entries, only &quot;the entry before this is index 2, term 1&quot;. S5&apos;s log is empty.</source>
        <translation>如果条目会在日志中留下空洞，跟随者就会拒绝。S2 的第一条消息是心跳：不带条目，只说“前一个条目是索引 2、任期 1”。S5 的日志为空。</translation>
    </message>
    <message>
        <source>What does S5 answer to this heartbeat?</source>
        <translation>S5 是否会接受这条心跳？</translation>
    </message>
    <message>
        <source>Yes, as there is nothing to append</source>
        <translation>是，因为没有要追加的内容</translation>
    </message>
    <message>
        <source>A heartbeat is checked like a message with entries: S5 has no index 2, so it refuses. Treating heartbeats differently is a classic bug.</source>
        <translation>心跳和带条目的消息一样要接受检查：S5 没有索引 2，所以拒绝。对心跳区别对待是一个经典的 bug。</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source>The refusal tells S2 that S5 lacks something. This is the consistency check: a follower accepts a message only if it holds the entry before it, with the same term.</source>
        <translation>S2 从拒绝中得知 S5 缺少内容。这就是一致性检查：跟随者只有持有前一个条目，且任期相同，才会接受消息。</translation>
    </message>
    <message>
        <source>S5 has refused, so S2 lowers its nextIndex for S5 from 3 to 2, and tries again: &quot;the entry before this is index 1, term 1&quot;.</source>
        <translation>S5 拒绝了，于是 S2 把 S5 的 nextIndex 从 3 降到 2，再试一次：“前一个条目是索引 1、任期 1”。</translation>
    </message>
    <message>
        <source>S5 lacked index 1, too. A leader goes back one index after each refusal, and nothing comes before the first entry, so that one always fits.</source>
        <translation>S5 也没有索引 1。领导者每被拒绝一次就回退一个索引，而第一个条目前面什么都没有，所以它总能接得上。</translation>
    </message>
    <message>
        <source>S5&apos;s log was empty, so it had no index 1 either.</source>
        <translation>S5 的日志原本为空，所以也没有索引 1。</translation>
    </message>
    <message>
        <source>With nothing before it, the first entry always fits.</source>
        <translation>第一个条目前面什么都没有，所以总能接得上。</translation>
    </message>
    <message>
        <source>Another cluster. S2 holds entries 1 and 2. A message to it is late, and still in flight. It carries entry 1 only.</source>
        <translation>换一个集群。S2 持有条目 1 和 2。有一条发给它的消息迟到了，仍然在途，其中只带有条目 1。</translation>
    </message>
    <message>
        <source>How many entries will S2 hold afterwards?</source>
        <translation>之后 S2 会有几个条目？</translation>
    </message>
    <message>
        <source>S2 has entry 1 already, so nothing happens. A follower deletes only entries that conflict with the leader&apos;s.</source>
        <translation>S2 已经有条目 1，所以什么也不会发生。跟随者只删除与领导者冲突的条目。</translation>
    </message>
    <message>
        <source>Truncating the log after the last entry received is a famous bug: it can erase what S2 has acknowledged.</source>
        <translation>把日志截断到刚收到的最后一个条目，是一个著名的 bug：这可能抹掉 S2 已经确认过的内容。</translation>
    </message>
    <message>
        <source>The entry belongs at index 1. It is not appended again.</source>
        <translation>这个条目的位置是索引 1，不会再追加一次。</translation>
    </message>
    <message>
        <source>Twenty commands per second arrive. **Goal:** stop as few servers as it takes to prevent every commit for two seconds: `{&quot;goal&quot;:&quot;sinceCommit&gt;=2000 and sinceAction&gt;=2000&quot;}` It takes three of five, because the remaining two are not a majority: five servers survive two failures, but not three.</source>
        <translation>每秒到来二十条命令。**目标：**停止尽可能少的服务器，使集群两秒内无法进行任何提交：`{&quot;goal&quot;:&quot;sinceCommit&gt;=2000 and sinceAction&gt;=2000&quot;}`需要停止五台中的三台，因为剩下的两台不构成多数派：五台服务器能容忍两台故障，三台则不行。</translation>
    </message>
    <message>
        <source>A leader needs a majority of the five to commit an entry. How many servers is that?</source>
        <translation>领导者需要五台中的多数派才能提交条目。那是几台服务器？</translation>
    </message>
    <message>
        <source>No commands arrive, so there is nothing to commit. Switch the load on again.</source>
        <translation>没有命令到来，也就没有什么可提交的。请重新开启负载。</translation>
    </message>
    <message>
        <source>Fewer stopped servers are enough. Restart one, and watch for two seconds.</source>
        <translation>不必停止这么多服务器。重启一台，再观察两秒。</translation>
    </message>
    <message>
        <source>It is not the stopped servers that prevent commits here. Heal the links, and undo what else you changed.</source>
        <translation>现在阻止提交的并不是那些已停止的服务器。请修复链路，并撤销你做的其他改动。</translation>
    </message>
    <message>
        <source>Repairing Figure 7</source>
        <translation>修复图 7</translation>
    </message>
    <message>
        <source>After this you can say for any follower&apos;s log what the leader will delete and what it will add.</source>
        <translation>学完后，对任何一份跟随者的日志，你都能说出领导者会删除什么、补上什么。</translation>
    </message>
    <message>
        <source>§5.3, Figure 7</source>
        <translation>§5.3，图 7</translation>
    </message>
    <message>
        <source>These are the logs of Figure 7 in the Raft paper. The followers a to f lack entries, have extra ones, or both. S1 needs four of seven votes. A server refuses if its own log ends with a later term, or with the same term and is longer. **You:** let S1 campaign: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</source>
        <translation>这些是 Raft 论文图 7 中的日志。跟随者 a 到 f 有的缺少条目，有的多出条目，有的两者兼有。S1 需要七票中的四票。如果一台服务器自己的日志以更晚的任期结尾，或任期相同但更长，它就会拒绝。**你来：**让 S1 参选：`{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>Which two will refuse S1?</source>
        <translation>哪两个会拒绝 S1？</translation>
    </message>
    <message>
        <source>c and d</source>
        <translation>c 和 d</translation>
    </message>
    <message>
        <source>c had S1&apos;s last term and a longer log, d had a later last term. A server refuses a candidate whose log is less up to date than its own.</source>
        <translation>c 最后的任期与 S1 相同，但日志更长；d 最后的任期更新。如果候选人的日志不如自己的新，服务器就会拒绝它。</translation>
    </message>
    <message>
        <source>e and f</source>
        <translation>e 和 f</translation>
    </message>
    <message>
        <source>Their logs look the strangest, but they end with terms 4 and 3. S1&apos;s ended with 6.</source>
        <translation>它们的日志看起来最奇怪，但分别止于任期 4 和 3，而 S1 的止于任期 6。</translation>
    </message>
    <message>
        <source>a and b</source>
        <translation>a 和 b</translation>
    </message>
    <message>
        <source>Their logs are prefixes of S1&apos;s, so S1&apos;s is at least as up to date.</source>
        <translation>它们的日志是 S1 日志的前缀，所以 S1 的日志至少和它们的一样新。</translation>
    </message>
    <message>
        <source>S1 leads, and has begun term 8 with an empty entry at index 11. For now it reaches only follower a. S1 sends this entry first, and goes back one index after each refusal.</source>
        <translation>S1 是领导者，任期 8 一开始，它就在索引 11 处写入了一个空条目。目前它只能联系到跟随者 a。S1 先发送这个条目，每被拒绝一次就回退一个索引。</translation>
    </message>
    <message>
        <source>a lacked index 10 and refused. At index 9 the logs agreed, and from there on a got everything that it lacked.</source>
        <translation>a 缺少索引 10，所以拒绝了。两份日志在索引 9 处一致，a 从那里起补齐了缺少的全部内容。</translation>
    </message>
    <message>
        <source>S1&apos;s first message relied on index 10, which follower a lacked.</source>
        <translation>S1 的第一条消息以索引 10 为前提，而跟随者 a 没有这个索引。</translation>
    </message>
    <message>
        <source>At indexes 10, 9, 8, 7, 6 and 5: plain Raft goes back one index at a time. A smarter refusal saves most of these rounds (end of §5.3).</source>
        <translation>分别在索引 10、9、8、7、6 和 5：基本的 Raft 每次只回退一个索引。更聪明的拒绝方式能省去其中大部分往返（§5.3 末尾）。</translation>
    </message>
    <message>
        <source>S1 did not know how long b&apos;s log was. Plain Raft finds out one index at a time.</source>
        <translation>S1 不知道 b 的日志有多长。基本的 Raft 只能一个索引一个索引地试出来。</translation>
    </message>
    <message>
        <source>At index 4 the logs agreed, and b accepted.</source>
        <translation>两份日志在索引 4 处一致，b 接受了。</translation>
    </message>
    <message>
        <source>The logs of a and b match S1&apos;s now. Next is c, whose log is as long as S1&apos;s.</source>
        <translation>现在 a 和 b 的日志都与 S1 的一致了。接下来是 c，它的日志和 S1 的一样长。</translation>
    </message>
    <message>
        <source>Which is the first entry that c will lose?</source>
        <translation>c 失去的第一个条目会是哪个？</translation>
    </message>
    <message>
        <source>c agreed up to index 10. A follower deletes its entries from the first conflict on, and keeps those before it.</source>
        <translation>c 到索引 10 为止都一致。跟随者从第一处冲突起删除条目，之前的则保留。</translation>
    </message>
    <message>
        <source>That entry is the same on S1 and c. Only what conflicts is deleted.</source>
        <translation>这个条目在 S1 和 c 上是相同的。只有冲突的部分才会被删除。</translation>
    </message>
    <message>
        <source>Four of seven servers now hold index 11, an entry of S1&apos;s own term, so S1 has committed it, and all entries before it. Next is d, whose log is longer than S1&apos;s.</source>
        <translation>现在七台服务器中有四台持有索引 11，而这个条目属于 S1 自己的任期，所以 S1 已经提交了它和之前的所有条目。接下来是 d，它的日志比 S1 的长。</translation>
    </message>
    <message>
        <source>How many entries will d lose?</source>
        <translation>d 会失去几个条目？</translation>
    </message>
    <message>
        <source>Both entries of term 7. A conflict removes everything after it, too, however new it looks.</source>
        <translation>任期 7 的两个条目都会失去。一旦冲突，之后的内容也会全部删除，不管看起来有多新。</translation>
    </message>
    <message>
        <source>The leader never adopts a follower&apos;s entries, however new they look.</source>
        <translation>领导者从不采纳跟随者的条目，不管它们看起来有多新。</translation>
    </message>
    <message>
        <source>The conflict is at index 11. Everything after it goes, too.</source>
        <translation>冲突发生在索引 11，它之后的内容也会一并删除。</translation>
    </message>
    <message>
        <source>Next is e, which both lacks entries and has extra ones.</source>
        <translation>接下来是 e，它既缺少条目，又有多出的条目。</translation>
    </message>
    <message>
        <source>Which is the first entry that e will lose?</source>
        <translation>e 失去的第一个条目会是哪个？</translation>
    </message>
    <message>
        <source>Up to index 5, e matched S1. At index 6 it had term 4, and S1 has term 5. Entries are the same only if index and term are.</source>
        <translation>到索引 5 为止，e 都与 S1 匹配。在索引 6 处，它是任期 4，而 S1 是任期 5。索引和任期都相同，才是同一个条目。</translation>
    </message>
    <message>
        <source>There e and S1 both have term 4: the same entry.</source>
        <translation>在这个位置，e 和 S1 都是任期 4：是同一个条目。</translation>
    </message>
    <message>
        <source>Index 6 already differed, in its term.</source>
        <translation>在索引 6 处，任期就已经不同了。</translation>
    </message>
    <message>
        <source>The last is f. Nobody else has its entries of terms 2 and 3.</source>
        <translation>最后是 f。它在任期 2 和 3 的条目，别的服务器都没有。</translation>
    </message>
    <message>
        <source>Which is the first entry that f will lose?</source>
        <translation>f 失去的第一个条目会是哪个？</translation>
    </message>
    <message>
        <source>After the three entries of term 1, nothing in f matched S1. A leader&apos;s log replaces whatever conflicts with it; none of that was ever committed.</source>
        <translation>在任期 1 的三个条目之后，f 没有任何内容与 S1 匹配。凡是与领导者的日志冲突的内容都会被取代；这些内容都从未提交过。</translation>
    </message>
    <message>
        <source>f keeps what matches. A repair does not start from scratch.</source>
        <translation>f 会保留匹配的部分，修复并不是从头再来。</translation>
    </message>
    <message>
        <source>Index 4 already differed: f had term 2, and S1 has term 4.</source>
        <translation>在索引 4 处就已经不同了：f 是任期 2，而 S1 是任期 4。</translation>
    </message>
    <message>
        <source>All seven logs are the same. S1 has deleted nothing from its own: a leader only appends, and the others follow.</source>
        <translation>七份日志完全相同了。S1 没有从自己的日志中删除任何内容：领导者只追加，其他服务器向它看齐。</translation>
    </message>
    <message>
        <source>Who may lead</source>
        <translation>谁有资格当领导者</translation>
    </message>
    <message>
        <source>After this you can compare two logs as a voter does.</source>
        <translation>学完后，你能像投票成员那样比较两份日志。</translation>
    </message>
    <message>
        <source>§5.4.1</source>
        <translation>§5.4.1</translation>
    </message>
    <message>
        <source>S5 has the highest term, 9, and S1 the longest log. S2, S3 and S4 hold index 3 of term 3. It was committed, but after a restart no server knows that. Voters compare the candidate&apos;s log with their own. **You:** let S5&apos;s timer run out: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:5}`</source>
        <translation>S5 的任期最高，是 9；S1 的日志最长。S2、S3 和 S4 持有任期 3 的索引 3。它已经提交，但重启之后没有一台服务器知道。投票成员会拿候选人的日志与自己的比较。**你来：**让 S5 的计时器到期：`{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:5}`</translation>
    </message>
    <message>
        <source>How many votes will S5 get, its own included?</source>
        <translation>算上自己的一票，S5 会得到几票？</translation>
    </message>
    <message>
        <source>The others adopt its term and still refuse. A server votes only for a log that is at least as up to date as its own.</source>
        <translation>其他服务器进入了它的任期，但仍然拒绝。只有对方的日志至少和自己的一样新，服务器才会投票。</translation>
    </message>
    <message>
        <source>A high term makes others listen. It says nothing about the log.</source>
        <translation>任期高只能让别的服务器理会它，并不说明日志如何。</translation>
    </message>
    <message>
        <source>Even S1, whose last entry is of term 1 as well, has the longer log.</source>
        <translation>就连 S1 的日志也比它的长，而 S1 的最后一个条目同样属于任期 1。</translation>
    </message>
    <message>
        <source>S1 has five entries, all of term 1. **You:** let S1 campaign: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 有五个条目，都属于任期 1。**你来：**让 S1 参选：`{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>Which other server will vote for S1?</source>
        <translation>还有哪台服务器会投票给 S1？</translation>
    </message>
    <message>
        <source>Both logs end with term 1, and S1&apos;s is longer. Voters compare the last terms first: the later one wins. If they are equal, the longer log does.</source>
        <translation>两份日志都止于任期 1，而 S1 的更长。投票成员先比较最后的任期，较新的胜出；任期相同时，较长的日志胜出。</translation>
    </message>
    <message>
        <source>Its log ends with term 3. The later last term wins, however long the other log is.</source>
        <translation>它的日志止于任期 3。最后的任期较新的一方胜出，不管另一份日志有多长。</translation>
    </message>
    <message>
        <source>S4 has one entry more than S2: index 4 of term 3, which nobody else has. **You:** let S2 campaign: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:2}`</source>
        <translation>S4 比 S2 多一个条目：索引 4、任期 3，别的服务器都没有。**你来：**让 S2 参选：`{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:2}`</translation>
    </message>
    <message>
        <source>Will S2 win?</source>
        <translation>S2 是否会当选？</translation>
    </message>
    <message>
        <source>No: S4 has the better log</source>
        <translation>否，S4 的日志更好</translation>
    </message>
    <message>
        <source>S4 refuses, rightly. But its vote is not needed.</source>
        <translation>S4 会拒绝，而且理应如此。但少了它这一票也无妨。</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>S1, S3 and S5 voted for S2, and S4 refused. A leader needs every committed entry, not every entry.</source>
        <translation>S1、S3 和 S5 投票给了 S2，S4 拒绝了。领导者需要的是所有已提交的条目，而不是所有条目。</translation>
    </message>
    <message>
        <source>S2 leads, and it holds the committed entry, index 3. It had to be so: S2, S3 and S4 would refuse a candidate without it, and the two others are not a majority.</source>
        <translation>S2 是领导者，并且持有已提交的条目，即索引 3。这是必然的：S2、S3 和 S4 会拒绝没有该条目的候选人，而另外两台不构成多数派。</translation>
    </message>
    <message>
        <source>A leader makes the other logs match its own. S1&apos;s is the longest, and differs from S2&apos;s.</source>
        <translation>领导者会让其他日志与自己的一致。S1 的日志最长，而且与 S2 的不同。</translation>
    </message>
    <message>
        <source>Which is the first entry that S1 will lose?</source>
        <translation>S1 失去的第一个条目会是哪个？</translation>
    </message>
    <message>
        <source>S1 keeps what agrees with S2, up to index 2. A follower deletes its entries from the first conflict on.</source>
        <translation>S1 保留与 S2 一致的部分，即到索引 2 为止。跟随者从第一处冲突起删除条目。</translation>
    </message>
    <message>
        <source>Index 3 already differed: S1 had term 1, and S2 has term 3.</source>
        <translation>在索引 3 处就已经不同了：S1 是任期 1，而 S2 是任期 3。</translation>
    </message>
    <message>
        <source>There S1 and S2 have the same entry, of term 1.</source>
        <translation>在这个位置，S1 和 S2 的条目相同，都属于任期 1。</translation>
    </message>
    <message>
        <source>S4 still has its extra entry at index 4: S2 has none there, so nothing conflicts. **You:** send S2 `set x 1`, which it will write there: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:2,&quot;command&quot;:&quot;set x 1&quot;}`</source>
        <translation>S4 在索引 4 处多出的条目还在：S2 在该处没有条目，所以并不冲突。**你来：**向 S2 发送 `set x 1`，它会把命令写在该处：`{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:2,&quot;command&quot;:&quot;set x 1&quot;}`</translation>
    </message>
    <message>
        <source>Which of the two will all five hold in the end?</source>
        <translation>这两个条目中，五台服务器最终都会持有哪一个？</translation>
    </message>
    <message>
        <source>S4&apos;s, it is older</source>
        <translation>S4 的，它更早</translation>
    </message>
    <message>
        <source>Being older does not protect an entry. Being committed does.</source>
        <translation>条目不会因为更早而受到保护，已提交才会。</translation>
    </message>
    <message>
        <source>S2&apos;s</source>
        <translation>S2 的</translation>
    </message>
    <message>
        <source>Only committed entries are safe from a new leader. S4&apos;s was not, and no client was told that it was done, so no promise is broken.</source>
        <translation>只有已提交的条目才能确保不被新领导者覆盖。S4 的条目没有提交，也没有客户端被告知它已完成，所以没有违反任何保证。</translation>
    </message>
    <message>
        <source>Figure 8, both ways</source>
        <translation>图 8 的两种结局</translation>
    </message>
    <message>
        <source>After this you can explain why a leader does not commit an old entry by counting copies.</source>
        <translation>学完后，你能解释领导者为什么不靠统计副本数来提交旧条目。</translation>
    </message>
    <message>
        <source>§5.4.2, Figure 8</source>
        <translation>§5.4.2，图 8</translation>
    </message>
    <message>
        <source>S1 leads term 2. It has written a command at index 2, which only S2 has received so far: (a) of Figure 8 in the Raft paper. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 是任期 2 的领导者。它在索引 2 处写入了一条命令，目前只有 S2 收到：这就是 Raft 论文图 8 的（a）。**你来：**停止 S1：`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>Now S5, which does not have index 2, campaigns in term 3.</source>
        <translation>现在，没有索引 2 的 S5 在任期 3 参选。</translation>
    </message>
    <message>
        <source>Who refuses S5?</source>
        <translation>谁会拒绝 S5？</translation>
    </message>
    <message>
        <source>Its log ends with term 2, S5&apos;s with term 1, and the later last term wins. S5 is elected all the same, with the votes of S3 and S4.</source>
        <translation>它的日志止于任期 2，S5 的止于任期 1，而最后的任期较新的一方胜出。不过凭 S3 和 S4 的选票，S5 照样当选。</translation>
    </message>
    <message>
        <source>It has crashed and says nothing at all.</source>
        <translation>它已经崩溃，根本不会回复。</translation>
    </message>
    <message>
        <source>Its log is the same as S5&apos;s, so it may vote for S5.</source>
        <translation>它的日志与 S5 的相同，所以可以投票给 S5。</translation>
    </message>
    <message>
        <source>S5 leads term 3. It has written a different entry at index 2, on itself only: (b) of Figure 8. **You:** stop S5: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:5}`</source>
        <translation>S5 是任期 3 的领导者。它在索引 2 处写入了另一个条目，只有它自己有：这就是图 8 的（b）。**你来：**停止 S5：`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:5}`</translation>
    </message>
    <message>
        <source>S1&apos;s entry of term 2 is still on its disk. **You:** restart S1: `{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 在任期 2 的条目还在它的磁盘上。**你来：**重启 S1：`{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>Then S1, S2 and S3 hold index 2: three of five. What will S1&apos;s commitIndex be?</source>
        <translation>这样 S1、S2 和 S3 都持有索引 2，占五台中的三台。S1 的 commitIndex 会是多少？</translation>
    </message>
    <message>
        <source>A leader counts copies only for entries of its own term, here 4. You will see why.</source>
        <translation>领导者只为自己任期的条目统计副本数，这里是任期 4。稍后你就会看到原因。</translation>
    </message>
    <message>
        <source>This is the trap of Figure 8. The entry is of term 2, and S1 leads term 4.</source>
        <translation>这正是图 8 的陷阱。该条目属于任期 2，而 S1 是任期 4 的领导者。</translation>
    </message>
    <message>
        <source>S1 has restarted and does not know yet what is committed. Index 1 is of an old term, too.</source>
        <translation>S1 重启过，还不知道哪些已提交。索引 1 同样属于旧任期。</translation>
    </message>
    <message>
        <source>Index 2 is on three servers, and not committed: (c) of Figure 8. S1 has just written index 3, of its own term 4, on itself only. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>索引 2 已在三台服务器上，却没有提交：这就是图 8 的（c）。S1 刚刚写入索引 3，它属于 S1 自己的任期 4，只有 S1 有。**你来：**停止 S1：`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S5&apos;s log ends with its entry of term 3. **You:** restart S5: `{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:5}`</source>
        <translation>S5 的日志末尾是它在任期 3 的条目。**你来：**重启 S5：`{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:5}`</translation>
    </message>
    <message>
        <source>S5 lost term 4, where the others had already voted for S1. Now it campaigns in term 5.</source>
        <translation>S5 在任期 4 落选了，因为其他服务器已经投票给 S1。现在它在任期 5 参选。</translation>
    </message>
    <message>
        <source>S2 and S3 hold index 2 of term 2. Can S5 win?</source>
        <translation>S2 和 S3 持有任期 2 的索引 2。S5 是否能当选？</translation>
    </message>
    <message>
        <source>No, the entry is on a majority</source>
        <translation>否，该条目已在多数派上</translation>
    </message>
    <message>
        <source>Voters do not count copies. They compare last terms, and 3 beats 2.</source>
        <translation>投票成员不统计副本数，只比较最后的任期，而 3 大于 2。</translation>
    </message>
    <message>
        <source>The logs of S2 and S3 ended with term 2, and S4&apos;s log ended with term 1. Voters compare last terms, not copies, so all three voted for S5.</source>
        <translation>S2 和 S3 的日志止于任期 2，S4 的止于任期 1。投票成员比较的是最后的任期，而不是副本数，所以三台都投给了 S5。</translation>
    </message>
    <message>
        <source>Which term will index 2 have on S3 in the end?</source>
        <translation>最终 S3 上的索引 2 会属于哪个任期？</translation>
    </message>
    <message>
        <source>S5 has overwritten an entry that a majority held. Had S1 committed it, a committed command would be lost. So no leader commits an old entry by counting copies.</source>
        <translation>S5 覆盖了一个已被多数派持有的条目。假如 S1 提交过它，就会丢失一条已提交的命令。所以领导者从不靠统计副本数来提交旧条目。</translation>
    </message>
    <message>
        <source>S5 leads, and its own entry at index 2 replaces others.</source>
        <translation>S5 是领导者，它自己在索引 2 处的条目会取代其他条目。</translation>
    </message>
    <message>
        <source>S5 sends its old entry as it is. An entry keeps the term it was created in.</source>
        <translation>S5 原样发送它的旧条目。条目始终保留创建时的任期。</translation>
    </message>
    <message>
        <source>The other ending. So far everything is the same: S1 is about to lead term 4.</source>
        <translation>另一种结局。到目前为止一切都相同：S1 即将成为任期 4 的领导者。</translation>
    </message>
    <message>
        <source>S1, S2 and S3 hold index 2 of term 2, not committed. A client sends S1 a command: index 3, term 4. This time it reaches S2 and S3 before S1 crashes.</source>
        <translation>S1、S2 和 S3 持有任期 2 的索引 2，它尚未提交。一个客户端向 S1 发送一条命令：索引 3，任期 4。这一次，它在 S1 崩溃之前到达了 S2 和 S3。</translation>
    </message>
    <message>
        <source>What will S1&apos;s commitIndex be?</source>
        <translation>S1 的 commitIndex 会是多少？</translation>
    </message>
    <message>
        <source>Index 3 is of S1&apos;s own term and on three servers. Everything before it is committed with it.</source>
        <translation>索引 3 属于 S1 自己的任期，并且已在三台服务器上。它之前的所有内容都随它一起提交。</translation>
    </message>
    <message>
        <source>Index 3 is of S1&apos;s own term, so now counting is allowed.</source>
        <translation>索引 3 属于 S1 自己的任期，所以现在可以统计副本数了。</translation>
    </message>
    <message>
        <source>Index 3 is what gets counted; index 2 comes with it.</source>
        <translation>统计的是索引 3，索引 2 只是被它带上的。</translation>
    </message>
    <message>
        <source>S1 could commit index 2 only together with index 3. That is why many leaders begin with an empty entry: it is of their own term, and no client has to send it. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 只能把索引 2 连同索引 3 一起提交。这就是许多领导者一上任就写入空条目的原因：它属于领导者自己的任期，又不必等客户端来发送。**你来：**停止 S1：`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>This time S1 committed index 3 before it crashed. S5 campaigns in term 5, as before.</source>
        <translation>这一次，S1 在崩溃之前提交了索引 3。和之前一样，S5 在任期 5 参选。</translation>
    </message>
    <message>
        <source>How many votes will S5 get this time, its own included?</source>
        <translation>算上自己的一票，S5 这次会得到几票？</translation>
    </message>
    <message>
        <source>S4&apos;s and its own. The logs of S2 and S3 now end with term 4, which is later than 3. What is committed is safe.</source>
        <translation>S4 的一票和它自己的一票。S2 和 S3 的日志现在止于任期 4，比 3 新。已提交的内容是安全的。</translation>
    </message>
    <message>
        <source>S2 and S3 hold an entry of term 4 now, and both refuse.</source>
        <translation>S2 和 S3 现在持有任期 4 的条目，都会拒绝。</translation>
    </message>
    <message>
        <source>Back to the beginning: all logs are the same. **Goal:** recreate (a) of Figure 8 yourself. S1 leads term 2, and only S1 and S2 hold its entry: `{&quot;goal&quot;:&quot;S1.log==[1,2] and S2.log==[1,2] and S3.log==[1] and S4.log==[1] and S5.log==[1]&quot;}` An entry on two of five servers is not committed: from here it can still be committed, or be lost.</source>
        <translation>回到起点：所有日志都相同。**目标：**亲手重现图 8 的（a）。S1 是任期 2 的领导者，且只有 S1 和 S2 持有它的条目：`{&quot;goal&quot;:&quot;S1.log==[1,2] and S2.log==[1,2] and S3.log==[1] and S4.log==[1] and S5.log==[1]&quot;}`只在五台中两台上的条目尚未提交：此后它既可能被提交，也可能丢失。</translation>
    </message>
    <message>
        <source>S1 needs votes before it can lead. Who has to be stopped before the client sends its command?</source>
        <translation>S1 要先得到选票才能成为领导者。在客户端发送命令之前，必须停止哪些服务器？</translation>
    </message>
    <message>
        <source>The logs are right, but S1 has to lead term 2.</source>
        <translation>日志对了，但 S1 必须是任期 2 的领导者。</translation>
    </message>
    <message>
        <source>Crashes</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>After this you can say what a server still knows after a crash, what it must learn again, and what becomes of its entries.</source>
        <translation>学完后，你能说出服务器崩溃后还记得什么、必须重新得知什么，以及它的条目会怎样。</translation>
    </message>
    <message>
        <source>§5.5, Figure 2</source>
        <translation>§5.5，图 2</translation>
    </message>
    <message>
        <source>S1 leads, and its log holds one empty entry. **You:** send S1 the command `set x 1`: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 1&quot;}`</source>
        <translation>S1 是领导者，它的日志中有一个空条目。**你来：**向 S1 发送命令 `set x 1`：`{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 1&quot;}`</translation>
    </message>
    <message>
        <source>S1 has committed and executed the command; the client has its answer. S2 and S3 hold the entry, and have not heard that it is committed. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 已经提交并执行了这条命令，客户端也收到了回复。S2 和 S3 持有该条目，但还不知道它已提交。**你来：**停止 S1：`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S2 will be elected. What becomes of `set x 1`?</source>
        <translation>S2 将会当选。`set x 1` 会怎样？</translation>
    </message>
    <message>
        <source>It is lost with S1</source>
        <translation>随 S1 一起丢失</translation>
    </message>
    <message>
        <source>S1 has stopped, but S2 and S3 hold the entry, too.</source>
        <translation>S1 停止了，但 S2 和 S3 也持有该条目。</translation>
    </message>
    <message>
        <source>S2 commits it along with the first entry of its own</source>
        <translation>S2 把它连同自己的第一个条目一起提交</translation>
    </message>
    <message>
        <source>It was committed, so every new leader has it, even one that does not know that it was committed.</source>
        <translation>它已经提交，所以每个新领导者都有它，哪怕这个领导者并不知道它已提交。</translation>
    </message>
    <message>
        <source>S2 leads, and has committed another command, at index 4. **You:** restart S1: `{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:1}`</source>
        <translation>S2 是领导者，并且在索引 4 处又提交了一条命令。**你来：**重启 S1：`{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>What is S1&apos;s commitIndex right after?</source>
        <translation>刚重启时，S1 的 commitIndex 是多少？</translation>
    </message>
    <message>
        <source>commitIndex is not on disk. After a restart it is 0, and the server learns it again from the leader.</source>
        <translation>commitIndex 不保存在磁盘上。重启后它是 0，服务器要从领导者那里重新得知。</translation>
    </message>
    <message>
        <source>It was 2 before the crash, but only in memory.</source>
        <translation>崩溃前它是 2，但只记在内存里。</translation>
    </message>
    <message>
        <source>S1 has not heard from S2 yet.</source>
        <translation>S1 还没有收到 S2 的消息。</translation>
    </message>
    <message>
        <source>And how many entries does S1&apos;s log hold?</source>
        <translation>那么 S1 的日志中有几个条目？</translation>
    </message>
    <message>
        <source>The term, the vote and the log are on disk, so they survive a crash.</source>
        <translation>任期、投票和日志都在磁盘上，所以崩溃后仍然保留。</translation>
    </message>
    <message>
        <source>If servers lost their logs in a crash, they could lose committed entries.</source>
        <translation>如果服务器一崩溃就丢失日志，已提交的条目也可能丢失。</translation>
    </message>
    <message>
        <source>Two of them were written while S1 was down.</source>
        <translation>其中两个是在 S1 停机期间写入的。</translation>
    </message>
    <message>
        <source>Now S1 holds four entries: S2 has sent the two that S1 missed. S1 has also learned again what is committed: its commitIndex is 4.</source>
        <translation>现在 S1 有四个条目：S2 发来了它错过的那两个。S1 也重新得知了哪些已提交：它的 commitIndex 是 4。</translation>
    </message>
    <message>
        <source>Another cluster. S1 leads term 1. The command `set x 1`, at index 2, is on S1 and S2 only, so it is not committed. **You:** cut S1 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3,4,5]]}`</source>
        <translation>换一个集群。S1 是任期 1 的领导者。索引 2 处的命令 `set x 1` 只在 S1 和 S2 上，所以尚未提交。**你来：**隔离 S1：`{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3,4,5]]}`</translation>
    </message>
    <message>
        <source>S2 has been elected, and leads term 2. It has begun its term with an empty entry, at index 3.</source>
        <translation>S2 已当选为任期 2 的领导者。任期一开始，它就在索引 3 处写入了一个空条目。</translation>
    </message>
    <message>
        <source>What will S2 do with `set x 1`, which S1 could not commit?</source>
        <translation>S2 会如何处理 S1 没能提交的 `set x 1`？</translation>
    </message>
    <message>
        <source>Delete it, as its leader is gone</source>
        <translation>删除它，因为写入它的领导者已经不在了</translation>
    </message>
    <message>
        <source>A leader never deletes entries of its own log, no matter which leader wrote them.</source>
        <translation>领导者从不删除自己日志中的条目，不管它们是哪个领导者写入的。</translation>
    </message>
    <message>
        <source>Commit it along with its own entry</source>
        <translation>把它连同自己的条目一起提交</translation>
    </message>
    <message>
        <source>S2&apos;s own entry reaches a majority, and everything before it is committed with it. A new leader completes what it finds in its log.</source>
        <translation>S2 自己的条目复制到了多数派，之前的所有内容都随它一起提交。新领导者会把自己日志中遗留的事情做完。</translation>
    </message>
    <message>
        <source>Keep it, but never execute it</source>
        <translation>保留它，但永不执行</translation>
    </message>
    <message>
        <source>What is committed is executed, whichever leader has committed it.</source>
        <translation>已提交的内容都会执行，不管是哪个领导者提交的。</translation>
    </message>
    <message>
        <source>S1&apos;s client has no answer, and yet its command was executed. With S3 as the new leader, the entry would have been lost. Until an entry is committed, both can happen.</source>
        <translation>S1 的客户端没有收到回复，可它的命令却执行了。假如新领导者是 S3，这个条目就会丢失。条目提交之前，两种结果都有可能。</translation>
    </message>
    <message>
        <source>Another cluster. S1 and S3 campaigned in term 1. S2 voted for S1, and S1 leads. S3&apos;s request for a vote has not reached S2 yet. **You:** stop S2: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:2}`</source>
        <translation>换一个集群。S1 和 S3 都在任期 1 参选。S2 投给了 S1，S1 成为领导者。S3 的投票请求还没有到达 S2。**你来：**停止 S2：`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:2}`</translation>
    </message>
    <message>
        <source>S3&apos;s request, also for term 1, will reach S2 after the restart.</source>
        <translation>S3 的请求同样针对任期 1，它会在 S2 重启之后到达。</translation>
    </message>
    <message>
        <source>Will S2 vote for S3?</source>
        <translation>S2 是否会投票给 S3？</translation>
    </message>
    <message>
        <source>S2&apos;s vote for S1 is on disk. Even after a crash, a server never votes twice in a term, so no term gets two leaders.</source>
        <translation>S2 投给 S1 的那一票记在磁盘上。即使崩溃过，服务器也绝不会在一个任期内投两次票，所以任何任期都不会有两个领导者。</translation>
    </message>
    <message>
        <source>Yes, after a restart it can vote again</source>
        <translation>是，重启后它可以重新投票</translation>
    </message>
    <message>
        <source>A restart does not begin a new term. S2 is still in term 1.</source>
        <translation>重启不会开启新任期，S2 仍处于任期 1。</translation>
    </message>
    <message>
        <source>Another cluster. All three servers hold the entry at index 1. But the answers of S2 and S3 were lost, so S1 sends the entry once more.</source>
        <translation>换一个集群。三台服务器都持有索引 1 处的条目。但 S2 和 S3 的回复丢失了，所以 S1 把该条目又发送了一次。</translation>
    </message>
    <message>
        <source>How many entries will S3&apos;s log hold then?</source>
        <translation>之后 S3 的日志中会有几个条目？</translation>
    </message>
    <message>
        <source>S3 already had this entry, and only answered again. A repeated request adds nothing to the log.</source>
        <translation>S3 已经有这个条目，只是又回复了一次。重复的请求不会给日志增加任何内容。</translation>
    </message>
    <message>
        <source>A log has only one entry at each index.</source>
        <translation>日志的每个索引处只有一个条目。</translation>
    </message>
    <message>
        <source>Time, and a chart of your own</source>
        <translation>时间，以及你自己的图表</translation>
    </message>
    <message>
        <source>After this you can choose election timeouts, and say what breaks when they are wrong.</source>
        <translation>学完后，你能选择选举超时，并说出选得不当会出什么问题。</translation>
    </message>
    <message>
        <source>§5.6, §9.3, Figure 16</source>
        <translation>§5.6、§9.3，图 16</translation>
    </message>
    <message>
        <source>S1 will be elected and then stopped, nine times. The election timeouts will be 150 to 155 ms the first three times, then 150 to 200 ms, then 150 to 300 ms. Each red line under the stage lasts until there is a new leader.</source>
        <translation>S1 会先当选、再被停止，共九次。前三次的选举超时是 150 到 155 ms，接着是 150 到 200 ms，最后是 150 到 300 ms。舞台下方的每条红线都一直延续到出现新的领导者为止。</translation>
    </message>
    <message>
        <source>Which range will leave the cluster without a leader the longest?</source>
        <translation>哪个范围会让集群没有领导者的时间最长？</translation>
    </message>
    <message>
        <source>150 to 155 ms</source>
        <translation>150 到 155 ms</translation>
    </message>
    <message>
        <source>With only 5 ms between the timeouts, the servers ask for votes almost together, and each votes for itself. With a wider range, one server usually asks first.</source>
        <translation>各个超时最多只差 5 ms，服务器几乎同时请求投票，而且都投给了自己。范围更宽时，通常会有一台服务器抢先请求。</translation>
    </message>
    <message>
        <source>150 to 200 ms</source>
        <translation>150 到 200 ms</translation>
    </message>
    <message>
        <source>Here, too, an election can end without a leader, but far less often.</source>
        <translation>在这个范围内，选举也可能选不出领导者，但少见得多。</translation>
    </message>
    <message>
        <source>150 to 300 ms</source>
        <translation>150 到 300 ms</translation>
    </message>
    <message>
        <source>The timeouts can be longer here, but more elections find a leader at once.</source>
        <translation>这个范围内的超时可能更长，但一次就选出领导者的选举更多。</translation>
    </message>
    <message>
        <source>The first three red lines are the longest: the timeouts were 150 to 155 ms.</source>
        <translation>前三条红线最长：当时的超时是 150 到 155 ms。</translation>
    </message>
    <message>
        <source>Charts shows each election as a dot. Try timeouts of your own (Cluster, Timing and options): stop the leader, and restart it once another leads.</source>
        <translation>“图表”把每次选举显示为一个点。试试你自己设定的超时（“集群”菜单中的“时间参数与选项”）：停止领导者，等另一台成为领导者后再重启它。</translation>
    </message>
    <message>
        <source>Another cluster. S1 leads, and messages take 5 to 15 ms. The election timeouts will be set to 12 to 24 ms, to find a new leader faster after a crash.</source>
        <translation>换一个集群。S1 是领导者，消息传输需要 5 到 15 ms。为了在崩溃后更快选出新的领导者，选举超时将被设为 12 到 24 ms。</translation>
    </message>
    <message>
        <source>What will happen in the next second?</source>
        <translation>接下来的一秒会发生什么？</translation>
    </message>
    <message>
        <source>S1 keeps leading</source>
        <translation>S1 继续担任领导者</translation>
    </message>
    <message>
        <source>Its heartbeats are on time, but some timeouts end before the next one arrives.</source>
        <translation>它的心跳很准时，但有些超时等不到下一次心跳就到期了。</translation>
    </message>
    <message>
        <source>Election after election</source>
        <translation>选举一场接一场</translation>
    </message>
    <message>
        <source>With such short timeouts, servers replace a leader that works. Timeouts must be much longer than a message and its answer take.</source>
        <translation>超时这么短，服务器会把正常工作的领导者也换掉。超时必须远大于消息一来一回所需的时间。</translation>
    </message>
    <message>
        <source>One change of leader, then calm</source>
        <translation>更换一次领导者，然后恢复平静</translation>
    </message>
    <message>
        <source>The next leader&apos;s followers have the same short timeouts.</source>
        <translation>下一个领导者的跟随者，超时同样这么短。</translation>
    </message>
    <message>
        <source>Another cluster. Here the election timeouts are 150 to 300 ms, but messages take 400 to 600 ms.</source>
        <translation>换一个集群。这里的选举超时是 150 到 300 ms，但消息传输需要 400 到 600 ms。</translation>
    </message>
    <message>
        <source>How many leaders will be elected in three seconds?</source>
        <translation>三秒内会选出几个领导者？</translation>
    </message>
    <message>
        <source>When a request for a vote arrives, the others are already in a later term, and refuse. Messages must be much faster than the timeouts.</source>
        <translation>投票请求到达时，其他服务器已经进入更新的任期，于是拒绝。消息的传输时间必须远小于超时。</translation>
    </message>
    <message>
        <source>A request and its answer take about a second. No candidate waits that long.</source>
        <translation>请求加上回复大约需要一秒，没有哪个候选人会等这么久。</translation>
    </message>
    <message>
        <source>Which promise of Raft is broken in these three seconds?</source>
        <translation>在这三秒内，Raft 的哪条保证被违反了？</translation>
    </message>
    <message>
        <source>At most one leader in each term</source>
        <translation>每个任期最多一个领导者</translation>
    </message>
    <message>
        <source>Having no leader is allowed. Having two in one term is not.</source>
        <translation>没有领导者是允许的，一个任期有两个才不允许。</translation>
    </message>
    <message>
        <source>None</source>
        <translation>一条也没有</translation>
    </message>
    <message>
        <source>Raft needs good timing to make progress, never to be correct.</source>
        <translation>Raft 需要合适的时间参数才能取得进展，但正确性从不依赖于此。</translation>
    </message>
    <message>
        <source>Changing the cluster</source>
        <translation>变更集群</translation>
    </message>
    <message>
        <source>After this you can explain joint consensus, and why a removed server may disrupt the cluster.</source>
        <translation>学完后，你能解释联合共识，以及被移除的服务器为什么可能干扰集群。</translation>
    </message>
    <message>
        <source>§6, Figures 10 and 11</source>
        <translation>§6，图 10 和图 11</translation>
    </message>
    <message>
        <source>Three servers will become five, but they cannot all change at the same moment. For a while, two of the old three could elect a leader. Three of the new five could elect another one, in the same term: Figure 10.</source>
        <translation>三台服务器将变为五台，但它们不可能在同一时刻全部切换。在一段时间内，原来三台中的两台可能选出一个领导者，而新的五台中的三台可能在同一任期选出另一个：见图 10。</translation>
    </message>
    <message>
        <source>S4 and S5 have joined as learners: they get the log, but have no vote yet. The entry marked ○ is a configuration: it lists the servers, and who may vote.</source>
        <translation>S4 和 S5 已作为学习者加入：它们接收日志，但还没有投票权。标有 ○ 的条目是一份配置：它列出有哪些服务器，以及谁可以投票。</translation>
    </message>
    <message>
        <source>S3, S4 and S5 have the joint configuration at index 3. While it is used, every decision needs two majorities: two of the old three servers, and three of the new five. The stage counts who has confirmed the entry.</source>
        <translation>S3、S4 和 S5 在索引 3 处有联合配置。使用它期间，每个决定都需要两个多数派：原来三台中的两台，以及新的五台中的三台。舞台上会统计谁已确认了该条目。</translation>
    </message>
    <message>
        <source>S1 and S2 are cut off before they hear of this. They know only the old configuration, of three voters.</source>
        <translation>S1 和 S2 还没得知此事就被隔离了。它们只知道有三个投票成员的旧配置。</translation>
    </message>
    <message>
        <source>S3, S4 and S5 have the joint configuration, S1 and S2 only the old one. S4 campaigns in term 2, and S3 and S5 will vote for it.</source>
        <translation>S3、S4 和 S5 有联合配置，S1 和 S2 只有旧配置。S4 在任期 2 参选，S3 和 S5 会投票给它。</translation>
    </message>
    <message>
        <source>Three of five votes: will S4 lead?</source>
        <translation>五票中得到三票：S4 是否会成为领导者？</translation>
    </message>
    <message>
        <source>With the new configuration alone, three of five would be enough.</source>
        <translation>如果只有新配置，五票中的三票就够了。</translation>
    </message>
    <message>
        <source>Of the old three, only S3 has voted for S4. In the joint configuration, a leader needs a majority of the old voters and a majority of the new ones.</source>
        <translation>原来的三台中只有 S3 投给了 S4。在联合配置下，领导者既需要旧投票成员的多数派，也需要新投票成员的多数派。</translation>
    </message>
    <message>
        <source>On the other side, S1 is about to campaign, in term 2 as well.</source>
        <translation>在另一边，S1 也即将在任期 2 参选。</translation>
    </message>
    <message>
        <source>Who will lead term 2?</source>
        <translation>谁会成为任期 2 的领导者？</translation>
    </message>
    <message>
        <source>S1 knows only the old configuration, and has two of its three votes. Both sides need a majority of the old three, so only one of them can win.</source>
        <translation>S1 只知道旧配置，并得到了其中三票里的两票。两边都需要原来三台中的多数派，所以只有一边能获胜。</translation>
    </message>
    <message>
        <source>It still lacks a second vote from the old three.</source>
        <translation>在原来的三台中，它还缺第二票。</translation>
    </message>
    <message>
        <source>It stepped down when it saw term 2.</source>
        <translation>它看到任期 2 时就退位了。</translation>
    </message>
    <message>
        <source>S1 leads term 2, and never had the joint configuration. The network is about to be repaired.</source>
        <translation>S1 是任期 2 的领导者，它从未有过联合配置。网络即将修复。</translation>
    </message>
    <message>
        <source>What will happen to the change to five servers?</source>
        <translation>扩充到五台服务器的变更会怎样？</translation>
    </message>
    <message>
        <source>It is undone</source>
        <translation>被撤销</translation>
    </message>
    <message>
        <source>S1&apos;s entry replaces the joint configuration, which was never committed. A server uses the last configuration in its log, here the old one again.</source>
        <translation>S1 的条目取代了从未提交的联合配置。服务器使用自己日志中最后一份配置，在这里就又是旧配置了。</translation>
    </message>
    <message>
        <source>S1 completes it</source>
        <translation>由 S1 完成</translation>
    </message>
    <message>
        <source>S1 never had that entry, and a leader takes none from followers.</source>
        <translation>S1 从未有过那个条目，而领导者不会从跟随者那里获取条目。</translation>
    </message>
    <message>
        <source>S4 and S5 are learners again: S1&apos;s entry has replaced the joint configuration there, too.</source>
        <translation>S4 和 S5 又成了学习者：在它们那里，S1 的条目也取代了联合配置。</translation>
    </message>
    <message>
        <source>Another cluster. Here S4 is new, and has a vote from the start, but its log is empty. **You:** stop S3: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:3}`</source>
        <translation>换一个集群。这里的 S4 是新加入的，一开始就有投票权，但日志为空。**你来：**停止 S3：`{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:3}`</translation>
    </message>
    <message>
        <source>S1 has appended a command at index 9, and S2 will have it soon. S3 has stopped. S4 has a vote, but its log is empty.</source>
        <translation>S1 在索引 9 处追加了一条命令，S2 很快就会收到。S3 已停止。S4 有投票权，但日志为空。</translation>
    </message>
    <message>
        <source>How many entries will S4 hold when S1 commits the command?</source>
        <translation>S1 提交这条命令时，S4 会有几个条目？</translation>
    </message>
    <message>
        <source>S1 and S2 are two of four. The third must be S4, and it needs the whole log first. So a new server should get the log before it gets a vote.</source>
        <translation>S1 和 S2 只占四台中的两台。第三台只能是 S4，而它得先拿到完整的日志。所以新服务器应该先获得日志，再获得投票权。</translation>
    </message>
    <message>
        <source>Two of four are not a majority. S4 is needed.</source>
        <translation>四台中的两台不构成多数派，还需要 S4。</translation>
    </message>
    <message>
        <source>S4 cannot take index 9 before it has the eight entries before it.</source>
        <translation>S4 必须先有前面的八个条目，才能接受索引 9。</translation>
    </message>
    <message>
        <source>Another cluster. Here S1, the leader, will leave, and S4 will get a vote. S4 is still a learner, and has the log.</source>
        <translation>换一个集群。这里领导者 S1 将要离开，而 S4 将获得投票权。S4 目前还是学习者，已经有了日志。</translation>
    </message>
    <message>
        <source>S1 has appended the joint configuration at index 4. It needs two majorities: two of S1, S2 and S3, and two of S2, S3 and S4.</source>
        <translation>S1 在索引 4 处追加了联合配置。它需要两个多数派：S1、S2、S3 中的两台，以及 S2、S3、S4 中的两台。</translation>
    </message>
    <message>
        <source>S1 still leads. Index 4 is the joint configuration, and index 5 the new one, without S1: Figure 11.</source>
        <translation>S1 仍然是领导者。索引 4 是联合配置，索引 5 是不含 S1 的新配置：见图 11。</translation>
    </message>
    <message>
        <source>S1 steps down when one of these entries is committed. Which one?</source>
        <translation>这两个条目中的一个提交时，S1 就会退位。是哪一个？</translation>
    </message>
    <message>
        <source>Now the others have the new configuration, and can go on without S1. A leader that is not in the new configuration leads until that configuration is committed.</source>
        <translation>现在其他服务器有了新配置，没有 S1 也能继续运行。不在新配置中的领导者会一直任职到该配置提交为止。</translation>
    </message>
    <message>
        <source>Index 4 was already committed, and S1 still led: the others did not have the new configuration yet.</source>
        <translation>索引 4 已经提交时，S1 仍然是领导者：那时其他服务器还没有新配置。</translation>
    </message>
    <message>
        <source>Another cluster. S1 has removed S3 from it. For a single server, one entry is enough, as lesson 15 shows. S3 was cut off at that moment, so it does not know that it was removed.</source>
        <translation>换一个集群。S1 已把 S3 从中移除。只变更一台服务器时，一个条目就够了，见第 15 课。S3 当时被隔离，所以不知道自己已被移除。</translation>
    </message>
    <message>
        <source>The network works again. S3 does not know that it was removed, and campaigns in term 2.</source>
        <translation>网络恢复了。S3 不知道自己已被移除，在任期 2 参选。</translation>
    </message>
    <message>
        <source>Who leads when S1 and S2 have answered?</source>
        <translation>S1 和 S2 回复之后，谁是领导者？</translation>
    </message>
    <message>
        <source>S1 does not check whether S3 is still in the cluster.</source>
        <translation>S1 不会检查 S3 是否还在集群中。</translation>
    </message>
    <message>
        <source>S3</source>
        <translation>S3</translation>
    </message>
    <message>
        <source>S1 and S2 refuse to vote for S3.</source>
        <translation>S1 和 S2 拒绝投票给 S3。</translation>
    </message>
    <message>
        <source>S3 cannot win, as its log is too short. But S1 saw the higher term and stepped down. A removed server can do this again and again.</source>
        <translation>S3 的日志太短，无法当选。但 S1 看到更高的任期后退位了。被移除的服务器可以一再这样做。</translation>
    </message>
    <message>
        <source>The same start, with a new rule: a leader ignores requests for votes. So does a server that has heard from a leader within the shortest election timeout.</source>
        <translation>同样的开局，但多了一条新规则：领导者忽略投票请求；在最短的选举超时内收到过领导者消息的服务器也是如此。</translation>
    </message>
    <message>
        <source>S3 campaigns in term 2, then in term 3. Which term will S1 be in?</source>
        <translation>S3 先在任期 2、再在任期 3 参选。S1 会处于哪个任期？</translation>
    </message>
    <message>
        <source>S1 ignores the whole request, even its term. So a removed server can no longer make a leader step down.</source>
        <translation>S1 忽略整个请求，连其中的任期也不理会。这样，被移除的服务器就无法再让领导者退位了。</translation>
    </message>
    <message>
        <source>Without the new rule, S1 would take the higher term.</source>
        <translation>如果没有这条新规则，S1 才会进入更高的任期。</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>After this you can say what a snapshot replaces and who needs to be sent one.</source>
        <translation>学完后，你能说出快照取代了什么，以及需要把快照发给谁。</translation>
    </message>
    <message>
        <source>§7, Figures 12 and 13</source>
        <translation>§7，图 12 和图 13</translation>
    </message>
    <message>
        <source>Logs cannot grow forever. Here every server writes its keys and values to disk after four executed entries: a snapshot. In practice, after thousands. S1 has just committed index 4.</source>
        <translation>日志不能无限增长。这里每台服务器执行四个条目后，就把键和值写入磁盘，这就是快照。实际系统中要执行几千个之后才这样做。S1 刚刚提交了索引 4。</translation>
    </message>
    <message>
        <source>How many entries will S1&apos;s log hold right after the snapshot?</source>
        <translation>刚生成快照时，S1 的日志中会有几个条目？</translation>
    </message>
    <message>
        <source>A snapshot replaces all entries that it covers. It remembers the index and term of the last one.</source>
        <translation>快照会取代它所包含的全部条目，并记下最后一个条目的索引和任期。</translation>
    </message>
    <message>
        <source>Then nothing would be gained. What a snapshot covers is deleted.</source>
        <translation>那就毫无收益了。快照已包含的内容会被删除。</translation>
    </message>
    <message>
        <source>For the next consistency check, the last index and term are enough.</source>
        <translation>下一次一致性检查只需要最后的索引和任期就够了。</translation>
    </message>
    <message>
        <source>S2 has a snapshot up to index 4, and after it index 5, committed and executed. It is about to crash and restart.</source>
        <translation>S2 有一份截至索引 4 的快照，其后是已提交并执行的索引 5。它即将崩溃并重启。</translation>
    </message>
    <message>
        <source>After the restart, what is S2&apos;s commitIndex before the first message arrives?</source>
        <translation>重启之后、第一条消息到达之前，S2 的 commitIndex 是多少？</translation>
    </message>
    <message>
        <source>A snapshot covers only committed entries, so a restarted server knows that all of them are committed.</source>
        <translation>快照只包含已提交的条目，所以重启后的服务器知道它们都已提交。</translation>
    </message>
    <message>
        <source>Without a snapshot, that would be right. But this snapshot is on disk, and covers four entries.</source>
        <translation>如果没有快照，这就是对的。但这份快照在磁盘上，包含四个条目。</translation>
    </message>
    <message>
        <source>S2 has index 5, but the fact that it was committed was only in memory.</source>
        <translation>S2 有索引 5，但它已提交这件事只记在内存里。</translation>
    </message>
    <message>
        <source>Another cluster. S3 has index 1, and has just stopped. S1 and S2 go on without it.</source>
        <translation>换一个集群。S3 有索引 1，刚刚停止。没有它，S1 和 S2 照常运行。</translation>
    </message>
    <message>
        <source>S1 has a snapshot up to index 8 and, after it, index 9. S3 still has index 1 only, and is about to restart.</source>
        <translation>S1 有一份截至索引 8 的快照，其后是索引 9。S3 仍然只有索引 1，即将重启。</translation>
    </message>
    <message>
        <source>What will S1 send to S3 first?</source>
        <translation>S1 会先向 S3 发送什么？</translation>
    </message>
    <message>
        <source>Its snapshot</source>
        <translation>它的快照</translation>
    </message>
    <message>
        <source>S3 needs entry 2 next. A leader sends its snapshot only to a server that needs entries which the leader&apos;s log no longer holds.</source>
        <translation>S3 接下来需要条目 2。只有当对方需要的条目已不在领导者的日志中时，领导者才会发送快照。</translation>
    </message>
    <message>
        <source>Entries 2 to 9</source>
        <translation>条目 2 到 9</translation>
    </message>
    <message>
        <source>Entries 2 to 8 are no longer in S1&apos;s log: the snapshot has replaced them.</source>
        <translation>条目 2 到 8 已不在 S1 的日志中：它们被快照取代了。</translation>
    </message>
    <message>
        <source>Which index will the next entry in S3&apos;s log have?</source>
        <translation>S3 日志中下一个条目的索引会是多少？</translation>
    </message>
    <message>
        <source>The snapshot stands for 1 to 8, and the numbering continues: a snapshot changes no entry&apos;s index.</source>
        <translation>快照代表 1 到 8，编号接着往下排：快照不会改变任何条目的索引。</translation>
    </message>
    <message>
        <source>S3&apos;s old log, index 1, is replaced by the snapshot, too.</source>
        <translation>S3 原来的日志，即索引 1，也被快照取代了。</translation>
    </message>
    <message>
        <source>Indexes never start over. The same index must mean the same entry on all servers.</source>
        <translation>索引从不重新开始编号。同一个索引在所有服务器上必须指同一个条目。</translation>
    </message>
    <message>
        <source>Exactly once</source>
        <translation>恰好一次</translation>
    </message>
    <message>
        <source>After this you can say whom a client asks, and why it must number its commands.</source>
        <translation>学完后，你能说出客户端该找谁，以及它为什么必须给命令编号。</translation>
    </message>
    <message>
        <source>§8</source>
        <translation>§8</translation>
    </message>
    <message>
        <source>S1 leads. Client C1 does not know that, and has sent `set k1 1` to S3.</source>
        <translation>S1 是领导者。客户端 C1 并不知道，把 `set k1 1` 发给了 S3。</translation>
    </message>
    <message>
        <source>What does S3 do with the command?</source>
        <translation>S3 会如何处理这条命令？</translation>
    </message>
    <message>
        <source>It writes it into its own log</source>
        <translation>写入自己的日志</translation>
    </message>
    <message>
        <source>Followers write only what their leader sends.</source>
        <translation>跟随者只写入领导者发来的内容。</translation>
    </message>
    <message>
        <source>It passes it on to S1</source>
        <translation>转发给 S1</translation>
    </message>
    <message>
        <source>Some systems do. In the paper the client itself goes to the leader.</source>
        <translation>有些系统确实这样做。但在论文中，是客户端自己去找领导者。</translation>
    </message>
    <message>
        <source>It refuses, and names S1</source>
        <translation>拒绝，并告知去找 S1</translation>
    </message>
    <message>
        <source>Now C1 sends its command to S1. Only the leader takes commands.</source>
        <translation>现在 C1 把命令发给 S1。只有领导者才接受命令。</translation>
    </message>
    <message>
        <source>S1 has executed `set k1 1`, but its answer to C1 was lost.</source>
        <translation>S1 已执行 `set k1 1`，但它给 C1 的回复丢失了。</translation>
    </message>
    <message>
        <source>Meanwhile, S1 has executed `set k1 2` for another client. C1 still waits for its answer, and will send `set k1 1` again.</source>
        <translation>其间，S1 为另一个客户端执行了 `set k1 2`。C1 还在等待回复，并将再次发送 `set k1 1`。</translation>
    </message>
    <message>
        <source>What will k1 be on S1 when the repeated command is executed?</source>
        <translation>重发的命令执行后，S1 上的 k1 会是多少？</translation>
    </message>
    <message>
        <source>The newer value is lost. Without a number, a server cannot tell a retry from a new command, and executes it again.</source>
        <translation>较新的值丢失了。没有编号，服务器就分不清重试和新命令，于是又执行了一遍。</translation>
    </message>
    <message>
        <source>S1 cannot know that it has seen this command before. Nothing marks it.</source>
        <translation>S1 无从知道自己见过这条命令，它没有任何标记。</translation>
    </message>
    <message>
        <source>The same again, but now C1 numbers its commands. To begin, it opened a session: the entry “+” at index 2. So this is session 2.</source>
        <translation>同样的情形，但这次 C1 给命令编了号。它先建立了一个会话，即索引 2 处的条目“+”，所以这是会话 2。</translation>
    </message>
    <message>
        <source>`set k1 1` was number 1 of C1&apos;s session, and the servers remember that they have executed it. The answer was lost. Then S1 executed `set k1 2`. C1 will send number 1 again.</source>
        <translation>`set k1 1` 是 C1 会话中的 1 号命令，各服务器都记得已经执行过它。回复丢失了。随后 S1 执行了 `set k1 2`。C1 将再次发送 1 号命令。</translation>
    </message>
    <message>
        <source>What will k1 be on S1 after that?</source>
        <translation>之后 S1 上的 k1 会是多少？</translation>
    </message>
    <message>
        <source>The last entry changes nothing: S1 has already executed number 1 of this session. It executes each number once, and answers a retry with the stored answer.</source>
        <translation>最后一个条目不起任何作用：S1 已经执行过这个会话的 1 号命令。每个编号它只执行一次，遇到重试就用保存的结果回复。</translation>
    </message>
    <message>
        <source>The number marks it as done. That is what the session is for.</source>
        <translation>编号表明它已经执行过了。这正是会话的用途。</translation>
    </message>
    <message>
        <source>How many times will `set k1 1` then be in S1&apos;s log?</source>
        <translation>那时 `set k1 1` 会在 S1 的日志中出现几次？</translation>
    </message>
    <message>
        <source>The log takes both. But when a server executes the log, it skips the second.</source>
        <translation>两条都会写入日志。但服务器执行日志时，会跳过第二条。</translation>
    </message>
    <message>
        <source>Duplicates are not kept out of the log. They are recognized when their turn comes.</source>
        <translation>重复的命令不会被挡在日志之外，而是轮到它执行时才被识别出来。</translation>
    </message>
    <message>
        <source>Reading without lying</source>
        <translation>不说谎的读取</translation>
    </message>
    <message>
        <source>After this you can say when a leader may answer a read.</source>
        <translation>学完后，你能说出领导者何时可以回复读请求。</translation>
    </message>
    <message>
        <source>§8; dissertation, 6.4</source>
        <translation>§8；博士论文 6.4 节</translation>
    </message>
    <message>
        <source>S1 leads. Every server has k0 = old. **You:** cut S1 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</source>
        <translation>S1 是领导者。每台服务器上都是 k0 = old。**你来：**隔离 S1：`{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</translation>
    </message>
    <message>
        <source>S2 leads term 2 now. S1 does not know that, and still leads term 1.</source>
        <translation>现在 S2 是任期 2 的领导者。S1 并不知情，仍然是任期 1 的领导者。</translation>
    </message>
    <message>
        <source>S2 has committed k0 = new. S1 still has k0 = old.</source>
        <translation>S2 已提交 k0 = new。S1 上仍然是 k0 = old。</translation>
    </message>
    <message>
        <source>Before a leader answers a read, a majority must confirm that it still leads. S1 is cut off. S1 has k0 = old, and S2 has k0 = new. Client C1 asks S1 for k0.</source>
        <translation>领导者回复读请求之前，必须由多数派确认它仍是领导者。S1 被隔离了。S1 上是 k0 = old，S2 上是 k0 = new。客户端 C1 向 S1 读取 k0。</translation>
    </message>
    <message>
        <source>What does S1 answer?</source>
        <translation>S1 会如何回复？</translation>
    </message>
    <message>
        <source>k0 = old</source>
        <translation>k0 = old</translation>
    </message>
    <message>
        <source>That value is out of date. Believing that you lead is not enough.</source>
        <translation>这个值已经过期。光是自认为是领导者还不够。</translation>
    </message>
    <message>
        <source>S1 asks S2 and S3 whether it still leads, but they do not hear it. A leader that no majority confirms must not answer: its value may be out of date.</source>
        <translation>S1 向 S2 和 S3 询问自己是否仍是领导者，但它们收不到。得不到多数派确认的领导者不能回复：它的值可能已经过期。</translation>
    </message>
    <message>
        <source>k0 = new</source>
        <translation>k0 = new</translation>
    </message>
    <message>
        <source>S1 has never heard of the new value.</source>
        <translation>S1 根本不知道有这个新值。</translation>
    </message>
    <message>
        <source>C1 got no answer, and asks S3, a follower. Before S3 answers, it asks its leader S2: “How far must I have executed the log?”</source>
        <translation>C1 没有收到回复，转而去问跟随者 S3。S3 在回复之前，先问它的领导者 S2：“我得把日志执行到哪里才行？”</translation>
    </message>
    <message>
        <source>What does S3 answer?</source>
        <translation>S3 会如何回复？</translation>
    </message>
    <message>
        <source>S2 first checks with a majority that it still leads, then names an index. A follower may answer once it has executed the log up to there.</source>
        <translation>S2 先向多数派确认自己仍是领导者，再给出一个索引。跟随者把日志执行到该处之后，就可以回复了。</translation>
    </message>
    <message>
        <source>A follower may be behind. So it asks the leader first.</source>
        <translation>跟随者可能落后，所以它要先询问领导者。</translation>
    </message>
    <message>
        <source>Nothing: only leaders answer reads</source>
        <translation>不回复：只有领导者才回复读请求</translation>
    </message>
    <message>
        <source>Followers can, with one question to the leader.</source>
        <translation>跟随者也可以，只需问领导者一次。</translation>
    </message>
    <message>
        <source>S1 has committed x = 1 and told its client. S2 holds the entry, but does not know yet that it is committed.</source>
        <translation>S1 已提交 x = 1，并告知了客户端。S2 持有该条目，但还不知道它已提交。</translation>
    </message>
    <message>
        <source>S2 has just been elected. It holds x = 1, and does not know yet that this is committed. A client asks S2 for x, while the answers of S1 and S3 are lost.</source>
        <translation>S2 刚刚当选。它持有 x = 1，但还不知道它已提交。一个客户端向 S2 读取 x，而此时 S1 和 S3 的回复都丢失了。</translation>
    </message>
    <message>
        <source>What does S2 answer?</source>
        <translation>S2 会如何回复？</translation>
    </message>
    <message>
        <source>x = 1</source>
        <translation>x = 1</translation>
    </message>
    <message>
        <source>S2 holds the entry, but it executes only what it knows to be committed.</source>
        <translation>S2 持有该条目，但它只执行自己知道已提交的内容。</translation>
    </message>
    <message>
        <source>x has no value</source>
        <translation>x 没有值</translation>
    </message>
    <message>
        <source>Another client was already told that x is 1. S2 must not contradict that.</source>
        <translation>另一个客户端已经被告知 x 是 1，S2 的回复不能与此矛盾。</translation>
    </message>
    <message>
        <source>Nothing yet</source>
        <translation>暂不回复</translation>
    </message>
    <message>
        <source>S2 knows which entries are committed only after it has committed one of its own term. So a new leader begins with an empty entry.</source>
        <translation>S2 只有提交了一个自己任期的条目之后，才知道哪些条目已提交。所以新领导者一上任就写入一个空条目。</translation>
    </message>
    <message>
        <source>Asking a majority for every read takes time. With a lease, S1 need not ask: after S2 and S3 have heard S1, they vote for nobody else for a while. During that time, S1 answers reads alone.</source>
        <translation>每次读取都询问多数派很费时间。有了租约，S1 就不必询问：S2 和 S3 收到 S1 的消息后，在一段时间内不会投票给别的服务器。在此期间，S1 独自回复读请求。</translation>
    </message>
    <message>
        <source>From now on, S1&apos;s clock runs at half speed. S1 will think that its lease lasts longer than it does.</source>
        <translation>从现在起，S1 的时钟以一半的速度运行。S1 会以为租约的有效期比实际的更长。</translation>
    </message>
    <message>
        <source>S1 has just heard from S2 and S3, which renews its lease. Now S1 is cut off.</source>
        <translation>S1 刚收到 S2 和 S3 的消息，租约因此得以续期。现在 S1 被隔离了。</translation>
    </message>
    <message>
        <source>S2 and S3 heard no leader, and S2 was elected. By S1&apos;s slow clock, its lease is still valid.</source>
        <translation>S2 和 S3 收不到领导者的消息，于是 S2 当选。按 S1 偏慢的时钟，它的租约仍然有效。</translation>
    </message>
    <message>
        <source>S2 has committed x = new. S1 still has x = old. Now a client asks S1 for x.</source>
        <translation>S2 已提交 x = new。S1 上仍然是 x = old。现在一个客户端向 S1 读取 x。</translation>
    </message>
    <message>
        <source>x = old</source>
        <translation>x = old</translation>
    </message>
    <message>
        <source>By S1&apos;s clock, its lease is still valid. So a client has read an old value after a newer one was committed, which breaks a promise of Raft. A lease is only as good as the clocks.</source>
        <translation>按 S1 的时钟，它的租约仍然有效。于是客户端在新值提交之后读到了旧值，这违反了 Raft 的一条保证。租约是否可靠，全看时钟是否可靠。</translation>
    </message>
    <message>
        <source>Nothing: the lease has expired</source>
        <translation>不回复：租约已过期</translation>
    </message>
    <message>
        <source>By all other clocks it has. S1 sees only its own.</source>
        <translation>按其他所有时钟，确实已经过期。但 S1 只看得到自己的时钟。</translation>
    </message>
    <message>
        <source>Half a partition</source>
        <translation>半个分区</translation>
    </message>
    <message>
        <source>After this you can say what PreVote and CheckQuorum are for.</source>
        <translation>学完后，你能说出 PreVote 和 CheckQuorum 的用途。</translation>
    </message>
    <message>
        <source>beyond the paper: dissertation, 6.2 and 9.6</source>
        <translation>论文之外：博士论文 6.2 节和 9.6 节</translation>
    </message>
    <message>
        <source>In 2020, a network switch failed only in part, and three servers could not keep a leader. Here S3 leads. **You:** cut the link between S1 and S3: `{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</source>
        <translation>2020 年，一台网络交换机发生局部故障，导致三台服务器始终没有稳定的领导者。这里 S3 是领导者。**你来：**切断 S1 与 S3 之间的链路：`{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</translation>
    </message>
    <message>
        <source>S1 heard no leader, and has won term 2 with the vote of S2. S3 does not know that yet.</source>
        <translation>S1 收不到领导者的消息，凭 S2 的选票赢得了任期 2。S3 还不知道。</translation>
    </message>
    <message>
        <source>S2 has refused S3 and named term 2, so S3 has stepped down. But S3 does not hear the new leader.</source>
        <translation>S2 拒绝了 S3 并告知任期 2，所以 S3 已退位。但 S3 收不到新领导者的消息。</translation>
    </message>
    <message>
        <source>S3 does not hear S1, so it campaigned in term 3. S2 refused to vote for S3, because S3 lacks index 2. But the higher term made S1 step down. No server is down, and nobody leads.</source>
        <translation>S3 收不到 S1 的消息，于是在任期 3 参选。因为 S3 缺少索引 2，S2 拒绝投票给它。但更高的任期让 S1 退位了。没有一台服务器停机，却没有领导者。</translation>
    </message>
    <message>
        <source>The elections go on. Who will lead two seconds later?</source>
        <translation>选举还会继续。两秒后谁会是领导者？</translation>
    </message>
    <message>
        <source>Everybody hears S2, so only S2 can keep leading. A server that does not hear the leader campaigns, and its higher term makes the leader step down.</source>
        <translation>大家都能收到 S2 的消息，所以只有 S2 能一直当领导者。收不到领导者消息的服务器会参选，它更高的任期会让领导者退位。</translation>
    </message>
    <message>
        <source>S1 does not hear S3, and campaigns. Through S2 the higher term reaches S3, which steps down.</source>
        <translation>S1 收不到 S3 的消息，于是参选。更高的任期经 S2 传到 S3，S3 随即退位。</translation>
    </message>
    <message>
        <source>S3 does not hear S1, and campaigns. Through S2 the higher term reaches S1, which steps down.</source>
        <translation>S3 收不到 S1 的消息，于是参选。更高的任期经 S2 传到 S1，S1 随即退位。</translation>
    </message>
    <message>
        <source>The same again, with PreVote: S3 leads. **You:** cut the link between S1 and S3: `{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</source>
        <translation>同样的情形，这次加上 PreVote：S3 是领导者。**你来：**切断 S1 与 S3 之间的链路：`{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</translation>
    </message>
    <message>
        <source>S1 hears no leader. With PreVote, it does not campaign yet: as a pre-candidate, it first asks whether a majority would vote for it. A server that hears a leader says no.</source>
        <translation>S1 收不到领导者的消息。有了 PreVote，它暂不参选，而是先以预候选人的身份询问多数派是否愿意投票给它。能收到领导者消息的服务器会拒绝。</translation>
    </message>
    <message>
        <source>Which term will S3 be in half a second later?</source>
        <translation>半秒后 S3 会处于哪个任期？</translation>
    </message>
    <message>
        <source>S2 hears S3 and says no, so S1 never campaigns, and S3 still leads. With PreVote, a server that cannot win does not disturb the leader.</source>
        <translation>S2 能收到 S3 的消息，因而拒绝，所以 S1 始终不会参选，S3 仍然是领导者。有了 PreVote，无法当选的服务器就不会干扰领导者。</translation>
    </message>
    <message>
        <source>Asking raises no term. Only a campaign does.</source>
        <translation>询问不会提高任期，只有参选才会。</translation>
    </message>
    <message>
        <source>PreVote alone can do harm. Six links have just failed: S2 hears everybody, and the others hear only S2. S1 still leads, and a client is about to send it a command.</source>
        <translation>只用 PreVote 也可能有害。六条链路刚刚发生故障：S2 能收到所有服务器的消息，其他服务器则只能收到 S2 的。S1 仍然是领导者，一个客户端即将向它发送命令。</translation>
    </message>
    <message>
        <source>What will be true two seconds later?</source>
        <translation>两秒后会是什么情况？</translation>
    </message>
    <message>
        <source>S1 leads, and has committed the command</source>
        <translation>S1 是领导者，并已提交该命令</translation>
    </message>
    <message>
        <source>S1 reaches only S2: two of five. A commit needs three.</source>
        <translation>S1 只能联系到 S2：五台中只有两台，而提交需要三台。</translation>
    </message>
    <message>
        <source>S1 leads, and has not committed it</source>
        <translation>S1 是领导者，但没有提交该命令</translation>
    </message>
    <message>
        <source>Two of five hold it. Only S2 could take over, and it does not campaign while it hears S1. So a leader without a majority can block the whole cluster.</source>
        <translation>五台中只有两台持有它。只有 S2 能接任，但只要还能收到 S1 的消息，它就不会参选。所以一个没有多数派的领导者可能卡住整个集群。</translation>
    </message>
    <message>
        <source>Another server leads</source>
        <translation>另一台服务器成为领导者</translation>
    </message>
    <message>
        <source>Only S2 could win, and it does not campaign while it hears S1. S3, S4 and S5 each reach two of five.</source>
        <translation>只有 S2 能当选，但只要还能收到 S1 的消息，它就不会参选。S3、S4 和 S5 各自都只能凑到五台中的两台。</translation>
    </message>
    <message>
        <source>The same again, with CheckQuorum: a leader that hears no majority for an election timeout steps down.</source>
        <translation>同样的情形，这次加上 CheckQuorum：领导者如果在一个选举超时内收不到多数派的消息，就会退位。</translation>
    </message>
    <message>
        <source>Who will lead half a second later?</source>
        <translation>半秒后谁会是领导者？</translation>
    </message>
    <message>
        <source>S1 steps down, and only S2 reaches a majority. With CheckQuorum, a leader that can commit nothing does not block the cluster.</source>
        <translation>S1 退位，而只有 S2 能联系到多数派。有了 CheckQuorum，什么也提交不了的领导者就不会卡住集群。</translation>
    </message>
    <message>
        <source>It hears one other server. With CheckQuorum it steps down.</source>
        <translation>它只能收到另外一台服务器的消息。有了 CheckQuorum，它会退位。</translation>
    </message>
    <message>
        <source>It reaches S2 only: two votes of five.</source>
        <translation>它只能联系到 S2：五票中只有两票。</translation>
    </message>
    <message>
        <source>Leadership transfer, and a bug from 2015</source>
        <translation>领导权转移，以及 2015 年的一个 bug</translation>
    </message>
    <message>
        <source>After this you can say how a leader transfers its leadership, and why a new leader must wait before it changes the cluster.</source>
        <translation>学完后，你能说出领导者如何转移领导权，以及新领导者为什么必须等一等才能变更集群。</translation>
    </message>
    <message>
        <source>beyond the paper: dissertation, 3.10 and 4.1</source>
        <translation>论文之外：博士论文 3.10 节和 4.1 节</translation>
    </message>
    <message>
        <source>S1 will be shut down for repair, and is about to transfer its leadership to S3. S3 holds only one of three entries. Meanwhile, a client sends S1 `set x 3`.</source>
        <translation>S1 要停机检修，即将把领导权转移给 S3。三个条目中，S3 只持有一个。这时，一个客户端向 S1 发送 `set x 3`。</translation>
    </message>
    <message>
        <source>What does S1 do with the command?</source>
        <translation>S1 会如何处理这条命令？</translation>
    </message>
    <message>
        <source>It appends it as usual</source>
        <translation>照常追加</translation>
    </message>
    <message>
        <source>Then S3 might never catch up.</source>
        <translation>那样的话，S3 可能永远也追不上。</translation>
    </message>
    <message>
        <source>It refuses it</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>The client will ask the next leader. During a transfer, a leader takes no commands, so that its successor can catch up.</source>
        <translation>客户端会去找下一个领导者。转移期间，领导者不接受命令，好让继任者追上。</translation>
    </message>
    <message>
        <source>How many entries does S3 hold when S1 tells it to campaign?</source>
        <translation>S1 通知 S3 参选时，S3 有几个条目？</translation>
    </message>
    <message>
        <source>With fewer, S3 could not win. So a leader first sends its successor all entries.</source>
        <translation>再少的话，S3 就无法当选。所以领导者先把所有条目都发给继任者。</translation>
    </message>
    <message>
        <source>With one entry, S3 would lose, and the cluster would have no leader until the next election.</source>
        <translation>只有一个条目的话，S3 会落选，集群在下一次选举之前都不会有领导者。</translation>
    </message>
    <message>
        <source>S3 has campaigned at once, and leads term 2. S1 is a follower. With a transfer, nobody has to wait for an election timeout.</source>
        <translation>S3 立即参选，成为任期 2 的领导者。S1 现在是跟随者。有了领导权转移，谁都不必等待选举超时。</translation>
    </message>
    <message>
        <source>Another cluster, with a bug that Raft had until 2015. When one server at a time joins or leaves, any old and any new majority share a server. So no joint configuration is needed. S5 is still a learner.</source>
        <translation>换一个集群，它带有 Raft 直到 2015 年才修复的一个 bug。如果每次只加入或移除一台服务器，任何一个旧多数派与任何一个新多数派都有共同的服务器，所以不需要联合配置。S5 目前还是学习者。</translation>
    </message>
    <message>
        <source>S1&apos;s entry at index 3 makes S5 a voter. Only S5 has received it: the messages to the others were lost.</source>
        <translation>S1 在索引 3 处的条目让 S5 成为投票成员。只有 S5 收到了它：发给其他服务器的消息都丢失了。</translation>
    </message>
    <message>
        <source>The network breaks: S1 and S5 are on one side, S2, S3 and S4 on the other.</source>
        <translation>网络断开了：S1 和 S5 在一边，S2、S3 和 S4 在另一边。</translation>
    </message>
    <message>
        <source>S2 has been elected by three of the old four. It has committed nothing in its term, and is about to remove S1.</source>
        <translation>S2 凭原来四台中三台的选票当选。它在自己的任期内还没有提交过任何内容，现在即将移除 S1。</translation>
    </message>
    <message>
        <source>S2&apos;s entry at index 3 removes S1. The voters are now S2, S3 and S4. S2 and S3 hold the entry, so it is committed.</source>
        <translation>S2 在索引 3 处的条目移除了 S1。现在的投票成员是 S2、S3 和 S4。S2 和 S3 持有该条目，所以它已提交。</translation>
    </message>
    <message>
        <source>S2 and S3 crash. Now no running server holds the entry that removes S1.</source>
        <translation>S2 和 S3 崩溃了。现在，正在运行的服务器都没有那个移除 S1 的条目。</translation>
    </message>
    <message>
        <source>The network works again, and S1 has restarted. S2 and S3 are still down. By S1&apos;s log, all five servers are voters. S1 campaigns in term 3.</source>
        <translation>网络恢复了，S1 也已重启。S2 和 S3 仍然停机。按 S1 的日志，五台服务器都是投票成员。S1 在任期 3 参选。</translation>
    </message>
    <message>
        <source>Can S1 win?</source>
        <translation>S1 是否能当选？</translation>
    </message>
    <message>
        <source>S4 and S5 vote for S1: three of five. None of them holds the committed entry, so S1 will overwrite it. When two leaders change the cluster, their majorities need not share a server.</source>
        <translation>S4 和 S5 投票给 S1：五票中有了三票。它们都没有那个已提交的条目，所以 S1 会把它覆盖。两个领导者都变更集群时，它们各自的多数派未必有共同的服务器。</translation>
    </message>
    <message>
        <source>No, somebody holds the committed entry</source>
        <translation>否，有服务器持有已提交的条目</translation>
    </message>
    <message>
        <source>Only S2 and S3 do, and both are down.</source>
        <translation>只有 S2 和 S3 持有，而它们都停机了。</translation>
    </message>
    <message>
        <source>The fix came in 2015: a leader changes the cluster only after it has committed an entry of its own term. Again, only S1 and S5 know that S5 is a voter, and S2 campaigns in term 2.</source>
        <translation>2015 年有了修复办法：领导者只有提交了一个自己任期的条目之后，才能变更集群。这次同样只有 S1 和 S5 知道 S5 是投票成员，而 S2 在任期 2 参选。</translation>
    </message>
    <message>
        <source>May S2 remove S1 as soon as S2 leads?</source>
        <translation>S2 是否可以一当上领导者就移除 S1？</translation>
    </message>
    <message>
        <source>That was the bug. S2 has not committed an entry of term 2.</source>
        <translation>这正是那个 bug。S2 还没有提交过任期 2 的条目。</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>还不行</translation>
    </message>
    <message>
        <source>S2 has only entries of term 1. A new leader must first commit an entry of its own term.</source>
        <translation>S2 只有任期 1 的条目。新领导者必须先提交一个自己任期的条目。</translation>
    </message>
    <message>
        <source>S2 leads, and has committed nothing in term 2. **You:** tell S2 to remove S1: `{&quot;do&quot;:&quot;removeServer&quot;,&quot;server&quot;:1}`</source>
        <translation>S2 是领导者，在任期 2 还没有提交过任何内容。**你来：**让 S2 移除 S1：`{&quot;do&quot;:&quot;removeServer&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S2 refuses. Once it has committed an entry of its own term, S1&apos;s unfinished change can no longer be committed, and S2 may remove S1.</source>
        <translation>S2 拒绝了。等它提交了一个自己任期的条目，S1 未完成的变更就再也无法提交，那时 S2 才可以移除 S1。</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>破坏规则</translation>
    </message>
    <message>
        <source>After this you can say for each rule what it protects.</source>
        <translation>学完后，你能说出每条规则保护的是什么。</translation>
    </message>
    <message>
        <source>Figure 3</source>
        <translation>图 3</translation>
    </message>
    <message>
        <source>Each run leaves out one rule of Raft. Say what goes wrong without it. Here votes do not survive a crash. S2 voted for S1 in term 1. It will crash and restart before it gets S3&apos;s request for the same term.</source>
        <translation>每次运行都省去 Raft 的一条规则，请说出少了它会出什么问题。这里的投票记录在崩溃后不会保留。S2 在任期 1 投给了 S1。它会先崩溃并重启，然后收到 S3 针对同一任期的请求。</translation>
    </message>
    <message>
        <source>Which promise of Raft breaks first?</source>
        <translation>Raft 的哪条保证最先被违反？</translation>
    </message>
    <message>
        <source>Log Matching (if two entries match, so do all before them)</source>
        <translation>日志匹配（两个条目匹配，则之前的所有条目也都匹配）</translation>
    </message>
    <message>
        <source>No log has an entry so far.</source>
        <translation>到目前为止，所有日志中都还没有条目。</translation>
    </message>
    <message>
        <source>Election Safety (at most one leader per term)</source>
        <translation>选举安全性（每个任期最多一个领导者）</translation>
    </message>
    <message>
        <source>S2 votes twice, and term 1 has two leaders. That is why a vote must be on disk before it is sent.</source>
        <translation>S2 投了两次票，任期 1 出现了两个领导者。所以选票必须先写入磁盘，才能发出。</translation>
    </message>
    <message>
        <source>State Machine Safety (all execute the same command at an index)</source>
        <translation>状态机安全性（所有服务器在同一索引处执行相同的命令）</translation>
    </message>
    <message>
        <source>Nothing has been executed yet. That promise could break later.</source>
        <translation>现在还没有执行过任何命令。这条保证可能以后才被违反。</translation>
    </message>
    <message>
        <source>Here voters do not compare logs. S1 has committed x = 1, which S2 holds, too. S3 does not hear S1, and lacks it.</source>
        <translation>这里的投票成员不比较日志。S1 已提交 x = 1，S2 也持有它。S3 收不到 S1 的消息，所以没有。</translation>
    </message>
    <message>
        <source>S3 lacks x = 1, which is committed, and campaigns in term 2. Voters do not compare logs.</source>
        <translation>S3 缺少已提交的 x = 1，并在任期 2 参选。投票成员不比较日志。</translation>
    </message>
    <message>
        <source>Which promise breaks first?</source>
        <translation>哪条保证最先被违反？</translation>
    </message>
    <message>
        <source>Leader Completeness (a new leader has all committed entries)</source>
        <translation>领导者完整性（新领导者拥有所有已提交的条目）</translation>
    </message>
    <message>
        <source>S3 leads without a committed entry, and overwrites it. That is why voters compare logs: a server that lacks a committed entry must not win.</source>
        <translation>S3 缺少一个已提交的条目却成了领导者，还把它覆盖了。所以投票成员要比较日志：缺少已提交条目的服务器绝不能当选。</translation>
    </message>
    <message>
        <source>Election Safety</source>
        <translation>选举安全性</translation>
    </message>
    <message>
        <source>S3 is the only leader of term 2. It is just the wrong one.</source>
        <translation>S3 是任期 2 唯一的领导者，只不过不该由它来当。</translation>
    </message>
    <message>
        <source>Log Matching</source>
        <translation>日志匹配</translation>
    </message>
    <message>
        <source>The entries at index 2 differed, but so did their terms. Log Matching allows that.</source>
        <translation>索引 2 处的条目确实不同，但它们的任期也不同。这并不违反日志匹配。</translation>
    </message>
    <message>
        <source>Here the consistency check does not compare terms. At index 2, S1 has an entry of term 2 and S3 one of term 1. S1 sends index 3.</source>
        <translation>这里的一致性检查不比较任期。在索引 2 处，S1 的条目属于任期 2，S3 的属于任期 1。S1 发送索引 3。</translation>
    </message>
    <message>
        <source>Leader Append-Only (a leader never deletes its own entries)</source>
        <translation>领导者只追加（领导者从不删除自己的条目）</translation>
    </message>
    <message>
        <source>S1 deletes nothing of its own. The follower&apos;s log is the wrong one.</source>
        <translation>S1 没有删除自己的任何内容，出错的是跟随者的日志。</translation>
    </message>
    <message>
        <source>Leader Completeness</source>
        <translation>领导者完整性</translation>
    </message>
    <message>
        <source>S1 has everything that was ever committed.</source>
        <translation>凡是提交过的内容，S1 都有。</translation>
    </message>
    <message>
        <source>S3 appends index 3 after a wrong index 2. That is why a follower also checks the term of the entry before.</source>
        <translation>S3 把索引 3 追加在了错误的索引 2 之后。所以跟随者还要检查前一个条目的任期。</translation>
    </message>
    <message>
        <source>It is Figure 8 again. S1 led term 2, wrote index 2 into its own log and that of S2, and crashed. Now S5 leads term 3, and has a different entry there.</source>
        <translation>又是图 8。S1 曾是任期 2 的领导者，它把索引 2 写入自己和 S2 的日志后崩溃了。现在 S5 是任期 3 的领导者，在该处有另一个条目。</translation>
    </message>
    <message>
        <source>Then S5 crashes, too.</source>
        <translation>接着 S5 也崩溃了。</translation>
    </message>
    <message>
        <source>S1 is back, and leads term 4. Here a leader counts copies of older entries, too: three of five hold index 2, of term 2, and S1 commits it.</source>
        <translation>S1 回来了，成为任期 4 的领导者。这里的领导者也为旧条目统计副本数：五台中有三台持有任期 2 的索引 2，于是 S1 提交了它。</translation>
    </message>
    <message>
        <source>S1 has committed index 2, of term 2, and crashed. S5 campaigns in term 5. Its last entry is of term 3.</source>
        <translation>S1 提交了任期 2 的索引 2，随后崩溃。S5 在任期 5 参选，它的最后一个条目属于任期 3。</translation>
    </message>
    <message>
        <source>State Machine Safety</source>
        <translation>状态机安全性</translation>
    </message>
    <message>
        <source>That follows a little later, when S5&apos;s entry is executed where S1 executed a different one.</source>
        <translation>这要稍后才发生：S5 的条目被执行，而 S1 在同一位置执行过另一个条目。</translation>
    </message>
    <message>
        <source>S5 wins without the committed entry. That is why a leader counts copies only of entries of its own term.</source>
        <translation>S5 没有那个已提交的条目，却当选了。所以领导者只为自己任期的条目统计副本数。</translation>
    </message>
    <message>
        <source>S5 is the only leader of term 5.</source>
        <translation>S5 是任期 5 唯一的领导者。</translation>
    </message>
    <message>
        <source>Here a leader answers reads without asking a majority whether it still leads. S1 leads, and x is 1. **You:** cut S1 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</source>
        <translation>这里的领导者回复读请求时，不向多数派确认自己是否仍是领导者。S1 是领导者，x 是 1。**你来：**隔离 S1：`{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</translation>
    </message>
    <message>
        <source>S2 has set x to 2. A client is about to read x from S1, which is cut off and asks nobody whether it still leads.</source>
        <translation>S2 已把 x 设为 2。一个客户端即将从 S1 读取 x，而 S1 已被隔离，也不向任何服务器确认自己是否仍是领导者。</translation>
    </message>
    <message>
        <source>What does the client get?</source>
        <translation>客户端会得到什么？</translation>
    </message>
    <message>
        <source>An old value, as if it were the newest. That is why a leader asks a majority before it answers a read.</source>
        <translation>一个旧值，却被当成了最新的值。所以领导者在回复读请求之前要先询问多数派。</translation>
    </message>
    <message>
        <source>x = 2</source>
        <translation>x = 2</translation>
    </message>
    <message>
        <source>S1 is cut off and has never heard of 2.</source>
        <translation>S1 被隔离了，根本不知道有 2 这个值。</translation>
    </message>
    <message>
        <source>No answer, since S1 has stepped down</source>
        <translation>没有回复，因为 S1 已经退位</translation>
    </message>
    <message>
        <source>Nobody can tell S1 that its term is over.</source>
        <translation>谁也没法告诉 S1 它的任期已经结束。</translation>
    </message>
    <message>
        <source>Not every rule is about safety. Here each request restarts the election timer, even a refused one. S1 is down. S3 lacks an entry, and its fast clock makes it ask often.</source>
        <translation>并非每条规则都关乎安全性。这里每个请求都会重置选举计时器，被拒绝的请求也不例外。S1 已停机。S3 缺少一个条目，而且时钟偏快，所以频繁发出请求。</translation>
    </message>
    <message>
        <source>Who leads after three seconds?</source>
        <translation>三秒后谁是领导者？</translation>
    </message>
    <message>
        <source>It could win. But whenever S3 asks, S2&apos;s timer starts over.</source>
        <translation>它本来能当选。但 S3 每请求一次，S2 的计时器就重新开始。</translation>
    </message>
    <message>
        <source>S2 never votes for S3, whose log is shorter.</source>
        <translation>S3 的日志更短，所以 S2 总是拒绝投票给它。</translation>
    </message>
    <message>
        <source>S3 cannot win, and keeps S2 from trying. That is why a request for a vote restarts the timer only if it gets the vote.</source>
        <translation>S3 自己无法当选，还让 S2 没机会尝试。所以投票请求只有得到了选票，才会重置计时器。</translation>
    </message>
    <message>
        <source>The scenarios under “Break a rule” leave out the other rules. In the challenges, you make things go wrong yourself.</source>
        <translation>“破坏一条规则”下的场景省去的是其余的规则。在挑战中，则由你亲手让集群出错。</translation>
    </message>
    <message>
        <source>Two of five are enough</source>
        <translation>五票中两票就够</translation>
    </message>
    <message>
        <source>After this you can say why a majority is more than half.</source>
        <translation>学完后，你能说出多数派为什么必须过半。</translation>
    </message>
    <message>
        <source>★</source>
        <translation>★</translation>
    </message>
    <message>
        <source>These five elect a leader with two votes. **Goal:** make two of them lead the same term: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}` Two groups of two may share no server, but two majorities of five always share one, and it votes only once per term.</source>
        <translation>这五台服务器只凭两票就能选出领导者。**目标：**让其中两台成为同一任期的领导者：`{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}`各有两台的两组可以没有共同的服务器，但五台中的两个多数派必定有一台是共同的，而它每个任期只投一次票。</translation>
    </message>
    <message>
        <source>A candidate votes for itself, so it needs only one more vote here. Let two candidates find different voters.</source>
        <translation>候选人会投票给自己，所以这里只需要再得一票。让两个候选人各自找到不同的投票成员。</translation>
    </message>
    <message>
        <source>A vote for everybody</source>
        <translation>谁来都投票</translation>
    </message>
    <message>
        <source>After this you can say why a server has one vote per term.</source>
        <translation>学完后，你能说出为什么一台服务器每个任期只有一票。</translation>
    </message>
    <message>
        <source>These servers vote for everybody who asks. **Goal:** make two of them lead the same term: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}` If every server votes only once per term, only one candidate can get a majority.</source>
        <translation>这些服务器对请求投票的一律同意。**目标：**让其中两台成为同一任期的领导者：`{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}`只要每台服务器每个任期只投一次票，就只有一个候选人能得到多数派的支持。</translation>
    </message>
    <message>
        <source>S2 gives its vote to everybody who asks. Let both of the others ask in the same term.</source>
        <translation>谁来请求，S2 就投票给谁。让另外两台在同一任期都向它请求。</translation>
    </message>
    <message>
        <source>The longer log</source>
        <translation>更长的日志</translation>
    </message>
    <message>
        <source>After this you can say why voters look at terms first.</source>
        <translation>学完后，你能说出投票成员为什么先看任期。</translation>
    </message>
    <message>
        <source>Here voters prefer the longer log, whatever its terms. S2 and S3 hold the entry at index 3. It is committed. S1 does not hear S2. **Goal:** elect a leader that lacks this entry: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot; or S1.log[3]==3&quot;}` Voters compare the terms of the last entries first, because a longer log can lack committed entries.</source>
        <translation>这里的投票成员偏向更长的日志，而不管任期。S2 和 S3 持有索引 3 处的条目，它已提交。S1 收不到 S2 的消息。**目标：**选出一个缺少该条目的领导者：`{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot; or S1.log[3]==3&quot;}`投票成员先比较最后一个条目的任期，因为更长的日志也可能缺少已提交的条目。</translation>
    </message>
    <message>
        <source>S1 has the longest log, and lacks this entry. Its term is old, so it may have to campaign more than once.</source>
        <translation>S1 的日志最长，而且缺少该条目。它的任期较旧，所以可能需要参选不止一次。</translation>
    </message>
    <message>
        <source>S1 has the committed entries now. Start the task again.</source>
        <translation>S1 现在已经有了那些已提交的条目。请重新开始任务。</translation>
    </message>
    <message>
        <source>Nobody is down</source>
        <translation>谁都没停机</translation>
    </message>
    <message>
        <source>After this you can say what a cluster needs besides running servers.</source>
        <translation>学完后，你能说出除了正在运行的服务器，集群还需要什么。</translation>
    </message>
    <message>
        <source>These servers follow every rule of Raft, and get twenty commands per second. **Goal:** without stopping a server, prevent every commit for 500 ms, longer than an election takes: `{&quot;goal&quot;:&quot;sinceCommit&gt;=500 and sinceAction&gt;=500&quot;}` Running servers are not enough: to commit an entry, a leader has to reach a majority of the cluster.</source>
        <translation>这些服务器遵守 Raft 的全部规则，每秒收到二十条命令。**目标：**不停止任何服务器，使集群在 500 ms 内无法进行任何提交，这比一次选举的时间还长：`{&quot;goal&quot;:&quot;sinceCommit&gt;=500 and sinceAction&gt;=500&quot;}`光有正在运行的服务器还不够：要提交条目，领导者必须能联系到集群的多数派。</translation>
    </message>
    <message>
        <source>Cut links between servers. How many servers may stay connected with each other?</source>
        <translation>切断服务器之间的链路。最多可以让几台服务器保持互通？</translation>
    </message>
    <message>
        <source>A server is down. Start it again, and find a way without that.</source>
        <translation>有一台服务器停机了。请重新启动它，另想办法。</translation>
    </message>
    <message>
        <source>A server can still reach a majority of the cluster. Cut links until no server can.</source>
        <translation>仍有服务器能联系到集群的多数派。请继续切断链路，直到没有一台能做到。</translation>
    </message>
    <message>
        <source>A crash, and a second vote</source>
        <translation>一次崩溃，两次投票</translation>
    </message>
    <message>
        <source>After this you can say why a vote has to be on disk.</source>
        <translation>学完后，你能说出投票为什么必须写入磁盘。</translation>
    </message>
    <message>
        <source>★★</source>
        <translation>★★</translation>
    </message>
    <message>
        <source>Here a server forgets its vote when it stops. S2 has voted for S1. S3&apos;s request to S2 is still in flight. **Goal:** make S1 and S3 lead the same term: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot; or elapsed&gt;=90 and S2.votedFor!=3&quot;}` A server writes its vote to disk before it answers, so that it votes only once per term, even if it crashes.</source>
        <translation>这里的服务器一停止就会忘记自己的投票。S2 已投给 S1。S3 发给 S2 的请求仍然在途。**目标：**让 S1 和 S3 成为同一任期的领导者：`{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot; or elapsed&gt;=90 and S2.votedFor!=3&quot;}`服务器先把投票写入磁盘再回复，这样即使崩溃，每个任期也只会投一次票。</translation>
    </message>
    <message>
        <source>S2 has to forget its vote, and run again before S3&apos;s request arrives.</source>
        <translation>必须让 S2 忘记自己的投票，并在 S3 的请求到达之前重新运行起来。</translation>
    </message>
    <message>
        <source>S3&apos;s request is gone. Start the task again.</source>
        <translation>S3 的请求已经没有了。请重新开始任务。</translation>
    </message>
    <message>
        <source>Executed too early</source>
        <translation>执行得太早</translation>
    </message>
    <message>
        <source>After this you can say what an entry has to wait for.</source>
        <translation>学完后，你能说出一个条目必须等待什么。</translation>
    </message>
    <message>
        <source>These servers execute each entry as soon as they have it. **Goal:** make two servers execute different commands at index 1: `{&quot;goal&quot;:&quot;broken==\&quot;state-machine-safety\&quot;&quot;}` A server executes only committed entries, because others can still be replaced, and an executed command cannot be taken back.</source>
        <translation>这些服务器一拿到条目就立即执行。**目标：**让两台服务器在索引 1 处执行不同的命令：`{&quot;goal&quot;:&quot;broken==\&quot;state-machine-safety\&quot;&quot;}`服务器只执行已提交的条目，因为其他条目仍可能被取代，而执行过的命令无法收回。</translation>
    </message>
    <message>
        <source>S1 executes its command at once. How do you keep this command from the other two, and who can give them another one?</source>
        <translation>S1 会立即执行它的命令。怎样不让另外两台收到这条命令？谁又能给它们另一条命令？</translation>
    </message>
    <message>
        <source>Let both leaders execute one command each, with different values for x. Start the task again.</source>
        <translation>要让两个领导者各执行一条命令，给 x 赋不同的值。请重新开始任务。</translation>
    </message>
    <message>
        <source>An old answer</source>
        <translation>过期的回复</translation>
    </message>
    <message>
        <source>After this you can say what a leader does before it answers a read.</source>
        <translation>学完后，你能说出领导者在回复读请求之前要做什么。</translation>
    </message>
    <message>
        <source>S1 leads, and x is 1. A leader answers reads here without asking a majority whether it still leads. **Goal:** get an old value for x: `{&quot;goal&quot;:&quot;broken==\&quot;linearizability\&quot;&quot;}` A leader asks a majority before it answers a read, because another server may have replaced it unnoticed.</source>
        <translation>S1 是领导者，x 是 1。这里的领导者回复读请求时，不向多数派确认自己是否仍是领导者。**目标：**读到 x 的旧值：`{&quot;goal&quot;:&quot;broken==\&quot;linearizability\&quot;&quot;}`领导者在回复读请求之前要先询问多数派，因为它可能已在不知不觉中被别的服务器取代。</translation>
    </message>
    <message>
        <source>S1 must not hear that another server leads. Change x there, and then read x from S1.</source>
        <translation>不能让 S1 得知另一台服务器成了领导者。在那台服务器上修改 x，再从 S1 读取 x。</translation>
    </message>
    <message>
        <source>Correct servers would give this answer, too. Start the task again, and leave clocks and options as they are.</source>
        <translation>正确的服务器也会这样回复。请重新开始任务，不要改动时钟和选项。</translation>
    </message>
    <message>
        <source>Not on disk yet</source>
        <translation>尚未落盘</translation>
    </message>
    <message>
        <source>After this you can say what a follower does before it says yes.</source>
        <translation>学完后，你能说出跟随者在确认之前要做什么。</translation>
    </message>
    <message>
        <source>S1 has committed index 1 because S2 said yes. But the disk of S2 is still writing this entry. **Goal:** elect a leader that lacks this entry: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot; or elapsed&gt;=95 and S2.last&gt;=1&quot;}` A follower writes an entry to disk before it says yes, because the leader counts each yes as a copy that survives a crash.</source>
        <translation>因为 S2 已经确认，S1 提交了索引 1。但 S2 的磁盘还在写这个条目。**目标：**选出一个缺少该条目的领导者：`{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot; or elapsed&gt;=95 and S2.last&gt;=1&quot;}`跟随者先把条目写入磁盘再确认，因为领导者把每个确认都算作一份崩溃后仍然存在的副本。</translation>
    </message>
    <message>
        <source>What will S2 still hold if it stops now? S1 must not be there to vote.</source>
        <translation>如果 S2 现在停止，它还会剩下什么？不能让 S1 参与投票。</translation>
    </message>
    <message>
        <source>S2&apos;s disk has the entry now. Start the task again.</source>
        <translation>S2 的磁盘上现在已经有该条目了。请重新开始任务。</translation>
    </message>
    <message>
        <source>On a majority, and lost</source>
        <translation>已在多数派上，却丢了</translation>
    </message>
    <message>
        <source>After this you can say why a leader never commits an entry of an older term by counting.</source>
        <translation>学完后，你能说出领导者为什么从不靠统计副本数来提交旧任期的条目。</translation>
    </message>
    <message>
        <source>These servers follow every rule of Raft. S1 will soon lead term 4, and copy its entry of term 2 to S3. Three of five servers will then hold it. **Goal:** make S2 lose this entry: `{&quot;goal&quot;:&quot;cut(2)==2&quot;}` A leader counts copies only for entries of its own term, because an older entry can be on a majority and still be lost.</source>
        <translation>这些服务器遵守 Raft 的全部规则。S1 很快会成为任期 4 的领导者，并把它在任期 2 的条目复制给 S3。那时五台服务器中将有三台持有它。**目标：**让 S2 失去这个条目：`{&quot;goal&quot;:&quot;cut(2)==2&quot;}`领导者只为自己任期的条目统计副本数，因为旧条目即使已在多数派上，仍然可能丢失。</translation>
    </message>
    <message>
        <source>S5&apos;s log ends with term 3, which is newer than term 2. Stop S1 once S3 has the entry, and start S5. If the others refuse S5 in term 4, let it campaign again.</source>
        <translation>S5 的日志止于任期 3，比任期 2 新。等 S3 有了该条目，就停止 S1，启动 S5。如果其他服务器在任期 4 拒绝了 S5，就让它再次参选。</translation>
    </message>
    <message>
        <source>Only two servers ever held this entry. Start the task again, and let S1 copy it to S3 first.</source>
        <translation>自始至终只有两台服务器持有过这个条目。请重新开始任务，先让 S1 把它复制给 S3。</translation>
    </message>
    <message>
        <source>Two majorities</source>
        <translation>两个多数派</translation>
    </message>
    <message>
        <source>After this you can say what joint consensus is for.</source>
        <translation>学完后，你能说出联合共识的用途。</translation>
    </message>
    <message>
        <source>★★★</source>
        <translation>★★★</translation>
    </message>
    <message>
        <source>S1 leads S2 and S3; S4 and S5 are learners. Here a cluster changes in one step. **Goal:** replace S2 and S3 with S4 and S5, and then let S2 and S3 elect a leader that lacks a committed entry: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot;&quot;}` During a change with joint consensus, every decision needs two majorities: one of the old servers and one of the new servers.</source>
        <translation>S1 是 S2 和 S3 的领导者，S4 和 S5 是学习者。这里的集群变更一步完成。**目标：**用 S4 和 S5 替换 S2 和 S3，再让 S2 和 S3 选出一个缺少已提交条目的领导者：`{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot;&quot;}`用联合共识进行变更时，每个决定都需要两个多数派：一个来自旧服务器，一个来自新服务器。</translation>
    </message>
    <message>
        <source>S2 and S3 must not hear of the change. Cut both off from S1 before you change the cluster.</source>
        <translation>不能让 S2 和 S3 得知这次变更。在变更集群之前，先切断它们与 S1 的联系。</translation>
    </message>
    <message>
        <source>S4 and S5 have not replaced S2 and S3. Start the task again, and change all of them at once.</source>
        <translation>S4 和 S5 没有取代 S2 和 S3。请重新开始任务，把它们一次全部换掉。</translation>
    </message>
    <message>
        <source>A late vote</source>
        <translation>迟到的选票</translation>
    </message>
    <message>
        <source>After this you can say why answers carry a term.</source>
        <translation>学完后，你能说出回复为什么要带上任期。</translation>
    </message>
    <message>
        <source>Here a candidate counts votes of older terms, too. **Goal:** make two servers lead the same term: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}` Every answer carries a term, so that a candidate can ignore the votes that arrive after their term has ended.</source>
        <translation>这里的候选人把旧任期的选票也计算在内。**目标：**让两台服务器成为同一任期的领导者：`{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}`每条回复都带有任期，这样候选人就能忽略在所属任期结束后才到达的选票。</translation>
    </message>
    <message>
        <source>Cut the link between S1 and S3. Let S1 campaign. While S2&apos;s vote is in flight, let S1 campaign again, and drop its new request to S2. Right after that, let S3 campaign twice.</source>
        <translation>切断 S1 与 S3 之间的链路。让 S1 参选。趁 S2 的选票还在途，让 S1 再次参选，并丢弃它发给 S2 的新请求。紧接着，让 S3 参选两次。</translation>
    </message>
    <message>
        <source>Figure 8, hands on</source>
        <translation>亲手重现图 8</translation>
    </message>
    <message>
        <source>After this you can draw Figure 8 from memory.</source>
        <translation>学完后，你能凭记忆画出图 8。</translation>
    </message>
    <message>
        <source>Here a leader commits entries of any term as soon as a majority holds them. **Goal:** elect a leader that lacks a committed entry: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot;&quot;}` A leader counts copies only for entries of its own term, and when such an entry is committed, so are all entries before it.</source>
        <translation>在这里，无论条目属于哪个任期，只要多数派持有它，领导者就提交。**目标：**选出一个缺少已提交条目的领导者：`{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot;&quot;}`领导者只为自己任期的条目统计副本数；这样的条目一旦提交，它之前的所有条目也随之提交。</translation>
    </message>
    <message>
        <source>First recreate (a) and (b) of Figure 8, as in lesson 7. S1 then returns and copies its old entry to S3.</source>
        <translation>先像第 7 课那样重现图 8 的（a）和（b）。然后让 S1 回来，把它的旧条目复制给 S3。</translation>
    </message>
    <message>
        <source>Your own Raft</source>
        <translation>你自己的 Raft</translation>
    </message>
    <message>
        <source>After this you can find the first wrong step in the log of your own Raft.</source>
        <translation>学完后，你能在自己的 Raft 输出的日志中找出第一个出错的步骤。</translation>
    </message>
    <message>
        <source>Figure 2</source>
        <translation>图 2</translation>
    </message>
    <message>
        <source>These servers are somebody else&apos;s, and they have a bug. Each has printed its state after each step, and the program shows what the lines say. S1 leads term 1, by its own vote and that of S2.</source>
        <translation>这些服务器是别人写的，而且有 bug。每台都在每一步之后打印了自己的状态，程序显示的就是这些行的内容。S1 凭自己和 S2 的选票成为任期 1 的领导者。</translation>
    </message>
    <message>
        <source>When S2 voted for S1, it printed `&quot;votedFor&quot;:1`. Then it got a heartbeat from S1, and printed `&quot;votedFor&quot;:null`.</source>
        <translation>S2 投票给 S1 时，打印了 `&quot;votedFor&quot;:1`。随后它收到 S1 的心跳，打印了 `&quot;votedFor&quot;:null`。</translation>
    </message>
    <message>
        <source>These servers have a bug: a heartbeat clears the vote. What will S2 do when S3 asks for its vote in term 1?</source>
        <translation>这些服务器有一个 bug：心跳会清除投票记录。S3 在任期 1 请求投票时，S2 会怎么做？</translation>
    </message>
    <message>
        <source>Vote for S3, in term 1</source>
        <translation>在任期 1 投票给 S3</translation>
    </message>
    <message>
        <source>S2 no longer knows that it has voted, and votes twice. This is the first step that breaks a rule: Raft allows one vote per term.</source>
        <translation>S2 不记得自己投过票，于是投了两次。这是第一个违反规则的步骤：Raft 只允许每个任期投一票。</translation>
    </message>
    <message>
        <source>Stay with S1</source>
        <translation>仍然支持 S1</translation>
    </message>
    <message>
        <source>A correct Raft would. But this S2 has forgotten whom it voted for.</source>
        <translation>正确的 Raft 会这样。但这个 S2 已经忘了自己投票给了谁。</translation>
    </message>
    <message>
        <source>Vote for S3, in term 2</source>
        <translation>在任期 2 投票给 S3</translation>
    </message>
    <message>
        <source>A new term would bring a new vote. But S3 asks in term 1.</source>
        <translation>到了新任期才会有新的一票，但 S3 是在任期 1 请求的。</translation>
    </message>
    <message>
        <source>S2 voted for S1, and has now voted for S3, too. It printed `&quot;votedFor&quot;:3`, still in term 1.</source>
        <translation>S2 投过 S1，现在又投给了 S3。它打印了 `&quot;votedFor&quot;:3`，而任期仍然是 1。</translation>
    </message>
    <message>
        <source>With this bug, how many servers will believe they are the leader of term 1?</source>
        <translation>有了这个 bug，会有几台服务器认为自己是任期 1 的领导者？</translation>
    </message>
    <message>
        <source>A bug shows its effect later, and elsewhere: S2 forgot its vote, and S1 and S3 both lead. So look for the first wrong step.</source>
        <translation>bug 的后果要到后来、在别处才显现：S2 忘了自己的投票，结果 S1 和 S3 都成了领导者。所以要找第一个出错的步骤。</translation>
    </message>
    <message>
        <source>S1 does not know that S2 has voted again. Nobody tells it to step down.</source>
        <translation>S1 不知道 S2 又投了一次票，也没有谁让它退位。</translation>
    </message>
    <message>
        <source>Other servers, another bug: they do not write their term and their vote to disk. S2 has voted for S1, and printed `&quot;currentTerm&quot;:1`. It is about to crash and restart.</source>
        <translation>另一组服务器，另一个 bug：它们不把任期和投票写入磁盘。S2 已投票给 S1，并打印了 `&quot;currentTerm&quot;:1`。它即将崩溃并重启。</translation>
    </message>
    <message>
        <source>These servers have a bug: their disks hold no term. In which term does S2 come back?</source>
        <translation>这些服务器有一个 bug：磁盘上不保存任期。S2 重启后处于哪个任期？</translation>
    </message>
    <message>
        <source>S2 has forgotten its term, and with it its vote. Both must be on disk before a server answers.</source>
        <translation>S2 忘了自己的任期，投票也一并忘了。这两者都必须先写入磁盘，服务器才能回复。</translation>
    </message>
    <message>
        <source>A correct Raft would, because its disk holds the term. These servers&apos; disks do not.</source>
        <translation>正确的 Raft 会这样，因为它的磁盘上保存着任期。这些服务器的磁盘上却没有。</translation>
    </message>
    <message>
        <source>S2 has voted again, and term 1 has two leaders here, too. Let each server of your own Raft print a line like this after each step: `{ &quot;server&quot;: 1, &quot;role&quot;: &quot;leader&quot;, &quot;currentTerm&quot;: 1, &quot;votedFor&quot;: 1, &quot;log&quot;: [], &quot;commitIndex&quot;: 0 }` Then open this log in Raftarium. It shows the first wrong step.</source>
        <translation>S2 又投了一次票，这里的任期 1 也出现了两个领导者。让你自己的 Raft 中的每台服务器在每一步之后打印这样一行：`{ &quot;server&quot;: 1, &quot;role&quot;: &quot;leader&quot;, &quot;currentTerm&quot;: 1, &quot;votedFor&quot;: 1, &quot;log&quot;: [], &quot;commitIndex&quot;: 0 }`然后在 Raftarium 中打开这份日志，它会指出第一个出错的步骤。</translation>
    </message>
    <message>
        <source>15 minutes, &quot;why Raft is subtle&quot;</source>
        <translation>15 分钟，“Raft 微妙在哪里”</translation>
    </message>
    <message>
        <source>one sentence each: what surprised you? (1)</source>
        <translation>每人一句话：什么出乎你的意料？（1）</translation>
    </message>
    <message>
        <source>45 minutes, one lecture, after reading §5</source>
        <translation>45 分钟，一节课，课前阅读 §5</translation>
    </message>
    <message>
        <source>the class writes down one open question (2)</source>
        <translation>全班写下一个尚未解决的问题（2）</translation>
    </message>
    <message>
        <source>90 minutes, a double lecture</source>
        <translation>90 分钟，两节连堂课</translation>
    </message>
    <message>
        <source>break (5)</source>
        <translation>休息（5）</translation>
    </message>
    <message>
        <source>open questions, replayed on the stage (4)</source>
        <translation>尚未解决的问题，在舞台上重放（4）</translation>
    </message>
    <message>
        <source>A lab afternoon, 4 hours, in pairs</source>
        <translation>一下午的实验课，4 小时，两人一组</translation>
    </message>
    <message>
        <source>Lessons 1 to 4 at their own pace (50)</source>
        <translation>按各自的进度学习第 1 到 4 课（50）</translation>
    </message>
    <message>
        <source>lessons 5 to 7, and each pair explains Figure 8 to another (50)</source>
        <translation>第 5 到 7 课，每组向另一组讲解图 8（50）</translation>
    </message>
    <message>
        <source>break (15)</source>
        <translation>休息（15）</translation>
    </message>
    <message>
        <source>lesson 9: every pair measures a range of its own; all results go on one chart on the wall (40)</source>
        <translation>第 9 课：每组各测一个范围，所有结果汇总到墙上的同一张图表里（40）</translation>
    </message>
    <message>
        <source>lesson 16: switch a rule off, predict, find the first wrong event (40)</source>
        <translation>第 16 课：关闭一条规则，作出预测，找出第一个出错的事件（40）</translation>
    </message>
    <message>
        <source>each pair writes a scenario that ends with an `expect`, and gives it to the next pair as a puzzle (35)</source>
        <translation>每组编写一个以 `expect` 结尾的场景，作为谜题交给下一组（35）</translation>
    </message>
    <message>
        <source>three puzzles on the projector (10)</source>
        <translation>用投影仪演示三道谜题（10）</translation>
    </message>
    <message>
        <source>One of them has to decide: the leader. It puts the writes in order, and the copies agree.</source>
        <translation>必须有一台说了算：领导者。它给写入排好顺序，各个副本就一致了。</translation>
    </message>
    <message>
        <source>The higher term wins. So S2 follows the new leader, and has its 5 again.</source>
        <translation>任期高的说了算，所以 S2 跟随新的领导者，它的 5 也回来了。</translation>
    </message>
    <message>
        <source>S1 leads, and all five logs are empty. For now only S2 hears from it: what S1 sends to S3, S4 and S5 is lost. **You:** send S1 the command `set x 1`: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 1&quot;}`</source>
        <translation>S1 是领导者，五份日志都为空。目前只有 S2 能收到它的消息：S1 发给 S3、S4 和 S5 的消息都会丢失。**你来：**向 S1 发送命令 `set x 1`：`{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 1&quot;}`</translation>
    </message>
    <message>
        <source>How many times will S5 refuse again?</source>
        <translation>S5 还会再拒绝几次？</translation>
    </message>
    <message>
        <source>The four running servers have the same log, and S2 knows it: its matchIndex is 2 for S3, S4 and S5. Its nextIndex is 3 for S3, S4 and S5. Its commitIndex is still 1, though. Lesson 7 shows why.</source>
        <translation>四台运行中的服务器日志已经相同，S2 也知道这一点：它为 S3、S4 和 S5 记录的 matchIndex 都是 2，nextIndex 都是 3。不过它的 commitIndex 仍然是 1，第 7 课会说明原因。</translation>
    </message>
    <message>
        <source>How many times will follower a refuse?</source>
        <translation>跟随者 a 会拒绝几次？</translation>
    </message>
    <message>
        <source>How many times will b refuse?</source>
        <translation>b 会拒绝几次？</translation>
    </message>
    <message>
        <source>S1 leads again. It lost term 3, where S3 and S4 had already voted, and won term 4. Its commitIndex is 0, as after every restart. Now it copies its old entry, of term 2, to S3.</source>
        <translation>S1 再次成为领导者。它在任期 3 落选了，因为 S3 和 S4 已经投过票；随后赢得了任期 4。它的 commitIndex 是 0，每次重启后都是如此。现在它把任期 2 的旧条目复制给 S3。</translation>
    </message>
    <message>
        <source>what a majority is (4)</source>
        <translation>什么是多数派（4）</translation>
    </message>
    <message>
        <source>what &quot;committed&quot; means (4)</source>
        <translation>“已提交”是什么意思（4）</translation>
    </message>
    <message>
        <source>Figure 8: vote, discuss, vote again (6)</source>
        <translation>图 8：投票、讨论、再投票（6）</translation>
    </message>
    <message>
        <source>terms (6)</source>
        <translation>任期（6）</translation>
    </message>
    <message>
        <source>split votes (6)</source>
        <translation>选票瓜分（6）</translation>
    </message>
    <message>
        <source>replication (9)</source>
        <translation>复制（9）</translation>
    </message>
    <message>
        <source>who may lead (6)</source>
        <translation>谁有资格当领导者（6）</translation>
    </message>
    <message>
        <source>Figure 8 both ways (13)</source>
        <translation>图 8 的两种结局（13）</translation>
    </message>
    <message>
        <source>switch one rule off (3)</source>
        <translation>关闭一条规则（3）</translation>
    </message>
    <message>
        <source>elections, replication and Figure 8 (40)</source>
        <translation>选举、复制和图 8（40）</translation>
    </message>
    <message>
        <source>Figure 7, first on paper in pairs (14)</source>
        <translation>图 7，先两人一组在纸上推导（14）</translation>
    </message>
    <message>
        <source>changing the cluster: Figure 10 (9)</source>
        <translation>变更集群：图 10（9）</translation>
    </message>
    <message>
        <source>exactly once, and a stale read (10)</source>
        <translation>恰好一次，以及过期读（10）</translation>
    </message>
    <message>
        <source>half a partition (8)</source>
        <translation>半个分区（8）</translation>
    </message>
    <message>
        <source>Now b hears from S1, too. Its log ends at index 4. S1 does not know that, and begins with the same message as for a. The triangle below a log marks its nextIndex, and the bracket its matchIndex.</source>
        <translation>现在 b 也能收到 S1 的消息了。它的日志止于索引 4。S1 并不知道这一点，起初发送的消息与发给 a 的相同。日志下方的三角形标出它的 nextIndex，括号标出它的 matchIndex。</translation>
    </message>
</context>
<context>
    <name>raftarium::AboutDialog</name>
    <message>
        <source>About Raftarium</source>
        <translation>关于 Raftarium</translation>
    </message>
    <message>
        <source>&lt;h3&gt;Raftarium %1&lt;/h3&gt;&lt;p&gt;Watch, control and rewind a whole Raft cluster.&lt;/p&gt;</source>
        <translation>&lt;h3&gt;Raftarium %1&lt;/h3&gt;&lt;p&gt;观察、控制和回退整个 Raft 集群。&lt;/p&gt;</translation>
    </message>
    <message>
        <source>&lt;p&gt;Raftarium is free software under the GNU General Public Licence, version 3 or later. It comes with no warranty.&lt;/p&gt;&lt;p&gt;It is built with:&lt;/p&gt;&lt;ul&gt;&lt;li&gt;Qt %1 (Widgets, Charts, Svg, DBus): LGPL-3.0, Charts GPL-3.0&lt;/li&gt;&lt;li&gt;Inter, the typeface by The Inter Project Authors: SIL Open Font Licence 1.1&lt;/li&gt;&lt;li&gt;tl::expected: CC0-1.0&lt;/li&gt;&lt;li&gt;JSON for Modern C++: MIT&lt;/li&gt;&lt;/ul&gt;&lt;p&gt;The protocol: Diego Ongaro and John Ousterhout, “In Search of an Understandable Consensus Algorithm (Extended Version)”, 2014; rules and sections are cited from it.&lt;/p&gt;</source>
        <translation>&lt;p&gt;Raftarium 是自由软件，采用 GNU 通用公共许可证第 3 版或更高版本，不提供任何担保。&lt;/p&gt;&lt;p&gt;它使用了：&lt;/p&gt;&lt;ul&gt;&lt;li&gt;Qt %1（Widgets、Charts、Svg、DBus）：LGPL-3.0，Charts 为 GPL-3.0&lt;/li&gt;&lt;li&gt;Inter 字体，作者为 The Inter Project Authors：SIL Open Font Licence 1.1&lt;/li&gt;&lt;li&gt;tl::expected：CC0-1.0&lt;/li&gt;&lt;li&gt;JSON for Modern C++：MIT&lt;/li&gt;&lt;/ul&gt;&lt;p&gt;协议出处：Diego Ongaro 和 John Ousterhout，“In Search of an Understandable Consensus Algorithm (Extended Version)”，2014；规则和章节均引自该文。&lt;/p&gt;</translation>
    </message>
    <message>
        <source>Program</source>
        <translation>程序</translation>
    </message>
    <message>
        <source>Font licence</source>
        <translation>字体许可证</translation>
    </message>
</context>
<context>
    <name>raftarium::ActionMenus</name>
    <message>
        <source>Could %1 win?</source>
        <translation>%1 能当选吗？</translation>
    </message>
    <message>
        <source>Who could win the next election?</source>
        <translation>谁可能赢得下一次选举？</translation>
    </message>
    <message>
        <source>Can this entry still be lost?</source>
        <translation>这个条目还可能丢失吗？</translation>
    </message>
    <message>
        <source>Will this entry be committed?</source>
        <translation>这个条目会被提交吗？</translation>
    </message>
    <message>
        <source>How likely is it to survive?</source>
        <translation>它有多大可能保留下来？</translation>
    </message>
    <message>
        <source>Could these logs occur?</source>
        <translation>这些日志可能出现吗？</translation>
    </message>
    <message>
        <source>How likely is each future?</source>
        <translation>各种未来的可能性多大？</translation>
    </message>
    <message>
        <source>Show all fields</source>
        <translation>显示所有字段</translation>
    </message>
    <message>
        <source>Go to where it was committed</source>
        <translation>跳到提交它的时刻</translation>
    </message>
    <message>
        <source>Go to the event that wrote it</source>
        <translation>跳到写入它的事件</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Trigger election timeout</source>
        <translation>触发选举超时</translation>
    </message>
    <message>
        <source>%1 leads: it has no election timer</source>
        <translation>%1 是领导者，没有选举计时器</translation>
    </message>
    <message>
        <source>Submit a command to %1…</source>
        <translation>向 %1 发送命令…</translation>
    </message>
    <message>
        <source>Read from %1</source>
        <translation>从 %1 读取</translation>
    </message>
    <message>
        <source>Leadership</source>
        <translation>领导权</translation>
    </message>
    <message>
        <source>Membership</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Snapshot, name and options</source>
        <translation>快照、名称与选项</translation>
    </message>
    <message>
        <source>Heartbeat now</source>
        <translation>立即发送心跳</translation>
    </message>
    <message>
        <source>%1 does not lead; only a leader sends heartbeats</source>
        <translation>%1 不是领导者；只有领导者才发送心跳</translation>
    </message>
    <message>
        <source>Transfer leadership to %1</source>
        <translation>将领导权转移给 %1</translation>
    </message>
    <message>
        <source>Priority in elections</source>
        <translation>选举优先级</translation>
    </message>
    <message>
        <source>Stop %1 and lose written data</source>
        <translation>停止 %1 并丢失已写入的数据</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>Block messages from %1</source>
        <translation>拦截 %1 发出的消息</translation>
    </message>
    <message>
        <source>Block messages to %1</source>
        <translation>拦截发给 %1 的消息</translation>
    </message>
    <message>
        <source>Take a snapshot</source>
        <translation>生成快照</translation>
    </message>
    <message>
        <source>Name…</source>
        <translation>命名…</translation>
    </message>
    <message>
        <source>Servers added later cannot be named.</source>
        <translation>后来添加的服务器不能命名。</translation>
    </message>
    <message>
        <source>Options for %1 only…</source>
        <translation>%1 的专属选项…</translation>
    </message>
    <message>
        <source>%1, through the log</source>
        <translation>%1，通过日志</translation>
    </message>
    <message>
        <source>Other key, through the log…</source>
        <translation>其他键，通过日志…</translation>
    </message>
    <message>
        <source>%1, by ReadIndex</source>
        <translation>%1，通过 ReadIndex</translation>
    </message>
    <message>
        <source>Other key, by ReadIndex…</source>
        <translation>其他键，通过 ReadIndex…</translation>
    </message>
    <message>
        <source>%1, by lease</source>
        <translation>%1，通过租约</translation>
    </message>
    <message>
        <source>Other key, by lease…</source>
        <translation>其他键，通过租约…</translation>
    </message>
    <message>
        <source>%1, from local state only</source>
        <translation>%1，只读本地状态</translation>
    </message>
    <message>
        <source>Other key, from local state only…</source>
        <translation>其他键，只读本地状态…</translation>
    </message>
    <message numerus="yes">
        <source>its last %n entries</source>
        <translation>
            <numerusform>最后 %n 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>its vote, but not its term</source>
        <translation>丢失投票，保留任期</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>Slow</source>
        <translation>慢</translation>
    </message>
    <message>
        <source>Slower…</source>
        <translation>更慢…</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>已满</translation>
    </message>
    <message>
        <source>Wipe</source>
        <translation>清空</translation>
    </message>
    <message>
        <source>More load settings…</source>
        <translation>更多负载设置…</translation>
    </message>
    <message>
        <source>Fault rates…</source>
        <translation>故障频率…</translation>
    </message>
    <message>
        <source>Normal speed</source>
        <translation>正常速度</translation>
    </message>
    <message>
        <source>Half speed</source>
        <translation>半速</translation>
    </message>
    <message>
        <source>10 % slower</source>
        <translation>慢 10%</translation>
    </message>
    <message>
        <source>10 % faster</source>
        <translation>快 10%</translation>
    </message>
    <message>
        <source>Double speed</source>
        <translation>两倍速</translation>
    </message>
    <message>
        <source>Other speed…</source>
        <translation>其他速度…</translation>
    </message>
    <message>
        <source>Jump %1 ahead</source>
        <translation>向前跳 %1</translation>
    </message>
    <message>
        <source>Jump %1 back</source>
        <translation>回拨 %1</translation>
    </message>
    <message>
        <source>Other jump…</source>
        <translation>其他跳变…</translation>
    </message>
    <message>
        <source>Heal %1 both ways</source>
        <translation>双向修复 %1</translation>
    </message>
    <message>
        <source>Cut %1 both ways</source>
        <translation>双向切断 %1</translation>
    </message>
    <message>
        <source>Cut this direction</source>
        <translation>切断此方向</translation>
    </message>
    <message>
        <source>Heal this direction</source>
        <translation>修复此方向</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>Lose at random</source>
        <translation>随机丢失</translation>
    </message>
    <message>
        <source>Duplicate at random</source>
        <translation>随机重复</translation>
    </message>
    <message>
        <source>Block messages</source>
        <translation>拦截消息</translation>
    </message>
    <message>
        <source>Inject a message…</source>
        <translation>注入消息…</translation>
    </message>
    <message>
        <source>every message</source>
        <translation>所有消息</translation>
    </message>
    <message>
        <source>the requests of %1</source>
        <translation>来自 %1 的请求</translation>
    </message>
    <message>
        <source>the replies to %1</source>
        <translation>发给 %1 的回复</translation>
    </message>
    <message>
        <source>Block %1</source>
        <translation>拦截%1</translation>
    </message>
    <message>
        <source>Unblock %1</source>
        <translation>放行%1</translation>
    </message>
    <message>
        <source>Deliver now</source>
        <translation>立即送达</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>复制一份</translation>
    </message>
    <message>
        <source>Delay by</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Block every %1 from %2 to %3</source>
        <translation>拦截 %2 发给 %3 的所有 %1</translation>
    </message>
    <message>
        <source>Stop the leader, %1</source>
        <translation>停止领导者 %1</translation>
    </message>
    <message>
        <source>Submit a command to the leader…</source>
        <translation>向领导者发送命令…</translation>
    </message>
    <message>
        <source>Draw a partition</source>
        <translation>画出分区</translation>
    </message>
    <message>
        <source>Partition from a list…</source>
        <translation>从列表选择分区…</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>修复所有链路</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>负载</translation>
    </message>
    <message>
        <source>Random faults</source>
        <translation>随机故障</translation>
    </message>
    <message>
        <source>Election timers</source>
        <translation>选举计时器</translation>
    </message>
    <message>
        <source>Timing and options…</source>
        <translation>时间参数与选项…</translation>
    </message>
    <message>
        <source>Change configuration…</source>
        <translation>变更配置…</translation>
    </message>
    <message>
        <source>Leave the joint configuration</source>
        <translation>退出联合配置</translation>
    </message>
    <message>
        <source>No leader is in a joint configuration now</source>
        <translation>现在没有领导者处于联合配置</translation>
    </message>
    <message>
        <source>Make %1 a learner</source>
        <translation>将 %1 设为学习者</translation>
    </message>
    <message>
        <source>Make %1 a voter</source>
        <translation>将 %1 设为投票成员</translation>
    </message>
    <message>
        <source>Add %1 to the cluster</source>
        <translation>将 %1 加入集群</translation>
    </message>
    <message>
        <source>Add %1 as a learner</source>
        <translation>将 %1 作为学习者加入</translation>
    </message>
    <message>
        <source>Remove %1 from the cluster</source>
        <translation>将 %1 移出集群</translation>
    </message>
    <message>
        <source>Add server %1</source>
        <translation>添加服务器 %1</translation>
    </message>
    <message>
        <source>Add server %1 as a learner</source>
        <translation>添加服务器 %1 作为学习者</translation>
    </message>
    <message>
        <source>Add again</source>
        <translation>重新加入</translation>
    </message>
    <message>
        <source>Add %1 again</source>
        <translation>重新加入 %1</translation>
    </message>
    <message>
        <source>Membership changes</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>This option is off; switch it on under Timing and options</source>
        <translation>此选项已关闭；请在“时间参数与选项”中开启</translation>
    </message>
    <message>
        <source>by joint consensus (§6)</source>
        <translation>通过联合共识（§6）</translation>
    </message>
    <message>
        <source>one at a time (D 4.1)</source>
        <translation>单步变更（D 4.1）</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>Entries %1 to %2</source>
        <translation>条目 %1 到 %2</translation>
    </message>
    <message>
        <source>Which entries are safe?</source>
        <translation>哪些条目是安全的？</translation>
    </message>
</context>
<context>
    <name>raftarium::ActionPrompts</name>
    <message>
        <source>Read from %1</source>
        <translation>从 %1 读取</translation>
    </message>
    <message>
        <source>The key to read:</source>
        <translation>要读取的键：</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Name of %1</source>
        <translation>%1 的名称</translation>
    </message>
    <message>
        <source>Name (leave empty for S%1):</source>
        <translation>名称（留空则为 S%1）：</translation>
    </message>
    <message>
        <source>Clock of %1</source>
        <translation>%1 的时钟</translation>
    </message>
    <message>
        <source>Speed, from 0.01 to 100 (1 is normal):</source>
        <translation>速度，0.01 到 100（1 为正常）：</translation>
    </message>
    <message>
        <source>Milliseconds to jump ahead (negative: back):</source>
        <translation>向前跳的毫秒数（负数为回拨）：</translation>
    </message>
    <message>
        <source>Disk of %1</source>
        <translation>%1 的磁盘</translation>
    </message>
    <message>
        <source>Extra milliseconds for each write:</source>
        <translation>每次写入多花的毫秒数：</translation>
    </message>
    <message>
        <source>Options for %1 only</source>
        <translation>%1 的专属选项</translation>
    </message>
</context>
<context>
    <name>raftarium::AnswerList</name>
    <message>
        <source>Show me</source>
        <translation>演示给我看</translation>
    </message>
    <message>
        <source>Show all servers</source>
        <translation>显示所有服务器</translation>
    </message>
    <message>
        <source>Play a run in which this happens, as a new branch</source>
        <translation>在新分支中播放一次出现这种情况的运行</translation>
    </message>
    <message>
        <source>Not searched</source>
        <translation>未搜索</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Search again</source>
        <translation>重新搜索</translation>
    </message>
    <message>
        <source>Since when?</source>
        <translation>从何时起？</translation>
    </message>
</context>
<context>
    <name>raftarium::BoardPage</name>
    <message>
        <source>Could these logs occur?</source>
        <translation>这些日志可能出现吗？</translation>
    </message>
    <message>
        <source>The text cannot be pasted. %1</source>
        <translation>无法粘贴这段文本。%1</translation>
    </message>
    <message>
        <source>Figure 7</source>
        <translation>图 7</translation>
    </message>
    <message>
        <source>The logs now</source>
        <translation>当前的日志</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>清空</translation>
    </message>
    <message>
        <source>Add server</source>
        <translation>添加服务器</translation>
    </message>
    <message>
        <source>Remove server</source>
        <translation>删除服务器</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Previous answer</source>
        <translation>上一个答案</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>演示给我看</translation>
    </message>
    <message>
        <source>Asked before, with different logs</source>
        <translation>之前问过，当时的日志不同</translation>
    </message>
    <message>
        <source>Asked before, with an empty log for %1</source>
        <translation>之前问过，当时 %1 的日志为空</translation>
    </message>
    <message>
        <source>Asked before, with %1 for %2</source>
        <translation>之前问过，当时 %2 为 %1</translation>
    </message>
    <message>
        <source>How these logs can occur</source>
        <translation>这些日志是如何产生的</translation>
    </message>
    <message>
        <source>This run ends with these logs: %1. Its timers are manual, and each message that it does not need is lost.</source>
        <translation>这次运行结束时的日志为：%1。其中的计时器由手动触发，用不到的消息都会丢失。</translation>
    </message>
    <message>
        <source>Logs from a table</source>
        <translation>来自表格的日志</translation>
    </message>
    <message>
        <source>The servers start with these logs: %1.</source>
        <translation>服务器启动时的日志为：%1。</translation>
    </message>
    <message>
        <source>Start from logs</source>
        <translation>从日志开始</translation>
    </message>
    <message>
        <source>First index</source>
        <translation>起始索引</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Plays a run that leads to these logs</source>
        <translation>播放一次能产生这些日志的运行</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Starts a cluster with these logs (Ctrl+Enter)</source>
        <translation>用这些日志启动集群（Ctrl+Enter）</translation>
    </message>
    <message>
        <source>These logs do not fit on the board. %1</source>
        <translation>白板放不下这些日志。%1</translation>
    </message>
    <message>
        <source>Add to lecture</source>
        <translation>添加到讲义</translation>
    </message>
    <message>
        <source>✓ Added</source>
        <translation>✓ 已添加</translation>
    </message>
    <message>
        <source>No term after</source>
        <translation>任期不超过</translation>
    </message>
    <message>
        <source>Any later terms</source>
        <translation>任期不限</translation>
    </message>
</context>
<context>
    <name>raftarium::BoardView</name>
    <message>
        <source>Terms of the entries</source>
        <translation>各条目的任期</translation>
    </message>
    <message>
        <source>marked</source>
        <translation>已标记</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>索引 %1</translation>
    </message>
    <message>
        <source>Committed up to here</source>
        <translation>已提交到此处</translation>
    </message>
    <message>
        <source>S%1 leads</source>
        <translation>S%1 是领导者</translation>
    </message>
    <message>
        <source>S%1 is stopped</source>
        <translation>S%1 已停止</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>粘贴</translation>
    </message>
    <message>
        <source>S%1 led term %2</source>
        <translation>S%1 领导过任期 %2</translation>
    </message>
    <message>
        <source>Type a term, then Space for the next cell and Enter for the next row; or paste lines such as “S1: 1 1 2”. L makes the leader, S stops a server, C commits up to here. ? asks which terms fit, and * leaves the rest of a row unknown.</source>
        <translation>输入任期，按空格到下一格，按 Enter 到下一行；也可以粘贴“S1: 1 1 2”这样的行。L 设为领导者，S 停止服务器，C 提交到此处。输入问号可询问哪些任期合适，输入 * 表示该行其余部分未知。</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>The rest of this row is unknown</source>
        <translation>该行其余部分未知</translation>
    </message>
    <message>
        <source>Terms that S%1 led</source>
        <translation>S%1 领导过的任期</translation>
    </message>
</context>
<context>
    <name>raftarium::BranchCommands</name>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Restore removed branch</source>
        <translation>恢复已删除的分支</translation>
    </message>
    <message>
        <source>Branch above</source>
        <translation>上一个分支</translation>
    </message>
    <message>
        <source>Branch below</source>
        <translation>下一个分支</translation>
    </message>
    <message>
        <source>All branches</source>
        <translation>所有分支</translation>
    </message>
    <message>
        <source>F2  Delete</source>
        <translation>F2  Delete</translation>
    </message>
    <message>
        <source>Rename or remove the branch selected in the list</source>
        <translation>重命名或删除列表中选中的分支</translation>
    </message>
    <message>
        <source>There is no branch above.</source>
        <translation>上面没有分支了。</translation>
    </message>
    <message>
        <source>There is no branch below.</source>
        <translation>下面没有分支了。</translation>
    </message>
    <message>
        <source>Restore “%1”</source>
        <translation>恢复“%1”</translation>
    </message>
    <message>
        <source>This branch is already shown.</source>
        <translation>当前显示的就是这个分支。</translation>
    </message>
    <message>
        <source>Show “%1”</source>
        <translation>显示“%1”</translation>
    </message>
    <message>
        <source>Compare with the current branch</source>
        <translation>与当前分支比较</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>重命名…</translation>
    </message>
    <message>
        <source>Make this the main branch</source>
        <translation>设为主分支</translation>
    </message>
    <message>
        <source>This is already the main branch.</source>
        <translation>这已经是主分支了。</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>This is the first branch; it cannot be removed.</source>
        <translation>这是第一个分支，不能删除。</translation>
    </message>
</context>
<context>
    <name>raftarium::BranchesPanel</name>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Branch</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Starts at</source>
        <translation>起点</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>重命名</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>This branch is shown</source>
        <translation>正在显示此分支</translation>
    </message>
    <message>
        <source>This branch is already shown.</source>
        <translation>当前显示的就是这个分支。</translation>
    </message>
    <message>
        <source>This is the first branch; it cannot be removed.</source>
        <translation>这是第一个分支，不能删除。</translation>
    </message>
    <message>
        <source>Restore “%1”</source>
        <translation>恢复“%1”</translation>
    </message>
    <message>
        <source>&lt;p style=&apos;margin:2px 0&apos;&gt;“%1”: &lt;b&gt;%2&lt;/b&gt;, at %3&lt;/p&gt;</source>
        <translation>&lt;p style=&apos;margin:2px 0&apos;&gt;“%1”：&lt;b&gt;%2&lt;/b&gt;（%3）&lt;/p&gt;</translation>
    </message>
    <message>
        <source>Branches cannot be compared while the future is hidden.</source>
        <translation>隐藏未来时无法比较分支。</translation>
    </message>
    <message>
        <source>Select another branch to see where it diverges from the one that is shown.</source>
        <translation>选择另一个分支，查看它与当前分支在哪里分岔。</translation>
    </message>
    <message>
        <source>So far, nothing differs.</source>
        <translation>到目前为止没有差异。</translation>
    </message>
    <message numerus="yes">
        <source>The first %Ln events are the same. Then:</source>
        <translation>
            <numerusform>前 %Ln 个事件相同，之后：</numerusform>
        </translation>
    </message>
    <message>
        <source>→ go to where they diverge</source>
        <translation>→ 跳转到分岔处</translation>
    </message>
</context>
<context>
    <name>raftarium::BreakPanel</name>
    <message>
        <source>leave out a rule, and see what it is for</source>
        <translation>省去一条规则，看看它有什么用</translation>
    </message>
    <message>
        <source>Servers that leave the rule out</source>
        <translation>省去该规则的服务器</translation>
    </message>
    <message>
        <source>Find the shortest disaster</source>
        <translation>寻找最短的灾难</translation>
    </message>
    <message>
        <source>Leave it out from now on</source>
        <translation>从现在起省去</translation>
    </message>
    <message>
        <source>In a new cluster</source>
        <translation>在新集群中</translation>
    </message>
    <message>
        <source>Show what it costs</source>
        <translation>看看代价</translation>
    </message>
    <message>
        <source>Same run, with the rule</source>
        <translation>遵守规则再运行</translation>
    </message>
    <message>
        <source>Branches off from before the rule was left out, and repeats the later actions</source>
        <translation>从省去规则之前分出新分支，并重复之后的操作</translation>
    </message>
    <message>
        <source>It breaks %1: %2</source>
        <translation>它会违反%1：%2</translation>
    </message>
    <message>
        <source>It breaks none of Raft&apos;s promises, but it has a price: see for yourself.</source>
        <translation>它不违反 Raft 的任何保证，但要付出代价：自己看看吧。</translation>
    </message>
    <message>
        <source>Shortest run known: %1</source>
        <translation>已知最短的运行：%1</translation>
    </message>
    <message numerus="yes">
        <source>%n steps</source>
        <translation>
            <numerusform>%n 步</numerusform>
        </translation>
    </message>
    <message>
        <source>All servers</source>
        <translation>所有服务器</translation>
    </message>
    <message>
        <source>%1 only</source>
        <translation>仅 %1</translation>
    </message>
    <message>
        <source>Searches for the shortest run in which this mistake breaks a promise, or stops all progress</source>
        <translation>搜索这个错误违反保证或使集群停滞的最短运行</translation>
    </message>
</context>
<context>
    <name>raftarium::CaptionDialog</name>
    <message>
        <source>Bookmark</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>A caption for this moment:</source>
        <translation>此刻的字幕：</translation>
    </message>
    <message>
        <source>Notes for you only, shown at this moment while you present:</source>
        <translation>只给你看的备注，演示到此刻时显示：</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>确定</translation>
    </message>
</context>
<context>
    <name>raftarium::Card</name>
    <message>
        <source>Double-click to move the panel to the main area</source>
        <translation>双击可将面板移到主区域</translation>
    </message>
    <message>
        <source>Close; click its name at the bottom of the window to reopen it</source>
        <translation>关闭；点击窗口底部的名称可重新打开</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>raftarium::ChallengeHint</name>
    <message>
        <source>How far is it?</source>
        <translation>还有多远？</translation>
    </message>
    <message>
        <source>Tell the next step</source>
        <translation>提示下一步</translation>
    </message>
    <message>
        <source>Searches for the shortest way to the goal. Each timeout, command, crash and delivered message is one step.</source>
        <translation>搜索达成目标的最短路径。每次超时、每条命令、每次崩溃和每条送达的消息各算一步。</translation>
    </message>
    <message>
        <source>Pause to see how far it is.</source>
        <translation>暂停后可查看还有多远。</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>下一步：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::ChartsPage</name>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Commit index, by server</source>
        <translation>各服务器的提交索引</translation>
    </message>
    <message>
        <source>0 after a crash, until a leader sends it</source>
        <translation>崩溃后为 0，直到领导者发来为止</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Elections: from the first candidate to the leader</source>
        <translation>选举：从出现第一个候选人到选出领导者</translation>
    </message>
    <message>
        <source>Commits: from the leader&apos;s log to the majority</source>
        <translation>提交：从写入领导者的日志到复制到多数派</translation>
    </message>
    <message>
        <source>Log length, by server</source>
        <translation>各服务器的日志长度</translation>
    </message>
    <message>
        <source>Messages per second, by kind</source>
        <translation>每秒各类消息数</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>The title of a chart, and its last values</extracomment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Save the data as CSV…</source>
        <translation>将数据保存为 CSV…</translation>
    </message>
    <message>
        <source>Show the whole run</source>
        <translation>显示整个运行</translation>
    </message>
    <message>
        <source>Save the data</source>
        <translation>保存数据</translation>
    </message>
    <message>
        <source>Comma-separated values (*.csv)</source>
        <translation>逗号分隔值 (*.csv)</translation>
    </message>
    <message>
        <source>The data was saved to “%1”.</source>
        <translation>数据已保存到“%1”。</translation>
    </message>
</context>
<context>
    <name>raftarium::ChartsView</name>
    <message>
        <source>click to go to that moment</source>
        <translation>点击跳转到该时刻</translation>
    </message>
</context>
<context>
    <name>raftarium::ClientsView</name>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>○ where it took effect</source>
        <translation>○ 生效的时刻</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <extracomment>A client&apos;s command, and what became of it in a sentence</extracomment>
        <translation>%1。%2</translation>
    </message>
</context>
<context>
    <name>raftarium::CommandField</name>
    <message>
        <source>Command for the store</source>
        <translation>发给存储的命令</translation>
    </message>
    <message>
        <source>set KEY VALUE, get KEY, del KEY, cas KEY EXPECTED NEW (press : to come here)</source>
        <translation>set KEY VALUE、get KEY、del KEY、cas KEY EXPECTED NEW（按 : 可跳到这里）</translation>
    </message>
    <message>
        <source>⏎ to %1</source>
        <translation>⏎ 发给 %1</translation>
    </message>
    <message>
        <source>⏎ to the leader, once there is one</source>
        <translation>⏎ 等有了领导者再发给它</translation>
    </message>
    <message>
        <source>⏎ to the leader</source>
        <translation>⏎ 发给领导者</translation>
    </message>
    <message>
        <source>⏎ to the leader, %1</source>
        <translation>⏎ 发给领导者 %1</translation>
    </message>
    <message>
        <source>⏎ to %1 · ⇧⏎ to %2</source>
        <translation>⏎ 发给 %1 · ⇧⏎ 发给 %2</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
</context>
<context>
    <name>raftarium::Commands</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Step forward</source>
        <translation>前进一步</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>Next interesting event</source>
        <translation>下一个重要事件</translation>
    </message>
    <message>
        <source>Previous interesting event</source>
        <translation>上一个重要事件</translation>
    </message>
    <message>
        <source>Go to the beginning</source>
        <translation>跳转到开头</translation>
    </message>
    <message>
        <source>Go to the last known event</source>
        <translation>跳转到最后一个已知事件</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a command and its keys</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>This key works only on the stage. Press Esc to go there.</source>
        <translation>这个键只在舞台上有效。按 Esc 回到舞台。</translation>
    </message>
    <message>
        <source>Select a server first: click it, or press its number.</source>
        <translation>请先选择一台服务器：点击它，或按它的编号。</translation>
    </message>
    <message>
        <source>There is no server %1.</source>
        <translation>没有服务器 %1。</translation>
    </message>
</context>
<context>
    <name>raftarium::ComparisonView</name>
    <message>
        <source>Next difference</source>
        <translation>下一处差异</translation>
    </message>
    <message>
        <source>J</source>
        <translation>J</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>continues by itself</source>
        <translation>自行继续</translation>
    </message>
    <message>
        <source>Nothing differs at %1</source>
        <translation>%1 时没有差异</translation>
    </message>
    <message>
        <source>What differs at %1</source>
        <translation>%1 时的差异</translation>
    </message>
</context>
<context>
    <name>raftarium::ConfigurationDialog</name>
    <message>
        <source>Add a row</source>
        <translation>添加一行</translation>
    </message>
    <message>
        <source>Joint consensus (§6)</source>
        <translation>联合共识（§6）</translation>
    </message>
    <message>
        <source>One at a time (D 4.1)</source>
        <translation>单步变更（D 4.1）</translation>
    </message>
    <message>
        <source>Leave the joint configuration only when asked to</source>
        <translation>收到指令才退出联合配置</translation>
    </message>
    <message>
        <source>Change configuration</source>
        <translation>变更配置</translation>
    </message>
    <message>
        <source>new</source>
        <translation>新</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>投票成员</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>not in the cluster</source>
        <translation>不在集群中</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Another server</source>
        <translation>再加一台服务器</translation>
    </message>
    <message>
        <source>There can be no more than %1 servers</source>
        <translation>服务器最多只能有 %1 台</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>方式</translation>
    </message>
    <message>
        <source>Joint consensus is off: “Membership changes by joint consensus” under Timing and options switches it on.</source>
        <translation>联合共识已关闭：可在“时间参数与选项”中开启“通过联合共识变更成员”。</translation>
    </message>
    <message>
        <source>One at a time is off: “Membership changes one server at a time” under Timing and options switches it on.</source>
        <translation>单步变更已关闭：可在“时间参数与选项”中开启“单步变更成员，每次一台”。</translation>
    </message>
    <message>
        <source>Then use “Leave the joint configuration” in the Cluster menu</source>
        <translation>之后使用“集群”菜单中的“退出联合配置”</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>Timing and options…</source>
        <translation>时间参数与选项…</translation>
    </message>
    <message>
        <source>Membership changes are off in this run. Switch joint consensus on?</source>
        <translation>这次运行关闭了成员变更。要开启联合共识吗？</translation>
    </message>
    <message>
        <source>It changes any number of servers at once (§6), from this moment on.</source>
        <translation>从此刻起，可以用它一次变更任意多台服务器（§6）。</translation>
    </message>
    <message>
        <source>Switch it on</source>
        <translation>开启</translation>
    </message>
</context>
<context>
    <name>raftarium::DisasterCard</name>
    <message>
        <source>Play it</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>With the rule</source>
        <translation>遵守规则</translation>
    </message>
    <message>
        <source>Plays the same actions with every rule followed, as far as they stay possible</source>
        <translation>在遵守全部规则的情况下播放相同的操作，只要这些操作仍然可行</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Show what it costs</source>
        <translation>看看代价</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Go deeper</source>
        <translation>深入搜索</translation>
    </message>
    <message>
        <source>Searches again with more time or, if it has seen all runs, with higher limits</source>
        <translation>用更多时间重新搜索；如果已遍历所有运行，则放宽上限</translation>
    </message>
    <message>
        <source>Show the deepest</source>
        <translation>显示最深的</translation>
    </message>
    <message>
        <source>Shows the run to the last situation that the search has visited</source>
        <translation>显示通向搜索最后访问的局面的运行</translation>
    </message>
    <message>
        <source>Progress of the present step</source>
        <translation>当前这一步的进度</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>step %1</source>
        <translation>第 %1 步</translation>
    </message>
</context>
<context>
    <name>raftarium::DisasterForm</name>
    <message>
        <source>any</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Fewer: %1</source>
        <translation>减少：%1</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>增加：%1</translation>
    </message>
    <message>
        <source>a new cluster</source>
        <translation>新集群</translation>
    </message>
    <message>
        <source>this moment</source>
        <translation>此刻</translation>
    </message>
    <message>
        <source>Servers and links may recover</source>
        <translation>服务器和链路可以恢复</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Search again</source>
        <translation>重新搜索</translation>
    </message>
    <message>
        <source>Stops after %L1 s or %L2 GB, or when a promise breaks.</source>
        <translation>达到 %L1 s 或 %L2 GB，或有保证被违反时停止。</translation>
    </message>
    <message>
        <source>Begin with</source>
        <translation>起点</translation>
    </message>
</context>
<context>
    <name>raftarium::DisasterSearch</name>
    <message>
        <source>Raft as it is</source>
        <translation>原样的 Raft</translation>
    </message>
    <message>
        <source>This cluster cannot be searched: %1</source>
        <translation>无法搜索这个集群：%1</translation>
    </message>
    <message>
        <source>The same cluster and limits, with every rule.</source>
        <translation>集群和上限不变，遵守全部规则。</translation>
    </message>
    <message>
        <source>%1 is already broken.</source>
        <translation>已经违反了%1。</translation>
    </message>
    <message numerus="yes">
        <source>%1 breaks in %n steps.</source>
        <translation>
            <numerusform>%n 步即可违反%1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing breaks with up to %1.</source>
        <translation>最多 %1时，不会违反任何保证。</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Nothing is known yet.</source>
        <translation>暂无结论。</translation>
    </message>
    <message numerus="yes">
        <source>No run of up to %n steps breaks it.</source>
        <translation>
            <numerusform>%n 步以内的运行都不会违反它。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 million</source>
        <translation>%1M</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>None is shorter.</source>
        <translation>没有更短的了。</translation>
    </message>
    <message>
        <source>A shorter run may exist.</source>
        <translation>可能还有更短的运行。</translation>
    </message>
    <message numerus="yes">
        <source>A shorter run may exist: none has up to %n steps.</source>
        <translation>
            <numerusform>可能还有更短的运行，但 %n 步以内的没有。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>These are all there are, each within %n steps.</source>
        <translation>
            <numerusform>这就是全部局面，都在 %n 步以内。</numerusform>
        </translation>
    </message>
    <message>
        <source>Its memory is used up. Longer runs with up to %1 are open.</source>
        <translation>搜索的内存已用完。最多 %1时，更长的运行尚无结论。</translation>
    </message>
    <message>
        <source>Stopped. Longer runs with up to %1 are open.</source>
        <translation>已停止。最多 %1时，更长的运行尚无结论。</translation>
    </message>
    <message>
        <source>1 situation</source>
        <translation>1 种局面</translation>
    </message>
    <message>
        <source>%1 situations</source>
        <translation>%1 种局面</translation>
    </message>
    <message>
        <source>%1, %2 per second</source>
        <translation>%1，每秒 %2 种</translation>
    </message>
    <message>
        <source>%1 · %L2 MB of %L3 GB</source>
        <translation>%1 · %L2 MB / %L3 GB</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1，用时 %2</translation>
    </message>
    <message>
        <source>Stuck: a connected majority gets nowhere.</source>
        <translation>停滞：连通的多数派毫无进展。</translation>
    </message>
    <message>
        <source>Nothing was found within these limits.</source>
        <translation>在这些限制内没有发现问题。</translation>
    </message>
    <message>
        <source>Nothing was found so far.</source>
        <translation>目前尚未发现问题。</translation>
    </message>
</context>
<context>
    <name>raftarium::DisasterView</name>
    <message>
        <source>The moment at which this search began is gone. Search again.</source>
        <translation>这次搜索的起始时刻已不存在。请重新搜索。</translation>
    </message>
    <message>
        <source>disaster</source>
        <translation>灾难</translation>
    </message>
    <message>
        <source>deepest run</source>
        <translation>最深的运行</translation>
    </message>
    <message>
        <source>with the rule</source>
        <translation>遵守规则</translation>
    </message>
    <message>
        <source>With the rule, the same actions break no promise.</source>
        <translation>遵守规则时，相同的操作不会违反任何保证。</translation>
    </message>
    <message>
        <source>With the rule: %1</source>
        <translation>遵守规则：%1</translation>
    </message>
    <message>
        <source>Save the run</source>
        <translation>保存运行记录</translation>
    </message>
    <message>
        <source>Raftarium runs (*.raft)</source>
        <translation>Raftarium 运行记录 (*.raft)</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已保存：%1</translation>
    </message>
    <message>
        <source>The run could not be saved: %1</source>
        <translation>无法保存运行记录：%1</translation>
    </message>
    <message>
        <source>← all rules</source>
        <translation>← 所有规则</translation>
    </message>
    <message>
        <source>What may happen</source>
        <translation>允许发生的情况</translation>
    </message>
    <message>
        <source>Choose a mistake in the list of all rules.</source>
        <translation>请在所有规则的列表中选择一个错误。</translation>
    </message>
    <message>
        <source>A run appears here as soon as one is known.</source>
        <translation>一旦找到运行，就会显示在这里。</translation>
    </message>
    <message>
        <source>To try other limits, change what may happen and search again.</source>
        <translation>要尝试其他上限，请修改允许发生的情况，然后重新搜索。</translation>
    </message>
    <message>
        <source>%1 is broken</source>
        <translation>违反了 %1</translation>
    </message>
    <message>
        <source>The deepest run</source>
        <translation>最深的运行</translation>
    </message>
    <message>
        <source>It leads to the last situation that the search has visited.</source>
        <translation>它通向搜索最后访问的局面。</translation>
    </message>
    <message>
        <source>The search has found no stall; a scenario shows what this mistake costs.</source>
        <translation>搜索没有发现停滞；有一个场景展示这个错误的代价。</translation>
    </message>
    <message>
        <source>Stuck</source>
        <translation>停滞</translation>
    </message>
    <message>
        <source>This mistake breaks none of Raft&apos;s promises. It only costs progress.</source>
        <translation>这个错误不违反 Raft 的任何保证，只影响进展。</translation>
    </message>
</context>
<context>
    <name>raftarium::Document</name>
    <message>
        <source>Another file is being opened.</source>
        <translation>正在打开另一个文件。</translation>
    </message>
</context>
<context>
    <name>raftarium::EditWriter</name>
    <message>
        <source>remove the caption “%1”</source>
        <translation>删除字幕“%1”</translation>
    </message>
    <message>
        <source>change a caption to “%1”</source>
        <translation>将字幕改为“%1”</translation>
    </message>
    <message>
        <source>add the caption “%1”</source>
        <translation>添加字幕“%1”</translation>
    </message>
    <message>
        <source>rename to “%1”</source>
        <translation>重命名为“%1”</translation>
    </message>
    <message>
        <source>start a branch</source>
        <translation>新建分支</translation>
    </message>
    <message>
        <source>remove a branch</source>
        <translation>删除分支</translation>
    </message>
    <message>
        <source>restore a branch</source>
        <translation>恢复分支</translation>
    </message>
    <message>
        <source>change the main branch</source>
        <translation>更换主分支</translation>
    </message>
</context>
<context>
    <name>raftarium::EventsPanel</name>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>List heartbeats that only reset timers</source>
        <translation>列出只重置计时器的心跳</translation>
    </message>
    <message>
        <source>without heartbeats</source>
        <translation>不含心跳</translation>
    </message>
    <message>
        <source>with heartbeats</source>
        <translation>含心跳</translation>
    </message>
    <message>
        <source>Find in events</source>
        <translation>在事件中查找</translation>
    </message>
</context>
<context>
    <name>raftarium::EventsView</name>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Lines of the log</source>
        <translation>日志中的行</translation>
    </message>
    <message>
        <source>Line %1</source>
        <translation>第 %1 行</translation>
    </message>
    <message>
        <source>Events are listed here as they happen. Press Space to play.</source>
        <translation>事件发生时会列在这里。按空格键播放。</translation>
    </message>
    <message>
        <source>Go to this moment</source>
        <translation>跳转到此刻</translation>
    </message>
    <message>
        <source>Copy the sentence</source>
        <translation>复制这句话</translation>
    </message>
    <message>
        <source>Find…</source>
        <translation>查找…</translation>
    </message>
</context>
<context>
    <name>raftarium::ExportChoices</name>
    <message>
        <source>Slides: MP4</source>
        <translation>幻灯片：MP4</translation>
    </message>
    <message>
        <source>Large screen: MP4</source>
        <translation>大屏幕：MP4</translation>
    </message>
    <message>
        <source>Web site: WebM</source>
        <translation>网站：WebM</translation>
    </message>
    <message>
        <source>README: GIF below 10 MB</source>
        <translation>README：小于 10 MB 的 GIF</translation>
    </message>
    <message>
        <source>README: MP4 below 10 MB</source>
        <translation>README：小于 10 MB 的 MP4</translation>
    </message>
    <message>
        <source>%1 × %2</source>
        <translation>%1 × %2</translation>
    </message>
    <message>
        <source>For</source>
        <translation>用途</translation>
    </message>
    <message>
        <source>Pixels</source>
        <translation>像素</translation>
    </message>
    <message>
        <source>Frames per second</source>
        <translation>每秒帧数</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>PNG</source>
        <translation>PNG</translation>
    </message>
    <message>
        <source>SVG</source>
        <translation>SVG</translation>
    </message>
    <message>
        <source>PDF</source>
        <translation>PDF</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>舞台</translation>
    </message>
    <message>
        <source>Stage and sentence</source>
        <translation>舞台和说明</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Space-time diagram</source>
        <translation>时空图</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Stage, captions and logs</source>
        <translation>舞台、字幕和日志</translation>
    </message>
    <message>
        <source>Which moment</source>
        <translation>时刻</translation>
    </message>
    <message>
        <source>This moment</source>
        <translation>此刻</translation>
    </message>
    <message>
        <source>Each bookmark</source>
        <translation>每个书签</translation>
    </message>
    <message>
        <source>Each event</source>
        <translation>每个事件</translation>
    </message>
    <message>
        <source>Each bookmark of all branches</source>
        <translation>所有分支的每个书签</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>尺寸</translation>
    </message>
    <message>
        <source>A picture for</source>
        <translation>出图时机</translation>
    </message>
    <message>
        <source>Each notable event</source>
        <translation>每个重要事件</translation>
    </message>
    <message>
        <source>Events, as a table</source>
        <translation>事件（表格）</translation>
    </message>
    <message>
        <source>Events, as JSON Lines</source>
        <translation>事件（JSON Lines）</translation>
    </message>
    <message>
        <source>Client operations, as a table</source>
        <translation>客户端操作（表格）</translation>
    </message>
    <message>
        <source>The final state</source>
        <translation>最终状态</translation>
    </message>
    <message>
        <source>Servers&apos; states, as JSON Lines</source>
        <translation>服务器状态（JSON Lines）</translation>
    </message>
    <message>
        <source>A log for ShiViz</source>
        <translation>供 ShiViz 使用的日志</translation>
    </message>
    <message>
        <source>A trace in etcd&apos;s format</source>
        <translation>etcd 格式的跟踪记录</translation>
    </message>
    <message>
        <source>Story</source>
        <translation>故事主线</translation>
    </message>
    <message>
        <source>Everything</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>To</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Opens with</source>
        <translation>开场画面</translation>
    </message>
    <message>
        <source>Most telling moment</source>
        <translation>最有代表性的时刻</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>As in this window</source>
        <translation>与本窗口相同</translation>
    </message>
    <message>
        <source>0.5 s per event</source>
        <translation>每个事件 0.5 s</translation>
    </message>
    <message>
        <source>1 s per event</source>
        <translation>每个事件 1 s</translation>
    </message>
    <message>
        <source>To fit the length</source>
        <translation>按时长调整</translation>
    </message>
    <message>
        <source> s</source>
        <extracomment>Seconds</extracomment>
        <translation> s</translation>
    </message>
    <message>
        <source>Length</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>Grey, for paper</source>
        <translation>灰度，用于打印</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间轴</translation>
    </message>
    <message>
        <source>Pause at captions</source>
        <translation>遇到字幕时暂停</translation>
    </message>
    <message>
        <source>Text as outlines</source>
        <translation>文字转为轮廓</translation>
    </message>
    <message>
        <source>Looks the same in every program, but can no longer be searched or changed</source>
        <translation>在任何程序中显示效果都一样，但无法再搜索或修改</translation>
    </message>
    <message>
        <source>The reader may stop servers and submit commands</source>
        <translation>允许读者停止服务器和发送命令</translation>
    </message>
    <message>
        <source>Include all branches, and what comes after “To”</source>
        <translation>包含所有分支，以及“到”所选时刻之后的内容</translation>
    </message>
    <message>
        <source>%1 · %2 s</source>
        <extracomment>A moment of the run, and its time in seconds</extracomment>
        <translation>%1 · %2 s</translation>
    </message>
    <message>
        <source>Beginning</source>
        <translation>开头</translation>
    </message>
    <message>
        <source>There are no captions</source>
        <translation>没有字幕</translation>
    </message>
    <message>
        <source>End</source>
        <translation>结尾</translation>
    </message>
    <message>
        <source>%1 × %2 pixels</source>
        <translation>%1 × %2 像素</translation>
    </message>
    <message>
        <source>%1 × %2 mm</source>
        <translation>%1 × %2 mm</translation>
    </message>
    <message>
        <source>Column, %1 mm</source>
        <translation>单栏，%1 mm</translation>
    </message>
    <message>
        <source>Page, %1 mm</source>
        <translation>整页，%1 mm</translation>
    </message>
    <message>
        <source>Follow the reader&apos;s system</source>
        <translation>跟随读者的系统</translation>
    </message>
    <message>
        <source>For paper</source>
        <translation>用于打印</translation>
    </message>
    <message>
        <source>Layout</source>
        <translation>布局</translation>
    </message>
    <message>
        <source>Ring</source>
        <translation>环形</translation>
    </message>
    <message>
        <source>Rows</source>
        <translation>分行</translation>
    </message>
    <message>
        <source>Subtitles: VTT</source>
        <translation>字幕：VTT</translation>
    </message>
    <message>
        <source>All bookmarks in one figure</source>
        <translation>所有书签合成一张图</translation>
    </message>
    <message>
        <source>Each bookmark, as slides in 16:9</source>
        <translation>每个书签，作为 16:9 幻灯片</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>Show all branches</source>
        <translation>显示所有分支</translation>
    </message>
</context>
<context>
    <name>raftarium::ExportDialog</name>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>Export “%1”</source>
        <translation>导出“%1”</translation>
    </message>
    <message>
        <source>What to export</source>
        <translation>导出内容</translation>
    </message>
    <message>
        <source>Web page</source>
        <translation>网页</translation>
    </message>
    <message>
        <source>one file, runs in any current browser</source>
        <translation>单个文件，可在任何现代浏览器中运行</translation>
    </message>
    <message>
        <source>Video</source>
        <translation>视频</translation>
    </message>
    <message>
        <source>MP4, WebM or GIF, up to 4K</source>
        <translation>MP4、WebM 或 GIF，最高 4K</translation>
    </message>
    <message>
        <source>Picture</source>
        <translation>图片</translation>
    </message>
    <message>
        <source>SVG, PDF or PNG</source>
        <translation>SVG、PDF 或 PNG</translation>
    </message>
    <message>
        <source>Storyboard</source>
        <translation>分镜</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>events, clients, final state</source>
        <translation>事件、客户端、最终状态</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Moment of the video</source>
        <translation>视频中的时刻</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>选择…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Export to</source>
        <translation>导出到</translation>
    </message>
    <message>
        <source>%1 files (*.%1)</source>
        <translation>%1 文件 (*.%1)</translation>
    </message>
    <message>
        <source>%1 exists. Replace it?</source>
        <translation>%1 已存在。要替换吗？</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>%p %</source>
        <translation>%p%</translation>
    </message>
    <message numerus="yes">
        <source>%p %, %n seconds left</source>
        <translation>
            <numerusform>%p%，还剩 %n 秒</numerusform>
        </translation>
    </message>
    <message>
        <source>PDF, to print or as slides</source>
        <translation>PDF，用于打印或作为幻灯片</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>标题</translation>
    </message>
</context>
<context>
    <name>raftarium::ExportJob</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
</context>
<context>
    <name>raftarium::ExportPreview</name>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
</context>
<context>
    <name>raftarium::FailureView</name>
    <message>
        <source>That breaks %1: %2</source>
        <translation>这违反了%1：%2</translation>
    </message>
    <message>
        <source>The situation of “%1”</source>
        <translation>“%1”的局面</translation>
    </message>
    <message>
        <source>Situations with this failure: %1. Shown here: %2</source>
        <translation>出现此错误的局面：%1 个。这里显示的是：%2</translation>
    </message>
</context>
<context>
    <name>raftarium::FieldsModel</name>
    <message>
        <source>%1
Click to go to the event that wrote it.</source>
        <translation>%1
点击跳转到写入它的事件。</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
</context>
<context>
    <name>raftarium::FileCommands</name>
    <message>
        <source>Files</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
    <message>
        <source>Compare with another log…</source>
        <translation>与另一份日志比较…</translation>
    </message>
    <message>
        <source>Lessons and scenarios</source>
        <translation>课程与场景</translation>
    </message>
    <message>
        <source>Open recent</source>
        <translation>最近打开</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>另存为…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Export again</source>
        <translation>再次导出</translation>
    </message>
    <message>
        <source>Export everything as a web page…</source>
        <translation>全部导出为网页…</translation>
    </message>
    <message>
        <source>Copy run</source>
        <translation>复制运行记录</translation>
    </message>
    <message>
        <source>Paste run</source>
        <translation>粘贴运行记录</translation>
    </message>
    <message>
        <source>Runs, lessons, exported pages and storyboards (*.raft *.md *.html *.pdf)</source>
        <translation>运行记录、课程、导出的网页和分镜 (*.raft *.md *.html *.pdf)</translation>
    </message>
    <message>
        <source>Logs of your own Raft, and all other files (*)</source>
        <translation>你的 Raft 的日志及其他所有文件 (*)</translation>
    </message>
    <message>
        <source>Open a run</source>
        <translation>打开运行记录</translation>
    </message>
    <message>
        <source>Open the log of your own Raft</source>
        <translation>打开你的 Raft 的日志</translation>
    </message>
    <message>
        <source>Open a log first; then choose the one to compare it with.</source>
        <translation>请先打开一份日志，再选择要与之比较的日志。</translation>
    </message>
    <message>
        <source>Compare with this log</source>
        <translation>与这份日志比较</translation>
    </message>
    <message>
        <source>%1 cannot be opened.</source>
        <translation>无法打开“%1”。</translation>
    </message>
    <message>
        <source>Save the mapping</source>
        <translation>保存映射</translation>
    </message>
    <message>
        <source>Mappings (*.raftmap)</source>
        <translation>映射 (*.raftmap)</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已保存：%1</translation>
    </message>
    <message>
        <source>%1 could not be saved.</source>
        <translation>无法保存“%1”。</translation>
    </message>
    <message>
        <source>%1 is open, but the run differs from what the file expects.</source>
        <translation>已打开“%1”，但运行与文件中的预期不同。</translation>
    </message>
    <message>
        <source>The run</source>
        <translation>运行记录</translation>
    </message>
    <message>
        <source>Exported “%1” to %2.</source>
        <translation>已将“%1”导出到 %2。</translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln pictures to %1.</source>
        <translation>
            <numerusform>已将 %Ln 张图片导出到 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Folder for the web page</source>
        <translation>存放网页的文件夹</translation>
    </message>
    <message>
        <source>raftarium.html is in %1. It opens in any browser, with all lessons and scenarios.</source>
        <translation>raftarium.html 已保存在 %1。它可用任何浏览器打开，包含所有课程和场景。</translation>
    </message>
    <message>
        <source>This run cannot be copied.</source>
        <translation>无法复制这次运行。</translation>
    </message>
    <message>
        <source>The run is on the clipboard, as text.</source>
        <translation>运行记录已作为文本复制到剪贴板。</translation>
    </message>
    <message>
        <source>There is no run on the clipboard.</source>
        <translation>剪贴板中没有运行记录。</translation>
    </message>
    <message>
        <source>The text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>No files yet</source>
        <translation>暂无文件</translation>
    </message>
    <message>
        <source>%1 is open, with a warning about its start.</source>
        <translation>%1 已打开，但它的初始状态有一条警告。</translation>
    </message>
    <message>
        <source>New cluster…</source>
        <translation>新建集群…</translation>
    </message>
    <message>
        <source>Start from logs…</source>
        <translation>从日志开始…</translation>
    </message>
    <message>
        <source>Log format…</source>
        <translation>日志格式…</translation>
    </message>
    <message>
        <source>Save soon: the recovery copy could not be written. %1</source>
        <translation>请尽快保存：无法写入用于恢复的副本。%1</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>%1 is still being exported. Quit without it?</source>
        <translation>%1 仍在导出。要放弃导出并退出吗？</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>Keep exporting</source>
        <translation>继续导出</translation>
    </message>
</context>
<context>
    <name>raftarium::FindBar</name>
    <message>
        <source>Find in events</source>
        <translation>在事件中查找</translation>
    </message>
    <message>
        <source>Previous (Shift+Enter)</source>
        <translation>上一个（Shift+Enter）</translation>
    </message>
    <message>
        <source>Next (Enter)</source>
        <translation>下一个（Enter）</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>关闭（Esc）</translation>
    </message>
    <message>
        <source>not found</source>
        <translation>未找到</translation>
    </message>
</context>
<context>
    <name>raftarium::FutureSign</name>
    <message>
        <source>The future is hidden</source>
        <translation>未来已隐藏</translation>
    </message>
    <message>
        <source>The future is hidden; K shows it again</source>
        <translation>未来已隐藏；按 K 重新显示</translation>
    </message>
</context>
<context>
    <name>raftarium::GoCommands</name>
    <message>
        <source>Next message delivery</source>
        <translation>下一次消息送达</translation>
    </message>
    <message>
        <source>Previous message delivery</source>
        <translation>上一次消息送达</translation>
    </message>
    <message>
        <source>Next election</source>
        <translation>下一次选举</translation>
    </message>
    <message>
        <source>Previous election</source>
        <translation>上一次选举</translation>
    </message>
    <message>
        <source>Next commit</source>
        <translation>下一次提交</translation>
    </message>
    <message>
        <source>Previous commit</source>
        <translation>上一次提交</translation>
    </message>
    <message>
        <source>Next client command</source>
        <translation>下一条客户端命令</translation>
    </message>
    <message>
        <source>Previous client command</source>
        <translation>上一条客户端命令</translation>
    </message>
    <message>
        <source>Next crash, cut or repair</source>
        <translation>下一次崩溃、切断或修复</translation>
    </message>
    <message>
        <source>Previous crash, cut or repair</source>
        <translation>上一次崩溃、切断或修复</translation>
    </message>
    <message>
        <source>Next lost message</source>
        <translation>下一条丢失的消息</translation>
    </message>
    <message>
        <source>Previous lost message</source>
        <translation>上一条丢失的消息</translation>
    </message>
    <message>
        <source>Next action</source>
        <translation>下一个操作</translation>
    </message>
    <message>
        <source>Previous action</source>
        <translation>上一个操作</translation>
    </message>
    <message>
        <source>Go</source>
        <translation>跳转</translation>
    </message>
    <message>
        <source>Run until…</source>
        <translation>运行到…</translation>
    </message>
    <message>
        <source>No such event ahead: nothing more happens unless you act.</source>
        <translation>之后没有这类事件：除非你动手，否则不会再发生任何事。</translation>
    </message>
    <message>
        <source>No such event within the next %L1 events.</source>
        <translation>接下来的 %L1 个事件中没有这类事件。</translation>
    </message>
    <message>
        <source>There is no earlier event of this kind.</source>
        <translation>之前没有这类事件。</translation>
    </message>
    <message>
        <source>Next change of leader</source>
        <translation>下一次领导者更替</translation>
    </message>
    <message>
        <source>Shift+letter</source>
        <translation>Shift+字母</translation>
    </message>
    <message>
        <source>Previous one</source>
        <translation>上一个</translation>
    </message>
    <message>
        <source>Previous change of leader</source>
        <translation>上一次领导者更替</translation>
    </message>
</context>
<context>
    <name>raftarium::Inquirer</name>
    <message>
        <source>This run cannot be played: %1</source>
        <translation>无法播放这次运行：%1</translation>
    </message>
    <message>
        <source>This run is a new branch; Undo takes it back.</source>
        <translation>这次运行是一个新分支；可用“撤销”取消。</translation>
    </message>
</context>
<context>
    <name>raftarium::Inspector</name>
    <message>
        <source>Fields</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Priority in elections</source>
        <translation>选举优先级</translation>
    </message>
    <message>
        <source>This does not exist at this moment.</source>
        <translation>此刻它不存在。</translation>
    </message>
    <message>
        <source>Click a server, a message, a link or a log entry to see all its fields.</source>
        <translation>点击服务器、消息、链路或日志条目，查看它的所有字段。</translation>
    </message>
</context>
<context>
    <name>raftarium::KeyHints</name>
    <message>
        <source>Esc</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>回车键</translation>
    </message>
    <message>
        <source>answer, continue</source>
        <translation>作答、继续</translation>
    </message>
    <message>
        <source>Page Up</source>
        <translation>Page Up</translation>
    </message>
    <message>
        <source>back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>again, slowly</source>
        <translation>慢速重放</translation>
    </message>
    <message>
        <source>start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>black</source>
        <translation>黑屏</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>空格键</translation>
    </message>
    <message>
        <source>play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>next</source>
        <translation>前进</translation>
    </message>
    <message>
        <source>stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>command</source>
        <translation>条命令</translation>
    </message>
    <message>
        <source>legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>rows</source>
        <translation>分行</translation>
    </message>
    <message>
        <source>who can win</source>
        <translation>谁能当选</translation>
    </message>
</context>
<context>
    <name>raftarium::KeysDialog</name>
    <message>
        <source>All keys</source>
        <translation>所有快捷键</translation>
    </message>
    <message>
        <source>Single keys work whenever no text field has the focus.</source>
        <translation>只要焦点不在文本框中，单键快捷键就有效。</translation>
    </message>
</context>
<context>
    <name>raftarium::LabBuild</name>
    <message>
        <source>%1 is not a lab: it has neither raft/raft.go nor raft1/raft.go, also not below src.</source>
        <translation>%1 不是实验目录：其中既没有 raft/raft.go，也没有 raft1/raft.go，src 下也没有。</translation>
    </message>
    <message>
        <source>No server can be started.</source>
        <translation>无法启动任何服务器。</translation>
    </message>
    <message>
        <source>%1 is missing: a lab needs its labrpc beside its Raft.</source>
        <translation>缺少 %1：实验的 Raft 旁边必须有它的 labrpc。</translation>
    </message>
    <message>
        <source>Nothing can be written to %1.</source>
        <translation>无法写入 %1。</translation>
    </message>
    <message>
        <source>Go is not installed, or “go” is not on the PATH; the lab needs it.</source>
        <translation>没有安装 Go，或者“go”不在 PATH 中；实验需要它。</translation>
    </message>
    <message>
        <source>The build was stopped.</source>
        <translation>构建已停止。</translation>
    </message>
    <message>
        <source>Raftarium needs Go 1.16 or later to build a lab, and your “go” is older.</source>
        <translation>Raftarium 需要 Go 1.16 或更高版本才能构建实验，而你的“go”版本较旧。</translation>
    </message>
    <message>
        <source>This lab needs Go %1 or later, and your “go” is older.</source>
        <translation>这个实验需要 Go %1 或更高版本，而你的“go”版本较旧。</translation>
    </message>
    <message>
        <source>The lab needs %1, which Go does not have: run “go mod tidy” in %2.</source>
        <translation>实验需要 %1，但 Go 找不到它：请在 %2 中运行“go mod tidy”。</translation>
    </message>
    <message>
        <source>The lab does not compile.</source>
        <translation>实验无法通过编译。</translation>
    </message>
    <message>
        <source>A lab cannot run on Windows, where Go has no virtual clock. Use Raftarium for Linux in WSL, or open the lab&apos;s log here.</source>
        <translation>实验无法在 Windows 上运行，因为 Go 在 Windows 上没有虚拟时钟。请在 WSL 中使用 Linux 版 Raftarium，或在这里打开实验的日志。</translation>
    </message>
</context>
<context>
    <name>raftarium::LectureCommands</name>
    <message>
        <source>Export the lecture</source>
        <translation>导出讲义</translation>
    </message>
    <message>
        <source>Export as slides…</source>
        <translation>导出为幻灯片…</translation>
    </message>
    <message>
        <source>Slides (*.pdf)</source>
        <translation>幻灯片 (*.pdf)</translation>
    </message>
    <message>
        <source>Export as a video…</source>
        <translation>导出为视频…</translation>
    </message>
    <message>
        <source>Videos and subtitles (*.mp4 *.webm *.vtt)</source>
        <translation>视频和字幕 (*.mp4 *.webm *.vtt)</translation>
    </message>
    <message>
        <source>Export as a page…</source>
        <translation>导出为网页…</translation>
    </message>
    <message>
        <source>Pages (*.html)</source>
        <translation>网页 (*.html)</translation>
    </message>
    <message>
        <source>Save the lecture as…</source>
        <translation>将讲义另存为…</translation>
    </message>
    <message>
        <source>Close the lecture</source>
        <translation>关闭讲义</translation>
    </message>
    <message>
        <source>A run of my own</source>
        <translation>我自己的运行</translation>
    </message>
    <message>
        <source>A lecture on Raft</source>
        <translation>Raft 讲义</translation>
    </message>
    <message>
        <source>Added to the lecture as example %1.</source>
        <translation>已作为示例 %1 添加到讲义。</translation>
    </message>
    <message>
        <source>%1 cannot be opened.</source>
        <translation>无法打开“%1”。</translation>
    </message>
</context>
<context>
    <name>raftarium::LecturePanel</name>
    <message>
        <source>Title of the lecture</source>
        <translation>讲义标题</translation>
    </message>
    <message>
        <source>Title of the example</source>
        <translation>示例标题</translation>
    </message>
    <message>
        <source>Your notes; the class does not see them</source>
        <translation>你的备注；听众看不到</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>示例</translation>
    </message>
    <message>
        <source>Ctrl+D adds what the window shows. Drag to reorder, double-click to show.</source>
        <translation>Ctrl+D 添加窗口当前显示的内容。拖动可排序，双击可显示。</translation>
    </message>
    <message>
        <source>Present from the start</source>
        <translation>从头演示</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>More…</source>
        <translation>更多…</translation>
    </message>
    <message>
        <source>Show this example</source>
        <translation>显示此示例</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>上移</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>下移</translation>
    </message>
    <message>
        <source>Remove this example</source>
        <translation>删除此示例</translation>
    </message>
    <message>
        <source>Bring back the removed example</source>
        <translation>恢复已删除的示例</translation>
    </message>
    <message>
        <source>not saved</source>
        <translation>未保存</translation>
    </message>
</context>
<context>
    <name>raftarium::LecturePlayer</name>
    <message>
        <source>This is the end of the lecture.</source>
        <translation>已到讲义末尾。</translation>
    </message>
    <message>
        <source>This is the beginning of the lecture.</source>
        <translation>已到讲义开头。</translation>
    </message>
</context>
<context>
    <name>raftarium::LegendView</name>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
</context>
<context>
    <name>raftarium::LessonCommands</name>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>New lesson from this run…</source>
        <translation>用这次运行新建课程…</translation>
    </message>
    <message>
        <source>Edit the lesson…</source>
        <translation>编辑课程…</translation>
    </message>
    <message>
        <source>Export the lesson…</source>
        <translation>导出课程…</translation>
    </message>
    <message>
        <source>Export the lesson</source>
        <translation>导出课程</translation>
    </message>
    <message>
        <source>Pages (*.html)</source>
        <translation>网页 (*.html)</translation>
    </message>
    <message>
        <source>Save the result</source>
        <translation>保存结果</translation>
    </message>
    <message>
        <source>Raftarium runs (*.raft)</source>
        <translation>Raftarium 运行记录 (*.raft)</translation>
    </message>
    <message>
        <source>The goal is reached</source>
        <translation>目标已达成</translation>
    </message>
    <message>
        <source>Saved: %1 and %2</source>
        <translation>已保存：%1 和 %2</translation>
    </message>
    <message>
        <source>The result could not be saved.</source>
        <translation>无法保存结果。</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>回到课程</translation>
    </message>
    <message>
        <source>Show the answer again, slowly</source>
        <translation>慢速重放答案</translation>
    </message>
    <message>
        <source>Leave the lesson</source>
        <translation>退出课程</translation>
    </message>
    <message>
        <source>Lesson on the last explained term</source>
        <translation>刚才所解释术语的课程</translation>
    </message>
    <message>
        <source>Point at a Raft term first.</source>
        <translation>请先把鼠标指向一个 Raft 术语。</translation>
    </message>
    <message>
        <source>Page Down  Page Up</source>
        <translation>Page Down  Page Up</translation>
    </message>
    <message>
        <source>Next, back</source>
        <translation>前进、后退</translation>
    </message>
    <message>
        <source>0 … 9</source>
        <translation>0 … 9</translation>
    </message>
    <message>
        <source>Answer: a choice, a server or a number</source>
        <translation>作答：选项、服务器或数字</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>回车键</translation>
    </message>
    <message>
        <source>Show what happens</source>
        <translation>显示结果</translation>
    </message>
    <message>
        <source>The lesson %1 cannot be opened.</source>
        <translation>无法打开课程 %1。</translation>
    </message>
    <message>
        <source>This is the end. Ctrl+G shows all lessons.</source>
        <translation>到这里就结束了。按 Ctrl+G 查看所有课程。</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Export the lesson as slides…</source>
        <translation>将课程导出为幻灯片…</translation>
    </message>
    <message>
        <source>Slides (*.pdf)</source>
        <translation>幻灯片 (*.pdf)</translation>
    </message>
</context>
<context>
    <name>raftarium::LessonEditor</name>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>The lesson as text</source>
        <translation>课程文本</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>试一试</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>另存为…</translation>
    </message>
    <message>
        <source>Why this is the right answer</source>
        <translation>为什么这是正确答案</translation>
    </message>
    <message>
        <source>Add question here</source>
        <translation>在此添加问题</translation>
    </message>
    <message>
        <source>Ask about</source>
        <translation>提问内容</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Revealed</source>
        <translation>揭晓时机</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>A lesson of my own</source>
        <translation>我自己的课程</translation>
    </message>
    <message>
        <source>After this you can …</source>
        <translation>学完后，你能…</translation>
    </message>
    <message>
        <source>Open the lesson&apos;s run in the window to ask about one of its moments.</source>
        <translation>请在窗口中打开本课的运行，才能就其中的某个时刻提问。</translation>
    </message>
    <message>
        <source>That moment is never reached.</source>
        <translation>永远不会到达那个时刻。</translation>
    </message>
    <message>
        <source>&lt;b&gt;%1&lt;/b&gt;, after event %2</source>
        <translation>&lt;b&gt;%1&lt;/b&gt;，在事件 %2 之后</translation>
    </message>
    <message>
        <source>What can be seen at this moment.</source>
        <translation>此刻能看到什么。</translation>
    </message>
    <message>
        <source>First fix the errors listed below the lesson.</source>
        <translation>请先改正课程下方列出的错误。</translation>
    </message>
    <message>
        <source>This is what the run shows.</source>
        <translation>这就是运行所展示的结果。</translation>
    </message>
    <message>
        <source>This question does not work here: %1</source>
        <translation>这个问题在这里不适用：%1</translation>
    </message>
    <message>
        <source>No question yet.</source>
        <translation>还没有问题。</translation>
    </message>
    <message>
        <source>Answers: %1</source>
        <translation>答案：%1</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已保存：%1</translation>
    </message>
    <message>
        <source>Saved with errors: %1</source>
        <translation>已保存，但有错误：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::LessonPanel</name>
    <message>
        <source>No lesson is open</source>
        <translation>没有打开课程</translation>
    </message>
    <message>
        <source>The lessons follow the Raft paper, section by section.</source>
        <translation>课程按 Raft 论文逐节展开。</translation>
    </message>
    <message>
        <source>Choose a lesson…</source>
        <translation>选择课程…</translation>
    </message>
    <message>
        <source>Next lesson: %1</source>
        <translation>下一课：%1</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>Practise</source>
        <translation>练习</translation>
    </message>
</context>
<context>
    <name>raftarium::LessonPlayer</name>
    <message>
        <source>Start the task again, and discard your solution?</source>
        <translation>要重新开始这个任务，并丢弃你的解法吗？</translation>
    </message>
    <message>
        <source>Start the lesson again, and discard your answers and your solution?</source>
        <translation>要重新开始这一课，并丢弃你的回答和解法吗？</translation>
    </message>
</context>
<context>
    <name>raftarium::LikelihoodView</name>
    <message>
        <source>How likely?</source>
        <translation>可能性多大？</translation>
    </message>
    <message>
        <source>Assumption</source>
        <translation>假设</translation>
    </message>
    <message>
        <source>Random faults</source>
        <translation>随机故障</translation>
    </message>
    <message>
        <source>Faults: as in the run</source>
        <translation>故障：与本次运行相同</translation>
    </message>
    <message>
        <source>Faults: %1</source>
        <translation>故障：%1</translation>
    </message>
    <message>
        <source>With random faults, whatever is broken is also repaired after a while.</source>
        <translation>开启随机故障时，出故障的部分过一会儿也会被修复。</translation>
    </message>
    <message>
        <source>Length of each future</source>
        <translation>每次推演的时长</translation>
    </message>
    <message>
        <source>New election timeouts</source>
        <translation>重新抽取选举超时</translation>
    </message>
    <message>
        <source>Each future draws all election timeouts again. Otherwise the running timers are part of the moment, and the first to run out usually decides.</source>
        <translation>每次推演都重新抽取所有选举超时。否则，正在计时的计时器也属于此刻的状态，通常由最先到期的那个决定结果。</translation>
    </message>
    <message>
        <source>One more command</source>
        <translation>再加一条命令</translation>
    </message>
    <message>
        <source>If the run has no load, a leader with nothing to commit gets one command.</source>
        <translation>如果运行没有负载，没有内容可提交的领导者会收到一条命令。</translation>
    </message>
    <message>
        <source>Futures computed</source>
        <translation>已完成的推演</translation>
    </message>
    <message>
        <source>%1, event %2</source>
        <translation>%1，事件 %2</translation>
    </message>
    <message>
        <source>%1 of “%2”</source>
        <translation>“%2”的 %1</translation>
    </message>
    <message>
        <source>%1 The present moment has changed since.</source>
        <translation>%1此后当前时刻已经改变。</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Run from now</source>
        <translation>从此刻推演</translation>
    </message>
    <message>
        <source>Run futures</source>
        <translation>开始推演</translation>
    </message>
    <message>
        <source>For %1</source>
        <translation>持续 %1</translation>
    </message>
    <message>
        <source>Who leads next, when does the next commit come, and does an entry survive? The answers come from %1 of the present moment, each with a different seed.</source>
        <translation>谁是下一任领导者？下一次提交何时到来？某个条目能否保留下来？答案来自从此刻出发的 %1，每次使用不同的种子。</translation>
    </message>
    <message>
        <source>Running from %1: %2 of %3 so far.</source>
        <translation>正在推演（%1）：共 %3，已完成 %2 次。</translation>
    </message>
    <message>
        <source>Stopped after %2 of %3 from %1.</source>
        <translation>已停止（%1）：共 %3，完成了 %2 次。</translation>
    </message>
    <message>
        <source>Results of %2 from %1.</source>
        <translation>%2的结果（%1）。</translation>
    </message>
</context>
<context>
    <name>raftarium::LineAnswers</name>
    <message>
        <source>Regular expression</source>
        <translation>正则表达式</translation>
    </message>
    <message>
        <source>Edit expression</source>
        <translation>编辑表达式</translation>
    </message>
</context>
<context>
    <name>raftarium::LineKindsView</name>
    <message>
        <source>Kinds of lines</source>
        <translation>行的类型</translation>
    </message>
    <message>
        <source>Up and Down choose a kind of line, Left and Right a word. Tab leads to the answers.</source>
        <translation>用上下方向键选择行的类型，左右方向键选择单词。按 Tab 转到答案。</translation>
    </message>
    <message>
        <source>%1. Says: %2. Lines: %3</source>
        <translation>%1。含义：%2。行数：%3</translation>
    </message>
    <message>
        <source>lines</source>
        <translation>行数</translation>
    </message>
    <message>
        <source>of this kind</source>
        <translation>这一类的示例</translation>
    </message>
    <message>
        <source>say</source>
        <translation>含义</translation>
    </message>
</context>
<context>
    <name>raftarium::LinesPanel</name>
    <message>
        <source>Next wrong step</source>
        <translation>下一个出错的步骤</translation>
    </message>
    <message>
        <source>What would Raft do?</source>
        <translation>Raft 会怎么做？</translation>
    </message>
    <message>
        <source>The current line</source>
        <translation>当前行</translation>
    </message>
    <message>
        <source>Let correct servers continue from this moment, in a branch</source>
        <translation>在一个分支中，让正确的服务器从此刻继续运行</translation>
    </message>
    <message>
        <source>What was checked?</source>
        <translation>检查了什么？</translation>
    </message>
    <message>
        <source>Next remark</source>
        <translation>下一条备注</translation>
    </message>
</context>
<context>
    <name>raftarium::LiveCommands</name>
    <message>
        <source>Your Raft</source>
        <translation>你的 Raft</translation>
    </message>
    <message>
        <source>Build again</source>
        <translation>重新构建</translation>
    </message>
    <message>
        <source>Test it</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>Go on live</source>
        <translation>继续实际运行</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Open your Raft…</source>
        <translation>打开你的 Raft…</translation>
    </message>
    <message>
        <source>%1 · built %2</source>
        <translation>%1 · 构建于 %2</translation>
    </message>
    <message>
        <source>The folder of your lab</source>
        <translation>你的实验所在的文件夹</translation>
    </message>
    <message>
        <source>Run this program?</source>
        <translation>要运行这个程序吗？</translation>
    </message>
    <message>
        <source>Build the lab in %1 with “go build”, and run it?</source>
        <translation>要用“go build”构建 %1 中的实验并运行吗？</translation>
    </message>
    <message>
        <source>Run this command in %1?</source>
        <translation>要在 %1 中运行这条命令吗？</translation>
    </message>
    <message>
        <source>It can do all that you can do on this computer. Run only what you trust.</source>
        <translation>你在这台电脑上能做的事，它都能做。请只运行你信任的程序。</translation>
    </message>
    <message>
        <source>Run it</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Building your Raft…</source>
        <translation>正在构建你的 Raft…</translation>
    </message>
    <message>
        <source>Starting your Raft…</source>
        <translation>正在启动你的 Raft…</translation>
    </message>
    <message>
        <source>These servers keep their own time: they go on while you look back.</source>
        <translation>这些服务器按自己的时间运行：你回看时，它们仍在继续。</translation>
    </message>
    <message>
        <source>The same actions were taken again, and the run is the same.</source>
        <translation>已重新执行相同的操作，运行完全相同。</translation>
    </message>
    <message>
        <source>The same actions were taken again. From event %L1 on, the run is another one.</source>
        <translation>已重新执行相同的操作。从事件 %L1 起，运行有所不同。</translation>
    </message>
    <message numerus="yes">
        <source>%n actions were not possible.</source>
        <translation>
            <numerusform>有 %n 个操作无法执行。</numerusform>
        </translation>
    </message>
    <message>
        <source>a correct Raft</source>
        <translation>正确的 Raft</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>保存报告</translation>
    </message>
    <message>
        <source>JUnit reports (*.xml)</source>
        <translation>JUnit 报告 (*.xml)</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已保存：%1</translation>
    </message>
    <message>
        <source>%1 could not be saved.</source>
        <translation>无法保存“%1”。</translation>
    </message>
    <message>
        <source>The failure did not come again.</source>
        <translation>错误没有再次出现。</translation>
    </message>
    <message>
        <source>It cannot be told whether the failure is gone: %1</source>
        <translation>无法判断错误是否已消除：%1</translation>
    </message>
    <message>
        <source>The failure came again: %1</source>
        <translation>错误再次出现：%1</translation>
    </message>
    <message>
        <source>The run fails: %1</source>
        <translation>运行失败：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::LiveQueue</name>
    <message>
        <source>One of your servers has not answered yet.</source>
        <translation>你有一台服务器还没有回复。</translation>
    </message>
    <message>
        <source>What was waiting for your servers is cancelled.</source>
        <translation>等待你的服务器响应的操作已取消。</translation>
    </message>
</context>
<context>
    <name>raftarium::LoadFields</name>
    <message>
        <source> per second</source>
        <translation> 条/秒</translation>
    </message>
    <message>
        <source>after each answer</source>
        <translation>每次收到回复后</translation>
    </message>
    <message>
        <source>How often commands arrive, however long the answers take. Without a rate, each client sends one command at a time and pauses after the answer.</source>
        <translation>命令到来的频率，与回复快慢无关。不设速率时，每个客户端一次只发送一条命令，收到回复后稍作停顿。</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Clients are outside the cluster; their requests and the replies are messages. Without clients, commands are handed to the leader, unless clients have sessions.</source>
        <translation>客户端位于集群之外，它们的请求和得到的回复都是消息。没有客户端时，命令直接交给领导者，除非启用了客户端会话。</translation>
    </message>
    <message>
        <source> %</source>
        <translation> %</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Commands arrive</source>
        <translation>命令到来</translation>
    </message>
    <message>
        <source>Think time</source>
        <translation>思考时间</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Reads use</source>
        <translation>读取方式</translation>
    </message>
    <message>
        <source>Compare and set</source>
        <translation>比较并设置</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键数</translation>
    </message>
    <message>
        <source>There are no clients and no rate, so no commands are sent.</source>
        <translation>既没有客户端，也没有设置速率，所以不会发送命令。</translation>
    </message>
    <message>
        <source>Commands arrive at a fixed rate; clients do not pause in between.</source>
        <translation>命令按固定速率到来，客户端中间不停顿。</translation>
    </message>
    <message>
        <source>There are no reads.</source>
        <translation>没有读请求。</translation>
    </message>
</context>
<context>
    <name>raftarium::LogsView</name>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
</context>
<context>
    <name>raftarium::MainMenus</name>
    <message>
        <source>Servers and links</source>
        <translation>服务器与链路</translation>
    </message>
    <message>
        <source>1 … 9</source>
        <translation>1 … 9</translation>
    </message>
    <message>
        <source>Select a server</source>
        <translation>选择服务器</translation>
    </message>
    <message>
        <source>Stop or restart the selected server</source>
        <translation>停止或重启选中的服务器</translation>
    </message>
    <message>
        <source>Trigger the selected server&apos;s election timeout</source>
        <translation>触发选中服务器的选举超时</translation>
    </message>
    <message>
        <source>Select the next link</source>
        <translation>选择下一条链路</translation>
    </message>
    <message>
        <source>Cut or heal the selected link</source>
        <translation>切断或修复选中的链路</translation>
    </message>
    <message>
        <source>Select the next message</source>
        <translation>选择下一条消息</translation>
    </message>
    <message>
        <source>Up  Down</source>
        <translation>↑  ↓</translation>
    </message>
    <message>
        <source>Select the previous or the next one</source>
        <translation>选择上一个或下一个</translation>
    </message>
    <message>
        <source>,  .</source>
        <translation>,  .</translation>
    </message>
    <message>
        <source>In the logs: select the previous or the next entry</source>
        <translation>在日志中：选择上一个或下一个条目</translation>
    </message>
    <message>
        <source>Enter  Menu</source>
        <translation>回车键 / 菜单键</translation>
    </message>
    <message>
        <source>Open the menu of the selection</source>
        <translation>打开选中对象的菜单</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Shift+drag</source>
        <translation>Shift+拖动</translation>
    </message>
    <message>
        <source>Draw a partition across the stage</source>
        <translation>在舞台上画出分区</translation>
    </message>
    <message>
        <source>Who could win the next election?</source>
        <translation>谁可能赢得下一次选举？</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>修复所有链路</translation>
    </message>
    <message>
        <source>Change the configuration</source>
        <translation>变更配置</translation>
    </message>
    <message>
        <source>Enter a command for the key-value store</source>
        <translation>输入发给键值存储的命令</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>窗口</translation>
    </message>
    <message>
        <source>Cancel, close, or clear the selection</source>
        <translation>取消、关闭或清除选择</translation>
    </message>
    <message>
        <source>Ctrl+wheel</source>
        <translation>Ctrl+滚轮</translation>
    </message>
    <message>
        <source>Zoom the stage</source>
        <translation>缩放舞台</translation>
    </message>
    <message>
        <source>Find in events</source>
        <translation>在事件中查找</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>More exports</source>
        <translation>更多导出</translation>
    </message>
    <message>
        <source>Save chart data as CSV…</source>
        <translation>将图表数据保存为 CSV…</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>演示</translation>
    </message>
    <message>
        <source>Add to lecture</source>
        <translation>添加到讲义</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Practise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>Exercises for a class…</source>
        <translation>为班级出题…</translation>
    </message>
    <message>
        <source>Your own Raft</source>
        <translation>你自己的 Raft</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Copy picture</source>
        <translation>复制图片</translation>
    </message>
    <message>
        <source>Copy the sentence</source>
        <translation>复制这句话</translation>
    </message>
    <message>
        <source>Find in events…</source>
        <translation>在事件中查找…</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>撤销：%1</translation>
    </message>
    <message>
        <source>Redo: %1</source>
        <translation>重做：%1</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>集群(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Time</source>
        <translation>时间(&amp;T)</translation>
    </message>
    <message>
        <source>Go forward</source>
        <translation>往前跳转</translation>
    </message>
    <message>
        <source>Go back</source>
        <translation>往回跳转</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Two branches side by side</source>
        <translation>并排比较两个分支</translation>
    </message>
    <message>
        <source>Next difference</source>
        <translation>下一处差异</translation>
    </message>
    <message>
        <source>Skip idle time</source>
        <translation>跳过空闲时间</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>Reset panels</source>
        <translation>重置面板</translation>
    </message>
    <message>
        <source>Hide heartbeats</source>
        <translation>隐藏心跳</translation>
    </message>
    <message>
        <source>Show keys and values on the stage</source>
        <translation>在舞台上显示键和值</translation>
    </message>
    <message>
        <source>Timeline shows time, not lines</source>
        <translation>时间轴显示时间而非行号</translation>
    </message>
    <message>
        <source>Reset server positions</source>
        <translation>重置服务器位置</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>文字大小</translation>
    </message>
    <message>
        <source>Follow the system</source>
        <translation>跟随系统</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>High contrast, light</source>
        <translation>高对比度浅色</translation>
    </message>
    <message>
        <source>High contrast, dark</source>
        <translation>高对比度深色</translation>
    </message>
    <message>
        <source>System language</source>
        <translation>系统语言</translation>
    </message>
    <message>
        <source>Larger text</source>
        <translation>放大文字</translation>
    </message>
    <message>
        <source>Smaller text</source>
        <translation>缩小文字</translation>
    </message>
    <message>
        <source>Normal text</source>
        <translation>默认文字大小</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>All keys</source>
        <translation>所有快捷键</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>About Raftarium</source>
        <translation>关于 Raftarium</translation>
    </message>
</context>
<context>
    <name>raftarium::MainWindow</name>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n 台服务器</numerusform>
        </translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>种子 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::ManualWindow</name>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Not found on this page.</source>
        <translation>在本页中没有找到。</translation>
    </message>
    <message>
        <source>Find on this page</source>
        <translation>在本页查找</translation>
    </message>
    <message>
        <source>Find next</source>
        <translation>查找下一个</translation>
    </message>
</context>
<context>
    <name>raftarium::MappingDialog</name>
    <message>
        <source>What lines mean</source>
        <translation>各行的含义</translation>
    </message>
    <message>
        <source>Next run</source>
        <translation>下一次运行</translation>
    </message>
    <message>
        <source>Previous run</source>
        <translation>上一次运行</translation>
    </message>
    <message>
        <source>Show the run</source>
        <translation>显示运行过程</translation>
    </message>
    <message>
        <source>Save mapping…</source>
        <translation>保存映射…</translation>
    </message>
    <message>
        <source>Still missing</source>
        <translation>仍然缺少</translation>
    </message>
</context>
<context>
    <name>raftarium::MessageDialog</name>
    <message>
        <source>none: a heartbeat</source>
        <translation>无：这是心跳</translation>
    </message>
    <message>
        <source>The terms of the entries, separated by commas; a command may follow its term: 2, 2 set x 1</source>
        <translation>各条目的任期，用逗号分隔；任期后面可以跟一条命令：2, 2 set x 1</translation>
    </message>
    <message>
        <source>A message from %1 to %2</source>
        <translation>%1 发给 %2 的消息</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>These are not entries. Enter their terms, separated by commas; a command may follow its term: 2, 2 set x 1.</source>
        <translation>这些不是条目。请输入各条目的任期，用逗号分隔；任期后面可以跟一条命令：2, 2 set x 1。</translation>
    </message>
    <message>
        <source>Correct behaviour: %1</source>
        <translation>正确的行为：%1</translation>
    </message>
    <message>
        <source>This message would not arrive now: %1</source>
        <translation>这条消息现在无法送达：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::MomentQuestions</name>
    <message>
        <source>Ask something else</source>
        <translation>换个问题</translation>
    </message>
    <message>
        <source>At this moment</source>
        <translation>此刻</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Pause to see what can happen from there.</source>
        <translation>暂停后可查看接下来可能发生什么。</translation>
    </message>
    <message>
        <source>Searching what can happen after %1…</source>
        <translation>正在搜索 %1 之后可能发生什么…</translation>
    </message>
    <message>
        <source>What can happen after %1</source>
        <translation>%1 之后可能发生什么</translation>
    </message>
    <message>
        <source>Raftarium&apos;s own servers take over from those of the log, and may behave differently.</source>
        <translation>Raftarium 自己的服务器会接替日志中的服务器，行为可能有所不同。</translation>
    </message>
    <message>
        <source>Which entries are safe?</source>
        <translation>哪些条目是安全的？</translation>
    </message>
    <message>
        <source>In a given term</source>
        <translation>在指定任期</translation>
    </message>
</context>
<context>
    <name>raftarium::NewRunDialog</name>
    <message>
        <source>New run</source>
        <translation>新建运行</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Timing</source>
        <translation>时间参数</translation>
    </message>
    <message>
        <source>Random faults</source>
        <translation>随机故障</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>The same seed gives the same run, as long as you do not intervene.</source>
        <translation>只要你不干预，相同的种子就会得到相同的运行。</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>The last servers: they receive the log, but do not count towards a majority.</source>
        <translation>排在最后的几台服务器：它们接收日志，但不计入多数派。</translation>
    </message>
    <message>
        <source>Learners among them</source>
        <translation>其中的学习者</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>预设</translation>
    </message>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n 台服务器</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of them learners</source>
        <translation>
            <numerusform>其中 %n 台为学习者</numerusform>
        </translation>
    </message>
    <message>
        <source>default timing</source>
        <translation>默认时间参数</translation>
    </message>
    <message>
        <source>custom timing</source>
        <translation>自定义时间参数</translation>
    </message>
    <message>
        <source>random faults: %1</source>
        <translation>随机故障：%1</translation>
    </message>
    <message>
        <source>custom random faults</source>
        <translation>自定义随机故障</translation>
    </message>
    <message>
        <source>custom options</source>
        <translation>自定义选项</translation>
    </message>
    <message>
        <source>Start from logs…</source>
        <translation>从日志开始…</translation>
    </message>
</context>
<context>
    <name>raftarium::OwnServerPanel</name>
    <message>
        <source>All servers</source>
        <translation>所有服务器</translation>
    </message>
    <message>
        <source>Variables</source>
        <translation>变量</translation>
    </message>
    <message>
        <source>What was printed</source>
        <translation>打印的内容</translation>
    </message>
    <message>
        <source>in Figure 2</source>
        <translation>在图 2 中</translation>
    </message>
    <message>
        <source>%1 tells no state</source>
        <translation>%1 没有报告状态</translation>
    </message>
    <message>
        <source>What all printed</source>
        <translation>所有服务器打印的内容</translation>
    </message>
    <message>
        <source>What %1 printed</source>
        <translation>%1 打印的内容</translation>
    </message>
    <message>
        <source>role: %1</source>
        <translation>角色：%1</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
</context>
<context>
    <name>raftarium::Pages</name>
    <message>
        <source>Back to the exercise</source>
        <translation>返回练习</translation>
    </message>
</context>
<context>
    <name>raftarium::PanelNames</name>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>Ctrl+%1; Ctrl+Shift+%1 or a double click for the main area</source>
        <translation>Ctrl+%1；按 Ctrl+Shift+%1 或双击，可移到主区域</translation>
    </message>
</context>
<context>
    <name>raftarium::PartitionDialog</name>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Select the servers to separate from the others.</source>
        <translation>选择要与其他服务器隔开的服务器。</translation>
    </message>
</context>
<context>
    <name>raftarium::Player</name>
    <message>
        <source>One of your servers has not answered yet.</source>
        <translation>你有一台服务器还没有回复。</translation>
    </message>
    <message>
        <source>The recording ends here; “Go on live” starts your servers again.</source>
        <translation>记录到此结束；“继续实际运行”会重新启动你的服务器。</translation>
    </message>
    <message>
        <source>Nothing is scheduled: trigger an election timeout, or submit a command.</source>
        <translation>没有待发生的事件：请触发选举超时，或发送一条命令。</translation>
    </message>
    <message>
        <source>Playback stopped: this broke one of Raft&apos;s promises, %1.</source>
        <translation>播放已停止：这违反了 Raft 的一项保证，即%1。</translation>
    </message>
    <message>
        <source>This is the beginning.</source>
        <translation>已经到开头了。</translation>
    </message>
    <message>
        <source>No interesting event ahead: only heartbeats, or nothing at all.</source>
        <translation>之后没有重要事件：只有心跳，或者什么都没有。</translation>
    </message>
</context>
<context>
    <name>raftarium::PracticePage</name>
    <message>
        <source>Practise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>Name of the exercise</source>
        <translation>练习的名称</translation>
    </message>
    <message>
        <source>This name gives the same exercise everywhere. Type another one, or paste a link.</source>
        <translation>这个名称在任何地方都对应同一道练习。可以输入其他名称，或粘贴链接。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Exercises for a class…</source>
        <translation>为班级出题…</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>演示给我看</translation>
    </message>
    <message>
        <source>Add to lecture</source>
        <translation>添加到讲义</translation>
    </message>
    <message>
        <source>Next exercise ⏎</source>
        <translation>下一题 ⏎</translation>
    </message>
    <message>
        <source>Check ⏎</source>
        <translation>检查 ⏎</translation>
    </message>
    <message>
        <source>✓ Added</source>
        <translation>✓ 已添加</translation>
    </message>
</context>
<context>
    <name>raftarium::PresentationCommands</name>
    <message>
        <source>Present</source>
        <translation>演示</translation>
    </message>
    <message>
        <source>Bookmark…</source>
        <translation>书签…</translation>
    </message>
    <message>
        <source>Remove bookmark</source>
        <translation>删除书签</translation>
    </message>
    <message>
        <source>Next bookmark, or back to the main branch</source>
        <translation>下一个书签，或返回主分支</translation>
    </message>
    <message>
        <source>Previous bookmark</source>
        <translation>上一个书签</translation>
    </message>
    <message>
        <source>Hide the future</source>
        <translation>隐藏未来</translation>
    </message>
    <message>
        <source>Shows nothing beyond the present moment, so that you can ask a class what comes next</source>
        <translation>不显示此刻之后的任何内容，方便你问学生接下来会发生什么</translation>
    </message>
    <message>
        <source>Start presentation</source>
        <translation>开始演示</translation>
    </message>
    <message>
        <source>Present on screen</source>
        <translation>在指定屏幕上演示</translation>
    </message>
    <message>
        <source>Black screen</source>
        <translation>黑屏</translation>
    </message>
    <message>
        <source>Show your notes</source>
        <translation>显示你的备注</translation>
    </message>
    <message>
        <source>There are no notes for this moment. B adds some.</source>
        <translation>此刻没有备注。按 B 添加。</translation>
    </message>
    <message>
        <source>There is no bookmark at this moment.</source>
        <translation>此刻没有书签。</translation>
    </message>
    <message>
        <source>There is no later bookmark.</source>
        <translation>之后没有书签了。</translation>
    </message>
    <message>
        <source>There is no earlier bookmark.</source>
        <translation>之前没有书签了。</translation>
    </message>
    <message>
        <source>Page Down: back to the main branch</source>
        <translation>Page Down：返回主分支</translation>
    </message>
    <message>
        <source>Next (Page Down): %1</source>
        <translation>下一条（Page Down）：%1</translation>
    </message>
    <message>
        <source>Black screen (.)</source>
        <translation>黑屏（.）</translation>
    </message>
    <message>
        <source>Future hidden (K)</source>
        <translation>未来已隐藏（K）</translation>
    </message>
    <message>
        <source>%1, %2 min</source>
        <extracomment>The time of day, and for how many minutes the presentation has run</extracomment>
        <translation>%1，%2 min</translation>
    </message>
    <message>
        <source>There is no presentation; F5 starts one.</source>
        <translation>当前没有演示；按 F5 开始。</translation>
    </message>
    <message>
        <source>%1, %2 × %3</source>
        <translation>%1，%2 × %3</translation>
    </message>
    <message>
        <source>Bookmarks</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>Presentation</source>
        <translation>演示</translation>
    </message>
    <message>
        <source>Show logs below the ring</source>
        <translation>在环形下方显示日志</translation>
    </message>
    <message>
        <source>No more bookmarks</source>
        <translation>没有更多书签</translation>
    </message>
</context>
<context>
    <name>raftarium::PresentationWindow</name>
    <message>
        <source>Raftarium: presentation</source>
        <translation>Raftarium：演示</translation>
    </message>
    <message>
        <source>%1 is broken</source>
        <translation>违反了 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::PresetBox</name>
    <message>
        <source>custom</source>
        <translation>自定义</translation>
    </message>
</context>
<context>
    <name>raftarium::ProtocolFields</name>
    <message>
        <source>A new leader appends a no-op (§8)</source>
        <translation>新领导者追加空操作（§8）</translation>
    </message>
    <message>
        <source>Refusals let nextIndex skip whole terms (§5.3)</source>
        <translation>被拒绝时 nextIndex 可跳过整个任期（§5.3）</translation>
    </message>
    <message>
        <source>Servers that hear from a leader ignore RequestVote (§6)</source>
        <translation>能收到领导者消息的服务器忽略 RequestVote（§6）</translation>
    </message>
    <message>
        <source>Ask before an election (PreVote, D 9.6)</source>
        <translation>选举前先询问（PreVote，D 9.6）</translation>
    </message>
    <message>
        <source>A leader without a majority steps down (CheckQuorum, D 6.2)</source>
        <translation>失去多数派的领导者退位（CheckQuorum，D 6.2）</translation>
    </message>
    <message>
        <source>A leader can transfer its leadership (D 3.10)</source>
        <translation>领导者可以转移领导权（D 3.10）</translation>
    </message>
    <message>
        <source>Reads without log entries (ReadIndex, §8, D 6.4)</source>
        <translation>读请求不写日志条目（ReadIndex，§8，D 6.4）</translation>
    </message>
    <message>
        <source>Leaders answer reads by lease (D 6.4.1)</source>
        <translation>领导者凭租约回复读请求（D 6.4.1）</translation>
    </message>
    <message>
        <source>Clients number and retry their commands (§8)</source>
        <translation>客户端为命令编号并重试（§8）</translation>
    </message>
    <message>
        <source>Membership changes by joint consensus (§6)</source>
        <translation>通过联合共识变更成员（§6）</translation>
    </message>
    <message>
        <source>Membership changes one server at a time (D 4.1)</source>
        <translation>单步变更成员，每次一台（D 4.1）</translation>
    </message>
    <message>
        <source>Servers of higher priority campaign first</source>
        <translation>优先级高的服务器先参选</translation>
    </message>
    <message>
        <source>Configurations take effect when applied</source>
        <translation>配置在应用时生效</translation>
    </message>
    <message>
        <source>Leaders replicate while writing to disk (D 10.2.1)</source>
        <translation>领导者一边写盘一边复制（D 10.2.1）</translation>
    </message>
    <message>
        <source>A leader whose disk is full steps down</source>
        <translation>磁盘已满的领导者退位</translation>
    </message>
    <message>
        <source>Entries per message, at most</source>
        <translation>每条消息的条目上限</translation>
    </message>
    <message>
        <source>Pipelining: messages in flight (D 10.2.2)</source>
        <translation>流水线：在途消息数（D 10.2.2）</translation>
    </message>
    <message>
        <source>Batching: entries per message (D 10.2.2)</source>
        <translation>批处理：每条消息的条目数（D 10.2.2）</translation>
    </message>
    <message>
        <source>Entry bytes per message</source>
        <translation>每条消息的条目字节数</translation>
    </message>
    <message>
        <source>Bytes in flight to a follower</source>
        <translation>发往单个跟随者的在途字节数</translation>
    </message>
    <message>
        <source>Uncommitted entries, at most</source>
        <translation>未提交条目上限</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>Snapshots replace old entries (§7)</source>
        <translation>用快照取代旧条目（§7）</translation>
    </message>
    <message>
        <source>Snapshot after this many entries</source>
        <translation>每多少个条目生成快照</translation>
    </message>
    <message>
        <source>Snapshot bytes per message</source>
        <translation>每条消息的快照字节数</translation>
    </message>
    <message>
        <source>Old entries kept after a snapshot</source>
        <translation>快照后保留的旧条目数</translation>
    </message>
    <message>
        <source>when told to</source>
        <translation>收到指令时</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>This can only be set for all servers.</source>
        <translation>此项只能对所有服务器统一设置。</translation>
    </message>
</context>
<context>
    <name>raftarium::QuestionsPanel</name>
    <message>
        <source>each answer with a run or a rule as its proof</source>
        <translation>每个答案都有一次运行或一条规则为证</translation>
    </message>
    <message>
        <source>At this moment</source>
        <translation>此刻</translation>
    </message>
    <message>
        <source>How likely?</source>
        <translation>可能性多大？</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>提问</translation>
    </message>
</context>
<context>
    <name>raftarium::RulePageView</name>
    <message>
        <source>Next use</source>
        <translation>下一次使用</translation>
    </message>
    <message numerus="yes">
        <source>%1 %n times so far.</source>
        <extracomment>A rule of the paper, and how often it has acted</extracomment>
        <translation>
            <numerusform>%1至今已用到 %n 次。</numerusform>
        </translation>
    </message>
    <message>
        <source>Click to go to the event that wrote it.</source>
        <translation>点击跳转到写入它的事件。</translation>
    </message>
    <message>
        <source>%1, %2. Click to go to its next use; its menu has the lesson.</source>
        <translation>%1，%2。点击跳转到下一次用到它的地方；相关课程见它的菜单。</translation>
    </message>
</context>
<context>
    <name>raftarium::RulesPanel</name>
    <message>
        <source>Figure 2</source>
        <translation>图 2</translation>
    </message>
    <message>
        <source>click a rule for its next use</source>
        <translation>点击规则，跳转到下一次用到它的地方</translation>
    </message>
</context>
<context>
    <name>raftarium::RulesTabs</name>
    <message>
        <source>Figure 2</source>
        <translation>图 2</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>破坏规则</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>安全性</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Search in rules, mistakes and promises</source>
        <translation>在规则、错误和保证中搜索</translation>
    </message>
</context>
<context>
    <name>raftarium::SafetyPanel</name>
    <message>
        <source>Run with the rule</source>
        <translation>遵守规则再运行</translation>
    </message>
    <message>
        <source>Branches off from before the rule was left out, and repeats the later actions</source>
        <translation>从省去规则之前分出新分支，并重复之后的操作</translation>
    </message>
    <message>
        <source>A line like this, printed after every change, says everything about a server:</source>
        <translation>每次状态变化后打印这样一行，就能完整说明一台服务器的情况：</translation>
    </message>
    <message numerus="yes">
        <source>%n wrong steps</source>
        <translation>
            <numerusform>%n 个错误步骤</numerusform>
        </translation>
    </message>
    <message>
        <source>No violation found in %L1 events, but not all answers could be checked</source>
        <translation>%L1 个事件中未发现违反，但有些回复无法检查</translation>
    </message>
    <message>
        <source>All hold after each of %L1 events</source>
        <translation>%L1 个事件，每个之后都全部成立</translation>
    </message>
    <message>
        <source>No rule is left out here.</source>
        <translation>这里没有省去任何规则。</translation>
    </message>
    <message>
        <source>This is against Raft&apos;s rules. %1.</source>
        <translation>这违反了 Raft 的规则。%1。</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>已违反</translation>
    </message>
    <message>
        <source>holds so far</source>
        <translation>至今成立</translation>
    </message>
    <message>
        <source>No wrong step in what was checked</source>
        <translation>已检查的部分没有错误步骤</translation>
    </message>
</context>
<context>
    <name>raftarium::Searches</name>
    <message>
        <source>Nothing is answered here while the lesson waits for you.</source>
        <translation>课程在等你作答时，这里不提供答案。</translation>
    </message>
</context>
<context>
    <name>raftarium::Session</name>
    <message>
        <source>These servers keep their own time; go to the end of the run to act.</source>
        <translation>这些服务器按自己的时间运行；要操作，请跳转到运行的末尾。</translation>
    </message>
    <message>
        <source>You are on “%1” now; Page Down goes back to the main branch.</source>
        <translation>你现在位于“%1”；按 Page Down 返回主分支。</translation>
    </message>
    <message>
        <source>You are on “%2” now; the old future is kept in “%1”.</source>
        <translation>你现在位于“%2”；原来的后续保存在“%1”中。</translation>
    </message>
    <message>
        <source>Undone: %1.</source>
        <translation>已撤销：%1。</translation>
    </message>
    <message>
        <source>Redone: %1.</source>
        <translation>已重做：%1。</translation>
    </message>
    <message>
        <source>rerun %1</source>
        <translation>重新运行 %1</translation>
    </message>
    <message>
        <source>with the rule</source>
        <translation>遵守规则</translation>
    </message>
    <message>
        <source>with the rule %1</source>
        <translation>遵守规则 %1</translation>
    </message>
    <message>
        <source>Here every rule is followed; the other future is kept in “%1”. V shows both.</source>
        <translation>这里遵守全部规则；另一种未来保留在“%1”中。按 V 同时显示两者。</translation>
    </message>
    <message>
        <source>It has been this way from the beginning.</source>
        <translation>从一开始就是这样。</translation>
    </message>
    <message>
        <source>This rule is not used within the next %L1 events.</source>
        <translation>接下来的 %L1 个事件都没有用到这条规则。</translation>
    </message>
    <message>
        <source>You are on “%1” now.</source>
        <translation>你现在位于“%1”。</translation>
    </message>
    <message>
        <source>“%1” is the first branch; it cannot be removed.</source>
        <translation>“%1”是第一个分支，不能删除。</translation>
    </message>
    <message>
        <source>“%1” is removed; Edit → Restore brings it back.</source>
        <translation>已删除“%1”；可用“编辑 → 恢复”找回。</translation>
    </message>
    <message>
        <source>“%1” is restored.</source>
        <translation>已恢复“%1”。</translation>
    </message>
    <message>
        <source>You are back where you left the main branch.</source>
        <translation>你已回到离开主分支时的位置。</translation>
    </message>
    <message>
        <source>This is the main branch now; the previous one is kept in “%1”.</source>
        <translation>现在这是主分支；原来的主分支保留在“%1”中。</translation>
    </message>
</context>
<context>
    <name>raftarium::SpaceTimePanel</name>
    <message>
        <source>scroll to zoom · click to go there</source>
        <translation>滚动缩放 · 点击跳转</translation>
    </message>
    <message>
        <source>Filter: S1, term 2, RequestVote, x=3</source>
        <translation>筛选：S1 任期 2 RequestVote x=3</translation>
    </message>
    <message>
        <source>Filter the messages and events</source>
        <translation>筛选消息和事件</translation>
    </message>
    <message>
        <source>Causal order</source>
        <translation>因果顺序</translation>
    </message>
    <message>
        <source>Collapse idle time</source>
        <translation>折叠空闲时间</translation>
    </message>
</context>
<context>
    <name>raftarium::SpaceTimeView</name>
    <message>
        <source>Space-time diagram</source>
        <translation>时空图</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>A time, and what happened then</extracomment>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>raftarium::StageControl</name>
    <message>
        <source>Space</source>
        <translation>空格键</translation>
    </message>
    <message>
        <source>play, pause</source>
        <translation>播放、暂停</translation>
    </message>
    <message>
        <source>next event</source>
        <translation>下一个事件</translation>
    </message>
    <message>
        <source>back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>select a server</source>
        <translation>选择服务器</translation>
    </message>
    <message>
        <source>stop, restart</source>
        <translation>停止、重启</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>heal</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>command</source>
        <translation>条命令</translation>
    </message>
    <message>
        <source>bookmark</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>rows, ring</source>
        <translation>分行、环形</translation>
    </message>
    <message>
        <source>two branches</source>
        <translation>两个分支</translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>所有快捷键</translation>
    </message>
    <message>
        <source>There is only one branch so far: go back in time and do something else.</source>
        <translation>目前只有一个分支：回到过去，换一种做法试试。</translation>
    </message>
    <message>
        <source>Branches cannot be compared while the future is hidden.</source>
        <translation>隐藏未来时无法比较分支。</translation>
    </message>
    <message>
        <source>Nothing else differs within the next %L1 events.</source>
        <translation>接下来的 %L1 个事件中没有其他差异。</translation>
    </message>
    <message>
        <source>Select a link first: click it, or press L.</source>
        <translation>请先选择一条链路：点击它，或按 L。</translation>
    </message>
    <message>
        <source>The picture of the stage is on the clipboard.</source>
        <translation>舞台的图片已复制到剪贴板。</translation>
    </message>
</context>
<context>
    <name>raftarium::StageView</name>
    <message>
        <source>Stage</source>
        <translation>舞台</translation>
    </message>
    <message>
        <source>Draw a line between the servers to separate, or a loop around some; Esc cancels.</source>
        <translation>在要隔开的服务器之间画一条线，或把几台圈起来；按 Esc 取消。</translation>
    </message>
    <message>
        <source>That line separates nothing: all servers are on the same side of it.</source>
        <translation>这条线什么也没有分开：所有服务器都在同一侧。</translation>
    </message>
    <message>
        <source>Click the rows to cut off, or draw a line between them; Esc ends.</source>
        <translation>点击要隔开的行，或在行之间画一条线；按 Esc 结束。</translation>
    </message>
</context>
<context>
    <name>raftarium::StepPictures</name>
    <message>
        <source>Steps of the run</source>
        <translation>运行的步骤</translation>
    </message>
</context>
<context>
    <name>raftarium::TestPanel</name>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Show me on my servers</source>
        <translation>用我的服务器演示</translation>
    </message>
    <message>
        <source>Compare with a correct Raft</source>
        <translation>与正确的 Raft 比较</translation>
    </message>
    <message>
        <source>Situations</source>
        <translation>局面</translation>
    </message>
    <message>
        <source>In continuous integration</source>
        <translation>在持续集成中</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Save the report…</source>
        <translation>保存报告…</translation>
    </message>
    <message numerus="yes">
        <source>Testing: %n situations played so far</source>
        <translation>
            <numerusform>正在测试：已运行 %n 个局面</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All %n situations went as in Raft</source>
        <translation>
            <numerusform>全部 %n 个局面的表现都符合 Raft</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 situations went as in Raft, %3 did not</source>
        <translation>%2 个局面中，%1 个符合 Raft，%3 个不符合</translation>
    </message>
    <message>
        <source>Random faults have found a failure.</source>
        <translation>随机故障测出了一处问题。</translation>
    </message>
    <message numerus="yes">
        <source>Random faults go on: %n runs so far.</source>
        <translation>
            <numerusform>随机故障测试仍在继续：已运行 %n 次。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Random faults: %n runs.</source>
        <translation>
            <numerusform>随机故障：运行了 %n 次。</numerusform>
        </translation>
    </message>
    <message>
        <source>Your servers are put into the situations of the paper. A situation fails only at a step that no correct Raft could take, a broken promise, or a cluster that gets nowhere although all of it works.</source>
        <translation>你的服务器会被置于论文中的各种局面。只有以下情况才算失败：走出了正确的 Raft 不可能走的一步，违反了某项保证，或者集群各部分都正常却毫无进展。</translation>
    </message>
    <message>
        <source>%1 of %2 situations went as in Raft; failed: %3, given up: %4</source>
        <translation>%2 个局面中有 %1 个符合 Raft；失败：%3，放弃：%4</translation>
    </message>
    <message numerus="yes">
        <source>%n more do not apply; most need membership changes, reads or pre-votes.</source>
        <translation>
            <numerusform>另有 %n 个不适用，其中大多需要成员变更、读请求或预投票。</numerusform>
        </translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>Given up: %1</source>
        <translation>已放弃：%1</translation>
    </message>
    <message>
        <source>Remark</source>
        <translation>提示</translation>
    </message>
</context>
<context>
    <name>raftarium::TimeBox</name>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>to</source>
        <translation>到</translation>
    </message>
</context>
<context>
    <name>raftarium::TimelineView</name>
    <message>
        <source>Timeline</source>
        <translation>时间轴</translation>
    </message>
</context>
<context>
    <name>raftarium::TimingFields</name>
    <message>
        <source>Election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>One-way latency</source>
        <translation>单向延迟</translation>
    </message>
</context>
<context>
    <name>raftarium::TimingPanel</name>
    <message>
        <source> %</source>
        <translation> %</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>manual</source>
        <translation>手动</translation>
    </message>
    <message>
        <source>Broadcast time %1 ≪ election timeout %2–%3</source>
        <translation>广播时间 %1 ≪ 选举超时 %2–%3</translation>
    </message>
    <message>
        <source>%1 ≪ time between failures %2 (§5.6)</source>
        <translation>%1 ≪ 故障间隔 %2（§5.6）</translation>
    </message>
    <message>
        <source>%1; random failures are off (§5.6)</source>
        <translation>%1；随机故障已关闭（§5.6）</translation>
    </message>
    <message>
        <source>Expect a stable leader.</source>
        <translation>领导者应该会很稳定。</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>计时器</translation>
    </message>
    <message>
        <source>Election timers</source>
        <translation>选举计时器</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>Align</source>
        <translation>对齐</translation>
    </message>
    <message>
        <source>Spread</source>
        <translation>错开</translation>
    </message>
    <message>
        <source>All election timers</source>
        <translation>所有选举计时器</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>Network and disks</source>
        <translation>网络与磁盘</translation>
    </message>
    <message>
        <source>One-way latency</source>
        <translation>单向延迟</translation>
    </message>
    <message>
        <source>Messages lost</source>
        <translation>消息丢失率</translation>
    </message>
    <message>
        <source>Messages duplicated</source>
        <translation>消息重复率</translation>
    </message>
    <message>
        <source>Disk write time</source>
        <translation>写盘耗时</translation>
    </message>
    <message>
        <source>Client load</source>
        <translation>客户端负载</translation>
    </message>
    <message>
        <source>Random faults</source>
        <translation>随机故障</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>预设</translation>
    </message>
</context>
<context>
    <name>raftarium::TopBar</name>
    <message>
        <source>Menus</source>
        <translation>菜单</translation>
    </message>
    <message>
        <source>Menus (F10)</source>
        <translation>菜单（F10）</translation>
    </message>
</context>
<context>
    <name>raftarium::TopTools</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Stop leader</source>
        <translation>停止领导者</translation>
    </message>
    <message>
        <source>There is no running leader.</source>
        <translation>没有正在运行的领导者。</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>全部修复</translation>
    </message>
    <message>
        <source>Log format…</source>
        <translation>日志格式…</translation>
    </message>
    <message>
        <source>Say what the words in this log mean</source>
        <translation>说明这份日志中各个词的含义</translation>
    </message>
    <message>
        <source>Find in the log</source>
        <translation>在日志中查找</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>窗口</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>? legend</source>
        <translation>? 图例</translation>
    </message>
    <message>
        <source>F5 present</source>
        <translation>F5 演示</translation>
    </message>
    <message>
        <source>Show the stage to an audience</source>
        <translation>向观众展示舞台</translation>
    </message>
    <message>
        <source>Rows instead of the ring</source>
        <translation>用分行代替环形</translation>
    </message>
    <message>
        <source>The ring shows who talks to whom, rows show whole logs (Y)</source>
        <translation>环形显示谁与谁通信，分行显示完整的日志（Y）</translation>
    </message>
    <message>
        <source>Ring</source>
        <translation>环形</translation>
    </message>
    <message>
        <source>Rows</source>
        <translation>分行</translation>
    </message>
    <message numerus="yes">
        <source>× %n wrong steps</source>
        <translation>
            <numerusform>× %n 个错误步骤</numerusform>
        </translation>
    </message>
    <message>
        <source>? safe</source>
        <translation>? 安全</translation>
    </message>
    <message>
        <source>✓ safe</source>
        <translation>✓ 安全</translation>
    </message>
    <message>
        <source>Steps that no correct Raft could take</source>
        <translation>正确的 Raft 不可能走出的步骤</translation>
    </message>
    <message>
        <source>One of Raft&apos;s promises is broken</source>
        <translation>Raft 的一项保证已被违反</translation>
    </message>
    <message>
        <source>No promise of Raft is known to be broken; not all answers could be checked</source>
        <translation>未发现 Raft 的保证被违反，但有些回复无法检查</translation>
    </message>
    <message>
        <source>Every promise of Raft has been kept so far</source>
        <translation>到目前为止，Raft 的所有保证都成立</translation>
    </message>
</context>
<context>
    <name>raftarium::TransportBar</name>
    <message>
        <source>on hold</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>How fast logical time passes, from 1/500 to 100 times real time</source>
        <translation>逻辑时间的流速，从实时的 1/500 到 100 倍</translation>
    </message>
    <message>
        <source>event %1 of %2</source>
        <translation>事件 %1 / %2</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>%1, actual %2</source>
        <translation>%1，实际 %2</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
</context>
<context>
    <name>raftarium::UntilDialog</name>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>Run until …</source>
        <translation>运行到…</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>At %1: %2.</source>
        <translation>%1 时：%2。</translation>
    </message>
    <message>
        <source>any message</source>
        <translation>任意消息</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>直到</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>To</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Give up after</source>
        <translation>最多等待</translation>
    </message>
    <message>
        <source>Logical time from now on</source>
        <translation>从现在算起的逻辑时间</translation>
    </message>
    <message>
        <source>any server</source>
        <translation>任意服务器</translation>
    </message>
    <message>
        <source>The run continues until %1.</source>
        <translation>一直运行，直到：%1。</translation>
    </message>
    <message>
        <source>That is already true; the run continues to the next time.</source>
        <translation>该条件已经成立；将运行到它下一次成立。</translation>
    </message>
    <message>
        <source>That is already true.</source>
        <translation>该条件已经成立。</translation>
    </message>
    <message>
        <source>Stopped; the run is back where it was.</source>
        <translation>已停止；运行已回到原来的位置。</translation>
    </message>
    <message>
        <source>Running: %1, event %2.</source>
        <translation>正在运行：%1，事件 %2。</translation>
    </message>
    <message>
        <source>The run is back where it was.</source>
        <translation>运行已回到原来的位置。</translation>
    </message>
</context>
<context>
    <name>raftarium::UntilRun</name>
    <message>
        <source>The run was changed in the meantime.</source>
        <translation>运行在此期间已被更改。</translation>
    </message>
</context>
<context>
    <name>raftarium::WeatherFields</name>
    <message>
        <source>custom</source>
        <translation>自定义</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>预设</translation>
    </message>
    <message>
        <source> per minute</source>
        <translation> 次/分钟</translation>
    </message>
    <message>
        <source>Crashes</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>Cut links</source>
        <translation>链路切断</translation>
    </message>
    <message>
        <source>Lost messages</source>
        <translation>消息丢失</translation>
    </message>
    <message>
        <source>Pauses</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>Repaired after about</source>
        <translation>大致修复时间</translation>
    </message>
</context>
<context>
    <name>raftarium::WelcomePage</name>
    <message>
        <source>Categories</source>
        <translation>分类</translation>
    </message>
    <message>
        <source>Raft in five minutes</source>
        <translation>五分钟了解 Raft</translation>
    </message>
    <message>
        <source>Search in titles, words and captions</source>
        <translation>搜索标题、术语和字幕</translation>
    </message>
    <message>
        <source>Open as a lesson</source>
        <translation>作为课程打开</translation>
    </message>
    <message>
        <source>Lesson %1</source>
        <translation>第 %1 课</translation>
    </message>
    <message numerus="yes">
        <source>about %n minute(s)</source>
        <translation>
            <numerusform>约 %n 分钟</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan&apos;s questions, one after another. F5 shows them on the projector, Enter shows the answers.</source>
        <translation>依次给出教案中的问题。按 F5 投影，按回车键显示答案。</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Continue: %1</source>
        <translation>继续：%1</translation>
    </message>
    <message>
        <source>New cluster…</source>
        <translation>新建集群…</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
    <message>
        <source>Learn</source>
        <translation>学习</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Challenges</source>
        <translation>挑战</translation>
    </message>
    <message>
        <source>For a class</source>
        <translation>课堂教学</translation>
    </message>
    <message>
        <source>Scenarios</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Recent</source>
        <translation>最近</translation>
    </message>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>找到 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>All scenarios</source>
        <translation>所有场景</translation>
    </message>
    <message>
        <source>Open ⏎</source>
        <translation>打开 ⏎</translation>
    </message>
    <message>
        <source>Continue ⏎</source>
        <translation>继续 ⏎</translation>
    </message>
    <message>
        <source>Start again ⏎</source>
        <translation>重新开始 ⏎</translation>
    </message>
    <message>
        <source>Start ⏎</source>
        <translation>开始 ⏎</translation>
    </message>
    <message>
        <source>Raft paper, %1</source>
        <translation>Raft 论文，%1</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Play with a cluster</source>
        <translation>动手玩集群</translation>
    </message>
    <message>
        <source>Start from logs…</source>
        <translation>从日志开始…</translation>
    </message>
    <message>
        <source>Practise</source>
        <translation>练习</translation>
    </message>
</context>
<context>
    <name>raftarium::WhyPanel</name>
    <message>
        <source>The chosen message, if it arrived now: %1</source>
        <translation>如果选中的消息现在到达：%1</translation>
    </message>
    <message>
        <source>The chosen message cannot arrive now: %1</source>
        <translation>选中的消息现在无法到达：%1</translation>
    </message>
    <message>
        <source>Entry %1 of %2: %3</source>
        <translation>%2 的条目 %1：%3</translation>
    </message>
    <message>
        <source>Nothing has happened yet. Press Space to play, or Right for the first event.</source>
        <translation>还没有发生任何事。按空格键播放，或按右方向键查看第一个事件。</translation>
    </message>
    <message>
        <source>← %1, at %2</source>
        <translation>← %1（%2）</translation>
    </message>
    <message>
        <source>→ %1, at %2</source>
        <translation>→ %1（%2）</translation>
    </message>
    <message>
        <source>← because %1, at %2</source>
        <translation>← 起因：%1（%2）</translation>
    </message>
    <message>
        <source>→ leads to %1, at %2</source>
        <translation>→ 导致：%1（%2）</translation>
    </message>
</context>
<context>
    <name>raftarium::WindowPanels</name>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>Ctrl+Shift+number</source>
        <translation>Ctrl+Shift+数字</translation>
    </message>
    <message>
        <source>Move that panel to the main area, or back</source>
        <translation>将该面板移到主区域，或移回原处</translation>
    </message>
    <message>
        <source>Next panel</source>
        <translation>下一个面板</translation>
    </message>
    <message>
        <source>Click a server, a message, a link or a log entry to see all its fields.</source>
        <translation>点击服务器、消息、链路或日志条目，查看它的所有字段。</translation>
    </message>
</context>
<context>
    <name>raftarium::WorksheetDialog</name>
    <message>
        <source>Exercises for a class</source>
        <translation>为班级出题</translation>
    </message>
    <message>
        <source>Exercises</source>
        <translation>题数</translation>
    </message>
    <message>
        <source>Variants</source>
        <translation>卷数</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>PDF, to print</source>
        <translation>PDF，用于打印</translation>
    </message>
    <message>
        <source>Markdown, to edit</source>
        <translation>Markdown，用于编辑</translation>
    </message>
    <message>
        <source>Quiz for Moodle</source>
        <translation>Moodle 测验</translation>
    </message>
    <message>
        <source>JSON, for scripts</source>
        <translation>JSON，用于脚本</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Writing…</source>
        <translation>正在写入…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已保存：%1</translation>
    </message>
    <message>
        <source>The answer key is saved as %1, and that file exists. Replace it?</source>
        <translation>答案将保存为 %1，但该文件已存在。要替换吗？</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>The answer key is saved beside the sheet. Only the key shows the seed, which gives the same exercises again.</source>
        <translation>答案保存在试卷旁边。只有答案中写有种子，用它可以再次生成相同的练习。</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>标题</translation>
    </message>
    <message>
        <source>Points for each</source>
        <translation>每题分数</translation>
    </message>
    <message>
        <source>Paper size</source>
        <translation>纸张大小</translation>
    </message>
    <message>
        <source>A4</source>
        <translation>A4</translation>
    </message>
    <message>
        <source>Letter</source>
        <comment>a size of paper</comment>
        <translation>美式信纸</translation>
    </message>
</context>
<context>
    <name>scenarios</name>
    <message>
        <source>A log after a crash</source>
        <translation>崩溃之后的日志</translation>
    </message>
    <message>
        <source>The printed log of a faulty Raft. S2 crashes and comes back. What should its disk have kept?</source>
        <translation>一个有缺陷的 Raft 实现打印的日志。S2 崩溃后又回来。它的磁盘本该保存什么？</translation>
    </message>
    <message>
        <source>S2 comes back without its term and its vote</source>
        <translation>S2 回来了，却丢了任期和投票记录</translation>
    </message>
    <message>
        <source>S3 leads term 1, which S1 already leads</source>
        <translation>S3 当上任期 1 的领导者，而 S1 已是该任期的领导者</translation>
    </message>
    <message>
        <source>A log with two leaders</source>
        <translation>有两个领导者的日志</translation>
    </message>
    <message>
        <source>The printed log of a faulty Raft: each line is a server&apos;s state. Which is the first step that no correct Raft could take?</source>
        <translation>一个有缺陷的 Raft 实现打印的日志：每一行是一台服务器的状态。正确的 Raft 绝不可能走出的第一步是哪一步？</translation>
    </message>
    <message>
        <source>S2 votes twice in term 1: it voted for S1 before</source>
        <translation>S2 在任期 1 投了两次票：它之前已投给 S1</translation>
    </message>
    <message>
        <source>Skipping whole terms</source>
        <translation>整个任期一起跳过</translation>
    </message>
    <message>
        <source>S2 holds eight entries of a term that S1 never saw. With accelerated back-off the leader finds the last common entry at once (§5.3).</source>
        <translation>S2 有八个条目，来自 S1 从未见过的任期。借助快速回退，领导者一下就能找到最后一个共同的条目（§5.3）。</translation>
    </message>
    <message>
        <source>S1 leads term 5; S2 holds eight entries of term 3 that nobody else has</source>
        <translation>S1 是任期 5 的领导者；S2 有八个任期 3 的条目，别的服务器都没有</translation>
    </message>
    <message>
        <source>S2&apos;s eight entries of term 3 are gone; none of them was committed</source>
        <translation>S2 的八个任期 3 的条目没有了；它们都不曾提交</translation>
    </message>
    <message>
        <source>How many acknowledgements it takes to commit</source>
        <translation>提交需要几个确认</translation>
    </message>
    <message>
        <source>Of five servers three must hold an entry. With one acknowledgement the leader waits, with two it commits (§5.3).</source>
        <translation>五台服务器中必须有三台持有条目。收到一个确认，领导者继续等待；收到两个，就提交（§5.3）。</translation>
    </message>
    <message>
        <source>On two of five servers: not committed</source>
        <translation>五台服务器中两台持有：未提交</translation>
    </message>
    <message>
        <source>On three of five servers: committed</source>
        <translation>五台服务器中三台持有：已提交</translation>
    </message>
    <message>
        <source>A server joins</source>
        <translation>服务器加入集群</translation>
    </message>
    <message>
        <source>S4 is added to three servers (dissertation, section 4): it catches up as a learner, and only then votes.</source>
        <translation>向三台服务器的集群添加 S4（博士论文第 4 章）：它先以学习者身份追上进度，然后才参与投票。</translation>
    </message>
    <message>
        <source>S4 is a learner</source>
        <translation>S4 是学习者</translation>
    </message>
    <message>
        <source>S4 has caught up and votes</source>
        <translation>S4 已经追上，开始参与投票</translation>
    </message>
    <message>
        <source>Removed and added again</source>
        <translation>移除后再次加入</translation>
    </message>
    <message>
        <source>S3 holds an entry; then it is removed, loses its disk, and is added again under its old name. An answer from before its removal arrives late. If S1 counted it, S1 would consider an entry replicated that S3 no longer holds.</source>
        <translation>S3 持有一个条目；随后它被移除，丢失了磁盘，又以原来的名字重新加入。它在移除前发出的一条回复这时才到。如果 S1 把它算上，就会以为条目已经复制，而 S3 其实已经没有这个条目了。</translation>
    </message>
    <message>
        <source>S3 has acknowledged the command; its answer will take a long time</source>
        <translation>S3 已确认这条命令；它的回复要很久才能送达</translation>
    </message>
    <message>
        <source>S3 was removed and has lost its disk</source>
        <translation>S3 已被移除，磁盘也丢失了</translation>
    </message>
    <message>
        <source>S3 is added again, as a learner, and has heard nothing yet</source>
        <translation>S3 以学习者身份重新加入，还没收到任何消息</translation>
    </message>
    <message>
        <source>The late answer is from before S3&apos;s removal: S1 ignores it</source>
        <translation>迟到的回复是 S3 被移除前发出的：S1 忽略它</translation>
    </message>
    <message>
        <source>Timers that run out together</source>
        <translation>同时到期的计时器</translation>
    </message>
    <message>
        <source>Fixed, equal timeouts would split the vote again and again; here all timers run out at one moment, and randomized timeouts settle it afterwards (§5.2).</source>
        <translation>如果超时固定且相同，选票会一再被瓜分；这里所有计时器在同一时刻到期，随后由随机超时打破僵局（§5.2）。</translation>
    </message>
    <message>
        <source>All five campaign for term 1, and each votes for itself</source>
        <translation>五台都在任期 1 参选，各自投票给自己</translation>
    </message>
    <message>
        <source>With new random timeouts, one of them was first</source>
        <translation>重新随机选取超时后，其中一台抢先一步</translation>
    </message>
    <message>
        <source>There is a leader, and all five hold a client&apos;s command</source>
        <translation>有了领导者，五台都持有客户端的命令</translation>
    </message>
    <message>
        <source>Rule off: an answer before the entry is committed</source>
        <translation>省去规则：条目还没提交就回复</translation>
    </message>
    <message>
        <source>S1 is cut off. It tells its client that x=1 is done as soon as it is in its own log. S2 leads and knows nothing of it: Linearizability is broken (§5.3, §8).</source>
        <translation>S1 被隔离。x=1 刚写入自己的日志，它就告诉客户端已经完成。领导者 S2 对此一无所知：线性一致性被违反（§5.3、§8）。</translation>
    </message>
    <message>
        <source>The client of S1 has heard that x=1 is done</source>
        <translation>S1 的客户端得知 x=1 已完成</translation>
    </message>
    <message>
        <source>S2 answers that x has no value</source>
        <translation>S2 回复说 x 没有值</translation>
    </message>
    <message>
        <source>Rule off: followers answer before they write</source>
        <translation>省去规则：跟随者先回复再写盘</translation>
    </message>
    <message>
        <source>Writing takes 100 ms. S2 says yes at once, S1 counts it, and S2 crashes before its disk has the entry: a committed entry is lost, and Leader Completeness is broken (Figure 2, persistent state).</source>
        <translation>写盘需要 100 ms。S2 立即确认，S1 把它算上，而条目还没落盘 S2 就崩溃了：已提交的条目丢失，领导者完整性被违反（图 2，持久状态）。</translation>
    </message>
    <message>
        <source>x=1 is committed: S1 has it on its disk, and S2 has said yes</source>
        <translation>x=1 已提交：S1 已将它写入磁盘，S2 也已确认</translation>
    </message>
    <message>
        <source>S2 has crashed, and the entry was not on its disk</source>
        <translation>S2 已崩溃，而条目还没写入它的磁盘</translation>
    </message>
    <message>
        <source>S2 leads with the vote of S3, and x=1 is gone</source>
        <translation>S2 凭 S3 的选票当上领导者，x=1 没有了</translation>
    </message>
    <message>
        <source>Rule off: any request restarts the timer</source>
        <translation>省去规则：任何请求都会重置计时器</translation>
    </message>
    <message>
        <source>S3 lacks an entry and cannot win. Its clock is fast, so it asks often, and each time S2 restarts its timer. S2 could win, but never tries (§5.2).</source>
        <translation>S3 缺少一个条目，无法获胜。它的时钟偏快，所以频繁请求投票，而 S2 每次都重置计时器。S2 本可以获胜，却从不参选（§5.2）。</translation>
    </message>
    <message>
        <source>S1 is down. S3 asks S2 for its vote</source>
        <translation>S1 已宕机。S3 向 S2 请求投票</translation>
    </message>
    <message>
        <source>Three seconds later nobody leads: each request of S3 has kept S2 from trying</source>
        <translation>三秒后仍没有领导者：S3 的每次请求都让 S2 没能参选</translation>
    </message>
    <message>
        <source>Rule off: any success covers all entries</source>
        <translation>省去规则：任何成功回复都算确认了全部条目</translation>
    </message>
    <message>
        <source>S2 accepts a heartbeat. S1 takes that as a yes to x=1, which it has appended meanwhile and which has reached nobody: Leader Completeness is broken (§5.3; Leaders 3).</source>
        <translation>S2 接受了一次心跳。S1 把这当作对 x=1 的确认，而 x=1 是它其间才追加的，还没送达任何服务器：领导者完整性被违反（§5.3；领导者 3）。</translation>
    </message>
    <message>
        <source>S1 has appended x=1, which reaches nobody; the answer to its heartbeat is in flight</source>
        <translation>S1 已追加 x=1，但谁也收不到；对它心跳的回复仍在途</translation>
    </message>
    <message>
        <source>S1 takes the answer as a yes to x=1, and commits it</source>
        <translation>S1 把这条回复当作对 x=1 的确认，于是提交</translation>
    </message>
    <message>
        <source>Rule off: new entries always go to the end</source>
        <translation>省去规则：新条目总是放到末尾</translation>
    </message>
    <message>
        <source>S3 and S1 have different entries at index 2. S3 keeps its own and puts S1&apos;s after it: index 3 is the same in both logs, index 2 is not, and Log Matching is broken (§5.3; AppendEntries, receiver 4).</source>
        <translation>S3 和 S1 在索引 2 处的条目不同。S3 保留自己的，把 S1 的放在后面：两份日志的索引 3 相同，索引 2 却不同，日志匹配被违反（§5.3；AppendEntries，接收方 4）。</translation>
    </message>
    <message>
        <source>S1 leads term 3. S3 has a different entry at index 2</source>
        <translation>S1 是任期 3 的领导者。S3 在索引 2 处的条目与它不同</translation>
    </message>
    <message>
        <source>S3 has put the entry for index 2 at index 3, where S1 has one of the same term</source>
        <translation>S3 把索引 2 的条目放到了索引 3，而 S1 在那里有一个同任期的条目</translation>
    </message>
    <message>
        <source>Rule off: entries are executed before they are committed</source>
        <translation>省去规则：条目还没提交就执行</translation>
    </message>
    <message>
        <source>S1 is cut off and executes x=1 at once. S2 and S3 commit x=2 at the same index: State Machine Safety is broken (§5.3; All servers 1).</source>
        <translation>S1 被隔离，却立即执行了 x=1。S2 和 S3 在同一索引处提交 x=2：状态机安全性被违反（§5.3；所有服务器 1）。</translation>
    </message>
    <message>
        <source>S1 has executed x=1, which nobody else has</source>
        <translation>S1 已执行 x=1，而别的服务器都没有它</translation>
    </message>
    <message>
        <source>S2 and S3 have executed x=2 at the same index</source>
        <translation>S2 和 S3 在同一索引处执行了 x=2</translation>
    </message>
    <message>
        <source>A candidate that is behind cannot win</source>
        <translation>落后的候选人无法获胜</translation>
    </message>
    <message>
        <source>S3 missed an entry. Its higher term deposes S1, but nobody votes for it: its log is not up to date (§5.4.1).</source>
        <translation>S3 漏掉了一个条目。它凭更高的任期推翻了 S1，却没有谁投票给它：它的日志不够新（§5.4.1）。</translation>
    </message>
    <message>
        <source>S1 leads, and S3 lacks the entry that S1 and S2 hold</source>
        <translation>S1 是领导者，S3 缺少 S1 和 S2 持有的那个条目</translation>
    </message>
    <message>
        <source>All are in term 2, and there is no leader</source>
        <translation>所有服务器都处于任期 2，没有领导者</translation>
    </message>
    <message>
        <source>A new leader picks up where the old one left off</source>
        <translation>新领导者接着旧领导者往下做</translation>
    </message>
    <message>
        <source>S1 commits a command in term 1, S2 another in term 2; both logs are the same (§5.3).</source>
        <translation>S1 在任期 1 提交一条命令，S2 在任期 2 提交另一条；两份日志完全相同（§5.3）。</translation>
    </message>
    <message>
        <source>S1 leads, and x=1 is committed</source>
        <translation>S1 是领导者，x=1 已提交</translation>
    </message>
    <message>
        <source>S2 holds every committed entry, so it could win</source>
        <translation>S2 持有全部已提交的条目，所以才能胜出</translation>
    </message>
    <message>
        <source>S2 goes on: x=2 is committed as well</source>
        <translation>S2 接着做：x=2 也已提交</translation>
    </message>
    <message>
        <source>Rule off: two changes at once</source>
        <translation>省去规则：同时进行两次变更</translation>
    </message>
    <message>
        <source>S1 removes S5, and S4 before that is committed. S1 and S2 alone commit both, while S3, S4 and S5 know of neither change: Leader Completeness is broken (dissertation, section 4.1).</source>
        <translation>S1 移除 S5，还没等提交又移除 S4。仅凭 S1 和 S2 就提交了两次变更，而 S3、S4 和 S5 对此一无所知：领导者完整性被违反（博士论文 4.1 节）。</translation>
    </message>
    <message>
        <source>S1 and S2 are a majority of what is left, and have committed both changes</source>
        <translation>S1 和 S2 构成剩余成员的多数派，已提交两次变更</translation>
    </message>
    <message>
        <source>S3 leads with the votes of S4 and S5, and lacks what is committed</source>
        <translation>S3 凭 S4 和 S5 的选票当上领导者，却缺少已提交的内容</translation>
    </message>
    <message>
        <source>A leader without a majority steps down</source>
        <translation>失去多数派的领导者退位</translation>
    </message>
    <message>
        <source>S1 is cut off with its clients. After an election timeout without answers from a majority it steps down, so that they look for another leader (dissertation, section 6.2).</source>
        <translation>S1 和它的客户端一起被隔离。整整一个选举超时都没收到多数派的回复，它就退位，好让客户端另找领导者（博士论文 6.2 节）。</translation>
    </message>
    <message>
        <source>S1 and S3 both lead, in terms 1 and 2</source>
        <translation>S1 和 S3 都是领导者，分别处于任期 1 和任期 2</translation>
    </message>
    <message>
        <source>S1 has not heard from a majority for 150 ms and steps down</source>
        <translation>S1 已有 150 ms 没收到多数派的消息，于是退位</translation>
    </message>
    <message>
        <source>Rule off: a follower commits all that it holds</source>
        <translation>省去规则：跟随者提交自己持有的全部条目</translation>
    </message>
    <message>
        <source>S3 has two entries left over from an old leader. A heartbeat confirms only index 1 and says that the leader has committed up to 3, and S3 applies its own: State Machine Safety is broken (Figure 2; AppendEntries, receiver 5).</source>
        <translation>S3 有两个旧领导者留下的条目。一次心跳只确认到索引 1，同时告知领导者已提交到 3，S3 就应用了自己的条目：状态机安全性被违反（图 2；AppendEntries，接收方 5）。</translation>
    </message>
    <message>
        <source>S1 and S2 have applied four entries; S3 holds two from an old leader</source>
        <translation>S1 和 S2 已应用四个条目；S3 有两个来自旧领导者的条目</translation>
    </message>
    <message>
        <source>S3 has applied its own entries at index 2 and 3</source>
        <translation>S3 应用了自己在索引 2 和 3 处的条目</translation>
    </message>
    <message>
        <source>Committed by the next leader</source>
        <translation>由下一任领导者提交</translation>
    </message>
    <message>
        <source>S1 writes an entry that only S2 gets, and is cut off. S2 becomes leader, keeps the entry, and commits it with one of its own (§5.4.2).</source>
        <translation>S1 写入一个条目，只有 S2 收到，随后 S1 被隔离。S2 成为领导者，保留该条目，并连同自己的条目一起提交（§5.4.2）。</translation>
    </message>
    <message>
        <source>x=1 is on two of five servers, and not committed</source>
        <translation>五台服务器中两台持有 x=1，尚未提交</translation>
    </message>
    <message>
        <source>S1 is cut off; S2, which holds x=1, leads term 2</source>
        <translation>S1 被隔离；持有 x=1 的 S2 是任期 2 的领导者</translation>
    </message>
    <message>
        <source>S2 has committed its own entry of term 2, and x=1 with it</source>
        <translation>S2 提交了自己任期 2 的条目，x=1 也随之提交</translation>
    </message>
    <message>
        <source>S1 follows S2, and all five hold x=1</source>
        <translation>S1 跟随 S2，五台都持有 x=1</translation>
    </message>
    <message>
        <source>Rule off: log length counts before the term</source>
        <translation>省去规则：先比日志长度，再比任期</translation>
    </message>
    <message>
        <source>S2 and S3 look at the length of a log first. The five old entries of S1 win over the three of S2, the last of which is committed: Leader Completeness is broken (§5.4.1).</source>
        <translation>S2 和 S3 先看日志的长度。S1 的五个旧条目胜过了 S2 的三个，而后者的最后一个已经提交：领导者完整性被违反（§5.4.1）。</translation>
    </message>
    <message>
        <source>x=3 is committed: S2 and S3 hold it; S1 has a longer log, all of term 1</source>
        <translation>x=3 已提交：S2 和 S3 持有它；S1 的日志更长，但全属于任期 1</translation>
    </message>
    <message>
        <source>S1 leads because its log is longer, and x=3 is not in it</source>
        <translation>S1 因日志更长而当上领导者，其中却没有 x=3</translation>
    </message>
    <message>
        <source>Rule off: the longer log wins</source>
        <translation>省去规则：日志更长者获胜</translation>
    </message>
    <message>
        <source>S1 has five entries of term 1, and most were never committed. S2 and S3 have shorter logs with committed entries, and still vote for S1: Leader Completeness is broken (§5.4.1).</source>
        <translation>S1 有五个任期 1 的条目，大部分从未提交。S2 和 S3 的日志较短，但含有已提交的条目，它们却仍投票给 S1：领导者完整性被违反（§5.4.1）。</translation>
    </message>
    <message>
        <source>x=3 is committed: S2 and S3 hold it. S1 has a longer log, all of term 1</source>
        <translation>x=3 已提交：S2 和 S3 持有它。S1 的日志更长，但全属于任期 1</translation>
    </message>
    <message>
        <source>S1 leads term 4, and lacks the committed entries at index 2 and 3</source>
        <translation>S1 是任期 4 的领导者，却缺少索引 2 和 3 处已提交的条目</translation>
    </message>
    <message>
        <source>Rule off: the length of a log does not count</source>
        <translation>省去规则：不看日志长度</translation>
    </message>
    <message>
        <source>S3 lacks the last entry, which is of the same term as the one before. S2 compares only the terms and votes for S3: Leader Completeness is broken (§5.4.1).</source>
        <translation>S3 缺少最后一个条目，而它与前一个条目同属一个任期。S2 只比较任期，于是投票给 S3：领导者完整性被违反（§5.4.1）。</translation>
    </message>
    <message>
        <source>x=2 is committed: S1 and S2 hold it, S3 does not</source>
        <translation>x=2 已提交：S1 和 S2 持有它，S3 没有</translation>
    </message>
    <message>
        <source>S3 leads with the vote of S2, and x=2 is not in its log</source>
        <translation>S3 凭 S2 的选票当上领导者，它的日志里却没有 x=2</translation>
    </message>
    <message>
        <source>A configuration that takes effect when applied</source>
        <translation>应用后才生效的配置</translation>
    </message>
    <message>
        <source>In the paper a server uses the newest configuration in its log, committed or not. With this option a server waits until it has applied the configuration, and a leader refuses another change until then.</source>
        <translation>在论文中，服务器总是使用日志里最新的配置，不论是否已提交。启用此选项后，服务器要等应用了配置才使用它，在此之前领导者拒绝下一次变更。</translation>
    </message>
    <message>
        <source>S4 is to be a learner first: index 2 of S1&apos;s log says so, but is not in force yet</source>
        <translation>S4 要先当学习者：S1 日志的索引 2 是这么写的，但还没生效</translation>
    </message>
    <message>
        <source>S4 has caught up; next, index 3 makes it a voter</source>
        <translation>S4 已经追上；接下来索引 3 将把它变为投票成员</translation>
    </message>
    <message>
        <source>Index 3 is in the logs, but S4 is not a voter yet: no server has applied it</source>
        <translation>索引 3 已写入各份日志，但 S4 还不是投票成员：没有服务器应用过它</translation>
    </message>
    <message>
        <source>Committed and applied everywhere: from now on S4 votes</source>
        <translation>所有服务器都已提交并应用：从现在起 S4 参与投票</translation>
    </message>
    <message>
        <source>S1 cannot commit S4&apos;s removal, so S4 still counts; and another change is refused</source>
        <translation>S1 无法提交移除 S4 的变更，所以 S4 仍然算数；下一次变更也被拒绝</translation>
    </message>
    <message>
        <source>Three of the four voters hold it: it is committed, and only now does S4 stop counting</source>
        <translation>四个投票成员中有三个持有它：变更已提交，S4 这才不再算数</translation>
    </message>
    <message>
        <source>Rule off: a vote that arrives twice counts twice</source>
        <translation>省去规则：选票送达两次就算两票</translation>
    </message>
    <message>
        <source>S1 reaches only S2, whose vote the network delivers twice. S1 counts three votes of five, while S3 has a real majority: Election Safety is broken (§5.2).</source>
        <translation>S1 只能联系上 S2，而网络把 S2 的选票送达了两次。S1 数出五票中的三票，而 S3 得到了真正的多数派：选举安全性被违反（§5.2）。</translation>
    </message>
    <message>
        <source>The vote of S2 is in flight twice</source>
        <translation>S2 的选票有两份在途</translation>
    </message>
    <message>
        <source>S1 has counted it twice, and leads term 1</source>
        <translation>S1 把它算了两次，当上任期 1 的领导者</translation>
    </message>
    <message>
        <source>S3 leads term 1 with a real majority, and S1 leads it, too</source>
        <translation>S3 凭真正的多数派当上任期 1 的领导者，而 S1 也是该任期的领导者</translation>
    </message>
    <message>
        <source>Rule off: a leader that leaves counts itself</source>
        <translation>省去规则：即将离开的领导者把自己算上</translation>
    </message>
    <message>
        <source>S1 leaves the cluster, but still counts its own log. Of the servers that stay, only S2 holds x=2: Leader Completeness is broken (§6).</source>
        <translation>S1 要离开集群，却仍把自己的日志算上。留下的服务器中只有 S2 持有 x=2：领导者完整性被违反（§6）。</translation>
    </message>
    <message>
        <source>S2, S3 and S4 know that S1 leaves; S1 has not heard their answers</source>
        <translation>S2、S3 和 S4 知道 S1 要离开；S1 还没收到它们的回复</translation>
    </message>
    <message>
        <source>S1 has counted itself and S2 for x=2, and leaves</source>
        <translation>S1 为 x=2 算上了自己和 S2，然后离开</translation>
    </message>
    <message>
        <source>S3 leads with the vote of S4, and x=2 is gone</source>
        <translation>S3 凭 S4 的选票当上领导者，x=2 没有了</translation>
    </message>
    <message>
        <source>Rule off: a learner&apos;s copy counts</source>
        <translation>省去规则：学习者的副本也算数</translation>
    </message>
    <message>
        <source>S4 only learns. S1 counts its copy of x=1 like a voter&apos;s, and S2 and S3, who vote, have none: Leader Completeness is broken (§6).</source>
        <translation>S4 只是学习者。S1 却把它的 x=1 副本当作投票成员的来算，而参与投票的 S2 和 S3 都没有副本：领导者完整性被违反（§6）。</translation>
    </message>
    <message>
        <source>x=1 counts as committed: S1 holds it, and S4, which does not vote</source>
        <translation>x=1 被当作已提交：持有它的是 S1 和不参与投票的 S4</translation>
    </message>
    <message>
        <source>Rule off: an old answer counts</source>
        <translation>省去规则：旧回复也算数</translation>
    </message>
    <message>
        <source>S2 acknowledged entries of S1 in term 1, which have been replaced since. The answer arrives when S1 leads again, and counts for the new ones: Leader Completeness is broken (§5.1, §5.5).</source>
        <translation>S2 在任期 1 确认过 S1 的条目，这些条目后来被替换了。回复送达时 S1 已再次成为领导者，便把它算到了新条目上：领导者完整性被违反（§5.1、§5.5）。</translation>
    </message>
    <message>
        <source>S2 holds three entries of S1; its last answer is late</source>
        <translation>S2 持有 S1 的三个条目；它的最后一条回复迟迟未到</translation>
    </message>
    <message>
        <source>S3 leads term 2 and has committed y=1</source>
        <translation>S3 是任期 2 的领导者，已提交 y=1</translation>
    </message>
    <message>
        <source>S1 leads again; its own three entries are gone</source>
        <translation>S1 又是领导者了；它自己的三个条目没有了</translation>
    </message>
    <message>
        <source>x=4 counts as committed: S1 and S4 hold it, and S1 thinks that S2 does</source>
        <translation>x=4 被当作已提交：S1 和 S4 持有它，而 S1 以为 S2 也有</translation>
    </message>
    <message>
        <source>S3 leads with the votes of S2 and S5, and x=4 is gone</source>
        <translation>S3 凭 S2 和 S5 的选票当上领导者，x=4 没有了</translation>
    </message>
    <message>
        <source>Rule off: an old vote counts</source>
        <translation>省去规则：旧选票也算数</translation>
    </message>
    <message>
        <source>The answer of S2 to S1 is delayed, and S1 tries again in term 2, which S3 wins. Then the old vote of S2 arrives, and S1 counts it: Election Safety is broken (§5.1, §5.2).</source>
        <translation>S2 给 S1 的回复被延迟，S1 在任期 2 再次参选，但 S3 赢得了该任期。随后 S2 的旧选票送达，S1 把它算上：选举安全性被违反（§5.1、§5.2）。</translation>
    </message>
    <message>
        <source>S2 has voted for S1 in term 1; the answer is late</source>
        <translation>S2 已在任期 1 投票给 S1；回复迟迟未到</translation>
    </message>
    <message>
        <source>S3 leads term 2 with the vote of S2</source>
        <translation>S3 凭 S2 的选票当上任期 2 的领导者</translation>
    </message>
    <message>
        <source>The vote of term 1 has arrived, and S1 leads term 2 with it</source>
        <translation>任期 1 的选票到了，S1 凭它当上任期 2 的领导者</translation>
    </message>
    <message>
        <source>Rule off: one majority of two is enough</source>
        <translation>省去规则：两个多数派有一个就够</translation>
    </message>
    <message>
        <source>In the joint configuration, S1 counts only the new servers. The old ones, S2 and S3, have not heard of it and elect S2: Leader Completeness is broken (§6).</source>
        <translation>在联合配置下，S1 只统计新服务器。旧服务器 S2 和 S3 对此毫不知情，选出了 S2：领导者完整性被违反（§6）。</translation>
    </message>
    <message>
        <source>S1 leads S2 and S3; S4 and S5 are learners</source>
        <translation>S1 是 S2 和 S3 的领导者；S4 和 S5 是学习者</translation>
    </message>
    <message>
        <source>S1 has committed the joint configuration with only S4</source>
        <translation>S1 只靠 S4 就提交了联合配置</translation>
    </message>
    <message>
        <source>S2 leads with the vote of S3, and lacks what is committed</source>
        <translation>S2 凭 S3 的选票当上领导者，却缺少已提交的内容</translation>
    </message>
    <message>
        <source>Rule off: every AppendEntries truncates the log</source>
        <translation>省去规则：每条 AppendEntries 都截断日志</translation>
    </message>
    <message>
        <source>A copy of the first AppendEntries is late. When it arrives, S2 deletes what it has acknowledged since, and S1 has counted it: Leader Completeness is broken (§5.3; AppendEntries, receiver 3).</source>
        <translation>第一条 AppendEntries 的一份副本迟到了。它送达时，S2 删除了此后确认过的条目，而 S1 已把那次确认算上：领导者完整性被违反（§5.3；AppendEntries，接收方 3）。</translation>
    </message>
    <message>
        <source>x=2 is committed: S1 and S2 hold it. A copy of x=1 is still in flight</source>
        <translation>x=2 已提交：S1 和 S2 持有它。x=1 的一份副本仍在途</translation>
    </message>
    <message>
        <source>The copy has arrived, and S2 has deleted x=2</source>
        <translation>副本到了，S2 删除了 x=2</translation>
    </message>
    <message>
        <source>S2 leads with the vote of S3, and x=2 is gone</source>
        <translation>S2 凭 S3 的选票当上领导者，x=2 没有了</translation>
    </message>
    <message>
        <source>A deaf leader, with CheckQuorum</source>
        <translation>失聪的领导者，启用 CheckQuorum</translation>
    </message>
    <message>
        <source>S1 hears no majority and steps down; another server leads and commits what had been waiting (dissertation, section 6.2). But S1, still deaf, hears no leader either: it campaigns again and again, and its higher terms depose one leader after another.</source>
        <translation>S1 收不到多数派的消息，于是退位；另一台服务器成为领导者，提交了积压的命令（博士论文 6.2 节）。但 S1 依然失聪，也收不到领导者的消息：它一再参选，凭更高的任期推翻一个又一个领导者。</translation>
    </message>
    <message>
        <source>S1 leads and has gone deaf: what it sends arrives, and no answer comes back</source>
        <translation>领导者 S1 失聪了：它发的消息都能送达，却收不到任何回复</translation>
    </message>
    <message>
        <source>S3 leads term 2 and has committed the command</source>
        <translation>S3 是任期 2 的领导者，已提交这条命令</translation>
    </message>
    <message>
        <source>S1 hears no leader and campaigns; its term 3 deposes S3</source>
        <translation>S1 收不到领导者的消息，于是参选；它的任期 3 推翻了 S3</translation>
    </message>
    <message>
        <source>Two seconds after the links broke S1 has deposed three leaders, and still campaigns</source>
        <translation>链路断开两秒后，S1 已推翻三个领导者，还在继续参选</translation>
    </message>
    <message>
        <source>A deaf leader, with CheckQuorum and PreVote</source>
        <translation>失聪的领导者，启用 CheckQuorum 和 PreVote</translation>
    </message>
    <message>
        <source>S1 hears no majority and steps down. Then it asks before it campaigns; no answer reaches it, so its term stays the same, and it disrupts nothing. When it hears again, it follows (dissertation, sections 6.2 and 9.6).</source>
        <translation>S1 收不到多数派的消息，于是退位。此后它参选前先询问；由于收不到回复，它的任期保持不变，不会造成任何干扰。重新能收到消息后，它就跟随领导者（博士论文 6.2 节和 9.6 节）。</translation>
    </message>
    <message>
        <source>Two seconds later S3 still leads; S1 asks and asks, and is still in term 1</source>
        <translation>两秒后 S3 仍是领导者；S1 问了又问，仍处于任期 1</translation>
    </message>
    <message>
        <source>S1 hears again, follows, and has the command</source>
        <translation>S1 又能收到消息了，它跟随领导者，也拿到了命令</translation>
    </message>
    <message>
        <source>A deaf leader</source>
        <translation>失聪的领导者</translation>
    </message>
    <message>
        <source>What S1 sends arrives, but nothing that the others send reaches it. Its heartbeats keep them from campaigning, and without their answers it can commit nothing: the cluster stands still (§5.2, §5.3).</source>
        <translation>S1 发的消息都能送达，其他服务器发的却一条也到不了它那里。它的心跳让别的服务器不会参选，而没有它们的回复，它又什么都提交不了：集群陷入停滞（§5.2、§5.3）。</translation>
    </message>
    <message>
        <source>All three hold the command, but the answers to S1 are lost</source>
        <translation>三台都持有这条命令，但发给 S1 的回复丢失了</translation>
    </message>
    <message>
        <source>Two seconds later the command is on every server, and not committed</source>
        <translation>两秒后，每台服务器都有这条命令，它却仍未提交</translation>
    </message>
    <message>
        <source>Rule off: a leader deletes its own entries</source>
        <translation>省去规则：领导者删除自己的条目</translation>
    </message>
    <message>
        <source>S1 has appended x=1 and reaches nobody. At its next heartbeat it deletes the entry, instead of sending it again: Leader Append-Only is broken (§5.3; Leaders 2).</source>
        <translation>S1 已追加 x=1，却联系不上任何服务器。下一次心跳时，它没有重发，而是删除了这个条目：“领导者只追加”被违反（§5.3；领导者 2）。</translation>
    </message>
    <message>
        <source>S1 has appended x=1, which reaches nobody</source>
        <translation>S1 已追加 x=1，但谁也收不到</translation>
    </message>
    <message>
        <source>S1 has deleted it while it leads</source>
        <translation>S1 身为领导者，却删除了它</translation>
    </message>
    <message>
        <source>Rule off: a candidate that asks again is denied</source>
        <translation>省去规则：候选人再次请求会被拒绝</translation>
    </message>
    <message>
        <source>S2 votes for S1, and the answer is lost. S1 asks again, and S2 says no: it has already voted, for S1. With S3 down, nobody leads (§5.2, §5.5).</source>
        <translation>S2 投票给 S1，但回复丢失了。S1 再次请求，S2 却拒绝，理由是已经投过票，而那一票正是投给 S1 的。S3 又已宕机，于是没有领导者（§5.2、§5.5）。</translation>
    </message>
    <message>
        <source>S2 has voted for S1, but the answer is lost</source>
        <translation>S2 已投票给 S1，但回复丢失了</translation>
    </message>
    <message>
        <source>S1 has asked again, and S2 has said no</source>
        <translation>S1 再次请求，S2 拒绝了</translation>
    </message>
    <message>
        <source>Servers that hear from a leader ignore a disruptive server</source>
        <translation>能收到领导者消息的服务器不理会干扰者</translation>
    </message>
    <message>
        <source>The same as before, with leader stickiness (§6, last paragraph; dissertation, section 4.2.3): S2 and S3 have heard from S4 again when S1 asks for their votes, and S4 leads: all three ignore S1, and its removal is completed.</source>
        <translation>与前一个相同，但启用了领导者粘性（§6 最后一段；博士论文 4.2.3 节）：S1 请求投票时，S2 和 S3 已重新收到 S4 的消息，而 S4 自己就是领导者：三台都忽略 S1，移除得以完成。</translation>
    </message>
    <message>
        <source>S4 leads S2, S3 and itself, but no server has heard from it yet</source>
        <translation>S4 是 S2、S3 和它自己的领导者，但还没有服务器收到它的消息</translation>
    </message>
    <message>
        <source>S2 and S3 have promised their votes: S1 campaigns</source>
        <translation>S2 和 S3 已答应投票：S1 参选</translation>
    </message>
    <message>
        <source>S4 leads and ignores S1</source>
        <translation>S4 是领导者，忽略 S1</translation>
    </message>
    <message>
        <source>S1 is removed, and has deposed nobody</source>
        <translation>S1 已被移除，没有推翻任何领导者</translation>
    </message>
    <message>
        <source>A server that is being removed disrupts the cluster</source>
        <translation>正被移除的服务器干扰集群</translation>
    </message>
    <message>
        <source>S4 has removed S1 in its own log only. S1 no longer hears anything and asks first (PreVote), but its log is as good as anybody&apos;s: S2 and S3, who have not heard from S4 for a while either, promise their votes, and S4 is deposed (dissertation, figure 4.7). PreVote alone is not enough.</source>
        <translation>S4 只在自己的日志里移除了 S1。S1 再也收不到消息，于是先询问（PreVote），但它的日志不比谁差：S2 和 S3 也有一阵没收到 S4 的消息了，便答应投票，S4 因此被推翻（博士论文图 4.7）。光有 PreVote 还不够。</translation>
    </message>
    <message>
        <source>S1&apos;s higher term deposes S4, although the others had heard from S4 again</source>
        <translation>尽管其他服务器已重新收到 S4 的消息，S1 更高的任期还是推翻了 S4</translation>
    </message>
    <message>
        <source>Election priorities</source>
        <translation>选举优先级</translation>
    </message>
    <message>
        <source>When several timers run out together, the server with the highest priority campaigns; the others wait for another timeout, and then for the next lower priority. Priorities only delay, so there is a leader in the end, whichever servers are up.</source>
        <translation>多个计时器同时到期时，由优先级最高的服务器参选；其余的再等一次超时，然后轮到低一级的优先级。优先级只会推迟参选，所以不论哪些服务器在运行，最终总会有领导者。</translation>
    </message>
    <message>
        <source>S1 and S2 have timed out, and leave the election to S3</source>
        <translation>S1 和 S2 已超时，把这次选举让给 S3</translation>
    </message>
    <message>
        <source>S3 leads, as it should</source>
        <translation>S3 理所当然是领导者</translation>
    </message>
    <message>
        <source>Without S3 nobody campaigns in the first timeout</source>
        <translation>没有 S3，第一次超时时谁都不参选</translation>
    </message>
    <message>
        <source>In the second, S2 no longer waits for S3; S1 waits for S2</source>
        <translation>第二次超时，S2 不再等 S3；S1 则等 S2</translation>
    </message>
    <message>
        <source>S3 is back and follows: a priority deposes no leader</source>
        <translation>S3 已回来，成为跟随者：优先级不会推翻领导者</translation>
    </message>
    <message>
        <source>A voter with an empty log stalls the cluster</source>
        <translation>日志为空的投票成员让集群停滞</translation>
    </message>
    <message>
        <source>S4 votes although it holds nothing yet. When S3 fails, three of four are S1, S2 and S4, and no command is committed before S4 has the whole log (dissertation, figure 4.4). New servers therefore learn first.</source>
        <translation>S4 还没有任何条目，却已参与投票。S3 故障后，四台中的三台只能是 S1、S2 和 S4，在 S4 拿到完整日志之前，任何命令都无法提交（博士论文图 4.4）。所以新服务器要先当学习者。</translation>
    </message>
    <message>
        <source>S3 has stopped; S4&apos;s log is empty, and S4 votes</source>
        <translation>S3 已停止；S4 的日志为空，却参与投票</translation>
    </message>
    <message>
        <source>S1 and S2 hold the command: two of four</source>
        <translation>S1 和 S2 持有这条命令：四台中的两台</translation>
    </message>
    <message>
        <source>S4 holds the whole log: only now is the command committed</source>
        <translation>S4 有了完整的日志：命令这才提交</translation>
    </message>
    <message>
        <source>A command that is sent twice is executed once</source>
        <translation>命令发送两次，只执行一次</translation>
    </message>
    <message>
        <source>The answer to a client&apos;s command is lost. The client cannot know whether it was executed and sends it again, with the same serial number. It is in the log twice, but the servers find its number among the session&apos;s answers and execute it once: the newer value that somebody else set meanwhile is kept (§8).</source>
        <translation>客户端命令的回复丢失了。客户端无从知道命令是否已执行，于是用相同的序号再发一次。命令在日志里出现两次，但服务器在会话保存的结果中查到了这个序号，只执行一次：其间别人写入的新值得以保留（§8）。</translation>
    </message>
    <message>
        <source>S1 leads, and C1&apos;s session is in the log</source>
        <translation>S1 是领导者，C1 的会话已写入日志</translation>
    </message>
    <message>
        <source>C1&apos;s first command is about to arrive</source>
        <translation>C1 的第一条命令即将送达</translation>
    </message>
    <message>
        <source>S1 has executed it: k1 is 1. Its answer is lost</source>
        <translation>S1 已执行这条命令：k1 是 1。它的回复丢失了</translation>
    </message>
    <message>
        <source>Somebody else has set k1 to 2</source>
        <translation>别人已把 k1 设为 2</translation>
    </message>
    <message>
        <source>C1 has no answer and has sent the command again, with the same number</source>
        <translation>C1 没收到回复，用相同的序号重发了命令</translation>
    </message>
    <message>
        <source>The command is in the log twice, but S1 skips the second: k1 is still 2</source>
        <translation>命令在日志里出现两次，但 S1 跳过了第二次：k1 仍是 2</translation>
    </message>
    <message>
        <source>C1 has the stored answer, and k1 is still 2</source>
        <translation>C1 收到了保存的结果，k1 仍是 2</translation>
    </message>
    <message>
        <source>Without sessions a command that is sent twice is executed twice</source>
        <translation>没有会话，命令发送两次就执行两次</translation>
    </message>
    <message>
        <source>The same as “A command that is sent twice is executed once”, but clients have no sessions. The servers cannot tell the second copy of the command from a new one and execute it again: the newer value that somebody else set meanwhile is lost (§8).</source>
        <translation>与“命令发送两次，只执行一次”相同，但客户端没有会话。服务器分不清重发的命令和新命令，于是又执行一次：其间别人写入的新值丢失了（§8）。</translation>
    </message>
    <message>
        <source>S1 leads</source>
        <translation>S1 是领导者</translation>
    </message>
    <message>
        <source>C1&apos;s command is about to arrive</source>
        <translation>C1 的命令即将送达</translation>
    </message>
    <message>
        <source>C1 has no answer and has sent the command again</source>
        <translation>C1 没收到回复，重发了命令</translation>
    </message>
    <message>
        <source>S1 executes the command again, and k1 is 1 once more</source>
        <translation>S1 再次执行这条命令，k1 又变回 1</translation>
    </message>
    <message>
        <source>It was executed again: k1 is 1, and the newer 2 is lost</source>
        <translation>命令又执行了一次：k1 是 1，较新的值 2 丢失了</translation>
    </message>
    <message>
        <source>Fewer than half may be down</source>
        <translation>宕机的必须少于半数</translation>
    </message>
    <message>
        <source>Of five servers, two may stop and the others go on; a third may not: a majority is counted from all servers, not from those that run (§5.2).</source>
        <translation>五台服务器中停掉两台，其余的照常工作；再停第三台就不行了：多数派按全部服务器计算，而不是按正在运行的计算（§5.2）。</translation>
    </message>
    <message>
        <source>Three of five are a majority: S1 leads, and commits</source>
        <translation>五台中的三台构成多数派：S1 是领导者，照常提交</translation>
    </message>
    <message>
        <source>Two votes of five are not a majority: only S1 and S2 run, so S2 cannot lead</source>
        <translation>五票中的两票不构成多数派：只有 S1 和 S2 在运行，所以 S2 当不了领导者</translation>
    </message>
    <message>
        <source>With S3 back the cluster goes on</source>
        <translation>有了 S3 归队，集群继续工作</translation>
    </message>
    <message>
        <source>Figure 7 with accelerated back-off</source>
        <translation>图 7，启用快速回退</translation>
    </message>
    <message>
        <source>The same logs, but a refusal says where the logs may agree: one refusal per follower is enough (§5.3).</source>
        <translation>日志还是那些，但拒绝时会说明双方的日志可能在哪里一致：每个跟随者拒绝一次就够了（§5.3）。</translation>
    </message>
    <message>
        <source>Figure 7: the leader of term 8 and the logs followers may have</source>
        <translation>图 7：任期 8 的领导者，以及跟随者可能持有的日志</translation>
    </message>
    <message>
        <source>A follower refuses entries where its log differs, and names the term that it has there</source>
        <translation>跟随者在日志不一致处拒绝条目，并告知自己在那里的任期</translation>
    </message>
    <message>
        <source>S1 skips that whole term</source>
        <translation>S1 跳过那一整个任期</translation>
    </message>
    <message>
        <source>All seven logs are equal, after far fewer messages</source>
        <translation>七份日志全部相同，所用的消息少得多</translation>
    </message>
    <message>
        <source>Figure 7, one follower at a time</source>
        <translation>图 7，逐个处理跟随者</translation>
    </message>
    <message>
        <source>The leader and the logs of Figure 7. S1 reaches the followers a to f one after another, and makes each log match its own (§5.3).</source>
        <translation>图 7 中的领导者和各份日志。S1 依次联系跟随者 a 到 f，让每份日志都与自己的一致（§5.3）。</translation>
    </message>
    <message>
        <source>a has what it lacked, after one refusal</source>
        <translation>拒绝一次之后，a 补齐了缺少的条目</translation>
    </message>
    <message>
        <source>b has what it lacked, after six refusals</source>
        <translation>拒绝六次之后，b 补齐了缺少的条目</translation>
    </message>
    <message>
        <source>c has lost one entry, and four of seven hold index 11</source>
        <translation>c 丢掉了一个条目，七台中有四台持有索引 11</translation>
    </message>
    <message>
        <source>d has lost both entries of term 7</source>
        <translation>d 丢掉了任期 7 的两个条目</translation>
    </message>
    <message>
        <source>e has lost its entries from index 6 on</source>
        <translation>e 丢掉了从索引 6 起的条目</translation>
    </message>
    <message>
        <source>f has lost its entries from index 4 on, and all seven logs are equal</source>
        <translation>f 丢掉了从索引 4 起的条目，七份日志全部相同</translation>
    </message>
    <message>
        <source>Figure 7: logs of every kind</source>
        <translation>图 7：各种各样的日志</translation>
    </message>
    <message>
        <source>S1 becomes leader in term 8. Followers may lack entries (a, b), hold extra ones (c, d), or both (e, f); the leader makes every log match its own (§5.3).</source>
        <translation>S1 在任期 8 成为领导者。跟随者可能缺少条目（a、b），可能多出条目（c、d），也可能两者兼有（e、f）；领导者让每份日志都与自己的一致（§5.3）。</translation>
    </message>
    <message>
        <source>A follower refuses entries where its log differs from that of S1</source>
        <translation>跟随者在日志与 S1 不一致处拒绝条目</translation>
    </message>
    <message>
        <source>After each refusal S1 tries one entry earlier</source>
        <translation>每被拒绝一次，S1 就往前退一个条目再试</translation>
    </message>
    <message>
        <source>All seven logs are equal: what differed was never committed</source>
        <translation>七份日志全部相同：不一致的部分从未提交过</translation>
    </message>
    <message>
        <source>Figure 8 (d): an entry on a majority is overwritten</source>
        <translation>图 8（d）：多数派持有的条目被覆盖</translation>
    </message>
    <message>
        <source>An entry of an older term that a majority holds can still be lost. That is why leaders commit only entries of their own term by counting (§5.4.2).</source>
        <translation>旧任期的条目即使已被多数派持有，仍有可能丢失。所以领导者只对自己任期的条目靠统计副本数来提交（§5.4.2）。</translation>
    </message>
    <message>
        <source>(a) S1 leads term 2; index 2 is on S1 and S2</source>
        <translation>（a）S1 是任期 2 的领导者；S1 和 S2 持有索引 2</translation>
    </message>
    <message>
        <source>(b) S1 crashed; S5 leads term 3 with S3 and S4 and appends a different entry at index 2</source>
        <translation>（b）S1 已崩溃；S5 在 S3 和 S4 的支持下担任任期 3 的领导者，在索引 2 处追加了不同的条目</translation>
    </message>
    <message>
        <source>(c) Index 2 of term 2 is on a majority, and still not committed</source>
        <translation>（c）任期 2 的索引 2 已被多数派持有，但仍未提交</translation>
    </message>
    <message>
        <source>(d) S5 wins term 5 and overwrites index 2 on S2 and S3</source>
        <translation>（d）S5 赢得任期 5，覆盖了 S2 和 S3 上的索引 2</translation>
    </message>
    <message>
        <source>Figure 8 (e): an entry of the leader&apos;s own term commits all before it</source>
        <translation>图 8（e）：领导者本任期的条目带动之前的条目全部提交</translation>
    </message>
    <message>
        <source>If S1 replicates its entry of term 4 to a majority before it crashes, that entry is committed and index 2 with it: S5 cannot win any more (§5.4.2).</source>
        <translation>如果 S1 在崩溃前把任期 4 的条目复制到多数派，该条目就会提交，索引 2 也随之提交：S5 再也无法获胜（§5.4.2）。</translation>
    </message>
    <message>
        <source>(e) The entry of term 4 is on a majority: committed, and all before it</source>
        <translation>（e）任期 4 的条目已被多数派持有：它和之前的条目全部提交</translation>
    </message>
    <message>
        <source>Only S4 votes for S5</source>
        <translation>只有 S4 投票给 S5</translation>
    </message>
    <message>
        <source>Figure 8: an entry on a majority, and what can become of it</source>
        <translation>图 8：多数派持有的条目会有怎样的结局</translation>
    </message>
    <message>
        <source>Steps (a) to (c) lead to an entry of term 2 on a majority. In the main branch S5 overwrites it (d); in the other one S1 first replicates an entry of its own term, and both are committed (e) (§5.4.2).</source>
        <translation>经过步骤（a）到（c），任期 2 的一个条目被多数派持有。在主分支中，S5 将它覆盖（d）；在另一个分支中，S1 先复制了本任期的条目，两个条目都得以提交（e）（§5.4.2）。</translation>
    </message>
    <message>
        <source>The first election</source>
        <translation>第一次选举</translation>
    </message>
    <message>
        <source>Three followers, no leader. S1&apos;s election timer runs out first; it asks for votes and wins (§5.2).</source>
        <translation>三个跟随者，没有领导者。S1 的选举计时器最先到期；它请求投票并获胜（§5.2）。</translation>
    </message>
    <message>
        <source>Three followers and no leader</source>
        <translation>三个跟随者，没有领导者</translation>
    </message>
    <message>
        <source>S1 has the votes of a majority: it leads term 1</source>
        <translation>S1 得到多数派的选票：它是任期 1 的领导者</translation>
    </message>
    <message>
        <source>S2 and S3 have heard from S1, and follow it</source>
        <translation>S2 和 S3 收到了 S1 的消息，开始跟随它</translation>
    </message>
    <message>
        <source>From one log to five</source>
        <translation>从一份日志到五份</translation>
    </message>
    <message>
        <source>An entry travels from S1 to the others, S1 commits it, and the next leader finds out what S4 and S5 lack by the consistency check (§5.3).</source>
        <translation>一个条目从 S1 传到其他服务器，S1 将它提交，下一任领导者通过一致性检查找出 S4 和 S5 缺少什么（§5.3）。</translation>
    </message>
    <message>
        <source>Index 1 is on two of five servers</source>
        <translation>五台服务器中有两台持有索引 1</translation>
    </message>
    <message>
        <source>S1&apos;s entry is on three of five servers: committed</source>
        <translation>五台服务器中三台持有 S1 的条目：已提交</translation>
    </message>
    <message>
        <source>S1 has stopped; S4 and S5 hold nothing</source>
        <translation>S1 已停止；S4 和 S5 没有任何条目</translation>
    </message>
    <message>
        <source>S2 leads and asks whether the logs agree at its last index</source>
        <translation>S2 是领导者，询问各份日志在它的最后一个索引处是否一致</translation>
    </message>
    <message>
        <source>The logs agree again</source>
        <translation>各份日志重新一致</translation>
    </message>
    <message>
        <source>Five milliseconds of randomness</source>
        <translation>五毫秒的随机性</translation>
    </message>
    <message>
        <source>The leader crashes. With election timeouts of exactly 150 ms all timers run out together, and the vote is split again and again. With 150 to 155 ms there is soon a leader, and again after the next crash: a little randomness is enough (§9.3, Figure 16).</source>
        <translation>领导者崩溃。如果选举超时都恰好是 150 ms，所有计时器就会同时到期，选票一再被瓜分。改为 150 到 155 ms，很快就有了领导者，再次崩溃后也是如此：一点点随机性就够了（§9.3，图 16）。</translation>
    </message>
    <message>
        <source>S1 has crashed. Every election timeout is 150 ms</source>
        <translation>S1 已崩溃。所有选举超时都是 150 ms</translation>
    </message>
    <message>
        <source>All four campaign at once, and each votes for itself</source>
        <translation>四台同时参选，各自投票给自己</translation>
    </message>
    <message>
        <source>Ten seconds and 66 elections later, there is still no leader</source>
        <translation>过了十秒、66 次选举，仍然没有领导者</translation>
    </message>
    <message>
        <source>Timeouts of 150 to 155 ms: S3 leads after 160 ms</source>
        <translation>超时为 150 到 155 ms：160 ms 后 S3 就是领导者了</translation>
    </message>
    <message>
        <source>S3 crashes as well</source>
        <translation>S3 也崩溃了</translation>
    </message>
    <message>
        <source>This time S5 leads a tenth of a second later</source>
        <translation>这一次，只过了十分之一秒，S5 就是领导者了</translation>
    </message>
    <message>
        <source>Rule off: a candidate gives its own vote away</source>
        <translation>省去规则：候选人把自己的票又投给别人</translation>
    </message>
    <message>
        <source>S1 and S3 count themselves and still vote for each other. Both win term 1: Election Safety is broken (§5.2; Candidates 1).</source>
        <translation>S1 和 S3 都算上了自己的一票，却还投票给对方。两台都赢得任期 1：选举安全性被违反（§5.2；候选人 1）。</translation>
    </message>
    <message>
        <source>S1 and S3 both ask for votes, and can still give away their own</source>
        <translation>S1 和 S3 都在请求投票，而且还能把自己的票投出去</translation>
    </message>
    <message>
        <source>Each has voted for itself and for the other: both lead term 1</source>
        <translation>两台都既投给自己又投给对方：它们都是任期 1 的领导者</translation>
    </message>
    <message>
        <source>Rule off: a term does not survive a crash</source>
        <translation>省去规则：任期在崩溃后丢失</translation>
    </message>
    <message>
        <source>S2 votes for S1 in term 1 and crashes. It comes back in term 0, so term 1 is new to it, and it votes again: Election Safety is broken (Figure 2, persistent state).</source>
        <translation>S2 在任期 1 投票给 S1，随后崩溃。它回来时处于任期 0，任期 1 对它来说是新的，于是再次投票：选举安全性被违反（图 2，持久状态）。</translation>
    </message>
    <message>
        <source>S1 leads term 1 with the vote of S2</source>
        <translation>S1 凭 S2 的选票当上任期 1 的领导者</translation>
    </message>
    <message>
        <source>S2 has crashed and is back, in term 0</source>
        <translation>S2 崩溃后已回来，处于任期 0</translation>
    </message>
    <message>
        <source>S2 has voted in term 1 once more: S1 and S3 both lead it</source>
        <translation>S2 在任期 1 又投了一次票：S1 和 S3 都是该任期的领导者</translation>
    </message>
    <message>
        <source>One write for many commands, and a limit</source>
        <translation>多条命令一次写盘，以及一个上限</translation>
    </message>
    <message>
        <source>Writing to a disk takes time. With batching, commands that come while the disk is busy share the next write. And a leader that cannot commit, here because its followers are cut off, takes three commands and then refuses: clients know at once, and nothing piles up.</source>
        <translation>写盘需要时间。启用批处理后，磁盘忙碌期间到来的命令合并到下一次写入。另外，无法提交的领导者（这里是因为跟随者被隔离）接受三条命令后就开始拒绝：客户端马上就能知道，命令也不会积压。</translation>
    </message>
    <message>
        <source>S1 writes the first command to its disk</source>
        <translation>S1 把第一条命令写入磁盘</translation>
    </message>
    <message>
        <source>Two more came meanwhile: they share the next write</source>
        <translation>其间又来了两条：它们合并到下一次写入</translation>
    </message>
    <message>
        <source>Three commands wait for a majority that S1 cannot reach</source>
        <translation>三条命令在等多数派，而 S1 联系不上多数派</translation>
    </message>
    <message>
        <source>The fourth is refused: the limit is three uncommitted commands</source>
        <translation>第四条被拒绝：未提交的命令最多三条</translation>
    </message>
    <message>
        <source>The network is healed, all three are committed, and there is room again</source>
        <translation>网络修复，三条命令全部提交，又有空位了</translation>
    </message>
    <message>
        <source>Half a partition, with PreVote</source>
        <translation>半个分区，启用 PreVote</translation>
    </message>
    <message>
        <source>S1 asks before it campaigns. S2 hears the leader and says no: S3 stays leader (dissertation, section 9.6).</source>
        <translation>S1 参选前先询问。S2 能收到领导者的消息，所以拒绝：S3 仍是领导者（博士论文 9.6 节）。</translation>
    </message>
    <message>
        <source>S3 leads</source>
        <translation>S3 是领导者</translation>
    </message>
    <message>
        <source>S1 and S3 do not hear each other; S2 hears both</source>
        <translation>S1 和 S3 互不相通；S2 与两者都相通</translation>
    </message>
    <message>
        <source>Two seconds later S3 still leads term 1: S2 hears it, and S1 may not campaign</source>
        <translation>两秒后 S3 仍是任期 1 的领导者：S2 能收到它的消息，S1 不得参选</translation>
    </message>
    <message>
        <source>Half a partition</source>
        <translation>半个分区</translation>
    </message>
    <message>
        <source>S1 and S3 cannot hear each other, S2 hears both. Whichever of the two leads, the other deposes it; only S2 can lead undisturbed (dissertation, section 9.6).</source>
        <translation>S1 和 S3 互不相通，S2 与两者都相通。这两台无论谁当领导者，都会被另一台推翻；只有 S2 能安稳地当下去（博士论文 9.6 节）。</translation>
    </message>
    <message>
        <source>Two seconds later S2 leads: both others hear it</source>
        <translation>两秒后领导者是 S2：另外两台都能收到它的消息</translation>
    </message>
    <message>
        <source>Rule off: half of the votes are enough</source>
        <translation>省去规则：半数选票就够</translation>
    </message>
    <message>
        <source>S1 wins with two of five votes, and S3 with the other three: Election Safety is broken (§5.2; Candidates 2).</source>
        <translation>S1 凭五票中的两票获胜，S3 凭另外三票也获胜：选举安全性被违反（§5.2；候选人 2）。</translation>
    </message>
    <message>
        <source>S1 leads term 1 with two of five votes</source>
        <translation>S1 凭五票中的两票当上任期 1 的领导者</translation>
    </message>
    <message>
        <source>S3 has the other three: S1 and S3 both lead term 1</source>
        <translation>S3 得到另外三票：S1 和 S3 都是任期 1 的领导者</translation>
    </message>
    <message>
        <source>Rule off: a heartbeat clears the vote</source>
        <translation>省去规则：心跳会清除投票记录</translation>
    </message>
    <message>
        <source>S2 votes for S1. S1 wins, and its heartbeat makes S2 forget the vote, so that S3 gets it too, in the same term: Election Safety is broken (§5.2).</source>
        <translation>S2 投票给 S1。S1 获胜，它的心跳让 S2 忘了投过票，于是 S3 在同一任期也得到这一票：选举安全性被违反（§5.2）。</translation>
    </message>
    <message>
        <source>The heartbeat of S1 has cleared the vote of S2</source>
        <translation>S1 的心跳清除了 S2 的投票记录</translation>
    </message>
    <message>
        <source>S2 has voted again: S1 and S3 both lead term 1</source>
        <translation>S2 再次投票：S1 和 S3 都是任期 1 的领导者</translation>
    </message>
    <message>
        <source>Figure 16, top: how random must timeouts be?</source>
        <translation>图 16 上半部分：超时需要多随机？</translation>
    </message>
    <message>
        <source>The leader crashes three times with each of three ranges of election timeouts; the red lines on the timeline show how long nobody led (§5.6, §9.3).</source>
        <translation>在三种选举超时范围下，领导者各崩溃三次；时间轴上的红线表示没有领导者的时间有多长（§5.6、§9.3）。</translation>
    </message>
    <message>
        <source>Election timeouts are now 150 to 155 ms</source>
        <translation>选举超时现在是 150 到 155 ms</translation>
    </message>
    <message>
        <source>Election timeouts are now 150 to 200 ms</source>
        <translation>选举超时现在是 150 到 200 ms</translation>
    </message>
    <message>
        <source>Election timeouts are now 150 to 300 ms</source>
        <translation>选举超时现在是 150 到 300 ms</translation>
    </message>
    <message>
        <source>All nine crashes are over</source>
        <translation>九次崩溃全部结束</translation>
    </message>
    <message>
        <source>Rule off: a yes from a lower term is ignored</source>
        <translation>省去规则：忽略来自较低任期的同意</translation>
    </message>
    <message>
        <source>S1 is in term 5, the others are in term 1. They would vote for S1 and say so, each in its own term. S1 ignores what is below term 5, however often it asks (dissertation, section 9.6).</source>
        <translation>S1 处于任期 5，其他服务器处于任期 1。它们愿意投票给 S1，也各自带着自己的任期这样回复了。但不管问多少次，低于任期 5 的回复 S1 一概忽略（博士论文 9.6 节）。</translation>
    </message>
    <message>
        <source>S1 asks whether it could win term 6</source>
        <translation>S1 询问自己能否拿下任期 6</translation>
    </message>
    <message>
        <source>S2 and S3 have said yes three times, and S1 still waits for a yes</source>
        <translation>S2 和 S3 已同意三次，S1 却还在等它们同意</translation>
    </message>
    <message>
        <source>Rule off: a candidate ignores the leader</source>
        <translation>省去规则：候选人不理会领导者</translation>
    </message>
    <message>
        <source>S1 leads term 2 with the vote of S2. S3, a candidate of the same term, hears from S1 and stays one. Its next request deposes S1, and nobody leads (§5.2; Candidates 3).</source>
        <translation>S1 凭 S2 的选票当上任期 2 的领导者。同一任期的候选人 S3 收到了 S1 的消息，却继续当候选人。它的下一次请求推翻了 S1，于是没有领导者（§5.2；候选人 3）。</translation>
    </message>
    <message>
        <source>S1 leads term 2; S3 is a candidate of that term, and stays one</source>
        <translation>S1 是任期 2 的领导者；S3 是该任期的候选人，而且不肯放弃</translation>
    </message>
    <message>
        <source>S3 has begun term 3 and cannot win: S1 had to step down for nothing</source>
        <translation>S3 开启了任期 3，却无法胜出：S1 已退位，却毫无意义</translation>
    </message>
    <message>
        <source>The leader leaves the cluster</source>
        <translation>领导者离开集群</translation>
    </message>
    <message>
        <source>S1, S2 and S3 become S2, S3 and S4 by joint consensus (§6). S4 learns first; then majorities of the old and of the new voters decide together; and when the new configuration is committed S1, which is not in it, steps down.</source>
        <translation>通过联合共识，S1、S2、S3 变为 S2、S3、S4（§6）。S4 先当学习者；然后由新旧投票成员各自的多数派共同决定；新配置提交后，不在其中的 S1 退位。</translation>
    </message>
    <message>
        <source>S4 is new: it is a learner before it votes</source>
        <translation>S4 是新来的：先当学习者，再参与投票</translation>
    </message>
    <message>
        <source>S4 has heard from the leader</source>
        <translation>S4 已收到领导者的消息</translation>
    </message>
    <message>
        <source>The new configuration is committed, and S1 has stepped down</source>
        <translation>新配置已提交，S1 已退位</translation>
    </message>
    <message>
        <source>S2 leads S3 and S4</source>
        <translation>S2 是 S3 和 S4 的领导者</translation>
    </message>
    <message>
        <source>Rule off: entries after a conflict stay</source>
        <translation>省去规则：保留冲突之后的条目</translation>
    </message>
    <message>
        <source>S3 replaces the entry at index 2 with S1&apos;s, but keeps its old entry at index 3. S2 still has both old entries: Log Matching is broken (§5.3; AppendEntries, receiver 3).</source>
        <translation>S3 用 S1 的条目替换了索引 2，却保留了索引 3 处的旧条目。S2 仍持有这两个旧条目：日志匹配被违反（§5.3；AppendEntries，接收方 3）。</translation>
    </message>
    <message>
        <source>S3 holds S1&apos;s entry at index 2, and its own old entry after it</source>
        <translation>S3 在索引 2 处是 S1 的条目，后面却是自己的旧条目</translation>
    </message>
    <message>
        <source>A late duplicate deletes nothing</source>
        <translation>迟到的重复消息不会删除任何条目</translation>
    </message>
    <message>
        <source>An AppendEntries is delayed and sent again. When the first one arrives at last, the follower already holds more; it deletes nothing, as nothing conflicts (§5.3, AppendEntries, receiver 3).</source>
        <translation>一条 AppendEntries 被延迟，于是重发。等第一条终于送达，跟随者已持有更多条目；由于没有冲突，它什么也不删（§5.3，AppendEntries，接收方 3）。</translation>
    </message>
    <message>
        <source>S1 sends x=1 to both; the message to S2 will be late</source>
        <translation>S1 把 x=1 发给另外两台；发给 S2 的消息会迟到</translation>
    </message>
    <message>
        <source>S2 has x=1 from a second message, and x=2 is on its way</source>
        <translation>S2 从第二条消息得到了 x=1，x=2 正在途中</translation>
    </message>
    <message>
        <source>The late message carries nothing that S2 lacks</source>
        <translation>迟到的消息里没有 S2 缺少的内容</translation>
    </message>
    <message>
        <source>The leader crashes and comes back</source>
        <translation>领导者崩溃后又回来</translation>
    </message>
    <message>
        <source>The others elect a new leader and go on. The old one restarts as a follower and gets what it missed (§5.2, §5.5).</source>
        <translation>其他服务器选出新领导者，继续工作。旧领导者以跟随者身份重启，补上错过的内容（§5.2、§5.5）。</translation>
    </message>
    <message>
        <source>S1 has crashed; nobody sends heartbeats any more</source>
        <translation>S1 已崩溃；再没有谁发送心跳</translation>
    </message>
    <message>
        <source>S1 is back: a follower that knows its term, its vote and its log, and nothing else</source>
        <translation>S1 已回来：它是跟随者，只记得自己的任期、投票和日志</translation>
    </message>
    <message>
        <source>The leader replicates while it writes to disk</source>
        <translation>领导者边写盘边复制</translation>
    </message>
    <message>
        <source>A leader may send entries while its own disk is still writing them. It counts itself only once they are there; the followers alone can be a majority without it (dissertation, 10.2.1).</source>
        <translation>领导者可以在自己的磁盘还没写完时就发送条目。条目落盘后，它才把自己算上；没有它，单靠跟随者也能构成多数派（博士论文 10.2.1 节）。</translation>
    </message>
    <message>
        <source>The entry is in flight, and S1&apos;s slow disk does not hold it yet</source>
        <translation>条目已在途，S1 的慢速磁盘还没写完</translation>
    </message>
    <message>
        <source>S2 and S3 hold it: it is committed before S1 has written it</source>
        <translation>S2 和 S3 已持有：S1 还没写完，条目就提交了</translation>
    </message>
    <message>
        <source>Now S3 is slow as well: only S2 has answered, and S1 does not count itself</source>
        <translation>现在 S3 也变慢了：只有 S2 回复了，而 S1 不把自己算上</translation>
    </message>
    <message>
        <source>A leader transfers its leadership</source>
        <translation>领导者转移领导权</translation>
    </message>
    <message>
        <source>S1 takes no more commands, brings S3 up to date and tells it to campaign at once (dissertation, section 3.10): the cluster is without a leader for one round of messages only.</source>
        <translation>S1 不再接受命令，先让 S3 追上，再通知它立即参选（博士论文 3.10 节）：集群没有领导者的时间只有一轮消息。</translation>
    </message>
    <message>
        <source>S3 must catch up first</source>
        <translation>S3 必须先追上</translation>
    </message>
    <message>
        <source>S3 holds every entry and is told to campaign</source>
        <translation>S3 已持有全部条目，被通知参选</translation>
    </message>
    <message>
        <source>S3 leads term 2</source>
        <translation>S3 是任期 2 的领导者</translation>
    </message>
    <message>
        <source>Rule off: a higher term does not depose a leader</source>
        <translation>省去规则：更高的任期不会推翻领导者</translation>
    </message>
    <message>
        <source>S2 begins term 2. S1 adopts that term and stays leader, and S2 is elected: term 2 has two leaders, and Election Safety is broken (§5.1; All servers 2).</source>
        <translation>S2 开启任期 2。S1 进入该任期，却继续当领导者，而 S2 也当选了：任期 2 出现两个领导者，选举安全性被违反（§5.1；所有服务器 2）。</translation>
    </message>
    <message>
        <source>S1 leads term 1</source>
        <translation>S1 是任期 1 的领导者</translation>
    </message>
    <message>
        <source>S1 has adopted term 2 and still leads</source>
        <translation>S1 已进入任期 2，却仍是领导者</translation>
    </message>
    <message>
        <source>S2 is elected in term 2, which S1 already leads</source>
        <translation>S2 在任期 2 当选，而 S1 已是该任期的领导者</translation>
    </message>
    <message>
        <source>A learner votes without knowing that it may</source>
        <translation>学习者还不知道自己有权投票，就投了票</translation>
    </message>
    <message>
        <source>S4 was promoted, but has not heard of it. In the configuration of S2 and S3 its vote is needed; S4 votes when asked, whatever its own configuration says (dissertation, 4.1).</source>
        <translation>S4 已被提升，但自己还不知道。按 S2 和 S3 的配置，它这一票必不可少；只要收到请求，S4 就投票，不管自己的配置怎么说（博士论文 4.1 节）。</translation>
    </message>
    <message>
        <source>All but S4 know that S4 is a voter</source>
        <translation>除了 S4 自己，大家都知道 S4 是投票成员</translation>
    </message>
    <message>
        <source>S4 thinks that it is a learner, and learners do not campaign</source>
        <translation>S4 以为自己是学习者，而学习者不参选</translation>
    </message>
    <message>
        <source>Three of four votes make S2 leader; without S4&apos;s vote nobody could lead</source>
        <translation>S2 凭四票中的三票当上领导者；没有 S4 这一票，谁也当不上</translation>
    </message>
    <message>
        <source>Rule off: a learner never votes</source>
        <translation>省去规则：学习者从不投票</translation>
    </message>
    <message>
        <source>S4 has become a voter, and does not know it yet. S2 needs three votes of four and gets no answer from S4: nobody can lead (dissertation, section 4.1).</source>
        <translation>S4 已成为投票成员，但自己还不知道。S2 需要四票中的三票，却得不到 S4 的回复：谁也当不上领导者（博士论文 4.1 节）。</translation>
    </message>
    <message>
        <source>S2 has two votes of four, and S4 does not answer</source>
        <translation>S2 得到四票中的两票，S4 不回复</translation>
    </message>
    <message>
        <source>S3 fares no better: nobody can lead</source>
        <translation>S3 也好不到哪去：谁也当不上领导者</translation>
    </message>
    <message>
        <source>A lease and clocks within their bound</source>
        <translation>租约与偏差未超限的时钟</translation>
    </message>
    <message>
        <source>S1&apos;s clock runs slow, but by less than the tenth that a lease allows for. While the lease lasts, S1 answers and nobody else can be elected; before another can be, the lease expires and S1 stops answering (dissertation, section 6.4.1).</source>
        <translation>S1 的时钟偏慢，但没超过租约容许的十分之一。租约有效期间，S1 回复读请求，别的服务器都无法当选；在别的服务器能够当选之前，租约就会到期，S1 不再回复（博士论文 6.4.1 节）。</translation>
    </message>
    <message>
        <source>S1&apos;s clock runs 5 % slow</source>
        <translation>S1 的时钟慢 5%</translation>
    </message>
    <message>
        <source>S3 heard from S1 less than an election timeout ago and ignores S2</source>
        <translation>S3 收到 S1 的消息还不到一个选举超时，所以忽略 S2</translation>
    </message>
    <message>
        <source>S2 leads and has committed a new value; S1&apos;s lease has expired</source>
        <translation>S2 是领导者，已提交新值；S1 的租约已到期</translation>
    </message>
    <message>
        <source>S1 no longer answers</source>
        <translation>S1 不再回复</translation>
    </message>
    <message>
        <source>A lease and a slow clock</source>
        <translation>租约与慢时钟</translation>
    </message>
    <message>
        <source>S1&apos;s clock runs at half speed. It shows the lease as valid when by all other clocks it has expired: S2 leads, a client has its answer, and S1 still returns the old value (dissertation, section 6.4.1). Leases are only as good as the clocks; what the clients saw is not linearizable.</source>
        <translation>S1 的时钟只有一半速度。按其他所有时钟，租约都已到期，按它的时钟却仍然有效：S2 已是领导者，一个客户端已收到回复，S1 却还在返回旧值（博士论文 6.4.1 节）。租约是否可靠全看时钟；客户端看到的结果不满足线性一致性。</translation>
    </message>
    <message>
        <source>From now on S1&apos;s clock runs at half speed</source>
        <translation>从现在起，S1 的时钟只有一半速度</translation>
    </message>
    <message>
        <source>A majority has answered S1, which renews its lease; now S1 is cut off</source>
        <translation>多数派已回复 S1，租约得以续期；现在 S1 被隔离</translation>
    </message>
    <message>
        <source>S2 leads, and a client has its answer for the new value</source>
        <translation>S2 是领导者，客户端已收到写入新值的回复</translation>
    </message>
    <message>
        <source>S1 trusts its lease and answers at once: with the old value</source>
        <translation>S1 相信自己的租约，立即回复：给出的是旧值</translation>
    </message>
    <message>
        <source>Rule off: the joint configuration ends at once</source>
        <translation>省去规则：联合配置立即结束</translation>
    </message>
    <message>
        <source>S1 appends the new configuration together with the joint one. S4 and S5 decide with S1, while S2 and S3 know of neither: Leader Completeness is broken (§6).</source>
        <translation>S1 把新配置和联合配置一起追加。S4、S5 和 S1 就做了决定，而 S2 和 S3 对两份配置都一无所知：领导者完整性被违反（§6）。</translation>
    </message>
    <message>
        <source>Without S2 and S3, S1 has committed what needed their majority</source>
        <translation>S1 撇开 S2 和 S3，提交了本需要它们那边多数派同意的内容</translation>
    </message>
    <message>
        <source>Snapshots keep logs short</source>
        <translation>快照让日志保持简短</translation>
    </message>
    <message>
        <source>After every four entries each server saves its state machine and discards the log up to there (§7). A server that restarts begins from its snapshot.</source>
        <translation>每满四个条目，各服务器就保存状态机，并丢弃到此为止的日志（§7）。服务器重启时从自己的快照开始。</translation>
    </message>
    <message>
        <source>Each server has discarded four entries</source>
        <translation>每台服务器都丢弃了四个条目</translation>
    </message>
    <message>
        <source>S2 is back: its snapshot was on its disk</source>
        <translation>S2 已回来：它的快照保存在磁盘上</translation>
    </message>
    <message>
        <source>Two commands are replicated</source>
        <translation>复制两条命令</translation>
    </message>
    <message>
        <source>The leader appends each command, sends it to all, and commits it once a majority holds it; the followers learn of it with the next message (§5.3).</source>
        <translation>领导者追加每条命令，发给所有服务器，多数派持有后就提交；跟随者从下一条消息得知此事（§5.3）。</translation>
    </message>
    <message>
        <source>S1 leads, and its no-op entry is on every server</source>
        <translation>S1 是领导者，每台服务器都有它的空操作条目</translation>
    </message>
    <message>
        <source>x=1 is committed on S1</source>
        <translation>x=1 已在 S1 上提交</translation>
    </message>
    <message>
        <source>A heartbeat tells the followers how far the log is committed</source>
        <translation>心跳告诉跟随者日志已提交到哪里</translation>
    </message>
    <message>
        <source>Lost replies do no harm</source>
        <translation>回复丢失也无妨</translation>
    </message>
    <message>
        <source>The followers store an entry, but their answers are lost. The leader sends it again; they hold it already and only answer once more (§5.5).</source>
        <translation>跟随者保存了条目，但回复丢失了。领导者重发；跟随者已经有了这个条目，只是再回复一次（§5.5）。</translation>
    </message>
    <message>
        <source>From now on, no answer reaches S1</source>
        <translation>从现在起，S1 收不到任何回复</translation>
    </message>
    <message>
        <source>Every server holds the entry; S1 does not know</source>
        <translation>每台服务器都持有这个条目；S1 却不知道</translation>
    </message>
    <message>
        <source>Answers arrive again, and S1 asks once more</source>
        <translation>回复又能送达了，S1 再问一次</translation>
    </message>
    <message>
        <source>x=1 is committed, and in each log only once</source>
        <translation>x=1 已提交，在每份日志中都只出现一次</translation>
    </message>
    <message>
        <source>A leader without a majority commits nothing</source>
        <translation>没有多数派，领导者什么也提交不了</translation>
    </message>
    <message>
        <source>S1 keeps leading two of five servers and accepts a command, but cannot commit it. The majority goes on without it, and the command is overwritten (§5.3, §5.4).</source>
        <translation>S1 仍是五台服务器中两台的领导者，它接受了一条命令，却无法提交。多数派撇开它继续工作，这条命令被覆盖（§5.3、§5.4）。</translation>
    </message>
    <message>
        <source>x=9 is on two of five servers: it waits</source>
        <translation>五台服务器中两台持有 x=9：只能等待</translation>
    </message>
    <message>
        <source>The majority has elected S3 and commits x=2</source>
        <translation>多数派已选出 S3，并提交 x=2</translation>
    </message>
    <message>
        <source>S1 and S2 give up x=9, which was never committed</source>
        <translation>S1 和 S2 放弃从未提交的 x=9</translation>
    </message>
    <message>
        <source>Rule off: commitIndex instead of lastLogIndex</source>
        <translation>省去规则：用 commitIndex 代替 lastLogIndex</translation>
    </message>
    <message>
        <source>All three have restarted with the same log, and none knows yet what is committed. Each says that its log ends at index 0, and the others, whose logs are longer, say no (§5.4.1).</source>
        <translation>三台都带着相同的日志重启，还都不知道哪些已提交。每台都说自己的日志止于索引 0，而其他服务器的日志更长，于是拒绝（§5.4.1）。</translation>
    </message>
    <message>
        <source>S1 says that its log is empty, and gets no vote</source>
        <translation>S1 说自己的日志为空，得不到选票</translation>
    </message>
    <message>
        <source>All have tried, with equal logs, and nobody can win</source>
        <translation>日志都一样，每台都试过了，却谁也无法胜出</translation>
    </message>
    <message>
        <source>Snapshots that nobody needed</source>
        <translation>谁也不需要的快照</translation>
    </message>
    <message>
        <source>S3 holds every entry, but its answers are lost, so S1 believes that S3 is behind and sends snapshots. The first leaves the entries after it in place, the second brings nothing new, and the third comes from a deposed leader (Figure 13).</source>
        <translation>S3 持有全部条目，但它的回复丢失了，S1 以为它落后，便发送快照。第一份快照保留了其后的条目，第二份没带来新内容，第三份则来自已被推翻的领导者（图 13）。</translation>
    </message>
    <message>
        <source>S1 never hears from S3, and sends it everything once more</source>
        <translation>S1 一直收不到 S3 的消息，把所有内容又发了一遍</translation>
    </message>
    <message>
        <source>S1 has discarded what it believes S3 lacks: it sends its snapshot</source>
        <translation>S1 以为 S3 缺少的条目已被自己丢弃：于是发送快照</translation>
    </message>
    <message>
        <source>S3 keeps the entry after the snapshot</source>
        <translation>S3 保留快照之后的条目</translation>
    </message>
    <message>
        <source>The same snapshot again brings S3 nothing new</source>
        <translation>同一份快照再来一次，对 S3 没有任何新内容</translation>
    </message>
    <message>
        <source>S2 leads term 2; S3 refuses the snapshot of term 1</source>
        <translation>S2 是任期 2 的领导者；S3 拒绝任期 1 的快照</translation>
    </message>
    <message>
        <source>Rule off: nextIndex is never decremented</source>
        <translation>省去规则：nextIndex 从不递减</translation>
    </message>
    <message>
        <source>S1 and S3 differ at index 2. S3 refuses what S1 sends, and S1 sends the same again. With S2 down, nothing can be committed (§5.3; Leaders 3).</source>
        <translation>S1 和 S3 在索引 2 处不同。S3 拒绝 S1 发来的内容，S1 却原样重发。S2 又已宕机，于是什么都无法提交（§5.3；领导者 3）。</translation>
    </message>
    <message>
        <source>S3 refuses: it has a different entry at index 2</source>
        <translation>S3 拒绝：它在索引 2 处的条目不同</translation>
    </message>
    <message>
        <source>S1 has tried five times at the same index, and x=1 is not committed</source>
        <translation>S1 在同一个索引处试了五次，x=1 仍未提交</translation>
    </message>
    <message>
        <source>Rule off: an old leader is obeyed</source>
        <translation>省去规则：听从旧领导者</translation>
    </message>
    <message>
        <source>S2 and S3 have committed x=2 in term 2. Then S1, which still leads term 1, gives S3 its x=1 for index 1, and S3 takes it: a different entry is applied there, and State Machine Safety is broken (§5.1; AppendEntries, receiver 1).</source>
        <translation>S2 和 S3 已在任期 2 提交 x=2。随后，仍是任期 1 领导者的 S1 把索引 1 处的 x=1 发给 S3，S3 接受了：该索引处应用了不同的条目，状态机安全性被违反（§5.1；AppendEntries，接收方 1）。</translation>
    </message>
    <message>
        <source>S2 leads term 2, and x=2 is applied on S2 and S3; S1 still leads term 1</source>
        <translation>S2 是任期 2 的领导者，S2 和 S3 已应用 x=2；S1 仍是任期 1 的领导者</translation>
    </message>
    <message>
        <source>S3 has obeyed S1, and lost x=2</source>
        <translation>S3 听从了 S1，丢掉了 x=2</translation>
    </message>
    <message>
        <source>S1 leads again, and x=1 is applied at index 1, where S2 has applied x=2</source>
        <translation>S1 又是领导者了，索引 1 处应用了 x=1，而 S2 在那里应用的是 x=2</translation>
    </message>
    <message>
        <source>An old leader returns from isolation</source>
        <translation>旧领导者从隔离中回来</translation>
    </message>
    <message>
        <source>S1 is cut off and still believes that it leads. The others elect S2; when the link heals, S1 learns of term 2 and takes their log (§5.1, §5.3).</source>
        <translation>S1 被隔离，仍以为自己是领导者。其他服务器选出 S2；链路修复后，S1 得知任期 2，并改用它们的日志（§5.1、§5.3）。</translation>
    </message>
    <message>
        <source>S1 is alone and does not know it</source>
        <translation>S1 已经落单，自己却不知道</translation>
    </message>
    <message>
        <source>Two leaders, but of different terms</source>
        <translation>两个领导者，但任期不同</translation>
    </message>
    <message>
        <source>One cut link, with PreVote and CheckQuorum</source>
        <translation>切断一条链路，启用 PreVote 和 CheckQuorum</translation>
    </message>
    <message>
        <source>S1 and S3 do not hear each other, and PreVote starves S1. CheckQuorum changes nothing: S3 hears S2, the two are a majority, and it stays leader. What helps is another leader: S3 transfers its leadership to S2, which everybody hears (dissertation, sections 3.10, 6.2 and 9.6).</source>
        <translation>S1 和 S3 互不相通，PreVote 让 S1 陷入饥饿。CheckQuorum 也无济于事：S3 能收到 S2 的消息，两台构成多数派，所以它仍是领导者。办法是换一个领导者：S3 把领导权转移给与大家都相通的 S2（博士论文 3.10 节、6.2 节和 9.6 节）。</translation>
    </message>
    <message>
        <source>S3 leads; the link between S1 and S3 breaks, and S2 hears both</source>
        <translation>S3 是领导者；S1 与 S3 之间的链路被切断，S2 与两者都相通</translation>
    </message>
    <message>
        <source>Two seconds later S3 still leads: it hears a majority. S1 still lacks the command</source>
        <translation>两秒后 S3 仍是领导者：它能收到多数派的消息。S1 仍然没有这条命令</translation>
    </message>
    <message>
        <source>S2 leads term 2</source>
        <translation>S2 是任期 2 的领导者</translation>
    </message>
    <message>
        <source>S1 hears a leader again, and has the command</source>
        <translation>S1 又能收到领导者的消息，也拿到了命令</translation>
    </message>
    <message>
        <source>One cut link, with PreVote: a server is starved</source>
        <translation>切断一条链路，启用 PreVote：一台服务器陷入饥饿</translation>
    </message>
    <message>
        <source>S1 and S3 do not hear each other; S2 hears both. S1 hears no leader, but asks before it campaigns, and S2, which hears S3, says no. So S3 stays leader, and S1 gets nothing: no heartbeat, no entry, and no vote (dissertation, section 9.6).</source>
        <translation>S1 和 S3 互不相通；S2 与两者都相通。S1 收不到领导者的消息，但它参选前先询问，而 S2 能收到 S3 的消息，所以拒绝。于是 S3 仍是领导者，S1 什么也得不到：没有心跳，没有条目，也没有选票（博士论文 9.6 节）。</translation>
    </message>
    <message>
        <source>S1 has heard no leader, and asks S2 whether it could win</source>
        <translation>S1 没收到领导者的消息，询问 S2 自己能否胜出</translation>
    </message>
    <message>
        <source>Two seconds later S3 still leads term 1, and S1 still lacks the command</source>
        <translation>两秒后 S3 仍是任期 1 的领导者，S1 仍然没有这条命令</translation>
    </message>
    <message>
        <source>One cut link, and leadership wanders</source>
        <translation>切断一条链路，领导权来回易手</translation>
    </message>
    <message>
        <source>S1 and S3 do not hear each other; S2 hears both. Whichever of the two leads, the other hears no leader and campaigns. S2 votes for it and refuses the old leader, which steps down. In 2020 a switch that had failed only in part left the etcd cluster of a large provider without a lasting leader (§5.1, §5.2).</source>
        <translation>S1 和 S3 互不相通；S2 与两者都相通。这两台无论谁当领导者，另一台都会因收不到领导者的消息而参选。S2 投票给它，并拒绝旧领导者，后者随即退位。2020 年，一台交换机发生局部故障，就曾让某大型服务商的 etcd 集群一直没有稳定的领导者（§5.1、§5.2）。</translation>
    </message>
    <message>
        <source>S1 heard no leader and has won term 2 with the vote of S2; S3 does not know</source>
        <translation>S1 收不到领导者的消息，凭 S2 的选票拿下了任期 2；S3 并不知情</translation>
    </message>
    <message>
        <source>S2 has refused S3 and named its own term 2: S3 steps down</source>
        <translation>S2 拒绝了 S3，并告知自己处于任期 2：S3 退位</translation>
    </message>
    <message>
        <source>Eight terms in two seconds: S3 and S1 have led in turn, and no server was down</source>
        <translation>两秒内八个任期：S3 和 S1 轮流当领导者，而所有服务器一直在运行</translation>
    </message>
    <message>
        <source>S3 lacks the command and cannot win any more, but its term 9 deposes S1</source>
        <translation>S3 没有这条命令，再也无法胜出，但它的任期 9 推翻了 S1</translation>
    </message>
    <message>
        <source>S2 has won term 10, and both others hear it</source>
        <translation>S2 拿下了任期 10，另外两台都能收到它的消息</translation>
    </message>
    <message>
        <source>Nobody has campaigned since: only S2 can lead undisturbed</source>
        <translation>此后再没有谁参选：只有 S2 能安稳地当领导者</translation>
    </message>
    <message>
        <source>Only one server reaches a majority, with CheckQuorum</source>
        <translation>只有一台服务器能联系上多数派，启用 CheckQuorum</translation>
    </message>
    <message>
        <source>Of five servers, S2 hears all, and the others hear only S2. S1 leads, hears no majority and steps down; S2 hears no leader any more, campaigns, and is the only one that can win. The command is committed after all (dissertation, sections 6.2 and 9.6).</source>
        <translation>五台服务器中，S2 与所有服务器相通，其余的只与 S2 相通。领导者 S1 收不到多数派的消息，于是退位；S2 再也收不到领导者的消息，于是参选，也只有它能获胜。命令终于还是提交了（博士论文 6.2 节和 9.6 节）。</translation>
    </message>
    <message>
        <source>S1 leads, and all five hear each other</source>
        <translation>S1 是领导者，五台彼此相通</translation>
    </message>
    <message>
        <source>Six links break: S2 hears everybody, the others hear only S2</source>
        <translation>六条链路被切断：S2 与所有服务器相通，其余的只与 S2 相通</translation>
    </message>
    <message>
        <source>S2 leads term 2: everybody hears it</source>
        <translation>S2 是任期 2 的领导者：大家都能收到它的消息</translation>
    </message>
    <message>
        <source>Two seconds later S2 still leads, and all five have executed the command</source>
        <translation>两秒后 S2 仍是领导者，五台都已执行这条命令</translation>
    </message>
    <message>
        <source>Only one server reaches a majority</source>
        <translation>只有一台服务器能联系上多数派</translation>
    </message>
    <message>
        <source>Of five servers, S2 hears all, and the others hear only S2. S1 leads. With PreVote the others ask before they campaign, and S2 says no, since it hears a leader. So S1 stays leader, reaches two of five, and commits nothing more (dissertation, section 9.6).</source>
        <translation>五台服务器中，S2 与所有服务器相通，其余的只与 S2 相通。S1 是领导者。启用 PreVote 后，其他服务器参选前先询问，而 S2 能收到领导者的消息，所以拒绝。于是 S1 仍是领导者，却只能覆盖五台中的两台，再也提交不了任何条目（博士论文 9.6 节）。</translation>
    </message>
    <message>
        <source>Two seconds later S1 still leads, and the command is on two of five: not committed</source>
        <translation>两秒后 S1 仍是领导者，五台中只有两台持有这条命令：未提交</translation>
    </message>
    <message>
        <source>Messages overtake each other</source>
        <translation>消息后发先至</translation>
    </message>
    <message>
        <source>The network does not keep messages in order. A later AppendEntries finds a gap and is refused; the earlier one comes when the follower already holds more, and neither deletes nor appends anything (§5.3, AppendEntries, receivers 2 to 4).</source>
        <translation>网络不保证消息的顺序。后发的 AppendEntries 遇到空缺，被拒绝；先发的那条送达时，跟随者已持有更多条目，它既不删除也不追加任何内容（§5.3，AppendEntries，接收方 2 到 4）。</translation>
    </message>
    <message>
        <source>Entry 3 overtakes entry 2 on the way to S2</source>
        <translation>在发往 S2 的途中，条目 3 超过了条目 2</translation>
    </message>
    <message>
        <source>S2 lacks entry 2 and refuses; the leader will send it again</source>
        <translation>S2 缺少条目 2，于是拒绝；领导者会重发</translation>
    </message>
    <message>
        <source>The message with entry 2 that was sent first is still in flight</source>
        <translation>最先发出的那条带条目 2 的消息仍在途</translation>
    </message>
    <message>
        <source>Every server holds each entry once, in its place</source>
        <translation>每个条目在每台服务器上都只有一份，各在其位</translation>
    </message>
    <message>
        <source>Many messages in flight</source>
        <translation>多条消息同时在途</translation>
    </message>
    <message>
        <source>With pipelining a leader does not wait for the reply to one message before it sends the next; a batch carries several entries. When one message is lost, those after it find a gap and are refused, and the leader goes back to one message at a time (dissertation, 10.2.2).</source>
        <translation>启用流水线后，领导者不等上一条消息的回复就发下一条；一批可以携带多个条目。一旦有消息丢失，后面的消息就会遇到空缺而被拒绝，领导者退回到每次只发一条（博士论文 10.2.2 节）。</translation>
    </message>
    <message>
        <source>Four messages are in flight to each follower, and none is answered yet</source>
        <translation>发往每个跟随者的消息各有四条在途，都还没有回复</translation>
    </message>
    <message>
        <source>The window is full: new commands wait. The oldest message to S3 is lost</source>
        <translation>窗口已满：新命令只能等待。发给 S3 的最早一条消息丢失</translation>
    </message>
    <message>
        <source>S3 finds a gap before the second message, and refuses it</source>
        <translation>S3 发现第二条消息之前有空缺，于是拒绝</translation>
    </message>
    <message>
        <source>The commands that waited go to S2 in batches; S3 gets one message at a time</source>
        <translation>等待中的命令成批发给 S2；发给 S3 的则每次只有一条消息</translation>
    </message>
    <message>
        <source>Rule off: a PreVote raises the term</source>
        <translation>省去规则：PreVote 会增加任期</translation>
    </message>
    <message>
        <source>S3 was cut off and comes back. It only asks whether it could win, but S1 and S2 enter the term that it asks for: S1 has to step down, which PreVote is there to prevent (dissertation, section 9.6).</source>
        <translation>S3 被隔离后又回来。它只是询问自己能否获胜，S1 和 S2 却进入了它所问的任期：S1 只得退位，而这正是 PreVote 要避免的（博士论文 9.6 节）。</translation>
    </message>
    <message>
        <source>S1 leads; S3 is cut off and lacks x=1</source>
        <translation>S1 是领导者；S3 被隔离，没有 x=1</translation>
    </message>
    <message>
        <source>S3 has only asked, and nobody leads any more</source>
        <translation>S3 只是问了一下，领导者就没了</translation>
    </message>
    <message>
        <source>A server that was cut off asks before it campaigns</source>
        <translation>被隔离的服务器参选前先询问</translation>
    </message>
    <message>
        <source>With PreVote S3 does not raise its term while it is cut off, and when it returns S1 stays leader (dissertation, section 9.6). Without it S3 would depose S1.</source>
        <translation>启用 PreVote 后，S3 在隔离期间不会增加任期，它回来时 S1 仍是领导者（博士论文 9.6 节）。否则 S3 就会推翻 S1。</translation>
    </message>
    <message>
        <source>S3 has asked twice and is still in term 1</source>
        <translation>S3 已询问两次，仍处于任期 1</translation>
    </message>
    <message>
        <source>The others say no: S1 leads, and S3&apos;s log is behind</source>
        <translation>其他服务器拒绝：S1 是领导者，而且 S3 的日志落后</translation>
    </message>
    <message>
        <source>What production systems use</source>
        <translation>生产系统的做法</translation>
    </message>
    <message>
        <source>PreVote, CheckQuorum, sessions, ReadIndex, snapshots, pipelining, batching and writes in parallel, all at once. The leader crashes while three clients send commands; another takes over, and the old one catches up from a snapshot.</source>
        <translation>PreVote、CheckQuorum、会话、ReadIndex、快照、流水线、批处理和并行写盘全部启用。三个客户端正在发送命令时，领导者崩溃；另一台接任，旧领导者靠快照追上。</translation>
    </message>
    <message>
        <source>PreVote first: S1 asks who would vote for it, and its term stays</source>
        <translation>先进行 PreVote：S1 询问谁愿意投票给它，任期保持不变</translation>
    </message>
    <message>
        <source>S1 leads; the clients open their sessions</source>
        <translation>S1 是领导者；客户端各自建立会话</translation>
    </message>
    <message>
        <source>The leader is gone; the clients will ask again</source>
        <translation>领导者没了；客户端会重试</translation>
    </message>
    <message>
        <source>Another server leads, and the clients find it</source>
        <translation>领导者换成了另一台服务器，客户端找到了它</translation>
    </message>
    <message>
        <source>S1 is back, far behind: the leader sends a snapshot</source>
        <translation>S1 已回来，但落后很多：领导者发送快照</translation>
    </message>
    <message>
        <source>S1 is up to date, and the clients noticed only a pause</source>
        <translation>S1 已经追上，客户端只感觉到短暂的停顿</translation>
    </message>
    <message>
        <source>A new leader waits before it reads</source>
        <translation>新领导者先等待，再读取</translation>
    </message>
    <message>
        <source>S2 leads, but until its no-op is committed it does not know which entries are: S1 may have committed more than S2 has heard of. A read that comes earlier waits (§8; dissertation, section 6.4).</source>
        <translation>S2 是领导者，但在它的空操作提交之前，它不知道哪些条目已提交：S1 提交的可能比 S2 知道的多。在此之前到来的读请求要等待（§8；博士论文 6.4 节）。</translation>
    </message>
    <message>
        <source>S1 has committed x = 1; S2 holds it and has not heard that it is committed</source>
        <translation>S1 已提交 x = 1；S2 持有它，但还不知道它已提交</translation>
    </message>
    <message>
        <source>S2 leads, but does not answer the read yet</source>
        <translation>S2 是领导者，但暂不回复读请求</translation>
    </message>
    <message>
        <source>The no-op is committed, and all before it: now S2 may answer</source>
        <translation>空操作和之前的条目全部提交：现在 S2 可以回复了</translation>
    </message>
    <message>
        <source>A deposed leader answers no reads</source>
        <translation>被推翻的领导者不回复读请求</translation>
    </message>
    <message>
        <source>S1 is cut off and does not know that S2 leads. If it answered from its own state, a client would read the old value; it must hear from a majority first, and never does (ReadIndex: §8, dissertation, section 6.4).</source>
        <translation>S1 被隔离，不知道 S2 已是领导者。如果它按自己的状态回复，客户端就会读到旧值；它必须先收到多数派的消息，却始终等不到（ReadIndex：§8，博士论文 6.4 节）。</translation>
    </message>
    <message>
        <source>S2, a follower, asks the leader for the read index</source>
        <translation>跟随者 S2 向领导者询问读索引</translation>
    </message>
    <message>
        <source>S3 has returned the new value; S1 still waits for a majority</source>
        <translation>S3 已返回新值；S1 仍在等多数派</translation>
    </message>
    <message>
        <source>S1 is deposed, and its read has failed</source>
        <translation>S1 被推翻，它的读请求失败了</translation>
    </message>
    <message>
        <source>A client gets no answer and asks another server</source>
        <translation>客户端得不到回复，改问另一台服务器</translation>
    </message>
    <message>
        <source>S1 is cut off and does not know that S2 leads. A client asks S1 for k0 and waits in vain: S1 hears from no majority. It asks S3 instead, a follower of S2, and gets the new value (ReadIndex: §8, dissertation, section 6.4).</source>
        <translation>S1 被隔离，不知道 S2 已是领导者。客户端向 S1 读取 k0，却白等一场：S1 收不到多数派的消息。它改问 S2 的跟随者 S3，得到了新值（ReadIndex：§8，博士论文 6.4 节）。</translation>
    </message>
    <message>
        <source>S1 leads, and every server has k0 = old</source>
        <translation>S1 是领导者，每台服务器上都是 k0 = old</translation>
    </message>
    <message>
        <source>S2 leads term 2 and has k0 = new; S1 has heard of neither</source>
        <translation>S2 是任期 2 的领导者，已有 k0 = new；这两件事 S1 都不知道</translation>
    </message>
    <message>
        <source>C1 asks S1 for k0</source>
        <translation>C1 向 S1 读取 k0</translation>
    </message>
    <message>
        <source>S1 has not answered: no majority confirms that it still leads. C1 asks S3</source>
        <translation>S1 没有回复：没有多数派确认它仍是领导者。C1 改问 S3</translation>
    </message>
    <message>
        <source>S3 has asked S2, its leader, and answers: k0 = new</source>
        <translation>S3 询问了领导者 S2，然后回复：k0 = new</translation>
    </message>
    <message>
        <source>Rule off: a read before anything is committed</source>
        <translation>省去规则：还没提交任何条目就读取</translation>
    </message>
    <message>
        <source>x=2 is committed, but S2 has not heard of that when S1 stops. S2 leads and answers a read at once, with the old value: Linearizability is broken (§8).</source>
        <translation>x=2 已提交，但 S1 停止时 S2 还不知道。S2 当上领导者，立即用旧值回复读请求：线性一致性被违反（§8）。</translation>
    </message>
    <message>
        <source>x=2 is committed, and its client knows; S2 and S3 do not</source>
        <translation>x=2 已提交，客户端也知道了；S2 和 S3 还不知道</translation>
    </message>
    <message>
        <source>S2 has answered 1</source>
        <translation>S2 的回复是 1</translation>
    </message>
    <message>
        <source>Rule off: a read without a majority</source>
        <translation>省去规则：不经多数派就读取</translation>
    </message>
    <message>
        <source>S1 is cut off and does not know that S2 leads. It does not ask a majority, and answers a read with the old value: Linearizability is broken (§8).</source>
        <translation>S1 被隔离，不知道 S2 已是领导者。它不询问多数派，就用旧值回复读请求：线性一致性被违反（§8）。</translation>
    </message>
    <message>
        <source>S2 leads, and x=2 is committed; S1 still believes it is the leader</source>
        <translation>S2 是领导者，x=2 已提交；S1 仍以为自己是领导者</translation>
    </message>
    <message>
        <source>S1 has answered 1</source>
        <translation>S1 的回复是 1</translation>
    </message>
    <message>
        <source>A client asks a follower</source>
        <translation>客户端向跟随者发请求</translation>
    </message>
    <message>
        <source>S2 does not lead: it refuses and names the leader it knows (§8).</source>
        <translation>S2 不是领导者：它拒绝请求，并告知自己所知的领导者（§8）。</translation>
    </message>
    <message>
        <source>S2 refuses the command, and names S1 as the leader</source>
        <translation>S2 拒绝这条命令，并告知领导者是 S1</translation>
    </message>
    <message>
        <source>Sent to S1, the command is committed</source>
        <translation>改发给 S1 后，命令得以提交</translation>
    </message>
    <message>
        <source>Rule off: refusing does not restart the timer</source>
        <translation>省去规则：拒绝时不重置计时器</translation>
    </message>
    <message>
        <source>S3 has thirty entries that S1 must step back over, one by one. S3 does not count that as hearing from a leader. It campaigns, S1 has to step down, and the search starts over (§5.2, §5.3).</source>
        <translation>S3 有三十个条目，S1 必须逐个回退。S3 却不把这算作收到了领导者的消息。它参选，S1 只得退位，查找又从头开始（§5.2、§5.3）。</translation>
    </message>
    <message>
        <source>S1 leads and looks for the place where the log of S3 agrees</source>
        <translation>S1 是领导者，正在查找 S3 的日志在哪里与自己一致</translation>
    </message>
    <message>
        <source>Three seconds later S3 has still not caught up, and has deposed one leader after another</source>
        <translation>三秒后 S3 仍没追上，还推翻了一个又一个领导者</translation>
    </message>
    <message>
        <source>A removed server disrupts the cluster</source>
        <translation>已移除的服务器干扰集群</translation>
    </message>
    <message>
        <source>S3 was cut off while it was removed, and does not know it. It campaigns, and its higher term deposes the leader again and again (§6, last paragraphs).</source>
        <translation>S3 被移除时正处于隔离中，对此毫不知情。它不断参选，凭更高的任期一再推翻领导者（§6 最后几段）。</translation>
    </message>
    <message>
        <source>S3 is removed and has not heard of it</source>
        <translation>S3 已被移除，自己却不知道</translation>
    </message>
    <message>
        <source>S1 has seen a higher term and stepped down</source>
        <translation>S1 看到了更高的任期，已退位</translation>
    </message>
    <message>
        <source>A removed server is ignored</source>
        <translation>已移除的服务器被忽略</translation>
    </message>
    <message>
        <source>S3 was cut off while it was removed, and does not know it. It campaigns again and again; the others hear from their leader and ignore it (§6, last paragraph).</source>
        <translation>S3 被移除时正处于隔离中，对此毫不知情。它一再参选；其他服务器能收到领导者的消息，都忽略它（§6 最后一段）。</translation>
    </message>
    <message>
        <source>S3 campaigns in vain: S1 still leads term 1</source>
        <translation>S3 参选也是徒劳：S1 仍是任期 1 的领导者</translation>
    </message>
    <message>
        <source>A server returns without disrupting the cluster</source>
        <translation>服务器回来时不干扰集群</translation>
    </message>
    <message>
        <source>S3 is cut off and asks in vain whether it could win; its term stays. Back again, it follows. A leader that is cut off steps down by itself (dissertation, 6.2 and 9.6).</source>
        <translation>S3 被隔离，徒劳地询问自己能否获胜；它的任期保持不变。回来后，它跟随领导者。被隔离的领导者则会自行退位（博士论文 6.2 节和 9.6 节）。</translation>
    </message>
    <message>
        <source>S3 asks whether anybody would vote for it; nobody hears, and its term stays 1</source>
        <translation>S3 询问有没有谁愿意投票给它；谁都收不到，它的任期仍是 1</translation>
    </message>
    <message>
        <source>Back again it is told no, and follows: S1 still leads in term 1</source>
        <translation>重新连通后它遭到拒绝，转为跟随：S1 仍是任期 1 的领导者</translation>
    </message>
    <message>
        <source>S1 hears no majority, and steps down</source>
        <translation>S1 收不到多数派的消息，于是退位</translation>
    </message>
    <message>
        <source>S2 leads in term 2, and S1 has its log</source>
        <translation>S2 是任期 2 的领导者，S1 已有它的日志</translation>
    </message>
    <message>
        <source>Same log, same state</source>
        <translation>日志相同，状态就相同</translation>
    </message>
    <message>
        <source>Three key-value stores execute the same log and hold the same values. S3 is cut off meanwhile, and executes everything later, in the same order (§2).</source>
        <translation>三个键值存储执行相同的日志，得到相同的值。其间 S3 被隔离，它稍后再按相同的顺序全部执行（§2）。</translation>
    </message>
    <message>
        <source>S1 leads; S3 hears nothing</source>
        <translation>S1 是领导者；S3 收不到任何消息</translation>
    </message>
    <message>
        <source>S1 and S2 have executed three commands, S3 none</source>
        <translation>S1 和 S2 已执行三条命令，S3 一条也没执行</translation>
    </message>
    <message>
        <source>All three have executed the same log</source>
        <translation>三台都执行了相同的日志</translation>
    </message>
    <message>
        <source>A second change while one is pending</source>
        <translation>一次变更未完成，又来第二次</translation>
    </message>
    <message>
        <source>Two single-server changes at once could make majorities that do not overlap; so the leader refuses the second until the first is committed (dissertation, 4.1).</source>
        <translation>同时进行两次单服务器变更，可能产生互不相交的多数派；所以在第一次变更提交之前，领导者拒绝第二次（博士论文 4.1 节）。</translation>
    </message>
    <message>
        <source>S1 has appended the removal of S5, and refuses to remove S4 as well</source>
        <translation>S1 已追加移除 S5 的变更，拒绝再移除 S4</translation>
    </message>
    <message>
        <source>The first change is committed</source>
        <translation>第一次变更已提交</translation>
    </message>
    <message>
        <source>Now S4 leaves, too: three servers are left</source>
        <translation>现在 S4 也离开了：还剩三台服务器</translation>
    </message>
    <message>
        <source>A server with a short log rejoins</source>
        <translation>日志较短的服务器重新加入</translation>
    </message>
    <message>
        <source>S3 was away and campaigns in vain. Its term is adopted, S1 wins the next election, and S3 catches up (§5.4.1, §5.3).</source>
        <translation>S3 离开过一阵，参选也是徒劳。其他服务器进入它的任期，S1 赢得下一次选举，S3 随后追上（§5.4.1、§5.3）。</translation>
    </message>
    <message>
        <source>Term 3: S1 has stepped down, S3 cannot win</source>
        <translation>任期 3：S1 已退位，S3 无法胜出</translation>
    </message>
    <message>
        <source>S1 leads term 4 and has repaired S3&apos;s log step by step</source>
        <translation>S1 是任期 4 的领导者，已一步步修正了 S3 的日志</translation>
    </message>
    <message>
        <source>The bug in single-server changes (2015)</source>
        <translation>单服务器变更的缺陷（2015）</translation>
    </message>
    <message>
        <source>A leader that may change the configuration before it has committed an entry of its own term can undo what was committed: two changes of different leaders have majorities that do not overlap. Turn the rule on, and S2 refuses.</source>
        <translation>如果领导者还没提交过本任期的条目就能变更配置，已提交的内容就可能被撤销：不同领导者的两次变更，其多数派互不相交。启用这条规则，S2 就会拒绝。</translation>
    </message>
    <message>
        <source>S1 leads; S5 is a learner</source>
        <translation>S1 是领导者；S5 是学习者</translation>
    </message>
    <message>
        <source>Only S1 and S5 know that S5 votes</source>
        <translation>只有 S1 和 S5 知道 S5 参与投票</translation>
    </message>
    <message>
        <source>S2 leads term 2 and removes S1, without having committed anything of its term</source>
        <translation>S2 是任期 2 的领导者，还没提交过本任期的条目就移除 S1</translation>
    </message>
    <message>
        <source>S2 and S3 hold the change, a majority of S2, S3 and S4: it is committed</source>
        <translation>S2 和 S3 持有这次变更，构成 S2、S3、S4 的多数派：变更已提交</translation>
    </message>
    <message>
        <source>S1 leads term 3 with the votes of S4 and S5, and lacks what was committed</source>
        <translation>S1 凭 S4 和 S5 的选票当上任期 3 的领导者，却缺少已提交的内容</translation>
    </message>
    <message>
        <source>Single-server changes, with the fix of 2015</source>
        <translation>单服务器变更，含 2015 年的修正</translation>
    </message>
    <message>
        <source>S2 has just been elected and is told to remove S1. It refuses: a leader changes the configuration only after it has committed an entry of its own term.</source>
        <translation>S2 刚刚当选，就被要求移除 S1。它拒绝了：领导者只有提交过本任期的条目，才能变更配置。</translation>
    </message>
    <message>
        <source>S2 leads term 2, has committed nothing of it, and refuses</source>
        <translation>S2 是任期 2 的领导者，还没提交过本任期的条目，所以拒绝</translation>
    </message>
    <message>
        <source>Rule off: several servers change at once</source>
        <translation>省去规则：一次变更多台服务器</translation>
    </message>
    <message>
        <source>S2 and S3 are to be replaced by S4 and S5. S1 goes straight to the new cluster, of which S2 and S3 know nothing: they elect a leader of their own, and Leader Completeness is broken (§6).</source>
        <translation>要用 S4 和 S5 替换 S2 和 S3。S1 直接切换到新集群，S2 和 S3 对此一无所知：它们选出自己的领导者，领导者完整性被违反（§6）。</translation>
    </message>
    <message>
        <source>S1, S4 and S5 have committed the new configuration</source>
        <translation>S1、S4 和 S5 已提交新配置</translation>
    </message>
    <message>
        <source>Messages slower than the election timeout</source>
        <translation>消息比选举超时还慢</translation>
    </message>
    <message>
        <source>When messages take longer than election timeouts, candidates give up before their votes arrive, and no leader lasts (§5.6). Nothing unsafe happens; nothing else happens either.</source>
        <translation>如果消息的耗时超过选举超时，候选人等不到选票就会放弃，没有哪个领导者能持久（§5.6）。不会发生不安全的事，但别的事也不会发生。</translation>
    </message>
    <message>
        <source>Messages take about half a second, longer than any election timeout</source>
        <translation>消息要走约半秒，比任何选举超时都长</translation>
    </message>
    <message>
        <source>Three seconds later everybody has campaigned, and nobody leads</source>
        <translation>三秒后每台都参选过了，却没有领导者</translation>
    </message>
    <message>
        <source>With fast messages a leader is found at once</source>
        <translation>消息够快时，马上就能选出领导者</translation>
    </message>
    <message>
        <source>Rule off: a snapshot replaces the whole log</source>
        <translation>省去规则：快照取代整个日志</translation>
    </message>
    <message>
        <source>S2 holds two entries when a late snapshot arrives that covers the first. It throws both away, and x=2 was committed: Leader Completeness is broken (§7; InstallSnapshot, receiver 6).</source>
        <translation>S2 持有两个条目，这时收到一份迟到的快照，其中只包含第一个条目。它把两个都丢弃了，而 x=2 已经提交：领导者完整性被违反（§7；InstallSnapshot，接收方 6）。</translation>
    </message>
    <message>
        <source>x=2 is committed: S1 and S2 hold it</source>
        <translation>x=2 已提交：S1 和 S2 持有它</translation>
    </message>
    <message>
        <source>A snapshot up to x=1 has arrived late, and S2 has lost x=2 with it</source>
        <translation>截至 x=1 的快照迟到了，S2 因此丢掉了 x=2</translation>
    </message>
    <message>
        <source>A server that is too far behind gets the snapshot</source>
        <translation>落后太多的服务器会收到快照</translation>
    </message>
    <message>
        <source>S3 was down while the others went on and compacted their logs. The entry that it needs next is no longer in any log, so the leader sends its snapshot in chunks, and then entries (§7, Figure 13).</source>
        <translation>S3 宕机期间，其他服务器继续工作并压缩了日志。它接下来需要的条目已不在任何日志中，于是领导者先分块发送快照，再发送条目（§7，图 13）。</translation>
    </message>
    <message>
        <source>S3 is back; S1 has discarded what S3 needs</source>
        <translation>S3 已回来；它需要的条目已被 S1 丢弃</translation>
    </message>
    <message>
        <source>S1 sends its snapshot, chunk by chunk</source>
        <translation>S1 逐个分块发送快照</translation>
    </message>
    <message>
        <source>S3 holds the snapshot, and the entry after it</source>
        <translation>S3 有了快照，以及其后的条目</translation>
    </message>
    <message>
        <source>Rule off: entries conflicting with a snapshot stay</source>
        <translation>省去规则：保留与快照冲突的条目</translation>
    </message>
    <message>
        <source>S1 sends S3 a snapshot up to index 2, where S3 had a different entry. S3 keeps what came after it, and S5 has that, too: Log Matching is broken (§7; InstallSnapshot, receiver 7).</source>
        <translation>S1 发给 S3 一份截至索引 2 的快照，而 S3 在那里的条目与之不同。S3 保留了其后的条目，S5 也有这些条目：日志匹配被违反（§7；InstallSnapshot，接收方 7）。</translation>
    </message>
    <message>
        <source>S1 leads term 3 and has only a snapshot up to index 2</source>
        <translation>S1 是任期 3 的领导者，只有一份截至索引 2 的快照</translation>
    </message>
    <message>
        <source>S3 has installed it, and kept its own entries at index 3 and 4</source>
        <translation>S3 安装了快照，却保留了自己在索引 3 和 4 处的条目</translation>
    </message>
    <message>
        <source>A split vote</source>
        <translation>选票瓜分</translation>
    </message>
    <message>
        <source>Two candidates of one term get two votes each, and nobody leads. The next term settles it (§5.2).</source>
        <translation>同一任期的两个候选人各得两票，谁也当不上领导者。下一个任期才分出胜负（§5.2）。</translation>
    </message>
    <message>
        <source>Two votes each: no majority of four</source>
        <translation>各得两票：不构成四台中的多数派</translation>
    </message>
    <message>
        <source>In term 2 only S1 campaigns, and it wins</source>
        <translation>任期 2 只有 S1 参选，它获胜了</translation>
    </message>
    <message>
        <source>A deposed leader returns an old value</source>
        <translation>被推翻的领导者返回旧值</translation>
    </message>
    <message>
        <source>S1 is cut off and does not know that S2 leads. It answers a read from its own state without asking: a client gets the old value after another has its answer for the new one. What the clients saw is not linearizable; that is why a leader asks a majority first, or reads through the log (§8).</source>
        <translation>S1 被隔离，不知道 S2 已是领导者。它不加询问，就按自己的状态回复读请求：一个客户端已收到写入新值的回复，另一个却随后读到旧值。客户端看到的结果不满足线性一致性；所以领导者要先询问多数派，或者通过日志读取（§8）。</translation>
    </message>
    <message>
        <source>x = old on every server; S1 is cut off</source>
        <translation>每台服务器上都是 x = old；S1 被隔离</translation>
    </message>
    <message>
        <source>S2 leads term 2, and a client has its answer: x = new</source>
        <translation>S2 是任期 2 的领导者，客户端已收到回复：x = new</translation>
    </message>
    <message>
        <source>Another client asks S1, which answers at once: x = old</source>
        <translation>另一个客户端询问 S1，S1 立即回复：x = old</translation>
    </message>
    <message>
        <source>Rule off: the joint configuration stays</source>
        <translation>省去规则：联合配置一直不结束</translation>
    </message>
    <message>
        <source>S2 and S3 are replaced by S4 and S5, and switched off. But the joint configuration is still in force and needs their majority, too: nothing can be committed any more (§6).</source>
        <translation>S2 和 S3 被 S4 和 S5 替换，随后关机。但联合配置仍然有效，还需要它们那边的多数派：再也无法提交任何条目（§6）。</translation>
    </message>
    <message>
        <source>The joint configuration is committed, and S1 does not leave it</source>
        <translation>联合配置已提交，S1 却不退出联合配置</translation>
    </message>
    <message>
        <source>S1, S4 and S5 hold x=2, and it is not committed: S2 and S3 are missing</source>
        <translation>S1、S4 和 S5 持有 x=2，它却未提交：还缺 S2 和 S3</translation>
    </message>
    <message>
        <source>Rule off: a deposed leader waits forever</source>
        <translation>省去规则：被推翻的领导者永远等下去</translation>
    </message>
    <message>
        <source>Only S1 holds x=1 when it steps down. S2 stops, and S3 cannot win with its shorter log. S1 could, and does not try: its election timer does not run (§5.2; Followers 2).</source>
        <translation>S1 退位时，只有它持有 x=1。S2 停止，S3 的日志较短，无法获胜。S1 本可以获胜，却不参选：它的选举计时器没有运行（§5.2；跟随者 2）。</translation>
    </message>
    <message>
        <source>S1 has stepped down, and S2 has stopped</source>
        <translation>S1 已退位，S2 已停止</translation>
    </message>
    <message>
        <source>Three seconds later nobody leads: S3 cannot win, and S1 does not try</source>
        <translation>三秒后仍没有领导者：S3 无法胜出，S1 又不参选</translation>
    </message>
    <message>
        <source>A minute of storm</source>
        <translation>一分钟的风暴</translation>
    </message>
    <message>
        <source>For a minute of logical time servers crash and pause, links are cut and messages are lost, several a second. Commands are executed late, but none twice, none is lost, and no two servers ever apply different ones (Figure 3).</source>
        <translation>在逻辑时间的一分钟里，服务器崩溃、暂停，链路被切断，消息丢失，每秒都有好几起。命令会延迟执行，但没有一条执行两次，没有一条丢失，也绝不会有两台服务器应用不同的命令（图 3）。</translation>
    </message>
    <message>
        <source>A leader in the storm; it will not be the last</source>
        <translation>风暴中的一个领导者；它不会是最后一个</translation>
    </message>
    <message>
        <source>Half a minute of storm</source>
        <translation>风暴已持续半分钟</translation>
    </message>
    <message>
        <source>The storm is over: everything works again, and only a message is lost now and then</source>
        <translation>风暴过去了：一切重归正常，只是偶尔丢一条消息</translation>
    </message>
    <message>
        <source>Every server has the same log again</source>
        <translation>所有服务器的日志又相同了</translation>
    </message>
    <message>
        <source>Rule off: a successor asks before it campaigns</source>
        <translation>省去规则：继任者参选前先询问</translation>
    </message>
    <message>
        <source>S1 transfers its leadership to S2. S2 begins with a PreVote, and S3 says no, because it hears a leader: S1. So the transfer never succeeds (dissertation, section 3.10).</source>
        <translation>S1 把领导权转移给 S2。S2 先发起 PreVote，S3 拒绝，因为它能收到领导者 S1 的消息。于是转移永远无法成功（博士论文 3.10 节）。</translation>
    </message>
    <message>
        <source>S1 has told S2 to campaign at once</source>
        <translation>S1 已通知 S2 立即参选</translation>
    </message>
    <message>
        <source>S2 has asked and been refused: S1 still leads</source>
        <translation>S2 询问后遭到拒绝：S1 仍是领导者</translation>
    </message>
    <message>
        <source>Rule off: a successor that lacks entries</source>
        <translation>省去规则：继任者缺少条目</translation>
    </message>
    <message>
        <source>S2 lacks x=1 when S1 tells it to campaign. Nobody votes for it, but S1 has seen the new term and steps down: nobody leads (dissertation, section 3.10).</source>
        <translation>S1 通知 S2 参选时，S2 还没有 x=1。没有谁投票给它，但 S1 看到新任期便退位了：于是没有领导者（博士论文 3.10 节）。</translation>
    </message>
    <message>
        <source>S1 has told S2 to campaign, and S2 lacks x=1</source>
        <translation>S1 已通知 S2 参选，而 S2 没有 x=1</translation>
    </message>
    <message>
        <source>S2 gets no vote, and S1 has stepped down</source>
        <translation>S2 得不到选票，S1 却已退位</translation>
    </message>
    <message>
        <source>Figures 10 and 11: three servers become five</source>
        <translation>图 10 和图 11：三台服务器变五台</translation>
    </message>
    <message>
        <source>S3 leads and has begun to add S4 and S5. All three hold the joint configuration, S1 and S2 do not; then the network is partitioned. Joint consensus lets only one side lead (§6).</source>
        <translation>领导者 S3 已开始添加 S4 和 S5。这三台持有联合配置，S1 和 S2 则没有；随后网络发生分区。联合共识只允许一边有领导者（§6）。</translation>
    </message>
    <message>
        <source>S4 and S5 are new: they start as learners</source>
        <translation>S4 和 S5 是新来的：先从学习者做起</translation>
    </message>
    <message>
        <source>S3, S4 and S5 hold the joint configuration, S1 and S2 only the old one</source>
        <translation>S3、S4 和 S5 持有联合配置，S1 和 S2 只有旧配置</translation>
    </message>
    <message>
        <source>S4 has three of five votes, but only one of the old three: it does not lead</source>
        <translation>S4 得到五票中的三票，但旧成员的三票中只有一票：当不了领导者</translation>
    </message>
    <message>
        <source>S1 has two of the old three: it leads term 2</source>
        <translation>S1 得到旧成员三票中的两票：它是任期 2 的领导者</translation>
    </message>
    <message>
        <source>The change that was never committed is gone</source>
        <translation>从未提交的那次变更没有了</translation>
    </message>
    <message>
        <source>Three servers lead in turn</source>
        <translation>三台服务器轮流当领导者</translation>
    </message>
    <message>
        <source>Each campaign begins a new term, and a server that sees a higher term becomes a follower (§5.1).</source>
        <translation>每次参选都开启一个新任期，服务器看到更高的任期就变为跟随者（§5.1）。</translation>
    </message>
    <message>
        <source>S2 leads term 2, and S1 follows</source>
        <translation>S2 是任期 2 的领导者，S1 跟随它</translation>
    </message>
    <message>
        <source>S3 leads term 3; S1 and S2 follow, as each term has at most one leader</source>
        <translation>S3 是任期 3 的领导者；S1 和 S2 跟随它，因为每个任期最多只有一个领导者</translation>
    </message>
    <message>
        <source>Timeouts as short as a round of messages</source>
        <translation>超时短到只有一轮消息的时间</translation>
    </message>
    <message>
        <source>S1 leads and nothing is broken. With timeouts of 12 to 24 ms its followers lose patience before its messages arrive, and depose it (§5.6, §9.3).</source>
        <translation>S1 是领导者，一切都没出故障。但超时只有 12 到 24 ms，跟随者等不到它的消息就失去耐心，把它推翻（§5.6、§9.3）。</translation>
    </message>
    <message>
        <source>From now on, timeouts are shorter than a round of messages</source>
        <translation>从现在起，超时比一轮消息的时间还短</translation>
    </message>
    <message>
        <source>A second with timeouts of 12 to 24 ms, and no crash</source>
        <translation>超时为 12 到 24 ms 的一秒钟，其间没有崩溃</translation>
    </message>
    <message>
        <source>Leadership offered to a dead server</source>
        <translation>把领导权交给已宕机的服务器</translation>
    </message>
    <message>
        <source>The leader takes no commands while it transfers its leadership. The target is dead and never campaigns; after an election timeout the leader gives up and goes on (dissertation, 3.10).</source>
        <translation>领导者在转移领导权期间不接受命令。目标已宕机，永远不会参选；过了一个选举超时，领导者放弃转移，继续工作（博士论文 3.10 节）。</translation>
    </message>
    <message>
        <source>S1 refuses a command: it believes that S3 is about to lead</source>
        <translation>S1 拒绝一条命令：它以为 S3 即将当上领导者</translation>
    </message>
    <message>
        <source>S1 has given up the transfer, and takes commands again</source>
        <translation>S1 已放弃转移，重新接受命令</translation>
    </message>
    <message>
        <source>Leadership for a server that is behind</source>
        <translation>把领导权交给落后的服务器</translation>
    </message>
    <message>
        <source>Before it tells the target to campaign, the leader sends it the entries that it lacks; otherwise the target could not win (dissertation, 3.10).</source>
        <translation>在通知目标参选之前，领导者先把它缺少的条目发过去；否则目标无法获胜（博士论文 3.10 节）。</translation>
    </message>
    <message>
        <source>S3 was cut off, and lacks two entries</source>
        <translation>S3 之前失联，缺少两个条目</translation>
    </message>
    <message>
        <source>S3 has everything now: TimeoutNow tells it to campaign at once</source>
        <translation>S3 现在什么都不缺了：TimeoutNow 通知它立即参选</translation>
    </message>
    <message>
        <source>S3 leads in term 2</source>
        <translation>S3 是任期 2 的领导者</translation>
    </message>
    <message>
        <source>Rule off: a leader trusts its old matchIndex</source>
        <translation>省去规则：领导者相信旧的 matchIndex</translation>
    </message>
    <message>
        <source>In term 1, S2 held three entries of S1. They are replaced when S1 leads again, but S1 still counts S2 for three: Leader Completeness is broken (§5.3, matchIndex).</source>
        <translation>在任期 1，S2 持有 S1 的三个条目。S1 再次成为领导者时，这些条目已被替换，S1 却仍认为 S2 有三个：领导者完整性被违反（§5.3，matchIndex）。</translation>
    </message>
    <message>
        <source>S2 holds three entries of S1, which are not committed</source>
        <translation>S2 持有 S1 的三个条目，它们尚未提交</translation>
    </message>
    <message>
        <source>Two leaders, two terms</source>
        <translation>两个领导者，两个任期</translation>
    </message>
    <message>
        <source>S1 is cut off and leads term 1 on its own; S2 leads term 2. A refusal tells S1 about the newer term. Later S3 comes back with a higher one, and S2 steps down (§5.1).</source>
        <translation>S1 被隔离，独自当着任期 1 的领导者；S2 是任期 2 的领导者。S1 从一次拒绝中得知了新任期。后来 S3 带着更高的任期回来，S2 退位（§5.1）。</translation>
    </message>
    <message>
        <source>S1 leads term 1 and is cut off</source>
        <translation>S1 是任期 1 的领导者，它被隔离</translation>
    </message>
    <message>
        <source>S2 leads term 2; S1 has not heard of it</source>
        <translation>S2 是任期 2 的领导者；S1 还不知道</translation>
    </message>
    <message>
        <source>S1 has heard of term 2 and follows</source>
        <translation>S1 得知了任期 2，转为跟随者</translation>
    </message>
    <message>
        <source>S3 campaigned three times alone: it is in term 5</source>
        <translation>S3 独自参选了三次：它已处于任期 5</translation>
    </message>
    <message>
        <source>S3 refuses term 2, and S2 steps down</source>
        <translation>S3 拒绝任期 2，S2 退位</translation>
    </message>
    <message>
        <source>Twenty commands per second</source>
        <translation>每秒二十条命令</translation>
    </message>
    <message>
        <source>Five servers, and a client that sends twenty commands per second. How much may fail before nothing is committed any more (§5.2, §5.3)?</source>
        <translation>五台服务器，一个客户端每秒发送二十条命令。故障要多到什么程度，才会什么都提交不了（§5.2、§5.3）？</translation>
    </message>
    <message>
        <source>Clients send 20 commands per second to the leader</source>
        <translation>客户端每秒向领导者发送 20 条命令</translation>
    </message>
    <message>
        <source>Commands arrive and are committed, one after another</source>
        <translation>命令一条接一条地到来、提交</translation>
    </message>
    <message>
        <source>A vote survives a crash</source>
        <translation>投票记录不因崩溃而丢失</translation>
    </message>
    <message>
        <source>S2 votes for S1, crashes and restarts within the same term. S3 asks for its vote, but S2 has given it, and its disk remembers (Figure 2, persistent state).</source>
        <translation>S2 投票给 S1，随后崩溃，又在同一任期内重启。S3 向它请求投票，但 S2 的票已经投出，磁盘上记着呢（图 2，持久状态）。</translation>
    </message>
    <message>
        <source>S1 and S3 campaign for term 1; the requests of S3 are late</source>
        <translation>S1 和 S3 在任期 1 参选；S3 的请求会迟到</translation>
    </message>
    <message>
        <source>S2 has crashed and restarted</source>
        <translation>S2 已崩溃并已重启</translation>
    </message>
    <message>
        <source>S2 denies S3: it voted for S1 in term 1, before the crash</source>
        <translation>S2 拒绝 S3：崩溃之前，它已在任期 1 投票给 S1</translation>
    </message>
    <message>
        <source>Rule off: everybody gets a vote</source>
        <translation>省去规则：谁来请求都投票</translation>
    </message>
    <message>
        <source>S2 votes for S1, and then for S3 as well. Both have two of three votes: term 1 has two leaders, and Election Safety is broken (§5.2; RequestVote, receiver 2).</source>
        <translation>S2 投票给 S1，接着又投给 S3。两台都得到三票中的两票：任期 1 出现两个领导者，选举安全性被违反（§5.2；RequestVote，接收方 2）。</translation>
    </message>
    <message>
        <source>S2 has voted for S3, too: S1 and S3 both lead term 1</source>
        <translation>S2 又投票给了 S3：S1 和 S3 都是任期 1 的领导者</translation>
    </message>
    <message>
        <source>Rule off: a vote in a term that is over</source>
        <translation>省去规则：在已结束的任期投票</translation>
    </message>
    <message>
        <source>S1 leads term 1 with the vote of S2. S2 is already in term 2 when S3 asks for its vote in term 1, and S2 votes in term 1 again: Election Safety is broken (§5.1; RequestVote, receiver 1).</source>
        <translation>S1 凭 S2 的选票当上任期 1 的领导者。S3 为任期 1 请求投票时，S2 已处于任期 2，却又在任期 1 投了一次票：选举安全性被违反（§5.1；RequestVote，接收方 1）。</translation>
    </message>
    <message>
        <source>S2 is in term 2; the request of S3 for term 1 is still in flight</source>
        <translation>S2 处于任期 2；S3 针对任期 1 的请求仍在途</translation>
    </message>
    <message>
        <source>Rule off: a leader waits forever for its successor</source>
        <translation>省去规则：领导者永远等待继任者</translation>
    </message>
    <message>
        <source>S1 transfers its leadership to S2, which stops. S1 takes no commands meanwhile, and never gives up (dissertation, section 3.10).</source>
        <translation>S1 把领导权转移给 S2，S2 却停止了。S1 在此期间不接受命令，而且永不放弃（博士论文 3.10 节）。</translation>
    </message>
    <message>
        <source>S1 waits for S2 to catch up, and S2 has stopped</source>
        <translation>S1 等着 S2 追上，而 S2 已停止</translation>
    </message>
    <message>
        <source>Two seconds later S1 still refuses every command</source>
        <translation>两秒后 S1 仍拒绝所有命令</translation>
    </message>
    <message>
        <source>Who may lead</source>
        <translation>谁有资格当领导者</translation>
    </message>
    <message>
        <source>S5 has the highest term, S1 the longest log, S4 the most recent entry; index 3 is committed. Who can win an election? (§5.4.1)</source>
        <translation>S5 的任期最高，S1 的日志最长，S4 的条目最新；索引 3 已提交。谁能赢得选举？（§5.4.1）</translation>
    </message>
    <message>
        <source>S5 asked with the highest term, and got no vote but its own</source>
        <translation>S5 凭最高的任期请求投票，只得到自己的一票</translation>
    </message>
    <message>
        <source>S1 asked with the longest log, and got one vote more</source>
        <translation>S1 凭最长的日志请求投票，多得了一票</translation>
    </message>
    <message>
        <source>S2 leads: it holds every committed entry</source>
        <translation>S2 是领导者：它持有全部已提交的条目</translation>
    </message>
    <message>
        <source>All logs now match S2&apos;s</source>
        <translation>现在所有日志都与 S2 的一致</translation>
    </message>
    <message>
        <source>Rule off: followers do not compare terms</source>
        <translation>省去规则：跟随者不比较任期</translation>
    </message>
    <message>
        <source>S3 and S1 hold different entries at index 2. S3 only checks that it has one there, and appends what follows: Log Matching is broken, and x is not the same on all servers (§5.3; AppendEntries, receiver 2). Turn the rule on, and S3 refuses until the logs agree.</source>
        <translation>S3 和 S1 在索引 2 处的条目不同。S3 只检查自己在那里有没有条目，就追加了后面的内容：日志匹配被违反，各服务器上的 x 不再相同（§5.3；AppendEntries，接收方 2）。启用这条规则，S3 就会一直拒绝，直到日志一致。</translation>
    </message>
    <message>
        <source>S1 leads term 3. Its entry at index 2 sets x to 2, S3&apos;s sets it to 1</source>
        <translation>S1 是任期 3 的领导者。它在索引 2 处的条目把 x 设为 2，S3 的则设为 1</translation>
    </message>
    <message>
        <source>S3 has accepted index 3 after a wrong index 2</source>
        <translation>S3 在错误的索引 2 之后接受了索引 3</translation>
    </message>
    <message>
        <source>All have executed all three entries: x is 2 on S1 and S2, and 1 on S3</source>
        <translation>三个条目都已在所有服务器上执行：x 在 S1 和 S2 上是 2，在 S3 上是 1</translation>
    </message>
    <message>
        <source>Rule off: voters do not compare logs</source>
        <translation>省去规则：投票成员不比较日志</translation>
    </message>
    <message>
        <source>S3 missed a committed entry and is elected all the same: Leader Completeness is broken, and the entry is lost (§5.4.1). Turn the rule on, and S1 and S2 deny S3.</source>
        <translation>S3 漏掉了一个已提交的条目，却照样当选：领导者完整性被违反，该条目丢失（§5.4.1）。启用这条规则，S1 和 S2 就会拒绝 S3。</translation>
    </message>
    <message>
        <source>x = 1 is committed, and its client has the answer; S3 lacks it</source>
        <translation>x = 1 已提交，客户端已收到回复；S3 却没有它</translation>
    </message>
    <message>
        <source>S3 leads term 2 without the committed entry; its no-op is at that index</source>
        <translation>S3 缺少已提交的条目，却是任期 2 的领导者；它的空操作占了那个索引</translation>
    </message>
    <message>
        <source>The no-op has replaced the entry on S1 and S2: it is no longer in any log</source>
        <translation>空操作取代了 S1 和 S2 上的那个条目：它已不在任何日志中</translation>
    </message>
    <message>
        <source>Rule off: old entries are committed by counting</source>
        <translation>省去规则：旧条目靠统计副本数提交</translation>
    </message>
    <message>
        <source>Figure 8 (d) once more, but S1 commits index 2, of the older term 2, as soon as a majority holds it. S5 can still be elected, and overwrites it: Leader Completeness is broken (§5.4.2). Turn the rule on, and S1 waits for an entry of its own term.</source>
        <translation>重演图 8（d），但索引 2 虽属于较旧的任期 2，多数派一持有，S1 就提交了它。S5 仍能当选并将其覆盖：领导者完整性被违反（§5.4.2）。启用这条规则，S1 就会等待本任期的条目。</translation>
    </message>
    <message>
        <source>S1 leads term 2; index 2 is on S1 and S2</source>
        <translation>S1 是任期 2 的领导者；S1 和 S2 持有索引 2</translation>
    </message>
    <message>
        <source>S1 has crashed. S5 leads term 3, and has a different entry at index 2</source>
        <translation>S1 已崩溃。S5 是任期 3 的领导者，它在索引 2 处的条目不同</translation>
    </message>
    <message>
        <source>Index 2 of term 2 is on a majority: S1 commits and executes it, and x is 2</source>
        <translation>任期 2 的索引 2 已被多数派持有：S1 提交并执行它，x 是 2</translation>
    </message>
    <message>
        <source>S5 has won term 5 and overwritten index 2 on S2 and S3: it executes x = 3 where S1 executed x = 2</source>
        <translation>S5 拿下了任期 5，覆盖了 S2 和 S3 上的索引 2：S1 在那里执行的是 x = 2，它执行的却是 x = 3</translation>
    </message>
    <message>
        <source>Rule off: a vote does not survive a crash</source>
        <translation>省去规则：投票记录在崩溃后丢失</translation>
    </message>
    <message>
        <source>S2 votes for S1, crashes, and forgets its vote. It votes again in the same term, and term 1 has two leaders: Election Safety is broken (Figure 2, persistent state). Turn the rule on, and S2 denies S3.</source>
        <translation>S2 投票给 S1，随后崩溃，忘了自己投过票。它在同一任期再次投票，任期 1 出现两个领导者：选举安全性被违反（图 2，持久状态）。启用这条规则，S2 就会拒绝 S3。</translation>
    </message>
    <message>
        <source>S1 leads term 1 with the vote of S2; the request of S3 is still in flight</source>
        <translation>S1 凭 S2 的选票当上任期 1 的领导者；S3 的请求仍在途</translation>
    </message>
    <message>
        <source>S2 has crashed and is back; it knows the term, but not its vote</source>
        <translation>S2 崩溃后已回来；它记得任期，却不记得投过票</translation>
    </message>
    <message>
        <source>S1 leads term 4. S2 and S3 have different entries after index 1</source>
        <translation>S1 是任期 4 的领导者。S2 和 S3 在索引 1 之后的条目与它不同</translation>
    </message>
    <message>
        <source>Rule off: a leader that leaves does not wait</source>
        <translation>省去规则：要离开的领导者不等待</translation>
    </message>
    <message>
        <source>S1 removes itself and steps down before S2 has that entry. S2 cannot win without the vote of S1, and S1 steps down whenever it wins (§6).</source>
        <translation>S1 移除自己，在 S2 收到该条目之前就退位。没有 S1 的票，S2 无法获胜，而 S1 每次获胜都会退位（§6）。</translation>
    </message>
    <message>
        <source>S1 has stored the configuration without itself, and has stepped down</source>
        <translation>S1 保存了不含自己的配置，并已退位</translation>
    </message>
    <message>
        <source>S2 was denied; S1 has won, and has stepped down again</source>
        <translation>S2 被拒绝；S1 获胜后再次退位</translation>
    </message>
    <message>
        <source>Rule off: a candidate does not vote for itself</source>
        <translation>省去规则：候选人不投票给自己</translation>
    </message>
    <message>
        <source>S3 is down. S1 and S2 are a majority, but each gets only the vote of the other (Candidates 1).</source>
        <translation>S3 已停机。S1 和 S2 构成多数派，但各自只能得到对方的一票（候选人 1）。</translation>
    </message>
    <message>
        <source>Each candidate has got one vote, and needs two</source>
        <translation>每个候选人得到一票，却需要两票</translation>
    </message>
    <message>
        <source>Rule off: an old entry blocks all later ones</source>
        <translation>省去规则：旧条目挡住后面所有条目</translation>
    </message>
    <message>
        <source>S2 takes over with an entry of term 1 that it does not know to be committed. It stops there, so it never commits its own entry either (§5.4.2).</source>
        <translation>S2 接任时有一个任期 1 的条目，但不知道它已提交。S2 停在那里，因此也永远不会提交自己的条目（§5.4.2）。</translation>
    </message>
    <message>
        <source>All servers hold x=2, and it is not committed</source>
        <translation>所有服务器都有 x=2，但它没有提交</translation>
    </message>
    <message>
        <source>Rule off: a majority is not enough to commit</source>
        <translation>省去规则：多数派不足以提交</translation>
    </message>
    <message>
        <source>S3 is down. S1 and S2 hold the entry, but S1 waits for all three (Leaders 4).</source>
        <translation>S3 已停机。S1 和 S2 都有该条目，但 S1 要等全部三台（领导者 4）。</translation>
    </message>
    <message>
        <source>A majority holds x=1, and it is not committed</source>
        <translation>多数派已有 x=1，但它没有提交</translation>
    </message>
    <message>
        <source>Rule off: an equal log gets no vote</source>
        <translation>省去规则：日志相同就得不到票</translation>
    </message>
    <message>
        <source>All logs are the same, so no candidate has a better one. Each server campaigns in vain (§5.4.1).</source>
        <translation>所有日志都相同，没有哪个候选人的更新。每台服务器参选都是徒劳（§5.4.1）。</translation>
    </message>
    <message>
        <source>Three elections, and no server has voted for another</source>
        <translation>三次选举，没有服务器投票给别人</translation>
    </message>
    <message>
        <source>Rule off: only committed entries are written</source>
        <translation>省去规则：只有已提交的条目才写盘</translation>
    </message>
    <message>
        <source>S1 commits an entry that S2 has only in memory. S2 crashes, and then votes for S3, which lacks the entry (Figure 2, persistent state).</source>
        <translation>S1 提交了一个条目，而 S2 只把它放在内存里。S2 崩溃后投票给缺少该条目的 S3（图 2，持久状态）。</translation>
    </message>
    <message>
        <source>S1 has committed x=1; S2 does not know that yet</source>
        <translation>S1 已提交 x=1；S2 还不知道</translation>
    </message>
    <message>
        <source>S3 leads without the committed entry</source>
        <translation>S3 成为领导者，却没有已提交的条目</translation>
    </message>
    <message>
        <source>Rule off: vote and term are written separately</source>
        <translation>省去规则：投票和任期分开写入</translation>
    </message>
    <message>
        <source>S1 leads term 1, hears of term 2, and crashes between the two writes. Back in term 1 without a vote, it helps S3 to win that term, too (Figure 2, persistent state).</source>
        <translation>S1 领导任期 1，得知任期 2 后，在两次写入之间崩溃。它回到任期 1 且没有投票记录，于是帮 S3 也赢得该任期（图 2，持久状态）。</translation>
    </message>
    <message>
        <source>S1 has cleared its vote on disk, but has not written term 2</source>
        <translation>S1 已清除磁盘上的投票记录，但还没写入任期 2</translation>
    </message>
    <message>
        <source>S3 is the second leader of term 1</source>
        <translation>S3 是任期 1 的第二个领导者</translation>
    </message>
    <message>
        <source>A follower sticks to a helpless leader</source>
        <translation>跟随者守着无能为力的领导者</translation>
    </message>
    <message>
        <source>S5 is down, and the leader S1 reaches only S2. S2, S3 and S4 are a majority and reach each other. But with leader stickiness, S2 ignores candidates while it hears S1, so nothing is committed (§6, last paragraph). CheckQuorum would make S1 step down.</source>
        <translation>S5 已停止，领导者 S1 只能联系到 S2。S2、S3 和 S4 是多数派且彼此相通。但启用领导者粘性后，S2 只要还能收到 S1 的消息就忽略候选人，因此什么也提交不了（§6，最后一段）。CheckQuorum 会让 S1 退位。</translation>
    </message>
    <message>
        <source>S5 has stopped, and S1 reaches only S2</source>
        <translation>S5 已停止，S1 只能联系到 S2</translation>
    </message>
</context>
<context>
    <name>text</name>
    <message>
        <source>No order of the requests for %1 explains that request %2, %3, was done</source>
        <translation>针对 %1 的请求无论怎样排序，都无法解释请求 %2（%3）为何成功</translation>
    </message>
    <message>
        <source>No order of the requests for %1 explains that request %2, %3, found no value</source>
        <translation>针对 %1 的请求无论怎样排序，都无法解释请求 %2（%3）为何没有读到值</translation>
    </message>
    <message>
        <source>No order of the requests for %1 explains that request %2, %3, found %4</source>
        <translation>针对 %1 的请求无论怎样排序，都无法解释请求 %2（%3）为何读到 %4</translation>
    </message>
    <message>
        <source>The requests for %1 have too many possible orders to try</source>
        <translation>针对 %1 的请求可能的顺序太多，无法逐一尝试</translation>
    </message>
    <message>
        <source>It checks that an entry is there, not its term</source>
        <translation>只检查条目是否存在，不检查任期</translation>
    </message>
    <message>
        <source>If it holds any entry just before the new ones, it appends them. It does not check whether that entry is the leader&apos;s.</source>
        <translation>只要新条目之前的位置上有任何条目，它就追加，而不检查那个条目是否与领导者的相同。</translation>
    </message>
    <message>
        <source>A crash makes it forget its vote</source>
        <translation>崩溃后忘记投过的票</translation>
    </message>
    <message>
        <source>votedFor is kept only in memory. After a crash, it can vote again in the same term.</source>
        <translation>votedFor 只保存在内存中。崩溃之后，它可以在同一任期再投一次票。</translation>
    </message>
    <message>
        <source>It votes for any log, however old</source>
        <translation>不管日志多旧都投票</translation>
    </message>
    <message>
        <source>It does not compare the candidate&apos;s log with its own. So a server that lacks committed entries can win.</source>
        <translation>它不拿候选人的日志和自己的比较。于是缺少已提交条目的服务器也能当选。</translation>
    </message>
    <message>
        <source>It commits old entries by counting replicas</source>
        <translation>靠统计副本数提交旧条目</translation>
    </message>
    <message>
        <source>It commits every entry that a majority holds, whatever its term. Another server can still win and overwrite it.</source>
        <translation>只要多数派持有，它就提交，不管条目属于哪个任期。别的服务器仍可能当选并覆盖它。</translation>
    </message>
    <message>
        <source>It changes the cluster before it has committed anything</source>
        <translation>还没提交过任何内容就变更集群</translation>
    </message>
    <message>
        <source>A new leader may not know of a change that an earlier one began. Both changes can be committed, by majorities that do not overlap.</source>
        <translation>新领导者可能不知道前任发起过变更。两个变更可能由互不相交的多数派分别提交。</translation>
    </message>
    <message>
        <source>It votes for everybody who asks</source>
        <translation>谁来请求都投票</translation>
    </message>
    <message>
        <source>It does not look at votedFor. Two candidates of one term can both get a majority.</source>
        <translation>它不看 votedFor。同一任期的两个候选人可能都得到多数派的支持。</translation>
    </message>
    <message>
        <source>A crash makes it forget its term</source>
        <translation>崩溃后忘记任期</translation>
    </message>
    <message>
        <source>currentTerm is kept only in memory. After a crash, it can vote again in a term in which it has voted.</source>
        <translation>currentTerm 只保存在内存中。崩溃之后，它可以在已经投过票的任期再投一次。</translation>
    </message>
    <message>
        <source>A heartbeat clears its vote</source>
        <translation>收到心跳就清除投票记录</translation>
    </message>
    <message>
        <source>Whenever it hears from its leader, it resets votedFor. So it can vote again in the same term.</source>
        <translation>每次收到领导者的消息，它都重置 votedFor，于是可以在同一任期再投一次票。</translation>
    </message>
    <message>
        <source>It adopts a higher term and stays leader</source>
        <translation>进入更高的任期后仍当领导者</translation>
    </message>
    <message>
        <source>When it sees a higher term, it adopts it but does not step down. The server that is elected in that term leads, too.</source>
        <translation>见到更高的任期时，它进入该任期，却不退位。于是在该任期当选的服务器会和它同时担任领导者。</translation>
    </message>
    <message>
        <source>It counts votes from an older term</source>
        <translation>把旧任期的选票也算进来</translation>
    </message>
    <message>
        <source>A vote that arrives late is counted in the election that is going on, where its voter may have voted for another server.</source>
        <translation>迟到的选票被计入正在进行的选举，而那个投票成员这次可能已经投给了别的服务器。</translation>
    </message>
    <message>
        <source>It counts replies, not voters</source>
        <translation>按回复数计票，而不是按投票成员</translation>
    </message>
    <message>
        <source>When the network delivers a vote twice, it counts two. So it can win without a majority.</source>
        <translation>网络把一张选票送达两次，它就算成两票。于是没有多数派支持也能当选。</translation>
    </message>
    <message>
        <source>Half of the votes are enough for it</source>
        <translation>得到半数选票就算当选</translation>
    </message>
    <message>
        <source>It wins with half of the votes, rounded down. Another candidate can have the other half.</source>
        <translation>得到半数（向下取整）选票，它就当选。另一个候选人可能得到另一半。</translation>
    </message>
    <message>
        <source>It counts its own vote and gives it away</source>
        <translation>算上自己的一票，又把票投给别人</translation>
    </message>
    <message>
        <source>A candidate counts itself, but its votedFor stays empty. So it also votes for the next candidate that asks, in the same term.</source>
        <translation>候选人把自己算作一票，votedFor 却仍为空。于是在同一任期，它还会投给下一个来请求的候选人。</translation>
    </message>
    <message>
        <source>It votes in a term that is over</source>
        <translation>在已经结束的任期投票</translation>
    </message>
    <message>
        <source>It does not compare the candidate&apos;s term with its own, and grants its vote in the older term, where it may have voted already.</source>
        <translation>它不拿候选人的任期和自己的比较，就在较旧的任期投出选票，而它在那个任期可能已经投过了。</translation>
    </message>
    <message>
        <source>It changes several servers at once</source>
        <translation>一次变更多台服务器</translation>
    </message>
    <message>
        <source>It goes straight to the new configuration. For a while, a majority of the old servers and one of the new ones need not overlap.</source>
        <translation>它直接切换到新配置。在一段时间内，旧服务器的多数派和新服务器的多数派可能互不相交。</translation>
    </message>
    <message>
        <source>It says yes before the disk has the entry</source>
        <translation>条目还没写入磁盘就确认</translation>
    </message>
    <message>
        <source>It answers the leader at once and writes later. If it crashes in between, an entry that was counted is gone.</source>
        <translation>它先回复领导者，之后才写盘。如果在这之间崩溃，已被计入的条目就没了。</translation>
    </message>
    <message>
        <source>It prefers the longer log</source>
        <translation>认为日志越长越好</translation>
    </message>
    <message>
        <source>It compares only how long the logs are. A long log of an old term can win against a shorter one with committed entries.</source>
        <translation>它只比较日志的长度。旧任期的长日志可能胜过含有已提交条目的短日志。</translation>
    </message>
    <message>
        <source>It compares the last terms, not the lengths</source>
        <translation>只比较最后的任期，不比较长度</translation>
    </message>
    <message>
        <source>A candidate whose log ends in the same term gets its vote, even if it lacks the last entries.</source>
        <translation>只要候选人日志最后的任期相同，就能得到它的选票，哪怕缺少最后几个条目。</translation>
    </message>
    <message>
        <source>It looks at the length first, and then at the term</source>
        <translation>先看长度，再看任期</translation>
    </message>
    <message>
        <source>The longer log wins, and terms are compared only if the lengths are equal. In Raft, the term comes first.</source>
        <translation>更长的日志获胜，长度相同时才比较任期。而在 Raft 中，应当先比较任期。</translation>
    </message>
    <message>
        <source>It truncates its log at every message</source>
        <translation>每收到一条消息都截断日志</translation>
    </message>
    <message>
        <source>It deletes everything after the entries of a message. A late message removes what was acknowledged since.</source>
        <translation>它会删除消息中的条目之后的全部内容。一条迟到的消息就会删掉后来已确认的条目。</translation>
    </message>
    <message>
        <source>It counts answers from an older term</source>
        <translation>把旧任期的回复也算进来</translation>
    </message>
    <message>
        <source>An acknowledgement from an earlier term may be about entries that were replaced since. It is counted for the current ones.</source>
        <translation>之前任期的确认，针对的可能是后来已被替换的条目，却被算到了现在的条目上。</translation>
    </message>
    <message>
        <source>It counts any yes for its newest entry</source>
        <translation>把任何确认都算到最新的条目上</translation>
    </message>
    <message>
        <source>When a follower accepts a message, the leader assumes that it holds the whole log, even if the message carried less.</source>
        <translation>跟随者接受一条消息后，领导者就认为它持有整个日志，哪怕消息里只带了一部分。</translation>
    </message>
    <message>
        <source>It trusts what it knew when it led before</source>
        <translation>沿用上次当领导者时的记录</translation>
    </message>
    <message>
        <source>matchIndex is not set back to 0 when it is elected again. What a follower held then may have been replaced.</source>
        <translation>再次当选时，它没有把 matchIndex 归零。跟随者当时持有的内容可能已被替换。</translation>
    </message>
    <message>
        <source>A snapshot also discards the entries after it</source>
        <translation>安装快照时连之后的条目也丢弃</translation>
    </message>
    <message>
        <source>It discards its whole log, although the entries after the snapshot match. Some of them may be acknowledged and counted.</source>
        <translation>即使快照之后的条目是匹配的，它也丢弃整个日志。其中有些可能已被确认并计入。</translation>
    </message>
    <message>
        <source>It begins a change before the last one is committed</source>
        <translation>上一个变更还没提交就开始下一个</translation>
    </message>
    <message>
        <source>Each change alone keeps majorities that overlap. Two at once do not.</source>
        <translation>单独一个变更能保证多数派相交，两个同时进行就不能了。</translation>
    </message>
    <message>
        <source>It leaves the joint configuration at once</source>
        <translation>立即退出联合配置</translation>
    </message>
    <message>
        <source>It does not wait until the joint configuration is committed. So the new servers can commit something that the old ones know nothing about.</source>
        <translation>它不等联合配置提交。于是新服务器可能提交旧服务器毫不知情的内容。</translation>
    </message>
    <message>
        <source>In a joint configuration, it counts only the new servers</source>
        <translation>在联合配置下只统计新服务器</translation>
    </message>
    <message>
        <source>It commits what a majority of the new servers holds. The old ones can still elect a leader that lacks it.</source>
        <translation>新服务器的多数派持有的内容，它就提交。旧服务器仍可能选出缺少这些内容的领导者。</translation>
    </message>
    <message>
        <source>It counts the copies of learners</source>
        <translation>把学习者的副本也算进来</translation>
    </message>
    <message>
        <source>A learner&apos;s copy counts like a voter&apos;s. But a learner is not needed to elect the next leader.</source>
        <translation>学习者的副本和投票成员的同样计数。但选出下一任领导者并不需要学习者。</translation>
    </message>
    <message>
        <source>A leader that leaves counts its own copy</source>
        <translation>要离开的领导者把自己的副本也算进来</translation>
    </message>
    <message>
        <source>While it commits a configuration without itself, it still counts its own log, which is not needed to elect the next leader.</source>
        <translation>提交不含自己的配置时，它仍把自己的日志计算在内，而选出下一任领导者并不需要它。</translation>
    </message>
    <message>
        <source>It only ever appends at the end</source>
        <translation>永远只在末尾追加</translation>
    </message>
    <message>
        <source>It does not delete what conflicts. New entries go after the old ones, not at the leader&apos;s index.</source>
        <translation>它不删除冲突的内容。新条目被放在旧条目之后，而不是领导者指定的索引处。</translation>
    </message>
    <message>
        <source>It replaces one entry and keeps the rest</source>
        <translation>只替换一个条目，保留其余的</translation>
    </message>
    <message>
        <source>It overwrites the conflicting entry, and keeps those after it, which are left over from another leader.</source>
        <translation>它覆盖冲突的条目，却保留其后的条目，而那些是别的领导者留下的。</translation>
    </message>
    <message>
        <source>Entries that conflict with a snapshot stay after it</source>
        <translation>与快照冲突的条目仍留在快照之后</translation>
    </message>
    <message>
        <source>It installs the snapshot, and keeps its entries after it although its log did not match.</source>
        <translation>它安装快照后，即使日志不匹配，也保留快照之后的条目。</translation>
    </message>
    <message>
        <source>It obeys an old leader</source>
        <translation>服从旧领导者</translation>
    </message>
    <message>
        <source>It does not compare the leader&apos;s term with its own. A leader that was replaced can overwrite what its successor has committed.</source>
        <translation>它不拿领导者的任期和自己的比较。已被取代的领导者可以覆盖继任者提交的内容。</translation>
    </message>
    <message>
        <source>It treats its whole log as committed</source>
        <translation>把整个日志都当作已提交</translation>
    </message>
    <message>
        <source>It follows leaderCommit as far as its own log reaches. But the end of its log may be left over from another leader.</source>
        <translation>它跟着 leaderCommit 一直推进到自己日志的尽头。但日志末尾可能是别的领导者留下的。</translation>
    </message>
    <message>
        <source>It applies what is not committed yet</source>
        <translation>应用尚未提交的内容</translation>
    </message>
    <message>
        <source>Entries reach its state machine as soon as they are in the log. When the log is corrected later, the state machine is not.</source>
        <translation>条目一写入日志就进入状态机。之后日志得到纠正，状态机却不会。</translation>
    </message>
    <message>
        <source>It deletes entries of its own log</source>
        <translation>删除自己日志中的条目</translation>
    </message>
    <message>
        <source>At each heartbeat, a leader drops what is not committed yet, instead of sending it again.</source>
        <translation>每次心跳时，领导者都丢掉尚未提交的内容，而不是重新发送。</translation>
    </message>
    <message>
        <source>It answers reads without asking whether it still leads</source>
        <translation>不确认自己仍是领导者就回复读请求</translation>
    </message>
    <message>
        <source>A leader that was replaced does not know it. It goes on answering, with stale values.</source>
        <translation>已被取代的领导者并不知情，仍继续回复，返回过期的值。</translation>
    </message>
    <message>
        <source>It answers reads before it knows what is committed</source>
        <translation>还不知道哪些已提交就回复读请求</translation>
    </message>
    <message>
        <source>A new leader does not know yet which entries are committed. Until it has committed one of its own term, its answers can be stale.</source>
        <translation>新领导者还不知道哪些条目已提交。在它提交当前任期的条目之前，回复的值可能是过期的。</translation>
    </message>
    <message>
        <source>It answers the client before the entry is committed</source>
        <translation>条目还没提交就回复客户端</translation>
    </message>
    <message>
        <source>The client hears that its command is done as soon as the leader has it in its log. From there, it can still be lost.</source>
        <translation>命令一写入领导者的日志，客户端就被告知已完成。但此时它仍可能丢失。</translation>
    </message>
    <message>
        <source>Any request restarts its election timer</source>
        <translation>任何请求都会重置选举计时器</translation>
    </message>
    <message>
        <source>A candidate that cannot win keeps the others from trying: each request restarts their timers.</source>
        <translation>赢不了的候选人会让其他服务器也没机会参选：它的每个请求都重置它们的计时器。</translation>
    </message>
    <message>
        <source>Refusing entries does not restart its timer</source>
        <translation>拒绝条目时不重置计时器</translation>
    </message>
    <message>
        <source>While a leader looks for the place where the logs agree, the follower does not count that as hearing from it. It campaigns, and the search starts over.</source>
        <translation>领导者寻找日志一致的位置时，跟随者不把这算作收到了它的消息。于是跟随者参选，寻找又得从头开始。</translation>
    </message>
    <message>
        <source>A leader that steps down waits forever</source>
        <translation>退位的领导者永远等待</translation>
    </message>
    <message>
        <source>It stopped its election timer when it was elected, and does not start it again. If nobody else campaigns, nobody leads.</source>
        <translation>它当选时停掉了选举计时器，之后不再启动。如果没有别的服务器参选，就一直没有领导者。</translation>
    </message>
    <message>
        <source>A candidate ignores the leader of its term</source>
        <translation>候选人无视本任期的领导者</translation>
    </message>
    <message>
        <source>It goes on asking for votes although another server has won, and then raises the term. The leader has to step down.</source>
        <translation>别的服务器已经当选，它却继续请求投票，随后还提高任期。领导者只好退位。</translation>
    </message>
    <message>
        <source>It denies its vote to a candidate that asks twice</source>
        <translation>候选人再次请求时拒绝投票</translation>
    </message>
    <message>
        <source>When a candidate asks again because the answer was lost, it says no, although it voted for that very candidate.</source>
        <translation>候选人因回复丢失而再次请求时，它会拒绝，尽管它的票正是投给了这个候选人。</translation>
    </message>
    <message>
        <source>It ignores a yes from a lower term</source>
        <translation>忽略来自较低任期的同意</translation>
    </message>
    <message>
        <source>Voters answer a PreVote in their own term, and the server that asked ignores answers below its own. If it is ahead, no yes ever counts.</source>
        <translation>投票成员用各自的任期回复 PreVote，而发问的服务器忽略任期比自己低的回复。只要它的任期领先，任何同意都不算数。</translation>
    </message>
    <message>
        <source>A PreVote raises the others&apos; terms</source>
        <translation>PreVote 会提高其他服务器的任期</translation>
    </message>
    <message>
        <source>Every server that is asked enters the requested term. So a server that comes back deposes the leader, which PreVote is there to prevent.</source>
        <translation>每台被询问的服务器都会进入所请求的任期。于是重新连上的服务器会推翻领导者，而这正是 PreVote 要防止的。</translation>
    </message>
    <message>
        <source>The successor starts with a PreVote</source>
        <translation>继任者先发起 PreVote</translation>
    </message>
    <message>
        <source>The server that is to take over asks before it campaigns. The others still hear the old leader, and say no.</source>
        <translation>要接任的服务器在参选前先询问。其他服务器仍能收到旧领导者的消息，于是回绝。</translation>
    </message>
    <message>
        <source>It never votes while its log says it is a learner</source>
        <translation>只要日志说自己是学习者，就从不投票</translation>
    </message>
    <message>
        <source>A server may not know yet that it has become a voter. If it does not answer candidates until then, there may be no majority.</source>
        <translation>服务器可能还不知道自己已成为投票成员。如果它在此之前不回复候选人，就可能凑不出多数派。</translation>
    </message>
    <message>
        <source>It never steps back to where the logs agree</source>
        <translation>从不回退到日志一致的位置</translation>
    </message>
    <message>
        <source>When a follower refuses, the leader sends the same again. A follower whose log differs never catches up.</source>
        <translation>跟随者拒绝后，领导者原样重发。日志不一致的跟随者永远追不上。</translation>
    </message>
    <message>
        <source>A candidate says that its log ends at commitIndex</source>
        <translation>候选人声称日志止于 commitIndex</translation>
    </message>
    <message>
        <source>Voters compare their last entry with its last committed one, and say no. After a restart nobody can win.</source>
        <translation>投票成员拿自己最后的条目和它最后提交的条目比较，于是拒绝。重启之后谁也无法当选。</translation>
    </message>
    <message>
        <source>It never leaves the joint configuration</source>
        <translation>永远不退出联合配置</translation>
    </message>
    <message>
        <source>Both majorities are needed forever. When the old servers are switched off, nothing can be committed any more.</source>
        <translation>两边的多数派永远都是必需的。旧服务器下线之后，就再也无法提交任何内容。</translation>
    </message>
    <message>
        <source>It waits for its successor forever</source>
        <translation>永远等待继任者</translation>
    </message>
    <message>
        <source>During a leadership transfer, a leader takes no commands. If the successor is gone and there is no time limit, it never takes one again.</source>
        <translation>领导权转移期间，领导者不接收命令。如果继任者不在了，又没有时间限制，它就再也不会接收命令。</translation>
    </message>
    <message>
        <source>It transfers leadership before the successor has caught up</source>
        <translation>继任者还没追上就转移领导权</translation>
    </message>
    <message>
        <source>The successor campaigns with a log that lacks entries, and nobody votes for it. But the old leader is deposed.</source>
        <translation>继任者带着缺少条目的日志参选，没有人投票给它。而旧领导者已被推翻。</translation>
    </message>
    <message>
        <source>All wait equally long</source>
        <translation>所有服务器等待的时间都一样</translation>
    </message>
    <message>
        <source>All election timers run out together. Each server votes for itself, again and again.</source>
        <translation>所有选举计时器同时到期。每台服务器一次又一次地投票给自己。</translation>
    </message>
    <message>
        <source>Duplicate commands go unnoticed</source>
        <translation>发现不了重复的命令</translation>
    </message>
    <message>
        <source>A client that hears no answer asks again. Without sessions, its command is executed a second time.</source>
        <translation>客户端收不到回复就会重发。没有会话，它的命令就会再执行一次。</translation>
    </message>
    <message>
        <source>The leader&apos;s clock is slow</source>
        <translation>领导者的时钟偏慢</translation>
    </message>
    <message>
        <source>A lease depends on clocks. On a slow one, it outlasts the others&apos; election timeouts, and its leader answers reads after it was replaced.</source>
        <translation>租约依赖时钟。时钟偏慢时，租约会比其他服务器的选举超时更久，领导者被取代后仍在回复读请求。</translation>
    </message>
    <message>
        <source>This is an option. Switch it off under Timing and options.</source>
        <translation>这是一个选项。可在“时间参数与选项”中关闭。</translation>
    </message>
    <message>
        <source>This is a matter of timers. Make them equal or manual under Timing and options.</source>
        <translation>这取决于计时器。可在“时间参数与选项”中把它们设为相同或手动。</translation>
    </message>
    <message>
        <source>Without it, messages are missing. Block them in the Cluster menu.</source>
        <translation>没有它，就会缺少某些消息。可在“集群”菜单中拦截这些消息。</translation>
    </message>
    <message>
        <source>Without it, a snapshot arrives in pieces that cannot be read.</source>
        <translation>没有它，收到的快照只是无法读取的碎片。</translation>
    </message>
    <message>
        <source>Without it, a server or a client would forget what it has.</source>
        <translation>没有它，服务器或客户端就会忘记自己已有的内容。</translation>
    </message>
    <message>
        <source>This is not a rule but a choice: read from a server&apos;s own state, and see.</source>
        <translation>这不是规则，而是一种选择：从某台服务器自己的状态读取，看看结果。</translation>
    </message>
    <message>
        <source>Election timers are manual: no server campaigns by itself.</source>
        <translation>选举计时器设为手动：没有服务器会自行参选。</translation>
    </message>
    <message>
        <source>Heartbeats are manual: followers hear nothing, and depose every leader.</source>
        <translation>心跳设为手动：跟随者收不到任何消息，每个领导者都会被推翻。</translation>
    </message>
    <message>
        <source>Up to %1 ms pass between two heartbeats, but a follower may wait only %2 ms: working leaders are deposed.</source>
        <translation>两次心跳最多相隔 %1 ms，而跟随者可能只等 %2 ms：正常工作的领导者也会被推翻。</translation>
    </message>
    <message>
        <source>An answer takes about %1 ms, and the next server campaigns after %2 ms: elections get in each other&apos;s way.</source>
        <translation>收到回复约需 %1 ms，而下一台服务器 %2 ms 后就会参选：各次选举互相干扰。</translation>
    </message>
    <message>
        <source>All timeouts are within %1 ms, less than a message takes: servers campaign together and split the vote.</source>
        <translation>所有超时的差距都在 %1 ms 以内，比一条消息的传输时间还短：服务器会同时参选，瓜分选票。</translation>
    </message>
    <message>
        <source>%1 % of all messages are lost: followers miss several heartbeats in a row.</source>
        <translation>有 %1% 的消息会丢失：跟随者会接连错过好几次心跳。</translation>
    </message>
    <message>
        <source>Each server fails every %1 ms on average: leaders fail soon after they are elected.</source>
        <translation>每台服务器平均每 %1 ms 故障一次：领导者刚当选不久就会出故障。</translation>
    </message>
    <message>
        <source>a command</source>
        <translation>一条命令</translation>
    </message>
    <message>
        <source>%1 replaced index %2 of its log while it led term %3</source>
        <translation>%1 在担任任期 %3 的领导者期间，替换了自己日志中索引 %2 处的条目</translation>
    </message>
    <message>
        <source>%1 deleted index %2 of its log while it led term %3</source>
        <translation>%1 在担任任期 %3 的领导者期间，删除了自己日志中索引 %2 处的条目</translation>
    </message>
    <message>
        <source>%1 and %2 both hold an entry of term %3 at index %4, but with different commands: %5 and %6</source>
        <translation>%1 和 %2 在索引 %4 处都有任期 %3 的条目，命令却不同：%5 和 %6</translation>
    </message>
    <message>
        <source>%1 and %2 both hold an entry of term %3 at index %4, but differ at index %5: term %6 (%7) and term %8 (%9)</source>
        <translation>%1 和 %2 在索引 %4 处都有任期 %3 的条目，在索引 %5 处却不一致：任期 %6（%7）和任期 %8（%9）</translation>
    </message>
    <message>
        <source>%1 and %2 were both elected leader of term %3</source>
        <translation>%1 和 %2 都当选了任期 %3 的领导者</translation>
    </message>
    <message>
        <source>%1 leads term %2 with an entry of term %3 (%4) at index %5, where %6 committed one of term %7 (%8) in term %9</source>
        <translation>%1 是任期 %2 的领导者，它在索引 %5 处的条目属于任期 %3（%4），而 %6 已在任期 %9 于该处提交了任期 %7 的条目（%8）</translation>
    </message>
    <message>
        <source>%1 leads term %2 without index %3, where %4 committed an entry of term %5 (%6) in term %7</source>
        <translation>%1 是任期 %2 的领导者，却缺少索引 %3，而 %4 已在任期 %7 于该处提交了任期 %5 的条目（%6）</translation>
    </message>
    <message>
        <source>%1 applied an entry of term %2 (%3) at index %4, where %5 applied one of term %6 (%7)</source>
        <translation>%1 在索引 %4 处应用了任期 %2 的条目（%3），而 %5 在该处应用的是任期 %6 的条目（%7）</translation>
    </message>
    <message>
        <source>%1 has a snapshot of the entries up to index %2, but not of those that %3 committed</source>
        <translation>%1 有一份截至索引 %2 的快照，但其中的条目与 %3 提交的不同</translation>
    </message>
    <message>
        <source>Election Safety</source>
        <translation>选举安全性</translation>
    </message>
    <message>
        <source>At most one server is elected leader in a term.</source>
        <translation>一个任期内最多选出一个领导者。</translation>
    </message>
    <message>
        <source>Leader Append-Only</source>
        <translation>领导者只追加</translation>
    </message>
    <message>
        <source>A leader adds entries to its log and never deletes or replaces one.</source>
        <translation>领导者只会向自己的日志追加条目，从不删除或覆盖。</translation>
    </message>
    <message>
        <source>Log Matching</source>
        <translation>日志匹配</translation>
    </message>
    <message>
        <source>Two logs that hold an entry with the same index and term are identical up to it.</source>
        <translation>如果两份日志含有索引和任期都相同的条目，那么到该条目为止，它们完全相同。</translation>
    </message>
    <message>
        <source>Leader Completeness</source>
        <translation>领导者完整性</translation>
    </message>
    <message>
        <source>An entry committed in one term is in the logs of the leaders of all later terms.</source>
        <translation>在某个任期提交的条目，一定出现在之后所有任期的领导者的日志中。</translation>
    </message>
    <message>
        <source>State Machine Safety</source>
        <translation>状态机安全性</translation>
    </message>
    <message>
        <source>No two servers ever apply different entries at the same index.</source>
        <translation>任意两台服务器都不会在同一索引处应用不同的条目。</translation>
    </message>
    <message>
        <source>Linearizability</source>
        <translation>线性一致性</translation>
    </message>
    <message>
        <source>Each command takes effect once, at a moment between its submission and its answer.</source>
        <translation>每条命令恰好生效一次，生效时刻介于发送和收到回复之间。</translation>
    </message>
    <message>
        <source>Every message is lost from now on.</source>
        <translation>从现在起，所有消息都会丢失。</translation>
    </message>
    <message>
        <source>Every message to %3 is lost from now on.</source>
        <translation>从现在起，发给 %3 的消息都会丢失。</translation>
    </message>
    <message>
        <source>Every message from %2 is lost from now on.</source>
        <translation>从现在起，%2 发出的消息都会丢失。</translation>
    </message>
    <message>
        <source>Every message from %2 to %3 is lost from now on.</source>
        <translation>从现在起，%2 发给 %3 的消息都会丢失。</translation>
    </message>
    <message>
        <source>Every %1 is lost from now on.</source>
        <translation>从现在起，所有 %1 都会丢失。</translation>
    </message>
    <message>
        <source>Every %1 to %3 is lost from now on.</source>
        <translation>从现在起，发给 %3 的 %1 都会丢失。</translation>
    </message>
    <message>
        <source>Every %1 from %2 is lost from now on.</source>
        <translation>从现在起，%2 发出的 %1 都会丢失。</translation>
    </message>
    <message>
        <source>Every %1 from %2 to %3 is lost from now on.</source>
        <translation>从现在起，%2 发给 %3 的 %1 都会丢失。</translation>
    </message>
    <message>
        <source>Messages are no longer blocked.</source>
        <translation>不再拦截消息。</translation>
    </message>
    <message>
        <source>Messages to %3 are no longer blocked.</source>
        <translation>不再拦截发给 %3 的消息。</translation>
    </message>
    <message>
        <source>Messages from %2 are no longer blocked.</source>
        <translation>不再拦截 %2 发出的消息。</translation>
    </message>
    <message>
        <source>Messages from %2 to %3 are no longer blocked.</source>
        <translation>不再拦截 %2 发给 %3 的消息。</translation>
    </message>
    <message>
        <source>%1 is no longer blocked.</source>
        <translation>不再拦截 %1。</translation>
    </message>
    <message>
        <source>%1 to %3 is no longer blocked.</source>
        <translation>不再拦截发给 %3 的 %1。</translation>
    </message>
    <message>
        <source>%1 from %2 is no longer blocked.</source>
        <translation>不再拦截 %2 发出的 %1。</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 is no longer blocked.</source>
        <translation>不再拦截 %2 发给 %3 的 %1。</translation>
    </message>
    <message>
        <source>%1 stops, and its disk has lost writes that it had reported as done: the vote, and the end of the log. It may vote twice.</source>
        <translation>%1 停止运行，磁盘丢失了已报告完成的写入：投票记录和日志末尾。它可能会投两次票。</translation>
    </message>
    <message>
        <source>stops, and loses writes</source>
        <translation>停止，并丢失写入</translation>
    </message>
    <message>
        <source>%1 stops between two writes: its disk holds the term, but not the vote. It may vote again in this term.</source>
        <translation>%1 在两次写入之间停止运行：磁盘上有任期，却没有投票记录。它可能在本任期再投一次票。</translation>
    </message>
    <message>
        <source>stops, and loses its vote</source>
        <translation>停止，并丢失投票记录</translation>
    </message>
    <message>
        <source>%1 stops, and its disk has lost the last entry of the log, which it had reported as written. A leader may count on it.</source>
        <translation>%1 停止运行，磁盘丢失了日志的最后一个条目，而它曾报告已经写入。领导者可能正依赖这个条目。</translation>
    </message>
    <message>
        <source>stops, and loses a write</source>
        <translation>停止，并丢失一次写入</translation>
    </message>
    <message>
        <source>%1 stops, and its disk has lost the end of the log, %2 entries, which it had reported as written. A leader may count on them.</source>
        <translation>%1 停止运行，磁盘丢失了日志末尾的 %2 个条目，而它曾报告已经写入。领导者可能正依赖这些条目。</translation>
    </message>
    <message>
        <source>%1 stops: it loses everything that is not on its disk.</source>
        <translation>%1 停止运行：没有写入磁盘的内容全部丢失。</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>%1 is paused: it keeps everything, and does nothing until it resumes.</source>
        <translation>%1 已暂停：所有状态都保留着，但恢复之前什么也不做。</translation>
    </message>
    <message>
        <source>is paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>%1 resumes: messages that arrived meanwhile reach it now, in order.</source>
        <translation>%1 恢复运行：暂停期间到达的消息现在依次送达。</translation>
    </message>
    <message>
        <source>resumes</source>
        <translation>恢复运行</translation>
    </message>
    <message>
        <source>The link from %1 to %2 is cut in this direction.</source>
        <translation>从 %1 到 %2 这个方向的链路被切断。</translation>
    </message>
    <message>
        <source>link %1 → %2 cut</source>
        <translation>链路 %1 → %2 已切断</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is cut.</source>
        <translation>%1 与 %2 之间的链路被切断。</translation>
    </message>
    <message>
        <source>link %1 – %2 cut</source>
        <translation>链路 %1 – %2 已切断</translation>
    </message>
    <message>
        <source>The link from %1 to %2 works again in this direction.</source>
        <translation>从 %1 到 %2 这个方向的链路恢复正常。</translation>
    </message>
    <message>
        <source>link %1 → %2 healed</source>
        <translation>链路 %1 → %2 已修复</translation>
    </message>
    <message>
        <source>The link between %1 and %2 works again.</source>
        <translation>%1 与 %2 之间的链路恢复正常。</translation>
    </message>
    <message>
        <source>link %1 – %2 healed</source>
        <translation>链路 %1 – %2 已修复</translation>
    </message>
    <message>
        <source>The cluster is partitioned: nothing passes between %1.</source>
        <translation>集群发生分区，各部分之间无法通信：%1。</translation>
    </message>
    <message>
        <source>partition %1</source>
        <translation>分区 %1</translation>
    </message>
    <message>
        <source>All links work again: every cut and partition is healed.</source>
        <translation>所有链路恢复正常：切断和分区都已修复。</translation>
    </message>
    <message>
        <source>all links healed</source>
        <translation>所有链路已修复</translation>
    </message>
    <message>
        <source>blocked: %4</source>
        <translation>已拦截：%4</translation>
    </message>
    <message>
        <source>all messages blocked</source>
        <translation>所有消息已拦截</translation>
    </message>
    <message>
        <source>unblocked: %4</source>
        <translation>已放行：%4</translation>
    </message>
    <message>
        <source>all messages unblocked</source>
        <translation>所有消息已放行</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: it was dropped.</source>
        <translation>%1 发给 %2 的 %3 丢失了：它在途中被丢弃。</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it was dropped</source>
        <translation>没收到 %1 的 %3：已被丢弃</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is delayed by %4 ms.</source>
        <translation>%1 发给 %2 的 %3 被延迟 %4 ms。</translation>
    </message>
    <message>
        <source>gets %1&apos;s %3 %4 ms later</source>
        <translation>将晚 %4 ms 收到 %1 的 %3</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is in flight twice.</source>
        <translation>%1 发给 %2 的 %3 有两份在途。</translation>
    </message>
    <message>
        <source>is sent %1&apos;s %3 twice</source>
        <translation>将收到两次 %1 的 %3</translation>
    </message>
    <message>
        <source>The timing from %2 to %3 changes: %1.</source>
        <translation>从 %2 到 %3 的时间参数改为：%1。</translation>
    </message>
    <message>
        <source>timing %2 → %3: %1</source>
        <translation>时间参数 %2 → %3：%1</translation>
    </message>
    <message>
        <source>The timing changes: %1.</source>
        <translation>时间参数改为：%1。</translation>
    </message>
    <message>
        <source>timing: %1</source>
        <translation>时间参数：%1</translation>
    </message>
    <message>
        <source>Injected: a %3 of term %4 from %1 to %2 that %1 never sent.</source>
        <translation>已注入：一条从 %1 到 %2、任期为 %4 的 %3，%1 从未发送过它。</translation>
    </message>
    <message>
        <source>injected: %3 %1 → %2</source>
        <translation>已注入：%3 %1 → %2</translation>
    </message>
    <message>
        <source>%2 has options of its own from now on: %1.</source>
        <translation>%2 从现在起使用单独的选项：%1。</translation>
    </message>
    <message>
        <source>options of %2: %1</source>
        <translation>%2 的选项：%1</translation>
    </message>
    <message>
        <source>The options of all servers change: %1.</source>
        <translation>所有服务器的选项改为：%1。</translation>
    </message>
    <message>
        <source>options: %1</source>
        <translation>选项：%1</translation>
    </message>
    <message>
        <source>%1&apos;s clock now runs at %2 times the speed of logical time, and its timers with it.</source>
        <translation>%1 的时钟现在以逻辑时间的 %2 倍速度运行，计时器也随之变速。</translation>
    </message>
    <message>
        <source>clock of %1: speed %2</source>
        <translation>%1 的时钟：%2 倍速</translation>
    </message>
    <message>
        <source>%1&apos;s clock jumps %3 ms ahead, and now runs at %2 times the speed of logical time.</source>
        <translation>%1 的时钟向前跳了 %3 ms，现在以逻辑时间的 %2 倍速度运行。</translation>
    </message>
    <message>
        <source>%1&apos;s clock jumps %3 ms back, and now runs at %2 times the speed of logical time.</source>
        <translation>%1 的时钟回拨了 %3 ms，现在以逻辑时间的 %2 倍速度运行。</translation>
    </message>
    <message>
        <source>clock of %1 jumps, speed %2</source>
        <translation>%1 的时钟跳变，%2 倍速</translation>
    </message>
    <message>
        <source>%1&apos;s clock jumps %3 ms ahead: its timers run out that much earlier.</source>
        <translation>%1 的时钟向前跳了 %3 ms：它的计时器会相应提前到期。</translation>
    </message>
    <message>
        <source>clock of %1 jumps %3 ms ahead</source>
        <translation>%1 的时钟向前跳 %3 ms</translation>
    </message>
    <message>
        <source>%1&apos;s clock jumps %3 ms back: its timers run out that much later.</source>
        <translation>%1 的时钟回拨了 %3 ms：它的计时器会相应推迟到期。</translation>
    </message>
    <message>
        <source>clock of %1 jumps %3 ms back</source>
        <translation>%1 的时钟回拨 %3 ms</translation>
    </message>
    <message>
        <source>Random faults are off: from now on, nothing fails at random.</source>
        <translation>随机故障已关闭：从现在起不再随机出错。</translation>
    </message>
    <message>
        <source>random faults off</source>
        <translation>随机故障已关闭</translation>
    </message>
    <message>
        <source>Random faults change: each minute of logical time brings about %3 lost messages, and %1 crashes, %2 cuts and %4 pauses of about %5 ms each.</source>
        <translation>随机故障改为：逻辑时间每分钟约丢失 %3 条消息，发生 %1 次崩溃、%2 次断链和 %4 次暂停，每次约持续 %5 ms。</translation>
    </message>
    <message>
        <source>random faults</source>
        <translation>随机故障</translation>
    </message>
    <message>
        <source>The clients send no new commands, and finish those in progress.</source>
        <translation>客户端不再发送新命令，只完成进行中的命令。</translation>
    </message>
    <message>
        <source>no load</source>
        <translation>无负载</translation>
    </message>
    <message>
        <source>The load changes; each client sends one command at a time: %1.</source>
        <translation>负载改变，每个客户端一次只发送一条命令：%1。</translation>
    </message>
    <message>
        <source>load: clients %3</source>
        <translation>负载：%3 个客户端</translation>
    </message>
    <message>
        <source>The load changes; commands come at a fixed rate, however long the answers take: %1.</source>
        <translation>负载改变，无论回复多慢，命令都按固定速率到来：%1。</translation>
    </message>
    <message>
        <source>load: %2 per second</source>
        <translation>负载：每秒 %2 条</translation>
    </message>
    <message>
        <source>%1 has priority %2 from now on: in an election those of higher priority campaign first.</source>
        <translation>%1 的优先级从现在起为 %2：选举时优先级高的先参选。</translation>
    </message>
    <message>
        <source>priority of %1: %2</source>
        <translation>%1 的优先级：%2</translation>
    </message>
    <message>
        <source>From now on %1 follows every rule.</source>
        <translation>从现在起，%1 遵守全部规则。</translation>
    </message>
    <message>
        <source>%1 follows every rule</source>
        <translation>%1 遵守全部规则</translation>
    </message>
    <message>
        <source>From now on all servers follow every rule.</source>
        <translation>从现在起，所有服务器都遵守全部规则。</translation>
    </message>
    <message>
        <source>every rule is followed</source>
        <translation>遵守全部规则</translation>
    </message>
    <message>
        <source>; </source>
        <translation>；</translation>
    </message>
    <message>
        <source>From now on %2 skips part of what the paper requires: %1.</source>
        <translation>从现在起，%2 省去论文要求的一部分：%1。</translation>
    </message>
    <message>
        <source>%2 breaks a rule: %1</source>
        <translation>%2 违反规则：%1</translation>
    </message>
    <message>
        <source>From now on all servers skip part of what the paper requires: %1.</source>
        <translation>从现在起，所有服务器都省去论文要求的一部分：%1。</translation>
    </message>
    <message>
        <source>partly skipped: %1</source>
        <translation>部分省去：%1</translation>
    </message>
    <message>
        <source>%1&apos;s disk is slow: each write takes %2 to %3 ms longer.</source>
        <translation>%1 的磁盘变慢了：每次写入要多花 %2 到 %3 ms。</translation>
    </message>
    <message>
        <source>disk of %1 is slow</source>
        <translation>%1 的磁盘变慢</translation>
    </message>
    <message>
        <source>%1&apos;s disk is full: its term and its vote still fit, new entries do not.</source>
        <translation>%1 的磁盘已满：任期和投票还能写入，新条目则不行。</translation>
    </message>
    <message>
        <source>disk of %1 is full</source>
        <translation>%1 的磁盘已满</translation>
    </message>
    <message>
        <source>%1 is stopped, and its disk is lost with everything on it: term, vote and log. Restarted under the same name, it may break what it promised.</source>
        <translation>%1 已停止，磁盘连同上面的任期、投票和日志全部丢失。如果以原来的身份重启，它可能违背自己的承诺。</translation>
    </message>
    <message>
        <source>disk of %1 is lost</source>
        <translation>%1 的磁盘丢失</translation>
    </message>
    <message>
        <source>%1&apos;s disk is healthy again.</source>
        <translation>%1 的磁盘恢复正常。</translation>
    </message>
    <message>
        <source>disk of %1 is healthy</source>
        <translation>%1 的磁盘正常</translation>
    </message>
    <message>
        <source>From here on, Raftarium runs all servers by the rules.</source>
        <translation>从这里起，所有服务器都由 Raftarium 按规则运行。</translation>
    </message>
    <message>
        <source>all servers taken over</source>
        <translation>所有服务器已被接管</translation>
    </message>
    <message>
        <source>From here on, Raftarium runs %1 by the rules.</source>
        <translation>从这里起，%1 由 Raftarium 按规则运行。</translation>
    </message>
    <message>
        <source>%1 taken over</source>
        <translation>%1 已被接管</translation>
    </message>
    <message>
        <source>All election timers are set to run out at the same moment, in %1 ms.</source>
        <translation>所有选举计时器都被设为在 %1 ms 后同时到期。</translation>
    </message>
    <message>
        <source>election timers aligned</source>
        <translation>选举计时器已对齐</translation>
    </message>
    <message>
        <source>The election timers are set to run out one after another, in the order of the servers, from %1 ms to %2 ms from now.</source>
        <translation>选举计时器被设为按服务器的顺序，在 %1 ms 到 %2 ms 后依次到期。</translation>
    </message>
    <message>
        <source>election timers spread</source>
        <translation>选举计时器已错开</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>pre-candidate</source>
        <translation>预候选人</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>候选人</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>run out</source>
        <translation>已到期</translation>
    </message>
    <message>
        <source>%1 ms left</source>
        <translation>还剩 %1 ms</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>慢</translation>
    </message>
    <message>
        <source>full</source>
        <translation>已满</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>%1, with %3 learning</source>
        <translation>%1，学习者为 %3</translation>
    </message>
    <message>
        <source>%1 and %2, with %3 learning</source>
        <translation>%1 与 %2，学习者为 %3</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 与 %2</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>up to index %1, term %2</source>
        <translation>截至索引 %1，任期 %2</translation>
    </message>
    <message>
        <source>%1 election timer</source>
        <translation>%1 选举计时器</translation>
    </message>
    <message>
        <source>%1 role</source>
        <translation>%1 角色</translation>
    </message>
    <message>
        <source>%1 known leader</source>
        <translation>%1 已知的领导者</translation>
    </message>
    <message>
        <source>%1 pre-votes</source>
        <translation>%1 预投票</translation>
    </message>
    <message>
        <source>%1 votes</source>
        <translation>%1 得票</translation>
    </message>
    <message>
        <source>%1 process</source>
        <translation>%1 进程</translation>
    </message>
    <message>
        <source>%1 clock speed</source>
        <translation>%1 时钟速度</translation>
    </message>
    <message>
        <source>%1 disk</source>
        <translation>%1 磁盘</translation>
    </message>
    <message>
        <source>%1 key %2</source>
        <translation>%1 键 %2</translation>
    </message>
    <message>
        <source>%1 configuration</source>
        <translation>%1 配置</translation>
    </message>
    <message>
        <source>%1 snapshot</source>
        <translation>%1 快照</translation>
    </message>
    <message>
        <source>%1 sends %3 %7.</source>
        <translation>%1 向 %3 发送 %7。</translation>
    </message>
    <message>
        <source>sends %3 %7</source>
        <translation>向 %3 发送 %7</translation>
    </message>
    <message>
        <source>%1 sends %3 %7, number %5 of its session %6.</source>
        <translation>%1 向 %3 发送 %7，这是会话 %6 中的第 %5 条命令。</translation>
    </message>
    <message>
        <source>%1 asks %3 to open a session.</source>
        <translation>%1 请求 %3 建立会话。</translation>
    </message>
    <message>
        <source>asks %3 to open a session</source>
        <translation>请求 %3 建立会话</translation>
    </message>
    <message>
        <source>%1 has no answer to %7 and sends it again, to %3: attempt %4.</source>
        <translation>%1 没有收到 %7 的回复，于是重发给 %3：第 %4 次尝试。</translation>
    </message>
    <message>
        <source>sends %3 %7 again</source>
        <translation>再次向 %3 发送 %7</translation>
    </message>
    <message>
        <source>%1 has no answer to %7, number %5 of its session %6, and sends it again, to %3: attempt %4.</source>
        <translation>%1 没有收到 %7（会话 %6 的第 %5 条命令）的回复，于是重发给 %3：第 %4 次尝试。</translation>
    </message>
    <message>
        <source>%1 sends %7 to %3, as it was told to: attempt %4.</source>
        <translation>%1 按照指引把 %7 发给 %3：第 %4 次尝试。</translation>
    </message>
    <message>
        <source>%1 sends %7, number %5 of its session %6, to %3, as it was told to: attempt %4.</source>
        <translation>%1 按照指引把 %7（会话 %6 的第 %5 条命令）发给 %3：第 %4 次尝试。</translation>
    </message>
    <message>
        <source>%1 sends %7 once more, to %3: attempt %4.</source>
        <translation>%1 把 %7 再次发给 %3：第 %4 次尝试。</translation>
    </message>
    <message>
        <source>%1 sends %7, number %5 of its session %6, once more, to %3: attempt %4.</source>
        <translation>%1 把 %7（会话 %6 的第 %5 条命令）再次发给 %3：第 %4 次尝试。</translation>
    </message>
    <message>
        <source>A client queues another command.</source>
        <translation>一个客户端又将一条命令排入队列。</translation>
    </message>
    <message>
        <source>a client queues another command</source>
        <translation>客户端又排入一条命令</translation>
    </message>
    <message>
        <source>%1 has %3&apos;s answer to %7, from index %5.</source>
        <translation>%1 收到了 %3 对 %7 的回复，结果来自索引 %5。</translation>
    </message>
    <message>
        <source>has the answer to %7</source>
        <translation>收到 %7 的回复</translation>
    </message>
    <message>
        <source>%1 is refused by %3, which named no leader: it will ask any server.</source>
        <translation>%1 被 %3 拒绝，对方没有说谁是领导者：它将随便找一台服务器再问。</translation>
    </message>
    <message>
        <source>is refused by %3</source>
        <translation>被 %3 拒绝</translation>
    </message>
    <message>
        <source>%1 is refused by %3, which could not answer its read: it will ask any server.</source>
        <translation>%1 被 %3 拒绝，对方无法回复它的读请求：它将随便找一台服务器再问。</translation>
    </message>
    <message>
        <source>%1 is refused by %3, which led but took nothing then: it will ask %3 again.</source>
        <translation>%1 被 %3 拒绝，对方是领导者，但当时不接收命令：它将再次询问 %3。</translation>
    </message>
    <message>
        <source>%1 is refused by %3, which named %4 as the leader: it will ask %4.</source>
        <translation>%1 被 %3 拒绝，对方说领导者是 %4：它将去问 %4。</translation>
    </message>
    <message>
        <source>is redirected to %4</source>
        <translation>被重定向到 %4</translation>
    </message>
    <message>
        <source>%1 cannot know whether %7 is executed: %3 had appended it, but then stepped down. %1 will send it again, to any server.</source>
        <translation>%1 无法得知 %7 是否已执行：%3 追加了它，但随后退位了。%1 将随便找一台服务器重发。</translation>
    </message>
    <message>
        <source>cannot know what becomes of %7</source>
        <translation>无法得知 %7 的结果</translation>
    </message>
    <message>
        <source>%1 cannot know whether %7 is executed: %3 had appended it, but then stepped down. %1 will send it again, to %4.</source>
        <translation>%1 无法得知 %7 是否已执行：%3 追加了它，但随后退位了。%1 将重发给 %4。</translation>
    </message>
    <message>
        <source>%1 learns from %3 that its session has expired, and opens another; it cannot know whether %7 was executed.</source>
        <translation>%1 从 %3 得知会话已过期，于是另建一个；它无法得知 %7 是否执行过。</translation>
    </message>
    <message>
        <source>learns that its session has expired</source>
        <translation>得知会话已过期</translation>
    </message>
    <message>
        <source>%1 no longer waits for this reply from %3.</source>
        <translation>%1 已不再等待 %3 的这条回复。</translation>
    </message>
    <message>
        <source>ignores a late reply from %3</source>
        <translation>忽略 %3 迟到的回复</translation>
    </message>
    <message>
        <source>%1 does not execute %7, its entry at index %3, again: the client of session %4 already has the answer to number %5.</source>
        <translation>%1 不再重复执行索引 %3 处的条目（%7）：会话 %4 的客户端已经收到第 %5 条命令的回复。</translation>
    </message>
    <message>
        <source>does not execute index %3 again</source>
        <translation>不再重复执行索引 %3</translation>
    </message>
    <message>
        <source>%1 does not execute %7, its entry at index %3, again: number %5 of session %4 was executed before, and its answer is kept.</source>
        <translation>%1 不再重复执行索引 %3 处的条目（%7）：会话 %4 的第 %5 条命令之前已经执行过，结果也保存着。</translation>
    </message>
    <message>
        <source>%1 already has %3&apos;s read, and cannot answer it yet.</source>
        <translation>%1 已经收到过 %3 的读请求，但还不能回复。</translation>
    </message>
    <message>
        <source>already has %3&apos;s read</source>
        <translation>已收到过 %3 的读请求</translation>
    </message>
    <message>
        <source>%1 makes %3&apos;s read wait: %3 has seen an answer from index %4, and %1 has applied only up to %5.</source>
        <translation>%1 让 %3 的读请求等待：%3 已见过来自索引 %4 的结果，而 %1 只应用到 %5。</translation>
    </message>
    <message>
        <source>is behind what %3 has seen</source>
        <translation>落后于 %3 已见过的状态</translation>
    </message>
    <message>
        <source>It is not committed: at index %1 the cluster has committed a different entry, of term %2.</source>
        <translation>它没有提交：集群在索引 %1 处提交的是另一个条目，属于任期 %2。</translation>
    </message>
    <message>
        <source>Only a leader commits entries, and there is no leader.</source>
        <translation>只有领导者才能提交条目，而现在没有领导者。</translation>
    </message>
    <message>
        <source>It is committed. %1 is stopped.</source>
        <translation>它已提交。%1 已停止。</translation>
    </message>
    <message>
        <source>It is committed, and %1 knows that.</source>
        <translation>它已提交，%1 也知道。</translation>
    </message>
    <message>
        <source>It is committed, but %1 does not know that yet: it has not committed an entry of its own term %2.</source>
        <translation>它已提交，但 %1 还不知道：它还没有提交过当前任期 %2 的条目。</translation>
    </message>
    <message>
        <source>It is committed, but %1 does not know that yet.</source>
        <translation>它已提交，但 %1 还不知道。</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, does not have it.</source>
        <translation>任期 %2 的领导者 %1 没有这个条目。</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, has a different entry at index %3.</source>
        <translation>任期 %2 的领导者 %1 在索引 %3 处是另一个条目。</translation>
    </message>
    <message>
        <source>The leader %1 is still writing it to its disk.</source>
        <translation>领导者 %1 还在把它写入磁盘。</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, knows this of only %3 of them.</source>
        <translation>任期 %2 的领导者 %1 只知道其中 %3 个持有它。</translation>
    </message>
    <message>
        <source>It is held by %1 of the %2 new voters and %4 of the %5 old ones, a majority of both.</source>
        <translation>%2 个新投票成员中有 %1 个、%5 个旧投票成员中有 %4 个持有它，两边都构成多数派。</translation>
    </message>
    <message>
        <source>It is held by %1 of the %2 new voters and %4 of the %5 old ones; a majority of both is needed.</source>
        <translation>%2 个新投票成员中有 %1 个、%5 个旧投票成员中有 %4 个持有它；两边都要构成多数派才行。</translation>
    </message>
    <message>
        <source>It is held by %1 of the %2 voters, a majority.</source>
        <translation>%2 个投票成员中有 %1 个持有它，构成多数派。</translation>
    </message>
    <message>
        <source>It is held by %1 of the %2 voters; a majority is %3.</source>
        <translation>%2 个投票成员中有 %1 个持有它；多数派需要 %3 个。</translation>
    </message>
    <message>
        <source>The leader %1 is paused.</source>
        <translation>领导者 %1 已暂停。</translation>
    </message>
    <message>
        <source>%1 counts on %2 to hold the entry at index %3, but %2 does not hold it.</source>
        <translation>%1 以为 %2 持有索引 %3 处的条目，但 %2 其实没有。</translation>
    </message>
    <message>
        <source>A server that has lost what it acknowledged may rejoin only as a new one.</source>
        <translation>丢失了已确认内容的服务器，只能以新的身份重新加入。</translation>
    </message>
    <message>
        <source>The entry is of term %1, and %2 counts copies only of entries of its own term %3. Its log has none yet.</source>
        <translation>该条目属于任期 %1，而 %2 只统计当前任期 %3 的条目的副本数。它的日志中还没有这样的条目。</translation>
    </message>
    <message>
        <source>The entry is of term %1, and %2 counts copies only of entries of its own term %3. The first of those is at index %4.</source>
        <translation>该条目属于任期 %1，而 %2 只统计当前任期 %3 的条目的副本数。第一个这样的条目在索引 %4 处。</translation>
    </message>
    <message>
        <source>The entry at index %1 was committed: no server may lose it.</source>
        <translation>索引 %1 处的条目已经提交：任何服务器都不该丢失它。</translation>
    </message>
    <message>
        <source>The entry at index %1 was not committed; its client cannot know what became of it.</source>
        <translation>索引 %1 处的条目没有提交；它的客户端无法得知结果。</translation>
    </message>
    <message>
        <source>The entry at index %1 was not committed.</source>
        <translation>索引 %1 处的条目没有提交。</translation>
    </message>
    <message>
        <source>The entries from index %1 to %2 were not committed.</source>
        <translation>索引 %1 到 %2 的条目没有提交。</translation>
    </message>
    <message>
        <source>The entries from index %1 to %2 were not committed; the client of one of them cannot know what became of it.</source>
        <translation>索引 %1 到 %2 的条目没有提交；其中 1 个条目的客户端无法得知结果。</translation>
    </message>
    <message>
        <source>The entries from index %1 to %2 were not committed; the clients of %3 of them cannot know what became of them.</source>
        <translation>索引 %1 到 %2 的条目没有提交；其中 %3 个条目的客户端无法得知结果。</translation>
    </message>
    <message>
        <source>With it comes the configuration %2, in which %1 is a voter.</source>
        <translation>随之而来的是配置 %2，%1 在其中是投票成员。</translation>
    </message>
    <message>
        <source>With it comes the configuration %2, in which %1 is a learner.</source>
        <translation>随之而来的是配置 %2，%1 在其中是学习者。</translation>
    </message>
    <message>
        <source>With it comes the configuration %2, in which %1 is not a member.</source>
        <translation>随之而来的是配置 %2，%1 不是其中的成员。</translation>
    </message>
    <message>
        <source>%1 has no lease: leaseReads is off.</source>
        <translation>%1 没有租约：leaseReads 已关闭。</translation>
    </message>
    <message>
        <source>%1 has no lease for the rest of its term: it has told another server to campaign, and that message may still come.</source>
        <translation>%1 在本任期余下的时间里都没有租约：它曾让另一台服务器参选，而那条消息仍可能送达。</translation>
    </message>
    <message>
        <source>%1 has no lease: the last one has run out.</source>
        <translation>%1 没有租约：上一份已经到期。</translation>
    </message>
    <message>
        <source>%1 has no lease: no majority has answered a round of heartbeats for one.</source>
        <translation>%1 没有租约：还没有哪一轮心跳得到多数派的回复。</translation>
    </message>
    <message>
        <source>It is not committed: %3 of the %4 new voters hold it, but only %1 of the %2 old ones.</source>
        <translation>该条目尚未提交：%4 个新投票成员中有 %3 个持有它，但 %2 个旧投票成员中只有 %1 个。</translation>
    </message>
    <message>
        <source>It is not committed: %1 of the %2 old voters hold it, but only %3 of the %4 new ones.</source>
        <translation>该条目尚未提交：%2 个旧投票成员中有 %1 个持有它，但 %4 个新投票成员中只有 %3 个。</translation>
    </message>
    <message>
        <source>%1 does so although the configuration at index %2 gives it no vote: that one is not committed here, and may yet be undone.</source>
        <translation>%1 在索引 %2 处的配置中没有投票权，却仍然这样做：该配置在这里尚未提交，还可能被撤销。</translation>
    </message>
    <message>
        <source>%1 does so although it has no vote in the configuration in force there: %2 has one, but lacks entries that %1 holds.</source>
        <translation>%1 在自己当前生效的配置中没有投票权，却仍然这样做：%2 有投票权，但缺少 %1 持有的条目。</translation>
    </message>
    <message>
        <source>%1 does so although it has no vote in the configuration in force there: it was asked by a voter that lacked entries.</source>
        <translation>%1 在自己当前生效的配置中没有投票权，却仍然这样做：有一个缺少条目的投票成员向它发出了请求。</translation>
    </message>
    <message>
        <source>%1&apos;s disk is still writing: %2 gets no answer before that is done.</source>
        <translation>%1 的磁盘还在写：写完之前，%2 不会收到回复。</translation>
    </message>
    <message>
        <source>Lease reads need leaderStickiness on every server: from now on they may return stale values.</source>
        <translation>租约读要求每台服务器都开启 leaderStickiness：从现在起，它可能返回过期的值。</translation>
    </message>
    <message>
        <source>Leader stickiness works only if all have it: a server without it helps depose a leader that others hear.</source>
        <translation>领导者粘性只有全员开启才有效：没开启的服务器会帮着推翻其他服务器仍能联系上的领导者。</translation>
    </message>
    <message>
        <source>PreVote protects a leader only if all use it: a server that does not can still depose it.</source>
        <translation>PreVote 只有全员开启才能保护领导者：没开启的服务器仍然可以推翻它。</translation>
    </message>
    <message>
        <source>This also commits the configuration %1.</source>
        <translation>配置 %1 也随之提交。</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, no vote and an empty log.</source>
        <translation>%1 完成一次写盘，磁盘上现在是任期 %3，没有投票记录，日志为空。</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, its vote for %5 and an empty log.</source>
        <translation>%1 完成一次写盘，磁盘上现在是任期 %3，票投给了 %5，日志为空。</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, its vote for itself and an empty log.</source>
        <translation>%1 完成一次写盘，磁盘上现在是任期 %3，票投给了自己，日志为空。</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, no vote and the log up to index %4.</source>
        <translation>%1 完成一次写盘，磁盘上现在是任期 %3，没有投票记录，日志截至索引 %4。</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, its vote for %5 and the log up to index %4.</source>
        <translation>%1 完成一次写盘，磁盘上现在是任期 %3，票投给了 %5，日志截至索引 %4。</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, its vote for itself and the log up to index %4.</source>
        <translation>%1 完成一次写盘，磁盘上现在是任期 %3，票投给了自己，日志截至索引 %4。</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, no vote and an empty log.</source>
        <translation>%1 以跟随者身份重启，从磁盘恢复状态：任期 %3，没有投票记录，日志为空。</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for %6 and an empty log.</source>
        <translation>%1 以跟随者身份重启，从磁盘恢复状态：任期 %3，票投给了 %6，日志为空。</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for itself and an empty log.</source>
        <translation>%1 以跟随者身份重启，从磁盘恢复状态：任期 %3，票投给了自己，日志为空。</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, no vote and a log up to index %4.</source>
        <translation>%1 以跟随者身份重启，从磁盘恢复状态：任期 %3，没有投票记录，日志截至索引 %4。</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for %6 and a log up to index %4.</source>
        <translation>%1 以跟随者身份重启，从磁盘恢复状态：任期 %3，票投给了 %6，日志截至索引 %4。</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for itself and a log up to index %4.</source>
        <translation>%1 以跟随者身份重启，从磁盘恢复状态：任期 %3，票投给了自己，日志截至索引 %4。</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, no vote, a snapshot up to index %5 and a log up to index %4.</source>
        <translation>%1 以跟随者身份重启，从磁盘恢复状态：任期 %3，没有投票记录，快照截至索引 %5，日志截至索引 %4。</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for %6, a snapshot up to index %5 and a log up to index %4.</source>
        <translation>%1 以跟随者身份重启，从磁盘恢复状态：任期 %3，票投给了 %6，快照截至索引 %5，日志截至索引 %4。</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for itself, a snapshot up to index %5 and a log up to index %4.</source>
        <translation>%1 以跟随者身份重启，从磁盘恢复状态：任期 %3，票投给了自己，快照截至索引 %5，日志截至索引 %4。</translation>
    </message>
    <message>
        <source>finishes a write to disk</source>
        <translation>完成一次写盘</translation>
    </message>
    <message>
        <source>%1 restarts.</source>
        <translation>%1 重启。</translation>
    </message>
    <message>
        <source>restarts</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>restarts, term %3</source>
        <translation>重启，任期 %3</translation>
    </message>
    <message>
        <source>%1 refuses a client&apos;s %7: its disk is full.</source>
        <translation>%1 拒绝了客户端的 %7：磁盘已满。</translation>
    </message>
    <message>
        <source>refuses %7: its disk is full</source>
        <translation>拒绝 %7：磁盘已满</translation>
    </message>
    <message>
        <source>%1 steps down in term %3: its disk is full, so it can take no more entries, and a server with room should lead.</source>
        <translation>%1 在任期 %3 退位：磁盘已满，无法再接收条目，应该由还有空间的服务器来领导。</translation>
    </message>
    <message>
        <source>steps down: its disk is full</source>
        <translation>退位：磁盘已满</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s entry at index %3 and says that its disk is full.</source>
        <translation>%1 拒绝 %2 在索引 %3 处的条目，并告知磁盘已满。</translation>
    </message>
    <message>
        <source>refuses %2&apos;s entries: its disk is full</source>
        <translation>拒绝 %2 的条目：磁盘已满</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s entries at index %3 to %4 and says that its disk is full.</source>
        <translation>%1 拒绝 %2 在索引 %3 到 %4 的条目，并告知磁盘已满。</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s snapshot of the entries up to index %3 and says that its disk is full.</source>
        <translation>%1 拒绝 %2 的快照（包含截至索引 %3 的条目），并告知磁盘已满。</translation>
    </message>
    <message>
        <source>refuses %2&apos;s snapshot: its disk is full</source>
        <translation>拒绝 %2 的快照：磁盘已满</translation>
    </message>
    <message>
        <source>%1 learns that %3 has not taken what %1 sent: %3&apos;s disk was full.</source>
        <translation>%1 得知 %3 没有接收 %1 发去的内容：%3 的磁盘当时已满。</translation>
    </message>
    <message>
        <source>learns that %3&apos;s disk was full</source>
        <translation>得知 %3 的磁盘已满</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s pre-vote: it is for term %7, and by now %1 asks whether it could win term %8.</source>
        <translation>%1 忽略 %2 的预投票：那是针对任期 %7 的，而 %1 现在问的是能否赢得任期 %8。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s pre-vote: it is for term %7</source>
        <translation>忽略 %2 的预投票：那是任期 %7 的</translation>
    </message>
    <message>
        <source>ignores %2&apos;s answer: it no longer asks</source>
        <translation>忽略 %2 的回复：预投票已结束</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: it no longer asks whether it could win; its election in term %7 is in progress.</source>
        <translation>%1 忽略 %2 的回复：预投票已经结束，它正在任期 %7 正式参选。</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: it no longer asks whether it could win; it leads term %7.</source>
        <translation>%1 忽略 %2 的回复：预投票已经结束，它已是任期 %7 的领导者。</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: it no longer asks whether it could win.</source>
        <translation>%1 忽略 %2 的回复：预投票已经结束。</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and both logs are empty.</source>
        <translation>%1 投票给 %2：它的 votedFor 为 null，且双方的日志都为空。</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and its own log is empty, while %2&apos;s ends at index %4.</source>
        <translation>%1 投票给 %2：它的 votedFor 为 null，自己的日志为空，而 %2 的日志止于索引 %4。</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and %2&apos;s log ends with term %3, its own with term %5.</source>
        <translation>%1 投票给 %2：它的 votedFor 为 null，且 %2 的日志最后的任期是 %3，自己的是 %5。</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and both logs end at index %4 with term %3.</source>
        <translation>%1 投票给 %2：它的 votedFor 为 null，且双方的日志都止于索引 %4、任期 %3。</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and both logs end with term %3, %2&apos;s at index %4, its own at index %6.</source>
        <translation>%1 投票给 %2：它的 votedFor 为 null，且双方日志最后的任期都是 %3，%2 的止于索引 %4，自己的止于索引 %6。</translation>
    </message>
    <message>
        <source>%1 adopts term %4, which it sees in %2&apos;s %7; its own term was %3.</source>
        <translation>%1 从 %2 的 %7 中看到任期 %4，于是进入该任期；它原来的任期是 %3。</translation>
    </message>
    <message>
        <source>adopts term %4</source>
        <translation>进入任期 %4</translation>
    </message>
    <message>
        <source>%1 steps down and becomes a follower: %2&apos;s %7 has the higher term %3.</source>
        <translation>%1 退位，成为跟随者：%2 的 %7 带有更高的任期 %3。</translation>
    </message>
    <message>
        <source>steps down: term %3 has begun</source>
        <translation>退位：任期 %3 已开始</translation>
    </message>
    <message>
        <source>%1 steps down, since %2&apos;s %7 has the higher term %3, and</source>
        <translation>%1 因 %2 的 %7 带有更高的任期 %3 而退位，随后</translation>
    </message>
    <message>
        <source>%1 gives up its election and becomes a follower: %2&apos;s %7 has the higher term %3.</source>
        <translation>%1 放弃竞选，成为跟随者：%2 的 %7 带有更高的任期 %3。</translation>
    </message>
    <message>
        <source>gives up its election: term %3 has begun</source>
        <translation>放弃竞选：任期 %3 已开始</translation>
    </message>
    <message>
        <source>%1 gives up its election, since %2&apos;s %7 has the higher term %3, and</source>
        <translation>%1 因 %2 的 %7 带有更高的任期 %3 而放弃竞选，随后</translation>
    </message>
    <message>
        <source>%1 no longer asks whether it could win an election, and becomes a follower: %2&apos;s %7 has the higher term %3.</source>
        <translation>%1 放弃选举前的预投票，成为跟随者：%2 的 %7 带有更高的任期 %3。</translation>
    </message>
    <message>
        <source>no longer asks: term %3 has begun</source>
        <translation>停止预投票：任期 %3 已开始</translation>
    </message>
    <message>
        <source>%1 no longer asks whether it could win an election, since %2&apos;s %7 has the higher term %3, and</source>
        <translation>%1 因 %2 的 %7 带有更高的任期 %3 而放弃选举前的预投票，随后</translation>
    </message>
    <message>
        <source>%1 gives up its election and becomes a follower: it hears from %3 as the leader of term %4.</source>
        <translation>%1 放弃竞选，成为跟随者：它收到了任期 %4 的领导者 %3 的消息。</translation>
    </message>
    <message>
        <source>gives up its election: it hears from %3</source>
        <translation>放弃竞选：收到 %3 的消息</translation>
    </message>
    <message>
        <source>%1 gives up its election, since it hears from %3 as the leader of term %4, and</source>
        <translation>%1 因收到任期 %4 的领导者 %3 的消息而放弃竞选，随后</translation>
    </message>
    <message>
        <source>%1 no longer asks whether it could win an election, and becomes a follower: it hears from %3 as the leader of term %4.</source>
        <translation>%1 放弃选举前的预投票，成为跟随者：它收到了任期 %4 的领导者 %3 的消息。</translation>
    </message>
    <message>
        <source>no longer asks: it hears from %3</source>
        <translation>停止预投票：收到 %3 的消息</translation>
    </message>
    <message>
        <source>%1 no longer asks whether it could win an election, since it hears from %3 as the leader of term %4, and</source>
        <translation>%1 因收到任期 %4 的领导者 %3 的消息而放弃选举前的预投票，随后</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: its election timer ran out without word from a leader; votes needed: %4.</source>
        <translation>%1 在任期 %3 发起选举并投票给自己：直到选举计时器到期，它都没有收到领导者的消息；当选需要 %4 票。</translation>
    </message>
    <message>
        <source>starts an election, term %3</source>
        <translation>发起选举，任期 %3</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: its election timeout was triggered; votes needed: %4.</source>
        <translation>%1 在任期 %3 发起选举并投票给自己：它的选举超时被手动触发；当选需要 %4 票。</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: its election timer ran out without word from a leader; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 在任期 %3 发起选举并投票给自己：直到选举计时器到期，它都没有收到领导者的消息；当选需要新投票成员的 %4 票和旧投票成员的 %5 票。</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: its election timeout was triggered; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 在任期 %3 发起选举并投票给自己：它的选举超时被手动触发；当选需要新投票成员的 %4 票和旧投票成员的 %5 票。</translation>
    </message>
    <message>
        <source>%1 starts a new election in term %3 and votes for itself: its election timer ran out before it could win term %7; votes needed: %4.</source>
        <translation>%1 在任期 %3 重新发起选举并投票给自己：它还没赢得任期 %7，选举计时器就到期了；当选需要 %4 票。</translation>
    </message>
    <message>
        <source>starts a new election, term %3</source>
        <translation>重新发起选举，任期 %3</translation>
    </message>
    <message>
        <source>%1 starts a new election in term %3 and votes for itself: its election timeout was triggered before it could win term %7; votes needed: %4.</source>
        <translation>%1 在任期 %3 重新发起选举并投票给自己：它还没赢得任期 %7，选举超时就被手动触发了；当选需要 %4 票。</translation>
    </message>
    <message>
        <source>%1 starts a new election in term %3 and votes for itself: its election timer ran out before it could win term %7; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 在任期 %3 重新发起选举并投票给自己：它还没赢得任期 %7，选举计时器就到期了；当选需要新投票成员的 %4 票和旧投票成员的 %5 票。</translation>
    </message>
    <message>
        <source>%1 starts a new election in term %3 and votes for itself: its election timeout was triggered before it could win term %7; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 在任期 %3 重新发起选举并投票给自己：它还没赢得任期 %7，选举超时就被手动触发了；当选需要新投票成员的 %4 票和旧投票成员的 %5 票。</translation>
    </message>
    <message>
        <source>%1 is the only voter and asks nobody.</source>
        <translation>%1 是唯一的投票成员，无需请求投票。</translation>
    </message>
    <message>
        <source>asks nobody for votes</source>
        <translation>无需请求投票</translation>
    </message>
    <message>
        <source>%1 asks the others for their votes once its own is on disk.</source>
        <translation>%1 要等自己的投票写入磁盘，再向其他服务器请求投票。</translation>
    </message>
    <message>
        <source>waits for its disk before asking for votes</source>
        <translation>先等写盘，再请求投票</translation>
    </message>
    <message>
        <source>%1 asks %7 for their votes; its log is empty.</source>
        <translation>%1 向 %7 请求投票；它的日志为空。</translation>
    </message>
    <message>
        <source>%1 asks %7 for their votes; its log ends at index %3 with term %4.</source>
        <translation>%1 向 %7 请求投票；它的日志止于索引 %3、任期 %4。</translation>
    </message>
    <message>
        <source>asks %7 for votes</source>
        <translation>向 %7 请求投票</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: %2 asks for term %3, and %1 is in term %4.</source>
        <translation>%1 拒绝投票给 %2：%2 请求的是任期 %3，而 %1 已处于任期 %4。</translation>
    </message>
    <message>
        <source>denies %2: term %3 is over</source>
        <translation>拒绝 %2：任期 %3 已结束</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: in term %4 it has voted for itself.</source>
        <translation>%1 拒绝投票给 %2：它在任期 %4 已经投给了自己。</translation>
    </message>
    <message>
        <source>denies %2: voted for itself</source>
        <translation>拒绝 %2：已投给自己</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: in term %4 it has voted for %3.</source>
        <translation>%1 拒绝投票给 %2：它在任期 %4 已经投给了 %3。</translation>
    </message>
    <message>
        <source>denies %2: voted for %3</source>
        <translation>拒绝 %2：已投给 %3</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: %2&apos;s log is empty, its own ends at index %6 with term %5.</source>
        <translation>%1 拒绝投票给 %2：%2 的日志为空，而自己的日志止于索引 %6、任期 %5。</translation>
    </message>
    <message>
        <source>denies %2: its own log is more up to date</source>
        <translation>拒绝 %2：自己的日志比对方新</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: %2&apos;s log ends with term %3, its own with the higher term %5.</source>
        <translation>%1 拒绝投票给 %2：%2 的日志最后的任期是 %3，自己的更高，是 %5。</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: both logs end with term %3, but %2&apos;s at index %4 and its own at index %6.</source>
        <translation>%1 拒绝投票给 %2：双方日志最后的任期都是 %3，但 %2 的止于索引 %4，自己的止于索引 %6。</translation>
    </message>
    <message>
        <source>votes for %2</source>
        <translation>投票给 %2</translation>
    </message>
    <message>
        <source>%1 says yes to %2 again: the same request arrived twice, and %1 has already voted for %2 in term %3.</source>
        <translation>%1 再次同意 %2：同一个请求到了两次，而 %1 在任期 %3 已经投票给了 %2。</translation>
    </message>
    <message>
        <source>votes for %2, as before</source>
        <translation>仍然投票给 %2</translation>
    </message>
    <message>
        <source>%1 receives %2&apos;s vote and has %3 of the %4 that it needs.</source>
        <translation>%1 得到 %2 的选票；当选需要 %4 票，现在有 %3 票。</translation>
    </message>
    <message>
        <source>%1 receives %2&apos;s vote and has %3 of the %4 that it needs from the new voters, and %5 of the %6 from the old ones.</source>
        <translation>%1 得到 %2 的选票；新投票成员中需要 %4 票，已有 %3 票；旧投票成员中需要 %6 票，已有 %5 票。</translation>
    </message>
    <message>
        <source>%1 is denied %2&apos;s vote and has %3 of the %4 that it needs.</source>
        <translation>%1 没有得到 %2 的选票；当选需要 %4 票，现在有 %3 票。</translation>
    </message>
    <message>
        <source>%1 is denied %2&apos;s vote and has %3 of the %4 that it needs from the new voters, and %5 of the %6 from the old ones.</source>
        <translation>%1 没有得到 %2 的选票；新投票成员中需要 %4 票，已有 %3 票；旧投票成员中需要 %6 票，已有 %5 票。</translation>
    </message>
    <message>
        <source>%1 has already been denied %2&apos;s vote.</source>
        <translation>%1 之前已经知道得不到 %2 的选票。</translation>
    </message>
    <message>
        <source>already has %2&apos;s answer</source>
        <translation>已收到过 %2 的回复</translation>
    </message>
    <message>
        <source>%1 already has %2&apos;s vote: each voter counts once.</source>
        <translation>%1 已经有 %2 的选票：每个投票成员只算一次。</translation>
    </message>
    <message>
        <source>%1 has already been denied %2&apos;s pre-vote.</source>
        <translation>%1 之前已经知道得不到 %2 的预投票。</translation>
    </message>
    <message>
        <source>%1 already has %2&apos;s pre-vote: each voter counts once.</source>
        <translation>%1 已经有 %2 的预投票：每个投票成员只算一次。</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: it is no longer a candidate.</source>
        <translation>%1 忽略 %2 的回复：它已不是候选人。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s answer: it is not a candidate</source>
        <translation>忽略 %2 的回复：已不是候选人</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: its election in term %3 is over.</source>
        <translation>%1 忽略 %2 的回复：它在任期 %3 的选举已经结束。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s answer: that election is over</source>
        <translation>忽略 %2 的回复：那次选举已结束</translation>
    </message>
    <message>
        <source>becomes leader of term %3</source>
        <translation>成为任期 %3 的领导者</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %3: it has the votes of %4 of the %7 new voters and of %5 of the %6 old ones, a majority of both.</source>
        <translation>%1 成为任期 %3 的领导者：%7 个新投票成员中有 %4 个、%6 个旧投票成员中有 %5 个投了它，两边都构成多数派。</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %3: it is the only voter.</source>
        <translation>%1 成为任期 %3 的领导者：它是唯一的投票成员。</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %3: it has the votes of %4 of the %7 voters, a majority.</source>
        <translation>%1 成为任期 %3 的领导者：%7 个投票成员中有 %4 个投了它，构成多数派。</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s RequestVote for term %3: %1 leads.</source>
        <translation>%1 忽略 %2 针对任期 %3 的 RequestVote：%1 自己就是领导者。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s RequestVote: it leads</source>
        <translation>忽略 %2 的 RequestVote：自己是领导者</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s RequestVote for term %3: it heard from the leader %4 only %5 ms ago, less than the shortest election timeout, %6 ms.</source>
        <translation>%1 忽略 %2 针对任期 %3 的 RequestVote：它在 %5 ms 前刚收到领导者 %4 的消息，还不到最短的选举超时 %6 ms。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s RequestVote: it hears from %4</source>
        <translation>忽略 %2 的 RequestVote：仍能收到 %4 的消息</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s RequestVote for term %3: it heard from a leader of an older term only %5 ms ago, less than the shortest election timeout, %6 ms.</source>
        <translation>%1 忽略 %2 针对任期 %3 的 RequestVote：它在 %5 ms 前刚收到一个旧任期领导者的消息，还不到最短的选举超时 %6 ms。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s RequestVote: it heard from a leader</source>
        <translation>忽略 %2 的 RequestVote：刚收到过领导者的消息</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: it leads.</source>
        <translation>%1 忽略选举超时：它是领导者。</translation>
    </message>
    <message>
        <source>ignores the timeout: it leads</source>
        <translation>忽略超时：自己是领导者</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: it does not campaign, because it is not a voter in its own configuration.</source>
        <translation>%1 忽略选举超时：它在自己的配置中不是投票成员，所以不参选。</translation>
    </message>
    <message>
        <source>ignores the timeout: it is not a voter</source>
        <translation>忽略超时：不是投票成员</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: it has not applied its snapshot yet.</source>
        <translation>%1 忽略选举超时：它还没有应用自己的快照。</translation>
    </message>
    <message>
        <source>ignores the timeout: snapshot not applied</source>
        <translation>忽略超时：快照尚未应用</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: it has not applied a configuration that is committed.</source>
        <translation>%1 忽略选举超时：有一份已提交的配置它还没有应用。</translation>
    </message>
    <message>
        <source>ignores the timeout: configuration not applied</source>
        <translation>忽略超时：配置尚未应用</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: its disk is full, and a server with room should lead.</source>
        <translation>%1 忽略选举超时：磁盘已满，应该由还有空间的服务器来领导。</translation>
    </message>
    <message>
        <source>ignores the timeout: its disk is full</source>
        <translation>忽略超时：磁盘已满</translation>
    </message>
    <message>
        <source>%1 answers with %2: %3.</source>
        <translation>%1 回复 %2：%3。</translation>
    </message>
    <message>
        <source>%1 sends no answer.</source>
        <translation>%1 不作回复。</translation>
    </message>
    <message>
        <source>a configuration</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>a no-op</source>
        <translation>空操作</translation>
    </message>
    <message>
        <source>“</source>
        <extracomment>Around a command, or another quotation</extracomment>
        <translation>“</translation>
    </message>
    <message>
        <source>”</source>
        <translation>”</translation>
    </message>
    <message>
        <source>%1 knows where %3&apos;s log agrees: from now on up to %4 AppendEntries with entries may be in flight to it.</source>
        <translation>%1 已知道 %3 的日志到哪里为止与自己一致：从现在起，发给对方的带条目的 AppendEntries 最多可有 %4 条同时在途。</translation>
    </message>
    <message>
        <source>opens the pipeline to %3</source>
        <translation>对 %3 启用流水线</translation>
    </message>
    <message>
        <source>%1 moves nextIndex[%3] back from %5 to %6: %3 refused at index %4, so an earlier message was lost or overtaken. It sends one message at a time until one succeeds.</source>
        <translation>%1 把 nextIndex[%3] 从 %5 回退到 %6：%3 在索引 %4 处拒绝，说明之前有消息丢失或乱序。在成功之前，它每次只发一条消息。</translation>
    </message>
    <message>
        <source>moves nextIndex[%3] back to %6</source>
        <translation>把 nextIndex[%3] 回退到 %6</translation>
    </message>
    <message>
        <source>%1 sends index %4 while its own disk is still writing it; its own copy counts once it is durable.</source>
        <translation>%1 一边写盘一边发送索引 %4；它自己的副本要持久化之后才算数。</translation>
    </message>
    <message>
        <source>sends before its own write is done</source>
        <translation>不等写盘完成就发送</translation>
    </message>
    <message>
        <source>%1 sends the entries from index %3 to %4 while its own disk is still writing them; its own copies count once they are durable.</source>
        <translation>%1 一边写盘一边发送索引 %3 到 %4 的条目；它自己的副本要持久化之后才算数。</translation>
    </message>
    <message>
        <source>%1&apos;s disk is still writing: new writes are batched into the next one.</source>
        <translation>%1 的磁盘还在写：新的内容会合并到下一次写入。</translation>
    </message>
    <message>
        <source>batches its next write</source>
        <translation>合并到下一次写入</translation>
    </message>
    <message>
        <source>%1 refuses the command for now: %3 entries of its term are not committed yet, and no more than %4 may be.</source>
        <translation>%1 暂时拒绝这条命令：本任期已有 %3 个条目尚未提交，而上限是 %4 个。</translation>
    </message>
    <message>
        <source>refuses: %3 entries are uncommitted</source>
        <translation>拒绝：有 %3 个条目未提交</translation>
    </message>
    <message>
        <source>%1 leaves the election to servers of priority %4 or higher: its own is %3. When its timer runs out again without a leader, those of priority %5 may campaign.</source>
        <translation>%1 把这次选举让给优先级不低于 %4 的服务器：它自己的优先级是 %3。如果计时器再次到期时仍没有领导者，优先级为 %5 的服务器也可以参选。</translation>
    </message>
    <message>
        <source>leaves the election to priority %4</source>
        <translation>把选举让给优先级 %4</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s heartbeat: %1&apos;s snapshot covers prevLogIndex %7; what is committed is the same in both logs.</source>
        <translation>%1 接受 %2 的心跳：%1 的快照已包含 prevLogIndex %7，而已提交的内容在两份日志中必然相同。</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries: %1&apos;s snapshot covers prevLogIndex %7; what is committed is the same in both logs. They agree up to index %3.</source>
        <translation>%1 接受 %2 的 AppendEntries：%1 的快照已包含 prevLogIndex %7，而已提交的内容在两份日志中必然相同。双方的日志到索引 %3 为止一致。</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s heartbeat: its snapshot matches at its end, index %7, term %8.</source>
        <translation>%1 接受 %2 的心跳：它的快照末尾（索引 %7，任期 %8）与之匹配。</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries: its snapshot matches at its end, index %7, term %8; now the logs agree up to index %3.</source>
        <translation>%1 接受 %2 的 AppendEntries：它的快照末尾（索引 %7，任期 %8）与之匹配；现在双方的日志到索引 %3 为止一致。</translation>
    </message>
    <message>
        <source>%1 finds nothing new in %2&apos;s AppendEntries: it has the entry at index %7, and those after it stay.</source>
        <translation>%1 在 %2 的 AppendEntries 中没有发现新内容：索引 %7 处的条目它已经有了，之后的条目保留不变。</translation>
    </message>
    <message>
        <source>%1 finds nothing new in %2&apos;s AppendEntries: it has the entries from index %7 to %8, and those after them stay.</source>
        <translation>%1 在 %2 的 AppendEntries 中没有发现新内容：索引 %7 到 %8 的条目它已经有了，之后的条目保留不变。</translation>
    </message>
    <message>
        <source>%1 finds nothing new in %2&apos;s AppendEntries: it already has the entry at index %7.</source>
        <translation>%1 在 %2 的 AppendEntries 中没有发现新内容：索引 %7 处的条目它已经有了。</translation>
    </message>
    <message>
        <source>%1 finds nothing new in %2&apos;s AppendEntries: it already has the entries from index %7 to %8.</source>
        <translation>%1 在 %2 的 AppendEntries 中没有发现新内容：索引 %7 到 %8 的条目它已经有了。</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s heartbeat: prevLogIndex is 0, where all logs agree.</source>
        <translation>%1 接受 %2 的心跳：prevLogIndex 为 0，任何日志在此处都一致。</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries: prevLogIndex is 0, where all logs agree; now they agree up to index %3.</source>
        <translation>%1 接受 %2 的 AppendEntries：prevLogIndex 为 0，任何日志在此处都一致；现在双方的日志到索引 %3 为止一致。</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s heartbeat: its log matches at index %7, term %8.</source>
        <translation>%1 接受 %2 的心跳：它的日志在索引 %7、任期 %8 处匹配。</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries: its log matches at index %7, term %8; now the logs agree up to index %3.</source>
        <translation>%1 接受 %2 的 AppendEntries：它的日志在索引 %7、任期 %8 处匹配；现在双方的日志到索引 %3 为止一致。</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it is of term %3, and %1 is in term %4.</source>
        <translation>%1 拒绝 %2 的 AppendEntries：该消息属于任期 %3，而 %1 已处于任期 %4。</translation>
    </message>
    <message>
        <source>refuses: term %3 is over</source>
        <translation>拒绝：任期 %3 已结束</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it leads term %4 itself; two leaders in one term break Election Safety.</source>
        <translation>%1 拒绝 %2 的 AppendEntries：它自己就是任期 %4 的领导者；同一任期出现两个领导者，违反了选举安全性。</translation>
    </message>
    <message>
        <source>refuses: it leads term %4 itself</source>
        <translation>拒绝：自己就是任期 %4 的领导者</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it has no entry at index %3 with term %4; its log is empty.</source>
        <translation>%1 拒绝 %2 的 AppendEntries：它的日志为空，在索引 %3 处没有任期 %4 的条目。</translation>
    </message>
    <message>
        <source>refuses: no entry at index %3</source>
        <translation>拒绝：索引 %3 处没有条目</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it has no entry at index %3 with term %4; its log ends at index %5.</source>
        <translation>%1 拒绝 %2 的 AppendEntries：它在索引 %3 处没有任期 %4 的条目，日志只到索引 %5。</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it has no entry at index %3 with term %4; its own entry there has term %5.</source>
        <translation>%1 拒绝 %2 的 AppendEntries：它在索引 %3 处的条目属于任期 %5，而不是任期 %4。</translation>
    </message>
    <message>
        <source>refuses: no match at index %3</source>
        <translation>拒绝：索引 %3 处不匹配</translation>
    </message>
    <message>
        <source>%1 tells %2 that the logs have no entry in common.</source>
        <translation>%1 告诉 %2，两份日志没有任何相同的条目。</translation>
    </message>
    <message>
        <source>says that no entry matches</source>
        <translation>告知没有匹配的条目</translation>
    </message>
    <message>
        <source>%1 tells %2 that the logs can agree at most up to index %3, its entry of term %4.</source>
        <translation>%1 告诉 %2，两份日志最多只可能一致到索引 %3，它在该处的条目属于任期 %4。</translation>
    </message>
    <message>
        <source>names index %3, term %4</source>
        <translation>告知索引 %3、任期 %4</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries.</source>
        <translation>%1 接受 %2 的 AppendEntries。</translation>
    </message>
    <message>
        <source>accepts %2&apos;s AppendEntries</source>
        <translation>接受 %2 的 AppendEntries</translation>
    </message>
    <message>
        <source>accepts the heartbeat, matches to index %3</source>
        <translation>接受心跳，匹配到索引 %3</translation>
    </message>
    <message>
        <source>accepts, matches to index %3</source>
        <translation>接受，匹配到索引 %3</translation>
    </message>
    <message>
        <source>%1 deletes its entry at index %3: it has term %5, and %2&apos;s entry there has term %6.</source>
        <translation>%1 删除索引 %3 处的条目：该条目属于任期 %5，而 %2 在该处的条目属于任期 %6。</translation>
    </message>
    <message>
        <source>deletes its entry at index %3</source>
        <translation>删除索引 %3 处的条目</translation>
    </message>
    <message>
        <source>%1 deletes its entries from index %3 to %4: at index %3 it has term %5, and %2 has term %6.</source>
        <translation>%1 删除索引 %3 到 %4 的条目：在索引 %3 处，它的任期是 %5，而 %2 的是 %6。</translation>
    </message>
    <message>
        <source>deletes its entries %3 to %4</source>
        <translation>删除条目 %3 到 %4</translation>
    </message>
    <message>
        <source>%1 appends %7 at index %3, an entry of term %8.</source>
        <translation>%1 在索引 %3 处追加 %7，这是任期 %8 的条目。</translation>
    </message>
    <message>
        <source>appends %7 at index %3</source>
        <translation>在索引 %3 处追加 %7</translation>
    </message>
    <message>
        <source>%1 appends the entries from index %3 to %4.</source>
        <translation>%1 追加索引 %3 到 %4 的条目。</translation>
    </message>
    <message>
        <source>appends entries %3 to %4</source>
        <translation>追加条目 %3 到 %4</translation>
    </message>
    <message>
        <source>%1 needs no entry at index %3: its snapshot covers it.</source>
        <translation>%1 不需要索引 %3 处的条目：快照中已经包含了。</translation>
    </message>
    <message>
        <source>has index %3 in its snapshot</source>
        <translation>快照已包含索引 %3</translation>
    </message>
    <message>
        <source>%1 needs no entries from index %3 to %4: its snapshot covers them.</source>
        <translation>%1 不需要索引 %3 到 %4 的条目：快照中已经包含了。</translation>
    </message>
    <message>
        <source>has entries %3 to %4 in its snapshot</source>
        <translation>快照已包含条目 %3 到 %4</translation>
    </message>
    <message>
        <source>%1 needs no entries from index %3 to %4: its snapshot covers them up to index %5, and it already has the others.</source>
        <translation>%1 不需要索引 %3 到 %4 的条目：快照已包含到索引 %5，其余的它也已经有了。</translation>
    </message>
    <message>
        <source>already has entries %3 to %4</source>
        <translation>已有条目 %3 到 %4</translation>
    </message>
    <message>
        <source>%1 already has the entry at index %3 and keeps it.</source>
        <translation>%1 已经有索引 %3 处的条目，保留不变。</translation>
    </message>
    <message>
        <source>already has index %3</source>
        <translation>已有索引 %3</translation>
    </message>
    <message>
        <source>%1 already has the entries from index %3 to %4 and keeps them.</source>
        <translation>%1 已经有索引 %3 到 %4 的条目，保留不变。</translation>
    </message>
    <message>
        <source>%1 raises its commitIndex to %4: %2 has committed up to there.</source>
        <translation>%1 把 commitIndex 推进到 %4：%2 已经提交到这里。</translation>
    </message>
    <message>
        <source>commits up to index %4</source>
        <translation>提交到索引 %4</translation>
    </message>
    <message>
        <source>%1 raises its commitIndex to %4: %2 has committed up to index %5, but this message confirms the log only up to index %4.</source>
        <translation>%1 把 commitIndex 推进到 %4：%2 已提交到索引 %5，但这条消息只能确认日志到索引 %4 为止。</translation>
    </message>
    <message>
        <source>%1 follows %3: that message comes from the leader of term %4.</source>
        <translation>%1 跟随 %3：这条消息来自任期 %4 的领导者。</translation>
    </message>
    <message>
        <source>follows %3 in term %4</source>
        <translation>在任期 %4 跟随 %3</translation>
    </message>
    <message>
        <source>The election timers of %1 run out together: %2 ms are left.</source>
        <translation>%1 的选举计时器会同时到期：还剩 %2 ms。</translation>
    </message>
    <message>
        <source>All election timeouts last %1 ms, so the same servers can campaign together again and again, and split the votes. Raft draws timeouts at random to prevent that.</source>
        <translation>所有选举超时都是 %1 ms，因此同一批服务器可能一次次同时参选，瓜分选票。Raft 随机选取超时，正是为了避免这种情况。</translation>
    </message>
    <message>
        <source>All election timeouts last %1 to %2 ms, so the same servers can campaign together again and again, and split the votes. Raft draws timeouts that differ more to prevent that.</source>
        <translation>所有选举超时都在 %1 到 %2 ms 之间，因此同一批服务器可能一次次同时参选，瓜分选票。Raft 让超时的差距更大，正是为了避免这种情况。</translation>
    </message>
    <message>
        <source>%1 asks whether it could win term %2, and has pre-votes from %3 of the %4 new voters and from %6 of the %7 old ones; a majority of both is needed.</source>
        <translation>%1 在询问能否赢得任期 %2：%4 个新投票成员中有 %3 个、%7 个旧投票成员中有 %6 个给了预投票；两边都要构成多数派才行。</translation>
    </message>
    <message>
        <source>%1 campaigns in term %2, and has the votes of %3 of the %4 new voters and of %6 of the %7 old ones; a majority of both is needed.</source>
        <translation>%1 在任期 %2 参选：%4 个新投票成员中有 %3 个、%7 个旧投票成员中有 %6 个投了它；两边都要构成多数派才行。</translation>
    </message>
    <message>
        <source>%1 asks whether it could win term %2, and has pre-votes from %3 of the %4 voters; a majority is %5.</source>
        <translation>%1 在询问能否赢得任期 %2：%4 个投票成员中有 %3 个给了预投票；多数派需要 %5 个。</translation>
    </message>
    <message>
        <source>%1 campaigns in term %2, and has the votes of %3 of the %4 voters; a majority is %5.</source>
        <translation>%1 在任期 %2 参选：%4 个投票成员中有 %3 个投了它；多数派需要 %5 个。</translation>
    </message>
    <message>
        <source>%1 said no.</source>
        <translation>%1 拒绝了。</translation>
    </message>
    <message>
        <source>%1&apos;s answer has not arrived.</source>
        <translation>%1 的回复还没有到。</translation>
    </message>
    <message>
        <source>The answers of %1 have not arrived.</source>
        <translation>%1 的回复都还没有到。</translation>
    </message>
    <message>
        <source>%1 is running, but has no vote in %2&apos;s configuration.</source>
        <translation>%1 正在运行，但在 %2 的配置中没有投票权。</translation>
    </message>
    <message>
        <source>That leaves %1 of the %2 voters; a majority is %3.</source>
        <translation>这样，%2 个投票成员中只剩 %1 个；多数派需要 %3 个。</translation>
    </message>
    <message>
        <source>That leaves %1 of the %2 new voters and %4 of the %5 old ones; a majority of both is needed.</source>
        <translation>这样，%2 个新投票成员中只剩 %1 个，%5 个旧投票成员中只剩 %4 个；两边都要构成多数派才行。</translation>
    </message>
    <message>
        <source>No server that may campaign is running.</source>
        <translation>有资格参选的服务器都没有在运行。</translation>
    </message>
    <message>
        <source>Nobody campaigns.</source>
        <translation>没有服务器参选。</translation>
    </message>
    <message>
        <source>Nobody campaigns, and no election timer is running.</source>
        <translation>没有服务器参选，也没有选举计时器在计时。</translation>
    </message>
    <message>
        <source>%1&apos;s election timer is the next to run out: %2 ms are left.</source>
        <translation>%1 的选举计时器将最先到期：还剩 %2 ms。</translation>
    </message>
    <message>
        <source>%1 leads term %2.</source>
        <translation>%1 是任期 %2 的领导者。</translation>
    </message>
    <message>
        <source>%1 is paused.</source>
        <translation>%1 已暂停。</translation>
    </message>
    <message>
        <source>%1 does not campaign: each message from %2, the leader of term %3, restarts its election timer. %4 ms of it are left.</source>
        <translation>%1 不会参选：任期 %3 的领导者 %2 每发来一条消息，都会重置它的选举计时器。现在还剩 %4 ms。</translation>
    </message>
    <message>
        <source>%1 does not campaign yet: %2 ms of its election timer are left.</source>
        <translation>%1 还不会参选：它的选举计时器还剩 %2 ms。</translation>
    </message>
    <message>
        <source>%1 has heard from %2 as the leader of term %3.</source>
        <translation>%1 收到过任期 %3 的领导者 %2 的消息。</translation>
    </message>
    <message>
        <source>%1 no longer leads that term.</source>
        <translation>%1 已不再是那个任期的领导者。</translation>
    </message>
    <message>
        <source>%1 is stopped.</source>
        <translation>%1 已停止。</translation>
    </message>
    <message>
        <source>%1 does not campaign: in its own configuration it has no vote.</source>
        <translation>%1 不会参选：它在自己的配置中没有投票权。</translation>
    </message>
    <message>
        <source>%1 does not campaign by itself: the election timers are manual.</source>
        <translation>%1 不会自行参选：选举计时器设为手动。</translation>
    </message>
    <message>
        <source>%1 does not campaign: its election timer is not running.</source>
        <translation>%1 不会参选：它的选举计时器没有在计时。</translation>
    </message>
    <message>
        <source>%1 appends a no-op at index %3, an entry of its own term %4 that can commit all before it.</source>
        <translation>%1 在索引 %3 处追加一个空操作；它属于当前任期 %4，可以带动之前的所有条目一起提交。</translation>
    </message>
    <message>
        <source>appends a no-op at index %3</source>
        <translation>在索引 %3 处追加空操作</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s %7: it does not lead term %4.</source>
        <translation>%1 忽略 %2 的 %7：它不是任期 %4 的领导者。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s late reply</source>
        <translation>忽略 %2 迟到的回复</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s %7: it is of term %3, and %1 is in term %4.</source>
        <translation>%1 忽略 %2 的 %7：该消息属于任期 %3，而 %1 已处于任期 %4。</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s late refusal at index %3: nextIndex[%2] is %4 by now.</source>
        <translation>%1 忽略 %2 在索引 %3 处迟到的拒绝：nextIndex[%2] 现在已是 %4。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s late refusal</source>
        <translation>忽略 %2 迟到的拒绝</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s refusal: %2 leads term %7 itself; two leaders in one term break Election Safety.</source>
        <translation>%1 忽略 %2 的拒绝：%2 自己也是任期 %7 的领导者；同一任期出现两个领导者，违反了选举安全性。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s refusal: %2 leads, too</source>
        <translation>忽略 %2 的拒绝：%2 也是领导者</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s refusal at index %3: it counts on %2 to hold the entry there. But %2 does not hold it.</source>
        <translation>%1 忽略 %2 在索引 %3 处的拒绝：它以为 %2 持有该处的条目，但 %2 其实没有。</translation>
    </message>
    <message>
        <source>counts on an entry that %2 does not hold</source>
        <translation>以为 %2 持有某个条目，其实没有</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s refusal at index %3: %2 acknowledged that entry in this term, so %1 does not send it again. But %2 has lost it since; a server that lost its disk may rejoin only as a new one.</source>
        <translation>%1 忽略 %2 在索引 %3 处的拒绝：%2 在本任期确认过该条目，所以 %1 不会重发。但 %2 后来把它弄丢了；丢失磁盘的服务器只能以新的身份重新加入。</translation>
    </message>
    <message>
        <source>counts on an entry that %2 has lost</source>
        <translation>以为 %2 还有它已丢失的条目</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s late refusal at index %3: it knows by now that the logs agree up to index %4.</source>
        <translation>%1 忽略 %2 在索引 %3 处迟到的拒绝：它现在已经知道双方的日志到索引 %4 为止一致。</translation>
    </message>
    <message>
        <source>%1 raises matchIndex[%3] from %4 to %5: %3 has acknowledged all entries up to there.</source>
        <translation>%1 把 matchIndex[%3] 从 %4 推进到 %5：%3 已确认到此为止的所有条目。</translation>
    </message>
    <message>
        <source>raises matchIndex[%3] to %5</source>
        <translation>把 matchIndex[%3] 推进到 %5</translation>
    </message>
    <message>
        <source>%1 learns nothing new from %3&apos;s success: matchIndex[%3] stays %4.</source>
        <translation>%1 没有从 %3 的成功回复中得到新信息：matchIndex[%3] 仍为 %4。</translation>
    </message>
    <message>
        <source>learns nothing new from %3</source>
        <translation>没有从 %3 得到新信息</translation>
    </message>
    <message>
        <source>%1 steps nextIndex[%3] back from %4 to %5 and tries again: %3&apos;s log does not match at index %5.</source>
        <translation>%1 把 nextIndex[%3] 从 %4 回退一步到 %5 后重试：%3 的日志在索引 %5 处不匹配。</translation>
    </message>
    <message>
        <source>steps nextIndex[%3] back to %5</source>
        <translation>把 nextIndex[%3] 回退一步到 %5</translation>
    </message>
    <message>
        <source>%1 moves nextIndex[%3] back from %4 to %5 at once and tries again: %3&apos;s refusal says that no entry of its log can agree.</source>
        <translation>%1 把 nextIndex[%3] 从 %4 直接回退到 %5 后重试：%3 在拒绝时说明，自己的日志中没有可能匹配的条目。</translation>
    </message>
    <message>
        <source>moves nextIndex[%3] back to %5</source>
        <translation>把 nextIndex[%3] 回退到 %5</translation>
    </message>
    <message>
        <source>%1 moves nextIndex[%3] back from %4 to %5 at once and tries again: %3&apos;s refusal says that the logs can agree in term %6 at most.</source>
        <translation>%1 把 nextIndex[%3] 从 %4 直接回退到 %5 后重试：%3 在拒绝时说明，两份日志最多只可能一致到任期 %6。</translation>
    </message>
    <message>
        <source>%1 commits up to index %4, because it counts on a majority to hold that entry. But %7 does not hold it.</source>
        <translation>%1 提交到索引 %4，因为它以为多数派持有该条目。但 %7 其实没有。</translation>
    </message>
    <message>
        <source>%1 commits up to index %4: a majority of the voters has acknowledged that entry.</source>
        <translation>%1 提交到索引 %4：投票成员的多数派已确认该条目。</translation>
    </message>
    <message>
        <source>%1 commits up to index %4: %7 of the %8 new voters and %5 of the %6 old ones hold that entry, a majority of both.</source>
        <translation>%1 提交到索引 %4：%8 个新投票成员中有 %7 个、%6 个旧投票成员中有 %5 个持有该条目，两边都构成多数派。</translation>
    </message>
    <message>
        <source>%1 commits up to index %4: it is the only voter, and the entry is on disk.</source>
        <translation>%1 提交到索引 %4：它是唯一的投票成员，且该条目已写入磁盘。</translation>
    </message>
    <message>
        <source>%1 commits up to index %4: %7 of the %8 voters hold that entry, and it is of its own term %9.</source>
        <translation>%1 提交到索引 %4：%8 个投票成员中有 %7 个持有该条目，且该条目属于当前任期 %9。</translation>
    </message>
    <message>
        <source>%1 does not commit index %3, although a majority holds it: that entry is of term %4, and %1 counts only entries of its own term %5.</source>
        <translation>%1 不提交索引 %3，尽管多数派已经持有它：该条目属于任期 %4，而 %1 只统计当前任期 %5 的条目的副本数。</translation>
    </message>
    <message>
        <source>does not commit index %3 by counting replicas</source>
        <translation>不靠统计副本数提交索引 %3</translation>
    </message>
    <message>
        <source>%1 leads term %3 and sends no heartbeat: it is alone.</source>
        <translation>%1 是任期 %3 的领导者，但不发送心跳：集群里只有它自己。</translation>
    </message>
    <message>
        <source>sends no heartbeat: it is alone</source>
        <translation>不发送心跳：只有它自己</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to the others once its last write is on disk.</source>
        <translation>%1 要等最后一次写盘完成，再向其他服务器发送 AppendEntries。</translation>
    </message>
    <message>
        <source>waits for its disk, then sends AppendEntries</source>
        <translation>先等写盘，再发送 AppendEntries</translation>
    </message>
    <message>
        <source>sends heartbeats to %7</source>
        <translation>向 %7 发送心跳</translation>
    </message>
    <message>
        <source>sends AppendEntries to %7</source>
        <translation>向 %7 发送 AppendEntries</translation>
    </message>
    <message>
        <source>%1 sends heartbeats to %7: its heartbeat timer ran out, and it still leads term %3.</source>
        <translation>%1 向 %7 发送心跳：心跳计时器到期了，而它仍是任期 %3 的领导者。</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to %7: its heartbeat timer ran out, and it does not know yet that all logs hold all entries.</source>
        <translation>%1 向 %7 发送 AppendEntries：心跳计时器到期了，而它还不确定每份日志都有全部条目。</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to %7: its heartbeat was triggered.</source>
        <translation>%1 向 %7 发送 AppendEntries：它的心跳被手动触发。</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to %7 at once to show that it leads term %3.</source>
        <translation>%1 立即向 %7 发送 AppendEntries，宣告自己是任期 %3 的领导者。</translation>
    </message>
    <message>
        <source>%1 sends no heartbeat: it does not lead.</source>
        <translation>%1 不发送心跳：它不是领导者。</translation>
    </message>
    <message>
        <source>sends no heartbeat: it does not lead</source>
        <translation>不发送心跳：不是领导者</translation>
    </message>
    <message>
        <source>%1 sends the entries from index %4 on once they are on disk.</source>
        <translation>%1 要等索引 %4 及之后的条目写入磁盘，再发送它们。</translation>
    </message>
    <message>
        <source>waits for its disk, then sends index %4</source>
        <translation>先等写盘，再发送索引 %4</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to %7, each from its nextIndex.</source>
        <translation>%1 向 %7 发送 AppendEntries，分别从各自的 nextIndex 开始。</translation>
    </message>
    <message>
        <source>%1 sends %7 the entry at index %4, which %7 is not known to hold.</source>
        <translation>%1 向 %7 发送索引 %4 处的条目：它还不确定 %7 是否已经持有。</translation>
    </message>
    <message>
        <source>%1 sends %7 the entries from index %4 to %5, which %7 is not known to hold.</source>
        <translation>%1 向 %7 发送索引 %4 到 %5 的条目：它还不确定 %7 是否已经持有。</translation>
    </message>
    <message>
        <source>%1 resends what has not been answered yet; its log ends at index %3.</source>
        <translation>%1 重发尚未得到回复的内容；它的日志止于索引 %3。</translation>
    </message>
    <message>
        <source>resends what was not answered</source>
        <translation>重发未得到回复的内容</translation>
    </message>
    <message>
        <source>%1 appends a client&apos;s %7 at index %3 as an entry of its term %4.</source>
        <translation>%1 把客户端的 %7 作为任期 %4 的条目，追加到索引 %3 处。</translation>
    </message>
    <message>
        <source>%1 refuses a client&apos;s %7: it does not lead and knows no leader.</source>
        <translation>%1 拒绝了客户端的 %7：它不是领导者，也不知道谁是。</translation>
    </message>
    <message>
        <source>refuses %7: it knows no leader</source>
        <translation>拒绝 %7：不知道谁是领导者</translation>
    </message>
    <message>
        <source>%1 refuses a client&apos;s %7: it does not lead; the leader it knows is %3.</source>
        <translation>%1 拒绝了客户端的 %7：它不是领导者；据它所知，领导者是 %3。</translation>
    </message>
    <message>
        <source>refuses %7: %3 leads</source>
        <translation>拒绝 %7：领导者是 %3</translation>
    </message>
    <message>
        <source>%1 applies its entry at index %3, which it considers committed.</source>
        <translation>%1 应用索引 %3 处的条目，它认为该条目已提交。</translation>
    </message>
    <message>
        <source>%1 applies its entries from index %3 to %4, in order, which it considers committed.</source>
        <translation>%1 依次应用索引 %3 到 %4 的条目，它认为这些条目已提交。</translation>
    </message>
    <message>
        <source>applies up to index %4</source>
        <translation>应用到索引 %4</translation>
    </message>
    <message>
        <source>%1 applies its entry at index %3: it is committed.</source>
        <translation>%1 应用索引 %3 处的条目：该条目已提交。</translation>
    </message>
    <message>
        <source>applies entry %3</source>
        <translation>应用条目 %3</translation>
    </message>
    <message>
        <source>%1 applies %7, its entry at index %3: it is committed.</source>
        <translation>%1 应用索引 %3 处的条目（%7）：该条目已提交。</translation>
    </message>
    <message>
        <source>applies %7</source>
        <translation>应用 %7</translation>
    </message>
    <message>
        <source>%1 applies its entries from index %3 to %4, in order: they are committed.</source>
        <translation>%1 依次应用索引 %3 到 %4 的条目：它们都已提交。</translation>
    </message>
    <message>
        <source>applies entries %3 to %4</source>
        <translation>应用条目 %3 到 %4</translation>
    </message>
    <message>
        <source>%1 steps down in term %3 and becomes a follower: it has not heard for %4 ms from a majority, which may have another leader by now.</source>
        <translation>%1 在任期 %3 退位，成为跟随者：它已有 %4 ms 没收到多数派的消息，对方可能已经选出了别的领导者。</translation>
    </message>
    <message>
        <source>steps down: it hears no majority</source>
        <translation>退位：联系不上多数派</translation>
    </message>
    <message>
        <source>%1 steps down in term %3 and becomes a follower: for %4 ms it has not heard from a majority of the new voters, without which it can commit nothing.</source>
        <translation>%1 在任期 %3 退位，成为跟随者：它已有 %4 ms 没收到新投票成员中多数派的消息，而没有它们就什么也提交不了。</translation>
    </message>
    <message>
        <source>%1 steps down in term %3 and becomes a follower: for %4 ms it has not heard from a majority of the old voters, without which it can commit nothing.</source>
        <translation>%1 在任期 %3 退位，成为跟随者：它已有 %4 ms 没收到旧投票成员中多数派的消息，而没有它们就什么也提交不了。</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: an earlier change is not applied yet.</source>
        <translation>%1 拒绝变更配置：之前的变更尚未应用。</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: an earlier change is not committed yet.</source>
        <translation>%1 拒绝变更配置：之前的变更尚未提交。</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: it has not committed an entry of its own term yet.</source>
        <translation>%1 拒绝变更配置：它还没有提交过当前任期的条目。</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: more than one voter would change at once.</source>
        <translation>%1 拒绝变更配置：这会同时变更不止一个投票成员。</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: it would have no voters.</source>
        <translation>%1 拒绝变更配置：变更后将没有投票成员。</translation>
    </message>
    <message>
        <source>%1 keeps the configuration: it is as requested.</source>
        <translation>%1 保持配置不变：现有配置已经符合要求。</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: its disk is full.</source>
        <translation>%1 拒绝变更配置：磁盘已满。</translation>
    </message>
    <message>
        <source>%1 refuses to leave a joint configuration: it is not in one.</source>
        <translation>%1 拒绝退出联合配置：它并不处于联合配置中。</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: it is transferring its leadership.</source>
        <translation>%1 拒绝变更配置：它正在转移领导权。</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: it does not lead.</source>
        <translation>%1 拒绝变更配置：它不是领导者。</translation>
    </message>
    <message>
        <source>refuses to change the configuration</source>
        <translation>拒绝变更配置</translation>
    </message>
    <message>
        <source>%1 lets the new servers catch up to index %4 before they vote.</source>
        <translation>%1 让新服务器先追到索引 %4，再参与投票。</translation>
    </message>
    <message>
        <source>lets new servers catch up to index %4</source>
        <translation>让新服务器先追到索引 %4</translation>
    </message>
    <message>
        <source>%1 finds that the new servers have caught up to index %4, in round %3.</source>
        <translation>%1 发现新服务器已在第 %3 轮追到索引 %4。</translation>
    </message>
    <message>
        <source>new servers have caught up</source>
        <translation>新服务器已追上</translation>
    </message>
    <message>
        <source>%1 gives up the configuration change: after round %3, which took %4 ms, the new servers still lag. They remain learners.</source>
        <translation>%1 放弃这次配置变更：第 %3 轮用了 %4 ms，新服务器仍然落后。它们继续作为学习者。</translation>
    </message>
    <message>
        <source>gives up the change</source>
        <translation>放弃变更</translation>
    </message>
    <message>
        <source>%1 gives up the configuration change: after round %3, which took %4 ms, the new servers still lag. Those that joined for it leave again.</source>
        <translation>%1 放弃这次配置变更：第 %3 轮用了 %4 ms，新服务器仍然落后。为此加入的服务器将再次离开。</translation>
    </message>
    <message>
        <source>%1 appends the configuration %7 at index %3; it is in force there at once.</source>
        <translation>%1 在索引 %3 处追加配置 %7；该配置立即在本机生效。</translation>
    </message>
    <message>
        <source>enters the configuration %7</source>
        <translation>进入配置 %7</translation>
    </message>
    <message>
        <source>%1 appends the joint configuration %7 at index %3; from now on it needs a majority on both sides.</source>
        <translation>%1 在索引 %3 处追加联合配置 %7；从现在起，它需要新旧两边的多数派。</translation>
    </message>
    <message>
        <source>enters the joint configuration %7</source>
        <translation>进入联合配置 %7</translation>
    </message>
    <message>
        <source>%1 appends the joint configuration %7 at index %3; from now on it needs a majority on both sides, until told to leave it.</source>
        <translation>%1 在索引 %3 处追加联合配置 %7；从现在起，直到被要求退出，它都需要新旧两边的多数派。</translation>
    </message>
    <message>
        <source>%1 leaves the joint configuration, which is committed: majorities of the old and of the new voters hold it. It appends the configuration %7 at index %3, which is in force there at once.</source>
        <translation>%1 退出联合配置：该配置已提交，新旧投票成员各有多数派持有它。%1 在索引 %3 处追加配置 %7，该配置立即在本机生效。</translation>
    </message>
    <message>
        <source>leaves the joint configuration</source>
        <translation>退出联合配置</translation>
    </message>
    <message>
        <source>%1 leaves the joint configuration, as it was asked to. It appends the configuration %7 at index %3, which is in force there at once.</source>
        <translation>%1 按要求退出联合配置。它在索引 %3 处追加配置 %7，该配置立即在本机生效。</translation>
    </message>
    <message>
        <source>For %1 the configuration at index %3 is in force: %7.</source>
        <translation>索引 %3 处的配置在 %1 上生效：%7。</translation>
    </message>
    <message>
        <source>has the configuration %7</source>
        <translation>配置为 %7</translation>
    </message>
    <message>
        <source>%1 skips the configuration at index %3: a later one follows it in the same message.</source>
        <translation>%1 跳过索引 %3 处的配置：同一条消息里还有更晚的配置。</translation>
    </message>
    <message>
        <source>%1 deletes the configuration at index %3; the one at index %4 is in force again.</source>
        <translation>%1 删除索引 %3 处的配置；索引 %4 处的配置重新生效。</translation>
    </message>
    <message>
        <source>goes back to the configuration at index %4</source>
        <translation>退回到索引 %4 处的配置</translation>
    </message>
    <message>
        <source>%1 steps down in term %3: the configuration at index %4, in which it is not a voter, is committed.</source>
        <translation>%1 在任期 %3 退位：索引 %4 处的配置已提交，而它在其中不是投票成员。</translation>
    </message>
    <message>
        <source>steps down: it is no longer a voter</source>
        <translation>退位：不再是投票成员</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s %7: it answers a message from before %2 rejoined, with the configuration at index %4.</source>
        <translation>%1 忽略 %2 的 %7：它回复的是 %2 通过索引 %4 处的配置重新加入之前的消息。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s answer from before it rejoined</source>
        <translation>忽略 %2 重新加入之前的回复</translation>
    </message>
    <message>
        <source>%1 appends the configuration %7 at index %3; it is in force once it is applied.</source>
        <translation>%1 在索引 %3 处追加配置 %7；该配置在应用之后生效。</translation>
    </message>
    <message>
        <source>proposes the configuration %7</source>
        <translation>提议配置 %7</translation>
    </message>
    <message>
        <source>%1 appends the joint configuration %7 at index %3; once it is applied, %1 needs a majority on both sides.</source>
        <translation>%1 在索引 %3 处追加联合配置 %7；应用之后，%1 需要新旧两边的多数派。</translation>
    </message>
    <message>
        <source>proposes the joint configuration %7</source>
        <translation>提议联合配置 %7</translation>
    </message>
    <message>
        <source>%1 appends the joint configuration %7 at index %3; once it is applied, %1 needs a majority on both sides, until told to leave it.</source>
        <translation>%1 在索引 %3 处追加联合配置 %7；应用之后，直到被要求退出，%1 都需要新旧两边的多数派。</translation>
    </message>
    <message>
        <source>%1 leaves the joint configuration, which is committed and applied: majorities of the old and of the new voters hold it. It appends the configuration %7 at index %3, which is in force once it is applied.</source>
        <translation>%1 退出联合配置：该配置已提交并应用，新旧投票成员各有多数派持有它。%1 在索引 %3 处追加配置 %7，该配置在应用之后生效。</translation>
    </message>
    <message>
        <source>%1 leaves the joint configuration, as it was asked to. It appends the configuration %7 at index %3, which is in force once it is applied.</source>
        <translation>%1 按要求退出联合配置。它在索引 %3 处追加配置 %7，该配置在应用之后生效。</translation>
    </message>
    <message>
        <source>%1 has the configuration at index %3 in its log, %7; it is in force here once it is applied.</source>
        <translation>%1 已在日志的索引 %3 处存下配置 %7；该配置要应用之后才在这里生效。</translation>
    </message>
    <message>
        <source>gets the configuration %7</source>
        <translation>收到配置 %7</translation>
    </message>
    <message>
        <source>For %1 the configuration at index %3 is in force from now on: %7.</source>
        <translation>从现在起，索引 %3 处的配置在 %1 上生效：%7。</translation>
    </message>
    <message>
        <source>%1 deletes the configuration at index %3; the one at index %4 stays in force.</source>
        <translation>%1 删除索引 %3 处的配置；索引 %4 处的配置继续有效。</translation>
    </message>
    <message>
        <source>drops the configuration at index %3</source>
        <translation>丢弃索引 %3 处的配置</translation>
    </message>
    <message>
        <source>%1 is no longer a voter, but %3 may not know that yet and lacks entries that %1 holds: %1 may campaign itself.</source>
        <translation>%1 已不是投票成员，但 %3 可能还不知道，而且缺少 %1 持有的条目：%1 可以自己参选。</translation>
    </message>
    <message>
        <source>may campaign, since %3 lacks entries</source>
        <translation>可以参选，因为 %3 缺少条目</translation>
    </message>
    <message>
        <source>%1 leaves a rule out here. %7</source>
        <translation>%1 在这里省去了一条规则。%7</translation>
    </message>
    <message>
        <source>leaves a rule out</source>
        <translation>省去一条规则</translation>
    </message>
    <message>
        <source>%1 deletes the entry at index %3 of its own log while it leads.</source>
        <translation>%1 身为领导者，却删除了自己日志中索引 %3 处的条目。</translation>
    </message>
    <message>
        <source>%1 deletes the entries from index %3 to %4 of its own log while it leads.</source>
        <translation>%1 身为领导者，却删除了自己日志中索引 %3 到 %4 的条目。</translation>
    </message>
    <message>
        <source>%1 votes for %2.</source>
        <translation>%1 投票给 %2。</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %3 with %4 votes.</source>
        <translation>%1 以 %4 票成为任期 %3 的领导者。</translation>
    </message>
    <message>
        <source>%1 tells %3 to campaign at once.</source>
        <translation>%1 让 %3 立即参选。</translation>
    </message>
    <message>
        <source>%1 raises matchIndex[%3] from %4 to %5.</source>
        <translation>%1 把 matchIndex[%3] 从 %4 推进到 %5。</translation>
    </message>
    <message>
        <source>%1 commits up to index %4.</source>
        <translation>%1 提交到索引 %4。</translation>
    </message>
    <message>
        <source>%1 raises its commitIndex to %4.</source>
        <translation>%1 把 commitIndex 推进到 %4。</translation>
    </message>
    <message>
        <source>%1 applies its log up to index %4.</source>
        <translation>%1 把日志应用到索引 %4。</translation>
    </message>
    <message>
        <source>%1 deletes its log from index %3 on.</source>
        <translation>%1 删除索引 %3 及之后的日志。</translation>
    </message>
    <message>
        <source>%1 answers the read.</source>
        <translation>%1 回复读请求。</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote.</source>
        <translation>%1 拒绝投票给 %2。</translation>
    </message>
    <message>
        <source>%1 asks the others for their votes.</source>
        <translation>%1 向其他服务器请求投票。</translation>
    </message>
    <message>
        <source>%1 begins to transfer its leadership to %3 and takes no more commands.</source>
        <translation>%1 开始把领导权转移给 %3，不再接收命令。</translation>
    </message>
    <message>
        <source>%1 appends the configuration %7 at index %3.</source>
        <translation>%1 在索引 %3 处追加配置 %7。</translation>
    </message>
    <message>
        <source>%1 replaces its log up to index %3 with the snapshot.</source>
        <translation>%1 用快照替换截至索引 %3 的日志。</translation>
    </message>
    <message>
        <source>asks whether it could win term %3</source>
        <translation>询问能否赢得任期 %3</translation>
    </message>
    <message>
        <source>%1 asks whether it could win an election in term %3, and stays in term %7; pre-votes needed, including its own: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 询问自己能否赢得任期 %3 的选举，同时留在任期 %7；算上自己，需要新投票成员的 %4 张和旧投票成员的 %5 张预投票。</translation>
    </message>
    <message>
        <source>%1 asks whether it could win an election in term %3, and stays in term %7: its election timeout was triggered; pre-votes needed, including its own: %4.</source>
        <translation>%1 询问自己能否赢得任期 %3 的选举，同时留在任期 %7：它的选举超时被手动触发；算上自己，需要 %4 张预投票。</translation>
    </message>
    <message>
        <source>%1 asks whether it could win an election in term %3, and stays in term %7: its election timer ran out without word from a leader; pre-votes needed, including its own: %4.</source>
        <translation>%1 询问自己能否赢得任期 %3 的选举，同时留在任期 %7：直到选举计时器到期，它都没有收到领导者的消息；算上自己，需要 %4 张预投票。</translation>
    </message>
    <message>
        <source>%1 would vote for %2 in term %3: it hears from no leader, and %2&apos;s log is at least as up to date as its own. This is not a vote yet.</source>
        <translation>%1 愿意在任期 %3 投票给 %2：它收不到领导者的消息，且 %2 的日志至少和自己的一样新。这还不是正式投票。</translation>
    </message>
    <message>
        <source>would vote for %2</source>
        <translation>愿意投票给 %2</translation>
    </message>
    <message>
        <source>%1 would not vote for %2, which asks for term %3: %1 is in term %4.</source>
        <translation>%1 不愿投票给 %2：对方问的是任期 %3，而 %1 已处于任期 %4。</translation>
    </message>
    <message>
        <source>says no to %2: it is in term %4</source>
        <translation>回绝 %2：已处于任期 %4</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: in term %4 it has voted for itself.</source>
        <translation>%1 不愿投票给 %2：它在任期 %4 已经投给了自己。</translation>
    </message>
    <message>
        <source>says no to %2: voted for itself</source>
        <translation>回绝 %2：已投给自己</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: in term %4 it has voted for %3.</source>
        <translation>%1 不愿投票给 %2：它在任期 %4 已经投给了 %3。</translation>
    </message>
    <message>
        <source>says no to %2: voted for %3</source>
        <translation>回绝 %2：已投给 %3</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: %2&apos;s log is empty, its own ends at index %6 with term %5.</source>
        <translation>%1 不愿投票给 %2：%2 的日志为空，而自己的日志止于索引 %6、任期 %5。</translation>
    </message>
    <message>
        <source>says no to %2: its own log is more up to date</source>
        <translation>回绝 %2：自己的日志比对方新</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: %2&apos;s log ends with term %3, its own with the higher term %5.</source>
        <translation>%1 不愿投票给 %2：%2 的日志最后的任期是 %3，自己的更高，是 %5。</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: both logs end with term %3, but %2&apos;s at index %4 and its own at index %6.</source>
        <translation>%1 不愿投票给 %2：双方日志最后的任期都是 %3，但 %2 的止于索引 %4，自己的止于索引 %6。</translation>
    </message>
    <message>
        <source>%1 would not vote for %2 in term %3: %1 leads.</source>
        <translation>%1 不愿在任期 %3 投票给 %2：%1 自己就是领导者。</translation>
    </message>
    <message>
        <source>says no to %2: it leads</source>
        <translation>回绝 %2：自己是领导者</translation>
    </message>
    <message>
        <source>%1 would not vote for %2 in term %3: it heard from the leader %4 only %5 ms ago, less than the shortest election timeout, %6 ms.</source>
        <translation>%1 不愿在任期 %3 投票给 %2：它在 %5 ms 前刚收到领导者 %4 的消息，还不到最短的选举超时 %6 ms。</translation>
    </message>
    <message>
        <source>says no to %2: it hears from %4</source>
        <translation>回绝 %2：仍能收到 %4 的消息</translation>
    </message>
    <message>
        <source>%1 would not vote for %2 in term %3: it heard from a leader of an older term only %5 ms ago, less than the shortest election timeout, %6 ms.</source>
        <translation>%1 不愿在任期 %3 投票给 %2：它在 %5 ms 前刚收到一个旧任期领导者的消息，还不到最短的选举超时 %6 ms。</translation>
    </message>
    <message>
        <source>says no to %2: it heard from a leader</source>
        <translation>回绝 %2：刚收到过领导者的消息</translation>
    </message>
    <message>
        <source>%1 learns that %2 would vote for it and has %3 of the %4 pre-votes that it needs.</source>
        <translation>%1 得知 %2 愿意投票给自己；需要 %4 张预投票，现在有 %3 张。</translation>
    </message>
    <message>
        <source>%1 learns that %2 would vote for it and has %3 of the %4 pre-votes that it needs from the new voters, and %5 of the %6 from the old ones.</source>
        <translation>%1 得知 %2 愿意投票给自己；新投票成员中需要 %4 张预投票，已有 %3 张；旧投票成员中需要 %6 张，已有 %5 张。</translation>
    </message>
    <message>
        <source>%1 learns that %2 would not vote for it and has %3 of the %4 pre-votes that it needs.</source>
        <translation>%1 得知 %2 不愿投票给自己；需要 %4 张预投票，现在有 %3 张。</translation>
    </message>
    <message>
        <source>%1 learns that %2 would not vote for it and has %3 of the %4 pre-votes that it needs from the new voters, and %5 of the %6 from the old ones.</source>
        <translation>%1 得知 %2 不愿投票给自己；新投票成员中需要 %4 张预投票，已有 %3 张；旧投票成员中需要 %6 张，已有 %5 张。</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: a majority said that it would vote for it; votes needed: %4.</source>
        <translation>%1 在任期 %3 发起选举并投票给自己：多数派已表示愿意投它；当选需要 %4 票。</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: majorities of both said that they would vote for it; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 在任期 %3 发起选举并投票给自己：新旧两边的多数派都已表示愿意投它；当选需要新投票成员的 %4 票和旧投票成员的 %5 票。</translation>
    </message>
    <message>
        <source>%1 are stopped.</source>
        <translation>%1 都已停止。</translation>
    </message>
    <message>
        <source>%1 are paused.</source>
        <translation>%1 都已暂停。</translation>
    </message>
    <message>
        <source>%1&apos;s disk is full.</source>
        <translation>%1 的磁盘已满。</translation>
    </message>
    <message>
        <source>The disks of %1 are full.</source>
        <translation>%1 的磁盘都已满。</translation>
    </message>
    <message>
        <source>No message passes between %2 and %1.</source>
        <translation>%2 与 %1 之间无法传递消息。</translation>
    </message>
    <message>
        <source>No message passes between %2 and any of %1.</source>
        <translation>%2 与 %1 之间都无法传递消息。</translation>
    </message>
    <message>
        <source>No %3 from %2 reaches %1.</source>
        <translation>%2 的 %3 到不了 %1。</translation>
    </message>
    <message>
        <source>No %3 from %2 reaches any of %1.</source>
        <translation>%2 的 %3 到不了 %1 中的任何一台。</translation>
    </message>
    <message>
        <source>No answer from %1 reaches %2.</source>
        <translation>%1 的回复到不了 %2。</translation>
    </message>
    <message>
        <source>No answer from any of %1 reaches %2.</source>
        <translation>%1 的回复都到不了 %2。</translation>
    </message>
    <message>
        <source>%1&apos;s answer to %2 waits for the disk of %1.</source>
        <translation>%1 给 %2 的回复在等 %1 写盘。</translation>
    </message>
    <message>
        <source>The answers of %1 to %2 wait for their disks.</source>
        <translation>%1 给 %2 的回复都在等各自写盘。</translation>
    </message>
    <message>
        <source>, </source>
        <extracomment>Between things of one kind: &quot;S1, S2, S3&quot;</extracomment>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 may answer the read at once, at index %3: by its own clock, its lease lasts for another %4 ms.</source>
        <translation>%1 可以立即在索引 %3 处回复读请求：按它自己的时钟，租约还有 %4 ms 才到期。</translation>
    </message>
    <message>
        <source>reads under its lease</source>
        <translation>凭租约读取</translation>
    </message>
    <message>
        <source>%1 answers the read at once, though it has applied nothing yet, without asking what is committed.</source>
        <translation>%1 立即回复读请求，尽管它还什么都没有应用，也没有询问哪些内容已提交。</translation>
    </message>
    <message>
        <source>answers a read without asking</source>
        <translation>不经询问就回复读请求</translation>
    </message>
    <message>
        <source>%1 answers the read at once from what it has applied, up to index %3, without asking whether that is up to date.</source>
        <translation>%1 立即用已应用的状态（截至索引 %3）回复读请求，没有确认这个状态是不是最新的。</translation>
    </message>
    <message>
        <source>%1 refuses a read: it knows no leader.</source>
        <translation>%1 拒绝读请求：它不知道谁是领导者。</translation>
    </message>
    <message>
        <source>refuses a read: it knows no leader</source>
        <translation>拒绝读请求：不知道谁是领导者</translation>
    </message>
    <message>
        <source>%1 refuses a read: the leader it knows is %3.</source>
        <translation>%1 拒绝读请求：据它所知，领导者是 %3。</translation>
    </message>
    <message>
        <source>refuses a read: it knows %3 as leader</source>
        <translation>拒绝读请求：领导者是 %3</translation>
    </message>
    <message>
        <source>%1 gives %2 no read index: it does not lead term %4.</source>
        <translation>%1 不给 %2 读索引：它不是任期 %4 的领导者。</translation>
    </message>
    <message>
        <source>gives %2 no read index</source>
        <translation>不给 %2 读索引</translation>
    </message>
    <message>
        <source>%1 gives %2 no read index: %2 asked in term %3, and %1 is in term %4.</source>
        <translation>%1 不给 %2 读索引：%2 是在任期 %3 询问的，而 %1 处于任期 %4。</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s ReadIndexReply: that read has already ended.</source>
        <translation>%1 忽略 %2 的 ReadIndexReply：那次读取已经结束。</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s ReadIndexReply: it already has the read index for that read.</source>
        <translation>%1 忽略 %2 的 ReadIndexReply：它已经拿到那次读取的读索引。</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s ReadIndexReply: it leads now, and needs no other server&apos;s read index.</source>
        <translation>%1 忽略 %2 的 ReadIndexReply：它现在自己就是领导者，不需要别人的读索引。</translation>
    </message>
    <message>
        <source>%1 gives up a client&apos;s read: %3 gives it no read index.</source>
        <translation>%1 放弃客户端的读请求：%3 不给它读索引。</translation>
    </message>
    <message>
        <source>gives up a read: no read index from %3</source>
        <translation>放弃读请求：%3 不给读索引</translation>
    </message>
    <message>
        <source>%1 asks %3, the leader that it knows, again for the read index: no answer has come for an election timeout.</source>
        <translation>%1 再次向它所知的领导者 %3 请求读索引：过了一个选举超时仍没有回复。</translation>
    </message>
    <message>
        <source>%1 asks %3, the leader that it knows, again for the read index of %4 reads: no answer has come for an election timeout.</source>
        <translation>%1 再次向它所知的领导者 %3 请求 %4 次读取的读索引：过了一个选举超时仍没有回复。</translation>
    </message>
    <message>
        <source>asks %3 again for the read index</source>
        <translation>再次向 %3 请求读索引</translation>
    </message>
    <message>
        <source>%1 takes a read and asks %3, the leader that it knows, for the read index.</source>
        <translation>%1 接下读请求，并向它所知的领导者 %3 请求读索引。</translation>
    </message>
    <message>
        <source>asks %3 for the read index</source>
        <translation>向 %3 请求读索引</translation>
    </message>
    <message>
        <source>%1 gets the read index %3, which it has already applied.</source>
        <translation>%1 得到读索引 %3，它已经应用到了这里。</translation>
    </message>
    <message>
        <source>may read at index %3</source>
        <translation>可以在索引 %3 处读取</translation>
    </message>
    <message>
        <source>%1 learns that it may answer the read once it has applied index %3; it has applied %4.</source>
        <translation>%1 得知，应用到索引 %3 之后就可以回复读请求；它目前应用到 %4。</translation>
    </message>
    <message>
        <source>may read once index %3 is applied</source>
        <translation>应用到索引 %3 后可以读取</translation>
    </message>
    <message>
        <source>%1 makes the read wait: until it has committed an entry of its own term %3, it does not know which entries are committed.</source>
        <translation>%1 让读请求等待：在提交当前任期 %3 的条目之前，它不知道哪些条目已经提交。</translation>
    </message>
    <message>
        <source>makes a read wait for its first commit</source>
        <translation>让读请求等待首次提交</translation>
    </message>
    <message>
        <source>%1 notes its commitIndex %3 as the read index, and must confirm with a majority, in round %4, that it still leads.</source>
        <translation>%1 把自己的 commitIndex %3 记为读索引，还必须在第 %4 轮向多数派确认自己仍是领导者。</translation>
    </message>
    <message>
        <source>notes the read index %3</source>
        <translation>记下读索引 %3</translation>
    </message>
    <message>
        <source>%1 begins round %3 of heartbeats, to check whether it still leads.</source>
        <translation>%1 发起第 %3 轮心跳，以确认自己仍是领导者。</translation>
    </message>
    <message>
        <source>begins round %3</source>
        <translation>发起第 %3 轮</translation>
    </message>
    <message>
        <source>%1 has answers from a majority to round %3: it still led when the round began.</source>
        <translation>%1 收到了多数派对第 %3 轮的回复：这一轮开始时它仍是领导者。</translation>
    </message>
    <message>
        <source>still led when round %3 began</source>
        <translation>第 %3 轮开始时仍是领导者</translation>
    </message>
    <message>
        <source>%1 answers the read: it has applied all that the read must see, up to index %3.</source>
        <translation>%1 回复读请求：这次读取必须看到的内容（截至索引 %3）它都已应用。</translation>
    </message>
    <message>
        <source>answers a read</source>
        <translation>回复读请求</translation>
    </message>
    <message>
        <source>%1 tells %3 that it may answer its read once index %4 is applied.</source>
        <translation>%1 告诉 %3，应用到索引 %4 之后就可以回复读请求。</translation>
    </message>
    <message>
        <source>gives %3 the read index %4</source>
        <translation>把读索引 %4 告诉 %3</translation>
    </message>
    <message>
        <source>%1 drops its waiting reads (%3): another leader may have committed more.</source>
        <translation>%1 丢弃等待中的 %3 个读请求：别的领导者可能已经提交了更多内容。</translation>
    </message>
    <message>
        <source>drops its waiting reads</source>
        <translation>丢弃等待中的读请求</translation>
    </message>
    <message>
        <source>%1 votes for nobody for another %4 ms, so not for %2 in term %3: before its restart, it may have confirmed a leader&apos;s lease.</source>
        <translation>%1 在接下来的 %4 ms 内不给任何人投票，所以也不会在任期 %3 投给 %2：重启之前，它可能确认过某个领导者的租约。</translation>
    </message>
    <message>
        <source>does not vote so soon after its restart</source>
        <translation>刚刚重启，暂不投票</translation>
    </message>
    <message>
        <source>%1 votes for %2: %2&apos;s request names index %4 and term %3 as the end of its log, %1&apos;s votedFor is null, and %1&apos;s log ends at index %6 with term %5.</source>
        <translation>%1 投票给 %2：%2 的请求声称日志止于索引 %4、任期 %3，而 %1 的 votedFor 为 null，日志止于索引 %6、任期 %5。</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: %2&apos;s request names index %4 and term %3 as the end of its log, and %1&apos;s log ends at index %6 with term %5.</source>
        <translation>%1 拒绝投票给 %2：%2 的请求声称日志止于索引 %4、任期 %3，而 %1 的日志止于索引 %6、任期 %5。</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: %2&apos;s request names index %4 and term %3 as the end of its log, and %1&apos;s log ends at index %6 with term %5.</source>
        <translation>%1 不愿投票给 %2：%2 的请求声称日志止于索引 %4、任期 %3，而 %1 的日志止于索引 %6、任期 %5。</translation>
    </message>
    <message>
        <source>%1 is in term %4; it was in term %3.</source>
        <translation>%1 处于任期 %4；之前是任期 %3。</translation>
    </message>
    <message>
        <source>is in term %4</source>
        <translation>处于任期 %4</translation>
    </message>
    <message>
        <source>%1 is a follower in term %4.</source>
        <translation>%1 是任期 %4 的跟随者。</translation>
    </message>
    <message>
        <source>is a follower in term %4</source>
        <translation>是任期 %4 的跟随者</translation>
    </message>
    <message>
        <source>%1 asks in term %4 whether it could win an election.</source>
        <translation>%1 在任期 %4 询问自己能否赢得选举。</translation>
    </message>
    <message>
        <source>asks whether it could win</source>
        <translation>询问能否当选</translation>
    </message>
    <message>
        <source>%1 is a candidate in term %4.</source>
        <translation>%1 是任期 %4 的候选人。</translation>
    </message>
    <message>
        <source>is a candidate in term %4</source>
        <translation>是任期 %4 的候选人</translation>
    </message>
    <message>
        <source>%1 leads term %4.</source>
        <translation>%1 是任期 %4 的领导者。</translation>
    </message>
    <message>
        <source>leads term %4</source>
        <translation>是任期 %4 的领导者</translation>
    </message>
    <message>
        <source>%1 votes for itself in term %4.</source>
        <translation>%1 在任期 %4 投票给自己。</translation>
    </message>
    <message>
        <source>votes for itself in term %4</source>
        <translation>在任期 %4 投票给自己</translation>
    </message>
    <message>
        <source>%1 votes for %3 in term %4.</source>
        <translation>%1 在任期 %4 投票给 %3。</translation>
    </message>
    <message>
        <source>votes for %3 in term %4</source>
        <translation>在任期 %4 投票给 %3</translation>
    </message>
    <message>
        <source>%1 reports no vote in term %4.</source>
        <translation>%1 报告自己在任期 %4 没有投票。</translation>
    </message>
    <message>
        <source>reports no vote in term %4</source>
        <translation>报告在任期 %4 未投票</translation>
    </message>
    <message>
        <source>%1 has a new entry at index %3.</source>
        <translation>%1 在索引 %3 处有了新条目。</translation>
    </message>
    <message>
        <source>has a new entry at index %3</source>
        <translation>在索引 %3 处有了新条目</translation>
    </message>
    <message>
        <source>%1 has new entries from index %3 to %4.</source>
        <translation>%1 有了索引 %3 到 %4 的新条目。</translation>
    </message>
    <message>
        <source>has new entries %3 to %4</source>
        <translation>有了新条目 %3 到 %4</translation>
    </message>
    <message>
        <source>%1 has lost its entry at index %3.</source>
        <translation>%1 丢失了索引 %3 处的条目。</translation>
    </message>
    <message>
        <source>has lost its entry at index %3</source>
        <translation>丢失了索引 %3 处的条目</translation>
    </message>
    <message>
        <source>%1 has lost its entries from index %3 to %4.</source>
        <translation>%1 丢失了索引 %3 到 %4 的条目。</translation>
    </message>
    <message>
        <source>has lost its entries %3 to %4</source>
        <translation>丢失了条目 %3 到 %4</translation>
    </message>
    <message>
        <source>%1&apos;s commitIndex is %4; it was %3.</source>
        <translation>%1 的 commitIndex 是 %4；之前是 %3。</translation>
    </message>
    <message>
        <source>commitIndex is %4</source>
        <translation>commitIndex 为 %4</translation>
    </message>
    <message>
        <source>%1 has applied its entries up to index %4.</source>
        <translation>%1 已应用截至索引 %4 的条目。</translation>
    </message>
    <message>
        <source>has applied up to index %4</source>
        <translation>已应用到索引 %4</translation>
    </message>
    <message>
        <source>%1 has deleted the entry at index %2, for which the client waits.</source>
        <translation>%1 已经删除了客户端在等的索引 %2 处的条目。</translation>
    </message>
    <message>
        <source>%1 has not applied the entry at index %2 yet.</source>
        <translation>%1 还没有应用索引 %2 处的条目。</translation>
    </message>
    <message>
        <source>%1 has applied its log up to index %3, and needs index %2 for the answer.</source>
        <translation>%1 已把日志应用到索引 %3，而回复需要应用到索引 %2。</translation>
    </message>
    <message>
        <source>%1 has not committed an entry of its own term %2 yet: before that it does not know which entries are committed.</source>
        <translation>%1 还没有提交过当前任期 %2 的条目：在那之前，它不知道哪些条目已经提交。</translation>
    </message>
    <message>
        <source>%1 waits for a majority to confirm that it still leads.</source>
        <translation>%1 在等多数派确认它仍是领导者。</translation>
    </message>
    <message>
        <source>%1 has asked %2 for the read index, and has no reply yet.</source>
        <translation>%1 已向 %2 请求读索引，还没有收到回复。</translation>
    </message>
    <message>
        <source>%1, which the client asked, is stopped.</source>
        <translation>客户端询问的 %1 已停止。</translation>
    </message>
    <message>
        <source>%1, which the client asked, is paused.</source>
        <translation>客户端询问的 %1 已暂停。</translation>
    </message>
    <message>
        <source>%1 takes a snapshot of its state machine, %6 bytes, up to index %3 of term %4, and discards the entries that it covers: %5.</source>
        <translation>%1 为状态机生成快照（%6 字节），截至任期 %4 的索引 %3，并丢弃快照已包含的 %5 个条目。</translation>
    </message>
    <message>
        <source>takes a snapshot up to index %3</source>
        <translation>生成快照，截至索引 %3</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s InstallSnapshot: it is of term %3, and %1 is in term %4.</source>
        <translation>%1 拒绝 %2 的 InstallSnapshot：该消息属于任期 %3，而 %1 已处于任期 %4。</translation>
    </message>
    <message>
        <source>refuses %2&apos;s snapshot: term %3 is over</source>
        <translation>拒绝 %2 的快照：任期 %3 已结束</translation>
    </message>
    <message>
        <source>%1 does not need %2&apos;s snapshot up to index %3: it knows that all up to index %4 is committed, and reports a match.</source>
        <translation>%1 不需要 %2 截至索引 %3 的快照：它知道到索引 %4 为止都已提交，于是回复匹配。</translation>
    </message>
    <message>
        <source>needs no snapshot up to index %3</source>
        <translation>不需要截至索引 %3 的快照</translation>
    </message>
    <message>
        <source>%1 stores a chunk of %2&apos;s snapshot up to index %5 at offset %3, and now has the first %4 bytes of it.</source>
        <translation>%1 在偏移 %3 处存下 %2 的快照（截至索引 %5）的一个分块，现在已有前 %4 字节。</translation>
    </message>
    <message>
        <source>stores a chunk of %2&apos;s snapshot, offset %3</source>
        <translation>存下 %2 的快照分块，偏移 %3</translation>
    </message>
    <message>
        <source>%1 does not take a chunk of %2&apos;s snapshot up to index %5: the chunk begins at offset %3, and %1 has the first %4 bytes.</source>
        <translation>%1 不接收 %2 的快照（截至索引 %5）的这个分块：分块从偏移 %3 开始，而 %1 已有的是前 %4 字节。</translation>
    </message>
    <message>
        <source>does not take a chunk at offset %3</source>
        <translation>不接收偏移 %3 处的分块</translation>
    </message>
    <message>
        <source>%1 has the last chunk and installs %2&apos;s snapshot, %5 bytes: it stands for all entries up to index %3 of term %4, which are committed.</source>
        <translation>%1 收到最后一个分块，安装 %2 的快照（%5 字节）：它代表截至任期 %4 的索引 %3 的全部条目，这些条目都已提交。</translation>
    </message>
    <message>
        <source>installs %2&apos;s snapshot up to index %3</source>
        <translation>安装 %2 的快照，截至索引 %3</translation>
    </message>
    <message>
        <source>%1 has the last chunk and installs %2&apos;s snapshot, %5 bytes: it stands for all entries up to index %3 of term %4.</source>
        <translation>%1 收到最后一个分块，安装 %2 的快照（%5 字节）：它代表截至任期 %4 的索引 %3 的全部条目。</translation>
    </message>
    <message>
        <source>%1&apos;s log ends with the snapshot&apos;s last entry, index %3, so nothing is lost.</source>
        <translation>%1 的日志恰好止于快照的最后一个条目（索引 %3），所以没有任何损失。</translation>
    </message>
    <message>
        <source>loses no entry</source>
        <translation>没有丢失条目</translation>
    </message>
    <message>
        <source>%1 keeps its entries from index %7 on: its own entry at index %3, where the snapshot ends, also has term %8.</source>
        <translation>%1 保留索引 %7 及之后的条目：快照止于索引 %3，而它在该处的条目同样属于任期 %8。</translation>
    </message>
    <message>
        <source>keeps its log after index %3</source>
        <translation>保留索引 %3 之后的日志</translation>
    </message>
    <message>
        <source>%1&apos;s log was empty, and now begins after index %3.</source>
        <translation>%1 的日志原本为空，现在从索引 %3 之后开始。</translation>
    </message>
    <message>
        <source>discards its whole log</source>
        <translation>丢弃整个日志</translation>
    </message>
    <message>
        <source>%1 discards its whole log, which ended at index %4: the snapshot goes further, to index %3.</source>
        <translation>%1 丢弃整个日志：日志只到索引 %4，而快照已到索引 %3。</translation>
    </message>
    <message>
        <source>%1 discards its whole log, up to index %4: its entry at index %3, where the snapshot ends, is a different one.</source>
        <translation>%1 丢弃截至索引 %4 的整个日志：快照止于索引 %3，而它在该处的条目与快照不同。</translation>
    </message>
    <message>
        <source>%1 restores its state machine from the snapshot up to index %3.</source>
        <translation>%1 用截至索引 %3 的快照恢复状态机。</translation>
    </message>
    <message>
        <source>applies its snapshot up to index %3</source>
        <translation>应用快照，截至索引 %3</translation>
    </message>
    <message>
        <source>sends %3 its snapshot, byte %5 of %6</source>
        <translation>向 %3 发送快照，%5/%6 字节</translation>
    </message>
    <message>
        <source>%1 sends %3 its snapshot up to index %4: %3&apos;s log does not match there, and %1 has discarded what comes before.</source>
        <translation>%1 向 %3 发送截至索引 %4 的快照：%3 的日志在该处不匹配，而更早的内容 %1 已经丢弃了。</translation>
    </message>
    <message>
        <source>%1 sends %3 its snapshot up to index %4: %3&apos;s log does not match at index %7, and %1 has discarded what it would send instead.</source>
        <translation>%1 向 %3 发送截至索引 %4 的快照：%3 的日志在索引 %7 处不匹配，而本该发送的内容 %1 已经丢弃了。</translation>
    </message>
    <message>
        <source>%1 has discarded the entries that %3 needs next, and sends %3 a chunk of its snapshot up to index %4, which ends at byte %5 of %6.</source>
        <translation>%1 已经丢弃了 %3 接下来需要的条目，于是向 %3 发送快照（截至索引 %4）的一个分块，到第 %5 字节为止，共 %6 字节。</translation>
    </message>
    <message>
        <source>%1 learns that %3 has the snapshot up to index %4.</source>
        <translation>%1 得知 %3 已有截至索引 %4 的快照。</translation>
    </message>
    <message>
        <source>learns that %3 has its snapshot</source>
        <translation>得知 %3 已收到快照</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer to a chunk at offset %3: it is not waiting for that answer.</source>
        <translation>%1 忽略 %2 对偏移 %3 处分块的回复：它并没有在等这条回复。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s late answer</source>
        <translation>忽略 %2 迟到的回复</translation>
    </message>
    <message>
        <source>%1 appended index %2</source>
        <translation>%1 追加了索引 %2</translation>
    </message>
    <message>
        <source>%1 becomes leader</source>
        <translation>%1 成为领导者</translation>
    </message>
    <message>
        <source>%1 replaces its own entries with it</source>
        <translation>%1 用它替换了自己的条目</translation>
    </message>
    <message>
        <source>%1 learns of it</source>
        <translation>%1 得知此事</translation>
    </message>
    <message>
        <source>%1 begins to transfer its leadership to %3, which has acknowledged all its entries, and takes no more commands.</source>
        <translation>%1 开始把领导权转移给已确认全部条目的 %3，不再接收命令。</translation>
    </message>
    <message>
        <source>transfers its leadership to %3</source>
        <translation>把领导权转移给 %3</translation>
    </message>
    <message>
        <source>%1 begins to transfer its leadership to %3 and takes no more commands; %3 has acknowledged its entries up to index %4 of %5 and must catch up first.</source>
        <translation>%1 开始把领导权转移给 %3，不再接收命令；日志条目已到索引 %5，而 %3 只确认到索引 %4，必须先追上。</translation>
    </message>
    <message>
        <source>%1 tells %3 to campaign at once: %3 has acknowledged all entries, up to index %4.</source>
        <translation>%1 让 %3 立即参选：%3 已确认截至索引 %4 的全部条目。</translation>
    </message>
    <message>
        <source>tells %3 to campaign</source>
        <translation>让 %3 参选</translation>
    </message>
    <message>
        <source>%1 gives up the leadership transfer to %3, goes on leading and takes commands again: %3 is no longer a voter.</source>
        <translation>%1 放弃向 %3 转移领导权，继续担任领导者，并重新接收命令：%3 已不是投票成员。</translation>
    </message>
    <message>
        <source>gives up the transfer to %3</source>
        <translation>放弃向 %3 转移</translation>
    </message>
    <message>
        <source>%1 gives up the leadership transfer to %3, goes on leading and takes commands again: %3 has not taken over within %4 ms.</source>
        <translation>%1 放弃向 %3 转移领导权，继续担任领导者，并重新接收命令：%3 没有在 %4 ms 内接任。</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 at once and votes for itself: %2 has told it to take over the leadership; votes needed: %4.</source>
        <translation>%1 立即在任期 %3 发起选举并投票给自己：%2 要求它接任领导者；当选需要 %4 票。</translation>
    </message>
    <message>
        <source>campaigns in term %3, as %2 told it</source>
        <translation>应 %2 的要求在任期 %3 参选</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 at once and votes for itself: %2 has told it to take over the leadership; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 立即在任期 %3 发起选举并投票给自己：%2 要求它接任领导者；当选需要新投票成员的 %4 票和旧投票成员的 %5 票。</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it is of term %3, and %1 is in term %4.</source>
        <translation>%1 忽略 %2 的 TimeoutNow：该消息属于任期 %3，而 %1 已处于任期 %4。</translation>
    </message>
    <message>
        <source>ignores %2&apos;s late TimeoutNow</source>
        <translation>忽略 %2 迟到的 TimeoutNow</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it leads.</source>
        <translation>%1 忽略 %2 的 TimeoutNow：它自己就是领导者。</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: it leads</source>
        <translation>忽略 TimeoutNow：自己是领导者</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it does not campaign, because it is not a voter in its own configuration.</source>
        <translation>%1 忽略 %2 的 TimeoutNow：它在自己的配置中不是投票成员，所以不参选。</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: it is not a voter</source>
        <translation>忽略 TimeoutNow：不是投票成员</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it has not applied its snapshot yet.</source>
        <translation>%1 忽略 %2 的 TimeoutNow：它还没有应用自己的快照。</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: snapshot not applied</source>
        <translation>忽略 TimeoutNow：快照尚未应用</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it has not applied a configuration that is committed.</source>
        <translation>%1 忽略 %2 的 TimeoutNow：有一份已提交的配置它还没有应用。</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: configuration not applied</source>
        <translation>忽略 TimeoutNow：配置尚未应用</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: its disk is full, and a server with room should lead.</source>
        <translation>%1 忽略 %2 的 TimeoutNow：磁盘已满，应该由还有空间的服务器来领导。</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: its disk is full</source>
        <translation>忽略 TimeoutNow：磁盘已满</translation>
    </message>
    <message>
        <source>%1 refuses a client&apos;s %7: it is transferring its leadership to %3.</source>
        <translation>%1 拒绝了客户端的 %7：它正在把领导权转移给 %3。</translation>
    </message>
    <message>
        <source>refuses %7: leadership transfer to %3</source>
        <translation>拒绝 %7：正在向 %3 转移领导权</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: the link from %1 to %2 is cut.</source>
        <translation>%1 发给 %2 的 %3 丢失了：从 %1 到 %2 的链路已切断。</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: the link is cut</source>
        <translation>没收到 %1 的 %3：链路已切断</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: the link from %1 to %2 was cut.</source>
        <translation>%1 发给 %2 的 %3 丢失了：从 %1 到 %2 的链路当时已切断。</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: the link was cut</source>
        <translation>没收到 %1 的 %3：链路当时已切断</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: such messages are blocked.</source>
        <translation>%1 发给 %2 的 %3 丢失了：这类消息已被拦截。</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it is blocked</source>
        <translation>没收到 %1 的 %3：已被拦截</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: such messages were blocked.</source>
        <translation>%1 发给 %2 的 %3 丢失了：这类消息当时被拦截。</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it was blocked</source>
        <translation>没收到 %1 的 %3：当时被拦截</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: %2 is stopped.</source>
        <translation>%1 发给 %2 的 %3 丢失了：%2 已停止。</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it is stopped</source>
        <translation>没收到 %1 的 %3：自己已停止</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: %2 was stopped.</source>
        <translation>%1 发给 %2 的 %3 丢失了：%2 当时已停止。</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it was stopped</source>
        <translation>没收到 %1 的 %3：自己当时已停止</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: the link from %1 to %2 is lossy.</source>
        <translation>%1 发给 %2 的 %3 丢失了：从 %1 到 %2 的链路会丢包。</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: the link is lossy</source>
        <translation>没收到 %1 的 %3：链路丢包</translation>
    </message>
    <message>
        <source>%1 asks for %2.</source>
        <translation>%1 请求 %2。</translation>
    </message>
    <message>
        <source>asks for %2</source>
        <translation>请求 %2</translation>
    </message>
    <message>
        <source>%1 is told that %2 was not done.</source>
        <translation>%1 被告知 %2 没有执行。</translation>
    </message>
    <message>
        <source>is told that %2 was not done</source>
        <translation>被告知 %2 没有执行</translation>
    </message>
    <message>
        <source>%1 never learns whether %2 was done.</source>
        <translation>%1 始终不知道 %2 是否执行了。</translation>
    </message>
    <message>
        <source>never learns whether %2 was done</source>
        <translation>始终不知道 %2 是否执行了</translation>
    </message>
    <message>
        <source>%1 gets an answer to %2: %3.</source>
        <translation>%1 收到 %2 的回复：%3。</translation>
    </message>
    <message>
        <source>gets an answer to %2: %3</source>
        <translation>收到 %2 的回复：%3</translation>
    </message>
    <message>
        <source>%1 gets an answer to %2: no value.</source>
        <translation>%1 收到 %2 的回复：没有值。</translation>
    </message>
    <message>
        <source>gets an answer to %2: no value</source>
        <translation>收到 %2 的回复：没有值</translation>
    </message>
    <message>
        <source>%1 is told that %2 is done.</source>
        <translation>%1 被告知 %2 已完成。</translation>
    </message>
    <message>
        <source>is told that %2 is done</source>
        <translation>被告知 %2 已完成</translation>
    </message>
    <message>
        <source>A client finds no leader for %1.</source>
        <translation>客户端找不到能处理 %1 的领导者。</translation>
    </message>
    <message>
        <source>no leader for %1</source>
        <translation>没有领导者处理 %1</translation>
    </message>
    <message>
        <source>%2 does not take a client&apos;s %1: it is paused.</source>
        <translation>%2 没有接收客户端的 %1：它已暂停。</translation>
    </message>
    <message>
        <source>does not take %1: it is paused</source>
        <translation>没有接收 %1：已暂停</translation>
    </message>
    <message>
        <source>%1 refuses, with %3 to %2.</source>
        <translation>%1 向 %2 发送 %3，表示拒绝。</translation>
    </message>
    <message>
        <source>refuses %2</source>
        <translation>拒绝 %2</translation>
    </message>
    <message>
        <source>%1 sends %3 to %2.</source>
        <translation>%1 向 %2 发送 %3。</translation>
    </message>
    <message>
        <source>sends %3 to %2</source>
        <translation>向 %2 发送 %3</translation>
    </message>
    <message>
        <source>%1 is paused: %2&apos;s %3 waits until it resumes.</source>
        <translation>%1 已暂停：%2 的 %3 要等它恢复后再处理。</translation>
    </message>
    <message>
        <source>is paused; %2&apos;s %3 waits</source>
        <translation>已暂停；%2 的 %3 在等待</translation>
    </message>
    <message>
        <source>%1 receives %2&apos;s %3; nothing changes.</source>
        <translation>%1 收到 %2 的 %3；没有任何变化。</translation>
    </message>
    <message>
        <source>receives %2&apos;s %3</source>
        <translation>收到 %2 的 %3</translation>
    </message>
    <message>
        <source>%1 has nothing to apply: all that is committed is applied.</source>
        <translation>%1 没有可应用的条目：已提交的都应用过了。</translation>
    </message>
    <message>
        <source>has nothing to apply</source>
        <translation>没有可应用的条目</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk.</source>
        <translation>%1 完成一次写盘。</translation>
    </message>
    <message>
        <source>%1&apos;s timer runs out; nothing changes.</source>
        <translation>%1 的计时器到期；没有任何变化。</translation>
    </message>
    <message>
        <source>ignores a timer</source>
        <translation>忽略计时器</translation>
    </message>
    <message>
        <source>This line is about no server.</source>
        <translation>这一行与任何服务器都无关。</translation>
    </message>
    <message>
        <source>is about no server</source>
        <translation>与任何服务器都无关</translation>
    </message>
    <message>
        <source>%1 has started.</source>
        <translation>%1 已启动。</translation>
    </message>
    <message>
        <source>has started</source>
        <translation>已启动</translation>
    </message>
    <message>
        <source>Nothing new about %1.</source>
        <translation>%1 没有新的变化。</translation>
    </message>
    <message>
        <source>reports nothing new</source>
        <translation>没有报告新内容</translation>
    </message>
    <message>
        <source>An action on %1 changes nothing.</source>
        <translation>对 %1 的操作没有带来任何变化。</translation>
    </message>
    <message>
        <source>stays as it is</source>
        <translation>保持不变</translation>
    </message>
    <message>
        <source>Messages that waited for the write leave now, to %1.</source>
        <translation>等待这次写入的消息现在发往 %1。</translation>
    </message>
    <message>
        <source>%1&apos;s %2 was delivered by hand.</source>
        <translation>%1 的 %2 被手动送达。</translation>
    </message>
    <message>
        <source>%2 has no such session, or only later commands of it: whether %1 was executed is unknown.</source>
        <translation>%2 没有这个会话，或者只记得该会话更晚的命令：无法确定 %1 是否执行过。</translation>
    </message>
    <message>
        <source>C%6 waits for the answer to %1.</source>
        <translation>C%6 在等待 %1 的回复。</translation>
    </message>
    <message>
        <source>The client waits until %2 may answer %1.</source>
        <translation>客户端要等到 %2 可以回复 %1。</translation>
    </message>
    <message>
        <source>The client waits until %2 has applied %1.</source>
        <translation>客户端要等到 %2 应用了 %1。</translation>
    </message>
    <message>
        <source>No server took the client&apos;s %1: there was no leader.</source>
        <translation>没有服务器接收客户端的 %1：当时没有领导者。</translation>
    </message>
    <message>
        <source>%2 refused %1: it knew no leader.</source>
        <translation>%2 拒绝了 %1：它不知道谁是领导者。</translation>
    </message>
    <message>
        <source>%2 refused %1: it led, but took no commands then.</source>
        <translation>%2 拒绝了 %1：它是领导者，但当时不接收命令。</translation>
    </message>
    <message>
        <source>%2 refused %1, and named %5 as the leader.</source>
        <translation>%2 拒绝了 %1，并告知领导者是 %5。</translation>
    </message>
    <message>
        <source>C%6 cannot know whether %1 is executed, and asks until it has an answer.</source>
        <translation>C%6 无法得知 %1 是否已执行，会一直询问，直到得到回复。</translation>
    </message>
    <message>
        <source>%2 did not answer %1: it stopped, or the leader changed, before it was allowed to.</source>
        <translation>%2 没有回复 %1：还没等到可以回复，它就停止了，或者领导者变了。</translation>
    </message>
    <message>
        <source>The client cannot know what became of %1: %2 stopped or stepped down before it answered.</source>
        <translation>客户端无法得知 %1 的结果：%2 在回复之前就停止或退位了。</translation>
    </message>
    <message>
        <source>%2 answers %1: %4 is %3.</source>
        <translation>%2 回复 %1：%4 的值是 %3。</translation>
    </message>
    <message>
        <source>%2 answers %1: %4 has no value.</source>
        <translation>%2 回复 %1：%4 没有值。</translation>
    </message>
    <message>
        <source>%2 answers %1: not set, because %4 is %3.</source>
        <translation>%2 回复 %1：没有写入，因为 %4 的值是 %3。</translation>
    </message>
    <message>
        <source>%2 opens session %3 for C%6.</source>
        <translation>%2 为 C%6 建立会话 %3。</translation>
    </message>
    <message>
        <source>%2 answers %1: done.</source>
        <translation>%2 回复 %1：已完成。</translation>
    </message>
    <message>
        <source>Who could win the next election?</source>
        <translation>谁可能赢得下一次选举？</translation>
    </message>
    <message>
        <source>Could %1 win the next election?</source>
        <translation>%1 可能赢得下一次选举吗？</translation>
    </message>
    <message>
        <source>Can “%1” at index %2 still be lost?</source>
        <translation>索引 %2 处的“%1”还可能丢失吗？</translation>
    </message>
    <message>
        <source>Will “%1” at index %2 be committed?</source>
        <translation>索引 %2 处的“%1”会被提交吗？</translation>
    </message>
    <message>
        <source>Can the entry of %1 at index %2 still be lost?</source>
        <translation>%1 在索引 %2 处的条目还可能丢失吗？</translation>
    </message>
    <message>
        <source>Will the entry of %1 at index %2 be committed?</source>
        <translation>%1 在索引 %2 处的条目会被提交吗？</translation>
    </message>
    <message>
        <source>%1 wins the election, and leads term %3.</source>
        <translation>%1 赢得选举，成为任期 %3 的领导者。</translation>
    </message>
    <message>
        <source>%1 commits index %4.</source>
        <translation>%1 提交索引 %4。</translation>
    </message>
    <message>
        <source>%1 installs %2&apos;s snapshot up to index %4.</source>
        <translation>%1 安装 %2 截至索引 %4 的快照。</translation>
    </message>
    <message>
        <source>%1 deletes its own entries from index %4 on.</source>
        <translation>%1 删除自己从索引 %4 起的条目。</translation>
    </message>
    <message>
        <source>%2&apos;s message overwrites %1&apos;s log from index %4 on.</source>
        <translation>%2 的消息覆盖了 %1 从索引 %4 起的日志。</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s entries up to index %4.</source>
        <translation>%1 接受 %2 截至索引 %4 的条目。</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3.</source>
        <translation>%1 在任期 %3 投票给 %2。</translation>
    </message>
    <message>
        <source>%1 enters term %3, but does not vote for %2.</source>
        <translation>%1 进入任期 %3，但没有投票给 %2。</translation>
    </message>
    <message>
        <source>%1 asks for votes in term %3.</source>
        <translation>%1 在任期 %3 请求投票。</translation>
    </message>
    <message>
        <source>%1 asks whether it could win term %4.</source>
        <translation>%1 询问能否赢得任期 %4。</translation>
    </message>
    <message>
        <source>%1 would vote for %2.</source>
        <translation>%1 愿意投票给 %2。</translation>
    </message>
    <message>
        <source>%1 counts %2&apos;s vote.</source>
        <translation>%1 计入 %2 的选票。</translation>
    </message>
    <message>
        <source>%1 counts %2&apos;s pre-vote.</source>
        <translation>%1 计入 %2 的预投票。</translation>
    </message>
    <message>
        <source>%1 learns that index %4 is committed.</source>
        <translation>%1 得知索引 %4 已提交。</translation>
    </message>
    <message>
        <source>%1 hears of term %3, and steps down.</source>
        <translation>%1 得知任期 %3，于是退位。</translation>
    </message>
    <message>
        <source>%1 counts %2 as holding index %4.</source>
        <translation>%1 认定 %2 持有索引 %4。</translation>
    </message>
    <message>
        <source>%1 refuses: it lacks index %4.</source>
        <translation>%1 拒绝：它缺少索引 %4。</translation>
    </message>
    <message>
        <source>%1 refuses: its entry at index %4 is different.</source>
        <translation>%1 拒绝：它在索引 %4 处的条目不同。</translation>
    </message>
    <message>
        <source>%1 goes back to index %4 for %2.</source>
        <translation>%1 为 %2 回退到索引 %4。</translation>
    </message>
    <message>
        <source>%1 hears from the leader %2.</source>
        <translation>%1 收到领导者 %2 的消息。</translation>
    </message>
    <message>
        <source>%1 hears of term %3 from %2.</source>
        <translation>%1 从 %2 得知任期 %3。</translation>
    </message>
    <message>
        <source>%1 gets %2&apos;s %3.</source>
        <translation>%1 收到 %2 的 %3。</translation>
    </message>
    <message>
        <source>%1&apos;s election timer runs out.</source>
        <translation>%1 的选举计时器到期。</translation>
    </message>
    <message>
        <source>%1 sends heartbeats.</source>
        <translation>%1 发送心跳。</translation>
    </message>
    <message>
        <source>%1 appends “%2” at index %3.</source>
        <translation>%1 在索引 %3 处追加“%2”。</translation>
    </message>
    <message>
        <source>A client reads %2 from %1.</source>
        <translation>客户端从 %1 读取 %2。</translation>
    </message>
    <message>
        <source>%1 begins to change the voters to %2.</source>
        <translation>%1 开始把投票成员改为 %2。</translation>
    </message>
    <message>
        <source>%1 leaves the joint configuration.</source>
        <translation>%1 退出联合配置。</translation>
    </message>
    <message>
        <source>%1 takes a snapshot.</source>
        <translation>%1 生成快照。</translation>
    </message>
    <message>
        <source>%1 begins to transfer its leadership to %2.</source>
        <translation>%1 开始把领导权转移给 %2。</translation>
    </message>
    <message>
        <source>%1 crashes before its disk has written, and restarts.</source>
        <translation>%1 在写盘完成前崩溃，然后重启。</translation>
    </message>
    <message>
        <source>%1 crashes and restarts.</source>
        <translation>%1 崩溃，然后重启。</translation>
    </message>
    <message>
        <source>An election timeout passes in silence.</source>
        <translation>一个选举超时在静默中过去。</translation>
    </message>
    <message>
        <source>and</source>
        <translation>和</translation>
    </message>
    <message>
        <source>A rule is left out here.</source>
        <translation>这里省去了一条规则。</translation>
    </message>
    <message>
        <source>%1 restart.</source>
        <translation>%1 都重启。</translation>
    </message>
    <message>
        <source>%1 resumes.</source>
        <translation>%1 恢复运行。</translation>
    </message>
    <message>
        <source>%1 resume.</source>
        <translation>%1 都恢复运行。</translation>
    </message>
    <message>
        <source>The disk of %1 has room again.</source>
        <translation>%1 的磁盘又有空间了。</translation>
    </message>
    <message>
        <source>The disks of %1 have room again.</source>
        <translation>%1 的磁盘都又有空间了。</translation>
    </message>
    <message>
        <source>All links heal.</source>
        <translation>所有链路都修复。</translation>
    </message>
    <message>
        <source>It takes no step to get here.</source>
        <translation>到达这里不需要任何步骤。</translation>
    </message>
    <message>
        <source>there is no server %1</source>
        <translation>没有服务器 %1</translation>
    </message>
    <message>
        <source>allowed: %1</source>
        <translation>允许：%1</translation>
    </message>
    <message>
        <source>too many messages are in flight for a search</source>
        <translation>在途消息太多，无法搜索</translation>
    </message>
    <message>
        <source>allowed: 0 to %1</source>
        <translation>允许：0 到 %1</translation>
    </message>
    <message>
        <source>%1 wins term %3 with the vote of %2.</source>
        <translation>%1 凭 %2 的选票赢得任期 %3。</translation>
    </message>
    <message>
        <source>%1 wins term %3 with the votes of %2.</source>
        <translation>%1 凭 %2 的选票赢得任期 %3。</translation>
    </message>
    <message>
        <source>%1 replaces its conflicting entries by %2&apos;s, up to index %4.</source>
        <translation>%1 用 %2 的条目替换自己冲突的条目，直到索引 %4。</translation>
    </message>
    <message>
        <source>%1 leads term %2 and takes one command.</source>
        <translation>%1 担任任期 %2 的领导者，接收 1 条命令。</translation>
    </message>
    <message>
        <source>%1 leads term %2 and takes %3 commands.</source>
        <translation>%1 担任任期 %2 的领导者，接收 %3 条命令。</translation>
    </message>
    <message>
        <source>The leaders from term %1 to term %2 are %3.</source>
        <translation>任期 %1 到任期 %2 的领导者依次是 %3。</translation>
    </message>
    <message>
        <source>%2 accepts entries from %1.</source>
        <translation>%2 接受 %1 的条目。</translation>
    </message>
    <message>
        <source>%2 accept entries from %1.</source>
        <translation>%2 都接受 %1 的条目。</translation>
    </message>
    <message>
        <source>Yes, in %1 steps</source>
        <translation>可能，需要 %1 步</translation>
    </message>
    <message>
        <source>%1, %2, and a follower accepts entries once</source>
        <translation>%1，%2，跟随者接受条目 1 次</translation>
    </message>
    <message>
        <source>%1, %2, and followers accept entries %3 times</source>
        <translation>%1，%2，跟随者接受条目 %3 次</translation>
    </message>
    <message>
        <source>1 election</source>
        <translation>1 次选举</translation>
    </message>
    <message>
        <source>elections</source>
        <translation>次选举</translation>
    </message>
    <message>
        <source>1 command</source>
        <translation>1 条命令</translation>
    </message>
    <message>
        <source>commands</source>
        <translation>条命令</translation>
    </message>
    <message>
        <source>Yes, at the start</source>
        <translation>可能，一开始就是</translation>
    </message>
    <message>
        <source>Every cluster starts with empty logs.</source>
        <translation>每个集群都从空日志开始。</translation>
    </message>
    <message>
        <source>these servers run as other programs, and Raftarium runs futures only with its own servers</source>
        <translation>这些服务器由别的程序运行，而 Raftarium 只能用自己的服务器推演</translation>
    </message>
    <message>
        <source>futures need the whole state of each server, and the log gives no complete and valid state of %1 at this moment</source>
        <translation>推演需要每台服务器的完整状态，而日志没有给出 %1 在此刻完整有效的状态</translation>
    </message>
    <message>
        <source>the log of %1 does not hold entry %2</source>
        <translation>%1 的日志中没有条目 %2</translation>
    </message>
    <message>
        <source>choose an entry that is in a log at this moment</source>
        <translation>请选择此刻存在于某份日志中的条目</translation>
    </message>
    <message>
        <source>No longer possible from here: undo.</source>
        <translation>从这里已经无法达成：请撤销。</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>No longer possible from here with up to %1: undo.</source>
        <translation>在最多 %1 的范围内，从这里已经无法达成：请撤销。</translation>
    </message>
    <message>
        <source>No way was found from here. Undo, or start the task again.</source>
        <translation>从这里没有找到办法。请撤销，或重新开始任务。</translation>
    </message>
    <message>
        <source>No more steps from here: let it play.</source>
        <translation>不需要再操作了：让它播放下去。</translation>
    </message>
    <message>
        <source>One more step from here.</source>
        <translation>还差 1 步。</translation>
    </message>
    <message>
        <source>%1 more steps from here.</source>
        <translation>还差 %1 步。</translation>
    </message>
    <message>
        <source>At most %1 more steps from here.</source>
        <translation>最多还差 %1 步。</translation>
    </message>
    <message>
        <source>Other rules, lost disks, made-up messages and random faults do not count here.</source>
        <translation>在这里，改动其他规则、丢失磁盘、伪造消息和随机故障都不算数。</translation>
    </message>
    <message>
        <source>A different promise has broken first.</source>
        <translation>另一项保证先被违反了。</translation>
    </message>
    <message>
        <source>The entry is committed, so every later leader holds it (Leader Completeness).</source>
        <translation>该条目已提交，所以之后的每个领导者都持有它（领导者完整性）。</translation>
    </message>
    <message>
        <source>The leader changes the voters to %1.</source>
        <translation>领导者把投票成员改为 %1。</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>The search was stopped before it began.</source>
        <translation>搜索还没开始就被停止了。</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Crashes</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>1 crash</source>
        <translation>1 次崩溃</translation>
    </message>
    <message>
        <source>crashes</source>
        <translation>次崩溃</translation>
    </message>
    <message>
        <source>Lost or late messages</source>
        <translation>丢失或迟到的消息</translation>
    </message>
    <message>
        <source>1 lost message</source>
        <translation>1 条丢失的消息</translation>
    </message>
    <message>
        <source>lost messages</source>
        <translation>条丢失的消息</translation>
    </message>
    <message>
        <source>Duplicated messages</source>
        <translation>重复的消息</translation>
    </message>
    <message>
        <source>1 duplicated message</source>
        <translation>1 条重复的消息</translation>
    </message>
    <message>
        <source>duplicated messages</source>
        <translation>条重复的消息</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>1 network partition</source>
        <translation>1 次网络分区</translation>
    </message>
    <message>
        <source>network partitions</source>
        <translation>次网络分区</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>1 new command</source>
        <translation>1 条新命令</translation>
    </message>
    <message>
        <source>new commands</source>
        <translation>条新命令</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>1 heartbeat timeout</source>
        <translation>1 次心跳超时</translation>
    </message>
    <message>
        <source>heartbeat timeouts</source>
        <translation>次心跳超时</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>1 client read</source>
        <translation>1 次客户端读取</translation>
    </message>
    <message>
        <source>client reads</source>
        <translation>次客户端读取</translation>
    </message>
    <message>
        <source>Membership changes</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>1 membership change</source>
        <translation>1 次成员变更</translation>
    </message>
    <message>
        <source>membership changes</source>
        <translation>次成员变更</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>1 new snapshot</source>
        <translation>1 份新快照</translation>
    </message>
    <message>
        <source>new snapshots</source>
        <translation>份新快照</translation>
    </message>
    <message>
        <source>Leadership transfers</source>
        <translation>领导权转移</translation>
    </message>
    <message>
        <source>1 leadership transfer</source>
        <translation>1 次领导权转移</translation>
    </message>
    <message>
        <source>leadership transfers</source>
        <translation>次领导权转移</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>静默</translation>
    </message>
    <message>
        <source>1 silence</source>
        <translation>1 段静默</translation>
    </message>
    <message>
        <source>silences</source>
        <translation>段静默</translation>
    </message>
    <message>
        <source>there is no limit “%1”</source>
        <translation>没有“%1”这种上限</translation>
    </message>
    <message>
        <source>“%1” is not a limit</source>
        <translation>“%1”不是上限</translation>
    </message>
    <message>
        <source>allowed: %1=0 to %1=%2, or %1=any</source>
        <translation>允许：%1=0 到 %1=%2，或 %1=any</translation>
    </message>
    <message>
        <source>any number of</source>
        <translation>任意多</translation>
    </message>
    <message>
        <source>,</source>
        <translation>,</translation>
    </message>
    <message>
        <source>Terms never decrease along a log: a leader appends entries of its own term, and holds none of a later one.</source>
        <translation>日志中的任期不会变小：领导者只追加当前任期的条目，也不会持有更晚任期的条目。</translation>
    </message>
    <message>
        <source>Two logs with the same term at one index are the same up to that index.</source>
        <translation>如果两份日志在某个索引处的任期相同，那么到该索引为止，它们完全相同。</translation>
    </message>
    <message>
        <source>Term %1 begins at index %2 on %3, but at index %4 on %5. A term has one leader, and all its entries come from that leader&apos;s log.</source>
        <translation>任期 %1 在 %3 上从索引 %2 开始，在 %5 上却从索引 %4 开始。一个任期只有一个领导者，该任期的所有条目都来自它的日志。</translation>
    </message>
    <message>
        <source>allowed: terms from 1 to %1</source>
        <translation>允许：1 到 %1 的任期</translation>
    </message>
    <message>
        <source>%1 servers</source>
        <translation>%1 台服务器</translation>
    </message>
    <message>
        <source>the log has %1 entries</source>
        <translation>日志有 %1 个条目</translation>
    </message>
    <message>
        <source>allowed: at most %1 in a table</source>
        <translation>允许：表格中最多 %1 个</translation>
    </message>
    <message>
        <source>index %1 has no term, but a log has no gaps</source>
        <translation>索引 %1 没有任期，但日志中不能有空缺</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>the log begins after a snapshot</source>
        <translation>日志从快照之后开始</translation>
    </message>
    <message>
        <source>allowed: logs from index 1 on</source>
        <translation>允许：从索引 1 开始的日志</translation>
    </message>
    <message>
        <source>“%1” is not a term</source>
        <translation>“%1”不是任期</translation>
    </message>
    <message>
        <source>a table has no such server</source>
        <translation>表格中没有这台服务器</translation>
    </message>
    <message>
        <source>allowed: S1 to S%1</source>
        <translation>允许：S1 到 S%1</translation>
    </message>
    <message>
        <source>there are two logs for this server</source>
        <translation>这台服务器有两份日志</translation>
    </message>
    <message>
        <source>there is no log</source>
        <translation>没有日志</translation>
    </message>
    <message>
        <source>allowed: one line per server, such as “S1: 1 1 2”</source>
        <translation>允许：每台服务器一行，例如“S1: 1 1 2”</translation>
    </message>
    <message>
        <source>Yes: committed since %1 s</source>
        <translation>会：已在 %1 s 时提交</translation>
    </message>
    <message>
        <source>Yes: it is committed</source>
        <translation>会：它已提交</translation>
    </message>
    <message>
        <source>It is already committed, even if some servers do not know that yet.</source>
        <translation>它已经提交了，即使有些服务器还不知道。</translation>
    </message>
    <message>
        <source>Not unless a crash loses a write in progress or a waiting message: %1, up to %2.</source>
        <translation>除非崩溃丢掉了进行中的写入或等待中的消息，否则不会：%1，最多 %2。</translation>
    </message>
    <message>
        <source>Not as things stand (%1, up to %2).</source>
        <translation>照目前的情况不会（%1，最多 %2）。</translation>
    </message>
    <message>
        <source>Not while %3 leads term %4 (%1, up to %2): it takes a new election.</source>
        <translation>只要 %3 还是任期 %4 的领导者就不会（%1，最多 %2）：需要一次新的选举。</translation>
    </message>
    <message>
        <source>Nobody can win as things stand.</source>
        <translation>照目前的情况，谁也无法当选。</translation>
    </message>
    <message>
        <source>Nobody can win as things stand (%1, up to %2).</source>
        <translation>照目前的情况，谁也无法当选（%1，最多 %2）。</translation>
    </message>
    <message>
        <source>the log of %1 has no entry at index %2</source>
        <translation>%1 的日志在索引 %2 处没有条目</translation>
    </message>
    <message>
        <source>No, within limits</source>
        <translation>在上限之内不可能</translation>
    </message>
    <message>
        <source>No run found</source>
        <translation>没有找到这样的运行</translation>
    </message>
    <message>
        <source>Its log is less up to date than that of %1.</source>
        <translation>它的日志比 %1 的旧。</translation>
    </message>
    <message>
        <source>As things stand, %1 could win.</source>
        <translation>照目前的情况，%1 可能当选。</translation>
    </message>
    <message>
        <source>After catching up, %1 could win.</source>
        <translation>追上日志之后，%1 可能当选。</translation>
    </message>
    <message>
        <source>After repairs, %1 could win.</source>
        <translation>故障修复之后，%1 可能当选。</translation>
    </message>
    <message>
        <source>For example:</source>
        <translation>例如：</translation>
    </message>
    <message>
        <source>The rules leave no chance for %1.</source>
        <translation>按照规则，%1 没有机会。</translation>
    </message>
    <message>
        <source>No run with up to %2 elects %1.</source>
        <translation>在最多 %2 的范围内，没有哪种运行能选出 %1。</translation>
    </message>
    <message>
        <source>The search for %1 goes on.</source>
        <translation>仍在为 %1 搜索。</translation>
    </message>
    <message>
        <source>For %1, no run was found; longer runs are open.</source>
        <translation>没有为 %1 找到这样的运行；更长的运行尚未排除。</translation>
    </message>
    <message>
        <source>Nobody</source>
        <translation>没有人</translation>
    </message>
    <message>
        <source>After catching up: %1</source>
        <translation>追上日志之后：%1</translation>
    </message>
    <message>
        <source>Only after repairs: %1</source>
        <translation>只有在修复之后：%1</translation>
    </message>
    <message>
        <source>After repairs: %1</source>
        <translation>修复之后：%1</translation>
    </message>
    <message>
        <source>%1 crashes before its disk has written the entry.</source>
        <translation>%1 在条目写入磁盘之前崩溃。</translation>
    </message>
    <message>
        <source>%1 first gets entries from %2.</source>
        <translation>%1 先从 %2 得到条目。</translation>
    </message>
    <message>
        <source>%1 wins term %2 with its own vote.</source>
        <translation>%1 凭自己的一票赢得任期 %2。</translation>
    </message>
    <message>
        <source>%1 wins term %2 with the vote of %3.</source>
        <translation>%1 凭 %3 的选票赢得任期 %2。</translation>
    </message>
    <message>
        <source>%1 wins term %2 with the votes of %3.</source>
        <translation>%1 凭 %3 的选票赢得任期 %2。</translation>
    </message>
    <message>
        <source>%1 needs a new command: it commits an older entry only with one of its own term %2 (§5.4.2).</source>
        <translation>%1 需要一条新命令：旧条目只能随当前任期 %2 的条目一起提交（§5.4.2）。</translation>
    </message>
    <message>
        <source>%1 gets a new command.</source>
        <translation>%1 收到一条新命令。</translation>
    </message>
    <message>
        <source>Only messages have to arrive, and disks to write.</source>
        <translation>只需要消息送达、磁盘写完。</translation>
    </message>
    <message>
        <source>%1 then commits the entry.</source>
        <translation>%1 随后提交该条目。</translation>
    </message>
    <message>
        <source>%1 replaces the entry on %2.</source>
        <translation>%1 替换了 %2 上的该条目。</translation>
    </message>
    <message>
        <source>The entry is deleted on %1.</source>
        <translation>该条目在 %1 上被删除。</translation>
    </message>
    <message>
        <source>It can be, after repairs</source>
        <translation>有可能，在故障修复之后</translation>
    </message>
    <message>
        <source>It can be, once the disks have written</source>
        <translation>有可能，在写盘完成之后</translation>
    </message>
    <message>
        <source>It can be, in one step</source>
        <translation>有可能，只需 1 步</translation>
    </message>
    <message>
        <source>It can be, in %1 steps</source>
        <translation>有可能，需要 %1 步</translation>
    </message>
    <message>
        <source>Yes, after repairs</source>
        <translation>可能，在故障修复之后</translation>
    </message>
    <message>
        <source>Yes, after catching up</source>
        <translation>可能，在追上日志之后</translation>
    </message>
    <message>
        <source>Yes, once the disks have written</source>
        <translation>可能，在写盘完成之后</translation>
    </message>
    <message>
        <source>Yes, in one step</source>
        <translation>可能，只需 1 步</translation>
    </message>
    <message>
        <source>There is no answer:</source>
        <translation>无法回答：</translation>
    </message>
    <message>
        <source>Unknown: no run was found</source>
        <translation>未知：没有找到这样的运行</translation>
    </message>
    <message>
        <source>The search ended after %1 choices of leaders and voters, without ruling these logs out. Try fewer servers or terms.</source>
        <translation>试过领导者和投票成员的 %1 种组合之后，搜索结束，未能排除这些日志。请减少服务器或任期再试。</translation>
    </message>
    <message>
        <source>future</source>
        <extracomment>After a count that follows &quot;of&quot;, &quot;in&quot; or &quot;from&quot;: &quot;in 4 of 1,000 futures&quot;</extracomment>
        <translation>次推演</translation>
    </message>
    <message>
        <source>futures</source>
        <translation>次推演</translation>
    </message>
    <message>
        <source>Entry %1 of term %2</source>
        <translation>条目 %1，任期 %2</translation>
    </message>
    <message>
        <source>Entry %1 of term %2: %3</source>
        <translation>条目 %1，任期 %2：%3</translation>
    </message>
    <message>
        <source>After %1, the entry is committed in %2 of %3, lost in %4, and still open in %5.</source>
        <translation>%1 之后，%3 中有 %2 次该条目已提交，%4 次丢失，%5 次仍未确定。</translation>
    </message>
    <message>
        <source>After %1, the entry is committed in %2 of %3, lost in %4 (in %6 although it was committed), and still open in %5.</source>
        <translation>%1 之后，%3 中有 %2 次该条目已提交，%4 次丢失（其中 %6 次是提交后丢失的），%5 次仍未确定。</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>still open</source>
        <translation>仍未确定</translation>
    </message>
    <message>
        <source>No server leads at this moment, so none stops.</source>
        <translation>此刻没有领导者，所以没有服务器会停止。</translation>
    </message>
    <message>
        <source>%1 stops at the start.</source>
        <translation>%1 一开始就停止。</translation>
    </message>
    <message>
        <source>Raftarium&apos;s own servers take over from those of the log, and may behave differently.</source>
        <translation>Raftarium 自己的服务器会接替日志中的服务器，行为可能有所不同。</translation>
    </message>
    <message>
        <source>The manual timers of this run are automatic in the futures.</source>
        <translation>本次运行中手动的计时器，在推演中改为自动。</translation>
    </message>
    <message>
        <source>Running timers and messages in flight are the same in all futures.</source>
        <translation>正在计时的计时器和在途消息，在每次推演中都相同。</translation>
    </message>
    <message>
        <source>A leader with nothing to commit gets one command.</source>
        <translation>没有内容可提交的领导者会收到一条命令。</translation>
    </message>
    <message>
        <source>What happens in none of these futures may still be possible.</source>
        <translation>在这些推演中都没有发生的事，仍有可能发生。</translation>
    </message>
    <message>
        <source>As it is</source>
        <translation>保持现状</translation>
    </message>
    <message>
        <source>If the leader stops now</source>
        <translation>如果领导者现在停止</translation>
    </message>
    <message>
        <source>If all is repaired now</source>
        <translation>如果现在全部修复</translation>
    </message>
    <message>
        <source>a search cannot try out servers that run as other programs</source>
        <translation>搜索无法试验由别的程序运行的服务器</translation>
    </message>
    <message>
        <source>a search needs the whole state of each server, and the log gives no complete and valid state of %1 at this moment</source>
        <translation>搜索需要每台服务器的完整状态，而日志没有给出 %1 在此刻完整有效的状态</translation>
    </message>
    <message>
        <source>this run begins at a different moment</source>
        <translation>这次运行从另一个时刻开始</translation>
    </message>
    <message>
        <source>a branch cannot have this name</source>
        <translation>分支不能用这个名称</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source>%1 is not a voter, so it does not campaign unless the configuration changes.</source>
        <translation>%1 不是投票成员，除非配置变更，否则不会参选。</translation>
    </message>
    <message>
        <source>The log of %2 is more up to date, so %1 gets at most %3 of the %4 votes that it needs.</source>
        <translation>%2 的日志比它新，所以 %1 最多得到 %3 票，而当选需要 %4 票。</translation>
    </message>
    <message>
        <source>The logs of %2 are more up to date, so %1 gets at most %3 of the %4 votes that it needs.</source>
        <translation>%2 的日志都比它新，所以 %1 最多得到 %3 票，而当选需要 %4 票。</translation>
    </message>
    <message>
        <source>Only a new leader could bring it up to date.</source>
        <translation>只有新的领导者才能帮它追上日志。</translation>
    </message>
    <message>
        <source>It is committed, so every later leader holds it (Leader Completeness).</source>
        <translation>它已提交，所以之后的每个领导者都持有它（领导者完整性）。</translation>
    </message>
    <message>
        <source>No: safe since %1 s</source>
        <translation>不会：从 %1 s 起就安全了</translation>
    </message>
    <message>
        <source>No: it is safe</source>
        <translation>不会：它是安全的</translation>
    </message>
    <message>
        <source>A majority has it on disk (%1), and no server without it is up to date enough to get one of these votes.</source>
        <translation>多数派已把它写入磁盘（%1），而没有它的服务器日志都不够新，拿不到其中任何一票。</translation>
    </message>
    <message>
        <source>No: safe, but not committed yet</source>
        <translation>不会：它是安全的，但尚未提交</translation>
    </message>
    <message>
        <source>A different entry, of term %2, is committed at index %1.</source>
        <translation>索引 %1 处已提交了另一个条目，属于任期 %2。</translation>
    </message>
    <message>
        <source>It comes after an entry that can never be committed: a different one, of term %2, is committed at index %1.</source>
        <translation>它前面有一个永远无法提交的条目：索引 %1 处已提交了另一个条目，属于任期 %2。</translation>
    </message>
    <message>
        <source>A majority (%3) has a different entry at index %1, of term %2, and every later leader will hold that one.</source>
        <translation>多数派（%3）在索引 %1 处持有另一个条目，属于任期 %2，之后的每个领导者都会持有那个条目。</translation>
    </message>
    <message>
        <source>situation</source>
        <translation>种局面</translation>
    </message>
    <message>
        <source>situations</source>
        <translation>种局面</translation>
    </message>
    <message>
        <source>Not in one step; longer runs are open: %1, up to %2.</source>
        <translation>1 步之内不可能，更长的运行尚未排除：%1，最多 %2。</translation>
    </message>
    <message>
        <source>Not within %3 steps; longer runs are open: %1, up to %2.</source>
        <translation>%3 步之内不可能，更长的运行尚未排除：%1，最多 %2。</translation>
    </message>
    <message>
        <source>allowed: a server&apos;s number, or &quot;leader&quot;</source>
        <translation>允许：服务器编号，或 &quot;leader&quot;</translation>
    </message>
    <message>
        <source>allowed: a server&apos;s number, or a client from &quot;C1&quot; to &quot;C%1&quot;</source>
        <translation>允许：服务器编号，或从 &quot;C1&quot; 到 &quot;C%1&quot; 的客户端</translation>
    </message>
    <message>
        <source>allowed: true</source>
        <translation>允许：true</translation>
    </message>
    <message>
        <source>allowed: %1 to %2 ms</source>
        <translation>允许：%1 到 %2 ms</translation>
    </message>
    <message>
        <source>allowed: false, or an object of everyEntries, chunkBytes and keepEntries</source>
        <translation>允许：false，或含有 everyEntries、chunkBytes 和 keepEntries 的对象</translation>
    </message>
    <message>
        <source>allowed: false, or 1 to %1</source>
        <translation>允许：false，或 1 到 %1</translation>
    </message>
    <message>
        <source>allowed: a term, or {&quot;term&quot;, &quot;command&quot;}</source>
        <translation>允许：任期，或 {&quot;term&quot;, &quot;command&quot;}</translation>
    </message>
    <message>
        <source>the number %1 is too large</source>
        <translation>数字 %1 太大</translation>
    </message>
    <message>
        <source>allowed: numbers of 64 bits</source>
        <translation>允许：64 位以内的数字</translation>
    </message>
    <message>
        <source>too many fields</source>
        <translation>字段太多</translation>
    </message>
    <message>
        <source>allowed: at most %1</source>
        <translation>允许：最多 %1</translation>
    </message>
    <message>
        <source>lists and objects are nested too deeply</source>
        <translation>列表和对象嵌套太深</translation>
    </message>
    <message>
        <source>allowed: %1 levels</source>
        <translation>允许：%1 层</translation>
    </message>
    <message>
        <source>too many values</source>
        <translation>值太多</translation>
    </message>
    <message>
        <source>the field &quot;%1&quot; appears twice</source>
        <translation>字段“%1”出现了两次</translation>
    </message>
    <message>
        <source>a number is too large</source>
        <translation>有一个数字太大</translation>
    </message>
    <message>
        <source>expected %1</source>
        <translation>应为 %1</translation>
    </message>
    <message>
        <source>not JSON: there is a comma before the closing bracket</source>
        <translation>不是 JSON：右括号前多了一个逗号</translation>
    </message>
    <message>
        <source>not JSON: found %1</source>
        <translation>不是 JSON：遇到了 %1</translation>
    </message>
    <message>
        <source>allowed: a number, a string in double quotes, true, false, null, a list or an object</source>
        <translation>允许：数字、用双引号括起的字符串、true、false、null、列表或对象</translation>
    </message>
    <message>
        <source>not JSON: %1</source>
        <translation>不是 JSON：%1</translation>
    </message>
    <message>
        <source>the file has %1 bytes</source>
        <translation>文件有 %1 字节</translation>
    </message>
    <message>
        <source>not JSON: a zero byte</source>
        <translation>不是 JSON：含有零字节</translation>
    </message>
    <message>
        <source>there are more problems than are listed</source>
        <translation>还有更多问题没有列出</translation>
    </message>
    <message>
        <source>too many fields from a newer version</source>
        <translation>来自较新版本的字段太多</translation>
    </message>
    <message>
        <source>found %1</source>
        <translation>实际为 %1</translation>
    </message>
    <message>
        <source>allowed: true, false</source>
        <translation>允许：true、false</translation>
    </message>
    <message>
        <source>allowed: an integer from %1 to %2</source>
        <translation>允许：%1 到 %2 的整数</translation>
    </message>
    <message>
        <source>allowed: a string</source>
        <translation>允许：字符串</translation>
    </message>
    <message>
        <source>allowed: milliseconds from 0 to %1, with at most three decimals</source>
        <translation>允许：0 到 %1 的毫秒数，最多三位小数</translation>
    </message>
    <message>
        <source>allowed: milliseconds from −%1 to %1, with at most three decimals</source>
        <translation>允许：−%1 到 %1 的毫秒数，最多三位小数</translation>
    </message>
    <message>
        <source>allowed: a number from %1 to %2, with at most six decimals</source>
        <translation>允许：%1 到 %2 的数，最多六位小数</translation>
    </message>
    <message>
        <source>allowed: [lowest, highest], in milliseconds</source>
        <translation>允许：[min, max]，单位为毫秒</translation>
    </message>
    <message>
        <source>allowed: a list</source>
        <translation>允许：列表</translation>
    </message>
    <message>
        <source>the list has %1 items</source>
        <translation>列表有 %1 项</translation>
    </message>
    <message>
        <source>allowed: an object</source>
        <translation>允许：对象</translation>
    </message>
    <message>
        <source>the field is missing</source>
        <translation>缺少该字段</translation>
    </message>
    <message>
        <source>unknown field</source>
        <translation>未知字段</translation>
    </message>
    <message>
        <source>“%1” is not an object</source>
        <translation>“%1”不是对象</translation>
    </message>
    <message>
        <source>“%1” cannot be read</source>
        <translation>无法读取“%1”</translation>
    </message>
    <message>
        <source>no lesson found</source>
        <translation>没有找到课程</translation>
    </message>
    <message>
        <source>allowed: a heading and, below it, a line Scenario **`name`** (seed 7)</source>
        <translation>允许：一个标题，下面跟一行 Scenario **`name`** (seed 7)</translation>
    </message>
    <message>
        <source>the scenario cannot be read</source>
        <translation>无法读取场景</translation>
    </message>
    <message>
        <source>allowed: Scenario **`name`** (seed 7)</source>
        <translation>允许：Scenario **`name`** (seed 7)</translation>
    </message>
    <message>
        <source>unexpected block of code</source>
        <translation>此处不应有代码块</translation>
    </message>
    <message>
        <source>allowed: one after the line of a scenario, with its file</source>
        <translation>允许：在场景那一行之后放一个代码块，内容为场景文件</translation>
    </message>
    <message>
        <source>the step cannot be read</source>
        <translation>无法读取该步骤</translation>
    </message>
    <message>
        <source>allowed: 1. `{&quot;quiet&quot;:true}` [S1] Text</source>
        <translation>允许：1. `{&quot;quiet&quot;:true}` [S1] 正文</translation>
    </message>
    <message>
        <source>“%1” points at nothing</source>
        <translation>“%1”没有指向任何对象</translation>
    </message>
    <message>
        <source>allowed: S1, S1.log, S1.log[2], S1-S2, S1&gt;S2, C1, or a panel</source>
        <translation>允许：S1、S1.log、S1.log[2]、S1-S2、S1&gt;S2、C1，或某个面板</translation>
    </message>
    <message>
        <source>“%1” reveals nothing</source>
        <translation>“%1”没有可显示的内容</translation>
    </message>
    <message>
        <source>this line has no action or goal to belong to</source>
        <translation>这一行没有可归属的操作或目标</translation>
    </message>
    <message>
        <source>allowed: right below the step that asks for one</source>
        <translation>允许：紧接在提出操作或目标的步骤下方</translation>
    </message>
    <message>
        <source>the hint cannot be read</source>
        <translation>无法读取该提示</translation>
    </message>
    <message>
        <source>allowed, once below a step: - **Hint.** Text</source>
        <translation>允许在步骤下方写一次：- **Hint.** 正文</translation>
    </message>
    <message>
        <source>the text for the window cannot be read</source>
        <translation>无法读取用于窗口的文字</translation>
    </message>
    <message>
        <source>allowed, once below a step: - **In the window.** Text</source>
        <translation>允许在步骤下方写一次：- **In the window.** 正文</translation>
    </message>
    <message>
        <source>the exception cannot be read</source>
        <translation>无法读取该例外</translation>
    </message>
    <message>
        <source>allowed, below a goal: - **Not if** `expression`: why not</source>
        <translation>允许写在目标下方：- **Not if** `expression`: 不算数的原因</translation>
    </message>
    <message>
        <source>the question cannot be read</source>
        <translation>无法读取该问题</translation>
    </message>
    <message>
        <source>allowed, below a step: - **Q1 number.** Text `{&quot;quiet&quot;:true}` → `S1.term`</source>
        <translation>允许写在步骤下方：- **Q1 number.** 正文 `{&quot;quiet&quot;:true}` → `S1.term`</translation>
    </message>
    <message>
        <source>there is already a Q%1</source>
        <translation>已经有 Q%1 了</translation>
    </message>
    <message>
        <source>the right answer is missing or misplaced</source>
        <translation>正确答案缺失或位置不对</translation>
    </message>
    <message>
        <source>allowed: → `expression`; for the kind answers, one in each answer</source>
        <translation>允许：→ `expression`；answers 类型的问题则在每个选项中各写一个</translation>
    </message>
    <message>
        <source>there is no question of the kind “%1”</source>
        <translation>没有“%1”这种类型的问题</translation>
    </message>
    <message>
        <source>this answer has no question</source>
        <translation>这个选项没有对应的问题</translation>
    </message>
    <message>
        <source>the answer cannot be read</source>
        <translation>无法读取该选项</translation>
    </message>
    <message>
        <source>allowed: - Answer `expression`: why it is right or wrong</source>
        <translation>允许：- 选项 `expression`: 对或错的原因</translation>
    </message>
    <message>
        <source>allowed: - right: why, and - 3: why that is wrong</source>
        <translation>允许：- right: 原因，以及 - 3: 答错的原因</translation>
    </message>
    <message>
        <source>the right answer must come first, and only once</source>
        <translation>正确答案必须放在最前面，且只能有一个</translation>
    </message>
    <message>
        <source>allowed: - right: why</source>
        <translation>允许：- right: 原因</translation>
    </message>
    <message>
        <source>allowed: a message as an object, or a list of them</source>
        <translation>允许：表示一条消息的对象，或这种对象的列表</translation>
    </message>
    <message>
        <source>allowed: another server, from %1 to %2</source>
        <translation>允许：另一台服务器，从 %1 到 %2</translation>
    </message>
    <message>
        <source>allowed: a name such as &quot;RequestVote&quot;</source>
        <translation>允许：形如 &quot;RequestVote&quot; 的名称</translation>
    </message>
    <message>
        <source>allowed: a list of entries</source>
        <translation>允许：条目的列表</translation>
    </message>
    <message>
        <source>allowed: a number of microseconds</source>
        <translation>允许：微秒数</translation>
    </message>
    <message>
        <source>allowed: true or false</source>
        <translation>允许：true 或 false</translation>
    </message>
    <message>
        <source>“%1” is not a JSON object</source>
        <translation>“%1”不是 JSON 对象</translation>
    </message>
    <message>
        <source>print everything else to stderr</source>
        <translation>其他内容请打印到 stderr</translation>
    </message>
    <message>
        <source>reading this log takes %1 MB of memory</source>
        <translation>读取这份日志需要 %1 MB 内存</translation>
    </message>
    <message>
        <source>allowed: half of the free memory, %1 MB</source>
        <translation>允许：空闲内存的一半，即 %1 MB</translation>
    </message>
    <message>
        <source>there is no file in this folder</source>
        <translation>这个文件夹中没有文件</translation>
    </message>
    <message>
        <source>%1 of %2 lines were understood.</source>
        <translation>共 %2 行，识别了 %1 行。</translation>
    </message>
    <message>
        <source>The test program says: %1</source>
        <translation>测试程序报告：%1</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>etcd&apos;s model cannot install a snapshot as %1 does</source>
        <translation>etcd 的模型无法像 %1 那样安装快照</translation>
    </message>
    <message>
        <source>%1 learns a term from a kind of message that etcd&apos;s model does not have</source>
        <translation>%1 从 etcd 的模型中没有的消息类型得知了任期</translation>
    </message>
    <message>
        <source>%1 takes entries from a message that begins with committed ones, which etcd&apos;s model ignores</source>
        <translation>%1 从一条以已提交条目开头的消息中接收条目，而 etcd 的模型会忽略这种消息</translation>
    </message>
    <message>
        <source>%1 takes a step that etcd&apos;s model cannot take</source>
        <translation>%1 执行了 etcd 的模型无法执行的步骤</translation>
    </message>
    <message>
        <source>a trace for etcd&apos;s model needs a cluster of voters that stays the same</source>
        <translation>用于 etcd 模型的轨迹要求集群只有投票成员，且成员不变</translation>
    </message>
    <message>
        <source>%1 starts with entries of term %2, and etcd&apos;s model can only start with entries of term 1</source>
        <translation>%1 启动时带有任期 %2 的条目，而 etcd 的模型只能以任期 1 的条目启动</translation>
    </message>
    <message>
        <source>an entry of an earlier term is committed while a server with a later term lacks it, which Raft allows and etcd&apos;s validator does not</source>
        <translation>较早任期的条目被提交时，任期更晚的某台服务器还没有它；Raft 允许这样，etcd 的验证器却不允许</translation>
    </message>
    <message>
        <source>the run up to #%1 can be exported</source>
        <translation>可以导出截至 #%1 的运行</translation>
    </message>
    <message>
        <source>%1 comes back with a disk that it cannot have in etcd&apos;s model</source>
        <translation>%1 重启时的磁盘状态在 etcd 的模型中不可能出现</translation>
    </message>
    <message>
        <source>%1 commits an entry that etcd&apos;s model does not commit</source>
        <translation>%1 提交了 etcd 的模型不会提交的条目</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>allowed here: %1</source>
        <translation>此处允许：%1</translation>
    </message>
    <message>
        <source>server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>votes for</source>
        <translation>投票给</translation>
    </message>
    <message>
        <source>follows</source>
        <translation>跟随</translation>
    </message>
    <message>
        <source>last index</source>
        <translation>最后的索引</translation>
    </message>
    <message>
        <source>last term</source>
        <translation>最后的任期</translation>
    </message>
    <message>
        <source>group</source>
        <translation>组</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>becomes candidate</source>
        <translation>成为候选人</translation>
    </message>
    <message>
        <source>becomes leader</source>
        <translation>成为领导者</translation>
    </message>
    <message>
        <source>becomes follower</source>
        <translation>成为跟随者</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>是领导者</translation>
    </message>
    <message>
        <source>is a candidate</source>
        <translation>是候选人</translation>
    </message>
    <message>
        <source>asks for pre-votes</source>
        <translation>征求预投票</translation>
    </message>
    <message>
        <source>is a follower</source>
        <translation>是跟随者</translation>
    </message>
    <message>
        <source>follows %1</source>
        <translation>跟随 %1</translation>
    </message>
    <message>
        <source>votes for %1</source>
        <translation>%1 的得票</translation>
    </message>
    <message>
        <source>sends to %1</source>
        <translation>发送给 %1</translation>
    </message>
    <message>
        <source>hears from %1</source>
        <translation>收到 %1 的消息</translation>
    </message>
    <message>
        <source>is called %1</source>
        <translation>名为 %1</translation>
    </message>
    <message>
        <source>commits the next entry</source>
        <translation>提交下一个条目</translation>
    </message>
    <message>
        <source>has committed up to %1</source>
        <translation>已提交到 %1</translation>
    </message>
    <message>
        <source>has applied up to %1</source>
        <translation>已应用到 %1</translation>
    </message>
    <message>
        <source>has entries up to %1</source>
        <translation>条目截至 %1</translation>
    </message>
    <message>
        <source>leads term %1</source>
        <translation>任期 %1 的领导者</translation>
    </message>
    <message>
        <source>%1 in term %2</source>
        <translation>%1，任期 %2</translation>
    </message>
    <message>
        <source>is in term %1</source>
        <translation>处于任期 %1</translation>
    </message>
    <message>
        <source>is running</source>
        <translation>正在运行</translation>
    </message>
    <message>
        <source>A server</source>
        <translation>某台服务器</translation>
    </message>
    <message>
        <source>nothing yet: mark the server</source>
        <translation>暂无：请标出服务器</translation>
    </message>
    <message>
        <source>“%1” is</source>
        <translation>“%1”是</translation>
    </message>
    <message>
        <source>“%1” means</source>
        <translation>“%1”表示</translation>
    </message>
    <message>
        <source>The line says</source>
        <translation>这一行表示</translation>
    </message>
    <message>
        <source>Remove correction</source>
        <translation>删除修正</translation>
    </message>
    <message>
        <source>%1 of the first %2 lines understood</source>
        <translation>前 %2 行中识别了 %1 行</translation>
    </message>
    <message>
        <source>%1 of %2 lines understood</source>
        <translation>共 %2 行，识别了 %1 行</translation>
    </message>
    <message>
        <source>1 server</source>
        <translation>1 台服务器</translation>
    </message>
    <message>
        <source>1 leader</source>
        <translation>1 个领导者</translation>
    </message>
    <message>
        <source>%1 leaders</source>
        <translation>%1 个领导者</translation>
    </message>
    <message>
        <source>%1 runs</source>
        <translation>%1 次运行</translation>
    </message>
    <message>
        <source>No run yet</source>
        <translation>还没有运行</translation>
    </message>
    <message>
        <source>Run %1 of %2</source>
        <translation>第 %1 次运行，共 %2 次</translation>
    </message>
    <message>
        <source>at line %1</source>
        <translation>在第 %1 行</translation>
    </message>
    <message>
        <source>who leads</source>
        <translation>谁是领导者</translation>
    </message>
    <message>
        <source>the terms</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>who votes for whom</source>
        <translation>谁投票给谁</translation>
    </message>
    <message>
        <source>what is committed</source>
        <translation>提交了什么</translation>
    </message>
    <message>
        <source>when it happened</source>
        <translation>发生的时间</translation>
    </message>
    <message>
        <source>who crashed</source>
        <translation>谁崩溃了</translation>
    </message>
    <message>
        <source>messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>1 more kind</source>
        <translation>还有 1 种</translation>
    </message>
    <message>
        <source>%1 more kinds</source>
        <translation>还有 %1 种</translation>
    </message>
    <message>
        <source>Find a line about an election, click its server and its term, and say what they are.</source>
        <translation>找一行与选举有关的内容，点击其中的服务器和任期，并说明它们是什么。</translation>
    </message>
    <message>
        <source>This log has a known format, and needs no corrections.</source>
        <translation>这份日志的格式是已知的，无需修正。</translation>
    </message>
    <message>
        <source>Click a word to say what it is. The picture changes at once.</source>
        <translation>点击一个词，说明它是什么。画面会立即更新。</translation>
    </message>
    <message>
        <source>this expression does not match the example</source>
        <translation>这个表达式与示例不匹配</translation>
    </message>
    <message>
        <source>unknown group %1</source>
        <translation>未知的组 %1</translation>
    </message>
    <message>
        <source>allowed: a string, a number, true or false</source>
        <translation>允许：字符串、数字、true 或 false</translation>
    </message>
    <message>
        <source>allowed: a server&apos;s number or name, or null</source>
        <translation>允许：服务器的编号或名称，或 null</translation>
    </message>
    <message>
        <source>allowed: get, set, append or cas, with a key and its values</source>
        <translation>允许：get、set、append 或 cas，带上键和相应的值</translation>
    </message>
    <message>
        <source>this page has no calls and no annotations</source>
        <translation>这个页面既没有调用，也没有注释</translation>
    </message>
    <message>
        <source>%1 is left out: its times match no run of the log. That needs the log of the same test, with milliseconds. Open the page alone.</source>
        <translation>已略过 %1：它的时间与日志中的任何一次运行都对不上。这需要同一次测试的日志，且精确到毫秒。请单独打开该页面。</translation>
    </message>
    <message>
        <source>%1 is left out: it has no times, so nobody can tell where it lies in the log. Open the page alone.</source>
        <translation>已略过 %1：它不带时间，无法确定它在日志中的位置。请单独打开该页面。</translation>
    </message>
    <message>
        <source>not a valid regular expression: %1, at character %2</source>
        <translation>正则表达式无效：%1，位于第 %2 个字符</translation>
    </message>
    <message>
        <source>allowed: a kind of message between servers</source>
        <translation>允许：服务器之间的某种消息类型</translation>
    </message>
    <message>
        <source>there is no option &quot;%1&quot;</source>
        <translation>没有选项“%1”</translation>
    </message>
    <message>
        <source>this character is not valid UTF-8</source>
        <translation>这个字符不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>save the file as UTF-8</source>
        <translation>请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>there is no run in this file</source>
        <translation>这个文件中没有运行记录</translation>
    </message>
    <message>
        <source>allowed: files that Raftarium has written</source>
        <translation>允许：由 Raftarium 写出的文件</translation>
    </message>
    <message>
        <source>there is no run in this text</source>
        <translation>这段文本中没有运行记录</translation>
    </message>
    <message>
        <source>a run begins with &quot;%1&quot;</source>
        <translation>运行记录以“%1”开头</translation>
    </message>
    <message>
        <source>the run in this text is cut off</source>
        <translation>这段文本中的运行记录不完整</translation>
    </message>
    <message>
        <source>a run ends with &quot;%1&quot;</source>
        <translation>运行记录以“%1”结尾</translation>
    </message>
    <message>
        <source>the run in this text is too large</source>
        <translation>这段文本中的运行记录太大</translation>
    </message>
    <message>
        <source>there is no such file or folder</source>
        <translation>没有这个文件或文件夹</translation>
    </message>
    <message>
        <source>permission denied</source>
        <translation>没有权限</translation>
    </message>
    <message>
        <source>the disk is full</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>this is a folder</source>
        <translation>这是一个文件夹</translation>
    </message>
    <message>
        <source>this is not a file</source>
        <translation>这不是文件</translation>
    </message>
    <message>
        <source>the file is too large</source>
        <translation>文件太大</translation>
    </message>
    <message>
        <source>allowed: at most %1 MB</source>
        <translation>允许：最多 %1 MB</translation>
    </message>
    <message>
        <source>allowed: a version such as &quot;1.0&quot;</source>
        <translation>允许：形如 &quot;1.0&quot; 的版本号</translation>
    </message>
    <message>
        <source>allowed: a hash of 16 hexadecimal digits, lower case</source>
        <translation>允许：由 16 个小写十六进制数字组成的哈希值</translation>
    </message>
    <message>
        <source>allowed: &quot;raftarium&quot;</source>
        <translation>允许：&quot;raftarium&quot;</translation>
    </message>
    <message>
        <source>the file was written by a newer program, in version %1.%2</source>
        <translation>该文件由较新的程序写出，版本为 %1.%2</translation>
    </message>
    <message>
        <source>this program reads versions %1.x</source>
        <translation>本程序能读取 %1.x 版本</translation>
    </message>
    <message>
        <source>the file has actions and branches</source>
        <translation>文件中同时有操作（actions）和分支（branches）</translation>
    </message>
    <message>
        <source>allowed: either actions or branches</source>
        <translation>允许：操作（actions）与分支（branches）二选一</translation>
    </message>
    <message>
        <source>allowed: at least one branch</source>
        <translation>允许：至少一个分支</translation>
    </message>
    <message>
        <source>only the first branch starts at the beginning of the run</source>
        <translation>只有第一个分支从运行的起点开始</translation>
    </message>
    <message>
        <source>the first branch starts at the beginning of the run</source>
        <translation>第一个分支必须从运行的起点开始</translation>
    </message>
    <message>
        <source>allowed: a name</source>
        <translation>允许：一个名称</translation>
    </message>
    <message>
        <source>there are two branches &quot;%1&quot;</source>
        <translation>有两个分支都叫“%1”</translation>
    </message>
    <message>
        <source>there is no earlier branch &quot;%1&quot;</source>
        <translation>前面没有名为“%1”的分支</translation>
    </message>
    <message>
        <source>allowed: an object of branches and their hashes</source>
        <translation>允许：由分支及其哈希值组成的对象</translation>
    </message>
    <message>
        <source>there is no such branch</source>
        <translation>没有这个分支</translation>
    </message>
    <message>
        <source>allowed: an object of numbers of events and their hashes</source>
        <translation>允许：由事件数及其哈希值组成的对象</translation>
    </message>
    <message>
        <source>allowed: an object of branches and their waypoints</source>
        <translation>允许：由分支及其校验点组成的对象</translation>
    </message>
    <message>
        <source>there are %1 waypoints</source>
        <translation>共有 %1 个校验点</translation>
    </message>
    <message>
        <source>the name is not a number of events</source>
        <translation>该名称不是事件数</translation>
    </message>
    <message>
        <source>this is not an action that can be taken at once</source>
        <translation>这不是可以立即执行的操作</translation>
    </message>
    <message>
        <source>allowed: what changes the cluster, without a placement</source>
        <translation>允许：会改变集群、且不指定时机的操作</translation>
    </message>
    <message>
        <source>allowed: a number from 1 to %1, or a list of starting states</source>
        <translation>允许：1 到 %1 的数字，或初始状态的列表</translation>
    </message>
    <message>
        <source>server %1 has no link to itself</source>
        <translation>服务器 %1 没有通往自己的链路</translation>
    </message>
    <message>
        <source>allowed: a server other than the one in &quot;from&quot;</source>
        <translation>允许：与 &quot;from&quot; 不同的服务器</translation>
    </message>
    <message>
        <source>server %1 is in two groups</source>
        <translation>服务器 %1 同时属于两个组</translation>
    </message>
    <message>
        <source>allowed: each server once</source>
        <translation>允许：每台服务器只出现一次</translation>
    </message>
    <message>
        <source>a link has two ends</source>
        <translation>链路必须有两端</translation>
    </message>
    <message>
        <source>allowed: from and to, or neither of them</source>
        <translation>允许：同时给出 from 和 to，或者都不给</translation>
    </message>
    <message>
        <source>a link has no such setting</source>
        <translation>链路没有这项设置</translation>
    </message>
    <message>
        <source>allowed with from and to: latency, lossPerMillion, duplicationPerMillion</source>
        <translation>给出 from 和 to 时允许：latency、lossPerMillion、duplicationPerMillion</translation>
    </message>
    <message>
        <source>neither a rate nor clients are given</source>
        <translation>既没有给出速率，也没有给出客户端</translation>
    </message>
    <message>
        <source>the key has %1 bytes</source>
        <translation>键有 %1 字节</translation>
    </message>
    <message>
        <source>allowed: 1 to %1</source>
        <translation>允许：1 到 %1</translation>
    </message>
    <message>
        <source>neither a speed nor a jump is given</source>
        <translation>既没有给出速度，也没有给出跳变量</translation>
    </message>
    <message>
        <source>allowed: an object of keys and their values</source>
        <translation>允许：由键及其值组成的对象</translation>
    </message>
    <message>
        <source>allowed: a string, or null</source>
        <translation>允许：字符串或 null</translation>
    </message>
    <message>
        <source>the step has more than one placement</source>
        <translation>该步骤指定了不止一个时机</translation>
    </message>
    <message>
        <source>allowed: one of at, event and when, or none of them</source>
        <translation>允许：at、event、when 三者之一，或者都不写</translation>
    </message>
    <message>
        <source>a time is allowed only with &quot;event&quot;</source>
        <translation>时间只能与 &quot;event&quot; 一起使用</translation>
    </message>
    <message>
        <source>this is allowed only with &quot;when&quot;</source>
        <translation>此项只能与 &quot;when&quot; 一起使用</translation>
    </message>
    <message>
        <source>allowed: a condition with one of %1</source>
        <translation>允许：含有下列之一的条件：%1</translation>
    </message>
    <message>
        <source>it is unclear which servers this applies to</source>
        <translation>无法确定此项适用于哪些服务器</translation>
    </message>
    <message>
        <source>allowed: either server, or servers with a list or &quot;all&quot;</source>
        <translation>允许：server，或者取值为列表或 &quot;all&quot; 的 servers</translation>
    </message>
    <message>
        <source>allowed: a list of servers, or &quot;all&quot;</source>
        <translation>允许：服务器列表，或 &quot;all&quot;</translation>
    </message>
    <message>
        <source>a file holds at most %1</source>
        <translation>一个文件最多容纳 %1 个</translation>
    </message>
    <message>
        <source>the run has %1 actions, including random faults</source>
        <translation>本次运行有 %1 个操作（含随机故障）</translation>
    </message>
    <message>
        <source>the run has %1 branches</source>
        <translation>本次运行有 %1 个分支</translation>
    </message>
    <message>
        <source>the run has %1 bookmarks</source>
        <translation>本次运行有 %1 个书签</translation>
    </message>
    <message>
        <source>the branches have %1 events up to their last actions and bookmarks</source>
        <translation>各分支截至最后的操作和书签共有 %1 个事件</translation>
    </message>
    <message>
        <source>the last action was taken at %1 ms</source>
        <translation>最后一个操作发生在 %1 ms</translation>
    </message>
    <message>
        <source>a file can hold runs up to %1 ms</source>
        <translation>文件最多能保存 %1 ms 的运行</translation>
    </message>
    <message>
        <source>the run&apos;s file would have %1 bytes</source>
        <translation>运行记录文件将达到 %1 字节</translation>
    </message>
    <message>
        <source>allowed: at most %1 bytes, and %2 values</source>
        <translation>允许：最多 %1 字节、%2 个值</translation>
    </message>
    <message>
        <source>no line gives the state of a server</source>
        <translation>没有任何一行给出服务器的状态</translation>
    </message>
    <message>
        <source>Line %1 is left out: it is cut off, or not JSON.</source>
        <translation>已略过第 %1 行：它不完整，或者不是 JSON。</translation>
    </message>
    <message>
        <source>%2 lines are left out, from line %1 on: they are cut off, or not JSON.</source>
        <translation>从第 %1 行起，共略过 %2 行：它们不完整，或者不是 JSON。</translation>
    </message>
    <message>
        <source>it was stopped after %1 lines</source>
        <translation>读了 %1 行之后被中止</translation>
    </message>
    <message>
        <source>there is no group %1</source>
        <translation>没有组 %1</translation>
    </message>
    <message>
        <source>the log names none</source>
        <translation>日志中没有提到任何组</translation>
    </message>
    <message>
        <source>the run in this text is damaged</source>
        <translation>这段文本中的运行记录已损坏</translation>
    </message>
    <message>
        <source>the time %1 ms is not between those of the events around it</source>
        <translation>时间 %1 ms 不在前后两个事件的时间之间</translation>
    </message>
    <message>
        <source>event %1 has passed; event %2 comes next</source>
        <translation>事件 %1 已经过去；接下来是事件 %2</translation>
    </message>
    <message>
        <source>event %1 was not reached; the run is at event %2</source>
        <translation>没有到达事件 %1；目前运行到事件 %2</translation>
    </message>
    <message>
        <source>this step needs a newer version of the program</source>
        <translation>该步骤需要较新版本的程序</translation>
    </message>
    <message>
        <source>a branch needs a name</source>
        <translation>分支必须有名称</translation>
    </message>
    <message>
        <source>there is already a branch &quot;%1&quot;</source>
        <translation>已经有名为“%1”的分支</translation>
    </message>
    <message>
        <source>it was stopped after %1 events</source>
        <translation>在 %1 个事件之后被中止</translation>
    </message>
    <message>
        <source>more than %1 events would have to be computed; the run is at event %2</source>
        <translation>需要计算的事件将超过 %1 个；目前运行到事件 %2</translation>
    </message>
    <message>
        <source>some server</source>
        <translation>某台服务器</translation>
    </message>
    <message>
        <source>nothing is in flight</source>
        <translation>没有在途消息</translation>
    </message>
    <message>
        <source>no message is in flight, and no write is pending</source>
        <translation>没有在途消息，也没有未完成的写入</translation>
    </message>
    <message>
        <source>a server has a role</source>
        <translation>某台服务器处于某个角色</translation>
    </message>
    <message>
        <source>%1 is follower</source>
        <translation>%1 是跟随者</translation>
    </message>
    <message>
        <source>%1 is preCandidate</source>
        <translation>%1 是预候选人（preCandidate）</translation>
    </message>
    <message>
        <source>%1 is candidate</source>
        <translation>%1 是候选人</translation>
    </message>
    <message>
        <source>%1 is leader</source>
        <translation>%1 是领导者</translation>
    </message>
    <message>
        <source>a server reaches a term</source>
        <translation>某台服务器进入某个任期</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>%1 is in term %2 or later</source>
        <translation>%1 处于任期 %2 或更晚的任期</translation>
    </message>
    <message>
        <source>an entry is committed</source>
        <translation>某个条目被提交</translation>
    </message>
    <message>
        <source>%1 has committed index %2</source>
        <translation>%1 已提交索引 %2</translation>
    </message>
    <message>
        <source>an entry is applied</source>
        <translation>某个条目被应用</translation>
    </message>
    <message>
        <source>%1 has applied index %2</source>
        <translation>%1 已应用索引 %2</translation>
    </message>
    <message>
        <source>a message would be delivered next</source>
        <translation>某条消息即将送达</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 would be delivered next</source>
        <translation>下一条送达的是 %2 发给 %3 的 %1</translation>
    </message>
    <message>
        <source>a message</source>
        <translation>一条消息</translation>
    </message>
    <message>
        <source>a given number of events has happened</source>
        <translation>已发生指定数量的事件</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>one event has happened</source>
        <translation>已发生 1 个事件</translation>
    </message>
    <message>
        <source>%1 events have happened</source>
        <translation>已发生 %1 个事件</translation>
    </message>
    <message>
        <source>a given time has passed</source>
        <translation>已过去指定的时间</translation>
    </message>
    <message>
        <source>%1 ms have passed</source>
        <translation>已过去 %1 ms</translation>
    </message>
    <message>
        <source>a given number of servers lead</source>
        <translation>领导者达到指定数量</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>no running server leads</source>
        <translation>运行中的服务器里没有领导者</translation>
    </message>
    <message>
        <source>one running server leads</source>
        <translation>运行中的服务器里有 1 个领导者</translation>
    </message>
    <message>
        <source>%1 running servers lead</source>
        <translation>运行中的服务器里有 %1 个领导者</translation>
    </message>
    <message>
        <source>a majority holds an entry, not yet committed</source>
        <translation>多数派持有某个尚未提交的条目</translation>
    </message>
    <message>
        <source>a majority holds index %1, and the leader has not committed it yet</source>
        <translation>多数派已持有索引 %1，而领导者尚未提交它</translation>
    </message>
    <message>
        <source>an entry is deleted somewhere</source>
        <translation>某台服务器删除了条目</translation>
    </message>
    <message>
        <source>the entry at index %1 is deleted somewhere</source>
        <translation>某台服务器删除了索引 %1 处的条目</translation>
    </message>
    <message>
        <source>waited %1 ms, but this did not happen: %2</source>
        <translation>等待了 %1 ms，仍未出现：%2</translation>
    </message>
    <message>
        <source>%1 %2: expected %3, found %4</source>
        <translation>%1 %2：应为 %3，实际为 %4</translation>
    </message>
    <message>
        <source>actions left out because they are impossible now: %1</source>
        <translation>现在无法执行而被略过的操作：%1</translation>
    </message>
    <message>
        <source>branch &quot;%1&quot; has no event %2 to start at</source>
        <translation>分支“%1”没有可作为起点的事件 %2</translation>
    </message>
    <message>
        <source>branch &quot;%1&quot; cannot start at %2 ms after event %3</source>
        <translation>分支“%1”不能在事件 %3 之后的 %2 ms 处开始</translation>
    </message>
    <message>
        <source>the run differs from the recording: first between event %1 and event %2</source>
        <translation>本次运行与记录不符：最早出现在事件 %1 与事件 %2 之间</translation>
    </message>
    <message>
        <source>the run differs from the recording at its beginning</source>
        <translation>本次运行一开始就与记录不符</translation>
    </message>
    <message>
        <source>the run differs from the recording: another state after event %1</source>
        <translation>本次运行与记录不符：事件 %1 之后的状态不同</translation>
    </message>
    <message>
        <source>the run differs from the recording from event %1 on</source>
        <translation>从事件 %1 起，本次运行与记录不符</translation>
    </message>
    <message>
        <source>branch &quot;%1&quot; does not reach event %2</source>
        <translation>分支“%1”没有到达事件 %2</translation>
    </message>
    <message>
        <source>the main branch cannot be removed</source>
        <translation>主分支不能删除</translation>
    </message>
    <message>
        <source>allowed: and, or, + −, or a comparison</source>
        <translation>允许：and、or、+ −，或比较</translation>
    </message>
    <message>
        <source>the expression ends too early</source>
        <translation>表达式不完整</translation>
    </message>
    <message>
        <source>“%1” is not expected in the expression</source>
        <translation>表达式中不应出现“%1”</translation>
    </message>
    <message>
        <source>“%1” needs true or false on both sides</source>
        <translation>“%1”的两边都必须是 true 或 false</translation>
    </message>
    <message>
        <source>allowed: comparisons, as in leader==2</source>
        <translation>允许：比较，例如 leader==2</translation>
    </message>
    <message>
        <source>%1 and %2 cannot be ordered</source>
        <translation>%1 和 %2 无法比较大小</translation>
    </message>
    <message>
        <source>allowed: numbers</source>
        <translation>允许：数字</translation>
    </message>
    <message>
        <source>%1 and %2 cannot be added</source>
        <translation>%1 和 %2 无法相加</translation>
    </message>
    <message>
        <source>allowed: a number, a &quot;string&quot;, null, or a name such as S1</source>
        <translation>允许：数字、&quot;string&quot;、null，或 S1 这样的名称</translation>
    </message>
    <message>
        <source>the expression is nested too deeply</source>
        <translation>表达式嵌套太深</translation>
    </message>
    <message>
        <source>allowed: )</source>
        <translation>允许：)</translation>
    </message>
    <message>
        <source>allowed: a smaller number</source>
        <translation>允许：更小的数字</translation>
    </message>
    <message>
        <source>allowed: a string that ends with &quot;</source>
        <translation>允许：以 &quot; 结尾的字符串</translation>
    </message>
    <message>
        <source>%1 cannot be in a list</source>
        <translation>%1 不能放在列表中</translation>
    </message>
    <message>
        <source>allowed: a comma, or %1</source>
        <translation>允许：逗号，或 %1</translation>
    </message>
    <message>
        <source>the scenario does not run as described: %1</source>
        <translation>场景的运行与描述不符：%1</translation>
    </message>
    <message>
        <source>the scenario&apos;s seed is %1</source>
        <translation>场景的种子是 %1</translation>
    </message>
    <message>
        <source>after %1 events, the step&apos;s moment never comes</source>
        <translation>经过 %1 个事件，该步骤的时刻仍未到来</translation>
    </message>
    <message>
        <source>after %2 events, the moment of Q%1&apos;s answer never comes</source>
        <translation>经过 %2 个事件，揭晓 Q%1 答案的时刻仍未到来</translation>
    </message>
    <message>
        <source>the log of S%1 has no entry %2 at this moment</source>
        <translation>此刻 S%1 的日志中没有条目 %2</translation>
    </message>
    <message>
        <source>the run has no action at this moment</source>
        <translation>此刻的运行中没有操作</translation>
    </message>
    <message>
        <source>allowed: a step without an action, or another moment</source>
        <translation>允许：不带操作的步骤，或换一个时刻</translation>
    </message>
    <message>
        <source>the run&apos;s next action is “%1”</source>
        <translation>本次运行的下一个操作是“%1”</translation>
    </message>
    <message>
        <source>allowed: the scenario&apos;s next action, exactly as it is there</source>
        <translation>允许：场景的下一个操作，写法须与场景中完全一致</translation>
    </message>
    <message>
        <source>the goal is already reached</source>
        <translation>目标已经达成</translation>
    </message>
    <message>
        <source>%1 has no value at this moment</source>
        <translation>此刻 %1 没有值</translation>
    </message>
    <message>
        <source>%1 is the right answer, but marked as wrong</source>
        <translation>%1 是正确答案，却被标成了错误</translation>
    </message>
    <message>
        <source>no answer of Q%1 is right</source>
        <translation>Q%1 没有正确的选项</translation>
    </message>
    <message>
        <source>several answers of Q%1 are right: %2</source>
        <translation>Q%1 有多个正确的选项：%2</translation>
    </message>
    <message>
        <source>a server has no “%1”</source>
        <translation>服务器没有“%1”</translation>
    </message>
    <message>
        <source>allowed: %1log[N], keys.NAME, nextIndex[N], matchIndex[N]</source>
        <translation>允许：%1log[N], keys.NAME, nextIndex[N], matchIndex[N]</translation>
    </message>
    <message>
        <source>“%1” selects no messages</source>
        <translation>“%1”没有选中任何消息</translation>
    </message>
    <message>
        <source>allowed: a kind, then 1&gt;2 and FIELD=VALUE</source>
        <translation>允许：消息类型，后跟 1&gt;2 和 FIELD=VALUE</translation>
    </message>
    <message>
        <source>the function takes other arguments</source>
        <translation>该函数的参数不对</translation>
    </message>
    <message>
        <source>several servers sent such messages</source>
        <translation>有多台服务器发送过这类消息</translation>
    </message>
    <message>
        <source>there is no “%1”</source>
        <translation>没有“%1”</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>All servers and links have worked for %1 s.</source>
        <translation>所有服务器和链路都已正常工作 %1 s。</translation>
    </message>
    <message>
        <source>No server has started an election.</source>
        <translation>没有服务器发起过选举。</translation>
    </message>
    <message>
        <source>No server leads.</source>
        <translation>没有领导者。</translation>
    </message>
    <message>
        <source>The leader %1 does not have the command in its log.</source>
        <translation>领导者 %1 的日志中没有这条命令。</translation>
    </message>
    <message>
        <source>%1 has not got the entries of its leader %2.</source>
        <translation>%1 还没有拿到领导者 %2 的条目。</translation>
    </message>
    <message>
        <source>%1 leads, and has not committed what all servers hold.</source>
        <translation>%1 是领导者，却没有提交所有服务器都已持有的内容。</translation>
    </message>
    <message>
        <source>%1 has not learned what its leader %2 has committed.</source>
        <translation>%1 还不知道领导者 %2 提交了什么。</translation>
    </message>
    <message>
        <source>%1 has not applied what it knows to be committed.</source>
        <translation>%1 明知已提交的内容，却还没有应用。</translation>
    </message>
    <message>
        <source>with your own servers, this is up to your code</source>
        <translation>使用你自己的服务器时，这由你的代码决定</translation>
    </message>
    <message>
        <source>these servers keep their own time</source>
        <translation>这些服务器自行计时</translation>
    </message>
    <message>
        <source>it is not known how your servers write such a message</source>
        <translation>不知道你的服务器如何表示这种消息</translation>
    </message>
    <message>
        <source>It keeps its own time, so it cannot go back.</source>
        <translation>它自行计时，所以无法回退。</translation>
    </message>
    <message>
        <source>From event %1 on, the run cannot be repeated: given the same inputs, a new process did something else. It may draw chance without the seed, read the real clock, or depend on the order of a map or of threads.</source>
        <translation>从事件 %1 起，本次运行无法重现：给同样的输入，新进程的行为却不同。它可能用了不受种子控制的随机数、读了真实时钟，或者依赖 map 或线程的顺序。</translation>
    </message>
    <message>
        <source>%1 goes back from term %2 to term %3.</source>
        <translation>%1 从任期 %2 退回到了任期 %3。</translation>
    </message>
    <message>
        <source>%1 obeys %2 as leader of term %3, although it is in term %4.</source>
        <translation>%1 已处于任期 %4，却服从任期 %3 的领导者 %2。</translation>
    </message>
    <message>
        <source>%1 comes back in term %2, after it has sent messages in term %3.</source>
        <translation>%1 重启后处于任期 %2，而它之前已在任期 %3 发过消息。</translation>
    </message>
    <message>
        <source>%1 comes back without its vote for %2 in term %3.</source>
        <translation>%1 重启后忘了自己在任期 %3 投票给了 %2。</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3, in which it has voted for %4.</source>
        <translation>%1 在任期 %3 投票给 %2，而它在该任期已经投给了 %4。</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3, although it is in term %4.</source>
        <translation>%1 已处于任期 %4，却在任期 %3 投票给 %2。</translation>
    </message>
    <message>
        <source>%1 votes for %2, whose log ends at index %3 of term %4. Its own ends at index %5 of term %6.</source>
        <translation>%1 投票给 %2，而对方的日志止于任期 %4 的索引 %3，它自己的止于任期 %6 的索引 %5。</translation>
    </message>
    <message>
        <source>%1 says yes to %2, which is in term %3, and stays in term %4.</source>
        <translation>%1 同意了处于任期 %3 的 %2，自己却留在任期 %4。</translation>
    </message>
    <message>
        <source>%1 accepts entries after index %2, although it has no entry of term %3 there.</source>
        <translation>%1 在索引 %2 处没有任期 %3 的条目，却接受了其后的条目。</translation>
    </message>
    <message>
        <source>%1 acknowledges entry %2 of term %3, and holds one of term %4 there.</source>
        <translation>%1 确认了任期 %3 的条目 %2，而它在该处的条目属于任期 %4。</translation>
    </message>
    <message>
        <source>%1 acknowledges entry %2, which is not in its log.</source>
        <translation>%1 确认了条目 %2，而它的日志中并没有这个条目。</translation>
    </message>
    <message>
        <source>%1 replaces entry %2, and keeps those that follow it.</source>
        <translation>%1 替换了条目 %2，却保留了其后的条目。</translation>
    </message>
    <message>
        <source>%1 enters term %2 and stays leader.</source>
        <translation>%1 进入任期 %2 后仍是领导者。</translation>
    </message>
    <message>
        <source>%1 leads term %2 with the votes of %3 of %4 servers.</source>
        <translation>%1 只得到 %4 台服务器中 %3 台的选票，就成了任期 %2 的领导者。</translation>
    </message>
    <message>
        <source>%1 deletes entry %2, which it has acknowledged and which its leader %3 holds, too.</source>
        <translation>%1 删除了条目 %2，而它确认过该条目，它的领导者 %3 也持有。</translation>
    </message>
    <message>
        <source>%1 commits its entry %2 of term %3, which its leader %4 does not hold.</source>
        <translation>%1 提交了任期 %3 的条目 %2，而它的领导者 %4 并没有这个条目。</translation>
    </message>
    <message>
        <source>%1 commits entry %2, which %3 of %4 servers hold.</source>
        <translation>%1 提交了条目 %2，而 %4 台服务器中只有 %3 台持有它。</translation>
    </message>
    <message>
        <source>%1 leads term %2 and commits entry %3, of term %4, by counting its copies.</source>
        <translation>%1 是任期 %2 的领导者，却靠统计副本数提交了任期 %4 的条目 %3。</translation>
    </message>
    <message>
        <source>%1 applies entry %2 a second time.</source>
        <translation>%1 第二次应用了条目 %2。</translation>
    </message>
    <message>
        <source>%1 applies “%2”, which does not follow entry %3 in its log.</source>
        <translation>%1 应用了“%2”，而在它的日志中，条目 %3 之后并不是这条命令。</translation>
    </message>
    <message>
        <source>%1 applies entry %2, which is not committed.</source>
        <translation>%1 应用了尚未提交的条目 %2。</translation>
    </message>
    <message>
        <source>A command, and a crash of all servers</source>
        <translation>一条命令，然后所有服务器崩溃</translation>
    </message>
    <message>
        <source>%1 has stopped.</source>
        <translation>%1 已停止。</translation>
    </message>
    <message>
        <source>Random faults, seed %1</source>
        <translation>随机故障，种子 %1</translation>
    </message>
    <message>
        <source>allowed: set KEY VALUE, get KEY, del KEY, cas KEY EXPECTED NEW, noop</source>
        <translation>允许：set KEY VALUE、get KEY、del KEY、cas KEY EXPECTED NEW、noop</translation>
    </message>
    <message>
        <source>no command</source>
        <translation>没有命令</translation>
    </message>
    <message>
        <source>the word &quot;%1&quot; is too long</source>
        <translation>“%1”这个词太长</translation>
    </message>
    <message>
        <source>at most %1 bytes</source>
        <translation>最多 %1 字节</translation>
    </message>
    <message>
        <source>&quot;%1&quot; takes %2 words, not %3</source>
        <translation>“%1”需要 %2 个词，而不是 %3 个</translation>
    </message>
    <message>
        <source>unknown command &quot;%1&quot;</source>
        <translation>未知命令“%1”</translation>
    </message>
    <message>
        <source>the log&apos;s last term, %1, exceeds currentTerm, %2</source>
        <translation>日志最后的任期 %1 大于 currentTerm（%2）</translation>
    </message>
    <message>
        <source>commitIndex %1 is beyond the log&apos;s end, %2</source>
        <translation>commitIndex %1 超出了日志末尾（%2）</translation>
    </message>
    <message>
        <source>lastApplied %1 is beyond commitIndex %2</source>
        <translation>lastApplied %1 大于 commitIndex %2</translation>
    </message>
    <message>
        <source>the log does not continue where the snapshot ends</source>
        <translation>日志没有紧接在快照末尾之后</translation>
    </message>
    <message>
        <source>the snapshot covers entries that are not committed</source>
        <translation>快照包含尚未提交的条目</translation>
    </message>
    <message>
        <source>the log lacks entries that count as durable</source>
        <translation>日志缺少被视为已持久化的条目</translation>
    </message>
    <message>
        <source>a candidate or leader has not voted for itself</source>
        <translation>候选人或领导者没有给自己投票</translation>
    </message>
    <message>
        <source>a server that is not a candidate keeps votes</source>
        <translation>不是候选人的服务器却保留着选票</translation>
    </message>
    <message>
        <source>a server that does not lead keeps nextIndex and matchIndex</source>
        <translation>不是领导者的服务器却保留着 nextIndex 和 matchIndex</translation>
    </message>
    <message>
        <source>a server&apos;s role contradicts the leader that it knows</source>
        <translation>服务器的角色与它所知的领导者矛盾</translation>
    </message>
    <message>
        <source>a server that does not lead transfers leadership</source>
        <translation>不是领导者的服务器却在转移领导权</translation>
    </message>
    <message>
        <source>a leader receives a snapshot</source>
        <translation>领导者正在接收快照</translation>
    </message>
    <message>
        <source>a candidate knows a leader of its term</source>
        <translation>候选人已经知道本任期的领导者</translation>
    </message>
    <message>
        <source>S%1&apos;s matchIndex %2, nextIndex %3 and the log&apos;s end %4 are out of order</source>
        <translation>S%1 的 matchIndex %2、nextIndex %3 与日志末尾 %4 的大小关系不对</translation>
    </message>
    <message>
        <source>the entries in flight to S%1 are out of order</source>
        <translation>发往 S%1 的在途条目顺序不对</translation>
    </message>
    <message>
        <source>S%1 is sent a snapshot that it already has</source>
        <translation>发给 S%1 的快照是它已经有的</translation>
    </message>
    <message>
        <source>the leader does not track every other member exactly once</source>
        <translation>领导者没有为其他每个成员各保留恰好一份进度</translation>
    </message>
    <message>
        <source>write %1 is out of order</source>
        <translation>第 %1 次写入的顺序不对</translation>
    </message>
    <message>
        <source>write %1 holds more than the log</source>
        <translation>第 %1 次写入的内容多于日志</translation>
    </message>
    <message>
        <source>currentTerm decreased</source>
        <translation>currentTerm 变小了</translation>
    </message>
    <message>
        <source>votedFor changed within a term</source>
        <translation>votedFor 在同一任期内变了</translation>
    </message>
    <message>
        <source>the known leader changed within a term</source>
        <translation>已知的领导者在同一任期内变了</translation>
    </message>
    <message>
        <source>commitIndex decreased</source>
        <translation>commitIndex 变小了</translation>
    </message>
    <message>
        <source>lastApplied decreased</source>
        <translation>lastApplied 变小了</translation>
    </message>
    <message>
        <source>a snapshot was replaced by an older one</source>
        <translation>快照被更旧的快照替换了</translation>
    </message>
    <message>
        <source>a write was taken back</source>
        <translation>有一次写入被撤回了</translation>
    </message>
    <message>
        <source>committed entries were changed, from index %1 on</source>
        <translation>从索引 %1 起，已提交的条目被改动了</translation>
    </message>
    <message>
        <source>the log&apos;s terms decrease at index %1</source>
        <translation>日志的任期在索引 %1 处变小了</translation>
    </message>
    <message>
        <source>a leader changed or deleted entries of its log</source>
        <translation>领导者改动或删除了自己日志中的条目</translation>
    </message>
    <message>
        <source>entries that were durable no longer are</source>
        <translation>已持久化的条目又变成了未持久化</translation>
    </message>
    <message>
        <source>a leader stepped down without having seen a higher term</source>
        <translation>领导者没有见到更高的任期就退位了</translation>
    </message>
    <message>
        <source>a leader stayed leader in another term</source>
        <translation>领导者进入另一个任期后仍是领导者</translation>
    </message>
    <message>
        <source>a leader committed an entry of an older term by counting</source>
        <translation>领导者靠统计副本数提交了旧任期的条目</translation>
    </message>
    <message>
        <source>matchIndex of S%1 decreased within a term</source>
        <translation>S%1 的 matchIndex 在同一任期内变小了</translation>
    </message>
    <message>
        <source>unknown kind of message &quot;%1&quot;</source>
        <translation>未知的消息类型“%1”</translation>
    </message>
    <message>
        <source>a limit of %1</source>
        <translation>上限为 %1</translation>
    </message>
    <message>
        <source>%1 entries per message</source>
        <translation>每条消息 %1 个条目</translation>
    </message>
    <message>
        <source>a snapshot every %1 entries</source>
        <translation>每 %1 个条目生成一次快照</translation>
    </message>
    <message>
        <source>%1 bytes per chunk</source>
        <translation>每个分块 %1 字节</translation>
    </message>
    <message>
        <source>%1 old entries kept after a snapshot</source>
        <translation>生成快照后保留 %1 个旧条目</translation>
    </message>
    <message>
        <source>leaseReads needs checkQuorum and leaderStickiness: without them another leader may be elected while the lease lasts</source>
        <translation>leaseReads 需要 checkQuorum 和 leaderStickiness：缺少它们，租约有效期间也可能选出另一个领导者</translation>
    </message>
    <message>
        <source>Persistent state</source>
        <translation>持久状态</translation>
    </message>
    <message>
        <source>currentTerm, votedFor and the log are on disk before a server answers.</source>
        <translation>服务器回复之前，currentTerm、votedFor 和日志必须已写入磁盘。</translation>
    </message>
    <message>
        <source>nextIndex</source>
        <translation>nextIndex</translation>
    </message>
    <message>
        <source>A new leader expects every follower to need the entry after the leader&apos;s own last.</source>
        <translation>新领导者假定，每个跟随者需要的都是自己最后一个条目之后的那个条目。</translation>
    </message>
    <message>
        <source>matchIndex</source>
        <translation>matchIndex</translation>
    </message>
    <message>
        <source>A new leader assumes that no follower&apos;s log matches its own yet; the index only rises.</source>
        <translation>新领导者假定还没有任何跟随者的日志与自己的匹配；这个索引只增不减。</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 1</source>
        <translation>AppendEntries，接收方 1</translation>
    </message>
    <message>
        <source>A leader of an older term is refused.</source>
        <translation>拒绝旧任期的领导者。</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 2</source>
        <translation>AppendEntries，接收方 2</translation>
    </message>
    <message>
        <source>Entries are refused unless the log holds an entry at prevLogIndex whose term is prevLogTerm.</source>
        <translation>除非日志在 prevLogIndex 处有任期为 prevLogTerm 的条目，否则拒绝这些条目。</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 3</source>
        <translation>AppendEntries，接收方 3</translation>
    </message>
    <message>
        <source>An entry that conflicts with a new one is deleted, with all that follow it.</source>
        <translation>与新条目冲突的条目，连同它之后的所有条目，都要删除。</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 4</source>
        <translation>AppendEntries，接收方 4</translation>
    </message>
    <message>
        <source>Entries that the log does not hold yet are appended.</source>
        <translation>追加日志中还没有的条目。</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 5</source>
        <translation>AppendEntries，接收方 5</translation>
    </message>
    <message>
        <source>commitIndex follows the leader&apos;s, but never beyond the last entry that this message confirms.</source>
        <translation>commitIndex 跟着领导者推进，但不会超过这条消息确认的最后一个条目。</translation>
    </message>
    <message>
        <source>RequestVote, receiver 1</source>
        <translation>RequestVote，接收方 1</translation>
    </message>
    <message>
        <source>A candidate of an older term is denied.</source>
        <translation>拒绝旧任期的候选人。</translation>
    </message>
    <message>
        <source>RequestVote, receiver 2</source>
        <translation>RequestVote，接收方 2</translation>
    </message>
    <message>
        <source>The vote goes to one candidate per term, and only if its log is at least as up to date as the voter&apos;s.</source>
        <translation>每个任期只投票给一个候选人，且它的日志至少要和投票成员自己的一样新。</translation>
    </message>
    <message>
        <source>Committed entries are applied to the state machine, in order.</source>
        <translation>已提交的条目按顺序应用到状态机。</translation>
    </message>
    <message>
        <source>A server that sees a higher term adopts it and becomes a follower.</source>
        <translation>服务器见到更高的任期，就进入该任期并成为跟随者。</translation>
    </message>
    <message>
        <source>Followers only answer; they send no requests themselves.</source>
        <translation>跟随者只回复，自己不发请求。</translation>
    </message>
    <message>
        <source>A follower whose election timer runs out becomes a candidate.</source>
        <translation>跟随者的选举计时器到期后，它就成为候选人。</translation>
    </message>
    <message>
        <source>A new candidate enters the next term, votes for itself, restarts its election timer and asks all others for their votes.</source>
        <translation>新的候选人进入下一个任期，投票给自己，重置选举计时器，并向其他所有服务器请求投票。</translation>
    </message>
    <message>
        <source>A candidate with the votes of a majority becomes leader.</source>
        <translation>得到多数派选票的候选人成为领导者。</translation>
    </message>
    <message>
        <source>A candidate that hears from the leader of its term becomes a follower.</source>
        <translation>候选人收到本任期领导者的消息后，成为跟随者。</translation>
    </message>
    <message>
        <source>A candidate whose election timer runs out starts a new election.</source>
        <translation>候选人的选举计时器到期后，它就重新发起选举。</translation>
    </message>
    <message>
        <source>A leader sends heartbeats: at once when elected, and again whenever it is idle.</source>
        <translation>领导者发送心跳：当选后立即发送，之后空闲时反复发送。</translation>
    </message>
    <message>
        <source>A leader appends a client&apos;s command to its own log first.</source>
        <translation>领导者先把客户端的命令追加到自己的日志中。</translation>
    </message>
    <message>
        <source>A follower that lacks entries is sent them from its nextIndex on.</source>
        <translation>跟随者缺少条目时，从它的 nextIndex 开始发给它。</translation>
    </message>
    <message>
        <source>After a success nextIndex and matchIndex of that follower advance.</source>
        <translation>成功之后，推进该跟随者的 nextIndex 和 matchIndex。</translation>
    </message>
    <message>
        <source>After a refusal nextIndex of that follower goes back and the leader tries again.</source>
        <translation>被拒绝之后，领导者回退该跟随者的 nextIndex 并重试。</translation>
    </message>
    <message>
        <source>An entry of the leader&apos;s own term that a majority holds is committed, and with it all before it.</source>
        <translation>领导者当前任期的条目一旦被多数派持有，就算提交，之前的所有条目也随之提交。</translation>
    </message>
    <message>
        <source>Election restriction</source>
        <translation>选举限制</translation>
    </message>
    <message>
        <source>Of two logs the one whose last term is higher is more up to date; with equal last terms, the longer one.</source>
        <translation>两份日志中，最后的任期更高的那份较新；最后的任期相同时，更长的那份较新。</translation>
    </message>
    <message>
        <source>One vote per term</source>
        <translation>每个任期一票</translation>
    </message>
    <message>
        <source>A server votes for at most one candidate in a term, the first that asks.</source>
        <translation>服务器在一个任期内最多投票给一个候选人，先到先得。</translation>
    </message>
    <message>
        <source>Randomized timeouts</source>
        <translation>随机超时</translation>
    </message>
    <message>
        <source>Each election timeout is drawn at random, so that split votes are rare and do not last.</source>
        <translation>每次的选举超时都是随机的，因此选票很少被瓜分，即使发生也不会持续。</translation>
    </message>
    <message>
        <source>Election timer</source>
        <translation>选举计时器</translation>
    </message>
    <message>
        <source>Only hearing from the current leader, or granting a vote, restarts a follower&apos;s election timer.</source>
        <translation>只有收到现任领导者的消息或投出选票，才会重置跟随者的选举计时器。</translation>
    </message>
    <message>
        <source>Late replies</source>
        <translation>迟到的回复</translation>
    </message>
    <message>
        <source>A reply that came too late to mean anything is ignored.</source>
        <translation>来得太晚、已经没有意义的回复会被忽略。</translation>
    </message>
    <message>
        <source>Accelerated back-off</source>
        <translation>快速回退</translation>
    </message>
    <message>
        <source>A refusal says where the logs may agree, so that nextIndex skips whole terms.</source>
        <translation>拒绝时说明两份日志可能在哪里一致，让 nextIndex 一次跳过整个任期。</translation>
    </message>
    <message>
        <source>No-op entry</source>
        <translation>空操作条目</translation>
    </message>
    <message>
        <source>A new leader appends an entry without effect, which commits all before it.</source>
        <translation>新领导者追加一个没有任何效果的条目，带动之前的所有条目一起提交。</translation>
    </message>
    <message>
        <source>Clients ask the leader</source>
        <translation>客户端找领导者</translation>
    </message>
    <message>
        <source>Clients send their commands to the leader; a server that does not lead refuses them and names the leader it knows.</source>
        <translation>客户端把命令发给领导者；其他服务器会拒绝，并告知自己所知的领导者。</translation>
    </message>
    <message>
        <source>Answer after apply</source>
        <translation>应用之后再回复</translation>
    </message>
    <message>
        <source>A client is answered only after its command was applied.</source>
        <translation>命令被应用之后，才回复客户端。</translation>
    </message>
    <message>
        <source>Retry forever</source>
        <translation>无限重试</translation>
    </message>
    <message>
        <source>A leader repeats AppendEntries until every follower holds every entry.</source>
        <translation>领导者反复发送 AppendEntries，直到每个跟随者都持有全部条目。</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>A restarted server is a follower that knows what its disk holds and nothing else.</source>
        <translation>重启后的服务器是跟随者，只知道自己磁盘上的内容。</translation>
    </message>
    <message>
        <source>Only entries of its own term</source>
        <translation>只统计当前任期的条目</translation>
    </message>
    <message>
        <source>A leader never concludes from counting copies that an entry of an older term is committed.</source>
        <translation>领导者绝不靠统计副本数来认定旧任期的条目已提交。</translation>
    </message>
    <message>
        <source>Leader stickiness</source>
        <translation>领导者粘性</translation>
    </message>
    <message>
        <source>A server that has heard from a leader within the shortest election timeout ignores RequestVote, so that removed servers do not depose a leader by asking for votes. One that was cut off can still depose it: its answer to AppendEntries shows a higher term, unless PreVote keeps it from raising its own.</source>
        <translation>在最短的选举超时内收到过领导者消息的服务器会忽略 RequestVote，这样被移除的服务器就不能靠请求投票来推翻领导者。曾被隔离的服务器仍能推翻它：除非 PreVote 阻止它提高任期，否则它对 AppendEntries 的回复会带有更高的任期。</translation>
    </message>
    <message>
        <source>PreVote</source>
        <translation>PreVote</translation>
    </message>
    <message>
        <source>A server raises its term to campaign only after a majority has said that it would vote for it; a server that hears from a leader says no.</source>
        <translation>只有多数派表示愿意投票之后，服务器才提高任期去参选；仍能收到领导者消息的服务器会回绝。</translation>
    </message>
    <message>
        <source>CheckQuorum</source>
        <translation>CheckQuorum</translation>
    </message>
    <message>
        <source>A leader that has not heard from a majority for an election timeout steps down, so that its clients look for another.</source>
        <translation>领导者在一个选举超时内没收到多数派的消息，就主动退位，好让客户端去找别的领导者。</translation>
    </message>
    <message>
        <source>Leadership transfer</source>
        <translation>领导权转移</translation>
    </message>
    <message>
        <source>A leader that transfers its leadership takes no new commands, brings its successor up to date and makes it campaign at once; after an election timeout it gives up.</source>
        <translation>转移领导权时，领导者不再接收新命令，先让继任者追上日志，再让它立即参选；过了一个选举超时仍未完成就放弃。</translation>
    </message>
    <message>
        <source>Log compaction</source>
        <translation>日志压缩</translation>
    </message>
    <message>
        <source>A server writes a snapshot of what it has applied, with the last index, its term and the configuration, and discards the log up to there.</source>
        <translation>服务器把已应用的状态连同最后的索引、它的任期和配置写成快照，并丢弃到此为止的日志。</translation>
    </message>
    <message>
        <source>Sending a snapshot</source>
        <translation>发送快照</translation>
    </message>
    <message>
        <source>A follower that needs an entry which the leader has discarded is sent the leader&apos;s snapshot, chunk by chunk.</source>
        <translation>如果跟随者需要的条目已被领导者丢弃，领导者就把快照分块发给它。</translation>
    </message>
    <message>
        <source>A snapshot that brings nothing new</source>
        <translation>没有新内容的快照</translation>
    </message>
    <message>
        <source>A snapshot that covers no more than what the follower knows to be committed changes nothing; the leader continues after it.</source>
        <translation>如果快照没有超出跟随者已知提交的范围，就什么也不改变；领导者从快照之后继续。</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 1</source>
        <translation>InstallSnapshot，接收方 1</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 2</source>
        <translation>InstallSnapshot，接收方 2</translation>
    </message>
    <message>
        <source>The first chunk begins a new snapshot file.</source>
        <translation>收到第一个分块时，新建一个快照文件。</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 3</source>
        <translation>InstallSnapshot，接收方 3</translation>
    </message>
    <message>
        <source>A chunk is written at its offset, never after a gap.</source>
        <translation>分块写入它的偏移处，前面不能留有空缺。</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 4</source>
        <translation>InstallSnapshot，接收方 4</translation>
    </message>
    <message>
        <source>Each chunk is answered; nothing else is done before the last one has arrived.</source>
        <translation>每个分块都要回复；最后一个分块到达之前，不做别的事。</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 5</source>
        <translation>InstallSnapshot，接收方 5</translation>
    </message>
    <message>
        <source>The whole snapshot is saved, and replaces any that covers less.</source>
        <translation>保存完整的快照，并替换掉范围更小的快照。</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 6</source>
        <translation>InstallSnapshot，接收方 6</translation>
    </message>
    <message>
        <source>If the log holds the snapshot&apos;s last entry, what follows it stays.</source>
        <translation>如果日志中有快照的最后一个条目，就保留它之后的部分。</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 7</source>
        <translation>InstallSnapshot，接收方 7</translation>
    </message>
    <message>
        <source>Otherwise the whole log is discarded.</source>
        <translation>否则丢弃整个日志。</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 8</source>
        <translation>InstallSnapshot，接收方 8</translation>
    </message>
    <message>
        <source>The state machine is reset from the snapshot, and the configuration is taken from it.</source>
        <translation>用快照重置状态机，并采用其中的配置。</translation>
    </message>
    <message>
        <source>ReadIndex</source>
        <translation>ReadIndex</translation>
    </message>
    <message>
        <source>A leader answers a read without a log entry once it has committed an entry of its term, a majority has confirmed that it still leads, and what was committed when it was asked is applied.</source>
        <translation>领导者无需写日志条目就能回复读请求，条件是：它已提交过当前任期的条目，多数派确认它仍是领导者，且收到请求时已提交的内容都已应用。</translation>
    </message>
    <message>
        <source>Reads at followers</source>
        <translation>跟随者读</translation>
    </message>
    <message>
        <source>A follower asks the leader for the read index, again if no answer comes, and answers once it has applied that.</source>
        <translation>跟随者向领导者请求读索引，没有回复就再问一次，应用到该索引之后再回复。</translation>
    </message>
    <message>
        <source>Lease reads</source>
        <translation>租约读</translation>
    </message>
    <message>
        <source>From the start of a round of heartbeats that a majority answered, a leader answers reads at once for a little less than an election timeout.</source>
        <translation>一轮心跳得到多数派回复后，从这一轮开始时算起，在略短于一个选举超时的时间内，领导者可以直接回复读请求。</translation>
    </message>
    <message>
        <source>Client sessions</source>
        <translation>客户端会话</translation>
    </message>
    <message>
        <source>A client opens a session, whose number is the index of the entry that opens it, and numbers its commands in it.</source>
        <translation>客户端先建立会话，会话号就是建立它的那个条目的索引；会话中的命令依次编号。</translation>
    </message>
    <message>
        <source>Clients retry</source>
        <translation>客户端重试</translation>
    </message>
    <message>
        <source>A client that gets no answer cannot know whether its command was executed. It sends the same command again, to the leader that it was told of, or to any server.</source>
        <translation>客户端收不到回复，就无法得知命令是否已执行。它会重发同一条命令，发给别人告知的领导者，或者任意一台服务器。</translation>
    </message>
    <message>
        <source>Exactly once</source>
        <translation>恰好一次</translation>
    </message>
    <message>
        <source>A command whose number was already executed is not executed again; its client gets the stored answer.</source>
        <translation>编号已经执行过的命令不会再次执行；客户端得到的是保存下来的结果。</translation>
    </message>
    <message>
        <source>Time never goes back</source>
        <translation>时间不会倒流</translation>
    </message>
    <message>
        <source>A client sends the highest index that it has seen an answer from, and a server that has not applied that yet makes the read wait.</source>
        <translation>客户端会带上自己见过结果的最大索引；还没应用到那里的服务器会让读请求等待。</translation>
    </message>
    <message>
        <source>Joint consensus</source>
        <translation>联合共识</translation>
    </message>
    <message>
        <source>In the joint configuration elections and commitment need a majority of the old voters and one of the new; once it is committed, the new one follows.</source>
        <translation>在联合配置下，选举和提交同时需要旧投票成员和新投票成员各自的多数派；联合配置提交之后，再切换到新配置。</translation>
    </message>
    <message>
        <source>One server at a time</source>
        <translation>一次变更一台服务器</translation>
    </message>
    <message>
        <source>When one voter joins or leaves, every majority of the old voters shares a server with every majority of the new, so no joint configuration is needed. A leader begins such a change only after it has committed an entry of its own term (the 2015 fix).</source>
        <translation>只增减一个投票成员时，旧的任一多数派与新的任一多数派必有交集，所以不需要联合配置。领导者必须先提交一个当前任期的条目，才能开始这种变更（2015 年的修正）。</translation>
    </message>
    <message>
        <source>Configuration in force</source>
        <translation>生效的配置</translation>
    </message>
    <message>
        <source>The latest configuration in a server&apos;s log is in force there, committed or not; when its entry is deleted, the one before it is again.</source>
        <translation>服务器日志中最新的配置就是它生效的配置，无论是否已提交；该条目被删除后，前一个配置重新生效。</translation>
    </message>
    <message>
        <source>One change at a time</source>
        <translation>一次只做一个变更</translation>
    </message>
    <message>
        <source>A leader begins a change of the configuration only when the one before is committed.</source>
        <translation>前一个配置变更提交之后，领导者才会开始下一个。</translation>
    </message>
    <message>
        <source>Catching up</source>
        <translation>追赶日志</translation>
    </message>
    <message>
        <source>New servers do not vote before they hold the log: they catch up in rounds, until a round is shorter than an election timeout.</source>
        <translation>新服务器拿到日志之前不参与投票：它们一轮轮追赶，直到某一轮的用时短于选举超时。</translation>
    </message>
    <message>
        <source>A leader that leaves</source>
        <translation>离开集群的领导者</translation>
    </message>
    <message>
        <source>A leader that is not in the new configuration does not count itself, and steps down once that is committed.</source>
        <translation>不在新配置中的领导者不把自己计算在内，并在新配置提交后退位。</translation>
    </message>
    <message>
        <source>Pipelining</source>
        <translation>流水线</translation>
    </message>
    <message>
        <source>A leader need not wait for answers from a follower whose log agrees: it sends more, up to a window; after a refusal it goes back and sends one message at a time until one succeeds.</source>
        <translation>对日志一致的跟随者，领导者不必等回复就可以继续发送，直到窗口上限；被拒绝后则回退，每次只发一条消息，直到成功。</translation>
    </message>
    <message>
        <source>Batching</source>
        <translation>批处理</translation>
    </message>
    <message>
        <source>Waiting entries are sent in one message, and those that arrive while the disk is writing share the next write.</source>
        <translation>等待中的条目合成一条消息发送；磁盘写入期间到达的条目合并到下一次写入。</translation>
    </message>
    <message>
        <source>Writing to the leader&apos;s disk in parallel</source>
        <translation>领导者并行写盘</translation>
    </message>
    <message>
        <source>A leader may send entries while its own disk is still writing them; it counts itself only once they are durable.</source>
        <translation>领导者可以一边写盘一边发送条目；条目持久化之后，它才把自己计算在内。</translation>
    </message>
    <message>
        <source>Flow control</source>
        <translation>流量控制</translation>
    </message>
    <message>
        <source>A leader with too many uncommitted entries of its term takes no more commands, and it sends no more to a follower that has too much in flight.</source>
        <translation>本任期未提交的条目过多时，领导者不再接收命令；某个跟随者的在途内容过多时，也不再向它发送。</translation>
    </message>
    <message>
        <source>Configuration in force when applied</source>
        <translation>配置应用后才生效</translation>
    </message>
    <message>
        <source>A configuration is in force on a server only when its entry is applied there, and no change begins while one is not applied. The paper and the dissertation have it in force as soon as the entry is in the log.</source>
        <translation>配置条目在服务器上应用之后，配置才在那里生效；只要还有配置未应用，就不开始新的变更。论文和博士论文的做法则是条目一写入日志就生效。</translation>
    </message>
    <message>
        <source>Election priority</source>
        <translation>选举优先级</translation>
    </message>
    <message>
        <source>A server whose election timer runs out leaves the election to voters of higher priority; each timeout without a leader lowers the priority that it waits for.</source>
        <translation>选举计时器到期的服务器会把选举让给优先级更高的投票成员；每超时一次而仍没有领导者，它等待的优先级就降低一些。</translation>
    </message>
    <message>
        <source>Local reads</source>
        <translation>本地读</translation>
    </message>
    <message>
        <source>A server that answers a read from its own state without asking may return a stale value: a leader may have been replaced without knowing it, and a follower may be behind.</source>
        <translation>服务器不经询问就用自己的状态回复读请求，可能返回过期的值：领导者可能已被取代却不知情，跟随者则可能落后。</translation>
    </message>
    <message>
        <source>unknown rule &quot;%1&quot;</source>
        <translation>未知规则“%1”</translation>
    </message>
    <message>
        <source>this can only be set for all servers</source>
        <translation>此项只能对所有服务器统一设置</translation>
    </message>
    <message>
        <source>allowed for one server: %1</source>
        <translation>允许对单台服务器设置：%1</translation>
    </message>
    <message>
        <source>is already stopped</source>
        <translation>已经停止了</translation>
    </message>
    <message>
        <source>the disk holds %1 entries after its snapshot</source>
        <translation>磁盘上快照之后有 %1 个条目</translation>
    </message>
    <message>
        <source>there is no vote on the disk</source>
        <translation>磁盘上没有投票记录</translation>
    </message>
    <message>
        <source>is running; only a stopped server can be restarted</source>
        <translation>正在运行；只有已停止的服务器才能重启</translation>
    </message>
    <message>
        <source>is already paused</source>
        <translation>已经暂停了</translation>
    </message>
    <message>
        <source>is not paused</source>
        <translation>并未暂停</translation>
    </message>
    <message>
        <source>the link is already cut</source>
        <translation>链路已经切断了</translation>
    </message>
    <message>
        <source>the link is not cut</source>
        <translation>链路并未切断</translation>
    </message>
    <message>
        <source>is in two groups</source>
        <translation>同时属于两个组</translation>
    </message>
    <message>
        <source>a partition needs servers on both sides</source>
        <translation>分区的两侧都必须有服务器</translation>
    </message>
    <message>
        <source>no link is cut</source>
        <translation>没有被切断的链路</translation>
    </message>
    <message>
        <source>these messages are not blocked</source>
        <translation>这些消息并未被拦截</translation>
    </message>
    <message>
        <source>%1 ms is not a valid delay</source>
        <translation>%1 ms 不是有效的延迟</translation>
    </message>
    <message>
        <source>allowed: 0 to %1 ms</source>
        <translation>允许：0 到 %1 ms</translation>
    </message>
    <message>
        <source>the link is cut</source>
        <translation>链路已切断</translation>
    </message>
    <message>
        <source>such messages are blocked</source>
        <translation>这类消息已被拦截</translation>
    </message>
    <message>
        <source>this is already the case</source>
        <translation>现在已经是这样了</translation>
    </message>
    <message>
        <source>already has priority %1</source>
        <translation>的优先级已经是 %1</translation>
    </message>
    <message>
        <source>priority %1</source>
        <translation>优先级 %1</translation>
    </message>
    <message>
        <source>the configuration has changed already: with two rules for when a change takes effect, servers could form majorities that do not overlap</source>
        <translation>配置已经变更过：如果变更何时生效有两套规则，服务器可能形成互不相交的多数派</translation>
    </message>
    <message>
        <source>only a joint configuration can be left</source>
        <translation>只有处于联合配置时才能退出</translation>
    </message>
    <message>
        <source>a key has 1 to 256 bytes</source>
        <translation>键的长度为 1 到 256 字节</translation>
    </message>
    <message>
        <source>has no room on its disk</source>
        <translation>的磁盘已没有空间</translation>
    </message>
    <message>
        <source>has no applied entries left in its log</source>
        <translation>的日志中已没有应用过的条目</translation>
    </message>
    <message>
        <source>already leads</source>
        <translation>已经是领导者</translation>
    </message>
    <message>
        <source>is not a voter, so it cannot lead</source>
        <translation>不是投票成员，不能担任领导者</translation>
    </message>
    <message>
        <source>is already transferring its leadership</source>
        <translation>已经在转移领导权</translation>
    </message>
    <message>
        <source>a clock cannot run this fast or this slowly</source>
        <translation>时钟不能走得这么快或这么慢</translation>
    </message>
    <message>
        <source>allowed: 0.01 to 100</source>
        <translation>允许：0.01 到 100</translation>
    </message>
    <message>
        <source>%1 ms is too far</source>
        <translation>%1 ms 太多了</translation>
    </message>
    <message>
        <source>allowed: at most %1 ms, ahead or back</source>
        <translation>允许：向前或向后最多 %1 ms</translation>
    </message>
    <message>
        <source>only a slow disk takes longer</source>
        <translation>只有慢磁盘才会多花时间</translation>
    </message>
    <message>
        <source>allowed only with the state slow</source>
        <translation>仅在状态为 slow 时允许</translation>
    </message>
    <message>
        <source>a write cannot take %1 to %2 ms longer</source>
        <translation>一次写入不能多花 %1 到 %2 ms</translation>
    </message>
    <message>
        <source>allowed: 0 to %1 ms, the lower one first</source>
        <translation>允许：0 到 %1 ms，较小的值在前</translation>
    </message>
    <message>
        <source>its disk is already ok</source>
        <translation>的磁盘本来就正常</translation>
    </message>
    <message>
        <source>its disk is already slow</source>
        <translation>的磁盘已经变慢了</translation>
    </message>
    <message>
        <source>its disk is already full</source>
        <translation>的磁盘已经满了</translation>
    </message>
    <message>
        <source>a %1 cannot be injected</source>
        <translation>不能注入 %1</translation>
    </message>
    <message>
        <source>%1&apos;s log ends at index %2</source>
        <translation>%1 的日志止于索引 %2</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>nothing is reported</source>
        <translation>没有报告任何内容</translation>
    </message>
    <message>
        <source>client %1 is already waiting for an answer</source>
        <translation>客户端 %1 已经在等待回复</translation>
    </message>
    <message>
        <source>client %1 has asked for nothing</source>
        <translation>客户端 %1 没有发出过请求</translation>
    </message>
    <message>
        <source>is not a guest: its state follows from the run</source>
        <translation>不是外来服务器：它的状态由运行决定</translation>
    </message>
    <message>
        <source>message %1 is not in flight to this server</source>
        <translation>消息 %1 不在发往这台服务器的途中</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>索引 %1</translation>
    </message>
    <message>
        <source>this cannot be done to a server</source>
        <translation>不能对服务器执行此操作</translation>
    </message>
    <message>
        <source>there is no guest</source>
        <translation>没有外来服务器</translation>
    </message>
    <message>
        <source>cannot go on: its %1 is unknown</source>
        <translation>无法继续：它的 %1 未知</translation>
    </message>
    <message>
        <source>allowed: %1 to %2; terms never decrease along a log</source>
        <translation>允许：%1 到 %2；日志中的任期不会变小</translation>
    </message>
    <message>
        <source>this option is off</source>
        <translation>该选项已关闭</translation>
    </message>
    <message>
        <source>there can be no server %1</source>
        <translation>不可能有服务器 %1</translation>
    </message>
    <message>
        <source>allowed: numbers from 1 to %1, and %2 servers</source>
        <translation>允许：1 到 %1 的编号，最多 %2 台服务器</translation>
    </message>
    <message>
        <source>is stopped; restart it first</source>
        <translation>已停止；请先重启它</translation>
    </message>
    <message>
        <source>is paused; resume it first</source>
        <translation>已暂停；请先恢复它</translation>
    </message>
    <message>
        <source>has no link to itself</source>
        <translation>没有通往自己的链路</translation>
    </message>
    <message>
        <source>the election timers are manual</source>
        <translation>选举计时器设为手动</translation>
    </message>
    <message>
        <source>these servers run elsewhere</source>
        <translation>这些服务器在别处运行</translation>
    </message>
    <message>
        <source>allowed once they are taken over</source>
        <translation>接管之后才允许</translation>
    </message>
    <message>
        <source>message %1 is no longer in flight</source>
        <translation>消息 %1 已不在途中</translation>
    </message>
    <message>
        <source>no such message is in flight</source>
        <translation>没有这样的在途消息</translation>
    </message>
    <message>
        <source>submit “%2” to %1</source>
        <translation>向 %1 发送“%2”</translation>
    </message>
    <message>
        <source>read %1 from %2</source>
        <translation>从 %2 读取 %1</translation>
    </message>
    <message>
        <source>no server votes</source>
        <translation>没有参与投票的服务器</translation>
    </message>
    <message>
        <source>allowed: at least one voting server</source>
        <translation>允许：至少一台参与投票的服务器</translation>
    </message>
    <message>
        <source>%1 is not a server number</source>
        <translation>%1 不是服务器编号</translation>
    </message>
    <message>
        <source>there are two servers %1</source>
        <translation>有两台服务器都是 %1</translation>
    </message>
    <message>
        <source>the key &quot;%1&quot; or its value is too long or empty</source>
        <translation>键“%1”或它的值太长或为空</translation>
    </message>
    <message>
        <source>allowed: 1 to %1 bytes</source>
        <translation>允许：1 到 %1 字节</translation>
    </message>
    <message>
        <source>commitIndex %1</source>
        <translation>commitIndex %1</translation>
    </message>
    <message>
        <source>allowed: from the snapshot&apos;s end, %1, to the log&apos;s end, %2</source>
        <translation>允许：从快照末尾 %1 到日志末尾 %2</translation>
    </message>
    <message>
        <source>index %1 of term %2 cannot be committed: it is held by %3 of the %4 voters</source>
        <translation>任期 %2 的索引 %1 不可能已提交：%4 个投票成员中只有 %3 个持有它</translation>
    </message>
    <message>
        <source>allowed: what a majority of the voters holds</source>
        <translation>允许：投票成员的多数派所持有的条目</translation>
    </message>
    <message>
        <source>term %1 after term %2; terms never decrease</source>
        <translation>任期 %2 之后出现了任期 %1；任期不会变小</translation>
    </message>
    <message>
        <source>allowed: from the log&apos;s last term, %1, to %2</source>
        <translation>允许：从日志最后的任期 %1 到 %2</translation>
    </message>
    <message>
        <source>allowed: 1 to %1, or null</source>
        <translation>允许：1 到 %1，或 null</translation>
    </message>
    <message>
        <source>S%1 and S%2 both have index %3 of term %4, but their logs differ up to there</source>
        <translation>S%1 和 S%2 在索引 %3 处都有任期 %4 的条目，但到此为止的日志并不相同</translation>
    </message>
    <message>
        <source>the seed %1 is too large</source>
        <translation>种子 %1 太大</translation>
    </message>
    <message>
        <source>apply what is reported of %1</source>
        <translation>采用关于 %1 的报告</translation>
    </message>
    <message>
        <source>take over %1</source>
        <translation>接管 %1</translation>
    </message>
    <message>
        <source>%1 commands per second</source>
        <translation>每秒 %1 条命令</translation>
    </message>
    <message>
        <source>%1 clients</source>
        <translation>%1 个客户端</translation>
    </message>
    <message>
        <source>%1 ms from an answer to the next command</source>
        <translation>收到回复后隔 %1 ms 发送下一条命令</translation>
    </message>
    <message>
        <source>%1 reads and %2 compares per hundred commands</source>
        <translation>每百条命令中有 %1 次读取和 %2 次比较</translation>
    </message>
    <message>
        <source>allowed: together at most 100</source>
        <translation>允许：合计最多 100</translation>
    </message>
    <message>
        <source>%1 keys</source>
        <translation>%1 个键</translation>
    </message>
    <message>
        <source>transfer leadership to %1</source>
        <translation>将领导权转移给 %1</translation>
    </message>
    <message>
        <source>change the voters to %1</source>
        <translation>将投票成员改为 %1</translation>
    </message>
    <message>
        <source>add %1</source>
        <translation>添加 %1</translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>promote %1</source>
        <translation>提升 %1</translation>
    </message>
    <message>
        <source>leave the joint configuration</source>
        <translation>退出联合配置</translation>
    </message>
    <message>
        <source>cut %1–%2%3</source>
        <translation>切断 %1–%2%3</translation>
    </message>
    <message>
        <source>heal %1–%2%3</source>
        <translation>修复 %1–%2%3</translation>
    </message>
    <message>
        <source>heal all links</source>
        <translation>修复所有链路</translation>
    </message>
    <message>
        <source>block %1 from %2 to %3</source>
        <translation>拦截 %2 发给 %3 的 %1</translation>
    </message>
    <message>
        <source>unblock %1 from %2 to %3</source>
        <translation>放行 %2 发给 %3 的 %1</translation>
    </message>
    <message>
        <source>drop %1</source>
        <translation>丢弃 %1</translation>
    </message>
    <message>
        <source>delay %1 by %5</source>
        <translation>将 %1 延迟 %5</translation>
    </message>
    <message>
        <source>duplicate %1</source>
        <translation>复制 %1</translation>
    </message>
    <message>
        <source>deliver %1 now</source>
        <translation>立即送达 %1</translation>
    </message>
    <message>
        <source>send %1 from %2 to %3</source>
        <translation>从 %2 向 %3 发送 %1</translation>
    </message>
    <message>
        <source>stop %1</source>
        <translation>停止 %1</translation>
    </message>
    <message>
        <source>restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>pause %1</source>
        <translation>暂停 %1</translation>
    </message>
    <message>
        <source>resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>trigger the election timeout of %1</source>
        <translation>触发 %1 的选举超时</translation>
    </message>
    <message>
        <source>send heartbeats from %1</source>
        <translation>让 %1 发送心跳</translation>
    </message>
    <message>
        <source>align the election timers</source>
        <translation>对齐选举计时器</translation>
    </message>
    <message>
        <source>spread the election timers</source>
        <translation>错开选举计时器</translation>
    </message>
    <message>
        <source>take a snapshot on %1</source>
        <translation>在 %1 上生成快照</translation>
    </message>
    <message>
        <source>set the clock of %1</source>
        <translation>设置 %1 的时钟</translation>
    </message>
    <message>
        <source>set the disk of %1 to “%2”</source>
        <translation>将 %1 的磁盘设为“%2”</translation>
    </message>
    <message>
        <source>set the priority of %1 to %2</source>
        <translation>将 %1 的优先级设为 %2</translation>
    </message>
    <message>
        <source>change the timing</source>
        <translation>修改时间参数</translation>
    </message>
    <message>
        <source>change the options</source>
        <translation>修改选项</translation>
    </message>
    <message>
        <source>set random faults to %1</source>
        <translation>将随机故障设为 %1</translation>
    </message>
    <message>
        <source>set the load to %1</source>
        <translation>将负载设为 %1</translation>
    </message>
    <message>
        <source>leave a rule out: %1</source>
        <translation>省去一条规则：%1</translation>
    </message>
    <message>
        <source>%1 to %2 ms is not a range</source>
        <translation>%1 到 %2 ms 不是有效的范围</translation>
    </message>
    <message>
        <source>allowed: from %1 to %2 ms, the lower end first</source>
        <translation>允许：%1 到 %2 ms，下限在前</translation>
    </message>
    <message>
        <source>%1 in a million is more than 100 %</source>
        <translation>百万分之 %1 超过了 100%</translation>
    </message>
    <message>
        <source>allowed: 0 to 1,000,000</source>
        <translation>允许：0 到 1,000,000</translation>
    </message>
    <message>
        <source>%1 per minute</source>
        <translation>每分钟 %1 次</translation>
    </message>
    <message>
        <source>Cannot be told: %1 seems to be a second leader of term %2, beside the one at line %3.</source>
        <translation>无法判断：%1 似乎是任期 %2 的第二个领导者，另一个在第 %3 行。</translation>
    </message>
    <message>
        <source>Cannot be told: %1 seems to vote twice in term %2, first at line %3.</source>
        <translation>无法判断：%1 似乎在任期 %2 投了两次票，第一次在第 %3 行。</translation>
    </message>
    <message>
        <source>Cannot be told: %1 seems to have forgotten term %2, which it was in at line %3.</source>
        <translation>无法判断：%1 似乎忘记了任期 %2，而它在第 %3 行已处于该任期。</translation>
    </message>
    <message>
        <source>Another run may have begun in between. To settle it, print a line when a server starts.</source>
        <translation>中间可能开始了另一次运行。要弄清楚，请在服务器启动时打印一行。</translation>
    </message>
    <message>
        <source>Two servers may have the same name. To settle it, print the group on each line, and nothing after a server is killed.</source>
        <translation>可能有两台服务器同名。要弄清楚，请在每一行打印所属的组，且服务器被终止后不要再打印。</translation>
    </message>
    <message>
        <source>One of the two lines names no term. To settle it, print the term there.</source>
        <translation>两行中有一行没有写明任期。要弄清楚，请在那里打印任期。</translation>
    </message>
    <message>
        <source>One of the two lines names no server. To settle it, print the server there.</source>
        <translation>两行中有一行没有写明服务器。要弄清楚，请在那里打印服务器。</translation>
    </message>
    <message>
        <source>A line may have been printed before or after what it describes. To settle it, print role, term and vote at each change, while you hold the lock.</source>
        <translation>某一行的打印时间可能早于或晚于它描述的事情。要弄清楚，请在每次变化时持锁打印角色、任期和投票。</translation>
    </message>
    <message>
        <source>%1 and %2 both hold an entry of term %3 at index %4, but differ at index %5: term %6 and term %7.</source>
        <translation>%1 和 %2 在索引 %4 处都有任期 %3 的条目，在索引 %5 处却不一致：任期 %6 和任期 %7。</translation>
    </message>
    <message>
        <source>%1 leads term %2 without entry %3, which %4 committed at line %5.</source>
        <translation>%1 是任期 %2 的领导者，却缺少条目 %3，而 %4 已在第 %5 行提交了它。</translation>
    </message>
    <message>
        <source>%1 commits entry %2 of term %3: for %4 it was one of term %5 at line %6.</source>
        <translation>%1 提交的条目 %2 属于任期 %3：而 %4 在第 %6 行提交的属于任期 %5。</translation>
    </message>
    <message>
        <source>%1 applies entry %2 of term %3: for %4 it was one of term %5 at line %6.</source>
        <translation>%1 应用的条目 %2 属于任期 %3：而 %4 在第 %6 行的那个属于任期 %5。</translation>
    </message>
    <message>
        <source>%1 deletes its entries from index %2 on: it had committed up to index %3 at line %4.</source>
        <translation>%1 删除了索引 %2 及之后的条目：而在第 %4 行，它已提交到索引 %3。</translation>
    </message>
    <message>
        <source>%1 comes back in term %2: it was in term %3 at line %4.</source>
        <translation>%1 重启后处于任期 %2：而在第 %4 行，它已处于任期 %3。</translation>
    </message>
    <message>
        <source>%1 goes back to term %2: it was in term %3 at line %4.</source>
        <translation>%1 退回到任期 %2：而在第 %4 行，它已处于任期 %3。</translation>
    </message>
    <message>
        <source>%1 comes back without entry %2: its log had it at line %3.</source>
        <translation>%1 重启后丢了条目 %2：在第 %3 行，它的日志中还有这个条目。</translation>
    </message>
    <message>
        <source>%1 keeps entry %2 of term %3: its leader %4 has one of term %5 there.</source>
        <translation>%1 保留着任期 %3 的条目 %2：而它的领导者 %4 在该处的条目属于任期 %5。</translation>
    </message>
    <message>
        <source>%1 comes back without its vote in term %2: it voted for %3 at line %4.</source>
        <translation>%1 重启后丢了任期 %2 的投票记录：它在第 %4 行投给了 %3。</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3: it voted for %4 at line %5.</source>
        <translation>%1 在任期 %3 投票给 %2：而它在第 %5 行已经投给了 %4。</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3: the log of %2 ends at index %4 of term %5, its own at index %6 of term %7.</source>
        <translation>%1 在任期 %3 投票给 %2：%2 的日志止于任期 %5 的索引 %4，它自己的止于任期 %7 的索引 %6。</translation>
    </message>
    <message>
        <source>%1 leads as soon as it is back: every server begins as a follower.</source>
        <translation>%1 一重启就是领导者：每台服务器都应以跟随者身份启动。</translation>
    </message>
    <message>
        <source>%1 is a candidate as soon as it is back: every server begins as a follower.</source>
        <translation>%1 一重启就是候选人：每台服务器都应以跟随者身份启动。</translation>
    </message>
    <message>
        <source>%1 leads term %2: %3 has led it since line %4.</source>
        <translation>%1 是任期 %2 的领导者：而 %3 从第 %4 行起就是该任期的领导者。</translation>
    </message>
    <message>
        <source>%1 leads term %2: %3 of %4 servers voted for others.</source>
        <translation>%1 是任期 %2 的领导者：而 %4 台服务器中有 %3 台投票给了别人。</translation>
    </message>
    <message>
        <source>%1 goes back to commitIndex %2: it was %3 at line %4.</source>
        <translation>%1 把 commitIndex 退回到 %2：在第 %4 行它还是 %3。</translation>
    </message>
    <message>
        <source>%1 has committed up to index %2: its log ends at index %3.</source>
        <translation>%1 已提交到索引 %2：而它的日志只到索引 %3。</translation>
    </message>
    <message>
        <source>%1 commits index %2: that is of term %3, and it leads term %4.</source>
        <translation>%1 提交了索引 %2：该条目属于任期 %3，而它是任期 %4 的领导者。</translation>
    </message>
    <message>
        <source>%1 has applied up to index %2: its commitIndex is %3.</source>
        <translation>%1 已应用到索引 %2：而它的 commitIndex 是 %3。</translation>
    </message>
    <message>
        <source>(it conflicts with line %1).</source>
        <translation>（与第 %1 行冲突）。</translation>
    </message>
    <message>
        <source>A read of %1 lacks %2, which was appended at line %3.</source>
        <translation>对 %1 的一次读取缺少 %2，而它已在第 %3 行追加。</translation>
    </message>
    <message>
        <source>No leader for long: %1 campaigned %2 times and won no majority.</source>
        <translation>长时间没有领导者：%1 参选了 %2 次，都没有得到多数派的支持。</translation>
    </message>
    <message>
        <source>No leader for long: %1 campaigned in terms %2 to %3 and won no majority.</source>
        <translation>长时间没有领导者：%1 在任期 %2 到 %3 参选，都没有得到多数派的支持。</translation>
    </message>
    <message>
        <source>No leader for %4 s: %1 campaigned in terms %2 to %3 and won no majority.</source>
        <translation>已有 %4 s 没有领导者：%1 在任期 %2 到 %3 参选，都没有得到多数派的支持。</translation>
    </message>
    <message>
        <source>.</source>
        <extracomment>The sign between a number and its decimals: &quot;12.5&quot;</extracomment>
        <translation>.</translation>
    </message>
    <message>
        <source>It</source>
        <translation>它</translation>
    </message>
    <message>
        <source>The answer is a run that leads to these logs, or the rule that forbids them. It is about Raft as in Figure 2, with fixed members.</source>
        <translation>答案要么是一次产生这些日志的运行，要么是禁止它们出现的规则。这里针对的是图 2 中的 Raft，成员固定不变。</translation>
    </message>
    <message>
        <source>a trace for etcd&apos;s model has to begin where the run begins</source>
        <translation>用于 etcd 模型的轨迹必须从运行的起点开始</translation>
    </message>
    <message>
        <source>this is too fast for a GIF</source>
        <translation>这个速度对 GIF 来说太快了</translation>
    </message>
    <message>
        <source>a video is measured in pixels</source>
        <translation>视频的尺寸以像素为单位</translation>
    </message>
    <message>
        <source>not a valid size for a picture on paper</source>
        <translation>这不是有效的纸面图片尺寸</translation>
    </message>
    <message>
        <source>allowed: %1 to %2 mm wide, and at most %2 mm high</source>
        <translation>允许：宽 %1 到 %2 mm，高最多 %2 mm</translation>
    </message>
    <message>
        <source>a page is for screens</source>
        <translation>网页只用于屏幕</translation>
    </message>
    <message>
        <source>allowed: light, dark</source>
        <translation>允许：light、dark</translation>
    </message>
    <message>
        <source>this is for data files</source>
        <translation>此项用于数据文件</translation>
    </message>
    <message>
        <source>allowed for a video: story, everything</source>
        <translation>视频允许：story、everything</translation>
    </message>
    <message>
        <source>this is for videos</source>
        <translation>此项用于视频</translation>
    </message>
    <message>
        <source>allowed for data: events, clients, states, etcd</source>
        <translation>数据允许：events（事件）、clients（客户端）、states（状态）、etcd</translation>
    </message>
    <message>
        <source>a story gives each text and event its own time</source>
        <translation>故事模式会为每段文字和每个事件单独安排时长</translation>
    </message>
    <message>
        <source>allowed with it: --length or --speed</source>
        <translation>允许与它一起使用：--length 或 --speed</translation>
    </message>
    <message>
        <source>%1 is not a valid video size</source>
        <translation>%1 不是有效的视频尺寸</translation>
    </message>
    <message>
        <source>allowed: even numbers, from 160x90 to %1</source>
        <translation>允许：偶数，从 160x90 到 %1</translation>
    </message>
    <message>
        <source>%1 is not a valid picture size</source>
        <translation>%1 不是有效的图片尺寸</translation>
    </message>
    <message>
        <source>allowed: %1 to %2 pixels wide, and at most %2 high</source>
        <translation>允许：宽 %1 到 %2 像素，高最多 %2 像素</translation>
    </message>
    <message>
        <source>the stretch has no bookmarks</source>
        <translation>这一段没有书签</translation>
    </message>
    <message>
        <source>allowed: a picture for each event</source>
        <translation>允许：每个事件一张图片</translation>
    </message>
    <message>
        <source>these would be %1 pictures</source>
        <translation>这样会有 %1 张图片</translation>
    </message>
    <message>
        <source>allowed: the name of one branch</source>
        <translation>允许：一个分支的名称</translation>
    </message>
    <message>
        <source>a storyboard is as large as its paper</source>
        <translation>分镜的大小由纸张决定</translation>
    </message>
    <message>
        <source>allowed with --from and --to at the same moment</source>
        <translation>仅在 --from 和 --to 是同一时刻时允许</translation>
    </message>
    <message>
        <source>the name does not say what kind of file this is</source>
        <translation>从名称看不出这是哪种文件</translation>
    </message>
    <message>
        <source>allowed endings: %1</source>
        <translation>允许的扩展名：%1</translation>
    </message>
    <message>
        <source>charts are exported on their own</source>
        <translation>图表需要单独导出</translation>
    </message>
    <message>
        <source>allowed endings: .png, .svg, .pdf</source>
        <translation>允许的扩展名：.png、.svg、.pdf</translation>
    </message>
    <message>
        <source>the export was cancelled</source>
        <translation>导出已取消</translation>
    </message>
    <message>
        <source>there is no branch &quot;%1&quot;</source>
        <translation>没有分支“%1”</translation>
    </message>
    <message>
        <source>this is before the start</source>
        <translation>这个时刻早于起点</translation>
    </message>
    <message>
        <source>allowed: a later moment</source>
        <translation>允许：更晚的时刻</translation>
    </message>
    <message>
        <source>the run ends before that</source>
        <translation>运行在那之前就结束了</translation>
    </message>
    <message>
        <source>allowed: up to #%1</source>
        <translation>允许：最晚到 #%1</translation>
    </message>
    <message>
        <source>The cluster cannot run here. It needs JavaScript, WebAssembly and at least Safari 16.4, Firefox 113 or Chrome 103.</source>
        <translation>集群无法在这里运行。它需要 JavaScript 和 WebAssembly，浏览器至少为 Safari 16.4、Firefox 113 或 Chrome 103。</translation>
    </message>
    <message>
        <source>A file preview, as on an iPad, runs no JavaScript: ask the sender for a link to this page, and open that. In a browser, turn JavaScript on, or update the browser.</source>
        <translation>iPad 等设备上的文件预览不会运行 JavaScript：请向发送者索要本页面的链接，再打开链接。如果是在浏览器中，请启用 JavaScript 或升级浏览器。</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>What is shown</source>
        <translation>画面内容</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>A command for the key-value store</source>
        <translation>发给键值存储的命令</translation>
    </message>
    <message>
        <source>Submit</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>If no file appears, the page around this one does not allow it. Open this page by itself, or let the frame have sandbox=&quot;allow-scripts allow-downloads&quot;.</source>
        <translation>如果没有出现文件，说明外层网页不允许下载。请单独打开本页面，或者给框架加上 sandbox=&quot;allow-scripts allow-downloads&quot;。</translation>
    </message>
    <message>
        <source>See and understand the Raft consensus protocol: a whole cluster, lessons and scenarios, in your browser.</source>
        <translation>看懂 Raft 共识协议：完整的集群、课程和场景，都在你的浏览器里。</translation>
    </message>
    <message>
        <source>there is not enough memory for that many pixels</source>
        <translation>内存不足以容纳这么多像素</translation>
    </message>
    <message>
        <source>allowed: a smaller picture, or .svg</source>
        <translation>允许：更小的图片，或 .svg</translation>
    </message>
    <message>
        <source>Search in titles and texts</source>
        <translation>搜索标题和正文</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>A place in a file, and what is wrong there</extracomment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>浅色或深色</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Open a file…</source>
        <translation>打开文件…</translation>
    </message>
    <message>
        <source>Learn</source>
        <translation>学习</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Lesson %1</source>
        <translation>第 %1 课</translation>
    </message>
    <message>
        <source>Next lesson: %1</source>
        <translation>下一课：%1</translation>
    </message>
    <message>
        <source>Challenges</source>
        <translation>挑战</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Scenarios</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Works without a network: everything is in this page, and your progress stays on this device.</source>
        <translation>无需联网：所有内容都在本页面中，学习进度保存在这台设备上。</translation>
    </message>
    <message>
        <source>Works without a network. This browser does not let the page keep your progress.</source>
        <translation>无需联网。此浏览器不允许页面保存你的学习进度。</translation>
    </message>
    <message>
        <source>Nothing found.</source>
        <translation>没有找到。</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>about %1 minutes</source>
        <translation>约 %1 分钟</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Features</source>
        <translation>功能</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Commands per second</source>
        <translation>每秒命令数</translation>
    </message>
    <message>
        <source>Random faults</source>
        <translation>随机故障</translation>
    </message>
    <message>
        <source>This cannot be opened: %1</source>
        <translation>无法打开：%1</translation>
    </message>
    <message>
        <source>it is too large</source>
        <translation>内容太大</translation>
    </message>
    <message>
        <source>A shared run</source>
        <translation>分享的运行记录</translation>
    </message>
    <message>
        <source>Share</source>
        <translation>分享</translation>
    </message>
    <message>
        <source>Save as a file</source>
        <translation>保存为文件</translation>
    </message>
    <message>
        <source>Link copied. It contains the whole run.</source>
        <translation>链接已复制，其中包含完整的运行记录。</translation>
    </message>
    <message>
        <source>Run copied as text. Paste it into any Raftarium page to open it.</source>
        <translation>运行记录已复制为文本。粘贴到任意 Raftarium 页面即可打开。</translation>
    </message>
    <message>
        <source>The browser does not let the page copy. Copy this yourself:</source>
        <translation>浏览器不允许页面复制。请手动复制以下内容：</translation>
    </message>
    <message>
        <source>Link copied. It opens the lesson at this step.</source>
        <translation>链接已复制。它会打开课程的这一步。</translation>
    </message>
    <message>
        <source>Copied. Paste it into any Raftarium page to open the lesson at this step.</source>
        <translation>已复制。粘贴到任意 Raftarium 页面，即可打开课程的这一步。</translation>
    </message>
    <message>
        <source>Save the run as a file</source>
        <translation>将运行记录保存为文件</translation>
    </message>
    <message>
        <source>Send the link…</source>
        <translation>发送链接…</translation>
    </message>
    <message>
        <source>the link is incomplete or damaged; copy all of it again</source>
        <translation>链接不完整或已损坏；请重新完整复制</translation>
    </message>
    <message>
        <source>there is no lesson %1; allowed: 1 to %2</source>
        <translation>没有第 %1 课；允许：1 到 %2</translation>
    </message>
    <message>
        <source>there is no scenario “%1”; the first page lists them all</source>
        <translation>没有场景“%1”；首页列出了所有场景</translation>
    </message>
    <message>
        <source>this browser has not kept that run; “Share” makes a link that works everywhere</source>
        <translation>此浏览器没有保存那次运行；用“分享”生成的链接在哪里都能打开</translation>
    </message>
    <message>
        <source>The browser has no room to keep this run, so a reload would lose it. “Share” can save it as a file.</source>
        <translation>浏览器没有空间保存本次运行，刷新后就会丢失。可以用“分享”把它保存为文件。</translation>
    </message>
    <message>
        <source>Your runs</source>
        <translation>你的运行记录</translation>
    </message>
    <message>
        <source>Continue your run: %1</source>
        <translation>继续你的运行：%1</translation>
    </message>
    <message>
        <source>This browser keeps the run with its branches, at the moment where you left it.</source>
        <translation>此浏览器保存着这次运行及其分支，停在你离开的那一刻。</translation>
    </message>
    <message>
        <source>Delete this run</source>
        <translation>删除这次运行</translation>
    </message>
    <message>
        <source>Cluster of %1</source>
        <translation>%1 台服务器的集群</translation>
    </message>
    <message>
        <source>Install as an app</source>
        <translation>安装为应用</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Your log</source>
        <translation>你的日志</translation>
    </message>
    <message>
        <source>Log format…</source>
        <translation>日志格式…</translation>
    </message>
    <message>
        <source>Read with the log format that you defined.</source>
        <translation>已按你定义的日志格式读取。</translation>
    </message>
    <message>
        <source>Open this file together with the log whose lines it explains.</source>
        <translation>请把这个文件和它所解释的日志一起打开。</translation>
    </message>
    <message>
        <source>What lines mean</source>
        <translation>各行的含义</translation>
    </message>
    <message>
        <source>lines</source>
        <translation>行数</translation>
    </message>
    <message>
        <source>of this kind</source>
        <translation>这一类的示例</translation>
    </message>
    <message>
        <source>say</source>
        <translation>含义</translation>
    </message>
    <message>
        <source>Edit expression</source>
        <translation>编辑表达式</translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation>正则表达式</translation>
    </message>
    <message>
        <source>Previous run</source>
        <translation>上一次运行</translation>
    </message>
    <message>
        <source>Next run</source>
        <translation>下一次运行</translation>
    </message>
    <message>
        <source>Still missing</source>
        <translation>仍然缺少</translation>
    </message>
    <message>
        <source>Save mapping…</source>
        <translation>保存映射…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Show the run</source>
        <translation>显示运行过程</translation>
    </message>
    <message>
        <source>Next wrong step</source>
        <translation>下一个出错的步骤</translation>
    </message>
    <message>
        <source>Figure 2</source>
        <translation>图 2</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>安全性</translation>
    </message>
    <message>
        <source>Space-time</source>
        <translation>时空图</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>还没有发生任何事。</translation>
    </message>
    <message>
        <source>Choose a server.</source>
        <translation>请选择一台服务器。</translation>
    </message>
    <message>
        <source>No client has asked for anything yet.</source>
        <translation>还没有客户端发出过请求。</translation>
    </message>
    <message>
        <source>Go there</source>
        <translation>跳转</translation>
    </message>
    <message>
        <source>✓ safe</source>
        <translation>✓ 安全</translation>
    </message>
    <message>
        <source>✗ broken</source>
        <translation>✗ 已违反</translation>
    </message>
    <message>
        <source>Cluster…</source>
        <translation>集群…</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>全部修复</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Run until…</source>
        <translation>运行到…</translation>
    </message>
    <message>
        <source>An election begins</source>
        <translation>选举开始</translation>
    </message>
    <message>
        <source>The leadership changes</source>
        <translation>领导者更换</translation>
    </message>
    <message>
        <source>An entry is committed</source>
        <translation>有条目被提交</translation>
    </message>
    <message>
        <source>A client gets an answer</source>
        <translation>客户端收到回复</translation>
    </message>
    <message>
        <source>A server stops, or a message or a link is lost</source>
        <translation>服务器停止、消息丢失或链路中断</translation>
    </message>
    <message>
        <source>A log deletes entries</source>
        <translation>日志删除条目</translation>
    </message>
    <message>
        <source>That will not happen soon.</source>
        <translation>短时间内不会发生这种情况。</translation>
    </message>
    <message>
        <source>Draw a line between the servers.</source>
        <translation>在服务器之间画一条线。</translation>
    </message>
    <message>
        <source>A command for the leader</source>
        <translation>发给领导者的命令</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>All lessons and scenarios</source>
        <translation>全部课程和场景</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>快捷键</translation>
    </message>
    <message>
        <source>Stop searching</source>
        <translation>停止搜索</translation>
    </message>
    <message>
        <source>You stopped the search.</source>
        <translation>你停止了搜索。</translation>
    </message>
    <message>
        <source>The search stopped after %1 seconds, the limit on this page.</source>
        <translation>搜索在 %1 秒后停止，这是本页面的上限。</translation>
    </message>
    <message>
        <source>The search failed: %1</source>
        <translation>搜索失败：%1</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>演示给我看</translation>
    </message>
    <message>
        <source>%1 wins</source>
        <translation>%1 当选</translation>
    </message>
    <message>
        <source>proof</source>
        <translation>证明</translation>
    </message>
    <message>
        <source>Write the terms of the entries, one line for each server.</source>
        <translation>写出各条目的任期，每台服务器一行。</translation>
    </message>
    <message>
        <source>Figure 7</source>
        <translation>图 7</translation>
    </message>
    <message>
        <source>The logs now</source>
        <translation>当前的日志</translation>
    </message>
    <message>
        <source>Start with these logs</source>
        <translation>从这些日志开始</translation>
    </message>
    <message>
        <source>Your logs</source>
        <translation>你的日志</translation>
    </message>
    <message>
        <source>“Show me” and “Start with these logs” replace the present run with a new cluster.</source>
        <translation>“演示给我看”和“从这些日志开始”会用新的集群替换当前的运行。</translation>
    </message>
    <message>
        <source>play or pause</source>
        <translation>播放或暂停</translation>
    </message>
    <message>
        <source>one event forward or back</source>
        <translation>前进或后退一个事件</translation>
    </message>
    <message>
        <source>to the next interesting event</source>
        <translation>跳到下一个值得关注的事件</translation>
    </message>
    <message>
        <source>choose a server</source>
        <translation>选择服务器</translation>
    </message>
    <message>
        <source>stop or restart it</source>
        <translation>停止或重启它</translation>
    </message>
    <message>
        <source>let its election timer run out</source>
        <translation>让它的选举计时器到期</translation>
    </message>
    <message>
        <source>a command for the leader</source>
        <translation>向领导者发送命令</translation>
    </message>
    <message>
        <source>undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>another branch</source>
        <translation>切换分支</translation>
    </message>
    <message>
        <source>faster or slower</source>
        <translation>加速或减速</translation>
    </message>
    <message>
        <source>the folder cannot be created</source>
        <translation>无法创建文件夹</translation>
    </message>
    <message>
        <source>the storyboard would have %1 pictures</source>
        <translation>分镜将有 %1 张图片</translation>
    </message>
    <message>
        <source>allowed: at most %1; show a shorter stretch</source>
        <translation>允许：最多 %1 张；请选择更短的一段</translation>
    </message>
    <message>
        <source>the video cannot be made small enough</source>
        <translation>视频无法压缩到足够小</translation>
    </message>
    <message>
        <source>show a shorter stretch, or fewer frames per second</source>
        <translation>请选择更短的一段，或降低帧率</translation>
    </message>
    <message>
        <source>this ffmpeg has no encoder for H.264</source>
        <translation>这个 ffmpeg 没有 H.264 编码器</translation>
    </message>
    <message>
        <source>export a .webm instead, or install an ffmpeg with libx264</source>
        <translation>请改为导出 .webm，或安装带 libx264 的 ffmpeg</translation>
    </message>
    <message>
        <source>ffmpeg ended early</source>
        <translation>ffmpeg 提前退出了</translation>
    </message>
    <message>
        <source>To export pages, install clang, lld, esbuild and the WASI libraries for C and C++, and build Raftarium again. “Installing” in the manual names the packages.</source>
        <translation>要导出网页，请安装 clang、lld、esbuild 以及 C 和 C++ 的 WASI 库，然后重新编译 Raftarium。手册的“Installing”一页列出了所需的软件包。</translation>
    </message>
    <message>
        <source>Pages cannot be exported, because building the program for them failed. The file %1 says why.</source>
        <translation>无法导出网页，因为网页所需的程序编译失败。原因见文件 %1。</translation>
    </message>
    <message>
        <source>The program for pages is still being built. The export waits for it, which can take a few minutes.</source>
        <translation>网页所需的程序还在编译。导出会等它完成，可能需要几分钟。</translation>
    </message>
    <message>
        <source>Videos are encoded by ffmpeg, which is not installed here. On Debian and Ubuntu: sudo apt install ffmpeg</source>
        <translation>视频由 ffmpeg 编码，但本机没有安装它。在 Debian 和 Ubuntu 上可运行：sudo apt install ffmpeg</translation>
    </message>
    <message>
        <source>%1</source>
        <translation>%1</translation>
    </message>
    <message>
        <source>this stretch cannot have that length</source>
        <translation>这一段无法做成这个时长</translation>
    </message>
    <message>
        <source>allowed: %1 to %2 seconds</source>
        <translation>允许：%1 到 %2 秒</translation>
    </message>
    <message>
        <source>the video would have more than %1 frames</source>
        <translation>视频将超过 %1 帧</translation>
    </message>
    <message>
        <source>allowed: a higher speed, less time for each event, fewer frames per second, or a shorter stretch</source>
        <translation>允许：提高速度、缩短每个事件的时间、降低帧率，或选择更短的一段</translation>
    </message>
    <message>
        <source>it cannot be written: %1</source>
        <translation>无法写入：%1</translation>
    </message>
    <message>
        <source>this is the file that holds the run itself</source>
        <translation>这个文件正是保存本次运行的文件</translation>
    </message>
    <message>
        <source>allowed: another name</source>
        <translation>允许：换一个名称</translation>
    </message>
    <message>
        <source>there is no such folder</source>
        <translation>没有这个文件夹</translation>
    </message>
    <message>
        <source>Raftarium shows how servers agree, even when some of them fail: a real Raft cluster, in your hands.</source>
        <translation>Raftarium 展示服务器如何在部分成员故障时仍达成一致：一个真正的 Raft 集群，由你掌控。</translation>
    </message>
    <message>
        <source>there is no such scenario</source>
        <translation>没有这个场景</translation>
    </message>
    <message>
        <source>allowed: a file beside the lesson, or a scenario of the program</source>
        <translation>允许：与课程放在一起的文件，或程序自带的场景</translation>
    </message>
    <message>
        <source>“%1” cannot be started: %2.</source>
        <translation>无法启动“%1”：%2。</translation>
    </message>
    <message>
        <source>Its process was ended by signal %1.</source>
        <translation>它的进程被信号 %1 终止。</translation>
    </message>
    <message>
        <source>Its process ended with exit status %1.</source>
        <translation>它的进程已退出，退出状态为 %1。</translation>
    </message>
    <message>
        <source>It wrote a line that cannot be read:</source>
        <translation>它输出了一行无法读取的内容：</translation>
    </message>
    <message>
        <source>(%1).</source>
        <translation>（%1）。</translation>
    </message>
    <message>
        <source>It did not finish its answer within %1 ms, and was ended. A loop that never sleeps does that, or output that is not flushed.</source>
        <translation>它没有在 %1 ms 内完成回复，已被终止。从不休眠的循环或没有刷新的输出都会导致这种情况。</translation>
    </message>
    <message>
        <source>Its last input: %1</source>
        <translation>它最后收到的输入：%1</translation>
    </message>
    <message>
        <source>It printed: %1</source>
        <translation>它打印了：%1</translation>
    </message>
    <message>
        <source>Answer the question first.</source>
        <translation>请先回答问题。</translation>
    </message>
    <message>
        <source>Go to where it was committed</source>
        <translation>跳到提交它的时刻</translation>
    </message>
    <message>
        <source>Go to the event that wrote it</source>
        <translation>跳到写入它的事件</translation>
    </message>
    <message>
        <source>Show all fields</source>
        <translation>显示所有字段</translation>
    </message>
    <message>
        <source>this message</source>
        <translation>这条消息</translation>
    </message>
    <message>
        <source>Delay it by 50 ms</source>
        <translation>延迟 50 ms</translation>
    </message>
    <message>
        <source>Submit a command to %1…</source>
        <translation>向 %1 发送命令…</translation>
    </message>
    <message>
        <source>Let %1&apos;s clock run twice as fast</source>
        <translation>让 %1 的时钟快一倍</translation>
    </message>
    <message>
        <source>Let %1&apos;s clock run half as fast</source>
        <translation>让 %1 的时钟慢一半</translation>
    </message>
    <message>
        <source>Real time</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>%1 of real time</source>
        <translation>实时的 %1</translation>
    </message>
    <message>
        <source>%1 real time</source>
        <translation>实时的 %1</translation>
    </message>
    <message>
        <source>Nothing has happened yet. Press Play.</source>
        <translation>还没有发生任何事。请按“播放”。</translation>
    </message>
    <message>
        <source>Click a server to act on it</source>
        <translation>点击服务器即可操作它</translation>
    </message>
    <message>
        <source>Click a server and stop it. What happens then becomes a branch of its own; this run stays.</source>
        <translation>点击一台服务器并停止它。之后发生的事会成为新的分支，本次运行仍会保留。</translation>
    </message>
    <message>
        <source>Press Play to see how it came to this.</source>
        <translation>按“播放”看看事情是怎么走到这一步的。</translation>
    </message>
    <message>
        <source>Nothing more happens until you act. Election timers are manual: click a server and trigger its election timeout.</source>
        <translation>除非你动手操作，否则不会再发生什么。选举计时器设为手动：点击一台服务器，触发它的选举超时。</translation>
    </message>
    <message>
        <source>Nothing more happens until you act.</source>
        <translation>除非你动手操作，否则不会再发生什么。</translation>
    </message>
    <message>
        <source>The recording ends here. Nothing more happens until you act.</source>
        <translation>记录到此结束。除非你动手操作，否则不会再发生什么。</translation>
    </message>
    <message>
        <source>The recording ends here. Press Play to see what happens next.</source>
        <translation>记录到此结束。按“播放”看看接下来会发生什么。</translation>
    </message>
    <message>
        <source>It has been this way from the beginning.</source>
        <translation>从一开始就是这样。</translation>
    </message>
    <message>
        <source>This page can only be watched.</source>
        <translation>此页面只能观看。</translation>
    </message>
    <message>
        <source>You are on “%2” now; the old future is kept in “%1”.</source>
        <translation>你现在位于“%2”；原来的后续保存在“%1”中。</translation>
    </message>
    <message>
        <source>Undone.</source>
        <translation>已撤销。</translation>
    </message>
    <message>
        <source>Redone.</source>
        <translation>已重做。</translation>
    </message>
    <message>
        <source>The stage is not shown.</source>
        <translation>舞台没有显示。</translation>
    </message>
    <message>
        <source>That line separates nothing: all servers are on the same side of it.</source>
        <translation>这条线什么也没有分开：所有服务器都在同一侧。</translation>
    </message>
    <message>
        <source>How likely is it to survive?</source>
        <translation>它有多大可能保留下来？</translation>
    </message>
    <message>
        <source>Can this entry still be lost?</source>
        <translation>这个条目还可能丢失吗？</translation>
    </message>
    <message>
        <source>Will this entry be committed?</source>
        <translation>这个条目会被提交吗？</translation>
    </message>
    <message>
        <source>Could these logs occur?</source>
        <translation>这些日志可能出现吗？</translation>
    </message>
    <message>
        <source>this question cannot be asked at this moment</source>
        <translation>此刻不能提这个问题</translation>
    </message>
    <message>
        <source>No run found so far</source>
        <translation>目前还没有找到这样的运行</translation>
    </message>
    <message>
        <source>Faults: as in the run</source>
        <translation>故障：与本次运行相同</translation>
    </message>
    <message>
        <source>Faults: %1</source>
        <translation>故障：%1</translation>
    </message>
    <message>
        <source>Assumption</source>
        <translation>假设</translation>
    </message>
    <message>
        <source>the search could not repeat the run up to this moment</source>
        <translation>搜索无法重现截至此刻的运行</translation>
    </message>
    <message>
        <source>Tap a server to act on it</source>
        <translation>轻点服务器即可操作它</translation>
    </message>
    <message>
        <source>Tap a server and stop it. What happens then becomes a branch of its own; this run stays.</source>
        <translation>轻点一台服务器并停止它。之后发生的事会成为新的分支，本次运行仍会保留。</translation>
    </message>
    <message>
        <source>Nothing more happens until you act. Election timers are manual: tap a server and trigger its election timeout.</source>
        <translation>除非你动手操作，否则不会再发生什么。选举计时器设为手动：轻点一台服务器，触发它的选举超时。</translation>
    </message>
    <message>
        <source>Tap a server, or type its number.</source>
        <translation>轻点一台服务器，或输入它的编号。</translation>
    </message>
    <message>
        <source>Tap an entry, or type its index.</source>
        <translation>轻点一个条目，或输入它的索引。</translation>
    </message>
    <message>
        <source>Tap %1 and choose “%2”.</source>
        <translation>轻点 %1，选择“%2”。</translation>
    </message>
    <message>
        <source>Tap the link between %1 and %2, and choose “%3”.</source>
        <translation>轻点 %1 与 %2 之间的链路，选择“%3”。</translation>
    </message>
    <message>
        <source>Tap a server or a link to act on it, then let the cluster play.</source>
        <translation>轻点服务器或链路进行操作，然后让集群继续运行。</translation>
    </message>
    <message>
        <source>Find a line about an election, tap its server and its term, and say what they are.</source>
        <translation>找一行与选举有关的内容，轻点其中的服务器和任期，并说明它们是什么。</translation>
    </message>
    <message>
        <source>Tap a word to say what it is. The picture changes at once.</source>
        <translation>轻点一个词，说明它是什么。画面会立即更新。</translation>
    </message>
    <message>
        <source>not a valid regular expression: %1</source>
        <translation>正则表达式无效：%1</translation>
    </message>
    <message>
        <source>move servers</source>
        <translation>移动服务器</translation>
    </message>
    <message>
        <source>main</source>
        <translation>主分支</translation>
    </message>
    <message>
        <source>branch %1</source>
        <translation>分支 %1</translation>
    </message>
    <message>
        <source>undone %1</source>
        <translation>已撤销 %1</translation>
    </message>
    <message>
        <source>%1 commands</source>
        <translation>%1 条命令</translation>
    </message>
    <message>
        <source>Committed: %1.</source>
        <translation>已提交：%1。</translation>
    </message>
    <message>
        <source>Not committed: %1.</source>
        <translation>未提交：%1。</translation>
    </message>
    <message>
        <source>Lost: %1.</source>
        <translation>已丢失：%1。</translation>
    </message>
    <message>
        <source>No server leads</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>%1 leads term %2</source>
        <translation>%1 是任期 %2 的领导者</translation>
    </message>
    <message>
        <source>%1 and %2 both lead term %3</source>
        <translation>%1 和 %2 都是任期 %3 的领导者</translation>
    </message>
    <message>
        <source>%1 leads term %2, and %3 still leads term %4</source>
        <translation>%1 是任期 %2 的领导者，而 %3 仍是任期 %4 的领导者</translation>
    </message>
    <message>
        <source>%1 is broken</source>
        <translation>违反了 %1</translation>
    </message>
    <message>
        <source>Nothing has happened yet. Press Space to play, or the right arrow key for the first event.</source>
        <translation>还没有发生任何事。按空格键播放，或按右方向键查看第一个事件。</translation>
    </message>
    <message>
        <source>Press Space to play</source>
        <translation>按空格键播放</translation>
    </message>
    <message>
        <source>Line %1 says: %2</source>
        <translation>第 %1 行的内容：%2</translation>
    </message>
    <message>
        <source>The run waits for your answer.</source>
        <translation>运行已暂停，等你回答。</translation>
    </message>
    <message>
        <source>direct</source>
        <translation>直接</translation>
    </message>
    <message>
        <source>Last, at %1 s: %2, %3. Zoom out to see it.</source>
        <translation>最近一次在 %1 s：%2，%3。缩小即可看到。</translation>
    </message>
    <message>
        <source>No client sends a command here. Type a command such as set x 1.</source>
        <translation>这里没有客户端发送命令。输入一条命令试试，例如 set x 1。</translation>
    </message>
    <message>
        <source>no order explains this answer</source>
        <translation>任何顺序都无法解释这个回复</translation>
    </message>
    <message>
        <source>no answer yet</source>
        <translation>尚无回复</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>committed, without an answer</source>
        <translation>已提交，但没有回复</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>no value</source>
        <translation>没有值</translation>
    </message>
    <message>
        <source>not set, it is %1</source>
        <translation>未写入，当前值为 %1</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>会话已过期</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>the network is split</source>
        <translation>网络已分区</translation>
    </message>
    <message>
        <source>Zoom in with the wheel to see single messages.</source>
        <translation>用滚轮放大，即可看到单条消息。</translation>
    </message>
    <message>
        <source>A shorter stretch would show single messages.</source>
        <translation>选择更短的一段，才能显示单条消息。</translation>
    </message>
    <message>
        <source>campaigns</source>
        <translation>参选</translation>
    </message>
    <message>
        <source>steps down</source>
        <translation>退位</translation>
    </message>
    <message>
        <source>commits</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>appends %1</source>
        <translation>追加 %1</translation>
    </message>
    <message>
        <source>holds %1</source>
        <translation>持有 %1</translation>
    </message>
    <message>
        <source>commits, too</source>
        <translation>也提交</translation>
    </message>
    <message>
        <source>loses %1</source>
        <translation>丢失 %1</translation>
    </message>
    <message>
        <source>pauses</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>runs again</source>
        <translation>恢复运行</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>Repair</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>Do it for me</source>
        <translation>替我完成</translation>
    </message>
    <message>
        <source>Play with this cluster</source>
        <translation>自由操作这个集群</translation>
    </message>
    <message>
        <source>Open the whole program</source>
        <translation>打开完整程序</translation>
    </message>
    <message>
        <source>Lesson 1</source>
        <translation>第 1 课</translation>
    </message>
    <message>
        <source>Break a rule</source>
        <translation>破坏一条规则</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>filled, with a crown</source>
        <translation>实心，带王冠</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>候选人</translation>
    </message>
    <message>
        <source>dashed, with a mark for each vote</source>
        <translation>虚线，每得一票多一个标记</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>smaller: it follows the log, and has no vote</source>
        <translation>较小：同步日志，但没有投票权</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>keeps term, vote and log on its disk</source>
        <translation>任期、投票和日志仍在磁盘上</translation>
    </message>
    <message>
        <source>Selected</source>
        <translation>已选中</translation>
    </message>
    <message>
        <source>a double ring</source>
        <translation>双层圆环</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Vote for me?</source>
        <translation>请投我一票</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>AppendEntries without entries</source>
        <translation>不带条目的 AppendEntries</translation>
    </message>
    <message>
        <source>New entries</source>
        <translation>新条目</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>a refusal</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>for a server that is too far behind</source>
        <translation>发给落后太多的服务器</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>where it was lost</source>
        <translation>丢失的位置</translation>
    </message>
    <message>
        <source>Several</source>
        <translation>多条</translation>
    </message>
    <message>
        <source>on the same path, drawn as one</source>
        <translation>路径相同，画成一条</translation>
    </message>
    <message>
        <source>Log entries</source>
        <translation>日志条目</translation>
    </message>
    <message>
        <source>Not committed</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>this server does not know it yet</source>
        <translation>这台服务器还不知道</translation>
    </message>
    <message>
        <source>Known</source>
        <translation>已知</translation>
    </message>
    <message>
        <source>this server knows that it is committed</source>
        <translation>这台服务器知道它已提交</translation>
    </message>
    <message>
        <source>Applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>carried out by this server</source>
        <translation>这台服务器已经执行</translation>
    </message>
    <message>
        <source>all up to index 12, in one block</source>
        <translation>截至索引 12 的全部内容，合为一块</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>who votes from here on</source>
        <translation>从这里起由谁投票</translation>
    </message>
    <message>
        <source>what the leader sends next, and up to where it knows that the logs agree</source>
        <translation>领导者接下来发送哪个，以及确知日志一致到哪里</translation>
    </message>
    <message>
        <source>Network and time</source>
        <translation>网络与时间</translation>
    </message>
    <message>
        <source>nothing gets through; the smaller side is shaded</source>
        <translation>完全无法通信；较小的一侧带阴影</translation>
    </message>
    <message>
        <source>Dotted ring</source>
        <translation>点线圆环</translation>
    </message>
    <message>
        <source>a server&apos;s election timer that runs out only when you say so</source>
        <translation>服务器的选举计时器，只在你下令时才到期</translation>
    </message>
    <message>
        <source>Slow clock</source>
        <translation>慢时钟</translation>
    </message>
    <message>
        <source>runs at half speed</source>
        <translation>以一半的速度运行</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>慢磁盘</translation>
    </message>
    <message>
        <source>and how long a write takes at most</source>
        <translation>以及一次写入最多要多久</translation>
    </message>
    <message>
        <source>Full disk</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>can store no more entries</source>
        <translation>存不下更多条目</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>已拦截</translation>
    </message>
    <message>
        <source>messages of some kind do not get in or out</source>
        <translation>某类消息无法进出</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>this server does not belong to the cluster</source>
        <translation>这台服务器不属于集群</translation>
    </message>
    <message>
        <source>Who leads</source>
        <translation>谁是领导者</translation>
    </message>
    <message>
        <source>thin: an old leader that does not know that it is deposed</source>
        <translation>细线：不知道自己已被推翻的旧领导者</translation>
    </message>
    <message>
        <source>Trouble</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>from its start until it was repaired</source>
        <translation>从发生到修复</translation>
    </message>
    <message>
        <source>Bookmark</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>with its caption</source>
        <translation>及其字幕</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>the moment that is shown</source>
        <translation>当前显示的时刻</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>Colour is the term. Shape is the role. Red is trouble.</source>
        <translation>颜色表示任期，形状表示角色，红色表示故障。</translation>
    </message>
    <message>
        <source>Double-click the link between %1 and %2.</source>
        <translation>双击 %1 与 %2 之间的链路。</translation>
    </message>
    <message>
        <source>Click the link between %1 and %2, and choose “%3”.</source>
        <translation>点击 %1 与 %2 之间的链路，选择“%3”。</translation>
    </message>
    <message>
        <source>Click %1 and choose “%2”.</source>
        <translation>点击 %1，选择“%2”。</translation>
    </message>
    <message>
        <source>Press H, or “Heal all” at the top.</source>
        <translation>按 H 键，或点顶部的“全部修复”。</translation>
    </message>
    <message>
        <source>Press : and type the command.</source>
        <translation>按 : 键，然后输入命令。</translation>
    </message>
    <message>
        <source>Right-click the message in flight and use its menu.</source>
        <translation>右键点击在途的消息，使用它的菜单。</translation>
    </message>
    <message>
        <source>Use the “Cluster” menu.</source>
        <translation>请使用“集群”菜单。</translation>
    </message>
    <message>
        <source>Click %1 and press S.</source>
        <translation>点击 %1，然后按 S 键。</translation>
    </message>
    <message>
        <source>Click %1 and press T.</source>
        <translation>点击 %1，然后按 T 键。</translation>
    </message>
    <message>
        <source>Right-click %1 and choose “by ReadIndex”.</source>
        <translation>右键点击 %1，选择“通过 ReadIndex”。</translation>
    </message>
    <message>
        <source>Right-click %1: “Membership” in its menu has it.</source>
        <translation>右键点击 %1：就在菜单的“成员变更”中。</translation>
    </message>
    <message>
        <source>Right-click %1 and choose “%2”.</source>
        <translation>右键点击 %1，选择“%2”。</translation>
    </message>
    <message>
        <source>Right-click %1 and use its menu.</source>
        <translation>右键点击 %1，使用它的菜单。</translation>
    </message>
    <message>
        <source>Click a server, or type its number.</source>
        <translation>点击一台服务器，或输入它的编号。</translation>
    </message>
    <message>
        <source>Click an entry, or type its index.</source>
        <translation>点击一个条目，或输入它的索引。</translation>
    </message>
    <message>
        <source>Type a number.</source>
        <translation>请输入数字。</translation>
    </message>
    <message>
        <source>The end of the lesson.</source>
        <translation>本课到此结束。</translation>
    </message>
    <message>
        <source>You answered %1 of %2 questions right.</source>
        <translation>共 %2 道题，你答对了 %1 道。</translation>
    </message>
    <message>
        <source>Another run starts.</source>
        <translation>另一次运行开始了。</translation>
    </message>
    <message>
        <source>Watch what happens…</source>
        <translation>看看会发生什么…</translation>
    </message>
    <message>
        <source>The lesson continues when the run reaches its next step.</source>
        <translation>运行到下一个步骤时，课程会继续。</translation>
    </message>
    <message>
        <source>You have moved away from the lesson. It waits for your answer.</source>
        <translation>你已离开课程的位置。课程在等你回答。</translation>
    </message>
    <message>
        <source>You have moved away from the lesson. It waits where you left it.</source>
        <translation>你已离开课程的位置。课程会在原处等你。</translation>
    </message>
    <message>
        <source>The lesson waits until you have reached the goal. Page Down skips it.</source>
        <translation>达成目标后，课程才会继续。按 Page Down 可以跳过。</translation>
    </message>
    <message>
        <source>The lesson waits until you have reached the goal.</source>
        <translation>达成目标后，课程才会继续。</translation>
    </message>
    <message>
        <source>The lesson cannot go on from here. Go back to it, and try again.</source>
        <translation>课程无法从这里继续。请回到课程，再试一次。</translation>
    </message>
    <message>
        <source>First, once more: what you missed in lesson %1</source>
        <translation>先复习一下你在第 %1 课答错的题</translation>
    </message>
    <message>
        <source>Answer first, then see what happens.</source>
        <translation>先回答，再看结果。</translation>
    </message>
    <message>
        <source>Click a server: T lets its election timer run out, S stops it, and a right click offers more. Space plays on.</source>
        <translation>点击一台服务器：按 T 键让它的选举计时器到期，按 S 键停止它，右键还有更多操作。按空格键继续播放。</translation>
    </message>
    <message>
        <source>Click a server or a link to act on it, then let the cluster play.</source>
        <translation>点击服务器或链路进行操作，然后让集群继续运行。</translation>
    </message>
    <message>
        <source>**Hint:** %1</source>
        <translation>**提示：**%1</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>**Not yet:** %1</source>
        <translation>**还不行：**%1</translation>
    </message>
    <message>
        <source>Goal reached.</source>
        <translation>目标达成。</translation>
    </message>
    <message>
        <source>Save the result…</source>
        <translation>保存成绩…</translation>
    </message>
    <message>
        <source>Next question</source>
        <translation>下一题</translation>
    </message>
    <message>
        <source>Show what happens</source>
        <translation>显示结果</translation>
    </message>
    <message>
        <source>I don&apos;t know</source>
        <translation>我不知道</translation>
    </message>
    <message>
        <source>**You said “%1”:** %2</source>
        <translation>**你的回答是“%1”：**%2</translation>
    </message>
    <message>
        <source>%1 – you said: %2</source>
        <translation>%1（你的回答：%2）</translation>
    </message>
    <message>
        <source>Show again, slowly</source>
        <translation>慢速重放</translation>
    </message>
    <message>
        <source>Start the task again</source>
        <translation>重新开始任务</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>回到课程</translation>
    </message>
    <message>
        <source>Skip it</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>← up to index %1</source>
        <translation>← 截至索引 %1</translation>
    </message>
    <message>
        <source>Log contents unknown</source>
        <translation>日志内容未知</translation>
    </message>
    <message>
        <source>No entries yet</source>
        <translation>还没有条目</translation>
    </message>
    <message>
        <source>No entries yet. Type a command such as set x 1.</source>
        <translation>还没有条目。试试输入 set x 1。</translation>
    </message>
    <message>
        <source>No entries yet, and no leader.</source>
        <translation>还没有条目，也没有领导者。</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Not rules, but mistakes here cost as much.</source>
        <translation>这些不是规则，但出错的代价一样大。</translation>
    </message>
    <message>
        <source>no progress</source>
        <translation>没有进展</translation>
    </message>
    <message>
        <source>AppendEntries, at the receiver</source>
        <translation>AppendEntries，接收方</translation>
    </message>
    <message>
        <source>RequestVote, at the receiver</source>
        <translation>RequestVote，接收方</translation>
    </message>
    <message>
        <source>All servers</source>
        <translation>所有服务器</translation>
    </message>
    <message>
        <source>Followers</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>Candidates</source>
        <translation>候选人</translation>
    </message>
    <message>
        <source>From the paper&apos;s text</source>
        <translation>出自论文正文</translation>
    </message>
    <message>
        <source>From the dissertation</source>
        <translation>出自博士论文</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>of %1</source>
        <translation>属于 %1</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>在磁盘上</translation>
    </message>
    <message>
        <source>in memory</source>
        <translation>在内存中</translation>
    </message>
    <message>
        <source>while it leads</source>
        <translation>担任领导者期间</translation>
    </message>
    <message>
        <source>%1 leads, term %2</source>
        <translation>%1 是领导者，任期 %2</translation>
    </message>
    <message>
        <source>%1, term %2</source>
        <translation>%1，任期 %2</translation>
    </message>
    <message>
        <source>links are cut or messages blocked, from %1 ms on</source>
        <translation>从 %1 ms 起，有链路被切断或消息被拦截</translation>
    </message>
    <message>
        <source>%1 is not running, from %2 ms on</source>
        <translation>%1 从 %2 ms 起没有运行</translation>
    </message>
    <message>
        <source>links are cut or messages blocked, from %1 to %2 ms</source>
        <translation>从 %1 到 %2 ms，有链路被切断或消息被拦截</translation>
    </message>
    <message>
        <source>%1 is not running, from %2 to %3 ms</source>
        <translation>%1 在 %2 到 %3 ms 期间没有运行</translation>
    </message>
    <message>
        <source>now: %1 ms</source>
        <translation>现在：%1 ms</translation>
    </message>
    <message>
        <source>bookmark: %1</source>
        <translation>书签：%1</translation>
    </message>
    <message>
        <source>Figure</source>
        <translation>图</translation>
    </message>
    <message>
        <source>unlike</source>
        <translation>不同于</translation>
    </message>
    <message>
        <source>beyond</source>
        <translation>超出</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <extracomment>What is wrong, and what would be allowed</extracomment>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>第 %1 行</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <extracomment>A server&apos;s name, and what it does or what is wrong with it: &quot;S2 starts an election&quot;</extracomment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 of %2 servers</source>
        <translation>%2 台服务器中的 %1 台</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>One event back</source>
        <translation>后退一个事件</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>One event forward</source>
        <translation>前进一个事件</translation>
    </message>
    <message>
        <source>Speed: %1</source>
        <translation>速度：%1</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>in, out</source>
        <translation>收、发</translation>
    </message>
    <message>
        <source>out</source>
        <translation>发</translation>
    </message>
    <message>
        <source>in</source>
        <translation>收</translation>
    </message>
    <message>
        <source>session %1</source>
        <translation>会话 %1</translation>
    </message>
    <message>
        <source>%1 wait</source>
        <translation>%1 个在等待</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>空闲</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>not a member</source>
        <translation>不是成员</translation>
    </message>
    <message>
        <source>%1 of %2 ✓</source>
        <translation>%1/%2 ✓</translation>
    </message>
    <message>
        <source>old voters: %1</source>
        <translation>旧投票成员：%1</translation>
    </message>
    <message>
        <source>new voters: %1</source>
        <translation>新投票成员：%1</translation>
    </message>
    <message>
        <source>old: %1 of %2 ✓</source>
        <translation>旧：%1/%2 ✓</translation>
    </message>
    <message>
        <source>new: %1 of %2 ✓</source>
        <translation>新：%1/%2 ✓</translation>
    </message>
    <message>
        <source>old: %1 of %2</source>
        <translation>旧：%1/%2</translation>
    </message>
    <message>
        <source>new: %1 of %2</source>
        <translation>新：%1/%2</translation>
    </message>
    <message>
        <source>pre-votes for %1</source>
        <translation>%1 的预投票</translation>
    </message>
    <message>
        <source>%1&apos;s entry %2</source>
        <translation>%1 的条目 %2</translation>
    </message>
    <message>
        <source>All messages are blocked</source>
        <translation>所有消息都被拦截</translation>
    </message>
    <message>
        <source>Blocked: %1</source>
        <translation>已拦截：%1</translation>
    </message>
    <message>
        <source>Every server is stopped. Select one and press S to start it again.</source>
        <translation>所有服务器都已停止。选中一台，按 S 键重新启动它。</translation>
    </message>
    <message>
        <source>Election timers are manual. Select a server and press T to trigger its timeout.</source>
        <translation>选举计时器设为手动。选中一台服务器，按 T 键触发它的超时。</translation>
    </message>
    <message>
        <source>Every server: %1</source>
        <extracomment>A server, and the mistake that it makes</extracomment>
        <translation>每台服务器：%1</translation>
    </message>
    <message>
        <source>old %1 of %2, new %3 of %4</source>
        <extracomment>Of the voters before and after a change of the cluster</extracomment>
        <translation>旧 %1/%2，新 %3/%4</translation>
    </message>
    <message>
        <source>majority</source>
        <translation>多数派</translation>
    </message>
    <message>
        <source>no majority</source>
        <translation>没有多数派</translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation>%1/%2 在运行</translation>
    </message>
    <message>
        <source>minority</source>
        <translation>少数派</translation>
    </message>
    <message>
        <source>Is it committed?</source>
        <translation>它提交了吗？</translation>
    </message>
    <message>
        <source>Why is it not committed?</source>
        <translation>它为什么还没提交？</translation>
    </message>
    <message>
        <source>Why is there no answer yet?</source>
        <translation>为什么还没有回复？</translation>
    </message>
    <message>
        <source>Why does %1 not campaign?</source>
        <translation>%1 为什么不参选？</translation>
    </message>
    <message>
        <source>Why is there no leader?</source>
        <translation>为什么没有领导者？</translation>
    </message>
    <message>
        <source>Why is “%1” not answered?</source>
        <translation>“%1”为什么还没有回复？</translation>
    </message>
    <message>
        <source>voted for %1</source>
        <translation>投票给了 %1</translation>
    </message>
    <message>
        <source>pre-votes %1</source>
        <translation>预投票 %1</translation>
    </message>
    <message>
        <source>votes %1</source>
        <translation>得票 %1</translation>
    </message>
    <message>
        <source>log up to %1</source>
        <translation>日志截至 %1</translation>
    </message>
    <message>
        <source>knows that %1 is committed</source>
        <translation>知道 %1 已提交</translation>
    </message>
    <message>
        <source>snapshot of %1 up to index %2</source>
        <translation>快照 %1，截至索引 %2</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 字节</translation>
    </message>
    <message>
        <source>election timer manual</source>
        <translation>选举计时器为手动</translation>
    </message>
    <message>
        <source>election timer %1 ms left</source>
        <translation>选举计时器还剩 %1 ms</translation>
    </message>
    <message>
        <source>waits at the paused server</source>
        <translation>在已暂停的服务器处等待</translation>
    </message>
    <message>
        <source>waits for the answer to %1, attempt %2</source>
        <translation>等待 %1 的回复，第 %2 次尝试</translation>
    </message>
    <message>
        <source>%1 clients, of which %2 wait for an answer</source>
        <translation>%1 个客户端，其中 %2 个在等待回复</translation>
    </message>
    <message>
        <source>link between %1 and %2</source>
        <translation>%1 与 %2 之间的链路</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>cut from %1 to %2</source>
        <translation>从 %1 到 %2 的方向已切断</translation>
    </message>
    <message>
        <source>entry %1 of %2</source>
        <translation>%2 的条目 %1</translation>
    </message>
    <message>
        <source>the cluster has committed up to index %1</source>
        <translation>集群已提交到索引 %1</translation>
    </message>
    <message>
        <source>entry %1 is committed in the cluster</source>
        <translation>条目 %1 已在集群中提交</translation>
    </message>
    <message>
        <source>%1 has lost its entry %2</source>
        <translation>%1 丢失了条目 %2</translation>
    </message>
    <message>
        <source>its client was never answered</source>
        <translation>它的客户端一直没有收到回复</translation>
    </message>
    <message>
        <source>its client knows that the outcome is unknown</source>
        <translation>它的客户端知道结果不确定</translation>
    </message>
    <message>
        <source>all messages are blocked</source>
        <translation>所有消息都被拦截</translation>
    </message>
    <message>
        <source>%1 is blocked everywhere</source>
        <translation>%1 在各处都被拦截</translation>
    </message>
    <message>
        <source>%1 would vote for %2</source>
        <translation>%1 愿意投票给 %2</translation>
    </message>
    <message>
        <source>%1 would not vote for %2</source>
        <translation>%1 不愿投票给 %2</translation>
    </message>
    <message>
        <source>%1 voted for %2</source>
        <translation>%1 投票给了 %2</translation>
    </message>
    <message>
        <source>%1 denied %2 its vote</source>
        <translation>%1 拒绝投票给 %2</translation>
    </message>
    <message>
        <source>%1&apos;s answer has not reached %2</source>
        <translation>%1 的回复还没有到达 %2</translation>
    </message>
    <message>
        <source>nextIndex of %1 for %2: %3</source>
        <translation>%1 为 %2 记录的 nextIndex：%3</translation>
    </message>
    <message>
        <source>matchIndex of %1 for %2: %3</source>
        <translation>%1 为 %2 记录的 matchIndex：%3</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>committed, but this server does not know it yet</source>
        <translation>已提交，但这台服务器还不知道</translation>
    </message>
    <message>
        <source>not committed</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>clock at %1 times the speed</source>
        <translation>时钟为 %1 倍速</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>slow disk: a write takes up to %1 ms</source>
        <translation>慢磁盘：一次写入最多需要 %1 ms</translation>
    </message>
    <message>
        <source>messages that it sends are blocked</source>
        <translation>它发出的消息被拦截</translation>
    </message>
    <message>
        <source>%1 that it sends are blocked</source>
        <translation>它发出的 %1 被拦截</translation>
    </message>
    <message>
        <source>messages to it are blocked</source>
        <translation>发给它的消息被拦截</translation>
    </message>
    <message>
        <source>%1 to it are blocked</source>
        <translation>发给它的 %1 被拦截</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>entries %1 to %2</source>
        <translation>条目 %1 到 %2</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>%1 to %2 takes %3 to %4 ms and loses %5 %</source>
        <translation>从 %1 到 %2 需要 %3 到 %4 ms，丢包率 %5%</translation>
    </message>
    <message>
        <source>heartbeat (AppendEntries without entries)</source>
        <translation>心跳（不带条目的 AppendEntries）</translation>
    </message>
    <message>
        <source>a client&apos;s request</source>
        <translation>客户端的请求</translation>
    </message>
    <message>
        <source>reply to a client</source>
        <translation>给客户端的回复</translation>
    </message>
    <message>
        <source>reply to %1</source>
        <translation>%1 的回复</translation>
    </message>
    <message>
        <source>left out here: %1</source>
        <translation>此处省去：%1</translation>
    </message>
    <message>
        <source>is not there</source>
        <translation>不存在</translation>
    </message>
    <message>
        <source>up to index %1, %2 of term %3</source>
        <translation>截至索引 %1，任期 %3 的 %2</translation>
    </message>
    <message>
        <source>%1 is in term</source>
        <translation>%1 的任期</translation>
    </message>
    <message>
        <source>%1 holds</source>
        <translation>%1 持有</translation>
    </message>
    <message>
        <source>%1&apos;s commitIndex</source>
        <translation>%1 的 commitIndex</translation>
    </message>
    <message>
        <source>terms currentTerm</source>
        <translation>任期、currentTerm</translation>
    </message>
    <message>
        <source>A stretch of time with at most one leader. Terms are numbered, and begin with an election.</source>
        <translation>最多只有一个领导者的一段时间。任期依次编号，每个任期都从选举开始。</translation>
    </message>
    <message>
        <source>leaders leads lead leadership</source>
        <translation>领导者、领导权</translation>
    </message>
    <message>
        <source>The server that takes the clients&apos; commands in its term and sends them to all others.</source>
        <translation>在自己的任期内接收客户端的命令，并把它们发给其他所有服务器的那台服务器。</translation>
    </message>
    <message>
        <source>followers follows</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>A server that only answers leaders and candidates. Every server begins as one.</source>
        <translation>只回复领导者和候选人的服务器。每台服务器一开始都是跟随者。</translation>
    </message>
    <message>
        <source>candidates campaigns</source>
        <translation>候选人、参选</translation>
    </message>
    <message>
        <source>A server that asks the others to make it leader, because it has not heard from one for too long.</source>
        <translation>因为太久没有收到领导者的消息，而请求其他服务器选自己当领导者的服务器。</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>elections elected</source>
        <translation>选举、当选、竞选</translation>
    </message>
    <message>
        <source>How a term gets its leader: a candidate needs the votes of a majority.</source>
        <translation>一个任期产生领导者的方式：候选人需要得到多数派的选票。</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>votes votedFor voted voter voters</source>
        <translation>选票、得票、votedFor、投票成员</translation>
    </message>
    <message>
        <source>A server&apos;s yes to a candidate. Each server has one in each term, and keeps it on disk.</source>
        <translation>服务器对候选人表示同意。每台服务器每个任期只有一票，投给了谁会记在磁盘上。</translation>
    </message>
    <message>
        <source>majorities quorum</source>
        <translation>多数派</translation>
    </message>
    <message>
        <source>More than half of the voters. Any two majorities share a server, so no two can decide against each other.</source>
        <translation>超过半数的投票成员。任意两个多数派都至少有一台共同的服务器，所以不可能作出互相矛盾的决定。</translation>
    </message>
    <message>
        <source>timeout</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>timeouts timer timers</source>
        <translation>超时、计时器</translation>
    </message>
    <message>
        <source>How long a follower waits to hear from a leader before it campaigns; drawn at random each time.</source>
        <translation>跟随者在参选之前等待领导者消息的时长；每次都随机选取。</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>An AppendEntries without entries, by which a leader shows that it is there.</source>
        <translation>不带条目的 AppendEntries，领导者用它表明自己还在。</translation>
    </message>
    <message>
        <source>log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>logs log[]</source>
        <translation>日志、log[]</translation>
    </message>
    <message>
        <source>The numbered list of commands that each server keeps. Raft makes all logs the same.</source>
        <translation>每台服务器保存的带编号的命令列表。Raft 让所有日志保持一致。</translation>
    </message>
    <message>
        <source>entry</source>
        <translation>日志条目</translation>
    </message>
    <message>
        <source>entries</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>One line of a log: a command, with the term in which a leader received it.</source>
        <translation>日志中的一行：一条命令，以及领导者收到它时的任期。</translation>
    </message>
    <message>
        <source>index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>indexes indices</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>The number of an entry&apos;s place in the log, from 1.</source>
        <translation>条目在日志中的位置编号，从 1 开始。</translation>
    </message>
    <message>
        <source>commit commits commitIndex commitment</source>
        <translation>提交、commitIndex</translation>
    </message>
    <message>
        <source>An entry of the leader&apos;s own term that it knows a majority to hold, and every entry before it: no crash undoes them.</source>
        <translation>领导者确知已被多数派持有的当前任期的条目，以及它之前的所有条目：任何崩溃都不会使它们失效。</translation>
    </message>
    <message>
        <source>apply applies lastApplied</source>
        <translation>应用、lastApplied</translation>
    </message>
    <message>
        <source>A server has carried the command out on its own copy of the data.</source>
        <translation>服务器已经在自己的那份数据上执行了该命令。</translation>
    </message>
    <message>
        <source>The index of the entry that the leader will send to a follower next.</source>
        <translation>领导者接下来要发给某个跟随者的条目的索引。</translation>
    </message>
    <message>
        <source>The last index up to which the leader knows a follower&apos;s log to match its own.</source>
        <translation>领导者确知某个跟随者的日志与自己一致的最后一个索引。</translation>
    </message>
    <message>
        <source>The message by which a leader sends entries, and names the one before them for comparison.</source>
        <translation>领导者用来发送条目的消息，其中会指明前一个条目，供对方比对。</translation>
    </message>
    <message>
        <source>The message by which a candidate asks for a vote, and says where its log ends.</source>
        <translation>候选人用来请求投票的消息，其中会说明自己的日志止于何处。</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>partitions partitioned</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>The network splits into groups of servers that cannot reach each other.</source>
        <translation>网络分裂成几组互相无法通信的服务器。</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>snapshots</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>The data as of some index, which replaces all entries up to there.</source>
        <translation>截至某个索引的数据，用来代替到该处为止的所有条目。</translation>
    </message>
    <message>
        <source>learners</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>A server that gets the log but does not vote yet.</source>
        <translation>接收日志、但还不参与投票的服务器。</translation>
    </message>
    <message>
        <source>session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>sessions</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>What the servers remember of a client, so that a command that it sends twice is carried out once.</source>
        <translation>服务器为客户端保存的记录，使重复发送的命令只执行一次。</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>leases</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>A stretch of time in which no other leader can be elected, if all clocks run alike.</source>
        <translation>在各时钟走得一样快的前提下，不可能选出别的领导者的一段时间。</translation>
    </message>
    <message>
        <source>linearizability</source>
        <translation>线性一致性</translation>
    </message>
    <message>
        <source>linearizable</source>
        <translation>线性一致</translation>
    </message>
    <message>
        <source>To its clients the cluster looks like one server that carries out one command at a time.</source>
        <translation>在客户端看来，集群就像一台一次只执行一条命令的服务器。</translation>
    </message>
    <message>
        <source>A server first asks whether it could win, so that it does not disrupt the cluster if it cannot.</source>
        <translation>服务器先询问自己能否当选，这样即使选不上，也不会干扰集群。</translation>
    </message>
    <message>
        <source>A leader that no longer hears from a majority steps down by itself.</source>
        <translation>联系不上多数派的领导者会主动退位。</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>Two parts of a sentence: &quot;leader, term 2&quot;</extracomment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>any server</source>
        <translation>任意服务器</translation>
    </message>
    <message>
        <source>, one way</source>
        <translation>（单向）</translation>
    </message>
    <message>
        <source>every message</source>
        <translation>所有消息</translation>
    </message>
    <message>
        <source>message %1</source>
        <translation>消息 %1</translation>
    </message>
    <message>
        <source>custom rates</source>
        <translation>自定义频率</translation>
    </message>
    <message>
        <source>no rule</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Isolate %1</source>
        <translation>隔离 %1</translation>
    </message>
    <message>
        <source>1 command per second</source>
        <translation>每秒 1 条命令</translation>
    </message>
    <message>
        <source>1 client</source>
        <translation>1 个客户端</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>moderate</source>
        <translation>中等</translation>
    </message>
    <message>
        <source>heavy</source>
        <translation>严重</translation>
    </message>
    <message>
        <source>Unknown: there are too many possible orders to try.</source>
        <translation>未知：可能的顺序太多，无法逐一尝试。</translation>
    </message>
    <message>
        <source>The cause may be the start, which Raft cannot reach:</source>
        <translation>原因可能是 Raft 无法到达的初始状态：</translation>
    </message>
    <message>
        <source>The cause is the start, which Raft cannot reach:</source>
        <translation>原因是 Raft 无法到达的初始状态：</translation>
    </message>
    <message>
        <source>%1 leads term %2 without the entry of term %3 at index %4, which was committed before the start</source>
        <translation>%1 是任期 %2 的领导者，却没有索引 %4 处任期 %3 的条目，而它在开始之前就已提交</translation>
    </message>
    <message>
        <source>Raft cannot reach this start:</source>
        <translation>Raft 无法到达这个初始状态：</translation>
    </message>
    <message>
        <source>This start keeps Raft&apos;s invariants, but whether a run reaches it could not be decided</source>
        <translation>这个初始状态满足 Raft 的不变式，但无法判定是否有运行能到达它</translation>
    </message>
    <message>
        <source>%1 would hold term %2 after term %3</source>
        <translation>%1 的日志会在任期 %3 之后出现任期 %2</translation>
    </message>
    <message>
        <source>%1 and %2 would share entry %3, but not entry %4</source>
        <translation>%1 和 %2 的条目 %3 相同，条目 %4 却不同</translation>
    </message>
    <message>
        <source>term %1 would need two leaders</source>
        <translation>任期 %1 需要两个领导者</translation>
    </message>
    <message>
        <source>%1 has voted for %2, which has not campaigned in term %3</source>
        <translation>%1 投票给了 %2，但后者没有在任期 %3 参选</translation>
    </message>
    <message>
        <source>A candidate begins a new term, and votes for itself.</source>
        <translation>候选人会开始新的任期，并投票给自己。</translation>
    </message>
    <message>
        <source>term %1 had a leader, but the currentTerm of only %2 of the %3 voters has reached it</source>
        <translation>任期 %1 有过领导者，但 %3 个投票成员中只有 %2 个的 currentTerm 达到了它</translation>
    </message>
    <message>
        <source>term %1 had a leader, but votedFor shows a vote of only %2 of the %3 voters</source>
        <translation>任期 %1 有过领导者，但从 votedFor 看，%3 个投票成员中只有 %2 个投过票</translation>
    </message>
    <message>
        <source>A majority has voted for that leader and remembers it, so that nobody can win the same term again.</source>
        <translation>多数派投票给了该领导者并记得此事，所以没有谁能再次赢得同一个任期。</translation>
    </message>
    <message>
        <source>%1 would lead term %2 without that term&apos;s entry at index %3</source>
        <translation>%1 会成为任期 %2 的领导者，却没有该任期在索引 %3 处的条目</translation>
    </message>
    <message>
        <source>All entries of a term come from its leader, which deletes none.</source>
        <translation>一个任期的所有条目都来自它的领导者，而领导者从不删除条目。</translation>
    </message>
    <message>
        <source>%1 cannot lead: at most %2 of the %3 voters have voted for it</source>
        <translation>%1 不可能是领导者：%3 个投票成员中最多有 %2 个投票给它</translation>
    </message>
    <message>
        <source>A leader&apos;s voters have reached its term, remember their vote, and had no log that was more up to date.</source>
        <translation>选出领导者的投票成员都已达到它的任期，记得自己的投票，而且当时的日志不比它新。</translation>
    </message>
    <message>
        <source>no leader can have committed index %1</source>
        <translation>不可能有领导者提交过索引 %1</translation>
    </message>
    <message>
        <source>A leader commits when a majority holds an entry of its own term, and then every later leader holds that entry, too.</source>
        <translation>多数派持有领导者本任期的条目时，它才会提交；此后的每个领导者也都持有该条目。</translation>
    </message>
    <message>
        <source>the snapshot of %1 has different keys than %2 has after index %3</source>
        <translation>%1 的快照中的键，与 %2 执行到索引 %3 后的不同</translation>
    </message>
    <message>
        <source>The same entries give the same state. An entry without a command changes no key.</source>
        <translation>相同的条目得到相同的状态。没有命令的条目不会改变任何键。</translation>
    </message>
    <message>
        <source>the leader of term %1 could not have been elected</source>
        <translation>任期 %1 的领导者不可能当选</translation>
    </message>
    <message>
        <source>Logs of earlier terms were more up to date than that of the leader of term %4. So at most %1 of the %2 servers could vote for it, and it needed %3.</source>
        <translation>较早任期的一些日志比任期 %4 的领导者的更新。所以 %2 台服务器中最多只有 %1 台能投票给它，而它需要 %3 票。</translation>
    </message>
    <message>
        <source>no order of leaders leaves these logs, terms and votes</source>
        <translation>领导者无论按什么顺序出现，都不会留下这些日志、任期和投票</translation>
    </message>
    <message>
        <source>no order of leaders leaves these logs</source>
        <translation>领导者无论按什么顺序出现，都不会留下这些日志</translation>
    </message>
    <message>
        <source>Every choice of leaders and voters among these %1 servers was tried. Each needs a vote that the rules forbid, or a server that loses an entry without a conflict.</source>
        <translation>已经试过这 %1 台服务器中领导者和投票成员的所有组合。每种组合都需要一次违反规则的投票，或者有服务器在没有冲突时丢失条目。</translation>
    </message>
    <message>
        <source>The cluster is partitioned: %1 cannot reach %2.</source>
        <translation>集群发生分区：%1 无法联系 %2。</translation>
    </message>
    <message>
        <source>a partition cuts %1 off from %2</source>
        <translation>分区把 %1 与 %2 隔开</translation>
    </message>
    <message>
        <source>the cluster splits into %1</source>
        <translation>集群分裂为 %1</translation>
    </message>
    <message>
        <source>receives %2&apos;s vote: has %3, needs %4</source>
        <translation>得到 %2 的选票：已有 %3 票，需要 %4 票</translation>
    </message>
    <message>
        <source>receives %2&apos;s vote: has %3 and %5, needs %4 and %6</source>
        <translation>得到 %2 的选票：已有 %3 和 %5 票，需要 %4 和 %6 票</translation>
    </message>
    <message>
        <source>is denied %2&apos;s vote: has %3, needs %4</source>
        <translation>被 %2 拒绝：已有 %3 票，需要 %4 票</translation>
    </message>
    <message>
        <source>is denied %2&apos;s vote: has %3 and %5, needs %4 and %6</source>
        <translation>被 %2 拒绝：已有 %3 和 %5 票，需要 %4 和 %6 票</translation>
    </message>
    <message>
        <source>already has entry %7</source>
        <translation>已有条目 %7</translation>
    </message>
    <message>
        <source>already has entries %7 to %8</source>
        <translation>已有条目 %7 到 %8</translation>
    </message>
    <message>
        <source>gets %2&apos;s pre-vote: has %3, needs %4</source>
        <translation>得到 %2 的预投票：已有 %3 张，需要 %4 张</translation>
    </message>
    <message>
        <source>gets %2&apos;s pre-vote: has %3 and %5, needs %4 and %6</source>
        <translation>得到 %2 的预投票：已有 %3 和 %5 张，需要 %4 和 %6 张</translation>
    </message>
    <message>
        <source>is denied %2&apos;s pre-vote: has %3, needs %4</source>
        <translation>未得到 %2 的预投票：已有 %3 张，需要 %4 张</translation>
    </message>
    <message>
        <source>is denied %2&apos;s pre-vote: has %3 and %5, needs %4 and %6</source>
        <translation>未得到 %2 的预投票：已有 %3 和 %5 张，需要 %4 和 %6 张</translation>
    </message>
    <message>
        <source>%1 was removed and does not know it.</source>
        <translation>%1 已被移除，但自己还不知道。</translation>
    </message>
    <message>
        <source>%1 has not heard of %2&apos;s configuration.</source>
        <translation>%1 还不知道 %2 的配置。</translation>
    </message>
    <message>
        <source>%1&apos;s voters are %2.</source>
        <translation>%1 的投票成员是 %2。</translation>
    </message>
    <message>
        <source>%1&apos;s voters are %2, so it needs %3.</source>
        <translation>%1 的投票成员是 %2，所以它需要 %3。</translation>
    </message>
    <message>
        <source>%1&apos;s voters are %2, so it needs votes from among %3.</source>
        <translation>%1 的投票成员是 %2，所以它需要从 %3 中得到选票。</translation>
    </message>
    <message>
        <source>the first index is %1</source>
        <translation>起始索引是 %1</translation>
    </message>
    <message>
        <source>there are %1 terms</source>
        <translation>有 %1 个任期</translation>
    </message>
    <message>
        <source>allowed: one for all servers, or one for each</source>
        <translation>允许：所有服务器共用一个，或每台各一个</translation>
    </message>
    <message>
        <source>Not now: %1 of its %2 voters runs</source>
        <translation>现在不能：%2 个投票成员中只有 %1 个在运行</translation>
    </message>
    <message>
        <source>Not now: %1 of its %2 voters run</source>
        <translation>现在不能：%2 个投票成员中只有 %1 个在运行</translation>
    </message>
    <message>
        <source>It could after repairs.</source>
        <translation>修复之后可以。</translation>
    </message>
    <message>
        <source>In all, it can get the votes of %1.</source>
        <translation>它总共可以得到 %1 的选票。</translation>
    </message>
    <message>
        <source>No:</source>
        <translation>不可能：</translation>
    </message>
    <message>
        <source>Yes, but only if term %1 has begun</source>
        <translation>可能，但前提是任期 %1 已经开始</translation>
    </message>
    <message>
        <source>Yes, if term %1 has begun</source>
        <translation>可能，只要任期 %1 已经开始</translation>
    </message>
    <message>
        <source>The run takes %2 steps, and has a leader of term %1 that leaves no entry of its own.</source>
        <translation>这次运行有 %2 步，其中任期 %1 的领导者没有留下自己的条目。</translation>
    </message>
    <message>
        <source>No with %1 servers, Yes with %2</source>
        <translation>%1 台服务器时不可能，%2 台时可能</translation>
    </message>
    <message>
        <source>Yes with %1 servers, No with %2</source>
        <translation>%1 台服务器时可能，%2 台时不可能</translation>
    </message>
    <message>
        <source>The servers with empty rows vote, too.</source>
        <translation>空行对应的服务器也会投票。</translation>
    </message>
    <message>
        <source>No: safe since %1 s, committed since %2 s</source>
        <translation>不会：自 %1 s 起安全，自 %2 s 起已提交</translation>
    </message>
    <message>
        <source>No: safe since %1 s, but not committed yet</source>
        <translation>不会：自 %1 s 起安全，但尚未提交</translation>
    </message>
    <message>
        <source>there are %1 lines</source>
        <translation>有 %1 行</translation>
    </message>
    <message>
        <source>the servers stand side by side</source>
        <translation>服务器是按列排列的</translation>
    </message>
    <message>
        <source>this line is not a log</source>
        <translation>这一行不是日志</translation>
    </message>
    <message>
        <source>allowed: a whole number from -%1 to %1</source>
        <translation>允许：从 -%1 到 %1 的整数</translation>
    </message>
    <message>
        <source>the expression “%1” is too slow</source>
        <translation>表达式“%1”太慢</translation>
    </message>
    <message>
        <source>allowed: one without a repetition inside a repetition</source>
        <translation>允许：不含嵌套重复的表达式</translation>
    </message>
    <message>
        <source>The file was read as GBK, which is a guess. If its text looks wrong, save it as UTF-8.</source>
        <translation>文件是按 GBK 读取的，这只是猜测。如果文字显示不对，请把它另存为 UTF-8。</translation>
    </message>
    <message>
        <source>allowed: a start that Raft can reach</source>
        <translation>允许：Raft 能够到达的初始状态</translation>
    </message>
    <message>
        <source>%1 and %2 cannot be combined</source>
        <translation>%1 和 %2 不能同时使用</translation>
    </message>
    <message>
        <source>allowed: one condition at a time</source>
        <translation>允许：一次一个条件</translation>
    </message>
    <message>
        <source>The cluster got nowhere in earlier situations, so it was not asked to recover.</source>
        <translation>集群在之前的情形中毫无进展，所以没有再要求它恢复。</translation>
    </message>
    <message>
        <source>The servers sent so many messages that it could not be played to its end.</source>
        <translation>服务器发送的消息太多，无法运行到结束。</translation>
    </message>
    <message>
        <source>The servers show neither what they apply nor what they commit, so their progress is unknown.</source>
        <translation>服务器既不显示应用了什么，也不显示提交了什么，所以无法得知进展。</translation>
    </message>
    <message>
        <source>The messages multiply: more than %1 are in flight at once.</source>
        <translation>消息不断增多：同时在途的超过 %1 条。</translation>
    </message>
    <message>
        <source>%1 has refused prevLogIndex %2 more than %3 times in a row.</source>
        <translation>%1 已连续拒绝 prevLogIndex %2 超过 %3 次。</translation>
    </message>
    <message>
        <source>All servers and links have worked for %1 events.</source>
        <translation>所有服务器和链路已正常工作了 %1 个事件。</translation>
    </message>
    <message>
        <source>%1 has not applied the command that %2 was given.</source>
        <translation>%1 没有应用发给 %2 的命令。</translation>
    </message>
    <message>
        <source>The test was stopped.</source>
        <translation>测试已停止。</translation>
    </message>
    <message>
        <source>The clients&apos; requests have too many possible orders to try.</source>
        <translation>客户端请求可能的顺序太多，无法一一尝试。</translation>
    </message>
    <message>
        <source>%1 applies “%2” at index %3, where %4 has applied “%5”.</source>
        <translation>%1 在索引 %3 应用了“%2”，而 %4 在那里应用的是“%5”。</translation>
    </message>
    <message>
        <source>The servers could not be given their starting logs, which come in an AppendEntries from index 1.</source>
        <translation>无法把初始日志交给服务器；这些日志通过一条从索引 1 开始的 AppendEntries 送达。</translation>
    </message>
    <message>
        <source>The log was not understood, so Log Matching, Leader Completeness and the rules for entries are not checked. Call it log, and give each entry a term and a command.</source>
        <translation>未能识别日志，所以不检查日志匹配、领导者完整性和有关条目的规则。请把它命名为 log，并让每个条目带有任期 term 和命令 command。</translation>
    </message>
    <message>
        <source>No commitIndex was found, so Leader Completeness and the rules for commits are not checked. Give the variable that name.</source>
        <translation>没有找到 commitIndex，所以不检查领导者完整性和有关提交的规则。请给该变量使用这个名字。</translation>
    </message>
    <message>
        <source>No votedFor was found, so a vote that a crash erases shows only if it is given again. Give the variable that name.</source>
        <translation>没有找到 votedFor，所以崩溃时丢失的投票只有再次投出才会被发现。请给该变量使用这个名字。</translation>
    </message>
    <message>
        <source>No server has reported an entry as applied, so the order in which entries are applied is not checked.</source>
        <translation>没有服务器报告应用了条目，所以不检查应用条目的顺序。</translation>
    </message>
    <message>
        <source>No RequestVoteReply was seen, so the votes of leaders are not counted.</source>
        <translation>没有见到 RequestVoteReply，所以不清点领导者的票数。</translation>
    </message>
    <message>
        <source>The servers keep their own time, so their answers are not checked against their state at that moment.</source>
        <translation>服务器使用自己的时钟，所以不把它们的回复与当时的状态对照。</translation>
    </message>
    <message>
        <source>Not all fields of %1 were understood, so the rules for it are not checked. Name them as in Figure 2.</source>
        <translation>未能识别 %1 的全部字段，所以不检查相关规则。请按图 2 命名它们。</translation>
    </message>
    <message>
        <source>It needs control of the timers, and these servers keep their own time.</source>
        <translation>它需要控制计时器，而这些服务器使用自己的时钟。</translation>
    </message>
    <message>
        <source>guests report this themselves</source>
        <translation>外部服务器会自己报告这一项</translation>
    </message>
    <message>
        <source>server %1 cannot lead</source>
        <translation>服务器 %1 不能当领导者</translation>
    </message>
    <message>
        <source>allowed: a running voter, in a term from 1, that has voted for no other server</source>
        <translation>允许：正在运行、任期至少为 1、且没有投票给其他服务器的投票成员</translation>
    </message>
    <message>
        <source>Servers hung or ran out of time in earlier situations.</source>
        <translation>在之前的情形中，服务器卡住了或时间已用完。</translation>
    </message>
    <message>
        <source>It ran out of time after %1 s.</source>
        <translation>%1 s 后时间已用完。</translation>
    </message>
    <message>
        <source>Now let it play: %1 s are left.</source>
        <translation>现在让它继续运行：还剩 %1 s。</translation>
    </message>
    <message>
        <source>nothing yet</source>
        <translation>还没有</translation>
    </message>
    <message>
        <source>The .raftmap file was read as GBK, which is a guess. If it does not fit, save it as UTF-8.</source>
        <translation>映射文件是按 GBK 读取的，这只是猜测。如果它不匹配，请把它另存为 UTF-8。</translation>
    </message>
    <message>
        <source>It begins with given logs, and the servers ignore messages that none of them wrote.</source>
        <translation>它从给定的日志开始，而这些服务器会忽略不是由它们自己写的消息。</translation>
    </message>
    <message>
        <source>The start was cancelled.</source>
        <translation>启动已取消。</translation>
    </message>
    <message>
        <source>Choose the rows to cut off, or draw a line between them. “Partition” again ends this.</source>
        <translation>选择要隔开的行，或在行之间画一条线。再按一次“分区”即可结束。</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>rows or ring</source>
        <translation>分行或环形</translation>
    </message>
    <message>
        <source>safe</source>
        <translation>安全</translation>
    </message>
    <message>
        <source>can be committed</source>
        <translation>可能被提交</translation>
    </message>
    <message>
        <source>can be lost</source>
        <translation>可能丢失</translation>
    </message>
    <message>
        <source>doomed</source>
        <translation>注定丢失</translation>
    </message>
    <message>
        <source>%1 is in term %2 already</source>
        <translation>%1 已处于任期 %2</translation>
    </message>
    <message>
        <source>%1&apos;s log ends at index %2, term %3</source>
        <translation>%1 的日志止于索引 %2，任期 %3</translation>
    </message>
    <message>
        <source>all logs agree at index 0</source>
        <translation>所有日志在索引 0 处都一致</translation>
    </message>
    <message>
        <source>%1 has term %3 at index %2</source>
        <translation>%1 在索引 %2 处是任期 %3</translation>
    </message>
    <message>
        <source>%1&apos;s snapshot covers index %2</source>
        <translation>%1 的快照已涵盖索引 %2</translation>
    </message>
    <message>
        <source>%1 has no entry at index %2</source>
        <translation>%1 在索引 %2 处没有条目</translation>
    </message>
    <message>
        <source>%1 from %2, term %3</source>
        <translation>来自 %2 的 %1，任期 %3</translation>
    </message>
    <message>
        <source>the main branch</source>
        <translation>主分支</translation>
    </message>
    <message>
        <source>Show rows</source>
        <translation>分行显示</translation>
    </message>
    <message>
        <source>Show the ring</source>
        <translation>环形显示</translation>
    </message>
    <message>
        <source>Who could win?</source>
        <translation>谁能当选？</translation>
    </message>
    <message>
        <source>committed up to %1</source>
        <translation>已提交到 %1</translation>
    </message>
    <message>
        <source>%1 from index %2 on</source>
        <translation>%1 从索引 %2 起</translation>
    </message>
    <message>
        <source>Could %1 win?</source>
        <translation>%1 能当选吗？</translation>
    </message>
    <message>
        <source>entries 1 to %2 of %1; scroll back to see them</source>
        <translation>%1 的条目 1 到 %2；往回滚动即可查看</translation>
    </message>
    <message>
        <source>slides are one PDF</source>
        <translation>幻灯片是一个 PDF 文件</translation>
    </message>
    <message>
        <source>slides have one size</source>
        <translation>幻灯片只有一种尺寸</translation>
    </message>
    <message>
        <source>a figure is a picture</source>
        <translation>插图是一张图片</translation>
    </message>
    <message>
        <source>slides and panels show the key moments</source>
        <translation>幻灯片和子图显示关键时刻</translation>
    </message>
    <message>
        <source>this export shows one branch</source>
        <translation>这种导出只显示一个分支</translation>
    </message>
    <message>
        <source>only a picture has a legend</source>
        <translation>只有图片才有图例</translation>
    </message>
    <message>
        <source>only a video of one branch can be fitted to a length</source>
        <translation>只有单个分支的视频才能调整到指定时长</translation>
    </message>
    <message>
        <source>Back to this moment, for another ending: %1</source>
        <translation>回到这一时刻，看另一种结局：%1</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>Committed up to index %1.</source>
        <translation>已提交到索引 %1。</translation>
    </message>
    <message>
        <source>a lesson is exported as a page, as slides or as a video</source>
        <translation>课程只能导出为网页、幻灯片或视频</translation>
    </message>
    <message>
        <source>allowed ending: .html, .mp4, .webm, .gif, .vtt, or .pdf with --content slides</source>
        <translation>允许的扩展名：.html、.mp4、.webm、.gif、.vtt，或配合 --content slides 的 .pdf</translation>
    </message>
    <message>
        <source>this is for a single run; lessons and lectures are exported whole</source>
        <translation>此选项用于单次运行；课程和讲义总是整体导出</translation>
    </message>
    <message>
        <source>A leader that leaves steps down at once</source>
        <translation>要离开的领导者立即退位</translation>
    </message>
    <message>
        <source>It does not wait until the configuration without it is committed. If the others need its vote and lack that entry, only it can win, and it steps down each time.</source>
        <translation>它不等不含自己的配置提交。如果其他服务器需要它的票又缺少该条目，就只有它能获胜，而它每次都会退位。</translation>
    </message>
    <message>
        <source>It votes only for a better log than its own</source>
        <translation>只投票给比自己更新的日志</translation>
    </message>
    <message>
        <source>A log that is just as up to date gets no vote. When all logs are the same, nobody can win.</source>
        <translation>同样新的日志得不到票。所有日志都相同时，谁也无法获胜。</translation>
    </message>
    <message>
        <source>It commits only what all servers hold</source>
        <translation>只提交所有服务器都有的内容</translation>
    </message>
    <message>
        <source>A majority is not enough for it. While one server is down, nothing is committed.</source>
        <translation>多数派对它来说还不够。只要有一台服务器停机，就什么也提交不了。</translation>
    </message>
    <message>
        <source>It does not commit past an entry of an old term</source>
        <translation>提交时越不过旧任期的条目</translation>
    </message>
    <message>
        <source>It goes through its log in order, and stops at the first entry that it may not commit by counting. So it never gets to its own entries.</source>
        <translation>它按顺序检查日志，遇到第一个不能靠计数提交的条目就停下，因此永远轮不到自己的条目。</translation>
    </message>
    <message>
        <source>It writes only committed entries to disk</source>
        <translation>只把已提交的条目写入磁盘</translation>
    </message>
    <message>
        <source>The leader counts a copy that is only in memory. If that follower crashes before it hears of the commit, the copy is gone.</source>
        <translation>领导者把只在内存中的副本也算上。如果该跟随者在得知提交之前崩溃，副本就没了。</translation>
    </message>
    <message>
        <source>It writes its vote first, and then its term</source>
        <translation>先写投票，再写任期</translation>
    </message>
    <message>
        <source>A new term clears votedFor. After a crash between the two writes, it is in the old term without its vote, and can vote again.</source>
        <translation>新任期会清除 votedFor。若在两次写入之间崩溃，它就处于旧任期且没有投票记录，可以再次投票。</translation>
    </message>
    <message>
        <source>A candidate does not vote for itself</source>
        <translation>候选人不投票给自己</translation>
    </message>
    <message>
        <source>It needs a majority of all servers from the others alone. With one of three servers down, nobody can win.</source>
        <translation>它必须只靠其他服务器凑成全体的多数派。三台中有一台停机时，谁也无法获胜。</translation>
    </message>
    <message>
        <source>%1 (stopped)</source>
        <translation>%1（已停止）</translation>
    </message>
    <message>
        <source>Raft as in Figure 2, with exactly these %1 servers. Each cell is the term of an entry. All are followers in term %2, and no message is in flight.</source>
        <translation>按图 2 的 Raft，恰好有这 %1 台服务器。每格是一个条目的任期。它们都是任期 %2 的跟随者，没有消息在途。</translation>
    </message>
    <message>
        <source>A stopped server stays stopped.</source>
        <translation>已停止的服务器保持停止。</translation>
    </message>
    <message>
        <source>The longest log need not win: voters compare the last terms first.</source>
        <translation>最长的日志未必获胜：投票成员先比较最后的任期。</translation>
    </message>
    <message>
        <source>The highest last term is not enough: with equal last terms, the longer log is more up to date.</source>
        <translation>最后的任期最高还不够：最后的任期相同时，更长的日志更新。</translation>
    </message>
    <message>
        <source>A winner need not have the best log, only one that is as up to date as those of a majority.</source>
        <translation>获胜者不必有最新的日志，只需不比某个多数派的旧。</translation>
    </message>
    <message>
        <source>Which servers could win the next election?</source>
        <translation>哪些服务器可能赢得下一次选举？</translation>
    </message>
    <message>
        <source>A candidate needs %1 votes, its own included.</source>
        <translation>候选人需要 %1 票，包括自己的一票。</translation>
    </message>
    <message>
        <source>Which entries are safe, so that every future leader will hold them?</source>
        <translation>哪些条目是安全的，即今后每个领导者都会有？</translation>
    </message>
    <message>
        <source>From now on, servers may crash and messages may be lost.</source>
        <translation>从现在起，服务器可能崩溃，消息可能丢失。</translation>
    </message>
    <message>
        <source>All servers agree up to index %1.</source>
        <translation>所有服务器到索引 %1 为止都一致。</translation>
    </message>
    <message>
        <source>%2 hold the same entries up to index %1. They are a majority, and no log without these entries gets enough of their votes.</source>
        <translation>%2 到索引 %1 为止有相同的条目。它们构成多数派，缺少这些条目的日志无法从它们那里得到足够的票。</translation>
    </message>
    <message>
        <source>The entry of term %2 at index %1 is on a majority, and still not safe (Figure 8): S%3 lacks it, and can win with the votes of %4.</source>
        <translation>索引 %1 处任期 %2 的条目已在多数派上，却仍不安全（图 8）：S%3 没有它，而且能凭 %4 的票获胜。</translation>
    </message>
    <message>
        <source>The entry of term %2 at index %1 can be lost: S%3 lacks it, and can win with the votes of %4.</source>
        <translation>索引 %1 处任期 %2 的条目可能丢失：S%3 没有它，而且能凭 %4 的票获胜。</translation>
    </message>
    <message>
        <source>there is no exercise “%1”</source>
        <translation>没有名为“%1”的练习</translation>
    </message>
    <message>
        <source>Only the entry at index 1 is safe.</source>
        <translation>只有索引 1 处的条目是安全的。</translation>
    </message>
    <message>
        <source>Its log is then %1.</source>
        <translation>之后它的日志是 %1。</translation>
    </message>
    <message>
        <source>Which entries are safe?</source>
        <translation>哪些条目是安全的？</translation>
    </message>
    <message>
        <source>What does it answer?</source>
        <translation>它如何答复？</translation>
    </message>
    <message>
        <source>What does this change cost?</source>
        <translation>这个改动有什么代价？</translation>
    </message>
    <message>
        <source>Level 1: easy</source>
        <translation>难度 1：容易</translation>
    </message>
    <message>
        <source>Level 2: medium</source>
        <translation>难度 2：中等</translation>
    </message>
    <message>
        <source>Level 3: hard</source>
        <translation>难度 3：困难</translation>
    </message>
    <message>
        <source>All kinds</source>
        <translation>所有题型</translation>
    </message>
    <message>
        <source>But %1 has term %2 after term %3.</source>
        <translation>但 %1 的任期 %2 排在任期 %3 之后。</translation>
    </message>
    <message>
        <source>But %1 and %2 agree at index %3, and differ at index %4.</source>
        <translation>但 %1 和 %2 在索引 %3 处一致，在索引 %4 处却不同。</translation>
    </message>
    <message>
        <source>That log reaches %1 up to index %2.</source>
        <translation>该日志复制给 %1，到索引 %2 为止。</translation>
    </message>
    <message>
        <source>Could the servers have these logs at the same moment?</source>
        <translation>这些服务器可能在同一时刻有这样的日志吗？</translation>
    </message>
    <message>
        <source>Raft as in Figure 2, with exactly these %1 servers. Each cell is the term of an entry. Servers may have crashed, and messages may have been lost. A leader may send any number of entries, and need not append one.</source>
        <translation>按图 2 的 Raft，恰好有这 %1 台服务器。每格是一个条目的任期。服务器可能崩溃过，消息可能丢失过。领导者可以发送任意数量的条目，也可以不追加条目。</translation>
    </message>
    <message>
        <source>Yes, these logs can occur.</source>
        <translation>可能，这些日志会出现。</translation>
    </message>
    <message>
        <source>No, they cannot occur.</source>
        <translation>不可能出现。</translation>
    </message>
    <message>
        <source>Mark each row whose server could win.</source>
        <translation>标出每台可能获胜的服务器所在的行。</translation>
    </message>
    <message>
        <source>Mark each safe entry.</source>
        <translation>标出每个安全的条目。</translation>
    </message>
    <message>
        <source>Choose one answer.</source>
        <translation>选择一个答案。</translation>
    </message>
    <message>
        <source>✓ Right.</source>
        <translation>✓ 正确。</translation>
    </message>
    <message>
        <source>✗ Not quite. The answer:</source>
        <translation>✗ 不对。答案是：</translation>
    </message>
    <message>
        <source>%1 of %2 right</source>
        <translation>%2 题中答对 %1 题</translation>
    </message>
    <message>
        <source>picked rightly</source>
        <translation>选对了</translation>
    </message>
    <message>
        <source>picked wrongly</source>
        <translation>选错了</translation>
    </message>
    <message>
        <source>missing in your answer</source>
        <translation>漏选了</translation>
    </message>
    <message>
        <source>The entry of term %2 at index %1 is gone.</source>
        <translation>索引 %1 处任期 %2 的条目没有了。</translation>
    </message>
    <message>
        <source>Raft gets this far, but not to the log %2 on S%1.</source>
        <translation>Raft 能走到这一步，但无法让 S%1 的日志成为 %2。</translation>
    </message>
    <message>
        <source>Answer:</source>
        <translation>答案：</translation>
    </message>
    <message>
        <source>The log of %1 has term %4 at index %3, as the message demands. No entry conflicts, so %1 appends those that it lacks.</source>
        <translation>%1 的日志在索引 %3 处是任期 %4，符合消息的要求。没有条目冲突，所以 %1 追加缺少的条目。</translation>
    </message>
    <message>
        <source>The log of %1 has term %4 at index %3, as the message demands. Its entry at index %5 conflicts, so %1 deletes that entry and all after it, and appends the new ones.</source>
        <translation>%1 的日志在索引 %3 处是任期 %4，符合消息的要求。索引 %5 处的条目冲突，所以 %1 删除它及其后的所有条目，再追加新条目。</translation>
    </message>
    <message>
        <source>The log of %1 has no entry at index %3. A refusal changes no entry.</source>
        <translation>%1 的日志在索引 %3 处没有条目。拒绝不会改变任何条目。</translation>
    </message>
    <message>
        <source>In the message</source>
        <translation>消息中</translation>
    </message>
    <message>
        <source>S1 sends it AppendEntries with term %1, prevLogIndex %2, prevLogTerm %3 and the entries [%4].</source>
        <translation>S1 向它发送 AppendEntries：任期 %1，prevLogIndex %2，prevLogTerm %3，条目 [%4]。</translation>
    </message>
    <message>
        <source>S2 accepts the message.</source>
        <translation>S2 接受这条消息。</translation>
    </message>
    <message>
        <source>S2 refuses the message.</source>
        <translation>S2 拒绝这条消息。</translation>
    </message>
    <message>
        <source>S1 sends it RequestVote with term %1, lastLogIndex %2 and lastLogTerm %3.</source>
        <translation>S1 向它发送 RequestVote：任期 %1，lastLogIndex %2，lastLogTerm %3。</translation>
    </message>
    <message>
        <source>S2 grants its vote.</source>
        <translation>S2 同意投票。</translation>
    </message>
    <message>
        <source>S2 denies its vote.</source>
        <translation>S2 拒绝投票。</translation>
    </message>
    <message>
        <source>S2 is a follower in term %1.</source>
        <translation>S2 是任期 %1 的跟随者。</translation>
    </message>
    <message>
        <source>What does S2 answer, and what is its log then?</source>
        <translation>S2 如何答复？之后它的日志是什么？</translation>
    </message>
    <message>
        <source>Raft as in Figure 2. Entries are written as their terms. The message may have been delayed.</source>
        <translation>按图 2 的 Raft。条目用其任期表示。消息可能有延迟。</translation>
    </message>
    <message>
        <source>A server may vote for several candidates in one term.</source>
        <translation>服务器可以在一个任期内投票给多个候选人。</translation>
    </message>
    <message>
        <source>A server keeps votedFor only in memory.</source>
        <translation>服务器只把 votedFor 保存在内存中。</translation>
    </message>
    <message>
        <source>A voter does not look at the candidate&apos;s log.</source>
        <translation>投票成员不看候选人的日志。</translation>
    </message>
    <message>
        <source>A server applies each entry as soon as it is in its log.</source>
        <translation>条目一进入日志，服务器就应用它。</translation>
    </message>
    <message>
        <source>A log counts as up to date enough if it is at least as long as the voter&apos;s.</source>
        <translation>只要日志不比投票成员的短，就算足够新。</translation>
    </message>
    <message>
        <source>A follower checks that it has an entry at prevLogIndex, but ignores prevLogTerm.</source>
        <translation>跟随者检查 prevLogIndex 处是否有条目，但忽略 prevLogTerm。</translation>
    </message>
    <message>
        <source>A voter compares only the last terms of the logs.</source>
        <translation>投票成员只比较日志最后的任期。</translation>
    </message>
    <message>
        <source>A leader commits every entry that a majority holds, whatever its term.</source>
        <translation>只要多数派有某个条目，领导者就提交它，不论其任期。</translation>
    </message>
    <message>
        <source>A follower acknowledges entries while it is still writing them to disk.</source>
        <translation>跟随者在条目尚未写完磁盘时就确认。</translation>
    </message>
    <message>
        <source>A follower accepts AppendEntries of an older term, if the logs fit.</source>
        <translation>只要日志能对上，跟随者就接受旧任期的 AppendEntries。</translation>
    </message>
    <message>
        <source>A follower clears votedFor whenever it hears from the leader of its term.</source>
        <translation>跟随者每次收到本任期领导者的消息，都清除 votedFor。</translation>
    </message>
    <message>
        <source>A follower that accepts AppendEntries deletes all entries after those of the message.</source>
        <translation>跟随者接受 AppendEntries 时，删除消息所含条目之后的所有条目。</translation>
    </message>
    <message>
        <source>A server writes an entry to disk only when it knows that the entry is committed.</source>
        <translation>服务器得知条目已提交后，才把它写入磁盘。</translation>
    </message>
    <message>
        <source>A server stores votedFor and then currentTerm, in two separate writes.</source>
        <translation>服务器分两次写入，先保存 votedFor，再保存 currentTerm。</translation>
    </message>
    <message>
        <source>A follower that accepts AppendEntries raises commitIndex to leaderCommit, but at most to the end of its log.</source>
        <translation>跟随者接受 AppendEntries 时，把 commitIndex 提高到 leaderCommit，但不超过自己日志的末尾。</translation>
    </message>
    <message>
        <source>A leader commits an entry only when all servers hold it.</source>
        <translation>所有服务器都有某个条目后，领导者才提交它。</translation>
    </message>
    <message>
        <source>A server votes for another only if that one&apos;s log is strictly more up to date than its own.</source>
        <translation>只有对方的日志严格比自己的新，服务器才投票给对方。</translation>
    </message>
    <message>
        <source>A candidate does not vote for itself, but still needs the votes of a majority of all servers.</source>
        <translation>候选人不投票给自己，但仍需要全体服务器中多数派的票。</translation>
    </message>
    <message>
        <source>After a refusal, a leader tries again with the same nextIndex.</source>
        <translation>被拒绝后，领导者用同一个 nextIndex 重试。</translation>
    </message>
    <message>
        <source>A leader raises commitIndex entry by entry, and stops at the first entry of an older term.</source>
        <translation>领导者逐个条目提高 commitIndex，遇到第一个旧任期的条目就停下。</translation>
    </message>
    <message>
        <source>A candidate sends its commitIndex as lastLogIndex.</source>
        <translation>候选人把自己的 commitIndex 当作 lastLogIndex 发送。</translation>
    </message>
    <message>
        <source>A leader that removes itself (§6) steps down whenever its latest configuration lacks it, committed or not.</source>
        <translation>移除自己的领导者（§6）只要不在自己最新的配置中就退位，不论该配置是否已提交。</translation>
    </message>
    <message>
        <source>A leader that hands over to a successor takes no commands until that one has taken over.</source>
        <translation>领导者向继任者交接时，在对方接任之前不接受任何命令。</translation>
    </message>
    <message>
        <source>A new leader at once appends an entry without a command.</source>
        <translation>新领导者立即追加一个不含命令的条目。</translation>
    </message>
    <message>
        <source>That is an ordinary entry of its term, as if a client had sent one. It only lets older entries be committed sooner (§8).</source>
        <translation>这只是其任期内的一个普通条目，就像客户端发来的一样。它只会让较旧的条目更早提交（§8）。</translation>
    </message>
    <message>
        <source>After a refusal, a leader lowers nextIndex by a whole term of entries instead of by one.</source>
        <translation>被拒绝后，领导者把 nextIndex 回退整个任期的条目，而不是只减一。</translation>
    </message>
    <message>
        <source>nextIndex is only a guess. The follower still checks each message, and keeps the entries that it already has (§5.3).</source>
        <translation>nextIndex 只是猜测。跟随者仍会检查每条消息，并保留已有的条目（§5.3）。</translation>
    </message>
    <message>
        <source>A server writes several entries to disk in one go, and acknowledges them afterwards.</source>
        <translation>服务器把多个条目一次写入磁盘，之后再确认。</translation>
    </message>
    <message>
        <source>No copy is counted before it is on disk. To the others, this looks like a slower network.</source>
        <translation>副本落盘之前不会被计入。在其他服务器看来，这就像网络慢了一些。</translation>
    </message>
    <message>
        <source>A leader steps down if it has not heard from a majority for an election timeout.</source>
        <translation>领导者若在一个选举超时内没有收到多数派的消息，就退位。</translation>
    </message>
    <message>
        <source>Stepping down is as safe as a crash, and a leader with a connected majority never has to.</source>
        <translation>退位不会比崩溃更糟，而与多数派连通的领导者不必退位。</translation>
    </message>
    <message>
        <source>A leader sends further entries before the earlier ones are acknowledged, and goes back after a refusal.</source>
        <translation>领导者不等先前的条目得到确认就继续发送，被拒绝后再回退。</translation>
    </message>
    <message>
        <source>The follower checks prevLogIndex and prevLogTerm of each message, and matchIndex rises only with its answers.</source>
        <translation>跟随者检查每条消息的 prevLogIndex 和 prevLogTerm，而 matchIndex 只随它的答复提高。</translation>
    </message>
    <message>
        <source>A server begins an election only after a majority has said that it would vote for it.</source>
        <translation>多数派表示愿意投票给它之后，服务器才发起选举。</translation>
    </message>
    <message>
        <source>A leader sends an entry before its own disk has it, and counts its own copy only afterwards.</source>
        <translation>领导者在条目写入自己的磁盘之前就发送它，写完之后才计入自己的副本。</translation>
    </message>
    <message>
        <source>A committed entry is still on the disks of a majority. The leader need not be among them, and after a crash it cannot lead the same term again.</source>
        <translation>已提交的条目仍然在多数派的磁盘上。领导者不必在其中，而且崩溃后它无法再领导同一任期。</translation>
    </message>
    <message>
        <source>A server ignores RequestVote for the shortest election timeout after it has heard from a leader.</source>
        <translation>收到领导者的消息后，服务器在最短选举超时内忽略 RequestVote。</translation>
    </message>
    <message>
        <source>No promise breaks: the change only keeps servers from taking steps that Raft allows.</source>
        <translation>不会违反任何保证：这个改动只是让服务器不去做 Raft 允许的某些事。</translation>
    </message>
    <message>
        <source>All servers make this one change to Raft, in a cluster of any size. Servers may crash, and messages may be lost, late or duplicated. Choose the worst that can happen.</source>
        <translation>所有服务器只对 Raft 做这一处改动，集群大小不限。服务器可能崩溃，消息可能丢失、迟到或重复。选出可能发生的最坏情况。</translation>
    </message>
    <message>
        <source>Unsafe: a property of Figure 3 can break.</source>
        <translation>不安全：图 3 的某条性质可能被违反。</translation>
    </message>
    <message>
        <source>Stuck: it is safe, but a connected majority may never commit again.</source>
        <translation>停滞：虽然安全，但连通的多数派可能再也无法提交。</translation>
    </message>
    <message>
        <source>Harmless: it is safe, and a connected majority goes on.</source>
        <translation>无害：既安全，连通的多数派也能继续推进。</translation>
    </message>
    <message>
        <source>no term after %1</source>
        <translation>任期不超过 %1</translation>
    </message>
    <message>
        <source>allowed: from the table&apos;s highest term, %1, to %2</source>
        <translation>允许：从表中最高的任期 %1 到 %2</translation>
    </message>
    <message>
        <source>this needs whole logs</source>
        <translation>这需要完整的日志</translation>
    </message>
    <message>
        <source>allowed: * in the rows of followers, without a commit mark or a currentTerm for each</source>
        <translation>允许：* 用于跟随者的行，且没有提交标记，也不逐台指定 currentTerm</translation>
    </message>
    <message>
        <source>%1 cells are open</source>
        <translation>有 %1 格待定</translation>
    </message>
    <message>
        <source>No: no term up to %1 fits</source>
        <translation>不可能：%1 以内没有合适的任期</translation>
    </message>
    <message>
        <source>Yes, with %1</source>
        <translation>可能，当 %1</translation>
    </message>
    <message>
        <source>Each open cell was tried with the terms up to %1.</source>
        <translation>每个待定的格都试过了 %1 以内的任期。</translation>
    </message>
    <message>
        <source>Later terms may have begun, unless you add “no term after”.</source>
        <translation>除非加上“任期不超过”，否则更晚的任期可能已经开始。</translation>
    </message>
    <message>
        <source>Not every combination need fit.</source>
        <translation>并非每种组合都合适。</translation>
    </message>
    <message>
        <source>The search gave up on some terms, which may fit, too.</source>
        <translation>搜索放弃了某些任期，它们也可能合适。</translation>
    </message>
    <message>
        <source>a search does not know “%1”</source>
        <translation>搜索不支持“%1”</translation>
    </message>
    <message>
        <source>the expression is neither true nor false</source>
        <translation>表达式的值既不是真也不是假</translation>
    </message>
    <message>
        <source>the expression counts %1 things</source>
        <translation>表达式中有 %1 项计数</translation>
    </message>
    <message>
        <source>Who could win term %1?</source>
        <translation>谁可能赢得任期 %1？</translation>
    </message>
    <message>
        <source>Could %1 win term %2?</source>
        <translation>%1 可能赢得任期 %2 吗？</translation>
    </message>
    <message>
        <source>Yes: it has won</source>
        <translation>是：它已经获胜</translation>
    </message>
    <message>
        <source>%1 is not a candidate of term %2, and its next election has a later term.</source>
        <translation>%1 不是任期 %2 的候选人，而它的下一次选举属于更晚的任期。</translation>
    </message>
    <message>
        <source>%1 has no majority without %3. Each of them has given its vote of term %2 away, is in a later term, or has a more up-to-date log.</source>
        <translation>%1 没有 %3 就凑不成多数派。它们或已投出任期 %2 的票，或处于更晚的任期，或有更新的日志。</translation>
    </message>
    <message>
        <source>Whichever leaders come first, no server can win an election without this entry.</source>
        <translation>无论先出现哪些领导者，没有这个条目的服务器都无法赢得选举。</translation>
    </message>
    <message>
        <source>Whichever leaders come first, no server can win an election while it holds this entry.</source>
        <translation>无论先出现哪些领导者，持有这个条目的服务器都无法赢得选举。</translation>
    </message>
    <message>
        <source>There is no answer now, so it is not known since when.</source>
        <translation>现在没有答案，所以也不知道从何时起。</translation>
    </message>
    <message>
        <source>Since the start of the run.</source>
        <translation>从运行开始时起。</translation>
    </message>
    <message>
        <source>Since event %1, at %2 s.</source>
        <translation>从事件 %1 起，即 %2 s 时。</translation>
    </message>
    <message>
        <source>At least since event %1, at %2 s; the answer before that is unknown.</source>
        <translation>最迟从事件 %1 起，即 %2 s 时；此前的答案未知。</translation>
    </message>
    <message>
        <source>%1 campaigns in term %3, and gets too few votes.</source>
        <translation>%1 在任期 %3 参选，得票不足。</translation>
    </message>
    <message>
        <source>%1 replicates its log, and commits it up to index %2.</source>
        <translation>%1 复制自己的日志，并提交到索引 %2。</translation>
    </message>
    <message>
        <source>From now on, timers run and no message is lost.</source>
        <translation>从现在起，计时器正常运行，消息不再丢失。</translation>
    </message>
    <message>
        <source>From now on, timers run, and no message is lost among %1. Stopped: %2.</source>
        <translation>从现在起，计时器正常运行，%1 之间的消息不再丢失。已停止：%2。</translation>
    </message>
    <message>
        <source>%1 are a majority, but have committed no new command in %3 election timeouts.</source>
        <translation>%1 构成多数派，却在 %3 个选举超时内没有提交任何新命令。</translation>
    </message>
    <message>
        <source>The leader begins to remove %1; its messages are lost.</source>
        <translation>领导者开始移除 %1；它的消息丢失了。</translation>
    </message>
    <message>
        <source>The leader begins a transfer to %1; its messages are lost.</source>
        <translation>领导者开始向 %1 转移领导权；它的消息丢失了。</translation>
    </message>
    <message>
        <source>A connected majority went on committing in each case that was tried: %1, after up to %2 large steps such as elections, commands and crashes.</source>
        <translation>在试过的每种情况下，连通的多数派都能继续提交：%1，此前最多经过 %2 个大步骤，如选举、命令和崩溃。</translation>
    </message>
    <message>
        <source>Kind of exercise</source>
        <translation>题型</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>难度</translation>
    </message>
    <message>
        <source>index %1, term %2</source>
        <translation>索引 %1，任期 %2</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Name:</source>
        <translation>姓名：</translation>
    </message>
    <message>
        <source>Safe entries (index and term):</source>
        <translation>安全的条目（索引和任期）：</translation>
    </message>
    <message>
        <source>Log afterwards:</source>
        <translation>之后的日志：</translation>
    </message>
    <message>
        <source>Reason:</source>
        <translation>理由：</translation>
    </message>
    <message>
        <source>Exercise %1</source>
        <translation>练习 %1</translation>
    </message>
    <message>
        <source>%1: answer key</source>
        <translation>%1：答案</translation>
    </message>
    <message>
        <source>Exercises on Raft</source>
        <translation>Raft 练习</translation>
    </message>
    <message>
        <source>exercises cannot be written in this format</source>
        <translation>练习无法写成这种格式</translation>
    </message>
    <message>
        <source>the key needs a file of its own</source>
        <translation>答案需要单独的文件</translation>
    </message>
    <message>
        <source>Practise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>检查</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>Next exercise</source>
        <translation>下一题</translation>
    </message>
    <message>
        <source>Back to the exercise</source>
        <translation>返回练习</translation>
    </message>
    <message>
        <source>Link copied. It opens this exercise.</source>
        <translation>链接已复制，可打开这道练习。</translation>
    </message>
    <message>
        <source>or</source>
        <translation>或</translation>
    </message>
    <message>
        <source>%1 has a snapshot in place of its entries up to index %3.</source>
        <translation>%1 用快照取代了直到索引 %3 的条目。</translation>
    </message>
    <message>
        <source>has a snapshot up to index %3</source>
        <translation>有直到索引 %3 的快照</translation>
    </message>
    <message>
        <source>your servers take no snapshots</source>
        <translation>你的服务器不生成快照</translation>
    </message>
    <message>
        <source>it is not known where your log begins after a snapshot</source>
        <translation>不知道你的日志在快照之后从哪里开始</translation>
    </message>
    <message>
        <source>%1 sends messages in term %2, and its GetState returns term %3.</source>
        <translation>%1 在任期 %2 发送消息，而它的 GetState 返回任期 %3。</translation>
    </message>
    <message>
        <source>%1 leads and appends “%2”, but its Start returns false.</source>
        <translation>%1 是领导者并追加了“%2”，但它的 Start 返回 false。</translation>
    </message>
    <message>
        <source>%1 does not lead, but its Start returns true for “%2”.</source>
        <translation>%1 不是领导者，但它的 Start 对“%2”返回 true。</translation>
    </message>
    <message>
        <source>%1 leads term %2, but its Start returns term %3.</source>
        <translation>%1 是任期 %2 的领导者，但它的 Start 返回任期 %3。</translation>
    </message>
    <message>
        <source>%1 takes “%2”, and its Start returns index %3, where it cannot be applied.</source>
        <translation>%1 接受了“%2”，它的 Start 返回索引 %3，但该命令不可能在那里应用。</translation>
    </message>
    <message>
        <source>%1 sends index %2 on applyCh, where its service needs index %3.</source>
        <translation>%1 向 applyCh 发送索引 %2，而它的服务需要的是索引 %3。</translation>
    </message>
    <message>
        <source>%1 applies “%2” at index %3, which its Start has returned for “%4”.</source>
        <translation>%1 在索引 %3 应用了“%2”，而它的 Start 曾为“%4”返回这个索引。</translation>
    </message>
    <message>
        <source>%1 comes back with a log that begins after index %2, and without a snapshot on its disk.</source>
        <translation>%1 重启后的日志从索引 %2 之后开始，磁盘上却没有快照。</translation>
    </message>
    <message>
        <source>%1 replaces its snapshot up to index %2 by an older one, up to index %3.</source>
        <translation>%1 把直到索引 %2 的快照换成了更旧的、只到索引 %3 的快照。</translation>
    </message>
    <message>
        <source>%1 deletes entry %2, which it has acknowledged, for a snapshot that ends at index %3.</source>
        <translation>%1 为了一个止于索引 %3 的快照，删除了已确认过的条目 %2。</translation>
    </message>
    <message>
        <source>%1 installs a snapshot that ends at index %2 of term %3. Its own entry there had term %4, and it keeps those that follow.</source>
        <translation>%1 安装了止于索引 %2、任期 %3 的快照。它自己在该处的条目属于任期 %4，却保留了后面的条目。</translation>
    </message>
    <message>
        <source>%1&apos;s snapshot ends at index %2 of term %3, but its %4 names index %5 of term %6.</source>
        <translation>%1 的快照止于索引 %2、任期 %3，但它的 %4 写的是索引 %5、任期 %6。</translation>
    </message>
    <message>
        <source>%1 comes back without entry %2, which it has acknowledged or counted as stored.</source>
        <translation>%1 重启后丢了条目 %2，而它曾确认过该条目，或把它算作已保存。</translation>
    </message>
    <message>
        <source>An election took more than 5 s. That is legal Raft, but the course waits no longer.</source>
        <translation>一次选举用了超过 5 s。这符合 Raft，但课程的测试不会等更久。</translation>
    </message>
    <message>
        <source>%1 starts an election %2 ms after it has heard from its leader.</source>
        <translation>%1 收到领导者的消息 %2 ms 后就发起了选举。</translation>
    </message>
    <message>
        <source>The term changes although nothing fails: heartbeats are too rare for the election timeout. That is legal Raft, but can fail the course.</source>
        <translation>没有任何故障，任期却变了：相对于选举超时，心跳太少。这符合 Raft，但可能通不过课程的测试。</translation>
    </message>
    <message>
        <source>Three idle servers send more than 60 requests a second. That is legal Raft, but fails the course&apos;s count of RPCs.</source>
        <translation>三台空闲的服务器每秒发送超过 60 个请求。这符合 Raft，但通不过课程对 RPC 数量的检查。</translation>
    </message>
    <message>
        <source>%1 has not heard from its leader for 10 s, and starts no election: each %2 of an old term restarts its timer.</source>
        <translation>%1 已有 10 s 没收到领导者的消息，却不发起选举：每个旧任期的 %2 都会重置它的计时器。</translation>
    </message>
    <message>
        <source>The first command is not applied at index 1. A no-op entry is legal Raft, but fails the course&apos;s first test of agreement.</source>
        <translation>第一条命令不是在索引 1 应用的。空操作条目符合 Raft，但通不过课程的第一个一致性测试。</translation>
    </message>
    <message>
        <source>The leader sends entries again that its followers have. That is legal Raft, but fails the course&apos;s count of bytes.</source>
        <translation>领导者重复发送跟随者已有的条目。这符合 Raft，但通不过课程对字节数的检查。</translation>
    </message>
    <message>
        <source>The leader steps back one entry at a time. That is legal Raft, but too slow for the course&apos;s tests with long logs: let a follower say where the conflict begins.</source>
        <translation>领导者每次只回退一个条目。这符合 Raft，但对课程中日志很长的测试来说太慢：让跟随者告知冲突从哪里开始。</translation>
    </message>
    <message>
        <source>A leader is elected</source>
        <translation>选出一个领导者</translation>
    </message>
    <message>
        <source>A calm cluster keeps its leader</source>
        <translation>平稳的集群不更换领导者</translation>
    </message>
    <message>
        <source>A follower hears only an old candidate</source>
        <translation>跟随者只收到旧候选人的消息</translation>
    </message>
    <message>
        <source>A follower hears only an old leader</source>
        <translation>跟随者只收到旧领导者的消息</translation>
    </message>
    <message>
        <source>Elections while a minority is cut off</source>
        <translation>少数派被切断时的选举</translation>
    </message>
    <message>
        <source>Commands are applied</source>
        <translation>命令得到应用</translation>
    </message>
    <message>
        <source>One command after the other</source>
        <translation>命令一条接一条</translation>
    </message>
    <message>
        <source>Commands while a minority is cut off</source>
        <translation>少数派被切断时的命令</translation>
    </message>
    <message>
        <source>Commands come faster than they are applied</source>
        <translation>命令来得比应用得快</translation>
    </message>
    <message>
        <source>Long logs that differ</source>
        <translation>互不相同的长日志</translation>
    </message>
    <message>
        <source>A deposed leader leads again</source>
        <translation>被取代的领导者再次当选</translation>
    </message>
    <message>
        <source>Only the leader&apos;s copy of an entry is left</source>
        <translation>条目只剩领导者的那一份</translation>
    </message>
    <message>
        <source>Only a follower&apos;s copy of an entry is left</source>
        <translation>条目只剩一个跟随者的那一份</translation>
    </message>
    <message>
        <source>The servers take no snapshots, so part D was not tested.</source>
        <translation>服务器不生成快照，所以没有测试 D 部分。</translation>
    </message>
    <message>
        <source>What is stored keeps growing in spite of snapshots. That is legal Raft, but fails the course&apos;s limit on the size of the log.</source>
        <translation>尽管有快照，保存的数据仍在增长。这符合 Raft，但超出了课程对日志大小的限制。</translation>
    </message>
    <message>
        <source>Snapshots are taken</source>
        <translation>生成快照</translation>
    </message>
    <message>
        <source>A server is behind the leader&apos;s snapshot</source>
        <translation>一台服务器落后于领导者的快照</translation>
    </message>
    <message>
        <source>Snapshots with a slow service</source>
        <translation>服务很慢时的快照</translation>
    </message>
    <message>
        <source>A crash right after a snapshot has arrived</source>
        <translation>快照刚到达就崩溃</translation>
    </message>
    <message>
        <source>An old snapshot arrives after a newer one</source>
        <translation>旧快照晚于新快照到达</translation>
    </message>
    <message>
        <source>A snapshot arrives again, after later entries</source>
        <translation>快照在后续条目之后再次到达</translation>
    </message>
    <message>
        <source>Late entries that a snapshot covers</source>
        <translation>迟到的条目已被快照覆盖</translation>
    </message>
    <message>
        <source>Entries that begin below a snapshot and end beyond it</source>
        <translation>条目始于快照之内，止于快照之后</translation>
    </message>
    <message>
        <source>An election while logs are empty after a snapshot</source>
        <translation>快照之后日志为空时的选举</translation>
    </message>
    <message>
        <source>A snapshot that ends in an earlier term</source>
        <translation>止于更早任期的快照</translation>
    </message>
    <message>
        <source>All servers crash twice after a snapshot</source>
        <translation>快照之后所有服务器崩溃两次</translation>
    </message>
    <message>
        <source>A snapshot is sent after a restart, and passed on</source>
        <translation>快照在重启后发出，又被转发</translation>
    </message>
    <message>
        <source>A snapshot arrives while entries are being applied</source>
        <translation>快照在应用条目的过程中到达</translation>
    </message>
    <message>
        <source>A snapshot contradicts a longer log</source>
        <translation>快照与更长的日志冲突</translation>
    </message>
    <message>
        <source>A snapshot matches a longer log</source>
        <translation>快照与更长的日志吻合</translation>
    </message>
    <message>
        <source>A snapshot from an old leader</source>
        <translation>来自旧领导者的快照</translation>
    </message>
    <message>
        <source>%1 keeps answering: %2.</source>
        <translation>%1 一直回复：%2。</translation>
    </message>
    <message>
        <source>%1 of %2 servers work and can reach each other.</source>
        <translation>%2 台服务器中有 %1 台正常工作且互相连通。</translation>
    </message>
    <message>
        <source>Calls to the others take seconds to fail, as in the course, so nothing may wait for them.</source>
        <translation>和课程中一样，对其余服务器的调用要几秒才会失败，所以不能等待它们。</translation>
    </message>
    <message>
        <source>AppendEntries are sent, but no GetState says that its server leads.</source>
        <translation>有 AppendEntries 发出，但没有哪个 GetState 表明它的服务器是领导者。</translation>
    </message>
    <message>
        <source>%1 is not in the term of the leader %2.</source>
        <translation>%1 不在领导者 %2 的任期中。</translation>
    </message>
    <message>
        <source>A: elections</source>
        <translation>A：选举</translation>
    </message>
    <message>
        <source>B: log</source>
        <translation>B：日志</translation>
    </message>
    <message>
        <source>C: persistence</source>
        <translation>C：持久化</translation>
    </message>
    <message>
        <source>D: snapshots</source>
        <translation>D：快照</translation>
    </message>
    <message>
        <source>It was not found where the log begins after a snapshot, so part D judges only what is applied.</source>
        <translation>没能找出日志在快照之后从哪里开始，所以 D 部分只检查应用了什么。</translation>
    </message>
    <message>
        <source>It needs what only the built-in servers can be told, such as membership changes, reads or pre-votes.</source>
        <translation>它需要只有内置服务器才能执行的操作，例如成员变更、读请求或预投票。</translation>
    </message>
    <message>
        <source>%1, with snapshots</source>
        <translation>%1（带快照）</translation>
    </message>
    <message>
        <source>The servers did not send the message that it needs.</source>
        <translation>服务器没有发出它所需要的消息。</translation>
    </message>
    <message>
        <source>%1 sends “%2” on applyCh without CommandValid, so its service ignores it.</source>
        <translation>%1 向 applyCh 发送“%2”时没有设置 CommandValid，所以它的服务会忽略这条命令。</translation>
    </message>
    <message>
        <source>%1 gives its service a snapshot for index %2, with bytes that no service has made.</source>
        <translation>%1 交给服务一个索引 %2 的快照，其中的字节不是任何服务生成的。</translation>
    </message>
    <message>
        <source>%1 gives its service a snapshot for index %2, with the bytes of the one at index %3.</source>
        <translation>%1 交给服务一个索引 %2 的快照，其中却是索引 %3 的快照的字节。</translation>
    </message>
    <message>
        <source>An entry came on applyCh after a snapshot that covers it. Your tester skips it; those since 2022 fail there.</source>
        <translation>一个条目在覆盖它的快照之后才出现在 applyCh 上。你的测试程序会跳过它；2022 年及以后的版本会在这里报错。</translation>
    </message>
    <message>
        <source>A snapshot on applyCh took the service back to an earlier index. The tests of Raft tolerate that, but your own service may not.</source>
        <translation>applyCh 上的一个快照让服务退回到了更早的索引。Raft 的测试容许这样，但你自己的服务未必能承受。</translation>
    </message>
    <message>
        <source>The field %1 begins with a small letter, so its value never arrives.</source>
        <translation>字段 %1 以小写字母开头，所以它的值永远传不到对方。</translation>
    </message>
    <message>
        <source>It is deadlocked.</source>
        <translation>它死锁了。</translation>
    </message>
    <message>
        <source>%1 has not returned. Goroutines wait at %2.</source>
        <translation>%1 没有返回。各 goroutine 等待的位置：%2。</translation>
    </message>
    <message>
        <source>The first situation of part %1 has to pass before the rest is played.</source>
        <translation>%1 部分的第一个局面通过之后，才会运行其余局面。</translation>
    </message>
    <message>
        <source>It ended at %1:</source>
        <translation>它终止于 %1：</translation>
    </message>
    <message>
        <source>Part %1 – not tested</source>
        <translation>部分 %1，未测试</translation>
    </message>
    <message>
        <source>Part %1 – passed, %2 of %3</source>
        <translation>部分 %1，通过（%2/%3）</translation>
    </message>
    <message>
        <source>Part %1 – failed; %2 of %3 passed</source>
        <translation>部分 %1，未通过；%3 个中通过 %2 个</translation>
    </message>
    <message>
        <source>Part %1 – not finished; %2 of %3 passed</source>
        <translation>部分 %1，未完成；%3 个中通过 %2 个</translation>
    </message>
    <message>
        <source>Kinds of lines, in the first part of the log: %1 of %2.</source>
        <translation>日志开头部分共有 %2 种行，识别了 %1 种。</translation>
    </message>
    <message>
        <source>Kinds of lines: %1 of %2.</source>
        <translation>共 %2 种行，识别了 %1 种。</translation>
    </message>
    <message>
        <source>allowed: lines with {&quot;server&quot;: 1, &quot;currentTerm&quot;: 3, …}, or text that you explain with “Log format…” in the window</source>
        <translation>允许：含有 {&quot;server&quot;: 1, &quot;currentTerm&quot;: 3, …} 的行，或在窗口中用“日志格式…”说明过的文本</translation>
    </message>
    <message>
        <source>Of %1 groups, only the largest was checked: %2.</source>
        <translation>共 %1 个组，只检查了最大的一个：%2。</translation>
    </message>
    <message>
        <source>Not checked: %1 (%2).</source>
        <translation>未检查：%1（%2）。</translation>
    </message>
    <message>
        <source>Checked in part: %1 (%2).</source>
        <translation>部分检查：%1（%2）。</translation>
    </message>
    <message>
        <source>Checked: %1.</source>
        <translation>已检查：%1。</translation>
    </message>
    <message>
        <source>This is run %1 of %2.</source>
        <translation>这是第 %1 次运行，共 %2 次。</translation>
    </message>
    <message>
        <source>Most often not understood; explain such lines with “Log format…”:</source>
        <translation>最常见的未识别行，可用“日志格式…”说明其含义：</translation>
    </message>
    <message>
        <source>%1 × like line %2: %3</source>
        <translation>%1 行，如第 %2 行：%3</translation>
    </message>
    <message>
        <source>Nothing could be checked</source>
        <translation>无法进行任何检查</translation>
    </message>
    <message>
        <source>It cannot be told whether a step is wrong</source>
        <translation>无法判断是否有错误步骤</translation>
    </message>
    <message>
        <source>Cannot be told: %1 seems to go on leading, although it got the higher term %2 at line %3.</source>
        <translation>无法判断：%1 在第 %3 行收到了更高的任期 %2，却似乎仍是领导者。</translation>
    </message>
    <message>
        <source>One of the two is known only from messages, which can be late or have a term that their sender did not win. To settle it, print role and term at each change.</source>
        <translation>其中一个只能从消息中得知，而消息可能迟到，也可能带有发送者并未赢得的任期。要弄清楚，请在每次变化时打印角色和任期。</translation>
    </message>
    <message>
        <source>The message may have been dropped, or handled later. To settle it, print role and term after each message.</source>
        <translation>这条消息可能被丢弃了，或稍后才被处理。要弄清楚，请在每条消息之后打印角色和任期。</translation>
    </message>
    <message>
        <source>%1 goes on leading: it got the higher term %2 at line %3.</source>
        <translation>%1 仍是领导者：它在第 %3 行已收到更高的任期 %2。</translation>
    </message>
    <message>
        <source>print %1 on each line</source>
        <translation>请在每一行打印 %1</translation>
    </message>
    <message>
        <source>only some lines print a log</source>
        <translation>只有部分行打印了日志</translation>
    </message>
    <message>
        <source>the lines show only one server</source>
        <translation>这些行只涉及一台服务器</translation>
    </message>
    <message>
        <source>some servers do not print their entries</source>
        <translation>有些服务器没有打印条目</translation>
    </message>
    <message>
        <source>no leader was found with its term</source>
        <translation>没有找到任期已知的领导者</translation>
    </message>
    <message>
        <source>the term of a leader is unknown</source>
        <translation>有领导者的任期未知</translation>
    </message>
    <message>
        <source>one vote per term</source>
        <translation>每个任期只投一票</translation>
    </message>
    <message>
        <source>no vote was found with its term</source>
        <translation>没有找到任期已知的投票</translation>
    </message>
    <message>
        <source>not all answers could be compared</source>
        <translation>有些应答无法比较</translation>
    </message>
    <message>
        <source>%1 campaigned %2 times, and no line shows who led meanwhile.</source>
        <translation>%1 参选了 %2 次，但没有哪一行表明这期间谁是领导者。</translation>
    </message>
    <message>
        <source>What was checked?</source>
        <translation>检查了什么？</translation>
    </message>
    <message>
        <source>Next remark</source>
        <translation>下一条备注</translation>
    </message>
    <message>
        <source>another program has it open</source>
        <translation>另一个程序正在使用它</translation>
    </message>
    <message>
        <source>some votes name no term</source>
        <translation>有些投票没有写明任期</translation>
    </message>
    <message>
        <source>no request was answered</source>
        <translation>没有任何请求得到应答</translation>
    </message>
    <message>
        <source>Videos are encoded by ffmpeg, which is not installed here. Put ffmpeg.exe from ffmpeg.org beside raftarium.exe, or run this and start Raftarium again: winget install Gyan.FFmpeg</source>
        <translation>视频由 ffmpeg 编码，但这里没有安装。请把 ffmpeg.org 提供的 ffmpeg.exe 放在 raftarium.exe 旁边，或运行以下命令后重新启动 Raftarium：winget install Gyan.FFmpeg</translation>
    </message>
    <message>
        <source>Videos are encoded by ffmpeg, which is not installed here. With Homebrew: brew install ffmpeg</source>
        <translation>视频由 ffmpeg 编码，但这里没有安装。使用 Homebrew 安装：brew install ffmpeg</translation>
    </message>
    <message>
        <source>To export pages, build Raftarium with -DRAFTARIUM_WEB_FROM and the folder “web” of a package of this version.</source>
        <translation>要导出网页，请在编译 Raftarium 时用 -DRAFTARIUM_WEB_FROM 指定同版本软件包中的“web”文件夹。</translation>
    </message>
    <message>
        <source>this code or comment does not end, and hides steps or scenarios</source>
        <translation>这段代码或注释没有结束，遮住了步骤或场景</translation>
    </message>
    <message>
        <source>the scenario is inside a note</source>
        <translation>场景写在了备注里</translation>
    </message>
    <message>
        <source>this step has no scenario</source>
        <translation>这个步骤没有场景</translation>
    </message>
    <message>
        <source>The text in line %1 belongs to no step, so it is not shown.</source>
        <translation>第 %1 行的文字不属于任何步骤，因此不会显示。</translation>
    </message>
    <message>
        <source>This is neither a run nor a lesson, so it was read as the log of another Raft.</source>
        <translation>这既不是运行也不是课程，因此被当作其他 Raft 的日志读取。</translation>
    </message>
    <message>
        <source>Voters compare the last terms first. With equal last terms, the longer log is more up to date (§5.4.1).</source>
        <translation>投票成员先比较最后的任期。任期相同时，较长的日志更新（§5.4.1）。</translation>
    </message>
    <message>
        <source>S%1 (last term %3, length %4) can win with the votes of %2.</source>
        <translation>S%1（最后任期 %3，长度 %4）可凭 %2 的票获胜。</translation>
    </message>
    <message>
        <source>S%1 (last term %3, length %4) is supported only by %2.</source>
        <translation>S%1（最后任期 %3，长度 %4）只能得到 %2 的票。</translation>
    </message>
    <message>
        <source>If an entry is lost, so are all later ones in that log.</source>
        <translation>一个条目丢失时，该日志中其后的所有条目也会丢失。</translation>
    </message>
    <message>
        <source>allowed: a kind (%1), a level from 1 to 3, a number and the edition, as in winners-2-17-e2</source>
        <translation>允许：类型（%1）、1 到 3 的难度、一个数字和版次，例如 winners-2-17-e2</translation>
    </message>
    <message>
        <source>The first %1 entries are safe, with the terms %2.</source>
        <translation>前 %1 个条目是安全的，任期依次为 %2。</translation>
    </message>
    <message>
        <source>That would break %1.</source>
        <translation>这将违反%1。</translation>
    </message>
    <message>
        <source>S%1 wins term %2 with the votes of %4, and ends it with the log %3.</source>
        <translation>S%1 凭 %4 的票赢得任期 %2，任期结束时日志为 %3。</translation>
    </message>
    <message>
        <source>Choose the answer. Then unmark the entries that S2 deletes, and mark those that it adds.</source>
        <translation>选择回复。然后取消标记 S2 删除的条目，并标记它追加的条目。</translation>
    </message>
    <message>
        <source>this entry decides</source>
        <translation>此条目是关键</translation>
    </message>
    <message>
        <source>The message is of term %6, and S2 is already in term %7. That alone decides, and nothing changes.</source>
        <translation>消息属于任期 %6，而 S2 已处于任期 %7。仅此一点就决定了结果，一切保持不变。</translation>
    </message>
    <message>
        <source>The log of %1 has term %4 at index %3, as the message demands. Nothing conflicts, so nothing is deleted.</source>
        <translation>%1 的日志在索引 %3 处是任期 %4，符合消息的要求。没有冲突，所以不删除任何条目。</translation>
    </message>
    <message>
        <source>The entry of %1 at index %3 is of term %2, not of term %4. A refusal changes no entry.</source>
        <translation>%1 在索引 %3 的条目属于任期 %2，而不是任期 %4。拒绝不会改变任何条目。</translation>
    </message>
    <message>
        <source>Its commitIndex is then %3.</source>
        <translation>此后它的 commitIndex 为 %3。</translation>
    </message>
    <message>
        <source>Then currentTerm is %1, and votedFor is empty.</source>
        <translation>此后 currentTerm 为 %1，votedFor 为空。</translation>
    </message>
    <message>
        <source>Then currentTerm is %1, and votedFor is S%2.</source>
        <translation>此后 currentTerm 为 %1，votedFor 为 S%2。</translation>
    </message>
    <message>
        <source>S2 reads leaderCommit only in a message that it accepts.</source>
        <translation>S2 只读取它所接受的消息中的 leaderCommit。</translation>
    </message>
    <message>
        <source>leaderCommit is not above %1, so commitIndex stays.</source>
        <translation>leaderCommit 不大于 %1，所以 commitIndex 不变。</translation>
    </message>
    <message>
        <source>commitIndex becomes the smaller of leaderCommit (%2) and the last index that the message covers (%3).</source>
        <translation>commitIndex 取 leaderCommit（%2）与消息涵盖的最后索引（%3）中的较小者。</translation>
    </message>
    <message>
        <source>S2 is a follower in term %1, with commitIndex %2.</source>
        <translation>S2 是任期 %1 的跟随者，commitIndex 为 %2。</translation>
    </message>
    <message>
        <source>S1 sends it AppendEntries with term %1, prevLogIndex %2, prevLogTerm %3 and no entries.</source>
        <translation>S1 向它发送 AppendEntries：任期 %1，prevLogIndex %2，prevLogTerm %3，不含条目。</translation>
    </message>
    <message>
        <source>The message has leaderCommit %1.</source>
        <translation>消息中的 leaderCommit 为 %1。</translation>
    </message>
    <message>
        <source>S2 has already voted for S3 in term %7, so the log of S1 does not matter.</source>
        <translation>S2 在任期 %7 已投票给 S3，所以 S1 的日志无关紧要。</translation>
    </message>
    <message>
        <source>Term %6 is new to S2, so it adopts that term, in which it has not voted yet.</source>
        <translation>任期 %6 对 S2 来说是新的，于是它进入该任期，且尚未在其中投票。</translation>
    </message>
    <message>
        <source>S2 has not voted in term %7 yet.</source>
        <translation>S2 在任期 %7 尚未投票。</translation>
    </message>
    <message>
        <source>S2 has voted for S1 in term %7, and may say so again.</source>
        <translation>S2 在任期 %7 已投票给 S1，可以再次同意。</translation>
    </message>
    <message>
        <source>The log of S1 ends with term %1, and that of S2 with term %2; the lengths do not matter.</source>
        <translation>S1 的日志以任期 %1 结尾，S2 的以任期 %2 结尾；长度无关紧要。</translation>
    </message>
    <message>
        <source>Both logs end with term %1, so the lengths decide: %3 for S1, and %4 for S2.</source>
        <translation>两份日志都以任期 %1 结尾，所以由长度决定：S1 为 %3，S2 为 %4。</translation>
    </message>
    <message>
        <source>So S1 is less up to date than S2.</source>
        <translation>所以 S1 的日志不如 S2 的新。</translation>
    </message>
    <message>
        <source>So S1 is at least as up to date as S2.</source>
        <translation>所以 S1 的日志至少和 S2 的一样新。</translation>
    </message>
    <message>
        <source>S2 is a follower in term %1, and has voted for S%2 in that term.</source>
        <translation>S2 是任期 %1 的跟随者，在该任期已投票给 S%2。</translation>
    </message>
    <message>
        <source>S2 is a follower in term %1, and has not voted in that term.</source>
        <translation>S2 是任期 %1 的跟随者，在该任期尚未投票。</translation>
    </message>
    <message>
        <source>What does S2 answer, and what are its log and its commitIndex then?</source>
        <translation>S2 如何回复？此后它的日志和 commitIndex 是什么？</translation>
    </message>
    <message>
        <source>What does S2 answer, and what are its currentTerm and votedFor then?</source>
        <translation>S2 如何回复？此后它的 currentTerm 和 votedFor 是什么？</translation>
    </message>
    <message>
        <source>S1 and S3 campaign in term 1, and S2 votes for both. Each has two of three votes, so term 1 has two leaders.</source>
        <translation>S1 和 S3 都在任期 1 参选，S2 给两者都投了票。两者各得三票中的两票，于是任期 1 有两个领导者。</translation>
    </message>
    <message>
        <source>S2 votes for S1 in term 1, restarts, and votes for S3 in term 1. Each has two of three votes, so both lead.</source>
        <translation>S2 在任期 1 投票给 S1，重启后又在任期 1 投票给 S3。两者各得三票中的两票，都成为领导者。</translation>
    </message>
    <message>
        <source>S1 and S2 commit an entry in term 1. S3 lacks it, and still wins term 2 with the vote of S2.</source>
        <translation>S1 和 S2 在任期 1 提交了一个条目。S3 没有它，却凭 S2 的票赢得任期 2。</translation>
    </message>
    <message>
        <source>S1 leads term 1, is cut off, and applies x=1 at index 1. S2 wins term 2 with the vote of S3, and applies x=2 at index 1.</source>
        <translation>S1 领导任期 1，被隔离后在索引 1 应用了 x=1。S2 凭 S3 的票赢得任期 2，在索引 1 应用了 x=2。</translation>
    </message>
    <message>
        <source>Only S1 holds two entries of term 1. S2 and S3 commit one entry in term 2. S1 lacks it, but has the longer log, and wins term 3.</source>
        <translation>只有 S1 持有任期 1 的两个条目。S2 和 S3 在任期 2 提交了一个条目。S1 没有它，但日志更长，于是赢得任期 3。</translation>
    </message>
    <message>
        <source>S1 leads term 2 with the log 1 2 2, and S3 holds 1 1. S3 accepts index 3, and then holds 1 1 2. The two logs agree at index 3, and differ at index 2.</source>
        <translation>S1 领导任期 2，日志为 1 2 2；S3 的日志为 1 1。S3 接受索引 3 后日志变为 1 1 2。两份日志在索引 3 相同，在索引 2 却不同。</translation>
    </message>
    <message>
        <source>S1 and S2 have committed two entries of term 1, and S3 holds only the first. The last terms are equal, so S3 wins term 2 with the vote of S2.</source>
        <translation>S1 和 S2 已提交任期 1 的两个条目，S3 只有第一个。最后的任期相同，所以 S3 凭 S2 的票赢得任期 2。</translation>
    </message>
    <message>
        <source>In term 4, S1 commits an entry of term 2 that S1, S2 and S3 hold. S5 has an entry of term 3 there, wins term 5 with the votes of S3 and S4, and overwrites it (Figure 8).</source>
        <translation>在任期 4，S1 提交了 S1、S2 和 S3 持有的任期 2 条目。S5 在该处有任期 3 的条目，凭 S3 和 S4 的票赢得任期 5，并覆盖了它（图 8）。</translation>
    </message>
    <message>
        <source>S2 acknowledges an entry of term 1, and S1 commits it. S2 crashes before its disk has the entry. S3 lacks it too, and wins term 2 with the vote of S2.</source>
        <translation>S2 确认了任期 1 的一个条目，S1 将其提交。S2 在写入磁盘前崩溃。S3 也没有该条目，并凭 S2 的票赢得任期 2。</translation>
    </message>
    <message>
        <source>S2 and S3 store x=2 at index 1 in term 2, and S2 applies it. S1 still leads term 1. S3 accepts its x=1 for index 1, and later applies that.</source>
        <translation>S2 和 S3 在任期 2 于索引 1 存储 x=2，S2 应用了它。S1 仍在领导任期 1。S3 接受了它在索引 1 的 x=1，随后应用了 x=1。</translation>
    </message>
    <message>
        <source>S1 wins term 1 with the vote of S2. Its heartbeat clears that vote. S2 then grants a late request of S3, which wins term 1 too.</source>
        <translation>S1 凭 S2 的票赢得任期 1。它的心跳清除了这张票。S2 随后同意了 S3 迟到的请求，S3 也赢得任期 1。</translation>
    </message>
    <message>
        <source>S1 and S2 commit the indexes 1 and 2 in term 1. A late copy of the message with index 1 makes S2 delete index 2. S2 then wins term 2 with the vote of S3.</source>
        <translation>S1 和 S2 在任期 1 提交了索引 1 和 2。一条迟到的、带有索引 1 的重复消息使 S2 删除了索引 2。随后 S2 凭 S3 的票赢得任期 2。</translation>
    </message>
    <message>
        <source>In term 1, S1 commits an entry that S2 has only in memory. S2 restarts without it. S3 lacks it too, and wins term 2 with the vote of S2.</source>
        <translation>在任期 1，S1 提交了一个 S2 只存于内存的条目。S2 重启后丢失了它。S3 也没有该条目，并凭 S2 的票赢得任期 2。</translation>
    </message>
    <message>
        <source>S1 leads term 1, hears of term 2, clears votedFor, and crashes before it stores the term. Back in term 1, it votes for S3, which wins term 1 too.</source>
        <translation>S1 领导任期 1，得知任期 2 后清除了 votedFor，却在存储任期前崩溃。回到任期 1 后它投票给 S3，S3 也赢得任期 1。</translation>
    </message>
    <message>
        <source>S1 leads term 2 and has committed the log 1 2. S3 holds 1 1. A heartbeat with prevLogIndex 1 and leaderCommit 2 makes S3 apply its own entry at index 2.</source>
        <translation>S1 领导任期 2，已提交日志 1 2。S3 的日志为 1 1。一个 prevLogIndex 为 1、leaderCommit 为 2 的心跳使 S3 应用了自己在索引 2 的条目。</translation>
    </message>
    <message>
        <source>S1 leads term 1, and S3 stops for good. S1 and S2 hold each new entry, but S1 waits for S3 forever.</source>
        <translation>S1 领导任期 1，S3 永久停止。S1 和 S2 持有每个新条目，但 S1 永远在等 S3。</translation>
    </message>
    <message>
        <source>S1, S2 and S3 have the same log. In term 1 and in every later term, each candidate gets only its own vote.</source>
        <translation>S1、S2 和 S3 的日志相同。在任期 1 及之后的每个任期，每个候选人都只得到自己的一票。</translation>
    </message>
    <message>
        <source>S3 of three servers stops for good. In term 1 and in every later term, S1 and S2 each get at most one of the two votes that they need.</source>
        <translation>三台服务器中的 S3 永久停止。在任期 1 及之后的每个任期，S1 和 S2 各自最多只能得到所需两票中的一票。</translation>
    </message>
    <message>
        <source>S1 wins term 2, and S2 stops for good. S3 lacks the last entry of term 1, so it refuses the same message forever.</source>
        <translation>S1 赢得任期 2，S2 永久停止。S3 缺少任期 1 的最后一个条目，因此永远拒绝同一条消息。</translation>
    </message>
    <message>
        <source>S2 wins term 2 with an uncommitted entry of term 1. Its commitIndex never passes that entry, so no later one is committed either.</source>
        <translation>S2 带着任期 1 的一个未提交条目赢得任期 2。它的 commitIndex 永远越不过该条目，后面的条目也就都无法提交。</translation>
    </message>
    <message>
        <source>S1, S2 and S3 hold an entry of term 1, and restart with commitIndex 0. Each candidate now seems to have a shorter log than its voters.</source>
        <translation>S1、S2 和 S3 都持有任期 1 的一个条目，重启后 commitIndex 为 0。于是每个候选人的日志看起来都比投票成员的短。</translation>
    </message>
    <message>
        <source>Of two servers, S1 removes itself in term 1, and steps down before S2 has that entry. S1 denies S2 its vote, and steps down again whenever it wins.</source>
        <translation>两台服务器中，S1 在任期 1 移除自己，并在 S2 收到该条目之前退位。S1 拒绝给 S2 投票，自己每次获胜后又立即退位。</translation>
    </message>
    <message>
        <source>S1 leads term 1 and hands over to S2, which stops for good. S1 takes no commands, and its heartbeats keep S3 from campaigning.</source>
        <translation>S1 领导任期 1 并向 S2 移交，而 S2 永久停止。S1 不再接受命令，它的心跳又使 S3 不去参选。</translation>
    </message>
    <message>
        <source>Of five servers, S5 is down, and S1 leads term 1 but reaches only S2. S2, S3 and S4 reach each other. S2 hears S1, so it ignores S3 and S4, which get two votes at most. S1 would have to step down (CheckQuorum).</source>
        <translation>五台服务器中 S5 已停止，S1 领导任期 1，但只能联系到 S2。S2、S3 和 S4 彼此相通。S2 能收到 S1 的消息，所以忽略 S3 和 S4，它们最多得到两票。S1 必须退位才行（CheckQuorum）。</translation>
    </message>
    <message>
        <source>A server deletes the entries that it has applied, and keeps only a snapshot to send in their place.</source>
        <translation>服务器删除已应用的条目，只保留一份快照来代替它们发送。</translation>
    </message>
    <message>
        <source>Applied entries are committed, so no leader will replace them. If S3 lacks entries that the leader S1 has deleted, it gets the snapshot (§7).</source>
        <translation>已应用的条目都已提交，不会被任何领导者替换。如果 S3 缺少领导者 S1 已删除的条目，它会收到快照（§7）。</translation>
    </message>
    <message>
        <source>Figure 2 allows any number of entries. If S3 lacks ten entries of the leader S1, it needs ten messages, which is only slower.</source>
        <translation>图 2 允许任意数量的条目。如果 S3 缺少领导者 S1 的十个条目，就需要十条消息，只是慢一些。</translation>
    </message>
    <message>
        <source>Safety never depends on timing (§5.6). If only S3 can win, it campaigns one timeout later.</source>
        <translation>安全性从不依赖于时间（§5.6）。如果只有 S3 能获胜，它只是晚一次超时再参选。</translation>
    </message>
    <message>
        <source>A server campaigns only if a majority would vote for it, and a leader that hears no majority steps down.</source>
        <translation>服务器只在多数派愿意给它投票时才参选，并且收不到多数派消息的领导者会退位。</translation>
    </message>
    <message>
        <source>The election itself is unchanged. If the leader S1 reaches only S2 of five servers, it steps down. Then the most up-to-date server of the majority can win.</source>
        <translation>选举本身没有改变。如果领导者 S1 在五台服务器中只能联系到 S2，它就会退位。随后多数派中日志最新的服务器就能获胜。</translation>
    </message>
    <message>
        <source>A leader may tell a follower to campaign before its timeout.</source>
        <translation>领导者可以让某个跟随者在超时之前就参选。</translation>
    </message>
    <message>
        <source>To the others, it is as if the timer of that follower had run out early. It still needs a majority in a new term, and a log that is up to date.</source>
        <translation>在其他服务器看来，这就像该跟随者的计时器提前到期。它仍需要在新任期获得多数派的票，日志也必须足够新。</translation>
    </message>
    <message>
        <source>That breaks %1.</source>
        <translation>这违反了%1。</translation>
    </message>
    <message>
        <source>Like Raft itself, this assumes that a majority reach each other, and that no link works in one direction only.</source>
        <translation>与 Raft 本身一样，这里假设多数派彼此相通，且没有只能单向通信的链路。</translation>
    </message>
    <message>
        <source>In the end, a majority reach each other. The other servers may still run, and each of their links either works in both directions or is cut.</source>
        <translation>最终有一个多数派彼此相通。其他服务器可能仍在运行，它们的每条链路要么双向可用，要么断开。</translation>
    </message>
    <message>
        <source>Each count has a margin of chance of ±%1, at 95% confidence.</source>
        <translation>每个计数的随机误差为 ±%1（置信度 95%）。</translation>
    </message>
    <message>
        <source>allowed: one column each for Server, currentTerm, commitIndex and Role, and the column Log or one for each index</source>
        <translation>允许：服务器、currentTerm、commitIndex 和角色各一列，以及一列日志或每个索引一列</translation>
    </message>
    <message>
        <source>no column holds the log</source>
        <translation>没有哪一列是日志</translation>
    </message>
    <message>
        <source>a table of logs cannot use the column “%1”</source>
        <translation>日志表无法使用“%1”这一列</translation>
    </message>
    <message>
        <source>“%1” does not fit the column “%2”</source>
        <translation>“%1”不适合“%2”这一列</translation>
    </message>
    <message>
        <source>allowed: one number, or as a role leader or follower</source>
        <translation>允许：一个数字；角色则为领导者或跟随者</translation>
    </message>
    <message>
        <source>the rows do not fit the heading</source>
        <translation>各行与表头不符</translation>
    </message>
    <message>
        <source>a table can name only one leader</source>
        <translation>一张表只能指定一个领导者</translation>
    </message>
    <message>
        <source>commitIndex %1 is beyond the entries that it shares with the most up-to-date log</source>
        <translation>commitIndex %1 超出了它与最新日志共有的条目</translation>
    </message>
    <message>
        <source>in a search, each server applies its entries before the next one takes a step</source>
        <translation>在搜索中，每台服务器都在下一台行动之前应用自己的条目</translation>
    </message>
    <message>
        <source>allowed: both commitIndex and lastApplied of one server at a time</source>
        <translation>允许：一次只对一台服务器同时使用 commitIndex 和 lastApplied</translation>
    </message>
    <message>
        <source>cut(%1) is about the entries that S%1 holds when the search starts, and it holds none</source>
        <translation>cut(%1) 针对的是搜索开始时 S%1 持有的条目，而它没有任何条目</translation>
    </message>
    <message>
        <source>“%1” is compared with something that is never a word</source>
        <translation>与“%1”比较的对象不可能是文字</translation>
    </message>
    <message>
        <source>there is no role “%1”</source>
        <translation>没有角色“%1”</translation>
    </message>
    <message>
        <source>a search hands commands to the leader, so it sees no message of a client</source>
        <translation>搜索直接把命令交给领导者，因此看不到客户端的消息</translation>
    </message>
    <message>
        <source>allowed: the messages between servers</source>
        <translation>允许：服务器之间的消息</translation>
    </message>
    <message>
        <source>%1 has already won term %2.</source>
        <translation>%1 已经赢得任期 %2。</translation>
    </message>
    <message>
        <source>Nobody, within limits</source>
        <translation>在限制范围内没有</translation>
    </message>
    <message>
        <source>No within limits: %1, up to %2.</source>
        <translation>在限制范围内不可能：%1，最多 %2。</translation>
    </message>
    <message>
        <source>%1 campaigns; the answers are lost.</source>
        <translation>%1 参选；回复都丢失了。</translation>
    </message>
    <message>
        <source>From now on, timers run, and no message is lost among %1. The leader %2 reaches only %3.</source>
        <translation>从现在起计时器运行，%1 之间不丢失消息。领导者 %2 只能联系到 %3。</translation>
    </message>
    <message>
        <source>Nothing is repaired. Timers run, and %1 reach each other.</source>
        <translation>不做任何修复。计时器运行，%1 彼此相通。</translation>
    </message>
    <message>
        <source>No within limits.</source>
        <translation>在限制范围内不会。</translation>
    </message>
    <message>
        <source>Unknown: the search was cut short.</source>
        <translation>未知：搜索提前结束。</translation>
    </message>
    <message>
        <source>%1 afterwards:</source>
        <translation>之后的 %1：</translation>
    </message>
    <message>
        <source>1 point</source>
        <translation>1 分</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 分</translation>
    </message>
    <message>
        <source>In all: %1. An answer counts only if it is wholly right. Its reason gives half of the points.</source>
        <translation>总计：%1。答案须完全正确才得分。理由占一半分数。</translation>
    </message>
    <message>
        <source>Edition %1, level %2, seed %3. Keep the seed and the names of the exercises secret: each gives the answers.</source>
        <translation>第 %1 版，难度 %2，种子 %3。请对种子和练习名称保密：凭其中任何一个都能得到答案。</translation>
    </message>
    <message>
        <source>%1, variant %2</source>
        <translation>%1，%2 卷</translation>
    </message>
    <message>
        <source>Figures and sections refer to Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm (Extended Version)”, 2014. Figure 2 has the rules of Raft. The properties of Figure 3 are Election Safety, Leader Append-Only, Log Matching, Leader Completeness and State Machine Safety.</source>
        <translation>图号和节号均指 Ongaro 与 Ousterhout 的论文“In Search of an Understandable Consensus Algorithm (Extended Version)”（2014）。图 2 列出了 Raft 的规则。图 3 的性质是选举安全性、领导者只追加、日志匹配、领导者完整性和状态机安全性。</translation>
    </message>
    <message>
        <source>Of five servers, S5 is down, and S1 leads term 1 but reaches only S2. S2, S3 and S4 reach each other. S2 hears S1, so it never campaigns. It also gets new entries from S1, so it would not vote for S3 or S4. Nobody begins the term that would depose S1.</source>
        <translation>五台服务器中 S5 已停止，S1 领导任期 1，但只能联系到 S2。S2、S3 和 S4 彼此相通。S2 能收到 S1 的消息，所以从不参选。它还从 S1 收到新条目，因此不会给 S3 或 S4 投票。没有谁会开启让 S1 退位的新任期。</translation>
    </message>
    <message>
        <source>A follower is sent only one entry in each message.</source>
        <translation>发给跟随者的每条消息只含一个条目。</translation>
    </message>
    <message>
        <source>A follower may ignore its first election timeout after a leader has failed.</source>
        <translation>领导者失效后，跟随者可以忽略自己的第一次选举超时。</translation>
    </message>
    <message>
        <source>It campaigned with the log of S%1 up to index %2. %3 each hold a different branch that was already ahead of that.</source>
        <translation>它参选时的日志是 S%1 的日志中到索引 %2 为止的部分。%3 各持有一个不同的分支，当时都已比它新。</translation>
    </message>
    <message>
        <source>Applying entries</source>
        <translation>应用条目</translation>
    </message>
    <message>
        <source>A higher term</source>
        <translation>更高的任期</translation>
    </message>
    <message>
        <source>Followers only answer</source>
        <translation>跟随者只作应答</translation>
    </message>
    <message>
        <source>A follower times out</source>
        <translation>跟随者超时</translation>
    </message>
    <message>
        <source>Starting an election</source>
        <translation>发起选举</translation>
    </message>
    <message>
        <source>A majority of votes</source>
        <translation>获得多数派的选票</translation>
    </message>
    <message>
        <source>Another server has won</source>
        <translation>其他服务器已当选</translation>
    </message>
    <message>
        <source>A candidate times out</source>
        <translation>候选人超时</translation>
    </message>
    <message>
        <source>Sending heartbeats</source>
        <translation>发送心跳</translation>
    </message>
    <message>
        <source>Appending a command</source>
        <translation>追加命令</translation>
    </message>
    <message>
        <source>Sending entries</source>
        <translation>发送条目</translation>
    </message>
    <message>
        <source>The follower accepted</source>
        <translation>跟随者已接受</translation>
    </message>
    <message>
        <source>The follower refused</source>
        <translation>跟随者已拒绝</translation>
    </message>
    <message>
        <source>Committing</source>
        <translation>提交条目</translation>
    </message>
    <message>
        <source>last index %1, term %2</source>
        <translation>最后索引 %1，任期 %2</translation>
    </message>
    <message>
        <source>▲ is %1&apos;s nextIndex, ] its matchIndex</source>
        <translation>▲ 是 %1 的 nextIndex；] 是其 matchIndex</translation>
    </message>
    <message>
        <source>was %1</source>
        <extracomment>At a log entry that has replaced one of this term</extracomment>
        <translation>原为 %1</translation>
    </message>
    <message>
        <source>the grey arc is the time that is left on its election timer</source>
        <translation>灰色圆弧是选举计时器的剩余时间</translation>
    </message>
    <message>
        <source>each with its term</source>
        <translation>各自标有任期</translation>
    </message>
    <message>
        <source>term 2, command z=9; it may still be lost</source>
        <translation>任期 2，命令 z=9；仍可能丢失</translation>
    </message>
    <message>
        <source>Replaced</source>
        <translation>已被替换</translation>
    </message>
    <message>
        <source>an entry of term 2 stood here before</source>
        <translation>这里原来是任期 2 的条目</translation>
    </message>
    <message>
        <source>%1 of %2 votes</source>
        <translation>得票 %1/%2</translation>
    </message>
    <message>
        <source>all</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>%1 would vote for it; after repairs, %2 too</source>
        <translation>%1 会投票给它；修复后还有 %2</translation>
    </message>
    <message>
        <source>nobody else would vote for it</source>
        <translation>其他服务器都不会投票给它</translation>
    </message>
    <message>
        <source>after repairs, %2 would vote for it</source>
        <translation>修复后 %2 会投票给它</translation>
    </message>
    <message>
        <source>%1 would vote for it</source>
        <translation>%1 会投票给它</translation>
    </message>
    <message>
        <source>only %1 would vote for it</source>
        <translation>只有 %1 会投票给它</translation>
    </message>
    <message>
        <source>entries accepted; a vote has corners</source>
        <translation>条目已被接受；带尖角的是选票</translation>
    </message>
    <message>
        <source>client&apos;s request</source>
        <translation>客户端请求</translation>
    </message>
    <message>
        <source>vote granted</source>
        <translation>同意投票</translation>
    </message>
    <message>
        <source>reply: success</source>
        <translation>回复：成功</translation>
    </message>
    <message>
        <source>vote denied</source>
        <translation>拒绝投票</translation>
    </message>
    <message>
        <source>reply: refused</source>
        <translation>回复：拒绝</translation>
    </message>
    <message>
        <source>reply: unknown</source>
        <translation>回复：未知</translation>
    </message>
    <message>
        <source>no commit in this run yet</source>
        <translation>本次推演尚无提交</translation>
    </message>
    <message>
        <source>so far, it has only its own vote</source>
        <translation>目前只有自己的一票</translation>
    </message>
    <message>
        <source>so far, only %1 would vote for it</source>
        <translation>目前只有 %1 会投票给它</translation>
    </message>
</context>
</TS>
