/** Reads and writes the marker that shows how recent the node's data is, and diagnoses broken replication links. */
package io.slotkeeper.agent.history;
