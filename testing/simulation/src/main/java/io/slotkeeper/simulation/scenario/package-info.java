/**
 * Generates and runs the scenario of a seed: the cluster, its impairments and faults, and the recovery. Also shrinks
 * failing runs.
 */
package io.slotkeeper.simulation.scenario;
