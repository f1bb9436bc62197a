package io.slotkeeper.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the docs equal to the examples. A code block after {@code <!-- examples/FILE -->} quotes from that file. */
@Tag("full")
class QuotedExamplesTest {
    private static final Pattern QUOTE =
            Pattern.compile("<!-- (examples/\\S+) -->\\s*```\\w*\\n(.*?)```", Pattern.DOTALL);

    @Test
    void eachQuoteIsAPartOfItsExample() throws IOException {
        List<String> quoted = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Project.ROOT.resolve("docs"))) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                Matcher quote = QUOTE.matcher(Files.readString(page));
                while (quote.find()) {
                    quoted.add(quote.group(1));
                    assertThat(lines(Files.readString(Project.ROOT.resolve(quote.group(1)))))
                            .as("%s, as quoted in %s", quote.group(1), page.getFileName())
                            .containsSequence(lines(quote.group(2)));
                }
            }
        }
        assertThat(quoted).contains("examples/event-bus/src/main/java/SwitchOver.java");
    }

    @Test
    void theBomAndTheDocsNameTheCoordinatorsHazelcast() throws IOException {
        Matcher property =
                Pattern.compile("<hazelcast.version>(.*?)<").matcher(Files.readString(Project.ROOT.resolve("pom.xml")));
        assertThat(property.find()).isTrue();
        for (String file : List.of("clients/bom/pom.xml", "docs/protocol.md")) {
            assertThat(lines(Files.readString(Project.ROOT.resolve(file))))
                    .as(file)
                    .containsSequence(
                            "<artifactId>hazelcast</artifactId>", "<version>" + property.group(1) + "</version>");
        }
    }

    /** Returns the lines without indentation, so that the docs can quote a nested part. */
    private static List<String> lines(String text) {
        return text.lines().map(String::strip).toList();
    }
}
