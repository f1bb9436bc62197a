package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisException;

/**
 * Signals that the connection broke after a command was sent but before its reply was complete. The command may or may
 * not have run.
 *
 * <p>The adapter did not retry the command, because the {@link io.slotkeeper.client.Resend} setting does not allow it
 * to run twice, or because part of a multi-value reply had already arrived. The application can check whether the
 * command took effect, or retry it if a second execution is harmless.
 *
 * <p>If the {@link io.slotkeeper.client.RetryPolicy} confirms writes, every write that may have run but was not confirmed
 * fails in this way too. A failover may keep or lose such a write, so reading its result proves nothing.
 */
public class OutcomeUnknownException extends RedisException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message that names the command. */
    public OutcomeUnknownException(String message) {
        super(message);
    }
}
