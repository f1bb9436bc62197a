/**
 * The Vert.x adapter. {@link io.slotkeeper.client.vertx.FollowingRedis} is a Vert.x Redis client that routes commands
 * by the pushed slot map.
 */
package io.slotkeeper.client.vertx;
