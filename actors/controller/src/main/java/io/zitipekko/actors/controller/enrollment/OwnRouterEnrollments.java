package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.enrollment.Enrollments.EnrolledRouter;
import io.zitipekko.actors.controller.enrollment.RouterCertificates.Requests;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.settings.OwnRouterSettings;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.EdgeRouterBuilder;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.trust.AllowedNames;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enrolls a controller's {@link OwnRouterSettings}, and marks them as trusted. A router of the same name gets the new certificate in place of
 * its old one, and keeps all else: a disabled one stays so. Thread-safe.
 */
record OwnRouterEnrollments(
        OwnRouterSettings own,
        Model model,
        NetworkCa authority,
        BoundedWork signing,
        RouterNames names,
        TimeOrderedIds ids,
        InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(OwnRouterEnrollments.class);
    private static final LogOnce UNUSABLE = new LogOnce();
    private static final int MIN_TOKEN_LENGTH = 32;
    private static final int MAX_FILE_BYTES = 1024;

    private record Signed(Proposal proposal, EnrolledRouter answer) {}

    CompletionStage<EnrolledRouter> enroll(
            String token, String name, String clientCsrPem, String serverCsrPem, Proposal.Source source) {
        return signing.run(() -> {
                    checkToken(token);
                    if (!own.includes(name)) {
                        throw new EnrollmentException(
                                Code.INVALID_ENROLLMENT_NOT_ALLOWED,
                                "'" + PlainText.of(name) + "' is not among the controller's ownRouters.names: "
                                        + own.names());
                    }
                    RouterCertificates.requirePresent(clientCsrPem, serverCsrPem);
                    return sign(name, Requests.parse(clientCsrPem, serverCsrPem), source);
                })
                .thenCompose(signed -> model.propose(signed.proposal()).thenApply(_ -> signed.answer()));
    }

    /** Blocks. */
    private void checkToken(String token) {
        String expected;
        try {
            expected = SavedText.read(own.tokenFile(), MAX_FILE_BYTES).strip();
        } catch (IOException e) {
            throw unusable(Explanation.of(e));
        }
        if (expected.length() < MIN_TOKEN_LENGTH) {
            throw unusable("it has " + expected.length() + " characters (expected: at least " + MIN_TOKEN_LENGTH
                    + " random ones)");
        }
        if (!MessageDigest.isEqual(token.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8))) {
            throw EnrollmentException.invalidToken();
        }
    }

    /** Only the operator learns why. */
    private EnrollmentException unusable(String reason) {
        UNUSABLE.log(LOG::warn, "no router can enroll with ownRouters.tokenFile " + own.tokenFile() + ": " + reason);
        return EnrollmentException.invalidToken();
    }

    private Signed sign(String name, Requests requests, Proposal.Source source) {
        ModelView view = model.view();
        Instant now = clock.instant();
        EdgeRouter before =
                view.find(EdgeRouters.TYPE, EdgeRouters.BY_NAME, name).orElse(null);
        EdgeRouter known = before == null ? created(name, now) : before;
        // It is as trusted as this controller, so only an administrator's list limits its host names.
        if (AllowedNames.of(known, view).isPresent()) {
            names.check(known, requests, view, source);
        }
        RouterCertificates certificates = RouterCertificates.sign(authority, known.id(), requests);
        EdgeRouter router = known.withCertificate(certificates.fingerprint(), certificates.leafPem(), now);
        List<Change> changes = new ArrayList<>(List.of(new Change.Put<>(EdgeRouters.TYPE, router, before)));
        changes.addAll(TrustedRouters.add(view, router, "", now));
        Proposal.Author author = new Proposal.Author("router", router.id().value(), name, source);
        return new Signed(new Proposal(changes, author), certificates.answer());
    }

    private EdgeRouter created(String name, Instant now) {
        return EdgeRouterBuilder.builder()
                .id(new RouterId(ids.next()))
                .meta(Meta.created(now, Map.of()))
                .name(name)
                .roleAttributes(Set.of("public"))
                .appData(Map.of())
                .configs(List.of())
                .ctrlChanListeners(Map.of())
                .build();
    }
}
