/** The node driver for a server without cluster mode. */
package io.slotkeeper.agent.driver.standalone;
