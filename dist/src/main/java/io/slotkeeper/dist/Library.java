package io.slotkeeper.dist;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** A jar of the class path, with its Maven coordinates. */
record Library(String group, String artifact, String version, Path jar) {
    /** The only jar that is modified: its binaries for Windows and 32-bit systems are removed. */
    private static final String EMBEDDED_SERVER = "embedded-redis";

    private static final Pattern UNSUPPORTED_PROGRAM = Pattern.compile(".*\\.exe|redis-server-.*-(386|windows-.*)");
    private static final Pattern NOTICE = Pattern.compile("(META-INF/)?(?<file>(LICENSE|NOTICE)[^/]*)");

    /** Lists a directory with the layout of a Maven repository. A missing directory is empty. */
    static List<Library> readAll(Path repository) throws IOException {
        if (Files.notExists(repository)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(repository)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .map(jar -> at(repository.relativize(jar), jar))
                    .sorted(Comparator.comparing(Library::file))
                    .toList();
        }
    }

    private static Library at(Path relativePath, Path jar) {
        int names = relativePath.getNameCount();
        return new Library(
                relativePath.subpath(0, names - 3).toString().replace('/', '.'),
                relativePath.getName(names - 3).toString(),
                relativePath.getName(names - 2).toString(),
                jar);
    }

    String file() {
        return artifact + "-" + version + ".jar";
    }

    byte[] content() throws IOException {
        if (!artifact.equals(EMBEDDED_SERVER)) {
            return Files.readAllBytes(jar);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipFile in = ZipFile.builder().setPath(jar).get();
                ZipArchiveOutputStream out = new ZipArchiveOutputStream(bytes)) {
            in.copyRawEntries(
                    out, entry -> !UNSUPPORTED_PROGRAM.matcher(entry.getName()).matches());
        }
        return bytes.toByteArray();
    }

    /** Returns the SPDX expression. A library whose licence has not been looked up fails the build. */
    String licence() throws IOException {
        Properties licences = new Properties();
        try (InputStream in = Library.class.getResourceAsStream("/licences.properties")) {
            licences.load(in);
        }
        if (!licences.containsKey(group)) {
            throw new IllegalStateException(
                    group + " has no licence in licences.properties; add it before shipping the library");
        }
        return licences.getProperty(group);
    }

    /** Returns the licence and notice files in the jar, by name. */
    Map<String, byte[]> notices() throws IOException {
        Map<String, byte[]> notices = new TreeMap<>();
        try (ZipFile in = ZipFile.builder().setPath(jar).get()) {
            for (ZipArchiveEntry entry : Collections.list(in.getEntries())) {
                Matcher notice = NOTICE.matcher(entry.getName());
                if (notice.matches()) {
                    try (InputStream text = in.getInputStream(entry)) {
                        notices.put(notice.group("file"), text.readAllBytes());
                    }
                }
            }
        }
        return notices;
    }
}
