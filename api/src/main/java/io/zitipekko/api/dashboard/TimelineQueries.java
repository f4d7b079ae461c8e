package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.history.Timeline;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Reads what a chart asks for. The browser chooses the first hour, because it knows when its days begin. */
final class TimelineQueries {
    private static final int MAX_SERVICES = 1000;

    private TimelineQueries() {}

    static Timeline.Query of(RequestContext request, Snapshot network) {
        String seconds = request.parameter("from").orElse("");
        if (!seconds.matches("\\d{1,10}")) {
            throw ApiErrors.couldNotValidate("from", "expected the seconds since 1970", seconds);
        }
        Instant from = Instant.ofEpochSecond(Long.parseLong(seconds));
        return request.parameter("person")
                .map(name -> Objects.requireNonNull(network.person(name).person()))
                .map(person -> new Timeline.Query(person.id().value(), "", List.of(), from))
                .or(() -> request.parameter("identity").map(name -> of(network.identity(name), network, from)))
                .orElseGet(() -> new Timeline.Query(
                        "",
                        "",
                        List.of(network.service(request.parameter("service").orElse(""))
                                .id()
                                .value()),
                        from));
    }

    /** The history has no index of hosts, so it searches the services that the identity may host. */
    private static Timeline.Query of(Identity identity, Snapshot network, Instant from) {
        List<String> services = network.view.policies().services(identity.id(), PolicyType.BIND).stream()
                .map(ServiceId::value)
                .sorted()
                .limit(MAX_SERVICES)
                .toList();
        return new Timeline.Query("", identity.id().value(), services, from);
    }
}
