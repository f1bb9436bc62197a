package io.slotkeeper.bus.access;

import io.slotkeeper.net.PemCertificates;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A certificate and its private key, loaded from PEM files.
 *
 * @param keys the key manager that supplies both
 * @param chain the certificate, followed by its intermediate certificates
 */
public record PemPair(X509ExtendedKeyManager keys, List<X509Certificate> chain) {
    private static final Map<String, String> SIGNATURES =
            Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA", "EdDSA", "EdDSA");

    /**
     * Loads a certificate and its key. Blocks.
     *
     * @throws GeneralSecurityException if a file has the wrong contents or the key does not match the certificate; the
     *     message is suitable for users
     */
    public static PemPair read(Path certificate, Path key) throws IOException, GeneralSecurityException {
        String certificateText = text(certificate);
        String keyText = text(key);
        List<X509Certificate> chain = PemCertificates.parse(certificate.toString(), certificateText);
        X509ExtendedKeyManager keys = keys(key, certificateText, keyText);
        String algorithm = chain.get(0).getPublicKey().getAlgorithm();
        String[] aliases = keys.getServerAliases(algorithm, null);
        if (aliases == null || !matches(keys.getPrivateKey(aliases[0]), chain.get(0))) {
            throw new GeneralSecurityException(key + " is not the key of the certificate in " + certificate);
        }
        return new PemPair(keys, chain);
    }

    /** Reads a file without its byte order mark. Text between the PEM blocks may be in any encoding. */
    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\uFEFF", "");
    }

    private static X509ExtendedKeyManager keys(Path key, String certificateText, String keyText)
            throws GeneralSecurityException {
        try {
            // The Vert.x argument can be null, because it is needed only to read files.
            return (X509ExtendedKeyManager) new PemKeyCertOptions()
                    .addCertValue(Buffer.buffer(certificateText))
                    .addKeyValue(Buffer.buffer(keyText))
                    .getKeyManagerFactory(null)
                    .getKeyManagers()[0];
        } catch (Exception e) {
            throw new GeneralSecurityException(
                    key + " contains no unencrypted private key in PEM format (" + e.getMessage() + ")", e);
        }
    }

    /**
     * Returns whether the certificate verifies a signature that the key has made. Keys of other algorithms than EC, RSA
     * and EdDSA are assumed to match.
     */
    private static boolean matches(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        String signing = SIGNATURES.get(key.getAlgorithm());
        if (signing == null) {
            return true;
        }
        byte[] text = certificate.getEncoded();
        Signature signature = Signature.getInstance(signing);
        signature.initSign(key);
        signature.update(text);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(text);
        return signature.verify(signed);
    }
}
