/**
 * Checks what happens to acknowledged writes. The checks use the real contents of the simulated nodes and the history
 * that Slotkeeper wrote. They are independent of how Slotkeeper compares data sets.
 */
package io.slotkeeper.simulation.loss;
