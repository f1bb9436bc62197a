package io.slotkeeper.blackbox.history;

import io.slotkeeper.blackbox.history.Event.Client;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Write;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the clients saw and the nemesis did in one round.
 *
 * @param confirming whether the installation runs with {@code --write-safety confirmed}
 * @param events ordered by {@link Event#at}
 */
public record History(boolean confirming, List<String> tags, List<Event> events) {
    public History {
        events = events.stream().sorted(Comparator.comparingLong(Event::at)).toList();
    }

    public <T extends Event> Stream<T> all(Class<T> type) {
        return events.stream().filter(type::isInstance).map(type::cast);
    }

    /** The time of the first such event, or {@link Long#MAX_VALUE} if there is none. */
    public long first(Class<? extends Event> type) {
        return all(type).mapToLong(Event::at).findFirst().orElse(Long.MAX_VALUE);
    }

    public long end() {
        return events.isEmpty() ? 0 : events.get(events.size() - 1).at();
    }

    /** The writes to a tag that gave a slot map client all that the installation promises. */
    public Stream<Write> served(String tag) {
        Outcome promised = confirming ? Outcome.CONFIRMED : Outcome.ACKNOWLEDGED;
        return all(Write.class)
                .filter(write ->
                        write.client() == Client.SLOT_MAP && write.tag().equals(tag))
                .filter(write -> write.outcome() == promised);
    }

    /** Whether every tag has been served by a write that was sent in this period. */
    public boolean servedBetween(long from, long to) {
        return tags.stream().allMatch(tag -> served(tag).anyMatch(write -> write.at() >= from && write.end() <= to));
    }
}
