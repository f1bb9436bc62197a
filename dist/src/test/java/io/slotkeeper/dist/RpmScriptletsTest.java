package io.slotkeeper.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scriptlets with RPM's arguments. {@code DPKG_ROOT} confines them to a temporary directory. */
@EnabledOnOs(OS.LINUX)
class RpmScriptletsTest {
    @TempDir
    Path scriptlets;

    @TempDir
    Path root;

    private Path agent;

    private record Outcome(int code, String output) {}

    @BeforeEach
    void aHostWithAnAgent() throws IOException {
        RpmScriptlets.from(Path.of("src/main/files/debian")).replace(scriptlets);
        agent = Files.createFile(Files.createDirectories(root.resolve("var/lib/slotkeeper-host/agents"))
                .resolve("a1"));
    }

    @Test
    void anUpgradeIsNotTakenForARemoval() throws Exception {
        assertThat(run("pre", 2, false).code()).isZero();
        assertThat(run("post", 2, false).code()).isZero();
        assertThat(run("preun", 1, false).code()).isZero();
        assertThat(run("postun", 1, false).code()).isZero();

        assertThat(agent).exists();
        assertThat(root.resolve("var/lib/slotkeeper-host/cds-due")).exists();
    }

    @Test
    void aPackageThatIsInUseIsRemovedOnlyByForce() throws Exception {
        Path data = Files.createDirectories(root.resolve("var/lib/slotkeeper/coordinator"));

        Outcome refused = run("preun", 0, false);
        assertThat(refused.code()).isNotZero();
        assertThat(refused.output()).contains("agent a1", "SLOTKEEPER_FORCE_REMOVE=1");

        assertThat(run("preun", 0, true).code()).isZero();
        assertThat(run("postun", 0, true).code()).isZero();
        assertThat(agent).doesNotExist();
        assertThat(data).exists();
    }

    @Test
    void anUpgradeIsRefusedWhileTheServicesWouldGetAnOlderJava() throws Exception {
        Path java = Files.createDirectories(root.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"17.0.15\" 2025-04-15' >&2\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        ProcessBuilder builder =
                new ProcessBuilder("sh", scriptlets.resolve("pre").toString(), "2").redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", root.resolve("jdk").toString());

        Process process = builder.start();

        assertThat(process.getInputStream()).asString(StandardCharsets.UTF_8).contains("needs Java 25");
        assertThat(process.waitFor()).isOne();
    }

    private Outcome run(String scriptlet, int installedAfterwards, boolean force) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        "sh", scriptlets.resolve(scriptlet).toString(), Integer.toString(installedAfterwards))
                .redirectErrorStream(true);
        builder.environment().put("DPKG_ROOT", root.toString());
        builder.environment().put("SLOTKEEPER_FORCE_REMOVE", force ? "1" : "");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output);
    }
}
