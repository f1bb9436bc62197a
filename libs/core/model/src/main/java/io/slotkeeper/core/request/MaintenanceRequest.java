package io.slotkeeper.core.request;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.LostWritesAction;
import io.slotkeeper.core.raftlog.Maintenance;
import java.util.Objects;
import java.util.Optional;

/**
 * A maintenance request: a pause, a drain, the reassignment of a lost shard's slots, or a change to the managed
 * configuration.
 */
public sealed interface MaintenanceRequest extends Request<MaintenanceResult> {
    /**
     * Pauses automatic failovers and repairs. Leases, registrations and explicit requests are not affected.
     *
     * @param shard the shard id, not validated yet; {@link Maintenance#CLUSTER} for all shards
     * @param forMillis the duration, 1000 to 86400000
     * @param reason a free-text reason of at most 200 characters; may be empty
     */
    record Pause(String shard, long forMillis, String reason) implements MaintenanceRequest {
        /** The default of {@link #forMillis()}: ten minutes. */
        public static final long DEFAULT_MILLIS = 600_000;

        private static final long MIN_MILLIS = 1000;
        private static final long MAX_MILLIS = 86_400_000;
        private static final int MAX_REASON_LENGTH = 200;

        public Pause {
            Objects.requireNonNull(shard);
            if (forMillis < MIN_MILLIS || forMillis > MAX_MILLIS) {
                throw new IllegalArgumentException(
                        "forMillis is " + forMillis + "; a pause lasts 1000 to 86400000 milliseconds (1 s to 24 h)");
            }
            if (reason.length() > MAX_REASON_LENGTH || reason.chars().anyMatch(Character::isISOControl)) {
                throw new IllegalArgumentException(
                        "reason has " + reason.length() + " characters; give one line of at most " + MAX_REASON_LENGTH);
            }
        }
    }

    /**
     * Ends a maintenance pause.
     *
     * @param shard the shard id, as in {@link Pause}
     */
    record Resume(String shard) implements MaintenanceRequest {
        public Resume {
            Objects.requireNonNull(shard);
        }
    }

    /**
     * Makes a node safe to stop. If the node is a primary, another node takes over. The node is not promoted until it
     * has restarted.
     *
     * @param node a node id or agent name, not validated yet
     * @param timeoutMillis the switchover timeout, as in {@link PromotionRequest}
     * @param dryRun only check whether the node can be drained
     */
    record Drain(String node, long timeoutMillis, boolean dryRun) implements MaintenanceRequest {
        public Drain {
            Objects.requireNonNull(node);
            PromotionRequest.checkTimeout(timeoutMillis);
        }
    }

    /**
     * A {@link Drain} that is refused while any node of the shard is drained, so that only one of several concurrent
     * callers goes on to stop a node.
     */
    record ExclusiveDrain(String node, long timeoutMillis, boolean dryRun) implements MaintenanceRequest {
        public ExclusiveDrain {
            Objects.requireNonNull(node);
            PromotionRequest.checkTimeout(timeoutMillis);
        }

        /** Returns the drain to carry out if no node of the shard is drained. */
        public Drain drain() {
            return new Drain(node, timeoutMillis, dryRun);
        }
    }

    /**
     * Assigns the slots of a shard to other shards without their keys. The operator uses it when no node of the shard
     * will come back with the data.
     *
     * @param shard the shard id, not validated yet
     * @param dryRun only report what would be done
     */
    record Reassign(String shard, boolean dryRun) implements MaintenanceRequest {
        public Reassign {
            Objects.requireNonNull(shard);
        }
    }

    /**
     * Cancels a drain, so that the node can be promoted again without a restart.
     *
     * @param node a node id or agent name, as in {@link Drain}
     */
    record Undrain(String node) implements MaintenanceRequest {
        public Undrain {
            Objects.requireNonNull(node);
        }
    }

    /**
     * Sets an ACL user, a setting or a function library on all nodes, or stops managing it.
     *
     * @param name the name with its kind prefix, as in {@link io.slotkeeper.core.protocol.Declared}; not validated yet
     * @param value the new value; absent to remove the entry. For a user, it holds the rules for {@code ACL SETUSER},
     *     with passwords only as hashes
     * @param keepPasswords whether the user's current passwords stay valid in addition to the new ones
     * @param force apply a setting even if nodes would evict keys or reject writes
     * @param dryRun only run the checks
     */
    record Declare(String name, Optional<String> value, boolean keepPasswords, boolean force, boolean dryRun)
            implements MaintenanceRequest {
        public Declare {
            Objects.requireNonNull(name);
            Objects.requireNonNull(value);
        }

        /** Omits the value, which may contain a password hash. */
        @Override
        public String toString() {
            return "Declare[name=" + name + "]";
        }
    }

    /**
     * Reports the outcome of a backup.
     *
     * @param group the group, not validated yet; {@link Maintenance#CLUSTER} for a cluster
     * @param ageMillis how long ago the backup began. The leader uses its own clock, because that of the sender may differ
     * @param text what is wrong with a backup that is not good; it is cut to one short line
     */
    record ReportBackup(String group, Outcome outcome, long ageMillis, String text) implements MaintenanceRequest {
        private static final int MAX_TEXT_LENGTH = 500;

        /** How a backup has ended. */
        public enum Outcome {
            GOOD,
            /** It is complete, but may lack data. */
            SUSPECT,
            FAILED
        }

        public ReportBackup {
            Objects.requireNonNull(group);
            Objects.requireNonNull(outcome);
            if (ageMillis < 0) {
                throw new IllegalArgumentException("ageMillis is " + ageMillis + "; it must not be negative");
            }
            text = text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)).replaceAll("\\p{Cntrl}", " ");
        }
    }

    /**
     * Reports that a coordinator has directed a Sentinel client to a node. Only the topology port sends this request.
     *
     * @param node the node that was named as a primary
     */
    record SentinelLookup(NodeId node) implements MaintenanceRequest {
        public SentinelLookup {
            Objects.requireNonNull(node);
        }
    }

    /**
     * Passes an action on saved lost writes to the agent that has them.
     *
     * @param id the ID of the record, not validated yet
     * @param offset the position in its file from which to read
     */
    record AccessLostWrites(String id, LostWritesAction action, long offset) implements MaintenanceRequest {
        public AccessLostWrites {
            Objects.requireNonNull(id);
            Objects.requireNonNull(action);
        }
    }

    /**
     * Adds the origin of an earlier request to the history. Only coordinators send this request.
     *
     * @param shard the shard that the request has changed; empty if it concerns no single one
     */
    record RecordCaller(String shard, String text) implements MaintenanceRequest {}

    /** Adds the loss or return of a coordinator to the history, unless it is there. Only the leader sends this request, to itself. */
    record RecordPresence(String coordinator, boolean present) implements MaintenanceRequest {}

    /** Lists the saved lost writes of a shard, or of all if it is empty. The text of the result has one {@link LostWrites#toText} per line. */
    record ListLostWrites(String shard) implements MaintenanceRequest {}
}
