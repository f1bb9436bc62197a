/** Compares a host with its bundle, and makes the changes. */
package io.slotkeeper.cli.setup.host;
