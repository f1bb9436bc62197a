/**
 * The Kubernetes operator. In this module, "the operator" means this program, and a person is "the user".
 *
 * <ul>
 *   <li>{@code api} is the model of the {@code RedisCluster} and {@code RedisGroup} resources that users write.
 *   <li>{@code render} turns a spec into Kubernetes resources.
 *   <li>{@code roll} decides which pod a rolling update replaces next.
 *   <li>{@code scale} decides the next scaling step.
 *   <li>{@code coordinators} is the client for the coordinators.
 *   <li>{@code reconcile} carries out the decisions and writes the status.
 *   <li>{@code route} keeps a group's read-write Service on its primary.
 * </ul>
 */
package io.slotkeeper.k8s;
