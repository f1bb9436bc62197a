/**
 * The safety kernel: the pure rules that decide who may write, and whose data wins. It depends only on the JDK.
 *
 * <ul>
 *   <li>A {@link io.slotkeeper.core.safety.DataSet} is the identity of a shard's data, as the Raft log records it.
 *   <li>A {@link io.slotkeeper.core.safety.Position} is what one node holds. Any two can be compared.
 *   <li>The {@link io.slotkeeper.core.safety.Gate} permits every promotion, lifted fence, full sync and wipe.
 * </ul>
 *
 * <p>A <em>stream</em> is the sequence of writes under one replication ID. A server starts a new stream when it starts as
 * a primary, when it is promoted, and when its first replica connects.
 */
package io.slotkeeper.core.safety;
