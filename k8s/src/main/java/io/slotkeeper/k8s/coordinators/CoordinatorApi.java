package io.slotkeeper.k8s.coordinators;

import io.slotkeeper.k8s.api.MigrationSpec;
import java.util.List;
import java.util.Optional;

/**
 * The Kubernetes operator's client for the coordinators of one cluster. Methods block and may be called from any
 * thread.
 */
public interface CoordinatorApi {
    /**
     * Returns the current cluster state as the coordinators report it.
     *
     * @throws CoordinatorsException if no coordinator answers
     */
    CoordinatorsView view();

    /**
     * Switches a shard over to its best replica without losing an acknowledged write. Safe to repeat.
     *
     * @throws CoordinatorsException if the switchover was refused or rolled back, or its outcome is unknown
     */
    void switchover(String shard);

    /**
     * Switches a shard over to the node of the given agent. Safe to repeat.
     *
     * @throws CoordinatorsException if the switchover was refused or rolled back, or its outcome is unknown
     */
    void switchover(String shard, String to);

    /**
     * Makes the node of an agent eligible for promotion again. Does nothing if the node is not drained.
     *
     * @throws CoordinatorsException if the request was refused or its outcome is unknown
     */
    void undrain(String agent);

    /**
     * Starts an operation. The coordinators refuse it if the same operation is already running or has completed.
     *
     * @param kind for example {@code add-shard}
     * @param shard the shard to operate on; empty if the kind needs none
     * @param nodes agent names; may be empty
     * @param migration the settings for the slot migration, if the operation migrates slots
     * @throws CoordinatorsException if the request was refused or its outcome is unknown
     */
    void startOperation(String kind, String shard, List<String> nodes, MigrationSpec migration);

    /**
     * Creates or updates a managed ACL user on all nodes. Safe to repeat.
     *
     * @param rules the rules in {@code ACL SETUSER} syntax, with passwords as hashes
     * @throws CoordinatorsException if the request was refused or its outcome is unknown
     */
    void declareUser(String name, String rules);

    /**
     * Removes a managed ACL user from all nodes. Safe to repeat.
     *
     * @throws CoordinatorsException if the request was refused or its outcome is unknown
     */
    void removeUser(String name);

    /**
     * Applies a Redis setting to all nodes as a managed setting. Safe to repeat.
     *
     * @param value the value in {@code CONFIG SET} syntax
     * @throws CoordinatorsException if the request was refused or its outcome is unknown
     */
    void declareSetting(String name, String value);

    /**
     * Stops managing a setting. The nodes keep its value until they restart. Safe to repeat.
     *
     * @throws CoordinatorsException if the request was refused or its outcome is unknown
     */
    void resetSetting(String name);

    /**
     * Returns the members of the group.
     *
     * @param leader the coordinator to ask; empty to ask any, whose answer may be outdated
     * @throws CoordinatorsException if no answer arrives
     */
    List<GroupMember> group(Optional<String> leader);

    /**
     * Makes a waiting coordinator a voter. Safe to repeat.
     *
     * @throws CoordinatorsException if the request was refused or its outcome is unknown
     */
    void addCoordinator(GroupMember member);

    /**
     * Removes a voter from the group. The coordinator then exits, and cannot start again with its volume.
     *
     * @throws CoordinatorsException if the request was refused or its outcome is unknown
     */
    void removeCoordinator(String id);

    /**
     * Removes a group whose agents are all gone from the map.
     *
     * @throws CoordinatorsException if the request was refused or its outcome is unknown
     */
    void removeGroup(String name);
}
