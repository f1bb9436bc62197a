/** Times everyday commands on inputs of different sizes and shapes. */
package io.slotkeeper.bench.commands;
