package io.slotkeeper.coordinator.notify;

import io.slotkeeper.core.protocol.MoveProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who is told of what.
 *
 * @param webhook file that holds an http or https address in one line; it may bear a secret, so it is in no setting
 * @param command program that is run for each, with what has happened on its standard input
 * @param codes reason codes of the history that are told
 */
public record NotifyOptions(Optional<Path> webhook, Optional<Path> command, Set<String> codes) {
    /** What somebody may have to get up for, and its end. */
    public static final Set<String> USUAL = Stream.concat(
                    Stream.of(
                            "PRIMARY_CRASHED",
                            "PRIMARY_HUNG",
                            "PRIMARY_UNREACHABLE",
                            "PRIMARY_PARTITIONED",
                            "PRIMARY_KILLED",
                            "PRIMARY_RESTARTED_EMPTY",
                            "PRIMARY_REFUSES_WRITES",
                            "PRIMARY_LOADING",
                            "PRIMARY_DEMOTED",
                            "PRIMARY_RESTARTED",
                            "NO_ELIGIBLE_REPLICA",
                            "REPLICAS_LAG",
                            "CANNOT_FENCE",
                            "PARTITION_POLICY",
                            "COPY_WITHHELD",
                            "SHARD_LOST",
                            "SHARD_WITHOUT_REPLICA",
                            "AGENT_LOST",
                            "RECOVERED"),
                    Stream.of(MoveProblem.values()).map(MoveProblem::name))
            .collect(Collectors.toUnmodifiableSet());

    /** Nobody is told of anything. */
    public static final NotifyOptions NONE = new NotifyOptions(Optional.empty(), Optional.empty(), Set.of());

    /**
     * Checks the file of a webhook.
     *
     * @throws IllegalArgumentException naming the file, and never what it holds
     */
    public static void requireAddress(Path file) {
        try {
            Webhook.address(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    file + " cannot be read (" + e.getClass().getSimpleName() + ")", e);
        }
    }

    public NotifyOptions {
        codes = Set.copyOf(codes);
    }
}
