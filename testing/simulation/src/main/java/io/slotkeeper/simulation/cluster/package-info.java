/** A whole cluster in memory and virtual time around the real control loops, lease keepers and promises of {@code core}. */
package io.slotkeeper.simulation.cluster;
