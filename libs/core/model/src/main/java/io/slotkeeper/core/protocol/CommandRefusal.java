package io.slotkeeper.core.protocol;

import java.util.regex.Pattern;

/** Recognizes errors that no retry can fix: the server has renamed or disabled a command, or an ACL denies it. */
public final class CommandRefusal {
    private static final Pattern REFUSAL = Pattern.compile("\\bNOPERM\\b|\\bERR [Uu]nknown (sub)?command");

    private CommandRefusal() {}

    /** Returns whether the text is such an error, or quotes such an error. */
    public static boolean isIn(String text) {
        return REFUSAL.matcher(text).find();
    }
}
