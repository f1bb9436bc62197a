package io.slotkeeper.cli.setup.host;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Namespace;
import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps the Raft group in line with the inventory.
 *
 * <pre>
 * this host's coordinator                    steps
 * is no member, or at another address        start it, and add it
 * is a member, and has lost its Raft log     start it as a replacement
 * has left the inventory                     remove it, stop it, and set its Raft log aside
 * </pre>
 *
 * <p>A former coordinator is removed by the first installation that finds all the inventory's coordinators in the group.
 */
final class CoordinatorPlan {
    private static final String MEMBERS = "/v1/coordinators";
    private static final int MAX_MEMBERS = 5;

    final List<Change> beforeStart = new ArrayList<>();
    final List<Change> afterStart = new ArrayList<>();
    final List<String> obstacles = new ArrayList<>();

    private final Machine machine;
    private final Bundle bundle;
    private final Namespace namespace;

    /** A drop-in that ends with the next boot at the latest, because it is unsafe if the data directory's disk is missing only for a while. */
    private final String replaceFile;

    private final String id;
    private final String token;

    /** The Raft addresses by ID, as they will be after the steps so far. Empty if no coordinator has answered. */
    private final Map<String, String> members = new TreeMap<>();

    /** @param starts whether the installation starts or restarts the coordinator */
    CoordinatorPlan(Machine machine, Bundle bundle, Optional<Bundle> installed, boolean starts) throws IOException {
        this.machine = machine;
        this.bundle = bundle;
        this.namespace = bundle.namespace();
        this.replaceFile = "/run/systemd/system/" + namespace.coordinatorUnit() + ".d/replace.conf";
        this.id = bundle.host().name();
        boolean leaves = !bundle.hasCoordinator()
                && installed.filter(Bundle::hasCoordinator).isPresent();
        this.token = (leaves ? installed.orElseThrow() : bundle).secret(Bundle.ADMIN_TOKEN);
        boolean sameGroup =
                installed.filter(before -> peers(before).equals(peers(bundle))).isPresent();
        if (leaves || (bundle.hasCoordinator() && (starts || !sameGroup))) {
            readMembers();
        }
        if (leaves) {
            leave();
        } else if (!members.isEmpty()) {
            join();
        }
    }

    /** Returns the Raft addresses of the inventory's coordinators. */
    static Map<String, String> peers(Bundle bundle) {
        Map<String, String> peers = new TreeMap<>();
        bundle.inventory()
                .coordinatorsBeside(bundle.host())
                .forEach(host ->
                        peers.put(host.name(), host.endpoint(bundle.namespace().port(Port.RAFT))));
        return peers;
    }

    private void readMembers() {
        try {
            request(bundle.siteUrls(), "GET", MEMBERS, "")
                    .path("coordinators")
                    .forEach(member -> members.put(
                            member.path("id").asText(), member.path("address").asText()));
        } catch (IOException e) {
            // There is no group yet, or it is down. A coordinator without a Raft log refuses to start in an existing
            // group.
        }
    }

    private void join() throws IOException {
        String address = peers(bundle).get(id);
        boolean empty = isEmpty(machine.path(namespace.dataDirectory()));
        if (empty && address.equals(members.get(id))) {
            HostFile dropIn = HostFile.settings(
                    replaceFile, "[Service]\nEnvironment=SLOTKEEPER_REPLACE_WHEN_EMPTY=true", "rw-r--r--");
            beforeStart.add(new Change(
                    "replace coordinator " + id + ", whose Raft log is lost", List.of(), () -> dropIn.write(machine)));
        } else if (!address.equals(members.get(id))) {
            if (empty && members.containsKey(id)) {
                beforeStart.add(remove(id));
            } else if (members.size() == MAX_MEMBERS && !members.containsKey(id)) {
                formerMembers().stream().findFirst().ifPresent(former -> beforeStart.add(remove(former)));
            }
            members.put(id, address);
            String body = Json.write(Map.of("id", id, "address", address));
            afterStart.add(Change.repeated(
                    "add coordinator " + id + " to the Raft group", () -> request(otherUrls(), "POST", MEMBERS, body)));
        }
        // The installation of the next host may restart another coordinator.
        afterStart.add(Change.repeated("wait until coordinator " + id + " has caught up", () -> {
            request(List.of(ownUrl()), "GET", MEMBERS, "");
            if (Files.deleteIfExists(machine.path(replaceFile))) {
                Change.daemonReload(machine).action().run();
            }
        }));
        if (members.keySet().containsAll(peers(bundle).keySet())) {
            formerMembers().forEach(former -> afterStart.add(remove(former)));
        }
    }

    private void leave() {
        if (!members.keySet().containsAll(peers(bundle).keySet())) {
            obstacles.add("Coordinator " + id
                    + " is needed until all coordinators of the inventory run. Install their hosts first.");
        } else if (members.containsKey(id)) {
            afterStart.add(remove(id));
        }
        afterStart.add(Change.systemctl(machine, "disable", namespace.coordinatorUnit()));
        afterStart.add(Change.systemctl(machine, "stop", namespace.coordinatorUnit()));
        Path data = machine.path(namespace.dataDirectory());
        if (Files.exists(data)) {
            afterStart.add(new Change(
                    "rename " + namespace.dataDirectory(),
                    List.of(),
                    () -> Files.move(
                            data,
                            data.resolveSibling(data.getFileName() + "-removed-"
                                    + Instant.now().getEpochSecond()))));
        }
    }

    /** A coordinator that was never in the inventory stays, because the operator has added it. */
    private List<String> formerMembers() {
        return bundle.formerCoordinators().stream().filter(members::containsKey).toList();
    }

    private Change remove(String member) {
        members.remove(member);
        return Change.repeated("remove coordinator " + member + " from the Raft group", () -> {
            if (request(otherUrls(), "GET", MEMBERS, "")
                    .path("coordinators")
                    .findValuesAsText("id")
                    .contains(member)) {
                request(otherUrls(), "DELETE", MEMBERS + "/" + member, "");
            }
        });
    }

    private URI ownUrl() {
        return URI.create("https://" + bundle.host().endpoint(namespace.port(Port.API)));
    }

    /** Returns the URLs with this host's last, because it may not be serving. */
    private List<URI> otherUrls() {
        return bundle.siteUrls().stream()
                .sorted(Comparator.comparing(ownUrl()::equals))
                .toList();
    }

    private JsonNode request(List<URI> urls, String method, String path, String body) throws IOException {
        return machine.request(urls, bundle.secret(Bundle.CA), token, method, path, body);
    }

    private static boolean isEmpty(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return true;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.noneMatch(
                    file -> Files.isRegularFile(file) && file.toFile().length() > 0);
        }
    }
}
