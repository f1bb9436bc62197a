/** The Redis protocol (RESP): incremental parsers, a blocking reply reader, and encoders for commands and replies. */
package io.slotkeeper.resp;
