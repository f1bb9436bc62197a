package io.slotkeeper.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespWriterTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 9, 10, 99, 100, 999_999_999, 1_000_000_000, Integer.MAX_VALUE, 1L << 31, Long.MAX_VALUE})
    void writesNumbersOfEveryLength(long number) {
        assertThat(new RespWriter(1).number('$', number).toArray())
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo("$" + number + "\r\n");
    }
}
