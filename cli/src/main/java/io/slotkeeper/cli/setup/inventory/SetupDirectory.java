package io.slotkeeper.cli.setup.inventory;

import com.fasterxml.jackson.databind.node.TextNode;
import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The output of {@code setup}: the directories {@code secrets} and {@code bundles}, and the settings for the command line. */
public record SetupDirectory(Path root) {
    private static final int MAX_LISTED_NODES = 6;

    /** Returns the directory itself, or else the one that is named after this inventory. */
    public static SetupDirectory of(Path path) {
        String name = String.valueOf(path.getFileName());
        if (Files.isDirectory(path)) {
            return new SetupDirectory(path);
        }
        if (name.lastIndexOf('.') < 1) {
            throw new CommandFailure(
                    ExitCode.USAGE, path + " is no directory, and has no extension to name one after.");
        }
        return new SetupDirectory(path.resolveSibling(name.substring(0, name.lastIndexOf('.'))));
    }

    public Secrets secrets() {
        return new Secrets(root.resolve("secrets"));
    }

    /** Returns the inventory as the last {@code setup} has read it. */
    public Inventory inventory() {
        return existingBundles().stream()
                .findFirst()
                .map(file -> Bundle.read(file).inventory())
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, root + " has no bundles. Name a directory of `slotkeeper setup`."));
    }

    /** Returns a client with the admin token. */
    public CoordinatorClient client() {
        List<URI> urls = inventory().coordinatorUrls();
        Path files = secrets().directory();
        return new CoordinatorClient(
                urls, ClientAccess.read(files.resolve(Bundle.ADMIN_TOKEN), null, files.resolve(Bundle.CA), urls));
    }

    public Path bundleOf(Host host) {
        return root.resolve("bundles").resolve(host.name() + ".bundle");
    }

    public Path clientSettings() {
        return root.resolve("client.yaml");
    }

    /** Brings the directory up to date with the inventory, and reports each result as a line. */
    public void update(Inventory inventory, Instant now, Consumer<String> report) throws IOException {
        Secrets secrets = secrets();
        List<Path> earlier = existingBundles();
        if (!earlier.isEmpty()) {
            Inventory before = inventory();
            requireSecrets(before, inventory);
            revokeTokens(before, inventory, report);
        }
        List<String> issued = secrets.complete(inventory, now);
        report.accept((earlier.isEmpty()
                        ? "The CA, the tokens and the passwords are in "
                        : "Kept the CA, the tokens and the passwords in ")
                + secrets.directory() + ". New certificates: " + issued.size() + ".");
        TextFiles.createPrivateDirectory(root.resolve("bundles"));
        for (String directory : List.of("secrets", "bundles")) {
            TextFiles.writePrivate(root.resolve(directory).resolve(".gitignore"), "*\n");
        }
        Map<Host, Map<String, String>> own = new LinkedHashMap<>();
        inventory.hosts().forEach(host -> own.put(host, secrets.readAll(Bundle.secretNames(inventory, host, true))));
        List<String> revisions = secrets.revisions(inventory.text() + own.values());
        List<String> former = secrets.formerCoordinators(inventory);
        for (Host host : inventory.hosts()) {
            TextFiles.writePrivate(
                    bundleOf(host), new Bundle(inventory, host, own.get(host), revisions, former).toJson());
            report.accept(bundleOf(host) + ": " + describe(inventory, host));
        }
        Set<Path> current = inventory.hosts().stream().map(this::bundleOf).collect(Collectors.toSet());
        for (Path file : earlier) {
            if (!current.contains(file)) {
                Files.delete(file);
                report.accept(file + ": deleted, because the host has left the inventory. Its services keep running.");
            }
        }
        writeClientSettings(inventory, secrets.directory().toAbsolutePath().normalize());
    }

    private List<Path> existingBundles() {
        try {
            Path bundles = root.resolve("bundles");
            return new Secrets(bundles)
                    .endingWith(".bundle").stream().map(bundles::resolve).toList();
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot read " + root + " (" + e + ").", e);
        }
    }

    /** The hosts depend on these files, so no later run may replace one. */
    private void requireSecrets(Inventory before, Inventory after) {
        List<String> names = new ArrayList<>(List.of(Bundle.CA, "ca.key", Bundle.ADMIN_TOKEN, Bundle.READ_TOKEN));
        before.passwordFiles().stream().filter(after.passwordFiles()::contains).forEach(names::add);
        for (String name : names) {
            if (!secrets().has(name)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        secrets().directory().resolve(name)
                                + " is missing, and a new one would not match the hosts that are installed."
                                + " Restore it, or delete " + root.resolve("bundles") + " to create it anyway.");
            }
        }
    }

    /** A token that returns to the inventory gets a new value. */
    private void revokeTokens(Inventory before, Inventory after, Consumer<String> report) throws IOException {
        for (Inventory.Token token : before.tokens()) {
            if (after.tokens().stream().noneMatch(kept -> kept.name().equals(token.name()))) {
                for (String suffix : List.of("", Secrets.NEXT, Secrets.PREVIOUS)) {
                    secrets().delete(token.file() + suffix);
                }
                report.accept(
                        "Deleted " + token.file() + ". It stays valid until the coordinators' hosts are installed.");
            }
        }
    }

    private static String describe(Inventory inventory, Host host) {
        List<String> parts = new ArrayList<>(inventory.hasCoordinator(host) ? List.of("coordinator") : List.of());
        List<InventoryNode> nodes = inventory.nodesOn(host);
        if (nodes.size() > MAX_LISTED_NODES) {
            parts.add(nodes.size() + " nodes");
        } else {
            nodes.forEach(node -> parts.add("node " + node.name()
                    + node.group().map(group -> " of " + group).orElse("")));
        }
        return String.join(", ", parts);
    }

    private void writeClientSettings(Inventory inventory, Path secrets) throws IOException {
        String coordinators = "coordinator: "
                + inventory.coordinatorUrls().stream()
                        .map(URI::toString)
                        .sorted()
                        .collect(Collectors.joining(",")) + "\n";
        TextFiles.writePrivate(
                clientSettings(),
                coordinators + "api-ca-file: "
                        + new TextNode(secrets.resolve(Bundle.CA).toString()) + "\napi-token-file: "
                        + new TextNode(secrets.resolve(Bundle.ADMIN_TOKEN).toString()) + "\n");
    }
}
