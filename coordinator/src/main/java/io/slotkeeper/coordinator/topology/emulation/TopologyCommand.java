package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A command from a client. Only the beginning of a long command is kept, which is enough to redirect it.
 *
 * @param words the name and the arguments, with one character per byte; not empty
 * @param truncatedSlots the slot of each truncated word by its position, computed from all its bytes
 * @param wordsDropped whether words are missing at the end
 */
public record TopologyCommand(List<String> words, Map<Integer, Integer> truncatedSlots, boolean wordsDropped) {
    /** The length at which a word is truncated. */
    public static final int MAX_WORD_BYTES = 8 * 1024;

    /** The total size after which further words are dropped. */
    public static final int MAX_COMMAND_BYTES = 32 * 1024;

    static final Reply TOO_LONG = Reply.error("ERR command too long for a coordinator: the limits are " + MAX_WORD_BYTES
            + " bytes per argument and " + MAX_COMMAND_BYTES + " bytes per command");

    public TopologyCommand {
        words = List.copyOf(words);
        truncatedSlots = Map.copyOf(truncatedSlots);
    }

    /** Returns a command of which nothing is missing. */
    public static TopologyCommand of(List<String> words) {
        return new TopologyCommand(words, Map.of(), false);
    }

    /** Returns the word at a position in lower case, or an empty string if the command is shorter. */
    String keyword(int position) {
        return position < words.size() ? words.get(position).toLowerCase(Locale.ROOT) : "";
    }

    boolean isComplete() {
        return truncatedSlots.isEmpty() && !wordsDropped;
    }

    /** Returns the slot of the key at a position, even if the key is truncated. */
    int slotAt(int position) {
        Integer slot = truncatedSlots.get(position);
        return slot != null ? slot : KeySlot.of(words.get(position).getBytes(StandardCharsets.ISO_8859_1));
    }
}
