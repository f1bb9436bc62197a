/**
 * Derives a running cluster's topology from its node reports, and observes, adopts or releases the cluster. No class
 * here does I/O.
 */
package io.slotkeeper.core.adopt;
