package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.storage.Storage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The type of a file, detected from its first bytes. */
enum FileKind {
    RDB("(REDIS[0-9]{4}|VALKEY[0-9]{3}).*"),
    ZIP("PK\\x03\\x04.*"),
    /** Commands, a timestamp annotation, or the manifest of a multi-part AOF. */
    AOF("(\\*[0-9]+\r\n|#TS:|file \\S+ seq ).*"),
    /** gzip, zstd, xz or bzip2. */
    COMPRESSED("(\\x1f\\x8b|\\x28\\xb5\\x2f\\xfd|\\xfd7zXZ|BZh).*"),
    OTHER(".*");

    private static final int HEAD_BYTES = 300;

    private final Pattern head;

    FileKind(String head) {
        this.head = Pattern.compile(head, Pattern.DOTALL);
    }

    static FileKind of(Storage.StoredFile file) throws IOException {
        try (InputStream in = file.open()) {
            String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
            return Stream.of(values())
                    .filter(kind -> kind.head.matcher(head).matches())
                    .findFirst()
                    .orElse(OTHER);
        }
    }
}
