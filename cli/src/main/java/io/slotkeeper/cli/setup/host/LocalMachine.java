package io.slotkeeper.cli.setup.host;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.command.ClientTls;
import io.slotkeeper.cli.process.DefaultLauncher;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.procedures.sentinel.CommandEndpoint;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.annotation.Target;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** The host on which this process runs. */
public final class LocalMachine implements Machine {
    private static final int TIMEOUT_MILLIS = 3000;
    private static final int SAVE_TIMEOUT_MILLIS = 3_600_000;
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(45);

    @Override
    public Path path(String absolute) {
        return Path.of(absolute);
    }

    @Override
    public boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    @Override
    public String ownerOf(Path file) throws IOException {
        return Files.getOwner(file).getName();
    }

    @Override
    public void setOwner(Path file, String user) throws IOException {
        UserPrincipalLookupService users = file.getFileSystem().getUserPrincipalLookupService();
        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        view.setOwner(users.lookupPrincipalByName(user));
        try {
            view.setGroup(users.lookupPrincipalByGroupName(user));
        } catch (UserPrincipalNotFoundException e) {
            // The file keeps the group root.
        }
    }

    @Override
    public boolean hasAddress(String address) {
        try {
            InetAddress resolved = InetAddress.getByName(address);
            return !resolved.isLoopbackAddress() && NetworkInterface.getByInetAddress(resolved) != null;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean isListening(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public String run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new IOException("`" + String.join(" ", command) + "` failed: " + output.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + command[0] + " was running");
        }
        return output;
    }

    @Override
    public ServerReply ask(Target target, String... command) throws IOException {
        Function<String, Path> file = name -> path(target.tls().get(name));
        try {
            Optional<SSLContext> tls = target.tls().isEmpty()
                    ? Optional.empty()
                    : Optional.of(ClientTls.context(
                            target.address().toString(),
                            file.apply(ServerTls.CA),
                            file.apply(ServerTls.CERTIFICATE),
                            file.apply(ServerTls.KEY)));
            return new CommandEndpoint(target.address(), new NodeAccess(target.login(), tls, false))
                    .ask(command[0].equals("SAVE") ? SAVE_TIMEOUT_MILLIS : TIMEOUT_MILLIS, command);
        } catch (CommandFailure e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public JsonNode request(
            List<URI> coordinators, String authorities, String token, String method, String path, String body)
            throws IOException {
        Path caFile = Files.createTempFile("slotkeeper-", ".crt");
        try {
            CoordinatorClient client = new CoordinatorClient(
                    coordinators, ClientAccess.read(null, token, Files.writeString(caFile, authorities), coordinators));
            return Json.parse(
                    switch (method) {
                        case "POST" -> client.post(path, body, CHANGE_TIMEOUT);
                        case "DELETE" -> client.delete(path, CHANGE_TIMEOUT);
                        default -> client.get(path);
                    });
        } catch (CommandFailure e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            Files.delete(caFile);
        }
    }

    @Override
    public Optional<String> checkSettings(String command, String file, Map<String, String> environment) {
        StringWriter errors = new StringWriter();
        Cli cli = new Cli(environment, new DefaultLauncher());
        cli.commandLine().setOut(new PrintWriter(Writer.nullWriter())).setErr(new PrintWriter(errors));
        return cli.execute("config", "check", "--for", command, file) == 0
                ? Optional.empty()
                : Optional.of(errors.toString().strip());
    }
}
