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
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** A jar of the class path, with its Maven coordinates. */
record Library(String group, String artifact, String version, Path jar) {
    private static final String EMBEDDED_SERVER = "embedded-redis";

    /** The entries that are not shipped, by artifact. The reasons are in docs/design/dependencies.md. */
    private static final Map<String, Pattern> OMITTED_ENTRIES = Map.of(
            EMBEDDED_SERVER,
            Pattern.compile(".*\\.exe|redis-server-.*-(386|windows-.*)"),
            "ratis-thirdparty-misc",
            Pattern.compile("META-INF/(native/.*_tcnative_|maven/io.netty/netty-tcnative-boringssl-static/).*"),
            "hazelcast",
            Pattern.compile(".*jackson[-./]databind.*|META-INF/services/.*jackson.core.ObjectCodec"));

    private static final Pattern MAVEN_METADATA = Pattern.compile("META-INF/maven/.*/pom\\.properties");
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

    boolean isEmbeddedServer() {
        return artifact.equals(EMBEDDED_SERVER);
    }

    /** Returns whether the shipped jar differs from the published one. */
    boolean isTrimmed() {
        return OMITTED_ENTRIES.containsKey(artifact);
    }

    private boolean isShipped(ZipArchiveEntry entry) {
        return !isTrimmed()
                || !OMITTED_ENTRIES.get(artifact).matcher(entry.getName()).matches();
    }

    /** Returns the jar as it is shipped. */
    byte[] content() throws IOException {
        if (!isTrimmed()) {
            return Files.readAllBytes(jar);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipFile in = ZipFile.builder().setPath(jar).get();
                ZipArchiveOutputStream out = new ZipArchiveOutputStream(bytes)) {
            in.copyRawEntries(out, this::isShipped);
        }
        return bytes.toByteArray();
    }

    /** Returns the libraries whose code the shipped jar contains, as {@code group:artifact:version}. */
    SortedSet<String> shaded() throws IOException {
        SortedSet<String> shaded = new TreeSet<>(shadedWithoutMetadata());
        try (ZipFile in = ZipFile.builder().setPath(jar).get()) {
            for (ZipArchiveEntry entry : Collections.list(in.getEntries())) {
                if (MAVEN_METADATA.matcher(entry.getName()).matches() && isShipped(entry)) {
                    Properties pom = load(in.getInputStream(entry));
                    shaded.add(pom.get("groupId") + ":" + pom.get("artifactId") + ":" + pom.get("version"));
                }
            }
        }
        shaded.remove(group + ":" + artifact + ":" + version);
        return shaded;
    }

    /** Fails after an upgrade of a listed library, because the list describes one version. */
    private List<String> shadedWithoutMetadata() throws IOException {
        String listed =
                load(Library.class.getResourceAsStream("/shaded.properties")).getProperty(artifact);
        if (listed == null) {
            return List.of();
        }
        List<String> words = List.of(listed.split(" +"));
        if (!words.get(0).equals(version)) {
            throw new IllegalStateException("shaded.properties describes " + artifact + " " + words.get(0)
                    + "; update it and docs/design/dependencies.md for " + version);
        }
        return words.subList(1, words.size());
    }

    private static Properties load(InputStream stream) throws IOException {
        try (stream) {
            Properties properties = new Properties();
            properties.load(stream);
            return properties;
        }
    }

    /** Returns the SPDX expression. A library whose licence has not been looked up fails the build. */
    String licence() throws IOException {
        Properties licences = load(Library.class.getResourceAsStream("/licences.properties"));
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
