/** The agent's side of leases: the I/O shell around the core's lease keeper, and peer leases between agents. */
package io.slotkeeper.agent.guard;
