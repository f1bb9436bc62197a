package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.Terminal;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Base class of commands that run once and exit. */
abstract class LocalCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Mixin
    StandardOptions standard;

    /** The top-level command, which has the environment variables. */
    @ParentCommand
    Supplier<Map<String, String>> environment;

    Terminal terminal;

    @Override
    public Integer call() {
        terminal = Terminal.of(spec);
        run();
        return 0;
    }

    /** Does the work, and prints the result. */
    abstract void run();

    /** Refuses the command line unless the condition holds. */
    final void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    /** Refuses the command line if it has both of two flags. */
    final void refuseCombination(boolean both, String flags) {
        require(!both, flags + " cannot be combined. Use only one of them.");
    }
}
