package io.slotkeeper.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Installation;
import io.slotkeeper.blackbox.plan.Round;
import io.slotkeeper.blackbox.round.Evidence;
import io.slotkeeper.blackbox.round.RoundRunner;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The process that owns one installation, inside its {@link Sandbox}. It reads round numbers from standard input, and
 * answers each with a {@link RoundResult} on standard output.
 */
public final class Worker {
    private final Options options;
    private final Installation installation;

    private Worker(Options options, Installation installation) {
        this.options = options;
        this.installation = installation;
    }

    /** Takes the launcher to run, and then the suite's options. */
    public static void main(String[] arguments) throws IOException {
        Options options = Options.parse(Stream.of(arguments).skip(1).toList());
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        Worker worker = null;
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            Round round = options.generator().round(Integer.parseInt(line));
            if (worker == null) {
                worker = new Worker(options, new Installation(options.product(Path.of(arguments[0])), round.layout()));
            }
            System.out.println(worker.run(round).toJson());
        }
        System.exit(0);
    }

    private RoundResult run(Round round) throws IOException {
        RoundRunner runner = new RoundRunner(installation);
        Recorder recorder = recorder();
        RoundResult result;
        try {
            runner.awaitHealthy();
            recorder = recorder();
            runner.run(round, recorder);
            result = RoundResult.judged(options, round, recorder.history());
        } catch (RuntimeException e) {
            recorder.note(e + " at " + Arrays.toString(e.getStackTrace()));
            result = RoundResult.error(options, round, e.toString());
        }
        if (!result.passed() || options.has("keep-logs")) {
            Path directory = options.logs().resolve(options.seed() + "-" + round.number());
            Evidence.save(directory, installation, recorder.history());
            Files.writeString(directory.resolve("result.txt"), result.report() + "\n");
        }
        return result;
    }

    private Recorder recorder() {
        return new Recorder(
                installation.product().confirming(), installation.layout().tags());
    }
}
