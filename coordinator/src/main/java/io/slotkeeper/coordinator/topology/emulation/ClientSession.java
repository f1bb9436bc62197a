package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.resp.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Holds the state of one client connection, and computes the replies to its commands.
 *
 * <pre>
 * connection setup         HELLO, AUTH, CLIENT, SELECT 0, RESET, QUIT
 * topology queries         CLUSTER, SENTINEL, INFO, ROLE, COMMAND
 * change notifications     SUBSCRIBE, PSUBSCRIBE, UNSUBSCRIBE, PUNSUBSCRIBE
 * any command with a key   a MOVED redirection to the node that owns the key
 * any other command        an error
 * </pre>
 *
 * <p>Not thread-safe.
 */
public final class ClientSession {
    private static final Reply NO_AUTH = Reply.error("NOAUTH Authentication required.");

    private final long clientId;
    private final CommandTable commands;
    private final Authenticator authenticator;
    private final Subscriptions subscriptions = new Subscriptions();
    private int protocol = 2;
    private boolean authenticated;
    private boolean ended;
    private String name = "";

    /** Checks client passwords. */
    public interface Authenticator {
        /** Returns whether clients must authenticate. */
        boolean isPasswordRequired();

        /** Returns whether the password is valid. */
        boolean accepts(String password);
    }

    /**
     * Creates the session for a new connection.
     *
     * @param clientId the connection ID that {@code CLIENT ID} returns
     */
    public ClientSession(long clientId, CommandTable commands, Authenticator authenticator) {
        this.clientId = clientId;
        this.commands = commands;
        this.authenticator = authenticator;
    }

    /** Returns the RESP version that the client has chosen: 2 or 3. */
    public int protocol() {
        return protocol;
    }

    /** Returns whether the client has sent {@code QUIT}. */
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
     * @param words the command name and its arguments, with one character per byte; must not be empty
     * @param topology the current topology
     * @return usually one reply; a subscription command has one reply per channel
     */
    public List<Reply> answer(List<String> words, TopologyView topology) {
        String command = words.get(0).toLowerCase(Locale.ROOT);
        Optional<Reply> setupReply = handleBeforeAuth(command, words, topology);
        if (setupReply.isPresent()) {
            return List.of(setupReply.get());
        }
        if (authenticator.isPasswordRequired() && !authenticated) {
            return List.of(NO_AUTH);
        }
        return subscriptions.handle(command, words).orElseGet(() -> List.of(handleQuery(command, words, topology)));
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
                name = "";
                subscriptions.clear();
                yield Optional.of(new Reply.Status("RESET"));
            }
            default -> Optional.empty();
        };
    }

    /**
     * Checks a password, and returns the error reply if it is wrong. The user name is ignored, because this port is
     * read-only for all users.
     */
    private Optional<Reply> authenticate(String password) {
        authenticated = !authenticator.isPasswordRequired() || authenticator.accepts(password);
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
        return new Reply.MapReply(List.of(
                Reply.text("server"),
                Reply.text("redis"),
                Reply.text("version"),
                Reply.text(topology.serverVersion()),
                Reply.text("proto"),
                Reply.number(protocol),
                Reply.text("id"),
                Reply.number(clientId),
                Reply.text("mode"),
                Reply.text("cluster"),
                Reply.text("role"),
                Reply.text("master"),
                Reply.text("modules"),
                Reply.items()));
    }

    // --- queries -------------------------------------------------------------------------------------------------

    private Reply handleQuery(String command, List<String> words, TopologyView topology) {
        return switch (command) {
            case "ping" -> ping(words.size() > 1 ? words.get(1) : "");
            case "echo" -> words.size() == 2 ? Reply.text(words.get(1)) : wrongArity(command);
            case "cluster" -> ClusterReplies.answer(words, topology);
            case "sentinel" -> SentinelReplies.answer(words, topology);
            case "info" -> Reply.text(ServerInfo.of(words, topology));
            case "command" -> command(words);
            case "role" -> Reply.items(Reply.text("master"), Reply.number(0), Reply.items());
            case "readonly", "readwrite", "asking" -> Reply.OK;
            case "select" ->
                words.size() == 2 && words.get(1).equals("0")
                        ? Reply.OK
                        : Reply.error("ERR SELECT is not allowed in cluster mode");
            // Some clients run CONFIG GET before anything else. An empty reply lets them continue.
            case "config" ->
                words.size() > 2 && words.get(1).equalsIgnoreCase("get") ? Reply.fields() : notANodeError(command);
            case "client" -> client(words);
            default -> redirect(command, words, topology);
        };
    }

    private Reply ping(String text) {
        if (isSubscribed() && protocol == 2) {
            return Reply.texts(List.of("pong", text));
        }
        return text.isEmpty() ? new Reply.Status("PONG") : Reply.text(text);
    }

    private Reply client(List<String> words) {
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
            case "info", "list" -> Reply.text("id=" + clientId + " name=" + name + " db=0 resp=" + protocol + "\n");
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

    private Reply command(List<String> words) {
        String subcommand = words.size() > 1 ? words.get(1).toLowerCase(Locale.ROOT) : "";
        return switch (subcommand) {
            case "" ->
                new Reply.ArrayReply(commands.all().stream()
                        .map(CommandTable.Command::describe)
                        .toList());
            case "count" -> Reply.number(commands.all().size());
            case "list" ->
                Reply.texts(
                        commands.all().stream().map(CommandTable.Command::name).toList());
            case "info" ->
                new Reply.ArrayReply(words.subList(2, words.size()).stream()
                        .map(commands::named)
                        .map(known -> known.map(CommandTable.Command::describe).orElse(Reply.NIL))
                        .toList());
            case "docs" -> Reply.fields();
            case "getkeys" ->
                words.size() > 2
                        ? Reply.texts(commands.keysOf(words.subList(2, words.size())))
                        : wrongArity("command|getkeys");
            default ->
                Reply.error("ERR unknown subcommand '" + subcommand + "'. Try COMMAND COUNT, LIST, INFO or GETKEYS.");
        };
    }

    /** Redirects a command like a cluster node that does not own the key's slot. */
    private Reply redirect(String command, List<String> words, TopologyView topology) {
        List<String> keys = commands.keysOf(words);
        if (keys.isEmpty()) {
            return notANodeError(command);
        }
        int slot = ClusterReplies.slotOf(keys.get(0));
        Optional<Shard> owner = topology.map().ownerOf(slot);
        return owner.map(shard -> Reply.error("MOVED " + slot + " " + topology.addressOf(shard.primary())))
                .orElseGet(() -> Reply.error("CLUSTERDOWN Hash slot not served"));
    }

    private static Reply notANodeError(String command) {
        return Reply.error(
                "ERR this is a coordinator, which stores no keys: send '" + command + "' to a node, see CLUSTER NODES");
    }

    private static Reply wrongArity(String command) {
        return Reply.error("ERR wrong number of arguments for '" + command + "' command");
    }
}
