/** Lettuce that follows the pushed slot map: {@link io.slotkeeper.client.lettuce.FollowingClusterClient} is its usual client. */
package io.slotkeeper.client.lettuce;
