/** Jedis that follows the pushed slot map: {@link io.slotkeeper.client.jedis.JedisAdapter} makes its usual client. */
package io.slotkeeper.client.jedis;
