package io.zitipekko.api.portal;

import io.zitipekko.actors.controller.login.external.PortalSessions;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.ProviderPolicies;
import io.zitipekko.api.dashboard.Search;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.transport.text.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One request of a person's session, with the state in which that session was found valid. */
record Visit(RequestContext request, PortalSessions.Session session, ModelView view) {
    Person person() {
        return session.person();
    }

    Instant now() {
        return request.now();
    }

    Search search() {
        return Search.of(request);
    }

    /** Without a device, so neither a device's roles nor an administrator's rights count. */
    Decider decider() {
        return Decider.of(person());
    }

    /** Why this session may change nothing, and what to do instead. */
    Optional<String> readOnly() {
        return ProviderPolicies.unmetInPortal(view, session.provider())
                .map(unmet -> "The portal can change nothing, because your provider's auth policy demands " + unmet
                        + ". On a device, join or renew with 'ziti-pekko up', ask with 'ziti-pekko request', and decide with"
                        + " 'ziti-pekko approve'. For anything else, ask an administrator.");
    }

    /** Whether the provider's auth policy demands a TOTP code that this session has not given. */
    boolean lacksCode() {
        return !session.totp() && ProviderPolicies.demandsTotp(view, session.provider());
    }

    void requireCode() {
        if (lacksCode()) {
            throw refusal("Your provider's auth policy demands a TOTP code: reload the page, and give one.");
        }
    }

    /** For a change that adds a credential or extends one. A cookie that somebody has left in a browser must not be enough. */
    Visit recent() {
        if (!session.isRecent(now())) {
            Reason reason = Reason.Code.LOGIN_TOO_OLD.with();
            throw ApiError.of("LOGIN_TOO_OLD", 403, reason.text()).coded(reason);
        }
        return this;
    }

    static ApiError refusal(String reason) {
        return ApiError.of("AUTH_POLICY_UNMET", 403, reason);
    }

    Proposal.Author author() {
        return new Proposal.Author("person", person().id().value(), person().name(), request.source());
    }

    List<Identity> devices() {
        return Devices.ends(view, person().id()).stream()
                .flatMap(device -> view.get(Identities.TYPE, device.id()).stream())
                .toList();
    }
}
