package io.slotkeeper.agent.lostwrites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AofTailTest {
    private static final String STREAM = "b".repeat(40);
    private static final String WRITE = "*2\r\n$4\r\nINCR\r\n$1\r\na\r\n";
    private static final String EARLIER_STREAM = marker("aaaaaaaaaaaa:900:1");
    private static final String FIRST = marker("bbbbbbbbbbbb:1000:2");
    private static final String SECOND = marker("bbbbbbbbbbbb:2000:2");

    @TempDir
    Path directory;

    @Test
    void startsAtTheLastMarkerThatTheSuccessorHas() throws IOException {
        assertThat(start(WRITE + FIRST + WRITE + SECOND + WRITE, 0, 1000))
                .isEqualTo(new AofTail.Start(WRITE.length(), 1000));
    }

    @Test
    void commandsBeforeTheFirstMarkerAreOlderThanIt() throws IOException {
        assertThat(start(WRITE + FIRST + WRITE + SECOND + WRITE, 0, -1)).isEqualTo(new AofTail.Start(0, 999));
    }

    @Test
    void stopsAtTheStartOfTheStream() throws IOException {
        assertThat(start(WRITE + EARLIER_STREAM + WRITE + FIRST + WRITE, 0, -1))
                .isEqualTo(new AofTail.Start(WRITE.length(), 0));
    }

    @Test
    void staysWithinTheLimit() throws IOException {
        assertThat(start(FIRST + WRITE + SECOND + WRITE, 1, 1000))
                .isEqualTo(new AofTail.Start((FIRST + WRITE).length(), 2000));
    }

    @Test
    void thePositionIsUnknownWithoutAMarker() throws IOException {
        assertThat(start(WRITE, 0, -1)).isEqualTo(new AofTail.Start(0, Long.MAX_VALUE));
    }

    @Test
    void onlyTheDeletionsOfTheRestartedProcessAreRemoved() throws IOException {
        String delete = "*2\r\n$3\r\nDEL\r\n$1\r\na\r\n";
        String select = "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n";
        Path file =
                Files.writeString(directory.resolve("commands"), delete + WRITE + delete + select + delete + delete);

        AofTail.removeLastDeletions(file, 2);
        assertThat(Files.readString(file)).isEqualTo(delete + WRITE + delete + select);

        AofTail.removeLastDeletions(file, 100);
        assertThat(Files.readString(file)).isEqualTo(delete + WRITE);
    }

    private AofTail.Start start(String content, long limit, long received) throws IOException {
        Path file = Files.writeString(directory.resolve("a.incr.aof"), content);
        return AofTail.findStart(file, content.length(), limit, STREAM, received);
    }

    private static String marker(String history) {
        return Tail.MARKER_START + "$" + history.length() + "\r\n" + history + "\r\n";
    }
}
