package io.slotkeeper.core.adopt;

import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ManagementState;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the texts that the operator sees when a cluster is observed, adopted or released. The CLI breaks lines at
 * {@code "; "}.
 */
final class ManagementTexts {
    private ManagementTexts() {}

    /** Returns the introduction to the description of a change that a dry run only plans. */
    static String dryRun(ManagementMode to) {
        return switch (to) {
            case OBSERVING -> "Slotkeeper would observe the following shards; ";
            case TAKING_OVER, IN_CHARGE -> "Slotkeeper would adopt the following shards; ";
            case HANDING_BACK -> "Slotkeeper would release the cluster. ";
        };
    }

    static String shards(List<Shard> shards) {
        return shards.stream()
                .map(shard -> shard.id() + ": slots " + shard.slots().abbreviated() + ", primary "
                        + shard.primary().address() + ", " + replicas(shard.replicas()))
                .collect(Collectors.joining("; ", "", "."));
    }

    private static String replicas(List<Node> replicas) {
        return replicas.isEmpty()
                ? "no replica"
                : replicas.stream()
                        .map(Node::address)
                        .collect(Collectors.joining(", ", replicas.size() == 1 ? "replica " : "replicas ", ""));
    }

    /** Describes the settings that an adoption changes on the nodes. */
    static String takeOver(List<ObservedNode> observedNodes) {
        return SettingChanges.ofAdoption(observedNodes) + BootGuardCheck.describeChanges(observedNodes);
    }

    /** Describes the settings that a release restores on the nodes. */
    static String release(List<ObservedNode> observedNodes, ManagementState management) {
        String changes = SettingChanges.ofRelease(observedNodes, management);
        return "After the release, the nodes handle failovers themselves." + changes + bootGuards(observedNodes);
    }

    private static String bootGuards(List<ObservedNode> observedNodes) {
        String guarded = observedNodes.stream()
                .filter(observed -> observed.bootGuard() == BootGuard.PRESENT)
                .map(observed -> observed.node().address())
                .collect(Collectors.joining(", "));
        return guarded.isEmpty()
                ? ""
                : " Remove the boot guard from the command line of " + guarded
                        + ", if it is there: without Slotkeeper, a node that starts with it never accepts writes.";
    }
}
