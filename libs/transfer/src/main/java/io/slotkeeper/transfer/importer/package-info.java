/**
 * Takes over what another server, Sentinel group or cluster holds, while that is written to: a copy first, then every change, then the
 * cut-over. Methods block.
 */
package io.slotkeeper.transfer.importer;
