package io.slotkeeper.agent.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.slotkeeper.core.safety.AofEnd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AofReaderTest {
    private static final String MARKER = "return 'aaaaaaaaaaaa:7:1'";
    private static final String LOAD = command("FUNCTION", "LOAD", "REPLACE", MARKER);

    private static final String BASE = "REDIS0010";

    @TempDir
    Path directory;

    /** The sizes put the marker before, across and after the boundary of a chunk. */
    @ParameterizedTest
    @ValueSource(ints = {0, 65_480, 65_490, 65_500, 65_510, 200_000})
    void findsTheMarkerAtAnyDistanceFromTheEnd(int valueBytes) throws IOException {
        assertThat(end(command("SET", "a", "1") + LOAD + command("SET", "b", "x".repeat(valueBytes))))
                .contains(new AofEnd(1, 0));
    }

    @Test
    void countsAcrossTheFilesOfAnUnfinishedRewrite() throws IOException {
        String transaction = command("SELECT", "0")
                + command("MULTI")
                + command("DEL", "a")
                + command("INCR", "b")
                + command("EXEC");

        assertThat(end(LOAD + command("SET", "a", "1"), transaction)).contains(new AofEnd(3, 0));
    }

    @Test
    void theEndIsUnknownIfTheMarkerIsInTheBaseFile() throws IOException {
        assertThat(end(command("SET", "a", "1"))).isEmpty();
    }

    @Test
    void anIncompleteCommandIsAnError() {
        assertThatIOException().isThrownBy(() -> end(LOAD + "*3\r\n$3\r\nSET\r\n$1\r\n"));
    }

    @Test
    void onlyDeletionsAfterASelectMayBeThoseOfARestartedProcess() throws IOException {
        String deletion = command("DEL", "a");

        assertThat(end(LOAD + deletion.repeat(5) + command("SELECT", "0") + deletion.repeat(100)))
                .contains(new AofEnd(5, 100));
    }

    @Test
    void ignoresWhatTheServerHasAppendedSinceItsReport() throws IOException {
        String reported = LOAD + command("SET", "a", "1");

        assertThat(endAt(BASE.length() + reported.length(), reported + command("DEL", "a")))
                .contains(new AofEnd(1, 0));
    }

    private Optional<AofEnd> end(String... parts) throws IOException {
        return endAt(Long.MAX_VALUE, parts);
    }

    private Optional<AofEnd> endAt(long bytes, String... parts) throws IOException {
        Files.writeString(directory.resolve("a.1.base.rdb"), BASE);
        StringBuilder manifest = new StringBuilder("file a.1.base.rdb seq 1 type b\n");
        for (int i = 0; i < parts.length; i++) {
            Files.writeString(directory.resolve("a." + i + ".incr.aof"), parts[i]);
            manifest.append("file a." + i + ".incr.aof seq " + i + " type i startoffset 0\n");
        }
        return AofReader.endAfter(Files.writeString(directory.resolve("a.manifest"), manifest), MARKER, bytes);
    }

    private static String command(String... words) {
        return Arrays.stream(words)
                .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.length + "\r\n", ""));
    }
}
