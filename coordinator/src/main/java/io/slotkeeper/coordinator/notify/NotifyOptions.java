package io.slotkeeper.coordinator.notify;

import io.slotkeeper.core.protocol.MoveProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Specifies where notifications are sent, and for which events.
 *
 * @param webhook a file that contains an HTTP or HTTPS URL on one line; the URL is not a setting, because it may
 *     contain a secret
 * @param command a program that is run for each event, with the event on its standard input
 * @param codes the reason codes of the history events to send
 */
public record NotifyOptions(Optional<Path> webhook, Optional<Path> command, Set<String> codes) {
    /** The default codes: events that may need the operator's immediate attention, and the recovery from them. */
    public static final Set<String> DEFAULT_CODES = Stream.concat(
                    Stream.of(
                            "PRIMARY_CRASHED",
                            "PRIMARY_HUNG",
                            "PRIMARY_UNREACHABLE",
                            "PRIMARY_PARTITIONED",
                            "PRIMARY_RESTARTED_EMPTY",
                            "PRIMARY_REFUSES_WRITES",
                            "PRIMARY_LOADING",
                            "PRIMARY_DEMOTED",
                            "PRIMARY_RESTARTED",
                            "NO_ELIGIBLE_REPLICA",
                            "REPLICAS_LAG",
                            "CONFIRMED_WRITES_AT_RISK",
                            "CANNOT_FENCE",
                            "NO_LEASE_TIMER",
                            "FAILOVER_DID_NOT_HELP",
                            "PARTITION_POLICY",
                            "COPY_WITHHELD",
                            "FOREIGN_DATA",
                            "SHARD_LOST",
                            "SHARD_WITHOUT_REPLICA",
                            "AGENT_LOST",
                            "FOREIGN_SENTINEL",
                            "FAILOVER_CHECK_FAILED",
                            "DATA_GIVEN_UP",
                            "LOST_WRITES_SAVED",
                            "PRIMARY_UNCONFIRMED",
                            "BACKUP_FAILED",
                            "BACKUP_SUSPECT",
                            "BACKUP_OVERDUE",
                            "RECOVERED"),
                    Stream.of(MoveProblem.values()).map(MoveProblem::name))
            .collect(Collectors.toUnmodifiableSet());

    /** Options that disable notifications. */
    public static final NotifyOptions NONE = new NotifyOptions(Optional.empty(), Optional.empty(), Set.of());

    /**
     * Checks that the webhook file contains a valid URL.
     *
     * @throws IllegalArgumentException if it does not; the message names the file, but never its content
     */
    public static void requireAddress(Path file) throws IOException {
        Webhook.address(file);
    }

    public NotifyOptions {
        codes = Set.copyOf(codes);
    }
}
