/** Checks whether the server started with the boot guard, and whether its config file still protects the next start. */
package io.slotkeeper.agent.boot;
