package io.slotkeeper.coordinator.topology;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the connected clients and enforces the connection limit. At the limit, the client that has been idle for
 * longest is disconnected. Subscribers are disconnected only if there are no other clients. Confined to one event loop.
 */
final class ConnectedClients {
    private final int most;
    /** The clients without a subscription, least recently active first. */
    private final Set<Client> askers = new LinkedHashSet<>();

    private final Set<Client> subscribers = new LinkedHashSet<>();

    ConnectedClients(int most) {
        this.most = most;
    }

    /** Adds a client, and evicts another one if the limit is reached. */
    void add(Client client) {
        if (size() >= most) {
            Iterator<Client> silent = (askers.isEmpty() ? subscribers : askers).iterator();
            Client first = silent.next();
            silent.remove();
            first.close();
        }
        askers.add(client);
    }

    /** Marks a client as the most recently active. */
    void heard(Client client) {
        if (askers.remove(client) || subscribers.remove(client)) {
            (client.isSubscribed() ? subscribers : askers).add(client);
        }
    }

    void remove(Client client) {
        askers.remove(client);
        subscribers.remove(client);
    }

    int size() {
        return askers.size() + subscribers.size();
    }

    /** Returns a copy of the list of subscribers. */
    List<Client> subscribers() {
        return List.copyOf(subscribers);
    }

    /** Closes all connections. */
    void disperse() {
        List<Client> all = new ArrayList<>(askers);
        all.addAll(subscribers);
        all.forEach(Client::close);
    }
}
