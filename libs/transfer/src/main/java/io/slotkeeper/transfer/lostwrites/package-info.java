/** Reads the lost writes that agents have saved, and puts them back. */
package io.slotkeeper.transfer.lostwrites;
