/** The interface between the agent's shared logic and the commands that depend on the server's mode, see {@link io.slotkeeper.agent.driver.NodeDriver}. */
package io.slotkeeper.agent.driver;
