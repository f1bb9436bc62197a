package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** All that a node holds, as it gives it to a new replica: the dump of one moment, with that moment's place in the replication stream. */
public final class FullCopy {
    /** A server saves one thing at a time, and what it is at may take long; meanwhile it gives signs of life. */
    private static final int SIGN_MILLIS = 60_000;

    private static final int CHUNK = 1 << 16;

    private final NodeLink link;
    private final String history;
    private final long offset;

    private FullCopy(NodeLink link, String history, long offset) {
        this.link = link;
        this.history = history;
        this.offset = offset;
    }

    /** Takes in how many bytes have come. */
    public interface Arrivals {
        /** May wait, so that the others come later. */
        void arrived(int bytes) throws InterruptedException;
    }

    /**
     * Has the node begin; done when its memory is as it will be saved.
     *
     * @throws RefusedByNodeException if it gives no copies, now or ever
     */
    public static FullCopy begin(NodeLink link) throws IOException {
        link.require("REPLCONF", "capa", "eof", "capa", "psync2");
        link.patience(SIGN_MILLIS);
        link.send(bytes("PSYNC"), bytes("?"), bytes("-1"));
        link.flush();
        String line = line(link);
        String[] words = line.split(" ", -1);
        if (!words[0].equals("+FULLRESYNC") || words.length < 3) {
            throw new RefusedByNodeException(link.node(), "PSYNC", line);
        }
        return new FullCopy(link, words[1], Long.parseLong(words[2]));
    }

    /** Before {@link #begin}. Else Valkey 9.1 writes the format of Redis 7.2, and breaks off at what that lacks. Other servers ignore or refuse this. */
    public static void acceptValkeyFormat(NodeLink link) throws IOException {
        link.ask("REPLCONF", "version", "9.0.0");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** The replication id at that moment. */
    public String history() {
        return history;
    }

    /** How many bytes of the replication stream the dump has in it. */
    public long offset() {
        return offset;
    }

    /** The next line that is not a mere sign of life. */
    private static String line(NodeLink link) throws IOException {
        try {
            String line = "";
            while (line.isEmpty()) {
                line = new String(link.readLine(), StandardCharsets.UTF_8);
            }
            return line;
        } catch (IOException e) {
            throw new LostNodeException(link.node(), e);
        }
    }

    /** Returns the RDB. Reading it throws a {@link LostNodeException} if the connection is lost. */
    InputStream open(Arrivals arrivals) throws IOException {
        return new SyncPayload(link, line(link), arrivals);
    }

    /** Writes the whole RDB to a stream. */
    public void copyTo(OutputStream out, Arrivals arrivals) throws IOException, InterruptedException {
        InputStream rdb = open(arrivals);
        byte[] chunk = new byte[CHUNK];
        for (int count = rdb.read(chunk); count >= 0; count = rdb.read(chunk)) {
            out.write(chunk, 0, count);
        }
    }
}
