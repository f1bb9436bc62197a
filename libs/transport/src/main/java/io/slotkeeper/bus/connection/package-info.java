/**
 * The control connections between agents and coordinators, which carry heartbeats, leases, commands and replies. Each
 * process announces the addresses that it serves over the connection itself, so routing does not depend on a
 * distributed map.
 */
package io.slotkeeper.bus.connection;
