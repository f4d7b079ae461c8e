package io.zitipekko.command.edge.access;

import io.zitipekko.command.edge.Creation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands to revoke access tokens before they expire. */
public final class RevocationCommands {
    private RevocationCommands() {}

    /** {@code edge create revocation}. */
    @Command(
            name = "revocation",
            description = "Revoke access tokens before they expire. For legacy API sessions, use 'edge delete"
                    + " api-session ID'.",
            subcommands = {OfIdentity.class, OfSession.class, OfToken.class})
    public static final class Create {
        private Create() {}
    }

    abstract static class Revoking extends Creation.Tagged {
        void revoke(String type, String id) {
            create("revocations", JSON.objectNode().put("type", type).put("id", id));
        }
    }

    @Command(name = "identity", description = "Revoke all current access tokens of an identity.")
    static final class OfIdentity extends Revoking {
        @Parameters(index = "0", paramLabel = "IDENTITY", description = "Name or id of the identity.")
        String identity = "";

        @Override
        public void run() {
            revoke("IDENTITY", client().resolve("identities", identity));
        }
    }

    @Command(name = "api-session", description = "Revoke the access tokens of one API session.")
    static final class OfSession extends Revoking {
        @Parameters(index = "0", paramLabel = "ID", description = "API session id: the z_asid claim of its tokens.")
        String session = "";

        @Override
        public void run() {
            revoke("API_SESSION", session);
        }
    }

    @Command(name = "jti", description = "Revoke a single access token.")
    static final class OfToken extends Revoking {
        @Parameters(index = "0", paramLabel = "ID", description = "Token id: its jti claim.")
        String token = "";

        @Override
        public void run() {
            revoke("JTI", token);
        }
    }
}
