/** The Java model of the custom resources. The CRD schemas are generated from these value types. */
package io.slotkeeper.k8s.api;
