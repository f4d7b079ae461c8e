package io.zitipekko.api.management.network;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.type.people.Suggestions;
import io.zitipekko.actors.model.type.people.Written;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.text.SimilarNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/** Finds the entities that a file names, and reports the names that lead nowhere. */
public final class References {
    private final Sections sections;
    private final Supplier<Entities> entities;
    private final Findings findings;
    private final BiPredicate<String, String> broken;
    private final Set<EntityId> leaving = new HashSet<>();
    private final Map<String, String> identityAliases = new HashMap<>();
    private int failures;

    /** @param broken whether a mistake was already reported for this section and name */
    References(Sections sections, Supplier<Entities> entities, Findings findings, BiPredicate<String, String> broken) {
        this.sections = sections;
        this.entities = entities;
        this.findings = findings;
        this.broken = broken;
    }

    /** A name as a file has it. The {@code @} is needed only if the name itself starts like a role. */
    public static String written(String name) {
        return name.startsWith("@") || name.startsWith("#") || ReservedAttributes.isReserved(name) ? "@" + name : name;
    }

    /** Notes an entity that will be deleted. The model would silently drop a reference to it. */
    void leaves(EntityId id) {
        leaving.add(id);
    }

    boolean isLeaving(EntityId id) {
        return leaving.contains(id);
    }

    void aliasIdentity(String name, EntityId id) {
        identityAliases.put(name, id.value());
    }

    /** Grows with each name that leads nowhere. */
    int failures() {
        return failures;
    }

    /** A role for the REST API: {@code #attribute} or {@code @id}. */
    String role(String section, String written, Place at) {
        if (section.equals(Sections.IDENTITIES) && namesPeople(written)) {
            try {
                return Selection.of(entities.get(), written, Written.EARLIER)
                        .map(who -> "#" + who.attribute())
                        .orElseGet(() -> nobody(written, at));
            } catch (ModelException ambiguous) {
                failures++;
                findings.problem(at, String.valueOf(ambiguous.getMessage()));
                return written;
            }
        }
        return written.startsWith("#") ? RoleExpression.spelled(written) : "@" + id(section, written, at);
    }

    /** In a network without people, an identity of this name is meant, as in earlier releases. */
    private boolean namesPeople(String written) {
        return ReservedAttributes.isReserved(written)
                && (ReservedAttributes.inUse(entities.get())
                        || sections.get(Sections.IDENTITIES)
                                .find(entities.get(), written)
                                .isEmpty());
    }

    private String nobody(String written, Place at) {
        failures++;
        String name = written.substring(written.indexOf(':') + 1);
        findings.problem(
                at,
                written.startsWith(ReservedAttributes.GROUP)
                        ? Reason.other("'" + written + "' names no group (expected: group:NAME)")
                        : Reason.Code.UNKNOWN_PERSON.with(
                                name, findings.didYouMean(() -> Suggestions.of(entities.get(), written))));
        return written;
    }

    /** @return the text itself if it names nothing */
    String id(String sectionKey, String written, Place at) {
        Section<?> section = sections.get(sectionKey);
        String name = written.startsWith("@") ? written.substring(1) : written;
        Optional<? extends Entity> found = section.find(entities.get(), name);
        if (found.isEmpty() && sectionKey.equals(Sections.CONFIGS)) {
            // OpenZiti's export leaves the ids in a router's configs.
            found = section.get(entities.get(), written);
        }
        if (found.isPresent() && !isLeaving(found.get().id())) {
            return found.get().id().value();
        }
        if (sectionKey.equals(Sections.IDENTITIES) && identityAliases.containsKey(name)) {
            return identityAliases.getOrDefault(name, name);
        }
        failures++;
        if (found.isPresent()) {
            findings.problem(
                    at, section.noun() + " '" + name + "' would be deleted: declare it again, or do not refer to it");
        } else if (!broken.test(sectionKey, name)) {
            findings.problem(at, missing(section, name));
        }
        return written;
    }

    private Reason missing(Section<?> section, String name) {
        boolean identity = section.key().equals(Sections.IDENTITIES);
        if (identity
                && sections.get(Sections.ROUTERS).find(entities.get(), name).isPresent()) {
            return Reason.other("router '" + name + "' has no tunneler: enable it with 'edge update edge-router " + name
                    + " --tunneler-enabled', or with isTunnelerEnabled in the file");
        }
        String none = "no " + section.noun() + " is named '" + name + "'";
        if (identity && PersonNames.fitsAnybody(entities.get(), name)) {
            return Reason.other(none + ": for the person, write 'person:" + name + "'");
        }
        if (identity && GroupNames.hasMembers(entities.get(), name)) {
            return Reason.other(none + ": for the group, write 'group:" + name + "'");
        }
        if (section.hasAttribute(entities.get(), name)) {
            return Reason.other(none + ": for the role attribute, write '#" + name + "'");
        }
        if (!identity) {
            return Reason.other(none + findings.didYouMean(() -> SimilarNames.of(name, names(section))));
        }
        return Reason.Code.UNKNOWN_IDENTITY.with(name, findings.didYouMean(() -> Suggestions.of(entities.get(), name)));
    }

    private <E extends Entity> List<String> names(Section<E> section) {
        return section.inFiles(entities.get()).map(section.name()).toList();
    }
}
