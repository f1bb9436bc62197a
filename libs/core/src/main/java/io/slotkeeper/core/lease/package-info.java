/**
 * Leases, which give a primary a time-limited right to accept writes and so prevent split-brain. The leader's side
 * starts at {@link io.slotkeeper.core.lease.Leases}, and the agent's side at
 * {@link io.slotkeeper.core.lease.LeaseKeeper}. {@code docs/safety.md} has the safety argument that this package
 * implements.
 */
package io.slotkeeper.core.lease;
