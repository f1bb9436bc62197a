package io.slotkeeper.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds copies of stand-alone projects in one Maven run, against the libraries of the current build.
 *
 * <p>Nothing is installed. The libraries are staged in a read-only repository behind the user's own, which still caches
 * all downloads. They get a version of their own, so that an earlier {@code mvn install} cannot shadow them.
 */
final class ProjectBuilder {
    static final Path WORK = Path.of("target", "compatibility").toAbsolutePath();

    private static final String VERSION = System.getProperty("slotkeeper.version");
    private static final String STAGED_VERSION = VERSION + "-staged";
    private static final Path REPOSITORY = WORK.resolve("repository");
    /** Includes the first download of all libraries. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    /** The module directories by artifact ID. */
    private static final Map<String, String> MODULES = Map.of(
            "slotkeeper", ".",
            "slotkeeper-bom", "clients/bom",
            "slotkeeper-model", "libs/core/model",
            "slotkeeper-net", "libs/net",
            "slotkeeper-client", "clients/base",
            "slotkeeper-client-jedis", "clients/jedis",
            "slotkeeper-client-lettuce", "clients/lettuce",
            "slotkeeper-client-vertx", "clients/vertx",
            "slotkeeper-spring-boot-starter", "clients/spring-boot-starter");

    private ProjectBuilder() {}

    /** Compiles the projects. Skips the calling test if their dependencies cannot be downloaded. */
    static void build(List<Project> projects) throws IOException {
        deleteWorkDirectory();
        for (Map.Entry<String, String> module : MODULES.entrySet()) {
            stage(module.getKey(), Project.ROOT.resolve(module.getValue()));
        }
        for (Project project : projects) {
            copy(project);
        }
        Files.writeString(WORK.resolve("pom.xml"), aggregator(projects));
        try (Program maven = Program.start("maven", mavenCommand())) {
            int exitCode = maven.awaitExit(TIMEOUT);
            String log = maven.output();
            assumeFalse(
                    exitCode != 0 && (log.contains("Could not transfer") || log.contains("in offline mode")),
                    "Maven cannot download the projects' dependencies; see " + WORK.resolve("maven.log"));
            assertThat(exitCode).as(log).isZero();
        }
    }

    /** Returns the class path that Maven has resolved for a built project. */
    static String classPath(Project project) throws IOException {
        Path target = WORK.resolve(project.name()).resolve("target");
        return target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve("classpath"));
    }

    private static void deleteWorkDirectory() throws IOException {
        try (Stream<Path> files = Files.walk(Files.createDirectories(WORK))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void stage(String artifact, Path module) throws IOException {
        Path directory = Files.createDirectories(
                REPOSITORY.resolve("io/slotkeeper").resolve(artifact).resolve(STAGED_VERSION));
        String name = artifact + "-" + STAGED_VERSION;
        String pom = Files.readString(module.resolve("pom.xml"));
        Files.writeString(directory.resolve(name + ".pom"), withStagedVersion(pom));
        if (!pom.contains("<packaging>pom<")) {
            Path jar = module.resolve("target").resolve(artifact + "-" + VERSION + ".jar");
            Files.copy(jar, directory.resolve(name + ".jar"));
        }
    }

    private static void copy(Project project) throws IOException {
        Path copy = Files.createDirectories(WORK.resolve(project.name()));
        try (Stream<Path> files = Files.walk(project.source().resolve("src"))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(project.source().relativize(file)));
            }
        }
        String pom = withStagedVersion(Files.readString(project.source().resolve("pom.xml")));
        for (Map.Entry<String, String> edit : project.edits().entrySet()) {
            assertThat(pom).as("the POM of " + project).containsOnlyOnce(edit.getKey());
            pom = pom.replace(edit.getKey(), edit.getValue());
        }
        String uniqueGroup = "<groupId>com.example." + project.name() + "<";
        Files.writeString(copy.resolve("pom.xml"), pom.replace("<groupId>com.example<", uniqueGroup));
    }

    /** Replaces the first occurrence of Slotkeeper's version, which is the module's, its parent's or the BOM's. */
    private static String withStagedVersion(String pom) {
        String version = ">" + VERSION + "<";
        assertThat(pom).contains(version);
        int at = pom.indexOf(version);
        return pom.substring(0, at) + ">" + STAGED_VERSION + "<" + pom.substring(at + version.length());
    }

    private static String aggregator(List<Project> projects) {
        String modules = projects.stream()
                .map(project -> "<module>" + project.name() + "</module>")
                .collect(Collectors.joining());
        return "<project><modelVersion>4.0.0</modelVersion><groupId>com.example</groupId><artifactId>all</artifactId>"
                + "<version>1</version><packaging>pom</packaging><modules>" + modules + "</modules></project>";
    }

    private static List<String> mavenCommand() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("slotkeeper.maven.home"), "bin", "mvn")
                        .toString(),
                "--batch-mode",
                "--no-transfer-progress",
                "--file=" + WORK.resolve("pom.xml"),
                "-Dmaven.repo.local=" + System.getProperty("slotkeeper.maven.repository"),
                "-Dmaven.repo.local.tail=" + REPOSITORY,
                "-Dmdep.outputFile=target/classpath",
                "-DincludeScope=runtime",
                "compile",
                "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath"));
        if ("offline=true".equals(System.getProperty("slotkeeper.maven.mode"))) {
            command.add("--offline");
        }
        return command;
    }
}
