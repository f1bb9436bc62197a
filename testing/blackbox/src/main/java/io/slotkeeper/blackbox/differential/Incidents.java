package io.slotkeeper.blackbox.differential;

import static io.slotkeeper.blackbox.differential.Action.*;
import static io.slotkeeper.blackbox.differential.Incident.Mode.*;
import static io.slotkeeper.blackbox.differential.Incident.Setup.*;
import static io.slotkeeper.blackbox.differential.Incident.incident;
import static io.slotkeeper.blackbox.differential.Scene.Role.*;

import java.util.List;
import java.util.stream.Stream;

/**
 * The incidents of the differential suite. Each begins with a primary and a replica in sync, 1,000 keys, and an
 * application that writes. A fault lasts until an action ends it.
 *
 * <p>Losses are compared without a tolerance. An incident must therefore not lose a random amount under every manager,
 * as a power cut of all hosts with {@code appendfsync everysec} would.
 */
public final class Incidents {
    private static final String AOF = "appendonly yes";
    private static final String FSYNC_ALWAYS = "appendfsync always";
    private static final String FREQUENT_SAVES = "save 3 1";
    private static final String DEBUG = "enable-debug-command yes";

    public static final List<Incident> ALL = Stream.of(
                    failures(),
                    restarts(),
                    load(),
                    resources(),
                    settings(),
                    oldData(),
                    migrations(),
                    adoption(),
                    network())
            .flatMap(List::stream)
            .toList();

    private Incidents() {}

    static Incident named(String name) {
        return ALL.stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    }

    private static List<Incident> failures() {
        return List.of(
                incident("crash", "The primary crashes, and restarts at once without an AOF.")
                        .then(crash(PRIMARY)),
                incident("crash-with-aof", "The primary crashes, and restarts at once from its AOF.")
                        .only(GROUP)
                        .with(AOF)
                        .then(crash(PRIMARY)),
                incident("host-lost", "The primary's host is lost for good.").then(powerOff(PRIMARY)),
                incident("hang", "The primary's process stops for good.")
                        .only(GROUP)
                        .then(freeze(PRIMARY)),
                incident("stall", "The primary's process stops for 8 s, and continues.")
                        .only(GROUP)
                        .with(AOF)
                        .then(freeze(PRIMARY), sleep(8), start(PRIMARY)),
                incident("machine-paused", "The primary's machine is paused for 5 s.")
                        .then(addClientsWithoutTimeout(10), sleep(1), pauseMachine(PRIMARY), sleep(5), restore(PRIMARY))
                        .then(sleep(5)));
    }

    private static List<Incident> restarts() {
        return List.of(
                incident("restart", "The primary restarts in order, from its RDB.")
                        .then(stop(PRIMARY), start(PRIMARY)),
                incident("reboot", "The primary's host loses power for 10 s.")
                        .only(CLUSTER)
                        .with(AOF, FSYNC_ALWAYS)
                        .then(powerOff(PRIMARY), sleep(10), restore(PRIMARY)),
                incident("restart-without-replica", "The primary restarts in order, 15 s after its replica was lost.")
                        .with(AOF)
                        .then(powerOff(REPLICA), sleep(15), stop(PRIMARY), start(PRIMARY)),
                incident(
                                "restart-replica-first",
                                "Both servers stop in order. The replica starts 10 s before the primary.")
                        .with(AOF)
                        .then(stop(REPLICA), sleep(1), stop(PRIMARY), start(REPLICA), sleep(10), start(PRIMARY)),
                incident(
                                "restart-primary-first",
                                "Both servers stop in order. The primary starts 15 s before the replica.")
                        .with(AOF)
                        .then(stop(PRIMARY, REPLICA), start(PRIMARY), sleep(15), start(REPLICA)),
                incident("power-cut", "The hosts of both servers lose power for 10 s.")
                        .with(AOF, FSYNC_ALWAYS)
                        .then(powerOff(PRIMARY, REPLICA), sleep(10), restore(PRIMARY, REPLICA)),
                incident("replica-restart-behind-haproxy", "The replica restarts, and its agent 15 s later.")
                        .only(GROUP)
                        .given(LOAD_BALANCER)
                        .then(stop(REPLICA_AGENT, REPLICA), start(REPLICA), sleep(15), start(REPLICA_AGENT)),
                incident("managers-down", "The coordinator, or every Sentinel, is down for 10 s.")
                        .only(GROUP)
                        .then(kill(MANAGERS), sleep(10), start(MANAGERS), sleep(5)));
    }

    private static List<Incident> load() {
        return List.of(
                incident("long-command", "A command blocks the primary for 8 s.")
                        .only(GROUP)
                        .with(DEBUG)
                        .then(blockingCommand(8)),
                incident("long-command-retried", "A command takes 20 s, and its client repeats it after an error.")
                        .with(DEBUG, AOF)
                        .then(blockingCommand(20)),
                incident("long-script", "A script writes a key, and then computes for 8 s.")
                        .only(CLUSTER)
                        .then(longScript(8)),
                incident(
                                "slow-scripts",
                                "Scripts of 0.3 s run while the replica is lost and the managers stall three times for 4 s.")
                        .only(GROUP)
                        .then(powerOff(REPLICA), sleep(3), slowScripts(20))
                        .then(repeat(3, sleep(2), freeze(MANAGERS), sleep(4), start(MANAGERS))),
                incident(
                                "connections-full",
                                "For 30 s, a pool opens more connections to the primary than maxclients allows.")
                        .with("maxclients 100")
                        .then(oversizedPool(150, 30)));
    }

    private static List<Incident> resources() {
        return List.of(
                incident(
                                "memory-full",
                                "An adopted primary reaches maxmemory. After 5 s, the operator raises it with CONFIG SET.")
                        .given(ADOPTED)
                        .with("maxmemory 10mb")
                        .then(store("sessions", 10_000), sleep(5), configure("maxmemory", "100mb"), sleep(5)),
                incident("disk-full", "The disk with the primary's AOF is full for 15 s.")
                        .with(AOF)
                        .then(fillDisk(PRIMARY), sleep(15), freeDisk(PRIMARY)),
                incident("disk-full-rdb", "The primary's saves fail for 15 s, because its disk is full.")
                        .only(GROUP)
                        .with(FREQUENT_SAVES)
                        .then(fillDisk(PRIMARY), sleep(15), freeDisk(PRIMARY)),
                incident("replica-disk-full", "The disk with the replica's AOF is full for 10 s.")
                        .only(CLUSTER)
                        .with(AOF)
                        .then(fillDisk(REPLICA), sleep(10), freeDisk(REPLICA)),
                incident("save-killed", "The child process of one background save is killed.")
                        .with(FREQUENT_SAVES)
                        .then(killSave(), sleep(10)));
    }

    private static List<Incident> settings() {
        return List.of(
                incident("switchover", "The operator asks for a switchover.")
                        .only(GROUP)
                        .then(switchOver()),
                incident("smaller-maxmemory", "Only the primary's maxmemory was raised before a switchover.")
                        .with("maxmemory 10mb", "maxmemory-policy volatile-lru")
                        .then(
                                configure("maxmemory", "100mb"),
                                store("sessions", 20_000),
                                sleep(3),
                                switchOver(),
                                sleep(3)),
                incident(
                                "keyspace-events",
                                "The application enabled keyspace events with CONFIG SET before a switchover.")
                        .then(relyOnKeyspaceEvents(), sleep(3), switchOver()));
    }

    private static List<Incident> oldData() {
        return List.of(
                incident("stale-replica", "The replica has had no link for 45 s when the primary crashes for 8 s.")
                        .with(AOF)
                        .then(cutReplication(), sleep(45), kill(PRIMARY), reconnect(PRIMARY), sleep(8), start(PRIMARY)),
                incident(
                                "diverged-replica",
                                "Someone detaches the replica and writes to it. Later, the primary is cut off for 6 s.")
                        .only(GROUP)
                        .with(AOF)
                        .then(divergeReplica(500), sleep(12), isolate(PRIMARY), sleep(6), reconnect(PRIMARY), sleep(5)),
                incident(
                                "drained-queue",
                                "The primary deletes all keys while the replica is down, and then both restart.")
                        .given(IDLE)
                        .with(AOF)
                        .then(store("jobs", 1_000), stop(REPLICA), delete("jobs", 1_000), stop(PRIMARY))
                        .then(start(REPLICA, PRIMARY), startWriting()),
                incident(
                                "expiry-after-restart",
                                "Both servers crash after deletions that the replica lacks. Keys expire before they return.")
                        .only(GROUP)
                        .given(IDLE)
                        .with(AOF, FSYNC_ALWAYS)
                        .then(store("jobs", 10), storeExpiring(100, 6), cutReplication(), delete("jobs", 5))
                        .then(kill(REPLICA, PRIMARY), reconnect(PRIMARY), sleep(7), start(REPLICA), sleep(1))
                        .then(start(PRIMARY), startWriting()),
                incident(
                                "outdated-slot-view",
                                "The replica misses that a slot has moved to its shard. Later, the primary crashes for 8 s.")
                        .only(CLUSTER)
                        .given(TWO_SHARDS)
                        .with(AOF)
                        .then(cutClusterBus(), stop(REPLICA), moveSlotHere(), start(REPLICA), sleep(30))
                        .then(kill(PRIMARY), sleep(8), start(PRIMARY), reconnect(PRIMARY)));
    }

    private static List<Incident> migrations() {
        return List.of(
                migration(
                        "power-cut-during-migration", "as a slot changes its owner. They have only save points.", true),
                migration("power-cut-after-migration", "after a slot has migrated. They have only save points.", false),
                migration("power-cut-during-migration-aof", "as a slot changes its owner. They have an AOF.", true)
                        .with(AOF),
                migration("power-cut-after-migration-aof", "after a slot has migrated. They have an AOF.", false)
                        .with(AOF));
    }

    private static Incident migration(String name, String circumstances, boolean atCutover) {
        return incident(name, "All servers lose power " + circumstances)
                .only(CLUSTER)
                .given(TWO_SHARDS, IDLE)
                .then(storeOnDisk(), moveSlotAndCutPower(atCutover), sleep(15), startWriting());
    }

    private static List<Incident> adoption() {
        return List.of(
                incident("adopted-crash", "An adopted primary crashes with its agent, which returns 8 s after it.")
                        .given(ADOPTED)
                        .then(kill(PRIMARY_AGENT), crash(PRIMARY), sleep(8), start(PRIMARY_AGENT)),
                incident("adopted-behind-haproxy", "An adopted primary is down for 8 s, and its agent for 8 s more.")
                        .only(GROUP)
                        .given(ADOPTED, LOAD_BALANCER)
                        .with(AOF)
                        .then(kill(PRIMARY_AGENT, PRIMARY), sleep(8), start(PRIMARY), sleep(8), start(PRIMARY_AGENT)));
    }

    private static List<Incident> network() {
        return List.of(
                incident("partition", "For 10 s, only the clients reach the primary's host.")
                        .then(isolate(PRIMARY), sleep(10), reconnect(PRIMARY)),
                incident(
                                "partition-without-agent",
                                "For 15 s, only the clients reach the primary's host, whose agent is stopped.")
                        .then(stop(PRIMARY_AGENT), sleep(2), isolate(PRIMARY), sleep(15), reconnect(PRIMARY))
                        .then(start(PRIMARY_AGENT)),
                incident(
                                "dns-outage",
                                "The name server is silent for 60 s. After 35 s, the primary crashes and restarts.")
                        .given(HOST_NAMES)
                        .with(AOF)
                        .then(silenceDns(), sleep(35), crash(PRIMARY), sleep(25), restoreDns()));
    }
}
