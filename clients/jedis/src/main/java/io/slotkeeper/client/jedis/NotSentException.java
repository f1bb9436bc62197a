package io.slotkeeper.client.jedis;

import redis.clients.jedis.exceptions.JedisDataException;

/** Reports a write that was not sent to a node, and may succeed with a later slot map. */
final class NotSentException extends JedisDataException {
    private static final long serialVersionUID = 1L;

    NotSentException(String message, Throwable cause) {
        super(message, cause);
    }
}
