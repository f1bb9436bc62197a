/**
 * The leader's side of leases, which give a primary a time-limited right to accept writes and so prevent split-brain.
 * Start at {@link io.slotkeeper.core.lease.Leases}. {@code docs/safety.md} has the safety argument.
 */
package io.slotkeeper.core.lease;
