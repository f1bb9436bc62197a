package io.slotkeeper.transfer.lostwrites;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.SavedEntry;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.resp.ValuePreview;
import io.slotkeeper.transfer.lostwrites.ApplyPlan.Action;
import io.slotkeeper.transfer.lostwrites.ApplyPlan.State;
import io.slotkeeper.transfer.lostwrites.ApplyPlan.Step;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares a record with the primaries, and carries out an {@link ApplyPlan}. Used by one thread. */
public final class Reapplier implements Closeable {
    private static final long EXPIRY_TOLERANCE_MILLIS = 1000;
    private static final int BATCH_COMMANDS = 4000;
    private static final long BATCH_BYTES = 4 << 20;

    private final LostWritesRecord record;
    private final ApplyPlan.Request request;
    private final NodeAccess access;
    private final ShardMap.Shard[] owners;
    private final Map<ShardNode, NodeLink> links = new HashMap<>();
    private final List<Exchange> batch = new ArrayList<>();
    private int batchCommands;
    private long batchBytes;

    public Reapplier(LostWritesRecord record, ApplyPlan.Request request, ShardMap map, NodeAccess access) {
        this.record = record;
        this.request = request;
        this.owners = map.owners();
        this.access = access;
    }

    /**
     * Makes the plan, and changes nothing.
     *
     * @throws IOException if a primary cannot read one of the values that it would get, because {@code EXEC} does not roll back
     */
    public ApplyPlan plan() throws IOException {
        Map<DatabaseKey, State> live = new HashMap<>();
        Map<DatabaseKey, State> copies = new HashMap<>();
        for (Set<DatabaseKey> unit : record.units(request.selected())) {
            for (DatabaseKey key : unit) {
                SavedEntry.Value saved = record.values().get(key);
                if (saved != null) {
                    compare(key, saved, live);
                    if (request.prefix().isPresent()) {
                        compare(request.copyOf(key).orElseThrow(), saved, copies);
                    }
                }
            }
        }
        finish();
        ApplyPlan plan = ApplyPlan.of(record, request, live, copies);
        for (Step step : plan.steps(Action.OVERWRITE, Action.COPY)) {
            requireReadable(step);
        }
        finish();
        return plan;
    }

    private void compare(DatabaseKey key, SavedEntry.Value saved, Map<DatabaseKey, State> states) throws IOException {
        read(
                key,
                List.of(command("DUMP", key), command("PTTL", key)),
                saved.dump().length(),
                replies -> states.put(
                        saved.key(),
                        stateOf(saved, replies.get(0), replies.get(1).integer())));
    }

    private static State stateOf(SavedEntry.Value saved, ServerReply dump, long ttlMillis) {
        long now = System.currentTimeMillis();
        if (dump.isNil()) {
            boolean expired = saved.expiresAtMillis() > 0 && saved.expiresAtMillis() <= now;
            return saved.dump().isEmpty() || expired ? State.SAME : State.ABSENT;
        }
        long expiresAtMillis = ttlMillis < 0 ? 0 : now + ttlMillis;
        return saved.dump().equals(new String(dump.bytes(), StandardCharsets.ISO_8859_1))
                        && Math.abs(saved.expiresAtMillis() - expiresAtMillis) <= EXPIRY_TOLERANCE_MILLIS
                ? State.SAME
                : State.OTHER;
    }

    /** A server loads a restored value before it notices that the value has expired, and then stores and replicates nothing. */
    private void requireReadable(Step step) throws IOException {
        SavedEntry.Value saved = record.values().get(step.key());
        if (saved.dump().isEmpty()) {
            return;
        }
        DatabaseKey unused = unusedNameBeside(targetOf(step));
        byte[][] trial = LostWritesRecord.restoreCommand(unused, 1, saved.dump(), false);
        send(unused, List.of(select(unused), trial), saved.dump().length(), replies -> {
            Optional<ServerReply> error = firstError(replies);
            if (error.isPresent()) {
                throw new IOException("Nothing was changed, because " + ownerOf(unused)
                        + " refuses the saved value of " + QuotedText.of(step.key()) + ": "
                        + QuotedText.of(error.get().text()) + ".");
            }
        });
    }

    /** The name begins as the key's does, so that the same ACL patterns allow it. */
    private DatabaseKey unusedNameBeside(DatabaseKey key) {
        for (int number = 0; ; number++) {
            DatabaseKey name = new DatabaseKey(key.database(), key.name() + ":slotkeeper-trial-" + number);
            if (ownerOf(name).equals(ownerOf(key))) {
                return name;
            }
        }
    }

    /** Runs the plan, and returns it with the writes that a server has rejected as refusals. */
    public ApplyPlan execute(ApplyPlan plan) throws IOException {
        List<List<Step>> done = new ArrayList<>();
        for (List<Step> unit : plan.units()) {
            Action action = unit.get(0).action();
            if (action == Action.OVERWRITE || action == Action.COPY) {
                write(unit, done);
            } else {
                done.add(unit);
            }
        }
        finish();
        return new ApplyPlan(done);
    }

    private void write(List<Step> unit, List<List<Step>> done) throws IOException {
        List<byte[][]> commands = new ArrayList<>();
        commands.add(new byte[][] {RespWriter.bytes("MULTI")});
        long size = 0;
        for (Step step : unit) {
            SavedEntry.Value saved = record.values().get(step.key());
            commands.add(select(step.key()));
            commands.add(LostWritesRecord.restoreCommand(
                    targetOf(step), saved.expiresAtMillis(), saved.dump(), step.action() == Action.OVERWRITE));
            size += saved.dump().length();
        }
        commands.add(new byte[][] {RespWriter.bytes("EXEC")});
        send(
                targetOf(unit.get(0)),
                commands,
                size,
                replies -> done.add(firstError(replies)
                        .or(() -> firstError(replies.getLast().elements()))
                        .map(error -> unit.stream()
                                .map(step -> new Step(
                                        step.key(), Action.REFUSE, "the server replied " + QuotedText.of(error.text())))
                                .toList())
                        .orElse(unit)));
    }

    private DatabaseKey targetOf(Step step) {
        return step.action() == Action.COPY ? request.copyOf(step.key()).orElseThrow() : step.key();
    }

    /** Returns the beginning of the current value of each of these keys that exists. */
    public Map<DatabaseKey, String> previews(List<Step> steps) throws IOException {
        Map<DatabaseKey, String> types = new HashMap<>();
        for (Step step : steps) {
            read(
                    step.key(),
                    List.<byte[][]>of(command("TYPE", step.key())),
                    0,
                    replies -> types.put(step.key(), replies.get(0).text()));
        }
        finish();
        types.values().removeIf("none"::equals);
        Map<DatabaseKey, String> previews = new HashMap<>();
        for (Map.Entry<DatabaseKey, String> typed : types.entrySet()) {
            DatabaseKey key = typed.getKey();
            byte[][] preview =
                    ValuePreview.command(typed.getValue(), key.bytes()).toArray(byte[][]::new);
            SavedEntry.Value saved = record.values().get(key);
            send(
                    key,
                    List.of(select(key), preview),
                    saved == null ? 0 : saved.dump().length(),
                    replies -> previews.put(key, typed.getValue() + " " + ValuePreview.of(parts(replies.get(1)))));
        }
        finish();
        return previews;
    }

    private static Stream<byte[]> parts(ServerReply reply) {
        return reply.elements().isEmpty()
                ? Stream.of(reply.bytes())
                : reply.elements().stream().flatMap(Reapplier::parts);
    }

    /** Runs commands in the key's database, and fails if the server rejects one. */
    private void read(DatabaseKey key, List<byte[][]> commands, long size, Replies receiver) throws IOException {
        List<byte[][]> all = new ArrayList<>(commands);
        all.add(0, select(key));
        send(key, all, size, replies -> {
            Optional<ServerReply> error = firstError(replies);
            if (error.isPresent()) {
                throw new IOException(
                        ownerOf(key) + " replied " + QuotedText.of(error.get().text()) + ".");
            }
            receiver.accept(replies.subList(1, replies.size()));
        });
    }

    private static Optional<ServerReply> firstError(List<ServerReply> replies) {
        return replies.stream().filter(ServerReply::isError).findFirst();
    }

    private static byte[][] select(DatabaseKey key) {
        return new byte[][] {RespWriter.bytes("SELECT"), RespWriter.bytes(Integer.toString(key.database()))};
    }

    private static byte[][] command(String name, DatabaseKey key) {
        return new byte[][] {RespWriter.bytes(name), key.bytes()};
    }

    /** Receives one reply for each command. */
    private interface Replies {
        void accept(List<ServerReply> replies) throws IOException;
    }

    private record Exchange(NodeLink link, int commands, Replies receiver) {}

    private ShardNode ownerOf(DatabaseKey key) {
        return owners[KeySlot.of(key.bytes())].primary();
    }

    /**
     * Pipelines commands to the key's owner, so that many keys share a round trip. The receiver runs at the latest in {@link #finish}, and must not send.
     *
     * @param size the expected size of the values in the commands or their replies
     */
    private void send(DatabaseKey key, List<byte[][]> requests, long size, Replies receiver) throws IOException {
        ShardNode owner = ownerOf(key);
        if (!links.containsKey(owner)) {
            links.put(owner, NodeLink.open(owner, access));
        }
        for (byte[][] request : requests) {
            links.get(owner).send(request);
        }
        batch.add(new Exchange(links.get(owner), requests.size(), receiver));
        batchCommands += requests.size();
        batchBytes += size;
        if (batchCommands >= BATCH_COMMANDS || batchBytes >= BATCH_BYTES) {
            finish();
        }
    }

    /** Waits for all replies. */
    private void finish() throws IOException {
        for (NodeLink link : links.values()) {
            link.flush();
        }
        for (Exchange exchange : batch) {
            List<ServerReply> replies = new ArrayList<>();
            while (replies.size() < exchange.commands) {
                replies.add(exchange.link.read());
            }
            exchange.receiver.accept(replies);
        }
        batch.clear();
        batchCommands = 0;
        batchBytes = 0;
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
    }
}
