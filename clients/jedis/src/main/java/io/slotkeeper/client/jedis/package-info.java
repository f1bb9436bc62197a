/**
 * The Jedis adapter. {@link io.slotkeeper.client.jedis.JedisAdapter} builds a regular Jedis cluster client that routes
 * commands by the pushed slot map.
 */
package io.slotkeeper.client.jedis;
