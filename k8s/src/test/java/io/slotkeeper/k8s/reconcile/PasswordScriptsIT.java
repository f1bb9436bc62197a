package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the scripts of a Redis pod with a real server while its Secret changes. The pod has its own loopback address.
 */
class PasswordScriptsIT {
    private static final String ADDRESS = "127.77.0.1";

    /** A stand-in that responds to the start script's probe like Redis 8. */
    private static final String REDIS_8 = """
            #!/bin/sh
            if [ "$1" = - ]; then cat >/dev/null; echo "# Configured to not listen anywhere, exiting."; exit 1; fi
            """;

    private String path = System.getenv("PATH");

    /** The pod's second bind address. Empty by default, because another process may use the port on 127.0.0.1. */
    private String local = "";

    @TempDir
    Path pod;

    private final RedisServers logins = new RedisServers();
    private final List<Process> started = new ArrayList<>();

    @BeforeEach
    void createPod() throws IOException {
        assumeTrue(isInstalled("redis-server") && isInstalled("redis-cli"), "requires redis-server on the PATH");
        assumeTrue(isFree(), "port 6379 of " + ADDRESS + " cannot be used");
        for (String directory : List.of("conf", "run", "data", "auth")) {
            Files.createDirectory(pod.resolve(directory));
        }
        Files.writeString(pod.resolve("conf/redis.conf"), "port 6379\nprotected-mode no\n");
    }

    private static boolean isInstalled(String program) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    private static boolean isFree() {
        try (ServerSocket socket = new ServerSocket(6379, 1, InetAddress.getByName(ADDRESS))) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : started) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void aPodKeepsThePasswordsOfItsFirstStart() throws Exception {
        secret("first \"one\"", "second");
        Process server = run("start.sh");
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(this::isReady);
        assertThat(logins.readMasterauth(ADDRESS, "first \"one\"", Optional.empty()))
                .contains("first \"one\"");
        assertThat(logins.readMasterauth(ADDRESS, "second", Optional.empty())).contains("first \"one\"");
        assertThat(logins.readMasterauth(ADDRESS, "third", Optional.empty())).isEmpty();

        secret("third", "");
        assertThat(isReady()).as("a kubelet changes the files of a running pod").isTrue();
        server.destroyForcibly().waitFor();
        run("start.sh");
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(this::isReady);
        assertThat(logins.readMasterauth(ADDRESS, "third", Optional.empty())).isEmpty();
    }

    /** Both {@code kubectl port-forward} and {@code kubectl exec} connect through the pod's loopback address. */
    @Test
    void aServerAlsoListensOnTheLoopbackAddress() throws Exception {
        local = "127.77.0.2";
        secret("one", "");
        run("start.sh");
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(this::isReady);
        assertThat(logins.readMasterauth(local, "one", Optional.empty())).contains("one");
    }

    @Test
    void aServerBootsFencedAndStillPassesTheReadinessProbe() throws Exception {
        secret("one", "");
        Files.writeString(pod.resolve("conf/redis.conf"), "port 6379\nprotected-mode no\nmin-replicas-to-write 0\n");
        run("start.sh");
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(this::isReady);

        assertThat(redisCli("SET", "key", "1")).contains("NOREPLICAS");
        assertThat(redisCli("CONFIG", "GET", "repl-diskless-sync-delay")).contains("999999999");
    }

    @Test
    void theListOfOrderlyStartsBeginsAnewAfterACrash() throws Exception {
        secret("one", "");
        Process stopped = run("start.sh");
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(this::isReady);
        stopped.destroy();
        stopped.waitFor();
        Process killed = run("start.sh");
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(this::isReady);
        List<String> afterStop = Files.readAllLines(pod.resolve("data/orderly-starts"));
        killed.destroyForcibly().waitFor();
        run("start.sh");
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(this::isReady);

        assertThat(afterStop).hasSize(2).doesNotHaveDuplicates();
        assertThat(Files.readAllLines(pod.resolve("data/orderly-starts")))
                .hasSize(1)
                .doesNotContainAnyElementsOf(afterStop);
    }

    @ParameterizedTest
    @CsvSource({"'', yes", "vset-force-single-threaded-execution no, no"})
    void vectorSetsAreSingleThreadedUnlessTheSpecSaysOtherwise(String line, String expected) throws Exception {
        Path binaries = Files.createDirectory(pod.resolve("bin"));
        Files.writeString(binaries.resolve("redis-server"), REDIS_8);
        assertThat(binaries.resolve("redis-server").toFile().setExecutable(true))
                .isTrue();
        path = binaries + File.pathSeparator + path;
        secret("one", "");
        Files.writeString(pod.resolve("conf/redis.conf"), line + "\n");

        assertThat(run("start.sh").waitFor()).isZero();

        assertThat(Files.readAllLines(pod.resolve("run/redis.conf")))
                .filteredOn(each -> each.startsWith("vset-"))
                .containsExactly("vset-force-single-threaded-execution " + expected);
    }

    private static String redisCli(String... command) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("redis-cli", "-h", ADDRESS));
        arguments.addAll(List.of(command));
        ProcessBuilder builder = new ProcessBuilder(arguments).redirectErrorStream(true);
        builder.environment().put("REDISCLI_AUTH", "one");
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private void secret(String password, String alsoAccepted) throws IOException {
        Files.writeString(pod.resolve("auth/password"), password);
        Files.writeString(pod.resolve("auth/also-accepted"), alsoAccepted);
    }

    private boolean isReady() throws IOException, InterruptedException {
        Process probe = run("ready.sh");
        return probe.waitFor(10, TimeUnit.SECONDS) && probe.exitValue() == 0;
    }

    private Process run(String script) throws IOException {
        Path file = pod.resolve(script);
        try (InputStream in = RedisServers.class.getResourceAsStream("/io/slotkeeper/k8s/render/" + script)) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
        ProcessBuilder builder = new ProcessBuilder("sh", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(pod.resolve("log").toFile()));
        builder.environment().put("PATH", path);
        builder.environment().put("BOOT_GUARD", "yes");
        builder.environment().put("POD_IP", ADDRESS);
        builder.environment().put("LOCAL_ADDRESS", local);
        builder.environment().put("POD_NAME", "demo-shard-0-0");
        builder.environment().put("CLUSTER", "ns/demo");
        builder.environment().put("CONF_DIR", pod.resolve("conf").toString());
        builder.environment().put("RUN_DIR", pod.resolve("run").toString());
        builder.environment().put("DATA_DIR", pod.resolve("data").toString());
        builder.environment().put("AUTH_DIR", pod.resolve("auth").toString());
        Process process = builder.start();
        started.add(process);
        return process;
    }
}
