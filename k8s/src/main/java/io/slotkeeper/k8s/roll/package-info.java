/** Decides which pod a rolling update replaces next, or why none can be replaced. Uses no clock and performs no I/O. */
package io.slotkeeper.k8s.roll;
