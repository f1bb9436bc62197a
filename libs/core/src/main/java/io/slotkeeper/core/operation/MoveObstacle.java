package io.slotkeeper.core.operation;

/**
 * A known reason why a move would stop.
 *
 * @param code the reason code that the operation would get
 * @param shard where the cause is
 * @param text the cause
 */
public record MoveObstacle(String code, String shard, String text) {}
