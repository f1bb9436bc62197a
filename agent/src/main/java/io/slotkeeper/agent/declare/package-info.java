/** Applies the managed ACL users, settings and functions to the node, and detects drift. */
package io.slotkeeper.agent.declare;
