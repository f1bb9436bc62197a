/** Rolling restarts on plain hosts, for {@code slotkeeper roll}. {@link io.slotkeeper.procedures.roll.Roll} is the entry. */
package io.slotkeeper.procedures.roll;
