package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.storage.Folder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Concatenates files, and opens each only when it is needed. */
final class ConcatenatedFiles extends InputStream {
    private final Folder folder;
    private final Deque<String> names;
    private InputStream current = nullInputStream();

    ConcatenatedFiles(Folder folder, List<String> names) {
        this.folder = folder;
        this.names = new ArrayDeque<>(names);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = current.read(bytes, offset, length);
        while (count < 0 && !names.isEmpty()) {
            current.close();
            current = open(names.remove());
            count = current.read(bytes, offset, length);
        }
        return count;
    }

    private InputStream open(String name) throws IOException {
        if (name.contains("/") || name.equals("..")) {
            throw new IOException("the manifest names the file '" + name + "', which is outside the backup");
        }
        try {
            return folder.read(name);
        } catch (NoSuchFileException e) {
            throw new IOException("the file " + name + " is missing", e);
        }
    }

    @Override
    public void close() throws IOException {
        current.close();
    }
}
