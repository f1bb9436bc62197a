/** Keeps the read-write Service of each group on the pod of its primary. */
package io.slotkeeper.k8s.route;
