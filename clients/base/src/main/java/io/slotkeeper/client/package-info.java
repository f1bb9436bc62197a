/**
 * The slot map as a live object in an application: {@link io.slotkeeper.client.SlotMapSubscription} follows the coordinators, and
 * adapters for Redis clients follow it. {@link io.slotkeeper.client.SlotStream} is the layer below, frame by frame.
 */
package io.slotkeeper.client;
