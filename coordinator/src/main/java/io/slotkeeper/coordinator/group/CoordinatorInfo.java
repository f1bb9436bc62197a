package io.slotkeeper.coordinator.group;

import io.slotkeeper.coordinator.consensus.Admission.DirectoryState;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state that a coordinator reports about itself to other coordinators.
 *
 * @param id the ID of the coordinator
 * @param protocol the version of records and messages; coordinators with different versions cannot read each other's
 *     log
 * @param peers the Raft addresses by ID: those of its group if known, otherwise those from {@code --peers}
 * @param names the voter names in the log by ID; empty until it knows the voters
 * @param directoryState the state of its data directory
 * @param group the name of the group that its directory belongs to; empty if there is none
 * @param leader the ID of the leader that it knows, possibly its own; empty if it knows no leader
 */
record CoordinatorInfo(
        String id,
        int protocol,
        SortedMap<String, String> peers,
        SortedMap<String, String> names,
        DirectoryState directoryState,
        String group,
        String leader) {
    /** The protocol version. It changes when the previous release could not read what this release writes. */
    static final int PROTOCOL = 1;

    /** Returns whether the coordinator is the leader, and therefore has the most recent list of members. */
    boolean isLeader() {
        return leader.equals(id);
    }

    /** Returns a copy with a different address for one peer. */
    CoordinatorInfo withPeerAddress(String peer, String address) {
        TreeMap<String, String> known = new TreeMap<>(peers);
        known.put(peer, address);
        return new CoordinatorInfo(id, protocol, known, names, directoryState, group, leader);
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("id", id)
                .put("protocol", protocol)
                .put("peers", new JsonObject(Collections.unmodifiableMap(peers)))
                .put("names", new JsonObject(Collections.unmodifiableMap(names)))
                .put("standing", directoryState.name())
                .put("group", group)
                .put("leader", leader);
    }

    /** Parses a reply, and throws if it is malformed. */
    static CoordinatorInfo of(JsonObject json) {
        return new CoordinatorInfo(
                json.getString("id"),
                json.getInteger("protocol"),
                texts(json.getJsonObject("peers")),
                texts(json.getJsonObject("names")),
                DirectoryState.valueOf(json.getString("standing")),
                json.getString("group"),
                json.getString("leader"));
    }

    private static SortedMap<String, String> texts(JsonObject json) {
        TreeMap<String, String> texts = new TreeMap<>();
        json.forEach(each -> texts.put(each.getKey(), (String) each.getValue()));
        return texts;
    }
}
