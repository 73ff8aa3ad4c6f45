// SPDX-License-Identifier: GPL-3.0-or-later
// A small Raft for Raftarium's stage. It needs Java 17 and Gson; build and open it with
//     javac -cp /usr/share/java/gson.jar Raft.java && raftarium -- java -cp /usr/share/java/gson.jar:. Stage
//
// The class Raft is Figure 2 of the paper, and knows no clock, network or disk. Stage talks to Raftarium: take that over.
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** One server. Its caller sets now, calls a handler, stores persistent(), and only then sends what is in outbox. */
final class Raft {
    // All times are in microseconds.
    static final long HEARTBEAT = 50_000;
    static final long ELECTION_TIMEOUT = 150_000; // and up to as much again, by chance

    long now;
    // One timer is enough: a leader waits for its next heartbeat, all others for an election.
    long deadline;
    final List<JsonObject> outbox = new ArrayList<>();

    private final int me;
    private final int majority;
    private final List<Integer> peers = new ArrayList<>();
    private final SplittableRandom chance;

    private int currentTerm;
    private Integer votedFor;
    private final List<JsonObject> log = new ArrayList<>(); // the paper's entry 1 is log.get(0)

    private String role = "follower";
    private int commitIndex;
    private int lastApplied;
    private final Set<Integer> votes = new HashSet<>();
    private final Map<Integer, Integer> nextIndex = new TreeMap<>();
    private final Map<Integer, Integer> matchIndex = new TreeMap<>();

    Raft(int me, List<Integer> servers, JsonObject disk, long seed, long now) {
        this.me = me;
        this.now = now;
        majority = servers.size() / 2 + 1;
        // Servers with the same timeouts would split the vote for ever.
        chance = new SplittableRandom(seed + me);
        for (int server : servers) {
            if (server != me) {
                peers.add(server);
            }
            if (disk != null && new JsonPrimitive(server).equals(disk.get("votedFor"))) {
                votedFor = server;
            }
        }
        if (disk != null) {
            currentTerm = disk.get("currentTerm").getAsInt();
            for (JsonElement entry : disk.getAsJsonArray("log")) {
                log.add(entry.getAsJsonObject());
            }
        }
        resetElectionTimer();
    }

    int term() {
        return currentTerm;
    }

    JsonObject persistent() {
        return Json.object("currentTerm", currentTerm, "votedFor", votedFor, "log", log);
    }

    JsonObject state() {
        return Json.object("role", role, "currentTerm", currentTerm, "votedFor", votedFor, "log", log,
                "commitIndex", commitIndex, "lastApplied", lastApplied, "nextIndex", nextIndex, "matchIndex", matchIndex);
    }

    void onTimeout() {
        if (role.equals("leader")) {
            broadcast();
            return;
        }
        role = "candidate";
        currentTerm++;
        votedFor = me;
        votes.clear();
        resetElectionTimer();
        for (int peer : peers) {
            send(peer, "RequestVote", "candidateId", me, "lastLogIndex", log.size(), "lastLogTerm", termAt(log.size()));
        }
        countVote(me);
    }

    /** The index that the command will have if it is ever committed, or 0 from a server that does not lead. */
    int onCommand(JsonElement command) {
        if (!role.equals("leader")) {
            return 0;
        }
        log.add(Json.object("term", currentTerm, "command", command));
        advanceCommitIndex(); // a single server is its own majority
        broadcast();
        return log.size();
    }

    void onMessage(JsonObject message) {
        String type = message.get("type").getAsString();
        int from = message.get("from").getAsInt();
        int term = message.get("term").getAsInt();
        if (term > currentTerm) {
            if (role.equals("leader")) {
                resetElectionTimer();
            }
            role = "follower";
            currentTerm = term;
            votedFor = null;
        }
        boolean current = term == currentTerm;
        if (type.equals("RequestVote")) {
            send(from, "RequestVoteReply", "voteGranted", current && grantVote(from, message));
        } else if (type.equals("AppendEntries")) {
            boolean success = current && appendEntries(message);
            // Replies can be late or come twice, so each says how far the logs agree.
            int agreed = success ? message.get("prevLogIndex").getAsInt() + message.getAsJsonArray("entries").size() : 0;
            send(from, "AppendEntriesReply", "success", success, "matchIndex", agreed);
        } else if (type.equals("RequestVoteReply") && current && role.equals("candidate")
                && message.get("voteGranted").getAsBoolean()) {
            countVote(from);
        } else if (type.equals("AppendEntriesReply") && current && role.equals("leader")) {
            trackFollower(from, message);
        }
    }

    /** The commands that were committed since the last call, for the state machine. */
    List<JsonObject> applyCommitted() {
        List<JsonObject> applied = new ArrayList<>();
        while (lastApplied < commitIndex) {
            lastApplied++;
            applied.add(Json.object("index", lastApplied, "command", log.get(lastApplied - 1).get("command")));
        }
        return applied;
    }

    private boolean grantVote(int candidate, JsonObject request) {
        int theirTerm = request.get("lastLogTerm").getAsInt();
        int ourTerm = termAt(log.size());
        boolean behind = theirTerm == ourTerm ? request.get("lastLogIndex").getAsInt() < log.size() : theirTerm < ourTerm;
        if (behind || (votedFor != null && votedFor != candidate)) {
            return false;
        }
        votedFor = candidate;
        resetElectionTimer();
        return true;
    }

    private void countVote(int voter) {
        votes.add(voter);
        if (votes.size() < majority) {
            return;
        }
        System.err.println("S" + me + " wins the election of term " + currentTerm);
        role = "leader";
        for (int peer : peers) {
            nextIndex.put(peer, log.size() + 1);
            matchIndex.put(peer, 0);
        }
        broadcast();
    }

    private boolean appendEntries(JsonObject request) {
        role = "follower";
        resetElectionTimer();
        int index = request.get("prevLogIndex").getAsInt();
        if (index > log.size() || termAt(index) != request.get("prevLogTerm").getAsInt()) {
            return false;
        }
        for (JsonElement element : request.getAsJsonArray("entries")) {
            JsonObject entry = element.getAsJsonObject();
            index++;
            // Only a conflict cuts the log: a late request must not take away what a newer one brought.
            if (index > log.size() || termAt(index) != entry.get("term").getAsInt()) {
                log.subList(index - 1, log.size()).clear();
                log.add(entry);
            }
        }
        // What lies beyond this request may still differ from the leader's log.
        commitIndex = Math.max(commitIndex, Math.min(request.get("leaderCommit").getAsInt(), index));
        return true;
    }

    private void trackFollower(int peer, JsonObject reply) {
        if (reply.get("success").getAsBoolean()) {
            matchIndex.put(peer, Math.max(matchIndex.get(peer), reply.get("matchIndex").getAsInt()));
            nextIndex.put(peer, matchIndex.get(peer) + 1);
            advanceCommitIndex();
        } else if (nextIndex.get(peer) > matchIndex.get(peer) + 1) {
            nextIndex.put(peer, nextIndex.get(peer) - 1);
            replicate(peer);
        }
    }

    private void advanceCommitIndex() {
        for (int index = commitIndex + 1; index <= log.size(); index++) {
            int copies = 1;
            for (int match : matchIndex.values()) {
                copies += match >= index ? 1 : 0;
            }
            // An entry of an earlier term can be overwritten although a majority has it: Figure 8 of the paper.
            if (copies >= majority && termAt(index) == currentTerm) {
                commitIndex = index;
            }
        }
    }

    private void broadcast() {
        for (int peer : peers) {
            replicate(peer);
        }
        deadline = now + HEARTBEAT;
    }

    private void replicate(int peer) {
        int previous = nextIndex.get(peer) - 1;
        send(peer, "AppendEntries", "leaderId", me, "prevLogIndex", previous, "prevLogTerm", termAt(previous),
                "entries", log.subList(previous, log.size()), "leaderCommit", commitIndex);
    }

    private void send(int to, String type, Object... fields) {
        JsonObject message = Json.object(fields);
        message.addProperty("type", type);
        message.addProperty("from", me);
        message.addProperty("to", to);
        message.addProperty("term", currentTerm);
        outbox.add(message);
    }

    private void resetElectionTimer() {
        deadline = now + ELECTION_TIMEOUT + chance.nextLong(ELECTION_TIMEOUT);
    }

    private int termAt(int index) {
        return index > 0 ? log.get(index - 1).get("term").getAsInt() : 0;
    }
}

// From here on: the lines to and from Raftarium.

/** Hands Raftarium's lines to a Raft, and tells what came of them. */
final class Stage {
    private final PrintWriter out = new PrintWriter(System.out, false, StandardCharsets.UTF_8);
    private final Raft raft;

    public static void main(String[] arguments) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Stage stage = null;
        for (String text = in.readLine(); text != null; text = in.readLine()) {
            JsonObject line = JsonParser.parseString(text).getAsJsonObject();
            if (stage == null) {
                stage = new Stage(line);
            } else {
                stage.handle(line);
            }
            stage.done();
        }
    }

    private Stage(JsonObject start) {
        List<Integer> servers = new ArrayList<>();
        for (JsonElement server : start.getAsJsonArray("servers")) {
            servers.add(server.getAsInt());
        }
        JsonElement disk = start.get("disk");
        raft = new Raft(start.get("server").getAsInt(), servers, disk instanceof JsonObject found ? found : null,
                start.get("seed").getAsLong(), start.has("time") ? start.get("time").getAsLong() : 0);
        report();
    }

    private void handle(JsonObject line) {
        passTime(line.has("time") ? line.get("time").getAsLong() : raft.now);
        String kind = line.get("kind").getAsString();
        if (kind.equals("deliver")) {
            raft.onMessage(line.getAsJsonObject("message"));
            report();
        } else if (kind.equals("client")) {
            int index = raft.onCommand(line.get("command"));
            say("answer", Json.object("call", line.get("call"), "leader", index > 0, "index", index, "term", raft.term()));
            report();
        }
    }

    private void passTime(long until) {
        while (raft.deadline <= until) {
            raft.now = raft.deadline;
            raft.onTimeout();
            report();
        }
        raft.now = until;
    }

    private void report() {
        List<JsonObject> applied = raft.applyCommitted();
        // Raftarium stores the disk before it sends the messages of the same line.
        say("disk", raft.persistent(), "state", raft.state(), "send", raft.outbox);
        raft.outbox.clear();
        for (JsonObject entry : applied) {
            say("applied", entry);
        }
    }

    private void say(Object... fields) {
        JsonObject line = Json.object(fields);
        line.addProperty("time", raft.now);
        out.println(line);
    }

    /** Raftarium waits for this line, so it must not stay in a buffer. */
    private void done() {
        out.println("{\"done\": true}");
        out.flush();
    }
}

/** Gson could do this by reflection, but then each of the many processes of a test would take longer to start. */
final class Json {
    static JsonObject object(Object... namesAndValues) {
        JsonObject object = new JsonObject();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.add((String) namesAndValues[i], of(namesAndValues[i + 1]));
        }
        return object;
    }

    private static JsonElement of(Object value) {
        if (value instanceof List<?> list) {
            JsonArray array = new JsonArray();
            for (Object item : list) {
                array.add(of(item));
            }
            return array;
        } else if (value instanceof Map<?, ?> map) {
            JsonObject object = new JsonObject();
            for (Map.Entry<?, ?> item : map.entrySet()) {
                object.add(item.getKey().toString(), of(item.getValue()));
            }
            return object;
        } else if (value instanceof Number number) {
            return new JsonPrimitive(number);
        } else if (value instanceof Boolean truth) {
            return new JsonPrimitive(truth);
        } else if (value instanceof String text) {
            return new JsonPrimitive(text);
        }
        return value == null ? JsonNull.INSTANCE : (JsonElement) value;
    }
}
