package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.setup.inventory.Namespace;
import io.slotkeeper.cli.setup.inventory.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The digests of the files as {@code install} has left them. They tell a change on the host from a change of the bundle. */
final class InstalledFiles {
    private final Machine machine;
    private final String digestFile;
    private final Map<String, String> digests = new TreeMap<>();

    /** Renders the files of a bundle. */
    interface Renderer {
        Collection<HostFile> files() throws IOException;
    }

    /** @param installed the files of the installed bundle, for a host that 0.4.0 has installed without digests */
    InstalledFiles(Machine machine, Namespace namespace, Renderer installed) throws IOException {
        this.digestFile = namespace.file("installed.sha256");
        this.machine = machine;
        if (Files.exists(machine.path(digestFile))) {
            Files.readAllLines(machine.path(digestFile)).stream()
                    .map(line -> line.split(" +", 2))
                    .filter(words -> words.length == 2)
                    .forEach(words -> digests.put(words[1], words[0]));
        } else {
            installed.files().forEach(file -> digests.put(file.path(), TextFiles.digest(file.content())));
        }
    }

    /** Returns whether writing the file would undo an edit or a deletion on the host. */
    boolean isChangedOnHost(HostFile wanted) throws IOException {
        return digests.containsKey(wanted.path())
                && !wanted.hasContent(machine)
                && !wanted.current(machine).map(TextFiles::digest).equals(Optional.of(digests.get(wanted.path())));
    }

    /** Returns the files that are no longer needed. A server may still use a certificate, and two YAML files are the package's. */
    List<String> obsolete(Collection<HostFile> wanted) {
        return digests.keySet().stream()
                .filter(path -> !path.matches(".*\\.(crt|key)|" + Namespace.ROOT + "(agent|coordinator)\\.yaml")
                        && wanted.stream().noneMatch(file -> file.path().equals(path)))
                .toList();
    }

    /** Records files that have their wanted content now. */
    void record(Collection<HostFile> files) throws IOException {
        files.forEach(file -> digests.put(file.path(), TextFiles.digest(file.content())));
        String text = digests.entrySet().stream()
                .map(entry -> entry.getValue() + "  " + entry.getKey())
                .collect(Collectors.joining("\n"));
        HostFile.secret(digestFile, text, "root").write(machine);
    }

    void delete(String path) throws IOException {
        Files.deleteIfExists(machine.path(path));
        digests.remove(path);
        record(List.of());
    }
}
