package io.slotkeeper.cli;

import io.slotkeeper.bus.BuildInfo;
import picocli.CommandLine.IVersionProvider;

/** The output of {@code --version}. Scripts parse the first two lines, so new information goes below them. */
final class VersionText implements IVersionProvider {
    @Override
    public String[] getVersion() {
        BuildInfo build = BuildInfo.current();
        return new String[] {
            "slotkeeper " + build.version(),
            "Java ${java.version} (${java.vendor}), ${os.name} ${os.version} ${os.arch}",
            "commit " + build.commit()
        };
    }
}
