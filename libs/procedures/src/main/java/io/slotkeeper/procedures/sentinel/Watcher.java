package io.slotkeeper.procedures.sentinel;

/** A Sentinel that monitors a group, and its view of that group when it was found. */
record Watcher(Sentinel sentinel, SentinelEntry view) {}
