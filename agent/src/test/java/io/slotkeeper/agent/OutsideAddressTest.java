package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutsideAddressTest {
    @Test
    void followsItsFileAndKeepsTheLastValidAddress(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("outside");
        OutsideAddress address = OutsideAddress.from(file);
        assertThat(address.current()).isEmpty();

        for (String text : List.of("\uFEFFredis.example.com:31001\r\n", "", "no port")) {
            Files.writeString(file, text);
            address.reload();
            assertThat(address.current())
                    .isEqualTo(OutsideAddress.of("redis.example.com:31001").current());
        }
        Files.writeString(file, "192.0.2.1:6379");
        address.reload();
        assertThat(address.current().orElseThrow().host()).isEqualTo("192.0.2.1");
    }
}
