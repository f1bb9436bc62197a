package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.coordinator.api.Caller;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.resp.Reply;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Holds the state of one client connection, and computes the replies to its commands.
 *
 * <pre>
 * connection setup         HELLO, AUTH, CLIENT, SELECT 0, RESET, QUIT
 * topology queries         CLUSTER, SENTINEL, INFO, ROLE, COMMAND, TIME
 * a switchover             SENTINEL FAILOVER
 * change notifications     SUBSCRIBE, PSUBSCRIBE, UNSUBSCRIBE, PUNSUBSCRIBE
 * any command with a key   a MOVED redirection to the node that owns the key
 * any other command        an error
 * </pre>
 *
 * <p>One port serves both kinds of clients, so the server mode that a client sees follows its own commands:
 *
 * <pre>
 * latest of SENTINEL and CLUSTER   HELLO and INFO   ROLE
 * neither                          cluster          sentinel
 * SENTINEL                         sentinel         sentinel
 * CLUSTER                          cluster          master
 * </pre>
 *
 * <p>If the map holds groups, the port is only a Sentinel; see {@link SentinelMode}. Not thread-safe.
 */
public final class ClientSession {
    private static final Reply NO_AUTH = Reply.error("NOAUTH Authentication required.");

    /** The words that start a line of an HTTP request. A web page could otherwise send commands in a request body. */
    private static final Set<String> HTTP_WORDS = Set.of("post", "host:");

    private enum ClientKind {
        UNKNOWN,
        CLUSTER,
        SENTINEL
    }

    private final long clientId;
    private final CommandTable commands;
    private final Authenticator authenticator;
    private final SessionBackend backend;
    private final MapGate gate;
    private final Subscriptions subscriptions = new Subscriptions();
    private int protocol = 2;
    private boolean authenticated;
    private Optional<String> password = Optional.empty();
    private ClientKind kind = ClientKind.UNKNOWN;
    private boolean ended;
    private String name = "";

    /** Checks client passwords. */
    public interface Authenticator {
        /** Returns whether clients must authenticate. */
        boolean isPasswordRequired();

        /** Returns whether the password is valid. */
        boolean accepts(String password);

        /**
         * Returns who an authenticated client is, and what it may change.
         *
         * @param password the password that the client has sent, if any
         */
        Caller caller(Optional<String> password);
    }

    /**
     * Creates the session for a new connection.
     *
     * @param clientId the connection ID that {@code CLIENT ID} returns
     * @param host the client's address
     */
    public ClientSession(
            long clientId, String host, CommandTable commands, Authenticator authenticator, SessionBackend backend) {
        this.clientId = clientId;
        this.commands = commands;
        this.authenticator = authenticator;
        this.backend = backend;
        this.gate = new MapGate(host, backend);
    }

    /** Returns the RESP version that the client has chosen: 2 or 3. */
    public int protocol() {
        return protocol;
    }

    /** Returns whether the client has sent {@code QUIT} or an HTTP request, so the connection must be closed. */
    public boolean isEnded() {
        return ended;
    }

    /** Returns whether the client has any subscription. */
    public boolean isSubscribed() {
        return !subscriptions.isEmpty();
    }

    /**
     * Returns the Pub/Sub messages for an event. The list is empty if the client has not subscribed to the event's
     * channel.
     */
    public List<Reply> messagesFor(SentinelEvents.Published event) {
        return subscriptions.messagesFor(event);
    }

    /**
     * Executes a command.
     *
     * @param topology the current topology
     * @return usually one reply; a subscription command has one reply per channel. The future is already complete,
     *     except for {@code SENTINEL FAILOVER}. The next command must wait for it
     */
    public Future<List<Reply>> answer(TopologyCommand command, TopologyView topology) {
        String keyword = command.keyword(0);
        if (HTTP_WORDS.contains(keyword)) {
            ended = true;
            return Future.succeededFuture(List.of());
        }
        if (gate.refusesHandshake(command)) {
            return reply(MapGate.REFUSAL);
        }
        Optional<Reply> setupReply =
                command.isComplete() ? handleBeforeAuth(keyword, command.words(), topology) : Optional.empty();
        if (setupReply.isPresent()) {
            return reply(setupReply.get());
        }
        if (authenticator.isPasswordRequired() && !authenticated) {
            return reply(NO_AUTH);
        }
        Optional<Reply> refusal = topology.map().isStandalone()
                ? SentinelMode.refusal(command, isSubscribed() && protocol == 2)
                : Optional.empty();
        if (refusal.isPresent()) {
            return reply(refusal.get());
        }
        if (gate.refuses(command)) {
            return reply(MapGate.REFUSAL);
        }
        if (!command.isComplete()) {
            return reply(handleLongCommand(command, topology));
        }
        if (keyword.equals("sentinel")) {
            return sentinel(command, topology).map(only -> List.of(only));
        }
        return Future.succeededFuture(subscriptions
                .handle(keyword, command.words())
                .orElseGet(() -> List.of(handleQuery(command, topology))));
    }

    private static Future<List<Reply>> reply(Reply only) {
        return Future.succeededFuture(List.of(only));
    }

    // --- connection setup ----------------------------------------------------------------------------------------

    /** Handles the commands that are allowed before authentication. Returns empty for all other commands. */
    private Optional<Reply> handleBeforeAuth(String command, List<String> words, TopologyView topology) {
        return switch (command) {
            case "hello" -> Optional.of(hello(words, topology));
            case "auth" ->
                Optional.of(
                        words.size() == 2 || words.size() == 3
                                ? authenticate(words.get(words.size() - 1)).orElse(Reply.OK)
                                : wrongArity(command));
            case "quit" -> {
                ended = true;
                yield Optional.of(Reply.OK);
            }
            case "reset" -> {
                protocol = 2;
                authenticated = false;
                password = Optional.empty();
                kind = ClientKind.UNKNOWN;
                name = "";
                subscriptions.clear();
                yield Optional.of(new Reply.Status("RESET"));
            }
            default -> Optional.empty();
        };
    }

    /** Checks a password, and returns the error reply if it is wrong. The user name is ignored. */
    private Optional<Reply> authenticate(String given) {
        authenticated = !authenticator.isPasswordRequired() || authenticator.accepts(given);
        password = Optional.of(given);
        return authenticated
                ? Optional.empty()
                : Optional.of(Reply.error("WRONGPASS invalid username-password pair or user is disabled."));
    }

    private Reply hello(List<String> words, TopologyView topology) {
        if (words.size() > 1 && !words.get(1).matches("[23]")) {
            return Reply.error("NOPROTO unsupported protocol version");
        }
        String requestedName = name;
        for (int i = 2; i < words.size(); ) {
            String option = words.get(i).toLowerCase(Locale.ROOT);
            if (option.equals("auth") && i + 2 < words.size()) {
                Optional<Reply> refusal = authenticate(words.get(i + 2));
                if (refusal.isPresent()) {
                    return refusal.get();
                }
                i += 3;
            } else if (option.equals("setname") && i + 1 < words.size()) {
                requestedName = words.get(i + 1);
                i += 2;
            } else {
                return Reply.error("ERR Syntax error in HELLO option '" + option + "'");
            }
        }
        if (authenticator.isPasswordRequired() && !authenticated) {
            return Reply.error("NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
                    + " <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP"
                    + " protocol version at the same time");
        }
        name = requestedName;
        protocol = words.size() > 1 ? Integer.parseInt(words.get(1)) : protocol;
        return ServerInfo.hello(protocol, clientId, mode(topology), topology);
    }

    // --- queries -------------------------------------------------------------------------------------------------

    private String mode(TopologyView topology) {
        return kind == ClientKind.SENTINEL || topology.map().isStandalone() ? "sentinel" : "cluster";
    }

    /** Answers a command of which a part is missing. That is possible only if the reply depends on nothing but a slot. */
    private Reply handleLongCommand(TopologyCommand command, TopologyView topology) {
        if (command.keyword(0).equals("cluster") && command.keyword(1).equals("keyslot")) {
            return ClusterReplies.answer(command, topology);
        }
        // The command table does not list SENTINEL, and an unknown command is assumed to have a key.
        return command.keyword(0).equals("sentinel")
                ? TopologyCommand.TOO_LONG
                : redirect(command, topology).orElse(TopologyCommand.TOO_LONG);
    }

    private Future<Reply> sentinel(TopologyCommand command, TopologyView topology) {
        kind = ClientKind.SENTINEL;
        SentinelReplies replies = new SentinelReplies(command, topology, backend);
        return command.keyword(1).equals("failover")
                ? replies.failover(authenticator.caller(password))
                : Future.succeededFuture(replies.answer());
    }

    private Reply handleQuery(TopologyCommand query, TopologyView topology) {
        String command = query.keyword(0);
        List<String> words = query.words();
        return switch (command) {
            case "ping" -> ping(words.size() > 1 ? words.get(1) : "");
            case "echo" -> words.size() == 2 ? Reply.text(words.get(1)) : wrongArity(command);
            case "cluster" -> {
                kind = ClientKind.CLUSTER;
                yield ClusterReplies.answer(query, topology);
            }
            case "info" -> plainText(ServerInfo.of(words, mode(topology), topology, backend), topology);
            case "command" -> (topology.map().isStandalone() ? SentinelMode.COMMANDS : commands).answer(query);
            case "role" -> role(topology);
            case "time" -> words.size() == 1 ? time(backend.now()) : wrongArity(command);
            case "acl" -> query.keyword(1).equals("whoami") ? Reply.text("default") : notANodeError(command);
            case "module" -> query.keyword(1).equals("list") ? Reply.items() : notANodeError(command);
            case "readonly", "readwrite", "asking" -> Reply.OK;
            case "select" ->
                words.size() == 2 && words.get(1).equals("0")
                        ? Reply.OK
                        : Reply.error("ERR SELECT is not allowed in cluster mode");
            // Some clients run CONFIG GET before anything else. An empty reply lets them continue.
            case "config" ->
                words.size() > 2 && words.get(1).equalsIgnoreCase("get") ? Reply.fields() : notANodeError(command);
            case "client" -> client(words, topology);
            default -> redirect(query, topology).orElseGet(() -> notANodeError(command));
        };
    }

    private static Reply plainText(String text, TopologyView topology) {
        return topology.map().isStandalone() && !text.isEmpty() ? new Reply.VerbatimText(text) : Reply.text(text);
    }

    private Reply role(TopologyView topology) {
        return kind == ClientKind.CLUSTER && !topology.map().isStandalone()
                ? Reply.items(Reply.text("master"), Reply.number(0), Reply.items())
                : Reply.items(
                        Reply.text("sentinel"),
                        Reply.texts(topology.masters().stream().map(Shard::id).toList()));
    }

    private static Reply time(Instant now) {
        return Reply.texts(
                List.of(Long.toString(now.getEpochSecond()), Integer.toString(now.get(ChronoField.MICRO_OF_SECOND))));
    }

    private Reply ping(String text) {
        if (isSubscribed() && protocol == 2) {
            return Reply.texts(List.of("pong", text));
        }
        return text.isEmpty() ? new Reply.Status("PONG") : Reply.text(text);
    }

    private Reply client(List<String> words, TopologyView topology) {
        String subcommand = words.size() > 1 ? words.get(1).toLowerCase(Locale.ROOT) : "";
        return switch (subcommand) {
            case "setname" -> {
                if (words.size() != 3 || words.get(2).matches("(?s).*[^!-~].*")) {
                    yield Reply.error("ERR Client names cannot contain spaces, newlines or special characters.");
                }
                name = words.get(2);
                yield Reply.OK;
            }
            case "getname" -> name.isEmpty() ? Reply.NIL : Reply.text(name);
            case "setinfo" -> Reply.OK;
            // Clients send these on every new connection. This port has no keys, so they have no effect here.
            case "tracking", "no-evict", "no-touch" -> requireChoice(words, "on", "off");
            case "caching" -> requireChoice(words, "yes", "no");
            case "capa" -> words.size() > 2 ? Reply.OK : wrongArity("client|capa");
            case "id" -> Reply.number(clientId);
            case "info", "list" ->
                plainText("id=" + clientId + " name=" + name + " db=0 resp=" + protocol + "\n", topology);
            default -> Reply.error("ERR unknown subcommand '" + subcommand + "'. Try CLIENT ID, SETNAME or SETINFO.");
        };
    }

    private static Reply requireChoice(List<String> words, String one, String other) {
        if (words.size() < 3) {
            return wrongArity("client|" + words.get(1).toLowerCase(Locale.ROOT));
        }
        String choice = words.get(2);
        return choice.equalsIgnoreCase(one) || choice.equalsIgnoreCase(other)
                ? Reply.OK
                : Reply.error("ERR syntax error");
    }

    /** Redirects a command like a cluster node that does not own the key's slot. Returns empty if it has no key. */
    private Optional<Reply> redirect(TopologyCommand command, TopologyView topology) {
        OptionalInt firstKey = commands.keyPositions(command.words()).findFirst();
        if (firstKey.isEmpty()) {
            return Optional.empty();
        }
        int slot = command.slotAt(firstKey.getAsInt());
        Optional<Shard> owner = topology.map().ownerOf(slot);
        MapStanding standing = backend.standing();
        if (!owner.map(shard -> standing.serves(shard.id())).orElse(standing.servesMap())) {
            return Optional.of(MapGate.REFUSAL);
        }
        return Optional.of(owner.map(shard -> Reply.error("MOVED " + slot + " " + topology.addressOf(shard.primary())))
                .orElseGet(() -> Reply.error("CLUSTERDOWN Hash slot not served")));
    }

    private static Reply notANodeError(String command) {
        return Reply.error(
                "ERR this is a coordinator, which stores no keys: send '" + command + "' to a node, see CLUSTER NODES");
    }

    static Reply wrongArity(String command) {
        return Reply.error("ERR wrong number of arguments for '" + command + "' command");
    }
}
