package io.slotkeeper.bus.line;

import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Messages between the processes of one cluster, over connections of their own. Every agent and every coordinator keeps one to
 * each coordinator, so agents and coordinators reach each other, but no agent another agent.
 *
 * <p>Nothing is kept for later: what is sent while there is no connection is lost, and a connection that is silent for a
 * second is given up and opened anew. Methods may be called from any thread.
 */
public interface Lines {
    /**
     * Hears messages that are sent to an address. In one process an address is served once: a later call takes the place of an earlier
     * one.
     *
     * @param listener called on the caller's context, in the order in which one process sent them
     */
    Registration hear(String address, Consumer<byte[]> listener);

    /**
     * As {@link #hear}, and lets the senders of a {@link Series} be brief. It lasts as long as the process, and is not to be called twice for an
     * address.
     *
     * @param listeners makes one for each series and connection, whose first message is a whole one; and one for all other messages
     */
    void hearSeries(String address, Supplier<Consumer<byte[]>> listeners);

    /**
     * Answers questions that are asked at an address.
     *
     * @param answers called on the caller's context; when its future fails, the asker gets the failure's message
     */
    Registration answer(String address, Function<byte[], Future<byte[]>> answers);

    /** Sends a message to everybody who hears the address now, this process included. */
    void send(String address, byte[] message);

    /** Begins a series of such messages. */
    Series series(String address);

    /**
     * Asks one process that answers at the address.
     *
     * @param timeoutMillis how long to wait for the answer, at least 1
     * @return completes on the caller's context; fails with {@link LineException}, which knows whether somebody may have got the
     *     question
     */
    Future<byte[]> ask(String address, byte[] question, long timeoutMillis);

    /**
     * Tells when another process can be reached that serves an address: one that has just started, or one that was cut off.
     *
     * @param arrived called on the caller's context
     */
    void watch(String address, Runnable arrived);

    /** What was registered at an address. */
    @FunctionalInterface
    interface Registration {
        /** Ends it; what is on its way may still arrive. */
        void end();
    }
}
