package io.zitipekko.actors.router.datamodel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyChange;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyRelatedEntityType;
import io.zitipekko.transport.control.proto.edge.RouterDataModelDiff;
import io.zitipekko.transport.control.proto.edge.RouterDataModelValidateRequest;
import io.zitipekko.transport.control.proto.edge.RouterDataModelValidateResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

final class DataModelComparisonTest {
    private static Event identity(String id, String name) {
        return Event.newBuilder()
                .setIdentity(DataState.Identity.newBuilder().setId(id).setName(name))
                .build();
    }

    private static Event policy(String id) {
        return Event.newBuilder()
                .setServicePolicy(DataState.ServicePolicy.newBuilder().setId(id))
                .build();
    }

    private static Event members(String policy, String... ids) {
        return Event.newBuilder()
                .setServicePolicyChange(ServicePolicyChange.newBuilder()
                        .setPolicyId(policy)
                        .setAdd(true)
                        .setRelatedEntityType(ServicePolicyRelatedEntityType.RELATED_IDENTITY)
                        .addAllRelatedEntityIds(List.of(ids)))
                .build();
    }

    private static RouterDataModelValidateResponse compare(List<Event> ours, List<Event> theirs)
            throws InvalidProtocolBufferException {
        StreamedDataModel model = new StreamedDataModel();
        model.replace(DataState.newBuilder().addAllEvents(ours).build());
        DataModelLoad load = new DataModelLoad();
        boolean fix = load.addRequested(ByteString.fromArray(RouterDataModelValidateRequest.newBuilder()
                .setState(DataState.newBuilder().addAllEvents(theirs))
                .setFix(true)
                .build()
                .toByteArray()));
        assertThat(fix).isTrue();
        return model.compare(load);
    }

    @Test
    void ignoresTheOrderOfEntities() throws InvalidProtocolBufferException {
        List<Event> events = List.of(
                identity("a", "a"), identity("b", "b"), identity("c", "c"), policy("p"), members("p", "a", "c"));
        List<Event> reversed = new ArrayList<>(events);
        Collections.reverse(reversed);

        RouterDataModelValidateResponse answer = compare(events, reversed);

        assertThat(answer.getDiffsList()).isEmpty();
        assertThat(answer.getOrigEntityCountsMap())
                .isEqualTo(answer.getCopyEntityCountsMap())
                .containsEntry("identities", 3);
    }

    @Test
    void namesEachDifference() throws InvalidProtocolBufferException {
        RouterDataModelValidateResponse answer = compare(
                List.of(identity("a", "a"), identity("b", "b"), policy("p"), policy("q"), members("p", "a")),
                List.of(identity("a", "other"), identity("c", "c"), policy("p"), policy("q"), members("p", "c")));

        assertThat(answer.getDiffsList())
                .extracting(
                        RouterDataModelDiff::getEntityType,
                        RouterDataModelDiff::getEntityId,
                        RouterDataModelDiff::getDiffType,
                        RouterDataModelDiff::getDetail)
                .containsExactlyInAnyOrder(
                        tuple("identity", "a", "modified", "modified"),
                        tuple("identity", "b", "added", "entity unexpected"),
                        tuple("identity", "c", "removed", "entity missing"),
                        tuple("service-policy", "p RELATED_IDENTITY", "modified", "modified"));
    }
}
