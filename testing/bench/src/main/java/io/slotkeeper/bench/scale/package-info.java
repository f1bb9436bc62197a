/** Real coordinators under the traffic of more agents than a machine could run. */
package io.slotkeeper.bench.scale;
