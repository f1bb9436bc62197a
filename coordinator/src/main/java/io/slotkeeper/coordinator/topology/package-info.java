/**
 * The topology port, at which a coordinator serves Redis Cluster and Sentinel clients. This package handles the
 * sockets, and the {@code emulation} package computes the replies.
 */
package io.slotkeeper.coordinator.topology;
