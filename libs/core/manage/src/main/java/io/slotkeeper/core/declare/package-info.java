/** Managed ACL users, settings and function libraries, which Slotkeeper keeps identical on all nodes. */
package io.slotkeeper.core.declare;
