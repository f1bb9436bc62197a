/** The commands that install hosts from an inventory: {@code setup} on a workstation, and {@code install} and {@code doctor} on a host. */
package io.slotkeeper.cli.setup;
