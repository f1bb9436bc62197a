package io.slotkeeper.compatibility;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.cli.Main;
import io.slotkeeper.local.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A quickstart cluster or group. A crashed node stays down. */
final class Quickstart implements AutoCloseable {
    private final Path data;
    private final int redisPort = FreePorts.reserveBlock(4);
    private final int httpPort = FreePorts.reserve();
    private final int clusterPort = FreePorts.reserveBlock(11);
    private final int bridgePort = FreePorts.reserve();
    private final Program process;

    /** Starts the cluster, and waits until it serves. */
    Quickstart(String name, String... layout) throws IOException {
        data = ProjectBuilder.WORK.resolve(name);
        Path jvmOptions = Project.ROOT.resolve("dist/src/main/jvm");
        List<String> arguments = new ArrayList<>(List.of(
                "@" + jvmOptions.resolve("common.args"),
                "@" + jvmOptions.resolve("server.args"),
                Main.class.getName(),
                "quickstart",
                "--restart-delay=10m",
                "--data-dir=" + data,
                "--redis-port=" + redisPort,
                "--http-port=" + httpPort,
                "--cluster-port=" + clusterPort,
                "--raft-port=" + FreePorts.reserve(),
                "--bridge-port=" + bridgePort,
                "--topology-port=0"));
        arguments.addAll(List.of(layout));
        process = Program.java(name, System.getProperty("java.class.path"), arguments.toArray(String[]::new));
        process.awaitOutput("READY");
    }

    String url() {
        return "http://127.0.0.1:" + httpPort;
    }

    String memberAddress() {
        return "127.0.0.1:" + clusterPort;
    }

    String bridgeAddress() {
        return "127.0.0.1:" + bridgePort;
    }

    String log() throws IOException {
        return Files.readString(data.resolve("slotkeeper.log"));
    }

    int primaryPort(String shardId) throws IOException {
        try (var in = URI.create(url() + "/v1/slots").toURL().openStream()) {
            for (JsonNode shard : new ObjectMapper().readTree(in).path("shards")) {
                if (shard.path("id").asText().equals(shardId)) {
                    return shard.path("primary").path("port").asInt();
                }
            }
        }
        throw new AssertionError("The slot map has no shard " + shardId);
    }

    /** Waits until the shard's primary has an online replica. */
    void awaitReplica(String shardId) {
        await("a replica of " + shardId)
                .atMost(Program.TIMEOUT)
                .until(() -> info(primaryPort(shardId), "slave0").contains("state=online"));
    }

    void killPrimary(String shardId) throws IOException {
        kill(primaryPort(shardId));
    }

    void killReplica(String shardId) throws IOException {
        kill(Integer.parseInt(info(primaryPort(shardId), "slave0").replaceAll(".*port=(\\d+).*", "$1")));
    }

    private static void kill(int port) throws IOException {
        long pid = Long.parseLong(info(port, "process_id"));
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    }

    /** Returns a field of a node's INFO, or an empty string if there is no such field. */
    private static String info(int port, String field) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("INFO\r\nQUIT\r\n".getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> line.startsWith(field + ":"))
                    .map(line -> line.substring(field.length() + 1))
                    .findFirst()
                    .orElse("");
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
