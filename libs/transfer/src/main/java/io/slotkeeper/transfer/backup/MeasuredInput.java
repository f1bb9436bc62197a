package io.slotkeeper.transfer.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Counts the bytes that are read, computes their SHA-256 and copies them to another stream. */
final class MeasuredInput extends InputStream {
    private final InputStream in;
    private final OutputStream copy;
    private final MessageDigest digest = sha256Digest();
    private long bytes;

    MeasuredInput(InputStream in, OutputStream copy) {
        this.in = in;
        this.copy = copy;
    }

    static MessageDigest sha256Digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] data, int offset, int length) throws IOException {
        int count = in.read(data, offset, length);
        if (count > 0) {
            copy.write(data, offset, count);
            digest.update(data, offset, count);
            bytes += count;
        }
        return count;
    }

    long bytes() {
        return bytes;
    }

    /** Returns the hash in hexadecimal. Call it once, at the end. */
    String sha256() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
