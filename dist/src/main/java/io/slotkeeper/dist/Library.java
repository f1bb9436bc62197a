package io.slotkeeper.dist;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

/** A library of the class path, with its coordinates. */
final class Library {
    /** Programs for other systems, and what only tests use. */
    private static final Pattern NOT_NEEDED =
            Pattern.compile("(.*\\.(exe|dll|jnilib|dylib))|(redis-server-.*-(386|windows-.*))"
                    + "|(io/slotkeeper/testkit/net/(HostLoad|Switch|Subnet|TestNetwork|SmallDisk).*)");

    private static final Pattern NOTICE = Pattern.compile("(META-INF/)?(?<file>(LICENSE|NOTICE)[^/]*)");

    static final String OWN = "io.slotkeeper";

    private final String group;
    private final String artifact;
    private final String version;
    private final byte[] content;
    private final String licence;
    private final Map<String, byte[]> notices;

    private Library(Path place, byte[] content, String licence, Map<String, byte[]> notices) {
        int names = place.getNameCount();
        this.group = group(place);
        this.artifact = place.getName(names - 3).toString();
        this.version = place.getName(names - 2).toString();
        this.content = content;
        this.licence = licence;
        this.notices = notices;
    }

    private static String group(Path place) {
        return place.subpath(0, place.getNameCount() - 3).toString().replace('/', '.');
    }

    String group() {
        return group;
    }

    String artifact() {
        return artifact;
    }

    String version() {
        return version;
    }

    /** The jar without what no server needs. */
    byte[] content() {
        return content;
    }

    /** As an SPDX expression. */
    String licence() {
        return licence;
    }

    /** What it says of its licence, by file name. */
    Map<String, byte[]> notices() {
        return notices;
    }

    /** Reads all of a directory in the layout of a Maven repository. */
    static List<Library> readAll(Path repository) throws IOException {
        Properties licences = new Properties();
        try (InputStream in = Library.class.getResourceAsStream("/licences.properties")) {
            licences.load(in);
        }
        List<Path> jars;
        try (Stream<Path> files = Files.walk(repository)) {
            jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
        List<Library> all = new ArrayList<>();
        for (Path jar : jars) {
            all.add(read(repository.relativize(jar), jar, licences));
        }
        all.sort(Comparator.comparing(Library::file));
        return all;
    }

    private static Library read(Path place, Path jar, Properties licences) throws IOException {
        String group = group(place);
        String licence = licences.getProperty(group, "");
        if (licence.isEmpty()) {
            throw new IllegalStateException(
                    group + " has no licence in licences.properties: look it up before it is shipped");
        }
        Map<String, byte[]> notices = new TreeMap<>();
        byte[] pruned = pruned(jar, notices);
        return new Library(place, pruned, licence, notices);
    }

    String file() {
        return artifact + "-" + version + ".jar";
    }

    /** Entries are copied as they are compressed. */
    private static byte[] pruned(Path jar, Map<String, byte[]> notices) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipFile in = ZipFile.builder().setPath(jar).get();
                ZipArchiveOutputStream out = new ZipArchiveOutputStream(bytes)) {
            in.copyRawEntries(out, entry -> !NOT_NEEDED.matcher(entry.getName()).matches());
            for (ZipArchiveEntry entry : Collections.list(in.getEntries())) {
                Matcher notice = NOTICE.matcher(entry.getName());
                if (notice.matches()) {
                    try (InputStream text = in.getInputStream(entry)) {
                        notices.put(notice.group("file"), text.readAllBytes());
                    }
                }
            }
        }
        return bytes.toByteArray();
    }
}
