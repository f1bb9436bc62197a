package io.slotkeeper.core.operation;

/**
 * A known problem that would stop a slot migration.
 *
 * @param code the reason code that the operation would get
 * @param shard the shard that has the problem
 * @param text a description of the problem
 */
public record MoveObstacle(String code, String shard, String text) {}
