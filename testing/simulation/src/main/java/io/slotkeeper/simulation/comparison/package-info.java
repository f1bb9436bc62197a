/**
 * Compares the simulated nodes with real servers. Both run the same random schedules, and their observable state must
 * match. A difference is a bug in the simulator.
 */
package io.slotkeeper.simulation.comparison;
