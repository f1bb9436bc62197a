package io.slotkeeper.client;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the commands that an adapter retries when their outcome is unknown.
 *
 * <p>If a connection breaks after a command was sent but before the reply arrives, the command may or may not have run.
 * A retry could then run it twice. A command that this setting does not cover fails with the adapter's
 * {@code OutcomeUnknownException} instead.
 *
 * <p>This setting does not affect commands that certainly did not run, because the node was unreachable or rejected
 * them with a transient error. The adapters retry those until the retry timeout of the retry policy runs out.
 *
 * @see RetryPolicy
 */
public enum Resend {
    /** Retries no command. The application gets an exception and decides what to do. */
    NOTHING,

    /** Retries read-only commands. This is the default. */
    READS,

    /**
     * Retries read-only commands and idempotent writes, such as {@code SET}, {@code HSET}, {@code SADD} and
     * {@code DEL}. Writes with an option such as {@code NX}, {@code XX} or {@code GET} are not retried.
     *
     * <p>The application gets the reply of the second execution, so a retried {@code DEL} may return 0. A retry can
     * overwrite a value that another client wrote between the two executions.
     *
     * <p>The stream consumer commands {@code XREADGROUP} and {@code XACK} are retried too. Entries in a lost reply are
     * not delivered again, with or without a retry. They remain in the group's pending entries list, unless the command
     * had the option {@code NOACK}.
     */
    REPEATABLE,

    /** Retries every command, for at-least-once execution. An {@code INCR} may then count twice. */
    EVERYTHING;

    /** With one of these options, a second execution has a different effect or a misleading reply. */
    private static final Set<String> NON_IDEMPOTENT_OPTIONS =
            Set.of("NX", "XX", "GET", "GT", "LT", "INCR", "IFEQ", "IFNE", "IFDEQ", "IFDNE");

    /**
     * Returns whether a command whose outcome is unknown may be retried. The adapters call this method.
     *
     * @param command the command name, in upper or lower case
     * @param readOnly whether the command is read-only
     * @param arguments the command's encoded arguments
     */
    public boolean allows(String command, boolean readOnly, Stream<byte[]> arguments) {
        return switch (this) {
            case NOTHING -> false;
            case READS -> readOnly;
            case REPEATABLE ->
                readOnly
                        || (CommandNames.REPEATABLE_WRITES.contains(command.toUpperCase(Locale.ROOT))
                                && arguments.noneMatch(Resend::isNonIdempotentOption));
            case EVERYTHING -> true;
        };
    }

    private static boolean isNonIdempotentOption(byte[] argument) {
        return NON_IDEMPOTENT_OPTIONS.stream()
                .anyMatch(word -> argument.length == word.length()
                        && word.equalsIgnoreCase(new String(argument, StandardCharsets.US_ASCII)));
    }
}
