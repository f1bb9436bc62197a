/** Code shared by the commands of all modules: exit codes, terminal output, signals and secrets. */
package io.slotkeeper.commandline;
