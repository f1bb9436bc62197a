/**
 * The agent's metrics, its checks of the node's condition, and its optional HTTP server for health probes and scrapes.
 */
package io.slotkeeper.agent.health;
