/** Tracks which replicas are in sync, and which are standbys. */
package io.slotkeeper.core.replication;
