package io.slotkeeper.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FieldCodecTest {
    private static final Everything FULL = new Everything(
            7,
            1L << 40,
            true,
            "größer",
            OperationState.PAUSED,
            SlotSet.parse("0-5,9"),
            new Address("redis.example", 6379),
            List.of(1, 2),
            new TreeSet<>(List.of(new NodeId("a".repeat(40)))),
            new TreeMap<>(Map.of("s1", 0.5, "s2", 1.0)),
            Optional.of("here"),
            Optional.of(new Address("later.example", 1)));

    /** A record with one component of each supported type. */
    record Everything(
            int number,
            long large,
            boolean flag,
            String text,
            OperationState constant,
            SlotSet slots,
            Address nested,
            List<Integer> list,
            SortedSet<NodeId> set,
            SortedMap<String, Double> map,
            Optional<String> maybe,
            @AddedField Optional<Address> added) {}

    /** {@link Later} as an earlier release declared it. */
    record Earlier(Address address) {}

    record Later(Address address, @AddedField Optional<Address> added) {}

    private static <T extends Record> T read(byte[] bytes, Class<T> type) {
        return new BinaryInput(bytes).getWhole(in -> FieldCodec.read(in, type));
    }

    private static byte[] write(Record value) {
        BinaryOutput out = new BinaryOutput();
        FieldCodec.write(out, value);
        return out.toByteArray();
    }

    @Test
    void roundTripsEveryComponentType() {
        assertThat(read(write(FULL), Everything.class)).isEqualTo(FULL);
    }

    @Test
    void anEmptyAddedFieldIsEncodedAsInEarlierReleases() {
        Address address = new Address("redis.example", 6379);
        byte[] earlier = write(new Earlier(address));
        assertThat(write(new Later(address, Optional.empty()))).isEqualTo(earlier);
        assertThat(read(earlier, Later.class).added()).isEmpty();
    }

    @Test
    void rejectsMalformedBytes() {
        byte[] unknownConstant = new BinaryOutput().putText("NEVER").toByteArray();
        assertThatThrownBy(() -> read(unknownConstant, OneConstant.class))
                .isInstanceOf(MalformedEncodingException.class)
                .hasMessageContaining("NEVER");
        assertThatThrownBy(() -> read(unknownConstant, NodeId.class)).isInstanceOf(MalformedEncodingException.class);
        assertThatThrownBy(() -> read(new byte[3], Address.class)).isInstanceOf(MalformedEncodingException.class);
    }

    record OneConstant(OperationState state) {}
}
