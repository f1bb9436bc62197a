/** Counts the requests of an application that a failover fails or delays. */
package io.slotkeeper.bench.requests;
