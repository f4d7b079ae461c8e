package io.zitipekko.actors.model.entity;

import io.zitipekko.transport.text.TypedText;
import java.util.List;
import java.util.Set;

/** An entry in a policy's list of roles (protocol/06 section 5.1). */
public sealed interface RoleExpression {
    /** All entities of the type. */
    record All() implements RoleExpression {}

    /** The entities with this role attribute. The policy's semantic says how to combine several attributes. */
    record Attribute(String name) implements RoleExpression {}

    /** The entity with this id, for any semantic. */
    record Id(String id) implements RoleExpression {}

    /** The text of {@link All}. */
    String ALL = "#all";

    /**
     * A role or an attribute in the spelling that entities have. Ids and the keys of groups stay as they are: a provider may have two
     * groups that differ only in the spelling of an accent, and the members of one must not get the rights of the other.
     */
    static String spelled(String role) {
        return role.startsWith("@") || role.startsWith("group:") || role.startsWith("#group:")
                ? role
                : TypedText.normalized(role);
    }

    /** @throws IllegalArgumentException if {@code text} is none of {@code #all}, {@code #attribute}, {@code @id} */
    static RoleExpression parse(String text) {
        if (text.equals(ALL)) {
            return new All();
        }
        if (text.length() > 1 && text.startsWith("#")) {
            return new Attribute(spelled(text).substring(1));
        }
        if (text.length() > 1 && text.startsWith("@")) {
            return new Id(text.substring(1));
        }
        throw new IllegalArgumentException("role '" + text + "': expected #all, #<attribute> or @<id>");
    }

    /** Whether the roles select every entity with these attributes, whatever its id. For callers without a policy index. */
    static boolean selects(List<String> roles, Semantic semantic, Set<String> attributes) {
        List<String> wanted = roles.stream()
                .filter(role -> role.startsWith("#"))
                .map(role -> role.substring(1))
                .toList();
        return roles.contains(ALL)
                || (semantic == Semantic.ALL_OF
                        ? !wanted.isEmpty() && attributes.containsAll(wanted)
                        : wanted.stream().anyMatch(attributes::contains));
    }
}
