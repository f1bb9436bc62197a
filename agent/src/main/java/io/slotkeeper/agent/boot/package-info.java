/** Keeps the boot guard in the config file of a managed server, and removes it on release. */
package io.slotkeeper.agent.boot;
