package io.zitipekko.api.http.answer;

import io.zitipekko.transport.memory.SharedMemory;

/** The memory for long answers of all listeners: those that are being written, and those that their clients have not read yet. */
public final class LongAnswers {
    /** Bytes from which on an answer counts. Also the size of its pieces. */
    public static final int LONG = 64 * 1024;

    public static final SharedMemory MEMORY = SharedMemory.ofHeap();

    private LongAnswers() {}

    /** 429 for an answer that has reached this length and finds no memory. */
    public static ApiError noRoom(long bytes) {
        return ApiErrors.tooManyRequests()
                .because(
                        "UNHANDLED",
                        "not enough memory for a response of " + bytes
                                + " bytes or more while other large responses are in progress: try again later, or"
                                + " request shorter lists, with limit and offset");
    }
}
