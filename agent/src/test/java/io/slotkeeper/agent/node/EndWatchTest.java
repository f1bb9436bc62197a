package io.slotkeeper.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.process.Life;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** For how long a look at a process counts, and for which one. No real process ends slowly at a test's command. */
class EndWatchTest {
    private static final Vertx VERTX = Vertx.vertx();
    private static final long MILLIS = 1_000_000;

    private final Promise<Life> look = Promise.promise();
    private final List<Life> found = new ArrayList<>();
    private final EndWatch watch = new EndWatch(VERTX, run -> look.future(), found::add);

    @AfterAll
    static void close() {
        VERTX.close().await();
    }

    @BeforeEach
    void lookAtTheFirstRun() {
        watch.greeted("first");
        watch.look(0);
    }

    /** A successor may have begun since the look, however late its result is heard. */
    @Test
    void anEndingCountsFromTheBeginningOfTheLook() {
        look.complete(Life.ENDING);

        assertThat(found).containsExactly(Life.ENDING);
        assertThat(watch.isEnding(399 * MILLIS)).isTrue();
        assertThat(watch.isEnding(400 * MILLIS)).isFalse();
    }

    @Test
    void anotherLookRenewsIt() {
        look.complete(Life.ENDING);
        watch.look(300 * MILLIS);

        assertThat(watch.isEnding(699 * MILLIS)).isTrue();
    }

    @Test
    void itOutlastsTheConnectionUntilThereIsAnother() {
        look.complete(Life.ENDING);

        watch.disconnected();
        assertThat(watch.isEnding(MILLIS)).isTrue();

        watch.connected();
        assertThat(watch.isEnding(MILLIS)).isFalse();
    }

    @Test
    void aLateResultSaysNothingOfTheNextProcess() {
        watch.disconnected();
        watch.greeted("second");
        look.complete(Life.ENDING);

        assertThat(found).isEmpty();
        assertThat(watch.isEnding(MILLIS)).isFalse();
    }

    /** Its address is free: only a new connection tells who is there. */
    @Test
    void aProcessThatHasEndedIsNotEnding() {
        look.complete(Life.ENDED);

        assertThat(found).containsExactly(Life.ENDED);
        assertThat(watch.isEnding(MILLIS)).isFalse();
    }

    @Test
    void aProcessThatRunsIsNoNews() {
        look.complete(Life.RUNNING);

        assertThat(found).isEmpty();
        assertThat(watch.isEnding(MILLIS)).isFalse();
    }
}
