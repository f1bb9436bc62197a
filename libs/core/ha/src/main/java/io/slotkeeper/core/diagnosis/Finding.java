package io.slotkeeper.core.diagnosis;

/**
 * A row of the analysis table that matches a shard.
 *
 * @param code the row
 * @param text the diagnosis for this shard, as the operator reads it
 */
public record Finding(AnalysisCode code, String text) {}
