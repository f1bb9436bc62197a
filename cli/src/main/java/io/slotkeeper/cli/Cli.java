package io.slotkeeper.cli;

import io.slotkeeper.cli.config.ConfigFile;
import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.quickstart.QuickstartCommand;
import io.slotkeeper.cli.server.RunAgentCommand;
import io.slotkeeper.cli.server.RunCoordinatorCommand;
import io.slotkeeper.cli.server.RunHostAgentCommand;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.SubcommandProvider;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Builds the command tree and runs one command. The configuration file is read before the command line is parsed. */
public final class Cli {
    private static final int WIDTH = 100;

    private final Map<String, String> environment;
    private final CommandLine root;

    /** Creates a command line with all commands. */
    public Cli(Map<String, String> environment, ProcessLauncher launcher) {
        this(environment, AllCommands.entries(launcher, environment), true);
    }

    private Cli(Map<String, String> environment, List<Entry> commands, boolean all) {
        this.environment = Map.copyOf(environment);
        this.root = new CommandLine(new Root(this.environment));
        commands.forEach(command -> root.addSubcommand(command.factory().get()));
        if (all) {
            ServiceLoader.load(SubcommandProvider.class)
                    .forEach(provider -> provider.commands().forEach(root::addSubcommand));
        }
        configureHelp(root);
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandList());
    }

    /**
     * Creates a command line with only the command that the arguments name. It has all commands if the arguments name
     * none, or name a {@code config} command, which inspects other commands.
     */
    public static Cli of(Map<String, String> environment, ProcessLauncher launcher, String... words) {
        List<Entry> all = serverCommand(launcher, words)
                .map(List::of)
                .orElseGet(() -> AllCommands.entries(launcher, environment));
        return IntStream.of(2, 1)
                .filter(count -> count <= words.length)
                .mapToObj(count -> String.join(" ", Arrays.copyOf(words, count)))
                .flatMap(name -> all.stream().filter(command -> command.name().equals(name)))
                .findFirst()
                .filter(command -> !isConfigCommand(command.name()))
                .map(command -> new Cli(environment, List.of(command), false))
                .orElseGet(() -> new Cli(environment, launcher));
    }

    /** Returns the command tree, for generating documentation and for tests that capture the output. */
    public CommandLine commandLine() {
        return root;
    }

    /** Runs a command and returns its exit code. */
    public int execute(String... words) {
        String[] args = joinCommandName(words);
        ConfiguredDefaults defaults;
        try {
            defaults =
                    new ConfiguredDefaults(environment, isHelpRequested(args) ? ConfigFile.none() : configFile(args));
            subcommand(args)
                    .map(CommandLine::getCommandSpec)
                    .filter(command -> !isConfigCommand(command.name()))
                    .ifPresent(defaults::requireKnownKeys);
        } catch (CommandFailure e) {
            return Errors.report(root, e);
        }
        root.setDefaultValueProvider(defaults);
        root.setParameterExceptionHandler((failure, given) -> Errors.reportUsageError(failure, given, defaults));
        root.setExecutionExceptionHandler((failure, command, parsed) -> Errors.report(command, failure));
        return root.execute(args);
    }

    /**
     * Joins a two-word command name into one argument. Such commands are not subcommands of their first word, because
     * {@code coordinator} runs a server and requires flags that {@code coordinator backup} does not need.
     */
    private String[] joinCommandName(String... words) {
        if (words.length < 2 || !root.getSubcommands().containsKey(words[0] + " " + words[1])) {
            return words;
        }
        String[] args = Arrays.copyOfRange(words, 1, words.length);
        args[0] = words[0] + " " + words[1];
        return args;
    }

    /**
     * A command that is instantiated on demand. Instantiating all commands would take a fifth of a short command's run
     * time.
     */
    record Entry(Class<?> type, Supplier<Object> factory) {
        /** A command that picocli can instantiate. */
        Entry(Class<?> type) {
            this(type, () -> type);
        }

        String name() {
            return type.getAnnotation(Command.class).name();
        }
    }

    /**
     * Finds the server command that the arguments name. It avoids loading other commands, because a server keeps loaded
     * classes in memory.
     */
    private static Optional<Entry> serverCommand(ProcessLauncher launcher, String... words) {
        boolean oneWord = words.length == 1 || (words.length > 1 && words[1].startsWith("-"));
        return Stream.of(agent(launcher), hostAgent(launcher), coordinator(launcher), quickstart(launcher))
                .filter(serverCommand -> oneWord && serverCommand.name().equals(words[0]))
                .findFirst();
    }

    static Entry quickstart(ProcessLauncher launcher) {
        return new Entry(QuickstartCommand.class, () -> new QuickstartCommand(launcher));
    }

    static Entry coordinator(ProcessLauncher launcher) {
        return new Entry(RunCoordinatorCommand.class, () -> new RunCoordinatorCommand(launcher));
    }

    static Entry agent(ProcessLauncher launcher) {
        return new Entry(RunAgentCommand.class, () -> new RunAgentCommand(launcher));
    }

    static Entry hostAgent(ProcessLauncher launcher) {
        return new Entry(RunHostAgentCommand.class, () -> new RunHostAgentCommand(launcher));
    }

    private static void configureHelp(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        spec.versionProvider(new VersionText());
        Map<String, String> codes = new LinkedHashMap<>();
        for (ExitCode code : ExitCode.values()) {
            codes.put(" " + code.code(), code.text());
        }
        spec.usageMessage()
                .width(WIDTH)
                .exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(codes)
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nCommands:%n");
        command.getSubcommands().values().forEach(Cli::configureHelp);
    }

    /**
     * Returns whether this is a {@code config} command. These determine for themselves which command a file belongs to.
     */
    private static boolean isConfigCommand(String command) {
        return command.startsWith("config ");
    }

    private static boolean isHelpRequested(String... args) {
        return Arrays.stream(args).anyMatch(List.of("-h", "--help", "-V", "--version")::contains);
    }

    /** Reads the file that {@code --config} or {@code --installation} names. A flag overrides both variables. */
    private ConfigFile configFile(String... args) {
        boolean selectable = subcommand(args)
                .map(command -> command.getCommandSpec().findOption("--installation"))
                .isPresent();
        Optional<String> file = flag("--config", args);
        Optional<String> installation = flag("--installation", args).filter(name -> selectable);
        if (file.isPresent() && installation.isPresent()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--config and --installation cannot be combined. Use one of them.");
        }
        if (installation.isEmpty() && file.isEmpty()) {
            installation = variable("SLOTKEEPER_INSTALLATION").filter(name -> selectable);
            file = variable("SLOTKEEPER_CONFIG");
        }
        Optional<Path> given = file.filter(name -> !name.isEmpty()).map(Path::of);
        return installation
                .map(name -> ConfigFile.ofInstallation(name, environment))
                .or(() -> given)
                .map(ConfigFile::read)
                .orElse(ConfigFile.none());
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    /** Parses a flag by hand, because picocli requests default values before it parses flags. */
    private static Optional<String> flag(String name, String... args) {
        Optional<String> value = Optional.empty();
        for (int i = 0; i < args.length; i++) {
            if (args[i].startsWith(name + "=")) {
                value = Optional.of(args[i].substring(name.length() + 1));
            } else if (args[i].equals(name) && i + 1 < args.length) {
                value = Optional.of(args[i + 1]);
            }
        }
        return value;
    }

    private Optional<CommandLine> subcommand(String... args) {
        return Arrays.stream(args)
                .filter(root.getSubcommands()::containsKey)
                .findFirst()
                .map(root.getSubcommands()::get);
    }

    /** The top-level command, which runs only when no subcommand is given. */
    @Command(
            name = "slotkeeper",
            mixinStandardHelpOptions = true,
            description = "Control plane for Redis and Valkey.",
            footer = {"", "Start with: slotkeeper quickstart"})
    static final class Root implements Runnable, Supplier<Map<String, String>> {
        private final Map<String, String> environment;

        @Spec
        CommandSpec spec;

        Root(Map<String, String> environment) {
            this.environment = environment;
        }

        /** Returns the environment variables, for the subcommands. */
        @Override
        public Map<String, String> get() {
            return environment;
        }

        @Override
        public void run() {
            throw new ParameterException(spec.commandLine(), "Missing command.");
        }
    }
}
