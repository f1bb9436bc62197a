package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.driver.PeerConnections;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.HostNames;
import io.slotkeeper.bus.RedisPing;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Executes the commands about the other nodes that a node knows: it meets, probes, lists and forgets them. */
final class MembershipCommands {
    /** The time within which both nodes complete the handshake. Each node starts its part within 100 ms. */
    private static final long HANDSHAKES_MILLIS = 250;

    private static final List<RedisRequest> MY_ID = List.of(RedisRequest.of("CLUSTER", "MYID"));

    private final Vertx vertx;
    private final NodeWatch node;
    private final RejoinDelayShortener rejoinDelay;

    private final AgentOptions options;
    private final RedisPing ping;
    private final PeerConnections connections;

    MembershipCommands(Vertx vertx, AgentOptions options, NodeWatch node, RejoinDelayShortener rejoinDelay) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.rejoinDelay = rejoinDelay;
        this.ping = new RedisPing(vertx);
        this.connections = new PeerConnections(vertx, options);
    }

    /**
     * Sends {@code CLUSTER MEET} for each given node that the local node does not know at the given address. Completes
     * without waiting for the handshakes.
     */
    Future<Outcome> meet(AgentCommand.Meet command, Validity validity) {
        return node.refresh()
                .compose(read -> resolve(command.peers()))
                .compose(peers -> meet(peers, validity))
                .compose(outcome -> correctOwnAddress().otherwiseEmpty().map(outcome));
    }

    /**
     * Makes the node meet itself if its own IP address is outdated. A server updates that address only when it receives
     * a {@code MEET}, and the nodes that it has just met send none. Until then {@code CLUSTER SLOTS} sends clients to
     * the old address. A failure here does not fail the command.
     */
    Future<Void> correctOwnAddress() {
        Optional<ClusterNodeLine> myself = node.clusterNodes()
                .map(ClusterNodesReply::myself)
                .filter(line -> !line.host().isEmpty());
        if (myself.isEmpty()) {
            return Future.succeededFuture();
        }
        ClusterNodeLine self = myself.get();
        return resolve(List.of(new Endpoint(self.id(), options.announced().host(), self.port(), self.busPort())))
                .map(own -> own.stream()
                        .filter(address -> !address.host().equals(self.host()))
                        .toList())
                .compose(this::withoutReusedAddresses)
                .compose(own -> own.isEmpty()
                        ? Future.succeededFuture()
                        : node.run(own.stream().map(SlotRequests::meet).toList())
                                .mapEmpty());
    }

    /**
     * Returns the endpoints whose names resolve, with the IP addresses that {@code CLUSTER MEET} requires. Fails only if no name
     * resolves, because one vanished host must not keep the node from meeting the others.
     */
    private Future<List<Endpoint>> resolve(List<Endpoint> endpoints) {
        List<Future<Endpoint>> lookups = endpoints.stream()
                .map(peer -> HostNames.SYSTEM
                        .addressOf(vertx, peer.host())
                        .map(ip -> new Endpoint(peer.id(), ip, peer.port(), peer.busPort())))
                .toList();
        return Future.join(lookups).transform(all -> {
            List<Endpoint> resolved = lookups.stream()
                    .filter(Future::succeeded)
                    .map(Future::result)
                    .toList();
            return all.failed() && resolved.isEmpty()
                    ? Future.failedFuture(all.cause())
                    : Future.succeededFuture(resolved);
        });
    }

    private Future<Outcome> meet(List<Endpoint> peers, Validity validity) {
        List<Endpoint> unknown = peers.stream()
                .filter(peer -> node.clusterNode(peer.id())
                        .filter(line -> isKnownAtAddress(line, peer))
                        .isEmpty())
                .toList();
        // Skip the address check for a joining node: it is alone, so it cannot merge two clusters, and other nodes are
        // waiting for it.
        return isJoining()
                ? sendMeet(unknown, validity)
                : withoutReusedAddresses(unknown).compose(verified -> sendMeet(verified, validity));
    }

    /**
     * Drops the nodes whose addresses now belong to other servers, because meeting such a server would merge two
     * clusters.
     */
    private Future<List<Endpoint>> withoutReusedAddresses(List<Endpoint> peers) {
        List<Future<Presence>> found = peers.stream()
                .map(peer -> identify(ping, peer, address -> connections.runOnce(address, MY_ID)))
                .toList();
        return Future.join(found)
                .map(all -> IntStream.range(0, peers.size())
                        .filter(i -> found.get(i).result() != Presence.OTHER_SERVER)
                        .mapToObj(peers::get)
                        .toList());
    }

    private Future<Outcome> sendMeet(List<Endpoint> peers, Validity validity) {
        List<RedisRequest> requests = peers.stream().map(SlotRequests::meet).toList();
        if (requests.isEmpty()) {
            return Future.succeededFuture(Outcome.DONE);
        }
        if (isNewOwner()) {
            vertx.setTimer(HANDSHAKES_MILLIS, timerId -> repeat(requests, validity));
        }
        Future<List<NodeReply>> sent = rejoinDelay.meet(requests);
        if (isJoining()) {
            rejoinDelay.shorten();
        }
        return sent.map(Outcome::ofReplies);
    }

    /**
     * Repeats the requests unless a newer command has arrived. The node may be a former primary by now, which must not
     * meet any node.
     */
    private void repeat(List<RedisRequest> requests, Validity validity) {
        if (validity.refusal().isEmpty() && isNewOwner()) {
            rejoinDelay.meet(requests);
        }
    }

    /**
     * Returns whether the node has slots but no keys yet, in which case {@code CLUSTER MEET} is repeated. Redis ignores
     * the slots in a handshake with an unknown node, so the other nodes would reject keys of those slots until the next
     * gossip message, up to several seconds later.
     */
    private boolean isNewOwner() {
        return node.is(nodeState -> nodeState.keys() == 0 && !nodeState.slots().isEmpty());
    }

    /**
     * Returns whether the node is joining: it is a primary without slots whose {@code cluster_state} is not {@code ok}.
     */
    private boolean isJoining() {
        return node.is(nodeState ->
                nodeState.role() == NodeRole.PRIMARY && nodeState.slots().isEmpty() && !nodeState.clusterOk());
    }

    private static boolean isKnownAtAddress(ClusterNodeLine line, Endpoint peer) {
        return line.myself()
                || (line.known() && line.port() == peer.port() && line.host().equals(peer.host()));
    }

    /**
     * Checks which server replies at another node's address. Repeated probes reuse a connection, so for a few seconds another server that
     * has just taken over the address may be reported as {@link Presence#UNIDENTIFIED}.
     */
    Future<Outcome> probe(AgentCommand.ProbeNode command) {
        return identify(
                        ping.withConnectTimeout(command.connectMillis()),
                        command.node(),
                        address -> connections.run(address, MY_ID))
                .compose(found -> connections.describe(command.node(), found));
    }

    /** Identifies a server. If it requires a login, the agent uses its own credentials, which all nodes accept. Never fails. */
    private Future<Presence> identify(
            RedisPing timed, Endpoint node, Function<RedisAddress, Future<List<NodeReply>>> queryId) {
        boolean canLogIn = options.credentials().isPresent() || options.tls().isPresent();
        return timed.probe(node.host(), node.port(), node.id())
                .compose(answer -> answer == Presence.UNIDENTIFIED && canLogIn
                        ? presenceOf(node, queryId.apply(RedisAddress.of(node)))
                        : Future.succeededFuture(answer))
                .otherwise(Presence.NO_REPLY);
    }

    private static Future<Presence> presenceOf(Endpoint node, Future<List<NodeReply>> id) {
        return id.map(replies -> replies.get(0).isError()
                        ? Presence.ofError("-" + replies.get(0).error())
                        : Presence.of(node.id(), replies.get(0).text()))
                .otherwise(Presence.UNIDENTIFIED);
    }

    /** Makes the node forget all nodes that are not members of the cluster. A node that owns slots is never forgotten. */
    Future<Outcome> forget(AgentCommand.Forget command) {
        return node.refresh().compose(read -> {
            List<ClusterNodeLine> nonMembers = nonMembers(Set.copyOf(command.members()));
            List<ClusterNodeLine> owners =
                    nonMembers.stream().filter(line -> !line.slots().isEmpty()).toList();
            List<RedisRequest> forgettable = nonMembers.stream()
                    .filter(line -> line.slots().isEmpty())
                    .map(line -> SlotRequests.forget(line.id()))
                    .toList();
            Future<Outcome> forgotten = forgettable.isEmpty()
                    ? Future.succeededFuture(Outcome.DONE)
                    : node.runAndRefresh(forgettable).map(Outcome::ofReplies);
            return forgotten.map(outcome -> outcome.result() == Result.DONE && !owners.isEmpty()
                    ? Outcome.failed("nodes that do not belong to the cluster own slots: " + names(owners)
                            + "; move the slots back to members, and these nodes will be forgotten")
                    : outcome.markFresh());
        });
    }

    /** Lists the non-members that the node knows, without forgetting any. */
    Future<Outcome> survey(AgentCommand.CheckMembers command) {
        return node.refresh().map(read -> {
            Set<NodeId> members = Set.copyOf(command.members());
            long known =
                    otherNodes().filter(line -> members.contains(line.id())).count();
            String others = nonMembers(members).stream()
                    .map(line -> line.id().abbreviated() + " at " + line.host() + ":" + line.port())
                    .collect(Collectors.joining(", "));
            Outcome outcome = others.isEmpty()
                    ? Outcome.DONE_FRESH
                    : Outcome.failedFresh("Nodes without an agent: " + others + "; start an agent next to each node.");
            return outcome.withStats(Map.of(AgentCommand.CheckMembers.KNOWN, known));
        });
    }

    private List<ClusterNodeLine> nonMembers(Set<NodeId> members) {
        return otherNodes()
                .filter(line -> !line.inHandshake() && !members.contains(line.id()))
                .toList();
    }

    private Stream<ClusterNodeLine> otherNodes() {
        return node.clusterNodes().stream()
                .flatMap(nodes -> nodes.lines().stream())
                .filter(line -> !line.myself());
    }

    private static String names(List<ClusterNodeLine> lines) {
        return lines.stream()
                .map(line -> line.id().abbreviated() + " (" + line.slots().abbreviated() + ")")
                .collect(Collectors.joining(", "));
    }
}
