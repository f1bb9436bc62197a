package io.slotkeeper.testkit.net;

import io.slotkeeper.testkit.HistoryText;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.SslVerifyMode;

/** The process of a {@link HostLoad}. It writes until its standard input is closed, and then prints its history. */
final class HostLoadMain {
    private static final Duration FIRST_WRITE = Duration.ofSeconds(30);

    /** The environment variable with the default user's password. */
    static final String PASSWORD = "HOST_LOAD_PASSWORD";

    private HostLoadMain() {}

    static List<String> arguments(WriteLoadOptions options) {
        return List.of(
                options.seeds().stream().map(HostAndPort::toString).collect(Collectors.joining(",")),
                options.slots().stream().map(Object::toString).collect(Collectors.joining(",")),
                Integer.toString(options.writers().count()),
                Integer.toString(options.writers().first().orElseThrow()),
                Boolean.toString(options.writers().redirected()),
                options.pacing().toString(),
                options.timeout().toString(),
                Boolean.toString(options.login().tls().isPresent()));
    }

    private static WriteLoadOptions options(String... arguments) {
        Optional<SslOptions> tls = Boolean.parseBoolean(arguments[7])
                ? Optional.of(SslOptions.builder()
                        .sslVerifyMode(SslVerifyMode.INSECURE)
                        .build())
                : Optional.empty();
        WriteLoadOptions options = WriteLoadOptions.to(Arrays.stream(arguments[0].split(",", -1))
                        .map(HostAndPort::from)
                        .toList())
                .withSlots(Arrays.stream(arguments[1].split(",", -1))
                        .map(Integer::valueOf)
                        .toList())
                .withWriters(Integer.parseInt(arguments[2]))
                .withFirstWriter(Integer.parseInt(arguments[3]))
                .withPacing(Duration.parse(arguments[5]))
                .withTimeout(Duration.parse(arguments[6]))
                .withLogin(new Login(Optional.empty(), Optional.ofNullable(System.getenv(PASSWORD)), tls));
        return Boolean.parseBoolean(arguments[4]) ? options : options.withoutRedirection();
    }

    public static void main(String... arguments) throws IOException {
        PrintStream output = new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8);
        try (WriteLoad load = WriteLoad.start(options(arguments))) {
            load.awaitMore(1, FIRST_WRITE);
            output.println(HostLoad.WRITING);
            output.flush();
            while (System.in.read() >= 0) {
                // The parent sends no input. End of input is the signal to stop.
            }
            HistoryText.lines(load.stop()).forEach(output::println);
            output.flush();
        }
    }
}
