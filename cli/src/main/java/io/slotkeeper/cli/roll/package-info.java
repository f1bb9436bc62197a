/** Rolling restarts on plain hosts, for {@code slotkeeper roll}. {@link io.slotkeeper.cli.roll.Roll} is the entry. */
package io.slotkeeper.cli.roll;
