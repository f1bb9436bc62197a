package io.slotkeeper.coordinator.topology;

import static io.slotkeeper.coordinator.topology.emulation.TopologyCommand.MAX_COMMAND_BYTES;
import static io.slotkeeper.coordinator.topology.emulation.TopologyCommand.MAX_WORD_BYTES;

import io.slotkeeper.coordinator.topology.emulation.TopologyCommand;
import io.slotkeeper.core.slot.StreamingKeySlot;
import io.slotkeeper.resp.CommandScanner;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parses the commands of one connection, one at a time: RESP arrays of bulk strings, or inline commands. Keeps only as
 * much of each command as a reply may need, because a cluster client may send large values here by mistake.
 */
final class CommandReader implements CommandScanner.Listener {
    private final CommandScanner scanner = new CommandScanner(this);
    private final ByteArrayOutputStream word = new ByteArrayOutputStream(32);
    private final ByteArrayOutputStream line = new ByteArrayOutputStream(0);
    private final List<String> words = new ArrayList<>();
    private final Map<Integer, Integer> truncatedSlots = new HashMap<>();

    /** Present while a word is read that is too long to keep. */
    private Optional<StreamingKeySlot> longWord = Optional.empty();

    private int kept;
    private boolean dropping;
    private Optional<TopologyCommand> complete = Optional.empty();

    /**
     * Consumes bytes up to the end of a command, or all available bytes.
     *
     * @return the position of the first byte that was not consumed
     * @throws IllegalArgumentException if the bytes violate the protocol
     */
    int read(byte[] bytes, int from) {
        complete = Optional.empty();
        return scanner.isBetweenCommands() && (line.size() > 0 || bytes[from] != '*')
                ? readLine(bytes, from)
                : scanner.scan(bytes, from);
    }

    /** Returns the command that the last call of {@link #read} has completed, if any. */
    Optional<TopologyCommand> command() {
        return complete;
    }

    private int readLine(byte[] bytes, int from) {
        int at = from;
        while (at < bytes.length) {
            byte next = bytes[at++];
            if (next == '\n') {
                String text = line.toString(StandardCharsets.ISO_8859_1).strip();
                if (!text.isEmpty()) {
                    complete = Optional.of(TopologyCommand.of(List.of(text.split("\\s+", -1))));
                }
                line.reset();
                return at;
            }
            line.write(next);
            if (line.size() > MAX_WORD_BYTES) {
                throw new IllegalArgumentException("too big inline request");
            }
        }
        return at;
    }

    @Override
    public void onArgumentStart(int index, long length) {
        dropping = kept >= MAX_COMMAND_BYTES;
        longWord = !dropping && length > MAX_WORD_BYTES ? Optional.of(new StreamingKeySlot()) : Optional.empty();
        word.reset();
    }

    @Override
    public void onArgumentBytes(byte[] bytes, int from, int count) {
        if (!dropping) {
            word.write(bytes, from, Math.min(count, MAX_WORD_BYTES - word.size()));
            longWord.ifPresent(key -> key.update(bytes, from, count));
        }
    }

    @Override
    public void onArgumentEnd() {
        if (!dropping) {
            longWord.ifPresent(key -> truncatedSlots.put(words.size(), key.slot()));
            words.add(word.toString(StandardCharsets.ISO_8859_1));
            // Count an overhead per argument, because empty arguments also use memory.
            kept += word.size() + Long.BYTES;
        }
    }

    @Override
    public void onCommandEnd() {
        complete = Optional.of(new TopologyCommand(words, truncatedSlots, dropping));
        words.clear();
        truncatedSlots.clear();
        kept = 0;
    }
}
