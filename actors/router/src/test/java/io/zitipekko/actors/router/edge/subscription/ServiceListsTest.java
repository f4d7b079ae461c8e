package io.zitipekko.actors.router.edge.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.router.datamodel.StreamedDataModel;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyRelatedEntityType;
import io.zitipekko.transport.edge.proto.ServiceChangeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceListsTest {
    private final StreamedDataModel model = new StreamedDataModel();
    private final ServiceLists lists = new ServiceLists(new KnownServices());

    @BeforeEach
    void threeIdentitiesMayDialAllServices() {
        DataState.ServicePolicyChange.Builder everybody = related(ServicePolicyRelatedEntityType.RELATED_IDENTITY);
        DataState.ServicePolicyChange.Builder everything = related(ServicePolicyRelatedEntityType.RELATED_SERVICE);
        DataState.Builder state = DataState.newBuilder()
                .setEndIndex(10)
                .addEvents(event().setServicePolicy(DataState.ServicePolicy.newBuilder()
                        .setId("p")
                        .setPolicyType(DataState.PolicyType.DIAL_POLICY)));
        for (int i = 0; i < 100; i++) {
            state.addEvents(event().setService(
                            DataState.Service.newBuilder().setId("s" + i).setName("service " + i)));
            everything.addRelatedEntityIds("s" + i);
        }
        for (String id : new String[] {"ann", "joe", "own"}) {
            DataState.Identity.Builder identity =
                    DataState.Identity.newBuilder().setId(id);
            if (id.equals("own")) {
                identity.putServiceConfigs("s1", DataState.ServiceConfigs.getDefaultInstance());
            }
            state.addEvents(event().setIdentity(identity));
            everybody.addRelatedEntityIds(id);
        }
        model.replace(state.addEvents(event().setServicePolicyChange(everybody))
                .addEvents(event().setServicePolicyChange(everything))
                .build());
    }

    private static DataState.Event.Builder event() {
        return DataState.Event.newBuilder().setAction(DataState.Action.CREATE);
    }

    private static DataState.ServicePolicyChange.Builder related(ServicePolicyRelatedEntityType type) {
        return DataState.ServicePolicyChange.newBuilder()
                .setPolicyId("p")
                .setRelatedEntityType(type)
                .setAdd(true);
    }

    private void change(long index, DataState.Event.Builder event) {
        model.apply(DataState.ChangeSet.newBuilder()
                .setIndex(index)
                .setPreviousIndex(index - 1)
                .addChanges(event)
                .build());
    }

    private ServiceLists.Encoded of(String identity) {
        return lists.of(model.catalog(), new IdentityId(identity));
    }

    @Test
    void identitiesWithTheSameRightsShareOneList() throws Exception {
        ServiceLists.Encoded list = of("ann");

        assertThat(of("joe")).isSameAs(list);
        assertThat(of("own")).as("it has configs of its own").isNotSameAs(list);
        change(11, event().setIdentity(DataState.Identity.newBuilder().setId("new")));
        assertThat(of("ann")).as("after a change of an identity").isSameAs(list);
        assertThat(ServiceChangeSet.parseFrom(list.body(11).toArray()))
                .isEqualTo(model.catalog().everything(new IdentityId("ann")));
    }

    @Test
    void aChangedServiceStandsInTheNextList() throws Exception {
        of("ann");

        change(11, event().setService(DataState.Service.newBuilder().setId("s7").setName("renamed")));

        assertThat(ServiceChangeSet.parseFrom(of("joe").body(11).toArray()).getServicesList())
                .anyMatch(service -> service.getName().equals("renamed"));
    }
}
