package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.resp.Reply;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Restricts the port to the commands of a Sentinel, which applies while the map holds groups. Stateless. */
final class SentinelMode {
    /** The commands that a Sentinel has. */
    static final CommandTable COMMANDS = CommandTable.parse("""
            acl -2 - 0 0 0
            auth -2 noscript,loading,stale,fast,no_auth,allow_busy 0 0 0
            client -2 - 0 0 0
            command -1 loading,stale 0 0 0
            hello -1 noscript,loading,stale,fast,no_auth,allow_busy 0 0 0
            info -1 loading,stale 0 0 0
            ping -1 fast 0 0 0
            psubscribe -2 pubsub,noscript,loading,stale 0 0 0
            publish 3 pubsub,loading,stale,fast 0 0 0
            punsubscribe -1 pubsub,noscript,loading,stale 0 0 0
            role 1 noscript,loading,stale,fast 0 0 0
            sentinel -2 admin 0 0 0
            shutdown -1 admin,noscript,loading,stale,no_multi,allow_busy 0 0 0
            subscribe -2 pubsub,noscript,loading,stale 0 0 0
            unsubscribe -1 pubsub,noscript,loading,stale 0 0 0
            """);

    private static final Set<String> WHILE_SUBSCRIBED =
            Set.of("subscribe", "psubscribe", "unsubscribe", "punsubscribe", "ping");

    /** Redis quotes at most this many characters of an unknown command, and of its arguments. */
    private static final int MAX_QUOTED = 128;

    private SentinelMode() {}

    /**
     * Returns the error for a command that a Sentinel would refuse, or that a coordinator cannot execute.
     *
     * @param subscribed whether the client is subscribed and uses RESP2
     */
    static Optional<Reply> refusal(TopologyCommand command, boolean subscribed) {
        String name = command.keyword(0);
        int count = command.words().size();
        Optional<Integer> arity = COMMANDS.named(name).map(CommandTable.Command::arity);
        if (arity.isEmpty()) {
            return Optional.of(unknown(command.words()));
        }
        if (!command.isComplete()) {
            return Optional.of(TopologyCommand.TOO_LONG);
        }
        if ((arity.get() > 0 ? count != arity.get() : count < -arity.get()) || (name.equals("ping") && count > 2)) {
            return Optional.of(ClientSession.wrongArity(name));
        }
        if (subscribed && !WHILE_SUBSCRIBED.contains(name)) {
            return error("Can't execute '" + name + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET"
                    + " are allowed in this context");
        }
        if (name.equals("acl") && !command.keyword(1).equals("whoami")) {
            return error("a coordinator has no ACL users; set its passwords with --topology-passwords");
        }
        return switch (name) {
            case "publish" -> error("a coordinator accepts no messages, and does not cooperate with Sentinels");
            case "shutdown" -> error("a coordinator cannot be stopped from this port; send SIGTERM to its process");
            default -> Optional.empty();
        };
    }

    /** Returns the refusal of a {@code SENTINEL} subcommand that changes the configuration, with its equivalent. */
    static Reply notConfigurable(String subcommand) {
        String remedy = switch (subcommand) {
            case "monitor" -> "start an agent with --group NAME beside each server, then run `slotkeeper adopt`";
            case "remove" -> "run `slotkeeper release --group NAME`";
            case "flushconfig" -> "its state is always on disk, in the Raft log of its --data-dir";
            case "simulate-failure", "debug" -> "inject faults with `slotkeeper drill`";
            default -> "change the flags of `slotkeeper coordinator` and `slotkeeper agent`; see docs/settings.md";
        };
        return Reply.error("ERR a coordinator cannot be configured like a Sentinel; " + remedy);
    }

    private static Reply unknown(List<String> words) {
        String arguments =
                words.stream().skip(1).map(word -> "'" + shortened(word) + "' ").collect(Collectors.joining());
        return Reply.error("ERR unknown command '" + shortened(words.get(0)) + "', with args beginning with: "
                + shortened(arguments));
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MAX_QUOTED));
    }

    private static Optional<Reply> error(String sentence) {
        return Optional.of(Reply.error("ERR " + sentence));
    }
}
