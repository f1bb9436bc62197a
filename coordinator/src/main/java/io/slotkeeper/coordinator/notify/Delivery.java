package io.slotkeeper.coordinator.notify;

import java.io.IOException;

/** A destination for notifications. Calls block. */
interface Delivery {
    /**
     * Makes one attempt to deliver a notification.
     *
     * @throws IOException if the delivery failed; the message contains no secret
     */
    void deliver(String json) throws IOException, InterruptedException;
}
