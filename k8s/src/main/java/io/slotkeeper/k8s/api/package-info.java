/** The Java model of the {@code RedisCluster} custom resource. The CRD schema is generated from these value types. */
package io.slotkeeper.k8s.api;
