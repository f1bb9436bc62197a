/** The syntax of a server's settings and ACL rules. */
package io.slotkeeper.core.settings;
