/** Keys of all types, written, read and compared. */
package io.slotkeeper.bench.data;
