/**
 * Renders the Kubernetes resources for a spec. Rendering is deterministic: the same inputs always yield the same
 * resources.
 */
package io.slotkeeper.k8s.render;
