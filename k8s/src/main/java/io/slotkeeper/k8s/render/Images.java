package io.slotkeeper.k8s.render;

/**
 * Images of the parts, where a spec names none.
 *
 * @param coordinator runs {@code slotkeeper coordinator}
 * @param agent runs {@code slotkeeper agent}
 */
public record Images(String coordinator, String agent) {
    /** Where released images are found. */
    public static final String REPOSITORY = "ghcr.io/slotkeeper";
    /** The release that this is, and the tag of its images: each build that is installed has one of its own. */
    public static final String VERSION = "0.3.0";

    /** Those of one release. */
    public static Images ofRelease(String version) {
        return new Images(REPOSITORY + "/coordinator:" + version, REPOSITORY + "/agent:" + version);
    }
}
