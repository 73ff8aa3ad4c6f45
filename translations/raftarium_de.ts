<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de_DE">
<context>
    <name>ChangeFormatter</name>
    <message>
        <source>There would be no voters: a cluster needs at least one.</source>
        <translation>Niemand wäre stimmberechtigt: Ein Cluster braucht mindestens einen Wähler.</translation>
    </message>
    <message>
        <source>Nothing would change.</source>
        <translation>Es würde sich nichts ändern.</translation>
    </message>
    <message>
        <source>One at a time changes at most one voter; this would change %1: %2.</source>
        <translation>Einzeln ändert sich höchstens ein Wähler; hier wären es %1: %2.</translation>
    </message>
    <message>
        <source>%1 will refuse this now: an earlier change is still in progress.</source>
        <translation>%1 lehnt das jetzt ab: Eine frühere Änderung ist noch nicht entschieden.</translation>
    </message>
    <message>
        <source>%1 will refuse this now: it has not committed an entry of its own term yet (the 2015 fix).</source>
        <translation>%1 lehnt das jetzt ab: Er hat noch keinen Eintrag seines eigenen Terms committet (2015).</translation>
    </message>
    <message>
        <source>%1 will refuse this now: its disk is full.</source>
        <translation>%1 lehnt das jetzt ab: Seine Platte ist voll.</translation>
    </message>
    <message>
        <source>%1 will refuse this now: it is transferring its leadership.</source>
        <translation>%1 lehnt das jetzt ab: Er übergibt gerade die Führung.</translation>
    </message>
    <message>
        <source>The voters stay %1.</source>
        <translation>Die Wähler bleiben %1.</translation>
    </message>
    <message>
        <source>Joint consensus: C-old %1, C-new %2.</source>
        <translation>Joint Consensus: C-old %1, C-new %2.</translation>
    </message>
    <message>
        <source>C-old counts until you leave the joint configuration.</source>
        <translation>C-old zählt mit, bis jemand verlangt, die gemeinsame Konfiguration zu verlassen.</translation>
    </message>
    <message>
        <source>One at a time: %1, which makes the voters %2.</source>
        <translation>Einzeln: %1; die Wähler sind dann %2.</translation>
    </message>
    <message>
        <source>Learners: %1.</source>
        <translation>Learner: %1.</translation>
    </message>
    <message>
        <source>No learners.</source>
        <translation>Keine Learner.</translation>
    </message>
    <message>
        <source>%1 votes from then on</source>
        <translation>%1 stimmt künftig mit</translation>
    </message>
    <message>
        <source>%1 becomes a learner</source>
        <translation>%1 wird Learner</translation>
    </message>
    <message>
        <source>%1 leaves</source>
        <translation>%1 geht</translation>
    </message>
    <message>
        <source>Before they vote, new voters catch up as learners.</source>
        <translation>Bevor neue Wähler mitstimmen, holen sie als Learner auf.</translation>
    </message>
    <message>
        <source>%1 leads until that is committed, and then steps down.</source>
        <translation>%1 führt, bis das committet ist, und tritt dann zurück.</translation>
    </message>
    <message>
        <source>Membership cannot change: joint consensus and one at a time are both off; switch one on under Timing and options</source>
        <translation>Server können weder kommen noch gehen: „Joint Consensus“ und „einzeln“ sind beide aus; schalte eines davon unter „Zeiten und Optionen“ ein</translation>
    </message>
</context>
<context>
    <name>ChangedFileQuestion</name>
    <message>
        <source>Changed file</source>
        <translation>Geänderte Datei</translation>
    </message>
    <message>
        <source>%1 has been changed by another window or program.</source>
        <translation>%1 wurde von einem anderen Fenster oder Programm geändert.</translation>
    </message>
    <message>
        <source>If you replace the file, those changes are lost.</source>
        <translation>Wenn du die Datei ersetzt, gehen diese Änderungen verloren.</translation>
    </message>
    <message>
        <source>Save as a copy…</source>
        <translation>Als Kopie speichern…</translation>
    </message>
    <message>
        <source>Replace the file</source>
        <translation>Datei ersetzen</translation>
    </message>
    <message>
        <source>Reload the file</source>
        <translation>Datei neu laden</translation>
    </message>
</context>
<context>
    <name>Chapters</name>
    <message>
        <source>Elections</source>
        <translation>Wahlen</translation>
    </message>
    <message>
        <source>A term has at most one leader, and a majority chooses it.</source>
        <translation>Ein Term hat höchstens einen Leader, und eine Mehrheit wählt ihn.</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Replikation</translation>
    </message>
    <message>
        <source>Every log becomes a copy of the leader&apos;s, whatever gets lost on the way.</source>
        <translation>Das Log des Leaders wird zum Log aller, was auch unterwegs verloren geht.</translation>
    </message>
    <message>
        <source>What is committed</source>
        <translation>Was committet ist</translation>
    </message>
    <message>
        <source>Crashes and broken links</source>
        <translation>Ausfälle</translation>
    </message>
    <message>
        <source>Servers stop, and links fail in part or one way; PreVote and CheckQuorum help.</source>
        <translation>Server fallen aus, Verbindungen teilweise oder nur in einer Richtung; PreVote und CheckQuorum helfen.</translation>
    </message>
    <message>
        <source>Membership</source>
        <translation>Mitgliedschaft</translation>
    </message>
    <message>
        <source>Servers join and leave while the cluster keeps working.</source>
        <translation>Server kommen und gehen, während der Cluster arbeitet.</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>A snapshot replaces the first entries, so that logs stay short.</source>
        <translation>Ein Snapshot tritt an die Stelle der ersten Einträge, damit Logs kurz bleiben.</translation>
    </message>
    <message>
        <source>Clients and reads</source>
        <translation>Clients und Leseanfragen</translation>
    </message>
    <message>
        <source>Each command is executed once, and no read returns stale data.</source>
        <translation>Jeder Befehl wird einmal ausgeführt, und keine Leseanfrage bekommt Veraltetes.</translation>
    </message>
    <message>
        <source>In production</source>
        <translation>Im Betrieb</translation>
    </message>
    <message>
        <source>What real systems add: leadership transfer, pipelining and batching.</source>
        <translation>Was echte Systeme ergänzen: Führung übergeben und mehr auf einmal senden.</translation>
    </message>
    <message>
        <source>Break a rule</source>
        <translation>Eine Regel brechen</translation>
    </message>
    <message>
        <source>Each run leaves out one rule, and a term has two leaders.</source>
        <translation>In jedem fehlt eine Regel, und ein Term hat zwei Leader.</translation>
    </message>
    <message>
        <source>Break a rule: logs</source>
        <translation>Eine Regel brechen: Logs</translation>
    </message>
    <message>
        <source>Each run leaves out one rule, and committed entries are lost, or differ.</source>
        <translation>In jedem fehlt eine Regel, und Committetes geht verloren oder unterscheidet sich.</translation>
    </message>
    <message>
        <source>Break a rule: changes and reads</source>
        <translation>Eine Regel brechen: Änderungen und Lesen</translation>
    </message>
    <message>
        <source>Each run leaves out one rule, while the cluster changes or a client reads.</source>
        <translation>In jedem fehlt eine Regel, während sich der Cluster ändert oder jemand liest.</translation>
    </message>
    <message>
        <source>Break a rule: progress</source>
        <translation>Eine Regel brechen: Fortschritt</translation>
    </message>
    <message>
        <source>Each run leaves out one rule, and the cluster makes no progress.</source>
        <translation>In jedem fehlt eine Regel, und der Cluster kommt nicht voran.</translation>
    </message>
    <message>
        <source>Other people&apos;s logs</source>
        <translation>Logs von anderen</translation>
    </message>
    <message>
        <source>What other people&apos;s servers have printed, and the first wrong step.</source>
        <translation>Was fremde Server ausgegeben haben, und der erste falsche Schritt.</translation>
    </message>
    <message>
        <source>Committed entries survive crashes. What a majority holds may not: see Figure 8.</source>
        <translation>Committete Einträge überstehen Abstürze. Was nur auf einer Mehrheit liegt, vielleicht nicht: siehe Abbildung 8.</translation>
    </message>
</context>
<context>
    <name>FieldParts</name>
    <message>
        <source>true</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>false</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>no-op</source>
        <translation>No-op</translation>
    </message>
    <message>
        <source>a command</source>
        <translation>ein Befehl</translation>
    </message>
    <message>
        <source>term %1, configuration</source>
        <translation>Term %1, Konfiguration</translation>
    </message>
    <message>
        <source>term %1, %2, number %3 of session %4</source>
        <translation>Term %1, %2, Nummer %3 der Sitzung %4</translation>
    </message>
    <message>
        <source>term %1, %2</source>
        <translation>Term %1, %2</translation>
    </message>
    <message>
        <source>no value</source>
        <translation>kein Wert</translation>
    </message>
    <message>
        <source>not set: the value is %1</source>
        <translation>nicht gesetzt: Der Wert ist %1</translation>
    </message>
    <message>
        <source>session %1 is open</source>
        <translation>Sitzung %1 ist offen</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>Sitzung abgelaufen</translation>
    </message>
    <message>
        <source>done</source>
        <translation>erledigt</translation>
    </message>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n Byte</numerusform>
            <numerusform>%n Byte</numerusform>
        </translation>
    </message>
    <message>
        <source>voters</source>
        <translation>Wähler</translation>
    </message>
    <message>
        <source>none: a heartbeat</source>
        <translation>keine: ein Heartbeat</translation>
    </message>
    <message numerus="yes">
        <source>%n entries</source>
        <translation>
            <numerusform>%n Eintrag</numerusform>
            <numerusform>%n Einträge</numerusform>
        </translation>
    </message>
    <message>
        <source>unknown: it was appended, and may or may not be executed</source>
        <translation>unbekannt: angehängt, vielleicht auch ausgeführt</translation>
    </message>
    <message>
        <source>from</source>
        <translation>von</translation>
    </message>
    <message>
        <source>to</source>
        <translation>für</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>Unterwegs</translation>
    </message>
    <message>
        <source>number</source>
        <translation>Nummer</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>gesendet</translation>
    </message>
    <message>
        <source>arrives in</source>
        <translation>kommt an in</translation>
    </message>
    <message>
        <source>is lost in</source>
        <translation>geht verloren in</translation>
    </message>
    <message>
        <source>state</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>getrennt</translation>
    </message>
    <message>
        <source>open</source>
        <translation>offen</translation>
    </message>
    <message>
        <source>latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>verloren</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>verdoppelt</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>blockiert</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>messages in flight</source>
        <translation>Nachrichten unterwegs</translation>
    </message>
    <message>
        <source>session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>last serial number</source>
        <translation>letzte Seriennummer</translation>
    </message>
    <message>
        <source>presumed leader</source>
        <translation>hält für den Leader</translation>
    </message>
    <message>
        <source>index seen</source>
        <translation>gesehener Index</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation>Offene Anfrage</translation>
    </message>
    <message>
        <source>waits for</source>
        <translation>wartet auf</translation>
    </message>
    <message>
        <source>outcome</source>
        <translation>Ausgang</translation>
    </message>
    <message>
        <source>unknown: it may have been executed</source>
        <translation>unbekannt: vielleicht ausgeführt</translation>
    </message>
    <message>
        <source>asked</source>
        <translation>gefragt</translation>
    </message>
    <message>
        <source>attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>next command in</source>
        <translation>nächster Befehl in</translation>
    </message>
    <message>
        <source>asks again in</source>
        <translation>fragt erneut in</translation>
    </message>
    <message>
        <source>queued commands</source>
        <translation>wartende Befehle</translation>
    </message>
    <message>
        <source>Last answer</source>
        <translation>Letzte Antwort</translation>
    </message>
    <message>
        <source>by</source>
        <translation>von</translation>
    </message>
    <message>
        <source>result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>at</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>index</source>
        <translation>Index</translation>
    </message>
    <message>
        <source>voters of C-old</source>
        <translation>Wähler der alten Konfiguration</translation>
    </message>
    <message>
        <source>learners</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>committed here</source>
        <translation>hier committet</translation>
    </message>
    <message>
        <source>applied here</source>
        <translation>hier angewendet</translation>
    </message>
    <message>
        <source>In the cluster</source>
        <translation>Im Cluster</translation>
    </message>
    <message>
        <source>on servers</source>
        <translation>vorhanden auf</translation>
    </message>
    <message>
        <source>different entry on</source>
        <translation>anderer Eintrag auf</translation>
    </message>
    <message>
        <source>Entry %1 of %2</source>
        <translation>Eintrag %1 von %2</translation>
    </message>
    <message>
        <source>Link %1–%2</source>
        <translation>Verbindung %1–%2</translation>
    </message>
    <message>
        <source>Client %1</source>
        <translation>Client %1</translation>
    </message>
    <message numerus="yes">
        <source>%n clients</source>
        <translation>
            <numerusform>%n Client</numerusform>
            <numerusform>%n Clients</numerusform>
        </translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>%1, %2 → %3</source>
        <translation>%1, %2 → %3</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>%1, paused</source>
        <translation>%1, eingefroren</translation>
    </message>
    <message>
        <source>On all servers, persistent</source>
        <translation>Auf allen Servern, persistent</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message numerus="yes">
        <source>up to index %1, term %2, %n bytes</source>
        <translation>
            <numerusform>bis Index %1, Term %2, %n Byte</numerusform>
            <numerusform>bis Index %1, Term %2, %n Byte</numerusform>
        </translation>
    </message>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>Timer</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>noch %1</translation>
    </message>
    <message>
        <source>election timer</source>
        <translation>Wahltimer</translation>
    </message>
    <message>
        <source>manual</source>
        <translation>manuell</translation>
    </message>
    <message>
        <source>election timeout</source>
        <translation>Wahl-Timeout</translation>
    </message>
    <message>
        <source>heartbeat timer</source>
        <translation>Heartbeat-Timer</translation>
    </message>
    <message>
        <source>CheckQuorum timer</source>
        <translation>Frist, eine Mehrheit zu hören</translation>
    </message>
    <message>
        <source>catch-up timer</source>
        <translation>Frist zum Aufholen für neue Server</translation>
    </message>
    <message>
        <source>up to index %1</source>
        <translation>bis Index %1</translation>
    </message>
    <message>
        <source>On leaders, volatile</source>
        <translation>Auf Leadern, flüchtig</translation>
    </message>
    <message>
        <source>in flight to %1</source>
        <translation>unterwegs zu %1</translation>
    </message>
    <message>
        <source>sends its snapshot to %1</source>
        <translation>sendet Snapshot an %1</translation>
    </message>
    <message>
        <source>byte %1 of %2</source>
        <translation>Byte %1 von %2</translation>
    </message>
    <message>
        <source>transfers leadership to</source>
        <translation>übergibt die Führung an</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>langsam</translation>
    </message>
    <message>
        <source>full</source>
        <translation>voll</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>in Ordnung</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Maschine</translation>
    </message>
    <message>
        <source>disk</source>
        <translation>Platte</translation>
    </message>
    <message>
        <source>clock speed</source>
        <translation>Tempo der Uhr</translation>
    </message>
    <message>
        <source>clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>%1 ahead</source>
        <translation>geht %1 vor</translation>
    </message>
    <message>
        <source>%1 behind</source>
        <translation>geht %1 nach</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Platte</translation>
    </message>
    <message>
        <source>currentTerm on disk</source>
        <translation>currentTerm auf der Platte</translation>
    </message>
    <message>
        <source>votedFor on disk</source>
        <translation>votedFor auf der Platte</translation>
    </message>
    <message>
        <source>last index on disk</source>
        <translation>letzter Index auf der Platte</translation>
    </message>
    <message>
        <source>snapshot on disk up to</source>
        <translation>Snapshot auf der Platte bis</translation>
    </message>
    <message>
        <source>pending writes</source>
        <translation>laufende Schreibvorgänge</translation>
    </message>
    <message>
        <source>messages waiting for them</source>
        <translation>Nachrichten, die darauf warten</translation>
    </message>
    <message>
        <source>messages waiting for the process</source>
        <translation>Nachrichten, die auf den Prozess warten</translation>
    </message>
    <message>
        <source>Key-value store</source>
        <translation>Schlüssel-Wert-Speicher</translation>
    </message>
    <message>
        <source>keys</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>noch keine</translation>
    </message>
    <message>
        <source>heartbeat rounds, confirmed</source>
        <translation>Runden: begonnen, bestätigt</translation>
    </message>
    <message>
        <source>lease began</source>
        <translation>Lease seit</translation>
    </message>
    <message>
        <source>pending reads</source>
        <translation>wartende Leseanfragen</translation>
    </message>
    <message>
        <source>Client sessions</source>
        <translation>Sitzungen der Clients</translation>
    </message>
    <message>
        <source>session %1</source>
        <translation>Sitzung %1</translation>
    </message>
    <message>
        <source>executed up to number %1</source>
        <translation>ausgeführt bis Nummer %1</translation>
    </message>
    <message>
        <source>  answer to number %1</source>
        <translation>  Antwort auf Nummer %1</translation>
    </message>
    <message>
        <source>role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>known leader</source>
        <translation>bekannter Leader</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>stimmberechtigt</translation>
    </message>
    <message>
        <source>no, a learner</source>
        <translation>nein, lernt nur</translation>
    </message>
    <message>
        <source>no, it is not in the cluster</source>
        <translation>nein, nicht im Cluster</translation>
    </message>
    <message>
        <source>priority</source>
        <translation>Priorität</translation>
    </message>
    <message>
        <source>defers to priority</source>
        <translation>überlässt Wahlen der Priorität</translation>
    </message>
    <message>
        <source>leaves C-old</source>
        <translation>wird verlassen</translation>
    </message>
    <message>
        <source>when asked to</source>
        <translation>auf Anforderung</translation>
    </message>
    <message>
        <source>voters once index %1 is applied</source>
        <translation>Wähler, sobald Index %1 angewendet ist</translation>
    </message>
    <message>
        <source>new servers catching up</source>
        <translation>neue Server holen auf</translation>
    </message>
    <message>
        <source>abandoned; the servers added for it still have to leave</source>
        <translation>aufgegeben; die dafür aufgenommenen Server müssen noch gehen</translation>
    </message>
    <message>
        <source>round %1, to index %2</source>
        <translation>Runde %1, bis Index %2</translation>
    </message>
    <message>
        <source>On all servers, volatile</source>
        <translation>Auf allen Servern, flüchtig</translation>
    </message>
    <message>
        <source>receives a snapshot</source>
        <translation>empfängt einen Snapshot</translation>
    </message>
    <message numerus="yes">
        <source>up to index %1, %n bytes so far</source>
        <translation>
            <numerusform>bis Index %1, bisher %n Byte</numerusform>
            <numerusform>bis Index %1, bisher %n Byte</numerusform>
        </translation>
    </message>
    <message>
        <source>On pre-candidates</source>
        <translation>Auf Vorkandidaten</translation>
    </message>
    <message>
        <source>would vote for it</source>
        <translation>würden für ihn stimmen</translation>
    </message>
    <message>
        <source>would not vote for it</source>
        <translation>würden nicht für ihn stimmen</translation>
    </message>
    <message>
        <source>On candidates</source>
        <translation>Auf Kandidaten</translation>
    </message>
    <message>
        <source>votes granted</source>
        <translation>Stimmen erhalten von</translation>
    </message>
    <message>
        <source>votes denied</source>
        <translation>Stimme verweigert von</translation>
    </message>
    <message>
        <source>no, it was removed, and has not heard of it</source>
        <translation>nein, er wurde entfernt und weiß es noch nicht</translation>
    </message>
</context>
<context>
    <name>FieldWords</name>
    <message>
        <source>follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>pre-candidate</source>
        <translation>Vorkandidat</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>Kandidat</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>client&apos;s request</source>
        <translation>Client-Anfrage</translation>
    </message>
    <message>
        <source>reply to a client</source>
        <translation>Antwort an einen Client</translation>
    </message>
    <message>
        <source>reply to %1</source>
        <translation>Antwort auf %1</translation>
    </message>
    <message>
        <source>a log entry</source>
        <translation>Log-Eintrag</translation>
    </message>
    <message>
        <source>a lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>the server&apos;s own state</source>
        <translation>eigener Zustand</translation>
    </message>
</context>
<context>
    <name>GlossaryTips</name>
    <message>
        <source>%1: %2
Scenario: %3
%4 (F2 opens it)</source>
        <extracomment>A word of Raft, what it means, the title of a scenario that shows it, and a lesson</extracomment>
        <translation>%1: %2
Szenario: %3
%4 (F2 öffnet sie)</translation>
    </message>
</context>
<context>
    <name>LastWords</name>
    <message>
        <source>Your unsaved changes could not be recovered.</source>
        <translation>Was nicht gespeichert war, ließ sich nicht aufheben.</translation>
    </message>
    <message>
        <source>Your run was kept as it was at %1. Raftarium will offer to recover it when you start it again.</source>
        <translation>Dein Lauf ist aufgehoben, wie er um %1 war. Raftarium bietet ihn dir beim nächsten Start an.</translation>
    </message>
    <message>
        <source>Raftarium has to quit because of a bug.</source>
        <translation>Raftarium muss sich beenden: Im Programm steckt ein Fehler.</translation>
    </message>
    <message>
        <source>The run had no unsaved changes.</source>
        <translation>Im Lauf war nichts ungespeichert.</translation>
    </message>
</context>
<context>
    <name>Lesson</name>
    <message>
        <source>Lesson %1: %2</source>
        <translation>Lektion %1: %2</translation>
    </message>
</context>
<context>
    <name>LessonEditor</name>
    <message>
        <source>Who leads?</source>
        <translation>Wer ist Leader?</translation>
    </message>
    <message>
        <source>How many servers believe they are the leader?</source>
        <translation>Wie viele Server halten sich für den Leader?</translation>
    </message>
    <message>
        <source>Which term is %1 in?</source>
        <translation>In welchem Term ist %1?</translation>
    </message>
    <message>
        <source>What is the commitIndex of %1?</source>
        <translation>Wie hoch ist der commitIndex von %1?</translation>
    </message>
    <message>
        <source>How many entries does %1 hold?</source>
        <translation>Wie viele Einträge hat %1?</translation>
    </message>
    <message>
        <source>Up to which index has %1 applied its log?</source>
        <translation>Bis zu welchem Index hat %1 sein Log angewendet?</translation>
    </message>
    <message>
        <source>How many leaders are elected?</source>
        <translation>Wie viele Leader werden gewählt?</translation>
    </message>
    <message>
        <source>when nothing is in flight</source>
        <translation>wenn nichts mehr unterwegs ist</translation>
    </message>
    <message>
        <source>after the next event</source>
        <translation>nach dem nächsten Ereignis</translation>
    </message>
    <message>
        <source>once there is a leader</source>
        <translation>wenn jemand Leader ist</translation>
    </message>
    <message>
        <source>a second later</source>
        <translation>eine Sekunde später</translation>
    </message>
</context>
<context>
    <name>OpeningProgress</name>
    <message>
        <source>Stop</source>
        <translation>Abbrechen</translation>
    </message>
    <message numerus="yes">
        <source>The run is being computed: %Ln events so far.</source>
        <translation>
            <numerusform>Der Lauf wird berechnet: bisher %Ln Ereignis.</numerusform>
            <numerusform>Der Lauf wird berechnet: bisher %Ln Ereignisse.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The log is being read: %Ln lines so far.</source>
        <translation>
            <numerusform>Das Log wird gelesen: bisher %Ln Zeile.</numerusform>
            <numerusform>Das Log wird gelesen: bisher %Ln Zeilen.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Speed</name>
    <message>
        <source>real time</source>
        <translation>Echtzeit</translation>
    </message>
    <message>
        <source>1/%1 of real time</source>
        <translation>1/%1 der Echtzeit</translation>
    </message>
    <message>
        <source>%1 times real time</source>
        <translation>%1-fache Echtzeit</translation>
    </message>
</context>
<context>
    <name>Storyboard</name>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>Seed</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>Wahl-Timeout</translation>
    </message>
    <message>
        <source>manual</source>
        <translation>manuell</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>Time span</source>
        <translation>Ausschnitt</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>Pictures</source>
        <translation>Bilder</translation>
    </message>
    <message>
        <source>The run is attached to this file. To open it in Raftarium: File → Open.</source>
        <translation>Der Lauf steckt in dieser Datei. So öffnest du ihn in Raftarium: Datei → Öffnen.</translation>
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
        <translation>%1 · Ereignis %2</translation>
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
    <name>UnsavedQuestion</name>
    <message>
        <source>Otherwise your changes are lost.</source>
        <translation>Sonst gehen deine Änderungen verloren.</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
</context>
<context>
    <name>lessons</name>
    <message>
        <source>One log, many machines</source>
        <translation>Ein Log, viele Maschinen</translation>
    </message>
    <message>
        <source>After this you can say why servers that execute the same log hold the same data.</source>
        <translation>Danach kannst du sagen, warum Server, die dasselbe Log abarbeiten, dieselben Daten haben.</translation>
    </message>
    <message>
        <source>Three servers each keep a small store of keys and values. Clients talk to S1, the leader. Every server writes the commands into a log and executes them in log order. **You:** cut the link between S1 and S3: `{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</source>
        <translation>Drei Server haben je einen kleinen Speicher mit Schlüsseln und Werten. Clients reden mit S1, dem Leader. Jeder Server schreibt die Befehle in ein Log und führt sie in der Reihenfolge des Logs aus. **Du:** Trenne die Verbindung zwischen S1 und S3: `{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</translation>
    </message>
    <message>
        <source>S3 hears nothing now. A client sends S1 the command `set x 1`.</source>
        <translation>S3 hört jetzt nichts mehr. Ein Client schickt S1 den Befehl `set x 1`.</translation>
    </message>
    <message>
        <source>When will S1 execute the command?</source>
        <translation>Wann führt S1 den Befehl aus?</translation>
    </message>
    <message>
        <source>At once</source>
        <translation>Sofort</translation>
    </message>
    <message>
        <source>If S1 then crashed, a command that a client believes done would be gone.</source>
        <translation>Würde S1 dann abstürzen, wäre ein Befehl weg, den ein Client für erledigt hält.</translation>
    </message>
    <message>
        <source>Once S2 has acknowledged it</source>
        <translation>Sobald S2 bestätigt hat, dass auch er ihn hat</translation>
    </message>
    <message>
        <source>When S3 is back</source>
        <translation>Sobald S3 wieder da ist</translation>
    </message>
    <message>
        <source>Waiting for everybody would let one dead server stop the service.</source>
        <translation>Würde S1 auf alle warten, könnte ein einziger toter Server den Dienst lahmlegen.</translation>
    </message>
    <message>
        <source>The boxes beside a server are its log: one entry per command. The 1 in each is the term in which it was written. Two more commands follow: `set x 2`, then `set y 3`.</source>
        <translation>Die Kästchen neben einem Server sind sein Log: ein Eintrag pro Befehl. Die 1 darin ist der Term, in dem er geschrieben wurde. Es folgen zwei weitere Befehle: `set x 2`, dann `set y 3`.</translation>
    </message>
    <message>
        <source>What is x on S2 once S2 has executed all three?</source>
        <translation>Welchen Wert hat x auf S2, wenn S2 alle drei ausgeführt hat?</translation>
    </message>
    <message>
        <source>That is y. Commands touch only the key that they name.</source>
        <translation>Das ist y. Ein Befehl ändert nur den Schlüssel, den er nennt.</translation>
    </message>
    <message>
        <source>The link is about to be repaired. S3 has executed nothing so far.</source>
        <translation>Gleich wird die Verbindung wiederhergestellt. S3 hat bisher nichts ausgeführt.</translation>
    </message>
    <message>
        <source>How many commands will S3 execute to catch up?</source>
        <translation>Wie viele Befehle führt S3 aus, um aufzuholen?</translation>
    </message>
    <message>
        <source>The newest command alone would leave S3 with y and no x.</source>
        <translation>Mit dem neuesten Befehl allein hätte S3 zwar y, aber kein x.</translation>
    </message>
    <message>
        <source>Roles and terms</source>
        <translation>Rollen und Terme</translation>
    </message>
    <message>
        <source>After this you can tell which of two leaders counts, and how the other finds out.</source>
        <translation>Danach kannst du sagen, welcher von zwei Leadern zählt und wie der andere davon erfährt.</translation>
    </message>
    <message>
        <source>Which term will S2 campaign in?</source>
        <translation>In welchem Term kandidiert S2?</translation>
    </message>
    <message>
        <source>A candidate always starts a new term: its own plus one.</source>
        <translation>Ein Kandidat eröffnet immer einen neuen Term: den eigenen plus eins.</translation>
    </message>
    <message>
        <source>Term 1 has its leader. Nobody else can be elected in it.</source>
        <translation>Term 1 hat seinen Leader. Niemand sonst kann darin noch gewählt werden.</translation>
    </message>
    <message>
        <source>Once S2 has S3&apos;s vote, how many servers will believe they are the leader?</source>
        <translation>Wenn S2 die Stimme von S3 hat: Wie viele Server halten sich dann für den Leader?</translation>
    </message>
    <message>
        <source>S1 has heard nothing and still leads. Raft promises one leader per term, not one at a time.</source>
        <translation>S1 hat nichts davon gehört und macht weiter. Raft verspricht höchstens einen Leader pro Term, nicht höchstens einen zur selben Zeit.</translation>
    </message>
    <message>
        <source>Nobody can tell S1: it is cut off.</source>
        <translation>Von wem sollte S1 es erfahren? Er ist abgeschnitten.</translation>
    </message>
    <message>
        <source>What does S3, in term 2, answer?</source>
        <translation>S3 ist in Term 2. Was antwortet er?</translation>
    </message>
    <message>
        <source>It follows S1 again</source>
        <translation>Er folgt wieder S1</translation>
    </message>
    <message>
        <source>It does not matter who led first. The higher term counts, and terms never go back.</source>
        <translation>Dass S1 zuerst Leader war, gibt ihm kein Vorrecht. Es zählt der höhere Term, und Terme gehen nie zurück.</translation>
    </message>
    <message>
        <source>Nothing</source>
        <translation>Nichts</translation>
    </message>
    <message>
        <source>It refuses, and names term 2</source>
        <translation>Er lehnt ab und nennt Term 2</translation>
    </message>
    <message>
        <source>A request from an old term is refused, and the answer carries the newer term.</source>
        <translation>Eine Anfrage aus einem alten Term wird abgelehnt, und die Antwort nennt den neueren Term.</translation>
    </message>
    <message>
        <source>Who leads once S1 has the answers?</source>
        <translation>Wer ist Leader, sobald S1 die Antworten hat?</translation>
    </message>
    <message>
        <source>S3 gave its vote to S2. It never campaigned.</source>
        <translation>S3 hat für S2 gestimmt. Kandidiert hat er nie.</translation>
    </message>
    <message>
        <source>Which term will S2 be in when it has S3&apos;s answer?</source>
        <translation>In welchem Term ist S2, wenn er die Antwort von S3 hat?</translation>
    </message>
    <message>
        <source>The rule has no exceptions: every server that sees a higher term adopts it.</source>
        <translation>Die Regel verschont niemanden: Wer einen höheren Term sieht, übernimmt ihn.</translation>
    </message>
    <message>
        <source>Only a candidate increments its term. All others adopt the term they see.</source>
        <translation>Nur ein Kandidat zählt den Term hoch. Alle anderen übernehmen, was sie sehen.</translation>
    </message>
    <message>
        <source>Winning an election, or not</source>
        <translation>Eine Wahl gewinnen – oder nicht</translation>
    </message>
    <message>
        <source>After this you can say who will lead, when nobody will, and why timeouts are random.</source>
        <translation>Danach kannst du sagen, wer Leader wird, wann es niemand wird und warum Timeouts zufällig sind.</translation>
    </message>
    <message>
        <source>How many votes, its own included, will make S1 the leader?</source>
        <translation>Mit wie vielen Stimmen wird S1 Leader, die eigene mitgezählt?</translation>
    </message>
    <message>
        <source>That is a majority of the three still running. If two were enough, both halves of a divided cluster could elect a leader.</source>
        <translation>Das ist eine Mehrheit der drei, die laufen. Würden zwei genügen, könnten beide Hälften eines geteilten Clusters einen Leader wählen.</translation>
    </message>
    <message>
        <source>Raft needs a majority, not everybody.</source>
        <translation>Raft braucht eine Mehrheit, nicht alle.</translation>
    </message>
    <message>
        <source>Who leads when S1 has answered?</source>
        <translation>Wer ist Leader, wenn S1 geantwortet hat?</translation>
    </message>
    <message>
        <source>S2</source>
        <translation>S2</translation>
    </message>
    <message>
        <source>S2 gets both votes that are left. Two of five is not a majority.</source>
        <translation>S2 bekommt alle Stimmen, die es gibt: zwei. Von fünf ist das keine Mehrheit.</translation>
    </message>
    <message>
        <source>S1, as before</source>
        <translation>S1, wie bisher</translation>
    </message>
    <message>
        <source>S1 has seen term 2, and stepped down.</source>
        <translation>S1 hat Term 2 gesehen und ist zurückgetreten.</translation>
    </message>
    <message>
        <source>Nobody</source>
        <translation>Niemand</translation>
    </message>
    <message>
        <source>Four servers. S1 and S2 campaign at the same moment. S3 hears S1 first, S4 hears S2 first.</source>
        <translation>Vier Server. S1 und S2 kandidieren im selben Moment. S3 hört zuerst von S1, S4 zuerst von S2.</translation>
    </message>
    <message>
        <source>Who will lead term 1?</source>
        <translation>Wer wird Leader in Term 1?</translation>
    </message>
    <message>
        <source>S1</source>
        <translation>S1</translation>
    </message>
    <message>
        <source>S1 has two votes and needs three. S2 votes for itself.</source>
        <translation>S1 hat zwei Stimmen und braucht drei. S2 stimmt für sich selbst.</translation>
    </message>
    <message>
        <source>S2 has two votes and needs three. S1 votes for itself.</source>
        <translation>S2 hat zwei Stimmen und braucht drei. S1 stimmt für sich selbst.</translation>
    </message>
    <message>
        <source>Two votes each. Every server votes once per term, so term 1 stays without a leader.</source>
        <translation>Je zwei Stimmen. Jeder Server stimmt nur einmal pro Term, also bleibt Term 1 ohne Leader.</translation>
    </message>
    <message>
        <source>In which term will there be a leader?</source>
        <translation>In welchem Term gibt es dann einen Leader?</translation>
    </message>
    <message>
        <source>In term 1 nobody has a vote left to give.</source>
        <translation>In Term 1 hat niemand mehr eine Stimme zu vergeben.</translation>
    </message>
    <message>
        <source>How many votes will S1 get in term 1, its own included?</source>
        <translation>Wie viele Stimmen bekommt S1 in Term 1, die eigene mitgezählt?</translation>
    </message>
    <message>
        <source>Nobody is left to vote for S1: all have voted for themselves.</source>
        <translation>Für S1 kann niemand mehr stimmen: Alle haben für sich selbst gestimmt.</translation>
    </message>
    <message>
        <source>A candidate votes for itself, and only once per term.</source>
        <translation>Ein Kandidat stimmt für sich selbst, und mehr als eine Stimme pro Term hat er nicht.</translation>
    </message>
    <message>
        <source>Each has drawn a new timeout at random, from 150 to 300 ms. The arcs show what is left.</source>
        <translation>Alle haben neue Timeouts gezogen, zufällig zwischen 150 und 300 ms. Die Bögen zeigen, was davon noch übrig ist.</translation>
    </message>
    <message>
        <source>Look at the arcs: who will lead term 2?</source>
        <translation>Sieh dir die Bögen an: Wer wird Leader in Term 2?</translation>
    </message>
    <message>
        <source>Its arc is longer. Before it runs out, the first candidate has asked for its vote.</source>
        <translation>Sein Bogen ist länger. Bevor sein Timer abläuft, hat ihn der erste Kandidat schon um seine Stimme gebeten.</translation>
    </message>
    <message>
        <source>From one log to five</source>
        <translation>Aus einem Log werden fünf</translation>
    </message>
    <message>
        <source>After this you can follow a command from the leader&apos;s log to its commitment, and say what a follower checks.</source>
        <translation>Danach kannst du einen Befehl vom Log des Leaders bis zum Commit verfolgen und sagen, was ein Follower prüft.</translation>
    </message>
    <message>
        <source>S2 stores the entry and answers. What is S1&apos;s commitIndex then?</source>
        <translation>S2 speichert den Eintrag und antwortet. Welchen commitIndex hat S1 dann?</translation>
    </message>
    <message>
        <source>One acknowledgement is enough with three servers, not with five.</source>
        <translation>Eine Bestätigung würde bei drei Servern reichen, nicht bei fünf.</translation>
    </message>
    <message>
        <source>At the moment when S1 commits index 1, what is S2&apos;s commitIndex?</source>
        <translation>Welchen commitIndex hat S2 in dem Moment, in dem S1 Index 1 committet?</translation>
    </message>
    <message>
        <source>Holding an entry and knowing that it is committed are two things.</source>
        <translation>Einen Eintrag haben und wissen, dass er committet ist: Das sind zwei verschiedene Dinge.</translation>
    </message>
    <message>
        <source>What does S5 answer to this heartbeat?</source>
        <translation>Was antwortet S5 auf diesen Heartbeat?</translation>
    </message>
    <message>
        <source>Yes, as there is nothing to append</source>
        <translation>Ja, denn es gibt nichts anzuhängen</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>How often will S5 refuse again?</source>
        <translation>Wie oft lehnt S5 noch ab?</translation>
    </message>
    <message>
        <source>With nothing before it, the first entry always fits.</source>
        <translation>Vor dem ersten Eintrag steht nichts, also passt er immer.</translation>
    </message>
    <message>
        <source>How many entries will S2 hold afterwards?</source>
        <translation>Wie viele Einträge hat S2 danach?</translation>
    </message>
    <message>
        <source>Truncating the log after the last entry received is a famous bug: it can erase what S2 has acknowledged.</source>
        <translation>Das Log hinter dem letzten empfangenen Eintrag abzuschneiden ist ein berüchtigter Fehler: Dabei kann verschwinden, was S2 schon bestätigt hat.</translation>
    </message>
    <message>
        <source>The entry belongs at index 1. It is not appended again.</source>
        <translation>Der Eintrag hat seinen Platz, Index 1. Er wird nicht noch einmal angehängt.</translation>
    </message>
    <message>
        <source>Repairing Figure 7</source>
        <translation>Abbildung 7 reparieren</translation>
    </message>
    <message>
        <source>After this you can say for any follower&apos;s log what the leader will delete and what it will add.</source>
        <translation>Danach kannst du für das Log jedes Followers sagen, was der Leader löscht und was er ergänzt.</translation>
    </message>
    <message>
        <source>Which two will refuse S1?</source>
        <translation>Welche zwei lehnen S1 ab?</translation>
    </message>
    <message>
        <source>c and d</source>
        <translation>c und d</translation>
    </message>
    <message>
        <source>e and f</source>
        <translation>e und f</translation>
    </message>
    <message>
        <source>a and b</source>
        <translation>a und b</translation>
    </message>
    <message>
        <source>Their logs are prefixes of S1&apos;s, so S1&apos;s is at least as up to date.</source>
        <translation>Ihre Logs sind Anfangsstücke des Logs von S1. Also ist das von S1 mindestens so aktuell.</translation>
    </message>
    <message>
        <source>How often will follower a refuse?</source>
        <translation>Wie oft lehnt Follower a ab?</translation>
    </message>
    <message>
        <source>Click the first entry that c will lose.</source>
        <translation>Klicke auf den ersten Eintrag, den c verliert.</translation>
    </message>
    <message>
        <source>That entry is the same on S1 and c. Only what conflicts is deleted.</source>
        <translation>Dieser Eintrag ist auf S1 und c derselbe. Gelöscht wird nur, was in Konflikt steht.</translation>
    </message>
    <message>
        <source>How many entries will d lose?</source>
        <translation>Wie viele Einträge verliert d?</translation>
    </message>
    <message>
        <source>The leader never adopts a follower&apos;s entries, however new they look.</source>
        <translation>Der Leader übernimmt nie Einträge eines Followers, so neu sie auch aussehen.</translation>
    </message>
    <message>
        <source>The conflict is at index 11. Everything after it goes, too.</source>
        <translation>Der Konflikt liegt an Index 11. Was dahinter steht, verschwindet auch.</translation>
    </message>
    <message>
        <source>Click the first entry that e will lose.</source>
        <translation>Klicke auf den ersten Eintrag, den e verliert.</translation>
    </message>
    <message>
        <source>There e and S1 both have term 4: the same entry.</source>
        <translation>Dort haben e und S1 beide Term 4: Es ist derselbe Eintrag.</translation>
    </message>
    <message>
        <source>f keeps what matches. A repair does not start from scratch.</source>
        <translation>f behält, was übereinstimmt. Eine Reparatur fängt nicht bei null an.</translation>
    </message>
    <message>
        <source>Who may lead</source>
        <translation>Wer Leader werden darf</translation>
    </message>
    <message>
        <source>After this you can compare two logs as a voter does.</source>
        <translation>Danach kannst du zwei Logs so vergleichen, wie es ein Wähler tut.</translation>
    </message>
    <message>
        <source>How many votes will S5 get, its own included?</source>
        <translation>Wie viele Stimmen bekommt S5, die eigene mitgezählt?</translation>
    </message>
    <message>
        <source>A high term makes others listen. It says nothing about the log.</source>
        <translation>Ein hoher Term verschafft Gehör. Über das Log sagt er nichts.</translation>
    </message>
    <message>
        <source>Even S1, whose last entry is of term 1 as well, has the longer log.</source>
        <translation>Selbst S1, dessen letzter Eintrag ebenfalls aus Term 1 ist, hat das längere Log.</translation>
    </message>
    <message>
        <source>Its log ends with term 3. The later last term wins, however long the other log is.</source>
        <translation>Sein Log endet mit Term 3. Der spätere letzte Term gewinnt, egal wie lang das andere Log ist.</translation>
    </message>
    <message>
        <source>S4 has one entry more than S2: index 4 of term 3, which nobody else has. **You:** let S2 campaign: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:2}`</source>
        <translation>S4 hat einen Eintrag mehr als S2: Index 4 aus Term 3, den sonst niemand hat. **Du:** Lass S2 kandidieren: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:2}`</translation>
    </message>
    <message>
        <source>Will S2 win?</source>
        <translation>Gewinnt S2?</translation>
    </message>
    <message>
        <source>No: S4 has the better log</source>
        <translation>Nein: S4 hat das bessere Log</translation>
    </message>
    <message>
        <source>S4 refuses, rightly. But its vote is not needed.</source>
        <translation>S4 lehnt ab, und zwar zu Recht. Aber seine Stimme wird nicht gebraucht.</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>Click the first entry that S1 will lose.</source>
        <translation>Klicke auf den ersten Eintrag, den S1 verliert.</translation>
    </message>
    <message>
        <source>There S1 and S2 have the same entry, of term 1.</source>
        <translation>Dort haben S1 und S2 denselben Eintrag, aus Term 1.</translation>
    </message>
    <message>
        <source>Which of the two will all five hold in the end?</source>
        <translation>Welchen der beiden haben am Ende alle fünf?</translation>
    </message>
    <message>
        <source>S4&apos;s, it is older</source>
        <translation>Den von S4, er ist älter</translation>
    </message>
    <message>
        <source>Being older does not protect an entry. Being committed does.</source>
        <translation>Alter schützt keinen Eintrag. Das tut nur der Commit.</translation>
    </message>
    <message>
        <source>S2&apos;s</source>
        <translation>Den von S2</translation>
    </message>
    <message>
        <source>Figure 8, both ways</source>
        <translation>Abbildung 8, beide Ausgänge</translation>
    </message>
    <message>
        <source>After this you can explain why a leader does not commit an old entry by counting copies.</source>
        <translation>Danach kannst du erklären, warum ein Leader einen alten Eintrag nicht durch Abzählen der Kopien committet.</translation>
    </message>
    <message>
        <source>Who refuses S5?</source>
        <translation>Wer lehnt S5 ab?</translation>
    </message>
    <message>
        <source>It has crashed and says nothing at all.</source>
        <translation>Er ist abgestürzt und sagt gar nichts.</translation>
    </message>
    <message>
        <source>Its log is the same as S5&apos;s, so it may vote for S5.</source>
        <translation>Sein Log ist das gleiche wie das von S5, also darf er für S5 stimmen.</translation>
    </message>
    <message>
        <source>Then S1, S2 and S3 hold index 2: three of five. What will S1&apos;s commitIndex be?</source>
        <translation>Danach haben S1, S2 und S3 Index 2: drei von fünf. Welchen commitIndex hat S1 dann?</translation>
    </message>
    <message>
        <source>A leader counts copies only for entries of its own term, here 4. You will see why.</source>
        <translation>Durch Zählen committet ein Leader nur Einträge aus seinem eigenen Term, hier 4. Warum, siehst du gleich.</translation>
    </message>
    <message>
        <source>S2 and S3 hold index 2 of term 2. Can S5 win?</source>
        <translation>S2 und S3 haben Index 2 aus Term 2. Kann S5 gewinnen?</translation>
    </message>
    <message>
        <source>No, the entry is on a majority</source>
        <translation>Nein, der Eintrag liegt auf einer Mehrheit</translation>
    </message>
    <message>
        <source>Voters do not count copies. They compare last terms, and 3 beats 2.</source>
        <translation>Wähler zählen keine Kopien. Sie vergleichen die letzten Terme, und 3 schlägt 2.</translation>
    </message>
    <message>
        <source>Which term will index 2 have on S3 in the end?</source>
        <translation>Welchen Term hat Index 2 auf S3 am Ende?</translation>
    </message>
    <message>
        <source>S5 leads, and its own entry at index 2 replaces others.</source>
        <translation>S5 ist Leader, und sein eigener Eintrag an Index 2 ersetzt die der anderen.</translation>
    </message>
    <message>
        <source>S5 sends its old entry as it is. An entry keeps the term it was created in.</source>
        <translation>S5 schickt seinen alten Eintrag so, wie er ist. Ein Eintrag behält den Term, in dem er entstanden ist.</translation>
    </message>
    <message>
        <source>The other ending. So far everything is the same: S1 is about to lead term 4.</source>
        <translation>Der andere Ausgang. Bis hierher ist alles wie vorher: S1 wird gleich Leader in Term 4.</translation>
    </message>
    <message>
        <source>S1, S2 and S3 hold index 2 of term 2, not committed. A client sends S1 a command: index 3, term 4. This time it reaches S2 and S3 before S1 crashes.</source>
        <translation>S1, S2 und S3 haben Index 2 aus Term 2, nicht committet. Ein Client schickt S1 einen Befehl: Index 3, Term 4. Diesmal erreicht er S2 und S3, bevor S1 abstürzt.</translation>
    </message>
    <message>
        <source>What will S1&apos;s commitIndex be?</source>
        <translation>Welchen commitIndex hat S1 dann?</translation>
    </message>
    <message>
        <source>Index 3 is of S1&apos;s own term and on three servers. Everything before it is committed with it.</source>
        <translation>Index 3 ist aus dem eigenen Term von S1 und liegt auf drei Servern. Alles davor wird mit ihm committet.</translation>
    </message>
    <message>
        <source>Index 3 is of S1&apos;s own term, so now counting is allowed.</source>
        <translation>Index 3 ist aus dem eigenen Term von S1, jetzt darf also gezählt werden.</translation>
    </message>
    <message>
        <source>Index 3 is what gets counted; index 2 comes with it.</source>
        <translation>Gezählt wird Index 3; Index 2 kommt mit.</translation>
    </message>
    <message>
        <source>How many votes will S5 get this time, its own included?</source>
        <translation>Wie viele Stimmen bekommt S5 diesmal, die eigene mitgezählt?</translation>
    </message>
    <message>
        <source>S4&apos;s and its own. The logs of S2 and S3 now end with term 4, which is later than 3. What is committed is safe.</source>
        <translation>Die von S4 und seine eigene. Die Logs von S2 und S3 enden jetzt mit Term 4, und der ist später als 3. Was committet ist, ist sicher.</translation>
    </message>
    <message>
        <source>S2 and S3 hold an entry of term 4 now, and both refuse.</source>
        <translation>S2 und S3 haben jetzt einen Eintrag aus Term 4, und beide lehnen ab.</translation>
    </message>
    <message>
        <source>Crashes</source>
        <translation>Abstürze</translation>
    </message>
    <message>
        <source>S1 has committed and executed the command; the client has its answer. S2 and S3 hold the entry, and have not heard that it is committed. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 hat den Befehl committet und ausgeführt; der Client hat seine Antwort. S2 und S3 haben den Eintrag, aber noch nicht gehört, dass er committet ist. **Du:** Halte S1 an: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S2 will be elected. What becomes of `set x 1`?</source>
        <translation>Gleich wird S2 gewählt. Was wird aus `set x 1`?</translation>
    </message>
    <message>
        <source>It is lost with S1</source>
        <translation>Der Befehl geht mit S1 verloren</translation>
    </message>
    <message>
        <source>S2 commits it along with the first entry of its own</source>
        <translation>S2 committet ihn mit seinem ersten eigenen Eintrag</translation>
    </message>
    <message>
        <source>It was committed, so every new leader has it, even one that does not know that it was committed.</source>
        <translation>Er war committet, also hat ihn jeder neue Leader, auch wenn er nicht weiß, dass er committet war.</translation>
    </message>
    <message>
        <source>What is S1&apos;s commitIndex right after?</source>
        <translation>Welchen commitIndex hat S1 direkt danach?</translation>
    </message>
    <message>
        <source>S1 has not heard from S2 yet.</source>
        <translation>S1 hat noch nichts von S2 gehört.</translation>
    </message>
    <message>
        <source>And how many entries does S1&apos;s log hold?</source>
        <translation>Und wie viele Einträge hat das Log von S1?</translation>
    </message>
    <message>
        <source>Two of them were written while S1 was down.</source>
        <translation>Zwei davon wurden geschrieben, während S1 nicht lief.</translation>
    </message>
    <message>
        <source>Will S2 vote for S3?</source>
        <translation>Stimmt S2 für S3?</translation>
    </message>
    <message>
        <source>How many entries will S3&apos;s log hold then?</source>
        <translation>Wie viele Einträge hat das Log von S3 dann?</translation>
    </message>
    <message>
        <source>Time, and a chart of your own</source>
        <translation>Zeit und ein eigenes Diagramm</translation>
    </message>
    <message>
        <source>After this you can choose election timeouts, and say what breaks when they are wrong.</source>
        <translation>Danach kannst du Wahl-Timeouts festlegen und sagen, was schiefgeht, wenn sie nicht passen.</translation>
    </message>
    <message>
        <source>Which range will leave the cluster without a leader the longest?</source>
        <translation>Bei welcher Spanne bleibt der Cluster am längsten ohne Leader?</translation>
    </message>
    <message>
        <source>150 to 155 ms</source>
        <translation>150 bis 155 ms</translation>
    </message>
    <message>
        <source>150 to 200 ms</source>
        <translation>150 bis 200 ms</translation>
    </message>
    <message>
        <source>150 to 300 ms</source>
        <translation>150 bis 300 ms</translation>
    </message>
    <message>
        <source>S1 keeps leading</source>
        <translation>S1 bleibt Leader</translation>
    </message>
    <message>
        <source>Election after election</source>
        <translation>Eine Wahl nach der anderen</translation>
    </message>
    <message>
        <source>One change of leader, then calm</source>
        <translation>Ein neuer Leader, dann ist Ruhe</translation>
    </message>
    <message>
        <source>How many leaders will be elected in three seconds?</source>
        <translation>Wie viele Leader werden in drei Sekunden gewählt?</translation>
    </message>
    <message>
        <source>Election Safety</source>
        <translation>Election Safety</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keines</translation>
    </message>
    <message>
        <source>Raft needs good timing to make progress, never to be correct.</source>
        <translation>Raft braucht gutes Timing, um voranzukommen, aber nie, um korrekt zu sein.</translation>
    </message>
    <message>
        <source>Changing the cluster</source>
        <translation>Den Cluster ändern</translation>
    </message>
    <message>
        <source>After this you can explain joint consensus, and why a removed server may disrupt the cluster.</source>
        <translation>Danach kannst du erklären, wie Joint Consensus funktioniert und warum ein entfernter Server stören kann.</translation>
    </message>
    <message>
        <source>Three of five votes: will S4 lead?</source>
        <translation>Drei von fünf Stimmen: Wird S4 Leader?</translation>
    </message>
    <message>
        <source>Who will lead term 2?</source>
        <translation>Wer wird Leader in Term 2?</translation>
    </message>
    <message>
        <source>It still lacks a second vote from the old three.</source>
        <translation>Ihm fehlt noch eine zweite Stimme von den alten drei.</translation>
    </message>
    <message>
        <source>It stepped down when it saw term 2.</source>
        <translation>Er ist zurückgetreten, als er Term 2 gesehen hat.</translation>
    </message>
    <message>
        <source>It is undone</source>
        <translation>Sie wird rückgängig gemacht</translation>
    </message>
    <message>
        <source>S1 completes it</source>
        <translation>S1 schließt sie ab</translation>
    </message>
    <message>
        <source>S1 never had that entry, and a leader takes none from followers.</source>
        <translation>S1 hatte diesen Eintrag nie, und ein Leader übernimmt keine Einträge von Followern.</translation>
    </message>
    <message>
        <source>How many entries will S4 hold when S1 commits the command?</source>
        <translation>Wie viele Einträge hat S4, wenn S1 den Befehl committet?</translation>
    </message>
    <message>
        <source>Two of four are not a majority. S4 is needed.</source>
        <translation>Zwei von vier sind keine Mehrheit. S4 wird gebraucht.</translation>
    </message>
    <message>
        <source>S4 cannot take index 9 before it has the eight entries before it.</source>
        <translation>S4 kann Index 9 nicht annehmen, bevor er die acht Einträge davor hat.</translation>
    </message>
    <message>
        <source>Who leads when S1 and S2 have answered?</source>
        <translation>Wer ist Leader, wenn S1 und S2 geantwortet haben?</translation>
    </message>
    <message>
        <source>S3</source>
        <translation>S3</translation>
    </message>
    <message>
        <source>S3 campaigns in term 2, then in term 3. Which term will S1 be in?</source>
        <translation>S3 kandidiert in Term 2, dann in Term 3. In welchem Term ist S1 danach?</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>After this you can say what a snapshot replaces and who needs to be sent one.</source>
        <translation>Danach kannst du sagen, was ein Snapshot ersetzt und wem man einen schicken muss.</translation>
    </message>
    <message>
        <source>How many entries will S1&apos;s log hold right after the snapshot?</source>
        <translation>Wie viele Einträge hat das Log von S1 direkt nach dem Snapshot?</translation>
    </message>
    <message>
        <source>Then nothing would be gained. What a snapshot covers is deleted.</source>
        <translation>Dann wäre nichts gewonnen. Was ein Snapshot abdeckt, wird gelöscht.</translation>
    </message>
    <message>
        <source>For the next consistency check, the last index and term are enough.</source>
        <translation>Für die nächste Konsistenzprüfung reichen der letzte Index und der letzte Term.</translation>
    </message>
    <message>
        <source>S2 has index 5, but the fact that it was committed was only in memory.</source>
        <translation>S2 hat Index 5, aber dass er committet ist, stand nur im Arbeitsspeicher.</translation>
    </message>
    <message>
        <source>What will S1 send to S3 first?</source>
        <translation>Was schickt S1 zuerst an S3?</translation>
    </message>
    <message>
        <source>Its snapshot</source>
        <translation>Seinen Snapshot</translation>
    </message>
    <message>
        <source>Entries 2 to 9</source>
        <translation>Die Einträge 2 bis 9</translation>
    </message>
    <message>
        <source>Which index will the next entry in S3&apos;s log have?</source>
        <translation>An welchem Index steht der nächste Eintrag im Log von S3?</translation>
    </message>
    <message>
        <source>S3&apos;s old log, index 1, is replaced by the snapshot, too.</source>
        <translation>Der Snapshot ersetzt auch das alte Log von S3, also Index 1.</translation>
    </message>
    <message>
        <source>Indexes never start over. The same index must mean the same entry on all servers.</source>
        <translation>Indizes fangen nie von vorn an. Alle Server müssen mit derselben Nummer denselben Eintrag meinen.</translation>
    </message>
    <message>
        <source>Exactly once</source>
        <translation>Genau einmal</translation>
    </message>
    <message>
        <source>After this you can say whom a client asks, and why it must number its commands.</source>
        <translation>Danach kannst du sagen, wen ein Client fragt und warum er seine Befehle nummerieren muss.</translation>
    </message>
    <message>
        <source>It writes it into its own log</source>
        <translation>Er schreibt ihn in sein eigenes Log</translation>
    </message>
    <message>
        <source>Followers write only what their leader sends.</source>
        <translation>Follower schreiben nur, was ihr Leader schickt.</translation>
    </message>
    <message>
        <source>It passes it on to S1</source>
        <translation>Er gibt ihn an S1 weiter</translation>
    </message>
    <message>
        <source>Some systems do. In the paper the client itself goes to the leader.</source>
        <translation>Manche Systeme tun das. Im Paper geht der Client selbst zum Leader.</translation>
    </message>
    <message>
        <source>It refuses, and names S1</source>
        <translation>Er lehnt ab und nennt S1</translation>
    </message>
    <message>
        <source>What will k1 be on S1 when the repeated command is executed?</source>
        <translation>Welchen Wert hat k1 auf S1, wenn der wiederholte Befehl ausgeführt ist?</translation>
    </message>
    <message>
        <source>S1 cannot know that it has seen this command before. Nothing marks it.</source>
        <translation>Woher soll S1 wissen, dass er diesen Befehl schon einmal gesehen hat? Nichts kennzeichnet ihn.</translation>
    </message>
    <message>
        <source>The number marks it as done. That is what the session is for.</source>
        <translation>Die Nummer zeigt, dass der Befehl schon erledigt ist. Dafür ist die Sitzung da.</translation>
    </message>
    <message>
        <source>How many times will `set k1 1` then be in S1&apos;s log?</source>
        <translation>Wie oft steht `set k1 1` dann im Log von S1?</translation>
    </message>
    <message>
        <source>Duplicates are not kept out of the log. They are recognized when their turn comes.</source>
        <translation>Duplikate werden nicht vom Log ferngehalten. Erkannt werden sie, wenn sie an der Reihe sind.</translation>
    </message>
    <message>
        <source>Reading without lying</source>
        <translation>Lesen, ohne zu lügen</translation>
    </message>
    <message>
        <source>After this you can say when a leader may answer a read.</source>
        <translation>Danach kannst du sagen, wann ein Leader eine Leseanfrage beantworten darf.</translation>
    </message>
    <message>
        <source>S1 has never heard of the new value.</source>
        <translation>S1 hat von dem neuen Wert nie gehört.</translation>
    </message>
    <message>
        <source>A follower may be behind. So it asks the leader first.</source>
        <translation>Ein Follower kann zurückliegen. Deshalb fragt er zuerst den Leader.</translation>
    </message>
    <message>
        <source>Nothing: only leaders answer reads</source>
        <translation>Nichts: Nur Leader beantworten Leseanfragen</translation>
    </message>
    <message>
        <source>Followers can, with one question to the leader.</source>
        <translation>Follower können das auch. Eine Frage an den Leader genügt.</translation>
    </message>
    <message>
        <source>What does S2 answer?</source>
        <translation>Was antwortet S2?</translation>
    </message>
    <message>
        <source>S2 holds the entry, but it executes only what it knows to be committed.</source>
        <translation>S2 hat den Eintrag, führt aber nur aus, wovon er weiß, dass es committet ist.</translation>
    </message>
    <message>
        <source>x has no value</source>
        <translation>x hat keinen Wert</translation>
    </message>
    <message>
        <source>Another client was already told that x is 1. S2 must not contradict that.</source>
        <translation>Ein Client weiß es schon besser. S2 darf ihm nicht widersprechen.</translation>
    </message>
    <message>
        <source>Nothing yet</source>
        <translation>Noch nichts</translation>
    </message>
    <message>
        <source>By all other clocks it has. S1 sees only its own.</source>
        <translation>Für alle anderen ist sie das. S1 sieht nur seine eigene Uhr.</translation>
    </message>
    <message>
        <source>Half a partition</source>
        <translation>Eine halbe Partition</translation>
    </message>
    <message>
        <source>After this you can say what PreVote and CheckQuorum are for.</source>
        <translation>Danach kannst du sagen, wozu PreVote und CheckQuorum da sind.</translation>
    </message>
    <message>
        <source>Another server leads</source>
        <translation>Ein anderer Server ist Leader</translation>
    </message>
    <message>
        <source>It hears one other server. With CheckQuorum it steps down.</source>
        <translation>S1 hört nur einen anderen Server. Mit CheckQuorum gibt er auf.</translation>
    </message>
    <message>
        <source>It reaches S2 only: two votes of five.</source>
        <translation>Er erreicht nur S2: zwei Stimmen von fünf.</translation>
    </message>
    <message>
        <source>Leadership transfer, and a bug from 2015</source>
        <translation>Eine Übergabe und ein Fehler von 2015</translation>
    </message>
    <message>
        <source>After this you can say how a leader transfers its leadership, and why a new leader must wait before it changes the cluster.</source>
        <translation>Danach kannst du sagen, wie ein Leader höflich abtritt und warum ein neuer Leader warten muss, bevor er den Cluster ändert.</translation>
    </message>
    <message>
        <source>What does S1 do with the command?</source>
        <translation>Was macht S1 mit dem Befehl?</translation>
    </message>
    <message>
        <source>It appends it as usual</source>
        <translation>Er hängt ihn an wie immer</translation>
    </message>
    <message>
        <source>It refuses it</source>
        <translation>Er lehnt ihn ab</translation>
    </message>
    <message>
        <source>How many entries does S3 hold when S1 tells it to campaign?</source>
        <translation>Wie viele Einträge hat S3, wenn S1 ihm sagt, dass er kandidieren soll?</translation>
    </message>
    <message>
        <source>Can S1 win?</source>
        <translation>Kann S1 gewinnen?</translation>
    </message>
    <message>
        <source>No, somebody holds the committed entry</source>
        <translation>Nein, jemand hat den committeten Eintrag</translation>
    </message>
    <message>
        <source>Only S2 and S3 do, and both are down.</source>
        <translation>Nur S2 und S3 haben ihn, und beide sind ausgefallen.</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>Mach es kaputt</translation>
    </message>
    <message>
        <source>After this you can say for each rule what it protects.</source>
        <translation>Danach kannst du für jede Regel sagen, was sie schützt.</translation>
    </message>
    <message>
        <source>Which promise breaks first?</source>
        <translation>Welches Versprechen wird zuerst gebrochen?</translation>
    </message>
    <message>
        <source>Log Matching</source>
        <translation>Log Matching</translation>
    </message>
    <message>
        <source>No log has an entry so far.</source>
        <translation>Bisher steht in keinem Log ein Eintrag.</translation>
    </message>
    <message>
        <source>State Machine Safety</source>
        <translation>State Machine Safety</translation>
    </message>
    <message>
        <source>Nothing has been executed yet. That promise could break later.</source>
        <translation>Noch ist nichts ausgeführt. Aber dazu würde es noch kommen.</translation>
    </message>
    <message>
        <source>Leader Completeness</source>
        <translation>Leader Completeness</translation>
    </message>
    <message>
        <source>S3 is the only leader of term 2. It is just the wrong one.</source>
        <translation>S3 ist der einzige Leader von Term 2. Nur eben der falsche.</translation>
    </message>
    <message>
        <source>S1 deletes nothing of its own. The follower&apos;s log is the wrong one.</source>
        <translation>S1 löscht nichts Eigenes. Falsch ist das Log des Followers.</translation>
    </message>
    <message>
        <source>S1 has everything that was ever committed.</source>
        <translation>S1 hat alles, was je committet wurde.</translation>
    </message>
    <message>
        <source>That follows a little later, when S5&apos;s entry is executed where S1 executed a different one.</source>
        <translation>Das folgt etwas später: wenn der Eintrag von S5 an dem Index ausgeführt wird, an dem S1 einen anderen ausgeführt hat.</translation>
    </message>
    <message>
        <source>S5 is the only leader of term 5.</source>
        <translation>S5 ist der einzige Leader von Term 5.</translation>
    </message>
    <message>
        <source>15 minutes, &quot;why Raft is subtle&quot;</source>
        <translation>15 Minuten, „warum Raft knifflig ist“</translation>
    </message>
    <message>
        <source>Q9 and Q10, what a majority is (4)</source>
        <translation>Q9 und Q10, was eine Mehrheit ist (4)</translation>
    </message>
    <message>
        <source>Q15 and Q16, what &quot;committed&quot; means (4)</source>
        <translation>Q15 und Q16, was „committet“ heißt (4)</translation>
    </message>
    <message>
        <source>Figure 8: Q33, vote, discuss, vote again; then Q34 and Q35 (6)</source>
        <translation>Abbildung 8: Q33, abstimmen, besprechen, noch einmal abstimmen; dann Q34 und Q35 (6)</translation>
    </message>
    <message>
        <source>one sentence each: what surprised you? (1)</source>
        <translation>jeder ein Satz: Was hat dich überrascht? (1)</translation>
    </message>
    <message>
        <source>45 minutes, one lecture, after reading §5</source>
        <translation>45 Minuten, eine Vorlesung, nachdem §5 gelesen wurde</translation>
    </message>
    <message>
        <source>Q4, Q5 and Q7, terms (6)</source>
        <translation>Q4, Q5 und Q7, Terme (6)</translation>
    </message>
    <message>
        <source>Q11 and Q14, split votes (6)</source>
        <translation>Q11 und Q14, Stimmenpatt (6)</translation>
    </message>
    <message>
        <source>Q15 to Q18, replication (9)</source>
        <translation>Q15 bis Q18, Replikation (9)</translation>
    </message>
    <message>
        <source>Q28 and Q29, who may lead (6)</source>
        <translation>Q28 und Q29, wer Leader werden darf (6)</translation>
    </message>
    <message>
        <source>Q33 to Q37, Figure 8 both ways (13)</source>
        <translation>Q33 bis Q37, Abbildung 8 auf beide Arten (13)</translation>
    </message>
    <message>
        <source>Q74, switch one rule off (3)</source>
        <translation>Q74, eine Regel ausschalten (3)</translation>
    </message>
    <message>
        <source>the class writes down one open question (2)</source>
        <translation>alle schreiben eine offene Frage auf (2)</translation>
    </message>
    <message>
        <source>90 minutes, a double lecture</source>
        <translation>90 Minuten, eine Doppelvorlesung</translation>
    </message>
    <message>
        <source>The 45 minutes above without the end: Q4, Q5, Q7, Q11, Q14, Q15 to Q18, Q28, Q29, Q33 to Q37, Q74 (40)</source>
        <translation>Die 45 Minuten von oben ohne den Schluss: Q4, Q5, Q7, Q11, Q14, Q15 bis Q18, Q28, Q29, Q33 bis Q37, Q74 (40)</translation>
    </message>
    <message>
        <source>Figure 7 on paper in pairs, then Q21 to Q26 (14)</source>
        <translation>Abbildung 7 zu zweit auf Papier, dann Q21 bis Q26 (14)</translation>
    </message>
    <message>
        <source>break (5)</source>
        <translation>Pause (5)</translation>
    </message>
    <message>
        <source>Q47 to Q49, Figure 10 (9)</source>
        <translation>Q47 bis Q49, Abbildung 10 (9)</translation>
    </message>
    <message>
        <source>Q59 and Q60, exactly once; Q62, a stale read (10)</source>
        <translation>Q59 und Q60, genau einmal; Q62, eine veraltete Antwort (10)</translation>
    </message>
    <message>
        <source>Q66 to Q69, half a partition (8)</source>
        <translation>Q66 bis Q69, eine halbe Partition (8)</translation>
    </message>
    <message>
        <source>open questions, replayed on the stage (4)</source>
        <translation>offene Fragen, auf der Bühne nachgespielt (4)</translation>
    </message>
    <message>
        <source>A lab afternoon, 4 hours, in pairs</source>
        <translation>Ein Labornachmittag, 4 Stunden, zu zweit</translation>
    </message>
    <message>
        <source>Lessons 1 to 4 at their own pace (50)</source>
        <translation>Lektionen 1 bis 4, alle in ihrem Tempo (50)</translation>
    </message>
    <message>
        <source>lessons 5 to 7, and each pair explains Figure 8 to another (50)</source>
        <translation>Lektionen 5 bis 7, und jedes Paar erklärt einem anderen Abbildung 8 (50)</translation>
    </message>
    <message>
        <source>break (15)</source>
        <translation>Pause (15)</translation>
    </message>
    <message>
        <source>lesson 16: switch a rule off, predict, find the first wrong event (40)</source>
        <translation>Lektion 16: eine Regel ausschalten, vorhersagen, das erste falsche Ereignis finden (40)</translation>
    </message>
    <message>
        <source>each pair writes a scenario that ends with an `expect`, and gives it to the next pair as a puzzle (35)</source>
        <translation>jedes Paar schreibt ein Szenario, das mit einem `expect` endet, und gibt es dem nächsten Paar als Rätsel (35)</translation>
    </message>
    <message>
        <source>three puzzles on the projector (10)</source>
        <translation>drei Rätsel am Projektor (10)</translation>
    </message>
    <message>
        <source>§2</source>
        <translation>§2</translation>
    </message>
    <message>
        <source>§5.1</source>
        <translation>§5.1</translation>
    </message>
    <message>
        <source>§5.2</source>
        <translation>§5.2</translation>
    </message>
    <message>
        <source>§5.3</source>
        <translation>§5.3</translation>
    </message>
    <message>
        <source>§5.3, Figure 7</source>
        <translation>§5.3, Abbildung 7</translation>
    </message>
    <message>
        <source>§5.4.1</source>
        <translation>§5.4.1</translation>
    </message>
    <message>
        <source>§5.4.2, Figure 8</source>
        <translation>§5.4.2, Abbildung 8</translation>
    </message>
    <message>
        <source>§5.5, Figure 2</source>
        <translation>§5.5, Abbildung 2</translation>
    </message>
    <message>
        <source>§5.6, §9.3, Figure 16</source>
        <translation>§5.6, §9.3, Abbildung 16</translation>
    </message>
    <message>
        <source>§6, Figures 10 and 11</source>
        <translation>§6, Abbildungen 10 und 11</translation>
    </message>
    <message>
        <source>§7, Figures 12 and 13</source>
        <translation>§7, Abbildungen 12 und 13</translation>
    </message>
    <message>
        <source>§8</source>
        <translation>§8</translation>
    </message>
    <message>
        <source>beyond the paper: dissertation, 6.2 and 9.6</source>
        <translation>über das Paper hinaus: Dissertation, 6.2 und 9.6</translation>
    </message>
    <message>
        <source>beyond the paper: dissertation, 3.10 and 4.1</source>
        <translation>über das Paper hinaus: Dissertation, 3.10 und 4.1</translation>
    </message>
    <message>
        <source>Figure 3</source>
        <translation>Abbildung 3</translation>
    </message>
    <message>
        <source>That was the first command. The second has a higher index and gives x a new value.</source>
        <translation>Das war der erste Befehl. Der zweite steht bei einem höheren Index und gibt x einen neuen Wert.</translation>
    </message>
    <message>
        <source>S3 gets the log, not the values. The same commands in the same order give the same state.</source>
        <translation>S3 bekommt das Log, nicht die Werte. Dieselben Befehle in derselben Reihenfolge ergeben denselben Zustand.</translation>
    </message>
    <message>
        <source>You counted the values that are left, x and y. Raft replicates commands, even those whose value is replaced later.</source>
        <translation>Du hast die Werte gezählt, die übrig sind, x und y. Raft repliziert Befehle, auch solche, deren Wert später ersetzt wird.</translation>
    </message>
    <message>
        <source>S2 is elected by two of three, and S1, cut off, still leads.</source>
        <translation>S2 wird von zweien der drei gewählt, und S1, abgeschnitten, führt weiter.</translation>
    </message>
    <message>
        <source>Two leaders, two terms. The old one has no majority, so it commits nothing. **You:** repair the network: `{&quot;do&quot;:&quot;healAll&quot;}` S1 will speak first: its regular message, the heartbeat, tells S2 and S3 that it leads term 1.</source>
        <translation>Zwei Leader, zwei Terme. Der alte hat keine Mehrheit, also committet er nichts. **Du:** Repariere das Netz: `{&quot;do&quot;:&quot;healAll&quot;}` S1 wird zuerst sprechen: Seine regelmäßige Nachricht, der Heartbeat, sagt S2 und S3, dass er Term 1 führt.</translation>
    </message>
    <message>
        <source>Then S1 would stay leader until it hears from S2.</source>
        <translation>Dann würde S1 weiter führen, bis er von S2 hört.</translation>
    </message>
    <message>
        <source>Its timer runs out first, and its requests arrive before another timer runs out. Random timeouts make that likely.</source>
        <translation>Sein Timer läuft zuerst ab, und seine Anfragen kommen an, bevor ein anderer Timer abläuft. Zufällige Timeouts machen das wahrscheinlich.</translation>
    </message>
    <message>
        <source>A heartbeat is checked like a message with entries: S5 has no index 2, so it refuses. Treating heartbeats differently is a classic bug.</source>
        <translation>Ein Heartbeat wird geprüft wie eine Nachricht mit Einträgen: S5 hat keinen Index 2 und lehnt ab. Heartbeats anders zu behandeln ist ein klassischer Fehler.</translation>
    </message>
    <message>
        <source>Which other server will vote for S1?</source>
        <translation>Welcher andere Server wird für S1 stimmen?</translation>
    </message>
    <message>
        <source>This time S1 committed index 3 before it crashed. S5 campaigns in term 5, as before.</source>
        <translation>Diesmal ist S1 erst danach abgestürzt. S5 kandidiert in Term 5, wie zuvor.</translation>
    </message>
    <message>
        <source>Having no leader is allowed. Having two in one term is not.</source>
        <translation>Kein Leader ist erlaubt. Zwei in einem Term sind es nicht.</translation>
    </message>
    <message>
        <source>Logs cannot grow forever. Here every server writes its keys and values to disk after four executed entries: a snapshot. In practice, after thousands. S1 has just committed index 4.</source>
        <translation>Logs können nicht ewig wachsen. Hier schreibt jeder Server nach vier ausgeführten Einträgen seine Schlüssel und Werte auf die Platte: ein Snapshot. In der Praxis nach Tausenden. S1 hat gerade Index 4 committet.</translation>
    </message>
    <message>
        <source>§8; dissertation, 6.4</source>
        <translation>§8; Dissertation, 6.4</translation>
    </message>
    <message>
        <source>Only S2 could win, and it does not campaign while it hears S1. S3, S4 and S5 each reach two of five.</source>
        <translation>Nur S2 könnte gewinnen, und er kandidiert nicht, solange er S1 hört. S3, S4 und S5 erreichen je zwei von fünf.</translation>
    </message>
    <message>
        <source>Here the consistency check does not compare terms. At index 2, S1 has an entry of term 2 and S3 one of term 1. S1 sends index 3.</source>
        <translation>Hier vergleicht die Konsistenzprüfung keine Terme. Bei Index 2 hat S1 einen Eintrag aus Term 2 und S3 einen aus Term 1. S1 schickt Index 3.</translation>
    </message>
    <message>
        <source>lesson 9: every pair measures a range of its own; all results go on one chart on the wall (40)</source>
        <translation>Lektion 9: Jedes Paar misst eine eigene Spanne; alle Ergebnisse kommen in ein Diagramm an der Wand (40)</translation>
    </message>
    <message>
        <source>This is the trap of Figure 8. The entry is of term 2, and S1 leads term 4.</source>
        <translation>Das ist die Falle von Abbildung 8. Der Eintrag ist aus Term 2, und S1 ist Leader in Term 4.</translation>
    </message>
    <message>
        <source>S1 has restarted and does not know yet what is committed. Index 1 is of an old term, too.</source>
        <translation>S1 ist neu gestartet und weiß noch von nichts Committetem. Auch Index 1 ist aus einem alten Term.</translation>
    </message>
    <message>
        <source>Election Safety (at most one leader per term)</source>
        <translation>Election Safety (höchstens ein Leader pro Term)</translation>
    </message>
    <message>
        <source>Log Matching (if two entries match, so do all before them)</source>
        <translation>Log Matching (gleiche Einträge, gleiche Logs davor)</translation>
    </message>
    <message>
        <source>State Machine Safety (all execute the same command at an index)</source>
        <translation>State Machine Safety (am selben Index führen alle dasselbe aus)</translation>
    </message>
    <message>
        <source>S1 is cut off and has never heard of 2.</source>
        <translation>S1 ist abgeschnitten und hat von der 2 nie gehört.</translation>
    </message>
    <message>
        <source>No answer, since S1 has stepped down</source>
        <translation>Keine Antwort, denn S1 ist zurückgetreten</translation>
    </message>
    <message>
        <source>Nobody can tell S1 that its term is over.</source>
        <translation>Niemand kann S1 sagen, dass sein Term vorbei ist.</translation>
    </message>
    <message>
        <source>Not every rule is about safety. Here each request restarts the election timer, even a refused one. S1 is down. S3 lacks an entry, and its fast clock makes it ask often.</source>
        <translation>Nicht jede Regel schützt ein Versprechen. Hier startet jede Anfrage den Wahl-Timer neu, auch eine abgelehnte. S1 ist aus. S3 fehlt ein Eintrag, und weil seine Uhr schnell geht, fragt er oft.</translation>
    </message>
    <message>
        <source>Who leads after three seconds?</source>
        <translation>Wer führt nach drei Sekunden?</translation>
    </message>
    <message>
        <source>It could win. But whenever S3 asks, S2&apos;s timer starts over.</source>
        <translation>Er könnte gewinnen. Aber immer wenn S3 fragt, wartet S2 von vorn.</translation>
    </message>
    <message>
        <source>S2 always refuses its vote, since S3&apos;s log is shorter.</source>
        <translation>S2 verweigert ihm jede Stimme, denn das Log von S3 ist kürzer.</translation>
    </message>
    <message>
        <source>Two of five are enough</source>
        <translation>Zwei von fünf reichen</translation>
    </message>
    <message>
        <source>After this you can say why a majority is more than half.</source>
        <translation>Danach kannst du sagen, warum eine Mehrheit mehr als die Hälfte ist.</translation>
    </message>
    <message>
        <source>★</source>
        <translation>★</translation>
    </message>
    <message>
        <source>A vote for everybody</source>
        <translation>Eine Stimme für alle</translation>
    </message>
    <message>
        <source>After this you can say why a server has one vote per term.</source>
        <translation>Danach kannst du sagen, warum ein Server in einem Term nur eine Stimme hat.</translation>
    </message>
    <message>
        <source>The longer log</source>
        <translation>Das längere Log</translation>
    </message>
    <message>
        <source>After this you can say why voters look at terms first.</source>
        <translation>Danach kannst du sagen, warum Wähler zuerst auf die Terms sehen.</translation>
    </message>
    <message>
        <source>Nobody is down</source>
        <translation>Niemand ist ausgefallen</translation>
    </message>
    <message>
        <source>After this you can say what a cluster needs besides running servers.</source>
        <translation>Danach kannst du sagen, was ein Cluster außer laufenden Servern braucht.</translation>
    </message>
    <message>
        <source>A crash, and a second vote</source>
        <translation>Ein Absturz und eine zweite Stimme</translation>
    </message>
    <message>
        <source>After this you can say why a vote has to be on disk.</source>
        <translation>Danach kannst du sagen, warum eine Stimme auf die Platte muss.</translation>
    </message>
    <message>
        <source>★★</source>
        <translation>★★</translation>
    </message>
    <message>
        <source>After this you can say what an entry has to wait for.</source>
        <translation>Danach kannst du sagen, worauf ein Eintrag warten muss.</translation>
    </message>
    <message>
        <source>An old answer</source>
        <translation>Eine alte Antwort</translation>
    </message>
    <message>
        <source>After this you can say what a leader does before it answers a read.</source>
        <translation>Danach kannst du sagen, was ein Leader tut, bevor er auf einen Lesezugriff antwortet.</translation>
    </message>
    <message>
        <source>Not on disk yet</source>
        <translation>Noch nicht auf der Platte</translation>
    </message>
    <message>
        <source>After this you can say what a follower does before it says yes.</source>
        <translation>Danach kannst du sagen, was ein Follower tut, bevor er ja sagt.</translation>
    </message>
    <message>
        <source>On a majority, and lost</source>
        <translation>Auf einer Mehrheit, und verloren</translation>
    </message>
    <message>
        <source>After this you can say why a leader never commits an entry of an older term by counting.</source>
        <translation>Danach kannst du sagen, warum ein Leader keinen Eintrag eines älteren Terms durch Zählen committet.</translation>
    </message>
    <message>
        <source>Two majorities</source>
        <translation>Zwei Mehrheiten</translation>
    </message>
    <message>
        <source>After this you can say what joint consensus is for.</source>
        <translation>Danach kannst du sagen, wozu Joint Consensus da ist.</translation>
    </message>
    <message>
        <source>★★★</source>
        <translation>★★★</translation>
    </message>
    <message>
        <source>A late vote</source>
        <translation>Eine späte Stimme</translation>
    </message>
    <message>
        <source>After this you can say why answers carry a term.</source>
        <translation>Danach kannst du sagen, warum Antworten einen Term tragen.</translation>
    </message>
    <message>
        <source>Figure 8, hands on</source>
        <translation>Abbildung 8 mit eigenen Händen</translation>
    </message>
    <message>
        <source>After this you can draw Figure 8 from memory.</source>
        <translation>Danach kannst du Abbildung 8 aus dem Kopf zeichnen.</translation>
    </message>
    <message>
        <source>Your own Raft</source>
        <translation>Ein eigenes Raft</translation>
    </message>
    <message>
        <source>After this you can find the first wrong step in the log of your own Raft.</source>
        <translation>Danach kannst du im Log eines Raft, das du schreibst, den ersten falschen Schritt finden.</translation>
    </message>
    <message>
        <source>Figure 2</source>
        <translation>Abbildung 2</translation>
    </message>
    <message>
        <source>Vote for S3, in term 1</source>
        <translation>Er wählt S3, in Term 1</translation>
    </message>
    <message>
        <source>Stay with S1</source>
        <translation>Er bleibt bei S1</translation>
    </message>
    <message>
        <source>Vote for S3, in term 2</source>
        <translation>Er wählt S3, in Term 2</translation>
    </message>
    <message>
        <source>A new term would bring a new vote. But S3 asks in term 1.</source>
        <translation>Ein neuer Term brächte eine neue Stimme. Aber S3 fragt in Term 1.</translation>
    </message>
    <message>
        <source>S1 does not know that S2 has voted again. Nobody tells it to step down.</source>
        <translation>S1 weiß nicht, dass S2 noch einmal gewählt hat. Niemand sagt ihm, dass er zurücktreten soll.</translation>
    </message>
    <message>
        <source>Raft in five minutes</source>
        <translation>Raft in fünf Minuten</translation>
    </message>
    <message>
        <source>After this you can say what Raft does, and why it needs a majority.</source>
        <translation>Danach kannst du sagen, was Raft tut und warum es eine Mehrheit braucht.</translation>
    </message>
    <message>
        <source>This computer keeps a value for us: x is 1.</source>
        <translation>Dieser Computer merkt sich einen Wert für uns: x ist 1.</translation>
    </message>
    <message>
        <source>What if it breaks? **Press the circle to stop it.** `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}` Nobody can get at the value any more.</source>
        <translation>Und wenn er kaputtgeht? **Drück auf den Kreis, um ihn anzuhalten.** `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}` Niemand kommt mehr an den Wert.</translation>
    </message>
    <message>
        <source>So we keep copies, on three computers.</source>
        <translation>Also halten wir Kopien, auf drei Computern.</translation>
    </message>
    <message>
        <source>Two people write at the same time, and the copies disagree. Which one is right?</source>
        <translation>Zwei Leute schreiben gleichzeitig, und die Kopien widersprechen sich. Welche stimmt?</translation>
    </message>
    <message>
        <source>One of them has to decide: the leader.</source>
        <translation>Einer von ihnen muss entscheiden: der Leader.</translation>
    </message>
    <message>
        <source>All writes go to the leader. **Send it one.** `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:2,&quot;command&quot;:&quot;set x 5&quot;}`</source>
        <translation>Geschrieben wird nur beim Leader. **Schick ihm etwas.** `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:2,&quot;command&quot;:&quot;set x 5&quot;}`</translation>
    </message>
    <message>
        <source>The leader writes it into its list, the log. Then it sends it to the others.</source>
        <translation>Der Leader schreibt es in seine Liste, das Log. Dann schickt er es den anderen.</translation>
    </message>
    <message>
        <source>Two of three have it now. It is committed: it will never be lost.</source>
        <translation>Zwei von drei haben es jetzt. Es ist committet: Es geht nie mehr verloren.</translation>
    </message>
    <message>
        <source>Do you believe that? **Stop the leader.** `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:2}`</source>
        <translation>Glaubst du das? **Halte den Leader an.** `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:2}`</translation>
    </message>
    <message>
        <source>The others no longer hear from S2. S3 wakes up first, and asks for votes.</source>
        <translation>Die anderen hören nichts mehr von S2. S3 wacht zuerst auf und bittet um Stimmen.</translation>
    </message>
    <message>
        <source>S3 is the new leader, and x is still 5.</source>
        <translation>S3 ist der neue Leader, und x ist immer noch 5.</translation>
    </message>
    <message>
        <source>S2 is back, with a 1 where the others have a 2. This number is the term: it counts the elections.</source>
        <translation>S2 ist zurück, mit einer 1, wo die anderen eine 2 haben. Diese Zahl ist der Term: Sie zählt die Wahlen.</translation>
    </message>
    <message>
        <source>The higher term wins. So S2 follows the new leader.</source>
        <translation>Der höhere Term gewinnt. Also folgt S2 dem neuen Leader.</translation>
    </message>
    <message>
        <source>These three no longer hear from S1. They are a majority, so they elect a leader of their own.</source>
        <translation>Diese drei hören nichts mehr von S1. Sie sind eine Mehrheit, also wählen sie einen eigenen Leader.</translation>
    </message>
    <message>
        <source>Both leaders get a write. Three of five can commit it, two of five cannot: better no answer than a wrong one.</source>
        <translation>Beide Leader sollen etwas schreiben. Drei von fünf können es committen, zwei von fünf nicht: lieber keine Antwort als eine falsche.</translation>
    </message>
    <message>
        <source>That is Raft: a leader, a log, a majority.</source>
        <translation>Das ist Raft: ein Leader, ein Log, eine Mehrheit.</translation>
    </message>
    <message>
        <source>S1 and S2 are two of three. A leader executes a new command once a majority has it, so one dead or slow server does not hold up the others.</source>
        <translation>S1 und S2 sind zwei von drei. Ein Leader führt einen neuen Befehl aus, sobald eine Mehrheit ihn hat. Ein toter oder langsamer Server hält deshalb niemanden auf.</translation>
    </message>
    <message>
        <source>The log fixes the order, and every server executes it from the start. So the later command wins everywhere.</source>
        <translation>Das Log legt die Reihenfolge fest, und jeder Server führt es von Anfang an aus. Deshalb gilt überall der spätere Befehl.</translation>
    </message>
    <message>
        <source>Time is divided into terms. Each starts with an election and has at most one leader. A server&apos;s colour and number show its term. S1 has just been elected: it leads term 1.</source>
        <translation>Die Zeit ist in Terme eingeteilt. Jeder beginnt mit einer Wahl und hat höchstens einen Leader. Farbe und Nummer eines Servers zeigen seinen Term. S1 wurde gerade gewählt: Er ist Leader in Term 1.</translation>
    </message>
    <message>
        <source>Beside each server stands its log. S1 has begun its term with an empty entry, one without a command, and has sent it to the others. Lesson 7 shows why many leaders do that. **You:** cut S1 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</source>
        <translation>Neben jedem Server steht sein Log. S1 hat seinen Term mit einem leeren Eintrag begonnen, also einem ohne Befehl, und ihn den anderen geschickt. Lektion 7 zeigt, warum viele Leader das tun. **Du:** Schneide S1 ab: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</translation>
    </message>
    <message>
        <source>S2 no longer hears from a leader. When its election timer runs out, S2 becomes a candidate: it campaigns, and asks the others for their votes.</source>
        <translation>S2 hört nichts mehr von einem Leader. Wenn sein Wahltimer abläuft, wird S2 zum Kandidaten: Er kandidiert und bittet die anderen um ihre Stimmen.</translation>
    </message>
    <message>
        <source>S2 was in term 1 and went up by one, not by two.</source>
        <translation>S2 war in Term 1 und hat um eins hochgezählt, nicht um zwei.</translation>
    </message>
    <message>
        <source>S1 has seen term 2 and follows. Any server that sees a higher term steps down, even a leader.</source>
        <translation>S1 hat Term 2 gesehen und folgt. Wer einen höheren Term sieht, tritt zurück, auch ein Leader.</translation>
    </message>
    <message>
        <source>S1 led term 1, and has now heard of term 2.</source>
        <translation>S1 war Leader in Term 1 und hat jetzt von Term 2 erfahren.</translation>
    </message>
    <message>
        <source>S2 leads, and all three logs are the same. **You:** cut S3 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1,2],[3]]}`</source>
        <translation>S2 ist Leader, und alle drei Logs sind gleich. **Du:** Schneide S3 ab: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1,2],[3]]}`</translation>
    </message>
    <message>
        <source>S3 has campaigned alone, in terms 3, 4 and 5. The network is about to be repaired, and S2, leader of term 2, will send S3 a heartbeat.</source>
        <translation>S3 hat allein kandidiert, in Term 3, 4 und 5. Gleich steht das Netz wieder, und S2, der Leader von Term 2, schickt S3 einen Heartbeat.</translation>
    </message>
    <message>
        <source>Every server adopts a higher term that it sees, and steps down. One isolated server has deposed a healthy leader; lesson 14 shows the cure.</source>
        <translation>Wer einen höheren Term sieht, übernimmt ihn und tritt zurück. Ein einzelner abgeschnittener Server hat einen gesunden Leader abgesetzt; Lektion 14 zeigt, was dagegen hilft.</translation>
    </message>
    <message>
        <source>Nobody leads now, and the timers wait for you. S2 and S3 are in term 5, S1 still in term 2. **Goal:** get two leaders in different terms: `{&quot;goal&quot;:&quot;leaders==2&quot;}` A cluster can have two leaders at once, but never in the same term: the older one steps down as soon as it hears of the newer one.</source>
        <translation>Jetzt führt niemand, und die Timer warten auf dich. S2 und S3 sind in Term 5, S1 noch in Term 2. **Ziel:** Bring zwei Leader in verschiedenen Termen zustande: `{&quot;goal&quot;:&quot;leaders==2&quot;}` Ein Cluster kann zwei Leader zugleich haben, aber nie im selben Term: Der ältere tritt zurück, sobald er vom neueren hört.</translation>
    </message>
    <message>
        <source>A leader steps down when it hears of a newer term. Which server must not hear of it?</source>
        <translation>Ein Leader tritt zurück, wenn er von einem neueren Term hört. Welcher Server darf davon nichts hören?</translation>
    </message>
    <message>
        <source>Other rules, lost disks, made-up messages and random faults do not count here. Start the task again, without them.</source>
        <translation>Andere Regeln, verlorene Platten, erfundene Nachrichten und zufällige Störungen zählen hier nicht. Beginne die Aufgabe von vorn, ohne sie.</translation>
    </message>
    <message>
        <source>Five servers, of which S4 and S5 have stopped. S1 campaigns: it has started term 1, voted for itself, and asked the others for their votes.</source>
        <translation>Fünf Server, S4 und S5 sind angehalten. S1 kandidiert: Er hat Term 1 eröffnet, für sich selbst gestimmt und die anderen um ihre Stimmen gebeten.</translation>
    </message>
    <message>
        <source>Three of five. A majority is counted from all servers, whether they run or not.</source>
        <translation>Drei von fünf. Eine Mehrheit wird von allen Servern gezählt, ob sie laufen oder nicht.</translation>
    </message>
    <message>
        <source>S1 leads, and S2 and S3 follow it. **You:** stop S3: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:3}`</source>
        <translation>S1 ist Leader, und S2 und S3 folgen ihm. **Du:** Halte S3 an: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:3}`</translation>
    </message>
    <message>
        <source>Only S1 and S2 still run. **You:** let S2&apos;s election timer run out, so that it campaigns in term 2: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:2}`</source>
        <translation>Nur S1 und S2 laufen noch. **Du:** Lass den Wahltimer von S2 ablaufen, damit S2 in Term 2 kandidiert: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:2}`</translation>
    </message>
    <message>
        <source>S2 has two votes of five. Without a majority nobody leads: the cluster waits, and stays correct.</source>
        <translation>S2 hat zwei von fünf Stimmen. Ohne Mehrheit gibt es keinen Leader: Der Cluster wartet und bleibt korrekt.</translation>
    </message>
    <message>
        <source>All votes of term 1 have been cast. **You:** let S1&apos;s election timer run out again: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</source>
        <translation>In Term 1 sind alle Stimmen vergeben. **Du:** Lass den Wahltimer von S1 noch einmal ablaufen: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S1 wins term 2. In a new term, everybody can vote again.</source>
        <translation>S1 gewinnt Term 2. In einem neuen Term dürfen alle wieder abstimmen.</translation>
    </message>
    <message>
        <source>Five servers in term 0. Their timers are set to run out at the same instant, as equal, fixed timeouts would.</source>
        <translation>Fünf Server in Term 0. Ihre Timer laufen im selben Moment ab, so wie es mit gleichen, festen Timeouts wäre.</translation>
    </message>
    <message>
        <source>All five will campaign. Which is the highest term then?</source>
        <translation>Alle fünf werden kandidieren. Welcher Term ist dann der höchste?</translation>
    </message>
    <message>
        <source>All five are in term 1. A candidate adds one to its own term, and knows nothing of the others yet.</source>
        <translation>Alle fünf sind in Term 1. Ein Kandidat zählt seinen eigenen Term um eins hoch und weiß noch nichts von den anderen.</translation>
    </message>
    <message>
        <source>Terms are not given out in turn. Each of the five goes from its own term, 0, to the next.</source>
        <translation>Terme werden nicht der Reihe nach vergeben. Jeder der fünf geht von seinem eigenen Term, 0, zum nächsten.</translation>
    </message>
    <message>
        <source>A candidate always starts a new term.</source>
        <translation>Ein Kandidat eröffnet immer einen neuen Term.</translation>
    </message>
    <message>
        <source>Five candidates, one vote each: nobody wins. With equal, fixed timeouts this would happen again and again.</source>
        <translation>Fünf Kandidaten, jeder mit einer Stimme: Niemand gewinnt. Mit gleichen, festen Timeouts würde das immer wieder passieren.</translation>
    </message>
    <message>
        <source>S1 leads, and all five logs are empty: these leaders write no empty entry. For now only S2 hears from it: what S1 sends to S3, S4 and S5 is lost. **You:** send S1 the command `set x 1`: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 1&quot;}`</source>
        <translation>S1 ist Leader, und alle fünf Logs sind leer: Diese Leader schreiben keinen leeren Eintrag. Vorerst hört ihn nur S2: Was S1 an S3, S4 und S5 schickt, geht verloren. **Du:** Schick S1 den Befehl `set x 1`: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 1&quot;}`</translation>
    </message>
    <message>
        <source>S1 has written the command at index 1 of its log, with its term, 1. It does not execute the command yet: first the entry must be committed, which means that it can no longer be lost. Until then, its box is dashed.</source>
        <translation>S1 hat den Befehl an Index 1 in sein Log geschrieben, mit seinem Term, 1. Er führt ihn noch nicht aus: Zuerst muss der Eintrag committet sein. Das heißt, dass er nicht mehr verloren gehen kann. Bis dahin ist sein Kästchen gestrichelt.</translation>
    </message>
    <message>
        <source>A leader commits an entry of its own term once a majority holds it. A server&apos;s commitIndex is the last index that it knows to be committed. So far, it is 0 everywhere.</source>
        <translation>Ein Leader committet einen Eintrag aus seinem eigenen Term, sobald eine Mehrheit ihn hat. Der commitIndex eines Servers ist der letzte Index, von dem er weiß, dass er committet ist. Bisher ist er überall 0.</translation>
    </message>
    <message>
        <source>Two of five hold it. A majority is three, the leader included.</source>
        <translation>Zwei von fünf haben ihn. Eine Mehrheit sind drei, der Leader mitgezählt.</translation>
    </message>
    <message>
        <source>From now on S3 hears from S1, too, and will get the entry.</source>
        <translation>Ab jetzt hört auch S3 von S1 und bekommt den Eintrag.</translation>
    </message>
    <message>
        <source>S2 has the entry and cannot know who else has. A follower learns from the leader&apos;s next message what is committed.</source>
        <translation>S2 hat den Eintrag, kann aber nicht wissen, wer ihn noch hat. Was committet ist, erfährt ein Follower mit der nächsten Nachricht des Leaders.</translation>
    </message>
    <message>
        <source>S1 has committed index 1 and executed the command: its box is filled and underlined. A pale box is committed, but its server does not know that yet. **You:** send S1 `set x 2`: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 2&quot;}`</source>
        <translation>S1 hat Index 1 committet und den Befehl ausgeführt: Sein Kästchen ist gefüllt und unterstrichen. Ein blasses Kästchen ist committet, aber sein Server weiß das noch nicht. **Du:** Schick S1 `set x 2`: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 2&quot;}`</translation>
    </message>
    <message>
        <source>S1 has committed index 2 as well. S2 and S3 hold both entries, S4 and S5 none. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 hat auch Index 2 committet. S2 und S3 haben beide Einträge, S4 und S5 keinen. **Du:** Halte S1 an: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S3 holds both entries. What is S2&apos;s matchIndex for S3?</source>
        <translation>S3 hat beide Einträge. Welchen matchIndex hat S2 für S3?</translation>
    </message>
    <message>
        <source>S3 has not confirmed anything to S2. nextIndex is what a leader believes, and can be wrong. matchIndex is what it knows, and only that counts when it commits.</source>
        <translation>S3 hat S2 noch nichts bestätigt. nextIndex ist, was ein Leader annimmt, und das kann falsch sein. matchIndex ist, was er weiß, und nur das zählt, wenn er committet.</translation>
    </message>
    <message>
        <source>S3 does hold both, but has not told S2 yet.</source>
        <translation>S3 hat zwar beide, hat es S2 aber noch nicht gesagt.</translation>
    </message>
    <message>
        <source>That is nextIndex: a guess, and for S4 and S5 a wrong one.</source>
        <translation>Das ist nextIndex: eine Annahme, und für S4 und S5 eine falsche.</translation>
    </message>
    <message>
        <source>A follower refuses entries that would leave a gap in its log. S2&apos;s first message is a heartbeat: no entries, only &quot;the entry before this is index 2, term 1&quot;. S5&apos;s log is empty.</source>
        <translation>Ein Follower lehnt Einträge ab, die in seinem Log eine Lücke lassen würden. Die erste Nachricht von S2 ist ein Heartbeat: keine Einträge, nur „davor steht Index 2 aus Term 1“. Das Log von S5 ist leer.</translation>
    </message>
    <message>
        <source>The refusal tells S2 that S5 lacks something. This is the consistency check: a follower accepts a message only if it holds the entry before it, with the same term.</source>
        <translation>An der Ablehnung merkt S2, dass S5 etwas fehlt. Das ist die Konsistenzprüfung: Ein Follower nimmt eine Nachricht nur an, wenn er den Eintrag davor hat, mit demselben Term.</translation>
    </message>
    <message>
        <source>S5 has refused, so S2 lowers its nextIndex for S5 from 3 to 2, and tries again: &quot;the entry before this is index 1, term 1&quot;.</source>
        <translation>S5 hat abgelehnt. Deshalb senkt S2 seinen nextIndex für S5 von 3 auf 2 und versucht es noch einmal: „davor steht Index 1 aus Term 1“.</translation>
    </message>
    <message>
        <source>S5 lacked index 1, too. A leader goes back one index after each refusal, and nothing comes before the first entry, so that one always fits.</source>
        <translation>Auch Index 1 fehlte S5. Nach jeder Ablehnung geht ein Leader einen Index zurück, und vor dem ersten Eintrag steht nichts. Der passt also immer.</translation>
    </message>
    <message>
        <source>S5&apos;s log was empty, so it had no index 1 either.</source>
        <translation>Das Log von S5 war leer, also fehlte ihm auch Index 1.</translation>
    </message>
    <message>
        <source>Four logs are the same, and S2 knows it: its matchIndex is 2 for S3, S4 and S5. Its nextIndex is 3 for S3, S4 and S5. Its commitIndex is still 1, though. Lesson 7 shows why.</source>
        <translation>Vier Logs sind gleich, und S2 weiß es: Sein matchIndex für S3, S4 und S5 ist 2. Sein nextIndex für sie ist 3. Sein commitIndex ist trotzdem noch 1. Lektion 7 zeigt, warum.</translation>
    </message>
    <message>
        <source>Another cluster. S2 holds entries 1 and 2. A message to it is late, and still in flight. It carries entry 1 only.</source>
        <translation>Ein anderer Cluster. S2 hat die Einträge 1 und 2. Eine Nachricht an ihn ist verspätet und noch unterwegs. Sie enthält nur Eintrag 1.</translation>
    </message>
    <message>
        <source>S2 has entry 1 already, so nothing happens. A follower deletes only entries that conflict with the leader&apos;s.</source>
        <translation>S2 hat Eintrag 1 schon, also passiert nichts. Ein Follower löscht nur Einträge, die mit denen des Leaders in Konflikt stehen.</translation>
    </message>
    <message>
        <source>Twenty commands per second arrive. **Goal:** stop as few servers as it takes to prevent every commit for two seconds: `{&quot;goal&quot;:&quot;sinceCommit&gt;=2000 and sinceAction&gt;=2000&quot;}` It takes three of five, because the remaining two are not a majority: five servers survive two failures, but not three.</source>
        <translation>Zwanzig Befehle kommen in der Sekunde an. **Ziel:** Halte so wenige Server an, wie nötig sind, damit zwei Sekunden lang nichts committet wird: `{&quot;goal&quot;:&quot;sinceCommit&gt;=2000 and sinceAction&gt;=2000&quot;}` Es braucht drei von fünf, denn die übrigen zwei sind keine Mehrheit: Fünf Server überstehen zwei Ausfälle, aber nicht drei.</translation>
    </message>
    <message>
        <source>A leader needs a majority of the five to commit an entry. How many servers is that?</source>
        <translation>Ein Leader braucht eine Mehrheit der fünf, um einen Eintrag zu committen. Wie viele Server sind das?</translation>
    </message>
    <message>
        <source>No commands arrive, so there is nothing to commit. Switch the load on again.</source>
        <translation>Es kommen keine Befehle an, also gibt es nichts zu committen. Schalte die Last wieder ein.</translation>
    </message>
    <message>
        <source>Fewer stopped servers are enough. Restart one, and watch for two seconds.</source>
        <translation>Es genügen weniger angehaltene Server. Starte einen wieder, und sieh zwei Sekunden lang zu.</translation>
    </message>
    <message>
        <source>It is not the stopped servers that prevent commits here. Heal the links, and undo what else you changed.</source>
        <translation>Dass nichts committet wird, liegt hier nicht an den angehaltenen Servern. Heile die Verbindungen, und nimm zurück, was du sonst geändert hast.</translation>
    </message>
    <message>
        <source>These are the logs of Figure 7 in the Raft paper. The followers a to f lack entries, have extra ones, or both. S1 needs four of seven votes. **You:** let S1 campaign: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</source>
        <translation>Das sind die Logs aus Abbildung 7 des Raft-Papers. Den Followern a bis f fehlen Einträge, oder sie haben überzählige, oder beides. S1 braucht vier von sieben Stimmen. **Du:** Lass S1 kandidieren: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>c had S1&apos;s last term and a longer log, d had a later last term. A server refuses a candidate whose log is less up to date than its own.</source>
        <translation>c hatte denselben letzten Term wie S1 und ein längeres Log, d einen späteren letzten Term. Ein Server lehnt einen Kandidaten ab, dessen Log weniger aktuell ist als sein eigenes.</translation>
    </message>
    <message>
        <source>Their logs look the strangest, but they end with terms 4 and 3. S1&apos;s ended with 6.</source>
        <translation>Ihre Logs sehen am seltsamsten aus, enden aber mit Term 4 und 3. Das von S1 endete mit Term 6.</translation>
    </message>
    <message>
        <source>a lacked index 10 and refused. At index 9 the logs agreed, and from there on a got everything that it lacked.</source>
        <translation>Index 10 fehlte a, also hat a abgelehnt. An Index 9 stimmten die Logs überein, und von dort an hat a alles bekommen, was ihm fehlte.</translation>
    </message>
    <message>
        <source>S1&apos;s first message relied on index 10, which follower a lacked.</source>
        <translation>Die erste Nachricht von S1 setzte Index 10 voraus, und den hatte a nicht.</translation>
    </message>
    <message>
        <source>Now b hears from S1, too. Its log ends at index 4. S1 does not know that, and begins with the same message as for a. In the table of logs, the triangle below a log marks its nextIndex, and the bracket its matchIndex.</source>
        <translation>Jetzt hört auch b von S1. Das Log von b endet an Index 4. S1 weiß das nicht und beginnt mit derselben Nachricht wie bei a. In der Tabelle der Logs zeigt das Dreieck unter einem Log seinen nextIndex und die Klammer seinen matchIndex.</translation>
    </message>
    <message>
        <source>How often will b refuse?</source>
        <translation>Wie oft lehnt b ab?</translation>
    </message>
    <message>
        <source>At indexes 10, 9, 8, 7, 6 and 5: plain Raft goes back one index at a time. A smarter refusal saves most of these rounds (end of §5.3).</source>
        <translation>Bei Index 10, 9, 8, 7, 6 und 5: Raft in seiner Grundform geht Index für Index zurück. Eine klügere Ablehnung spart die meisten dieser Runden (Ende von §5.3).</translation>
    </message>
    <message>
        <source>S1 did not know how long b&apos;s log was. Plain Raft finds out one index at a time.</source>
        <translation>S1 wusste nicht, wie lang das Log von b war. Raft in seiner Grundform findet das Index für Index heraus.</translation>
    </message>
    <message>
        <source>At index 4 the logs agreed, and b accepted.</source>
        <translation>An Index 4 stimmten die Logs überein, und b hat angenommen.</translation>
    </message>
    <message>
        <source>The logs of a and b match S1&apos;s now. Next is c, whose log is as long as S1&apos;s.</source>
        <translation>Die Logs von a und b stimmen jetzt mit dem von S1 überein. Als Nächstes kommt c, dessen Log so lang ist wie das von S1.</translation>
    </message>
    <message>
        <source>c agreed up to index 10. A follower deletes its entries from the first conflict on, and keeps those before it.</source>
        <translation>Bis Index 10 stimmte c mit S1 überein. Ein Follower löscht seine Einträge vom ersten Konflikt an und behält, was davor steht.</translation>
    </message>
    <message>
        <source>Four of seven servers now hold index 11, an entry of S1&apos;s own term, so S1 has committed it, and all entries before it. Next is d, whose log is longer than S1&apos;s.</source>
        <translation>Vier von sieben Servern haben jetzt Index 11, einen Eintrag aus dem eigenen Term von S1. Deshalb hat S1 ihn committet, und alle Einträge davor. Als Nächstes kommt d, dessen Log länger ist als das von S1.</translation>
    </message>
    <message>
        <source>Both entries of term 7. A conflict removes everything after it, too, however new it looks.</source>
        <translation>Beide Einträge aus Term 7. Ein Konflikt entfernt auch alles, was danach kommt, so neu es auch aussieht.</translation>
    </message>
    <message>
        <source>Next is e, which both lacks entries and has extra ones.</source>
        <translation>Als Nächstes kommt e. Ihm fehlen Einträge, und er hat überzählige.</translation>
    </message>
    <message>
        <source>Up to index 5, e matched S1. At index 6 it had term 4, and S1 has term 5. Entries are the same only if index and term are.</source>
        <translation>Bis Index 5 stimmte e mit S1 überein. An Index 6 hatte e Term 4, und S1 hat Term 5. Zwei Einträge sind nur dann gleich, wenn Index und Term gleich sind.</translation>
    </message>
    <message>
        <source>Index 6 already differed, in its term.</source>
        <translation>Schon Index 6 unterschied sich, und zwar im Term.</translation>
    </message>
    <message>
        <source>The last is f. Nobody else has its entries of terms 2 and 3.</source>
        <translation>Zuletzt kommt f. Seine Einträge aus Term 2 und 3 hat sonst niemand.</translation>
    </message>
    <message>
        <source>Click the first entry that f will lose.</source>
        <translation>Klicke auf den ersten Eintrag, den f verliert.</translation>
    </message>
    <message>
        <source>After the three entries of term 1, nothing in f matched S1. A leader&apos;s log replaces whatever conflicts with it; none of that was ever committed.</source>
        <translation>Nach den drei Einträgen aus Term 1 stimmte in f nichts mit S1 überein. Das Log des Leaders ersetzt, was mit ihm in Konflikt steht; committet war davon nichts.</translation>
    </message>
    <message>
        <source>Index 4 already differed: f had term 2, and S1 has term 4.</source>
        <translation>Schon Index 4 unterschied sich: f hatte Term 2, und S1 hat Term 4.</translation>
    </message>
    <message>
        <source>All seven logs are the same. S1 has deleted nothing from its own: a leader only appends, and the others follow.</source>
        <translation>Alle sieben Logs sind gleich. S1 hat aus seinem eigenen nichts gelöscht: Ein Leader hängt nur an, und die anderen folgen.</translation>
    </message>
    <message>
        <source>The others adopt its term and still refuse. A server votes only for a log that is at least as up to date as its own.</source>
        <translation>Die anderen übernehmen seinen Term und lehnen trotzdem ab. Ein Server stimmt nur für ein Log, das mindestens so aktuell ist wie sein eigenes.</translation>
    </message>
    <message>
        <source>S1 has five entries, all of term 1. **You:** let S1 campaign: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 hat fünf Einträge, alle aus Term 1. **Du:** Lass S1 kandidieren: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>Both logs end with term 1, and S1&apos;s is longer. Voters compare the last terms first: the later one wins. If they are equal, the longer log does.</source>
        <translation>Beide Logs enden mit Term 1, und das von S1 ist länger. Wähler vergleichen zuerst die letzten Terme: Der spätere gewinnt. Sind sie gleich, gewinnt das längere Log.</translation>
    </message>
    <message>
        <source>S1, S3 and S5 voted for S2, and S4 refused. A leader needs every committed entry, not every entry.</source>
        <translation>S1, S3 und S5 haben für S2 gestimmt, und S4 hat abgelehnt. Ein Leader braucht jeden committeten Eintrag, nicht jeden Eintrag.</translation>
    </message>
    <message>
        <source>S2 leads, and it holds the committed entry, index 3. It had to be so: S2, S3 and S4 would refuse a candidate without it, and the two others are not a majority.</source>
        <translation>S2 ist Leader und hat den committeten Eintrag, Index 3. Das musste so kommen: S2, S3 und S4 würden einen Kandidaten ohne ihn ablehnen, und die beiden anderen sind keine Mehrheit.</translation>
    </message>
    <message>
        <source>A leader makes the other logs match its own. S1&apos;s is the longest, and differs from S2&apos;s.</source>
        <translation>Ein Leader gleicht die anderen Logs an sein eigenes an. Das von S1 ist das längste und unterscheidet sich von dem von S2.</translation>
    </message>
    <message>
        <source>S1 keeps what agrees with S2, up to index 2. A follower deletes its entries from the first conflict on.</source>
        <translation>S1 behält, was mit S2 übereinstimmt, also alles bis Index 2. Ein Follower löscht seine Einträge vom ersten Konflikt an.</translation>
    </message>
    <message>
        <source>Index 3 already differed: S1 had term 1, and S2 has term 3.</source>
        <translation>Schon Index 3 unterschied sich: S1 hatte Term 1, und S2 hat Term 3.</translation>
    </message>
    <message>
        <source>S4 still has its extra entry at index 4: S2 has none there, so nothing conflicts. **You:** send S2 `set x 1`, which it will write there: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:2,&quot;command&quot;:&quot;set x 1&quot;}`</source>
        <translation>S4 hat noch seinen überzähligen Eintrag an Index 4: S2 hat dort keinen, also gibt es keinen Konflikt. **Du:** Schick S2 `set x 1`. Er wird es dort schreiben: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:2,&quot;command&quot;:&quot;set x 1&quot;}`</translation>
    </message>
    <message>
        <source>Only committed entries are safe from a new leader. S4&apos;s was not, and no client was told that it was done, so no promise is broken.</source>
        <translation>Nur committete Einträge sind vor einem neuen Leader sicher. Der von S4 war es nicht, und keinem Client wurde gesagt, er sei erledigt. Also wird kein Versprechen gebrochen.</translation>
    </message>
    <message>
        <source>S1 leads term 2. It has written a command at index 2, which only S2 has received so far: (a) of Figure 8 in the Raft paper. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 ist Leader in Term 2. Er hat an Index 2 einen Befehl geschrieben, den bisher nur S2 bekommen hat: (a) in Abbildung 8 des Raft-Papers. **Du:** Halte S1 an: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>Now S5, which does not have index 2, campaigns in term 3.</source>
        <translation>Jetzt kandidiert S5, der Index 2 nicht hat, in Term 3.</translation>
    </message>
    <message>
        <source>Its log ends with term 2, S5&apos;s with term 1, and the later last term wins. S5 is elected all the same, with the votes of S3 and S4.</source>
        <translation>Sein Log endet mit Term 2, das von S5 mit Term 1, und der spätere letzte Term gewinnt. S5 wird trotzdem gewählt, mit den Stimmen von S3 und S4.</translation>
    </message>
    <message>
        <source>S5 leads term 3. It has written a different entry at index 2, on itself only: (b) of Figure 8. **You:** stop S5: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:5}`</source>
        <translation>S5 ist Leader in Term 3. Er hat an Index 2 einen anderen Eintrag geschrieben, nur bei sich selbst: (b) in Abbildung 8. **Du:** Halte S5 an: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:5}`</translation>
    </message>
    <message>
        <source>S1&apos;s entry of term 2 is still on its disk. **You:** restart S1: `{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:1}`</source>
        <translation>Der Eintrag von S1 aus Term 2 steht noch auf seiner Platte. **Du:** Starte S1 neu: `{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S1 leads again. It lost term 3, where S3 and S4 had already voted, and won term 4. Its commitIndex is 0: the crash has erased it. Now it copies its old entry, of term 2, to S3.</source>
        <translation>S1 ist wieder Leader. Term 3 hat er verloren, denn S3 und S4 hatten schon abgestimmt, und Term 4 hat er gewonnen. Sein commitIndex ist 0: Der Absturz hat ihn gelöscht. Jetzt kopiert er seinen alten Eintrag aus Term 2 auf S3.</translation>
    </message>
    <message>
        <source>Index 2 is on three servers, and not committed: (c) of Figure 8. S1 has just written index 3, of its own term 4, on itself only. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>Index 2 liegt auf drei Servern und ist nicht committet: (c) in Abbildung 8. S1 hat gerade Index 3 aus seinem eigenen Term 4 geschrieben, nur bei sich selbst. **Du:** Halte S1 an: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S5&apos;s log ends with its entry of term 3. **You:** restart S5: `{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:5}`</source>
        <translation>Das Log von S5 endet mit seinem Eintrag aus Term 3. **Du:** Starte S5 neu: `{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:5}`</translation>
    </message>
    <message>
        <source>S5 lost term 4, where the others had already voted for S1. Now it campaigns in term 5.</source>
        <translation>S5 hat Term 4 verloren, denn die anderen hatten schon für S1 gestimmt. Jetzt kandidiert er in Term 5.</translation>
    </message>
    <message>
        <source>The logs of S2 and S3 ended with term 2, and S4&apos;s log ended with term 1. Voters compare last terms, not copies, so all three voted for S5.</source>
        <translation>Die Logs von S2 und S3 endeten mit Term 2, das von S4 mit Term 1. Wähler vergleichen letzte Terme, nicht Kopien. Also haben alle drei für S5 gestimmt.</translation>
    </message>
    <message>
        <source>S5 has overwritten an entry that a majority held. Had S1 committed it, a committed command would be lost. So no leader commits an old entry by counting copies.</source>
        <translation>S5 hat einen Eintrag überschrieben, den eine Mehrheit hatte. Hätte S1 ihn committet, wäre ein committeter Befehl verloren. Deshalb committet kein Leader einen alten Eintrag, indem er Kopien zählt.</translation>
    </message>
    <message>
        <source>S1 could commit index 2 only together with index 3. That is why many leaders begin with an empty entry: it is of their own term, and no client has to send it. **You:** stop S1: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</source>
        <translation>S1 konnte Index 2 nur zusammen mit Index 3 committen. Deshalb beginnen viele Leader mit einem leeren Eintrag: Er ist aus ihrem eigenen Term, und kein Client muss ihn schicken. **Du:** Halte S1 an: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>Back to the beginning: all logs are the same. **Goal:** recreate (a) of Figure 8 yourself. S1 leads term 2, and only S1 and S2 hold its entry: `{&quot;goal&quot;:&quot;S1.log==[1,2] and S2.log==[1,2] and S3.log==[1] and S4.log==[1] and S5.log==[1]&quot;}` An entry on two of five servers is not committed: from here it can still be committed, or be lost.</source>
        <translation>Zurück zum Anfang: Alle Logs sind gleich. **Ziel:** Führe (a) aus Abbildung 8 selbst herbei. S1 ist Leader in Term 2, und nur S1 und S2 haben den Eintrag daraus: `{&quot;goal&quot;:&quot;S1.log==[1,2] and S2.log==[1,2] and S3.log==[1] and S4.log==[1] and S5.log==[1]&quot;}` Ein Eintrag auf zwei von fünf Servern ist nicht committet: Von hier aus kann er noch committet werden oder verloren gehen.</translation>
    </message>
    <message>
        <source>S1 needs votes before it can lead. Who has to be stopped before the client sends its command?</source>
        <translation>S1 braucht Stimmen, bevor er Leader sein kann. Wen musst du anhalten, bevor der Client seinen Befehl schickt?</translation>
    </message>
    <message>
        <source>The logs are right, but S1 has to lead term 2.</source>
        <translation>Die Logs stimmen, aber S1 muss Leader in Term 2 sein.</translation>
    </message>
    <message>
        <source>After this you can say what a server still knows after a crash, what it must learn again, and what becomes of its entries.</source>
        <translation>Danach kannst du sagen, was ein Server nach einem Absturz noch weiß, was er neu erfahren muss und was aus seinen Einträgen wird.</translation>
    </message>
    <message>
        <source>S1 leads, and its log holds one empty entry. **You:** send S1 the command `set x 1`: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 1&quot;}`</source>
        <translation>S1 ist Leader, und sein Log hat einen leeren Eintrag. **Du:** Schick S1 den Befehl `set x 1`: `{&quot;do&quot;:&quot;submit&quot;,&quot;server&quot;:1,&quot;command&quot;:&quot;set x 1&quot;}`</translation>
    </message>
    <message>
        <source>S2 leads, and has committed another command, at index 4. **You:** restart S1: `{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:1}`</source>
        <translation>S2 ist Leader und hat noch einen Befehl committet, an Index 4. **Du:** Starte S1 neu: `{&quot;do&quot;:&quot;restart&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>Another cluster. S1 leads term 1. The command `set x 1`, at index 2, is on S1 and S2 only, so it is not committed. **You:** cut S1 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3,4,5]]}`</source>
        <translation>Ein anderer Cluster. S1 ist Leader in Term 1. Der Befehl `set x 1`, an Index 2, liegt nur auf S1 und S2 und ist deshalb nicht committet. **Du:** Schneide S1 ab: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3,4,5]]}`</translation>
    </message>
    <message>
        <source>S2 has been elected, and leads term 2. It has begun its term with an empty entry, at index 3.</source>
        <translation>S2 wurde gewählt und ist Leader in Term 2. Er hat seinen Term mit einem leeren Eintrag begonnen, an Index 3.</translation>
    </message>
    <message>
        <source>What will S2 do with `set x 1`, which S1 could not commit?</source>
        <translation>Was macht S2 mit `set x 1`, das S1 nicht committen konnte?</translation>
    </message>
    <message>
        <source>Delete it, as its leader is gone</source>
        <translation>Löschen, denn der Leader dazu ist weg</translation>
    </message>
    <message>
        <source>A leader never deletes entries of its own log, no matter which leader wrote them.</source>
        <translation>Ein Leader löscht nie Einträge aus seinem eigenen Log, egal wer sie geschrieben hat.</translation>
    </message>
    <message>
        <source>Commit it along with its own entry</source>
        <translation>Zusammen mit seinem eigenen Eintrag committen</translation>
    </message>
    <message>
        <source>S2&apos;s own entry reaches a majority, and everything before it is committed with it. A new leader completes what it finds in its log.</source>
        <translation>Der eigene Eintrag von S2 erreicht eine Mehrheit, und alles davor wird mit ihm committet. Ein neuer Leader führt zu Ende, was er in seinem Log findet.</translation>
    </message>
    <message>
        <source>Keep it, but never execute it</source>
        <translation>Behalten, aber nie ausführen</translation>
    </message>
    <message>
        <source>What is committed is executed, whichever leader has committed it.</source>
        <translation>Was committet ist, wird ausgeführt, egal welcher Leader es committet hat.</translation>
    </message>
    <message>
        <source>S1&apos;s client has no answer, and yet its command was executed. With S3 as the new leader, the entry would have been lost. Until an entry is committed, both can happen.</source>
        <translation>Der Client von S1 hat keine Antwort, und doch wurde sein Befehl ausgeführt. Mit S3 als neuem Leader wäre der Eintrag verloren. Solange ein Eintrag nicht committet ist, kann beides passieren.</translation>
    </message>
    <message>
        <source>S1 and S2 are cut off before they hear of this. They know only the old configuration, of three voters.</source>
        <translation>S1 und S2 werden abgeschnitten, bevor sie davon hören. Sie kennen nur die alte Konfiguration mit drei Wählern.</translation>
    </message>
    <message>
        <source>S3, S4 and S5 have the joint configuration, S1 and S2 only the old one. S4 campaigns in term 2, and S3 and S5 will vote for it.</source>
        <translation>S3, S4 und S5 haben die gemeinsame Konfiguration, S1 und S2 nur die alte. S4 kandidiert in Term 2, und S3 und S5 werden für ihn stimmen.</translation>
    </message>
    <message>
        <source>Of the old three, only S3 has voted for S4. In the joint configuration, a leader needs a majority of the old voters and a majority of the new ones.</source>
        <translation>Von den alten drei hat nur S3 für S4 gestimmt. In der gemeinsamen Konfiguration braucht ein Leader eine Mehrheit der alten Wähler und eine Mehrheit der neuen.</translation>
    </message>
    <message>
        <source>On the other side, S1 is about to campaign, in term 2 as well.</source>
        <translation>Auf der anderen Seite wird gleich S1 kandidieren, ebenfalls in Term 2.</translation>
    </message>
    <message>
        <source>S1 knows only the old configuration, and has two of its three votes. Both sides need a majority of the old three, so only one of them can win.</source>
        <translation>S1 kennt nur die alte Konfiguration und hat zwei ihrer drei Stimmen. Beide Seiten brauchen eine Mehrheit der alten drei, also kann nur eine gewinnen.</translation>
    </message>
    <message>
        <source>S1 and S2 are two of four. The third must be S4, and it needs the whole log first. So a new server should get the log before it gets a vote.</source>
        <translation>S1 und S2 sind zwei von vier. Der dritte muss S4 sein, und der braucht zuerst das ganze Log. Deshalb sollte ein neuer Server erst das Log bekommen und dann eine Stimme.</translation>
    </message>
    <message>
        <source>A snapshot replaces all entries that it covers. It remembers the index and term of the last one.</source>
        <translation>Ein Snapshot ersetzt alle Einträge, die er abdeckt. Er merkt sich Index und Term des letzten.</translation>
    </message>
    <message>
        <source>S2 has a snapshot up to index 4, and after it index 5, committed and executed. It is about to crash and restart.</source>
        <translation>S2 hat einen Snapshot bis Index 4 und dahinter Index 5, committet und ausgeführt. Gleich stürzt er ab und startet neu.</translation>
    </message>
    <message>
        <source>S1 has a snapshot up to index 8 and, after it, index 9. S3 still has index 1 only, and is about to restart.</source>
        <translation>S1 hat einen Snapshot bis Index 8 und dahinter Index 9. S3 hat noch immer nur Index 1 und startet gleich neu.</translation>
    </message>
    <message>
        <source>The snapshot stands for 1 to 8, and the numbering continues: a snapshot changes no entry&apos;s index.</source>
        <translation>Der Snapshot steht für 1 bis 8, und danach wird weitergezählt: Ein Snapshot ändert an keinem Eintrag den Index.</translation>
    </message>
    <message>
        <source>The newer value is lost. Without a number, a server cannot tell a retry from a new command, and executes it again.</source>
        <translation>Der neuere Wert ist verloren. Ohne Nummer kann ein Server eine Wiederholung nicht von einem neuen Befehl unterscheiden und führt sie noch einmal aus.</translation>
    </message>
    <message>
        <source>The last entry changes nothing: S1 has already executed number 1 of this session. It executes each number once, and answers a retry with the stored answer.</source>
        <translation>Der letzte Eintrag ändert nichts: S1 hat Nummer 1 dieser Sitzung schon ausgeführt. Er führt jede Nummer einmal aus und beantwortet eine Wiederholung mit der gespeicherten Antwort.</translation>
    </message>
    <message>
        <source>S2 leads term 2 now. S1 does not know that, and still leads term 1.</source>
        <translation>Jetzt ist S2 Leader in Term 2. S1 weiß das nicht und führt weiter Term 1.</translation>
    </message>
    <message>
        <source>What does S3 answer?</source>
        <translation>Was antwortet S3?</translation>
    </message>
    <message>
        <source>S1 has committed x = 1 and told its client. S2 holds the entry, but does not know yet that it is committed.</source>
        <translation>S1 hat x = 1 committet und es seinem Client gesagt. S2 hat den Eintrag, weiß aber noch nicht, dass er committet ist.</translation>
    </message>
    <message>
        <source>What does S1 answer?</source>
        <translation>Was antwortet S1?</translation>
    </message>
    <message>
        <source>S1 heard no leader, and has won term 2 with the vote of S2. S3 does not know that yet.</source>
        <translation>S1 hat keinen Leader gehört und mit der Stimme von S2 Term 2 gewonnen. S3 weiß das noch nicht.</translation>
    </message>
    <message>
        <source>The elections go on. Who will lead two seconds later?</source>
        <translation>Die Wahlen gehen weiter. Wer ist zwei Sekunden später Leader?</translation>
    </message>
    <message>
        <source>S1 does not hear S3, and campaigns. Through S2 the higher term reaches S3, which steps down.</source>
        <translation>S1 hört S3 nicht und kandidiert. Über S2 erfährt S3 vom höheren Term und tritt zurück.</translation>
    </message>
    <message>
        <source>PreVote alone can do harm. Six links have just failed: S2 hears everybody, and the others hear only S2. S1 still leads, and a client is about to send it a command.</source>
        <translation>PreVote allein kann schaden. Gerade sind sechs Verbindungen ausgefallen: S2 hört alle, und die anderen hören nur S2. S1 ist noch Leader, und gleich schickt ihm ein Client einen Befehl.</translation>
    </message>
    <message>
        <source>What will be true two seconds later?</source>
        <translation>Wie steht es zwei Sekunden später?</translation>
    </message>
    <message>
        <source>The same again, with CheckQuorum: a leader that hears no majority for an election timeout steps down.</source>
        <translation>Noch einmal dasselbe, jetzt mit CheckQuorum: Ein Leader, der einen Wahl-Timeout lang keine Mehrheit hört, tritt zurück.</translation>
    </message>
    <message>
        <source>S2 has been elected by three of the old four. It has committed nothing in its term, and is about to remove S1.</source>
        <translation>Drei der alten vier haben S2 gewählt. Er hat in seinem Term noch nichts committet und entfernt gleich S1.</translation>
    </message>
    <message>
        <source>S2 votes twice, and term 1 has two leaders. That is why a vote must be on disk before it is sent.</source>
        <translation>S2 stimmt zweimal, und Term 1 hat zwei Leader. Deshalb muss eine Stimme auf der Platte stehen, bevor sie abgeschickt wird.</translation>
    </message>
    <message>
        <source>Here voters do not compare logs. S1 has committed x = 1, which S2 holds, too. S3 does not hear S1, and lacks it.</source>
        <translation>Hier vergleichen Wähler keine Logs. S1 hat x = 1 committet, und auch S2 hat den Eintrag. S3 hört S1 nicht und hat ihn nicht.</translation>
    </message>
    <message>
        <source>S3 lacks x = 1, which is committed, and campaigns in term 2. Voters do not compare logs.</source>
        <translation>S3 fehlt x = 1, das committet ist, und er kandidiert in Term 2. Die Wähler vergleichen keine Logs.</translation>
    </message>
    <message>
        <source>S3 leads without a committed entry, and overwrites it. That is why voters compare logs: a server that lacks a committed entry must not win.</source>
        <translation>S3 ist Leader, obwohl ihm ein committeter Eintrag fehlt, und überschreibt ihn. Deshalb vergleichen Wähler die Logs: Ein Server, dem ein committeter Eintrag fehlt, darf nicht gewinnen.</translation>
    </message>
    <message>
        <source>The entries at index 2 differed, but so did their terms. Log Matching allows that.</source>
        <translation>Die Einträge an Index 2 waren verschieden, aber ihre Terme waren es auch. Das erlaubt Log Matching.</translation>
    </message>
    <message>
        <source>It is Figure 8 again. S1 led term 2, wrote index 2 into its own log and that of S2, and crashed. Now S5 leads term 3, and has a different entry there.</source>
        <translation>Es ist wieder Abbildung 8. S1 war Leader in Term 2, schrieb Index 2 in sein eigenes Log und in das von S2 und stürzte ab. Jetzt ist S5 Leader in Term 3 und hat dort einen anderen Eintrag.</translation>
    </message>
    <message>
        <source>Then S5 crashes, too.</source>
        <translation>Dann stürzt auch S5 ab.</translation>
    </message>
    <message>
        <source>S1 is back, and leads term 4. Here a leader counts copies of older entries, too: three of five hold index 2, of term 2, and S1 commits it.</source>
        <translation>S1 ist wieder da und führt Term 4. Hier zählt ein Leader auch Kopien älterer Einträge: Drei von fünf haben Index 2 aus Term 2, und S1 committet ihn.</translation>
    </message>
    <message>
        <source>S1 has committed index 2, of term 2, and crashed. S5 campaigns in term 5. Its last entry is of term 3.</source>
        <translation>S1 hat Index 2 aus Term 2 committet und ist abgestürzt. S5 kandidiert in Term 5. Sein letzter Eintrag ist aus Term 3.</translation>
    </message>
    <message>
        <source>S5 wins without the committed entry. That is why a leader counts copies only of entries of its own term.</source>
        <translation>S5 gewinnt ohne den committeten Eintrag. Deshalb zählt ein Leader nur Kopien von Einträgen aus seinem eigenen Term.</translation>
    </message>
    <message>
        <source>Here a leader answers reads without asking a majority whether it still leads. S1 leads, and x is 1. **You:** cut S1 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</source>
        <translation>Hier beantwortet ein Leader Leseanfragen, ohne eine Mehrheit zu fragen, ob er noch Leader ist. S1 ist Leader, und x ist 1. **Du:** Schneide S1 ab: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</translation>
    </message>
    <message>
        <source>S2 has set x to 2. A client is about to read x from S1, which is cut off and asks nobody whether it still leads.</source>
        <translation>S2 hat x auf 2 gesetzt. Gleich liest ein Client x von S1, der abgeschnitten ist und niemanden fragt, ob er noch Leader ist.</translation>
    </message>
    <message>
        <source>What does the client get?</source>
        <translation>Was bekommt der Client?</translation>
    </message>
    <message>
        <source>An old value, as if it were the newest. That is why a leader asks a majority before it answers a read.</source>
        <translation>Einen alten Wert, als wäre er der neueste. Deshalb fragt ein Leader eine Mehrheit, bevor er eine Leseanfrage beantwortet.</translation>
    </message>
    <message>
        <source>S3 cannot win, and keeps S2 from trying. That is why a request for a vote restarts the timer only if it gets the vote.</source>
        <translation>S3 kann nicht gewinnen und hält S2 davon ab, es zu versuchen. Deshalb startet eine Bitte um eine Stimme den Timer nur dann neu, wenn sie die Stimme bekommt.</translation>
    </message>
    <message>
        <source>A candidate votes for itself, so it needs only one more vote here. Let two candidates find different voters.</source>
        <translation>Ein Kandidat stimmt für sich selbst, also braucht er hier nur noch eine Stimme. Sorge dafür, dass zwei Kandidaten verschiedene Wähler finden.</translation>
    </message>
    <message>
        <source>These servers vote for everybody who asks. **Goal:** make two of them lead the same term: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}` If every server votes only once per term, only one candidate can get a majority.</source>
        <translation>Diese Server stimmen für jeden, der fragt. **Ziel:** Bring zwei von ihnen dazu, denselben Term zu führen: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}` Wenn jeder Server in einem Term nur einmal abstimmt, kann nur ein Kandidat eine Mehrheit bekommen.</translation>
    </message>
    <message>
        <source>S2 gives its vote to everybody who asks. Let both of the others ask in the same term.</source>
        <translation>S2 gibt jedem seine Stimme, der fragt. Lass die beiden anderen im selben Term fragen.</translation>
    </message>
    <message>
        <source>A server is down. Start it again, and find a way without that.</source>
        <translation>Ein Server läuft nicht. Starte ihn wieder, und finde einen Weg ohne das.</translation>
    </message>
    <message>
        <source>S1 leads, and x is 1. A leader answers reads here without asking a majority whether it still leads. **Goal:** get an old value for x: `{&quot;goal&quot;:&quot;broken==\&quot;linearizability\&quot;&quot;}` A leader asks a majority before it answers a read, because another server may have replaced it unnoticed.</source>
        <translation>S1 führt, und x ist 1. Ein Leader antwortet hier auf Lesezugriffe, ohne eine Mehrheit zu fragen, ob er noch führt. **Ziel:** Hol dir einen alten Wert von x: `{&quot;goal&quot;:&quot;broken==\&quot;linearizability\&quot;&quot;}` Ein Leader fragt eine Mehrheit, bevor er einen Lesezugriff beantwortet, denn er kann unbemerkt abgelöst worden sein.</translation>
    </message>
    <message>
        <source>S1 must not hear that another server leads. Change x there, and then read x from S1.</source>
        <translation>S1 darf nicht hören, dass ein anderer Server Leader ist. Ändere x dort, und lies x dann bei S1.</translation>
    </message>
    <message>
        <source>Correct servers would give this answer, too. Start the task again, and leave clocks and options as they are.</source>
        <translation>Diese Antwort würden auch korrekte Server geben. Beginne die Aufgabe von vorn, und lass Uhren und Optionen, wie sie sind.</translation>
    </message>
    <message>
        <source>Only two servers ever held this entry. Start the task again, and let S1 copy it to S3 first.</source>
        <translation>Diesen Eintrag hatten nie mehr als zwei Server. Beginne die Aufgabe von vorn, und lass ihn S1 zuerst auf S3 kopieren.</translation>
    </message>
    <message>
        <source>S4 and S5 have not replaced S2 and S3. Start the task again, and change all of them at once.</source>
        <translation>S4 und S5 haben S2 und S3 nicht ersetzt. Beginne die Aufgabe von vorn, und tausche alle zugleich aus.</translation>
    </message>
    <message>
        <source>Here a candidate counts votes of older terms, too. **Goal:** make two servers lead the same term: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}` Every answer carries a term, so that a candidate can ignore the votes that arrive after their term has ended.</source>
        <translation>Hier zählt ein Kandidat auch Stimmen aus älteren Terms. **Ziel:** Lass zwei Server denselben Term führen: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}` Jede Antwort enthält einen Term, damit ein Kandidat Stimmen ignorieren kann, die erst nach dem Ende ihres Terms ankommen.</translation>
    </message>
    <message>
        <source>First recreate (a) and (b) of Figure 8, as in lesson 7. S1 then returns and copies its old entry to S3.</source>
        <translation>Führe zuerst (a) und (b) aus Abbildung 8 herbei, wie in Lektion 7. Dann kommt S1 zurück und kopiert seinen alten Eintrag auf S3.</translation>
    </message>
    <message>
        <source>These servers are somebody else&apos;s, and they have a bug. Each has printed its state after each step, and the program shows what the lines say. S1 leads term 1, by its own vote and that of S2.</source>
        <translation>Das sind fremde Server, und sie haben einen Fehler. Jeder hat nach jedem Schritt seinen Zustand ausgegeben, und das Programm zeigt, was die Zeilen sagen. S1 führt Term 1, mit der eigenen Stimme und der von S2.</translation>
    </message>
    <message>
        <source>When S2 voted for S1, it printed `&quot;votedFor&quot;:1`. Then it got a heartbeat from S1, and printed `&quot;votedFor&quot;:null`.</source>
        <translation>Als S2 für S1 stimmte, gab er `&quot;votedFor&quot;:1` aus. Dann bekam er einen Heartbeat von S1 und gab `&quot;votedFor&quot;:null` aus.</translation>
    </message>
    <message>
        <source>These servers have a bug: a heartbeat clears the vote. What will S2 do when S3 asks for its vote in term 1?</source>
        <translation>Diese Server haben einen Fehler: Ein Heartbeat löscht die Stimme. Was macht S2, wenn S3 in Term 1 um seine Stimme bittet?</translation>
    </message>
    <message>
        <source>A correct Raft would. But this S2 has forgotten whom it voted for.</source>
        <translation>Ein korrektes Raft täte das. Aber dieser S2 hat vergessen, für wen er gestimmt hat.</translation>
    </message>
    <message>
        <source>S2 voted for S1, and has now voted for S3, too. It printed `&quot;votedFor&quot;:3`, still in term 1.</source>
        <translation>S2 hat für S1 gestimmt und jetzt auch für S3. Er hat `&quot;votedFor&quot;:3` ausgegeben, noch immer in Term 1.</translation>
    </message>
    <message>
        <source>With this bug, how many servers will believe they are the leader of term 1?</source>
        <translation>Wie viele Server werden sich mit diesem Fehler für den Leader von Term 1 halten?</translation>
    </message>
    <message>
        <source>A bug shows its effect later, and elsewhere: S2 forgot its vote, and S1 and S3 both lead. So look for the first wrong step.</source>
        <translation>Ein Fehler wirkt sich später und woanders aus: S2 hat seine Stimme vergessen, und S1 und S3 sind beide Leader. Suche deshalb den ersten falschen Schritt.</translation>
    </message>
    <message>
        <source>Other servers, another bug: they do not write their term and their vote to disk. S2 has voted for S1, and printed `&quot;currentTerm&quot;:1`. It is about to crash and restart.</source>
        <translation>Andere Server, ein anderer Fehler: Sie schreiben ihren Term und ihre Stimme nicht auf die Platte. S2 hat für S1 gestimmt und `&quot;currentTerm&quot;:1` ausgegeben. Gleich stürzt er ab und startet neu.</translation>
    </message>
    <message>
        <source>These servers have a bug: their disks hold no term. In which term does S2 come back?</source>
        <translation>Diese Server haben einen Fehler: Auf ihren Platten steht kein Term. In welchem Term kommt S2 zurück?</translation>
    </message>
    <message>
        <source>S2 has forgotten its term, and with it its vote. Both must be on disk before a server answers.</source>
        <translation>S2 hat seinen Term vergessen und damit seine Stimme. Beides muss auf der Platte stehen, bevor ein Server antwortet.</translation>
    </message>
    <message>
        <source>A correct Raft would, because its disk holds the term. These servers&apos; disks do not.</source>
        <translation>Ein korrektes Raft täte das, denn dort steht der Term auf der Platte. Bei diesen Servern steht er dort nicht.</translation>
    </message>
    <message>
        <source>How do they find one? Each waits for a random time, and the first to wake up asks the others for their vote.</source>
        <translation>Wie finden sie einen? Jeder wartet eine zufällige Zeit, und wer zuerst aufwacht, bittet die anderen um ihre Stimme.</translation>
    </message>
    <message>
        <source>With its own vote and that of S1, S2 has two of three. That is a majority, so S2 leads.</source>
        <translation>Mit seiner eigenen Stimme und der von S1 hat S2 zwei von drei. Das ist eine Mehrheit, also führt S2.</translation>
    </message>
    <message>
        <source>Here are five, and S1 leads. **Draw along the dashed line: it cuts the network in two.** `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1,2],[3,4,5]]}`</source>
        <translation>Hier sind fünf, und S1 führt. **Zieh die gestrichelte Linie nach: Sie trennt das Netz in zwei Teile.** `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1,2],[3,4,5]]}`</translation>
    </message>
    <message>
        <source>Now let them talk again. **Repair the network.** `{&quot;do&quot;:&quot;healAll&quot;}`</source>
        <translation>Jetzt lass sie wieder miteinander reden. **Repariere das Netz.** `{&quot;do&quot;:&quot;healAll&quot;}`</translation>
    </message>
    <message>
        <source>S2 leads. For each other server it keeps two numbers. nextIndex is the next entry to send: at first 3, as if all logs were as long as S2&apos;s. matchIndex is the last entry that the other server has confirmed to S2.</source>
        <translation>S2 ist Leader. Für jeden anderen Server merkt er sich zwei Zahlen. nextIndex ist der nächste Eintrag, den er schickt: zuerst 3, als wären alle Logs so lang wie das von S2. matchIndex ist der letzte Eintrag, den der andere Server S2 bestätigt hat.</translation>
    </message>
    <message>
        <source>S1 leads, and has begun term 8 with an empty entry at index 11. For now it reaches only follower a. S1 sends this entry first, and goes back one index after each refusal.</source>
        <translation>S1 ist Leader und hat Term 8 mit einem leeren Eintrag an Index 11 begonnen. Vorerst erreicht er nur den Follower a. S1 schickt zuerst diesen Eintrag, und nach jeder Ablehnung geht er einen Index zurück.</translation>
    </message>
    <message>
        <source>S1 sees the higher term and follows S4. Only the 6 is lost, and nobody was told that it was saved.</source>
        <translation>S1 sieht den höheren Term und folgt S4. Nur die 6 ist verloren, und niemandem wurde gesagt, es sei gespeichert.</translation>
    </message>
    <message>
        <source>S5 has the highest term, 9, and S1 the longest log. S2, S3 and S4 hold index 3 of term 3. It was committed, but after a restart no server knows that. Voters compare the candidate&apos;s log with their own. **You:** let S5&apos;s timer run out: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:5}`</source>
        <translation>S5 hat den höchsten Term, 9, und S1 das längste Log. S2, S3 und S4 haben Index 3 aus Term 3. Er war committet, aber nach einem Neustart weiß das kein Server. Wähler vergleichen das Log des Kandidaten mit ihrem eigenen. **Du:** Lass den Timer von S5 ablaufen: `{&quot;do&quot;:&quot;timeout&quot;,&quot;server&quot;:5}`</translation>
    </message>
    <message>
        <source>S1 has stopped, but S2 and S3 hold the entry, too.</source>
        <translation>S1 ist angehalten, aber auch S2 und S3 haben den Eintrag.</translation>
    </message>
    <message>
        <source>commitIndex is not on disk. After a restart it is 0, and the server learns it again from the leader.</source>
        <translation>Der commitIndex steht nicht auf der Platte. Nach einem Neustart ist er 0, und der Server erfährt ihn neu vom Leader.</translation>
    </message>
    <message>
        <source>It was 2 before the crash, but only in memory.</source>
        <translation>Vor dem Absturz war er 2, aber nur im Arbeitsspeicher.</translation>
    </message>
    <message>
        <source>The term, the vote and the log are on disk, so they survive a crash.</source>
        <translation>Term, Stimme und Log stehen auf der Platte und überstehen deshalb einen Absturz.</translation>
    </message>
    <message>
        <source>If servers lost their logs in a crash, they could lose committed entries.</source>
        <translation>Verlören Server bei einem Absturz ihr Log, könnten committete Einträge verloren gehen.</translation>
    </message>
    <message>
        <source>Now S1 holds four entries: S2 has sent the two that S1 missed. S1 has also learned again what is committed: its commitIndex is 4.</source>
        <translation>Jetzt hat S1 vier Einträge: S2 hat die zwei geschickt, die S1 verpasst hatte. S1 hat auch neu erfahren, was committet ist: Sein commitIndex ist 4.</translation>
    </message>
    <message>
        <source>Another cluster. S1 and S3 campaigned in term 1. S2 voted for S1, and S1 leads. S3&apos;s request for a vote has not reached S2 yet. **You:** stop S2: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:2}`</source>
        <translation>Ein anderer Cluster. S1 und S3 haben in Term 1 kandidiert. S2 hat für S1 gestimmt, und S1 ist Leader. Die Bitte von S3 um eine Stimme ist noch nicht bei S2 angekommen. **Du:** Halte S2 an: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:2}`</translation>
    </message>
    <message>
        <source>S3&apos;s request, also for term 1, will reach S2 after the restart.</source>
        <translation>Die Bitte von S3, ebenfalls für Term 1, kommt erst nach dem Neustart bei S2 an.</translation>
    </message>
    <message>
        <source>S2&apos;s vote for S1 is on disk. Even after a crash, a server never votes twice in a term, so no term gets two leaders.</source>
        <translation>Die Stimme von S2 für S1 steht auf der Platte. Auch nach einem Absturz stimmt ein Server in einem Term nie zweimal ab, also bekommt kein Term zwei Leader.</translation>
    </message>
    <message>
        <source>Yes, after a restart it can vote again</source>
        <translation>Ja, nach einem Neustart kann er wieder abstimmen</translation>
    </message>
    <message>
        <source>A restart does not begin a new term. S2 is still in term 1.</source>
        <translation>Mit einem Neustart beginnt kein neuer Term. S2 ist noch in Term 1.</translation>
    </message>
    <message>
        <source>Another cluster. All three servers hold the entry at index 1. But the answers of S2 and S3 were lost, so S1 sends the entry once more.</source>
        <translation>Ein anderer Cluster. Alle drei Server haben den Eintrag an Index 1. Aber die Antworten von S2 und S3 sind verloren gegangen, also schickt S1 den Eintrag noch einmal.</translation>
    </message>
    <message>
        <source>S3 already had this entry, and only answered again. A repeated request adds nothing to the log.</source>
        <translation>S3 hatte diesen Eintrag schon und hat nur noch einmal geantwortet. Eine wiederholte Anfrage fügt dem Log nichts hinzu.</translation>
    </message>
    <message>
        <source>A log has only one entry at each index.</source>
        <translation>Ein Log hat an jedem Index nur einen Eintrag.</translation>
    </message>
    <message>
        <source>S1 will be elected and then stopped, nine times. The election timeouts will be 150 to 155 ms the first three times, then 150 to 200 ms, then 150 to 300 ms. Each red line under the stage lasts until there is a new leader.</source>
        <translation>S1 wird neunmal gewählt und dann angehalten. Die Wahl-Timeouts liegen die ersten drei Male bei 150 bis 155 ms, dann bei 150 bis 200 ms, dann bei 150 bis 300 ms. Jede rote Linie unter der Bühne reicht, bis es einen neuen Leader gibt.</translation>
    </message>
    <message>
        <source>With only 5 ms between the timeouts, the servers ask for votes almost together, and each votes for itself. With a wider range, one server usually asks first.</source>
        <translation>Liegen nur 5 ms zwischen den Timeouts, bitten die Server fast zugleich um Stimmen, und jeder stimmt für sich selbst. Bei einer weiteren Spanne fragt meist einer zuerst.</translation>
    </message>
    <message>
        <source>Here, too, an election can end without a leader, but far less often.</source>
        <translation>Auch hier kann eine Wahl ohne Leader enden, aber viel seltener.</translation>
    </message>
    <message>
        <source>The timeouts can be longer here, but more elections find a leader at once.</source>
        <translation>Die Timeouts können hier länger sein, aber mehr Wahlen finden sofort einen Leader.</translation>
    </message>
    <message>
        <source>The first three red lines are the longest: the timeouts were 150 to 155 ms. **In the desktop program,** Charts shows each election as a dot. Try timeouts of your own there (Cluster, Timing and options): stop the leader, and restart it once another leads.</source>
        <translation>Die ersten drei roten Linien sind die längsten: Da lagen die Timeouts bei 150 bis 155 ms. **Im Desktop-Programm** zeigt „Diagramme“ jede Wahl als Punkt. Probiere dort eigene Timeouts aus (Cluster, Zeiten und Optionen): Halte den Leader an, und starte ihn neu, sobald ein anderer führt.</translation>
    </message>
    <message>
        <source>Another cluster. S1 leads, and messages take 5 to 15 ms. The election timeouts will be set to 12 to 24 ms, to find a new leader faster after a crash.</source>
        <translation>Ein anderer Cluster. S1 ist Leader, und Nachrichten brauchen 5 bis 15 ms. Gleich werden die Wahl-Timeouts auf 12 bis 24 ms gesetzt, um nach einem Absturz schneller einen neuen Leader zu finden.</translation>
    </message>
    <message>
        <source>What will happen in the next second?</source>
        <translation>Was passiert in der nächsten Sekunde?</translation>
    </message>
    <message>
        <source>Its heartbeats are on time, but some timeouts end before the next one arrives.</source>
        <translation>Seine Heartbeats sind pünktlich, aber manche Timeouts laufen ab, bevor der nächste ankommt.</translation>
    </message>
    <message>
        <source>With such short timeouts, servers replace a leader that works. Timeouts must be much longer than a message and its answer take.</source>
        <translation>Mit so kurzen Timeouts ersetzen die Server einen Leader, der funktioniert. Timeouts müssen viel länger sein, als eine Nachricht und ihre Antwort brauchen.</translation>
    </message>
    <message>
        <source>The next leader&apos;s followers have the same short timeouts.</source>
        <translation>Die Follower des nächsten Leaders haben dieselben kurzen Timeouts.</translation>
    </message>
    <message>
        <source>Another cluster. Here the election timeouts are 150 to 300 ms, but messages take 400 to 600 ms.</source>
        <translation>Ein anderer Cluster. Hier liegen die Wahl-Timeouts bei 150 bis 300 ms, aber Nachrichten brauchen 400 bis 600 ms.</translation>
    </message>
    <message>
        <source>When a request for a vote arrives, the others are already in a later term, and refuse. Messages must be much faster than the timeouts.</source>
        <translation>Wenn eine Bitte um eine Stimme ankommt, sind die anderen schon in einem späteren Term und lehnen ab. Nachrichten müssen viel schneller sein als die Timeouts.</translation>
    </message>
    <message>
        <source>A request and its answer take about a second. No candidate waits that long.</source>
        <translation>Eine Bitte und ihre Antwort brauchen zusammen etwa eine Sekunde. So lange wartet kein Kandidat.</translation>
    </message>
    <message>
        <source>Which promise of Raft is broken in these three seconds?</source>
        <translation>Welches Versprechen von Raft wird in diesen drei Sekunden gebrochen?</translation>
    </message>
    <message>
        <source>At most one leader in each term</source>
        <translation>Höchstens ein Leader in jedem Term</translation>
    </message>
    <message>
        <source>Three servers will become five, but they cannot all change at the same moment. For a while, two of the old three could elect a leader. Three of the new five could elect another one, in the same term: Figure 10.</source>
        <translation>Aus drei Servern werden fünf, aber sie können nicht alle im selben Augenblick umstellen. Eine Zeit lang könnten zwei der alten drei einen Leader wählen. Drei der neuen fünf könnten im selben Term einen anderen wählen: Abbildung 10.</translation>
    </message>
    <message>
        <source>S4 and S5 have joined as learners: they get the log, but have no vote yet. The entry marked ○ is a configuration: it lists the servers, and who may vote.</source>
        <translation>S4 und S5 sind als Learner dazugekommen: Sie bekommen das Log, haben aber noch keine Stimme. Der Eintrag mit dem Zeichen ○ ist eine Konfiguration: Darin steht, welche Server es gibt und wer abstimmen darf.</translation>
    </message>
    <message>
        <source>S3, S4 and S5 have the joint configuration at index 3. While it is used, every decision needs two majorities: two of the old three servers, and three of the new five. The two rings count who has confirmed the entry.</source>
        <translation>S3, S4 und S5 haben an Index 3 die gemeinsame Konfiguration. Solange sie gilt, braucht jede Entscheidung zwei Mehrheiten: zwei der alten drei Server und drei der neuen fünf. Die beiden Ringe zählen, wer den Eintrag bestätigt hat.</translation>
    </message>
    <message>
        <source>With the new configuration alone, three of five would be enough.</source>
        <translation>Mit der neuen Konfiguration allein wären drei von fünf genug.</translation>
    </message>
    <message>
        <source>S1 leads term 2, and never had the joint configuration. The network is about to be repaired.</source>
        <translation>S1 ist Leader in Term 2 und hatte die gemeinsame Konfiguration nie. Gleich wird das Netz repariert.</translation>
    </message>
    <message>
        <source>What will happen to the change to five servers?</source>
        <translation>Was passiert mit der Erweiterung auf fünf Server?</translation>
    </message>
    <message>
        <source>S1&apos;s entry replaces the joint configuration, which was never committed. A server uses the last configuration in its log, here the old one again.</source>
        <translation>Der Eintrag von S1 ersetzt die gemeinsame Konfiguration, die nie committet war. Für einen Server gilt die letzte Konfiguration in seinem Log, hier also wieder die alte.</translation>
    </message>
    <message>
        <source>S4 and S5 are learners again: S1&apos;s entry has replaced the joint configuration there, too.</source>
        <translation>S4 und S5 sind wieder Learner: Der Eintrag von S1 hat die gemeinsame Konfiguration auch dort ersetzt.</translation>
    </message>
    <message>
        <source>Another cluster. Here S4 is new, and has a vote from the start, but its log is empty. **You:** stop S3: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:3}`</source>
        <translation>Ein anderer Cluster. Hier ist S4 neu und hat von Anfang an eine Stimme, aber sein Log ist leer. **Du:** Halte S3 an: `{&quot;do&quot;:&quot;stop&quot;,&quot;server&quot;:3}`</translation>
    </message>
    <message>
        <source>S1 has appended a command at index 9, and S2 will have it soon. S3 has stopped. S4 has a vote, but its log is empty.</source>
        <translation>S1 hat an Index 9 einen Befehl angehängt, und S2 wird ihn bald haben. S3 ist angehalten. S4 hat eine Stimme, aber sein Log ist leer.</translation>
    </message>
    <message>
        <source>Another cluster. Here S1, the leader, will leave, and S4 will get a vote. S4 is still a learner, and has the log.</source>
        <translation>Ein anderer Cluster. Hier wird S1, der Leader, ausscheiden, und S4 bekommt eine Stimme. S4 ist noch Learner und hat das Log.</translation>
    </message>
    <message>
        <source>S1 has appended the joint configuration at index 4. It needs two majorities: two of S1, S2 and S3, and two of S2, S3 and S4.</source>
        <translation>S1 hat an Index 4 die gemeinsame Konfiguration angehängt. Sie braucht zwei Mehrheiten: zwei von S1, S2 und S3 und zwei von S2, S3 und S4.</translation>
    </message>
    <message>
        <source>S1 still leads. Index 4 is the joint configuration, and index 5 the new one, without S1: Figure 11.</source>
        <translation>S1 ist noch Leader. Index 4 ist die gemeinsame Konfiguration und Index 5 die neue, ohne S1: Abbildung 11.</translation>
    </message>
    <message>
        <source>S1 steps down when one of these entries is committed. Click that entry.</source>
        <translation>S1 tritt zurück, sobald einer dieser Einträge committet ist. Klicke auf diesen Eintrag.</translation>
    </message>
    <message>
        <source>Now the others have the new configuration, and can go on without S1. A leader that is not in the new configuration leads until that configuration is committed.</source>
        <translation>Jetzt haben die anderen die neue Konfiguration und können ohne S1 weitermachen. Ein Leader, der nicht zur neuen Konfiguration gehört, führt, bis diese committet ist.</translation>
    </message>
    <message>
        <source>Index 4 was already committed, and S1 still led: the others did not have the new configuration yet.</source>
        <translation>Index 4 war schon committet, und S1 war noch Leader: Die anderen hatten die neue Konfiguration noch nicht.</translation>
    </message>
    <message>
        <source>Another cluster. S1 has removed S3 from it. For a single server, one entry is enough, as lesson 15 shows. S3 was cut off at that moment, so it does not know that it was removed.</source>
        <translation>Ein anderer Cluster. S1 hat S3 daraus entfernt. Für einen einzelnen Server genügt ein Eintrag, wie Lektion 15 zeigt. S3 war in diesem Augenblick abgeschnitten und weiß deshalb nicht, dass er entfernt wurde.</translation>
    </message>
    <message>
        <source>The network works again. S3 does not know that it was removed, and campaigns in term 2.</source>
        <translation>Das Netz funktioniert wieder. S3 weiß nicht, dass er entfernt wurde, und kandidiert in Term 2.</translation>
    </message>
    <message>
        <source>S1 does not check whether S3 is still in the cluster.</source>
        <translation>S1 prüft nicht, ob S3 noch zum Cluster gehört.</translation>
    </message>
    <message>
        <source>S1 and S2 refuse to vote for S3.</source>
        <translation>S1 und S2 weigern sich, für S3 zu stimmen.</translation>
    </message>
    <message>
        <source>S3 cannot win, as its log is too short. But S1 saw the higher term and stepped down. A removed server can do this again and again.</source>
        <translation>S3 kann nicht gewinnen, denn sein Log ist zu kurz. Aber S1 hat den höheren Term gesehen und ist zurückgetreten. Ein entfernter Server kann das immer wieder auslösen.</translation>
    </message>
    <message>
        <source>The same start, with a new rule: a leader ignores requests for votes. So does a server that has heard from a leader within the shortest election timeout.</source>
        <translation>Derselbe Anfang, mit einer neuen Regel: Ein Leader ignoriert Bitten um Stimmen. Das tut auch ein Server, der innerhalb des kürzesten Wahl-Timeouts von einem Leader gehört hat.</translation>
    </message>
    <message>
        <source>S1 ignores the whole request, even its term. So a removed server can no longer make a leader step down.</source>
        <translation>S1 ignoriert die ganze Anfrage, sogar ihren Term. So kann ein entfernter Server keinen Leader mehr zum Rücktritt bringen.</translation>
    </message>
    <message>
        <source>Without the new rule, S1 would take the higher term.</source>
        <translation>Ohne die neue Regel würde S1 den höheren Term übernehmen.</translation>
    </message>
    <message>
        <source>After the restart, what is S2&apos;s commitIndex before the first message arrives?</source>
        <translation>Welchen commitIndex hat S2 nach dem Neustart, bevor die erste Nachricht ankommt?</translation>
    </message>
    <message>
        <source>A snapshot covers only committed entries, so a restarted server knows that all of them are committed.</source>
        <translation>Ein Snapshot deckt nur committete Einträge ab, also weiß ein Server nach dem Neustart, dass sie alle committet sind.</translation>
    </message>
    <message>
        <source>Without a snapshot, that would be right. But this snapshot is on disk, and covers four entries.</source>
        <translation>Ohne Snapshot wäre das richtig. Aber dieser Snapshot liegt auf der Platte und deckt vier Einträge ab.</translation>
    </message>
    <message>
        <source>Another cluster. S3 has index 1, and has just stopped. S1 and S2 go on without it.</source>
        <translation>Ein anderer Cluster. S3 hat Index 1 und wurde gerade angehalten. S1 und S2 machen ohne ihn weiter.</translation>
    </message>
    <message>
        <source>S3 needs entry 2 next. A leader sends its snapshot only to a server that needs entries which the leader&apos;s log no longer holds.</source>
        <translation>S3 braucht als Nächstes Eintrag 2. Ein Leader schickt seinen Snapshot nur einem Server, der Einträge braucht, die das Log des Leaders nicht mehr hat.</translation>
    </message>
    <message>
        <source>Entries 2 to 8 are no longer in S1&apos;s log: the snapshot has replaced them.</source>
        <translation>Die Einträge 2 bis 8 stehen nicht mehr im Log von S1: Der Snapshot hat sie ersetzt.</translation>
    </message>
    <message>
        <source>S1 leads. Client C1 does not know that, and has sent `set k1 1` to S3.</source>
        <translation>S1 ist Leader. Client C1 weiß das nicht und hat `set k1 1` an S3 geschickt.</translation>
    </message>
    <message>
        <source>What does S3 do with the command?</source>
        <translation>Was macht S3 mit dem Befehl?</translation>
    </message>
    <message>
        <source>Now C1 sends its command to S1. Only the leader takes commands.</source>
        <translation>Jetzt schickt C1 seinen Befehl an S1. Nur der Leader nimmt Befehle an.</translation>
    </message>
    <message>
        <source>S1 has executed `set k1 1`, but its answer to C1 was lost.</source>
        <translation>S1 hat `set k1 1` ausgeführt, aber seine Antwort an C1 ging verloren.</translation>
    </message>
    <message>
        <source>Meanwhile, S1 has executed `set k1 2` for another client. C1 still waits for its answer, and will send `set k1 1` again.</source>
        <translation>Inzwischen hat S1 für einen anderen Client `set k1 2` ausgeführt. C1 wartet immer noch auf seine Antwort und wird `set k1 1` noch einmal schicken.</translation>
    </message>
    <message>
        <source>The same again, but now C1 numbers its commands. To begin, it opened a session: the entry “+” at index 2. So this is session 2.</source>
        <translation>Noch einmal dasselbe, aber jetzt nummeriert C1 seine Befehle. Dazu hat er zuerst eine Sitzung geöffnet: mit dem Eintrag „+“ an Index 2. Deshalb ist es Sitzung 2.</translation>
    </message>
    <message>
        <source>`set k1 1` was number 1 of C1&apos;s session, and the servers remember that they have executed it. The answer was lost. Then S1 executed `set k1 2`. C1 will send number 1 again.</source>
        <translation>`set k1 1` war Nummer 1 in der Sitzung von C1, und die Server merken sich, dass sie den Befehl ausgeführt haben. Die Antwort ging verloren. Dann hat S1 `set k1 2` ausgeführt. C1 wird Nummer 1 noch einmal schicken.</translation>
    </message>
    <message>
        <source>What will k1 be on S1 after that?</source>
        <translation>Welchen Wert hat k1 danach auf S1?</translation>
    </message>
    <message>
        <source>The log takes both. But when a server executes the log, it skips the second.</source>
        <translation>Das Log nimmt beide auf. Aber wenn ein Server das Log ausführt, überspringt er den zweiten.</translation>
    </message>
    <message>
        <source>S1 leads. Every server has k0 = old. **You:** cut S1 off: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</source>
        <translation>S1 ist Leader. Auf jedem Server gilt k0 = old. **Du:** Schneide S1 ab: `{&quot;do&quot;:&quot;partition&quot;,&quot;groups&quot;:[[1],[2,3]]}`</translation>
    </message>
    <message>
        <source>S2 has committed k0 = new. S1 still has k0 = old.</source>
        <translation>S2 hat k0 = new committet. Auf S1 gilt noch k0 = old.</translation>
    </message>
    <message>
        <source>Before a leader answers a read, a majority must confirm that it still leads. S1 is cut off. S1 has k0 = old, and S2 has k0 = new. Client C1 asks S1 for k0.</source>
        <translation>Bevor ein Leader eine Leseanfrage beantwortet, muss ihm eine Mehrheit bestätigen, dass er noch Leader ist. S1 ist abgeschnitten. Auf S1 gilt k0 = old, auf S2 gilt k0 = new. Client C1 fragt S1 nach k0.</translation>
    </message>
    <message>
        <source>k0 = old</source>
        <translation>k0 = old</translation>
    </message>
    <message>
        <source>That value is out of date. Believing that you lead is not enough.</source>
        <translation>Dieser Wert ist veraltet. Es reicht nicht, sich für den Leader zu halten.</translation>
    </message>
    <message>
        <source>S1 asks S2 and S3 whether it still leads, but they do not hear it. A leader that no majority confirms must not answer: its value may be out of date.</source>
        <translation>S1 fragt S2 und S3, ob er noch Leader ist, aber sie hören ihn nicht. Ein Leader, den keine Mehrheit bestätigt, darf nicht antworten: Sein Wert kann veraltet sein.</translation>
    </message>
    <message>
        <source>k0 = new</source>
        <translation>k0 = new</translation>
    </message>
    <message>
        <source>C1 got no answer, and asks S3, a follower. Before S3 answers, it asks its leader S2: “How far must I have executed the log?”</source>
        <translation>C1 hat keine Antwort bekommen und fragt S3, einen Follower. Bevor S3 antwortet, fragt er seinen Leader S2: „Wie weit muss ich das Log ausgeführt haben?“</translation>
    </message>
    <message>
        <source>S2 first checks with a majority that it still leads, then names an index. A follower may answer once it has executed the log up to there.</source>
        <translation>S2 lässt sich zuerst von einer Mehrheit bestätigen, dass er noch Leader ist, und nennt dann einen Index. Ein Follower darf antworten, sobald er das Log bis dorthin ausgeführt hat.</translation>
    </message>
    <message>
        <source>S2 has just been elected. It holds x = 1, and does not know yet that this is committed. A client asks S2 for x, while the answers of S1 and S3 are lost.</source>
        <translation>S2 ist gerade gewählt worden. Er hat x = 1 und weiß noch nicht, dass das committet ist. Ein Client fragt S2 nach x, während die Antworten von S1 und S3 verloren gehen.</translation>
    </message>
    <message>
        <source>x = 1</source>
        <translation>x = 1</translation>
    </message>
    <message>
        <source>S2 knows which entries are committed only after it has committed one of its own term. So a new leader begins with an empty entry.</source>
        <translation>S2 weiß erst, welche Einträge committet sind, wenn er einen aus seinem eigenen Term committet hat. Deshalb beginnt ein neuer Leader mit einem leeren Eintrag.</translation>
    </message>
    <message>
        <source>Asking a majority for every read takes time. With a lease, S1 need not ask: after S2 and S3 have heard S1, they vote for nobody else for a while. During that time, S1 answers reads alone.</source>
        <translation>Für jede Leseanfrage eine Mehrheit zu fragen kostet Zeit. Mit einer Lease muss S1 nicht fragen: Wenn S2 und S3 von S1 gehört haben, stimmen sie eine Weile für niemand anderen. In dieser Zeit beantwortet S1 Leseanfragen allein.</translation>
    </message>
    <message>
        <source>From now on, S1&apos;s clock runs at half speed. S1 will think that its lease lasts longer than it does.</source>
        <translation>Von jetzt an läuft die Uhr von S1 nur halb so schnell. S1 wird glauben, dass seine Lease länger gilt, als sie es tut.</translation>
    </message>
    <message>
        <source>S1 has just heard from S2 and S3, which renews its lease. Now S1 is cut off.</source>
        <translation>S1 hat gerade von S2 und S3 gehört, und das verlängert seine Lease. Jetzt ist S1 abgeschnitten.</translation>
    </message>
    <message>
        <source>S2 and S3 heard no leader, and S2 was elected. By S1&apos;s slow clock, its lease is still valid.</source>
        <translation>S2 und S3 haben keinen Leader gehört, und S2 ist gewählt worden. Nach der langsamen Uhr von S1 gilt dessen Lease noch.</translation>
    </message>
    <message>
        <source>S2 has committed x = new. S1 still has x = old. Now a client asks S1 for x.</source>
        <translation>S2 hat x = new committet. Auf S1 gilt noch x = old. Jetzt fragt ein Client S1 nach x.</translation>
    </message>
    <message>
        <source>x = old</source>
        <translation>x = old</translation>
    </message>
    <message>
        <source>By S1&apos;s clock, its lease is still valid. So a client has read an old value after a newer one was committed, which breaks a promise of Raft. A lease is only as good as the clocks.</source>
        <translation>Nach der Uhr von S1 gilt seine Lease noch. So hat ein Client einen alten Wert gelesen, nachdem ein neuerer committet war, und das bricht ein Versprechen von Raft. Eine Lease ist nur so gut wie die Uhren.</translation>
    </message>
    <message>
        <source>Nothing: the lease has expired</source>
        <translation>Nichts: Die Lease ist abgelaufen</translation>
    </message>
    <message>
        <source>In 2020, a network switch failed only in part, and three servers could not keep a leader. Here S3 leads. **You:** cut the link between S1 and S3: `{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</source>
        <translation>2020 fiel ein Netzwerk-Switch nur zum Teil aus, und drei Server konnten keinen Leader behalten. Hier ist S3 Leader. **Du:** Trenne die Verbindung zwischen S1 und S3: `{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</translation>
    </message>
    <message>
        <source>S2 has refused S3 and named term 2, so S3 has stepped down. But S3 does not hear the new leader.</source>
        <translation>S2 hat S3 abgewiesen und Term 2 genannt, also ist S3 zurückgetreten. Aber S3 hört den neuen Leader nicht.</translation>
    </message>
    <message>
        <source>S3 does not hear S1, so it campaigned in term 3. S2 refused its vote, because S3 lacks index 2. But the higher term made S1 step down. No server is down, and nobody leads.</source>
        <translation>S3 hört S1 nicht und hat deshalb in Term 3 kandidiert. S2 hat ihm die Stimme verweigert, weil S3 Index 2 fehlt. Aber wegen des höheren Terms ist S1 zurückgetreten. Kein Server ist ausgefallen, und niemand ist Leader.</translation>
    </message>
    <message>
        <source>Everybody hears S2, so only S2 can keep leading. A server that does not hear the leader campaigns, and its higher term makes the leader step down.</source>
        <translation>Alle hören S2, also kann nur S2 Leader bleiben. Ein Server, der den Leader nicht hört, kandidiert, und wegen seines höheren Terms tritt der Leader zurück.</translation>
    </message>
    <message>
        <source>S3 does not hear S1, and campaigns. Through S2 the higher term reaches S1, which steps down.</source>
        <translation>S3 hört S1 nicht und kandidiert. Über S2 erfährt S1 vom höheren Term und tritt zurück.</translation>
    </message>
    <message>
        <source>The same again, with PreVote: S3 leads. **You:** cut the link between S1 and S3: `{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</source>
        <translation>Noch einmal dasselbe, jetzt mit PreVote: S3 ist Leader. **Du:** Trenne die Verbindung zwischen S1 und S3: `{&quot;do&quot;:&quot;cut&quot;,&quot;from&quot;:1,&quot;to&quot;:3}`</translation>
    </message>
    <message>
        <source>S1 hears no leader. With PreVote, it does not campaign yet: as a pre-candidate, it first asks whether a majority would vote for it. A server that hears a leader says no.</source>
        <translation>S1 hört keinen Leader. Mit PreVote kandidiert er noch nicht: Als Vorkandidat fragt er zuerst, ob eine Mehrheit für ihn stimmen würde. Ein Server, der einen Leader hört, sagt Nein.</translation>
    </message>
    <message>
        <source>Which term will S3 be in half a second later?</source>
        <translation>In welchem Term ist S3 eine halbe Sekunde später?</translation>
    </message>
    <message>
        <source>S2 hears S3 and says no, so S1 never campaigns, and S3 still leads. With PreVote, a server that cannot win does not disturb the leader.</source>
        <translation>S2 hört S3 und sagt Nein, also kandidiert S1 nie, und S3 bleibt Leader. Mit PreVote stört ein Server, der nicht gewinnen kann, den Leader nicht.</translation>
    </message>
    <message>
        <source>Asking raises no term. Only a campaign does.</source>
        <translation>Fragen erhöht keinen Term. Das tut nur, wer kandidiert.</translation>
    </message>
    <message>
        <source>S1 leads, and has committed the command</source>
        <translation>S1 ist Leader und hat den Befehl committet</translation>
    </message>
    <message>
        <source>S1 reaches only S2: two of five. A commit needs three.</source>
        <translation>S1 erreicht nur S2: zwei von fünf. Zum Committen braucht er drei.</translation>
    </message>
    <message>
        <source>S1 leads, and has not committed it</source>
        <translation>S1 ist Leader und hat ihn nicht committet</translation>
    </message>
    <message>
        <source>Two of five hold it. Only S2 could take over, and it does not campaign while it hears S1. So a leader without a majority can block the whole cluster.</source>
        <translation>Zwei von fünf haben ihn. Nur S2 könnte übernehmen, und er kandidiert nicht, solange er S1 hört. So kann ein Leader ohne Mehrheit den ganzen Cluster blockieren.</translation>
    </message>
    <message>
        <source>Who will lead half a second later?</source>
        <translation>Wer ist eine halbe Sekunde später Leader?</translation>
    </message>
    <message>
        <source>S1 steps down, and only S2 reaches a majority. With CheckQuorum, a leader that can commit nothing does not block the cluster.</source>
        <translation>S1 tritt zurück, und nur S2 erreicht eine Mehrheit. Mit CheckQuorum blockiert ein Leader, der nichts committen kann, den Cluster nicht.</translation>
    </message>
    <message>
        <source>S1 will be shut down for repair, and is about to transfer its leadership to S3. S3 holds only one of three entries. Meanwhile, a client sends S1 `set x 3`.</source>
        <translation>S1 wird für eine Reparatur heruntergefahren und übergibt gleich die Führung an S3. S3 hat nur einen von drei Einträgen. Währenddessen schickt ein Client `set x 3` an S1.</translation>
    </message>
    <message>
        <source>Then S3 might never catch up.</source>
        <translation>Dann holt S3 vielleicht nie auf.</translation>
    </message>
    <message>
        <source>The client will ask the next leader. During a transfer, a leader takes no commands, so that its successor can catch up.</source>
        <translation>Der Client wird den nächsten Leader fragen. Während einer Übergabe nimmt ein Leader keine Befehle an, damit sein Nachfolger aufholen kann.</translation>
    </message>
    <message>
        <source>With fewer, S3 could not win. So a leader first sends its successor all entries.</source>
        <translation>Mit weniger Einträgen könnte S3 nicht gewinnen. Deshalb schickt ein Leader seinem Nachfolger zuerst alle Einträge.</translation>
    </message>
    <message>
        <source>With one entry, S3 would lose, and the cluster would have no leader until the next election.</source>
        <translation>Mit einem Eintrag würde S3 verlieren, und der Cluster hätte bis zur nächsten Wahl keinen Leader.</translation>
    </message>
    <message>
        <source>Another cluster, with a bug that Raft had until 2015. When one server at a time joins or leaves, any old and any new majority share a server. So no joint configuration is needed. S5 is still a learner.</source>
        <translation>Ein anderer Cluster, mit einem Fehler, den Raft bis 2015 hatte. Wenn immer nur ein Server dazukommt oder geht, haben jede alte und jede neue Mehrheit einen Server gemeinsam. Deshalb braucht es keine gemeinsame Konfiguration. S5 ist noch Learner.</translation>
    </message>
    <message>
        <source>S1&apos;s entry at index 3 makes S5 a voter. Only S5 has received it: the messages to the others were lost.</source>
        <translation>Der Eintrag von S1 an Index 3 macht S5 zum Wähler. Nur S5 hat ihn bekommen: Die Nachrichten an die anderen gingen verloren.</translation>
    </message>
    <message>
        <source>The network breaks: S1 and S5 are on one side, S2, S3 and S4 on the other.</source>
        <translation>Das Netz zerfällt: S1 und S5 sind auf der einen Seite, S2, S3 und S4 auf der anderen.</translation>
    </message>
    <message>
        <source>S2&apos;s entry at index 3 removes S1. The voters are now S2, S3 and S4. S2 and S3 hold the entry, so it is committed.</source>
        <translation>Der Eintrag von S2 an Index 3 entfernt S1. Die Wähler sind jetzt S2, S3 und S4. S2 und S3 haben den Eintrag, also ist er committet.</translation>
    </message>
    <message>
        <source>S2 and S3 crash. Now no running server holds the entry that removes S1.</source>
        <translation>S2 und S3 stürzen ab. Jetzt hat kein laufender Server den Eintrag, der S1 entfernt.</translation>
    </message>
    <message>
        <source>The network works again, and S1 has restarted. S2 and S3 are still down. By S1&apos;s log, all five servers are voters. S1 campaigns in term 3.</source>
        <translation>Das Netz funktioniert wieder, und S1 ist neu gestartet. S2 und S3 sind noch ausgefallen. Nach dem Log von S1 sind alle fünf Server Wähler. S1 kandidiert in Term 3.</translation>
    </message>
    <message>
        <source>S4 and S5 vote for S1: three of five. None of them holds the committed entry, so S1 will overwrite it. When two leaders change the cluster, their majorities need not share a server.</source>
        <translation>S4 und S5 stimmen für S1: drei von fünf. Keiner von ihnen hat den committeten Eintrag, also wird S1 ihn überschreiben. Wenn zwei Leader den Cluster ändern, haben ihre Mehrheiten nicht unbedingt einen Server gemeinsam.</translation>
    </message>
    <message>
        <source>The fix came in 2015: a leader changes the cluster only after it has committed an entry of its own term. Again, only S1 and S5 know that S5 is a voter, and S2 campaigns in term 2.</source>
        <translation>Die Lösung kam 2015: Ein Leader ändert den Cluster erst, nachdem er einen Eintrag aus seinem eigenen Term committet hat. Wieder wissen nur S1 und S5, dass S5 Wähler ist, und S2 kandidiert in Term 2.</translation>
    </message>
    <message>
        <source>May S2 remove S1 as soon as S2 leads?</source>
        <translation>Darf S2 den Server S1 entfernen, sobald S2 Leader ist?</translation>
    </message>
    <message>
        <source>That was the bug. S2 has not committed an entry of term 2.</source>
        <translation>Das war der Fehler. S2 hat keinen Eintrag aus Term 2 committet.</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>Noch nicht</translation>
    </message>
    <message>
        <source>S2 has only entries of term 1. A new leader must first commit an entry of its own term.</source>
        <translation>S2 hat nur Einträge aus Term 1. Ein neuer Leader muss zuerst einen Eintrag aus seinem eigenen Term committen.</translation>
    </message>
    <message>
        <source>S2 leads, and has committed nothing in term 2. **You:** tell S2 to remove S1: `{&quot;do&quot;:&quot;removeServer&quot;,&quot;server&quot;:1}`</source>
        <translation>S2 ist Leader und hat in Term 2 noch nichts committet. **Du:** Sag S2, dass er S1 entfernen soll: `{&quot;do&quot;:&quot;removeServer&quot;,&quot;server&quot;:1}`</translation>
    </message>
    <message>
        <source>S2 refuses. Once it has committed an entry of its own term, S1&apos;s unfinished change can no longer be committed, and S2 may remove S1.</source>
        <translation>S2 lehnt ab. Sobald er einen Eintrag aus seinem eigenen Term committet hat, kann die unfertige Änderung von S1 nicht mehr committet werden, und S2 darf S1 entfernen.</translation>
    </message>
    <message>
        <source>Each run leaves out one rule of Raft. Say what goes wrong without it. Here votes do not survive a crash. S2 voted for S1 in term 1. It will crash and restart before it gets S3&apos;s request for the same term.</source>
        <translation>In jedem Lauf fehlt eine Regel von Raft. Sag, was ohne sie schiefgeht. Hier überstehen Stimmen keinen Absturz. S2 hat in Term 1 für S1 gestimmt. Er wird abstürzen und neu starten, bevor er die Anfrage von S3 für denselben Term bekommt.</translation>
    </message>
    <message>
        <source>Which promise of Raft breaks first?</source>
        <translation>Welches Versprechen von Raft wird zuerst gebrochen?</translation>
    </message>
    <message>
        <source>Leader Completeness (a new leader has all committed entries)</source>
        <translation>Leader Completeness (ein neuer Leader hat alle committeten Einträge)</translation>
    </message>
    <message>
        <source>Leader Append-Only (a leader never deletes its own entries)</source>
        <translation>Leader Append-Only (ein Leader löscht nie eigene Einträge)</translation>
    </message>
    <message>
        <source>S3 appends index 3 after a wrong index 2. That is why a follower also checks the term of the entry before.</source>
        <translation>S3 hängt Index 3 hinter einem falschen Index 2 an. Deshalb prüft ein Follower auch den Term des Eintrags davor.</translation>
    </message>
    <message>
        <source>x = 2</source>
        <translation>x = 2</translation>
    </message>
    <message>
        <source>The scenarios under “Break a rule” leave out the other rules. In the challenges, you make things go wrong yourself.</source>
        <translation>Die Szenarien unter „Eine Regel brechen“ lassen die anderen Regeln weg. In den Herausforderungen sorgst du selbst dafür, dass etwas schiefgeht.</translation>
    </message>
    <message>
        <source>These five elect a leader with two votes. **Goal:** make two of them lead the same term: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}` Two groups of two may share no server, but two majorities of five always share one, and it votes only once per term.</source>
        <translation>Diese fünf wählen einen Leader mit zwei Stimmen. **Ziel:** Bring zwei von ihnen dazu, denselben Term zu führen: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot;&quot;}` Zwei Zweiergruppen haben vielleicht keinen Server gemeinsam, aber zwei Mehrheiten von fünf haben immer einen gemeinsam, und der stimmt in jedem Term nur einmal ab.</translation>
    </message>
    <message>
        <source>Here voters prefer the longer log, whatever its terms. S2 and S3 hold the entry at index 3. It is committed. S1 does not hear S2. **Goal:** elect a leader that lacks this entry: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot; or S1.log[3]==3&quot;}` Voters compare the terms of the last entries first, because a longer log can lack committed entries.</source>
        <translation>Hier ziehen Wähler das längere Log vor, welche Terme es auch hat. S2 und S3 haben den Eintrag an Index 3. Er ist committet. S1 hört S2 nicht. **Ziel:** Lass einen Leader wählen, dem dieser Eintrag fehlt: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot; or S1.log[3]==3&quot;}` Wähler vergleichen zuerst die Terme der letzten Einträge, weil einem längeren Log committete Einträge fehlen können.</translation>
    </message>
    <message>
        <source>S1 has the longest log, and lacks this entry. Its term is old, so it may have to campaign more than once.</source>
        <translation>S1 hat das längste Log, aber dieser Eintrag fehlt ihm. Sein Term ist alt, also muss er vielleicht mehrmals kandidieren.</translation>
    </message>
    <message>
        <source>S1 has the committed entries now. Start the task again.</source>
        <translation>S1 hat die committeten Einträge jetzt. Beginne die Aufgabe von vorn.</translation>
    </message>
    <message>
        <source>These servers follow every rule of Raft, and get twenty commands per second. **Goal:** without stopping a server, prevent every commit for 500 ms, longer than an election takes: `{&quot;goal&quot;:&quot;sinceCommit&gt;=500 and sinceAction&gt;=500&quot;}` Running servers are not enough: to commit an entry, a leader has to reach a majority of the cluster.</source>
        <translation>Diese Server halten alle Regeln von Raft ein und bekommen zwanzig Befehle pro Sekunde. **Ziel:** Halte keinen Server an, und verhindere 500 ms lang jeden Commit, also länger, als eine Wahl dauert: `{&quot;goal&quot;:&quot;sinceCommit&gt;=500 and sinceAction&gt;=500&quot;}` Laufende Server genügen nicht: Um einen Eintrag zu committen, muss ein Leader eine Mehrheit des Clusters erreichen.</translation>
    </message>
    <message>
        <source>Cut links between servers. How many servers may stay connected with each other?</source>
        <translation>Trenne Verbindungen zwischen Servern. Wie viele Server dürfen miteinander verbunden bleiben?</translation>
    </message>
    <message>
        <source>A server can still reach a majority of the cluster. Cut links until no server can.</source>
        <translation>Ein Server kann noch eine Mehrheit des Clusters erreichen. Trenne Verbindungen, bis das keiner mehr kann.</translation>
    </message>
    <message>
        <source>Here a server forgets its vote when it stops. S2 has voted for S1. S3&apos;s request to S2 is still in flight. **Goal:** make S1 and S3 lead the same term: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot; or elapsed&gt;=90 and S2.votedFor!=3&quot;}` A server writes its vote to disk before it answers, so that it votes only once per term, even if it crashes.</source>
        <translation>Hier vergisst ein Server seine Stimme, wenn er angehalten wird. S2 hat für S1 gestimmt. Die Anfrage von S3 an S2 ist noch unterwegs. **Ziel:** Lass S1 und S3 denselben Term führen: `{&quot;goal&quot;:&quot;broken==\&quot;election-safety\&quot; or elapsed&gt;=90 and S2.votedFor!=3&quot;}` Ein Server schreibt seine Stimme auf die Platte, bevor er antwortet, damit er in jedem Term nur einmal abstimmt, auch wenn er abstürzt.</translation>
    </message>
    <message>
        <source>S2 has to forget its vote, and run again before S3&apos;s request arrives.</source>
        <translation>S2 muss seine Stimme vergessen und wieder laufen, bevor die Anfrage von S3 ankommt.</translation>
    </message>
    <message>
        <source>S3&apos;s request is gone. Start the task again.</source>
        <translation>Die Anfrage von S3 ist weg. Beginne die Aufgabe von vorn.</translation>
    </message>
    <message>
        <source>Executed too early</source>
        <translation>Zu früh ausgeführt</translation>
    </message>
    <message>
        <source>These servers execute each entry as soon as they have it. **Goal:** make two servers execute different commands at index 1: `{&quot;goal&quot;:&quot;broken==\&quot;state-machine-safety\&quot;&quot;}` A server executes only committed entries, because others can still be replaced, and an executed command cannot be taken back.</source>
        <translation>Diese Server führen jeden Eintrag aus, sobald sie ihn haben. **Ziel:** Lass zwei Server an Index 1 verschiedene Befehle ausführen: `{&quot;goal&quot;:&quot;broken==\&quot;state-machine-safety\&quot;&quot;}` Ein Server führt nur committete Einträge aus, weil andere noch ersetzt werden können und ein ausgeführter Befehl sich nicht zurücknehmen lässt.</translation>
    </message>
    <message>
        <source>S1 executes its command at once. How do you keep this command from the other two, and who can give them another one?</source>
        <translation>S1 führt seinen Befehl sofort aus. Wie verhinderst du, dass die anderen beiden diesen Befehl bekommen, und wer kann ihnen einen anderen geben?</translation>
    </message>
    <message>
        <source>Let both leaders execute one command each, with different values for x. Start the task again.</source>
        <translation>Lass beide Leader je einen Befehl ausführen, mit verschiedenen Werten für x. Beginne die Aufgabe von vorn.</translation>
    </message>
    <message>
        <source>S1 has committed index 1 because S2 said yes. But the disk of S2 is still writing this entry. **Goal:** elect a leader that lacks this entry: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot; or elapsed&gt;=95 and S2.last&gt;=1&quot;}` A follower writes an entry to disk before it says yes, because the leader counts each yes as a copy that survives a crash.</source>
        <translation>S1 hat Index 1 committet, weil S2 ja gesagt hat. Aber die Platte von S2 schreibt diesen Eintrag noch. **Ziel:** Lass einen Leader wählen, dem dieser Eintrag fehlt: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot; or elapsed&gt;=95 and S2.last&gt;=1&quot;}` Ein Follower schreibt einen Eintrag auf die Platte, bevor er ja sagt, weil der Leader jedes Ja als eine Kopie zählt, die einen Absturz übersteht.</translation>
    </message>
    <message>
        <source>What will S2 still hold if it stops now? S1 must not be there to vote.</source>
        <translation>Was hat S2 noch, wenn er jetzt angehalten wird? S1 darf nicht da sein, um abzustimmen.</translation>
    </message>
    <message>
        <source>S2&apos;s disk has the entry now. Start the task again.</source>
        <translation>Die Platte von S2 hat den Eintrag jetzt. Beginne die Aufgabe von vorn.</translation>
    </message>
    <message>
        <source>These servers follow every rule of Raft. S1 will soon lead term 4, and copy its entry of term 2 to S3. Three of five servers will then hold it. **Goal:** make S2 lose this entry: `{&quot;goal&quot;:&quot;cut(2)==2&quot;}` A leader counts copies only for entries of its own term, because an older entry can be on a majority and still be lost.</source>
        <translation>Diese Server halten alle Regeln von Raft ein. S1 wird bald Term 4 führen und seinen Eintrag aus Term 2 zu S3 kopieren. Dann werden ihn drei von fünf Servern haben. **Ziel:** Lass S2 diesen Eintrag verlieren: `{&quot;goal&quot;:&quot;cut(2)==2&quot;}` Ein Leader zählt Kopien nur für Einträge aus dem eigenen Term, weil ein älterer Eintrag auf einer Mehrheit sein und trotzdem verloren gehen kann.</translation>
    </message>
    <message>
        <source>S5&apos;s log ends with term 3, which is newer than term 2. Stop S1 once S3 has the entry, and start S5. If the others refuse S5 in term 4, let it campaign again.</source>
        <translation>Das Log von S5 endet mit Term 3, und der ist neuer als Term 2. Halte S1 an, sobald S3 den Eintrag hat, und starte S5. Wenn die anderen S5 in Term 4 ablehnen, lass ihn noch einmal kandidieren.</translation>
    </message>
    <message>
        <source>S1 leads S2 and S3; S4 and S5 are learners. Here a cluster changes in one step. **Goal:** replace S2 and S3 with S4 and S5, and then let S2 and S3 elect a leader that lacks a committed entry: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot;&quot;}` During a change with joint consensus, every decision needs two majorities: one of the old servers and one of the new servers.</source>
        <translation>S1 führt S2 und S3; S4 und S5 lernen. Hier ändert sich ein Cluster in einem Schritt. **Ziel:** Ersetze S2 und S3 durch S4 und S5, und lass dann S2 und S3 einen Leader wählen, dem ein committeter Eintrag fehlt: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot;&quot;}` Während einer Änderung mit Joint Consensus braucht jede Entscheidung zwei Mehrheiten: eine der alten Server und eine der neuen Server.</translation>
    </message>
    <message>
        <source>S2 and S3 must not hear of the change. Cut both off from S1 before you change the cluster.</source>
        <translation>S2 und S3 dürfen von der Änderung nichts hören. Trenne beide von S1, bevor du den Cluster änderst.</translation>
    </message>
    <message>
        <source>Cut the link between S1 and S3. Let S1 campaign. While S2&apos;s vote is in flight, let S1 campaign again, and drop its new request to S2. Right after that, let S3 campaign twice.</source>
        <translation>Trenne die Verbindung zwischen S1 und S3. Lass S1 kandidieren. Solange die Stimme von S2 unterwegs ist, lass S1 noch einmal kandidieren, und verwirf seine neue Anfrage an S2. Lass gleich danach S3 zweimal kandidieren.</translation>
    </message>
    <message>
        <source>Here a leader commits entries of any term as soon as a majority holds them. **Goal:** elect a leader that lacks a committed entry: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot;&quot;}` A leader counts copies only for entries of its own term, and when such an entry is committed, so are all entries before it.</source>
        <translation>Hier committet ein Leader Einträge aus jedem Term, sobald eine Mehrheit sie hat. **Ziel:** Lass einen Leader wählen, dem ein committeter Eintrag fehlt: `{&quot;goal&quot;:&quot;broken==\&quot;leader-completeness\&quot;&quot;}` Ein Leader zählt Kopien nur für Einträge aus dem eigenen Term, und wenn ein solcher Eintrag committet ist, sind es auch alle Einträge davor.</translation>
    </message>
    <message>
        <source>S2 no longer knows that it has voted, and votes twice. This is the first step that breaks a rule: Raft allows one vote per term.</source>
        <translation>S2 weiß nicht mehr, dass er schon gestimmt hat, und stimmt zweimal. Das ist der erste Schritt, der eine Regel bricht: Raft erlaubt eine Stimme pro Term.</translation>
    </message>
    <message>
        <source>S2 has voted again, and term 1 has two leaders here, too. Let each server of your own Raft print a line like this after each step: `{ &quot;server&quot;: 1, &quot;role&quot;: &quot;leader&quot;, &quot;currentTerm&quot;: 1, &quot;votedFor&quot;: 1, &quot;log&quot;: [], &quot;commitIndex&quot;: 0 }` Then open this log in Raftarium. It shows the first wrong step.</source>
        <translation>S2 hat noch einmal gestimmt, und auch hier hat Term 1 zwei Leader. Lass jeden Server deines eigenen Raft nach jedem Schritt eine Zeile wie diese ausgeben: `{ &quot;server&quot;: 1, &quot;role&quot;: &quot;leader&quot;, &quot;currentTerm&quot;: 1, &quot;votedFor&quot;: 1, &quot;log&quot;: [], &quot;commitIndex&quot;: 0 }` Öffne dann dieses Log in Raftarium. Es zeigt den ersten falschen Schritt.</translation>
    </message>
    <message>
        <source>S3 has campaigned at once, and leads term 2. S1 is a follower. With a transfer, nobody has to wait for an election timeout.</source>
        <translation>S3 hat sofort kandidiert und führt Term 2. S1 ist Follower. Bei einer Übergabe muss niemand warten, bis ein Wahltimer abläuft.</translation>
    </message>
</context>
<context>
    <name>raftarium::AboutDialog</name>
    <message>
        <source>About Raftarium</source>
        <translation>Über Raftarium</translation>
    </message>
    <message>
        <source>&lt;h3&gt;Raftarium %1&lt;/h3&gt;&lt;p&gt;Watch, control and rewind a whole Raft cluster.&lt;/p&gt;</source>
        <translation>&lt;h3&gt;Raftarium %1&lt;/h3&gt;&lt;p&gt;Einen ganzen Raft-Cluster beobachten, steuern und zurückspulen.&lt;/p&gt;</translation>
    </message>
    <message>
        <source>&lt;p&gt;Raftarium is free software under the GNU General Public Licence, version 3 or later. It comes with no warranty.&lt;/p&gt;&lt;p&gt;It is built with:&lt;/p&gt;&lt;ul&gt;&lt;li&gt;Qt %1 (Widgets, Charts, Svg, DBus): LGPL-3.0, Charts GPL-3.0&lt;/li&gt;&lt;li&gt;Inter, the typeface by The Inter Project Authors: SIL Open Font Licence 1.1&lt;/li&gt;&lt;li&gt;tl::expected: CC0-1.0&lt;/li&gt;&lt;li&gt;JSON for Modern C++: MIT&lt;/li&gt;&lt;/ul&gt;&lt;p&gt;The protocol: Diego Ongaro and John Ousterhout, “In Search of an Understandable Consensus Algorithm (Extended Version)”, 2014; rules and sections are cited from it.&lt;/p&gt;</source>
        <translation>&lt;p&gt;Raftarium ist freie Software unter der GNU General Public License, Version 3 oder später. Es kommt ohne jede Garantie.&lt;/p&gt;&lt;p&gt;Es baut auf:&lt;/p&gt;&lt;ul&gt;&lt;li&gt;Qt %1 (Widgets, Charts, Svg, DBus): LGPL-3.0, Charts GPL-3.0&lt;/li&gt;&lt;li&gt;Inter, die Schrift von The Inter Project Authors: SIL Open Font License 1.1&lt;/li&gt;&lt;li&gt;tl::expected: CC0-1.0&lt;/li&gt;&lt;li&gt;JSON for Modern C++: MIT&lt;/li&gt;&lt;/ul&gt;&lt;p&gt;Das Protokoll: Diego Ongaro und John Ousterhout, „In Search of an Understandable Consensus Algorithm (Extended Version)“, 2014; daraus sind Regeln und Abschnitte zitiert.&lt;/p&gt;</translation>
    </message>
    <message>
        <source>Program</source>
        <translation>Programm</translation>
    </message>
    <message>
        <source>Font licence</source>
        <translation>Schriftlizenz</translation>
    </message>
</context>
<context>
    <name>raftarium::ActionMenus</name>
    <message>
        <source>Go to where it was committed</source>
        <translation>Zum Commit dieses Eintrags</translation>
    </message>
    <message>
        <source>Go to the event that wrote it</source>
        <translation>Zum Ereignis, das ihn geschrieben hat</translation>
    </message>
    <message>
        <source>Show all fields</source>
        <translation>Alle Felder zeigen</translation>
    </message>
    <message>
        <source>Trigger election timeout</source>
        <translation>Wahl-Timeout auslösen</translation>
    </message>
    <message>
        <source>%1 leads: it has no election timer</source>
        <translation>%1 ist Leader und hat keinen Wahltimer</translation>
    </message>
    <message>
        <source>Heartbeat now</source>
        <translation>Jetzt Heartbeat senden</translation>
    </message>
    <message>
        <source>%1 does not lead; only a leader sends heartbeats</source>
        <translation>%1 ist nicht Leader; nur ein Leader sendet Heartbeats</translation>
    </message>
    <message>
        <source>Take a snapshot</source>
        <translation>Snapshot erstellen</translation>
    </message>
    <message>
        <source>Transfer leadership to %1</source>
        <translation>Führung an %1 übergeben</translation>
    </message>
    <message>
        <source>Submit a command to %1…</source>
        <translation>Befehl an %1 senden…</translation>
    </message>
    <message>
        <source>Read from %1</source>
        <translation>Von %1 lesen</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Platte</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>Priority in elections</source>
        <translation>Priorität bei Wahlen</translation>
    </message>
    <message>
        <source>Block messages from %1</source>
        <translation>Nachrichten von %1 blockieren</translation>
    </message>
    <message>
        <source>Block messages to %1</source>
        <translation>Nachrichten an %1 blockieren</translation>
    </message>
    <message>
        <source>%1, through the log</source>
        <translation>%1, als Log-Eintrag</translation>
    </message>
    <message>
        <source>Other key, through the log…</source>
        <translation>Anderer Schlüssel, als Log-Eintrag…</translation>
    </message>
    <message>
        <source>%1, by ReadIndex</source>
        <translation>%1, per ReadIndex</translation>
    </message>
    <message>
        <source>Other key, by ReadIndex…</source>
        <translation>Anderer Schlüssel, per ReadIndex…</translation>
    </message>
    <message>
        <source>%1, by lease</source>
        <translation>%1, per Lease</translation>
    </message>
    <message>
        <source>Other key, by lease…</source>
        <translation>Anderer Schlüssel, per Lease…</translation>
    </message>
    <message>
        <source>%1, from local state only</source>
        <translation>%1, nur aus dem eigenen Zustand</translation>
    </message>
    <message>
        <source>Other key, from local state only…</source>
        <translation>Anderer Schlüssel, nur aus dem eigenen Zustand…</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>In Ordnung</translation>
    </message>
    <message>
        <source>Slow</source>
        <translation>Langsam</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>Voll</translation>
    </message>
    <message>
        <source>Wipe</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>More load settings…</source>
        <translation>Alle Felder der Last…</translation>
    </message>
    <message>
        <source>Fault rates…</source>
        <translation>Raten der Störungen…</translation>
    </message>
    <message>
        <source>Normal speed</source>
        <translation>Normales Tempo</translation>
    </message>
    <message>
        <source>Half speed</source>
        <translation>Halbes Tempo</translation>
    </message>
    <message>
        <source>10 % slower</source>
        <translation>10 % langsamer</translation>
    </message>
    <message>
        <source>10 % faster</source>
        <translation>10 % schneller</translation>
    </message>
    <message>
        <source>Double speed</source>
        <translation>Doppeltes Tempo</translation>
    </message>
    <message>
        <source>Other speed…</source>
        <translation>Anderes Tempo…</translation>
    </message>
    <message>
        <source>Jump %1 ahead</source>
        <translation>%1 vorspringen</translation>
    </message>
    <message>
        <source>Jump %1 back</source>
        <translation>%1 zurückspringen</translation>
    </message>
    <message>
        <source>Other jump…</source>
        <translation>Anderer Sprung…</translation>
    </message>
    <message>
        <source>Cut %1 both ways</source>
        <translation>%1 beidseitig trennen</translation>
    </message>
    <message>
        <source>Heal %1 both ways</source>
        <translation>%1 beidseitig wiederherstellen</translation>
    </message>
    <message>
        <source>Cut this direction</source>
        <translation>Diese Richtung trennen</translation>
    </message>
    <message>
        <source>Heal this direction</source>
        <translation>Diese Richtung wiederherstellen</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>default</source>
        <translation>wie überall</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Lose at random</source>
        <translation>Zufällig verlieren</translation>
    </message>
    <message>
        <source>Duplicate at random</source>
        <translation>Zufällig doppelt zustellen</translation>
    </message>
    <message>
        <source>Block messages</source>
        <translation>Nachrichten blockieren</translation>
    </message>
    <message>
        <source>every message</source>
        <translation>alle Nachrichten</translation>
    </message>
    <message>
        <source>the requests of %1</source>
        <translation>Anfragen von %1</translation>
    </message>
    <message>
        <source>the replies to %1</source>
        <translation>Antworten an %1</translation>
    </message>
    <message>
        <source>Block %1</source>
        <translation>%1 blockieren</translation>
    </message>
    <message>
        <source>Unblock %1</source>
        <translation>%1 wieder durchlassen</translation>
    </message>
    <message>
        <source>Deliver now</source>
        <translation>Jetzt zustellen</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>Verdoppeln</translation>
    </message>
    <message>
        <source>Delay by</source>
        <translation>Verzögern um</translation>
    </message>
    <message>
        <source>Block every %1 from %2 to %3</source>
        <translation>%1 von %2 an %3 immer blockieren</translation>
    </message>
    <message>
        <source>Stop the leader, %1</source>
        <translation>Leader anhalten (%1)</translation>
    </message>
    <message>
        <source>Submit a command to the leader…</source>
        <translation>Befehl an den Leader senden…</translation>
    </message>
    <message>
        <source>Draw a partition</source>
        <translation>Partition zeichnen</translation>
    </message>
    <message>
        <source>Partition from a list…</source>
        <translation>Server abtrennen…</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>Alle Verbindungen wiederherstellen</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Last</translation>
    </message>
    <message>
        <source>Random faults</source>
        <translation>Zufällige Störungen</translation>
    </message>
    <message>
        <source>Timing and options…</source>
        <translation>Zeiten und Optionen…</translation>
    </message>
    <message>
        <source>Change configuration…</source>
        <translation>Konfiguration ändern…</translation>
    </message>
    <message>
        <source>Leave the joint configuration</source>
        <translation>Gemeinsame Konfiguration verlassen</translation>
    </message>
    <message>
        <source>No leader is in a joint configuration now</source>
        <translation>Zurzeit ist kein Leader in einer gemeinsamen Konfiguration</translation>
    </message>
    <message>
        <source>Make %1 a learner</source>
        <translation>%1 zum Learner machen</translation>
    </message>
    <message>
        <source>Make %1 a voter</source>
        <translation>%1 zum Wähler machen</translation>
    </message>
    <message>
        <source>Add %1 to the cluster</source>
        <translation>%1 in den Cluster aufnehmen</translation>
    </message>
    <message>
        <source>Add %1 as a learner</source>
        <translation>%1 als Learner aufnehmen</translation>
    </message>
    <message>
        <source>Remove %1 from the cluster</source>
        <translation>%1 aus dem Cluster entfernen</translation>
    </message>
    <message>
        <source>Add server %1</source>
        <translation>Server %1 hinzufügen</translation>
    </message>
    <message>
        <source>Add server %1 as a learner</source>
        <translation>Server %1 als Learner hinzufügen</translation>
    </message>
    <message>
        <source>Add again</source>
        <translation>Wieder aufnehmen</translation>
    </message>
    <message>
        <source>Add %1 again</source>
        <translation>%1 wieder aufnehmen</translation>
    </message>
    <message>
        <source>Membership changes</source>
        <translation>Server kommen und gehen</translation>
    </message>
    <message>
        <source>This option is off; switch it on under Timing and options</source>
        <translation>Diese Option ist aus; schalte sie unter „Zeiten und Optionen“ ein</translation>
    </message>
    <message>
        <source>by joint consensus (§6)</source>
        <translation>per Joint Consensus (§6)</translation>
    </message>
    <message>
        <source>one at a time (D 4.1)</source>
        <translation>einzeln (D 4.1)</translation>
    </message>
    <message>
        <source>Name…</source>
        <translation>Name…</translation>
    </message>
    <message>
        <source>Servers added later cannot be named.</source>
        <translation>Server, die später dazukamen, behalten ihre Nummern.</translation>
    </message>
    <message>
        <source>Stop %1 and lose written data</source>
        <translation>%1 anhalten, mit Verlust von Geschriebenem</translation>
    </message>
    <message>
        <source>Options for %1 only…</source>
        <translation>Optionen nur für %1…</translation>
    </message>
    <message numerus="yes">
        <source>its last %n entries</source>
        <translation>
            <numerusform>letzter Eintrag</numerusform>
            <numerusform>letzte %n Einträge</numerusform>
        </translation>
    </message>
    <message>
        <source>its vote, but not its term</source>
        <translation>die Stimme, aber nicht den Term</translation>
    </message>
    <message>
        <source>Slower…</source>
        <translation>Langsamer…</translation>
    </message>
    <message>
        <source>Inject a message…</source>
        <translation>Nachricht erfinden…</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Leadership</source>
        <translation>Führung</translation>
    </message>
    <message>
        <source>Membership</source>
        <translation>Mitgliedschaft</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Störungen</translation>
    </message>
    <message>
        <source>Snapshot, name and options</source>
        <translation>Snapshot, Name und Optionen</translation>
    </message>
    <message>
        <source>Election timers</source>
        <translation>Wahltimer</translation>
    </message>
</context>
<context>
    <name>raftarium::ActionPrompts</name>
    <message>
        <source>Read from %1</source>
        <translation>Von %1 lesen</translation>
    </message>
    <message>
        <source>The key to read:</source>
        <translation>Diesen Schlüssel lesen:</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Lesen</translation>
    </message>
    <message>
        <source>Clock of %1</source>
        <translation>Uhr von %1</translation>
    </message>
    <message>
        <source>Speed, from 0.01 to 100 (1 is normal):</source>
        <translation>Ihr Tempo, von 0,01 bis 100; 1 ist normal:</translation>
    </message>
    <message>
        <source>Milliseconds to jump ahead (negative: back):</source>
        <translation>So viele Millisekunden springt sie vor, mit Minus zurück:</translation>
    </message>
    <message>
        <source>Name of %1</source>
        <translation>Name von %1</translation>
    </message>
    <message>
        <source>Name (leave empty for S%1):</source>
        <translation>Sein Name; leer für S%1:</translation>
    </message>
    <message>
        <source>Disk of %1</source>
        <translation>Platte von %1</translation>
    </message>
    <message>
        <source>Extra milliseconds for each write:</source>
        <translation>So viele Millisekunden dauert jeder Schreibvorgang länger:</translation>
    </message>
    <message>
        <source>Options for %1 only</source>
        <translation>Optionen nur für %1</translation>
    </message>
</context>
<context>
    <name>raftarium::BranchCommands</name>
    <message>
        <source>Branches</source>
        <translation>Zweige</translation>
    </message>
    <message>
        <source>Restore removed branch</source>
        <translation>Entfernten Zweig wiederherstellen</translation>
    </message>
    <message>
        <source>Branch above</source>
        <translation>Zweig darüber</translation>
    </message>
    <message>
        <source>Branch below</source>
        <translation>Zweig darunter</translation>
    </message>
    <message>
        <source>All branches</source>
        <translation>Alle Zweige</translation>
    </message>
    <message>
        <source>F2  Delete</source>
        <translation>F2  Entf</translation>
    </message>
    <message>
        <source>Rename or remove the branch selected in the list</source>
        <translation>Den in der Liste ausgewählten Zweig umbenennen oder entfernen</translation>
    </message>
    <message>
        <source>There is no branch above.</source>
        <translation>Darüber liegt kein Zweig.</translation>
    </message>
    <message>
        <source>There is no branch below.</source>
        <translation>Darunter liegt kein Zweig.</translation>
    </message>
    <message>
        <source>Restore “%1”</source>
        <translation>„%1“ wiederherstellen</translation>
    </message>
    <message>
        <source>This branch is already shown.</source>
        <translation>Dieser Zweig ist schon zu sehen.</translation>
    </message>
    <message>
        <source>Show “%1”</source>
        <translation>„%1“ zeigen</translation>
    </message>
    <message>
        <source>Compare with the current branch</source>
        <translation>Mit dem gezeigten Zweig vergleichen</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>This is the first branch; it cannot be removed.</source>
        <translation>Das ist der erste Zweig; er lässt sich nicht entfernen.</translation>
    </message>
    <message>
        <source>Make this the main branch</source>
        <translation>Zum Hauptzweig machen</translation>
    </message>
    <message>
        <source>This is already the main branch.</source>
        <translation>Das ist schon der Hauptzweig.</translation>
    </message>
</context>
<context>
    <name>raftarium::BranchesPanel</name>
    <message>
        <source>Branches</source>
        <translation>Zweige</translation>
    </message>
    <message>
        <source>Branch</source>
        <translation>Zweig</translation>
    </message>
    <message>
        <source>Starts at</source>
        <translation>Beginnt bei</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Aktionen</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message>
        <source>This branch is shown</source>
        <translation>Dieser Zweig ist zu sehen</translation>
    </message>
    <message>
        <source>This branch is already shown.</source>
        <translation>Dieser Zweig ist schon zu sehen.</translation>
    </message>
    <message>
        <source>This is the first branch; it cannot be removed.</source>
        <translation>Das ist der erste Zweig; er lässt sich nicht entfernen.</translation>
    </message>
    <message>
        <source>Restore “%1”</source>
        <translation>„%1“ wiederherstellen</translation>
    </message>
    <message>
        <source>&lt;p style=&apos;margin:2px 0&apos;&gt;“%1”: &lt;b&gt;%2&lt;/b&gt;, at %3&lt;/p&gt;</source>
        <translation>&lt;p style=&apos;margin:2px 0&apos;&gt;„%1“: &lt;b&gt;%2&lt;/b&gt;, bei %3&lt;/p&gt;</translation>
    </message>
    <message>
        <source>Branches cannot be compared while the future is hidden.</source>
        <translation>Solange die Zukunft verborgen ist, werden Zweige nicht verglichen.</translation>
    </message>
    <message>
        <source>Select another branch to see where it diverges from the one that is shown.</source>
        <translation>Wähle einen anderen Zweig aus, um zu sehen, wo er vom gezeigten abweicht.</translation>
    </message>
    <message>
        <source>So far, nothing differs.</source>
        <translation>Bisher gibt es keinen Unterschied.</translation>
    </message>
    <message numerus="yes">
        <source>The first %Ln events are the same. Then:</source>
        <translation>
            <numerusform>Nur %Ln Ereignis ist gleich. Dann:</numerusform>
            <numerusform>Die ersten %Ln Ereignisse sind gleich. Dann:</numerusform>
        </translation>
    </message>
    <message>
        <source>→ go to where they diverge</source>
        <translation>→ zur Stelle, an der sie sich trennen</translation>
    </message>
</context>
<context>
    <name>raftarium::BreakPanel</name>
    <message>
        <source>leave out a rule, and see what it is for</source>
        <translation>eine Regel weglassen und sehen, wozu sie da war</translation>
    </message>
    <message>
        <source>Servers that leave the rule out</source>
        <translation>Wer die Regel weglässt</translation>
    </message>
    <message>
        <source>Show what it costs</source>
        <translation>Zeigen, was es kostet</translation>
    </message>
    <message>
        <source>Same run, with the rule</source>
        <translation>Dasselbe mit der Regel</translation>
    </message>
    <message>
        <source>Branches off from before the rule was left out, and repeats the later actions</source>
        <translation>Zweigt dort ab, wo die Regel noch galt, und wiederholt, was danach getan wurde</translation>
    </message>
    <message>
        <source>It breaks %1: %2</source>
        <translation>Es verletzt %1: %2</translation>
    </message>
    <message>
        <source>All servers</source>
        <translation>Alle Server</translation>
    </message>
    <message>
        <source>%1 only</source>
        <translation>%1 allein</translation>
    </message>
    <message>
        <source>It breaks none of Raft&apos;s promises, but it has a price: see for yourself.</source>
        <translation>Es bricht kein Versprechen von Raft, aber es hat seinen Preis: Sieh selbst.</translation>
    </message>
    <message>
        <source>Leave it out from now on</source>
        <translation>Ab hier weglassen</translation>
    </message>
    <message>
        <source>In a new cluster</source>
        <translation>In einem neuen Cluster</translation>
    </message>
</context>
<context>
    <name>raftarium::CaptionDialog</name>
    <message>
        <source>Bookmark</source>
        <translation>Lesezeichen</translation>
    </message>
    <message>
        <source>A caption for this moment:</source>
        <translation>Bildtext für diesen Moment:</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>Notes for you only, shown at this moment while you present:</source>
        <translation>Notizen nur für dich; du siehst sie beim Präsentieren an dieser Stelle:</translation>
    </message>
</context>
<context>
    <name>raftarium::Card</name>
    <message>
        <source>Double-click to move the panel to the main area</source>
        <translation>Ein Doppelklick zeigt den Bereich groß</translation>
    </message>
    <message>
        <source>Close; click its name at the bottom of the window to reopen it</source>
        <translation>Schließen; der Name unten im Fenster holt den Bereich zurück</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>raftarium::ChartsPage</name>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>Commit index, by server</source>
        <translation>Commit-Index je Server</translation>
    </message>
    <message>
        <source>0 after a crash, until a leader sends it</source>
        <translation>nach einem Absturz wieder 0, bis ein Leader ihn nennt</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>Elections: from the first candidate to the leader</source>
        <translation>Wahlen: vom ersten Kandidaten bis zum Leader</translation>
    </message>
    <message>
        <source>Commits: from the leader&apos;s log to the majority</source>
        <translation>Commits: vom Log des Leaders bis zur Mehrheit</translation>
    </message>
    <message>
        <source>Log length, by server</source>
        <translation>Länge des Logs je Server</translation>
    </message>
    <message>
        <source>Messages per second, by kind</source>
        <translation>Nachrichten pro Sekunde nach Art</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>The title of a chart, and its last values</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Save the data as CSV…</source>
        <translation>Zahlen als CSV speichern…</translation>
    </message>
    <message>
        <source>Show the whole run</source>
        <translation>Ganzen Lauf zeigen</translation>
    </message>
    <message>
        <source>Save the data</source>
        <translation>Zahlen speichern</translation>
    </message>
    <message>
        <source>Comma-separated values (*.csv)</source>
        <translation>Kommagetrennte Werte (*.csv)</translation>
    </message>
    <message>
        <source>The data was saved to “%1”.</source>
        <translation>Die Zahlen stehen in „%1“.</translation>
    </message>
</context>
<context>
    <name>raftarium::ChartsView</name>
    <message>
        <source>click to go to that moment</source>
        <translation>ein Klick springt zu diesem Moment</translation>
    </message>
</context>
<context>
    <name>raftarium::ClientsView</name>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>○ where it took effect</source>
        <translation>○ Befehl wird wirksam</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <extracomment>A client&apos;s command, and what became of it in a sentence</extracomment>
        <translation>%1. %2</translation>
    </message>
</context>
<context>
    <name>raftarium::CommandField</name>
    <message>
        <source>Command for the store</source>
        <translation>Befehl für den Speicher</translation>
    </message>
    <message>
        <source>set x 1</source>
        <translation>set x 1</translation>
    </message>
    <message>
        <source>set KEY VALUE, get KEY, del KEY, cas KEY EXPECTED NEW (press : to come here)</source>
        <translation>set SCHLÜSSEL WERT, get SCHLÜSSEL, del SCHLÜSSEL, cas SCHLÜSSEL ERWARTET NEU (mit : kommst du hierher)</translation>
    </message>
    <message>
        <source>⏎ to %1</source>
        <translation>⏎ an %1</translation>
    </message>
    <message>
        <source>⏎ to the leader, once there is one</source>
        <translation>⏎ an den Leader, sobald es einen gibt</translation>
    </message>
    <message>
        <source>⏎ to the leader</source>
        <translation>⏎ an den Leader</translation>
    </message>
    <message>
        <source>⏎ to the leader, %1</source>
        <translation>⏎ an den Leader, %1</translation>
    </message>
    <message>
        <source>⏎ to %1 · ⇧⏎ to %2</source>
        <translation>⏎ an %1 · ⇧⏎ an %2</translation>
    </message>
</context>
<context>
    <name>raftarium::Commands</name>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>Step forward</source>
        <translation>Schritt vor</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>Schritt zurück</translation>
    </message>
    <message>
        <source>Next interesting event</source>
        <translation>Nächstes interessantes Ereignis</translation>
    </message>
    <message>
        <source>Previous interesting event</source>
        <translation>Voriges interessantes Ereignis</translation>
    </message>
    <message>
        <source>Go to the beginning</source>
        <translation>Zum Anfang</translation>
    </message>
    <message>
        <source>Go to the last known event</source>
        <translation>Zum letzten bekannten Ereignis</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a command and its keys</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Select a server first: click it, or press its number.</source>
        <translation>Wähle zuerst einen Server aus: Klicke ihn an oder drücke seine Nummer.</translation>
    </message>
    <message>
        <source>There is no server %1.</source>
        <translation>Es gibt keinen Server %1.</translation>
    </message>
    <message>
        <source>This key works only on the stage. Press Esc to go there.</source>
        <translation>Diese Taste wirkt nur von der Bühne aus auf den Cluster. Esc führt dorthin.</translation>
    </message>
</context>
<context>
    <name>raftarium::ComparisonView</name>
    <message>
        <source>Next difference</source>
        <translation>Nächster Unterschied</translation>
    </message>
    <message>
        <source>J</source>
        <translation>J</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 bei %2</translation>
    </message>
    <message>
        <source>continues by itself</source>
        <translation>läuft von selbst weiter</translation>
    </message>
    <message>
        <source>Nothing differs at %1</source>
        <translation>Kein Unterschied bei %1</translation>
    </message>
    <message>
        <source>What differs at %1</source>
        <translation>Unterschiede bei %1</translation>
    </message>
</context>
<context>
    <name>raftarium::ConfigurationDialog</name>
    <message>
        <source>Add a row</source>
        <translation>Zeile hinzufügen</translation>
    </message>
    <message>
        <source>Joint consensus (§6)</source>
        <translation>Joint Consensus (§6)</translation>
    </message>
    <message>
        <source>One at a time (D 4.1)</source>
        <translation>Einzeln (D 4.1)</translation>
    </message>
    <message>
        <source>Leave the joint configuration only when asked to</source>
        <translation>Gemeinsame Konfiguration erst auf Anforderung verlassen</translation>
    </message>
    <message>
        <source>Change configuration</source>
        <translation>Konfiguration ändern</translation>
    </message>
    <message>
        <source>new</source>
        <translation>neu</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>ist Leader</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>eingefroren</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>Wähler</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>not in the cluster</source>
        <translation>nicht im Cluster</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Another server</source>
        <translation>Weiterer Server</translation>
    </message>
    <message>
        <source>There can be no more than %1 servers</source>
        <translation>Mehr als %1 Server sind nicht möglich</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Verfahren</translation>
    </message>
    <message>
        <source>Joint consensus is off: “Membership changes by joint consensus” under Timing and options switches it on.</source>
        <translation>Joint Consensus ist aus. Zum Einschalten: „Server kommen und gehen per Joint Consensus“ unter „Zeiten und Optionen“.</translation>
    </message>
    <message>
        <source>One at a time is off: “Membership changes one server at a time” under Timing and options switches it on.</source>
        <translation>„Einzeln“ ist aus. Zum Einschalten: „Server kommen und gehen einzeln“ unter „Zeiten und Optionen“.</translation>
    </message>
    <message>
        <source>Then use “Leave the joint configuration” in the Cluster menu</source>
        <translation>Angefordert wird das im Menü „Cluster“ mit „Gemeinsame Konfiguration verlassen“</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Ändern</translation>
    </message>
    <message>
        <source>Timing and options…</source>
        <translation>Zeiten und Optionen…</translation>
    </message>
</context>
<context>
    <name>raftarium::Document</name>
    <message>
        <source>Another file is being opened.</source>
        <translation>Gerade wird eine andere Datei geöffnet.</translation>
    </message>
</context>
<context>
    <name>raftarium::EditWriter</name>
    <message>
        <source>remove the caption “%1”</source>
        <translation>die Beschriftung „%1“ entfernen</translation>
    </message>
    <message>
        <source>change a caption to “%1”</source>
        <translation>eine Beschriftung in „%1“ ändern</translation>
    </message>
    <message>
        <source>add the caption “%1”</source>
        <translation>die Beschriftung „%1“</translation>
    </message>
    <message>
        <source>rename to “%1”</source>
        <translation>der Name „%1“</translation>
    </message>
    <message>
        <source>start a branch</source>
        <translation>ein neuer Zweig</translation>
    </message>
    <message>
        <source>remove a branch</source>
        <translation>einen Zweig entfernen</translation>
    </message>
    <message>
        <source>restore a branch</source>
        <translation>einen Zweig wiederherstellen</translation>
    </message>
    <message>
        <source>change the main branch</source>
        <translation>den Hauptzweig wechseln</translation>
    </message>
</context>
<context>
    <name>raftarium::EventsPanel</name>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>List heartbeats that only reset timers</source>
        <translation>Ob auch Heartbeats erscheinen, die nur Timer zurücksetzen</translation>
    </message>
    <message>
        <source>Find in events</source>
        <translation>In Ereignissen suchen</translation>
    </message>
    <message>
        <source>without heartbeats</source>
        <translation>ohne Heartbeats</translation>
    </message>
    <message>
        <source>with heartbeats</source>
        <translation>mit Heartbeats</translation>
    </message>
</context>
<context>
    <name>raftarium::EventsView</name>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>Events are listed here as they happen. Press Space to play.</source>
        <translation>Hier erscheinen die Ereignisse, sobald sie eintreten. Die Leertaste spielt ab.</translation>
    </message>
    <message>
        <source>Go to this moment</source>
        <translation>Zu diesem Moment</translation>
    </message>
    <message>
        <source>Copy the sentence</source>
        <translation>Satz kopieren</translation>
    </message>
    <message>
        <source>Find…</source>
        <translation>Suchen…</translation>
    </message>
    <message>
        <source>Lines of the log</source>
        <translation>Zeilen des Logs</translation>
    </message>
    <message>
        <source>Line %1</source>
        <translation>Zeile %1</translation>
    </message>
</context>
<context>
    <name>raftarium::ExportChoices</name>
    <message>
        <source>Slides: MP4</source>
        <translation>Folien: MP4</translation>
    </message>
    <message>
        <source>Large screen: MP4</source>
        <translation>Großer Bildschirm: MP4</translation>
    </message>
    <message>
        <source>Web site: WebM</source>
        <translation>Website: WebM</translation>
    </message>
    <message>
        <source>README: GIF below 10 MB</source>
        <translation>README: GIF unter 10 MB</translation>
    </message>
    <message>
        <source>README: MP4 below 10 MB</source>
        <translation>README: MP4 unter 10 MB</translation>
    </message>
    <message>
        <source>%1 × %2</source>
        <translation>%1 × %2</translation>
    </message>
    <message>
        <source>For</source>
        <translation>Für</translation>
    </message>
    <message>
        <source>Pixels</source>
        <translation>Pixel</translation>
    </message>
    <message>
        <source>Frames per second</source>
        <translation>Bilder pro Sekunde</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Format</translation>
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
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Bühne</translation>
    </message>
    <message>
        <source>Stage and sentence</source>
        <translation>Bühne und Satz</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Space-time diagram</source>
        <translation>Raum-Zeit-Diagramm</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>Stage, captions and logs</source>
        <translation>Bühne, Bildtexte und Logs</translation>
    </message>
    <message>
        <source>Which moment</source>
        <translation>Welcher Moment</translation>
    </message>
    <message>
        <source>This moment</source>
        <translation>Dieser Moment</translation>
    </message>
    <message>
        <source>Each bookmark</source>
        <translation>Jedes Lesezeichen</translation>
    </message>
    <message>
        <source>Each event</source>
        <translation>Jedes Ereignis</translation>
    </message>
    <message>
        <source>A picture for</source>
        <translation>Ein Bild für</translation>
    </message>
    <message>
        <source>Each notable event</source>
        <translation>Jedes wichtige Ereignis</translation>
    </message>
    <message>
        <source>Events, as a table</source>
        <translation>Ereignisse als Tabelle</translation>
    </message>
    <message>
        <source>Events, as JSON Lines</source>
        <translation>Ereignisse als JSON Lines</translation>
    </message>
    <message>
        <source>Client operations, as a table</source>
        <translation>Was die Clients taten, als Tabelle</translation>
    </message>
    <message>
        <source>The final state</source>
        <translation>Der Endzustand</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>To</source>
        <translation>Bis</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>As in this window</source>
        <translation>Wie in diesem Fenster</translation>
    </message>
    <message>
        <source>0.5 s per event</source>
        <translation>Je Ereignis 0,5 s</translation>
    </message>
    <message>
        <source>1 s per event</source>
        <translation>Je Ereignis 1 s</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Farbschema</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitleiste</translation>
    </message>
    <message>
        <source>Pause at captions</source>
        <translation>Bei Bildtexten anhalten</translation>
    </message>
    <message>
        <source>The reader may stop servers and submit commands</source>
        <translation>Wer die Seite liest, darf Server anhalten und Befehle senden</translation>
    </message>
    <message>
        <source>Include all branches, and what comes after “To”</source>
        <translation>Mit allen Zweigen und allem, was nach „Bis“ kommt</translation>
    </message>
    <message>
        <source>%1 · %2 s</source>
        <extracomment>A moment of the run, and its time in seconds</extracomment>
        <translation>%1 · %2 s</translation>
    </message>
    <message>
        <source>Beginning</source>
        <translation>Anfang</translation>
    </message>
    <message>
        <source>There are no captions</source>
        <translation>Es gibt keine Bildtexte</translation>
    </message>
    <message>
        <source>End</source>
        <translation>Ende</translation>
    </message>
    <message>
        <source>Follow the reader&apos;s system</source>
        <translation>Wie beim Leser eingestellt</translation>
    </message>
    <message>
        <source>For paper</source>
        <translation>Für Papier</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>To fit the length</source>
        <translation>Wie die Länge es verlangt</translation>
    </message>
    <message>
        <source> s</source>
        <extracomment>Seconds</extracomment>
        <translation> s</translation>
    </message>
    <message>
        <source>Length</source>
        <translation>Länge</translation>
    </message>
    <message>
        <source>Grey, for paper</source>
        <translation>Grau, für Papier</translation>
    </message>
    <message>
        <source>Text as outlines</source>
        <translation>Text als Umrisse</translation>
    </message>
    <message>
        <source>Looks the same in every program, but can no longer be searched or changed</source>
        <translation>Sieht in jedem Programm gleich aus, lässt sich aber nicht mehr durchsuchen oder ändern</translation>
    </message>
    <message>
        <source>%1 × %2 pixels</source>
        <translation>%1 × %2 Pixel</translation>
    </message>
    <message>
        <source>%1 × %2 mm</source>
        <translation>%1 × %2 mm</translation>
    </message>
    <message>
        <source>Servers&apos; states, as JSON Lines</source>
        <translation>Zustände der Server als JSON Lines</translation>
    </message>
    <message>
        <source>A log for ShiViz</source>
        <translation>Ein Log für ShiViz</translation>
    </message>
    <message>
        <source>A trace in etcd&apos;s format</source>
        <translation>Ein Trace, wie etcd ihn schreibt</translation>
    </message>
    <message>
        <source>Story</source>
        <translation>Geschichte</translation>
    </message>
    <message>
        <source>Everything</source>
        <translation>Alles</translation>
    </message>
    <message>
        <source>Opens with</source>
        <translation>Beginnt mit</translation>
    </message>
    <message>
        <source>Most telling moment</source>
        <translation>Aussagekräftigster Moment</translation>
    </message>
    <message>
        <source>Column, %1 mm</source>
        <translation>Spalte, %1 mm</translation>
    </message>
    <message>
        <source>Page, %1 mm</source>
        <translation>Seite, %1 mm</translation>
    </message>
    <message>
        <source>Each bookmark of all branches</source>
        <translation>Jedes Lesezeichen aller Zweige</translation>
    </message>
</context>
<context>
    <name>raftarium::ExportDialog</name>
    <message>
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>Export “%1”</source>
        <translation>„%1“ exportieren</translation>
    </message>
    <message>
        <source>What to export</source>
        <translation>Was exportiert wird</translation>
    </message>
    <message>
        <source>Web page</source>
        <translation>Webseite</translation>
    </message>
    <message>
        <source>one file, runs in any current browser</source>
        <translation>eine Datei, läuft in jedem aktuellen Browser</translation>
    </message>
    <message>
        <source>Video</source>
        <translation>Video</translation>
    </message>
    <message>
        <source>MP4, WebM or GIF, up to 4K</source>
        <translation>MP4, WebM oder GIF, bis 4K</translation>
    </message>
    <message>
        <source>Picture</source>
        <translation>Bild</translation>
    </message>
    <message>
        <source>SVG, PDF or PNG</source>
        <translation>SVG, PDF oder PNG</translation>
    </message>
    <message>
        <source>Storyboard</source>
        <translation>Storyboard</translation>
    </message>
    <message>
        <source>PDF, a picture for each bookmark</source>
        <translation>PDF, ein Bild je Lesezeichen</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Daten</translation>
    </message>
    <message>
        <source>events, clients, final state</source>
        <translation>Ereignisse, Clients, Endzustand</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Auswählen…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Export to</source>
        <translation>Exportieren nach</translation>
    </message>
    <message>
        <source>%1 files (*.%1)</source>
        <translation>%1-Dateien (*.%1)</translation>
    </message>
    <message>
        <source>%1 exists. Replace it?</source>
        <translation>%1 gibt es schon. Ersetzen?</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>%p %</source>
        <translation>%p %</translation>
    </message>
    <message numerus="yes">
        <source>%p %, %n seconds left</source>
        <translation>
            <numerusform>%p %, noch %n Sekunde</numerusform>
            <numerusform>%p %, noch %n Sekunden</numerusform>
        </translation>
    </message>
    <message>
        <source>Moment of the video</source>
        <translation>Moment des Videos</translation>
    </message>
</context>
<context>
    <name>raftarium::ExportPreview</name>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
</context>
<context>
    <name>raftarium::FailureView</name>
    <message>
        <source>That breaks %1: %2</source>
        <translation>Das bricht %1: %2</translation>
    </message>
</context>
<context>
    <name>raftarium::FieldsModel</name>
    <message>
        <source>%1
Click to go to the event that wrote it.</source>
        <translation>%1
Ein Klick springt zum Ereignis, das den Wert geschrieben hat.</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
</context>
<context>
    <name>raftarium::FileCommands</name>
    <message>
        <source>Raftarium runs (*.raft)</source>
        <translation>Raftarium-Läufe (*.raft)</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>New…</source>
        <translation>Neu…</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>Öffnen…</translation>
    </message>
    <message>
        <source>Lessons and scenarios</source>
        <translation>Lektionen und Szenarien</translation>
    </message>
    <message>
        <source>Open recent</source>
        <translation>Zuletzt geöffnet</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>Speichern unter…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Copy run</source>
        <translation>Lauf kopieren</translation>
    </message>
    <message>
        <source>Paste run</source>
        <translation>Lauf einfügen</translation>
    </message>
    <message>
        <source>Unsaved run</source>
        <translation>Lauf nicht gespeichert</translation>
    </message>
    <message>
        <source>This run has not been saved. Save it first?</source>
        <translation>Dieser Lauf ist noch nicht gespeichert. Zuerst speichern?</translation>
    </message>
    <message>
        <source>Open a run</source>
        <translation>Lauf öffnen</translation>
    </message>
    <message>
        <source>%1 cannot be opened.</source>
        <translation>%1 lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>%1 is open, but the run differs from what the file expects.</source>
        <translation>%1 ist geöffnet, läuft aber anders ab, als die Datei angibt.</translation>
    </message>
    <message>
        <source>%1 could not be saved. The file still has its old contents.</source>
        <translation>%1 ließ sich nicht speichern. Der frühere Inhalt der Datei ist noch da.</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>Gespeichert: %1</translation>
    </message>
    <message>
        <source>Save the run</source>
        <translation>Lauf speichern</translation>
    </message>
    <message>
        <source>%1 could not be saved.</source>
        <translation>%1 ließ sich nicht speichern.</translation>
    </message>
    <message>
        <source>Exported “%1” to %2.</source>
        <translation>„%1“ liegt in %2.</translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln pictures to %1.</source>
        <translation>
            <numerusform>%Ln Bild liegt in %1.</numerusform>
            <numerusform>%Ln Bilder liegen in %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>This run cannot be copied.</source>
        <translation>Dieser Lauf lässt sich nicht kopieren.</translation>
    </message>
    <message>
        <source>The run is on the clipboard, as text.</source>
        <translation>Der Lauf liegt als Text in der Zwischenablage.</translation>
    </message>
    <message>
        <source>There is no run on the clipboard.</source>
        <translation>In der Zwischenablage ist kein Lauf.</translation>
    </message>
    <message>
        <source>The text</source>
        <translation>Der Text</translation>
    </message>
    <message>
        <source>Raftarium ended unexpectedly, and a run was not saved. Recover it?</source>
        <translation>Raftarium wurde unerwartet beendet, und ein Lauf war nicht gespeichert. Wiederherstellen?</translation>
    </message>
    <message>
        <source>Recover it</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message>
        <source>Discard it</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Ask again next time</source>
        <translation>Nächstes Mal fragen</translation>
    </message>
    <message>
        <source>The unsaved run cannot be opened.</source>
        <translation>Der nicht gespeicherte Lauf lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>No files yet</source>
        <translation>Noch keine Dateien</translation>
    </message>
    <message>
        <source>Raftarium</source>
        <translation>Raftarium</translation>
    </message>
    <message>
        <source>Export everything as a web page…</source>
        <translation>Alles als Webseite exportieren…</translation>
    </message>
    <message>
        <source>Folder for the web page</source>
        <translation>Ordner für die Webseite</translation>
    </message>
    <message>
        <source>raftarium.html is in %1. It opens in any browser, with all lessons and scenarios.</source>
        <translation>raftarium.html ist in %1. Jeder Browser öffnet sie, mit allen Lektionen und Szenarien.</translation>
    </message>
    <message>
        <source>The web page could not be written.</source>
        <translation>Die Webseite konnte nicht geschrieben werden.</translation>
    </message>
    <message>
        <source>Runs, lessons, exported pages and storyboards (*.raft *.md *.html *.pdf)</source>
        <translation>Abläufe, Lektionen, exportierte Seiten und Storyboards (*.raft *.md *.html *.pdf)</translation>
    </message>
    <message>
        <source>Logs of your own Raft, and all other files (*)</source>
        <translation>Logs deines eigenen Raft und alle anderen Dateien (*)</translation>
    </message>
    <message>
        <source>Describe a log format…</source>
        <translation>Was die Zeilen eines Logs bedeuten …</translation>
    </message>
    <message>
        <source>Open the log of your own Raft</source>
        <translation>Das Log des eigenen Raft öffnen</translation>
    </message>
    <message>
        <source>Compare with another log…</source>
        <translation>Mit einem anderen Log vergleichen …</translation>
    </message>
    <message>
        <source>Open a log first; then choose the one to compare it with.</source>
        <translation>Öffne erst ein Log und wähle dann das, mit dem es verglichen wird.</translation>
    </message>
    <message>
        <source>Compare with this log</source>
        <translation>Mit diesem Log vergleichen</translation>
    </message>
    <message>
        <source>Export again</source>
        <translation>Noch einmal exportieren</translation>
    </message>
    <message>
        <source>Save the mapping</source>
        <translation>Zuordnung speichern</translation>
    </message>
    <message>
        <source>Mappings (*.raftmap)</source>
        <translation>Zuordnungen (*.raftmap)</translation>
    </message>
</context>
<context>
    <name>raftarium::FindBar</name>
    <message>
        <source>Find in events</source>
        <translation>In Ereignissen suchen</translation>
    </message>
    <message>
        <source>Previous (Shift+Enter)</source>
        <translation>Voriger Treffer (Umschalt+Eingabe)</translation>
    </message>
    <message>
        <source>Next (Enter)</source>
        <translation>Nächster Treffer (Eingabe)</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
    <message>
        <source>not found</source>
        <translation>nicht gefunden</translation>
    </message>
</context>
<context>
    <name>raftarium::FutureSign</name>
    <message>
        <source>The future is hidden</source>
        <translation>Die Zukunft ist verborgen</translation>
    </message>
    <message>
        <source>The future is hidden; K shows it again</source>
        <translation>Die Zukunft ist verborgen; K zeigt sie wieder</translation>
    </message>
</context>
<context>
    <name>raftarium::GoCommands</name>
    <message>
        <source>Next message delivery</source>
        <translation>Nächste Zustellung</translation>
    </message>
    <message>
        <source>Previous message delivery</source>
        <translation>Vorige Zustellung</translation>
    </message>
    <message>
        <source>Next election</source>
        <translation>Nächste Wahl</translation>
    </message>
    <message>
        <source>Previous election</source>
        <translation>Vorige Wahl</translation>
    </message>
    <message>
        <source>Next commit</source>
        <translation>Nächster Commit</translation>
    </message>
    <message>
        <source>Previous commit</source>
        <translation>Voriger Commit</translation>
    </message>
    <message>
        <source>Next client command</source>
        <translation>Nächster Client-Befehl</translation>
    </message>
    <message>
        <source>Previous client command</source>
        <translation>Voriger Client-Befehl</translation>
    </message>
    <message>
        <source>Next crash, cut or repair</source>
        <translation>Nächste Störung oder Reparatur</translation>
    </message>
    <message>
        <source>Previous crash, cut or repair</source>
        <translation>Vorige Störung oder Reparatur</translation>
    </message>
    <message>
        <source>Next lost message</source>
        <translation>Nächster Verlust</translation>
    </message>
    <message>
        <source>Previous lost message</source>
        <translation>Voriger Verlust</translation>
    </message>
    <message>
        <source>Next action</source>
        <translation>Nächste Aktion</translation>
    </message>
    <message>
        <source>Previous action</source>
        <translation>Vorige Aktion</translation>
    </message>
    <message>
        <source>Go</source>
        <translation>Gehe zu</translation>
    </message>
    <message>
        <source>Run until…</source>
        <translation>Laufen bis…</translation>
    </message>
    <message>
        <source>No such event ahead: nothing more happens unless you act.</source>
        <translation>So ein Ereignis kommt nicht: Es passiert nichts mehr, bis du eingreifst.</translation>
    </message>
    <message>
        <source>No such event within the next %L1 events.</source>
        <translation>So ein Ereignis kommt in den nächsten %L1 Ereignissen nicht vor.</translation>
    </message>
    <message>
        <source>There is no earlier event of this kind.</source>
        <translation>Davor gibt es kein solches Ereignis.</translation>
    </message>
    <message>
        <source>Next change of leader</source>
        <translation>Nächster Leader-Wechsel</translation>
    </message>
    <message>
        <source>Shift+letter</source>
        <translation>Umschalt+Buchstabe</translation>
    </message>
    <message>
        <source>Previous one</source>
        <translation>Rückwärts</translation>
    </message>
    <message>
        <source>Previous change of leader</source>
        <translation>Voriger Leader-Wechsel</translation>
    </message>
    <message>
        <source>Go back</source>
        <translation>Zum vorigen</translation>
    </message>
</context>
<context>
    <name>raftarium::Inspector</name>
    <message>
        <source>Fields</source>
        <translation>Felder</translation>
    </message>
    <message>
        <source>Priority in elections</source>
        <translation>Priorität bei Wahlen</translation>
    </message>
    <message>
        <source>This does not exist at this moment.</source>
        <translation>In diesem Moment gibt es das nicht.</translation>
    </message>
    <message>
        <source>Click a server, a message, a link or a log entry to see all its fields.</source>
        <translation>Klicke auf einen Server, eine Nachricht, eine Verbindung oder einen Log-Eintrag, um alle Felder zu sehen.</translation>
    </message>
</context>
<context>
    <name>raftarium::KeyHints</name>
    <message>
        <source>Space</source>
        <translation>Leertaste</translation>
    </message>
    <message>
        <source>play</source>
        <translation>abspielen</translation>
    </message>
    <message>
        <source>next</source>
        <translation>weiter</translation>
    </message>
    <message>
        <source>back</source>
        <translation>zurück</translation>
    </message>
    <message>
        <source>stop</source>
        <translation>anhalten</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>legend</source>
        <translation>Legende</translation>
    </message>
    <message>
        <source>Esc</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>close</source>
        <translation>schließen</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Eingabe</translation>
    </message>
    <message>
        <source>answer, continue</source>
        <translation>antworten, weiter</translation>
    </message>
    <message>
        <source>Page Up</source>
        <translation>Bild auf</translation>
    </message>
    <message>
        <source>start again</source>
        <translation>neu beginnen</translation>
    </message>
    <message>
        <source>black</source>
        <translation>schwarz</translation>
    </message>
    <message>
        <source>again, slowly</source>
        <translation>noch einmal, langsam</translation>
    </message>
</context>
<context>
    <name>raftarium::KeysDialog</name>
    <message>
        <source>All keys</source>
        <translation>Alle Tasten</translation>
    </message>
    <message>
        <source>Single keys work whenever no text field has the focus.</source>
        <translation>Einzelne Tasten wirken immer, wenn kein Textfeld den Fokus hat.</translation>
    </message>
</context>
<context>
    <name>raftarium::LabBuild</name>
    <message>
        <source>%1 is not a lab: it has neither raft/raft.go nor raft1/raft.go, also not below src.</source>
        <translation>%1 ist kein Lab: Es hat weder raft/raft.go noch raft1/raft.go, auch nicht unter src.</translation>
    </message>
    <message>
        <source>No server can be started.</source>
        <translation>Kein Server lässt sich starten.</translation>
    </message>
    <message>
        <source>%1 is missing: a lab needs its labrpc beside its Raft.</source>
        <translation>%1 fehlt: Ein Lab braucht sein labrpc neben seinem Raft.</translation>
    </message>
    <message>
        <source>Nothing can be written to %1.</source>
        <translation>In %1 lässt sich nichts schreiben.</translation>
    </message>
    <message>
        <source>Go is not installed, or “go” is not on the PATH; the lab needs it.</source>
        <translation>Go ist nicht installiert, oder „go“ steht nicht im PATH; das Lab braucht es.</translation>
    </message>
    <message>
        <source>The build was stopped.</source>
        <translation>Das Bauen wurde abgebrochen.</translation>
    </message>
    <message>
        <source>Raftarium needs Go 1.16 or later to build a lab, and your “go” is older.</source>
        <translation>Raftarium braucht mindestens Go 1.16, um ein Lab zu bauen, und dein „go“ ist älter.</translation>
    </message>
    <message>
        <source>This lab needs Go %1 or later, and your “go” is older.</source>
        <translation>Dieses Lab braucht mindestens Go %1, und dein „go“ ist älter.</translation>
    </message>
    <message>
        <source>The lab needs %1, which Go does not have: run “go mod tidy” in %2.</source>
        <translation>Das Lab braucht %1, das Go nicht hat: Führe „go mod tidy“ in %2 aus.</translation>
    </message>
    <message>
        <source>The lab does not compile.</source>
        <translation>Das Lab lässt sich nicht übersetzen.</translation>
    </message>
</context>
<context>
    <name>raftarium::LegendView</name>
    <message>
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
</context>
<context>
    <name>raftarium::LessonCommands</name>
    <message>
        <source>Lesson</source>
        <translation>Lektion</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>Zurück zur Lektion</translation>
    </message>
    <message>
        <source>Leave the lesson</source>
        <translation>Lektion verlassen</translation>
    </message>
    <message>
        <source>Page Down  Page Up</source>
        <translation>Bild ab  Bild auf</translation>
    </message>
    <message>
        <source>Next, back</source>
        <translation>Weiter, zurück</translation>
    </message>
    <message>
        <source>0 … 9</source>
        <translation>0 … 9</translation>
    </message>
    <message>
        <source>Answer: a choice, a server or a number</source>
        <translation>Antworten: eine Auswahl, ein Server oder eine Zahl</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Eingabe</translation>
    </message>
    <message>
        <source>Show what happens</source>
        <translation>Antwort zeigen</translation>
    </message>
    <message>
        <source>The lesson %1 cannot be opened.</source>
        <translation>Die Lektion %1 lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>New lesson from this run…</source>
        <translation>Neue Lektion aus diesem Lauf…</translation>
    </message>
    <message>
        <source>Edit the lesson…</source>
        <translation>Lektion bearbeiten…</translation>
    </message>
    <message>
        <source>Export the lesson…</source>
        <translation>Lektion exportieren…</translation>
    </message>
    <message>
        <source>Export the lesson</source>
        <translation>Lektion exportieren</translation>
    </message>
    <message>
        <source>Pages (*.html)</source>
        <translation>Seiten (*.html)</translation>
    </message>
    <message>
        <source>The lesson was saved to %1. It opens in any browser.</source>
        <translation>Die Lektion ist in %1. Mehr als einen Browser braucht sie nicht.</translation>
    </message>
    <message>
        <source>The lesson could not be exported.</source>
        <translation>Die Lektion konnte nicht exportiert werden.</translation>
    </message>
    <message>
        <source>Save the result</source>
        <translation>Ergebnis speichern</translation>
    </message>
    <message>
        <source>Raftarium runs (*.raft)</source>
        <translation>Raftarium-Läufe (*.raft)</translation>
    </message>
    <message>
        <source>The goal is reached</source>
        <translation>Das Ziel ist erreicht</translation>
    </message>
    <message>
        <source>Saved: %1 and %2</source>
        <translation>Gespeichert: %1 und %2</translation>
    </message>
    <message>
        <source>The result could not be saved.</source>
        <translation>Das Ergebnis konnte nicht gespeichert werden.</translation>
    </message>
    <message>
        <source>Lesson on the last explained term</source>
        <translation>Die Lektion zu dem Wort, das zuletzt erklärt wurde</translation>
    </message>
    <message>
        <source>Point at a Raft term first.</source>
        <translation>Lass erst den Mauszeiger auf einem Raft-Begriff ruhen.</translation>
    </message>
    <message>
        <source>Show the answer again, slowly</source>
        <translation>Die Antwort noch einmal langsam zeigen</translation>
    </message>
    <message>
        <source>This is the end. Ctrl+G shows all lessons.</source>
        <translation>Das ist das Ende. Strg+G zeigt alle Lektionen.</translation>
    </message>
</context>
<context>
    <name>raftarium::LessonEditor</name>
    <message>
        <source>Lesson</source>
        <translation>Lektion</translation>
    </message>
    <message>
        <source>The lesson as text</source>
        <translation>Die Lektion als Text</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>Ausprobieren</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>Speichern unter…</translation>
    </message>
    <message>
        <source>Why this is the right answer</source>
        <translation>Der Gedanke hinter der richtigen Antwort</translation>
    </message>
    <message>
        <source>Add question here</source>
        <translation>Das hier fragen</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>A lesson of my own</source>
        <translation>Meine eigene Lektion</translation>
    </message>
    <message>
        <source>After this you can …</source>
        <translation>Danach kannst du …</translation>
    </message>
    <message>
        <source>What can be seen at this moment.</source>
        <translation>Was in diesem Moment zu sehen ist.</translation>
    </message>
    <message>
        <source>Open the lesson&apos;s run in the window to ask about one of its moments.</source>
        <translation>Öffne den Lauf der Lektion im Fenster, um nach einem seiner Momente zu fragen.</translation>
    </message>
    <message>
        <source>That moment is never reached.</source>
        <translation>Dieser Moment kommt nicht.</translation>
    </message>
    <message>
        <source>&lt;b&gt;%1&lt;/b&gt;, after event %2</source>
        <translation>&lt;b&gt;%1&lt;/b&gt;, nach Ereignis %2</translation>
    </message>
    <message>
        <source>This is what the run shows.</source>
        <translation>Das zeigt der Lauf.</translation>
    </message>
    <message>
        <source>No question yet.</source>
        <translation>Noch keine Frage.</translation>
    </message>
    <message>
        <source>Answers: %1</source>
        <translation>Heraus kommt: %1</translation>
    </message>
    <message>
        <source>Save the lesson</source>
        <translation>Lektion speichern</translation>
    </message>
    <message>
        <source>Lessons (*.md)</source>
        <translation>Lektionen (*.md)</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>Gespeichert: %1</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Ask about</source>
        <translation>Frage nach</translation>
    </message>
    <message>
        <source>Revealed</source>
        <translation>Zu sehen</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message>
        <source>This question does not work here: %1</source>
        <translation>Das passt hier nicht hinein: %1</translation>
    </message>
    <message>
        <source>Saved with errors: %1</source>
        <translation>Gespeichert, mit den Fehlern: %1</translation>
    </message>
    <message>
        <source>Unsaved lesson</source>
        <translation>Ungespeicherte Lektion</translation>
    </message>
    <message>
        <source>This lesson has not been saved. Save it first?</source>
        <translation>Diese Lektion ist nicht gespeichert. Zuerst speichern?</translation>
    </message>
    <message>
        <source>First fix the errors listed below the lesson.</source>
        <translation>Verbessere zuerst, was unter der Lektion steht.</translation>
    </message>
</context>
<context>
    <name>raftarium::LessonPanel</name>
    <message>
        <source>No lesson is open</source>
        <translation>Keine Lektion ist offen</translation>
    </message>
    <message>
        <source>The lessons follow the Raft paper, section by section.</source>
        <translation>Sechzehn Lektionen folgen dem Raft-Paper, Abschnitt für Abschnitt.</translation>
    </message>
    <message>
        <source>Choose a lesson…</source>
        <translation>Lektion wählen…</translation>
    </message>
    <message>
        <source>Next lesson: %1</source>
        <translation>Nächste Lektion: %1</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>Verlassen</translation>
    </message>
</context>
<context>
    <name>raftarium::LineAnswers</name>
    <message>
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message>
        <source>Edit expression</source>
        <translation>Ausdruck bearbeiten</translation>
    </message>
</context>
<context>
    <name>raftarium::LineKindsView</name>
    <message>
        <source>Kinds of lines</source>
        <translation>Arten von Zeilen</translation>
    </message>
    <message>
        <source>Up and Down choose a kind of line, Left and Right a word. Tab leads to the answers.</source>
        <translation>Auf und Ab wählen eine Art von Zeilen, Links und Rechts ein Wort. Tab führt zu den Antworten.</translation>
    </message>
    <message>
        <source>%1. Says: %2. Lines: %3</source>
        <translation>%1. Sagt: %2. Zeilen: %3</translation>
    </message>
    <message>
        <source>lines</source>
        <translation>Zeilen</translation>
    </message>
    <message>
        <source>of this kind</source>
        <translation>dieser Art</translation>
    </message>
    <message>
        <source>say</source>
        <translation>sagen</translation>
    </message>
</context>
<context>
    <name>raftarium::LinesPanel</name>
    <message>
        <source>Next wrong step</source>
        <translation>Nächster falscher Schritt</translation>
    </message>
    <message>
        <source>What would Raft do?</source>
        <translation>Was würde Raft tun?</translation>
    </message>
    <message>
        <source>Let correct servers continue from this moment, in a branch</source>
        <translation>Richtige Server von diesem Moment an weitermachen lassen, in einem Zweig</translation>
    </message>
    <message>
        <source>The current line</source>
        <translation>Die gegenwärtige Zeile</translation>
    </message>
</context>
<context>
    <name>raftarium::LiveCommands</name>
    <message>
        <source>Your Raft</source>
        <translation>Dein Raft</translation>
    </message>
    <message>
        <source>Build again</source>
        <translation>Neu bauen</translation>
    </message>
    <message>
        <source>Test it</source>
        <translation>Testen</translation>
    </message>
    <message>
        <source>Go on live</source>
        <translation>Live fortsetzen</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Open your Raft…</source>
        <translation>Dein Raft öffnen…</translation>
    </message>
    <message>
        <source>%1 · built %2</source>
        <translation>%1 · gebaut um %2</translation>
    </message>
    <message>
        <source>The folder of your lab</source>
        <translation>Der Ordner deines Labs</translation>
    </message>
    <message>
        <source>Run this program?</source>
        <translation>Dieses Programm ausführen?</translation>
    </message>
    <message>
        <source>Build the lab in %1 with “go build”, and run it?</source>
        <translation>Das Lab in %1 mit „go build“ bauen und ausführen?</translation>
    </message>
    <message>
        <source>Run this command in %1?</source>
        <translation>Diesen Befehl in %1 ausführen?</translation>
    </message>
    <message>
        <source>It can do all that you can do on this computer. Run only what you trust.</source>
        <translation>Es kann auf diesem Computer alles, was du kannst. Führe nur aus, wem du vertraust.</translation>
    </message>
    <message>
        <source>Run it</source>
        <translation>Ausführen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Building your Raft…</source>
        <translation>Dein Raft wird gebaut…</translation>
    </message>
    <message>
        <source>Starting your Raft…</source>
        <translation>Dein Raft wird gestartet…</translation>
    </message>
    <message>
        <source>These servers keep their own time: they go on while you look back.</source>
        <translation>Diese Server haben ihre eigene Zeit: Sie laufen weiter, während du zurückschaust.</translation>
    </message>
    <message>
        <source>The same actions were taken again, and the run is the same.</source>
        <translation>Dieselben Aktionen wurden wiederholt, und der Lauf ist derselbe.</translation>
    </message>
    <message>
        <source>The same actions were taken again. From event %L1 on, the run is another one.</source>
        <translation>Dieselben Aktionen wurden wiederholt. Ab Ereignis %L1 ist der Lauf ein anderer.</translation>
    </message>
    <message numerus="yes">
        <source>%n actions were not possible.</source>
        <translation>
            <numerusform>%n Aktion war nicht möglich.</numerusform>
            <numerusform>%n Aktionen waren nicht möglich.</numerusform>
        </translation>
    </message>
    <message>
        <source>a correct Raft</source>
        <translation>ein korrektes Raft</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>Bericht speichern</translation>
    </message>
    <message>
        <source>JUnit reports (*.xml)</source>
        <translation>JUnit-Berichte (*.xml)</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>Gespeichert: %1</translation>
    </message>
    <message>
        <source>%1 could not be saved.</source>
        <translation>%1 ließ sich nicht speichern.</translation>
    </message>
</context>
<context>
    <name>raftarium::LoadFields</name>
    <message>
        <source> per second</source>
        <translation> pro Sekunde</translation>
    </message>
    <message>
        <source>after each answer</source>
        <translation>nach jeder Antwort</translation>
    </message>
    <message>
        <source>How often commands arrive, however long the answers take. Without a rate, each client sends one command at a time and pauses after the answer.</source>
        <translation>Wie oft Befehle kommen, egal wie lange die Antworten dauern. Ohne Rate hat jeder Client nur einen Befehl offen und legt nach der Antwort eine Bedenkzeit ein.</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>Clients are outside the cluster; their requests and the replies are messages. Without clients, commands are handed to the leader, unless clients have sessions.</source>
        <translation>Sie stehen neben dem Cluster; ihre Anfragen und die Antworten darauf sind Nachrichten. Ohne Clients gehen Befehle direkt an den Leader, außer wenn Clients Sitzungen haben.</translation>
    </message>
    <message>
        <source> %</source>
        <translation> von 100</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>Commands arrive</source>
        <translation>Befehle kommen</translation>
    </message>
    <message>
        <source>Think time</source>
        <translation>Bedenkzeit</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>Lesezugriffe</translation>
    </message>
    <message>
        <source>Reads use</source>
        <translation>Leseverfahren</translation>
    </message>
    <message>
        <source>Compare and set</source>
        <translation>Compare-and-Set</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>There are no clients and no rate, so no commands are sent.</source>
        <translation>Es gibt weder Clients noch eine Rate, also fragt niemand etwas.</translation>
    </message>
    <message>
        <source>Commands arrive at a fixed rate; clients do not pause in between.</source>
        <translation>Die Befehle kommen mit fester Rate: Niemand wartet mit dem Senden.</translation>
    </message>
    <message>
        <source>There are no reads.</source>
        <translation>Es wird nichts gelesen.</translation>
    </message>
</context>
<context>
    <name>raftarium::LogsView</name>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
</context>
<context>
    <name>raftarium::MainWindow</name>
    <message>
        <source>Servers and links</source>
        <translation>Server und Verbindungen</translation>
    </message>
    <message>
        <source>1 … 9</source>
        <translation>1 … 9</translation>
    </message>
    <message>
        <source>Select a server</source>
        <translation>Server auswählen</translation>
    </message>
    <message>
        <source>Stop or restart the selected server</source>
        <translation>Ausgewählten Server anhalten oder neu starten</translation>
    </message>
    <message>
        <source>Trigger the selected server&apos;s election timeout</source>
        <translation>Wahl-Timeout des ausgewählten Servers auslösen</translation>
    </message>
    <message>
        <source>Select the next link</source>
        <translation>Nächste Verbindung auswählen</translation>
    </message>
    <message>
        <source>Cut or heal the selected link</source>
        <translation>Ausgewählte Verbindung trennen oder wiederherstellen</translation>
    </message>
    <message>
        <source>Select the next message</source>
        <translation>Nächste Nachricht auswählen</translation>
    </message>
    <message>
        <source>Up  Down</source>
        <translation>↑  ↓</translation>
    </message>
    <message>
        <source>Select the previous or the next one</source>
        <translation>Voriges oder nächstes Element auswählen</translation>
    </message>
    <message>
        <source>,  .</source>
        <translation>,  .</translation>
    </message>
    <message>
        <source>In the logs: select the previous or the next entry</source>
        <translation>In den Logs: vorigen oder nächsten Eintrag auswählen</translation>
    </message>
    <message>
        <source>Enter  Menu</source>
        <translation>Eingabe  Menü</translation>
    </message>
    <message>
        <source>Open the menu of the selection</source>
        <translation>Menü der Auswahl öffnen</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Shift+drag</source>
        <translation>Umschalt+Ziehen</translation>
    </message>
    <message>
        <source>Draw a partition across the stage</source>
        <translation>Partition über die Bühne zeichnen</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>Alle Verbindungen wiederherstellen</translation>
    </message>
    <message>
        <source>Change the configuration</source>
        <translation>Konfiguration ändern</translation>
    </message>
    <message>
        <source>Enter a command for the key-value store</source>
        <translation>Befehl für den Schlüssel-Wert-Speicher eingeben</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>Fenster</translation>
    </message>
    <message>
        <source>Cancel, close, or clear the selection</source>
        <translation>Abbrechen, schließen oder Auswahl aufheben</translation>
    </message>
    <message>
        <source>Ctrl+wheel</source>
        <translation>Strg+Mausrad</translation>
    </message>
    <message>
        <source>Zoom the stage</source>
        <translation>Bühne zoomen</translation>
    </message>
    <message>
        <source>Find in events</source>
        <translation>In Ereignissen suchen</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>Bereiche</translation>
    </message>
    <message>
        <source>Ctrl+Shift+number</source>
        <translation>Strg+Umschalt+Zahl</translation>
    </message>
    <message>
        <source>Move that panel to the main area, or back</source>
        <translation>Derselbe Bereich: groß, oder zurück</translation>
    </message>
    <message>
        <source>Next panel</source>
        <translation>Nächster Bereich</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>Save chart data as CSV…</source>
        <translation>Zahlen der Diagramme als CSV speichern…</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>Von vorn beginnen</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>Beenden</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Copy picture</source>
        <translation>Bild kopieren</translation>
    </message>
    <message>
        <source>Copy the sentence</source>
        <translation>Satz kopieren</translation>
    </message>
    <message>
        <source>Find in events…</source>
        <translation>In Ereignissen suchen…</translation>
    </message>
    <message>
        <source>The picture of the stage is on the clipboard.</source>
        <translation>Das Bild der Bühne liegt in der Zwischenablage.</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>&amp;Cluster</translation>
    </message>
    <message>
        <source>Change configuration</source>
        <translation>Konfiguration ändern</translation>
    </message>
    <message>
        <source>Membership changes are off in this run. Switch joint consensus on?</source>
        <translation>In diesem Lauf können Server weder kommen noch gehen. Joint Consensus einschalten?</translation>
    </message>
    <message>
        <source>It changes any number of servers at once (§6), from this moment on.</source>
        <translation>Damit können ab jetzt beliebig viele Server auf einmal kommen und gehen (§6).</translation>
    </message>
    <message>
        <source>Switch it on</source>
        <translation>Einschalten</translation>
    </message>
    <message>
        <source>&amp;Time</source>
        <translation>&amp;Zeit</translation>
    </message>
    <message>
        <source>Skip idle time</source>
        <translation>Leerlauf überspringen</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>&amp;Gehe zu</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>Zweige</translation>
    </message>
    <message>
        <source>Two futures side by side</source>
        <translation>Zwei Zukünfte nebeneinander</translation>
    </message>
    <message>
        <source>Next difference</source>
        <translation>Nächster Unterschied</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>Reset layout</source>
        <translation>Anordnung zurücksetzen</translation>
    </message>
    <message>
        <source>Hide heartbeats</source>
        <translation>Heartbeats ausblenden</translation>
    </message>
    <message>
        <source>Reset server positions</source>
        <translation>Serverpositionen zurücksetzen</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Farbschema</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message>
        <source>Follow the system</source>
        <translation>Wie im System</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>High contrast, light</source>
        <translation>Hoher Kontrast, hell</translation>
    </message>
    <message>
        <source>High contrast, dark</source>
        <translation>Hoher Kontrast, dunkel</translation>
    </message>
    <message>
        <source>System language</source>
        <translation>Systemsprache</translation>
    </message>
    <message>
        <source>Larger text</source>
        <translation>Größere Schrift</translation>
    </message>
    <message>
        <source>Smaller text</source>
        <translation>Kleinere Schrift</translation>
    </message>
    <message>
        <source>Normal text</source>
        <translation>Normale Schrift</translation>
    </message>
    <message>
        <source>&amp;Present</source>
        <translation>&amp;Präsentieren</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>All keys</source>
        <translation>Alle Tasten</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
    <message>
        <source>About Raftarium</source>
        <translation>Über Raftarium</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>Inspektor</translation>
    </message>
    <message>
        <source>Figure 2</source>
        <translation>Abbildung 2</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>Safety</translation>
    </message>
    <message>
        <source>Space-time</source>
        <translation>Raum-Zeit</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>Timing</source>
        <translation>Zeiten</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lektion</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Stop leader</source>
        <translation>Leader anhalten</translation>
    </message>
    <message>
        <source>There is no running leader.</source>
        <translation>Zurzeit läuft kein Leader.</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>Alles wiederherstellen</translation>
    </message>
    <message>
        <source>? legend</source>
        <translation>? Legende</translation>
    </message>
    <message>
        <source>F5 present</source>
        <translation>F5 Präsentation</translation>
    </message>
    <message>
        <source>Show the stage to an audience</source>
        <translation>Die Bühne einem Publikum zeigen</translation>
    </message>
    <message>
        <source>? safe</source>
        <translation>? sicher</translation>
    </message>
    <message>
        <source>✓ safe</source>
        <translation>✓ sicher</translation>
    </message>
    <message>
        <source>One of Raft&apos;s promises is broken</source>
        <translation>Ein Versprechen von Raft ist gebrochen</translation>
    </message>
    <message>
        <source>No promise of Raft is known to be broken; not all answers could be checked</source>
        <translation>Soweit bekannt, hat Raft kein Versprechen gebrochen; nicht alle Antworten ließen sich prüfen</translation>
    </message>
    <message>
        <source>Every promise of Raft has been kept so far</source>
        <translation>Bisher hat Raft jedes Versprechen gehalten</translation>
    </message>
    <message>
        <source>Save soon: the recovery copy could not be written. %1</source>
        <translation>Speichere bald: Von den ungespeicherten Änderungen ließ sich keine Kopie anlegen. %1</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>Leertaste</translation>
    </message>
    <message>
        <source>play, pause</source>
        <translation>abspielen, Pause</translation>
    </message>
    <message>
        <source>next event</source>
        <translation>nächstes Ereignis</translation>
    </message>
    <message>
        <source>back</source>
        <translation>zurück</translation>
    </message>
    <message>
        <source>select a server</source>
        <translation>Server auswählen</translation>
    </message>
    <message>
        <source>stop, restart</source>
        <translation>anhalten, neu starten</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>heal</source>
        <translation>wiederherstellen</translation>
    </message>
    <message>
        <source>command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>bookmark</source>
        <translation>Lesezeichen</translation>
    </message>
    <message>
        <source>two futures</source>
        <translation>zwei Zukünfte</translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>alle Tasten</translation>
    </message>
    <message>
        <source>There is only one future so far: go back in time and do something else.</source>
        <translation>Bisher gibt es nur eine Zukunft: Geh in der Zeit zurück und mach etwas anderes.</translation>
    </message>
    <message>
        <source>Futures cannot be compared while the future is hidden.</source>
        <translation>Solange die Zukunft verborgen ist, werden Zukünfte nicht verglichen.</translation>
    </message>
    <message>
        <source>Nothing else differs within the next %L1 events.</source>
        <translation>In den nächsten %L1 Ereignissen gibt es keinen weiteren Unterschied.</translation>
    </message>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n Server</numerusform>
            <numerusform>%n Server</numerusform>
        </translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>Seed %1</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>Rückgängig: %1</translation>
    </message>
    <message>
        <source>Redo: %1</source>
        <translation>Wiederholen: %1</translation>
    </message>
    <message>
        <source>Select a link first: click it, or press L.</source>
        <translation>Wähle zuerst eine Verbindung aus: Klicke sie an oder drücke L.</translation>
    </message>
    <message>
        <source>Show keys and values on the stage</source>
        <translation>Schlüssel und Werte auf der Bühne zeigen</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>Mach es kaputt</translation>
    </message>
    <message>
        <source>Your log</source>
        <translation>Dein Log</translation>
    </message>
    <message>
        <source>Log format…</source>
        <translation>Was Zeilen bedeuten …</translation>
    </message>
    <message>
        <source>Say what the words in this log mean</source>
        <translation>Sag, was die Wörter dieses Logs bedeuten</translation>
    </message>
    <message>
        <source>Find in the log</source>
        <translation>Im Log suchen</translation>
    </message>
    <message numerus="yes">
        <source>× %n wrong steps</source>
        <translation>
            <numerusform>× %n falscher Schritt</numerusform>
            <numerusform>× %n falsche Schritte</numerusform>
        </translation>
    </message>
    <message>
        <source>Steps that no correct Raft could take</source>
        <translation>Schritte, die kein richtiges Raft tun könnte</translation>
    </message>
    <message>
        <source>Timeline shows time, not lines</source>
        <translation>Zeitleiste zeigt Zeit, nicht Zeilen</translation>
    </message>
    <message>
        <source>The main window shows two futures; Esc goes there.</source>
        <translation>Das Hauptfenster zeigt zwei Zukünfte; Esc führt dorthin.</translation>
    </message>
    <message>
        <source>Your server</source>
        <translation>Dein Server</translation>
    </message>
    <message>
        <source>Test it</source>
        <translation>Testen</translation>
    </message>
</context>
<context>
    <name>raftarium::MappingDialog</name>
    <message>
        <source>Show the run</source>
        <translation>Lauf zeigen</translation>
    </message>
    <message>
        <source>What lines mean</source>
        <translation>Was Zeilen bedeuten</translation>
    </message>
    <message>
        <source>Next run</source>
        <translation>Nächster Lauf</translation>
    </message>
    <message>
        <source>Previous run</source>
        <translation>Voriger Lauf</translation>
    </message>
    <message>
        <source>Save mapping…</source>
        <translation>Zuordnung speichern …</translation>
    </message>
    <message>
        <source>Still missing</source>
        <translation>Es fehlt noch</translation>
    </message>
</context>
<context>
    <name>raftarium::MessageDialog</name>
    <message>
        <source>none: a heartbeat</source>
        <translation>keine: ein Heartbeat</translation>
    </message>
    <message>
        <source>The terms of the entries, separated by commas; a command may follow its term: 2, 2 set x 1</source>
        <translation>Die Terme der Einträge, durch Kommas getrennt; nach dem Term kann ein Befehl stehen: 2, 2 set x 1</translation>
    </message>
    <message>
        <source>A message from %1 to %2</source>
        <translation>Eine Nachricht von %1 an %2</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>These are not entries. Enter their terms, separated by commas; a command may follow its term: 2, 2 set x 1.</source>
        <translation>Das sind keine Einträge. Schreibe ihre Terme, durch Kommas getrennt; nach dem Term kann ein Befehl stehen: 2, 2 set x 1.</translation>
    </message>
    <message>
        <source>Correct behaviour: %1</source>
        <translation>Ein korrekter Server: %1</translation>
    </message>
    <message>
        <source>This message would not arrive now: %1</source>
        <translation>Sie käme jetzt nicht an: %1</translation>
    </message>
</context>
<context>
    <name>raftarium::NewRunDialog</name>
    <message>
        <source>New run</source>
        <translation>Neuer Lauf</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>Timing</source>
        <translation>Zeiten</translation>
    </message>
    <message>
        <source>Random faults</source>
        <translation>Zufällige Störungen</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>The same seed gives the same run, as long as you do not intervene.</source>
        <translation>Derselbe Seed ergibt denselben Lauf, solange niemand eingreift.</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>The last servers: they receive the log, but do not count towards a majority.</source>
        <translation>Die letzten Server: Sie bekommen das Log, zählen aber für keine Mehrheit.</translation>
    </message>
    <message>
        <source>Learners among them</source>
        <translation>Davon Learner</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>Seed</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>Voreinstellung</translation>
    </message>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n Server</numerusform>
            <numerusform>%n Server</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of them learners</source>
        <translation>
            <numerusform>davon %n Learner</numerusform>
            <numerusform>davon %n Learner</numerusform>
        </translation>
    </message>
    <message>
        <source>default timing</source>
        <translation>übliche Zeiten</translation>
    </message>
    <message>
        <source>custom timing</source>
        <translation>eigene Zeiten</translation>
    </message>
    <message>
        <source>random faults: %1</source>
        <translation>zufällige Störungen: %1</translation>
    </message>
    <message>
        <source>custom random faults</source>
        <translation>eigene zufällige Störungen</translation>
    </message>
    <message>
        <source>custom options</source>
        <translation>eigene Optionen</translation>
    </message>
</context>
<context>
    <name>raftarium::OwnServerPanel</name>
    <message>
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message>
        <source>All servers</source>
        <translation>Alle Server</translation>
    </message>
    <message>
        <source>What was printed</source>
        <translation>Was ausgegeben wurde</translation>
    </message>
    <message>
        <source>in Figure 2</source>
        <translation>in Abbildung 2</translation>
    </message>
    <message>
        <source>%1 tells no state</source>
        <translation>%1 nennt keinen Zustand</translation>
    </message>
    <message>
        <source>What all printed</source>
        <translation>Was alle ausgegeben haben</translation>
    </message>
    <message>
        <source>What %1 printed</source>
        <translation>Was %1 ausgegeben hat</translation>
    </message>
    <message>
        <source>role: %1</source>
        <translation>Rolle: %1</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
</context>
<context>
    <name>raftarium::PanelNames</name>
    <message>
        <source>Panels</source>
        <translation>Bereiche</translation>
    </message>
    <message>
        <source>Ctrl+%1; add Shift, or double-click, for the main area</source>
        <translation>Strg+%1; mit Umschalt oder per Doppelklick groß</translation>
    </message>
</context>
<context>
    <name>raftarium::PartitionDialog</name>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Select the servers to separate from the others.</source>
        <translation>Wähle die Server aus, die von den anderen getrennt werden sollen.</translation>
    </message>
</context>
<context>
    <name>raftarium::Player</name>
    <message>
        <source>Playback stopped: this broke one of Raft&apos;s promises, %1.</source>
        <translation>Wiedergabe angehalten: Hier wurde ein Versprechen von Raft gebrochen, %1.</translation>
    </message>
    <message>
        <source>Nothing is scheduled: trigger an election timeout, or submit a command.</source>
        <translation>Es steht nichts an: Löse einen Wahl-Timeout aus oder sende einen Befehl.</translation>
    </message>
    <message>
        <source>This is the beginning.</source>
        <translation>Das ist der Anfang.</translation>
    </message>
    <message>
        <source>No interesting event ahead: only heartbeats, or nothing at all.</source>
        <translation>Es kommt kein interessantes Ereignis mehr: nur Heartbeats oder gar nichts.</translation>
    </message>
    <message>
        <source>One of your servers has not answered yet.</source>
        <translation>Einer deiner Server hat noch nicht geantwortet.</translation>
    </message>
    <message>
        <source>The recording ends here; “Go on live” starts your servers again.</source>
        <translation>Hier endet die Aufzeichnung; „Live fortsetzen“ startet deine Server wieder.</translation>
    </message>
</context>
<context>
    <name>raftarium::PresentationCommands</name>
    <message>
        <source>Present</source>
        <translation>Präsentieren</translation>
    </message>
    <message>
        <source>Bookmark…</source>
        <translation>Lesezeichen…</translation>
    </message>
    <message>
        <source>Remove bookmark</source>
        <translation>Lesezeichen entfernen</translation>
    </message>
    <message>
        <source>Previous bookmark</source>
        <translation>Voriges Lesezeichen</translation>
    </message>
    <message>
        <source>Hide the future</source>
        <translation>Zukunft verbergen</translation>
    </message>
    <message>
        <source>Shows nothing beyond the present moment, so that you can ask a class what comes next</source>
        <translation>Zeigt nichts, was nach dem jetzigen Moment kommt; so kannst du eine Klasse fragen, wie es weitergeht</translation>
    </message>
    <message>
        <source>Start presentation</source>
        <translation>Präsentation starten</translation>
    </message>
    <message>
        <source>Present on screen</source>
        <translation>Auf Bildschirm präsentieren</translation>
    </message>
    <message>
        <source>Black screen</source>
        <translation>Schwarzer Bildschirm</translation>
    </message>
    <message>
        <source>Show logs in the presentation</source>
        <translation>Logs in der Präsentation zeigen</translation>
    </message>
    <message>
        <source>There is no bookmark at this moment.</source>
        <translation>Dieser Moment hat kein Lesezeichen.</translation>
    </message>
    <message>
        <source>There is no later bookmark.</source>
        <translation>Danach kommt kein Lesezeichen mehr.</translation>
    </message>
    <message>
        <source>There is no earlier bookmark.</source>
        <translation>Davor gibt es kein Lesezeichen.</translation>
    </message>
    <message>
        <source>No more captions</source>
        <translation>Es kommt kein Bildtext mehr</translation>
    </message>
    <message>
        <source>Next (Page Down): %1</source>
        <translation>Weiter (Bild ab): %1</translation>
    </message>
    <message>
        <source>There is no presentation; F5 starts one.</source>
        <translation>Es läuft keine Präsentation; F5 startet eine.</translation>
    </message>
    <message>
        <source>%1, %2 × %3</source>
        <translation>%1, %2 × %3</translation>
    </message>
    <message>
        <source>Next bookmark, or back to the main branch</source>
        <translation>Nächstes Lesezeichen, oder zurück zum Hauptzweig</translation>
    </message>
    <message>
        <source>Page Down: back to the main branch</source>
        <translation>Bild ab: zurück zum Hauptzweig</translation>
    </message>
    <message>
        <source>%1, %2 min</source>
        <extracomment>The time of day, and for how many minutes the presentation has run</extracomment>
        <translation>%1, %2 min</translation>
    </message>
    <message>
        <source>Black screen (.)</source>
        <translation>Bildschirm schwarz (.)</translation>
    </message>
    <message>
        <source>Future hidden (K)</source>
        <translation>Zukunft verborgen (K)</translation>
    </message>
    <message>
        <source>Show your notes</source>
        <translation>Eigene Notizen zeigen</translation>
    </message>
    <message>
        <source>There are no notes for this moment. B adds some.</source>
        <translation>Für diesen Moment gibt es keine Notizen. B fügt welche hinzu.</translation>
    </message>
</context>
<context>
    <name>raftarium::PresentationWindow</name>
    <message>
        <source>Raftarium: presentation</source>
        <translation>Raftarium: Präsentation</translation>
    </message>
</context>
<context>
    <name>raftarium::PresetBox</name>
    <message>
        <source>custom</source>
        <translation>wie unten</translation>
    </message>
</context>
<context>
    <name>raftarium::ProtocolFields</name>
    <message>
        <source>A new leader appends a no-op (§8)</source>
        <translation>Ein neuer Leader hängt ein No-op an (§8)</translation>
    </message>
    <message>
        <source>Refusals let nextIndex skip whole terms (§5.3)</source>
        <translation>Nach Ablehnungen überspringt nextIndex ganze Terme (§5.3)</translation>
    </message>
    <message>
        <source>Servers that hear from a leader ignore RequestVote (§6)</source>
        <translation>Wer von einem Leader hört, ignoriert RequestVote (§6)</translation>
    </message>
    <message>
        <source>Ask before an election (PreVote, D 9.6)</source>
        <translation>Vor einer Wahl nachfragen (PreVote, D 9.6)</translation>
    </message>
    <message>
        <source>A leader without a majority steps down (CheckQuorum, D 6.2)</source>
        <translation>Ein Leader, der keine Mehrheit hört, tritt zurück (D 6.2)</translation>
    </message>
    <message>
        <source>A leader can transfer its leadership (D 3.10)</source>
        <translation>Ein Leader kann die Führung übergeben (D 3.10)</translation>
    </message>
    <message>
        <source>Reads without log entries (ReadIndex, §8, D 6.4)</source>
        <translation>Lesen ohne Log-Einträge (ReadIndex, §8, D 6.4)</translation>
    </message>
    <message>
        <source>Leaders answer reads by lease (D 6.4.1)</source>
        <translation>Leader lesen per Lease (D 6.4.1)</translation>
    </message>
    <message>
        <source>Clients number and retry their commands (§8)</source>
        <translation>Clients nummerieren und wiederholen ihre Befehle (§8)</translation>
    </message>
    <message>
        <source>Membership changes by joint consensus (§6)</source>
        <translation>Server kommen und gehen per Joint Consensus (§6)</translation>
    </message>
    <message>
        <source>Membership changes one server at a time (D 4.1)</source>
        <translation>Server kommen und gehen einzeln (D 4.1)</translation>
    </message>
    <message>
        <source>Servers of higher priority campaign first</source>
        <translation>Server mit höherer Priorität kandidieren zuerst</translation>
    </message>
    <message>
        <source>Configurations take effect when applied</source>
        <translation>Konfigurationen gelten erst, wenn sie angewendet sind</translation>
    </message>
    <message>
        <source>Leaders replicate while writing to disk (D 10.2.1)</source>
        <translation>Leader senden, bevor sie selbst fertig geschrieben haben (D 10.2.1)</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>Entries per message, at most</source>
        <translation>Einträge je Nachricht, höchstens</translation>
    </message>
    <message>
        <source>Pipelining: messages in flight (D 10.2.2)</source>
        <translation>Pipelining: Nachrichten zugleich (D 10.2.2)</translation>
    </message>
    <message>
        <source>Batching: entries per message (D 10.2.2)</source>
        <translation>Batching: Einträge je Nachricht (D 10.2.2)</translation>
    </message>
    <message>
        <source>Entry bytes per message</source>
        <translation>Einträge je Nachricht, in Byte</translation>
    </message>
    <message>
        <source>Bytes in flight to a follower</source>
        <translation>Unterwegs zu einem Follower, in Byte</translation>
    </message>
    <message>
        <source>Uncommitted entries, at most</source>
        <translation>Nicht committete Einträge, höchstens</translation>
    </message>
    <message>
        <source>Snapshots replace old entries (§7)</source>
        <translation>Snapshots ersetzen alte Einträge (§7)</translation>
    </message>
    <message>
        <source>when told to</source>
        <translation>auf Anweisung</translation>
    </message>
    <message>
        <source>Snapshot after this many entries</source>
        <translation>Snapshot nach so vielen Einträgen</translation>
    </message>
    <message>
        <source>Snapshot bytes per message</source>
        <translation>Snapshot-Teil je Nachricht, in Byte</translation>
    </message>
    <message>
        <source>A leader whose disk is full steps down</source>
        <translation>Ein Leader mit voller Platte tritt zurück</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>Old entries kept after a snapshot</source>
        <translation>Einträge, die hinter einem Snapshot bleiben</translation>
    </message>
    <message>
        <source>This can only be set for all servers.</source>
        <translation>Das ist auf allen Servern gleich.</translation>
    </message>
</context>
<context>
    <name>raftarium::RulePageView</name>
    <message numerus="yes">
        <source>%1 %n times so far.</source>
        <extracomment>A rule of the paper, and how often it has acted</extracomment>
        <translation>
            <numerusform>%1 Bisher %n-mal.</numerusform>
            <numerusform>%1 Bisher %n-mal.</numerusform>
        </translation>
    </message>
    <message>
        <source>Click to go to the event that wrote it.</source>
        <translation>Ein Klick springt zum Ereignis, das den Wert geschrieben hat.</translation>
    </message>
    <message>
        <source>Next use</source>
        <translation>Zum nächsten Ereignis mit dieser Regel</translation>
    </message>
    <message>
        <source>%1, %2. Click to go to its next use; its menu has the lesson.</source>
        <translation>%1, %2. Ein Klick springt zum nächsten Ereignis mit dieser Regel; im Menü steht die Lektion dazu.</translation>
    </message>
</context>
<context>
    <name>raftarium::RulesPanel</name>
    <message>
        <source>Figure 2</source>
        <translation>Abbildung 2</translation>
    </message>
    <message>
        <source>click a rule for its next use</source>
        <translation>ein Klick springt zum nächsten Ereignis mit der Regel</translation>
    </message>
</context>
<context>
    <name>raftarium::SafetyPanel</name>
    <message>
        <source>Run with the rule</source>
        <translation>Mit der Regel wiederholen</translation>
    </message>
    <message>
        <source>Branches off from before the rule was left out, and repeats the later actions</source>
        <translation>Zweigt dort ab, wo die Regel noch galt, und wiederholt, was danach getan wurde</translation>
    </message>
    <message>
        <source>No violation found in %L1 events, but not all answers could be checked</source>
        <translation>In %L1 Ereignissen ist keine Verletzung bekannt, aber nicht alle Antworten ließen sich prüfen</translation>
    </message>
    <message>
        <source>All hold after each of %L1 events</source>
        <translation>Alle gelten, geprüft nach jedem der %L1 Ereignisse</translation>
    </message>
    <message>
        <source>No rule is left out here.</source>
        <translation>Hier fehlt keine Regel.</translation>
    </message>
    <message>
        <source>Left out here: %1.</source>
        <translation>Hier weggelassen: %1.</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>verletzt</translation>
    </message>
    <message>
        <source>holds so far</source>
        <translation>gilt bisher</translation>
    </message>
    <message>
        <source>A line like this, printed after every change, says everything about a server:</source>
        <translation>Eine solche Zeile nach jeder Änderung sagt alles über einen Server:</translation>
    </message>
    <message>
        <source>No wrong step in what the lines show</source>
        <translation>Kein falscher Schritt in dem, was die Zeilen sagen</translation>
    </message>
    <message numerus="yes">
        <source>%n wrong steps</source>
        <translation>
            <numerusform>%n falscher Schritt</numerusform>
            <numerusform>%n falsche Schritte</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::Session</name>
    <message>
        <source>You are on “%2” now; the old future is kept in “%1”.</source>
        <translation>Du bist jetzt auf „%2“; die alte Zukunft bleibt in „%1“ erhalten.</translation>
    </message>
    <message>
        <source>rerun %1</source>
        <translation>von vorn %1</translation>
    </message>
    <message>
        <source>with the rule</source>
        <translation>mit der Regel</translation>
    </message>
    <message>
        <source>with the rule %1</source>
        <translation>mit der Regel %1</translation>
    </message>
    <message>
        <source>Here every rule is followed; the other future is kept in “%1”. V shows both.</source>
        <translation>Hier gelten alle Regeln; die andere Zukunft bleibt in „%1“ erhalten. V zeigt beide.</translation>
    </message>
    <message>
        <source>It has been this way from the beginning.</source>
        <translation>Das war von Anfang an so.</translation>
    </message>
    <message>
        <source>This rule is not used within the next %L1 events.</source>
        <translation>Diese Regel kommt in den nächsten %L1 Ereignissen nicht vor.</translation>
    </message>
    <message>
        <source>You are on “%1” now.</source>
        <translation>Du bist jetzt auf „%1“.</translation>
    </message>
    <message>
        <source>“%1” is the first branch; it cannot be removed.</source>
        <translation>„%1“ ist der erste Zweig; er lässt sich nicht entfernen.</translation>
    </message>
    <message>
        <source>“%1” is removed; Edit → Restore brings it back.</source>
        <translation>„%1“ ist entfernt; Bearbeiten → Wiederherstellen holt den Zweig zurück.</translation>
    </message>
    <message>
        <source>“%1” is restored.</source>
        <translation>„%1“ ist wiederhergestellt.</translation>
    </message>
    <message>
        <source>You are on “%1” now; Page Down goes back to the main branch.</source>
        <translation>Du bist jetzt auf „%1“; Bild ab führt zum Hauptzweig zurück.</translation>
    </message>
    <message>
        <source>Undone: %1.</source>
        <translation>Rückgängig gemacht: %1.</translation>
    </message>
    <message>
        <source>Redone: %1.</source>
        <translation>Wiederholt: %1.</translation>
    </message>
    <message>
        <source>You are back where you left the main branch.</source>
        <translation>Du bist wieder da, wo du den Hauptzweig verlassen hast.</translation>
    </message>
    <message>
        <source>This is the main branch now; the previous one is kept in “%1”.</source>
        <translation>Das ist jetzt der Hauptzweig; der vorige steht in „%1“.</translation>
    </message>
    <message>
        <source>These servers keep their own time; go to the end of the run to act.</source>
        <translation>Diese Server haben ihre eigene Zeit; geh ans Ende des Laufs, um einzugreifen.</translation>
    </message>
</context>
<context>
    <name>raftarium::SpaceTimePanel</name>
    <message>
        <source>scroll to zoom · click to go there</source>
        <translation>das Mausrad zoomt · ein Klick springt dorthin</translation>
    </message>
    <message>
        <source>Filter: S1, term 2, RequestVote, x=3</source>
        <translation>Filter: S1, Term 2, RequestVote, x=3</translation>
    </message>
    <message>
        <source>Filter the messages and events</source>
        <translation>Nachrichten und Ereignisse filtern</translation>
    </message>
    <message>
        <source>Causal order</source>
        <translation>Kausale Ordnung</translation>
    </message>
    <message>
        <source>Collapse idle time</source>
        <translation>Leerlauf nimmt keinen Platz ein</translation>
    </message>
</context>
<context>
    <name>raftarium::SpaceTimeView</name>
    <message>
        <source>Space-time diagram</source>
        <translation>Raum-Zeit-Diagramm</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>A time, and what happened then</extracomment>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>raftarium::StageView</name>
    <message>
        <source>Stage</source>
        <translation>Bühne</translation>
    </message>
    <message>
        <source>Draw a line between the servers to separate, or a loop around some; Esc cancels.</source>
        <translation>Zieh eine Linie zwischen die Server, die du trennen willst, oder eine Schleife um einige; Esc bricht ab.</translation>
    </message>
    <message>
        <source>That line separates nothing: all servers are on the same side of it.</source>
        <translation>Diese Linie trennt niemanden: Alle Server liegen auf derselben Seite.</translation>
    </message>
</context>
<context>
    <name>raftarium::TestPanel</name>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Show me on my servers</source>
        <translation>Auf meinen Servern zeigen</translation>
    </message>
    <message>
        <source>Compare with a correct Raft</source>
        <translation>Mit einem korrekten Raft vergleichen</translation>
    </message>
    <message>
        <source>Situations</source>
        <translation>Situationen</translation>
    </message>
    <message>
        <source>In continuous integration</source>
        <translation>In der Continuous Integration</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Save the report…</source>
        <translation>Bericht speichern…</translation>
    </message>
    <message numerus="yes">
        <source>Testing: %n situations played so far</source>
        <translation>
            <numerusform>Der Test läuft: bisher %n Situation gespielt</numerusform>
            <numerusform>Der Test läuft: bisher %n Situationen gespielt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All %n situations went as in Raft</source>
        <translation>
            <numerusform>%n Situation verlief wie in Raft</numerusform>
            <numerusform>Alle %n Situationen verliefen wie in Raft</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 situations went as in Raft, %3 did not</source>
        <translation>%1 von %2 Situationen verliefen wie in Raft, %3 nicht</translation>
    </message>
    <message>
        <source>Random faults have found a failure.</source>
        <translation>Zufällige Störungen haben einen Fehler gezeigt.</translation>
    </message>
    <message numerus="yes">
        <source>Random faults go on: %n runs so far.</source>
        <translation>
            <numerusform>Weiter mit zufälligen Störungen: bisher %n Lauf.</numerusform>
            <numerusform>Weiter mit zufälligen Störungen: bisher %n Läufe.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Random faults: %n runs.</source>
        <translation>
            <numerusform>Zufällige Störungen: %n Lauf.</numerusform>
            <numerusform>Zufällige Störungen: %n Läufe.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more were not played; most need membership changes, snapshots, reads or pre-votes.</source>
        <translation>
            <numerusform>%n weitere wurde nicht gespielt; die meisten brauchen Konfigurationswechsel, Snapshots, Lesezugriffe oder PreVote.</numerusform>
            <numerusform>%n weitere wurden nicht gespielt; die meisten brauchen Konfigurationswechsel, Snapshots, Lesezugriffe oder PreVote.</numerusform>
        </translation>
    </message>
    <message>
        <source>A server&apos;s process has ended</source>
        <translation>Der Prozess eines Servers ist beendet</translation>
    </message>
    <message>
        <source>Your servers are put into the situations of the paper. A situation fails only at a step that no correct Raft could take, a broken promise, or a cluster that gets nowhere although all of it works.</source>
        <translation>Deine Server werden in die Situationen des Papers gebracht. Eine Situation scheitert nur an einem Schritt, den kein korrektes Raft tun könnte, an einem gebrochenen Versprechen oder an einem Cluster, der nicht vorankommt, obwohl alles funktioniert.</translation>
    </message>
    <message>
        <source>Also in “%1”</source>
        <translation>Auch in „%1“</translation>
    </message>
    <message>
        <source>Avoided: %1</source>
        <translation>Vermieden: %1</translation>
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
        <translation>bis</translation>
    </message>
</context>
<context>
    <name>raftarium::TimelineView</name>
    <message>
        <source>Timeline</source>
        <translation>Zeitleiste</translation>
    </message>
</context>
<context>
    <name>raftarium::TimingFields</name>
    <message>
        <source>Election timeout</source>
        <translation>Wahl-Timeout</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>Heartbeat alle</translation>
    </message>
    <message>
        <source>One-way latency</source>
        <translation>Latenz je Richtung</translation>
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
        <translation>automatisch</translation>
    </message>
    <message>
        <source>manual</source>
        <translation>manuell</translation>
    </message>
    <message>
        <source>Broadcast time %1 ≪ election timeout %2–%3</source>
        <translation>Eine Antwort dauert %1 ≪ Wahl-Timeout %2–%3</translation>
    </message>
    <message>
        <source>%1 ≪ time between failures %2 (§5.6)</source>
        <translation>%1 ≪ jeder Server fällt alle %2 aus (§5.6)</translation>
    </message>
    <message>
        <source>%1; random failures are off (§5.6)</source>
        <translation>%1; kein Server fällt zufällig aus (§5.6)</translation>
    </message>
    <message>
        <source>Expect a stable leader.</source>
        <translation>Ein stabiler Leader ist zu erwarten.</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>Timer</translation>
    </message>
    <message>
        <source>Election timers</source>
        <translation>Wahltimer</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>Wahl-Timeout</translation>
    </message>
    <message>
        <source>Align</source>
        <translation>Angleichen</translation>
    </message>
    <message>
        <source>Spread</source>
        <translation>Staffeln</translation>
    </message>
    <message>
        <source>All election timers</source>
        <translation>Alle Wahltimer</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>Heartbeats</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>Heartbeat alle</translation>
    </message>
    <message>
        <source>Network and disks</source>
        <translation>Netz und Platten</translation>
    </message>
    <message>
        <source>One-way latency</source>
        <translation>Latenz je Richtung</translation>
    </message>
    <message>
        <source>Messages lost</source>
        <translation>Verlorene Nachrichten</translation>
    </message>
    <message>
        <source>Messages duplicated</source>
        <translation>Doppelte Nachrichten</translation>
    </message>
    <message>
        <source>Disk write time</source>
        <translation>Schreiben auf die Platte</translation>
    </message>
    <message>
        <source>Client load</source>
        <translation>Anfragen der Clients</translation>
    </message>
    <message>
        <source>Random faults</source>
        <translation>Zufällige Störungen</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>Voreinstellung</translation>
    </message>
</context>
<context>
    <name>raftarium::TopBar</name>
    <message>
        <source>Menus</source>
        <translation>Menüs</translation>
    </message>
    <message>
        <source>Menus (F10)</source>
        <translation>Menüs (F10)</translation>
    </message>
</context>
<context>
    <name>raftarium::TransportBar</name>
    <message>
        <source>on hold</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>How fast logical time passes, from 1/500 to 100 times real time</source>
        <translation>Wie schnell die logische Zeit vergeht, von 1/500 bis zum 100-Fachen der Echtzeit</translation>
    </message>
    <message>
        <source>event %1 of %2</source>
        <translation>Ereignis %1 von %2</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>Ereignis %1</translation>
    </message>
    <message>
        <source>%1, actual %2</source>
        <translation>%1, erreicht %2</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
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
        <translation>Laufen bis …</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>At %1: %2.</source>
        <translation>Bei %1: %2.</translation>
    </message>
    <message>
        <source>any message</source>
        <translation>beliebige Nachricht</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>Bis</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>To</source>
        <translation>An</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Give up after</source>
        <translation>Aufgeben nach</translation>
    </message>
    <message>
        <source>Logical time from now on</source>
        <translation>Logische Zeit ab jetzt</translation>
    </message>
    <message>
        <source>any server</source>
        <translation>beliebiger Server</translation>
    </message>
    <message>
        <source>The run continues until %1.</source>
        <translation>Der Lauf geht weiter, bis gilt: %1.</translation>
    </message>
    <message>
        <source>That is already true; the run continues to the next time.</source>
        <translation>Das gilt schon; der Lauf geht bis zum nächsten Mal weiter.</translation>
    </message>
    <message>
        <source>Stopped; the run is back where it was.</source>
        <translation>Abgebrochen; der Lauf ist wieder da, wo er war.</translation>
    </message>
    <message>
        <source>Running: %1, event %2.</source>
        <translation>Läuft: %1, Ereignis %2.</translation>
    </message>
    <message>
        <source>The run is back where it was.</source>
        <translation>Der Lauf ist wieder da, wo er war.</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>Index</translation>
    </message>
    <message>
        <source>That is already true.</source>
        <translation>Das gilt schon.</translation>
    </message>
</context>
<context>
    <name>raftarium::UntilRun</name>
    <message>
        <source>The run was changed in the meantime.</source>
        <translation>Der Lauf wurde inzwischen geändert.</translation>
    </message>
</context>
<context>
    <name>raftarium::WeatherFields</name>
    <message>
        <source>custom</source>
        <translation>wie unten</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>Vorgabe</translation>
    </message>
    <message>
        <source> per minute</source>
        <translation> pro Minute</translation>
    </message>
    <message>
        <source>Crashes</source>
        <translation>Abstürze</translation>
    </message>
    <message>
        <source>Cut links</source>
        <translation>Getrennte Verbindungen</translation>
    </message>
    <message>
        <source>Lost messages</source>
        <translation>Verlorene Nachrichten</translation>
    </message>
    <message>
        <source>Pauses</source>
        <translation>Eingefrorene Server</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>Repaired after about</source>
        <translation>Behoben nach etwa</translation>
    </message>
</context>
<context>
    <name>raftarium::WelcomePage</name>
    <message>
        <source>Categories</source>
        <translation>Was es gibt</translation>
    </message>
    <message>
        <source>Search in titles, words and captions</source>
        <translation>In Titeln, Begriffen und Bildtexten suchen</translation>
    </message>
    <message>
        <source>Open as a lesson</source>
        <translation>Als Lektion</translation>
    </message>
    <message numerus="yes">
        <source>about %n minute(s)</source>
        <translation>
            <numerusform>etwa %n Minute</numerusform>
            <numerusform>etwa %n Minuten</numerusform>
        </translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Continue: %1</source>
        <translation>Weiter mit: %1</translation>
    </message>
    <message>
        <source>New cluster…</source>
        <translation>Neuer Cluster…</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>Öffnen…</translation>
    </message>
    <message>
        <source>Learn</source>
        <translation>Lernen</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>Lektionen</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>For a class</source>
        <translation>Für den Unterricht</translation>
    </message>
    <message>
        <source>Scenarios</source>
        <translation>Szenarien</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Recent</source>
        <translation>Zuletzt geöffnet</translation>
    </message>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>%n gefunden</numerusform>
            <numerusform>%n gefunden</numerusform>
        </translation>
    </message>
    <message>
        <source>All scenarios</source>
        <translation>Alle Szenarien</translation>
    </message>
    <message>
        <source>Open ⏎</source>
        <translation>Öffnen ⏎</translation>
    </message>
    <message>
        <source>Continue ⏎</source>
        <translation>Weiter ⏎</translation>
    </message>
    <message>
        <source>Start ⏎</source>
        <translation>Beginnen ⏎</translation>
    </message>
    <message>
        <source>The plan&apos;s questions, one after another. F5 shows them on the projector, Enter shows the answers.</source>
        <translation>Die Fragen, eine nach der anderen. F5 zeigt sie auf dem Beamer, die Eingabetaste zeigt die Antworten.</translation>
    </message>
    <message>
        <source>Start again ⏎</source>
        <translation>Noch einmal ⏎</translation>
    </message>
    <message>
        <source>Raft paper, %1</source>
        <translation>Raft-Paper, %1</translation>
    </message>
    <message>
        <source>Challenges</source>
        <translation>Herausforderungen</translation>
    </message>
    <message>
        <source>Raft in five minutes</source>
        <translation>Raft in fünf Minuten</translation>
    </message>
    <message>
        <source>Lesson %1</source>
        <translation>Lektion %1</translation>
    </message>
</context>
<context>
    <name>raftarium::WhyPanel</name>
    <message>
        <source>The chosen message, if it arrived now: %1</source>
        <translation>Wenn die ausgewählte Nachricht jetzt ankäme: %1</translation>
    </message>
    <message>
        <source>The chosen message cannot arrive now: %1</source>
        <translation>Die ausgewählte Nachricht kann jetzt nicht ankommen: %1</translation>
    </message>
    <message>
        <source>Nothing has happened yet. Press Space to play, or Right for the first event.</source>
        <translation>Noch ist nichts passiert. Die Leertaste spielt ab, → zeigt das erste Ereignis.</translation>
    </message>
    <message>
        <source>← %1, at %2</source>
        <translation>← %1, bei %2</translation>
    </message>
    <message>
        <source>→ %1, at %2</source>
        <translation>→ %1, bei %2</translation>
    </message>
    <message>
        <source>← because %1, at %2</source>
        <translation>← Grund: %1, bei %2</translation>
    </message>
    <message>
        <source>→ leads to %1, at %2</source>
        <translation>→ Folge: %1, bei %2</translation>
    </message>
    <message>
        <source>Entry %1 of %2: %3</source>
        <translation>Eintrag %1 von %2: %3</translation>
    </message>
</context>
<context>
    <name>scenarios</name>
    <message>
        <source>Skipping whole terms</source>
        <translation>Ganze Terme überspringen</translation>
    </message>
    <message>
        <source>S2 holds eight entries of a term that S1 never saw. With accelerated back-off the leader finds the last common entry at once (§5.3).</source>
        <translation>S2 hat acht Einträge aus einem Term, den S1 nie gesehen hat. Mit Accelerated Back-off findet der Leader den letzten gemeinsamen Eintrag auf Anhieb (§5.3).</translation>
    </message>
    <message>
        <source>S2&apos;s eight entries of term 3 are gone; none of them was committed</source>
        <translation>Die acht Einträge von S2 aus Term 3 sind weg; keiner davon war committet</translation>
    </message>
    <message>
        <source>How many acknowledgements it takes to commit</source>
        <translation>Wie viele Bestätigungen ein Commit braucht</translation>
    </message>
    <message>
        <source>Of five servers three must hold an entry. With one acknowledgement the leader waits, with two it commits (§5.3).</source>
        <translation>Von fünf Servern müssen drei einen Eintrag haben. Nach einer Bestätigung wartet der Leader noch, nach zwei committet er (§5.3).</translation>
    </message>
    <message>
        <source>On two of five servers: not committed</source>
        <translation>Auf zwei von fünf Servern: nicht committet</translation>
    </message>
    <message>
        <source>On three of five servers: committed</source>
        <translation>Auf drei von fünf Servern: committet</translation>
    </message>
    <message>
        <source>A server joins</source>
        <translation>Ein Server kommt hinzu</translation>
    </message>
    <message>
        <source>S4 is added to three servers (dissertation, section 4): it catches up as a learner, and only then votes.</source>
        <translation>S4 kommt zu drei Servern hinzu (Dissertation, Kapitel 4): Er holt als Learner auf und stimmt erst danach mit ab.</translation>
    </message>
    <message>
        <source>S4 is a learner</source>
        <translation>S4 ist Learner</translation>
    </message>
    <message>
        <source>S4 has caught up and votes</source>
        <translation>S4 hat aufgeholt und stimmt mit ab</translation>
    </message>
    <message>
        <source>Removed and added again</source>
        <translation>Entfernt und wieder hinzugefügt</translation>
    </message>
    <message>
        <source>S3 holds an entry; then it is removed, loses its disk, and is added again under its old name. An answer from before its removal arrives late. If S1 counted it, S1 would consider an entry replicated that S3 no longer holds.</source>
        <translation>S3 hat einen Eintrag; dann wird er entfernt, verliert seine Platte und kommt unter dem alten Namen wieder hinzu. Eine Antwort von ihm aus der Zeit vor dem Entfernen trifft verspätet ein. Würde S1 sie zählen, hielte er einen Eintrag für repliziert, den S3 nicht mehr hat.</translation>
    </message>
    <message>
        <source>S3 has acknowledged the command; its answer will take a long time</source>
        <translation>S3 hat den Befehl bestätigt; die Antwort wird lange brauchen</translation>
    </message>
    <message>
        <source>S3 was removed and has lost its disk</source>
        <translation>S3 wurde entfernt und hat seine Platte verloren</translation>
    </message>
    <message>
        <source>S3 is added again, as a learner, and has heard nothing yet</source>
        <translation>S3 ist wieder dabei, als Learner, und hat noch nichts gehört</translation>
    </message>
    <message>
        <source>The late answer is from before S3&apos;s removal: S1 ignores it</source>
        <translation>Die späte Antwort stammt aus dem früheren Leben von S3: S1 ignoriert sie</translation>
    </message>
    <message>
        <source>Timers that run out together</source>
        <translation>Timer, die gleichzeitig ablaufen</translation>
    </message>
    <message>
        <source>Fixed, equal timeouts would split the vote again and again; here all timers run out at one moment, and randomized timeouts settle it afterwards (§5.2).</source>
        <translation>Mit festen, gleichen Timeouts gäbe es immer wieder ein Stimmenpatt. Hier laufen alle Timer im selben Moment ab, und danach bringen zufällige Timeouts die Entscheidung (§5.2).</translation>
    </message>
    <message>
        <source>All five campaign for term 1, and each votes for itself</source>
        <translation>Alle fünf kandidieren für Term 1, und jeder stimmt für sich selbst</translation>
    </message>
    <message>
        <source>With new random timeouts, one of them was first</source>
        <translation>Die Timeouts sind neu gezogen, und ein Server war zuerst dran</translation>
    </message>
    <message>
        <source>There is a leader, and all five hold a client&apos;s command</source>
        <translation>Er ist Leader, und alle fünf haben den Befehl eines Clients</translation>
    </message>
    <message>
        <source>A candidate that is behind cannot win</source>
        <translation>Ein Kandidat im Rückstand kann nicht gewinnen</translation>
    </message>
    <message>
        <source>S3 missed an entry. Its higher term deposes S1, but nobody votes for it: its log is not up to date (§5.4.1).</source>
        <translation>S3 fehlt ein Eintrag. Sein höherer Term setzt S1 ab, aber niemand stimmt für ihn: Sein Log ist nicht aktuell genug (§5.4.1).</translation>
    </message>
    <message>
        <source>All are in term 2, and there is no leader</source>
        <translation>Alle sind in Term 2, und keiner ist Leader</translation>
    </message>
    <message>
        <source>A new leader picks up where the old one left off</source>
        <translation>Ein neuer Leader macht weiter, wo der alte aufgehört hat</translation>
    </message>
    <message>
        <source>S1 commits a command in term 1, S2 another in term 2; both logs are the same (§5.3).</source>
        <translation>S1 committet in Term 1 einen Befehl, S2 in Term 2 einen weiteren; beide Logs sind gleich (§5.3).</translation>
    </message>
    <message>
        <source>S2 holds every committed entry, so it could win</source>
        <translation>S2 hat alle committeten Einträge, also konnte er gewinnen</translation>
    </message>
    <message>
        <source>A leader without a majority steps down</source>
        <translation>Ein Leader, der keine Mehrheit hört, gibt auf</translation>
    </message>
    <message>
        <source>S1 is cut off with its clients. After an election timeout without answers from a majority it steps down, so that they look for another leader (dissertation, section 6.2).</source>
        <translation>S1 ist mit seinen Clients abgeschnitten. Antwortet ihm während eines ganzen Wahl-Timeouts keine Mehrheit, tritt er zurück, damit sich die Clients einen anderen Leader suchen (Dissertation, Abschnitt 6.2).</translation>
    </message>
    <message>
        <source>S1 and S3 both lead, in terms 1 and 2</source>
        <translation>S1 führt noch Term 1, S3 schon Term 2</translation>
    </message>
    <message>
        <source>S1 has not heard from a majority for 150 ms and steps down</source>
        <translation>S1 hat 150 ms lang keine Mehrheit gehört und gibt auf</translation>
    </message>
    <message>
        <source>A configuration that takes effect when applied</source>
        <translation>Eine Konfiguration gilt erst, wenn sie angewendet ist</translation>
    </message>
    <message>
        <source>In the paper a server uses the newest configuration in its log, committed or not. With this option a server waits until it has applied the configuration, and a leader refuses another change until then.</source>
        <translation>Im Paper benutzt ein Server die neueste Konfiguration in seinem Log, ob committet oder nicht. Mit dieser Option wartet er, bis er sie angewendet hat, und ein Leader lehnt bis dahin jede weitere Änderung ab.</translation>
    </message>
    <message>
        <source>S4 is to be a learner first: index 2 of S1&apos;s log says so, but is not in force yet</source>
        <translation>Zuerst soll S4 lernen: Das steht an Index 2 im Log von S1 und gilt noch nicht</translation>
    </message>
    <message>
        <source>S4 has caught up; next, index 3 makes it a voter</source>
        <translation>S4 hat aufgeholt; als Nächstes sagt Index 3, dass er mit abstimmt</translation>
    </message>
    <message>
        <source>Index 3 is in the logs, but S4 is not a voter yet: no server has applied it</source>
        <translation>Index 3 steht in den Logs, aber niemand hat ihn angewendet: S4 stimmt noch nicht mit ab</translation>
    </message>
    <message>
        <source>Committed and applied everywhere: from now on S4 votes</source>
        <translation>Überall committet und angewendet: Ab jetzt stimmt S4 mit ab</translation>
    </message>
    <message>
        <source>S1 cannot commit S4&apos;s removal, so S4 still counts; and another change is refused</source>
        <translation>S1 kann nicht committen, dass S4 geht: S4 zählt noch, und eine weitere Änderung wird abgelehnt</translation>
    </message>
    <message>
        <source>Three of the four voters hold it: it is committed, and only now does S4 stop counting</source>
        <translation>Drei der vier Wähler haben den Eintrag: Er ist committet, und erst jetzt zählt S4 nicht mehr</translation>
    </message>
    <message>
        <source>A deaf leader, with CheckQuorum</source>
        <translation>Ein tauber Leader, mit CheckQuorum</translation>
    </message>
    <message>
        <source>S1 hears no majority and steps down; another server leads and commits what had been waiting (dissertation, section 6.2). But S1, still deaf, hears no leader either: it campaigns again and again, and its higher terms depose one leader after another.</source>
        <translation>S1 hört keine Mehrheit und tritt zurück; ein anderer Server wird Leader und committet, was noch offen war (Dissertation, Abschnitt 6.2). Aber S1 ist noch immer taub und hört auch keinen Leader: Er kandidiert immer wieder, und seine höheren Terme setzen einen Leader nach dem anderen ab.</translation>
    </message>
    <message>
        <source>S1 leads and has gone deaf: what it sends arrives, and no answer comes back</source>
        <translation>S1 ist Leader und taub geworden: Was er sendet, kommt an, aber keine Antwort kommt zurück</translation>
    </message>
    <message>
        <source>S3 leads term 2 and has committed the command</source>
        <translation>S3 ist Leader in Term 2 und hat den Befehl committet</translation>
    </message>
    <message>
        <source>S1 hears no leader and campaigns; its term 3 deposes S3</source>
        <translation>S1 hört keinen Leader und kandidiert; sein Term 3 setzt S3 ab</translation>
    </message>
    <message>
        <source>Two seconds after the links broke S1 has deposed three leaders, and still campaigns</source>
        <translation>Zwei Sekunden nach der Störung hat S1 drei Leader abgesetzt und kandidiert noch immer</translation>
    </message>
    <message>
        <source>A deaf leader, with CheckQuorum and PreVote</source>
        <translation>Ein tauber Leader, mit CheckQuorum und PreVote</translation>
    </message>
    <message>
        <source>S1 hears no majority and steps down. Then it asks before it campaigns; no answer reaches it, so its term stays the same, and it disrupts nothing. When it hears again, it follows (dissertation, sections 6.2 and 9.6).</source>
        <translation>S1 hört keine Mehrheit und tritt zurück. Danach fragt er, bevor er kandidiert; keine Antwort erreicht ihn, also bleibt sein Term gleich, und er stört niemanden. Sobald er wieder hört, folgt er dem Leader (Dissertation, Abschnitte 6.2 und 9.6).</translation>
    </message>
    <message>
        <source>Two seconds later S3 still leads; S1 asks and asks, and is still in term 1</source>
        <translation>Zwei Sekunden später ist S3 noch Leader; S1 fragt und fragt und ist noch in Term 1</translation>
    </message>
    <message>
        <source>S1 hears again, follows, and has the command</source>
        <translation>S1 hört wieder, folgt S3 und hat den Befehl</translation>
    </message>
    <message>
        <source>A deaf leader</source>
        <translation>Ein tauber Leader</translation>
    </message>
    <message>
        <source>What S1 sends arrives, but nothing that the others send reaches it. Its heartbeats keep them from campaigning, and without their answers it can commit nothing: the cluster stands still (§5.2, §5.3).</source>
        <translation>Was S1 sendet, kommt an, aber nichts, was die anderen senden, erreicht ihn. Seine Heartbeats halten sie davon ab zu kandidieren, und ohne ihre Antworten kann er nichts committen: Der Cluster steht still (§5.2, §5.3).</translation>
    </message>
    <message>
        <source>All three hold the command, but the answers to S1 are lost</source>
        <translation>Alle drei haben den Befehl, aber die Antworten an S1 gehen verloren</translation>
    </message>
    <message>
        <source>Two seconds later the command is on every server, and not committed</source>
        <translation>Zwei Sekunden später ist der Befehl auf allen Servern und nicht committet</translation>
    </message>
    <message>
        <source>Servers that hear from a leader ignore a disruptive server</source>
        <translation>Wer einen Leader hört, weist den Störer ab</translation>
    </message>
    <message>
        <source>The same as before, with leader stickiness (§6, last paragraph; dissertation, section 4.2.3): S2 and S3 have heard from S4 again when S1 asks for their votes, and S4 leads: all three ignore S1, and its removal is completed.</source>
        <translation>Wie zuvor, aber mit Leader Stickiness (§6, letzter Absatz; Dissertation, Abschnitt 4.2.3): S2 und S3 haben wieder von S4 gehört, als S1 sie um ihre Stimmen bittet, und S4 ist selbst Leader. Alle drei ignorieren S1, und er wird endgültig entfernt.</translation>
    </message>
    <message>
        <source>S4 leads S2, S3 and itself, but no server has heard from it yet</source>
        <translation>S4 führt S2, S3 und sich selbst, aber niemand hat davon gehört</translation>
    </message>
    <message>
        <source>S2 and S3 have promised their votes: S1 campaigns</source>
        <translation>S2 und S3 haben ihre Stimmen versprochen: S1 kandidiert</translation>
    </message>
    <message>
        <source>S4 leads and ignores S1</source>
        <translation>S4 ist Leader und ignoriert S1</translation>
    </message>
    <message>
        <source>S1 is removed, and has deposed nobody</source>
        <translation>S1 ist entfernt und hat niemanden abgesetzt</translation>
    </message>
    <message>
        <source>A server that is being removed disrupts the cluster</source>
        <translation>Ein Server stört, während er entfernt wird</translation>
    </message>
    <message>
        <source>S4 has removed S1 in its own log only. S1 no longer hears anything and asks first (PreVote), but its log is as good as anybody&apos;s: S2 and S3, who have not heard from S4 for a while either, promise their votes, and S4 is deposed (dissertation, figure 4.7). PreVote alone is not enough.</source>
        <translation>S4 hat S1 nur im eigenen Log entfernt. S1 hört nichts mehr und fragt zuerst (PreVote), aber sein Log ist so gut wie jedes andere: S2 und S3, die auch schon eine Weile nichts von S4 gehört haben, versprechen ihre Stimmen, und S4 wird abgesetzt (Dissertation, Abbildung 4.7). PreVote allein schützt nicht.</translation>
    </message>
    <message>
        <source>S1&apos;s higher term deposes S4, although the others had heard from S4 again</source>
        <translation>Der höhere Term von S1 setzt S4 ab, obwohl S4 wieder zu hören war</translation>
    </message>
    <message>
        <source>Election priorities</source>
        <translation>Wer Leader werden soll</translation>
    </message>
    <message>
        <source>When several timers run out together, the server with the highest priority campaigns; the others wait for another timeout, and then for the next lower priority. Priorities only delay, so there is a leader in the end, whichever servers are up.</source>
        <translation>Laufen die Timer mehrerer Server zugleich ab, kandidiert der mit der höchsten Priorität; die anderen warten bis zum nächsten Timeout und lassen dann der nächstniedrigeren Priorität den Vortritt. Prioritäten verzögern nur: Am Ende wird jemand Leader, wer auch immer da ist.</translation>
    </message>
    <message>
        <source>S1 and S2 have timed out, and leave the election to S3</source>
        <translation>Die Timer von S1 und S2 sind abgelaufen; beide lassen S3 den Vortritt</translation>
    </message>
    <message>
        <source>S3 leads, as it should</source>
        <translation>S3 ist Leader, wie es sein soll</translation>
    </message>
    <message>
        <source>Without S3 nobody campaigns in the first timeout</source>
        <translation>Ohne S3 kandidiert beim ersten Timeout niemand</translation>
    </message>
    <message>
        <source>In the second, S2 no longer waits for S3; S1 waits for S2</source>
        <translation>Beim zweiten wartet S2 nicht mehr auf S3; S1 wartet auf S2</translation>
    </message>
    <message>
        <source>S3 is back and follows: a priority deposes no leader</source>
        <translation>S3 ist zurück und folgt: Eine Priorität setzt niemanden ab</translation>
    </message>
    <message>
        <source>A voter with an empty log stalls the cluster</source>
        <translation>Ein Wähler mit leerem Log hält den Cluster auf</translation>
    </message>
    <message>
        <source>S4 votes although it holds nothing yet. When S3 fails, three of four are S1, S2 and S4, and no command is committed before S4 has the whole log (dissertation, figure 4.4). New servers therefore learn first.</source>
        <translation>S4 stimmt mit ab, obwohl er noch nichts hat. Fällt S3 aus, bleiben als Mehrheit (drei von vier) nur S1, S2 und S4, und kein Befehl wird committet, bevor S4 das ganze Log hat (Dissertation, Abbildung 4.4). Darum lernen neue Server zuerst.</translation>
    </message>
    <message>
        <source>S3 has stopped; S4&apos;s log is empty, and S4 votes</source>
        <translation>S3 ist angehalten; das Log von S4 ist leer, und S4 stimmt mit ab</translation>
    </message>
    <message>
        <source>S1 and S2 hold the command: two of four</source>
        <translation>S1 und S2 haben den Befehl: zwei von vier</translation>
    </message>
    <message>
        <source>S4 holds the whole log: only now is the command committed</source>
        <translation>S4 hat das ganze Log: Erst jetzt ist der Befehl committet</translation>
    </message>
    <message>
        <source>A command that is sent twice is executed once</source>
        <translation>Zweimal gesendet, einmal ausgeführt</translation>
    </message>
    <message>
        <source>The answer to a client&apos;s command is lost. The client cannot know whether it was executed and sends it again, with the same serial number. It is in the log twice, but the servers find its number among the session&apos;s answers and execute it once: the newer value that somebody else set meanwhile is kept (§8).</source>
        <translation>Die Antwort auf den Befehl eines Clients geht verloren. Der Client kann nicht wissen, ob der Befehl ausgeführt wurde, und sendet ihn noch einmal, mit derselben Nummer in seiner Sitzung. Der Befehl steht zweimal im Log, aber die Server finden seine Nummer unter den Antworten der Sitzung und führen ihn nur einmal aus: Der neuere Wert, den inzwischen jemand anders gesetzt hat, bleibt (§8).</translation>
    </message>
    <message>
        <source>S1 leads, and C1&apos;s session is in the log</source>
        <translation>S1 ist Leader, und die Sitzung von C1 steht im Log</translation>
    </message>
    <message>
        <source>C1&apos;s first command is about to arrive</source>
        <translation>Gleich trifft der erste Befehl von C1 ein</translation>
    </message>
    <message>
        <source>Somebody else has set k1 to 2</source>
        <translation>Jemand anders hat k1 auf 2 gesetzt</translation>
    </message>
    <message>
        <source>C1 has no answer and has sent the command again, with the same number</source>
        <translation>C1 hat keine Antwort und sendet den Befehl noch einmal, mit derselben Nummer</translation>
    </message>
    <message>
        <source>C1 has the stored answer, and k1 is still 2</source>
        <translation>C1 hat die gespeicherte Antwort, und k1 ist noch 2</translation>
    </message>
    <message>
        <source>Without sessions a command that is sent twice is executed twice</source>
        <translation>Ohne Sitzungen: zweimal gesendet, zweimal ausgeführt</translation>
    </message>
    <message>
        <source>The same as “A command that is sent twice is executed once”, but clients have no sessions. The servers cannot tell the second copy of the command from a new one and execute it again: the newer value that somebody else set meanwhile is lost (§8).</source>
        <translation>Wie „Zweimal gesendet, einmal ausgeführt“, aber die Clients haben keine Sitzungen. Die Server können die zweite Kopie des Befehls nicht von einem neuen Befehl unterscheiden und führen sie ebenfalls aus: Der neuere Wert, den inzwischen jemand anders gesetzt hat, ist verloren (§8).</translation>
    </message>
    <message>
        <source>S1 leads</source>
        <translation>S1 ist Leader</translation>
    </message>
    <message>
        <source>C1&apos;s command is about to arrive</source>
        <translation>Gleich trifft der Befehl von C1 ein</translation>
    </message>
    <message>
        <source>C1 has no answer and has sent the command again</source>
        <translation>C1 hat keine Antwort und sendet den Befehl noch einmal</translation>
    </message>
    <message>
        <source>It was executed again: k1 is 1, and the newer 2 is lost</source>
        <translation>Noch einmal ausgeführt: k1 ist 1, und die neuere 2 ist verloren</translation>
    </message>
    <message>
        <source>Fewer than half may be down</source>
        <translation>Weniger als die Hälfte darf ausfallen</translation>
    </message>
    <message>
        <source>Of five servers, two may stop and the others go on; a third may not: a majority is counted from all servers, not from those that run (§5.2).</source>
        <translation>Fallen von fünf Servern zwei aus, machen die anderen weiter; ein dritter darf nicht ausfallen: Nötig ist eine Mehrheit aller Server, nicht nur der laufenden (§5.2).</translation>
    </message>
    <message>
        <source>Three of five are a majority: S1 leads, and commits</source>
        <translation>Drei von fünf sind eine Mehrheit: S1 ist Leader und committet</translation>
    </message>
    <message>
        <source>With S3 back the cluster goes on</source>
        <translation>S3 ist zurück, und der Cluster macht weiter</translation>
    </message>
    <message>
        <source>Figure 7 with accelerated back-off</source>
        <translation>Abbildung 7 mit Accelerated Back-off</translation>
    </message>
    <message>
        <source>The same logs, but a refusal says where the logs may agree: one refusal per follower is enough (§5.3).</source>
        <translation>Dieselben Logs, aber eine Ablehnung verrät, wo die Logs übereinstimmen könnten: Eine Ablehnung pro Follower genügt (§5.3).</translation>
    </message>
    <message>
        <source>Figure 7: the leader of term 8 and the logs followers may have</source>
        <translation>Abbildung 7: der Leader von Term 8 und alles, was Follower haben können</translation>
    </message>
    <message>
        <source>Figure 7: logs of every kind</source>
        <translation>Abbildung 7: Logs aller Art</translation>
    </message>
    <message>
        <source>S1 becomes leader in term 8. Followers may lack entries (a, b), hold extra ones (c, d), or both (e, f); the leader makes every log match its own (§5.3).</source>
        <translation>S1 wird in Term 8 Leader. Einem Follower können Einträge fehlen (a, b), er kann überzählige haben (c, d) oder beides (e, f); der Leader gleicht jedes Log seinem eigenen an (§5.3).</translation>
    </message>
    <message>
        <source>Figure 8 (d): an entry on a majority is overwritten</source>
        <translation>Abbildung 8 (d): Ein Eintrag auf einer Mehrheit wird überschrieben</translation>
    </message>
    <message>
        <source>An entry of an older term that a majority holds can still be lost. That is why leaders commit only entries of their own term by counting (§5.4.2).</source>
        <translation>Ein Eintrag aus einem älteren Term kann noch verloren gehen, obwohl eine Mehrheit ihn hat. Deshalb committen Leader durch Zählen nur Einträge aus dem eigenen Term (§5.4.2).</translation>
    </message>
    <message>
        <source>(a) S1 leads term 2; index 2 is on S1 and S2</source>
        <translation>(a) S1 ist Leader in Term 2; Index 2 steht auf S1 und S2</translation>
    </message>
    <message>
        <source>(b) S1 crashed; S5 leads term 3 with S3 and S4 and appends a different entry at index 2</source>
        <translation>(b) S1 ist abgestürzt; S5 wird mit S3 und S4 Leader in Term 3 und hängt als Index 2 einen anderen Eintrag an</translation>
    </message>
    <message>
        <source>(c) Index 2 of term 2 is on a majority, and still not committed</source>
        <translation>(c) Index 2 aus Term 2 steht auf einer Mehrheit und ist trotzdem nicht committet</translation>
    </message>
    <message>
        <source>Figure 8 (e): an entry of the leader&apos;s own term commits all before it</source>
        <translation>Abbildung 8 (e): Ein Eintrag aus dem eigenen Term committet alle davor</translation>
    </message>
    <message>
        <source>If S1 replicates its entry of term 4 to a majority before it crashes, that entry is committed and index 2 with it: S5 cannot win any more (§5.4.2).</source>
        <translation>Repliziert S1 seinen Eintrag aus Term 4 noch vor dem Absturz auf eine Mehrheit, ist dieser Eintrag committet und Index 2 mit ihm: S5 kann nicht mehr gewinnen (§5.4.2).</translation>
    </message>
    <message>
        <source>(e) The entry of term 4 is on a majority: committed, and all before it</source>
        <translation>(e) Der Eintrag aus Term 4 steht auf einer Mehrheit: committet, und alle davor auch</translation>
    </message>
    <message>
        <source>Only S4 votes for S5</source>
        <translation>Nur S4 stimmt für S5</translation>
    </message>
    <message>
        <source>The first election</source>
        <translation>Die erste Wahl</translation>
    </message>
    <message>
        <source>Three followers, no leader. S1&apos;s election timer runs out first; it asks for votes and wins (§5.2).</source>
        <translation>Drei Follower, kein Leader. Der Wahltimer von S1 läuft zuerst ab; S1 bittet um Stimmen und gewinnt (§5.2).</translation>
    </message>
    <message>
        <source>S1 has the votes of a majority: it leads term 1</source>
        <translation>S1 hat die Stimmen einer Mehrheit: Er ist Leader in Term 1</translation>
    </message>
    <message>
        <source>From one log to five</source>
        <translation>Aus einem Log werden fünf</translation>
    </message>
    <message>
        <source>Index 1 is on two of five servers</source>
        <translation>Index 1 steht auf zwei von fünf Servern</translation>
    </message>
    <message>
        <source>S1 has stopped; S4 and S5 hold nothing</source>
        <translation>S1 ist angehalten; S4 und S5 haben nichts</translation>
    </message>
    <message>
        <source>S2 leads and asks whether the logs agree at its last index</source>
        <translation>S2 ist Leader und fragt, ob die Logs an seinem letzten Index übereinstimmen</translation>
    </message>
    <message>
        <source>The logs agree again</source>
        <translation>Die Logs stimmen wieder überein</translation>
    </message>
    <message>
        <source>Five milliseconds of randomness</source>
        <translation>Fünf Millisekunden Zufall</translation>
    </message>
    <message>
        <source>The leader crashes. With election timeouts of exactly 150 ms all timers run out together, and the vote is split again and again. With 150 to 155 ms there is soon a leader, and again after the next crash: a little randomness is enough (§9.3, Figure 16).</source>
        <translation>Der Leader stürzt ab. Mit Wahl-Timeouts von genau 150 ms laufen alle Timer gleichzeitig ab, und es gibt ein Stimmenpatt nach dem anderen. Mit 150 bis 155 ms gibt es bald einen Leader, auch nach dem nächsten Absturz: Ein wenig Zufall genügt (§9.3, Abbildung 16).</translation>
    </message>
    <message>
        <source>S1 has crashed. Every election timeout is 150 ms</source>
        <translation>S1 ist abgestürzt. Alle Wahl-Timeouts dauern 150 ms</translation>
    </message>
    <message>
        <source>All four campaign at once, and each votes for itself</source>
        <translation>Alle vier kandidieren zugleich, und jeder stimmt für sich selbst</translation>
    </message>
    <message>
        <source>Ten seconds and 66 elections later, there is still no leader</source>
        <translation>Zehn Sekunden und 66 Wahlen später gibt es noch immer keinen Leader</translation>
    </message>
    <message>
        <source>Timeouts of 150 to 155 ms: S3 leads after 160 ms</source>
        <translation>Timeouts von 150 bis 155 ms: Nach 160 ms ist S3 Leader</translation>
    </message>
    <message>
        <source>S3 crashes as well</source>
        <translation>Auch S3 stürzt ab</translation>
    </message>
    <message>
        <source>This time S5 leads a tenth of a second later</source>
        <translation>Diesmal ist S5 eine Zehntelsekunde später Leader</translation>
    </message>
    <message>
        <source>One write for many commands, and a limit</source>
        <translation>Einmal schreiben für viele Befehle, und eine Grenze</translation>
    </message>
    <message>
        <source>Writing to a disk takes time. With batching, commands that come while the disk is busy share the next write. And a leader that cannot commit, here because its followers are cut off, takes three commands and then refuses: clients know at once, and nothing piles up.</source>
        <translation>Auf die Platte zu schreiben kostet Zeit. Befehle, die währenddessen kommen, werden mit Batching danach in einem Zug geschrieben. Und ein Leader, der nicht committen kann (hier sind seine Follower abgeschnitten), nimmt drei Befehle an und lehnt dann ab: Der Client weiß sofort Bescheid, und nichts staut sich an.</translation>
    </message>
    <message>
        <source>S1 writes the first command to its disk</source>
        <translation>S1 schreibt den ersten Befehl auf seine Platte</translation>
    </message>
    <message>
        <source>Two more came meanwhile: they share the next write</source>
        <translation>Inzwischen kamen zwei weitere: Sie werden in einem Zug geschrieben</translation>
    </message>
    <message>
        <source>Three commands wait for a majority that S1 cannot reach</source>
        <translation>Drei Befehle warten auf eine Mehrheit, die S1 nicht erreicht</translation>
    </message>
    <message>
        <source>The fourth is refused: the limit is three uncommitted commands</source>
        <translation>Der vierte wird abgelehnt: Der Leader verspricht nicht mehr, als er halten kann</translation>
    </message>
    <message>
        <source>The network is healed, all three are committed, and there is room again</source>
        <translation>Das Netz ist wieder heil, alle drei sind committet, und es ist wieder Platz</translation>
    </message>
    <message>
        <source>Half a partition, with PreVote</source>
        <translation>Eine halbe Partition, mit PreVote</translation>
    </message>
    <message>
        <source>S1 asks before it campaigns. S2 hears the leader and says no: S3 stays leader (dissertation, section 9.6).</source>
        <translation>S1 fragt, bevor er kandidiert. S2 hört den Leader und sagt Nein: S3 bleibt Leader (Dissertation, Abschnitt 9.6).</translation>
    </message>
    <message>
        <source>S3 leads</source>
        <translation>S3 ist Leader</translation>
    </message>
    <message>
        <source>S1 and S3 do not hear each other; S2 hears both</source>
        <translation>S1 und S3 hören einander nicht; S2 hört beide</translation>
    </message>
    <message>
        <source>Half a partition</source>
        <translation>Eine halbe Partition</translation>
    </message>
    <message>
        <source>S1 and S3 cannot hear each other, S2 hears both. Whichever of the two leads, the other deposes it; only S2 can lead undisturbed (dissertation, section 9.6).</source>
        <translation>S1 und S3 können einander nicht hören, S2 hört beide. Ist S1 oder S3 Leader, setzt der andere ihn ab; nur S2 kann in Ruhe führen (Dissertation, Abschnitt 9.6).</translation>
    </message>
    <message>
        <source>Figure 16, top: how random must timeouts be?</source>
        <translation>Abbildung 16, oben: Wie zufällig müssen Timeouts sein?</translation>
    </message>
    <message>
        <source>The leader crashes three times with each of three ranges of election timeouts; the chart of election durations shows how long nobody led (§5.6, §9.3).</source>
        <translation>Mit jeder von drei Spannen für den Wahl-Timeout stürzt der Leader dreimal ab; das Diagramm „Wahlen“ zeigt, wie lange es keinen Leader gab (§5.6, §9.3).</translation>
    </message>
    <message>
        <source>All nine crashes are over</source>
        <translation>Alle neun Abstürze sind vorbei</translation>
    </message>
    <message>
        <source>The leader leaves the cluster</source>
        <translation>Der Leader verlässt den Cluster</translation>
    </message>
    <message>
        <source>S1, S2 and S3 become S2, S3 and S4 by joint consensus (§6). S4 learns first; then majorities of the old and of the new voters decide together; and when the new configuration is committed S1, which is not in it, steps down.</source>
        <translation>Aus S1, S2 und S3 werden durch Joint Consensus S2, S3 und S4 (§6). Zuerst lernt S4; dann entscheiden Mehrheiten der alten und der neuen Wähler gemeinsam; und sobald die neue Konfiguration committet ist, tritt S1 zurück, denn er gehört nicht mehr dazu.</translation>
    </message>
    <message>
        <source>S4 is new: it is a learner before it votes</source>
        <translation>S4 ist neu: Er lernt, bevor er mit abstimmt</translation>
    </message>
    <message>
        <source>S4 has heard from the leader</source>
        <translation>S4 hat vom Cluster gehört</translation>
    </message>
    <message>
        <source>The new configuration is committed, and S1 has stepped down</source>
        <translation>Die neue Konfiguration ist committet, und S1 ist nicht mehr Leader</translation>
    </message>
    <message>
        <source>S2 leads S3 and S4</source>
        <translation>S2 führt S3 und S4</translation>
    </message>
    <message>
        <source>A late duplicate deletes nothing</source>
        <translation>Ein spätes Duplikat schneidet nichts ab</translation>
    </message>
    <message>
        <source>An AppendEntries is delayed and sent again. When the first one arrives at last, the follower already holds more; it deletes nothing, as nothing conflicts (§5.3, AppendEntries, receiver 3).</source>
        <translation>Ein AppendEntries verspätet sich und wird noch einmal gesendet. Als das erste endlich ankommt, hat der Follower schon mehr; er löscht nichts, denn es gibt keinen Konflikt (§5.3, AppendEntries, Empfänger 3).</translation>
    </message>
    <message>
        <source>The late message carries nothing that S2 lacks</source>
        <translation>Die späte Nachricht enthält nichts, was S2 fehlt</translation>
    </message>
    <message>
        <source>The leader crashes and comes back</source>
        <translation>Der Leader stürzt ab und kommt zurück</translation>
    </message>
    <message>
        <source>The others elect a new leader and go on. The old one restarts as a follower and gets what it missed (§5.2, §5.5).</source>
        <translation>Die anderen wählen einen neuen Leader und machen weiter. Der alte startet als Follower neu und bekommt, was er verpasst hat (§5.2, §5.5).</translation>
    </message>
    <message>
        <source>S1 has crashed; nobody sends heartbeats any more</source>
        <translation>S1 ist abgestürzt; niemand sendet mehr Heartbeats</translation>
    </message>
    <message>
        <source>S1 is back: a follower that knows its term, its vote and its log, and nothing else</source>
        <translation>S1 ist zurück: ein Follower, der seinen Term, seine Stimme und sein Log kennt und sonst nichts</translation>
    </message>
    <message>
        <source>The leader replicates while it writes to disk</source>
        <translation>Der Leader sendet, bevor er selbst fertig geschrieben hat</translation>
    </message>
    <message>
        <source>A leader may send entries while its own disk is still writing them. It counts itself only once they are there; the followers alone can be a majority without it (dissertation, 10.2.1).</source>
        <translation>Ein Leader darf Einträge senden, während seine eigene Platte sie noch schreibt. Sich selbst zählt er erst mit, wenn sie dort stehen; die Follower können auch ohne ihn eine Mehrheit sein (Dissertation, 10.2.1).</translation>
    </message>
    <message>
        <source>The entry is in flight, and S1&apos;s slow disk does not hold it yet</source>
        <translation>Der Eintrag ist unterwegs, und auf der langsamen Platte von S1 steht er noch nicht</translation>
    </message>
    <message>
        <source>S2 and S3 hold it: it is committed before S1 has written it</source>
        <translation>S2 und S3 haben ihn: Er ist committet, bevor S1 ihn geschrieben hat</translation>
    </message>
    <message>
        <source>Now S3 is slow as well: only S2 has answered, and S1 does not count itself</source>
        <translation>Jetzt ist auch S3 langsam: Nur S2 hat geantwortet, und S1 zählt sich selbst nicht mit</translation>
    </message>
    <message>
        <source>A leader transfers its leadership</source>
        <translation>Ein Leader übergibt die Führung</translation>
    </message>
    <message>
        <source>S1 takes no more commands, brings S3 up to date and tells it to campaign at once (dissertation, section 3.10): the cluster is without a leader for one round of messages only.</source>
        <translation>S1 nimmt keine Befehle mehr an, bringt S3 auf den neuesten Stand und fordert ihn auf, sofort zu kandidieren (Dissertation, Abschnitt 3.10): Der Cluster ist nur eine Nachrichtenrunde lang ohne Leader.</translation>
    </message>
    <message>
        <source>S3 must catch up first</source>
        <translation>S3 muss erst aufholen</translation>
    </message>
    <message>
        <source>S3 holds every entry and is told to campaign</source>
        <translation>S3 hat alle Einträge und soll jetzt kandidieren</translation>
    </message>
    <message>
        <source>S3 leads term 2</source>
        <translation>S3 ist Leader in Term 2</translation>
    </message>
    <message>
        <source>A learner votes without knowing that it may</source>
        <translation>Ein Learner stimmt ab, ohne zu wissen, dass er es darf</translation>
    </message>
    <message>
        <source>S4 was promoted, but has not heard of it. In the configuration of S2 and S3 its vote is needed; S4 votes when asked, whatever its own configuration says (dissertation, 4.1).</source>
        <translation>S4 ist jetzt stimmberechtigt, hat aber nichts davon gehört. Laut ihrer Konfiguration brauchen S2 und S3 seine Stimme; er gibt sie, wenn er gefragt wird, egal was seine eigene Konfiguration sagt (Dissertation, 4.1).</translation>
    </message>
    <message>
        <source>All but S4 know that S4 is a voter</source>
        <translation>Für alle außer sich selbst ist S4 Wähler</translation>
    </message>
    <message>
        <source>S4 thinks that it is a learner, and learners do not campaign</source>
        <translation>Ein Learner kandidiert nicht, und S4 hält sich für einen</translation>
    </message>
    <message>
        <source>Three of four votes make S2 leader; without S4&apos;s vote nobody could lead</source>
        <translation>Drei von vier Stimmen machen S2 zum Leader; ohne die von S4 könnte es niemand werden</translation>
    </message>
    <message>
        <source>A lease and clocks within their bound</source>
        <translation>Eine Lease und Uhren, die genau genug gehen</translation>
    </message>
    <message>
        <source>S1&apos;s clock runs slow, but by less than the tenth that a lease allows for. While the lease lasts, S1 answers and nobody else can be elected; before another can be, the lease expires and S1 stops answering (dissertation, section 6.4.1).</source>
        <translation>Die Uhr von S1 geht zu langsam, aber um weniger als das Zehntel, das eine Lease einrechnet. Solange S1 aufgrund seiner Lease antwortet, kann kein anderer gewählt werden; sobald das möglich ist, ist die Lease abgelaufen, und S1 antwortet nicht mehr (Dissertation, Abschnitt 6.4.1).</translation>
    </message>
    <message>
        <source>S1&apos;s clock runs 5 % slow</source>
        <translation>Die Uhr von S1 geht um ein Zwanzigstel zu langsam</translation>
    </message>
    <message>
        <source>S3 heard from S1 less than an election timeout ago and ignores S2</source>
        <translation>S3 hat S1 vor weniger als einem Wahl-Timeout gehört und weist S2 ab</translation>
    </message>
    <message>
        <source>S2 leads and has committed a new value; S1&apos;s lease has expired</source>
        <translation>S2 ist Leader und hat einen neuen Wert committet; die Lease von S1 ist abgelaufen</translation>
    </message>
    <message>
        <source>S1 no longer answers</source>
        <translation>S1 antwortet nicht mehr</translation>
    </message>
    <message>
        <source>A lease and a slow clock</source>
        <translation>Eine Lease und eine Uhr, die zu langsam geht</translation>
    </message>
    <message>
        <source>S1&apos;s clock runs at half speed. It shows the lease as valid when by all other clocks it has expired: S2 leads, a client has its answer, and S1 still returns the old value (dissertation, section 6.4.1). Leases are only as good as the clocks; what the clients saw is not linearizable.</source>
        <translation>Die Uhr von S1 läuft nur halb so schnell. Nach ihr gilt die Lease noch, nach allen anderen ist sie abgelaufen: S2 ist Leader und hat einem Client geantwortet, und S1 nennt noch den alten Wert (Dissertation, Abschnitt 6.4.1). Leases sind nur so gut wie die Uhren; was die Clients gesehen haben, ist nicht linearisierbar.</translation>
    </message>
    <message>
        <source>From now on S1&apos;s clock runs at half speed</source>
        <translation>Ab jetzt läuft die Uhr von S1 nur halb so schnell</translation>
    </message>
    <message>
        <source>A majority has answered S1, which renews its lease; now S1 is cut off</source>
        <translation>Eine Mehrheit hat geantwortet, S1 verlängert seine Lease; jetzt ist er abgeschnitten</translation>
    </message>
    <message>
        <source>S2 leads, and a client has its answer for the new value</source>
        <translation>S2 ist Leader und hat einem Client den neuen Wert bestätigt</translation>
    </message>
    <message>
        <source>S1 trusts its lease and answers at once: with the old value</source>
        <translation>S1 vertraut auf seine Lease und antwortet sofort: mit dem alten Wert</translation>
    </message>
    <message>
        <source>Snapshots keep logs short</source>
        <translation>Snapshots halten Logs kurz</translation>
    </message>
    <message>
        <source>After every four entries each server saves its state machine and discards the log up to there (§7). A server that restarts begins from its snapshot.</source>
        <translation>Nach je vier Einträgen schreibt jeder Server den Stand seiner Zustandsmaschine auf und verwirft das Log bis dorthin (§7). Ein Server, der neu startet, beginnt mit seinem Snapshot.</translation>
    </message>
    <message>
        <source>Each server has discarded four entries</source>
        <translation>Jeder Server hat vier Einträge verworfen</translation>
    </message>
    <message>
        <source>S2 is back: its snapshot was on its disk</source>
        <translation>S2 ist zurück: Sein Snapshot lag auf der Platte</translation>
    </message>
    <message>
        <source>Two commands are replicated</source>
        <translation>Zwei Befehle werden repliziert</translation>
    </message>
    <message>
        <source>The leader appends each command, sends it to all, and commits it once a majority holds it; the followers learn of it with the next message (§5.3).</source>
        <translation>Der Leader hängt jeden Befehl an, sendet ihn an alle und committet ihn, sobald eine Mehrheit ihn hat; die Follower erfahren das mit der nächsten Nachricht (§5.3).</translation>
    </message>
    <message>
        <source>S1 leads, and its no-op entry is on every server</source>
        <translation>S1 ist Leader, und sein No-op steht auf jedem Server</translation>
    </message>
    <message>
        <source>x=1 is committed on S1</source>
        <translation>x=1 ist auf S1 committet</translation>
    </message>
    <message>
        <source>A heartbeat tells the followers how far the log is committed</source>
        <translation>Ein Heartbeat sagt den Followern, wie weit das Log committet ist</translation>
    </message>
    <message>
        <source>Lost replies do no harm</source>
        <translation>Verlorene Antworten schaden nicht</translation>
    </message>
    <message>
        <source>The followers store an entry, but their answers are lost. The leader sends it again; they hold it already and only answer once more (§5.5).</source>
        <translation>Die Follower speichern einen Eintrag, aber ihre Antworten gehen verloren. Der Leader sendet ihn noch einmal; sie haben ihn schon und antworten nur erneut (§5.5).</translation>
    </message>
    <message>
        <source>Every server holds the entry; S1 does not know</source>
        <translation>Alle haben den Eintrag; S1 weiß es nicht</translation>
    </message>
    <message>
        <source>A leader without a majority commits nothing</source>
        <translation>Ein Leader ohne Mehrheit committet nichts</translation>
    </message>
    <message>
        <source>S1 keeps leading two of five servers and accepts a command, but cannot commit it. The majority goes on without it, and the command is overwritten (§5.3, §5.4).</source>
        <translation>S1 führt weiter zwei von fünf Servern und nimmt einen Befehl an, kann ihn aber nicht committen. Die Mehrheit macht ohne ihn weiter, und der Befehl wird überschrieben (§5.3, §5.4).</translation>
    </message>
    <message>
        <source>x=9 is on two of five servers: it waits</source>
        <translation>x=9 steht auf zwei von fünf Servern und muss warten</translation>
    </message>
    <message>
        <source>The majority has elected S3 and commits x=2</source>
        <translation>Die Mehrheit hat S3 gewählt und committet x=2</translation>
    </message>
    <message>
        <source>S1 and S2 give up x=9, which was never committed</source>
        <translation>S1 und S2 geben x=9 auf, das nie committet war</translation>
    </message>
    <message>
        <source>Snapshots that nobody needed</source>
        <translation>Snapshots, die niemand gebraucht hat</translation>
    </message>
    <message>
        <source>S3 holds every entry, but its answers are lost, so S1 believes that S3 is behind and sends snapshots. The first leaves the entries after it in place, the second brings nothing new, and the third comes from a deposed leader (Figure 13).</source>
        <translation>S3 hat alle Einträge, aber seine Antworten gehen verloren; darum glaubt S1, dass S3 zurückliegt, und sendet Snapshots. Der erste lässt die Einträge dahinter stehen, der zweite sagt nichts Neues, und der dritte kommt von einem Leader, der keiner mehr ist (Abbildung 13).</translation>
    </message>
    <message>
        <source>S1 never hears from S3, and sends it everything once more</source>
        <translation>S1 hört nie von S3 und sendet ihm alles noch einmal</translation>
    </message>
    <message>
        <source>S1 has discarded what it believes S3 lacks: it sends its snapshot</source>
        <translation>S1 hat verworfen, was S3 zu fehlen scheint: Er sendet seinen Snapshot</translation>
    </message>
    <message>
        <source>S3 keeps the entry after the snapshot</source>
        <translation>S3 behält den Eintrag hinter dem Snapshot</translation>
    </message>
    <message>
        <source>The same snapshot again brings S3 nothing new</source>
        <translation>Derselbe Snapshot noch einmal: Er sagt S3 nichts Neues</translation>
    </message>
    <message>
        <source>S2 leads term 2; S3 refuses the snapshot of term 1</source>
        <translation>S2 ist Leader in Term 2; S3 lehnt den Snapshot aus Term 1 ab</translation>
    </message>
    <message>
        <source>An old leader returns from isolation</source>
        <translation>Ein alter Leader kommt aus der Isolation zurück</translation>
    </message>
    <message>
        <source>S1 is cut off and still believes that it leads. The others elect S2; when the link heals, S1 learns of term 2 and takes their log (§5.1, §5.3).</source>
        <translation>S1 ist abgeschnitten und hält sich noch für den Leader. Die anderen wählen S2; als die Verbindung wieder steht, erfährt S1 von Term 2 und übernimmt ihr Log (§5.1, §5.3).</translation>
    </message>
    <message>
        <source>S1 is alone and does not know it</source>
        <translation>S1 ist allein und weiß es nicht</translation>
    </message>
    <message>
        <source>Two leaders, but of different terms</source>
        <translation>Zwei Leader, aber in verschiedenen Termen</translation>
    </message>
    <message>
        <source>One cut link, with PreVote and CheckQuorum</source>
        <translation>Eine getrennte Verbindung, mit PreVote und CheckQuorum</translation>
    </message>
    <message>
        <source>S1 and S3 do not hear each other, and PreVote starves S1. CheckQuorum changes nothing: S3 hears S2, the two are a majority, and it stays leader. What helps is another leader: S3 transfers its leadership to S2, which everybody hears (dissertation, sections 3.10, 6.2 and 9.6).</source>
        <translation>S1 und S3 hören einander nicht, und wegen PreVote geht S1 leer aus. CheckQuorum ändert nichts: S3 hört S2, die beiden sind eine Mehrheit, und S3 bleibt Leader. Was hilft, ist ein anderer Leader: S3 übergibt an S2, den alle hören (Dissertation, Abschnitte 3.10, 6.2 und 9.6).</translation>
    </message>
    <message>
        <source>S3 leads; the link between S1 and S3 breaks, and S2 hears both</source>
        <translation>S3 ist Leader; die Verbindung zwischen S1 und S3 bricht ab, und S2 hört beide</translation>
    </message>
    <message>
        <source>Two seconds later S3 still leads: it hears a majority. S1 still lacks the command</source>
        <translation>Zwei Sekunden später ist S3 noch Leader: Er hört eine Mehrheit. S1 hat den Befehl noch nicht</translation>
    </message>
    <message>
        <source>S2 leads term 2</source>
        <translation>S2 ist Leader in Term 2</translation>
    </message>
    <message>
        <source>S1 hears a leader again, and has the command</source>
        <translation>S1 hört wieder einen Leader und hat den Befehl</translation>
    </message>
    <message>
        <source>One cut link, with PreVote: a server is starved</source>
        <translation>Eine getrennte Verbindung, mit PreVote: Ein Server geht leer aus</translation>
    </message>
    <message>
        <source>S1 and S3 do not hear each other; S2 hears both. S1 hears no leader, but asks before it campaigns, and S2, which hears S3, says no. So S3 stays leader, and S1 gets nothing: no heartbeat, no entry, and no vote (dissertation, section 9.6).</source>
        <translation>S1 und S3 hören einander nicht; S2 hört beide. S1 hört keinen Leader, fragt aber, bevor er kandidiert, und S2, der S3 hört, sagt Nein. Also bleibt S3 Leader, und S1 bekommt nichts: keinen Heartbeat, keinen Eintrag und keine Stimme (Dissertation, Abschnitt 9.6).</translation>
    </message>
    <message>
        <source>S1 has heard no leader, and asks S2 whether it could win</source>
        <translation>S1 hat keinen Leader gehört und fragt S2, ob er gewinnen könnte</translation>
    </message>
    <message>
        <source>Two seconds later S3 still leads term 1, and S1 still lacks the command</source>
        <translation>Zwei Sekunden später führt S3 noch immer Term 1, und S1 hat den Befehl noch nicht</translation>
    </message>
    <message>
        <source>One cut link, and leadership wanders</source>
        <translation>Eine getrennte Verbindung, und die Führung wandert</translation>
    </message>
    <message>
        <source>S1 and S3 do not hear each other; S2 hears both. Whichever of the two leads, the other hears no leader and campaigns. S2 votes for it and refuses the old leader, which steps down. In 2020 a switch that had failed only in part left the etcd cluster of a large provider without a lasting leader (§5.1, §5.2).</source>
        <translation>S1 und S3 hören einander nicht; S2 hört beide. Ist S1 oder S3 Leader, hört der andere keinen Leader und kandidiert. S2 stimmt für ihn und lehnt den bisherigen Leader ab, der daraufhin zurücktritt. 2020 fand der etcd-Cluster eines großen Anbieters keinen dauerhaften Leader, nachdem ein Switch nur teilweise ausgefallen war (§5.1, §5.2).</translation>
    </message>
    <message>
        <source>S1 heard no leader and has won term 2 with the vote of S2; S3 does not know</source>
        <translation>S1 hat keinen Leader gehört und mit der Stimme von S2 Term 2 gewonnen; S3 weiß es nicht</translation>
    </message>
    <message>
        <source>S2 has refused S3 and named its own term 2: S3 steps down</source>
        <translation>S2 hat S3 abgelehnt und seinen eigenen Term 2 genannt: S3 tritt zurück</translation>
    </message>
    <message>
        <source>Eight terms in two seconds: S3 and S1 have led in turn, and no server was down</source>
        <translation>Acht Terme in zwei Sekunden: S3 und S1 waren abwechselnd Leader, und kein Server war ausgefallen</translation>
    </message>
    <message>
        <source>S3 lacks the command and cannot win any more, but its term 9 deposes S1</source>
        <translation>Ohne den Befehl kann S3 nicht mehr gewinnen, aber sein Term 9 setzt S1 ab</translation>
    </message>
    <message>
        <source>S2 has won term 10, and both others hear it</source>
        <translation>S2 hat Term 10 gewonnen, und beide anderen hören ihn</translation>
    </message>
    <message>
        <source>Nobody has campaigned since: only S2 can lead undisturbed</source>
        <translation>Seitdem hat niemand kandidiert: Nur S2 kann in Ruhe führen</translation>
    </message>
    <message>
        <source>Only one server reaches a majority, with CheckQuorum</source>
        <translation>Nur ein Server erreicht eine Mehrheit, mit CheckQuorum</translation>
    </message>
    <message>
        <source>Of five servers, S2 hears all, and the others hear only S2. S1 leads, hears no majority and steps down; S2 hears no leader any more, campaigns, and is the only one that can win. The command is committed after all (dissertation, sections 6.2 and 9.6).</source>
        <translation>Von fünf Servern hört S2 alle, die anderen hören nur S2. S1 ist Leader, hört keine Mehrheit und tritt zurück; S2 hört keinen Leader mehr, kandidiert und kann als Einziger gewinnen. So wird der Befehl doch noch committet (Dissertation, Abschnitte 6.2 und 9.6).</translation>
    </message>
    <message>
        <source>S1 leads, and all five hear each other</source>
        <translation>S1 ist Leader, und alle fünf hören einander</translation>
    </message>
    <message>
        <source>Six links break: S2 hears everybody, the others hear only S2</source>
        <translation>Sechs Verbindungen brechen ab: S2 hört alle, die anderen hören nur S2</translation>
    </message>
    <message>
        <source>S2 leads term 2: everybody hears it</source>
        <translation>S2 ist Leader in Term 2: Alle hören ihn</translation>
    </message>
    <message>
        <source>Two seconds later S2 still leads, and all five have executed the command</source>
        <translation>Zwei Sekunden später ist S2 noch Leader, und alle fünf haben den Befehl ausgeführt</translation>
    </message>
    <message>
        <source>Only one server reaches a majority</source>
        <translation>Nur ein Server erreicht eine Mehrheit</translation>
    </message>
    <message>
        <source>Of five servers, S2 hears all, and the others hear only S2. S1 leads. With PreVote the others ask before they campaign, and S2 says no, since it hears a leader. So S1 stays leader, reaches two of five, and commits nothing more (dissertation, section 9.6).</source>
        <translation>Von fünf Servern hört S2 alle, die anderen hören nur S2. S1 ist Leader. Mit PreVote fragen die anderen, bevor sie kandidieren, und S2 sagt Nein, denn er hört einen Leader. Also bleibt S1 Leader, erreicht zwei von fünf und committet nichts mehr (Dissertation, Abschnitt 9.6).</translation>
    </message>
    <message>
        <source>Two seconds later S1 still leads, and the command is on two of five: not committed</source>
        <translation>Zwei Sekunden später ist S1 noch Leader, und der Befehl steht auf zwei von fünf: nicht committet</translation>
    </message>
    <message>
        <source>Messages overtake each other</source>
        <translation>Nachrichten überholen einander</translation>
    </message>
    <message>
        <source>The network does not keep messages in order. A later AppendEntries finds a gap and is refused; the earlier one comes when the follower already holds more, and neither deletes nor appends anything (§5.3, AppendEntries, receivers 2 to 4).</source>
        <translation>Das Netz hält die Reihenfolge der Nachrichten nicht ein. Ein späteres AppendEntries stößt auf eine Lücke und wird abgelehnt; das frühere kommt an, als der Follower schon mehr hat: Es schneidet nichts ab und hängt nichts an (§5.3, AppendEntries, Empfänger 2 bis 4).</translation>
    </message>
    <message>
        <source>Entry 3 overtakes entry 2 on the way to S2</source>
        <translation>Eintrag 3 überholt Eintrag 2 auf dem Weg zu S2</translation>
    </message>
    <message>
        <source>S2 lacks entry 2 and refuses; the leader will send it again</source>
        <translation>S2 lehnt ab, denn ihm fehlt Eintrag 2; der Leader wird ihn noch einmal senden</translation>
    </message>
    <message>
        <source>The message with entry 2 that was sent first is still in flight</source>
        <translation>Die zuerst gesendete Nachricht mit Eintrag 2 ist noch unterwegs</translation>
    </message>
    <message>
        <source>Every server holds each entry once, in its place</source>
        <translation>Jeder Eintrag steht auf jedem Server genau einmal, an seinem Platz</translation>
    </message>
    <message>
        <source>Many messages in flight</source>
        <translation>Viele Nachrichten unterwegs</translation>
    </message>
    <message>
        <source>With pipelining a leader does not wait for the reply to one message before it sends the next; a batch carries several entries. When one message is lost, those after it find a gap and are refused, and the leader goes back to one message at a time (dissertation, 10.2.2).</source>
        <translation>Mit Pipelining wartet ein Leader nicht auf die Antwort, bevor er die nächste Nachricht sendet; ein Batch enthält mehrere Einträge. Geht eine Nachricht verloren, stoßen die folgenden auf eine Lücke und werden abgelehnt, und der Leader wartet wieder nach jeder Nachricht auf die Antwort (Dissertation, 10.2.2).</translation>
    </message>
    <message>
        <source>Four messages are in flight to each follower, and none is answered yet</source>
        <translation>Zu jedem Follower sind vier Nachrichten unterwegs, und noch keine ist beantwortet</translation>
    </message>
    <message>
        <source>The window is full: new commands wait. The oldest message to S3 is lost</source>
        <translation>Das Fenster ist voll: Neue Befehle warten. Die älteste Nachricht an S3 ist verloren</translation>
    </message>
    <message>
        <source>S3 finds a gap before the second message, and refuses it</source>
        <translation>S3 findet eine Lücke vor der zweiten Nachricht und lehnt diese ab</translation>
    </message>
    <message>
        <source>The commands that waited go to S2 in batches; S3 gets one message at a time</source>
        <translation>Was auf Platz im Fenster gewartet hat, geht in Batches an S2; S3 wird Stelle für Stelle gefragt</translation>
    </message>
    <message>
        <source>A server that was cut off asks before it campaigns</source>
        <translation>Ein abgeschnittener Server fragt, bevor er kandidiert</translation>
    </message>
    <message>
        <source>With PreVote S3 does not raise its term while it is cut off, and when it returns S1 stays leader (dissertation, section 9.6). Without it S3 would depose S1.</source>
        <translation>Mit PreVote erhöht S3 seinen Term nicht, solange er abgeschnitten ist, und wenn er zurückkommt, bleibt S1 Leader (Dissertation, Abschnitt 9.6). Ohne PreVote würde S3 ihn absetzen.</translation>
    </message>
    <message>
        <source>S3 has asked twice and is still in term 1</source>
        <translation>S3 hat zweimal gefragt und ist noch in Term 1</translation>
    </message>
    <message>
        <source>The others say no: S1 leads, and S3&apos;s log is behind</source>
        <translation>Die anderen sagen Nein: S1 ist Leader, und das Log von S3 liegt zurück</translation>
    </message>
    <message>
        <source>What production systems use</source>
        <translation>Was Systeme in der Praxis benutzen</translation>
    </message>
    <message>
        <source>PreVote, CheckQuorum, sessions, ReadIndex, snapshots, pipelining, batching and writes in parallel, all at once. The leader crashes while three clients send commands; another takes over, and the old one catches up from a snapshot.</source>
        <translation>PreVote, CheckQuorum, Sitzungen, ReadIndex, Snapshots, Pipelining, Batching und paralleles Schreiben, alles zugleich. Der Leader stürzt unter der Last von drei Clients ab; ein anderer übernimmt, und der alte holt mit einem Snapshot wieder auf.</translation>
    </message>
    <message>
        <source>PreVote first: S1 asks who would vote for it, and its term stays</source>
        <translation>Zuerst PreVote: S1 fragt, wer für ihn stimmen würde, und sein Term bleibt gleich</translation>
    </message>
    <message>
        <source>S1 leads; the clients open their sessions</source>
        <translation>Ein Leader; die Clients öffnen ihre Sitzungen</translation>
    </message>
    <message>
        <source>The leader is gone; the clients will ask again</source>
        <translation>Der Leader ist weg; die Clients werden noch einmal fragen</translation>
    </message>
    <message>
        <source>Another server leads, and the clients find it</source>
        <translation>Ein anderer ist Leader, und die Clients finden ihn</translation>
    </message>
    <message>
        <source>S1 is back, far behind: the leader sends a snapshot</source>
        <translation>S1 liegt weit zurück: Der Leader sendet einen Snapshot</translation>
    </message>
    <message>
        <source>S1 is up to date, and the clients noticed only a pause</source>
        <translation>S1 ist auf dem neuesten Stand, und die Clients haben höchstens eine Pause bemerkt</translation>
    </message>
    <message>
        <source>A new leader waits before it reads</source>
        <translation>Ein neuer Leader wartet, bevor er liest</translation>
    </message>
    <message>
        <source>S2 leads, but until its no-op is committed it does not know which entries are: S1 may have committed more than S2 has heard of. A read that comes earlier waits (§8; dissertation, section 6.4).</source>
        <translation>S2 ist Leader, aber bis sein No-op committet ist, weiß er nicht, welche Einträge committet sind: S1 kann mehr committet haben, als S2 erfahren hat. Eine Leseanfrage, die früher kommt, wartet (§8; Dissertation, Abschnitt 6.4).</translation>
    </message>
    <message>
        <source>S1 has committed x = 1; S2 holds it and has not heard that it is committed</source>
        <translation>S1 hat x = 1 committet; S2 hat den Eintrag, weiß aber nicht, dass er committet ist</translation>
    </message>
    <message>
        <source>The no-op is committed, and all before it: now S2 may answer</source>
        <translation>Sein No-op ist committet und alles davor auch: Jetzt darf S2 antworten</translation>
    </message>
    <message>
        <source>A deposed leader answers no reads</source>
        <translation>Ein abgesetzter Leader beantwortet keine Leseanfrage</translation>
    </message>
    <message>
        <source>S1 is cut off and does not know that S2 leads. If it answered from its own state, a client would read the old value; it must hear from a majority first, and never does (ReadIndex: §8, dissertation, section 6.4).</source>
        <translation>S1 ist abgeschnitten und weiß nicht, dass S2 Leader ist. Würde er aus seinem eigenen Zustand antworten, bekäme ein Client den alten Wert; er muss zuerst von einer Mehrheit hören, und das geschieht nie (ReadIndex: §8, Dissertation, Abschnitt 6.4).</translation>
    </message>
    <message>
        <source>S2, a follower, asks the leader for the read index</source>
        <translation>S2 ist Follower und fragt den Leader, ab welchem Index er lesen darf</translation>
    </message>
    <message>
        <source>S3 has returned the new value; S1 still waits for a majority</source>
        <translation>S3 hat den neuen Wert genannt; S1 wartet noch auf eine Mehrheit</translation>
    </message>
    <message>
        <source>S1 is deposed, and its read has failed</source>
        <translation>S1 ist abgesetzt, seine Leseanfrage gescheitert</translation>
    </message>
    <message>
        <source>A client asks a follower</source>
        <translation>Ein Client fragt einen Follower</translation>
    </message>
    <message>
        <source>S2 does not lead: it refuses and names the leader it knows (§8).</source>
        <translation>S2 ist nicht Leader: Er lehnt ab und nennt den Leader, den er kennt (§8).</translation>
    </message>
    <message>
        <source>A removed server disrupts the cluster</source>
        <translation>Ein entfernter Server stört</translation>
    </message>
    <message>
        <source>S3 was cut off while it was removed, and does not know it. It campaigns, and its higher term deposes the leader again and again (§6, last paragraphs).</source>
        <translation>S3 war abgeschnitten, als er entfernt wurde, und weiß nichts davon. Er kandidiert, und sein höherer Term setzt den Leader immer wieder ab (§6, letzte Absätze).</translation>
    </message>
    <message>
        <source>S3 is removed and has not heard of it</source>
        <translation>S3 ist entfernt und hat nichts davon gehört</translation>
    </message>
    <message>
        <source>S1 has seen a higher term and stepped down</source>
        <translation>S1 hat einen höheren Term gesehen und ist nicht mehr Leader</translation>
    </message>
    <message>
        <source>A removed server is ignored</source>
        <translation>Ein entfernter Server stört niemanden</translation>
    </message>
    <message>
        <source>S3 was cut off while it was removed, and does not know it. It campaigns again and again; the others hear from their leader and ignore it (§6, last paragraph).</source>
        <translation>S3 war abgeschnitten, als er entfernt wurde, und weiß nichts davon. Er kandidiert immer wieder; die anderen hören von ihrem Leader und ignorieren ihn (§6, letzter Absatz).</translation>
    </message>
    <message>
        <source>S3 campaigns in vain: S1 still leads term 1</source>
        <translation>S3 kandidiert vergeblich: S1 führt noch immer Term 1</translation>
    </message>
    <message>
        <source>A server returns without disrupting the cluster</source>
        <translation>Ein Server kommt zurück und stört niemanden</translation>
    </message>
    <message>
        <source>S3 is cut off and asks in vain whether it could win; its term stays. Back again, it follows. A leader that is cut off steps down by itself (dissertation, 6.2 and 9.6).</source>
        <translation>S3 ist abgeschnitten und fragt vergeblich, ob er gewinnen könnte; sein Term bleibt gleich. Nach seiner Rückkehr folgt er dem Leader. Ein abgeschnittener Leader tritt von selbst zurück (Dissertation, 6.2 und 9.6).</translation>
    </message>
    <message>
        <source>S3 asks whether anybody would vote for it; nobody hears, and its term stays 1</source>
        <translation>S3 fragt, ob jemand für ihn stimmen würde; niemand hört es, und sein Term bleibt 1</translation>
    </message>
    <message>
        <source>Back again it is told no, and follows: S1 still leads in term 1</source>
        <translation>S3 ist zurück, hört ein Nein und folgt: S1 führt noch immer Term 1</translation>
    </message>
    <message>
        <source>S1 hears no majority, and steps down</source>
        <translation>S1 hört keine Mehrheit und tritt zurück</translation>
    </message>
    <message>
        <source>S2 leads in term 2, and S1 has its log</source>
        <translation>S2 ist Leader in Term 2, und S1 hat das Log von S2</translation>
    </message>
    <message>
        <source>Same log, same state</source>
        <translation>Gleiches Log, gleicher Zustand</translation>
    </message>
    <message>
        <source>Three key-value stores execute the same log and hold the same values. S3 is cut off meanwhile, and executes everything later, in the same order (§2).</source>
        <translation>Drei Schlüssel-Wert-Speicher führen dasselbe Log aus und haben dieselben Werte. S3 ist zwischendurch abgeschnitten und führt alles später aus, in derselben Reihenfolge (§2).</translation>
    </message>
    <message>
        <source>S1 leads; S3 hears nothing</source>
        <translation>S1 ist Leader; S3 hört nichts</translation>
    </message>
    <message>
        <source>S1 and S2 have executed three commands, S3 none</source>
        <translation>S1 und S2 haben drei Befehle ausgeführt, S3 keinen</translation>
    </message>
    <message>
        <source>All three have executed the same log</source>
        <translation>Alle drei haben dasselbe Log ausgeführt</translation>
    </message>
    <message>
        <source>A second change while one is pending</source>
        <translation>Eine zweite Änderung, während eine noch aussteht</translation>
    </message>
    <message>
        <source>Two single-server changes at once could make majorities that do not overlap; so the leader refuses the second until the first is committed (dissertation, 4.1).</source>
        <translation>Zwei gleichzeitige Änderungen um je einen Server könnten Mehrheiten ergeben, die sich nicht überschneiden; deshalb lehnt der Leader die zweite ab, bis die erste committet ist (Dissertation, 4.1).</translation>
    </message>
    <message>
        <source>S1 has appended the removal of S5, and refuses to remove S4 as well</source>
        <translation>S1 hat angehängt, dass S5 geht, und lehnt es ab, auch noch S4 zu entfernen</translation>
    </message>
    <message>
        <source>The first change is committed</source>
        <translation>Die erste Änderung ist committet</translation>
    </message>
    <message>
        <source>Now S4 leaves, too: three servers are left</source>
        <translation>Jetzt geht auch S4: Drei Server bleiben übrig</translation>
    </message>
    <message>
        <source>A server with a short log rejoins</source>
        <translation>Ein Server mit kurzem Log kommt zurück</translation>
    </message>
    <message>
        <source>S3 was away and campaigns in vain. Its term is adopted, S1 wins the next election, and S3 catches up (§5.4.1, §5.3).</source>
        <translation>S3 war weg und kandidiert vergeblich. Die anderen übernehmen seinen Term, S1 gewinnt die nächste Wahl, und S3 holt auf (§5.4.1, §5.3).</translation>
    </message>
    <message>
        <source>Term 3: S1 has stepped down, S3 cannot win</source>
        <translation>Term 3: S1 ist zurückgetreten, S3 kann nicht gewinnen</translation>
    </message>
    <message>
        <source>S1 leads term 4 and has repaired S3&apos;s log step by step</source>
        <translation>S1 ist Leader in Term 4 und hat das Log von S3 Schritt für Schritt repariert</translation>
    </message>
    <message>
        <source>The bug in single-server changes (2015)</source>
        <translation>Der Fehler bei Änderungen um je einen Server (2015)</translation>
    </message>
    <message>
        <source>A leader that may change the configuration before it has committed an entry of its own term can undo what was committed: two changes of different leaders have majorities that do not overlap. Turn the rule on, and S2 refuses.</source>
        <translation>Darf ein Leader die Konfiguration ändern, bevor er einen Eintrag aus dem eigenen Term committet hat, kann er Committetes zunichtemachen: Zwei Änderungen verschiedener Leader haben Mehrheiten, die sich nicht überschneiden. Schalte die Regel wieder ein, und S2 lehnt ab.</translation>
    </message>
    <message>
        <source>S1 leads; S5 is a learner</source>
        <translation>S1 ist Leader; S5 lernt</translation>
    </message>
    <message>
        <source>Only S1 and S5 know that S5 votes</source>
        <translation>Nur S1 und S5 wissen, dass S5 mit abstimmt</translation>
    </message>
    <message>
        <source>S2 leads term 2 and removes S1, without having committed anything of its term</source>
        <translation>S2 ist Leader in Term 2 und entfernt S1, ohne etwas aus seinem Term committet zu haben</translation>
    </message>
    <message>
        <source>S2 and S3 hold the change, a majority of S2, S3 and S4: it is committed</source>
        <translation>S2 und S3 haben die Änderung: eine Mehrheit von S2, S3, S4, also ist sie committet</translation>
    </message>
    <message>
        <source>S1 leads term 3 with the votes of S4 and S5, and lacks what was committed</source>
        <translation>S1 ist Leader in Term 3 dank S4 und S5, und ihm fehlt, was committet war</translation>
    </message>
    <message>
        <source>Single-server changes, with the fix of 2015</source>
        <translation>Änderungen um je einen Server, mit der Regel von 2015</translation>
    </message>
    <message>
        <source>S2 has just been elected and is told to remove S1. It refuses: a leader changes the configuration only after it has committed an entry of its own term.</source>
        <translation>S2 ist gerade gewählt worden und soll S1 entfernen. Er lehnt ab: Ein Leader ändert die Konfiguration erst, wenn er einen Eintrag aus dem eigenen Term committet hat.</translation>
    </message>
    <message>
        <source>S2 leads term 2, has committed nothing of it, and refuses</source>
        <translation>S2 ist Leader in Term 2, hat nichts daraus committet und lehnt ab</translation>
    </message>
    <message>
        <source>Messages slower than the election timeout</source>
        <translation>Nachrichten, die länger brauchen als ein Wahl-Timeout</translation>
    </message>
    <message>
        <source>When messages take longer than election timeouts, candidates give up before their votes arrive, and no leader lasts (§5.6). Nothing unsafe happens; nothing else happens either.</source>
        <translation>Brauchen Nachrichten länger als die Wahl-Timeouts, geben Kandidaten auf, bevor ihre Stimmen ankommen, und kein Leader hält sich (§5.6). Es geschieht nichts Unsicheres, aber auch sonst nichts.</translation>
    </message>
    <message>
        <source>With fast messages a leader is found at once</source>
        <translation>Mit schnellen Nachrichten findet sich sofort ein Leader</translation>
    </message>
    <message>
        <source>A server that is too far behind gets the snapshot</source>
        <translation>Ein Server, der zu weit zurückliegt, bekommt den Snapshot</translation>
    </message>
    <message>
        <source>S3 was down while the others went on and compacted their logs. The entry that it needs next is no longer in any log, so the leader sends its snapshot in chunks, and then entries (§7, Figure 13).</source>
        <translation>S3 war ausgefallen, während die anderen weitermachten und ihre Logs kompaktierten. Den Eintrag, den er als Nächstes braucht, gibt es nirgends mehr; also sendet der Leader seinen Snapshot in Stücken und danach Einträge (§7, Abbildung 13).</translation>
    </message>
    <message>
        <source>S3 is back; S1 has discarded what S3 needs</source>
        <translation>S3 ist zurück; S1 hat verworfen, was S3 braucht</translation>
    </message>
    <message>
        <source>S1 sends its snapshot, chunk by chunk</source>
        <translation>S1 sendet seinen Snapshot, Stück für Stück</translation>
    </message>
    <message>
        <source>S3 holds the snapshot, and the entry after it</source>
        <translation>S3 hat den Snapshot und den Eintrag dahinter</translation>
    </message>
    <message>
        <source>A split vote</source>
        <translation>Stimmenpatt (Split Vote)</translation>
    </message>
    <message>
        <source>Two candidates of one term get two votes each, and nobody leads. The next term settles it (§5.2).</source>
        <translation>Zwei Kandidaten desselben Terms bekommen je zwei Stimmen, und keiner wird Leader. Der nächste Term entscheidet (§5.2).</translation>
    </message>
    <message>
        <source>Two votes each: no majority of four</source>
        <translation>Je zwei Stimmen: keine Mehrheit von vier</translation>
    </message>
    <message>
        <source>In term 2 only S1 campaigns, and it wins</source>
        <translation>In Term 2 tritt S1 allein an und gewinnt</translation>
    </message>
    <message>
        <source>A deposed leader returns an old value</source>
        <translation>Ein abgesetzter Leader nennt einen alten Wert</translation>
    </message>
    <message>
        <source>S1 is cut off and does not know that S2 leads. It answers a read from its own state without asking: a client gets the old value after another has its answer for the new one. What the clients saw is not linearizable; that is why a leader asks a majority first, or reads through the log (§8).</source>
        <translation>S1 ist abgeschnitten und weiß nicht, dass S2 Leader ist. Er beantwortet eine Leseanfrage aus seinem eigenen Zustand und fragt niemanden: Ein Client bekommt den alten Wert, nachdem einem anderen schon der neue bestätigt wurde. Was die Clients gesehen haben, ist nicht linearisierbar; deshalb fragt ein Leader zuerst eine Mehrheit oder liest über das Log (§8).</translation>
    </message>
    <message>
        <source>x = old on every server; S1 is cut off</source>
        <translation>x = old auf jedem Server; S1 ist abgeschnitten</translation>
    </message>
    <message>
        <source>S2 leads term 2, and a client has its answer: x = new</source>
        <translation>S2 ist Leader in Term 2, und ein Client hat seine Antwort: x = new</translation>
    </message>
    <message>
        <source>Another client asks S1, which answers at once: x = old</source>
        <translation>Ein anderer Client fragt S1, und der antwortet sofort: x = old</translation>
    </message>
    <message>
        <source>A minute of storm</source>
        <translation>Eine Minute Sturm</translation>
    </message>
    <message>
        <source>For a minute of logical time servers crash and pause, links are cut and messages are lost, several a second. Commands are executed late, but none twice, none is lost, and no two servers ever apply different ones (Figure 3).</source>
        <translation>Eine Minute logischer Zeit lang stürzen Server ab oder frieren ein, Verbindungen werden getrennt, und Nachrichten gehen verloren, mehrmals pro Sekunde. Befehle werden spät ausgeführt, aber keiner zweimal, keiner geht verloren, und nie wenden zwei Server verschiedene an (Abbildung 3).</translation>
    </message>
    <message>
        <source>A leader in the storm; it will not be the last</source>
        <translation>Ein Leader im Sturm; er wird nicht der letzte sein</translation>
    </message>
    <message>
        <source>Half a minute of storm</source>
        <translation>Eine halbe Minute Sturm</translation>
    </message>
    <message>
        <source>The storm is over: everything works again, and only a message is lost now and then</source>
        <translation>Der Sturm ist vorbei: Was kaputt ist, wird repariert, und nur ab und zu geht noch eine Nachricht verloren</translation>
    </message>
    <message>
        <source>Every server has the same log again</source>
        <translation>Alle Server haben wieder dasselbe Log</translation>
    </message>
    <message>
        <source>Figures 10 and 11: three servers become five</source>
        <translation>Abbildungen 10 und 11: Aus drei Servern werden fünf</translation>
    </message>
    <message>
        <source>S3 leads and has begun to add S4 and S5. All three hold the joint configuration, S1 and S2 do not; then the network is partitioned. Joint consensus lets only one side lead (§6).</source>
        <translation>S3 ist Leader und hat begonnen, S4 und S5 hinzuzufügen. Diese haben die neue Regel im Log, S1 und S2 nicht; dann wird das Netz geteilt. Joint Consensus lässt nur eine Seite führen (§6).</translation>
    </message>
    <message>
        <source>S4 and S5 are new: they start as learners</source>
        <translation>S4 und S5 sind neu: Sie lernen zuerst</translation>
    </message>
    <message>
        <source>S3, S4 and S5 hold the joint configuration, S1 and S2 only the old one</source>
        <translation>S3, S4 und S5 haben die gemeinsame Konfiguration, S1 und S2 nur die alte</translation>
    </message>
    <message>
        <source>S4 has three of five votes, but only one of the old three: it does not lead</source>
        <translation>S4 hat drei von fünf Stimmen, aber nur eine von den alten drei: Er wird nicht Leader</translation>
    </message>
    <message>
        <source>S1 has two of the old three: it leads term 2</source>
        <translation>S1 hat zwei von den alten drei: Er ist Leader in Term 2</translation>
    </message>
    <message>
        <source>The change that was never committed is gone</source>
        <translation>Die Änderung, die nie committet wurde, ist weg</translation>
    </message>
    <message>
        <source>Three servers lead in turn</source>
        <translation>Drei Server sind nacheinander Leader</translation>
    </message>
    <message>
        <source>Each campaign begins a new term, and a server that sees a higher term becomes a follower (§5.1).</source>
        <translation>Mit jeder Kandidatur beginnt ein neuer Term, und wer einen höheren Term sieht, wird Follower (§5.1).</translation>
    </message>
    <message>
        <source>S3 leads term 3; S1 and S2 follow, as each term has at most one leader</source>
        <translation>S3 ist Leader in Term 3; S1 und S2 folgen, denn jeder Term hat höchstens einen Leader</translation>
    </message>
    <message>
        <source>Timeouts as short as a round of messages</source>
        <translation>Timeouts, so kurz wie eine Nachrichtenrunde</translation>
    </message>
    <message>
        <source>S1 leads and nothing is broken. With timeouts of 12 to 24 ms its followers lose patience before its messages arrive, and depose it (§5.6, §9.3).</source>
        <translation>S1 ist Leader, und nichts ist kaputt. Mit Timeouts von 12 bis 24 ms verlieren seine Follower die Geduld, bevor seine Nachrichten ankommen, und setzen ihn ab (§5.6, §9.3).</translation>
    </message>
    <message>
        <source>A second with timeouts of 12 to 24 ms, and no crash</source>
        <translation>Eine Sekunde mit Timeouts von 12 bis 24 ms, ohne einen Absturz</translation>
    </message>
    <message>
        <source>Leadership offered to a dead server</source>
        <translation>Ein toter Server soll die Führung übernehmen</translation>
    </message>
    <message>
        <source>The leader takes no commands while it transfers its leadership. The target is dead and never campaigns; after an election timeout the leader gives up and goes on (dissertation, 3.10).</source>
        <translation>Der Leader nimmt keine Befehle an, während er die Führung übergibt. Das Ziel ist tot und kandidiert nie; nach einem Wahl-Timeout bricht der Leader die Übergabe ab und macht weiter (Dissertation, 3.10).</translation>
    </message>
    <message>
        <source>S1 refuses a command: it believes that S3 is about to lead</source>
        <translation>S1 lehnt einen Befehl ab: Er glaubt, dass S3 gleich Leader wird</translation>
    </message>
    <message>
        <source>S1 has given up the transfer, and takes commands again</source>
        <translation>S1 hat die Übergabe abgebrochen und nimmt wieder Befehle an</translation>
    </message>
    <message>
        <source>Leadership for a server that is behind</source>
        <translation>Ein Server im Rückstand soll die Führung übernehmen</translation>
    </message>
    <message>
        <source>Before it tells the target to campaign, the leader sends it the entries that it lacks; otherwise the target could not win (dissertation, 3.10).</source>
        <translation>Bevor der Leader das Ziel auffordert zu kandidieren, sendet er ihm die fehlenden Einträge; sonst könnte es nicht gewinnen (Dissertation, 3.10).</translation>
    </message>
    <message>
        <source>S3 was cut off, and lacks two entries</source>
        <translation>S3 war abgeschnitten; ihm fehlen zwei Einträge</translation>
    </message>
    <message>
        <source>S3 has everything now: TimeoutNow tells it to campaign at once</source>
        <translation>S3 hat jetzt alles: TimeoutNow fordert ihn auf, sofort zu kandidieren</translation>
    </message>
    <message>
        <source>S3 leads in term 2</source>
        <translation>S3 ist Leader in Term 2</translation>
    </message>
    <message>
        <source>Two leaders, two terms</source>
        <translation>Zwei Leader, zwei Terme</translation>
    </message>
    <message>
        <source>S1 is cut off and leads term 1 on its own; S2 leads term 2. A refusal tells S1 about the newer term. Later S3 comes back with a higher one, and S2 steps down (§5.1).</source>
        <translation>S1 ist abgeschnitten und ist Leader in Term 1 allein; S2 ist Leader in Term 2. Eine Ablehnung verrät S1 den neueren Term. Später kommt S3 mit einem noch höheren wieder, und S2 tritt zurück (§5.1).</translation>
    </message>
    <message>
        <source>S1 leads term 1 and is cut off</source>
        <translation>S1 ist Leader in Term 1 und ist abgeschnitten</translation>
    </message>
    <message>
        <source>S2 leads term 2; S1 has not heard of it</source>
        <translation>S2 ist Leader in Term 2; S1 hat nichts davon gehört</translation>
    </message>
    <message>
        <source>S1 has heard of term 2 and follows</source>
        <translation>S1 hat von Term 2 gehört und folgt</translation>
    </message>
    <message>
        <source>S3 campaigned three times alone: it is in term 5</source>
        <translation>S3 hat dreimal allein kandidiert: Er ist in Term 5</translation>
    </message>
    <message>
        <source>S3 refuses term 2, and S2 steps down</source>
        <translation>S3 lehnt Term 2 ab, und S2 tritt zurück</translation>
    </message>
    <message>
        <source>A vote survives a crash</source>
        <translation>Eine Stimme übersteht einen Absturz</translation>
    </message>
    <message>
        <source>S2 votes for S1, crashes and restarts within the same term. S3 asks for its vote, but S2 has given it, and its disk remembers (Figure 2, persistent state).</source>
        <translation>S2 stimmt für S1, stürzt ab und startet im selben Term neu. S3 bittet um seine Stimme; sie ist vergeben, und die Platte weiß es noch (Abbildung 2, „Persistenter Zustand“).</translation>
    </message>
    <message>
        <source>S2 denies S3: it voted for S1 in term 1, before the crash</source>
        <translation>S2 lehnt S3 ab: Er hat in Term 1 schon für S1 gestimmt, vor dem Absturz</translation>
    </message>
    <message>
        <source>Who may lead</source>
        <translation>Wer Leader werden darf</translation>
    </message>
    <message>
        <source>S5 has the highest term, S1 the longest log, S4 the most recent entry; index 3 is committed. Who can win an election? (§5.4.1)</source>
        <translation>S5 hat den höchsten Term, S1 das längste Log, S4 den neuesten Eintrag; Index 3 ist committet. Wer kann eine Wahl gewinnen? (§5.4.1)</translation>
    </message>
    <message>
        <source>S5 asked with the highest term, and got no vote but its own</source>
        <translation>S5 hat mit dem höchsten Term kandidiert und nur die eigene Stimme bekommen</translation>
    </message>
    <message>
        <source>S1 asked with the longest log, and got one vote more</source>
        <translation>S1 hat mit dem längsten Log kandidiert: eine Stimme mehr</translation>
    </message>
    <message>
        <source>S2 leads: it holds every committed entry</source>
        <translation>S2 ist Leader: Er hat alle committeten Einträge</translation>
    </message>
    <message>
        <source>All logs now match S2&apos;s</source>
        <translation>Alle Logs sind wie das von S2</translation>
    </message>
    <message>
        <source>Rule off: followers do not compare terms</source>
        <translation>Regel aus: Follower vergleichen keine Terme</translation>
    </message>
    <message>
        <source>S3 and S1 hold different entries at index 2. S3 only checks that it has one there, and appends what follows: Log Matching is broken, and x is not the same on all servers (§5.3; AppendEntries, receiver 2). Turn the rule on, and S3 refuses until the logs agree.</source>
        <translation>An Index 2 hat S3 einen anderen Eintrag als S1. Er prüft nur, ob dort einer steht, und hängt an, was folgt: Log Matching ist verletzt, und x ist nicht auf allen Servern gleich (§5.3; AppendEntries, Empfänger 2). Schalte die Regel wieder ein, und S3 lehnt ab, bis die Logs übereinstimmen.</translation>
    </message>
    <message>
        <source>S1 leads term 3. Its entry at index 2 sets x to 2, S3&apos;s sets it to 1</source>
        <translation>S1 ist Leader in Term 3. Sein Eintrag an Index 2 setzt x auf 2, der von S3 auf 1</translation>
    </message>
    <message>
        <source>S3 has accepted index 3 after a wrong index 2</source>
        <translation>S3 hat Index 3 hinter einem falschen Index 2 angenommen</translation>
    </message>
    <message>
        <source>All have executed all three entries: x is 2 on S1 and S2, and 1 on S3</source>
        <translation>Alle haben alle drei Einträge ausgeführt: x ist 2 auf S1 und S2, aber 1 auf S3</translation>
    </message>
    <message>
        <source>Rule off: voters do not compare logs</source>
        <translation>Regel aus: Wähler vergleichen keine Logs</translation>
    </message>
    <message>
        <source>S3 missed a committed entry and is elected all the same: Leader Completeness is broken, and the entry is lost (§5.4.1). Turn the rule on, and S1 and S2 deny S3.</source>
        <translation>S3 fehlt ein committeter Eintrag, und er wird trotzdem gewählt: Leader Completeness ist verletzt, und der Eintrag ist verloren (§5.4.1). Schalte die Regel wieder ein, und S1 und S2 lehnen S3 ab.</translation>
    </message>
    <message>
        <source>x = 1 is committed, and its client has the answer; S3 lacks it</source>
        <translation>x = 1 ist committet, und der Client hat die Antwort; S3 fehlt der Eintrag</translation>
    </message>
    <message>
        <source>S3 leads term 2 without the committed entry; its no-op is at that index</source>
        <translation>S3 ist Leader in Term 2 ohne den committeten Eintrag; an dessen Stelle steht sein No-op</translation>
    </message>
    <message>
        <source>The no-op has replaced the entry on S1 and S2: it is no longer in any log</source>
        <translation>Ein No-op hat den Eintrag auf S1 und S2 ersetzt: Kein Log enthält ihn mehr</translation>
    </message>
    <message>
        <source>Rule off: old entries are committed by counting</source>
        <translation>Regel aus: Alte Einträge werden durch Zählen committet</translation>
    </message>
    <message>
        <source>Figure 8 (d) once more, but S1 commits index 2, of the older term 2, as soon as a majority holds it. S5 can still be elected, and overwrites it: Leader Completeness is broken (§5.4.2). Turn the rule on, and S1 waits for an entry of its own term.</source>
        <translation>Noch einmal Abbildung 8 (d), aber S1 committet Index 2 aus dem älteren Term 2, sobald eine Mehrheit ihn hat. S5 kann trotzdem gewählt werden und überschreibt ihn: Leader Completeness ist verletzt (§5.4.2). Schalte die Regel wieder ein, und S1 wartet auf einen Eintrag aus dem eigenen Term.</translation>
    </message>
    <message>
        <source>Rule off: a vote does not survive a crash</source>
        <translation>Regel aus: Eine Stimme übersteht keinen Absturz</translation>
    </message>
    <message>
        <source>S2 votes for S1, crashes, and forgets its vote. It votes again in the same term, and term 1 has two leaders: Election Safety is broken (Figure 2, persistent state). Turn the rule on, and S2 denies S3.</source>
        <translation>S2 stimmt für S1, stürzt ab und vergisst es. Er stimmt im selben Term noch einmal, und Term 1 hat zwei Leader: Election Safety ist verletzt (Abbildung 2, „Persistenter Zustand“). Schalte die Regel wieder ein, und S2 lehnt S3 ab.</translation>
    </message>
    <message>
        <source>S1 leads term 1 with the vote of S2; the request of S3 is still in flight</source>
        <translation>S1 ist Leader in Term 1 mit der Stimme von S2; die Anfrage von S3 ist noch unterwegs</translation>
    </message>
    <message>
        <source>S2 has crashed and is back; it knows the term, but not its vote</source>
        <translation>S2 ist nach dem Absturz zurück; er kennt den Term, aber nicht seine Stimme</translation>
    </message>
    <message>
        <source>S2 has voted for S3, too: S1 and S3 both lead term 1</source>
        <translation>S2 hat auch für S3 gestimmt: S1 und S3 führen beide Term 1</translation>
    </message>
    <message>
        <source>Twenty commands per second</source>
        <translation>Zwanzig Befehle pro Sekunde</translation>
    </message>
    <message>
        <source>Five servers, and a client that sends twenty commands per second. How much may fail before nothing is committed any more (§5.2, §5.3)?</source>
        <translation>Fünf Server und ein Client, der zwanzig Befehle pro Sekunde sendet. Wie viel darf ausfallen, bis nichts mehr committet wird (§5.2, §5.3)?</translation>
    </message>
    <message>
        <source>Commands arrive and are committed, one after another</source>
        <translation>Befehle kommen und werden committet, einer nach dem anderen</translation>
    </message>
    <message>
        <source>Two votes of five are not a majority: only S1 and S2 run, so S2 cannot lead</source>
        <translation>Zwei Stimmen von fünf sind keine Mehrheit: S2 hat beide, die es gibt, und führt nicht</translation>
    </message>
    <message>
        <source>(d) S5 wins term 5 and overwrites index 2 on S2 and S3</source>
        <translation>(d) S5 gewinnt Term 5 und überschreibt Index 2 auf S2 und S3</translation>
    </message>
    <message>
        <source>Rule off: an answer before the entry is committed</source>
        <translation>Regel aus: Antwort, bevor der Eintrag committet ist</translation>
    </message>
    <message>
        <source>S1 is cut off. It tells its client that x=1 is done as soon as it is in its own log. S2 leads and knows nothing of it: Linearizability is broken (§5.3, §8).</source>
        <translation>S1 ist abgeschnitten. Er meldet seinem Client x=1 als erledigt, sobald es im eigenen Log steht. S2 wird Leader und weiß nichts davon: Linearisierbarkeit ist verletzt (§5.3, §8).</translation>
    </message>
    <message>
        <source>The client of S1 has heard that x=1 is done</source>
        <translation>Der Client von S1 hat gehört, dass x=1 erledigt ist</translation>
    </message>
    <message>
        <source>S2 answers that x has no value</source>
        <translation>S2 antwortet, dass x keinen Wert hat</translation>
    </message>
    <message>
        <source>Rule off: followers answer before they write</source>
        <translation>Regel aus: Ja, bevor es auf der Platte steht</translation>
    </message>
    <message>
        <source>Writing takes 100 ms. S2 says yes at once, S1 counts it, and S2 crashes before its disk has the entry: a committed entry is lost, and Leader Completeness is broken (Figure 2, persistent state).</source>
        <translation>Schreiben dauert 100 ms. S2 sagt sofort Ja, S1 zählt das, und S2 stürzt ab, bevor der Eintrag auf seiner Platte steht: Ein committeter Eintrag ist verloren, und Leader Completeness ist verletzt (Abbildung 2, „Persistenter Zustand“).</translation>
    </message>
    <message>
        <source>x=1 is committed: S1 has it on its disk, and S2 has said yes</source>
        <translation>x=1 ist committet: S1 hat es auf der Platte, und S2 hat Ja gesagt</translation>
    </message>
    <message>
        <source>S2 has crashed, and the entry was not on its disk</source>
        <translation>S2 ist abgestürzt, und der Eintrag war nicht auf seiner Platte</translation>
    </message>
    <message>
        <source>S2 leads with the vote of S3, and x=1 is gone</source>
        <translation>S2 ist Leader mit der Stimme von S3, und x=1 ist weg</translation>
    </message>
    <message>
        <source>Rule off: any request restarts the timer</source>
        <translation>Regel aus: Jede Anfrage startet den Timer neu</translation>
    </message>
    <message>
        <source>S3 lacks an entry and cannot win. Its clock is fast, so it asks often, and each time S2 restarts its timer. S2 could win, but never tries (§5.2).</source>
        <translation>S3 fehlt ein Eintrag, er kann nicht gewinnen. Seine Uhr geht vor, also fragt er oft, und mit jeder Frage wartet S2 von vorn. S2 könnte gewinnen und versucht es nie (§5.2).</translation>
    </message>
    <message>
        <source>Three seconds later nobody leads: each request of S3 has kept S2 from trying</source>
        <translation>Drei Sekunden später gibt es keinen Leader: Jede Anfrage von S3 hat S2 abgehalten</translation>
    </message>
    <message>
        <source>Rule off: any success covers all entries</source>
        <translation>Regel aus: Jedes Ja gilt für alles</translation>
    </message>
    <message>
        <source>S2 accepts a heartbeat. S1 takes that as a yes to x=1, which it has appended meanwhile and which has reached nobody: Leader Completeness is broken (§5.3; Leaders 3).</source>
        <translation>S2 stimmt einem Heartbeat zu. S1 hält das für ein Ja zu x=1, das er inzwischen angehängt hat und das niemanden erreicht hat: Leader Completeness ist verletzt (§5.3; Leader 3).</translation>
    </message>
    <message>
        <source>S1 has appended x=1, which reaches nobody; the answer to its heartbeat is in flight</source>
        <translation>S1 hat x=1 angehängt, das niemanden erreicht; die Antwort auf seinen Heartbeat ist unterwegs</translation>
    </message>
    <message>
        <source>S1 takes the answer as a yes to x=1, and commits it</source>
        <translation>S1 hält die Antwort für ein Ja zu x=1 und committet es</translation>
    </message>
    <message>
        <source>Rule off: new entries always go to the end</source>
        <translation>Regel aus: Neue Einträge kommen ans Ende</translation>
    </message>
    <message>
        <source>S3 and S1 have different entries at index 2. S3 keeps its own and puts S1&apos;s after it: index 3 is the same in both logs, index 2 is not, and Log Matching is broken (§5.3; AppendEntries, receiver 4).</source>
        <translation>S3 hat an Index 2 einen anderen Eintrag als S1. Er behält ihn und stellt den von S1 dahinter: Index 3 ist in beiden Logs gleich, Index 2 nicht, und Log Matching ist verletzt (§5.3; AppendEntries, Empfänger 4).</translation>
    </message>
    <message>
        <source>S1 leads term 3. S3 has a different entry at index 2</source>
        <translation>S1 ist Leader in Term 3. S3 hat an Index 2 einen anderen Eintrag</translation>
    </message>
    <message>
        <source>S3 has put the entry for index 2 at index 3, where S1 has one of the same term</source>
        <translation>S3 hat den Eintrag für Index 2 an Index 3 gestellt, wo S1 einen aus demselben Term hat</translation>
    </message>
    <message>
        <source>Rule off: two changes at once</source>
        <translation>Regel aus: zwei Änderungen auf einmal</translation>
    </message>
    <message>
        <source>S1 removes S5, and S4 before that is committed. S1 and S2 alone commit both, while S3, S4 and S5 know of neither change: Leader Completeness is broken (dissertation, section 4.1).</source>
        <translation>S1 entfernt S5, und S4, bevor das committet ist. Er entscheidet mit S2 allein, während S3, S4 und S5 von keiner Änderung wissen: Leader Completeness ist verletzt (Dissertation, Abschnitt 4.1).</translation>
    </message>
    <message>
        <source>S1 and S2 are a majority of what is left, and have committed both changes</source>
        <translation>S1 und S2 sind eine Mehrheit des Rests und haben beide Änderungen committet</translation>
    </message>
    <message>
        <source>S3 leads with the votes of S4 and S5, and lacks what is committed</source>
        <translation>S3 ist Leader mit den Stimmen von S4 und S5, und ihm fehlt Committetes</translation>
    </message>
    <message>
        <source>Rule off: a follower commits all that it holds</source>
        <translation>Regel aus: Alles Vorhandene gilt als committet</translation>
    </message>
    <message>
        <source>S3 has two entries left over from an old leader. A heartbeat confirms only index 1 and says that the leader has committed up to 3, and S3 applies its own: State Machine Safety is broken (Figure 2; AppendEntries, receiver 5).</source>
        <translation>S3 hat zwei Einträge eines alten Leaders übrig. Ein Heartbeat bürgt nur für Index 1 und sagt, dass der Leader bis 3 committet hat; S3 wendet seine eigenen an: State Machine Safety ist verletzt (Abbildung 2; AppendEntries, Empfänger 5).</translation>
    </message>
    <message>
        <source>S1 and S2 have applied four entries; S3 holds two from an old leader</source>
        <translation>S1 und S2 haben vier Einträge angewendet; S3 hat zwei aus einer anderen Geschichte</translation>
    </message>
    <message>
        <source>S3 has applied its own entries at index 2 and 3</source>
        <translation>S3 hat an Index 2 und 3 seine eigenen Einträge angewendet</translation>
    </message>
    <message>
        <source>Rule off: log length counts before the term</source>
        <translation>Regel aus: Die Länge zählt vor dem Term</translation>
    </message>
    <message>
        <source>S2 and S3 look at the length of a log first. The five old entries of S1 win over the three of S2, the last of which is committed: Leader Completeness is broken (§5.4.1).</source>
        <translation>S2 und S3 sehen zuerst auf die Länge eines Logs. Die fünf alten Einträge von S1 gewinnen gegen die drei von S2, deren letzter committet ist: Leader Completeness ist verletzt (§5.4.1).</translation>
    </message>
    <message>
        <source>S1 leads because its log is longer, and x=3 is not in it</source>
        <translation>S1 ist Leader, weil sein Log länger ist, und x=3 steht nicht darin</translation>
    </message>
    <message>
        <source>Rule off: the longer log wins</source>
        <translation>Regel aus: Das längere Log gewinnt</translation>
    </message>
    <message>
        <source>Rule off: the length of a log does not count</source>
        <translation>Regel aus: Die Länge eines Logs zählt nicht</translation>
    </message>
    <message>
        <source>S3 lacks the last entry, which is of the same term as the one before. S2 compares only the terms and votes for S3: Leader Completeness is broken (§5.4.1).</source>
        <translation>S3 fehlt der letzte Eintrag, der aus demselben Term ist wie der davor. S2 vergleicht nur die Terms und stimmt für S3: Leader Completeness ist verletzt (§5.4.1).</translation>
    </message>
    <message>
        <source>x=2 is committed: S1 and S2 hold it, S3 does not</source>
        <translation>x=2 ist committet: S1 und S2 haben es, S3 nicht</translation>
    </message>
    <message>
        <source>S3 leads with the vote of S2, and x=2 is not in its log</source>
        <translation>S3 ist Leader mit der Stimme von S2, und x=2 steht nicht in seinem Log</translation>
    </message>
    <message>
        <source>Rule off: a vote that arrives twice counts twice</source>
        <translation>Regel aus: Eine Stimme zählt, sooft sie ankommt</translation>
    </message>
    <message>
        <source>S1 reaches only S2, whose vote the network delivers twice. S1 counts three votes of five, while S3 has a real majority: Election Safety is broken (§5.2).</source>
        <translation>S1 erreicht nur S2, dessen Stimme das Netz zweimal zustellt. S1 zählt drei von fünf Stimmen, während S3 eine echte Mehrheit hat: Election Safety ist verletzt (§5.2).</translation>
    </message>
    <message>
        <source>The vote of S2 is in flight twice</source>
        <translation>Die Stimme von S2 ist zweimal unterwegs</translation>
    </message>
    <message>
        <source>S1 has counted it twice, and leads term 1</source>
        <translation>S1 hat sie doppelt gezählt und ist Leader in Term 1</translation>
    </message>
    <message>
        <source>S3 leads term 1 with a real majority, and S1 leads it, too</source>
        <translation>S3 ist Leader in Term 1 mit einer echten Mehrheit, und S1 ist es auch</translation>
    </message>
    <message>
        <source>Rule off: a leader that leaves counts itself</source>
        <translation>Regel aus: Ein Leader, der geht, zählt sich selbst</translation>
    </message>
    <message>
        <source>S1 leaves the cluster, but still counts its own log. Of the servers that stay, only S2 holds x=2: Leader Completeness is broken (§6).</source>
        <translation>S1 verlässt den Cluster, zählt aber noch sein eigenes Log. Von denen, die bleiben, hat nur S2 x=2: Leader Completeness ist verletzt (§6).</translation>
    </message>
    <message>
        <source>S2, S3 and S4 know that S1 leaves; S1 has not heard their answers</source>
        <translation>S2, S3 und S4 wissen, dass S1 geht; S1 hat ihre Antworten nicht gehört</translation>
    </message>
    <message>
        <source>S1 has counted itself and S2 for x=2, and leaves</source>
        <translation>S1 hat für x=2 sich selbst und S2 gezählt und geht</translation>
    </message>
    <message>
        <source>S3 leads with the vote of S4, and x=2 is gone</source>
        <translation>S3 ist Leader mit der Stimme von S4, und x=2 ist weg</translation>
    </message>
    <message>
        <source>Rule off: a learner&apos;s copy counts</source>
        <translation>Regel aus: Die Kopie eines Learners zählt</translation>
    </message>
    <message>
        <source>S4 only learns. S1 counts its copy of x=1 like a voter&apos;s, and S2 and S3, who vote, have none: Leader Completeness is broken (§6).</source>
        <translation>S4 lernt nur. S1 zählt seine Kopie von x=1 wie die eines Wählers, und S2 und S3, die wählen, haben keine: Leader Completeness ist verletzt (§6).</translation>
    </message>
    <message>
        <source>x=1 counts as committed: S1 holds it, and S4, which does not vote</source>
        <translation>x=1 gilt als committet: S1 hat es und S4, der nicht wählt</translation>
    </message>
    <message>
        <source>Rule off: an old answer counts</source>
        <translation>Regel aus: Eine alte Antwort zählt</translation>
    </message>
    <message>
        <source>S2 acknowledged entries of S1 in term 1, which have been replaced since. The answer arrives when S1 leads again, and counts for the new ones: Leader Completeness is broken (§5.1, §5.5).</source>
        <translation>S2 hat in Term 1 Einträge von S1 bestätigt, die seither ersetzt sind. Die Antwort kommt an, als S1 wieder Leader ist, und zählt für die neuen: Leader Completeness ist verletzt (§5.1, §5.5).</translation>
    </message>
    <message>
        <source>S2 holds three entries of S1; its last answer is late</source>
        <translation>S2 hat drei Einträge von S1; seine letzte Antwort verspätet sich</translation>
    </message>
    <message>
        <source>S3 leads term 2 and has committed y=1</source>
        <translation>S3 ist Leader in Term 2 und hat y=1 committet</translation>
    </message>
    <message>
        <source>S1 leads again; its own three entries are gone</source>
        <translation>S1 ist wieder Leader; seine eigenen drei Einträge sind weg</translation>
    </message>
    <message>
        <source>x=4 counts as committed: S1 and S4 hold it, and S1 thinks that S2 does</source>
        <translation>x=4 gilt als committet: S1 und S4 haben es, und S2 angeblich auch</translation>
    </message>
    <message>
        <source>S3 leads with the votes of S2 and S5, and x=4 is gone</source>
        <translation>S3 ist Leader mit den Stimmen von S2 und S5, und x=4 ist weg</translation>
    </message>
    <message>
        <source>Rule off: an old vote counts</source>
        <translation>Regel aus: Eine alte Stimme zählt</translation>
    </message>
    <message>
        <source>The answer of S2 to S1 is delayed, and S1 tries again in term 2, which S3 wins. Then the old vote of S2 arrives, and S1 counts it: Election Safety is broken (§5.1, §5.2).</source>
        <translation>Die Antwort von S2 an S1 verspätet sich, und S1 versucht es in Term 2 noch einmal. Dort gewinnt S3. Dann kommt die alte Stimme von S2 an, und S1 zählt sie: Election Safety ist verletzt (§5.1, §5.2).</translation>
    </message>
    <message>
        <source>S2 has voted for S1 in term 1; the answer is late</source>
        <translation>S2 hat in Term 1 für S1 gestimmt; die Antwort verspätet sich</translation>
    </message>
    <message>
        <source>S3 leads term 2 with the vote of S2</source>
        <translation>S3 ist Leader in Term 2 mit der Stimme von S2</translation>
    </message>
    <message>
        <source>The vote of term 1 has arrived, and S1 leads term 2 with it</source>
        <translation>Die Stimme aus Term 1 ist da, und S1 ist mit ihr Leader in Term 2</translation>
    </message>
    <message>
        <source>Rule off: one majority of two is enough</source>
        <translation>Regel aus: Eine Mehrheit von zweien genügt</translation>
    </message>
    <message>
        <source>In the joint configuration, S1 counts only the new servers. The old ones, S2 and S3, have not heard of it and elect S2: Leader Completeness is broken (§6).</source>
        <translation>In der gemeinsamen Konfiguration zählt S1 nur die neuen Server. Die alten, S2 und S3, haben davon nichts gehört und wählen S2: Leader Completeness ist verletzt (§6).</translation>
    </message>
    <message>
        <source>S1 leads S2 and S3; S4 and S5 are learners</source>
        <translation>S1 führt S2 und S3; S4 und S5 lernen</translation>
    </message>
    <message>
        <source>S1 has committed the joint configuration with only S4</source>
        <translation>S1 hat die gemeinsame Konfiguration mit S4 allein committet</translation>
    </message>
    <message>
        <source>S2 leads with the vote of S3, and lacks what is committed</source>
        <translation>S2 ist Leader mit der Stimme von S3, und ihm fehlt Committetes</translation>
    </message>
    <message>
        <source>Rule off: every AppendEntries truncates the log</source>
        <translation>Regel aus: Jede Nachricht schneidet das Log ab</translation>
    </message>
    <message>
        <source>A copy of the first AppendEntries is late. When it arrives, S2 deletes what it has acknowledged since, and S1 has counted it: Leader Completeness is broken (§5.3; AppendEntries, receiver 3).</source>
        <translation>Eine Kopie des ersten AppendEntries verspätet sich. Als sie ankommt, löscht S2, was er seither bestätigt und S1 gezählt hat: Leader Completeness ist verletzt (§5.3; AppendEntries, Empfänger 3).</translation>
    </message>
    <message>
        <source>x=2 is committed: S1 and S2 hold it. A copy of x=1 is still in flight</source>
        <translation>x=2 ist committet: S1 und S2 haben es. Eine Kopie von x=1 ist noch unterwegs</translation>
    </message>
    <message>
        <source>The copy has arrived, and S2 has deleted x=2</source>
        <translation>Die Kopie ist da, und S2 hat x=2 abgeschnitten</translation>
    </message>
    <message>
        <source>S2 leads with the vote of S3, and x=2 is gone</source>
        <translation>S2 ist Leader mit der Stimme von S3, und x=2 ist weg</translation>
    </message>
    <message>
        <source>Rule off: a leader deletes its own entries</source>
        <translation>Regel aus: Ein Leader löscht eigene Einträge</translation>
    </message>
    <message>
        <source>S1 has appended x=1 and reaches nobody. At its next heartbeat it deletes the entry, instead of sending it again: Leader Append-Only is broken (§5.3; Leaders 2).</source>
        <translation>S1 hat x=1 angehängt und erreicht niemanden. Beim nächsten Heartbeat löscht er den Eintrag, statt ihn noch einmal zu senden: Leader Append-Only ist verletzt (§5.3; Leader 2).</translation>
    </message>
    <message>
        <source>S1 has appended x=1, which reaches nobody</source>
        <translation>S1 hat x=1 angehängt, das niemanden erreicht</translation>
    </message>
    <message>
        <source>S1 has deleted it while it leads</source>
        <translation>S1 hat es gelöscht, während er Leader ist</translation>
    </message>
    <message>
        <source>Rule off: a candidate that asks again is denied</source>
        <translation>Regel aus: Wer die Stimme hat, bekommt sie nicht noch einmal</translation>
    </message>
    <message>
        <source>S2 votes for S1, and the answer is lost. S1 asks again, and S2 says no: it has already voted, for S1. With S3 down, nobody leads (§5.2, §5.5).</source>
        <translation>S2 stimmt für S1, und die Antwort geht verloren. S1 fragt noch einmal, und S2 sagt Nein: Seine Stimme ist vergeben, an S1. S3 ist aus, und es gibt keinen Leader (§5.2, §5.5).</translation>
    </message>
    <message>
        <source>S2 has voted for S1, but the answer is lost</source>
        <translation>S2 hat für S1 gestimmt, aber die Antwort ist verloren</translation>
    </message>
    <message>
        <source>S1 has asked again, and S2 has said no</source>
        <translation>S1 hat noch einmal gefragt, und S2 hat Nein gesagt</translation>
    </message>
    <message>
        <source>Rule off: a candidate gives its own vote away</source>
        <translation>Regel aus: Ein Kandidat verschenkt die eigene Stimme</translation>
    </message>
    <message>
        <source>S1 and S3 count themselves and still vote for each other. Both win term 1: Election Safety is broken (§5.2; Candidates 1).</source>
        <translation>S1 und S3 zählen sich selbst und stimmen doch füreinander. Beide gewinnen Term 1: Election Safety ist verletzt (§5.2; Kandidaten 1).</translation>
    </message>
    <message>
        <source>S1 and S3 both ask for votes, and can still give away their own</source>
        <translation>S1 und S3 bitten beide um Stimmen und haben die eigene noch zu vergeben</translation>
    </message>
    <message>
        <source>Each has voted for itself and for the other: both lead term 1</source>
        <translation>Jeder hat für sich und für den anderen gestimmt: Beide sind Leader in Term 1</translation>
    </message>
    <message>
        <source>Rule off: a term does not survive a crash</source>
        <translation>Regel aus: Ein Term übersteht keinen Absturz</translation>
    </message>
    <message>
        <source>S2 votes for S1 in term 1 and crashes. It comes back in term 0, so term 1 is new to it, and it votes again: Election Safety is broken (Figure 2, persistent state).</source>
        <translation>S2 stimmt in Term 1 für S1 und stürzt ab. Er kommt in Term 0 zurück, hält Term 1 für neu und stimmt noch einmal: Election Safety ist verletzt (Abbildung 2, „Persistenter Zustand“).</translation>
    </message>
    <message>
        <source>S1 leads term 1 with the vote of S2</source>
        <translation>S1 ist Leader in Term 1 mit der Stimme von S2</translation>
    </message>
    <message>
        <source>S2 has crashed and is back, in term 0</source>
        <translation>S2 ist abgestürzt und wieder da, in Term 0</translation>
    </message>
    <message>
        <source>S2 has voted in term 1 once more: S1 and S3 both lead it</source>
        <translation>S2 hat in Term 1 noch einmal gestimmt: S1 und S3 sind beide Leader</translation>
    </message>
    <message>
        <source>Rule off: half of the votes are enough</source>
        <translation>Regel aus: Die Hälfte der Stimmen genügt</translation>
    </message>
    <message>
        <source>S1 wins with two of five votes, and S3 with the other three: Election Safety is broken (§5.2; Candidates 2).</source>
        <translation>S1 gewinnt mit zwei von fünf Stimmen und S3 mit den anderen drei: Election Safety ist verletzt (§5.2; Kandidaten 2).</translation>
    </message>
    <message>
        <source>S1 leads term 1 with two of five votes</source>
        <translation>S1 ist Leader in Term 1 mit zwei von fünf Stimmen</translation>
    </message>
    <message>
        <source>S3 has the other three: S1 and S3 both lead term 1</source>
        <translation>S3 hat die anderen drei: S1 und S3 sind beide Leader in Term 1</translation>
    </message>
    <message>
        <source>Rule off: a heartbeat clears the vote</source>
        <translation>Regel aus: Ein Heartbeat löscht die Stimme</translation>
    </message>
    <message>
        <source>S2 votes for S1. S1 wins, and its heartbeat makes S2 forget the vote, so that S3 gets it too, in the same term: Election Safety is broken (§5.2).</source>
        <translation>S2 stimmt für S1. S1 gewinnt, und sein Heartbeat lässt S2 die Stimme vergessen, sodass auch S3 sie bekommt, im selben Term: Election Safety ist verletzt (§5.2).</translation>
    </message>
    <message>
        <source>The heartbeat of S1 has cleared the vote of S2</source>
        <translation>Der Heartbeat von S1 hat die Stimme von S2 gelöscht</translation>
    </message>
    <message>
        <source>S2 has voted again: S1 and S3 both lead term 1</source>
        <translation>S2 hat noch einmal gestimmt: S1 und S3 sind beide Leader in Term 1</translation>
    </message>
    <message>
        <source>Rule off: a yes from a lower term is ignored</source>
        <translation>Regel aus: Ein Ja aus einem niedrigeren Term zählt nicht</translation>
    </message>
    <message>
        <source>S1 is in term 5, the others are in term 1. They would vote for S1 and say so, each in its own term. S1 ignores what is below term 5, however often it asks (dissertation, section 9.6).</source>
        <translation>S1 ist in Term 5, die anderen sind in Term 1. Sie würden für S1 stimmen und sagen das, jeder in seinem eigenen Term. S1 überhört, was unter Term 5 liegt, sooft er auch fragt (Dissertation, Abschnitt 9.6).</translation>
    </message>
    <message>
        <source>S1 asks whether it could win term 6</source>
        <translation>S1 fragt, ob er Term 6 gewinnen könnte</translation>
    </message>
    <message>
        <source>S2 and S3 have said yes three times, and S1 still waits for a yes</source>
        <translation>S2 und S3 haben dreimal Ja gesagt, und S1 wartet noch immer auf ein Ja</translation>
    </message>
    <message>
        <source>Rule off: a candidate ignores the leader</source>
        <translation>Regel aus: Ein Kandidat überhört den Leader</translation>
    </message>
    <message>
        <source>S1 leads term 2 with the vote of S2. S3, a candidate of the same term, hears from S1 and stays one. Its next request deposes S1, and nobody leads (§5.2; Candidates 3).</source>
        <translation>S1 ist Leader in Term 2 mit der Stimme von S2. S3 hat im selben Term gefragt, hört S1 und bleibt Kandidat. Seine nächste Anfrage setzt S1 ab, und es gibt keinen Leader (§5.2; Kandidaten 3).</translation>
    </message>
    <message>
        <source>S1 leads term 2; S3 is a candidate of that term, and stays one</source>
        <translation>S1 ist Leader in Term 2; S3 ist Kandidat in diesem Term und bleibt es</translation>
    </message>
    <message>
        <source>S3 has begun term 3 and cannot win: S1 had to step down for nothing</source>
        <translation>S3 hat Term 3 begonnen und kann nicht gewinnen: S1 musste umsonst zurücktreten</translation>
    </message>
    <message>
        <source>Rule off: entries after a conflict stay</source>
        <translation>Regel aus: Was hinter einem Konflikt steht, bleibt</translation>
    </message>
    <message>
        <source>S3 replaces the entry at index 2 with S1&apos;s, but keeps its old entry at index 3. S2 still has both old entries: Log Matching is broken (§5.3; AppendEntries, receiver 3).</source>
        <translation>S3 ersetzt den Eintrag an Index 2 durch den von S1 und behält Index 3, der zum alten gehört. S2 hat noch das alte Paar: Log Matching ist verletzt (§5.3; AppendEntries, Empfänger 3).</translation>
    </message>
    <message>
        <source>S1 leads term 3. S2 and S3 have different entries after index 1</source>
        <translation>S1 ist Leader in Term 3. S2 und S3 haben hinter Index 1 andere Einträge</translation>
    </message>
    <message>
        <source>S3 holds S1&apos;s entry at index 2, and its own old entry after it</source>
        <translation>S3 hat an Index 2 den Eintrag von S1 und dahinter, was vorher dort stand</translation>
    </message>
    <message>
        <source>Rule off: a higher term does not depose a leader</source>
        <translation>Regel aus: Ein Leader führt in einem höheren Term weiter</translation>
    </message>
    <message>
        <source>S2 begins term 2. S1 adopts that term and stays leader, and S2 is elected: term 2 has two leaders, and Election Safety is broken (§5.1; All servers 2).</source>
        <translation>S2 beginnt Term 2. S1 übernimmt diesen Term und bleibt Leader, und S2 wird gewählt: Term 2 hat zwei Leader, und Election Safety ist verletzt (§5.1; Alle Server 2).</translation>
    </message>
    <message>
        <source>S1 leads term 1</source>
        <translation>S1 ist Leader in Term 1</translation>
    </message>
    <message>
        <source>S1 has adopted term 2 and still leads</source>
        <translation>S1 hat Term 2 übernommen und führt weiter</translation>
    </message>
    <message>
        <source>S2 is elected in term 2, which S1 already leads</source>
        <translation>S2 ist in Term 2 gewählt, in dem S1 schon Leader ist</translation>
    </message>
    <message>
        <source>Rule off: a learner never votes</source>
        <translation>Regel aus: Ein Learner antwortet keinem Kandidaten</translation>
    </message>
    <message>
        <source>S4 has become a voter, and does not know it yet. S2 needs three votes of four and gets no answer from S4: nobody can lead (dissertation, section 4.1).</source>
        <translation>S4 ist Wähler geworden und weiß es noch nicht. S2 braucht drei von vier Stimmen und bekommt von S4 keine Antwort: Niemand kann Leader werden (Dissertation, Abschnitt 4.1).</translation>
    </message>
    <message>
        <source>S2 has two votes of four, and S4 does not answer</source>
        <translation>S2 hat zwei von vier Stimmen, und S4 antwortet nicht</translation>
    </message>
    <message>
        <source>S3 fares no better: nobody can lead</source>
        <translation>S3 hat nicht mehr Glück: Niemand kann Leader werden</translation>
    </message>
    <message>
        <source>Rule off: the joint configuration ends at once</source>
        <translation>Regel aus: Die gemeinsame Konfiguration wird sofort verlassen</translation>
    </message>
    <message>
        <source>S1 appends the new configuration together with the joint one. S4 and S5 decide with S1, while S2 and S3 know of neither: Leader Completeness is broken (§6).</source>
        <translation>S1 hängt die neue Konfiguration zugleich mit der gemeinsamen an. S4 und S5 entscheiden mit S1, während S2 und S3 von keiner der beiden wissen: Leader Completeness ist verletzt (§6).</translation>
    </message>
    <message>
        <source>Without S2 and S3, S1 has committed what needed their majority</source>
        <translation>Ohne S2 und S3 hat S1 committet, was ihre Mehrheit brauchte</translation>
    </message>
    <message>
        <source>Rule off: commitIndex instead of lastLogIndex</source>
        <translation>Regel aus: Ein Kandidat nennt seinen commitIndex</translation>
    </message>
    <message>
        <source>All three have restarted with the same log, and none knows yet what is committed. Each says that its log ends at index 0, and the others, whose logs are longer, say no (§5.4.1).</source>
        <translation>Alle drei sind mit demselben Log neu gestartet, und keiner weiß schon, was committet ist. Jeder sagt, sein Log ende an Index 0, und die anderen, deren Logs länger sind, sagen Nein (§5.4.1).</translation>
    </message>
    <message>
        <source>S1 says that its log is empty, and gets no vote</source>
        <translation>S1 sagt, sein Log sei leer, und bekommt keine Stimme</translation>
    </message>
    <message>
        <source>All have tried, with equal logs, and nobody can win</source>
        <translation>Alle haben es versucht, mit gleichen Logs, und niemand kann gewinnen</translation>
    </message>
    <message>
        <source>Rule off: nextIndex is never decremented</source>
        <translation>Regel aus: Ein Leader geht nie zurück</translation>
    </message>
    <message>
        <source>S1 and S3 differ at index 2. S3 refuses what S1 sends, and S1 sends the same again. With S2 down, nothing can be committed (§5.3; Leaders 3).</source>
        <translation>S1 und S3 unterscheiden sich an Index 2. S3 lehnt ab, was S1 sendet, und S1 sendet dasselbe noch einmal. S2 ist aus, und nichts kann committet werden (§5.3; Leader 3).</translation>
    </message>
    <message>
        <source>S3 refuses: it has a different entry at index 2</source>
        <translation>S3 lehnt ab: Sein Eintrag an Index 2 ist ein anderer</translation>
    </message>
    <message>
        <source>S1 has tried five times at the same index, and x=1 is not committed</source>
        <translation>S1 hat es fünfmal an derselben Stelle versucht, und x=1 ist nicht committet</translation>
    </message>
    <message>
        <source>Rule off: an old leader is obeyed</source>
        <translation>Regel aus: Ein alter Leader findet Gehorsam</translation>
    </message>
    <message>
        <source>S2 and S3 have committed x=2 in term 2. Then S1, which still leads term 1, gives S3 its x=1 for index 1, and S3 takes it: a different entry is applied there, and State Machine Safety is broken (§5.1; AppendEntries, receiver 1).</source>
        <translation>S2 und S3 haben in Term 2 x=2 committet. Dann gibt S1, noch Leader in Term 1, sein x=1 für Index 1 an S3, und S3 nimmt es: Dort wird ein anderer Eintrag angewendet, und State Machine Safety ist verletzt (§5.1; AppendEntries, Empfänger 1).</translation>
    </message>
    <message>
        <source>S2 leads term 2, and x=2 is applied on S2 and S3; S1 still leads term 1</source>
        <translation>S2 ist Leader in Term 2, und x=2 ist auf S2 und S3 angewendet; S1 ist noch Leader in Term 1</translation>
    </message>
    <message>
        <source>S3 has obeyed S1, and lost x=2</source>
        <translation>S3 hat S1 gehorcht und x=2 weggegeben</translation>
    </message>
    <message>
        <source>S1 leads again, and x=1 is applied at index 1, where S2 has applied x=2</source>
        <translation>S1 ist wieder Leader und lässt x=1 an Index 1 anwenden, wo S2 x=2 angewendet hat</translation>
    </message>
    <message>
        <source>Rule off: a PreVote raises the term</source>
        <translation>Regel aus: Fragen erhöht den Term</translation>
    </message>
    <message>
        <source>S3 was cut off and comes back. It only asks whether it could win, but S1 and S2 enter the term that it asks for: S1 has to step down, which PreVote is there to prevent (dissertation, section 9.6).</source>
        <translation>S3 war abgeschnitten und kommt zurück. Er fragt nur, ob er gewinnen könnte, aber S1 und S2 gehen in den Term, nach dem er fragt: S1 muss zurücktreten, was PreVote gerade verhindern soll (Dissertation, Abschnitt 9.6).</translation>
    </message>
    <message>
        <source>S1 leads; S3 is cut off and lacks x=1</source>
        <translation>S1 ist Leader; S3 ist abgeschnitten, und ihm fehlt x=1</translation>
    </message>
    <message>
        <source>S3 has only asked, and nobody leads any more</source>
        <translation>S3 hat nur gefragt, und es gibt keinen Leader mehr</translation>
    </message>
    <message>
        <source>Rule off: a read before anything is committed</source>
        <translation>Regel aus: Lesen, bevor etwas committet ist</translation>
    </message>
    <message>
        <source>x=2 is committed, but S2 has not heard of that when S1 stops. S2 leads and answers a read at once, with the old value: Linearizability is broken (§8).</source>
        <translation>x=2 ist committet, aber S2 hat noch nichts davon gehört, als S1 stoppt. S2 wird Leader und beantwortet eine Lesefrage sofort, mit dem alten Wert: Linearisierbarkeit ist verletzt (§8).</translation>
    </message>
    <message>
        <source>x=2 is committed, and its client knows; S2 and S3 do not</source>
        <translation>x=2 ist committet, und sein Client hat es gehört; S2 und S3 noch nicht</translation>
    </message>
    <message>
        <source>S2 has answered 1</source>
        <translation>S2 hat 1 geantwortet</translation>
    </message>
    <message>
        <source>Rule off: a read without a majority</source>
        <translation>Regel aus: Lesen ohne Mehrheit</translation>
    </message>
    <message>
        <source>S1 is cut off and does not know that S2 leads. It does not ask a majority, and answers a read with the old value: Linearizability is broken (§8).</source>
        <translation>S1 ist abgeschnitten und weiß nicht, dass S2 Leader ist. Er fragt keine Mehrheit und antwortet mit dem alten Wert: Linearisierbarkeit ist verletzt (§8).</translation>
    </message>
    <message>
        <source>S2 leads, and x=2 is committed; S1 still believes it is the leader</source>
        <translation>S2 ist Leader, und x=2 ist committet; S1 hält sich noch für den Leader</translation>
    </message>
    <message>
        <source>S1 has answered 1</source>
        <translation>S1 hat 1 geantwortet</translation>
    </message>
    <message>
        <source>Rule off: refusing does not restart the timer</source>
        <translation>Regel aus: Eine Ablehnung gilt nicht als Lebenszeichen</translation>
    </message>
    <message>
        <source>S3 has thirty entries that S1 must step back over, one by one. S3 does not count that as hearing from a leader. It campaigns, S1 has to step down, and the search starts over (§5.2, §5.3).</source>
        <translation>S3 hat dreißig Einträge, über die S1 einzeln zurückgehen muss. S3 hält das nicht für ein Lebenszeichen des Leaders. Er kandidiert, S1 muss zurücktreten, und die Suche beginnt von vorn (§5.2, §5.3).</translation>
    </message>
    <message>
        <source>S1 leads and looks for the place where the log of S3 agrees</source>
        <translation>S1 ist Leader und sucht die Stelle, an der das Log von S3 übereinstimmt</translation>
    </message>
    <message>
        <source>Three seconds later S3 has still not caught up, and has deposed one leader after another</source>
        <translation>Drei Sekunden später ist S3 noch immer nicht auf dem Stand und hat einen Leader nach dem anderen abgesetzt</translation>
    </message>
    <message>
        <source>Rule off: several servers change at once</source>
        <translation>Regel aus: Mehrere Server wechseln auf einmal</translation>
    </message>
    <message>
        <source>S2 and S3 are to be replaced by S4 and S5. S1 goes straight to the new cluster, of which S2 and S3 know nothing: they elect a leader of their own, and Leader Completeness is broken (§6).</source>
        <translation>S2 und S3 sollen durch S4 und S5 ersetzt werden. S1 geht direkt zum neuen Cluster über, von dem S2 und S3 nichts wissen: Sie wählen einen eigenen Leader, und Leader Completeness ist verletzt (§6).</translation>
    </message>
    <message>
        <source>S1, S4 and S5 have committed the new configuration</source>
        <translation>S1, S4 und S5 haben die neue Konfiguration committet</translation>
    </message>
    <message>
        <source>Rule off: a snapshot replaces the whole log</source>
        <translation>Regel aus: Ein Snapshot nimmt den Rest mit</translation>
    </message>
    <message>
        <source>S2 holds two entries when a late snapshot arrives that covers the first. It throws both away, and x=2 was committed: Leader Completeness is broken (§7; InstallSnapshot, receiver 6).</source>
        <translation>S2 hat zwei Einträge, als ein verspäteter Snapshot ankommt, der den ersten enthält. Er wirft beide weg, und x=2 war committet: Leader Completeness ist verletzt (§7; InstallSnapshot, Empfänger 6).</translation>
    </message>
    <message>
        <source>x=2 is committed: S1 and S2 hold it</source>
        <translation>x=2 ist committet: S1 und S2 haben es</translation>
    </message>
    <message>
        <source>A snapshot up to x=1 has arrived late, and S2 has lost x=2 with it</source>
        <translation>Ein Snapshot bis x=1 ist verspätet angekommen, und S2 hat damit x=2 verloren</translation>
    </message>
    <message>
        <source>Rule off: entries conflicting with a snapshot stay</source>
        <translation>Regel aus: Was einem Snapshot widerspricht, bleibt</translation>
    </message>
    <message>
        <source>S1 sends S3 a snapshot up to index 2, where S3 had a different entry. S3 keeps what came after it, and S5 has that, too: Log Matching is broken (§7; InstallSnapshot, receiver 7).</source>
        <translation>S1 sendet S3 einen Snapshot bis Index 2, wo S3 einen anderen Eintrag hatte. S3 behält, was dahinter stand, und S5 hat das auch: Log Matching ist verletzt (§7; InstallSnapshot, Empfänger 7).</translation>
    </message>
    <message>
        <source>S1 leads term 3 and has only a snapshot up to index 2</source>
        <translation>S1 ist Leader in Term 3 und hat nur einen Snapshot bis Index 2</translation>
    </message>
    <message>
        <source>S3 has installed it, and kept its own entries at index 3 and 4</source>
        <translation>S3 hat ihn installiert und seine eigenen Einträge bei Index 3 und 4 behalten</translation>
    </message>
    <message>
        <source>Rule off: the joint configuration stays</source>
        <translation>Regel aus: Die gemeinsame Konfiguration bleibt</translation>
    </message>
    <message>
        <source>S2 and S3 are replaced by S4 and S5, and switched off. But the joint configuration is still in force and needs their majority, too: nothing can be committed any more (§6).</source>
        <translation>S2 und S3 werden durch S4 und S5 ersetzt und abgeschaltet. Aber die gemeinsame Konfiguration gilt noch und braucht auch ihre Mehrheit: Nichts kann mehr committet werden (§6).</translation>
    </message>
    <message>
        <source>The joint configuration is committed, and S1 does not leave it</source>
        <translation>Die gemeinsame Konfiguration ist committet, und S1 verlässt sie nicht</translation>
    </message>
    <message>
        <source>S1, S4 and S5 hold x=2, and it is not committed: S2 and S3 are missing</source>
        <translation>S1, S4 und S5 haben x=2, und es ist nicht committet: S2 und S3 fehlen</translation>
    </message>
    <message>
        <source>Rule off: a deposed leader waits forever</source>
        <translation>Regel aus: Ein abgesetzter Leader wartet ewig</translation>
    </message>
    <message>
        <source>Only S1 holds x=1 when it steps down. S2 stops, and S3 cannot win with its shorter log. S1 could, and does not try: its election timer does not run (§5.2; Followers 2).</source>
        <translation>Nur S1 hat x=1, als er zurücktritt. S2 stoppt, und S3 kann mit seinem kürzeren Log nicht gewinnen. S1 könnte es und versucht es nicht: Sein Wahltimer läuft nicht (§5.2; Follower 2).</translation>
    </message>
    <message>
        <source>S1 has stepped down, and S2 has stopped</source>
        <translation>S1 ist zurückgetreten, und S2 ist gestoppt</translation>
    </message>
    <message>
        <source>Three seconds later nobody leads: S3 cannot win, and S1 does not try</source>
        <translation>Drei Sekunden später gibt es keinen Leader: S3 kann nicht gewinnen, und S1 versucht es nicht</translation>
    </message>
    <message>
        <source>Rule off: a successor asks before it campaigns</source>
        <translation>Regel aus: Ein Nachfolger fragt um Erlaubnis</translation>
    </message>
    <message>
        <source>S1 transfers its leadership to S2. S2 begins with a PreVote, and S3 says no, because it hears a leader: S1. So the transfer never succeeds (dissertation, section 3.10).</source>
        <translation>S1 übergibt an S2. S2 beginnt mit einem PreVote, und S3 sagt Nein, weil er einen Leader hört: S1. So kann S1 nie übergeben (Dissertation, Abschnitt 3.10).</translation>
    </message>
    <message>
        <source>S1 has told S2 to campaign at once</source>
        <translation>S1 hat S2 aufgefordert, sofort zu kandidieren</translation>
    </message>
    <message>
        <source>S2 has asked and been refused: S1 still leads</source>
        <translation>S2 hat um Erlaubnis gefragt und keine bekommen: S1 ist noch Leader</translation>
    </message>
    <message>
        <source>Rule off: a successor that lacks entries</source>
        <translation>Regel aus: Ein Nachfolger, dem Einträge fehlen</translation>
    </message>
    <message>
        <source>S2 lacks x=1 when S1 tells it to campaign. Nobody votes for it, but S1 has seen the new term and steps down: nobody leads (dissertation, section 3.10).</source>
        <translation>S2 fehlt x=1, als S1 ihn zur Kandidatur auffordert. Niemand stimmt für ihn, aber S1 hat den neuen Term gesehen und tritt zurück: Es gibt keinen Leader (Dissertation, Abschnitt 3.10).</translation>
    </message>
    <message>
        <source>S1 has told S2 to campaign, and S2 lacks x=1</source>
        <translation>S1 hat S2 zur Kandidatur aufgefordert, und S2 fehlt x=1</translation>
    </message>
    <message>
        <source>S2 gets no vote, and S1 has stepped down</source>
        <translation>S2 bekommt keine Stimme, und S1 ist zurückgetreten</translation>
    </message>
    <message>
        <source>Rule off: a leader trusts its old matchIndex</source>
        <translation>Regel aus: Ein Leader vertraut seinem alten matchIndex</translation>
    </message>
    <message>
        <source>In term 1, S2 held three entries of S1. They are replaced when S1 leads again, but S1 still counts S2 for three: Leader Completeness is broken (§5.3, matchIndex).</source>
        <translation>In Term 1 hatte S2 drei Einträge von S1. Sie sind ersetzt, als S1 wieder Leader ist, aber S1 rechnet S2 noch immer drei an: Leader Completeness ist verletzt (§5.3, matchIndex).</translation>
    </message>
    <message>
        <source>S2 holds three entries of S1, which are not committed</source>
        <translation>S2 hat drei Einträge von S1, die nicht committet sind</translation>
    </message>
    <message>
        <source>Rule off: everybody gets a vote</source>
        <translation>Regel aus: Jeder bekommt eine Stimme</translation>
    </message>
    <message>
        <source>S2 votes for S1, and then for S3 as well. Both have two of three votes: term 1 has two leaders, and Election Safety is broken (§5.2; RequestVote, receiver 2).</source>
        <translation>S2 stimmt für S1 und dann auch für S3. Beide haben zwei von drei Stimmen: Term 1 hat zwei Leader, und Election Safety ist verletzt (§5.2; RequestVote, Empfänger 2).</translation>
    </message>
    <message>
        <source>Rule off: a vote in a term that is over</source>
        <translation>Regel aus: Eine Stimme in einem Term, der vorbei ist</translation>
    </message>
    <message>
        <source>S1 leads term 1 with the vote of S2. S2 is already in term 2 when S3 asks for its vote in term 1, and S2 votes in term 1 again: Election Safety is broken (§5.1; RequestVote, receiver 1).</source>
        <translation>S1 ist Leader in Term 1 mit der Stimme von S2. S2 ist schon in Term 2, als S3 um eine Stimme in Term 1 bittet, und gibt sie dort noch einmal: Election Safety ist verletzt (§5.1; RequestVote, Empfänger 1).</translation>
    </message>
    <message>
        <source>S2 is in term 2; the request of S3 for term 1 is still in flight</source>
        <translation>S2 ist in Term 2; die Anfrage von S3 für Term 1 ist noch unterwegs</translation>
    </message>
    <message>
        <source>Rule off: a leader waits forever for its successor</source>
        <translation>Regel aus: Ein Leader wartet ewig auf seinen Nachfolger</translation>
    </message>
    <message>
        <source>S1 transfers its leadership to S2, which stops. S1 takes no commands meanwhile, and never gives up (dissertation, section 3.10).</source>
        <translation>S1 übergibt an S2, der stoppt. S1 nimmt so lange keine Befehle an und setzt sich keine Frist (Dissertation, Abschnitt 3.10).</translation>
    </message>
    <message>
        <source>S1 waits for S2 to catch up, and S2 has stopped</source>
        <translation>S1 wartet, bis S2 auf dem Stand ist, und S2 ist gestoppt</translation>
    </message>
    <message>
        <source>Two seconds later S1 still refuses every command</source>
        <translation>Zwei Sekunden später lehnt S1 noch immer jeden Befehl ab</translation>
    </message>
    <message>
        <source>A log after a crash</source>
        <translation>Ein Log nach einem Absturz</translation>
    </message>
    <message>
        <source>The printed log of a faulty Raft. S2 crashes and comes back. What should its disk have kept?</source>
        <translation>Das Log eines Raft, von einem unserer eigenen ausgegeben. S2 stürzt ab und kommt zurück. Was hätte auf seiner Platte stehen müssen?</translation>
    </message>
    <message>
        <source>A log with two leaders</source>
        <translation>Ein Log mit zwei Leadern</translation>
    </message>
    <message>
        <source>The printed log of a faulty Raft: each line is a server&apos;s state. Which is the first step that no correct Raft could take?</source>
        <translation>Das Log eines Raft, von einem unserer eigenen ausgegeben: Jede Zeile ist der Zustand eines Servers. Welcher ist der erste Schritt, den kein richtiges Raft machen kann?</translation>
    </message>
    <message>
        <source>S2 comes back without its term and its vote</source>
        <translation>S2 kommt ohne seinen Term und seine Stimme zurück</translation>
    </message>
    <message>
        <source>S2 votes twice in term 1: it voted for S1 before</source>
        <translation>S2 wählt in Term 1 zweimal: Vorher hat er S1 gewählt</translation>
    </message>
    <message>
        <source>S3 leads term 1, which S1 already leads</source>
        <translation>S3 führt Term 1, den schon S1 führt</translation>
    </message>
    <message>
        <source>S1 leads term 5; S2 holds eight entries of term 3 that nobody else has</source>
        <translation>S1 führt Term 5; S2 hat acht Einträge aus Term 3, die sonst niemand hat</translation>
    </message>
    <message>
        <source>S1 leads, and S3 lacks the entry that S1 and S2 hold</source>
        <translation>S1 führt, und S3 fehlt der Eintrag, den S1 und S2 haben</translation>
    </message>
    <message>
        <source>S1 leads, and x=1 is committed</source>
        <translation>S1 führt, und x=1 ist committet</translation>
    </message>
    <message>
        <source>S2 goes on: x=2 is committed as well</source>
        <translation>S2 macht weiter: Auch x=2 ist committet</translation>
    </message>
    <message>
        <source>A follower refuses entries where its log differs, and names the term that it has there</source>
        <translation>Ein Follower lehnt Einträge ab, wo sein Log anders ist, und nennt den Term, den er dort hat</translation>
    </message>
    <message>
        <source>S1 skips that whole term</source>
        <translation>S1 überspringt diesen ganzen Term</translation>
    </message>
    <message>
        <source>All seven logs are equal, after far fewer messages</source>
        <translation>Alle sieben Logs sind gleich, nach viel weniger Nachrichten</translation>
    </message>
    <message>
        <source>A follower refuses entries where its log differs from that of S1</source>
        <translation>Ein Follower lehnt Einträge ab, wo sein Log anders ist als das von S1</translation>
    </message>
    <message>
        <source>After each refusal S1 tries one entry earlier</source>
        <translation>Nach jeder Ablehnung versucht es S1 einen Eintrag früher</translation>
    </message>
    <message>
        <source>All seven logs are equal: what differed was never committed</source>
        <translation>Alle sieben Logs sind gleich: Was anders war, war nie committet</translation>
    </message>
    <message>
        <source>Three followers and no leader</source>
        <translation>Drei Follower und kein Leader</translation>
    </message>
    <message>
        <source>S2 and S3 have heard from S1, and follow it</source>
        <translation>S2 und S3 haben von S1 gehört und folgen ihm</translation>
    </message>
    <message>
        <source>Two seconds later S3 still leads term 1: S2 hears it, and S1 may not campaign</source>
        <translation>Zwei Sekunden später führt S3 immer noch Term 1: S2 hört ihn, und S1 darf nicht kandidieren</translation>
    </message>
    <message>
        <source>Two seconds later S2 leads: both others hear it</source>
        <translation>Zwei Sekunden später führt S2: Beide anderen hören ihn</translation>
    </message>
    <message>
        <source>S1 sends x=1 to both; the message to S2 will be late</source>
        <translation>S1 schickt x=1 an beide; die Nachricht an S2 wird sich verspäten</translation>
    </message>
    <message>
        <source>S2 has x=1 from a second message, and x=2 is on its way</source>
        <translation>S2 hat x=1 aus einer zweiten Nachricht, und x=2 ist unterwegs</translation>
    </message>
    <message>
        <source>From now on, no answer reaches S1</source>
        <translation>Von jetzt an erreicht S1 keine Antwort</translation>
    </message>
    <message>
        <source>Answers arrive again, and S1 asks once more</source>
        <translation>Antworten kommen wieder an, und S1 fragt noch einmal</translation>
    </message>
    <message>
        <source>x=1 is committed, and in each log only once</source>
        <translation>x=1 ist committet, und steht in jedem Log nur einmal</translation>
    </message>
    <message>
        <source>S2 refuses the command, and names S1 as the leader</source>
        <translation>S2 lehnt den Befehl ab und nennt S1 als Leader</translation>
    </message>
    <message>
        <source>Sent to S1, the command is committed</source>
        <translation>An S1 geschickt, wird der Befehl committet</translation>
    </message>
    <message>
        <source>Messages take about half a second, longer than any election timeout</source>
        <translation>Nachrichten brauchen etwa eine halbe Sekunde, länger als jeder Election Timeout</translation>
    </message>
    <message>
        <source>Three seconds later everybody has campaigned, and nobody leads</source>
        <translation>Drei Sekunden später haben alle kandidiert, und niemand führt</translation>
    </message>
    <message>
        <source>S2 leads term 2, and S1 follows</source>
        <translation>S2 führt Term 2, und S1 folgt</translation>
    </message>
    <message>
        <source>From now on, timeouts are shorter than a round of messages</source>
        <translation>Von jetzt an sind die Timeouts kürzer als eine Runde Nachrichten</translation>
    </message>
    <message>
        <source>Clients send 20 commands per second to the leader</source>
        <translation>Clients schicken dem Leader 20 Befehle pro Sekunde</translation>
    </message>
    <message>
        <source>S1 and S3 campaign for term 1; the requests of S3 are late</source>
        <translation>S1 und S3 kandidieren für Term 1; die Anfragen von S3 verspäten sich</translation>
    </message>
    <message>
        <source>Figure 8: an entry on a majority, and what can become of it</source>
        <translation>Abbildung 8: Ein Eintrag auf einer Mehrheit, und was aus ihm werden kann</translation>
    </message>
    <message>
        <source>Steps (a) to (c) lead to an entry of term 2 on a majority. In the main branch S5 overwrites it (d); in the other one S1 first replicates an entry of its own term, and both are committed (e) (§5.4.2).</source>
        <translation>Die Schritte (a) bis (c) führen zu einem Eintrag aus Term 2 auf einer Mehrheit. Im Hauptzweig überschreibt ihn S5 (d); im anderen repliziert S1 zuerst einen Eintrag aus dem eigenen Term, und beide werden committet (e) (§5.4.2).</translation>
    </message>
    <message>
        <source>Committed by the next leader</source>
        <translation>Vom nächsten Leader committet</translation>
    </message>
    <message>
        <source>S1 writes an entry that only S2 gets, and is cut off. S2 becomes leader, keeps the entry, and commits it with one of its own (§5.4.2).</source>
        <translation>S1 schreibt einen Eintrag, den nur S2 bekommt, und wird abgeschnitten. S2 wird Leader, behält den Eintrag und committet ihn zusammen mit einem eigenen (§5.4.2).</translation>
    </message>
    <message>
        <source>x=1 is on two of five servers, and not committed</source>
        <translation>x=1 liegt auf zwei von fünf Servern und ist nicht committet</translation>
    </message>
    <message>
        <source>S1 is cut off; S2, which holds x=1, leads term 2</source>
        <translation>S1 ist abgeschnitten; S2 hat x=1 und ist Leader in Term 2</translation>
    </message>
    <message>
        <source>S2 has committed its own entry of term 2, and x=1 with it</source>
        <translation>S2 hat seinen eigenen Eintrag aus Term 2 committet, und x=1 mit ihm</translation>
    </message>
    <message>
        <source>S1 follows S2, and all five hold x=1</source>
        <translation>S1 folgt S2, und alle fünf haben x=1</translation>
    </message>
    <message>
        <source>Figure 7, one follower at a time</source>
        <translation>Abbildung 7, ein Follower nach dem anderen</translation>
    </message>
    <message>
        <source>The leader and the logs of Figure 7. S1 reaches the followers a to f one after another, and makes each log match its own (§5.3).</source>
        <translation>Der Leader und die Logs aus Abbildung 7. S1 erreicht die Follower a bis f nacheinander und gleicht jedes Log an sein eigenes an (§5.3).</translation>
    </message>
    <message>
        <source>a has what it lacked, after one refusal</source>
        <translation>a hat nach einer Ablehnung, was ihm fehlte</translation>
    </message>
    <message>
        <source>b has what it lacked, after six refusals</source>
        <translation>b hat nach sechs Ablehnungen, was ihm fehlte</translation>
    </message>
    <message>
        <source>c has lost one entry, and four of seven hold index 11</source>
        <translation>c hat einen Eintrag verloren, und vier von sieben haben Index 11</translation>
    </message>
    <message>
        <source>d has lost both entries of term 7</source>
        <translation>d hat beide Einträge aus Term 7 verloren</translation>
    </message>
    <message>
        <source>e has lost its entries from index 6 on</source>
        <translation>e hat seine Einträge ab Index 6 verloren</translation>
    </message>
    <message>
        <source>f has lost its entries from index 4 on, and all seven logs are equal</source>
        <translation>f hat seine Einträge ab Index 4 verloren, und alle sieben Logs sind gleich</translation>
    </message>
    <message>
        <source>An entry travels from S1 to the others, S1 commits it, and the next leader finds out what S4 and S5 lack by the consistency check (§5.3).</source>
        <translation>Ein Eintrag wandert von S1 zu den anderen, S1 committet ihn, und der nächste Leader findet durch die Konsistenzprüfung heraus, was S4 und S5 fehlt (§5.3).</translation>
    </message>
    <message>
        <source>S1&apos;s entry is on three of five servers: committed</source>
        <translation>Der Eintrag von S1 liegt auf drei von fünf Servern: committet</translation>
    </message>
    <message>
        <source>A client gets no answer and asks another server</source>
        <translation>Ein Client bekommt keine Antwort und fragt einen anderen Server</translation>
    </message>
    <message>
        <source>S1 is cut off and does not know that S2 leads. A client asks S1 for k0 and waits in vain: S1 hears from no majority. It asks S3 instead, a follower of S2, and gets the new value (ReadIndex: §8, dissertation, section 6.4).</source>
        <translation>S1 ist abgeschnitten und weiß nicht, dass S2 Leader ist. Ein Client fragt S1 nach k0 und wartet vergeblich: S1 hört von keiner Mehrheit. Also fragt er S3, einen Follower von S2, und bekommt den neuen Wert (ReadIndex: §8, Dissertation, Abschnitt 6.4).</translation>
    </message>
    <message>
        <source>C1 asks S1 for k0</source>
        <translation>C1 fragt S1 nach k0</translation>
    </message>
    <message>
        <source>S1 has not answered: no majority confirms that it still leads. C1 asks S3</source>
        <translation>S1 hat nicht geantwortet: Keine Mehrheit bestätigt, dass er noch Leader ist. C1 fragt S3</translation>
    </message>
    <message>
        <source>S1 is down. S3 asks S2 for its vote</source>
        <translation>S1 ist aus. S3 bittet S2 um seine Stimme</translation>
    </message>
    <message>
        <source>Rule off: entries are executed before they are committed</source>
        <translation>Regel aus: Einträge werden ausgeführt, bevor sie committet sind</translation>
    </message>
    <message>
        <source>S1 is cut off and executes x=1 at once. S2 and S3 commit x=2 at the same index: State Machine Safety is broken (§5.3; All servers 1).</source>
        <translation>S1 ist abgeschnitten und führt x=1 sofort aus. S2 und S3 committen x=2 an demselben Index: State Machine Safety ist verletzt (§5.3; Alle Server 1).</translation>
    </message>
    <message>
        <source>S1 has executed x=1, which nobody else has</source>
        <translation>S1 hat x=1 ausgeführt, das niemand sonst hat</translation>
    </message>
    <message>
        <source>S2 and S3 have executed x=2 at the same index</source>
        <translation>S2 und S3 haben x=2 an demselben Index ausgeführt</translation>
    </message>
    <message>
        <source>x=3 is committed: S2 and S3 hold it; S1 has a longer log, all of term 1</source>
        <translation>x=3 ist committet: S2 und S3 haben es; S1 hat ein längeres Log, ganz aus Term 1</translation>
    </message>
    <message>
        <source>S1 has five entries of term 1, and most were never committed. S2 and S3 have shorter logs with committed entries, and still vote for S1: Leader Completeness is broken (§5.4.1).</source>
        <translation>S1 hat fünf Einträge aus Term 1, und die meisten wurden nie committet. S2 und S3 haben kürzere Logs mit committeten Einträgen und stimmen trotzdem für S1: Leader Completeness ist verletzt (§5.4.1).</translation>
    </message>
    <message>
        <source>x=3 is committed: S2 and S3 hold it. S1 has a longer log, all of term 1</source>
        <translation>x=3 ist committet: S2 und S3 haben es. S1 hat ein längeres Log, alles aus Term 1</translation>
    </message>
    <message>
        <source>S1 leads term 4, and lacks the committed entries at index 2 and 3</source>
        <translation>S1 ist Leader in Term 4, und ihm fehlen die committeten Einträge an Index 2 und 3</translation>
    </message>
    <message>
        <source>S1 has executed it: k1 is 1. Its answer is lost</source>
        <translation>S1 hat ihn ausgeführt: k1 ist 1. Die Antwort ist verloren</translation>
    </message>
    <message>
        <source>The command is in the log twice, but S1 skips the second: k1 is still 2</source>
        <translation>Der Befehl steht zweimal im Log, aber S1 überspringt den zweiten: k1 ist immer noch 2</translation>
    </message>
    <message>
        <source>Election timeouts are now 150 to 155 ms</source>
        <translation>Die Wahl-Timeouts liegen jetzt bei 150 bis 155 ms</translation>
    </message>
    <message>
        <source>Election timeouts are now 150 to 200 ms</source>
        <translation>Die Wahl-Timeouts liegen jetzt bei 150 bis 200 ms</translation>
    </message>
    <message>
        <source>Election timeouts are now 150 to 300 ms</source>
        <translation>Die Wahl-Timeouts liegen jetzt bei 150 bis 300 ms</translation>
    </message>
    <message>
        <source>S2 leads, but does not answer the read yet</source>
        <translation>S2 ist Leader, beantwortet die Leseanfrage aber noch nicht</translation>
    </message>
    <message>
        <source>S1 leads, and every server has k0 = old</source>
        <translation>S1 ist Leader, und auf jedem Server gilt k0 = old</translation>
    </message>
    <message>
        <source>S2 leads term 2 and has k0 = new; S1 has heard of neither</source>
        <translation>S2 ist Leader in Term 2, und bei ihm gilt k0 = new; S1 hat von beidem nichts gehört</translation>
    </message>
    <message>
        <source>S3 has asked S2, its leader, and answers: k0 = new</source>
        <translation>S3 hat seinen Leader S2 gefragt und antwortet: k0 = new</translation>
    </message>
    <message>
        <source>S2 has crashed and restarted</source>
        <translation>S2 ist abgestürzt und neu gestartet</translation>
    </message>
    <message>
        <source>S1 leads term 2; index 2 is on S1 and S2</source>
        <translation>S1 ist Leader in Term 2; Index 2 steht auf S1 und S2</translation>
    </message>
    <message>
        <source>S1 has crashed. S5 leads term 3, and has a different entry at index 2</source>
        <translation>S1 ist abgestürzt. S5 ist Leader in Term 3 und hat an Index 2 einen anderen Eintrag</translation>
    </message>
    <message>
        <source>Index 2 of term 2 is on a majority: S1 commits and executes it, and x is 2</source>
        <translation>Index 2 aus Term 2 steht auf einer Mehrheit: S1 committet ihn und führt ihn aus, und x ist 2</translation>
    </message>
    <message>
        <source>S5 has won term 5 and overwritten index 2 on S2 and S3: it executes x = 3 where S1 executed x = 2</source>
        <translation>S5 hat Term 5 gewonnen und Index 2 auf S2 und S3 überschrieben: Er führt x = 3 aus, wo S1 x = 2 ausgeführt hat</translation>
    </message>
    <message>
        <source>S1 executes the command again, and k1 is 1 once more</source>
        <translation>S1 führt den Befehl noch einmal aus, und k1 ist wieder 1</translation>
    </message>
</context>
<context>
    <name>text</name>
    <message>
        <source>the log&apos;s last term, %1, exceeds currentTerm, %2</source>
        <translation>der letzte Term im Log (%1) ist höher als currentTerm (%2)</translation>
    </message>
    <message>
        <source>commitIndex %1 is beyond the log&apos;s end, %2</source>
        <translation>commitIndex %1 liegt hinter dem Ende des Logs (%2)</translation>
    </message>
    <message>
        <source>lastApplied %1 is beyond commitIndex %2</source>
        <translation>lastApplied %1 liegt über commitIndex %2</translation>
    </message>
    <message>
        <source>the snapshot covers entries that are not committed</source>
        <translation>der Snapshot umfasst Einträge, die nicht committet sind</translation>
    </message>
    <message>
        <source>the log lacks entries that count as durable</source>
        <translation>als dauerhaft gelten Einträge, die nicht im Log stehen</translation>
    </message>
    <message>
        <source>a candidate or leader has not voted for itself</source>
        <translation>ein Kandidat oder Leader hat nicht für sich selbst gestimmt</translation>
    </message>
    <message>
        <source>a server that is not a candidate keeps votes</source>
        <translation>ein Server merkt sich Stimmen, ohne Kandidat zu sein</translation>
    </message>
    <message>
        <source>a server that does not lead keeps nextIndex and matchIndex</source>
        <translation>ein Server merkt sich nextIndex und matchIndex, ohne Leader zu sein</translation>
    </message>
    <message>
        <source>a server&apos;s role contradicts the leader that it knows</source>
        <translation>ein Server hält sich für den Leader, ohne es zu sein, oder umgekehrt</translation>
    </message>
    <message>
        <source>a server that does not lead transfers leadership</source>
        <translation>ein Server übergibt die Führung, ohne Leader zu sein</translation>
    </message>
    <message>
        <source>a leader receives a snapshot</source>
        <translation>ein Leader empfängt einen Snapshot</translation>
    </message>
    <message>
        <source>a candidate knows a leader of its term</source>
        <translation>ein Kandidat kennt einen Leader seines Terms</translation>
    </message>
    <message>
        <source>S%1&apos;s matchIndex %2, nextIndex %3 and the log&apos;s end %4 are out of order</source>
        <translation>S%1: matchIndex %2, nextIndex %3 und das Ende des Logs (%4) stehen in falscher Reihenfolge</translation>
    </message>
    <message>
        <source>the entries in flight to S%1 are out of order</source>
        <translation>was zu S%1 unterwegs ist, steht in falscher Reihenfolge</translation>
    </message>
    <message>
        <source>S%1 is sent a snapshot that it already has</source>
        <translation>S%1 bekommt einen Snapshot, den er schon hat</translation>
    </message>
    <message>
        <source>the leader does not track every other member exactly once</source>
        <translation>der Leader merkt sich nicht jedes andere Mitglied genau einmal</translation>
    </message>
    <message>
        <source>write %1 is out of order</source>
        <translation>Schreibvorgang %1 steht in falscher Reihenfolge</translation>
    </message>
    <message>
        <source>write %1 holds more than the log</source>
        <translation>Schreibvorgang %1 enthält mehr als das Log</translation>
    </message>
    <message>
        <source>currentTerm decreased</source>
        <translation>currentTerm ist gesunken</translation>
    </message>
    <message>
        <source>votedFor changed within a term</source>
        <translation>votedFor hat sich innerhalb eines Terms geändert</translation>
    </message>
    <message>
        <source>the known leader changed within a term</source>
        <translation>der bekannte Leader hat innerhalb eines Terms gewechselt</translation>
    </message>
    <message>
        <source>commitIndex decreased</source>
        <translation>commitIndex ist gesunken</translation>
    </message>
    <message>
        <source>lastApplied decreased</source>
        <translation>lastApplied ist gesunken</translation>
    </message>
    <message>
        <source>a snapshot was replaced by an older one</source>
        <translation>ein Snapshot wurde durch einen älteren ersetzt</translation>
    </message>
    <message>
        <source>a write was taken back</source>
        <translation>ein Schreibvorgang wurde zurückgenommen</translation>
    </message>
    <message>
        <source>committed entries were changed, from index %1 on</source>
        <translation>ab Index %1 wurden committete Einträge geändert</translation>
    </message>
    <message>
        <source>the log&apos;s terms decrease at index %1</source>
        <translation>die Terme im Log sinken bei Index %1</translation>
    </message>
    <message>
        <source>a leader changed or deleted entries of its log</source>
        <translation>ein Leader hat Einträge in seinem Log geändert oder gelöscht</translation>
    </message>
    <message>
        <source>entries that were durable no longer are</source>
        <translation>Einträge, die dauerhaft waren, sind es nicht mehr</translation>
    </message>
    <message>
        <source>a leader stepped down without having seen a higher term</source>
        <translation>ein Leader hat aufgegeben, ohne einen höheren Term gesehen zu haben</translation>
    </message>
    <message>
        <source>a leader stayed leader in another term</source>
        <translation>ein Leader hat sein Amt in einen anderen Term mitgenommen</translation>
    </message>
    <message>
        <source>a leader committed an entry of an older term by counting</source>
        <translation>ein Leader hat einen Eintrag aus einem älteren Term durch Zählen committet</translation>
    </message>
    <message>
        <source>matchIndex of S%1 decreased within a term</source>
        <translation>matchIndex von S%1 ist innerhalb eines Terms gesunken</translation>
    </message>
    <message>
        <source>No order of the requests for %1 explains that request %2, %3, was done</source>
        <translation>Keine Reihenfolge der Anfragen zu %1 erklärt, dass Anfrage %2 (%3) ausgeführt wurde</translation>
    </message>
    <message>
        <source>No order of the requests for %1 explains that request %2, %3, found no value</source>
        <translation>Keine Reihenfolge der Anfragen zu %1 erklärt, dass Anfrage %2 (%3) keinen Wert fand</translation>
    </message>
    <message>
        <source>No order of the requests for %1 explains that request %2, %3, found %4</source>
        <translation>Keine Reihenfolge der Anfragen zu %1 erklärt, dass Anfrage %2 (%3) den Wert %4 fand</translation>
    </message>
    <message>
        <source>The requests for %1 have too many possible orders to try</source>
        <translation>Die Anfragen zu %1 lassen so viele Reihenfolgen zu, dass sich nicht alle durchprobieren lassen</translation>
    </message>
    <message>
        <source>Election timers are manual: no server campaigns by itself.</source>
        <translation>Die Wahltimer sind manuell: Kein Server kandidiert von selbst.</translation>
    </message>
    <message>
        <source>Heartbeats are manual: followers hear nothing, and depose every leader.</source>
        <translation>Die Heartbeats sind manuell: Die Follower hören nichts und setzen jeden Leader ab.</translation>
    </message>
    <message>
        <source>Up to %1 ms pass between two heartbeats, but a follower may wait only %2 ms: working leaders are deposed.</source>
        <translation>Zwischen zwei Heartbeats vergehen bis zu %1 ms, aber mancher Follower wartet nur %2 ms: Leader werden abgesetzt, obwohl sie laufen.</translation>
    </message>
    <message>
        <source>An answer takes about %1 ms, and the next server campaigns after %2 ms: elections get in each other&apos;s way.</source>
        <translation>Eine Antwort braucht etwa %1 ms, und nach %2 ms tritt schon der nächste Kandidat an: Die Wahlen kommen sich in die Quere.</translation>
    </message>
    <message>
        <source>All timeouts are within %1 ms, less than a message takes: servers campaign together and split the vote.</source>
        <translation>Alle Timeouts liegen höchstens %1 ms auseinander, und eine Nachricht braucht länger: Mehrere Kandidaten treten zugleich an, und die Stimmen verteilen sich.</translation>
    </message>
    <message>
        <source>%1 % of all messages are lost: followers miss several heartbeats in a row.</source>
        <translation>%1 % aller Nachrichten gehen verloren: Followern entgehen mehrere Heartbeats hintereinander.</translation>
    </message>
    <message>
        <source>Each server fails every %1 ms on average: leaders fail soon after they are elected.</source>
        <translation>Jeder Server fällt im Schnitt alle %1 ms aus: Kaum ist ein Leader gewählt, ist er schon wieder weg.</translation>
    </message>
    <message>
        <source>%1 replaced index %2 of its log while it led term %3</source>
        <translation>%1 hat als Leader von Term %3 im eigenen Log Index %2 ersetzt</translation>
    </message>
    <message>
        <source>%1 deleted index %2 of its log while it led term %3</source>
        <translation>%1 hat als Leader von Term %3 im eigenen Log Index %2 gelöscht</translation>
    </message>
    <message>
        <source>%1 and %2 both hold an entry of term %3 at index %4, but with different commands: %5 and %6</source>
        <translation>%1 und %2 haben beide bei Index %4 einen Eintrag aus Term %3, aber mit verschiedenen Befehlen: %5 und %6</translation>
    </message>
    <message>
        <source>%1 and %2 both hold an entry of term %3 at index %4, but differ at index %5: term %6 (%7) and term %8 (%9)</source>
        <translation>%1 und %2 haben beide bei Index %4 einen Eintrag aus Term %3, bei Index %5 aber verschiedene: einen aus Term %6 (%7) und einen aus Term %8 (%9)</translation>
    </message>
    <message>
        <source>%1 and %2 were both elected leader of term %3</source>
        <translation>%1 und %2 wurden beide zum Leader von Term %3 gewählt</translation>
    </message>
    <message>
        <source>%1 leads term %2 with an entry of term %3 (%4) at index %5, where %6 committed one of term %7 (%8) in term %9</source>
        <translation>%1 ist Leader in Term %2 und hat bei Index %5 einen Eintrag aus Term %3 (%4), wo %6 in Term %9 einen aus Term %7 (%8) committet hat</translation>
    </message>
    <message>
        <source>%1 leads term %2 without index %3, where %4 committed an entry of term %5 (%6) in term %7</source>
        <translation>%1 ist Leader in Term %2, ohne einen Eintrag bei Index %3, wo %4 in Term %7 einen aus Term %5 (%6) committet hat</translation>
    </message>
    <message>
        <source>%1 applied an entry of term %2 (%3) at index %4, where %5 applied one of term %6 (%7)</source>
        <translation>%1 hat bei Index %4 einen Eintrag aus Term %2 (%3) angewendet, %5 dagegen einen aus Term %6 (%7)</translation>
    </message>
    <message>
        <source>%1 has a snapshot of the entries up to index %2, but not of those that %3 committed</source>
        <translation>%1 hat einen Snapshot der Einträge bis Index %2, aber nicht von denen, die %3 committet hat</translation>
    </message>
    <message>
        <source>there is no server %1</source>
        <translation>Server %1 gibt es nicht</translation>
    </message>
    <message>
        <source>allowed: %1</source>
        <translation>erlaubt: %1</translation>
    </message>
    <message>
        <source>allowed: a server&apos;s number, or &quot;leader&quot;</source>
        <translation>erlaubt: die Nummer eines Servers oder &quot;leader&quot;</translation>
    </message>
    <message>
        <source>allowed: a server&apos;s number, or a client from &quot;C1&quot; to &quot;C%1&quot;</source>
        <translation>erlaubt: die Nummer eines Servers oder ein Client von &quot;C1&quot; bis &quot;C%1&quot;</translation>
    </message>
    <message>
        <source>allowed: true</source>
        <translation>erlaubt: true</translation>
    </message>
    <message>
        <source>allowed: %1 to %2 ms</source>
        <translation>erlaubt: %1 bis %2 ms</translation>
    </message>
    <message>
        <source>allowed: false, or 1 to %1</source>
        <translation>erlaubt: false oder 1 bis %1</translation>
    </message>
    <message>
        <source>the number %1 is too large</source>
        <translation>die Zahl %1 ist zu groß</translation>
    </message>
    <message>
        <source>allowed: numbers of 64 bits</source>
        <translation>erlaubt: Zahlen mit 64 Bit</translation>
    </message>
    <message>
        <source>too many fields</source>
        <translation>zu viele Felder</translation>
    </message>
    <message>
        <source>allowed: at most %1</source>
        <translation>erlaubt: höchstens %1</translation>
    </message>
    <message>
        <source>lists and objects are nested too deeply</source>
        <translation>Listen und Objekte sind zu tief verschachtelt</translation>
    </message>
    <message>
        <source>allowed: %1 levels</source>
        <translation>erlaubt: %1 Ebenen</translation>
    </message>
    <message>
        <source>too many values</source>
        <translation>zu viele Werte</translation>
    </message>
    <message>
        <source>the field &quot;%1&quot; appears twice</source>
        <translation>das Feld „%1“ kommt zweimal vor</translation>
    </message>
    <message>
        <source>a number is too large</source>
        <translation>eine Zahl ist zu groß</translation>
    </message>
    <message>
        <source>expected %1</source>
        <translation>erwartet: %1</translation>
    </message>
    <message>
        <source>not JSON: %1</source>
        <translation>kein JSON: %1</translation>
    </message>
    <message>
        <source>the file has %1 bytes</source>
        <translation>die Datei hat %1 Byte</translation>
    </message>
    <message>
        <source>not JSON: a zero byte</source>
        <translation>kein JSON: ein Byte mit dem Wert 0</translation>
    </message>
    <message>
        <source>there are more problems than are listed</source>
        <translation>es gibt mehr Fehler, als hier stehen</translation>
    </message>
    <message>
        <source>too many fields from a newer version</source>
        <translation>zu viele Felder aus einer neueren Version</translation>
    </message>
    <message>
        <source>found %1</source>
        <translation>gefunden: %1</translation>
    </message>
    <message>
        <source>allowed: true, false</source>
        <translation>erlaubt: true, false</translation>
    </message>
    <message>
        <source>allowed: an integer from %1 to %2</source>
        <translation>erlaubt: eine ganze Zahl von %1 bis %2</translation>
    </message>
    <message>
        <source>allowed: a string</source>
        <translation>erlaubt: ein Text</translation>
    </message>
    <message>
        <source>allowed: milliseconds from 0 to %1, with at most three decimals</source>
        <translation>erlaubt: Millisekunden von 0 bis %1 mit höchstens drei Nachkommastellen</translation>
    </message>
    <message>
        <source>allowed: milliseconds from −%1 to %1, with at most three decimals</source>
        <translation>erlaubt: Millisekunden von −%1 bis %1 mit höchstens drei Nachkommastellen</translation>
    </message>
    <message>
        <source>allowed: a number from %1 to %2, with at most six decimals</source>
        <translation>erlaubt: eine Zahl von %1 bis %2 mit höchstens sechs Nachkommastellen</translation>
    </message>
    <message>
        <source>allowed: [lowest, highest], in milliseconds</source>
        <translation>erlaubt: [kleinster Wert, größter Wert] in Millisekunden</translation>
    </message>
    <message>
        <source>allowed: a list</source>
        <translation>erlaubt: eine Liste</translation>
    </message>
    <message>
        <source>the list has %1 items</source>
        <translation>die Liste hat %1 Elemente</translation>
    </message>
    <message>
        <source>allowed: an object</source>
        <translation>erlaubt: ein Objekt</translation>
    </message>
    <message>
        <source>the field is missing</source>
        <translation>das Feld fehlt</translation>
    </message>
    <message>
        <source>unknown field</source>
        <translation>unbekanntes Feld</translation>
    </message>
    <message>
        <source>“%1” is not an object</source>
        <translation>„%1“ ist kein Objekt</translation>
    </message>
    <message>
        <source>“%1” cannot be read</source>
        <translation>„%1“ ist nicht lesbar</translation>
    </message>
    <message>
        <source>no lesson found</source>
        <translation>da ist keine Lektion</translation>
    </message>
    <message>
        <source>allowed: a heading and, below it, a line Scenario **`name`** (seed 7)</source>
        <translation>erlaubt: eine Überschrift und darunter eine Zeile Scenario **`name`** (seed 7)</translation>
    </message>
    <message>
        <source>the scenario cannot be read</source>
        <translation>das Szenario ist nicht lesbar</translation>
    </message>
    <message>
        <source>allowed: Scenario **`name`** (seed 7)</source>
        <translation>erlaubt: Scenario **`name`** (seed 7)</translation>
    </message>
    <message>
        <source>unexpected block of code</source>
        <translation>hier steht ein Codeblock</translation>
    </message>
    <message>
        <source>allowed: one after the line of a scenario, with its file</source>
        <translation>erlaubt: einer hinter der Zeile eines Szenarios, mit dessen Datei</translation>
    </message>
    <message>
        <source>the step cannot be read</source>
        <translation>der Schritt ist nicht lesbar</translation>
    </message>
    <message>
        <source>allowed: 1. `{&quot;quiet&quot;:true}` [S1] Text</source>
        <translation>erlaubt: 1. `{&quot;quiet&quot;:true}` [S1] Text</translation>
    </message>
    <message>
        <source>“%1” points at nothing</source>
        <translation>„%1“ zeigt auf nichts</translation>
    </message>
    <message>
        <source>allowed: S1, S1.log, S1.log[2], S1-S2, S1&gt;S2, C1, or a panel</source>
        <translation>erlaubt: S1, S1.log, S1.log[2], S1-S2, S1&gt;S2, C1 oder ein Bereich</translation>
    </message>
    <message>
        <source>the question cannot be read</source>
        <translation>die Frage ist nicht lesbar</translation>
    </message>
    <message>
        <source>allowed, below a step: - **Q1 number.** Text `{&quot;quiet&quot;:true}` → `S1.term`</source>
        <translation>erlaubt, unter einem Schritt: - **Q1 number.** Text `{&quot;quiet&quot;:true}` → `S1.term`</translation>
    </message>
    <message>
        <source>there is already a Q%1</source>
        <translation>es gibt schon ein Q%1</translation>
    </message>
    <message>
        <source>the right answer is missing or misplaced</source>
        <translation>die richtige Antwort fehlt</translation>
    </message>
    <message>
        <source>allowed: → `expression`; for the kind answers, one in each answer</source>
        <translation>erlaubt: → `expression`, außer bei Antworten zur Auswahl: Dort hat jede ihren eigenen Ausdruck</translation>
    </message>
    <message>
        <source>there is no question of the kind “%1”</source>
        <translation>es gibt keine Frage der Art „%1“</translation>
    </message>
    <message>
        <source>this answer has no question</source>
        <translation>hier steht eine Antwort ohne Frage</translation>
    </message>
    <message>
        <source>the answer cannot be read</source>
        <translation>die Antwort ist nicht lesbar</translation>
    </message>
    <message>
        <source>allowed: - Answer `expression`: why it is right or wrong</source>
        <translation>erlaubt: - Antwort `expression`: warum sie richtig oder falsch ist</translation>
    </message>
    <message>
        <source>allowed: - right: why, and - 3: why that is wrong</source>
        <translation>erlaubt: - right: warum, und - 3: warum das falsch ist</translation>
    </message>
    <message>
        <source>the right answer must come first, and only once</source>
        <translation>die richtige Antwort steht zuerst und nur einmal</translation>
    </message>
    <message>
        <source>allowed: - right: why</source>
        <translation>erlaubt: - right: warum</translation>
    </message>
    <message>
        <source>there is no option &quot;%1&quot;</source>
        <translation>die Option „%1“ gibt es nicht</translation>
    </message>
    <message>
        <source>the run in this text is damaged</source>
        <translation>der Lauf in diesem Text ist beschädigt</translation>
    </message>
    <message>
        <source>the run in this text is too large</source>
        <translation>der Lauf in diesem Text ist zu groß</translation>
    </message>
    <message>
        <source>there is no run in this file</source>
        <translation>in dieser Datei steckt kein Lauf</translation>
    </message>
    <message>
        <source>allowed: files that Raftarium has written</source>
        <translation>erlaubt: was Raftarium geschrieben hat</translation>
    </message>
    <message>
        <source>there is no run in this text</source>
        <translation>in diesem Text steckt kein Lauf</translation>
    </message>
    <message>
        <source>a run begins with &quot;%1&quot;</source>
        <translation>ein Lauf beginnt mit „%1“</translation>
    </message>
    <message>
        <source>the run in this text is cut off</source>
        <translation>der Lauf in diesem Text ist abgeschnitten</translation>
    </message>
    <message>
        <source>a run ends with &quot;%1&quot;</source>
        <translation>ein Lauf endet mit „%1“</translation>
    </message>
    <message>
        <source>there is no such file or folder</source>
        <translation>diese Datei oder diesen Ordner gibt es nicht</translation>
    </message>
    <message>
        <source>permission denied</source>
        <translation>die Berechtigung fehlt</translation>
    </message>
    <message>
        <source>the disk is full</source>
        <translation>die Platte ist voll</translation>
    </message>
    <message>
        <source>this is a folder</source>
        <translation>das ist ein Ordner</translation>
    </message>
    <message>
        <source>this is not a file</source>
        <translation>das ist keine Datei</translation>
    </message>
    <message>
        <source>the file is too large</source>
        <translation>die Datei ist zu groß</translation>
    </message>
    <message>
        <source>allowed: a version such as &quot;1.0&quot;</source>
        <translation>erlaubt: eine Version wie &quot;1.0&quot;</translation>
    </message>
    <message>
        <source>allowed: a hash of 16 hexadecimal digits, lower case</source>
        <translation>erlaubt: ein Hash aus 16 hexadezimalen Ziffern in Kleinbuchstaben</translation>
    </message>
    <message>
        <source>allowed: &quot;raftarium&quot;</source>
        <translation>erlaubt: &quot;raftarium&quot;</translation>
    </message>
    <message>
        <source>the file was written by a newer program, in version %1.%2</source>
        <translation>ein neueres Programm hat die Datei geschrieben, in Version %1.%2</translation>
    </message>
    <message>
        <source>this program reads versions %1.x</source>
        <translation>dieses Programm liest die Versionen %1.x</translation>
    </message>
    <message>
        <source>the file has actions and branches</source>
        <translation>die Datei enthält actions und branches</translation>
    </message>
    <message>
        <source>allowed: either actions or branches</source>
        <translation>erlaubt: entweder actions oder branches</translation>
    </message>
    <message>
        <source>allowed: at least one branch</source>
        <translation>erlaubt: mindestens ein Zweig</translation>
    </message>
    <message>
        <source>only the first branch starts at the beginning of the run</source>
        <translation>nur der erste Zweig beginnt am Anfang des Laufs</translation>
    </message>
    <message>
        <source>the first branch starts at the beginning of the run</source>
        <translation>der erste Zweig beginnt am Anfang des Laufs</translation>
    </message>
    <message>
        <source>allowed: a name</source>
        <translation>erlaubt: ein Name</translation>
    </message>
    <message>
        <source>there are two branches &quot;%1&quot;</source>
        <translation>es gibt zwei Zweige „%1“</translation>
    </message>
    <message>
        <source>there is no earlier branch &quot;%1&quot;</source>
        <translation>davor gibt es keinen Zweig „%1“</translation>
    </message>
    <message>
        <source>allowed: an object of branches and their hashes</source>
        <translation>erlaubt: ein Objekt mit einem Hash je Zweig</translation>
    </message>
    <message>
        <source>there is no such branch</source>
        <translation>diesen Zweig gibt es nicht</translation>
    </message>
    <message>
        <source>allowed: an object of numbers of events and their hashes</source>
        <translation>erlaubt: ein Objekt mit einem Hash je Anzahl von Ereignissen</translation>
    </message>
    <message>
        <source>allowed: an object of branches and their waypoints</source>
        <translation>erlaubt: ein Objekt mit den Wegpunkten je Zweig</translation>
    </message>
    <message>
        <source>there are %1 waypoints</source>
        <translation>es gibt %1 Wegpunkte</translation>
    </message>
    <message>
        <source>the name is not a number of events</source>
        <translation>der Name ist keine Anzahl von Ereignissen</translation>
    </message>
    <message>
        <source>this is not an action that can be taken at once</source>
        <translation>das ist keine Aktion, die sich sofort ausführen lässt</translation>
    </message>
    <message>
        <source>allowed: what changes the cluster, without a placement</source>
        <translation>erlaubt: was den Cluster ändert, ohne Angabe, wann</translation>
    </message>
    <message>
        <source>allowed: a number from 1 to %1, or a list of starting states</source>
        <translation>erlaubt: eine Zahl von 1 bis %1 oder eine Liste von Anfangszuständen</translation>
    </message>
    <message>
        <source>allowed: a term, or {&quot;term&quot;, &quot;command&quot;}</source>
        <translation>erlaubt: ein Term oder {&quot;term&quot;, &quot;command&quot;}</translation>
    </message>
    <message>
        <source>server %1 has no link to itself</source>
        <translation>Server %1 hat keine Verbindung zu sich selbst</translation>
    </message>
    <message>
        <source>allowed: a server other than the one in &quot;from&quot;</source>
        <translation>erlaubt: ein anderer Server als in &quot;from&quot;</translation>
    </message>
    <message>
        <source>server %1 is in two groups</source>
        <translation>Server %1 steht in zwei Gruppen</translation>
    </message>
    <message>
        <source>allowed: each server once</source>
        <translation>erlaubt: jeder Server nur einmal</translation>
    </message>
    <message>
        <source>a link has two ends</source>
        <translation>eine Verbindung hat zwei Enden</translation>
    </message>
    <message>
        <source>allowed: from and to, or neither of them</source>
        <translation>erlaubt: from und to oder keins von beiden</translation>
    </message>
    <message>
        <source>a link has no such setting</source>
        <translation>diese Zeit gibt es für eine Verbindung nicht</translation>
    </message>
    <message>
        <source>allowed with from and to: latency, lossPerMillion, duplicationPerMillion</source>
        <translation>erlaubt neben from und to: latency, lossPerMillion, duplicationPerMillion</translation>
    </message>
    <message>
        <source>neither a rate nor clients are given</source>
        <translation>weder eine Rate noch Clients sind angegeben</translation>
    </message>
    <message>
        <source>the key has %1 bytes</source>
        <translation>der Schlüssel hat %1 Byte</translation>
    </message>
    <message>
        <source>allowed: 1 to %1</source>
        <translation>erlaubt: 1 bis %1</translation>
    </message>
    <message>
        <source>neither a speed nor a jump is given</source>
        <translation>weder eine Geschwindigkeit noch ein Sprung ist angegeben</translation>
    </message>
    <message>
        <source>allowed: an object of keys and their values</source>
        <translation>erlaubt: ein Objekt mit einem Wert je Schlüssel</translation>
    </message>
    <message>
        <source>allowed: a string, or null</source>
        <translation>erlaubt: ein Text oder null</translation>
    </message>
    <message>
        <source>the step has more than one placement</source>
        <translation>der Schritt hat mehr als einen Zeitpunkt</translation>
    </message>
    <message>
        <source>allowed: one of at, event and when, or none of them</source>
        <translation>erlaubt: höchstens eins von at, event und when</translation>
    </message>
    <message>
        <source>a time is allowed only with &quot;event&quot;</source>
        <translation>eine Zeit steht nur neben &quot;event&quot;</translation>
    </message>
    <message>
        <source>this is allowed only with &quot;when&quot;</source>
        <translation>das steht nur neben &quot;when&quot;</translation>
    </message>
    <message>
        <source>allowed: a condition with one of %1</source>
        <translation>erlaubt: eine Bedingung mit genau einem von %1</translation>
    </message>
    <message>
        <source>it is unclear which servers this applies to</source>
        <translation>es muss eindeutig sein, von welchen Servern das erwartet wird</translation>
    </message>
    <message>
        <source>allowed: either server, or servers with a list or &quot;all&quot;</source>
        <translation>erlaubt: entweder server oder servers (eine Liste oder &quot;all&quot;)</translation>
    </message>
    <message>
        <source>allowed: a list of servers, or &quot;all&quot;</source>
        <translation>erlaubt: eine Liste von Servern oder &quot;all&quot;</translation>
    </message>
    <message>
        <source>a file holds at most %1</source>
        <translation>eine Datei fasst höchstens %1</translation>
    </message>
    <message>
        <source>the run has %1 actions, including random faults</source>
        <translation>der Lauf hat %1 Aktionen, zufällige Störungen mitgezählt</translation>
    </message>
    <message>
        <source>the run has %1 branches</source>
        <translation>der Lauf hat %1 Zweige</translation>
    </message>
    <message>
        <source>the run has %1 bookmarks</source>
        <translation>der Lauf hat %1 Lesezeichen</translation>
    </message>
    <message>
        <source>the branches have %1 events up to their last actions and bookmarks</source>
        <translation>die Zweige haben bis zu ihren letzten Aktionen und Lesezeichen %1 Ereignisse</translation>
    </message>
    <message>
        <source>the last action was taken at %1 ms</source>
        <translation>die letzte Aktion war bei %1 ms</translation>
    </message>
    <message>
        <source>a file can hold runs up to %1 ms</source>
        <translation>eine Datei reicht bis %1 ms</translation>
    </message>
    <message>
        <source>the run&apos;s file would have %1 bytes</source>
        <translation>die Datei des Laufs hätte %1 Byte</translation>
    </message>
    <message>
        <source>allowed: at most %1 bytes, and %2 values</source>
        <translation>erlaubt: höchstens %1 Byte und %2 Werte</translation>
    </message>
    <message>
        <source>a branch needs a name</source>
        <translation>ein Zweig braucht einen Namen</translation>
    </message>
    <message>
        <source>there is already a branch &quot;%1&quot;</source>
        <translation>den Zweig „%1“ gibt es schon</translation>
    </message>
    <message>
        <source>the main branch cannot be removed</source>
        <translation>der Hauptzweig lässt sich nicht entfernen</translation>
    </message>
    <message>
        <source>no message is in flight, and no write is pending</source>
        <translation>keine Nachricht ist unterwegs, und kein Schreibvorgang läuft</translation>
    </message>
    <message>
        <source>%1 is follower</source>
        <translation>%1 ist Follower</translation>
    </message>
    <message>
        <source>%1 is candidate</source>
        <translation>%1 ist Kandidat</translation>
    </message>
    <message>
        <source>%1 is in term %2 or later</source>
        <translation>%1 ist in Term %2 oder einem späteren</translation>
    </message>
    <message>
        <source>%1 has committed index %2</source>
        <translation>%1 hat Index %2 committet</translation>
    </message>
    <message>
        <source>%1 has applied index %2</source>
        <translation>%1 hat Index %2 angewendet</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 would be delivered next</source>
        <translation>%1 (%2 → %3) würde als Nächstes zugestellt</translation>
    </message>
    <message>
        <source>one event has happened</source>
        <translation>ein Ereignis ist eingetreten</translation>
    </message>
    <message>
        <source>%1 events have happened</source>
        <translation>%1 Ereignisse sind eingetreten</translation>
    </message>
    <message>
        <source>%1 ms have passed</source>
        <translation>%1 ms sind vergangen</translation>
    </message>
    <message>
        <source>no running server leads</source>
        <translation>kein laufender Server ist Leader</translation>
    </message>
    <message>
        <source>one running server leads</source>
        <translation>genau ein laufender Server ist Leader</translation>
    </message>
    <message>
        <source>%1 running servers lead</source>
        <translation>%1 laufende Server sind Leader</translation>
    </message>
    <message>
        <source>nothing is in flight</source>
        <translation>nichts ist unterwegs</translation>
    </message>
    <message>
        <source>a server has a role</source>
        <translation>ein Server hat eine Rolle</translation>
    </message>
    <message>
        <source>a server reaches a term</source>
        <translation>ein Server erreicht einen Term</translation>
    </message>
    <message>
        <source>an entry is committed</source>
        <translation>ein Eintrag ist committet</translation>
    </message>
    <message>
        <source>an entry is applied</source>
        <translation>ein Eintrag ist angewendet</translation>
    </message>
    <message>
        <source>a message would be delivered next</source>
        <translation>eine Nachricht würde als Nächstes zugestellt</translation>
    </message>
    <message>
        <source>a given number of events has happened</source>
        <translation>so viele Ereignisse sind eingetreten</translation>
    </message>
    <message>
        <source>a given time has passed</source>
        <translation>so viel Zeit ist vergangen</translation>
    </message>
    <message>
        <source>a given number of servers lead</source>
        <translation>so viele Server sind Leader</translation>
    </message>
    <message>
        <source>waited %1 ms, but this did not happen: %2</source>
        <translation>%1 ms gewartet, aber das trat nicht ein: %2</translation>
    </message>
    <message>
        <source>%1 %2: expected %3, found %4</source>
        <translation>%1 %2: erwartet %3, gefunden %4</translation>
    </message>
    <message>
        <source>it was stopped after %1 events</source>
        <translation>nach %1 Ereignissen abgebrochen</translation>
    </message>
    <message>
        <source>more than %1 events would have to be computed; the run is at event %2</source>
        <translation>mehr als %1 Ereignisse müssten berechnet werden; der Lauf steht bei Ereignis %2</translation>
    </message>
    <message>
        <source>event %1 has passed; event %2 comes next</source>
        <translation>Ereignis %1 ist vorbei; als Nächstes kommt Ereignis %2</translation>
    </message>
    <message>
        <source>event %1 was not reached; the run is at event %2</source>
        <translation>Ereignis %1 wurde nicht erreicht; der Lauf steht bei Ereignis %2</translation>
    </message>
    <message>
        <source>the time %1 ms is not between those of the events around it</source>
        <translation>die Zeit %1 ms liegt nicht zwischen den Ereignissen davor und danach</translation>
    </message>
    <message>
        <source>this step needs a newer version of the program</source>
        <translation>dieser Schritt braucht eine neuere Version des Programms</translation>
    </message>
    <message>
        <source>branch &quot;%1&quot; has no event %2 to start at</source>
        <translation>Zweig „%1“ hat kein Ereignis %2, bei dem ein neuer beginnen könnte</translation>
    </message>
    <message>
        <source>branch &quot;%1&quot; cannot start at %2 ms after event %3</source>
        <translation>Zweig „%1“ kann nach Ereignis %3 nicht bei %2 ms beginnen</translation>
    </message>
    <message>
        <source>the run differs from the recording at its beginning</source>
        <translation>der Lauf weicht schon am Anfang von der Aufzeichnung ab</translation>
    </message>
    <message>
        <source>the run differs from the recording: another state after event %1</source>
        <translation>der Lauf weicht von der Aufzeichnung ab: anderer Zustand nach Ereignis %1</translation>
    </message>
    <message>
        <source>the run differs from the recording: first between event %1 and event %2</source>
        <translation>der Lauf weicht von der Aufzeichnung ab: zuerst zwischen Ereignis %1 und Ereignis %2</translation>
    </message>
    <message>
        <source>branch &quot;%1&quot; does not reach event %2</source>
        <translation>Zweig „%1“ reicht nicht bis Ereignis %2</translation>
    </message>
    <message>
        <source>allowed: and, or, + −, or a comparison</source>
        <translation>erlaubt: and, or, + − oder ein Vergleich</translation>
    </message>
    <message>
        <source>the expression ends too early</source>
        <translation>der Ausdruck endet zu früh</translation>
    </message>
    <message>
        <source>“%1” is not expected in the expression</source>
        <translation>„%1“ passt hier nicht in den Ausdruck</translation>
    </message>
    <message>
        <source>“%1” needs true or false on both sides</source>
        <translation>„%1“ verbindet etwas, das weder wahr noch falsch ist</translation>
    </message>
    <message>
        <source>allowed: comparisons, as in leader==2</source>
        <translation>erlaubt: Vergleiche wie leader==2</translation>
    </message>
    <message>
        <source>%1 and %2 cannot be ordered</source>
        <translation>%1 und %2 haben keine Reihenfolge</translation>
    </message>
    <message>
        <source>allowed: numbers</source>
        <translation>erlaubt: Zahlen</translation>
    </message>
    <message>
        <source>%1 and %2 cannot be added</source>
        <translation>%1 und %2 lassen sich nicht addieren</translation>
    </message>
    <message>
        <source>allowed: a number, a &quot;string&quot;, null, or a name such as S1</source>
        <translation>erlaubt: eine Zahl, ein &quot;Text&quot;, null oder ein Name wie S1</translation>
    </message>
    <message>
        <source>the expression is nested too deeply</source>
        <translation>der Ausdruck ist zu tief verschachtelt</translation>
    </message>
    <message>
        <source>allowed: )</source>
        <translation>erlaubt: )</translation>
    </message>
    <message>
        <source>allowed: a smaller number</source>
        <translation>erlaubt: eine kleinere Zahl</translation>
    </message>
    <message>
        <source>allowed: a string that ends with &quot;</source>
        <translation>erlaubt: ein Text, der mit &quot; endet</translation>
    </message>
    <message>
        <source>%1 cannot be in a list</source>
        <translation>%1 steht in einer Liste</translation>
    </message>
    <message>
        <source>allowed: a comma, or %1</source>
        <translation>erlaubt: ein Komma oder %1</translation>
    </message>
    <message>
        <source>the scenario does not run as described: %1</source>
        <translation>das Szenario läuft nicht so ab, wie es sagt: %1</translation>
    </message>
    <message>
        <source>the scenario&apos;s seed is %1</source>
        <translation>der Seed des Szenarios ist %1</translation>
    </message>
    <message>
        <source>after %1 events, the step&apos;s moment never comes</source>
        <translation>der Moment des Schritts kommt nach %1 Ereignissen nicht mehr</translation>
    </message>
    <message>
        <source>after %2 events, the moment of Q%1&apos;s answer never comes</source>
        <translation>der Moment der Antwort auf Q%1 kommt nach %2 Ereignissen nicht mehr</translation>
    </message>
    <message>
        <source>the log of S%1 has no entry %2 at this moment</source>
        <translation>das Log von S%1 hat in diesem Moment keinen Eintrag %2</translation>
    </message>
    <message>
        <source>allowed: the scenario&apos;s next action, exactly as it is there</source>
        <translation>erlaubt: die nächste Aktion des Szenarios, genau wie sie dort steht</translation>
    </message>
    <message>
        <source>the goal is already reached</source>
        <translation>das Ziel ist schon erreicht</translation>
    </message>
    <message>
        <source>%1 has no value at this moment</source>
        <translation>%1 hat in diesem Moment keinen Wert</translation>
    </message>
    <message>
        <source>%1 is the right answer, but marked as wrong</source>
        <translation>%1 ist die richtige Antwort, heißt hier aber falsch</translation>
    </message>
    <message>
        <source>no answer of Q%1 is right</source>
        <translation>keine Antwort auf Q%1 ist richtig</translation>
    </message>
    <message>
        <source>several answers of Q%1 are right: %2</source>
        <translation>mehrere Antworten auf Q%1 sind richtig: %2</translation>
    </message>
    <message>
        <source>a server has no “%1”</source>
        <translation>ein Server hat kein „%1“</translation>
    </message>
    <message>
        <source>allowed: %1log[N], keys.NAME, nextIndex[N], matchIndex[N]</source>
        <translation>erlaubt: %1log[N], keys.NAME, nextIndex[N], matchIndex[N]</translation>
    </message>
    <message>
        <source>“%1” selects no messages</source>
        <translation>„%1“ wählt keine Nachrichten aus</translation>
    </message>
    <message>
        <source>allowed: a kind, then 1&gt;2 and FIELD=VALUE</source>
        <translation>erlaubt: eine Art, dann 1&gt;2 und FELD=WERT</translation>
    </message>
    <message>
        <source>the function takes other arguments</source>
        <translation>die Funktion hat andere Werte</translation>
    </message>
    <message>
        <source>several servers sent such messages</source>
        <translation>mehrere Server haben solche Nachrichten gesendet</translation>
    </message>
    <message>
        <source>there is no “%1”</source>
        <translation>„%1“ gibt es nicht</translation>
    </message>
    <message>
        <source>allowed: set KEY VALUE, get KEY, del KEY, cas KEY EXPECTED NEW, noop</source>
        <translation>erlaubt: set SCHLÜSSEL WERT, get SCHLÜSSEL, del SCHLÜSSEL, cas SCHLÜSSEL ERWARTET NEU, noop</translation>
    </message>
    <message>
        <source>no command</source>
        <translation>kein Befehl</translation>
    </message>
    <message>
        <source>the word &quot;%1&quot; is too long</source>
        <translation>das Wort „%1“ ist zu lang</translation>
    </message>
    <message>
        <source>at most %1 bytes</source>
        <translation>höchstens %1 Byte</translation>
    </message>
    <message>
        <source>&quot;%1&quot; takes %2 words, not %3</source>
        <translation>Zahl der Wörter nach „%1“: %2, nicht %3</translation>
    </message>
    <message>
        <source>unknown command &quot;%1&quot;</source>
        <translation>unbekannter Befehl „%1“</translation>
    </message>
    <message>
        <source>unknown kind of message &quot;%1&quot;</source>
        <translation>unbekannte Art von Nachricht „%1“</translation>
    </message>
    <message>
        <source>a limit of %1</source>
        <translation>eine Grenze von %1</translation>
    </message>
    <message>
        <source>%1 entries per message</source>
        <translation>%1 Einträge je Nachricht</translation>
    </message>
    <message>
        <source>a snapshot every %1 entries</source>
        <translation>ein Snapshot alle %1 Einträge</translation>
    </message>
    <message>
        <source>allowed: 0 to %1</source>
        <translation>erlaubt: 0 bis %1</translation>
    </message>
    <message>
        <source>%1 bytes per chunk</source>
        <translation>%1 Byte je Stück</translation>
    </message>
    <message>
        <source>leaseReads needs checkQuorum and leaderStickiness: without them another leader may be elected while the lease lasts</source>
        <translation>leaseReads braucht checkQuorum und leaderStickiness: Ohne sie könnte ein anderer Leader gewählt werden, während die Lease noch gilt</translation>
    </message>
    <message>
        <source>unknown rule &quot;%1&quot;</source>
        <translation>unbekannte Regel „%1“</translation>
    </message>
    <message>
        <source>stop %1</source>
        <translation>%1 anhalten</translation>
    </message>
    <message>
        <source>restart %1</source>
        <translation>%1 neu starten</translation>
    </message>
    <message>
        <source>pause %1</source>
        <translation>%1 einfrieren</translation>
    </message>
    <message>
        <source>resume %1</source>
        <translation>%1 fortsetzen</translation>
    </message>
    <message>
        <source>trigger the election timeout of %1</source>
        <translation>Wahl-Timeout von %1 auslösen</translation>
    </message>
    <message>
        <source>send heartbeats from %1</source>
        <translation>Heartbeats von %1 senden</translation>
    </message>
    <message>
        <source>submit “%2” to %1</source>
        <translation>„%2“ an %1 senden</translation>
    </message>
    <message>
        <source>cut %1–%2%3</source>
        <translation>%1–%2 trennen%3</translation>
    </message>
    <message>
        <source>heal %1–%2%3</source>
        <translation>%1–%2 wiederherstellen%3</translation>
    </message>
    <message>
        <source>partition %1</source>
        <translation>Cluster teilen (%1)</translation>
    </message>
    <message>
        <source>heal all links</source>
        <translation>alle Verbindungen wiederherstellen</translation>
    </message>
    <message>
        <source>block %1 from %2 to %3</source>
        <translation>%1 blockieren (%2 → %3)</translation>
    </message>
    <message>
        <source>unblock %1 from %2 to %3</source>
        <translation>%1 wieder durchlassen (%2 → %3)</translation>
    </message>
    <message>
        <source>drop %1</source>
        <translation>%1 verwerfen</translation>
    </message>
    <message>
        <source>delay %1 by %5</source>
        <translation>%1 um %5 verzögern</translation>
    </message>
    <message>
        <source>duplicate %1</source>
        <translation>%1 verdoppeln</translation>
    </message>
    <message>
        <source>deliver %1 now</source>
        <translation>%1 jetzt zustellen</translation>
    </message>
    <message>
        <source>align the election timers</source>
        <translation>Wahltimer angleichen</translation>
    </message>
    <message>
        <source>spread the election timers</source>
        <translation>Wahltimer staffeln</translation>
    </message>
    <message>
        <source>transfer leadership to %1</source>
        <translation>Führung an %1 übergeben</translation>
    </message>
    <message>
        <source>take a snapshot on %1</source>
        <translation>Snapshot auf %1 erstellen</translation>
    </message>
    <message>
        <source>set the clock of %1</source>
        <translation>Uhr von %1 stellen</translation>
    </message>
    <message>
        <source>set the priority of %1 to %2</source>
        <translation>Priorität von %1 auf %2 setzen</translation>
    </message>
    <message>
        <source>set the disk of %1 to “%2”</source>
        <translation>Platte von %1 auf „%2“ setzen</translation>
    </message>
    <message>
        <source>change the voters to %1</source>
        <translation>Wähler ändern (%1)</translation>
    </message>
    <message>
        <source>leave the joint configuration</source>
        <translation>gemeinsame Konfiguration verlassen</translation>
    </message>
    <message>
        <source>add %1</source>
        <translation>%1 hinzufügen</translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>promote %1</source>
        <translation>%1 zum Wähler machen</translation>
    </message>
    <message>
        <source>read %1 from %2</source>
        <translation>%2 nach %1 fragen</translation>
    </message>
    <message>
        <source>is already stopped</source>
        <translation>ist schon angehalten</translation>
    </message>
    <message>
        <source>is running; only a stopped server can be restarted</source>
        <translation>läuft; nur ein angehaltener Server lässt sich neu starten</translation>
    </message>
    <message>
        <source>is already paused</source>
        <translation>ist schon eingefroren</translation>
    </message>
    <message>
        <source>is not paused</source>
        <translation>ist nicht eingefroren</translation>
    </message>
    <message>
        <source>the link is already cut</source>
        <translation>die Verbindung ist schon getrennt</translation>
    </message>
    <message>
        <source>the link is not cut</source>
        <translation>die Verbindung ist nicht getrennt</translation>
    </message>
    <message>
        <source>is in two groups</source>
        <translation>steht in zwei Gruppen</translation>
    </message>
    <message>
        <source>a partition needs servers on both sides</source>
        <translation>eine Partition braucht Server auf beiden Seiten</translation>
    </message>
    <message>
        <source>no link is cut</source>
        <translation>keine Verbindung ist getrennt</translation>
    </message>
    <message>
        <source>these messages are not blocked</source>
        <translation>diese Nachrichten sind nicht blockiert</translation>
    </message>
    <message>
        <source>%1 ms is not a valid delay</source>
        <translation>%1 ms sind keine mögliche Verzögerung</translation>
    </message>
    <message>
        <source>allowed: 0 to %1 ms</source>
        <translation>erlaubt: 0 bis %1 ms</translation>
    </message>
    <message>
        <source>the link is cut</source>
        <translation>die Verbindung ist getrennt</translation>
    </message>
    <message>
        <source>such messages are blocked</source>
        <translation>solche Nachrichten sind blockiert</translation>
    </message>
    <message>
        <source>this is already the case</source>
        <translation>das ist schon so</translation>
    </message>
    <message>
        <source>this option is off</source>
        <translation>diese Option ist aus</translation>
    </message>
    <message>
        <source>priority %1</source>
        <translation>Priorität %1</translation>
    </message>
    <message>
        <source>already has priority %1</source>
        <translation>hat schon Priorität %1</translation>
    </message>
    <message>
        <source>the configuration has changed already: with two rules for when a change takes effect, servers could form majorities that do not overlap</source>
        <translation>die Konfiguration wurde schon geändert: Mit zweierlei Regeln, ab wann eine gilt, könnten Server Mehrheiten bilden, die sich nicht überschneiden</translation>
    </message>
    <message>
        <source>only a joint configuration can be left</source>
        <translation>verlassen lässt sich nur eine gemeinsame Konfiguration</translation>
    </message>
    <message>
        <source>a key has 1 to 256 bytes</source>
        <translation>ein Schlüssel hat 1 bis 256 Byte</translation>
    </message>
    <message>
        <source>has no room on its disk</source>
        <translation>hat keinen Platz auf der Platte</translation>
    </message>
    <message>
        <source>has no applied entries left in its log</source>
        <translation>hat nichts angewendet, was noch im eigenen Log steht</translation>
    </message>
    <message>
        <source>already leads</source>
        <translation>ist schon Leader</translation>
    </message>
    <message>
        <source>is not a voter, so it cannot lead</source>
        <translation>ist nicht stimmberechtigt, kann also nicht Leader sein</translation>
    </message>
    <message>
        <source>is already transferring its leadership</source>
        <translation>übergibt die Führung schon</translation>
    </message>
    <message>
        <source>a clock cannot run this fast or this slowly</source>
        <translation>so schnell oder so langsam läuft keine Uhr</translation>
    </message>
    <message>
        <source>allowed: 0.01 to 100</source>
        <translation>erlaubt: 0.01 bis 100</translation>
    </message>
    <message>
        <source>%1 ms is too far</source>
        <translation>ein Sprung um %1 ms ist zu weit</translation>
    </message>
    <message>
        <source>allowed: at most %1 ms, ahead or back</source>
        <translation>erlaubt: höchstens %1 ms, vor oder zurück</translation>
    </message>
    <message>
        <source>its disk is already ok</source>
        <translation>hat schon eine intakte Platte</translation>
    </message>
    <message>
        <source>its disk is already slow</source>
        <translation>hat schon eine langsame Platte</translation>
    </message>
    <message>
        <source>its disk is already full</source>
        <translation>hat schon eine volle Platte</translation>
    </message>
    <message>
        <source>there can be no server %1</source>
        <translation>einen Server %1 kann es nicht geben</translation>
    </message>
    <message>
        <source>allowed: numbers from 1 to %1, and %2 servers</source>
        <translation>erlaubt: Nummern von 1 bis %1 und höchstens %2 Server</translation>
    </message>
    <message>
        <source>is stopped; restart it first</source>
        <translation>ist angehalten; zuerst neu starten</translation>
    </message>
    <message>
        <source>is paused; resume it first</source>
        <translation>ist eingefroren; zuerst fortsetzen</translation>
    </message>
    <message>
        <source>has no link to itself</source>
        <translation>hat keine Verbindung zu sich selbst</translation>
    </message>
    <message>
        <source>the election timers are manual</source>
        <translation>die Wahltimer sind manuell</translation>
    </message>
    <message>
        <source>message %1 is no longer in flight</source>
        <translation>Nachricht %1 ist nicht mehr unterwegs</translation>
    </message>
    <message>
        <source>no such message is in flight</source>
        <translation>keine solche Nachricht ist unterwegs</translation>
    </message>
    <message>
        <source>%1 servers</source>
        <translation>%1 Server</translation>
    </message>
    <message>
        <source>no server votes</source>
        <translation>kein Server ist stimmberechtigt</translation>
    </message>
    <message>
        <source>allowed: at least one voting server</source>
        <translation>erlaubt: mindestens ein stimmberechtigter Server</translation>
    </message>
    <message>
        <source>%1 is not a server number</source>
        <translation>%1 ist keine Servernummer</translation>
    </message>
    <message>
        <source>there are two servers %1</source>
        <translation>Server %1 gibt es zweimal</translation>
    </message>
    <message>
        <source>term %1 after term %2; terms never decrease</source>
        <translation>Term %1 nach Term %2; Terme sinken nie</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>Term %1</translation>
    </message>
    <message>
        <source>allowed: from the log&apos;s last term, %1, to %2</source>
        <translation>erlaubt: vom letzten Term im Log (%1) bis %2</translation>
    </message>
    <message>
        <source>allowed: 1 to %1, or null</source>
        <translation>erlaubt: 1 bis %1 oder null</translation>
    </message>
    <message>
        <source>S%1 and S%2 both have index %3 of term %4, but their logs differ up to there</source>
        <translation>S%1 und S%2 haben beide bei Index %3 einen Eintrag aus Term %4, aber bis dorthin verschiedene Logs</translation>
    </message>
    <message>
        <source>the seed %1 is too large</source>
        <translation>der Seed %1 ist zu groß</translation>
    </message>
    <message>
        <source>%1 commands per second</source>
        <translation>%1 Befehle pro Sekunde</translation>
    </message>
    <message>
        <source>%1 clients</source>
        <translation>%1 Clients</translation>
    </message>
    <message>
        <source>%1 ms from an answer to the next command</source>
        <translation>%1 ms von der Antwort bis zum nächsten Befehl</translation>
    </message>
    <message>
        <source>%1 reads and %2 compares per hundred commands</source>
        <translation>%1 Lesezugriffe und %2 Vergleiche auf hundert Befehle</translation>
    </message>
    <message>
        <source>allowed: together at most 100</source>
        <translation>erlaubt: zusammen höchstens 100</translation>
    </message>
    <message>
        <source>%1 keys</source>
        <translation>%1 Schlüssel</translation>
    </message>
    <message>
        <source>change the timing</source>
        <translation>Zeiten ändern</translation>
    </message>
    <message>
        <source>change the options</source>
        <translation>Optionen ändern</translation>
    </message>
    <message>
        <source>set random faults to %1</source>
        <translation>zufällige Störungen ändern (%1)</translation>
    </message>
    <message>
        <source>set the load to %1</source>
        <translation>Last ändern (%1)</translation>
    </message>
    <message>
        <source>%1 to %2 ms is not a range</source>
        <translation>%1 bis %2 ms ist kein gültiger Bereich</translation>
    </message>
    <message>
        <source>allowed: from %1 to %2 ms, the lower end first</source>
        <translation>erlaubt: von %1 bis %2 ms, die kleinere Grenze zuerst</translation>
    </message>
    <message>
        <source>%1 in a million is more than 100 %</source>
        <translation>%1 von einer Million ist mehr als sicher</translation>
    </message>
    <message>
        <source>allowed: 0 to 1,000,000</source>
        <translation>erlaubt: 0 bis 1&#xa0;000&#xa0;000</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>there is no such scenario</source>
        <translation>dieses Szenario gibt es nicht</translation>
    </message>
    <message>
        <source>allowed: a file beside the lesson, or a scenario of the program</source>
        <translation>erlaubt: eine Datei neben der Lektion oder ein Szenario des Programms</translation>
    </message>
    <message>
        <source>this text does not belong to a step</source>
        <translation>dieser Text gehört zu keinem Schritt</translation>
    </message>
    <message>
        <source>allowed: text in the line of its step, or right below it</source>
        <translation>erlaubt: Text in der Zeile seines Schritts oder direkt darunter</translation>
    </message>
    <message>
        <source>the run has no action at this moment</source>
        <translation>in diesem Moment greift niemand in den Lauf ein</translation>
    </message>
    <message>
        <source>allowed: a step without an action, or another moment</source>
        <translation>erlaubt: ein Schritt ohne Aktion oder ein anderer Moment</translation>
    </message>
    <message>
        <source>the run&apos;s next action is “%1”</source>
        <translation>die nächste Aktion des Laufs ist eine andere, „%1“</translation>
    </message>
    <message>
        <source>this character is not valid UTF-8</source>
        <translation>dieses Zeichen ist nicht in UTF-8</translation>
    </message>
    <message>
        <source>save the file as UTF-8</source>
        <translation>die Datei mit der Kodierung UTF-8 speichern</translation>
    </message>
    <message>
        <source>actions left out because they are impossible now: %1</source>
        <translation>jetzt unmögliche Aktionen, die weggelassen wurden: %1</translation>
    </message>
    <message>
        <source>the run differs from the recording from event %1 on</source>
        <translation>der Lauf weicht ab Ereignis %1 von der Aufzeichnung ab</translation>
    </message>
    <message>
        <source>move servers</source>
        <translation>Server verschieben</translation>
    </message>
    <message>
        <source>the log does not continue where the snapshot ends</source>
        <translation>das Log schließt nicht an den Snapshot an</translation>
    </message>
    <message>
        <source>allowed: false, or an object of everyEntries, chunkBytes and keepEntries</source>
        <translation>erlaubt: false oder ein Objekt mit everyEntries, chunkBytes und keepEntries</translation>
    </message>
    <message>
        <source>a majority holds index %1, and the leader has not committed it yet</source>
        <translation>eine Mehrheit hat Index %1, und der Leader hat ihn noch nicht committet</translation>
    </message>
    <message>
        <source>the entry at index %1 is deleted somewhere</source>
        <translation>der Eintrag bei Index %1 wird irgendwo gelöscht</translation>
    </message>
    <message>
        <source>a majority holds an entry, not yet committed</source>
        <translation>eine Mehrheit hat einen Eintrag, der noch nicht committet ist</translation>
    </message>
    <message>
        <source>an entry is deleted somewhere</source>
        <translation>ein Eintrag wird irgendwo gelöscht</translation>
    </message>
    <message>
        <source>%1 old entries kept after a snapshot</source>
        <translation>%1 Einträge bleiben hinter einem Snapshot stehen</translation>
    </message>
    <message>
        <source>this can only be set for all servers</source>
        <translation>das ist auf allen Servern gleich</translation>
    </message>
    <message>
        <source>allowed for one server: %1</source>
        <translation>für einen einzelnen Server erlaubt: %1</translation>
    </message>
    <message>
        <source>send %1 from %2 to %3</source>
        <translation>%1 von %2 an %3 senden</translation>
    </message>
    <message>
        <source>the disk holds %1 entries after its snapshot</source>
        <translation>auf der Platte stehen %1 Einträge nach dem Snapshot</translation>
    </message>
    <message>
        <source>there is no vote on the disk</source>
        <translation>auf der Platte steht keine Stimme</translation>
    </message>
    <message>
        <source>only a slow disk takes longer</source>
        <translation>nur eine langsame Platte braucht länger</translation>
    </message>
    <message>
        <source>allowed only with the state slow</source>
        <translation>erlaubt neben dem Zustand slow</translation>
    </message>
    <message>
        <source>a write cannot take %1 to %2 ms longer</source>
        <translation>um %1 bis %2 ms kann ein Schreibvorgang nicht länger dauern</translation>
    </message>
    <message>
        <source>allowed: 0 to %1 ms, the lower one first</source>
        <translation>erlaubt: 0 bis %1 ms, der kleinere Wert zuerst</translation>
    </message>
    <message>
        <source>a %1 cannot be injected</source>
        <translation>%1 kann niemand erfinden</translation>
    </message>
    <message>
        <source>%1&apos;s log ends at index %2</source>
        <translation>das Log von %1 endet bei Index %2</translation>
    </message>
    <message>
        <source>allowed: %1 to %2; terms never decrease along a log</source>
        <translation>erlaubt: %1 bis %2; innerhalb eines Logs werden Terme nie kleiner</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>Index %1</translation>
    </message>
    <message>
        <source>the key &quot;%1&quot; or its value is too long or empty</source>
        <translation>der Schlüssel „%1“ oder sein Wert ist zu lang oder leer</translation>
    </message>
    <message>
        <source>allowed: 1 to %1 bytes</source>
        <translation>erlaubt: 1 bis %1 Byte</translation>
    </message>
    <message>
        <source>commitIndex %1</source>
        <translation>commitIndex %1</translation>
    </message>
    <message>
        <source>allowed: from the snapshot&apos;s end, %1, to the log&apos;s end, %2</source>
        <translation>erlaubt: vom Ende des Snapshots, %1, bis zum Ende des Logs, %2</translation>
    </message>
    <message>
        <source>index %1 of term %2 cannot be committed: it is held by %3 of the %4 voters</source>
        <translation>Index %1 aus Term %2 kann nicht committet sein: Er steht nur im Log von %3 der %4 Wähler</translation>
    </message>
    <message>
        <source>allowed: what a majority of the voters holds</source>
        <translation>erlaubt: was eine Mehrheit der Wähler hat</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>Ereignis %1</translation>
    </message>
    <message>
        <source>allowed here: %1</source>
        <translation>hier erlaubt: %1</translation>
    </message>
    <message>
        <source>allowed: a kind of message between servers</source>
        <translation>erlaubt: eine Art von Nachricht zwischen Servern</translation>
    </message>
    <message>
        <source>apply what is reported of %1</source>
        <translation>übernimm, was über %1 gesagt wird</translation>
    </message>
    <message>
        <source>take over %1</source>
        <translation>%1 hier weiterlaufen lassen</translation>
    </message>
    <message>
        <source>nothing is reported</source>
        <translation>es wird nichts gesagt</translation>
    </message>
    <message>
        <source>is not a guest: its state follows from the run</source>
        <translation>ist kein Gast: sein Zustand folgt aus dem Lauf</translation>
    </message>
    <message>
        <source>message %1 is not in flight to this server</source>
        <translation>die Nachricht %1 ist nicht zu diesem Server unterwegs</translation>
    </message>
    <message>
        <source>this cannot be done to a server</source>
        <translation>das tut niemand mit einem Server</translation>
    </message>
    <message>
        <source>there is no guest</source>
        <translation>es gibt keinen Gast</translation>
    </message>
    <message>
        <source>cannot go on: its %1 is unknown</source>
        <translation>kann nicht weiterlaufen: niemand hat sein %1 genannt</translation>
    </message>
    <message>
        <source>these servers run elsewhere</source>
        <translation>diese Server laufen anderswo</translation>
    </message>
    <message>
        <source>allowed once they are taken over</source>
        <translation>erlaubt, sobald sie hier weiterlaufen</translation>
    </message>
    <message>
        <source>Every message is lost from now on.</source>
        <translation>Jede Nachricht geht ab jetzt verloren.</translation>
    </message>
    <message>
        <source>Every message to %3 is lost from now on.</source>
        <translation>Jede Nachricht an %3 geht ab jetzt verloren.</translation>
    </message>
    <message>
        <source>Every message from %2 is lost from now on.</source>
        <translation>Jede Nachricht von %2 geht ab jetzt verloren.</translation>
    </message>
    <message>
        <source>Every message from %2 to %3 is lost from now on.</source>
        <translation>Jede Nachricht von %2 an %3 geht ab jetzt verloren.</translation>
    </message>
    <message>
        <source>Every %1 is lost from now on.</source>
        <translation>Jede %1-Nachricht geht ab jetzt verloren.</translation>
    </message>
    <message>
        <source>Every %1 to %3 is lost from now on.</source>
        <translation>Jede %1-Nachricht an %3 geht ab jetzt verloren.</translation>
    </message>
    <message>
        <source>Every %1 from %2 is lost from now on.</source>
        <translation>Jede %1-Nachricht von %2 geht ab jetzt verloren.</translation>
    </message>
    <message>
        <source>Every %1 from %2 to %3 is lost from now on.</source>
        <translation>Jede %1-Nachricht von %2 an %3 geht ab jetzt verloren.</translation>
    </message>
    <message>
        <source>Messages are no longer blocked.</source>
        <translation>Nachrichten werden nicht mehr blockiert.</translation>
    </message>
    <message>
        <source>Messages to %3 are no longer blocked.</source>
        <translation>Nachrichten an %3 werden nicht mehr blockiert.</translation>
    </message>
    <message>
        <source>Messages from %2 are no longer blocked.</source>
        <translation>Nachrichten von %2 werden nicht mehr blockiert.</translation>
    </message>
    <message>
        <source>Messages from %2 to %3 are no longer blocked.</source>
        <translation>Nachrichten von %2 an %3 werden nicht mehr blockiert.</translation>
    </message>
    <message>
        <source>%1 is no longer blocked.</source>
        <translation>%1-Nachrichten werden nicht mehr blockiert.</translation>
    </message>
    <message>
        <source>%1 to %3 is no longer blocked.</source>
        <translation>%1-Nachrichten an %3 werden nicht mehr blockiert.</translation>
    </message>
    <message>
        <source>%1 from %2 is no longer blocked.</source>
        <translation>%1-Nachrichten von %2 werden nicht mehr blockiert.</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 is no longer blocked.</source>
        <translation>%1-Nachrichten von %2 an %3 werden nicht mehr blockiert.</translation>
    </message>
    <message>
        <source>%1 stops: it loses everything that is not on its disk.</source>
        <translation>%1 wird angehalten: Alles, was nicht auf der Platte steht, geht verloren.</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>wird angehalten</translation>
    </message>
    <message>
        <source>%1 is paused: it keeps everything, and does nothing until it resumes.</source>
        <translation>%1 wird eingefroren: Er verliert nichts und tut nichts, bis er fortgesetzt wird.</translation>
    </message>
    <message>
        <source>is paused</source>
        <translation>wird eingefroren</translation>
    </message>
    <message>
        <source>%1 resumes: messages that arrived meanwhile reach it now, in order.</source>
        <translation>%1 wird fortgesetzt: Was inzwischen ankam, erreicht ihn jetzt der Reihe nach.</translation>
    </message>
    <message>
        <source>resumes</source>
        <translation>wird fortgesetzt</translation>
    </message>
    <message>
        <source>The link from %1 to %2 is cut in this direction.</source>
        <translation>Die Verbindung von %1 zu %2 wird in dieser Richtung getrennt.</translation>
    </message>
    <message>
        <source>link %1 → %2 cut</source>
        <translation>Verbindung %1 → %2 getrennt</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is cut.</source>
        <translation>Die Verbindung zwischen %1 und %2 wird getrennt.</translation>
    </message>
    <message>
        <source>link %1 – %2 cut</source>
        <translation>Verbindung %1 – %2 getrennt</translation>
    </message>
    <message>
        <source>The link from %1 to %2 works again in this direction.</source>
        <translation>Die Verbindung von %1 zu %2 funktioniert in dieser Richtung wieder.</translation>
    </message>
    <message>
        <source>link %1 → %2 healed</source>
        <translation>Verbindung %1 → %2 wiederhergestellt</translation>
    </message>
    <message>
        <source>The link between %1 and %2 works again.</source>
        <translation>Die Verbindung zwischen %1 und %2 funktioniert wieder.</translation>
    </message>
    <message>
        <source>link %1 – %2 healed</source>
        <translation>Verbindung %1 – %2 wiederhergestellt</translation>
    </message>
    <message>
        <source>The cluster is partitioned: nothing passes between %1.</source>
        <translation>Der Cluster ist geteilt, und zwischen den Teilen kommt nichts mehr durch: %1.</translation>
    </message>
    <message>
        <source>All links work again: every cut and partition is healed.</source>
        <translation>Alle Verbindungen funktionieren wieder: Jede Trennung und jede Partition ist aufgehoben.</translation>
    </message>
    <message>
        <source>all links healed</source>
        <translation>alle Verbindungen wiederhergestellt</translation>
    </message>
    <message>
        <source>blocked: %4</source>
        <translation>blockiert: %4</translation>
    </message>
    <message>
        <source>all messages blocked</source>
        <translation>alle Nachrichten blockiert</translation>
    </message>
    <message>
        <source>unblocked: %4</source>
        <translation>wieder frei: %4</translation>
    </message>
    <message>
        <source>all messages unblocked</source>
        <translation>alle Nachrichten wieder frei</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: it was dropped.</source>
        <translation>%3 von %1 an %2 geht verloren: Die Nachricht wurde verworfen.</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it was dropped</source>
        <translation>verpasst %3 von %1: verworfen</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is delayed by %4 ms.</source>
        <translation>%3 von %1 an %2 kommt um %4 ms verzögert an.</translation>
    </message>
    <message>
        <source>gets %1&apos;s %3 %4 ms later</source>
        <translation>erhält %3 von %1 mit %4 ms Verspätung</translation>
    </message>
    <message>
        <source>The timing from %2 to %3 changes: %1.</source>
        <translation>Die Zeiten von %2 nach %3 ändern sich: %1.</translation>
    </message>
    <message>
        <source>timing %2 → %3: %1</source>
        <translation>Zeiten %2 → %3: %1</translation>
    </message>
    <message>
        <source>The timing changes: %1.</source>
        <translation>Die Zeiten ändern sich: %1.</translation>
    </message>
    <message>
        <source>timing: %1</source>
        <translation>Zeiten: %1</translation>
    </message>
    <message>
        <source>The options of all servers change: %1.</source>
        <translation>Die Optionen aller Server ändern sich: %1.</translation>
    </message>
    <message>
        <source>options: %1</source>
        <translation>Optionen: %1</translation>
    </message>
    <message>
        <source>%1&apos;s clock now runs at %2 times the speed of logical time, and its timers with it.</source>
        <translation>Die Uhr von %1 läuft jetzt %2-mal so schnell wie die logische Zeit, und mit ihr die Timer.</translation>
    </message>
    <message>
        <source>clock of %1: speed %2</source>
        <translation>Uhr von %1: Tempo %2</translation>
    </message>
    <message>
        <source>%1&apos;s clock jumps %3 ms ahead, and now runs at %2 times the speed of logical time.</source>
        <translation>Die Uhr von %1 springt %3 ms vor und läuft jetzt %2-mal so schnell wie die logische Zeit.</translation>
    </message>
    <message>
        <source>%1&apos;s clock jumps %3 ms back, and now runs at %2 times the speed of logical time.</source>
        <translation>Die Uhr von %1 springt %3 ms zurück und läuft jetzt %2-mal so schnell wie die logische Zeit.</translation>
    </message>
    <message>
        <source>clock of %1 jumps, speed %2</source>
        <translation>Uhr von %1 springt, Tempo %2</translation>
    </message>
    <message>
        <source>%1&apos;s clock jumps %3 ms ahead: its timers run out that much earlier.</source>
        <translation>Die Uhr von %1 springt %3 ms vor: Um so viel früher laufen ihre Timer ab.</translation>
    </message>
    <message>
        <source>clock of %1 jumps %3 ms ahead</source>
        <translation>Uhr von %1 springt %3 ms vor</translation>
    </message>
    <message>
        <source>%1&apos;s clock jumps %3 ms back: its timers run out that much later.</source>
        <translation>Die Uhr von %1 springt %3 ms zurück: Um so viel später laufen ihre Timer ab.</translation>
    </message>
    <message>
        <source>clock of %1 jumps %3 ms back</source>
        <translation>Uhr von %1 springt %3 ms zurück</translation>
    </message>
    <message>
        <source>Random faults are off: from now on, nothing fails at random.</source>
        <translation>Zufällige Störungen sind aus: Ab jetzt fällt nichts mehr zufällig aus.</translation>
    </message>
    <message>
        <source>random faults off</source>
        <translation>keine zufälligen Störungen</translation>
    </message>
    <message>
        <source>Random faults change: each minute of logical time brings about %3 lost messages, and %1 crashes, %2 cuts and %4 pauses of about %5 ms each.</source>
        <translation>Die zufälligen Störungen ändern sich: Jede Minute logischer Zeit bringt etwa %1 Abstürze, %2 getrennte Verbindungen, %3 verlorene Nachrichten und %4 eingefrorene Server; jede Störung ist nach etwa %5 ms behoben.</translation>
    </message>
    <message>
        <source>random faults</source>
        <translation>zufällige Störungen</translation>
    </message>
    <message>
        <source>The clients send no new commands, and finish those in progress.</source>
        <translation>Die Clients stellen keine neuen Anfragen mehr; die laufenden bringen sie zu Ende.</translation>
    </message>
    <message>
        <source>no load</source>
        <translation>keine Last</translation>
    </message>
    <message>
        <source>The load changes; each client sends one command at a time: %1.</source>
        <translation>Die Last ändert sich; jeder Client hat immer nur einen Befehl unterwegs: %1.</translation>
    </message>
    <message>
        <source>load: clients %3</source>
        <translation>Last: Clients %3</translation>
    </message>
    <message>
        <source>The load changes; commands come at a fixed rate, however long the answers take: %1.</source>
        <translation>Die Last ändert sich; Befehle kommen mit vorgegebener Rate, egal wie lange die Antworten dauern: %1.</translation>
    </message>
    <message>
        <source>load: %2 per second</source>
        <translation>Last: %2 pro Sekunde</translation>
    </message>
    <message>
        <source>%1 has priority %2 from now on: in an election those of higher priority campaign first.</source>
        <translation>%1 hat ab jetzt Priorität %2: Bei einer Wahl kandidieren zuerst die Server mit höherer Priorität.</translation>
    </message>
    <message>
        <source>priority of %1: %2</source>
        <translation>Priorität von %1: %2</translation>
    </message>
    <message>
        <source>From now on all servers follow every rule.</source>
        <translation>Ab jetzt befolgen alle Server jede Regel.</translation>
    </message>
    <message>
        <source>every rule is followed</source>
        <translation>jede Regel wird befolgt</translation>
    </message>
    <message>
        <source>From now on all servers skip part of what the paper requires: %1.</source>
        <translation>Ab jetzt lassen alle Server einen Teil dessen weg, was das Paper verlangt: %1.</translation>
    </message>
    <message>
        <source>partly skipped: %1</source>
        <translation>zum Teil weggelassen: %1</translation>
    </message>
    <message>
        <source>%1&apos;s disk is slow: each write takes %2 to %3 ms longer.</source>
        <translation>Die Platte von %1 ist langsam: Jeder Schreibvorgang dauert %2 bis %3 ms länger.</translation>
    </message>
    <message>
        <source>disk of %1 is slow</source>
        <translation>Platte von %1 ist langsam</translation>
    </message>
    <message>
        <source>%1&apos;s disk is full: its term and its vote still fit, new entries do not.</source>
        <translation>Die Platte von %1 ist voll: Term und Stimme finden noch Platz, neue Einträge nicht.</translation>
    </message>
    <message>
        <source>disk of %1 is full</source>
        <translation>Platte von %1 ist voll</translation>
    </message>
    <message>
        <source>%1 is stopped, and its disk is lost with everything on it: term, vote and log. Restarted under the same name, it may break what it promised.</source>
        <translation>%1 wird angehalten und verliert die Platte mit allem, was er versprochen hat: Term, Stimme und Log. Startet er unter demselben Namen neu, kann er diese Versprechen brechen.</translation>
    </message>
    <message>
        <source>disk of %1 is lost</source>
        <translation>Platte von %1 ist verloren</translation>
    </message>
    <message>
        <source>%1&apos;s disk is healthy again.</source>
        <translation>Die Platte von %1 ist wieder in Ordnung.</translation>
    </message>
    <message>
        <source>disk of %1 is healthy</source>
        <translation>Platte von %1 ist in Ordnung</translation>
    </message>
    <message>
        <source>election timers aligned</source>
        <translation>Wahltimer angeglichen</translation>
    </message>
    <message>
        <source>election timers spread</source>
        <translation>Wahltimer gestaffelt</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>pre-candidate</source>
        <translation>Vorkandidat</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>Kandidat</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>run out</source>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>%1 ms left</source>
        <translation>noch %1 ms</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>langsam</translation>
    </message>
    <message>
        <source>full</source>
        <translation>voll</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>in Ordnung</translation>
    </message>
    <message>
        <source>%1, with %3 learning</source>
        <translation>%1, Learner %3</translation>
    </message>
    <message>
        <source>%1 and %2, with %3 learning</source>
        <translation>%1 und %2, Learner %3</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>eingefroren</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>up to index %1, term %2</source>
        <translation>bis Index %1, Term %2</translation>
    </message>
    <message>
        <source>%1 election timer</source>
        <translation>%1 Wahltimer</translation>
    </message>
    <message>
        <source>%1 role</source>
        <translation>%1 Rolle</translation>
    </message>
    <message>
        <source>%1 known leader</source>
        <translation>%1 bekannter Leader</translation>
    </message>
    <message>
        <source>%1 pre-votes</source>
        <translation>%1 Zusagen</translation>
    </message>
    <message>
        <source>%1 votes</source>
        <translation>%1 Stimmen</translation>
    </message>
    <message>
        <source>%1 process</source>
        <translation>%1 Prozess</translation>
    </message>
    <message>
        <source>%1 clock speed</source>
        <translation>%1 Tempo der Uhr</translation>
    </message>
    <message>
        <source>%1 disk</source>
        <translation>%1 Platte</translation>
    </message>
    <message>
        <source>%1 key %2</source>
        <translation>%1 Schlüssel %2</translation>
    </message>
    <message>
        <source>%1 configuration</source>
        <translation>%1 Konfiguration</translation>
    </message>
    <message>
        <source>%1 snapshot</source>
        <translation>%1 Snapshot</translation>
    </message>
    <message>
        <source>%1 sends %3 %7, number %5 of its session %6.</source>
        <translation>%1 sendet %7, Nummer %5 seiner Sitzung %6, an %3.</translation>
    </message>
    <message>
        <source>%1 sends %3 %7.</source>
        <translation>%1 sendet %7 an %3.</translation>
    </message>
    <message>
        <source>sends %3 %7</source>
        <translation>sendet %7 an %3</translation>
    </message>
    <message>
        <source>%1 asks %3 to open a session.</source>
        <translation>%1 bittet %3, eine Sitzung zu öffnen.</translation>
    </message>
    <message>
        <source>asks %3 to open a session</source>
        <translation>bittet %3, eine Sitzung zu öffnen</translation>
    </message>
    <message>
        <source>sends %3 %7 again</source>
        <translation>sendet %7 noch einmal, jetzt an %3</translation>
    </message>
    <message>
        <source>A client queues another command.</source>
        <translation>Ein Client hat einen weiteren Befehl und sendet ihn, sobald der an der Reihe ist.</translation>
    </message>
    <message>
        <source>a client queues another command</source>
        <translation>ein Client hat einen weiteren Befehl</translation>
    </message>
    <message>
        <source>%1 has %3&apos;s answer to %7, from index %5.</source>
        <translation>%1 hat die Antwort von %3 auf %7, mit dem Stand von Index %5.</translation>
    </message>
    <message>
        <source>has the answer to %7</source>
        <translation>hat die Antwort auf %7</translation>
    </message>
    <message>
        <source>is refused by %3</source>
        <translation>wird von %3 abgewiesen</translation>
    </message>
    <message>
        <source>is redirected to %4</source>
        <translation>wird an %4 verwiesen</translation>
    </message>
    <message>
        <source>cannot know what becomes of %7</source>
        <translation>weiß nicht, was aus %7 wird</translation>
    </message>
    <message>
        <source>learns that its session has expired</source>
        <translation>erfährt, dass die eigene Sitzung abgelaufen ist</translation>
    </message>
    <message>
        <source>%1 no longer waits for this reply from %3.</source>
        <translation>%1 wartet nicht mehr auf diese Antwort von %3.</translation>
    </message>
    <message>
        <source>ignores a late reply from %3</source>
        <translation>ignoriert eine verspätete Antwort von %3</translation>
    </message>
    <message>
        <source>%1 does not execute %7, its entry at index %3, again: the client of session %4 already has the answer to number %5.</source>
        <translation>%1 führt %7, den Eintrag mit Index %3, nicht noch einmal aus: Der Client von Sitzung %4 hat schon die Antwort auf Nummer %5.</translation>
    </message>
    <message>
        <source>%1 does not execute %7, its entry at index %3, again: number %5 of session %4 was executed before, and its answer is kept.</source>
        <translation>%1 führt %7, den Eintrag mit Index %3, nicht noch einmal aus: Nummer %5 von Sitzung %4 wurde schon ausgeführt, und die Antwort ist gespeichert.</translation>
    </message>
    <message>
        <source>does not execute index %3 again</source>
        <translation>führt Index %3 nicht noch einmal aus</translation>
    </message>
    <message>
        <source>already has %3&apos;s read</source>
        <translation>kennt die Leseanfrage von %3 schon</translation>
    </message>
    <message>
        <source>%1 makes %3&apos;s read wait: %3 has seen an answer from index %4, and %1 has applied only up to %5.</source>
        <translation>%1 lässt die Leseanfrage von %3 warten: %3 hat schon den Stand von Index %4 gesehen, und %1 hat erst bis Index %5 angewendet.</translation>
    </message>
    <message>
        <source>is behind what %3 has seen</source>
        <translation>liegt hinter dem zurück, was %3 gesehen hat</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, no vote and an empty log.</source>
        <translation>%1 hat auf die Platte geschrieben; dort stehen jetzt Term %3, keine Stimme und ein leeres Log.</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, its vote for %5 and an empty log.</source>
        <translation>%1 hat auf die Platte geschrieben; dort stehen jetzt Term %3, die Stimme für %5 und ein leeres Log.</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, its vote for itself and an empty log.</source>
        <translation>%1 hat auf die Platte geschrieben; dort stehen jetzt Term %3, die Stimme für sich selbst und ein leeres Log.</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, no vote and the log up to index %4.</source>
        <translation>%1 hat auf die Platte geschrieben; dort stehen jetzt Term %3, keine Stimme und das Log bis Index %4.</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, its vote for %5 and the log up to index %4.</source>
        <translation>%1 hat auf die Platte geschrieben; dort stehen jetzt Term %3, die Stimme für %5 und das Log bis Index %4.</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk, which now holds term %3, its vote for itself and the log up to index %4.</source>
        <translation>%1 hat auf die Platte geschrieben; dort stehen jetzt Term %3, die Stimme für sich selbst und das Log bis Index %4.</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, no vote and an empty log.</source>
        <translation>%1 startet neu als Follower mit dem, was auf der Platte steht: Term %3, keine Stimme und ein leeres Log.</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for %6 and an empty log.</source>
        <translation>%1 startet neu als Follower mit dem, was auf der Platte steht: Term %3, die Stimme für %6 und ein leeres Log.</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for itself and an empty log.</source>
        <translation>%1 startet neu als Follower mit dem, was auf der Platte steht: Term %3, die Stimme für sich selbst und ein leeres Log.</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, no vote and a log up to index %4.</source>
        <translation>%1 startet neu als Follower mit dem, was auf der Platte steht: Term %3, keine Stimme und ein Log bis Index %4.</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for %6 and a log up to index %4.</source>
        <translation>%1 startet neu als Follower mit dem, was auf der Platte steht: Term %3, die Stimme für %6 und ein Log bis Index %4.</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for itself and a log up to index %4.</source>
        <translation>%1 startet neu als Follower mit dem, was auf der Platte steht: Term %3, die Stimme für sich selbst und ein Log bis Index %4.</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, no vote, a snapshot up to index %5 and a log up to index %4.</source>
        <translation>%1 startet neu als Follower mit dem, was auf der Platte steht: Term %3, keine Stimme, ein Snapshot bis Index %5 und ein Log bis Index %4.</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for %6, a snapshot up to index %5 and a log up to index %4.</source>
        <translation>%1 startet neu als Follower mit dem, was auf der Platte steht: Term %3, die Stimme für %6, ein Snapshot bis Index %5 und ein Log bis Index %4.</translation>
    </message>
    <message>
        <source>%1 restarts as a follower with what its disk holds: term %3, its vote for itself, a snapshot up to index %5 and a log up to index %4.</source>
        <translation>%1 startet neu als Follower mit dem, was auf der Platte steht: Term %3, die Stimme für sich selbst, ein Snapshot bis Index %5 und ein Log bis Index %4.</translation>
    </message>
    <message>
        <source>finishes a write to disk</source>
        <translation>hat fertig geschrieben</translation>
    </message>
    <message>
        <source>restarts, term %3</source>
        <translation>startet neu, Term %3</translation>
    </message>
    <message>
        <source>%1 refuses a client&apos;s %7: its disk is full.</source>
        <translation>%1 lehnt den Befehl %7 eines Clients ab: Seine Platte ist voll.</translation>
    </message>
    <message>
        <source>refuses %7: its disk is full</source>
        <translation>lehnt %7 ab: Platte voll</translation>
    </message>
    <message>
        <source>refuses %2&apos;s entries: its disk is full</source>
        <translation>lehnt die Einträge von %2 ab: Platte voll</translation>
    </message>
    <message>
        <source>refuses %2&apos;s snapshot: its disk is full</source>
        <translation>lehnt den Snapshot von %2 ab: Platte voll</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s pre-vote: it is for term %7, and by now %1 asks whether it could win term %8.</source>
        <translation>%1 ignoriert das Ja von %2: Es gilt für Term %7, und inzwischen fragt %1, ob er Term %8 gewinnen könnte.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s pre-vote: it is for term %7</source>
        <translation>ignoriert das Ja von %2: gilt für Term %7</translation>
    </message>
    <message>
        <source>ignores %2&apos;s answer: it no longer asks</source>
        <translation>ignoriert die Antwort von %2: fragt nicht mehr</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: it no longer asks whether it could win; its election in term %7 is in progress.</source>
        <translation>%1 ignoriert die Antwort von %2: %1 fragt nicht mehr, ob er gewinnen könnte; die eigene Wahl in Term %7 läuft schon.</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: it no longer asks whether it could win; it leads term %7.</source>
        <translation>%1 ignoriert die Antwort von %2: %1 fragt nicht mehr, ob er gewinnen könnte; er ist Leader in Term %7.</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: it no longer asks whether it could win.</source>
        <translation>%1 ignoriert die Antwort von %2: %1 fragt nicht mehr, ob er gewinnen könnte.</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and both logs are empty.</source>
        <translation>%1 stimmt für %2: Die Stimme ist noch frei, und beide Logs sind leer.</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and its own log is empty, while %2&apos;s ends at index %4.</source>
        <translation>%1 stimmt für %2: Die Stimme ist noch frei, und das eigene Log ist leer, das von %2 endet bei Index %4.</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and both logs end at index %4 with term %3.</source>
        <translation>%1 stimmt für %2: Die Stimme ist noch frei, und beide Logs enden bei Index %4 mit Term %3.</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and both logs end with term %3, %2&apos;s at index %4, its own at index %6.</source>
        <translation>%1 stimmt für %2: Die Stimme ist noch frei, und beide Logs enden mit Term %3, das von %2 bei Index %4, das eigene bei Index %6.</translation>
    </message>
    <message>
        <source>%1 adopts term %4, which it sees in %2&apos;s %7; its own term was %3.</source>
        <translation>%1 übernimmt Term %4 aus %7 von %2; bisher war %1 in Term %3.</translation>
    </message>
    <message>
        <source>adopts term %4</source>
        <translation>übernimmt Term %4</translation>
    </message>
    <message>
        <source>steps down: term %3 has begun</source>
        <translation>tritt zurück: Term %3 hat begonnen</translation>
    </message>
    <message>
        <source>no longer asks: term %3 has begun</source>
        <translation>fragt nicht mehr: Term %3 hat begonnen</translation>
    </message>
    <message>
        <source>gives up its election: term %3 has begun</source>
        <translation>gibt seine Kandidatur auf: Term %3 hat begonnen</translation>
    </message>
    <message>
        <source>starts an election, term %3</source>
        <translation>startet eine Wahl, Term %3</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: its election timeout was triggered; votes needed: %4.</source>
        <translation>%1 startet eine Wahl in Term %3 und stimmt für sich selbst: Sein Wahltimer wurde von Hand ausgelöst; nötige Stimmen: %4.</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: its election timer ran out without word from a leader; votes needed: %4.</source>
        <translation>%1 startet eine Wahl in Term %3 und stimmt für sich selbst: Sein Wahltimer ist abgelaufen, ohne dass er von einem Leader gehört hat; nötige Stimmen: %4.</translation>
    </message>
    <message>
        <source>starts a new election, term %3</source>
        <translation>startet eine neue Wahl, Term %3</translation>
    </message>
    <message>
        <source>%1 starts a new election in term %3 and votes for itself: its election timeout was triggered before it could win term %7; votes needed: %4.</source>
        <translation>%1 startet eine neue Wahl in Term %3 und stimmt für sich selbst: Sein Wahltimer wurde von Hand ausgelöst, bevor er die Wahl in Term %7 gewinnen konnte; nötige Stimmen: %4.</translation>
    </message>
    <message>
        <source>%1 starts a new election in term %3 and votes for itself: its election timer ran out before it could win term %7; votes needed: %4.</source>
        <translation>%1 startet eine neue Wahl in Term %3 und stimmt für sich selbst: Sein Wahltimer ist abgelaufen, bevor er die Wahl in Term %7 gewinnen konnte; nötige Stimmen: %4.</translation>
    </message>
    <message>
        <source>%1 is the only voter and asks nobody.</source>
        <translation>%1 ist der einzige Wähler und fragt niemanden.</translation>
    </message>
    <message>
        <source>asks nobody for votes</source>
        <translation>bittet niemanden um die Stimme</translation>
    </message>
    <message>
        <source>%1 asks the others for their votes once its own is on disk.</source>
        <translation>%1 bittet die anderen um ihre Stimmen, sobald die eigene auf der Platte steht.</translation>
    </message>
    <message>
        <source>waits for its disk before asking for votes</source>
        <translation>wartet mit der Bitte um Stimmen auf seine Platte</translation>
    </message>
    <message>
        <source>%1 asks %7 for their votes; its log is empty.</source>
        <translation>%1 bittet %7 um die Stimme; das eigene Log ist leer.</translation>
    </message>
    <message>
        <source>asks %7 for votes</source>
        <translation>bittet %7 um die Stimme</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: %2 asks for term %3, and %1 is in term %4.</source>
        <translation>%1 verweigert %2 die Stimme: %2 fragt für Term %3, aber %1 ist schon in Term %4.</translation>
    </message>
    <message>
        <source>denies %2: term %3 is over</source>
        <translation>stimmt nicht für %2: Term %3 ist vorbei</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: in term %4 it has voted for itself.</source>
        <translation>%1 verweigert %2 die Stimme: In Term %4 hat %1 schon für sich selbst gestimmt.</translation>
    </message>
    <message>
        <source>denies %2: voted for itself</source>
        <translation>stimmt nicht für %2: hat für sich selbst gestimmt</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: in term %4 it has voted for %3.</source>
        <translation>%1 verweigert %2 die Stimme: In Term %4 hat %1 schon für %3 gestimmt.</translation>
    </message>
    <message>
        <source>denies %2: voted for %3</source>
        <translation>stimmt nicht für %2: hat für %3 gestimmt</translation>
    </message>
    <message>
        <source>denies %2: its own log is more up to date</source>
        <translation>stimmt nicht für %2: das eigene Log ist aktueller</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: both logs end with term %3, but %2&apos;s at index %4 and its own at index %6.</source>
        <translation>%1 verweigert %2 die Stimme: Beide Logs enden mit Term %3, aber das von %2 bei Index %4 und das eigene bei Index %6.</translation>
    </message>
    <message>
        <source>votes for %2</source>
        <translation>stimmt für %2</translation>
    </message>
    <message>
        <source>votes for %2, as before</source>
        <translation>stimmt für %2, wie zuvor</translation>
    </message>
    <message>
        <source>%1 receives %2&apos;s vote and has %3 of the %4 that it needs from the new voters, and %5 of the %6 from the old ones.</source>
        <translation>%1 erhält die Stimme von %2 und hat %3 von %4 nötigen Stimmen der neuen Wähler und %5 von %6 der alten.</translation>
    </message>
    <message>
        <source>receives %2&apos;s vote, %3 of %4 and %5 of %6 needed</source>
        <translation>erhält von %2 die Stimme: %3 von %4 und %5 von %6 nötigen</translation>
    </message>
    <message>
        <source>%1 receives %2&apos;s vote and has %3 of the %4 that it needs.</source>
        <translation>%1 erhält die Stimme von %2 und hat %3 von %4 nötigen Stimmen.</translation>
    </message>
    <message>
        <source>receives %2&apos;s vote, %3 of %4 needed</source>
        <translation>erhält von %2 die Stimme: %3 von %4 nötigen</translation>
    </message>
    <message>
        <source>%1 is denied %2&apos;s vote and has %3 of the %4 that it needs from the new voters, and %5 of the %6 from the old ones.</source>
        <translation>%1 erhält die Stimme von %2 nicht und hat %3 von %4 nötigen Stimmen der neuen Wähler und %5 von %6 der alten.</translation>
    </message>
    <message>
        <source>is denied %2&apos;s vote, %3 of %4 and %5 of %6 needed</source>
        <translation>erhält von %2 keine Stimme: %3 von %4 und %5 von %6 nötigen</translation>
    </message>
    <message>
        <source>%1 is denied %2&apos;s vote and has %3 of the %4 that it needs.</source>
        <translation>%1 erhält die Stimme von %2 nicht und hat %3 von %4 nötigen Stimmen.</translation>
    </message>
    <message>
        <source>is denied %2&apos;s vote, %3 of %4 needed</source>
        <translation>erhält von %2 keine Stimme: %3 von %4 nötigen</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: it is no longer a candidate.</source>
        <translation>%1 ignoriert die Antwort von %2: %1 ist kein Kandidat mehr.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s answer: it is not a candidate</source>
        <translation>ignoriert die Antwort von %2: ist kein Kandidat</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer: its election in term %3 is over.</source>
        <translation>%1 ignoriert die Antwort von %2: Die eigene Wahl in Term %3 ist vorbei.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s answer: that election is over</source>
        <translation>ignoriert die Antwort von %2: Wahl vorbei</translation>
    </message>
    <message>
        <source>becomes leader of term %3</source>
        <translation>wird Leader in Term %3</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %3: it has the votes of %4 of the %7 new voters and of %5 of the %6 old ones, a majority of both.</source>
        <translation>%1 wird Leader in Term %3: Für ihn haben %4 von %7 neuen und %5 von %6 alten Wählern gestimmt, jeweils eine Mehrheit.</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %3: it is the only voter.</source>
        <translation>%1 wird Leader in Term %3: Er ist der einzige Wähler.</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %3: it has the votes of %4 of the %7 voters, a majority.</source>
        <translation>%1 wird Leader in Term %3: Für ihn haben %4 von %7 Wählern gestimmt, eine Mehrheit.</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s RequestVote for term %3: %1 leads.</source>
        <translation>%1 ignoriert %2, der um die Stimme für Term %3 bittet: %1 ist selbst Leader.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s RequestVote: it leads</source>
        <translation>ignoriert RequestVote von %2: ist selbst Leader</translation>
    </message>
    <message>
        <source>ignores %2&apos;s RequestVote: it heard from a leader</source>
        <translation>ignoriert RequestVote von %2: hat von einem Leader gehört</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s RequestVote for term %3: it heard from the leader %4 only %5 ms ago, less than the shortest election timeout, %6 ms.</source>
        <translation>%1 ignoriert %2, der um die Stimme für Term %3 bittet: %1 hat erst vor %5 ms vom Leader %4 gehört, und ein Wahl-Timeout dauert mindestens %6 ms.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s RequestVote: it hears from %4</source>
        <translation>ignoriert RequestVote von %2: hört von %4</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: it leads.</source>
        <translation>%1 ignoriert den Wahl-Timeout: %1 ist selbst Leader.</translation>
    </message>
    <message>
        <source>ignores the timeout: it leads</source>
        <translation>ignoriert den Timeout: ist selbst Leader</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: it has not applied its snapshot yet.</source>
        <translation>%1 ignoriert den Wahl-Timeout: %1 hat seinen Snapshot noch nicht angewendet.</translation>
    </message>
    <message>
        <source>ignores the timeout: snapshot not applied</source>
        <translation>ignoriert den Timeout: sein Snapshot steht noch aus</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: it has not applied a configuration that is committed.</source>
        <translation>%1 ignoriert den Wahl-Timeout: %1 hat eine committete Konfiguration noch nicht angewendet.</translation>
    </message>
    <message>
        <source>ignores the timeout: configuration not applied</source>
        <translation>ignoriert den Timeout: seine Konfiguration steht noch aus</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: it does not campaign, because it is not a voter in its own configuration.</source>
        <translation>%1 ignoriert den Wahl-Timeout: %1 kandidiert nicht, denn nach der eigenen Konfiguration ist er nicht stimmberechtigt.</translation>
    </message>
    <message>
        <source>ignores the timeout: it is not a voter</source>
        <translation>ignoriert den Timeout: ist nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>%1 knows where %3&apos;s log agrees: from now on up to %4 AppendEntries with entries may be in flight to it.</source>
        <translation>%1 weiß, bis wohin das Log von %3 mit dem eigenen übereinstimmt: Ab jetzt dürfen bis zu %4 AppendEntries mit Einträgen dorthin unterwegs sein.</translation>
    </message>
    <message>
        <source>opens the pipeline to %3</source>
        <translation>öffnet die Pipeline zu %3</translation>
    </message>
    <message>
        <source>%1 moves nextIndex[%3] back from %5 to %6: %3 refused at index %4, so an earlier message was lost or overtaken. It sends one message at a time until one succeeds.</source>
        <translation>%1 setzt nextIndex[%3] von %5 auf %6 zurück: %3 hat bei Index %4 abgelehnt, also ging davor etwas verloren oder wurde überholt. Bis eine Nachricht Erfolg hat, sendet %1 immer nur eine auf einmal.</translation>
    </message>
    <message>
        <source>moves nextIndex[%3] back to %6</source>
        <translation>setzt nextIndex[%3] auf %6 zurück</translation>
    </message>
    <message>
        <source>%1 sends index %4 while its own disk is still writing it; its own copy counts once it is durable.</source>
        <translation>%1 sendet Index %4, während die eigene Platte noch daran schreibt; die eigene Kopie zählt erst, wenn sie dauerhaft ist.</translation>
    </message>
    <message>
        <source>%1 sends the entries from index %3 to %4 while its own disk is still writing them; its own copies count once they are durable.</source>
        <translation>%1 sendet Index %3 bis %4, während die eigene Platte noch daran schreibt; die eigenen Kopien zählen erst, wenn sie dauerhaft sind.</translation>
    </message>
    <message>
        <source>sends before its own write is done</source>
        <translation>sendet, bevor die eigene Platte fertig ist</translation>
    </message>
    <message>
        <source>%1&apos;s disk is still writing: new writes are batched into the next one.</source>
        <translation>Die Platte von %1 schreibt noch: Was inzwischen dazukommt, sammelt sich und wird danach auf einmal geschrieben.</translation>
    </message>
    <message>
        <source>batches its next write</source>
        <translation>sammelt für den nächsten Schreibvorgang</translation>
    </message>
    <message>
        <source>%1 refuses the command for now: %3 entries of its term are not committed yet, and no more than %4 may be.</source>
        <translation>%1 lehnt den Befehl vorerst ab: %3 Einträge aus dem eigenen Term sind noch nicht committet, und mehr als %4 dürfen es nicht sein.</translation>
    </message>
    <message>
        <source>refuses: %3 entries are uncommitted</source>
        <translation>lehnt ab: %3 Einträge nicht committet</translation>
    </message>
    <message>
        <source>%1 leaves the election to servers of priority %4 or higher: its own is %3. When its timer runs out again without a leader, those of priority %5 may campaign.</source>
        <translation>%1 überlässt die Wahl den Servern mit Priorität %4 oder höher: Die eigene ist %3. Läuft der Wahltimer noch einmal ohne Leader ab, dürfen auch die mit Priorität %5 kandidieren.</translation>
    </message>
    <message>
        <source>leaves the election to priority %4</source>
        <translation>lässt Priorität %4 bei der Wahl den Vortritt</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s heartbeat: %1&apos;s snapshot covers prevLogIndex %7; what is committed is the same in both logs.</source>
        <translation>%1 nimmt den Heartbeat von %2 an: Er beginnt bei Index %7, den der Snapshot von %1 abdeckt; was committet ist, ist in beiden Logs gleich.</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries: %1&apos;s snapshot covers prevLogIndex %7; what is committed is the same in both logs. They agree up to index %3.</source>
        <translation>%1 nimmt AppendEntries von %2 an: Die Nachricht beginnt bei Index %7, den der Snapshot von %1 abdeckt; was committet ist, ist in beiden Logs gleich. Die Logs stimmen bis Index %3 überein.</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s heartbeat: its snapshot matches at its end, index %7, term %8.</source>
        <translation>%1 nimmt den Heartbeat von %2 an: Auch der eigene Snapshot endet bei Index %7 mit Term %8.</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries: its snapshot matches at its end, index %7, term %8; now the logs agree up to index %3.</source>
        <translation>%1 nimmt AppendEntries von %2 an: Auch der eigene Snapshot endet bei Index %7 mit Term %8; jetzt stimmen die Logs bis Index %3 überein.</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s heartbeat: prevLogIndex is 0, where all logs agree.</source>
        <translation>%1 nimmt den Heartbeat von %2 an: Er beginnt bei Index 0, wo alle Logs übereinstimmen.</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries: prevLogIndex is 0, where all logs agree; now they agree up to index %3.</source>
        <translation>%1 nimmt AppendEntries von %2 an: Die Nachricht beginnt bei Index 0, wo alle Logs übereinstimmen; jetzt stimmen sie bis Index %3 überein.</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s heartbeat: its log matches at index %7, term %8.</source>
        <translation>%1 nimmt den Heartbeat von %2 an: Auch der eigene Eintrag bei Index %7 stammt aus Term %8.</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries: its log matches at index %7, term %8; now the logs agree up to index %3.</source>
        <translation>%1 nimmt AppendEntries von %2 an: Auch der eigene Eintrag bei Index %7 stammt aus Term %8; jetzt stimmen die Logs bis Index %3 überein.</translation>
    </message>
    <message>
        <source>refuses: term %3 is over</source>
        <translation>lehnt ab: Term %3 ist vorbei</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it leads term %4 itself; two leaders in one term break Election Safety.</source>
        <translation>%1 lehnt AppendEntries von %2 ab: %1 ist selbst Leader in Term %4; zwei Leader in einem Term verletzen Election Safety.</translation>
    </message>
    <message>
        <source>refuses: it leads term %4 itself</source>
        <translation>lehnt ab: ist selbst Leader in Term %4</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it has no entry at index %3 with term %4; its log ends at index %5.</source>
        <translation>%1 lehnt AppendEntries von %2 ab: %1 hat bei Index %3 keinen Eintrag aus Term %4; das eigene Log endet bei Index %5.</translation>
    </message>
    <message>
        <source>refuses: no entry at index %3</source>
        <translation>lehnt ab: kein Eintrag bei Index %3</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it has no entry at index %3 with term %4; its own entry there has term %5.</source>
        <translation>%1 lehnt AppendEntries von %2 ab: %1 hat bei Index %3 keinen Eintrag aus Term %4; der eigene Eintrag dort stammt aus Term %5.</translation>
    </message>
    <message>
        <source>refuses: no match at index %3</source>
        <translation>lehnt ab: keine Übereinstimmung bei Index %3</translation>
    </message>
    <message>
        <source>%1 tells %2 that the logs have no entry in common.</source>
        <translation>%1 meldet %2, dass die Logs in keinem Eintrag übereinstimmen.</translation>
    </message>
    <message>
        <source>says that no entry matches</source>
        <translation>meldet, dass kein Eintrag übereinstimmt</translation>
    </message>
    <message>
        <source>%1 tells %2 that the logs can agree at most up to index %3, its entry of term %4.</source>
        <translation>%1 meldet %2, dass die Logs höchstens bis Index %3 übereinstimmen können; der eigene Eintrag dort stammt aus Term %4.</translation>
    </message>
    <message>
        <source>names index %3, term %4</source>
        <translation>nennt Index %3, Term %4</translation>
    </message>
    <message>
        <source>accepts the heartbeat, matches to index %3</source>
        <translation>nimmt den Heartbeat an, Logs gleich bis Index %3</translation>
    </message>
    <message>
        <source>accepts, matches to index %3</source>
        <translation>nimmt an, Logs gleich bis Index %3</translation>
    </message>
    <message>
        <source>deletes its entry at index %3</source>
        <translation>löscht seinen Eintrag mit Index %3</translation>
    </message>
    <message>
        <source>%1 deletes its entries from index %3 to %4: at index %3 it has term %5, and %2 has term %6.</source>
        <translation>%1 löscht seine Einträge von Index %3 bis %4: Der mit Index %3 stammt aus Term %5, der Eintrag von %2 dort aus Term %6.</translation>
    </message>
    <message>
        <source>deletes its entries %3 to %4</source>
        <translation>löscht seine Einträge %3 bis %4</translation>
    </message>
    <message>
        <source>%1 appends %7 at index %3, an entry of term %8.</source>
        <translation>%1 hängt %7 bei Index %3 an, als Eintrag aus Term %8.</translation>
    </message>
    <message>
        <source>appends %7 at index %3</source>
        <translation>hängt %7 bei Index %3 an</translation>
    </message>
    <message>
        <source>%1 appends the entries from index %3 to %4.</source>
        <translation>%1 hängt die Einträge von Index %3 bis %4 an.</translation>
    </message>
    <message>
        <source>appends entries %3 to %4</source>
        <translation>hängt die Einträge %3 bis %4 an</translation>
    </message>
    <message>
        <source>%1 needs no entry at index %3: its snapshot covers it.</source>
        <translation>%1 braucht den Eintrag bei Index %3 nicht: Sein Snapshot deckt ihn ab.</translation>
    </message>
    <message>
        <source>has index %3 in its snapshot</source>
        <translation>hat Index %3 im Snapshot</translation>
    </message>
    <message>
        <source>%1 needs no entries from index %3 to %4: its snapshot covers them.</source>
        <translation>%1 braucht die Einträge von Index %3 bis %4 nicht: Sein Snapshot deckt sie ab.</translation>
    </message>
    <message>
        <source>has entries %3 to %4 in its snapshot</source>
        <translation>hat die Einträge %3 bis %4 im Snapshot</translation>
    </message>
    <message>
        <source>%1 needs no entries from index %3 to %4: its snapshot covers them up to index %5, and it already has the others.</source>
        <translation>%1 braucht die Einträge von Index %3 bis %4 nicht: Bis Index %5 deckt sein Snapshot sie ab, und die übrigen hat er schon.</translation>
    </message>
    <message>
        <source>already has entries %3 to %4</source>
        <translation>hat die Einträge %3 bis %4 schon</translation>
    </message>
    <message>
        <source>%1 already has the entry at index %3 and keeps it.</source>
        <translation>%1 hat den Eintrag bei Index %3 schon und behält ihn.</translation>
    </message>
    <message>
        <source>already has index %3</source>
        <translation>hat Index %3 schon</translation>
    </message>
    <message>
        <source>%1 already has the entries from index %3 to %4 and keeps them.</source>
        <translation>%1 hat die Einträge von Index %3 bis %4 schon und behält sie.</translation>
    </message>
    <message>
        <source>%1 raises its commitIndex to %4: %2 has committed up to there.</source>
        <translation>%1 erhöht seinen commitIndex auf %4: %2 hat bis dorthin committet.</translation>
    </message>
    <message>
        <source>%1 raises its commitIndex to %4: %2 has committed up to index %5, but this message confirms the log only up to index %4.</source>
        <translation>%1 erhöht seinen commitIndex auf %4: %2 hat bis Index %5 committet, aber diese Nachricht bürgt nur für Einträge bis Index %4.</translation>
    </message>
    <message>
        <source>commits up to index %4</source>
        <translation>committet bis Index %4</translation>
    </message>
    <message>
        <source>%1 appends a no-op at index %3, an entry of its own term %4 that can commit all before it.</source>
        <translation>%1 hängt bei Index %3 ein No-op an: Mit diesem Eintrag seines eigenen Terms %4 kann er alles davor committen.</translation>
    </message>
    <message>
        <source>appends a no-op at index %3</source>
        <translation>hängt bei Index %3 ein No-op an</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s %7: it does not lead term %4.</source>
        <translation>%1 ignoriert %7 von %2: %1 ist in Term %4 nicht Leader.</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s %7: it is of term %3, and %1 is in term %4.</source>
        <translation>%1 ignoriert %7 von %2: Die Nachricht stammt aus Term %3, und %1 ist in Term %4.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s late reply</source>
        <translation>ignoriert die verspätete Antwort von %2</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s late refusal at index %3: nextIndex[%2] is %4 by now.</source>
        <translation>%1 ignoriert die verspätete Ablehnung von %2 bei Index %3: nextIndex[%2] ist inzwischen %4.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s late refusal</source>
        <translation>ignoriert die verspätete Ablehnung von %2</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s refusal: %2 leads term %7 itself; two leaders in one term break Election Safety.</source>
        <translation>%1 ignoriert die Ablehnung von %2: %2 ist selbst Leader in Term %7; zwei Leader in einem Term verletzen Election Safety.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s refusal: %2 leads, too</source>
        <translation>ignoriert die Ablehnung von %2: %2 ist auch Leader</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s refusal at index %3: %2 acknowledged that entry in this term, so %1 does not send it again. But %2 has lost it since; a server that lost its disk may rejoin only as a new one.</source>
        <translation>%1 ignoriert die Ablehnung von %2 bei Index %3: %2 hat diesen Eintrag in diesem Term bestätigt, also sendet %1 ihn nicht noch einmal. Aber %2 hat ihn seitdem verloren; ein Server, der seine Platte verloren hat, darf nur als neuer Server zurückkommen.</translation>
    </message>
    <message>
        <source>counts on an entry that %2 has lost</source>
        <translation>zählt auf einen Eintrag, den %2 verloren hat</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s late refusal at index %3: it knows by now that the logs agree up to index %4.</source>
        <translation>%1 ignoriert die verspätete Ablehnung von %2 bei Index %3: %1 weiß inzwischen, dass die Logs bis Index %4 übereinstimmen.</translation>
    </message>
    <message>
        <source>raises matchIndex[%3] to %5</source>
        <translation>erhöht matchIndex[%3] auf %5</translation>
    </message>
    <message>
        <source>%1 learns nothing new from %3&apos;s success: matchIndex[%3] stays %4.</source>
        <translation>%1 erfährt aus der Erfolgsmeldung von %3 nichts Neues: matchIndex[%3] bleibt %4.</translation>
    </message>
    <message>
        <source>learns nothing new from %3</source>
        <translation>erfährt von %3 nichts Neues</translation>
    </message>
    <message>
        <source>%1 steps nextIndex[%3] back from %4 to %5 and tries again: %3&apos;s log does not match at index %5.</source>
        <translation>%1 geht mit nextIndex[%3] von %4 auf %5 zurück und versucht es erneut: Das Log von %3 stimmt bei Index %5 nicht überein.</translation>
    </message>
    <message>
        <source>steps nextIndex[%3] back to %5</source>
        <translation>geht mit nextIndex[%3] auf %5 zurück</translation>
    </message>
    <message>
        <source>%1 moves nextIndex[%3] back from %4 to %5 at once and tries again: %3&apos;s refusal says that no entry of its log can agree.</source>
        <translation>%1 springt mit nextIndex[%3] sofort von %4 auf %5 zurück und versucht es erneut: Laut der Ablehnung kann im Log von %3 kein Eintrag übereinstimmen.</translation>
    </message>
    <message>
        <source>%1 moves nextIndex[%3] back from %4 to %5 at once and tries again: %3&apos;s refusal says that the logs can agree in term %6 at most.</source>
        <translation>%1 springt mit nextIndex[%3] sofort von %4 auf %5 zurück und versucht es erneut: Laut der Ablehnung von %3 können die Logs höchstens bis Term %6 übereinstimmen.</translation>
    </message>
    <message>
        <source>moves nextIndex[%3] back to %5</source>
        <translation>springt mit nextIndex[%3] auf %5 zurück</translation>
    </message>
    <message>
        <source>%1 commits up to index %4: %7 of the %8 new voters and %5 of the %6 old ones hold that entry, a majority of both.</source>
        <translation>%1 committet bis Index %4: %7 von %8 neuen und %5 von %6 alten Wählern haben diesen Eintrag, jeweils eine Mehrheit.</translation>
    </message>
    <message>
        <source>%1 commits up to index %4: it is the only voter, and the entry is on disk.</source>
        <translation>%1 committet bis Index %4: Er ist der einzige Wähler, und der Eintrag steht auf der Platte.</translation>
    </message>
    <message>
        <source>%1 commits up to index %4: %7 of the %8 voters hold that entry, and it is of its own term %9.</source>
        <translation>%1 committet bis Index %4: %7 von %8 Wählern haben diesen Eintrag, und er stammt aus dem eigenen Term %9.</translation>
    </message>
    <message>
        <source>%1 does not commit index %3, although a majority holds it: that entry is of term %4, and %1 counts only entries of its own term %5.</source>
        <translation>%1 committet Index %3 nicht, obwohl eine Mehrheit den Eintrag hat: Er stammt aus Term %4, und %1 zählt nur Einträge aus dem eigenen Term %5.</translation>
    </message>
    <message>
        <source>does not commit index %3 by counting replicas</source>
        <translation>committet Index %3 nicht durch Zählen</translation>
    </message>
    <message>
        <source>%1 leads term %3 and sends no heartbeat: it is alone.</source>
        <translation>%1 ist der einzige Server, Leader in Term %3, und sendet keinen Heartbeat.</translation>
    </message>
    <message>
        <source>sends no heartbeat: it is alone</source>
        <translation>sendet keinen Heartbeat: ist allein</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to the others once its last write is on disk.</source>
        <translation>%1 sendet AppendEntries an die anderen, sobald sein letzter Schreibvorgang beendet ist.</translation>
    </message>
    <message>
        <source>waits for its disk, then sends AppendEntries</source>
        <translation>wartet mit AppendEntries auf seine Platte</translation>
    </message>
    <message>
        <source>sends heartbeats to %7</source>
        <translation>sendet Heartbeats an %7</translation>
    </message>
    <message>
        <source>sends AppendEntries to %7</source>
        <translation>sendet AppendEntries an %7</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to %7: its heartbeat timer ran out, and it does not know yet that all logs hold all entries.</source>
        <translation>%1 sendet AppendEntries an %7: Sein Heartbeat-Timer ist abgelaufen, und er weiß noch nicht, ob alle Logs alle Einträge enthalten.</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to %7: its heartbeat was triggered.</source>
        <translation>%1 sendet AppendEntries an %7: Sein Heartbeat-Timer wurde von Hand ausgelöst.</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to %7 at once to show that it leads term %3.</source>
        <translation>%1 sendet sofort AppendEntries an %7 und zeigt damit, dass er Term %3 führt.</translation>
    </message>
    <message>
        <source>%1 sends no heartbeat: it does not lead.</source>
        <translation>%1 sendet keinen Heartbeat: Er ist nicht Leader.</translation>
    </message>
    <message>
        <source>sends no heartbeat: it does not lead</source>
        <translation>sendet keinen Heartbeat: ist nicht Leader</translation>
    </message>
    <message>
        <source>%1 sends the entries from index %4 on once they are on disk.</source>
        <translation>%1 sendet die Einträge ab Index %4, sobald sie auf der Platte stehen.</translation>
    </message>
    <message>
        <source>waits for its disk, then sends index %4</source>
        <translation>wartet mit Index %4 auf seine Platte</translation>
    </message>
    <message>
        <source>%1 sends AppendEntries to %7, each from its nextIndex.</source>
        <translation>%1 sendet AppendEntries an %7, jeweils ab dem nextIndex des Empfängers.</translation>
    </message>
    <message>
        <source>%1 sends %7 the entry at index %4, which %7 is not known to hold.</source>
        <translation>%1 sendet den Eintrag bei Index %4 an %7: Ob er dort schon im Log steht, ist nicht bekannt.</translation>
    </message>
    <message>
        <source>%1 sends %7 the entries from index %4 to %5, which %7 is not known to hold.</source>
        <translation>%1 sendet die Einträge von Index %4 bis %5 an %7: Ob sie dort schon im Log stehen, ist nicht bekannt.</translation>
    </message>
    <message>
        <source>%1 resends what has not been answered yet; its log ends at index %3.</source>
        <translation>%1 wiederholt, was noch nicht beantwortet ist; sein Log endet bei Index %3.</translation>
    </message>
    <message>
        <source>resends what was not answered</source>
        <translation>wiederholt, was nicht beantwortet ist</translation>
    </message>
    <message>
        <source>%1 appends a client&apos;s %7 at index %3 as an entry of its term %4.</source>
        <translation>%1 hängt den Befehl %7 eines Clients bei Index %3 an, als Eintrag seines Terms %4.</translation>
    </message>
    <message>
        <source>%1 refuses a client&apos;s %7: it does not lead and knows no leader.</source>
        <translation>%1 lehnt %7 von einem Client ab: %1 ist nicht Leader und kennt auch keinen.</translation>
    </message>
    <message>
        <source>refuses %7: it knows no leader</source>
        <translation>lehnt %7 ab: kennt keinen Leader</translation>
    </message>
    <message>
        <source>%1 refuses a client&apos;s %7: it does not lead; the leader it knows is %3.</source>
        <translation>%1 lehnt %7 von einem Client ab: %1 ist nicht Leader; als Leader kennt er %3.</translation>
    </message>
    <message>
        <source>refuses %7: %3 leads</source>
        <translation>lehnt %7 ab: Leader ist %3</translation>
    </message>
    <message>
        <source>%1 applies its entry at index %3: it is committed.</source>
        <translation>%1 wendet seinen Eintrag bei Index %3 an: Er ist committet.</translation>
    </message>
    <message>
        <source>applies entry %3</source>
        <translation>wendet Eintrag %3 an</translation>
    </message>
    <message>
        <source>%1 applies %7, its entry at index %3: it is committed.</source>
        <translation>%1 wendet seinen Eintrag bei Index %3 an (%7): Er ist committet.</translation>
    </message>
    <message>
        <source>applies %7</source>
        <translation>wendet %7 an</translation>
    </message>
    <message>
        <source>%1 applies its entries from index %3 to %4, in order: they are committed.</source>
        <translation>%1 wendet seine Einträge von Index %3 bis %4 der Reihe nach an: Sie sind committet.</translation>
    </message>
    <message>
        <source>applies entries %3 to %4</source>
        <translation>wendet die Einträge %3 bis %4 an</translation>
    </message>
    <message>
        <source>%1 steps down in term %3 and becomes a follower: it has not heard for %4 ms from a majority, which may have another leader by now.</source>
        <translation>%1 tritt als Leader von Term %3 zurück und wird Follower: Seit %4 ms hat er von keiner Mehrheit gehört; die Mehrheit hat vielleicht schon einen anderen Leader.</translation>
    </message>
    <message>
        <source>steps down: it hears no majority</source>
        <translation>tritt zurück: hört von keiner Mehrheit</translation>
    </message>
    <message>
        <source>refuses to change the configuration</source>
        <translation>lehnt die Änderung der Konfiguration ab</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: an earlier change is not applied yet.</source>
        <translation>%1 lehnt die Änderung der Konfiguration ab: Eine frühere Änderung ist noch nicht angewendet.</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: an earlier change is not committed yet.</source>
        <translation>%1 lehnt die Änderung der Konfiguration ab: Eine frühere Änderung ist noch nicht committet.</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: it has not committed an entry of its own term yet.</source>
        <translation>%1 lehnt die Änderung der Konfiguration ab: Er hat noch keinen Eintrag seines eigenen Terms committet.</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: more than one voter would change at once.</source>
        <translation>%1 lehnt die Änderung der Konfiguration ab: Sie beträfe mehr als einen Wähler auf einmal.</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: it would have no voters.</source>
        <translation>%1 lehnt die Änderung der Konfiguration ab: Niemand wäre stimmberechtigt.</translation>
    </message>
    <message>
        <source>%1 keeps the configuration: it is as requested.</source>
        <translation>%1 lässt die Konfiguration, wie sie ist: Sie ist schon wie gewünscht.</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: its disk is full.</source>
        <translation>%1 lehnt die Änderung der Konfiguration ab: Seine Platte ist voll.</translation>
    </message>
    <message>
        <source>%1 refuses to leave a joint configuration: it is not in one.</source>
        <translation>%1 lehnt es ab, eine gemeinsame Konfiguration zu verlassen: Er ist in keiner.</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: it is transferring its leadership.</source>
        <translation>%1 lehnt die Änderung der Konfiguration ab: Er übergibt gerade die Führung.</translation>
    </message>
    <message>
        <source>%1 refuses to change the configuration: it does not lead.</source>
        <translation>%1 lehnt die Änderung der Konfiguration ab: Er ist nicht Leader.</translation>
    </message>
    <message>
        <source>%1 lets the new servers catch up to index %4 before they vote.</source>
        <translation>%1 lässt die neuen Server bis Index %4 aufholen, bevor sie stimmberechtigt werden.</translation>
    </message>
    <message>
        <source>lets new servers catch up to index %4</source>
        <translation>lässt neue Server bis Index %4 aufholen</translation>
    </message>
    <message>
        <source>%1 finds that the new servers have caught up to index %4, in round %3.</source>
        <translation>%1 stellt fest, dass die neuen Server in Runde %3 bis Index %4 aufgeholt haben.</translation>
    </message>
    <message>
        <source>new servers have caught up</source>
        <translation>sieht, dass neue Server aufgeholt haben</translation>
    </message>
    <message>
        <source>%1 gives up the configuration change: after round %3, which took %4 ms, the new servers still lag. Those that joined for it leave again.</source>
        <translation>%1 bricht die Änderung der Konfiguration ab: Nach Runde %3, die %4 ms gedauert hat, liegen die neuen Server immer noch zurück. Wer eigens dafür dazukam, scheidet wieder aus.</translation>
    </message>
    <message>
        <source>%1 gives up the configuration change: after round %3, which took %4 ms, the new servers still lag. They remain learners.</source>
        <translation>%1 bricht die Änderung der Konfiguration ab: Nach Runde %3, die %4 ms gedauert hat, liegen die neuen Server immer noch zurück. Sie bleiben Learner wie zuvor.</translation>
    </message>
    <message>
        <source>gives up the change</source>
        <translation>bricht die Änderung ab</translation>
    </message>
    <message>
        <source>enters the configuration %7</source>
        <translation>führt die Konfiguration %7 ein</translation>
    </message>
    <message>
        <source>%1 appends the joint configuration %7 at index %3; from now on it needs a majority on both sides, until told to leave it.</source>
        <translation>%1 hängt die gemeinsame Konfiguration %7 bei Index %3 an; ab jetzt braucht er auf beiden Seiten eine Mehrheit, bis jemand verlangt, diese Konfiguration zu verlassen.</translation>
    </message>
    <message>
        <source>%1 appends the joint configuration %7 at index %3; from now on it needs a majority on both sides.</source>
        <translation>%1 hängt die gemeinsame Konfiguration %7 bei Index %3 an; ab jetzt braucht er auf beiden Seiten eine Mehrheit.</translation>
    </message>
    <message>
        <source>enters the joint configuration %7</source>
        <translation>führt die gemeinsame Konfiguration %7 ein</translation>
    </message>
    <message>
        <source>For %1 the configuration at index %3 is in force: %7.</source>
        <translation>Für %1 gilt die Konfiguration bei Index %3: %7.</translation>
    </message>
    <message>
        <source>has the configuration %7</source>
        <translation>hat die Konfiguration %7</translation>
    </message>
    <message>
        <source>%1 deletes the configuration at index %3; the one at index %4 is in force again.</source>
        <translation>%1 löscht die Konfiguration bei Index %3; jetzt gilt wieder die von Index %4.</translation>
    </message>
    <message>
        <source>goes back to the configuration at index %4</source>
        <translation>kehrt zur Konfiguration von Index %4 zurück</translation>
    </message>
    <message>
        <source>%1 steps down in term %3: the configuration at index %4, in which it is not a voter, is committed.</source>
        <translation>%1 tritt als Leader von Term %3 zurück: Die Konfiguration bei Index %4, in der er nicht stimmberechtigt ist, ist committet.</translation>
    </message>
    <message>
        <source>steps down: it is no longer a voter</source>
        <translation>tritt zurück: ist nicht mehr stimmberechtigt</translation>
    </message>
    <message>
        <source>ignores %2&apos;s answer from before it rejoined</source>
        <translation>ignoriert eine Antwort von %2 aus einem früheren Leben</translation>
    </message>
    <message>
        <source>%1 appends the configuration %7 at index %3; it is in force once it is applied.</source>
        <translation>%1 hängt die Konfiguration %7 bei Index %3 an; sie gilt, sobald sie angewendet ist.</translation>
    </message>
    <message>
        <source>proposes the configuration %7</source>
        <translation>schlägt die Konfiguration %7 vor</translation>
    </message>
    <message>
        <source>%1 appends the joint configuration %7 at index %3; once it is applied, %1 needs a majority on both sides, until told to leave it.</source>
        <translation>%1 hängt die gemeinsame Konfiguration %7 bei Index %3 an; sobald sie angewendet ist, braucht %1 auf beiden Seiten eine Mehrheit, bis jemand verlangt, diese Konfiguration zu verlassen.</translation>
    </message>
    <message>
        <source>%1 appends the joint configuration %7 at index %3; once it is applied, %1 needs a majority on both sides.</source>
        <translation>%1 hängt die gemeinsame Konfiguration %7 bei Index %3 an; sobald sie angewendet ist, braucht %1 auf beiden Seiten eine Mehrheit.</translation>
    </message>
    <message>
        <source>proposes the joint configuration %7</source>
        <translation>schlägt die gemeinsame Konfiguration %7 vor</translation>
    </message>
    <message>
        <source>%1 has the configuration at index %3 in its log, %7; it is in force here once it is applied.</source>
        <translation>%1 hat die Konfiguration %7 bei Index %3 im Log; bei ihm gilt sie, sobald sie angewendet ist.</translation>
    </message>
    <message>
        <source>gets the configuration %7</source>
        <translation>erhält die Konfiguration %7</translation>
    </message>
    <message>
        <source>For %1 the configuration at index %3 is in force from now on: %7.</source>
        <translation>Für %1 gilt ab jetzt die Konfiguration bei Index %3: %7.</translation>
    </message>
    <message>
        <source>%1 deletes the configuration at index %3; the one at index %4 stays in force.</source>
        <translation>%1 löscht die Konfiguration bei Index %3; es gilt weiterhin die von Index %4.</translation>
    </message>
    <message>
        <source>drops the configuration at index %3</source>
        <translation>verwirft die Konfiguration bei Index %3</translation>
    </message>
    <message>
        <source>asks whether it could win term %3</source>
        <translation>fragt, ob er Term %3 gewinnen könnte</translation>
    </message>
    <message>
        <source>%1 asks whether it could win an election in term %3, and stays in term %7; pre-votes needed, including its own: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 fragt, ob er eine Wahl in Term %3 gewinnen könnte, und bleibt in Term %7; nötige Zusagen, die eigene mitgezählt: %4 von den neuen Wählern und %5 von den alten.</translation>
    </message>
    <message>
        <source>%1 would vote for %2 in term %3: it hears from no leader, and %2&apos;s log is at least as up to date as its own. This is not a vote yet.</source>
        <translation>%1 würde in Term %3 für %2 stimmen: %1 hört von keinem Leader, und das Log von %2 ist mindestens so aktuell wie das eigene. An seinem Zustand ändert %1 nichts.</translation>
    </message>
    <message>
        <source>would vote for %2</source>
        <translation>würde für %2 stimmen</translation>
    </message>
    <message>
        <source>%1 would not vote for %2, which asks for term %3: %1 is in term %4.</source>
        <translation>%1 würde nicht für %2 stimmen: %2 fragt für Term %3, und %1 ist in Term %4.</translation>
    </message>
    <message>
        <source>says no to %2: it is in term %4</source>
        <translation>sagt Nein zu %2: ist in Term %4</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: in term %4 it has voted for itself.</source>
        <translation>%1 würde nicht für %2 stimmen: In Term %4 hat %1 schon für sich selbst gestimmt.</translation>
    </message>
    <message>
        <source>says no to %2: voted for itself</source>
        <translation>sagt Nein zu %2: hat für sich selbst gestimmt</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: in term %4 it has voted for %3.</source>
        <translation>%1 würde nicht für %2 stimmen: In Term %4 hat %1 schon für %3 gestimmt.</translation>
    </message>
    <message>
        <source>says no to %2: voted for %3</source>
        <translation>sagt Nein zu %2: hat für %3 gestimmt</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: both logs end with term %3, but %2&apos;s at index %4 and its own at index %6.</source>
        <translation>%1 würde nicht für %2 stimmen: Beide Logs enden mit Term %3, aber das von %2 bei Index %4 und das eigene bei Index %6.</translation>
    </message>
    <message>
        <source>says no to %2: its own log is more up to date</source>
        <translation>sagt Nein zu %2: eigenes Log ist aktueller</translation>
    </message>
    <message>
        <source>%1 would not vote for %2 in term %3: %1 leads.</source>
        <translation>%1 würde in Term %3 nicht für %2 stimmen: %1 ist selbst Leader.</translation>
    </message>
    <message>
        <source>says no to %2: it leads</source>
        <translation>sagt Nein zu %2: ist selbst Leader</translation>
    </message>
    <message>
        <source>says no to %2: it heard from a leader</source>
        <translation>sagt Nein zu %2: hat von einem Leader gehört</translation>
    </message>
    <message>
        <source>%1 would not vote for %2 in term %3: it heard from the leader %4 only %5 ms ago, less than the shortest election timeout, %6 ms.</source>
        <translation>%1 würde in Term %3 nicht für %2 stimmen: Vom Leader %4 hat %1 erst vor %5 ms gehört, und selbst der kürzeste Wahl-Timeout dauert %6 ms.</translation>
    </message>
    <message>
        <source>says no to %2: it hears from %4</source>
        <translation>sagt Nein zu %2: hört von %4</translation>
    </message>
    <message>
        <source>%1 learns that %2 would vote for it and has %3 of the %4 pre-votes that it needs from the new voters, and %5 of the %6 from the old ones.</source>
        <translation>%1 erfährt, dass %2 für ihn stimmen würde, und hat %3 von %4 nötigen Zusagen der neuen Wähler und %5 von %6 der alten.</translation>
    </message>
    <message>
        <source>gets %2&apos;s pre-vote, %3 of %4 and %5 of %6 needed</source>
        <translation>bekommt von %2 eine Zusage: %3 von %4 und %5 von %6 nötigen</translation>
    </message>
    <message>
        <source>%1 learns that %2 would vote for it and has %3 of the %4 pre-votes that it needs.</source>
        <translation>%1 erfährt, dass %2 für ihn stimmen würde, und hat %3 von %4 nötigen Zusagen.</translation>
    </message>
    <message>
        <source>gets %2&apos;s pre-vote, %3 of %4 needed</source>
        <translation>bekommt von %2 eine Zusage: %3 von %4 nötigen</translation>
    </message>
    <message>
        <source>%1 learns that %2 would not vote for it and has %3 of the %4 pre-votes that it needs from the new voters, and %5 of the %6 from the old ones.</source>
        <translation>%1 erfährt, dass %2 nicht für ihn stimmen würde, und hat %3 von %4 nötigen Zusagen der neuen Wähler und %5 von %6 der alten.</translation>
    </message>
    <message>
        <source>is denied %2&apos;s pre-vote, %3 of %4 and %5 of %6 needed</source>
        <translation>bekommt von %2 keine Zusage: %3 von %4 und %5 von %6 nötigen</translation>
    </message>
    <message>
        <source>%1 learns that %2 would not vote for it and has %3 of the %4 pre-votes that it needs.</source>
        <translation>%1 erfährt, dass %2 nicht für ihn stimmen würde, und hat %3 von %4 nötigen Zusagen.</translation>
    </message>
    <message>
        <source>is denied %2&apos;s pre-vote, %3 of %4 needed</source>
        <translation>bekommt von %2 keine Zusage: %3 von %4 nötigen</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: a majority said that it would vote for it; votes needed: %4.</source>
        <translation>%1 startet eine Wahl in Term %3 und stimmt für sich selbst: Eine Mehrheit hat gesagt, dass sie für ihn stimmen würde; nötige Stimmen: %4.</translation>
    </message>
    <message>
        <source>reads under its lease</source>
        <translation>liest dank seiner Lease</translation>
    </message>
    <message>
        <source>%1 answers the read at once, though it has applied nothing yet, without asking what is committed.</source>
        <translation>%1 beantwortet die Leseanfrage sofort, obwohl er noch nichts angewendet hat, und fragt niemanden, was committet ist.</translation>
    </message>
    <message>
        <source>%1 answers the read at once from what it has applied, up to index %3, without asking whether that is up to date.</source>
        <translation>%1 beantwortet die Leseanfrage sofort mit dem, was er angewendet hat, bis Index %3, und fragt niemanden, ob das aktuell ist.</translation>
    </message>
    <message>
        <source>answers a read without asking</source>
        <translation>beantwortet eine Leseanfrage und fragt niemanden</translation>
    </message>
    <message>
        <source>%1 refuses a read: it knows no leader.</source>
        <translation>%1 nimmt die Leseanfrage nicht an: Er kennt keinen Leader.</translation>
    </message>
    <message>
        <source>refuses a read: it knows no leader</source>
        <translation>nimmt die Leseanfrage nicht an: kennt keinen Leader</translation>
    </message>
    <message>
        <source>%1 refuses a read: the leader it knows is %3.</source>
        <translation>%1 nimmt die Leseanfrage nicht an: Als Leader kennt er %3.</translation>
    </message>
    <message>
        <source>refuses a read: it knows %3 as leader</source>
        <translation>nimmt die Leseanfrage nicht an: kennt %3 als Leader</translation>
    </message>
    <message>
        <source>%1 gives %2 no read index: %2 asked in term %3, and %1 is in term %4.</source>
        <translation>%1 nennt %2 keinen Index, ab dem %2 lesen darf: %2 hat in Term %3 gefragt, und %1 ist in Term %4.</translation>
    </message>
    <message>
        <source>gives %2 no read index</source>
        <translation>nennt %2 keinen Index zum Lesen</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s ReadIndexReply: it already has the read index for that read.</source>
        <translation>%1 ignoriert ReadIndexReply von %2: %1 weiß schon, ab welchem Index er diese Leseanfrage beantworten darf.</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s ReadIndexReply: it leads now, and needs no other server&apos;s read index.</source>
        <translation>%1 ignoriert ReadIndexReply von %2: %1 ist inzwischen selbst Leader und fragt niemanden, ab welchem Index er lesen darf.</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s ReadIndexReply: that read has already ended.</source>
        <translation>%1 ignoriert ReadIndexReply von %2: Diese Leseanfrage ist schon beendet.</translation>
    </message>
    <message>
        <source>asks %3 again for the read index</source>
        <translation>fragt %3 erneut nach dem Index zum Lesen</translation>
    </message>
    <message>
        <source>asks %3 for the read index</source>
        <translation>fragt %3 nach dem Index zum Lesen</translation>
    </message>
    <message>
        <source>%1 gets the read index %3, which it has already applied.</source>
        <translation>%1 erfährt, dass er die Leseanfrage ab Index %3 beantworten darf, und bis dahin hat er schon alles angewendet.</translation>
    </message>
    <message>
        <source>may read at index %3</source>
        <translation>darf ab Index %3 lesen</translation>
    </message>
    <message>
        <source>%1 learns that it may answer the read once it has applied index %3; it has applied %4.</source>
        <translation>%1 erfährt, dass er die Leseanfrage beantworten darf, sobald er Index %3 angewendet hat; angewendet hat er erst bis Index %4.</translation>
    </message>
    <message>
        <source>may read once index %3 is applied</source>
        <translation>darf lesen, sobald Index %3 angewendet ist</translation>
    </message>
    <message>
        <source>%1 makes the read wait: until it has committed an entry of its own term %3, it does not know which entries are committed.</source>
        <translation>%1 lässt die Leseanfrage warten: Solange er keinen Eintrag seines eigenen Terms %3 committet hat, weiß er nicht, welche Einträge committet sind.</translation>
    </message>
    <message>
        <source>makes a read wait for its first commit</source>
        <translation>lässt eine Leseanfrage bis zu seinem ersten Commit warten</translation>
    </message>
    <message>
        <source>%1 notes its commitIndex %3 as the read index, and must confirm with a majority, in round %4, that it still leads.</source>
        <translation>%1 merkt sich für die Leseanfrage seinen commitIndex %3; in Runde %4 muss ihm eine Mehrheit bestätigen, dass er noch Leader ist.</translation>
    </message>
    <message>
        <source>notes the read index %3</source>
        <translation>merkt sich Index %3 für eine Leseanfrage</translation>
    </message>
    <message>
        <source>%1 begins round %3 of heartbeats, to check whether it still leads.</source>
        <translation>%1 beginnt Heartbeat-Runde %3, um zu erfahren, ob er noch Leader ist.</translation>
    </message>
    <message>
        <source>begins round %3</source>
        <translation>beginnt Runde %3</translation>
    </message>
    <message>
        <source>%1 has answers from a majority to round %3: it still led when the round began.</source>
        <translation>%1 hat von einer Mehrheit Antworten auf Runde %3: Als die Runde begann, war er noch Leader.</translation>
    </message>
    <message>
        <source>still led when round %3 began</source>
        <translation>war zu Beginn von Runde %3 noch Leader</translation>
    </message>
    <message>
        <source>answers a read</source>
        <translation>beantwortet eine Leseanfrage</translation>
    </message>
    <message>
        <source>%1 tells %3 that it may answer its read once index %4 is applied.</source>
        <translation>%1 erlaubt %3, die Leseanfrage zu beantworten, sobald Index %4 dort angewendet ist.</translation>
    </message>
    <message>
        <source>gives %3 the read index %4</source>
        <translation>lässt %3 ab Index %4 lesen</translation>
    </message>
    <message>
        <source>%1 drops its waiting reads (%3): another leader may have committed more.</source>
        <translation>%1 verwirft die wartenden Leseanfragen (%3): Ein anderer Leader hat vielleicht schon mehr committet.</translation>
    </message>
    <message>
        <source>drops its waiting reads</source>
        <translation>verwirft die wartenden Leseanfragen</translation>
    </message>
    <message>
        <source>%1 votes for nobody for another %4 ms, so not for %2 in term %3: before its restart, it may have confirmed a leader&apos;s lease.</source>
        <translation>%1 stimmt noch %4 ms lang für niemanden, also in Term %3 auch nicht für %2: Vor seinem Neustart hat er vielleicht einem Leader zu einer Lease verholfen.</translation>
    </message>
    <message>
        <source>does not vote so soon after its restart</source>
        <translation>stimmt so kurz nach dem Neustart nicht ab</translation>
    </message>
    <message>
        <source>%1 takes a snapshot of its state machine, %6 bytes, up to index %3 of term %4, and discards the entries that it covers: %5.</source>
        <translation>%1 erstellt einen Snapshot seiner Zustandsmaschine (%6 Byte) bis Index %3 in Term %4 und verwirft die abgedeckten Einträge, insgesamt %5.</translation>
    </message>
    <message>
        <source>takes a snapshot up to index %3</source>
        <translation>erstellt einen Snapshot bis Index %3</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s InstallSnapshot: it is of term %3, and %1 is in term %4.</source>
        <translation>%1 lehnt InstallSnapshot von %2 ab: Die Nachricht stammt aus Term %3, und %1 ist in Term %4.</translation>
    </message>
    <message>
        <source>refuses %2&apos;s snapshot: term %3 is over</source>
        <translation>lehnt den Snapshot von %2 ab: Term %3 ist vorbei</translation>
    </message>
    <message>
        <source>%1 does not need %2&apos;s snapshot up to index %3: it knows that all up to index %4 is committed, and reports a match.</source>
        <translation>%1 braucht nichts aus dem Snapshot von %2 (bis Index %3): %1 weiß, dass alles bis Index %4 committet ist, und meldet, dass sein Log übereinstimmt.</translation>
    </message>
    <message>
        <source>needs no snapshot up to index %3</source>
        <translation>braucht keinen Snapshot bis Index %3</translation>
    </message>
    <message>
        <source>%1 stores a chunk of %2&apos;s snapshot up to index %5 at offset %3, and now has the first %4 bytes of it.</source>
        <translation>%1 speichert ein Stück des Snapshots von %2 (bis Index %5) bei Offset %3 und hat vom Ganzen jetzt die ersten %4 Byte.</translation>
    </message>
    <message>
        <source>stores a chunk of %2&apos;s snapshot, offset %3</source>
        <translation>speichert ein Stück Snapshot von %2, Offset %3</translation>
    </message>
    <message>
        <source>%1 does not take a chunk of %2&apos;s snapshot up to index %5: the chunk begins at offset %3, and %1 has the first %4 bytes.</source>
        <translation>%1 nimmt ein Stück des Snapshots von %2 (bis Index %5) nicht an: Es beginnt bei Offset %3, und %1 hat vom Ganzen die ersten %4 Byte.</translation>
    </message>
    <message>
        <source>does not take a chunk at offset %3</source>
        <translation>nimmt ein Stück bei Offset %3 nicht an</translation>
    </message>
    <message>
        <source>%1 has the last chunk and installs %2&apos;s snapshot, %5 bytes: it stands for all entries up to index %3 of term %4, which are committed.</source>
        <translation>%1 hat das letzte Stück und installiert den Snapshot von %2 (%5 Byte): Er steht für alle Einträge bis Index %3 in Term %4; sie alle sind committet.</translation>
    </message>
    <message>
        <source>installs %2&apos;s snapshot up to index %3</source>
        <translation>installiert den Snapshot von %2 (bis Index %3)</translation>
    </message>
    <message>
        <source>%1&apos;s log ends with the snapshot&apos;s last entry, index %3, so nothing is lost.</source>
        <translation>%1 verliert keinen Eintrag: Sein Log endet mit dem letzten Eintrag des Snapshots, Index %3.</translation>
    </message>
    <message>
        <source>loses no entry</source>
        <translation>verliert keinen Eintrag</translation>
    </message>
    <message>
        <source>keeps its log after index %3</source>
        <translation>behält sein Log nach Index %3</translation>
    </message>
    <message>
        <source>discards its whole log</source>
        <translation>verwirft sein ganzes Log</translation>
    </message>
    <message>
        <source>%1 restores its state machine from the snapshot up to index %3.</source>
        <translation>%1 setzt seine Zustandsmaschine auf den Stand des Snapshots bis Index %3.</translation>
    </message>
    <message>
        <source>applies its snapshot up to index %3</source>
        <translation>wendet seinen Snapshot bis Index %3 an</translation>
    </message>
    <message>
        <source>%1 has discarded the entries that %3 needs next, and sends %3 a chunk of its snapshot up to index %4, which ends at byte %5 of %6.</source>
        <translation>%1 hat verworfen, was %3 als Nächstes braucht, und sendet stattdessen seinen Snapshot bis Index %4, diesmal bis Byte %5 von %6.</translation>
    </message>
    <message>
        <source>sends %3 its snapshot, byte %5 of %6</source>
        <translation>sendet %3 seinen Snapshot, bis Byte %5 von %6</translation>
    </message>
    <message>
        <source>%1 learns that %3 has the snapshot up to index %4.</source>
        <translation>%1 erfährt, dass %3 den Snapshot bis Index %4 hat.</translation>
    </message>
    <message>
        <source>learns that %3 has its snapshot</source>
        <translation>erfährt, dass %3 den Snapshot hat</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s answer to a chunk at offset %3: it is not waiting for that answer.</source>
        <translation>%1 ignoriert die Antwort von %2 auf ein Stück bei Offset %3: Auf diese Antwort wartet %1 nicht.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s late answer</source>
        <translation>ignoriert die verspätete Antwort von %2</translation>
    </message>
    <message>
        <source>%1 appended index %2</source>
        <translation>%1 hängt Index %2 an</translation>
    </message>
    <message>
        <source>%1 becomes leader</source>
        <translation>%1 wird Leader</translation>
    </message>
    <message>
        <source>%1 replaces its own entries with it</source>
        <translation>%1 ersetzt damit eigene Einträge</translation>
    </message>
    <message>
        <source>%1 learns of it</source>
        <translation>%1 erfährt davon</translation>
    </message>
    <message>
        <source>transfers its leadership to %3</source>
        <translation>übergibt die Führung an %3</translation>
    </message>
    <message>
        <source>tells %3 to campaign</source>
        <translation>fordert %3 auf zu kandidieren</translation>
    </message>
    <message>
        <source>%1 gives up the leadership transfer to %3, goes on leading and takes commands again: %3 is no longer a voter.</source>
        <translation>%1 bricht die Übergabe der Führung an %3 ab, bleibt Leader und nimmt wieder Befehle an: %3 ist nicht mehr stimmberechtigt.</translation>
    </message>
    <message>
        <source>%1 gives up the leadership transfer to %3, goes on leading and takes commands again: %3 has not taken over within %4 ms.</source>
        <translation>%1 bricht die Übergabe der Führung an %3 ab, bleibt Leader und nimmt wieder Befehle an: %3 hat sie nicht innerhalb von %4 ms übernommen.</translation>
    </message>
    <message>
        <source>gives up the transfer to %3</source>
        <translation>bricht die Übergabe an %3 ab</translation>
    </message>
    <message>
        <source>campaigns in term %3, as %2 told it</source>
        <translation>startet im Auftrag von %2 eine Wahl, Term %3</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it is of term %3, and %1 is in term %4.</source>
        <translation>%1 ignoriert TimeoutNow von %2: Die Nachricht stammt aus Term %3, und %1 ist in Term %4.</translation>
    </message>
    <message>
        <source>ignores %2&apos;s late TimeoutNow</source>
        <translation>ignoriert verspätetes TimeoutNow von %2</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it leads.</source>
        <translation>%1 ignoriert TimeoutNow von %2: %1 ist selbst Leader.</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: it leads</source>
        <translation>ignoriert TimeoutNow: ist selbst Leader</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it has not applied its snapshot yet.</source>
        <translation>%1 ignoriert TimeoutNow von %2: Der eigene Snapshot ist noch nicht angewendet.</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: snapshot not applied</source>
        <translation>ignoriert TimeoutNow: Snapshot wartet noch</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it has not applied a configuration that is committed.</source>
        <translation>%1 ignoriert TimeoutNow von %2: Eine committete Konfiguration ist noch nicht angewendet.</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: configuration not applied</source>
        <translation>ignoriert TimeoutNow: Konfiguration wartet noch</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: it does not campaign, because it is not a voter in its own configuration.</source>
        <translation>%1 ignoriert TimeoutNow von %2: %1 kandidiert nicht, denn nach der eigenen Konfiguration ist er nicht stimmberechtigt.</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: it is not a voter</source>
        <translation>ignoriert TimeoutNow: ist nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>%1 refuses a client&apos;s %7: it is transferring its leadership to %3.</source>
        <translation>%1 lehnt %7 von einem Client ab: %1 übergibt gerade die Führung an %3.</translation>
    </message>
    <message>
        <source>refuses %7: leadership transfer to %3</source>
        <translation>lehnt %7 ab: übergibt gerade an %3</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: the link from %1 to %2 is cut.</source>
        <translation>%3 von %1 an %2 geht verloren: Die Verbindung von %1 zu %2 ist getrennt.</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: the link is cut</source>
        <translation>verpasst %3 von %1: Verbindung getrennt</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: such messages are blocked.</source>
        <translation>%3 von %1 an %2 geht verloren: Solche Nachrichten sind blockiert.</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it is blocked</source>
        <translation>verpasst %3 von %1: blockiert</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: %2 is stopped.</source>
        <translation>%3 von %1 an %2 geht verloren: %2 ist angehalten.</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it is stopped</source>
        <translation>verpasst %3 von %1: ist angehalten</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: the link from %1 to %2 is lossy.</source>
        <translation>%3 von %1 an %2 geht verloren: Die Verbindung von %1 zu %2 verliert manche Nachrichten.</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: the link is lossy</source>
        <translation>verpasst %3 von %1: Verbindung mit Verlusten</translation>
    </message>
    <message>
        <source>A client finds no leader for %1.</source>
        <translation>Ein Client findet keinen Leader für %1.</translation>
    </message>
    <message>
        <source>no leader for %1</source>
        <translation>kein Leader für %1</translation>
    </message>
    <message>
        <source>%2 does not take a client&apos;s %1: it is paused.</source>
        <translation>%2 nimmt %1 von einem Client nicht an: %2 ist eingefroren.</translation>
    </message>
    <message>
        <source>does not take %1: it is paused</source>
        <translation>nimmt %1 nicht an: ist eingefroren</translation>
    </message>
    <message>
        <source>%1 is paused: %2&apos;s %3 waits until it resumes.</source>
        <translation>%1 ist eingefroren: %3 von %2 wartet, bis %1 fortgesetzt wird.</translation>
    </message>
    <message>
        <source>is paused; %2&apos;s %3 waits</source>
        <translation>ist eingefroren; %3 von %2 wartet</translation>
    </message>
    <message>
        <source>%1 receives %2&apos;s %3; nothing changes.</source>
        <translation>%1 erhält %3 von %2; daraus folgt nichts.</translation>
    </message>
    <message>
        <source>receives %2&apos;s %3</source>
        <translation>erhält %3 von %2</translation>
    </message>
    <message>
        <source>%1 has nothing to apply: all that is committed is applied.</source>
        <translation>%1 hat nichts anzuwenden: Alles, was committet ist, ist schon angewendet.</translation>
    </message>
    <message>
        <source>has nothing to apply</source>
        <translation>hat nichts anzuwenden</translation>
    </message>
    <message>
        <source>%1 finishes a write to disk.</source>
        <translation>%1 hat auf die Platte geschrieben.</translation>
    </message>
    <message>
        <source>%1&apos;s timer runs out; nothing changes.</source>
        <translation>Ein Timer von %1 läuft ab; daraus folgt nichts.</translation>
    </message>
    <message>
        <source>ignores a timer</source>
        <translation>ignoriert einen Timer</translation>
    </message>
    <message>
        <source>An action on %1 changes nothing.</source>
        <translation>%1 ist Ziel einer Aktion; daraus folgt nichts.</translation>
    </message>
    <message>
        <source>stays as it is</source>
        <translation>ist Ziel einer Aktion</translation>
    </message>
    <message>
        <source>Messages that waited for the write leave now, to %1.</source>
        <translation>Was auf den Schreibvorgang warten musste, geht jetzt an %1.</translation>
    </message>
    <message>
        <source>%1&apos;s %2 was delivered by hand.</source>
        <translation>%2 von %1 wurde von Hand zugestellt.</translation>
    </message>
    <message>
        <source>%2 has no such session, or only later commands of it: whether %1 was executed is unknown.</source>
        <translation>%2 kennt die Sitzung nicht oder nur noch spätere Befehle daraus: Niemand kann sagen, ob %1 ausgeführt wurde.</translation>
    </message>
    <message>
        <source>C%6 waits for the answer to %1.</source>
        <translation>C%6 wartet auf die Antwort auf %1.</translation>
    </message>
    <message>
        <source>The client waits until %2 may answer %1.</source>
        <translation>Der Client wartet, bis %2 die Leseanfrage %1 beantworten darf.</translation>
    </message>
    <message>
        <source>The client waits until %2 has applied %1.</source>
        <translation>Der Client wartet, bis %2 den Befehl %1 angewendet hat.</translation>
    </message>
    <message>
        <source>C%6 cannot know whether %1 is executed, and asks until it has an answer.</source>
        <translation>C%6 kann nicht wissen, ob %1 ausgeführt wird, und fragt, bis eine Antwort kommt.</translation>
    </message>
    <message>
        <source>%2 did not answer %1: it stopped, or the leader changed, before it was allowed to.</source>
        <translation>%2 beantwortet %1 nicht: Bevor %2 wusste, dass er antworten darf, wurde er angehalten, oder der Leader wechselte.</translation>
    </message>
    <message>
        <source>The client cannot know what became of %1: %2 stopped or stepped down before it answered.</source>
        <translation>Der Client kann nicht wissen, was aus %1 wird: Noch vor der Antwort wurde %2 angehalten oder war nicht mehr Leader.</translation>
    </message>
    <message>
        <source>%2 answers %1: %4 is %3.</source>
        <translation>%2 beantwortet %1: %4 hat den Wert %3.</translation>
    </message>
    <message>
        <source>%2 answers %1: %4 has no value.</source>
        <translation>%2 beantwortet %1: %4 hat keinen Wert.</translation>
    </message>
    <message>
        <source>%2 answers %1: not set, because %4 is %3.</source>
        <translation>%2 beantwortet %1: nichts geändert, %4 hat den Wert %3.</translation>
    </message>
    <message>
        <source>%2 opens session %3 for C%6.</source>
        <translation>%2 öffnet Sitzung %3 für C%6.</translation>
    </message>
    <message>
        <source>%2 answers %1: done.</source>
        <translation>%2 beantwortet %1: erledigt.</translation>
    </message>
    <message>
        <source>%1 stops, and its disk has lost writes that it had reported as done: the vote, and the end of the log. It may vote twice.</source>
        <translation>%1 wird angehalten, und seine Platte hat verloren, was sie schon als geschrieben gemeldet hatte: die Stimme und das Ende des Logs. Er kann sein Wort brechen.</translation>
    </message>
    <message>
        <source>stops, and loses writes</source>
        <translation>wird angehalten und verliert Geschriebenes</translation>
    </message>
    <message>
        <source>%1 stops between two writes: its disk holds the term, but not the vote. It may vote again in this term.</source>
        <translation>%1 wird zwischen zwei Schreibvorgängen angehalten: Auf seiner Platte steht der Term, aber nicht die Stimme. Er kann in diesem Term noch einmal abstimmen.</translation>
    </message>
    <message>
        <source>stops, and loses its vote</source>
        <translation>wird angehalten und verliert seine Stimme</translation>
    </message>
    <message>
        <source>%1 stops, and its disk has lost the last entry of the log, which it had reported as written. A leader may count on it.</source>
        <translation>%1 wird angehalten, und seine Platte hat den letzten Eintrag des Logs verloren, den sie schon als geschrieben gemeldet hatte. Vielleicht zählt ein Leader auf ihn.</translation>
    </message>
    <message>
        <source>stops, and loses a write</source>
        <translation>wird angehalten und verliert einen Eintrag</translation>
    </message>
    <message>
        <source>%1 stops, and its disk has lost the end of the log, %2 entries, which it had reported as written. A leader may count on them.</source>
        <translation>%1 wird angehalten, und seine Platte hat das Ende des Logs verloren, %2 Einträge, die sie schon als geschrieben gemeldet hatte. Vielleicht zählt ein Leader auf sie.</translation>
    </message>
    <message>
        <source>Injected: a %3 of term %4 from %1 to %2 that %1 never sent.</source>
        <translation>Jemand erfindet eine Nachricht: %3 aus Term %4 von %1 an %2, die %1 nie gesendet hat.</translation>
    </message>
    <message>
        <source>injected: %3 %1 → %2</source>
        <translation>erfunden: %3 %1 → %2</translation>
    </message>
    <message>
        <source>%2 has options of its own from now on: %1.</source>
        <translation>%2 hat ab jetzt eigene Optionen: %1.</translation>
    </message>
    <message>
        <source>options of %2: %1</source>
        <translation>Optionen von %2: %1</translation>
    </message>
    <message>
        <source>%1 sends %7 to %3, as it was told to: attempt %4.</source>
        <translation>%1 sendet %7 an %3, an den er verwiesen wurde: Versuch %4.</translation>
    </message>
    <message>
        <source>%1 sends %7, number %5 of its session %6, to %3, as it was told to: attempt %4.</source>
        <translation>%1 sendet %7, Nummer %5 seiner Sitzung %6, an %3, an den er verwiesen wurde: Versuch %4.</translation>
    </message>
    <message>
        <source>Only a leader commits entries, and there is no leader.</source>
        <translation>Nur ein Leader committet Einträge, und es gibt keinen.</translation>
    </message>
    <message>
        <source>The entry at index %1 was committed: no server may lose it.</source>
        <translation>Der Eintrag bei Index %1 war committet: Kein Server darf ihn verlieren.</translation>
    </message>
    <message>
        <source>It is not committed: %3 of the %4 new voters hold it, but only %1 of the %2 old ones.</source>
        <translation>Committet ist der Eintrag nicht: %3 von %4 neuen Wählern haben ihn, aber nur %1 von %2 alten.</translation>
    </message>
    <message>
        <source>It is not committed: %1 of the %2 old voters hold it, but only %3 of the %4 new ones.</source>
        <translation>Committet ist der Eintrag nicht: %1 von %2 alten Wählern haben ihn, aber nur %3 von %4 neuen.</translation>
    </message>
    <message>
        <source>%1 does so although the configuration at index %2 gives it no vote: that one is not committed here, and may yet be undone.</source>
        <translation>%1 tut das, obwohl er nach der Konfiguration bei Index %2 keine Stimme hat: Diese ist hier nicht committet, kommt also vielleicht nie zustande.</translation>
    </message>
    <message>
        <source>%1 does so although it has no vote in the configuration in force there: it was asked by a voter that lacked entries.</source>
        <translation>%1 tut das, obwohl er nach der Konfiguration, die dort gilt, keine Stimme hat: Ein Wähler, dem Einträge fehlten, hat ihn darum gebeten.</translation>
    </message>
    <message>
        <source>Lease reads need leaderStickiness on every server: from now on they may return stale values.</source>
        <translation>Lesen mit Lease braucht leaderStickiness auf jedem Server: Ab jetzt kann eine Antwort veraltet sein.</translation>
    </message>
    <message>
        <source>Leader stickiness works only if all have it: a server without it helps depose a leader that others hear.</source>
        <translation>Leader Stickiness schützt nur, wenn alle sie haben: Wer sie nicht hat, hilft mit, einen Leader abzusetzen, der noch zu hören ist.</translation>
    </message>
    <message>
        <source>PreVote protects a leader only if all use it: a server that does not can still depose it.</source>
        <translation>PreVote schützt einen Leader nur, wenn alle vorher fragen: Wer das nicht tut, kann ihn trotzdem absetzen.</translation>
    </message>
    <message>
        <source>This also commits the configuration %1.</source>
        <translation>Damit ist die Konfiguration %1 committet.</translation>
    </message>
    <message>
        <source>%1 steps down in term %3: its disk is full, so it can take no more entries, and a server with room should lead.</source>
        <translation>%1 tritt als Leader von Term %3 zurück: Seine Platte ist voll, er kann also keine Einträge mehr annehmen, und ein Server mit Platz soll Leader werden.</translation>
    </message>
    <message>
        <source>steps down: its disk is full</source>
        <translation>tritt zurück: Platte voll</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: its election timeout was triggered; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 startet eine Wahl in Term %3 und stimmt für sich selbst: Sein Wahltimer wurde von Hand ausgelöst; nötige Stimmen: %4 von den neuen Wählern und %5 von den alten.</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: its election timer ran out without word from a leader; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 startet eine Wahl in Term %3 und stimmt für sich selbst: Sein Wahltimer ist abgelaufen, ohne dass er von einem Leader gehört hat; nötige Stimmen: %4 von den neuen Wählern und %5 von den alten.</translation>
    </message>
    <message>
        <source>%1 starts a new election in term %3 and votes for itself: its election timeout was triggered before it could win term %7; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 startet eine neue Wahl in Term %3 und stimmt für sich selbst: Sein Wahltimer wurde von Hand ausgelöst, bevor er die Wahl in Term %7 gewinnen konnte; nötige Stimmen: %4 von den neuen Wählern und %5 von den alten.</translation>
    </message>
    <message>
        <source>%1 starts a new election in term %3 and votes for itself: its election timer ran out before it could win term %7; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 startet eine neue Wahl in Term %3 und stimmt für sich selbst: Sein Wahltimer ist abgelaufen, bevor er die Wahl in Term %7 gewinnen konnte; nötige Stimmen: %4 von den neuen Wählern und %5 von den alten.</translation>
    </message>
    <message>
        <source>%1 says yes to %2 again: the same request arrived twice, and %1 has already voted for %2 in term %3.</source>
        <translation>%1 sagt %2 noch einmal zu: Dieselbe Anfrage kam zweimal, und %2 hat die Stimme von %1 in Term %3 schon.</translation>
    </message>
    <message>
        <source>%1 already has %2&apos;s pre-vote: each voter counts once.</source>
        <translation>%1 hat die Zusage von %2 schon: Jeder Wähler zählt einmal.</translation>
    </message>
    <message>
        <source>%1 has already been denied %2&apos;s pre-vote.</source>
        <translation>%1 hat die Absage von %2 schon.</translation>
    </message>
    <message>
        <source>already has %2&apos;s answer</source>
        <translation>hat die Antwort von %2 schon</translation>
    </message>
    <message>
        <source>%1 already has %2&apos;s vote: each voter counts once.</source>
        <translation>%1 hat die Stimme von %2 schon: Jeder Wähler zählt einmal.</translation>
    </message>
    <message>
        <source>%1 has already been denied %2&apos;s vote.</source>
        <translation>%1 weiß schon, dass %2 ihm keine Stimme gibt.</translation>
    </message>
    <message>
        <source>%1 ignores the election timeout: its disk is full, and a server with room should lead.</source>
        <translation>%1 ignoriert den Wahl-Timeout: Seine Platte ist voll, und ein Server mit Platz soll Leader werden.</translation>
    </message>
    <message>
        <source>ignores the timeout: its disk is full</source>
        <translation>ignoriert den Timeout: Platte voll</translation>
    </message>
    <message>
        <source>%1 answers with %2: %3.</source>
        <translation>%1 antwortet mit %2: %3.</translation>
    </message>
    <message>
        <source>%1 sends no answer.</source>
        <translation>%1 sendet keine Antwort.</translation>
    </message>
    <message>
        <source>already has all of %2&apos;s entries</source>
        <translation>hat alle Einträge von %2 schon</translation>
    </message>
    <message>
        <source>%1 finds nothing new in %2&apos;s AppendEntries: it has the entry at index %7, and those after it stay.</source>
        <translation>%1 findet in AppendEntries von %2 nichts Neues: Er hat den Eintrag bei Index %7, und die Einträge danach bleiben stehen.</translation>
    </message>
    <message>
        <source>%1 finds nothing new in %2&apos;s AppendEntries: it has the entries from index %7 to %8, and those after them stay.</source>
        <translation>%1 findet in AppendEntries von %2 nichts Neues: Er hat die Einträge von Index %7 bis %8, und die Einträge danach bleiben stehen.</translation>
    </message>
    <message>
        <source>%1 finds nothing new in %2&apos;s AppendEntries: it already has the entry at index %7.</source>
        <translation>%1 findet in AppendEntries von %2 nichts Neues: Er hat den Eintrag bei Index %7 schon.</translation>
    </message>
    <message>
        <source>%1 finds nothing new in %2&apos;s AppendEntries: it already has the entries from index %7 to %8.</source>
        <translation>%1 findet in AppendEntries von %2 nichts Neues: Er hat die Einträge von Index %7 bis %8 schon.</translation>
    </message>
    <message>
        <source>No server that may campaign is running.</source>
        <translation>Kein Server läuft, der kandidieren darf.</translation>
    </message>
    <message>
        <source>%1 leads term %2.</source>
        <translation>%1 ist Leader in Term %2.</translation>
    </message>
    <message>
        <source>%1 is stopped.</source>
        <translation>%1 ist angehalten.</translation>
    </message>
    <message>
        <source>%1 is paused.</source>
        <translation>%1 ist eingefroren.</translation>
    </message>
    <message>
        <source>%1 does not campaign: in its own configuration it has no vote.</source>
        <translation>%1 kandidiert nicht: Nach der eigenen Konfiguration hat er keine Stimme.</translation>
    </message>
    <message>
        <source>%1 does not campaign by itself: the election timers are manual.</source>
        <translation>%1 kandidiert nicht von selbst: Die Wahltimer sind manuell.</translation>
    </message>
    <message>
        <source>%1 does not campaign: each message from %2, the leader of term %3, restarts its election timer. %4 ms of it are left.</source>
        <translation>%1 kandidiert nicht: Er hört von %2, dem Leader in Term %3, und jedes Mal beginnt sein Wahltimer von vorn. Noch läuft er %4 ms.</translation>
    </message>
    <message>
        <source>%1 steps down in term %3 and becomes a follower: for %4 ms it has not heard from a majority of the new voters, without which it can commit nothing.</source>
        <translation>%1 tritt als Leader von Term %3 zurück und wird Follower: Seit %4 ms hat er von keiner Mehrheit der neuen Wähler gehört, und ohne die kann er nichts committen.</translation>
    </message>
    <message>
        <source>%1 steps down in term %3 and becomes a follower: for %4 ms it has not heard from a majority of the old voters, without which it can commit nothing.</source>
        <translation>%1 tritt als Leader von Term %3 zurück und wird Follower: Seit %4 ms hat er von keiner Mehrheit der alten Wähler gehört, und ohne die kann er nichts committen.</translation>
    </message>
    <message>
        <source>%1 leaves the joint configuration, as it was asked to. It appends the configuration %7 at index %3, which is in force once it is applied.</source>
        <translation>%1 verlässt die gemeinsame Konfiguration, wie es verlangt wurde. Er hängt bei Index %3 die Konfiguration %7 an; sie gilt, sobald sie angewendet ist.</translation>
    </message>
    <message>
        <source>%1 leaves the joint configuration, as it was asked to. It appends the configuration %7 at index %3, which is in force there at once.</source>
        <translation>%1 verlässt die gemeinsame Konfiguration, wie es verlangt wurde. Er hängt bei Index %3 die Konfiguration %7 an; sie gilt dort sofort.</translation>
    </message>
    <message>
        <source>leaves the joint configuration</source>
        <translation>verlässt die gemeinsame Konfiguration</translation>
    </message>
    <message>
        <source>%1 skips the configuration at index %3: a later one follows it in the same message.</source>
        <translation>%1 übergeht die Konfiguration bei Index %3: In derselben Nachricht folgt ihr eine spätere.</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: %2&apos;s log is empty, its own ends at index %6 with term %5.</source>
        <translation>%1 würde nicht für %2 stimmen: Das Log von %2 ist leer, das eigene endet bei Index %6 mit Term %5.</translation>
    </message>
    <message>
        <source>The leader %1 is paused.</source>
        <translation>%1, der Leader, ist eingefroren.</translation>
    </message>
    <message>
        <source>%1 keeps its entries from index %7 on: its own entry at index %3, where the snapshot ends, also has term %8.</source>
        <translation>%1 behält seine Einträge ab Index %7, denn auch sein eigener bei Index %3, wo der Snapshot endet, stammt aus Term %8.</translation>
    </message>
    <message>
        <source>%1&apos;s log was empty, and now begins after index %3.</source>
        <translation>%1 hatte ein leeres Log; es beginnt jetzt nach Index %3.</translation>
    </message>
    <message>
        <source>%1 discards its whole log, which ended at index %4: the snapshot goes further, to index %3.</source>
        <translation>%1 verwirft sein ganzes Log, das bei Index %4 endete: Der Snapshot reicht weiter, bis Index %3.</translation>
    </message>
    <message>
        <source>%1 discards its whole log, up to index %4: its entry at index %3, where the snapshot ends, is a different one.</source>
        <translation>%1 verwirft sein ganzes Log, bis Index %4: Bei Index %3, wo der Snapshot endet, hat es einen anderen Eintrag.</translation>
    </message>
    <message>
        <source>%1 sends %3 its snapshot up to index %4: %3&apos;s log does not match there, and %1 has discarded what comes before.</source>
        <translation>%1 sendet %3 seinen Snapshot bis Index %4: Das Log von %3 stimmt dort nicht überein, und was davor kommt, hat %1 verworfen.</translation>
    </message>
    <message>
        <source>%1 sends %3 its snapshot up to index %4: %3&apos;s log does not match at index %7, and %1 has discarded what it would send instead.</source>
        <translation>%1 sendet %3 seinen Snapshot bis Index %4: Das Log von %3 stimmt bei Index %7 nicht überein, und was %1 stattdessen senden würde, hat er verworfen.</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s TimeoutNow: its disk is full, and a server with room should lead.</source>
        <translation>%1 ignoriert TimeoutNow von %2: Seine Platte ist voll, und ein Server mit Platz soll Leader werden.</translation>
    </message>
    <message>
        <source>ignores TimeoutNow: its disk is full</source>
        <translation>ignoriert TimeoutNow: Platte voll</translation>
    </message>
    <message>
        <source>It is held by %1 of the %2 new voters and %4 of the %5 old ones, a majority of both.</source>
        <translation>Im Log haben ihn %1 von %2 neuen und %4 von %5 alten Wählern, jeweils eine Mehrheit.</translation>
    </message>
    <message>
        <source>It is held by %1 of the %2 voters, a majority.</source>
        <translation>Er steht im Log von %1 der %2 Wähler, einer Mehrheit.</translation>
    </message>
    <message>
        <source>%1 is running, but has no vote in %2&apos;s configuration.</source>
        <translation>%1 läuft, hat aber nach der Konfiguration von %2 keine Stimme.</translation>
    </message>
    <message>
        <source>From here on, Raftarium runs all servers by the rules.</source>
        <translation>Von hier an laufen alle Server hier und halten jede Regel ein.</translation>
    </message>
    <message>
        <source>all servers taken over</source>
        <translation>alle Server laufen hier weiter</translation>
    </message>
    <message>
        <source>From here on, Raftarium runs %1 by the rules.</source>
        <translation>Von hier an läuft %1 hier und hält jede Regel ein.</translation>
    </message>
    <message>
        <source>%1 taken over</source>
        <translation>%1 läuft hier weiter</translation>
    </message>
    <message>
        <source>%1 is in term %4; it was in term %3.</source>
        <translation>%1 ist in Term %4; vorher war es Term %3.</translation>
    </message>
    <message>
        <source>is in term %4</source>
        <translation>ist in Term %4</translation>
    </message>
    <message>
        <source>%1 leads term %4.</source>
        <translation>%1 ist Leader in Term %4.</translation>
    </message>
    <message>
        <source>%1 is a candidate in term %4.</source>
        <translation>%1 ist Kandidat in Term %4.</translation>
    </message>
    <message>
        <source>is a candidate in term %4</source>
        <translation>ist Kandidat in Term %4</translation>
    </message>
    <message>
        <source>%1 asks in term %4 whether it could win an election.</source>
        <translation>%1 fragt in Term %4, ob es eine Wahl gewinnen könnte.</translation>
    </message>
    <message>
        <source>asks whether it could win</source>
        <translation>fragt, ob es gewinnen könnte</translation>
    </message>
    <message>
        <source>%1 is a follower in term %4.</source>
        <translation>%1 ist Follower in Term %4.</translation>
    </message>
    <message>
        <source>is a follower in term %4</source>
        <translation>ist Follower in Term %4</translation>
    </message>
    <message>
        <source>%1 reports no vote in term %4.</source>
        <translation>%1 meldet in Term %4 keine Stimme.</translation>
    </message>
    <message>
        <source>reports no vote in term %4</source>
        <translation>meldet in Term %4 keine Stimme</translation>
    </message>
    <message>
        <source>%1 votes for itself in term %4.</source>
        <translation>%1 stimmt in Term %4 für sich selbst.</translation>
    </message>
    <message>
        <source>votes for itself in term %4</source>
        <translation>stimmt in Term %4 für sich selbst</translation>
    </message>
    <message>
        <source>%1 votes for %3 in term %4.</source>
        <translation>%1 stimmt in Term %4 für %3.</translation>
    </message>
    <message>
        <source>votes for %3 in term %4</source>
        <translation>stimmt in Term %4 für %3</translation>
    </message>
    <message>
        <source>%1 has a new entry at index %3.</source>
        <translation>%1 hat einen neuen Eintrag bei Index %3.</translation>
    </message>
    <message>
        <source>has a new entry at index %3</source>
        <translation>hat einen neuen Eintrag bei Index %3</translation>
    </message>
    <message>
        <source>%1 has new entries from index %3 to %4.</source>
        <translation>%1 hat neue Einträge von Index %3 bis %4.</translation>
    </message>
    <message>
        <source>has new entries %3 to %4</source>
        <translation>hat neue Einträge von %3 bis %4</translation>
    </message>
    <message>
        <source>%1 has lost its entry at index %3.</source>
        <translation>%1 hat seinen Eintrag bei Index %3 nicht mehr.</translation>
    </message>
    <message>
        <source>has lost its entry at index %3</source>
        <translation>hat seinen Eintrag bei Index %3 nicht mehr</translation>
    </message>
    <message>
        <source>%1 has lost its entries from index %3 to %4.</source>
        <translation>%1 hat seine Einträge von Index %3 bis %4 nicht mehr.</translation>
    </message>
    <message>
        <source>has lost its entries %3 to %4</source>
        <translation>hat seine Einträge %3 bis %4 nicht mehr</translation>
    </message>
    <message>
        <source>%1&apos;s commitIndex is %4; it was %3.</source>
        <translation>Der commitIndex von %1 ist %4; vorher war er %3.</translation>
    </message>
    <message>
        <source>commitIndex is %4</source>
        <translation>commitIndex ist %4</translation>
    </message>
    <message>
        <source>%1 has applied its entries up to index %4.</source>
        <translation>%1 hat seine Einträge bis Index %4 angewandt.</translation>
    </message>
    <message>
        <source>has applied up to index %4</source>
        <translation>hat bis Index %4 angewandt</translation>
    </message>
    <message>
        <source>Nothing new about %1.</source>
        <translation>Über %1 wird nichts Neues gesagt.</translation>
    </message>
    <message>
        <source>reports nothing new</source>
        <translation>sagt nichts Neues</translation>
    </message>
    <message>
        <source>this is too fast for a GIF</source>
        <translation>das ist zu schnell für ein GIF</translation>
    </message>
    <message>
        <source>%1 is not a valid video size</source>
        <translation>%1 ist keine Größe für ein Video</translation>
    </message>
    <message>
        <source>allowed: even numbers, from 160x90 to %1</source>
        <translation>erlaubt: gerade Zahlen, von 160x90 bis %1</translation>
    </message>
    <message>
        <source>%1 is not a valid picture size</source>
        <translation>%1 ist keine Größe für ein Bild</translation>
    </message>
    <message>
        <source>the stretch has no bookmarks</source>
        <translation>der Abschnitt hat keine Lesezeichen</translation>
    </message>
    <message>
        <source>allowed: a picture for each event</source>
        <translation>erlaubt: ein Bild für jedes Ereignis</translation>
    </message>
    <message>
        <source>these would be %1 pictures</source>
        <translation>das wären %1 Bilder</translation>
    </message>
    <message>
        <source>a storyboard is as large as its paper</source>
        <translation>ein Storyboard ist so groß wie sein Papier</translation>
    </message>
    <message>
        <source>allowed with --from and --to at the same moment</source>
        <translation>erlaubt, wenn --from und --to denselben Moment nennen</translation>
    </message>
    <message>
        <source>the name does not say what kind of file this is</source>
        <translation>am Namen ist nicht zu erkennen, was für eine Datei das wird</translation>
    </message>
    <message>
        <source>allowed endings: %1</source>
        <translation>erlaubte Endungen: %1</translation>
    </message>
    <message>
        <source>charts are exported on their own</source>
        <translation>Diagramme sind ein eigenes Bild</translation>
    </message>
    <message>
        <source>allowed endings: .png, .svg, .pdf</source>
        <translation>erlaubte Endungen: .png, .svg, .pdf</translation>
    </message>
    <message>
        <source>a lesson is exported as a page</source>
        <translation>eine Lektion wird als Seite exportiert</translation>
    </message>
    <message>
        <source>allowed ending: .html</source>
        <translation>erlaubte Endung: .html</translation>
    </message>
    <message>
        <source>the export was cancelled</source>
        <translation>der Export wurde abgebrochen</translation>
    </message>
    <message>
        <source>there is no branch &quot;%1&quot;</source>
        <translation>es gibt keinen Zweig „%1“</translation>
    </message>
    <message>
        <source>this is before the start</source>
        <translation>das liegt vor dem Anfang</translation>
    </message>
    <message>
        <source>allowed: a later moment</source>
        <translation>erlaubt: ein Moment danach</translation>
    </message>
    <message>
        <source>the run ends before that</source>
        <translation>so weit reicht der Lauf nicht</translation>
    </message>
    <message>
        <source>allowed: up to #%1</source>
        <translation>erlaubt: bis #%1</translation>
    </message>
    <message>
        <source>there is not enough memory for that many pixels</source>
        <translation>für so viele Pixel reicht der Speicher nicht</translation>
    </message>
    <message>
        <source>allowed: a smaller picture, or .svg</source>
        <translation>erlaubt: ein kleineres Bild oder .svg</translation>
    </message>
    <message>
        <source>the storyboard would have %1 pictures</source>
        <translation>das Storyboard hätte %1 Bilder</translation>
    </message>
    <message>
        <source>allowed: at most %1; show a shorter stretch</source>
        <translation>erlaubt: höchstens %1; zeige einen kürzeren Abschnitt</translation>
    </message>
    <message>
        <source>ffmpeg ended early</source>
        <translation>ffmpeg hat vorzeitig aufgehört</translation>
    </message>
    <message>
        <source>the video cannot be made small enough</source>
        <translation>das Video wird nicht klein genug</translation>
    </message>
    <message>
        <source>show a shorter stretch, or fewer frames per second</source>
        <translation>zeige einen kürzeren Abschnitt oder weniger Bilder pro Sekunde</translation>
    </message>
    <message>
        <source>Videos are encoded by ffmpeg, which is not installed here. On Debian and Ubuntu: sudo apt install ffmpeg</source>
        <translation>Videos kodiert ffmpeg, und das ist hier nicht installiert. Unter Debian und Ubuntu: sudo apt install ffmpeg</translation>
    </message>
    <message>
        <source>the video would have more than %1 frames</source>
        <translation>das Video hätte mehr als %1 Bilder</translation>
    </message>
    <message>
        <source>%1</source>
        <translation>%1</translation>
    </message>
    <message>
        <source>it cannot be written: %1</source>
        <translation>Schreiben ist nicht möglich: %1</translation>
    </message>
    <message>
        <source>there is no such folder</source>
        <translation>diesen Ordner gibt es nicht</translation>
    </message>
    <message>
        <source>this is the file that holds the run itself</source>
        <translation>aus dieser Datei stammt der Lauf</translation>
    </message>
    <message>
        <source>allowed: another name</source>
        <translation>erlaubt: ein anderer Name</translation>
    </message>
    <message>
        <source>a video is measured in pixels</source>
        <translation>ein Video wird in Pixeln gemessen</translation>
    </message>
    <message>
        <source>not a valid size for a picture on paper</source>
        <translation>das ist keine Größe für ein Bild auf Papier</translation>
    </message>
    <message>
        <source>a page is for screens</source>
        <translation>eine Seite ist für Bildschirme</translation>
    </message>
    <message>
        <source>allowed: light, dark</source>
        <translation>erlaubt: light, dark</translation>
    </message>
    <message>
        <source>this stretch cannot have that length</source>
        <translation>so lange kann dieser Abschnitt nicht dauern</translation>
    </message>
    <message>
        <source>allowed: %1 to %2 seconds</source>
        <translation>erlaubt: %1 bis %2 Sekunden</translation>
    </message>
    <message>
        <source>the folder cannot be created</source>
        <translation>der Ordner kann nicht angelegt werden</translation>
    </message>
    <message>
        <source>What is shown</source>
        <translation>Was zu sehen ist</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lektion</translation>
    </message>
    <message>
        <source>A command for the key-value store</source>
        <translation>Befehl für den Schlüssel-Wert-Speicher</translation>
    </message>
    <message>
        <source>Submit</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Nothing has happened yet. Press Play.</source>
        <translation>Noch ist nichts passiert. Drücke auf „Abspielen“.</translation>
    </message>
    <message>
        <source>Click a server to act on it</source>
        <translation>Klicke auf einen Server, um einzugreifen</translation>
    </message>
    <message>
        <source>Click a server and stop it. What happens then becomes a branch of its own; this run stays.</source>
        <translation>Klicke auf einen Server und halte ihn an. Was dann passiert, wird ein eigener Zweig; dieser Lauf bleibt erhalten.</translation>
    </message>
    <message>
        <source>The recording ends here. Nothing more happens until you act.</source>
        <translation>Hier endet die Aufzeichnung. Es passiert nichts mehr, bis du eingreifst.</translation>
    </message>
    <message>
        <source>The recording ends here. Press Play to see what happens next.</source>
        <translation>Hier endet die Aufzeichnung. Drücke auf „Abspielen“, um zu sehen, wie es weitergeht.</translation>
    </message>
    <message>
        <source>Nothing more happens until you act. Election timers are manual: click a server and trigger its election timeout.</source>
        <translation>Es passiert nichts mehr, bis du eingreifst. Die Wahltimer sind manuell: Klicke auf einen Server und löse seinen Wahl-Timeout aus.</translation>
    </message>
    <message>
        <source>Nothing more happens until you act.</source>
        <translation>Es passiert nichts mehr, bis du eingreifst.</translation>
    </message>
    <message>
        <source>This page can only be watched.</source>
        <translation>Diese Seite ist nur zum Ansehen.</translation>
    </message>
    <message>
        <source>You are on “%2” now; the old future is kept in “%1”.</source>
        <translation>Du bist jetzt auf „%2“; die alte Zukunft bleibt in „%1“ erhalten.</translation>
    </message>
    <message>
        <source>Undone.</source>
        <translation>Rückgängig gemacht.</translation>
    </message>
    <message>
        <source>Isolate %1</source>
        <translation>%1 isolieren</translation>
    </message>
    <message>
        <source>this message</source>
        <translation>diese Nachricht</translation>
    </message>
    <message>
        <source>Submit a command to %1…</source>
        <translation>Befehl an %1 senden…</translation>
    </message>
    <message>
        <source>Double-click the link between %1 and %2.</source>
        <translation>Doppelklicke auf die Verbindung zwischen %1 und %2.</translation>
    </message>
    <message>
        <source>Press H, or “Heal all” at the top.</source>
        <translation>Drücke H oder oben „Alles wiederherstellen“.</translation>
    </message>
    <message>
        <source>Click %1 and press S.</source>
        <translation>Klicke auf %1 und drücke S.</translation>
    </message>
    <message>
        <source>Click %1 and press T.</source>
        <translation>Klicke auf %1 und drücke T.</translation>
    </message>
    <message>
        <source>Right-click %1 and choose “by ReadIndex”.</source>
        <translation>Rechtsklicke auf %1: Im Menü steht es unter „per ReadIndex“.</translation>
    </message>
    <message>
        <source>Right-click %1 and use its menu.</source>
        <translation>Rechtsklicke auf %1: Im Menü steht es.</translation>
    </message>
    <message>
        <source>Click a server, or type its number.</source>
        <translation>Klicke auf einen Server oder tippe seine Nummer.</translation>
    </message>
    <message>
        <source>Click an entry, or type its index.</source>
        <translation>Klicke auf einen Eintrag oder tippe seinen Index.</translation>
    </message>
    <message>
        <source>Type a number.</source>
        <translation>Tippe eine Zahl.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>The end of the lesson.</source>
        <translation>Ende der Lektion.</translation>
    </message>
    <message>
        <source>Answer first, then see what happens.</source>
        <translation>Was dabei herauskommt, siehst du nach deiner Antwort.</translation>
    </message>
    <message>
        <source>Goal reached.</source>
        <translation>Du hast es erreicht.</translation>
    </message>
    <message>
        <source>Watch what happens…</source>
        <translation>Schau zu, was passiert…</translation>
    </message>
    <message>
        <source>Show what happens</source>
        <translation>Antwort zeigen</translation>
    </message>
    <message>
        <source>Next question</source>
        <translation>Nächste Frage</translation>
    </message>
    <message>
        <source>I don&apos;t know</source>
        <translation>Ich weiß es nicht</translation>
    </message>
    <message>
        <source>%1 – you said: %2</source>
        <translation>%1 – deine Antwort: %2</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>Zurück zur Lektion</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>Von vorn beginnen</translation>
    </message>
    <message>
        <source>Do it for me</source>
        <translation>Für mich ausführen</translation>
    </message>
    <message>
        <source>Skip it</source>
        <translation>Überspringen</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>%1 of %2 servers</source>
        <translation>%1 von %2 Servern</translation>
    </message>
    <message>
        <source>Save the result…</source>
        <translation>Ergebnis speichern…</translation>
    </message>
    <message>
        <source>Click %1 and choose “%2”.</source>
        <translation>Klicke auf %1 und wähle „%2“.</translation>
    </message>
    <message>
        <source>Right-click %1 and choose “%2”.</source>
        <translation>Rechtsklicke auf %1 und wähle „%2“.</translation>
    </message>
    <message>
        <source>You answered %1 of %2 questions right.</source>
        <translation>Du hast %1 von %2 Fragen richtig beantwortet.</translation>
    </message>
    <message>
        <source>First, once more: what you missed in lesson %1</source>
        <translation>Zuerst noch einmal: was dir in Lektion %1 nicht gelungen ist</translation>
    </message>
    <message>
        <source>Answer the question first.</source>
        <translation>Zuerst deine Antwort, dann dies.</translation>
    </message>
    <message>
        <source>Click a server: T lets its election timer run out, S stops it, and a right click offers more. Space plays on.</source>
        <translation>Klicke auf einen Server: T lässt seinen Wahltimer ablaufen, S hält ihn an, und ein Rechtsklick bietet mehr. Die Leertaste spielt weiter.</translation>
    </message>
    <message>
        <source>**You said “%1”:** %2</source>
        <translation>**Du hast „%1“ gesagt:** %2</translation>
    </message>
    <message>
        <source>Start the task again</source>
        <translation>Aufgabe neu beginnen</translation>
    </message>
    <message>
        <source>If no file appears, the page around this one does not allow it. Open this page by itself, or let the frame have sandbox=&quot;allow-scripts allow-downloads&quot;.</source>
        <translation>Wenn keine Datei erscheint, erlaubt es die Seite um diese herum nicht. Öffne diese Seite für sich, oder gib dem Rahmen sandbox=&quot;allow-scripts allow-downloads&quot;.</translation>
    </message>
    <message>
        <source>Another run starts.</source>
        <translation>Ein anderer Lauf beginnt.</translation>
    </message>
    <message>
        <source>The lesson continues when the run reaches its next step.</source>
        <translation>Die Lektion wartet, bis der Lauf beim nächsten Moment ist.</translation>
    </message>
    <message>
        <source>You have moved away from the lesson. It waits for your answer.</source>
        <translation>Du hast die Stelle der Lektion verlassen. Sie wartet auf deine Antwort.</translation>
    </message>
    <message>
        <source>You have moved away from the lesson. It waits where you left it.</source>
        <translation>Du hast die Stelle der Lektion verlassen. Dort wartet sie auf dich.</translation>
    </message>
    <message>
        <source>The lesson waits until you have reached the goal. Page Down skips it.</source>
        <translation>Die Lektion wartet, bis du das Ziel erreicht hast. Bild ab überspringt es.</translation>
    </message>
    <message>
        <source>Show again, slowly</source>
        <translation>Noch einmal, langsam</translation>
    </message>
    <message>
        <source>Use the “Cluster” menu.</source>
        <translation>Es steht im Menü „Cluster“.</translation>
    </message>
    <message>
        <source>Press : and type the command.</source>
        <translation>Drücke : und tippe den Befehl.</translation>
    </message>
    <message>
        <source>Right-click the message in flight and use its menu.</source>
        <translation>Rechtsklick auf die Nachricht unterwegs: Ihr Menü hat es.</translation>
    </message>
    <message>
        <source>See and understand the Raft consensus protocol: a whole cluster, lessons and scenarios, in your browser.</source>
        <translation>Das Konsensprotokoll Raft sehen und verstehen: ein ganzer Cluster, Lektionen und Szenarien, im Browser.</translation>
    </message>
    <message>
        <source>Search in titles and texts</source>
        <translation>In Titeln und Texten suchen</translation>
    </message>
    <message>
        <source>Deutsch</source>
        <translation>English</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>Neuer Cluster</translation>
    </message>
    <message>
        <source>Open a file…</source>
        <translation>Datei öffnen…</translation>
    </message>
    <message>
        <source>Learn</source>
        <translation>Lernen</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>Lektionen</translation>
    </message>
    <message>
        <source>Scenarios</source>
        <translation>Szenarien</translation>
    </message>
    <message>
        <source>Works without a network: everything is in this page, and your progress stays on this device.</source>
        <translation>Läuft ohne Netz: Alles ist in dieser Seite, und dein Fortschritt bleibt auf diesem Gerät.</translation>
    </message>
    <message>
        <source>Works without a network. This browser does not let the page keep your progress.</source>
        <translation>Läuft ohne Netz. Dieser Browser lässt die Seite deinen Fortschritt nicht merken.</translation>
    </message>
    <message>
        <source>Nothing found.</source>
        <translation>Nichts heißt so.</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>about %1 minutes</source>
        <translation>etwa %1 Minuten</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Features</source>
        <translation>Funktionen</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>Commands per second</source>
        <translation>Befehle pro Sekunde</translation>
    </message>
    <message>
        <source>Random faults</source>
        <translation>Zufällige Störungen</translation>
    </message>
    <message>
        <source>This cannot be opened: %1</source>
        <translation>Das kann nicht geöffnet werden: %1</translation>
    </message>
    <message>
        <source>it is too large</source>
        <translation>es ist zu groß</translation>
    </message>
    <message>
        <source>A shared run</source>
        <translation>Ein geteilter Lauf</translation>
    </message>
    <message>
        <source>Share</source>
        <translation>Teilen</translation>
    </message>
    <message>
        <source>Save as a file</source>
        <translation>Als Datei speichern</translation>
    </message>
    <message>
        <source>Link copied. It contains the whole run.</source>
        <translation>Der Link ist kopiert. Der ganze Lauf steckt darin.</translation>
    </message>
    <message>
        <source>Run copied as text. Paste it into any Raftarium page to open it.</source>
        <translation>Der Lauf ist als Text kopiert. Füge ihn in eine Seite von Raftarium ein, um ihn zu öffnen.</translation>
    </message>
    <message>
        <source>The browser does not let the page copy. Copy this yourself:</source>
        <translation>Der Browser lässt die Seite nicht kopieren. Kopiere das selbst:</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Figure 2</source>
        <translation>Abbildung 2</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>Safety</translation>
    </message>
    <message>
        <source>Space-time</source>
        <translation>Raum-Zeit</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>Noch ist nichts passiert.</translation>
    </message>
    <message>
        <source>Choose a server.</source>
        <translation>Wähle einen Server.</translation>
    </message>
    <message>
        <source>No client has asked for anything yet.</source>
        <translation>Noch hat kein Client etwas angefragt.</translation>
    </message>
    <message>
        <source>Go there</source>
        <translation>Dorthin</translation>
    </message>
    <message>
        <source>✓ safe</source>
        <translation>✓ sicher</translation>
    </message>
    <message>
        <source>✗ broken</source>
        <translation>✗ verletzt</translation>
    </message>
    <message>
        <source>Cluster…</source>
        <translation>Cluster…</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>Alles wiederherstellen</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Draw a line between the servers.</source>
        <translation>Zieh eine Linie zwischen den Servern.</translation>
    </message>
    <message>
        <source>A command for the leader</source>
        <translation>Ein Befehl für den Leader</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Was sich tun lässt</translation>
    </message>
    <message>
        <source>All lessons and scenarios</source>
        <translation>Alle Lektionen und Szenarien</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Tasten</translation>
    </message>
    <message>
        <source>play or pause</source>
        <translation>abspielen oder anhalten</translation>
    </message>
    <message>
        <source>one event forward or back</source>
        <translation>ein Ereignis vor oder zurück</translation>
    </message>
    <message>
        <source>to the next interesting event</source>
        <translation>zum nächsten interessanten Ereignis</translation>
    </message>
    <message>
        <source>choose a server</source>
        <translation>einen Server wählen</translation>
    </message>
    <message>
        <source>stop or restart it</source>
        <translation>ihn stoppen oder neu starten</translation>
    </message>
    <message>
        <source>let its election timer run out</source>
        <translation>seinen Wahl-Timer ablaufen lassen</translation>
    </message>
    <message>
        <source>a command for the leader</source>
        <translation>ein Befehl für den Leader</translation>
    </message>
    <message>
        <source>undo</source>
        <translation>rückgängig</translation>
    </message>
    <message>
        <source>another branch</source>
        <translation>ein anderer Zweig</translation>
    </message>
    <message>
        <source>faster or slower</source>
        <translation>schneller oder langsamer</translation>
    </message>
    <message>
        <source>Delay it by 50 ms</source>
        <translation>Um 50 ms verzögern</translation>
    </message>
    <message>
        <source>Let %1&apos;s clock run twice as fast</source>
        <translation>Uhr von %1 doppelt so schnell laufen lassen</translation>
    </message>
    <message>
        <source>Let %1&apos;s clock run half as fast</source>
        <translation>Uhr von %1 halb so schnell laufen lassen</translation>
    </message>
    <message>
        <source>The stage is not shown.</source>
        <translation>Die Bühne wird nicht gezeigt.</translation>
    </message>
    <message>
        <source>That line separates nothing: all servers are on the same side of it.</source>
        <translation>Diese Linie trennt niemanden: Alle Server liegen auf derselben Seite.</translation>
    </message>
    <message>
        <source>Run until…</source>
        <translation>Laufen bis…</translation>
    </message>
    <message>
        <source>An election begins</source>
        <translation>Eine Wahl beginnt</translation>
    </message>
    <message>
        <source>The leadership changes</source>
        <translation>Der Leader wechselt</translation>
    </message>
    <message>
        <source>An entry is committed</source>
        <translation>Ein Eintrag ist committet</translation>
    </message>
    <message>
        <source>A client gets an answer</source>
        <translation>Ein Client bekommt eine Antwort</translation>
    </message>
    <message>
        <source>A server stops, or a message or a link is lost</source>
        <translation>Ein Server fällt aus, oder eine Nachricht oder Verbindung geht verloren</translation>
    </message>
    <message>
        <source>A log deletes entries</source>
        <translation>Ein Log löscht Einträge</translation>
    </message>
    <message>
        <source>That will not happen soon.</source>
        <translation>Das passiert so bald nicht.</translation>
    </message>
    <message>
        <source>Election Safety</source>
        <translation>Election Safety</translation>
    </message>
    <message>
        <source>At most one server is elected leader in a term.</source>
        <translation>In einem Term wird höchstens ein Server zum Leader gewählt.</translation>
    </message>
    <message>
        <source>Leader Append-Only</source>
        <translation>Leader Append-Only</translation>
    </message>
    <message>
        <source>A leader adds entries to its log and never deletes or replaces one.</source>
        <translation>Ein Leader fügt seinem Log Einträge hinzu; er löscht oder ersetzt nie einen.</translation>
    </message>
    <message>
        <source>Log Matching</source>
        <translation>Log Matching</translation>
    </message>
    <message>
        <source>Two logs that hold an entry with the same index and term are identical up to it.</source>
        <translation>Zwei Logs, die einen Eintrag mit gleichem Index und gleichem Term haben, sind bis zu diesem Eintrag gleich.</translation>
    </message>
    <message>
        <source>Leader Completeness</source>
        <translation>Leader Completeness</translation>
    </message>
    <message>
        <source>An entry committed in one term is in the logs of the leaders of all later terms.</source>
        <translation>Ein Eintrag, der in einem Term committet wurde, steht in den Logs der Leader aller späteren Terme.</translation>
    </message>
    <message>
        <source>State Machine Safety</source>
        <translation>State Machine Safety</translation>
    </message>
    <message>
        <source>No two servers ever apply different entries at the same index.</source>
        <translation>Nie wenden zwei Server beim selben Index verschiedene Einträge an.</translation>
    </message>
    <message>
        <source>Linearizability</source>
        <translation>Linearisierbarkeit</translation>
    </message>
    <message>
        <source>Each command takes effect once, at a moment between its submission and its answer.</source>
        <translation>Jeder Befehl wirkt genau einmal, zu einem Zeitpunkt zwischen Absenden und Antwort.</translation>
    </message>
    <message>
        <source>Persistent state</source>
        <translation>Persistenter Zustand</translation>
    </message>
    <message>
        <source>currentTerm, votedFor and the log are on disk before a server answers.</source>
        <translation>currentTerm, votedFor und das Log stehen auf der Platte, bevor ein Server antwortet.</translation>
    </message>
    <message>
        <source>nextIndex</source>
        <translation>nextIndex</translation>
    </message>
    <message>
        <source>A new leader expects every follower to need the entry after the leader&apos;s own last.</source>
        <translation>Ein neuer Leader nimmt an, dass jeder Follower als Nächstes den Eintrag nach dem letzten im Log des Leaders braucht.</translation>
    </message>
    <message>
        <source>matchIndex</source>
        <translation>matchIndex</translation>
    </message>
    <message>
        <source>A new leader assumes that no follower&apos;s log matches its own yet; the index only rises.</source>
        <translation>Ein neuer Leader nimmt zuerst an, dass er mit keinem Follower einen Eintrag gemeinsam hat; danach steigt der Index nur.</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 1</source>
        <translation>AppendEntries, Empfänger 1</translation>
    </message>
    <message>
        <source>A leader of an older term is refused.</source>
        <translation>Ein Leader aus einem älteren Term wird abgelehnt.</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 2</source>
        <translation>AppendEntries, Empfänger 2</translation>
    </message>
    <message>
        <source>Entries are refused unless the log holds an entry at prevLogIndex whose term is prevLogTerm.</source>
        <translation>Einträge werden abgelehnt, wenn im Log direkt vor ihnen kein Eintrag mit dem Term steht, den der Leader dort hat.</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 3</source>
        <translation>AppendEntries, Empfänger 3</translation>
    </message>
    <message>
        <source>An entry that conflicts with a new one is deleted, with all that follow it.</source>
        <translation>Ein Eintrag, der einem neuen widerspricht, wird gelöscht, samt allen, die ihm folgen.</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 4</source>
        <translation>AppendEntries, Empfänger 4</translation>
    </message>
    <message>
        <source>Entries that the log does not hold yet are appended.</source>
        <translation>Einträge, die noch nicht im Log stehen, werden angehängt.</translation>
    </message>
    <message>
        <source>AppendEntries, receiver 5</source>
        <translation>AppendEntries, Empfänger 5</translation>
    </message>
    <message>
        <source>commitIndex follows the leader&apos;s, but never beyond the last entry that this message confirms.</source>
        <translation>commitIndex folgt dem des Leaders, aber nie über den letzten Eintrag hinaus, für den diese Nachricht bürgt.</translation>
    </message>
    <message>
        <source>RequestVote, receiver 1</source>
        <translation>RequestVote, Empfänger 1</translation>
    </message>
    <message>
        <source>A candidate of an older term is denied.</source>
        <translation>Ein Kandidat aus einem älteren Term bekommt keine Stimme.</translation>
    </message>
    <message>
        <source>RequestVote, receiver 2</source>
        <translation>RequestVote, Empfänger 2</translation>
    </message>
    <message>
        <source>The vote goes to one candidate per term, and only if its log is at least as up to date as the voter&apos;s.</source>
        <translation>Die Stimme bekommt nur ein Kandidat pro Term, und nur, wenn sein Log mindestens so aktuell ist wie das des Wählers.</translation>
    </message>
    <message>
        <source>All servers 1</source>
        <translation>Alle Server, Regel 1</translation>
    </message>
    <message>
        <source>Committed entries are applied to the state machine, in order.</source>
        <translation>Committete Einträge werden auf die Zustandsmaschine angewendet, der Reihe nach.</translation>
    </message>
    <message>
        <source>All servers 2</source>
        <translation>Alle Server, Regel 2</translation>
    </message>
    <message>
        <source>A server that sees a higher term adopts it and becomes a follower.</source>
        <translation>Wer einen höheren Term sieht, übernimmt ihn und wird Follower.</translation>
    </message>
    <message>
        <source>Followers 1</source>
        <translation>Follower, Regel 1</translation>
    </message>
    <message>
        <source>Followers only answer; they send no requests themselves.</source>
        <translation>Follower antworten nur; sie stellen selbst keine Anfragen.</translation>
    </message>
    <message>
        <source>Followers 2</source>
        <translation>Follower, Regel 2</translation>
    </message>
    <message>
        <source>A follower whose election timer runs out becomes a candidate.</source>
        <translation>Ein Follower, dessen Wahltimer abläuft, wird Kandidat.</translation>
    </message>
    <message>
        <source>Candidates 1</source>
        <translation>Kandidaten, Regel 1</translation>
    </message>
    <message>
        <source>A new candidate enters the next term, votes for itself, restarts its election timer and asks all others for their votes.</source>
        <translation>Ein neuer Kandidat geht in den nächsten Term, stimmt für sich selbst, startet seinen Wahltimer neu und bittet alle anderen um ihre Stimme.</translation>
    </message>
    <message>
        <source>Candidates 2</source>
        <translation>Kandidaten, Regel 2</translation>
    </message>
    <message>
        <source>A candidate with the votes of a majority becomes leader.</source>
        <translation>Ein Kandidat mit den Stimmen einer Mehrheit wird Leader.</translation>
    </message>
    <message>
        <source>Candidates 3</source>
        <translation>Kandidaten, Regel 3</translation>
    </message>
    <message>
        <source>A candidate that hears from the leader of its term becomes a follower.</source>
        <translation>Ein Kandidat, der vom Leader seines Terms hört, wird Follower.</translation>
    </message>
    <message>
        <source>Candidates 4</source>
        <translation>Kandidaten, Regel 4</translation>
    </message>
    <message>
        <source>A candidate whose election timer runs out starts a new election.</source>
        <translation>Ein Kandidat, dessen Wahltimer abläuft, beginnt eine neue Wahl.</translation>
    </message>
    <message>
        <source>Leaders 1</source>
        <translation>Leader, Regel 1</translation>
    </message>
    <message>
        <source>A leader sends heartbeats: at once when elected, and again whenever it is idle.</source>
        <translation>Ein Leader sendet Heartbeats: sofort nach der Wahl und danach immer, wenn er sonst nichts zu senden hat.</translation>
    </message>
    <message>
        <source>Leaders 2</source>
        <translation>Leader, Regel 2</translation>
    </message>
    <message>
        <source>A leader appends a client&apos;s command to its own log first.</source>
        <translation>Ein Leader hängt den Befehl eines Clients zuerst an sein eigenes Log an.</translation>
    </message>
    <message>
        <source>Leaders 3</source>
        <translation>Leader, Regel 3</translation>
    </message>
    <message>
        <source>A follower that lacks entries is sent them from its nextIndex on.</source>
        <translation>Ein Follower, dem Einträge fehlen, bekommt sie ab seinem nextIndex.</translation>
    </message>
    <message>
        <source>Leaders 3, success</source>
        <translation>Leader, Regel 3, Erfolg</translation>
    </message>
    <message>
        <source>After a success nextIndex and matchIndex of that follower advance.</source>
        <translation>Nach einem Erfolg rücken nextIndex und matchIndex dieses Followers vor.</translation>
    </message>
    <message>
        <source>Leaders 3, failure</source>
        <translation>Leader, Regel 3, Ablehnung</translation>
    </message>
    <message>
        <source>After a refusal nextIndex of that follower goes back and the leader tries again.</source>
        <translation>Nach einer Ablehnung geht nextIndex dieses Followers zurück, und der Leader versucht es noch einmal.</translation>
    </message>
    <message>
        <source>Leaders 4</source>
        <translation>Leader, Regel 4</translation>
    </message>
    <message>
        <source>An entry of the leader&apos;s own term that a majority holds is committed, and with it all before it.</source>
        <translation>Ein Eintrag aus dem eigenen Term des Leaders, den eine Mehrheit hat, ist committet, und mit ihm alle davor.</translation>
    </message>
    <message>
        <source>Election restriction</source>
        <translation>Einschränkung bei der Wahl</translation>
    </message>
    <message>
        <source>Of two logs the one whose last term is higher is more up to date; with equal last terms, the longer one.</source>
        <translation>Von zwei Logs ist das aktueller, dessen letzter Term höher ist; bei gleichem letztem Term das längere.</translation>
    </message>
    <message>
        <source>One vote per term</source>
        <translation>Eine Stimme pro Term</translation>
    </message>
    <message>
        <source>A server votes for at most one candidate in a term, the first that asks.</source>
        <translation>Ein Server stimmt in einem Term für höchstens einen Kandidaten, den ersten, der fragt.</translation>
    </message>
    <message>
        <source>Randomized timeouts</source>
        <translation>Zufällige Timeouts</translation>
    </message>
    <message>
        <source>Each election timeout is drawn at random, so that split votes are rare and do not last.</source>
        <translation>Wahl-Timeouts werden jedes Mal neu ausgelost, damit ein Stimmenpatt selten ist und nicht andauert.</translation>
    </message>
    <message>
        <source>Election timer</source>
        <translation>Wahltimer</translation>
    </message>
    <message>
        <source>Only hearing from the current leader, or granting a vote, restarts a follower&apos;s election timer.</source>
        <translation>Nur eine Nachricht vom aktuellen Leader oder eine vergebene Stimme startet den Wahltimer eines Followers neu.</translation>
    </message>
    <message>
        <source>Late replies</source>
        <translation>Verspätete Antworten</translation>
    </message>
    <message>
        <source>A reply that came too late to mean anything is ignored.</source>
        <translation>Eine Antwort, die zu spät kommt, um noch etwas zu bedeuten, wird ignoriert.</translation>
    </message>
    <message>
        <source>Accelerated back-off</source>
        <translation>Accelerated Back-off</translation>
    </message>
    <message>
        <source>A refusal says where the logs may agree, so that nextIndex skips whole terms.</source>
        <translation>Eine Ablehnung verrät, wo die Logs übereinstimmen könnten; so überspringt nextIndex ganze Terme.</translation>
    </message>
    <message>
        <source>No-op entry</source>
        <translation>No-op-Eintrag</translation>
    </message>
    <message>
        <source>A new leader appends an entry without effect, which commits all before it.</source>
        <translation>Ein neuer Leader hängt einen Eintrag ohne Wirkung an, mit dem alle davor committet werden.</translation>
    </message>
    <message>
        <source>Clients ask the leader</source>
        <translation>Clients fragen den Leader</translation>
    </message>
    <message>
        <source>Clients send their commands to the leader; a server that does not lead refuses them and names the leader it knows.</source>
        <translation>Clients senden ihre Befehle an den Leader; ein Server, der nicht Leader ist, lehnt sie ab und nennt den Leader, den er kennt.</translation>
    </message>
    <message>
        <source>Answer after apply</source>
        <translation>Antwort erst nach dem Anwenden</translation>
    </message>
    <message>
        <source>A client is answered only after its command was applied.</source>
        <translation>Ein Client bekommt erst eine Antwort, wenn sein Befehl angewendet ist.</translation>
    </message>
    <message>
        <source>Retry forever</source>
        <translation>Endlos wiederholen</translation>
    </message>
    <message>
        <source>A leader repeats AppendEntries until every follower holds every entry.</source>
        <translation>Ein Leader wiederholt AppendEntries, bis jeder Follower jeden Eintrag hat.</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Neustart</translation>
    </message>
    <message>
        <source>A restarted server is a follower that knows what its disk holds and nothing else.</source>
        <translation>Ein neu gestarteter Server ist Follower und weiß nur, was auf seiner Platte steht.</translation>
    </message>
    <message>
        <source>Only entries of its own term</source>
        <translation>Nur Einträge aus dem eigenen Term</translation>
    </message>
    <message>
        <source>A leader never concludes from counting copies that an entry of an older term is committed.</source>
        <translation>Ein Leader schließt nie aus der Zahl der Kopien, dass ein Eintrag aus einem älteren Term committet ist.</translation>
    </message>
    <message>
        <source>Leader stickiness</source>
        <translation>Leader Stickiness</translation>
    </message>
    <message>
        <source>PreVote</source>
        <translation>PreVote</translation>
    </message>
    <message>
        <source>A server raises its term to campaign only after a majority has said that it would vote for it; a server that hears from a leader says no.</source>
        <translation>Bevor ein Server seinen Term erhöht und kandidiert, muss eine Mehrheit gesagt haben, dass sie für ihn stimmen würde; wer von einem Leader hört, sagt Nein.</translation>
    </message>
    <message>
        <source>CheckQuorum</source>
        <translation>CheckQuorum</translation>
    </message>
    <message>
        <source>A leader that has not heard from a majority for an election timeout steps down, so that its clients look for another.</source>
        <translation>Ein Leader, der einen Wahl-Timeout lang von keiner Mehrheit gehört hat, tritt zurück, damit seine Clients sich einen anderen suchen.</translation>
    </message>
    <message>
        <source>Leadership transfer</source>
        <translation>Übergabe der Führung</translation>
    </message>
    <message>
        <source>A leader that transfers its leadership takes no new commands, brings its successor up to date and makes it campaign at once; after an election timeout it gives up.</source>
        <translation>Ein Leader, der die Führung übergeben soll, nimmt keine neuen Befehle an, bringt seinen Nachfolger auf den neuesten Stand und lässt ihn sofort kandidieren; nach einem Wahl-Timeout bricht er die Übergabe ab.</translation>
    </message>
    <message>
        <source>Log compaction</source>
        <translation>Log-Kompaktierung</translation>
    </message>
    <message>
        <source>A server writes a snapshot of what it has applied, with the last index, its term and the configuration, and discards the log up to there.</source>
        <translation>Ein Server schreibt einen Snapshot von dem, was er angewendet hat, mit dem letzten Index, dessen Term und der Konfiguration, und verwirft das Log bis dorthin.</translation>
    </message>
    <message>
        <source>Sending a snapshot</source>
        <translation>Einen Snapshot senden</translation>
    </message>
    <message>
        <source>A follower that needs an entry which the leader has discarded is sent the leader&apos;s snapshot, chunk by chunk.</source>
        <translation>Braucht ein Follower einen Eintrag, den der Leader schon verworfen hat, so bekommt er den Snapshot des Leaders, Stück für Stück.</translation>
    </message>
    <message>
        <source>A snapshot that brings nothing new</source>
        <translation>Ein Snapshot, der nichts Neues bringt</translation>
    </message>
    <message>
        <source>A snapshot that covers no more than what the follower knows to be committed changes nothing; the leader continues after it.</source>
        <translation>Ein Snapshot, der nicht weiter reicht als das, was der Follower schon als committet kennt, ändert nichts; der Leader macht mit den Einträgen dahinter weiter.</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 1</source>
        <translation>InstallSnapshot, Empfänger 1</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 2</source>
        <translation>InstallSnapshot, Empfänger 2</translation>
    </message>
    <message>
        <source>The first chunk begins a new snapshot file.</source>
        <translation>Mit dem ersten Stück beginnt eine neue Snapshot-Datei.</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 3</source>
        <translation>InstallSnapshot, Empfänger 3</translation>
    </message>
    <message>
        <source>A chunk is written at its offset, never after a gap.</source>
        <translation>Ein Stück wird an seinen Offset geschrieben, nie hinter eine Lücke.</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 4</source>
        <translation>InstallSnapshot, Empfänger 4</translation>
    </message>
    <message>
        <source>Each chunk is answered; nothing else is done before the last one has arrived.</source>
        <translation>Jedes Stück wird beantwortet; sonst geschieht nichts, bis das letzte da ist.</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 5</source>
        <translation>InstallSnapshot, Empfänger 5</translation>
    </message>
    <message>
        <source>The whole snapshot is saved, and replaces any that covers less.</source>
        <translation>Der ganze Snapshot wird gespeichert und ersetzt jeden, der weniger umfasst.</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 6</source>
        <translation>InstallSnapshot, Empfänger 6</translation>
    </message>
    <message>
        <source>If the log holds the snapshot&apos;s last entry, what follows it stays.</source>
        <translation>Enthält das Log den letzten Eintrag des Snapshots, so bleibt alles stehen, was danach kommt.</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 7</source>
        <translation>InstallSnapshot, Empfänger 7</translation>
    </message>
    <message>
        <source>Otherwise the whole log is discarded.</source>
        <translation>Sonst wird das ganze Log verworfen.</translation>
    </message>
    <message>
        <source>InstallSnapshot, receiver 8</source>
        <translation>InstallSnapshot, Empfänger 8</translation>
    </message>
    <message>
        <source>The state machine is reset from the snapshot, and the configuration is taken from it.</source>
        <translation>Die Zustandsmaschine nimmt den Zustand aus dem Snapshot an, und auch die Konfiguration kommt von dort.</translation>
    </message>
    <message>
        <source>ReadIndex</source>
        <translation>ReadIndex</translation>
    </message>
    <message>
        <source>A leader answers a read without a log entry once it has committed an entry of its term, a majority has confirmed that it still leads, and what was committed when it was asked is applied.</source>
        <translation>Ein Leader beantwortet eine Leseanfrage ohne Eintrag im Log, sobald er einen Eintrag aus seinem Term committet hat, eine Mehrheit bestätigt hat, dass er noch Leader ist, und alles angewendet ist, was committet war, als die Anfrage kam.</translation>
    </message>
    <message>
        <source>Reads at followers</source>
        <translation>Lesen bei Followern</translation>
    </message>
    <message>
        <source>A follower asks the leader for the read index, again if no answer comes, and answers once it has applied that.</source>
        <translation>Ein Follower fragt den Leader, ab welchem Index er eine Leseanfrage beantworten darf, fragt noch einmal, wenn keine Antwort kommt, und wartet, bis er diesen Index angewendet hat.</translation>
    </message>
    <message>
        <source>Lease reads</source>
        <translation>Lesen mit Lease</translation>
    </message>
    <message>
        <source>From the start of a round of heartbeats that a majority answered, a leader answers reads at once for a little less than an election timeout.</source>
        <translation>Ein Leader beantwortet Leseanfragen sofort, und zwar etwas weniger als einen Wahl-Timeout lang ab Beginn der letzten Heartbeat-Runde, auf die eine Mehrheit geantwortet hat.</translation>
    </message>
    <message>
        <source>Client sessions</source>
        <translation>Client-Sitzungen</translation>
    </message>
    <message>
        <source>A client opens a session, whose number is the index of the entry that opens it, and numbers its commands in it.</source>
        <translation>Ein Client öffnet eine Sitzung und nummeriert darin seine Befehle; die Nummer der Sitzung ist der Index des Eintrags, der sie öffnet.</translation>
    </message>
    <message>
        <source>Clients retry</source>
        <translation>Clients fragen noch einmal</translation>
    </message>
    <message>
        <source>A client that gets no answer cannot know whether its command was executed. It sends the same command again, to the leader that it was told of, or to any server.</source>
        <translation>Ein Client, der keine Antwort bekommt, sendet denselben Befehl noch einmal, an den Leader, der ihm genannt wurde, oder an irgendeinen Server; denn die Antwort kann verloren sein, obwohl der Befehl ausgeführt wird.</translation>
    </message>
    <message>
        <source>Exactly once</source>
        <translation>Genau einmal</translation>
    </message>
    <message>
        <source>A command whose number was already executed is not executed again; its client gets the stored answer.</source>
        <translation>Ein Befehl, dessen Nummer schon ausgeführt wurde, wird nicht noch einmal ausgeführt; sein Client bekommt die gespeicherte Antwort.</translation>
    </message>
    <message>
        <source>Time never goes back</source>
        <translation>Die Zeit läuft nie zurück</translation>
    </message>
    <message>
        <source>A client sends the highest index that it has seen an answer from, and a server that has not applied that yet makes the read wait.</source>
        <translation>Ein Client nennt den höchsten Index, aus dem er eine Antwort gesehen hat; ein Server, der noch nicht so weit angewendet hat, lässt die Leseanfrage warten.</translation>
    </message>
    <message>
        <source>Joint consensus</source>
        <translation>Joint Consensus</translation>
    </message>
    <message>
        <source>In the joint configuration elections and commitment need a majority of the old voters and one of the new; once it is committed, the new one follows.</source>
        <translation>In der gemeinsamen Konfiguration brauchen Wahlen und Commits eine Mehrheit der alten Wähler und eine der neuen; ist diese Konfiguration committet, folgt die neue.</translation>
    </message>
    <message>
        <source>One server at a time</source>
        <translation>Ein Server nach dem anderen</translation>
    </message>
    <message>
        <source>When one voter joins or leaves, every majority of the old voters shares a server with every majority of the new, so no joint configuration is needed. A leader begins such a change only after it has committed an entry of its own term (the 2015 fix).</source>
        <translation>Kommt oder geht nur ein Wähler, so hat jede Mehrheit der alten Wähler mit jeder Mehrheit der neuen einen Server gemeinsam; eine gemeinsame Konfiguration ist also nicht nötig. Ein Leader beginnt eine solche Änderung erst, nachdem er einen Eintrag aus seinem eigenen Term committet hat (Korrektur von 2015).</translation>
    </message>
    <message>
        <source>Configuration in force</source>
        <translation>Geltende Konfiguration</translation>
    </message>
    <message>
        <source>The latest configuration in a server&apos;s log is in force there, committed or not; when its entry is deleted, the one before it is again.</source>
        <translation>Auf einem Server gilt die neueste Konfiguration in seinem Log, ob committet oder nicht; wird ihr Eintrag gelöscht, gilt wieder die davor.</translation>
    </message>
    <message>
        <source>One change at a time</source>
        <translation>Eine Änderung nach der anderen</translation>
    </message>
    <message>
        <source>A leader begins a change of the configuration only when the one before is committed.</source>
        <translation>Ein Leader beginnt eine Änderung der Konfiguration erst, wenn die vorige committet ist.</translation>
    </message>
    <message>
        <source>Catching up</source>
        <translation>Aufholen</translation>
    </message>
    <message>
        <source>New servers do not vote before they hold the log: they catch up in rounds, until a round is shorter than an election timeout.</source>
        <translation>Neue Server stimmen nicht mit ab, bevor sie das Log haben: Sie holen in Runden auf, bis eine Runde kürzer ist als ein Wahl-Timeout.</translation>
    </message>
    <message>
        <source>A leader that leaves</source>
        <translation>Ein Leader, der geht</translation>
    </message>
    <message>
        <source>A leader that is not in the new configuration does not count itself, and steps down once that is committed.</source>
        <translation>Ein Leader, der nicht zur neuen Konfiguration gehört, zählt sich selbst nicht mit und tritt zurück, sobald sie committet ist.</translation>
    </message>
    <message>
        <source>Pipelining</source>
        <translation>Pipelining</translation>
    </message>
    <message>
        <source>A leader need not wait for answers from a follower whose log agrees: it sends more, up to a window; after a refusal it goes back and sends one message at a time until one succeeds.</source>
        <translation>Stimmt das Log eines Followers überein, sendet ihm der Leader weitere Nachrichten, bevor die Antwort da ist, höchstens ein Fenster voll; nach einer Ablehnung geht er zurück und sendet Nachrichten einzeln, bis eine Erfolg hat.</translation>
    </message>
    <message>
        <source>Batching</source>
        <translation>Batching</translation>
    </message>
    <message>
        <source>Waiting entries are sent in one message, and those that arrive while the disk is writing share the next write.</source>
        <translation>Einträge, die sich angesammelt haben, reisen in einer Nachricht, und was sich ansammelt, während die Platte schreibt, kommt zusammen in den nächsten Schreibvorgang.</translation>
    </message>
    <message>
        <source>Writing to the leader&apos;s disk in parallel</source>
        <translation>Paralleles Schreiben auf die Platte des Leaders</translation>
    </message>
    <message>
        <source>A leader may send entries while its own disk is still writing them; it counts itself only once they are durable.</source>
        <translation>Ein Leader darf Einträge senden, während seine eigene Platte sie noch schreibt; sich selbst zählt er erst mit, wenn sie dauerhaft sind.</translation>
    </message>
    <message>
        <source>Flow control</source>
        <translation>Flusskontrolle</translation>
    </message>
    <message>
        <source>A leader with too many uncommitted entries of its term takes no more commands, and it sends no more to a follower that has too much in flight.</source>
        <translation>Ein Leader, der zu viele nicht committete Einträge aus seinem Term hat, nimmt keine Befehle mehr an; und einem Follower, zu dem zu viel unterwegs ist, sendet er nichts mehr.</translation>
    </message>
    <message>
        <source>Configuration in force when applied</source>
        <translation>Konfiguration gilt erst, wenn sie angewendet ist</translation>
    </message>
    <message>
        <source>A configuration is in force on a server only when its entry is applied there, and no change begins while one is not applied. The paper and the dissertation have it in force as soon as the entry is in the log.</source>
        <translation>Eine Konfiguration gilt auf einem Server erst, wenn ihr Eintrag dort angewendet ist, und keine Änderung beginnt, solange eine frühere nicht angewendet ist. Im Paper und in der Dissertation gilt sie, sobald der Eintrag im Log steht.</translation>
    </message>
    <message>
        <source>Election priority</source>
        <translation>Priorität bei der Wahl</translation>
    </message>
    <message>
        <source>A server whose election timer runs out leaves the election to voters of higher priority; each timeout without a leader lowers the priority that it waits for.</source>
        <translation>Ein Server, dessen Wahltimer abläuft, überlässt die Wahl den Wählern mit höherer Priorität; jeder Timeout ohne Leader senkt die Priorität, auf die er wartet.</translation>
    </message>
    <message>
        <source>Local reads</source>
        <translation>Lokales Lesen</translation>
    </message>
    <message>
        <source>A server that answers a read from its own state without asking may return a stale value: a leader may have been replaced without knowing it, and a follower may be behind.</source>
        <translation>Ein Server, der eine Leseanfrage aus seinem eigenen Zustand beantwortet und niemanden fragt, nennt vielleicht einen veralteten Wert: Ein Leader kann abgelöst sein, ohne es zu wissen, und ein Follower kann zurückliegen.</translation>
    </message>
    <message>
        <source>voted for %1</source>
        <translation>stimmte für %1</translation>
    </message>
    <message>
        <source>pre-votes %1</source>
        <translation>Zusagen %1</translation>
    </message>
    <message>
        <source>votes %1</source>
        <translation>Stimmen %1</translation>
    </message>
    <message>
        <source>log up to %1</source>
        <translation>Log bis %1</translation>
    </message>
    <message>
        <source>knows that %1 is committed</source>
        <translation>weiß, dass %1 committet ist</translation>
    </message>
    <message>
        <source>snapshot of %1 up to index %2</source>
        <translation>Snapshot von %1 bis Index %2</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 Byte</translation>
    </message>
    <message>
        <source>election timer manual</source>
        <translation>Wahltimer manuell</translation>
    </message>
    <message>
        <source>election timer %1 ms left</source>
        <translation>Wahltimer noch %1 ms</translation>
    </message>
    <message>
        <source>waits at the paused server</source>
        <translation>wartet am eingefrorenen Server</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>Client %1</translation>
    </message>
    <message>
        <source>session %1</source>
        <translation>Sitzung %1</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>untätig</translation>
    </message>
    <message>
        <source>waits for the answer to %1, attempt %2</source>
        <translation>wartet auf die Antwort auf %1, Versuch %2</translation>
    </message>
    <message>
        <source>%1 clients, of which %2 wait for an answer</source>
        <translation>%1 Clients, davon warten %2 auf eine Antwort</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>verloren</translation>
    </message>
    <message>
        <source>link between %1 and %2</source>
        <translation>Verbindung zwischen %1 und %2</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>getrennt</translation>
    </message>
    <message>
        <source>cut from %1 to %2</source>
        <translation>getrennt von %1 nach %2</translation>
    </message>
    <message>
        <source>entry %1 of %2</source>
        <translation>Eintrag %1 von %2</translation>
    </message>
    <message>
        <source>the cluster has committed up to index %1</source>
        <translation>der Cluster hat bis Index %1 committet</translation>
    </message>
    <message>
        <source>entry %1 is committed in the cluster</source>
        <translation>Eintrag %1 ist im Cluster committet</translation>
    </message>
    <message>
        <source>%1 has lost its entry %2</source>
        <translation>%1 hat seinen Eintrag %2 verloren</translation>
    </message>
    <message>
        <source>its client was never answered</source>
        <translation>sein Client bekam nie eine Antwort</translation>
    </message>
    <message>
        <source>its client knows that the outcome is unknown</source>
        <translation>sein Client weiß, dass der Ausgang unbekannt ist</translation>
    </message>
    <message>
        <source>all messages are blocked</source>
        <translation>alle Nachrichten sind blockiert</translation>
    </message>
    <message>
        <source>%1 is blocked everywhere</source>
        <translation>%1 ist überall blockiert</translation>
    </message>
    <message>
        <source>%1 would vote for %2</source>
        <translation>%1 würde für %2 stimmen</translation>
    </message>
    <message>
        <source>%1 would not vote for %2</source>
        <translation>%1 würde nicht für %2 stimmen</translation>
    </message>
    <message>
        <source>%1 voted for %2</source>
        <translation>%1 stimmte für %2</translation>
    </message>
    <message>
        <source>%1 denied %2 its vote</source>
        <translation>%1 verweigerte %2 die Stimme</translation>
    </message>
    <message>
        <source>%1&apos;s answer has not reached %2</source>
        <translation>Die Antwort von %1 ist noch nicht bei %2</translation>
    </message>
    <message>
        <source>nextIndex of %1 for %2: %3</source>
        <translation>nextIndex von %1 für %2: %3</translation>
    </message>
    <message>
        <source>matchIndex of %1 for %2: %3</source>
        <translation>matchIndex von %1 für %2: %3</translation>
    </message>
    <message>
        <source>a configuration</source>
        <translation>eine Konfiguration</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>angewendet</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>committet</translation>
    </message>
    <message>
        <source>committed, but this server does not know it yet</source>
        <translation>committet, aber dieser Server weiß es noch nicht</translation>
    </message>
    <message>
        <source>not committed</source>
        <translation>nicht committet</translation>
    </message>
    <message>
        <source>clock at %1 times the speed</source>
        <translation>Uhr mit %1-fachem Tempo</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>Platte voll</translation>
    </message>
    <message>
        <source>slow disk: a write takes up to %1 ms</source>
        <translation>langsame Platte: Schreiben dauert bis zu %1 ms</translation>
    </message>
    <message>
        <source>messages that it sends are blocked</source>
        <translation>Nachrichten von ihm sind blockiert</translation>
    </message>
    <message>
        <source>messages to it are blocked</source>
        <translation>Nachrichten an ihn sind blockiert</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>von %1 an %2</translation>
    </message>
    <message>
        <source>entries %1 to %2</source>
        <translation>Einträge %1 bis %2</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>Ausgang unbekannt</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>%1 to %2 takes %3 to %4 ms and loses %5 %</source>
        <translation>von %1 nach %2 dauert es %3 bis %4 ms, und %5 % gehen verloren</translation>
    </message>
    <message>
        <source>heartbeat (AppendEntries without entries)</source>
        <translation>Heartbeat (AppendEntries ohne Einträge)</translation>
    </message>
    <message>
        <source>a client&apos;s request</source>
        <translation>Client-Anfrage</translation>
    </message>
    <message>
        <source>reply to a client</source>
        <translation>Antwort an einen Client</translation>
    </message>
    <message>
        <source>reply to %1</source>
        <translation>Antwort auf %1</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>Committet</translation>
    </message>
    <message>
        <source>%1 is in term</source>
        <translation>%1 ist in Term</translation>
    </message>
    <message>
        <source>%1 holds</source>
        <translation>%1 hat</translation>
    </message>
    <message>
        <source>%1&apos;s commitIndex</source>
        <translation>%1 kennt Commits bis</translation>
    </message>
    <message>
        <source>is not there</source>
        <translation>gibt es nicht</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>up to index %1, %2 of term %3</source>
        <translation>bis Index %1, %2 aus Term %3</translation>
    </message>
    <message>
        <source>Nothing has happened yet. Press Space to play, or the right arrow key for the first event.</source>
        <translation>Noch ist nichts passiert. Die Leertaste spielt ab, die Pfeiltaste nach rechts zeigt das erste Ereignis.</translation>
    </message>
    <message>
        <source>Press Space to play</source>
        <translation>Die Leertaste spielt ab</translation>
    </message>
    <message>
        <source>%1 is broken</source>
        <translation>%1 ist verletzt</translation>
    </message>
    <message>
        <source>term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>A stretch of time with at most one leader. Terms are numbered, and begin with an election.</source>
        <translation>Ein Zeitabschnitt mit höchstens einem Leader. Terme sind nummeriert und beginnen mit einer Wahl.</translation>
    </message>
    <message>
        <source>The server that takes the clients&apos; commands in its term and sends them to all others.</source>
        <translation>Der Server, der in seinem Term die Befehle der Clients annimmt und an alle anderen sendet.</translation>
    </message>
    <message>
        <source>A server that only answers leaders and candidates. Every server begins as one.</source>
        <translation>Ein Server, der nur Leadern und Kandidaten antwortet. Jeder Server fängt so an.</translation>
    </message>
    <message>
        <source>A server that asks the others to make it leader, because it has not heard from one for too long.</source>
        <translation>Ein Server, der die anderen bittet, ihn zum Leader zu machen, weil er zu lange von keinem Leader gehört hat.</translation>
    </message>
    <message>
        <source>election</source>
        <translation>Wahl</translation>
    </message>
    <message>
        <source>How a term gets its leader: a candidate needs the votes of a majority.</source>
        <translation>So bekommt ein Term seinen Leader: Ein Kandidat braucht die Stimmen einer Mehrheit.</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>Stimme</translation>
    </message>
    <message>
        <source>A server&apos;s yes to a candidate. Each server has one in each term, and keeps it on disk.</source>
        <translation>Das Ja eines Servers zu einem Kandidaten. Jeder Server hat eine Stimme je Term und hält auf der Platte fest, wem er sie gibt.</translation>
    </message>
    <message>
        <source>majority</source>
        <translation>Mehrheit</translation>
    </message>
    <message>
        <source>More than half of the voters. Any two majorities share a server, so no two can decide against each other.</source>
        <translation>Mehr als die Hälfte der Wähler. Zwei Mehrheiten haben immer einen Server gemeinsam, können also nicht gegeneinander entscheiden.</translation>
    </message>
    <message>
        <source>timeout</source>
        <translation>Timeout</translation>
    </message>
    <message>
        <source>How long a follower waits to hear from a leader before it campaigns; drawn at random each time.</source>
        <translation>So lange wartet ein Follower auf ein Lebenszeichen des Leaders, bevor er kandidiert; die Zeit wird jedes Mal neu ausgelost.</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>An AppendEntries without entries, by which a leader shows that it is there.</source>
        <translation>Ein AppendEntries ohne Einträge, mit dem ein Leader zeigt, dass er noch da ist.</translation>
    </message>
    <message>
        <source>log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>The numbered list of commands that each server keeps. Raft makes all logs the same.</source>
        <translation>Die nummerierte Liste von Befehlen, die jeder Server hat. Raft macht alle Logs gleich.</translation>
    </message>
    <message>
        <source>entry</source>
        <translation>Eintrag</translation>
    </message>
    <message>
        <source>One line of a log: a command, with the term in which a leader received it.</source>
        <translation>Eine Zeile eines Logs: ein Befehl mit dem Term, in dem ein Leader ihn bekam.</translation>
    </message>
    <message>
        <source>index</source>
        <translation>Index</translation>
    </message>
    <message>
        <source>The number of an entry&apos;s place in the log, from 1.</source>
        <translation>Die Nummer des Platzes, an dem ein Eintrag im Log steht, ab 1.</translation>
    </message>
    <message>
        <source>commit commits commitIndex commitment</source>
        <translation>committen committete committeten committeter Commit Commits commitIndex</translation>
    </message>
    <message>
        <source>An entry of the leader&apos;s own term that it knows a majority to hold, and every entry before it: no crash undoes them.</source>
        <translation>Ein Eintrag aus dem eigenen Term des Leaders, den er bei einer Mehrheit gezählt hat, und jeder Eintrag davor: Kein Absturz macht sie rückgängig.</translation>
    </message>
    <message>
        <source>A server has carried the command out on its own copy of the data.</source>
        <translation>Ein Server hat den Befehl auf seiner eigenen Kopie der Daten ausgeführt.</translation>
    </message>
    <message>
        <source>The index of the entry that the leader will send to a follower next.</source>
        <translation>Der Index des Eintrags, den der Leader einem Follower als Nächstes sendet.</translation>
    </message>
    <message>
        <source>The last index up to which the leader knows a follower&apos;s log to match its own.</source>
        <translation>Der letzte Index, bis zu dem das Log eines Followers nach Wissen des Leaders mit seinem eigenen übereinstimmt.</translation>
    </message>
    <message>
        <source>The message by which a leader sends entries, and names the one before them for comparison.</source>
        <translation>Die Nachricht, mit der ein Leader Einträge sendet; zum Vergleich nennt sie auch den Eintrag davor.</translation>
    </message>
    <message>
        <source>The message by which a candidate asks for a vote, and says where its log ends.</source>
        <translation>Die Nachricht, mit der ein Kandidat um eine Stimme bittet; sie sagt auch, wo sein Log endet.</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>The network splits into groups of servers that cannot reach each other.</source>
        <translation>Das Netz zerfällt in Gruppen von Servern, die einander nicht erreichen.</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>The data as of some index, which replaces all entries up to there.</source>
        <translation>Der Stand der Daten bei einem bestimmten Index; er ersetzt alle Einträge bis dorthin.</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>A server that gets the log but does not vote yet.</source>
        <translation>Ein Server, der das Log bekommt, aber noch nicht mitstimmt.</translation>
    </message>
    <message>
        <source>session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>What the servers remember of a client, so that a command that it sends twice is carried out once.</source>
        <translation>Was sich die Server über einen Client merken, damit ein doppelt gesendeter Befehl nur einmal ausgeführt wird.</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>A stretch of time in which no other leader can be elected, if all clocks run alike.</source>
        <translation>Ein Zeitabschnitt, in dem kein anderer Leader gewählt werden kann, wenn alle Uhren gleich schnell gehen.</translation>
    </message>
    <message>
        <source>linearizability</source>
        <translation>Linearisierbarkeit</translation>
    </message>
    <message>
        <source>To its clients the cluster looks like one server that carries out one command at a time.</source>
        <translation>Für seine Clients sieht der Cluster aus wie ein einziger Server, der einen Befehl nach dem anderen ausführt.</translation>
    </message>
    <message>
        <source>A server first asks whether it could win, so that it does not disrupt the cluster if it cannot.</source>
        <translation>Ein Server fragt zuerst, ob er gewinnen könnte; wenn nicht, stört er niemanden.</translation>
    </message>
    <message>
        <source>A leader that no longer hears from a majority steps down by itself.</source>
        <translation>Ein Leader, der von keiner Mehrheit mehr hört, tritt von selbst zurück.</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>the grey arc is its election timer; it runs out at 12 o&apos;clock</source>
        <translation>der graue Bogen ist sein Wahltimer; er läuft nach oben hin ab</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>Kandidat</translation>
    </message>
    <message>
        <source>dashed, with a mark for each vote</source>
        <translation>gestrichelt, mit einer Marke je Stimme</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>keeps term, vote and log on its disk</source>
        <translation>behält Term, Stimme und Log auf der Platte</translation>
    </message>
    <message>
        <source>Selected</source>
        <translation>Ausgewählt</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Vote for me?</source>
        <translation>Stimme für mich?</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>AppendEntries without entries</source>
        <translation>AppendEntries ohne Einträge</translation>
    </message>
    <message>
        <source>New entries</source>
        <translation>Neue Einträge</translation>
    </message>
    <message>
        <source>each in the colour of its term</source>
        <translation>jeder in der Farbe seines Terms</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>for a server that is too far behind</source>
        <translation>für einen Server, der zu weit zurückliegt</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>Verloren</translation>
    </message>
    <message>
        <source>Several</source>
        <translation>Mehrere</translation>
    </message>
    <message>
        <source>on the same path, drawn as one</source>
        <translation>auf demselben Weg, nur einmal gezeichnet</translation>
    </message>
    <message>
        <source>Log entries</source>
        <translation>Log-Einträge</translation>
    </message>
    <message>
        <source>Not committed</source>
        <translation>Nicht committet</translation>
    </message>
    <message>
        <source>it may still be lost</source>
        <translation>kann noch verloren gehen</translation>
    </message>
    <message>
        <source>this server does not know it yet</source>
        <translation>dieser Server weiß es noch nicht</translation>
    </message>
    <message>
        <source>Known</source>
        <translation>Bekannt</translation>
    </message>
    <message>
        <source>this server knows that it is committed</source>
        <translation>dieser Server weiß vom Commit</translation>
    </message>
    <message>
        <source>Applied</source>
        <translation>Angewendet</translation>
    </message>
    <message>
        <source>carried out by this server</source>
        <translation>von diesem Server ausgeführt</translation>
    </message>
    <message>
        <source>replaced by another leader&apos;s entry</source>
        <translation>durch den Eintrag eines anderen Leaders ersetzt</translation>
    </message>
    <message>
        <source>all up to index 12, in one block</source>
        <translation>alles bis Index 12 in einem Block</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>who votes from here on</source>
        <translation>wer von hier an stimmberechtigt ist</translation>
    </message>
    <message>
        <source>Next, match</source>
        <translation>Next, Match</translation>
    </message>
    <message>
        <source>what the leader sends next, and up to where it knows that the logs agree</source>
        <translation>was der Leader als Nächstes sendet und bis wohin die Logs, soweit er weiß, übereinstimmen</translation>
    </message>
    <message>
        <source>Network and time</source>
        <translation>Netz und Zeit</translation>
    </message>
    <message>
        <source>nothing gets through; the smaller side is shaded</source>
        <translation>nichts kommt durch; die kleinere Seite liegt im Schatten</translation>
    </message>
    <message>
        <source>Slow clock</source>
        <translation>Langsame Uhr</translation>
    </message>
    <message>
        <source>runs at half speed</source>
        <translation>geht mit halbem Tempo</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>Langsame Platte</translation>
    </message>
    <message>
        <source>and how long a write takes at most</source>
        <translation>und wie lange das Schreiben höchstens dauert</translation>
    </message>
    <message>
        <source>Full disk</source>
        <translation>Volle Platte</translation>
    </message>
    <message>
        <source>can store no more entries</source>
        <translation>kann keine Einträge mehr speichern</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
    <message>
        <source>messages of some kind do not get in or out</source>
        <translation>bestimmte Nachrichten kommen nicht rein oder raus</translation>
    </message>
    <message>
        <source>Who leads</source>
        <translation>Wer führt</translation>
    </message>
    <message>
        <source>thin: an old leader that does not know that it is deposed</source>
        <translation>dünn: ein alter Leader, der noch nicht weiß, dass er abgesetzt ist</translation>
    </message>
    <message>
        <source>Trouble</source>
        <translation>Störung</translation>
    </message>
    <message>
        <source>from its start until it was repaired</source>
        <translation>von Anfang bis Ende</translation>
    </message>
    <message>
        <source>Bookmark</source>
        <translation>Lesezeichen</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
    <message>
        <source>Colour is the term. Shape is the role. Red is trouble.</source>
        <translation>Farbe heißt Term. Form heißt Rolle. Rot heißt Störung.</translation>
    </message>
    <message>
        <source>lost, never answered</source>
        <translation>verloren, nie beantwortet</translation>
    </message>
    <message>
        <source>lost, outcome unknown</source>
        <translation>verloren, Ausgang unbekannt</translation>
    </message>
    <message>
        <source>No entries yet</source>
        <translation>Noch keine Einträge</translation>
    </message>
    <message>
        <source>▲ next and ] match of %1</source>
        <translation>▲ nextIndex und ] matchIndex von %1</translation>
    </message>
    <message>
        <source>direct</source>
        <translation>direkt</translation>
    </message>
    <message>
        <source>no order explains this answer</source>
        <translation>keine Reihenfolge erklärt diese Antwort</translation>
    </message>
    <message>
        <source>no answer yet</source>
        <translation>noch keine Antwort</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>abgelehnt</translation>
    </message>
    <message>
        <source>no value</source>
        <translation>kein Wert</translation>
    </message>
    <message>
        <source>not set, it is %1</source>
        <translation>nicht gesetzt, Wert ist %1</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>Sitzung abgelaufen</translation>
    </message>
    <message>
        <source>done</source>
        <translation>erledigt</translation>
    </message>
    <message>
        <source>leads term %1</source>
        <translation>ist Leader in Term %1</translation>
    </message>
    <message>
        <source>the network is split</source>
        <translation>das Netz ist geteilt</translation>
    </message>
    <message>
        <source>Zoom in with the wheel to see single messages.</source>
        <translation>Zoome mit dem Mausrad hinein, um einzelne Nachrichten zu sehen.</translation>
    </message>
    <message>
        <source>campaigns</source>
        <translation>kandidiert</translation>
    </message>
    <message>
        <source>steps down</source>
        <translation>tritt zurück</translation>
    </message>
    <message>
        <source>commits</source>
        <translation>committet</translation>
    </message>
    <message>
        <source>appends %1</source>
        <translation>hängt %1 an</translation>
    </message>
    <message>
        <source>holds %1</source>
        <translation>hat %1</translation>
    </message>
    <message>
        <source>commits, too</source>
        <translation>weiß es</translation>
    </message>
    <message>
        <source>loses %1</source>
        <translation>verliert %1</translation>
    </message>
    <message>
        <source>pauses</source>
        <translation>wird eingefroren</translation>
    </message>
    <message>
        <source>runs again</source>
        <translation>läuft wieder</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <extracomment>What is wrong, and what would be allowed</extracomment>
        <translation>%1; %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>A place in a file, and what is wrong there</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <extracomment>A server&apos;s name, and what it does or what is wrong with it: &quot;S2 starts an election&quot;</extracomment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>AppendEntries, at the receiver</source>
        <translation>AppendEntries, beim Empfänger</translation>
    </message>
    <message>
        <source>RequestVote, at the receiver</source>
        <translation>RequestVote, beim Empfänger</translation>
    </message>
    <message>
        <source>All servers</source>
        <translation>Alle Server</translation>
    </message>
    <message>
        <source>Followers</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Candidates</source>
        <translation>Kandidaten</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>From the paper&apos;s text</source>
        <translation>Was der Text ergänzt</translation>
    </message>
    <message>
        <source>Membership changes</source>
        <translation>Änderung der Konfiguration</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>From the dissertation</source>
        <translation>Aus der Dissertation</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>of %1</source>
        <translation>von %1</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>auf der Platte</translation>
    </message>
    <message>
        <source>in memory</source>
        <translation>im Speicher</translation>
    </message>
    <message>
        <source>while it leads</source>
        <translation>solange er führt</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>One event back</source>
        <translation>Ein Ereignis zurück</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>One event forward</source>
        <translation>Ein Ereignis vor</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>in, out</source>
        <translation>rein, raus</translation>
    </message>
    <message>
        <source>out</source>
        <translation>raus</translation>
    </message>
    <message>
        <source>in</source>
        <translation>rein</translation>
    </message>
    <message>
        <source>%1 wait</source>
        <translation>%1 warten</translation>
    </message>
    <message>
        <source>%1 of %2 ✓</source>
        <translation>%1 von %2 ✓</translation>
    </message>
    <message>
        <source>old voters: %1</source>
        <translation>alte Wähler: %1</translation>
    </message>
    <message>
        <source>new voters: %1</source>
        <translation>neue Wähler: %1</translation>
    </message>
    <message>
        <source>old: %1 of %2 ✓</source>
        <translation>alt: %1 von %2 ✓</translation>
    </message>
    <message>
        <source>new: %1 of %2 ✓</source>
        <translation>neu: %1 von %2 ✓</translation>
    </message>
    <message>
        <source>old: %1 of %2</source>
        <translation>alt: %1 von %2</translation>
    </message>
    <message>
        <source>new: %1 of %2</source>
        <translation>neu: %1 von %2</translation>
    </message>
    <message>
        <source>pre-votes for %1</source>
        <translation>Zusagen für %1</translation>
    </message>
    <message>
        <source>votes for %1</source>
        <translation>Stimmen für %1</translation>
    </message>
    <message>
        <source>%1&apos;s entry %2</source>
        <translation>Eintrag %2 von %1</translation>
    </message>
    <message>
        <source>All messages are blocked</source>
        <translation>Alle Nachrichten sind blockiert</translation>
    </message>
    <message>
        <source>Blocked: %1</source>
        <translation>Blockiert: %1</translation>
    </message>
    <message>
        <source>Every server is stopped. Select one and press S to start it again.</source>
        <translation>Alle Server sind angehalten. Wähle einen aus und drücke S, um ihn neu zu starten.</translation>
    </message>
    <message>
        <source>Election timers are manual. Select a server and press T to trigger its timeout.</source>
        <translation>Die Wahltimer sind manuell. Wähle einen Server aus und drücke T, um seinen Timeout auszulösen.</translation>
    </message>
    <message>
        <source>no majority</source>
        <translation>keine Mehrheit</translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation>%1 von %2 laufen</translation>
    </message>
    <message>
        <source>minority</source>
        <translation>Minderheit</translation>
    </message>
    <message>
        <source>%1 leads, term %2</source>
        <translation>%1 führt, Term %2</translation>
    </message>
    <message>
        <source>%1, term %2</source>
        <translation>%1, Term %2</translation>
    </message>
    <message>
        <source>links are cut or messages blocked, from %1 ms on</source>
        <translation>Verbindungen getrennt oder Nachrichten blockiert, ab %1 ms</translation>
    </message>
    <message>
        <source>%1 is not running, from %2 ms on</source>
        <translation>%1 läuft nicht, ab %2 ms</translation>
    </message>
    <message>
        <source>links are cut or messages blocked, from %1 to %2 ms</source>
        <translation>Verbindungen getrennt oder Nachrichten blockiert, von %1 bis %2 ms</translation>
    </message>
    <message>
        <source>%1 is not running, from %2 to %3 ms</source>
        <translation>%1 läuft nicht, von %2 bis %3 ms</translation>
    </message>
    <message>
        <source>branch %1</source>
        <translation>Zweig %1</translation>
    </message>
    <message>
        <source>now: %1 ms</source>
        <translation>jetzt: %1 ms</translation>
    </message>
    <message>
        <source>bookmark: %1</source>
        <translation>Lesezeichen: %1</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>No entries yet. Type a command such as set x 1.</source>
        <translation>Noch keine Einträge. Tippe einen Befehl, etwa set x 1.</translation>
    </message>
    <message>
        <source>No entries yet, and no leader.</source>
        <translation>Noch keine Einträge, und niemand führt.</translation>
    </message>
    <message>
        <source>.</source>
        <extracomment>The sign between a number and its decimals: &quot;12.5&quot;</extracomment>
        <translation>,</translation>
    </message>
    <message>
        <source>Figure</source>
        <translation>Abbildung</translation>
    </message>
    <message>
        <source>beyond</source>
        <translation>weiter als</translation>
    </message>
    <message>
        <source>%1 that it sends are blocked</source>
        <translation>%1 von ihm sind blockiert</translation>
    </message>
    <message>
        <source>%1 to it are blocked</source>
        <translation>%1 an ihn sind blockiert</translation>
    </message>
    <message>
        <source>main</source>
        <translation>Hauptzweig</translation>
    </message>
    <message>
        <source>undone %1</source>
        <translation>zurückgenommen %1</translation>
    </message>
    <message>
        <source>Dotted ring</source>
        <translation>Gepunkteter Ring</translation>
    </message>
    <message>
        <source>a server&apos;s election timer that runs out only when you say so</source>
        <translation>ein Wahltimer, der nur abläuft, wenn du es sagst</translation>
    </message>
    <message>
        <source>← up to index %1</source>
        <translation>← bis Index %1</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>smaller: it follows the log, and has no vote</source>
        <translation>kleiner: Er folgt dem Log und hat keine Stimme</translation>
    </message>
    <message>
        <source>Last, at %1 s: %2, %3. Zoom out to see it.</source>
        <translation>Zuletzt, bei %1 s: %2, %3. Verkleinere, um es zu sehen.</translation>
    </message>
    <message>
        <source>committed, without an answer</source>
        <translation>committet, ohne Antwort</translation>
    </message>
    <message>
        <source>a no-op</source>
        <translation>ein No-op</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>den Leader</translation>
    </message>
    <message>
        <source>any server</source>
        <translation>jeder Server</translation>
    </message>
    <message>
        <source>, one way</source>
        <translation> (eine Richtung)</translation>
    </message>
    <message>
        <source>every message</source>
        <translation>alle Nachrichten</translation>
    </message>
    <message>
        <source>a message</source>
        <translation>eine Nachricht</translation>
    </message>
    <message>
        <source>message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>custom rates</source>
        <translation>eigene Raten</translation>
    </message>
    <message>
        <source>no rule</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>1 command per second</source>
        <translation>1 Befehl pro Sekunde</translation>
    </message>
    <message>
        <source>1 client</source>
        <translation>1 Client</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>heavy</source>
        <translation>stark</translation>
    </message>
    <message>
        <source>some server</source>
        <translation>irgendein Server</translation>
    </message>
    <message>
        <source>a command</source>
        <translation>einen Befehl</translation>
    </message>
    <message>
        <source>It</source>
        <translation>Er</translation>
    </message>
    <message>
        <source>It checks that an entry is there, not its term</source>
        <translation>Er sucht dort einen Eintrag, nicht dessen Term</translation>
    </message>
    <message>
        <source>If it holds any entry just before the new ones, it appends them. It does not check whether that entry is the leader&apos;s.</source>
        <translation>Hat er vor den neuen Einträgen irgendeinen, so hängt er sie an. Ob das der des Leaders ist, fragt er nicht.</translation>
    </message>
    <message>
        <source>A crash makes it forget its vote</source>
        <translation>Ein Absturz lässt ihn seine Stimme vergessen</translation>
    </message>
    <message>
        <source>votedFor is kept only in memory. After a crash, it can vote again in the same term.</source>
        <translation>votedFor steht nur im Speicher. Nach einem Absturz kann er im selben Term noch einmal stimmen.</translation>
    </message>
    <message>
        <source>It votes for any log, however old</source>
        <translation>Er stimmt für jedes Log, wie alt es auch ist</translation>
    </message>
    <message>
        <source>It does not compare the candidate&apos;s log with its own. So a server that lacks committed entries can win.</source>
        <translation>Er vergleicht das Log des Kandidaten nicht mit seinem eigenen. So kann ein Server gewinnen, dem committete Einträge fehlen.</translation>
    </message>
    <message>
        <source>It commits old entries by counting replicas</source>
        <translation>Er committet alte Einträge durch Zählen</translation>
    </message>
    <message>
        <source>It changes the cluster before it has committed anything</source>
        <translation>Er ändert den Cluster, bevor er etwas committet hat</translation>
    </message>
    <message>
        <source>A new leader may not know of a change that an earlier one began. Both changes can be committed, by majorities that do not overlap.</source>
        <translation>Ein neuer Leader weiß vielleicht nichts von einer Änderung, die ein früherer begonnen hat. Beide können beschlossen werden, von Mehrheiten, die sich nicht überschneiden.</translation>
    </message>
    <message>
        <source>It votes for everybody who asks</source>
        <translation>Er stimmt für jeden, der fragt</translation>
    </message>
    <message>
        <source>It does not look at votedFor. Two candidates of one term can both get a majority.</source>
        <translation>Er sieht nicht auf votedFor. Zwei Kandidaten eines Terms können beide eine Mehrheit bekommen.</translation>
    </message>
    <message>
        <source>A crash makes it forget its term</source>
        <translation>Ein Absturz lässt ihn seinen Term vergessen</translation>
    </message>
    <message>
        <source>currentTerm is kept only in memory. After a crash, it can vote again in a term in which it has voted.</source>
        <translation>currentTerm steht nur im Speicher. Nach einem Absturz kann er in einem Term stimmen, in dem er schon gestimmt hat.</translation>
    </message>
    <message>
        <source>A heartbeat clears its vote</source>
        <translation>Ein Heartbeat löscht seine Stimme</translation>
    </message>
    <message>
        <source>Whenever it hears from its leader, it resets votedFor. So it can vote again in the same term.</source>
        <translation>Immer wenn sein Leader schreibt, setzt er votedFor auf leer zurück. So kann er im selben Term noch einmal stimmen.</translation>
    </message>
    <message>
        <source>It adopts a higher term and stays leader</source>
        <translation>Er übernimmt den Term und führt weiter</translation>
    </message>
    <message>
        <source>When it sees a higher term, it adopts it but does not step down. The server that is elected in that term leads, too.</source>
        <translation>Sieht er einen höheren Term, so macht er ihn zu seinem und bleibt Leader. Der Server, der in diesem Term gewählt wird, ist es auch.</translation>
    </message>
    <message>
        <source>It counts votes from an older term</source>
        <translation>Er zählt Stimmen aus einem älteren Term</translation>
    </message>
    <message>
        <source>A vote that arrives late is counted in the election that is going on, where its voter may have voted for another server.</source>
        <translation>Eine verspätete Stimme zählt in der laufenden Wahl, in der ihr Wähler vielleicht für einen anderen gestimmt hat.</translation>
    </message>
    <message>
        <source>It counts replies, not voters</source>
        <translation>Er zählt die Ja, nicht die Wähler</translation>
    </message>
    <message>
        <source>When the network delivers a vote twice, it counts two. So it can win without a majority.</source>
        <translation>Stellt das Netz eine Stimme zweimal zu, so zählt er zwei. So kann er ohne Mehrheit gewinnen.</translation>
    </message>
    <message>
        <source>Half of the votes are enough for it</source>
        <translation>Die Hälfte der Stimmen genügt ihm</translation>
    </message>
    <message>
        <source>It wins with half of the votes, rounded down. Another candidate can have the other half.</source>
        <translation>Er gewinnt mit der Hälfte der Stimmen, abgerundet. Ein anderer Kandidat kann die andere Hälfte haben.</translation>
    </message>
    <message>
        <source>It counts its own vote and gives it away</source>
        <translation>Er zählt die eigene Stimme und verschenkt sie</translation>
    </message>
    <message>
        <source>A candidate counts itself, but its votedFor stays empty. So it also votes for the next candidate that asks, in the same term.</source>
        <translation>Ein Kandidat zählt sich selbst, aber sein votedFor bleibt leer. So stimmt er im selben Term auch für den Nächsten, der fragt.</translation>
    </message>
    <message>
        <source>It votes in a term that is over</source>
        <translation>Er stimmt in einem Term, der vorbei ist</translation>
    </message>
    <message>
        <source>It does not compare the candidate&apos;s term with its own, and grants its vote in the older term, where it may have voted already.</source>
        <translation>Er vergleicht den Term des Kandidaten nicht mit seinem und stimmt in dem älteren Term, in dem er vielleicht schon gestimmt hat.</translation>
    </message>
    <message>
        <source>It changes several servers at once</source>
        <translation>Er wechselt mehrere Server auf einmal</translation>
    </message>
    <message>
        <source>It goes straight to the new configuration. For a while, a majority of the old servers and one of the new ones need not overlap.</source>
        <translation>Er geht direkt zur neuen Konfiguration über. Eine Zeit lang müssen sich eine Mehrheit der alten und eine der neuen Server nicht überschneiden.</translation>
    </message>
    <message>
        <source>It says yes before the disk has the entry</source>
        <translation>Er sagt Ja, bevor der Eintrag auf der Platte ist</translation>
    </message>
    <message>
        <source>It answers the leader at once and writes later. If it crashes in between, an entry that was counted is gone.</source>
        <translation>Er antwortet dem Leader sofort und schreibt später. Stürzt er dazwischen ab, ist ein gezählter Eintrag weg.</translation>
    </message>
    <message>
        <source>It prefers the longer log</source>
        <translation>Er hält das längere Log für das bessere</translation>
    </message>
    <message>
        <source>It compares only how long the logs are. A long log of an old term can win against a shorter one with committed entries.</source>
        <translation>Er vergleicht nur, wie lang die Logs sind. Ein langes Log aus einem alten Term kann gegen ein kürzeres mit committeten Einträgen gewinnen.</translation>
    </message>
    <message>
        <source>It compares the last terms, not the lengths</source>
        <translation>Er vergleicht die letzten Terms, nicht die Längen</translation>
    </message>
    <message>
        <source>A candidate whose log ends in the same term gets its vote, even if it lacks the last entries.</source>
        <translation>Ein Kandidat, dessen Log im selben Term endet, bekommt seine Stimme, auch wenn ihm die letzten Einträge fehlen.</translation>
    </message>
    <message>
        <source>It looks at the length first, and then at the term</source>
        <translation>Er sieht erst auf die Länge, dann auf den Term</translation>
    </message>
    <message>
        <source>The longer log wins, and terms are compared only if the lengths are equal. In Raft, the term comes first.</source>
        <translation>Das längere Log gewinnt, und nur gleich lange werden nach ihren Terms verglichen. Es ist umgekehrt richtig.</translation>
    </message>
    <message>
        <source>It truncates its log at every message</source>
        <translation>Er schneidet sein Log bei jeder Nachricht ab</translation>
    </message>
    <message>
        <source>It deletes everything after the entries of a message. A late message removes what was acknowledged since.</source>
        <translation>Er löscht alles, was hinter den Einträgen einer Nachricht steht. Eine verspätete Nachricht nimmt zurück, was seither bestätigt wurde.</translation>
    </message>
    <message>
        <source>It counts answers from an older term</source>
        <translation>Er zählt Antworten aus einem älteren Term</translation>
    </message>
    <message>
        <source>An acknowledgement from an earlier term may be about entries that were replaced since. It is counted for the current ones.</source>
        <translation>Eine Bestätigung aus einer früheren Amtszeit spricht von Einträgen, die vielleicht ersetzt sind. Sie zählt für die jetzigen.</translation>
    </message>
    <message>
        <source>It counts any yes for its newest entry</source>
        <translation>Er hält jedes Ja für eines zu seinem neuesten Eintrag</translation>
    </message>
    <message>
        <source>When a follower accepts a message, the leader assumes that it holds the whole log, even if the message carried less.</source>
        <translation>Stimmt ein Follower einer Nachricht zu, so gilt er als einer, der alles hat, was der Leader hat, obwohl die Nachricht weniger enthielt.</translation>
    </message>
    <message>
        <source>It trusts what it knew when it led before</source>
        <translation>Er vertraut dem, was er als früherer Leader wusste</translation>
    </message>
    <message>
        <source>matchIndex is not set back to 0 when it is elected again. What a follower held then may have been replaced.</source>
        <translation>matchIndex wird nicht auf 0 gesetzt, wenn er wieder gewählt wird. Was ein Follower damals hatte, kann ersetzt sein.</translation>
    </message>
    <message>
        <source>A snapshot also discards the entries after it</source>
        <translation>Ein Snapshot nimmt die Einträge dahinter mit</translation>
    </message>
    <message>
        <source>It discards its whole log, although the entries after the snapshot match. Some of them may be acknowledged and counted.</source>
        <translation>Er verwirft sein ganzes Log, obwohl die Einträge hinter dem Snapshot passen. Manche davon sind vielleicht bestätigt und gezählt.</translation>
    </message>
    <message>
        <source>It begins a change before the last one is committed</source>
        <translation>Er beginnt eine Änderung, bevor die letzte committet ist</translation>
    </message>
    <message>
        <source>Each change alone keeps majorities that overlap. Two at once do not.</source>
        <translation>Jede Änderung für sich behält Mehrheiten, die sich überschneiden. Zwei auf einmal tun das nicht.</translation>
    </message>
    <message>
        <source>It leaves the joint configuration at once</source>
        <translation>Er verlässt die gemeinsame Konfiguration sofort</translation>
    </message>
    <message>
        <source>It does not wait until the joint configuration is committed. So the new servers can commit something that the old ones know nothing about.</source>
        <translation>Er wartet nicht, bis die gemeinsame Konfiguration committet ist. So können die neuen Server etwas beschließen, von dem die alten nichts wissen.</translation>
    </message>
    <message>
        <source>In a joint configuration, it counts only the new servers</source>
        <translation>In einer gemeinsamen Konfiguration zählt er nur die neuen Server</translation>
    </message>
    <message>
        <source>It counts the copies of learners</source>
        <translation>Er zählt die Kopien von Learnern</translation>
    </message>
    <message>
        <source>A learner&apos;s copy counts like a voter&apos;s. But a learner is not needed to elect the next leader.</source>
        <translation>Die Kopie eines Learners zählt wie die eines Wählers. Aber für die Wahl des nächsten Leaders braucht es keinen Learner.</translation>
    </message>
    <message>
        <source>A leader that leaves counts its own copy</source>
        <translation>Ein Leader, der geht, zählt die eigene Kopie</translation>
    </message>
    <message>
        <source>While it commits a configuration without itself, it still counts its own log, which is not needed to elect the next leader.</source>
        <translation>Während er eine Konfiguration ohne sich committet, zählt er noch sein eigenes Log, das für die Wahl des nächsten Leaders nicht gebraucht wird.</translation>
    </message>
    <message>
        <source>It only ever appends at the end</source>
        <translation>Er hängt immer nur am Ende an</translation>
    </message>
    <message>
        <source>It does not delete what conflicts. New entries go after the old ones, not at the leader&apos;s index.</source>
        <translation>Er löscht nicht, was widerspricht. Neue Einträge kommen hinter die alten, an einen anderen Index als beim Leader.</translation>
    </message>
    <message>
        <source>It replaces one entry and keeps the rest</source>
        <translation>Er ersetzt einen Eintrag und behält den Rest</translation>
    </message>
    <message>
        <source>It overwrites the conflicting entry, and keeps those after it, which are left over from another leader.</source>
        <translation>Er überschreibt, was widerspricht, und behält, was dahinter stand. Das ist von einem anderen Leader übrig.</translation>
    </message>
    <message>
        <source>Entries that conflict with a snapshot stay after it</source>
        <translation>Was einem Snapshot widerspricht, bleibt dahinter stehen</translation>
    </message>
    <message>
        <source>It installs the snapshot, and keeps its entries after it although its log did not match.</source>
        <translation>Er installiert den Snapshot und behält die Einträge dahinter, obwohl sein eigenes Log ein anderes war.</translation>
    </message>
    <message>
        <source>It obeys an old leader</source>
        <translation>Er gehorcht einem alten Leader</translation>
    </message>
    <message>
        <source>It does not compare the leader&apos;s term with its own. A leader that was replaced can overwrite what its successor has committed.</source>
        <translation>Er vergleicht den Term des Leaders nicht mit seinem. Ein abgelöster Leader kann überschreiben, was sein Nachfolger committet hat.</translation>
    </message>
    <message>
        <source>It treats its whole log as committed</source>
        <translation>Er hält alles, was er hat, für committet</translation>
    </message>
    <message>
        <source>It follows leaderCommit as far as its own log reaches. But the end of its log may be left over from another leader.</source>
        <translation>Er folgt leaderCommit, so weit sein eigenes Log reicht. Aber dessen Ende kann von einem anderen Leader übrig sein.</translation>
    </message>
    <message>
        <source>It applies what is not committed yet</source>
        <translation>Er wendet an, was noch nicht committet ist</translation>
    </message>
    <message>
        <source>Entries reach its state machine as soon as they are in the log. When the log is corrected later, the state machine is not.</source>
        <translation>Einträge erreichen seinen Zustandsautomaten, sobald sie im Log stehen. Wird das Log später berichtigt, so bleibt der Automat, wie er ist.</translation>
    </message>
    <message>
        <source>It deletes entries of its own log</source>
        <translation>Er löscht Einträge seines eigenen Logs</translation>
    </message>
    <message>
        <source>At each heartbeat, a leader drops what is not committed yet, instead of sending it again.</source>
        <translation>Bei jedem Heartbeat verwirft ein Leader, was noch nicht committet ist, statt es noch einmal zu senden.</translation>
    </message>
    <message>
        <source>It answers reads without asking whether it still leads</source>
        <translation>Er beantwortet Lesefragen, ohne zu fragen, ob er noch Leader ist</translation>
    </message>
    <message>
        <source>A leader that was replaced does not know it. It goes on answering, with stale values.</source>
        <translation>Ein Leader, der abgelöst wurde, weiß es nicht. Er antwortet weiter, mit alten Werten.</translation>
    </message>
    <message>
        <source>It answers reads before it knows what is committed</source>
        <translation>Er beantwortet Lesefragen, bevor er weiß, was committet ist</translation>
    </message>
    <message>
        <source>A new leader does not know yet which entries are committed. Until it has committed one of its own term, its answers can be stale.</source>
        <translation>Ein neuer Leader weiß noch nicht, welche Einträge committet sind. Bis er einen aus dem eigenen Term committet hat, können seine Antworten alt sein.</translation>
    </message>
    <message>
        <source>It answers the client before the entry is committed</source>
        <translation>Er antwortet dem Client, bevor der Eintrag committet ist</translation>
    </message>
    <message>
        <source>The client hears that its command is done as soon as the leader has it in its log. From there, it can still be lost.</source>
        <translation>Der Client hört, dass sein Befehl erledigt ist, sobald ihn der Leader im Log hat. Von dort kann er noch verloren gehen.</translation>
    </message>
    <message>
        <source>Any request restarts its election timer</source>
        <translation>Jede Anfrage startet seinen Wahltimer neu</translation>
    </message>
    <message>
        <source>A candidate that cannot win keeps the others from trying: each request restarts their timers.</source>
        <translation>Ein Kandidat, der nicht gewinnen kann, hält die anderen ab: Immer wenn er fragt, warten sie von vorn.</translation>
    </message>
    <message>
        <source>Refusing entries does not restart its timer</source>
        <translation>Einträge, die nicht passen, starten seinen Timer nicht neu</translation>
    </message>
    <message>
        <source>While a leader looks for the place where the logs agree, the follower does not count that as hearing from it. It campaigns, and the search starts over.</source>
        <translation>Solange ein Leader die Stelle sucht, an der die Logs übereinstimmen, hält der Follower das nicht für ein Lebenszeichen. Er kandidiert, und die Suche beginnt von vorn.</translation>
    </message>
    <message>
        <source>A leader that steps down waits forever</source>
        <translation>Ein Leader, der zurücktritt, wartet ewig</translation>
    </message>
    <message>
        <source>It stopped its election timer when it was elected, and does not start it again. If nobody else campaigns, nobody leads.</source>
        <translation>Er hat seinen Wahltimer bei der Wahl angehalten und startet ihn nicht wieder. Kandidiert sonst niemand, so gibt es keinen Leader.</translation>
    </message>
    <message>
        <source>A candidate ignores the leader of its term</source>
        <translation>Ein Kandidat überhört den Leader seines Terms</translation>
    </message>
    <message>
        <source>It goes on asking for votes although another server has won, and then raises the term. The leader has to step down.</source>
        <translation>Er bittet weiter um Stimmen, obwohl ein anderer gewonnen hat, und erhöht dann den Term. Der Leader muss zurücktreten.</translation>
    </message>
    <message>
        <source>It denies its vote to a candidate that asks twice</source>
        <translation>Er verweigert seine Stimme dem, der sie schon hat</translation>
    </message>
    <message>
        <source>When a candidate asks again because the answer was lost, it says no, although it voted for that very candidate.</source>
        <translation>Fragt ein Kandidat noch einmal, weil die Antwort verloren ging, so sagt er Nein: Seine Stimme ist vergeben, an eben diesen Kandidaten.</translation>
    </message>
    <message>
        <source>It ignores a yes from a lower term</source>
        <translation>Er überhört ein Ja aus einem niedrigeren Term</translation>
    </message>
    <message>
        <source>Voters answer a PreVote in their own term, and the server that asked ignores answers below its own. If it is ahead, no yes ever counts.</source>
        <translation>Wähler beantworten ein PreVote in ihrem eigenen Term, und wer fragt, überhört, was unter seinem liegt. Ist er voraus, so zählt nie ein Ja.</translation>
    </message>
    <message>
        <source>A PreVote raises the others&apos; terms</source>
        <translation>Fragen durch PreVote erhöht den Term der anderen</translation>
    </message>
    <message>
        <source>Every server that is asked enters the requested term. So a server that comes back deposes the leader, which PreVote is there to prevent.</source>
        <translation>Wer gefragt wird, geht in den Term, nach dem gefragt wird. So setzt ein zurückkehrender Server den Leader ab, was PreVote gerade verhindern soll.</translation>
    </message>
    <message>
        <source>The successor starts with a PreVote</source>
        <translation>Der Nachfolger fragt erst um Erlaubnis</translation>
    </message>
    <message>
        <source>The server that is to take over asks before it campaigns. The others still hear the old leader, and say no.</source>
        <translation>Wen der Leader als Nachfolger nennt, der beginnt mit einem PreVote. Die anderen hören noch den alten Leader und sagen Nein.</translation>
    </message>
    <message>
        <source>It never votes while its log says it is a learner</source>
        <translation>Wer nach seinem eigenen Log Learner ist, stimmt nie</translation>
    </message>
    <message>
        <source>A server may not know yet that it has become a voter. If it does not answer candidates until then, there may be no majority.</source>
        <translation>Ein Server weiß vielleicht noch nicht, dass er Wähler geworden ist. Antwortet er bis dahin keinem Kandidaten, gibt es vielleicht keine Mehrheit.</translation>
    </message>
    <message>
        <source>It never steps back to where the logs agree</source>
        <translation>Er geht nie dorthin zurück, wo die Logs übereinstimmen</translation>
    </message>
    <message>
        <source>When a follower refuses, the leader sends the same again. A follower whose log differs never catches up.</source>
        <translation>Lehnt ein Follower ab, so sendet der Leader dasselbe noch einmal. Ein Follower mit einem anderen Log holt nie auf.</translation>
    </message>
    <message>
        <source>A candidate says that its log ends at commitIndex</source>
        <translation>Ein Kandidat sagt, sein Log ende am commitIndex</translation>
    </message>
    <message>
        <source>Voters compare their last entry with its last committed one, and say no. After a restart nobody can win.</source>
        <translation>Wähler vergleichen ihren letzten Eintrag mit seinem letzten committeten und sagen Nein. Nach einem Neustart kann niemand gewinnen.</translation>
    </message>
    <message>
        <source>It never leaves the joint configuration</source>
        <translation>Er verlässt die gemeinsame Konfiguration nie</translation>
    </message>
    <message>
        <source>Both majorities are needed forever. When the old servers are switched off, nothing can be committed any more.</source>
        <translation>Beide Mehrheiten werden für immer gebraucht. Sind die alten Server abgeschaltet, kann nichts mehr committet werden.</translation>
    </message>
    <message>
        <source>It waits for its successor forever</source>
        <translation>Er wartet ewig auf seinen Nachfolger</translation>
    </message>
    <message>
        <source>During a leadership transfer, a leader takes no commands. If the successor is gone and there is no time limit, it never takes one again.</source>
        <translation>Solange ein Leader übergibt, nimmt er keine Befehle an. Ist der Nachfolger weg und gibt es keine Frist, nimmt er nie wieder einen an.</translation>
    </message>
    <message>
        <source>It transfers leadership before the successor has caught up</source>
        <translation>Er übergibt, bevor der Nachfolger auf dem Stand ist</translation>
    </message>
    <message>
        <source>The successor campaigns with a log that lacks entries, and nobody votes for it. But the old leader is deposed.</source>
        <translation>Der Nachfolger kandidiert mit einem Log, dem Einträge fehlen, und niemand stimmt für ihn. Aber der alte Leader ist abgesetzt.</translation>
    </message>
    <message>
        <source>All wait equally long</source>
        <translation>Alle warten gleich lange</translation>
    </message>
    <message>
        <source>All election timers run out together. Each server votes for itself, again and again.</source>
        <translation>Alle Wahltimer laufen zugleich ab. Jeder stimmt für sich selbst, immer wieder.</translation>
    </message>
    <message>
        <source>Duplicate commands go unnoticed</source>
        <translation>Niemand bemerkt einen Befehl, der zweimal kommt</translation>
    </message>
    <message>
        <source>A client that hears no answer asks again. Without sessions, its command is executed a second time.</source>
        <translation>Ein Client, der keine Antwort hört, fragt noch einmal. Ohne Sitzungen wird sein Befehl ein zweites Mal ausgeführt.</translation>
    </message>
    <message>
        <source>The leader&apos;s clock is slow</source>
        <translation>Die Uhr des Leaders geht nach</translation>
    </message>
    <message>
        <source>A lease depends on clocks. On a slow one, it outlasts the others&apos; election timeouts, and its leader answers reads after it was replaced.</source>
        <translation>Ein Lease ist Sache der Uhren. Nach einer langsamen dauert er länger, als die anderen warten, und sein Leader beantwortet Lesefragen, nachdem er abgelöst wurde.</translation>
    </message>
    <message>
        <source>This is an option. Switch it off under Timing and options.</source>
        <translation>Das ist eine Option. Unter „Zeiten und Optionen“ lässt sie sich ausschalten.</translation>
    </message>
    <message>
        <source>This is a matter of timers. Make them equal or manual under Timing and options.</source>
        <translation>Das ist Sache der Timer. Unter „Zeiten und Optionen“ lassen sie sich gleich oder von Hand stellen.</translation>
    </message>
    <message>
        <source>Without it, messages are missing. Block them in the Cluster menu.</source>
        <translation>Ohne sie fehlen Nachrichten. Im Menü „Cluster“ lassen sie sich blockieren.</translation>
    </message>
    <message>
        <source>Without it, a snapshot arrives in pieces that cannot be read.</source>
        <translation>Ohne sie kommt ein Snapshot in Stücken an, die niemand lesen kann.</translation>
    </message>
    <message>
        <source>Without it, a server or a client would forget what it has.</source>
        <translation>Ohne sie würde ein Server oder ein Client vergessen, was er hat.</translation>
    </message>
    <message>
        <source>This is not a rule but a choice: read from a server&apos;s own state, and see.</source>
        <translation>Das ist keine Regel, sondern eine Wahl: Lies aus dem eigenen Zustand eines Servers und sieh.</translation>
    </message>
    <message>
        <source>From now on %1 follows every rule.</source>
        <translation>Von jetzt an befolgt %1 jede Regel.</translation>
    </message>
    <message>
        <source>%1 follows every rule</source>
        <translation>%1 befolgt jede Regel</translation>
    </message>
    <message>
        <source>From now on %2 skips part of what the paper requires: %1.</source>
        <translation>Von jetzt an lässt %2 einen Teil dessen weg, was das Paper verlangt: %1.</translation>
    </message>
    <message>
        <source>%2 breaks a rule: %1</source>
        <translation>%2 irrt: %1</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>%1 learns from %3 that its session has expired, and opens another; it cannot know whether %7 was executed.</source>
        <translation>%1 erfährt von %3, dass die eigene Sitzung abgelaufen ist, und öffnet eine neue; ob %7 ausgeführt wurde, kann %1 nicht wissen.</translation>
    </message>
    <message>
        <source>%1 votes for %2: its votedFor is null, and %2&apos;s log ends with term %3, its own with term %5.</source>
        <translation>%1 stimmt für %2: Die Stimme ist noch frei, und das Log von %2 endet mit Term %3, das eigene mit Term %5.</translation>
    </message>
    <message>
        <source>%1 asks %7 for their votes; its log ends at index %3 with term %4.</source>
        <translation>%1 bittet %7 um die Stimme; das eigene Log endet bei Index %3 mit Term %4.</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: %2&apos;s log is empty, its own ends at index %6 with term %5.</source>
        <translation>%1 verweigert %2 die Stimme: Das Log von %2 ist leer, das eigene endet bei Index %6 mit Term %5.</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: %2&apos;s log ends with term %3, its own with the higher term %5.</source>
        <translation>%1 verweigert %2 die Stimme: Das Log von %2 endet mit Term %3, das eigene mit dem höheren Term %5.</translation>
    </message>
    <message>
        <source>“</source>
        <extracomment>Around a command, or another quotation</extracomment>
        <translation>„</translation>
    </message>
    <message>
        <source>”</source>
        <translation>“</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it has no entry at index %3 with term %4; its log is empty.</source>
        <translation>%1 lehnt AppendEntries von %2 ab: %1 hat bei Index %3 keinen Eintrag aus Term %4; das eigene Log ist leer.</translation>
    </message>
    <message>
        <source>%1 deletes its entry at index %3: it has term %5, and %2&apos;s entry there has term %6.</source>
        <translation>%1 löscht seinen Eintrag mit Index %3: Er stammt aus Term %5, der Eintrag von %2 dort aus Term %6.</translation>
    </message>
    <message>
        <source>%1 sends heartbeats to %7: its heartbeat timer ran out, and it still leads term %3.</source>
        <translation>%1 sendet Heartbeats an %7: Sein Heartbeat-Timer ist abgelaufen, und er ist noch immer Leader in Term %3.</translation>
    </message>
    <message>
        <source>%1 appends the configuration %7 at index %3; it is in force there at once.</source>
        <translation>%1 hängt die Konfiguration %7 bei Index %3 an; bei ihm gilt sie sofort.</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s %7: it answers a message from before %2 rejoined, with the configuration at index %4.</source>
        <translation>%1 ignoriert %7 von %2: Das ist die Antwort auf eine Nachricht aus der Zeit, bevor %2 mit der Konfiguration bei Index %4 wieder dazukam.</translation>
    </message>
    <message>
        <source>%1 leaves a rule out here. %7</source>
        <translation>%1 lässt hier eine Regel weg. %7</translation>
    </message>
    <message>
        <source>leaves a rule out</source>
        <translation>lässt eine Regel weg</translation>
    </message>
    <message>
        <source>%1 deletes the entry at index %3 of its own log while it leads.</source>
        <translation>%1 löscht den Eintrag an Index %3 seines eigenen Logs, während er Leader ist.</translation>
    </message>
    <message>
        <source>%1 deletes the entries from index %3 to %4 of its own log while it leads.</source>
        <translation>%1 löscht die Einträge von Index %3 bis %4 seines eigenen Logs, während er Leader ist.</translation>
    </message>
    <message>
        <source>%1 votes for %2.</source>
        <translation>%1 stimmt für %2.</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %3 with %4 votes.</source>
        <translation>%1 wird Leader in Term %3 mit %4 Stimmen.</translation>
    </message>
    <message>
        <source>%1 tells %3 to campaign at once.</source>
        <translation>%1 fordert %3 auf, sofort zu kandidieren.</translation>
    </message>
    <message>
        <source>%1 raises matchIndex[%3] from %4 to %5.</source>
        <translation>%1 erhöht matchIndex[%3] von %4 auf %5.</translation>
    </message>
    <message>
        <source>%1 commits up to index %4.</source>
        <translation>%1 committet bis Index %4.</translation>
    </message>
    <message>
        <source>%1 raises its commitIndex to %4.</source>
        <translation>%1 erhöht seinen commitIndex auf %4.</translation>
    </message>
    <message>
        <source>%1 applies its log up to index %4.</source>
        <translation>%1 wendet sein Log bis Index %4 an.</translation>
    </message>
    <message>
        <source>%1 deletes its log from index %3 on.</source>
        <translation>%1 löscht sein Log ab Index %3.</translation>
    </message>
    <message>
        <source>%1 answers the read.</source>
        <translation>%1 beantwortet die Lesefrage.</translation>
    </message>
    <message>
        <source>%1 accepts %2&apos;s AppendEntries.</source>
        <translation>%1 akzeptiert AppendEntries von %2.</translation>
    </message>
    <message>
        <source>%1 asks whether it could win an election in term %3, and stays in term %7: its election timeout was triggered; pre-votes needed, including its own: %4.</source>
        <translation>%1 fragt, ob er eine Wahl in Term %3 gewinnen könnte, und bleibt in Term %7: Sein Wahltimer wurde von Hand ausgelöst; nötige Zusagen, die eigene mitgezählt: %4.</translation>
    </message>
    <message>
        <source>%1 asks whether it could win an election in term %3, and stays in term %7: its election timer ran out without word from a leader; pre-votes needed, including its own: %4.</source>
        <translation>%1 fragt, ob er eine Wahl in Term %3 gewinnen könnte, und bleibt in Term %7: Der Wahltimer ist abgelaufen, ohne dass sich ein Leader gemeldet hat; nötige Zusagen, die eigene mitgezählt: %4.</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: %2&apos;s log ends with term %3, its own with the higher term %5.</source>
        <translation>%1 würde nicht für %2 stimmen: Das Log von %2 endet mit Term %3, das eigene mit dem höheren Term %5.</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 and votes for itself: majorities of both said that they would vote for it; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 startet eine Wahl in Term %3 und stimmt für sich selbst: Von den neuen wie von den alten Wählern hat eine Mehrheit gesagt, dass sie für ihn stimmen würde; nötige Stimmen: %4 von den neuen Wählern und %5 von den alten.</translation>
    </message>
    <message>
        <source>%1 gives %2 no read index: it does not lead term %4.</source>
        <translation>%1 nennt %2 keinen Index, ab dem %2 lesen darf: %1 ist in Term %4 nicht Leader.</translation>
    </message>
    <message>
        <source>leads term %4</source>
        <translation>ist Leader in Term %4</translation>
    </message>
    <message>
        <source>%1 is preCandidate</source>
        <translation>%1 ist Vorkandidat</translation>
    </message>
    <message>
        <source>%1 is leader</source>
        <translation>%1 ist Leader</translation>
    </message>
    <message>
        <source>leave a rule out: %1</source>
        <translation>eine Regel weglassen: %1</translation>
    </message>
    <message>
        <source>allowed: a higher speed, less time for each event, fewer frames per second, or a shorter stretch</source>
        <translation>erlaubt: höheres Tempo, weniger Zeit je Ereignis, weniger Bilder pro Sekunde oder ein kürzerer Abschnitt</translation>
    </message>
    <message>
        <source>No client sends a command here. Type a command such as set x 1.</source>
        <translation>Hier fragt kein Client etwas. Gib einen Befehl ein, etwa set x 1.</translation>
    </message>
    <message>
        <source>filled, with a crown</source>
        <translation>ausgefüllt, mit Krone</translation>
    </message>
    <message>
        <source>a double ring</source>
        <translation>ein doppelter Ring</translation>
    </message>
    <message>
        <source>a vote, or entries accepted</source>
        <translation>eine Stimme oder angenommene Einträge</translation>
    </message>
    <message>
        <source>a refusal</source>
        <translation>eine Ablehnung</translation>
    </message>
    <message>
        <source>where it was lost</source>
        <translation>wo sie verloren ging</translation>
    </message>
    <message>
        <source>with its caption</source>
        <translation>mit seinem Bildtext</translation>
    </message>
    <message>
        <source>the moment that is shown</source>
        <translation>der gezeigte Moment</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Not rules, but mistakes here cost as much.</source>
        <translation>Das sind keine Regeln, aber sie kosten ebenso viel.</translation>
    </message>
    <message>
        <source>no progress</source>
        <translation>kein Fortschritt</translation>
    </message>
    <message>
        <source>unlike</source>
        <translation>anders als</translation>
    </message>
    <message>
        <source>left out here: %1</source>
        <translation>hier weggelassen: %1</translation>
    </message>
    <message>
        <source>terms currentTerm</source>
        <translation>Terme Terms Termen currentTerm</translation>
    </message>
    <message>
        <source>leaders leads lead leadership</source>
        <translation>Leaders Leadern Führung</translation>
    </message>
    <message>
        <source>followers follows</source>
        <translation>Followers Followern folgt</translation>
    </message>
    <message>
        <source>candidates campaigns</source>
        <translation>Kandidaten kandidiert kandidieren Kandidatur</translation>
    </message>
    <message>
        <source>elections elected</source>
        <translation>Wahlen gewählt</translation>
    </message>
    <message>
        <source>votes votedFor voted voter voters</source>
        <translation>Stimmen stimmt stimmen stimmte votedFor Wähler Wählern stimmberechtigt stimmberechtigte stimmberechtigten stimmberechtigter</translation>
    </message>
    <message>
        <source>majorities quorum</source>
        <translation>Mehrheiten Quorum</translation>
    </message>
    <message>
        <source>timeouts timer timers</source>
        <translation>Timeouts Timer Timern Wahltimer Wahltimern Wahltimers Wahl-Timeout Wahl-Timeouts</translation>
    </message>
    <message>
        <source>heartbeats</source>
        <translation>Heartbeats</translation>
    </message>
    <message>
        <source>logs log[]</source>
        <translation>Logs log[]</translation>
    </message>
    <message>
        <source>entries</source>
        <translation>Einträge Einträgen Eintrags Log-Eintrag Log-Einträge Log-Einträgen</translation>
    </message>
    <message>
        <source>indexes indices</source>
        <translation>Indizes Indexe</translation>
    </message>
    <message>
        <source>apply applies lastApplied</source>
        <translation>anwenden wendet angewendete angewendeten lastApplied</translation>
    </message>
    <message>
        <source>partitions partitioned</source>
        <translation>Partitionen partitioniert</translation>
    </message>
    <message>
        <source>snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>learners</source>
        <translation>Learners Learnern</translation>
    </message>
    <message>
        <source>sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>leases</source>
        <translation>Leases</translation>
    </message>
    <message>
        <source>linearizable</source>
        <translation>linearisierbar linearisierbare linearisierbaren</translation>
    </message>
    <message>
        <source>moderate</source>
        <translation>mäßig</translation>
    </message>
    <message>
        <source>Challenges</source>
        <translation>Herausforderungen</translation>
    </message>
    <message>
        <source>allowed: a server&apos;s number or name, or null</source>
        <translation>erlaubt: Nummer oder Name eines Servers, oder null</translation>
    </message>
    <message>
        <source>no line gives the state of a server</source>
        <translation>keine Zeile nennt den Zustand eines Servers</translation>
    </message>
    <message>
        <source>allowed: lines with {&quot;server&quot;: 1, &quot;currentTerm&quot;: 3, …}</source>
        <translation>erlaubt: Zeilen mit {&quot;server&quot;: 1, &quot;currentTerm&quot;: 3, …}</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>%1 comes back in term %2: it was in term %3 at line %4.</source>
        <translation>%1 kommt in Term %2 zurück: In Zeile %4 war er in Term %3.</translation>
    </message>
    <message>
        <source>%1 goes back to term %2: it was in term %3 at line %4.</source>
        <translation>%1 geht auf Term %2 zurück: In Zeile %4 war er in Term %3.</translation>
    </message>
    <message>
        <source>%1 comes back without its vote in term %2: it voted for %3 at line %4.</source>
        <translation>%1 kommt ohne seine Stimme in Term %2 zurück: In Zeile %4 hat er für %3 gestimmt.</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3: it voted for %4 at line %5.</source>
        <translation>%1 stimmt in Term %3 für %2: In Zeile %5 hat er für %4 gestimmt.</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3: the log of %2 ends at index %4 of term %5, its own at index %6 of term %7.</source>
        <translation>%1 stimmt in Term %3 für %2: Das Log von %2 endet mit Index %4 aus Term %5, sein eigenes mit Index %6 aus Term %7.</translation>
    </message>
    <message>
        <source>%1 leads as soon as it is back: every server begins as a follower.</source>
        <translation>%1 führt, sobald er zurück ist: Jeder Server beginnt als Follower.</translation>
    </message>
    <message>
        <source>%1 is a candidate as soon as it is back: every server begins as a follower.</source>
        <translation>%1 ist Kandidat, sobald er zurück ist: Jeder Server beginnt als Follower.</translation>
    </message>
    <message>
        <source>%1 leads term %2: %3 of %4 servers voted for others.</source>
        <translation>%1 führt Term %2: %3 von %4 Servern haben für andere gestimmt.</translation>
    </message>
    <message>
        <source>%1 goes back to commitIndex %2: it was %3 at line %4.</source>
        <translation>%1 geht auf commitIndex %2 zurück: In Zeile %4 war er %3.</translation>
    </message>
    <message>
        <source>%1 has committed up to index %2: its log ends at index %3.</source>
        <translation>%1 hat bis Index %2 committet: Sein Log endet mit Index %3.</translation>
    </message>
    <message>
        <source>%1 commits index %2: that is of term %3, and it leads term %4.</source>
        <translation>%1 committet Index %2: Der ist aus Term %3, und er führt Term %4.</translation>
    </message>
    <message>
        <source>%1 has applied up to index %2: its commitIndex is %3.</source>
        <translation>%1 hat bis Index %2 angewendet: Sein commitIndex ist %3.</translation>
    </message>
    <message>
        <source>%1 leads term %2: %3 has led it since line %4.</source>
        <translation>%1 führt Term %2: Den führt %3 seit Zeile %4.</translation>
    </message>
    <message>
        <source>(it conflicts with line %1).</source>
        <translation>(die andere Seite steht in Zeile %1).</translation>
    </message>
    <message>
        <source>Log contents unknown</source>
        <translation>Niemand sagt, was sie enthalten</translation>
    </message>
    <message>
        <source>reading this log takes %1 MB of memory</source>
        <translation>dieses Log zu lesen braucht %1 MB Speicher</translation>
    </message>
    <message>
        <source>allowed: half of the free memory, %1 MB</source>
        <translation>erlaubt: die Hälfte des freien Speichers, %1 MB</translation>
    </message>
    <message>
        <source>there is no file in this folder</source>
        <translation>in diesem Ordner ist keine Datei</translation>
    </message>
    <message>
        <source>unknown group %1</source>
        <translation>die Gruppe %1</translation>
    </message>
    <message>
        <source>allowed: a string, a number, true or false</source>
        <translation>erlaubt: ein Text, eine Zahl, true oder false</translation>
    </message>
    <message>
        <source>not a valid regular expression: %1, at character %2</source>
        <translation>das ist kein regulärer Ausdruck: %1, bei Zeichen %2</translation>
    </message>
    <message>
        <source>it was stopped after %1 lines</source>
        <translation>nach %1 Zeilen angehalten</translation>
    </message>
    <message>
        <source>there is no group %1</source>
        <translation>es gibt keine Gruppe %1</translation>
    </message>
    <message>
        <source>Cannot be checked: %1. To check them, print %2 on each line.</source>
        <translation>Ob das gilt, lässt sich nicht sagen: %1. Gib in jeder Zeile %2 aus.</translation>
    </message>
    <message>
        <source>%1 of %2 lines were understood.</source>
        <translation>%1 von %2 Zeilen sagen etwas.</translation>
    </message>
    <message>
        <source>The test program says: %1</source>
        <translation>Das Testprogramm sagt: %1</translation>
    </message>
    <message>
        <source>A read of %1 lacks %2, which was appended at line %3.</source>
        <translation>Beim Lesen von %1 fehlt %2, was in Zeile %3 angehängt wurde.</translation>
    </message>
    <message>
        <source>%1 keeps entry %2 of term %3: its leader %4 has one of term %5 there.</source>
        <translation>%1 behält Eintrag %2 aus Term %3: Sein Leader %4 hat dort einen aus Term %5.</translation>
    </message>
    <message>
        <source>No leader for long: %1 campaigned in terms %2 to %3 and won no majority.</source>
        <translation>Lange kein Leader: Kandidaturen von %1 in den Termen %2 bis %3 gewinnen keine Mehrheit.</translation>
    </message>
    <message>
        <source>No leader for %4 s: %1 campaigned in terms %2 to %3 and won no majority.</source>
        <translation>%4 s lang kein Leader: Kandidaturen von %1 in den Termen %2 bis %3 gewinnen keine Mehrheit.</translation>
    </message>
    <message>
        <source>Your log</source>
        <translation>Dein Log</translation>
    </message>
    <message>
        <source>Next wrong step</source>
        <translation>Nächster falscher Schritt</translation>
    </message>
    <message>
        <source>not a valid regular expression: %1</source>
        <translation>das ist kein regulärer Ausdruck: %1</translation>
    </message>
    <message>
        <source>the log names none</source>
        <translation>das Log nennt keine</translation>
    </message>
    <message>
        <source>server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>last index</source>
        <translation>letzter Index</translation>
    </message>
    <message>
        <source>last term</source>
        <translation>letzter Term</translation>
    </message>
    <message>
        <source>group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Log format…</source>
        <translation>Was Zeilen bedeuten …</translation>
    </message>
    <message>
        <source>Read with the log format that you defined.</source>
        <translation>Es wird so gelesen, wie du solche Zeilen erklärt hast.</translation>
    </message>
    <message>
        <source>Open this file together with the log whose lines it explains.</source>
        <translation>Öffne diese Datei zusammen mit dem Log, dessen Zeilen sie erklärt.</translation>
    </message>
    <message>
        <source>“%1” is</source>
        <translation>„%1“ ist</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Show the run</source>
        <translation>Lauf zeigen</translation>
    </message>
    <message>
        <source>%1 asks for %2.</source>
        <translation>%1 fragt nach %2.</translation>
    </message>
    <message>
        <source>asks for %2</source>
        <translation>fragt nach %2</translation>
    </message>
    <message>
        <source>%1 is told that %2 was not done.</source>
        <translation>%1 erfährt, dass %2 nicht ausgeführt wurde.</translation>
    </message>
    <message>
        <source>is told that %2 was not done</source>
        <translation>erfährt, dass %2 nicht ausgeführt wurde</translation>
    </message>
    <message>
        <source>%1 never learns whether %2 was done.</source>
        <translation>%1 erfährt nie, ob %2 ausgeführt wurde.</translation>
    </message>
    <message>
        <source>never learns whether %2 was done</source>
        <translation>erfährt nie, ob %2 ausgeführt wurde</translation>
    </message>
    <message>
        <source>%1 gets an answer to %2: %3.</source>
        <translation>%1 bekommt die Antwort auf %2: %3.</translation>
    </message>
    <message>
        <source>gets an answer to %2: %3</source>
        <translation>bekommt die Antwort auf %2: %3</translation>
    </message>
    <message>
        <source>%1 gets an answer to %2: no value.</source>
        <translation>%1 bekommt die Antwort auf %2: kein Wert.</translation>
    </message>
    <message>
        <source>gets an answer to %2: no value</source>
        <translation>bekommt die Antwort auf %2: kein Wert</translation>
    </message>
    <message>
        <source>%1 is told that %2 is done.</source>
        <translation>%1 erfährt, dass %2 ausgeführt ist.</translation>
    </message>
    <message>
        <source>is told that %2 is done</source>
        <translation>erfährt, dass %2 ausgeführt ist</translation>
    </message>
    <message>
        <source>allowed: get, set, append or cas, with a key and its values</source>
        <translation>erlaubt: get, set, append oder cas, mit einem Schlüssel und seinen Werten</translation>
    </message>
    <message>
        <source>client %1 is already waiting for an answer</source>
        <translation>Client %1 wartet schon auf eine Antwort</translation>
    </message>
    <message>
        <source>client %1 has asked for nothing</source>
        <translation>Client %1 hat nach nichts gefragt</translation>
    </message>
    <message>
        <source>Line %1 says: %2</source>
        <translation>Zeile %1 sagt: %2</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is in flight twice.</source>
        <translation>%3 von %1 an %2 ist zweimal unterwegs.</translation>
    </message>
    <message>
        <source>is sent %1&apos;s %3 twice</source>
        <translation>bekommt %3 von %1 zweimal geschickt</translation>
    </message>
    <message>
        <source>All election timers are set to run out at the same moment, in %1 ms.</source>
        <translation>Alle Wahltimer sind so gestellt, dass sie zugleich ablaufen, in %1 ms.</translation>
    </message>
    <message>
        <source>The election timers are set to run out one after another, in the order of the servers, from %1 ms to %2 ms from now.</source>
        <translation>Die Wahltimer sind so gestellt, dass sie nacheinander ablaufen, in der Reihenfolge der Server, in %1 bis %2 ms.</translation>
    </message>
    <message>
        <source>%1 has no answer to %7 and sends it again, to %3: attempt %4.</source>
        <translation>%1 hat keine Antwort auf %7 und sendet den Befehl noch einmal, an %3: Versuch %4.</translation>
    </message>
    <message>
        <source>%1 has no answer to %7, number %5 of its session %6, and sends it again, to %3: attempt %4.</source>
        <translation>%1 hat keine Antwort auf %7, Nummer %5 seiner Sitzung %6, und sendet den Befehl noch einmal, an %3: Versuch %4.</translation>
    </message>
    <message>
        <source>%1 sends %7 once more, to %3: attempt %4.</source>
        <translation>%1 sendet %7 noch einmal, an %3: Versuch %4.</translation>
    </message>
    <message>
        <source>%1 sends %7, number %5 of its session %6, once more, to %3: attempt %4.</source>
        <translation>%1 sendet %7, Nummer %5 seiner Sitzung %6, noch einmal, an %3: Versuch %4.</translation>
    </message>
    <message>
        <source>%1 is refused by %3, which named no leader: it will ask any server.</source>
        <translation>%1 wird von %3 abgewiesen, der keinen Leader genannt hat, und fragt als Nächstes irgendeinen Server.</translation>
    </message>
    <message>
        <source>%1 is refused by %3, which could not answer its read: it will ask any server.</source>
        <translation>%1 wird von %3 abgewiesen, der die Leseanfrage nicht beantworten konnte, und fragt als Nächstes irgendeinen Server.</translation>
    </message>
    <message>
        <source>%1 is refused by %3, which led but took nothing then: it will ask %3 again.</source>
        <translation>%1 wird von %3 abgewiesen, der zwar Leader war, aber gerade nichts annahm, und fragt %3 noch einmal.</translation>
    </message>
    <message>
        <source>%1 is refused by %3, which named %4 as the leader: it will ask %4.</source>
        <translation>%1 wird von %3 abgewiesen, der %4 als Leader genannt hat, und fragt als Nächstes %4.</translation>
    </message>
    <message>
        <source>%1 cannot know whether %7 is executed: %3 had appended it, but then stepped down. %1 will send it again, to any server.</source>
        <translation>%1 kann nicht wissen, ob %7 ausgeführt wird: %3 hatte den Befehl angehängt, ist dann aber als Leader zurückgetreten. %1 sendet ihn noch einmal, an irgendeinen Server.</translation>
    </message>
    <message>
        <source>%1 cannot know whether %7 is executed: %3 had appended it, but then stepped down. %1 will send it again, to %4.</source>
        <translation>%1 kann nicht wissen, ob %7 ausgeführt wird: %3 hatte den Befehl angehängt, ist dann aber als Leader zurückgetreten. %1 sendet ihn noch einmal, an %4.</translation>
    </message>
    <message>
        <source>%1 already has %3&apos;s read, and cannot answer it yet.</source>
        <translation>%1 kennt die Leseanfrage von %3 schon und kann sie noch nicht beantworten.</translation>
    </message>
    <message>
        <source>It is not committed: at index %1 the cluster has committed a different entry, of term %2.</source>
        <translation>Er ist nicht committet: Bei Index %1 hat der Cluster einen anderen Eintrag committet, aus Term %2.</translation>
    </message>
    <message>
        <source>It is committed. %1 is stopped.</source>
        <translation>Er ist committet. %1 ist angehalten.</translation>
    </message>
    <message>
        <source>It is committed, and %1 knows that.</source>
        <translation>Er ist committet, und %1 weiß das.</translation>
    </message>
    <message>
        <source>It is committed, but %1 does not know that yet: it has not committed an entry of its own term %2.</source>
        <translation>Er ist committet, aber %1 weiß es noch nicht: Er hat noch keinen Eintrag seines eigenen Terms %2 committet.</translation>
    </message>
    <message>
        <source>It is committed, but %1 does not know that yet.</source>
        <translation>Er ist committet, aber %1 weiß es noch nicht.</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, does not have it.</source>
        <translation>%1, der Leader in Term %2, hat ihn nicht.</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, has a different entry at index %3.</source>
        <translation>%1, der Leader in Term %2, hat bei Index %3 einen anderen Eintrag.</translation>
    </message>
    <message>
        <source>The leader %1 is still writing it to its disk.</source>
        <translation>%1, der Leader, schreibt ihn noch auf seine Platte.</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, knows this of only %3 of them.</source>
        <translation>%1, der Leader in Term %2, weiß das von %3 davon.</translation>
    </message>
    <message>
        <source>It is held by %1 of the %2 new voters and %4 of the %5 old ones; a majority of both is needed.</source>
        <translation>Im Log haben ihn %1 von %2 neuen und %4 von %5 alten Wählern; nötig ist eine Mehrheit auf beiden Seiten.</translation>
    </message>
    <message>
        <source>It is held by %1 of the %2 voters; a majority is %3.</source>
        <translation>Er steht im Log von %1 der %2 Wähler; eine Mehrheit sind %3.</translation>
    </message>
    <message>
        <source>%1 counts on %2 to hold the entry at index %3, but %2 does not hold it.</source>
        <translation>%1 rechnet damit, dass %2 den Eintrag bei Index %3 hat, aber %2 hat ihn nicht.</translation>
    </message>
    <message>
        <source>A server that has lost what it acknowledged may rejoin only as a new one.</source>
        <translation>Ein Server, der verloren hat, was er bestätigt hatte, darf nur als neuer zurückkommen.</translation>
    </message>
    <message>
        <source>The entry is of term %1, and %2 counts copies only of entries of its own term %3. Its log has none yet.</source>
        <translation>Der Eintrag stammt aus Term %1, und %2 zählt nur Kopien von Einträgen aus dem eigenen Term %3. In seinem Log ist noch keiner.</translation>
    </message>
    <message>
        <source>The entry is of term %1, and %2 counts copies only of entries of its own term %3. The first of those is at index %4.</source>
        <translation>Der Eintrag stammt aus Term %1, und %2 zählt nur Kopien von Einträgen aus dem eigenen Term %3. Der erste davon steht bei Index %4.</translation>
    </message>
    <message>
        <source>The entry at index %1 was not committed; its client cannot know what became of it.</source>
        <translation>Den Eintrag bei Index %1 hatte niemand committet; sein Client kann nicht wissen, was aus dem Befehl geworden ist.</translation>
    </message>
    <message>
        <source>The entry at index %1 was not committed.</source>
        <translation>Den Eintrag bei Index %1 hatte niemand committet.</translation>
    </message>
    <message>
        <source>The entries from index %1 to %2 were not committed.</source>
        <translation>Die Einträge von Index %1 bis %2 hatte niemand committet.</translation>
    </message>
    <message>
        <source>The entries from index %1 to %2 were not committed; the client of one of them cannot know what became of it.</source>
        <translation>Die Einträge von Index %1 bis %2 hatte niemand committet; der Client von einem davon kann nicht wissen, was aus dem Befehl geworden ist.</translation>
    </message>
    <message>
        <source>The entries from index %1 to %2 were not committed; the clients of %3 of them cannot know what became of them.</source>
        <translation>Die Einträge von Index %1 bis %2 hatte niemand committet; die Clients von %3 davon können nicht wissen, was aus ihren Befehlen geworden ist.</translation>
    </message>
    <message>
        <source>With it comes the configuration %2, in which %1 is a voter.</source>
        <translation>Damit kommt die Konfiguration %2, nach der %1 Wähler ist.</translation>
    </message>
    <message>
        <source>With it comes the configuration %2, in which %1 is a learner.</source>
        <translation>Damit kommt die Konfiguration %2, nach der %1 Learner ist.</translation>
    </message>
    <message>
        <source>With it comes the configuration %2, in which %1 is not a member.</source>
        <translation>Damit kommt die Konfiguration %2, zu der %1 nicht gehört.</translation>
    </message>
    <message>
        <source>%1 has no lease: leaseReads is off.</source>
        <translation>%1 hat keine Lease: leaseReads ist aus.</translation>
    </message>
    <message>
        <source>%1 has no lease for the rest of its term: it has told another server to campaign, and that message may still come.</source>
        <translation>%1 hat für den Rest seines Terms keine Lease: Er hat einen anderen Server aufgefordert zu kandidieren, und diese Nachricht kann noch ankommen.</translation>
    </message>
    <message>
        <source>%1 has no lease: the last one has run out.</source>
        <translation>%1 hat keine Lease: Die letzte ist abgelaufen.</translation>
    </message>
    <message>
        <source>%1 has no lease: no majority has answered a round of heartbeats for one.</source>
        <translation>%1 hat keine Lease: Noch keine Mehrheit hat eine Runde Heartbeats dafür beantwortet.</translation>
    </message>
    <message>
        <source>%1 does so although it has no vote in the configuration in force there: %2 has one, but lacks entries that %1 holds.</source>
        <translation>%1 tut das, obwohl er nach der dort gültigen Konfiguration keine Stimme hat: %2 hat eine, aber Einträge nicht, die %1 hat.</translation>
    </message>
    <message>
        <source>%1&apos;s disk is still writing: %2 gets no answer before that is done.</source>
        <translation>Die Platte von %1 schreibt noch: Vorher bekommt %2 keine Antwort.</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s entry at index %3 and says that its disk is full.</source>
        <translation>%1 lehnt den Eintrag von %2 mit Index %3 ab und meldet, dass die eigene Platte voll ist.</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s entries at index %3 to %4 and says that its disk is full.</source>
        <translation>%1 lehnt die Einträge von %2 von Index %3 bis %4 ab und meldet, dass die eigene Platte voll ist.</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s snapshot of the entries up to index %3 and says that its disk is full.</source>
        <translation>%1 lehnt den Snapshot von %2 mit den Einträgen bis Index %3 ab und meldet, dass die eigene Platte voll ist.</translation>
    </message>
    <message>
        <source>%1 learns that %3 has not taken what %1 sent: %3&apos;s disk was full.</source>
        <translation>%1 erfährt, dass %3 nicht angenommen hat, was %1 gesendet hat: Die Platte von %3 war voll.</translation>
    </message>
    <message>
        <source>learns that %3&apos;s disk was full</source>
        <translation>erfährt, dass die Platte von %3 voll war</translation>
    </message>
    <message>
        <source>%1 steps down and becomes a follower: %2&apos;s %7 has the higher term %3.</source>
        <translation>%1 tritt als Leader zurück und wird Follower: %7 von %2 ist aus dem höheren Term %3.</translation>
    </message>
    <message>
        <source>%1 steps down, since %2&apos;s %7 has the higher term %3, and</source>
        <translation>%1 tritt als Leader zurück, weil %7 von %2 aus dem höheren Term %3 ist, und</translation>
    </message>
    <message>
        <source>%1 gives up its election and becomes a follower: %2&apos;s %7 has the higher term %3.</source>
        <translation>%1 gibt seine Kandidatur auf und wird Follower: %7 von %2 ist aus dem höheren Term %3.</translation>
    </message>
    <message>
        <source>%1 gives up its election, since %2&apos;s %7 has the higher term %3, and</source>
        <translation>%1 gibt seine Kandidatur auf, weil %7 von %2 aus dem höheren Term %3 ist, und</translation>
    </message>
    <message>
        <source>%1 no longer asks whether it could win an election, and becomes a follower: %2&apos;s %7 has the higher term %3.</source>
        <translation>%1 fragt nicht mehr, ob er eine Wahl gewinnen könnte, und wird Follower: %7 von %2 ist aus dem höheren Term %3.</translation>
    </message>
    <message>
        <source>%1 no longer asks whether it could win an election, since %2&apos;s %7 has the higher term %3, and</source>
        <translation>%1 fragt nicht mehr, ob er eine Wahl gewinnen könnte, weil %7 von %2 aus dem höheren Term %3 ist, und</translation>
    </message>
    <message>
        <source>%1 gives up its election and becomes a follower: it hears from %3 as the leader of term %4.</source>
        <translation>%1 gibt seine Kandidatur auf und wird Follower: Er hört von %3 als Leader von Term %4.</translation>
    </message>
    <message>
        <source>gives up its election: it hears from %3</source>
        <translation>gibt seine Kandidatur auf: hört von %3</translation>
    </message>
    <message>
        <source>%1 gives up its election, since it hears from %3 as the leader of term %4, and</source>
        <translation>%1 gibt seine Kandidatur auf, weil er von %3 als Leader von Term %4 hört, und</translation>
    </message>
    <message>
        <source>%1 no longer asks whether it could win an election, and becomes a follower: it hears from %3 as the leader of term %4.</source>
        <translation>%1 fragt nicht mehr, ob er eine Wahl gewinnen könnte, und wird Follower: Er hört von %3 als Leader von Term %4.</translation>
    </message>
    <message>
        <source>no longer asks: it hears from %3</source>
        <translation>fragt nicht mehr: hört von %3</translation>
    </message>
    <message>
        <source>%1 no longer asks whether it could win an election, since it hears from %3 as the leader of term %4, and</source>
        <translation>%1 fragt nicht mehr, ob er eine Wahl gewinnen könnte, weil er von %3 als Leader von Term %4 hört, und</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s RequestVote for term %3: it heard from a leader of an older term only %5 ms ago, less than the shortest election timeout, %6 ms.</source>
        <translation>%1 ignoriert %2, der in Term %3 um die Stimme bittet: Vor nur %5 ms hat er von einem Leader eines älteren Terms gehört; das ist weniger als der kürzeste Wahl-Timeout, %6 ms.</translation>
    </message>
    <message>
        <source>%1 refuses %2&apos;s AppendEntries: it is of term %3, and %1 is in term %4.</source>
        <translation>%1 lehnt AppendEntries von %2 ab: Die Nachricht ist aus Term %3, und %1 ist in Term %4.</translation>
    </message>
    <message>
        <source>accepts %2&apos;s AppendEntries</source>
        <translation>nimmt AppendEntries von %2 an</translation>
    </message>
    <message>
        <source>%1 follows %3: that message comes from the leader of term %4.</source>
        <translation>%1 folgt %3, von dem er als Leader von Term %4 hört.</translation>
    </message>
    <message>
        <source>follows %3 in term %4</source>
        <translation>folgt %3 in Term %4</translation>
    </message>
    <message>
        <source>The election timers of %1 run out together: %2 ms are left.</source>
        <translation>Die Wahltimer von %1 laufen zugleich ab: Noch %2 ms.</translation>
    </message>
    <message>
        <source>All election timeouts last %1 ms, so the same servers can campaign together again and again, and split the votes. Raft draws timeouts at random to prevent that.</source>
        <translation>Alle Wahl-Timeouts dauern %1 ms; so können dieselben Server immer wieder zugleich kandidieren und sich die Stimmen teilen. Damit das nicht geschieht, lost Raft die Timeouts aus.</translation>
    </message>
    <message>
        <source>All election timeouts last %1 to %2 ms, so the same servers can campaign together again and again, and split the votes. Raft draws timeouts that differ more to prevent that.</source>
        <translation>Alle Wahl-Timeouts dauern %1 bis %2 ms; so können dieselben Server immer wieder zugleich kandidieren und sich die Stimmen teilen. Damit das nicht geschieht, lost Raft Timeouts aus, die sich stärker unterscheiden.</translation>
    </message>
    <message>
        <source>%1 asks whether it could win term %2, and has pre-votes from %3 of the %4 new voters and from %6 of the %7 old ones; a majority of both is needed.</source>
        <translation>%1 fragt, ob er Term %2 gewinnen könnte, und hat die Zusage von %3 der %4 neuen und %6 der %7 alten Wähler; nötig ist eine Mehrheit auf beiden Seiten.</translation>
    </message>
    <message>
        <source>%1 campaigns in term %2, and has the votes of %3 of the %4 new voters and of %6 of the %7 old ones; a majority of both is needed.</source>
        <translation>%1 kandidiert in Term %2 und hat die Stimmen von %3 der %4 neuen und %6 der %7 alten Wähler; nötig ist eine Mehrheit auf beiden Seiten.</translation>
    </message>
    <message>
        <source>%1 asks whether it could win term %2, and has pre-votes from %3 of the %4 voters; a majority is %5.</source>
        <translation>%1 fragt, ob er Term %2 gewinnen könnte, und hat die Zusage von %3 der %4 Wähler; eine Mehrheit sind %5.</translation>
    </message>
    <message>
        <source>%1 campaigns in term %2, and has the votes of %3 of the %4 voters; a majority is %5.</source>
        <translation>%1 kandidiert in Term %2 und hat die Stimmen von %3 der %4 Wähler; eine Mehrheit sind %5.</translation>
    </message>
    <message>
        <source>%1 said no.</source>
        <translation>Nein sagte %1.</translation>
    </message>
    <message>
        <source>%1&apos;s answer has not arrived.</source>
        <translation>Die Antwort von %1 ist nicht angekommen.</translation>
    </message>
    <message>
        <source>The answers of %1 have not arrived.</source>
        <translation>Die Antworten von %1 sind nicht angekommen.</translation>
    </message>
    <message>
        <source>That leaves %1 of the %2 voters; a majority is %3.</source>
        <translation>Damit bleiben %1 der %2 Wähler; eine Mehrheit sind %3.</translation>
    </message>
    <message>
        <source>That leaves %1 of the %2 new voters and %4 of the %5 old ones; a majority of both is needed.</source>
        <translation>Damit bleiben %1 der %2 neuen und %4 der %5 alten Wähler; nötig ist eine Mehrheit auf beiden Seiten.</translation>
    </message>
    <message>
        <source>Nobody campaigns.</source>
        <translation>Niemand kandidiert.</translation>
    </message>
    <message>
        <source>Nobody campaigns, and no election timer is running.</source>
        <translation>Niemand kandidiert, und kein Wahltimer läuft.</translation>
    </message>
    <message>
        <source>%1&apos;s election timer is the next to run out: %2 ms are left.</source>
        <translation>Als Nächstes läuft der Wahltimer von %1 ab: Noch %2 ms.</translation>
    </message>
    <message>
        <source>%1 does not campaign yet: %2 ms of its election timer are left.</source>
        <translation>%1 kandidiert noch nicht: Sein Wahltimer hat noch %2 ms.</translation>
    </message>
    <message>
        <source>%1 has heard from %2 as the leader of term %3.</source>
        <translation>%1 hat von %2 als Leader von Term %3 gehört.</translation>
    </message>
    <message>
        <source>%1 no longer leads that term.</source>
        <translation>%1 ist in diesem Term nicht mehr Leader.</translation>
    </message>
    <message>
        <source>%1 does not campaign: its election timer is not running.</source>
        <translation>%1 kandidiert nicht: Sein Wahltimer läuft nicht.</translation>
    </message>
    <message>
        <source>%1 ignores %2&apos;s refusal at index %3: it counts on %2 to hold the entry there. But %2 does not hold it.</source>
        <translation>%1 ignoriert die Ablehnung von %2 bei Index %3: Er rechnet damit, dass %2 den Eintrag dort hat. Aber %2 hat ihn nicht.</translation>
    </message>
    <message>
        <source>counts on an entry that %2 does not hold</source>
        <translation>rechnet mit einem Eintrag, den %2 nicht hat</translation>
    </message>
    <message>
        <source>%1 raises matchIndex[%3] from %4 to %5: %3 has acknowledged all entries up to there.</source>
        <translation>%1 erhöht matchIndex[%3] von %4 auf %5: %3 hat alle Einträge bis dahin bestätigt.</translation>
    </message>
    <message>
        <source>%1 commits up to index %4, because it counts on a majority to hold that entry. But %7 does not hold it.</source>
        <translation>%1 committet bis Index %4, denn er rechnet damit, dass eine Mehrheit diesen Eintrag hat. Aber %7 hat ihn nicht.</translation>
    </message>
    <message>
        <source>%1 commits up to index %4: a majority of the voters has acknowledged that entry.</source>
        <translation>%1 committet bis Index %4: Eine Mehrheit der Wähler hat diesen Eintrag bestätigt.</translation>
    </message>
    <message>
        <source>%1 applies its entry at index %3, which it considers committed.</source>
        <translation>%1 wendet seinen Eintrag bei Index %3 an, den er für committet hält.</translation>
    </message>
    <message>
        <source>%1 applies its entries from index %3 to %4, in order, which it considers committed.</source>
        <translation>%1 wendet seine Einträge von Index %3 bis %4 der Reihe nach an; er hält sie für committet.</translation>
    </message>
    <message>
        <source>applies up to index %4</source>
        <translation>wendet bis Index %4 an</translation>
    </message>
    <message>
        <source>%1 is no longer a voter, but %3 may not know that yet and lacks entries that %1 holds: %1 may campaign itself.</source>
        <translation>%1 ist kein Wähler mehr, aber %3 weiß das vielleicht noch nicht und hat Einträge nicht, die %1 hat: %1 darf selbst kandidieren.</translation>
    </message>
    <message>
        <source>may campaign, since %3 lacks entries</source>
        <translation>darf kandidieren, weil %3 Einträge fehlen</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote.</source>
        <translation>%1 verweigert %2 die Stimme.</translation>
    </message>
    <message>
        <source>%1 asks the others for their votes.</source>
        <translation>%1 bittet die anderen um ihre Stimmen.</translation>
    </message>
    <message>
        <source>%1 begins to transfer its leadership to %3 and takes no more commands.</source>
        <translation>%1 beginnt, die Führung an %3 zu übergeben, und nimmt keine Befehle mehr an.</translation>
    </message>
    <message>
        <source>%1 appends the configuration %7 at index %3.</source>
        <translation>%1 hängt die Konfiguration %7 bei Index %3 an.</translation>
    </message>
    <message>
        <source>%1 replaces its log up to index %3 with the snapshot.</source>
        <translation>%1 ersetzt sein Log bis Index %3 durch den Snapshot.</translation>
    </message>
    <message>
        <source>%1 would not vote for %2 in term %3: it heard from a leader of an older term only %5 ms ago, less than the shortest election timeout, %6 ms.</source>
        <translation>%1 würde in Term %3 nicht für %2 stimmen: Vor nur %5 ms hat er von einem Leader eines älteren Terms gehört; das ist weniger als der kürzeste Wahl-Timeout, %6 ms.</translation>
    </message>
    <message>
        <source>%1 are stopped.</source>
        <translation>%1 sind angehalten.</translation>
    </message>
    <message>
        <source>%1 are paused.</source>
        <translation>%1 sind eingefroren.</translation>
    </message>
    <message>
        <source>%1&apos;s disk is full.</source>
        <translation>Die Platte von %1 ist voll.</translation>
    </message>
    <message>
        <source>The disks of %1 are full.</source>
        <translation>Die Platten von %1 sind voll.</translation>
    </message>
    <message>
        <source>No message passes between %2 and %1.</source>
        <translation>Zwischen %2 und %1 kommt keine Nachricht durch.</translation>
    </message>
    <message>
        <source>No message passes between %2 and any of %1.</source>
        <translation>Zwischen %2 und %1 kommt keine Nachricht durch.</translation>
    </message>
    <message>
        <source>No %3 from %2 reaches %1.</source>
        <translation>Kein %3 von %2 kommt bei %1 an.</translation>
    </message>
    <message>
        <source>No %3 from %2 reaches any of %1.</source>
        <translation>Kein %3 von %2 kommt bei einem von %1 an.</translation>
    </message>
    <message>
        <source>No answer from %1 reaches %2.</source>
        <translation>Keine Antwort von %1 kommt bei %2 an.</translation>
    </message>
    <message>
        <source>No answer from any of %1 reaches %2.</source>
        <translation>Keine Antwort von %1 kommt bei %2 an.</translation>
    </message>
    <message>
        <source>%1&apos;s answer to %2 waits for the disk of %1.</source>
        <translation>Die Antwort von %1 an %2 wartet auf die Platte von %1.</translation>
    </message>
    <message>
        <source>The answers of %1 to %2 wait for their disks.</source>
        <translation>Die Antworten von %1 an %2 warten auf ihre Platten.</translation>
    </message>
    <message>
        <source>%1 may answer the read at once, at index %3: by its own clock, its lease lasts for another %4 ms.</source>
        <translation>%1 darf die Leseanfrage ab Index %3 sofort beantworten: Nach der eigenen Uhr läuft seine Lease noch %4 ms.</translation>
    </message>
    <message>
        <source>%1 gives up a client&apos;s read: %3 gives it no read index.</source>
        <translation>%1 gibt die Leseanfrage eines Clients auf: %3 sagt nicht, ab welchem Index er antworten darf.</translation>
    </message>
    <message>
        <source>gives up a read: no read index from %3</source>
        <translation>gibt eine Leseanfrage auf: %3 hilft nicht</translation>
    </message>
    <message>
        <source>%1 asks %3, the leader that it knows, again for the read index: no answer has come for an election timeout.</source>
        <translation>%1 fragt %3, den er als Leader kennt, noch einmal, ab welchem Index er eine Leseanfrage beantworten darf: Ein Wahl-Timeout lang kam keine Antwort.</translation>
    </message>
    <message>
        <source>%1 asks %3, the leader that it knows, again for the read index of %4 reads: no answer has come for an election timeout.</source>
        <translation>%1 fragt %3, den er als Leader kennt, noch einmal, ab welchem Index er %4 Leseanfragen beantworten darf: Ein Wahl-Timeout lang kam keine Antwort.</translation>
    </message>
    <message>
        <source>%1 takes a read and asks %3, the leader that it knows, for the read index.</source>
        <translation>%1 nimmt eine Leseanfrage an und fragt %3, den er als Leader kennt, ab welchem Index er antworten darf.</translation>
    </message>
    <message>
        <source>%1 answers the read: it has applied all that the read must see, up to index %3.</source>
        <translation>%1 beantwortet die Leseanfrage: Er hat alles angewendet, was sie sehen muss, bis Index %3.</translation>
    </message>
    <message>
        <source>%1 votes for %2: %2&apos;s request names index %4 and term %3 as the end of its log, %1&apos;s votedFor is null, and %1&apos;s log ends at index %6 with term %5.</source>
        <translation>%1 stimmt für %2, dessen Anfrage Index %4 und Term %3 als Ende seines Logs nennt: Seine Stimme ist frei, und das eigene Log endet bei Index %6 mit Term %5.</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote: %2&apos;s request names index %4 and term %3 as the end of its log, and %1&apos;s log ends at index %6 with term %5.</source>
        <translation>%1 verweigert %2 die Stimme: Die Anfrage von %2 nennt Index %4 und Term %3 als Ende seines Logs, und das Log von %1 endet bei Index %6 mit Term %5.</translation>
    </message>
    <message>
        <source>%1 would not vote for %2: %2&apos;s request names index %4 and term %3 as the end of its log, and %1&apos;s log ends at index %6 with term %5.</source>
        <translation>%1 würde nicht für %2 stimmen: Die Anfrage von %2 nennt Index %4 und Term %3 als Ende seines Logs, und das Log von %1 endet bei Index %6 mit Term %5.</translation>
    </message>
    <message>
        <source>%1 has deleted the entry at index %2, for which the client waits.</source>
        <translation>%1 hat den Eintrag bei Index %2 gelöscht, auf den der Client wartet.</translation>
    </message>
    <message>
        <source>%1 has not applied the entry at index %2 yet.</source>
        <translation>%1 hat den Eintrag bei Index %2 noch nicht angewendet.</translation>
    </message>
    <message>
        <source>%1 has applied its log up to index %3, and needs index %2 for the answer.</source>
        <translation>%1 hat sein Log bis Index %3 angewendet und braucht für die Antwort Index %2.</translation>
    </message>
    <message>
        <source>%1 has not committed an entry of its own term %2 yet: before that it does not know which entries are committed.</source>
        <translation>%1 hat noch keinen Eintrag seines eigenen Terms %2 committet: Vorher weiß er nicht, welche Einträge committet sind.</translation>
    </message>
    <message>
        <source>%1 waits for a majority to confirm that it still leads.</source>
        <translation>%1 wartet darauf, dass eine Mehrheit bestätigt, dass er noch Leader ist.</translation>
    </message>
    <message>
        <source>%1 has asked %2 for the read index, and has no reply yet.</source>
        <translation>%1 hat %2 gefragt, ab welchem Index er antworten darf, und noch keine Antwort.</translation>
    </message>
    <message>
        <source>%1, which the client asked, is stopped.</source>
        <translation>%1, den der Client gefragt hat, ist angehalten.</translation>
    </message>
    <message>
        <source>%1, which the client asked, is paused.</source>
        <translation>%1, den der Client gefragt hat, ist eingefroren.</translation>
    </message>
    <message>
        <source>%1 has the last chunk and installs %2&apos;s snapshot, %5 bytes: it stands for all entries up to index %3 of term %4.</source>
        <translation>%1 hat das letzte Stück und installiert den Snapshot von %2, %5 Bytes: Er steht für alle Einträge bis Index %3 aus Term %4.</translation>
    </message>
    <message>
        <source>%1 begins to transfer its leadership to %3, which has acknowledged all its entries, and takes no more commands.</source>
        <translation>%1 beginnt, die Führung an %3 zu übergeben, der alle seine Einträge bestätigt hat, und nimmt keine Befehle mehr an.</translation>
    </message>
    <message>
        <source>%1 begins to transfer its leadership to %3 and takes no more commands; %3 has acknowledged its entries up to index %4 of %5 and must catch up first.</source>
        <translation>%1 beginnt, die Führung an %3 zu übergeben, und nimmt keine Befehle mehr an; %3 hat seine Einträge erst bis Index %4 von %5 bestätigt und muss zuerst aufholen.</translation>
    </message>
    <message>
        <source>%1 tells %3 to campaign at once: %3 has acknowledged all entries, up to index %4.</source>
        <translation>%1 fordert %3 auf, sofort zu kandidieren: %3 hat alle Einträge bestätigt, bis Index %4.</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 at once and votes for itself: %2 has told it to take over the leadership; votes needed: %4.</source>
        <translation>%1 startet sofort eine Wahl in Term %3 und stimmt für sich selbst: %2 hat ihn aufgefordert, die Führung zu übernehmen; nötige Stimmen: %4.</translation>
    </message>
    <message>
        <source>%1 starts an election in term %3 at once and votes for itself: %2 has told it to take over the leadership; votes needed: %4 of the new voters and %5 of the old ones.</source>
        <translation>%1 startet sofort eine Wahl in Term %3 und stimmt für sich selbst: %2 hat ihn aufgefordert, die Führung zu übernehmen; nötige Stimmen: %4 von den neuen Wählern und %5 von den alten.</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: the link from %1 to %2 was cut.</source>
        <translation>%3 von %1 an %2 geht verloren: Die Verbindung von %1 zu %2 war getrennt.</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: the link was cut</source>
        <translation>verpasst %3 von %1: Die Verbindung war getrennt</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: such messages were blocked.</source>
        <translation>%3 von %1 an %2 geht verloren: Solche Nachrichten waren blockiert.</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it was blocked</source>
        <translation>verpasst %3 von %1: war blockiert</translation>
    </message>
    <message>
        <source>%1&apos;s %3 to %2 is lost: %2 was stopped.</source>
        <translation>%3 von %1 an %2 geht verloren: %2 war angehalten.</translation>
    </message>
    <message>
        <source>misses %1&apos;s %3: it was stopped</source>
        <translation>verpasst %3 von %1: war angehalten</translation>
    </message>
    <message>
        <source>No server took the client&apos;s %1: there was no leader.</source>
        <translation>%1 des Clients wurde nicht angenommen: Kein Server war Leader.</translation>
    </message>
    <message>
        <source>%2 refused %1: it knew no leader.</source>
        <translation>%2 hat %1 abgelehnt: Er kannte keinen Leader.</translation>
    </message>
    <message>
        <source>%2 refused %1: it led, but took no commands then.</source>
        <translation>%2 hat %1 abgelehnt: Er war Leader, nahm aber gerade keine Befehle an.</translation>
    </message>
    <message>
        <source>%2 refused %1, and named %5 as the leader.</source>
        <translation>%2 hat %1 abgelehnt und %5 als Leader genannt.</translation>
    </message>
    <message>
        <source>not JSON: there is a comma before the closing bracket</source>
        <translation>kein JSON: vor der schließenden Klammer steht ein Komma</translation>
    </message>
    <message>
        <source>not JSON: found %1</source>
        <translation>kein JSON: gefunden wurde %1</translation>
    </message>
    <message>
        <source>allowed: a number, a string in double quotes, true, false, null, a list or an object</source>
        <translation>erlaubt: eine Zahl, ein Text in doppelten Anführungszeichen, true, false, null, eine Liste oder ein Objekt</translation>
    </message>
    <message>
        <source>allowed: at most %1 MB</source>
        <translation>erlaubt: höchstens %1 MB</translation>
    </message>
    <message>
        <source>A server that has heard from a leader within the shortest election timeout ignores RequestVote, so that removed servers do not depose a leader by asking for votes. One that was cut off can still depose it: its answer to AppendEntries shows a higher term, unless PreVote keeps it from raising its own.</source>
        <translation>Ein Server, der innerhalb des kürzesten Wahl-Timeouts von einem Leader gehört hat, ignoriert RequestVote; so setzen entfernte Server keinen Leader ab, indem sie um Stimmen bitten. Einer, der abgeschnitten war, kann ihn trotzdem absetzen: Seine Antwort auf AppendEntries zeigt einen höheren Term, außer wenn PreVote verhindert, dass er den eigenen erhöht.</translation>
    </message>
    <message>
        <source>Right-click %1: “Membership” in its menu has it.</source>
        <translation>Rechtsklicke auf %1: Im Menü steht es unter „Mitgliedschaft“.</translation>
    </message>
    <message>
        <source>Is it committed?</source>
        <translation>Ist er committet?</translation>
    </message>
    <message>
        <source>Why is it not committed?</source>
        <translation>Warum ist er nicht committet?</translation>
    </message>
    <message>
        <source>Why is there no answer yet?</source>
        <translation>Warum gibt es noch keine Antwort?</translation>
    </message>
    <message>
        <source>Why does %1 not campaign?</source>
        <translation>Warum kandidiert %1 nicht?</translation>
    </message>
    <message>
        <source>Why is there no leader?</source>
        <translation>Warum gibt es keinen Leader?</translation>
    </message>
    <message>
        <source>Why is “%1” not answered?</source>
        <translation>Warum wird „%1“ nicht beantwortet?</translation>
    </message>
    <message>
        <source>%1 per minute</source>
        <translation>%1 pro Minute</translation>
    </message>
    <message>
        <source>allowed: %1 to %2 mm wide, and at most %2 mm high</source>
        <translation>erlaubt: %1 bis %2 mm breit und höchstens %2 mm hoch</translation>
    </message>
    <message>
        <source>this is for data files</source>
        <translation>das ist für Datendateien</translation>
    </message>
    <message>
        <source>allowed for a video: story, everything</source>
        <translation>erlaubt für ein Video: story, everything</translation>
    </message>
    <message>
        <source>this is for videos</source>
        <translation>das ist für Videos</translation>
    </message>
    <message>
        <source>allowed for data: events, clients, states, etcd</source>
        <translation>erlaubt für Daten: events, clients, states, etcd</translation>
    </message>
    <message>
        <source>a story gives each text and event its own time</source>
        <translation>eine Geschichte gibt jedem Text und jedem Ereignis seine eigene Zeit</translation>
    </message>
    <message>
        <source>allowed with it: --length or --speed</source>
        <translation>damit erlaubt: --length oder --speed</translation>
    </message>
    <message>
        <source>allowed: %1 to %2 pixels wide, and at most %2 high</source>
        <translation>erlaubt: %1 bis %2 Pixel breit und höchstens %2 hoch</translation>
    </message>
    <message>
        <source>Press Play to see how it came to this.</source>
        <translation>Drücke auf „Abspielen“, um zu sehen, wie es dazu kam.</translation>
    </message>
    <message>
        <source>%1 commands</source>
        <translation>%1 Befehle</translation>
    </message>
    <message>
        <source>Committed: %1.</source>
        <translation>Committet: %1.</translation>
    </message>
    <message>
        <source>Not committed: %1.</source>
        <translation>Nicht committet: %1.</translation>
    </message>
    <message>
        <source>Lost: %1.</source>
        <translation>Verloren: %1.</translation>
    </message>
    <message>
        <source>No server leads</source>
        <translation>Kein Server führt</translation>
    </message>
    <message>
        <source>%1 leads term %2</source>
        <translation>%1 führt Term %2</translation>
    </message>
    <message>
        <source>%1 and %2 both lead term %3</source>
        <translation>%1 und %2 führen beide Term %3</translation>
    </message>
    <message>
        <source>%1 leads term %2, and %3 still leads term %4</source>
        <translation>%1 führt Term %2, und %3 führt immer noch Term %4</translation>
    </message>
    <message>
        <source>A shorter stretch would show single messages.</source>
        <translation>Ein kürzerer Abschnitt würde einzelne Nachrichten zeigen.</translation>
    </message>
    <message>
        <source>Show the logs</source>
        <translation>Logs zeigen</translation>
    </message>
    <message>
        <source>Show the servers</source>
        <translation>Server zeigen</translation>
    </message>
    <message>
        <source>only a series of pictures shows all branches</source>
        <translation>nur eine Bilderserie zeigt alle Zweige</translation>
    </message>
    <message>
        <source>allowed: the name of one branch</source>
        <translation>erlaubt: der Name eines Zweigs</translation>
    </message>
    <message>
        <source>It commits every entry that a majority holds, whatever its term. Another server can still win and overwrite it.</source>
        <translation>Er committet jeden Eintrag, den eine Mehrheit hat, gleich aus welchem Term. Ein anderer Server kann dann noch gewinnen und ihn überschreiben.</translation>
    </message>
    <message>
        <source>It commits what a majority of the new servers holds. The old ones can still elect a leader that lacks it.</source>
        <translation>Er committet, was eine Mehrheit der neuen Server hat. Die alten können noch einen Leader wählen, dem es fehlt.</translation>
    </message>
    <message>
        <source>%1 leaves the joint configuration, which is committed: majorities of the old and of the new voters hold it. It appends the configuration %7 at index %3, which is in force there at once.</source>
        <translation>%1 verlässt die gemeinsame Konfiguration, die committet ist: Mehrheiten der alten und der neuen Wähler haben sie. Er hängt bei Index %3 die Konfiguration %7 an; sie gilt dort sofort.</translation>
    </message>
    <message>
        <source>%1 leaves the joint configuration, which is committed and applied: majorities of the old and of the new voters hold it. It appends the configuration %7 at index %3, which is in force once it is applied.</source>
        <translation>%1 verlässt die gemeinsame Konfiguration, die committet und angewendet ist: Mehrheiten der alten und der neuen Wähler haben sie. Er hängt bei Index %3 die Konfiguration %7 an; sie gilt, sobald sie angewendet ist.</translation>
    </message>
    <message>
        <source>“%1” reveals nothing</source>
        <translation>„%1“ enthüllt nichts</translation>
    </message>
    <message>
        <source>this line has no action or goal to belong to</source>
        <translation>zu dieser Zeile gibt es keine Aktion und kein Ziel</translation>
    </message>
    <message>
        <source>allowed: right below the step that asks for one</source>
        <translation>erlaubt: gleich unter dem Schritt, der darum bittet</translation>
    </message>
    <message>
        <source>the hint cannot be read</source>
        <translation>der Hinweis ist nicht lesbar</translation>
    </message>
    <message>
        <source>allowed, once below a step: - **Hint.** Text</source>
        <translation>erlaubt, einmal unter einem Schritt: - **Hint.** Text</translation>
    </message>
    <message>
        <source>the exception cannot be read</source>
        <translation>die Ausnahme ist nicht lesbar</translation>
    </message>
    <message>
        <source>allowed, below a goal: - **Not if** `expression`: why not</source>
        <translation>erlaubt, unter einem Ziel: - **Not if** `expression`: warum nicht</translation>
    </message>
    <message>
        <source>Lesson %1</source>
        <translation>Lektion %1</translation>
    </message>
    <message>
        <source>Raftarium shows how servers agree, even when some of them fail: a real Raft cluster, in your hands.</source>
        <translation>Raftarium zeigt, wie Server sich einig werden, auch wenn einige ausfallen: ein echter Raft-Cluster in deiner Hand.</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Repair</source>
        <translation>Reparieren</translation>
    </message>
    <message>
        <source>Play with this cluster</source>
        <translation>Mit diesem Cluster spielen</translation>
    </message>
    <message>
        <source>Open the whole program</source>
        <translation>Das ganze Programm öffnen</translation>
    </message>
    <message>
        <source>Lesson 1</source>
        <translation>Lektion 1</translation>
    </message>
    <message>
        <source>Break a rule</source>
        <translation>Eine Regel brechen</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message>
        <source>this server does not belong to the cluster</source>
        <translation>dieser Server gehört nicht zum Cluster</translation>
    </message>
    <message>
        <source>**Hint:** %1</source>
        <translation>**Hinweis:** %1</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>**Not yet:** %1</source>
        <translation>**Noch nicht:** %1</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>entfernt</translation>
    </message>
    <message>
        <source>not a member</source>
        <translation>kein Mitglied</translation>
    </message>
    <message>
        <source>Next lesson: %1</source>
        <translation>Nächste Lektion: %1</translation>
    </message>
    <message>
        <source>Click the link between %1 and %2, and choose “%3”.</source>
        <translation>Klicke auf die Verbindung zwischen %1 und %2 und wähle „%3“.</translation>
    </message>
    <message>
        <source>The lesson waits until you have reached the goal.</source>
        <translation>Die Lektion wartet, bis du das Ziel erreicht hast.</translation>
    </message>
    <message>
        <source>The lesson cannot go on from here. Go back to it, and try again.</source>
        <translation>Von hier aus kann die Lektion nicht weitergehen. Geh zu ihr zurück und versuch es noch einmal.</translation>
    </message>
    <message>
        <source>Click a server or a link to act on it, then let the cluster play.</source>
        <translation>Klicke auf einen Server oder eine Verbindung, um einzugreifen, und lass den Cluster dann laufen.</translation>
    </message>
    <message>
        <source>Every server: %1</source>
        <extracomment>A server, and the mistake that it makes</extracomment>
        <translation>Jeder Server: %1</translation>
    </message>
    <message>
        <source>old %1 of %2, new %3 of %4</source>
        <extracomment>Of the voters before and after a change of the cluster</extracomment>
        <translation>alt %1 von %2, neu %3 von %4</translation>
    </message>
    <message>
        <source>Line %1 is left out: it is cut off, or not JSON.</source>
        <translation>Zeile %1 bleibt unberücksichtigt: Sie ist abgeschnitten oder kein JSON.</translation>
    </message>
    <message>
        <source>%2 lines are left out, from line %1 on: they are cut off, or not JSON.</source>
        <translation>%2 Zeilen bleiben unberücksichtigt, zuerst Zeile %1: Sie sind abgeschnitten oder kein JSON.</translation>
    </message>
    <message>
        <source>%1 and %2 both hold an entry of term %3 at index %4, but differ at index %5: term %6 and term %7.</source>
        <translation>%1 und %2 haben beide bei Index %4 einen Eintrag aus Term %3, bei Index %5 aber verschiedene: einen aus Term %6 und einen aus Term %7.</translation>
    </message>
    <message>
        <source>%1 leads term %2 without entry %3, which %4 committed at line %5.</source>
        <translation>%1 ist Leader in Term %2 ohne Eintrag %3, den %4 in Zeile %5 committet hat.</translation>
    </message>
    <message>
        <source>%1 commits entry %2 of term %3: for %4 it was one of term %5 at line %6.</source>
        <translation>%1 committet Eintrag %2 aus Term %3: Für %4 war es in Zeile %6 einer aus Term %5.</translation>
    </message>
    <message>
        <source>%1 applies entry %2 of term %3: for %4 it was one of term %5 at line %6.</source>
        <translation>%1 wendet Eintrag %2 aus Term %3 an: Für %4 war es in Zeile %6 einer aus Term %5.</translation>
    </message>
    <message>
        <source>%1 comes back without entry %2: its log had it at line %3.</source>
        <translation>%1 kommt ohne Eintrag %2 zurück: In Zeile %3 stand er in seinem Log.</translation>
    </message>
    <message>
        <source>etcd&apos;s model cannot install a snapshot as %1 does</source>
        <translation>das Modell von etcd kann einen Snapshot nicht so installieren wie %1</translation>
    </message>
    <message>
        <source>%1 learns a term from a kind of message that etcd&apos;s model does not have</source>
        <translation>%1 erfährt einen Term aus einer Art von Nachricht, die das Modell von etcd nicht kennt</translation>
    </message>
    <message>
        <source>%1 takes entries from a message that begins with committed ones, which etcd&apos;s model ignores</source>
        <translation>%1 übernimmt Einträge aus einer Nachricht, die mit committeten beginnt; das Modell von etcd ignoriert sie</translation>
    </message>
    <message>
        <source>%1 takes a step that etcd&apos;s model cannot take</source>
        <translation>%1 macht einen Schritt, den das Modell von etcd nicht machen kann</translation>
    </message>
    <message>
        <source>a trace for etcd&apos;s model needs a cluster of voters that stays the same</source>
        <translation>ein Trace für das Modell von etcd braucht einen Cluster aus Wählern, der gleich bleibt</translation>
    </message>
    <message>
        <source>%1 starts with entries of term %2, and etcd&apos;s model can only start with entries of term 1</source>
        <translation>%1 beginnt mit Einträgen aus Term %2, das Modell von etcd kann aber nur mit Einträgen aus Term 1 beginnen</translation>
    </message>
    <message>
        <source>an entry of an earlier term is committed while a server with a later term lacks it, which Raft allows and etcd&apos;s validator does not</source>
        <translation>ein Eintrag aus einem früheren Term wird committet, während er einem Server mit späterem Term fehlt; Raft erlaubt das, die Prüfung von etcd nicht</translation>
    </message>
    <message>
        <source>the run up to #%1 can be exported</source>
        <translation>der Lauf bis #%1 lässt sich exportieren</translation>
    </message>
    <message>
        <source>%1 comes back with a disk that it cannot have in etcd&apos;s model</source>
        <translation>%1 kommt mit einer Platte zurück, die er im Modell von etcd nicht haben kann</translation>
    </message>
    <message>
        <source>%1 commits an entry that etcd&apos;s model does not commit</source>
        <translation>%1 committet einen Eintrag, den das Modell von etcd nicht committet</translation>
    </message>
    <message>
        <source>this page has no calls and no annotations</source>
        <translation>diese Seite hat weder Aufrufe noch Anmerkungen</translation>
    </message>
    <message>
        <source>%1 is left out: its times match no run of the log. That needs the log of the same test, with milliseconds. Open the page alone.</source>
        <translation>%1 wird ausgelassen: Die Zeiten der Seite passen zu keinem Lauf im Log. Dazu braucht es das Log desselben Tests, mit Millisekunden. Öffne die Seite allein.</translation>
    </message>
    <message>
        <source>%1 is left out: it has no times, so nobody can tell where it lies in the log. Open the page alone.</source>
        <translation>%1 wird ausgelassen: Die Seite hat keine Zeiten, daher ist ihre Lage im Log unbekannt. Öffne die Seite allein.</translation>
    </message>
    <message>
        <source>a trace for etcd&apos;s model has to begin where the run begins</source>
        <translation>ein Trace für das Modell von etcd muss dort beginnen, wo der Lauf beginnt</translation>
    </message>
    <message>
        <source>The cluster cannot run here. It needs JavaScript, WebAssembly and at least Safari 16.4, Firefox 113 or Chrome 103. File previews, as on an iPad, run no JavaScript.</source>
        <translation>Der Cluster kann hier nicht laufen. Er braucht JavaScript, WebAssembly und mindestens Safari 16.4, Firefox 113 oder Chrome 103. Eine Dateivorschau, etwa auf dem iPad, führt kein JavaScript aus.</translation>
    </message>
    <message>
        <source>this ffmpeg has no encoder for H.264</source>
        <translation>dieses ffmpeg hat keinen Encoder für H.264</translation>
    </message>
    <message>
        <source>export a .webm instead, or install an ffmpeg with libx264</source>
        <translation>exportiere stattdessen ein .webm oder installiere ein ffmpeg mit libx264</translation>
    </message>
    <message>
        <source>votes for</source>
        <translation>stimmt für</translation>
    </message>
    <message>
        <source>follows</source>
        <translation>folgt</translation>
    </message>
    <message>
        <source>becomes candidate</source>
        <translation>wird Kandidat</translation>
    </message>
    <message>
        <source>becomes leader</source>
        <translation>wird Leader</translation>
    </message>
    <message>
        <source>becomes follower</source>
        <translation>wird Follower</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>startet</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>führt</translation>
    </message>
    <message>
        <source>is a candidate</source>
        <translation>ist Kandidat</translation>
    </message>
    <message>
        <source>asks for pre-votes</source>
        <translation>bittet um Zusagen</translation>
    </message>
    <message>
        <source>is a follower</source>
        <translation>ist Follower</translation>
    </message>
    <message>
        <source>follows %1</source>
        <translation>folgt %1</translation>
    </message>
    <message>
        <source>sends to %1</source>
        <translation>sendet an %1</translation>
    </message>
    <message>
        <source>hears from %1</source>
        <translation>hört von %1</translation>
    </message>
    <message>
        <source>is called %1</source>
        <translation>heißt %1</translation>
    </message>
    <message>
        <source>commits the next entry</source>
        <translation>committet den nächsten Eintrag</translation>
    </message>
    <message>
        <source>has committed up to %1</source>
        <translation>hat bis %1 committet</translation>
    </message>
    <message>
        <source>has applied up to %1</source>
        <translation>hat bis %1 angewendet</translation>
    </message>
    <message>
        <source>has entries up to %1</source>
        <translation>hat Einträge bis %1</translation>
    </message>
    <message>
        <source>%1 in term %2</source>
        <translation>%1 in Term %2</translation>
    </message>
    <message>
        <source>is in term %1</source>
        <translation>ist in Term %1</translation>
    </message>
    <message>
        <source>is running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>A server</source>
        <translation>Ein Server</translation>
    </message>
    <message>
        <source>nothing yet: mark the server</source>
        <translation>noch nichts: Markiere den Server</translation>
    </message>
    <message>
        <source>“%1” means</source>
        <translation>„%1“ bedeutet</translation>
    </message>
    <message>
        <source>The line says</source>
        <translation>Die Zeile sagt</translation>
    </message>
    <message>
        <source>Remove correction</source>
        <translation>Korrektur entfernen</translation>
    </message>
    <message>
        <source>%1 of the first %2 lines understood</source>
        <translation>%1 der ersten %2 Zeilen verstanden</translation>
    </message>
    <message>
        <source>%1 of %2 lines understood</source>
        <translation>%1 von %2 Zeilen verstanden</translation>
    </message>
    <message>
        <source>1 server</source>
        <translation>1 Server</translation>
    </message>
    <message>
        <source>1 leader</source>
        <translation>1 Leader</translation>
    </message>
    <message>
        <source>%1 leaders</source>
        <translation>%1 Leader</translation>
    </message>
    <message>
        <source>%1 runs</source>
        <translation>%1 Läufe</translation>
    </message>
    <message>
        <source>No run yet</source>
        <translation>Noch kein Lauf</translation>
    </message>
    <message>
        <source>Run %1 of %2</source>
        <translation>Lauf %1 von %2</translation>
    </message>
    <message>
        <source>at line %1</source>
        <translation>bei Zeile %1</translation>
    </message>
    <message>
        <source>who leads</source>
        <translation>wer führt</translation>
    </message>
    <message>
        <source>the terms</source>
        <translation>die Terms</translation>
    </message>
    <message>
        <source>who votes for whom</source>
        <translation>wer für wen stimmt</translation>
    </message>
    <message>
        <source>what is committed</source>
        <translation>was committet ist</translation>
    </message>
    <message>
        <source>when it happened</source>
        <translation>wann es geschah</translation>
    </message>
    <message>
        <source>who crashed</source>
        <translation>wer abgestürzt ist</translation>
    </message>
    <message>
        <source>messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>1 more kind</source>
        <translation>1 weitere Art</translation>
    </message>
    <message>
        <source>%1 more kinds</source>
        <translation>%1 weitere Arten</translation>
    </message>
    <message>
        <source>Find a line about an election, click its server and its term, and say what they are.</source>
        <translation>Suche eine Zeile über eine Wahl, klicke auf ihren Server und ihren Term und sage, was sie sind.</translation>
    </message>
    <message>
        <source>This log has a known format, and needs no corrections.</source>
        <translation>Dieses Log hat ein bekanntes Format und braucht keine Korrekturen.</translation>
    </message>
    <message>
        <source>Click a word to say what it is. The picture changes at once.</source>
        <translation>Klicke auf ein Wort und sage, was es ist. Das Bild ändert sich sofort.</translation>
    </message>
    <message>
        <source>this expression does not match the example</source>
        <translation>dieser Ausdruck passt nicht auf das Beispiel</translation>
    </message>
    <message>
        <source>What lines mean</source>
        <translation>Was Zeilen bedeuten</translation>
    </message>
    <message>
        <source>lines</source>
        <translation>Zeilen</translation>
    </message>
    <message>
        <source>of this kind</source>
        <translation>dieser Art</translation>
    </message>
    <message>
        <source>say</source>
        <translation>sagen</translation>
    </message>
    <message>
        <source>Edit expression</source>
        <translation>Ausdruck bearbeiten</translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message>
        <source>Previous run</source>
        <translation>Voriger Lauf</translation>
    </message>
    <message>
        <source>Next run</source>
        <translation>Nächster Lauf</translation>
    </message>
    <message>
        <source>Still missing</source>
        <translation>Es fehlt noch</translation>
    </message>
    <message>
        <source>Save mapping…</source>
        <translation>Zuordnung speichern …</translation>
    </message>
    <message>
        <source>Cannot be told: %1 seems to be a second leader of term %2, beside the one at line %3.</source>
        <translation>Nicht zu entscheiden: %1 scheint ein zweiter Leader von Term %2 zu sein, neben dem in Zeile %3.</translation>
    </message>
    <message>
        <source>Cannot be told: %1 seems to vote twice in term %2, first at line %3.</source>
        <translation>Nicht zu entscheiden: %1 scheint in Term %2 zweimal zu stimmen, zuerst in Zeile %3.</translation>
    </message>
    <message>
        <source>Cannot be told: %1 seems to have forgotten term %2, which it was in at line %3.</source>
        <translation>Nicht zu entscheiden: %1 scheint Term %2 vergessen zu haben, in dem er in Zeile %3 war.</translation>
    </message>
    <message>
        <source>Another run may have begun in between. To settle it, print a line when a server starts.</source>
        <translation>Dazwischen kann ein neuer Lauf begonnen haben. Klarheit bringt eine Zeile bei jedem Start eines Servers.</translation>
    </message>
    <message>
        <source>Two servers may have the same name. To settle it, print the group on each line, and nothing after a server is killed.</source>
        <translation>Zwei Server können denselben Namen haben. Klarheit bringt die Gruppe in jeder Zeile, und keine Ausgabe mehr von beendeten Servern.</translation>
    </message>
    <message>
        <source>One of the two lines names no term. To settle it, print the term there.</source>
        <translation>Eine der beiden Zeilen nennt keinen Term. Klarheit bringt der Term in dieser Zeile.</translation>
    </message>
    <message>
        <source>One of the two lines names no server. To settle it, print the server there.</source>
        <translation>Eine der beiden Zeilen nennt keinen Server. Klarheit bringt der Server in dieser Zeile.</translation>
    </message>
    <message>
        <source>A line may have been printed before or after what it describes. To settle it, print role, term and vote at each change, while you hold the lock.</source>
        <translation>Eine Zeile kann vor oder nach dem ausgegeben sein, was sie beschreibt. Klarheit bringen Rolle, Term und Stimme bei jeder Änderung, ausgegeben unter dem Lock.</translation>
    </message>
    <message>
        <source>%1 deletes its entries from index %2 on: it had committed up to index %3 at line %4.</source>
        <translation>%1 löscht seine Einträge ab Index %2: In Zeile %4 hatte er bis Index %3 committet.</translation>
    </message>
    <message>
        <source>No leader for long: %1 campaigned %2 times and won no majority.</source>
        <translation>Lange kein Leader: %2 Kandidaturen von %1 fanden keine Mehrheit.</translation>
    </message>
    <message>
        <source>%1 restarts.</source>
        <translation>%1 startet neu.</translation>
    </message>
    <message>
        <source>restarts</source>
        <translation>startet neu</translation>
    </message>
    <message>
        <source>This line is about no server.</source>
        <translation>Diese Zeile betrifft keinen Server.</translation>
    </message>
    <message>
        <source>is about no server</source>
        <translation>betrifft keinen Server</translation>
    </message>
    <message>
        <source>%1 refuses, with %3 to %2.</source>
        <translation>%1 lehnt ab, mit %3 an %2.</translation>
    </message>
    <message>
        <source>refuses %2</source>
        <translation>lehnt %2 ab</translation>
    </message>
    <message>
        <source>%1 sends %3 to %2.</source>
        <translation>%1 sendet %3 an %2.</translation>
    </message>
    <message>
        <source>sends %3 to %2</source>
        <translation>sendet %3 an %2</translation>
    </message>
    <message>
        <source>%1 has started.</source>
        <translation>%1 ist gestartet.</translation>
    </message>
    <message>
        <source>has started</source>
        <translation>ist gestartet</translation>
    </message>
    <message>
        <source>allowed: a message as an object, or a list of them</source>
        <translation>erlaubt: eine Nachricht als Objekt oder eine Liste davon</translation>
    </message>
    <message>
        <source>allowed: another server, from %1 to %2</source>
        <translation>erlaubt: ein anderer Server, von %1 bis %2</translation>
    </message>
    <message>
        <source>allowed: a name such as &quot;RequestVote&quot;</source>
        <translation>erlaubt: ein Name wie &quot;RequestVote&quot;</translation>
    </message>
    <message>
        <source>allowed: a whole number</source>
        <translation>erlaubt: eine ganze Zahl</translation>
    </message>
    <message>
        <source>allowed: a list of entries</source>
        <translation>erlaubt: eine Liste von Einträgen</translation>
    </message>
    <message>
        <source>allowed: a number of microseconds</source>
        <translation>erlaubt: eine Zahl von Mikrosekunden</translation>
    </message>
    <message>
        <source>allowed: true or false</source>
        <translation>erlaubt: true oder false</translation>
    </message>
    <message>
        <source>“%1” is not a JSON object</source>
        <translation>„%1“ ist kein JSON-Objekt</translation>
    </message>
    <message>
        <source>print everything else to stderr</source>
        <translation>gib alles andere auf stderr aus</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1.</translation>
    </message>
    <message>
        <source>All servers and links have worked for %1 s.</source>
        <translation>Alle Server und Verbindungen funktionieren seit %1 s.</translation>
    </message>
    <message>
        <source>No server has started an election.</source>
        <translation>Kein Server hat eine Wahl begonnen.</translation>
    </message>
    <message>
        <source>No server leads.</source>
        <translation>Kein Server führt.</translation>
    </message>
    <message>
        <source>The leader %1 does not have the command in its log.</source>
        <translation>Der Leader %1 hat den Befehl nicht in seinem Log.</translation>
    </message>
    <message>
        <source>%1 has not got the entries of its leader %2.</source>
        <translation>%1 hat die Einträge seines Leaders %2 nicht bekommen.</translation>
    </message>
    <message>
        <source>%1 leads, and has not committed what all servers hold.</source>
        <translation>%1 führt und hat nicht committet, was alle Server haben.</translation>
    </message>
    <message>
        <source>%1 has not learned what its leader %2 has committed.</source>
        <translation>%1 hat nicht erfahren, was sein Leader %2 committet hat.</translation>
    </message>
    <message>
        <source>%1 has not applied what it knows to be committed.</source>
        <translation>%1 hat nicht angewendet, was er als committet kennt.</translation>
    </message>
    <message>
        <source>with your own servers, this is up to your code</source>
        <translation>bei deinen eigenen Servern entscheidet das dein Code</translation>
    </message>
    <message>
        <source>these servers keep their own time</source>
        <translation>diese Server haben ihre eigene Zeit</translation>
    </message>
    <message>
        <source>it is not known how your servers write such a message</source>
        <translation>es ist nicht bekannt, wie deine Server eine solche Nachricht schreiben</translation>
    </message>
    <message>
        <source>It keeps its own time, so it cannot go back.</source>
        <translation>Er hat seine eigene Zeit und kann deshalb nicht zurück.</translation>
    </message>
    <message>
        <source>From event %1 on, the run cannot be repeated: given the same inputs, a new process did something else. It may draw chance without the seed, read the real clock, or depend on the order of a map or of threads.</source>
        <translation>Ab Ereignis %1 lässt sich der Lauf nicht wiederholen: Mit denselben Eingaben hat ein neuer Prozess etwas anderes getan. Vielleicht zieht er Zufall ohne den Seed, liest die echte Uhr oder hängt von der Reihenfolge einer Map oder von Threads ab.</translation>
    </message>
    <message>
        <source>%1 goes back from term %2 to term %3.</source>
        <translation>%1 geht von Term %2 zurück in Term %3.</translation>
    </message>
    <message>
        <source>%1 comes back in term %2, after it has sent messages in term %3.</source>
        <translation>%1 kommt in Term %2 zurück, nachdem er Nachrichten in Term %3 gesendet hat.</translation>
    </message>
    <message>
        <source>%1 comes back without its vote for %2 in term %3.</source>
        <translation>%1 kommt ohne seine Stimme für %2 in Term %3 zurück.</translation>
    </message>
    <message>
        <source>%1 comes back without entry %2, which it has acknowledged.</source>
        <translation>%1 kommt ohne Eintrag %2 zurück, den er bestätigt hat.</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3, in which it has voted for %4.</source>
        <translation>%1 stimmt für %2 in Term %3, in dem er für %4 gestimmt hat.</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3, although it is in term %4.</source>
        <translation>%1 stimmt in Term %3 für %2, obwohl er in Term %4 ist.</translation>
    </message>
    <message>
        <source>%1 votes for %2, whose log ends at index %3 of term %4. Its own ends at index %5 of term %6.</source>
        <translation>%1 stimmt für %2, dessen Log mit Index %3 aus Term %4 endet. Sein eigenes endet mit Index %5 aus Term %6.</translation>
    </message>
    <message>
        <source>%1 says yes to %2, which is in term %3, and stays in term %4.</source>
        <translation>%1 sagt Ja zu %2, der in Term %3 ist, und bleibt in Term %4.</translation>
    </message>
    <message>
        <source>%1 obeys %2 as leader of term %3, although it is in term %4.</source>
        <translation>%1 folgt %2 als Leader von Term %3, obwohl er in Term %4 ist.</translation>
    </message>
    <message>
        <source>%1 accepts entries after index %2, although it has no entry of term %3 there.</source>
        <translation>%1 nimmt Einträge nach Index %2 an, obwohl er dort keinen Eintrag aus Term %3 hat.</translation>
    </message>
    <message>
        <source>%1 acknowledges entry %2 of term %3, and holds one of term %4 there.</source>
        <translation>%1 bestätigt Eintrag %2 aus Term %3 und hat dort einen aus Term %4.</translation>
    </message>
    <message>
        <source>%1 acknowledges entry %2, which is not in its log.</source>
        <translation>%1 bestätigt Eintrag %2, der nicht in seinem Log steht.</translation>
    </message>
    <message>
        <source>%1 replaces entry %2, and keeps those that follow it.</source>
        <translation>%1 ersetzt Eintrag %2 und behält die folgenden.</translation>
    </message>
    <message>
        <source>%1 enters term %2 and stays leader.</source>
        <translation>%1 wechselt in Term %2 und bleibt Leader.</translation>
    </message>
    <message>
        <source>%1 leads term %2 with the votes of %3 of %4 servers.</source>
        <translation>%1 führt Term %2 mit den Stimmen von %3 der %4 Server.</translation>
    </message>
    <message>
        <source>%1 deletes entry %2, which it has acknowledged and which its leader %3 holds, too.</source>
        <translation>%1 löscht Eintrag %2, den er bestätigt hat und den auch sein Leader %3 hat.</translation>
    </message>
    <message>
        <source>%1 commits its entry %2 of term %3, which its leader %4 does not hold.</source>
        <translation>%1 committet seinen Eintrag %2 aus Term %3, den sein Leader %4 nicht hat.</translation>
    </message>
    <message>
        <source>%1 commits entry %2, which %3 of %4 servers hold.</source>
        <translation>%1 committet Eintrag %2, der auf %3 der %4 Server steht.</translation>
    </message>
    <message>
        <source>%1 leads term %2 and commits entry %3, of term %4, by counting its copies.</source>
        <translation>%1 führt Term %2 und committet Eintrag %3 aus Term %4, indem er die Kopien zählt.</translation>
    </message>
    <message>
        <source>%1 applies entry %2 a second time.</source>
        <translation>%1 wendet Eintrag %2 ein zweites Mal an.</translation>
    </message>
    <message>
        <source>%1 applies “%2”, which does not follow entry %3 in its log.</source>
        <translation>%1 wendet „%2“ an, was in seinem Log nicht auf Eintrag %3 folgt.</translation>
    </message>
    <message>
        <source>%1 applies entry %2, which is not committed.</source>
        <translation>%1 wendet Eintrag %2 an, der nicht committet ist.</translation>
    </message>
    <message>
        <source>A command, and a crash of all servers</source>
        <translation>Ein Befehl und ein Absturz aller Server</translation>
    </message>
    <message>
        <source>%1 has stopped.</source>
        <translation>%1 hat angehalten.</translation>
    </message>
    <message>
        <source>Random faults, seed %1</source>
        <translation>Zufällige Störungen, Seed %1</translation>
    </message>
    <message>
        <source>“%1” cannot be started: %2.</source>
        <translation>„%1“ lässt sich nicht starten: %2.</translation>
    </message>
    <message>
        <source>Its process was ended by signal %1.</source>
        <translation>Sein Prozess wurde durch Signal %1 beendet.</translation>
    </message>
    <message>
        <source>Its process ended with exit status %1.</source>
        <translation>Sein Prozess endete mit Exit-Status %1.</translation>
    </message>
    <message>
        <source>It wrote a line that cannot be read:</source>
        <translation>Er hat eine Zeile geschrieben, die sich nicht lesen lässt:</translation>
    </message>
    <message>
        <source>(%1).</source>
        <translation>(%1).</translation>
    </message>
    <message>
        <source>It did not finish its answer within %1 ms, and was ended. A loop that never sleeps does that, or output that is not flushed.</source>
        <translation>Er hat seine Antwort nicht binnen %1 ms abgeschlossen und wurde beendet. Das geschieht bei einer Schleife, die nie schläft, oder bei einer Ausgabe ohne Flush.</translation>
    </message>
    <message>
        <source>Its last input: %1</source>
        <translation>Seine letzte Eingabe: %1</translation>
    </message>
    <message>
        <source>It printed: %1</source>
        <translation>Er gab aus: %1</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>Unknown: there are too many possible orders to try.</source>
        <translation>Unbekannt: Es gibt zu viele Reihenfolgen, um alle durchzuprobieren.</translation>
    </message>
</context>
</TS>
