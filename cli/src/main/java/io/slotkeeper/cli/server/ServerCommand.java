package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.AccessTokens;
import io.slotkeeper.cli.command.StandardOptions;
import io.slotkeeper.cli.config.FlagFiles;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.RunningServer;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class of commands that run one server until it receives a stop signal. */
abstract class ServerCommand implements Callable<Integer> {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    @Spec
    CommandSpec spec;

    @Mixin
    StandardOptions standard;

    final ProcessLauncher launcher;

    ServerCommand(ProcessLauncher launcher) {
        this.launcher = launcher;
    }

    /** Starts the server asynchronously. */
    abstract StartingServer start();

    /** Validates the settings and reads the files that they name, but starts nothing. */
    abstract void check();

    abstract MembershipOptions membership();

    /** Returns the server's name for messages. */
    abstract String serverName();

    /**
     * Returns a message if two settings contradict each other. {@code config check} fails with it. A start only warns,
     * because the combination can work on a host with several addresses, and an upgrade must not stop such a server.
     */
    Optional<String> contradiction() {
        return Optional.empty();
    }

    @Override
    public Integer call() {
        Terminal terminal = Terminal.of(spec);
        StopSignal signal = StopSignal.listen();
        CompletableFuture<Void> switched = membership().onTlsSwitched();
        StartingServer starting = StartingServer.validating(this::start);
        contradiction().ifPresent(text -> terminal.message("Warning: " + text));
        CompletableFuture.anyOf(starting.server().handle((server, failure) -> true), signal.received(), switched)
                .join();
        if (signal.isStopped() || switched.isDone()) {
            return stop(starting, terminal, signal);
        }
        RunningServer server = starting.await(serverName(), START_TIMEOUT);
        terminal.message(serverName() + " runs; Ctrl-C stops it");
        HeapTrimmer.start();
        CompletableFuture.anyOf(signal.received(), server.ended(), server.dismissed(), switched)
                .join();
        if (signal.isStopped() || switched.isDone()) {
            return stop(starting, terminal, signal);
        }
        starting.stop(serverName(), STOP_TIMEOUT).ifPresent(terminal::message);
        if (server.dismissed().isDone()) {
            terminal.message(server.dismissed().join());
            return 0;
        }
        throw new CommandFailure(ExitCode.FAILED, server.ended().join());
    }

    private int stop(StartingServer starting, Terminal terminal, StopSignal signal) {
        terminal.message(serverName() + " is stopping"
                + (signal.isStopped() ? "" : ", because --cluster-plaintext-file has changed"));
        starting.stop(serverName(), STOP_TIMEOUT).ifPresent(terminal::message);
        return signal.isStopped() ? signal.await().code() : ExitCode.FAILED.code();
    }

    /** Checks that no two listeners have the same port. Port 0 never conflicts: it disables the listener or selects a free port. */
    static void claimPort(Map<Integer, String> settingByPort, String setting, int port) {
        String other = port == 0 ? null : settingByPort.putIfAbsent(port, setting);
        if (other != null) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "Port " + port + " is used by both " + other + " and " + setting + ". Change one of them.");
        }
    }

    ParameterException usageError(String text) {
        return new ParameterException(spec.commandLine(), text);
    }

    /** Validates the given files before anything starts, and returns the access settings. Each file may be null. */
    static AccessOptions apiAccess(Path tokens, Path certificate, Path key, boolean insecure) {
        FlagFiles.check("--api-tokens-file", tokens, AccessTokens::read);
        return new AccessOptions(
                Optional.ofNullable(tokens),
                FlagFiles.identity("--api-cert-file", certificate, "--api-key-file", key),
                Optional.empty(),
                insecure);
    }
}
