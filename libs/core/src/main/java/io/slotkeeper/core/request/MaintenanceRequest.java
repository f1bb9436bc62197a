package io.slotkeeper.core.request;

import io.slotkeeper.core.record.Maintenance;
import java.util.Objects;
import java.util.Optional;

/** A person or program asks for something beside the slot map. */
public sealed interface MaintenanceRequest extends Request<MaintenanceResult> {
    /**
     * Pause automatic failovers and repairs. Leases, registrations and what is requested go on.
     *
     * @param shard shard id as given, not checked yet; {@link Maintenance#CLUSTER} for all
     * @param forMillis how long, 1000 to 86400000
     * @param reason for people, at most 200 characters; may be empty
     */
    record Pause(String shard, long forMillis, String reason) implements MaintenanceRequest {
        /** Default of {@link #forMillis()}: ten minutes. */
        public static final long DEFAULT_MILLIS = 600_000;

        private static final long LEAST_MILLIS = 1000;
        private static final long MOST_MILLIS = 86_400_000;
        private static final int LONGEST_REASON = 200;

        public Pause {
            Objects.requireNonNull(shard);
            if (forMillis < LEAST_MILLIS || forMillis > MOST_MILLIS) {
                throw new IllegalArgumentException(
                        "forMillis is " + forMillis + "; a pause lasts 1000 to 86400000 milliseconds (1 s to 24 h)");
            }
            if (reason.length() > LONGEST_REASON || reason.chars().anyMatch(Character::isISOControl)) {
                throw new IllegalArgumentException(
                        "reason has " + reason.length() + " characters; give one line of at most " + LONGEST_REASON);
            }
        }
    }

    /**
     * End a pause.
     *
     * @param shard as in {@link Pause}
     */
    record Resume(String shard) implements MaintenanceRequest {
        public Resume {
            Objects.requireNonNull(shard);
        }
    }

    /**
     * Make a node safe to stop: another node becomes primary in its place, and it is not promoted until it has restarted.
     *
     * @param node node id or agent name as given, not checked yet
     * @param timeoutMillis as in {@link PromotionRequest}
     * @param dryRun only say whether it can be done
     */
    record Drain(String node, long timeoutMillis, boolean dryRun) implements MaintenanceRequest {
        public Drain {
            Objects.requireNonNull(node);
            PromotionRequest.checkTimeout(timeoutMillis);
        }
    }

    /**
     * Give the slots of a shard to others although its keys are gone: no node of it will come back with them.
     *
     * @param shard shard id as given, not checked yet
     * @param dryRun only say what would be done
     */
    record Reassign(String shard, boolean dryRun) implements MaintenanceRequest {
        public Reassign {
            Objects.requireNonNull(shard);
        }
    }

    /**
     * The node may be promoted again, without a restart.
     *
     * @param node as in {@link Drain}
     */
    record Undrain(String node) implements MaintenanceRequest {
        public Undrain {
            Objects.requireNonNull(node);
        }
    }

    /**
     * Have an ACL user or a setting the same on all nodes, or do so no more.
     *
     * @param name with its kind, as in {@link io.slotkeeper.core.protocol.Declared}; not checked yet
     * @param value a setting's value, or the rules of a user as {@code ACL SETUSER} takes them, passwords as hashes only; absent to end it
     * @param keepPasswords whether a user's present passwords stay valid beside new ones
     * @param force declare a setting even if nodes would evict keys or refuse writes
     * @param dryRun only run the checks
     */
    record Declare(String name, Optional<String> value, boolean keepPasswords, boolean force, boolean dryRun)
            implements MaintenanceRequest {
        public Declare {
            Objects.requireNonNull(name);
            Objects.requireNonNull(value);
        }

        /** A change that is not forced. */
        public Declare(String name, Optional<String> value, boolean keepPasswords) {
            this(name, value, keepPasswords, false, false);
        }

        /** Without the value: it may hold the hash of a password. */
        @Override
        public String toString() {
            return "Declare[name=" + name + "]";
        }
    }
}
