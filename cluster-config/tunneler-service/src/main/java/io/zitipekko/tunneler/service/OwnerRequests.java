package io.zitipekko.tunneler.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.node.agent.TunnelerSocket.Sender;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/**
 * Acts in the name of the device for the user who owns it, and who may not read its keys. That user cannot decide access requests here,
 * because all of their programs could. Blocks.
 */
record OwnerRequests(Tunneler tunneler) {
    private static final String COLLECTION = "access-requests";

    Response.Logins logins(Sender sender) {
        SsoLogins logins = ssoLogins();
        if (!sender.owns()) {
            return new Response.Logins(List.of());
        }
        return new Response.Logins(logins.logins()
                .map(login -> new Response.Logins.Login(
                        login.file().toString(),
                        tunneler.table()
                                .owners()
                                .toName(NetworksFile.key(login.file()))
                                .orElse(""),
                        login.expiresAt(),
                        login.isDue(Instant.now())))
                .toList());
    }

    Response.LoginTicket ticket(Request.LoginTicket request, Sender sender) {
        requireOwner(sender);
        return login(request.file()).ticket();
    }

    Response.Text renew(Request.Renew request, Sender sender) throws IOException {
        requireOwner(sender);
        SsoLogins.Login renewed = login(request.file()).renewedWith(request.token());
        return new Response.Text(renewed.describe(Instant.now(), ssoLogins().command()));
    }

    Response.ApiData accessRequests(Request.AccessRequests request, Sender sender) {
        requireOwner(sender);
        List<ServedIdentity> identities = tunneler.identities().stream()
                .filter(identity -> request.file().map(identity.key()::equals).orElse(true))
                .toList();
        if (identities.size() != 1) {
            throw new CommandFailure(
                    "this machine has " + identities.size() + " identities: use sudo, and choose one with -i FILE");
        }
        ZitiContext ziti = tunneler.context(identities.getFirst())
                .orElseThrow(() -> new CommandFailure("the tunneler is not logged in: see 'status'"));
        String path = request.path();
        if (request.body().orElse(null) instanceof ObjectNode body && path.matches(COLLECTION + "(/[a-z0-9]+/end)?")) {
            return new Response.ApiData(Foreground.await(ziti.post(path, body)));
        }
        if (request.body().isPresent() || !path.matches(COLLECTION + "\\?[\\w=&%.-]*")) {
            throw new CommandFailure("only root can decide a request as this machine: use sudo, or the portal");
        }
        return new Response.ApiData(Foreground.await(ziti.get(path)));
    }

    private SsoLogins ssoLogins() {
        return tunneler.up()
                .orElseThrow(() -> new CommandFailure("this tunneler is not that of 'up': add -i FILE"))
                .logins();
    }

    /** Only the tunneler of {@code up} has an owner. */
    private void requireOwner(Sender sender) {
        var _ = ssoLogins();
        if (!sender.owns()) {
            throw new CommandFailure(
                    "this user does not own the machine's tunneler: use sudo, or add -i FILE. 'up --service "
                            + AllowList.WEB_USER + " USER' names its owner");
        }
    }

    private SsoLogins.Login login(String file) {
        return ssoLogins()
                .logins()
                .filter(known -> known.file().toString().equals(file))
                .findAny()
                .orElseThrow(() -> new CommandFailure("the tunneler no longer has this login: see 'status'"));
    }
}
