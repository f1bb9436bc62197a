package io.slotkeeper.coordinator.control;

import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The log of a coordinator that is alone: nobody to hand over to, to expel or to include. */
interface LogOfOne extends ConsensusLog {
    @Override
    default boolean caughtUp() {
        return true;
    }

    @Override
    default Optional<String> handOver() {
        return Optional.empty();
    }

    @Override
    default Optional<String> handOverTo(String id) {
        return Optional.empty();
    }

    @Override
    default void expel(String voter) {
        throw new UnsupportedOperationException("a group of one");
    }

    @Override
    default void include(Voter voter) {
        throw new UnsupportedOperationException("a group of one");
    }

    @Override
    default String group() {
        return "test";
    }

    @Override
    default Voter self() {
        return new Voter("c1", "127.0.0.1:1");
    }

    @Override
    default List<Voter> voters() {
        return List.of(self());
    }

    @Override
    default boolean hears(String id) {
        return false;
    }

    @Override
    default void dismissed() {
        throw new UnsupportedOperationException("a group of one");
    }

    @Override
    default boolean replacing() {
        return false;
    }

    @Override
    default void replaced() {
        throw new UnsupportedOperationException("nothing was lost");
    }

    @Override
    default void watchContact(Consumer<Boolean> inTouch) {
        inTouch.accept(true);
    }

    @Override
    default void preferAsLeader(Supplier<List<String>> oldestFirst) {
        throw new UnsupportedOperationException("nobody else could lead");
    }

    @Override
    default boolean isIsolated() {
        return false;
    }

    @Override
    default void resign() {
        throw new UnsupportedOperationException("nobody else could lead");
    }

    @Override
    default void reconnect(String id) {
        throw new UnsupportedOperationException("nobody else was away");
    }

    @Override
    default void close() {}

    @Override
    default CompletionStage<String> failed() {
        return new CompletableFuture<>();
    }
}
