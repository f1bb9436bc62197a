package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.resp.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tracks the Pub/Sub subscriptions of one client. Not thread-safe. */
final class Subscriptions {
    /** The subscription limit, which exceeds the number of channels that a Sentinel has. */
    private static final int MAX_SUBSCRIPTIONS = 256;

    /** Limits the memory of a connection, and the time to match an event. */
    private static final int MAX_NAME_BYTES = 256;

    private final Set<String> channels = new LinkedHashSet<>();
    private final Set<String> patterns = new LinkedHashSet<>();

    boolean isEmpty() {
        return channels.isEmpty() && patterns.isEmpty();
    }

    void clear() {
        channels.clear();
        patterns.clear();
    }

    /** Handles a subscribe or unsubscribe command, and returns its replies. Returns empty for any other command. */
    Optional<List<Reply>> handle(String command, List<String> words) {
        List<String> names = words.subList(1, words.size());
        return switch (command) {
            case "subscribe", "psubscribe" -> Optional.of(add(command, names));
            case "unsubscribe" -> Optional.of(remove(command, names, channels));
            case "punsubscribe" -> Optional.of(remove(command, names, patterns));
            default -> Optional.empty();
        };
    }

    private List<Reply> add(String command, List<String> names) {
        if (names.isEmpty()) {
            return List.of(ClientSession.wrongArity(command));
        }
        if (count() + names.size() > MAX_SUBSCRIPTIONS) {
            return List.of(Reply.error(
                    "ERR more than " + MAX_SUBSCRIPTIONS + " subscriptions are not allowed on a coordinator"));
        }
        if (names.stream().anyMatch(name -> name.length() > MAX_NAME_BYTES)) {
            return List.of(Reply.error("ERR channels and patterns longer than " + MAX_NAME_BYTES
                    + " bytes are not allowed on a coordinator"));
        }
        List<Reply> answers = new ArrayList<>();
        for (String name : names) {
            (command.equals("subscribe") ? channels : patterns).add(name);
            answers.add(confirmed(command, Reply.text(name)));
        }
        return answers;
    }

    private List<Reply> remove(String command, List<String> names, Collection<String> from) {
        List<String> removed = names.isEmpty() ? List.copyOf(from) : names;
        if (removed.isEmpty()) {
            return List.of(confirmed(command, Reply.NIL));
        }
        List<Reply> answers = new ArrayList<>();
        for (String name : removed) {
            from.remove(name);
            answers.add(confirmed(command, Reply.text(name)));
        }
        return answers;
    }

    private Reply confirmed(String command, Reply name) {
        return new Reply.PushReply(List.of(Reply.text(command), name, Reply.number(count())));
    }

    private int count() {
        return channels.size() + patterns.size();
    }

    /** Returns one message for the channel and one for each matching pattern, as Redis does. */
    List<Reply> messagesFor(SentinelEvents.Published event) {
        List<Reply> messages = new ArrayList<>();
        if (channels.contains(event.channel())) {
            messages.add(push("message", event.channel(), event.text()));
        }
        for (String pattern : patterns) {
            if (Glob.matches(pattern, event.channel())) {
                messages.add(push("pmessage", pattern, event.channel(), event.text()));
            }
        }
        return messages;
    }

    private static Reply push(String... words) {
        return new Reply.PushReply(Stream.of(words).map(Reply::text).toList());
    }
}
