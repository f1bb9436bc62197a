/** Takes a group over from running Redis Sentinels, and hands it back to them. */
package io.slotkeeper.procedures.sentinel;
