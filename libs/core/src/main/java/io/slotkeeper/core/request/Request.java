package io.slotkeeper.core.request;

/**
 * What people and programs may ask of the leader. It is answered exactly once; what cannot be done is {@link Result.Refused}.
 *
 * @param <A> what comes of it
 */
public sealed interface Request<A extends Result>
        permits CustodyRequest, DrillRequest, MaintenanceRequest, OperationRequest, PromotionRequest {}
