/**
 * Checks what happens to acknowledged writes. It knows what the simulated nodes really hold and what the product wrote into its history, and
 * nothing about how the product compares data sets.
 */
package io.slotkeeper.simulation.loss;
