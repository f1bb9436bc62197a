package io.slotkeeper.cli.setup.host;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Changes the passwords and the TLS port of a running server, and saves them in its files.
 *
 * @param former the passwords that the last installation gave the server
 */
record LiveSettings(ServerProbe server, List<String> former) {
    private static final String DEFAULT_USER = "default";

    /** Returns the steps that precede the restart of the agent. */
    List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        List<String> passwords = server.bundle().passwordsOf(server.node());
        if (!passwords.equals(former) && (passwords.size() > 1 || !former.isEmpty()) && !passwords.isEmpty()) {
            changes.add(new Change(
                    "update the passwords of " + server.node().name(), List.of(), () -> setPasswords(passwords)));
        }
        Map<String, String> tls = tls();
        tls.remove("port");
        configure(tls).ifPresent(changes::add);
        return changes;
    }

    /** Returns the steps that close the plaintext port. Coordinators that still use it would take the server for lost. */
    List<Change> finalChanges() {
        if (!tls().containsKey("port")) {
            return List.of();
        }
        return List.of(
                Change.repeated(
                        "wait until the coordinators use the TLS port of "
                                + server.node().name(),
                        this::requireTlsPortKnown),
                configure(Map.of("port", "0")).orElseThrow());
    }

    private void requireTlsPortKnown() throws IOException {
        Bundle bundle = server.bundle();
        JsonNode node = server.machine()
                .request(
                        bundle.inventory().coordinatorUrls(),
                        bundle.secret(Bundle.CA),
                        bundle.secret(Bundle.READ_TOKEN),
                        "GET",
                        "/v1/nodes/" + server.node().name(),
                        "");
        if (node.path("port").asInt() != server.node().activePort()) {
            throw new IOException("they use port " + node.path("port"));
        }
    }

    private Map<String, String> tls() {
        return server.node().access().tlsPort().isPresent() && server.login().isPresent()
                ? ServerTls.missing(
                        server.node(), server.config(), server.bundle().namespace())
                : new LinkedHashMap<>();
    }

    private Optional<Change> configure(Map<String, String> directives) {
        List<String> lines = directives.entrySet().stream()
                .map(entry -> "+ " + entry.getKey() + " " + entry.getValue())
                .toList();
        return Optional.of(new Change("configure " + server.node().name() + " while it runs", lines, () -> {
                    for (Map.Entry<String, String> directive : directives.entrySet()) {
                        server.require("CONFIG", "SET", directive.getKey(), directive.getValue());
                    }
                    server.require("CONFIG", "REWRITE");
                }))
                .filter(change -> !lines.isEmpty());
    }

    /** Passwords that this installation has never had stay valid. */
    private void setPasswords(List<String> passwords) throws IOException {
        String current = passwords.get(0);
        List<String> retired = former.stream()
                .filter(password -> !passwords.contains(password))
                .toList();
        List<String> known = Stream.concat(passwords.stream(), retired.stream()).toList();
        List<String> users = usersWith(known);
        for (String user : users) {
            List<String> command = new ArrayList<>(List.of("ACL", "SETUSER", user));
            // A repeated run would fail to remove a password that is gone, so it is added first.
            known.forEach(password -> command.add("#" + TextFiles.digest(password)));
            retired.forEach(password -> command.add("!" + TextFiles.digest(password)));
            server.require(command.toArray(String[]::new));
        }
        String replicationUser = setting("masteruser");
        if (users.contains(replicationUser.isEmpty() ? DEFAULT_USER : replicationUser)
                && known.contains(setting("masterauth"))) {
            server.require("CONFIG", "SET", "masterauth", current);
        }
        // This setting replaces all passwords of the default user.
        if (users.contains(DEFAULT_USER)
                && retired.contains(setting("requirepass"))
                && digestsOfDefaultUser().size() == 1) {
            server.require("CONFIG", "SET", "requirepass", current);
        }
        if (!setting("aclfile").isEmpty()) {
            server.require("ACL", "SAVE");
        }
        server.require("CONFIG", "REWRITE");
    }

    /** Returns the inventory's user, and the default user if it shares a password, which would otherwise outlive its revocation. */
    private List<String> usersWith(List<String> passwords) throws IOException {
        String user = server.node().access().user().orElse(DEFAULT_USER);
        return user.equals(DEFAULT_USER)
                        || passwords.stream().map(TextFiles::digest).noneMatch(digestsOfDefaultUser()::contains)
                ? List.of(user)
                : List.of(user, DEFAULT_USER);
    }

    private List<String> digestsOfDefaultUser() throws IOException {
        List<ServerReply> fields =
                server.require("ACL", "GETUSER", DEFAULT_USER).elements();
        return IntStream.range(1, fields.size())
                .filter(index -> index % 2 == 1 && fields.get(index - 1).text().equals("passwords"))
                .mapToObj(fields::get)
                .flatMap(digests -> digests.elements().stream())
                .map(ServerReply::text)
                .toList();
    }

    private String setting(String name) throws IOException {
        return server.require("CONFIG", "GET", name).configValue();
    }
}
