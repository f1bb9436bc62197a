package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.HostNames;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Sends {@code CLUSTER MEET} for each given node that the local node does not know at the given address. Completes
 * without waiting for the handshakes.
 */
final class MeetHandler implements CommandHandler<AgentCommand.Meet> {
    /** The time within which both nodes complete the handshake. Each node starts its part within 100 ms. */
    private static final long HANDSHAKES_MILLIS = 250;

    private final Vertx vertx;
    private final NodeWatch node;
    private final RejoinDelayShortener rejoinDelay;
    private final NodeAddressProbe addressProbe;

    MeetHandler(Vertx vertx, NodeWatch node, RejoinDelayShortener rejoinDelay, NodeAddressProbe addressProbe) {
        this.vertx = vertx;
        this.node = node;
        this.rejoinDelay = rejoinDelay;
        this.addressProbe = addressProbe;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Meet command, Validity validity) {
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
        return resolve(List.of(addressProbe.ownEndpoint(myself.get())))
                .map(own -> own.stream()
                        .filter(address -> !address.host().equals(myself.get().host()))
                        .toList())
                .compose(this::withoutReusedAddresses)
                .compose(own -> own.isEmpty()
                        ? Future.succeededFuture()
                        : node.run(meetRequests(own)).mapEmpty());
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
        ClusterNodesReply known = node.clusterNodes().orElse(new ClusterNodesReply(List.of()));
        List<Endpoint> unknown = peers.stream()
                .filter(peer -> known.node(peer.id())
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
        List<Future<Presence>> found =
                peers.stream().map(addressProbe::identify).toList();
        return Future.join(found)
                .map(all -> IntStream.range(0, peers.size())
                        .filter(i -> found.get(i).result() != Presence.OTHER_SERVER)
                        .mapToObj(peers::get)
                        .toList());
    }

    private static List<RedisRequest> meetRequests(List<Endpoint> peers) {
        return peers.stream()
                .map(peer -> RedisRequest.of(
                        "CLUSTER",
                        "MEET",
                        peer.host(),
                        Integer.toString(peer.port()),
                        Integer.toString(peer.busPort())))
                .toList();
    }

    private Future<Outcome> sendMeet(List<Endpoint> peers, Validity validity) {
        List<RedisRequest> requests = meetRequests(peers);
        if (requests.isEmpty()) {
            return Future.succeededFuture(Outcome.DONE);
        }
        if (isNewOwner()) {
            vertx.setTimer(HANDSHAKES_MILLIS, timerId -> repeat(requests, validity));
        }
        return (isJoining() ? rejoinDelay.run(requests) : node.run(requests)).map(Outcome::ofReplies);
    }

    /**
     * Repeats the requests unless a newer command has arrived. The node may be a former primary by now, which must not
     * meet any node.
     */
    private void repeat(List<RedisRequest> requests, Validity validity) {
        if (validity.refusal().isEmpty() && isNewOwner()) {
            node.run(requests);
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
}
