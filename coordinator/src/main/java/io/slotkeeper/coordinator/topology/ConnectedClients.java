package io.slotkeeper.coordinator.topology;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the connected clients and enforces the connection limit. At the limit, the client that has been idle for
 * longest is disconnected. Subscribers are disconnected only if there are no other clients. Confined to one event loop.
 */
final class ConnectedClients {
    private final int maxClients;
    /** The clients without a subscription, least recently active first. */
    private final Set<TopologyConnection> regularClients = new LinkedHashSet<>();

    private final Set<TopologyConnection> subscribers = new LinkedHashSet<>();

    ConnectedClients(int maxClients) {
        this.maxClients = maxClients;
    }

    /** Adds a client, and evicts another one if the limit is reached. */
    void add(TopologyConnection client) {
        if (size() >= maxClients) {
            Iterator<TopologyConnection> idlest = (regularClients.isEmpty() ? subscribers : regularClients).iterator();
            TopologyConnection first = idlest.next();
            idlest.remove();
            first.close();
        }
        regularClients.add(client);
    }

    /** Marks a client as the most recently active. */
    void markActive(TopologyConnection client) {
        if (regularClients.remove(client) || subscribers.remove(client)) {
            (client.isSubscribed() ? subscribers : regularClients).add(client);
        }
    }

    void remove(TopologyConnection client) {
        regularClients.remove(client);
        subscribers.remove(client);
    }

    int size() {
        return regularClients.size() + subscribers.size();
    }

    /** Returns a copy of the list of subscribers. */
    List<TopologyConnection> subscribers() {
        return List.copyOf(subscribers);
    }

    /** Closes all connections. */
    void closeAll() {
        List.copyOf(regularClients).forEach(TopologyConnection::close);
        subscribers().forEach(TopologyConnection::close);
    }
}
