/**
 * The Spring Boot starter. The property {@code slotkeeper.coordinators} activates it; see
 * {@link io.slotkeeper.spring.SlotkeeperProperties} for the others.
 */
package io.slotkeeper.spring;
