package io.zitipekko.command.up;

import io.zitipekko.terminal.Invocation;
import java.io.IOException;

/** {@code up} without a token or a URL: runs the identities that the home has. */
record UpResume(UpHome home, UpLogin login) implements UpWay {

    /** Renews logins only at a terminal: a service has nobody to ask. */
    @Override
    public void join() throws IOException {
        if (Invocation.console() != null) {
            login.join();
        }
    }
}
