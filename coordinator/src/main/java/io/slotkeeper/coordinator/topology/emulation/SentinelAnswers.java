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
final class SentinelAnswers {
    private SentinelAnswers() {}

    static Reply answer(List<String> words, ClusterPicture picture) {
        String what = words.size() > 1 ? words.get(1).toLowerCase(Locale.ROOT) : "";
        return switch (what) {
            case "get-master-addr-by-name" -> address(words, picture);
            case "masters" ->
                new Reply.Items(picture.map().shards().stream()
                        .map(shard -> master(shard, picture))
                        .toList());
            case "master" -> ofShard(words, picture, shard -> master(shard, picture));
            case "replicas", "slaves" ->
                ofShard(
                        words,
                        picture,
                        shard -> new Reply.Items(shard.replicas().stream()
                                .map(replica -> replica(replica, shard, picture))
                                .toList()));
            case "sentinels" ->
                ofShard(
                        words,
                        picture,
                        shard -> new Reply.Items(picture.others().stream()
                                .map(SentinelAnswers::sentinel)
                                .toList()));
            case "ckquorum" ->
                ofShard(words, picture, shard -> new Reply.Status("OK " + sentinels(picture) + " usable Sentinels."));
            default ->
                Reply.problem("ERR a coordinator supports only SENTINEL GET-MASTER-ADDR-BY-NAME, MASTERS, MASTER, REPLICAS," + " SENTINELS and CKQUORUM; use the slotkeeper command to change the cluster");
        };
    }

    private static Reply address(List<String> words, ClusterPicture picture) {
        if (words.size() != 3) {
            return Reply.problem("ERR SENTINEL GET-MASTER-ADDR-BY-NAME requires the name of a shard, e.g. s1");
        }
        return picture.map()
                .shard(words.get(2))
                .map(shard -> picture.addressOf(shard.primary()))
                .map(address -> Reply.texts(List.of(address.host(), Integer.toString(address.port()))))
                .orElse(Reply.NOTHING);
    }

    private static Reply ofShard(List<String> words, ClusterPicture picture, Function<Shard, Reply> answer) {
        String name = words.size() > 2 ? words.get(2) : "";
        return picture.map()
                .shard(name)
                .map(answer)
                .orElseGet(() -> Reply.problem(
                        "ERR No such master with that name: " + picture.map().noShard(name)));
    }

    private static int sentinels(ClusterPicture picture) {
        return 1 + picture.others().size();
    }

    private static Reply master(Shard shard, ClusterPicture picture) {
        Address address = picture.addressOf(shard.primary());
        boolean down = picture.isDown(shard.primary()) || shard.state() == ShardState.LOST;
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
                Integer.toString(picture.others().size()),
                "quorum",
                Integer.toString(sentinels(picture) / 2 + 1),
                "failover-timeout",
                "1000",
                "parallel-syncs",
                "1");
    }

    private static Reply replica(Node replica, Shard shard, ClusterPicture picture) {
        Address address = picture.addressOf(replica);
        Address primary = picture.addressOf(shard.primary());
        boolean down = picture.isDown(replica);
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
