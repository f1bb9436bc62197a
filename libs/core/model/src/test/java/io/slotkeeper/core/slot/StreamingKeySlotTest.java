package io.slotkeeper.core.slot;

import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.lists;
import static io.slotkeeper.proptest.Generators.oneOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.proptest.Property;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamingKeySlotTest {
    @Test
    void agreesWithKeySlotHoweverTheKeyIsSplit() {
        Property.check(2000, input -> {
            List<String> parts = input.draw("parts", lists(oneOf(List.of("{", "}", "a", "é", "a longer part")), 0, 8));
            byte[] key = String.join("", parts).getBytes(StandardCharsets.UTF_8);
            int step = input.draw("step", ints(1, 20));
            StreamingKeySlot streaming = new StreamingKeySlot();
            for (int at = 0; at < key.length; at += step) {
                streaming.update(key, at, Math.min(step, key.length - at));
            }
            assertThat(streaming.slot()).isEqualTo(KeySlot.of(key));
        });
    }
}
