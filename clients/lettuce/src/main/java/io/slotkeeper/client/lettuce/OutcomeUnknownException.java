package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisException;

/**
 * The connection broke before the answer came: the command may have run, or not. It is not sent again unless the application has said
 * that it may run twice, by {@link io.slotkeeper.client.Resend}.
 */
public class OutcomeUnknownException extends RedisException {
    private static final long serialVersionUID = 1L;

    public OutcomeUnknownException(String message) {
        super(message);
    }
}
