package io.slotkeeper.core.request;

/**
 * A request from an operator or a program to the leader. Each request is answered exactly once, with
 * {@link Result.Refused} if it cannot be carried out.
 *
 * @param <A> the type of the result
 */
public sealed interface Request<A extends Result>
        permits ManagementRequest, DrillRequest, MaintenanceRequest, OperationRequest, PromotionRequest {}
