package io.zitipekko.api.oidc;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The data of the {@link AccessModel}. Times are minutes since the start of a run, and an unknown text is empty. */
final class AccessCast {
    private AccessCast() {}

    /** Whom a rule can name. It holds this object and not a name, so it can neither lose it nor gain another. */
    sealed interface Who {}

    /** One issuer. Invited people have one too, at which nobody logs in. */
    static final class Provider {
        static final int USUAL_PERIOD = 7 * 24 * 60;

        final String issuer;
        /** As at Entra: tokens have a group's id, and SCIM sends it as externalId. Otherwise both have only its name. */
        final boolean groupIds;

        private int groupsMade;
        final List<Group> groups = new ArrayList<>();
        final Group admins = newGroup("admins");
        String id = "";
        String name = "";
        String prefix = "";
        boolean scim;
        int scimSince;
        int loginPeriod = USUAL_PERIOD;
        /** Whether SCIM has renamed a group, so that only the stored group connects its name with its rules. */
        boolean renamedGroups;

        Provider(String issuer, boolean groupIds) {
            this.issuer = issuer;
            this.groupIds = groupIds;
        }

        Group newGroup(String name) {
            Group group = new Group(this, "guid-" + groupsMade++, name);
            groups.add(group);
            return group;
        }

        @Override
        public String toString() {
            return issuer;
        }
    }

    static final class Group implements Who {
        final Provider provider;
        final String id;
        String name;
        boolean pushed;

        private Group(Provider provider, String id, String name) {
            this.provider = provider;
            this.id = id;
            this.name = name;
        }

        String inTokens() {
            return provider.groupIds ? id : name;
        }

        /** The texts by which an administrator can name it now. Only SCIM tells the name behind an id. */
        List<String> spellings() {
            return (provider.groupIds && pushed ? List.of(id, name) : List.of(inTokens()))
                    .stream().map(text -> "group:" + provider.prefix + text).toList();
        }

        @Override
        public String toString() {
            return provider + "/" + id + "(" + name + ")";
        }
    }

    /** One subject, with what the network has been told of it. */
    static final class Person implements Who {
        final Provider provider;
        final String subject;
        final Set<Group> groups = new LinkedHashSet<>();
        boolean known;
        boolean deactivated;
        boolean revoked;
        /** Whether they have the device that all their browsers share. */
        boolean browsed;

        boolean needsApproval;
        /** The controller chooses the id and the name. */
        String id = "";

        String name = "";
        String address = "";
        String userName = "";

        Person(Provider provider, String subject) {
            this.provider = provider;
            this.subject = subject;
        }

        boolean linked() {
            return !userName.isEmpty();
        }

        boolean blocked() {
            return deactivated || revoked;
        }

        @Override
        public String toString() {
            return provider + "/" + subject;
        }
    }

    enum Purpose {
        DEVICE,
        ADMINISTRATOR,
        APPROVER,
        /** The cookie with which a browser opens web apps. */
        BROWSER
    }

    /** A device, or a session in a browser. */
    static final class Login {
        final Person owner;
        final Purpose purpose;
        private final String label;
        /** The id of a device's identity. */
        String id = "";

        int since;
        int until;
        /** No longer login period takes it beyond this. */
        int latest = Integer.MAX_VALUE;
        /** For good, whereas a device whose time is up can log in again. */
        boolean ended;
        /** A device that a program has enrolled which cannot verify. */
        boolean unproved;

        Login(Person owner, Purpose purpose, String label) {
            this.owner = owner;
            this.purpose = purpose;
            this.label = label;
        }

        @Override
        public String toString() {
            return label + " of " + owner;
        }
    }

    record Rules(Set<Who> allow, Set<Who> requesters, Set<Who> approvers) {}

    record Grant(String id, Person holder, String service, int until, boolean requested) {
        @Override
        public String toString() {
            return "the grant of " + service + " to " + holder + " until minute " + until;
        }
    }

    record Request(String id, Login device, String service, int until) {
        @Override
        public String toString() {
            return "the request for " + service + " by " + device;
        }
    }
}
