/**
 * Holds the nodes of the simulator against real servers: the same random schedules for both, and what can be seen of them afterwards
 * must agree. What differs is a mistake of the simulator.
 */
package io.slotkeeper.simulation.comparison;
