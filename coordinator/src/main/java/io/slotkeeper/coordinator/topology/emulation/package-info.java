/**
 * Emulates the topology commands of Redis Cluster and Sentinel. The code does no I/O: it maps a command and a topology
 * view to a reply.
 */
package io.slotkeeper.coordinator.topology.emulation;
