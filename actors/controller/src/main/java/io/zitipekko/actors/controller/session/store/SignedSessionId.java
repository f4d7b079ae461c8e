package io.zitipekko.actors.controller.session.store;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SessionId;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of a service session that is signed and not stored: {@code UUID.d.SERVICE} for Dial, {@code UUID.b.SERVICE} for Bind. The C SDK asks for a session
 * by its id when the routers have changed, and nothing else tells the controller which session it means.
 */
public record SignedSessionId(ServiceId service, PolicyType type) {
    /** The C SDK cuts a path after 127 characters, and {@code /sessions/} has ten. */
    private static final int MAX_LENGTH = 117;

    private static final Pattern FORM = Pattern.compile("[0-9a-f-]{36}\\.([db])\\.([A-Za-z0-9._~-]+)");

    /** A new id. It does not name the service if that would make it too long, or if the path would need escapes. */
    static SessionId create(ServiceId service, PolicyType type) {
        String random = UUID.randomUUID().toString();
        String speaking = random + (type == PolicyType.DIAL ? ".d." : ".b.") + service;
        boolean usable =
                speaking.length() <= MAX_LENGTH && FORM.matcher(speaking).matches();
        return new SessionId(usable ? speaking : random);
    }

    /** The service and the type in an id, if it names them. */
    public static Optional<SignedSessionId> read(SessionId id) {
        Matcher parts = FORM.matcher(id.value());
        return parts.matches()
                ? Optional.of(new SignedSessionId(
                        new ServiceId(parts.group(2)), parts.group(1).equals("d") ? PolicyType.DIAL : PolicyType.BIND))
                : Optional.empty();
    }
}
