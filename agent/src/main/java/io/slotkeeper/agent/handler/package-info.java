/** The types shared by all command handlers: the permit to proceed, the outcome, and retries. */
package io.slotkeeper.agent.handler;
