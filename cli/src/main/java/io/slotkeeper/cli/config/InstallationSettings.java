package io.slotkeeper.cli.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Finds the client settings of an installation by its name. */
public final class InstallationSettings {
    private InstallationSettings() {}

    /**
     * Returns {@code NAME/client.yaml} in the working directory, in the user's configuration, or as {@code install} writes it on a host.
     *
     * @throws ConfigException if there is none
     */
    public static Path find(String name, Map<String, String> environment) {
        String configuration =
                environment.getOrDefault("XDG_CONFIG_HOME", environment.getOrDefault("HOME", "") + "/.config");
        List<Path> candidates = List.of(
                Path.of(name, "client.yaml"),
                Path.of(configuration, "slotkeeper", name, "client.yaml"),
                Path.of("/etc/slotkeeper/installations", name, "client.yaml"));
        return candidates.stream()
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new ConfigException("There is no installation named \"" + name + "\": none of "
                        + candidates + " exists. Link the directory of `slotkeeper setup` to "
                        + candidates.get(1).getParent() + "."));
    }
}
