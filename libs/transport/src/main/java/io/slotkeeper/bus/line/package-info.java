/**
 * Connections between agents and coordinators that carry reports, leases, orders and answers. Whom a process serves is told
 * over the connection itself, so no shared map has to answer first.
 */
package io.slotkeeper.bus.line;
