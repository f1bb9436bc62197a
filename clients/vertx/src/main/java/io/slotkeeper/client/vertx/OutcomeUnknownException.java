package io.slotkeeper.client.vertx;

import io.vertx.core.VertxException;

/**
 * Signals that the connection broke after a command was sent but before its reply arrived. The command may or may not
 * have run. A batch also fails this way if a node ran only some of its commands and the batch cannot be repeated
 * safely.
 *
 * <p>The adapter did not retry, because the {@link io.slotkeeper.client.Resend} setting does not allow the command to
 * run twice. The application can check whether the command took effect, or retry it if a second execution is harmless.
 *
 * <p>If the {@link io.slotkeeper.client.RetryPolicy} confirms writes, every write that may have run but was not confirmed
 * fails in this way too. A failover may keep or lose such a write, so reading its result proves nothing.
 */
public class OutcomeUnknownException extends VertxException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the failure that left the outcome unknown. */
    public OutcomeUnknownException(String message, Throwable cause) {
        super(message, cause);
    }
}
