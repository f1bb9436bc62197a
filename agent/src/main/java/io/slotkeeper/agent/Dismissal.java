package io.slotkeeper.agent;

/**
 * The reason why the coordinator has rejected this agent.
 *
 * @param code the stable reason code
 * @param text describes the problem, the rule and the fix
 */
public record Dismissal(String code, String text) {}
