/** The Redis protocol (RESP): incremental parsers, a blocking client, and encoders for commands and replies. */
package io.slotkeeper.resp;
