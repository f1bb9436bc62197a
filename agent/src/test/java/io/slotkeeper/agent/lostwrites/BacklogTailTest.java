package io.slotkeeper.agent.lostwrites;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.resp.RespWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class BacklogTailTest {
    private static final String WRITE = set("value");

    @Test
    void aStreamThatIsCutAnywhereLosesOnlyTheCutCommand() throws IOException {
        for (int cut = 1; cut <= WRITE.length(); cut++) {
            assertThat(copy(WRITE.repeat(3).substring(cut))).isEqualTo(WRITE.repeat(2));
        }
    }

    @Test
    void aValueThatContainsACommandIsSkipped() throws IOException {
        assertThat(copy(set(WRITE + "and more").substring(1) + WRITE)).isEqualTo(WRITE);
    }

    @Test
    void aLargeCutValueIsSkipped() throws IOException {
        String large = set("x".repeat(3_000_000));

        assertThat(copy(large.substring(1) + large + WRITE)).isEqualTo(large + WRITE);
    }

    private static String set(String value) {
        return new String(new RespWriter().command("SET", "key", value).toArray(), StandardCharsets.ISO_8859_1);
    }

    private static String copy(String stream) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        long skipped = BacklogTail.copyFromFirstCommand(
                new ByteArrayInputStream(stream.getBytes(StandardCharsets.ISO_8859_1)), out, stream.length());
        assertThat(skipped + out.size()).isEqualTo(stream.length());
        return out.toString(StandardCharsets.ISO_8859_1);
    }
}
