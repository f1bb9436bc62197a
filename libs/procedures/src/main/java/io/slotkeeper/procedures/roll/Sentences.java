package io.slotkeeper.procedures.roll;

/** Joins texts of the coordinators, which are clauses or sentences, into messages. */
final class Sentences {
    private Sentences() {}

    /** Returns the text with one period at its end. */
    static String end(String text) {
        return text.endsWith(".") ? text : text + ".";
    }
}
