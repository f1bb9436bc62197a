package io.slotkeeper.procedures.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisCallException;
import io.slotkeeper.procedures.redis.RedisSession;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.transfer.lostwrites.ApplyPlan;
import io.slotkeeper.transfer.lostwrites.LostWritesRecord;
import io.slotkeeper.transfer.lostwrites.Reapplier;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a failover lose writes, and then puts back those of the drill. Methods block. */
final class LostWritesDrill {
    /** The replicas end their pause by themselves, so an interrupted drill leaves nothing behind. */
    private static final Duration REPLICA_PAUSE = Duration.ofSeconds(3);

    private static final int UNREPLICATED_WRITES = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_NANOS = 50_000_000;

    private final CoordinatorClient client;
    private final DrillTarget target;
    private final Set<String> earlierRecords;

    LostWritesDrill(CoordinatorClient client, DrillTarget target) {
        this.client = client;
        this.target = target;
        this.earlierRecords = records().map(LostWritesDrill::idOf).collect(Collectors.toSet());
    }

    /** Stops the replicas from applying writes, and fails over once the primary is ahead of them. */
    void lose(RedisSession redis, DrillLoad load) {
        onReplicas(redis, "CLIENT", "PAUSE", Long.toString(REPLICA_PAUSE.toMillis()), "WRITE");
        load.awaitWrites(load.acks().size() + UNREPLICATED_WRITES, REPLICA_PAUSE);
        client.post("/v1/shards/" + CoordinatorClient.segment(target.shard()) + "/failover", "{}", TIMEOUT);
        onReplicas(redis, "CLIENT", "UNPAUSE");
    }

    private void onReplicas(RedisSession redis, String... command) {
        for (NodeAddress replica : target.nodes().subList(1, target.nodes().size())) {
            try {
                redis.call(replica, command);
            } catch (RedisCallException e) {
                throw CommandFailure.failed(
                        "Replica " + replica + " refused " + String.join(" ", command) + " (" + e.getMessage() + ").");
            }
        }
    }

    /** Applies the drill's own keys from the new record. A record that also has other keys stays unreviewed. */
    void restore(RedisAccess access, Consumer<String> progress) {
        JsonNode summary = awaitRecord();
        progress.accept("  " + Json.text(summary.path("text")));
        DataScope data = DataScope.select(client, Optional.of(target.shard()).filter(name -> target.standalone()));
        try {
            LostWritesRecord record = LostWritesRecord.download(client, summary);
            ApplyPlan.Request own =
                    new ApplyPlan.Request(LostWritesDrill::isOwn, LostWritesDrill::isOwn, Optional.empty());
            try (Reapplier reapplier =
                    new Reapplier(record, own, data.map(), new NodeAccess(access, Optional.empty(), false))) {
                progress.accept("  Keys restored: "
                        + reapplier
                                .execute(reapplier.plan())
                                .steps(ApplyPlan.Action.OVERWRITE)
                                .size()
                        + ", as by `slotkeeper lost-writes apply " + record.id() + " --overwrite '" + DrillLoad.PREFIX
                        + "*'`. See `slotkeeper lost-writes show " + record.id() + "`.");
            }
            if (record.units(key -> !isOwn(key)).isEmpty()) {
                client.post(LostWritesRecord.PATH + "/" + record.id() + "/review", "{}", TIMEOUT);
            } else {
                progress.accept("  Other clients lost writes too. Compare them with `slotkeeper lost-writes apply "
                        + record.id() + "`.");
            }
        } catch (IOException e) {
            throw CommandFailure.failed("The lost writes could not be restored: " + e.getMessage() + ".");
        }
    }

    private JsonNode awaitRecord() {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            Optional<JsonNode> summary = records()
                    .filter(record -> !earlierRecords.contains(idOf(record)))
                    .findFirst();
            if (summary.isPresent()) {
                return summary.get();
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        throw CommandFailure.failed("The former primary's agent reported no lost writes within " + TIMEOUT.toSeconds()
                + " s. See `slotkeeper history`.");
    }

    private Stream<JsonNode> records() {
        return Json.elements(client.read(LostWritesRecord.PATH).path("records"))
                .filter(record -> Json.text(record.path("shard")).equals(target.shard()));
    }

    private static String idOf(JsonNode record) {
        return Json.text(record.path("id"));
    }

    private static boolean isOwn(DatabaseKey key) {
        return new String(key.bytes(), StandardCharsets.ISO_8859_1).startsWith(DrillLoad.PREFIX);
    }
}
