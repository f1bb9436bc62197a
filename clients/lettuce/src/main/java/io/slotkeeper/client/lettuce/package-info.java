/**
 * The Lettuce adapter. {@link io.slotkeeper.client.lettuce.FollowingClusterClient} is a regular Lettuce cluster client
 * that routes commands by the pushed slot map.
 */
package io.slotkeeper.client.lettuce;
