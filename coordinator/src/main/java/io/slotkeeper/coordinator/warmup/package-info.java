/** Warms up the JIT for the decision code by running it on a simulated cluster. */
package io.slotkeeper.coordinator.warmup;
