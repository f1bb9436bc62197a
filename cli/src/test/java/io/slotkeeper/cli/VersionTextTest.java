package io.slotkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.bus.BuildInfo;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class VersionTextTest {
    @Test
    void printsTheTwoLinesOfEarlierReleasesAndThenTheCommit() {
        BuildInfo build = BuildInfo.current();

        CommandRun run = CommandRun.of("--version");

        assertThat(run.code()).isZero();
        List<String> lines = run.out().lines().toList();
        assertThat(lines).hasSize(3);
        assertThat(lines.get(0)).isEqualTo("slotkeeper " + build.version());
        assertThat(lines.get(1)).startsWith("Java " + System.getProperty("java.version") + " (");
        assertThat(lines.get(2)).isEqualTo("commit " + build.commit());
    }

    @Test
    void theVersionIsThatOfThePom() throws IOException {
        assertThat(Files.readString(Path.of("pom.xml")))
                .contains("<version>" + BuildInfo.current().version() + "</version>");
    }

    /** {@link BuildInfo} reports a leftover placeholder as unknown, which would hide a broken build step. */
    @Test
    void theBuildFillsInTheCommit() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/META-INF/slotkeeper-build.properties")) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .containsPattern("(?m)^commit=([0-9a-f]{7,64}|unknown)$");
        }
    }
}
