package io.zitipekko.spring;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.List;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.realm.GenericPrincipal;
import org.apache.catalina.valves.ValveBase;

/** Makes the caller the principal of each request, with its roles. */
final class CallerValve extends ValveBase {
    CallerValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        CallerConnection.caller(request)
                .ifPresent(caller -> request.setUserPrincipal(
                        new GenericPrincipal(caller.getName(), List.copyOf(caller.roles()), caller)));
        getNext().invoke(request, response);
    }
}
