package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A running Redis or Valkey Sentinel. Methods block, and throw {@link CommandFailure} if it refuses or is down. */
record Sentinel(NodeAddress address, NodeAccess access) {

    /** Returns the ID of the process, which reveals that two addresses lead to the same Sentinel. */
    String runId() {
        ServerReply info = require("INFO", "server");
        if (!info.infoField("redis_mode").equals("sentinel")
                && !info.infoField("server_mode").equals("sentinel")) {
            throw CommandFailure.failed(
                    address() + " is not a Sentinel. Give the address of one, usually with port 26379.");
        }
        return info.infoField("run_id");
    }

    /** Checks that this login may remove and add groups. Both commands are invalid, so nothing changes. */
    void requireAdministrator() {
        String unused = "slotkeeper-check-" + UUID.randomUUID();
        requireError("No such master", "SENTINEL", "REMOVE", unused);
        requireError("No such master", "SENTINEL", "SET", unused, "quorum", "1");
        requireError("Quorum must be", "SENTINEL", "MONITOR", unused, "127.0.0.1", "1", "0");
    }

    List<SentinelEntry> groups() {
        return entries("SENTINEL", "MASTERS");
    }

    Optional<SentinelEntry> group(String name) {
        return groups().stream().filter(group -> group.name().equals(name)).findFirst();
    }

    /** Returns the other Sentinels that this one has ever seen in the group. */
    List<NodeAddress> peers(String group) {
        return entries("SENTINEL", "SENTINELS", group).stream()
                .map(SentinelEntry::address)
                .toList();
    }

    List<NodeAddress> replicas(String group) {
        return entries("SENTINEL", "REPLICAS", group).stream()
                .map(SentinelEntry::address)
                .toList();
    }

    List<SentinelClient> clients() {
        return SentinelClient.parse(require("CLIENT", "LIST").text(), address().toString());
    }

    void remove(String group) {
        require("SENTINEL", "REMOVE", group);
    }

    /** Adds a group. A Sentinel without {@code resolve-hostnames} gets the primary's IP address instead of its name. */
    void monitor(String group, NodeAddress primary, int quorum) {
        String[] command = {
            "SENTINEL", "MONITOR", group, primary.host(), Integer.toString(primary.port()), Integer.toString(quorum)
        };
        ServerReply reply = ask(command);
        if (reply.isError() && reply.text().contains("Invalid IP address")) {
            command[3] = Addresses.resolve(primary).stream().findFirst().orElse(primary.host());
            reply = ask(command);
        }
        if (reply.isError()) {
            throw refusal(command, reply);
        }
    }

    /** Changes a setting. The value may be a password, which a Sentinel's error replies do not quote. */
    void set(String group, String setting, String value) {
        require("SENTINEL", "SET", group, setting, value);
    }

    private List<SentinelEntry> entries(String... command) {
        return require(command).elements().stream().map(SentinelEntry::of).toList();
    }

    private void requireError(String expected, String... command) {
        ServerReply reply = ask(command);
        if (!reply.text().contains(expected)) {
            throw refusal(command, reply);
        }
    }

    private ServerReply require(String... command) {
        ServerReply reply = ask(command);
        if (reply.isError()) {
            throw refusal(command, reply);
        }
        return reply;
    }

    private ServerReply ask(String... command) {
        try {
            return new CommandEndpoint(address, access).ask(command);
        } catch (IOException e) {
            throw new UnreachableException(
                    this + " cannot be reached (" + CommandEndpoint.printable(e.toString()) + ").", e);
        }
    }

    private CommandFailure refusal(String[] command, ServerReply reply) {
        String error = CommandEndpoint.printable(reply.text()).replaceFirst("\\.$", "");
        if (CommandEndpoint.refusesLogin(reply)) {
            return CommandFailure.failed(
                    this + " refuses the login: " + error + ". Give its password with --sentinel-password-file"
                            + " or SLOTKEEPER_SENTINEL_PASSWORD, and an ACL user with --sentinel-user.");
        }
        return CommandFailure.failed(this + " refuses " + command[0] + " " + command[1] + ": " + error + ".");
    }

    @Override
    public String toString() {
        return "Sentinel " + address();
    }

    /** Thrown if a Sentinel does not answer. */
    static final class UnreachableException extends CommandFailure {
        private static final long serialVersionUID = 1L;

        UnreachableException(String message, IOException cause) {
            super(ExitCode.FAILED, message, cause);
        }
    }

    /**
     * A connection of an application to a Sentinel.
     *
     * @param address the client's address
     * @param name the name that the client has set; may be empty
     * @param library the client library, which Redis 7.2 and later report; may be empty
     * @param sentinel the address of the Sentinel
     */
    record SentinelClient(String address, String name, String library, String sentinel) {
        /** Returns the connections in a {@code CLIENT LIST} reply, except those of Sentinels and of this command. */
        static List<SentinelClient> parse(String clientList, String sentinel) {
            return clientList
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> new SentinelClient(
                            field(line, "addr"), field(line, "name"), field(line, "lib-name"), sentinel))
                    .filter(client -> !client.name.equals(CommandEndpoint.CLIENT_NAME)
                            && !client.name.matches("sentinel-\\p{XDigit}{8}-(cmd|pubsub)"))
                    .toList();
        }

        private static String field(String line, String name) {
            return Arrays.stream(line.split(" ", -1))
                    .filter(field -> field.startsWith(name + "="))
                    .map(field -> CommandEndpoint.printable(field.substring(name.length() + 1)))
                    .findFirst()
                    .orElse("");
        }
    }
}
