/**
 * The copy phase and the cutover of a slot migration. Keys are copied to the target while the source continues to serve
 * them.
 */
package io.slotkeeper.agent.copy;
