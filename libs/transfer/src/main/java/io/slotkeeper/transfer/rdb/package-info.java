/** Reads RDB files, yields each key with its value as {@code RESTORE} takes it, and converts values for other servers. */
package io.slotkeeper.transfer.rdb;
