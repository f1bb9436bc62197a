/** What the commands of all modules share. */
package io.slotkeeper.commandline;
