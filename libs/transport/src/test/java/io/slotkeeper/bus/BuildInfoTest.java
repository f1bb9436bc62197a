package io.slotkeeper.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class BuildInfoTest {
    private static final BuildInfo UNKNOWN = new BuildInfo("unknown", "unknown");

    @Test
    void readsVersionAndCommit() {
        assertThat(of("0.3.0", "0123456789ab")).isEqualTo(new BuildInfo("0.3.0", "0123456789ab"));
    }

    @Test
    void emptyValuesAndPlaceholdersAreUnknown() {
        assertThat(of("", "${build.commit}")).isEqualTo(UNKNOWN);
    }

    @Test
    void isUnknownWithoutTheResource() {
        assertThat(BuildInfo.current()).isEqualTo(UNKNOWN);
    }

    @Test
    void theGaugeIsOneAndHasVersionAndCommitAsLabels() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();

        new BuildInfo("0.3.0", "0123456789ab").bindTo(registry);

        Gauge gauge = registry.get("slotkeeper.build.info")
                .tags("version", "0.3.0", "commit", "0123456789ab")
                .gauge();
        assertThat(gauge.value()).isEqualTo(1);
    }

    private static BuildInfo of(String version, String commit) {
        Properties properties = new Properties();
        properties.setProperty("version", version);
        properties.setProperty("commit", commit);
        return BuildInfo.of(properties);
    }
}
