<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US">
<context>
    <name>FieldParts</name>
    <message numerus="yes">
        <source>%n entries</source>
        <translation>
            <numerusform>%n entry</numerusform>
            <numerusform>%n entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n byte</numerusform>
            <numerusform>%n bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clients</source>
        <translation>
            <numerusform>%n client</numerusform>
            <numerusform>%n clients</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>up to index %1, term %2, %n bytes</source>
        <translation>
            <numerusform>up to index %1, term %2, %n byte</numerusform>
            <numerusform>up to index %1, term %2, %n bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>up to index %1, %n bytes so far</source>
        <translation>
            <numerusform>up to index %1, %n byte so far</numerusform>
            <numerusform>up to index %1, %n bytes so far</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>OpeningProgress</name>
    <message numerus="yes">
        <source>The run is being computed: %Ln events so far.</source>
        <translation>
            <numerusform>The run is being computed: %Ln event so far.</numerusform>
            <numerusform>The run is being computed: %Ln events so far.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The log is being read: %Ln lines so far.</source>
        <translation>
            <numerusform>The log is being read: %Ln line so far.</numerusform>
            <numerusform>The log is being read: %Ln lines so far.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::ActionMenus</name>
    <message numerus="yes">
        <source>its last %n entries</source>
        <translation>
            <numerusform>its last entry</numerusform>
            <numerusform>its last %n entries</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::BranchesPanel</name>
    <message numerus="yes">
        <source>The first %Ln events are the same. Then:</source>
        <translation>
            <numerusform>The first event is the same. Then:</numerusform>
            <numerusform>The first %Ln events are the same. Then:</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::BreakPanel</name>
    <message numerus="yes">
        <source>%n steps</source>
        <translation>
            <numerusform>%n step</numerusform>
            <numerusform>%n steps</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::DisasterSearch</name>
    <message numerus="yes">
        <source>%1 breaks in %n steps.</source>
        <translation>
            <numerusform>%1 breaks in %n step.</numerusform>
            <numerusform>%1 breaks in %n steps.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No run of up to %n steps breaks it.</source>
        <translation>
            <numerusform>No run of %n step breaks it.</numerusform>
            <numerusform>No run of up to %n steps breaks it.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A shorter run may exist: none has up to %n steps.</source>
        <translation>
            <numerusform>A shorter run may exist: none has %n step.</numerusform>
            <numerusform>A shorter run may exist: none has up to %n steps.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>These are all there are, each within %n steps.</source>
        <translation>
            <numerusform>These are all there are, each within %n step.</numerusform>
            <numerusform>These are all there are, each within %n steps.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::ExportDialog</name>
    <message numerus="yes">
        <source>%p %, %n seconds left</source>
        <translation>
            <numerusform>%p %, %n second left</numerusform>
            <numerusform>%p %, %n seconds left</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::FileCommands</name>
    <message numerus="yes">
        <source>Exported %Ln files to %1.</source>
        <translation>
            <numerusform>Exported %Ln file to %1.</numerusform>
            <numerusform>Exported %Ln files to %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::LecturePanel</name>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n server</numerusform>
            <numerusform>%n servers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::LiveCommands</name>
    <message numerus="yes">
        <source>%n actions were not possible.</source>
        <translation>
            <numerusform>%n action was not possible.</numerusform>
            <numerusform>%n actions were not possible.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::MainWindow</name>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n server</numerusform>
            <numerusform>%n servers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::NewRunDialog</name>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n server</numerusform>
            <numerusform>%n servers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of them learners</source>
        <translation>
            <numerusform>%n of them a learner</numerusform>
            <numerusform>%n of them learners</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::RulePageView</name>
    <message numerus="yes">
        <source>%1 %n times so far.</source>
        <extracomment>A rule of the paper, and how often it has acted</extracomment>
        <translation>
            <numerusform>%1 %n time so far.</numerusform>
            <numerusform>%1 %n times so far.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::SafetyPanel</name>
    <message numerus="yes">
        <source>%n wrong steps</source>
        <translation>
            <numerusform>%n wrong step</numerusform>
            <numerusform>%n wrong steps</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::SizeControl</name>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n server</numerusform>
            <numerusform>%n servers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::TestPanel</name>
    <message numerus="yes">
        <source>Testing: %n situations played so far</source>
        <translation>
            <numerusform>Testing: %n situation played so far</numerusform>
            <numerusform>Testing: %n situations played so far</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All %n situations went as in Raft</source>
        <translation>
            <numerusform>%n situation went as in Raft</numerusform>
            <numerusform>All %n situations went as in Raft</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Random faults go on: %n runs so far.</source>
        <translation>
            <numerusform>Random faults go on: %n run so far.</numerusform>
            <numerusform>Random faults go on: %n runs so far.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Random faults: %n runs.</source>
        <translation>
            <numerusform>Random faults: %n run.</numerusform>
            <numerusform>Random faults: %n runs.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more do not apply; most need membership changes, reads or pre-votes.</source>
        <translation>
            <numerusform>%n more does not apply; most need membership changes, reads or pre-votes.</numerusform>
            <numerusform>%n more do not apply; most need membership changes, reads or pre-votes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::TopTools</name>
    <message numerus="yes">
        <source>× %n wrong steps</source>
        <translation>
            <numerusform>× %n wrong step</numerusform>
            <numerusform>× %n wrong steps</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::WelcomePage</name>
    <message numerus="yes">
        <source>about %n minute(s)</source>
        <translation>
            <numerusform>about a minute</numerusform>
            <numerusform>about %n minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>%n found</numerusform>
            <numerusform>%n found</numerusform>
        </translation>
    </message>
</context>
</TS>
