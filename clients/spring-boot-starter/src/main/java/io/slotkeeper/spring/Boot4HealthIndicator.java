package io.slotkeeper.spring;

import io.slotkeeper.client.SlotMapSubscription;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Reports the {@link ClusterHealth} through the health API of Spring Boot 4. Never blocks. */
final class Boot4HealthIndicator implements HealthIndicator {
    private final SlotMapSubscription slots;

    Boot4HealthIndicator(SlotMapSubscription slots) {
        this.slots = slots;
    }

    @Override
    public Health health() {
        ClusterHealth cluster = ClusterHealth.of(slots.live(), slots.map());
        return (cluster.up() ? Health.up() : Health.down())
                .withDetails(cluster.details())
                .build();
    }
}
