package io.slotkeeper.blackbox.client;

import io.slotkeeper.blackbox.history.Event.Client;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Login;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** An application that follows "Confirm a write" in docs/confirmed-writes.md. Each run writes a few new keys. */
final class MapWriter implements Workload.Task {
    private static final int KEYS_PER_WRITE = 3;
    private static final int WAIT_MILLIS = 500;
    private static final int TIMEOUT_MILLIS = 1_500;

    private final Recorder recorder;
    private final MapFollower maps;
    private final String name;
    private final String tag;
    private final Login login;
    private Resp connection;
    private int sequence;

    MapWriter(Recorder recorder, MapFollower maps, String name, String tag, Login login) {
        this.login = login;
        this.recorder = recorder;
        this.maps = maps;
        this.name = name;
        this.tag = tag;
    }

    @Override
    public void run() {
        MapFollower.View view = maps.view();
        view.map().shardOf(tag).ifPresent(shard -> write(shard, view.replicasToAwait(shard, recorder.now())));
    }

    private void write(SlotMap.Shard shard, int replicas) {
        List<String> keys = Stream.generate(() -> "{" + tag + "}" + name + ":" + sequence++)
                .limit(KEYS_PER_WRITE)
                .toList();
        long sent = recorder.now();
        Outcome outcome = Outcome.UNKNOWN;
        String detail = shard.primary().address();
        try {
            connectTo(shard.primary().address());
            connection.call(Stream.concat(Stream.of("MSET"), keys.stream().flatMap(key -> Stream.of(key, "1")))
                    .toArray(String[]::new));
            outcome = Outcome.ACKNOWLEDGED;
            if (shard.acks() > 0) {
                long count = (Long) connection.call("WAIT", Integer.toString(replicas), Integer.toString(WAIT_MILLIS));
                outcome = count >= replicas && confirms(count) ? Outcome.CONFIRMED : outcome;
                detail += " WAIT " + replicas + (outcome == Outcome.CONFIRMED ? "" : " returned " + count);
            }
        } catch (IOException e) {
            detail += " " + e.getMessage();
        }
        recorder.add(new Write(sent, recorder.now(), Client.SLOT_MAP, name, tag, keys, outcome, detail));
    }

    /** The map's age counts at the time of the reply, and {@code acks} may have grown since the request. */
    private boolean confirms(long count) {
        MapFollower.View view = maps.view();
        return view.map()
                .shardOf(tag)
                .filter(shard -> shard.acks() > 0 && count >= view.replicasToAwait(shard, recorder.now()))
                .isPresent();
    }

    private void connectTo(String address) {
        if (connection == null || !connection.host().equals(address)) {
            close();
            connection = new Resp(address, Resp.SERVER_PORT, TIMEOUT_MILLIS, login);
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
        }
    }
}
