package io.zitipekko.actors.controller.posture;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.PostureData;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.PostureAnswers;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The posture answers of legacy API sessions that have ended, one set for each authenticator. A new session of the same
 * certificate begins with them, because the C SDK up to 1.18.0 reports only changes after it has logged in anew. In
 * memory only. Thread-safe. The size is limited.
 */
public final class PreviousPostures {
    /** Limit on the answers of all authenticators together, in bytes. */
    static final long MAX_TOTAL = ReportedPostures.MAX_TOTAL;

    /** Memory counted for each authenticator in addition to its answers, in bytes. */
    private static final int OVERHEAD = 250;

    /** The answers of the session that ended first are the first. */
    private final LinkedHashMap<AuthenticatorId, PostureData> answers = new LinkedHashMap<>();

    private long total;

    /** Keeps the answers of the sessions that this commit ends. */
    public void remember(Model.Commit commit) {
        for (Change change : commit.changeSet().changes()) {
            if (change instanceof Change.Delete && change.type().equals(ApiSessions.TYPE)) {
                ApiSessionId id = new ApiSessionId(change.id().value());
                AuthenticatorId authenticator = commit.before()
                        .get(ApiSessions.TYPE, id)
                        .map(ApiSession::authenticatorId)
                        .orElse(null);
                if (authenticator != null && !authenticator.equals(AuthenticatorId.INTERNAL)) {
                    commit.before().get(PostureAnswers.TYPE, id).ifPresent(data -> keep(authenticator, data));
                }
            }
        }
    }

    private synchronized void keep(AuthenticatorId authenticator, PostureData data) {
        total += size(data) - size(answers.remove(authenticator));
        answers.put(authenticator, data);
        for (Iterator<PostureData> oldest = answers.values().iterator(); total > MAX_TOTAL; ) {
            total -= size(oldest.next());
            oldest.remove();
        }
    }

    private static int size(@Nullable PostureData data) {
        return data == null ? 0 : OVERHEAD + data.device().size() + data.sourcesSize();
    }

    /**
     * The answers with which a new session begins. They contain no times of waking and unlocking. Empty if many devices
     * of the identity have answered, so that the log-in never exceeds their limit.
     */
    public Optional<PostureData> of(ApiSession session, ModelView view) {
        PostureData former;
        synchronized (this) {
            former = answers.get(session.authenticatorId());
        }
        if (former == null
                || view.count(
                                PostureAnswers.TYPE,
                                PostureAnswers.BY_IDENTITY,
                                session.identityId().value())
                        >= PostureAnswers.MAX_DEVICES / 2) {
            return Optional.empty();
        }
        DeviceState device = former.device().withWokenAt(null).withUnlockedAt(null);
        Map<String, PostureData.Answer> sources = new LinkedHashMap<>(former.answers());
        sources.remove(PostureResponse.EndpointState.TYPE_ID);
        return Optional.of(new PostureData(session.id(), session.meta(), session.identityId(), device, sources));
    }
}
