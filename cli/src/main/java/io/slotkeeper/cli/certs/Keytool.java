package io.slotkeeper.cli.certs;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Generates keys and certificates with the JDK's {@code keytool}, which every Java runtime includes. The temporary key
 * store is deleted on close.
 */
final class Keytool implements AutoCloseable {
    private static final String TYPE = "PKCS12";
    private static final String PASSWORD_VARIABLE = "SLOTKEEPER_KEYTOOL_PASSWORD";
    private static final int PASSWORD_BYTES = 16;

    private final Path directory = Files.createTempDirectory("slotkeeper-certs-");
    private final Path store = directory.resolve("keys.p12");
    private final String password;

    Keytool() throws IOException {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        password = HexFormat.of().formatHex(random);
    }

    /** A key with its certificate. */
    record Entry(PrivateKey key, X509Certificate certificate) {}

    /** Imports an entry, so that it can sign other certificates. */
    void put(String alias, Entry entry) throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance(TYPE);
        keys.load(null, null);
        keys.setKeyEntry(alias, entry.key(), password.toCharArray(), new X509Certificate[] {entry.certificate()});
        try (OutputStream out = Files.newOutputStream(store)) {
            keys.store(out, password.toCharArray());
        }
    }

    /**
     * Generates a key pair and its certificate.
     *
     * @param subject the distinguished name, in RFC 2253 format
     * @param days the validity period
     * @param extraArguments additional arguments for keytool
     */
    Entry generate(String alias, String subject, int days, String... extraArguments)
            throws IOException, GeneralSecurityException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair"));
        command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
        // A random 128-bit password gains nothing from key stretching.
        Stream.of("keyPbe", "certPbe", "mac")
                .forEach(part -> command.add("-J-Dkeystore.pkcs12." + part + "IterationCount=1"));
        command.addAll(List.of("-storetype", TYPE, "-keystore", store.toString(), "-storepass:env", PASSWORD_VARIABLE));
        command.addAll(List.of("-alias", alias, "-dname", subject, "-keyalg", "EC", "-groupname", "secp256r1"));
        // Backdate the certificate to tolerate clock skew between hosts.
        command.addAll(List.of("-startdate", "-1H", "-validity", Integer.toString(days)));
        command.addAll(List.of(extraArguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(PASSWORD_VARIABLE, password);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("keytool failed to create a certificate for " + subject + ": " + output.strip());
        }
        KeyStore keys = KeyStore.getInstance(TYPE);
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, password.toCharArray());
        }
        return new Entry(
                (PrivateKey) keys.getKey(alias, password.toCharArray()), (X509Certificate) keys.getCertificate(alias));
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(store);
        Files.delete(directory);
    }
}
