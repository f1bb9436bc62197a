package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.client.Resp;
import io.slotkeeper.blackbox.differential.Scene.Role;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Service;
import io.slotkeeper.blackbox.lab.Wait;
import io.slotkeeper.blackbox.plan.Layout;
import io.slotkeeper.blackbox.plan.Names;
import io.slotkeeper.blackbox.plan.Part;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One step of an {@link Incident}. A step that concerns a process which this manager does not have does nothing. */
record Action(String text, Effect effect) {
    /** The default {@code RestartSec} of systemd. */
    private static final long RESTART_MILLIS = 100;

    private static final long STOP_MILLIS = 30_000;

    interface Effect {
        void on(Scene scene) throws IOException;
    }

    void run(Scene scene) throws IOException {
        scene.recorder().note(text);
        effect.on(scene);
    }

    static Action sleep(int seconds) {
        return new Action("wait " + seconds + " s", scene -> Wait.millis(seconds * 1_000L));
    }

    static Action repeat(int times, Action... actions) {
        return new Action("repeat " + times + " times", scene -> {
            for (int i = 0; i < times; i++) {
                for (Action action : actions) {
                    action.run(scene);
                }
            }
        });
    }

    // Processes

    /** SIGKILL. The processes stay down until {@link #start}. */
    static Action kill(Role... roles) {
        return onServices("kill", roles, Service::kill);
    }

    /** SIGKILL, after which the service manager restarts the process. */
    static Action crash(Role... roles) {
        return onServices("crash", roles, service -> {
            service.kill();
            Wait.millis(RESTART_MILLIS);
            service.release();
        });
    }

    /** SIGTERM to all of the processes at once. They stay down until {@link #start}. */
    static Action stop(Role... roles) {
        return new Action(describe("stop", roles), scene -> {
            List<Service> services = scene.services(roles);
            services.forEach(Service::stop);
            if (!Wait.until(STOP_MILLIS, () -> services.stream().noneMatch(Service::isRunning))) {
                throw new IOException("a process does not exit after SIGTERM");
            }
        });
    }

    static Action freeze(Role... roles) {
        return onServices("freeze", roles, Service::freeze);
    }

    /** Starts the processes, or lets frozen ones continue. */
    static Action start(Role... roles) {
        return onServices("start", roles, Service::release);
    }

    /** Kills the primary's next background save, as the OOM killer would. */
    static Action killSave() {
        return new Action("kill the child of a background save", scene -> {
            Host primary = scene.host(Role.PRIMARY);
            scene.site().call(primary, "CONFIG", "SET", "rdb-key-save-delay", "1000");
            // A child may have finished its work just before the signal.
            Site.await("a failed save", () -> {
                boolean failed = ((String) scene.site().call(primary, "INFO", "persistence"))
                        .contains("rdb_last_bgsave_status:err");
                if (!failed) {
                    primary.service(Part.SERVER).killChildren();
                }
                return failed;
            });
            scene.site().call(primary, "CONFIG", "SET", "rdb-key-save-delay", "0");
        });
    }

    // Hosts

    static Action powerOff(Role... roles) {
        return onHosts("power off", roles, Host::cutPower);
    }

    /** Stops all processes and drops all packets, as a snapshot or a live migration does. */
    static Action pauseMachine(Role... roles) {
        return onHosts("pause the machine of", roles, host -> {
            host.services().values().forEach(Service::freeze);
            host.network().filter(List.of("input iif eth0 drop", "output oif eth0 drop"));
        });
    }

    /** Ends a power cut or a pause. */
    static Action restore(Role... roles) {
        return onHosts("restore the host of", roles, Host::restore);
    }

    static Action fillDisk(Role... roles) {
        return onHosts("fill the disk of", roles, Host::fillDisk);
    }

    static Action freeDisk(Role... roles) {
        return onHosts("free the disk of", roles, Host::freeDisk);
    }

    // Network

    /** Cuts a host off from all others. The clients still reach it. */
    static Action isolate(Role role) {
        return new Action(describe("isolate", role), scene -> {
            Host host = scene.host(role);
            String others = scene.site().hosts().stream()
                    .filter(other -> !other.equals(host))
                    .map(Host::address)
                    .collect(Collectors.joining(", ", "{ ", " }"));
            host.network().filter(List.of("input ip saddr " + others + " drop", "output ip daddr " + others + " drop"));
        });
    }

    /** Closes the replication link, and blocks new ones in the primary's firewall. */
    static Action cutReplication() {
        return new Action("cut the replication link", scene -> {
            block(scene, Resp.SERVER_PORT);
            scene.site().call(scene.host(Role.PRIMARY), "CLIENT", "KILL", "TYPE", "replica");
            scene.site().call(scene.host(Role.REPLICA), "CLIENT", "KILL", "TYPE", "master");
        });
    }

    /** Blocks the gossip between the primary and its replica, in the primary's firewall. */
    static Action cutClusterBus() {
        return new Action("cut the cluster bus", scene -> block(scene, Resp.SERVER_PORT + 10_000));
    }

    /** Clears a host's firewall. */
    static Action reconnect(Role... roles) {
        return onHosts("reconnect", roles, host -> host.network().clearFilters());
    }

    static Action silenceDns() {
        return new Action(
                "silence the name server", scene -> scene.site().nameServer().setAnswering(false));
    }

    static Action restoreDns() {
        return new Action(
                "restore the name server", scene -> scene.site().nameServer().setAnswering(true));
    }

    // The operator

    /** {@code CONFIG SET} on the current primary. */
    static Action configure(String name, String value) {
        return new Action(
                "set " + name + " " + value, scene -> scene.application().call("CONFIG", "SET", name, value));
    }

    /** A manager may refuse, and nothing happens without one. */
    static Action switchOver() {
        return new Action("switch over", scene -> {
            scene.recorder().note("the reply is " + scene.manager().switchOver(scene.host(Role.REPLICA)));
            Wait.millis(2_000);
        });
    }

    /** Stores keys in a slot of the second shard, and migrates that slot to the primary. */
    static Action moveSlotHere() {
        return new Action("move a slot to the primary", scene -> {
            scene.application().store(Site.SECOND_TAG, "moved", 1_000);
            scene.manager()
                    .moveSlot(
                            Site.SECOND_TAG, scene.application().primaryOf(Site.SECOND_TAG), scene.host(Role.PRIMARY));
        });
    }

    /** Stores keys in a slot of the second shard, and waits until they are on its disks. */
    static Action storeOnDisk() {
        return new Action("store keys on the disks of the second shard", scene -> {
            scene.application().store(Site.SECOND_TAG, "moved", 1_000);
            NoManager.saveAll(scene.site());
        });
    }

    /**
     * Migrates the slot of {@link #storeOnDisk} to the primary, and cuts the power of all servers for 3 s.
     *
     * @param atCutover whether to do that as soon as the primary serves the slot, instead of after the migration
     */
    static Action moveSlotAndCutPower(boolean atCutover) {
        return new Action("move a slot and cut the power " + (atCutover ? "at its cutover" : "afterwards"), scene -> {
            Host from = scene.application().primaryOf(Site.SECOND_TAG);
            Host to = scene.host(Role.PRIMARY);
            FutureTask<Void> move = new FutureTask<>(() -> {
                scene.manager().moveSlot(Site.SECOND_TAG, from, to);
                return null;
            });
            new Thread(move, "move").start();
            Site.await(
                    "the migration",
                    () -> (atCutover || move.isDone())
                            && scene.site().call(to, "EXISTS", "{" + Site.SECOND_TAG + "}") instanceof Long);
            scene.site().servers().parallelStream().forEach(Host::cutPower);
            Wait.millis(3_000);
            scene.site().servers().parallelStream().forEach(Host::restore);
        });
    }

    /** {@code REPLICAOF NO ONE} and new keys on the replica. They count as lost only if no server has them in the end. */
    static Action divergeReplica(int keys) {
        return new Action(
                "detach the replica and write to it",
                scene -> scene.application().detachAndStore(scene.host(Role.REPLICA), keys));
    }

    // The application

    static Action startWriting() {
        return new Action("start to write", scene -> scene.application().startWriting());
    }

    static Action addClientsWithoutTimeout(int count) {
        return new Action(
                "add " + count + " clients", scene -> scene.application().addWritersWithoutTimeout(count));
    }

    /** Stores keys of 1 KB that expire long after the run. */
    static Action store(String prefix, int keys) {
        return new Action(
                "store " + keys + " " + prefix, scene -> scene.application().store(Layout.MAIN_TAG, prefix, keys));
    }

    static Action storeExpiring(int keys, int seconds) {
        return new Action(
                "store " + keys + " expiring keys", scene -> scene.application().storeExpiring(keys, seconds));
    }

    /** Deletes stored keys. One that returns counts as lost. */
    static Action delete(String prefix, int keys) {
        return new Action(
                "delete " + keys + " " + prefix, scene -> scene.application().delete(prefix, keys));
    }

    /** From now on, a primary without keyspace events does not serve the application. */
    static Action relyOnKeyspaceEvents() {
        return new Action("enable keyspace events", scene -> scene.application().relyOnKeyspaceEvents());
    }

    /** {@code DEBUG SLEEP} stands for {@code KEYS} on much data. It is repeated after an error, as job queues do. */
    static Action blockingCommand(int seconds) {
        return new Action(
                "run a command of " + seconds + " s",
                scene -> scene.application().callWithRetries("DEBUG", "SLEEP", Integer.toString(seconds)));
    }

    static Action longScript(int seconds) {
        return new Action(
                "run a script of " + seconds + " s",
                scene -> scene.application().compute(seconds * 1_000));
    }

    /** Runs scripts of 0.3 s in the background. */
    static Action slowScripts(int seconds) {
        return new Action("start slow scripts", scene -> scene.application().computeInBackground(300, seconds));
    }

    static Action oversizedPool(int connections, int seconds) {
        return new Action(
                "hold " + connections + " connections for " + seconds + " s",
                scene -> scene.application().holdConnections(connections, seconds));
    }

    private static void block(Scene scene, int port) {
        String replica = scene.host(Role.REPLICA).address();
        scene.host(Role.PRIMARY)
                .network()
                .filter(List.of(
                        "input ip saddr %s tcp dport %d drop".formatted(replica, port),
                        "output ip daddr %s tcp dport %d drop".formatted(replica, port)));
    }

    private static Action onServices(String verb, Role[] roles, Consumer<Service> effect) {
        return new Action(describe(verb, roles), scene -> scene.services(roles).forEach(effect));
    }

    /** The hosts are hit at the same moment. */
    private static Action onHosts(String verb, Role[] roles, Consumer<Host> effect) {
        return new Action(
                describe(verb, roles),
                scene -> Stream.of(roles).map(scene::host).parallel().forEach(effect));
    }

    private static String describe(String verb, Role... roles) {
        return Stream.of(roles).map(Names::of).collect(Collectors.joining(", ", verb + " ", ""));
    }
}
