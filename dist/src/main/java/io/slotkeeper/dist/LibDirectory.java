package io.slotkeeper.dist;

import io.slotkeeper.cli.ServerClassPath;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The {@code lib} directory that the launcher runs. Packages contain it, and in a source tree it is {@code dist/target/lib}.
 *
 * <pre>
 * slotkeeper.jar, agent.jar, coordinator.jar   only a manifest with the class path
 * other jars                                   the libraries
 * kubernetes/                                  the libraries of the operator, which the class path names even if they are absent
 * jvm/                                         the argument files with the JVM options
 * </pre>
 */
public record LibDirectory(Path module, String version, List<Library> libraries, List<Library> operatorLibraries) {
    private static final String MAIN = "io.slotkeeper.cli.Main";
    private static final String OPERATOR = "kubernetes/";

    /** Collects the libraries that the build has copied. */
    static LibDirectory of(Path module, String version) throws IOException {
        Path target = module.resolve("target");
        return new LibDirectory(
                module,
                version,
                Library.readAll(target.resolve("libraries")),
                Library.readAll(target.resolve("kubernetes")));
    }

    /** Replaces {@code target/lib}. The arguments are the directory of this module and the version. */
    public static void main(String[] args) throws IOException {
        LibDirectory lib = of(Path.of(args[0]), args[1]);
        lib.files().addAll(lib.operatorFiles(), "").replace(lib.module.resolve("target/lib"));
    }

    /** Returns the directory for production hosts, which have their own server. */
    LibDirectory withoutEmbeddedServer() {
        List<Library> remaining = libraries.stream()
                .filter(library -> !library.isEmbeddedServer())
                .toList();
        return new LibDirectory(module, version, remaining, operatorLibraries);
    }

    /** Returns all files except the libraries of the Kubernetes operator. */
    FileTree files() throws IOException {
        String classPath = Stream.concat(
                        libraries.stream().map(Library::file),
                        operatorLibraries.stream().map(library -> OPERATOR + library.file()))
                .collect(Collectors.joining(" "));
        FileTree files = new FileTree().add("version", version + "\n").add("slotkeeper.jar", manifestJar(classPath));
        for (ServerClassPath server : ServerClassPath.values()) {
            files.add(server.jar(), manifestJar(server.filter(classPath)));
        }
        for (Library library : libraries) {
            files.add(library.file(), library.content());
        }
        try (Stream<Path> options = Files.list(module.resolve("src/main/jvm"))) {
            for (Path file : options.toList()) {
                files.copy(file, "jvm/" + file.getFileName());
            }
        }
        return files;
    }

    FileTree operatorFiles() throws IOException {
        FileTree files = new FileTree();
        for (Library library : operatorLibraries) {
            files.add(OPERATOR + library.file(), library.content());
        }
        return files;
    }

    private static byte[] manifestJar(String classPath) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, MAIN);
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            ZipEntry entry = new ZipEntry(JarFile.MANIFEST_NAME);
            entry.setTime(FileTree.MODIFIED_MILLIS);
            jar.putNextEntry(entry);
            manifest.write(jar);
        }
        return bytes.toByteArray();
    }
}
