package io.slotkeeper.k8s.coordinators;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.k8s.coordinators.ShardFinding.Impact;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ShardFindingTest {
    /** Fails when the coordinators get a new diagnosis of a primary that the operator does not classify. */
    @ParameterizedTest
    @EnumSource(value = AnalysisCode.class, mode = EnumSource.Mode.MATCH_ALL, names = "PRIMARY_.*")
    void everyDiagnosisOfAPrimaryHasAnImpact(AnalysisCode code) {
        assertThat(new ShardFinding(code.name(), "").impact()).isNotEqualTo(Impact.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "SHARD_LOST,             DATA_IN_DOUBT",
        "PRIMARY_CRASHED,        DATA_IN_DOUBT",
        "COPY_WITHHELD,          DATA_IN_DOUBT",
        "PRIMARY_REFUSES_WRITES, PRIMARY_DEGRADED",
        "COPY_POSTPONED,         PRIMARY_DEGRADED",
        "WRONG_PRIMARY,          NONE",
        "REPLICA_DOWN,           NONE"
    })
    void theCodeDecidesTheImpact(String code, Impact expected) {
        assertThat(new ShardFinding(code, "PRIMARY_CRASHED").impact()).isEqualTo(expected);
    }
}
