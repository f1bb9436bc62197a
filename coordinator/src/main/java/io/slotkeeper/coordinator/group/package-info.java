/**
 * Manages the group of coordinators: how they verify each other before opening their Raft logs, and how a coordinator
 * is added, removed or replaced.
 */
package io.slotkeeper.coordinator.group;
