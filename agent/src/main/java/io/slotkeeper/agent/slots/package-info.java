/**
 * Handlers for the commands that set the states of slots, and measure, move or delete the keys of slots. The copy phase of a slot
 * migration is in the package {@code copy}.
 */
package io.slotkeeper.agent.slots;
