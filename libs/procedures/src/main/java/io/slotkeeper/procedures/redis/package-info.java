/** Request/response access to Redis for commands, through the Vert.x Redis Client. */
package io.slotkeeper.procedures.redis;
