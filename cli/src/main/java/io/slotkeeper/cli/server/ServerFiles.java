package io.slotkeeper.cli.server;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.cli.config.ConfigFile;
import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The directory of a host agent, in which each file is the configuration of one {@code slotkeeper agent}. Variables do not apply to them. */
final class ServerFiles {
    private static final String SUFFIX = ".yaml";

    private final RunHostAgentCommand host;
    private final BusOptions member;
    private final CommandLine parser;

    ServerFiles(RunHostAgentCommand host, BusOptions member) {
        this.host = host;
        this.member = member;
        this.parser = new CommandLine(new RunAgentCommand(host.launcher));
    }

    /** Returns the name of each server's agent, with a value that changes whenever its settings do. Blocks. */
    Map<String, String> versions() {
        Map<String, String> versions = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(host.servers)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                // Editors and tools write hidden files next to the real ones.
                if (name.endsWith(SUFFIX) && !name.startsWith(".")) {
                    versions.put(
                            name.substring(0, name.length() - SUFFIX.length()),
                            file.toFile().lastModified() + "/" + file.toFile().length());
                }
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.USAGE, "The directory of --servers cannot be read (" + e + ").", e);
        }
        return versions;
    }

    /** Returns the options of one agent, or throws an unchecked exception with a message for the user. Blocks, and is not thread-safe. */
    AgentOptions read(String name) {
        Path path = host.servers.resolve(name + SUFFIX);
        ConfigFile file = ConfigFile.read(path);
        file.entries().forEach((key, entry) -> {
            if (host.spec.findOption("--" + key) != null || key.equals("zone-file")) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        entry.location() + ": \"" + key
                                + "\" cannot be set for one server. The file's name is the agent's name, and the"
                                + " host agent's settings apply to all its servers.");
            }
        });
        ConfiguredDefaults defaults = new ConfiguredDefaults(Map.of(), file);
        defaults.requireKnownKeys(parser.getCommandSpec());
        try {
            parser.setDefaultValueProvider(defaults).parseArgs("--name=" + name);
        } catch (ParameterException e) {
            throw new CommandFailure(
                    ExitCode.USAGE, defaults.origin(e.getArgSpec()).orElse(path.toString()) + ": " + e.getMessage(), e);
        }
        return parser.<RunAgentCommand>getCommand().options(host.membership, member);
    }
}
