/** {@code bench backup} and {@code bench import}: data that leave a cluster, and data that come into one. */
package io.slotkeeper.bench.transfer;
