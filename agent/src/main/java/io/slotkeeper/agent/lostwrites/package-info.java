/** Saves the writes of a former primary that its successor never received. */
package io.slotkeeper.agent.lostwrites;
