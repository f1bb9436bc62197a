package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuQuotaTest {
    @TempDir
    Path root;

    @Test
    void theLowestLimitOfAllAncestorCgroupsApplies() throws IOException {
        write("proc/self/cgroup", "0::/pods/pod/agent");
        write("sys/fs/cgroup/pods/cpu.max", "200000 100000");
        write("sys/fs/cgroup/pods/pod/cpu.max", "5000 100000");
        write("sys/fs/cgroup/pods/pod/agent/cpu.max", "max 100000");

        assertThat(new CpuQuota(root).millicores()).isEqualTo(50);
    }

    @Test
    void aCgroupV1ContainerSeesItsCgroupAsTheRoot() throws IOException {
        write("proc/self/cgroup", "3:cpuset:/\n2:cpu,cpuacct:/docker/1f\n0::/");
        write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "10000");
        write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000");
        assertThat(new CpuQuota(root).millicores()).isEqualTo(100);

        write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1");
        assertThat(new CpuQuota(root).millicores()).isZero();
    }

    @Test
    void withoutCgroupsThereIsNoLimit() {
        assertThat(new CpuQuota(root).millicores()).isZero();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }
}
