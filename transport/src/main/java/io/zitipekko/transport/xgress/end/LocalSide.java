package io.zitipekko.transport.xgress.end;

import org.jspecify.annotations.Nullable;

/** Whether the application behind a circuit's end is still there. */
sealed interface LocalSide {
    /** @param refused the element that it did not take, which it gets next */
    record Present(@Nullable Delivery refused) implements LocalSide {}

    /**
     * @param endBy the latest time for the end of the data, if the peer's capabilities stay unknown
     * @param closeBy the latest time for the peer's next acknowledgement
     * @param failure null if it has closed in good order
     */
    record Gone(long endBy, long closeBy, @Nullable String failure) implements LocalSide {
        Gone waitingUntil(long deadline) {
            return new Gone(endBy, deadline, failure);
        }
    }

    LocalSide READING = new Present(null);
}
