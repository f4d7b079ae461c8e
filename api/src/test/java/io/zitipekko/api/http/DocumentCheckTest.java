package io.zitipekko.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.tls.TlsPeer;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DocumentCheckTest {
    @Test
    void eachWayInWhichARouteCanLeaveItsDescriptionIsFound() {
        ApiHandler drifted = ApiHandler.direct(request -> ApiResponse.ok(Json.object()
                .put("path", 1)
                .put("size", request.parameter("unit").orElse(""))));
        DocumentCheck check = new DocumentCheck();
        ApiRoutes routes = check.watch(List.of(ApiRoutes.under("/fabric/v1")
                        .post("database/snapshot", Access.ADMIN, drifted)
                        .get("news", Access.ADMIN, drifted)
                        .build()))
                .get(0);
        InetSocketAddress nowhere = new InetSocketAddress(0);

        routes.routes()
                .get(0)
                .handler()
                .handle(new RequestContext(
                        "id",
                        "POST",
                        "",
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        new TlsPeer(nowhere, nowhere, "", PresentedCertificates.NONE),
                        Optional.empty(),
                        "{\"zip\":true}".getBytes(UTF_8),
                        Instant.EPOCH,
                        false))
                .toCompletableFuture()
                .join();

        assertThat(check.findings())
                .map(finding -> finding.replaceFirst(".*?: ", ""))
                .containsExactlyInAnyOrder(
                        "the route is not described",
                        "parameter 'unit' is not described",
                        "body.zip is not described",
                        "response.data.path is integer (described: string)",
                        "response.data.size is not described");
    }
}
