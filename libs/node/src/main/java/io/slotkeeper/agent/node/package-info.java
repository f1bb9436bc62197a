/** The agent's connections to its node, the probes that it sends, and the state that it derives from the replies. */
package io.slotkeeper.agent.node;
