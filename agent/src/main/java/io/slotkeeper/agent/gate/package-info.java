/** Relays keys that other nodes migrate to this node, and acknowledges each key only after a replica has it too. */
package io.slotkeeper.agent.gate;
