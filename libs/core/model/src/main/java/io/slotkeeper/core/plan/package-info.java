/**
 * Pure, deterministic planners that assign slots and nodes to shards. {@link io.slotkeeper.core.plan.SlotPlanner} plans
 * slot migrations, and {@link io.slotkeeper.core.plan.FormationPlacement} selects the nodes of a new cluster or shard.
 */
package io.slotkeeper.core.plan;
