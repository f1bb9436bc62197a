/** The benchmarks {@code bench backup} and {@code bench import}, which transfer data out of and into a cluster. */
package io.slotkeeper.bench.transfer;
