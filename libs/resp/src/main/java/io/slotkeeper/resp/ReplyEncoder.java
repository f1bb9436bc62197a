package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Encodes replies in RESP2 or RESP3. */
public final class ReplyEncoder {
    private final RespWriter out = new RespWriter(256);
    private final boolean resp3;

    private ReplyEncoder(int protocol) {
        this.resp3 = protocol >= 3;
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
        } else if (reply instanceof Reply.ErrorValue error) {
            out.line('-', error.text());
        } else if (reply instanceof Reply.IntegerReply number) {
            out.line(':', Long.toString(number.value()));
        } else if (reply instanceof Reply.BulkString text) {
            out.bulkString(text.bytes().getBytes(StandardCharsets.ISO_8859_1));
        } else if (reply instanceof Reply.VerbatimText verbatim) {
            putVerbatim(verbatim.text());
        } else if (reply instanceof Reply.Nil) {
            out.line(resp3 ? '_' : '$', resp3 ? "" : "-1");
        } else if (reply instanceof Reply.NilArray) {
            out.line(resp3 ? '_' : '*', resp3 ? "" : "-1");
        } else if (reply instanceof Reply.ArrayReply items) {
            put('*', items.items(), items.items().size());
        } else if (reply instanceof Reply.MapReply fields) {
            int size = fields.namesAndValues().size();
            put(resp3 ? '%' : '*', fields.namesAndValues(), resp3 ? size / 2 : size);
        } else if (reply instanceof Reply.PushReply event) {
            put(resp3 ? '>' : '*', event.items(), event.items().size());
        }
    }

    private void putVerbatim(String text) {
        if (resp3) {
            String content = "txt:" + text;
            out.line('=', content.length() + "\r\n" + content);
        } else {
            put(Reply.text(text));
        }
    }

    private void put(char type, List<Reply> items, int size) {
        out.number(type, size);
        items.forEach(this::put);
    }
}
