/** Executes the leader's commands: guard checks, dispatch, and one handler per command type. */
package io.slotkeeper.agent.command;
