/**
 * Imports the data of a live server, Sentinel group or cluster: an initial copy, then every change, and finally the
 * cutover. Methods block.
 */
package io.slotkeeper.transfer.importer;
