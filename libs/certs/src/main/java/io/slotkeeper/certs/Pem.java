package io.slotkeeper.certs;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes certificates and keys as PEM text, and reads the key of a CA. */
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
