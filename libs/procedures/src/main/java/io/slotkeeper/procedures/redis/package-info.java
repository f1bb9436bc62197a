/** Request/response access to Redis for commands, with one blocking connection per node. */
package io.slotkeeper.procedures.redis;
