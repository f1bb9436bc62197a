/**
 * What a coordinator answers in the Redis protocol: where the nodes are, as Redis Cluster and as Sentinel tell it. Pure: from
 * a command and a picture of the cluster to the answer.
 */
package io.slotkeeper.coordinator.topology.emulation;
