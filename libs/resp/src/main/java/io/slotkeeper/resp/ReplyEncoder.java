package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Encodes replies in RESP2 or RESP3. */
public final class ReplyEncoder {
    private ReplyEncoder() {}

    /**
     * Returns the encoded reply.
     *
     * @param protocol 2 or 3
     */
    public static byte[] encode(Reply reply, int protocol) {
        return put(new RespWriter(256), reply, protocol >= 3).toArray();
    }

    private static RespWriter put(RespWriter out, Reply reply, boolean resp3) {
        return switch (reply) {
            case Reply.Status(String text) -> out.line('+', text);
            case Reply.ErrorValue(String text) -> out.line('-', text);
            case Reply.IntegerReply(long value) -> out.line(':', Long.toString(value));
            case Reply.BulkString(String bytes) -> out.bulkString(bytes.getBytes(StandardCharsets.ISO_8859_1));
            case Reply.VerbatimText(String text)
            when resp3 -> out.line('=', ("txt:" + text).length() + "\r\ntxt:" + text);
            case Reply.VerbatimText(String text) -> put(out, Reply.text(text), false);
            case Reply.Nil _, Reply.NilArray _ when resp3 -> out.line('_', "");
            case Reply.Nil _ -> out.line('$', "-1");
            case Reply.NilArray _ -> out.line('*', "-1");
            case Reply.ArrayReply(List<Reply> items) -> put(out.arrayHeader(items.size()), items, resp3);
            case Reply.MapReply(List<Reply> items) ->
                put(resp3 ? out.number('%', items.size() / 2) : out.arrayHeader(items.size()), items, resp3);
            case Reply.PushReply(List<Reply> items) -> put(out.number(resp3 ? '>' : '*', items.size()), items, resp3);
        };
    }

    private static RespWriter put(RespWriter out, List<Reply> items, boolean resp3) {
        items.forEach(item -> put(out, item, resp3));
        return out;
    }
}
