/** Reconciles the Kubernetes resources of a cluster with its spec, and reports the progress in its status. */
package io.slotkeeper.k8s.reconcile;
