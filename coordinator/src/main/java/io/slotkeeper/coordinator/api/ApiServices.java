package io.slotkeeper.coordinator.api;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.slotkeeper.bus.access.Access;
import io.slotkeeper.coordinator.group.GroupOperations;
import io.slotkeeper.coordinator.group.GroupView;
import io.slotkeeper.coordinator.membership.MemberStates;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.coordinator.site.SiteOperations;
import java.util.Optional;

/**
 * The services behind the HTTP interface.
 *
 * @param operations provides the cluster state and executes requests
 * @param publisher streams the slot map
 * @param registry the metrics that {@code /metrics} exposes
 * @param access authentication and TLS settings
 * @param group the coordinators that clients can connect to
 * @param groupOperations adds and removes coordinators
 * @param memberStates the membership state of the agents
 * @param clusterName the display name of the cluster
 */
public record ApiServices(
        CoordinatorOperations operations,
        SlotMapPublisher publisher,
        PrometheusMeterRegistry registry,
        Access access,
        GroupView group,
        GroupOperations groupOperations,
        MemberStates memberStates,
        SiteOperations sites,
        Optional<String> clusterName) {
    /** Returns the beginning of a coordinator's URL. */
    String scheme() {
        return access.isEncrypted() ? "https://" : "http://";
    }
}
