package io.slotkeeper.dist;

import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.process.DefaultLauncher;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;

/**
 * Builds the distribution packages at the end of the build.
 *
 * <ul>
 *   <li>{@code slotkeeper-VERSION.tar.gz}: bin, lib, etc and share, to unpack anywhere.
 *   <li>{@code slotkeeper_VERSION_all.deb}: the same program under /usr/share/slotkeeper, with systemd units,
 *       configuration files, manual pages and shell completion in their standard locations. This class writes the
 *       contents to debian-data.tar, and jdeb packs them.
 *   <li>{@code slotkeeper-kubernetes-VERSION.tar.gz}: the additional files for container images, to unpack over the
 *       first archive.
 * </ul>
 */
public final class Packages {
    private static final String HOME = "usr/share/slotkeeper/";

    private final Path module;
    private final String version;
    private static final Set<String> ONLY_IN_IMAGES = Set.of("operator", "leave");
    private static final List<String> MONITORING = List.of("slotkeeper-alerts.yaml", "slotkeeper-dashboard.json");

    private static final List<String> UNITS =
            List.of("slotkeeper-coordinator.service", "slotkeeper-agent@.service", "slotkeeper-agents.target");

    private final LibDirectory lib;
    private final List<CommandHelp> commands;

    private Packages(Path module, String version) throws IOException {
        this.module = module;
        this.version = version;
        this.lib = LibDirectory.of(module, version);
        this.commands = CommandHelp.all(new Cli(Map.of(), new DefaultLauncher()).commandLine()).stream()
                .filter(command -> !ONLY_IN_IMAGES.contains(command.name()))
                .toList();
    }

    /** Builds the packages. The arguments are the directory of this module and the version. */
    public static void main(String[] args) throws IOException {
        new Packages(Path.of(args[0]), args[1]).build();
    }

    private void build() throws IOException {
        Path target = module.resolve("target");
        FileTree archive = program().addAll(configFiles(), "etc/").addAll(sharedFiles(), "share/");
        for (String unit : UNITS) {
            archive.copy(source("systemd/" + unit), "share/slotkeeper/systemd/" + unit, FileTree.REGULAR_MODE);
        }
        String name = "slotkeeper-" + version;
        try (OutputStream out =
                new GzipCompressorOutputStream(Files.newOutputStream(target.resolve(name + ".tar.gz")))) {
            archive.writeTo(out, name + "/");
        }
        try (OutputStream out = new GzipCompressorOutputStream(
                Files.newOutputStream(target.resolve("slotkeeper-kubernetes-" + version + ".tar.gz")))) {
            forKubernetes().writeTo(out, name + "/");
        }
        FileTree installed = new FileTree()
                .addAll(program(), HOME)
                .link("usr/bin/slotkeeper", "../share/slotkeeper/bin/slotkeeper")
                .addAll(configFiles(), "etc/slotkeeper/")
                .addAll(sharedFiles(), "usr/share/")
                .copy(repository("LICENSE"), "usr/share/doc/slotkeeper/copyright", FileTree.REGULAR_MODE);
        for (String unit : UNITS) {
            installed.copy(source("systemd/" + unit), "lib/systemd/system/" + unit, FileTree.REGULAR_MODE);
        }
        installed.copy(
                source("systemd/slotkeeper.sysusers"), "usr/lib/sysusers.d/slotkeeper.conf", FileTree.REGULAR_MODE);
        installed.writeTo(Files.newOutputStream(target.resolve("debian-data.tar")), "");
    }

    private FileTree program() throws IOException {
        return new FileTree()
                .copy(repository("slotkeeper"), "bin/slotkeeper", FileTree.EXECUTABLE_MODE)
                .addAll(lib.files(), "lib/");
    }

    private FileTree forKubernetes() throws IOException {
        return sbom("k8s", "share/doc/slotkeeper/slotkeeper-kubernetes.cdx.json")
                .addAll(lib.operatorFiles(), "lib/");
    }

    /** Returns a module's SBOM, or no files after an offline build, in which the CycloneDX plugin does not run. */
    private FileTree sbom(String moduleName, String path) throws IOException {
        Path file = repository(moduleName + "/target/bom.json");
        if (Files.notExists(file)) {
            System.err.println("The packages lack " + path + ", which needs an online build.");
            return new FileTree();
        }
        return new FileTree().copy(file, path, FileTree.REGULAR_MODE);
    }

    private String licences() throws IOException {
        StringBuilder text =
                new StringBuilder("The libraries bundled with Slotkeeper, and their licences (SPDX). Their notice files"
                        + " are in the notices folder.\n\n");
        for (Library library : lib.libraries()) {
            text.append(library.group() + ":" + library.artifact() + " " + library.version() + "  " + library.licence()
                    + "\n");
        }
        for (Library library : lib.operatorLibraries()) {
            text.append(library.group() + ":" + library.artifact() + " " + library.version() + "  " + library.licence()
                    + "  (operator only)\n");
        }
        return text.toString();
    }

    private FileTree configFiles() throws IOException {
        return new FileTree()
                .copy(source("etc/coordinator.yaml"), "coordinator.yaml", FileTree.REGULAR_MODE)
                .copy(source("etc/agent.yaml"), "agent.yaml", FileTree.REGULAR_MODE);
    }

    private FileTree sharedFiles() throws IOException {
        FileTree files = new FileTree()
                .add("man/man1/slotkeeper.1", ManualPages.overview(commands, version))
                .add("bash-completion/completions/slotkeeper", Completion.bash(commands))
                .add("zsh/vendor-completions/_slotkeeper", Completion.zsh(commands))
                .add("fish/vendor_completions.d/slotkeeper.fish", Completion.fish(commands))
                .addAll(sbom("dist", "doc/slotkeeper/slotkeeper.cdx.json"), "")
                .add("doc/slotkeeper/licences.txt", licences())
                .copy(repository("LICENSE"), "doc/slotkeeper/LICENSE", FileTree.REGULAR_MODE)
                .copy(repository("NOTICE"), "doc/slotkeeper/NOTICE", FileTree.REGULAR_MODE);
        ServerDropIns.render(Files.readString(source("systemd/server-drop-in.conf")))
                .forEach((name, text) -> files.add("slotkeeper/systemd/" + name, text));
        files.copy(
                source("systemd/drain-before-stop"), "slotkeeper/systemd/drain-before-stop", FileTree.EXECUTABLE_MODE);
        files.copy(repository("dist/haproxy/haproxy.cfg"), "slotkeeper/haproxy/haproxy.cfg", FileTree.REGULAR_MODE);
        for (String name : MONITORING) {
            files.copy(repository("dist/monitoring/" + name), "slotkeeper/monitoring/" + name, FileTree.REGULAR_MODE);
        }
        commands.forEach(
                command -> files.add("man/man1/" + ManualPages.file(command) + ".1", ManualPages.of(command, version)));
        for (Library library : lib.libraries()) {
            library.notices()
                    .forEach((name, text) -> files.add(
                            "doc/slotkeeper/notices/" + library.artifact() + "/" + name, FileTree.REGULAR_MODE, text));
        }
        return files;
    }

    private Path source(String name) {
        return module.resolve("src/main/files").resolve(name);
    }

    private Path repository(String name) {
        return module.resolveSibling(name);
    }
}
