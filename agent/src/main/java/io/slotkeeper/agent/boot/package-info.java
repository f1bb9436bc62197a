/** How the server is started: whether it has the boot guard, and whether its config file still protects the next start. */
package io.slotkeeper.agent.boot;
