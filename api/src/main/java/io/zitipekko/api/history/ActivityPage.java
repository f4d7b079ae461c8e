package io.zitipekko.api.history;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.query.ClusterHistory;
import io.zitipekko.actors.controller.history.query.ClusterHistory.Answer;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.api.history.sentence.Sentences;
import io.zitipekko.api.history.sentence.Words;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.bodies.HistoryPageBody;
import io.zitipekko.bodies.HistoryRecordBody;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** A page of the dashboard's activity. It has the history's parameters, but its limit counts actions. */
public final class ActivityPage {
    private static final int RECORDS_FOR_A_ROW = 10;
    private static final int MAX_RECORDS = 500;
    /** Records of release 0.4.0 name no action. Those of one commit have one author, and are at most this far apart. */
    private static final long COMMIT_MICROS = 50_000;

    /** @param page has no records, because they are in the rows */
    public record Rows(@JsonUnwrapped HistoryPageBody page, List<Row> rows) {}

    /** One action, with its records from the oldest on. */
    public record Row(List<Words.Part> sentence, List<Words.Part> host, List<HistoryRecordBody> records) {}

    private ActivityPage() {}

    public static CompletionStage<ApiResponse> answer(RequestContext request, ApiContext api, ClusterHistory history) {
        HistoryQuery query = HistoryParameters.query(request, api.model().view());
        int records = Math.min(MAX_RECORDS, query.limit() * RECORDS_FOR_A_ROW);
        return history.forAdministrator(
                        HistoryQueryBuilder.builder(query).limit(records).build())
                .thenApplyAsync(
                        found -> ApiResponse.ok(
                                        of(found, query.limit(), api.model().view()))
                                .withHeader("Cache-Control", "no-store"),
                        api.handlers());
    }

    static Rows of(Answer found, int limit, ModelView view) {
        List<HistoryRecord> records = found.records();
        List<List<HistoryRecord>> actions = new ArrayList<>();
        Map<Object, List<HistoryRecord>> open = new HashMap<>();
        for (HistoryRecord record : records) {
            List<HistoryRecord> action = open.get(key(record));
            if (action == null
                    || (record.action().id().isEmpty()
                            && action.getFirst().position() - record.position() > COMMIT_MICROS)) {
                action = new ArrayList<>();
                actions.add(action);
                open.put(key(record), action);
            }
            action.add(0, record);
        }
        // The oldest action may go on beyond these records, so it is left to the next page.
        int wanted = found.next().isPresent() ? Math.max(1, Math.min(limit, actions.size() - 1)) : limit;
        int rows = 0;
        long end = Long.MAX_VALUE;
        // The cursor is a time, so the page also takes each action that overlaps one of its own.
        while (rows < actions.size()
                && (rows < wanted || newest(actions.get(rows)).position() >= end)) {
            end = Math.min(end, actions.get(rows++).getFirst().position());
        }
        OptionalLong next = rows < actions.size() ? OptionalLong.of(end) : found.next();
        return new Rows(
                HistoryBodies.of(new Answer(List.of(), next, found.controllers(), found.namesakes())),
                actions.subList(0, rows).stream()
                        .map(action -> new Row(
                                Sentences.of(view, action).parts(),
                                Sentences.host(view, action.getFirst()).parts(),
                                action.stream().map(HistoryBodies::of).toList()))
                        .toList());
    }

    private static HistoryRecord newest(List<HistoryRecord> action) {
        return action.getLast();
    }

    private static Object key(HistoryRecord record) {
        if (!record.action().id().isEmpty()) {
            return record.action().id();
        }
        return switch (record.kind()) {
            case CONNECTION, LOGIN -> record;
            case CHANGE -> List.of(record.person(), record.device());
            case REQUEST, GRANT -> List.of(Kind.GRANT, record.person(), record.service());
        };
    }
}
