package io.slotkeeper.client;

import io.slotkeeper.core.slot.KeySlot;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Confirms the writes of one Redis client, so that they survive every automatic failover. The coordinators must run with
 * {@code --write-safety confirmed}. Thread-safe.
 *
 * <p>The adapters use this class if their {@link RetryPolicy} confirms writes. Call {@link #write} with any other
 * blocking client, such as a Sentinel client of a group. {@link Confirmation} has the rule.
 */
public final class WriteConfirmer {
    private final Supplier<SlotMap> maps;
    private final Function<SlotMap, OptionalLong> currentAt;
    private final LongSupplier clock;
    private final Duration timeout;
    private final BlockingCommands blocking = new BlockingCommands();
    private final AtomicLong markerKeys = new AtomicLong();
    private final AtomicLong unknownOutcomes = new AtomicLong();

    /** By shard, the number of unknown outcomes that preceded the shard's last confirmed marker. */
    private final Map<String, Long> covered = new ConcurrentHashMap<>();

    private volatile Primaries primaries = new Primaries(SlotMap.empty(), Map.of());

    /** The shards of a map by the addresses of their primaries. */
    record Primaries(SlotMap map, Map<String, Shard> shards) {}

    /** Sends one command on the connection that the write used. */
    @FunctionalInterface
    public interface Sender {
        /**
         * Sends a command and returns its reply. It must not reconnect or retry. For an error reply it must throw an
         * exception that has the reply as its message, or as the message of a cause.
         *
         * @return the reply; a {@link Number} for an integer, and a {@link List} for an array
         */
        Object send(String command, String... arguments);
    }

    WriteConfirmer(
            Supplier<SlotMap> maps, Function<SlotMap, OptionalLong> currentAt, LongSupplier clock, Duration timeout) {
        this.maps = maps;
        this.currentAt = currentAt;
        this.clock = clock;
        this.timeout = timeout;
    }

    /**
     * Creates a confirmer. From now on, the subscription asks its coordinator once a second whether the map is current.
     *
     * @param timeout how long a write waits for its replicas, such as {@link RetryPolicy#DEFAULT_CONFIRM_TIMEOUT}
     */
    public static WriteConfirmer of(SlotMapSubscription slots, Duration timeout) {
        return new WriteConfirmer(slots::map, slots.trackCurrency()::currentAt, System::nanoTime, timeout);
    }

    /** Returns the confirmer for an adapter, or empty if the policy does not confirm writes. */
    public static Optional<WriteConfirmer> of(SlotMapSubscription slots, RetryPolicy policy) {
        return policy.confirmTimeout().map(timeout -> of(slots, timeout));
    }

    /**
     * Runs a write, and blocks until it is confirmed.
     *
     * @param address the {@code host:port} to which the connection goes, as the slot map names it
     * @param command the name of the write, such as {@code SET}; {@code EXEC} for a transaction or a pipeline
     * @param write sends the write on one connection, without retries, and returns its reply
     * @param sameConnection sends further commands on that connection
     * @return the result of the write
     * @throws IllegalStateException if the write was not sent, because it could not be confirmed
     * @throws UnconfirmedWriteException if the outcome is unknown. That includes every exception of the write, which is
     *     then the cause
     */
    public <T> T write(String address, String command, Supplier<T> write, Sender sameConnection) {
        Confirmation confirmation = begin(address);
        confirmation.refusal().ifPresent(refusal -> {
            throw new IllegalStateException(refusal);
        });
        confirmation.add(command);
        T result;
        try {
            result = write.get();
        } catch (RuntimeException e) {
            throw new UnconfirmedWriteException(confirmation.abandon("it failed (" + e.getMessage() + ")"), e);
        }
        while (confirmation.isPending()) {
            confirmation.onReplies(send(confirmation.nextCommands(), sameConnection));
        }
        confirmation.failure().ifPresent(failure -> {
            throw new UnconfirmedWriteException(failure, null);
        });
        return result;
    }

    private static List<Object> send(List<List<String>> commands, Sender sender) {
        List<Object> replies = new ArrayList<>();
        for (List<String> command : commands) {
            try {
                replies.add(sender.send(command.get(0), command.stream().skip(1).toArray(String[]::new)));
            } catch (RuntimeException e) {
                replies.add(e);
                if (!ErrorReply.isRejection(e)) {
                    // The client might reconnect for the next command, and WAIT would then cover nothing.
                    break;
                }
            }
        }
        return replies;
    }

    /**
     * Starts the confirmation of a batch of writes. For adapters, which call it before they send the first write.
     *
     * @param address the {@code host:port} to which the connection goes
     */
    public Confirmation begin(String address) {
        return new Confirmation(this, address);
    }

    /** Records a write whose outcome is unknown, and which the application may therefore repeat. For adapters. */
    public void onUnknownOutcome() {
        unknownOutcomes.incrementAndGet();
    }

    /**
     * Returns whether a command must not share a batch or a connection, because it may block. That includes a write
     * about which the server has not been asked yet. For adapters.
     */
    public boolean mayBlock(String command) {
        BlockingCommands.Kind kind = blocking.kindOf(command);
        return kind == BlockingCommands.Kind.BLOCKING || kind == BlockingCommands.Kind.NOT_ASKED;
    }

    BlockingCommands blocking() {
        return blocking;
    }

    Primaries primaries() {
        SlotMap map = maps.get();
        Primaries known = primaries;
        if (known.map() != map) {
            Map<String, Shard> shards = new HashMap<>();
            map.shards()
                    .forEach(shard -> shard.primary().ifPresent(primary -> {
                        shards.putIfAbsent(primary.inside(), shard);
                        shards.put(primary.address(), shard);
                    }));
            known = new Primaries(map, shards);
            primaries = known;
        }
        return known;
    }

    OptionalLong currentAt(SlotMap map) {
        return currentAt.apply(map);
    }

    long nanos() {
        return clock.getAsLong();
    }

    Duration timeout() {
        return timeout;
    }

    long unknownOutcomes() {
        return unknownOutcomes.get();
    }

    /** Returns whether a shard may hold an unconfirmed write of this client. */
    boolean isInDoubt(Shard shard) {
        return covered.getOrDefault(shard.id(), 0L) < unknownOutcomes.get();
    }

    void onCovered(String shard, long outcomes) {
        covered.merge(shard, outcomes, Math::max);
    }

    /** Returns a key in the shard's slots. Each call returns another one, in case a slot is being migrated. */
    String nextMarkerKey(Shard shard) {
        while (true) {
            String key = "slotkeeper:confirm:" + markerKeys.incrementAndGet();
            if (shard.slots().isEmpty() || shard.slots().contains(KeySlot.of(key))) {
                return key;
            }
        }
    }

    /**
     * Learns from {@code COMMAND INFO} which writes can block. The server is asked once about each write that {@link
     * CommandNames} cannot classify, such as a new, renamed or module command. Thread-safe.
     */
    static final class BlockingCommands {
        private static final int FLAGS = 2;
        private static final int CATEGORIES = 6;

        private final Map<String, Kind> answers = new ConcurrentHashMap<>();

        enum Kind {
            BLOCKING,
            NON_BLOCKING,
            NOT_ASKED,
            /** The server does not tell, because {@code COMMAND} is denied or renamed. */
            UNDISCLOSED
        }

        Kind kindOf(String command) {
            if (CommandNames.mayBlock(command)) {
                return Kind.BLOCKING;
            }
            String name = command.toUpperCase(Locale.ROOT);
            return CommandNames.NON_BLOCKING_WRITES.contains(name) || !CommandNames.isWrite(name)
                    ? Kind.NON_BLOCKING
                    : answers.getOrDefault(name, Kind.NOT_ASKED);
        }

        /** Records the reply to {@code COMMAND INFO} with these names. Anything but nested lists discloses nothing. */
        void onReply(List<String> names, Object reply) {
            for (int i = 0; i < names.size(); i++) {
                Object entry =
                        reply instanceof List<?> entries && entries.size() == names.size() ? entries.get(i) : null;
                answers.put(names.get(i).toUpperCase(Locale.ROOT), kindIn(entry));
            }
        }

        /** Redis 6.2 has only the ACL category, and a module's command may have only the flag. */
        private static Kind kindIn(Object entry) {
            if (entry instanceof List<?> fields
                    && fields.size() > CATEGORIES
                    && fields.get(FLAGS) instanceof Collection<?> flags
                    && fields.get(CATEGORIES) instanceof Collection<?> categories) {
                return has(flags, "blocking") || has(categories, "@blocking") ? Kind.BLOCKING : Kind.NON_BLOCKING;
            }
            return Kind.UNDISCLOSED;
        }

        private static boolean has(Collection<?> words, String wanted) {
            return words.stream()
                    .map(word -> word instanceof byte[] bytes
                            ? new String(bytes, StandardCharsets.UTF_8)
                            : String.valueOf(word))
                    .anyMatch(wanted::equals);
        }
    }
}
