package io.slotkeeper.k8s.api;

/**
 * The retention policy for volumes whose StatefulSet is deleted. The constants have the same names as in Kubernetes.
 */
public enum VolumePolicy {
    /** The volumes are kept, and a new pod with the same name finds its data again. */
    Retain,
    /** The volumes are deleted. */
    Delete
}
