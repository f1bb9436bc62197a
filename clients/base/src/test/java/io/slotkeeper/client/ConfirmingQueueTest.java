package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConfirmingQueueTest {
    private final FakeShard shard = new FakeShard();
    private final List<String> wire = new ArrayList<>();
    private final ConfirmingQueue queue = new ConfirmingQueue(shard.confirmer, new FakeLink(), 100);
    private Consumer<List<?>> waiting;

    @Test
    void writesThatArriveDuringAWaitShareTheNextOne() {
        List<FakeCommand> first = flush("SET");
        List<FakeCommand> later = flush("INCR", "GET", "DEL");
        assertThat(wire).containsExactly("SET", "WAIT", "flush");

        waiting.accept(List.of(1L));
        assertThat(outcomes(first)).containsExactly("held");
        waiting.accept(List.of(2L));

        assertThat(outcomes(first)).containsExactly("released");
        assertThat(outcomes(later)).containsExactly("held", "sent", "held");
        assertThat(wire).endsWith("INCR", "GET", "DEL", "WAIT", "flush");
    }

    @Test
    void readsNeedNoWait() {
        flush("GET", "MULTI", "GET", "EXEC");

        assertThat(wire).containsExactly("GET", "MULTI", "GET", "EXEC", "flush");
    }

    @Test
    void waitStaysOutOfTransactions() {
        flush("SET", "MULTI", "INCR");
        waiting.accept(List.of(2L));
        List<FakeCommand> exec = flush("EXEC");

        assertThat(wire).containsExactly("SET", "WAIT", "flush", "MULTI", "INCR", "flush", "EXEC", "WAIT", "flush");
        assertThat(outcomes(exec)).containsExactly("held");
    }

    @Test
    void aBlockingCommandGetsItsOwnBatch() {
        flush("SET", "ASKING", "BLPOP", "DEL");
        waiting.accept(List.of(2L));

        assertThat(wire)
                .containsExactly("SET", "WAIT", "flush", "ASKING", "BLPOP", "PSETEX", "UNLINK", "WAIT", "flush");
    }

    @Test
    void aRedirectedWriteDoesNotHoldTheConnection() {
        flush("SET").get(0).outcome = "redirected";
        flush("GET");

        waiting.accept(List.of(new IllegalStateException("ERR WAIT cannot be used with replica instances")));

        assertThat(wire).endsWith("GET", "flush");
        assertThat(shard.confirmer.unknownOutcomes()).isZero();
    }

    @Test
    void onlyWritesThatWereSentHaveAnUnknownOutcome() {
        List<FakeCommand> commands = flush("MULTI", "INCR", "EXEC", "MULTI");

        waiting.accept(List.of(new IllegalStateException("UNBLOCKED force unblock from blocking operation")));

        assertThat(outcomes(commands)).containsExactly("failed", "failed", "failed", "rejected");
        assertThat(outcomes(flush("GET"))).containsExactly("rejected");
    }

    @Test
    void withoutAcksOnlyReadsAreSent() {
        shard.publish(1, OptionalInt.empty());

        assertThat(outcomes(flush("SET", "GET"))).containsExactly("rejected", "sent");
    }

    @Test
    void theConnectionIsIdleOnlyAfterItsLastWait() {
        flush("SET");
        queue.whenIdle(() -> wire.add("idle"));
        assertThat(wire).doesNotContain("idle");

        waiting.accept(List.of(2L));

        assertThat(wire).endsWith("idle");
    }

    private List<FakeCommand> flush(String... names) {
        List<FakeCommand> commands = Stream.of(names).map(FakeCommand::new).toList();
        commands.forEach(queue::add);
        queue.flush();
        return commands;
    }

    private static List<String> outcomes(List<FakeCommand> commands) {
        return commands.stream().map(command -> command.outcome).toList();
    }

    private final class FakeCommand implements ConfirmingQueue.Entry {
        private final String name;
        private String outcome = "queued";

        FakeCommand(String name) {
            this.name = name;
        }

        @Override
        public List<String> names() {
            return List.of(name);
        }

        @Override
        public void send(boolean hold) {
            wire.add(name);
            outcome = hold ? "held" : "sent";
        }

        @Override
        public boolean isHeld() {
            return outcome.equals("held");
        }

        @Override
        public void release() {
            outcome = "released";
        }

        @Override
        public void fail(String message) {
            outcome = "failed";
        }

        @Override
        public void reject(String message) {
            outcome = "rejected";
        }
    }

    private final class FakeLink implements ConfirmingQueue.Link {
        @Override
        public String address() {
            return FakeShard.PRIMARY;
        }

        @Override
        public void send(List<List<String>> commands, Consumer<List<?>> replies) {
            commands.forEach(command -> wire.add(command.get(0)));
            waiting = replies;
        }

        @Override
        public void flush() {
            wire.add("flush");
        }
    }
}
