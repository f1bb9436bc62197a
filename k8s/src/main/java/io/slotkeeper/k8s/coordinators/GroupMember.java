package io.slotkeeper.k8s.coordinators;

/**
 * A coordinator that votes in the group, or that is running and waits to be added.
 *
 * @param id the name of its pod
 * @param address its Raft address, as {@code host:port}
 */
public record GroupMember(String id, String address, boolean votes) {}
