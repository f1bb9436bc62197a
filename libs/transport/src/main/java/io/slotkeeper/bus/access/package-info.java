/**
 * Authentication and TLS: tokens and passwords for the client interfaces, and mutual TLS between agents and
 * coordinators.
 */
package io.slotkeeper.bus.access;
