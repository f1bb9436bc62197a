package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.KeyCommands;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks the source which arguments of a command are keys. Falls back to a built-in list if the source refuses
 * {@code COMMAND}. Used by one thread.
 */
final class CommandKeys {
    private static final byte[] COMMAND = RespWriter.bytes("COMMAND");
    private static final int FLAGS = 2;
    private static final int FIRST = 3;
    private static final int LAST = 4;
    private static final int STEP = 5;

    private final Server server;
    private final Map<String, Optional<Range>> ranges = new HashMap<>();

    /** Sends a command to the source. */
    interface Server {
        ServerReply ask(List<byte[]> words) throws IOException, InterruptedException;
    }

    /**
     * @param last the index of the last key; it counts from the end if it is negative
     */
    private record Range(int first, int last, int step) {}

    CommandKeys(Server server) {
        this.server = server;
    }

    /**
     * Returns the indexes of all keys; empty if they depend on the arguments or are unknown. Costs one request per
     * command name.
     */
    List<Integer> indexes(StreamCommand command) throws IOException, InterruptedException {
        String name = command.name();
        if (!ranges.containsKey(name)) {
            ranges.put(name, range(name, command.words().get(0)));
        }
        List<Integer> indexes = new ArrayList<>();
        ranges.get(name).ifPresent(range -> {
            int last = range.last() < 0 ? command.length() + range.last() : range.last();
            for (int i = range.first(); i <= last && i < command.length(); i += range.step()) {
                indexes.add(i);
            }
        });
        return indexes;
    }

    private Optional<Range> range(String name, byte[] word) throws IOException, InterruptedException {
        List<ServerReply> found =
                server.ask(List.of(COMMAND, RespWriter.bytes("INFO"), word)).elements();
        List<ServerReply> info = found.isEmpty() ? List.of() : found.get(0).elements();
        if (info.size() <= STEP) {
            return KeyCommands.hasOneKey(name) ? Optional.of(new Range(1, 1, 1)) : Optional.empty();
        }
        Range range =
                new Range((int) info.get(FIRST).integer(), (int) info.get(LAST).integer(), (int)
                        info.get(STEP).integer());
        return has(info.get(FLAGS), "movablekeys") || range.first() <= 0 || range.step() <= 0
                ? Optional.empty()
                : Optional.of(range);
    }

    /**
     * Returns the keys that this particular command writes; empty if the server does not report them, as before Redis
     * 7. Costs one request.
     */
    List<byte[]> writtenKeys(StreamCommand command) throws IOException, InterruptedException {
        List<byte[]> words = new ArrayList<>(List.of(COMMAND, RespWriter.bytes("GETKEYSANDFLAGS")));
        words.addAll(command.words());
        return server.ask(words).elements().stream()
                .map(ServerReply::elements)
                .filter(key -> !has(key.get(1), "RO"))
                .map(key -> key.get(0).bytes())
                .toList();
    }

    private static boolean has(ServerReply flags, String flag) {
        return flags.elements().stream().anyMatch(each -> each.text().equals(flag));
    }
}
