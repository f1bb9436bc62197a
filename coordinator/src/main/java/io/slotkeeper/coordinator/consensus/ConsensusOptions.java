package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.bus.access.ClusterIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The members and the storage location of the Raft log.
 *
 * @param id the ID of this coordinator, which must be a key of {@code peers}
 * @param peers {@code host:port} by ID for all 1, 3 or 5 coordinators of a new group, including this coordinator. For
 *     an existing group, the log defines the voters, and only this coordinator's own address is used
 * @param dataDir a directory used only by this coordinator; created if missing
 * @param identity the certificates with which coordinators authenticate each other; if empty, any process that reaches
 *     the port may participate
 * @param fallbackHost the address to bind to if this coordinator's host in {@code peers} does not resolve to an address of
 *     this machine. DNS caches give no address or an outdated one for a pod that has just started
 */
public record ConsensusOptions(
        String id,
        SortedMap<String, String> peers,
        Path dataDir,
        Optional<ClusterIdentity> identity,
        Optional<String> fallbackHost) {
    /** Creates the options for a group without certificates. */
    public ConsensusOptions(String id, Map<String, String> peers, Path dataDir) {
        this(id, new TreeMap<>(peers), dataDir, Optional.empty(), Optional.empty());
    }

    public ConsensusOptions {
        Objects.requireNonNull(dataDir);
        Objects.requireNonNull(identity);
        if (!peers.containsKey(id)) {
            throw new IllegalArgumentException("coordinator " + id + " is not among the peers " + peers.keySet()
                    + "; list it in --peers as " + id + "=host:port");
        }
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        for (String address : peers.values()) {
            if (!address.matches(".+:\\d{1,5}")) {
                throw new IllegalArgumentException("peer address " + address + " is not host:port");
            }
        }
    }

    /** Returns this coordinator's own {@code host:port}. */
    String address() {
        return peers.get(id);
    }

    /** Returns the host that this coordinator binds to. May block on a DNS lookup. */
    String host() {
        String host = Voter.hostOf(address());
        return fallbackHost.filter(fallback -> !isOfThisMachine(host)).orElse(host);
    }

    private static boolean isOfThisMachine(String host) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(host, 0));
            return true;
        } catch (IOException e) {
            // The name does not resolve, or its address is on another machine.
            return false;
        }
    }

    /** Returns the port that this coordinator listens on. */
    int port() {
        return Voter.portOf(address());
    }

    /** Derives the Raft group ID from the name of a group. */
    UUID groupId(String group) {
        return UUID.nameUUIDFromBytes(("slotkeeper/" + group).getBytes(StandardCharsets.UTF_8));
    }
}
