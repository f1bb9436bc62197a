package io.slotkeeper.bus.connection;

import io.slotkeeper.core.protocol.AgentScope;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends messages between the processes of one cluster over dedicated TCP connections, the control connections. Every
 * agent and every coordinator keeps a connection to each coordinator. So agents can reach coordinators and vice versa,
 * but not other agents.
 *
 * <p>Messages are not queued: a message that is sent while there is no connection is lost. A connection on which
 * nothing arrives for a second is closed and reopened. Methods may be called from any thread.
 */
public interface MessageTransport {
    /**
     * Subscribes to the messages that are sent to an address. A process has one handler per address, so a later call
     * replaces an earlier one.
     *
     * @param listener called on the caller's context; messages from the same process arrive in order
     */
    Registration subscribe(String address, Consumer<byte[]> listener);

    /**
     * Subscribes like {@link #subscribe}, and also lets the senders of a {@link Series} send deltas. The subscription lasts
     * as long as the process. Call this method only once per address.
     *
     * @param listeners creates one listener for each series and connection, whose first message is always a full one,
     *     and one more listener for all other messages. It gets the limits of the sender's certificate, and must enforce them
     */
    void subscribeSeries(String address, Function<Optional<AgentScope>, Consumer<byte[]>> listeners);

    /**
     * Registers the handler for requests to an address.
     *
     * @param handler called on the caller's context; if its future fails, the requester receives the failure's message
     */
    Registration handleRequests(String address, Function<byte[], Future<byte[]>> handler);

    /** Sends a message to all current subscribers of the address, including this process. */
    void send(String address, byte[] message);

    /** Starts a series of messages to an address. */
    Series series(String address);

    /**
     * Sends a request to one process that handles the address.
     *
     * @param timeoutMillis how long to wait for the reply; at least 1
     * @return a future that completes on the caller's context; it fails with {@link RequestFailedException}, which tells whether
     *     the request may have been delivered
     */
    Future<byte[]> request(String address, byte[] body, long timeoutMillis);

    /**
     * Registers a callback for when another process that serves the address becomes reachable, after it has started or
     * after a network partition.
     *
     * @param callback called on the caller's context
     */
    void onReachable(String address, Runnable callback);

    /** A subscription or request handler that is registered at an address. */
    @FunctionalInterface
    interface Registration {
        /** Cancels the registration. Messages that are already in flight may still be delivered. */
        void cancel();
    }
}
