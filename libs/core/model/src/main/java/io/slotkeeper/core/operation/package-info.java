/** Operations: long-running work whose progress is stored in the Raft log, so that any leader can resume it. */
package io.slotkeeper.core.operation;
