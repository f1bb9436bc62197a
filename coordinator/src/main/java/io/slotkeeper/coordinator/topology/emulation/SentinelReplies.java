package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.coordinator.api.Caller;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.resp.Reply;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers one {@code SENTINEL} command. Each shard or group appears as a monitored master, with its ID as the name.
 */
record SentinelReplies(TopologyCommand command, TopologyView topology, SessionBackend backend) {
    private static final Reply NO_SUCH_MASTER = Reply.error("ERR No such master with that name");

    private static final String HELP = """
            SENTINEL <subcommand> [<arg> ...]. A master name is a shard ID or a group name. Subcommands are:
            CKQUORUM <master-name>
            CONFIG GET <pattern>
            FAILOVER <master-name>
                Run a switchover, which loses no acknowledged write.
            GET-MASTER-ADDR-BY-NAME <master-name>
            INFO-CACHE [<master-name> ...]
            IS-MASTER-DOWN-BY-ADDR <ip> <port> <current-epoch> <runid>
            MASTER <master-name>
            MASTERS
            MYID
            PENDING-SCRIPTS
            REPLICAS <master-name>
            RESET <pattern>
                Count the matching masters. A coordinator has nothing to reset.
            SENTINELS <master-name>
            """;

    /** The global settings of a Sentinel with their defaults, as alternating names and values. */
    private static final List<String> SETTINGS = List.of(
            "resolve-hostnames", "no",
            "announce-hostnames", "no",
            "announce-ip", "",
            "announce-port", "0",
            "sentinel-user", "",
            "sentinel-pass", "");

    /** Answers every subcommand except {@code FAILOVER}. Valkey's names are accepted too. */
    Reply answer() {
        return switch (command.keyword(1)) {
            case "" -> ClientSession.wrongArity("sentinel");
            case "get-master-addr-by-name", "get-primary-addr-by-name" ->
                withArguments(1, () -> shardWithPrimary().map(this::address).orElse(Reply.NIL_ARRAY));
            case "masters", "primaries" -> withArguments(0, () -> array(shards().map(this::master)));
            case "master", "primary" ->
                withArguments(1, () -> shardWithPrimary().map(this::master).orElse(NO_SUCH_MASTER));
            case "replicas", "slaves" ->
                ofShard(shard -> array(
                        shard.replicas().stream().map(replica -> SentinelFields.replica(replica, shard, topology))));
            case "sentinels" ->
                ofShard(shard -> array(topology.otherCoordinators().stream().map(SentinelFields::sentinel)));
            case "ckquorum" -> ofShard(shard -> quorum());
            case "myid" -> withArguments(0, () -> Reply.text(SentinelFields.idOf(backend.advertisedAddress())));
            case "reset" ->
                withArguments(
                        1,
                        () -> Reply.number(shards().filter(shard -> Glob.matches(word(2), shard.id()))
                                .count()));
            case "is-master-down-by-addr", "is-primary-down-by-addr" -> withArguments(4, this::isDown);
            case "info-cache" -> infoCache();
            case "pending-scripts" -> withArguments(0, Reply::items);
            case "config" ->
                command.keyword(2).equals("get") && command.words().size() > 3 ? settings() : unsupported();
            case "set", "monitor", "remove", "flushconfig", "simulate-failure", "debug" -> unsupported();
            case "help" -> array(HELP.lines().map(Reply.Status::new));
            default -> Reply.error("ERR unknown subcommand '" + word(1) + "'. Try SENTINEL HELP.");
        };
    }

    /**
     * Answers {@code FAILOVER} when the switchover has ended. A Sentinel replies when the failover starts.
     */
    Future<Reply> failover(Caller caller) {
        if (command.words().size() != 3) {
            return Future.succeededFuture(wrongArity());
        }
        if (!caller.mayChange(Optional.of(word(2)))) {
            caller.logRefusal("a switchover", "NOPERM");
            return Future.succeededFuture(Reply.error("NOPERM SENTINEL FAILOVER requires AUTH with an admin token"));
        }
        return shard().map(shard -> backend.switchOver(caller, shard.id()).map(SentinelReplies::failoverReply))
                .orElseGet(() -> Future.succeededFuture(NO_SUCH_MASTER));
    }

    private static Reply failoverReply(PromotionResult result) {
        if (!(result instanceof Result.Refused refused)) {
            return Reply.OK;
        }
        return Reply.error(
                switch (refused.code()) {
                    case OPERATION_IN_PROGRESS -> "INPROG Failover already in progress";
                    case NO_ELIGIBLE_REPLICA, REPLICA_DOWN, REPLICA_NOT_IN_SYNC, NODE_DRAINED ->
                        "NOGOODSLAVE No suitable replica to promote";
                    default -> "ERR " + refused.code() + ": " + refused.text();
                });
    }

    private Reply quorum() {
        String usable = topology.reachableCoordinators() + " usable Sentinels. ";
        return topology.groups().hasLeader()
                ? new Reply.Status("OK " + usable + "Quorum and failover authorization can be reached")
                : Reply.error("NOQUORUM " + usable
                        + "Not enough available Sentinels to reach the majority and authorize a failover");
    }

    private Reply address(Shard shard) {
        backend.onSentinelLookup(shard.primary());
        Address address = topology.addressOf(shard.primary());
        return Reply.texts(List.of(address.host(), Integer.toString(address.port())));
    }

    private Reply master(Shard shard) {
        backend.onSentinelLookup(shard.primary());
        return SentinelFields.master(shard, topology);
    }

    /** Reports the state of a primary. A coordinator never votes for a Sentinel. */
    private Reply isDown() {
        if (!command.words().subList(3, 5).stream().allMatch(word -> word.matches("-?\\d{1,18}"))) {
            return Reply.error("ERR value is not an integer or out of range");
        }
        boolean down = shards().filter(topology::isPrimaryDown)
                .map(shard -> topology.addressOf(shard.primary()))
                .anyMatch(address -> address.host().equals(word(2))
                        && Integer.toString(address.port()).equals(word(3)));
        return Reply.items(Reply.number(down ? 1 : 0), Reply.text("*"), Reply.number(0));
    }

    /** Replies like a Sentinel that has not received {@code INFO} from any node yet. */
    private Reply infoCache() {
        List<String> names = command.words().subList(2, command.words().size());
        return array(shards().filter(shard -> names.isEmpty() || names.contains(shard.id()))
                .flatMap(shard -> Stream.of(
                        Reply.text(shard.id()),
                        array(shard.nodes().map(node -> Reply.items(Reply.number(0), Reply.NIL))))));
    }

    private Reply settings() {
        List<Reply> fields = new ArrayList<>();
        for (int i = 0; i < SETTINGS.size(); i += 2) {
            String name = SETTINGS.get(i);
            if (command.words().stream().skip(3).anyMatch(pattern -> Glob.matches(pattern, name))) {
                fields.add(Reply.text(name));
                fields.add(Reply.text(SETTINGS.get(i + 1)));
            }
        }
        return new Reply.MapReply(fields);
    }

    /** Omits the shards that are withheld. A client that misses its name in {@code MASTERS} asks the next Sentinel. */
    private Stream<Shard> shards() {
        return topology.namedMasters(backend.standing()).stream();
    }

    private Optional<Shard> shardWithPrimary() {
        return shard().filter(shard -> !topology.map().isPrimaryUnknown(shard));
    }

    private Optional<Shard> shard() {
        return topology.master(word(2));
    }

    private Reply ofShard(Function<Shard, Reply> answer) {
        return withArguments(1, () -> shard().map(answer).orElse(NO_SUCH_MASTER));
    }

    private Reply withArguments(int count, Supplier<Reply> answer) {
        return command.words().size() == 2 + count ? answer.get() : wrongArity();
    }

    private String word(int position) {
        return command.words().get(position);
    }

    private Reply wrongArity() {
        return ClientSession.wrongArity("sentinel|" + command.keyword(1));
    }

    private Reply unsupported() {
        if (topology.map().isStandalone()) {
            return SentinelMode.notConfigurable(command.keyword(1));
        }
        return Reply.error("ERR a coordinator cannot be configured like a Sentinel; use the slotkeeper command");
    }

    private static Reply array(Stream<Reply> items) {
        return new Reply.ArrayReply(items.toList());
    }
}
