package io.slotkeeper.dist;

import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.ServerClassPath;
import io.slotkeeper.cli.process.DefaultLauncher;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes what is installed, at the end of the build:
 *
 * <pre>
 * slotkeeper-VERSION.tar.gz      bin, lib, etc, share: to be unpacked anywhere
 * slotkeeper_VERSION_all.deb     the same below /usr/share/slotkeeper, with units, settings, manual pages and completion in their places
 * slotkeeper-kubernetes-VERSION.tar.gz   what images have besides: to be unpacked over the first
 * </pre>
 */
public final class Packages {
    private static final String MAIN = "io.slotkeeper.cli.Main";
    private static final String HOME = "usr/share/slotkeeper/";
    /** Below {@code lib}; the class path names them also where they are missing. */
    private static final String KUBERNETES = "kubernetes/";

    /** So that the same sources make the same bytes. */
    private static final long MODIFIED = Instant.parse("2026-11-22T00:00:00Z").toEpochMilli();

    private final Path module;
    private final String version;
    private static final Set<String> ONLY_IN_IMAGES = Set.of("operator", "leave");
    private static final List<String> MONITORING = List.of("slotkeeper-alerts.yaml", "slotkeeper-dashboard.json");

    private static final List<String> UNITS =
            List.of("slotkeeper-coordinator.service", "slotkeeper-agent@.service", "slotkeeper-agents.target");

    private final List<Library> libraries;
    private final List<Library> kubernetes;
    private final List<Reference> commands;

    private Packages(Path module, String version) throws IOException {
        this.module = module;
        this.version = version;
        this.libraries = Library.readAll(module.resolve("target").resolve("libraries"));
        this.kubernetes = Library.readAll(module.resolve("target").resolve("kubernetes"));
        this.commands = Reference.all(new Cli(Map.of(), new DefaultLauncher()).commandLine()).stream()
                .filter(command -> !ONLY_IN_IMAGES.contains(command.name()))
                .toList();
    }

    /** Arguments: directory of this module, version. */
    public static void main(String[] args) throws IOException {
        new Packages(Path.of(args[0]), args[1]).make();
    }

    private void make() throws IOException {
        Path target = module.resolve("target");
        FileTree archive = program().addAll(settings(), "etc/").addAll(texts(), "share/");
        for (String unit : UNITS) {
            archive.copy(source("systemd/" + unit), "share/slotkeeper/systemd/" + unit, FileTree.TEXT);
        }
        String name = "slotkeeper-" + version;
        try (OutputStream out = Files.newOutputStream(target.resolve(name + ".tar.gz"))) {
            archive.writeTo(out, name + "/");
        }
        try (OutputStream out = Files.newOutputStream(target.resolve("slotkeeper-kubernetes-" + version + ".tar.gz"))) {
            forKubernetes().writeTo(out, name + "/");
        }
        FileTree installed = tree().addAll(program(), HOME)
                .link("usr/bin/slotkeeper", "../share/slotkeeper/bin/slotkeeper")
                .addAll(settings(), "etc/slotkeeper/")
                .addAll(texts(), "usr/share/")
                .copy(repository("LICENSE"), "usr/share/doc/slotkeeper/copyright", FileTree.TEXT);
        for (String unit : UNITS) {
            installed.copy(source("systemd/" + unit), "lib/systemd/system/" + unit, FileTree.TEXT);
        }
        installed.copy(source("systemd/slotkeeper.sysusers"), "usr/lib/sysusers.d/slotkeeper.conf", FileTree.TEXT);
        // Of a snapshot, Debian's order of versions has to put the release behind it.
        String debian = version.replace("-SNAPSHOT", "~snapshot");
        DebianPackage.write(
                target.resolve("slotkeeper_" + version + "_all.deb"), installed, source("debian"), debian, MODIFIED);
    }

    private FileTree program() throws IOException {
        FileTree files = tree().copy(repository("slotkeeper"), "bin/slotkeeper", FileTree.PROGRAM)
                .add("lib/version", version + "\n")
                .add("lib/slotkeeper.jar", FileTree.TEXT, ClassPathJar.of(classPath(), MAIN));
        for (ServerClassPath server : ServerClassPath.values()) {
            files.add("lib/" + server.jar(), FileTree.TEXT, ClassPathJar.of(server.within(classPath()), MAIN));
        }
        libraries.forEach(library -> files.add("lib/" + library.file(), FileTree.TEXT, library.content()));
        return files;
    }

    private String classPath() {
        return Stream.concat(
                        libraries.stream().map(Library::file),
                        kubernetes.stream().map(library -> KUBERNETES + library.file()))
                .collect(Collectors.joining(" "));
    }

    private FileTree forKubernetes() {
        FileTree files = tree().add(
                        "share/doc/slotkeeper/slotkeeper-kubernetes.cdx.json",
                        BillOfMaterials.json(kubernetes, version));
        kubernetes.forEach(
                library -> files.add("lib/" + KUBERNETES + library.file(), FileTree.TEXT, library.content()));
        return files;
    }

    private FileTree settings() throws IOException {
        return tree().copy(source("etc/coordinator.yaml"), "coordinator.yaml", FileTree.TEXT)
                .copy(source("etc/agent.yaml"), "agent.yaml", FileTree.TEXT);
    }

    private FileTree texts() throws IOException {
        FileTree files = tree().add("man/man1/slotkeeper.1", ManualPages.overview(commands, version))
                .add("bash-completion/completions/slotkeeper", Completion.bash(commands))
                .add("zsh/vendor-completions/_slotkeeper", Completion.zsh(commands))
                .add("fish/vendor_completions.d/slotkeeper.fish", Completion.fish(commands))
                .add("doc/slotkeeper/slotkeeper.cdx.json", BillOfMaterials.json(libraries, version))
                .add("doc/slotkeeper/licences.txt", BillOfMaterials.text(libraries))
                .copy(repository("LICENSE"), "doc/slotkeeper/LICENSE", FileTree.TEXT)
                .copy(repository("NOTICE"), "doc/slotkeeper/NOTICE", FileTree.TEXT);
        ServerDropIns.render(Files.readString(source("systemd/server-drop-in.conf")))
                .forEach((name, text) -> files.add("slotkeeper/systemd/" + name, text));
        files.copy(source("systemd/drain-before-stop"), "slotkeeper/systemd/drain-before-stop", FileTree.PROGRAM);
        for (String name : MONITORING) {
            files.copy(repository("deploy/monitoring/" + name), "slotkeeper/monitoring/" + name, FileTree.TEXT);
        }
        commands.forEach(
                command -> files.add("man/man1/" + ManualPages.file(command) + ".1", ManualPages.of(command, version)));
        libraries.forEach(library -> library.notices()
                .forEach((name, text) ->
                        files.add("doc/slotkeeper/notices/" + library.artifact() + "/" + name, FileTree.TEXT, text)));
        return files;
    }

    private static FileTree tree() {
        return new FileTree(MODIFIED);
    }

    private Path source(String name) {
        return module.resolve("src/main/files").resolve(name);
    }

    private Path repository(String name) {
        return module.resolveSibling(name);
    }

    /** The jar that names all others, so that the class path is one file. */
    private static final class ClassPathJar {
        static byte[] of(String classPath, String mainClass) throws IOException {
            var manifest = new java.util.jar.Manifest();
            var main = manifest.getMainAttributes();
            main.put(java.util.jar.Attributes.Name.MANIFEST_VERSION, "1.0");
            main.put(java.util.jar.Attributes.Name.MAIN_CLASS, mainClass);
            main.put(java.util.jar.Attributes.Name.CLASS_PATH, classPath);
            var bytes = new java.io.ByteArrayOutputStream();
            try (var jar = new java.util.zip.ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
                var entry = new java.util.zip.ZipEntry("META-INF/MANIFEST.MF");
                entry.setTime(MODIFIED);
                jar.putNextEntry(entry);
                manifest.write(jar);
                jar.closeEntry();
            }
            return bytes.toByteArray();
        }
    }
}
