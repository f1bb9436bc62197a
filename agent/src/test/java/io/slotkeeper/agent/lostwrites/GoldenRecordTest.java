package io.slotkeeper.agent.lostwrites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.slotkeeper.agent.LostWritesOptions;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.resp.SavedEntry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a record of lost writes that release 0.4.0 (commit 9e22e78f) wrote. Never change or regenerate the files: a failure
 * here means that users lose their saved writes in an upgrade.
 *
 * <p>A group on Redis 7.0.15 was failed over by hand, after its replica had missed five writes. The record comes from the
 * former primary's agent, and {@code served-stream} from its successor's.
 */
class GoldenRecordTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/0.4.0/lost-writes");
    private static final long SAVED_AT_MILLIS = 1_799_130_177_229L;
    private static final String SUCCESSOR_STREAM = "565ce73b76a619838bc3f229d42f5612fa9d666e";
    private static final LostWrites RECORD = new LostWrites(
            "a1-20270105-062257",
            SAVED_AT_MILLIS,
            5,
            5,
            true,
            List.of(),
            963,
            new LostWrites.Successor("jobs", SUCCESSOR_STREAM, 963, 0),
            false);

    private Store store;

    @BeforeEach
    void copyFolder(@TempDir Path folder) throws IOException {
        try (Stream<Path> files = Files.list(GOLDEN)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
        store = new Store(folder, LostWritesOptions.DEFAULTS);
    }

    @Test
    void listsTheRecordAndTheServedStream() throws IOException {
        assertThat(store.prune(SAVED_AT_MILLIS)).containsExactly(RECORD);
        assertThat(store.served()).hasValue(SUCCESSOR_STREAM);
    }

    @Test
    void readsTheCommandsAndValues() throws IOException {
        List<SavedEntry.Write> writes = new ArrayList<>();
        List<SavedEntry.Value> values = new ArrayList<>();
        SavedEntry.readAll(new ByteArrayInputStream(store.read(RECORD, 0)), entry -> {
            if (entry instanceof SavedEntry.Value value) {
                values.add(value);
            } else if (entry instanceof SavedEntry.Write write && write.position() > RECORD.cut()) {
                writes.add(write);
            }
        });

        assertThat(writes)
                .map(write ->
                        write.command().word(0) + " " + write.keys().get(0).name())
                .containsExactly("incr counter", "del deleted", "SET expiring", "rpush list", "set linked");
        assertThat(writes.get(3).transaction())
                .isEqualTo(writes.get(4).transaction())
                .isNotEqualTo(writes.get(2).transaction());
        assertThat(values)
                .extracting(value -> value.key().name(), SavedEntry.Value::type, SavedEntry.Value::preview)
                .contains(tuple("counter", "string", "2"), tuple("list", "list", "a b"), tuple("deleted", "none", ""));
        assertThat(values)
                .filteredOn(value -> value.expiresAtMillis() > 0)
                .singleElement()
                .returns(4_102_444_799_999L, SavedEntry.Value::expiresAtMillis)
                .satisfies(value -> assertThat(value.dump()).contains("soon"));
    }
}
