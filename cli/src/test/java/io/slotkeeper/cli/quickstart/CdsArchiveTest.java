package io.slotkeeper.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CdsArchiveTest {

    @Test
    void aFailedDumpQuotesTheJvm(@TempDir Path directory) {
        ClassList classes = new ClassList(List.of("@malformed line"));
        Path archive = directory.resolve("a.jsa");

        CdsArchive dump = CdsArchive.startDump(archive, classes, directory.toString());

        assertThatThrownBy(dump::await).hasMessageContaining("@malformed");
        assertThat(archive).doesNotExist();
    }
}
