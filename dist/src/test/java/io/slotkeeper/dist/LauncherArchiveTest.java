package io.slotkeeper.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher with a script in place of Java. */
class LauncherArchiveTest {

    private static final String FAKE_JAVA = """
            #!/bin/sh
            echo "$@"
            for argument; do
              case $argument in
                -XX:ArchiveClassesAtExit=*) : >"${argument#*=}" ;;
                -Dslotkeeper.cds-marker=*) if [ "$BECOMES_READY" = true ]; then : >"${argument#*=}"; fi ;;
                build-cds) echo "No space left on device" >&2; exit 1 ;;
              esac
            done
            """;

    @TempDir
    Path root;

    @BeforeEach
    void createJdk() throws IOException {
        write("jdk/release", "JAVA_VERSION=\"25\"\n");
        write("jdk/bin/java", FAKE_JAVA);
    }

    @Test
    void keepsOnlyTheArchiveOfAQuickstartThatBecameReady() throws IOException {
        write("bin/slotkeeper", Files.readString(Path.of("../slotkeeper")));
        write("lib/slotkeeper.jar", "");
        write("lib/version", "1");
        write("lib/jvm/common.args", "");

        run("bin/slotkeeper", "quickstart", false);
        assertThat(run("bin/slotkeeper", "status", false)).doesNotContain("/servers-");
        assertThat(root.resolve("cache")).isEmptyDirectory();

        run("bin/slotkeeper", "quickstart", true);
        assertThat(run("bin/slotkeeper", "quickstart", true))
                .contains("SharedArchiveFile")
                .doesNotContain("ArchiveClassesAtExit");
    }

    @Test
    void showsWhyTheArchiveBuildFailed() throws IOException {
        write("slotkeeper", Files.readString(Path.of("../slotkeeper")));
        write("dist/src/main/jvm/common.args", "");
        write("dist/target/cds-due", "");
        write("dist/target/lib/slotkeeper.jar", "");

        assertThat(run("slotkeeper", "agent", false)).contains("archives failed", "No space left on device");
    }

    private void write(String name, String content) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, content), PosixFilePermissions.fromString("rwx------"));
    }

    private String run(String launcher, String command, boolean becomesReady) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(root.resolve(launcher).toString(), command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME", root.resolve("jdk").toString(),
                        "SLOTKEEPER_CACHE_DIR", root.resolve("cache").toString(),
                        "BECOMES_READY", Boolean.toString(becomesReady)));
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
