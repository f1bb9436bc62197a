/** Finds, starts and stops Redis servers on this machine. */
package io.slotkeeper.local;
