package io.zitipekko.actors.router.control;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.edge.session.ApiSessionTable;
import io.zitipekko.actors.router.edge.session.LegacyApiSession;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.edge.ApiSession;
import io.zitipekko.transport.control.proto.edge.ApiSessionAdded;
import io.zitipekko.transport.control.proto.edge.ApiSessionRemoved;
import io.zitipekko.transport.control.proto.edge.ApiSessionUpdated;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the legacy API sessions that controllers announce (protocol/03 section 11). Single changes go to the
 * {@link ApiSessionTable} at once, on the channel's thread, because a removal revokes access. A full list arrives in
 * chunks, whose sessions count at once, too. When it is complete, the sessions that it lacks are removed. If a list stays
 * incomplete, the next one replaces it, so each controller has at most one. Thread-safe.
 */
public final class ApiSessionSync {
    private static final Logger LOG = LoggerFactory.getLogger(ApiSessionSync.class);
    /** Chunks hold 100 sessions each, so this is far more than a router can hold. */
    private static final int MAX_CHUNKS = 100_000;

    private final ApiSessionTable table;
    private final Map<ControllerId, Collecting> lists = new HashMap<>();

    /** A full list that is still incomplete. */
    private static final class Collecting {
        final String syncId;
        final Set<ApiSessionId> sessions = new HashSet<>();
        final Set<Integer> sequences = new HashSet<>();
        int last = -1;

        Collecting(String syncId) {
            this.syncId = syncId;
        }
    }

    private record Chunk(String syncId, boolean last, int sequence) {}

    public ApiSessionSync(ApiSessionTable table) {
        this.table = table;
    }

    /** Registers the handlers of messages 20200, 20201 and 20202. */
    public void connect(ControlMessages messages) {
        messages.on(
                        ControlContentType.API_SESSION_ADDED,
                        ApiSessionAdded.parser(),
                        (from, m, body) -> added(from.controller(), m, body))
                .on(
                        ControlContentType.API_SESSION_UPDATED,
                        ApiSessionUpdated.parser(),
                        (from, _, body) -> table.put(sessions(from.controller(), body.getApiSessionsList())))
                .on(
                        ControlContentType.API_SESSION_REMOVED,
                        ApiSessionRemoved.parser(),
                        (_, _, body) -> table.remove(
                                body.getTokensList(),
                                body.getIdsList().stream()
                                        .filter(id -> !id.isBlank())
                                        .map(ApiSessionId::new)
                                        .toList()));
    }

    private void added(ControllerId from, Message message, ApiSessionAdded body) {
        List<LegacyApiSession> sessions = sessions(from, body.getApiSessionsList());
        if (!body.getIsFullState()) {
            table.put(sessions);
            return;
        }
        Optional<Chunk> chunk =
                message.headers().string(ControlHeader.SYNC_STRATEGY_STATE).flatMap(ApiSessionSync::chunk);
        if (chunk.isEmpty()) {
            // Without information about chunks the message is the whole list.
            table.synchronize(from, sessions);
            return;
        }
        // OpenZiti's controllers mark no chunk as the last one if all are full.
        table.put(sessions);
        collect(from, chunk.get(), sessions).ifPresent(list -> table.keepOnly(from, list));
    }

    private synchronized Optional<Set<ApiSessionId>> collect(
            ControllerId from, Chunk chunk, List<LegacyApiSession> sessions) {
        Collecting list = lists.get(from);
        if (list == null || !list.syncId.equals(chunk.syncId())) {
            list = new Collecting(chunk.syncId());
            lists.put(from, list);
        }
        list.sequences.add(chunk.sequence());
        for (LegacyApiSession session : sessions) {
            list.sessions.add(session.id());
        }
        if (chunk.last()) {
            list.last = chunk.sequence();
        }
        if (list.last < 0 || list.sequences.size() != list.last + 1) {
            return Optional.empty();
        }
        lists.remove(from);
        return Optional.of(list.sessions);
    }

    private static Optional<Chunk> chunk(String json) {
        try {
            JsonNode state = JSON.readTree(json);
            int sequence = state.path("sequence").asInt(-1);
            if (state.path("id").isTextual() && sequence >= 0 && sequence < MAX_CHUNKS) {
                return Optional.of(new Chunk(
                        state.path("id").asText(), state.path("isLast").asBoolean(), sequence));
            }
        } catch (IOException e) {
            LOG.warn(
                    "the state of an API session list is not JSON, so this message is treated as the"
                            + " complete list: {}",
                    Cause.text(e));
        }
        return Optional.empty();
    }

    private static List<LegacyApiSession> sessions(ControllerId from, List<ApiSession> announced) {
        List<LegacyApiSession> out = new ArrayList<>(announced.size());
        for (ApiSession s : announced) {
            try {
                Set<Fingerprint> fingerprints = new HashSet<>();
                s.getCertFingerprintsList().forEach(f -> fingerprints.add(new Fingerprint(f)));
                out.add(new LegacyApiSession(
                        new ApiSessionId(s.getId()),
                        s.getToken(),
                        new IdentityId(s.getIdentityId()),
                        fingerprints,
                        from));
            } catch (IllegalArgumentException e) {
                LOG.warn("controller {} sent an invalid API session: {}", from, e.getMessage());
            }
        }
        return out;
    }
}
