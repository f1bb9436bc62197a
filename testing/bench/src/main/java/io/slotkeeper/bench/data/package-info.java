/** Writes, reads and compares data sets with keys of all types. */
package io.slotkeeper.bench.data;
