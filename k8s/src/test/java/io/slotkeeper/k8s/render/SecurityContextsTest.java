package io.slotkeeper.k8s.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.slotkeeper.k8s.Clusters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityContextsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}                                               |  999 | 999",
                "podSecurityContext: {}                           |      |",
                "podSecurityContext: {runAsUser: 1234}            | 1234 | 1234",
                "podSecurityContext: {runAsUser: 1234, fsGroup: 7} | 1234 | 7"
            })
    void anOverrideReplacesTheFixedIdsAndStaysRestricted(String spec, Long user, Long fsGroup) {
        PodSecurityContext context =
                SecurityContexts.ofPod(Clusters.of("demo", spec).getSpec());

        assertThat(context.getRunAsUser()).isEqualTo(user);
        assertThat(context.getFsGroup()).isEqualTo(fsGroup);
        assertThat(context.getRunAsNonRoot()).isTrue();
        assertThat(context.getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
    }

    @Test
    void aContainerOverrideKeepsTheOtherFields() {
        SecurityContext context = SecurityContexts.ofContainer(
                Clusters.of("demo", "containerSecurityContext: {readOnlyRootFilesystem: false}")
                        .getSpec());

        assertThat(context.getReadOnlyRootFilesystem()).isFalse();
        assertThat(context.getCapabilities().getDrop()).containsExactly("ALL");
    }
}
