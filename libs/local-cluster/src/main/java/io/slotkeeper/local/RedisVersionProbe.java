package io.slotkeeper.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a redis-server binary to check that it works on this machine, and to detect its version and features. */
final class RedisVersionProbe {
    private static final Pattern VERSION = Pattern.compile("\\bv=(\\S+)");
    private static final long TIMEOUT_SECONDS = 10;

    private RedisVersionProbe() {}

    static String read(Path binary) {
        String output = outputOf(binary, "--version");
        Matcher matcher = VERSION.matcher(output);
        if (!matcher.find()) {
            throw new RedisProcessException(binary + " --version did not print a redis-server version: \""
                    + output.strip() + "\". " + advice(output));
        }
        return matcher.group(1);
    }

    static boolean isValkey(Path binary) {
        return outputOf(binary, "--version").startsWith("Valkey");
    }

    /**
     * Returns whether the server accepts {@code tls-port}. Every server rejects the {@code maxmemory} value, so it
     * exits immediately.
     */
    static boolean hasTls(Path binary) {
        return !outputOf(binary, "--tls-port", "0", "--maxmemory", "none").contains("'tls-port");
    }

    /**
     * Returns whether the server accepts a setting. Without a port, the server exits right after it has checked its
     * configuration.
     */
    static boolean accepts(Path binary, String setting, String value) {
        return outputOf(binary, "--port", "0", "--" + setting, value).contains("not listen anywhere");
    }

    private static String outputOf(Path binary, String... arguments) {
        try {
            // Use a file instead of a pipe: reading a pipe would block forever if the program did not exit.
            Path output = Files.createTempFile("redis-version", ".txt");
            try {
                List<String> command = new ArrayList<>(List.of(arguments));
                command.add(0, binary.toString());
                Process process = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
                awaitExit(binary, process);
                return Files.readString(output, StandardCharsets.UTF_8);
            } finally {
                Files.delete(output);
            }
        } catch (IOException e) {
            throw new RedisProcessException(
                    binary + " cannot be run: " + e.getMessage() + ". " + advice(String.valueOf(e.getMessage())), e);
        }
    }

    private static void awaitExit(Path binary, Process process) {
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new RedisProcessException(
                        binary + " did not exit within " + TIMEOUT_SECONDS + " s. " + advice(""));
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(
                    new java.io.InterruptedIOException("interrupted while waiting for redis-server to exit"));
        }
    }

    private static String advice(String output) {
        String cause = output.contains("libssl") || output.contains("libcrypto")
                ? "It needs OpenSSL 3 (libssl.so.3), which this machine lacks. "
                : "";
        return cause + "Install redis-server 6.2 or newer (Debian, Ubuntu: apt-get install redis-server)"
                + " or specify another binary.";
    }
}
