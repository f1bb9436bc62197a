package io.slotkeeper.coordinator.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.api.RunningApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CurrencyCheckTest {
    private static final long SILENT = -1;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        RunningApi.await(vertx.close());
    }

    /** The first index is this coordinator's. Each entry is one version of the map. */
    private record FakeLogs(long applied, long publishedVersion, List<Long> lastIndexes) implements CurrencyCheck.Logs {
        @Override
        public List<Future<Long>> askVoters() {
            return lastIndexes.stream()
                    .map(index -> index == SILENT ? Future.<Long>failedFuture("silent") : Future.succeededFuture(index))
                    .toList();
        }

        @Override
        public long lastIndex() {
            return lastIndexes.get(0);
        }

        @Override
        public OptionalLong versionAfter(long index) {
            return applied >= index ? OptionalLong.of(applied) : OptionalLong.empty();
        }
    }

    @Test
    void aCoordinatorThatIsAsFarAsAnyQuorumIsCurrent() {
        assertThat(List.of(check(7, 7, 7L), check(7, 7, 7L, 7L, SILENT), check(7, 7, 7L, 9L, 6L)))
                .map(RunningApi::await)
                .containsOnly(true);
    }

    @Test
    void aCoordinatorThatMayLackACommitIsNot() {
        Future<Boolean> withoutQuorum = check(7, 7, 7L, SILENT, SILENT);
        Future<Boolean> behindTheOthers = check(7, 7, 7L, 8L, SILENT);
        Future<Boolean> notApplied = check(7, 7, 8L, 8L, 8L);
        Future<Boolean> notPublished = check(8, 7, 8L, 8L, 8L);

        assertThat(List.of(withoutQuorum, behindTheOthers, notApplied, notPublished))
                .map(RunningApi::await)
                .containsOnly(false);
    }

    private Future<Boolean> check(long applied, long published, Long... lastIndexes) {
        return new CurrencyCheck(vertx, new FakeLogs(applied, published, Arrays.asList(lastIndexes))).isCurrent();
    }
}
