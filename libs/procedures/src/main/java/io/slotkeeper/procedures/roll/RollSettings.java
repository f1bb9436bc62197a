package io.slotkeeper.procedures.roll;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The settings of one run of {@code slotkeeper roll}.
 *
 * @param command the shell command with its placeholders; absent to resume with the previous command
 * @param start what to do with an unfinished roll
 * @param allowDowntime whether to restart a primary that no replica can replace
 * @param parallel how many shards or groups may have a node restarting at once
 * @param consent asks whether to take a step that cannot be undone
 * @param stateFile where the progress is kept; absent for the default
 * @param environment the environment of this process
 */
public record RollSettings(
        Optional<String> command,
        Selection selection,
        Start start,
        boolean allowDowntime,
        int parallel,
        BooleanSupplier consent,
        Timeouts timeouts,
        Optional<Path> stateFile,
        Map<String, String> environment) {
    /** What to do with an unfinished roll. */
    public enum Start {
        /** Resume it if the command and the selection are the same. */
        AUTOMATIC,
        RESUME,
        OVER
    }

    /**
     * The nodes to restart.
     *
     * @param shard shards or groups, separated by commas; empty for all, and the spares
     * @param zone a zone; empty for all
     * @param perHost whether the command restarts all nodes of a host
     */
    public record Selection(String shard, String zone, boolean perHost) {
        static final Selection ALL = new Selection("", "", false);

        List<String> shards() {
            return shard.isEmpty() ? List.of() : List.of(shard.split(",", -1));
        }

        boolean includes(RollNode node) {
            return (shard.isEmpty() || shards().contains(node.shard())) && (zone.isEmpty() || zone.equals(node.zone()));
        }
    }

    /**
     * The time limits of each step.
     *
     * @param node for the command, and again for the node to be back in sync
     * @param restart for the old process to stop after the command has exited
     * @param switchover for the write pause of a switchover
     * @param settle for the rest of the cluster to be healthy, and for a drain to be accepted
     * @param steady for how long a restarted node must stay in sync
     */
    public record Timeouts(Duration node, Duration restart, Duration switchover, Duration settle, Duration steady) {}

    /** Omits the command and the environment, which may contain secrets. */
    @Override
    public String toString() {
        return "RollSettings[" + selection + ", " + start + "]";
    }
}
