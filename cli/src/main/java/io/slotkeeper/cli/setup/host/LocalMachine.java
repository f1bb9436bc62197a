package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.process.ValidatingLauncher;
import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.Map;
import java.util.Optional;

/** The host on which this process runs. */
public final class LocalMachine implements Machine {
    private static final int TIMEOUT_MILLIS = 3000;
    private static final int SAVE_TIMEOUT_MILLIS = 3_600_000;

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
        view.setGroup(users.lookupPrincipalByGroupName(user));
        view.setOwner(users.lookupPrincipalByName(user));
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
    public ServerReply ask(String address, int port, Optional<String> password, String... command) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
            RespReader replies = new RespReader(new BufferedInputStream(socket.getInputStream()), address + ":" + port);
            if (password.isPresent()) {
                socket.getOutputStream()
                        .write(new RespWriter().command("AUTH", password.get()).toArray());
                // If the login fails, the command fails too. The reply to AUTH may quote the password.
                replies.read();
            }
            socket.setSoTimeout(command[0].equals("SAVE") ? SAVE_TIMEOUT_MILLIS : TIMEOUT_MILLIS);
            socket.getOutputStream().write(new RespWriter().command(command).toArray());
            return replies.read();
        }
    }

    @Override
    public Optional<String> checkSettings(String command, String file, Map<String, String> environment) {
        StringWriter errors = new StringWriter();
        Cli cli = new Cli(environment, new ValidatingLauncher());
        cli.commandLine().setOut(new PrintWriter(Writer.nullWriter())).setErr(new PrintWriter(errors));
        return cli.execute("config", "check", "--for", command, file) == 0
                ? Optional.empty()
                : Optional.of(errors.toString().strip());
    }
}
