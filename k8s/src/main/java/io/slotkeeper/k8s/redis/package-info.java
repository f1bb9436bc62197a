/** The Kubernetes operator's direct access to running Redis servers, which it uses to check their passwords. */
package io.slotkeeper.k8s.redis;
