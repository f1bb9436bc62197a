package io.slotkeeper.certs;

import io.slotkeeper.net.PemCertificates;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** A private key and its certificate. New keys use the curve P-256. Immutable and thread-safe. */
public record Credential(PrivateKey key, X509Certificate certificate) {
    /** Certificates are backdated, to tolerate clock skew between hosts. */
    private static final Duration SKEW = Duration.ofHours(1);

    private static final int SERIAL_BITS = 127;
    private static final int KEY_ID_BYTES = 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final byte[] VERSION_3 = Der.hex("a003020102");

    /** The extensions with fixed values. */
    private static final byte[] IS_CA = critical(19, Der.hex("30030101ff"));

    private static final byte[] SIGNS_CERTIFICATES = critical(15, Der.hex("03020106"));
    private static final byte[] SIGNS_HANDSHAKES = critical(15, Der.hex("03020780"));
    private static final byte[] SERVER_AND_CLIENT =
            extension(37, Der.hex("301406082b0601050507030106082b06010505070302"));

    /** The signature for each type of CA key: its name in the JDK, and its encoded identifier. */
    private static final Map<String, List<String>> SIGNATURES = Map.of(
            "EC", List.of("SHA256withECDSA", "300a06082a8648ce3d040302"),
            "RSA", List.of("SHA256withRSA", "300d06092a864886f70d01010b0500"),
            "EdDSA", List.of("Ed25519", "300506032b6570"));

    /** Reads the first certificate of a PEM text, and its key. */
    public static Credential parse(String certificateText, String keyText) throws GeneralSecurityException {
        X509Certificate certificate =
                PemCertificates.parse("the certificate file", certificateText).getFirst();
        return new Credential(Pem.key(keyText, certificate.getPublicKey()), certificate);
    }

    /**
     * Creates a CA.
     *
     * @param subject a distinguished name, in RFC 2253 format
     */
    public static Credential newAuthority(String subject, Instant now, Duration validity)
            throws GeneralSecurityException {
        KeyPair keys = newKeys();
        X500Principal name = new X500Principal(subject);
        List<byte[]> extensions = List.of(IS_CA, SIGNS_CERTIFICATES, keyId(keys));
        return new Credential(
                keys.getPrivate(), sign(keys.getPrivate(), name, body(name, keys, now, validity, extensions)));
    }

    /**
     * Issues a certificate for a server that is also a client, with this credential as the CA.
     *
     * @param hosts at least one host name or IP address
     * @throws GeneralSecurityException also if the CA's key does not belong to its certificate
     */
    public Credential issue(String subject, Collection<String> hosts, Instant now, Duration validity)
            throws GeneralSecurityException {
        KeyPair keys = newKeys();
        List<byte[]> names = new ArrayList<>();
        for (String host : hosts) {
            names.add(alternativeName(host));
        }
        List<byte[]> extensions = new ArrayList<>(List.of(
                SIGNS_HANDSHAKES,
                SERVER_AND_CLIENT,
                keyId(keys),
                extension(17, Der.sequence(names.toArray(byte[][]::new)))));
        byte[] authorityKeyId = certificate.getExtensionValue("2.5.29.14");
        if (authorityKeyId != null) {
            extensions.add(extension(35, Der.sequence(Der.value(0x80, Der.content(Der.content(authorityKeyId))))));
        }
        X509Certificate issued = sign(
                key,
                certificate.getSubjectX500Principal(),
                body(new X500Principal(subject), keys, now, validity, extensions));
        if (!hasIssued(issued)) {
            throw new GeneralSecurityException("the key of the CA does not belong to its certificate");
        }
        return new Credential(keys.getPrivate(), issued);
    }

    /** Returns whether this credential has signed the certificate. */
    public boolean hasIssued(X509Certificate other) {
        return hasIssued(certificate, other);
    }

    /** Returns whether the key of the first certificate has signed the other. */
    public static boolean hasIssued(X509Certificate certificate, X509Certificate other) {
        try {
            other.verify(certificate.getPublicKey());
            return other.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
        } catch (GeneralSecurityException otherSigner) {
            return false;
        }
    }

    /** Returns when the certificate was issued, if this class has issued it. */
    public static Instant issuedAt(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant().plus(SKEW);
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
        return generator.generateKeyPair();
    }

    /** Returns the fields that follow the issuer; see RFC 5280, section 4.1. */
    private static List<byte[]> body(
            X500Principal subject, KeyPair keys, Instant now, Duration validity, List<byte[]> extensions) {
        Instant start = now.minus(SKEW);
        return List.of(
                Der.sequence(Der.time(start), Der.time(start.plus(validity))),
                subject.getEncoded(),
                keys.getPublic().getEncoded(),
                Der.value(0xa3, Der.sequence(extensions.toArray(byte[][]::new))));
    }

    private static X509Certificate sign(PrivateKey key, X500Principal issuer, List<byte[]> body)
            throws GeneralSecurityException {
        List<String> algorithm = SIGNATURES.get(key.getAlgorithm());
        if (algorithm == null) {
            throw new GeneralSecurityException("the key of a CA must be an EC, RSA or Ed25519 key");
        }
        byte[] serial = Der.value(
                Der.INTEGER, new BigInteger(SERIAL_BITS, RANDOM).setBit(0).toByteArray());
        byte[] identifier = Der.hex(algorithm.get(1));
        byte[] signed =
                Der.sequence(Stream.concat(Stream.of(VERSION_3, serial, identifier, issuer.getEncoded()), body.stream())
                        .toArray(byte[][]::new));
        Signature signature = Signature.getInstance(algorithm.get(0));
        signature.initSign(key);
        signature.update(signed);
        byte[] encoded = Der.sequence(signed, identifier, Der.value(Der.BIT_STRING, new byte[] {0}, signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    /** A host name never ends with a number or contains a colon. */
    private static byte[] alternativeName(String host) throws CertificateException {
        if (host.indexOf(':') < 0 && !host.matches("\\d+(\\.\\d+){3}")) {
            return Der.value(0x82, host.getBytes(StandardCharsets.US_ASCII));
        }
        try {
            return Der.value(0x87, InetAddress.getByName(host).getAddress());
        } catch (UnknownHostException e) {
            throw new CertificateException("'" + host + "' is not an IP address", e);
        }
    }

    private static byte[] keyId(KeyPair keys) throws GeneralSecurityException {
        byte[] digest =
                MessageDigest.getInstance("SHA-256").digest(keys.getPublic().getEncoded());
        return extension(14, Der.value(Der.OCTET_STRING, Arrays.copyOf(digest, KEY_ID_BYTES)));
    }

    private static byte[] extension(int number, byte[] content) {
        return Der.sequence(identifier(number), Der.value(Der.OCTET_STRING, content));
    }

    private static byte[] critical(int number, byte[] content) {
        return Der.sequence(
                identifier(number), Der.value(Der.BOOLEAN, new byte[] {-1}), Der.value(Der.OCTET_STRING, content));
    }

    /** Returns the object identifier {@code 2.5.29.number}. */
    private static byte[] identifier(int number) {
        return Der.value(0x06, new byte[] {0x55, 0x1d, (byte) number});
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "Credential[" + certificate.getSubjectX500Principal() + "]";
    }
}
