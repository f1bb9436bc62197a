package io.slotkeeper.blackbox.client;

import io.slotkeeper.blackbox.history.Event.Probe;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Login;
import java.io.IOException;

/** A client that never looks at the map, and keeps writing to one server. */
final class DirectWriter implements Workload.Task {
    private static final int TIMEOUT_MILLIS = 1_000;

    private final Recorder recorder;
    private final String tag;
    private final Host server;
    private final Resp connection;

    DirectWriter(Recorder recorder, String tag, Host server, Login login) {
        this.recorder = recorder;
        this.tag = tag;
        this.server = server;
        this.connection = new Resp(server.address(), Resp.SERVER_PORT, TIMEOUT_MILLIS, login);
    }

    @Override
    public void run() {
        long sent = recorder.now();
        boolean accepted = write();
        recorder.add(new Probe(sent, recorder.now(), tag, server.name(), accepted));
    }

    private boolean write() {
        try {
            return "OK".equals(connection.call("SET", "{" + tag + "}direct", server.name()));
        } catch (IOException refused) {
            return false;
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
