package io.zitipekko.actors.controller.fabric.control;

import io.zitipekko.actors.controller.fabric.apisession.ApiSessionPublisher;
import io.zitipekko.actors.controller.fabric.apisession.DevicePosturePublisher;
import io.zitipekko.actors.controller.fabric.circuit.Circuits;
import io.zitipekko.actors.controller.fabric.datamodel.DataModelPublisher;
import io.zitipekko.actors.controller.fabric.link.Links;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import org.apache.pekko.actor.typed.ActorRef;

/** The actors that hear of what routers report. */
public record FabricActors(
        ActorRef<Links.Command> links,
        ActorRef<Circuits.Command> circuits,
        ActorRef<ApiSessionPublisher.Command> apiSessions,
        ActorRef<DevicePosturePublisher.Command> postures,
        ActorRef<DataModelPublisher.Command> dataModel,
        LiveIdentities identities) {}
