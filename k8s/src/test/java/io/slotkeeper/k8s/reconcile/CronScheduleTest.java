package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.k8s.reconcile.SpecChecks.CronSchedule;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronScheduleTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "every night     | '''every night'' is not a valid cron schedule: give minute, hour, day of month, month and day of week'",
                "15 2 * *        | is not a valid cron schedule",
                "15 2 * * * *    | is not a valid cron schedule",
                "@every 1h       | is not a valid cron schedule",
                "TZ=UTC 2 * * *  | is not a valid cron schedule",
                "61 2 * * *      | '''61'' is not a valid minute: use 0 to 59, for example 15 2 * * *'",
                "15 24 * * *     | '''24'' is not a valid hour: use 0 to 23'",
                "15 2 0 * *      | '''0'' is not a valid day of the month: use 1 to 31'",
                "15 2 * 13 *     | '''13'' is not a valid month: use 1 to 12 or jan to dec'",
                "15 2 * * 7      | '''7'' is not a valid weekday: use 0 to 6 or sun to sat'",
                "15 2 * * Mon-Su | '''Su'' is not a valid weekday'",
                "15 5-2 * * *    | '''5-2'' matches no hour: put the lower bound of the range first'",
                "*/0 2 * * *     | '''*/0'' matches no minute: the step must be at least 1'",
                "1,,2 2 * * *    | ''''' is not a valid minute'",
                "15 2 30 2 *     | never fires: none of its months has a day 30"
            })
    void anInvalidScheduleIsRefusedWithItsCause(String schedule, String cause) {
        assertThat(CronSchedule.problem(schedule))
                .hasValueSatisfying(text -> assertThat(text).contains(cause));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "15 2 * * *",
                "*/15 * * * *",
                "0 2,14 1-7/2 jan-JUN mon",
                "5/20 0 ? * Sun",
                "0 0 29 2 *",
                "0 0 30 2 mon",
                "@daily"
            })
    void schedulesThatKubernetesAcceptsAreValid(String schedule) {
        assertThat(CronSchedule.problem(schedule)).isEmpty();
    }
}
