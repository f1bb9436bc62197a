/** Where backups are stored: a local directory or a prefix in an S3-compatible bucket. */
package io.slotkeeper.transfer.storage;
