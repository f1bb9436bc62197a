package io.slotkeeper.cli.setup.host;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operating system of a host, as far as the installation needs it. Tests use a fake. */
public interface Machine {
    /** Returns the file for an absolute path. */
    Path path(String absolute);

    boolean isRoot();

    String ownerOf(Path file) throws IOException;

    /** Gives a file to a user and to the group of the same name if there is one. */
    void setOwner(Path file, String user) throws IOException;

    /** Returns whether the name resolves to an address of this host that is not a loopback address. */
    boolean hasAddress(String address);

    /** Returns whether a port of this host accepts connections. Binding it instead could take it from a service that is starting. */
    boolean isListening(String address, int port);

    /**
     * Runs a program, and returns its output.
     *
     * @throws IOException with the output, if the exit code is not 0
     */
    String run(String... command) throws IOException;

    /** Sends one command to a server. The reply may be an error. */
    ServerReply ask(Target target, String... command) throws IOException;

    /**
     * Sends a request to the first of the coordinators that answers.
     *
     * @param authorities the trusted CA certificates
     * @param body empty unless the method is {@code POST}
     */
    JsonNode request(List<URI> coordinators, String authorities, String token, String method, String path, String body)
            throws IOException;

    /**
     * A port of a server, and how to log in there.
     *
     * @param tls the TLS files by the names of their directives; empty for plaintext
     */
    record Target(NodeAddress address, RedisAccess login, Map<String, String> tls) {}

    /** Runs {@code config check} for a server command, and returns the mistake that it has found. */
    Optional<String> checkSettings(String command, String file, Map<String, String> environment);

    default String property(String unit, String name) throws IOException {
        return run("systemctl", "show", "--value", "--property", name, unit).strip();
    }

    default boolean isLoaded(String unit) throws IOException {
        return property(unit, "LoadState").equals("loaded");
    }

    default boolean isEnabled(String unit) throws IOException {
        return property(unit, "UnitFileState").equals("enabled");
    }

    /** Returns whether a unit has a process. A unit that waits for its next restart has none. */
    default boolean isRunning(String unit) throws IOException {
        return !property(unit, "MainPID").matches("0?");
    }
}
