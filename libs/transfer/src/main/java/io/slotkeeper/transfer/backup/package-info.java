/**
 * Backups of a whole cluster: each shard's dump as a replica would get it, with a manifest that is written last; and the way back into a
 * cluster of any shape. Talks to the nodes directly, as {@code redis-cli --rdb} does. Methods block.
 */
package io.slotkeeper.transfer.backup;
