package io.slotkeeper.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the systemd drop-ins, and their {@code ExecStop} script with a stand-in for the {@code slotkeeper} command. */
class ServerDropInsTest {
    private static final Path FILES = Path.of("src/main/files/systemd");
    private static final String SETTINGS = "NODE=a1\nSLOTKEEPER_COORDINATOR=http://c1:8080\n";
    private static final String ECHO = "echo \"$* at $SLOTKEEPER_COORDINATOR\"";

    @TempDir
    Path directory;

    @Test
    void everyServerUnitGetsTheBootGuardAfterItsConfigFile() throws IOException {
        Map<String, String> files = Packages.serverDropIns(Files.readString(FILES.resolve("server-drop-in.conf")));

        assertThat(files)
                .containsOnlyKeys(
                        "redis-server.conf", "redis-server@.conf", "valkey-server.conf", "valkey-server@.conf");
        assertThat(files.get("redis-server@.conf").lines())
                .containsSequence(
                        "Environment=BOOT_FENCE=255",
                        "ExecStart=",
                        "ExecStart=/usr/bin/redis-server /etc/redis/redis-%i.conf --supervised systemd --daemonize no"
                                + " --min-replicas-to-write ${BOOT_FENCE} --repl-diskless-sync yes"
                                + " --repl-diskless-sync-delay 999999999");
    }

    @Test
    void aStopDrainsTheNodeOfTheUnit() throws Exception {
        assertThat(stop(SETTINGS, ECHO, "42", "")).isEqualTo("drain a1 at http://c1:8080");
        assertThat(stop(SETTINGS, ECHO, "42", "a2")).isEqualTo("drain a2 at http://c1:8080");
        Files.writeString(directory.resolve("drain-cache.env"), "NODE=a3\n");
        assertThat(stop(SETTINGS, ECHO, "42", "cache")).isEqualTo("drain a3 at http://c1:8080");
    }

    @Test
    void aServerThatHasExitedIsNotDrained() throws Exception {
        assertThat(stop(SETTINGS, ECHO, "", "")).isEmpty();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void nothingFailsOrBlocksTheStop() throws Exception {
        assertThat(stop("", ECHO, "42", "")).contains("is not set", "not drained");
        assertThat(stop("NODE='", ECHO, "42", "")).contains("not drained");
        assertThat(stop(SETTINGS, "exit 1", "42", "")).contains("not drained");
        assertThat(stop(SETTINGS + "DRAIN_SECONDS=0.2\n", "exec sleep 600", "42", ""))
                .contains("not drained");
    }

    private String stop(String settings, String command, String mainPid, String instance) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/timeout")), "timeout is missing");
        Files.writeString(directory.resolve("drain.env"), settings);
        Path program = Files.writeString(directory.resolve("slotkeeper"), "#!/bin/sh\n" + command + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        ProcessBuilder builder = new ProcessBuilder("sh", FILES + "/drain-before-stop", instance);
        builder.environment().clear();
        builder.environment().put("PATH", directory + ":/usr/bin:/bin");
        builder.environment().put("SLOTKEEPER_SETTINGS_DIR", directory.toString());
        builder.environment().put("MAINPID", mainPid);
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return output.strip();
    }
}
