package io.slotkeeper.compatibility;

import java.nio.file.Path;
import java.util.Map;

/**
 * A stand-alone Maven project that the tests copy and build.
 *
 * @param name the unique name of the copy
 * @param source the project's directory
 * @param edits replacements in the copy's POM, which select library versions
 */
record Project(String name, Path source, Map<String, String> edits) {
    static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();

    static Project example(String name) {
        return new Project(name, ROOT.resolve("examples").resolve(name), Map.of());
    }

    static Project springBoot(String version) {
        return new Project("spring-boot-" + version, example("spring-boot").source(), Map.of("3.5.16", version));
    }

    static Project lettuce(String version) {
        return writer("lettuce", "6.6.0.RELEASE", version);
    }

    static Project jedis(String version) {
        return writer("jedis", "5.2.0", version);
    }

    /** Returns the event bus example without the BOM's version of Hazelcast. */
    static Project eventBusWithHazelcast(String version) {
        String dependency = "<dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>"
                + version + "</version></dependency>";
        String end = "\n  </dependencies>";
        return new Project("hazelcast-" + version, example("event-bus").source(), Map.of(end, dependency + end));
    }

    private static Project writer(String library, String inPom, String version) {
        return new Project(library + "-" + version, Path.of("src/test/projects", library), Map.of(inPom, version));
    }

    @Override
    public String toString() {
        return name;
    }
}
