/** Issues the certificates of a private CA, and reads and writes them as PEM text. */
package io.slotkeeper.certs;
