package io.slotkeeper.system;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A build of Slotkeeper whose processes a test starts.
 *
 * @param launcher of an earlier release; empty for the classes under test
 * @param fewPartitions whether its processes start faster with {@link SlotkeeperJvm#FEW_PARTITIONS}
 */
record Release(Optional<Path> launcher, boolean fewPartitions) {
    static final Release THIS = new Release(Optional.empty(), true);

    /** The classes under test with as many Hazelcast partitions as a release has, so that they can join one. */
    static final Release THIS_AS_SHIPPED = new Release(Optional.empty(), false);

    private static final String PROPERTY = "slotkeeper.released";

    /** The one that {@code -Dslotkeeper.released=DIR} names, a built source tree or an unpacked archive; without it the test is skipped. */
    static Release earlier() {
        String folder = System.getProperty(PROPERTY, "");
        assumeTrue(!folder.isEmpty(), () -> "-D" + PROPERTY + "=DIR names no build of an earlier release");
        Path launcher = Stream.of("bin/slotkeeper", "slotkeeper")
                .map(name -> Path.of(folder).resolve(name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(folder + " holds no build: there is no slotkeeper in it"));
        return new Release(Optional.of(launcher), false);
    }

    /** What stands before the words of a command; {@code options} are further ones of the JVM. */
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
