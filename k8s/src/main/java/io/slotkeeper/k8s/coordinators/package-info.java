/** The Kubernetes operator's interface to the coordinators, and its REST implementation. */
package io.slotkeeper.k8s.coordinators;
