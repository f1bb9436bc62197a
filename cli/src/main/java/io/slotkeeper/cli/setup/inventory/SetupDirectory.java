package io.slotkeeper.cli.setup.inventory;

import com.fasterxml.jackson.databind.node.TextNode;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The output of {@code setup}: the directories {@code secrets} and {@code bundles}, and the settings for the command line. */
public record SetupDirectory(Path root) {
    public Path bundleOf(Host host) {
        return root.resolve("bundles").resolve(host.name() + ".bundle");
    }

    public Path clientSettings() {
        return root.resolve("client.yaml");
    }

    /** Brings the directory up to date with the inventory, and reports each result as a line. */
    public void update(Inventory inventory, Instant now, Consumer<String> report) throws IOException {
        Secrets secrets = new Secrets(root.resolve("secrets"));
        List<Path> earlier = existingBundles();
        if (!earlier.isEmpty()) {
            requirePermanentSecrets(secrets.directory());
        }
        List<String> issued = secrets.complete(inventory, now);
        report.accept((earlier.isEmpty()
                        ? "The CA, the tokens and the Redis password are in "
                        : "Kept the CA, the tokens and the Redis password in ")
                + secrets.directory() + ". New certificates: " + issued.size() + ".");
        TextFiles.createPrivateDirectory(root.resolve("bundles"));
        for (String directory : List.of("secrets", "bundles")) {
            TextFiles.writePrivate(root.resolve(directory).resolve(".gitignore"), "*\n");
        }
        for (Host host : inventory.hosts()) {
            Map<String, String> own = Bundle.secretNames(inventory, host).stream()
                    .collect(Collectors.toMap(Function.identity(), secrets::read));
            TextFiles.writePrivate(bundleOf(host), new Bundle(inventory, host, own).toJson());
            report.accept(bundleOf(host) + ": " + describe(inventory, host));
        }
        Set<Path> current = inventory.hosts().stream().map(this::bundleOf).collect(Collectors.toSet());
        for (Path file : earlier) {
            if (!current.contains(file)) {
                Files.delete(file);
                report.accept(file + ": deleted, because the host has left the inventory. Its services keep running.");
            }
        }
        writeClientSettings(inventory, secrets.directory().toAbsolutePath().normalize(), report);
    }

    private List<Path> existingBundles() throws IOException {
        List<Path> bundles = new ArrayList<>();
        if (Files.isDirectory(root.resolve("bundles"))) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve("bundles"), "*.bundle")) {
                files.forEach(bundles::add);
            }
        }
        return bundles;
    }

    private void requirePermanentSecrets(Path directory) {
        for (String name : Secrets.PERMANENT) {
            if (Files.notExists(directory.resolve(name))) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        directory.resolve(name)
                                + " is missing, and a new one would not match the hosts that are installed."
                                + " Restore it, or delete " + root.resolve("bundles") + " to create it anyway.");
            }
        }
    }

    private static String describe(Inventory inventory, Host host) {
        List<String> parts = new ArrayList<>(inventory.hasCoordinator(host) ? List.of("coordinator") : List.of());
        inventory
                .nodesOn(host)
                .forEach(node -> parts.add("node " + node.name()
                        + node.group().map(group -> " of " + group).orElse("")));
        return String.join(", ", parts);
    }

    private void writeClientSettings(Inventory inventory, Path secrets, Consumer<String> report) throws IOException {
        String coordinators = "coordinator: "
                + inventory.coordinatorUrls().stream()
                        .map(URI::toString)
                        .sorted()
                        .collect(Collectors.joining(",")) + "\n";
        if (Files.exists(clientSettings())
                && !Files.readString(clientSettings()).contains(coordinators)) {
            report.accept("The coordinators have changed. After the installation, change the Raft group with"
                    + " `slotkeeper coordinator add` and `slotkeeper coordinator remove`.");
        }
        TextFiles.writePrivate(
                clientSettings(),
                coordinators + "api-ca-file: "
                        + new TextNode(secrets.resolve(Bundle.CA).toString()) + "\napi-token-file: "
                        + new TextNode(secrets.resolve(Bundle.ADMIN_TOKEN).toString()) + "\n");
    }
}
