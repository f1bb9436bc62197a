/** Many groups on three hosts, under host agents and under Sentinels. */
package io.slotkeeper.bench.fleet;
