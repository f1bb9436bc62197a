/**
 * Gives applications a live copy of a Slotkeeper cluster's slot map.
 *
 * <p>Start with {@link io.slotkeeper.client.SlotMapSubscription}, which receives every change from the
 * {@link io.slotkeeper.client.Coordinators}. The adapters for Jedis, Lettuce and Vert.x route commands by that map, and
 * retry them according to a {@link io.slotkeeper.client.RetryPolicy}. {@link io.slotkeeper.client.SlotStream} is the
 * lower-level API that delivers the individual frames.
 */
package io.slotkeeper.client;
