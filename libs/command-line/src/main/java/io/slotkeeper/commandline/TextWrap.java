package io.slotkeeper.commandline;

import java.util.ArrayList;
import java.util.List;

/** Wraps text into lines, at spaces where possible. */
public final class TextWrap {
    private TextWrap() {}

    static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    /** Returns at least one line, each with at most {@code width} characters. */
    public static List<String> lines(String text, int width) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (length(rest) > width) {
            int end = rest.offsetByCodePoints(0, width);
            int blank = rest.lastIndexOf(' ', end);
            int cut = blank > 0 ? blank : end;
            lines.add(rest.substring(0, cut).stripTrailing());
            rest = rest.substring(cut).stripLeading();
        }
        lines.add(rest);
        return lines;
    }
}
