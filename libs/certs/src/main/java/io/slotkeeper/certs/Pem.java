package io.slotkeeper.certs;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts certificates and keys from and to PEM text. */
public final class Pem {
    private static final Base64.Encoder BASE64 = Base64.getMimeEncoder(64, new byte[] {'\n'});
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");

    private Pem() {}

    /** Returns the text of certificates, one after another. */
    public static String of(Collection<X509Certificate> certificates) throws CertificateException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(block("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    /** Returns the text of a key, in PKCS #8. */
    public static String of(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    private static String block(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + BASE64.encodeToString(content) + "\n-----END " + type + "-----\n";
    }

    /**
     * Reads the certificates in a text.
     *
     * @throws CertificateException if there is none
     */
    public static List<X509Certificate> certificates(String text) throws CertificateException {
        List<X509Certificate> all = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
        if (all.isEmpty()) {
            throw new CertificateException("there is no certificate in PEM format");
        }
        return all;
    }

    /** Reads an unencrypted key in PKCS #8, or in the older formats of RSA and EC keys, which cert-manager writes by default. */
    static PrivateKey key(String text, PublicKey matching) throws GeneralSecurityException {
        Matcher block = KEY.matcher(text);
        if (!block.find()) {
            throw new GeneralSecurityException(
                    "there is no unencrypted private key in PEM format; convert the key with `openssl pkcs8 -topk8 -nocrypt`");
        }
        byte[] key = Base64.getMimeDecoder().decode(block.group(2));
        if (block.group(1) != null) {
            byte[] algorithm = Der.sequence(Der.content(Der.content(matching.getEncoded())));
            key = Der.sequence(Der.value(Der.INTEGER, new byte[] {0}), algorithm, Der.value(Der.OCTET_STRING, key));
        }
        return KeyFactory.getInstance(matching.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(key));
    }
}
