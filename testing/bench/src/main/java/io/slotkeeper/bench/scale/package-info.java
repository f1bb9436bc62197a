/** Measures real coordinators under the traffic of simulated agents, more than one machine could really run. */
package io.slotkeeper.bench.scale;
