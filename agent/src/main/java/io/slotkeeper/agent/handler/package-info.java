/** The types shared by all command handlers: the handler interface, the permit to proceed, and the outcome. */
package io.slotkeeper.agent.handler;
