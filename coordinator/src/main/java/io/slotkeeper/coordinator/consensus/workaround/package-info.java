/**
 * Workarounds for defects and missing settings of Apache Ratis 3.3. {@code docs/design/ratis.md} has a reproduction of each defect, and names the
 * few workarounds that are a setting or a check in a Ratis callback. Nothing here depends on the rest of Slotkeeper, so a class can be deleted once
 * Ratis no longer needs it.
 */
package io.slotkeeper.coordinator.consensus.workaround;
