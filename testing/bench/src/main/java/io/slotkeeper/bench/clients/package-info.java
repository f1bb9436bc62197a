/** Measures how applications experience faults, for each client library with and without its slot map adapter. */
package io.slotkeeper.bench.clients;
