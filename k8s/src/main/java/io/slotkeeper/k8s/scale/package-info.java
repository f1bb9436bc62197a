/** Plans the coordinator operations that scale a cluster to the size in its spec. Uses no clock and performs no I/O. */
package io.slotkeeper.k8s.scale;
