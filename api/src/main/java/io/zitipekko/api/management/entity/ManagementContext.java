package io.zitipekko.api.management.entity;

import io.zitipekko.actors.controller.enrollment.EnrollmentTokens;
import io.zitipekko.actors.controller.enrollment.Enrollments;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.login.external.ExternalTokens;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.session.ApiSessions;
import io.zitipekko.actors.controller.session.SessionServices;
import io.zitipekko.actors.controller.session.token.TokenRevocations;
import io.zitipekko.actors.controller.session.token.TokenSessions;
import io.zitipekko.actors.model.Model;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.RequestContext;

/**
 * The objects that the resources work with.
 *
 * @param tokens signs the tokens with which clients and routers find the network
 * @param ids makes ids for new entities
 */
public record ManagementContext(
        ApiContext api,
        FabricDirectory fabric,
        ApiSessions apiSessions,
        TokenSessions tokenSessions,
        TokenRevocations revocations,
        LiveIdentities identities,
        Enrollments enrollments,
        EnrollmentTokens tokens,
        PasswordHashing passwords,
        ExternalTokens externalTokens,
        TimeOrderedIds ids) {

    public static ManagementContext of(ApiContext api, SessionServices sessions, FabricDirectory fabric) {
        return new ManagementContext(
                api,
                fabric,
                sessions.apiSessions(),
                sessions.tokenSessions(),
                sessions.revocations(),
                sessions.identities(),
                sessions.enrollments(),
                sessions.enrollmentTokens(),
                sessions.passwords(),
                sessions.externalTokens(),
                new TimeOrderedIds(api.clock()));
    }

    public Model model() {
        return api.model();
    }

    /** A consistent state of the model and the fabric for one request. */
    public Reading reading(RequestContext request) {
        return new Reading(model().view(), fabric, request.now(), request.caller());
    }

    public Writes writes() {
        return new Writes(model());
    }
}
