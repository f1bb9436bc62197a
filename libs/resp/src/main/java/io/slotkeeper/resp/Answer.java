package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** One answer of a server to its client: a line, a text, or a list of answers. Nobody changes the bytes that it gives away. */
public final class Answer {
    private static final char ERROR = '-';

    private final char kind;
    private final byte[] bytes;
    private final boolean absent;
    private final List<Answer> elements;

    private Answer(char kind, byte[] bytes, boolean absent, List<Answer> elements) {
        this.kind = kind;
        this.bytes = bytes;
        this.absent = absent;
        this.elements = elements;
    }

    /** A line, or a text that came like one: a sign that tells what it is, and the rest. */
    public static Answer line(char kind, byte[] bytes) {
        return new Answer(kind, bytes, false, List.of());
    }

    static Answer list(List<Answer> elements) {
        return new Answer('*', new byte[0], false, List.copyOf(elements));
    }

    /** In place of a text or a list that there is not. */
    static Answer nothing() {
        return new Answer('$', new byte[0], true, List.of());
    }

    public boolean isError() {
        return kind == ERROR;
    }

    /** Whether the server has nothing of the kind, such as a key that is not there. */
    public boolean isAbsent() {
        return absent;
    }

    public byte[] bytes() {
        return bytes;
    }

    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Of a list; empty for anything else. */
    public List<Answer> elements() {
        return elements;
    }

    /** An integer that the server gives as such or as a text; -1 for anything else. */
    public long integer() {
        String text = text();
        return !isError() && text.matches("-?[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }

    /** Of an error: the word that it begins with. */
    public String code() {
        return isError() ? text().split(" ", 2)[0] : "";
    }

    /** The value of a line {@code name:value} of {@code INFO}; empty without one. */
    public String info(String name) {
        return text().lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    /** The same as a number; -1 without one. */
    public long number(String name) {
        String value = info(name);
        return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
    }

    /** The value in an answer to {@code CONFIG GET} of one setting; empty when the server does not know or tell it. */
    public String setting() {
        return elements.size() == 2 ? elements.get(1).text() : "";
    }

    /** The first line of it as it came, but for the length of a text. */
    @Override
    public String toString() {
        return kind + (absent ? "-1" : kind == '*' ? Integer.toString(elements.size()) : text());
    }
}
