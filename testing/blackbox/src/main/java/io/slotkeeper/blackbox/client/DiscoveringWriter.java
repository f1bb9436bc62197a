package io.slotkeeper.blackbox.client;

import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Login;
import io.slotkeeper.blackbox.plan.Layout;
import java.io.IOException;
import java.util.List;

/**
 * An application that behaves as the Sentinel client specification asks, with any {@link Discovery}: it looks the
 * primary up, verifies it with {@code ROLE}, and starts over after any error. Each run writes one new key. The detail of
 * an acknowledged write is the server's address.
 */
public final class DiscoveringWriter implements Workload.Task {
    private final Recorder recorder;
    private final String name;
    private final Discovery discovery;
    private final int timeoutMillis;
    private final Login login;
    private Resp connection;
    private int sequence;

    public DiscoveringWriter(Recorder recorder, String name, Discovery discovery, int timeoutMillis, Login login) {
        this.recorder = recorder;
        this.name = name;
        this.discovery = discovery;
        this.timeoutMillis = timeoutMillis;
        this.login = login;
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
        recorder.add(new Write(
                sent, recorder.now(), discovery.kind(), name, Layout.MAIN_TAG, List.of(key), outcome, detail));
    }

    private void connect() throws IOException {
        connection = new Resp(discovery.primaryOf(Layout.MAIN_TAG).address(), Resp.SERVER_PORT, timeoutMillis, login);
        if (!(connection.call("ROLE") instanceof List<?> role && role.get(0).equals("master"))) {
            throw new IOException("is not a primary");
        }
    }

    /** Closes the connection. The next run opens a new one. */
    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
