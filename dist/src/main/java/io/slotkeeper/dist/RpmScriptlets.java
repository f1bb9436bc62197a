package io.slotkeeper.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Derives the RPM's scriptlets from the Debian maintainer scripts, so that both packages behave alike. RPM passes the
 * number of versions that will be installed afterwards, and each scriptlet translates it into dpkg's arguments.
 *
 * <p>In an upgrade, RPM runs the old version's {@code preun} and {@code postun} last, so they must do nothing.
 */
final class RpmScriptlets {
    private static final String HEADER = "#!/bin/sh\n";

    private RpmScriptlets() {}

    static FileTree from(Path debian) throws IOException {
        return new FileTree()
                // In an upgrade, prerm only stops the CDS training run.
                .add(
                        "pre",
                        script(debian, "preinst", "[ \"$1\" -gt 1 ] || exit 0\nset -- upgrade") + body(debian, "prerm"))
                .add(
                        "post",
                        script(
                                debian,
                                "postinst",
                                "if [ \"$1\" -gt 1 ]; then set -- configure earlier-version; else set -- configure; fi"))
                .add("preun", script(debian, "prerm", "[ \"$1\" -eq 0 ] || exit 0\nset -- remove"))
                // RPM has no separate purge.
                .add("postun", script(debian, "postrm", "[ \"$1\" -eq 0 ] || exit 0\nset -- purge"));
    }

    private static String script(Path debian, String name, String translation) throws IOException {
        return HEADER + translation + "\n" + body(debian, name);
    }

    private static String body(Path debian, String name) throws IOException {
        return Files.readString(debian.resolve(name)).replace(HEADER, "");
    }
}
