/**
 * The leader's side of a node driver. The failover logic uses {@link io.slotkeeper.core.driver.ShardDriver} for
 * everything that depends on how the servers of a shard agree on their primary.
 */
package io.slotkeeper.core.driver;
