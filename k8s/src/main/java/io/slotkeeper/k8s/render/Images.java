package io.slotkeeper.k8s.render;

/**
 * The default container images, for clusters whose spec names none.
 *
 * @param coordinator the image that runs {@code slotkeeper coordinator}
 * @param agent the image that runs {@code slotkeeper agent}
 */
public record Images(String coordinator, String agent) {
    /** The repository of released images. */
    public static final String REPOSITORY = "ghcr.io/slotkeeper";
    /**
     * The version of this release, which is also the tag of its images. Every build that gets installed needs a tag of
     * its own.
     */
    public static final String VERSION = "0.5.0";

    /** Returns the images of a release. */
    public static Images ofRelease(String version) {
        return new Images(REPOSITORY + "/coordinator:" + version, REPOSITORY + "/agent:" + version);
    }
}
