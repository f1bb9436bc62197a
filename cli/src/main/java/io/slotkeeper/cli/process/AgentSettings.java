package io.slotkeeper.cli.process;

import io.slotkeeper.agent.RedisTls;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.protocol.DrillPermission;
import java.time.Duration;
import java.util.Optional;

/**
 * An agent as the command line describes it.
 *
 * @param name stable name
 * @param membership how it joins
 * @param node the node beside it
 * @param zone failure domain, empty when unknown
 * @param ports where it serves
 * @param access who may read its metrics
 * @param hangs when an unanswered probe means what
 * @param drills which faults it makes on purpose
 */
public record AgentSettings(
        String name,
        JoinSettings membership,
        Node node,
        String zone,
        Ports ports,
        AccessOptions access,
        Hangs hangs,
        DrillPermission drills) {
    /**
     * Where it serves.
     *
     * @param http health and metrics; 0 for none
     * @param endorsements questions of the shard's other agents; 0 for any free port
     * @param imports keys that come in one by one; 0 for any free port
     */
    public record Ports(int http, int endorsements, int imports) {
        /** The defaults of the flags. */
        public static final Ports USUAL = new Ports(0, 0, 0);
    }

    /**
     * When an unanswered probe means what.
     *
     * @param after silence after which the node is reported as not answering
     * @param busyAfter silence after which it counts as hung, even if its process is at work
     */
    public record Hangs(Duration after, Duration busyAfter) {
        /** The defaults of the flags. */
        public static final Hangs USUAL = new Hangs(Duration.ofSeconds(1), Duration.ofSeconds(15));
    }

    /**
     * The node.
     *
     * @param redis {@code host:port} or {@code unix:/path}
     * @param announce {@code host:port} or {@code host:port@busport} that clients and nodes use, when it differs
     * @param outside {@code host:port} that clients outside use, when it differs
     * @param access how to log in
     * @param tls how connections to all nodes are encrypted; absent when they are not
     */
    public record Node(
            String redis,
            Optional<String> announce,
            Optional<String> outside,
            RedisAccess access,
            Optional<RedisTls> tls) {}
}
