package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.group.GroupView;
import io.slotkeeper.coordinator.group.MissingCoordinators;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** Adds the cluster name, the coordinators of the group and the caller's access level to a status response. */
final class MembersJson {
    private static final String MAY_BE_OUTDATED =
            "This coordinator has no leader, and its agents do not confirm its map, so this status may be outdated.";

    private final GroupView group;
    private final SlotMapPublisher publisher;
    private final String scheme;
    private final boolean insecure;
    private final Optional<String> clusterName;

    MembersJson(ApiServices services) {
        group = services.group();
        publisher = services.publisher();
        clusterName = services.clusterName();
        insecure = services.access().isInsecure();
        scheme = services.access().isEncrypted() ? "https://" : "http://";
    }

    ObjectNode addTo(ObjectNode status, RoutingContext ctx) {
        clusterName.ifPresent(name -> status.put("clusterName", name));
        if (insecure) {
            status.put("insecure", true);
        }
        status.put("access", HttpAccess.isAdmin(ctx) ? "admin" : "read");
        ArrayNode coordinators = status.putArray("coordinators");
        group.members()
                .forEach(member -> coordinators
                        .addObject()
                        .put("id", member.id())
                        .put("present", member.present())
                        .put("url", member.http().map(http -> scheme + http).orElse(null)));
        group.missingCoordinators().ifPresent(missing -> addMissing(missing, status));
        if (!ServiceEndpoints.isServed(publisher.standing(), ctx)) {
            status.put("ready", false)
                    .put("phase", "degraded")
                    .put("text", status.path("text").asText() + " " + MAY_BE_OUTDATED);
        }
        return status;
    }

    private static void addMissing(MissingCoordinators missing, ObjectNode status) {
        String text = status.path("text").asText();
        if (missing.quorumLost()) {
            // Without a quorum, the last known leader can no longer be the leader.
            status.put("phase", "degraded").putNull("leader").put("text", missing.text() + " " + text);
        } else {
            status.put("text", text + " " + missing.text());
        }
    }
}
