/**
 * The sidecar next to every Redis node. The agent probes the node, sends heartbeats to all coordinators and executes
 * their commands.
 *
 * <p>Each agent runs on one Vert.x event loop, and its classes are not thread-safe unless documented otherwise.
 * {@link io.slotkeeper.agent.node} talks to the server process, {@link io.slotkeeper.agent.command} executes commands,
 * {@link io.slotkeeper.agent.driver} abstracts the server's mode, and {@link io.slotkeeper.agent.health} exposes health
 * checks and metrics.
 */
package io.slotkeeper.agent;
