package io.zitipekko.command.local;

import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.credentials.LoginTickets;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.protocol.Response.Logins.Login;
import java.util.ArrayList;
import java.util.List;

/** The SSO logins of the running tunneler, for the user who owns it but may not read its keys. Blocks. */
public final class ServiceLogins {

    /** None if no tunneler runs, or this user does not own it. */
    public List<Login> all() {
        return LocalTunneler.ask(new Request.Logins())
                .map(Response.Logins::logins)
                .orElse(List.of());
    }

    /** Renews those that are due, or else all. Returns false if there is none. */
    public boolean renewAll(CredentialOptions how) {
        List<Login> all = all();
        boolean anyDue = all.stream().anyMatch(Login::due);
        List<CommandFailure> failures = new ArrayList<>();
        for (Login login : all.stream().filter(each -> each.due() || !anyDue).toList()) {
            try {
                renew(login, how);
            } catch (CommandFailure e) {
                // The other networks need not wait for this one's provider.
                failures.add(
                        login.network().isEmpty()
                                ? e
                                : new CommandFailure("network " + login.network() + ": " + Cause.text(e), e));
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return !all.isEmpty();
    }

    /** This process logs in at the provider, and the tunneler takes the token to the controller. */
    public void renew(Login login, CredentialOptions how) {
        if (!login.network().isEmpty()) {
            Invocation.err().println("logging in to network " + login.network());
        }
        String token = LoginTickets.token(LocalTunneler.require(new Request.LoginTicket(login.file())), how);
        Invocation.out()
                .println(TerminalText.line(LocalTunneler.require(new Request.Renew(login.file(), token))
                        .text()));
    }
}
