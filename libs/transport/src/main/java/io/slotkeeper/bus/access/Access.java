package io.slotkeeper.bus.access;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TCPSSLOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guards the interfaces as its files say, and follows them when they are replaced. Files that cannot be used any more are
 * logged, and what they said before stays. Thread-safe.
 */
public final class Access {
    private static final Logger LOG = LoggerFactory.getLogger(Access.class);
    private static final long LOOK_MILLIS = 2000;

    private final Vertx vertx;
    private final AccessOptions options;
    private Optional<ServedIdentity> identity = Optional.empty();
    private volatile Optional<AccessTokens> tokens = Optional.empty();
    private volatile Optional<AccessPasswords> passwords = Optional.empty();
    /** When the files were last changed; touched by one worker at a time. */
    private List<FileTime> changed = List.of();

    private volatile String problem = "";
    private long timer = -1;

    private Access(Vertx vertx, AccessOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** Reads the files. Fails with a sentence for the user when one is missing or wrong. */
    public static Future<Access> open(Vertx vertx, AccessOptions options) {
        Access access = new Access(vertx, options);
        if (access.files().isEmpty()) {
            return Future.succeededFuture(access);
        }
        return vertx.executeBlocking(() -> {
                    access.changed = access.times();
                    access.read();
                    return access;
                })
                .onSuccess(ready -> access.timer = vertx.setPeriodic(LOOK_MILLIS, tick -> access.look()));
    }

    private List<Path> files() {
        List<Path> files = new ArrayList<>(options.tokens().stream().toList());
        files.addAll(options.passwords().stream().toList());
        options.identity().ifPresent(own -> files.addAll(List.of(own.certificate(), own.key())));
        return files;
    }

    private List<FileTime> times() throws IOException {
        List<FileTime> times = new ArrayList<>();
        for (Path file : files()) {
            times.add(Files.getLastModifiedTime(file));
            if (Files.isDirectory(file)) {
                for (Path inside : AccessPasswords.files(file)) {
                    times.add(Files.getLastModifiedTime(inside));
                }
            }
        }
        return times;
    }

    /** The tokens first: one that was taken away must not count because a certificate is broken. */
    private void read() throws Exception {
        if (options.tokens().isPresent()) {
            tokens = Optional.of(AccessTokens.read(options.tokens().get()));
        }
        if (options.passwords().isPresent()) {
            passwords = Optional.of(AccessPasswords.read(options.passwords().get()));
        }
        if (options.identity().isPresent()) {
            AccessOptions.Identity files = options.identity().get();
            var keys = PemPair.read(files.certificate(), files.key()).keys();
            if (identity.isPresent()) {
                identity.get().replace(keys);
            } else {
                identity = Optional.of(new ServedIdentity(keys));
            }
        }
    }

    private void look() {
        vertx.executeBlocking(() -> {
                    List<FileTime> now = times();
                    if (!now.equals(changed)) {
                        read();
                        changed = now;
                        problem = "";
                        LOG.info("{} were read again.", files());
                    }
                    return null;
                })
                .onFailure(this::keep);
    }

    /** Tried again at the next look; told once. */
    private void keep(Throwable failure) {
        if (!failure.toString().equals(problem)) {
            problem = failure.toString();
            LOG.warn("What guards the API cannot be read again, and stays as it was: {}", problem);
        }
    }

    /** Whether tokens are asked for. */
    public boolean isGuarded() {
        return options.tokens().isPresent();
    }

    /** Whether servers speak TLS. */
    public boolean isEncrypted() {
        return options.identity().isPresent();
    }

    /** Whether whoever shows this may do what needs the role. */
    public Verdict check(Optional<String> authorization, Role needed) {
        if (tokens.isEmpty()) {
            return Verdict.ALLOWED;
        }
        Optional<Role> role = authorization.flatMap(Access::bearer).flatMap(tokens.get()::roleOf);
        if (needed == Role.READ && tokens.get().mayAnybodyRead()) {
            return Verdict.ALLOWED;
        }
        if (role.isEmpty()) {
            return Verdict.UNKNOWN;
        }
        return role.get().includes(needed) ? Verdict.ALLOWED : Verdict.NOT_ENOUGH;
    }

    /** Whether clients that speak the Redis protocol have to show a password. */
    public boolean asksForPassword() {
        return passwords.isPresent()
                || tokens.filter(known -> !known.mayAnybodyRead()).isPresent();
    }

    /** Whether such a client may read: it shows one of the passwords or, where there are none, a token. */
    public boolean admits(String password) {
        return passwords
                .map(known -> known.contain(password))
                .orElseGet(
                        () -> tokens.isEmpty() || tokens.get().roleOf(password).isPresent());
    }

    private static Optional<String> bearer(String authorization) {
        String scheme = "Bearer ";
        return authorization.regionMatches(true, 0, scheme, 0, scheme.length())
                ? Optional.of(authorization.substring(scheme.length()).strip())
                : Optional.empty();
    }

    /** What becomes of a request. */
    public enum Verdict {
        ALLOWED,
        /** No token, or none that is accepted. */
        UNKNOWN,
        /** The token is accepted, but not for this. */
        NOT_ENOUGH
    }

    /** Has a server speak TLS, if there is a certificate. */
    public void secure(TCPSSLOptions server) {
        identity.ifPresent(own ->
                server.setSsl(true).setSslEngineOptions(new TlsEngine()).setKeyCertOptions(KeyCertOptions.wrap(own)));
    }

    /** Stops looking at the files. */
    public void close() {
        vertx.cancelTimer(timer);
    }
}
