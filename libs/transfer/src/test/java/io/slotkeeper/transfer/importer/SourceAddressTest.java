package io.slotkeeper.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceAddressTest {
    @ParameterizedTest
    @CsvSource({
        "redis://old:7000, redis://old:7000",
        "' REDIS://old ', redis://old:6379",
        "rediss://old:7000/, rediss://old:7000",
        "rediss://shop_redis_1:7000/2, rediss://shop_redis_1:7000",
        "shop_redis_1, redis://shop_redis_1:6379",
        "old:7000, redis://old:7000",
        "10.0.0.1, redis://10.0.0.1:6379",
        "redis://[::1]:7000, redis://[::1]:7000"
    })
    void acceptsCommonAddressFormats(String text, String address) {
        assertThat(SourceAddress.parse(text)).hasToString(address);
    }

    @Test
    void mayNameADatabase() {
        assertThat(SourceAddress.parse("redis://old/3").database()).contains(3);
        assertThat(SourceAddress.parse("redis://old").database()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis://:secret@old", "redis://user:secret@old:7000", "secret@old"})
    void neverPrintsAPassword(String text) {
        assertThatThrownBy(() -> SourceAddress.parse(text))
                .hasMessageContaining("--source-password-file")
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://old", "redis://", "redis://old/x", "redis://old:port", ""})
    void rejectsInvalidAddresses(String text) {
        assertThatThrownBy(() -> SourceAddress.parse(text)).hasMessageContaining("redis://HOST:PORT");
    }
}
