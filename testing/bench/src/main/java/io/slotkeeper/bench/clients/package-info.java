/** What applications notice of faults, with each client library as it is and with the adapter that follows the slot map. */
package io.slotkeeper.bench.clients;
