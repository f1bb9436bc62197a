package io.slotkeeper.client.jedis;

import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The {@link OutcomeUnknownException} of a command in a pipeline, which its {@code Response.get()} throws. It is a
 * separate type, because a Jedis response can only hold a {@link JedisDataException}.
 */
public class PipelinedOutcomeUnknownException extends JedisDataException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the message of its cause. */
    public PipelinedOutcomeUnknownException(OutcomeUnknownException cause) {
        super(cause.getMessage(), cause);
    }
}
