/**
 * Backs up a whole cluster, and restores a backup into a cluster with any number of shards. A backup consists of one
 * RDB for each shard, obtained by a full sync, and a manifest that is written last. The classes connect to the nodes
 * directly, like {@code redis-cli --rdb}. Methods block.
 */
package io.slotkeeper.transfer.backup;
