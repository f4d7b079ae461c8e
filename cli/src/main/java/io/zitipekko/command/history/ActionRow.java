package io.zitipekko.command.history;

import io.zitipekko.bodies.HistoryRecordBody;
import io.zitipekko.bodies.HistoryRecordBodyBuilder;
import io.zitipekko.bodies.NamedBody;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One row of a table for all records of an action, in constant memory. */
final class ActionRow {
    private static final int MAX_SAID = 8;

    private final Deque<String> said = new ArrayDeque<>();
    private HistoryRecordBody head;
    private @Nullable NamedBody service;
    // Whether the records differ in these columns.
    private boolean mixedServices;
    private boolean mixedPeople;
    private boolean mixedDevices;
    private int records;
    private int unsaid;

    ActionRow(HistoryRecordBody newest) {
        head = newest;
        service = newest.service();
        add(newest);
    }

    /** Takes the next older record. */
    void add(HistoryRecordBody record) {
        records++;
        String summary = record.summary();
        if (summary.isEmpty()) {
            return;
        }
        if (said.size() < MAX_SAID) {
            said.addFirst(summary);
        } else {
            unsaid++;
        }
        if (record.service() != null) {
            mixedServices |= service != null && !service.equals(record.service());
            service = record.service();
        }
        if (record.kind().equals(head.kind())) {
            mixedPeople |= !Objects.equals(record.person(), head.person());
            mixedDevices |= !Objects.equals(record.device(), head.device());
            head = record;
        } else if (rank(record) > rank(head)) {
            mixedPeople = false;
            mixedDevices = false;
            head = record;
        }
    }

    /** A change names its author, and a grant may only follow from a request. */
    private static int rank(HistoryRecordBody record) {
        return List.of("request", "change").indexOf(record.kind());
    }

    HistoryRecordBody asRecord() {
        if (records == 1) {
            return head;
        }
        return HistoryRecordBodyBuilder.builder(head)
                .service(mixedServices ? null : service)
                .person(mixedPeople ? null : head.person())
                .device(mixedDevices ? null : head.device())
                .allowedBy(List.of())
                .detail((said.isEmpty() ? head.detail() : String.join("; ", said))
                        + (unsaid > 0 ? "; and " + unsaid + " more" : "")
                        + " (" + records + " records)")
                .build();
    }
}
