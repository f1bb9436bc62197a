/** The Vert.x Redis client that follows the pushed slot map: {@link io.slotkeeper.client.vertx.FollowingRedis}. */
package io.slotkeeper.client.vertx;
