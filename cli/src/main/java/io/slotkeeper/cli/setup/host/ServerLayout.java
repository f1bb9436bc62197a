package io.slotkeeper.cli.setup.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.Namespace;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a server lives on its host.
 *
 * @param unit its systemd unit; empty if it has none
 * @param user the user that it runs as
 * @param inPlace whether it was there before Slotkeeper. {@code install} then neither sets it up nor restarts it
 */
public record ServerLayout(String unit, String configFile, String user, boolean inPlace) {
    private static final Pattern SERVICE =
            Pattern.compile("/system\\.slice/(?:[^/\n]+/)*([^/\n]+\\.service)$", Pattern.MULTILINE);

    /** Returns the layout of Debian's package, or of Red Hat's, which has no template unit. */
    static ServerLayout ofPackage(Machine machine, String server, InventoryNode node) throws IOException {
        String config = "/etc/" + server + "/" + server + (node.isInstance() ? "-" + node.name() : "") + ".conf";
        String unit = server + "-server" + (node.isInstance() ? "@" + node.name() : "") + ".service";
        boolean redHat = !node.isInstance() && !machine.isLoaded(unit) && machine.isLoaded(server + ".service");
        return new ServerLayout(redHat ? server + ".service" : unit, config, server, false);
    }

    /** Returns the layout of a running server, from its reply to {@code INFO}. */
    static ServerLayout ofProcess(Machine machine, ServerReply info) throws IOException {
        Path process = machine.path("/proc/" + info.infoNumber("process_id"));
        Matcher unit = SERVICE.matcher(Files.readString(process.resolve("cgroup")));
        return new ServerLayout(
                unit.find() ? unit.group(1) : "", info.infoField("config_file"), machine.ownerOf(process), true);
    }

    /** Returns the layout that an earlier installation has found, which may be needed to connect to the server. */
    static Optional<ServerLayout> saved(Machine machine, InventoryNode node) throws IOException {
        Path file = machine.path(fileOf(node));
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        JsonNode json = new ObjectMapper().readTree(file.toFile());
        return Optional.of(new ServerLayout(
                json.path("unit").asText(),
                json.path("configFile").asText(),
                json.path("user").asText(),
                true));
    }

    HostFile toFile(InventoryNode node) {
        return HostFile.settings(
                fileOf(node),
                new ObjectMapper()
                        .createObjectNode()
                        .put("unit", unit)
                        .put("configFile", configFile)
                        .put("user", user)
                        .toString(),
                "rw-r--r--");
    }

    private static String fileOf(InventoryNode node) {
        return Namespace.ROOT + "server-" + node.name() + ".json";
    }

    String dropIn(String name) {
        return "/etc/systemd/system/" + unit + ".d/" + name;
    }

    /** Returns the drop-in with the boot guard, which every server has that {@code install} has set up. */
    String bootGuard() {
        return dropIn("slotkeeper.conf");
    }
}
