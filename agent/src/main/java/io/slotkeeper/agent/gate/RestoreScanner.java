package io.slotkeeper.agent.gate;

import io.slotkeeper.resp.CommandScanner;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the commands in a stream of requests that is passed on as it comes. Keeps names and keys, of other arguments only a
 * fingerprint: a value may be larger than the agent's memory. Refuses all but those of a {@code MIGRATE}: the node may not be open to
 * whoever reaches this host. For one connection.
 */
final class RestoreScanner implements CommandScanner.Listener {
    private static final int LONGEST_NAME = 64;

    /** A longer one is not known by name. A node that wants a password hangs up on whoever announces so much without. */
    private static final int LONGEST_KEY = 1 << 20;

    private static final int NAME = 0;
    private static final int KEY = 1;
    private static final int PAYLOAD = 3;

    private static final Set<String> OF_MIGRATIONS = Set.of("AUTH", "SELECT", "RESTORE", "RESTORE-ASKING");

    private final CommandScanner scanner = new CommandScanner(this);
    private final Consumer<RestoreCommand> commands;
    private int argument;
    private long length;
    private boolean begun;
    private int type;
    private int format;
    private long tail;
    /** Grows as the bytes come: anybody can announce many. */
    private Buffer kept = Buffer.buffer(0);

    private boolean keeps;
    private boolean nameless;
    private String name = "";
    private Buffer key = Buffer.buffer();
    private Fingerprint print = Fingerprint.NONE;

    /** @param commands hears of every command when its last byte has been seen */
    RestoreScanner(Consumer<RestoreCommand> commands) {
        this.commands = commands;
    }

    /**
     * Takes the next bytes.
     *
     * @throws IllegalArgumentException if they are no such stream, or hold the name of another command
     */
    void scan(Buffer chunk) {
        byte[] bytes = chunk.getBytes();
        int at = 0;
        while (at < bytes.length) {
            at = scanner.scan(bytes, at);
        }
    }

    /** Whether the last byte ended a command, so that another may follow it. */
    boolean isBetweenCommands() {
        return scanner.isBetweenCommands();
    }

    @Override
    public void wordBegins(int index, long bytes) {
        argument = index;
        length = bytes;
        begun = false;
        tail = 0;
        keeps = index == NAME
                ? bytes <= LONGEST_NAME
                : index == KEY && bytes <= LONGEST_KEY && RestoreCommand.isRestore(name);
        if (index <= KEY) {
            kept = Buffer.buffer(0);
        }
    }

    @Override
    public void part(byte[] bytes, int from, int count) {
        if (!begun) {
            type = bytes[from] & 0xff;
            begun = true;
        }
        if (keeps) {
            kept.appendBytes(bytes, from, count);
        }
        // The last two and eight bytes, big-endian, whatever chunks they come in.
        for (int i = Math.max(0, count - Fingerprint.FOOTER); i < count; i++) {
            format = (format << 8 | (int) (tail >>> 56)) & 0xffff;
            tail = tail << 8 | (bytes[from + i] & 0xff);
        }
    }

    @Override
    public void wordEnds() {
        if (argument == NAME) {
            name = kept.toString(StandardCharsets.US_ASCII);
            if (!OF_MIGRATIONS.contains(name.toUpperCase(Locale.ROOT))) {
                throw new IllegalArgumentException("a command that is none of " + OF_MIGRATIONS);
            }
            key = Buffer.buffer();
            print = Fingerprint.NONE;
        } else if (argument == KEY) {
            key = kept;
            nameless = length > LONGEST_KEY;
        } else if (argument == PAYLOAD && length >= Fingerprint.FOOTER) {
            print = new Fingerprint(type, length, format, tail);
        }
    }

    @Override
    public void commandEnds() {
        commands.accept(new RestoreCommand(name, key, nameless, print));
    }
}
