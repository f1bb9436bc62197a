package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.resp.Reply;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Answers {@code SENTINEL} subcommands. Each shard appears as a monitored master, with the shard ID as the master name.
 * Stateless.
 */
final class SentinelReplies {
    private SentinelReplies() {}

    static Reply answer(List<String> words, TopologyView topology) {
        String subcommand = words.size() > 1 ? words.get(1).toLowerCase(Locale.ROOT) : "";
        return switch (subcommand) {
            case "get-master-addr-by-name" -> address(words, topology);
            case "masters" ->
                new Reply.ArrayReply(topology.map().shards().stream()
                        .map(shard -> master(shard, topology))
                        .toList());
            case "master" -> ofShard(words, topology, shard -> master(shard, topology));
            case "replicas", "slaves" ->
                ofShard(
                        words,
                        topology,
                        shard -> new Reply.ArrayReply(shard.replicas().stream()
                                .map(replica -> replica(replica, shard, topology))
                                .toList()));
            case "sentinels" ->
                ofShard(
                        words,
                        topology,
                        shard -> new Reply.ArrayReply(topology.otherCoordinators().stream()
                                .map(SentinelReplies::sentinel)
                                .toList()));
            case "ckquorum" ->
                ofShard(words, topology, shard -> new Reply.Status("OK " + sentinels(topology) + " usable Sentinels."));
            default ->
                Reply.error(
                        "ERR a coordinator supports only SENTINEL GET-MASTER-ADDR-BY-NAME, MASTERS, MASTER, REPLICAS,"
                                + " SENTINELS and CKQUORUM; use the slotkeeper command to change the cluster");
        };
    }

    private static Reply address(List<String> words, TopologyView topology) {
        if (words.size() != 3) {
            return Reply.error("ERR SENTINEL GET-MASTER-ADDR-BY-NAME requires the name of a shard, e.g. s1");
        }
        return topology.map()
                .shard(words.get(2))
                .map(shard -> topology.addressOf(shard.primary()))
                .map(address -> Reply.texts(List.of(address.host(), Integer.toString(address.port()))))
                .orElse(Reply.NIL);
    }

    private static Reply ofShard(List<String> words, TopologyView topology, Function<Shard, Reply> answer) {
        String name = words.size() > 2 ? words.get(2) : "";
        return topology.map()
                .shard(name)
                .map(answer)
                .orElseGet(() -> Reply.error(
                        "ERR No such master with that name: " + topology.map().unknownShardMessage(name)));
    }

    private static int sentinels(TopologyView topology) {
        return 1 + topology.otherCoordinators().size();
    }

    private static Reply master(Shard shard, TopologyView topology) {
        Address address = topology.addressOf(shard.primary());
        boolean down = topology.isDown(shard.primary()) || shard.state() == ShardState.LOST;
        return Reply.fields(
                "name",
                shard.id(),
                "ip",
                address.host(),
                "port",
                Integer.toString(address.port()),
                "runid",
                shard.primary().id().hex(),
                "flags",
                down ? "master,s_down,o_down" : "master",
                "last-ping-sent",
                "0",
                "last-ok-ping-reply",
                "0",
                "last-ping-reply",
                "0",
                "down-after-milliseconds",
                "1000",
                "role-reported",
                "master",
                "config-epoch",
                Long.toString(shard.epoch()),
                "num-slaves",
                Integer.toString(shard.replicas().size()),
                "num-other-sentinels",
                Integer.toString(topology.otherCoordinators().size()),
                "quorum",
                Integer.toString(sentinels(topology) / 2 + 1),
                "failover-timeout",
                "1000",
                "parallel-syncs",
                "1");
    }

    private static Reply replica(Node replica, Shard shard, TopologyView topology) {
        Address address = topology.addressOf(replica);
        Address primary = topology.addressOf(shard.primary());
        boolean down = topology.isDown(replica);
        return Reply.fields(
                "name", address.toString(),
                "ip", address.host(),
                "port", Integer.toString(address.port()),
                "runid", replica.id().hex(),
                "flags", down ? "slave,s_down,disconnected" : "slave",
                "last-ping-sent", "0",
                "last-ok-ping-reply", "0",
                "last-ping-reply", "0",
                "down-after-milliseconds", "1000",
                "role-reported", "slave",
                "master-link-down-time", "0",
                "master-link-status", down ? "err" : "ok",
                "master-host", primary.host(),
                "master-port", Integer.toString(primary.port()),
                "slave-priority", "100",
                "slave-repl-offset", "0",
                "replica-announced", "1");
    }

    private static Reply sentinel(Address address) {
        return Reply.fields(
                "name", address.toString(),
                "ip", address.host(),
                "port", Integer.toString(address.port()),
                "runid", "",
                "flags", "sentinel",
                "last-ping-sent", "0",
                "last-ok-ping-reply", "0",
                "last-ping-reply", "0",
                "down-after-milliseconds", "1000");
    }
}
