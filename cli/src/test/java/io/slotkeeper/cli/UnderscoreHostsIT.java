package io.slotkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the product on host names as Docker Compose creates them. Each JVM resolves them with its own hosts file. */
class UnderscoreHostsIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final int COORDINATORS = 3;

    private final List<Integer> ports = FreePorts.reserve(3 * COORDINATORS + 1);
    private final List<Process> processes = new ArrayList<>();
    private final List<String> notified = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        ports.forEach(FreePorts::release);
    }

    @BeforeEach
    void nameTheHosts() throws IOException {
        // Every certificate includes 127.0.0.1, so the coordinators need another address to be verified by name.
        assumeTrue(OS.LINUX.isCurrentOs(), "needs the address 127.0.0.2");
        Files.writeString(
                directory.resolve("hosts"),
                "127.0.0.1 localhost shop_redis_1 shop_hook_1\n127.0.0.2 shop_keeper_1 shop_other_1\n");
        CommandRun certs = CommandRun.of(
                "certs", "--dir", directory.toString(), "--for-coordinator", "c=shop_keeper_1", "--for-agent", "a");
        assertThat(certs.code()).as(certs.err()).isZero();
    }

    @Test
    void coordinatorsElectALeader() throws IOException {
        List<String> peers = new ArrayList<>();
        for (int i = 0; i < COORDINATORS; i++) {
            peers.add("c" + i + "=shop_keeper_1:" + ports.get(3 * i + 2));
        }
        for (int i = 0; i < COORDINATORS; i++) {
            startCoordinator(i, " --peers " + String.join(",", peers));
        }

        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(output("c0") + output("c1") + output("c2")).contains("is the leader in term"));
    }

    @Test
    void agentsClientsAndWebhooksConnect() throws Exception {
        HttpServer webhook = startWebhook();
        try (LocalRedisGroup redis =
                        LocalRedisGroup.start(RedisBinary.find(), 2, RedisServerOptions::withoutClusterMode);
                RedisProbe source = new RedisProbe(redis.server(1).address())) {
            startCoordinator(
                    0,
                    " --api-cert-file c.crt --api-key-file c.key --notify-url-file webhook --notify-codes SHARD_FORMED --lease 10s --replicas 0");
            start(
                    "agent",
                    "agent --name a --group shop --redis shop_redis_1:"
                            + redis.server(0).port() + " --host shop_redis_1 --cluster-port "
                            + ports.get(3 * COORDINATORS) + membership("a"));
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(notified)
                            .as(() -> output("c0") + output("agent"))
                            .contains("/hook?a_b Basic dTpw"));

            String client = " --api-ca-file ca.crt --coordinator https://shop_keeper_1:" + ports.get(0);
            Process watch = start("watch", "watch" + client);
            await().atMost(SOON).until(() -> !watch.isAlive() || output("watch").contains("shop"));
            assertThat(watch.isAlive()).as(output("watch")).isTrue();
            watch.destroyForcibly();

            source.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
            source.command("SET", "a", "1");
            assertThat(run("import redis://shop_redis_1:" + redis.server(1).port() + " --group shop --cut-over"
                            + client))
                    .contains("Cut over", "1 keys");
            assertThat(run("status" + client.replace("keeper_1", "gone_1"))).contains("unknown host shop_gone_1");
            assertThat(run("status" + client.replace("keeper_1", "other_1"))).contains("TLS handshake failed");
            assertThat(run("status" + client.replace(" --api-ca-file ca.crt", "")))
                    .contains("TLS handshake failed");
        } finally {
            webhook.stop(0);
        }
    }

    private HttpServer startWebhook() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            notified.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        Files.writeString(
                directory.resolve("webhook"),
                "http://u:p@shop_hook_1:" + server.getAddress().getPort() + "/hook?a_b");
        return server;
    }

    private void startCoordinator(int index, String flags) throws IOException {
        start(
                "c" + index,
                "coordinator --id c" + index + " --data-dir c" + index
                        + " --host shop_keeper_1 --topology-port 0 --insecure"
                        + " --http-port " + ports.get(3 * index) + " --cluster-port " + ports.get(3 * index + 1)
                        + " --raft-port " + ports.get(3 * index + 2) + flags + membership("c"));
    }

    private String membership(String certificate) {
        return " --seeds shop_keeper_1:" + ports.get(1) + " --cluster-ca-file ca.crt --cluster-cert-file " + certificate
                + ".crt --cluster-key-file " + certificate + ".key";
    }

    private Process start(String name, String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Djava.io.tmpdir=" + directory,
                "-Djdk.net.hosts.file=hosts",
                "-Dvertx.disableDnsResolver=true",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments.split(" ", -1)));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private String run(String arguments) throws IOException, InterruptedException {
        assertThat(start("command", arguments).waitFor(SOON.toSeconds(), TimeUnit.SECONDS))
                .as(() -> output("command"))
                .isTrue();
        return output("command");
    }

    private String output(String name) {
        return contentOf(directory.resolve(name + ".log").toFile());
    }
}
