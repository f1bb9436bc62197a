package io.slotkeeper.system;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A build of Slotkeeper that a test can start.
 *
 * @param launcher the launcher of an earlier release; empty for the classes under test
 * @param fewPartitions whether to speed up starts with {@link SlotkeeperJvm#FEW_PARTITIONS}
 */
record Release(Optional<Path> launcher, boolean fewPartitions) {
    static final Release THIS = new Release(Optional.empty(), true);

    /**
     * The classes under test with the Hazelcast partition count of a release, so that they can join processes of a
     * release.
     */
    static final Release THIS_AS_SHIPPED = new Release(Optional.empty(), false);

    private static final String PROPERTY = "slotkeeper.released";

    /**
     * Returns the release in {@code -Dslotkeeper.released=DIR}, a built source tree or an unpacked archive. Skips the
     * test if the property is not set.
     */
    static Release earlier() {
        String folder = System.getProperty(PROPERTY, "");
        assumeTrue(!folder.isEmpty(), () -> "-D" + PROPERTY + "=DIR must name a build of an earlier release");
        Path launcher = Stream.of("bin/slotkeeper", "slotkeeper")
                .map(name -> Path.of(folder).resolve(name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(folder + " contains no slotkeeper launcher"));
        return new Release(Optional.of(launcher), false);
    }

    /** Returns the command line that precedes the arguments. {@code options} are additional JVM options. */
    List<String> command(List<String> options) {
        List<String> command =
                launcher.map(file -> launched(file, options)).orElseGet(() -> SlotkeeperJvm.command(options));
        if (!fewPartitions) {
            command.remove(SlotkeeperJvm.FEW_PARTITIONS);
        }
        return command;
    }

    private static List<String> launched(Path file, List<String> options) {
        return new ArrayList<>(List.of(
                "env",
                "SLOTKEEPER_SKIP_BUILD=1",
                "SLOTKEEPER_JAVA_OPTS=" + String.join(" ", options),
                file.toString()));
    }
}
