/**
 * A whole cluster in memory and virtual time, built around the real control loop, lease and peer lease logic of
 * {@code core}.
 */
package io.slotkeeper.simulation.cluster;
