/** Shows the state of each member to the operator. Decisions about a member that has left are made in {@code core}. */
package io.slotkeeper.coordinator.membership;
