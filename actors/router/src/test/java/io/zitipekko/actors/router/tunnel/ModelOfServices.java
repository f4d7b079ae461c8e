package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.datamodel.StreamedDataModel;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Action;
import io.zitipekko.transport.control.proto.edge.DataState.ChangeSet;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyChange;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyRelatedEntityType;

/** The data model of a router whose identity may bind and dial the services of two policies. */
final class ModelOfServices {
    static final RouterId ROUTER = new RouterId("r1");

    final StreamedDataModel model = new StreamedDataModel(ROUTER);
    private long index = 1;

    ModelOfServices() {
        model.replace(DataState.newBuilder()
                .addEvents(identity(false))
                .addEvents(event(Action.CREATE)
                        .setConfigType(
                                DataState.ConfigType.newBuilder().setId("t").setName("host.v1")))
                .addEvents(event(Action.CREATE)
                        .setConfigType(
                                DataState.ConfigType.newBuilder().setId("p").setName("proxy.v1")))
                .addEvents(event(Action.CREATE)
                        .setConfigType(
                                DataState.ConfigType.newBuilder().setId("i").setName("intercept.v1")))
                .addEvents(policy("bind", DataState.PolicyType.BIND_POLICY))
                .addEvents(policy("dial", DataState.PolicyType.DIAL_POLICY))
                .addEvents(related("bind", ServicePolicyRelatedEntityType.RELATED_IDENTITY, true, ROUTER.value()))
                .addEvents(related("dial", ServicePolicyRelatedEntityType.RELATED_IDENTITY, true, ROUTER.value()))
                .setEndIndex(index)
                .build());
    }

    private static Event.Builder event(Action action) {
        return Event.newBuilder().setAction(action);
    }

    private static Event.Builder identity(boolean disabled) {
        return event(Action.CREATE)
                .setIdentity(DataState.Identity.newBuilder()
                        .setId(ROUTER.value())
                        .setName("router one")
                        .setDisabled(disabled));
    }

    private static Event.Builder policy(String id, DataState.PolicyType type) {
        return event(Action.CREATE)
                .setServicePolicy(DataState.ServicePolicy.newBuilder().setId(id).setPolicyType(type));
    }

    private static Event.Builder related(
            String policy, ServicePolicyRelatedEntityType type, boolean add, String entity) {
        return event(Action.CREATE)
                .setServicePolicyChange(ServicePolicyChange.newBuilder()
                        .setPolicyId(policy)
                        .setRelatedEntityType(type)
                        .addRelatedEntityIds(entity)
                        .setAdd(add));
    }

    private void change(Event.Builder event) {
        model.apply(ChangeSet.newBuilder()
                .setIndex(++index)
                .setPreviousIndex(index - 1)
                .addChanges(event)
                .build());
    }

    /** A service that the router may bind and dial. */
    void service(String name, boolean encrypted, String hostConfig) {
        config(name, hostConfig);
        change(event(Action.CREATE)
                .setService(DataState.Service.newBuilder()
                        .setId(name)
                        .setName(name)
                        .setEncryptionRequired(encrypted)
                        .addConfigs("config of " + name)
                        .addConfigs("port of " + name)
                        .addConfigs("addresses of " + name)));
        allow("bind", name, true);
        allow("dial", name, true);
    }

    void config(String service, String hostConfig) {
        config("config of " + service, "t", hostConfig);
    }

    /** Names the local port of the service. */
    void proxyConfig(String service, String json) {
        config("port of " + service, "p", json);
    }

    void interceptConfig(String service, String json) {
        config("addresses of " + service, "i", json);
    }

    private void config(String id, String type, String json) {
        change(event(Action.UPDATE)
                .setConfig(
                        DataState.Config.newBuilder().setId(id).setTypeId(type).setDataJson(json)));
    }

    /** @param policy bind or dial */
    void allow(String policy, String service, boolean allowed) {
        change(related(policy, ServicePolicyRelatedEntityType.RELATED_SERVICE, allowed, service));
    }

    void disable(boolean disabled) {
        change(identity(disabled));
    }
}
