package io.slotkeeper.cli.config;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;

/** Thrown for an unusable configuration file. The message names the file, the line, the problem and the fix. */
public final class ConfigException extends CommandFailure {
    private static final long serialVersionUID = 1L;

    ConfigException(String message) {
        super(ExitCode.USAGE, message);
    }

    ConfigException(String message, Throwable cause) {
        super(ExitCode.USAGE, message, cause);
    }
}
