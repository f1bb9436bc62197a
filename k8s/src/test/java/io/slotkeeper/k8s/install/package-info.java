/**
 * Generates the resources that install the Kubernetes operator: RBAC rules, the Deployment, and the equivalent Helm
 * chart.
 */
package io.slotkeeper.k8s.install;
