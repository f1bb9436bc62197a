/** The Redis protocol (RESP): commands that arrive in pieces, what servers answer, and one reader and one writer of both. */
package io.slotkeeper.resp;
