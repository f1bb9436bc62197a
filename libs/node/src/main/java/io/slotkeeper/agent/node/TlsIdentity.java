package io.slotkeeper.agent.node;

import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;

/**
 * The certificate that an agent presents, and its private key. Every new client and server requests them on a worker
 * thread.
 *
 * <p>Loading takes about 100 ms, which is too long for a client that is created while writes are paused. The result is
 * therefore cached until the files change.
 */
public final class TlsIdentity implements KeyCertOptions {
    private final Path certificate;
    private final Path key;
    private List<FileTime> modifiedTimes = List.of();
    private KeyManagerFactory keys;

    /**
     * Creates the identity without reading the files.
     *
     * @param certificate a PEM file with the certificate, optionally followed by intermediate certificates
     * @param key a PEM file with the unencrypted private key
     */
    public TlsIdentity(Path certificate, Path key) {
        this.certificate = certificate;
        this.key = key;
    }

    /** Returns the certificate file. */
    public Path certificate() {
        return certificate;
    }

    List<Path> files() {
        return List.of(certificate, key);
    }

    @Override
    public synchronized KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
        List<FileTime> currentTimes = List.of(Files.getLastModifiedTime(certificate), Files.getLastModifiedTime(key));
        if (!currentTimes.equals(modifiedTimes)) {
            keys = new PemKeyCertOptions()
                    .addCertPath(certificate.toString())
                    .addKeyPath(key.toString())
                    .getKeyManagerFactory(vertx);
            modifiedTimes = currentTimes;
        }
        return keys;
    }

    @Override
    public Function<String, KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) {
        // Only servers with several host names need a mapper.
        return name -> null;
    }

    /** Returns this instance, so that all users share the cached keys. */
    @Override
    public KeyCertOptions copy() {
        return this;
    }

    @Override
    public String toString() {
        return certificate + " with " + key;
    }
}
