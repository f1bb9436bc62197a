/**
 * Delivers every change of the slot map to WebSocket clients and, on the leader, to the event bus.
 *
 * <p>{@link io.slotkeeper.coordinator.publish.SlotMapPublisher} encodes a change once and appends it to the
 * {@link io.slotkeeper.coordinator.publish.ChangeLog}. It then wakes each
 * {@link io.slotkeeper.coordinator.publish.SubscriberGroup} (one per event loop), whose subscribers send the changes
 * that they have not sent yet. A subscriber is a cursor into the shared log, so it needs no queue and cannot skip or
 * repeat a version.
 */
package io.slotkeeper.coordinator.publish;
