package io.zitipekko.actors.router.link.report;

import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.control.ControlMessages;
import io.zitipekko.actors.router.link.RouterLink;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.Fault;
import io.zitipekko.transport.control.proto.FaultSubject;
import io.zitipekko.transport.control.proto.LinkStateUpdate;
import io.zitipekko.transport.control.proto.RouterLinks;
import java.util.Collection;
import java.util.Set;

/**
 * Reports this router's links to controllers (protocol/04 section 1.10). Only the router that dialed a link reports it.
 */
public final class LinkReports {
    private final ControllerClient controllers;

    public LinkReports(ControllerClient controllers) {
        this.controllers = controllers;
    }

    /** Reports a new link to every controller. */
    public void up(RouterLink link) {
        report(RouterLinks.newBuilder().addLinks(describe(link)).build(), controllers.connected());
    }

    /** Reports all links to one controller. */
    public void refresh(ControllerId controller, Collection<RouterLink> links) {
        RouterLinks.Builder all = RouterLinks.newBuilder().setFullRefresh(true);
        links.forEach(link -> all.addLinks(describe(link)));
        report(all.build(), Set.of(controller));
    }

    private void report(RouterLinks links, Collection<ControllerId> to) {
        Message message = ControlMessages.of(ControlContentType.ROUTER_LINKS, links);
        to.forEach(c -> controllers.send(ControllerPreference.only(c), Lane.DEFAULT, message));
    }

    private static RouterLinks.RouterLink describe(RouterLink link) {
        return RouterLinks.RouterLink.newBuilder()
                .setId(link.id)
                .setDestRouterId(link.remote().value())
                .setLinkProtocol(link.key.protocol())
                .setDialAddress(link.dialAddress)
                .setIteration(link.iteration)
                .setConnState(link.connState())
                .build();
    }

    public void underlays(RouterLink link) {
        controllers.broadcast(
                Lane.DEFAULT,
                ControlMessages.of(
                        ControlContentType.LINK_STATE,
                        LinkStateUpdate.newBuilder()
                                .setLinkId(link.id)
                                .setLinkIteration(link.iteration)
                                .setConnState(link.connState())
                                .build()));
    }

    public void lost(RouterLink link) {
        fault(FaultSubject.LINK_FAULT, link);
    }

    /** Reports that another link with the same key has replaced this one. */
    public void duplicate(RouterLink link) {
        fault(FaultSubject.LINK_DUPLICATE, link);
    }

    private void fault(FaultSubject subject, RouterLink link) {
        controllers.broadcast(
                Lane.DEFAULT,
                ControlMessages.of(
                        ControlContentType.FAULT,
                        Fault.newBuilder()
                                .setSubject(subject)
                                .setId(link.id)
                                .setIteration(link.iteration)
                                .build()));
    }
}
