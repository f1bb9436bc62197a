package io.slotkeeper.client.vertx;

import io.vertx.core.VertxException;

/**
 * The connection broke before the answer came: the command may have run, or not. It is not sent again unless the application has said
 * that it may run twice, by {@link io.slotkeeper.client.Resend}.
 */
public class OutcomeUnknownException extends VertxException {
    private static final long serialVersionUID = 1L;

    public OutcomeUnknownException(String message, Throwable cause) {
        super(message, cause);
    }
}
