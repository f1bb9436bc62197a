package io.slotkeeper.bench.clients;

import io.slotkeeper.client.SlotMapSubscription;
import java.util.List;
import redis.clients.jedis.HostAndPort;

/**
 * What applications are given.
 *
 * @param slots the live map, for adapters
 * @param nodes of the cluster
 * @param topologyPort where the coordinator tells any client of the nodes
 * @param libraries for clients that are processes of their own
 */
record Surroundings(
        SlotMapSubscription slots, List<HostAndPort> nodes, HostAndPort topologyPort, ProgramLibraries libraries) {}
