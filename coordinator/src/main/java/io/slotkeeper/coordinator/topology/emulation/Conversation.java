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
public final class Conversation {
    private static final Reply NO_AUTH = Reply.problem("NOAUTH Authentication required.");

    private final long number;
    private final CommandTable commands;
    private final Doorkeeper doorkeeper;
    private final Subscriptions subscriptions = new Subscriptions();
    private int protocol = 2;
    private boolean admitted;
    private boolean ended;
    private String name = "";

    /** Checks client passwords. */
    public interface Doorkeeper {
        /** Returns whether clients must authenticate. */
        boolean asks();

        /** Returns whether the password is valid. */
        boolean admits(String password);
    }

    /**
     * Creates the session for a new connection.
     *
     * @param number the connection ID that {@code CLIENT ID} returns
     */
    public Conversation(long number, CommandTable commands, Doorkeeper doorkeeper) {
        this.number = number;
        this.commands = commands;
        this.doorkeeper = doorkeeper;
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
    public List<Reply> told(SentinelEvents.Published event) {
        return subscriptions.told(event);
    }

    /**
     * Executes a command.
     *
     * @param words the command name and its arguments, with one character per byte; must not be empty
     * @param picture the current topology
     * @return usually one reply; a subscription command has one reply per channel
     */
    public List<Reply> answer(List<String> words, ClusterPicture picture) {
        String command = words.get(0).toLowerCase(Locale.ROOT);
        Optional<Reply> introduction = introduce(command, words, picture);
        if (introduction.isPresent()) {
            return List.of(introduction.get());
        }
        if (doorkeeper.asks() && !admitted) {
            return List.of(NO_AUTH);
        }
        return subscriptions.take(command, words).orElseGet(() -> List.of(tell(command, words, picture)));
    }

    // --- connection setup ----------------------------------------------------------------------------------------

    /** Handles the commands that are allowed before authentication. Returns empty for all other commands. */
    private Optional<Reply> introduce(String command, List<String> words, ClusterPicture picture) {
        return switch (command) {
            case "hello" -> Optional.of(hello(words, picture));
            case "auth" ->
                Optional.of(
                        words.size() == 2 || words.size() == 3
                                ? admit(words.get(words.size() - 1)).orElse(Reply.OK)
                                : wrongNumber(command));
            case "quit" -> {
                ended = true;
                yield Optional.of(Reply.OK);
            }
            case "reset" -> {
                protocol = 2;
                admitted = false;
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
    private Optional<Reply> admit(String password) {
        admitted = !doorkeeper.asks() || doorkeeper.admits(password);
        return admitted
                ? Optional.empty()
                : Optional.of(Reply.problem("WRONGPASS invalid username-password pair or user is disabled."));
    }

    private Reply hello(List<String> words, ClusterPicture picture) {
        if (words.size() > 1 && !words.get(1).matches("[23]")) {
            return Reply.problem("NOPROTO unsupported protocol version");
        }
        String wantedName = name;
        for (int i = 2; i < words.size(); ) {
            String option = words.get(i).toLowerCase(Locale.ROOT);
            if (option.equals("auth") && i + 2 < words.size()) {
                Optional<Reply> refusal = admit(words.get(i + 2));
                if (refusal.isPresent()) {
                    return refusal.get();
                }
                i += 3;
            } else if (option.equals("setname") && i + 1 < words.size()) {
                wantedName = words.get(i + 1);
                i += 2;
            } else {
                return Reply.problem("ERR Syntax error in HELLO option '" + option + "'");
            }
        }
        if (doorkeeper.asks() && !admitted) {
            return Reply.problem(
                    "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
                            + " <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP"
                            + " protocol version at the same time");
        }
        name = wantedName;
        protocol = words.size() > 1 ? Integer.parseInt(words.get(1)) : protocol;
        return new Reply.Fields(List.of(
                Reply.text("server"),
                Reply.text("redis"),
                Reply.text("version"),
                Reply.text(picture.serverVersion()),
                Reply.text("proto"),
                Reply.number(protocol),
                Reply.text("id"),
                Reply.number(number),
                Reply.text("mode"),
                Reply.text("cluster"),
                Reply.text("role"),
                Reply.text("master"),
                Reply.text("modules"),
                Reply.items()));
    }

    // --- queries -------------------------------------------------------------------------------------------------

    private Reply tell(String command, List<String> words, ClusterPicture picture) {
        return switch (command) {
            case "ping" -> ping(words.size() > 1 ? words.get(1) : "");
            case "echo" -> words.size() == 2 ? Reply.text(words.get(1)) : wrongNumber(command);
            case "cluster" -> ClusterAnswers.answer(words, picture);
            case "sentinel" -> SentinelAnswers.answer(words, picture);
            case "info" -> Reply.text(ServerInfo.of(words, picture));
            case "command" -> command(words);
            case "role" -> Reply.items(Reply.text("master"), Reply.number(0), Reply.items());
            case "readonly", "readwrite", "asking" -> Reply.OK;
            case "select" ->
                words.size() == 2 && words.get(1).equals("0")
                        ? Reply.OK
                        : Reply.problem("ERR SELECT is not allowed in cluster mode");
            // Some clients run CONFIG GET before anything else. An empty reply lets them continue.
            case "config" ->
                words.size() > 2 && words.get(1).equalsIgnoreCase("get") ? Reply.fields() : elsewhere(command);
            case "client" -> client(words);
            default -> redirect(command, words, picture);
        };
    }

    private Reply ping(String text) {
        if (isSubscribed() && protocol == 2) {
            return Reply.texts(List.of("pong", text));
        }
        return text.isEmpty() ? new Reply.Status("PONG") : Reply.text(text);
    }

    private Reply client(List<String> words) {
        String what = words.size() > 1 ? words.get(1).toLowerCase(Locale.ROOT) : "";
        return switch (what) {
            case "setname" -> {
                if (words.size() != 3 || words.get(2).matches("(?s).*[^!-~].*")) {
                    yield Reply.problem("ERR Client names cannot contain spaces, newlines or special characters.");
                }
                name = words.get(2);
                yield Reply.OK;
            }
            case "getname" -> name.isEmpty() ? Reply.NOTHING : Reply.text(name);
            case "setinfo" -> Reply.OK;
            // Clients send these on every new connection. This port has no keys, so they have no effect here.
            case "tracking", "no-evict", "no-touch" -> requireChoice(words, "on", "off");
            case "caching" -> requireChoice(words, "yes", "no");
            case "capa" -> words.size() > 2 ? Reply.OK : wrongNumber("client|capa");
            case "id" -> Reply.number(number);
            case "info", "list" -> Reply.text("id=" + number + " name=" + name + " db=0 resp=" + protocol + "\n");
            default -> Reply.problem("ERR unknown subcommand '" + what + "'. Try CLIENT ID, SETNAME or SETINFO.");
        };
    }

    private static Reply requireChoice(List<String> words, String one, String other) {
        if (words.size() < 3) {
            return wrongNumber("client|" + words.get(1).toLowerCase(Locale.ROOT));
        }
        String choice = words.get(2);
        return choice.equalsIgnoreCase(one) || choice.equalsIgnoreCase(other)
                ? Reply.OK
                : Reply.problem("ERR syntax error");
    }

    private Reply command(List<String> words) {
        String what = words.size() > 1 ? words.get(1).toLowerCase(Locale.ROOT) : "";
        return switch (what) {
            case "" ->
                new Reply.Items(commands.all().stream()
                        .map(CommandTable.Command::describe)
                        .toList());
            case "count" -> Reply.number(commands.all().size());
            case "list" ->
                Reply.texts(
                        commands.all().stream().map(CommandTable.Command::name).toList());
            case "info" ->
                new Reply.Items(words.subList(2, words.size()).stream()
                        .map(commands::named)
                        .map(known -> known.map(CommandTable.Command::describe).orElse(Reply.NOTHING))
                        .toList());
            case "docs" -> Reply.fields();
            case "getkeys" ->
                words.size() > 2
                        ? Reply.texts(commands.keysOf(words.subList(2, words.size())))
                        : wrongNumber("command|getkeys");
            default ->
                Reply.problem("ERR unknown subcommand '" + what + "'. Try COMMAND COUNT, LIST, INFO or GETKEYS.");
        };
    }

    /** Redirects a command like a cluster node that does not own the key's slot. */
    private Reply redirect(String command, List<String> words, ClusterPicture picture) {
        List<String> keys = commands.keysOf(words);
        if (keys.isEmpty()) {
            return elsewhere(command);
        }
        int slot = ClusterAnswers.slotOf(keys.get(0));
        Optional<Shard> owner = picture.map().ownerOf(slot);
        return owner.map(shard -> Reply.problem("MOVED " + slot + " " + picture.addressOf(shard.primary())))
                .orElseGet(() -> Reply.problem("CLUSTERDOWN Hash slot not served"));
    }

    private static Reply elsewhere(String command) {
        return Reply.problem("ERR this is a coordinator, which stores no keys: send '" + command + "' to a node, see CLUSTER NODES");
    }

    private static Reply wrongNumber(String command) {
        return Reply.problem("ERR wrong number of arguments for '" + command + "' command");
    }
}
