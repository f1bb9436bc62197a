package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Encodes replies in RESP2 or RESP3. */
public final class ReplyEncoder {
    private final RespWriter out = new RespWriter(256);
    private final boolean newer;

    private ReplyEncoder(int protocol) {
        this.newer = protocol >= 3;
    }

    /**
     * Returns the encoded reply.
     *
     * @param protocol 2 or 3
     */
    public static byte[] encode(Reply reply, int protocol) {
        ReplyEncoder encoder = new ReplyEncoder(protocol);
        encoder.put(reply);
        return encoder.out.toArray();
    }

    private void put(Reply reply) {
        if (reply instanceof Reply.Status status) {
            out.line('+', status.text());
        } else if (reply instanceof Reply.Problem problem) {
            out.line('-', problem.text());
        } else if (reply instanceof Reply.Whole number) {
            out.line(':', Long.toString(number.value()));
        } else if (reply instanceof Reply.Text text) {
            out.word(text.bytes().getBytes(StandardCharsets.ISO_8859_1));
        } else if (reply instanceof Reply.Nothing) {
            out.line(newer ? '_' : '$', newer ? "" : "-1");
        } else if (reply instanceof Reply.Items items) {
            put('*', items.items(), items.items().size());
        } else if (reply instanceof Reply.Fields fields) {
            int size = fields.namesAndValues().size();
            put(newer ? '%' : '*', fields.namesAndValues(), newer ? size / 2 : size);
        } else if (reply instanceof Reply.Event event) {
            put(newer ? '>' : '*', event.items(), event.items().size());
        }
    }

    private void put(char sign, List<Reply> items, int size) {
        out.number(sign, size);
        items.forEach(this::put);
    }
}
