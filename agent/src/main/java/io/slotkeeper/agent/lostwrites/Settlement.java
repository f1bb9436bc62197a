package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.resp.SavedEntry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Compares the saved entries with what the successor has received, and keeps them if it lacks any. Blocks, and is used once. */
final class Settlement {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Store store;
    private final Tail tail;
    private final AgentCommand.SettleLostWrites command;
    private final boolean direct;
    private final long cut;
    private final Set<Long> keys = new HashSet<>();
    private long writes;

    /** @param stream the replication ID that the former primary has served */
    Settlement(Store store, Tail tail, String stream, AgentCommand.SettleLostWrites command) {
        this.store = store;
        this.tail = tail;
        this.command = command;
        this.direct = command.previousReplicationId().equals(stream);
        // The commands after a marker have its offset as their position.
        this.cut = direct && !tail.fromAof()
                ? command.successor().forkOffset()
                : AofTail.offsetIn(command.history(), stream).orElse(0) - 1;
    }

    /**
     * Returns the reply to the leader.
     *
     * @param entryGaps why the entries lack writes of the tail
     */
    Outcome settle(String agent, List<String> entryGaps) throws IOException {
        List<String> gaps = new ArrayList<>(entryGaps);
        gaps.addAll(tail.gaps());
        if (tail.start() > cut + (tail.fromAof() ? 1 : 0)) {
            gaps.add(0, tail.whyNoEarlier());
        }
        long withoutValue = Files.exists(store.entries()) ? count() : 0;
        if (withoutValue > 0) {
            gaps.add("the values of " + withoutValue
                    + " keys were too large, or were overwritten before they were read");
        }
        if (writes == 0) {
            return gaps.isEmpty() ? reply("all its writes had been replicated.") : unknown(String.join("; ", gaps));
        }
        Instant now = Instant.now();
        LostWrites.Successor successor = command.successor();
        LostWrites saved = new LostWrites(
                agent + "-" + TIME.format(now),
                now.toEpochMilli(),
                writes,
                keys.size(),
                direct && !tail.fromAof(),
                gaps,
                cut,
                direct ? successor : new LostWrites.Successor(successor.shard(), "", -1, 0),
                false);
        store.commit(saved);
        return reply(saved.describe());
    }

    static Outcome unknown(String reason) {
        return Outcome.doneWith("its unreplicated writes, if there were any, could not be saved: " + reason + ".");
    }

    private Outcome reply(String text) {
        return Outcome.doneWith(text).withStats(Map.of(AgentCommand.SettleLostWrites.WRITES, writes));
    }

    /** Counts the lost writes and their keys, and returns how many of those have no value. */
    private long count() throws IOException {
        Set<Long> valued = new HashSet<>();
        try (InputStream in = Files.newInputStream(store.entries())) {
            SavedEntry.readAll(in, entry -> {
                if (entry instanceof SavedEntry.Value value) {
                    valued.add(EntryWriter.fingerprint(value.key()));
                } else if (entry instanceof SavedEntry.Write write && write.position() > cut) {
                    writes++;
                    write.keys().forEach(key -> keys.add(EntryWriter.fingerprint(key)));
                }
            });
        }
        return keys.stream().filter(key -> !valued.contains(key)).count();
    }
}
