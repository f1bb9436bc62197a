package io.slotkeeper.blackbox.client;

import io.slotkeeper.blackbox.history.Event.Client;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.plan.Layout;
import java.io.IOException;
import java.util.List;

/**
 * An application that follows the Sentinel client specification: it takes the primary from the first coordinator that
 * names one, verifies it with {@code ROLE}, and starts over after any error.
 */
final class SentinelWriter implements Workload.Task {
    private static final int TOPOLOGY_PORT = 26379;
    private static final int LOOKUP_MILLIS = 500;
    private static final int TIMEOUT_MILLIS = 1_000;

    private final Recorder recorder;
    private final String name;
    private final List<Host> coordinators;
    private Resp connection;
    private int sequence;

    SentinelWriter(Recorder recorder, String name, List<Host> coordinators) {
        this.recorder = recorder;
        this.name = name;
        this.coordinators = coordinators;
    }

    @Override
    public void run() {
        String key = "{" + Layout.MAIN_TAG + "}" + name + ":" + sequence++;
        long sent = recorder.now();
        Outcome outcome = Outcome.UNKNOWN;
        String detail;
        try {
            if (connection == null) {
                connect();
            }
            connection.call("SET", key, "1");
            outcome = Outcome.ACKNOWLEDGED;
            detail = connection.host();
        } catch (IOException e) {
            detail = (connection == null ? "" : connection.host() + " ") + e.getMessage();
            close();
        }
        recorder.add(
                new Write(sent, recorder.now(), Client.SENTINEL, name, Layout.MAIN_TAG, List.of(key), outcome, detail));
    }

    private void connect() throws IOException {
        connection = new Resp(lookUp(), Resp.SERVER_PORT, TIMEOUT_MILLIS);
        if (!(connection.call("ROLE") instanceof List<?> role && role.get(0).equals("master"))) {
            throw new IOException("is not a primary");
        }
    }

    private String lookUp() throws IOException {
        IOException failure = new IOException("no coordinator names a primary");
        for (Host coordinator : coordinators) {
            try (Resp sentinel = new Resp(coordinator.address(), TOPOLOGY_PORT, LOOKUP_MILLIS)) {
                if (sentinel.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster") instanceof List<?> address) {
                    return (String) address.get(0);
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
