package io.slotkeeper.core.driver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TakeoverTest {
    /** The shard owns slots 0-99, and other shards own 100-199. */
    private static final AgentCommand.Promote COMMAND = new AgentCommand.Promote(
            SlotSet.parse("0-99"),
            SlotSet.parse("100-199"),
            0,
            "",
            "",
            LeaseTiming.defaults(),
            List.of(),
            List.of(),
            Optional.empty());

    @Test
    void onlySlotsThatTheReplicaImportsAreSafeWithoutAClaim() {
        Takeover takeover = new Takeover(
                COMMAND, Optional.of(slots("0-49")), SlotSet.empty(), List.of(slots("0-49"), slots("50-59,100-199")));

        assertThat(takeover.slotsAtRisk(SlotSet.empty())).isEqualTo(slots("50-99"));
        assertThat(takeover.slotsAtRisk(slots("50-69"))).isEqualTo(slots("70-99"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                  | primary | upper | claims        | foreign | added | unassign | gains none
            the replica knows all owners            | 0-99    | -     | 0-99 100-199  | -       | -     | -        | false
            some slots are unassigned               | 0-49    | -     | 0-49 100-199  | -       | 50-99 | -        | false
            slots of another node are left alone    | 0-49    | -     | 0-49 50-99    | -       | -     | -        | false
            some slots have moved to another shard  | 0-119   | -     | 0-119 120-199 | 100-119 | -     | -        | false
            its primary is listed as a replica      | -       | 0-119 | 0-119 120-199 | -       | 0-99  | 0-99     | false
            its primary died before claiming slots  | -       | -     | 0-99 100-199  | -       | 0-99  | 0-99     | false
            and their owner has other slots too     | -       | -     | 0-199         | -       | -     | -        | true
            the replica lists no primary            |         | -     | 0-99 100-199  | -       | -     | -        | true
            """)
    void computesTheSlotsOfAPromotedReplica(
            String name,
            String primary,
            String upper,
            String claims,
            String foreign,
            String added,
            String unassigned,
            boolean gainsNoSlots) {
        Takeover takeover = new Takeover(
                COMMAND,
                Optional.ofNullable(primary).map(TakeoverTest::slots),
                slots(upper),
                Stream.of(claims.split(" ", -1)).map(SlotSet::parse).toList());

        assertThat(takeover.foreignSlots()).isEqualTo(slots(foreign));
        assertThat(takeover.slotsToAdd()).isEqualTo(slots(added));
        assertThat(takeover.slotsToUnassign()).isEqualTo(slots(unassigned));
        assertThat(takeover.gainsNoSlots()).isEqualTo(gainsNoSlots);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                | primary | others  | misattributed | refuses a switchover
            the replica knows all owners          | 0-99    | 100-199 | -             | false
            some slots are unassigned             | 0-49    | 100-199 | -             | false
            it has missed a migration             | 0-49    | 50-199  | 50-99         | true
            the slot map has missed the migration | 0-99    | 100-209 | 200-209       | false
            """)
    void findsSlotsThatTheReplicaAttributesToTheWrongNode(
            String name, String primary, String others, String misattributed, boolean refusesSwitchover) {
        AgentCommand.Promote atOffset = new AgentCommand.Promote(
                COMMAND.slots(),
                COMMAND.otherShardsSlots(),
                1,
                "",
                "",
                LeaseTiming.defaults(),
                List.of(),
                List.of(),
                Optional.empty());
        List<SlotSet> claims = List.of(slots(primary), slots(others));
        Takeover failover = new Takeover(COMMAND, Optional.of(slots(primary)), SlotSet.empty(), claims);
        Takeover switchover = new Takeover(atOffset, Optional.of(slots(primary)), SlotSet.empty(), claims);

        assertThat(failover.misattributedSlots()).isEqualTo(slots(misattributed));
        assertThat(failover.obstacle()).isEmpty();
        assertThat(switchover.obstacle().isPresent()).isEqualTo(refusesSwitchover);
    }

    @ParameterizedTest
    @CsvSource({"0-99,false", "0-49,true", "-,false"})
    void aTakeoverIsPartialWhileSomeSlotsHaveNoKnownOwner(String primary, boolean partial) {
        Takeover takeover =
                new Takeover(COMMAND, Optional.of(slots(primary)), SlotSet.empty(), List.of(slots(primary)));

        assertThat(takeover.isPartial()).isEqualTo(partial);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                              | state     | slots   | primary | added | awaited | states
            the source has released the slots   | NODE      | 50-99   | 0-49    | 50-99 | -       | 1
            they are the shard's first slots    | NODE      | 0-99    | -       | 0-99  | -       | 1
            the replica's shard released them   | NODE      | 100-149 | 0-99    | -     | -       | 1
            the source still claims the slots   | IMPORTING | 50-99   | 0-49    | -     | 50-99   | 1
            the primary has claimed them too    | IMPORTING | 50-99   | 0-99    | -     | -       | 0
            the log gives them to another shard | IMPORTING | 100-149 | 0-99    | -     | -       | 1
            """)
    void handlesSlotsUnderMigration(
            String name,
            SlotStateChange.Kind kind,
            String batch,
            String primary,
            String added,
            String awaited,
            int slotStates) {
        Takeover takeover = withSlotState(kind, batch, primary);

        assertThat(takeover.slotsToAdd()).isEqualTo(slots(added));
        assertThat(takeover.awaitedSlots()).isEqualTo(slots(awaited));
        assertThat(takeover.slotStates()).hasSize(slotStates);
        assertThat(takeover.gainsNoSlots()).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                       | state     | primary | open    | missing
            no slot is IMPORTING         | IMPORTING | 0-99    | -       | 100-149
            some slots are IMPORTING     | IMPORTING | 0-99    | 100-119 | 120-149
            all slots are IMPORTING      | IMPORTING | 0-99    | 100-149 | -
            the takeover gains some      | IMPORTING | 0-119   | -       | 120-149
            the shard has released them  | NODE      | 0-99    | -       | -
            """)
    void findsMissingSlotStatesOfAKeyByKeyMigration(
            String name, SlotStateChange.Kind kind, String primary, String open, String missing) {
        Takeover takeover = withSlotState(kind, "100-149", primary);

        assertThat(takeover.slotsWithoutState(slots(open))).isEqualTo(slots(missing));
    }

    private static Takeover withSlotState(SlotStateChange.Kind kind, String batch, String primary) {
        SlotStateChange change = new SlotStateChange(kind, slots(batch), new NodeId("a".repeat(40)));
        AgentCommand.Promote command = new AgentCommand.Promote(
                COMMAND.slots(),
                COMMAND.otherShardsSlots(),
                0,
                "",
                "",
                LeaseTiming.defaults(),
                List.of(change),
                List.of(),
                Optional.empty());
        SlotSet own = slots(primary);
        return new Takeover(
                command,
                Optional.of(own),
                SlotSet.empty(),
                List.of(own, slots("0-199").minus(own)));
    }

    private static SlotSet slots(String text) {
        return text.equals("-") ? SlotSet.empty() : SlotSet.parse(text);
    }
}
