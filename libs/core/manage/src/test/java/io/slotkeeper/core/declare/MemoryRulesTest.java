package io.slotkeeper.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.settings.Sizes;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryRulesTest {
    @ParameterizedTest
    @CsvSource({"4000, 4000", "10b, 10", "2k, 2000", "2KB, 2048", "3m, 3000000", "3Mb, 3145728", "1g, 1000000000"})
    void sizesAreParsedAsRedisParsesThem(String value, long bytes) {
        assertThat(Sizes.bytes(value)).hasValue(bytes);
    }

    /**
     * The columns are the setting and its new value; the node's used memory, limit and policy ({@code ?} if unknown);
     * and part of the expected refusal, if any.
     */
    @ParameterizedTest
    @CsvSource({
        "maxmemory, 4000, 50mb, 0, allkeys-lru, without a unit means bytes",
        "maxmemory, 40mb, 50mb, 1gb, noeviction, refuse writes",
        "maxmemory, 52m, 50mb, 0, volatile-ttl, keys that have a TTL",
        "maxmemory, 50mb, 50mb, 0, allkeys-lru, evict keys",
        "maxmemory, 52mb, 50mb, 0, allkeys-lru,",
        "maxmemory, 0, ?, ?, noeviction,",
        "maxmemory, 45mb, 50mb, 40mb, noeviction,",
        "maxmemory, 2gb, ?, 1gb, noeviction,",
        "maxmemory, 2gb, ?, 0, noeviction, is unknown",
        "maxmemory, 17179869185gb, 2gb, 0, allkeys-lru, not a size",
        "maxmemory, mb, 50mb, 0, allkeys-lru, not a size",
        "maxmemory-policy, allkeys-lru, 50mb, 40mb, noeviction, evict keys",
        "maxmemory-policy, ALLKEYS-LRU, 50mb, 40mb, volatile-lru, evict keys",
        "maxmemory-policy, noeviction, 40900kb, 40mb, allkeys-lru, refuse writes",
        "maxmemory-policy, allkeys-lfu, 40mb, 40mb, allkeys-lru,",
        "maxmemory-policy, allkeys-lru, 30mb, 40mb, noeviction,",
        "maxmemory-policy, allkeys-lru, ?, 0, noeviction,",
        "maxmemory-policy, allkeys-lru, ?, ?, noeviction, is unknown",
        "maxmemory-samples, 1, 50mb, 40mb, noeviction,"
    })
    void aChangeIsRefusedIfItWouldEvictKeysOrRejectWrites(
            String name, String value, String used, String limit, String policy, String refusal) {
        OptionalLong usedBytes = Sizes.bytes(used);
        Optional<String> risk = MemoryRules.risk(
                "setting:" + name,
                value,
                "a1",
                new MemoryRules.Usage(usedBytes, Sizes.bytes(limit), Optional.of(policy)));
        if (refusal == null) {
            assertThat(risk).isEmpty();
        } else {
            assertThat(risk).hasValueSatisfying(text -> assertThat(text).contains(refusal));
        }
    }
}
