package io.slotkeeper.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the launcher's {@code has_cpu_limit} on files in a temporary directory, because a machine has only one cgroup
 * version.
 */
class LauncherCpuLimitTest {
    private static final Pattern FUNCTION = Pattern.compile("(?ms)^has_cpu_limit\\(\\) \\{.*?^}$");

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0::/a.slice/b.service    | a.slice/b.service/cpu.max | 5000 100000 | true
            0::/a.slice/b.service    | a.slice/cpu.max           | 5000 100000 | true
            0::/a.slice/b.service    | a.slice/cpu.max           | max 100000  | false
            0::/a.slice/b.service    | other.slice/cpu.max       | 5000 100000 | false
            0::/                     | cpu.max                   | 5000 100000 | true
            4:cpu,cpuacct:/pods/a b  | cpu/pods/cpu.cfs_quota_us | 5000        | true
            4:cpu:/not/mounted/here  | cpu/cpu.cfs_quota_us      | 5000        | true
            4:cpu:/                  | cpu/cpu.cfs_quota_us      | -1          | false
            4:cpuset:/pods           | cpu/pods/cpu.cfs_quota_us | 5000        | false
            """)
    void findsTheLimitOfItsCgroupOrOfAParent(String membership, String file, String limit, boolean limited)
            throws IOException, InterruptedException {
        write("proc/self/cgroup", membership);
        write("sys/fs/cgroup/" + file, limit);

        assertThat(runFunction()).isEqualTo(Boolean.toString(limited));
    }

    @Test
    void findsNoneWithoutControlGroups() throws IOException, InterruptedException {
        assertThat(runFunction()).isEqualTo("false");
    }

    private void write(String name, String line) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, line + "\n");
    }

    private String runFunction() throws IOException, InterruptedException {
        Matcher function = FUNCTION.matcher(Files.readString(Path.of("..", "..", "slotkeeper")));
        assertThat(function.find()).as("has_cpu_limit in the launcher").isTrue();
        String script = "set -euf\n"
                + function.group().replace("/proc/", "proc/").replace("/sys/", "sys/")
                + "\nif has_cpu_limit; then echo true; else echo false; fi";
        Process shell = new ProcessBuilder("sh", "-c", script)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        String output = String.join("\n", shell.inputReader().lines().toList());
        assertThat(shell.waitFor()).as(output).isZero();
        return output;
    }
}
