package io.slotkeeper.coordinator.control;

import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The log of a single coordinator. It does not support leadership transfers or membership changes. */
interface SingleMemberLog extends ConsensusLog {
    @Override
    default long lastIndex() {
        return 0;
    }

    @Override
    default long appliedIndex() {
        return 0;
    }

    @Override
    default boolean hasCaughtUp() {
        return true;
    }

    @Override
    default Optional<String> transferLeadership() {
        return Optional.empty();
    }

    @Override
    default Optional<String> transferLeadershipTo(String id) {
        return Optional.empty();
    }

    @Override
    default void removeVoter(String voter) {
        throw new UnsupportedOperationException("a group of one");
    }

    @Override
    default void addVoter(Voter voter) {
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
    default boolean isFollowerResponding(String id) {
        return false;
    }

    @Override
    default void markRemoved() {
        throw new UnsupportedOperationException("a group of one");
    }

    @Override
    default boolean isJoining() {
        return false;
    }

    @Override
    default void markJoined() {
        throw new UnsupportedOperationException("not joining");
    }

    @Override
    default void watchLeaderContact(Consumer<Boolean> listener) {
        listener.accept(true);
    }

    @Override
    default void preferAsLeader(Supplier<List<String>> oldestFirst) {
        throw new UnsupportedOperationException("a group of one");
    }

    @Override
    default boolean isIsolated() {
        return false;
    }

    @Override
    default void stepDown() {
        throw new UnsupportedOperationException("a group of one");
    }

    @Override
    default void reconnect(String id) {
        throw new UnsupportedOperationException("a group of one");
    }

    @Override
    default void close() {}

    @Override
    default CompletionStage<String> failed() {
        return new CompletableFuture<>();
    }
}
