/** The agent protocol of release 0.2.0, for rolling upgrades and rollbacks. Delete this package when 0.2.0 is no longer supported. */
package io.slotkeeper.bus.legacy;
