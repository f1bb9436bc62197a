package io.slotkeeper.e2e;

import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.HistoryText;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.SslVerifyMode;

/**
 * The program in a {@link ClientPod}. Its arguments are a mode and the cluster's name. Its input begins with two lines: the
 * password, and the Base64 of the CA certificate. Either may be empty.
 *
 * <pre>
 * write   writes until the input ends, and then prints the history; answers each input line when more writes have succeeded
 * verify  reads a history, and prints the result of reading its keys back
 * </pre>
 */
final class ClientMain {
    static final String PROGRESS = "progress";
    static final String CLEAN = "clean";

    private static final int PORT = 6379;
    private static final int WRITES = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private ClientMain() {}

    public static void main(String... arguments) throws IOException, GeneralSecurityException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Optional<String> password = Optional.of(input.readLine()).filter(line -> !line.isEmpty());
        String authority = input.readLine();
        Login login = new Login(
                Optional.empty(), password, authority.isEmpty() ? Optional.empty() : Optional.of(trusting(authority)));
        if (arguments[0].equals("write")) {
            write(new HostAndPort(arguments[1], PORT), login, input);
        } else {
            List<HostAndPort> nodes = Stream.of(InetAddress.getAllByName(arguments[1] + "-nodes"))
                    .map(address -> new HostAndPort(address.getHostAddress(), PORT))
                    .toList();
            HistoryChecker.Report report = new HistoryChecker(nodes, login)
                    .check(HistoryText.parse(input.lines().toList()));
            System.out.println(report.clean() ? CLEAN : report);
        }
    }

    private static void write(HostAndPort service, Login login, BufferedReader input) throws IOException {
        WriteLoadOptions options = WriteLoadOptions.to(List.of(service))
                .withLogin(login)
                .withFirstWriter(Integer.parseInt(input.readLine()))
                .withPacing(Duration.ofMillis(20));
        try (WriteLoad load = WriteLoad.start(options)) {
            while (input.readLine() != null) {
                load.awaitMore(WRITES, TIMEOUT);
                System.out.println(PROGRESS);
            }
            HistoryText.lines(load.stop()).forEach(System.out::println);
        }
    }

    private static SslOptions trusting(String authority) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "ca",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(Base64.getDecoder().decode(authority))));
        char[] storePassword = "public".toCharArray();
        Path file = Files.createTempFile("trust", ".p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, storePassword);
        }
        return SslOptions.builder()
                .trustStoreType("PKCS12")
                .truststore(file.toFile(), storePassword)
                .sslVerifyMode(SslVerifyMode.CA)
                .build();
    }
}
