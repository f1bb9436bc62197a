package io.slotkeeper.spring;

import io.slotkeeper.client.SlotMapSubscription;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/** Reports the {@link ClusterHealth} through the health API of Spring Boot 3. Never blocks. */
final class Boot3HealthIndicator implements HealthIndicator {
    private final SlotMapSubscription slots;

    Boot3HealthIndicator(SlotMapSubscription slots) {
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
