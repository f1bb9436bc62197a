package io.slotkeeper.simulation.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the Spin model checker on a copy of {@code testing/model} in a directory. */
record Spin(Path directory) {

    private static final Path MODELS = Path.of("..", "model");
    private static final long TIMEOUT_MINUTES = 10;

    /** Spin needs a C compiler, also to preprocess a model. */
    static boolean isInstalled() {
        return Stream.of("spin", "gcc")
                .allMatch(program -> Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))));
    }

    static Spin in(Path directory) throws IOException {
        try (Stream<Path> models = Files.list(MODELS)) {
            for (Path model : models.toList()) {
                Files.copy(model, directory.resolve(model.getFileName()));
            }
        }
        return new Spin(directory);
    }

    /** Searches all states of a model without the given assumption, or with all of them for "0". Returns the report. */
    String verify(String model, String without) throws IOException, InterruptedException {
        run("spin", "-DWITHOUT=" + without, "-a", model);
        run("gcc", "-O1", "-w", "-DSAFETY", "-DCOLLAPSE", "-o", "pan", "pan.c");
        return run("./pan", "-E", "-n", "-m100000");
    }

    /** Runs a model once, and returns what it prints. */
    String simulate(String model) throws IOException, InterruptedException {
        return run("spin", "-T", model);
    }

    private String run(String... command) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES))
                    .as("%s has ended", command[0])
                    .isTrue();
            String text = Files.readString(output);
            assertThat(process.exitValue()).as(text).isZero();
            return text;
        } finally {
            process.destroyForcibly();
        }
    }
}
