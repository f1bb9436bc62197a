package io.slotkeeper.client.jedis;

import redis.clients.jedis.exceptions.JedisClusterOperationException;

/**
 * Thrown when the connection broke after a command was sent but before its reply arrived. The command may or may not
 * have run.
 *
 * <p>The adapter did not retry the command, because the {@link io.slotkeeper.client.Resend} setting does not allow it
 * to run twice. The application can check whether the command took effect, or retry it if a second execution is
 * harmless.
 *
 * <p>If the {@link io.slotkeeper.client.RetryPolicy} confirms writes, every write that may have run but was not confirmed
 * fails in this way too. A failover may keep or lose such a write, so reading its result proves nothing.
 */
public class OutcomeUnknownException extends JedisClusterOperationException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the failure that left the outcome unknown. */
    public OutcomeUnknownException(String message, Throwable cause) {
        super(message, cause);
    }
}
