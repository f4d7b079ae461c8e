package io.zitipekko.actors.controller.fabric.datamodel;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.index.MemberSet;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyChange;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyRelatedEntityType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the relations between a policy and very many entities. Keeps the ids that it encoded last: policies that are
 * made one after the other often select the same entities, for example all identities. Not thread-safe.
 */
final class RelationEncoder {
    /** Relations with more entities than this are worth an encoder of their own. */
    static final int MANY = 1_000;

    private record Encoded(Set<? extends EntityId> related, ByteString ids) {}

    /** Soft, because the set keeps the index of an old state of the model in memory. */
    private SoftReference<@Nullable Encoded> last = new SoftReference<>(null);

    /** Returns a part of an encoded {@link DataState.ChangeSet}: one event. */
    org.apache.pekko.util.ByteString encode(
            ServicePolicyId policy, ServicePolicyRelatedEntityType type, Set<? extends EntityId> related, boolean add) {
        ByteString ids = ids(related);
        Event event = DataModelEvents.relation(policy, type, Set.of(), add);
        ServicePolicyChange empty = event.getServicePolicyChange();
        // In the order of the field numbers, as protobuf itself writes them.
        ByteString change = ServicePolicyChange.newBuilder()
                .setPolicyId(empty.getPolicyId())
                .build()
                .toByteString()
                .concat(ids)
                .concat(empty.toBuilder().clearPolicyId().build().toByteString());
        ByteString head = event.toBuilder().clearModel().build().toByteString();
        ByteString whole = head.concat(prefix(Event.SERVICE_POLICY_CHANGE_FIELD_NUMBER, change.size()))
                .concat(change);
        return org.apache.pekko.util.ByteString.fromArrayUnsafe(
                prefix(DataState.ChangeSet.CHANGES_FIELD_NUMBER, whole.size())
                        .concat(whole)
                        .toByteArray());
    }

    private ByteString ids(Set<? extends EntityId> related) {
        Encoded known = last.get();
        if (known != null && MemberSet.isSame(known.related(), related)) {
            return known.ids();
        }
        ByteString.Output out = ByteString.newOutput(related.size() * 16);
        CodedOutputStream coded = CodedOutputStream.newInstance(out);
        try {
            for (EntityId id : related) {
                coded.writeString(ServicePolicyChange.RELATED_ENTITY_IDS_FIELD_NUMBER, id.value());
            }
            coded.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ByteString ids = out.toByteString();
        last = new SoftReference<>(new Encoded(related, ids));
        return ids;
    }

    /** The tag and the length before an embedded message. */
    static ByteString prefix(int field, int length) {
        ByteString.Output out = ByteString.newOutput(16);
        CodedOutputStream coded = CodedOutputStream.newInstance(out);
        try {
            coded.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            coded.writeUInt32NoTag(length);
            coded.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteString();
    }
}
