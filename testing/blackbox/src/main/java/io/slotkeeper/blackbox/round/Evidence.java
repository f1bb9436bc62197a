package io.slotkeeper.blackbox.round;

import io.slotkeeper.blackbox.client.Rest;
import io.slotkeeper.blackbox.history.Event;
import io.slotkeeper.blackbox.history.Event.Probe;
import io.slotkeeper.blackbox.history.Event.Ready;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Installation;
import io.slotkeeper.blackbox.lab.Lab;
import io.slotkeeper.blackbox.lab.Shell;
import io.slotkeeper.blackbox.plan.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Saves what is needed to understand a failed round. */
public final class Evidence {
    private Evidence() {}

    public static void save(Path directory, Installation installation, History history) throws IOException {
        installation
                .coordinators()
                .forEach(host -> host.service(Part.COORDINATOR).dumpThreads());
        Files.createDirectories(directory);
        Files.writeString(
                directory.resolve("status.txt"), installation.cli("status").output() + "\n");
        saveStatus(directory, installation.coordinators());
        saveLogs(directory, history);
    }

    /** Saves the status and the history that the coordinators report. */
    public static void saveStatus(Path directory, List<Host> coordinators) throws IOException {
        for (Host coordinator : coordinators) {
            Files.writeString(
                    directory.resolve(coordinator.name() + "-status.json"),
                    Rest.get(coordinator, "/v1/status").text());
        }
        Files.writeString(
                directory.resolve("product-history.json"),
                Rest.getFromAny(coordinators, "/v1/history?limit=1000").toPrettyString());
    }

    /** Saves what the clients saw, and the logs of all processes. */
    public static void saveLogs(Path directory, History history) throws IOException {
        Files.write(
                directory.resolve("history.txt"),
                history.events().stream().map(Event::toString).toList());
        Files.write(directory.resolve("timeline.txt"), timeline(history));
        Shell.run("cp", "-rT", Lab.LOGS.toString(), directory.toString());
    }

    /** The history without the requests that had the same result as the client's previous one. */
    private static List<String> timeline(History history) {
        Map<String, Object> latest = new HashMap<>();
        List<String> lines = new ArrayList<>();
        for (Event event : history.events()) {
            boolean repeated = false;
            if (event instanceof Write write) {
                repeated = repeats(latest, write.name() + write.tag(), write.outcome() + write.detail());
            } else if (event instanceof Probe probe) {
                repeated = repeats(latest, probe.server() + probe.tag(), probe.accepted());
            } else if (event instanceof Ready ready) {
                repeated = repeats(latest, ready.coordinator(), ready.ready());
            }
            if (!repeated) {
                lines.add(event.toString());
            }
        }
        return lines;
    }

    private static boolean repeats(Map<String, Object> latest, String client, Object result) {
        return result.equals(latest.put(client, result));
    }
}
