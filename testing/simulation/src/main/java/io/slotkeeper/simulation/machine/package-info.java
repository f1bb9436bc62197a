/** What machines give to processes: virtual time, clocks that run wrong, and a network that loses and delays. */
package io.slotkeeper.simulation.machine;
