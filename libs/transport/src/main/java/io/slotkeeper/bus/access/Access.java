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
 * Provides authentication and TLS for the coordinator's client interfaces, based on the token, password and certificate
 * files. Thread-safe.
 *
 * <p>The files are reloaded when they change. If a reload fails, the error is logged and the previous contents stay in
 * effect.
 */
public final class Access {
    private static final Logger LOG = LoggerFactory.getLogger(Access.class);
    private static final long RELOAD_INTERVAL_MILLIS = 2000;

    private final Vertx vertx;
    private final AccessOptions options;
    private final ReloadableKeyManager keys = new ReloadableKeyManager();
    private volatile Optional<AccessTokens> tokens = Optional.empty();
    private volatile Optional<AccessPasswords> passwords = Optional.empty();
    /** The modification times of the files at the last load. Only one worker thread accesses this field at a time. */
    private List<FileTime> loadedTimes = List.of();

    private volatile String lastProblem = "";
    private long timer = -1;

    private Access(Vertx vertx, AccessOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** Loads the files. If one is missing or invalid, the future fails with a message for the user. */
    public static Future<Access> open(Vertx vertx, AccessOptions options) {
        Access access = new Access(vertx, options);
        if (access.files().isEmpty()) {
            return Future.succeededFuture(access);
        }
        return vertx.executeBlocking(() -> {
                    access.loadedTimes = modificationTimes(access.files());
                    access.read();
                    return access;
                })
                .onSuccess(ready ->
                        access.timer = vertx.setPeriodic(RELOAD_INTERVAL_MILLIS, tick -> access.reloadIfChanged()));
    }

    private List<Path> files() {
        List<Path> files = new ArrayList<>(options.tokens().stream().toList());
        files.addAll(options.passwords().stream().toList());
        options.identity().ifPresent(own -> files.addAll(List.of(own.certificate(), own.key())));
        return files;
    }

    /** Returns the modification times of files, and of the files in directories. */
    static List<FileTime> modificationTimes(List<Path> files) throws IOException {
        List<FileTime> modificationTimes = new ArrayList<>();
        for (Path file : files) {
            modificationTimes.add(Files.getLastModifiedTime(file));
            if (Files.isDirectory(file)) {
                for (Path inside : AccessPasswords.files(file)) {
                    modificationTimes.add(Files.getLastModifiedTime(inside));
                }
            }
        }
        return modificationTimes;
    }

    /** Loads the tokens first, so that a revoked token does not stay valid because the certificate is broken. */
    private void read() throws Exception {
        if (options.tokens().isPresent()) {
            tokens = Optional.of(AccessTokens.read(options.tokens().get()));
        }
        if (options.passwords().isPresent()) {
            passwords = Optional.of(AccessPasswords.read(options.passwords().get()));
        }
        if (options.identity().isPresent()) {
            AccessOptions.Identity files = options.identity().get();
            keys.replace(PemPair.read(files.certificate(), files.key()).keys());
        }
    }

    private void reloadIfChanged() {
        vertx.executeBlocking(() -> {
                    List<FileTime> now = modificationTimes(files());
                    if (!now.equals(loadedTimes)) {
                        read();
                        loadedTimes = now;
                        lastProblem = "";
                        LOG.info("Reloaded {}.", files());
                    }
                    return null;
                })
                .onFailure(this::logReloadFailure);
    }

    /** Logs a failed reload once. The next check tries again. */
    private void logReloadFailure(Throwable failure) {
        if (!failure.toString().equals(lastProblem)) {
            lastProblem = failure.toString();
            LOG.warn(
                    "Cannot reload the API tokens, passwords or certificate; the previous ones stay in effect: {}",
                    lastProblem);
        }
    }

    /** Returns whether a token file is configured. */
    public boolean hasTokens() {
        return options.tokens().isPresent();
    }

    /** See {@link AccessOptions#insecure}. */
    public boolean isInsecure() {
        return options.insecure();
    }

    /** Returns whether the servers use TLS. */
    public boolean isEncrypted() {
        return options.identity().isPresent();
    }

    /** Checks whether an {@code Authorization} header grants the required role. */
    public Verdict check(Optional<String> authorization, Role required) {
        Optional<AccessTokens> known = tokens;
        if (known.isEmpty() || (required == Role.READ && known.get().allowsAnonymousRead())) {
            return Verdict.ALLOWED;
        }
        return authorization
                .flatMap(Access::bearer)
                .flatMap(known.get()::grantOf)
                .map(grant -> grant.role().includes(required) ? Verdict.ALLOWED : Verdict.FORBIDDEN)
                .orElse(Verdict.UNAUTHENTICATED);
    }

    /** Returns the grant of an {@code Authorization} header. Only {@link #check} tells whether the caller may read. */
    public Grant grantOf(Optional<String> authorization) {
        return tokens.map(known -> authorization
                        .flatMap(Access::bearer)
                        .flatMap(known::grantOf)
                        .orElse(Grant.ANONYMOUS))
                .orElse(Grant.ALL);
    }

    /** Returns whether clients that use the Redis protocol must authenticate. */
    public boolean requiresPassword() {
        return passwords.isPresent()
                || tokens.filter(known -> !known.allowsAnonymousRead()).isPresent();
    }

    /**
     * Returns whether a Redis protocol client may read. The client must send one of the passwords or, if none are
     * configured, a token.
     */
    public boolean acceptsPassword(String password) {
        return passwords
                .map(known -> known.contains(password))
                .orElseGet(
                        () -> tokens.isEmpty() || tokens.get().grantOf(password).isPresent());
    }

    private static Optional<String> bearer(String authorization) {
        String scheme = "Bearer ";
        return authorization.regionMatches(true, 0, scheme, 0, scheme.length())
                ? Optional.of(authorization.substring(scheme.length()).strip())
                : Optional.empty();
    }

    /** The result of an authorization check. */
    public enum Verdict {
        ALLOWED,
        /** The request has no token, or an unknown one. */
        UNAUTHENTICATED,
        /** The token is valid but lacks the required role. */
        FORBIDDEN
    }

    /** Enables TLS in the options of a server if a certificate is configured. */
    public void secure(TCPSSLOptions server) {
        if (isEncrypted()) {
            server.setSsl(true).setSslEngineOptions(new TlsEngine()).setKeyCertOptions(KeyCertOptions.wrap(keys));
        }
    }

    /** Stops checking the files for changes. */
    public void close() {
        vertx.cancelTimer(timer);
    }
}
