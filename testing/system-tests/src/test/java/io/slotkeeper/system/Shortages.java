package io.slotkeeper.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import redis.clients.jedis.exceptions.JedisException;

/** A node runs out of something for a while. It may be gone before or meanwhile, and then starts without the shortage. */
final class Shortages {
    private final SystemCluster cluster;

    Shortages(SystemCluster cluster) {
        this.cluster = cluster;
    }

    /** As an operator does who has made room. An operation that is paused for any other reason stays so. */
    static void resumeOperations(SystemCluster cluster) {
        for (JsonNode operation : cluster.rest().get("/v1/operations").findParents("state")) {
            if (operation.path("state").asText().equals("paused")
                    && operation.toString().contains("TARGET_OUT_OF_MEMORY")) {
                cluster.cli("operations", operation.path("id").asText(), "--resume");
            }
        }
    }

    /** @param limit a setting of the server, which is 1 meanwhile */
    void of(String limit, String node, int millis) {
        try (RedisProbe probe = cluster.probe(node)) {
            String before = probe.config(limit);
            probe.command("CONFIG", "SET", limit, "1");
            Strikes.pass(millis);
            Await.asserted(SystemCluster.SOON, () -> probe.command("CONFIG", "SET", limit, before));
        } catch (JedisException gone) {
            System.out.println(node + " is gone: " + gone.getMessage());
        }
    }

    /** A directory is in the way of its dump, so a save fails, and writes are refused from then on. */
    void ofDisk(String node, int millis) {
        Path dump = cluster.server(node).options().directory().resolve("dump.rdb");
        try (RedisProbe probe = cluster.probe(node)) {
            String before = probe.config("save");
            Files.deleteIfExists(dump);
            Files.createDirectory(dump);
            try {
                probe.command("CONFIG", "SET", "save", "3600 1");
                probe.command("BGSAVE", "SCHEDULE");
                Strikes.pass(millis);
            } finally {
                Files.delete(dump);
            }
            probe.command("CONFIG", "SET", "save", before);
        } catch (JedisException gone) {
            System.out.println(node + " is gone: " + gone.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
