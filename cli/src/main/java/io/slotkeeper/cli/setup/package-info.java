/** The commands that install hosts from an inventory: {@code setup} and {@code rotate} on a workstation, and {@code install} and {@code doctor} on a host. */
package io.slotkeeper.cli.setup;
