package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The limits of an agent certificate that names groups.
 *
 * @param name the certificate is valid for the agent of this name, and for those that add a dash and a number, as pods and the agents of a host do
 * @param groups the only groups that these agents may report
 */
public record AgentScope(String name, Set<String> groups) {
    /** The start of the organizational units that name the groups. The common name is the {@link #name}. */
    public static final String UNIT_PREFIX = "slotkeeper-group-";

    /** Returns whether an agent may receive commands or leases at this address. */
    public boolean mayServe(String address) {
        return AddressNames.agentAt(address).filter(this::covers).isPresent();
    }

    /** Returns whether a heartbeat is about an agent and a group of this scope in all its sections. */
    public boolean maySend(Heartbeat heartbeat) {
        String agent = heartbeat.report().identity().name();
        Optional<ReportedNodeState> node = heartbeat.report().nodeState();
        return covers(agent)
                && node.map(state -> state.id().equals(NodeId.ofAgent(agent))).orElse(true)
                && heartbeat
                        .group()
                        .map(report -> groups.contains(report.name()))
                        .orElse(node.isEmpty())
                && Stream.of(
                                heartbeat.leaseStatus().map(AgentLeaseStatus::agent),
                                heartbeat.data().map(DataReport::agent),
                                heartbeat.condition().map(NodeCondition::agent),
                                heartbeat.externalAddress().map(ExternalAddressReport::agent),
                                heartbeat.load().map(NodeLoad::agent))
                        .flatMap(Optional::stream)
                        .allMatch(agent::equals);
    }

    private boolean covers(String agent) {
        return agent.equals(name)
                || (agent.startsWith(name + "-")
                        && agent.substring(name.length() + 1).chars().allMatch(Character::isDigit));
    }
}
