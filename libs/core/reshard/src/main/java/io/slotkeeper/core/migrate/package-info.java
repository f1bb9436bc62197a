/** Slot migration: moves slots and their keys between shards, driven by the operation's journal. */
package io.slotkeeper.core.migrate;
