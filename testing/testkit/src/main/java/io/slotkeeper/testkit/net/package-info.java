/**
 * Simulates hosts with network namespaces, and injects faults between them: two-way and one-way cuts, partitions, and
 * slow or lossy links. It needs Linux, root and iproute2; {@link io.slotkeeper.testkit.net.TestNetwork#missing} reports
 * what is missing.
 *
 * <p>The only change to the machine's own network is one interface per test network. Through it, the JVM takes part as
 * the host {@code outside}.
 */
package io.slotkeeper.testkit.net;
