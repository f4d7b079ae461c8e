package io.zitipekko.actors.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A requested change of the model. The single writer checks it against the whole model and accepts all of it or
 * nothing.
 *
 * @param changes the changes in order; each one sees the results of the previous ones
 * @param author the author, for the audit
 */
public record Proposal(List<Change> changes, Author author) {
    /** @throws DryRun for a request that is only tried. It is here so that no route can store one */
    public Proposal {
        changes = List.copyOf(changes);
        Source source = author.source();
        if (source != null && source.type().equals(DryRun.SOURCE)) {
            throw new DryRun(changes);
        }
    }

    /**
     * Whether this proposal imports the store of an OpenZiti controller. Size limits do not apply to imported entities,
     * because they already exist in that store.
     */
    public boolean takesOver() {
        return author.equals(Author.TAKEOVER);
    }

    /**
     * The author of a change.
     *
     * @param type {@code identity}, {@code router} or {@code controller}
     * @param id the author's id
     * @param name the author's name, for people
     * @param source the call that caused the change; null if the controller itself caused it
     */
    public record Author(
            String type,
            String id,
            String name,

            @com.fasterxml.jackson.annotation.JsonInclude(com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL)
            @Nullable
            Source source) {
        /** The controller itself, e.g. when it deletes expired sessions. */
        public static final Author CONTROLLER = new Author("controller", "controller", "controller");

        /** The controller itself, when it imports the store of an OpenZiti controller. */
        public static final Author TAKEOVER = new Author("controller", "takeover", "takeover of a store");

        public Author(String type, String id, String name) {
            this(type, id, name, null);
        }

        /** Whoever runs a command with this option or name on the controller's machine, without a login. */
        public static Author commandLine(String command) {
            return new Author("controller", "command-line", command);
        }

        @com.fasterxml.jackson.annotation.JsonIgnore
        public boolean isCommandLine() {
            return equals(commandLine(name));
        }

        /** This author with the call that caused the change. */
        public Author by(Source call) {
            return new Author(type, id, name, call);
        }
    }

    /**
     * The call that caused a change.
     *
     * @param type {@code rest} or {@code control.channel}
     * @param auth the kind of authentication: {@code edge} or {@code router}
     * @param localAddress the controller's end of the connection
     * @param remoteAddress the author's end of the connection
     * @param method e.g. {@code DELETE /edge/management/v1/identities/x}; without the query, which may contain secrets
     */
    public record Source(String type, String auth, String localAddress, String remoteAddress, String method) {}
}
