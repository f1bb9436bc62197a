package io.slotkeeper.transfer.lostwrites;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.SavedEntry;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.resp.ValuePreview;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Puts lost writes back, one {@linkplain LostWritesRecord#units unit} at a time. It watches the keys first, and then reads the
 * replication stream up to that moment. Each later write is thus either found by {@link LaterWrites}, or aborts the transaction. Used
 * for one pass, by one thread.
 */
public final class Reapplier implements Closeable {
    private final LostWritesRecord record;
    private final NodeAccess access;
    private final ShardMap.Shard[] owners;
    private final Predicate<DatabaseKey> overwrite;
    private final Map<String, NodeLink> links = new HashMap<>();
    private Optional<LaterWrites> later = Optional.empty();

    /**
     * A key that is left alone.
     *
     * @param reason a clause
     * @param current a preview of its value on the primary; empty if it does not exist
     */
    public record Conflict(DatabaseKey key, String reason, Optional<String> current) {}

    /**
     * What a pass has done, or would do.
     *
     * @param restored the number of keys that got their saved state
     * @param unchanged the number of keys that already had it, or got it from an earlier run
     */
    public record Result(long restored, long unchanged, List<Conflict> conflicts) {}

    /** Prepares a pass, in which the operator gives up the newer data of the keys that {@code overwrite} selects. */
    public Reapplier(LostWritesRecord record, ShardMap map, NodeAccess access, Predicate<DatabaseKey> overwrite) {
        this.record = record;
        this.access = access;
        this.owners = map.owners();
        this.overwrite = overwrite;
    }

    public Result run(Predicate<DatabaseKey> selected, boolean dryRun) throws IOException {
        long restored = 0;
        long unchanged = 0;
        List<Conflict> conflicts = new ArrayList<>();
        for (Set<DatabaseKey> unit : record.units(selected)) {
            Result result = apply(List.copyOf(unit), dryRun);
            restored += result.restored();
            unchanged += result.unchanged();
            conflicts.addAll(result.conflicts());
        }
        return new Result(restored, unchanged, conflicts);
    }

    private Result apply(List<DatabaseKey> unit, boolean dryRun) throws IOException {
        if (!record.values().keySet().containsAll(unit)) {
            return refuse(unit, key -> Optional.of("its value was not saved")
                    .filter(text -> !record.values().containsKey(key)));
        }
        ShardMap.Shard shard = ownerOf(unit.get(0));
        if (unit.stream().anyMatch(key -> !ownerOf(key).equals(shard))) {
            return refuse(unit, key -> Optional.of("the keys of its transaction are now on different shards"));
        }
        NodeLink primary = linkTo(shard);
        boolean moved = !shard.id().equals(record.shard());
        if (!moved && later.isEmpty()) {
            later = Optional.of(LaterWrites.open(record, primary, access));
        }
        List<DatabaseKey> differing = watch(primary, unit);
        Function<DatabaseKey, Optional<String>> conflict = key -> Optional.of("its slot has moved since the failover");
        if (!moved) {
            LaterWrites writes = later.orElseThrow();
            writes.catchUp(primary.require("INFO", "replication"));
            differing.removeIf(key -> writes.wasRestored(key) && !overwrite.test(key));
            conflict = writes::conflict;
        }
        Map<DatabaseKey, String> reasons = new HashMap<>();
        for (DatabaseKey key : differing) {
            conflict.apply(key).filter(reason -> !overwrite.test(key)).ifPresent(reason -> reasons.put(key, reason));
        }
        if (!reasons.isEmpty()) {
            return refuse(differing, key -> Optional.ofNullable(reasons.get(key)));
        }
        Optional<String> failure = dryRun || differing.isEmpty() ? Optional.empty() : restore(primary, differing);
        return failure.isPresent()
                ? refuse(differing, key -> failure)
                : new Result(differing.size(), (long) unit.size() - differing.size(), List.of());
    }

    /** Watches the keys, and returns those that do not have their saved value. */
    private List<DatabaseKey> watch(NodeLink primary, List<DatabaseKey> unit) throws IOException {
        primary.require("UNWATCH");
        List<DatabaseKey> differing = new ArrayList<>();
        for (DatabaseKey key : unit) {
            select(primary, key);
            // Further writes to a key that is to be overwritten must not abort the transaction.
            primary.send(RespWriter.bytes(overwrite.test(key) ? "EXISTS" : "WATCH"), key.bytes());
            primary.send(RespWriter.bytes("DUMP"), key.bytes());
            primary.send(RespWriter.bytes("PTTL"), key.bytes());
            List<ServerReply> replies = read(primary, 4);
            Optional<ServerReply> error =
                    replies.stream().filter(ServerReply::isError).findFirst();
            if (error.isPresent()) {
                throw new IOException(primary.node() + " replied " + error.get().errorCode() + "; repeat the command");
            }
            if (!hasState(
                    record.values().get(key), replies.get(2), replies.get(3).integer())) {
                differing.add(key);
            }
        }
        return differing;
    }

    private static boolean hasState(SavedEntry.Value saved, ServerReply dump, long ttlMillis) {
        long now = System.currentTimeMillis();
        if (dump.isNil()) {
            return saved.dump().isEmpty() || (saved.expiresAtMillis() > 0 && saved.expiresAtMillis() <= now);
        }
        long expiresAtMillis = ttlMillis < 0 ? 0 : now + ttlMillis;
        return saved.dump().equals(new String(dump.bytes(), StandardCharsets.ISO_8859_1))
                && Math.abs(saved.expiresAtMillis() - expiresAtMillis) <= 1000;
    }

    /** Returns why the transaction has not run, as a clause. */
    private Optional<String> restore(NodeLink primary, List<DatabaseKey> keys) throws IOException {
        primary.send(RespWriter.bytes("MULTI"));
        for (DatabaseKey key : keys) {
            select(primary, key);
            primary.send(LostWritesRecord.restoreCommand(record.values().get(key)));
        }
        primary.send(RespWriter.bytes("EXEC"));
        List<ServerReply> replies = read(primary, 2 * keys.size() + 2);
        ServerReply executed = replies.get(replies.size() - 1);
        return executed.isNil()
                ? Optional.of("it was written after the failover")
                : Stream.concat(replies.stream(), executed.elements().stream())
                        .filter(ServerReply::isError)
                        .findFirst()
                        .map(error -> "the server replied " + error.text());
    }

    private Result refuse(List<DatabaseKey> keys, Function<DatabaseKey, Optional<String>> reason) throws IOException {
        List<Conflict> conflicts = new ArrayList<>();
        for (DatabaseKey key : keys) {
            conflicts.add(new Conflict(
                    key, reason.apply(key).orElse("another key of its transaction is a conflict"), preview(key)));
        }
        return new Result(0, 0, conflicts);
    }

    private Optional<String> preview(DatabaseKey key) throws IOException {
        NodeLink primary = linkTo(ownerOf(key));
        select(primary, key);
        primary.send(RespWriter.bytes("TYPE"), key.bytes());
        String type = read(primary, 2).get(1).text();
        if (type.equals("none")) {
            return Optional.empty();
        }
        primary.send(ValuePreview.command(type, key.bytes()).toArray(byte[][]::new));
        return Optional.of(ValuePreview.of(parts(primary.read())));
    }

    private static Stream<byte[]> parts(ServerReply reply) {
        return reply.elements().isEmpty()
                ? Stream.of(reply.bytes())
                : reply.elements().stream().flatMap(Reapplier::parts);
    }

    private static void select(NodeLink primary, DatabaseKey key) throws IOException {
        primary.send(RespWriter.bytes("SELECT"), RespWriter.bytes(Integer.toString(key.database())));
    }

    private static List<ServerReply> read(NodeLink primary, int count) throws IOException {
        List<ServerReply> replies = new ArrayList<>();
        while (replies.size() < count) {
            replies.add(primary.read());
        }
        return replies;
    }

    private ShardMap.Shard ownerOf(DatabaseKey key) {
        return owners[KeySlot.of(key.bytes())];
    }

    private NodeLink linkTo(ShardMap.Shard shard) throws IOException {
        if (!links.containsKey(shard.id())) {
            links.put(shard.id(), NodeLink.open(shard.primary(), access));
        }
        return links.get(shard.id());
    }

    @Override
    public void close() {
        later.ifPresent(LaterWrites::close);
        links.values().forEach(NodeLink::close);
    }
}
