package io.slotkeeper.blackbox.client;

import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Read;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Login;
import io.slotkeeper.blackbox.lab.Wait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the acknowledged keys back from the primaries. */
public record Auditor(Recorder recorder, MapFollower maps, Login login) {
    private static final int BATCH = 1_000;
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 15_000;

    /** Records a {@link Read}, and returns false if a primary could not be read. */
    public boolean audit() {
        return Wait.until(RETRY_MILLIS, () -> {
            long started = recorder.now();
            History history = recorder.history();
            Set<String> missing = new TreeSet<>();
            try {
                for (String tag : history.tags()) {
                    missing.addAll(missing(tag, acknowledged(history, tag)));
                }
            } catch (IOException e) {
                recorder.note("the keys cannot be read: " + e.getMessage());
                return false;
            }
            recorder.add(new Read(started, missing));
            return true;
        });
    }

    /** Deletes the round's keys, so that full syncs do not get slower from round to round. */
    public void deleteKeys() {
        History history = recorder.history();
        for (String tag : history.tags()) {
            try (Resp primary = primaryOf(tag)) {
                inBatches(primary, "DEL", acknowledged(history, tag));
            } catch (IOException e) {
                recorder.note("the keys stay: " + e.getMessage());
            }
        }
    }

    private Resp primaryOf(String tag) throws IOException {
        SlotMap.Shard shard = maps.map().shardOf(tag).orElseThrow(() -> new IOException("no shard owns " + tag));
        return new Resp(shard.primary().address(), Resp.SERVER_PORT, TIMEOUT_MILLIS, login);
    }

    private List<String> missing(String tag, List<String> keys) throws IOException {
        try (Resp primary = primaryOf(tag)) {
            List<Object> values = new ArrayList<>();
            inBatches(primary, "MGET", keys).forEach(reply -> values.addAll((List<?>) reply));
            // A server that has lost its role, or has not got its data back, also answers reads.
            primary.call("SET", "{" + tag + "}audit", "1");
            return IntStream.range(0, keys.size())
                    .filter(i -> values.get(i) == null)
                    .mapToObj(keys::get)
                    .toList();
        }
    }

    private static List<Object> inBatches(Resp server, String command, List<String> keys) throws IOException {
        List<Object> replies = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += BATCH) {
            replies.add(server.call(
                    Stream.concat(Stream.of(command), keys.stream().skip(from).limit(BATCH))
                            .toArray(String[]::new)));
        }
        return replies;
    }

    private static List<String> acknowledged(History history, String tag) {
        return history.all(Write.class)
                .filter(write -> write.tag().equals(tag) && write.outcome() != Outcome.UNKNOWN)
                .flatMap(write -> write.keys().stream())
                .toList();
    }
}
