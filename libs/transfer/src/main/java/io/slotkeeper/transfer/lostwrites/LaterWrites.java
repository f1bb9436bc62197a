package io.slotkeeper.transfer.lostwrites;

import io.slotkeeper.admin.Json;
import io.slotkeeper.resp.CommandStream;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.KeyCommands;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the keys of a record that have been written since the failover. It reads the primary's replication stream from the fork, so it
 * knows nothing once the backlog no longer reaches back that far. It acknowledges nothing, so {@code WAIT} does not count it.
 */
final class LaterWrites implements Closeable {
    private static final int MAX_WORD_BYTES = 16 << 20;
    private static final Set<String> EVERY_KEY = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB", "EVAL", "EVALSHA");

    private final LostWritesRecord record;
    private final Map<String, Set<DatabaseKey>> keysByName = new HashMap<>();
    private final Set<DatabaseKey> written = new HashSet<>();
    private final Set<DatabaseKey> restored = new HashSet<>();
    private final long fork;
    private Optional<String> unknown = Optional.empty();
    private Optional<NodeLink> link = Optional.empty();
    private CommandStream stream;
    private String replicationId = "";
    private int database = -1;

    private LaterWrites(LostWritesRecord record) {
        this.record = record;
        this.fork = record.summary().path("forkOffset").asLong();
        record.values().keySet().forEach(key -> keysByName
                .computeIfAbsent(key.name(), name -> new HashSet<>())
                .add(key));
    }

    /** @param primary a connection to the current primary of the record's shard */
    static LaterWrites open(LostWritesRecord record, NodeLink primary, NodeAccess access) throws IOException {
        LaterWrites later = new LaterWrites(record);
        later.unknown = later.obstacle(primary);
        if (later.unknown.isEmpty()) {
            later.follow(NodeLink.open(primary.node(), access));
        }
        return later;
    }

    /** Checks first, because a {@code PSYNC} that cannot continue would start a full sync. */
    private Optional<String> obstacle(NodeLink primary) throws IOException {
        String successor = Json.text(record.summary().path("replicationId"));
        ServerReply info = primary.require("INFO", "replication");
        replicationId = info.infoField("master_replid");
        if (fork < 0 || !(successor.equals(replicationId) || successor.equals(info.infoField("master_replid2")))) {
            return Optional.of("the primary has changed again since the failover");
        }
        if (info.infoNumber("repl_backlog_active") != 1
                || info.infoNumber("repl_backlog_first_byte_offset") > fork + 1) {
            return Optional.of("the primary's backlog no longer reaches back to the failover (repl-backlog-size)");
        }
        // A slot may have been written elsewhere, and have come back.
        ServerReply cluster = primary.ask("CLUSTER", "INFO");
        return !cluster.isError()
                        && cluster.infoNumber("cluster_my_epoch")
                                != record.summary().path("configEpoch").asLong()
                ? Optional.of("the shard has received slots or another primary since the failover")
                : Optional.empty();
    }

    private void follow(NodeLink opened) throws IOException {
        link = Optional.of(opened);
        opened.send(
                RespWriter.bytes("PSYNC"), RespWriter.bytes(replicationId), RespWriter.bytes(Long.toString(fork + 1)));
        opened.flush();
        if (!new String(opened.readLine(), StandardCharsets.ISO_8859_1).startsWith("+CONTINUE")) {
            unknown = Optional.of("the primary does not serve its backlog from the failover on");
            close();
        }
        stream = new CommandStream(opened.stream(), MAX_WORD_BYTES, 4L * MAX_WORD_BYTES);
    }

    /** Reads the stream as far as the primary had written it when it gave this reply to {@code INFO replication}. */
    void catchUp(ServerReply info) throws IOException {
        if (unknown.isEmpty() && !info.infoField("master_replid").equals(replicationId)) {
            throw new IOException("the primary has changed; repeat the command");
        }
        long offset = info.infoNumber("master_repl_offset");
        while (unknown.isEmpty() && fork + stream.position() < offset) {
            onCommand(
                    stream.next().orElseThrow(() -> new EOFException("the primary has closed its replication stream")));
        }
    }

    private void onCommand(CommandStream.Command command) {
        String name = command.name();
        if (name.equals("SELECT")) {
            database = Integer.parseInt(command.word(1));
        } else if (EVERY_KEY.contains(name) || (command.truncated() && !KeyCommands.hasOneKey(name))) {
            written.addAll(record.values().keySet());
        } else if (!command.changesNoKey()) {
            for (int i = 1; i < command.words().size(); i++) {
                if (KeyCommands.mayBeKey(name, i, command.words().get(i).length)) {
                    keysByName.getOrDefault(command.word(i), Set.of()).stream()
                            .filter(key -> key.database() == database || database < 0 || command.crossesDatabases())
                            .forEach(key -> (isRestoreOf(command, key) ? restored : written).add(key));
                }
            }
        }
    }

    private boolean isRestoreOf(CommandStream.Command command, DatabaseKey key) {
        return command.name().equals("RESTORE")
                && command.word(3).equals(record.values().get(key).dump());
    }

    /** Returns whether an earlier run has put the key's value back. */
    boolean wasRestored(DatabaseKey key) {
        return restored.contains(key);
    }

    /** Returns why the key may have newer data, as a clause; empty if nothing has written it. */
    Optional<String> conflict(DatabaseKey key) {
        return written.contains(key) ? Optional.of("it was written after the failover") : unknown;
    }

    @Override
    public void close() {
        link.ifPresent(NodeLink::close);
    }
}
