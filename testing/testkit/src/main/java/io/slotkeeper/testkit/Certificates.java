package io.slotkeeper.testkit;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.SslVerifyMode;

/**
 * A private CA and a certificate for 127.0.0.1 that it has signed, for TLS between nodes, agents and clients. They are
 * created with the JDK's {@code keytool} and are valid for seven days.
 *
 * @param authority the PEM file with the CA certificate
 * @param certificate the PEM file with the certificate
 * @param key the PEM file with the private key
 * @param client options for a client that trusts the CA, does not verify host names, and presents the certificate
 */
public record Certificates(Path authority, Path certificate, Path key, SslOptions client)
        implements RedisServerOptions.Tls {
    private static final String STORE = "PKCS12";
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PASSWORD = "changeit";

    /** JVM options that cut keytool's CPU time to a third. The key store's password is not a secret. */
    private static final List<String> FAST_OPTIONS = List.of(
            "-J-XX:TieredStopAtLevel=1",
            "-J-XX:+UseSerialGC",
            "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
            "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
            "-J-Dkeystore.pkcs12.macIterationCount=1");

    private static final Base64.Encoder PEM = Base64.getMimeEncoder(64, new byte[] {'\n'});

    /** Creates the files in an existing directory, and overwrites those of an earlier call. */
    public static Certificates in(Path directory) {
        return in(directory, "-0d");
    }

    /** Like {@link #in(Path)}, but the certificates expired some days ago. */
    public static Certificates expiredIn(Path directory) {
        return in(directory, "-20d");
    }

    private static Certificates in(Path directory, String start) {
        try {
            Files.deleteIfExists(store(directory));
            keytool(directory, "authority", "CN=authority", "-startdate", start, "-ext", "bc:critical=ca:true");
            return signed(directory, "node", "CN=node", start);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create certificates in " + directory, e);
        }
    }

    /**
     * Creates another certificate, signed by the CA of an earlier call for the same directory.
     *
     * @param name the base name of its files
     * @param unit the organizational unit, from which agents and coordinators derive the owner's role
     */
    public static Certificates member(Path directory, String name, String unit) {
        try {
            return signed(directory, name, "CN=" + name + ",OU=" + unit, "-0d");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a certificate for " + name, e);
        }
    }

    private static Certificates signed(Path directory, String name, String subject, String start) throws IOException {
        keytool(directory, name, subject, "-startdate", start, "-signer", "authority", "-ext", "san=ip:127.0.0.1");
        Path file = store(directory);
        try (InputStream in = Files.newInputStream(file)) {
            KeyStore keys = KeyStore.getInstance(STORE);
            keys.load(in, PASSWORD.toCharArray());
            return new Certificates(
                    pem(
                            directory.resolve("ca.pem"),
                            CERTIFICATE,
                            keys.getCertificate("authority").getEncoded()),
                    pem(
                            directory.resolve(name + ".pem"),
                            CERTIFICATE,
                            keys.getCertificate(name).getEncoded()),
                    pem(
                            directory.resolve(name + ".key"),
                            "PRIVATE KEY",
                            keys.getKey(name, PASSWORD.toCharArray()).getEncoded()),
                    client(file.toFile()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("keytool's certificates in " + directory + " cannot be used", e);
        }
    }

    private static Path store(Path directory) {
        return directory.resolve("keys.p12");
    }

    private static void keytool(Path directory, String alias, String subject, String... more) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair"));
        command.addAll(FAST_OPTIONS);
        command.addAll(
                List.of("-storetype", STORE, "-keystore", store(directory).toString(), "-storepass", PASSWORD));
        command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1", "-validity", "7"));
        command.addAll(List.of("-alias", alias, "-dname", subject));
        command.addAll(List.of(more));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("keytool: " + output);
        }
    }

    private static Path pem(Path file, String kind, byte[] content) throws IOException {
        return Files.writeString(
                file,
                "-----BEGIN " + kind + "-----\n" + PEM.encodeToString(content) + "\n-----END " + kind + "-----\n");
    }

    private static SslOptions client(File store) {
        return SslOptions.builder()
                .keyStoreType(STORE)
                .keystore(store, PASSWORD.toCharArray())
                .trustStoreType(STORE)
                .truststore(store, PASSWORD.toCharArray())
                .sslVerifyMode(SslVerifyMode.CA)
                .build();
    }
}
