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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;

/**
 * Builds the distribution packages at the end of the build.
 *
 * <ul>
 *   <li>{@code slotkeeper-VERSION.tar.gz}: bin, lib, etc and share, to unpack anywhere.
 *   <li>{@code slotkeeper_VERSION_all.deb}: the same program without the embedded server under /usr/share/slotkeeper,
 *       with systemd units, configuration files, manual pages and shell completion in their standard locations. This
 *       class writes the contents to debian-data.tar, and jdeb packs them.
 *   <li>{@code slotkeeper-VERSION-1.noarch.rpm}: the same for RPM. This class writes the files and scriptlets to the
 *       directory rpm, and the RPM builder plugin packs them. The POM sets their modes and adds the links.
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

    private static final List<String> UNITS = List.of(
            "slotkeeper-coordinator.service",
            "slotkeeper-host-agent.service",
            "slotkeeper-agent@.service",
            "slotkeeper-agents.target");

    private static final String TRAINING_TIMER = "slotkeeper-build-cds.timer";
    /** These units build the CDS archives after an installation, so that the package manager does not wait for them. */
    private static final List<String> TRAINING_UNITS = List.of("slotkeeper-build-cds.service", TRAINING_TIMER);

    private static final String DEBIAN_UNITS = "lib/systemd/system/";
    private static final String DEBIAN_ZSH = "zsh/vendor-completions/";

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
        FileTree archive = program(lib).addAll(configFiles(), "etc/").addAll(sharedFiles(lib, DEBIAN_ZSH), "share/");
        archive.copyProgram(source("sbin/slotkeeper-hand-back"), "bin/slotkeeper-hand-back");
        for (String unit : UNITS) {
            archive.copy(source("systemd/" + unit), "share/slotkeeper/systemd/" + unit);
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
        installed(DEBIAN_UNITS, DEBIAN_ZSH)
                .link("usr/bin/slotkeeper", "../share/slotkeeper/bin/slotkeeper")
                .link(DEBIAN_UNITS + "timers.target.wants/" + TRAINING_TIMER, "../" + TRAINING_TIMER)
                .copy(repository("LICENSE"), "usr/share/doc/slotkeeper/copyright")
                .writeTo(Files.newOutputStream(target.resolve("debian-data.tar")), "");
        new FileTree()
                .addAll(installed("usr/lib/systemd/system/", "zsh/site-functions/"), "root/")
                .addAll(RpmScriptlets.from(source("debian")), "scriptlets/")
                .replace(target.resolve("rpm"));
    }

    /** Returns the regular files of the Debian and RPM packages, given the directories in which they differ. */
    private FileTree installed(String unitDirectory, String zshDirectory) throws IOException {
        LibDirectory production = lib.withoutEmbeddedServer();
        FileTree files = new FileTree()
                .addAll(program(production), HOME)
                .addAll(configFiles(), "etc/slotkeeper/")
                .addAll(sharedFiles(production, zshDirectory), "usr/share/")
                .copyProgram(source("systemd/build-cds"), HOME + "systemd/build-cds")
                .copyProgram(source("sbin/slotkeeper-hand-back"), "usr/sbin/slotkeeper-hand-back")
                .copy(source("systemd/slotkeeper.sysusers"), "usr/lib/sysusers.d/slotkeeper.conf");
        for (String unit :
                Stream.concat(UNITS.stream(), TRAINING_UNITS.stream()).toList()) {
            files.copy(source("systemd/" + unit), unitDirectory + unit);
        }
        for (String service : List.of("slotkeeper-coordinator", "slotkeeper-host-agent")) {
            files.add(
                    unitDirectory + service + "@.service",
                    forNamedInstallations(Files.readString(source("systemd/" + service + ".service"))));
        }
        return files;
    }

    /** Turns a unit into a template whose instance is the name of an installation. The servers' drop-ins know only the target. */
    private static String forNamedInstallations(String unit) {
        return unit.replace("--config /etc/slotkeeper/", "--config /etc/slotkeeper/installations/%i/")
                .replaceFirst("Description=.*", "$0 of %i\nBefore=slotkeeper-agents.target");
    }

    private FileTree program(LibDirectory shipped) throws IOException {
        return new FileTree()
                .copyProgram(repository("slotkeeper"), "bin/slotkeeper")
                .addAll(shipped.files(), "lib/");
    }

    private FileTree forKubernetes() throws IOException {
        List<Library> all = Stream.concat(lib.libraries().stream(), lib.operatorLibraries().stream())
                .toList();
        return sbom("k8s", "share/doc/slotkeeper/slotkeeper-kubernetes.cdx.json", all)
                .addAll(lib.operatorFiles(), "lib/");
    }

    /** Returns a module's SBOM, or no files after an offline build, in which the CycloneDX plugin does not run. */
    private FileTree sbom(String moduleName, String path, List<Library> shipped) throws IOException {
        Path file = repository(moduleName + "/target/bom.json");
        if (Files.notExists(file)) {
            System.err.println("The packages lack " + path + ", which needs an online build.");
            return new FileTree();
        }
        return new FileTree().add(path, Sbom.describe(Files.readString(file), shipped));
    }

    private static String licences(LibDirectory lib) throws IOException {
        StringBuilder text =
                new StringBuilder("The libraries bundled with Slotkeeper, and their licences (SPDX). Their notice files"
                        + " are in the notices folder.\n\n");
        for (Library library : Stream.concat(lib.libraries().stream(), lib.operatorLibraries().stream())
                .toList()) {
            text.append(library.group() + ":" + library.artifact() + " " + library.version() + "  " + library.licence()
                    + (lib.libraries().contains(library) ? "\n" : "  (operator only)\n"));
        }
        return text.toString();
    }

    /**
     * Returns the conffiles. They must stay as released: if two versions ship different files and the user has edited
     * one, dpkg asks which to keep, and fails without a terminal.
     */
    private FileTree configFiles() throws IOException {
        return new FileTree()
                .copy(source("etc/coordinator.yaml"), "coordinator.yaml")
                .copy(source("etc/agent.yaml"), "agent.yaml");
    }

    private FileTree sharedFiles(LibDirectory shipped, String zshDirectory) throws IOException {
        FileTree files = new FileTree()
                .add("man/man1/slotkeeper.1", ManualPages.overview(commands, version))
                .add("bash-completion/completions/slotkeeper", Completion.bash(commands))
                .add(zshDirectory + "_slotkeeper", Completion.zsh(commands))
                .add("fish/vendor_completions.d/slotkeeper.fish", Completion.fish(commands))
                .addAll(sbom("dist", "doc/slotkeeper/slotkeeper.cdx.json", shipped.libraries()), "")
                .add("doc/slotkeeper/licences.txt", licences(shipped))
                .copy(repository("LICENSE"), "doc/slotkeeper/LICENSE")
                .copy(repository("NOTICE"), "doc/slotkeeper/NOTICE");
        serverDropIns(Files.readString(source("systemd/server-drop-in.conf")))
                .forEach((name, text) -> files.add("slotkeeper/systemd/" + name, text));
        files.copyProgram(source("systemd/drain-before-stop"), "slotkeeper/systemd/drain-before-stop");
        files.copyProgram(source("hooks/virtual-address"), "slotkeeper/hooks/virtual-address");
        files.copy(source("systemd/virtual-address.conf"), "slotkeeper/systemd/virtual-address.conf");
        files.copy(repository("deploy/haproxy/haproxy.cfg"), "slotkeeper/haproxy/haproxy.cfg");
        for (String name : MONITORING) {
            files.copy(repository("deploy/monitoring/" + name), "slotkeeper/monitoring/" + name);
        }
        commands.forEach(
                command -> files.add("man/man1/" + ManualPages.file(command) + ".1", ManualPages.of(command, version)));
        for (Library library : shipped.libraries()) {
            library.notices()
                    .forEach((name, text) ->
                            files.add("doc/slotkeeper/notices/" + library.artifact() + "/" + name, text));
        }
        return files;
    }

    private Path source(String name) {
        return module.resolve("src/main/files").resolve(name);
    }

    private Path repository(String name) {
        return module.resolveSibling(name);
    }

    /**
     * Returns the systemd drop-ins for Debian's server units, by file name. A drop-in can only replace {@code ExecStart} as a whole, so each
     * unit needs its own.
     */
    static SortedMap<String, String> serverDropIns(String template) {
        SortedMap<String, String> files = new TreeMap<>();
        for (String server : List.of("redis", "valkey")) {
            String unit = server + "-server";
            String start = "/usr/bin/" + unit + " /etc/" + server + "/" + server;
            files.put(unit + ".conf", fill(template, unit, unit, start + ".conf"));
            files.put(unit + "@.conf", fill(template, unit + "@", unit + "@NAME", start + "-%i.conf"));
        }
        return files;
    }

    private static String fill(String template, String unit, String instance, String start) {
        return template.replace("@UNIT@", unit).replace("@INSTANCE@", instance).replace("@START@", start);
    }
}
