/**
 * The public interfaces of a coordinator: REST and WebSocket ({@link io.slotkeeper.coordinator.api.HttpApi}), the event
 * bus ({@link io.slotkeeper.coordinator.api.EventBusApi}) and its TCP bridge
 * ({@link io.slotkeeper.coordinator.api.TcpBridge}). They make no decisions, and delegate to
 * {@link io.slotkeeper.coordinator.api.CoordinatorOperations}. docs/protocol.md specifies their contract.
 */
package io.slotkeeper.coordinator.api;
