/**
 * The environment of the simulated processes: virtual time, drifting clocks, and a network that loses and delays
 * messages.
 */
package io.slotkeeper.simulation.machine;
