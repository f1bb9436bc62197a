package io.slotkeeper.coordinator.api;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.slotkeeper.bus.access.Access;
import io.slotkeeper.coordinator.group.GroupOperations;
import io.slotkeeper.coordinator.group.GroupView;
import io.slotkeeper.coordinator.membership.MemberStates;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import java.util.Objects;

/**
 * What the HTTP interface serves.
 *
 * @param operations what is asked
 * @param publisher streams the slot map
 * @param registry read at {@code /metrics}
 * @param access who may use it, and how connections are encrypted
 * @param group the coordinators that people can turn to
 * @param groupOperations who changes that group
 * @param memberStates which agents are members
 */
public record ApiServices(
        CoordinatorOperations operations,
        SlotMapPublisher publisher,
        PrometheusMeterRegistry registry,
        Access access,
        GroupView group,
        GroupOperations groupOperations,
        MemberStates memberStates) {
    public ApiServices {
        Objects.requireNonNull(operations);
        Objects.requireNonNull(publisher);
        Objects.requireNonNull(registry);
        Objects.requireNonNull(access);
        Objects.requireNonNull(group);
        Objects.requireNonNull(groupOperations);
        Objects.requireNonNull(memberStates);
    }
}
