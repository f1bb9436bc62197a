/** The Kubernetes operator's direct access to running Redis servers, to check their passwords and disconnect clients. */
package io.slotkeeper.k8s.redis;
