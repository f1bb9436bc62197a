/** Moves whole data sets into and out of a cluster. */
package io.slotkeeper.transfer;
