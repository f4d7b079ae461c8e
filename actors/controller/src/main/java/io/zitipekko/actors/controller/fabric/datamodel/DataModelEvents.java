package io.zitipekko.actors.controller.fabric.datamodel;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.posture.VersionRange;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Action;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyRelatedEntityType;
import io.zitipekko.transport.control.proto.edge.TerminatorPrecedence;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** Converts entities of the model into their form for routers (protocol/03 sections 4.3 and 12.3). */
final class DataModelEvents {
    private DataModelEvents() {}

    static DataState.Event configType(Action action, ConfigType type) {
        return event(action)
                .setConfigType(DataState.ConfigType.newBuilder()
                        .setId(type.id().value())
                        .setName(type.name())
                        .setTarget(type.target()))
                .build();
    }

    static DataState.Event config(Action action, Config config) {
        return event(action)
                .setConfig(DataState.Config.newBuilder()
                        .setId(config.id().value())
                        .setTypeId(config.configTypeId().value())
                        .setName(config.name())
                        .setDataJson(config.data().toString()))
                .build();
    }

    /** While a restore awaits its confirmation, routers must serve nobody. */
    static DataState.Event identity(Action action, Identity identity, Entities entities, Instant now) {
        DataState.Identity.Builder wire = DataState.Identity.newBuilder()
                .setId(identity.id().value())
                .setName(identity.name())
                .setDefaultHostingPrecedence(precedence(identity.defaultHostingPrecedence()))
                .setDefaultHostingCost(identity.defaultHostingCost())
                .putAllServiceHostingCosts(identity.serviceHostingCosts())
                .setAppDataJson(json(identity.appData()))
                .setDisabled(identity.disabled(now) || Restores.awaitConfirmation(entities));
        identity.serviceHostingPrecedences().forEach((s, p) -> wire.putServiceHostingPrecedences(s, precedence(p)));
        identity.serviceConfigs()
                .forEach((service, configs) -> wire.putServiceConfigs(
                        service,
                        DataState.ServiceConfigs.newBuilder()
                                .putAllConfigs(SshService.withoutLogin(configs))
                                .build()));
        return event(action).setIdentity(wire).build();
    }

    static DataState.Event service(Action action, Service service) {
        return event(action)
                .setService(DataState.Service.newBuilder()
                        .setId(service.id().value())
                        .setName(service.name())
                        .setEncryptionRequired(service.encryptionRequired())
                        .addAllConfigs(
                                service.configs().stream().map(EntityId::value).toList()))
                .build();
    }

    static DataState.Event router(Action action, EdgeRouter router) {
        return event(action)
                .setRouter(DataState.Router.newBuilder()
                        .setId(router.id().value())
                        .setName(router.name())
                        .setFingerprint(
                                router.fingerprint() == null
                                        ? ""
                                        : router.fingerprint().hex())
                        .setDisabled(router.disabled())
                        .addAllConfigs(
                                router.configs().stream().map(EntityId::value).toList()))
                .build();
    }

    static DataState.Event servicePolicy(Action action, ServicePolicy policy, Entities entities) {
        DataState.ServicePolicy.Builder wire = DataState.ServicePolicy.newBuilder();
        Grants.ofPolicy(entities, policy.id())
                .ifPresent(grant -> wire.setExpiresAt(grant.expiresAt().toEpochMilli())
                        .setChangedAt(grant.meta().updatedAt().toEpochMilli()));
        return event(action)
                .setServicePolicy(wire.setId(policy.id().value())
                        .setName(policy.name())
                        .setPolicyType(
                                switch (policy.type()) {
                                    case DIAL -> DataState.PolicyType.DIAL_POLICY;
                                    case BIND -> DataState.PolicyType.BIND_POLICY;
                                }))
                .build();
    }

    /** An empty list means any version for controllers, but none for OpenZiti's routers. */
    private static final List<String> ANY_VERSION = List.of(VersionRange.ANY);

    static DataState.Event postureCheck(Action action, PostureCheck check) {
        DataState.PostureCheck.Builder wire = DataState.PostureCheck.newBuilder()
                .setId(check.id().value())
                .setName(check.name())
                .setTypeId(check.subtype().typeId());
        switch (check.subtype()) {
            case PostureCheck.OperatingSystems systems -> {
                DataState.PostureCheck.OsList.Builder list = DataState.PostureCheck.OsList.newBuilder();
                systems.operatingSystems()
                        .forEach(system -> list.addOsList(DataState.PostureCheck.Os.newBuilder()
                                .setOsType(system.type().wireName())
                                .addAllOsVersions(system.versions().isEmpty() ? ANY_VERSION : system.versions())));
                wire.setOsList(list);
            }
            case PostureCheck.Domains domains ->
                wire.setDomains(DataState.PostureCheck.Domains.newBuilder().addAllDomains(domains.domains()));
            case PostureCheck.MacAddresses addresses ->
                wire.setMac(DataState.PostureCheck.Mac.newBuilder().addAllMacAddresses(addresses.macAddresses()));
            case PostureCheck.Mfa mfa ->
                wire.setMfa(DataState.PostureCheck.Mfa.newBuilder()
                        .setTimeoutSeconds(mfa.timeoutSeconds())
                        .setPromptOnWake(mfa.promptOnWake())
                        .setPromptOnUnlock(mfa.promptOnUnlock())
                        .setIgnoreLegacyEndpoints(mfa.ignoreLegacyEndpoints()));
            case PostureCheck.SingleProcess single -> wire.setProcess(program(single.process()));
            case PostureCheck.ProcessMulti several -> {
                DataState.PostureCheck.ProcessMulti.Builder multi = DataState.PostureCheck.ProcessMulti.newBuilder()
                        .setSemantic(several.semantic() == Semantic.ALL_OF ? "AllOf" : "AnyOf");
                several.processes().forEach(process -> multi.addProcesses(program(process)));
                wire.setProcessMulti(multi);
            }
        }
        return event(action).setPostureCheck(wire).build();
    }

    private static DataState.PostureCheck.Process program(PostureCheck.Program given) {
        PostureCheck.Program program = given.normalized();
        return DataState.PostureCheck.Process.newBuilder()
                .setOsType(program.osType().wireName())
                .setPath(program.path())
                .addAllHashes(program.hashes())
                .addAllFingerprints(program.signerFingerprints())
                .build();
    }

    /** @param add false removes the relations */
    static DataState.Event relation(
            ServicePolicyId policy,
            ServicePolicyRelatedEntityType type,
            Collection<? extends EntityId> related,
            boolean add) {
        return event(Action.UPDATE)
                .setServicePolicyChange(DataState.ServicePolicyChange.newBuilder()
                        .setPolicyId(policy.value())
                        .setRelatedEntityType(type)
                        .addAllRelatedEntityIds(
                                related.stream().map(EntityId::value).toList())
                        .setAdd(add))
                .build();
    }

    /**
     * Converts a revocation. OpenZiti's routers know the types IDENTITY and API_SESSION. Our routers also close the
     * channels of a revoked token or credential. Both are sent as CREDENTIAL. JTI is not possible, because OpenZiti's
     * networks also use it for refresh tokens, and routers ignore it.
     */
    static DataState.Event revocation(Action action, Revocation revocation) {
        DataState.Revocation.Builder wire = DataState.Revocation.newBuilder()
                .setId(revocation.id().value())
                .setType(
                        switch (revocation.type()) {
                            case IDENTITY, API_SESSION -> revocation.type().name();
                            case JTI, CREDENTIAL -> Revocation.Type.CREDENTIAL.name();
                        });
        if (revocation.expiresAt() != null) {
            wire.setExpiresAt(timestamp(revocation.expiresAt()));
        }
        if (revocation.issuedBefore() != null) {
            wire.setIssuedBefore(timestamp(revocation.issuedBefore()));
        }
        if (revocation.spared() != null) {
            wire.setSparedApiSession(revocation.spared().value());
        }
        return event(action).setRevocation(wire).build();
    }

    private static Timestamp timestamp(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }

    private static DataState.Event.Builder event(Action action) {
        return DataState.Event.newBuilder().setAction(action);
    }

    private static TerminatorPrecedence precedence(Precedence precedence) {
        return switch (precedence) {
            case DEFAULT -> TerminatorPrecedence.TERMINATOR_PRECEDENCE_DEFAULT;
            case REQUIRED -> TerminatorPrecedence.TERMINATOR_PRECEDENCE_REQUIRED;
            case FAILED -> TerminatorPrecedence.TERMINATOR_PRECEDENCE_FAILED;
        };
    }

    private static ByteString json(Object value) {
        try {
            return ByteString.copyFrom(JSON.writeValueAsBytes(value));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("application data cannot be written as JSON: " + e.getOriginalMessage(), e);
        }
    }
}
