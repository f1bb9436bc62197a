package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "every night     | 'every night' is no schedule: write minute, hour, day, month and weekday",
                "15 2 * *        | is no schedule",
                "15 2 * * * *    | is no schedule",
                "@every 1h       | is no schedule",
                "TZ=UTC 2 * * *  | is no schedule",
                "61 2 * * *      | '61' is no minute: use 0 to 59, for example 15 2 * * *",
                "15 24 * * *     | '24' is no hour: use 0 to 23",
                "15 2 0 * *      | '0' is no day of a month: use 1 to 31",
                "15 2 * 13 *     | '13' is no month: use 1 to 12 or jan to dec",
                "15 2 * * 7      | '7' is no weekday: use 0 to 6 or sun to sat",
                "15 2 * * Mon-Su | 'Su' is no weekday",
                "15 5-2 * * *    | '5-2' stands for no hour: write the lower one first",
                "*/0 2 * * *     | '*/0' stands for no minute: a step is 1 or more",
                "1,,2 2 * * *    | '' is no minute",
                "15 2 30 2 *     | never comes: no such month has a day 30"
            })
    void whatIsWrongIsNamed(String schedule, String cause) {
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
    void theRestIsAsKubernetesTakesIt(String schedule) {
        assertThat(CronSchedule.problem(schedule)).isEmpty();
    }
}
