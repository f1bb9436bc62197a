package io.slotkeeper.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Makes a node run out of a resource for a while. The node may be down before or during the shortage, and then restarts
 * without it.
 */
final class Shortages {
    private final SystemCluster cluster;

    Shortages(SystemCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Resumes operations that paused because the target was out of memory, as an operator would after freeing some.
     * Other paused operations stay paused.
     */
    static void resumeOperations(SystemCluster cluster) {
        for (JsonNode operation : cluster.rest().get("/v1/operations").findParents("state")) {
            if (operation.path("state").asText().equals("paused")
                    && operation.toString().contains("TARGET_OUT_OF_MEMORY")) {
                cluster.cli("operations", operation.path("id").asText(), "--resume");
            }
        }
    }

    /**
     * Sets a limit of the server to 1 for the given time.
     *
     * @param limit the name of the setting
     */
    void exhaust(String limit, String node, int millis) {
        try (RedisProbe probe = cluster.probe(node)) {
            String before = probe.config(limit);
            probe.command("CONFIG", "SET", limit, "1");
            FaultInjector.sleep(millis);
            Await.asserted(SystemCluster.SOON, () -> probe.command("CONFIG", "SET", limit, before));
        } catch (JedisException down) {
            System.out.println(node + " is down: " + down.getMessage());
        }
    }

    /**
     * Simulates a full disk. A directory in place of the RDB file makes BGSAVE fail, and the server then rejects
     * writes.
     */
    void exhaustDisk(String node, int millis) {
        Path rdb = cluster.server(node).options().directory().resolve("dump.rdb");
        try (RedisProbe probe = cluster.probe(node)) {
            String before = probe.config("save");
            Files.deleteIfExists(rdb);
            Files.createDirectory(rdb);
            try {
                probe.command("CONFIG", "SET", "save", "3600 1");
                probe.command("BGSAVE", "SCHEDULE");
                FaultInjector.sleep(millis);
            } finally {
                Files.delete(rdb);
            }
            probe.command("CONFIG", "SET", "save", before);
        } catch (JedisException down) {
            System.out.println(node + " is down: " + down.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
