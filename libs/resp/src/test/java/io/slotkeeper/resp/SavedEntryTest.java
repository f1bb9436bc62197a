package io.slotkeeper.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SavedEntryTest {
    /** A file as release 0.4 writes it. */
    private static final String FILE = ("*9 $5 write $4 4711 $1 7 $5 false $1 1 $1 3 $2 k\377 $4 INCR $2 k\377 "
                    + "*7 $5 value $1 3 $2 k\377 $6 string $1 0 $1 5 $3 \0  ")
            .replace(" ", "\r\n");

    @Test
    void binaryEntriesSurviveAndACutOneIsSkipped() throws IOException {
        List<SavedEntry> entries = new ArrayList<>();
        SavedEntry.readAll(stream(FILE + "*7\r\n$5\r\nval"), entries::add);

        assertThat(entries)
                .hasSize(2)
                .endsWith(new SavedEntry.Value(new DatabaseKey(3, "k\377"), "string", 0, "5", "\0\r\n"));
        RespWriter out = new RespWriter();
        entries.forEach(entry -> entry.writeTo(out));
        assertThat(new String(out.toArray(), StandardCharsets.ISO_8859_1)).isEqualTo(FILE);
    }

    @Test
    void aCommandBeyondTheLimitsIsCutAndCountedWhole() throws IOException {
        String text = "#TS:1\r\n*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$6\r\nabcdef\r\n";
        CommandStream commands = new CommandStream(stream(text), 4, 100);

        CommandStream.Command command = commands.next().orElseThrow();

        assertThat(command.word(2)).isEqualTo("abcd");
        assertThat(command.truncated()).isTrue();
        assertThat(commands.position()).isEqualTo(text.length());
        assertThat(commands.next()).isEmpty();
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
