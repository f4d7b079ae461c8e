package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.PostureData;
import io.zitipekko.actors.model.id.ApiSessionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entity type of posture data: the answers of devices to posture queries, one entity per API session
 * (protocol/05 section 9.4).
 */
public final class PostureAnswers {
    /** Maximum size of one device's data, in bytes. */
    public static final int MAX_SIZE = 64 * 1024;

    /** Maximum number of devices with posture data per identity. */
    public static final int MAX_DEVICES = 1000;

    public static final Key<PostureData> BY_API_SESSION =
            new Key<>("apiSessionId", data -> List.of(data.id().value()));
    public static final Key<PostureData> BY_IDENTITY =
            new Key<>("identityId", data -> List.of(data.identityId().value()));

    public static final EntityType<PostureData> TYPE = EntityType.named(
                    "posture-data", PostureData.class, ApiSessionId::new)
            .reference(Reference.cascadeGradually(BY_API_SESSION, () -> ApiSessions.TYPE))
            .key(BY_IDENTITY)
            .rules(PostureAnswers::check)
            .build();

    private PostureAnswers() {}

    private static void check(PostureData data, @Nullable PostureData before, Entities entities) {
        int size = Math.max(data.device().size(), data.sourcesSize());
        if (size > MAX_SIZE) {
            throw FieldRules.invalid("posture", size + " bytes", "expected at most " + MAX_SIZE + " per device");
        }
        if (before == null
                && entities.count(
                                PostureAnswers.TYPE,
                                BY_IDENTITY,
                                data.identityId().value())
                        >= MAX_DEVICES) {
            throw new ModelException(
                    Kind.OVERLOADED,
                    "identity '" + data.identityId() + "' already has posture data for " + MAX_DEVICES
                            + " API sessions: delete some of them, or wait until they expire",
                    "identityId",
                    data.identityId().value());
        }
    }
}
