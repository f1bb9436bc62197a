package io.slotkeeper.agent.node;

import java.time.Duration;

/**
 * The agent's intervals and timeouts. All values are positive.
 *
 * @param heartbeat the interval at which the agent probes the node and sends a heartbeat; default 100 ms
 * @param reconnect the delay before reconnecting after a refused connection; default 10 ms
 * @param retry the delay before reconnecting after any other connection failure; default 500 ms
 * @param connectTimeout the timeout for establishing a connection; default 1 s
 * @param hangAfter how long a probe may stay unanswered before the node is reported as silent; default 1 s
 * @param busyAfter how long a node may stay silent before it counts as hung, even if its process is running; twice as
 *     long during a command other than a script; default 30 s
 * @param answerTimeout how long the agent waits for the node's reply before a command's outcome is unknown; default 5 s
 */
public record AgentTiming(
        Duration heartbeat,
        Duration reconnect,
        Duration retry,
        Duration connectTimeout,
        Duration hangAfter,
        Duration busyAfter,
        Duration answerTimeout) {
    public AgentTiming {
        requireMillis("heartbeat interval", heartbeat);
        requireMillis("reconnect interval", reconnect);
        requireMillis("retry interval", retry);
        requireMillis("connect timeout", connectTimeout);
        requireMillis("hang-after", hangAfter);
        requireMillis("busy-after", busyAfter);
        requireMillis("answer timeout", answerTimeout);
        if (hangAfter.compareTo(busyAfter) >= 0) {
            throw new IllegalArgumentException("hang-after is " + hangAfter + " and busy-after is " + busyAfter
                    + "; busy-after must be longer than hang-after: raise --busy-after");
        }
    }

    /** Returns the default timing. */
    public static AgentTiming defaults() {
        return new AgentTiming(
                Duration.ofMillis(100),
                Duration.ofMillis(10),
                Duration.ofMillis(500),
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                Duration.ofSeconds(30),
                Duration.ofSeconds(5));
    }

    /** Returns a copy with the given {@code hang-after} and {@code busy-after} timeouts. */
    public AgentTiming withHangTimeouts(Duration hang, Duration busy) {
        return new AgentTiming(heartbeat, reconnect, retry, connectTimeout, hang, busy, answerTimeout);
    }

    private static void requireMillis(String name, Duration value) {
        if (value.toMillis() < 1) {
            throw new IllegalArgumentException("the agent's " + name + " is " + value + "; give 1 ms or more");
        }
    }
}
