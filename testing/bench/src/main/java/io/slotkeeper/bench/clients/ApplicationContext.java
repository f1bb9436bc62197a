package io.slotkeeper.bench.clients;

import io.slotkeeper.client.SlotMapSubscription;
import java.util.List;
import redis.clients.jedis.HostAndPort;

/**
 * Everything that an application needs to connect.
 *
 * @param slots the live slot map, for adapters
 * @param nodes the nodes of the cluster
 * @param topologyPort the coordinator's port on which any Redis client can discover the nodes
 * @param libraries the libraries for clients that run in separate processes
 */
record ApplicationContext(
        SlotMapSubscription slots, List<HostAndPort> nodes, HostAndPort topologyPort, ProgramLibraries libraries) {}
