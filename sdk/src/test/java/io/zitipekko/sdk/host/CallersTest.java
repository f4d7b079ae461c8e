package io.zitipekko.sdk.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.transport.thread.Timers;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingDeque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class CallersTest {
    private record Request(JsonNode body, CompletableFuture<JsonNode> answer) {
        void answer(String identityId, String role) {
            ObjectNode data = JsonNodeFactory.instance.objectNode();
            data.putArray("callers")
                    .addObject()
                    .put("identityId", identityId)
                    .putArray("roleAttributes")
                    .add(role);
            answer.complete(data);
        }
    }

    private final BlockingDeque<Request> requests = new LinkedBlockingDeque<>();
    private final Callers callers = new Callers(Timers.withoutSystem(), (_, body) -> {
        Request request = new Request(body, new CompletableFuture<>());
        requests.add(request);
        return request.answer();
    });

    @AfterEach
    void close() {
        callers.close();
    }

    private static Set<String> roles(Callers.Entry entry) {
        return entry.describe(Caller.withoutRoles("a", "alice", true)).roles();
    }

    private Callers.Entry known(String role) {
        Callers.Entry entry = callers.find("shop", "a");
        requests.remove().answer("a", role);
        return entry;
    }

    @Test
    void onlyTheFirstDialOfAnIdentityWaitsForAController() {
        Callers.Entry entry = callers.find("shop", "a");
        assertThat(entry.ready()).isNotDone();
        requests.remove().answer("a", "billing");

        assertThat(callers.find("shop", "a").ready()).isCompleted();
        assertThat(roles(entry)).containsExactly("billing");
        assertThat(requests).isEmpty();
    }

    @Test
    void withoutAControllerAKnownCallerKeepsItsRolesAndANewOneHasNone() {
        Callers.Entry known = known("billing");
        Callers.Entry fresh = callers.find("shop", "b");
        callers.refresh();

        requests.forEach(request -> request.answer().completeExceptionally(new IOException("no controller")));

        assertThat(roles(known)).containsExactly("billing");
        assertThat(fresh.ready()).isCompleted();
        assertThat(roles(fresh)).isEmpty();
    }

    @Test
    void aSlowAnswerDoesNotBringBackARoleThatALaterOneHasTaken() {
        Callers.Entry entry = known("billing");
        callers.refresh();
        callers.refresh();

        requests.removeLast().answer("somebody else", "billing");
        requests.removeLast().answer("a", "billing");

        assertThat(roles(entry)).isEmpty();
    }

    @Test
    void aCallerIsRefreshedWhileItIsConnectedAndThenForgotten() {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        known("billing").keepUntil(closed);
        for (int i = 0; i < 10; i++) {
            callers.refresh();
        }
        assertThat(requests).hasSize(10);
        requests.clear();

        closed.complete(null);
        for (int i = 0; i < 10; i++) {
            callers.refresh();
        }

        assertThat(requests).hasSize(Callers.MAX_IDLE_REFRESHES);
    }

    @Test
    void manyCallersShareRequestsWithinTheControllersLimit() {
        for (int i = 0; i < 1200; i++) {
            callers.find("shop", "id" + i);
        }
        requests.clear();

        callers.refresh();

        assertThat(requests)
                .map(request -> request.body().path("identityIds").size())
                .containsExactly(500, 500, 200);
    }
}
