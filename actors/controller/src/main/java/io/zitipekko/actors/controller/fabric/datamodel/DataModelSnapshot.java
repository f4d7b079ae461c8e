package io.zitipekko.actors.controller.fabric.datamodel;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.policy.SelectedNumbers;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.DataModelParts;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Action;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyRelatedEntityType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import org.roaringbitmap.RoaringBitmap;

/**
 * The whole data model of one state, in the order that routers expect (protocol/03 section 12.3). It is encoded once.
 * All routers with the same form share the bytes, except for a few of their own. Immutable.
 */
final class DataModelSnapshot {
    private static final String TARGET_ROUTER = "router";
    /** Small enough that a dial or a ping behind it on the same connection hardly waits. */
    private static final int PART = 64 << 10;
    /** The length of a message is an int. The difference leaves room for the router's own part. */
    private static final long MAX_MESSAGE_LENGTH = Integer.MAX_VALUE - (64L << 20);

    /** The forms of a snapshot. */
    enum Form {
        /** OpenZiti's form: one message with each member of each policy. */
        WHOLE,
        /** See {@link DataModelParts}. */
        PARTS
    }

    private final ModelView view;
    private final Form form;
    private final Instant madeAt;
    private final List<ByteString> common;
    private final long bytes;

    private DataModelSnapshot(ModelView view, Form form, Instant madeAt, List<ByteString> common) {
        this.view = view;
        this.form = form;
        this.madeAt = madeAt;
        this.common = List.copyOf(common);
        this.bytes = common.stream().mapToLong(ByteString::size).sum();
    }

    /** @throws IllegalStateException if it is longer than a message can be, or needs too much memory */
    static DataModelSnapshot of(ModelView view, Form form, Instant now) {
        // A snapshot may still wait for slow routers while the next one is encoded.
        long longest = Math.min(MAX_MESSAGE_LENGTH, Runtime.getRuntime().maxMemory() / 4);
        return of(view, form, now, form == Form.WHOLE ? longest : Long.MAX_VALUE);
    }

    /** @param longest limit on its bytes */
    static DataModelSnapshot of(ModelView view, Form form, Instant now, long longest) {
        Encoder out = new Encoder(longest);
        if (form == Form.WHOLE) {
            out.expect(memberBytes(view));
        }
        view.all(Configs.TYPE).stream()
                .filter(c -> !targetsRouters(view, c))
                .forEach(c -> out.add(DataModelEvents.config(Action.CREATE, c)));
        SelectedNumbers numbers = view.policies().selectedNumbers();
        numbers.identities()
                .forEach(id -> out.add(DataModelEvents.identity(
                        Action.CREATE, view.get(Identities.TYPE, id).orElseThrow(), view, now)));
        numbers.services()
                .forEach(id -> out.add(DataModelEvents.service(
                        Action.CREATE, view.get(Services.TYPE, id).orElseThrow())));
        view.all(EdgeRouters.TYPE).forEach(r -> out.add(DataModelEvents.router(Action.CREATE, r)));
        view.all(PostureChecks.TYPE).forEach(c -> out.add(DataModelEvents.postureCheck(Action.CREATE, c)));
        for (ServicePolicy policy : view.all(ServicePolicies.TYPE)) {
            out.add(DataModelEvents.servicePolicy(Action.CREATE, policy, view));
            if (form == Form.PARTS) {
                out.add(DataModelParts.SELECTED_SERVICES, policy, numbers.services(policy.id()));
            } else {
                out.add(
                        policy,
                        ServicePolicyRelatedEntityType.RELATED_SERVICE,
                        view.policies().selectedServices(policy.id()));
            }
            out.add(
                    policy,
                    ServicePolicyRelatedEntityType.RELATED_POSTURE_CHECK,
                    view.policies().selectedPostureChecks(policy.id()));
            if (form == Form.PARTS) {
                out.add(DataModelParts.SELECTED_IDENTITIES, policy, numbers.identities(policy.id()));
            } else {
                out.add(
                        policy,
                        ServicePolicyRelatedEntityType.RELATED_IDENTITY,
                        view.policies().selectedIdentities(policy.id()));
            }
        }
        view.all(Revocations.TYPE).forEach(r -> out.add(DataModelEvents.revocation(Action.CREATE, r)));
        return new DataModelSnapshot(view, form, now, out.parts());
    }

    /** The approximate size of the members of all policies in OpenZiti's form. Costs little, because it reads no member. */
    private static long memberBytes(ModelView view) {
        long identity = averageBytes(view.all(Identities.TYPE));
        long service = averageBytes(view.all(Services.TYPE));
        return view.all(ServicePolicies.TYPE).stream()
                .mapToLong(policy -> identity
                                * view.policies()
                                        .selectedIdentities(policy.id())
                                        .size()
                        + service
                                * view.policies().selectedServices(policy.id()).size())
                .sum();
    }

    /** The average size of an id with its tag and length. */
    private static long averageBytes(Collection<? extends Entity> entities) {
        return 2
                + (long) entities.stream()
                        .mapToInt(entity -> entity.id().value().length())
                        .average()
                        .orElse(0);
    }

    long index() {
        return view.index();
    }

    String timelineId() {
        return view.timelineId();
    }

    Form form() {
        return form;
    }

    boolean isOlderThan(Instant time) {
        return madeAt.isBefore(time);
    }

    /** The size of the common part for all routers. */
    long bytes() {
        return bytes;
    }

    /**
     * The messages for one router, in order.
     *
     * @param router it gets only its own of the configs that target routers
     * @param keys the current public keys
     */
    Deque<Message> messages(RouterId router, List<DataState.Event> keys, Headers headers) {
        List<ByteString> parts = new ArrayList<>();
        parts.add(encoded(first(router)));
        parts.addAll(common);
        parts.add(encoded(DataState.newBuilder()
                .addAllEvents(keys)
                .setEndIndex(view.index())
                .setTimelineId(view.timelineId())
                .build()));
        Deque<Message> messages = new ArrayDeque<>();
        if (form == Form.WHOLE) {
            ByteStringBuilder whole = ByteString.createBuilder();
            parts.forEach(whole::append);
            messages.add(Message.of(ControlContentType.DATA_STATE, headers, whole.result()));
            return messages;
        }
        for (int i = 0; i < parts.size(); i++) {
            Headers numbered = headers.toBuilder()
                    .int32(ControlHeader.DATA_MODEL_PARTS_LEFT, parts.size() - 1 - i)
                    .build();
            messages.add(Message.of(ControlContentType.DATA_STATE, numbered, parts.get(i)));
        }
        return messages;
    }

    private DataState first(RouterId router) {
        DataState.Builder state = DataState.newBuilder();
        view.all(ConfigTypes.TYPE).forEach(t -> state.addEvents(DataModelEvents.configType(Action.CREATE, t)));
        Set<ConfigId> own = Set.copyOf(
                view.get(EdgeRouters.TYPE, router).map(EdgeRouter::configs).orElse(List.of()));
        own.forEach(id -> view.get(Configs.TYPE, id)
                .filter(c -> targetsRouters(view, c))
                .ifPresent(c -> state.addEvents(DataModelEvents.config(Action.CREATE, c))));
        return state.build();
    }

    private static ByteString encoded(DataState state) {
        return ByteString.fromArrayUnsafe(state.toByteArray());
    }

    static boolean targetsRouters(ModelView view, Config config) {
        return view.get(ConfigTypes.TYPE, config.configTypeId())
                .map(t -> TARGET_ROUTER.equals(t.target()))
                .orElse(false);
    }

    /** Writes a {@code DataState} of any length, field by field, in pieces of about {@value #PART} bytes. */
    private static final class Encoder {
        private final long longest;
        private final List<ByteString> parts = new ArrayList<>();
        private final ByteArrayOutputStream buffer = new ByteArrayOutputStream(2 * PART);
        private CodedOutputStream out = CodedOutputStream.newInstance(buffer);
        private long cut;

        Encoder(long longest) {
            this.longest = longest;
        }

        void add(DataState.Event event) {
            try {
                out.writeMessage(DataState.EVENTS_FIELD_NUMBER, event);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            cutWhenLong();
        }

        void add(ServicePolicy policy, ServicePolicyRelatedEntityType type, Collection<? extends EntityId> selected) {
            if (!selected.isEmpty()) {
                add(DataModelEvents.relation(policy.id(), type, selected, true));
            }
        }

        void add(String cache, ServicePolicy policy, RoaringBitmap selected) {
            if (selected.isEmpty()) {
                return;
            }
            RoaringBitmap compact = selected.clone();
            compact.runOptimize();
            ByteBuffer bytes = ByteBuffer.allocate(compact.serializedSizeInBytes());
            compact.serialize(bytes);
            DataState state = DataState.newBuilder()
                    .putCaches(
                            cache,
                            DataState.Cache.newBuilder()
                                    .putData(policy.id().value(), UnsafeByteOperations.unsafeWrap(bytes.flip()))
                                    .build())
                    .build();
            try {
                state.writeTo(out);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            cutWhenLong();
        }

        private void cutWhenLong() {
            if (out.getTotalBytesWritten() >= PART) {
                cut();
            }
        }

        private void cut() {
            try {
                out.flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (buffer.size() == 0) {
                return;
            }
            cut += buffer.size();
            expect(cut);
            parts.add(ByteString.fromArrayUnsafe(buffer.toByteArray()));
            buffer.reset();
            out = CodedOutputStream.newInstance(buffer);
        }

        /** Refuses a length before it takes memory. */
        void expect(long bytes) {
            if (bytes > longest) {
                throw new IllegalStateException("the data model in OpenZiti's format is at least " + (bytes >> 20)
                        + " MiB (expected: up to " + (longest >> 20)
                        + " MiB, a quarter of the heap and less than 2 GiB). Use fewer policies that match all"
                        + " identities, a larger heap, or ziti-pekko routers, which receive it in parts");
            }
        }

        List<ByteString> parts() {
            cut();
            return parts;
        }
    }
}
