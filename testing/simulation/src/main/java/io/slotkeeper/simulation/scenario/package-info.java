/** One seed, one run: a cluster, its weather and its faults, what follows them, and how a failing run is made smaller. */
package io.slotkeeper.simulation.scenario;
