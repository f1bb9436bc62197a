package io.slotkeeper.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoadReporterTest {
    @Test
    void onlyCommandsOnDataCountAsOperations() {
        String statistics = """
                # Commandstats\r
                cmdstat_get:calls=40,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=0\r
                cmdstat_json.set:calls=2,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=0\r
                cmdstat_xgroup|create:calls=3,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=0\r
                cmdstat_config|get:calls=900,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=0\r
                cmdstat_ping:calls=900,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=0\r
                """;
        assertThat(LoadReporter.operations(statistics)).isEqualTo(45);
    }

    @Test
    void cpuTimeExcludesChildProcessesAndTheMainThreadsShare() {
        String info = String.join(
                "\r\n",
                "used_cpu_sys:1.250000",
                "used_cpu_user:2.000001",
                "used_cpu_sys_children:9.000000",
                "used_cpu_user_main_thread:1.900000");

        assertThat(LoadReporter.cpuMicros(info)).isEqualTo(3_250_001);
    }
}
