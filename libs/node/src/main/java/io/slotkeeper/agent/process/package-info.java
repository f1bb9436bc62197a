/** Inspects and signals the node's operating system process, if the agent can see it. */
package io.slotkeeper.agent.process;
