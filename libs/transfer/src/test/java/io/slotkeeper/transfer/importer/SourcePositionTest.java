package io.slotkeeper.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.resp.ServerReply;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which servers still hold everything that was imported up to offset 100 of replication history A. */
class SourcePositionTest {
    private static final SourcePosition IMPORTED = new SourcePosition("host:1", "first", "A", 100);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "unchanged,                        first,  master, A, 100, 000, -1,  true",
        "new backlog,                      first,  master, B, 100, 000, -1,  true",
        "restarted empty or from an AOF,   second, master, B, 500, 000, -1,  false",
        "restarted from a current RDB,     second, master, B, 100, A,   101, true",
        "restarted from an old RDB,        second, master, B, 500, A,   100, false",
        "promoted replica in sync,         other,  master, B, 200, A,   150, true",
        "promoted replica of others,       other,  master, B, 200, C,   150, false",
        "restarted as a lagging replica,   second, slave,  A, 99,  000, -1,  false",
        "overwritten by a full sync,       first,  slave,  B, 200, 000, -1,  false",
        "overwritten and promoted again,   first,  master, C, 200, B,   150, false"
    })
    void continuation(
            String name,
            String runId,
            String role,
            String id,
            long offset,
            String previous,
            long switched,
            boolean expected) {
        String info = "role:" + role + "\r\nmaster_replid:" + id + "\r\nmaster_replid2:" + previous
                + "\r\nmaster_repl_offset:" + offset + "\r\nsecond_repl_offset:" + switched + "\r\n";

        assertThat(IMPORTED.isContinuedBy(runId, ServerReply.scalar('$', info.getBytes(StandardCharsets.US_ASCII))))
                .as(name)
                .isEqualTo(expected);
    }
}
